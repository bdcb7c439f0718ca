openapi: 3.1.0
info:
  title: Yike dispatch-service
  version: 1.0.0
  summary: Couriers, their shifts and positions, deliveries and who brings them, proof, incidents and earnings.
  description: |
    A delivery begins when its order is accepted by a store, and runs beside the preparation. Couriers on shift are offered
    one task at a time; they accept, decline or let it lapse. The bag is taken over and handed over by code.

    | caller | sees |
    |---|---|
    | `courier:ID` | its own shift, offers, deliveries and earnings |
    | `fleet:ID` | those of its couriers, and acts for them |
    | `store:ID` | deliveries from that store, and their bag codes |
    | `platform:ID`, `resident:ID` | deliveries of their orders, and their recipient codes |
    | operator | everything |

    A missing role is answered with 403, another's thing with 404, as if it did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Couriers
    description: Registration, shifts, positions, the next task.
  - name: CourierOffers
    description: What a courier is offered; it lapses after 20 seconds.
  - name: Trips
    description: All that a courier still has to do, in its order.
  - name: Deliveries
    description: A delivery's life, from the store's acceptance to the hand-over.
  - name: Codes
    description: The store shows the bag code, the recipient shows the recipient code. Never in events or logs.
  - name: Positions
    description: Where a bag is on its way.
  - name: Photos
    description: Proof by photo, kept in the object store, read through links that expire.
  - name: SharedPhotos
    description: Photos for things of all services, e.g. a damage, a pickup, an item of a store.
  - name: Incidents
    description: What an operator must decide.
  - name: Earnings
    description: What a courier earned on a day, row by row.
  - name: Supply
    description: Free couriers and their expected arrival per area.
  - name: Residents
    description: What other services ask of a resident who wants to see what is known.
  - name: CourierTariffs
    description: What couriers are paid for a delivery.
