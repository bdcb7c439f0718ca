spring:
  application:
    name: recycling-service
  config:
    import: classpath:yike-kit.yaml
---
# A separate document, so that it overrides the imported file.
spring:
  flyway:
    locations: classpath:db/kit,classpath:db/payments,classpath:db/migration

server:
  port: ${YIKE_PORT:8086}

yike:
  secrets:
    "[YIKE_RECYCLING_DEVICE_SECRET]": ${yike.recycling.bridge.secret}
  secrets-if:
    "[yike.payments.kind=http]":
      "[YIKE_PAYMENT_PROVIDER_KEY]": ${yike.payments.provider.key}
  events:
    consumes:
      - credit.asked.v1
      - holidays.changed.v1
      - resident.erased.v1
      - takeback.asked.v1
      - takeback.withdrawn.v1
  security:
    public-paths:
      - /v1/open-data/*
      - /v1/sensor-networks/*/uplinks
      - /broker-auth/*
      - /v1/services/*/payment-notices/*
  http:
    body-limits:
      "[/v1/devices/*/readings]": 2MB
      "[/v1/recycling-imports/*]": 16MB
  routing-engine:
    kind: ${YIKE_ROUTING_ENGINE:}
    url: ${YIKE_ROUTING_ENGINE_URL:}
    walking-url: ${YIKE_ROUTING_ENGINE_WALKING_URL:}
    driving-url: ${YIKE_ROUTING_ENGINE_DRIVING_URL:}
    streets: ${YIKE_STREETS:}
  # With `none` or without a key, residents pay with credit or at the door. In production, `http` needs a key.
  payments:
    kind: ${YIKE_PAYMENT_PROVIDER:http}
    provider:
      url: ${YIKE_PAYMENT_PROVIDER_URL:http://127.0.0.1:8090}
      key: ${YIKE_PAYMENT_PROVIDER_KEY:}
    poll-every: 200ms
    lease: 30s
    at-once: 8
  checkout:
    ways: ${YIKE_CHECKOUT_WAYS:}
    seller: ${YIKE_CHECKOUT_SELLER:}
    payee: ${YIKE_CHECKOUT_PAYEE:}
    wechat-sub-merchant: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:}
    public-url: ${YIKE_PUBLIC_URL:${yike.security.issuer}}
  recycling:
    zone: ${yike.city.zone}
    currency: ${yike.city.currency}
    # Without it, the participation rate is not reported.
    households: ${YIKE_RECYCLING_HOUSEHOLDS:}
    telemetry:
      stale-after: 30m
      clock-off-at-least: 30s
      ahead-at-most: 2m
      oldest: 30d
      keep-for: 35d
    bridge:
      secret: ${YIKE_RECYCLING_DEVICE_SECRET:}
      exchange: ${yike.events.exchange:yike.events}.telemetry
      at-once: 500
      gather: 20ms
      consumers: 2
      longest-message: 2097152
    mqtt:
      url: ${YIKE_MQTT_URL:}
      queue: ${yike.events.exchange:yike.events}.sensors
    alarms:
      fire-celsius: 70
      tilt-degrees: 30
      silent-sensors: true
    drop-offs:
      code-lives: 10m
      open-for: 10m
      wrong-codes: 5
      locked-for: 10m
    collecting:
      every: 2s
      filling: 20
      full: 80
      look-ahead: 195m
      forecast-every: 30m
      visit-silent-after: 12h
      per-stop: 5m
      per-bin: 2m
      per-line: 5m
      unloading: 15m
      retry-after: 2h
      late-by: 30m
      correct-within: 30m
      reach-kilometres: 50
      reconsider-after: 5m
      plan-for: 2s
    fraud:
      heaviest: 30000
      most-per-day: 10
      most-grams-per-day: 100000
    pickups:
      hold: 10m
      lead: 2h
      farthest-slot: 90d
      most-items: 20
      most-under-way: 3
      remind-before: 24h
      keeps-addresses: 30d
      rules:
        amend-before: 24h
        free-before: 24h
        late-fee-percent: 50
        early-by: 15m
        report-for: 48h
        fetch-within: 72h
