openapi: 3.1.0
info:
  title: Yike webhook-service
  version: 1.0.0
  summary: Webhook endpoints, signed event deliveries, and an event feed for polling.
  description: |
    Delivers the public events of all services, only to the parties they concern. A party receives them as signed webhooks
    or polls for them.

    | party | role | receives events about |
    |---|---|---|
    | `platform:ID` | `platform` | its orders, their routing and their deliveries |
    | `resident:ID` | `resident` | the same for the resident's orders; their bookings, parcels, medicine, drop-offs and pickups |
    | `store:ID` | `store`, `chain` | its offers, the orders it fulfils and their deliveries, without addresses, payment data or other stores |
    | `chain:ID` | `chain` | everything that its stores receive, with the same fields. It is the default only for a caller without another party |
    | `fleet:ID` | `fleet` | deliveries while one of its couriers is assigned |
    | `courier:ID` | `courier` | offers to that courier, and deliveries while that courier is assigned |
    | `facility:ID` | `keeper` | the facility's bookings that await approval or are confirmed, and their later changes |
    | `crew:ID` | `crew` | route changes that the crew did not make itself |

    A caller that acts for a party manages its endpoints and reads its events. An operator can read those of every party, pause,
    resume and delete endpoints, and resend events. A request without the required role returns 403. A request for another
    party's resource returns 404, as if it did not exist.

    ### What an endpoint receives
    A `POST` of the event ([CloudEvents 1.0](https://cloudevents.io), JSON, `application/cloudevents+json`, the same as in
    `GET /v1/events`) with the headers of [Standard Webhooks](https://www.standardwebhooks.com):

    | header | value |
    |---|---|
    | `webhook-id` | the event ID, identical in every attempt; use it to detect duplicates |
    | `webhook-timestamp` | the time of this attempt, in Unix seconds |
    | `webhook-signature` | `v1,` followed by the base64 HMAC-SHA256 of `id.timestamp.body`; during a secret rotation, two or more signatures separated by spaces |

    ### Responses and retries
    Respond within 15 seconds. Any 2xx status acknowledges the event, and the response body is ignored. Every other result,
    including a redirect, is a failure. A failed delivery is retried for 72 hours with backoff: after 5 s, 5 min, 30 min, 2 h and
    increasingly longer intervals, and also soon after the endpoint recovers. `Retry-After` on a 429 or 503 is honoured.
    A 410 disables the endpoint, as do four days of continuous failure.

    Delivery is at least once and in any order. `sequence` orders the events of each `source` and `subject`.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Endpoints
    description: Webhook URLs, their event types and their signing secrets.
  - name: Events
    description: The event feed, oldest first.
  - name: Deliveries
    description: Delivery state and attempts per event and endpoint, and resending.
  - name: Notifications
    description: The push subscriptions and notification channels of the user who is logged in.
  - name: Alerts
    description: Whether a store, facility or courier can be reached while its pages are closed.
  - name: Printers
    description: The cloud printers of stores.
  - name: ConnectionReviews
    description: The operator's review of the endpoints and printers that a store's former owner may have left.
  - name: Announcements
    description: The operator's messages to all residents or staff.
  - name: Residents
    description: Internal operations for the export of a resident's data.
paths:
  /v1/event-types:
    get:
      tags: [Events]
      operationId: listEventTypes
      x-complete: true
      summary: List event types and their recipients
      responses:
        '200':
          description: All event types, sorted by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventTypeList'}
              example: {items: [{type: order.ready.v1, toldTo: [platform, resident, store]}, {type: webhook.endpoint_disabled.v1, toldTo: [platform, resident, store, fleet, courier, facility, crew]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/events:
    get:
      tags: [Events]
      operationId: listEvents
      summary: Poll for events, oldest first
      description: >-
        Returns one party's events in publication order. These are the events that webhooks deliver, but polling needs
        no endpoint. To continue without missing an event, send the `nextCursor` of the last response. Every response
        has one, even an empty response. With `waitSeconds` (long polling), the request waits until an event arrives or
        the time is up. Events are retained for 30 days. An older cursor is rejected with 410, because events may have
        been missed.
      parameters:
        - {$ref: '#/components/parameters/Party'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Types'}
        - {$ref: '#/components/parameters/Subject'}
        - name: from
          in: query
          required: false
          description: Without a cursor, start with events that occurred at or after this time.
          schema: {type: string, format: date-time}
        - name: waitSeconds
          in: query
          required: false
          description: 'Long polling: maximum time to wait for an event, in seconds. Default: 0.'
          schema: {type: integer, format: int32, minimum: 0, maximum: 25, default: 0}
      responses:
        '200':
          description: One page of events. With a narrow filter, a page can be empty although more events follow.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventPage'}
              examples:
                page: {$ref: '#/components/examples/EventPage'}
        '400': {$ref: '#/components/responses/BadFilter'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/CursorExpired'}
        '422': {$ref: '#/components/responses/PartyRequired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/events/{eventId}:
    parameters:
      - {$ref: '#/components/parameters/EventId'}
    get:
      tags: [Events]
      operationId: getEvent
      summary: Get an event
      parameters:
        - {$ref: '#/components/parameters/Party'}
      responses:
        '200':
          description: The event, with the fields that this party may see.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Event'}
              examples:
                event: {$ref: '#/components/examples/Event'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/PartyRequired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints:
    post:
      tags: [Endpoints]
      operationId: createEndpoint
      summary: Create a webhook endpoint
      description: >-
        The secret is returned only in this response, and when the request is repeated with the same idempotency key.
        The endpoint receives events published from now on.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewEndpoint'}
            examples:
              orders:
                summary: All order and delivery events
                value: {url: 'https://hooks.example.com/yike', types: [order.*, delivery.*], description: Order desk}
              oneOfMany:
                summary: One store of a caller that acts for several stores
                value: {party: 'store:01937f3c-0000-7000-8000-000000000002', url: 'https://till.example.com/offers', types: [store.offer_made.v1]}
      responses:
        '201':
          description: The new endpoint, which is active.
          headers:
            Location: {description: URL of the created endpoint., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EndpointWithSecret'}
              example:
                endpoint: {endpointId: 01937f3e-0000-7000-8000-0000000000e1, party: 'platform:01937f3c-0000-7000-8000-0000000000aa', url: 'https://hooks.example.com/yike', types: [order.*, delivery.*], description: Order desk, state: active, createdAt: '2026-11-23T10:00:00Z', changedAt: '2026-11-23T10:00:00Z', secrets: [{number: 1, createdAt: '2026-11-23T10:00:00Z'}]}
                secret: whsec_wUj1bq0l3pQxN5m7t9sB2dF4hK6nR8vY1zC3eG5iL7o=
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/TooManyEndpoints'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/EndpointRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Endpoints]
      operationId: listEndpoints
      summary: List webhook endpoints, newest first
      description: Returns the endpoints of the caller's parties. An operator sees all.
      parameters:
        - {$ref: '#/components/parameters/Party'}
        - name: state
          in: query
          required: false
          description: 'Return only results in this state. Default: all states.'
          schema: {$ref: '#/components/schemas/EndpointState'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EndpointPage'}
              examples:
                page:
                  value: {items: [{endpointId: 01937f3e-0000-7000-8000-0000000000e1, party: 'platform:01937f3c-0000-7000-8000-0000000000aa', url: 'https://hooks.example.com/yike', types: [order.*], state: disabled, disabled: {reason: failing, at: '2026-11-26T10:00:00Z'}, failingSince: '2026-11-23T10:00:00Z', createdAt: '2026-11-20T10:00:00Z', changedAt: '2026-11-26T10:00:00Z', secrets: [{number: 1, createdAt: '2026-11-20T10:00:00Z'}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    get:
      tags: [Endpoints]
      operationId: getEndpoint
      summary: Get a webhook endpoint
      responses:
        '200':
          description: The endpoint, without its secret.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Endpoint'}
              examples:
                active: {$ref: '#/components/examples/Endpoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Endpoints]
      operationId: editEndpoint
      summary: Update a webhook endpoint
      description: >-
        Changes the URL, types and description. Pending deliveries go to the new URL. The state does not change: use
        `resumeEndpoint` to resume a disabled endpoint.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EndpointEdit'}
            example: {url: 'https://hooks.example.com/yike/v2', types: [order.*], description: Order desk}
      responses:
        '200':
          description: The updated resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Endpoint'}
              examples:
                active: {$ref: '#/components/examples/Endpoint'}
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
    delete:
      tags: [Endpoints]
      operationId: deleteEndpoint
      summary: Delete a webhook endpoint
      description: >-
        No more events are sent to the endpoint, including pending deliveries. Repeating the request returns 404.
      responses:
        '204':
          description: The endpoint is deleted.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}/pause:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    post:
      tags: [Endpoints]
      operationId: pauseEndpoint
      summary: Pause a webhook endpoint
      description: Events are queued until the endpoint is resumed. Repeating the request returns the same response.
      responses:
        '200':
          description: The paused endpoint.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Endpoint'}
              examples:
                paused: {$ref: '#/components/examples/PausedEndpoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/EndpointDisabled'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}/resume:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    post:
      tags: [Endpoints]
      operationId: resumeEndpoint
      summary: Resume a paused or disabled webhook endpoint
      description: >-
        Pending deliveries are sent. Events published while the endpoint was disabled are not queued: resend them by
        time range with `resendEvents`. Repeating the request returns the same response.
      responses:
        '200':
          description: The active endpoint.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Endpoint'}
              examples:
                active: {$ref: '#/components/examples/Endpoint'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}/secrets:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    post:
      tags: [Endpoints]
      operationId: rotateSecret
      summary: Rotate a webhook endpoint's secret
      description: >-
        The new secret is returned only in this response, and when the request is repeated with the same idempotency
        key. During the overlap, every delivery is signed with both the new and the previous secrets. With an overlap of
        0, the previous secrets expire immediately.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Rotation'}
            example: {overlapSeconds: 86400}
      responses:
        '201':
          description: The new secret.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RotatedSecret'}
              example: {endpointId: 01937f3e-0000-7000-8000-0000000000e1, number: 2, secret: whsec_Zk9b1Y3m0cQx7oV5r2L8t4W6n0E1h3J5s7D9f2G4a6A=, formerEndAt: '2026-11-24T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/TooManySecrets'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}/test:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    post:
      tags: [Endpoints]
      operationId: testEndpoint
      summary: Send a test event to a webhook endpoint
      description: >-
        Sends a signed `webhook.endpoint_tested.v1` event to this endpoint only, regardless of its event types. To see
        the result, call `GET /v1/webhook-deliveries?subject=` with the endpoint's ID. A paused endpoint receives the
        event when it is resumed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '202':
          description: The event is queued for delivery.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EndpointTest'}
              example: {endpointId: 01937f3e-0000-7000-8000-0000000000e1, eventId: 01937f3d-0000-7000-8000-000000000021}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/EndpointDisabled'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-endpoints/{endpointId}/resends:
    parameters:
      - {$ref: '#/components/parameters/EndpointId'}
    post:
      tags: [Deliveries]
      operationId: resendEvents
      summary: Resend the events of a time range
      description: >-
        Resends events of the endpoint's types that occurred from `from` (inclusive) to `until` (exclusive).
        `undelivered` selects events that failed, or were never sent because the endpoint was disabled or did not exist
        yet. `all` selects every event. Pending deliveries are not duplicated. Events are sent oldest first, at 20 per
        second.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResendRequest'}
            examples:
              undelivered:
                value: {from: '2026-11-23T10:00:00Z', until: '2026-11-23T12:00:00Z'}
              everything:
                value: {from: '2026-11-23T10:00:00Z', until: '2026-11-23T12:00:00Z', types: [order.accepted.v1], subject: 01937f3c-0000-7000-8000-000000000001, include: all}
      responses:
        '202':
          description: The events are queued.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Resend'}
              example: {endpointId: 01937f3e-0000-7000-8000-0000000000e1, queued: 214, lastAt: '2026-11-23T12:30:11Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ResendConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ResendRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-deliveries:
    get:
      tags: [Deliveries]
      operationId: listDeliveryRecords
      summary: List webhook deliveries, newest first
      description: >-
        Returns deliveries to the caller's endpoints. An operator sees all. A delivery is one event sent to one
        endpoint. Deliveries are retained for 30 days.
      parameters:
        - {$ref: '#/components/parameters/Party'}
        - name: endpointId
          in: query
          required: false
          description: Return only deliveries to this endpoint.
          schema: {type: string, format: uuid}
        - {$ref: '#/components/parameters/Types'}
        - {$ref: '#/components/parameters/Subject'}
        - name: state
          in: query
          required: false
          description: 'Return only results in this state. Default: all states.'
          schema: {$ref: '#/components/schemas/DeliveryRecordState'}
        - name: from
          in: query
          required: false
          description: Return only deliveries created at or after this time.
          schema: {type: string, format: date-time}
        - name: until
          in: query
          required: false
          description: Return only deliveries created before this time.
          schema: {type: string, format: date-time}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryRecordPage'}
              examples:
                page:
                  value: {items: [{deliveryId: 01937f3e-0000-7000-8000-0000000000d1, endpointId: 01937f3e-0000-7000-8000-0000000000e1, party: 'platform:01937f3c-0000-7000-8000-0000000000aa', event: {id: 01937f3d-0000-7000-8000-000000000005, type: order.ready.v1, subject: 01937f3c-0000-7000-8000-000000000001, sequence: 5, time: '2026-11-23T10:05:00Z'}, state: pending, attempts: 2, createdAt: '2026-11-23T10:05:00Z', nextAttemptAt: '2026-11-23T10:06:12Z', lastAttempt: {number: 2, at: '2026-11-23T10:05:11Z', outcome: status, status: 500, latencyMillis: 38}}]}
        '400': {$ref: '#/components/responses/BadFilter'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-deliveries/{deliveryId}:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    get:
      tags: [Deliveries]
      operationId: getDeliveryRecord
      summary: Get a webhook delivery with its attempts
      responses:
        '200':
          description: The delivery, with at most its last 100 attempts, newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryRecordWithAttempts'}
              examples:
                delivered: {$ref: '#/components/examples/DeliveryRecord'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/webhook-deliveries/{deliveryId}/resend:
    parameters:
      - {$ref: '#/components/parameters/DeliveryId'}
    post:
      tags: [Deliveries]
      operationId: resendDelivery
      summary: Resend a webhook delivery
      description: >-
        Also resends an event that was delivered successfully. If the delivery is already pending, the request returns
        the same response.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '202':
          description: The delivery is queued.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeliveryRecord'}
              example: {deliveryId: 01937f3e-0000-7000-8000-0000000000d1, endpointId: 01937f3e-0000-7000-8000-0000000000e1, party: 'platform:01937f3c-0000-7000-8000-0000000000aa', event: {id: 01937f3d-0000-7000-8000-000000000005, type: order.ready.v1, subject: 01937f3c-0000-7000-8000-000000000001, sequence: 5, time: '2026-11-23T10:05:00Z'}, state: pending, attempts: 2, createdAt: '2026-11-23T10:05:00Z', nextAttemptAt: '2026-11-23T11:00:00Z', lastAttempt: {number: 2, at: '2026-11-23T10:05:11Z', outcome: status, status: 500, latencyMillis: 38}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ResendConflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/announcements:
    post:
      tags: [Announcements]
      operationId: createAnnouncement
      summary: Create an announcement
      description: >-
        The audiences' web apps show it from its start to its end. From its start, each user of these audiences also gets it at most
        once, on the first of its channels that works.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AnnouncementEdit'}
            example: {audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z'}
      responses:
        '201':
          description: The announcement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Announcement'}
              example: {announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z', sending: true, sent: 1200, failed: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/AnnouncementInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/AnnouncementRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Announcements]
      operationId: listAnnouncements
      summary: List announcements, newest first
      description: An announcement is deleted when the retention period of events has passed since its end.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AnnouncementPage'}
              example: {availableChannels: [push, email], items: [{announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z', sending: true, sent: 1200, failed: 0}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/announcements/{announcementId}:
    parameters:
      - {name: announcementId, in: path, required: true, description: The announcement., schema: {type: string, format: uuid}, example: 01937f3e-0000-7000-8000-0000000000a1}
    put:
      tags: [Announcements]
      operationId: editAnnouncement
      summary: Update an announcement
      description: >-
        `If-Match` is its `version` in quotes. The web apps show it again, also to people who closed it. It is sent only to those who
        have not got it yet.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AnnouncementEdit'}
            example: {audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z'}
      responses:
        '200':
          description: The announcement.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Announcement'}
              example: {announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z', sending: true, sent: 1200, failed: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/AnnouncementRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/announcements/{announcementId}/end:
    parameters:
      - {name: announcementId, in: path, required: true, description: The announcement., schema: {type: string, format: uuid}, example: 01937f3e-0000-7000-8000-0000000000a1}
    post:
      tags: [Announcements]
      operationId: endAnnouncement
      summary: End an announcement now
      description: It is no longer shown or sent. One that has ended does not change.
      responses:
        '200':
          description: The announcement.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Announcement'}
              example: {announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [resident], channels: [email], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}], startsAt: '2026-11-23T08:00:00Z', endsAt: '2026-11-27T22:00:00Z', sending: true, sent: 1200, failed: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/public-announcements:
    get:
      tags: [Announcements]
      operationId: listPublicAnnouncements
      summary: List the current announcements for residents
      security: []
      responses:
        '200':
          description: The announcements.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CurrentAnnouncements'}
              example: {items: [{announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [resident], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/me/announcements:
    get:
      tags: [Announcements]
      operationId: listOwnAnnouncements
      summary: List the current announcements for the caller's roles
      responses:
        '200':
          description: The announcements.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CurrentAnnouncements'}
              example: {items: [{announcementId: 01937f3e-0000-7000-8000-0000000000a1, version: 1, audiences: [store], texts: [{language: en, title: No deliveries on Friday, text: The stores are open for pickup.}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/announcement-opt-outs:
    post:
      tags: [Announcements]
      operationId: optOutOfAnnouncements
      summary: Stop sending announcements to the recipient of an email
      description: >-
        The target of the email's `List-Unsubscribe` header (RFC 8058). A request body is ignored. The token works until its
        announcement is deleted. Repeating the request returns the same response. The gateway redirects a `GET` to the unsubscribe page.
      security: []
      parameters:
        - {name: token, in: query, required: true, description: The secret from the email., schema: {type: string, format: uuid}, example: 6f1d2c3b-4a59-4687-9a0b-1c2d3e4f5a6b}
      responses:
        '204':
          description: The user gets no more announcements by push, WeChat or email.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/me/notification-preferences:
    get:
      tags: [Notifications]
      operationId: getNotificationPreferences
      summary: Get the user's notification channels
      parameters:
        - {name: app, in: query, description: 'Limits `available` to the channels that notify the users of this web app: `resident`, `store`, `courier` or `keeper`. Default: all channels.', schema: {type: string, maxLength: 8, pattern: '^(resident|store|courier|keeper)$'}}
      responses:
        '200':
          description: The city's channels, and those that the user has turned off.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NotificationPreferences'}
              example: {available: [push, sms, email], disabled: [sms], pushKey: BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Notifications]
      operationId: setNotificationPreferences
      summary: Turn notification channels off or on
      description: >-
        Replaces the list of channels that are turned off. It applies to all of the user's roles and devices, and not
        to verification codes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NotificationPreferencesEdit'}
            example: {disabled: [sms]}
      responses:
        '200':
          description: The updated preferences.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NotificationPreferences'}
              example: {available: [push, sms, email], disabled: [sms], pushKey: BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/alert-channels:
    get:
      tags: [Alerts]
      operationId: getAlertChannels
      x-complete: true
      summary: Get the channels that reach a party
      description: >-
        Returns how a store is notified of a new order, a facility of a booking request, or a courier of an offer, while
        no page is open.
      parameters:
        - {name: party, in: query, required: true, description: 'A store, facility or courier that the caller acts for.', example: 'store:01937f3c-0000-7000-8000-000000000002', schema: {$ref: '#/components/schemas/AlertedParty'}}
      responses:
        '200':
          description: The state of each channel that the city has for this party.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlertChannelList'}
              example: {reachable: true, items: [{channel: push, state: not_set_up}, {channel: email, state: ready}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/test-alerts:
    post:
      tags: [Alerts]
      operationId: sendTestAlert
      summary: Send a test alert
      description: >-
        Sends a test to each member of the party on every channel that is set up and turned on, with the templates of real
        alerts, and prints a test page. Webhooks are tested with `testEndpoint`. Each request sends again. A party can
        send 20 tests a day, of which three include the SMS.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTestAlert'}
            example: {party: 'store:01937f3c-0000-7000-8000-000000000002'}
      responses:
        '200':
          description: The result for each recipient.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestAlert'}
              example: {items: [{channel: email, recipient: a•••@example.org, outcome: sent}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/TooManyTestAlerts'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/unreachable-parties:
    get:
      tags: [Alerts]
      operationId: listUnreachableParties
      summary: List stores or facilities that get no alerts
      description: >-
        Omits vending machines, and stores and facilities that are unconfirmed, suspended or retired. It reads all of
        them, so do not poll it often.
      parameters:
        - {name: kind, in: query, required: true, description: '`store` or `facility`.', example: store, schema: {type: string, maxLength: 8, pattern: '^(store|facility)$'}}
      responses:
        '200':
          description: Their number, and the first 200.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnreachablePartyList'}
              example: {total: 1, items: [{id: 01937f3c-0000-7000-8000-000000000002, name: Daybreak 05, phone: '+8613800000005'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/printer:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    get:
      tags: [Printers]
      operationId: getPrinter
      summary: Get a store's cloud printer
      description: >-
        A store without a printer gets a response without `machineCode`.
      responses:
        '200':
          description: The printer and its latest tickets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePrinter'}
              example: {available: true, machineCode: '4004500001', paperWidth: 58, language: zh, problem: out_of_paper, lastPrintedAt: '2026-11-23T09:40:00Z', tickets: [{ticketId: 01937f3d-0000-7000-8000-000000000003, kind: accepted, state: late, orderId: 01937f3c-0000-7000-8000-000000000001, number: 12}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Printers]
      operationId: setPrinter
      summary: Connect or change a store's cloud printer
      description: >-
        Adds a Yilianyun printer to the city's account. It replaces the store's previous printer, and prints that printer's
        waiting tickets. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StorePrinterEdit'}
            example: {machineCode: '4004500001', key: '123456789012', paperWidth: 58}
      responses:
        '200':
          description: The connected printer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StorePrinter'}
              example: {available: true, machineCode: '4004500001', paperWidth: 58, language: zh, tickets: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/PrinterConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PrinterRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Printers]
      operationId: removePrinter
      summary: Remove a store's cloud printer
      description: >-
        Drops its waiting tickets. Repeating the request returns the same response.
      responses:
        '204':
          description: The store has no printer.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/stores/{storeId}/printer/tickets:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [Printers]
      operationId: printTicket
      summary: Print a copy of an order, or a test page
      description: >-
        The ticket is dropped if it has not printed within ten minutes. While the same ticket is still waiting, the request
        returns that ticket and adds none. An order that the store has not accepted returns 404, and so does a former
        owner's order whose bag has left.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPrinterTicket'}
            example: {orderId: 01937f3c-0000-7000-8000-000000000001}
      responses:
        '202':
          description: The ticket. `getPrinter` returns its progress.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrinterTicket'}
              example: {ticketId: 01937f3d-0000-7000-8000-000000000003, kind: copy, state: waiting, orderId: 01937f3c-0000-7000-8000-000000000001}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NoPrinter'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/connection-reviews:
    get:
      tags: [ConnectionReviews]
      operationId: listConnectionReviews
      x-complete: true
      summary: List the stores whose connections need a review
      description: >-
        Before release 0.8.0, a store kept its webhook endpoints and its printer when it changed hands. This lists all
        stores that have connections from that time, oldest first. Those of retired stores are removed automatically.
      responses:
        '200':
          description: The stores.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConnectionReviewList'}
              example: {items: [{storeId: 01937f3c-0000-7000-8000-000000000002, since: '2026-11-23T09:40:00Z', urls: ['https://till.example.com/yike'], machineCode: '4004500001'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/connection-reviews/{storeId}/decision:
    parameters:
      - {$ref: '#/components/parameters/StoreId'}
    post:
      tags: [ConnectionReviews]
      operationId: decideConnectionReview
      summary: Keep or remove a store's listed connections
      description: >-
        The store's other connections stay. A request for a store that is not listed changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConnectionDecision'}
            example: {keep: true}
      responses:
        '204':
          description: The store is no longer listed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/push-subscriptions:
    put:
      tags: [Notifications]
      operationId: savePushSubscription
      summary: Add or renew a Web Push subscription
      description: >-
        Stores the subscription that a browser created with `pushKey`. Repeating the request with the same `endpoint`
        renews it. If another user had that endpoint, it now belongs to the caller. A subscription is deleted when its
        push service responds with 404 or 410, and when it has not been renewed for its retention period.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPushSubscription'}
            example: {app: resident, endpoint: 'https://push.example.com/send/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV', p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4, auth: BTBZMqHH6r4Tts7J_aSIgg, language: en}
      responses:
        '200':
          description: The stored subscription, without its URL and keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PushSubscription'}
              example: {subscriptionId: 01937f3c-0000-7000-8000-0000000000e7, userId: 01937f3c-0000-7000-8000-0000000000e8}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/PushNotConfigured'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PushSubscriptionInvalid'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Notifications]
      operationId: deletePushSubscriptions
      summary: Delete all of the user's Web Push subscriptions
      responses:
        '204':
          description: None of the user's devices receives push messages any more.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/me/push-subscriptions/{subscriptionId}:
    parameters:
      - name: subscriptionId
        in: path
        required: true
        description: ID of the push subscription.
        schema: {type: string, format: uuid}
    delete:
      tags: [Notifications]
      operationId: deletePushSubscription
      summary: Delete a Web Push subscription
      description: Repeating the request returns 404.
      responses:
        '204':
          description: The subscription is deleted.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/record:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Export a resident's data
      description: >-
        Internal, role `service`; the gateway does not route it. Returns, in plain language for the resident's personal
        data export, their endpoints and their events of the last 30 days as they could see them. The sections
        `notifications`, `pushSubscriptions` and `disabledChannels` are present if the resident has any.
      responses:
        '200':
          description: The resident's data. The sections are empty if the resident has never had an event.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {endpoints: [], events: [{type: order.ready.v1, time: '2026-11-23T10:05:00Z', data: {orderId: 01937f3c-0000-7000-8000-000000000001}}]}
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
      example: '"7"'
  parameters:
    ResidentId: {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}, example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2701}
    StoreId: {name: storeId, in: path, required: true, description: The store., schema: {type: string, format: uuid}, example: 01937f3c-0000-7000-8000-000000000002}
    EndpointId:
      name: endpointId
      in: path
      required: true
      description: ID of the endpoint.
      schema: {type: string, format: uuid}
      example: 01937f3e-0000-7000-8000-0000000000e1
    DeliveryId:
      name: deliveryId
      in: path
      required: true
      description: ID of the webhook delivery.
      schema: {type: string, format: uuid}
      example: 01937f3e-0000-7000-8000-0000000000d1
    EventId:
      name: eventId
      in: path
      required: true
      description: ID of the event.
      schema: {type: string, format: uuid}
      example: 01937f3d-0000-7000-8000-000000000005
    Party:
      name: party
      in: query
      required: false
      description: A party that the caller acts for. An operator can name any party. Any other party returns 404.
      schema: {$ref: '#/components/schemas/Party'}
    Types:
      name: types
      in: query
      required: false
      description: >-
        Return only these event types. Each value is a type, a family (`order.*`) or all types (`*`). Default: all
        types.
      schema: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/TypePattern'}}
    Subject:
      name: subject
      in: query
      required: false
      description: Return only results about this order, delivery or endpoint.
      schema: {type: string, format: uuid}
  responses:
    BadFilter:
      description: >-
        The request is malformed (`malformed_request`, `validation_failed`), an event type does not exist
        (`unknown_event_type`), or the cursor is invalid (`invalid_cursor`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unknown_event_type:
              value: {type: 'urn:yike:problem:unknown_event_type', title: Unknown event type, status: 400, code: unknown_event_type, fields: [{field: 'types[1]', code: unknown_event_type}]}
            invalid_cursor:
              value: {type: 'urn:yike:problem:invalid_cursor', title: The cursor is not valid, status: 400, code: invalid_cursor}
    AnnouncementInProgress:
      description: '`idempotency_key_in_progress`: the first request with this key is still running.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The request is still being processed, status: 409, code: idempotency_key_in_progress}
    AnnouncementRefused:
      description: >-
        `announcement_ends_too_early`: the end is not after both the start and now. `channel_unavailable`: the city cannot send
        announcements on a channel. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:announcement_ends_too_early', title: The end must be after the start and in the future, status: 422, code: announcement_ends_too_early}
    TooManyTestAlerts:
      description: >-
        `too_many_test_alerts`: the party has sent 20 test alerts today.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            too_many_test_alerts:
              value: {type: 'urn:yike:problem:too_many_test_alerts', title: The daily limit of test alerts is reached, status: 409, code: too_many_test_alerts}
    PrinterConflict:
      description: >-
        `printer_taken`: another store must remove the printer first.
        `printers_not_configured`: the operator has not set up Yilianyun.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            printer_taken:
              value: {type: 'urn:yike:problem:printer_taken', title: Another store uses this printer, status: 409, code: printer_taken}
            printers_not_configured:
              value: {type: 'urn:yike:problem:printers_not_configured', title: The city has no account for cloud printers, status: 409, code: printers_not_configured}
    PrinterRefused:
      description: >-
        `printer_refused`: the key is missing, or the provider refused the printer. `detail` has the provider's reason.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            printer_refused:
              value: {type: 'urn:yike:problem:printer_refused', title: The printer was refused, status: 422, code: printer_refused}
    NoPrinter:
      description: >-
        `no_printer`: the store has no cloud printer.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_printer:
              value: {type: 'urn:yike:problem:no_printer', title: The store has no cloud printer, status: 409, code: no_printer}
    PushNotConfigured:
      description: '`push_not_configured`: the operator has not set a key for Web Push.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:push_not_configured', title: Web Push is not configured, status: 409, code: push_not_configured}
    PushSubscriptionInvalid:
      description: >-
        `push_subscription_invalid`: the keys are invalid, or the endpoint breaks the rules for webhook URLs. `fields` has
        the reason.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:push_subscription_invalid', title: The push subscription is not valid, status: 422, code: push_subscription_invalid, fields: [{field: endpoint, code: url_address_not_allowed}]}
    PartyRequired:
      description: '`party_required`: the caller acts for several parties, and the request names none.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:party_required', title: The request must name a party, status: 422, code: party_required, fields: [{field: party, code: party_required}]}
    CursorExpired:
      description: >-
        `cursor_expired`: the cursor is older than the retention period. Start again without a cursor, and read earlier
        changes from the APIs of the services.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:cursor_expired', title: The cursor is older than the retention period, status: 410, code: cursor_expired}
    Stale:
      description: The resource has changed since it was read (`stale`). Read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
    KeyReused:
      description: The idempotency key was already used for a different request (`idempotency_key_reused`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    TooManyEndpoints:
      description: '`too_many_endpoints`: the party has the maximum number of endpoints. `idempotency_key_in_progress`.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:too_many_endpoints', title: The party has the maximum number of endpoints, status: 409, code: too_many_endpoints}
    TooManySecrets:
      description: >-
        `too_many_secrets`: five secrets are already valid. Wait until one expires, or rotate with an overlap of 0.
        `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:too_many_secrets', title: The endpoint has too many valid secrets, status: 409, code: too_many_secrets}
    EndpointDisabled:
      description: '`endpoint_disabled`: resume the endpoint first.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:endpoint_disabled', title: The endpoint is disabled, status: 409, code: endpoint_disabled}
    ResendConflict:
      description: >-
        `endpoint_disabled`: resume the endpoint first. `too_many_resends`: the queued resends already take more than an
        hour to send. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            endpoint_disabled:
              value: {type: 'urn:yike:problem:endpoint_disabled', title: The endpoint is disabled, status: 409, code: endpoint_disabled}
            too_many_resends:
              value: {type: 'urn:yike:problem:too_many_resends', title: Too many resends are queued, status: 409, code: too_many_resends}
    ResendRefused:
      description: >-
        `range_empty`: the time range ends before it starts. `range_too_large`: the time range has more than 10,000
        events, so shorten it. `unknown_event_type`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            range_empty:
              value: {type: 'urn:yike:problem:range_empty', title: The time range ends before it starts, status: 422, code: range_empty, fields: [{field: until, code: range_empty}]}
            range_too_large:
              value: {type: 'urn:yike:problem:range_too_large', title: The time range has too many events, status: 422, code: range_too_large, fields: [{field: until, code: range_too_large}]}
    EndpointRefused:
      description: >-
        Invalid party: `party_required`, `party_unknown`. Invalid types: `unknown_event_type`. Invalid URL:
        `url_malformed`, `url_scheme_not_allowed` (https only), `url_user_info_not_allowed`, `url_fragment_not_allowed`,
        `url_port_not_allowed`, `url_host_not_allowed` (a name for the local host, or an IPv4 address not in dotted
        decimal notation), `url_address_not_allowed` (a private or non-routable address). Invalid idempotency key:
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            url_address_not_allowed:
              value: {type: 'urn:yike:problem:url_address_not_allowed', title: The URL's address is not public, status: 422, code: url_address_not_allowed, fields: [{field: url, code: url_address_not_allowed}]}
            unknown_event_type:
              value: {type: 'urn:yike:problem:unknown_event_type', title: Unknown event type, status: 422, code: unknown_event_type, fields: [{field: 'types[0]', code: unknown_event_type}]}
            party_unknown:
              value: {type: 'urn:yike:problem:party_unknown', title: The caller does not act for this party, status: 422, code: party_unknown, fields: [{field: party, code: party_unknown}]}
    EditRefused:
      description: >-
        Invalid types: `unknown_event_type`. Invalid URL: `url_malformed`, `url_scheme_not_allowed`,
        `url_user_info_not_allowed`, `url_fragment_not_allowed`, `url_port_not_allowed`, `url_host_not_allowed`,
        `url_address_not_allowed`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            url_scheme_not_allowed:
              value: {type: 'urn:yike:problem:url_scheme_not_allowed', title: The URL must use https, status: 422, code: url_scheme_not_allowed, fields: [{field: url, code: url_scheme_not_allowed}]}
  examples:
    Event:
      value:
        specversion: '1.0'
        id: 01937f3d-0000-7000-8000-000000000005
        type: order.ready.v1
        source: /order-service
        subject: 01937f3c-0000-7000-8000-000000000001
        sequence: 5
        time: '2026-11-23T10:05:00Z'
        datacontenttype: application/json
        dataschema: https://yike.example.com/docs/contracts/events/order.ready.v1.json
        data: {orderId: 01937f3c-0000-7000-8000-000000000001, storeId: 01937f3c-0000-7000-8000-000000000002, readyAt: '2026-11-23T10:05:00Z'}
    EventPage:
      value:
        items:
          - specversion: '1.0'
            id: 01937f3d-0000-7000-8000-000000000005
            type: order.ready.v1
            source: /order-service
            subject: 01937f3c-0000-7000-8000-000000000001
            sequence: 5
            time: '2026-11-23T10:05:00Z'
            datacontenttype: application/json
            dataschema: https://yike.example.com/docs/contracts/events/order.ready.v1.json
            data: {orderId: 01937f3c-0000-7000-8000-000000000001, storeId: 01937f3c-0000-7000-8000-000000000002, readyAt: '2026-11-23T10:05:00Z'}
        nextCursor: AQAAAAAAAAT2mTbDbQ
        more: false
    Endpoint:
      value:
        endpointId: 01937f3e-0000-7000-8000-0000000000e1
        party: 'platform:01937f3c-0000-7000-8000-0000000000aa'
        url: https://hooks.example.com/yike
        types: [order.*, delivery.*]
        description: Order desk
        state: active
        createdAt: '2026-11-23T10:00:00Z'
        changedAt: '2026-11-23T10:00:00Z'
        secrets: [{number: 1, createdAt: '2026-11-23T10:00:00Z'}]
    PausedEndpoint:
      value:
        endpointId: 01937f3e-0000-7000-8000-0000000000e1
        party: 'platform:01937f3c-0000-7000-8000-0000000000aa'
        url: https://hooks.example.com/yike
        types: [order.*, delivery.*]
        state: paused
        createdAt: '2026-11-23T10:00:00Z'
        changedAt: '2026-11-23T11:00:00Z'
        secrets: [{number: 1, createdAt: '2026-11-23T10:00:00Z', endsAt: '2026-11-24T10:30:00Z'}, {number: 2, createdAt: '2026-11-23T10:30:00Z'}]
    DeliveryRecord:
      value:
        deliveryId: 01937f3e-0000-7000-8000-0000000000d1
        endpointId: 01937f3e-0000-7000-8000-0000000000e1
        party: 'platform:01937f3c-0000-7000-8000-0000000000aa'
        event: {id: 01937f3d-0000-7000-8000-000000000005, type: order.ready.v1, subject: 01937f3c-0000-7000-8000-000000000001, sequence: 5, time: '2026-11-23T10:05:00Z'}
        state: delivered
        attempts: 2
        createdAt: '2026-11-23T10:05:00Z'
        endedAt: '2026-11-23T10:05:11Z'
        lastAttempt: {number: 2, at: '2026-11-23T10:05:11Z', outcome: delivered, status: 204, latencyMillis: 41}
        attemptLog:
          - {number: 2, at: '2026-11-23T10:05:11Z', outcome: delivered, status: 204, latencyMillis: 41}
          - {number: 1, at: '2026-11-23T10:05:01Z', outcome: timeout, latencyMillis: 10003}
  schemas:
    Party:
      type: string
      minLength: 3
      maxLength: 80
      pattern: '^[a-z_]{1,20}:[A-Za-z0-9._-]{1,59}$'
      description: A party, written as its kind and ID. Operators act for the city, which is `city:office`.
      example: 'platform:01937f3c-0000-7000-8000-0000000000aa'
    TypePattern:
      type: string
      minLength: 1
      maxLength: 80
      pattern: '^(\*|[a-z]+\.\*|[a-z]+\.[a-z_]+\.v[1-9][0-9]*)$'
      description: An event type, a family (`order.*`) or all types (`*`). Wildcards also match types added later.
      example: order.*
    EventType:
      type: object
      required: [type, toldTo]
      properties:
        type: {type: string, description: 'Event type, such as `order.accepted.v1`.'}
        toldTo:
          type: array
          description: Kinds of parties that can receive the event when it concerns them.
          items: {type: string}
    EventTypeList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The public event types.
          items: {$ref: '#/components/schemas/EventType'}
    Event:
      type: object
      description: A CloudEvent, without the fields that the receiving party may not see.
      required: [specversion, id, type, source, subject, sequence, time, datacontenttype, data]
      properties:
        specversion: {type: string, enum: ['1.0'], description: Version of the CloudEvents specification.}
        id: {type: string, format: uuid, description: 'Event ID, identical in every delivery. Use it to detect duplicates.'}
        type: {type: string, description: 'Event type, such as `order.accepted.v1`.'}
        source: {type: string, description: The service that published the event.}
        subject: {type: string, format: uuid, description: 'ID of the order, delivery or endpoint that the event is about.'}
        sequence: {type: integer, format: int64, minimum: 1, description: 'Sequence number per source and subject. Events may arrive in any order, so use it to order them.'}
        time: {type: string, format: date-time, description: Time at which the event occurred.}
        datacontenttype: {type: string, enum: [application/json], description: Media type of `data`.}
        dataschema: {type: string, format: uri, description: URL of the JSON Schema of `data`. It needs no authentication.}
        data: {type: object, additionalProperties: true, description: 'The event payload, in the schema of its type.'}
        actor: {type: string, description: 'The role, never the person, whose action caused the event: `resident`, `agent`, `platform`, `chain`, `store`, `fleet`, `courier`, `keeper`, `worker`, `crew`, `plant`, `device` or `operator`, or `system` for a deadline, a rule or a provider. More may be added. Absent if it is unknown, as in events of earlier releases.'}
        test: {type: boolean, description: 'Present, and true, only if the event belongs to a test order.'}
        reference: {type: string, description: "The `reference` with which the receiving platform placed the order. Present in the events of that order, its delivery and its locker cell, and for no other party."}
    EventPage:
      type: object
      required: [items, nextCursor, more]
      properties:
        items:
          type: array
          description: The events on this page.
          items: {$ref: '#/components/schemas/Event'}
        nextCursor: {type: string, description: 'Cursor for the next request, which can be sent now or later.'}
        more: {type: boolean, description: More events may already be available.}
    EndpointState:
      type: string
      description: >-
        State of an endpoint. It becomes `disabled` when it responds with 410 or fails continuously for four days, and
        must then be resumed.
      enum: [active, paused, disabled]
    NewEndpoint:
      type: object
      additionalProperties: false
      required: [url, types]
      properties:
        party: {$ref: '#/components/schemas/Party', description: The party whose events the endpoint receives. Required if the caller acts for several parties.}
        url: {type: string, minLength: 1, maxLength: 2048, description: The HTTPS URL that receives the events.}
        types:
          type: array
          description: Event types that the endpoint receives.
          minItems: 1
          maxItems: 50
          items: {$ref: '#/components/schemas/TypePattern'}
        description: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: 'A note on the endpoint, for its owner''s use.'}
    EndpointEdit:
      type: object
      additionalProperties: false
      required: [url, types]
      properties:
        url: {type: string, minLength: 1, maxLength: 2048, description: The HTTPS URL that receives the events.}
        types:
          type: array
          description: Event types that the endpoint receives.
          minItems: 1
          maxItems: 50
          items: {$ref: '#/components/schemas/TypePattern'}
        description: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F\x7F]*[^\s\x00-\x1F\x7F][^\x00-\x1F\x7F]*$', description: 'A note on the endpoint, for its owner''s use.'}
    Endpoint:
      type: object
      required: [endpointId, party, url, types, state, createdAt, changedAt, secrets]
      properties:
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        party: {$ref: '#/components/schemas/Party'}
        url: {type: string, description: The URL as submitted. An internationalised host name is in its ASCII (Punycode) form.}
        types:
          type: array
          description: Event types that the endpoint receives.
          items: {$ref: '#/components/schemas/TypePattern'}
        description: {type: string, description: 'A note on the endpoint, for its owner''s use.'}
        state: {$ref: '#/components/schemas/EndpointState'}
        disabled: {$ref: '#/components/schemas/Disabled', description: Why and when the endpoint was disabled. Present only in state `disabled`.}
        failingSince: {type: string, format: date-time, description: Time since which every attempt has failed.}
        createdAt: {type: string, format: date-time, description: Time at which the endpoint was created.}
        changedAt: {type: string, format: date-time, description: Time at which the endpoint last changed.}
        secrets:
          type: array
          description: Metadata of the currently valid signing secrets, without their values.
          items: {$ref: '#/components/schemas/SecretState'}
    Disabled:
      type: object
      required: [reason, at]
      properties:
        reason: {type: string, enum: [gone, failing], description: Why the endpoint was disabled. `gone` means that it responded with 410.}
        at: {type: string, format: date-time, description: Time at which the endpoint was disabled.}
    SecretState:
      type: object
      required: [number, createdAt]
      properties:
        number: {type: integer, format: int32, minimum: 1, description: Serial number of the secret for this endpoint.}
        createdAt: {type: string, format: date-time, description: Time at which the secret was created.}
        endsAt: {type: string, format: date-time, description: Expiry time of a replaced secret. Absent for the current secret.}
    EndpointWithSecret:
      type: object
      required: [endpoint, secret]
      properties:
        endpoint: {$ref: '#/components/schemas/Endpoint', description: The new endpoint.}
        secret: {type: string, description: 'The signing secret in Standard Webhooks format: `whsec_` followed by base64.'}
    EndpointPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The endpoints on this page.
          items: {$ref: '#/components/schemas/Endpoint'}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    Rotation:
      type: object
      additionalProperties: false
      properties:
        overlapSeconds: {type: integer, format: int32, minimum: 0, maximum: 604800, default: 86400, description: 'Time for which deliveries are also signed with the previous secrets, in seconds. Default: 86400 (24 hours).'}
    RotatedSecret:
      type: object
      required: [endpointId, number, secret, formerEndAt]
      properties:
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        number: {type: integer, format: int32, minimum: 1, description: Serial number of the secret for this endpoint.}
        secret: {type: string, description: 'The new signing secret in Standard Webhooks format: `whsec_` followed by base64.'}
        formerEndAt: {type: string, format: date-time, description: Time at which the previous secrets expire.}
    EndpointTest:
      type: object
      required: [endpointId, eventId]
      properties:
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        eventId: {type: string, format: uuid, description: 'ID of the test event, also sent as the `webhook-id` header.'}
    ResendRequest:
      type: object
      additionalProperties: false
      required: [from, until]
      properties:
        from: {type: string, format: date-time, description: 'Start of the time range, inclusive.'}
        until: {type: string, format: date-time, description: 'End of the time range, exclusive.'}
        types:
          type: array
          description: 'Resend only these event types. Default: all of the endpoint''s types.'
          maxItems: 50
          items: {$ref: '#/components/schemas/TypePattern'}
        subject: {type: string, format: uuid, description: 'Resend only events with this subject. Default: all subjects.'}
        include: {type: string, enum: [undelivered, all], default: undelivered, description: '`undelivered` resends only events that the endpoint has not acknowledged, and `all` every event. Default: `undelivered`.'}
    Resend:
      type: object
      required: [endpointId, queued]
      properties:
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        queued: {type: integer, format: int32, minimum: 0, description: Number of events queued.}
        lastAt: {type: string, format: date-time, description: Time at which the last queued event will be sent. Absent if no events were queued.}
    DeliveryRecordState:
      type: string
      description: >-
        State of a delivery. `pending`: waiting for its first attempt or a retry. `failed`: retries stopped after 72
        hours.
      enum: [pending, delivered, failed]
    EventHead:
      type: object
      required: [id, type, subject, sequence, time]
      properties:
        id: {type: string, format: uuid, description: 'Event ID, also sent as the `webhook-id` header.'}
        type: {type: string, description: 'Event type, such as `order.accepted.v1`.'}
        subject: {type: string, format: uuid, description: ID of the resource that the event is about.}
        sequence: {type: integer, format: int64, minimum: 1, description: Sequence number per source and subject.}
        time: {type: string, format: date-time, description: Time at which the event occurred.}
    Attempt:
      type: object
      description: One HTTP request to the endpoint. The response body is not stored.
      required: [number, at, outcome, latencyMillis]
      properties:
        number: {type: integer, format: int32, minimum: 1, description: 'Number of the attempt, counted from 1.'}
        at: {type: string, format: date-time, description: Time of the attempt.}
        outcome: {$ref: '#/components/schemas/AttemptOutcome'}
        status: {type: integer, format: int32, minimum: 100, maximum: 999, description: HTTP status of the response. Absent if there was no response.}
        latencyMillis: {type: integer, format: int32, minimum: 0, description: 'Duration of the attempt, in milliseconds.'}
    AttemptOutcome:
      type: string
      description: >-
        Result of an attempt. `delivered`: 2xx. `gone`: 410. `throttled`: 429 or 503. `redirect`: 3xx, which is not
        followed. `status`: any other status. `unknown_host`: the host name does not resolve. `address_not_allowed`: the
        host name resolves to a private address. `connect_failed`, `connect_timeout`, `tls_failed`: no connection was
        established. `timeout`: the response timed out. `connection_lost`: the connection was interrupted.
        `protocol_error`: the response is not valid HTTP.
      enum: [delivered, gone, throttled, redirect, status, unknown_host, address_not_allowed, connect_failed, connect_timeout, tls_failed, timeout, connection_lost, protocol_error]
    DeliveryRecord:
      type: object
      required: [deliveryId, endpointId, party, event, state, attempts, createdAt]
      properties:
        deliveryId: {type: string, format: uuid, description: ID of the webhook delivery.}
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        party: {$ref: '#/components/schemas/Party'}
        event: {$ref: '#/components/schemas/EventHead', description: 'The event that is delivered, without its payload.'}
        state: {$ref: '#/components/schemas/DeliveryRecordState'}
        attempts: {type: integer, format: int32, minimum: 0, description: Number of attempts so far.}
        createdAt: {type: string, format: date-time, description: Time at which the delivery was queued.}
        nextAttemptAt: {type: string, format: date-time, description: Time of the next attempt of a pending delivery. No attempt is made while the endpoint is paused or disabled.}
        endedAt: {type: string, format: date-time, description: Time at which the delivery succeeded or failed permanently.}
        lastAttempt: {$ref: '#/components/schemas/Attempt', description: The latest attempt. Absent before the first one.}
    DeliveryRecordWithAttempts:
      type: object
      required: [deliveryId, endpointId, party, event, state, attempts, createdAt, attemptLog]
      properties:
        deliveryId: {type: string, format: uuid, description: ID of the webhook delivery.}
        endpointId: {type: string, format: uuid, description: ID of the endpoint.}
        party: {$ref: '#/components/schemas/Party'}
        event: {$ref: '#/components/schemas/EventHead', description: 'The event that is delivered, without its payload.'}
        state: {$ref: '#/components/schemas/DeliveryRecordState'}
        attempts: {type: integer, format: int32, minimum: 0, description: Number of attempts so far.}
        createdAt: {type: string, format: date-time, description: Time at which the delivery was queued.}
        nextAttemptAt: {type: string, format: date-time, description: Time of the next attempt of a pending delivery. No attempt is made while the endpoint is paused or disabled.}
        endedAt: {type: string, format: date-time, description: Time at which the delivery succeeded or failed permanently.}
        lastAttempt: {$ref: '#/components/schemas/Attempt', description: The latest attempt. Absent before the first one.}
        attemptLog:
          type: array
          description: At most the last 100 attempts, newest first.
          items: {$ref: '#/components/schemas/Attempt'}
    DeliveryRecordPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The deliveries on this page.
          items: {$ref: '#/components/schemas/DeliveryRecord'}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    AlertedParty:
      type: string
      maxLength: 45
      pattern: '^(store|facility|courier):[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$'
      description: A store, facility or courier, written as its kind and ID.
      example: 'store:01937f3c-0000-7000-8000-000000000002'
    AlertChannelName:
      type: string
      description: >-
        `sms` goes to a store's own phone number, and only for an order that is about to be lost. `webhook` is an
        endpoint that subscribes to the party's new orders, requests or offers.
      enum: [push, wechat, sms, email, printer, webhook]
    AlertChannelList:
      type: object
      required: [reachable, items]
      properties:
        reachable: {type: boolean, description: Whether a channel other than `sms` is `ready`.}
        items:
          type: array
          description: One entry for each channel.
          items: {$ref: '#/components/schemas/AlertChannel'}
    AlertChannel:
      type: object
      required: [channel, state]
      properties:
        channel: {$ref: '#/components/schemas/AlertChannelName'}
        state: {type: string, enum: [ready, failing, turned_off, not_set_up], description: "The best state among the party's members. `failing`: the last alert or test failed. `not_set_up`: there is no address, mobile number or device."}
    NewTestAlert:
      type: object
      additionalProperties: false
      required: [party]
      properties:
        party: {$ref: '#/components/schemas/AlertedParty'}
    TestAlert:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: One entry for each address or device. Empty if there is none.
          items: {$ref: '#/components/schemas/TestAlertResult'}
        ticketId: {type: string, format: uuid, description: 'The test page, whose progress `getPrinter` returns. Absent without a printer.'}
    TestAlertResult:
      type: object
      required: [channel, outcome]
      properties:
        channel: {$ref: '#/components/schemas/AlertChannelName'}
        recipient: {type: string, description: The masked email address or phone number. Absent for other channels.}
        outcome: {type: string, enum: [sent, failed, limit_reached], description: "`sent`: the provider accepted the message. `limit_reached`: today's test SMS are used up."}
        error: {type: string, description: "The provider's error, without addresses. Present only for `failed`."}
    UnreachablePartyList:
      type: object
      required: [total, items]
      properties:
        total: {type: integer, format: int32, description: The number of stores or facilities that no channel reaches.}
        items:
          type: array
          description: The first 200 of them.
          items: {$ref: '#/components/schemas/UnreachableParty'}
    UnreachableParty:
      type: object
      required: [id, name]
      properties:
        id: {type: string, format: uuid, description: The ID of the store or facility.}
        name: {type: string, description: Its name.}
        secondName: {type: string, description: The name in a second language.}
        phone: {type: string, description: Its public phone number in E.164.}
    StorePrinterEdit:
      type: object
      additionalProperties: false
      required: [machineCode, paperWidth]
      properties:
        machineCode: {type: string, minLength: 1, maxLength: 32, pattern: '^[A-Za-z0-9]+$', description: "The number on the printer's label (终端号)."}
        key: {type: string, minLength: 1, maxLength: 64, format: password, description: "The key on the printer's label (密钥). It is not stored. Required unless the store already has this printer."}
        paperWidth: {type: integer, format: int32, minimum: 58, maximum: 80, description: 'The width of the paper in millimetres: 58 or 80. Any width below 80 is laid out as 58.'}
        language: {type: string, maxLength: 3, pattern: '^[a-z]{2,3}$', description: "The language of the tickets, in ISO 639. Default: the city's first language."}
    StorePrinter:
      type: object
      required: [available, tickets]
      properties:
        available: {type: boolean, description: Whether the city has an account for cloud printers.}
        machineCode: {type: string, description: The printer's number. Absent if the store has no printer.}
        paperWidth: {type: integer, format: int32, description: The width of the paper in millimetres.}
        language: {type: string, description: The language of the tickets.}
        problem: {type: string, enum: [offline, out_of_paper, refused, unknown], description: 'Why the last ticket did not print in time. `refused`: the provider returned an error. Absent once a ticket has printed.'}
        problemDetail: {type: string, description: "The provider's own description of a `refused` problem."}
        lastPrintedAt: {type: string, format: date-time, description: When the provider last confirmed a ticket. Absent until then.}
        tickets:
          type: array
          description: The 20 latest tickets of the last two days, newest first.
          items: {$ref: '#/components/schemas/PrinterTicket'}
    NewPrinterTicket:
      type: object
      additionalProperties: false
      properties:
        orderId: {type: string, format: uuid, description: 'The order to print. Default: a test page.'}
    ConnectionReview:
      type: object
      required: [storeId, since, urls]
      properties:
        storeId: {type: string, format: uuid, description: The store.}
        since: {type: string, format: date-time, description: The earliest time at which one of the connections is known to have existed.}
        urls: {type: array, items: {type: string}, description: The URLs of the webhook endpoints.}
        machineCode: {type: string, description: The number of the cloud printer. Absent if none needs a review.}
    ConnectionReviewList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ConnectionReview'}, description: The stores.}
    ConnectionDecision:
      type: object
      additionalProperties: false
      required: [keep]
      properties:
        keep: {type: boolean, description: "True if the connections are the present owner's. False removes them."}
    PrinterTicket:
      type: object
      required: [ticketId, kind, state]
      properties:
        ticketId: {type: string, format: uuid, description: The ID of the ticket.}
        kind: {type: string, enum: [offered, accepted, changed_to_pickup, cancelled, copy, test], description: What the ticket reports.}
        state: {type: string, enum: [waiting, late, printed, dropped], description: '`late`: still waiting after 60 seconds, or a test page after 10. `dropped`: it was not needed, or became outdated before it printed.'}
        orderId: {type: string, format: uuid, description: The order. Absent for a test page.}
        number: {type: integer, format: int32, description: "The order's short number, once it is known."}
    NotificationChannel:
      type: string
      description: >-
        A way to reach a person. `push` goes to every subscribed browser. Beside it, the first of `wechat`, `sms` and
        `email` that works is used.
      enum: [push, wechat, sms, email]
    AnnouncementAudience:
      type: string
      description: A role. Announcements for `resident` are public.
      enum: [resident, store, courier, keeper, crew]

    AnnouncementChannel:
      type: string
      description: A way to send an announcement. They are tried in this order.
      enum: [push, wechat, email]

    AnnouncementText:
      type: object
      additionalProperties: false
      required: [language, title, text]
      properties:
        language: {type: string, maxLength: 2, pattern: '^[a-z]{2}$', description: The ISO 639-1 code of the language.}
        title: {type: string, minLength: 1, maxLength: 80, pattern: '^[^\x00-\x1F\x7F]*$', description: 'The heading, and the subject of the email.'}
        text: {type: string, minLength: 1, maxLength: 1000, pattern: '^[^\x00-\x08\x0B\x0C\x0E-\x1F\x7F]*$', description: Plain text with line breaks. Markup is shown as typed.}

    AnnouncementEdit:
      type: object
      additionalProperties: false
      required: [audiences, texts, endsAt]
      properties:
        audiences:
          type: array
          minItems: 1
          maxItems: 5
          description: The roles whose users it is for.
          items: {$ref: '#/components/schemas/AnnouncementAudience'}
        channels:
          type: array
          maxItems: 3
          description: 'The channels on which it may be sent. Default: none, so it is only shown.'
          items: {$ref: '#/components/schemas/AnnouncementChannel'}
        texts:
          type: array
          minItems: 1
          maxItems: 20
          description: Its text, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/AnnouncementText'}
        startsAt: {type: string, format: date-time, description: 'When it is first shown and sent. Default: now.'}
        endsAt: {type: string, format: date-time, description: When it is no longer shown or sent.}
        emergency: {type: boolean, description: 'Whether it reports a service outage or a disaster. WeChat forbids other announcements, so without this the channel `wechat` is dropped. Default: false.'}

    Announcement:
      type: object
      required: [announcementId, version, audiences, channels, texts, startsAt, endsAt, sending, sent, failed]
      properties:
        announcementId: {type: string, format: uuid, description: The announcement.}
        version: {type: integer, format: int32, description: 'Counts its changes, from 1.'}
        audiences:
          type: array
          description: The roles whose users it is for.
          items: {$ref: '#/components/schemas/AnnouncementAudience'}
        channels:
          type: array
          description: The channels on which it may be sent.
          items: {$ref: '#/components/schemas/AnnouncementChannel'}
        texts:
          type: array
          description: Its text, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/AnnouncementText'}
        startsAt: {type: string, format: date-time, description: When it is first shown and sent.}
        endsAt: {type: string, format: date-time, description: When it is no longer shown or sent.}
        emergency: {type: boolean, description: True if it reports a service outage or a disaster. Otherwise absent.}
        sending: {type: boolean, description: Whether it is still to be sent to some people.}
        sent: {type: integer, format: int32, description: The number of people for whom a provider accepted it.}
        failed: {type: integer, format: int32, description: 'The number of people for whom sending failed or has an unknown outcome. It is updated after each pass through the audience.'}

    AnnouncementPage:
      type: object
      required: [items, availableChannels]
      properties:
        items:
          type: array
          description: The announcements of this page.
          items: {$ref: '#/components/schemas/Announcement'}
        availableChannels:
          type: array
          description: The channels on which the city can send announcements.
          items: {$ref: '#/components/schemas/AnnouncementChannel'}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
        emailsPerDay: {type: integer, format: int32, description: The most emails that all announcements together send in 24 hours. Emergencies are counted apart.}

    CurrentAnnouncement:
      type: object
      required: [announcementId, version, audiences, texts]
      properties:
        announcementId: {type: string, format: uuid, description: The announcement.}
        version: {type: integer, format: int32, description: 'Counts its changes, from 1.'}
        audiences:
          type: array
          description: The roles whose users it is for.
          items: {$ref: '#/components/schemas/AnnouncementAudience'}
        texts:
          type: array
          description: Its text, once for each language. Readers of other languages get the first.
          items: {$ref: '#/components/schemas/AnnouncementText'}

    CurrentAnnouncements:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The 20 that started last, newest first.
          items: {$ref: '#/components/schemas/CurrentAnnouncement'}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}

    NotificationPreferences:
      type: object
      required: [available, disabled]
      properties:
        available:
          type: array
          description: The channels that the operator has configured. Empty if the city sends no notifications.
          items: {$ref: '#/components/schemas/NotificationChannel'}
        disabled:
          type: array
          description: 'The channels that the user has turned off. Default: none.'
          items: {$ref: '#/components/schemas/NotificationChannel'}
        pushKey: {type: string, description: 'The `applicationServerKey` for `PushManager.subscribe`, in base64url. Absent if Web Push is not configured.'}
        announcementsOff: {type: boolean, description: 'True if the user does not want announcements by push, WeChat or email. Otherwise absent.'}
    NotificationPreferencesEdit:
      type: object
      additionalProperties: false
      required: [disabled]
      properties:
        disabled:
          type: array
          maxItems: 4
          description: The channels to turn off. All others are turned on.
          items: {$ref: '#/components/schemas/NotificationChannel'}
        announcementsOff: {type: boolean, description: 'Whether to stop sending announcements to the user. The web apps still show them. Default: unchanged.'}
    NotifiedApp:
      type: string
      description: The web app whose notifications the browser receives.
      enum: [resident, store, courier, keeper]
    NewPushSubscription:
      type: object
      additionalProperties: false
      required: [app, endpoint, p256dh, auth, language]
      properties:
        app: {$ref: '#/components/schemas/NotifiedApp'}
        endpoint: {type: string, minLength: 1, maxLength: 2048, description: The URL at the browser's push service.}
        p256dh: {type: string, maxLength: 88, pattern: '^[A-Za-z0-9_=-]{1,88}$', description: "The browser's public key, in base64url."}
        auth: {type: string, maxLength: 24, pattern: '^[A-Za-z0-9_=-]{1,24}$', description: "The browser's authentication secret, in base64url."}
        language: {type: string, maxLength: 2, pattern: '^[a-z]{2}$', description: 'ISO 639-1 code of the language of the messages. Any other than `en`, `zh` and `pt` gets English.'}
    PushSubscription:
      type: object
      required: [subscriptionId, userId]
      properties:
        subscriptionId: {type: string, format: uuid, description: ID of the push subscription.}
        userId: {type: string, description: "The user who receives messages through it, as in the token's `sub`."}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