paths:
  /v1/couriers:
    post:
      tags: [Couriers]
      operationId: registerCourier
      summary: Register a courier
      description: >-
        Roles `fleet` (the courier joins the caller's fleet; `fleetId` must be its own when given), `operator` and
        `service` (for an application that an operator confirmed). A client or
        user with the party `courier:ID` is then made in identity-service.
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
          description: Registered, off shift.
          headers:
            Location: {description: Where the courier can be read., schema: {type: string}}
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
      summary: List couriers, newest first
      description: Operators see all, a fleet its own, a courier itself.
      parameters:
        - name: fleetId
          in: query
          description: Only of this fleet.
          schema: {type: string, format: uuid}
        - name: onShift
          in: query
          description: Only those on shift, or only those off shift.
          schema: {type: boolean}
        - name: retired
          in: query
          description: Those who have left, instead of those who have not.
          schema: {type: boolean, default: false}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read a courier with shift and position
      description: >-
        A position older than 2 minutes is none. Role `service` may read any courier, without phone number and position: whose they are.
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
      summary: Edit a courier
      description: >-
        Replaces name, phone and capacity; without `phone` there is none any more, and without `vehicle` or `coolBox` they stay as they are. By the courier, its fleet or an operator. With `retired` the courier has left: the shift ends, no other
        begins, and lists leave them out, until they come back by another edit.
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
          description: Edited.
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
      summary: Start the shift
      description: >-
        From now on the courier is offered tasks, as long as positions arrive. On shift already, nothing changes but `shiftEndsAt`, where `until` is said.
      parameters:
        - name: until
          in: query
          description: 'When the shift is planned to end: the courier is sent for nothing that is fetched later.'
          schema: {type: string, format: date-time}
      responses:
        '200':
          description: On shift.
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
      summary: End the shift
      description: >-
        Refused while the courier has a delivery under way: finish it or withdraw from it first. An open offer counts as declined.
        Off shift already, the answer is the same again.
      responses:
        '200':
          description: Off shift.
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
      description: >-
        A batch in any order; the newest counts. Positions older than the one known, older than 2 minutes, more than
        one minute ahead, or nearer to a pole than latitude 85.05 are counted as ignored. After a dead spot, send all positions of it before what was done there: they show that the
        courier was at the door. With `nextTask` the answer says what to do next, which spares a call.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PositionReport'}
            example: {positions: [{point: {lat: 31.2304, lng: 121.4737}, at: '2026-11-23T10:00:00Z'}]}
      responses:
        '200':
          description: Taken in.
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
      summary: What to do next
      description: >-
        One task at a time: answer an offer, go to a pickup, pick up, go to a drop-off, hand over, bring back. With `waitSeconds` the answer
        waits until there is a task or the time is over; then `kind` is `none`. An open offer comes before everything else, then the first stop of the trip.
      parameters:
        - name: waitSeconds
          in: query
          description: Long poll.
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
      summary: The stops that a courier has before them
      description: >-
        A courier may carry several deliveries in one trip. The stops stand in the order in which they are to be visited; the first is where the next task
        is. Each delivery is picked up before it is dropped off; a bag whose store is late comes behind the others. Times are worked out from where the
        courier was last. Arriving, picking up and handing over are told per delivery, in any order the courier finds better.
      responses:
        '200':
          description: The stops; none when there is nothing to do. What is offered and not yet accepted is no part of it.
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
      summary: Earnings of a courier on a day
      description: >-
        Ledger rows, oldest first. `earned` is what the courier is owed for the day; `cashHeld` what the courier collected at doors and hands in.
        The day is the city's (`yike.dispatch.time-zone`).
      parameters:
        - name: day
          in: query
          required: true
          description: The day in the city's time zone.
          schema: {type: string, format: date}
          example: '2026-11-23'
      responses:
        '200':
          description: The day's rows and their sums.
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
  /v1/courier-offers:
    get:
      tags: [CourierOffers]
      operationId: listCourierOffers
      summary: List offers, newest first
      description: A courier sees its own, a fleet those of its couriers, an operator all.
      parameters:
        - name: courierId
          in: query
          description: Only to this courier.
          schema: {type: string, format: uuid}
        - name: deliveryId
          in: query
          description: Only for this delivery.
          schema: {type: string, format: uuid}
        - name: state
          in: query
          description: Only in this state.
          schema: {$ref: '#/components/schemas/CourierOfferState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read an offer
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
      summary: Accept an offer
      description: Accepted by the same courier already, the answer is the same again.
      responses:
        '200':
          description: The delivery is the courier's.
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
      summary: Decline an offer
      description: The delivery is offered to others. Declined already, the answer is the same again.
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
      summary: List deliveries, newest first
      description: Those the caller may see.
      parameters:
        - name: orderId
          in: query
          description: Of this order (at most one).
          schema: {type: string, format: uuid}
        - name: courierId
          in: query
          description: Only of this courier.
          schema: {type: string, format: uuid}
        - name: storeId
          in: query
          description: Only from this store.
          schema: {type: string, format: uuid}
        - name: state
          in: query
          description: Only in this state.
          schema: {$ref: '#/components/schemas/DeliveryState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read a delivery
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
      summary: What happened to a delivery, oldest first
      description: Every change with its time, actor and reason.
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
      summary: Who receives it
      description: >-
        For the courier (or its fleet) while the delivery is the courier's. `details` is absent while order-service cannot be asked; the point is always there.
      responses:
        '200':
          description: Where, and to whom if known.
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
      summary: Where the bag is
      description: >-
        From the pickup to the hand-over, and no longer. For services, which show it to the buyer, operators and the courier's fleet.
      responses:
        '200':
          description: When it is expected, and where it is if that is known.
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
          description: '`not_on_the_way`: no courier has the bag yet, or it is handed over, or goes back.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_on_the_way', title: The bag is not on its way, status: 409, code: not_on_the_way}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/deliveries/{deliveryId}/cell:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDeliveryCell
      summary: The locker cell it goes to
      description: >-
        For the courier (or its fleet) who has the bag. `code` opens the cell at the locker's keypad; a door that falls shut before the bag is in, it opens again for five minutes. `code` and `offlineCode`, which the lock knows by itself, are absent while booking-service cannot be asked.
      responses:
        '200':
          description: Which one, and with its code if known.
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
      summary: Open the locker cell from afar
      description: >-
        By the courier (or its fleet) who has the bag; asked again within five minutes, it opens again. Once the bag is in, hand over with `proof: locker_cell`; five minutes after the opening it counts as handed over. 503 while nobody can reach the lock: open it with `offlineCode`, and say so with `byOfflineCode`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellOpeningWish'}
            example: {byOfflineCode: false}
      responses:
        '200':
          description: Open.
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
      summary: Withdraw before the pickup
      description: >-
        The delivery is offered to others. By the courier, or its fleet. Repeated by the same caller, the answer is the same again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Withdrawal'}
            example: {reason: vehicle_broken}
      responses:
        '200':
          description: The delivery as it is now.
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
      summary: Arrive at the store
      description: >-
        By the courier, or its fleet. Repeated by the same caller, the answer is the same again. What a page tells after a dead spot, here and in the steps that follow, counts at
        `happenedAt`.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Arrival'}
            example: {happenedAt: '2026-11-23T10:11:30Z'}
      responses:
        '200':
          description: The delivery as it is now.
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
      summary: Take over the bag
      description: >-
        The courier enters the bag code that the store shows. Five wrong tries lock it; the store or an operator issues another. By the courier, or its fleet. Repeated by the same caller, the answer is the same again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickUp'}
            example: {bagCode: '493120'}
      responses:
        '200':
          description: The delivery as it is now.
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
      summary: Arrive at the drop-off
      description: >-
        By the courier, or its fleet. Repeated by the same caller, the answer is the same again.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Arrival'}
            example: {happenedAt: '2026-11-23T10:11:30Z'}
      responses:
        '200':
          description: The delivery as it is now.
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
      summary: Hand the bag over
      description: >-
        By the code that the recipient shows. Where leaving it at the door was chosen when ordering (`unreachable: leave_at_door`), a photo will do when the recipient has no code at hand, or the bag is left at the door with a photo if nothing is to be collected. With a photo, the courier's positions show them within 150 m of the door; else it is `not_seen_at_door` and an operator is asked. Before the window that the buyer chose, only the code will do (`too_early`). For a locker cell, `locker_cell` says that the bag is in. Elsewhere no photo replaces the code, also after wrong ones: the recipient reads it, or the store issues another. What is to be collected must be collected in full. By the courier, or its fleet. Repeated by the same caller, the answer is the same again; another hand-over of a bag that is gone is `delivery_state`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandOver'}
            example: {proof: recipient_code, recipientCode: '118264', collected: {method: cash, amount: {amount: 1700, currency: CNY}}}
      responses:
        '200':
          description: The delivery as it is now.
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
      summary: Give up handing over
      description: >-
        The bag goes back to the store (`returning`), and `fault` says who answers for it. By the courier, or its fleet. Repeated by the same caller, the answer is the same again.


        The recipient answers for it only from the door, whatever the reason: the courier has arrived (`at_dropoff`), their positions show them within 150 m of it, they have
        waited for 5 minutes, and until 5 minutes after the window began that the buyer chose (`unreachableFrom` of the delivery says until when) and give a photo or a call since the arrival. `recipient_unreachable` is refused where leaving
        the bag at the door was chosen and is possible. For a locker cell nobody answers, and being there is enough. Whose positions show them elsewhere, since the pin of the address is wrong or the phone has no reception, is told
        `not_seen_at_door`: an operator is asked, and decides by the incident. With `ownFault` a courier gives up at once and answers for it. An operator's word needs none of this.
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
          description: The delivery as it is now.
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
      summary: Give the bag back to the store
      description: >-
        By the courier with the bag code, which was issued anew for the way back and which the store shows; or by the store or an operator, who need none. Repeated by the same caller, the answer is the same again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BagReturn'}
            example: {bagCode: '702215'}
      responses:
        '200':
          description: The delivery as it is now.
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
  /v1/deliveries/{deliveryId}/bag-code:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Codes]
      operationId: getBagCode
      summary: Read the bag code
      description: For the store of the delivery, and operators.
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
      summary: Issue another bag code
      description: For the store of the delivery, and operators. The one before is void.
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
      summary: Read the recipient code
      description: >-
        For the platform or resident of the order, and operators; for the store where the order was taken at its counter and is neither a platform's nor a resident's.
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
      summary: Issue another recipient code
      description: >-
        For the store of the delivery, and operators. The code is not in the answer: only the platform, the resident and operators read it.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: Issued.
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
      summary: Upload a photo
      description: >-
        By the courier (or its fleet) while the delivery is under way. JPEG, PNG or WebP, told from its first bytes and not from the header; at most
        5 MiB and ten per delivery. What the phone wrote beside the picture (place, time, device, a preview, a film) is taken out before it is kept; pixels and
        orientation stay as they are. The same picture again is the same photo.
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
          description: Kept.
          headers:
            Location: {description: Where the photo can be read., schema: {type: string}}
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
      summary: Read a photo's link
      description: >-
        For whoever sees the delivery. Each answer has a fresh link that expires after 10 minutes; it leads to this API or to the object
        store, as the installation is set up.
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
      summary: Read a photo
      description: >-
        The target of the links: the signature is the permission, no token is needed. A wrong or expired signature is answered as if there were no photo.
      security: []
      parameters:
        - name: expires
          in: query
          required: true
          description: Seconds since 1970, part of what is signed.
          schema: {type: integer, format: int64, minimum: 0, maximum: 99999999999}
        - name: signature
          in: query
          required: true
          description: Made by the service.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{43}$'}
      responses:
        '200':
          description: The bytes.
          headers:
            Cache-Control: {description: 'private, and no longer than the link lives.', schema: {type: string}}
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
      summary: Upload a photo for a thing of any service
      description: |
        For everybody with a login. The answer's `photoId` is then named where the photo belongs, e.g. in a report of a damage. Photos of a delivery go to
        `/v1/deliveries/{deliveryId}/photos`.

        ```
        curl -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/octet-stream' --data-binary @door.jpg "$GATEWAY/v1/photos"
        ```

        JPEG, PNG or WebP, told from its first bytes and not from the header; at most 5 MiB, and 500 a day from one caller. What the phone wrote beside the picture (place, time, device, a
        preview, a film) is taken out; pixels and orientation stay. The same picture again is the same photo. A photo is kept for 180 days after it was last read, and of a resident who is
        forgotten no longer.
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
          description: Kept.
          headers:
            Location: {description: Where the photo can be read., schema: {type: string}}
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
      summary: Read the link of such a photo
      description: >-
        For everybody with a login who names its id, which nobody can guess and which is told only to those who see the thing that it belongs to. The link expires after 10 minutes.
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
      summary: Read such a photo
      description: >-
        The target of the links, as for photos of deliveries.
      security: []
      parameters:
        - name: expires
          in: query
          required: true
          description: Seconds since 1970, part of what is signed.
          schema: {type: integer, format: int64, minimum: 0, maximum: 99999999999}
        - name: signature
          in: query
          required: true
          description: Made by the service.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{43}$'}
      responses:
        '200':
          description: The bytes.
          headers:
            Cache-Control: {description: 'private, and no longer than the link lives.', schema: {type: string}}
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
      summary: List incidents, newest first
      description: Operators see all, a fleet those of its couriers.
      parameters:
        - name: state
          in: query
          description: Only in this state.
          schema: {$ref: '#/components/schemas/IncidentState'}
        - name: deliveryId
          in: query
          description: Only of this delivery.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Read an incident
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
      summary: Decide an incident
      description: >-
        Operators only. `keep_going`: the courier was reached, the silence is counted anew. `bring_back`: the delivery is `returning`, at the fault of whom the operator names.
        `declare_lost`: the bag is written off, the delivery is `returned` with fault courier. Decided the same way already, the answer is the same again.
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
  /v1/residents/{residentId}/record:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Read all that is known of a resident
      description: >-
        Internal, role `service`; the gateway does not route it. In plain words, for the file that residents get of themselves: their deliveries, with where they went, what
        happened, and their photos as paths of this API.
      responses:
        '200':
          description: What is known; an empty section of somebody to whom nothing was ever brought.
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
      summary: Free couriers per area
      description: >-
        Roles `service` and `operator`. An area is a geohash of six characters (about 1.2 × 0.6 km); listed are those with a courier on shift whose position is fresh, and
        their neighbours. A silent feed (`areas` empty) says nothing about supply.
      responses:
        '200':
          description: The areas.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Supply'}
              example: {areas: [{area: wtw3sm, centre: {lat: 31.2286, lng: 121.4703, datum: wgs84}, freeCouriers: 2, expectedArrivalSeconds: 140, at: '2026-11-23T10:00:00Z'}]}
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
          description: A page.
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
    CourierId: {name: courierId, in: path, required: true, description: The courier., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2c01}
    OfferId: {name: offerId, in: path, required: true, description: The offer., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2f01}
    DeliveryId: {name: deliveryId, in: path, required: true, description: The delivery., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2d01}
    PhotoId: {name: photoId, in: path, required: true, description: The photo., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a01}
    ResidentId: {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2701}
    IncidentId: {name: incidentId, in: path, required: true, description: The incident., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01}
  responses:
    KeyInProgress:
      description: >-
        The first call with this key is in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first call with this key is in progress, status: 409, code: idempotency_key_in_progress}
    KeyReused:
      description: >-
        The key was used with another body (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used with another body, status: 422, code: idempotency_key_reused}
    RegistrationRefused:
      description: >-
        `fleet_not_yours`: a fleet registers for itself only; `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:fleet_not_yours', title: A fleet registers couriers for itself only, status: 422, code: fleet_not_yours}
    ReissueConflict:
      description: >-
        `delivery_state`: the code is of no use any more; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_state', title: Not possible in this state of the delivery, status: 409, code: delivery_state}
    ShiftConflict:
      description: >-
        `delivery_under_way`: the courier has a delivery.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_under_way', title: The courier has a delivery under way, status: 409, code: delivery_under_way}
    Retired:
      description: >-
        `courier_retired`: the courier has left.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:courier_retired', title: The courier has left, status: 409, code: courier_retired}
    Stale:
      description: It was edited since (`stale`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: It was edited meanwhile, status: 412, code: stale}
    HappenedAtInvalid:
      description: >-
        `happened_at_invalid`: more than 24 hours ago, before what was done before it, or in the future. Two minutes by which a phone's clock is off are no fault.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:happened_at_invalid', title: It cannot have happened then, status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
    NotOnShift:
      description: >-
        `not_on_shift`: positions are taken from couriers on shift only.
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
          example: {type: 'urn:yike:problem:offer_expired', title: The offer has lapsed, status: 409, code: offer_expired}
    CellConflict:
      description: >-
        `delivery_state`: the courier does not have the bag. `no_cell`: it goes to a door, or the cell is not to be opened any more. `cell_does_not_open`: there is no lock that can be reached from afar, or it refuses; use the code.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            delivery_state:
              value: {type: 'urn:yike:problem:delivery_state', title: Not possible in this state of the delivery, status: 409, code: delivery_state}
            no_cell:
              value: {type: 'urn:yike:problem:no_cell', title: It does not go to a cell, status: 409, code: no_cell}
            cell_does_not_open:
              value: {type: 'urn:yike:problem:cell_does_not_open', title: The cell does not open from afar, status: 409, code: cell_does_not_open}
    DeliveryConflict:
      description: >-
        `delivery_state`: not possible in this state of the delivery.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:delivery_state', title: Not possible in this state of the delivery, status: 409, code: delivery_state}
    CodeConflict:
      description: >-
        `delivery_state`: not possible in this state; `code_locked`: five wrong tries, another must be issued.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: The code is locked, status: 409, code: code_locked}
    HandOverConflict:
      description: >-
        `delivery_state`: not possible in this state; `code_locked`: five wrong tries, another must be issued; `not_seen_at_door`: with a photo only; the courier's
        positions do not show them there, and an operator has been asked. `too_early`: with a photo only; the window that the buyer chose has not begun; `Retry-After` and `detail` say when.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:code_locked', title: The code is locked, status: 409, code: code_locked}
    WrongCode:
      description: >-
        `wrong_code`; the try is counted, but for a bag that is picked up or returned already. `code_required`: the courier must enter the bag code. `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:wrong_code', title: The code is wrong, status: 422, code: wrong_code}
    HandOverRefused:
      description: >-
        `wrong_code` (the try is counted), `code_required` (also for a `photo` where the bag may not be left at the door), `photo_required`, `photo_unknown`, `leaving_at_door_not_chosen`, `must_be_collected` (the full amount, by the method of the order), `nothing_to_collect`, `cell_not_opened`, `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:must_be_collected', title: The amount of the order must be collected, status: 422, code: must_be_collected}
    FailureConflict:
      description: >-
        `delivery_state`: not possible in this state of the delivery. `not_arrived`: the courier has not arrived at the drop-off. `too_early`: the recipient is given
        more time; `Retry-After` and `detail` say until when. `not_seen_at_door`: the courier's positions do not show them there; an operator has been asked.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds; with `too_early`.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            delivery_state:
              value: {type: 'urn:yike:problem:delivery_state', title: Not possible in this state of the delivery, status: 409, code: delivery_state}
            not_arrived:
              value: {type: 'urn:yike:problem:not_arrived', title: The courier has not arrived at the drop-off, status: 409, code: not_arrived}
            too_early:
              value: {type: 'urn:yike:problem:too_early', title: It is too early, status: 409, code: too_early, detail: 'Possible from 2026-11-23T10:21:00Z'}
            not_seen_at_door:
              value: {type: 'urn:yike:problem:not_seen_at_door', title: Your positions do not show you at the door; an operator decides, status: 409, code: not_seen_at_door}
    FailureRefused:
      description: >-
        `leave_at_door_chosen`: leave it at the door, as was chosen when ordering; `photo_or_call_required`: a photo uploaded, or a call made, since the arrival; `photo_unknown`; `happened_at_invalid`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:leave_at_door_chosen', title: Leave it at the door as was chosen when ordering, status: 422, code: leave_at_door_chosen}
    PhotoTooLarge:
      description: >-
        Larger than 5 MiB (`body_too_large`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:body_too_large', title: The body is too large, status: 413, code: body_too_large}
    PhotoRefused:
      description: >-
        `not_a_photo`: neither JPEG, PNG nor WebP; `photo_broken`: it breaks off, or is no whole picture: send it again; `too_many_photos`: ten are kept per delivery, and 500 a day from one caller.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_a_photo:
              value: {type: 'urn:yike:problem:not_a_photo', title: Neither JPEG nor PNG nor WebP, status: 422, code: not_a_photo}
            photo_broken:
              value: {type: 'urn:yike:problem:photo_broken', title: The picture is not whole, status: 422, code: photo_broken}
    IncidentConflict:
      description: >-
        `incident_resolved`: another decision was taken; `delivery_state`: the delivery has moved on.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:incident_resolved', title: The incident was decided already, status: 409, code: incident_resolved}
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
    NewCourier:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        phone: {type: string, pattern: '^\+[1-9]\d{6,14}$', description: E.164.}
        fleetId: {type: string, format: uuid}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 5, default: 3, description: 'How many deliveries at a time. The city may set a lower limit, 3 by default.'}
        vehicle: {$ref: '#/components/schemas/VehicleKind'}
        coolBox: {type: boolean, default: true, description: Whether cold goods stay cold with them.}
    CourierProfile:
      type: object
      additionalProperties: false
      required: [name, capacity]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^.*\S.*$'}
        phone: {type: string, pattern: '^\+[1-9]\d{6,14}$', description: E.164.}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 5, description: 'How many deliveries at a time, e.g. with another vehicle.'}
        vehicle: {$ref: '#/components/schemas/VehicleKind'}
        coolBox: {type: boolean, description: Whether cold goods stay cold with them.}
        retired: {type: boolean, default: false, description: The courier has left.}
    Courier:
      type: object
      required: [courierId, name, capacity, onShift, openDeliveries, registeredAt]
      properties:
        courierId: {type: string, format: uuid}
        name: {type: string}
        phone: {type: string, description: 'Only for the courier, its fleet and operators.'}
        fleetId: {type: string, format: uuid}
        capacity: {type: integer, format: int32}
        onShift: {type: boolean}
        vehicle: {$ref: '#/components/schemas/VehicleKind', description: Absent while nobody has said it.}
        coolBox: {type: boolean}
        shiftStartedAt: {type: string, format: date-time}
        shiftEndsAt: {type: string, format: date-time, description: When it is planned to end.}
        openDeliveries: {type: integer, format: int32, description: 'Offered, assigned or under way.'}
        position: {$ref: '#/components/schemas/CourierPosition', description: Absent when unknown or stale.}
        registeredAt: {type: string, format: date-time}
        retired: {type: boolean, description: Whether the courier has left.}
    VehicleKind:
      type: string
      description: >-
        What the courier gets about on. It decides how much they can carry, how fast they are and where they may go. Whoever has not said it is asked for bags of any size.
      enum: [on_foot, bicycle, e_bike, cargo_bike, car]
    BagLoad:
      type: object
      description: What it takes to carry the bag, as far as its store says so of its items.
      required: [weightGrams, volumeMillilitres, cold, urgent]
      properties:
        weightGrams: {type: integer, format: int64, description: Of all pieces.}
        volumeMillilitres: {type: integer, format: int64, description: Of all pieces.}
        cold: {type: boolean, description: Something in it has to stay cold.}
        urgent: {type: boolean, description: 'It goes before others, as medicine does.'}
    WaitingPlace:
      type: object
      required: [storeId, point]
      properties:
        storeId: {type: string, format: uuid}
        point: {$ref: '#/components/schemas/GeoPoint'}
    DeliveryPosition:
      type: object
      required: [deliveryId, dropoffEta]
      properties:
        deliveryId: {type: string, format: uuid}
        dropoffEta: {type: string, format: date-time, description: When it is expected at the drop-off.}
        position: {$ref: '#/components/schemas/CourierPosition', description: Absent while it is unknown or stale.}
    CourierPosition:
      type: object
      required: [point, at, ageSeconds]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        at: {type: string, format: date-time}
        ageSeconds: {type: integer, format: int64}
    CourierPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Courier'}}
        nextCursor: {type: string, description: Absent on the last page.}
    PositionReport:
      type: object
      additionalProperties: false
      required: [positions]
      properties:
        positions: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/ReportedPosition'}}
        nextTask: {type: boolean, default: false, description: Whether the answer is to say what to do next.}
    ReportedPosition:
      type: object
      additionalProperties: false
      required: [point, at]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        at: {type: string, format: date-time}
    PositionReceipt:
      type: object
      required: [accepted, ignored]
      properties:
        accepted: {type: integer, format: int32}
        ignored: {type: integer, format: int32}
        nextTask: {$ref: '#/components/schemas/NextTask', description: Where it was asked for.}
    NextTask:
      type: object
      required: [kind]
      properties:
        kind: {$ref: '#/components/schemas/TaskKind'}
        offer: {$ref: '#/components/schemas/CourierOffer', description: With `offer`.}
        delivery: {$ref: '#/components/schemas/Delivery', description: With every kind but `none` and `offer`.}
        waitAt: {$ref: '#/components/schemas/WaitingPlace', description: 'With `none`: the store near which the courier had best wait, since orders are expected there and nobody is near. Absent if they stand well.'}
    TaskKind:
      type: string
      enum: [none, offer, go_to_pickup, pick_up, go_to_dropoff, hand_over, bring_back]
    Trip:
      type: object
      required: [courierId, stops]
      properties:
        courierId: {type: string, format: uuid}
        stops: {type: array, items: {$ref: '#/components/schemas/TripStop'}}
    TripStop:
      type: object
      required: [kind, point, arrivalEta, deliveries]
      properties:
        kind: {$ref: '#/components/schemas/TripStopKind'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        storeId: {type: string, format: uuid, description: With `pickup` and `bring_back`.}
        cell: {$ref: '#/components/schemas/DeliveryCell', description: 'The locker cell that the first bag goes into, without its codes.'}
        arrivalEta: {type: string, format: date-time, description: When the courier is expected there.}
        deliveries: {type: array, minItems: 1, description: 'What is done there, in this order.', items: {$ref: '#/components/schemas/TripDelivery'}}
    TripStopKind:
      type: string
      enum: [pickup, dropoff, bring_back]
    TripDelivery:
      type: object
      required: [deliveryId, orderId, state, ready, readyAt, promiseAt]
      properties:
        deliveryId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/DeliveryState'}
        ready: {type: boolean, description: Whether the store has said that the bag is ready.}
        readyAt: {type: string, format: date-time}
        promiseAt: {type: string, format: date-time}
    CourierOfferState:
      type: string
      enum: [open, accepted, declined, expired, withdrawn]
    CourierOffer:
      type: object
      required: [offerId, deliveryId, orderId, courierId, state, attempt, storeId, pickup, dropoff, readyAt, promiseAt, pickupEta, dropoffEta, offeredAt, expiresAt]
      properties:
        offerId: {type: string, format: uuid}
        deliveryId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        courierId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/CourierOfferState'}
        attempt: {type: integer, format: int32, description: 1 for the first offer of the delivery.}
        storeId: {type: string, format: uuid}
        pickup: {$ref: '#/components/schemas/GeoPoint'}
        dropoff: {$ref: '#/components/schemas/GeoPoint'}
        readyAt: {type: string, format: date-time, description: When the bag is expected to be ready.}
        promiseAt: {type: string, format: date-time}
        pickupEta: {type: string, format: date-time}
        dropoffEta: {type: string, format: date-time}
        load: {$ref: '#/components/schemas/BagLoad', description: Absent where nothing is known of it.}
        pay: {$ref: '#/components/schemas/Money', description: 'What the courier earns by it, beside what the rest of the trip earns.'}
        addedSeconds: {type: integer, format: int64, description: How much longer the courier is under way with it than without.}
        addition: {$ref: '#/components/schemas/OfferAddition', description: 'Present when it is added to what the courier carries already.'}
        reason: {$ref: '#/components/schemas/CourierDeclineReason'}
        offeredAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        answeredAt: {type: string, format: date-time}
    OfferAddition:
      type: object
      required: [deliveries]
      properties:
        deliveries: {type: array, items: {$ref: '#/components/schemas/OfferedBeside'}}
    OfferedBeside:
      type: object
      required: [deliveryId, dropoffEta]
      description: A delivery of the trip, and when it is expected once the offer is accepted.
      properties:
        deliveryId: {type: string, format: uuid}
        pickupEta: {type: string, format: date-time, description: Absent when the courier has the bag.}
        dropoffEta: {type: string, format: date-time}
    CourierOfferPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CourierOffer'}}
        nextCursor: {type: string, description: Absent on the last page.}
    CourierOfferDecline:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/CourierDeclineReason'}
    CourierDeclineReason:
      type: string
      enum: [too_far, too_heavy, too_busy, vehicle_broken, shift_ending, other]
    DeliveryState:
      type: string
      enum: [pending, assigned, at_pickup, picked_up, at_dropoff, delivered, returning, returned, cancelled]
    Fault:
      type: string
      enum: [resident, platform, store, courier, carrier, nobody]
    CollectMethod:
      type: string
      enum: [cash, card_at_door]
    Collection:
      type: object
      additionalProperties: false
      required: [method, amount]
      properties:
        method: {$ref: '#/components/schemas/CollectMethod'}
        amount: {$ref: '#/components/schemas/Money'}
    UnreachableChoice:
      type: string
      enum: [leave_at_door, return]
    HandOverProof:
      type: string
      enum: [recipient_code, photo, left_at_door, locker_cell]
    DeliveryProof:
      type: string
      enum: [recipient_code, photo, left_at_door, locker_cell]
    Delivery:
      type: object
      required: [deliveryId, orderId, storeId, state, pickup, readyAt, promiseAt, unreachable, attempt, createdAt, changedAt]
      properties:
        deliveryId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        storeId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/DeliveryState'}
        pickup: {$ref: '#/components/schemas/GeoPoint'}
        dropoff: {$ref: '#/components/schemas/GeoPoint', description: Not shown to stores.}
        readyAt: {type: string, format: date-time, description: 'When the bag is expected to be ready, or was.'}
        ready: {type: boolean, description: Whether the store has said so.}
        promiseAt: {type: string, format: date-time}
        load: {$ref: '#/components/schemas/BagLoad', description: Absent where nothing is known of it.}
        collect: {$ref: '#/components/schemas/Collection', description: What the courier collects at the door.}
        cell: {$ref: '#/components/schemas/DeliveryCell', description: 'The locker cell it goes to, without its codes. Not shown to stores.'}
        unreachable: {$ref: '#/components/schemas/UnreachableChoice'}
        courierId: {type: string, format: uuid}
        fleetId: {type: string, format: uuid}
        pickupEta: {type: string, format: date-time}
        dropoffEta: {type: string, format: date-time}
        attempt: {type: integer, format: int32, description: How many times it was assigned.}
        unreachableFrom: {type: string, format: date-time, description: 'At the drop-off: from when the recipient may count as unreachable. Absent until the courier''s positions show them there.'}
        proof: {$ref: '#/components/schemas/DeliveryProof'}
        photoId: {type: string, format: uuid, description: 'Of the hand-over, or of why it failed.'}
        calledAt: {type: string, format: date-time, description: 'When the recipient was called in vain.'}
        collected: {$ref: '#/components/schemas/Collection'}
        reason: {type: string, description: 'Why it is returning, returned or cancelled.'}
        fault: {$ref: '#/components/schemas/Fault'}
        createdAt: {type: string, format: date-time}
        changedAt: {type: string, format: date-time}
    DeliveryCell:
      type: object
      required: [holdId, facilityId, facilityName, cell, point]
      properties:
        holdId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        facilityName: {type: string}
        cell: {type: string, description: What stands on its door.}
        point: {$ref: '#/components/schemas/GeoPoint'}
        openedAt: {type: string, format: date-time, description: When it was opened to put the bag in.}
        code: {type: string}
        offlineCode: {type: string, description: What the lock knows by itself.}
    CellOpeningWish:
      type: object
      additionalProperties: false
      properties:
        byOfflineCode: {type: boolean, default: false, description: It was opened with what the lock knows by itself.}
    DeliveryPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Delivery'}}
        nextCursor: {type: string, description: Absent on the last page.}
    DeliveryHistory:
      type: object
      required: [deliveryId, changes]
      properties:
        deliveryId: {type: string, format: uuid}
        changes: {type: array, items: {$ref: '#/components/schemas/DeliveryChange'}}
    DeliveryChange:
      type: object
      required: [sequence, state, at, actor]
      properties:
        sequence: {type: integer, format: int64}
        state: {$ref: '#/components/schemas/DeliveryState'}
        at: {type: string, format: date-time}
        actor: {type: string, description: 'A party (`courier:ID`, `store:ID`, …), `operator`, or a service.'}
        reason: {type: string}
    DeliveryRecipient:
      type: object
      required: [point]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        details: {$ref: '#/components/schemas/RecipientDetails'}
    RecipientDetails:
      type: object
      required: [name, phone, address]
      properties:
        name: {type: string}
        phone: {type: string}
        address: {type: string}
        note: {type: string}
    Withdrawal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/WithdrawalReason'}
    WithdrawalReason:
      type: string
      enum: [vehicle_broken, store_takes_too_long, accident, unwell, other]
    Arrival:
      type: object
      additionalProperties: false
      properties:
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is told later.'}
    PickUp:
      type: object
      additionalProperties: false
      required: [bagCode]
      properties:
        bagCode: {$ref: '#/components/schemas/Code'}
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is told later.'}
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
        recipientCode: {$ref: '#/components/schemas/Code', description: With `recipient_code`.}
        photoId: {type: string, format: uuid, description: With `photo` and `left_at_door`.}
        collected: {$ref: '#/components/schemas/Collection', description: Where something is to be collected.}
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is told later.'}
    Failure:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/FailureReason'}
        photoId: {type: string, format: uuid, description: 'From the door.'}
        calledAt: {type: string, format: date-time, description: 'When the recipient was called last, as the phone recorded it.'}
        ownFault: {type: boolean, default: false, description: 'The courier gives up although the recipient need not answer for it, and answers for it.'}
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is told later.'}
    FailureReason:
      type: string
      description: >-
        At fault: the resident for `recipient_unreachable`, `recipient_refused`, `wrong_address`, `cannot_pay`, each only from the door, and nobody for a locker cell; the courier for `goods_damaged`, `vehicle_broken`.
      enum: [recipient_unreachable, recipient_refused, wrong_address, cannot_pay, goods_damaged, vehicle_broken]
    BagReturn:
      type: object
      additionalProperties: false
      properties:
        bagCode: {$ref: '#/components/schemas/Code', description: Needed from couriers.}
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is told later.'}
    HandOverCode:
      type: object
      required: [code, locked, wrongTries]
      properties:
        code: {$ref: '#/components/schemas/Code'}
        locked: {type: boolean}
        wrongTries: {type: integer, format: int32}
    ReissuedCode:
      type: object
      required: [locked, wrongTries]
      properties:
        locked: {type: boolean}
        wrongTries: {type: integer, format: int32}
    Photo:
      type: object
      required: [photoId, contentType, bytes, uploadedAt, link, linkExpiresAt]
      properties:
        photoId: {type: string, format: uuid}
        contentType: {type: string, description: 'image/jpeg, image/png or image/webp.'}
        bytes: {type: integer, format: int64}
        uploadedAt: {type: string, format: date-time}
        link: {type: string, format: uri-reference, description: 'A path of this API, or an address of the object store. No token is needed to follow it.'}
        linkExpiresAt: {type: string, format: date-time}
    IncidentState:
      type: string
      enum: [open, resolved]
    IncidentReason:
      type: string
      enum: [courier_silent, overdue, not_seen_at_door]
      description: >-
        `courier_silent`: nothing was heard for 10 minutes. `overdue`: the bag is still out 60 minutes after it should have arrived. `not_seen_at_door`: the courier cannot hand
        over, and their positions show them elsewhere.
    IncidentDecision:
      type: string
      enum: [keep_going, bring_back, declare_lost]
    Incident:
      type: object
      required: [incidentId, deliveryId, orderId, courierId, reason, state, raisedAt]
      properties:
        incidentId: {type: string, format: uuid}
        deliveryId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        courierId: {type: string, format: uuid}
        reason: {$ref: '#/components/schemas/IncidentReason'}
        state: {$ref: '#/components/schemas/IncidentState'}
        decision: {$ref: '#/components/schemas/IncidentDecision'}
        note: {type: string}
        raisedAt: {type: string, format: date-time}
        resolvedAt: {type: string, format: date-time}
    IncidentPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Incident'}}
        nextCursor: {type: string, description: Absent on the last page.}
    IncidentResolution:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {$ref: '#/components/schemas/IncidentDecision'}
        fault: {$ref: '#/components/schemas/Fault', description: 'With `bring_back`: who answers for it; the courier if absent.'}
        note: {type: string, maxLength: 500}
    EarningKind:
      type: string
      enum: [delivered, returned, cash_collected]
    Earning:
      type: object
      required: [entryId, deliveryId, kind, amount, at]
      properties:
        entryId: {type: string, format: uuid}
        deliveryId: {type: string, format: uuid}
        kind: {$ref: '#/components/schemas/EarningKind'}
        amount: {$ref: '#/components/schemas/Money'}
        at: {type: string, format: date-time}
    Earnings:
      type: object
      required: [courierId, day, earned, cashHeld, entries]
      properties:
        courierId: {type: string, format: uuid}
        day: {type: string, format: date}
        earned: {$ref: '#/components/schemas/Money'}
        cashHeld: {$ref: '#/components/schemas/Money'}
        entries: {type: array, items: {$ref: '#/components/schemas/Earning'}}
    SupplyArea:
      type: object
      required: [area, centre, freeCouriers, expectedArrivalSeconds, at]
      properties:
        area: {type: string, description: Geohash of six characters.}
        centre: {$ref: '#/components/schemas/GeoPoint'}
        freeCouriers: {type: integer, format: int32, description: 'On shift in the area with nothing to do. Room on a trip does not count: what can be added depends on what is carried.'}
        expectedArrivalSeconds: {type: integer, format: int64}
        at: {type: string, format: date-time}
    Supply:
      type: object
      required: [areas]
      properties:
        areas: {type: array, items: {$ref: '#/components/schemas/SupplyArea'}}
    CourierTariffTerms:
      type: object
      additionalProperties: false
      required: [currency, base, baseMetres, perKilometre]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The currency of the city, ISO 4217. All amounts are in its minor units.'}
        base: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: 'The pay up to `baseMetres`.'}
        baseMetres: {type: integer, format: int64, minimum: 0, maximum: 1000000, description: 'The straight-line distance from the store that `base` covers.'}
        perKilometre: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: Added for each further kilometre or part of one.}
    CourierTariff:
      type: object
      required: [terms, version, source, settingsChanged]
      properties:
        terms: {$ref: '#/components/schemas/CourierTariffTerms'}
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
        version: {type: integer, format: int32}
        changedBy: {type: string, description: The user or client that saved the terms.}
        changedAt: {type: string, format: date-time}
        before: {$ref: '#/components/schemas/CourierTariffTerms'}
        after: {$ref: '#/components/schemas/CourierTariffTerms'}
    CourierTariffChangePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CourierTariffChange'}}
        nextCursor: {type: string, description: Absent on the last page.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
