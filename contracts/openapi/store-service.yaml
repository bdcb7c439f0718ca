openapi: 3.1.0
info:
  title: Yike store-service
  version: 1.0.0
  summary: Stores, opening hours, stock and offers, and the routing of each order to a store, with the stored reasons.
  description: |
    A chain or an operator registers a **store**. The store's point of sale (POS) or console, a client with the party
    `store:ID`, keeps its availability, prices and stock up to date and responds to offers.

    To route an order, the service ranks the eligible stores by earliest promised time
    (max(preparation, expected courier arrival) + travel + handover), reserves the stock at the first store, and sends it an
    **offer** with a deadline. If the store declines or does not respond by `expiresAt`, the order goes to the next store.

    `store:ID` can read and edit its own store, `chain:ID` the chain's stores, and an operator all stores. A request for
    another party's store or offer returns 404.

    A store's **place** (address and point) and its **licences** take effect when an operator confirms them. An operator's
    own changes are confirmed immediately. A chain's changes are proposals, and the confirmed values apply until `reviewStore`.
    A store proposes its licences with `proposeLicences`. The place of a **trusted chain**'s store is confirmed automatically;
    its licences are not.

    An item needs the licence that it states and the licence that its category requires (`getRestrictedCategories`,
    `getStoreCategories`), unless the operator has waived that licence. An age limit applies with or without a licence.

    Stock always satisfies `reserved` ≤ `onHand`. A stock count has a `countedAt` time; later sales and receipts are applied
    to the count. A count that does not cover the open offers withdraws the newest, and those orders go to another
    store. An order for a later window keeps its reservation until it is due. The quantity that orders need beyond the count
    is the item's `shortage`, so `onHand` − `shortage` is the counted quantity.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Stores
    description: Store profiles, opening hours and delivery areas.
  - name: Items
    description: Price and stock of each item of a store.
  - name: StockSync
    description: Keeping a store's point of sale (POS) and its stock in step.
  - name: HolidayOrders
    description: The orders that a new holiday would affect.
  - name: StoreImports
    description: A chain's stores from a list.
  - name: ChainHours
    description: Opening hours for all stores of a chain.
  - name: TrustedChains
    description: Chains whose store locations are confirmed automatically.
  - name: RestrictedCategories
    description: Item categories that require a licence or have an age limit.
  - name: Imports
    description: Bulk import of prices and stock.
  - name: Assortment
    description: Items that can be ordered at a location now.
  - name: Catalogue
    description: The products and sellers that a shop shows, also before login.
  - name: Carts
    description: Which stores supply a cart, also before login.
  - name: Offers
    description: Orders offered to a store, and the store's responses.
  - name: RoundOffers
    description: The accepted orders of a group-buying round.
  - name: ComingOrders
    description: Orders for a later time whose goods a store holds.
  - name: ReturnedBags
    description: Bags that came back or were not collected, and their return to stock.
  - name: Routings
    description: How an order was assigned to a store, or why routing failed.
  - name: TimeSlots
    description: The times for which an order can be placed in advance.
  - name: DeliveryHours
    description: The hours in which the city's couriers deliver.
  - name: Serviceability
    description: Checks for order-service whether order lines can be delivered to a location.
  - name: Demand
    description: Demand that could not be served.
