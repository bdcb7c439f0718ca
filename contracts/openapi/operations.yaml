openapi: 3.1.0
info:
  title: Yike operations
  version: 1.0.0
  summary: The operator API of every service that consumes events.
  description: |
    Each service serves these paths under its own name, for example `order-service`. The gateway routes each request to
    that service.

    An event is stored as a **dead letter**, with its error, if it still fails after a limited number of retries or if
    the preceding event never arrives. A dead letter does not block other events. An operator can fix the cause and
    **replay** it, or **discard** it with a reason. A replay processes the event as if it had just been delivered, and
    takes effect once even if the request is repeated. If the event fails again, it becomes a new dead letter.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: DeadLetters
    description: Events that a service could not apply.
  - name: InterruptedJobs
    description: Background jobs that were running when a process ended.
  - name: ServiceSetup
    description: The settings and texts from which the operator's page makes a privacy notice and a language file.
  - name: Attention
    description: Counts of what waits for an operator.
  - name: ImportJobs
    description: The progress of the caller's imports.
paths:
  /v1/services/{service}/dead-letters:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [DeadLetters]
      operationId: listDeadLetters
      summary: List dead letters
      description: Role `operator`. Newest first.
      parameters:
        - name: state
          in: query
          description: Only dead letters in this state. By default, all states.
          schema: {$ref: '#/components/schemas/DeadLetterState'}
        - {$ref: '#/components/parameters/EventType'}
        - {$ref: '#/components/parameters/Subject'}
        - {$ref: '#/components/parameters/DiedFrom'}
        - {$ref: '#/components/parameters/DiedUntil'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of dead letters.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetterPage'}
              examples:
                page:
                  value:
                    items:
                      - {deadLetterId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01, service: order-service, state: open, eventId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02, type: delivery.delivered.v1, subject: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e03, error: 'java.lang.IllegalStateException: no such order', diedAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/dead-letter-replays:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    post:
      tags: [DeadLetters]
      operationId: replayDeadLetters
      summary: Replay matching dead letters
      description: >-
        Role `operator`. Replays up to `limit` matching open dead letters, oldest first, in one transaction. A repeated
        request replays those that are open at that time. Messages that are not valid events cannot be replayed and
        stay open.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Selection'}
            example: {type: delivery.delivered.v1, diedFrom: '2026-11-23T10:00:00Z', limit: 100}
      responses:
        '200':
          description: The replayed dead letters, and the number of matching ones that are still open.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Replays'}
              example: {replayed: [01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01], left: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/dead-letters/{deadLetterId}:
    parameters:
      - {$ref: '#/components/parameters/Service'}
      - {$ref: '#/components/parameters/DeadLetterId'}
    get:
      tags: [DeadLetters]
      operationId: getDeadLetter
      summary: Get a dead letter with its message
      description: Role `operator`.
      responses:
        '200':
          description: The dead letter.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetter'}
              examples:
                open: {$ref: '#/components/examples/Open'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/dead-letters/{deadLetterId}/replay:
    parameters:
      - {$ref: '#/components/parameters/Service'}
      - {$ref: '#/components/parameters/DeadLetterId'}
    post:
      tags: [DeadLetters]
      operationId: replayDeadLetter
      summary: Replay a dead letter
      description: Role `operator`. If the dead letter was already replayed, the request has no effect and returns the same response.
      responses:
        '200':
          description: The dead letter is replayed. Its event is queued for processing.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetter'}
              examples:
                replayed: {$ref: '#/components/examples/Replayed'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Decided'}
        '422': {$ref: '#/components/responses/Unreadable'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/dead-letters/{deadLetterId}/discard:
    parameters:
      - {$ref: '#/components/parameters/Service'}
      - {$ref: '#/components/parameters/DeadLetterId'}
    post:
      tags: [DeadLetters]
      operationId: discardDeadLetter
      summary: Discard a dead letter
      description: Role `operator`. The event is not applied. If the dead letter was already discarded, the request returns the same response, with the original reason.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Discard'}
            example: {reason: The order was fixed manually}
      responses:
        '200':
          description: The dead letter is discarded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeadLetter'}
              examples:
                discarded: {$ref: '#/components/examples/Discarded'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Decided'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/privacy-settings:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [ServiceSetup]
      operationId: getPrivacySettings
      summary: Get the settings that a privacy notice must name
      description: >-
        Role `operator`. The retention periods and external providers that this instance runs with.
      responses:
        '200':
          description: The settings.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PrivacySettings'}
              example: {retention: [{setting: yike.order.keeps-contacts, seconds: 2592000}], providers: [{setting: yike.places.provider, value: amap}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/texts:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [ServiceSetup]
      operationId: listBuiltInTexts
      x-complete: true
      summary: List the texts that a language file can replace
      description: >-
        Role `operator`. identity-service has the texts of the login pages and verification emails, and webhook-service
        those of notifications. The other services have none.
      parameters:
        - name: language
          in: query
          description: 'The ISO 639-1 code of the language. English is returned for a language that is not built in. Default: `en`.'
          schema: {type: string, maxLength: 2, pattern: '^[a-z]{2}$', default: en}
      responses:
        '200':
          description: The texts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BuiltInTexts'}
              example: {items: [{key: notification.store.offer_made.title, text: New order}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/interrupted-jobs:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [InterruptedJobs]
      operationId: listInterruptedJobs
      x-complete: true
      summary: List interrupted background jobs
      description: Role `operator`. A job is listed until one of its runs ends.
      responses:
        '200':
          description: The jobs.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InterruptedJobList'}
              example: {items: [{service: recycling-service, kind: plan-routes, interruptions: 2, aliveAt: '2026-11-23T10:00:00Z', retryAt: '2026-11-23T10:04:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/interrupted-jobs/{kind}/retry:
    parameters:
      - {$ref: '#/components/parameters/Service'}
      - name: kind
        in: path
        required: true
        description: The job's `kind`.
        schema: {type: string, maxLength: 64, pattern: '^[a-z][a-z-]*$'}
        example: plan-routes
    post:
      tags: [InterruptedJobs]
      operationId: retryInterruptedJob
      summary: Retry an interrupted job now
      description: Role `operator`. The request has no effect if no job of this kind is waiting.
      responses:
        '204': {description: The job starts within a few seconds.}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/attention:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [Attention]
      operationId: listAttentionCounts
      x-complete: true
      summary: Count what waits for an operator
      description: Internal, role `service`. webhook-service writes the operators' digest from these counts.
      responses:
        '200':
          description: The kinds of which at least one thing waits.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AttentionCounts'}
              example: {items: [{kind: refund_claim, count: 2, newestAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/OtherService'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/services/{service}/import-jobs/{key}:
    parameters:
      - {$ref: '#/components/parameters/Service'}
    get:
      tags: [ImportJobs]
      operationId: getImportJob
      summary: Get the progress of an import
      description: Any import of a list that is sent with an `Idempotency-Key` is a job of its caller, in the service that has the route. It goes on if the connection is lost, and can be read for a day. An import that has not arrived, or that was refused, has no job.
      parameters:
        - {name: key, in: path, required: true, description: The `Idempotency-Key` of the import., schema: {type: string, maxLength: 128, pattern: '^[\x21-\x7E]+$'}, example: 7c4a8d09-ca37-4e6b-9a55-0d6c1a2f0b11}
      responses:
        '200':
          description: The job.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportJob'}
              example: {state: running, done: 1200, total: 5000, summary: {}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
  parameters:
    Service:
      name: service
      in: path
      required: true
      description: Name of the consuming service.
      schema: {type: string, maxLength: 64, pattern: '^[a-z][a-z-]*$'}
      example: order-service
    DeadLetterId:
      name: deadLetterId
      in: path
      required: true
      description: Id of the dead letter.
      schema: {type: string, format: uuid}
      example: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01
    EventType:
      name: type
      in: query
      description: Only events of this type.
      schema: {type: string, maxLength: 100, pattern: '^[a-z0-9_.]+$'}
    Subject:
      name: subject
      in: query
      description: Only events about the aggregate with this id.
      schema: {type: string, maxLength: 200, pattern: '^[\x21-\x7E]+$'}
    DiedFrom:
      name: diedFrom
      in: query
      description: Only dead letters created at or after this time.
      schema: {type: string, format: date-time}
    DiedUntil:
      name: diedUntil
      in: query
      description: Only dead letters created before this time.
      schema: {type: string, format: date-time}
  responses:
    OtherService:
      description: The service in the path is not the one that received the request (`not_found`).
      content:
        application/problem+json:
          schema: {$ref: 'common.yaml#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:not_found', title: The resource was not found, status: 404, code: not_found}
    Decided:
      description: The dead letter was already discarded and cannot be replayed, or the reverse (`dead_letter_discarded`, `dead_letter_replayed`).
      content:
        application/problem+json:
          schema: {$ref: 'common.yaml#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:dead_letter_discarded', title: The dead letter is discarded, status: 409, code: dead_letter_discarded}
    Unreadable:
      description: The message is not a valid event and cannot be replayed (`dead_letter_unreadable`).
      content:
        application/problem+json:
          schema: {$ref: 'common.yaml#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:dead_letter_unreadable', title: The message is not a valid event, status: 422, code: dead_letter_unreadable}
  schemas:
    InterruptedJobList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: One entry for each kind.
          items: {$ref: '#/components/schemas/InterruptedJob'}
    InterruptedJob:
      type: object
      required: [service, kind, interruptions, aliveAt]
      properties:
        service: {type: string, description: The service that runs the job.}
        kind: {type: string, description: 'The name of the job, such as `plan-routes`.'}
        interruptions: {type: integer, format: int32, description: How many of its runs in a row never ended.}
        aliveAt: {type: string, format: date-time, description: When it was last known to be running.}
        retryAt: {type: string, format: date-time, description: When it runs again. Absent while it is running.}
    AttentionCounts:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: One entry for each kind.
          items: {$ref: '#/components/schemas/AttentionCount'}
    AttentionCount:
      type: object
      required: [kind, count, newestAt]
      properties:
        kind: {type: string, description: 'What waits, such as `refund_claim` or `dead_letter`. Later releases add kinds.'}
        count: {type: integer, format: int64, description: How many wait.}
        newestAt: {type: string, format: date-time, description: Since when the newest one waits.}
    PrivacySettings:
      type: object
      required: [retention, providers]
      properties:
        retention:
          type: array
          description: The retention periods.
          items: {$ref: '#/components/schemas/RetentionSetting'}
        providers:
          type: array
          description: The external providers that are configured.
          items: {$ref: '#/components/schemas/ProviderSetting'}
    RetentionSetting:
      type: object
      required: [setting, seconds]
      properties:
        setting: {type: string, description: The name of the property.}
        seconds: {type: integer, format: int64, description: How long the data is kept.}
    ProviderSetting:
      type: object
      required: [setting, value]
      properties:
        setting: {type: string, description: The name of the property.}
        value: {type: string, description: "The property's value. Of a URL, only the host name."}
    BuiltInTexts:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The texts.
          items: {$ref: '#/components/schemas/BuiltInText'}
    BuiltInText:
      type: object
      required: [key, text]
      properties:
        key: {type: string, description: The key in a language file.}
        text: {type: string, description: 'The text. A name in braces, such as `{time}`, is replaced by a value.'}
    DeadLetterState:
      type: string
      description: >-
        `open`: awaiting a decision. `replayed`: the event was processed again. `discarded`: the event was dropped.
      enum: [open, replayed, discarded]
    DeadLetterSummary:
      type: object
      required: [deadLetterId, service, state, error, diedAt]
      properties:
        deadLetterId: {type: string, format: uuid, description: Id of the dead letter.}
        service: {type: string, description: Name of the consuming service.}
        state: {$ref: '#/components/schemas/DeadLetterState'}
        eventId: {type: string, format: uuid, description: Absent if the message is not a valid event.}
        type: {type: string, description: The event type.}
        subject: {type: string, description: Id of the aggregate that the event is about.}
        error: {type: string, description: The error of the last attempt.}
        diedAt: {type: string, format: date-time, description: When the message became a dead letter.}
    DeadLetterPage:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: The dead letters on this page.
          items: {$ref: '#/components/schemas/DeadLetterSummary'}
        nextCursor: {type: string, description: Cursor of the next page. Absent on the last page.}
    DeadLetter:
      type: object
      required: [deadLetterId, service, state, error, diedAt, message]
      properties:
        deadLetterId: {type: string, format: uuid, description: Id of the dead letter.}
        service: {type: string, description: Name of the consuming service.}
        state: {$ref: '#/components/schemas/DeadLetterState'}
        eventId: {type: string, format: uuid, description: Absent if the message is not a valid event.}
        type: {type: string, description: The event type.}
        subject: {type: string, description: Id of the aggregate that the event is about.}
        error: {type: string, description: The error of the last attempt.}
        diedAt: {type: string, format: date-time, description: When the message became a dead letter.}
        message: {type: string, description: The message as received.}
        decidedAt: {type: string, format: date-time, description: When the dead letter was replayed or discarded.}
        decidedBy: {type: string, description: Subject of the operator's token.}
        reason: {type: string, description: Why the dead letter was discarded.}
    Discard:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 3, maxLength: 500, description: Why the dead letter is discarded.}
    Selection:
      type: object
      additionalProperties: false
      description: Selects open dead letters. Without filters, all of them match.
      properties:
        type: {type: string, maxLength: 100, pattern: '^[a-z0-9_.]+$', description: Only events of this type.}
        subject: {type: string, maxLength: 200, pattern: '^[\x21-\x7E]+$', description: Only events about the aggregate with this id.}
        diedFrom: {type: string, format: date-time, description: Only dead letters created at or after this time.}
        diedUntil: {type: string, format: date-time, description: Only dead letters created before this time.}
        limit: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 100, description: 'Maximum number of dead letters to replay. Default: 100.'}
    Replays:
      type: object
      required: [replayed, left]
      properties:
        replayed:
          type: array
          description: Ids of the replayed dead letters.
          items: {type: string, format: uuid}
        left: {type: integer, format: int64, description: Number of matching dead letters that are still open.}
    ImportJob:
      type: object
      required: [state, done, total]
      properties:
        state: {type: string, enum: [running, finished, stopped], description: '`stopped`: its process ended before it did. Send the import again; nothing is added twice.'}
        done: {type: integer, format: int64, description: 'The rows that it has dealt with, or the stores for a catalogue. Updated once a second while it runs.'}
        total: {type: integer, format: int64, description: The value that `done` will reach. 0 if that is unknown.}
        summary: {type: object, additionalProperties: true, description: "The fields of the import's response, without its lists and objects. Empty until it has finished."}
  examples:
    Open:
      value: {deadLetterId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01, service: order-service, state: open, eventId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02, type: delivery.delivered.v1, subject: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e03, error: 'java.lang.IllegalStateException: no such order', diedAt: '2026-11-23T10:00:00Z', message: '{"specversion":"1.0"}'}
    Replayed:
      value: {deadLetterId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01, service: order-service, state: replayed, eventId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02, type: delivery.delivered.v1, subject: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e03, error: 'java.lang.IllegalStateException: no such order', diedAt: '2026-11-23T10:00:00Z', message: '{"specversion":"1.0"}', decidedAt: '2026-11-23T11:00:00Z', decidedBy: operator}
    Discarded:
      value: {deadLetterId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e01, service: order-service, state: discarded, eventId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e02, type: delivery.delivered.v1, subject: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2e03, error: 'java.lang.IllegalStateException: no such order', diedAt: '2026-11-23T10:00:00Z', message: '{"specversion":"1.0"}', decidedAt: '2026-11-23T11:00:00Z', decidedBy: operator, reason: The order was fixed manually}
