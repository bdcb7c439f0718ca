package io.yike.cli.settings;

import java.util.Arrays;
import java.util.Optional;

/// Every key of `yike.yaml`. The file that `yike init` writes and the configuration reference are both made
/// from this table.
public enum Setting {
    NAME("city.name", "YIKE_CITY_NAME", Check.TEXT, "", "Shown on pages and in messages."),
    SECOND_NAME(
            "city.second-name",
            "YIKE_CITY_SECOND_NAME",
            Check.TEXT,
            "",
            "The name that pages show in the city's other languages. Default: city.name."),
    COUNTRY(
            "city.country",
            "YIKE_COUNTRY",
            Check.TEXT,
            "",
            "ISO 3166 code. Decides how phone numbers and ambiguous numbers in files are read."),
    CURRENCY(
            "city.currency", "YIKE_CURRENCY", Check.TEXT, "", "ISO 4217 code. It cannot change after the first start."),
    ZONE("city.zone", "YIKE_ZONE", Check.TEXT, "", "IANA time zone."),
    LANGUAGES(
            "city.languages",
            "YIKE_LANGUAGES",
            Check.TEXT,
            "en",
            "ISO 639-1 codes, the default first. Pages exist in zh, en and pt; others need a language file."),
    CENTRE("city.centre", "YIKE_CENTRE", Check.TEXT, "", "Where maps open: latitude,longitude in WGS 84."),
    BOUNDS(
            "city.bounds",
            "YIKE_BOUNDS",
            Check.TEXT,
            "",
            "south,west,north,east in WGS 84. A point outside them gets a warning."),
    DATUM(
            "city.datum",
            "YIKE_DATUM",
            Check.TEXT,
            "",
            "The datum that forms suggest for typed coordinates: wgs84, gcj02 (the default in China) or bd09."),
    STREETS(
            "map.streets",
            "YIKE_STREETS",
            Check.TEXT,
            "",
            "An OpenStreetMap extract (.osm.pbf) for maps, addresses and routes, relative to this folder."),
    MAP_TILES(
            "map.tiles",
            "YIKE_MAP_TILES",
            Check.TILE_URLS,
            "",
            "URLs of raster tiles with {z}, {x} and {y}, the lowest layer first. Empty: maps show the extract."),
    MAP_SUBDOMAINS(
            "map.subdomains",
            "YIKE_MAP_SUBDOMAINS",
            Check.matching("letters or digits, such as abc", "[a-z0-9]{1,16}"),
            "abc",
            "The characters that replace {s} in a tile URL."),
    MAP_CREDIT("map.credit", "YIKE_MAP_CREDIT", Check.TEXT, "", "The credit that the tile provider requires."),
    MAP_DATUM("map.datum", "YIKE_MAP_DATUM", Check.oneOf("wgs84", "gcj02"), "wgs84", "The datum of the tiles."),
    MAP_MAX_ZOOM(
            "map.max-zoom",
            "YIKE_MAP_MAX_ZOOM",
            Check.matching("a zoom level from 10 to 22", "1\\d|2[0-2]"),
            "18",
            "The highest zoom level that the tile provider has."),
    MAP_PUBLISH_EXTRACT(
            "map.publish-extract",
            "YIKE_MAP_PUBLISH_EXTRACT",
            Check.BOOLEAN,
            "true",
            "Whether browsers get the extract's streets. If false, maps show only raster tiles."),
    PUBLIC_URL(
            "server.public-url",
            "YIKE_PUBLIC_URL",
            Check.PUBLIC_URL,
            "",
            "The address that people open. It must be https, except on a loopback address."),
    PORT("server.port", "YIKE_PORT", Check.PORT, "8080", "The gateway's port. Point the reverse proxy at it."),
    ADDRESS(
            "server.address",
            "",
            Check.oneOf("127.0.0.1", "0.0.0.0"),
            "127.0.0.1",
            "The gateway's listen address. Use 0.0.0.0 only if the reverse proxy is on another machine."),
    TRUSTED_PROXIES(
            "server.trusted-proxies",
            "YIKE_TRUSTED_PROXIES",
            Check.matching("networks such as 10.0.0.0/8", "[\\p{XDigit}.:]+/\\d+(, ?[\\p{XDigit}.:]+/\\d+)*"),
            "127.0.0.1/32",
            "Networks of reverse proxies whose X-Forwarded-* headers are accepted."),
    ALLOWED_ORIGINS(
            "server.allowed-origins",
            "YIKE_ALLOWED_ORIGINS",
            Check.TEXT,
            "",
            "Origins of other web apps that may call the API (CORS)."),
    RATE_LIMIT(
            "server.rate-limit", "YIKE_RATE_LIMIT_PER_SECOND", Check.COUNT, "200", "Requests per second and client."),
    RATE_BURST("server.rate-burst", "YIKE_RATE_LIMIT_BURST", Check.COUNT, "400", "Requests in one burst per client."),
    MOST_WAITING(
            "server.most-waiting-orders",
            "YIKE_MOST_WAITING_ORDERS",
            Check.COUNT,
            "500",
            "New orders get 503 while this many wait for their first offer to a store."),
    STATEMENT_TIMEOUT(
            "server.statement-timeout",
            "YIKE_DB_STATEMENT_TIMEOUT",
            Check.matching("a time such as 8s or 500ms, or 0", "0|[1-9]\\d{0,5}(ms|s)"),
            "8s",
            "A database statement that takes longer is cancelled, and its request gets 503. 0 turns this off."),
    KEEP_DETAILS(
            "server.keep-details-days",
            "YIKE_KEEP_DETAILS_DAYS",
            Check.matching("0, or a number of days from 30", "0|[3-9]\\d|[1-9]\\d{2,4}"),
            "0",
            "Days after which the details of an ended order are deleted for good; at least 30. 0 keeps them."),
    MEMORY(
            "server.memory",
            "",
            Check.MEMORY,
            "",
            "The largest Java heap that all services share, such as 1500m. Default: half of the memory of the machine or"
                    + " its cgroup, less 256m; from 320m to 8g."),
    LOG_FORMAT("server.log-format", "YIKE_LOG_FORMAT", Check.oneOf("text", "ecs"), "text", "text, or ecs for JSON."),
    OTLP_ENDPOINT("server.otlp-endpoint", "YIKE_OTLP_ENDPOINT", Check.HTTP_URL, "", "An OTLP/HTTP trace collector."),
    NEEDS_COURIER(
            "orders.needs-courier",
            "YIKE_NEEDS_COURIER",
            Check.BOOLEAN,
            "true",
            "Whether immediate delivery by courier is offered only while a courier is on shift."),
    LAST_STORE_WAIT(
            "orders.last-store-wait",
            "YIKE_LAST_STORE_WAIT",
            Check.matching("0, or a time from 1m to 10m", "0|([1-9]|10)m"),
            "10m",
            "How long an offer stays open if no other store can serve the order. 0 gives the usual 60 seconds."),
    CLOSE_ON_HOLIDAYS(
            "orders.close-on-holidays",
            "YIKE_CLOSE_ON_HOLIDAYS",
            Check.BOOLEAN,
            "",
            "Whether new stores and new delivery hours close on the city's holidays. Default: true, except in China."),
    COURIER_WANTED_AFTER(
            "orders.courier-wanted-after",
            "YIKE_COURIER_WANTED_AFTER",
            Check.matching("a time from 1m to 19m", "([1-9]|1[0-9])m"),
            "3m",
            "Time without a courier after the order is ready, after which the store and the buyer are notified."),
    CARD_AT_DOOR(
            "orders.card-at-door",
            "YIKE_CARD_AT_DOOR",
            Check.BOOLEAN,
            "false",
            "Whether a delivery can be paid by card at the door, until an operator saves the tariff under Settings → Tariffs."),
    SMTP_HOST(
            "smtp.host", "YIKE_SMTP_HOST", Check.HOST, "", "The mail server for verification codes and notifications."),
    SMTP_PORT("smtp.port", "YIKE_SMTP_PORT", Check.PORT, "", "Usually 587 with starttls, 465 with tls, 25 with none."),
    SMTP_SECURITY(
            "smtp.security",
            "YIKE_SMTP_SECURITY",
            Check.oneOf("starttls", "tls", "none"),
            "starttls",
            "starttls, tls or none."),
    SMTP_FROM("smtp.from", "YIKE_SMTP_FROM", Check.matching("an email address", ".+@.+"), "", "The sender's address."),
    SMTP_USER("smtp.user", "YIKE_SMTP_USER", Check.TEXT, "", "Put its password in secrets.properties as smtp."),
    CODE_SENDER(
            "code-sender.url",
            "YIKE_CODE_SENDER_URL",
            Check.HTTP_URL,
            "",
            "Your own HTTP service that sends codes by SMS. Its key is code-sender in secrets.properties."),
    ALIYUN_KEY_ID(
            "aliyun.key-id",
            "YIKE_ALIYUN_KEY_ID",
            Check.WORD,
            "",
            "The AccessKey ID for Aliyun SMS. Its secret is aliyun in secrets.properties."),
    ALIYUN_SIGN_NAME(
            "aliyun.sign-name",
            "YIKE_ALIYUN_SIGN_NAME",
            Check.TEXT,
            "",
            "The approved SMS signature, without brackets."),
    ALIYUN_URL(
            "aliyun.url",
            "YIKE_ALIYUN_URL",
            Check.HTTP_URL,
            "",
            "Replaces Aliyun's own address, for a proxy or a test."),
    WECHAT_APP(
            "wechat.app",
            "YIKE_WECHAT_APP",
            Check.matching("an AppID such as wx0123456789abcdef", "wx\\w{16}"),
            "",
            "The AppID of a WeChat service account. Its AppSecret is wechat in secrets.properties."),
    WECHAT_MINI_APP(
            "wechat.mini-app",
            "YIKE_WECHAT_MINI_APP",
            Check.matching("an AppID such as wx0123456789abcdef", "wx\\w{16}"),
            "",
            "The AppID of a WeChat mini program. Its AppSecret is wechat-mini in secrets.properties."),
    WECHAT_URL(
            "wechat.url",
            "YIKE_WECHAT_URL",
            Check.HTTP_URL,
            "",
            "Replaces the address of WeChat's API, for a proxy or a test."),
    PUSH_CONTACT(
            "push.contact",
            "YIKE_PUSH_CONTACT",
            Check.matching("an email address or an https URL", "\\S+@\\S+|https://\\S+"),
            "",
            "Where browsers' push services can reach you: an email address or an https URL. Default: the public URL."),
    YILIANYUN_CLIENT(
            "yilianyun.client-id",
            "YIKE_YILIANYUN_CLIENT_ID",
            Check.WORD,
            "",
            "Lets stores connect Yilianyun cloud printers. The application's secret is yilianyun in secrets.properties."),
    YILIANYUN_URL(
            "yilianyun.url",
            "YIKE_YILIANYUN_URL",
            Check.HTTP_URL,
            "",
            "Replaces the address of Yilianyun's API, for a proxy or a test."),
    CODE_TEMPLATE(
            "templates.sms.code",
            "YIKE_ALIYUN_CODE_TEMPLATE",
            Check.TEXT,
            "",
            "Aliyun's template for verification codes. Add templates of notifications as sms.MOMENT and wechat.MOMENT."),
    MANDATE_TEMPLATE(
            "templates.sms.mandate-code",
            "YIKE_ALIYUN_MANDATE_TEMPLATE",
            Check.TEXT,
            "",
            "Aliyun's template for the code that grants a mandate."),
    CHECKOUT_WAYS(
            "checkout.ways",
            "YIKE_CHECKOUT_WAYS",
            Check.listOf("wechat_jsapi", "wechat_h5", "wechat_native", "alipay_wap", "alipay_page", "stripe"),
            "",
            "How residents can pay online: wechat_jsapi, wechat_h5, wechat_native, alipay_wap, alipay_page, stripe."),
    CHECKOUT_SELLER("checkout.seller", "YIKE_CHECKOUT_SELLER", Check.TEXT, "", "The seller's name, as payers see it."),
    CHECKOUT_PAYEE(
            "checkout.payee",
            "YIKE_CHECKOUT_PAYEE",
            Check.oneOf("operator", "store"),
            "",
            "Who receives the money for an order: operator or store. Required with the ways; operator may need a licence."),
    CHECKOUT_WECHAT_SUB_MERCHANT(
            "checkout.wechat-sub-merchant",
            "YIKE_CHECKOUT_WECHAT_SUB_MERCHANT",
            Check.matching("a merchant id of 6 to 32 digits", "\\d{6,32}"),
            "",
            "Your own sub_mchid under your WeChat Pay service provider account, for bookings and pickups."),
    WECHAT_PAY_MERCHANT(
            "wechat-pay.merchant",
            "YIKE_WECHATPAY_MERCHANT",
            Check.matching("a merchant id of 6 to 32 digits", "\\d{6,32}"),
            "",
            "The merchant id (mchid). Its APIv3 key is wechat-pay in secrets.properties."),
    WECHAT_PAY_MERCHANT_NAME(
            "wechat-pay.merchant-name",
            "YIKE_WECHATPAY_MERCHANT_NAME",
            Check.matching("a name of at most 50 characters", "\\P{Cntrl}{1,50}"),
            "",
            "Your service provider's registered name, for adding you as a receiver of profit sharing."),
    WECHAT_PAY_SERIAL(
            "wechat-pay.serial",
            "YIKE_WECHATPAY_SERIAL",
            Check.matching("a hexadecimal serial number", "\\p{XDigit}+"),
            "",
            "The serial number of the merchant's API certificate."),
    WECHAT_PAY_PRIVATE_KEY(
            "wechat-pay.private-key",
            "YIKE_WECHATPAY_PRIVATE_KEY",
            Check.KEY_FILE,
            "",
            "The file with the merchant's private key, such as keys/apiclient_key.pem, relative to this folder."),
    WECHAT_PAY_PUBLIC_KEY(
            "wechat-pay.public-key",
            "YIKE_WECHATPAY_PUBLIC_KEY",
            Check.KEY_FILE,
            "",
            "The file with WeChat Pay's public key, such as keys/pub_key.pem."),
    WECHAT_PAY_PUBLIC_KEY_ID(
            "wechat-pay.public-key-id",
            "YIKE_WECHATPAY_PUBLIC_KEY_ID",
            Check.matching("an id that begins with PUB_KEY_ID_", "PUB_KEY_ID_\\w+"),
            "",
            "The id of that public key."),
    WECHAT_PAY_URL(
            "wechat-pay.url",
            "YIKE_WECHATPAY_URL",
            Check.HTTP_URL,
            "",
            "Replaces WeChat Pay's own address, for a proxy or a test."),
    ALIPAY_APP(
            "alipay.app",
            "YIKE_ALIPAY_APP",
            Check.matching("an APPID of digits", "\\d{8,32}"),
            "",
            "The APPID of your Alipay application."),
    ALIPAY_PRIVATE_KEY(
            "alipay.private-key",
            "YIKE_ALIPAY_PRIVATE_KEY",
            Check.KEY_FILE,
            "",
            "The file with the application's private key, such as keys/alipay-app.pem, relative to this folder."),
    ALIPAY_PUBLIC_KEY(
            "alipay.public-key",
            "YIKE_ALIPAY_PUBLIC_KEY",
            Check.KEY_FILE,
            "",
            "The file with Alipay's public key (not the application's)."),
    ALIPAY_URL(
            "alipay.url",
            "YIKE_ALIPAY_URL",
            Check.HTTP_URL,
            "",
            "Replaces Alipay's own address, for example with that of its sandbox."),
    STRIPE_METHODS(
            "stripe.methods",
            "YIKE_STRIPE_METHODS",
            Check.listOf("bancontact", "blik", "ideal", "mb_way", "twint"),
            "",
            "Methods that Stripe's page offers beside cards: bancontact, blik, ideal, mb_way, twint."),
    STRIPE_HOLD_CARDS(
            "stripe.hold-cards",
            "YIKE_STRIPE_HOLD_CARDS",
            Check.BOOLEAN,
            "",
            "Set to true to hold card payments and capture only what is kept, which saves fees."),
    STRIPE_URL(
            "stripe.url",
            "YIKE_STRIPE_URL",
            Check.HTTP_URL,
            "",
            "Replaces Stripe's own address. The secrets are stripe, stripe-order, stripe-booking and stripe-recycling."),
    PAYMENTS(
            "payments.url",
            "YIKE_PAYMENT_PROVIDER_URL",
            Check.HTTP_URL,
            "",
            "Your own provider of payments by token; its key is payment-provider in secrets.properties."),
    LOCKS(
            "locks.url",
            "YIKE_LOCK_PROVIDER_URL",
            Check.HTTP_URL,
            "",
            "A door lock provider; its key is lock-provider in secrets.properties. Without one, keepers open doors."),
    TTLOCK_CLIENT(
            "ttlock.client-id",
            "YIKE_TTLOCK_CLIENT_ID",
            Check.TEXT,
            "",
            "Sends door codes to TTLock. The application's client secret is ttlock in secrets.properties."),
    TTLOCK_USER(
            "ttlock.username",
            "YIKE_TTLOCK_USERNAME",
            Check.TEXT,
            "",
            "The TTLock app account that administers the locks. Its password is ttlock-password in secrets.properties."),
    TTLOCK_URL(
            "ttlock.url",
            "YIKE_TTLOCK_URL",
            Check.HTTP_URL,
            "",
            "Replaces TTLock's default address, for example with that of your application's region."),
    ROUTING_ENGINE(
            "routing.engine",
            "YIKE_ROUTING_ENGINE",
            Check.oneOf("streets", "built-in", "osrm", "graphhopper"),
            "",
            "Computes travel times: streets, built-in (the straight line), osrm or graphhopper. Default: streets if"
                    + " map.streets is an extract, else built-in."),
    ROUTING_URL(
            "routing.url",
            "YIKE_ROUTING_ENGINE_URL",
            Check.HTTP_URL,
            "",
            "The routing engine's base URL. With OSRM, the server for bicycles."),
    ROUTING_WALKING_URL(
            "routing.walking-url",
            "YIKE_ROUTING_ENGINE_WALKING_URL",
            Check.HTTP_URL,
            "",
            "The OSRM server for pedestrians. Without it, walks follow the map extract."),
    ROUTING_DRIVING_URL(
            "routing.driving-url",
            "YIKE_ROUTING_ENGINE_DRIVING_URL",
            Check.HTTP_URL,
            "",
            "The OSRM server for cars. Without it, drives follow the map extract."),
    PLACES(
            "places.provider",
            "YIKE_PLACES",
            Check.oneOf("none", "amap", "photon"),
            "none",
            "Adds suggestions to the address search: none, amap or photon. Amap's key is amap in secrets.properties."),
    PLACES_URL("places.url", "YIKE_PLACES_URL", Check.HTTP_URL, "", "The base URL of your Photon server."),
    PLACES_REGION(
            "places.region",
            "YIKE_PLACES_REGION",
            Check.TEXT,
            "",
            "Amap's adcode of the city, such as 310000. Its suggestions are limited to it."),
    MQTT_URL(
            "mqtt.url",
            "YIKE_MQTT_URL",
            Check.url("a URL such as mqtts://host:8883", "mqtt", "mqtts"),
            "",
            "Turns MQTT on for bin sensors: the address at which they reach it. It needs RabbitMQ."),
    MQTT_PORT("mqtt.port", "", Check.PORT, "1883", "The broker's MQTT port on 127.0.0.1. Point a TLS proxy at it."),
    POSTGRESQL(
            "postgresql.url",
            "",
            Check.matching(
                    "a JDBC URL such as jdbc:postgresql://host:5432/postgres", "jdbc:postgresql://[^/]+/\\w+(\\?.*)?"),
            "",
            "JDBC URL of your own PostgreSQL 18. Without it, Yike runs an installed or the embedded one."),
    POSTGRESQL_USER(
            "postgresql.user",
            "",
            Check.TEXT,
            "postgres",
            "A role with CREATEDB and CREATEROLE. Its password is postgresql in secrets.properties."),
    POSTGRESQL_PREFIX(
            "postgresql.prefix",
            "",
            Check.matching("lower-case letters and underscores", "[a-z][a-z_]{0,40}"),
            "yike_",
            "Prefix of the databases and roles on your own PostgreSQL. Each city needs its own."),
    REDIS(
            "redis.url",
            "YIKE_REDIS_URL",
            Check.url("a URL such as redis://host:6379", "redis", "rediss"),
            "",
            "Your own Redis, as redis://:password@host:6379. Without it, Yike runs an installed or the embedded one."),
    REDIS_SENTINELS(
            "redis.sentinels",
            "YIKE_REDIS_SENTINELS",
            Check.matching(
                    "host:port, several separated by commas", "[\\w.:\\[\\]-]+:\\d{1,5}(, ?[\\w.:\\[\\]-]+:\\d{1,5})*"),
            "",
            "Your Redis Sentinels, as host:port. The primary that they name replaces the host and port of the URL."),
    REDIS_SENTINEL_MASTER(
            "redis.sentinel-master",
            "YIKE_REDIS_SENTINEL_MASTER",
            Check.WORD,
            "mymaster",
            "The name under which the Sentinels monitor the primary."),
    RABBITMQ(
            "rabbitmq.addresses",
            "YIKE_AMQP_ADDRESSES",
            Check.matching("host:port, several separated by commas", "[\\w.:\\[\\]-]+(, ?[\\w.:\\[\\]-]+)*"),
            "",
            "Your own RabbitMQ, as host:port. Without it, Yike runs an installed RabbitMQ or the embedded Qpid."),
    RABBITMQ_USER("rabbitmq.user", "YIKE_AMQP_USER", Check.TEXT, "yike", "Its password is amqp in secrets.properties."),
    RABBITMQ_QUORUM(
            "rabbitmq.quorum-queues", "YIKE_AMQP_QUORUM", Check.BOOLEAN, "false", "Use true on a RabbitMQ cluster."),
    BROKER(
            "rabbitmq.local",
            "YIKE_BROKER",
            Check.oneOf("rabbitmq", "qpid"),
            "",
            "Which broker Yike runs when no address is set: rabbitmq (installed) or qpid (embedded).");

    private final String key;
    private final String variable;

    @SuppressWarnings("ImmutableEnumChecker") // The warning is suppressed because a check has no mutable state.
    private final Check check;

    private final String fallback;
    private final String description;

    Setting(String key, String variable, Check check, String fallback, String description) {
        this.key = key;
        this.variable = variable;
        this.check = check;
        this.fallback = fallback;
        this.description = description;
    }

    /// The key with its section, such as `city.name`.
    public String key() {
        return key;
    }

    /// The environment variable that means the same; empty if there is none.
    public String variable() {
        return variable;
    }

    /// The default value; may be empty.
    public String fallback() {
        return fallback;
    }

    public String description() {
        return description;
    }

    /// Whether the value is the path of a key file, relative to the data folder.
    public boolean isKeyFile() {
        return check.equals(Check.KEY_FILE);
    }

    /// Why the value cannot be used; empty if it can. The value is not repeated, since a URL may hold a
    /// password.
    public Optional<String> problem(String value) {
        return check.accepts().test(value) ? Optional.empty() : Optional.of("must be " + check.expected());
    }

    static Optional<Setting> find(String key) {
        return Arrays.stream(values()).filter(each -> each.key.equals(key)).findAny();
    }
}
