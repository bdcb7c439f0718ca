spring:
  application:
    name: booking-service
  config:
    import: classpath:yike-kit.yaml
---
# A separate document, so that it overrides the imported file.
server:
  port: ${YIKE_PORT:8085}

spring:
  flyway:
    locations: classpath:db/kit,classpath:db/payments,classpath:db/migration

yike:
  secrets:
    "[YIKE_BOOKING_CODE_KEY]": ${yike.booking.access-codes.key}
  secrets-if:
    "[yike.payments.kind=http]":
      "[YIKE_PAYMENT_PROVIDER_KEY]": ${yike.payments.provider.key}
    "[yike.locks.kind=http]":
      "[YIKE_LOCK_PROVIDER_KEY]": ${yike.locks.key}
  events:
    consumes:
      - resident.erased.v1
      - cell.hold_requested.v1
      - cell.release_requested.v1
      - mandate.ended.v1
      - holidays.changed.v1
  security:
    public-paths:
      - /v1/calendar-feeds/*
      - /v1/markets
      - /v1/services/*/payment-notices/*
  http:
    body-limits:
      "[/v1/facilities/*/imports/*]": 8MB
  booking:
    access-codes:
      key: ${YIKE_BOOKING_CODE_KEY:}
    hold-for: 10m
    offer-for: 30m
    code-before: 15m
    hand-out-before: 1h
    overdue-for: 1h
    overdue-grace: 3d
    overdue-warning: 1d
    next-free: 3
    next-free-within: 14d
    currency: ${yike.city.currency}
    deposit-for: 72h
    refunds-within: 30d
    keeps-hand-overs: 180d
    keeps-visits: 30d
    wrong-codes: 5
    wrong-codes-within: 15m
    cells:
      drop-within: 2h
      longest-drop: 26h
      collect-within: 48h
      opens-again-within: ${YIKE_CELL_OPENS_AGAIN_WITHIN:5m}
      read-within: 2h
      remind-every: 24h
      reach-metres: 1000
      alternatives: 3
  # `none`, or without a key: there is no provider, and keepers take cash. In production `http` needs a key.
  payments:
    kind: ${YIKE_PAYMENT_PROVIDER:http}
    provider:
      url: ${YIKE_PAYMENT_PROVIDER_URL:http://127.0.0.1:8090}
      key: ${YIKE_PAYMENT_PROVIDER_KEY:}
    poll-every: 500ms
    lease: 30s
    at-once: 8
  checkout:
    ways: ${YIKE_CHECKOUT_WAYS:}
    seller: ${YIKE_CHECKOUT_SELLER:}
    payee: ${YIKE_CHECKOUT_PAYEE:}
    wechat-sub-merchant: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:}
    public-url: ${YIKE_PUBLIC_URL:${yike.security.issuer}}
  # `none`, or without a key: there is no lock provider. In production `http` needs a key.
  locks:
    kind: ${YIKE_LOCK_PROVIDER:http}
    url: ${YIKE_LOCK_PROVIDER_URL:http://127.0.0.1:8091}
    key: ${YIKE_LOCK_PROVIDER_KEY:}
    time-limit: 3s
    poll-every: 500ms
    lease: 30s
    doubt: 2m
    at-once: 8
    send-before: 24h
    ttlock:
      url: ${YIKE_TTLOCK_URL:https://api.sciener.com}
      client-id: ${YIKE_TTLOCK_CLIENT_ID:}
      client-secret: ${YIKE_TTLOCK_CLIENT_SECRET:}
      username: ${YIKE_TTLOCK_USERNAME:}
      password: ${YIKE_TTLOCK_PASSWORD:}
      time-limit: 12s
