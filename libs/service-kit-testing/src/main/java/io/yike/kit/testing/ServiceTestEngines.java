package io.yike.kit.testing;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/// Gives an application context its own database, exchange and Redis database, by setting the services' usual
/// variables.
final class ServiceTestEngines implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final String SOURCE = "service-test";

    /// For calls to other services. A busy machine can pause a test's JVM for longer than the real timeouts.
    private static final String CALL_TIMEOUT = "20s";

    static {
        // Most conditions hold within milliseconds. The timeout is generous because modules are tested in parallel.
        Awaitility.setDefaultPollInterval((polls, _) -> Duration.ofMillis(Math.min(100, 10L * polls * polls)));
        Awaitility.setDefaultTimeout(Duration.ofSeconds(45));
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(SOURCE, fresh(context.getEnvironment())));
        // This source comes last, so that a test can override it. If a busy machine delays the broker's confirmation,
        // the outbox publishes again and a test sees events twice. A second instance does not copy this source.
        Map<String, Object> defaults = Map.of(
                "yike.events.confirm-within", "40s",
                "yike.services.read-within", CALL_TIMEOUT,
                "YIKE_SINGLE_INSTANCE", "true");
        context.getEnvironment().getPropertySources().addLast(new MapPropertySource(SOURCE + "-defaults", defaults));
        FirstInstance.register(context);
    }

    private static Map<String, Object> fresh(Environment environment) {
        String stored = environment.getProperty(StoredDataTest.PROPERTY);
        Engines.Database database = stored == null
                ? Engines.freshDatabase()
                : StoredData.read(stored).restore();
        Engines.Amqp broker = Engines.amqp();
        Tokens tokens = Tokens.get();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("YIKE_DB_URL", database.url());
        values.put("YIKE_DB_USER", database.user());
        values.put("YIKE_DB_PASSWORD", database.password());
        values.put("YIKE_AMQP_ADDRESSES", broker.host() + ":" + broker.port());
        values.put("YIKE_AMQP_USER", broker.user());
        values.put("YIKE_AMQP_PASSWORD", broker.password());
        values.put("YIKE_AMQP_QUORUM", String.valueOf(broker.isRabbitMq()));
        values.put("yike.events.exchange", Engines.freshExchange());
        values.put("YIKE_REDIS_URL", Engines.freshRedis());
        values.put("YIKE_ISSUER_URI", tokens.issuer());
        values.put("YIKE_JWK_SET_URI", tokens.issuer() + "/oauth2/jwks");
        values.put("YIKE_TOKEN_URI", tokens.issuer() + "/oauth2/token");
        values.put("YIKE_CLIENT_SECRET", "secret-of-the-tests");
        values.put("resilience4j.timelimiter.configs.default.timeout-duration", CALL_TIMEOUT);
        // Poll soon after a change, because tests insert rows directly without waking the loops.
        values.put("yike.events.poll", "200ms");
        values.put("yike.deadlines.poll", "200ms");
        // Publish events without a batching delay, because tests wait for one event after another.
        values.put("yike.events.gather-for", "0ms");
        return values;
    }
}