paths:
  /v1/stores:
    post:
      tags: [Stores]
      operationId: registerStore
      summary: Register a store
      description: |-
        A chain registers its own stores; an operator registers any store. The store's party is `store:id`, which identity-service assigns to the store's clients. A chain's store appears on no map and receives no orders until an operator confirms its location.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreProfile'}
            example: {name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1}
      responses:
        '201':
          description: The store is registered, and open during its opening hours.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Store'}
              example: {id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1, availability: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}, version: 1, registeredAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/StoreRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Stores]
      operationId: listStores
      summary: List own stores, or find stores nearby
      description: |-
        Without a point, returns the stores that the caller may read in full, newest first. With `lat` and `lng`, returns one page of the stores within `radiusMetres` that match the filters, nearest first. Every caller may search by point.
      parameters:
        - name: lat
          in: query
          description: Latitude of the search point, in degrees. Requires `lng`.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2304
        - name: lng
          in: query
          description: Longitude of the search point, in degrees. Requires `lat`.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4737
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: radiusMetres
          in: query
          description: 'Search radius in metres. Only with a point. Default: 1000.'
          schema: {type: integer, format: int32, minimum: 1, maximum: 20000, default: 1000}
        - name: capability
          in: query
          description: Only stores with this capability.
          schema: {$ref: '#/components/schemas/Capability'}
        - name: openAt
          in: query
          description: Only stores that are open at this time, according to their hours and availability. With `capability`, the hours of that capability apply.
          schema: {type: string, format: date-time}
        - name: chainId
          in: query
          description: Only stores of this chain.
          schema: {type: string, format: uuid}
        - name: waiting
          in: query
          description: 'Only stores whose place or licences await an operator''s review. Cannot be combined with a point. Default: false.'
          schema: {type: boolean, default: false}
        - name: reference
          in: query
          description: Only the store with this number of its chain. Cannot be combined with a point.
          schema: {type: string, minLength: 1, maxLength: 64, pattern: '^[^\x00-\x1F\x7F]*$'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of stores.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, distanceMetres: 240, capabilities: [breakfast, fresh], availability: open, openNow: true}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Stores]
      operationId: getStore
      summary: Get a store
      responses:
        '200':
          description: The store.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Store'}
              example: {id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1, availability: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}, version: 1, registeredAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Stores]
      operationId: editStore
      summary: Update a store
      description: |-
        Changes the profile. Only operators may change `chainId`. If a chain changes the place or the licences, the change becomes a proposal (`proposed`) that replaces its previous proposal, and the profile keeps the confirmed values. The same change from a store is rejected. A chain or store cannot remove all `licences`. An operator's edit confirms a store only if it changes the place or the licences.

        A held order whose window falls outside the new hours goes to another store, or ends free of charge. That needs `cancelsAtMost`. `checkHours` lists these orders beforehand.

        The store has a new owner if an operator takes it out of its chain, replaces both its `legalName` and its `registrationNumber`, or changes one of them after all its logins were removed. Its webhook endpoints, cloud printer and open invitations are then removed, and its payment accounts need a new confirmation. The store's callers can no longer read its earlier imports, stock changes and ended offers. If the company changes, the request must state each of `legalName`, `registrationNumber`, `phone` and `licences` that the store has.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/CancelsAtMost'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreProfile'}
            example: {name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1}
      responses:
        '200':
          description: The updated store.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Store'}
              example: {id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1, availability: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}, version: 1, registeredAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OrdersAffected'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/review:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [Stores]
      operationId: reviewStore
      summary: Confirm or reject a store's proposed place and licences
      description: '`If-Match` identifies the reviewed proposal; if a newer one exists, the request fails with 412. A rejected proposal can still be confirmed later.'
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreReview'}
            examples:
              confirm: {value: {decision: confirm}}
              refuse: {value: {decision: refuse, reason: The licence is not in the register.}}
      responses:
        '200':
          description: The review is stored.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Store'}
              example: {id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}]}, capabilities: [], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], confirmed: true, preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1, availability: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}, version: 3, registeredAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: No proposal awaits review (`nothing_proposed`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_proposed', title: No proposal awaits review, status: 409, code: nothing_proposed}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: A rejection requires a reason (`reason_required`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:reason_required', title: A rejection requires a reason, status: 422, code: reason_required, fields: [{field: reason, code: reason_required}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/standing:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    put:
      tags: [Stores]
      operationId: changeStoreStanding
      summary: Suspend, retire or reinstate a store
      description: >-
        Role `operator`. A `suspended` or `retired` store is `closed`, cannot reopen itself, and takes no counter orders. Its open offers and
        the orders that it holds for later go to another store or end. Orders that it has accepted stay until they are completed or cancelled.
        Its open rounds are cancelled. Orders for later that it has not accepted, also those of rounds, need `cancelsAtMost`.
        A reinstated store is `open`.
      parameters:
        - {$ref: '#/components/parameters/CancelsAtMost'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreStandingChange'}
            example: {standing: suspended, reason: The food licence was withdrawn.}
      responses:
        '200':
          description: The new availability.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {state: closed, openNow: false, since: '2026-11-23T09:00:00Z', standing: suspended, standingReason: The food licence was withdrawn.}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OrdersAffected'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/licence-proposal:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    put:
      tags: [Stores]
      operationId: proposeLicences
      summary: Propose a store's licences
      description: >-
        Submits the complete list of the store's licences for an operator's review (`reviewStore`). It replaces the licences of an earlier proposal;
        a proposed place that is still waiting stays. The confirmed licences apply until the review. Sending the confirmed list withdraws the proposed licences.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LicenceProposal'}
            example: {licences: [{licence: medicine, number: YP13101, validUntil: '2028-12-31'}]}
      responses:
        '200':
          description: The store, with the proposal in `proposed`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Store'}
              example: {id: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}]}, capabilities: [], reach: {radiusMetres: 3000}, licences: [], confirmed: true, proposed: {address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, licences: [{licence: medicine, number: YP13101, validUntil: '2028-12-31'}], state: waiting, proposedAt: '2026-11-23T09:00:00Z'}, preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1, availability: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}, version: 2, registeredAt: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: A kind of licence is listed twice (`duplicate_entry`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:duplicate_entry', title: An entry is listed twice, status: 422, code: duplicate_entry, fields: [{field: 'licences[1]', code: duplicate_entry}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/chains/{chainId}/store-imports:
    parameters:
      - {$ref: '#/components/parameters/ChainId'}
    post:
      tags: [StoreImports]
      operationId: importStores
      summary: Register or edit a chain's stores from a list
      description: |-
        Each row registers or edits the chain's store with its `reference`, as `registerStore` and `editStore` do, so operators confirm places and licences as usual. A store without a reference is found by its name. A row whose hours would exclude an order for later is rejected with `orders_affected`. A rejected row does not affect the others. Missing rows and empty cells change nothing, so importing a file again has no effect. The limits are 5,000 rows and 8 MB.

        A table is delimited text or a workbook. A new store needs `reference`, `name`, `address`, `hours` (such as `07:00-23:00` or `Mo-Fr 08:00-20:00; Sa 09:00-13:00`), and `latitude` and `longitude`. The other columns are `secondName`, `phone`, `radiusMetres`, `chainOnly`, `autoAccept`, `legalName`, `registrationNumber`, `foodLicence`, `alcoholLicence`, `tobaccoLicence` and `medicineLicence`. Usual headings in English, Chinese and Portuguese are recognised.

        NDJSON has one `StoreProfile` with a `reference` on each line.
      parameters:
        - {name: trial, in: query, description: 'Dry run: reads the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all sheets with the same headings. Default: the sheet that fits best.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {name: datum, in: query, description: 'The datum of the coordinates in a table: `wgs84`, `gcj02` or `bd09`. Required in a city whose usual datum is not `wgs84`, unless the file names it. A value that contradicts the file is rejected (`datum_conflict`).', schema: {type: string, pattern: '^(wgs84|gcj02|bd09)$'}}
        - {name: hours, in: query, description: 'The opening hours of new stores whose row in a table has none. Default: such rows are rejected.', schema: {type: string, minLength: 1, maxLength: 255}, example: '07:00-23:00'}
        - {name: radiusMetres, in: query, description: 'The delivery radius of new stores whose row in a table has none, in metres. Default: 3000.', schema: {type: integer, format: int32, minimum: 50, maximum: 20000, default: 3000}}
        - {name: chainOnly, in: query, description: 'The value of `chainOnly` for new stores whose row in a table has none. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListCoordinates'}
        - {$ref: 'common.yaml#/components/parameters/ListPartial'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              reference,name,address,latitude,longitude,hours
              001,Corner Shop Nanjing Road,Nanjing Road 12,31.2304,121.4737,07:00-23:00
          application/x-ndjson:
            schema: {type: string, format: binary}
            example: |
              {"reference":"001","name":"Corner Shop Nanjing Road","address":"Nanjing Road 12","point":{"lat":31.2304,"lng":121.4737},"timeZone":"Asia/Shanghai","hours":{"weekly":[{"day":"monday","opens":"07:00","closes":"23:00"}]},"reach":{"radiusMetres":2000}}
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What the file changed, or would change.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoreImport'}
              example: {added: 1, changed: 0, unchanged: 0, stores: [{line: 2, reference: '001', name: Corner Shop Nanjing Road, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, outcome: added, storeId: 0199b3a0-0000-7000-8000-00000000000a}], errors: [], questions: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/NothingImported'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/chains/{chainId}/hours-changes:
    parameters:
      - {$ref: '#/components/parameters/ChainId'}
    post:
      tags: [ChainHours]
      operationId: changeChainHours
      summary: Change the opening hours of a chain's stores
      description: >-
        Sets the whole week, single weekdays or single dates. Everything else stays. Without `storeIds` it applies to all staffed stores that are not retired.
        Repeating the request has no further effect. Orders that no longer fit are treated as after `editStore`.
      parameters:
        - {$ref: '#/components/parameters/CancelsAtMost'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChainHoursChange'}
            example: {exceptions: [{date: '2027-02-06', openings: []}], trial: true}
      responses:
        '200':
          description: The stores whose hours change, with the coming orders that this affects.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChainHoursResult'}
              example: {unchanged: 0, stores: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, reference: '001', affectedOrders: []}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OrdersAffected'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HoursRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/chains/{chainId}/imports:
    parameters:
      - {$ref: '#/components/parameters/ChainId'}
    post:
      tags: [Imports]
      operationId: importCatalogue
      summary: Import one catalogue into a chain's stores
      description: |-
        Takes the formats and options of `importItems`, and runs one such import for each store that the file covers. Retired stores are left out.

        - The column or field `branch` has a store's `reference`, or its name. A row with an unknown branch is rejected.
        - A row without a branch applies to every store except vending machines. Its stock is ignored, and counted in `ignoredStockRows`. Such a figure keeps a new item from being sold without a count.
        - A branch's row overrides the fields of the row without a branch that has the same item number, barcode or name, in any row order.
        - Instead of the column `branch`, a table may have stock and price columns for each branch, such as `Stock 001` and `Stock 002`.
        - `dropAbsent` affects only the stores that the file covers.

        The import continues if the connection breaks. Repeat the request with the same idempotency key: it skips the finished stores, and returns the whole result. `getCatalogueProgress` counts them meanwhile.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: '#/components/parameters/FileLicences'}
        - {$ref: '#/components/parameters/FileUnits'}
        - {$ref: '#/components/parameters/FileReview'}
        - {$ref: '#/components/parameters/FileConfirmedLines'}
        - {$ref: '#/components/parameters/FileLineLicences'}
        - {$ref: '#/components/parameters/FileSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: '#/components/parameters/FilePriceColumn'}
        - {$ref: '#/components/parameters/FileNameColumn'}
        - {$ref: '#/components/parameters/FileDiscount'}
        - {$ref: '#/components/parameters/FileVisibilityColumn'}
        - {$ref: '#/components/parameters/FileSoldBy'}
        - {$ref: '#/components/parameters/FileAddTax'}
        - {$ref: '#/components/parameters/FileUncounted'}
        - {$ref: '#/components/parameters/FileStockSource'}
        - {$ref: '#/components/parameters/FileDropAbsent'}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '200':
          description: The result, by branch.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CatalogueImport'}
              example: {branchCount: 1, lines: 3000, accepted: 3000, rejected: 0, errors: [], unknownBranchRows: 0, unknownBranches: [], ignoredStockRows: 0, branches: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, reference: '001', importId: 0199b3a0-0000-7000-8000-0000000000e1, accepted: 3000, rejected: 0}]}
        '400': {$ref: '#/components/responses/UnreadableFile'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: '#/components/responses/FileTooLarge'}
        '415': {$ref: '#/components/responses/NoTable'}
        '422': {$ref: '#/components/responses/NothingImported'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/chains/{chainId}/import-trials:
    parameters:
      - {$ref: '#/components/parameters/ChainId'}
    post:
      tags: [Imports]
      operationId: tryCatalogue
      summary: Preview a chain's catalogue (dry run)
      description: Accepts the same input as `importCatalogue` and returns the same result, plus `changes`. No item is changed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: '#/components/parameters/FileLicences'}
        - {$ref: '#/components/parameters/FileUnits'}
        - {$ref: '#/components/parameters/FileReview'}
        - {$ref: '#/components/parameters/FileConfirmedLines'}
        - {$ref: '#/components/parameters/FileLineLicences'}
        - {$ref: '#/components/parameters/FileSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: '#/components/parameters/FilePriceColumn'}
        - {$ref: '#/components/parameters/FileNameColumn'}
        - {$ref: '#/components/parameters/FileDiscount'}
        - {$ref: '#/components/parameters/FileVisibilityColumn'}
        - {$ref: '#/components/parameters/FileSoldBy'}
        - {$ref: '#/components/parameters/FileAddTax'}
        - {$ref: '#/components/parameters/FileUncounted'}
        - {$ref: '#/components/parameters/FileAsk'}
        - {$ref: '#/components/parameters/FileStockSource'}
        - {$ref: '#/components/parameters/FileDropAbsent'}
        - {name: maxBranches, in: query, description: 'Check only this many of the stores, which is quicker. Default: all.', schema: {type: integer, format: int32, minimum: 1, maximum: 100000}}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '200':
          description: The result that the import would have.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CatalogueImport'}
              example: {branchCount: 1, lines: 3000, accepted: 3000, rejected: 0, errors: [], unknownBranchRows: 0, unknownBranches: [], ignoredStockRows: 0, branches: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, reference: '001', importId: 0199b3a0-0000-7000-8000-0000000000e1, accepted: 3000, rejected: 0}]}
        '400': {$ref: '#/components/responses/UnreadableFile'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: '#/components/responses/FileTooLarge'}
        '415': {$ref: '#/components/responses/NoTable'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/chains/{chainId}/import-progress:
    parameters:
      - {$ref: '#/components/parameters/ChainId'}
    get:
      tags: [Imports]
      operationId: getCatalogueProgress
      summary: Count the stores that a catalogue import has finished
      parameters:
        - {name: key, in: query, required: true, description: The idempotency key of the caller's import or dry run., schema: {type: string, minLength: 8, maxLength: 128, pattern: '^[\x21-\x7E]+$'}, example: catalogue-2027-01-04}
      responses:
        '200':
          description: The progress. It is 0 for an unknown key.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CatalogueProgress'}
              example: {finishedBranches: 12}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/trusted-chains/{chainId}:
    parameters:
      - name: chainId
        in: path
        required: true
        description: The id of the chain's organisation.
        schema: {type: string, format: uuid}
        example: 0199b3a0-0000-7000-8000-0000000000c1
    get:
      tags: [TrustedChains]
      operationId: getChainTrust
      summary: Get a chain's trust status
      description: A chain is not trusted until an operator marks it.
      responses:
        '200':
          description: Whether the chain is trusted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChainTrust'}
              example: {trusted: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [TrustedChains]
      operationId: setChainTrust
      summary: Trust a chain, or stop trusting it
      description: >-
        The places of a trusted chain's stores are confirmed automatically, including those that are waiting now. Licences still need a review, and so does
        moving a store that holds a licence. Refused proposals stay refused. Stores stay confirmed when the trust ends.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChainTrust'}
            example: {trusted: true}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChainTrust'}
              example: {trusted: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/restricted-categories:
    get:
      tags: [RestrictedCategories]
      operationId: getRestrictedCategories
      summary: Get the categories that require a licence
      description: A new city has entries for medicine, alcohol and tobacco in Chinese, English and Portuguese.
      responses:
        '200':
          description: The list.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestrictedCategories'}
              example: {groups: [{licence: alcohol, categories: ['*wine', 'vinho*']}], exceptions: [cooking wine]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [RestrictedCategories]
      operationId: setRestrictedCategories
      summary: Replace the categories that require a licence
      description: The new list applies to all items at once, including those already stored. Orders that were already offered to a store are not affected.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RestrictedCategories'}
            example: {groups: [{licence: alcohol, categories: ['*wine', 'vinho*']}], exceptions: [cooking wine]}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestrictedCategories'}
              example: {groups: [{licence: alcohol, categories: ['*wine', 'vinho*']}], exceptions: [cooking wine]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/availability:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Stores]
      operationId: getAvailability
      summary: Get a store's availability
      responses:
        '200':
          description: The availability.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {state: open, openNow: true, since: '2026-11-23T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Stores]
      operationId: changeAvailability
      summary: Change a store's availability
      description: |-
        A `busy` store receives no new offers, and its open offers remain valid. A `paused` or `closed` store receives no offers, and its open offers go to the next store immediately. At `until`, the store returns to `open` automatically, subject to its opening hours.

        An order that the store holds for a time window is offered despite `busy`. During a pause it waits while its window can be met, unless another store can serve it on time. If `until` is too late for its window, it goes to another store or ends at once. That needs `cancelsAtMost` if `until` is more than two hours ahead.
      parameters:
        - {$ref: '#/components/parameters/CancelsAtMost'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AvailabilityChange'}
            example: {state: paused, until: '2026-11-23T09:30:00Z'}
      responses:
        '200':
          description: The new availability.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {state: paused, until: '2026-11-23T09:30:00Z', openNow: false, since: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: An operator has suspended the store (`store_suspended`) or retired it (`store_retired`), or the closure excludes more orders than `cancelsAtMost` allows (`orders_affected`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                store_suspended: {value: {type: 'urn:yike:problem:store_suspended', title: An operator has suspended the store, status: 409, code: store_suspended}}
                store_retired: {value: {type: 'urn:yike:problem:store_retired', title: An operator has retired the store, status: 409, code: store_retired}}
                orders_affected: {value: {type: 'urn:yike:problem:orders_affected', title: The change excludes orders for later, status: 409, code: orders_affected, fields: [{field: cancelsAtMost, code: orders_affected, message: Set cancelsAtMost to 2 to move or end these orders}]}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Rejected: `until_not_ahead` (not in the future, or more than 30 days ahead), `until_without_reason` (`open` does not accept `until`), `heartbeat_not_possible` (`pausedAfter` needs an unattended store and the state `open`).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                until_not_ahead: {value: {type: 'urn:yike:problem:until_not_ahead', title: The end time must be within the next 30 days, status: 422, code: until_not_ahead, fields: [{field: until, code: until_not_ahead}]}}
                until_without_reason: {value: {type: 'urn:yike:problem:until_without_reason', title: The state open does not accept an end time, status: 422, code: until_without_reason, fields: [{field: until, code: until_without_reason}]}}
                heartbeat_not_possible: {value: {type: 'urn:yike:problem:heartbeat_not_possible', title: A heartbeat needs an unattended store and the state open, status: 422, code: heartbeat_not_possible, fields: [{field: pausedAfter, code: heartbeat_not_possible}]}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Items]
      operationId: listItems
      summary: List a store's items
      description: Sorted by SKU, or as `sort` says. With `q`, the best matches come first.
      parameters:
        - name: shortage
          in: query
          description: 'Only items for which accepted orders need more than the counted stock. Default: false.'
          schema: {type: boolean, default: false}
        - name: q
          in: query
          description: A name or parts of it, its pinyin or initials, a synonym, a SKU or a barcode. One typo is tolerated.
          schema: {type: string, minLength: 1, maxLength: 100}
          example: milk
        - name: barcode
          in: query
          description: A scanned barcode, a numeric SKU or a scale label. Leading zeros are ignored.
          schema: {type: string, minLength: 4, maxLength: 14, pattern: '^[0-9]+$'}
          example: '6901234567892'
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: category
          in: query
          description: "Only the items of this category: an `id` from `categories`. Default: all."
          schema: {type: string, minLength: 1, maxLength: 400}
        - name: stock
          in: query
          description: 'Only the items in this state. Default: all.'
          schema: {$ref: '#/components/schemas/ItemStockState'}
        - name: sort
          in: query
          description: >-
            `sku`, the default; or `attention`, which sorts by the order of the states in `ItemStockState` and then by name. Without `q` and
            `barcode`, `attention` also returns `categories` and `stockCounts`.
          schema: {type: string, pattern: '^(sku|attention)$'}
        - name: special
          in: query
          description: 'Only the items that have a special price. Default: false.'
          schema: {type: boolean}
        - {name: sku, in: query, description: 'Only the items with these SKUs. Repeat the parameter for several. Default: all.', schema: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Sku'}}}
      responses:
        '200':
          description: A page of items.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemPage'}
              example: {items: [{sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    get:
      tags: [Items]
      operationId: getItem
      summary: Get an item
      responses:
        '200':
          description: The item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Items]
      operationId: setItem
      summary: Create or update an item
      description: |-
        Creates the item, or changes the given fields. With `onHand`, the request is also a stock count at `countedAt` (default: now). Without `onHand`, the stock is unchanged, and so it is if you send back the `onHand` and `countedAt` that you have read. A barcode identifies one item of the store.

        `null` removes the `licence` or `capability` only if the same API client has set it, or if the caller is a person. Likewise, the item keeps its category if the new one would lift another caller's restriction. `updateItem` changes single fields.

        An item that looks like alcohol, tobacco or medicine is stored with that `licence` and a `licenceEvidence`, unless it states a licence other than `food`, or its category requires that one.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemSetting'}
            example: {name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24}
      responses:
        '200':
          description: The saved item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `count_outdated` (a more recent count exists), `barcode_taken` (another item of the store has the barcode), `unit_in_use` (the unit cannot change while orders hold the item), `count_required` (the item must be counted).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                count_outdated: {value: {type: 'urn:yike:problem:count_outdated', title: A more recent count exists, status: 409, code: count_outdated}}
                barcode_taken: {value: {type: 'urn:yike:problem:barcode_taken', title: Another item of the store has this barcode, status: 409, code: barcode_taken}}
                unit_in_use: {value: {type: 'urn:yike:problem:unit_in_use', title: The unit cannot change while orders hold the item, status: 409, code: unit_in_use}}
                count_required: {value: {type: 'urn:yike:problem:count_required', title: The items of a machine and those kept for rounds and programmes must be counted, status: 409, code: count_required}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ItemRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/availability:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    put:
      tags: [Items]
      operationId: changeItemAvailability
      summary: Change whether an item is on sale
      description: |-
        The item keeps its price and stock. Orders that already contain it are still packed. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemAvailabilityChange'}
            example: {onSale: false}
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onSale: false, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `count_required` (count the item before you keep it).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                count_required: {value: {type: 'urn:yike:problem:count_required', title: The items of a machine and those kept for rounds and programmes must be counted, status: 409, code: count_required}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/NotThen'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/sold-out:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    put:
      tags: [Items]
      operationId: markSoldOut
      summary: Mark an uncounted item as sold out
      description: Buyers still see the item. Orders that already contain it keep it. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SoldOutMark'}
            example: {period: today}
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: bun, name: Steamed bun, price: {amount: 250, currency: CNY}, uncounted: true, onHand: 1000000, reserved: 0, available: 0, shortage: 0, missingSince: '2026-11-23T08:55:04Z', soldOutUntil: '2026-11-23T16:00:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `item_counted` (report a count of zero instead).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                item_counted: {value: {type: 'urn:yike:problem:item_counted', title: A counted item is sold out by a count of zero, status: 409, code: item_counted}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/special-price:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    put:
      tags: [Items]
      operationId: setSpecialPrice
      summary: Set an item's special price
      description: |-
        Buyers pay the special price from now until `until`. It replaces the item's current special price. Existing quotes and held goods keep their price. `setItem` and imports change only the regular price; a regular price at or below the special price ends it, and so does a change of the unit. The request is idempotent.

        Lowering or extending a running special price keeps its `formerPrice`, if it ends within 31 days of its start.
        Raising it removes `formerPrice`, because buyers have just paid less.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SpecialPriceSetting'}
            example: {price: {amount: 990, currency: CNY}, until: '2026-11-23T14:00:00Z'}
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, special: {price: {amount: 990, currency: CNY}, until: '2026-11-23T14:00:00Z', formerPrice: {amount: 1250, currency: CNY}}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Rejected: `special_price_not_lower` (the price is zero, or not below the regular price), `special_price_end_invalid` (`until` has passed, or is more than 31 days ahead), `currency_not_supported`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                special_price_not_lower: {value: {type: 'urn:yike:problem:special_price_not_lower', title: A special price must be above zero and below the regular price, status: 422, code: special_price_not_lower, fields: [{field: price.amount, code: special_price_not_lower}]}}
                special_price_end_invalid: {value: {type: 'urn:yike:problem:special_price_end_invalid', title: A special price must end within the next 31 days, status: 422, code: special_price_end_invalid, fields: [{field: until, code: special_price_end_invalid}]}}
                currency_not_supported: {value: {type: 'urn:yike:problem:currency_not_supported', title: The city uses another currency, status: 422, code: currency_not_supported, fields: [{field: price.currency, code: currency_not_supported}]}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Items]
      operationId: endSpecialPrice
      summary: End an item's special price
      description: The regular price applies again. Existing quotes and held goods keep their price. The request is idempotent.
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/photo:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    put:
      tags: [Items]
      operationId: setItemPhoto
      summary: Set an item's photo
      description: |-
        Replaces the previous photo. Buyers see a thumbnail, so a few hundred pixels are enough. Imports do not change photos. The photo becomes public, so the caller must have uploaded it, unless an item shows it already. Another user's photo is refused with 403.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemPhoto'}
            example: {photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02}
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Items]
      operationId: removeItemPhoto
      summary: Remove an item's photo
      description: The request is idempotent.
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/adjustments:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    post:
      tags: [Items]
      operationId: adjustStock
      summary: Adjust an item's stock
      description: An adjustment that takes the stock below the reserved quantity has the same effect as a count below that quantity. A sale at the POS (`sold_at_till`) that exceeds the stock leaves none.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StockAdjustment'}
            example: {delta: -2, reason: sold_at_till}
      responses:
        '201':
          description: The item after the adjustment.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `adjustment_differs` (the reference was reported with another `delta`), `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                adjustment_differs: {value: {type: 'urn:yike:problem:adjustment_differs', title: An adjustment with this reference had another amount, status: 409, code: adjustment_differs}}
                idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Rejected: `stock_negative` (an adjustment other than a sale removes more than is in stock), `happened_at_invalid`, `stock_too_large`, `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                stock_negative: {value: {type: 'urn:yike:problem:stock_negative', title: The adjustment removes more than is in stock, status: 422, code: stock_negative, fields: [{field: delta, code: stock_negative}]}}
                stock_too_large: {value: {type: 'urn:yike:problem:stock_too_large', title: The stock would exceed the maximum, status: 422, code: stock_too_large, fields: [{field: delta, code: stock_too_large}]}}
                happened_at_invalid: {value: {type: 'urn:yike:problem:happened_at_invalid', title: The reported time is not valid, status: 422, code: happened_at_invalid}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/counts:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    post:
      tags: [Items]
      operationId: countStock
      summary: Report a stock count
      description: Sales, receipts and removals after `countedAt` are applied to the count.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StockCount'}
            example: {quantity: 24, countedAt: '2026-11-23T08:55:00Z'}
      responses:
        '201':
          description: The item after the count.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `count_outdated` (a more recent count exists), `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                count_outdated: {value: {type: 'urn:yike:problem:count_outdated', title: A more recent count exists, status: 409, code: count_outdated}}
                idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Rejected: `counted_in_the_future`, `count_too_old` (older than 7 days), `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                counted_in_the_future: {value: {type: 'urn:yike:problem:counted_in_the_future', title: The count time is in the future, status: 422, code: counted_in_the_future, fields: [{field: countedAt, code: counted_in_the_future}]}}
                count_too_old: {value: {type: 'urn:yike:problem:count_too_old', title: The count is too old to apply later sales, status: 422, code: count_too_old, fields: [{field: countedAt, code: count_too_old}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/scale-labels:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Items]
      operationId: getScaleLabelLayouts
      summary: Get a store's scale label layouts
      responses:
        '200':
          description: The layouts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScaleLabelLayouts'}
              example: {layouts: [21IIIIIWWWWWC, 23IIIIIPPPPPC]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Items]
      operationId: setScaleLabelLayouts
      summary: Replace a store's scale label layouts
      description: '`listItems` reads a scanned `barcode` with these layouts. An empty list turns scale labels off.'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ScaleLabelLayouts'}
            example: {layouts: [21IIIIIWWWWWC, 23IIIIIPPPPPC]}
      responses:
        '200':
          description: The saved layouts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ScaleLabelLayouts'}
              example: {layouts: [21IIIIIWWWWWC, 23IIIIIPPPPPC]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/tax-rates:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Items]
      operationId: getTaxRates
      summary: Get a store's tax rates by category
      responses:
        '200':
          description: The rates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TaxRates'}
              example: {defaultRate: '23', categories: [{category: Dairy, taxRate: '6'}], itemCategories: [Dairy, Drinks]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Items]
      operationId: setTaxRates
      summary: Replace a store's tax rates by category
      description: >-
        Prices include tax. An item has its own `taxRate`, or else the rate of its category, or else `defaultRate`. A rate for `Drinks` also applies to `Drinks > Juice`, unless that has its own. Letter case is ignored. Orders keep the rates at which their goods were reserved.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TaxRatesSetting'}
            example: {defaultRate: '23', categories: [{category: Dairy, taxRate: '6'}]}
      responses:
        '200':
          description: The rates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TaxRates'}
              example: {defaultRate: '23', categories: [{category: Dairy, taxRate: '6'}], itemCategories: [Dairy, Drinks]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/categories:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [RestrictedCategories]
      operationId: getStoreCategories
      summary: Get a store's categories with their restrictions and pictures
      responses:
        '200':
          description: The first 2,000 categories of the store's items, by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoreCategories'}
              example: {items: [{name: Beer, licence: alcohol, ageRestricted: true, picture: goods/bottle/gold}, {name: Dairy}], waivedLicences: [alcohol]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [RestrictedCategories]
      operationId: setStoreCategories
      summary: Set the restrictions and pictures of a store's categories
      description: >-
        Changes the settings of the categories that the request names. An omitted setting stays, and `null` removes it. A setting applies to all present and future items
        with exactly that category. It adds to the operator's list, and cannot lift a restriction of that list. An API client cannot lift a
        restriction that another caller has set.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreCategorySettings'}
            example: {items: [{name: Beer, licence: alcohol, ageRestricted: true, picture: goods/bottle/gold}]}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoreCategories'}
              example: {items: [{name: Beer, licence: alcohol, ageRestricted: true, picture: goods/bottle/gold}, {name: Dairy}], waivedLicences: [alcohol]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/updates:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    post:
      tags: [Items]
      operationId: updateItem
      summary: Change some fields of an item
      description: |-
        Changes the fields that the request has, and keeps all others. The item must exist.

        If a person sets or removes `licence`, that replaces a licence with `licenceEvidence`, and later updates do not bring it back. If an API client removes such a licence, the request succeeds and the licence stays.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemUpdate'}
            example: {price: {amount: 1250, currency: CNY}}
      responses:
        '200':
          description: The updated item.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `restriction_protected` (an API client cannot lift a licence or capability that another caller has set), `count_outdated`, `barcode_taken`, `unit_in_use`, `count_required`, `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                restriction_protected: {value: {type: 'urn:yike:problem:restriction_protected', title: Only a person can lift a restriction that another caller has set, status: 409, code: restriction_protected}}
                count_outdated: {value: {type: 'urn:yike:problem:count_outdated', title: A more recent count exists, status: 409, code: count_outdated}}
                barcode_taken: {value: {type: 'urn:yike:problem:barcode_taken', title: Another item of the store has this barcode, status: 409, code: barcode_taken}}
                unit_in_use: {value: {type: 'urn:yike:problem:unit_in_use', title: The unit cannot change while orders hold the item, status: 409, code: unit_in_use}}
                count_required: {value: {type: 'urn:yike:problem:count_required', title: The items of a machine and those kept for rounds and programmes must be counted, status: 409, code: count_required}}
                idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Rejected: `unit_needs_price`, `currency_not_supported`, `counted_in_the_future`, `count_too_old`, `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                unit_needs_price: {value: {type: 'urn:yike:problem:unit_needs_price', title: A change of the unit needs a new price, status: 422, code: unit_needs_price}}
                currency_not_supported: {value: {type: 'urn:yike:problem:currency_not_supported', title: The city uses another currency, status: 422, code: currency_not_supported, fields: [{field: price.currency, code: currency_not_supported}]}}
                counted_in_the_future: {value: {type: 'urn:yike:problem:counted_in_the_future', title: The count time is in the future, status: 422, code: counted_in_the_future, fields: [{field: countedAt, code: counted_in_the_future}]}}
                count_too_old: {value: {type: 'urn:yike:problem:count_too_old', title: The count is too old to apply later sales, status: 422, code: count_too_old, fields: [{field: countedAt, code: count_too_old}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/stock-history:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    get:
      tags: [StockSync]
      operationId: getStockHistory
      summary: Get an item's recent changes of stock
      description: |-
        Returns the last 30 changes, newest first.
      responses:
        '200':
          description: The changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StockHistory'}
              example: {items: [{id: '8123', sku: milk-1l, name: Whole milk 1 l, barcode: '6901234567892', unit: piece, delta: -2, reason: sold, at: '2026-11-23T09:10:00Z', orderId: 0199b3a0-0000-7000-8000-000000000001, orderNumber: 7, total: {amount: 2500, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/stock-changes:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [StockSync]
      operationId: listStockChanges
      summary: List a store's changes of stock
      description: |-
        An endless feed in the order in which the changes were recorded. Store `nextCursor` and poll with it: each change appears once. An API client does not get its own adjustments and figures, but gets every change that an order caused. Reservations, an item's first stock, and switches of its unit or counting are not listed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: The changes after the cursor, or from the oldest one that is kept.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StockChangePage'}
              example: {items: [{id: '8123', sku: milk-1l, name: Whole milk 1 l, barcode: '6901234567892', unit: piece, delta: -2, reason: sold, at: '2026-11-23T09:10:00Z', orderId: 0199b3a0-0000-7000-8000-000000000001, orderNumber: 7, total: {amount: 2500, currency: CNY}}], nextCursor: MTc5NTQyNQ, more: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/goods-sold:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [StockSync]
      operationId: getGoodsSold
      x-complete: true
      summary: Get the goods that a store sold through Yike on a day
      description: |-
        Goods count on the day on which they left the store, were restocked, or were reported missing.
      parameters:
        - {name: date, in: query, description: "The day in the store's time zone. Default: today.", schema: {type: string, format: date}, example: '2026-11-23'}
      responses:
        '200':
          description: The goods, sorted by SKU.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GoodsSold'}
              example: {date: '2026-11-23', items: [{sku: milk-1l, name: Whole milk 1 l, barcode: '6901234567892', unit: piece, sold: 2, soldAtCounter: 0, returned: 0, missing: 0, total: {amount: 2500, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/till:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [StockSync]
      operationId: getTill
      summary: Get a store's POS setting
      description: |-
        Also returns when the stock was last updated, and whether a connected POS has stopped sending updates.
      responses:
        '200':
          description: The setting.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoreTill'}
              example: {ringsUpOrders: false, stockUpdatedAt: '2026-11-23T00:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [StockSync]
      operationId: setTill
      summary: Set whether a store's POS records Yike's orders
      description: |-
        Applies to later stock figures with the `stockSource` `till`. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreTillSetting'}
            example: {ringsUpOrders: false}
      responses:
        '200':
          description: The saved setting.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StoreTill'}
              example: {ringsUpOrders: false, stockUpdatedAt: '2026-11-23T00:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items-export:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Imports]
      operationId: exportItems
      summary: Export a store's items as CSV
      description: |-
        Exports all items, sorted by SKU, in the format that `importItems` reads, so the file can be edited in a spreadsheet and imported again. The encoding is UTF-8 with a byte order mark. A value that a spreadsheet would treat as a formula is prefixed with an apostrophe, which the import removes.
      responses:
        '200':
          description: The CSV file.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/imports:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Imports]
      operationId: listImports
      summary: List a store's imports
      description: Newest first, excluding dry runs. `errors` is empty in this list; use `listImportErrors`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of imports.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemImportPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-0000000000e1, state: finished, lines: 100000, accepted: 99999, rejected: 1, errors: [], startedAt: '2026-11-23T08:00:00Z', finishedAt: '2026-11-23T08:00:09Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Imports]
      operationId: importItems
      summary: Import prices and stock counts
      description: |
        Accepts up to 64 MiB. The whole file is checked first, and a rejected file changes nothing. Each valid line then has the effect of
        `setItem` for the fields that it contains. Invalid lines are reported with their line numbers and do not affect other lines. Lines are
        applied in order, in batches; if several lines have the same SKU, the last one wins. After a broken connection, a retry with the same
        idempotency key safely restarts the import.

        A table may be delimited text or an `.xlsx` or `.xls` workbook, with any encoding, separator and line endings. The format is detected from the
        content, not from the content type. The header row contains `sku` and any of `name`, `price`, `currency`, `onHand`, `countedAt`,
        `capability`, `licence`, `category`, `picture`, `barcode`, `weightGrams`, `volumeMillilitres`, `cold`, `onSale`, `unit`, `weighed`,
        `secondName`, `size`, `keywords`, `details`, `secondDetails`, `taxRate`, `uncounted`. Under other headings, or without any, the content
        decides what a column is. A line without a SKU uses its `barcode`, or else gets a SKU from its name and size. A missing column
        changes nothing, and an empty cell is an absent value. Other columns are ignored and listed in the response. A new item requires a name
        and a price.

        A status column (`Status`, `商品状态`) sets `onSale` if its word is known. If the price, its tax, the branch or the sheet is unclear, the
        file is refused, and the message names the parameter to set and its values.

        `sku` may be a barcode of an existing item, and leading zeros are ignored. A `barcode` cell may hold several barcodes. A `unit` such as
        `kg`, `lb`, `斤` or `500 g` makes the item sold by weight, and `price` and `onHand` are then in that unit. `称重`, `weight`, or `weighed` without
        a unit, mean kilograms, or pounds if the currency is USD. A file without these columns uses the unit of the item's last import.

        `application/x-ndjson` has one object per line, with the same field names and with prices in minor units. Unless `unit` names a measure,
        weighed items have their price per kilogram and their stock in grams, as in `setItem`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: '#/components/parameters/FileLicences'}
        - {$ref: '#/components/parameters/FileUnits'}
        - {$ref: '#/components/parameters/FileReview'}
        - {$ref: '#/components/parameters/FileConfirmedLines'}
        - {$ref: '#/components/parameters/FileLineLicences'}
        - {$ref: '#/components/parameters/FileSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: '#/components/parameters/FileBranch'}
        - {$ref: '#/components/parameters/FilePriceColumn'}
        - {$ref: '#/components/parameters/FileNameColumn'}
        - {$ref: '#/components/parameters/FileDiscount'}
        - {$ref: '#/components/parameters/FileVisibilityColumn'}
        - {$ref: '#/components/parameters/FileSoldBy'}
        - {$ref: '#/components/parameters/FileAddTax'}
        - {$ref: '#/components/parameters/FileUncounted'}
        - {$ref: '#/components/parameters/FileStockSource'}
        - {$ref: '#/components/parameters/FileDropAbsent'}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '201':
          description: The import result, with the number of applied lines and the first 100 errors.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemImport'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000e1, state: finished, lines: 100000, accepted: 99999, rejected: 1, errors: [{line: 17, field: price, code: out_of_range, message: 'The price is 0 to 1,000,000.'}], startedAt: '2026-11-23T08:00:00Z', finishedAt: '2026-11-23T08:00:09Z'}
        '400': {$ref: '#/components/responses/UnreadableFile'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: '#/components/responses/FileTooLarge'}
        '415': {$ref: '#/components/responses/NoTable'}
        '422':
          description: No line was applied (`nothing_imported`; the import is stored as `failed`, `detail` is its path, and `fields` lists its first errors), or the idempotency key was used with a different file (`idempotency_key_reused`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                nothing_imported: {value: {type: 'urn:yike:problem:nothing_imported', title: No line of the file was imported, status: 422, code: nothing_imported, fields: [{field: sku, code: was_number}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/import-trials:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [Imports]
      operationId: tryImport
      summary: Preview an import (dry run)
      description: |-
        Accepts the same input as `importItems` and returns the same result, plus `changes`. No item is changed. For one day, the dry run and its errors can be read like an import.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: '#/components/parameters/FileLicences'}
        - {$ref: '#/components/parameters/FileUnits'}
        - {$ref: '#/components/parameters/FileReview'}
        - {$ref: '#/components/parameters/FileConfirmedLines'}
        - {$ref: '#/components/parameters/FileLineLicences'}
        - {$ref: '#/components/parameters/FileSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: '#/components/parameters/FileBranch'}
        - {$ref: '#/components/parameters/FilePriceColumn'}
        - {$ref: '#/components/parameters/FileNameColumn'}
        - {$ref: '#/components/parameters/FileDiscount'}
        - {$ref: '#/components/parameters/FileVisibilityColumn'}
        - {$ref: '#/components/parameters/FileSoldBy'}
        - {$ref: '#/components/parameters/FileAddTax'}
        - {$ref: '#/components/parameters/FileUncounted'}
        - {$ref: '#/components/parameters/FileAsk'}
        - {$ref: '#/components/parameters/FileStockSource'}
        - {$ref: '#/components/parameters/FileDropAbsent'}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '201':
          description: The result that the import would have.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemImport'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000e2, state: finished, trial: true, lines: 40, accepted: 40, rejected: 0, errors: [], priceUnit: major, ignoredColumns: [备注], changes: {added: 2, absent: 1, priceMoves: 1, prices: [{sku: milk-1l, name: Whole milk 1 l, before: {amount: 1250, currency: CNY}, after: {amount: 250, currency: CNY}}]}, startedAt: '2026-11-23T08:00:00Z', finishedAt: '2026-11-23T08:00:01Z'}
        '400': {$ref: '#/components/responses/UnreadableFile'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: '#/components/responses/FileTooLarge'}
        '415': {$ref: '#/components/responses/NoTable'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/imports/{importId}:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [Imports]
      operationId: getImport
      summary: Get an import
      responses:
        '200':
          description: The import, finished or in progress.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemImport'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000e1, state: finished, lines: 100000, accepted: 99999, rejected: 1, errors: [{line: 17, field: price, code: out_of_range, message: 'The price is 0 to 1,000,000.'}], startedAt: '2026-11-23T08:00:00Z', finishedAt: '2026-11-23T08:00:09Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/imports/{importId}/errors:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [Imports]
      operationId: listImportErrors
      summary: List an import's rejected lines
      description: Sorted by line number.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of errors.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportErrorPage'}
              example: {items: [{line: 17, field: price, code: out_of_range, message: 'The price is 0 to 1,000,000.'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/imports/{importId}/errors-export:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [Imports]
      operationId: exportImportErrors
      summary: Export an import's rejected lines as CSV
      description: |-
        Returns the rejected lines as they were sent, under their original header. An extra last column describes the error in Chinese or English (`Accept-Language`). The corrected file can be imported again. For an import made by an earlier release, the original lines are not available.
      responses:
        '200':
          description: The CSV file.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/offers:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Offers]
      operationId: listOffers
      summary: List or long-poll a store's offers
      description: |-
        Newest first. To long-poll, send `waitSeconds` and the previous response's `ETag` in `If-None-Match`. The request then waits until the first page changes or the wait times out (304). A POS that polls continuously receives each offer immediately.
      parameters:
        - name: state
          in: query
          description: Only offers in this state.
          schema: {$ref: '#/components/schemas/OfferState'}
        - name: orderId
          in: query
          description: Only offers of this order.
          schema: {type: string, format: uuid}
        - name: waitSeconds
          in: query
          description: 'Maximum time to wait for a change, in seconds. Default: 0.'
          schema: {type: integer, format: int32, minimum: 0, maximum: 25, default: 0}
        - name: If-None-Match
          in: header
          description: The `ETag` of the previous response.
          schema: {type: string, minLength: 3, maxLength: 80}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of offers.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OfferPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: open, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z'}]}
        '304':
          description: Unchanged.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    get:
      tags: [Offers]
      operationId: getOffer
      summary: Get an offer
      responses:
        '200':
          description: The offer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: open, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/accept:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [Offers]
      operationId: acceptOffer
      summary: Accept an offer in full or in part
      description: |-
        Without `lines`, the order is accepted as offered. With `lines`, the listed lines are changed (reduced, removed or substituted) and the others are accepted as offered. Only lines whose `substitution` is `allowed` may be changed. Changing any other line declines the offer (`item_sold_out`), sends the order to the next store and returns 422 `change_not_permitted`. A substitute replaces the missing units and must not cost more than the buyer would have paid for them. A substitute on a line with no missing units fails with `more_than_ordered`.

        The request is idempotent. Until the order is ready, the store can accept again with different `lines` to remove or replace goods that it finds missing while packing. The listed lines are changed, the others stay as accepted, and no line costs the buyer more than before. In that case, a line that may not be changed stays unchanged.

        An item that the store reduces, removes or replaces counts as missing. Its stock is written off, except what accepted orders hold, and it is off sale until the next count or receipt.

        To report the real weight of a weighed line, send `quantity` 1 and `weightGrams`. The weight can be corrected until the order is ready. A line that is not weighed costs the ordered weight.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Acceptance'}
            examples:
              whole: {value: {}}
              partial: {value: {readyInSeconds: 240, lines: [{line: 1, quantity: 1}, {line: 2, quantity: 0, substitute: {sku: milk-1l-b, quantity: 2}}]}}
      responses:
        '200':
          description: Accepted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: accepted, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z', acceptedLines: [{line: 1, sku: milk-1l, quantity: 2, outcome: as_ordered, storeUnitPrice: {amount: 1250, currency: CNY}}], answeredAt: '2026-11-23T09:00:10Z', readyAt: '2026-11-23T09:05:10Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: |-
            Rejected: `offer_expired`, `offer_declined`, `offer_withdrawn` (the order no longer needs the store, or the store paused), `offer_ready` (different `lines` for an order that is already packed).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                offer_expired: {value: {type: 'urn:yike:problem:offer_expired', title: The offer has expired, status: 409, code: offer_expired}}
                offer_declined: {value: {type: 'urn:yike:problem:offer_declined', title: The offer was declined, status: 409, code: offer_declined}}
                offer_withdrawn: {value: {type: 'urn:yike:problem:offer_withdrawn', title: The offer was withdrawn, status: 409, code: offer_withdrawn}}
                offer_ready: {value: {type: 'urn:yike:problem:offer_ready', title: The order is already packed, status: 409, code: offer_ready}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: |-
            Rejected: `change_not_permitted` (declines the offer, unless it was already accepted), `nothing_accepted` (decline the offer instead), `line_unknown`, `more_than_ordered`, `more_than_accepted` (more units than previously accepted), `item_sold_out` (more units than the store has), `substitute_sold_out`, `substitute_too_expensive`, `substitute_not_sellable` (an unknown item, the ordered item itself, an item outside the order's programme, an item that needs a licence or capability that the store lacks, or a weighed item for a line of pieces), `not_sold_by_weight` (`weightGrams` on a line of pieces), `weight_too_low` (a tenth of the ordered weight or less, or more than 10 % underweight on a line that may not be changed), `weight_too_high` (more than twice the ordered weight).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                change_not_permitted: {value: {type: 'urn:yike:problem:change_not_permitted', title: The buyer does not allow changes to this line, status: 422, code: change_not_permitted, detail: 'If the offer was still open, the order goes to the next store.', fields: [{field: 'lines[0]', code: change_not_permitted}]}}
                nothing_accepted: {value: {type: 'urn:yike:problem:nothing_accepted', title: At least one item must be accepted, status: 422, code: nothing_accepted}}
                line_unknown: {value: {type: 'urn:yike:problem:line_unknown', title: The order has no such line, status: 422, code: line_unknown, fields: [{field: 'lines[0].line', code: line_unknown}]}}
                more_than_ordered: {value: {type: 'urn:yike:problem:more_than_ordered', title: The quantity exceeds the ordered quantity, status: 422, code: more_than_ordered, fields: [{field: 'lines[0].quantity', code: more_than_ordered}]}}
                more_than_accepted: {value: {type: 'urn:yike:problem:more_than_accepted', title: The quantity exceeds the accepted quantity, status: 422, code: more_than_accepted, fields: [{field: 'lines[0].quantity', code: more_than_accepted}]}}
                item_sold_out: {value: {type: 'urn:yike:problem:item_sold_out', title: "The quantity exceeds the store's stock", status: 422, code: item_sold_out, fields: [{field: 'lines[0].quantity', code: item_sold_out}]}}
                substitute_sold_out: {value: {type: 'urn:yike:problem:substitute_sold_out', title: The substitute is sold out, status: 422, code: substitute_sold_out, fields: [{field: 'lines[0].substitute', code: substitute_sold_out}]}}
                substitute_too_expensive: {value: {type: 'urn:yike:problem:substitute_too_expensive', title: The substitute costs more than the item it replaces, status: 422, code: substitute_too_expensive, fields: [{field: 'lines[0].substitute', code: substitute_too_expensive}]}}
                substitute_not_sellable: {value: {type: 'urn:yike:problem:substitute_not_sellable', title: The store cannot sell the substitute, status: 422, code: substitute_not_sellable, fields: [{field: 'lines[0].substitute.sku', code: substitute_not_sellable}]}}
                not_sold_by_weight: {value: {type: 'urn:yike:problem:not_sold_by_weight', title: The line is not sold by weight, status: 422, code: not_sold_by_weight, fields: [{field: 'lines[0].weightGrams', code: not_sold_by_weight}]}}
                weight_too_low: {value: {type: 'urn:yike:problem:weight_too_low', title: The weight is too far below the ordered weight, status: 422, code: weight_too_low, fields: [{field: 'lines[0].weightGrams', code: weight_too_low}]}}
                weight_too_high: {value: {type: 'urn:yike:problem:weight_too_high', title: The weight is more than twice the ordered weight, status: 422, code: weight_too_high, fields: [{field: 'lines[0].weightGrams', code: weight_too_high}]}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/decline:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [Offers]
      operationId: declineOffer
      summary: Decline an offer
      description: Releases the reserved stock and sends the order to the next store. The request is idempotent. For an accepted offer, use `passOrderOn` or `cancelOrder`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Decline'}
            example: {reason: store_too_busy}
      responses:
        '200':
          description: Declined.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: declined, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z', reason: store_too_busy, answeredAt: '2026-11-23T09:00:10Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `offer_accepted`, `offer_expired`, `offer_withdrawn`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                offer_accepted: {value: {type: 'urn:yike:problem:offer_accepted', title: The offer was accepted, status: 409, code: offer_accepted}}
                offer_expired: {value: {type: 'urn:yike:problem:offer_expired', title: The offer has expired, status: 409, code: offer_expired}}
                offer_withdrawn: {value: {type: 'urn:yike:problem:offer_withdrawn', title: The offer was withdrawn, status: 409, code: offer_withdrawn}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/ready:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [Offers]
      operationId: markReady
      summary: Mark an accepted order as ready
      description: Reports that the order is packed. The request is idempotent.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReadyReport'}
            example: {happenedAt: '2026-11-23T09:05:10Z'}
      responses:
        '200':
          description: Ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: ready, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z', acceptedLines: [{line: 1, sku: milk-1l, quantity: 2, outcome: as_ordered, storeUnitPrice: {amount: 1250, currency: CNY}}], answeredAt: '2026-11-23T09:00:10Z', readyAt: '2026-11-23T09:05:10Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Rejected: `offer_not_accepted`, `offer_withdrawn` (the order has been cancelled).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                offer_not_accepted: {value: {type: 'urn:yike:problem:offer_not_accepted', title: The offer was not accepted, status: 409, code: offer_not_accepted}}
                offer_withdrawn: {value: {type: 'urn:yike:problem:offer_withdrawn', title: The offer was withdrawn, status: 409, code: offer_withdrawn}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/NotThen'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/extension:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [Offers]
      operationId: extendOffer
      summary: Give a store the time to open an alert
      description: 'webhook-service calls it before it alerts a store''s staff. An open offer is extended unless the store''s page or till waits for offers in a long poll, and only as far as the order can still arrive in time. The request is idempotent.'
      responses:
        '200':
          description: 'The offer, extended or not.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: open, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:04:00Z', promiseAt: '2026-11-23T09:09:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/rounds/{roundId}/ready:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - name: roundId
        in: path
        required: true
        description: The id of the round.
        schema: {type: string, format: uuid}
        example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38
    post:
      tags: [RoundOffers]
      operationId: markRoundReady
      summary: Mark all accepted orders of a round as ready
      description: >-
        Has the effect of `markReady` on each `accepted` offer of the round. Report missing goods and weights first. If the request fails halfway, repeat it.
        A round that is unknown or has not gone ahead has no such offers.
      responses:
        '200':
          description: The offers are ready.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RoundReadiness'}
              example: {marked: 20}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/coming-orders/{orderId}/decline:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {name: orderId, in: path, required: true, description: The order., schema: {type: string, format: uuid}}
    post:
      tags: [ComingOrders]
      operationId: declineComingOrder
      summary: Decline an order that is held for later
      description: >-
        Releases the goods, and sends the order to the next store. If there is none, the order becomes `unfulfilled`, and the buyer pays nothing. The request
        is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Decline'}
            example: {reason: store_too_busy}
      responses:
        '204':
          description: The store no longer holds the order.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `not_held`: the store has had its offer. Decline that, or cancel the order if it is accepted.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_held', title: 'The order is no longer held for later', status: 409, code: not_held}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/coming-orders:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [ComingOrders]
      operationId: listComingOrders
      summary: List a store's coming orders
      description: The orders for a time window that the store holds and has not been offered yet, and the accepted orders of its rounds. The earliest window comes first.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of orders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ComingOrderPage'}
              example: {items: [{orderId: 0199b3a0-0000-7000-8000-0000000000c1, fulfilment: delivery, window: {start: '2026-11-24T09:00:00Z', end: '2026-11-24T09:30:00Z'}, offerAt: '2026-11-24T08:40:00Z', lines: [{sku: milk-1l, name: Whole milk 1 l, quantity: 2, counted: 24, shortage: 0}], storeTotal: {amount: 2500, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/hours-checks:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [ComingOrders]
      operationId: checkHours
      summary: List the coming orders that new opening hours would affect
      description: >-
        Changes nothing. When `editStore` saves these hours, each listed order that is not accepted yet goes to another store, or ends free of charge.
        A round whose whole window is closed is cancelled. Postpone or cancel the other listed rounds.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HoursCheck'}
            example: {hours: {weekly: [{day: tuesday, opens: '07:00', closes: '23:00'}], exceptions: [{date: '2026-11-24', openings: []}]}}
      responses:
        '200':
          description: All affected orders, on one page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ComingOrderPage'}
              example: {items: [{orderId: 0199b3a0-0000-7000-8000-0000000000c1, fulfilment: delivery, window: {start: '2026-11-24T09:00:00Z', end: '2026-11-24T09:30:00Z'}, offerAt: '2026-11-24T08:40:00Z', lines: [{sku: milk-1l, name: Whole milk 1 l, quantity: 2, counted: 24, shortage: 0}], storeTotal: {amount: 2500, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HoursRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/returned-bags:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [ReturnedBags]
      operationId: listReturnedBags
      summary: List the bags that wait to be restocked
      description: >-
        The offers of orders that ended without a hand-over after their goods had left the stock, newest first. The bag of a cancelled order is listed
        while the courier is still bringing it back.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of offers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OfferPage'}
              example: {items: [{id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: released, reason: not_collected, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z', acceptedLines: [{line: 1, sku: milk-1l, quantity: 2, outcome: as_ordered, storeUnitPrice: {amount: 1250, currency: CNY}}], answeredAt: '2026-11-23T09:00:10Z', readyAt: '2026-11-23T09:05:10Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/restock:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [ReturnedBags]
      operationId: restockBag
      summary: Restock a returned bag
      description: Adds the named lines to the stock and writes off the others. A bag is restocked once; repeating the request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BagRestocking'}
            example: {lines: [{line: 1, sku: milk-1l}]}
      responses:
        '200':
          description: The offer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Offer'}
              example: {id: 0199b3a0-0000-7000-8000-0000000000f1, orderId: 0199b3a0-0000-7000-8000-0000000000c1, storeId: 0199b3a0-0000-7000-8000-00000000000a, state: released, reason: not_collected, kind: routed, fulfilment: delivery, automatic: false, lines: [{line: 1, sku: milk-1l, name: Whole milk 1 l, quantity: 2, substitution: allowed, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, offeredAt: '2026-11-23T09:00:00Z', expiresAt: '2026-11-23T09:01:00Z', promiseAt: '2026-11-23T09:09:00Z', acceptedLines: [{line: 1, sku: milk-1l, quantity: 2, outcome: as_ordered, storeUnitPrice: {amount: 1250, currency: CNY}}], answeredAt: '2026-11-23T09:00:10Z', readyAt: '2026-11-23T09:05:10Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`bag_restocked`: the bag was already restocked with other lines. `bag_not_returned`: the order is under way or completed, or its goods never left the stock.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                bag_restocked:
                  value: {type: 'urn:yike:problem:bag_restocked', title: The bag was already restocked, status: 409, code: bag_restocked}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`line_unknown`: the bag has no such line.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                line_unknown:
                  value: {type: 'urn:yike:problem:line_unknown', title: The bag has no such line, status: 422, code: line_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/routings/{orderId}:
    parameters:
      - name: orderId
        in: path
        required: true
        description: The id of the order.
        schema: {type: string, format: uuid}
        example: 0199b3a0-0000-7000-8000-0000000000c1
    get:
      tags: [Routings]
      operationId: getRouting
      summary: Get an order's routing
      description: For operators and services.
      responses:
        '200':
          description: The routing, with all candidate stores.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Routing'}
              example: {orderId: 0199b3a0-0000-7000-8000-0000000000c1, kind: routed, fulfilment: delivery, state: accepted, storeId: 0199b3a0-0000-7000-8000-00000000000a, storePoint: {lat: 31.2304, lng: 121.4737, datum: wgs84}, offerId: 0199b3a0-0000-7000-8000-0000000000f1, attempts: 1, readyAt: '2026-11-23T09:05:10Z', promiseAt: '2026-11-23T09:09:00Z', startedAt: '2026-11-23T09:00:00Z', routeUntil: '2026-11-23T09:10:00Z', candidates: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, distanceMetres: 240, preparationSeconds: 300, courierSeconds: 300, travelSeconds: 69, promiseSeconds: 369, verdict: offered}, {storeId: 0199b3a0-0000-7000-8000-00000000000b, name: Market Hall, distanceMetres: 410, preparationSeconds: 300, courierSeconds: 300, travelSeconds: 118, promiseSeconds: 418, verdict: passed_over, reason: item_sold_out}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/assortment:
    get:
      tags: [Assortment]
      operationId: listAssortment
      summary: List the items available at a location
      description: |-
        Returns the in-stock items of the stores that serve the location, are open, accept orders and may sell the item. An item that several stores have appears once, with the data of the store that has the earliest promised time; a quote tries that store first. With `q`, the best matches come first. Otherwise, and among equal matches, items are sorted by SKU. The data may be up to a second old.
      parameters:
        - name: lat
          in: query
          required: true
          description: Latitude, in degrees, of the delivery destination or of the buyer's starting point for a pickup.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          required: true
          description: Longitude of the same point, in degrees.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: fulfilment
          in: query
          description: 'Delivery or pickup. Default: delivery.'
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: q
          in: query
          description: A name or parts of it, its pinyin or initials, a synonym, a SKU or a barcode. One typo is tolerated.
          schema: {type: string, minLength: 1, maxLength: 100}
          example: milk
        - name: category
          in: query
          description: Only items of this category.
          schema: {type: string, minLength: 1, maxLength: 60}
          example: Dairy
        - name: weighed
          in: query
          description: 'Whether to include items that are sold by weight. Default: false, or true for operators.'
          schema: {type: boolean}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: onlyStoreId
          in: query
          description: 'Only the items of this store. The list is empty if the store is unknown or cannot serve the location now. Default: all stores.'
          schema: {type: string, format: uuid}
        - name: at
          in: query
          description: 'Lists what can be ordered for a time window that starts at this time, also from stores that are closed now. At most seven days ahead; a past time means now. Default: now.'
          schema: {type: string, format: date-time}
        - name: ownStores
          in: query
          description: 'Only the stores of the chain that has the ID of the calling platform, including those with `chainOnly`. Default: false.'
          schema: {type: boolean}
      responses:
        '200':
          description: A page of items.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AssortmentPage'}
              example: {items: [{sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, category: Dairy, picture: 'https://pictures.example.com/milk-1l.jpg', storeId: 0199b3a0-0000-7000-8000-00000000000a, storeName: Corner Shop Nanjing Road, distanceMetres: 240, otherStores: 2}], categories: [Bread, Dairy]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/OwnStoresRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/time-slots:
    get:
      tags: [TimeSlots]
      operationId: listTimeSlots
      x-complete: true
      summary: List the time slots for a location
      description: >-
        Returns the slots of the next seven days in which a store that reaches the location can deliver or hand over an order, also if it is closed now.
        Pass a slot as the `window` of a quote, which checks the goods.
      parameters:
        - name: lat
          in: query
          required: true
          description: Latitude, in degrees, of the delivery destination or of the buyer's starting point for a pickup.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          required: true
          description: Longitude of the same point, in degrees.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: fulfilment
          in: query
          description: 'Delivery or pickup. Default: delivery.'
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: onlyStoreId
          in: query
          description: 'Only the slots of this store. Default: the 20 nearest stores that reach the location.'
          schema: {type: string, format: uuid}
        - name: ownStores
          in: query
          description: 'Only the stores of the chain that has the ID of the calling platform, including those with `chainOnly`. Default: false.'
          schema: {type: boolean}
        - name: chainId
          in: query
          description: 'Operators and services only. Lists the slots that this chain gets with `ownStores`. Default: none.'
          schema: {type: string, format: uuid}
        - name: packedFrom
          in: query
          description: 'Only the slots whose packing starts at or after this time, such as the `soldOutUntil` of an item. Default: now.'
          schema: {type: string, format: date-time}
      responses:
        '200':
          description: The slots.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TimeSlots'}
              example: {asSoonAsPossible: false, slots: [{start: '2026-11-23T23:30:00Z', end: '2026-11-24T00:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/OwnStoresRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/holiday-orders:
    get:
      tags: [HolidayOrders]
      operationId: listHolidayOrders
      x-complete: true
      summary: List the orders that new holidays would affect
      description: >-
        Lists the orders held for later whose store would be closed, or for which no courier would work. It changes nothing.
      parameters:
        - name: dates
          in: query
          required: true
          description: The days that would become holidays, separated by commas.
          schema: {type: string, maxLength: 4100, pattern: '^[0-9,-]+$'}
          example: '2027-01-01,2027-05-01'
      responses:
        '200':
          description: The orders, earliest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolidayOrders'}
              example: {items: [{orderId: 0193a000-0000-7000-8000-000000000001, storeName: Corner Shop, start: '2027-01-01T09:00:00Z', storeCloses: true}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/delivery-hours:
    get:
      tags: [DeliveryHours]
      operationId: getDeliveryHours
      summary: Get the city's delivery hours
      description: A new city has no delivery hours, so couriers deliver at any time.
      responses:
        '200':
          description: The delivery hours.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryHours'}
              example: {hours: {weekly: [{day: monday, opens: '11:00', closes: '20:00'}]}, timeZone: Asia/Shanghai, needsCourier: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [DeliveryHours]
      operationId: setDeliveryHours
      summary: Set or remove the city's delivery hours
      description: >-
        Outside the hours, only stores with `ownDelivery` deliver. Time slots inside the hours are sold even if no courier is on shift yet.
        Orders that a store already holds are not affected.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeliveryHoursChange'}
            example: {hours: {weekly: [{day: monday, opens: '11:00', closes: '20:00'}]}}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryHours'}
              example: {hours: {weekly: [{day: monday, opens: '11:00', closes: '20:00'}]}, timeZone: Asia/Shanghai, needsCourier: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HoursRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/products:
    get:
      tags: [Catalogue]
      operationId: listProducts
      summary: Browse or search the products at a location
      description: |-
        Needs no token. Returns what the stores that serve the location may sell online, with the sizes of one product grouped. The same goods appear once, as the item of the store that would be asked first. Unlike `listAssortment`, it includes items that are sold by weight, sold out, or available only for a later time slot. With `q`, the best matches come first. Otherwise products are sorted by category, and sold-out products come last in each. The data may be up to a second old.
      security: []
      parameters:
        - name: lat
          in: query
          required: true
          description: Latitude, in degrees, of the delivery destination or of the buyer's starting point for a pickup.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          required: true
          description: Longitude of the same point, in degrees.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: fulfilment
          in: query
          description: 'Delivery or pickup. Default: delivery.'
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: q
          in: query
          description: 'A name or parts of it, its pinyin or initials, a synonym, a category, a SKU or a barcode. One typo is tolerated.'
          schema: {type: string, minLength: 1, maxLength: 100}
          example: milk
        - name: category
          in: query
          description: Only products of the category with this `id`.
          schema: {type: string, minLength: 1, maxLength: 200}
          example: dairy
        - name: skus
          in: query
          description: 'Only the products that have one of these SKUs, separated by commas. Each is returned with all its sizes. Ignored with `q`.'
          schema: {type: string, minLength: 1, maxLength: 3000}
        - name: onlyStoreId
          in: query
          description: 'Only the products of this store. Default: all stores.'
          schema: {type: string, format: uuid}
        - name: sort
          in: query
          description: '`popular` puts the best sellers of the last seven days first, and age-restricted products last. Ignored with `q`. Default: `category`.'
          schema: {type: string, enum: [category, popular], default: category}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: includeKept
          in: query
          description: 'Whether to include kept items, which only rounds and programmes sell. Ignored without `skus` or `sameAs`, and with `q`. Default: false.'
          schema: {type: boolean}
        - name: special
          in: query
          description: >-
            Whether to return only the sizes that have a `formerPrice` and are neither sold out nor age-restricted. A size is left out if
            another store can supply the same goods sooner, because an order would go there; `onlyStoreId` lists all of one store's. Default: false.
          schema: {type: boolean}
        - name: everySpecial
          in: query
          description: >-
            Whether `special` and `hasSpecials` cover the specials of every store in reach. A SKU is then listed once for each store that has
            reduced it. Order such a size with its `storeId` as `onlyStoreId`. Default: false.
          schema: {type: boolean}
        - name: sameAs
          in: query
          description: >-
            Only the products that have the same goods as these items, such as the lines of an earlier order. Each item is `storeId:sku`, and
            commas separate them. Ignored with `q` or `skus`.
          schema: {type: string, minLength: 1, maxLength: 3000}
      responses:
        '200':
          description: A page of products.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductPage'}
              example: {items: [{id: 5c1f0e2a9b7d3c44, name: Whole milk, secondName: 纯牛奶, category: Dairy, categoryId: dairy, picture: goods/carton/sky, ageRestricted: false, sizes: [{sku: milk-1l, name: Whole milk 1 l, secondName: 纯牛奶 1 l, size: 1 l, price: {amount: 1250, currency: CNY}, unit: piece, availability: now, storeId: 0199b3a0-0000-7000-8000-00000000000a}]}], categories: [{id: dairy, name: Dairy and bakery, names: {zh: 乳品烘焙, en: Dairy and bakery, pt: Laticínios e padaria}, picture: goods/carton/sky}], approximate: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/product-photos/{photoId}:
    get:
      tags: [Catalogue]
      operationId: getProductPhoto
      summary: Get the link to a product's photo
      description: Needs no token. Returns 404 unless a confirmed store shows the photo on an item that is on sale, or as the picture of a licence. The link expires after 10 minutes.
      security: []
      parameters:
        - name: photoId
          in: path
          required: true
          description: The `photoId` of a product or size.
          schema: {type: string, format: uuid}
          example: 0199b3a0-0000-7000-8000-0000000000f1
      responses:
        '200':
          description: The link.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProductPhoto'}
              example: {link: '/v1/photos/0199b3a0-0000-7000-8000-0000000000f1/content?expires=1795424400&signature=c2lnbmF0dXJl', linkExpiresAt: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sellers:
    get:
      tags: [Catalogue]
      operationId: listSellers
      summary: List the stores that serve a location
      description: Needs no token. Stores that take orders now come first, by promised time. Those that take orders only for a time slot in the next seven days follow. The list is empty if no store serves the location.
      security: []
      parameters:
        - name: lat
          in: query
          required: true
          description: Latitude, in degrees, of the delivery destination or of the buyer's starting point for a pickup.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          required: true
          description: Longitude of the same point, in degrees.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: fulfilment
          in: query
          description: 'Delivery or pickup. Default: delivery.'
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: onlyStoreId
          in: query
          description: 'Only this store, if it serves the location. Default: all stores.'
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: The stores.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SellerList'}
              example: {items: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, legalName: Corner Shop Ltd, address: 12 Nanjing Road, point: {lat: 31.2304, lng: 121.4737}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}]}, licences: [{licence: food, number: JY-0026}], openNow: true, distanceMetres: 240, promiseSeconds: 540}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/sellers/{storeId}:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Catalogue]
      operationId: getSeller
      summary: Get a store's public profile
      description: Needs no token. Returns 404 for a store that an operator has not confirmed.
      security: []
      parameters:
        - name: at
          in: query
          description: "Returns the names, address and registration number that the store had at this time. For the seller of an order, send its `acceptedAt`. Default: now."
          schema: {type: string, format: date-time}
          example: '2026-11-23T09:00:00Z'
      responses:
        '200':
          description: The store.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Seller'}
              example: {storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, legalName: Corner Shop Ltd, address: 12 Nanjing Road, point: {lat: 31.2304, lng: 121.4737}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}]}, licences: [{licence: food, number: JY-0026}], openNow: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cart-plans:
    post:
      tags: [Carts]
      operationId: planCart
      summary: Divide a cart among as few stores as possible
      description: >-
        Needs no token, and stores and reserves nothing. Each line is returned once: in the group of one store, or as unavailable. Quote and order
        each group on its own. Among plans with equally few stores, the one that exceeds the shown prices least wins, and then the fastest.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cart'}
            example: {destination: {lat: 31.2311, lng: 121.4752}, fulfilment: delivery, lines: [{sku: milk-1l, quantity: 2, shownPrice: {amount: 1250, currency: CNY}}]}
      responses:
        '200':
          description: The plan.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CartPlan'}
              example: {groups: [{seller: {storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, address: 12 Nanjing Road, point: {lat: 31.2304, lng: 121.4737}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}]}, licences: [], openNow: true, distanceMetres: 240, promiseSeconds: 540}, onlyThisStore: false, lines: [{index: 0, price: {amount: 1250, currency: CNY}}]}], unavailable: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/serviceability:
    post:
      tags: [Serviceability]
      operationId: askServiceability
      summary: Check whether order lines can be served at a location
      description: |-
        Requires the role `service`. Ranks the stores as for an order, but reserves nothing. If no store has everything, the response names the store that lacks the least, counting only lines that may be changed, and lists what it lacks. With `storeId`, only that store is checked, as for a counter order, and its stock is not checked.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ServiceabilityQuestion'}
            examples:
              whole: {value: {fulfilment: delivery, lines: [{sku: milk-1l, quantity: 2}], destination: {lat: 31.2311, lng: 121.4752}}}
              at_most: {value: {fulfilment: delivery, lines: [{sku: milk-1l, quantity: 2, unitPrice: {amount: 1250, currency: CNY}, substitution: allowed}], destination: {lat: 31.2311, lng: 121.4752}}}
      responses:
        '200':
          description: The best store and its estimates, or the reason why no store can serve the lines.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Serviceability'}
              examples:
                serviceable: {value: {serviceable: true, storeId: 0199b3a0-0000-7000-8000-00000000000a, storePoint: {lat: 31.2304, lng: 121.4737, datum: wgs84}, distanceMetres: 240, promiseSeconds: 369, lines: [{sku: milk-1l, quantity: 2, storeUnitPrice: {amount: 1250, currency: CNY}}], storeTotal: {amount: 2500, currency: CNY}, candidates: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, distanceMetres: 240, preparationSeconds: 300, courierSeconds: 300, travelSeconds: 69, promiseSeconds: 369, verdict: eligible}]}}
                in_part: {value: {serviceable: true, storeId: 0199b3a0-0000-7000-8000-00000000000a, storePoint: {lat: 31.2304, lng: 121.4737, datum: wgs84}, distanceMetres: 240, promiseSeconds: 369, lines: [{sku: milk-1l, quantity: 1, storeUnitPrice: {amount: 1250, currency: CNY}}], missing: [{sku: milk-1l, quantity: 1}], storeTotal: {amount: 1250, currency: CNY}, candidates: [{storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Corner Shop Nanjing Road, distanceMetres: 240, preparationSeconds: 300, courierSeconds: 300, travelSeconds: 69, promiseSeconds: 369, verdict: eligible, storeTotal: {amount: 1250, currency: CNY}, missing: [{sku: milk-1l, quantity: 1}]}]}}
                not_serviceable: {value: {serviceable: false, reason: out_of_reach, candidates: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/unmet-demand:
    get:
      tags: [Demand]
      operationId: listUnmetDemand
      summary: List unmet demand
      description: Newest first. Operators only.
      parameters:
        - name: since
          in: query
          description: Only entries at or after this time.
          schema: {type: string, format: date-time}
        - name: before
          in: query
          description: Only entries before this time.
          schema: {type: string, format: date-time}
        - name: reason
          in: query
          description: Only entries with this reason.
          schema: {$ref: '#/components/schemas/UnmetReason'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of unmet demand.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnmetDemandPage'}
              example: {items: [{orderId: 0199b3a0-0000-7000-8000-0000000000c1, at: '2026-11-23T09:10:00Z', reason: item_sold_out, fulfilment: delivery, destination: {lat: 31.2311, lng: 121.4752, datum: wgs84}, lines: [{sku: milk-1l, quantity: 2}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match` or `If-None-Match`.
      schema: {type: string}
      example: '"7"'
  parameters:
    StoreId:
      name: storeId
      in: path
      required: true
      description: The id of the store.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-00000000000a
    Sku:
      name: sku
      in: path
      required: true
      description: The SKU or a barcode of the item. Leading zeros are ignored.
      schema: {$ref: '#/components/schemas/Sku'}
      example: milk-1l
    CancelsAtMost:
      name: cancelsAtMost
      in: query
      description: 'How many orders for later the change may exclude, so that they move to another store or end. Default: 0.'
      schema: {type: integer, format: int32, minimum: 0, maximum: 1000000}
    PriceUnit:
      name: priceUnit
      in: query
      description: |-
        The unit of prices in a column that does not state one: `major` (euros, yuan) or `minor` (cents, fen). Without it, prices with decimals and those of a known till's export are `major`, and those of `exportItems` are `minor`. Any other file is refused with `price_unit_unclear`.
      schema: {type: string, enum: [major, minor]}
    ChainId:
      name: chainId
      in: path
      required: true
      description: The id of the chain's organisation.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-0000000000c1
    FileColumns:
      name: columns
      in: query
      description: >-
        Assigns the file's columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to detect it. Columns after the last entry are `auto`.
        With this parameter, a file with unknown, missing or repeated headings is read instead of refused, so that a dry run with `auto` returns its columns.
      schema: {type: string, maxLength: 4000, pattern: '^[A-Za-z,]+$'}
    FileDecimalMark:
      name: decimalMark
      in: query
      description: "How to read a number such as `1.250`: `point` or `comma` is the decimal mark. Default: what the file's other numbers show, else the custom of the city's country."
      schema: {type: string, pattern: '^(point|comma)$'}
    FileEncoding:
      name: encoding
      in: query
      description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`."
      schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}
    FileLicences:
      name: licences
      in: query
      description: 'The licence that the items of a category need, such as `alcohol:Hard Seltzer`, one pair per line. `none:Ginseng wine` says that a category''s name is no reason for a licence. A licence applies to the rows with exactly that category and no `licence` of their own. Default: none.'
      schema: {type: string, maxLength: 2000}
    FileUnits:
      name: units
      in: query
      description: 'How to read a text of the column `unit`, one pair per line: `100:100 g` means by weight, with price and stock per 100 g, and `0:500 g` by the piece. Default: detected.'
      schema: {type: string, maxLength: 2000}
    FileReview:
      name: review
      in: query
      description: 'Whether to hold back the lines that a dry run lists in `changes.doubts`. An item that looks restricted is imported, and gets its licence with or without a review. The other lines are rejected, unless `confirmedLines` has them. Default: true.'
      schema: {type: boolean}
    FileConfirmedLines:
      name: confirmedLines
      in: query
      description: 'The numbers of the lines that `review` imports as they are, separated by commas. Default: none.'
      schema: {type: string, maxLength: 5000, pattern: '^[0-9,]+$'}
    FileLineLicences:
      name: lineLicences
      in: query
      description: >-
        The kind that `review` gives a doubted line instead of the suggested one, such as `3:alcohol,17:medicine`. Default: none.
      schema: {type: string, maxLength: 2000}
    FileSheet:
      name: sheet
      in: query
      description: >-
        The name of the sheet to read if several list goods, or `*` for all of them if they have the same headings. Default: the sheet with the goods (`several_sheets` if that is unclear).
      schema: {type: string, maxLength: 200}
    FileBranch:
      name: branch
      in: query
      description: >-
        The branch whose prices and stock are read, as the file names it. Without it, a file with several branches is refused with `column_twice`.
      schema: {type: string, maxLength: 200}
    FilePriceColumn:
      name: priceColumn
      in: query
      description: >-
        The position of the price among the columns, from 1, or 0 to read no prices. It must be one of the candidates that `price_column_unclear` names. Default: detected.
      schema: {type: string, pattern: '^[0-9]{1,3}$'}
    FileNameColumn:
      name: nameColumn
      in: query
      description: >-
        The position of the name among the columns, from 1, if a dry run's `questions` offer several. Without it, such a file is refused with `name_column_unclear`.
      schema: {type: string, pattern: '^[0-9]{1,3}$'}
    FileDiscount:
      name: discount
      in: query
      description: >-
        The column that lowers the prices, as its position from 1 and its meaning, such as `13:percent`. `price`: the reduced price. `percent` and `amount`: what is taken off.
        `share`: what is paid, as 0.85, 8.5 or 85. `rows`: a percentage or an amount, as another column says. The reduced price becomes the item's regular price. `none` ignores discounts. Without it, a file with discounts is refused with `discount_unclear`.
      schema: {type: string, pattern: '^(none|[0-9]{1,3}:(price|percent|amount|share|rows))$'}
    FileVisibilityColumn:
      name: visibilityColumn
      in: query
      description: >-
        The position, from 1, of a column such as `visible` or `Hidden`, whose hidden items are taken off sale. 0 ignores such columns. Without it, a file that hides items is refused with `visibility_unclear`.
      schema: {type: string, pattern: '^[0-9]{1,3}$'}
    FileSoldBy:
      name: soldBy
      in: query
      description: >-
        What decides a row whose unit contradicts its column `weighed`, such as `piece` and true: `flag` for that column, or `unit`. Without it, a file with such a row is refused with `sold_by_unclear`.
      schema: {type: string, pattern: '^(flag|unit)$'}
    FileAddTax:
      name: addTax
      in: query
      description: >-
        The tax to add to the file's prices, in percent, or `rows` for the rate that each row states. 0 says that the prices include tax. Without it, a file whose prices may exclude tax is refused with `price_tax_unclear`.
      schema: {type: string, pattern: '^(rows|[0-9]{1,2}(\.[0-9]{1,3})?)$'}
    FileUncounted:
      name: uncounted
      in: query
      description: >-
        Which goods are sold without a count. `missing`: those that have never had a stock figure, and rows that the till marks as untracked. `all`: every row, whatever its stock. `marked`: only rows whose column `uncounted` is true. Default: `marked`, but required if most new items of a till's file have no stock (`stock_unclear`).
      schema: {type: string, pattern: '^(missing|all|marked)$'}
    FileAsk:
      name: ask
      in: query
      description: >-
        Whether a file with open `questions` is read provisionally instead of refused. Default: true only with `columns=auto`.
      schema: {type: boolean}
    FileStockSource:
      name: stockSource
      in: query
      description: "Where the file's stock figures come from. The default is that of `setItem`, and `shelf` for a file of `exportItems`."
      schema: {$ref: '#/components/schemas/StockSource'}
    FileDropAbsent:
      name: dropAbsent
      in: query
      description: 'Whether the items that the file lacks are taken off sale until a file has them again. Items that a person added and no file has listed stay on sale. Default: false.'
      schema: {type: boolean}
    FileCountedAt:
      name: countedAt
      in: query
      description: 'The time of the stock counts, for lines that do not state one. Default: the start of the import.'
      schema: {type: string, format: date-time}
    ImportId:
      name: importId
      in: path
      required: true
      description: The id of the import.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-0000000000e1
    OfferId:
      name: offerId
      in: path
      required: true
      description: The id of the offer.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-0000000000f1
  requestBodies:
    ItemFile:
      required: true
      content:
        text/csv:
          schema: {type: string, format: binary}
          example: |
            sku,name,price,onHand
            milk-1l,Whole milk 1 l,1250,24
        application/x-ndjson:
          schema: {type: string, format: binary}
          example: |
            {"sku":"milk-1l","name":"Whole milk 1 l","price":1250,"onHand":24}
        application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
          schema: {type: string, format: binary}
        application/vnd.ms-excel:
          schema: {type: string, format: binary}
        text/tab-separated-values:
          schema: {type: string, format: binary}
  responses:
    OwnStoresRefused:
      description: '`own_stores_not_possible`: the caller is not a platform and a chain under one ID.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:own_stores_not_possible', title: Only a platform that is also a chain has own stores, status: 422, code: own_stores_not_possible}
    UnreadableFile:
      description: 'Nothing was imported: `malformed_request` (the file is not a table, no column identifies the item, or a question about the file has no answer: the message names the parameter and its values), `validation_failed`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            column_missing: {value: {type: 'urn:yike:problem:malformed_request', title: The request is not valid, status: 400, code: malformed_request, fields: [{field: sku, code: column_missing}]}}
            price_unit_unclear: {value: {type: 'urn:yike:problem:malformed_request', title: The request is not valid, status: 400, code: malformed_request, fields: [{field: price, code: price_unit_unclear}]}}
    FileTooLarge:
      description: The file exceeds 64 MiB (`body_too_large`), or has more lines than the remaining item capacity (`shelves_full`; `detail` gives the number). Nothing was imported.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            body_too_large: {value: {type: 'urn:yike:problem:body_too_large', title: The body is too large, status: 413, code: body_too_large}}
            shelves_full: {value: {type: 'urn:yike:problem:shelves_full', title: The file exceeds the item capacity, status: 413, code: shelves_full, detail: 'The file has 3,000,000 lines; the store may have 1,198,372 items'}}
    NothingImported:
      description: 'No row was accepted (`nothing_imported`; `fields` lists the first errors), or the idempotency key was used with a different file (`idempotency_key_reused`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_imported', title: No line of the file was imported, status: 422, code: nothing_imported}
    NoTable:
      description: The content type is not a supported table format (`unsupported_media_type`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:unsupported_media_type', title: The media type is not supported, status: 415, code: unsupported_media_type}
    KeyInProgress:
      description: The first request with this idempotency key is still in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: The idempotency key was used with a different request (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    StoreRefused:
      description: |-
        Rejected: `time_zone_unknown`, `hours_overlap`, `reach_invalid` (neither or both of radius and polygon, or a polygon that is not simple or is wider than 40 km), `duplicate_entry` (a capability, licence or date is listed twice), `store_reference_taken` (another store of the chain has this `reference`), `chain_required` (the caller names another chain, or acts for several chains and names none), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            time_zone_unknown: {value: {type: 'urn:yike:problem:time_zone_unknown', title: The time zone is unknown, status: 422, code: time_zone_unknown, fields: [{field: timeZone, code: time_zone_unknown}]}}
            hours_overlap: {value: {type: 'urn:yike:problem:hours_overlap', title: Opening hours overlap, status: 422, code: hours_overlap, fields: [{field: 'hours.weekly[1]', code: hours_overlap}]}}
            reach_invalid: {value: {type: 'urn:yike:problem:reach_invalid', title: The reach is not a radius or a simple polygon, status: 422, code: reach_invalid, fields: [{field: reach, code: reach_invalid}]}}
            duplicate_entry: {value: {type: 'urn:yike:problem:duplicate_entry', title: An entry is listed twice, status: 422, code: duplicate_entry, fields: [{field: 'capabilities[1]', code: duplicate_entry}]}}
            store_reference_taken: {value: {type: 'urn:yike:problem:store_reference_taken', title: Another store of the chain has this reference, status: 422, code: store_reference_taken, fields: [{field: reference, code: store_reference_taken}]}}
            chain_required: {value: {type: 'urn:yike:problem:chain_required', title: The caller cannot assign the store to this chain, status: 422, code: chain_required, fields: [{field: chainId, code: chain_required}]}}
            idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
    HoursRefused:
      description: 'Rejected: `hours_overlap`, `duplicate_entry` (a date is listed twice).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:hours_overlap', title: Opening hours overlap, status: 422, code: hours_overlap, fields: [{field: hours, code: hours_overlap}]}
    OrdersAffected:
      description: 'Nothing was changed, because the change excludes more orders for later than `cancelsAtMost` allows (`orders_affected`). The message has their number.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:orders_affected', title: The change excludes orders for later, status: 409, code: orders_affected, fields: [{field: cancelsAtMost, code: orders_affected, message: Set cancelsAtMost to 2 to move or end these orders}]}
    EditRefused:
      description: |-
        Rejected: `time_zone_unknown`, `hours_overlap`, `reach_invalid`, `duplicate_entry`, `chain_required` (only operators may change the chain), `operator_required` (a store cannot change its own place or licences).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            time_zone_unknown: {value: {type: 'urn:yike:problem:time_zone_unknown', title: The time zone is unknown, status: 422, code: time_zone_unknown, fields: [{field: timeZone, code: time_zone_unknown}]}}
            reach_invalid: {value: {type: 'urn:yike:problem:reach_invalid', title: The reach is not a radius or a simple polygon, status: 422, code: reach_invalid, fields: [{field: reach, code: reach_invalid}]}}
            chain_required: {value: {type: 'urn:yike:problem:chain_required', title: The caller cannot assign the store to this chain, status: 422, code: chain_required, fields: [{field: chainId, code: chain_required}]}}
            operator_required: {value: {type: 'urn:yike:problem:operator_required', title: "This change requires an operator's confirmation", status: 422, code: operator_required, fields: [{field: licences, code: operator_required}]}}
    Stale:
      description: The resource has changed since it was read (`stale`). Read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
    NotThen:
      description: The time in `happenedAt` is not valid for this action (`happened_at_invalid`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: The reported time is not valid, status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
    ItemRefused:
      description: 'Rejected: `currency_not_supported`, `counted_in_the_future`, `count_too_old` (older than 7 days).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            currency_not_supported: {value: {type: 'urn:yike:problem:currency_not_supported', title: The city uses another currency, status: 422, code: currency_not_supported, fields: [{field: price.currency, code: currency_not_supported}]}}
            counted_in_the_future: {value: {type: 'urn:yike:problem:counted_in_the_future', title: The count time is in the future, status: 422, code: counted_in_the_future, fields: [{field: countedAt, code: counted_in_the_future}]}}
            count_too_old: {value: {type: 'urn:yike:problem:count_too_old', title: The count is too old to apply later sales, status: 422, code: count_too_old, fields: [{field: countedAt, code: count_too_old}]}}
  schemas:
    Capability:
      type: string
      description: 'A service that a store offers, possibly with its own opening hours.'
      enum: [breakfast, fresh, medicine, parcels, printing, repairs]
    Licence:
      type: string
      description: A licence that a store may need in order to sell an item.
      enum: [food, fresh_food, medicine, tobacco, alcohol, publications]
    Day:
      type: string
      description: A day of the week.
      enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]
    AvailabilityState:
      type: string
      description: >-
        `open`: receives offers during its hours. `busy`: receives no new offers. `paused`, `closed`: receives no
        offers, and open offers go to the next store.
      enum: [open, busy, paused, closed]
    Fulfilment:
      type: string
      description: '`delivery`: a courier delivers the order. `pickup`: the buyer collects it at the store.'
      enum: [delivery, pickup]
    OfferState:
      type: string
      description: |-
        `open`: awaiting a response. `withdrawn`: the order no longer needs the store. `completed`: handed over. `released`: cancelled or returned after acceptance.
      enum: [open, accepted, ready, completed, declined, expired, withdrawn, released]
    DeclineReason:
      type: string
      description: Why the store declines the offer.
      enum: [store_too_busy, item_sold_out, store_closed, price_wrong, equipment_failure, other]
    PassedOverReason:
      type: string
      description: 'Why a candidate store was skipped. `price_higher`: the total price at this store is higher than the buyer saw. `load_cap`: the store or its time slot is full. `no_courier`, `outside_delivery_hours`: see `NoDeliveryReason`.'
      enum: [out_of_reach, store_closed, store_busy, store_paused, load_cap, licence_missing, capability_missing, item_not_carried, item_sold_out, price_higher, promise_unreachable, window_unreachable, declined, offer_expired, withdrawn, no_courier, outside_delivery_hours]
    UnmetReason:
      type: string
      description: 'Why the demand could not be served. `no_courier`: no courier is on shift, or no courier picked up the packed bag. `outside_delivery_hours`: the city''s couriers do not deliver at that time.'
      enum: [out_of_reach, store_closed, store_busy, licence_missing, capability_missing, item_not_carried, item_sold_out, price_higher, promise_unreachable, window_unreachable, stores_declined, routing_timeout, store_unknown, no_courier, outside_delivery_hours]
    NoDeliveryReason:
      type: string
      description: 'Why an open store cannot deliver now. `no_courier`: no courier is on shift. `outside_delivery_hours`: the city''s couriers do not deliver at this time.'
      enum: [no_courier, outside_delivery_hours]
    OwnDelivery:
      type: string
      description: 'Whether the store''s own staff deliver. `never`: only couriers do. `optional`: the store may take over a delivery that has no courier yet. `always`: each delivery is assigned to the store.'
      enum: [never, optional, always]
    Verdict:
      type: string
      description: >-
        `offered`: the store received the offer. `eligible`: it qualifies. `passed_over`: it was skipped for `reason`.
      enum: [offered, eligible, passed_over]
    RoutingState:
      type: string
      description: >-
        The progress of finding a store. `scheduled`: waiting for the order's time window. `seeking`: searching for a
        store. `offering`: awaiting a store's response. `released`: the order no longer needs a store.
      enum: [awaiting_payment, scheduled, seeking, offering, accepted, ready, completed, failed, released]
    AdjustmentReason:
      type: string
      description: 'Why the stock changed. `sold_at_till`: sold at the store''s point of sale.'
      enum: [received, sold_at_till, damaged, returned, corrected]
    LineOutcome:
      type: string
      description: 'Whether the store supplies the line as ordered, another item, fewer units, or nothing.'
      enum: [as_ordered, substituted, reduced, dropped]
    Sku:
      type: string
      minLength: 1
      maxLength: 64
      description: 'The item''s stock keeping unit (SKU), usually its barcode.'
      pattern: '^[A-Za-z0-9][A-Za-z0-9._:-]*$'
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: Time of day in the store's time zone.
      example: '07:00'
    Opening:
      type: object
      additionalProperties: false
      description: An opening period from `opens` to `closes`. If `closes` is not after `opens`, the period ends on the next day.
      required: [opens, closes]
      properties:
        opens: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the store''s time zone.'}
        closes: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the store''s time zone. If it is not after `opens`, it is on the next day.'}
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the store''s time zone.'}
        closes: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the store''s time zone. If it is not after `opens`, it is on the next day.'}
    HoursException:
      type: object
      additionalProperties: false
      description: Replaces the opening periods of one date. An empty list means closed.
      required: [date, openings]
      properties:
        date: {type: string, format: date, description: 'The date, in the store''s time zone.'}
        openings:
          type: array
          maxItems: 8
          description: The opening periods on that date. An empty list means closed.
          items: {$ref: '#/components/schemas/Opening'}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly]
      properties:
        weekly:
          type: array
          maxItems: 56
          description: The regular opening periods. A day without a period is closed.
          items: {$ref: '#/components/schemas/WeeklyOpening'}
        exceptions:
          type: array
          maxItems: 366
          description: 'Dates on which other periods replace the weekly ones. Default: none.'
          items: {$ref: '#/components/schemas/HoursException'}
        followsHolidays: {type: boolean, description: "Whether the city's holidays are closed days. A date in `exceptions` keeps its own periods. A request without it keeps the saved choice, and a response has it only if it is false. Default: false in China and true elsewhere, unless the city sets `yike.store.close-on-holidays`. It has no effect on an unattended store or a capability's hours."}
        holidays:
          type: array
          maxItems: 400
          description: "The city's holidays, whether or not they are followed. Absent if there are none. Ignored in requests."
          items: {type: string, format: date}
    HolidayOrders:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: All affected orders.
          items: {$ref: '#/components/schemas/HolidayOrder'}
        closingStores:
          type: array
          description: The stores that would close, with or without orders.
          items: {$ref: '#/components/schemas/HolidayClosure'}
        deliveriesStop: {type: boolean, description: Whether one of the days would lose its delivery hours.}
    HolidayClosure:
      type: object
      required: [storeId, name, dates]
      properties:
        storeId: {type: string, format: uuid, description: The store.}
        name: {type: string, description: The store's name.}
        dates: {type: array, items: {type: string, format: date}, description: 'The days on which it would otherwise open, in order.'}
    HolidayOrder:
      type: object
      required: [orderId, storeName, start, storeCloses]
      properties:
        orderId: {type: string, format: uuid, description: The order.}
        roundId: {type: string, format: uuid, description: 'The group buy of the order, if it has one.'}
        storeName: {type: string, description: The store that holds the order.}
        start: {type: string, format: date-time, description: The start of the order's window.}
        storeCloses: {type: boolean, description: 'If true, the order goes to another store or ends. If false, it stays, although the day has no delivery hours.'}
    OfferedCapability:
      type: object
      additionalProperties: false
      description: A capability of the store. Without `hours`, the store's hours apply. With `hours`, it is available while both these and the store's hours are open.
      required: [capability]
      properties:
        capability: {$ref: '#/components/schemas/Capability'}
        hours: {$ref: '#/components/schemas/Hours', description: 'When the capability is available. Default: the store''s hours.'}
    Reach:
      type: object
      additionalProperties: false
      description: 'The delivery area: either a radius or a polygon. A polygon is a list of vertices that does not repeat the first vertex at the end.'
      properties:
        radiusMetres: {type: integer, format: int32, minimum: 50, maximum: 20000, description: 'The radius of the delivery area around the store, in metres.'}
        polygon:
          type: array
          description: At least three vertices; fewer fail with `reach_invalid`. An empty list counts as absent.
          maxItems: 200
          items: {$ref: '#/components/schemas/GeoPoint'}
    HeldLicence:
      type: object
      additionalProperties: false
      required: [licence, number]
      properties:
        licence: {$ref: '#/components/schemas/Licence'}
        number: {type: string, minLength: 1, maxLength: 64, description: 'The licence number, as issued by the authority.'}
        validUntil: {type: string, format: date, description: The last day of validity. Absent if the licence does not expire.}
        photoId: {type: string, format: uuid, description: 'A picture of the licence, which the caller has uploaded. It is public once the licence is confirmed. If it is omitted, a licence with an unchanged number keeps its picture.'}
    StoreProfile:
      type: object
      additionalProperties: false
      required: [name, address, point, timeZone, hours, reach]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: The name of the store.}
        chainId: {type: string, format: uuid, description: 'The chain that owns the store. Default: the calling chain, or none. In an edit by an operator, `null` makes the store independent.'}
        address: {type: string, minLength: 1, maxLength: 200, description: The street address of the store.}
        secondAddress: {type: string, maxLength: 200, description: 'The address in a second language. Omit it to keep the current value, unless `address` changes; send an empty string to remove it. A change needs the same confirmation as one of `address`.'}
        phone: {type: string, maxLength: 16, pattern: '^(\+[1-9]\d{6,14})?$', description: 'The number that buyers and couriers call, in E.164 format. A new number that cannot exist is rejected. Omit it to keep the current value; send an empty string to remove it.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        timeZone: {type: string, minLength: 1, maxLength: 64, description: IANA time zone name.}
        hours: {$ref: '#/components/schemas/Hours', description: 'The opening hours, in the store''s time zone.'}
        capabilities:
          type: array
          maxItems: 6
          description: 'The services that the store offers. Default: none.'
          items: {$ref: '#/components/schemas/OfferedCapability'}
        reach: {$ref: '#/components/schemas/Reach'}
        licences:
          type: array
          maxItems: 6
          description: 'The licences that the store holds. Default: none.'
          items: {$ref: '#/components/schemas/HeldLicence'}
        preparationSeconds: {type: integer, format: int32, minimum: 0, maximum: 7200, default: 300, description: 'Time from acceptance until the order is ready, in seconds. Default: 300.'}
        loadCap: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 10, description: 'Maximum number of concurrent orders that are offered or accepted and not yet ready. Default: 10.'}
        slotCapacity: {type: integer, format: int32, minimum: 0, maximum: 10000, description: 'Maximum number of orders that are sold for one half-hour slot, except those of rounds. Without it, `loadCap` limits a slot, but not for orders that name the store. Omit it to keep the current value; send 0 to remove it.'}
        sendsParcels: {type: boolean, description: 'Whether the store accepts parcels to send with a carrier. The capability `parcels` means that it holds parcels for pickup. Default: false, or the current value.'}
        autoAccept: {type: boolean, default: false, description: 'Whether offers are accepted in full as soon as they are made. Default: false.'}
        ownDelivery: {$ref: '#/components/schemas/OwnDelivery', description: 'Whether the store delivers itself. An unattended store cannot. Default: `never`, or the current value.'}
        unattended: {type: boolean, description: 'Whether the store is a vending machine or a micro-market. It accepts automatically, takes only prepaid pickup orders whose lines may all be dropped, sells no tobacco, alcohol or medicine, and must renew `pausedAfter`. It is fixed at registration. Default: false, or the current value.'}
        safetyStock: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 0, description: 'Units of each item that are withheld from routed orders. Default: 0.'}
        secondName: {type: string, maxLength: 100, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        legalName: {type: string, maxLength: 200, description: 'The name of the company that sells. It is public. Omit it to keep the current value; send an empty string to remove it.'}
        registrationNumber: {type: string, maxLength: 64, description: 'The number of the business licence or company registration. It is public. Omit it to keep the current value; send an empty string to remove it.'}
        reference: {type: string, maxLength: 64, pattern: '^[^\x00-\x1F\x7F]*$', description: 'The chain''s own number for the store. It is private, and unique within the chain. Only the chain or an operator can change it. Omit it to keep the current value; send an empty string to remove it.'}
        chainOnly: {type: boolean, description: 'Whether the store takes only counter orders and its chain''s `ownStores` orders. Public lists and maps then omit it. It needs a chain. Default: false, or the current value.'}
        registrationPhotoId: {type: string, format: uuid, description: 'A public picture of the business licence, which the caller has uploaded. Only an operator can set it (`operator_required`). If it is omitted, the picture stays until `legalName` or `registrationNumber` changes.'}
    Store:
      type: object
      required: [id, name, address, point, timeZone, hours, capabilities, reach, licences, preparationSeconds, loadCap, autoAccept, safetyStock, availability, version, registeredAt]
      properties:
        id: {type: string, format: uuid, description: The id of the store.}
        name: {type: string, description: The name of the store.}
        chainId: {type: string, format: uuid, description: The chain that owns the store. Absent for an independent store.}
        address: {type: string, description: The street address of the store.}
        secondAddress: {type: string, description: The address in a second language.}
        phone: {type: string, description: Phone number in E.164 format.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        timeZone: {type: string, description: IANA time zone name.}
        hours: {$ref: '#/components/schemas/Hours', description: 'The opening hours, in the store''s time zone.'}
        capabilities:
          type: array
          description: The services that the store offers.
          items: {$ref: '#/components/schemas/OfferedCapability'}
        reach: {$ref: '#/components/schemas/Reach'}
        licences:
          type: array
          description: The licences that an operator confirmed.
          items: {$ref: '#/components/schemas/HeldLicence'}
        confirmed: {type: boolean, description: Whether the store's location is confirmed. An unconfirmed store receives no orders.}
        proposed: {$ref: '#/components/schemas/StoreProposal'}
        preparationSeconds: {type: integer, format: int32, description: 'Time from acceptance until the order is ready, in seconds.'}
        loadCap: {type: integer, format: int32, description: Maximum number of concurrent orders that are offered or accepted and not yet ready.}
        slotCapacity: {type: integer, format: int32, description: 'Maximum number of orders that are sold for one half-hour slot. Absent if `loadCap` limits a slot.'}
        sendsParcels: {type: boolean, description: True if the store accepts parcels to send. Otherwise absent.}
        autoAccept: {type: boolean, description: Whether offers are accepted in full as soon as they are made.}
        ownDelivery: {$ref: '#/components/schemas/OwnDelivery', description: Whether the store delivers itself.}
        unattended: {type: boolean, description: 'True for a vending machine or a micro-market. Otherwise absent.'}
        safetyStock: {type: integer, format: int32, description: Units of each item that are withheld from routed orders.}
        availability: {$ref: '#/components/schemas/Availability', description: Whether the store takes orders now.}
        version: {type: integer, format: int64, description: 'The version number, as in the `ETag`.'}
        registeredAt: {type: string, format: date-time, description: When the store was registered.}
        secondName: {type: string, description: 'The name in a second language.'}
        legalName: {type: string, description: 'The name of the company that sells. It is public.'}
        registrationNumber: {type: string, description: 'The number of the business licence or company registration. It is public.'}
        reference: {type: string, description: The chain's own number for the store.}
        chainOnly: {type: boolean, description: True if the store takes only counter orders and its chain's `ownStores` orders. Otherwise absent.}
        registrationPhotoId: {type: string, format: uuid, description: 'The picture of the business licence, which an operator has checked.'}
    StoreProposal:
      type: object
      description: The place and licences that the chain or the store proposed, and the state of their review; absent once they are confirmed.
      required: [address, point, licences, state, proposedAt]
      properties:
        address: {type: string, description: The proposed street address.}
        secondAddress: {type: string, description: The proposed address in a second language.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The proposed location.}
        licences:
          type: array
          description: The proposed licences.
          items: {$ref: '#/components/schemas/HeldLicence'}
        state: {type: string, enum: [waiting, refused], description: '`waiting`: awaiting an operator''s review. `refused`: rejected for `reason`.'}
        reason: {type: string, description: Why the proposal was rejected.}
        proposedAt: {type: string, format: date-time, description: When the proposal was made.}
    LicenceProposal:
      type: object
      additionalProperties: false
      required: [licences]
      properties:
        licences:
          type: array
          description: All licences that the store holds, one of each kind.
          maxItems: 6
          items: {$ref: '#/components/schemas/HeldLicence'}
    ChainTrust:
      type: object
      additionalProperties: false
      required: [trusted]
      properties:
        trusted: {type: boolean, description: Whether the locations of the chain's stores are confirmed without a review.}
    RestrictedCategories:
      type: object
      additionalProperties: false
      description: >-
        An entry matches an item's whole category, or one part of it (parts are separated by `/`, `>`, `,`, `&`, "and" and the like). Case, accents and a plural s are ignored.
        A `*` at the start or the end of an entry stands for any further words or Chinese characters. If several licences match, tobacco comes first, then medicine, then alcohol.
      required: [groups, exceptions]
      properties:
        groups:
          type: array
          maxItems: 6
          description: 'The restricted categories, grouped by the licence that they require.'
          items: {$ref: '#/components/schemas/RestrictedCategoryGroup'}
        exceptions:
          type: array
          description: Categories that are not restricted although another entry matches them.
          maxItems: 300
          items: {type: string, minLength: 1, maxLength: 62}
        cityRules: {$ref: '#/components/schemas/CityGoodsRules', description: Omit it to keep the current rules.}
    CityGoodsRules:
      type: object
      additionalProperties: false
      description: The city's age limits and licences. Both lists are empty at first.
      required: [ageRestricted, waivedLicences]
      properties:
        ageRestricted:
          type: array
          description: Categories that have an age limit but need no licence. Alcohol and tobacco always have one.
          maxItems: 300
          items: {type: string, minLength: 1, maxLength: 62}
        waivedLicences:
          type: array
          description: The licences that do not exist in this city, so that no item needs them.
          maxItems: 6
          items: {$ref: '#/components/schemas/Licence'}
    StoreCategorySettings:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/StoreCategorySetting'}, description: The categories to set. Each may appear once.}
    StoreCategorySetting:
      type: object
      additionalProperties: false
      description: Without `licence` and `ageRestricted`, the category counts as not answered yet.
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 60, description: The category as the items write it.}
        licence: {$ref: '#/components/schemas/Licence', description: 'The licence that its items need. Alcohol and tobacco also have an age limit.'}
        ageRestricted: {type: boolean, description: Whether only adults may receive its items.}
        picture: {type: string, maxLength: 60, pattern: '^goods/[a-z]+/[a-z]+$', description: 'The illustration of the category, and of its items that have no picture, as `goods/<shape>/<colour>`.'}
        shownAs: {type: string, maxLength: 60, description: 'The category under which buyers find its items, which merges the two. Restrictions and tax rates still follow `name`. An empty text ends the merge. Default: unchanged.'}
        hidden: {type: boolean, description: 'Whether its items are hidden from buyers and sold only at the counter. Default: unchanged.'}
    StoreCategories:
      type: object
      required: [items, waivedLicences]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StoreCategory'}, description: The categories.}
        waivedLicences: {type: array, items: {$ref: '#/components/schemas/Licence'}, description: The licences that no item needs in this city.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    StoreCategory:
      type: object
      required: [name]
      properties:
        name: {type: string, description: The category as the items write it.}
        licence: {$ref: '#/components/schemas/Licence', description: The licence that the store has set.}
        ageRestricted: {type: boolean, description: Whether the store has set an age limit. Absent until the store has answered.}
        picture: {type: string, description: The illustration that the store has set.}
        shownAs: {type: string, description: The category under which buyers find its items. Absent if it is not merged.}
        hidden: {type: boolean, description: True if its items are sold only at the counter. Otherwise absent.}
        cityLicence: {$ref: '#/components/schemas/Licence', description: "The licence that the operator's list requires."}
        cityAgeRestricted: {type: boolean, description: "True if the operator's list sets an age limit. Otherwise absent."}
    RestrictedCategoryGroup:
      type: object
      additionalProperties: false
      required: [licence, categories]
      properties:
        licence: {$ref: '#/components/schemas/Licence'}
        categories:
          type: array
          maxItems: 300
          description: The category names or patterns that require the licence.
          items: {type: string, minLength: 1, maxLength: 62}
    StoreReview:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {type: string, enum: [confirm, refuse], description: '`confirm`: apply the proposal. `refuse`: reject it and keep the confirmed values.'}
        reason: {type: string, minLength: 1, maxLength: 500, description: The reason for `refuse`. Shown to the chain and the store.}
    StoreSummary:
      type: object
      required: [id, name, address, point, capabilities, availability, openNow]
      properties:
        id: {type: string, format: uuid, description: The id of the store.}
        name: {type: string, description: The name of the store.}
        secondName: {type: string, description: 'The name in a second language.'}
        chainId: {type: string, format: uuid, description: The chain that owns the store. Absent for an independent store.}
        address: {type: string, description: The street address of the store.}
        secondAddress: {type: string, description: The address in a second language.}
        phone: {type: string, description: Phone number in E.164 format.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance from the search point, in metres. Only in a search by point.'}
        capabilities:
          type: array
          description: The services that the store offers.
          items: {$ref: '#/components/schemas/Capability'}
        availability: {$ref: '#/components/schemas/AvailabilityState'}
        standing: {$ref: '#/components/schemas/StoreStanding', description: 'Absent if the store is `active`, and in a search by point, which omits retired stores.'}
        openNow: {type: boolean, description: 'Whether the store is open now, according to its hours and availability.'}
        unattended: {type: boolean, description: 'True for a vending machine or a micro-market. Otherwise absent.'}
        confirmed: {type: boolean, description: 'Whether its place is confirmed, so that it can get orders. Absent in a search by point.'}
        waiting: {type: boolean, description: Whether its place or licences wait for an operator. Absent in a search by point.}
        hasItemsOnSale: {type: boolean, description: 'Whether it is confirmed and has an item in stock that it may sell online, regardless of its hours. Up to a second old. Absent in a search by point.'}
        legalName: {type: string, description: The name of the company that sells. Absent in a search by point.}
        registrationNumber: {type: string, description: The number of the business licence. Absent in a search by point.}
        reference: {type: string, description: The chain's own number for the store. Absent in a search by point.}
        chainOnly: {type: boolean, description: True if the store takes only counter orders and its chain's `ownStores` orders. Otherwise absent.}
        registrationPhotoId: {type: string, format: uuid, description: 'The picture of the business licence, which an operator has checked. Absent in a search by point.'}
        licences: {type: array, items: {$ref: '#/components/schemas/HeldLicence'}, description: The confirmed licences. Absent in a search by point.}
    StorePage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The stores on this page.
          items: {$ref: '#/components/schemas/StoreSummary'}
        nextCursor: {type: string, description: Absent on the last page.}
    AvailabilityChange:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        state: {$ref: '#/components/schemas/AvailabilityState'}
        until: {type: string, format: date-time, description: 'When the store returns to `open` automatically. If absent, the state lasts until it is changed.'}
        pausedAfter: {type: string, format: date-time, description: 'Makes the request the heartbeat of an unattended store, which counts as `paused` after this time. `state` must be `open`. A time more than three minutes ahead is shortened to that. A heartbeat does not end a state that was set without this field.'}
    Availability:
      type: object
      required: [state, since, openNow]
      properties:
        state: {$ref: '#/components/schemas/AvailabilityState'}
        until: {type: string, format: date-time, description: When the store returns to `open` automatically. Absent if the state lasts until it is changed.}
        pausedAfter: {type: string, format: date-time, description: 'When an unattended store counts as `paused` unless it sends another heartbeat. Absent before the first heartbeat, and for other stores.'}
        since: {type: string, format: date-time, description: When the current state began.}
        openNow: {type: boolean, description: Whether the store is within its opening hours and neither `paused` nor `closed`.}
        standing: {$ref: '#/components/schemas/StoreStanding', description: 'Absent if the store is `active`. Otherwise `state` is `closed`.'}
        standingReason: {type: string, description: The operator's reason for suspending or retiring the store.}
    StoreStanding:
      type: string
      description: 'What an operator has decided. `active`: the store may sell. `suspended`: not for now. `retired`: it has closed for good.'
      enum: [active, suspended, retired]
    StoreStandingChange:
      type: object
      additionalProperties: false
      required: [standing]
      properties:
        standing: {$ref: '#/components/schemas/StoreStanding'}
        reason: {type: string, minLength: 1, maxLength: 500, description: 'Shown to the store, but not to buyers. Ignored with `active`. Default: none.'}
    ItemSetting:
      type: object
      additionalProperties: false
      required: [name, price]
      properties:
        name: {type: string, minLength: 1, maxLength: 200, description: The display name of the item.}
        price: {$ref: '#/components/schemas/Price', description: The store's regular unit price. A special price that is lower stays in force.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: 'How the item is sold. A change resets the stock to `onHand`, or to 0. Omit it to keep the current value. Default for a new item: `piece`.'}
        capability: {$ref: '#/components/schemas/Capability', description: The capability that the store needs to sell the item. Absent if it needs none.}
        licence: {$ref: '#/components/schemas/Licence', description: The licence that the store needs to sell the item. Absent if only its category decides.}
        category: {type: string, maxLength: 60, description: The category under which buyers find the item. Omit it to keep the current value; send an empty string to remove it.}
        picture: {type: string, maxLength: 500, pattern: '^(https://[^\s]+|[A-Za-z0-9._/-]*)$', description: "A URL (`https://…`), or an image id defined by the buyers' app. Omit it to keep the current value; send an empty string to remove it."}
        barcode: {type: string, maxLength: 14, pattern: '^([0-9]{4,14})?$', description: 'The barcode, if it differs from the SKU. Omit it to keep the current value; send an empty string to remove it.'}
        barcodes:
          type: array
          maxItems: 20
          description: All barcodes of the item. The list replaces the current one and takes precedence over `barcode`, which changes only the first. An empty list changes nothing; an empty `barcode` removes all barcodes.
          items: {type: string, maxLength: 14, pattern: '^[0-9]{4,14}$'}
        weightGrams: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'Packed weight of one unit in grams, used to keep loads within what a courier can carry. Omit it to keep the current value; send 0 if it is unknown.'}
        volumeMillilitres: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: Packed volume of one unit in millilitres. Omit it to keep the current value; send 0 if it is unknown.}
        cold: {type: boolean, description: Whether the item must stay cold in transit. Omit it to keep the current value.}
        onSale: {type: boolean, description: 'Whether the item is on sale. Omit it to keep the current value. Default for a new item: true.'}
        kept: {type: boolean, description: 'Whether only rounds and programmes sell the item. Other orders and the catalogue treat it as not carried. Omit it to keep the current value. Default for a new item: false.'}
        onHand: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'The counted stock, including reserved units.'}
        countedAt: {type: string, format: date-time, description: 'The time of the count. Ignored without `onHand`. Default: now.'}
        secondName: {type: string, maxLength: 200, description: 'The name in a second language. Search finds both names. Omit it to keep the current value; send an empty string to remove it.'}
        size: {type: string, maxLength: 60, description: 'The pack size, such as `250 ml`. Items with the same name are the sizes of one product. Omit it to keep the current value; send an empty string to remove it.'}
        keywords: {type: string, maxLength: 200, description: 'Other words that find the item, separated by commas. Omit it to keep the current value; send an empty string to remove it.'}
        details: {type: string, maxLength: 1000, description: 'A description for buyers, such as ingredients and storage. Omit it to keep the current value; send an empty string to remove it.'}
        secondDetails: {type: string, maxLength: 1000, description: 'The description in the second language. Omit it to keep the current value; send an empty string to remove it.'}
        taxRate: {type: string, maxLength: 6, pattern: '^([0-9]{1,2}([.][0-9]{1,3})?)?$', description: "The rate of the tax that the price includes, in percent, such as `6` or `8.875`. Omit it to keep the current value; send an empty string to use the rate of the item's category."}
        uncounted: {type: boolean, description: 'Whether the item is sold without a count, until `markSoldOut`. If true, `onHand` is ignored. A stock count makes the item counted again, and so does false, with `onHand` or 0. Kept items and those of an unattended store must be counted. Omit it to keep the current value. Default for a new item: false.'}
        stockSource: {$ref: '#/components/schemas/StockSource'}
    Price:
      type: object
      additionalProperties: false
      description: Price per unit, in minor currency units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
      example: {amount: 1250, currency: CNY}
    Item:
      type: object
      required: [sku, name, price, onHand, reserved, available, shortage, updatedAt]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The display name of the item.}
        price: {$ref: '#/components/schemas/Money', description: The store's regular unit price.}
        special: {$ref: '#/components/schemas/SpecialPrice', description: The price that buyers pay instead of `price`. Absent if the item has none.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: 'How the item is sold.'}
        capability: {$ref: '#/components/schemas/Capability', description: The capability that the store needs to sell the item. Absent if it needs none.}
        licence: {$ref: '#/components/schemas/Licence', description: The licence that the store needs to sell the item. Absent if only its category decides.}
        licenceEvidence:
          type: string
          description: >-
            Present if Yike has set `licence`, because the item looks like alcohol, tobacco or medicine. It names the evidence:
            `name`, `strength` (an alcoholic strength in the name), `description`, `barcode_maker`, `other_stores` or `operator`
            (they have set that licence for the barcode), or `category` (it looks restricted, and has no answer). More values may be added.
        categoryLicence:
          $ref: '#/components/schemas/Licence'
          description: The licence that its category requires, in addition to `licence`.
        missingLicences:
          type: array
          description: Required licences that the store lacks today. The item is not sold while there are any.
          items: {$ref: '#/components/schemas/Licence'}
        counterOnly: {type: boolean, description: 'It is sold only in a counter order that the buyer picks up: tobacco in China.'}
        ageRestricted: {type: boolean, description: True if only adults may receive it. Otherwise absent.}
        categoryPicture: {type: string, description: The illustration that the store has set for its category.}
        category: {type: string, description: The category under which buyers find the item.}
        picture: {type: string, description: An image URL or id.}
        photoId: {type: string, format: uuid, description: The id of a photo uploaded with `POST /v1/photos`.}
        barcode: {type: string, description: 'The barcode, if it differs from the SKU.'}
        barcodes:
          type: array
          description: All barcodes of the item. `barcode` is the first of them.
          items: {type: string}
        missingSince: {type: string, format: date-time, description: 'When the store reported the item as missing. Until the next count or receipt, new orders cannot include it and `available` is 0. Absent otherwise.'}
        weightGrams: {type: integer, format: int32, description: Packed weight of one unit in grams. Absent if unknown.}
        volumeMillilitres: {type: integer, format: int32, description: Packed volume of one unit in millilitres. Absent if unknown.}
        cold: {type: boolean, description: Whether the item must stay cold in transit.}
        onSale: {type: boolean, description: 'Whether the item is on sale. If false, new orders cannot include it.'}
        kept: {type: boolean, description: 'True if only rounds and programmes sell the item. Otherwise absent.'}
        onHand: {type: integer, format: int32, description: Units in stock. Never less than `reserved`.}
        reserved: {type: integer, format: int32, description: Units reserved for orders.}
        available: {type: integer, format: int32, description: '`onHand` − `reserved`, including the safety stock.'}
        shortage: {type: integer, format: int32, description: Units that accepted orders need beyond the counted stock.}
        countedAt: {type: string, format: date-time, description: When the stock was last counted.}
        updatedAt: {type: string, format: date-time, description: When the item last changed.}
        secondName: {type: string, description: 'The name in a second language. Search finds both names.'}
        size: {type: string, description: 'The pack size, such as `250 ml`. Items with the same name are the sizes of one product.'}
        keywords: {type: string, description: 'Other words that find the item, separated by commas.'}
        details: {type: string, description: 'A description for buyers, such as ingredients and storage.'}
        secondDetails: {type: string, description: 'The description in the second language.'}
        taxRate: {type: string, description: "The item's own rate of included tax, in percent. If absent, the store's `getTaxRates` apply."}
        fullName: {type: string, description: 'The name with the size, as offers show it.'}
        uncounted: {type: boolean, description: 'True if the item is sold without a count. `onHand` is then at least 1,000,000, sales do not lower it, and `missingSince` means sold out. Otherwise absent.'}
        soldOutUntil: {type: string, format: date-time, description: 'When an uncounted item that is sold out for today is on sale again. Orders for a later window can include it.'}
    SpecialPriceSetting:
      type: object
      additionalProperties: false
      required: [price, until]
      properties:
        price: {$ref: '#/components/schemas/Price', description: 'The price per piece, or per kilogram of a weighed item. Above zero, and below the regular price.'}
        until: {type: string, format: date-time, description: 'When the regular price applies again, at most 31 days ahead.'}
    SpecialPrice:
      type: object
      description: A reduced price that ends at a set time.
      required: [price, until]
      properties:
        price: {$ref: '#/components/schemas/Money', description: 'The price per piece, or per kilogram of a weighed item.'}
        until: {type: string, format: date-time, description: When the regular price applies again.}
        formerPrice: {$ref: '#/components/schemas/Money', description: 'The price that buyers see struck out. Absent if the item cost no more than `price` at some time in the 30 days before the reduction.'}
    ItemUnit:
      type: string
      description: '`piece`: the price is per piece, and stock is counted in pieces. `weight`: the price is per kilogram, and stock, counts and adjustments are in grams.'
      enum: [piece, weight]
    ScaleLabel:
      type: object
      description: The contents of a scale label.
      required: [weightGrams, price]
      properties:
        weightGrams: {type: integer, format: int32, description: "The weight in grams. If the label holds a price, the weight is derived from the item's price per kilogram."}
        price: {$ref: '#/components/schemas/Money', description: The price of this weight.}
    ScaleLabelLayouts:
      type: object
      additionalProperties: false
      description: How a store's scales print in-store EAN-13 barcodes.
      required: [layouts]
      properties:
        layouts:
          type: array
          maxItems: 10
          description: 'One character per digit; the first matching layout applies. A digit must match, `I` is the SKU or a barcode of the item, `W` the weight in grams, `P` the price in minor units, `X` is ignored, and `C` is the check digit. A layout needs `I`, and either `W` or `P`. Default: `2XIIIIIWWWWWC`.'
          items: {type: string, maxLength: 13, pattern: '^[0-9][0-9IWPX]{11}C$'}
    CategoryTaxRate:
      type: object
      additionalProperties: false
      required: [category, taxRate]
      properties:
        category: {type: string, minLength: 1, maxLength: 60, description: The category as the store's items name it.}
        taxRate: {type: string, maxLength: 6, pattern: '^[0-9]{1,2}([.][0-9]{1,3})?$', description: 'The rate in percent, such as `6` or `8.875`.'}
    TaxRatesSetting:
      type: object
      additionalProperties: false
      required: [categories]
      properties:
        defaultRate: {type: string, maxLength: 6, pattern: '^[0-9]{1,2}([.][0-9]{1,3})?$', description: 'The rate of all other items, in percent. Default: they have no rate.'}
        categories: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/CategoryTaxRate'}, description: The rates by category. Each category may appear once.}
    TaxRates:
      type: object
      required: [categories, itemCategories]
      properties:
        defaultRate: {type: string, description: 'The rate of all other items, in percent. Absent if they have none.'}
        categories: {type: array, items: {$ref: '#/components/schemas/CategoryTaxRate'}, description: The rates by category.}
        itemCategories: {type: array, items: {type: string}, description: 'The categories of the store''s items, sorted; at most 500.'}
    ItemPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The items on this page.
          items: {$ref: '#/components/schemas/Item'}
        nextCursor: {type: string, description: Absent on the last page.}
        scaleLabel: {$ref: '#/components/schemas/ScaleLabel', description: 'Present if `barcode` is a scale label. `items` then holds the weighed item.'}
        approximate: {type: boolean, description: 'Whether `q` matched only with a typo or in part. Absent without `q`.'}
        categories:
          type: array
          description: "All of the store's categories in the shop's order, whatever the filters. Filled only with `sort=attention`."
          items: {$ref: '#/components/schemas/ItemCategoryCount'}
        stockCounts:
          type: array
          description: 'The number of items in each state that has any, within `category`. Filled only with `sort=attention`.'
          items: {$ref: '#/components/schemas/ItemStockCount'}
        specialCount: {type: integer, format: int32, description: 'The number of items that have a special price, within `category`. Present only with `sort=attention`.'}
    ItemStockState:
      type: string
      description: >-
        The first state that applies to an item. `short`: accepted orders need more than was counted. `missing`: reported missing and not counted
        since. `blocked`: on sale, but the store lacks a licence or capability for it. `low`: on sale, with at most 5 pieces, or 5 kg (5 lb where
        goods are priced by the pound). `in_stock`: on sale, with more. `out`: on sale, with none. `off_sale`: taken off sale.
      enum: [short, missing, blocked, low, in_stock, out, off_sale]
    ItemStockCount:
      type: object
      description: The number of items in one state.
      required: [state, count]
      properties:
        state: {$ref: '#/components/schemas/ItemStockState', description: The state.}
        count: {type: integer, format: int32, description: The number of items.}
    ItemCategoryCount:
      type: object
      description: A category of a store's items. Subcategories, spellings and translations of one category are merged.
      required: [id, name, count]
      properties:
        id: {type: string, description: 'The value for the parameter `category`. Items without a category have the id `_none`.'}
        name: {type: string, description: 'The English name of a standard category, or the name that the store entered. Empty for `_none`.'}
        names: {type: object, additionalProperties: {type: string}, description: 'The names of a standard category by language: `zh`, `en` and `pt`.'}
        picture: {type: string, description: 'The illustration of a standard category, as `goods/<shape>/<colour>`.'}
        count: {type: integer, format: int32, description: The number of items.}
    ItemPhoto:
      type: object
      additionalProperties: false
      required: [photoId]
      properties:
        photoId: {type: string, format: uuid, description: The id of a photo uploaded with `POST /v1/photos`.}
    ItemAvailabilityChange:
      type: object
      additionalProperties: false
      required: [onSale]
      properties:
        onSale: {type: boolean, description: 'Whether the item is on sale. If false, new orders cannot include it.'}
        kept: {type: boolean, description: 'Whether only rounds and programmes sell the item. Omit it to keep the current value.'}
        happenedAt: {$ref: '#/components/schemas/HappenedAt'}
    HappenedAt:
      type: string
      format: date-time
      description: |-
        Time of an action done offline. At most 24 hours ago, and not before the previous action on the same resource. The client's clock may be up to 2 minutes fast. Default: now.
    ItemUpdate:
      type: object
      additionalProperties: false
      description: An omitted field keeps its value.
      properties:
        name: {type: string, minLength: 1, maxLength: 200, description: The display name of the item.}
        price: {$ref: '#/components/schemas/Price', description: The store's regular unit price. A special price that is lower stays in force.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: 'How the item is sold. A change resets the stock to `onHand`, or to 0.'}
        capability: {$ref: '#/components/schemas/Capability', description: The capability that the store needs to sell the item.}
        licence: {$ref: '#/components/schemas/Licence', description: The licence that the store needs to sell the item.}
        category: {type: string, maxLength: 60, description: The category under which buyers find the item. Send an empty string to remove it.}
        picture: {type: string, maxLength: 500, pattern: '^(https://[^\s]+|[A-Za-z0-9._/-]*)$', description: "A URL (`https://…`), or an image id defined by the buyers' app. Send an empty string to remove it."}
        barcode: {type: string, maxLength: 14, pattern: '^([0-9]{4,14})?$', description: 'The barcode, if it differs from the SKU. Send an empty string to remove it.'}
        barcodes:
          type: array
          maxItems: 20
          description: All barcodes of the item. The list replaces the current one and takes precedence over `barcode`, which changes only the first. An empty list changes nothing; an empty `barcode` removes all barcodes.
          items: {type: string, maxLength: 14, pattern: '^[0-9]{4,14}$'}
        weightGrams: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'Packed weight of one unit in grams, used to keep loads within what a courier can carry. 0 means unknown.'}
        volumeMillilitres: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: Packed volume of one unit in millilitres. 0 means unknown.}
        cold: {type: boolean, description: Whether the item must stay cold in transit.}
        onSale: {type: boolean, description: 'Whether the item is on sale.'}
        kept: {type: boolean, description: 'Whether only rounds and programmes sell the item. Other orders and the catalogue treat it as not carried.'}
        onHand: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'The counted stock, including reserved units.'}
        countedAt: {type: string, format: date-time, description: 'The time of the count. Ignored without `onHand`. Default: now.'}
        secondName: {type: string, maxLength: 200, description: 'The name in a second language. Search finds both names. Send an empty string to remove it.'}
        size: {type: string, maxLength: 60, description: 'The pack size, such as `250 ml`. Items with the same name are the sizes of one product. Send an empty string to remove it.'}
        keywords: {type: string, maxLength: 200, description: 'Other words that find the item, separated by commas. Send an empty string to remove it.'}
        details: {type: string, maxLength: 1000, description: 'A description for buyers, such as ingredients and storage. Send an empty string to remove it.'}
        secondDetails: {type: string, maxLength: 1000, description: 'The description in the second language. Send an empty string to remove it.'}
        taxRate: {type: string, maxLength: 6, pattern: '^([0-9]{1,2}([.][0-9]{1,3})?)?$', description: "The rate of the tax that the price includes, in percent, such as `6` or `8.875`. Send an empty string to use the rate of the item's category."}
        uncounted: {type: boolean, description: 'Whether the item is sold without a count, until `markSoldOut`. If true, `onHand` is ignored. A stock count makes the item counted again, and so does false, with `onHand` or 0. Kept items and those of an unattended store must be counted.'}
        stockSource: {$ref: '#/components/schemas/StockSource'}
        remove: {type: array, maxItems: 2, items: {$ref: '#/components/schemas/ItemRequirement'}, description: 'The requirements to remove, unless the request also sets them.'}
    ItemRequirement:
      type: string
      description: A field of an item that restricts its sale.
      enum: [licence, capability]
    StockSource:
      type: string
      description: >-
        Where a stock figure comes from. `shelf` is a count of the shelf. `till` is the running figure of the POS. If the store
        rings up Yike's orders (`setTill`), it is taken as a count; otherwise only its change since the last figure is applied. It puts missing
        goods back on sale only if it has risen, and is ignored if it is outdated or the item is uncounted. `till_recounted` is the figure of
        the POS right after a count of the shelf, and replaces the stock. Default: `till` if the store has a till setting or the item has had
        a figure of a till, and otherwise `shelf`. In `countStock`, the default is always `shelf`.
      enum: [shelf, till, till_recounted]
    StoreTillSetting:
      type: object
      additionalProperties: false
      required: [ringsUpOrders]
      properties:
        ringsUpOrders: {type: boolean, description: "Whether the store also records Yike's orders and their returns in its POS."}
    StoreTill:
      type: object
      properties:
        ringsUpOrders: {type: boolean, description: "Whether the store also records Yike's orders in its POS. Absent until the store has answered, which counts as false."}
        stockUpdatedAt: {type: string, format: date-time, description: 'The time of the newest figure from the POS, or else of the newest count. Absent if there is neither.'}
        quietSince: {type: string, format: date-time, description: "When an API client last read the stock changes, or sent a figure or sale of the POS, to the minute. Present only if its next request is overdue: after 15 minutes if it had kept shorter pauses for an hour, and otherwise after 26 hours. Absent again after 30 days."}
    StockChange:
      type: object
      required: [id, sku, name, unit, delta, reason, at]
      properties:
        id: {type: string, description: The id of the change.}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The item's current name with its size.}
        barcode: {type: string, description: "The item's first barcode, or else its numeric SKU."}
        unit: {$ref: '#/components/schemas/ItemUnit', description: Whether the amounts are pieces or grams.}
        delta: {type: integer, format: int32, description: Units added (positive) or removed (negative).}
        reason: {type: string, description: '`sold`: left the store with an order. `returned`: restocked. `missing`: written off because a clerk could not find them. `counted`: a count of the shelf. `till_figure`: a figure of the POS. Otherwise the reason of an adjustment.'}
        at: {type: string, format: date-time, description: When the stock changed.}
        orderId: {type: string, format: uuid, description: The order with which the goods left or came back.}
        orderNumber: {type: integer, format: int32, description: The short number of that order.}
        atCounter: {type: boolean, description: 'True for a counter order, which the clerk may have rung up already. Otherwise absent.'}
        total: {$ref: '#/components/schemas/Money', description: "The store's price for these goods in that order, before coupons and refunds."}
    StockChangePage:
      type: object
      required: [items, nextCursor, more]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StockChange'}, description: The changes on this page.}
        nextCursor: {type: string, description: 'The cursor for the next request, also if this page is empty.'}
        more: {type: boolean, description: False at the current end of the feed.}
    StockHistory:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StockChange'}, description: 'The changes, newest first.'}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    GoodsSold:
      type: object
      required: [date, items]
      properties:
        date: {type: string, format: date, description: The day.}
        items: {type: array, items: {$ref: '#/components/schemas/GoodsSoldItem'}, description: One entry for each item.}
    GoodsSoldItem:
      type: object
      required: [sku, name, unit, sold, soldAtCounter, returned, missing]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The item's current name with its size.}
        barcode: {type: string, description: "The item's first barcode, or else its numeric SKU."}
        unit: {$ref: '#/components/schemas/ItemUnit', description: Whether the amounts are pieces or grams.}
        sold: {type: integer, format: int32, description: Units that left the store with orders.}
        soldAtCounter: {type: integer, format: int32, description: 'The part of `sold` that left with counter orders.'}
        returned: {type: integer, format: int32, description: Units of returned orders that were restocked.}
        missing: {type: integer, format: int32, description: Units that were written off as missing.}
        total: {$ref: '#/components/schemas/Money', description: "The store's price for `sold` less `returned`, before coupons and refunds. Absent if both are 0."}
    ImportDifferences:
      type: object
      description: What the file changes about the items that the store already has.
      required: [changed, first, dropped, droppedNames]
      properties:
        changed: {type: integer, format: int64, description: Number of items that would change.}
        first: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/ItemDifference'}, description: 'The first 100 of them, beginning with those that get a new price.'}
        dropped: {type: integer, format: int64, description: Number of items that `dropAbsent` takes off sale.}
        droppedNames: {type: array, maxItems: 100, items: {type: string}, description: The names of the first 100 of them.}
    ItemDifference:
      type: object
      description: An item before and after an import. Both are equal if only other fields change.
      required: [sku, before, after]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        before: {$ref: '#/components/schemas/ComparedItem', description: The item now.}
        after: {$ref: '#/components/schemas/ComparedItem', description: The item after the import.}
        shortForOrders: {type: integer, format: int32, description: 'The pieces or grams that open orders, also those for a later day, would lack. Absent unless the file makes that more.'}
        shortOfCount: {type: integer, format: int32, description: 'The pieces or grams that the stock would lose, if a person has counted more than the till has shown. Absent otherwise.'}
    ComparedItem:
      type: object
      required: [name, price, unit, onSale]
      properties:
        name: {type: string, description: The name with the size.}
        price: {$ref: '#/components/schemas/Money', description: The regular price.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: How the item is sold.}
        onSale: {type: boolean, description: Whether the item is on sale and not reported missing.}
        stock: {type: integer, format: int32, description: 'The stock, including reserved units. Absent if the item is not counted.'}
    SoldOutMark:
      type: object
      additionalProperties: false
      required: [period]
      properties:
        period: {type: string, enum: [today, until_further_notice, none], description: "`today` ends at midnight in the store's time zone, or when the store closes if that is by 06:00. `none` puts the item back on sale."}
    StockAdjustment:
      type: object
      additionalProperties: false
      required: [delta, reason]
      properties:
        delta: {type: integer, format: int32, minimum: -1000000, maximum: 1000000, description: Units to add (positive) or remove (negative).}
        reason: {$ref: '#/components/schemas/AdjustmentReason'}
        happenedAt: {type: string, format: date-time, description: 'When the stock changed, at most 7 days ago. If the item has a stock figure from that time or later, the adjustment is only recorded. Default: now.'}
        reference: {type: string, minLength: 1, maxLength: 100, description: "The POS's own id, such as a receipt number and line. An adjustment with the same item, reason and reference counts once, whatever its idempotency key."}
    StockCount:
      type: object
      additionalProperties: false
      required: [quantity, countedAt]
      properties:
        quantity: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'The counted stock, including reserved units.'}
        countedAt: {type: string, format: date-time, description: When the stock was counted. Stock movements after this time are applied to the count.}
        stockSource: {$ref: '#/components/schemas/StockSource'}
    StoreImport:
      type: object
      description: The result of importing a list of stores, or of its dry run.
      required: [added, changed, unchanged, stores, errors, questions]
      properties:
        added: {type: integer, format: int32, description: 'The number of new stores.'}
        changed: {type: integer, format: int32, description: 'The number of existing stores that the file changes.'}
        unchanged: {type: integer, format: int32, description: 'The number of stores that already are as the file lists them.'}
        stores: {type: array, items: {$ref: '#/components/schemas/ImportedStore'}, description: 'All accepted rows.'}
        errors: {type: array, items: {$ref: '#/components/schemas/ImportError'}, description: 'All rejected rows.'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What a table leaves open, with the answers of the request.'}
        reading: {$ref: '#/components/schemas/ItemFileReading'}
    ImportedStore:
      type: object
      description: An accepted row of a list of stores.
      required: [line, reference, name, point, outcome]
      properties:
        line: {type: integer, format: int64, description: 'Line number, starting at 1 and counting the header.'}
        reference: {type: string, description: 'The chain''s own number for the store.'}
        name: {type: string, description: 'The name of the store.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location that the row states.}
        outcome: {type: string, enum: [added, changed, unchanged], description: What the row does.}
        storeId: {type: string, format: uuid, description: 'The id of the store. Absent for a new store in a dry run.'}
    ChainHoursChange:
      type: object
      description: New opening hours for several stores. It needs `weekly`, `days`, `exceptions` or `regularDates`.
      additionalProperties: false
      properties:
        weekly: {type: array, maxItems: 56, items: {$ref: '#/components/schemas/WeeklyOpening'}, description: 'Replaces the regular opening periods. Default, or if empty: unchanged.'}
        exceptions: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/HoursException'}, description: 'Dates on which other periods replace the weekly ones. Default: none.'}
        days: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/DayChange'}, description: 'Changes to single weekdays, applied after `weekly`. Default: none.'}
        regularDates: {type: array, maxItems: 366, items: {type: string, format: date}, description: 'Dates whose exception is removed. Default: none.'}
        storeIds: {type: array, maxItems: 1500, items: {type: string, format: uuid}, description: 'Only these stores of the chain. Default, or if empty: all.'}
        trial: {type: boolean, description: 'Dry run: changes nothing. Default: false.'}
    DayChange:
      type: object
      description: A change to one weekday. Give `opens`, `closes` or both to move these times, or neither to replace the day with `openings`. A period that a moved time leaves empty is dropped.
      additionalProperties: false
      required: [day]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime', description: "The new start of the day's first period. A store that is closed on that day stays closed."}
        closes: {$ref: '#/components/schemas/ClockTime', description: "The new end of the day's last period. Up to 06:00, it is on the next day. A store that is closed on that day stays closed."}
        openings: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/Opening'}, description: "The day's new periods. Default, or if empty: closed."}
    ChainHoursResult:
      type: object
      description: The effect of new opening hours.
      required: [stores, unchanged]
      properties:
        stores: {type: array, items: {$ref: '#/components/schemas/BranchHoursChange'}, description: 'The stores whose hours change.'}
        unchanged: {type: integer, format: int32, description: 'The number of stores that already have these hours.'}
    BranchHoursChange:
      type: object
      description: A store whose hours change.
      required: [storeId, name, affectedOrders]
      properties:
        storeId: {type: string, format: uuid, description: 'The id of the store.'}
        name: {type: string, description: 'The name of the store.'}
        reference: {type: string, description: 'The chain''s own number for the store.'}
        before: {$ref: '#/components/schemas/Hours', description: 'The hours until now.'}
        after: {$ref: '#/components/schemas/Hours', description: 'The new hours.'}
        affectedOrders: {type: array, items: {$ref: '#/components/schemas/ComingOrder'}, description: 'The orders that `checkHours` finds.'}
    CatalogueImport:
      type: object
      description: The result of importing a chain's catalogue, or of its dry run. Counts are sums over `branches`.
      required: [branchCount, lines, accepted, rejected, errors, unknownBranchRows, unknownBranches, ignoredStockRows, branches]
      properties:
        branchCount: {type: integer, format: int32, description: 'The number of stores that the file covers.'}
        lines: {type: integer, format: int64, description: 'The sum of `accepted` and `rejected`.'}
        accepted: {type: integer, format: int64, description: 'Number of valid lines. A row for all stores counts once for each.'}
        rejected: {type: integer, format: int64, description: 'Number of rejected lines, including `unknownBranchRows`.'}
        errors: {type: array, items: {$ref: '#/components/schemas/ImportError'}, description: 'The first 100 rejected lines of the file. `listImportErrors` returns all of a store''s.'}
        unknownBranchRows: {type: integer, format: int64, description: 'Number of rows whose branch is no store of the chain.'}
        unknownBranches: {type: array, items: {type: string}, description: The first 20 such branches.}
        ignoredStockRows: {type: integer, format: int64, description: 'Number of rows without a branch whose stock was ignored.'}
        branches: {type: array, items: {$ref: '#/components/schemas/BranchImport'}, description: 'The result for each store.'}
        priceUnit: {type: string, description: '`major` or `minor`: the unit in which prices were read.'}
        changes: {$ref: '#/components/schemas/ImportChanges'}
        reading: {$ref: '#/components/schemas/ItemFileReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What the file leaves open, answered or not.'}
        units: {type: array, items: {$ref: '#/components/schemas/ItemFileUnit'}, description: 'How the cells of the column `unit` were read for the first store.'}
    BranchImport:
      type: object
      description: One store's part of a catalogue.
      required: [storeId, name, importId, accepted, rejected]
      properties:
        storeId: {type: string, format: uuid, description: 'The id of the store.'}
        name: {type: string, description: 'The name of the store.'}
        reference: {type: string, description: 'The chain''s own number for the store.'}
        importId: {type: string, format: uuid, description: 'The id of the store''s import, for `getImport`.'}
        accepted: {type: integer, format: int64, description: 'Number of valid lines.'}
        rejected: {type: integer, format: int64, description: 'Number of rejected lines.'}
        added: {type: integer, format: int64, description: 'Number of items that the store does not have yet. Only for a dry run.'}
        dropped: {type: integer, format: int64, description: 'Number of items that `dropAbsent` takes off sale. Only for a dry run.'}
    CatalogueProgress:
      type: object
      description: How far the import of a catalogue is.
      required: [finishedBranches]
      properties:
        finishedBranches: {type: integer, format: int32, description: 'The number of stores whose import has ended.'}
    ItemImport:
      type: object
      required: [id, state, lines, accepted, rejected, errors, startedAt]
      properties:
        id: {type: string, format: uuid, description: The id of the import.}
        state: {type: string, enum: [running, finished, failed], description: '`running`: in progress. `finished`: the whole file was processed. `failed`: the import stopped early.'}
        trial: {type: boolean, description: 'Whether this was a dry run, which changes nothing.'}
        lines: {type: integer, format: int64, description: 'Number of lines, excluding the header and empty lines.'}
        accepted: {type: integer, format: int64, description: Number of valid lines.}
        rejected: {type: integer, format: int64, description: Number of rejected lines.}
        errors:
          type: array
          maxItems: 100
          description: The first 100 errors. `listImportErrors` returns all of them.
          items: {$ref: '#/components/schemas/ImportError'}
        mainError: {$ref: '#/components/schemas/ImportMainError'}
        ignoredColumns: {type: array, items: {type: string}, description: Columns of the file that were not read.}
        priceUnit: {type: string, enum: [major, minor], description: 'The unit in which prices were read: `major` (euros, yuan) or `minor` (cents, fen). Absent if the file has no prices.'}
        changes: {$ref: '#/components/schemas/ImportChanges'}
        reading: {$ref: '#/components/schemas/ItemFileReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What the file leaves open, answered or not. An answer can change the later questions.'}
        units: {type: array, items: {$ref: '#/components/schemas/ItemFileUnit'}, description: 'How the cells of the column `unit` were read, for the first 100 different readings.'}
        startedAt: {type: string, format: date-time, description: When the import started.}
        finishedAt: {type: string, format: date-time, description: When the import ended. Absent while it is running.}
    ItemFileUnit:
      type: object
      description: One reading of a unit. The same text can have two, if other columns of its rows differ.
      required: [text, unit, rows]
      properties:
        text: {type: string, description: The unit as the file writes it.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: How these items are sold.}
        grams: {type: integer, format: int32, description: 'For `weight`: the weight that price and stock refer to. 454 is a pound. Absent if the text names none.'}
        asSize: {type: boolean, description: "True if the text became the items' `size`. Otherwise absent."}
        measureGrams: {type: integer, format: int32, description: 'The weight that the text names, however it was read. Absent if it names none.'}
        chosen: {type: boolean, description: True if the parameter `units` set this reading. Otherwise absent.}
        rows: {type: integer, format: int64, description: The number of rows.}
    ItemFileReading:
      type: object
      description: How the file was read.
      required: [encodings, decimalMark, headingLine, fields, columns, sampleRows, skippedCount, skippedRows]
      properties:
        encoding: {type: string, description: Absent for a workbook that stores Unicode.}
        encodings: {type: array, items: {type: string}, description: Values for the parameter `encoding`; empty if `encoding` is absent.}
        decimalMark: {type: string, description: '`point` or `comma`.'}
        headingLine: {type: integer, format: int64, description: 'From 1; 0 if the file has no heading.'}
        fields: {type: array, items: {type: string}, description: The fields that a column can be assigned to.}
        columns: {type: array, items: {$ref: '#/components/schemas/ItemFileColumn'}, description: In the order of the file.}
        sampleRows: {type: array, items: {$ref: '#/components/schemas/ItemFileSampleRow'}, description: 'The first five usable rows, and up to three later ones with letters outside ASCII.'}
        skippedCount: {type: integer, format: int64, description: 'Rows that are not items, such as titles. Refused items are in `errors`.'}
        skippedRows: {type: array, items: {$ref: '#/components/schemas/ItemFileSkippedRow'}, description: 'The first 1,000 of them.'}
    ItemFileColumn:
      type: object
      required: [heading, example]
      properties:
        heading: {type: string, description: Empty if the column has none.}
        field: {type: string, description: Absent if the column is ignored.}
        example: {type: string, description: Its first value; empty if it has none.}
    ItemFileSampleRow:
      type: object
      required: [line, values]
      properties:
        line: {type: integer, format: int64, description: 'The line number in the file, counted from 1.'}
        values: {type: object, additionalProperties: {type: string}, description: 'By field. Numbers have a decimal point and no grouping; `price` is in minor units.'}
    ItemFileSkippedRow:
      type: object
      required: [line, reason, text]
      properties:
        line: {type: integer, format: int64, description: 'The line number in the file, counted from 1.'}
        reason: {type: string, description: 'For example `above_heading`, `repeated_heading`, `example`, `other_branch`, or `note` for a total.'}
        text: {type: string, description: The beginning of the row.}
    ImportChanges:
      type: object
      description: The changes that the import would make. Only for a dry run.
      required: [added, absent, priceMoves, prices]
      properties:
        added: {type: integer, format: int64, description: Number of items that the store does not have yet.}
        absent: {type: integer, format: int64, description: Number of items on sale that are not in the file. Without `dropAbsent` they remain unchanged.}
        differences: {$ref: '#/components/schemas/ImportDifferences'}
        priceMoves: {type: integer, format: int64, description: Number of prices that would change by more than 50%.}
        prices:
          type: array
          maxItems: 100
          description: The first 100 of the price changes counted in `priceMoves`.
          items: {$ref: '#/components/schemas/PriceMove'}
        categories:
          type: array
          maxItems: 100
          description: The categories that gain items. If there are more than 100, those without an answer come first. Answer for them with `setStoreCategories`.
          items: {$ref: '#/components/schemas/ImportedCategory'}
        waivedLicences: {type: array, items: {$ref: '#/components/schemas/Licence'}, description: The licences that no item needs in this city.}
        doubtCount: {type: integer, format: int64, description: Number of valid lines that look wrong.}
        heldBack: {type: integer, format: int64, description: 'Number of those lines that `review` rejects unless they are confirmed.'}
        doubts:
          type: array
          maxItems: 500
          description: The first 500 of the lines counted in `doubtCount`.
          items: {$ref: '#/components/schemas/ImportDoubt'}
        outcome: {$ref: '#/components/schemas/ImportOutcome'}
    ImportOutcome:
      type: object
      description: How many of the file's items buyers could order after the import, and how many not. Each item counts once.
      required: [onSale, offSale, soldOut, restricted, withoutPrice, repeated, firstGoods]
      properties:
        onSale: {type: integer, format: int64, description: Number of items that buyers could order.}
        offSale: {type: integer, format: int64, description: Number of items that are off sale or hidden.}
        soldOut: {type: integer, format: int64, description: Number of items without available stock.}
        restricted: {type: integer, format: int64, description: 'Number of items that need a licence that the store lacks, or may not be sold online.'}
        withoutPrice: {type: integer, format: int64, description: Number of lines that are rejected because their price is missing or 0.}
        repeated: {type: integer, format: int64, description: Number of valid lines whose item an earlier line has.}
        firstGoods: {type: array, items: {$ref: '#/components/schemas/ImportedGoods'}, description: The first four items that buyers could order.}
    ImportedGoods:
      type: object
      description: An item as buyers would see it.
      required: [name, price, unit]
      properties:
        name: {type: string, description: The name of the item.}
        price: {$ref: '#/components/schemas/Money', description: The price per piece or kilogram.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: How the item is sold.}
        size: {type: string, description: "The item's size, if it has one."}
        category: {type: string, description: "The item's category, if it has one."}
    ImportDoubt:
      type: object
      description: A valid line that looks wrong. It is not listed again after its item has been imported that way.
      required: [line, name, reason]
      properties:
        line: {type: integer, format: int64, description: 'Line number, starting at 1 and counting the header.'}
        name: {type: string, description: The display name of the item.}
        category: {type: string, description: "The item's category, if it has one."}
        reason: {type: string, description: "`price_zero`: the item would go on sale for nothing. `status_unknown`: a new item's status word is unknown. `stray_row`: a new item has no code, and no letter in its name. `restricted_name`: the item looks like alcohol, tobacco or medicine."}
        licence: {$ref: '#/components/schemas/Licence', description: 'The licence that the item gets. With another reason than `restricted_name`, the item gets it even if the line is confirmed.'}
        licenceEvidence: {type: string, description: "Why the item gets `licence`. The values are those of an item's `licenceEvidence`."}
    ImportMainError:
      type: object
      description: The error that more than half of the lines have. Absent if there is none, and in lists of imports.
      required: [code, lines]
      properties:
        code: {type: string, description: 'Stable, machine-readable reason why the lines were rejected.'}
        lines: {type: integer, format: int64, description: Number of lines with this error.}
        column: {type: string, description: "The heading of the file's column. Absent if the error concerns no single column."}
        message: {type: string, description: 'How to fix the error, in Chinese or English (`Accept-Language`).'}
    ImportedCategory:
      type: object
      description: A category of the new items in a file.
      required: [name]
      properties:
        name: {type: string, description: The category as the file writes it.}
        licence: {$ref: '#/components/schemas/Licence', description: "The licence that the operator's list already requires for it."}
        ageRestricted: {type: boolean, description: "True if the operator's list sets an age limit for it. Otherwise absent."}
        answered: {type: boolean, description: True if the store has said whether it is restricted. Otherwise absent.}
        suggestedLicence: {$ref: '#/components/schemas/Licence', description: "The kind that the name of an unanswered category, or most of its items' names, suggest."}
    PriceMove:
      type: object
      required: [sku, name, before, after]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The display name of the item.}
        before: {$ref: '#/components/schemas/Money', description: The current unit price.}
        after: {$ref: '#/components/schemas/Money', description: The unit price in the file.}
    ItemImportPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The imports on this page.
          items: {$ref: '#/components/schemas/ItemImport'}
        nextCursor: {type: string, description: Absent on the last page.}
    ImportError:
      type: object
      required: [line, code]
      properties:
        line: {type: integer, format: int64, description: 'Line number, starting at 1 and counting the header.'}
        field: {type: string, description: The field that is invalid. Absent if the error concerns the whole line.}
        code: {type: string, description: 'Stable, machine-readable reason why the line was rejected.'}
        message: {type: string, description: 'How to fix the error, in Chinese or English (`Accept-Language`).'}
    ImportErrorPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The errors on this page.
          items: {$ref: '#/components/schemas/ImportError'}
        nextCursor: {type: string, description: Absent on the last page.}
    OfferLine:
      type: object
      required: [line, sku, quantity, substitution, storeUnitPrice]
      properties:
        line: {type: integer, format: int32, description: 'The line number in the order, counted from 1.'}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The display name of the item.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        photoId: {type: string, format: uuid, description: The store's photo of the item. `getProductPhoto` returns its link while the item has this photo.}
        category: {type: string, description: The item's category at the store.}
        taxRate: {type: string, description: 'The rate of the tax that the price includes, in percent, as it was when the store reserved the goods. Absent if the item has none.'}
        quantity: {type: integer, format: int32, description: The number of units ordered.}
        weightGrams: {type: integer, format: int32, description: 'The ordered weight in grams, for an item that is sold by weight. `quantity` is then 1, and `storeUnitPrice` is the price of this weight.'}
        pricePerKg: {$ref: '#/components/schemas/Money', description: "The store's price per kilogram. Present only with `weightGrams`."}
        reserved: {type: integer, format: int32, description: 'Units reserved for this line. Less than `quantity` only if no store had everything; if the offer is accepted unchanged, the order is fulfilled without the rest.'}
        substitution: {type: string, enum: [allowed, refused], description: 'Whether the store may substitute, reduce or remove the line.'}
        storeUnitPrice:
          $ref: '#/components/schemas/Money'
          description: The store's own unit price. For an item that the store does not carry, the maximum price of a substitute for one unit.
    AcceptedLine:
      type: object
      required: [line, sku, quantity, outcome, storeUnitPrice]
      properties:
        line: {type: integer, format: int32, description: 'The line number in the order, counted from 1.'}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The display name of the item.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        photoId: {type: string, format: uuid, description: The store's photo of the item. `getProductPhoto` returns its link while the item has this photo.}
        category: {type: string, description: The item's category at the store.}
        taxRate: {type: string, description: 'The rate of the tax that the price includes, in percent, as it was when the store reserved the goods. Absent if the item has none.'}
        quantity: {type: integer, format: int32, description: The number of units that the store packs.}
        weightGrams: {type: integer, format: int32, description: 'The weight in the bag in grams, for an item that is sold by weight. It is the ordered weight until the store reports the real one.'}
        pricePerKg: {$ref: '#/components/schemas/Money', description: "The store's price per kilogram. Present only with `weightGrams`."}
        weighed: {type: boolean, description: 'Whether the store has reported the real weight. Present only with `weightGrams`.'}
        outcome: {$ref: '#/components/schemas/LineOutcome'}
        substituteFor: {$ref: '#/components/schemas/Sku', description: The SKU of the ordered item that this item replaces. Only for a substitute.}
        storeUnitPrice: {$ref: '#/components/schemas/Money', description: The store's own unit price.}
    Offer:
      type: object
      required: [id, orderId, storeId, state, fulfilment, automatic, lines, storeTotal, offeredAt, promiseAt]
      properties:
        id: {type: string, format: uuid, description: The id of the offer.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        storeId: {type: string, format: uuid, description: The store that received the offer.}
        state: {$ref: '#/components/schemas/OfferState'}
        kind: {type: string, enum: [routed, counter], description: '`routed`: the nearest eligible store fulfils the order. `counter`: the order was placed at the store''s counter.'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        automatic: {type: boolean, description: Whether the offer was accepted automatically.}
        lines:
          type: array
          description: The lines as ordered.
          items: {$ref: '#/components/schemas/OfferLine'}
        acceptedLines:
          type: array
          description: The lines that the store packs. Present after acceptance.
          items: {$ref: '#/components/schemas/AcceptedLine'}
        storeTotal: {$ref: '#/components/schemas/Money', description: The total of the goods at the store's own prices.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The requested time window. Absent for an order that is due as soon as possible.}
        reason: {type: string, description: 'Why the offer was declined, withdrawn or released.'}
        offeredAt: {type: string, format: date-time, description: When the offer was made.}
        expiresAt: {type: string, format: date-time, description: 'The deadline for the store''s response. It can move later once, when the store''s staff are alerted.'}
        lastStore: {type: boolean, description: 'True if no other store could serve the order when the offer was made. Otherwise absent.'}
        storeDelivers: {type: boolean, description: 'True if the store is the carrier from the start: it always delivers, or it may and no courier can. Otherwise absent.'}
        orderOutcome: {type: string, enum: [reassigned, lost], description: 'What became of the order after this offer was declined, withdrawn or expired. `reassigned`: it was offered again. `lost`: it ended without a further offer. Absent while the search continues.'}
        answeredAt: {type: string, format: date-time, description: When the offer was answered. Absent while it is open.}
        readyAt: {type: string, format: date-time, description: 'When the order is expected to be ready or, in state `ready`, when it became ready.'}
        promiseAt: {type: string, format: date-time, description: The time promised to the buyer.}
        number: {type: integer, format: int32, minimum: 1, description: "The order's short number, which starts at 1 each day in each store. Absent until the offer is accepted."}
        ageRestricted: {type: boolean, description: 'True if the bag has goods with an age limit, such as alcohol or tobacco. Otherwise absent.'}
        roundId: {type: string, format: uuid, description: 'The round of the order, if any. Such an offer is accepted automatically when the round goes ahead, and does not count against `loadCap`.'}
    ComingOrder:
      type: object
      required: [orderId, fulfilment, window, lines, storeTotal]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        window: {$ref: '#/components/schemas/TimeWindow', description: The requested time window.}
        roundId: {type: string, format: uuid, description: 'The round of the order, if any.'}
        offerAt: {type: string, format: date-time, description: When the store is to receive the offer. Absent for an order of a round.}
        lines:
          type: array
          description: The goods that the order holds.
          items: {$ref: '#/components/schemas/ComingOrderLine'}
        storeTotal: {$ref: '#/components/schemas/Money', description: The total of the goods at the store's own prices.}
    ComingOrderLine:
      type: object
      required: [sku, name, quantity, counted, shortage]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The display name of the item.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        photoId: {type: string, format: uuid, description: The store's photo of the item. `getProductPhoto` returns its link while the item has this photo.}
        category: {type: string, description: The item's category at the store.}
        quantity: {type: integer, format: int32, description: The number of units that the line holds.}
        weightGrams: {type: integer, format: int32, description: 'The ordered weight in grams, for an item that is sold by weight. `quantity` is then 1.'}
        counted: {type: integer, format: int32, description: 'The item''s stock, in units or grams.'}
        shortage: {type: integer, format: int32, description: 'The units or grams that all orders together need beyond `counted`.'}
        uncounted: {type: boolean, description: 'True if the item is sold without a count. Otherwise absent.'}
    ComingOrderPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The orders on this page.
          items: {$ref: '#/components/schemas/ComingOrder'}
        nextCursor: {type: string, description: Absent on the last page.}
    HoursCheck:
      type: object
      additionalProperties: false
      required: [hours]
      properties:
        hours: {$ref: '#/components/schemas/Hours', description: 'The new opening hours, in the store''s time zone.'}
    RoundReadiness:
      type: object
      required: [marked]
      properties:
        marked: {type: integer, format: int32, description: The number of offers that this request marked as ready.}
    OfferPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The offers on this page.
          items: {$ref: '#/components/schemas/Offer'}
        nextCursor: {type: string, description: Absent on the last page.}
    Acceptance:
      type: object
      additionalProperties: false
      properties:
        readyInSeconds: {type: integer, format: int32, minimum: 0, maximum: 7200, description: "Seconds until the order is ready. Default: the store's preparation time."}
        lines:
          type: array
          maxItems: 200
          description: 'The lines that the store changes. Default: none.'
          items: {$ref: '#/components/schemas/LineChange'}
    LineChange:
      type: object
      additionalProperties: false
      required: [line, quantity]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'The line number in the order, counted from 1.'}
        quantity: {type: integer, format: int32, minimum: 0, maximum: 1000, description: The new quantity of the ordered item; 0 removes it.}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'The real weight in grams of a line that is sold by weight, with `quantity` 1. The buyer pays for at most the ordered weight. Default: the weight stays as it is.'}
        substitute: {$ref: '#/components/schemas/Substitute'}
    Substitute:
      type: object
      additionalProperties: false
      description: An item that replaces the missing units.
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: The number of units of the substitute.}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'The weight in grams, with `quantity` 1. Required for an item that is sold by weight, which can replace only a weighed line.'}
    BagRestocking:
      type: object
      additionalProperties: false
      description: The goods of a returned bag that can be sold again.
      required: [lines]
      properties:
        lines:
          type: array
          maxItems: 400
          description: The entries of `acceptedLines` that go back into stock, each in full. Empty if nothing can be sold again.
          items: {$ref: '#/components/schemas/RestockedLine'}
    RestockedLine:
      type: object
      additionalProperties: false
      description: An entry of `acceptedLines`. A line with a substitute has two entries.
      required: [line, sku]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'The line number in the order, counted from 1.'}
        sku: {$ref: '#/components/schemas/Sku'}
    ReadyReport:
      type: object
      additionalProperties: false
      properties:
        happenedAt: {$ref: '#/components/schemas/HappenedAt'}
    Decline:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/DeclineReason'}
        lines:
          type: array
          maxItems: 200
          description: 'With the reason `item_sold_out`, the numbers of the missing lines. Their items are off sale until the next count or receipt. Default: all lines.'
          items: {type: integer, format: int32, minimum: 1, maximum: 1000}
    TravelBasis:
      type: string
      enum: [road, straight_line]
      description: 'How the travel time was computed. `road`: on the street graph or by the routing engine. `straight_line`: estimated, because the city has no street data or a place is off the map.'
    Candidate:
      type: object
      required: [storeId, name, distanceMetres, preparationSeconds, verdict]
      properties:
        storeId: {type: string, format: uuid, description: The id of the store.}
        name: {type: string, description: The name of the store.}
        distanceMetres: {type: integer, format: int32, description: Straight-line distance in metres.}
        preparationSeconds: {type: integer, format: int32, description: 'The store''s preparation time, in seconds.'}
        courierSeconds: {type: integer, format: int32, description: 'Expected time until a courier arrives at the store, in seconds.'}
        travelSeconds: {type: integer, format: int32, description: 'Travel time from the store to the destination, in seconds.'}
        travelBasis: {$ref: '#/components/schemas/TravelBasis'}
        roadMetres: {type: integer, format: int32, minimum: 0, description: 'The length of the route from the store to the destination, in metres. Only if `travelBasis` is `road`.'}
        straightLineSeconds: {type: integer, format: int32, minimum: 0, description: 'The straight-line estimate of the travel time, in seconds, for comparison with `travelSeconds`.'}
        promiseSeconds: {type: integer, format: int32, description: 'max(preparation, courier), in seconds. A delivery adds the travel and the time for handing the bag over.'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        reason: {$ref: '#/components/schemas/PassedOverReason'}
        storeTotal:
          $ref: '#/components/schemas/Money'
          description: The total price of the available goods at this store. Present with `eligible`, `offered` and `price_higher`.
        missing:
          type: array
          description: The quantities that the store lacks, for lines that may be changed. Stores that have everything rank first, then those that lack the fewest units.
          items: {$ref: '#/components/schemas/WantedLine'}
    Routing:
      type: object
      required: [orderId, kind, fulfilment, state, attempts, startedAt, candidates]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        kind: {type: string, enum: [routed, counter], description: '`routed`: the nearest eligible store fulfils the order. `counter`: the order was placed at the store''s counter.'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        state: {$ref: '#/components/schemas/RoutingState'}
        reason: {type: string, description: Why the routing failed or was released.}
        storeId: {type: string, format: uuid, description: The store that has the current offer or accepted the order.}
        storePoint: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        offerId: {type: string, format: uuid, description: The current or accepted offer.}
        attempts: {type: integer, format: int32, description: The number of offers made so far.}
        readyAt: {type: string, format: date-time, description: 'When the order is expected to be ready, or when it became ready.'}
        promiseAt: {type: string, format: date-time, description: The time promised to the buyer.}
        startedAt: {type: string, format: date-time, description: When routing started.}
        routeUntil: {type: string, format: date-time, description: The deadline for finding a store.}
        candidates:
          type: array
          maxItems: 60
          description: The stores considered in the latest search.
          items: {$ref: '#/components/schemas/Candidate'}
    WantedLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: The number of units.}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Only in a request: the weight in grams of an item that is sold by weight. `quantity` must be 1, and `unitPrice` is for the whole weight. Without it, only items sold by the piece match.'}
        unitPrice:
          $ref: '#/components/schemas/Price'
          description: 'Only in a request: the maximum that the buyer pays per unit. Stores with a higher total for these lines are skipped (`price_higher`). With `storeId`: what the buyer has paid at the counter. If that is the regular price, the special price does not apply.'
        defaultUnitPrice:
          $ref: '#/components/schemas/Price'
          description: 'Only in a request, on a line without `unitPrice`: the city''s maximum per unit. The lines with this field are compared as a separate total. Default: no limit.'
        substitution: {type: string, enum: [allowed, refused], description: 'Only in a request: whether the store may substitute, reduce or remove the line. Default: `refused`.'}
        seenAtStoreId: {type: string, format: uuid, description: 'Only in a request: the store whose SKU this is. Other stores must have the same goods. Default: the item that the assortment lists under the SKU.'}
        unlisted: {$ref: '#/components/schemas/DeclaredGoods', description: 'Only in a request with `storeId`: goods that are no item of the store.'}
    DeclaredGoods:
      type: object
      additionalProperties: false
      required: [name, value, ageCheck, needsNoLicence]
      properties:
        name: {type: string, minLength: 1, maxLength: 200, description: What the goods are.}
        value: {$ref: '#/components/schemas/Price', description: The declared value of one unit.}
        ageCheck: {type: boolean, description: Whether the courier checks the recipient's age.}
        needsNoLicence: {type: boolean, description: 'Whether the store has confirmed that the goods are no alcohol, tobacco or medicine.'}
    ServiceabilityQuestion:
      type: object
      additionalProperties: false
      required: [fulfilment, lines]
      properties:
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines:
          type: array
          minItems: 1
          maxItems: 200
          description: The items in the basket.
          items: {$ref: '#/components/schemas/WantedLine'}
        destination: {$ref: '#/components/schemas/GeoPoint', description: 'The location to deliver to or, for a pickup, the location near which a store is sought. Required unless a pickup names `storeId`.'}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'The requested time window. Default: as soon as possible.'}
        storeId: {type: string, format: uuid, description: 'Check only this store. `destination` may be omitted only together with this field, for a pickup.'}
        onlyStoreId: {type: string, format: uuid, description: 'Check only this store, by all rules of routing. Ignored with `storeId`, which checks a counter order. Default: all stores.'}
        exceptStoreIds: {type: array, maxItems: 20, items: {type: string, format: uuid}, description: 'Stores that are skipped because they have declined. Default: none.'}
        chainId: {type: string, format: uuid, description: 'Check only the stores of this chain. Ignored with `storeId`. Default: all stores without `chainOnly`.'}
        includeKept: {type: boolean, description: 'Whether the lines may name kept items, as those of a round or a programme may. Default: false.'}
        prepaid: {type: boolean, description: 'Whether the order will be paid in advance. Otherwise unattended stores are skipped, except the one in `onlyStoreId`. Default: false.'}
        inProgramme: {type: boolean, description: 'Whether the order is placed under a programme. Other orders with `includeKept` belong to a round, which has no slot capacity. Default: false.'}
        toLocker: {type: boolean, description: 'Whether the delivery goes to a locker, which only couriers serve. Default: false.'}
        test: {type: boolean, description: 'Whether the request is for a test order, which is not recorded as unmet demand. Default: false.'}
    PricedLine:
      type: object
      required: [sku, quantity, storeUnitPrice]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The store's name for the item.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        category: {type: string, description: The item's category at the store.}
        quantity: {type: integer, format: int32, description: The number of units that the store can supply.}
        weightGrams: {type: integer, format: int32, description: 'The weight in grams, for an item that is sold by weight. `storeUnitPrice` is then the price of this weight.'}
        pricePerKg: {$ref: '#/components/schemas/Money', description: "The store's price per kilogram. Present only with `weightGrams`."}
        storeUnitPrice: {$ref: '#/components/schemas/Money', description: The store's own unit price.}
    Serviceability:
      type: object
      required: [serviceable, candidates]
      properties:
        serviceable: {type: boolean, description: Whether a store can fulfil the basket.}
        reason: {$ref: '#/components/schemas/UnmetReason'}
        notCarried: {type: array, items: {$ref: '#/components/schemas/Sku'}, description: 'The requested SKUs that no store in reach sells, or that the named store does not sell. Only with the reason `item_not_carried`. Empty if each item is sold, but no store sells all.'}
        storeId: {type: string, format: uuid, description: The store that would receive the first offer. Absent if not serviceable.}
        storeName: {type: string, description: The name of that store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        ownDelivery: {$ref: '#/components/schemas/OwnDelivery', description: 'Whether that store delivers itself. Absent if it never does.'}
        slotCapacity: {type: integer, format: int32, description: "The most orders that the store sells for the window's time slot. Absent without a window, or if no limit applies."}
        slotFull: {type: boolean, description: 'True if the basket cannot be served, and a store was skipped because its time slot is full. Otherwise absent.'}
        storePoint: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance from the store to the destination, in metres.'}
        travelBasis: {$ref: '#/components/schemas/TravelBasis'}
        roadMetres: {type: integer, format: int32, minimum: 0, description: 'The length of the route from the store to the destination, in metres. Only if `travelBasis` is `road`. The delivery fee then follows this distance instead of `distanceMetres`.'}
        promiseSeconds: {type: integer, format: int32, description: 'Seconds until the promised time, counted from now or, for a time window, from the start of preparation.'}
        lines:
          type: array
          description: The lines that the best store can supply, at its own prices.
          items: {$ref: '#/components/schemas/PricedLine'}
        missing:
          type: array
          description: The quantities that the best store lacks, if no store has everything. Only for lines whose `substitution` is `allowed`.
          items: {$ref: '#/components/schemas/WantedLine'}
        storeTotal:
          $ref: '#/components/schemas/Money'
          description: The total price of `lines`. A buyer who pays the store's prices pays this amount.
        candidates:
          type: array
          description: The best store and some nearer stores that were skipped or, if none qualifies, the stores that came closest.
          maxItems: 60
          items: {$ref: '#/components/schemas/Candidate'}
        ageRestricted: {type: boolean, description: 'True if `lines` has goods with an age limit, such as alcohol or tobacco. Otherwise absent.'}
    AssortmentItem:
      type: object
      required: [sku, name, price, storeId, storeName, distanceMetres, otherStores]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: 'The display name of the item, with its size.'}
        price: {$ref: '#/components/schemas/Money', description: 'The unit price at the store in `storeId`, which may be a special price.'}
        formerPrice: {$ref: '#/components/schemas/Money', description: 'The price to strike out: the lowest of the 30 days before the reduction. Present only if `price` is a special price below it.'}
        specialUntil: {type: string, format: date-time, description: When the special price ends. Present together with `formerPrice`.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: 'How the item is sold. For `weight`, `price` is per kilogram, and an order line needs `weightGrams`.'}
        category: {type: string, description: The category under which buyers find the item.}
        picture: {type: string, description: An image URL or id.}
        photoId: {type: string, format: uuid, description: "The store's photo of the item. `GET /v1/photos/{photoId}` returns its link."}
        storeId: {type: string, format: uuid, description: The store with the earliest promised time.}
        storeName: {type: string, description: The name of the store in `storeId`.}
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance to the store, in metres.'}
        otherStores: {type: integer, format: int32, description: Number of other stores that have the item.}
        secondName: {type: string, description: 'The name in a second language, with the size.'}
    AssortmentPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The items on this page.
          items: {$ref: '#/components/schemas/AssortmentItem'}
        categories:
          type: array
          description: The categories of all items available at the location now, regardless of filters. Only on the first page.
          items: {type: string}
        nextCursor: {type: string, description: Absent on the last page. A page with fewer than `limit` entries can still have a cursor.}
    Product:
      type: object
      description: Items with the same name. Its picture and details are those of its first size that has them.
      required: [id, name, ageRestricted, sizes]
      properties:
        id: {type: string, description: Identifies the product as long as its name stays the same.}
        name: {type: string, description: 'The name, without a size.'}
        secondName: {type: string, description: The name in a second language.}
        category: {type: string, description: 'The category, as the store entered it.'}
        categoryId: {type: string, description: The `id` of its entry in `categories`.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        photoId: {type: string, format: uuid, description: 'The store''s photo. `getProductPhoto` returns its link.'}
        details: {type: string, description: A description for buyers.}
        secondDetails: {type: string, description: The description in the second language.}
        ageRestricted: {type: boolean, description: Whether the buyer must confirm their age.}
        sizes:
          type: array
          description: 'At least one size and at most 50, cheapest first.'
          items: {$ref: '#/components/schemas/ProductSize'}
        bestSeller: {type: boolean, description: 'True if `sort=popular` ranks the product by its orders of the last seven days. Absent otherwise.'}
    ProductSize:
      type: object
      required: [sku, name, price, unit, availability, storeId]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: 'The name with the size, for a cart or an order line.'}
        secondName: {type: string, description: The same in a second language.}
        size: {type: string, description: 'The pack size, such as `250 ml`.'}
        price: {$ref: '#/components/schemas/Money', description: 'The unit price at the store in `storeId`, which may be a special price.'}
        formerPrice: {$ref: '#/components/schemas/Money', description: 'The price to strike out: the lowest of the 30 days before the reduction. Present only if `price` is a special price below it.'}
        specialUntil: {type: string, format: date-time, description: When the special price ends. Present together with `formerPrice`.}
        unit: {$ref: '#/components/schemas/ItemUnit', description: 'How the item is sold. For `weight`, `price` is per kilogram, and an order line needs `weightGrams`.'}
        availability: {type: string, enum: [now, later, sold_out], description: '`now`: it can be ordered for as soon as possible. `later`: only for a time slot. `sold_out`: no store has it in stock.'}
        soldOutUntil: {type: string, format: date-time, description: 'Present if the item is sold out only for today. It is then `later`, and a time slot must start at or after this time.'}
        storeId: {type: string, format: uuid, description: The store that can supply it soonest. `getSeller` returns its profile.}
        picture: {type: string, description: An image URL or an illustration.}
        photoId: {type: string, format: uuid, description: The store's photo of this size.}
        matched: {type: boolean, description: 'Whether this size is among the best matches of `q` in its product. Absent without `q`.'}
        sameAs: {type: array, items: {type: string}, description: The entries of the request's `sameAs` that are these goods.}
        specialElsewhere: {$ref: '#/components/schemas/SpecialElsewhere', description: The lowest special price of the same goods at another store in reach. Present only if it is below `price`.}
    SpecialElsewhere:
      type: object
      description: Another store's special price. Order it with that store's `sku`, and its `storeId` as `onlyStoreId`.
      required: [storeId, sku, price, formerPrice, specialUntil]
      properties:
        storeId: {type: string, format: uuid, description: The store that has the special price.}
        sku: {$ref: '#/components/schemas/Sku'}
        price: {$ref: '#/components/schemas/Money', description: 'The special price, per unit or kilogram.'}
        formerPrice: {$ref: '#/components/schemas/Money', description: The price to strike out.}
        specialUntil: {type: string, format: date-time, description: When the special price ends.}
        availability: {type: string, enum: [now, later], description: '`now`: that store takes orders for as soon as possible. `later`: only for a time slot.'}
    ProductCategory:
      type: object
      required: [id, name]
      properties:
        id: {type: string, description: The value for the parameter `category`. Spellings and translations of one category share it.}
        name: {type: string, description: 'The English name of a standard category, or the name that a store entered.'}
        names: {type: object, additionalProperties: {type: string}, description: 'The names of a standard category by language: `zh`, `en` and `pt`.'}
        picture: {type: string, description: 'The illustration of a standard category, or the one that a store has set, as `goods/<shape>/<colour>`.'}
        itemCount: {type: integer, format: int32, description: 'The number of its items at all stores in reach, including those that are not on sale. Use it to put large categories first.'}
    ProductPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The products on this page.
          items: {$ref: '#/components/schemas/Product'}
        categories:
          type: array
          description: 'The categories at the location in the order of a shop, regardless of filters: the standard ones and the four largest others. With `onlyStoreId`, the others fill the list up to 200, and otherwise up to 16. A category that is only a number is left out. Only on the first page without `q` and `skus`.'
          items: {$ref: '#/components/schemas/ProductCategory'}
        hasSpecials: {type: boolean, description: 'Whether `special=true` finds any product at the location, regardless of filters. Only on the first page without `q` and `skus`.'}
        approximate: {type: boolean, description: Whether `q` matched only with a typo or in part.}
        nextCursor: {type: string, description: Absent on the last page.}
    ProductPhoto:
      type: object
      required: [link, linkExpiresAt]
      properties:
        link: {type: string, description: A path of this API or a URL of the object store. The link needs no token.}
        linkExpiresAt: {type: string, format: date-time, description: When `link` stops working.}
    Seller:
      type: object
      required: [storeId, name, address, point, timeZone, hours, licences, openNow]
      properties:
        storeId: {type: string, format: uuid, description: The id of the store.}
        name: {type: string, description: The name of the store.}
        secondName: {type: string, description: 'The name in a second language.'}
        legalName: {type: string, description: 'The name of the company that sells.'}
        registrationNumber: {type: string, description: 'The number of the business licence or company registration.'}
        registrationPhotoId: {type: string, format: uuid, description: 'The picture of the business licence, which an operator has checked. See `getProductPhoto`.'}
        address: {type: string, description: The street address of the store.}
        secondAddress: {type: string, description: The address in a second language.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        timeZone: {type: string, description: IANA time zone name.}
        hours: {$ref: '#/components/schemas/Hours', description: 'The opening hours, in the store''s time zone.'}
        licences:
          type: array
          description: The licences that an operator confirmed.
          items: {$ref: '#/components/schemas/HeldLicence'}
        capabilities:
          type: array
          description: The services that the store offers besides packaged goods. With `parcels`, it holds parcels for pickup.
          items: {$ref: '#/components/schemas/Capability'}
        sendsParcels: {type: boolean, description: True if the store accepts parcels to send. Otherwise absent.}
        openNow: {type: boolean, description: 'Whether the store is open. In `listSellers`, whether it takes orders for as soon as possible.'}
        unattended: {type: boolean, description: 'True for a vending machine or a micro-market. Otherwise absent.'}
        noDeliveryReason: {$ref: '#/components/schemas/NoDeliveryReason', description: 'Why the store cannot deliver now although it is open. `openNow` is then false; pickup and time slots remain. Only in `listSellers`.'}
        retired: {type: boolean, description: True if the store has closed for good. Otherwise absent.}
        opensAt: {type: string, format: date-time, description: When a closed store opens. Absent if it is open or does not open within seven days.}
        distanceMetres: {type: integer, format: int32, description: 'Distance to the location, in metres: on the street graph, or else the straight line. Only in `listSellers`.'}
        promiseSeconds: {type: integer, format: int32, description: 'Estimated seconds from ordering until delivery or pickup. Only in `listSellers`, and only with `openNow`.'}
    Cart:
      type: object
      additionalProperties: false
      required: [destination, fulfilment, lines]
      properties:
        destination: {$ref: '#/components/schemas/GeoPoint', description: "The delivery destination, or the buyer's starting point for a pickup."}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/CartLine'}, description: The items in the cart.}
        matchGoods: {type: boolean, description: 'Whether a line may move to a store that has the same goods under another SKU. Quote and order each line with the `sku` and `seenAtStoreId` that the plan then returns. Default: false.'}
    CartLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: The number of units. Ignored with `weightGrams`.}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'The weight in grams. Without it, only items sold by the piece match.'}
        storeId: {type: string, format: uuid, description: 'The store whose item the buyer saw. Another store supplies the line only with the same goods: the same manufacturer''s barcode and size, or the same SKU and name. Default: the item that the assortment lists under the SKU.'}
        pinned: {type: boolean, description: 'Whether only `storeId` may supply the line. Ignored without it. Default: false.'}
        shownPrice: {$ref: '#/components/schemas/Price', description: 'The price that the buyer saw, per unit or kilogram. Default: none.'}
    CartPlan:
      type: object
      required: [groups, unavailable]
      properties:
        groups: {type: array, items: {$ref: '#/components/schemas/CartGroup'}, description: 'One for each order, in the order of their first lines.'}
        unavailable: {type: array, items: {$ref: '#/components/schemas/UnavailableCartLine'}, description: The lines that no store can supply.}
    CartGroup:
      type: object
      required: [seller, onlyThisStore, lines]
      properties:
        seller: {$ref: '#/components/schemas/Seller', description: 'The store, as `listSellers` returns it. A pinned pickup from beyond its reach has no `distanceMetres`; order it with the store''s `point` as the destination.'}
        onlyThisStore: {type: boolean, description: 'Whether the order must name the store as `onlyStoreId`: it has a pinned line. Without `matchGoods`, also if the cart has several groups, or another store uses one of the SKUs for other goods.'}
        lines: {type: array, items: {$ref: '#/components/schemas/PlannedCartLine'}, description: The lines of this order.}
    PlannedCartLine:
      type: object
      required: [index, price]
      properties:
        index: {type: integer, format: int32, description: 'The position of the line in the request, from 0.'}
        price: {$ref: '#/components/schemas/Money', description: 'The price at this store now, per unit or kilogram.'}
        formerPrice: {$ref: '#/components/schemas/Money', description: 'The price to strike out, if `price` is a special price.'}
        sku: {$ref: '#/components/schemas/Sku', description: 'The SKU for the quote and the order, which may be a barcode. Join the lines of a group that have the same one. Present only with `matchGoods`.'}
        soldOutUntil: {type: string, format: date-time, description: 'Present if the item is sold out only for today. The order then needs a time slot that starts at or after this time.'}
        seenAtStoreId: {type: string, format: uuid, description: The store whose SKU that is. Present only with `matchGoods`.}
        storeSku: {$ref: '#/components/schemas/Sku', description: The SKU at this group's store. Present only with `matchGoods`.}
    UnavailableCartLine:
      type: object
      required: [index, reason]
      properties:
        index: {type: integer, format: int32, description: 'The position of the line in the request, from 0.'}
        reason: {type: string, enum: [sold_out, not_sold, out_of_reach, store_closed], description: '`sold_out`: the stores that may supply it have none left. `not_sold`: none of them has it on sale. `out_of_reach`: its store does not serve the destination. `store_closed`: its store takes no orders within seven days.'}
    SellerList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: 'The stores, best first.'
          items: {$ref: '#/components/schemas/Seller'}
        closed:
          type: array
          description: 'Up to five stores that cover the location but do not open within seven days, nearest first. A retired store is listed for 90 days. Only if `items` has no store with staff.'
          items: {$ref: '#/components/schemas/Seller'}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    TimeSlots:
      type: object
      required: [asSoonAsPossible, slots]
      properties:
        asSoonAsPossible: {type: boolean, description: Whether a store accepts an order without a time slot now.}
        noDeliveryReason: {$ref: '#/components/schemas/NoDeliveryReason', description: 'Why `asSoonAsPossible` is false although a store is open. Absent otherwise.'}
        slots: {type: array, items: {$ref: '#/components/schemas/TimeWindow'}, description: 'The available slots, earliest first. Each is 30 minutes long.'}
    DeliveryHours:
      type: object
      required: [timeZone, needsCourier]
      properties:
        hours: {$ref: '#/components/schemas/Hours', description: 'The hours in which couriers deliver, in `timeZone`. Absent if they deliver at any time.'}
        timeZone: {type: string, description: The city's IANA time zone.}
        needsCourier: {type: boolean, description: 'Whether immediate delivery is offered only while a courier is on shift. It is the setting `yike.store.needs-courier`.'}
        closeOnHolidays: {type: boolean, description: 'The default of `followsHolidays` for new stores and new delivery hours. It is the setting `yike.store.close-on-holidays`.'}
    DeliveryHoursChange:
      type: object
      additionalProperties: false
      properties:
        hours: {$ref: '#/components/schemas/Hours', description: 'The hours in which couriers deliver, in the city''s time zone. Send `null` for any time.'}
    UnmetDemand:
      description: Demand that could not be served. The location is accurate to about one kilometre.
      type: object
      required: [orderId, at, reason, fulfilment, lines]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        at: {type: string, format: date-time, description: When the order could not be served.}
        reason: {$ref: '#/components/schemas/UnmetReason'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        destination: {$ref: '#/components/schemas/GeoPoint', description: 'The destination, rounded to about one kilometre.'}
        lines:
          type: array
          description: The items that were ordered.
          items: {$ref: '#/components/schemas/WantedLine'}
    UnmetDemandPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The unserved orders on this page.
          items: {$ref: '#/components/schemas/UnmetDemand'}
        nextCursor: {type: string, description: Absent on the last page.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    ImportQuestion: {$ref: 'common.yaml#/components/schemas/ImportQuestion'}
    ImportOption: {$ref: 'common.yaml#/components/schemas/ImportOption'}
    ImportExample: {$ref: 'common.yaml#/components/schemas/ImportExample'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
