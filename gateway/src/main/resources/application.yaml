spring:
  application:
    name: gateway
  main:
    banner-mode: off
    web-application-type: reactive
  lifecycle:
    timeout-per-shutdown-phase: 10s
  data:
    redis:
      url: ${YIKE_REDIS_URL:redis://127.0.0.1:6379}
      password: ${YIKE_REDIS_PASSWORD:}
      sentinel:
        nodes: ${YIKE_REDIS_SENTINELS:}
        master: ${YIKE_REDIS_SENTINEL_MASTER:mymaster}
        password: ${YIKE_REDIS_SENTINEL_PASSWORD:}
      connect-timeout: 300ms
      timeout: 300ms
  webflux:
    problemdetails:
      enabled: false
  reactor:
    netty:
      # The server has already waited for open requests.
      shutdown-quiet-period: 0s
  cloud:
    refresh:
      enabled: false
    circuitbreaker:
      bulkhead:
        resilience4j:
          # Its default limit of 25 concurrent calls would reject long polls and event streams.
          enabled: false
      resilience4j:
        # Each route has its own timeout, which ends when the response begins.
        disable-time-limiter: true
    loadbalancer:
      cache:
        enabled: false
    gateway:
      server:
        webflux:
          # Most requests are for a service, so the routes come before the gateway's own handlers.
          handler-mapping:
            order: -200
          route-filter-cache-enabled: true
          # TraceHeaders propagates the trace, and spring.cloud.gateway.requests times the calls.
          observability:
            enabled: false
          # Every request passes through every global filter. These are unused, or replaced in the routing package.
          global-filter:
            adapt-cached-body.enabled: false
            forward-path.enabled: false
            forward-routing.enabled: false
            load-balancer-service-instance-cookie.enabled: false
            netty-routing.enabled: false
            reactive-load-balancer-client.enabled: false
            route-to-request-url.enabled: false
            websocket-routing.enabled: false
          predicate:
            weight.enabled: false
          httpclient:
            connect-timeout: 1000
            pool:
              type: elastic
              # Below the services' idle timeout, so that the gateway closes an idle connection first.
              # It also limits how long a connection to a vanished address stays in the pool.
              max-idle-time: 5s

server:
  port: ${YIKE_PORT:8080}
  shutdown: graceful
  compression:
    enabled: true
    # Not event streams, which must not wait in a buffer, and not HTML or problems, which repeat a caller's input.
    mime-types: application/json,application/geo+json
    min-response-size: 2KB
  http2:
    # The default. Stating it removes the gateway's gRPC header filters.
    enabled: false
  max-http-request-header-size: 16KB
  netty:
    # Longer than the 60 s idle timeout of common load balancers. If the gateway closed a connection first, it could
    # cut off a request that was just sent.
    idle-timeout: 75s

management:
  endpoints:
    web:
      exposure:
        include: health,prometheus
  endpoint:
    health:
      probes:
        enabled: true
      show-details: never
      group:
        readiness:
          include: readinessState
  health:
    redis:
      enabled: false
  observations:
    enable:
      # No dashboard, alert or trace uses an observation per Redis command.
      lettuce: false
  metrics:
    observations:
      # The timers of calls in progress are off, because no dashboard or alert uses them. Spring Boot no longer reads
      # the released variable, whose empty value turns them on. Only that value makes this name the key below.
      include-active-long-task-timer: ${management.metrics.observations.all${MANAGEMENT_METRICS_OBSERVATIONS_IGNOREDMETERS:-unset}:false}
      all: true
  prometheus:
    metrics:
      export:
        properties:
          # With traces on, Prometheus before 2.43 would reject the whole scrape. Counters and buckets keep exemplars.
          "[io.prometheus.exporter.exemplarsOnAllMetricTypes]": false
  otlp:
    metrics:
      export:
        enabled: false
  logging:
    export:
      otlp:
        enabled: false

logging:
  level:
    # It logs a stack trace for each broken connection to a service; the failed request is logged anyway.
    reactor.netty.http.client.HttpClientConnect: error
    # Harmless start-up warnings about an optional class in a Spring Cloud annotation and about validated settings.
    org.springframework.core.annotation.MergedAnnotation: error
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error

yike:
  city:
    name: ${YIKE_CITY_NAME:}
    second-name: ${YIKE_CITY_SECOND_NAME:}
    country: ${YIKE_COUNTRY:CN}
    currency: ${YIKE_CURRENCY:CNY}
    zone: ${YIKE_ZONE:Asia/Shanghai}
    languages: ${YIKE_LANGUAGES:zh,en}
    centre: ${YIKE_CENTRE:}
    bounds: ${YIKE_BOUNDS:}
    datum: ${YIKE_DATUM:}
    language-folder: ${YIKE_LANGUAGE_DIR:}
  log-format: ${YIKE_LOG_FORMAT:text}
  otlp-endpoint: ${YIKE_OTLP_ENDPOINT:}
  gateway:
    issuer: ${YIKE_ISSUER_URI:${YIKE_PUBLIC_URL:http://127.0.0.1:8080}}
    jwk-set-uri: ${YIKE_JWK_SET_URI:http://127.0.0.1:8081/oauth2/jwks}
    trusted-proxies: ${YIKE_TRUSTED_PROXIES:127.0.0.1/32}
    allowed-origins: ${YIKE_ALLOWED_ORIGINS:}
    services:
      identity-service: ${YIKE_IDENTITY_SERVICE_URIS:http://127.0.0.1:8081}
      order-service: ${YIKE_ORDER_SERVICE_URIS:http://127.0.0.1:8082}
      store-service: ${YIKE_STORE_SERVICE_URIS:http://127.0.0.1:8083}
      dispatch-service: ${YIKE_DISPATCH_SERVICE_URIS:http://127.0.0.1:8084}
      webhook-service: ${YIKE_WEBHOOK_SERVICE_URIS:http://127.0.0.1:8087}
      recycling-service: ${YIKE_RECYCLING_SERVICE_URIS:http://127.0.0.1:8086}
      booking-service: ${YIKE_BOOKING_SERVICE_URIS:http://127.0.0.1:8085}
      city-service: ${YIKE_CITY_SERVICE_URIS:http://127.0.0.1:8088}
    rate:
      per-second: ${YIKE_RATE_LIMIT_PER_SECOND:200}
      burst: ${YIKE_RATE_LIMIT_BURST:400}
      fail-open: ${YIKE_RATE_LIMIT_FAIL_OPEN:true}
    session:
      client-secret: ${YIKE_PAGES_CLIENT_SECRET:}
      public-url: ${YIKE_PUBLIC_URL:${yike.gateway.issuer}}
      issuer-url: ${YIKE_PAGES_ISSUER_URL:}
      token-uri: ${YIKE_PAGES_TOKEN_URI:}
      card-token: ${YIKE_PAGES_CARD_TOKEN:}
      checkout-ways: ${YIKE_CHECKOUT_WAYS:}
      checkout-payee: ${YIKE_CHECKOUT_PAYEE:}
      checkout-wechat-sub-merchant: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:}
      help-phone: ${YIKE_PAGES_HELP_PHONE:}
    docs:
      demo: ${YIKE_DOCS_DEMO:}
    pages:
      folder: ${YIKE_PAGES_DIR:}
      demo-url: ${YIKE_PAGES_DEMO_URL:}
      mini-program: ${YIKE_WECHAT_MINI_APP:}
      streets: ${YIKE_STREETS:}
      photos: ${YIKE_OBJECTS_PUBLIC_ENDPOINT:}
    map:
      tiles: ${YIKE_MAP_TILES:}
      subdomains: ${YIKE_MAP_SUBDOMAINS:abc}
      credit: ${YIKE_MAP_CREDIT:}
      datum: ${YIKE_MAP_DATUM:wgs84}
      max-zoom: ${YIKE_MAP_MAX_ZOOM:18}
      publish-extract: ${YIKE_MAP_PUBLISH_EXTRACT:true}
