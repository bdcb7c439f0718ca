openapi: 3.1.0
info:
  title: Yike order-service
  version: 1.0.0
  summary: Quotes, the order lifecycle, payments and settlements.
  description: >-
    A platform, a resident or a store's counter requests a quote, places an order and tracks it. Every order ends in exactly one of `completed`,
    `cancelled`, `unfulfilled` or `returned`. A caller without the required role gets 403. A request for another caller's order gets 404, as if the order
    did not exist.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Quotes
    description: Availability, delivery time and price of a basket for an address.
  - name: Orders
    description: Place, read, list and cancel orders.
  - name: Tracking
    description: The stored and live timeline of an order, and its routing decisions.
  - name: Courier
    description: The courier's position during a delivery.
  - name: PassingOn
    description: Passing an automatically accepted order to the next store.
  - name: Pickup
    description: Orders that the resident collects at the store with a pickup code.
  - name: PickupLookups
    description: Finding a pickup order at the store by the buyer's code alone.
  - name: TrackingLinks
    description: The progress of an order, for a recipient who has its tracking link and no login.
  - name: OrderCheckouts
    description: Paying for an order at WeChat Pay, Alipay or Stripe.
  - name: Refunds
    description: Refunds granted by an operator, by the order's platform or by a rule.
  - name: Adjustments
    description: Money that an operator moves between two parties of an order.
  - name: Ratings
    description: Buyers' ratings of completed orders, and the stores' replies.
  - name: Rounds
    description: Group buying. A store collects orders for one time window, and supplies them only if there are enough.
  - name: RoundBags
    description: Handing out a round's bags by name, and cancelling the orders that staff have entered.
  - name: Meals
    description: The menu and portions of a canteen's meal, which is a round.
  - name: StandingOrders
    description: What a canteen's regulars order each week.
  - name: MealOrders
    description: Turning standing orders into a meal's orders.
  - name: PickupPoints
    description: The places where a store's rounds are handed out, and the residents who organise them.
  - name: Invoices
    description: The details that a store needs to issue an invoice.
  - name: Settlements
    description: Amounts owed, per party and day.
  - name: OrderMoney
    description: What an order cost in the end, refunds of returned goods, and refunds in cash.
  - name: Accounts
    description: Balances, statements for any range of days, payouts and cash handed in.
  - name: AccountExports
    description: Statements as files.
  - name: Programmes
    description: Meal subsidies and emergency rations that an office pays for or limits, and their uses.
  - name: ProgrammeMembers
    description: The members of a programme and their cards.
  - name: ProgrammeExports
    description: A programme's uses as a file.
  - name: Allowances
    description: What a member of a programme has left.
  - name: Campaigns
    description: Campaigns that issue coupons, and their reports. A store, the city or a sponsor pays.
  - name: CampaignExports
    description: A campaign's uses as a file.
  - name: Coupons
    description: A resident's coupons, and their codes for a store's counter.
  - name: Overviews
    description: The operator's daily figures.
  - name: Recipients
    description: Recipient details, which the courier reads and the buyer can correct.
  - name: Privacy
    description: Erasure and export of a resident's data in all services, and the audit log of access to recipient details.
  - name: Sandbox
    description: Test orders. The platform chooses their outcome, and they reach no real store, courier or payment provider.
  - name: Payees
    description: The platforms and stores that receive the buyer's money themselves.
  - name: Tariffs
    description: The delivery fee, the cancellation terms and the payment methods of the city.
