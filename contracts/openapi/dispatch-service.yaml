openapi: 3.1.0
info:
  title: Yike dispatch-service
  version: 1.0.0
  summary: Couriers, shifts and positions, deliveries and their assignment, proof of delivery, incidents and earnings.
  description: |
    A delivery is created when a store accepts its order, and dispatch runs in parallel with the preparation. A courier on
    shift receives one offer at a time, and accepts it, declines it or lets it expire. Codes confirm the pickup and the
    handover of the bag.

    | caller | can access |
    |---|---|
    | `courier:ID` | its own shift, offers, deliveries and earnings |
    | `fleet:ID` | the same for its couriers, and can act on their behalf |
    | `store:ID` | deliveries from that store and their bag codes, and can act as the courier of those that it delivers itself |
    | `platform:ID`, `resident:ID` | deliveries of their orders, and their recipient codes |
    | operator | everything |

    A request without the required role returns 403. A request for another party's resource returns 404, as if the resource
    did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Couriers
    description: Registration, shifts, positions, the next task.
  - name: CourierImports
    description: Couriers from a list.
  - name: CourierOffers
    description: Deliveries offered to couriers. An offer expires after 20 seconds.
  - name: OpenDeliveries
    description: Deliveries that an idle courier can take without an offer.
  - name: Corrections
    description: Undoing a step, correcting a payment, and a second trip.
  - name: TakeOvers
    description: A store delivers an order itself.
  - name: Trips
    description: A courier's remaining stops, in order.
  - name: Deliveries
    description: The delivery lifecycle, from the store's acceptance to the handover.
  - name: DeliveryStops
    description: Internal. order-service stops a delivery before it ends the order.
  - name: Codes
    description: The store shows the bag code, and the recipient shows the recipient code. Codes never appear in events or logs.
  - name: Positions
    description: The position of a bag in transit.
  - name: Photos
    description: Photos as proof of delivery, stored in the object store and read through expiring links.
  - name: SharedPhotos
    description: Photos for resources of any service, such as a damage report, a pickup or a store's item.
  - name: Incidents
    description: Delivery problems that require an operator's decision.
  - name: Earnings
    description: A courier's daily earnings, entry by entry.
  - name: Supply
    description: Free couriers and their expected arrival per area.
  - name: Residents
    description: A resident's personal data, which other services request for a data export.
  - name: CourierTariffs
    description: What couriers are paid for a delivery.
