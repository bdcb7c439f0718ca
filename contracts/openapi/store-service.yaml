openapi: 3.1.0
info:
  title: Yike store-service
  version: 1.0.0
  summary: Stores, their hours, stock and offers, and the nearest-able-store decision with its stored reason.
  description: |
    A **store** is registered by its chain or an operator. Its till or console, a client with the party `store:ID`, keeps
    its availability, prices and stock true and answers offers.

    An order that is to be routed is ranked over the eligible stores by the earliest promise
    (max(preparation, expected courier arrival) + travel), its stock is reserved at the first, and the store is given an
    **offer** with a deadline. A decline, or silence past `expiresAt`, gives the order to the next store.

    `store:ID` sees and edits its own store, `chain:ID` the chain's stores, an operator all. Another's store or offer is 404.

    A store's **place** (address and point) and its **licences** count once an operator has confirmed them. What an operator
    writes is confirmed; a chain proposes, and until `reviewStore` the confirmed ones hold. A store proposes its licences with
    `proposeLicences`. The place of a **trusted chain**'s store is confirmed automatically; its licences are not.

    An item needs the licence that it states and the licence that its category requires (`getRestrictedCategories`).

    Stock keeps `reserved` ≤ `onHand`. A count carries `countedAt`; what was sold or received after it is applied to it. A count
    below what is reserved frees the newest reservations that no store has accepted (those orders go to another store);
    what accepted orders still need beyond the count is the item's `shortage`: `onHand` − `shortage` is what was counted.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Stores
    description: Who they are, when they are open, how far they reach.
  - name: Items
    description: Price and stock of each item of a store.
  - name: TrustedChains
    description: Chains whose stores need no confirmation one by one.
  - name: RestrictedCategories
    description: Item categories that require a licence.
  - name: Imports
    description: Price and stock in bulk.
  - name: Assortment
    description: What can be had at a place here and now.
  - name: Offers
    description: Orders offered to a store, and its answers.
  - name: Routings
    description: How an order found its store, or why it did not.
  - name: Serviceability
    description: Can these lines reach this place? For order-service.
  - name: Demand
    description: What nobody could serve.
