spring:
  application:
    name: order-service
  config:
    import: classpath:yike-kit.yaml
---
# A separate document, so that it overrides the imported file.
spring:
  flyway:
    locations: classpath:db/kit,classpath:db/payments,classpath:db/tariff,classpath:db/migration

server:
  port: ${YIKE_PORT:8082}

yike:
  secrets-if:
    "[yike.payments.kind=http]":
      "[YIKE_PAYMENT_PROVIDER_KEY]": ${yike.payments.provider.key}
  events:
    consumes:
      - store.offer_extended.v1
      - store.pickup_held.v1
      - store.moved.v1
      - store.owner_left.v1
      - store.listed.v1
      - credit.answered.v1
      - takeback.answered.v1
      - store.offer_made.v1
      - store.offer_accepted.v1
      - store.offer_declined.v1
      - store.offer_expired.v1
      - store.routing_failed.v1
      - store.hours_changed.v1
      - store.order_ready.v1
      - store.bag_restocked.v1
      - store.counter_reserved.v1
      - delivery.created.v1
      - delivery.assigned.v1
      - delivery.unassigned.v1
      - delivery.at_pickup.v1
      - delivery.picked_up.v1
      - delivery.at_dropoff.v1
      - delivery.delivered.v1
      - delivery.returning.v1
      - delivery.retimed.v1
      - delivery.corrected.v1
      - delivery.returned.v1
      - delivery.cancelled.v1
      - delivery.courier_wanted.v1
      - delivery.no_courier.v1
      - delivery.incident_raised.v1
      - delivery.incident_resolved.v1
      - cell.hold_granted.v1
      - cell.hold_refused.v1
      - cell.hold_released.v1
      - cell.opened.v1
      - mandate.ended.v1
      - resident.forgotten_by_booking.v1
      - resident.forgotten_by_city.v1
      - resident.forgotten_by_dispatch.v1
      - resident.forgotten_by_identity.v1
      - resident.forgotten_by_recycling.v1
      - resident.forgotten_by_webhook.v1
  payments:
    # `none`: the city has no payment provider, and orders are paid at the door.
    kind: ${YIKE_PAYMENT_PROVIDER:http}
    provider:
      url: ${YIKE_PAYMENT_PROVIDER_URL:http://127.0.0.1:8090}
      key: ${YIKE_PAYMENT_PROVIDER_KEY:}
    poll-every: 200ms
    lease: 30s
    at-once: 16
  checkout:
    ways: ${YIKE_CHECKOUT_WAYS:}
    seller: ${YIKE_CHECKOUT_SELLER:}
    payee: ${YIKE_CHECKOUT_PAYEE:}
    wechat-sub-merchant: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:}
    public-url: ${YIKE_PUBLIC_URL:${yike.security.issuer}}
  security:
    public-paths: /v1/services/*/payment-notices/*, /v1/ratings, /v1/delivery-fee, /v1/tracking-lookups
  http:
    body-limits:
      "[/v1/programmes/*/member-imports]": 8MB
      "[/v1/programmes]": 256KB
      "[/v1/programmes/*]": 256KB
  admission:
    most-waiting: ${YIKE_MOST_WAITING_ORDERS:500}
  streams:
    look-every: 300ms
    heartbeat-every: 15s
    at-once-per-caller: 200
  # Ids of test platforms, or `any` to let every platform place test orders. Empty: no test orders.
  sandbox:
    platforms: ${YIKE_SANDBOX_PLATFORMS:}
    every: 3s
  order:
    zone: ${yike.city.zone}
    currency: ${yike.city.currency}
    quote-holds: 10m
    # Retention period of the recipient's and payer's personal data.
    keeps-contacts: 30d
    basket:
      furthest-window: 7d
      shortest-window: 10m
      longest-window: 24h
      store-price-percent: 200
      store-price-allowance: 2000
    waits:
      authorisation: 60s
      checkout: 10m
      late-authorisation: 10m
      routing: 10m
      routing-grace: 30s
      counter-store: 30s
      packing: 2h
      locker: 60s
      locker-choice: 5m
      locker-drop: 2h
      courier: 22m
      pickup: 2h
      first-reminder: 1h
      last-reminder: 30m
    # Starting values, with the amounts of io.yike.facts.Amount, until an operator saves a tariff (/v1/order-tariff).
    terms:
      fee:
        base-metres: 1000
        night-from: "22:00"
        night-until: "06:00"
        night-percent: 150
      cancelling:
        percent-of-goods: 20
        later-at-most: 10m
      commission-basis-points: 0
      minimum-order: 0
      cash-at-door: true
      card-at-door: ${YIKE_CARD_AT_DOOR:false}
    platform-terms: {}
