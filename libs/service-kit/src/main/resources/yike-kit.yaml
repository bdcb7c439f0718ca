# What every service has in common, and how the environment reaches it. Imported by each application.yaml.
spring:
  config:
    import: classpath:yike-left-out.yaml
  main:
    banner-mode: off
  threads:
    virtual:
      enabled: true
  lifecycle:
    timeout-per-shutdown-phase: 20s
  datasource:
    url: ${YIKE_DB_URL:jdbc:postgresql://127.0.0.1:5432/${spring.application.name}}
    username: ${YIKE_DB_USER:${spring.application.name}}
    password: ${YIKE_DB_PASSWORD:}
    hikari:
      pool-name: database
      maximum-pool-size: ${YIKE_DB_POOL:10}
      minimum-idle: 2
      connection-timeout: 5000
      # After a failover: connections to the former primary are given up.
      exception-override-class-name: io.yike.kit.jdbc.RetryableSqlStates
      data-source-properties:
        ApplicationName: ${spring.application.name}
        tcpKeepAlive: true
        socketTimeout: 60
        # Of an instance whose machine is gone, PostgreSQL lets the locks go after eleven seconds instead of two hours.
        options: -c tcp_keepalives_idle=5 -c tcp_keepalives_interval=2 -c tcp_keepalives_count=3
  validation:
    method:
      # Generated interfaces are @Validated; their violations arrive with the parameter they concern.
      adapt-constraint-violations: true
  flyway:
    locations: classpath:db/kit,classpath:db/migration
    # Connections of its own: those of the pool give up after a minute, and a migration may take longer.
    url: ${spring.datasource.url}
    user: ${spring.datasource.username}
    password: ${spring.datasource.password}
    # The kit's migrations have versions below the services'.
    out-of-order: true
  mvc:
    problemdetails:
      enabled: false
  web:
    resources:
      add-mappings: false
  jackson:
    default-property-inclusion: non_null
    factory:
      constraints:
        read:
          max-nesting-depth: 64
          max-string-length: 20000
          max-name-length: 256
          max-number-length: 500
  rabbitmq:
    addresses: ${YIKE_AMQP_ADDRESSES:127.0.0.1:5672}
    username: ${YIKE_AMQP_USER:guest}
    password: ${YIKE_AMQP_PASSWORD:guest}
    connection-timeout: 2s
    requested-heartbeat: 10s
    # Without it, an answer that never comes is awaited for ten minutes.
    channel-rpc-timeout: 5s
    publisher-confirm-type: correlated
    publisher-returns: true
  cloud:
    stream:
      function:
        # Events are taken in by the kit's own consumer, which takes many in one transaction.
        autodetect: false
      bindings:
        events:
          destination: ${yike.events.exchange:yike.events}
          content-type: application/cloudevents+json
          producer:
            use-native-encoding: true
      rabbit:
        bindings:
          events:
            producer:
              declare-exchange: false
              use-confirm-header: true
              routing-key-expression: headers['eventType']
    loadbalancer:
      cache:
        enabled: false

server:
  # Twice what the gateway takes, since Tomcat counts all headers together and the gateway adds some.
  max-http-request-header-size: 32KB
  tomcat:
    # A client that sends more than is taken reads why, instead of a broken connection. More than the longest import.
    max-swallow-size: 96MB

resilience4j:
  circuitbreaker:
    configs:
      default:
        sliding-window-size: 20
        minimum-number-of-calls: 10
        failure-rate-threshold: 50
        wait-duration-in-open-state: 5s
        permitted-number-of-calls-in-half-open-state: 3
        automatic-transition-from-open-to-half-open-enabled: true
  bulkhead:
    configs:
      default:
        max-concurrent-calls: 64
        max-wait-duration: 0
  timelimiter:
    configs:
      default:
        timeout-duration: 4s

management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus
  endpoint:
    health:
      probes:
        enabled: true
      show-components: always
      show-details: when-authorized
      roles: OPERATOR
      group:
        readiness:
          include: readinessState,db
  health:
    binders:
      enabled: false
  observations:
    enable:
      # One observation per filter of Spring Security doubles what a request costs, and tells nobody anything.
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
  pattern:
    correlation: "[%X{requestId:-}] [%X{traceId:-}] [%X{subject:-}] "
  level:
    # Of what an operator can do nothing about, at each start: an annotation of Spring Cloud that names a class which is
    # optional, generated models whose @Valid stands beside the type, and migrations whose numbers interleave by design.
    org.springframework.core.annotation.MergedAnnotation: error
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error
    org.flywaydb.core.internal.command.DbMigrate: error

yike:
  # `production` starts with secrets of its own only; `local` is for one machine.
  profile: ${YIKE_PROFILE:local}
  secrets:
    "[YIKE_DB_PASSWORD]": ${spring.datasource.password}
    "[YIKE_AMQP_PASSWORD]": ${spring.rabbitmq.password}
    "[YIKE_CLIENT_SECRET]": ${yike.services.client-secret}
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
  events:
    quorum: ${YIKE_AMQP_QUORUM:false}
  security:
    issuer: ${YIKE_ISSUER_URI:${YIKE_PUBLIC_URL:http://127.0.0.1:8080}}
    jwk-set-uri: ${YIKE_JWK_SET_URI:http://127.0.0.1:8081/oauth2/jwks}
  services:
    token-uri: ${YIKE_TOKEN_URI:}
    client-secret: ${YIKE_CLIENT_SECRET:}
    uris:
      identity-service: ${YIKE_IDENTITY_SERVICE_URIS:http://127.0.0.1:8081}
      order-service: ${YIKE_ORDER_SERVICE_URIS:http://127.0.0.1:8082}
      store-service: ${YIKE_STORE_SERVICE_URIS:http://127.0.0.1:8083}
      dispatch-service: ${YIKE_DISPATCH_SERVICE_URIS:http://127.0.0.1:8084}
