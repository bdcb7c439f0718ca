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
      connect-timeout: 300ms
      timeout: 300ms
  webflux:
    problemdetails:
      enabled: false
  cloud:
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
          httpclient:
            connect-timeout: 1000
            pool:
              type: elastic
              # Below the services' idle timeout, so that the gateway closes an idle connection first.
              max-idle-time: 10s

server:
  port: ${YIKE_PORT:8080}
  shutdown: graceful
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
      # One observation per filter of Spring Security doubles the cost of a request and adds no useful data.
      spring.security: false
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
    # It logs a stack trace for each request while Redis is unavailable; the gateway logs the outage once.
    org.springframework.cloud.gateway.filter.ratelimit.RedisRateLimiter: "OFF"
    # It logs a stack trace for each broken connection to a service; the failed request is logged anyway.
    reactor.netty.http.client.HttpClientConnect: error
    # Harmless start-up warnings about an optional class in a Spring Cloud annotation and about validated settings.
    org.springframework.core.annotation.MergedAnnotation: error
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error

yike:
  city:
    name: ${YIKE_CITY_NAME:}
    country: ${YIKE_COUNTRY:CN}
    currency: ${YIKE_CURRENCY:CNY}
    zone: ${YIKE_ZONE:Asia/Shanghai}
    languages: ${YIKE_LANGUAGES:zh,en}
    centre: ${YIKE_CENTRE:}
    bounds: ${YIKE_BOUNDS:}
    datum: ${YIKE_DATUM:}
  log-format: ${YIKE_LOG_FORMAT:text}
  otlp-endpoint: ${YIKE_OTLP_ENDPOINT:}
  gateway:
    issuer: ${YIKE_ISSUER_URI:${YIKE_PUBLIC_URL:http://127.0.0.1:8080}}
    jwk-set-uri: ${YIKE_JWK_SET_URI:http://127.0.0.1:8081/oauth2/jwks}
    trusted-proxies: ${YIKE_TRUSTED_PROXIES:}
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
      help-phone: ${YIKE_PAGES_HELP_PHONE:}
    docs:
      demo: ${YIKE_DOCS_DEMO:}
    pages:
      folder: ${YIKE_PAGES_DIR:}
      streets: ${YIKE_STREETS:}
      photos: ${YIKE_OBJECTS_PUBLIC_ENDPOINT:}
