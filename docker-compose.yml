# The whole of Yike on one Docker host: PostgreSQL 18, Redis, RabbitMQ 4 and the services.
#   deploy/compose up                       a real city: writes .env and starts it (docs/operate/compose.md)
#   docker compose -f deploy/demo.yml up    the demo
# Every secret comes from the environment; nothing starts with a built-in one.
x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "5"}

x-maven: &maven
  MAVEN_MIRROR: ${MAVEN_MIRROR:-}
  MAVEN_PROXY: ${MAVEN_PROXY:-}

x-service: &service
  # The images are built here. Anyone could publish one under the same name, and it would get the city's secrets.
  pull_policy: never
  # Any setting of docs/operate/configuration.md that this file does not name.
  env_file: ${YIKE_SETTINGS:-/dev/null}
  logging: *logging
  restart: unless-stopped
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 640m
  stop_grace_period: 40s
  # Docker passes the name of an absent container on to the host's DNS server, which may not respond. By default, the
  # lookup is repeated only after 5 s, although the container may be back by then.
  dns_opt: ["timeout:1", "attempts:5"]
  networks: [inside]
  healthcheck: &service-health
    test: ["CMD", "/bin/sh", "/app/healthy.sh"]
    interval: 10s
    timeout: 5s
    retries: 12
    # Eight services start at once, which takes minutes on two cores. The first successful check ends this period.
    start_period: 10m

x-tokens: &tokens
  YIKE_PORT: "8080"
  YIKE_ISSUER_URI: ${YIKE_PUBLIC_URL:?deploy/compose up creates .env}
  YIKE_JWK_SET_URI: http://identity-service:8080/oauth2/jwks
  YIKE_IDENTITY_SERVICE_URIS: http://identity-service:8080
  YIKE_ORDER_SERVICE_URIS: http://order-service:8080
  YIKE_STORE_SERVICE_URIS: http://store-service:8080
  YIKE_DISPATCH_SERVICE_URIS: http://dispatch-service:8080
  YIKE_BOOKING_SERVICE_URIS: http://booking-service:8080
  YIKE_RECYCLING_SERVICE_URIS: http://recycling-service:8080
  YIKE_WEBHOOK_SERVICE_URIS: http://webhook-service:8080
  YIKE_CITY_SERVICE_URIS: http://city-service:8080
  YIKE_PUBLIC_URL: ${YIKE_PUBLIC_URL:?deploy/compose up creates .env}
  YIKE_CITY_NAME: ${YIKE_CITY_NAME:-}
  YIKE_CITY_SECOND_NAME: ${YIKE_CITY_SECOND_NAME:-}
  YIKE_COUNTRY: ${YIKE_COUNTRY:-CN}
  YIKE_CURRENCY: ${YIKE_CURRENCY:-CNY}
  YIKE_ZONE: ${YIKE_ZONE:-Asia/Shanghai}
  YIKE_LANGUAGES: ${YIKE_LANGUAGES:-zh,en}
  YIKE_CENTRE: ${YIKE_CENTRE:-}
  YIKE_BOUNDS: ${YIKE_BOUNDS:-}
  YIKE_DATUM: ${YIKE_DATUM:-}
  YIKE_LANGUAGE_DIR: /var/lib/yike/languages
  YIKE_LOG_FORMAT: ${YIKE_LOG_FORMAT:-ecs}
  YIKE_OTLP_ENDPOINT: ${YIKE_OTLP_ENDPOINT:-}

x-bus: &bus
  <<: *tokens
  YIKE_PROFILE: production
  YIKE_AMQP_ADDRESSES: rabbitmq:5672
  YIKE_AMQP_USER: yike
  YIKE_AMQP_PASSWORD: ${YIKE_AMQP_PASSWORD:?deploy/compose up creates .env}
  YIKE_AMQP_QUORUM: "true"
  YIKE_TOKEN_URI: http://identity-service:8080/oauth2/token
  YIKE_CLIENT_SECRET: ${YIKE_SERVICE_CLIENT_SECRET:?deploy/compose up creates .env}
  YIKE_DB_STATEMENT_TIMEOUT: ${YIKE_DB_STATEMENT_TIMEOUT:-8s}
  YIKE_KEEP_DETAILS_DAYS: ${YIKE_KEEP_DETAILS_DAYS:-0}

