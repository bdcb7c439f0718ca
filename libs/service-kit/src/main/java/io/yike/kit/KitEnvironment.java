package io.yike.kit;

import io.yike.facts.Amount;
import io.yike.facts.CityFacts;
import java.security.Security;
import java.util.Currency;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/// Sets properties that are derived from other settings and cannot be expressed in `yike-kit.yaml`.
public final class KitEnvironment implements EnvironmentPostProcessor {

    /// Shortens the DNS cache before any post-processor runs, because Spring Cloud's looks up the host's name.
    public KitEnvironment() {
        shortenDnsCache();
    }

    /// Whether the service consumes at least one event type.
    public static boolean consumesEvents(Environment environment) {
        return !Binder.get(environment)
                .bind("yike.events.consumes", Bindable.setOf(String.class))
                .orElse(Set.of())
                .isEmpty();
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> derived = new HashMap<>();
        if ("ecs".equals(environment.getProperty("yike.log-format"))) {
            derived.put("logging.structured.format.console", "ecs");
        }
        String collector = environment.getProperty("yike.otlp-endpoint", "");
        if (!collector.isBlank()) {
            derived.put("management.opentelemetry.tracing.export.otlp.endpoint", traces(collector));
        }
        // Without a collector, spans are not recorded. Logs and events still carry their trace ids.
        derived.put("management.tracing.sampling.probability", collector.isBlank() ? "0.0" : "1.0");
        Currency currency = CityFacts.parseCurrency(environment.getProperty("yike.city.currency", ""));
        for (Amount amount : Amount.values()) {
            derived.put(
                    amount.property(),
                    amount.startingValue(currency).unscaledValue().longValueExact());
        }
        environment.getPropertySources().addLast(new MapPropertySource("yike-kit", derived));
    }

    /// The JVM caches an address for 30 s and an unknown name for 10 s, which is too long to follow a restarted
    /// container. It reads these properties once, at its first lookup. An operator's own setting stays.
    private static void shortenDnsCache() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "2");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
    }

    private static String traces(String collector) {
        return collector.endsWith("/v1/traces") ? collector : collector.replaceAll("/+$", "") + "/v1/traces";
    }
}
