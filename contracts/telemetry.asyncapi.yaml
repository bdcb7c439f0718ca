asyncapi: 3.0.0
info:
  title: Yike telemetry
  version: 1.0.0
  description: >-
    A fleet bridge publishes the readings of many devices over AMQP. The bridge has one broker account, which can only
    write to this exchange. Each message is one batch from one device and is signed with that device's key, so a bridge
    cannot impersonate a device. recycling-service processes it like a `reportReadings` request. Publish with
    `mandatory` and wait for the publisher confirm. A confirmed message stays in the queue until it is stored in the
    database. A duplicate message has no effect.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
defaultContentType: application/json
servers:
  broker:
    host: '{host}:{port}'
    protocol: amqp
    description: RabbitMQ or any other AMQP 0-9-1 broker.
    variables:
      host: {default: 127.0.0.1}
      port: {default: '5672'}
channels:
  Readings:
    address: readings
    description: The routing key is ignored.
    messages:
      ReadingBatch: {$ref: '#/components/messages/ReadingBatch'}
    bindings:
      amqp:
        is: routingKey
        exchange: {name: yike.events.telemetry, type: fanout, durable: true, autoDelete: false, vhost: /}
        bindingVersion: 0.3.0
operations:
  recyclingReceivesReadings:
    action: receive
    description: recycling-service consumes device readings.
    channel: {$ref: '#/channels/Readings'}
    tags: [{name: recycling-service}]
    bindings:
      amqp: {ack: true, bindingVersion: 0.3.0}
components:
  messages:
    ReadingBatch:
      name: readings
      title: A batch of readings from one device
      description: >-
        The body is the request body of `reportReadings`, at most 2 MiB. The `timestamp` property is the time at which
        the bridge received the batch. Its difference from `sentAt` is used to correct the device's clock. Without it,
        times are not corrected, because queueing delay cannot be distinguished from clock offset.
      contentType: application/json
      headers:
        type: object
        required: [device-id, signature]
        properties:
          device-id: {type: string, format: uuid, description: The device.}
          signature:
            type: string
            description: >-
              HMAC-SHA256 of the device ID (36 lower-case characters), a full stop and the body's bytes, with the key
              from `getSigningKey`. Encoded as base64url without padding.
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema: {$ref: './openapi/recycling-service.yaml#/components/schemas/ReadingBatch'}
      examples:
        - name: one
          headers: {device-id: 01937f3c-0000-7000-8000-00000000b201, signature: VqZ7S2z0kGqkQm8J9h7lq3nJwq1Yx3m6Qk5y0q7kq3E}
          payload: {sentAt: '2026-11-23T10:00:05Z', readings: [{measuredAt: '2026-11-23T10:00:00Z', fillPercent: 62.5, door: closed}]}