paths:
  /v1/quotes:
    post:
      tags: [Quotes]
      operationId: createQuote
      summary: Create a quote
      description: >-
        Roles `platform`, `resident`, `agent` (routed) and `store` (counter). Returns whether the basket can be served, when, and at what price. The quote is
        valid for 10 minutes; an order that references it is charged the quoted delivery fee. A basket that cannot be served is not an error: `serviceable` is
        false and `reason` gives the cause. A platform sets its own prices. All other buyers pay the store's prices: `lines` shows them for the store that
        would get the first offer.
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
                summary: A pickup at the nearest eligible store
                value:
                  fulfilment: pickup
                  lines:
                    - {sku: '6901234567892', quantity: 1, unitPrice: {amount: 650, currency: CNY}}
                  destination: {lat: 31.2304, lng: 121.4737, datum: gcj02}
              atTheStoresPrice:
                summary: A resident's quote at the store's prices
                value:
                  fulfilment: delivery
                  lines:
                    - {sku: '6901234567892', quantity: 2}
                  destination: {lat: 31.2304, lng: 121.4737}
      responses:
        '201':
          description: The quote.
          headers:
            Location: {description: The URL of the quote., schema: {type: string}}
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
        '409': {$ref: '#/components/responses/QuotingConflict'}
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
      description: Allowed for the requester and operators. An expired quote remains readable for one day.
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
        Roles `platform`, `resident`, `agent` (routed) and `store` (counter, at its own store). An agent orders for a resident who has given a mandate; the
        resident is the buyer. The order is stored with its payment `pending`. Authorisation is a separate step, keyed by the order's id. Routing starts once
        the payment is authorised, or immediately for cash or card at the door. If the provider declines or does not respond within 60 s, the order is
        `cancelled` with reason `payment_refused`. A platform sets its own prices and bears the difference if a store charges more. All other buyers pay the
        store's prices, up to the quoted prices or the limits they set. A store with a higher total is skipped; if the store's total is lower, the order total
        is reduced when the store accepts.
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
                summary: A delivery ordered at a store's counter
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
                summary: A pickup at the nearest eligible store
                value:
                  fulfilment: pickup
                  lines:
                    - {sku: '6901234567892', quantity: 1, unitPrice: {amount: 650, currency: CNY}}
                  payment: {method: provider, token: tok_visible_only_to_the_provider}
                  destination: {point: {lat: 31.2304, lng: 121.4737}}
              test:
                summary: A test order for which no courier is found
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
            Location: {description: The URL of the order., schema: {type: string}}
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
        A platform or resident sees its own orders. An agent sees those of the residents for whom it has ordered. A store sees those currently offered to it
        or accepted by it. An operator sees all.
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
          description: 'Only orders with this fulfilment. Default: both.'
          schema: {$ref: '#/components/schemas/Fulfilment'}
        - name: storeId
          in: query
          required: false
          description: Only orders assigned to this store.
          schema: {type: string, format: uuid}
        - name: platformId
          in: query
          required: false
          description: Only orders of this platform.
          schema: {type: string, format: uuid}
        - name: reference
          in: query
          required: false
          description: Only orders with this buyer's reference.
          schema: {type: string, minLength: 1, maxLength: 64}
        - name: placedFrom
          in: query
          required: false
          description: Only orders placed at or after this time.
          schema: {type: string, format: date-time}
        - name: placedUntil
          in: query
          required: false
          description: Only orders placed before this time.
          schema: {type: string, format: date-time}
        - name: residentId
          in: query
          required: false
          description: Only orders for this resident. A store gets only those that it placed itself.
          schema: {type: string, format: uuid}
        - name: number
          in: query
          required: false
          description: Only orders with this short number. Numbers start at 1 each day in each store, so several orders can match.
          schema: {type: integer, format: int32, minimum: 1, maximum: 2147483647}
        - name: contacts
          in: query
          required: false
          description: >-
            False omits `recipient`, `payer`, `destination` and `trackingUrl`. The request then adds no entry to the audit log of access to
            recipient details. Default: true.
          schema: {type: boolean}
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
  /v1/order-lookups:
    post:
      tags: [Orders]
      operationId: findOrdersByPhone
      summary: Find orders by phone number
      description: >-
        Allowed for operators. Returns the orders whose recipient or payer has exactly this number, newest first. Test orders and orders whose
        contact details were erased are not found. Each returned order gets an entry in the audit log of access to recipient details
        (`listRecipientReadings`). The number is in the body so that it stays out of access logs.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderLookup'}
            example: {phone: '+8613800000000'}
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
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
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
        A store does not see the recipient, address or payment unless the order was placed at its own counter. In that case the phone number is masked once
        the order has ended. The recipient's details are erased after a retention period (default: 30 days after the order ends).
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
      summary: Get the cancellation terms of an order
      description: >-
        Returns what `cancel` would do now with the same reason: whether it is allowed, the fee, the fault and the refund. The terms depend on the order's
        state and the time, so pass the accepted fee as `feeAtMost` when cancelling. Cancellation is free if the promised time shown during the offer to the
        store has passed, the store has postponed it by more than 10 minutes, or the hand-over failed through the courier's fault. `fault` then names the
        responsible party.
      parameters:
        - name: reason
          in: query
          required: false
          description: 'The reason that would be passed to `cancel`. Default: the caller changed their mind.'
          schema: {$ref: '#/components/schemas/CancelReason'}
        - name: fault
          in: query
          required: false
          description: 'The responsible party that would be passed to `cancel`. Only for operators. Default: the party that the reason implies.'
          schema: {$ref: '#/components/schemas/Fault'}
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
        For the buyer, cancelling is free before `accepted`. By default it costs 20 % of the goods (at most 20.00) in `accepted`. In `ready`, or once the
        courier has the bag, it costs the goods and the delivery fee in full. After the first promised time has passed, it is free again until the hand-over,
        regardless of who is late, and a bag in transit is returned. The accepting store and operators can also cancel. If the fault is that of the store,
        courier, carrier or nobody, the buyer is refunded in full. A store that withdraws its own counter order is at fault, unless the bag has left and the
        reason is `changed_mind` or `too_slow`. Cancelling a cancelled order returns the same response.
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
            `order_final`: the order has already ended in another state. `terms_changed`: the fee exceeds `feeAtMost`; `detail` gives the fee.
            `idempotency_key_in_progress`: a request with this key is still in progress.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                order_final:
                  value: {type: 'urn:yike:problem:order_final', title: The order has ended, status: 409, code: order_final}
                terms_changed:
                  value: {type: 'urn:yike:problem:terms_changed', title: The amount exceeds the agreed maximum, status: 409, code: terms_changed, detail: The fee is 2900 CNY in minor units, fields: [{field: feeAtMost, code: terms_changed}]}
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
      summary: Choose an alternative locker
      description: >-
        Allowed for the buyer while `locker.state` is `choosing`, until `locker.chooseUntil`. After that, the order is delivered to the door. A cell is
        requested at the chosen locker. If that locker is full by then, the buyer is asked to choose again.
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
          description: '`locker_not_asked`: no locker choice is pending; `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:locker_not_asked', title: No locker choice is pending, status: 409, code: locker_not_asked}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`locker_not_offered`: the locker is not in `locker.alternatives`; `facility_required`; `facility_not_possible`: a locker is given for delivery to the door; `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:locker_not_offered', title: The locker is not one of the alternatives, status: 422, code: locker_not_offered, fields: [{field: facilityId, code: locker_not_offered}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/advance:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Sandbox]
      operationId: advanceTestOrder
      summary: Advance a test order
      description: >-
        Runs the pending steps immediately, up to the given step or the end of the order, whichever comes first: a slow payment completes, the store accepts
        and packs, the courier picks up and delivers. The timeline, webhooks and payment behave as for a real order. An order that has ended is unchanged.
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
          description: The current state of the order.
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
          description: '`not_a_test_order`: this is a real order. `idempotency_key_in_progress`.'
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
      summary: List or stream the events of an order
      description: >-
        Oldest first. With `Accept: text/event-stream`, the stored entries are sent first and the stream stays open. Each entry is one message: `id` is its
        sequence number, `event` its type and `data` the entry as JSON. An idle stream gets a keep-alive comment every 15 s. `Last-Event-ID` resumes after
        that entry, on any instance. A store sees no entries about other stores or the payment, and its stream ends when the order moves to another store. A
        caller can have at most 200 open streams per instance.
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
      summary: Get the routing decisions of an order
      description: >-
        Allowed for the buyer and operators. Lists the stores that were considered, their figures, and why each was skipped. Candidates are shown for the
        latest search; an earlier attempt shows only the store that got the offer. Empty for counter orders, whose store is fixed.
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
      summary: Get the pickup code of an order
      description: 'The resident shows this code at the store. Allowed only for the buyer: the platform, the resident, or the store that placed the order at its counter. Available once the order is accepted.'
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
      summary: Reissue a pickup code
      description: Allowed for the accepting store and operators. The old code stops working. Only the buyer can read the new code.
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
      summary: Hand over a pickup order
      description: >-
        Allowed for the accepting store. Checks the pickup code and completes the order. Five wrong attempts lock the code until it is reissued. Repeating a
        successful request with the correct code returns the same response.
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
          description: '`wrong_code`: the pickup code is wrong; `detail` gives the number of attempts left. `age_not_checked`: the goods are age-restricted, and `ageChecked` is not true.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                wrong_code:
                  value: {type: 'urn:yike:problem:wrong_code', title: The pickup code is wrong, status: 422, code: wrong_code, detail: 4 tries left, fields: [{field: code, code: wrong_code}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/pass-on:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [PassingOn]
      operationId: passOrderOn
      summary: Pass an order on to the next store
      description: >-
        For a store that accepted the order automatically, while `canPassOn` is true. The store's offer becomes `declined`, its stock is released, and the
        delivery is cancelled. The order is `placed` again and is offered to the next store; if there is none, it becomes `unfulfilled`. The buyer pays no
        more than agreed. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PassOn'}
            example: {reason: store_too_busy}
      responses:
        '204':
          description: The store no longer has the order.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `cannot_pass_on`: a person accepted the order, it is packed or has left, or only this store can serve it; cancel it instead. `order_final`: the order has ended.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:cannot_pass_on', title: 'The order can only be cancelled', status: 409, code: cannot_pass_on}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/change-to-pickup:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Pickup]
      operationId: changeOrderToPickup
      summary: Change a delivery to a pickup
      description: >-
        Allowed for the buyer while `canChangeToPickup` is true: a store has accepted the order, and neither a courier nor the store has taken its delivery.
        The delivery is cancelled, the delivery fee is dropped, and the order gets a pickup code. An order that was to be paid at the door is paid at the
        store. The change cannot be undone. Repeating the request returns the order unchanged.
      responses:
        '200':
          description: The order, now a pickup.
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
          description: >-
            `courier_assigned`: a courier or the store has taken the delivery. `not_accepted_yet`: no store has accepted the order. `not_brought`: the order
            was placed as a pickup. `order_final`: the order has ended.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:courier_assigned', title: A courier or the store has taken the delivery, status: 409, code: courier_assigned}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-code-lookups:
    post:
      tags: [PickupLookups]
      operationId: findOrderByPickupCode
      summary: Find a pickup order by its code
      description: >-
        Returns the store's accepted or ready pickup order that has this code. Complete it with `collectOrder` and the same code.
        At an unattended store, the buyer cannot cancel the order and it does not expire for the next five minutes. Otherwise the lookup changes nothing.
        After five wrong codes in a row, the store's lookups fail with 429 for one minute; `collectOrder` still works. A right code resets the count, at most once a minute.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupCodeLookup'}
            example: {storeId: 0199b3a0-0000-7000-8000-00000000000a, code: '480215'}
      responses:
        '200':
          description: The order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
              examples:
                order: {$ref: '#/components/examples/PlacedOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`wrong_code`: no open pickup order of the store has this code.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:wrong_code', title: The pickup code is wrong, status: 422, code: wrong_code}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/rating:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Ratings]
      operationId: getOrderRating
      summary: Get the rating of an order
      description: >-
        Allowed for the buyer, an agent with a mandate, and operators.
      responses:
        '200':
          description: The rating.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rating'}
              example: {ratingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, storeId: 0199b3a0-0000-7000-8000-00000000000a, stars: 5, comment: Quick and well packed., ratedOn: '2026-11-23'}
        '204':
          description: The order has no rating.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Ratings]
      operationId: rateOrder
      summary: Rate an order
      description: >-
        A completed order can be rated once. The rating is public without the buyer or the order, and does not affect routing. Repeating the same rating
        returns it again. `editRating` changes it. A store's own staff and its chain cannot rate it. Ratings of test orders are not listed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRating'}
            example: {stars: 5, comment: Quick and well packed.}
      responses:
        '200':
          description: The rating.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rating'}
              example: {ratingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, storeId: 0199b3a0-0000-7000-8000-00000000000a, stars: 5, comment: Quick and well packed., ratedOn: '2026-11-23'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`order_not_completed`: only a completed order can be rated. `already_rated`: the order has a different rating. `own_store`: the caller works for the store. `comment_removed`: an operator removed an earlier comment, so only stars can be given.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:already_rated', title: The order is already rated, status: 409, code: already_rated}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/ratings:
    get:
      tags: [Ratings]
      operationId: listRatings
      summary: List a store's ratings, newest first
      description: >-
        Needs no token. Phone numbers and email addresses in comments and replies are masked. An unknown store has no ratings.
      security: []
      parameters:
        - name: storeId
          in: query
          required: true
          description: The id of the store.
          schema: {type: string, format: uuid}
          example: 0199b3a0-0000-7000-8000-00000000000a
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of ratings, with the store's average.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RatingPage'}
              example: {items: [{ratingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, storeId: 0199b3a0-0000-7000-8000-00000000000a, stars: 5, comment: Quick and well packed., ratedOn: '2026-11-23'}], count: 1, averageStars: 5}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/ratings/{ratingId}:
    parameters:
      - {$ref: '#/components/parameters/RatingId'}
    put:
      tags: [Ratings]
      operationId: editRating
      summary: Change a rating
      description: >-
        Allowed for the buyer of the rated order, and an agent with a mandate. Changes the stars and the comment. The store's reply stays.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRating'}
            example: {stars: 4, comment: The store replaced the bottle.}
      responses:
        '200':
          description: The changed rating.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rating'}
              example: {ratingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, storeId: 0199b3a0-0000-7000-8000-00000000000a, stars: 4, comment: The store replaced the bottle., ratedOn: '2026-11-23'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`comment_removed`: an operator removed an earlier comment, so only the stars can change. `own_store`: the caller works for the store.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                comment_removed:
                  value: {type: 'urn:yike:problem:comment_removed', title: An operator has removed the comment, status: 409, code: comment_removed}
                own_store:
                  value: {type: 'urn:yike:problem:own_store', title: A store's staff cannot rate it, status: 409, code: own_store}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Ratings]
      operationId: withdrawRating
      summary: Withdraw a rating
      description: >-
        Allowed for the buyer of the rated order, and an agent with a mandate. Removes the rating with its comment and the store's reply. The order can then
        be rated again. Repeating the request has no further effect.
      responses:
        '204':
          description: The rating is withdrawn.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/ratings/{ratingId}/reply:
    parameters:
      - {$ref: '#/components/parameters/RatingId'}
    put:
      tags: [Ratings]
      operationId: replyToRating
      summary: Reply to a rating
      description: >-
        Allowed for the rated store and its chain. The reply is public and replaces an earlier one. A store cannot change or delete a rating.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RatingReply'}
            example: {text: Thank you!}
      responses:
        '200':
          description: The rating with the reply.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rating'}
              example: {ratingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, storeId: 0199b3a0-0000-7000-8000-00000000000a, stars: 5, comment: Quick and well packed., ratedOn: '2026-11-23', reply: Thank you!}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/ratings/{ratingId}/text:
    parameters:
      - {$ref: '#/components/parameters/RatingId'}
    delete:
      tags: [Ratings]
      operationId: removeRatingText
      summary: Remove the text of a rating
      description: >-
        Operators only. Removes the comment and the reply, for example because they are abusive or name a person. The stars remain.
      responses:
        '204':
          description: The text is removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds:
    post:
      tags: [Rounds]
      operationId: openRound
      summary: Open a round
      description: >-
        Allowed for the store, its chain and operators. Buyers join by placing an order with `roundId`. Such an order holds its stock and its payment, and
        stays `placed` until the round closes. With enough orders the round goes ahead, and the store accepts them automatically. Otherwise every order is
        cancelled free of charge with the reason `round_too_small`. Afterwards, a round can only be postponed or cancelled.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRound'}
            example:
              storeId: 0199b3a0-0000-7000-8000-00000000000a
              title: Navel oranges from the orchard
              skus: ['6901234567892']
              closesAt: '2026-11-23T12:00:00Z'
              window: {start: '2026-11-24T09:00:00Z', end: '2026-11-24T11:00:00Z'}
              fewestOrders: 20
              mostOrders: 100
              place: East gate of Plane Tree Estate
      responses:
        '201':
          description: The round is open.
          headers:
            Location: {description: The URL of the round., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Round'}
              examples:
                open: {$ref: '#/components/examples/OpenRound'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `store_unknown`: not the caller's store, or not confirmed. `round_limits_not_possible`: `mostOrders` is below `fewestOrders`, or a group buy needs no orders.
            Meals: `not_a_meal`, `item_not_in_round`, `duplicate_sku`, `meal_exists`: the store has a meal with this title, start and pickup point.
            `round_closes_in_the_past`. `round_closes_too_late`: it closes less than two hours before its window. `item_not_carried`: the store does not sell
            the item online. `round_not_serviceable`: the store could not take an order for this window and point, for example outside its opening hours;
            `detail` gives the reason. `round_needs_staff`: the store is unattended. `pickup_point_unknown`: the store has no such pickup point in use.
            `place_not_possible`: `place` or `point` is given with `pickupPointId`.
            `window_in_the_past`, `window_too_far_ahead`, `window_too_short`, `window_too_long`, `idempotency_key_reused`.
            Programmes: `programme_unknown`, `programme_not_running`, `store_not_in_programme`, `item_not_in_programme`, `head_start_not_possible`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                round_closes_too_late:
                  value: {type: 'urn:yike:problem:round_closes_too_late', title: A round must close at least two hours before its window, status: 422, code: round_closes_too_late, fields: [{field: closesAt, code: round_closes_too_late}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Rounds]
      operationId: listRounds
      summary: List rounds, newest first
      description: Needs no token. Without `storeId`, `programmeId` and `pickupPointId`, it lists only rounds that are open.
      security: []
      parameters:
        - name: lat
          in: query
          description: 'Latitude, in degrees. With `lng`, only rounds whose `point` is within about 2 km. Default: anywhere.'
          schema: {type: number, format: double, minimum: -90, maximum: 90}
          example: 31.2311
        - name: lng
          in: query
          description: Longitude of the same point, in degrees.
          schema: {type: number, format: double, minimum: -180, maximum: 180}
          example: 121.4752
        - name: datum
          in: query
          description: 'Geodetic datum of `lat` and `lng`. Default: `wgs84`.'
          schema: {type: string, maxLength: 5, pattern: '^(wgs84|gcj02|bd09)$'}
        - name: storeId
          in: query
          description: 'Only the rounds of this store, in every state. Default: all stores.'
          schema: {type: string, format: uuid}
        - name: programmeId
          in: query
          description: 'Only the rounds of this programme, in every state. Default: all rounds.'
          schema: {type: string, format: uuid}
        - name: kind
          in: query
          description: '`group_buy`, `meal` or `any`. Default: `group_buy`.'
          schema: {type: string, maxLength: 9, pattern: '^(group_buy|meal|any)$'}
        - name: pickupPointId
          in: query
          description: 'Only the rounds at this pickup point, in every state. Default: all rounds.'
          schema: {type: string, format: uuid}
        - name: from
          in: query
          description: 'Only rounds whose window starts at this time or later. Default: no limit.'
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: 'Only rounds whose window starts before this time. Default: no limit.'
          schema: {type: string, format: date-time}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of rounds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RoundPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    get:
      tags: [Rounds]
      operationId: getRound
      summary: Read a round
      description: Needs no token. It counts the orders and names no buyer.
      security: []
      responses:
        '200':
          description: The round.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Round'}
              examples:
                open: {$ref: '#/components/examples/OpenRound'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Rounds]
      operationId: postponeRound
      summary: Postpone a round
      description: >-
        Allowed for the store, its chain and operators, until the window ends. The window can move to a later time, and so can the close of a round that is
        still `open`. Shortly after the response, every order that has not left the store gets the new window, with `order.postponed.v1`. Its buyer can then
        cancel free of charge. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RoundPostponement'}
            example: {closesAt: '2026-11-23T12:00:00Z', window: {start: '2026-11-25T09:00:00Z', end: '2026-11-25T11:00:00Z'}}
      responses:
        '200':
          description: The round with its new times.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Round'}
              examples:
                open: {$ref: '#/components/examples/OpenRound'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: "`round_over`: the round was cancelled, or its window has ended. `round_closed`: the close cannot move once it has passed."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:round_over', title: The round was cancelled or its window has ended, status: 409, code: round_over}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `round_not_later`: a time is earlier than before. `meal_day_fixed`: a meal cannot move to another day. `meal_exists`.
            `round_terms_fixed`: another field differs from the round's. As when opening a round:
            `round_closes_too_late`, `round_not_serviceable`, `window_in_the_past`, `window_too_far_ahead`, `window_too_short`, `window_too_long`,
            `programme_not_running`, `store_not_in_programme`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:round_not_later', title: A round can only move to a later time, status: 422, code: round_not_later, fields: [{field: window, code: round_not_later}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    post:
      tags: [Rounds]
      operationId: cancelRound
      summary: Cancel a round
      description: >-
        Allowed for the store, its chain and operators, also after the round went ahead. Shortly after the response, every order that has not ended is
        cancelled free of charge, with the reason `round_cancelled` and the fault `store`. The request is idempotent.
      responses:
        '200':
          description: The round, now `cancelled`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Round'}
              examples:
                cancelled: {$ref: '#/components/examples/CancelledRound'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: "`round_over`: the round's window has ended."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:round_over', title: The window of the round has ended, status: 409, code: round_over}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/sheet:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    get:
      tags: [Rounds]
      operationId: getRoundSheet
      summary: Read the packing sheet of a round
      description: >-
        Allowed for the store, its chain and operators. The sheet is computed from the orders at each request. It leaves out orders that are `cancelled` or
        `unfulfilled`, or whose payment is pending. The organiser of the round's pickup point gets the pickups at that point, until three days after the
        window. Reads of bag names are audit-logged.
      responses:
        '200':
          description: The totals by item, and the bags.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RoundSheet'}
              example:
                roundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38
                totals: [{sku: '6901234567892', name: Navel oranges 2.5 kg, quantity: 2}]
                bags: [{orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, number: 1, state: accepted, fulfilment: pickup, lines: [{sku: '6901234567892', name: Navel oranges 2.5 kg, quantity: 2}]}]
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/sheet-export:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    get:
      tags: [Rounds]
      operationId: exportRoundSheet
      summary: Export the packing sheet of a round as CSV
      description: >-
        Has a row for each total of `getRoundSheet`, and then one for each line of each bag. The column `row` is `total` or `bag`. `due` is in major units,
        on the first row of a bag. A sheet with bag names has them in a last column, `bagName`. The encoding is UTF-8 with a byte order mark.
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
  /v1/rounds/{roundId}/bags/{orderId}/hand-over:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [RoundBags]
      operationId: handOverBag
      summary: Hand over a bag without its code
      description: >-
        Allowed for the store, its chain and the organiser of the round's pickup point. It completes a pickup at that point, an entered pickup,
        or a member's pickup in a meal. The bag need not be marked as ready, except for an organiser before the window. The request is idempotent.
      parameters:
        - {name: ageChecked, in: query, description: 'Whether the store has checked the age of the buyer. Default: false.', schema: {type: boolean}}
      responses:
        '204':
          description: The order is completed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `not_accepted_yet`, `not_ready`, `order_final`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_ready', title: The store has not packed the order yet, status: 409, code: not_ready}
        '422':
          description: >-
            `age_not_checked`: the bag has age-restricted goods. Only the store can hand it over, with `ageChecked`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:age_not_checked', title: The store must check the age of the buyer, status: 422, code: age_not_checked}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/bags/{orderId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [RoundBags]
      operationId: cancelEnteredOrder
      summary: Cancel an entered order
      description: >-
        Allowed for the store, its chain and the organiser of the round's pickup point. The order ends free of charge, as if the store had withdrawn it with
        `cancelOrder`. An organiser can cancel only until the bag is ready or the window begins. The request is idempotent.
      responses:
        '204':
          description: The order is cancelled.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `bag_packed`, `order_final`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:order_final', title: The order has ended, status: 409, code: order_final}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/menu:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    put:
      tags: [Meals]
      operationId: editMenu
      summary: Change a meal's menu or portions
      description: >-
        Allowed for the store, its chain and operators, until the window ends. An omitted field stays as it is. No buyer is notified.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MenuEdit'}
            example: {menu: 'Braised chicken, greens and rice', portions: [{sku: set-a, quantity: 80}]}
      responses:
        '200':
          description: The meal.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Round'}
              examples:
                example: {$ref: '#/components/examples/OpenRound'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `round_over`: the meal was cancelled, or its window has ended. `portions_ordered`: more portions are ordered already.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:portions_ordered', title: More portions are ordered already, status: 409, code: portions_ordered}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `not_a_meal`, `item_not_in_round`, `duplicate_sku`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_a_meal', title: Only a meal has a menu and portions, status: 422, code: not_a_meal}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rounds/{roundId}/standing-orders:
    parameters:
      - {$ref: '#/components/parameters/RoundId'}
    post:
      tags: [MealOrders]
      operationId: placeStandingOrders
      summary: Place a meal's missing standing orders
      description: >-
        Allowed for the store and its chain. Send it after opening a meal, and for each open meal after saving a standing order. It places an entered order
        for each standing order that matches the meal and has none, each in its own transaction. The request is idempotent.
      parameters:
        - {name: resume, in: query, description: A standing order whose skipped day this meal is. It gets an order again., schema: {type: string, format: uuid}}
      responses:
        '200':
          description: What was placed, and what was refused.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandingOrdersPlaced'}
              example: {placed: 39, refusals: [{standingOrderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b40, name: Wang Xiulan, code: member_removed}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/standing-orders:
    post:
      tags: [StandingOrders]
      operationId: createStandingOrder
      summary: Create a standing order
      description: >-
        Allowed for the store and its chain. It places no order: see `placeStandingOrders`. It is deleted 90 days after its last order, change or pause.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewStandingOrder'}
            example: {storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Wang Xiulan, weekdays: [monday, wednesday], lines: [{sku: set-a, quantity: 1}]}
      responses:
        '201':
          description: Created.
          headers:
            Location: {description: The URL of the standing order., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandingOrder'}
              examples:
                example: {$ref: '#/components/examples/StandingOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `store_unknown`, `card_unknown`, `store_not_in_programme`, `pickup_point_unknown`, `duplicate_sku`, `currency_mismatch`. `place_not_possible`: it
            has both a pickup point and a delivery. `range_not_possible`: the pause ends before it begins. `delivery_fee_not_possible`: the store does not
            always deliver itself. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:card_unknown', title: No such card, status: 422, code: card_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [StandingOrders]
      operationId: listStandingOrders
      summary: List a store's standing orders, newest first
      description: >-
        Allowed for the store and its chain.
      parameters:
        - {name: storeId, in: query, required: true, description: The store., schema: {type: string, format: uuid}, example: 0199b3a0-0000-7000-8000-00000000000a}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of standing orders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandingOrderPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/standing-orders/{standingOrderId}:
    parameters:
      - {name: standingOrderId, in: path, required: true, description: The id of the standing order., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b40}
    get:
      tags: [StandingOrders]
      operationId: getStandingOrder
      summary: Read a standing order
      description: >-
        Allowed for the store and its chain.
      responses:
        '200':
          description: The standing order.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandingOrder'}
              examples:
                example: {$ref: '#/components/examples/StandingOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [StandingOrders]
      operationId: editStandingOrder
      summary: Change or pause a standing order
      description: >-
        Allowed for the store and its chain. In meals that are still open, it cancels the orders that no longer fit, and `placeStandingOrders` then places the
        new ones. A skipped day stays skipped.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StandingOrderTerms'}
            example: {name: Wang Xiulan, weekdays: [monday, wednesday], lines: [{sku: set-a, quantity: 1}], pause: {from: '2026-11-23', until: '2026-11-29'}}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StandingOrder'}
              examples:
                example: {$ref: '#/components/examples/StandingOrder'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412':
          description: >-
            `stale`: the standing order has changed since it was read.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stale', title: The standing order has changed, status: 412, code: stale}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `store_unknown`, `card_unknown`, `store_not_in_programme`, `pickup_point_unknown`, `duplicate_sku`, `currency_mismatch`. `place_not_possible`: it
            has both a pickup point and a delivery. `range_not_possible`: the pause ends before it begins. `delivery_fee_not_possible`: the store does not
            always deliver itself. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:card_unknown', title: No such card, status: 422, code: card_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [StandingOrders]
      operationId: removeStandingOrder
      summary: Remove a standing order
      description: >-
        Allowed for the store and its chain. It cancels its orders in meals that are still open.
      responses:
        '204':
          description: Removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points:
    post:
      tags: [PickupPoints]
      operationId: createPickupPoint
      summary: Create a pickup point
      description: >-
        Allowed for the store, its chain and operators. Rounds are then opened at the point with `pickupPointId`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPickupPoint'}
            example: {storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Plane Tree Estate, point: {lat: 31.2311, lng: 121.4752}, shareBasisPoints: 1000}
      responses:
        '201':
          description: Created.
          headers:
            Location: {description: The URL of the pickup point., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPoint'}
              examples:
                example: {$ref: '#/components/examples/PickupPoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `store_unknown`: not the caller's store, or not confirmed. `point_name_is_an_address`: the name has a flat number, which belongs in `directions`.
            `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:store_unknown', title: No such store, status: 422, code: store_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [PickupPoints]
      operationId: listPickupPoints
      summary: List pickup points, newest first
      description: >-
        With `storeId`, the store, its chain and operators get the store's points, also the retired ones. Only a resident may omit it, and gets the points that they
        organise, or did in the last year.
      parameters:
        - {name: storeId, in: query, description: 'The store. Default: the points of the calling resident.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of pickup points.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPointPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    get:
      tags: [PickupPoints]
      operationId: getPickupPoint
      summary: Read a pickup point
      description: >-
        Allowed for the store, its chain, operators and the point's organiser.
      responses:
        '200':
          description: The pickup point.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPoint'}
              examples:
                example: {$ref: '#/components/examples/PickupPoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [PickupPoints]
      operationId: editPickupPoint
      summary: Change a pickup point
      description: >-
        Allowed for the store, its chain and operators. The organiser can change only `directions`. A round keeps the name, position and share that it was
        opened with.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PickupPointTerms'}
            example: {name: Plane Tree Estate, point: {lat: 31.2311, lng: 121.4752}, shareBasisPoints: 1200}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPoint'}
              examples:
                example: {$ref: '#/components/examples/PickupPoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `pickup_point_retired`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:pickup_point_retired', title: The pickup point is retired, status: 409, code: pickup_point_retired}
        '412':
          description: >-
            `stale`: the point has changed since it was read.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stale', title: The pickup point has changed, status: 412, code: stale}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `point_name_is_an_address`: the name has a flat number, which belongs in `directions`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:point_name_is_an_address', title: The public name must not have a flat number, status: 422, code: point_name_is_an_address}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [PickupPoints]
      operationId: retirePickupPoint
      summary: Retire a pickup point
      description: >-
        Allowed for the store, its chain and operators. Its organiser is removed, and its report stays. The request is idempotent.
      responses:
        '204':
          description: The point is retired.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `point_in_use`: the point has a round or a bag that has not ended.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:point_in_use', title: The pickup point has open rounds or bags, status: 409, code: point_in_use}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}/invitation:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    post:
      tags: [PickupPoints]
      operationId: inviteOrganiser
      summary: Invite an organiser
      description: >-
        Allowed for the store, its chain and operators. The link works once, within seven days, and replaces any earlier link. The current organiser stays
        until it is accepted.
      responses:
        '200':
          description: The new link. It is not shown again.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrganiserInvitation'}
              example: {token: q3Zr0m8Xb1VtY7kLw2NcHs9Ua4DfGj6Pe5Ri0OyTxMA, url: 'https://yike.example/resident/organiser/#/invitation/01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b39/q3Zr0m8Xb1VtY7kLw2NcHs9Ua4DfGj6Pe5Ri0OyTxMA', expiresAt: '2026-11-30T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `pickup_point_retired`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:pickup_point_retired', title: The pickup point is retired, status: 409, code: pickup_point_retired}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}/invitation-lookups:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    post:
      tags: [PickupPoints]
      operationId: findOrganiserInvitation
      summary: Read an invitation
      description: >-
        Allowed for a resident who has the token. It shows the point and its share before the resident accepts.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrganiserToken'}
            example: {token: q3Zr0m8Xb1VtY7kLw2NcHs9Ua4DfGj6Pe5Ri0OyTxMA}
      responses:
        '200':
          description: The pickup point, without its organiser and directions.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPoint'}
              examples:
                example: {$ref: '#/components/examples/PickupPoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `invitation_unknown`: the token is wrong, used, replaced or expired.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:invitation_unknown', title: The invitation is not valid, status: 422, code: invitation_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}/acceptance:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    post:
      tags: [PickupPoints]
      operationId: acceptOrganiserInvitation
      summary: Become the organiser
      description: >-
        Allowed for a resident who has the token. An earlier organiser and their directions are removed at once. The request is idempotent.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrganiserAcceptance'}
            example: {token: q3Zr0m8Xb1VtY7kLw2NcHs9Ua4DfGj6Pe5Ri0OyTxMA, name: Chen Hong, directions: 'Building 12, flat 101'}
      responses:
        '200':
          description: The pickup point.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPoint'}
              examples:
                example: {$ref: '#/components/examples/PickupPoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `invitation_unknown`: the token is wrong, used, replaced or expired.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:invitation_unknown', title: The invitation is not valid, status: 422, code: invitation_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}/organiser:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    delete:
      tags: [PickupPoints]
      operationId: removeOrganiser
      summary: Remove the organiser
      description: >-
        Allowed for the store, its chain, operators and the organiser. It takes effect at once, and also removes their `directions`. Open
        rounds go on, and the store hands out their bags. The request is idempotent.
      responses:
        '204':
          description: The point has no organiser.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/pickup-points/{pickupPointId}/report:
    parameters:
      - {$ref: '#/components/parameters/PickupPointId'}
    get:
      tags: [PickupPoints]
      operationId: getPickupPointReport
      summary: Read what the store and its organisers owe each other
      description: >-
        Allowed for the store, its chain and operators. A current or former organiser gets only their own account. A bag counts on the day of its hand-over,
        for the organiser of that moment. A refund counts on its own day, for the organiser of its bag. The two parties settle outside Yike.
      parameters:
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PickupPointReport'}
              example: {accounts: [{organiser: {name: Chen Hong, since: '2026-11-01T10:00:00Z'}, total: {bags: 40, goods: {amount: 100000, currency: CNY}, refunds: {amount: 0, currency: CNY}, share: {amount: 10000, currency: CNY}, cashTaken: {amount: 30000, currency: CNY}, owedToStore: {amount: 20000, currency: CNY}}, days: [{day: '2026-11-24', bags: 40, goods: {amount: 100000, currency: CNY}, refunds: {amount: 0, currency: CNY}, share: {amount: 10000, currency: CNY}, cashTaken: {amount: 30000, currency: CNY}, owedToStore: {amount: 20000, currency: CNY}}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: the last day is before the first, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/invoice:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    get:
      tags: [Invoices]
      operationId: getInvoiceRequest
      summary: Get the invoice request of an order
      description: >-
        Allowed for the buyer, an agent with a mandate, the accepting store, operators and the service that prints tickets.
      responses:
        '200':
          description: The request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceRequest'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, title: Ninghai Trading Co., taxNumber: 91310000MA1FL0000X, total: {amount: 2900, currency: CNY}, requestedAt: '2026-11-23T10:00:00Z'}
        '204':
          description: No invoice was requested, or its details were erased.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Invoices]
      operationId: requestInvoice
      summary: Request an invoice
      description: >-
        Sets or corrects the invoice details until the store has issued the invoice. The store issues it outside Yike. The details are erased together
        with the order's recipient.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InvoiceDetails'}
            example: {title: Ninghai Trading Co., taxNumber: 91310000MA1FL0000X}
      responses:
        '200':
          description: The request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceRequest'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, title: Ninghai Trading Co., taxNumber: 91310000MA1FL0000X, total: {amount: 2900, currency: CNY}, requestedAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`invoice_issued`: the store has already issued the invoice. `invoice_not_possible`: the order ended without a hand-over, or its personal data was erased.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:invoice_issued', title: The invoice is already issued, status: 409, code: invoice_issued}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/invoice/issued:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Invoices]
      operationId: markInvoiceIssued
      summary: Mark an invoice as issued
      description: >-
        Allowed for the accepting store and its chain. Repeating the request has no further effect.
      responses:
        '200':
          description: The request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceRequest'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, title: Ninghai Trading Co., taxNumber: 91310000MA1FL0000X, total: {amount: 2900, currency: CNY}, requestedAt: '2026-11-23T10:00:00Z', issuedAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`order_not_completed`: the order is not completed.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:order_not_completed', title: The order is not completed, status: 409, code: order_not_completed}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/invoice-requests:
    get:
      tags: [Invoices]
      operationId: listInvoiceRequests
      summary: List the invoices that a store has to issue
      description: >-
        Lists the requests of the store's completed orders that are not marked as issued or refunded in full, newest first. Allowed for the store, its chain and operators.
      parameters:
        - name: storeId
          in: query
          required: true
          description: The id of the store.
          schema: {type: string, format: uuid}
          example: 0199b3a0-0000-7000-8000-00000000000a
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of requests.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceRequestPage'}
              example: {items: [{orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, title: Ninghai Trading Co., taxNumber: 91310000MA1FL0000X, total: {amount: 2900, currency: CNY}, requestedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/checkouts:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [OrderCheckouts]
      operationId: createOrderCheckout
      summary: Start paying for an order
      description: >-
        For the buyer of an order that was placed with `payment.checkout`.
        The checkout is `opening` at first. Poll the list until it is
        `open`, and then follow its `action`. Earlier unpaid checkouts are closed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CheckoutRequest'}
            example: {way: wechat_native}
      responses:
        '201':
          description: The checkout is stored, and the provider is being called.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Checkout'}
              example: {checkoutId: 01937f40-0000-7000-8000-0000000000e1, way: wechat_native, state: opening, amount: {amount: 7000, currency: CNY}, until: '2026-11-24T09:10:00Z', createdAt: '2026-11-24T09:01:00Z', refunds: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: 'common.yaml#/components/responses/CheckoutConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: 'common.yaml#/components/responses/CheckoutRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [OrderCheckouts]
      operationId: listOrderCheckouts
      x-complete: true
      summary: List an order's checkouts and refunds
      description: >-
        For the buyer and operators. Returns what is left to pay, and all attempts with their refunds. The request also makes the service
        query the provider about unpaid checkouts.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CheckoutList'}
              example: {due: {amount: 7000, currency: CNY}, until: '2026-11-24T09:10:00Z', seller: Chenli Community Services, ways: [wechat_native, alipay_page], items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/refunds:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Refunds]
      operationId: refundOrder
      summary: Refund an order
      description: >-
        Refunds items, an amount or all that is left of an order that has ended. An operator chooses who bears it. The platform that placed the order
        refunds at its own cost, and so does the store that accepted it, for `yike.refunds.within` after the end. `previewRefund` shows the result first.
        Only one refund can be in progress. The store and the seller each give back their own share of the goods, and another bearer compensates the store.
        A refunded delivery fee is borne by the bearer, or else by the city. The payment is a separate step that is
        retried until it takes effect. Until then the refund is `pending`. A refund of money paid at the door is
        `pending` until somebody records paying it (`payCashRefund`) or the resident takes it as credit.
        If a resident has not paid, the refund forgives the debt and is `done` at once.
        A programme's subsidy is reversed with its goods; if it paid for them in full, the amount is zero.
        The refund grants the buyer's open claim, unless a store or platform refunds only other lines than the claim names.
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
              items: {value: {items: [{itemId: '2', quantity: 1}, {itemId: delivery_fee}], reason: item_damaged, bearer: carrier}}
      responses:
        '201':
          description: The refund is recorded and is being paid.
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
            `nothing_to_refund`: nothing was paid, or all of it was refunded. `refund_in_progress`: another refund is still pending.
            `refund_too_late`: the store's time for refunds is over. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                nothing_to_refund:
                  value: {type: 'urn:yike:problem:nothing_to_refund', title: There is nothing to refund, status: 409, code: nothing_to_refund}
                refund_in_progress:
                  value: {type: 'urn:yike:problem:refund_in_progress', title: Another refund is still pending, status: 409, code: refund_in_progress}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`refund_too_large`: the amount exceeds the refundable amount. `fault_not_possible`: a platform or store named another party. `bearer_not_possible`: the caller may not choose this bearer, or the order has none. `line_unknown`, `item_unknown`: the order has no such line or item. `item_refunded`: fewer pieces are left. `currency_mismatch`. `idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                refund_too_large:
                  value: {type: 'urn:yike:problem:refund_too_large', title: The amount exceeds the refundable amount, status: 422, code: refund_too_large, fields: [{field: amount.amount, code: refund_too_large}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Refunds]
      operationId: listRefunds
      summary: List the refunds of an order
      description: Allowed for the buyer and operators. Includes the refund claims. A programme's office gets no claims. Newest first, at most 200.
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
      summary: Get the recipient of an order
      description: >-
        Internal, role `service`; the gateway does not route it. Every read is audit-logged. Available while the order is accepted or ready, a bag is still in
        transit, or old appliances are still to be collected for it. Otherwise the response is 404.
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
      summary: Get the hand-over details of a delivery
      description: Allowed for the buyer. Returns the recipient details that can be corrected. The response is 404 for pickup orders and after the details have been erased.
      responses:
        '200':
          description: The hand-over details.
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
      summary: Correct the hand-over details of a delivery
      description: >-
        Allowed for the buyer until the courier has the bag. Changes the name, phone number, note and address text. The coordinates do not change.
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
          description: '`on_its_way`: the courier has the bag. `not_brought`: this is a pickup order. `order_final`: the order has ended.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:on_its_way', title: The courier has the bag, status: 409, code: on_its_way}
        '412':
          description: '`stale`: the details have changed since they were read. Read them again.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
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
      summary: Get the courier's position
      description: Allowed for the buyer, from the courier's assignment until the hand-over.
      responses:
        '200':
          description: The courier's estimated arrival time and, if known, position.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CourierPosition'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, dropoffEta: '2026-11-23T10:12:00Z', point: {lat: 31.2311, lng: 121.4752, datum: wgs84}, at: '2026-11-23T10:09:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`not_on_the_way`: no courier is assigned, or the bag was handed over, or is being returned.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:not_on_the_way', title: The order is not in transit, status: 409, code: not_on_the_way}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/tracking-lookups:
    post:
      tags: [TrackingLinks]
      operationId: findOrderByTrackingToken
      summary: Track an order with the token of its tracking link
      description: >-
        Needs no access token, and changes nothing. The tracking token is in the body so that it stays out of access logs. The response never has the
        recipient's name, address or phone number. It is 404 from 24 hours after the order ended, and after the resident was erased.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TrackingLookup'}
            example: {token: AZN_PG9OehCPaw8PPRwrA3n0c1Vq8x2LkT5uYb7WmE4}
      responses:
        '200':
          description: The progress of the order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TrackedOrder'}
              example: {state: ready, fulfilment: delivery, number: 13, storeName: Corner shop, deliveryState: picked_up, expectedAt: '2026-11-23T10:12:00Z', code: '724513', courierPoint: {lat: 31.2311, lng: 121.4752, datum: wgs84}, placedAt: '2026-11-23T10:00:00Z', pickedUpAt: '2026-11-23T10:06:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/refund-claims:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Refunds]
      operationId: claimRefund
      summary: Claim a refund
      description: >-
        Allowed for the buyer of a paid or subsidised order that has ended, and for an agent with a mandate. Only one claim can be open at a time. With the reason `late`, the delivery fee is refunded
        automatically, once per order, if the hand-over was more than 10 minutes (by default) after the first promised time. An operator decides all other
        claims. A claim on a test order is granted at once, and fails like `refundOrder` if the refund is not possible.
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
          description: The claim is recorded, or was granted automatically.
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
            `nothing_to_refund`: the order has not ended, or nothing was paid. `refund_claimed`: another claim is awaiting a decision.
            `refund_in_progress`: only for a test order.
            `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:refund_claimed', title: Another claim is awaiting a decision, status: 409, code: refund_claimed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`currency_mismatch`. `line_unknown`: the order has no such line. `refund_too_large`: only for a test order. `idempotency_key_reused`.'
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
      summary: List refund claims, newest first
      description: Operators only. Claims on test orders are not listed. A buyer reads the claims of an order together with its refunds.
      parameters:
        - name: state
          in: query
          required: false
          description: Only claims in this state.
          schema: {$ref: '#/components/schemas/RefundClaimState'}
        - name: storeId
          in: query
          required: false
          description: Only claims on orders of this store.
          schema: {type: string, format: uuid}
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
  /v1/orders/{orderId}/refund-previews:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Refunds]
      operationId: previewRefund
      summary: Preview a refund
      description: >-
        Returns what `refundOrder` would do with this request, and changes nothing. It is allowed for the same callers.
        Without `bearer` and `fault`, it suggests a bearer for the reason.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RefundRequest'}
            example: {items: [{itemId: '1', quantity: 1}], reason: item_damaged}
      responses:
        '200':
          description: The items that can be refunded, the amount, and who would bear it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundPreview'}
              example:
                refundable: {amount: 2180, currency: CNY}
                items:
                  - {itemId: '1', name: Whole milk 1 l, quantity: 2, amount: {amount: 1780, currency: CNY}}
                  - {itemId: delivery_fee, quantity: 1, amount: {amount: 400, currency: CNY}}
                amount: {amount: 890, currency: CNY}
                to: original_payment
                bearer: store
                bearers: [{bearer: store, party: 'store:01937f3c-0000-7000-8000-000000000001'}, {bearer: city, party: city}]
                shares: [{party: 'store:01937f3c-0000-7000-8000-000000000001', amount: {amount: 890, currency: CNY}}]
                settlesClaim: false
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: "As for `refundOrder`: `nothing_to_refund`, `refund_in_progress`, `refund_too_late`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:nothing_to_refund', title: There is nothing to refund, status: 409, code: nothing_to_refund}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: "As for `refundOrder`: `refund_too_large`, `fault_not_possible`, `bearer_not_possible`, `line_unknown`, `item_unknown`, `item_refunded`, `currency_mismatch`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:item_refunded', title: Fewer pieces of an item are left to refund, status: 422, code: item_refunded}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/adjustments:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [Adjustments]
      operationId: adjustOrder
      summary: Post an adjustment between two parties of an order
      description: >-
        Operators only. Moves an amount from one party's account to another's, for a case that no rule covers. It appears in both statements and in the
        journal, with the code `adjustment`. It changes neither what the buyer paid nor the receipt. To undo it, post the opposite.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAdjustment'}
            example: {from: city, to: 'store:01937f3c-0000-7000-8000-000000000001', amount: {amount: 1200, currency: CNY}, reason: The bag was soaked at the station}
      responses:
        '201':
          description: Posted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Adjustment'}
              example: {adjustmentId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b21, from: city, to: 'store:01937f3c-0000-7000-8000-000000000001', amount: {amount: 1200, currency: CNY}, reason: The bag was soaked at the station, postedBy: 01937f3c-0000-7000-8000-0000000000e1, postedAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: "`adjustment_not_possible`: the order has not ended, or is a test order. `idempotency_key_in_progress`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:adjustment_not_possible', title: There are no accounts to adjust yet, status: 409, code: adjustment_not_possible}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: "`party_not_involved`: `listOrderAdjustments` does not list the party. `parties_equal`. `currency_mismatch`. `idempotency_key_reused`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:party_not_involved', title: The party has no part in this, status: 422, code: party_not_involved}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Adjustments]
      operationId: listOrderAdjustments
      x-complete: true
      summary: List the adjustments of an order
      description: Operators only. Also lists the order's parties.
      responses:
        '200':
          description: The parties and the adjustments.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AdjustmentList'}
              example:
                parties: [city, 'store:01937f3c-0000-7000-8000-000000000001']
                items:
                  - {adjustmentId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b21, from: city, to: 'store:01937f3c-0000-7000-8000-000000000001', amount: {amount: 1200, currency: CNY}, reason: The bag was soaked at the station, postedBy: 01937f3c-0000-7000-8000-0000000000e1, postedAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/debt-payment:
    parameters:
      - {$ref: '#/components/parameters/OrderId'}
    post:
      tags: [OrderMoney]
      operationId: recordDebtPayment
      summary: Record that a resident has paid an order's debt
      description: >-
        For an order that was to be paid at the door, and ended with a charge. The store that accepted it, or an operator, has received all of `unpaid`
        in person, and holds that money in the ledger.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DebtPayment'}
            example: {amount: {amount: 8000, currency: CNY}}
      responses:
        '200':
          description: The order's money after the payment.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderMoney'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, method: cash, ended: true, paid: {amount: 8000, currency: CNY}, kept: {amount: 8000, currency: CNY}, refunded: {amount: 0, currency: CNY}, refundDue: {amount: 0, currency: CNY}, released: {amount: 0, currency: CNY}, unpaid: {amount: 0, currency: CNY}, keptFor: [{reason: goods, amount: {amount: 8000, currency: CNY}}], refunds: [], resalePossible: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: "`debt_not_payable`: no resident owes anything for this order, it was not to be paid at the door, or a courier still has the bag. `idempotency_key_in_progress`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:debt_not_payable', title: The order has no debt that can be paid in person, status: 409, code: debt_not_payable}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: "`amount_not_due`: the amount is not `unpaid`. `idempotency_key_reused`."
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:amount_not_due', title: The amount differs from the debt, status: 422, code: amount_not_due}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/refund-claims/{claimId}/decision:
    parameters:
      - name: claimId
        in: path
        required: true
        description: The id of the refund claim.
        schema: {type: string, format: uuid}
        example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a
    post:
      tags: [Refunds]
      operationId: decideRefundClaim
      summary: Grant or decline a claim
      description: Operators only. A granted claim becomes a refund of the order, borne by the party at fault.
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
            `claim_decided`: the claim was already decided. `nothing_to_refund`: no refundable amount remains. `refund_in_progress`: another refund is still
            pending. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:claim_decided', title: The claim was already decided, status: 409, code: claim_decided}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `fault_required`: a granted claim must name the party at fault. `answer_required`: a declined claim must give the buyer a reason. `refund_too_large`:
            the amount exceeds the refundable amount. `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:fault_required', title: A granted claim must name the party at fault, status: 422, code: fault_required, fields: [{field: fault, code: fault_required}]}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/settlements/{party}/{day}:
    get:
      tags: [Settlements]
      operationId: getStatement
      summary: Get a party's settlement statement for a day
      description: >-
        A platform, store, fleet, courier or resident reads its own statement. An operator reads all, including the internal accounts: the city (the seller
        for resident and counter orders, which never pays for goods), the funds held by the payment `provider`, and the residents' spent `recycling_credit`.
        The day is in the city's time zone. The entries are the amounts owed to or by the party for orders that ended that day. The last entry transfers the
        balance to the payout, so the entries of all pages sum to zero. On every page, `owed` and `sum` cover the whole day.
        Recorded transfers and the pay of a fleet's couriers are only in `getAccountStatement`.
      parameters:
        - name: party
          in: path
          required: true
          description: "The party's kind and id, or an internal account: `city`, `provider`, `recycling_credit`."
          schema: {type: string, maxLength: 60, pattern: '^(city|provider|recycling_credit|(platform|store|fleet|courier|resident):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$'}
          example: store:01937f3c-0000-7000-8000-000000000001
        - name: day
          in: path
          required: true
          description: 'The day of the statement, in the city''s time zone.'
          schema: {type: string, format: date}
          example: '2026-11-23'
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - name: limit
          in: query
          required: false
          description: 'The maximum number of entries per page. Default: 1000.'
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
  /v1/orders/{orderId}/money:
    get:
      tags: [OrderMoney]
      operationId: getOrderMoney
      summary: Get what was paid, kept and refunded for an order
      description: >-
        `paid` always equals `kept` plus `refunded` plus `refundDue`. Until the order ends, a payment is only held, and all amounts are zero.
      parameters:
        - {$ref: '#/components/parameters/OrderId'}
      responses:
        '200':
          description: The order's money.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderMoney'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, method: provider, ended: true, paid: {amount: 2900, currency: CNY}, kept: {amount: 1700, currency: CNY}, refunded: {amount: 0, currency: CNY}, refundDue: {amount: 1200, currency: CNY}, released: {amount: 0, currency: CNY}, unpaid: {amount: 0, currency: CNY}, keptFor: [{reason: not_resaleable, line: 1, amount: {amount: 1300, currency: CNY}}, {reason: delivery_fee, amount: {amount: 400, currency: CNY}}], refunds: [{refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, cause: resale, amount: {amount: 1200, currency: CNY}, status: pending, to: original_payment, requestedAt: '2026-11-23T12:00:00Z', creditPossible: false}], resalePossible: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/orders/{orderId}/resale:
    post:
      tags: [OrderMoney]
      operationId: markResaleable
      summary: Mark the lines of a returned bag that can be sold again
      description: >-
        If the buyer was charged in full for a bag that is back at the store, the store marks the lines that it can sell again. Those lines are refunded, or
        deducted from the buyer's debt. The delivery fee and the other lines are kept. After other refunds, only what is left of their price is refunded. Possible once per order. The stock
        does not change.
      parameters:
        - {$ref: '#/components/parameters/OrderId'}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResaleRequest'}
            example: {lines: [2]}
      responses:
        '200':
          description: The order's money after the change.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderMoney'}
              example: {orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, method: provider, ended: true, paid: {amount: 2900, currency: CNY}, kept: {amount: 1700, currency: CNY}, refunded: {amount: 0, currency: CNY}, refundDue: {amount: 1200, currency: CNY}, released: {amount: 0, currency: CNY}, unpaid: {amount: 0, currency: CNY}, keptFor: [{reason: not_resaleable, line: 1, amount: {amount: 1300, currency: CNY}}, {reason: delivery_fee, amount: {amount: 400, currency: CNY}}], refunds: [{refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, cause: resale, amount: {amount: 1200, currency: CNY}, status: pending, to: original_payment, requestedAt: '2026-11-23T12:00:00Z', creditPossible: false}], resalePossible: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `resale_not_possible`: see `resalePossible` in `getOrderMoney`. `refund_in_progress`: the payment is still being captured, or another refund is not paid yet; retry later. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                resale_not_possible:
                  value: {type: 'urn:yike:problem:resale_not_possible', title: The order has no returned goods to mark, status: 409, code: resale_not_possible}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `line_unknown`: the order has no such line. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                line_unknown:
                  value: {type: 'urn:yike:problem:line_unknown', title: The order has no such line, status: 422, code: line_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cash-refunds:
    get:
      tags: [OrderMoney]
      operationId: listCashRefunds
      summary: List unpaid cash refunds
      description: >-
        Money that was paid at the door or the counter cannot go back through a provider. Its refund is listed here until somebody records paying it, or the
        resident takes it as credit. So is an overpayment. A store or platform sees those of its orders. Newest first.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of unpaid cash refunds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CashRefundPage'}
              example: {items: [{refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, amount: {amount: 650, currency: CNY}, state: due, dueAt: '2026-11-23T12:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cash-refunds/{refundId}/payment:
    post:
      tags: [OrderMoney]
      operationId: payCashRefund
      summary: Record that a cash refund was paid to the buyer
      description: >-
        The caller has paid the buyer. If the caller is the order's store or platform, the amount is added to its account. An operator pays from the city's
        `treasury`.
      parameters:
        - {$ref: '#/components/parameters/CashRefundId'}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The refund is paid.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CashRefund'}
              example: {refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, amount: {amount: 650, currency: CNY}, state: paid, dueAt: '2026-11-23T12:00:00Z', settledAt: '2026-11-23T15:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `refund_settled`: the refund was already paid or taken as credit. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                refund_settled:
                  value: {type: 'urn:yike:problem:refund_settled', title: The refund was already paid or taken as credit, status: 409, code: refund_settled}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cash-refunds/{refundId}/credit:
    post:
      tags: [OrderMoney]
      operationId: creditCashRefund
      summary: Take a cash refund as credit
      description: The amount is added to the resident's credit, usually within a second. Until then, the state is `crediting`.
      parameters:
        - {$ref: '#/components/parameters/CashRefundId'}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The credit is requested.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CashRefund'}
              example: {refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, amount: {amount: 650, currency: CNY}, state: crediting, dueAt: '2026-11-23T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `refund_settled`: the refund was already paid or taken as credit. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                refund_settled:
                  value: {type: 'urn:yike:problem:refund_settled', title: The refund was already paid or taken as credit, status: 409, code: refund_settled}
        '422': {$ref: '#/components/responses/IdempotencyKeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/accounts:
    get:
      tags: [Accounts]
      operationId: listAccounts
      summary: List who owes whom
      description: >-
        Lists the accounts that have a balance or hold cash, by name. An operator gets all of them, and a fleet those of its couriers.
        A chain gets those of its stores, and its own as a platform if it has both roles.
      parameters:
        - name: kind
          in: query
          required: false
          description: 'Only the accounts of this kind of party. Default: all, including the internal accounts.'
          schema: {type: string, pattern: '^(store|courier|fleet|platform|resident)$'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: organisationId
          in: query
          required: false
          description: "Only the accounts of this organisation: its own as a platform, and those of its stores as a chain. Default: all that the caller may read."
          schema: {type: string, format: uuid}
      responses:
        '200':
          description: A page of accounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartyAccountPage'}
              example: {items: [{party: 'courier:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: -2040, currency: CNY}, cashHeld: {amount: 3240, currency: CNY}, payable: {amount: 1200, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/accounts/{party}:
    get:
      tags: [Accounts]
      operationId: getAccount
      summary: Get a party's balance
      description: A party reads its own account, and a fleet also those of its couriers that have entries. An operator reads all.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PartyAccount'}
              example: {party: 'courier:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: -2040, currency: CNY}, cashHeld: {amount: 3240, currency: CNY}, payable: {amount: 1200, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/accounts/{party}/statement:
    get:
      tags: [Accounts]
      operationId: getAccountStatement
      summary: Get a party's statement for a range of days
      description: >-
        Has one line per order that changed the account, and one per transfer, newest first. A line sums the order's entries within the range. On every
        page, the totals cover the whole range. Test orders have no entries.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: orderId
          in: query
          required: false
          description: 'Only the lines of these orders, on one page. The totals still cover all orders. Default: all lines.'
          schema: {type: array, maxItems: 50, items: {type: string, format: uuid}}
      responses:
        '200':
          description: The statement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountStatement'}
              example: {party: 'store:01937f3c-0000-7000-8000-000000000001', from: '2026-11-23', to: '2026-11-29', zone: Asia/Shanghai, currency: CNY, opening: {amount: 0, currency: CNY}, closing: {amount: 1780, currency: CNY}, totals: {orders: 1, refunds: 1, earned: {amount: 1780, currency: CNY}, amounts: {goods: 2280, refund: -500}}, days: [{day: '2026-11-23', totals: {orders: 1, refunds: 1, earned: {amount: 1780, currency: CNY}, amounts: {goods: 2280, refund: -500}}}], lines: [{orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, day: '2026-11-23', at: '2026-11-23T10:12:00Z', kind: completion, amounts: {goods: 2280, refund: -500}, net: {amount: 1780, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/accounts/{party}/statement-export:
    get:
      tags: [AccountExports]
      operationId: exportAccountStatement
      summary: Export a party's statement as CSV
      description: >-
        Has the lines of `getAccountStatement`, with one column per code. Amounts are in major units with a decimal point, and times are in the city's time
        zone. The encoding is UTF-8 with a byte order mark.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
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
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/transfers/{transferId}/reversal:
    post:
      tags: [Accounts]
      operationId: reverseTransfer
      summary: Reverse a transfer
      description: >-
        Books the opposite amount today, for a transfer that was recorded by mistake. The transfer stays listed, and its reference can be recorded
        again. An operator reverses any transfer, and a fleet those of its couriers.
      parameters:
        - name: transferId
          in: path
          required: true
          description: The transfer.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TransferReversal'}
            example: {reason: Wrong amount}
      responses:
        '200':
          description: The reversed transfer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'store:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z', reversedAt: '2026-11-24T02:05:00Z', reversalReason: Wrong amount}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`transfer_reversed`: the transfer is already reversed. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_reversed:
                  value: {type: 'urn:yike:problem:transfer_reversed', title: The transfer is already reversed, status: 409, code: transfer_reversed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                idempotency_key_reused:
                  value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/joint-settlements:
    post:
      tags: [Accounts]
      operationId: settleTogether
      summary: Settle an organisation's accounts with one payment
      description: >-
        Sets off what an organisation owes as a platform against what its stores are owed, so that only the difference changes hands. Records a
        `payout` or a `payment_received` for each account, all or none, with the same reference. `reverseTransfer` corrects each of them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewJointSettlement'}
            example: {organisationId: 01937f3c-0000-7000-8000-0000000000a1, reference: BANK-20261124-18, accounts: [{party: 'platform:01937f3c-0000-7000-8000-0000000000a1', payable: {amount: -3600, currency: CNY}}, {party: 'store:01937f3c-0000-7000-8000-000000000001', payable: {amount: 3000, currency: CNY}}]}
      responses:
        '201':
          description: The transfers are recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JointSettlement'}
              example: {net: {amount: -600, currency: CNY}, transfers: [{transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'platform:01937f3c-0000-7000-8000-0000000000a1', kind: payment_received, amount: {amount: 3600, currency: CNY}, reference: BANK-20261124-18, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}, {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0b, party: 'store:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 3000, currency: CNY}, reference: BANK-20261124-18, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409':
          description: >-
            `transfer_recorded`: an account already has a transfer of its kind with this reference. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:transfer_recorded', title: A transfer with this reference is already recorded, status: 409, code: transfer_recorded}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `account_unknown`: an account is not one of the organisation. `amount_not_due`: an amount is zero, or exceeds what is due in its direction.
            `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:account_unknown', title: The organisation has no such account, status: 422, code: account_unknown}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/transfers:
    post:
      tags: [Accounts]
      operationId: recordTransfer
      summary: Record a payout, cash handed in, or a payment received
      description: >-
        Records money that has changed hands; Yike moves none. An operator records for any party, and a fleet for its couriers. The amount cannot exceed
        what is due, and a reference is accepted once per party and kind.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAccountTransfer'}
            example: {party: 'store:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17}
      responses:
        '201':
          description: The transfer is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'store:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `transfer_recorded`: the party already has a transfer of this kind with this reference. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_recorded:
                  value: {type: 'urn:yike:problem:transfer_recorded', title: A transfer with this reference is already recorded, status: 409, code: transfer_recorded}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `amount_not_due`: the amount exceeds `payable` for a payout, `cashHeld` for cash, or the debt for a payment; or `keptPay` is not possible. `reference_required`. `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                amount_not_due:
                  value: {type: 'urn:yike:problem:amount_not_due', title: The amount exceeds what is due, status: 422, code: amount_not_due}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Accounts]
      operationId: listTransfers
      summary: List payouts and other transfers
      description: Newest first. The rules of access are those of `getAccount`.
      parameters:
        - name: party
          in: query
          required: false
          description: "Only this party's transfers. Default: all for an operator, otherwise the caller's own and those of a fleet's couriers."
          schema: {$ref: '#/components/schemas/AccountName'}
        - name: kind
          in: query
          required: false
          description: 'Only transfers of this kind. Default: all.'
          schema: {$ref: '#/components/schemas/AccountTransferKind'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of transfers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountTransferPage'}
              example: {items: [{transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'store:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes:
    post:
      tags: [Programmes]
      operationId: createProgramme
      summary: Create a programme
      description: Operators only. The office that pays the subsidies is a platform.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProgrammeTerms'}
            example: {name: Lunch for older people, platformId: 01937f3c-0000-7000-8000-0000000000a1, storeIds: [01937f3c-0000-7000-8000-000000000001], from: '2026-11-01', period: day, goods: [{sku: lunch, name: Set lunch, mostPieces: 2, priceAtMost: {amount: 1200, currency: CNY}}]}
      responses:
        '201':
          description: Created.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Programme'}
              examples:
                example: {$ref: '#/components/examples/Programme'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ProgrammeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Programmes]
      operationId: listProgrammes
      summary: List programmes, newest first
      description: An operator sees all programmes, and a platform those that it pays for.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammePage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
    get:
      tags: [Programmes]
      operationId: getProgramme
      summary: Get a programme
      description: Allowed for operators and the paying office.
      responses:
        '200':
          description: The programme.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Programme'}
              examples:
                example: {$ref: '#/components/examples/Programme'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Programmes]
      operationId: editProgramme
      summary: Change a programme
      description: Operators only. `platformId` and `period` cannot change. To end a programme, set `until`. Existing orders keep their subsidy.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProgrammeTerms'}
            example: {name: Lunch for older people, platformId: 01937f3c-0000-7000-8000-0000000000a1, storeIds: [01937f3c-0000-7000-8000-000000000001], from: '2026-11-01', period: day, goods: [{sku: lunch, name: Set lunch, mostPieces: 2, priceAtMost: {amount: 1200, currency: CNY}}]}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Programme'}
              examples:
                example: {$ref: '#/components/examples/Programme'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/ProgrammeStale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ProgrammeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/members:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
    post:
      tags: [ProgrammeMembers]
      operationId: addProgrammeMember
      summary: Add a member without a known resident id
      description: >-
        Allowed for operators and the paying office. The member gets a card. If a resident has verified `phone`, that resident is the member. Otherwise the
        member gets a new resident id, and buys with the card only.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberDetails'}
            example: {name: Wang Xiulan, reference: A-0017, household: 3-201, subsidy: {amount: 700, currency: CNY}, first: false}
      responses:
        '201':
          description: Added.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammeMember'}
              examples:
                example: {$ref: '#/components/examples/ProgrammeMember'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MemberRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [ProgrammeMembers]
      operationId: listProgrammeMembers
      summary: List a programme's members, newest first
      description: Allowed for operators and the paying office. Includes removed members.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: q, in: query, description: 'Only members whose name, number, household or card contains this text, ignoring case. Default: all.', schema: {type: string, minLength: 1, maxLength: 100}}
        - {name: residentId, in: query, description: 'Only this member. Default: all.', schema: {type: string, format: uuid}}
        - {name: addedFrom, in: query, description: 'Only members who were added at or after this time. Default: all.', schema: {type: string, format: date-time}}
      responses:
        '200':
          description: A page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammeMemberPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/members/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
      - {$ref: '#/components/parameters/MemberResidentId'}
    put:
      tags: [ProgrammeMembers]
      operationId: saveProgrammeMember
      summary: Add a resident as a member, or change a member
      description: >-
        Allowed for operators and the paying office. A removed member becomes a member again, with a new card. If the member has no account and a resident has
        verified `phone`, the membership moves to that resident, and the response has the new `residentId`. If an account was linked by `phone`,
        changing or removing `phone` unlinks it in the same way, unless it has verified the new number. Orders by card move with the member. The previous
        `residentId` together with the same `name` still means this member, so the request can be repeated.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberDetails'}
            example: {name: Wang Xiulan, reference: A-0017, household: 3-201, subsidy: {amount: 700, currency: CNY}, first: false}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammeMember'}
              examples:
                example: {$ref: '#/components/examples/ProgrammeMember'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MemberRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [ProgrammeMembers]
      operationId: removeProgrammeMember
      summary: Remove a member
      description: >-
        Allowed for operators and the paying office. The card stops working and the phone number is deleted. The name stays for the audit of earlier uses, until
        the resident is erased.
      responses:
        '204':
          description: Removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/members/{residentId}/card:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
      - {$ref: '#/components/parameters/MemberResidentId'}
    post:
      tags: [ProgrammeMembers]
      operationId: replaceMemberCard
      summary: Replace a member's card
      description: Allowed for operators and the paying office. The old card stops working at once.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The member with the new card.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammeMember'}
              examples:
                example: {$ref: '#/components/examples/ProgrammeMember'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/member-imports:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
    post:
      tags: [ProgrammeMembers]
      operationId: importProgrammeMembers
      summary: Import members from a CSV file or a workbook
      description: >-
        Allowed for operators and the paying office. The columns are `name` (required), `reference`, `phone`, `household`, `subsidy` in major units, `first`
        and `residentId`, under these or their usual names. A row updates the member with its `residentId`, else the one with its name and its
        `reference`, `phone` or `household`. Other rows add members. A row that may mean a member of the same name with another phone or household
        is rejected as `member_unclear`. The id of an erased resident is ignored. An empty cell changes nothing, and neither does a value that the last import had too. The row of a member who was erased or removed by hand after an import is skipped as `removed_since`. The limits are 20,000 rows and 8 MB.
      parameters:
        - {name: trial, in: query, description: 'Dry run: validates the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {name: removeAbsent, in: query, description: 'Whether to remove the members that the file does not list. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all sheets with the same headings. Default: the sheet that fits best.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              reference,name,household,subsidy
              A-0017,Wang Xiulan,3-201,7.00
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What the file changed, or would change.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MemberImport'}
              example: {added: 1, changed: 0, unchanged: 0, absent: 0, rejected: 0, subsidy: {amount: 700, currency: CNY}, questions: [], reading: {encoding: UTF-8, encodings: [UTF-8], decimalMark: point, headingLine: 1, fields: [name], columns: [], sampleRows: [], skippedCount: 0, skippedRows: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MemberImportRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/uses:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
    get:
      tags: [Programmes]
      operationId: listProgrammeUses
      summary: List a month's orders under a programme, latest hand-over first
      description: Allowed for operators and the paying office.
      parameters:
        - {$ref: '#/components/parameters/UseMonth'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of results, with the totals of the month.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProgrammeUsePage'}
              example: {items: [], completed: 0, subsidyPaid: {amount: 0, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/programmes/{programmeId}/uses-export:
    parameters:
      - {$ref: '#/components/parameters/ProgrammeId'}
    get:
      tags: [ProgrammeExports]
      operationId: exportProgrammeUses
      summary: Export a month's uses as CSV
      description: >-
        For auditors. Has the rows of `listProgrammeUses`. Amounts are in major units with a decimal point, and times are in the city's time zone. The encoding
        is UTF-8 with a byte order mark.
      parameters:
        - {$ref: '#/components/parameters/UseMonth'}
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
  /v1/allowances:
    get:
      tags: [Allowances]
      operationId: listAllowances
      x-complete: true
      summary: List what a resident has left in their programmes
      description: Roles `resident` and `agent`. Lists the programmes that run today or start within seven days.
      parameters:
        - {name: residentId, in: query, description: 'The resident for whom an agent acts. Default: the caller.', schema: {type: string, format: uuid}}
        - {name: day, in: query, description: 'The day whose allowances to list. Default: today.', schema: {type: string, format: date}}
      responses:
        '200':
          description: One entry for each programme.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AllowanceList'}
              example: {items: [{name: Lunch for older people, card: '4820193755610284', programmeId: 01937f3c-0000-7000-8000-0000000000b1, storeIds: [01937f3c-0000-7000-8000-000000000001], memberName: Wang Xiulan, period: day, periodStart: '2026-11-23', renewsOn: '2026-11-24', subsidy: {amount: 700, currency: CNY}, subsidyLeft: {amount: 700, currency: CNY}, goods: [{sku: lunch, name: Set lunch, mostPieces: 2, piecesLeft: 2}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/card-lookups:
    post:
      tags: [Allowances]
      operationId: findAllowanceByCard
      summary: Find what a card's holder has left
      description: For a store's counter. Changes nothing. The number is in the body so that it stays out of access logs.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CardLookup'}
            example: {storeId: 01937f3c-0000-7000-8000-000000000001, card: '4820193755610284'}
      responses:
        '200':
          description: The allowance, without the programme's name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Allowance'}
              example: {programmeId: 01937f3c-0000-7000-8000-0000000000b1, storeIds: [01937f3c-0000-7000-8000-000000000001], memberName: Wang Xiulan, period: day, periodStart: '2026-11-23', renewsOn: '2026-11-24', subsidy: {amount: 700, currency: CNY}, subsidyLeft: {amount: 700, currency: CNY}, goods: [{sku: lunch, name: Set lunch, mostPieces: 2, piecesLeft: 2}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CardRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/campaigns:
    post:
      tags: [Campaigns]
      operationId: createCampaign
      summary: Create a campaign
      description: >-
        A store or its chain creates a campaign that this one store pays for. An operator creates any campaign. The budget is `quantity` times `amount`,
        and is never exceeded.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCampaign'}
            example: {title: Spring Festival voucher, payer: city, amount: {amount: 1000, currency: CNY}, minimum: {amount: 5000, currency: CNY}, quantity: 500, storeIds: [01937f3c-0000-7000-8000-000000000001], from: '2027-05-03', until: '2027-05-05'}
      responses:
        '201':
          description: Created.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              examples:
                example: {$ref: '#/components/examples/Campaign'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/IdempotencyConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CampaignRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Campaigns]
      operationId: listCampaigns
      summary: List campaigns, newest first
      description: Needs no token. Without `all`, it lists the campaigns that are `upcoming` or `running`, also if no coupon is left.
      security: []
      parameters:
        - {name: storeId, in: query, description: 'Only the campaigns in which one of these stores takes part. Default: all stores.', schema: {type: array, maxItems: 50, items: {type: string, format: uuid}}}
        - {name: festivalId, in: query, description: 'Only the campaigns of this festival. Default: all campaigns.', schema: {type: string, format: uuid}}
        - {name: festivals, in: query, description: 'Whether to list only campaigns that belong to a festival. Default: false.', schema: {type: boolean}}
        - {name: payer, in: query, description: 'Only the campaigns with this `payer`. Default: any payer.', schema: {$ref: '#/components/schemas/CampaignPayer'}}
        - {name: all, in: query, description: 'Whether to include `paused` and `ended` campaigns. Default: false.', schema: {type: boolean}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of campaigns.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/campaigns/{campaignId}:
    parameters:
      - {$ref: '#/components/parameters/CampaignId'}
    get:
      tags: [Campaigns]
      operationId: getCampaign
      summary: Get a campaign
      description: Needs no token. It names no resident.
      security: []
      responses:
        '200':
          description: The campaign.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              examples:
                example: {$ref: '#/components/examples/Campaign'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Campaigns]
      operationId: editCampaign
      summary: Change or pause a campaign
      description: >-
        Allowed for operators, and for the store that pays or its chain. The payer, amounts and dates cannot change. Pausing stops only the issuing:
        coupons that were taken stay valid. A change of `storeIds` or `usesPerStore` applies to them too, but not to orders that were placed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CampaignEdit'}
            example: {title: Spring Festival voucher, quantity: 800, storeIds: [01937f3c-0000-7000-8000-000000000001], paused: false}
      responses:
        '200':
          description: Saved.
          headers:
            ETag: {description: 'The version, for `If-Match`.', schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Campaign'}
              examples:
                example: {$ref: '#/components/examples/Campaign'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/CampaignStale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CampaignRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/campaigns/{campaignId}/report:
    parameters:
      - {$ref: '#/components/parameters/CampaignId'}
    get:
      tags: [Campaigns]
      operationId: getCampaignReport
      summary: Get a campaign's report
      description: Allowed for operators and the payer, which is a sponsor, or a store and its chain. The amounts come from the ledger.
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CampaignReport'}
              example: {campaignId: 01937f3c-0000-7000-8000-0000000000d1, budget: {amount: 500000, currency: CNY}, taken: 3, available: 1, used: 1, expired: 1, goods: {amount: 6000, currency: CNY}, paid: {amount: 1000, currency: CNY}, stores: [{storeId: 01937f3c-0000-7000-8000-000000000001, storeName: Corner shop, uses: 1, open: 0, atCounter: 0, nearMinimum: 0, goods: {amount: 6000, currency: CNY}, paid: {amount: 1000, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/campaigns/{campaignId}/uses-export:
    parameters:
      - {$ref: '#/components/parameters/CampaignId'}
    get:
      tags: [CampaignExports]
      operationId: exportCampaignUses
      summary: Export a campaign's uses as CSV
      description: >-
        Allowed for operators and the payer. Has one row for each order, oldest first, and names no resident. The columns `goods` and `paid` add up to those
        of the report. Amounts are in major units with a decimal point, and times are in the city's time zone. The encoding is UTF-8 with a byte order mark.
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
  /v1/campaigns/{campaignId}/coupons:
    parameters:
      - {$ref: '#/components/parameters/CampaignId'}
    post:
      tags: [Coupons]
      operationId: takeCoupon
      summary: Take a coupon
      description: >-
        Roles `resident` and `agent`. A resident gets one coupon of a campaign, so a repeated request returns the same coupon in its current state. A voucher
        needs a verified phone number that has not taken one, unless the campaign is `customersOnly`.
      parameters:
        - {$ref: '#/components/parameters/CouponResidentId'}
      responses:
        '200':
          description: The resident's coupon.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Coupon'}
              examples:
                example: {$ref: '#/components/examples/Coupon'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/TakingConflict'}
        '422': {$ref: '#/components/responses/TakingRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coupons:
    get:
      tags: [Coupons]
      operationId: listCoupons
      summary: List a resident's coupons, newest first
      description: Roles `resident` and `agent`.
      parameters:
        - {$ref: '#/components/parameters/CouponResidentId'}
        - {name: available, in: query, description: 'Whether to list only coupons that are `available`. Default: false.', schema: {type: boolean}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of coupons.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CouponPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coupons/{couponId}/code:
    parameters:
      - {name: couponId, in: path, required: true, description: The coupon., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-0000000000d2}
    post:
      tags: [Coupons]
      operationId: issueCouponCode
      summary: Issue a coupon's code for the counter
      description: >-
        Roles `resident` and `agent`. A code is valid for 10 minutes. A request within the first 5 minutes returns the same code; a later one replaces it.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IssuedCouponCode'}
              example: {code: '482019375561', expiresAt: '2027-05-03T04:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/CouponRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coupon-lookups:
    post:
      tags: [Coupons]
      operationId: findCouponByCode
      summary: Find a coupon's terms by its code
      description: For a store's counter. Changes nothing, and does not name the resident. The code is in the body so that it stays out of access logs.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CouponLookup'}
            example: {storeId: 01937f3c-0000-7000-8000-000000000001, code: '482019375561'}
      responses:
        '200':
          description: The coupon, which this store can take now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CouponTerms'}
              example: {couponId: 01937f3c-0000-7000-8000-0000000000d2, campaignId: 01937f3c-0000-7000-8000-0000000000d1, title: Spring Festival voucher, voucher: true, amount: {amount: 1000, currency: CNY}, minimum: {amount: 5000, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CouponRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/daily-overviews/{day}:
    get:
      tags: [Overviews]
      operationId: getDailyOverview
      summary: Get the city's orders, punctuality and money for a day
      description: Operators only. Test orders are not counted.
      parameters:
        - name: day
          in: path
          required: true
          description: The day, in the city's time zone.
          schema: {type: string, format: date}
          example: '2026-11-23'
      responses:
        '200':
          description: The overview.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DailyOverview'}
              example: {day: '2026-11-23', zone: Asia/Shanghai, orders: {placed: 1, open: 0, completed: 1, cancelled: 0, unfulfilled: 0, returned: 0, delivered: 1, onTime: 1, timed: 1, deliverySeconds: 720, paid: {amount: 2900, currency: CNY}}, weekBefore: {placed: 1, open: 0, completed: 1, cancelled: 0, unfulfilled: 0, returned: 0, delivered: 1, onTime: 1, timed: 1, deliverySeconds: 720, paid: {amount: 2900, currency: CNY}}, money: {paid: {amount: 2900, currency: CNY}, refunded: {amount: 650, currency: CNY}, commission: {amount: 0, currency: CNY}, cashHeld: {amount: 2900, currency: CNY}, refundsDue: {amount: 650, currency: CNY}}, hours: [{hour: 18, orders: 1, weekBefore: 1}], stores: [{storeId: 01937f3c-0000-7000-8000-000000000001, storeName: Corner shop, figures: {placed: 1, open: 0, completed: 1, cancelled: 0, unfulfilled: 0, returned: 0, delivered: 1, onTime: 1, timed: 1, deliverySeconds: 720, paid: {amount: 2900, currency: CNY}}}], areas: [{point: {lat: 31.2325, lng: 121.4725}, figures: {placed: 1, open: 0, completed: 1, cancelled: 0, unfulfilled: 0, returned: 0, delivered: 1, onTime: 1, timed: 1, deliverySeconds: 720, paid: {amount: 2900, currency: CNY}}}], attention: [{kind: cash_refund, orderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, since: '2026-11-23T12:00:00Z', amount: {amount: 650, currency: CNY}}], attentionCount: 1}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/erasures:
    post:
      tags: [Privacy]
      operationId: eraseResident
      summary: Request erasure of a resident's data
      description: >-
        Roles `resident` (for their own data) and `operator`. The request is recorded immediately. While an order, loan or pickup in progress still needs the
        resident's data, the erasure is `waiting` and `waitsFor` lists the causes. Until it starts, it can be cancelled, and the resident keeps their login
        and roles. order-service then erases the recipient, payer and exact destination of the resident's orders; the orders, their totals and the ledger
        entries remain. The other services receive an event, erase their data and confirm; `services` shows their progress. Repeating the request while an
        erasure is waiting returns that erasure. Show `previewErasure` first, because an erasure can cost money.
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
          description: Recorded. If nothing is in progress, order-service has already erased its data.
          headers:
            Location: {description: The URL of the erasure., schema: {type: string}}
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
        '409':
          description: '`terms_changed`: the resident would lose more than `lossAtMost`; `detail` gives the loss. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:terms_changed', title: The loss exceeds the agreed maximum, status: 409, code: terms_changed, fields: [{field: lossAtMost, code: terms_changed}]}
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
        description: The id of the erasure request.
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000f1
    get:
      tags: [Privacy]
      operationId: getErasure
      summary: Get the progress of an erasure
      description: Allowed for the resident and operators. Shows the progress of each service.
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
        description: The id of the erasure request.
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000f1
    post:
      tags: [Privacy]
      operationId: callErasureOff
      summary: Cancel an erasure request
      description: Allowed for the resident and operators while the erasure is `waiting`. Cancelling it again has no further effect.
      responses:
        '200':
          description: Cancelled.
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
          description: '`erasure_begun`: the erasure has started, and erased data cannot be restored.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:erasure_begun', title: The erasure has started and cannot be cancelled, status: 409, code: erasure_begun}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/erasure-preview:
    parameters:
      - {name: residentId, in: path, required: true, description: The id of the resident., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-0000000000c1}
    get:
      tags: [Privacy]
      operationId: previewErasure
      summary: Preview the effects of an erasure
      description: >-
        Allowed for the resident and operators. Returns what an erasure would wait for, cancel and forfeit now, and what the resident owes. Changes nothing. If
        a service is unavailable, the response is 503; the preview is never partial.
      responses:
        '200':
          description: The preview.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ErasurePreview'}
              example:
                waitsFor: []
                bookings: []
                debts: []
                losses: {credit: {amount: 240, currency: CNY}, cancellationFees: {amount: 0, currency: CNY}, cashRefunds: {amount: 0, currency: CNY}, total: {amount: 240, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/export:
    parameters:
      - name: residentId
        in: path
        required: true
        description: The id of the resident.
        schema: {type: string, format: uuid}
        example: 01937f3c-0000-7000-8000-0000000000c1
    get:
      tags: [Privacy]
      operationId: exportResident
      summary: Export a resident's data
      description: >-
        Allowed for the resident and operators. Returns one file with the data of each service under the service's name. If any service is unavailable, the
        response is 503; the export is never partial. An operator's export is audit-logged as a read of each order's recipient.
      responses:
        '200':
          description: The file.
          headers:
            Content-Disposition: {description: '`attachment`, with a file name.', schema: {type: string}}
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
      summary: List reads of recipient details, newest first
      description: >-
        Operators only. The audit log has an entry for each time a service read a recipient's name, phone number and address for a delivery, and for each time
        an operator saw them in an order.
      parameters:
        - name: orderId
          in: query
          required: false
          description: Only entries for this order.
          schema: {type: string, format: uuid}
        - name: residentId
          in: query
          required: false
          description: Only entries for this resident's orders.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of entries.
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
              example: {cash: true, cashAtDoor: true, cardAtDoor: false, online: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/payment-methods/platforms/{platformId}:
    parameters:
      - name: platformId
        in: path
        required: true
        description: The id of the platform's organisation.
        schema: {type: string, format: uuid}
        example: 0199b3a0-0000-7000-8000-0000000000b1
    get:
      tags: [Payees]
      operationId: getPlatformPaymentTerms
      summary: Get a platform's payment terms
      description: Roles `operator` and `platform` (its own).
      responses:
        '200':
          description: The terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlatformPaymentTerms'}
              example: {paidAlready: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Payees]
      operationId: setPlatformPaymentTerms
      summary: Set a platform's payment terms
      description: Role `operator`. The terms apply to new orders. A platform owes the city the money of the orders that it places as paid already.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PlatformPaymentTerms'}
            example: {paidAlready: true}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlatformPaymentTerms'}
              example: {paidAlready: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/payment-methods/stores/{storeId}:
    parameters:
      - {$ref: '#/components/parameters/PayeeStoreId'}
    get:
      tags: [Payees]
      operationId: getStorePaymentTerms
      summary: Get a store's merchant accounts
      description: Roles `operator` and `store` (its own).
      responses:
        '200':
          description: The store's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_h5], merchants: [{provider: wechatpay, state: confirmed, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/payment-methods/stores/{storeId}/merchants/{provider}:
    parameters:
      - {$ref: '#/components/parameters/PayeeStoreId'}
      - {$ref: '#/components/parameters/MerchantProvider'}
    put:
      tags: [Payees]
      operationId: enterMerchantId
      summary: Enter a store's merchant id
      description: Role `operator`. A new or changed id is not used until it is confirmed, and the previous id stops being used at once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MerchantIdEntry'}
            example: {merchantId: '1900000109'}
      responses:
        '200':
          description: The store's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [], merchants: [{provider: wechatpay, state: unconfirmed, merchantId: '1900000109'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MerchantIdRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Payees]
      operationId: removeMerchantId
      summary: Remove a store's merchant id
      description: Role `operator`. Refunds of earlier payments still come from the account that received them.
      responses:
        '200':
          description: The store's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [], merchants: [{provider: wechatpay, state: missing}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/payment-methods/stores/{storeId}/merchants/{provider}/confirmation:
    parameters:
      - {$ref: '#/components/parameters/PayeeStoreId'}
      - {$ref: '#/components/parameters/MerchantProvider'}
    put:
      tags: [Payees]
      operationId: confirmMerchantId
      summary: Confirm a store's merchant id
      description: Role `operator`. Check at the provider that the account belongs to the store, then send the id a second time. A Stripe account is read at Stripe, and must be able to take payments. Confirming again updates its `warnings`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MerchantIdEntry'}
            example: {merchantId: '1900000109'}
      responses:
        '200':
          description: The store's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_h5], merchants: [{provider: wechatpay, state: confirmed, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MerchantIdRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/delivery-fee:
    get:
      tags: [Tariffs]
      operationId: getDeliveryFee
      summary: Estimate the delivery fee for a distance
      description: Needs no token. Returns the city's fee for a delivery now. A quote gives the binding fee.
      security: []
      parameters:
        - name: distanceMetres
          in: query
          required: true
          description: The distance from the store, in metres, as `listSellers` returns it.
          schema: {type: integer, format: int32, minimum: 0, maximum: 1000000}
          example: 240
      responses:
        '200':
          description: The fee.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryFeeEstimate'}
              example: {fee: {amount: 400, currency: CNY}, freeAbove: {amount: 9900, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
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
          description: A page of entries.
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
      description: The id of the order.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03
    RatingId:
      name: ratingId
      in: path
      required: true
      description: The id of the rating.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c
    RoundId:
      name: roundId
      in: path
      required: true
      description: The id of the round.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38
    PickupPointId:
      name: pickupPointId
      in: path
      required: true
      description: The id of the pickup point.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b39
    PayeeStoreId:
      name: storeId
      in: path
      required: true
      description: The id of the store.
      schema: {type: string, format: uuid}
      example: 01937f3c-0000-7000-8000-000000000001
    MerchantProvider:
      name: provider
      in: path
      required: true
      description: 'The payment provider: `wechatpay`, `alipay` or `stripe`.'
      schema: {type: string, maxLength: 9, pattern: '^(wechatpay|alipay|stripe)$'}
      example: wechatpay
    ProgrammeId: {name: programmeId, in: path, required: true, description: The programme., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-0000000000b1}
    CampaignId: {name: campaignId, in: path, required: true, description: The campaign., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-0000000000d1}
    CouponResidentId: {name: residentId, in: query, description: 'The resident for whom an agent acts. Default: the caller.', schema: {type: string, format: uuid}}
    MemberResidentId: {name: residentId, in: path, required: true, description: The member's resident id., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-0000000000b2}
    UseMonth: {name: month, in: query, required: true, description: "The month of the requested hand-over, in the city's time zone.", schema: {type: string, pattern: '^20[0-9]{2}-(0[1-9]|1[0-2])$', maxLength: 7}, example: '2026-11'}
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
      description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`."
      schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}
    CashRefundId:
      name: refundId
      in: path
      required: true
      description: The ID of the cash refund.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b09
    AccountParty:
      name: party
      in: path
      required: true
      description: The party or internal account.
      schema: {$ref: '#/components/schemas/AccountName'}
      example: store:01937f3c-0000-7000-8000-000000000001
    StatementFrom:
      name: from
      in: query
      required: true
      description: The first day, in the city's time zone.
      schema: {type: string, format: date}
      example: '2026-11-23'
    StatementTo:
      name: to
      in: query
      required: true
      description: The last day. The range can have at most 366 days.
      schema: {type: string, format: date}
      example: '2026-11-29'
    QuoteId:
      name: quoteId
      in: path
      required: true
      description: The id of the quote.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b01
  responses:
    TooManyStreams:
      description: >-
        `too_many_streams`: the caller has reached the limit of open event streams; `rate_limited`: returned by the gateway.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds to wait before retrying.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:too_many_streams', title: Too many event streams are open, status: 429, code: too_many_streams}
    IdempotencyConflict:
      description: '`idempotency_key_in_progress`: a request with this key is still in progress.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress, fields: [{field: Idempotency-Key, code: in_progress}]}
    QuotingConflict:
      description: >-
        `round_full`: the round has `mostOrders` orders. `round_closed`: the round takes no more orders. `portions_used`: a meal has too few portions left. `idempotency_key_in_progress`: a request with this
        key is still in progress.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            round_full:
              value: {type: 'urn:yike:problem:round_full', title: The round is full, status: 409, code: round_full, fields: [{field: roundId, code: round_full}]}
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress, fields: [{field: Idempotency-Key, code: in_progress}]}
    PlacingConflict:
      description: >-
        `terms_changed`: the total exceeds `totalAtMost`; `detail` gives the total. `idempotency_key_in_progress`: a request with this key is still in
        progress. `round_already_joined`: the resident has `ordersPerResident` orders in the round. `round_full`: the round has `mostOrders` orders. `round_closed`: the round takes no more orders. `portions_used`: a meal has too few portions left.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: The amount exceeds the agreed maximum, status: 409, code: terms_changed, detail: The total is 2900 CNY in minor units, fields: [{field: totalAtMost, code: terms_changed}]}
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress, fields: [{field: Idempotency-Key, code: in_progress}]}
    IdempotencyKeyReused:
      description: '`idempotency_key_reused`: this key was used for another request.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused, fields: [{field: Idempotency-Key, code: reused}]}
    BasketRefused:
      description: >-
        Programmes: `programme_unknown`: the resident is no member, `card_unknown`, `programme_not_running`, `store_not_in_programme`, `item_not_in_programme`,
        `price_above_ceiling`, `first_members_only`, `allowance_used`: `detail` gives what is left and when there is more.
        The basket violates a rule: `duplicate_sku`, `price_required`, `platform_only`, `discount_too_large`, `currency_mismatch`, `amount_too_large`,
        `nothing_to_pay`, `platform_required`, `store_required`, `store_not_possible`, `destination_required`, `window_not_possible`, `window_in_the_past`,
        `window_too_far_ahead`, `window_too_short`, `window_too_long`, `platform_unknown`, `store_unknown`, `resident_unknown`, `resident_required`; or
        `round_unknown`, `round_mismatch`, `item_not_in_round`, `entering_not_allowed`, `entering_not_possible`; or `unlisted_not_possible`, `declared_value_too_large`; or
        `own_stores_not_possible`: the quote is not a routed one of a platform that is also a chain; or
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            duplicate_sku:
              value: {type: 'urn:yike:problem:duplicate_sku', title: An item appears on more than one line, status: 422, code: duplicate_sku, fields: [{field: 'lines[1].sku', code: duplicate_sku}]}
            unlisted_not_possible:
              value: {type: 'urn:yike:problem:unlisted_not_possible', title: 'Unlisted goods need a counter order without a weight, coupon or programme', status: 422, code: unlisted_not_possible, fields: [{field: 'lines[0].unlisted', code: unlisted_not_possible}]}
            declared_value_too_large:
              value: {type: 'urn:yike:problem:declared_value_too_large', title: The declared value is above the city's limit, status: 422, code: declared_value_too_large, fields: [{field: lines, code: declared_value_too_large}]}
            window_in_the_past:
              value: {type: 'urn:yike:problem:window_in_the_past', title: The window has passed, status: 422, code: window_in_the_past, fields: [{field: window.end, code: window_in_the_past}]}
    OrderRefused:
      description: >-
        The order violates a rule. Basket: `duplicate_sku`: does not apply to platforms, `price_required`: a platform must set its prices, `platform_only`:
        only platforms can set totals, discounts and store price limits, `discount_too_large`, `price_unknown`: no store has a price for the basket,
        `unlisted_not_possible`, `declared_value_too_large`, `own_stores_not_possible`: the order is not a routed one of a platform that is also a chain,
        `currency_mismatch`, `amount_too_large`, `nothing_to_pay`, `platform_required`, `store_required`, `store_not_possible`, `destination_required`,
        `window_not_possible`, `window_in_the_past`, `window_too_far_ahead`, `window_too_short`, `window_too_long`. Parties: `platform_unknown`,
        `store_unknown`, `resident_unknown`: the resident is unknown or has given no mandate, `resident_required`. Hand-over: `recipient_required`,
        `address_required`, `age_not_confirmed`, `leave_at_door_not_possible`, `locker_not_possible`. Payment: `debt_unpaid`: the resident owes money for an earlier order, and cannot pay in person. `payment_method_not_possible`, `payment_method_not_offered`: the
        city has no payment provider, or has turned off this way to pay at the door, `paid_already_not_allowed`: only counters and listed platforms may take the money themselves,
        `quote_required` and `store_required`: a checkout that pays the store directly needs a quote and its store,
        `store_not_payable_online`: that store has no confirmed merchant id, `payment_token_required`, `payment_token_not_possible`. Appliance take-back: `take_back_not_possible`,
        `take_back_line_unknown`, `take_back_more_than_new`, `take_back_new_one_too_cheap`. Quote: `quote_unknown`, `quote_expired`, `quote_not_serviceable`,
        `quote_for_another_basket`, `quote_used`. Test orders: `sandbox_not_possible`: not enabled for this platform, or the outcome is impossible for this
        order. Rounds: `round_unknown`, `round_mismatch`: the kind, store or window is not the round's, `item_not_in_round`, `bag_name_required`,
        `bag_name_not_possible`, `entering_not_allowed`: the caller is neither the store nor the organiser, `entering_not_possible`: an entered order
        cannot have this field, `delivery_fee_not_possible`.
        `slot_full`: the store has sold all places in the time slot, also if the order has a quote.
        Delivery without a quote: `no_courier`, `outside_delivery_hours`, `below_minimum_order`: a quote gives the amount and the alternatives.
        Idempotency: `idempotency_key_reused`.
        Programmes: `programme_unknown`: the resident is no member, `card_unknown`, `programme_not_running`, `store_not_in_programme`, `item_not_in_programme`,
        `price_above_ceiling`, `first_members_only`, `allowance_used`: `detail` gives what is left and when there is more, `hand_over_not_possible`.
        Coupons: `quote_required`, `store_required`, `coupon_unknown`: another resident's coupon, a wrong or old code, or a platform's order,
        `below_coupon_minimum`: `detail` gives the missing amount, `coupon_not_usable`: the field's code is `used`, `expired`, `wrong_store` or
        `store_limit_reached`, `coupon_not_possible`: the field's code is `programme`, `age_restricted` or `own_staff`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            price_required:
              value: {type: 'urn:yike:problem:price_required', title: A platform must set its prices, status: 422, code: price_required, fields: [{field: 'lines[0].unitPrice', code: price_required}]}
            price_unknown:
              value: {type: 'urn:yike:problem:price_unknown', title: No store has a price for the basket, status: 422, code: price_unknown, fields: [{field: lines, code: price_unknown}]}
            quote_expired:
              value: {type: 'urn:yike:problem:quote_expired', title: The quote has expired, status: 422, code: quote_expired, fields: [{field: quoteId, code: quote_expired}]}
            locker_not_possible:
              value: {type: 'urn:yike:problem:locker_not_possible', title: The order cannot be delivered to a locker, status: 422, code: locker_not_possible, fields: [{field: locker, code: locker_not_possible}]}
            sandbox_not_possible:
              value: {type: 'urn:yike:problem:sandbox_not_possible', title: This cannot be a test order, status: 422, code: sandbox_not_possible, fields: [{field: sandbox, code: sandbox_not_possible}]}
            leave_at_door_not_possible:
              value: {type: 'urn:yike:problem:leave_at_door_not_possible', title: The order cannot be left at the door, status: 422, code: leave_at_door_not_possible, fields: [{field: unreachable, code: leave_at_door_not_possible}]}
    ProgrammeRefused:
      description: >-
        `duplicate_sku`: a good is listed twice. `range_not_possible`: `until` is before `from`. `programme_fixed`: `platformId` and `period` cannot change.
        `organisation_unknown`: `platformId` is no platform, or a retired one. `store_unknown`: a store does not exist.
        `currency_mismatch`, `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:programme_fixed', title: The office and the period of a programme cannot change, status: 422, code: programme_fixed}
    ProgrammeStale:
      description: >-
        `stale`: the programme has changed since it was read. Read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The programme has changed since it was read, status: 412, code: stale}
    MemberRefused:
      description: >-
        `reference_taken`: another member has this number. `resident_unknown`: the resident was erased. `currency_mismatch`, `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:reference_taken', title: Another member has this number, status: 422, code: reference_taken}
    MemberImportRefused:
      description: >-
        `nothing_imported`: no row is usable. `rows_rejected`: `removeAbsent` requires a file without rejected rows, because their members would be removed.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_imported', title: No row of the file was imported, status: 422, code: nothing_imported}
    CardRefused:
      description: >-
        `card_unknown`: no member has this card, or it was replaced. `store_not_in_programme`, `programme_not_running`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:card_unknown', title: No such card, status: 422, code: card_unknown}
    CampaignRefused:
      description: >-
        `amount_too_large`: `amount` is more than half of `minimum`, or `minimum` is above the largest possible order. `currency_mismatch`.
        `range_not_possible`: `until` is before `from` or today, or more than 366 days after `from`, or `from` is more than 366 days ahead.
        `store_unknown`: a store does not exist, or the caller does not act for it. `one_store_only`: a campaign that a store pays for has that
        store and no other. `payer_not_possible`: only an operator can make the city or a sponsor pay. `quantity_below_taken`: `detail` gives the least
        quantity. `organisation_unknown`: the sponsor is no platform, or a retired one. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:amount_too_large', title: The amount must be at most half of the minimum, status: 422, code: amount_too_large, fields: [{field: amount, code: amount_too_large}]}
    CampaignStale:
      description: >-
        `stale`: the campaign has changed since it was read. Read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The campaign has changed since it was read, status: 412, code: stale}
    TakingConflict:
      description: >-
        `none_left`. `already_taken`: another account has taken a voucher with this phone number. `campaign_not_running`: it is upcoming, paused or ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:none_left', title: All coupons of the campaign are taken, status: 409, code: none_left}
    TakingRefused:
      description: >-
        `phone_required`: a voucher needs a verified phone number or a desk verification. `customers_only`: the resident had no completed order before the campaign was created.
        `resident_required`, `resident_unknown`: an agent must name a resident who has given a mandate.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:phone_required', title: A voucher requires a verified phone number, status: 422, code: phone_required}
    CouponRefused:
      description: >-
        `coupon_unknown`: the code is wrong or old. `coupon_not_usable`: the field's code is `used`, `expired`, `wrong_store` or `store_limit_reached`.
        `coupon_not_possible`: the field's code is `own_staff`, because the voucher's holder works for the store.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:coupon_not_usable', title: The coupon cannot be used, status: 422, code: coupon_not_usable, fields: [{field: code, code: wrong_store}]}
    MerchantIdRefused:
      description: "`merchant_id_invalid`: the id does not have the provider's format. `merchant_id_differs`: the id to confirm is not the one that was entered. `merchant_not_connected`: Stripe has no such connected account. `merchant_charges_disabled`: Stripe accepts no payments to the account yet. `way_not_offered`: the provider has no such way to pay. `deduction_not_allowed`: the provider allows no deductions from this account."
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            merchant_id_differs:
              value: {type: 'urn:yike:problem:merchant_id_differs', title: The id differs from the one that was entered, status: 422, code: merchant_id_differs, fields: [{field: merchantId, code: merchant_id_differs}]}
    ReasonRefused:
      description: '`reason_not_possible`: the caller cannot use this reason. `fault_not_possible`: only operators can set the fault. `currency_mismatch`: the fee limit in `feeAtMost` has another currency. `idempotency_key_reused`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            reason_not_possible:
              value: {type: 'urn:yike:problem:reason_not_possible', title: The caller cannot use this cancellation reason, status: 422, code: reason_not_possible, fields: [{field: reason, code: reason_not_possible}]}
    PickupConflict:
      description: >-
        `not_a_pickup_order`; `not_accepted_yet`: no store has accepted the order; `not_ready`: the store has not packed the order; `code_locked`: five wrong
        attempts locked the code, so it must be reissued; `order_final`: the order has ended; `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_locked:
              value: {type: 'urn:yike:problem:code_locked', title: The pickup code is locked after five wrong attempts, status: 409, code: code_locked}
            not_a_pickup_order:
              value: {type: 'urn:yike:problem:not_a_pickup_order', title: "This is a delivery order, not a pickup order", status: 409, code: not_a_pickup_order}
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
    OpenRound:
      value:
        roundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38
        storeId: 0199b3a0-0000-7000-8000-00000000000a
        storeName: Corner Shop Nanjing Road
        title: Navel oranges from the orchard
        skus: ['6901234567892']
        state: open
        closesAt: '2026-11-23T12:00:00Z'
        window: {start: '2026-11-24T09:00:00Z', end: '2026-11-24T11:00:00Z'}
        fewestOrders: 20
        mostOrders: 100
        orders: 17
        placesLeft: 83
        place: East gate of Plane Tree Estate
        point: {lat: 31.2304, lng: 121.4737}
        openedAt: '2026-11-22T02:00:00Z'
    PickupPoint:
      value: {pickupPointId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b39, storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Plane Tree Estate, point: {lat: 31.2311, lng: 121.4752, datum: wgs84}, shareBasisPoints: 1000, createdAt: '2026-11-01T09:00:00Z'}
    StandingOrder:
      value: {standingOrderId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b40, storeId: 0199b3a0-0000-7000-8000-00000000000a, name: Wang Xiulan, weekdays: [monday, wednesday], lines: [{sku: set-a, quantity: 1}], meals: [], createdAt: '2026-11-01T09:00:00Z'}
    CancelledRound:
      value: {roundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38, storeId: 0199b3a0-0000-7000-8000-00000000000a, storeName: Corner Shop Nanjing Road, title: Navel oranges from the orchard, skus: ['6901234567892'], state: cancelled, reason: round_cancelled, closesAt: '2026-11-23T12:00:00Z', window: {start: '2026-11-24T09:00:00Z', end: '2026-11-24T11:00:00Z'}, fewestOrders: 20, mostOrders: 100, orders: 17, placesLeft: 0, point: {lat: 31.2304, lng: 121.4737}, openedAt: '2026-11-22T02:00:00Z'}
    Programme:
      value: {programmeId: 01937f3c-0000-7000-8000-0000000000b1, name: Lunch for older people, platformId: 01937f3c-0000-7000-8000-0000000000a1, storeIds: [01937f3c-0000-7000-8000-000000000001], from: '2026-11-01', period: day, goods: [{sku: lunch, name: Set lunch, mostPieces: 2, priceAtMost: {amount: 1200, currency: CNY}}], createdAt: '2026-10-28T08:00:00Z'}
    Campaign:
      value: {campaignId: 01937f3c-0000-7000-8000-0000000000d1, title: Spring Festival voucher, payer: city, voucher: true, state: running, amount: {amount: 1000, currency: CNY}, minimum: {amount: 5000, currency: CNY}, quantity: 500, left: 212, storeIds: [01937f3c-0000-7000-8000-000000000001], from: '2027-05-03', until: '2027-05-05', customersOnly: false, paused: false, createdAt: '2027-04-28T08:00:00Z'}
    Coupon:
      value: {couponId: 01937f3c-0000-7000-8000-0000000000d2, campaignId: 01937f3c-0000-7000-8000-0000000000d1, title: Spring Festival voucher, voucher: true, amount: {amount: 1000, currency: CNY}, minimum: {amount: 5000, currency: CNY}, storeIds: [01937f3c-0000-7000-8000-000000000001], state: available, takenAt: '2027-05-03T04:00:00Z', expiresAt: '2027-05-05T16:00:00Z'}
    ProgrammeMember:
      value: {residentId: 01937f3c-0000-7000-8000-0000000000b2, hasAccount: false, card: '4820193755610284', name: Wang Xiulan, reference: A-0017, household: 3-201, subsidy: {amount: 700, currency: CNY}, first: false, addedAt: '2026-10-28T08:00:00Z'}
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
      description: "`routed`: the nearest eligible store fulfils the order. `counter`: the order is placed at a store's counter, and that store fulfils it."
      enum: [routed, counter]
    Fulfilment:
      type: string
      description: '`delivery`: a courier delivers the order. `pickup`: the buyer collects it at the store.'
      enum: [delivery, pickup]
    Substitution:
      type: string
      description: '`allowed`: the store may substitute, reduce or drop the line. `refused`: the store must supply the line as ordered, or the order goes to another store.'
      enum: [allowed, refused]
    Unreachable:
      type: string
      description: What to do when the recipient cannot be reached.
      enum: [leave_at_door, return]
    PaymentMethod:
      type: string
      description: "`nothing`: used for orders that cost nothing, regardless of the requested method. `credit`: the resident's credit at recycling-service, only for orders that residents place themselves. The credit is held when the order is placed, and any amount not due at the end is released."
      enum: [provider, cash, card_at_door, credit, nothing]
    PaymentStatus:
      type: string
      description: >-
        `pending`: the provider has not approved or declined yet; this can last beyond the end of the order, until it is confirmed that no funds are held.
        `due`: payable by cash or card at the hand-over. `refused`: the provider will not pay; if `authorised` is set, it had authorised the payment earlier.
        `captured`, `collected`, `released` and `refunded` are set after the order ends, once the operation has taken effect.
      enum: [pending, authorised, refused, due, collected, captured, released, refunded]
    OrderState:
      type: string
      description: 'The state of the order. `completed`, `cancelled`, `unfulfilled` and `returned` are final.'
      enum: [placed, offered, accepted, ready, completed, cancelled, unfulfilled, returned]
    Fault:
      type: string
      description: The responsible party.
      enum: [resident, platform, store, courier, carrier, nobody]
    CancelReason:
      type: string
      description: >-
        The buyer: `changed_mind`, `ordered_by_mistake`, `wrong_address`, `too_slow`. The accepting store:
        `item_sold_out`, `store_closed`, `store_too_busy`, `other`. Operators: any of these.
      enum: [changed_mind, ordered_by_mistake, wrong_address, too_slow, item_sold_out, store_closed, store_too_busy, other]
    Reason:
      type: string
      description: >-
        Why an order ended or an offer moved to another store. Reasons from stores and dispatch are passed through unchanged: `store_too_busy`,
        `item_sold_out`, `store_closed`, `out_of_reach`, `no_courier`, `recipient_unreachable`, `payment_refused`, `not_collected`, ….
      minLength: 1
      maxLength: 60
      pattern: '^[a-z][a-z0-9_]*$'
    QuoteRequest:
      type: object
      additionalProperties: false
      required: [fulfilment, lines]
      properties:
        kind: {$ref: '#/components/schemas/Kind', description: 'Default: `routed`.'}
        platformId: {type: string, format: uuid, description: Required only if the caller acts for several platforms.}
        residentId: {type: string, format: uuid, description: The resident that the quote is for. Required for agents.}
        storeId: {type: string, format: uuid, description: Counter orders only.}
        onlyStoreId: {type: string, format: uuid, description: 'Routed quotes only. This store is the only candidate, also for the order that uses the quote. Default: the best store.'}
        roundId: {type: string, format: uuid, description: "The round to join. `onlyStoreId` and `window` then default to the round's, and so does the destination of a pickup. Every line must be one of its `skus`, and in stock in full. Default: none."}
        entered: {type: boolean, description: 'Whether the store, or the organiser of the pickup point, enters it for a buyer without an account. It needs `roundId`. The store is then the buyer, and the order is paid in person. An organiser can enter only pickups. Default: false.'}
        exceptStoreIds: {type: array, maxItems: 20, items: {type: string, format: uuid}, description: 'Routed quotes only. Stores to leave out, such as those that declined the basket; it must not contain `onlyStoreId`. The order that uses the quote goes only to the quoted store. Default: none.'}
        ownStores: {type: boolean, description: 'Routed quotes of a platform that is also a chain. Only the stores of that chain are candidates, also for the order that uses the quote. Default: false.'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines:
          type: array
          minItems: 1
          maxItems: 200
          description: The items in the basket.
          items: {$ref: '#/components/schemas/BasketLine'}
        discount: {$ref: '#/components/schemas/Price', description: 'Platforms only. A discount on the goods, distributed over the lines in proportion to their cost.'}
        destination: {$ref: '#/components/schemas/GeoPoint', description: Required except for a pickup ordered at a counter.}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'The requested time window. Default: as soon as possible.'}
        programmeId: {type: string, format: uuid, description: 'Residents, agents and counters only. Buys under this programme, at the prices of the store that `onlyStoreId` or `storeId` names; `unitPrice` is ignored. Default: the programme of `card` or of the round, otherwise none.'}
        card: {$ref: '#/components/schemas/MemberCard', description: 'Only for counter orders, and for orders that the store enters. Names the member of a programme. Default: none.'}
        prepaid: {type: boolean, description: 'Whether the order will be paid in advance, online or with credit. Only then can the quote name a vending machine that `onlyStoreId` does not name. Default: false.'}
        test: {type: boolean, description: 'Whether the quote is for a test order. If it cannot be served, it does not count as unmet demand. Only for platforms that may place test orders. Default: false.'}
    BasketLine:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, minLength: 1, maxLength: 200, description: The display name of the item.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 999, description: The number of units ordered.}
        unitPrice: {$ref: '#/components/schemas/Price', description: "For platforms: the unit price that the buyer pays; required unless `total` is set. For residents: the maximum unit price; default: the store's price. Counter orders use the store's price. During a special price, one that is paid already and has no quote can name the regular price instead."}
        total: {$ref: '#/components/schemas/Price', description: 'Platforms only. The line total when it is not quantity times unit price, for example 3 for 10.00. `unitPrice` can then be omitted. If fewer units are supplied, the total is prorated.'}
        storePriceAtMost: {$ref: '#/components/schemas/Price', description: "Platforms only. The maximum unit price that a store may charge. A store is skipped (`price_higher`) if its total over all lines with this limit exceeds the total of the limits. Default: the higher of `unitPrice` and the price at the store that priced the order. That store may ask twice `unitPrice` plus 2000 minor units, unless the city sets another limit."}
        substitution: {$ref: '#/components/schemas/Substitution', description: 'Default: `allowed`.'}
        weightGrams: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Weight in grams of an item that is sold by weight. `quantity` must then be 1, and all prices of the line are for this weight. The buyer pays for the packed weight, at most this one. Default: the item is sold by the piece.'}
        seenAtStoreId: {type: string, format: uuid, description: "The store whose item the buyer saw; `sku` is that store's. Any store with the same goods may supply the line: the same manufacturer's barcode and size, or the same SKU and name. This item's licence, service and age limit apply at every store. Send the same value in the quote and the order. Ignored under a programme. Default: the store that priced the order. In that store's chain the SKU is then enough, unless the order has a quote at store prices."}
        unlisted: {$ref: '#/components/schemas/UnlistedGoods', description: 'Counter orders only: the goods are no item of the store, and reserve no stock. `name` and `unitPrice`, the declared value, are required, and `sku` is any label. A declared value earns no free delivery, coupon or subsidy.'}
    UnlistedGoods:
      type: object
      additionalProperties: false
      properties:
        ageCheck: {type: boolean, description: "Whether the courier checks the recipient's age. Default: false."}
        needsNoLicence: {type: boolean, description: 'Confirms that the goods are no alcohol, tobacco or medicine, which must be listed items. Without it, a name that looks like them fails with the reason `licence_missing`. Default: false.'}
    Sku:
      type: string
      minLength: 1
      maxLength: 64
      description: 'The item''s stock keeping unit (SKU), usually its barcode.'
      pattern: '^[A-Za-z0-9._:-]+$'
    Price:
      type: object
      additionalProperties: false
      description: The unit price, in minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
    Quote:
      type: object
      required: [quoteId, serviceable, kind, fulfilment, goodsTotal, createdAt, expiresAt]
      properties:
        quoteId: {type: string, format: uuid, description: The id of the quote. Pass it as `quoteId` when placing the order.}
        serviceable: {type: boolean, description: Whether a store can fulfil the basket.}
        reason: {$ref: '#/components/schemas/Reason', description: 'Why the basket cannot be served. Present only if it is not serviceable. `no_courier`: no courier is on shift, and the store does not deliver. `outside_delivery_hours`: couriers do not work at that time. `below_minimum_order`: the goods cost too little for a delivery.'}
        notCarried: {type: array, items: {$ref: '#/components/schemas/Sku'}, description: 'With the reason `item_not_carried`, the items that no store in reach sells. Absent if each item is sold somewhere, but no store has them all.'}
        minimumOrder: {$ref: '#/components/schemas/Money', description: 'With the reason `below_minimum_order`, the least that the goods of a delivery must cost.'}
        belowMinimumBy: {$ref: '#/components/schemas/Money', description: 'With the reason `below_minimum_order`, the value of the goods that the buyer must add.'}
        pickupPossible: {type: boolean, description: 'With the reasons `no_courier`, `outside_delivery_hours` and `below_minimum_order`, whether a store can serve the same basket as a pickup. Absent if unknown.'}
        laterSlots: {type: array, maxItems: 6, items: {$ref: '#/components/schemas/TimeWindow'}, description: 'With the reasons `no_courier` and `outside_delivery_hours`, the next slots with delivery, earliest first. Pass one as the `window` of a new quote. Absent if there is none.'}
        kind: {$ref: '#/components/schemas/Kind'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        storeId: {type: string, format: uuid, description: 'The store that the quote is for. Pass it as `onlyStoreId` to order from this store only. Absent if not serviceable.'}
        storeName: {type: string, description: The name of that store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        roundId: {type: string, format: uuid, description: The round that the quote is for. Absent if there is none or the basket is not serviceable.}
        checkoutWays: {type: array, items: {type: string}, description: 'Present only if the city has checkouts paid directly to the store: the ways to pay that this store takes, such as `wechat_h5`. Empty if it takes payment at the door only. An order with a checkout must then use a quote and name its store.'}
        debts: {type: array, items: {$ref: '#/components/schemas/OrderDebt'}, description: "Only in a resident's quote: what the resident owes now, newest first. With a debt, an order cannot be paid at the door or at the counter."}
        distanceMetres: {type: integer, format: int32, minimum: 0, description: 'The straight-line distance from the store to the destination, in metres.'}
        travelBasis: {$ref: '#/components/schemas/TravelBasis'}
        roadMetres: {type: integer, format: int32, minimum: 0, description: 'The length of the route from the store to the destination, in metres. Only if `travelBasis` is `road`. The delivery fee then follows this distance instead of `distanceMetres`.'}
        promiseSeconds: {type: integer, format: int32, minimum: 0, description: 'Seconds until the promised time, counted from now or, for a time window, from the start of preparation.'}
        promiseAt: {type: string, format: date-time, description: The time that would be promised for the order.}
        lines:
          type: array
          description: The price of each line, as set by the platform or at the store that would get the first offer. Absent if not serviceable.
          items: {$ref: '#/components/schemas/QuotedLine'}
        missing:
          type: array
          description: If no store has everything, the items missing at the store that would get the first offer. Includes only lines that allow substitution. The total of the goods still includes them, because they may be replaced. The buyer pays only for what is packed.
          items: {$ref: '#/components/schemas/MissingLine'}
        goodsTotal: {$ref: '#/components/schemas/Money', description: 'The total of the goods, after any discount.'}
        subsidy: {$ref: '#/components/schemas/Money', description: 'Only under a programme. The subsidy as of now, already deducted from `goodsTotal`. A quote does not reserve it: if it is used meanwhile, the order gets `terms_changed`.'}
        deliveryFee: {$ref: '#/components/schemas/Money', description: Absent if not serviceable.}
        total: {$ref: '#/components/schemas/Money', description: Absent if not serviceable.}
        createdAt: {type: string, format: date-time, description: When the quote was made.}
        expiresAt: {type: string, format: date-time, description: When the quote expires.}
        ageRestricted: {type: boolean, description: 'True if the basket has goods with an age limit, such as alcohol or tobacco. Ask the buyer to confirm their age, and offer neither a locker nor leaving the bag at the door. Otherwise absent.'}
    QuotedLine:
      type: object
      required: [sku, quantity, unitPrice]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The store's name for the item. Absent if the store does not have it.}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        category: {type: string, description: The item's category at the store.}
        quantity: {type: integer, format: int32, minimum: 1, description: The number of units quoted.}
        unitPrice: {$ref: '#/components/schemas/Money', description: The unit price that the buyer would pay.}
        storeUnitPrice: {$ref: '#/components/schemas/Money', description: "Platforms only. What the quoted store charges for one unit. Absent if it does not have the item."}
        total: {$ref: '#/components/schemas/Money', description: 'The line total, if it is not quantity times unit price.'}
        weightGrams: {type: integer, format: int32, minimum: 1, description: 'The requested weight in grams, which `unitPrice` is for. Present only for an item that is sold by weight.'}
    MissingLine:
      type: object
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 1, description: The number of units that the store lacks.}
    PlaceOrderRequest:
      type: object
      additionalProperties: false
      required: [fulfilment, lines, payment]
      properties:
        quoteId: {type: string, format: uuid, description: 'The quote to use. The basket, destination, window and fulfilment must match it.'}
        kind: {$ref: '#/components/schemas/Kind', description: 'Default: `routed`.'}
        platformId: {type: string, format: uuid, description: Required only if the caller acts for several platforms.}
        residentId: {type: string, format: uuid, description: "The resident that the order is for, if registered: one of the platform's own residents, or one who has given a mandate (`/v1/mandates`). Required for agents. Optional for residents who order for themselves."}
        storeId: {type: string, format: uuid, description: Counter orders only. The store where the order is placed.}
        onlyStoreId: {type: string, format: uuid, description: 'Routed orders only. This store is the only candidate, and the order is `unfulfilled` if it declines. With a quote, it must be the store of the quote. Default: the store of a quote that named or left out stores, or else any store.'}
        ownStores: {type: boolean, description: 'Routed orders of a platform that is also a chain. Only the stores of that chain get an offer, and the order is `unfulfilled` if none is left. A quote must have been requested with it, and passes it on to its order. Default: false.'}
        roundId: {type: string, format: uuid, description: "The round to join. `onlyStoreId` and `window` then default to the round's, and so does the destination of a pickup. Every line must be one of its `skus`, and in stock in full. Default: none."}
        entered: {type: boolean, description: 'Whether the store, or the organiser of the pickup point, enters it for a buyer without an account. It needs `roundId`. The store is then the buyer, and the order is paid in person. An organiser can enter only pickups. Default: false.'}
        bagName: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: 'The name on the bag, such as a flat number and a surname. Required for a pickup at a pickup point. Otherwise only an entered order can have one.'}
        deliveryFee: {$ref: '#/components/schemas/Price', description: 'Only for a delivery that is entered without a quote, by a store that always delivers itself. The buyer pays this instead of a higher usual fee. Default: the usual fee.'}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The buyer's own reference for the order.}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines:
          type: array
          minItems: 1
          maxItems: 200
          description: The items in the basket.
          items: {$ref: '#/components/schemas/BasketLine'}
        discount: {$ref: '#/components/schemas/Price', description: 'Platforms only. A discount on the goods, distributed over the lines in proportion to their cost.'}
        totalAtMost: {$ref: '#/components/schemas/Price', description: 'The maximum total that the buyer agreed to pay, in minor units. Default: the total of the quote, plus whatever the prices of the lines add to it.'}
        payment: {$ref: '#/components/schemas/PaymentInstruction', description: How the buyer pays.}
        payer: {$ref: '#/components/schemas/Contact', description: 'The payer, if different from the recipient.'}
        destination: {$ref: '#/components/schemas/Destination', description: Required except for a pickup ordered at a counter.}
        recipient: {$ref: '#/components/schemas/Recipient', description: Required for deliveries.}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'The requested time window. Default: as soon as possible. It can be at most 7 days ahead and 24 h long, and at least 10 min of it must remain. Not allowed for counter orders.'}
        unreachable: {$ref: '#/components/schemas/Unreachable', description: 'What to do if the recipient cannot be reached. Default: return the order.'}
        locker: {$ref: '#/components/schemas/LockerChoice', description: Delivers to a locker cell near the destination instead of the door. Only for deliveries paid through the provider.}
        takeBack: {$ref: '#/components/schemas/TakeBackWish', description: 'Old appliances to collect free of charge when new ones are bought. By default, each new appliance must cost at least 100.00. Only for deliveries to a registered resident.'}
        sandbox: {$ref: '#/components/schemas/TestRun', description: 'Makes this a test order. Only for platforms that the operator allows to test. Every order of a test-only platform is a test order, even without this field.'}
        ageConfirmed: {type: boolean, description: 'Whether the buyer has confirmed being of legal age. For age-restricted goods it must be true, and `locker` and `leave_at_door` are rejected. A counter order may omit it. Default: false. Age-restricted goods are always handed over in person.'}
        programmeId: {type: string, format: uuid, description: 'Residents, agents and counters only. Buys under this programme, at the prices of the store that `onlyStoreId` or `storeId` names; `unitPrice` is ignored. Default: the programme of `card` or of the round, otherwise none.'}
        card: {$ref: '#/components/schemas/MemberCard', description: 'Only for counter orders, and for orders that the store enters. Names the member of a programme. Default: none.'}
        couponId: {type: string, format: uuid, description: 'Residents and agents only. Takes this coupon off the goods. The order needs `quoteId` and `onlyStoreId`, and has the prices of its quote; `unitPrice` is ignored. Default: none.'}
        couponCode: {$ref: '#/components/schemas/CouponCode', description: 'Counter orders only. Takes the coupon with this code off the goods. The order needs `quoteId`. Default: none.'}
        handedOver: {type: boolean, description: 'Only for a counter pickup under a programme or with a coupon. The buyer takes the goods at once, so the order completes as soon as the store has reserved them, without a pickup code. Default: false.'}
        invoice: {$ref: '#/components/schemas/InvoiceDetails', description: 'Requests an invoice from the store. Default: none.'}
    TestRun:
      type: object
      description: >-
        The scenario of a test order. The payment token sets the payment result: `tok_declined` is declined, `tok_slow` responds after 8 seconds, and any
        other token succeeds.
      additionalProperties: false
      properties:
        outcome: {$ref: '#/components/schemas/TestOutcome', description: 'The simulated outcome. Default: the order is delivered.'}
        paused: {type: boolean, description: 'If true, the order advances only through `advanceTestOrder`. Otherwise it advances automatically, one step every few seconds.'}
    TestOutcome:
      type: string
      description: >-
        `no_store`: no store can fulfil the order. `store_declines`, `store_silent`: the first store declines or times out, and the next one accepts.
        `accepted_in_part`: the store lacks one unit of a line that allows substitution. `no_courier`: no courier is found, and the order is returned.
        `recipient_unreachable`: the courier returns the order to the store, or a pickup order is not collected.
      enum: [delivered, no_store, store_declines, store_silent, accepted_in_part, no_courier, recipient_unreachable]
    AdvanceRequest:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: string, enum: [next, offered, accepted, ready, picked_up, ended], description: The step to advance to. `next` advances one step.}
    LockerChoice:
      type: object
      additionalProperties: false
      required: [facilityId, size]
      properties:
        facilityId: {type: string, format: uuid, description: The locker.}
        size: {type: string, enum: [small, medium, large], description: The minimum cell size.}
        ifFull: {type: string, enum: [another_locker, ask, door], default: another_locker, description: 'What to do if the locker has no free cell: try other lockers within reach, let the buyer choose one (`order.locker_choice_wanted.v1`, `chooseLocker`), or deliver to the door. If no locker is available or the buyer does not respond, the order is delivered to the door. Default: `another_locker`.'}
    LockerAlternative:
      type: object
      required: [facilityId, facilityName, distanceMetres]
      properties:
        facilityId: {type: string, format: uuid, description: The id of the locker.}
        facilityName: {type: string, description: The name of the locker.}
        facilitySecondName: {type: string, description: The locker's name in a second language.}
        distanceMetres: {type: integer, format: int32, description: 'The distance from the destination, in metres.'}
    LockerAnswer:
      type: object
      additionalProperties: false
      required: [to]
      properties:
        to: {type: string, enum: [locker, door], description: '`locker`: deliver to the locker in `facilityId`. `door`: deliver to the door.'}
        facilityId: {type: string, format: uuid, description: One of `locker.alternatives`. Only with `locker`.}
    LockerProgress:
      type: object
      description: The progress of a locker delivery. booking-service issues the access codes and shows each only to its intended user.
      required: [state, facilityId]
      properties:
        state: {type: string, enum: [wanted, asked, choosing, held, stored, at_door], description: '`wanted`: a cell is requested once a store accepts. `choosing`: the buyer must choose one of `alternatives`. `held`: a cell is reserved. `stored`: the bag is in the cell. `at_door`: the order is delivered to the door.'}
        facilityId: {type: string, format: uuid, description: 'The locker of the reserved cell, or the chosen locker while no cell is reserved.'}
        facilityName: {type: string, description: The name of the locker.}
        facilitySecondName: {type: string, description: The locker's name in a second language.}
        cell: {type: string, description: The label on the cell's door.}
        holdId: {type: string, format: uuid, description: The id of the hold in booking-service.}
        alternatives: {type: array, description: 'The lockers to choose from, nearest first. Only while `choosing`.', items: {$ref: '#/components/schemas/LockerAlternative'}}
        chooseUntil: {type: string, format: date-time, description: 'The deadline for choosing a locker. After it, the order is delivered to the door.'}
        reason: {type: string, description: 'Why the order is delivered to the door: `cells_full`, `locker_unknown`, `out_of_reach`, `too_late`, `no_answer`, `never_dropped`, `given_up`, `chosen`, `no_choice`.'}
    TakeBackWish:
      type: object
      additionalProperties: false
      required: [items, standing]
      properties:
        items: {type: array, minItems: 1, maxItems: 10, description: 'The old appliances, at most one for each new appliance.', items: {$ref: '#/components/schemas/TakeBackItem'}}
        standing: {$ref: '#/components/schemas/TakeBackStanding', description: Where the old appliances are located.}
    TakeBackItem:
      type: object
      additionalProperties: false
      required: [line, code, condition]
      properties:
        line: {type: integer, format: int32, minimum: 1, maximum: 200, description: 'The order line of the new appliance, counted from 1.'}
        code: {type: string, pattern: '^[a-z][a-z0-9-]{1,39}$', description: The old appliance's code in the catalogue of recycling-service.}
        condition: {type: string, enum: [working, broken], description: Whether the old appliance still works.}
    TakeBackStanding:
      type: object
      additionalProperties: false
      required: [floor, lift, where, assisted]
      properties:
        floor: {type: integer, format: int32, minimum: -5, maximum: 150, description: The floor on which the appliances are located. Negative for a basement.}
        lift: {type: boolean, description: Whether there is a lift large enough for the appliances.}
        where: {type: string, enum: [kerbside, door, inside], description: 'Where the crew collects the appliances: at the kerbside, at the door, or inside the home.'}
        assisted: {type: boolean, description: Whether the resident is unable to help with carrying.}
    TakeBack:
      type: object
      required: [state]
      properties:
        state:
          type: string
          enum: [wanted, asked, booked, refused, withdrawn]
          description: '`wanted`: no store has accepted the order yet. `asked`: waiting for the response of recycling-service. `withdrawn`: the order ended without a hand-over.'
        pickupId: {type: string, format: uuid, description: The id of the pickup in recycling-service. Present once it is booked.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The time window of the pickup. Present once it is booked.}
        reason: {type: string, description: 'The reason for `refused`: `item_unknown`, `not_an_appliance`, `no_slot`, or `no_new_one` (the store supplies no new appliance at or above the minimum price).'}
    PaymentInstruction:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[\x21-\x7E]+$', description: 'The payment token that the provider issued to the buyer. Required for `provider` without `checkout`, and not allowed otherwise.'}
        checkout: {type: boolean, description: 'The payer pays after ordering (`createOrderCheckout`), and the order waits until then. Requires the method `provider` and no token. A test order is paid at once. Default: false.'}
        paidAlready: {type: boolean, description: 'The caller has the buyer''s money and makes the refunds itself. Requires the method `provider` and no token. Only for counter orders and for platforms that the operator lists. Default: false.'}
    Contact:
      type: object
      additionalProperties: false
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$', description: The person's name.}
        phone: {$ref: '#/components/schemas/Phone'}
    Phone:
      type: string
      description: Phone number in E.164 format.
      pattern: '^\+[1-9][0-9]{6,14}$'
      maxLength: 16
    Recipient:
      type: object
      additionalProperties: false
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$', description: The recipient's name.}
        phone: {$ref: '#/components/schemas/Phone'}
        note: {type: string, maxLength: 200, description: The buyer's note for the hand-over.}
    ShownRecipient:
      type: object
      required: [name, phone]
      properties:
        name: {type: string, minLength: 1, maxLength: 80, description: The recipient's name.}
        phone:
          type: string
          pattern: '^\+[0-9*]{7,15}$'
          description: Phone number in E.164 format. After the order ends, the store that placed it at its counter sees `*` for all but the last four digits.
        note: {type: string, maxLength: 200, description: The buyer's note for the hand-over.}
    Destination:
      type: object
      additionalProperties: false
      required: [point]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location to deliver to or, for a pickup, the location near which a store is sought.'}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: Required for deliveries.}
    ErasureRequest:
      type: object
      additionalProperties: false
      required: [residentId]
      properties:
        residentId: {type: string, format: uuid, description: The resident whose data is erased.}
        lossAtMost: {$ref: '#/components/schemas/Price', description: 'The `losses.total` that the caller agreed to. It is checked once, at this request, so the response is 503 if a service is unavailable. Default: 0.'}
    ErasurePreview:
      type: object
      required: [waitsFor, bookings, losses, debts]
      properties:
        waitsFor: {type: array, items: {$ref: '#/components/schemas/ErasureWait'}, description: 'The orders, loans and pickups that must end before the erasure starts.'}
        bookings: {type: array, items: {$ref: '#/components/schemas/ErasedBooking'}, description: 'The bookings that the erasure cancels, earliest first.'}
        losses: {$ref: '#/components/schemas/ErasureLosses'}
        debts: {type: array, items: {$ref: '#/components/schemas/OrderDebt'}, description: 'What the resident owes, newest first. An erasure neither waits for debts nor cancels them.'}
        erasure: {$ref: '#/components/schemas/Erasure', description: 'The latest erasure request, unless there is none or it was cancelled.'}
    ErasedBooking:
      type: object
      description: A booking that an erasure cancels, on the resident's terms.
      required: [bookingId, name, start, refund, kept]
      properties:
        bookingId: {type: string, format: uuid, description: The id of the booking.}
        name: {type: string, description: The names of the booked rooms and tools.}
        secondName: {type: string, description: Their names in a second language.}
        start: {type: string, format: date-time, description: The start of the booking.}
        refund: {$ref: '#/components/schemas/Money', description: 'The amount that is returned, including the deposit.'}
        kept: {$ref: '#/components/schemas/Money', description: The cancellation fee.}
    ErasureLosses:
      type: object
      description: The money that a resident loses by an erasure.
      required: [credit, cancellationFees, cashRefunds, total]
      properties:
        credit: {$ref: '#/components/schemas/Money', description: Recycling credit that can no longer be spent.}
        cancellationFees: {$ref: '#/components/schemas/Money', description: The fees of the cancelled bookings.}
        cashRefunds: {$ref: '#/components/schemas/Money', description: Refunds in cash that the resident has not collected at stores. Cash that a facility owes delays the erasure instead.}
        total: {$ref: '#/components/schemas/Money', description: The sum of the three.}
    Erasure:
      type: object
      required: [erasureId, residentId, state, requestedAt, services]
      properties:
        erasureId: {type: string, format: uuid, description: The id of the erasure request.}
        residentId: {type: string, format: uuid, description: The id of the resident.}
        state:
          type: string
          enum: [waiting, under_way, done, called_off]
          description: '`waiting`: blocked by the entries of `waitsFor`. `under_way`: all services have been requested to erase their data. `done`: all services have confirmed.'
        requestedAt: {type: string, format: date-time, description: When the erasure was requested.}
        losses: {$ref: '#/components/schemas/ErasureLosses', description: 'What the resident lost when the erasure started, or would lose as of its last check. Absent if nothing.'}
        services:
          type: array
          description: The progress of the erasure in each service.
          items: {$ref: '#/components/schemas/ErasureAtService'}
        waitsFor:
          type: array
          description: The activities that must end before the erasure starts. Only while `waiting`.
          items: {$ref: '#/components/schemas/ErasureWait'}
    ErasureWait:
      type: object
      required: [service, what]
      properties:
        service: {type: string, description: The service in which the activity is in progress., example: booking-service}
        what: {type: string, description: 'The kind of activity, such as `order`, `booking`, `pickup`, `pickup_point` or `cash_refund`; `answer` while the service has not responded.', example: order}
        id: {type: string, description: The activity's id in that service.}
        until: {type: string, format: date-time, description: 'When the activity is expected to end, if known.'}
    ResidentExport:
      type: object
      required: [residentId, madeAt, records]
      properties:
        residentId: {type: string, format: uuid, description: The id of the resident.}
        madeAt: {type: string, format: date-time, description: When the export was created.}
        records: {type: object, additionalProperties: true, description: "The resident's data, by service. Amounts are in minor units."}
    ErasureAtService:
      type: object
      required: [service, state]
      properties:
        service: {type: string, example: dispatch-service, description: The name of the service.}
        state: {type: string, enum: [pending, forgotten], description: '`pending`: the service has not confirmed the erasure yet. `forgotten`: the service has erased the data.'}
        forgottenAt: {type: string, format: date-time, description: When the service erased the data. Absent while `pending`.}
    RecipientReadingPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The audit log entries on this page.
          items: {$ref: '#/components/schemas/RecipientReading'}
        nextCursor: {type: string, description: Absent on the last page.}
    RecipientReading:
      type: object
      required: [orderId, reader, readAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        reader: {type: string, description: The client or user that read the details., example: dispatch-service}
        readAt: {type: string, format: date-time, description: When the recipient's details were read.}
    OrderPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The orders on this page.
          items: {$ref: '#/components/schemas/Order'}
        nextCursor: {type: string, description: Absent on the last page.}
    NextStore:
      type: object
      description: The store with the lowest total when the order ended. Nothing is reserved or ordered. To accept, quote and place a new order with `onlyStoreId`.
      required: [storeId, storeName, lines, deliveryFee, total, promiseAt, exceptStoreIds]
      properties:
        storeId: {type: string, format: uuid, description: The store.}
        storeName: {type: string, description: The name of the store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        lines: {type: array, items: {$ref: '#/components/schemas/NextStoreLine'}, description: The order's lines at this store's prices.}
        deliveryFee: {$ref: '#/components/schemas/Money', description: The delivery fee from this store.}
        total: {$ref: '#/components/schemas/Money', description: The sum of the lines and `deliveryFee`.}
        priceDifference: {$ref: '#/components/schemas/Money', description: "By how much `total` exceeds the order's total. For a platform, the order's goods count at their `storePriceAtMost`. Absent if it is no higher, or if the order had a coupon."}
        promiseAt: {type: string, format: date-time, description: 'When an order placed at `endedAt` would arrive, or be ready for pickup.'}
        exceptStoreIds: {type: array, maxItems: 20, items: {type: string, format: uuid}, description: 'The stores that have not accepted these goods. Send them with the new quote, so that they are not suggested if this store declines too.'}
    NextStoreLine:
      type: object
      required: [line, sku, quantity, storeUnitPrice]
      properties:
        line: {type: integer, format: int32, description: The number of the order's line.}
        sku: {$ref: '#/components/schemas/Sku'}
        seenAtStoreId: {type: string, format: uuid, description: The store whose SKU that is. Absent if the SKU alone names the goods.}
        quantity: {type: integer, format: int32, description: The number of units.}
        weightGrams: {type: integer, format: int32, description: The weight of an item that is sold by weight.}
        storeUnitPrice: {$ref: '#/components/schemas/Money', description: "This store's price for one unit, or for that weight. A platform sends it as `storePriceAtMost`."}
    Order:
      type: object
      required: [orderId, kind, fulfilment, state, lines, goodsTotal, deliveryFee, total, unreachable, placedAt, updatedAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        kind: {$ref: '#/components/schemas/Kind'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        state: {$ref: '#/components/schemas/OrderState'}
        reason: {$ref: '#/components/schemas/Reason', description: Why the order ended without being completed.}
        fault: {$ref: '#/components/schemas/Fault', description: The party responsible if the order ended without being completed.}
        platformId: {type: string, format: uuid, description: 'The platform that placed the order, or the office of its programme. Absent if there is neither. A store does not get the office.'}
        residentId: {type: string, format: uuid, description: The resident that the order is for. Absent if the buyer is not registered.}
        storeId: {type: string, format: uuid, description: The store that has the current offer or accepted the order.}
        storeName: {type: string, description: The name of the store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        acceptedAt: {type: string, format: date-time, description: "When the store accepted the order. `getSeller` returns the order's seller for this time."}
        onlyStoreId: {type: string, format: uuid, description: The only store that may fulfil the order. Absent if any store may.}
        ownStores: {type: boolean, description: "True if only the stores of the platform's own chain may fulfil the order. Otherwise absent."}
        roundId: {type: string, format: uuid, description: 'The round that the order has joined, if any. The order stays `placed` until that round closes.'}
        entered: {type: boolean, description: 'True if the store or an organiser entered the order, and otherwise absent.'}
        meal: {type: boolean, description: 'True if the round is a meal, and otherwise absent.'}
        exceptStoreIds: {type: array, items: {type: string, format: uuid}, description: "The stores that the order's quote left out. To find the next store, request a quote without these and `onlyStoreId`. Absent if there are none, and for the store."}
        nextStore: {$ref: '#/components/schemas/NextStore', description: 'Present if the order is `unfulfilled` and another store had all its goods, usually at a higher price. Absent for stores, and for orders of a round or a programme.'}
        quoteId: {type: string, format: uuid, description: 'The quote that the order was placed with, if any.'}
        reference: {type: string, description: The buyer's own reference for the order.}
        lines:
          type: array
          description: 'The items as ordered and, after acceptance, as supplied.'
          items: {$ref: '#/components/schemas/OrderLine'}
        goodsTotal: {$ref: '#/components/schemas/Money', description: The total of the goods. Reduced if a store accepts in part or charges less.}
        discount: {$ref: '#/components/schemas/Money', description: 'The discount on the goods, already deducted from `goodsTotal`. Under a programme or with a coupon, it is the part that falls on the goods that the store supplies.'}
        coupon: {$ref: '#/components/schemas/CouponTerms', description: 'The coupon that the order was placed with, also after it has returned to the resident. Absent if there is none.'}
        programmeId: {type: string, format: uuid, description: 'The programme that the order is under. Absent if there is none, and for stores.'}
        deliveryFee: {$ref: '#/components/schemas/Money', description: The delivery fee that the buyer pays.}
        total: {$ref: '#/components/schemas/Money', description: The sum of `goodsTotal` and `deliveryFee`.}
        payment: {$ref: '#/components/schemas/Payment', description: Absent if there is nothing to pay.}
        payer: {$ref: '#/components/schemas/Contact', description: 'The payer, if different from the recipient. Absent if the caller may not see it or it was erased.'}
        destination: {$ref: '#/components/schemas/Destination', description: Where the order goes. Absent if the order has none or the caller may not see it.}
        recipient: {$ref: '#/components/schemas/ShownRecipient', description: Who receives the order. Absent if the caller may not see it or it was erased.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The requested time window. Absent for an order that is due as soon as possible.}
        unreachable: {$ref: '#/components/schemas/Unreachable'}
        promiseAt: {type: string, format: date-time, description: 'The promised time of the order, as last set by a store.'}
        expectedAt: {type: string, format: date-time, description: 'The arrival time to show to the buyer; for a pickup, the time at which the order is ready. It stays at the time first shown while the estimate is within two minutes of it. Absent once the order has ended, or while no time is known.'}
        delayed: {type: boolean, description: 'True if `expectedAt` is more than two minutes after the time first shown. Otherwise absent.'}
        offerExpiresAt: {type: string, format: date-time, description: 'While the order is `offered`, the time until which the store can accept it. The last store that can serve an order may have up to ten minutes. Cancelling is free meanwhile.'}
        canChangeToPickup: {type: boolean, description: 'True while the buyer can call `changeOrderToPickup`. Otherwise absent.'}
        canPassOn: {type: boolean, description: 'True while the store can call `passOrderOn`. Otherwise absent.'}
        postponedAt: {type: string, format: date-time, description: 'When the store last postponed the window of the round. Cancelling is then free until the bag leaves the store. Otherwise absent.'}
        changedToPickup: {type: boolean, description: 'True if the order was placed as a delivery and changed to a pickup. It then has no `delivery` and no delivery fee. Otherwise absent.'}
        readyAt: {type: string, format: date-time, description: When the order was packed.}
        delivery: {$ref: '#/components/schemas/DeliveryProgress', description: The progress of the delivery. Absent until a delivery is created.}
        locker: {$ref: '#/components/schemas/LockerProgress'}
        takeBack: {$ref: '#/components/schemas/TakeBack', description: The collection of old appliances. Absent unless it was requested.}
        trackingUrl: {type: string, description: "A link for the recipient, which shows the order's progress and its code without a login. Present only for callers who may read that code, and until 24 hours after the order ends."}
        sandbox: {$ref: '#/components/schemas/TestRun', description: Present only for a test order.}
        placedAt: {type: string, format: date-time, description: When the order was placed.}
        updatedAt: {type: string, format: date-time, description: When the order last changed.}
        endedAt: {type: string, format: date-time, description: When the order reached a final state. Absent until then.}
        agreedPromiseAt: {type: string, format: date-time, description: 'The time that the buyer agreed to: that of the quote, or else the earliest that the order showed. Cancelling is free once it has passed or moved by more than the city''s tolerance. Present once a store has accepted.'}
        number: {type: integer, format: int32, minimum: 1, description: "The order's short number, which starts at 1 each day in each store. Absent until a store accepts, and for orders of earlier releases."}
        ageRestricted: {type: boolean, description: 'True if the bag has goods with an age limit, such as alcohol or tobacco, and is therefore handed over only in person, after an age check. Otherwise absent.'}
        unattended: {type: boolean, description: 'True if a vending machine or a micro-market has accepted the order. Show the pickup code from acceptance on: the order becomes `ready` only after the buyer has entered it. Otherwise absent.'}
        storePoint: {$ref: '#/components/schemas/GeoPoint', description: The location of the store. Present once it has accepted.}
        pickupPlace: {$ref: '#/components/schemas/PickupPlace', description: 'Where to collect a pickup order. Absent for a delivery, and while a store is being sought.'}
        ageConfirmed: {type: boolean, description: True if the buyer confirmed being of legal age when ordering. Otherwise absent.}
    OrderLine:
      type: object
      required: [line, sku, quantity, unitPrice, substitution]
      properties:
        line: {type: integer, format: int32, minimum: 1, description: 'The line number, counted from 1.'}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: "The item's name. A platform's own name is kept. Otherwise it is the store's name, in the city's first language, as soon as that is known."}
        secondName: {type: string, description: The item's name in a second language.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`.'}
        photoId: {type: string, format: uuid, description: The store's photo of the item. `getProductPhoto` returns its link while the item has this photo.}
        category: {type: string, description: The item's category at the store.}
        quantity: {type: integer, format: int32, minimum: 1, description: The number of units ordered.}
        unitPrice: {$ref: '#/components/schemas/Money', description: The unit price as ordered.}
        total: {$ref: '#/components/schemas/Money', description: 'The line total, if it is not quantity times unit price.'}
        substitution: {$ref: '#/components/schemas/Substitution'}
        filled: {$ref: '#/components/schemas/FilledLine', description: The goods that the store supplies for this line. Present once the order is accepted.}
        substitute: {$ref: '#/components/schemas/FilledLine', description: 'The substitute for the missing units, if the store supplies only part of the ordered quantity.'}
        weightGrams: {type: integer, format: int32, minimum: 1, description: 'The ordered weight in grams, which `unitPrice` is for. Present only for an item that is sold by weight.'}
        seenAtStoreId: {type: string, format: uuid, description: 'The store whose item the buyer saw, and whose `sku` and `name` the line has. Absent if the line means the item of the store that priced the order.'}
        unlisted: {type: boolean, description: True if the goods are no item of the store and `unitPrice` is their declared value.}
    FilledLine:
      type: object
      required: [outcome, sku, quantity, unitPrice]
      properties:
        outcome: {type: string, enum: [as_ordered, substituted, reduced, dropped], description: 'Whether the store supplies the line as ordered, another item, fewer units, or nothing.'}
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The store's name for a substitute item.}
        secondName: {type: string, description: The item's name in a second language. Only for a substitute.}
        picture: {type: string, description: 'An image URL, or an illustration as `goods/<shape>/<colour>`. Only for a substitute.'}
        photoId: {type: string, format: uuid, description: The store's photo of the item. `getProductPhoto` returns its link while the item has this photo. Only for a substitute.}
        category: {type: string, description: The item's category at the store. Only for a substitute.}
        taxRate: {type: string, description: 'The rate of the tax that the price includes, in percent, as it was when the store reserved the goods. Absent if the item has none.'}
        quantity: {type: integer, format: int32, minimum: 0, description: The number of units supplied.}
        unitPrice: {$ref: '#/components/schemas/Money', description: The unit price that the buyer pays. The total of all lines never exceeds the ordered total.}
        total: {$ref: '#/components/schemas/Money', description: 'The total of these units, if it is not quantity times unit price.'}
        storePricePerKg: {$ref: '#/components/schemas/Money', description: "The store's price per kilogram of a weighed item. The buyer pays `unitPrice`, which a platform's own price or the ordered weight may limit."}
        weightGrams: {type: integer, format: int32, minimum: 1, description: 'The weight in the bag in grams; the ordered weight until the store has weighed it. Weight above the ordered one is free. Present only for an item that is sold by weight.'}
        storeSku: {$ref: '#/components/schemas/Sku', description: "The accepting store's own SKU, if it differs from `sku`. `yike:unlisted` if the store has no such item."}
    Payment:
      type: object
      required: [method, status]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        status: {$ref: '#/components/schemas/PaymentStatus'}
        paidAlready: {type: boolean, description: 'True if the store or platform that placed the order took the money itself. Otherwise absent.'}
        authorised: {$ref: '#/components/schemas/Money', description: The amount that was authorised. Absent until then.}
        captured: {$ref: '#/components/schemas/Money', description: The amount that was captured. Absent until then.}
        refunded: {$ref: '#/components/schemas/Money', description: 'The amount released or refunded. For a checkout, only what the payer has back.'}
        checkout: {type: boolean, description: True if the order is paid by checkout. Otherwise absent.}
        refunding: {$ref: '#/components/schemas/Money', description: The amount of a checkout that is on its way back to the payer. Absent if there is none.}
        collected: {$ref: '#/components/schemas/Money', description: The amount collected at the door or the counter.}
    DeliveryProgress:
      type: object
      required: [deliveryId, state]
      properties:
        deliveryId: {type: string, format: uuid, description: The id of the delivery in dispatch-service.}
        state: {type: string, enum: [pending, assigned, at_pickup, picked_up, at_dropoff, delivered, returning, returned, cancelled], description: 'The state of the delivery, as last reported by dispatch-service.'}
        courierId: {type: string, format: uuid, description: The assigned courier. Absent while there is none.}
        pickupEta: {type: string, format: date-time, description: When the courier is expected at the store.}
        dropoffEta: {type: string, format: date-time, description: When the courier is expected at the destination.}
        handledBy: {type: string, description: "`store` if the store's own staff deliver the order. Absent for a courier."}
        courierWantedAt: {type: string, format: date-time, description: 'When the warning was raised that no courier has been found. Present only while the delivery is `pending`. Offer the buyer a pickup then.'}
    PassOn:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, enum: [item_sold_out, store_closed, store_too_busy, other], description: Why the store cannot serve the order.}
        lines:
          type: array
          maxItems: 200
          description: 'With the reason `item_sold_out`, the numbers of the sold-out lines. The store''s items of these lines go off sale until the next count or receipt. Other numbers are ignored. Default: all lines.'
          items: {type: integer, format: int32, minimum: 1, maximum: 1000}
    CancelRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/CancelReason'}
        fault: {$ref: '#/components/schemas/Fault', description: Operators only. The responsible party.}
        feeAtMost: {$ref: '#/components/schemas/Price', description: 'The maximum cancellation fee that the caller agreed to pay, in minor units. Default: 0.'}
        lines:
          type: array
          maxItems: 200
          description: 'With the reason `item_sold_out`, the numbers of the sold-out lines. The store''s items of these lines go off sale until the next count or receipt. Other numbers are ignored. Default: all lines.'
          items: {type: integer, format: int32, minimum: 1, maximum: 1000}
    CancellationTerms:
      type: object
      required: [orderId, state, allowed, reason, fault, fee, refund]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        state: {$ref: '#/components/schemas/OrderState', description: The current state of the order.}
        allowed: {type: boolean, description: Whether the caller can cancel the order now.}
        refusal: {type: string, enum: [order_final], description: Why the order cannot be cancelled. Present only if cancelling is not allowed.}
        reason: {$ref: '#/components/schemas/CancelReason'}
        fault: {$ref: '#/components/schemas/Fault', description: The party that would be responsible for the cancellation.}
        fee: {$ref: '#/components/schemas/Money', description: The amount that the buyer pays despite cancelling.}
        refund: {$ref: '#/components/schemas/Money', description: The amount that is waived or refunded.}
    Cancellation:
      type: object
      required: [orderId, state, from, reason, fault, fee, refund, cancelledAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        state: {$ref: '#/components/schemas/OrderState', description: The state of the order after the cancellation.}
        from: {$ref: '#/components/schemas/OrderState', description: The state of the order before the cancellation.}
        reason: {$ref: '#/components/schemas/Reason'}
        fault: {$ref: '#/components/schemas/Fault'}
        fee: {$ref: '#/components/schemas/Money', description: The amount that the buyer pays despite cancelling.}
        refund: {$ref: '#/components/schemas/Money', description: The amount that is waived or refunded.}
        cancelledAt: {type: string, format: date-time, description: When the order was cancelled.}
    Timeline:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: 'The entries on this page, oldest first.'
          items: {$ref: '#/components/schemas/TimelineEntry'}
        nextCursor: {type: string, description: The cursor for the next page. It can also be used later to poll for new entries. Absent if this page is empty.}
    TimelineEntry:
      type: object
      required: [sequence, type, at, secondsSincePlaced, actor]
      properties:
        sequence: {type: integer, format: int64, minimum: 1, description: "The entry's number within the order, without gaps. A store does not see every entry."}
        type: {$ref: '#/components/schemas/TimelineType'}
        at: {type: string, format: date-time, description: When it happened.}
        secondsSincePlaced: {type: number, format: double, description: 'The time from placing the order to this entry, in seconds.'}
        actor: {$ref: '#/components/schemas/Actor', description: The party that caused the entry.}
        reason: {$ref: '#/components/schemas/Reason'}
        fault: {$ref: '#/components/schemas/Fault'}
        storeId: {type: string, format: uuid, description: 'The store that the entry concerns, if any.'}
        storeName: {type: string, description: The name of the store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        offerId: {type: string, format: uuid, description: 'The offer to a store that the entry concerns, if any.'}
        attempt: {type: integer, format: int32, description: 'The number of the attempt to find a store or courier, counted from 1.'}
        deliveryId: {type: string, format: uuid, description: 'The delivery that the entry concerns, if any.'}
        courierId: {type: string, format: uuid, description: 'The courier that the entry concerns, if any.'}
        expiresAt: {type: string, format: date-time, description: 'The deadline that the entry sets, such as the expiry of an offer.'}
        promiseAt: {type: string, format: date-time, description: The promised time as of this entry.}
        readyAt: {type: string, format: date-time, description: 'When the order was expected to be ready, as of this entry.'}
        amount: {$ref: '#/components/schemas/Money', description: 'The amount of money that the entry concerns, if any.'}
    PickupPlace:
      type: object
      description: The store of a pickup order, or the place where its round is handed out.
      properties:
        storeId: {type: string, format: uuid, description: 'The store, whose address `getSeller` returns. Absent if a round is handed out elsewhere.'}
        name: {type: string, description: The name of the store or of the place.}
        secondName: {type: string, description: That name in a second language.}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of the store. Absent until it has reserved the goods. For a round that is handed out elsewhere, the position of its pickup point, if it has one.'}
        pickupPointId: {type: string, format: uuid, description: 'The pickup point, if the round has one. The buyer collects the bag there by its name.'}
        changedAt: {type: string, format: date-time, description: 'When the order last went to another store, or its store moved. Cancelling is then free. Otherwise absent.'}
    TimelineType:
      type: string
      description: 'What happened to the order, its payment or its delivery. `order.redirected` is a change between the door and a locker. `delivery.corrected` undoes a step or corrects the payment, as its `reason` says.'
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
        - order.changed_to_pickup
        - order.postponed
        - order.pickup_moved
        - order.passed_on
        - order.store_hours_changed
        - order.payment_changed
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
        - delivery.sent_again
        - delivery.corrected
        - delivery.cancelled
        - delivery.courier_wanted
        - delivery.no_courier
        - delivery.incident_raised
        - delivery.incident_resolved
    Actor:
      type: object
      required: [kind]
      properties:
        kind: {type: string, enum: [platform, resident, store, courier, operator, system], description: The kind of party. `system` is Yike itself.}
        id: {type: string, description: 'The id of the party, if known.'}
    Routing:
      type: object
      required: [orderId, attempts]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        attempts:
          type: array
          description: The attempts, in the order in which stores got the offer.
          items: {$ref: '#/components/schemas/RoutingAttempt'}
        failure: {$ref: '#/components/schemas/RoutingFailure', description: Why no store took the order. Present only if routing failed.}
    RoutingAttempt:
      type: object
      required: [attempt, offerId, storeId, outcome, offeredAt, candidates]
      properties:
        attempt: {type: integer, format: int32, minimum: 1, description: 'The number of the attempt, counted from 1.'}
        offerId: {type: string, format: uuid, description: The id of the offer in store-service.}
        storeId: {type: string, format: uuid, description: The store that received the offer.}
        storeName: {type: string, description: The name of the store.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        outcome: {type: string, enum: [open, accepted, declined, expired, withdrawn], description: 'The result of the offer. `open`: awaiting a response. `withdrawn`: the order no longer needs the store.'}
        reason: {$ref: '#/components/schemas/Reason', description: Why the store declined.}
        fault: {$ref: '#/components/schemas/Fault'}
        offeredAt: {type: string, format: date-time, description: When the offer was made.}
        expiresAt: {type: string, format: date-time, description: The deadline for the store's response.}
        promiseAt: {type: string, format: date-time, description: The time promised with this store.}
        answeredAt: {type: string, format: date-time, description: When the offer was answered or ended. Absent while it is open.}
        candidates:
          type: array
          description: The stores considered for this attempt.
          items: {$ref: '#/components/schemas/Candidate'}
    RoutingFailure:
      type: object
      required: [reason, at, candidates]
      properties:
        reason: {$ref: '#/components/schemas/Reason'}
        at: {type: string, format: date-time, description: When routing failed.}
        candidates:
          type: array
          description: The stores considered in the last search.
          items: {$ref: '#/components/schemas/Candidate'}
    TravelBasis:
      type: string
      enum: [road, straight_line]
      description: 'How the travel time was computed. `road`: on the street graph or by the routing engine. `straight_line`: estimated, because the city has no street data or a place is off the map.'
    Candidate:
      type: object
      required: [storeId, verdict]
      properties:
        storeId: {type: string, format: uuid, description: The id of the store.}
        name: {type: string, description: The name of the store.}
        distanceMetres: {type: integer, format: int32, minimum: 0, description: 'The straight-line distance from the store to the destination, in metres.'}
        preparationSeconds: {type: integer, format: int32, minimum: 0, description: 'The store''s preparation time, in seconds.'}
        courierSeconds: {type: integer, format: int32, minimum: 0, description: 'The expected time until a courier arrives at the store, in seconds.'}
        travelSeconds: {type: integer, format: int32, minimum: 0, description: 'The travel time from the store to the destination, in seconds.'}
        travelBasis: {$ref: '#/components/schemas/TravelBasis'}
        roadMetres: {type: integer, format: int32, minimum: 0, description: 'The length of the route from the store to the destination, in metres. Only if `travelBasis` is `road`.'}
        straightLineSeconds: {type: integer, format: int32, minimum: 0, description: 'The straight-line estimate of the travel time, in seconds, for comparison with `travelSeconds`.'}
        promiseSeconds: {type: integer, format: int32, minimum: 0, description: 'The longer of `preparationSeconds` and `courierSeconds`, plus `travelSeconds`, in seconds.'}
        verdict: {type: string, enum: [offered, eligible, passed_over], description: '`offered`: the store received the offer. `eligible`: it qualified but ranked lower. `passed_over`: it was skipped for `reason`.'}
        reason: {$ref: '#/components/schemas/Reason', description: Why the store was skipped.}
        missing:
          type: array
          description: The items that the store lacks, on lines that allow substitution. Stores that lack fewer units rank first, even if others are faster.
          items: {$ref: '#/components/schemas/MissingLine'}
    PickupCode:
      type: object
      required: [orderId, code, attemptsLeft, issuedAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        code: {type: string, pattern: '^[0-9]{6}$', description: The code that the buyer shows at the store.}
        attemptsLeft: {type: integer, format: int32, minimum: 0, maximum: 5, description: 'The number of attempts left. At 0 the code is locked, and the store or an operator must reissue it.'}
        issuedAt: {type: string, format: date-time, description: When the code was issued.}
        collectBy: {type: string, format: date-time, description: 'The deadline for collecting the order. Only time in which the store is open counts, so it moves if the store changes its hours. Present once the order is ready, or accepted by an unattended store.'}
        bagName: {type: string, description: 'The name on the bag, for a pickup at a pickup point.'}
        directions: {type: string, description: 'Where exactly that pickup point has the bags, if known.'}
    PickupCodeIssued:
      type: object
      required: [orderId, attemptsLeft, issuedAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        attemptsLeft: {type: integer, format: int32, description: The number of attempts left to enter the new code.}
        issuedAt: {type: string, format: date-time, description: When the code was issued.}
    CollectRequest:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, pattern: '^[0-9]{6}$', maxLength: 6, description: The pickup code that the buyer shows.}
        ageChecked: {type: boolean, description: "Whether the clerk has checked the recipient's age. It must be true for age-restricted goods. Default: false."}
    OrderLookup:
      type: object
      additionalProperties: false
      required: [phone]
      properties:
        phone: {$ref: '#/components/schemas/Phone'}
    PickupCodeLookup:
      type: object
      additionalProperties: false
      required: [storeId, code]
      properties:
        storeId: {type: string, format: uuid, description: The store where the buyer shows the code.}
        code: {type: string, pattern: '^[0-9]{6}$', maxLength: 6, description: The pickup code that the buyer shows.}
    NewRating:
      type: object
      additionalProperties: false
      required: [stars]
      properties:
        stars: {type: integer, format: int32, minimum: 1, maximum: 5, description: 'From 1, the worst, to 5, the best.'}
        comment: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: 'A public comment. Default: none.'}
    RatingReply:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: The store's public reply.}
    Rating:
      type: object
      required: [ratingId, storeId, stars, ratedOn]
      properties:
        ratingId: {type: string, format: uuid, description: The id of the rating.}
        storeId: {type: string, format: uuid, description: The rated store.}
        stars: {type: integer, format: int32, minimum: 1, maximum: 5, description: 'From 1, the worst, to 5, the best.'}
        comment: {type: string, description: "The buyer's comment. Absent if there is none, or if it was removed or erased."}
        ratedOn: {type: string, format: date, description: "The day of the rating, in the city's time zone."}
        reply: {type: string, description: The store's reply. Absent if there is none.}
    RatingPage:
      type: object
      required: [items, count]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Rating'}, description: The ratings on this page.}
        count: {type: integer, format: int64, description: The number of all ratings of the store.}
        averageStars: {type: number, format: double, description: 'The mean of all ratings of the store, rounded to one decimal. Absent if there are none.'}
        nextCursor: {type: string, description: Absent on the last page.}
    NewRound:
      type: object
      additionalProperties: false
      required: [storeId, title, skus, closesAt, window, fewestOrders, mostOrders]
      properties:
        storeId: {type: string, format: uuid, description: The store that supplies the orders.}
        title: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$', description: The public title.}
        secondTitle: {type: string, maxLength: 80, description: 'The title in a second language. Default: none.'}
        skus: {type: array, minItems: 1, maxItems: 40, items: {$ref: '#/components/schemas/Sku'}, description: 'The items that buyers can order, at the prices and from the stock of the store.'}
        closesAt: {type: string, format: date-time, description: When the round stops taking orders. At least two hours before the window starts.}
        window: {$ref: '#/components/schemas/TimeWindow', description: 'When the orders are handed out or delivered. It must start within the opening hours, end within 7 days, and last 10 minutes to 24 hours.'}
        fewestOrders: {type: integer, format: int32, minimum: 0, maximum: 1000, description: The round goes ahead if this many buyers have an authorised order when it closes. Each order without a resident counts as a buyer. Only a meal can have 0.}
        mostOrders: {type: integer, format: int32, minimum: 1, maximum: 1000, description: The maximum number of orders.}
        ordersPerResident: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'How many places one resident may take. Default: 1.'}
        place: {type: string, minLength: 1, maxLength: 120, pattern: '^[\s\S]*\S[\s\S]*$', description: "Where pickup orders are handed out, such as an estate's gate. Default: at the store."}
        secondPlace: {type: string, maxLength: 120, description: '`place` in a second language. Ignored without `place`. Default: none.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: "The location of `place`, within the store's delivery area. Default: the store's location."}
        pickupPointId: {type: string, format: uuid, description: 'A pickup point of the store. It gives the round its place, position and share, so `place` and `point` must be absent. Default: none.'}
        kind: {$ref: '#/components/schemas/RoundKind', description: 'Default: `group_buy`. A meal can be twice as far ahead, and can need no orders.'}
        menu: {type: string, maxLength: 1000, description: 'Meals only. The dishes, as public text. Default: none.'}
        portions: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: 'Meals only. How many portions of an item can be ordered. Default: no limit.'}
        programmeId: {type: string, format: uuid, description: 'Only members of this programme can join, and their orders are under it. It must list the store and all `skus`. Default: anyone can join.'}
        opensToAllAt: {type: string, format: date-time, description: 'Until this time, only members with `first` can join. It needs `programmeId`, and is at most `closesAt`. Default: no head start.'}
    RoundPostponement:
      type: object
      additionalProperties: false
      description: Only the times can change. The other fields let a client send back what it has read.
      required: [window]
      properties:
        window: {$ref: '#/components/schemas/TimeWindow', description: 'The new window. It must not start or end earlier than before, and follows the rules of a new round.'}
        closesAt: {type: string, format: date-time, description: 'The new closing time, not earlier than before. Default: unchanged.'}
        storeId: {type: string, format: uuid, description: 'If present, it must be unchanged.'}
        title: {type: string, minLength: 1, maxLength: 80, description: 'If present, it must be unchanged.'}
        skus: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Sku'}, description: 'If present, it must be unchanged.'}
        fewestOrders: {type: integer, format: int32, minimum: 0, maximum: 1000, description: 'If present, it must be unchanged.'}
        mostOrders: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'If present, it must be unchanged.'}
    RoundState:
      type: string
      description: '`open`: it takes orders until `closesAt`. `going_ahead`: it closed with enough orders. `cancelled`: it had too few orders, or the store cancelled it.'
      enum: [open, going_ahead, cancelled]
    Round:
      type: object
      required: [roundId, storeId, storeName, title, skus, state, closesAt, window, fewestOrders, mostOrders, orders, placesLeft, point, openedAt]
      properties:
        roundId: {type: string, format: uuid, description: The id of the round.}
        storeId: {type: string, format: uuid, description: The store that supplies the orders.}
        storeName: {type: string, description: The name of the store when the round opened.}
        storeSecondName: {type: string, description: 'The name of the store in a second language, if it had one.'}
        title: {type: string, description: The public title.}
        secondTitle: {type: string, description: 'The title in a second language, if any.'}
        skus: {type: array, items: {$ref: '#/components/schemas/Sku'}, description: 'The items that buyers can order. `listProducts` returns their names and prices, with `onlyStoreId`, `skus` and `includeKept`.'}
        state: {$ref: '#/components/schemas/RoundState'}
        reason: {$ref: '#/components/schemas/Reason', description: '`round_too_small` or `round_cancelled`. Present only if the round is `cancelled`.'}
        closesAt: {type: string, format: date-time, description: When the round stops taking orders.}
        window: {$ref: '#/components/schemas/TimeWindow', description: When the orders are handed out or delivered.}
        fewestOrders: {type: integer, format: int32, description: The number of orders that the round needs.}
        mostOrders: {type: integer, format: int32, description: The maximum number of orders.}
        ordersPerResident: {type: integer, format: int32, description: 'How many places one resident may take. Absent for rounds of earlier releases, which have no such limit.'}
        orders: {type: integer, format: int32, description: 'The orders that count: authorised, and neither cancelled nor unfulfilled. Those of one resident count once. For a round that is `cancelled`, their number at that time.'}
        placesLeft: {type: integer, format: int32, description: 'How many more orders can join. An order whose payment is pending holds a place. 0 unless the round is `open`.'}
        place: {type: string, description: Where pickup orders are handed out. Absent if that is the store.}
        secondPlace: {type: string, description: '`place` in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of `place`, or of the store.'}
        pickupPointId: {type: string, format: uuid, description: 'The pickup point at which the round is handed out, if any.'}
        kind: {$ref: '#/components/schemas/RoundKind', description: Present only for a meal.}
        menu: {type: string, description: 'The dishes of a meal, if given.'}
        portions: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: 'The limits of a meal, if it has any.'}
        portionsLeft: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: 'What is left of those portions.'}
        programmeId: {type: string, format: uuid, description: The programme whose members alone can join. Absent if anyone can.}
        opensToAllAt: {type: string, format: date-time, description: 'Until this time, only members with `first` can join. Absent if there is no head start.'}
        openedAt: {type: string, format: date-time, description: When the round was opened.}
    RoundPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Round'}, description: The rounds on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    RoundSheet:
      type: object
      required: [roundId, totals, bags]
      properties:
        roundId: {type: string, format: uuid, description: The id of the round.}
        totals: {type: array, items: {$ref: '#/components/schemas/RoundSheetLine'}, description: 'The sum of all bags for each item, sorted by SKU.'}
        bags: {type: array, items: {$ref: '#/components/schemas/RoundBag'}, description: 'One bag for each order, sorted by name, then by number, and then by the time of ordering.'}
        dropped: {type: array, items: {$ref: '#/components/schemas/RoundBag'}, description: 'The entered orders that are `cancelled` or `unfulfilled`, because their buyers get no message.'}
    RoundBag:
      type: object
      required: [orderId, state, fulfilment, lines]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        number: {type: integer, format: int32, description: "The order's short number. Absent until the round goes ahead."}
        state: {$ref: '#/components/schemas/OrderState'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        lines: {type: array, items: {$ref: '#/components/schemas/RoundSheetLine'}, description: 'The goods as ordered or, after acceptance, as the store supplies them.'}
        due: {$ref: '#/components/schemas/Money', description: The amount that the buyer pays at the pickup. Absent if the store collects nothing.}
        taken: {$ref: '#/components/schemas/Money', description: 'What the buyer paid at the pickup, before any refund. Present only after such a pickup.'}
        bagName: {type: string, description: The name on the bag. Only a pickup at a pickup point and an entered order have one.}
        entered: {type: boolean, description: 'True if the store or the organiser entered the order, and otherwise absent.'}
        ageRestricted: {type: boolean, description: 'True if the bag has alcohol or tobacco, and otherwise absent.'}
        missing: {type: array, items: {$ref: '#/components/schemas/RoundSheetLine'}, description: The ordered goods that the store does not supply.}
        handedOverBy: {type: string, enum: [store, organiser], description: Who handed the bag over by its name. Absent until then.}
    RoundSheetLine:
      type: object
      required: [sku, name, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: The store's name for the item.}
        secondName: {type: string, description: 'The name in a second language, if any.'}
        quantity: {type: integer, format: int32, description: 'The number of units, or of portions of an item that is sold by weight.'}
        weightGrams: {type: integer, format: int64, description: The weight of all portions in grams. Present only for an item that is sold by weight.}
    RoundKind:
      type: string
      description: '`meal`: a meal of a canteen, with a menu and portions. `group_buy`: any other round.'
      enum: [group_buy, meal]
    Weekday:
      type: string
      description: A day of the week.
      enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]
    Portions:
      type: object
      additionalProperties: false
      required: [sku, quantity]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        quantity: {type: integer, format: int32, minimum: 0, maximum: 100000, description: The number of portions.}
    MenuEdit:
      type: object
      additionalProperties: false
      properties:
        menu: {type: string, maxLength: 1000, description: 'The dishes, as public text.'}
        portions: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: 'The new limits of all items. An item that is not listed has none.'}
    StandingDelivery:
      type: object
      additionalProperties: false
      required: [point, address, phone]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: Where to deliver.}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: The address.}
        phone: {$ref: '#/components/schemas/Phone'}
        note: {type: string, maxLength: 200, description: 'A note for the hand-over. Default: none.'}
        fee: {$ref: '#/components/schemas/Price', description: 'The `deliveryFee` of each order. Default: the usual fee.'}
    StandingPause:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, format: date, description: The first day without an order.}
        until: {type: string, format: date, description: 'The last day without an order. Default: until the pause is removed.'}
    NewStandingOrder:
      type: object
      additionalProperties: false
      required: [storeId, name, weekdays, lines]
      properties:
        storeId: {type: string, format: uuid, description: The canteen.}
        name: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: The name on the orders' bags.}
        card: {$ref: '#/components/schemas/MemberCard', description: 'The card of a member of a programme. The standing order keeps the member, so it outlasts the card. Default: no member.'}
        meal: {type: string, maxLength: 80, description: 'The title of the meals that it applies to. Default: any meal that has its items, at most one a day.'}
        weekdays: {type: array, minItems: 1, maxItems: 7, items: {$ref: '#/components/schemas/Weekday'}, description: "The days on which it applies, in the city's time zone."}
        lines: {type: array, minItems: 1, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: What each order has.}
        pickupPointId: {type: string, format: uuid, description: 'The pickup point whose meals it applies to. Default: the meals at the store.'}
        delivery: {$ref: '#/components/schemas/StandingDelivery', description: 'Default: the regular collects the meal.'}
        pause: {$ref: '#/components/schemas/StandingPause', description: 'Default: none.'}
    StandingOrderTerms:
      type: object
      additionalProperties: false
      required: [name, weekdays, lines]
      properties:
        name: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: The name on the orders' bags.}
        card: {$ref: '#/components/schemas/MemberCard', description: 'The card of a member of a programme. The standing order keeps the member, so it outlasts the card. Omit it to keep the member; null removes the member.'}
        meal: {type: string, maxLength: 80, description: 'The title of the meals that it applies to. Default: any meal that has its items, at most one a day.'}
        weekdays: {type: array, minItems: 1, maxItems: 7, items: {$ref: '#/components/schemas/Weekday'}, description: "The days on which it applies, in the city's time zone."}
        lines: {type: array, minItems: 1, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: What each order has.}
        pickupPointId: {type: string, format: uuid, description: 'The pickup point whose meals it applies to. Default: the meals at the store.'}
        delivery: {$ref: '#/components/schemas/StandingDelivery', description: 'Default: the regular collects the meal.'}
        pause: {$ref: '#/components/schemas/StandingPause', description: 'Default: none.'}
    StandingOrder:
      type: object
      required: [standingOrderId, storeId, name, weekdays, lines, meals, createdAt]
      properties:
        standingOrderId: {type: string, format: uuid, description: The id of the standing order.}
        storeId: {type: string, format: uuid, description: The canteen.}
        name: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: The name on the orders' bags.}
        memberName: {type: string, description: 'The name of the member, if it has one.'}
        memberRemoved: {type: boolean, description: 'True if the office has removed that member, so that no order is placed. Otherwise absent.'}
        meal: {type: string, maxLength: 80, description: 'The title of the meals that it applies to. Default: any meal that has its items, at most one a day.'}
        weekdays: {type: array, minItems: 1, maxItems: 7, items: {$ref: '#/components/schemas/Weekday'}, description: "The days on which it applies, in the city's time zone."}
        lines: {type: array, minItems: 1, maxItems: 40, items: {$ref: '#/components/schemas/Portions'}, description: What each order has.}
        pickupPointId: {type: string, format: uuid, description: 'The pickup point whose meals it applies to. Default: the meals at the store.'}
        delivery: {$ref: '#/components/schemas/StandingDelivery', description: 'Default: the regular collects the meal.'}
        pause: {$ref: '#/components/schemas/StandingPause', description: 'Default: none.'}
        meals: {type: array, items: {$ref: '#/components/schemas/StandingMeal'}, description: 'The meals since yesterday that it has an order in, and the coming ones that it matches, earliest first.'}
        createdAt: {type: string, format: date-time, description: When it was created.}
    StandingMeal:
      type: object
      required: [roundId, start, open]
      properties:
        roundId: {type: string, format: uuid, description: The meal.}
        start: {type: string, format: date-time, description: The start of its window.}
        open: {type: boolean, description: Whether the meal still takes orders.}
        orderId: {type: string, format: uuid, description: 'The order. Absent if it is missing. To skip the day, cancel it with `cancelEnteredOrder`.'}
        state: {$ref: '#/components/schemas/OrderState', description: The state of that order.}
        notReceived: {type: boolean, description: 'True if the delivery has failed, or the meal was not handed over within its window. Otherwise absent.'}
    StandingOrderPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StandingOrder'}, description: The standing orders on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    StandingOrdersPlaced:
      type: object
      required: [placed, refusals]
      properties:
        placed: {type: integer, format: int32, description: The number of orders that this request placed.}
        refusals: {type: array, items: {$ref: '#/components/schemas/StandingOrderRefusal'}, description: The standing orders that still have no order.}
    StandingOrderRefusal:
      type: object
      required: [standingOrderId, name, code]
      properties:
        standingOrderId: {type: string, format: uuid, description: The standing order.}
        name: {type: string, description: Its name.}
        code: {type: string, description: 'A problem code of `placeOrder`; `member_removed`; `erasure_requested`; or `subsidy_used`, because a member is never charged the full price unasked.'}
    MemberOrder:
      type: object
      required: [orderId, roundId, state, fulfilment, start, lines]
      properties:
        orderId: {type: string, format: uuid, description: The order.}
        roundId: {type: string, format: uuid, description: Its meal.}
        state: {$ref: '#/components/schemas/OrderState'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        start: {type: string, format: date-time, description: The start of its window.}
        place: {type: string, description: Where it is handed out. Absent for the store and for a delivery.}
        lines: {type: array, items: {$ref: '#/components/schemas/Portions'}, description: The goods.}
        due: {$ref: '#/components/schemas/Money', description: What the member pays at the hand-over. Absent if nothing.}
    NewPickupPoint:
      type: object
      additionalProperties: false
      required: [storeId, name, point]
      properties:
        storeId: {type: string, format: uuid, description: The store that supplies the point.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[\s\S]*\S[\s\S]*$', description: 'The public name, such as that of the estate. It must not be a home address.'}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language. Default: none.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: "The public position, such as the estate's gate. A round needs it within the store's delivery area."}
        directions: {type: string, maxLength: 200, description: 'Where exactly the bags are. A buyer reads it with `getPickupCode`, once the round goes ahead. Default: none.'}
        shareBasisPoints: {type: integer, format: int32, minimum: 0, maximum: 5000, description: "The organiser's share of the store's price, in hundredths of a percent. Default: 0."}
    PickupPointTerms:
      type: object
      additionalProperties: false
      required: [name, point]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[\s\S]*\S[\s\S]*$', description: 'The public name, such as that of the estate. It must not be a home address.'}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language. Default: none.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: "The public position, such as the estate's gate. A round needs it within the store's delivery area."}
        directions: {type: string, maxLength: 200, description: 'Where exactly the bags are. A buyer reads it with `getPickupCode`, once the round goes ahead. Default: none.'}
        shareBasisPoints: {type: integer, format: int32, minimum: 0, maximum: 5000, description: "The organiser's share of the store's price, in hundredths of a percent. Default: 0."}
    PickupPoint:
      type: object
      required: [pickupPointId, storeId, name, point, createdAt]
      properties:
        pickupPointId: {type: string, format: uuid, description: The id of the pickup point.}
        storeId: {type: string, format: uuid, description: The store that supplies the point.}
        name: {type: string, description: The public name.}
        secondName: {type: string, description: 'The name in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The public position.}
        directions: {type: string, description: 'Where exactly the bags are, if known. Absent for a former or invited organiser.'}
        shareBasisPoints: {type: integer, format: int32, description: "The organiser's share in new rounds, in hundredths of a percent. Absent for a former organiser."}
        organiser: {$ref: '#/components/schemas/Organiser', description: 'The current organiser, if any. Absent for a former or invited one.'}
        invitedUntil: {type: string, format: date-time, description: 'When the unused invitation expires, if there is one. Absent for residents.'}
        createdAt: {type: string, format: date-time, description: When the point was created.}
        retiredAt: {type: string, format: date-time, description: When the point was retired. Absent while it is in use.}
    PickupPointPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PickupPoint'}, description: The pickup points on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    Organiser:
      type: object
      required: [since]
      properties:
        name: {type: string, description: The name that the organiser gave. Absent after their erasure.}
        since: {type: string, format: date-time, description: When they accepted the invitation.}
        until: {type: string, format: date-time, description: When they left or were removed. Absent for the current organiser.}
    OrganiserInvitation:
      type: object
      required: [token, url, expiresAt]
      properties:
        token: {type: string, description: The secret that accepts the invitation.}
        url: {type: string, description: The link to send. It opens the invitation in the resident's app.}
        expiresAt: {type: string, format: date-time, description: When the link expires.}
    OrganiserToken:
      type: object
      additionalProperties: false
      required: [token]
      properties:
        token: {type: string, maxLength: 100, pattern: '^[A-Za-z0-9_-]+$', description: The token of the invitation.}
    OrganiserAcceptance:
      type: object
      additionalProperties: false
      required: [token, name]
      properties:
        token: {type: string, maxLength: 100, pattern: '^[A-Za-z0-9_-]+$', description: The token of the invitation.}
        name: {type: string, minLength: 1, maxLength: 80, pattern: '^[\s\S]*\S[\s\S]*$', description: The name under which the store knows the organiser.}
        directions: {type: string, maxLength: 200, description: 'Where exactly the bags are. Default: those of the store if the point had no organiser, and otherwise none.'}
    PickupPointReport:
      type: object
      required: [accounts]
      properties:
        accounts: {type: array, items: {$ref: '#/components/schemas/OrganiserAccount'}, description: 'One for the current organiser, and one for each former organiser who has figures in the range, newest first.'}
    OrganiserAccount:
      type: object
      required: [organiser, total, days]
      properties:
        organiser: {$ref: '#/components/schemas/Organiser', description: Whose account it is.}
        total: {$ref: '#/components/schemas/OrganiserFigures', description: The sum of the days.}
        days: {type: array, items: {$ref: '#/components/schemas/OrganiserFigures'}, description: 'The days with a hand-over or a refund, oldest first.'}
    OrganiserFigures:
      type: object
      required: [bags, goods, refunds, share, cashTaken, owedToStore]
      properties:
        day: {type: string, format: date, description: The day. Absent in a total.}
        bags: {type: integer, format: int32, description: The number of bags that were handed over at the point.}
        goods: {$ref: '#/components/schemas/Money', description: "The store's price of their goods."}
        refunds: {$ref: '#/components/schemas/Money', description: "The store's price of the goods that were refunded."}
        share: {$ref: '#/components/schemas/Money', description: "The round's share of `goods` less `refunds`, rounded half up for each day and rate. It can be negative."}
        cashTaken: {$ref: '#/components/schemas/Money', description: What buyers paid the organiser for the bags that the organiser handed over.}
        owedToStore: {$ref: '#/components/schemas/Money', description: '`cashTaken` less `share`. If it is negative, the store owes the organiser.'}
    InvoiceDetails:
      type: object
      additionalProperties: false
      required: [title]
      properties:
        title: {type: string, minLength: 1, maxLength: 100, pattern: '^[\s\S]*\S[\s\S]*$', description: The person or company that the invoice is made out to.}
        taxNumber: {type: string, minLength: 5, maxLength: 30, pattern: '^[A-Za-z0-9][A-Za-z0-9 ./-]*$', description: 'The tax number of that person or company. Default: none.'}
        email: {type: string, maxLength: 200, pattern: '^[^@\s]+@[^@\s]+$', description: 'The address to which the store sends the invoice. Default: none.'}
    InvoiceRequest:
      type: object
      required: [orderId, title, total, requestedAt]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        number: {type: integer, format: int32, description: The order's short number. Absent until a store accepts.}
        title: {type: string, description: The person or company that the invoice is made out to.}
        taxNumber: {type: string, description: The tax number of that person or company.}
        email: {type: string, description: The address to which the store sends the invoice.}
        total: {$ref: '#/components/schemas/Money', description: "The order's total, before any refunds."}
        refunded: {$ref: '#/components/schemas/Money', description: 'The sum of the refunds, including pending ones. Absent if there are none.'}
        paid: {$ref: '#/components/schemas/Money', description: 'The amount to invoice: `total` less `refunded`.'}
        completedAt: {type: string, format: date-time, description: When the order was completed. Absent until then.}
        requestedAt: {type: string, format: date-time, description: When the invoice was first requested.}
        issuedAt: {type: string, format: date-time, description: When the store marked the invoice as issued. Absent until then.}
    InvoiceRequestPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/InvoiceRequest'}, description: The requests on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    RefundReason:
      type: string
      description: The reason for the refund.
      enum: [goodwill, late, item_missing, item_damaged, wrong_item, charged_by_mistake, other]
    RefundStatus:
      type: string
      description: >-
        `pending`: the payment is not yet confirmed or refused. `done`: the buyer has been refunded. `refused`: the refund cannot be paid by this method.
      enum: [pending, done, refused]
    RefundRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        items: {type: array, maxItems: 401, items: {$ref: '#/components/schemas/RefundItem'}, description: "The items to refund. An item's id is its line's number, such as `2`; `2-substitute` if the line also has a substitute; or `delivery_fee`. Default: none."}
        lines: {type: array, maxItems: 200, items: {type: integer, format: int32, minimum: 1, maximum: 200}, description: "Numbers of the order's lines to refund in full, in addition to `items`. Default: none."}
        amount: {$ref: '#/components/schemas/RefundAmount', description: 'The amount to refund. Default: the price of `items` and `lines`, or without any the whole refundable amount.'}
        reason: {$ref: '#/components/schemas/RefundReason'}
        bearer: {type: string, minLength: 1, maxLength: 20, description: "Who bears the cost: `store`, `carrier`, `platform` or `city`. Default: the party at fault. An operator must send `bearer` or `fault`."}
        fault: {$ref: '#/components/schemas/Fault', description: "The party at fault, which bears the cost. With `bearer`, the fault is that party's instead, or `nobody` for the city."}
    DebtPayment:
      type: object
      additionalProperties: false
      required: [amount]
      properties:
        amount: {$ref: '#/components/schemas/PositiveAmount', description: "What the resident has paid. It must be the order's `unpaid`."}
    OrderDebt:
      type: object
      description: What a resident still owes for an order.
      required: [orderId, amount]
      properties:
        orderId: {type: string, format: uuid, description: The order.}
        amount: {$ref: '#/components/schemas/Money', description: The amount.}
    RefundAmount:
      type: object
      additionalProperties: false
      description: In minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
    Refund:
      type: object
      required: [refundId, orderId, amount, reason, fault, status, requestedAt]
      properties:
        refundId: {type: string, format: uuid, description: The id of the refund.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        amount: {$ref: '#/components/schemas/Money', description: The amount of the refund.}
        reason: {$ref: '#/components/schemas/RefundReason'}
        fault: {$ref: '#/components/schemas/Fault', description: The party that bears the cost of the refund.}
        status: {$ref: '#/components/schemas/RefundStatus'}
        requestedAt: {type: string, format: date-time, description: When the refund was requested.}
        settledAt: {type: string, format: date-time, description: When the refund took effect or was refused.}
        lines: {type: array, items: {type: integer, format: int32}, description: "Numbers of the order's lines that it is for. Empty if it names none."}
    RefundList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The refunds of the order.
          items: {$ref: '#/components/schemas/Refund'}
        claims:
          type: array
          description: The refund claims, newest first.
          items: {$ref: '#/components/schemas/RefundClaim'}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    CourierPosition:
      type: object
      required: [orderId, dropoffEta]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        dropoffEta: {type: string, format: date-time, description: When the courier is expected at the door.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The courier's position. Absent if unknown or stale.}
        at: {type: string, format: date-time, description: When the courier was at that position.}
        handledBy: {type: string, description: "`store` if the store's own staff deliver the order. Absent for a courier."}
        courierName: {type: string, description: The courier's name. Absent if the store delivers.}
        courierPhone: {type: string, description: "The courier's phone number, in E.164 format. Absent if the courier has none."}
        unreachableFrom: {type: string, format: date-time, description: The courier waits at the door until this time. Absent until the courier is there.}
    TrackingLookup:
      type: object
      additionalProperties: false
      required: [token]
      properties:
        token: {type: string, minLength: 1, maxLength: 100, pattern: '^[A-Za-z0-9_-]+$', description: 'The part of the order''s `trackingUrl` after `#`.'}
    TrackedOrder:
      type: object
      required: [state, fulfilment, placedAt]
      properties:
        state: {$ref: '#/components/schemas/OrderState'}
        fulfilment: {$ref: '#/components/schemas/Fulfilment'}
        number: {type: integer, format: int32, minimum: 1, description: The order's short number. Absent until a store accepts.}
        storeName: {type: string, description: The name of the store. Absent until it accepts.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        storePoint: {$ref: '#/components/schemas/GeoPoint', description: 'Where to collect a pickup order. Absent for deliveries and rounds, and until the store accepts.'}
        pickupPlace: {$ref: '#/components/schemas/PickupPlace', description: 'Where to collect a pickup order, also before its store accepts, and for a round. Absent once the order has ended.'}
        unattended: {type: boolean, description: True if the store is a vending machine or a micro-market. Otherwise absent.}
        deliveryState: {type: string, description: 'The `state` of the order''s `delivery`, such as `picked_up`. Absent until a delivery is created.'}
        handledBy: {type: string, description: '`store` if the store delivers the order itself. Absent for a courier.'}
        lockerName: {type: string, description: The locker that the bag goes to or is in. Absent for a delivery to the door.}
        lockerSecondName: {type: string, description: The locker's name in a second language.}
        window: {$ref: '#/components/schemas/TimeWindow', description: The requested time window. Absent for an order that is due as soon as possible.}
        expectedAt: {type: string, format: date-time, description: 'When the order is expected to arrive, or to be ready for pickup. Present from acceptance until the end.'}
        delayed: {type: boolean, description: 'True if `expectedAt` is more than two minutes after the time first shown. Otherwise absent.'}
        code: {type: string, description: 'The recipient code or the pickup code, while the order is open. Absent before it is issued, for a locker, and while dispatch-service is unavailable.'}
        due: {$ref: '#/components/schemas/Money', description: The amount to pay at the hand-over. Absent if there is none.}
        dueBy: {$ref: '#/components/schemas/PaymentMethod', description: How to pay `due`.}
        ageRestricted: {type: boolean, description: True if the recipient must prove their age. Otherwise absent.}
        courierPoint: {$ref: '#/components/schemas/GeoPoint', description: "The courier's position, between the pickup and the hand-over. Absent if unknown or stale."}
        unreachableFrom: {type: string, format: date-time, description: The courier waits at the door until this time. Absent until the courier is there.}
        unreachable: {$ref: '#/components/schemas/Unreachable'}
        collectBy: {type: string, format: date-time, description: The deadline for collecting a pickup order. Absent until it can be collected.}
        placedAt: {type: string, format: date-time, description: When the order was placed.}
        readyAt: {type: string, format: date-time, description: When the order was packed. Absent until then.}
        pickedUpAt: {type: string, format: date-time, description: When the bag left the store. Absent until then.}
        arrivedAt: {type: string, format: date-time, description: When the courier reached the door. Absent until then.}
        endedAt: {type: string, format: date-time, description: When the order reached a final state. Absent until then.}
        test: {type: boolean, description: True for a test order. Otherwise absent.}
    NewRefundClaim:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {$ref: '#/components/schemas/RefundReason'}
        amount: {$ref: '#/components/schemas/RefundAmount', description: 'The amount claimed. Default: the price of `lines`; without any, the delivery fee for the reason `late`, or else the whole amount paid.'}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[\s\S]*\S[\s\S]*$', description: The buyer's explanation.}
        photoIds: {type: array, maxItems: 10, description: The ids of photos uploaded with `POST /v1/photos`., items: {type: string, format: uuid}}
        lines: {type: array, maxItems: 200, items: {type: integer, format: int32, minimum: 1, maximum: 200}, description: "Numbers of the order's lines that the claim is about. Default: none."}
    RefundClaimState:
      type: string
      description: '`open`: awaiting a decision. `granted`: a refund was made. `declined`: no refund is made.'
      enum: [open, granted, declined]
    RefundClaim:
      type: object
      required: [claimId, orderId, reason, state, claimedAt]
      properties:
        claimId: {type: string, format: uuid, description: The id of the refund claim.}
        orderId: {type: string, format: uuid, description: The id of the order.}
        reason: {$ref: '#/components/schemas/RefundReason'}
        amount: {$ref: '#/components/schemas/Money', description: 'The amount claimed. Default: the price of `lines`; without any, the delivery fee for the reason `late`, or else the whole amount paid.'}
        note: {type: string, description: The buyer's explanation.}
        photoIds: {type: array, items: {type: string, format: uuid}, description: The ids of the buyer's photos.}
        lines: {type: array, items: {type: integer, format: int32}, description: "Numbers of the order's lines that the claim is about. Empty if the buyer named none."}
        state: {$ref: '#/components/schemas/RefundClaimState'}
        claimedAt: {type: string, format: date-time, description: When the claim was made.}
        refundId: {type: string, format: uuid, description: The resulting refund. Present once the claim is granted.}
        answer: {type: string, description: Why the claim was declined.}
        decidedAt: {type: string, format: date-time, description: When the claim was decided. Absent while it is open.}
        answerBy: {type: string, format: date-time, description: The time by which the city means to decide. Present while the claim is open.}
    RefundClaimPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The refund claims on this page.
          items: {$ref: '#/components/schemas/RefundClaim'}
        nextCursor: {type: string, description: Absent on the last page.}
    RefundDecision:
      type: object
      additionalProperties: false
      required: [decision]
      properties:
        decision: {type: string, enum: [granted, declined], description: '`granted`: refund the buyer. `declined`: reject the claim.'}
        amount: {$ref: '#/components/schemas/RefundAmount', description: 'With `granted`: the amount to refund. Default: what was claimed.'}
        fault: {$ref: '#/components/schemas/Fault', description: 'With `granted`: the party that bears the cost.'}
        answer: {type: string, minLength: 1, maxLength: 500, pattern: '^[\s\S]*\S[\s\S]*$', description: 'With `declined`: the reason shown to the buyer.'}
    HandOver:
      type: object
      additionalProperties: false
      required: [recipient, address]
      properties:
        recipient: {$ref: '#/components/schemas/Recipient', description: Who receives the order.}
        address: {type: string, minLength: 1, maxLength: 300, pattern: '^[\s\S]*\S[\s\S]*$', description: The delivery address.}
    OrderRecipient:
      type: object
      required: [orderId, point]
      properties:
        orderId: {type: string, format: uuid, description: The id of the order.}
        name: {type: string, description: The recipient's name.}
        phone: {type: string, description: 'The recipient''s phone number, in E.164 format.'}
        address: {type: string, description: The delivery address.}
        note: {type: string, description: The buyer's note for the hand-over.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the destination.}
    Statement:
      type: object
      required: [party, day, zone, currencies]
      properties:
        party: {type: string, description: 'The party or internal account, as in the request path.'}
        day: {type: string, format: date, description: 'The day of the statement, in the city''s time zone.'}
        zone: {type: string, description: "The city's time zone, which defines the day."}
        currencies:
          type: array
          description: One statement per currency. Empty if the party has no entries that day.
          items: {$ref: '#/components/schemas/CurrencyStatement'}
        nextCursor: {type: string, description: Absent on the last page.}
    CurrencyStatement:
      type: object
      required: [currency, owed, sum, entries]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
        owed: {$ref: '#/components/schemas/Money', description: The day's balance owed to the party. Negative if the party owes money.}
        sum: {$ref: '#/components/schemas/Money', description: The sum of all entries. Always zero.}
        entries:
          type: array
          description: The ledger entries on this page.
          items: {$ref: '#/components/schemas/StatementEntry'}
    StatementEntry:
      type: object
      required: [at, kind, code, amount]
      properties:
        orderId: {type: string, format: uuid, description: 'The order that the entry belongs to. Absent on the last entry, and for the codes `provider_fee`, `repayment_by_hand` and `chargeback`.'}
        at: {type: string, format: date-time, description: When the entry was posted.}
        kind:
          type: string
          description: "`completion`, `cancellation`, `return`: how the order ended. `late_collection`: money that was collected at the door or paid already, but is not due. `unpaid`: the provider never paid the held amount, and the buyer owes it. `refund`: a payment was returned to the buyer. `prepayment`: money that the buyer paid before the order ended. `payment_change`: the method of a payment at the door was corrected. `trip`: the trip of an order that was not completed. `goods_lost`, `goods_checked`: a carrier's compensation for goods. `adjustment`: an operator's adjustment. `provider_fee`, `chargeback`, `deduction`, `deduction_return`: movements at the payment provider. `repayment_by_hand`: a payment was returned outside the provider. `payout`: the last entry, which transfers the day's balance to the payout."
          enum: [completion, cancellation, return, late_collection, unpaid, refund, prepayment, payment_change, trip, goods_lost, goods_checked, adjustment, provider_fee, chargeback, deduction, deduction_return, repayment_by_hand, payout]
        code: {type: string, description: 'The purpose of the entry, such as `goods`, `delivery_fee`, `margin`, `payment_held`, `payment_lost`, `refund`, `refund_due`, `due_to_party`, `due_from_party`.'}
        amount: {$ref: '#/components/schemas/Money', description: 'Positive if owed to the party, negative if owed by the party.'}
    OrderMoney:
      type: object
      description: "What became of the money of an order."
      required: [orderId, method, ended, paid, kept, refunded, refundDue, released, unpaid, keptFor, refunds, resalePossible]
      properties:
        orderId: {type: string, format: uuid, description: "The order."}
        method: {$ref: '#/components/schemas/PaymentMethod', description: "How the buyer pays."}
        paidAlready: {type: boolean, description: "True if the store or platform that placed the order took the money itself, and makes the refunds. Otherwise absent."}
        ended: {type: boolean, description: "Whether the order has ended. Until then, all amounts are zero."}
        paid: {$ref: '#/components/schemas/Money', description: "Taken from the buyer. A hold that was released does not count."}
        kept: {$ref: '#/components/schemas/Money', description: "The part of `paid` that is not refunded."}
        refunded: {$ref: '#/components/schemas/Money', description: "The part of `paid` that the buyer has back."}
        refundDue: {$ref: '#/components/schemas/Money', description: "The part of `paid` that is still owed to the buyer."}
        released: {$ref: '#/components/schemas/Money', description: "Held at the provider or in credit, and never taken. For a checkout, it was paid and is refunded; `listOrderCheckouts` shows the progress."}
        unpaid: {$ref: '#/components/schemas/Money', description: "Still owed by the buyer: the fee of a cancelled or returned order that was to be paid at the door, or a refused capture."}
        forgiven: {$ref: '#/components/schemas/Money', description: "The part of a resident's debt that refunds have forgiven. Absent if none."}
        debtPayable: {type: boolean, description: "Whether `recordDebtPayment` is possible now."}
        keptFor: {type: array, items: {$ref: '#/components/schemas/OrderCharge'}, description: "What the buyer is charged for. The amounts sum to `kept` plus `unpaid`."}
        taxes: {type: array, items: {$ref: '#/components/schemas/IncludedTax'}, description: "The tax that the goods in `keptFor` include, lowest rate first. Fees and goods without a rate are left out. Absent if no goods with a rate are charged."}
        feeTaxes: {type: array, items: {$ref: '#/components/schemas/TaxLine'}, description: "The delivery or cancellation fee and its completed refunds, with their tax. A fee without a rate is left out."}
        refunds: {type: array, items: {$ref: '#/components/schemas/OrderRepayment'}, description: "The refunds, oldest first."}
        resalePossible: {type: boolean, description: "Whether the store can mark resaleable lines now."}
    OrderCharge:
      type: object
      description: "A part of what the buyer is charged."
      required: [reason, amount]
      properties:
        reason: {type: string, enum: [goods, delivery_fee, cancellation_fee, not_resaleable], description: "What the amount is for. `not_resaleable`: a line of a returned bag that the store cannot sell again."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount."}
        line: {type: integer, format: int32, description: "The number of the order's line. Only with `not_resaleable`."}
    IncludedTax:
      type: object
      description: The tax at one rate that the goods of an order include.
      required: [taxRate, gross, tax]
      properties:
        taxRate: {type: string, description: 'The rate in percent, such as `6` or `8.875`.'}
        gross: {$ref: '#/components/schemas/Money', description: 'What the buyer is charged for the goods at this rate, after discounts, subsidies and refunds. It includes `tax`.'}
        tax: {$ref: '#/components/schemas/Money', description: '`gross` × rate ÷ (100 + rate), rounded half up.'}
    OrderRepayment:
      type: object
      description: "Money that goes back to the buyer."
      required: [refundId, cause, amount, status, to, requestedAt, creditPossible]
      properties:
        refundId: {type: string, format: uuid, description: "The refund."}
        cause: {type: string, enum: [refund, resale, overpayment], description: "`refund`: granted by staff or a rule. `resale`: returned goods that the store can sell again. `overpayment`: more was collected at the door, or paid already, than was due in the end."}
        reason: {$ref: '#/components/schemas/RefundReason', description: "Only with the cause `refund`."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount."}
        status: {$ref: '#/components/schemas/RefundStatus', description: "Whether the buyer has it back."}
        to: {type: string, enum: [original_payment, credit, cash], description: "Where it goes: back through the provider, to the resident's credit, or to the buyer in person."}
        requestedAt: {type: string, format: date-time, description: "When it became due."}
        settledAt: {type: string, format: date-time, description: "When it was paid or refused."}
        creditPossible: {type: boolean, description: "Whether the resident can take it as credit now."}
        lines: {type: array, items: {type: integer, format: int32}, description: "Numbers of the order's lines that it is for. Empty if the refund names none."}
        items: {type: array, items: {$ref: '#/components/schemas/RepaidItem'}, description: "The items that staff chose for the refund. Empty if they chose none."}
    RepaidItem:
      type: object
      description: "The part of a refund that is for one item."
      required: [itemId, quantity, amount]
      properties:
        itemId: {type: string, description: "The id of the item in the refund's preview, such as `2`, `2-substitute` or `delivery_fee`."}
        quantity: {type: integer, format: int32, description: "The refunded pieces. Zero if only a part of their price is refunded."}
        amount: {$ref: '#/components/schemas/Money', description: "The refunded amount, which excludes the item's share of a discount."}
    ResaleRequest:
      type: object
      additionalProperties: false
      description: "The lines of a returned bag that can be sold again."
      required: [lines]
      properties:
        lines: {type: array, maxItems: 200, items: {type: integer, format: int32, minimum: 1, maximum: 200}, description: "Numbers of the order's lines. Empty if nothing can be sold again."}
    CashRefund:
      type: object
      description: "Money that is owed to a buyer who paid at the door or the counter, or whose order was paid already."
      required: [refundId, orderId, amount, state, dueAt]
      properties:
        refundId: {type: string, format: uuid, description: "The ID, the same as in `getOrderMoney`."}
        orderId: {type: string, format: uuid, description: "The order."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount."}
        state: {type: string, enum: [due, crediting, paid, credited], description: "`due`: waits for a payment. `crediting`, `credited`: is being, or was, added to the resident's credit. `paid`: was paid in person."}
        dueAt: {type: string, format: date-time, description: "When it became due."}
        settledAt: {type: string, format: date-time, description: "When it was paid or credited."}
        lines: {type: array, items: {type: integer, format: int32}, description: "Numbers of the order's lines that a claim or a resale named. Empty if the refund names none."}
    CashRefundPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CashRefund'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    AccountName:
      type: string
      description: >-
        A party's kind and ID, or an internal account: `city` (commission, and the city's own sales and costs), `provider` and `recycling_credit` (buyers'
        money held there), `card_terminal` (card payments at the door), `refunds_due` (unpaid cash refunds), `treasury` (money that the city has received or paid).
      maxLength: 60
      pattern: '^(city|provider|card_terminal|recycling_credit|refunds_due|treasury|(platform|store|fleet|courier|resident):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$'
    PartyAccount:
      type: object
      description: "A party's balance."
      required: [party, settlesWith, balance, cashHeld, payable]
      properties:
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        settlesWith: {type: string, description: "`city`, or `fleet:ID` for a fleet's courier."}
        balance: {$ref: '#/components/schemas/Money', description: "The sum of all entries. Positive if owed to the party."}
        cashHeld: {$ref: '#/components/schemas/Money', description: "Collected at the door and not yet handed in. Zero except for couriers and fleets: a store's takings are set off against its sales."}
        payable: {$ref: '#/components/schemas/Money', description: "`balance` plus `cashHeld`, less `withheld`: the next payout. Negative if the party owes this amount."}
        withheld: {$ref: '#/components/schemas/Money', description: "Only for a store: its share of cancelled and returned orders whose buyers have not paid yet. Absent if none."}
    PartyAccountPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PartyAccount'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    AccountStatement:
      type: object
      description: "A party's entries within a range of days."
      required: [party, from, to, zone, currency, opening, closing, totals, days, lines]
      properties:
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        from: {type: string, format: date, description: "The first day."}
        to: {type: string, format: date, description: "The last day."}
        zone: {type: string, description: "The city's time zone, which defines the days."}
        currency: {type: string, description: "The ISO 4217 currency of all `amounts`."}
        opening: {$ref: '#/components/schemas/Money', description: "The balance before the first day. For a store that changed hands, the statement and this balance begin at the handover at the earliest."}
        closing: {$ref: '#/components/schemas/Money', description: "The balance after the last day."}
        totals: {$ref: '#/components/schemas/AccountSums', description: "The sums of the whole range."}
        taxes: {type: array, items: {$ref: '#/components/schemas/TaxLine'}, description: "The party's sales and refunds in the whole range, by kind and rate. Only on the first page."}
        days: {type: array, items: {$ref: '#/components/schemas/AccountDay'}, description: "The sums of each day that has entries, oldest first."}
        lines: {type: array, items: {$ref: '#/components/schemas/AccountStatementLine'}, description: "The lines on this page, newest first."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    AccountSums:
      type: object
      description: "Sums of entries."
      required: [orders, refunds, earned, amounts]
      properties:
        orders: {type: integer, format: int64, description: "The number of ended orders, or of trips for a courier or fleet."}
        refunds: {type: integer, format: int64, description: "The number of refunds that changed the account."}
        earned: {$ref: '#/components/schemas/Money', description: "The sum of earnings and costs, without movements of money."}
        amounts: {type: object, additionalProperties: {type: integer, format: int64}, description: "Minor units by code; positive if owed to the party. Codes with a sum of zero are absent, and more may be added. Earnings and costs: `goods`, `refund`, `commission`, `commission_refund`, `margin`, `coupon`, `coupon_refund`, `compensation`, `delivery_fee` (the carrier's pay), `courier_pay` (the pay of a fleet's courier), `delivery_charge`, `delivery_cost`, `free_delivery`, `delivery_refund`, `provider_fee`, `chargeback`, `adjustment`. Movements of money: `payment_held`, `payment_lost`, `refund_due`, `payout`, `cash_hand_in`, `payment_received`, `repayment_by_hand`, `deduction` (taken from a store's payment by the provider), `deduction_return`."}
        courierPay: {$ref: '#/components/schemas/Money', description: "Only for a fleet: what its couriers earned. It is not deducted from the other amounts."}
    AccountDay:
      type: object
      description: "The sums of one day."
      required: [day, totals]
      properties:
        day: {type: string, format: date, description: "The day."}
        totals: {$ref: '#/components/schemas/AccountSums', description: "Its sums."}
    AccountStatementLine:
      type: object
      description: "The entries of one order or transfer."
      required: [day, at, kind, amounts, net]
      properties:
        orderId: {type: string, format: uuid, description: "The order. Absent for a transfer."}
        transferId: {type: string, format: uuid, description: "The transfer. Absent for an order."}
        earned: {$ref: '#/components/schemas/Money', description: "The sum of the line's earnings and costs, without movements of money."}
        transferParty: {type: string, description: "Only for a transfer: the party that paid or was paid."}
        transferReference: {type: string, description: "The bank's reference or the receipt number of a transfer or repayment."}
        inCash: {type: boolean, description: "True for a transfer that was recorded as paid in cash. Otherwise absent."}
        orderNumber: {type: integer, format: int32, description: "The order's short number. Absent if no store accepted the order."}
        orderPlacedAt: {type: string, format: date-time, description: "When the order was placed."}
        storeName: {type: string, description: "The store that accepted the order."}
        storeSecondName: {type: string, description: "The store's name in a second language."}
        orderReference: {type: string, description: "The buyer's reference. Only in the statements of the buyer and of internal accounts."}
        voucherTitle: {type: string, description: "The title of the order's voucher. Only in the statements of the store and of the voucher's payer."}
        voucherAmount: {$ref: '#/components/schemas/Money', description: "Only for a store: the part of `goods` and `refund` that the voucher's payer bears. It is not added to `net`."}
        day: {type: string, format: date, description: "The day of the line's first entry."}
        at: {type: string, format: date-time, description: "The time of the line's first entry."}
        kind: {type: string, description: "What caused the first entry: `completion`, `cancellation`, `return`, `payment_change` (cash was recorded as a card payment, or the reverse), `trip` (the courier's trip for an order that was not completed), `late_collection`, `prepayment` (the part of an order that was paid already but not charged), `unpaid`, `refund`, `refund_paid`, `goods_lost`, `goods_checked`, `adjustment`, `deduction`, `deduction_return`, `chargeback`, or the kind of a transfer. More may be added."}
        amounts: {type: object, additionalProperties: {type: integer, format: int64}, description: "Minor units by code; positive if owed to the party. Codes with a sum of zero are absent, and more may be added. Earnings and costs: `goods`, `refund`, `commission`, `commission_refund`, `margin`, `coupon`, `coupon_refund`, `compensation`, `delivery_fee` (the carrier's pay), `courier_pay` (the pay of a fleet's courier), `delivery_charge`, `delivery_cost`, `free_delivery`, `delivery_refund`, `provider_fee`, `chargeback`. Movements of money: `payment_held`, `payment_lost`, `refund_due`, `payout`, `cash_hand_in`, `payment_received`, `repayment_by_hand`, `deduction` (taken from a store's payment by the provider), `deduction_return`."}
        adjustmentReasons: {type: array, items: {type: string}, description: "The operator's reasons for the adjustments in `amounts`, oldest first."}
        net: {$ref: '#/components/schemas/Money', description: "The sum of `amounts`."}
        taxes: {type: array, items: {$ref: '#/components/schemas/TaxLine'}, description: "The line's sales and refunds, by kind and rate."}
        courierPay: {$ref: '#/components/schemas/Money', description: "Only for a fleet: what its couriers earned. It is not deducted from the other amounts."}
        courier: {type: string, description: "Only for a fleet: the courier who made the delivery, as `courier:ID`."}
    AccountTransferKind:
      type: string
      description: >-
        `payout`: the party was paid. `cash_hand_in`: a courier or fleet handed in what it collected at the door. `payment_received`: the party paid a debt,
        or the provider paid out the money that it held.
      enum: [payout, cash_hand_in, payment_received]
    NewAccountTransfer:
      type: object
      additionalProperties: false
      description: "Money that has changed hands."
      required: [party, kind, amount]
      properties:
        party: {type: string, maxLength: 60, pattern: '^(provider|card_terminal|recycling_credit|(platform|store|fleet|courier|resident):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$', description: "The party's kind and ID, `provider`, `card_terminal` or `recycling_credit`."}
        kind: {$ref: '#/components/schemas/AccountTransferKind', description: "The direction of the transfer."}
        amount: {$ref: '#/components/schemas/RefundAmount', description: "The amount."}
        reference: {type: string, minLength: 1, maxLength: 100, description: "The bank's reference, or a receipt number. Required, except for `cash_hand_in` and with `inCash`."}
        inCash: {type: boolean, description: "Whether the money changed hands in cash. Default: false."}
        keptPay: {$ref: '#/components/schemas/RefundAmount', description: "Only for `cash_hand_in`: the part of `amount` that the party keeps as its pay. It is recorded as a payout in cash, in the same transaction, and cannot exceed `amount` or `payable`."}
    NewJointSettlement:
      type: object
      additionalProperties: false
      description: "The accounts of one organisation that one payment settles."
      required: [organisationId, accounts, reference]
      properties:
        organisationId: {type: string, format: uuid, description: "The platform or chain."}
        accounts: {type: array, minItems: 1, maxItems: 500, items: {$ref: '#/components/schemas/SettledAccount'}, description: "The accounts, each once."}
        reference: {type: string, minLength: 1, maxLength: 100, pattern: '^\s*\S.*$', description: "The bank's reference. If nothing changes hands, the number of the set-off note."}
    SettledAccount:
      type: object
      additionalProperties: false
      description: "An account with the amount that is settled."
      required: [party, payable]
      properties:
        party: {type: string, maxLength: 60, pattern: '^(platform|store):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$', description: "The party's kind and ID."}
        payable: {$ref: '#/components/schemas/SettledAmount', description: "The account's `payable` as `listAccounts` returned it, or a part of it. What was booked since stays on the account."}
    SettledAmount:
      type: object
      additionalProperties: false
      description: "An amount that is paid out, or received if it is negative."
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: -1000000000000, maximum: 1000000000000, description: "In minor units."}
        currency: {type: string, pattern: '^[A-Z]{3}$', maxLength: 3, description: "The ISO 4217 code."}
    JointSettlement:
      type: object
      description: "The transfers that settled an organisation's accounts."
      required: [net, transfers]
      properties:
        net: {$ref: '#/components/schemas/Money', description: "What changed hands: positive if the city paid, negative if the organisation paid."}
        transfers: {type: array, items: {$ref: '#/components/schemas/AccountTransfer'}, description: "One transfer for each account, in the order of the request."}
    TransferReversal: {$ref: 'common.yaml#/components/schemas/TransferReversal'}
    AccountTransfer:
      type: object
      description: "A recorded transfer."
      required: [transferId, party, kind, amount, day, recordedAt]
      properties:
        transferId: {type: string, format: uuid, description: "The ID."}
        party: {type: string, description: "The party's kind and ID, or an internal account."}
        settlesWith: {type: string, description: "The fleet that recorded this transfer with its own courier, as `fleet:ID`. Absent for a transfer with the city."}
        kind: {$ref: '#/components/schemas/AccountTransferKind', description: "The direction of the transfer."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount."}
        reference: {type: string, description: "The bank's reference, or a receipt number."}
        inCash: {type: boolean, description: "True if it was recorded as paid in cash. Otherwise absent."}
        day: {type: string, format: date, description: "The day on which it was recorded, in the city's time zone."}
        recordedAt: {type: string, format: date-time, description: "When it was recorded."}
        reversedAt: {type: string, format: date-time, description: "When it was reversed. Absent if the transfer still counts."}
        reversalReason: {type: string, description: "Why it was reversed. Present only with `reversedAt`."}
    AccountTransferPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AccountTransfer'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}
    ProgrammePeriod:
      type: string
      description: "How often subsidies and limits renew, at midnight in the city's time zone. A week starts on Monday."
      enum: [day, week]
    ProgrammeGood:
      type: object
      additionalProperties: false
      required: [sku]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, minLength: 1, maxLength: 200, description: 'The display name. Default: none.'}
        secondName: {type: string, maxLength: 200, description: 'The display name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        mostPieces: {type: integer, format: int32, minimum: 1, maximum: 9999, description: 'The most pieces that a household can buy in a period. Default: no limit.'}
        priceAtMost: {$ref: '#/components/schemas/Price', description: 'The highest price of one piece. Default: no ceiling.'}
    ProgrammeTerms:
      type: object
      additionalProperties: false
      required: [name, platformId, storeIds, from, period, goods]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: 'The name that members see. Stores do not get it.'}
        secondName: {type: string, maxLength: 100, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        platformId: {type: string, format: uuid, description: The office that pays the subsidies.}
        storeIds: {type: array, minItems: 1, maxItems: 200, items: {type: string, format: uuid}, description: The stores that sell under the programme.}
        from: {type: string, format: date, description: "The first day, in the city's time zone."}
        until: {type: string, format: date, description: 'The last day. Default: no end.'}
        period: {$ref: '#/components/schemas/ProgrammePeriod'}
        weekdays: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/Weekday'}, description: 'The days on which it applies. Default: every day.'}
        goods: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/ProgrammeGood'}, description: The only items that an order under the programme can have.}
    Programme:
      type: object
      required: [programmeId, name, platformId, storeIds, from, period, goods, createdAt]
      properties:
        programmeId: {type: string, format: uuid, description: The id of the programme.}
        name: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: 'The name that members see. Stores do not get it.'}
        secondName: {type: string, description: 'The name in a second language, if any.'}
        platformId: {type: string, format: uuid, description: The office that pays the subsidies.}
        storeIds: {type: array, minItems: 1, maxItems: 200, items: {type: string, format: uuid}, description: The stores that sell under the programme.}
        from: {type: string, format: date, description: "The first day, in the city's time zone."}
        until: {type: string, format: date, description: 'The last day. Default: no end.'}
        period: {$ref: '#/components/schemas/ProgrammePeriod'}
        weekdays: {type: array, maxItems: 7, items: {$ref: '#/components/schemas/Weekday'}, description: 'The days on which it applies. Default: every day.'}
        goods: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/ProgrammeGood'}, description: The only items that an order under the programme can have.}
        createdAt: {type: string, format: date-time, description: When the programme was created.}
    ProgrammePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Programme'}, description: The results on this page.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    MemberCard:
      type: string
      pattern: '^[0-9]{16}$'
      maxLength: 16
      description: The random number on a member's printed card.
    MemberDetails:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: The name that is printed on the card.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^.*\S.*$', description: "The member's number in the office's list, unique in the programme. Default: none."}
        phone: {$ref: '#/components/schemas/Phone', description: "Links the member to the account that has verified this number. Default: none."}
        household: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: 'Members with the same text share the limits on pieces. Case, spaces and character width do not matter. Default: a household of one.'}
        subsidy: {$ref: '#/components/schemas/Price', description: 'The subsidy for each period. What is not used lapses. Default: none.'}
        first: {type: boolean, description: 'Whether the member can join a round before its `opensToAllAt`. Default: false.'}
    ProgrammeMember:
      type: object
      required: [residentId, hasAccount, name, subsidy, first, addedAt]
      properties:
        residentId: {type: string, format: uuid, description: The member's resident id.}
        hasAccount: {type: boolean, description: 'False if the id was created for this membership, so that only the card names the member.'}
        card: {$ref: '#/components/schemas/MemberCard', description: The current card. Absent for a removed member.}
        name: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: The name that is printed on the card.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^.*\S.*$', description: "The member's number in the office's list, unique in the programme. Default: none."}
        phone: {$ref: '#/components/schemas/Phone', description: "Links the member to the account that has verified this number. Default: none."}
        household: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: 'Members with the same text share the limits on pieces. Case, spaces and character width do not matter. Default: a household of one.'}
        subsidy: {$ref: '#/components/schemas/Money', description: The subsidy for each period.}
        first: {type: boolean, description: Whether the member can join a round before its `opensToAllAt`.}
        addedAt: {type: string, format: date-time, description: When the member was first added.}
        removedAt: {type: string, format: date-time, description: When the member was removed. Absent for a current member.}
    ProgrammeMemberPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProgrammeMember'}, description: The results on this page.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    MemberImport:
      type: object
      required: [added, changed, unchanged, absent, rejected, subsidy, questions, reading]
      properties:
        added: {type: integer, format: int32, description: 'Rows that add a member, or bring back one whom `removeAbsent` has removed.'}
        changed: {type: integer, format: int32, description: Rows that change a member.}
        unchanged: {type: integer, format: int32, description: Rows that change nothing.}
        absent: {type: integer, format: int32, description: 'Current members that no usable row lists. It is 0 if `rows` leaves any out, and `removeAbsent` is then refused.'}
        rejected: {type: integer, format: int32, description: 'Rows with an error. `reading.skippedRows` gives the reason: `unreadable`, `name_missing`, `text_too_long`, `code_mangled`, `phone_invalid`, `subsidy_invalid`, `currency_other`, `first_invalid`, `resident_invalid`, `member_twice`, `member_unclear` or `reference_taken`.'}
        subsidy: {$ref: '#/components/schemas/Money', description: The sum of the subsidies of the listed members for one period.}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: 'What the file leaves open, with the answers of the request.'}
        reading: {$ref: '#/components/schemas/TableReading'}
    ProgrammeUse:
      type: object
      required: [orderId, state, dueAt, placedAt, namedBy, pieces, subsidy, memberPays]
      properties:
        orderId: {type: string, format: uuid, description: The order.}
        state: {$ref: '#/components/schemas/OrderState'}
        storeId: {type: string, format: uuid, description: The store of the order. Absent if no store has had it.}
        dueAt: {type: string, format: date-time, description: 'The requested hand-over, which decides the period.'}
        placedAt: {type: string, format: date-time, description: When the order was placed.}
        endedAt: {type: string, format: date-time, description: When the order ended. The office's statement has it on that day. Absent until then.}
        namedBy: {type: string, description: "What named the member: `card`, the member's `login`, or an `agent` with a mandate."}
        residentId: {type: string, format: uuid, description: The member. Absent after an erasure.}
        name: {type: string, description: The member's name. Absent after an erasure.}
        reference: {type: string, description: "The member's number in the office's list, if any."}
        household: {type: string, description: "The member's present household, if any."}
        pieces: {type: object, additionalProperties: {type: integer, format: int32}, description: 'By SKU: the pieces that are held for an open order, or were handed over and not refunded as missing. A substitute has its own SKU.'}
        subsidy: {$ref: '#/components/schemas/Money', description: 'Held for an open order. For an ended one, what the office pays after refunds.'}
        memberPays: {$ref: '#/components/schemas/Money', description: "The member's share with any fee, before refunds."}
        memberRefunded: {$ref: '#/components/schemas/Money', description: 'The sum of the refunds to the member, including pending ones.'}
        memberPaid: {$ref: '#/components/schemas/Money', description: 'What the member pays in the end: `memberPays` less `memberRefunded`, and less what a failed handover has left unpaid.'}
    ProgrammeUsePage:
      type: object
      required: [items, completed, subsidyPaid]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ProgrammeUse'}, description: The results on this page.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
        completed: {type: integer, format: int64, description: The number of completed orders in the month.}
        subsidyPaid: {$ref: '#/components/schemas/Money', description: "What the office pays for the month's ended orders, including those that members did not collect."}
    Allowance:
      type: object
      required: [programmeId, storeIds, memberName, period, periodStart, subsidy, subsidyLeft, goods]
      properties:
        programmeId: {type: string, format: uuid, description: Pass it as `programmeId` in quotes and orders.}
        name: {type: string, description: The programme's name. Absent for a store.}
        secondName: {type: string, description: 'The name in a second language, if any. Absent for a store.'}
        card: {$ref: '#/components/schemas/MemberCard', description: The member's card. Present only for the member's own login.}
        storeIds: {type: array, items: {type: string, format: uuid}, description: The stores that sell under the programme.}
        memberName: {type: string, description: The name on the card.}
        period: {$ref: '#/components/schemas/ProgrammePeriod'}
        periodStart: {type: string, format: date, description: 'The first day of the current period, or of the first one if the programme has not started.'}
        renewsOn: {type: string, format: date, description: The first day of the next period. Absent if the programme ends before it.}
        subsidy: {$ref: '#/components/schemas/Money', description: The subsidy for each period.}
        subsidyLeft: {$ref: '#/components/schemas/Money', description: What is left of it in this period.}
        goods: {type: array, items: {$ref: '#/components/schemas/AllowanceGood'}, description: The programme's goods.}
        weekdays: {type: array, items: {$ref: '#/components/schemas/Weekday'}, description: 'The days on which the programme applies; `subsidyLeft` is 0 on the others. Absent for every day.'}
        orders: {type: array, items: {$ref: '#/components/schemas/MemberOrder'}, description: "For a store: the member's open orders under the programme in its meals, earliest first. Absent if there are none."}
    AllowanceGood:
      type: object
      required: [sku]
      properties:
        sku: {$ref: '#/components/schemas/Sku'}
        name: {type: string, description: 'The display name, if the programme has one.'}
        secondName: {type: string, description: 'The display name in a second language, if any.'}
        mostPieces: {type: integer, format: int32, description: The household's limit for each period. Absent if there is none.}
        piecesLeft: {type: integer, format: int32, description: What is left of the limit in this period. Absent if there is no limit.}
        priceAtMost: {$ref: '#/components/schemas/Money', description: The highest price of one piece. Absent if there is no ceiling.}
    AllowanceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Allowance'}, description: 'The allowances, oldest membership first.'}
    CardLookup:
      type: object
      additionalProperties: false
      required: [storeId, card]
      properties:
        storeId: {type: string, format: uuid, description: The caller's store.}
        card: {$ref: '#/components/schemas/MemberCard'}
    CampaignPayer:
      type: string
      maxLength: 45
      pattern: '^(store|city|platform:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$'
      description: >-
        Who pays for the coupons: `store`, `city`, or a sponsor as `platform:ID`. A sponsor is any platform, as is the office of a programme.
    NewCampaign:
      type: object
      additionalProperties: false
      required: [title, payer, amount, minimum, quantity, storeIds, from, until]
      properties:
        title: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: The title that residents and stores see.}
        secondTitle: {type: string, maxLength: 100, description: 'The title in a second language. Default: none.'}
        payer: {$ref: '#/components/schemas/CampaignPayer'}
        amount: {$ref: '#/components/schemas/PositiveAmount', description: The amount off the goods. At most half of `minimum`.}
        minimum: {$ref: '#/components/schemas/PositiveAmount', description: The least that the goods must cost before the coupon.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: The most coupons that can be available or used at one time. An expired coupon is issued again.}
        storeIds: {type: array, minItems: 1, maxItems: 1000, items: {type: string, format: uuid}, description: The stores that take the coupons. Exactly one if a store pays.}
        from: {type: string, format: date, description: "The first day on which coupons can be taken, in the city's time zone."}
        until: {type: string, format: date, description: The last day on which coupons can be taken and used.}
        validDays: {type: integer, format: int32, minimum: 1, maximum: 366, description: 'A coupon expires at the end of the day that is this many days after it was taken, and at the latest with the campaign. Default: with the campaign.'}
        usesPerStore: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'The most coupons that one store can take. Default: no limit.'}
        customersOnly: {type: boolean, description: 'Only for residents with an order that was completed before the campaign was created; if a store pays, at that store. They need no verified phone number. Default: false.'}
        festivalId: {type: string, format: uuid, description: 'The facility of booking-service whose festival page shows the campaign. Default: none.'}
    CampaignEdit:
      type: object
      additionalProperties: false
      required: [title, quantity, storeIds, paused]
      properties:
        title: {type: string, minLength: 1, maxLength: 100, pattern: '^.*\S.*$', description: The title that residents and stores see.}
        secondTitle: {type: string, maxLength: 100, description: 'The title in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: The most coupons that can be available or used at one time. An expired coupon is issued again.}
        storeIds: {type: array, minItems: 1, maxItems: 1000, items: {type: string, format: uuid}, description: The stores that take the coupons. Exactly one if a store pays.}
        usesPerStore: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'The most coupons that one store can take. Default: no limit.'}
        paused: {type: boolean, description: Whether the campaign issues no coupons for now.}
    Campaign:
      type: object
      required: [campaignId, title, payer, voucher, state, amount, minimum, quantity, left, storeIds, from, until, customersOnly, paused, createdAt]
      properties:
        campaignId: {type: string, format: uuid, description: The id of the campaign.}
        title: {type: string, description: The title that residents and stores see.}
        secondTitle: {type: string, description: 'The title in a second language, if any.'}
        payer: {$ref: '#/components/schemas/CampaignPayer'}
        voucher: {type: boolean, description: 'Whether the city or a sponsor pays, and not the store.'}
        state: {type: string, description: '`upcoming`, `running`, `paused` or `ended`. Coupons can be taken only while it is `running`.'}
        amount: {$ref: '#/components/schemas/Money', description: The amount off the goods.}
        minimum: {$ref: '#/components/schemas/Money', description: The least that the goods must cost before the coupon.}
        quantity: {type: integer, format: int32, description: The most coupons that can be available or used at one time.}
        left: {type: integer, format: int32, description: The number of coupons that can still be taken. Zero once the campaign has ended.}
        storeIds: {type: array, items: {type: string, format: uuid}, description: The stores that take the coupons.}
        from: {type: string, format: date, description: "The first day, in the city's time zone."}
        until: {type: string, format: date, description: The last day.}
        validDays: {type: integer, format: int32, description: The days for which a coupon is valid after the day on which it was taken. Absent if it is valid until the campaign ends.}
        usesPerStore: {type: integer, format: int32, description: The most coupons that one store can take. Absent if there is no limit.}
        customersOnly: {type: boolean, description: Whether only earlier customers can take a coupon.}
        festivalId: {type: string, format: uuid, description: 'The festival that shows the campaign, if any.'}
        paused: {type: boolean, description: Whether the issuing is paused.}
        createdAt: {type: string, format: date-time, description: When the campaign was created.}
    CampaignPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Campaign'}, description: The results on this page.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    CampaignReport:
      type: object
      required: [campaignId, budget, taken, available, used, expired, goods, paid, stores]
      properties:
        campaignId: {type: string, format: uuid, description: The id of the campaign.}
        budget: {$ref: '#/components/schemas/Money', description: '`quantity` times `amount`.'}
        taken: {type: integer, format: int32, description: 'The coupons that residents have taken: the sum of `available`, `used` and `expired`.'}
        available: {type: integer, format: int32, description: The coupons that residents can still use.}
        used: {type: integer, format: int32, description: The coupons that are on an open or a charged order.}
        expired: {type: integer, format: int32, description: 'The coupons that were not used in time, or whose resident was erased.'}
        goods: {$ref: '#/components/schemas/Money', description: The sum of the stores' `goods`.}
        paid: {$ref: '#/components/schemas/Money', description: The sum of the stores' `paid`.}
        stores: {type: array, items: {$ref: '#/components/schemas/CampaignStoreReport'}, description: 'The stores at which coupons are used, most uses first.'}
    CampaignStoreReport:
      type: object
      required: [storeId, uses, open, atCounter, nearMinimum, goods, paid]
      properties:
        storeId: {type: string, format: uuid, description: The id of the store.}
        storeName: {type: string, description: The name of the store at its latest use. Absent if it is unknown.}
        storeSecondName: {type: string, description: The store's name in a second language.}
        uses: {type: integer, format: int32, description: The orders whose coupon has not returned to the resident.}
        open: {type: integer, format: int32, description: The uses whose order has not ended. They are not yet in `goods` and `paid`.}
        atCounter: {type: integer, format: int32, description: The uses that the store entered at its counter.}
        nearMinimum: {type: integer, format: int32, description: The uses whose goods cost at most 5 % more than `minimum`.}
        goods: {$ref: '#/components/schemas/Money', description: "What the store was credited for the goods, after refunds: its ledger codes `goods` and `refund`. It includes a voucher, and not the store's own coupon."}
        paid: {$ref: '#/components/schemas/Money', description: "What the coupons cost their payer, after refunds. For vouchers, it is the ledger codes `coupon` and `coupon_refund`. A store's own coupon has no ledger entry, because it lowers `goods`."}
    CouponTerms:
      type: object
      required: [couponId, campaignId, title, voucher, amount, minimum]
      properties:
        couponId: {type: string, format: uuid, description: The id of the coupon.}
        campaignId: {type: string, format: uuid, description: The campaign that issued it.}
        title: {type: string, description: The campaign's title.}
        secondTitle: {type: string, description: 'The title in a second language, if any.'}
        voucher: {type: boolean, description: 'Whether the city or a sponsor pays, and not the store. A voucher does not apply to goods with an age limit.'}
        amount: {$ref: '#/components/schemas/Money', description: The amount off the goods.}
        minimum: {$ref: '#/components/schemas/Money', description: 'The least that the goods must cost before the coupon, without those that the quote lists as missing.'}
    Coupon:
      type: object
      required: [couponId, campaignId, title, voucher, amount, minimum, storeIds, state, takenAt, expiresAt]
      properties:
        couponId: {type: string, format: uuid, description: The id of the coupon.}
        campaignId: {type: string, format: uuid, description: The campaign that issued it.}
        title: {type: string, description: The campaign's title.}
        secondTitle: {type: string, description: 'The title in a second language, if any.'}
        voucher: {type: boolean, description: 'Whether the city or a sponsor pays, and not the store. A voucher does not apply to goods with an age limit.'}
        amount: {$ref: '#/components/schemas/Money', description: The amount off the goods.}
        minimum: {$ref: '#/components/schemas/Money', description: 'The least that the goods must cost before the coupon, without those that the quote lists as missing.'}
        storeIds: {type: array, items: {type: string, format: uuid}, description: "The stores that take the coupon now: the campaign's, without those that have reached `usesPerStore`."}
        festivalId: {type: string, format: uuid, description: 'The festival of the campaign, if any.'}
        state: {type: string, description: '`available`, `used` or `expired`. A used coupon returns if its order ends without a full charge, or all its goods are refunded.'}
        takenAt: {type: string, format: date-time, description: When the resident took the coupon.}
        expiresAt: {type: string, format: date-time, description: An order must be placed before this time.}
        usedAt: {type: string, format: date-time, description: When the order was placed. Only while the coupon is `used`.}
        orderId: {type: string, format: uuid, description: 'The order. Only while the coupon is `used`, and not for a counter order, which the resident cannot read.'}
    CouponPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Coupon'}, description: The results on this page.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    CouponCode:
      type: string
      pattern: '^[0-9]{12}$'
      maxLength: 12
      description: The random number that a resident shows at a counter.
    IssuedCouponCode:
      type: object
      required: [code, expiresAt]
      properties:
        code: {$ref: '#/components/schemas/CouponCode'}
        expiresAt: {type: string, format: date-time, description: When the code stops working.}
    CouponLookup:
      type: object
      additionalProperties: false
      required: [storeId, code]
      properties:
        storeId: {type: string, format: uuid, description: The caller's store.}
        code: {$ref: '#/components/schemas/CouponCode'}
    DailyOverview:
      type: object
      description: "The city's figures for one day."
      required: [day, zone, orders, weekBefore, money, hours, stores, areas, attention, attentionCount]
      properties:
        day: {type: string, format: date, description: "The day."}
        zone: {type: string, description: "The city's time zone."}
        orders: {$ref: '#/components/schemas/OverviewFigures', description: "The orders placed that day."}
        weekBefore: {$ref: '#/components/schemas/OverviewFigures', description: "The orders placed seven days earlier; for today, only until the same time."}
        money: {$ref: '#/components/schemas/OverviewMoney', description: "Sums from the ledger."}
        hours: {type: array, items: {$ref: '#/components/schemas/OverviewHour'}, description: "One entry for each hour from 0 to 23."}
        stores: {type: array, items: {$ref: '#/components/schemas/OverviewStore'}, description: "By store, most orders first."}
        areas: {type: array, items: {$ref: '#/components/schemas/OverviewArea'}, description: "By destination, most orders first."}
        attention: {type: array, items: {$ref: '#/components/schemas/OverviewAttention'}, description: "What needs attention now, whatever the day. Oldest first, at most 100. If there are more, the oldest of each kind and store are listed, so that one backlog hides nothing else."}
        attentionCount: {type: integer, format: int64, description: "The number of such items, including those not listed."}
    OverviewFigures:
      type: object
      description: "Figures of a group of orders. Each can be summed over groups."
      required: [placed, open, completed, cancelled, unfulfilled, returned, delivered, onTime, timed, deliverySeconds, paid]
      properties:
        placed: {type: integer, format: int64, description: "The number of orders."}
        open: {type: integer, format: int64, description: "Orders that have not ended."}
        completed: {type: integer, format: int64, description: "Completed orders."}
        cancelled: {type: integer, format: int64, description: "Cancelled orders."}
        unfulfilled: {type: integer, format: int64, description: "Orders that no store accepted."}
        returned: {type: integer, format: int64, description: "Returned orders."}
        delivered: {type: integer, format: int64, description: "Completed orders that a courier delivered."}
        onTime: {type: integer, format: int64, description: "Delivered orders whose courier was at the door by the time first promised."}
        timed: {type: integer, format: int64, description: "Delivered orders without a time window."}
        deliverySeconds: {type: integer, format: int64, description: "The sum of the seconds from placing to hand-over, over the `timed` orders."}
        paid: {$ref: '#/components/schemas/Money', description: "Charged to the buyers of these orders, before refunds."}
    OverviewMoney:
      type: object
      description: "Sums from the ledger."
      required: [paid, refunded, commission, cashHeld, refundsDue]
      properties:
        paid: {$ref: '#/components/schemas/Money', description: "Charged to buyers for the orders that ended that day, before refunds."}
        refunded: {$ref: '#/components/schemas/Money', description: "Refunds booked that day."}
        commission: {$ref: '#/components/schemas/Money', description: "The city's commission that day, after refunds."}
        cashHeld: {$ref: '#/components/schemas/Money', description: "What couriers and fleets have yet to hand in to the city, as of now."}
        refundsDue: {$ref: '#/components/schemas/Money', description: "Unpaid cash refunds, as of now."}
    OverviewHour:
      type: object
      description: "The orders placed within one hour."
      required: [hour, orders, weekBefore]
      properties:
        hour: {type: integer, format: int32, description: "The hour in the city's time zone, from 0 to 23."}
        orders: {type: integer, format: int64, description: "Orders placed that day."}
        weekBefore: {type: integer, format: int64, description: "Orders placed seven days earlier."}
    OverviewStore:
      type: object
      description: "The orders of one store."
      required: [storeId, figures]
      properties:
        storeId: {type: string, format: uuid, description: "The store."}
        storeName: {type: string, description: "Its name, if one of the orders has it."}
        storeSecondName: {type: string, description: The store's name in a second language.}
        figures: {$ref: '#/components/schemas/OverviewFigures', description: "Its figures."}
    OverviewArea:
      type: object
      description: "The orders to one square of 0.005 degrees, about 500 m."
      required: [point, figures]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: "The centre of the square."}
        figures: {$ref: '#/components/schemas/OverviewFigures', description: "Its figures."}
    OverviewAttention:
      type: object
      description: "An order that needs an operator."
      required: [kind, orderId, since]
      properties:
        kind: {type: string, enum: [no_courier, late, refund_claim, refund_refused, cash_refund, capture_refused], description: "`no_courier`: packed for over five minutes without a courier. `late`: open after its promised time. `refund_claim`: a claim awaits a decision. `cash_refund`: a cash refund is unpaid. `refund_refused`, `capture_refused`: the provider refused within the last seven days."}
        orderId: {type: string, format: uuid, description: "The order."}
        since: {type: string, format: date-time, description: "When it began to need attention."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount concerned, if any."}
        storeName: {type: string, description: "The name of the order's store."}
        storeSecondName: {type: string, description: The store's name in a second language.}
        promiseAt: {type: string, format: date-time, description: "The promised time."}
    OfferedPaymentMethods:
      type: object
      required: [cash, online]
      properties:
        cash: {type: boolean, description: 'An order can be paid with the method `cash`. That is always so for a pickup; for a delivery, see `cashAtDoor`.'}
        cashAtDoor: {type: boolean, description: A delivery can be paid in cash at the door.}
        cardAtDoor: {type: boolean, description: A delivery can be paid by card at the door.}
        online: {type: boolean, description: 'An order can be paid with the method `provider` and a token.'}
        ways: {type: array, items: {type: string}, description: 'The ways in which a checkout can be paid, such as `wechat_h5`. Empty if checkouts are not offered.'}
        payee: {type: string, description: 'Who receives the checkouts of orders: `operator` or `store`. It may be absent while no checkout is offered.'}
    PlatformPaymentTerms:
      type: object
      additionalProperties: false
      required: [paidAlready]
      properties:
        paidAlready: {type: boolean, description: 'Whether the platform may place orders that are paid already. False until an operator allows it.'}
        testOrders: {type: boolean, description: 'Whether the platform may place test orders beside real ones. Always true if `yike.sandbox.platforms` includes it. Omit it to keep the current value.'}
    StorePaymentTerms:
      type: object
      required: [paidDirectly, checkoutWays, merchants]
      properties:
        paidDirectly: {type: boolean, description: 'Whether the checkouts of orders pay the store (`YIKE_CHECKOUT_PAYEE=store`). If not, the merchant ids are not used.'}
        checkoutWays: {type: array, items: {type: string}, description: "The city's ways to pay that the store's confirmed accounts take."}
        merchants: {type: array, items: {$ref: '#/components/schemas/MerchantAccount'}, description: 'One entry for each provider that the city offers or that has an id.'}
    MerchantAccount:
      type: object
      required: [provider, state]
      properties:
        provider: {type: string, description: 'The payment provider: `wechatpay`, `alipay` or `stripe`.'}
        state: {type: string, enum: [missing, unconfirmed, confirmed], description: Only a confirmed id is used.}
        merchantId: {type: string, description: 'The id. Absent if it is missing, and always for Alipay, where it is a secret.'}
        confirmedAt: {type: string, format: date-time, description: When an operator confirmed the id. Absent until then.}
        warnings: {type: array, items: {type: string}, description: "What Stripe reported at the last confirmation. `operator_pays_fees`: Stripe bills its fees for the account's payments to the operator. `operator_covers_losses`: the operator is liable for the account's negative balance. `not_checked`: the operator's key may not read the account. More values may be added."}
        ways: {type: object, additionalProperties: {type: boolean}, description: "For each of the city's ways to pay at this provider, whether the account takes it."}
        deducts: {type: boolean, description: "Whether the provider deducts the delivery fee and commission from the account's payments. Absent if the provider cannot."}
    MerchantIdEntry:
      type: object
      additionalProperties: false
      required: [merchantId]
      properties:
        merchantId: {type: string, format: password, minLength: 1, maxLength: 128, description: "The store's `sub_mchid` for WeChat Pay, its `app_auth_token` for Alipay, or its connected account (`acct_…`) for Stripe."}
        renewal: {type: boolean, description: 'Only for confirming an Alipay token; otherwise ignored. The token renews the previous one of the same Alipay account, so earlier payments, their refunds and the bills use it from now on. Default: false.'}
        ways: {type: object, maxProperties: 10, additionalProperties: {type: boolean}, description: "Only for entering an id; otherwise ignored. Whether the account takes each way to pay, such as `wechat_h5`. An omitted way keeps its setting. A new id starts with all ways but `wechat_h5`."}
        deducts: {type: boolean, description: "Only for entering an id; otherwise ignored. Whether WeChat Pay or Stripe deducts the delivery fee and commission from later payments. If true, the provider is asked for its permission first. Default: false, but an unchanged id keeps its value."}
    DeliveryFeeEstimate:
      type: object
      required: [fee]
      properties:
        fee: {$ref: '#/components/schemas/Money', description: 'The fee, including a night surcharge that applies now.'}
        freeAbove: {$ref: '#/components/schemas/Money', description: Delivery is free if the goods cost more than this. Absent if it is never free.}
        minimumOrder: {$ref: '#/components/schemas/Money', description: The least that the goods of a delivery must cost. Absent if there is no minimum.}
    OrderTariffTerms:
      type: object
      additionalProperties: false
      required: [currency, fee, cancellation]
      properties:
        currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The currency of the city, ISO 4217. All amounts are in its minor units.'}
        fee: {$ref: '#/components/schemas/OrderTariffFee'}
        cancellation: {$ref: '#/components/schemas/OrderTariffCancellation'}
        commissionBasisPoints: {type: integer, format: int32, minimum: 0, maximum: 10000, description: "The city's commission on the store's price of the goods, in hundredths of a percent: 500 is 5%. Initially 0. If absent when saving, it does not change."}
        minimumOrder: {type: integer, format: int64, minimum: 0, maximum: 10000000000, description: 'The least that the goods of a delivery must cost. It does not apply to pickups or under a programme. Initially 0, which means no minimum. If absent when saving, it does not change.'}
        cashAtDoor: {type: boolean, description: 'Whether a delivery can be paid in cash at the door. If absent when saving, it does not change.'}
        cardAtDoor: {type: boolean, description: 'Whether a delivery can be paid by card at the door, which needs card terminals. If absent when saving, it does not change.'}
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
        terms: {$ref: '#/components/schemas/OrderTariffTerms', description: The terms that apply now.}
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
        version: {type: integer, format: int32, description: The tariff version that this change created.}
        changedBy: {type: string, description: The user or client that saved the terms.}
        changedAt: {type: string, format: date-time, description: When the change was saved.}
        before: {$ref: '#/components/schemas/OrderTariffTerms', description: The terms before the change.}
        after: {$ref: '#/components/schemas/OrderTariffTerms', description: The terms after the change.}
    OrderTariffChangePage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/OrderTariffChange'}, description: The changes on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    CheckoutWay: {$ref: 'common.yaml#/components/schemas/CheckoutWay'}
    CheckoutRequest: {$ref: 'common.yaml#/components/schemas/CheckoutRequest'}
    CheckoutAction: {$ref: 'common.yaml#/components/schemas/CheckoutAction'}
    CheckoutRefund: {$ref: 'common.yaml#/components/schemas/CheckoutRefund'}
    Checkout: {$ref: 'common.yaml#/components/schemas/Checkout'}
    FeeTax: {$ref: 'common.yaml#/components/schemas/FeeTax'}
    CheckoutList: {$ref: 'common.yaml#/components/schemas/CheckoutList'}
    TaxLine: {$ref: 'common.yaml#/components/schemas/TaxLine'}
    PositiveAmount: {$ref: 'common.yaml#/components/schemas/PositiveAmount'}
    RefundItem: {$ref: 'common.yaml#/components/schemas/RefundItem'}
    RefundableItem: {$ref: 'common.yaml#/components/schemas/RefundableItem'}
    RefundBearer: {$ref: 'common.yaml#/components/schemas/RefundBearer'}
    RefundShare: {$ref: 'common.yaml#/components/schemas/RefundShare'}
    RefundPreview: {$ref: 'common.yaml#/components/schemas/RefundPreview'}
    NewAdjustment: {$ref: 'common.yaml#/components/schemas/NewAdjustment'}
    Adjustment: {$ref: 'common.yaml#/components/schemas/Adjustment'}
    AdjustmentList: {$ref: 'common.yaml#/components/schemas/AdjustmentList'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    ImportQuestion: {$ref: 'common.yaml#/components/schemas/ImportQuestion'}
    ImportOption: {$ref: 'common.yaml#/components/schemas/ImportOption'}
    ImportExample: {$ref: 'common.yaml#/components/schemas/ImportExample'}
    TableReading: {$ref: 'common.yaml#/components/schemas/TableReading'}
    TableColumn: {$ref: 'common.yaml#/components/schemas/TableColumn'}
    TableSampleRow: {$ref: 'common.yaml#/components/schemas/TableSampleRow'}
    TableSkippedRow: {$ref: 'common.yaml#/components/schemas/TableSkippedRow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
