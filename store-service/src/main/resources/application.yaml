spring:
  application:
    name: store-service
  config:
    import: classpath:yike-kit.yaml

server:
  port: ${YIKE_PORT:8083}

yike:
  events:
    consumes: >-
      order.placed.v1, order.authorised.v1, order.cancelled.v1, order.unfulfilled.v1, order.returned.v1,
      order.completed.v1, delivery.picked_up.v1, round.closed.v1, order.changed_to_pickup.v1, order.postponed.v1,
      order.passed_on.v1, language.words_changed.v1, holidays.changed.v1, organisation.retired.v1,
      organisation.restored.v1
  security:
    public-paths: /v1/products, /v1/product-photos/*, /v1/sellers, /v1/sellers/*, /v1/cart-plans
  http:
    body-limits:
      "[/v1/stores/*/imports]": 64MB
      "[/v1/stores/*/import-trials]": 64MB
      "[/v1/chains/*/imports]": 64MB
      "[/v1/chains/*/import-trials]": 64MB
      "[/v1/chains/*/store-imports]": 8MB
  store:
    currency: ${yike.city.currency}
    needs-courier: ${YIKE_NEEDS_COURIER:true}
    close-on-holidays: ${YIKE_CLOSE_ON_HOLIDAYS:}
    last-store-wait: ${YIKE_LAST_STORE_WAIT:10m}
  routing-engine:
    kind: ${YIKE_ROUTING_ENGINE:}
    url: ${YIKE_ROUTING_ENGINE_URL:}
    walking-url: ${YIKE_ROUTING_ENGINE_WALKING_URL:}
    driving-url: ${YIKE_ROUTING_ENGINE_DRIVING_URL:}
    streets: ${YIKE_STREETS:}