paths:
  /v1/stores:
    post:
      tags: [Stores]
      operationId: registerStore
      summary: Register a store
      description: >-
        By a chain (its own store) or an operator. Its party is `store:id`; identity-service gives it to the store's clients. A chain's store is on no map and gets no orders
        until an operator has confirmed where it is.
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
          description: Registered, and open within its hours.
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
      description: >-
        Without a point: the stores that the caller may see in full, newest first. With `lat` and `lng`: every store within
        `radiusMetres` that meets the filters, nearest first, one page, open to every caller.
      parameters:
        - name: lat
          in: query
          description: With `lng`.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2304
        - name: lng
          in: query
          description: With `lat`.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4737
        - name: datum
          in: query
          description: Of `lat` and `lng`.
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: radiusMetres
          in: query
          description: Only with a point.
          schema: {type: integer, format: int32, minimum: 1, maximum: 20000, default: 1000}
        - name: capability
          in: query
          description: Only stores that offer it.
          schema: {$ref: '#/components/schemas/Capability'}
        - name: openAt
          in: query
          description: Only stores open at that time (with `capability`, for it), by their hours and availability.
          schema: {type: string, format: date-time}
        - name: chainId
          in: query
          description: Only stores of this chain.
          schema: {type: string, format: uuid}
        - name: waiting
          in: query
          description: Only stores whose place or licences wait for an operator; not with a point.
          schema: {type: boolean, default: false}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read a store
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
      summary: Edit a store
      description: >-
        Replaces the whole profile. `chainId` may be changed by operators only. Another place or other licences are a proposal of the chain, in place of its last one
        (`proposed`); the profile keeps those that an operator confirmed. From a store they are refused. `licences` that a chain or store leaves out stay as they are.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StoreProfile'}
            example: {name: Corner Shop Nanjing Road, address: 'Nanjing Road 12, Shanghai', point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, timeZone: Asia/Shanghai, hours: {weekly: [{day: monday, opens: '07:00', closes: '23:00'}, {day: saturday, opens: '08:00', closes: '02:00'}], exceptions: [{date: '2027-01-01', openings: []}]}, capabilities: [{capability: breakfast, hours: {weekly: [{day: monday, opens: '06:00', closes: '10:00'}]}}, {capability: fresh}], reach: {radiusMetres: 3000}, licences: [{licence: food, number: JY13101, validUntil: '2028-12-31'}], preparationSeconds: 300, loadCap: 10, autoAccept: false, safetyStock: 1}
      responses:
        '200':
          description: Edited.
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
      summary: Confirm or refuse a store's proposed place and licences
      description: '`If-Match` says which proposal was looked at: a newer one is 412. A refused one may still be confirmed.'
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
          description: Reviewed.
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
          description: Nothing waits for a decision (`nothing_proposed`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_proposed', title: Nothing waits for a decision, status: 409, code: nothing_proposed}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: A refusal needs its reason (`reason_required`).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:reason_required', title: A refusal needs its reason, status: 422, code: reason_required, fields: [{field: reason, code: reason_required}]}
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
              example: {type: 'urn:yike:problem:duplicate_entry', title: An entry is there twice, status: 422, code: duplicate_entry, fields: [{field: 'licences[1]', code: duplicate_entry}]}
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
      summary: Read whether a chain is trusted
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
      summary: Read the categories that require a licence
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
      summary: Read whether a store takes orders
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
      summary: Open, be busy, pause or close
      description: >-
        `busy` takes no new offers; offers already made stand. `paused` and `closed` take none and give open offers to the next
        store at once. At `until` the store is `open` again by itself (within its hours).
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AvailabilityChange'}
            example: {state: paused, until: '2026-11-23T09:30:00Z'}
      responses:
        '200':
          description: Changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {state: paused, until: '2026-11-23T09:30:00Z', openNow: false, since: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Refused: `until_not_ahead` (not after now, or more than 30 days ahead), `until_without_reason` (`open` takes no `until`).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                until_not_ahead: {value: {type: 'urn:yike:problem:until_not_ahead', title: The return must lie ahead, status: 422, code: until_not_ahead, fields: [{field: until, code: until_not_ahead}]}}
                until_without_reason: {value: {type: 'urn:yike:problem:until_without_reason', title: An open store returns from nothing, status: 422, code: until_without_reason, fields: [{field: until, code: until_without_reason}]}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Items]
      operationId: listItems
      summary: List a store's items
      description: In the order of their SKU.
      parameters:
        - name: shortage
          in: query
          description: Only items of which accepted orders need more than was counted.
          schema: {type: boolean, default: false}
        - name: q
          in: query
          description: Parts of a name, in any order. Case and width of letters and digits do not matter.
          schema: {type: string, minLength: 1, maxLength: 100}
          example: milk
        - name: barcode
          in: query
          description: As a scanner reads it. An item without a `barcode` is found by its SKU; zeros in front do not matter.
          schema: {type: string, minLength: 4, maxLength: 14, pattern: '^[0-9]+$'}
          example: '6901234567892'
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read an item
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
      summary: Set an item's price, and its stock if given
      description: >-
        Makes the item or replaces its name, price and needs. With `onHand` it is a count as well (`countedAt`, or now);
        without, the stock stays as it is.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemSetting'}
            example: {name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24}
      responses:
        '200':
          description: Set.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CountOutdated'}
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
      summary: Take an item off sale, or put it back
      description: >-
        It keeps its price and stock. Orders that have it already are packed. Saying it again gives the same answer.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemAvailabilityChange'}
            example: {onSale: false}
      responses:
        '200':
          description: The item as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onSale: false, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/NotThen'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/photo:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    put:
      tags: [Items]
      operationId: setItemPhoto
      summary: Put a photo on an item
      description: >-
        In place of the one before. Buyers see it small, so some hundred pixels are enough. An import changes no photo.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ItemPhoto'}
            example: {photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02}
      responses:
        '200':
          description: The item as it is now.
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
      summary: Take an item's photo away
      description: Saying it again gives the same answer.
      responses:
        '200':
          description: The item as it is now.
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
      summary: Add to or take from an item's stock
      description: A take below what is reserved follows the rule of a count below what is reserved.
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
          description: Adjusted; the item as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Refused: `stock_negative` (more is taken than is there), `stock_too_large`, `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                stock_negative: {value: {type: 'urn:yike:problem:stock_negative', title: More is taken than is there, status: 422, code: stock_negative, fields: [{field: delta, code: stock_negative}]}}
                stock_too_large: {value: {type: 'urn:yike:problem:stock_too_large', title: More than an item can hold, status: 422, code: stock_too_large, fields: [{field: delta, code: stock_too_large}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items/{sku}/counts:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
      - {$ref: '#/components/parameters/Sku'}
    post:
      tags: [Items]
      operationId: countStock
      summary: Report a count of an item
      description: What was sold, received or taken after `countedAt` is applied to the count.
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
          description: Counted; the item as it is now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Item'}
              example: {sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, onHand: 24, reserved: 2, available: 22, shortage: 0, countedAt: '2026-11-23T08:55:00Z', updatedAt: '2026-11-23T08:55:04Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: 'Refused: `count_outdated` (a later count is known), `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                count_outdated: {value: {type: 'urn:yike:problem:count_outdated', title: A later count is known, status: 409, code: count_outdated}}
                idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first request is in progress, status: 409, code: idempotency_key_in_progress}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: 'Refused: `counted_in_the_future`, `count_too_old` (more than 7 days), `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                counted_in_the_future: {value: {type: 'urn:yike:problem:counted_in_the_future', title: The count lies ahead, status: 422, code: counted_in_the_future, fields: [{field: countedAt, code: counted_in_the_future}]}}
                count_too_old: {value: {type: 'urn:yike:problem:count_too_old', title: The count is too old to apply later sales to, status: 422, code: count_too_old, fields: [{field: countedAt, code: count_too_old}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/items-export:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Imports]
      operationId: exportItems
      summary: Export a store's items as CSV
      description: >-
        All of them, in the order of their SKU and in the form that `importItems` reads: changed in a spreadsheet, the file can be sent back. It is UTF-8 with a byte order
        mark. What a spreadsheet would take for a formula begins with an apostrophe, which the import takes away.
      responses:
        '200':
          description: The table.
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
      description: The newest first, without trials. `errors` is empty here; `listImportErrors` has them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Import prices and counts in bulk
      description: |
        Up to 64 MiB. The whole file is looked at first: one that is refused as a whole changes nothing. Then each valid line has the effect of `setItem` for what it
        names; the others are reported with their number, and hinder nobody. Lines take effect in batches, in order; of several lines for one SKU the last wins.
        The same key after a broken connection starts again, which is harmless.

        A table is read as people save it: separated text or an `.xlsx`, whatever the encoding, separator and line ends. What it is, is told from its content, not from the
        content type. Its heading names `sku` and any of `name`, `price`, `currency`, `onHand`, `countedAt`, `capability`, `licence`, `category`, `picture`,
        `barcode`, `weightGrams`, `volumeMillilitres`, `cold`, `onSale`, in any letter case or by a common Chinese, English or Portuguese name (`条码`, `售价`, `库存`); `barcode` serves as `sku` where there is none. A column that is not
        there changes nothing, an empty cell is an absent value, and other columns are ignored and named in the answer. A new item needs a name and a price.

        `application/x-ndjson` has one object per line with the same names, and prices in minor units.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '201':
          description: Imported; how many lines took effect, and the first hundred errors.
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
          description: 'No line took effect (`nothing_imported`; the import is kept as `failed`, `detail` is its path, and `fields` are its first errors), or the key was used with another file (`idempotency_key_reused`).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                nothing_imported: {value: {type: 'urn:yike:problem:nothing_imported', title: No line of the file took effect, status: 422, code: nothing_imported, fields: [{field: sku, code: was_number}]}}
                idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another request, status: 422, code: idempotency_key_reused}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/import-trials:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [Imports]
      operationId: tryImport
      summary: See what an import would change
      description: >-
        Takes what `importItems` takes, and answers the same, with `changes`. No item changes. For a day, the trial can be read like an import, its errors too.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/PriceUnit'}
        - {$ref: '#/components/parameters/FileCountedAt'}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
      requestBody: {$ref: '#/components/requestBodies/ItemFile'}
      responses:
        '201':
          description: What would take effect.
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
      summary: Read an import
      responses:
        '200':
          description: The import, done or under way.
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
      summary: List the lines of an import that were refused
      description: In the order of the lines.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Export the refused lines of an import as CSV
      description: >-
        The lines as they were sent, under their own heading, each with what is wrong with it in a last column, in Chinese or English (`Accept-Language`). Once mended, the file can be
        sent again. Of an import that an earlier release made, the lines themselves are not known.
      responses:
        '200':
          description: The table.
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
      summary: List a store's offers, or wait for a change of them
      description: >-
        Newest first. With `waitSeconds` and the `ETag` of the answer before in `If-None-Match`, the answer is held until the first page differs or
        the time is over (304). A till that keeps asking so learns of each offer at once.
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
          description: How long to hold an unchanged answer.
          schema: {type: integer, format: int32, minimum: 0, maximum: 25, default: 0}
        - name: If-None-Match
          in: header
          description: The `ETag` of the answer before.
          schema: {type: string, minLength: 3, maxLength: 80}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read an offer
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
      summary: Accept an offer, whole or in part
      description: >-
        Without `lines`: as offered. With `lines`: those named are changed (fewer, none, or a substitute), the others are as offered. Only lines whose `substitution` is
        `allowed` may be changed: otherwise the offer counts as declined (`item_sold_out`), the order goes to the next store, and the answer is 422
        `change_not_permitted`. A substitute stands for the pieces that are missing (one where none is missing is `more_than_ordered`) and must not cost more than the buyer
        was to pay for them.


        Accepting again gives the same answer. Until the order is ready, accepting again with other `lines` takes out or replaces what is missing when it is packed: those
        named are changed, the others stay as accepted, and the buyer pays for no line more than before. A line that may not be changed stays as it is then.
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
          description: >-
            Refused: `offer_expired`, `offer_declined`, `offer_withdrawn` (the order no longer needs the store, or the store paused), `offer_ready` (other `lines` for an order that is packed).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                offer_expired: {value: {type: 'urn:yike:problem:offer_expired', title: The time to answer is over, status: 409, code: offer_expired}}
                offer_declined: {value: {type: 'urn:yike:problem:offer_declined', title: The offer was declined, status: 409, code: offer_declined}}
                offer_withdrawn: {value: {type: 'urn:yike:problem:offer_withdrawn', title: The offer was withdrawn, status: 409, code: offer_withdrawn}}
                offer_ready: {value: {type: 'urn:yike:problem:offer_ready', title: The order is packed, status: 409, code: offer_ready}}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            Refused: `change_not_permitted` (has the effect of a decline, unless the offer was accepted before), `nothing_accepted` (decline instead), `line_unknown`, `more_than_ordered`,
            `more_than_accepted` (more pieces than were accepted before), `item_sold_out` (more pieces than the store has), `substitute_sold_out`, `substitute_too_expensive`, `substitute_not_sellable` (unknown item, the ordered one itself, or one that needs a licence or capability the store lacks).
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                change_not_permitted: {value: {type: 'urn:yike:problem:change_not_permitted', title: The buyer permits no change of this line, status: 422, code: change_not_permitted, detail: An offer that waits for an answer goes to the next store., fields: [{field: 'lines[0]', code: change_not_permitted}]}}
                nothing_accepted: {value: {type: 'urn:yike:problem:nothing_accepted', title: Nothing is left of the order, status: 422, code: nothing_accepted}}
                line_unknown: {value: {type: 'urn:yike:problem:line_unknown', title: The order has no such line, status: 422, code: line_unknown, fields: [{field: 'lines[0].line', code: line_unknown}]}}
                more_than_ordered: {value: {type: 'urn:yike:problem:more_than_ordered', title: More than was ordered, status: 422, code: more_than_ordered, fields: [{field: 'lines[0].quantity', code: more_than_ordered}]}}
                more_than_accepted: {value: {type: 'urn:yike:problem:more_than_accepted', title: More than the store accepted, status: 422, code: more_than_accepted, fields: [{field: 'lines[0].quantity', code: more_than_accepted}]}}
                item_sold_out: {value: {type: 'urn:yike:problem:item_sold_out', title: The store has fewer pieces, status: 422, code: item_sold_out, fields: [{field: 'lines[0].quantity', code: item_sold_out}]}}
                substitute_sold_out: {value: {type: 'urn:yike:problem:substitute_sold_out', title: The substitute is sold out, status: 422, code: substitute_sold_out, fields: [{field: 'lines[0].substitute', code: substitute_sold_out}]}}
                substitute_too_expensive: {value: {type: 'urn:yike:problem:substitute_too_expensive', title: The substitute costs more than what it replaces, status: 422, code: substitute_too_expensive, fields: [{field: 'lines[0].substitute', code: substitute_too_expensive}]}}
                substitute_not_sellable: {value: {type: 'urn:yike:problem:substitute_not_sellable', title: The store cannot sell the substitute, status: 422, code: substitute_not_sellable, fields: [{field: 'lines[0].substitute.sku', code: substitute_not_sellable}]}}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/offers/{offerId}/decline:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [Offers]
      operationId: declineOffer
      summary: Decline an offer
      description: The stock is released and the order goes to the next store. Declining again gives the same answer.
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
          description: 'Refused: `offer_accepted`, `offer_expired`, `offer_withdrawn`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                offer_accepted: {value: {type: 'urn:yike:problem:offer_accepted', title: The offer was accepted, status: 409, code: offer_accepted}}
                offer_expired: {value: {type: 'urn:yike:problem:offer_expired', title: The time to answer is over, status: 409, code: offer_expired}}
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
      summary: Say that an accepted order is packed and ready
      description: Saying it again gives the same answer.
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
          description: 'Refused: `offer_not_accepted`, `offer_withdrawn` (the order was cancelled meanwhile).'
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
  /v1/routings/{orderId}:
    parameters:
      - name: orderId
        in: path
        required: true
        description: The order.
        schema: {type: string, format: uuid}
        example: 0199b3a0-0000-7000-8000-0000000000c1
    get:
      tags: [Routings]
      operationId: getRouting
      summary: Read how an order was routed
      description: For operators and services.
      responses:
        '200':
          description: The routing with every candidate.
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
      summary: List what can be had at a place now
      description: >-
        Items of the stores that reach the place and are open, take orders, may sell them and have them. An item that several have is there once, as the store has it that
        promises it soonest: a quote asks that one first. With `q` the best matches come first; otherwise, and among equals, in the order of the SKU. The answer may lag
        behind the stores by a second.
      parameters:
        - name: lat
          in: query
          required: true
          description: Where it is to be brought, or from where it is fetched.
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          required: true
          description: With `lat`.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: Of `lat` and `lng`.
          schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
        - name: fulfilment
          in: query
          description: Brought, which is the default, or fetched.
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: q
          in: query
          description: A name, parts of it, or a barcode. Case and width of letters and digits do not matter.
          schema: {type: string, minLength: 1, maxLength: 100}
          example: milk
        - name: category
          in: query
          description: Only items of this category.
          schema: {type: string, minLength: 1, maxLength: 60}
          example: Dairy
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AssortmentPage'}
              example: {items: [{sku: milk-1l, name: Whole milk 1 l, price: {amount: 1250, currency: CNY}, category: Dairy, picture: 'https://pictures.example.com/milk-1l.jpg', storeId: 0199b3a0-0000-7000-8000-00000000000a, storeName: Corner Shop Nanjing Road, distanceMetres: 240, otherStores: 2}], categories: [Bread, Dairy]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/serviceability:
    post:
      tags: [Serviceability]
      operationId: askServiceability
      summary: Ask whether lines can reach a place
      description: >-
        Role `service` only. Ranks as for an order, reserves nothing. If no store has everything, the one is named that has all but the
        least of the lines that may be changed, and what it lacks. With `storeId` only that store is looked at, as for a counter order (its stock is not asked).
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
          description: Yes with the first store and its figures, or no with the reason.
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
      summary: List what nobody could serve
      description: Newest first. Operators only.
      parameters:
        - name: since
          in: query
          description: Not before.
          schema: {type: string, format: date-time}
        - name: before
          in: query
          description: Before.
          schema: {type: string, format: date-time}
        - name: reason
          in: query
          description: Only with this reason.
          schema: {$ref: '#/components/schemas/UnmetReason'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      description: The store.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-00000000000a
    Sku:
      name: sku
      in: path
      required: true
      description: The item.
      schema: {$ref: '#/components/schemas/Sku'}
      example: milk-1l
    PriceUnit:
      name: priceUnit
      in: query
      description: >-
        Of prices in a column that does not say it: `major` (euros, yuan) or `minor` (cents, fen). Absent, it is told from all prices of the file and from those that the store has; where they leave it open,
        the file is refused with `price_unit_unclear`.
      schema: {type: string, enum: [major, minor]}
    FileColumns:
      name: columns
      in: query
      description: >-
        Assigns the file's columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to go by the heading. Columns after the last entry are `auto`.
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
      description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content and the city's country."
      schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}
    FileCountedAt:
      name: countedAt
      in: query
      description: When the counts in the file were made, for lines that do not say it. Absent means when the import began.
      schema: {type: string, format: date-time}
    ImportId:
      name: importId
      in: path
      required: true
      description: The import.
      schema: {type: string, format: uuid}
      example: 0199b3a0-0000-7000-8000-0000000000e1
    OfferId:
      name: offerId
      in: path
      required: true
      description: The offer.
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
    UnreadableFile:
      description: 'Nothing took effect: `malformed_request` (no table, no heading that names an item, or prices that could be in either unit), `validation_failed`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            column_missing: {value: {type: 'urn:yike:problem:malformed_request', title: The request is not valid, status: 400, code: malformed_request, fields: [{field: sku, code: column_missing}]}}
            price_unit_unclear: {value: {type: 'urn:yike:problem:malformed_request', title: The request is not valid, status: 400, code: malformed_request, fields: [{field: price, code: price_unit_unclear}]}}
    FileTooLarge:
      description: More than 64 MiB (`body_too_large`), or more lines than there is room for items (`shelves_full`; `detail` says how many). Nothing took effect.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            body_too_large: {value: {type: 'urn:yike:problem:body_too_large', title: The body is too large, status: 413, code: body_too_large}}
            shelves_full: {value: {type: 'urn:yike:problem:shelves_full', title: There is no room for so many items, status: 413, code: shelves_full, detail: 'The file has 3,000,000 lines; the store may have 1,198,372 items'}}
    NoTable:
      description: The type is of no table (`unsupported_media_type`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:unsupported_media_type', title: The content type is not supported, status: 415, code: unsupported_media_type}
    KeyInProgress:
      description: The first request with this key is in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first request is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: The key was used with another request (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another request, status: 422, code: idempotency_key_reused}
    StoreRefused:
      description: >-
        Refused: `time_zone_unknown`, `hours_overlap`, `reach_invalid` (neither or both of radius and polygon, or a polygon that is not simple or wider than 40 km),
        `duplicate_entry` (a capability, licence or date twice), `chain_required` (a chain names another's, or is several and names none), `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            time_zone_unknown: {value: {type: 'urn:yike:problem:time_zone_unknown', title: No such time zone, status: 422, code: time_zone_unknown, fields: [{field: timeZone, code: time_zone_unknown}]}}
            hours_overlap: {value: {type: 'urn:yike:problem:hours_overlap', title: Opening hours overlap, status: 422, code: hours_overlap, fields: [{field: 'hours.weekly[1]', code: hours_overlap}]}}
            reach_invalid: {value: {type: 'urn:yike:problem:reach_invalid', title: The reach is not a radius or a simple polygon, status: 422, code: reach_invalid, fields: [{field: reach, code: reach_invalid}]}}
            duplicate_entry: {value: {type: 'urn:yike:problem:duplicate_entry', title: An entry is there twice, status: 422, code: duplicate_entry, fields: [{field: 'capabilities[1]', code: duplicate_entry}]}}
            chain_required: {value: {type: 'urn:yike:problem:chain_required', title: Not a chain of the caller, status: 422, code: chain_required, fields: [{field: chainId, code: chain_required}]}}
            idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another request, status: 422, code: idempotency_key_reused}}
    EditRefused:
      description: >-
        Refused: `time_zone_unknown`, `hours_overlap`, `reach_invalid`, `duplicate_entry`, `chain_required` (the chain may be changed by operators only),
        `operator_required` (a store changes neither its place nor its licences).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            time_zone_unknown: {value: {type: 'urn:yike:problem:time_zone_unknown', title: No such time zone, status: 422, code: time_zone_unknown, fields: [{field: timeZone, code: time_zone_unknown}]}}
            reach_invalid: {value: {type: 'urn:yike:problem:reach_invalid', title: The reach is not a radius or a simple polygon, status: 422, code: reach_invalid, fields: [{field: reach, code: reach_invalid}]}}
            chain_required: {value: {type: 'urn:yike:problem:chain_required', title: The chain may be changed by operators only, status: 422, code: chain_required, fields: [{field: chainId, code: chain_required}]}}
            operator_required: {value: {type: 'urn:yike:problem:operator_required', title: An operator confirms this, status: 422, code: operator_required, fields: [{field: licences, code: operator_required}]}}
    Stale:
      description: The representation was edited meanwhile (`stale`); read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: It was edited meanwhile, status: 412, code: stale}
    NotThen:
      description: It cannot have happened at `happenedAt` (`happened_at_invalid`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: It cannot have happened then, status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
    CountOutdated:
      description: A later count is known (`count_outdated`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:count_outdated', title: A later count is known, status: 409, code: count_outdated}
    ItemRefused:
      description: 'Refused: `currency_not_supported`, `counted_in_the_future`, `count_too_old` (more than 7 days).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            currency_not_supported: {value: {type: 'urn:yike:problem:currency_not_supported', title: Not the currency of this city, status: 422, code: currency_not_supported, fields: [{field: price.currency, code: currency_not_supported}]}}
            counted_in_the_future: {value: {type: 'urn:yike:problem:counted_in_the_future', title: The count lies ahead, status: 422, code: counted_in_the_future, fields: [{field: countedAt, code: counted_in_the_future}]}}
            count_too_old: {value: {type: 'urn:yike:problem:count_too_old', title: The count is too old to apply later sales to, status: 422, code: count_too_old, fields: [{field: countedAt, code: count_too_old}]}}
  schemas:
    Capability:
      type: string
      enum: [breakfast, fresh, medicine, parcels, printing, repairs]
    Licence:
      type: string
      description: What an item may need to be sold.
      enum: [food, fresh_food, medicine, tobacco, alcohol, publications]
    Day:
      type: string
      enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]
    AvailabilityState:
      type: string
      enum: [open, busy, paused, closed]
    Fulfilment:
      type: string
      enum: [delivery, pickup]
    OfferState:
      type: string
      description: >-
        `open` waits for an answer; `withdrawn`: the order no longer needs the store; `completed`: handed over; `released`: cancelled or returned after it was accepted.
      enum: [open, accepted, ready, completed, declined, expired, withdrawn, released]
    DeclineReason:
      type: string
      enum: [store_too_busy, item_sold_out, store_closed, price_wrong, equipment_failure, other]
    PassedOverReason:
      type: string
      description: 'Why a candidate was passed over. `price_higher`: the goods cost more there, in all, than the buyer saw.'
      enum: [out_of_reach, store_closed, store_busy, store_paused, load_cap, licence_missing, capability_missing, item_not_carried, item_sold_out, price_higher, promise_unreachable, window_unreachable, declined, offer_expired, withdrawn]
    UnmetReason:
      type: string
      description: 'Why nobody was left. `no_courier`: the bag stood ready, and nobody came for it.'
      enum: [out_of_reach, store_closed, store_busy, licence_missing, capability_missing, item_not_carried, item_sold_out, price_higher, promise_unreachable, window_unreachable, stores_declined, routing_timeout, store_unknown, no_courier]
    Verdict:
      type: string
      enum: [offered, eligible, passed_over]
    RoutingState:
      type: string
      enum: [awaiting_payment, scheduled, seeking, offering, accepted, ready, completed, failed, released]
    AdjustmentReason:
      type: string
      enum: [received, sold_at_till, damaged, returned, corrected]
    LineOutcome:
      type: string
      enum: [as_ordered, substituted, reduced, dropped]
    Sku:
      type: string
      minLength: 1
      maxLength: 64
      pattern: '^[A-Za-z0-9][A-Za-z0-9._:-]*$'
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: On the store's clock.
      example: '07:00'
    Opening:
      type: object
      additionalProperties: false
      description: From `opens` to `closes`; where `closes` is not after `opens`, it is on the next day.
      required: [opens, closes]
      properties:
        opens: {$ref: '#/components/schemas/ClockTime'}
        closes: {$ref: '#/components/schemas/ClockTime'}
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime'}
        closes: {$ref: '#/components/schemas/ClockTime'}
    HoursException:
      type: object
      additionalProperties: false
      description: Replaces the openings of that date; none means closed.
      required: [date, openings]
      properties:
        date: {type: string, format: date}
        openings:
          type: array
          maxItems: 8
          items: {$ref: '#/components/schemas/Opening'}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly]
      properties:
        weekly:
          type: array
          maxItems: 56
          items: {$ref: '#/components/schemas/WeeklyOpening'}
        exceptions:
          type: array
          maxItems: 366
          items: {$ref: '#/components/schemas/HoursException'}
    OfferedCapability:
      type: object
      additionalProperties: false
      description: Without `hours` it has the store's; with them, it is there when both are open.
      required: [capability]
      properties:
        capability: {$ref: '#/components/schemas/Capability'}
        hours: {$ref: '#/components/schemas/Hours'}
    Reach:
      type: object
      additionalProperties: false
      description: Where it delivers to, one of both. A polygon is given by its corners, without the first again at the end.
      properties:
        radiusMetres: {type: integer, format: int32, minimum: 50, maximum: 20000}
        polygon:
          type: array
          description: At least three corners; fewer are `reach_invalid`, none at all the same as absent.
          maxItems: 200
          items: {$ref: '#/components/schemas/GeoPoint'}
    HeldLicence:
      type: object
      additionalProperties: false
      required: [licence, number]
      properties:
        licence: {$ref: '#/components/schemas/Licence'}
        number: {type: string, minLength: 1, maxLength: 64}
        validUntil: {type: string, format: date, description: Last day; absent means without end.}
    StoreProfile:
      type: object
      additionalProperties: false
      required: [name, address, point, timeZone, hours, reach]
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        chainId: {type: string, format: uuid, description: 'Whose store it is; absent for an independent one (operators only) or, from a chain, its own.'}
        address: {type: string, minLength: 1, maxLength: 200}
        phone: {type: string, maxLength: 16, pattern: '^(\+[1-9]\d{6,14})?$', description: 'E.164; buyers and couriers call it. Absent leaves it as it is, empty takes it away.'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        timeZone: {type: string, minLength: 1, maxLength: 64, description: IANA name.}
        hours: {$ref: '#/components/schemas/Hours'}
        capabilities:
          type: array
          maxItems: 6
          items: {$ref: '#/components/schemas/OfferedCapability'}
        reach: {$ref: '#/components/schemas/Reach'}
        licences:
          type: array
          maxItems: 6
          items: {$ref: '#/components/schemas/HeldLicence'}
        preparationSeconds: {type: integer, format: int32, minimum: 0, maximum: 7200, default: 300, description: From acceptance to ready.}
        loadCap: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 10, description: 'Most orders offered or accepted and not yet ready, at once.'}
        autoAccept: {type: boolean, default: false, description: Offers are accepted whole the moment they are made.}
        safetyStock: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 0, description: Pieces of each item that are not sold to routed orders.}
    Store:
      type: object
      required: [id, name, address, point, timeZone, hours, capabilities, reach, licences, preparationSeconds, loadCap, autoAccept, safetyStock, availability, version, registeredAt]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        chainId: {type: string, format: uuid}
        address: {type: string}
        phone: {type: string, description: E.164.}
        point: {$ref: '#/components/schemas/GeoPoint'}
        timeZone: {type: string}
        hours: {$ref: '#/components/schemas/Hours'}
        capabilities:
          type: array
          items: {$ref: '#/components/schemas/OfferedCapability'}
        reach: {$ref: '#/components/schemas/Reach'}
        licences:
          type: array
          description: As an operator confirmed them.
          items: {$ref: '#/components/schemas/HeldLicence'}
        confirmed: {type: boolean, description: Whether an operator has confirmed where it is. Before that it gets no orders.}
        proposed: {$ref: '#/components/schemas/StoreProposal'}
        preparationSeconds: {type: integer, format: int32}
        loadCap: {type: integer, format: int32}
        autoAccept: {type: boolean}
        safetyStock: {type: integer, format: int32}
        availability: {$ref: '#/components/schemas/Availability'}
        version: {type: integer, format: int64, description: The number in the `ETag`.}
        registeredAt: {type: string, format: date-time}
    StoreProposal:
      type: object
      description: The place and licences that the chain or the store proposed, and the state of their review; absent once they are confirmed.
      required: [address, point, licences, state, proposedAt]
      properties:
        address: {type: string}
        point: {$ref: '#/components/schemas/GeoPoint'}
        licences:
          type: array
          items: {$ref: '#/components/schemas/HeldLicence'}
        state: {type: string, enum: [waiting, refused]}
        reason: {type: string, description: Why it was refused.}
        proposedAt: {type: string, format: date-time}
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
        trusted: {type: boolean}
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
          items: {$ref: '#/components/schemas/RestrictedCategoryGroup'}
        exceptions:
          type: array
          description: Categories that require no licence although an entry of a group matches them.
          maxItems: 300
          items: {type: string, minLength: 1, maxLength: 62}
    RestrictedCategoryGroup:
      type: object
      additionalProperties: false
      required: [licence, categories]
      properties:
        licence: {$ref: '#/components/schemas/Licence'}
        categories:
          type: array
          maxItems: 300
          items: {type: string, minLength: 1, maxLength: 62}
    StoreReview:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {type: string, enum: [confirm, refuse]}
        reason: {type: string, minLength: 1, maxLength: 500, description: Shown to the chain and the store; with `refuse`.}
    StoreSummary:
      type: object
      required: [id, name, address, point, capabilities, availability, openNow]
      properties:
        id: {type: string, format: uuid}
        name: {type: string}
        chainId: {type: string, format: uuid}
        address: {type: string}
        phone: {type: string, description: E.164.}
        point: {$ref: '#/components/schemas/GeoPoint'}
        distanceMetres: {type: integer, format: int32, description: Straight line; with a point only.}
        capabilities:
          type: array
          items: {$ref: '#/components/schemas/Capability'}
        availability: {$ref: '#/components/schemas/AvailabilityState'}
        openNow: {type: boolean, description: By hours and availability.}
        confirmed: {type: boolean, description: 'Whether its place is confirmed, so that it can get orders. Absent in a search by point.'}
        waiting: {type: boolean, description: Whether its place or licences wait for an operator. Absent in a search by point.}
        hasItemsOnSale: {type: boolean, description: 'Whether it is confirmed and has an item in stock that it may sell online, regardless of its hours. Up to a second old. Absent in a search by point.'}
    StorePage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/StoreSummary'}
        nextCursor: {type: string, description: Absent on the last page.}
    AvailabilityChange:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        state: {$ref: '#/components/schemas/AvailabilityState'}
        until: {type: string, format: date-time, description: 'Back to `open` by itself then; absent means until changed.'}
    Availability:
      type: object
      required: [state, since, openNow]
      properties:
        state: {$ref: '#/components/schemas/AvailabilityState'}
        until: {type: string, format: date-time}
        since: {type: string, format: date-time}
        openNow: {type: boolean, description: 'Open by its hours and not `paused` or `closed`.'}
    ItemSetting:
      type: object
      additionalProperties: false
      required: [name, price]
      properties:
        name: {type: string, minLength: 1, maxLength: 200}
        price: {$ref: '#/components/schemas/Price'}
        capability: {$ref: '#/components/schemas/Capability'}
        licence: {$ref: '#/components/schemas/Licence'}
        category: {type: string, maxLength: 60, description: 'Under which buyers find it. Absent leaves it as it is, empty takes it away; so does `picture`.'}
        picture: {type: string, maxLength: 500, pattern: '^(https://[^\s]+|[A-Za-z0-9._/-]*)$', description: 'An address (`https://…`), or an id that the buyers'' app knows.'}
        barcode: {type: string, maxLength: 14, pattern: '^([0-9]{4,14})?$', description: 'What a scanner reads, where it is not the SKU. Absent leaves it as it is, empty takes it away.'}
        weightGrams: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'Of a piece, packed: couriers get no more than they can carry. Absent leaves it as it is, 0 is not known; so does `volumeMillilitres`.'}
        volumeMillilitres: {type: integer, format: int32, minimum: 0, maximum: 1000000}
        cold: {type: boolean, description: 'It has to stay cold on its way. Absent leaves it as it is.'}
        onSale: {type: boolean, description: Absent leaves it as it is; a new item is on sale.}
        onHand: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'Counted, reserved pieces included.'}
        countedAt: {type: string, format: date-time, description: 'When; only with `onHand`, else ignored.'}
    Price:
      type: object
      additionalProperties: false
      description: Per piece, in minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000}
        currency: {type: string, pattern: '^[A-Z]{3}$'}
      example: {amount: 1250, currency: CNY}
    Item:
      type: object
      required: [sku, name, price, onHand, reserved, available, shortage, updatedAt]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        price: {$ref: '#/components/schemas/Money'}
        capability: {$ref: '#/components/schemas/Capability'}
        licence: {$ref: '#/components/schemas/Licence'}
        categoryLicence:
          $ref: '#/components/schemas/Licence'
          description: The licence that its category requires, in addition to `licence`.
        missingLicences:
          type: array
          description: Required licences that the store lacks today. The item is not sold while there are any.
          items: {$ref: '#/components/schemas/Licence'}
        counterOnly: {type: boolean, description: 'It is sold only in a counter order that the buyer picks up: tobacco in China.'}
        category: {type: string}
        picture: {type: string}
        photoId: {type: string, format: uuid, description: 'Of `POST /v1/photos`.'}
        barcode: {type: string}
        weightGrams: {type: integer, format: int32, description: Absent while it is not known.}
        volumeMillilitres: {type: integer, format: int32, description: Absent while it is not known.}
        cold: {type: boolean}
        onSale: {type: boolean, description: 'Off sale, no order gets it.'}
        onHand: {type: integer, format: int32, description: 'Never below `reserved`.'}
        reserved: {type: integer, format: int32}
        available: {type: integer, format: int32, description: '`onHand` − `reserved`, the safety stock included.'}
        shortage: {type: integer, format: int32, description: Pieces that accepted orders need beyond what was counted.}
        countedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
    ItemPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Item'}
        nextCursor: {type: string, description: Absent on the last page.}
    ItemPhoto:
      type: object
      additionalProperties: false
      required: [photoId]
      properties:
        photoId: {type: string, format: uuid, description: 'Of a photo that was uploaded with `POST /v1/photos`.'}
    ItemAvailabilityChange:
      type: object
      additionalProperties: false
      required: [onSale]
      properties:
        onSale: {type: boolean}
        happenedAt: {$ref: '#/components/schemas/HappenedAt'}
    HappenedAt:
      type: string
      format: date-time
      description: >-
        When it was done, for a page that was offline meanwhile; absent means now. At most 24 hours ago, and not before what was reported of the same thing before. A clock
        may be 2 minutes fast.
    StockAdjustment:
      type: object
      additionalProperties: false
      required: [delta, reason]
      properties:
        delta: {type: integer, format: int32, minimum: -1000000, maximum: 1000000}
        reason: {$ref: '#/components/schemas/AdjustmentReason'}
    StockCount:
      type: object
      additionalProperties: false
      required: [quantity, countedAt]
      properties:
        quantity: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: 'What is there, reserved pieces included.'}
        countedAt: {type: string, format: date-time}
    ItemImport:
      type: object
      required: [id, state, lines, accepted, rejected, errors, startedAt]
      properties:
        id: {type: string, format: uuid}
        state: {type: string, enum: [running, finished, failed]}
        trial: {type: boolean, description: Nothing changed; it was only tried.}
        lines: {type: integer, format: int64, description: Without the header and empty lines.}
        accepted: {type: integer, format: int64}
        rejected: {type: integer, format: int64}
        errors:
          type: array
          maxItems: 100
          description: The first hundred; all of them by `listImportErrors`.
          items: {$ref: '#/components/schemas/ImportError'}
        ignoredColumns: {type: array, items: {type: string}, description: Columns of the file that were not read.}
        priceUnit: {type: string, enum: [major, minor], description: 'How its prices were read: `major` (euros, yuan) or `minor` (cents, fen). Absent without prices.'}
        changes: {$ref: '#/components/schemas/ImportChanges'}
        reading: {$ref: '#/components/schemas/ItemFileReading'}
        startedAt: {type: string, format: date-time}
        finishedAt: {type: string, format: date-time}
    ItemFileReading:
      type: object
      description: How the file was read.
      required: [encodings, decimalMark, headingLine, fields, columns, sampleRows, skippedCount, skippedRows]
      properties:
        encoding: {type: string, description: Absent for a workbook.}
        encodings: {type: array, items: {type: string}, description: Values for the parameter `encoding`; empty for a workbook.}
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
        line: {type: integer, format: int64}
        values: {type: object, additionalProperties: {type: string}, description: 'By field. Numbers have a decimal point and no grouping; `price` is in minor units.'}
    ItemFileSkippedRow:
      type: object
      required: [line, reason, text]
      properties:
        line: {type: integer, format: int64}
        reason: {type: string, description: 'For example `above_heading` or `repeated_heading`.'}
        text: {type: string, description: The beginning of the row.}
    ImportChanges:
      type: object
      description: What an import would change; of a trial only.
      required: [added, absent, priceMoves, prices]
      properties:
        added: {type: integer, format: int64, description: Items that the store does not have yet.}
        absent: {type: integer, format: int64, description: Items on sale that the file does not name. They stay as they are.}
        priceMoves: {type: integer, format: int64, description: Prices that would move by more than half.}
        prices:
          type: array
          maxItems: 100
          description: The first hundred of them.
          items: {$ref: '#/components/schemas/PriceMove'}
    PriceMove:
      type: object
      required: [sku, name, before, after]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        before: {$ref: '#/components/schemas/Money'}
        after: {$ref: '#/components/schemas/Money'}
    ItemImportPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ItemImport'}
        nextCursor: {type: string, description: Absent on the last page.}
    ImportError:
      type: object
      required: [line, code]
      properties:
        line: {type: integer, format: int64, description: 'From 1, the header included.'}
        field: {type: string}
        code: {type: string}
        message: {type: string, description: 'What to do about it, in Chinese or English (`Accept-Language`).'}
    ImportErrorPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/ImportError'}
        nextCursor: {type: string, description: Absent on the last page.}
    OfferLine:
      type: object
      required: [line, sku, quantity, substitution, storeUnitPrice]
      properties:
        line: {type: integer, format: int32}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        quantity: {type: integer, format: int32}
        reserved: {type: integer, format: int32, description: 'Pieces held for it. Fewer than `quantity` only where no store had everything: accepted as it stands, the order comes without the rest.'}
        substitution: {type: string, enum: [allowed, refused]}
        storeUnitPrice:
          $ref: '#/components/schemas/Money'
          description: The store's own; of an item that it does not carry, the most that a substitute for one may cost.
    AcceptedLine:
      type: object
      required: [line, sku, quantity, outcome, storeUnitPrice]
      properties:
        line: {type: integer, format: int32}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        quantity: {type: integer, format: int32}
        outcome: {$ref: '#/components/schemas/LineOutcome'}
        substituteFor: {$ref: '#/components/schemas/Sku'}
        storeUnitPrice: {$ref: '#/components/schemas/Money'}
    Offer:
      type: object
      required: [id, orderId, storeId, state, fulfilment, automatic, lines, storeTotal, offeredAt, promiseAt]
      properties:
        id: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        storeId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/OfferState'}
        kind: {type: string, enum: [routed, counter]}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        automatic: {type: boolean, description: Accepted by itself.}
        lines:
          type: array
          description: As ordered.
          items: {$ref: '#/components/schemas/OfferLine'}
        acceptedLines:
          type: array
          description: What the store packs; once accepted.
          items: {$ref: '#/components/schemas/AcceptedLine'}
        storeTotal: {$ref: '#/components/schemas/Money'}
        window: {$ref: '#/components/schemas/TimeWindow'}
        reason: {type: string, description: 'Why it was declined, withdrawn or released.'}
        offeredAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time, description: Until when to answer.}
        answeredAt: {type: string, format: date-time}
        readyAt: {type: string, format: date-time, description: 'Expected; once `ready`, when it was.'}
        promiseAt: {type: string, format: date-time, description: When the buyer is to have it.}
    OfferPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Offer'}
        nextCursor: {type: string, description: Absent on the last page.}
    Acceptance:
      type: object
      additionalProperties: false
      properties:
        readyInSeconds: {type: integer, format: int32, minimum: 0, maximum: 7200, description: 'Else the store''s preparation time.'}
        lines:
          type: array
          maxItems: 200
          items: {$ref: '#/components/schemas/LineChange'}
    LineChange:
      type: object
      additionalProperties: false
      required: [line, quantity]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 1000}
        quantity: {type: integer, format: int32, minimum: 0, maximum: 1000, description: Of the item ordered; 0 drops it.}
        substitute: {$ref: '#/components/schemas/Substitute'}
    Substitute:
      type: object
      additionalProperties: false
      description: In place of the pieces that are missing.
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000}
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
    Candidate:
      type: object
      required: [storeId, name, distanceMetres, preparationSeconds, verdict]
      properties:
        storeId: {type: string, format: uuid}
        name: {type: string}
        distanceMetres: {type: integer, format: int32, description: Straight line.}
        preparationSeconds: {type: integer, format: int32}
        courierSeconds: {type: integer, format: int32, description: Expected arrival of a courier at the store.}
        travelSeconds: {type: integer, format: int32, description: From the store to the destination.}
        promiseSeconds: {type: integer, format: int32, description: 'max(preparation, courier) + travel.'}
        verdict: {$ref: '#/components/schemas/Verdict'}
        reason: {$ref: '#/components/schemas/PassedOverReason'}
        storeTotal:
          $ref: '#/components/schemas/Money'
          description: What the goods that it has cost there; with `eligible`, `offered` and `price_higher`.
        missing:
          type: array
          description: What it lacks of lines that may be changed. Stores that have everything come first, then those that lack the fewest pieces.
          items: {$ref: '#/components/schemas/WantedLine'}
    Routing:
      type: object
      required: [orderId, kind, fulfilment, state, attempts, startedAt, candidates]
      properties:
        orderId: {type: string, format: uuid}
        kind: {type: string, enum: [routed, counter]}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        state: {$ref: '#/components/schemas/RoutingState'}
        reason: {type: string, description: Why it failed or was released.}
        storeId: {type: string, format: uuid}
        storePoint: {$ref: '#/components/schemas/GeoPoint'}
        offerId: {type: string, format: uuid}
        attempts: {type: integer, format: int32}
        readyAt: {type: string, format: date-time}
        promiseAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        routeUntil: {type: string, format: date-time}
        candidates:
          type: array
          maxItems: 60
          items: {$ref: '#/components/schemas/Candidate'}
    WantedLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000}
        unitPrice:
          $ref: '#/components/schemas/Price'
          description: 'Only in a question: the most the buyer pays for a piece. Stores whose prices for these lines come to more in all are passed over (`price_higher`).'
        substitution: {type: string, enum: [allowed, refused], description: 'Only in a question: whether the store may substitute, reduce or drop the line. Absent means `refused`.'}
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
          items: {$ref: '#/components/schemas/WantedLine'}
        destination: {$ref: '#/components/schemas/GeoPoint'}
        window: {$ref: '#/components/schemas/TimeWindow'}
        storeId: {type: string, format: uuid, description: 'Only this store. `destination` may be absent only then, for a pickup.'}
    PricedLine:
      type: object
      required: [sku, quantity, storeUnitPrice]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32}
        storeUnitPrice: {$ref: '#/components/schemas/Money'}
    Serviceability:
      type: object
      required: [serviceable, candidates]
      properties:
        serviceable: {type: boolean}
        reason: {$ref: '#/components/schemas/UnmetReason'}
        storeId: {type: string, format: uuid}
        storePoint: {$ref: '#/components/schemas/GeoPoint'}
        distanceMetres: {type: integer, format: int32, description: Straight line from the store to the destination.}
        promiseSeconds: {type: integer, format: int32, description: 'From now, or from the start of preparation for a window.'}
        lines:
          type: array
          description: What the first store has, at its own prices.
          items: {$ref: '#/components/schemas/PricedLine'}
        missing:
          type: array
          description: 'What the first store lacks, where no store has everything: only of lines whose `substitution` is `allowed`.'
          items: {$ref: '#/components/schemas/WantedLine'}
        storeTotal:
          $ref: '#/components/schemas/Money'
          description: What `lines` cost in all; whoever pays the store's price pays this.
        candidates:
          type: array
          description: The first store, and some nearer ones that were passed over for it; or those that came closest.
          maxItems: 60
          items: {$ref: '#/components/schemas/Candidate'}
    AssortmentItem:
      type: object
      required: [sku, name, price, storeId, storeName, distanceMetres, otherStores]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        price: {$ref: '#/components/schemas/Money'}
        category: {type: string}
        picture: {type: string, description: An address or an id.}
        photoId: {type: string, format: uuid, description: 'The store''s photo of it; `GET /v1/photos/{photoId}` has its link.'}
        storeId: {type: string, format: uuid, description: The store that promises it soonest.}
        storeName: {type: string}
        distanceMetres: {type: integer, format: int32, description: Straight line.}
        otherStores: {type: integer, format: int32, description: How many others have it.}
    AssortmentPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/AssortmentItem'}
        categories:
          type: array
          description: Of all that can be had there now, whatever is asked for; on the first page.
          items: {type: string}
        nextCursor: {type: string, description: Absent on the last page. A page may be shorter than `limit` and have one.}
    UnmetDemand:
      description: 'What nobody could serve. Where it was wanted is told to about a kilometre.'
      type: object
      required: [orderId, at, reason, fulfilment, lines]
      properties:
        orderId: {type: string, format: uuid}
        at: {type: string, format: date-time}
        reason: {$ref: '#/components/schemas/UnmetReason'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        destination: {$ref: '#/components/schemas/GeoPoint'}
        lines:
          type: array
          items: {$ref: '#/components/schemas/WantedLine'}
    UnmetDemandPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/UnmetDemand'}
        nextCursor: {type: string, description: Absent on the last page.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