paths:
  /v1/courier-imports:
    post:
      tags: [CourierImports]
      operationId: importCouriers
      summary: Register couriers from a list
      description: |-
        Imports a CSV file or a workbook in one transaction. Its columns are `name` (or `firstName` and `lastName`), `phone`, `vehicle`, `capacity` and `coolBox`, under their usual headings in English, Chinese or Portuguese. No other column is stored.

        A courier of the same fleet is found again by phone number, or else by name, so importing a file again has no effect. Missing rows and empty cells change nothing. The limits are 5,000 rows and 8 MB. Afterwards, call `createInvitation` for each new courier.
      parameters:
        - {name: fleetId, in: query, description: 'The fleet that the couriers work for. Default: the calling fleet, or no fleet if an operator calls.', schema: {type: string, format: uuid}}
        - {name: trial, in: query, description: 'Dry run: reads the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {name: columns, in: query, description: 'Assigns the file''s columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to detect it. Default: `auto` for all.', schema: {type: string, maxLength: 4000, pattern: '^[A-Za-z,]*$'}}
        - {name: decimalMark, in: query, description: 'The decimal mark: `point` or `comma`. Default: detected.', schema: {type: string, pattern: '^(point|comma)$'}}
        - {name: encoding, in: query, description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`.", schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}}
        - {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all sheets with the same headings. Default: the sheet that fits best.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {name: newPhone, in: query, description: 'Whether a known name with a new phone number is the `same` courier or an `other`. Required if the file has one, and lacks the former number.', schema: {type: string, maxLength: 20}}
        - {name: otherVehicle, in: query, description: 'The kind of vehicle that unknown words mean, such as `e_bike`, or `none` to leave them out. Required if the file has any.', schema: {type: string, maxLength: 20}}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              name,phone,vehicle
              Zhang Wei,+8613800000001,e-bike
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What the file changed, or would change. `reading.skippedRows` has the rejected rows.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierImport'}
              example: {added: 1, changed: 0, unchanged: 0, couriers: [{line: 2, name: Zhang Wei, phone: '+8613800000001', outcome: added, courierId: 0199b3a0-0000-7000-8000-0000000000d1}], questions: [], reading: {encoding: UTF-8, encodings: [UTF-8], decimalMark: point, headingLine: 1, fields: [name], columns: [], sampleRows: [], skippedCount: 0, skippedRows: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CourierImportRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers:
    post:
      tags: [Couriers]
      operationId: registerCourier
      summary: Register a courier
      description: |-
        Requires the role `fleet`, `operator` or `service`. A courier registered by a fleet joins that fleet; `fleetId`, if given, must be the caller's own. A service registers an applicant whom an operator confirmed. Afterwards, create a client or user with the party `courier:ID` in identity-service.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCourier'}
            example: {name: Zhang Wei, phone: '+8613800000001', capacity: 2}
      responses:
        '201':
          description: The courier is registered and off shift.
          headers:
            Location: {description: The URL of the courier., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Courier'}
              examples:
                registered: {$ref: '#/components/examples/OffShiftCourier'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RegistrationRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Couriers]
      operationId: listCouriers
      summary: List couriers
      description: Newest first. An operator sees all couriers, a fleet sees its own, and a courier sees only their own record. Another service sees all, without phone numbers and positions.
      parameters:
        - name: fleetId
          in: query
          description: Only couriers of this fleet.
          schema: {type: string, format: uuid}
        - name: onShift
          in: query
          description: Only couriers on shift (true) or off shift (false).
          schema: {type: boolean}
        - name: retired
          in: query
          description: 'If true, lists retired couriers instead of active ones. Default: false.'
          schema: {type: boolean, default: false}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of couriers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierPage'}
              examples:
                page:
                  value: {items: [{courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, name: Zhang Wei, phone: '+8613800000001', capacity: 2, onShift: true, openDeliveries: 0, registeredAt: '2026-11-23T08:00:00Z', shiftStartedAt: '2026-11-23T09:00:00Z', position: {point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, at: '2026-11-23T10:00:00Z', ageSeconds: 4}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    get:
      tags: [Couriers]
      operationId: getCourier
      summary: Get a courier
      description: |-
        Includes the shift and position. A position older than 2 minutes is omitted. The role `service` may read any courier, without phone number and position, to look up the courier's fleet.
      responses:
        '200':
          description: The courier.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Courier'}
              examples:
                onShift: {$ref: '#/components/examples/Courier'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Couriers]
      operationId: editCourier
      summary: Update a courier
      description: |-
        The courier, their fleet or an operator changes the name, phone, capacity and equipment. Setting `retired` ends the shift, prevents new shifts and hides the courier from lists, until their fleet or an operator reactivates the courier.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CourierProfile'}
            examples:
              anotherPhone:
                value: {name: Zhang Wei, phone: '+8613800000002', capacity: 2}
              hasLeft:
                value: {name: Zhang Wei, capacity: 2, retired: true}
      responses:
        '200':
          description: The updated courier.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Courier'}
              examples:
                edited: {$ref: '#/components/examples/OffShiftCourier'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ShiftConflict'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/shift/start:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    post:
      tags: [Couriers]
      operationId: startShift
      summary: Start a shift
      description: |-
        The courier receives offers from now on, as long as they report positions. If the courier is already on shift, only `shiftEndsAt` changes, and only if `until` is given.
      parameters:
        - name: until
          in: query
          description: The planned end of the shift. The courier is not offered deliveries with a later pickup.
          schema: {type: string, format: date-time}
      responses:
        '200':
          description: The courier is on shift.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Courier'}
              examples:
                onShift: {$ref: '#/components/examples/Courier'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Retired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/shift/end:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    post:
      tags: [Couriers]
      operationId: endShift
      summary: End a shift
      description: |-
        Rejected while the courier has a delivery in progress; finish it or withdraw from it first. An open offer counts as declined. The request is idempotent.
      responses:
        '200':
          description: The courier is off shift.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Courier'}
              examples:
                offShift: {$ref: '#/components/examples/OffShiftCourier'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ShiftConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/positions:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    post:
      tags: [Couriers]
      operationId: reportPositions
      summary: Report positions
      description: |-
        Accepts a batch in any order; the newest position becomes the current one. A position is counted as ignored if it is older than the current one, older than 2 minutes, more than one minute in the future, or beyond latitude 85.05 north or south. After a period offline, send all positions from that period before reporting its actions, because they prove that the courier was at the door. With `nextTask`, the response includes the next task, which saves a request.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PositionReport'}
            example: {positions: [{point: {lat: 31.2304, lng: 121.4737}, at: '2026-11-23T10:00:00Z'}]}
      responses:
        '200':
          description: The positions were processed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PositionReceipt'}
              example: {accepted: 1, ignored: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotOnShift'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/next-task:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    get:
      tags: [Couriers]
      operationId: getNextTask
      summary: Get a courier's next task
      description: |-
        Returns one task: respond to an offer, go to a pickup, pick up, go to a drop-off, hand over, or return a bag. An open offer takes priority, followed by the first stop of the trip. With `waitSeconds`, the request waits until there is a task; on timeout, `kind` is `none`.
      parameters:
        - name: waitSeconds
          in: query
          description: 'Maximum time to wait for a task (long polling), in seconds. Default: 0.'
          schema: {type: integer, format: int32, minimum: 0, maximum: 20, default: 0}
      responses:
        '200':
          description: The task.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NextTask'}
              examples:
                offer:
                  value: {kind: offer, offer: {offerId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, state: open, attempt: 1, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:25:00Z', pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', pay: {amount: 500, currency: CNY}, offeredAt: '2026-11-23T10:00:23Z', expiresAt: '2026-11-23T10:00:43Z'}}
                pickup:
                  value: {kind: go_to_pickup, delivery: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: assigned, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: false, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
                addition:
                  value: {kind: offer, offer: {offerId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f02, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d02, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2902, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, state: open, attempt: 1, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.233, lng: 121.479, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:26:00Z', pickupEta: '2026-11-23T10:08:30Z', dropoffEta: '2026-11-23T10:18:00Z', pay: {amount: 400, currency: CNY}, addedSeconds: 180, addition: {deliveries: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:15:00Z'}]}, offeredAt: '2026-11-23T10:00:33Z', expiresAt: '2026-11-23T10:00:53Z'}}
                none:
                  value: {kind: none}
                waitElsewhere:
                  value: {kind: none, waitAt: {storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/trip:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    get:
      tags: [Trips]
      operationId: getCourierTrip
      summary: Get a courier's trip
      description: |-
        A courier may carry several deliveries in one trip. The stops are in the planned order, and the next task is at the first stop. Each delivery is picked up before it is dropped off. A bag whose store is late is moved behind the others. Times are estimated from the courier's last position. The courier reports arrival, pickup and handover per delivery, and may use a different order.
      responses:
        '200':
          description: The remaining stops; empty if the courier has no work. Offers that are not yet accepted are excluded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Trip'}
              examples:
                twoOfOneStore:
                  value:
                    courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01
                    stops:
                      - {kind: pickup, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, arrivalEta: '2026-11-23T10:06:00Z', deliveries: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, state: assigned, ready: true, readyAt: '2026-11-23T10:05:00Z', promiseAt: '2026-11-23T10:25:00Z'}, {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d02, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2902, state: assigned, ready: false, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:26:00Z'}]}
                      - {kind: dropoff, point: {lat: 31.2321, lng: 121.4781, datum: wgs84}, arrivalEta: '2026-11-23T10:15:00Z', deliveries: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, state: assigned, ready: true, readyAt: '2026-11-23T10:05:00Z', promiseAt: '2026-11-23T10:25:00Z'}]}
                      - {kind: dropoff, point: {lat: 31.233, lng: 121.479, datum: wgs84}, arrivalEta: '2026-11-23T10:18:00Z', deliveries: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d02, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2902, state: assigned, ready: false, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:26:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/earnings:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    get:
      tags: [Earnings]
      operationId: getEarnings
      summary: Get a courier's earnings for a day
      description: |-
        Returns ledger entries, oldest first. `earned` is the amount owed to the courier for the day. `cashHeld` is the cash that the courier collected from recipients and must hand in. The day is in the city's time zone (`yike.dispatch.time-zone`).
      parameters:
        - name: day
          in: query
          required: true
          description: The day in the city's time zone.
          schema: {type: string, format: date}
          example: '2026-11-23'
      responses:
        '200':
          description: The day's entries and their totals.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Earnings'}
              example:
                courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01
                day: '2026-11-23'
                earned: {amount: 600, currency: CNY}
                cashHeld: {amount: 1700, currency: CNY}
                entries:
                  - {entryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, kind: delivered, amount: {amount: 600, currency: CNY}, at: '2026-11-23T10:24:10Z'}
                  - {entryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, kind: cash_collected, amount: {amount: 1700, currency: CNY}, at: '2026-11-23T10:24:10Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/open-deliveries:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
    get:
      tags: [OpenDeliveries]
      operationId: listOpenDeliveries
      summary: List the deliveries that a courier can take
      description: |-
        Returns up to 20 deliveries without a courier, earliest promise first. A delivery is listed if it is due, within the courier's reach and load limit, and either no other courier can take it, or its bag has been ready for a minute and it has no offer. Deliveries that the courier declined or missed are included. The list is empty unless the courier is on shift and has neither a delivery nor an offer.
      responses:
        '200':
          description: The deliveries.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OpenDeliveryList'}
              example: {items: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:25:00Z', pay: {amount: 500, currency: CNY}, collect: {method: cash, amount: {amount: 1700, currency: CNY}}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/couriers/{courierId}/open-deliveries/{deliveryId}/take:
    parameters:
      - {$ref: '#/components/parameters/CourierId'}
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [OpenDeliveries]
      operationId: takeOpenDelivery
      summary: Take an open delivery
      description: |-
        Assigns a delivery from `listOpenDeliveries` to the courier. The request is idempotent for the same courier.
      responses:
        '200':
          description: The delivery is assigned to the courier.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                assigned: {$ref: '#/components/examples/Delivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: |-
            `delivery_state`: the delivery is no longer in the courier's list.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-offers:
    get:
      tags: [CourierOffers]
      operationId: listCourierOffers
      summary: List courier offers
      description: Newest first. A courier sees their own offers, a fleet those of its couriers, and an operator all offers.
      parameters:
        - name: courierId
          in: query
          description: Only offers to this courier.
          schema: {type: string, format: uuid}
        - name: deliveryId
          in: query
          description: Only offers for this delivery.
          schema: {type: string, format: uuid}
        - name: state
          in: query
          description: Only offers in this state.
          schema: {$ref: '#/components/schemas/CourierOfferState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of offers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierOfferPage'}
              examples:
                page:
                  value: {items: [{offerId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, state: open, attempt: 1, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:25:00Z', pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', pay: {amount: 500, currency: CNY}, offeredAt: '2026-11-23T10:00:23Z', expiresAt: '2026-11-23T10:00:43Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-offers/{offerId}:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    get:
      tags: [CourierOffers]
      operationId: getCourierOffer
      summary: Get a courier offer
      responses:
        '200':
          description: The offer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierOffer'}
              examples:
                open: {$ref: '#/components/examples/CourierOffer'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-offers/{offerId}/accept:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [CourierOffers]
      operationId: acceptCourierOffer
      summary: Accept a courier offer
      description: The request is idempotent for the same courier.
      responses:
        '200':
          description: The delivery is assigned to the courier.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                assigned: {$ref: '#/components/examples/Delivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OfferConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-offers/{offerId}/decline:
    parameters:
      - {$ref: '#/components/parameters/OfferId'}
    post:
      tags: [CourierOffers]
      operationId: declineCourierOffer
      summary: Decline a courier offer
      description: The delivery is offered to other couriers. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CourierOfferDecline'}
            example: {reason: too_far}
      responses:
        '200':
          description: Declined.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierOffer'}
              examples:
                declined: {$ref: '#/components/examples/DeclinedCourierOffer'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OfferConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries:
    get:
      tags: [Deliveries]
      operationId: listDeliveries
      summary: List deliveries
      description: Returns the deliveries that the caller may read, newest first. A chain gets those of all its stores.
      parameters:
        - name: orderId
          in: query
          description: Only the delivery of this order. An order has at most one.
          schema: {type: string, format: uuid}
        - name: courierId
          in: query
          description: Only deliveries of this courier.
          schema: {type: string, format: uuid}
        - name: storeId
          in: query
          description: Only deliveries from this store.
          schema: {type: string, format: uuid}
        - name: state
          in: query
          description: Only deliveries in this state.
          schema: {$ref: '#/components/schemas/DeliveryState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of deliveries.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryPage'}
              examples:
                page:
                  value: {items: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: assigned, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: false, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDelivery
      summary: Get a delivery
      responses:
        '200':
          description: The delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                assigned: {$ref: '#/components/examples/Delivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/history:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDeliveryHistory
      summary: Get a delivery's history
      description: Returns every change with its time, actor and reason, oldest first.
      responses:
        '200':
          description: The changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryHistory'}
              example:
                deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01
                changes:
                  - {sequence: 1, state: pending, at: '2026-11-23T10:00:20Z', actor: order-service}
                  - {sequence: 2, state: assigned, at: '2026-11-23T10:00:31Z', actor: 'courier:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/recipient:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDeliveryRecipient
      summary: Get a delivery's recipient
      description: |-
        For the courier or their fleet, or a store that delivers itself, while the delivery is assigned to them. `details` is absent while order-service is unavailable; the point is always present.
      responses:
        '200':
          description: The destination and, if available, the recipient's details.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryRecipient'}
              examples:
                known:
                  value: {point: {lat: 31.2321, lng: 121.4781, datum: wgs84}, details: {name: Lin, phone: '+8613800000000', address: '88 Ninghai Road, building 3, room 502', note: Ring twice}}
                pointOnly:
                  value: {point: {lat: 31.2321, lng: 121.4781, datum: wgs84}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeliveryConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/position:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Positions]
      operationId: getDeliveryPosition
      summary: Get a delivery's position
      description: |-
        Available only between pickup and handover. For operators, the courier's fleet, and services, which show it to the buyer.
      responses:
        '200':
          description: The estimated arrival time and, if known, the position.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryPosition'}
              examples:
                known:
                  value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, dropoffEta: '2026-11-23T10:16:00Z', position: {point: {lat: 31.2311, lng: 121.4752, datum: wgs84}, at: '2026-11-23T10:12:00Z', ageSeconds: 3}}
                unknown:
                  value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, dropoffEta: '2026-11-23T10:16:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`not_on_the_way`: the bag is not yet picked up, is already handed over, or is being returned.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_on_the_way', title: The bag is not in transit, status: 409, code: not_on_the_way}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/carrier:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Positions]
      operationId: getDeliveryCarrier
      summary: Get a delivery's carrier
      description: |-
        Like `getDeliveryPosition`, but available from the assignment on. For operators, the courier's fleet, and services, which show it to the buyer.
      responses:
        '200':
          description: The carrier, the estimated arrival time and, if known, the position.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryPosition'}
              example: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, dropoffEta: '2026-11-23T10:16:00Z', courierName: Zhang Wei}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: |-
            `not_on_the_way`: the delivery has no carrier, has ended, or is being returned.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_on_the_way', title: The bag is not in transit, status: 409, code: not_on_the_way}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/take-over:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [TakeOvers]
      operationId: takeOverDelivery
      summary: Take over a delivery as its store
      description: |-
        The store becomes the carrier of a `pending` delivery that has `ownDelivery`, or whose store has turned on its own delivery since. From `courierOverdueAt`, any store may, also in place of a courier who has not arrived, unless the bag goes to a locker. An open offer to a courier is withdrawn. The request is idempotent.

        The store then calls the courier's operations for this delivery: `getDeliveryRecipient`, `pickUp`, `arriveAtDropoff`, `handOver`, `failDelivery` and `uploadPhoto`. It reports positions with `reportPositions` and the delivery's `courierId`. `withdrawFromDelivery` passes the delivery to couriers.
      responses:
        '200':
          description: The delivery is assigned to the store.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              example: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: assigned, ownDelivery: optional, handledBy: store, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: false, promiseAt: '2026-11-23T10:25:00Z', unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, pickupEta: '2026-11-23T10:08:30Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: |-
            `delivery_state`: a courier accepted first, the delivery has ended, or it has no `ownDelivery`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/cell:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDeliveryCell
      summary: Get a delivery's locker cell
      description: |-
        For the courier who has the bag, or their fleet. `code` opens the cell at the locker's keypad. If the door closes before the bag is inside, the code opens it again for five minutes. The lock verifies `offlineCode` without a connection. Both codes are absent while booking-service is unavailable.
      responses:
        '200':
          description: The cell and, if available, its codes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryCell'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, cell: A-07, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, code: '482913', offlineCode: '90412277'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/open-cell:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: openDeliveryCell
      summary: Open a locker cell remotely
      description: |-
        For the courier who has the bag, or their fleet. A repeated request within five minutes opens the cell again. When the bag is inside, hand over with `proof: locker_cell`. Five minutes after the opening, the bag counts as handed over automatically. If the lock is unreachable, the request fails with 503; open the cell with `offlineCode` and report that with `byOfflineCode`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellOpeningWish'}
            example: {byOfflineCode: false}
      responses:
        '200':
          description: The cell is open.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryCell'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, cell: A-07, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/withdraw:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: withdrawFromDelivery
      summary: Withdraw from a delivery before pickup
      description: |-
        For the courier or their fleet. The delivery is offered to other couriers. The request is idempotent for the same caller.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Withdrawal'}
            example: {reason: vehicle_broken}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/PendingDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeliveryConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/arrive-at-pickup:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: arriveAtPickup
      summary: Report arrival at the store
      description: |-
        For the courier or their fleet. The request is idempotent for the same caller. In this and the following steps, an action done offline is recorded at `happenedAt`.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Arrival'}
            example: {happenedAt: '2026-11-23T10:11:30Z'}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/AtPickupDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeliveryConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HappenedAtInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/pick-up:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: pickUp
      summary: Pick up a bag
      description: |-
        The courier enters the bag code that the store shows. Five wrong attempts lock the code; the store or an operator then issues a new one. For the courier or their fleet. The request is idempotent for the same caller.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickUp'}
            example: {bagCode: '493120'}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/PickedUpDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CodeConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WrongCode'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/arrive-at-dropoff:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: arriveAtDropoff
      summary: Report arrival at the drop-off
      description: |-
        For the courier or their fleet. The request is idempotent for the same caller.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Arrival'}
            example: {happenedAt: '2026-11-23T10:11:30Z'}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/AtDropoffDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeliveryConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HappenedAtInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/hand-over:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: handOver
      summary: Hand over a bag
      description: |-
        The standard proof is the code that the recipient shows. If the buyer chose `unreachable: leave_at_door`, a photo is also accepted: when the recipient has no code at hand, or when the bag is left at the door and no payment is due. A photo requires a reported position within 150 m of the door; otherwise the request fails with `not_seen_at_door` and an incident is raised for an operator. Before the buyer's delivery window, only the code is accepted (`too_early`). For a locker cell, `locker_cell` confirms that the bag is inside. In all other cases a photo cannot replace the code, even after wrong attempts: the recipient looks up the code, or the store issues a new one. Any payment due must be collected in full: in cash, or by card if `cardPossible` is true. After `failDelivery`, the code still completes the delivery while `resumable` is true.

        For the courier or their fleet. The request is idempotent for the same caller. A different handover of a bag that is already handed over fails with `delivery_state`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandOver'}
            example: {proof: recipient_code, recipientCode: '118264', collected: {method: cash, amount: {amount: 1700, currency: CNY}}}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/DeliveredDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/HandOverConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/HandOverRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/fail:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: failDelivery
      summary: Report a failed delivery
      description: |-
        The bag goes back to the store (`returning`), and `fault` names the responsible party. For the courier or their fleet. The request is idempotent for the same caller.

        Whatever the reason, the recipient is responsible only if all of these conditions hold. The courier has arrived (`at_dropoff`) and has reported a position within 150 m of the door. The courier has waited for 5 minutes, and until 5 minutes after the start of the buyer's delivery window; the delivery's `unreachableFrom` gives the time. `recipient_refused` needs no wait once the delivery window has begun. The courier provides a photo or a call made since the arrival.

        `recipient_unreachable` is rejected if the buyer chose to have the bag left at the door and that is possible. For a locker cell, no party is responsible, and the courier only has to be there. If the reported positions are elsewhere, for example because the address pin is wrong or the phone has no reception, the request fails with `not_seen_at_door` and an operator decides through an incident. With `ownFault`, the courier gives up immediately and accepts responsibility. These conditions do not apply to an operator.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Failure'}
            examples:
              nobodyOpens:
                value: {reason: recipient_unreachable, photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01, calledAt: '2026-11-23T10:18:00Z'}
              givesUpAtOnce:
                value: {reason: recipient_unreachable, ownFault: true}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/ReturningDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/FailureConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FailureRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/return:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: returnDelivery
      summary: Return a bag to the store
      description: |-
        The courier enters the new bag code that was issued for the return and that the store shows. The store or an operator needs no code. The request is idempotent for the same caller.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BagReturn'}
            example: {bagCode: '702215'}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/ReturnedDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CodeConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WrongCode'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/send-again:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Corrections]
      operationId: sendBagAgain
      summary: Send a returned bag out again
      description: >-
        For the store or an operator, instead of `returnDelivery`, once the bag is back and while `canSendAgain` is true. This delivery ends as `returned`,
        and the order stays open. A second delivery, `nextDeliveryId`, has the same recipient code and a new bag code. It stays with a store that carried the
        bag; otherwise it is offered to couriers, and the store may take it over. If the buyer was at fault, the first trip is paid by the store, or by the
        city if an operator sends the bag. The request is idempotent.
      responses:
        '200':
          description: The returned delivery, with `nextDeliveryId`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/ReturnedDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `cannot_send_again`: the goods are damaged, the order has ended, or the return was confirmed. `delivery_state`: the bag is not returning.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:cannot_send_again', title: 'The goods are damaged, or the order has ended', status: 409, code: cannot_send_again}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/undo:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Corrections]
      operationId: undoDeliveryStep
      summary: Undo a delivery's last step
      description: >-
        For the carrier until `correctableUntil`, and for an operator at any time. `at_pickup` goes back to `assigned`, `picked_up` to `at_pickup` with a new
        bag code, and `at_dropoff` and `returning` to `picked_up`. The history keeps both entries. A final state cannot be undone; refund the order instead.
        The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StepUndo'}
            example: {state: returning}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/PickedUpDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `correction_too_late`: `correctableUntil` has passed, or an operator recorded the step. `delivery_state`: the delivery is in another state, or its order has ended.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:correction_too_late', title: 'Only an operator can correct this step now', status: 409, code: correction_too_late}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/correct-payment:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Corrections]
      operationId: correctDeliveryPayment
      summary: Correct how the recipient paid
      description: >-
        Changes the payment of a delivered order from cash to card, or from card to cash. For the carrier until `correctableUntil`, and for an operator at any
        time. The money moves between the carrier's account and that of the card terminals. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PaymentCorrection'}
            example: {method: cash}
      responses:
        '200':
          description: The updated delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Delivery'}
              examples:
                delivery: {$ref: '#/components/examples/DeliveredDelivery'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `correction_too_late`: `correctableUntil` has passed. `delivery_state`: the bag is not delivered.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:correction_too_late', title: 'Only an operator can correct this step now', status: 409, code: correction_too_late}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `nothing_to_collect`: no payment was due at the door. `must_be_collected`: the city allows no cards at the door.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_to_collect', title: 'No payment is due', status: 422, code: nothing_to_collect}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/bag-code:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Codes]
      operationId: getBagCode
      summary: Get the bag code
      description: For the store of the delivery, operators, and the service that prints the store's tickets.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandOverCode'}
              example: {code: '493120', locked: false, wrongTries: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/bag-code/reissue:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Codes]
      operationId: reissueBagCode
      summary: Reissue the bag code
      description: For the store of the delivery, and operators. The previous code becomes invalid.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The new code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandOverCode'}
              example: {code: '882041', locked: false, wrongTries: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ReissueConflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/recipient-code:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Codes]
      operationId: getRecipientCode
      summary: Get the recipient code
      description: |-
        For the order's platform or resident, operators, and services, which show it on the tracking page. The store may read it for a counter order that belongs to neither a platform nor a resident. The code of a test order is `000000`.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandOverCode'}
              example: {code: '118264', locked: false, wrongTries: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/recipient-code/reissue:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Codes]
      operationId: reissueRecipientCode
      summary: Reissue the recipient code
      description: |-
        For the store of the delivery, and operators. The response does not contain the code; use `getRecipientCode` to read it.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: A new code was issued.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReissuedCode'}
              example: {locked: false, wrongTries: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ReissueConflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/photos:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Photos]
      operationId: uploadPhoto
      summary: Upload a delivery photo
      description: |-
        For the courier or their fleet, while the delivery is in progress. Accepts JPEG, PNG or WebP, detected from the first bytes and not from the header. The limits are 5 MiB per photo and ten photos per delivery. Metadata (location, time, device, thumbnail, embedded video) is removed before storage; pixels and orientation are unchanged. Uploading the same image again returns the same photo.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
            example: (bytes of a JPEG, PNG or WebP file)
          image/*:
            schema: {type: string, format: binary}
            example: (bytes of a JPEG, PNG or WebP file)
      responses:
        '201':
          description: The photo is stored.
          headers:
            Location: {description: The URL of the photo., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Photo'}
              examples:
                photo: {$ref: '#/components/examples/Photo'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeliveryConflict'}
        '413': {$ref: '#/components/responses/PhotoTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PhotoRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/photos/{photoId}:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
      - {$ref: '#/components/parameters/PhotoId'}
    get:
      tags: [Photos]
      operationId: getPhoto
      summary: Get a delivery photo's link
      description: |-
        For any caller who may read the delivery. Each response has a new link that expires after 10 minutes. The link points to this API or to the object store, depending on the configuration.
      responses:
        '200':
          description: The photo.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Photo'}
              examples:
                photo: {$ref: '#/components/examples/Photo'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/photos/{photoId}/content:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
      - {$ref: '#/components/parameters/PhotoId'}
    get:
      tags: [Photos]
      operationId: getPhotoContent
      summary: Download a delivery photo
      description: |-
        The target of photo links. The signature authorises the request, so no token is needed. An invalid or expired signature gets the same response as a missing photo.
      security: []
      parameters:
        - name: expires
          in: query
          required: true
          description: Expiry of the link, in seconds since the Unix epoch. Covered by the signature.
          schema: {type: integer, format: int64, minimum: 0, maximum: 99999999999}
        - name: signature
          in: query
          required: true
          description: The signature that the service generated for the link.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{43}$'}
      responses:
        '200':
          description: The image data.
          headers:
            Cache-Control: {description: 'Private caching, at most until the link expires.', schema: {type: string}}
          content:
            image/jpeg:
              schema: {type: string, format: binary}
            image/png:
              schema: {type: string, format: binary}
            image/webp:
              schema: {type: string, format: binary}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/photos:
    post:
      tags: [SharedPhotos]
      operationId: uploadSharedPhoto
      summary: Upload a shared photo
      description: |
        For any authenticated caller. Use the returned `photoId` in the resource that the photo belongs to, such as a damage report. Upload
        delivery photos to `/v1/deliveries/{deliveryId}/photos` instead.

        ```
        curl -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/octet-stream' --data-binary @door.jpg "$GATEWAY/v1/photos"
        ```

        Accepts JPEG, PNG or WebP, detected from the first bytes and not from the header. The limits are 5 MiB per photo and 500 photos per
        caller per day. Metadata (location, time, device, thumbnail, embedded video) is removed; pixels and orientation are unchanged. Uploading
        the same image again returns the same photo. A photo is retained for 180 days after it was last read. A resident's photos are deleted
        when the resident's data is erased.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
            example: (bytes of a JPEG, PNG or WebP file)
          image/*:
            schema: {type: string, format: binary}
            example: (bytes of a JPEG, PNG or WebP file)
      responses:
        '201':
          description: The photo is stored.
          headers:
            Location: {description: The URL of the photo., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Photo'}
              examples:
                photo: {$ref: '#/components/examples/SharedPhoto'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '413': {$ref: '#/components/responses/PhotoTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PhotoRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/photos/{photoId}:
    parameters:
      - {$ref: '#/components/parameters/PhotoId'}
    get:
      tags: [SharedPhotos]
      operationId: getSharedPhoto
      summary: Get a shared photo's link
      description: |-
        For any authenticated caller who has the photo's id. The id is unguessable and is disclosed only to callers who may read the resource that the photo belongs to. The link expires after 10 minutes.
      responses:
        '200':
          description: The photo.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Photo'}
              examples:
                photo: {$ref: '#/components/examples/SharedPhoto'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/photos/{photoId}/content:
    parameters:
      - {$ref: '#/components/parameters/PhotoId'}
    get:
      tags: [SharedPhotos]
      operationId: getSharedPhotoContent
      summary: Download a shared photo
      description: |-
        The target of shared photo links. It works in the same way as for delivery photos.
      security: []
      parameters:
        - name: expires
          in: query
          required: true
          description: Expiry of the link, in seconds since the Unix epoch. Covered by the signature.
          schema: {type: integer, format: int64, minimum: 0, maximum: 99999999999}
        - name: signature
          in: query
          required: true
          description: The signature that the service generated for the link.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{43}$'}
      responses:
        '200':
          description: The image data.
          headers:
            Cache-Control: {description: 'Private caching, at most until the link expires.', schema: {type: string}}
          content:
            image/jpeg:
              schema: {type: string, format: binary}
            image/png:
              schema: {type: string, format: binary}
            image/webp:
              schema: {type: string, format: binary}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/incidents:
    get:
      tags: [Incidents]
      operationId: listIncidents
      summary: List incidents
      description: Newest first. An operator sees all incidents, and a fleet those of its couriers.
      parameters:
        - name: state
          in: query
          description: Only incidents in this state.
          schema: {$ref: '#/components/schemas/IncidentState'}
        - name: deliveryId
          in: query
          description: Only incidents of this delivery.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of incidents.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IncidentPage'}
              examples:
                page:
                  value: {items: [{incidentId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, reason: courier_silent, state: open, raisedAt: '2026-11-23T10:30:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/incidents/{incidentId}:
    parameters:
      - {$ref: '#/components/parameters/IncidentId'}
    get:
      tags: [Incidents]
      operationId: getIncident
      summary: Get an incident
      responses:
        '200':
          description: The incident.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Incident'}
              examples:
                open: {$ref: '#/components/examples/Incident'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/incidents/{incidentId}/resolve:
    parameters:
      - {$ref: '#/components/parameters/IncidentId'}
    post:
      tags: [Incidents]
      operationId: resolveIncident
      summary: Resolve an incident
      description: |-
        Operators only. `keep_going`: the courier was reached, and the inactivity timer restarts. `bring_back`: the delivery becomes `returning`, and the operator names the party at fault. `declare_lost`: the bag is written off, and the delivery becomes `returned` with the courier at fault. Repeating the same decision returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/IncidentResolution'}
            example: {decision: keep_going, note: 'Reached by phone: flat tyre, goes on'}
      responses:
        '200':
          description: Resolved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Incident'}
              examples:
                resolved: {$ref: '#/components/examples/ResolvedIncident'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/IncidentConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/delivery-stops/{orderId}:
    parameters:
      - name: orderId
        in: path
        required: true
        description: An accepted order that is to be delivered.
        schema: {type: string, format: uuid}
    put:
      tags: [DeliveryStops]
      operationId: stopDelivery
      summary: Stop the delivery of an order
      description: |-
        Internal: requires the role `service`, and the gateway does not route it. Decides between a cancellation and the handover: after the outcome `stopped` or `returning`, the bag cannot be handed over. If the delivery does not exist yet, it is cancelled as soon as it does. Repeating the request has no further effect.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeliveryStopRequest'}
            example: {reason: order_cancelled, recallFault: resident}
      responses:
        '200':
          description: The outcome.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryStop'}
              example: {outcome: returning, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, fault: resident}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/record:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Get a resident's personal data
      description: |-
        Internal: requires the role `service`, and the gateway does not route it. Returns a section of the resident's data export in plain language: deliveries with their destinations and history, and photos as paths of this API.
      responses:
        '200':
          description: The resident's data. The section is empty if the resident has no deliveries.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {deliveries: [{deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, state: delivered, to: {lat: 31.2321, lng: 121.4781}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/supply:
    get:
      tags: [Supply]
      operationId: getSupply
      summary: Get the courier supply per area
      description: |-
        Requires the role `service` or `operator`. An area is a six-character geohash (about 1.2 × 0.6 km). The response lists the areas that have an on-shift courier with a recent position, and the adjacent areas. An empty `areas` list means that the supply is unknown.
      responses:
        '200':
          description: The areas.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Supply'}
              example: {areas: [{area: wtw3sm, centre: {lat: 31.2286, lng: 121.4703, datum: wgs84}, freeCouriers: 2, expectedArrivalSeconds: 140, at: '2026-11-23T10:00:00Z'}], couriersOnShift: 2}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-tariff:
    get:
      tags: [CourierTariffs]
      operationId: getCourierTariff
      summary: Get the courier pay
      description: >-
        Operators only. The settings `yike.dispatch.pay` apply until an operator saves a tariff.
      responses:
        '200':
          description: The tariff that applies now.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierTariff'}
              example: {terms: {currency: EUR, base: 250, baseMetres: 1000, perKilometre: 50}, version: 0, source: settings, settingsChanged: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [CourierTariffs]
      operationId: saveCourierTariff
      summary: Change the courier pay
      description: >-
        Operators only. The change is audit-logged and reaches every instance within about a second. Saving the terms that
        are already saved succeeds and changes nothing, so a request can be retried.
        A delivery that was already offered to a courier keeps the pay of that offer.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CourierTariffTerms'}
            example: {currency: EUR, base: 250, baseMetres: 1000, perKilometre: 50}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierTariff'}
              example: {terms: {currency: EUR, base: 250, baseMetres: 1000, perKilometre: 50}, version: 1, source: saved, settingsChanged: false, changedBy: 01937f3c-0000-7000-8000-0000000000e1, changedAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412':
          description: '`stale`: the tariff has changed since it was read. Read it again.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stale', title: The tariff has changed since it was read, status: 412, code: stale}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`currency_mismatch`: `currency` is not the currency of the city.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:currency_mismatch', title: The city uses another currency, status: 422, code: currency_mismatch, fields: [{field: currency, code: currency_mismatch}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/courier-tariff/changes:
    get:
      tags: [CourierTariffs]
      operationId: listCourierTariffChanges
      summary: List the changes of the courier pay
      description: Operators only. The audit log, newest first. Entries are never changed or deleted.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierTariffChangePage'}
              example:
                items:
                  - version: 1
                    changedBy: 01937f3c-0000-7000-8000-0000000000e1
                    changedAt: '2026-11-23T10:00:00Z'
                    before: {currency: EUR, base: 200, baseMetres: 1000, perKilometre: 50}
                    after: {currency: EUR, base: 250, baseMetres: 1000, perKilometre: 50}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
  parameters:
    CourierId: {name: courierId, in: path, required: true, description: The id of the courier., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01}
    OfferId: {name: offerId, in: path, required: true, description: The id of the offer., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01}
    DeliveryId: {name: deliveryId, in: path, required: true, description: The id of the delivery., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01}
    PhotoId: {name: photoId, in: path, required: true, description: The id of the photo., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01}
    ResidentId: {name: residentId, in: path, required: true, description: The id of the resident., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2701}
    IncidentId: {name: incidentId, in: path, required: true, description: The id of the incident., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01}
  responses:
    KeyInProgress:
      description: |-
        The first request with this idempotency key is still in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: |-
        The idempotency key was used with a different request body (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    CourierImportRefused:
      description: '`nothing_imported`: no row was accepted; `fleet_not_yours` and `organisation_unknown` as for `registerCourier`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_imported', title: No row of the file was imported, status: 422, code: nothing_imported}
    RegistrationRefused:
      description: |-
        `fleet_not_yours`: a fleet can register couriers only for itself; `organisation_unknown`: `fleetId` is no fleet, or a
        retired one; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:fleet_not_yours', title: A fleet can register couriers only for itself, status: 422, code: fleet_not_yours}
    ReissueConflict:
      description: |-
        `delivery_state`: the code is no longer needed; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
    ShiftConflict:
      description: |-
        `delivery_under_way`: the courier has a delivery in progress.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_under_way', title: The courier has a delivery in progress, status: 409, code: delivery_under_way}
    Retired:
      description: |-
        `courier_retired`: the courier is retired.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:courier_retired', title: The courier is retired, status: 409, code: courier_retired}
    Stale:
      description: The resource has changed since it was read (`stale`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
    HappenedAtInvalid:
      description: |-
        `happened_at_invalid`: the time is more than 24 hours ago, before the previous action, or in the future. A clock skew of two minutes is tolerated.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: The reported time is not valid, status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
    NotOnShift:
      description: |-
        `not_on_shift`: only couriers on shift can report positions.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:not_on_shift', title: The courier is not on shift, status: 409, code: not_on_shift}
    OfferConflict:
      description: >-
        `offer_expired`, `offer_accepted`, `offer_declined`, `offer_withdrawn` (the order was cancelled, or the shift ended).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:offer_expired', title: The offer has expired, status: 409, code: offer_expired}
    CellConflict:
      description: |-
        `delivery_state`: the courier does not have the bag. `no_cell`: the delivery goes to a door, or the cell may no longer be opened. `cell_does_not_open`: the lock cannot be opened remotely or rejected the request; use the code.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            delivery_state:
              value: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
            no_cell:
              value: {type: 'urn:yike:problem:no_cell', title: The delivery does not go to a locker cell, status: 409, code: no_cell}
            cell_does_not_open:
              value: {type: 'urn:yike:problem:cell_does_not_open', title: The cell cannot be opened remotely, status: 409, code: cell_does_not_open}
    DeliveryConflict:
      description: |-
        `delivery_state`: the delivery's state does not allow this action.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
    CodeConflict:
      description: |-
        `delivery_state`: the delivery's state does not allow this action; `code_locked`: the code is locked after five wrong attempts and must be reissued.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: The code is locked, status: 409, code: code_locked}
    HandOverConflict:
      description: |-
        `delivery_state`: the delivery's state does not allow this action. `code_locked`: the code is locked after five wrong attempts and must be reissued. `not_seen_at_door`: no reported position is at the door, and an incident was raised (photo proof only). `too_early`: the buyer's delivery window has not started (photo proof only); `Retry-After` and `detail` give the time.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: The code is locked, status: 409, code: code_locked}
    WrongCode:
      description: |-
        `wrong_code`; the attempt is counted unless the bag is already picked up or returned. `code_required`: the courier must enter the bag code. `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:wrong_code', title: The code is wrong, status: 422, code: wrong_code}
    HandOverRefused:
      description: |-
        `wrong_code` (the attempt is counted), `code_required` (also for a `photo` if the bag may not be left at the door), `photo_required`, `photo_unknown`, `leaving_at_door_not_chosen`, `must_be_collected` (the full amount, by the order's payment method), `nothing_to_collect`, `cell_not_opened`, `age_not_checked`, `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:must_be_collected', title: The amount due must be collected, status: 422, code: must_be_collected}
    FailureConflict:
      description: |-
        `delivery_state`: the delivery's state does not allow this action. `not_arrived`: the courier has not arrived at the drop-off. `too_early`: the waiting time for the recipient has not ended; `Retry-After` and `detail` give its end. `not_seen_at_door`: no reported position is at the door, and an incident was raised.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds to wait before retrying. Only with `too_early`.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            delivery_state:
              value: {type: 'urn:yike:problem:delivery_state', title: "The delivery's state does not allow this action", status: 409, code: delivery_state}
            not_arrived:
              value: {type: 'urn:yike:problem:not_arrived', title: The courier has not arrived at the drop-off, status: 409, code: not_arrived}
            too_early:
              value: {type: 'urn:yike:problem:too_early', title: It is too early for this action, status: 409, code: too_early, detail: 'Possible from 2026-11-23T10:21:00Z'}
            not_seen_at_door:
              value: {type: 'urn:yike:problem:not_seen_at_door', title: No reported position is at the door; an operator will decide, status: 409, code: not_seen_at_door}
    FailureRefused:
      description: |-
        `leave_at_door_chosen`: the buyer chose to have the bag left at the door; `photo_or_call_required`: a photo uploaded or a call made since the arrival is required; `photo_unknown`; `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:leave_at_door_chosen', title: The buyer chose to have the bag left at the door, status: 422, code: leave_at_door_chosen}
    PhotoTooLarge:
      description: >-
        Larger than 5 MiB (`body_too_large`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:body_too_large', title: The body is too large, status: 413, code: body_too_large}
    PhotoRefused:
      description: |-
        `not_a_photo`: the file is not JPEG, PNG or WebP; `photo_broken`: the image is truncated or corrupt, so upload it again; `too_many_photos`: the limits are ten per delivery and 500 per caller per day.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_a_photo:
              value: {type: 'urn:yike:problem:not_a_photo', title: Neither JPEG nor PNG nor WebP, status: 422, code: not_a_photo}
            photo_broken:
              value: {type: 'urn:yike:problem:photo_broken', title: The image is truncated or corrupt, status: 422, code: photo_broken}
    IncidentConflict:
      description: |-
        `incident_resolved`: the incident was resolved with a different decision; `delivery_state`: the delivery's state has changed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:incident_resolved', title: The incident is already resolved, status: 409, code: incident_resolved}
  examples:
    Courier: {value: {courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, name: Zhang Wei, phone: '+8613800000001', capacity: 2, onShift: true, openDeliveries: 0, registeredAt: '2026-11-23T08:00:00Z', shiftStartedAt: '2026-11-23T09:00:00Z', position: {point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, at: '2026-11-23T10:00:00Z', ageSeconds: 4}}}
    OffShiftCourier: {value: {courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, name: Zhang Wei, phone: '+8613800000001', capacity: 2, onShift: false, openDeliveries: 0, registeredAt: '2026-11-23T08:00:00Z'}}
    CourierOffer: {value: {offerId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, state: open, attempt: 1, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:25:00Z', pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', pay: {amount: 500, currency: CNY}, offeredAt: '2026-11-23T10:00:23Z', expiresAt: '2026-11-23T10:00:43Z'}}
    DeclinedCourierOffer: {value: {offerId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, state: declined, attempt: 1, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', promiseAt: '2026-11-23T10:25:00Z', pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', pay: {amount: 500, currency: CNY}, offeredAt: '2026-11-23T10:00:23Z', expiresAt: '2026-11-23T10:00:43Z', reason: too_far, answeredAt: '2026-11-23T10:00:30Z'}}
    Delivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: assigned, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: false, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    PendingDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: pending, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: false, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    AtPickupDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: at_pickup, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    PickedUpDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: picked_up, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    AtDropoffDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: at_dropoff, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    DeliveredDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: delivered, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, proof: recipient_code, collected: {method: cash, amount: {amount: 1700, currency: CNY}}, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    ReturningDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: returning, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, reason: recipient_unreachable, fault: resident, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    ReturnedDelivery: {value: {deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, storeId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2801, state: returned, pickup: {lat: 31.2304, lng: 121.4737, datum: wgs84}, dropoff: {lat: 31.2321, lng: 121.4781, datum: wgs84}, readyAt: '2026-11-23T10:08:00Z', ready: true, promiseAt: '2026-11-23T10:25:00Z', collect: {method: cash, amount: {amount: 1700, currency: CNY}}, unreachable: return, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, pickupEta: '2026-11-23T10:07:00Z', dropoffEta: '2026-11-23T10:16:00Z', attempt: 1, reason: recipient_unreachable, fault: resident, createdAt: '2026-11-23T10:00:20Z', changedAt: '2026-11-23T10:00:31Z'}}
    Photo: {value: {photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01, contentType: image/jpeg, bytes: 183204, uploadedAt: '2026-11-23T10:24:00Z', link: '/v1/deliveries/01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01/photos/01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01/content?expires=1795429440&signature=kJ3c0mJ5z6o0l1q2w3e4r5t6y7u8i9o0p1a2s3d4f5g', linkExpiresAt: '2026-11-23T10:34:00Z'}}
    SharedPhoto: {value: {photoId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02, contentType: image/jpeg, bytes: 183204, uploadedAt: '2026-11-23T10:24:00Z', link: '/v1/photos/01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02/content?expires=1795429440&signature=kJ3c0mJ5z6o0l1q2w3e4r5t6y7u8i9o0p1a2s3d4f5g', linkExpiresAt: '2026-11-23T10:34:00Z'}}
    Incident: {value: {incidentId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, reason: courier_silent, state: open, raisedAt: '2026-11-23T10:30:00Z'}}
    ResolvedIncident: {value: {incidentId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01, deliveryId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901, courierId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01, reason: courier_silent, state: resolved, raisedAt: '2026-11-23T10:30:00Z', decision: keep_going, note: 'Reached by phone', resolvedAt: '2026-11-23T10:33:00Z'}}
  schemas:
    CourierImport:
      type: object
      description: The result of importing a list of couriers, or of its dry run.
      required: [added, changed, unchanged, couriers, questions, reading]
      properties:
        added: {type: integer, format: int32, description: 'The number of new couriers.'}
        changed: {type: integer, format: int32, description: 'The number of existing couriers that the file changes.'}
        unchanged: {type: integer, format: int32, description: 'The number of couriers who already are as the file lists them.'}
        couriers: {type: array, items: {$ref: '#/components/schemas/ImportedCourier'}, description: 'All accepted rows.'}
        questions: {type: array, items: {$ref: '#/components/schemas/CourierImportQuestion'}, description: 'What the file leaves open, with the answers of the request.'}
        reading: {$ref: '#/components/schemas/TableReading'}
    ImportedCourier:
      type: object
      description: An accepted row of a list of couriers.
      required: [line, name, outcome]
      properties:
        line: {type: integer, format: int64, description: 'Line number, starting at 1 and counting the header.'}
        name: {type: string, description: 'The courier''s name.'}
        phone: {type: string, description: 'Phone number in E.164 format.'}
        outcome: {type: string, enum: [added, changed, unchanged], description: What the row does.}
        courierId: {type: string, format: uuid, description: 'The id of the courier. Absent for a new courier in a dry run.'}
    CourierImportQuestion:
      type: object
      description: Something about a file that only the user can decide.
      required: [parameter, options]
      properties:
        parameter: {type: string, description: 'The query parameter that takes the answer.'}
        options: {type: array, items: {$ref: '#/components/schemas/CourierImportOption'}, description: 'The possible answers. A dry run without an answer assumes the first.'}
        answer: {type: string, description: 'The value of the parameter in the request.'}
    CourierImportOption:
      type: object
      description: A possible answer to a question about a file.
      required: [value, label, examples]
      properties:
        value: {type: string, description: 'The value for the parameter.'}
        label: {type: string, description: 'The name of the sheet.'}
        examples: {type: array, items: {$ref: '#/components/schemas/CourierImportExample'}, description: 'Up to three rows of the file.'}
    CourierImportExample:
      type: object
      description: A row that an answer applies to.
      required: [name, value]
      properties:
        name: {type: string, description: 'The name in the row.'}
        value: {type: string, description: 'The cell that the question is about.'}
    NewCourier:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: The courier's name.}
        phone: {type: string, pattern: '^\+[1-9]\d{6,14}$', description: Phone number in E.164 format. A new number that cannot exist is rejected.}
        fleetId: {type: string, format: uuid, description: 'The fleet that the courier works for. Default: the calling fleet, or no fleet if an operator calls.'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 5, default: 3, description: "Maximum number of concurrent deliveries. Default: 3. The city's limit, 3 by default, applies if it is lower."}
        vehicle: {$ref: '#/components/schemas/VehicleKind'}
        coolBox: {type: boolean, default: false, description: 'Whether the courier can keep goods cold. Couriers with a cool box are preferred for cold goods. Default: false.'}
    CourierProfile:
      type: object
      additionalProperties: false
      required: [name, capacity]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$', description: The courier's name.}
        phone: {type: string, pattern: '^\+[1-9]\d{6,14}$', description: Phone number in E.164 format. A new number that cannot exist is rejected.}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 5, description: 'Maximum number of concurrent deliveries, which may change with the vehicle.'}
        vehicle: {$ref: '#/components/schemas/VehicleKind'}
        coolBox: {type: boolean, description: Whether the courier can keep goods cold. Omit it to keep the current value.}
        retired: {type: boolean, default: false, description: 'Whether the courier no longer works here. Default: false.'}
    Courier:
      type: object
      required: [courierId, name, capacity, onShift, openDeliveries, registeredAt]
      properties:
        courierId: {type: string, format: uuid, description: The id of the courier.}
        name: {type: string, description: The courier's name.}
        phone: {type: string, description: 'Visible only to the courier, their fleet and operators.'}
        fleetId: {type: string, format: uuid, description: The fleet that the courier works for. Absent for an independent courier.}
        capacity: {type: integer, format: int32, description: Maximum number of concurrent deliveries.}
        onShift: {type: boolean, description: Whether the courier is on shift and can receive offers.}
        vehicle: {$ref: '#/components/schemas/VehicleKind', description: Absent if no vehicle has been set.}
        coolBox: {type: boolean, description: Whether the courier can keep goods cold.}
        shiftStartedAt: {type: string, format: date-time, description: When the current shift started. Absent while off shift.}
        shiftEndsAt: {type: string, format: date-time, description: The planned end of the shift.}
        openDeliveries: {type: integer, format: int32, description: 'Number of deliveries that are offered, assigned or in progress.'}
        position: {$ref: '#/components/schemas/CourierPosition', description: Absent when unknown or stale.}
        registeredAt: {type: string, format: date-time, description: When the courier was registered.}
        retired: {type: boolean, description: Whether the courier no longer works here.}
    VehicleKind:
      type: string
      description: |-
        The courier's vehicle. It determines the load limit, the speed and the permitted routes. A courier without a stated vehicle is offered bags of any size.
      enum: [on_foot, bicycle, e_bike, cargo_bike, car]
    BagLoad:
      type: object
      description: The transport requirements of the bag, based on the store's item data.
      required: [weightGrams, volumeMillilitres, cold, urgent]
      properties:
        weightGrams: {type: integer, format: int64, description: Total weight in grams.}
        volumeMillilitres: {type: integer, format: int64, description: Total volume in millilitres.}
        cold: {type: boolean, description: Whether the bag contains goods that must stay cold.}
        urgent: {type: boolean, description: 'Whether the delivery has priority, as for medicine.'}
    WaitingPlace:
      type: object
      required: [storeId, point]
      properties:
        storeId: {type: string, format: uuid, description: The store to wait near.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of that store.}
    DeliveryPosition:
      type: object
      required: [deliveryId, dropoffEta]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        dropoffEta: {type: string, format: date-time, description: Estimated time of arrival at the drop-off.}
        position: {$ref: '#/components/schemas/CourierPosition', description: Absent while it is unknown or stale.}
        handledBy: {$ref: '#/components/schemas/DeliveryHandler'}
        courierName: {type: string, description: The courier's name. Absent if the store delivers.}
        courierPhone: {type: string, description: "The courier's phone number, in E.164 format. Absent if the courier has none."}
        unreachableFrom: {type: string, format: date-time, description: The courier waits at the door until this time. Absent until the courier is there.}
    CourierPosition:
      type: object
      required: [point, at, ageSeconds]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The courier's location.}
        at: {type: string, format: date-time, description: When the position was measured.}
        ageSeconds: {type: integer, format: int64, description: 'The time since the position was measured, in seconds.'}
    CourierPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Courier'}, description: The couriers on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    PositionReport:
      type: object
      additionalProperties: false
      required: [positions]
      properties:
        positions: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/ReportedPosition'}, description: The positions measured since the last report.}
        nextTask: {type: boolean, default: false, description: 'Whether to include the next task in the response. Default: false.'}
    ReportedPosition:
      type: object
      additionalProperties: false
      required: [point, at]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The courier's location.}
        at: {type: string, format: date-time, description: When the position was measured.}
    PositionReceipt:
      type: object
      required: [accepted, ignored]
      properties:
        accepted: {type: integer, format: int32, description: Number of accepted positions.}
        ignored: {type: integer, format: int32, description: Number of ignored positions.}
        nextTask: {$ref: '#/components/schemas/NextTask', description: 'The next task, if it was requested.'}
    NextTask:
      type: object
      required: [kind]
      properties:
        kind: {$ref: '#/components/schemas/TaskKind'}
        offer: {$ref: '#/components/schemas/CourierOffer', description: Present if `kind` is `offer`.}
        delivery: {$ref: '#/components/schemas/Delivery', description: Present unless `kind` is `none` or `offer`.}
        waitAt: {$ref: '#/components/schemas/WaitingPlace', description: 'Only if `kind` is `none`: a store to wait near, because orders are expected there and no courier is nearby. Absent if the courier is already well placed.'}
    TaskKind:
      type: string
      description: >-
        What the courier does next. `none`: there is no task. `offer`: respond to an offer. `bring_back`: return the
        bag to the store.
      enum: [none, offer, go_to_pickup, pick_up, go_to_dropoff, hand_over, bring_back]
    Trip:
      type: object
      required: [courierId, stops]
      properties:
        courierId: {type: string, format: uuid, description: The id of the courier.}
        stops: {type: array, items: {$ref: '#/components/schemas/TripStop'}, description: 'The remaining stops, in the planned order.'}
    TripStop:
      type: object
      required: [kind, point, arrivalEta, deliveries]
      properties:
        kind: {$ref: '#/components/schemas/TripStopKind'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the stop.}
        storeId: {type: string, format: uuid, description: Present for `pickup` and `bring_back` stops.}
        cell: {$ref: '#/components/schemas/DeliveryCell', description: 'The locker cell that the first bag goes into, without its codes.'}
        arrivalEta: {type: string, format: date-time, description: Estimated time of arrival at the stop.}
        deliveries: {type: array, minItems: 1, description: 'The deliveries to handle at this stop, in order.', items: {$ref: '#/components/schemas/TripDelivery'}}
    TripStopKind:
      type: string
      description: '`pickup`: collect bags at a store. `dropoff`: hand bags over. `bring_back`: return bags to a store.'
      enum: [pickup, dropoff, bring_back]
    TripDelivery:
      type: object
      required: [deliveryId, orderId, state, ready, readyAt, promiseAt]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        state: {$ref: '#/components/schemas/DeliveryState'}
        ready: {type: boolean, description: Whether the store has marked the bag as ready.}
        readyAt: {type: string, format: date-time, description: 'When the bag is expected to be ready, or when it became ready.'}
        promiseAt: {type: string, format: date-time, description: The delivery time promised to the buyer.}
        number: {type: integer, format: int32, minimum: 1, description: "The order's short number, which starts at 1 each day in each store. Absent for orders of earlier releases."}
    CourierOfferState:
      type: string
      description: >-
        The state of the offer. `open`: awaiting the courier's response. `withdrawn`: the offer was retracted.
      enum: [open, accepted, declined, expired, withdrawn]
    CourierOffer:
      type: object
      required: [offerId, deliveryId, orderId, courierId, state, attempt, storeId, pickup, dropoff, readyAt, promiseAt, pickupEta, dropoffEta, offeredAt, expiresAt]
      properties:
        offerId: {type: string, format: uuid, description: The id of the offer.}
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        courierId: {type: string, format: uuid, description: The id of the courier.}
        state: {$ref: '#/components/schemas/CourierOfferState'}
        attempt: {type: integer, format: int32, description: 1 for the first offer of the delivery.}
        storeId: {type: string, format: uuid, description: The store where the bag is picked up.}
        pickup: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        dropoff: {$ref: '#/components/schemas/GeoPoint', description: The location of the drop-off.}
        readyAt: {type: string, format: date-time, description: When the bag is expected to be ready.}
        promiseAt: {type: string, format: date-time, description: The delivery time promised to the buyer.}
        pickupEta: {type: string, format: date-time, description: Estimated time of arrival at the store.}
        dropoffEta: {type: string, format: date-time, description: Estimated time of arrival at the drop-off.}
        load: {$ref: '#/components/schemas/BagLoad', description: Absent if the load is unknown.}
        pay: {$ref: '#/components/schemas/Money', description: "The courier's pay for this delivery, in addition to the pay for the rest of the trip."}
        addedSeconds: {type: integer, format: int64, description: 'The time that this delivery adds to the trip, in seconds.'}
        addition: {$ref: '#/components/schemas/OfferAddition', description: Present if the delivery is added to the courier's current trip.}
        reason: {$ref: '#/components/schemas/CourierDeclineReason'}
        offeredAt: {type: string, format: date-time, description: When the offer was made.}
        expiresAt: {type: string, format: date-time, description: The deadline for the courier's response.}
        collect: {$ref: '#/components/schemas/Collection', description: The payment to collect at the door. Absent for a prepaid order.}
        keptOpen: {type: boolean, description: 'True if the offer stays open because no other courier can take the delivery. `expiresAt` then moves on, and the offer expires early once another courier can take it. Otherwise absent.'}
        answeredAt: {type: string, format: date-time, description: When the offer was answered or ended. Absent while it is open.}
        rideMetres: {type: integer, format: int32, description: 'The distance from the store to the drop-off, in metres: by bicycle on the street graph if the city has one, else the straight line. The courier tariff pays for this distance.'}
    OpenDelivery:
      type: object
      required: [deliveryId, storeId, pickup, dropoff, readyAt, promiseAt, pay]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        storeId: {type: string, format: uuid, description: The store where the bag is picked up.}
        pickup: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        dropoff: {$ref: '#/components/schemas/GeoPoint', description: The location of the drop-off.}
        readyAt: {type: string, format: date-time, description: 'When the bag is expected to be ready, or when it became ready.'}
        promiseAt: {type: string, format: date-time, description: The delivery time promised to the buyer.}
        pay: {$ref: '#/components/schemas/Money', description: The courier's pay for this delivery.}
        load: {$ref: '#/components/schemas/BagLoad', description: Absent if the load is unknown.}
        collect: {$ref: '#/components/schemas/Collection', description: The payment to collect at the door. Absent for a prepaid order.}
        rideMetres: {type: integer, format: int32, description: 'The distance from the store to the drop-off, in metres: by bicycle on the street graph if the city has one, else the straight line. The courier tariff pays for this distance.'}
    OpenDeliveryList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/OpenDelivery'}, description: The deliveries that the courier can take.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    DeliveryHandler:
      type: string
      description: '`store`: the store delivers the order itself, and `courierId` is a placeholder. Absent for a courier.'
      enum: [store]
    OfferAddition:
      type: object
      required: [deliveries]
      properties:
        deliveries: {type: array, items: {$ref: '#/components/schemas/OfferedBeside'}, description: The deliveries already on the trip.}
    OfferedBeside:
      type: object
      required: [deliveryId, dropoffEta]
      description: A delivery of the current trip, with its estimated times if the offer is accepted.
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        pickupEta: {type: string, format: date-time, description: Estimated pickup time. Absent if the courier already has the bag.}
        dropoffEta: {type: string, format: date-time, description: Estimated time of arrival at the drop-off.}
    CourierOfferPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CourierOffer'}, description: The offers on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    CourierOfferDecline:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/CourierDeclineReason'}
    CourierDeclineReason:
      type: string
      description: Why the courier declined the offer.
      enum: [too_far, too_heavy, too_busy, vehicle_broken, shift_ending, other]
    DeliveryState:
      type: string
      description: >-
        The state of the delivery. `pending`: no courier is assigned. `delivered`, `returned` and `cancelled` are
        final.
      enum: [pending, assigned, at_pickup, picked_up, at_dropoff, delivered, returning, returned, cancelled]
    Fault:
      type: string
      description: The responsible party.
      enum: [resident, platform, store, courier, carrier, nobody]
    DeliveryStopRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, enum: [order_cancelled, order_returned, changed_to_pickup, passed_on], description: 'How the order is about to end. `changed_to_pickup`: the buyer collects the order instead, and the delivery is stopped only if it has no carrier. `passed_on`: the order goes to another store; a response without `deliveryId` means that nothing was stopped yet.'}
        recallFault: {$ref: '#/components/schemas/Fault', description: 'If the courier has the bag, it is recalled at the fault of this party. Default: a bag in transit is not recalled.'}
    DeliveryStop:
      type: object
      required: [outcome]
      properties:
        outcome:
          type: string
          description: |-
            - `stopped`: the bag has not left the store, and no courier will pick it up.
            - `returning`: the courier is taking the bag back to the store.
            - `in_transit`: the courier has the bag and continues, because no recall was requested. For `changed_to_pickup`: the delivery has a carrier.
            - `ended`: the bag was handed over, put into a locker or returned, or no courier was found. The event that reports this ends the order.
          enum: [stopped, returning, in_transit, ended]
        deliveryId: {type: string, format: uuid, description: The delivery. Absent if it does not exist yet.}
        courierId: {type: string, format: uuid, description: The courier who has or had the bag. Absent before the pickup.}
        fleetId: {type: string, format: uuid, description: That courier's fleet. Absent if the courier has none.}
        handledBy: {$ref: '#/components/schemas/DeliveryHandler'}
        fault: {$ref: '#/components/schemas/Fault', description: The party at fault for the return. Present only with the outcome `returning`.}
    CollectMethod:
      type: string
      description: How the recipient pays at the door.
      enum: [cash, card_at_door]
    Collection:
      type: object
      additionalProperties: false
      required: [method, amount]
      properties:
        method: {$ref: '#/components/schemas/CollectMethod'}
        amount: {$ref: '#/components/schemas/Money', description: The amount that the recipient pays.}
    UnreachableChoice:
      type: string
      description: What the buyer chose for the case that the recipient cannot be reached.
      enum: [leave_at_door, return]
    HandOverProof:
      type: string
      description: How the courier proves the handover.
      enum: [recipient_code, photo, left_at_door, locker_cell]
    DeliveryProof:
      type: string
      description: How the handover was proved.
      enum: [recipient_code, photo, left_at_door, locker_cell]
    Delivery:
      type: object
      required: [deliveryId, orderId, storeId, state, pickup, readyAt, promiseAt, unreachable, attempt, createdAt, changedAt]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        storeId: {type: string, format: uuid, description: The store where the bag is picked up.}
        state: {$ref: '#/components/schemas/DeliveryState'}
        pickup: {$ref: '#/components/schemas/GeoPoint', description: The location of the store.}
        dropoff: {$ref: '#/components/schemas/GeoPoint', description: Shown to a store only while it is the carrier.}
        readyAt: {type: string, format: date-time, description: 'When the bag is expected to be ready, or when it became ready.'}
        ready: {type: boolean, description: Whether the store has marked the bag as ready.}
        promiseAt: {type: string, format: date-time, description: The delivery time promised to the buyer.}
        load: {$ref: '#/components/schemas/BagLoad', description: Absent if the load is unknown.}
        collect: {$ref: '#/components/schemas/Collection', description: The payment that the courier collects at the door.}
        cell: {$ref: '#/components/schemas/DeliveryCell', description: 'The destination locker cell, without its codes. Not shown to stores.'}
        unreachable: {$ref: '#/components/schemas/UnreachableChoice'}
        courierId: {type: string, format: uuid, description: The assigned courier. Absent while there is none.}
        fleetId: {type: string, format: uuid, description: 'The fleet of the assigned courier, if any.'}
        pickupEta: {type: string, format: date-time, description: Estimated time of arrival at the store.}
        dropoffEta: {type: string, format: date-time, description: Estimated time of arrival at the drop-off.}
        attempt: {type: integer, format: int32, description: Number of times that the delivery was assigned.}
        unreachableFrom: {type: string, format: date-time, description: The time from which the recipient may be reported as unreachable. Absent until the courier reports a position at the drop-off.}
        proof: {$ref: '#/components/schemas/DeliveryProof'}
        photoId: {type: string, format: uuid, description: The photo that documents the handover or the failure.}
        calledAt: {type: string, format: date-time, description: The time of the unanswered call to the recipient.}
        collected: {$ref: '#/components/schemas/Collection', description: The payment that the courier collected. Absent until then.}
        reason: {type: string, description: 'Why the delivery is returning, returned or cancelled.'}
        fault: {$ref: '#/components/schemas/Fault', description: The party responsible for a return or cancellation.}
        createdAt: {type: string, format: date-time, description: When the delivery was created.}
        changedAt: {type: string, format: date-time, description: When the delivery last changed.}
        number: {type: integer, format: int32, minimum: 1, description: "The order's short number, which starts at 1 each day in each store. Absent for orders of earlier releases."}
        ageRestricted: {type: boolean, description: 'True if the bag has goods with an age limit, such as alcohol or tobacco. The courier must check the recipient''s age, and only the recipient''s code is accepted as proof. Otherwise absent.'}
        ageChecked: {type: boolean, description: True if the courier reported an age check at the handover. Otherwise absent.}
        items: {type: array, items: {$ref: '#/components/schemas/BagItem'}, description: 'The contents of the bag. Empty once the delivery has ended, and for orders of earlier releases.'}
        courierName: {type: string, description: The assigned courier's name. Shown only to the store and operators. Absent if the store delivers.}
        handledBy: {$ref: '#/components/schemas/DeliveryHandler'}
        ownDelivery: {type: string, enum: [optional, always], description: "The store's setting when it accepted the order. Absent if the store may not deliver this order."}
        anonymousCounterOrder: {type: boolean, description: 'True for an entered order, and a counter order that has neither a platform nor a resident, whose recipient code the store may read. Otherwise absent.'}
        cardPossible: {type: boolean, description: 'True if the payment in `collect` may be made by card. It may always be made in cash. Otherwise absent.'}
        correctableUntil: {type: string, format: date-time, description: 'Until when the carrier can undo the last step, or correct the payment. Absent if there is nothing to correct.'}
        resumable: {type: boolean, description: "True while a returning bag can still be handed over with the recipient's code, because its order is open. Otherwise absent."}
        canSendAgain: {type: boolean, description: 'True while the store can call `sendBagAgain`. Otherwise absent.'}
        courierOverdueAt: {type: string, format: date-time, description: 'When a packed bag has waited too long for a courier to be found or to arrive. From then on, any store can take the delivery over. Absent unless it waits for one.'}
        courierNearby: {type: boolean, description: 'True if the assigned courier is within 150 m of the store, and has not reported arriving. Shown only to the store and operators. Otherwise absent.'}
        previousDeliveryId: {type: string, format: uuid, description: "The order's ended delivery that this one replaces, for a second trip or another store."}
        nextDeliveryId: {type: string, format: uuid, description: The delivery with which a returned bag went out again.}
        rideMetres: {type: integer, format: int32, description: 'The distance from the store to the drop-off, in metres: by bicycle on the street graph if the city has one, else the straight line. The courier tariff pays for this distance. Present with `dropoff`, except in a next task and in the responses that assign the delivery.'}
    BagItem:
      type: object
      required: [sku, quantity]
      properties:
        sku: {type: string, description: The item's SKU.}
        name: {type: string, description: The display name of the item.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        category: {type: string, description: The item's category at the store.}
        quantity: {type: integer, format: int32, description: The number of units in the bag.}
        weightGrams: {type: integer, format: int32, description: 'The weight in grams, for an item that is sold by weight.'}
    DeliveryCell:
      type: object
      required: [holdId, facilityId, facilityName, cell, point]
      properties:
        holdId: {type: string, format: uuid, description: The id of the cell's hold in booking-service.}
        facilityId: {type: string, format: uuid, description: The id of the locker.}
        facilityName: {type: string, description: The name of the locker.}
        facilitySecondName: {type: string, description: The locker's name in a second language.}
        cell: {type: string, description: The label on the cell's door.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the locker.}
        openedAt: {type: string, format: date-time, description: When the cell was opened to deposit the bag.}
        code: {type: string, description: The code that opens the cell at the locker's keypad.}
        offlineCode: {type: string, description: A code that the lock verifies without a connection.}
    CellOpeningWish:
      type: object
      additionalProperties: false
      properties:
        byOfflineCode: {type: boolean, default: false, description: 'Whether the cell was opened with the offline code. Default: false.'}
    DeliveryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Delivery'}, description: The deliveries on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    DeliveryHistory:
      type: object
      required: [deliveryId, changes]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        changes: {type: array, items: {$ref: '#/components/schemas/DeliveryChange'}, description: 'The changes of the delivery, oldest first.'}
    DeliveryChange:
      type: object
      required: [sequence, state, at, actor]
      properties:
        sequence: {type: integer, format: int64, description: The number of the change within the delivery. A later change has a higher number.}
        state: {$ref: '#/components/schemas/DeliveryState', description: The state of the delivery after the change.}
        at: {type: string, format: date-time, description: When the change happened.}
        actor: {type: string, description: 'A party (`courier:ID`, `store:ID`, …), `operator`, or a service.'}
        reason: {type: string, description: 'The reason for the change, if it has one.'}
        note: {type: string, description: The reason that was given for a correction. Shown only to operators.}
    DeliveryRecipient:
      type: object
      required: [point]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the drop-off.}
        details: {$ref: '#/components/schemas/RecipientDetails', description: 'The recipient''s contact details, if they are available.'}
    RecipientDetails:
      type: object
      required: [name, phone, address]
      properties:
        name: {type: string, description: The recipient's name.}
        phone: {type: string, description: 'The recipient''s phone number, in E.164 format.'}
        address: {type: string, description: The delivery address.}
        note: {type: string, description: The buyer's note for the courier.}
    Withdrawal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/WithdrawalReason'}
    WithdrawalReason:
      type: string
      description: Why the courier withdraws from the delivery.
      enum: [vehicle_broken, store_takes_too_long, accident, unwell, other]
    Arrival:
      type: object
      additionalProperties: false
      properties:
        happenedAt: {type: string, format: date-time, description: 'Time of an action done offline, at most 24 hours ago. Default: now.'}
    PickUp:
      type: object
      additionalProperties: false
      required: [bagCode]
      properties:
        bagCode: {$ref: '#/components/schemas/Code', description: The six-digit bag code that the store shows to the courier.}
        happenedAt: {type: string, format: date-time, description: 'Time of an action done offline, at most 24 hours ago. Default: now.'}
    Code:
      type: string
      pattern: '^\d{6}$'
      description: Six digits.
    HandOver:
      type: object
      additionalProperties: false
      required: [proof]
      properties:
        proof: {$ref: '#/components/schemas/HandOverProof'}
        recipientCode: {$ref: '#/components/schemas/Code', description: "The recipient's code, for the proof `recipient_code`."}
        photoId: {type: string, format: uuid, description: 'The photo, for the proofs `photo` and `left_at_door`.'}
        collected: {$ref: '#/components/schemas/Collection', description: 'The payment as it was really made, if one is due.'}
        happenedAt: {type: string, format: date-time, description: 'Time of an action done offline, at most 24 hours ago. Default: now.'}
        ageChecked: {type: boolean, description: "Whether the courier has checked the recipient's age. Age-restricted goods need `true`, or the request is rejected with `age_not_checked`. Default: false."}
    Failure:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/FailureReason'}
        photoId: {type: string, format: uuid, description: A photo taken at the door.}
        calledAt: {type: string, format: date-time, description: 'The time of the last call to the recipient, as recorded by the phone.'}
        ownFault: {type: boolean, default: false, description: "Whether the courier gives up and accepts responsibility, although the conditions for the recipient's fault are not met. Default: false."}
        happenedAt: {type: string, format: date-time, description: 'Time of an action done offline, at most 24 hours ago. Default: now.'}
    FailureReason:
      type: string
      description: |-
        Why the delivery failed. The resident is at fault for `recipient_unreachable`, `recipient_refused`, `wrong_address` and `cannot_pay`, which must be reported from the door; for a locker cell, no party is at fault. The courier is at fault for `goods_damaged` and `vehicle_broken`.
      enum: [recipient_unreachable, recipient_refused, wrong_address, cannot_pay, goods_damaged, vehicle_broken]
    StepUndo:
      type: object
      additionalProperties: false
      required: [state]
      properties:
        state: {type: string, enum: [at_pickup, picked_up, at_dropoff, returning], description: The state that the wrong step led to.}
        changedAt: {type: string, format: date-time, description: "The delivery's `changedAt` in that state. If the carrier has taken the step again since, nothing is undone. Default: the latest such step."}
        note: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\u0000]*$', description: 'The reason for the correction. Required from operators, and shown only to them.'}
    PaymentCorrection:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {$ref: '#/components/schemas/CollectMethod', description: How the recipient really paid.}
        note: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\u0000]*$', description: 'The reason for the correction. Required from operators, and shown only to them.'}
    BagReturn:
      type: object
      additionalProperties: false
      properties:
        bagCode: {$ref: '#/components/schemas/Code', description: The bag code. Required from couriers.}
        happenedAt: {type: string, format: date-time, description: 'Time of an action done offline, at most 24 hours ago. Default: now.'}
    HandOverCode:
      type: object
      required: [code, locked, wrongTries]
      properties:
        code: {$ref: '#/components/schemas/Code', description: The six-digit code that the courier must enter.}
        locked: {type: boolean, description: Whether too many wrong attempts have locked the code.}
        wrongTries: {type: integer, format: int32, description: Number of wrong attempts to enter the code.}
        courierPhone: {type: string, description: "The courier's phone number, in E.164 format. Only with the recipient's code, while a courier is returning the bag and can still hand it over."}
    ReissuedCode:
      type: object
      required: [locked, wrongTries]
      properties:
        locked: {type: boolean, description: Whether too many wrong attempts have locked the new code.}
        wrongTries: {type: integer, format: int32, description: Number of wrong attempts to enter the new code.}
    Photo:
      type: object
      required: [photoId, contentType, bytes, uploadedAt, link, linkExpiresAt]
      properties:
        photoId: {type: string, format: uuid, description: The id of the photo.}
        contentType: {type: string, description: 'image/jpeg, image/png or image/webp.'}
        bytes: {type: integer, format: int64, description: File size in bytes.}
        uploadedAt: {type: string, format: date-time, description: When the photo was uploaded.}
        uploadedBy: {type: string, description: 'The key of the caller who uploaded a shared photo. Shown only to the role `service`.'}
        link: {type: string, format: uri-reference, description: A path of this API or a URL of the object store. The link needs no token.}
        linkExpiresAt: {type: string, format: date-time, description: When `link` stops working. Request the photo again for a new link.}
    IncidentState:
      type: string
      description: '`open`: awaiting a decision. `resolved`: the incident is closed.'
      enum: [open, resolved]
    IncidentReason:
      type: string
      enum: [courier_silent, overdue, not_seen_at_door]
      description: |-
        `courier_silent`: the courier has reported nothing for 10 minutes, counted from the planned arrival at the earliest. `overdue`: the bag is still in transit 60 minutes after it was due. `not_seen_at_door`: the courier cannot hand over, and the reported positions are not at the door.
    IncidentDecision:
      type: string
      description: >-
        `keep_going`: the courier continues. `bring_back`: the bag returns to the store. `declare_lost`: the bag is
        written off as lost.
      enum: [keep_going, bring_back, declare_lost]
    Incident:
      type: object
      required: [incidentId, deliveryId, orderId, courierId, reason, state, raisedAt]
      properties:
        incidentId: {type: string, format: uuid, description: The id of the incident.}
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        courierId: {type: string, format: uuid, description: The id of the courier.}
        reason: {$ref: '#/components/schemas/IncidentReason'}
        state: {$ref: '#/components/schemas/IncidentState'}
        decision: {$ref: '#/components/schemas/IncidentDecision'}
        note: {type: string, description: The note that was given with the decision.}
        raisedAt: {type: string, format: date-time, description: When the incident was raised.}
        resolvedAt: {type: string, format: date-time, description: When the incident was resolved. Absent while it is open.}
    IncidentPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Incident'}, description: The incidents on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    IncidentResolution:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {$ref: '#/components/schemas/IncidentDecision'}
        fault: {$ref: '#/components/schemas/Fault', description: 'The party at fault. Required with `bring_back`.'}
        note: {type: string, maxLength: 500, description: 'An explanation of the decision, stored with the incident.'}
    EarningKind:
      type: string
      description: >-
        `delivered`, `returned`: the courier's pay for a delivery that ended in that state. `cash_collected`: cash
        that the courier received at the door.
      enum: [delivered, returned, cash_collected]
    Earning:
      type: object
      required: [entryId, deliveryId, kind, amount, at]
      properties:
        entryId: {type: string, format: uuid, description: The id of the entry.}
        deliveryId: {type: string, format: uuid, description: The id of the delivery.}
        kind: {$ref: '#/components/schemas/EarningKind'}
        amount: {$ref: '#/components/schemas/Money', description: 'The pay or, for `cash_collected`, the cash received.'}
        at: {type: string, format: date-time, description: When the entry was recorded.}
    Earnings:
      type: object
      required: [courierId, day, earned, cashHeld, entries]
      properties:
        courierId: {type: string, format: uuid, description: The id of the courier.}
        day: {type: string, format: date, description: The day that the entries belong to.}
        earned: {$ref: '#/components/schemas/Money', description: The courier's total pay for the day.}
        cashHeld: {$ref: '#/components/schemas/Money', description: The total cash that the courier collected on that day.}
        entries: {type: array, items: {$ref: '#/components/schemas/Earning'}, description: The entries of the day.}
    SupplyArea:
      type: object
      required: [area, centre, freeCouriers, expectedArrivalSeconds, at]
      properties:
        area: {type: string, description: Geohash of six characters.}
        centre: {$ref: '#/components/schemas/GeoPoint', description: The centre of the area.}
        freeCouriers: {type: integer, format: int32, description: 'Number of idle on-shift couriers in the area. Spare capacity on a trip is not counted, because what can be added depends on the current load.'}
        expectedArrivalSeconds: {type: integer, format: int64, description: 'The expected time until the first free courier reaches the centre of the area, in seconds.'}
        at: {type: string, format: date-time, description: When the figures were calculated.}
    Supply:
      type: object
      required: [areas]
      properties:
        areas: {type: array, items: {$ref: '#/components/schemas/SupplyArea'}, description: The courier supply of each area.}
        couriersOnShift: {type: integer, format: int32, description: 'Number of couriers on shift in the city, with or without a recent position. A shift does not count after its planned end, or after 8 hours without contact.'}
        hasCouriers: {type: boolean, description: 'Whether the city has any courier who is not retired, on shift or not.'}
    CourierTariffTerms:
      type: object
      additionalProperties: false
      required: [currency, base, baseMetres, perKilometre]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The currency of the city, ISO 4217. All amounts are in its minor units.'}
        base: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: 'The pay up to `baseMetres`.'}
        baseMetres: {type: integer, format: int64, minimum: 0, maximum: 1000000, description: 'The distance from the store that `base` covers, in metres: on the street graph if the city has one, else the straight line.'}
        perKilometre: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: Added for each further kilometre or part of one.}
    CourierTariff:
      type: object
      required: [terms, version, source, settingsChanged]
      properties:
        terms: {$ref: '#/components/schemas/CourierTariffTerms', description: The terms that apply now.}
        version: {type: integer, format: int32, description: 'The number of saved changes; also the `ETag`.'}
        source:
          type: string
          description: '`settings`: the settings `yike.dispatch.pay` apply. `saved`: the terms that an operator saved apply.'
          enum: [settings, saved]
        settingsChanged: {type: boolean, description: 'The settings were changed after the last save. That change has no effect.'}
        changedBy: {type: string, description: 'The user or client that saved the terms; only with `source: saved`.'}
        changedAt: {type: string, format: date-time, description: 'Only with `source: saved`.'}
    CourierTariffChange:
      type: object
      required: [version, changedBy, changedAt, before, after]
      properties:
        version: {type: integer, format: int32, description: The tariff version that this change created.}
        changedBy: {type: string, description: The user or client that saved the terms.}
        changedAt: {type: string, format: date-time, description: When the change was saved.}
        before: {$ref: '#/components/schemas/CourierTariffTerms', description: The terms before the change.}
        after: {$ref: '#/components/schemas/CourierTariffTerms', description: The terms after the change.}
    CourierTariffChangePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CourierTariffChange'}, description: The changes on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    TableReading: {$ref: 'common.yaml#/components/schemas/TableReading'}
    TableColumn: {$ref: 'common.yaml#/components/schemas/TableColumn'}
    TableSampleRow: {$ref: 'common.yaml#/components/schemas/TableSampleRow'}
    TableSkippedRow: {$ref: 'common.yaml#/components/schemas/TableSkippedRow'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
