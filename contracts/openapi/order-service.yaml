openapi: 3.1.0
info:
  title: Yike order-service
  version: 1.0.0
  summary: Quotes, orders and their life, what they cost, and who is owed what.
  description: >-
    A platform, a resident or a store's counter asks for a quote, places an order and watches it until it ends in exactly
    one of `completed`, `cancelled`, `unfulfilled` or `returned`. A missing role is answered with 403; an order that is
    not the caller's with 404, as if it did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Quotes
    description: Can this basket reach this address, when, for how much?
  - name: Orders
    description: Place, read, list and cancel.
  - name: Tracking
    description: What happened to an order, stored and live, and why it went to which store.
  - name: Courier
    description: Where the courier is with the bag.
  - name: Pickup
    description: Orders that the resident fetches at the store, handed over by code.
  - name: Refunds
    description: Money that was taken and goes back, because an operator or a rule decided so.
  - name: Settlements
    description: Who is owed what, per party and day.
  - name: Recipients
    description: Who receives an order, for the courier who brings it and for the buyer to correct.
  - name: Privacy
    description: Forgetting a resident everywhere, and who looked at whom.
  - name: Sandbox
    description: Test orders, which end as their platform says and reach no real shop, courier or payment provider.
  - name: Tariffs
    description: The delivery fee, the cancellation terms and the payment methods of the city.
