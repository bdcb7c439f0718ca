# Settings shared by all services, and their environment variables. Imported by each application.yaml.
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
      # Each connection is a PostgreSQL process of 3 to 8 MB, so those that a peak opened are closed soon.
      minimum-idle: 1
      idle-timeout: 30000
      connection-timeout: 5000
      # After a failover, evicts the connections to the former primary.
      exception-override-class-name: io.yike.kit.jdbc.RetryableSqlStates
      data-source-properties:
        ApplicationName: ${spring.application.name}
        tcpKeepAlive: true
        socketTimeout: 60
        # If an instance's machine fails, PostgreSQL releases its locks after 11 seconds instead of two hours.
        # Keepalives cover an idle connection, and the user timeout one with an unacknowledged response.
        # The statement timeout is below the gateway's, so that the client gets the service's 503 instead of a 504.
        options: >-
          -c tcp_keepalives_idle=5 -c tcp_keepalives_interval=2 -c tcp_keepalives_count=3 -c tcp_user_timeout=11000
          -c statement_timeout=${yike.statement-timeout}
  validation:
    method:
      # Generated interfaces are @Validated. This reports each violation with its parameter.
      adapt-constraint-violations: true
  flyway:
    locations: classpath:db/kit,classpath:db/migration
    # Flyway uses its own connections: pooled ones time out after a minute, and a migration may take longer.
    url: ${spring.datasource.url}
    user: ${spring.datasource.username}
    password: ${spring.datasource.password}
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
    # Two missed heartbeats end a connection to a broker that has vanished. RabbitMQ advises at least 5 s.
    requested-heartbeat: 5s
    # The default waits ten minutes for a missing response.
    channel-rpc-timeout: 5s
    publisher-confirm-type: correlated
    publisher-returns: true
  cloud:
    stream:
      function:
        # The kit's own consumer processes events, in batches of one transaction each.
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
  # Twice the gateway's limit, because Tomcat counts all headers together and the gateway adds some.
  max-http-request-header-size: 32KB
  tomcat:
    # Lets a client with an oversized body read the error instead of a broken connection. Exceeds the largest import.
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
      # An observation per Spring Security filter doubles the cost of a request and adds no useful information.
      spring.security: false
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
  pattern:
    correlation: "[%X{requestId:-}] [%X{traceId:-}] [%X{subject:-}] "
  level:
    # Hides startup warnings that an operator cannot act on: a Spring Cloud annotation that names an optional class,
    # generated models with @Valid on the container type, and advice for Kotlin classes, which Yike does not have.
    org.springframework.core.annotation.MergedAnnotation: error
    org.hibernate.validator.internal.metadata.aggregated.CascadingMetaDataBuilder: error
    org.springframework.cloud.function.context.config.ContextFunctionCatalogAutoConfiguration: error
    # The kit reports migrations itself. Flyway would advise a restore after a failure that only needs a retry.
    org.flywaydb.core.internal.command.DbMigrate: "off"
    # The broker returns each event that has no subscriber. The outbox handles that, but the template would warn.
    org.springframework.amqp.rabbit.core.RabbitTemplate: error

yike:
  # `production` refuses to start with missing or weak secrets. `local` is for the demo and for tests.
  profile: ${YIKE_PROFILE:production}
  secrets:
    "[YIKE_DB_PASSWORD]": ${spring.datasource.password}
    "[YIKE_AMQP_PASSWORD]": ${spring.rabbitmq.password}
    "[YIKE_CLIENT_SECRET]": ${yike.services.client-secret}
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
  single-instance: ${YIKE_SINGLE_INSTANCE:false}
  watch-primary: ${YIKE_DB_WATCH_PRIMARY:true}
  statement-timeout: ${YIKE_DB_STATEMENT_TIMEOUT:8s}
  retention:
    details-days: ${YIKE_KEEP_DETAILS_DAYS:0}
  log-format: ${YIKE_LOG_FORMAT:text}
  otlp-endpoint: ${YIKE_OTLP_ENDPOINT:}
  migrations:
    mode: ${YIKE_DB_MIGRATE:start}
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
      booking-service: ${YIKE_BOOKING_SERVICE_URIS:http://127.0.0.1:8085}
      recycling-service: ${YIKE_RECYCLING_SERVICE_URIS:http://127.0.0.1:8086}
      webhook-service: ${YIKE_WEBHOOK_SERVICE_URIS:http://127.0.0.1:8087}
      city-service: ${YIKE_CITY_SERVICE_URIS:http://127.0.0.1:8088}
