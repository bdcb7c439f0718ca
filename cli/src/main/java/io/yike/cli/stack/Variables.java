package io.yike.cli.stack;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.settings.Settings;
import java.net.URI;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The environment variables of each service.
///
/// @param wiring how an instance reaches the others
/// @param additions the extra variables of the demo or of a real city
public record Variables(
        Secrets secrets,
        Map<Service, DatabaseAddress> databases,
        Map<Service, List<URI>> services,
        AmqpAddress amqp,
        URI redis,
        DataFolder data,
        Wiring wiring,
        Additions additions) {

    private static final String JDBC = "jdbc:postgresql://";

    /// Extra variables, beyond those that connect the parts. An extra variable replaces a connecting one of the
    /// same name.
    public interface Additions {

        /// The variables of one service.
        ///
        /// @param toProvider the address at which this instance reaches the sandbox provider
        Map<String, String> of(Service service, UnaryOperator<URI> toProvider);
    }

    /// @param instance the name of the instance that gets the variables
    Map<String, String> of(Service service, String instance, int port) {
        var variables = new LinkedHashMap<String, String>();
        variables.put("YIKE_PORT", Integer.toString(port));
        variables.put("SERVER_ADDRESS", "127.0.0.1");
        // The issuer is only a name in every token. No service calls it.
        variables.put("YIKE_ISSUER_URI", addresses(Service.GATEWAY).getFirst().toString());
        // A URL at the first instance stands for all that YIKE_IDENTITY_SERVICE_URIS lists.
        variables.put("YIKE_JWK_SET_URI", first(instance, Service.IDENTITY) + "/oauth2/jwks");
        variables.put("YIKE_TOKEN_URI", first(instance, Service.IDENTITY) + "/oauth2/token");
        variables.put("YIKE_CLIENT_SECRET", secrets.get("services"));
        variables.put("YIKE_REDIS_URL", wired(instance, "redis", redis).toString());
        // Clears inherited Redis settings, which would send the services to another Redis than the stack's.
        variables.put(ExternalRedis.PASSWORD, "");
        variables.put("YIKE_REDIS_SENTINELS", "");
        variables.put(
                "YIKE_AMQP_ADDRESSES",
                Arrays.stream(amqp.addresses().split(",", -1))
                        .map(address -> wiring.between(instance, "broker", address.strip()))
                        .collect(Collectors.joining(",")));
        variables.put("YIKE_AMQP_USER", amqp.user());
        variables.put("YIKE_AMQP_PASSWORD", amqp.password());
        variables.put("YIKE_AMQP_QUORUM", Boolean.toString(amqp.quorumQueues()));
        for (var other : Service.withUris()) {
            variables.put(other.urisVariable(), uris(instance, other));
        }
        variables.put("YIKE_LANGUAGE_DIR", data.of(Settings.LANGUAGE_FOLDER).toString());
        var database = databases.get(service);
        if (database != null) {
            variables.put("YIKE_DB_URL", jdbcUrl(instance, database));
            variables.put(
                    "YIKE_SINGLE_INSTANCE", Boolean.toString(addresses(service).size() == 1));
            variables.put("YIKE_DB_USER", database.user());
            variables.put("YIKE_DB_PASSWORD", database.password());
        }
        switch (service) {
            case IDENTITY -> {
                variables.put("YIKE_BOOTSTRAP_OPERATOR_SECRET", secrets.get("operator"));
                variables.put("YIKE_SERVICE_CLIENT_SECRET", secrets.get("services"));
                variables.put("YIKE_PAGES_CLIENT_SECRET", secrets.get("pages"));
            }
            case BOOKING -> variables.put("YIKE_BOOKING_CODE_KEY", secrets.get("booking-codes"));
            case DISPATCH ->
                variables.put("YIKE_OBJECTS_DIR", data.of("objects").toString());
            case RECYCLING -> variables.put("YIKE_RECYCLING_DEVICE_SECRET", secrets.get("device-keys"));
            case GATEWAY -> variables.put("YIKE_PAGES_CLIENT_SECRET", secrets.get("pages"));
            case ORDER, STORE, WEBHOOK, CITY -> {}
        }
        variables.putAll(additions.of(service, uri -> wired(instance, "payment-provider", uri)));
        return variables;
    }

    private URI first(String instance, Service service) {
        return wired(instance, service.instance(0), addresses(service).getFirst());
    }

    private String uris(String instance, Service service) {
        var uris = addresses(service);
        return IntStream.range(0, uris.size())
                .mapToObj(number -> wired(instance, service.instance(number), uris.get(number)))
                .map(URI::toString)
                .collect(Collectors.joining(","));
    }

    private List<URI> addresses(Service service) {
        return services.getOrDefault(service, List.of());
    }

    private URI wired(String instance, String to, URI uri) {
        var address = uri.getHost() + ":" + uri.getPort();
        return URI.create(uri.toString().replace(address, wiring.between(instance, to, address)));
    }

    private String jdbcUrl(String instance, DatabaseAddress database) {
        var rest = database.jdbcUrl().substring(JDBC.length());
        var path = rest.indexOf('/');
        return JDBC + wiring.between(instance, "postgresql", rest.substring(0, path)) + rest.substring(path);
    }

    /// Leaves out the secrets.
    @Override
    public String toString() {
        return "Variables[" + services + "]";
    }
}