x-messages: &messages
  YIKE_SMTP_HOST: ${YIKE_SMTP_HOST:-}
  YIKE_SMTP_PORT: ${YIKE_SMTP_PORT:-}
  YIKE_SMTP_SECURITY: ${YIKE_SMTP_SECURITY:-starttls}
  YIKE_SMTP_FROM: ${YIKE_SMTP_FROM:-}
  YIKE_SMTP_USER: ${YIKE_SMTP_USER:-}
  YIKE_SMTP_PASSWORD: ${YIKE_SMTP_PASSWORD:-}
  YIKE_ALIYUN_KEY_ID: ${YIKE_ALIYUN_KEY_ID:-}
  YIKE_ALIYUN_SECRET: ${YIKE_ALIYUN_SECRET:-}
  YIKE_ALIYUN_SIGN_NAME: ${YIKE_ALIYUN_SIGN_NAME:-}
  YIKE_ALIYUN_URL: ${YIKE_ALIYUN_URL:-}
  YIKE_WECHAT_APP: ${YIKE_WECHAT_APP:-}
  YIKE_WECHAT_SECRET: ${YIKE_WECHAT_SECRET:-}
  YIKE_WECHAT_URL: ${YIKE_WECHAT_URL:-}

x-checkouts: &checkouts
  YIKE_CHECKOUT_WAYS: ${YIKE_CHECKOUT_WAYS:-}
  YIKE_CHECKOUT_SELLER: ${YIKE_CHECKOUT_SELLER:-}
  YIKE_CHECKOUT_PAYEE: ${YIKE_CHECKOUT_PAYEE:-}
  YIKE_CHECKOUT_WECHAT_SUB_MERCHANT: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:-}
  YIKE_WECHAT_APP: ${YIKE_WECHAT_APP:-}
  YIKE_WECHAT_MINI_APP: ${YIKE_WECHAT_MINI_APP:-}
  YIKE_WECHAT_MINI_SECRET: ${YIKE_WECHAT_MINI_SECRET:-}
  YIKE_WECHAT_URL: ${YIKE_WECHAT_URL:-}
  YIKE_WECHATPAY_MERCHANT: ${YIKE_WECHATPAY_MERCHANT:-}
  YIKE_WECHATPAY_MERCHANT_NAME: ${YIKE_WECHATPAY_MERCHANT_NAME:-}
  YIKE_WECHATPAY_SERIAL: ${YIKE_WECHATPAY_SERIAL:-}
  YIKE_WECHATPAY_PRIVATE_KEY: ${YIKE_WECHATPAY_PRIVATE_KEY:-}
  YIKE_WECHATPAY_PUBLIC_KEY: ${YIKE_WECHATPAY_PUBLIC_KEY:-}
  YIKE_WECHATPAY_PUBLIC_KEY_ID: ${YIKE_WECHATPAY_PUBLIC_KEY_ID:-}
  YIKE_WECHATPAY_API_V3_KEY: ${YIKE_WECHATPAY_API_V3_KEY:-}
  YIKE_WECHATPAY_URL: ${YIKE_WECHATPAY_URL:-}
  YIKE_ALIPAY_APP: ${YIKE_ALIPAY_APP:-}
  YIKE_ALIPAY_PRIVATE_KEY: ${YIKE_ALIPAY_PRIVATE_KEY:-}
  YIKE_ALIPAY_PUBLIC_KEY: ${YIKE_ALIPAY_PUBLIC_KEY:-}
  YIKE_ALIPAY_URL: ${YIKE_ALIPAY_URL:-}
  YIKE_STRIPE_KEY: ${YIKE_STRIPE_KEY:-}
  YIKE_STRIPE_URL: ${YIKE_STRIPE_URL:-}
  YIKE_STRIPE_HOLD_CARDS: ${YIKE_STRIPE_HOLD_CARDS:-}
  YIKE_STRIPE_METHODS: ${YIKE_STRIPE_METHODS:-}

