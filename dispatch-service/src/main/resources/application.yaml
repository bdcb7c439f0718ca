spring:
  application:
    name: dispatch-service
  config:
    import: classpath:yike-kit.yaml
  data:
    redis:
      url: ${YIKE_REDIS_URL:redis://127.0.0.1:6379}
      password: ${YIKE_REDIS_PASSWORD:}
      sentinel:
        nodes: ${YIKE_REDIS_SENTINELS:}
        master: ${YIKE_REDIS_SENTINEL_MASTER:mymaster}
        password: ${YIKE_REDIS_SENTINEL_PASSWORD:}
      connect-timeout: 500ms
      timeout: 400ms
      lettuce:
        pool:
          # One shared connection: a pool would give out the same hanging one again after a reset.
          enabled: false
      repositories:
        enabled: false
---
# A separate document, so that it overrides the imported file.
spring:
  flyway:
    locations: classpath:db/kit,classpath:db/tariff,classpath:db/migration

server:
  port: ${YIKE_PORT:8084}

yike:
  secrets-if:
    "[yike.dispatch.objects.store=s3]":
      "[YIKE_OBJECTS_SECRET_KEY]": ${yike.dispatch.objects.s3.secret-key}
  events:
    consumes:
      - organisation.retired.v1
      - organisation.restored.v1
      - store.listed.v1
      - store.owner_left.v1
      - order.accepted.v1
      - order.ready.v1
      - order.cancelled.v1
      - order.returned.v1
      - order.redirected.v1
      - order.postponed.v1
      - cell.opened.v1
      - resident.erased.v1
      - photo.released_by_order.v1
      - photo.released_by_booking.v1
      - photo.released_by_recycling.v1
  security:
    public-paths:
      - /v1/deliveries/*/photos/*/content
      - /v1/photos/*/content
  http:
    body-limits:
      "[/v1/deliveries/*/photos]": 5MB
      "[/v1/photos]": 5MB
      "[/v1/courier-imports]": 8MB
  routing-engine:
    kind: ${YIKE_ROUTING_ENGINE:}
    url: ${YIKE_ROUTING_ENGINE_URL:}
    walking-url: ${YIKE_ROUTING_ENGINE_WALKING_URL:}
    driving-url: ${YIKE_ROUTING_ENGINE_DRIVING_URL:}
    streets: ${YIKE_STREETS:}
  dispatch:
    zone: ${yike.city.zone}
    currency: ${yike.city.currency}
    # How long a courier waits at a door before the recipient counts as unreachable.
    unreachable-after: ${YIKE_UNREACHABLE_AFTER:5m}
    # Retention period of a delivery's address, photos and incident notes after it ends.
    keeps-doors: 90d
    # Retention period of a courier's personal data after their last activity.
    keeps-couriers: 730d
    positions:
      fresh-for: 2m
      ahead-at-most: 1m
    offers:
      answer-within: 20s
      ask-again-after: 5m
    waits:
      silent-before-pickup: 3m
      silent-with-bag: 10m
      courier-wanted: ${YIKE_COURIER_WANTED_AFTER:3m}
      no-courier: 20m
      never-ready: 80m
      overdue: 60m
    assignment:
      every: 3s
      horizon: 15m
      batch: 300
      longest-wait: 5m
      farthest: 30m
      pickup-handling: 60s
      dropoff-handling: 90s
      patience: 60m
    bundling:
      most: 3
      tolerance: 1m
      longest-detour: 8m
      near: 3m
      waits-for-bag: 5m
    # Capacity and relative speed of couriers who have declared their vehicle.
    vehicles:
      on-foot: {litres: 40, kilograms: 10, speed: 1}
      bicycle: {litres: 50, kilograms: 15, speed: 0.8}
      e-bike: {litres: 80, kilograms: 30, speed: 1}
      cargo-bike: {litres: 250, kilograms: 100, speed: 0.9}
      car: {litres: 400, kilograms: 250, speed: 1}
    supply:
      reach-metres: 3000
      kept-for: 2s
    # Starting values, with the amounts of io.yike.facts.Amount, until an operator saves a tariff (/v1/courier-tariff).
    pay:
      base-metres: 1000
    photos:
      most-per-delivery: 10
      most-per-day: 500
      kept-unread: 180d
      largest: 5MB
      link-lives: 10m
    objects:
      store: ${YIKE_OBJECTS_STORE:folder}
      folder: ${YIKE_OBJECTS_DIR:}
      s3:
        endpoint: ${YIKE_OBJECTS_ENDPOINT:}
        public-endpoint: ${YIKE_OBJECTS_PUBLIC_ENDPOINT:}
        region: ${YIKE_OBJECTS_REGION:us-east-1}
        bucket: ${YIKE_OBJECTS_BUCKET:}
        access-key: ${YIKE_OBJECTS_ACCESS_KEY:}
        secret-key: ${YIKE_OBJECTS_SECRET_KEY:}
        # Set to false for Alibaba Cloud OSS and Tencent Cloud COS, which require the bucket in the host name.
        path-style: ${YIKE_OBJECTS_PATH_STYLE:true}
        time-limit: 4s
        concurrent-calls: 32
        rest-when-broken: 5s