paths:
  /v1/quotes:
    post:
      tags: [Quotes]
      operationId: createQuote
      summary: Ask whether a basket can be served, when and for how much
      description: >-
        Roles `platform`, `resident`, `agent` (routed) and `store` (counter). The quote holds for 10 minutes; an order that names
        it is charged the quoted delivery fee. A basket that cannot be served is an answer, not an error: `serviceable`
        is false and `reason` says why. A platform names its prices. Everybody else pays the store's: `lines` says what the
        basket costs at the store that would be asked first.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QuoteRequest'}
            examples:
              delivery:
                summary: A delivery as soon as possible
                value:
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}}
                  destination: {lat: 31.2304, lng: 121.4737}
              pickup:
                summary: The nearest able store for somebody who fetches it
                value:
                  fulfilment: pickup
                  lines:
                    - {sku: '6901234567892', quantity: 1, unitPrice: {amount: 650, currency: CNY}}
                  destination: {lat: 31.2304, lng: 121.4737, datum: gcj02}
              atTheStoresPrice:
                summary: A resident asks what it costs
                value:
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 2}
                  destination: {lat: 31.2304, lng: 121.4737}
      responses:
        '201':
          description: The quote.
          headers:
            Location: {description: Where the quote can be read., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quote'}
              examples:
                serviceable: {$ref: '#/components/examples/ServiceableQuote'}
                notServiceable:
                  value:
                    quoteId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b02
                    serviceable: false
                    reason: item_sold_out
                    kind: routed
                    fulfilment: delivery
                    goodsTotal: {amount: 1300, currency: CNY}
                    createdAt: '2026-11-23T10:00:00Z'
                    expiresAt: '2026-11-23T10:10:00Z'
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BasketRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/quotes/{quoteId}:
    parameters:
      - {$ref: '#/components/parameters/QuoteId'}
    get:
      tags: [Quotes]
      operationId: getQuote
      summary: Read a quote
      description: Whoever asked for it, and operators. An expired quote can be read for a day.
      responses:
        '200':
          description: The quote.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quote'}
              examples:
                serviceable: {$ref: '#/components/examples/ServiceableQuote'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders:
    post:
      tags: [Orders]
      operationId: placeOrder
      summary: Place an order
      description: >-
        Roles `platform`, `resident`, `agent` (routed) and `store` (counter, at the own store). An agent orders for a
        resident who has agreed; the resident is the buyer. The order is committed with its
        payment `pending`; authorising is a step of its own under the order's id, and routing starts once it is
        authorised (cash and card at the door: at once). Refused or silent for 60 s: `cancelled`, reason `payment_refused`.
        A platform names its prices and bears what a store takes beyond them. Everybody else pays the store's prices, at most
        what the quote showed or what they named: a store that would cost more in all is passed over, and where it costs less
        the total falls when the store accepts.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PlaceOrderRequest'}
            examples:
              delivery:
                summary: A delivery as soon as possible, paid through the provider
                value:
                  fulfilment: delivery
                  reference: SO-20261123-0001
                  lines:
                    - {sku: '6901234567892', name: Oolong tea 500 ml, quantity: 2, unitPrice: {amount: 650, currency: CNY}, substitution: refused}
                    - {sku: '6921168509256', name: Spring water 550 ml, quantity: 6, unitPrice: {amount: 200, currency: CNY}}
                  payment: {method: provider, token: tok_visible_only_to_the_provider}
                  destination: {point: {lat: 31.2304, lng: 121.4737}, address: '88 Ninghai Road, building 3, room 502'}
                  recipient: {name: Lin, phone: '+8613800000000', note: Ring twice}
                  unreachable: leave_at_door
              windowed:
                summary: A delivery in a window, paid in cash
                value:
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}}
                  payment: {method: cash}
                  destination: {point: {lat: 31.2304, lng: 121.4737}, address: 88 Ninghai Road}
                  recipient: {name: Lin, phone: '+8613800000000'}
                  window: {start: '2026-11-23T18:00:00Z', end: '2026-11-23T18:30:00Z'}
              counter:
                summary: Taken at a store's counter, to be brought
                value:
                  kind: counter
                  storeId: 01937f3c-0000-7000-8000-000000000001
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 1, unitPrice: {amount: 600, currency: CNY}}
                  payment: {method: cash}
                  destination: {point: {lat: 31.2304, lng: 121.4737}, address: 88 Ninghai Road}
                  recipient: {name: Lin, phone: '+8613800000000'}
              pickup:
                summary: To be fetched at the nearest able store
                value:
                  fulfilment: pickup
                  lines:
                    - {sku: '6901234567892', quantity: 1, unitPrice: {amount: 650, currency: CNY}}
                  payment: {method: provider, token: tok_visible_only_to_the_provider}
                  destination: {point: {lat: 31.2304, lng: 121.4737}}
              test:
                summary: A test order of which no courier wants to know
                value:
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}}
                  payment: {method: provider, token: tok_ok}
                  destination: {point: {lat: 31.2304, lng: 121.4737}, address: 88 Ninghai Road}
                  recipient: {name: Lin, phone: '+8613800000000'}
                  sandbox: {outcome: no_courier}
      responses:
        '201':
          description: Placed.
          headers:
            Location: {description: Where the order can be read., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                placed: {$ref: '#/components/examples/PlacedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/PlacingConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/OrderRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Orders]
      operationId: listOrders
      summary: List orders, newest first
      description: >-
        A platform lists its own, a resident those that are theirs, an agent those of the residents for whom they have ordered, a store those offered to it now or accepted by it, an
        operator all.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: state
          in: query
          required: false
          description: Only orders in one of these states.
          schema: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/OrderState'}}
        - name: fulfilment
          in: query
          required: false
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: storeId
          in: query
          required: false
          description: Only orders that are at this store.
          schema: {type: string, format: uuid}
        - name: platformId
          in: query
          required: false
          description: Only orders of this platform.
          schema: {type: string, format: uuid}
        - name: reference
          in: query
          required: false
          description: Only orders with this reference of the buyer's own.
          schema: {type: string, minLength: 1, maxLength: 64}
        - name: placedFrom
          in: query
          required: false
          description: Placed then or later.
          schema: {type: string, format: date-time}
        - name: placedUntil
          in: query
          required: false
          description: Placed before then.
          schema: {type: string, format: date-time}
        - name: residentId
          in: query
          required: false
          description: Only orders that are for this resident.
          schema: {type: string, format: uuid}
      responses:
        '200':
          description: A page of orders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Orders]
      operationId: getOrder
      summary: Read an order
      description: >-
        A store sees neither recipient nor address nor payment, unless the order was taken at its own counter; then the
        phone is masked once the order has ended. Who received it is erased some time after that (30 days by default).
      responses:
        '200':
          description: The order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                placed: {$ref: '#/components/examples/PlacedOrder'}
                completed: {$ref: '#/components/examples/CompletedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/cancellation-terms:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Orders]
      operationId: getCancellationTerms
      summary: May I cancel now, what does it cost, who is at fault, what comes back?
      description: >-
        Says what `cancel` would do with the same reason at this moment. The terms change with the order's state and the
        time; who cancels says in `feeAtMost` to which they agreed. Once the promise has passed that was shown while the store
        was asked, the store has put it off by more than 10 minutes, or it could not be handed
        over by the courier's fault, it is free, and `fault` says whose it is.
      parameters:
        - name: reason
          in: query
          required: false
          description: The reason that cancel would be given. Without it the caller's plain change of mind.
          schema: {$ref: '#/components/schemas/CancelReason'}
      responses:
        '200':
          description: The terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CancellationTerms'}
              examples:
                accepted:
                  value:
                    orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
                    state: accepted
                    allowed: true
                    reason: changed_mind
                    fault: platform
                    fee: {amount: 500, currency: CNY}
                    refund: {amount: 2500, currency: CNY}
                final:
                  value:
                    orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
                    state: completed
                    allowed: false
                    refusal: order_final
                    reason: changed_mind
                    fault: platform
                    fee: {amount: 0, currency: CNY}
                    refund: {amount: 0, currency: CNY}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/ReasonRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Orders]
      operationId: cancelOrder
      summary: Cancel an order
      description: >-
        The buyer before `accepted` for free, in `accepted` for 20 % of the goods (at most 20.00), in `ready` or once the
        courier has the bag for goods and fee in full. Once the first promise has passed it is free again until it is handed over,
        whoever is late, and a bag on its way goes back. The accepting store and operators may cancel too; at the fault of
        store, courier, carrier or nobody everything comes back. Cancelling what is already cancelled answers the same
        again.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CancelRequest'}
            example: {reason: changed_mind, feeAtMost: {amount: 500, currency: CNY}}
      responses:
        '200':
          description: Cancelled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cancellation'}
              example:
                orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
                state: cancelled
                from: accepted
                reason: changed_mind
                fault: platform
                fee: {amount: 500, currency: CNY}
                refund: {amount: 2500, currency: CNY}
                cancelledAt: '2026-11-23T10:02:00Z'
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `order_final`: it has ended otherwise. `terms_changed`: it costs more than `feeAtMost`; `detail` says what.
            `idempotency_key_in_progress`: the first request with this key is not answered yet.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                order_final:
                  value: {type: 'urn:yike:problem:order_final', title: The order has ended, status: 409, code: order_final}
                terms_changed:
                  value: {type: 'urn:yike:problem:terms_changed', title: It costs more now, status: 409, code: terms_changed, detail: The fee is 2900 CNY in minor units, fields: [{field: feeAtMost, code: terms_changed}]}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ReasonRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/locker-choice:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Orders]
      operationId: chooseLocker
      summary: Say which other locker it shall be
      description: >-
        By whoever bought it, while `locker.state` is `choosing`, until `locker.chooseUntil`; then it goes to the door. The
        locker that is chosen is asked for a cell; it may have none any more, and then the question comes again.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LockerAnswer'}
            example: {to: locker, facilityId: 01937f40-0000-7000-8000-0000000000f2}
      responses:
        '200':
          description: Chosen.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                placed: {$ref: '#/components/examples/PlacedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`locker_not_asked`: nothing is asked, or no longer; `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:locker_not_asked', title: 'No locker is to be chosen, or no longer', status: 409, code: locker_not_asked}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`locker_not_offered`: none of `locker.alternatives`; `facility_required`; `facility_not_possible`: with the door; `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:locker_not_offered', title: That locker was not among the others, status: 422, code: locker_not_offered, fields: [{field: facilityId, code: locker_not_offered}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/advance:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Sandbox]
      operationId: advanceTestOrder
      summary: Move a test order on at once
      description: >-
        What the order waits for happens now, up to the step that is named or to its end, whichever comes first: a slow payment
        is answered, the shop accepts and packs, the courier fetches and brings. Timeline, webhooks and payment go on as with a real
        order. One that has ended stays as it is.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AdvanceRequest'}
            example: {to: accepted}
      responses:
        '200':
          description: How the order stands now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                completed: {$ref: '#/components/examples/CompletedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`not_a_test_order`: real people are at work on it. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_a_test_order', title: This is a real order, status: 409, code: not_a_test_order}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/events:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Tracking]
      operationId: listOrderEvents
      summary: What happened to an order, stored and live
      description: >-
        Oldest first. With `Accept: text/event-stream` the stored entries come first and the stream stays open: one
        message per entry (`id` is the entry's sequence, `event` its type, `data` the entry as JSON), a comment every
        15 s of silence. `Last-Event-ID` resumes after that entry, on any instance. A store reads what concerns it: nothing
        of other stores, nothing of the payment; its stream ends once the order is another's. A caller has 200 streams open at
        an instance at most.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: Last-Event-ID
          in: header
          required: false
          description: For streams only. The `id` of the last message that was received.
          schema: {type: integer, format: int64, minimum: 0, maximum: 9007199254740991}
      responses:
        '200':
          description: The timeline.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Timeline'}
              example:
                items:
                  - {sequence: 1, type: order.placed, at: '2026-11-23T10:00:00Z', secondsSincePlaced: 0, actor: {kind: platform, id: 01937f3c-0000-7000-8000-0000000000aa}}
                  - {sequence: 2, type: order.authorised, at: '2026-11-23T10:00:00.4Z', secondsSincePlaced: 0.4, actor: {kind: system}}
            text/event-stream:
              schema: {type: string}
              example: "id: 1\nevent: order.placed\ndata: {\"sequence\":1,\"type\":\"order.placed\"}\n\n"
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyStreams'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/routing:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Tracking]
      operationId: getOrderRouting
      summary: Which stores were considered, with their figures, and why each was passed over
      description: >-
        The buyer and operators. Empty for counter orders, whose store is fixed. Which stores were looked at is shown as of the
        latest search; of an earlier attempt the store that was asked.
      responses:
        '200':
          description: Every attempt to place the order with a store.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Routing'}
              example:
                orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
                attempts:
                  - attempt: 1
                    offerId: 01937f3c-0000-7000-8000-0000000000b1
                    storeId: 01937f3c-0000-7000-8000-000000000001
                    storeName: Ninghai Road corner shop
                    outcome: accepted
                    offeredAt: '2026-11-23T10:00:01Z'
                    expiresAt: '2026-11-23T10:01:01Z'
                    promiseAt: '2026-11-23T10:12:00Z'
                    answeredAt: '2026-11-23T10:00:09Z'
                    candidates:
                      - {storeId: 01937f3c-0000-7000-8000-000000000001, name: Ninghai Road corner shop, distanceMetres: 420, preparationSeconds: 300, courierSeconds: 180, travelSeconds: 120, promiseSeconds: 420, verdict: offered}
                      - {storeId: 01937f3c-0000-7000-8000-000000000002, name: Station kiosk, distanceMetres: 310, preparationSeconds: 240, courierSeconds: 180, travelSeconds: 90, promiseSeconds: 330, verdict: passed_over, reason: item_sold_out}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/pickup-code:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Pickup]
      operationId: getPickupCode
      summary: The code that the resident shows at the store
      description: The buyer only (platform or resident, or the store that took the order at its counter). Known once the order is accepted.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupCode'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, code: '480215', attemptsLeft: 5, issuedAt: '2026-11-23T10:00:09Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/PickupConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/pickup-code/reissue:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Pickup]
      operationId: reissuePickupCode
      summary: Make the old code void and issue another
      description: The accepting store and operators. The new code is shown to the buyer only.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: Issued.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupCodeIssued'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, attemptsLeft: 5, issuedAt: '2026-11-23T10:20:09Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/PickupConflict'}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/collect:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Pickup]
      operationId: collectOrder
      summary: Hand a pickup order over by its code
      description: >-
        The accepting store. Completes the order. Five wrong codes lock it until another is issued. With the right code
        again after that the same answer.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CollectRequest'}
            example: {code: '480215'}
      responses:
        '200':
          description: Collected; the order is completed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                completed: {$ref: '#/components/examples/CompletedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/PickupConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`wrong_code`: the code is not the one of this order; `detail` says how many tries are left.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                wrong_code:
                  value: {type: 'urn:yike:problem:wrong_code', title: The code is not the one of this order, status: 422, code: wrong_code, detail: 4 tries left, fields: [{field: code, code: wrong_code}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/refunds:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Refunds]
      operationId: refundOrder
      summary: Give the buyer money back
      description: >-
        Operators only. What was taken for an order that has ended, or a part of it; one refund at a time and never more
        than is left. Whoever is at fault bears it, if they had a part in the order; else whoever sold. The money moves as a
        step of its own that is tried until it has taken effect: the refund is `pending` until then.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RefundRequest'}
            examples:
              part: {value: {amount: {amount: 500, currency: CNY}, reason: item_damaged, fault: store}}
              allThatIsLeft: {value: {reason: goodwill, fault: nobody}}
      responses:
        '201':
          description: Decided; the money is on its way.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Refund'}
              examples:
                pending: {$ref: '#/components/examples/PendingRefund'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `nothing_to_refund`: nothing was taken, or nothing is left of it. `refund_in_progress`: another one has not taken
            effect yet. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                nothing_to_refund:
                  value: {type: 'urn:yike:problem:nothing_to_refund', title: Nothing is left of what was taken, status: 409, code: nothing_to_refund}
                refund_in_progress:
                  value: {type: 'urn:yike:problem:refund_in_progress', title: Another refund has not taken effect yet, status: 409, code: refund_in_progress}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`refund_too_large`: more than is left. `currency_mismatch`. `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                refund_too_large:
                  value: {type: 'urn:yike:problem:refund_too_large', title: It is more than is left of what was taken, status: 422, code: refund_too_large, fields: [{field: amount.amount, code: refund_too_large}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Refunds]
      operationId: listRefunds
      summary: What was given back
      description: The buyer and operators, with what was asked for. The latest first, at most 200.
      responses:
        '200':
          description: The refunds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundList'}
              example:
                items:
                  - {refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, amount: {amount: 500, currency: CNY}, reason: item_damaged, fault: store, status: done, requestedAt: '2026-11-23T12:00:00Z', settledAt: '2026-11-23T12:00:01Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/recipient:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Recipients]
      operationId: getRecipient
      summary: Who receives the order
      description: >-
        Internal, role `service`; the gateway does not route it. Every reading is recorded. Answered while the order is
        accepted or ready, a bag is still out, or old appliances are still to be fetched for it; 404 otherwise.
      responses:
        '200':
          description: The recipient.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderRecipient'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, name: Lin, phone: '+8613800000000', address: '88 Ninghai Road, building 3, room 502', note: Ring twice, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/hand-over:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Recipients]
      operationId: getHandOver
      summary: Who receives a delivery, to be corrected
      description: Whoever bought it. 404 for orders that are fetched, and once it has been forgotten who received it.
      responses:
        '200':
          description: Who receives it.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandOver'}
              example: {recipient: {name: Lin, phone: '+8613800000000', note: Ring twice}, address: '88 Ninghai Road, building 3, room 502'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Recipients]
      operationId: editHandOver
      summary: Correct who receives a delivery
      description: >-
        Whoever bought it, until the courier has the bag: the name, the phone, the note and the address in words. The place
        on the map stays.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandOver'}
            example: {recipient: {name: Lin, phone: '+8613800000001', note: Ring twice}, address: '88 Ninghai Road, building 3, room 503'}
      responses:
        '200':
          description: Corrected.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HandOver'}
              example: {recipient: {name: Lin, phone: '+8613800000001', note: Ring twice}, address: '88 Ninghai Road, building 3, room 503'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`on_its_way`: the courier has the bag. `not_brought`: the order is fetched. `order_final`: it has ended.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:on_its_way', title: The courier has the bag, status: 409, code: on_its_way}
        '412':
          description: '`stale`: somebody else has corrected it meanwhile; read it again.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stale', title: It was edited meanwhile, status: 412, code: stale}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/courier-position:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Courier]
      operationId: getCourierPosition
      summary: Where the courier is with the bag
      description: Whoever bought it, from the pickup to the hand-over, and no longer.
      responses:
        '200':
          description: When the courier is expected, and where they are if that is known.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierPosition'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, dropoffEta: '2026-11-23T10:12:00Z', point: {lat: 31.2311, lng: 121.4752, datum: wgs84}, at: '2026-11-23T10:09:00Z'}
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
  /v1/orders/{orderId}/refund-claims:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Refunds]
      operationId: claimRefund
      summary: Ask for money back
      description: >-
        Whoever bought it, once the order has ended and something was paid; one claim at a time. With the reason `late` the
        delivery fee is given back at once if it was handed over more than 10 minutes after the first promise, once an
        order. Everything else an operator decides.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRefundClaim'}
            example: {reason: item_damaged, amount: {amount: 500, currency: CNY}, note: The bottle was open.}
      responses:
        '201':
          description: Taken, or granted at once.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundClaim'}
              example: {claimId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, reason: item_damaged, amount: {amount: 500, currency: CNY}, note: The bottle was open., photoIds: [], state: open, claimedAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `nothing_to_refund`: the order has not ended, or nothing was paid. `refund_claimed`: another claim waits for an
            answer. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:refund_claimed', title: Another claim waits for an answer, status: 409, code: refund_claimed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`currency_mismatch`. `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:currency_mismatch', title: The order was paid in another currency, status: 422, code: currency_mismatch, fields: [{field: amount.currency, code: currency_mismatch}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/refund-claims:
    get:
      tags: [Refunds]
      operationId: listRefundClaims
      summary: List who wants money back, newest first
      description: Operators. Whoever bought an order reads its claims with its refunds.
      parameters:
        - name: state
          in: query
          required: false
          description: Only claims in this state.
          schema: {$ref: '#/components/schemas/RefundClaimState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of claims.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundClaimPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/refund-claims/{claimId}/decision:
    parameters:
      - name: claimId
        in: path
        required: true
        schema: {type: string, format: uuid}
        example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a
    post:
      tags: [Refunds]
      operationId: decideRefundClaim
      summary: Grant or decline a claim
      description: Operators. What is granted becomes a refund of the order, borne by whoever is at fault.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RefundDecision'}
            examples:
              granted: {value: {decision: granted, fault: store}}
              declined: {value: {decision: declined, answer: The photo shows another item.}}
      responses:
        '200':
          description: Decided.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundClaim'}
              example: {claimId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, reason: item_damaged, photoIds: [], state: granted, claimedAt: '2026-11-23T12:00:00Z', refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, decidedAt: '2026-11-23T13:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `claim_decided`: somebody has decided it. `nothing_to_refund`: nothing is left of what was taken.
            `refund_in_progress`: another refund has not taken effect yet. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:claim_decided', title: It has been decided, status: 409, code: claim_decided}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `fault_required`: granted, and nobody bears it. `answer_required`: declined, and the buyer does not hear why.
            `refund_too_large`: more than is left. `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:fault_required', title: Whoever is at fault bears it, status: 422, code: fault_required, fields: [{field: fault, code: fault_required}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/settlements/{party}/{day}:
    get:
      tags: [Settlements]
      operationId: getStatement
      summary: The settlement statement of a party for a day
      description: >-
        A platform, store, fleet, courier or resident reads its own, an operator all: also the city's own account, which
        sells to residents and counters and never pays for goods, what the payment `provider` holds, and what it spent of
        the residents' `recycling_credit`. The day is the city's. The entries are what
        the orders that ended that day left owed to the party or by it, and last what goes over to the payout: those of all
        pages sum to zero. `owed` and `sum` are of the whole day on each page.
      parameters:
        - name: party
          in: path
          required: true
          description: 'Kind and id, or an account of the house: `city`, `provider`, `recycling_credit`.'
          schema: {type: string, maxLength: 60, pattern: '^(city|provider|recycling_credit|(platform|store|fleet|courier|resident):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$'}
          example: store:01937f3c-0000-7000-8000-000000000001
        - name: day
          in: path
          required: true
          schema: {type: string, format: date}
          example: '2026-11-23'
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - name: limit
          in: query
          required: false
          description: How many entries at most.
          schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1000}
      responses:
        '200':
          description: The statement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statement'}
              example:
                party: store:01937f3c-0000-7000-8000-000000000001
                day: '2026-11-23'
                zone: Asia/Shanghai
                currencies:
                  - currency: CNY
                    owed: {amount: 2000, currency: CNY}
                    sum: {amount: 0, currency: CNY}
                    entries:
                      - {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, at: '2026-11-23T10:12:00Z', kind: completion, code: goods, amount: {amount: 2000, currency: CNY}}
                      - {at: '2026-11-23T15:59:59Z', kind: payout, code: due_to_party, amount: {amount: -2000, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/erasures:
    post:
      tags: [Privacy]
      operationId: eraseResident
      summary: Forget a resident
      description: >-
        Roles `resident` (themselves) and `operator`. The wish is taken at once. While something is under way for which the
        resident must be known - an order, a loan, a pickup - it is `waiting`, and `waitsFor` says for what; until it begins,
        it can be called off, and login and roles stay. Then order-service forgets who received and paid for the resident's
        orders, and where exactly they went; the orders, their sums and their books stay. The other services are told, forget
        what they hold, and say so: `services` shows which have. Asking again while one waits gives the same wish.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ErasureRequest'}
            example: {residentId: 01937f3c-0000-7000-8000-0000000000c1}
      responses:
        '201':
          description: Taken. If nothing is under way, order-service has forgotten already.
          headers:
            Location: {description: Where the erasure can be read., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Erasure'}
              example:
                erasureId: 01937f3c-0000-7000-8000-0000000000f1
                residentId: 01937f3c-0000-7000-8000-0000000000c1
                state: under_way
                requestedAt: '2026-11-23T12:00:00Z'
                services:
                  - {service: booking-service, state: pending}
                  - {service: dispatch-service, state: pending}
                  - {service: identity-service, state: pending}
                  - {service: order-service, state: forgotten, forgottenAt: '2026-11-23T12:00:00Z'}
                  - {service: recycling-service, state: pending}
                  - {service: webhook-service, state: pending}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`resident_unknown`: the caller is not this resident. `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                resident_unknown:
                  value: {type: 'urn:yike:problem:resident_unknown', title: No such resident, status: 422, code: resident_unknown, fields: [{field: residentId, code: resident_unknown}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/erasures/{erasureId}:
    parameters:
      - name: erasureId
        in: path
        required: true
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000f1
    get:
      tags: [Privacy]
      operationId: getErasure
      summary: How far an erasure is, by service
      description: The resident's own, and operators'.
      responses:
        '200':
          description: The erasure.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Erasure'}
              example:
                erasureId: 01937f3c-0000-7000-8000-0000000000f1
                residentId: 01937f3c-0000-7000-8000-0000000000c1
                state: done
                requestedAt: '2026-11-23T12:00:00Z'
                services:
                  - {service: booking-service, state: forgotten, forgottenAt: '2026-11-23T12:00:01Z'}
                  - {service: dispatch-service, state: forgotten, forgottenAt: '2026-11-23T12:00:01Z'}
                  - {service: identity-service, state: forgotten, forgottenAt: '2026-11-23T12:00:01Z'}
                  - {service: order-service, state: forgotten, forgottenAt: '2026-11-23T12:00:00Z'}
                  - {service: recycling-service, state: forgotten, forgottenAt: '2026-11-23T12:00:01Z'}
                  - {service: webhook-service, state: forgotten, forgottenAt: '2026-11-23T12:00:02Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/erasures/{erasureId}/call-off:
    parameters:
      - name: erasureId
        in: path
        required: true
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000f1
    post:
      tags: [Privacy]
      operationId: callErasureOff
      summary: Stay known after all
      description: The resident themselves, and operators, while it is `waiting`. Called off again, it is as before.
      responses:
        '200':
          description: Called off.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Erasure'}
              example:
                erasureId: 01937f3c-0000-7000-8000-0000000000f1
                residentId: 01937f3c-0000-7000-8000-0000000000c1
                state: called_off
                requestedAt: '2026-11-23T12:00:00Z'
                services: [{service: order-service, state: pending}]
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`erasure_begun`: what is gone cannot be brought back.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:erasure_begun', title: It has begun and cannot be called off, status: 409, code: erasure_begun}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/export:
    parameters:
      - name: residentId
        in: path
        required: true
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000c1
    get:
      tags: [Privacy]
      operationId: exportResident
      summary: All that is known of a resident, as one file
      description: >-
        The resident themselves, and operators. What each service knows, under its name. While one of them does not answer,
        the answer is 503, never half a file.
      responses:
        '200':
          description: The file.
          headers:
            Content-Disposition: {description: '`attachment`, with a name for the file.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResidentExport'}
              example: {residentId: 01937f3c-0000-7000-8000-0000000000c1, madeAt: '2026-11-23T12:00:00Z', records: {order-service: {orders: [], quotes: [], erasures: []}}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/recipient-readings:
    get:
      tags: [Privacy]
      operationId: listRecipientReadings
      summary: Who was shown who receives an order, newest first
      description: >-
        Operators only. Each time a service asked for a recipient's name, phone and address for whoever brings the order, and
        each time an operator was shown them with an order.
      parameters:
        - name: orderId
          in: query
          required: false
          description: Only of this order.
          schema: {type: string, format: uuid}
        - name: residentId
          in: query
          required: false
          description: Only of this resident's orders.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecipientReadingPage'}
              example: {items: [{orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, reader: dispatch-service, readAt: '2026-11-23T10:04:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/payment-methods:
    get:
      tags: [Tariffs]
      operationId: getPaymentMethods
      summary: Get the payment methods that the city offers
      description: Any valid token.
      responses:
        '200':
          description: The payment methods.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OfferedPaymentMethods'}
              example: {cash: true, online: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/order-tariff:
    get:
      tags: [Tariffs]
      operationId: getOrderTariff
      summary: Get the delivery fee and cancellation terms
      description: >-
        Operators only. The settings `yike.order.terms` apply until an operator saves a tariff. A platform with terms of its own
        (`yike.order.platform-terms`) is not affected by this tariff.
      responses:
        '200':
          description: The tariff that applies now.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderTariff'}
              example: {terms: {currency: EUR, fee: {base: 250, baseMetres: 1000, perKilometre: 50, nightFrom: '22:00', nightUntil: '06:00', nightPercent: 150, freeAbove: 4000}, cancellation: {percentOfGoods: 20, atMost: 500, laterAtMostSeconds: 600}}, version: 0, source: settings, settingsChanged: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Tariffs]
      operationId: saveOrderTariff
      summary: Change the delivery fee and cancellation terms
      description: >-
        Operators only. The change is audit-logged and reaches every instance within about a second. Saving the terms that
        are already saved succeeds and changes nothing, so a request can be retried.
        Existing quotes and orders keep the terms that they were made with.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderTariffTerms'}
            example: {currency: EUR, fee: {base: 250, baseMetres: 1000, perKilometre: 50, nightFrom: '22:00', nightUntil: '06:00', nightPercent: 150, freeAbove: 4000}, cancellation: {percentOfGoods: 20, atMost: 500, laterAtMostSeconds: 600}}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderTariff'}
              example: {terms: {currency: EUR, fee: {base: 250, baseMetres: 1000, perKilometre: 50, nightFrom: '22:00', nightUntil: '06:00', nightPercent: 150, freeAbove: 4000}, cancellation: {percentOfGoods: 20, atMost: 500, laterAtMostSeconds: 600}}, version: 1, source: saved, settingsChanged: false, changedBy: 01937f3c-0000-7000-8000-0000000000e1, changedAt: '2026-11-23T10:00:00Z'}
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
  /v1/order-tariff/changes:
    get:
      tags: [Tariffs]
      operationId: listOrderTariffChanges
      summary: List the changes of the delivery fee and cancellation terms
      description: Operators only. The audit log, newest first. Entries are never changed or deleted.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderTariffChangePage'}
              example:
                items:
                  - version: 1
                    changedBy: 01937f3c-0000-7000-8000-0000000000e1
                    changedAt: '2026-11-23T10:00:00Z'
                    before: {currency: EUR, fee: {base: 200, baseMetres: 1000, perKilometre: 50, nightFrom: '22:00', nightUntil: '06:00', nightPercent: 150, freeAbove: 4000}, cancellation: {percentOfGoods: 20, atMost: 500, laterAtMostSeconds: 600}}
                    after: {currency: EUR, fee: {base: 250, baseMetres: 1000, perKilometre: 50, nightFrom: '22:00', nightUntil: '06:00', nightPercent: 150, freeAbove: 4000}, cancellation: {percentOfGoods: 20, atMost: 500, laterAtMostSeconds: 600}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  parameters:
    OrderId:
      name: orderId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
    QuoteId:
      name: quoteId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01
  responses:
    TooManyStreams:
      description: >-
        `too_many_streams`: as many timelines are watched for the caller as may be at once; `rate_limited`: answered by the gateway.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:too_many_streams', title: Too many timelines are watched at once, status: 429, code: too_many_streams}
    IdempotencyConflict:
      description: '`idempotency_key_in_progress`: the first request with this key is not answered yet.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first request with this key is not answered yet, status: 409, code: idempotency_key_in_progress, fields: [{field: Idempotency-Key, code: in_progress}]}
    PlacingConflict:
      description: >-
        `terms_changed`: it costs more than `totalAtMost`; `detail` says what. `idempotency_key_in_progress`: the first request
        with this key is not answered yet.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: It costs more now, status: 409, code: terms_changed, detail: The total is 2900 CNY in minor units, fields: [{field: totalAtMost, code: terms_changed}]}
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first request with this key is not answered yet, status: 409, code: idempotency_key_in_progress, fields: [{field: Idempotency-Key, code: in_progress}]}
    IdempotencyKeyReused:
      description: '`idempotency_key_reused`: this key was used for another request.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: The key was used for another request, status: 422, code: idempotency_key_reused, fields: [{field: Idempotency-Key, code: reused}]}
    BasketRefused:
      description: >-
        A rule refuses the basket: `duplicate_sku`, `price_required`, `platform_only`, `discount_too_large`, `currency_mismatch`, `amount_too_large`, `nothing_to_pay`, `platform_required`,
        `store_required`, `store_not_possible`, `destination_required`, `window_not_possible`, `window_in_the_past`,
        `window_too_far_ahead`, `window_too_short`, `window_too_long`, `platform_unknown`, `store_unknown`, `resident_unknown`, `resident_required`; or `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            duplicate_sku:
              value: {type: 'urn:yike:problem:duplicate_sku', title: An item stands on two lines, status: 422, code: duplicate_sku, fields: [{field: 'lines[1].sku', code: duplicate_sku}]}
            window_in_the_past:
              value: {type: 'urn:yike:problem:window_in_the_past', title: The window has passed, status: 422, code: window_in_the_past, fields: [{field: window.end, code: window_in_the_past}]}
    OrderRefused:
      description: >-
        A rule refuses the order. The basket: `duplicate_sku`: not for platforms, `price_required`: a platform names its prices, `platform_only`: nobody else names
        totals, discounts and what a store may ask, `discount_too_large`, `price_unknown`:
        no store can say what it costs, `currency_mismatch`, `amount_too_large`, `nothing_to_pay`, `platform_required`, `store_required`, `store_not_possible`, `destination_required`, `window_not_possible`,
        `window_in_the_past`, `window_too_far_ahead`, `window_too_short`, `window_too_long`. For whom: `platform_unknown`,
        `store_unknown`, `resident_unknown`: also one who has not agreed, `resident_required`. The hand-over: `recipient_required`,
        `address_required`, `leave_at_door_not_possible`, `locker_not_possible`. The payment: `payment_method_not_possible`,
        `payment_method_not_offered`: the city has no payment provider, `payment_token_required`, `payment_token_not_possible`. Old for new: `take_back_not_possible`, `take_back_line_unknown`, `take_back_more_than_new`, `take_back_new_one_too_cheap`. The quote:
        `quote_unknown`, `quote_expired`, `quote_not_serviceable`, `quote_for_another_basket`, `quote_used`. A test:
        `sandbox_not_possible`: not for this platform, or this order cannot end so. The key: `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            price_required:
              value: {type: 'urn:yike:problem:price_required', title: A platform names its prices, status: 422, code: price_required, fields: [{field: 'lines[0].unitPrice', code: price_required}]}
            price_unknown:
              value: {type: 'urn:yike:problem:price_unknown', title: No store can say what it costs, status: 422, code: price_unknown, fields: [{field: lines, code: price_unknown}]}
            quote_expired:
              value: {type: 'urn:yike:problem:quote_expired', title: The quote has expired, status: 422, code: quote_expired, fields: [{field: quoteId, code: quote_expired}]}
            locker_not_possible:
              value: {type: 'urn:yike:problem:locker_not_possible', title: It cannot be put into a locker, status: 422, code: locker_not_possible, fields: [{field: locker, code: locker_not_possible}]}
            sandbox_not_possible:
              value: {type: 'urn:yike:problem:sandbox_not_possible', title: This cannot be a test order, status: 422, code: sandbox_not_possible, fields: [{field: sandbox, code: sandbox_not_possible}]}
            leave_at_door_not_possible:
              value: {type: 'urn:yike:problem:leave_at_door_not_possible', title: Money is due at the door, status: 422, code: leave_at_door_not_possible, fields: [{field: unreachable, code: leave_at_door_not_possible}]}
    ReasonRefused:
      description: '`reason_not_possible`: this caller cannot give this reason. `fault_not_possible`: only operators say who is at fault. `currency_mismatch`: of `feeAtMost`. `idempotency_key_reused`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            reason_not_possible:
              value: {type: 'urn:yike:problem:reason_not_possible', title: This reason is not the caller's to give, status: 422, code: reason_not_possible, fields: [{field: reason, code: reason_not_possible}]}
    PickupConflict:
      description: >-
        `not_a_pickup_order`; `not_accepted_yet`: no store has it yet; `not_ready`: the store has not packed it;
        `code_locked`: five wrong tries, another must be issued; `order_final`: it has ended;
        `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_locked:
              value: {type: 'urn:yike:problem:code_locked', title: Five wrong tries have locked the code, status: 409, code: code_locked}
            not_a_pickup_order:
              value: {type: 'urn:yike:problem:not_a_pickup_order', title: The order is brought and not fetched, status: 409, code: not_a_pickup_order}
  examples:
    PendingRefund:
      value: {refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, amount: {amount: 500, currency: CNY}, reason: item_damaged, fault: store, status: pending, requestedAt: '2026-11-23T12:00:00Z'}
    ServiceableQuote:
      value:
        quoteId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01
        serviceable: true
        kind: routed
        fulfilment: delivery
        distanceMetres: 420
        promiseSeconds: 540
        promiseAt: '2026-11-23T10:09:00Z'
        lines:
          - {sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}}
        goodsTotal: {amount: 1300, currency: CNY}
        deliveryFee: {amount: 400, currency: CNY}
        total: {amount: 1700, currency: CNY}
        createdAt: '2026-11-23T10:00:00Z'
        expiresAt: '2026-11-23T10:10:00Z'
    PlacedOrder:
      value:
        orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
        kind: routed
        fulfilment: delivery
        state: placed
        platformId: 01937f3c-0000-7000-8000-0000000000aa
        reference: SO-20261123-0001
        lines:
          - {line: 1, sku: '6901234567892', name: Oolong tea 500 ml, quantity: 2, unitPrice: {amount: 650, currency: CNY}, substitution: refused}
          - {line: 2, sku: '6921168509256', name: Spring water 550 ml, quantity: 6, unitPrice: {amount: 200, currency: CNY}, substitution: allowed}
        goodsTotal: {amount: 2500, currency: CNY}
        deliveryFee: {amount: 400, currency: CNY}
        total: {amount: 2900, currency: CNY}
        payment: {method: provider, status: pending}
        destination: {point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, address: '88 Ninghai Road, building 3, room 502'}
        recipient: {name: Lin, phone: '+8613800000000', note: Ring twice}
        unreachable: leave_at_door
        placedAt: '2026-11-23T10:00:00Z'
        updatedAt: '2026-11-23T10:00:00Z'
    CompletedOrder:
      value:
        orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
        kind: routed
        fulfilment: delivery
        state: completed
        platformId: 01937f3c-0000-7000-8000-0000000000aa
        storeId: 01937f3c-0000-7000-8000-000000000001
        storeName: Ninghai Road corner shop
        lines:
          - {line: 1, sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}, substitution: refused, filled: {outcome: as_ordered, sku: '6901234567892', quantity: 2, unitPrice: {amount: 650, currency: CNY}}}
        goodsTotal: {amount: 1300, currency: CNY}
        deliveryFee: {amount: 400, currency: CNY}
        total: {amount: 1700, currency: CNY}
        payment: {method: provider, status: captured, authorised: {amount: 1700, currency: CNY}, captured: {amount: 1700, currency: CNY}}
        unreachable: return
        promiseAt: '2026-11-23T10:12:00Z'
        readyAt: '2026-11-23T10:05:00Z'
        delivery: {deliveryId: 01937f3c-0000-7000-8000-0000000000c1, state: delivered, courierId: 01937f3c-0000-7000-8000-0000000000c2}
        placedAt: '2026-11-23T10:00:00Z'
        updatedAt: '2026-11-23T10:11:30Z'
        endedAt: '2026-11-23T10:11:30Z'
  schemas:
    Kind:
      type: string
      description: '`routed`: the nearest able store fills it. `counter`: taken at a store, which fills it.'
      enum: [routed, counter]
    Fulfilment:
      type: string
      enum: [delivery, pickup]
    Substitution:
      type: string
      description: '`allowed`: the store may substitute, reduce or drop the line. `refused`: this line as ordered, or another store.'
      enum: [allowed, refused]
    Unreachable:
      type: string
      description: What to do when the recipient cannot be reached.
      enum: [leave_at_door, return]
    PaymentMethod:
      type: string
      description: '`nothing`: for orders that cost nothing, whatever else is named. `credit`: what recycling-service owes the resident, for orders that residents place themselves. It is held when the order is placed, and what is not due in the end is free again.'
      enum: [provider, cash, card_at_door, credit, nothing]
    PaymentStatus:
      type: string
      description: >-
        `pending`: the provider has not said yes or no; after the end of the order too, until it is known that nothing is
        held. `due`: cash or card at the hand-over. `refused`: the provider will not pay, and with `authorised` that it once
        promised to. `captured`, `collected`, `released` and `refunded` follow the end of the order as soon as that has
        taken effect.
      enum: [pending, authorised, refused, due, collected, captured, released, refunded]
    OrderState:
      type: string
      enum: [placed, offered, accepted, ready, completed, cancelled, unfulfilled, returned]
    Fault:
      type: string
      description: Who answers for it.
      enum: [resident, platform, store, courier, carrier, nobody]
    CancelReason:
      type: string
      description: >-
        The buyer: `changed_mind`, `ordered_by_mistake`, `wrong_address`, `too_slow`. The accepting store:
        `item_sold_out`, `store_closed`, `store_too_busy`. Operators: any of these and `other`.
      enum: [changed_mind, ordered_by_mistake, wrong_address, too_slow, item_sold_out, store_closed, store_too_busy, other]
    Reason:
      type: string
      description: >-
        Why an order ended or an offer was passed on. Reasons of stores and dispatch pass through unchanged: `store_too_busy`, `item_sold_out`,
        `store_closed`, `out_of_reach`, `no_courier`, `recipient_unreachable`, `payment_refused`, `not_collected`, ….
      minLength: 1
      maxLength: 60
      pattern: '^[a-z][a-z0-9_]*$'
    QuoteRequest:
      type: object
      additionalProperties: false
      required: [fulfilment, lines]
      properties:
        kind: {$ref: '#/components/schemas/Kind', description: Routed if absent.}
        platformId: {type: string, format: uuid, description: Needed only by callers that act for several platforms.}
        residentId: {type: string, format: uuid, description: 'For whom it is; agents must say so.'}
        storeId: {type: string, format: uuid, description: Counter orders only.}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines:
          type: array
          minItems: 1
          maxItems: 200
          items: {$ref: '#/components/schemas/BasketLine'}
        discount: {$ref: '#/components/schemas/Price', description: 'Platforms: taken off the goods, and shared out over the lines by what they cost.'}
        destination: {$ref: '#/components/schemas/GeoPoint', description: Needed unless it is fetched at a counter.}
        window: {$ref: '#/components/schemas/TimeWindow', description: As soon as possible if absent.}
    BasketLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, minLength: 1, maxLength: 200, description: For people to read.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 999}
        unitPrice: {$ref: '#/components/schemas/Price', description: 'Platforms: what the buyer pays for one; needed. Residents: the most they pay for one; the store''s price if absent. Counter orders cost what they cost at the store.'}
        total: {$ref: '#/components/schemas/Price', description: 'Platforms: what all pieces cost together where that is not so many times one, e.g. 3 for 10.00; then `unitPrice` may be absent. If fewer come, they cost their part of it.'}
        storePriceAtMost: {$ref: '#/components/schemas/Price', description: 'Platforms: what a store may ask for one. A store that asks more, in all lines that say so, is passed over (`price_higher`).'}
        substitution: {$ref: '#/components/schemas/Substitution', description: Allowed if absent.}
    Sku:
      type: string
      minLength: 1
      maxLength: 64
      pattern: '^[A-Za-z0-9._:-]+$'
    Price:
      type: object
      additionalProperties: false
      description: For one, in minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000}
        currency: {type: string, pattern: '^[A-Z]{3}$'}
    Quote:
      type: object
      required: [quoteId, serviceable, kind, fulfilment, goodsTotal, createdAt, expiresAt]
      properties:
        quoteId: {type: string, format: uuid}
        serviceable: {type: boolean}
        reason: {$ref: '#/components/schemas/Reason', description: Why not; only if not serviceable.}
        kind: {$ref: '#/components/schemas/Kind'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        distanceMetres: {type: integer, format: int32, minimum: 0}
        promiseSeconds: {type: integer, format: int32, minimum: 0}
        promiseAt: {type: string, format: date-time, description: When it would be there.}
        lines:
          type: array
          description: 'What each line costs: at the store that would be asked first, or as the platform named it. Absent if not serviceable.'
          items: {$ref: '#/components/schemas/QuotedLine'}
        missing:
          type: array
          description: 'What the store lacks that would be asked first, where no store has everything: only of lines that may be left out or replaced. The total falls by it.'
          items: {$ref: '#/components/schemas/MissingLine'}
        goodsTotal: {$ref: '#/components/schemas/Money'}
        deliveryFee: {$ref: '#/components/schemas/Money', description: Absent if not serviceable.}
        total: {$ref: '#/components/schemas/Money', description: Absent if not serviceable.}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    QuotedLine:
      type: object
      required: [sku, quantity, unitPrice]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1}
        unitPrice: {$ref: '#/components/schemas/Money'}
        total: {$ref: '#/components/schemas/Money', description: 'What all pieces cost together, where that is not so many times one.'}
    MissingLine:
      type: object
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1}
    PlaceOrderRequest:
      type: object
      additionalProperties: false
      required: [fulfilment, lines, payment]
      properties:
        quoteId: {type: string, format: uuid, description: 'Basket, destination, window and fulfilment must be those that were quoted.'}
        kind: {$ref: '#/components/schemas/Kind', description: Routed if absent.}
        platformId: {type: string, format: uuid, description: Needed only by callers that act for several platforms.}
        residentId: {type: string, format: uuid, description: 'The resident whose order it is, if known here: the platform''s own, or one who has agreed (`/v1/mandates`). Agents must say so; a resident who places it themselves need not.'}
        storeId: {type: string, format: uuid, description: Counter orders only; the store where it was taken.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The buyer's own number.}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines:
          type: array
          minItems: 1
          maxItems: 200
          items: {$ref: '#/components/schemas/BasketLine'}
        discount: {$ref: '#/components/schemas/Price', description: 'Platforms: taken off the goods, and shared out over the lines by what they cost.'}
        totalAtMost: {$ref: '#/components/schemas/Price', description: 'The most that the buyer agreed to pay in all, in minor units; whatever it costs if absent.'}
        payment: {$ref: '#/components/schemas/PaymentInstruction'}
        payer: {$ref: '#/components/schemas/Contact', description: 'Who pays, if somebody else than the recipient.'}
        destination: {$ref: '#/components/schemas/Destination', description: Needed unless it is fetched at a counter.}
        recipient: {$ref: '#/components/schemas/Recipient', description: Needed for deliveries.}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'As soon as possible if absent. At most 7 days ahead, at most 24 h long, at least 10 min of it still to come. Not for counter orders.'}
        unreachable: {$ref: '#/components/schemas/Unreachable', description: Return if absent.}
        locker: {$ref: '#/components/schemas/LockerChoice', description: 'Into a locker cell near the destination instead of to the door. Deliveries that are paid through the provider only.'}
        takeBack: {$ref: '#/components/schemas/TakeBackWish', description: 'Old for new: old appliances that are fetched free of charge because new ones come, each for 100.00 or more by default. Only deliveries to a resident who is known.'}
        sandbox: {$ref: '#/components/schemas/TestRun', description: 'Makes it a test order. Platforms only, where the operator allows it; whatever a platform orders that is there for tests is one anyway.'}
    TestRun:
      type: object
      description: >-
        How a test order goes. Its payment goes by the token: `tok_declined` is declined, `tok_slow` is answered after 8 seconds, any other
        pays.
      additionalProperties: false
      properties:
        outcome: {$ref: '#/components/schemas/TestOutcome', description: Delivered if absent.}
        paused: {type: boolean, description: 'It goes on only by `advanceTestOrder`, else by itself, a step every few seconds.'}
    TestOutcome:
      type: string
      description: >-
        `no_store`: none can fill it. `store_declines`, `store_silent`: the first store; the next one accepts. `accepted_in_part`: the store lacks a piece of
        a line that may be changed. `no_courier`: none is found, and it is returned. `recipient_unreachable`: the courier takes it back to the
        store; of a pickup order, nobody fetches it.
      enum: [delivered, no_store, store_declines, store_silent, accepted_in_part, no_courier, recipient_unreachable]
    AdvanceRequest:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: string, enum: [next, offered, accepted, ready, picked_up, ended], description: 'How far. `next`: one step.'}
    LockerChoice:
      type: object
      additionalProperties: false
      required: [facilityId, size]
      properties:
        facilityId: {type: string, format: uuid, description: The locker.}
        size: {type: string, enum: [small, medium, large], description: At least so large.}
        ifFull: {type: string, enum: [another_locker, ask, door], default: another_locker, description: 'What to do when it has no cell: try others within reach, ask the buyer which of them it shall be (`order.locker_choice_wanted.v1`, `chooseLocker`), or bring it to the door at once. Without any locker, and without an answer, it goes to the door.'}
    LockerAlternative:
      type: object
      required: [facilityId, facilityName, distanceMetres]
      properties:
        facilityId: {type: string, format: uuid}
        facilityName: {type: string}
        distanceMetres: {type: integer, format: int32, description: 'From the destination.'}
    LockerAnswer:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: string, enum: [locker, door]}
        facilityId: {type: string, format: uuid, description: 'One of `locker.alternatives`; with `locker` only.'}
    LockerProgress:
      type: object
      description: Codes are booking-service's, for whom they are for.
      required: [state, facilityId]
      properties:
        state: {type: string, enum: [wanted, asked, choosing, held, stored, at_door], description: '`wanted`: a cell is asked for once a store has accepted. `choosing`: the buyer is asked which of `alternatives` it shall be. `held`: one is held. `stored`: the bag is in it. `at_door`: it goes to the door.'}
        facilityId: {type: string, format: uuid, description: The locker of the cell; the one that was chosen while none is held.}
        facilityName: {type: string}
        cell: {type: string, description: What stands on its door.}
        holdId: {type: string, format: uuid, description: 'The hold at booking-service.'}
        alternatives: {type: array, description: 'While `choosing`, the nearest first.', items: {$ref: '#/components/schemas/LockerAlternative'}}
        chooseUntil: {type: string, format: date-time}
        reason: {type: string, description: 'Why it goes to the door: `cells_full`, `locker_unknown`, `out_of_reach`, `too_late`, `no_answer`, `never_dropped`, `given_up`, `chosen`, `no_choice`.'}
    TakeBackWish:
      type: object
      additionalProperties: false
      required: [items, standing]
      properties:
        items: {type: array, minItems: 1, maxItems: 10, description: 'For each new one at most one old one.', items: {$ref: '#/components/schemas/TakeBackItem'}}
        standing: {$ref: '#/components/schemas/TakeBackStanding'}
    TakeBackItem:
      type: object
      additionalProperties: false
      required: [line, code, condition]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 200, description: 'The line with the new one, counted from 1.'}
        code: {type: string, pattern: '^[a-z][a-z0-9-]{1,39}$', description: What the old one is in the catalogue of recycling-service.}
        condition: {type: string, enum: [working, broken]}
    TakeBackStanding:
      type: object
      additionalProperties: false
      required: [floor, lift, where, assisted]
      properties:
        floor: {type: integer, format: int32, minimum: -5, maximum: 150}
        lift: {type: boolean, description: One into which they fit.}
        where: {type: string, enum: [kerbside, door, inside]}
        assisted: {type: boolean, description: The resident cannot help to carry.}
    TakeBack:
      type: object
      required: [state]
      properties:
        state:
          type: string
          enum: [wanted, asked, booked, refused, withdrawn]
          description: '`wanted` until a store has taken the order; `asked` until recycling-service has answered; `withdrawn`: the order ended without being handed over.'
        pickupId: {type: string, format: uuid}
        window: {$ref: '#/components/schemas/TimeWindow'}
        reason: {type: string, description: 'Of `refused`: `item_unknown`, `not_an_appliance`, `no_slot`, or `no_new_one`: the store has none that costs enough.'}
    PaymentInstruction:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[\x21-\x7E]+$', description: 'What the provider gave the buyer to pay with. Needed for `provider`, and only there.'}
    Contact:
      type: object
      additionalProperties: false
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$'}
        phone: {$ref: '#/components/schemas/Phone'}
    Phone:
      type: string
      description: E.164.
      pattern: '^\+[1-9][0-9]{6,14}$'
      maxLength: 16
    Recipient:
      type: object
      additionalProperties: false
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$'}
        phone: {$ref: '#/components/schemas/Phone'}
        note: {type: string, maxLength: 200}
    ShownRecipient:
      type: object
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80}
        phone:
          type: string
          pattern: '^\+[0-9*]{7,15}$'
          description: E.164. To the store that took the order at its counter, all but the last four digits are `*` once it has ended.
        note: {type: string, maxLength: 200}
    Destination:
      type: object
      additionalProperties: false
      required: [point]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: Needed for deliveries.}
    ErasureRequest:
      type: object
      additionalProperties: false
      required: [residentId]
      properties:
        residentId: {type: string, format: uuid, description: Whom to forget.}
    Erasure:
      type: object
      required: [erasureId, residentId, state, requestedAt, services]
      properties:
        erasureId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        state:
          type: string
          enum: [waiting, under_way, done, called_off]
          description: '`waiting`: for what `waitsFor` names. `under_way`: everybody has been told to forget. `done`: every service has.'
        requestedAt: {type: string, format: date-time}
        services:
          type: array
          items: {$ref: '#/components/schemas/ErasureAtService'}
        waitsFor:
          type: array
          description: What must end before; only while `waiting`.
          items: {$ref: '#/components/schemas/ErasureWait'}
    ErasureWait:
      type: object
      required: [service, what]
      properties:
        service: {type: string, description: Where it is under way., example: booking-service}
        what: {type: string, description: 'Its kind, e.g. `order`, `booking`, `pickup`; `answer` while the service does not say.', example: order}
        id: {type: string, description: 'Its id at that service.'}
        until: {type: string, format: date-time, description: 'When it should be over, if that is known.'}
    ResidentExport:
      type: object
      required: [residentId, madeAt, records]
      properties:
        residentId: {type: string, format: uuid}
        madeAt: {type: string, format: date-time}
        records: {type: object, additionalProperties: true, description: 'By service, what it knows; amounts in minor units.'}
    ErasureAtService:
      type: object
      required: [service, state]
      properties:
        service: {type: string, example: dispatch-service}
        state: {type: string, enum: [pending, forgotten]}
        forgottenAt: {type: string, format: date-time}
    RecipientReadingPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/RecipientReading'}
        nextCursor: {type: string, description: Absent on the last page.}
    RecipientReading:
      type: object
      required: [orderId, reader, readAt]
      properties:
        orderId: {type: string, format: uuid}
        reader: {type: string, description: The client or user that asked., example: dispatch-service}
        readAt: {type: string, format: date-time}
    OrderPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Order'}
        nextCursor: {type: string, description: Absent on the last page.}
    Order:
      type: object
      required: [orderId, kind, fulfilment, state, lines, goodsTotal, deliveryFee, total, unreachable, placedAt, updatedAt]
      properties:
        orderId: {type: string, format: uuid}
        kind: {$ref: '#/components/schemas/Kind'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        state: {$ref: '#/components/schemas/OrderState'}
        reason: {$ref: '#/components/schemas/Reason', description: Why it ended otherwise than completed.}
        fault: {$ref: '#/components/schemas/Fault'}
        platformId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        storeId: {type: string, format: uuid, description: The store it is offered to or was accepted by.}
        storeName: {type: string}
        quoteId: {type: string, format: uuid}
        reference: {type: string}
        lines:
          type: array
          items: {$ref: '#/components/schemas/OrderLine'}
        goodsTotal: {$ref: '#/components/schemas/Money', description: Lowered when a store accepts in part or costs less.}
        discount: {$ref: '#/components/schemas/Money', description: 'What was taken off the goods, in `goodsTotal` already.'}
        deliveryFee: {$ref: '#/components/schemas/Money'}
        total: {$ref: '#/components/schemas/Money'}
        payment: {$ref: '#/components/schemas/Payment', description: Absent where nothing is to be paid.}
        payer: {$ref: '#/components/schemas/Contact'}
        destination: {$ref: '#/components/schemas/Destination'}
        recipient: {$ref: '#/components/schemas/ShownRecipient'}
        window: {$ref: '#/components/schemas/TimeWindow'}
        unreachable: {$ref: '#/components/schemas/Unreachable'}
        promiseAt: {type: string, format: date-time, description: When it is promised to be there; the latest promise of a store.}
        readyAt: {type: string, format: date-time, description: When it was packed.}
        delivery: {$ref: '#/components/schemas/DeliveryProgress'}
        locker: {$ref: '#/components/schemas/LockerProgress'}
        takeBack: {$ref: '#/components/schemas/TakeBack'}
        sandbox: {$ref: '#/components/schemas/TestRun', description: Only of a test order.}
        placedAt: {type: string, format: date-time}
        updatedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
    OrderLine:
      type: object
      required: [line, sku, quantity, unitPrice, substitution]
      properties:
        line: {type: integer, format: int32, minimum: 1}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string}
        quantity: {type: integer, format: int32, minimum: 1}
        unitPrice: {$ref: '#/components/schemas/Money'}
        total: {$ref: '#/components/schemas/Money', description: 'What all pieces cost together, where that is not so many times one.'}
        substitution: {$ref: '#/components/schemas/Substitution'}
        filled: {$ref: '#/components/schemas/FilledLine', description: What the store put into the bag; known once accepted.}
        substitute: {$ref: '#/components/schemas/FilledLine', description: 'What it put in besides, where fewer pieces came and something else for those that are missing.'}
    FilledLine:
      type: object
      required: [outcome, sku, quantity, unitPrice]
      properties:
        outcome: {type: string, enum: [as_ordered, substituted, reduced, dropped]}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: 'Of a substitute, as the store calls it.'}
        quantity: {type: integer, format: int32, minimum: 0}
        unitPrice: {$ref: '#/components/schemas/Money', description: 'What the buyer pays for one; all lines together never cost more than ordered.'}
        total: {$ref: '#/components/schemas/Money', description: 'What these pieces cost together, where that is not so many times one.'}
    Payment:
      type: object
      required: [method, status]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        status: {$ref: '#/components/schemas/PaymentStatus'}
        authorised: {$ref: '#/components/schemas/Money'}
        captured: {$ref: '#/components/schemas/Money'}
        refunded: {$ref: '#/components/schemas/Money', description: Released or paid back.}
        collected: {$ref: '#/components/schemas/Money', description: 'What was taken at the door, or at the counter.'}
    DeliveryProgress:
      type: object
      required: [deliveryId, state]
      properties:
        deliveryId: {type: string, format: uuid}
        state: {type: string, enum: [pending, assigned, at_pickup, picked_up, at_dropoff, delivered, returning, returned, cancelled]}
        courierId: {type: string, format: uuid}
        pickupEta: {type: string, format: date-time}
        dropoffEta: {type: string, format: date-time}
    CancelRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/CancelReason'}
        fault: {$ref: '#/components/schemas/Fault', description: Operators only; who answers for it.}
        feeAtMost: {$ref: '#/components/schemas/Price', description: 'The most that the caller agreed to pay for it, in minor units; whatever it costs if absent.'}
    CancellationTerms:
      type: object
      required: [orderId, state, allowed, reason, fault, fee, refund]
      properties:
        orderId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/OrderState'}
        allowed: {type: boolean}
        refusal: {type: string, enum: [order_final], description: Why not; only if not allowed.}
        reason: {$ref: '#/components/schemas/CancelReason'}
        fault: {$ref: '#/components/schemas/Fault'}
        fee: {$ref: '#/components/schemas/Money', description: What the buyer pays nevertheless.}
        refund: {$ref: '#/components/schemas/Money', description: What the buyer need not pay or gets back.}
    Cancellation:
      type: object
      required: [orderId, state, from, reason, fault, fee, refund, cancelledAt]
      properties:
        orderId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/OrderState'}
        from: {$ref: '#/components/schemas/OrderState'}
        reason: {$ref: '#/components/schemas/Reason'}
        fault: {$ref: '#/components/schemas/Fault'}
        fee: {$ref: '#/components/schemas/Money'}
        refund: {$ref: '#/components/schemas/Money'}
        cancelledAt: {type: string, format: date-time}
    Timeline:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/TimelineEntry'}
        nextCursor: {type: string, description: 'Where to go on, also later, when more has happened; absent if this page is empty.'}
    TimelineEntry:
      type: object
      required: [sequence, type, at, secondsSincePlaced, actor]
      properties:
        sequence: {type: integer, format: int64, minimum: 1, description: 'Counts per order without gaps; a store does not see all.'}
        type: {$ref: '#/components/schemas/TimelineType'}
        at: {type: string, format: date-time}
        secondsSincePlaced: {type: number, format: double}
        actor: {$ref: '#/components/schemas/Actor'}
        reason: {$ref: '#/components/schemas/Reason'}
        fault: {$ref: '#/components/schemas/Fault'}
        storeId: {type: string, format: uuid}
        storeName: {type: string}
        offerId: {type: string, format: uuid}
        attempt: {type: integer, format: int32}
        deliveryId: {type: string, format: uuid}
        courierId: {type: string, format: uuid}
        expiresAt: {type: string, format: date-time}
        promiseAt: {type: string, format: date-time}
        readyAt: {type: string, format: date-time}
        amount: {$ref: '#/components/schemas/Money'}
    TimelineType:
      type: string
      enum:
        - order.placed
        - order.authorised
        - order.offered
        - order.offer_declined
        - order.offer_expired
        - order.accepted
        - order.repacked
        - order.ready
        - order.completed
        - order.cancelled
        - order.unfulfilled
        - order.returned
        - order.pickup_reminder
        - order.pickup_code_reissued
        - order.redirected
        - order.locker_choice_wanted
        - payment.captured
        - payment.capture_refused
        - payment.released
        - payment.refunded
        - payment.collected
        - delivery.created
        - delivery.assigned
        - delivery.unassigned
        - delivery.at_pickup
        - delivery.picked_up
        - delivery.at_dropoff
        - delivery.delivered
        - delivery.returning
        - delivery.returned
        - delivery.cancelled
        - delivery.courier_wanted
        - delivery.no_courier
        - delivery.incident_raised
        - delivery.incident_resolved
    Actor:
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [platform, resident, store, courier, operator, system]}
        id: {type: string}
    Routing:
      type: object
      required: [orderId, attempts]
      properties:
        orderId: {type: string, format: uuid}
        attempts:
          type: array
          description: In the order in which the stores were asked.
          items: {$ref: '#/components/schemas/RoutingAttempt'}
        failure: {$ref: '#/components/schemas/RoutingFailure'}
    RoutingAttempt:
      type: object
      required: [attempt, offerId, storeId, outcome, offeredAt, candidates]
      properties:
        attempt: {type: integer, format: int32, minimum: 1}
        offerId: {type: string, format: uuid}
        storeId: {type: string, format: uuid}
        storeName: {type: string}
        outcome: {type: string, enum: [open, accepted, declined, expired, withdrawn]}
        reason: {$ref: '#/components/schemas/Reason', description: Why the store declined.}
        fault: {$ref: '#/components/schemas/Fault'}
        offeredAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        promiseAt: {type: string, format: date-time}
        answeredAt: {type: string, format: date-time}
        candidates:
          type: array
          items: {$ref: '#/components/schemas/Candidate'}
    RoutingFailure:
      type: object
      required: [reason, at, candidates]
      properties:
        reason: {$ref: '#/components/schemas/Reason'}
        at: {type: string, format: date-time}
        candidates:
          type: array
          items: {$ref: '#/components/schemas/Candidate'}
    Candidate:
      type: object
      required: [storeId, verdict]
      properties:
        storeId: {type: string, format: uuid}
        name: {type: string}
        distanceMetres: {type: integer, format: int32, minimum: 0}
        preparationSeconds: {type: integer, format: int32, minimum: 0}
        courierSeconds: {type: integer, format: int32, minimum: 0}
        travelSeconds: {type: integer, format: int32, minimum: 0}
        promiseSeconds: {type: integer, format: int32, minimum: 0}
        verdict: {type: string, enum: [offered, eligible, passed_over]}
        reason: {$ref: '#/components/schemas/Reason', description: Why it was passed over.}
        missing:
          type: array
          description: What it lacks of lines that may be changed. Stores that lack fewer pieces come first, even if others would be sooner.
          items: {$ref: '#/components/schemas/MissingLine'}
    PickupCode:
      type: object
      required: [orderId, code, attemptsLeft, issuedAt]
      properties:
        orderId: {type: string, format: uuid}
        code: {type: string, pattern: '^[0-9]{6}$'}
        attemptsLeft: {type: integer, format: int32, minimum: 0, maximum: 5, description: 0 means locked; the store or an operator issues another.}
        issuedAt: {type: string, format: date-time}
        collectBy: {type: string, format: date-time, description: Known once it is ready.}
    PickupCodeIssued:
      type: object
      required: [orderId, attemptsLeft, issuedAt]
      properties:
        orderId: {type: string, format: uuid}
        attemptsLeft: {type: integer, format: int32}
        issuedAt: {type: string, format: date-time}
    CollectRequest:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, pattern: '^[0-9]{6}$', maxLength: 6}
    RefundReason:
      type: string
      enum: [goodwill, late, item_missing, item_damaged, wrong_item, charged_by_mistake, other]
    RefundStatus:
      type: string
      description: >-
        `pending`: whoever moves the money has not said yes or no. `done`: the buyer has it back. `refused`: it never will be
        given back this way.
      enum: [pending, done, refused]
    RefundRequest:
      type: object
      additionalProperties: false
      required: [reason, fault]
      properties:
        amount: {$ref: '#/components/schemas/RefundAmount', description: All that is left of what was taken if absent.}
        reason: {$ref: '#/components/schemas/RefundReason'}
        fault: {$ref: '#/components/schemas/Fault'}
    RefundAmount:
      type: object
      additionalProperties: false
      description: In minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000}
        currency: {type: string, pattern: '^[A-Z]{3}$'}
    Refund:
      type: object
      required: [refundId, orderId, amount, reason, fault, status, requestedAt]
      properties:
        refundId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        amount: {$ref: '#/components/schemas/Money'}
        reason: {$ref: '#/components/schemas/RefundReason'}
        fault: {$ref: '#/components/schemas/Fault'}
        status: {$ref: '#/components/schemas/RefundStatus'}
        requestedAt: {type: string, format: date-time}
        settledAt: {type: string, format: date-time, description: When it took effect or was refused.}
    RefundList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/Refund'}
        claims:
          type: array
          description: What was asked for, the latest first.
          items: {$ref: '#/components/schemas/RefundClaim'}
    CourierPosition:
      type: object
      required: [orderId, dropoffEta]
      properties:
        orderId: {type: string, format: uuid}
        dropoffEta: {type: string, format: date-time, description: When the courier is expected at the door.}
        point: {$ref: '#/components/schemas/GeoPoint', description: Absent while it is unknown or stale.}
        at: {type: string, format: date-time, description: When the courier was there.}
    NewRefundClaim:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/RefundReason'}
        amount: {$ref: '#/components/schemas/RefundAmount', description: All that was taken if absent.}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[\s\S]*\S[\s\S]*$', description: 'In the buyer''s words.'}
        photoIds: {type: array, maxItems: 10, description: 'Of `POST /v1/photos`.', items: {type: string, format: uuid}}
    RefundClaimState:
      type: string
      enum: [open, granted, declined]
    RefundClaim:
      type: object
      required: [claimId, orderId, reason, state, claimedAt]
      properties:
        claimId: {type: string, format: uuid}
        orderId: {type: string, format: uuid}
        reason: {$ref: '#/components/schemas/RefundReason'}
        amount: {$ref: '#/components/schemas/Money', description: All that was taken if absent.}
        note: {type: string}
        photoIds: {type: array, items: {type: string, format: uuid}}
        state: {$ref: '#/components/schemas/RefundClaimState'}
        claimedAt: {type: string, format: date-time}
        refundId: {type: string, format: uuid, description: Once it is granted.}
        answer: {type: string, description: Why it was declined.}
        decidedAt: {type: string, format: date-time}
    RefundClaimPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items: {$ref: '#/components/schemas/RefundClaim'}
        nextCursor: {type: string, description: Absent on the last page.}
    RefundDecision:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {type: string, enum: [granted, declined]}
        amount: {$ref: '#/components/schemas/RefundAmount', description: 'With `granted`: what was asked for if absent.'}
        fault: {$ref: '#/components/schemas/Fault', description: 'With `granted`: who bears it.'}
        answer: {type: string, minLength: 1, maxLength: 500, pattern: '^[\s\S]*\S[\s\S]*$', description: 'With `declined`: what the buyer hears.'}
    HandOver:
      type: object
      additionalProperties: false
      required: [recipient, address]
      properties:
        recipient: {$ref: '#/components/schemas/Recipient'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$'}
    OrderRecipient:
      type: object
      required: [orderId, point]
      properties:
        orderId: {type: string, format: uuid}
        name: {type: string}
        phone: {type: string}
        address: {type: string}
        note: {type: string}
        point: {$ref: '#/components/schemas/GeoPoint'}
    Statement:
      type: object
      required: [party, day, zone, currencies]
      properties:
        party: {type: string}
        day: {type: string, format: date}
        zone: {type: string, description: 'The time zone of the city, in which the day runs.'}
        currencies:
          type: array
          description: Empty if nothing touched the party that day.
          items: {$ref: '#/components/schemas/CurrencyStatement'}
        nextCursor: {type: string, description: Absent on the last page.}
    CurrencyStatement:
      type: object
      required: [currency, owed, sum, entries]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$'}
        owed: {$ref: '#/components/schemas/Money', description: What the day leaves owed to the party; negative if it owes.}
        sum: {$ref: '#/components/schemas/Money', description: Of all entries. Always zero.}
        entries:
          type: array
          items: {$ref: '#/components/schemas/StatementEntry'}
    StatementEntry:
      type: object
      required: [at, kind, code, amount]
      properties:
        orderId: {type: string, format: uuid, description: 'The order it is about; absent on the last entry.'}
        at: {type: string, format: date-time}
        kind:
          type: string
          description: '`completion`, `cancellation`, `return`: how the order ended. `late_collection`: money taken at the door for what had been called off. `unpaid`: the provider never paid what it held, and the buyer owes it. `refund`: what was taken went back to the buyer. `payout`: the last entry, which takes what the day leaves owed over to the payout.'
          enum: [completion, cancellation, return, late_collection, unpaid, refund, payout]
        code: {type: string, description: 'What for, e.g. `goods`, `delivery_fee`, `margin`, `payment_held`, `payment_lost`, `refund`, `refund_due`, `due_to_party`, `due_from_party`.'}
        amount: {$ref: '#/components/schemas/Money', description: Positive is owed to the party; negative the party owes.}
    OfferedPaymentMethods:
      type: object
      required: [cash, online]
      properties:
        cash: {type: boolean, description: An order can be paid at the door or at the store.}
        online: {type: boolean, description: 'An order can be paid with the method `provider`.'}
    OrderTariffTerms:
      type: object
      additionalProperties: false
      required: [currency, fee, cancellation]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The currency of the city, ISO 4217. All amounts are in its minor units.'}
        fee: {$ref: '#/components/schemas/OrderTariffFee'}
        cancellation: {$ref: '#/components/schemas/OrderTariffCancellation'}
    OrderTariffFee:
      type: object
      additionalProperties: false
      description: The delivery fee that the buyer pays.
      required: [base, baseMetres, perKilometre, nightFrom, nightUntil, nightPercent]
      properties:
        base: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: 'The fee up to `baseMetres`.'}
        baseMetres: {type: integer, format: int64, minimum: 0, maximum: 1000000, description: 'The distance from the store that `base` covers.'}
        perKilometre: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: Added for each further kilometre or part of one.}
        nightFrom: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'Start of the night, in the time zone of the city.'}
        nightUntil: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', description: 'End of the night. Equal to `nightFrom`: no night fee.'}
        nightPercent: {type: integer, format: int32, minimum: 0, maximum: 1000, description: The night fee as a percentage of the day fee.}
        freeAbove: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: 'Delivery is free for goods worth more than this. Absent: never free.'}
    OrderTariffCancellation:
      type: object
      additionalProperties: false
      description: The fee for a buyer who cancels while the store prepares the order.
      required: [percentOfGoods, atMost, laterAtMostSeconds]
      properties:
        percentOfGoods: {type: integer, format: int32, minimum: 0, maximum: 100, description: The fee as a percentage of the goods.}
        atMost: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: The upper limit of that fee.}
        laterAtMostSeconds:
          type: integer
          format: int64
          minimum: 0
          maximum: 604800
          description: >-
            If the store postpones the promised time by more than this, cancelling is free. If the order arrives later than
            this after the promised time, the buyer can claim the delivery fee back.
    OrderTariff:
      type: object
      required: [terms, version, source, settingsChanged]
      properties:
        terms: {$ref: '#/components/schemas/OrderTariffTerms'}
        version: {type: integer, format: int32, description: 'The number of saved changes; also the `ETag`.'}
        source:
          type: string
          description: '`settings`: the settings `yike.order.terms` apply. `saved`: the terms that an operator saved apply.'
          enum: [settings, saved]
        settingsChanged: {type: boolean, description: 'The settings were changed after the last save. That change has no effect.'}
        changedBy: {type: string, description: 'The user or client that saved the terms; only with `source: saved`.'}
        changedAt: {type: string, format: date-time, description: 'Only with `source: saved`.'}
    OrderTariffChange:
      type: object
      required: [version, changedBy, changedAt, before, after]
      properties:
        version: {type: integer, format: int32}
        changedBy: {type: string, description: The user or client that saved the terms.}
        changedAt: {type: string, format: date-time}
        before: {$ref: '#/components/schemas/OrderTariffTerms'}
        after: {$ref: '#/components/schemas/OrderTariffTerms'}
    OrderTariffChangePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/OrderTariffChange'}}
        nextCursor: {type: string, description: Absent on the last page.}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