services:
  postgres:
    # With its Debian release, because another C library may sort the text in existing indexes differently.
    image: postgres:18-trixie
    logging: *logging
    restart: unless-stopped
    # As process 1, PostgreSQL would adopt a health check that has timed out, and take its end for a crash of its own.
    init: true
    mem_limit: 2g
    shm_size: 256m
    command: ["postgres", "-c", "max_connections=300", "-c", "shared_buffers=512MB"]
    environment:
      POSTGRES_PASSWORD: ${YIKE_POSTGRES_PASSWORD:?deploy/compose up creates .env}
      IDENTITY_DB_PASSWORD: ${YIKE_IDENTITY_DB_PASSWORD:?deploy/compose up creates .env}
      ORDER_DB_PASSWORD: ${YIKE_ORDER_DB_PASSWORD:?deploy/compose up creates .env}
      STORE_DB_PASSWORD: ${YIKE_STORE_DB_PASSWORD:?deploy/compose up creates .env}
      DISPATCH_DB_PASSWORD: ${YIKE_DISPATCH_DB_PASSWORD:?deploy/compose up creates .env}
      WEBHOOK_DB_PASSWORD: ${YIKE_WEBHOOK_DB_PASSWORD:?deploy/compose up creates .env}
      RECYCLING_DB_PASSWORD: ${YIKE_RECYCLING_DB_PASSWORD:?deploy/compose up creates .env}
      BOOKING_DB_PASSWORD: ${YIKE_BOOKING_DB_PASSWORD:?deploy/compose up creates .env}
      CITY_DB_PASSWORD: ${YIKE_CITY_DB_PASSWORD:?deploy/compose up creates .env}
    volumes:
      - postgres:/var/lib/postgresql
      - ./deploy/postgres/10-databases.sh:/docker-entrypoint-initdb.d/10-databases.sh:ro
    networks: [inside]
    healthcheck:
      # Over TCP: while the image makes the databases, its server answers on the socket only.
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U postgres"]
      interval: 5s
      timeout: 5s
      retries: 20

  redis:
    image: redis:7.4
    logging: *logging
    restart: unless-stopped
    # Twice maxmemory, because rewriting the append-only file forks the process. Eviction would log people out.
    mem_limit: 1g
    # The container checks the password, so that `docker compose pull` and `stop` work on a .env that lacks it.
    entrypoint:
      - /bin/sh
      - -c
      - exec docker-entrypoint.sh "$$@" --requirepass "$${REDISCLI_AUTH:?deploy/compose up adds YIKE_REDIS_PASSWORD to .env}"
      - redis
    # Yike does not use RESTORE, which has the vulnerability CVE-2026-25243.
    command:
      ["redis-server", "--appendonly", "yes", "--maxmemory", "512mb", "--maxmemory-policy", "noeviction",
       "--rename-command", "RESTORE", "", "--rename-command", "RESTORE-ASKING", ""]
    environment:
      REDISCLI_AUTH: ${YIKE_REDIS_PASSWORD:-}
    volumes:
      - redis:/data
    networks: [inside]
    healthcheck:
      test: ["CMD-SHELL", "redis-cli ping | grep -q PONG"]
      interval: 5s
      timeout: 3s
      retries: 20

  rabbitmq:
    # By its minor version: RabbitMQ goes up one at a time (docs/operate/upgrade.md).
    image: rabbitmq:4.3-management
    logging: *logging
    restart: unless-stopped
    # Quorum queues find their members by node name: it must not change with the container.
    hostname: rabbitmq
    mem_limit: 1g
    entrypoint: ["/bin/sh", "/yike/with-accounts.sh", "docker-entrypoint.sh"]
    command: ["rabbitmq-server"]
    environment:
      YIKE_AMQP_PASSWORD: ${YIKE_AMQP_PASSWORD:?deploy/compose up creates .env}
      YIKE_AMQP_BRIDGE_PASSWORD: ${YIKE_AMQP_BRIDGE_PASSWORD:-}
      YIKE_MQTT_URL: ${YIKE_MQTT_URL:-}
    ports:
      - "127.0.0.1:15672:15672"
      # For fleet bridges, by what ends TLS on this host.
      - "127.0.0.1:${YIKE_AMQP_PORT:-5672}:5672"
      # For sensor networks. Without YIKE_MQTT_PORT, Docker picks a free port, so another broker may keep 1883.
      - "127.0.0.1:${YIKE_MQTT_PORT:-}:1883"
    volumes:
      - rabbitmq:/var/lib/rabbitmq
      - ./deploy/rabbitmq/with-accounts.sh:/yike/with-accounts.sh:ro
    networks: [inside]
    healthcheck:
      # Not rabbitmq-diagnostics: on a busy host, its Erlang VMs outlive the timeout and use up the broker's memory.
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/5672"]
      interval: 10s
      timeout: 10s
      retries: 20
      start_period: 30s

  identity-service:
    <<: *service
    image: yike/identity-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: identity-service}}
    environment:
      <<: [*bus, *messages]
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/identity
      YIKE_DB_USER: identity
      YIKE_DB_PASSWORD: ${YIKE_IDENTITY_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_BOOTSTRAP_OPERATOR_SECRET: ${YIKE_OPERATOR_SECRET:?deploy/compose up creates .env}
      YIKE_SERVICE_CLIENT_SECRET: ${YIKE_SERVICE_CLIENT_SECRET:?deploy/compose up creates .env}
      YIKE_PAGES_CLIENT_SECRET: ${YIKE_PAGES_CLIENT_SECRET:-}
      YIKE_CODE_SENDER_URL: ${YIKE_CODE_SENDER_URL:-}
      YIKE_CODE_SENDER_KEY: ${YIKE_CODE_SENDER_KEY:-}
      YIKE_WECHAT_MINI_APP: ${YIKE_WECHAT_MINI_APP:-}
      YIKE_WECHAT_MINI_SECRET: ${YIKE_WECHAT_MINI_SECRET:-}
      YIKE_PAGES_HELP_PHONE: ${YIKE_PAGES_HELP_PHONE:-}
      YIKE_ALIYUN_CODE_TEMPLATE: ${YIKE_ALIYUN_CODE_TEMPLATE:-}
      YIKE_ALIYUN_MANDATE_TEMPLATE: ${YIKE_ALIYUN_MANDATE_TEMPLATE:-}
    volumes:
      - ${YIKE_CITY_LANGUAGES:-./deploy/languages}:/var/lib/yike/languages:ro
    depends_on:
      postgres: {condition: service_healthy}

  order-service:
    <<: *service
    image: yike/order-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: order-service}}
    environment:
      <<: [*bus, *checkouts]
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/order
      YIKE_DB_USER: order
      YIKE_DB_PASSWORD: ${YIKE_ORDER_DB_PASSWORD:?deploy/compose up creates .env}
      # The first tariffs. A name without a value is passed on only if .env sets it.
      YIKE_ORDER_TERMS_FEE_BASE:
      YIKE_ORDER_TERMS_FEE_PER_KILOMETRE:
      YIKE_ORDER_TERMS_FEE_FREE_ABOVE:
      YIKE_ORDER_TERMS_CANCELLING_AT_MOST:
      YIKE_ORDER_BASKET_LARGEST_TOTAL:
      YIKE_ORDER_BASKET_LARGEST_DECLARED_VALUE:
      YIKE_ORDER_BASKET_TAKE_BACK_FROM:
      YIKE_SANDBOX_PLATFORMS: ${YIKE_SANDBOX_PLATFORMS:-}
      YIKE_CARD_AT_DOOR: ${YIKE_CARD_AT_DOOR:-false}
      YIKE_PAYMENT_PROVIDER: ${YIKE_PAYMENT_PROVIDER:-http}
      YIKE_PAYMENT_PROVIDER_URL: ${YIKE_PAYMENT_PROVIDER_URL:-http://127.0.0.1:8090}
      YIKE_PAYMENT_PROVIDER_KEY: ${YIKE_PAYMENT_PROVIDER_KEY:-}
      YIKE_STRIPE_NOTICE_SECRET: ${YIKE_STRIPE_ORDER_NOTICE_SECRET:-}
    volumes:
      - ${YIKE_KEYS:-./deploy/keys}:/var/lib/yike/keys:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  store-service:
    <<: *service
    image: yike/store-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: store-service}}
    environment:
      <<: *bus
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/store
      YIKE_DB_USER: store
      YIKE_DB_PASSWORD: ${YIKE_STORE_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_NEEDS_COURIER: ${YIKE_NEEDS_COURIER:-true}
      YIKE_LAST_STORE_WAIT: ${YIKE_LAST_STORE_WAIT:-10m}
      YIKE_CLOSE_ON_HOLIDAYS: ${YIKE_CLOSE_ON_HOLIDAYS:-}
      YIKE_ROUTING_ENGINE: ${YIKE_ROUTING_ENGINE:-}
      YIKE_ROUTING_ENGINE_URL: ${YIKE_ROUTING_ENGINE_URL:-}
      YIKE_ROUTING_ENGINE_WALKING_URL: ${YIKE_ROUTING_ENGINE_WALKING_URL:-}
      YIKE_ROUTING_ENGINE_DRIVING_URL: ${YIKE_ROUTING_ENGINE_DRIVING_URL:-}
      YIKE_STREETS: /var/lib/yike/map
    volumes:
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  dispatch-service:
    <<: *service
    image: yike/dispatch-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: dispatch-service}}
    environment:
      <<: *bus
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/dispatch
      YIKE_DB_USER: dispatch
      YIKE_DB_PASSWORD: ${YIKE_DISPATCH_DB_PASSWORD:?deploy/compose up creates .env}
      # The first tariffs. A name without a value is passed on only if .env sets it.
      YIKE_DISPATCH_PAY_BASE:
      YIKE_DISPATCH_PAY_PER_KILOMETRE:
      YIKE_REDIS_URL: redis://redis:6379
      YIKE_REDIS_PASSWORD: ${YIKE_REDIS_PASSWORD:-}
      YIKE_ROUTING_ENGINE: ${YIKE_ROUTING_ENGINE:-}
      YIKE_ROUTING_ENGINE_URL: ${YIKE_ROUTING_ENGINE_URL:-}
      YIKE_ROUTING_ENGINE_WALKING_URL: ${YIKE_ROUTING_ENGINE_WALKING_URL:-}
      YIKE_ROUTING_ENGINE_DRIVING_URL: ${YIKE_ROUTING_ENGINE_DRIVING_URL:-}
      YIKE_STREETS: /var/lib/yike/map
      YIKE_COURIER_WANTED_AFTER: ${YIKE_COURIER_WANTED_AFTER:-3m}
      # Photos: in the volume below, or in a bucket of any server that speaks the S3 API (MinIO, Ceph, a cloud's).
      YIKE_OBJECTS_STORE: ${YIKE_OBJECTS_STORE:-folder}
      YIKE_OBJECTS_DIR: /var/lib/yike/objects
      YIKE_OBJECTS_ENDPOINT: ${YIKE_OBJECTS_ENDPOINT:-}
      YIKE_OBJECTS_PUBLIC_ENDPOINT: ${YIKE_OBJECTS_PUBLIC_ENDPOINT:-}
      YIKE_OBJECTS_REGION: ${YIKE_OBJECTS_REGION:-us-east-1}
      YIKE_OBJECTS_BUCKET: ${YIKE_OBJECTS_BUCKET:-}
      YIKE_OBJECTS_ACCESS_KEY: ${YIKE_OBJECTS_ACCESS_KEY:-}
      YIKE_OBJECTS_SECRET_KEY: ${YIKE_OBJECTS_SECRET_KEY:-}
      YIKE_OBJECTS_PATH_STYLE: ${YIKE_OBJECTS_PATH_STYLE:-true}
    volumes:
      - objects:/var/lib/yike/objects
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}
      redis: {condition: service_healthy}

  webhook-service:
    <<: *service
    image: yike/webhook-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: webhook-service}}
    environment:
      <<: [*bus, *messages]
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/webhook
      YIKE_DB_USER: webhook
      YIKE_DB_PASSWORD: ${YIKE_WEBHOOK_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_WEBHOOK_HTTP: ${YIKE_WEBHOOK_HTTP:-false}
      YIKE_WEBHOOK_ALLOWED_NETWORKS: ${YIKE_WEBHOOK_ALLOWED_NETWORKS:-}
      YIKE_PUSH_PRIVATE_KEY: ${YIKE_PUSH_PRIVATE_KEY:-}
      YIKE_PUSH_CONTACT: ${YIKE_PUSH_CONTACT:-}
      YIKE_YILIANYUN_CLIENT_ID: ${YIKE_YILIANYUN_CLIENT_ID:-}
      YIKE_YILIANYUN_SECRET: ${YIKE_YILIANYUN_SECRET:-}
      YIKE_YILIANYUN_URL: ${YIKE_YILIANYUN_URL:-}
    # The defaults are spelled differently, because older versions of Compose refuse equal entries.
    env_file: ["${YIKE_SETTINGS:-/dev/null}", "${YIKE_TEMPLATES:-/dev/./null}"]
    volumes:
      - ${YIKE_CITY_LANGUAGES:-./deploy/languages}:/var/lib/yike/languages:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  recycling-service:
    <<: *service
    image: yike/recycling-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: recycling-service}}
    environment:
      <<: [*bus, *checkouts]
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/recycling
      YIKE_DB_USER: recycling
      YIKE_DB_PASSWORD: ${YIKE_RECYCLING_DB_PASSWORD:?deploy/compose up creates .env}
      # The first tariffs. A name without a value is passed on only if .env sets it.
      YIKE_RECYCLING_PICKUPS_CARRY_PER_FLOOR:
      YIKE_RECYCLING_PICKUPS_ASSISTED:
      YIKE_RECYCLING_DEVICE_SECRET: ${YIKE_RECYCLING_DEVICE_SECRET:?deploy/compose up creates .env}
      YIKE_RECYCLING_HOUSEHOLDS: ${YIKE_RECYCLING_HOUSEHOLDS:-}
      YIKE_MQTT_URL: ${YIKE_MQTT_URL:-}
      YIKE_ROUTING_ENGINE: ${YIKE_ROUTING_ENGINE:-}
      YIKE_ROUTING_ENGINE_URL: ${YIKE_ROUTING_ENGINE_URL:-}
      YIKE_ROUTING_ENGINE_WALKING_URL: ${YIKE_ROUTING_ENGINE_WALKING_URL:-}
      YIKE_ROUTING_ENGINE_DRIVING_URL: ${YIKE_ROUTING_ENGINE_DRIVING_URL:-}
      YIKE_STREETS: /var/lib/yike/map
      YIKE_PAYMENT_PROVIDER: ${YIKE_PAYMENT_PROVIDER:-http}
      YIKE_PAYMENT_PROVIDER_URL: ${YIKE_PAYMENT_PROVIDER_URL:-http://127.0.0.1:8090}
      YIKE_PAYMENT_PROVIDER_KEY: ${YIKE_PAYMENT_PROVIDER_KEY:-}
      YIKE_STRIPE_NOTICE_SECRET: ${YIKE_STRIPE_RECYCLING_NOTICE_SECRET:-}
    volumes:
      - ${YIKE_KEYS:-./deploy/keys}:/var/lib/yike/keys:ro
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  booking-service:
    <<: *service
    image: yike/booking-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: booking-service}}
    environment:
      <<: [*bus, *checkouts]
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/booking
      YIKE_DB_USER: booking
      YIKE_DB_PASSWORD: ${YIKE_BOOKING_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_BOOKING_CODE_KEY: ${YIKE_BOOKING_CODE_KEY:?deploy/compose up creates .env}
      YIKE_LOCK_PROVIDER: ${YIKE_LOCK_PROVIDER:?deploy/compose up creates .env}
      YIKE_LOCK_PROVIDER_URL: ${YIKE_LOCK_PROVIDER_URL:-http://127.0.0.1:8091}
      YIKE_LOCK_PROVIDER_KEY: ${YIKE_LOCK_PROVIDER_KEY:-}
      YIKE_TTLOCK_URL: ${YIKE_TTLOCK_URL:-https://api.sciener.com}
      YIKE_TTLOCK_CLIENT_ID: ${YIKE_TTLOCK_CLIENT_ID:-}
      YIKE_TTLOCK_CLIENT_SECRET: ${YIKE_TTLOCK_CLIENT_SECRET:-}
      YIKE_TTLOCK_USERNAME: ${YIKE_TTLOCK_USERNAME:-}
      YIKE_TTLOCK_PASSWORD: ${YIKE_TTLOCK_PASSWORD:-}
      YIKE_PAYMENT_PROVIDER: ${YIKE_PAYMENT_PROVIDER:-http}
      YIKE_PAYMENT_PROVIDER_URL: ${YIKE_PAYMENT_PROVIDER_URL:-http://127.0.0.1:8090}
      YIKE_PAYMENT_PROVIDER_KEY: ${YIKE_PAYMENT_PROVIDER_KEY:-}
      YIKE_STRIPE_NOTICE_SECRET: ${YIKE_STRIPE_BOOKING_NOTICE_SECRET:-}
    volumes:
      - ${YIKE_KEYS:-./deploy/keys}:/var/lib/yike/keys:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  city-service:
    <<: *service
    image: yike/city-service
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: city-service}}
    environment:
      <<: *bus
      YIKE_DB_URL: jdbc:postgresql://postgres:5432/city
      YIKE_DB_USER: city
      YIKE_DB_PASSWORD: ${YIKE_CITY_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_PLACES: ${YIKE_PLACES:-none}
      YIKE_PLACES_URL: ${YIKE_PLACES_URL:-}
      YIKE_PLACES_KEY: ${YIKE_PLACES_KEY:-}
      YIKE_PLACES_REGION: ${YIKE_PLACES_REGION:-}
      YIKE_STREETS: /var/lib/yike/map
    volumes:
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map:ro
    depends_on:
      postgres: {condition: service_healthy}
      rabbitmq: {condition: service_healthy}

  gateway:
    <<: *service
    image: yike/gateway
    build: {context: ., dockerfile: deploy/Dockerfile, args: {<<: *maven, SERVICE: gateway}}
    environment:
      <<: *tokens
      YIKE_REDIS_URL: redis://redis:6379
      YIKE_REDIS_PASSWORD: ${YIKE_REDIS_PASSWORD:-}
      YIKE_PAGES_CLIENT_SECRET: ${YIKE_PAGES_CLIENT_SECRET:-}
      YIKE_PAGES_HELP_PHONE: ${YIKE_PAGES_HELP_PHONE:-}
      YIKE_CHECKOUT_WAYS: ${YIKE_CHECKOUT_WAYS:-}
      YIKE_CHECKOUT_PAYEE: ${YIKE_CHECKOUT_PAYEE:-}
      YIKE_CHECKOUT_WECHAT_SUB_MERCHANT: ${YIKE_CHECKOUT_WECHAT_SUB_MERCHANT:-}
      YIKE_WECHAT_MINI_APP: ${YIKE_WECHAT_MINI_APP:-}
      YIKE_STREETS: /var/lib/yike/map
      YIKE_MAP_TILES: ${YIKE_MAP_TILES:-}
      YIKE_MAP_SUBDOMAINS: ${YIKE_MAP_SUBDOMAINS:-abc}
      YIKE_MAP_CREDIT: ${YIKE_MAP_CREDIT:-}
      YIKE_MAP_DATUM: ${YIKE_MAP_DATUM:-wgs84}
      YIKE_MAP_MAX_ZOOM: ${YIKE_MAP_MAX_ZOOM:-18}
      YIKE_MAP_PUBLISH_EXTRACT: ${YIKE_MAP_PUBLISH_EXTRACT:-true}
      YIKE_RATE_LIMIT_PER_SECOND: ${YIKE_RATE_LIMIT_PER_SECOND:-200}
      YIKE_RATE_LIMIT_BURST: ${YIKE_RATE_LIMIT_BURST:-400}
      # An empty value trusts no proxy.
      YIKE_TRUSTED_PROXIES: ${YIKE_TRUSTED_PROXIES-172.16.0.0/12,192.168.0.0/16}
      YIKE_ALLOWED_ORIGINS: ${YIKE_ALLOWED_ORIGINS:-}
      YIKE_OBJECTS_PUBLIC_ENDPOINT: ${YIKE_OBJECTS_PUBLIC_ENDPOINT:-}
    volumes:
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map:ro
      - ${YIKE_CITY_LANGUAGES:-./deploy/languages}:/var/lib/yike/languages:ro
    ports:
      - "${YIKE_HTTP_PORT:-127.0.0.1:8080}:8080"
    depends_on:
      identity-service: {condition: service_healthy}
      order-service: {condition: service_healthy}
      store-service: {condition: service_healthy}
      dispatch-service: {condition: service_healthy}
      webhook-service: {condition: service_healthy}
      recycling-service: {condition: service_healthy}
      booking-service: {condition: service_healthy}
      city-service: {condition: service_healthy}
      redis: {condition: service_healthy}

  # The commands of deploy/compose. `docker compose up` does not start it.
  cli:
    profiles: [cli]
    image: yike/cli
    build: {context: ., dockerfile: deploy/Dockerfile, target: cli, args: *maven}
    pull_policy: never
    entrypoint: [java, -XX:TieredStopAtLevel=1, -XX:-UseBASE64Intrinsics, -cp, /app/lib/*, io.yike.cli.commands.ComposeCommands]
    init: true
    # It reads and writes files of both the operator and the services' user.
    user: root
    working_dir: /project
    environment:
      YIKE_HOME: /app
      YIKE_CITY_NAME: ${YIKE_CITY_NAME:-}
      YIKE_CURRENCY: ${YIKE_CURRENCY:-CNY}
      YIKE_SETTINGS: ${YIKE_SETTINGS:-}
      YIKE_TEMPLATES: ${YIKE_TEMPLATES:-}
      YIKE_OPERATOR_SECRET: ${YIKE_OPERATOR_SECRET:?deploy/compose up creates .env}
      YIKE_IDENTITY_DB_PASSWORD: ${YIKE_IDENTITY_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_ORDER_DB_PASSWORD: ${YIKE_ORDER_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_STORE_DB_PASSWORD: ${YIKE_STORE_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_DISPATCH_DB_PASSWORD: ${YIKE_DISPATCH_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_WEBHOOK_DB_PASSWORD: ${YIKE_WEBHOOK_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_RECYCLING_DB_PASSWORD: ${YIKE_RECYCLING_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_BOOKING_DB_PASSWORD: ${YIKE_BOOKING_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_CITY_DB_PASSWORD: ${YIKE_CITY_DB_PASSWORD:?deploy/compose up creates .env}
      YIKE_AMQP_ADDRESSES: rabbitmq:5672
      YIKE_AMQP_USER: yike
      YIKE_AMQP_PASSWORD: ${YIKE_AMQP_PASSWORD:?deploy/compose up creates .env}
      YIKE_REDIS_URL: redis://redis:6379
      YIKE_REDIS_PASSWORD: ${YIKE_REDIS_PASSWORD:-}
      YIKE_PAYMENT_PROVIDER_URL: ${YIKE_PAYMENT_PROVIDER_URL:-}
      YIKE_PAYMENT_PROVIDER_KEY: ${YIKE_PAYMENT_PROVIDER_KEY:-}
    volumes:
      - .:/project
      - objects:/var/lib/yike/objects
      - ${YIKE_KEYS:-./deploy/keys}:/var/lib/yike/keys
      - ${YIKE_CITY_MAP:-./deploy/map}:/var/lib/yike/map
      - ${YIKE_CITY_LANGUAGES:-./deploy/languages}:/var/lib/yike/languages
    networks: [inside]

networks:
  inside: {}

volumes:
  postgres: {}
  redis: {}
  rabbitmq: {}
  objects: {}
