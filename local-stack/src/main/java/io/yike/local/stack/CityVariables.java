package io.yike.local.stack;

import io.yike.local.settings.Amount;
import io.yike.local.settings.InvalidSettings;
import io.yike.local.settings.ServiceCatalog;
import io.yike.local.settings.Setting;
import io.yike.local.settings.Settings;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/// What a real city's settings add to the services' environment. Nothing of the demo is in it.
///
/// @param environment of this process, which the services inherit
record CityVariables(Settings settings, Secrets secrets, Map<String, String> environment)
        implements Variables.Additions {

    @Override
    public Map<String, String> of(Service service, UnaryOperator<URI> toProvider) {
        var variables = new LinkedHashMap<>(settings.variables());
        // The stack has read these, and sets them for each service.
        variables.keySet().removeIf(name -> name.matches("YIKE_(PORT|BROKER|AMQP_.*|REDIS_URL)"));
        variables.put("YIKE_PROFILE", "production");
        variables.put("YIKE_ISSUER_URI", settings.publicUrl().toString());
        settings.streets().ifPresent(file -> variables.put("YIKE_CITY_STREETS", file.toString()));
        if (service == Service.GATEWAY) {
            variables.put("SERVER_ADDRESS", settings.get(Setting.ADDRESS));
        }
        if (service == Service.IDENTITY) {
            addSecret(variables, Setting.SMTP_USER, "smtp", "YIKE_SMTP_PASSWORD");
            addSecret(variables, Setting.CODE_SENDER, "code-sender", "YIKE_CODE_SENDER_KEY");
        }
        if (service.takesPayments()) {
            variables.put("YIKE_PAYMENT_PROVIDER", kind(Setting.PAYMENTS));
            addSecret(variables, Setting.PAYMENTS, "payment-provider", "YIKE_PAYMENT_PROVIDER_KEY");
        }
        if (service == Service.BOOKING) {
            variables.put("YIKE_LOCK_PROVIDER", kind(Setting.LOCKS));
            addSecret(variables, Setting.LOCKS, "lock-provider", "YIKE_LOCK_PROVIDER_KEY");
        }
        if (environment.containsKey("YIKE_OBJECTS_DIR")) {
            variables.put("YIKE_OBJECTS_DIR", environment.get("YIKE_OBJECTS_DIR"));
        }
        var properties = properties(service);
        properties.keySet().removeIf(property -> overriding(property).isPresent());
        variables.put("SPRING_APPLICATION_JSON", JsonMapper.shared().writeValueAsString(properties));
        return variables;
    }

    /// One sentence for each value of the file that an environment variable replaces.
    List<String> overrides() {
        var overrides = new ArrayList<>(settings.overrides());
        for (var service : Service.values()) {
            for (String property : properties(service).keySet()) {
                overriding(property)
                        .ifPresent(variable -> overrides.add("%s in the environment overrides %s of %s in %s"
                                .formatted(variable, property, service.id, Settings.FILE)));
            }
        }
        return overrides;
    }

    private Map<String, String> properties(Service service) {
        var properties = new LinkedHashMap<String, String>();
        for (var amount : Amount.values()) {
            if (amount.service().equals(service.id)) {
                properties.put(amount.property(), Long.toString(settings.minorUnits(amount)));
            }
        }
        properties.putAll(settings.serviceProperties().getOrDefault(service.id, Map.of()));
        return properties;
    }

    private Optional<String> overriding(String property) {
        return environment.keySet().stream()
                .filter(name -> ServiceCatalog.plain(name).equals(ServiceCatalog.plain(property)))
                .findAny();
    }

    private String kind(Setting url) {
        return settings.find(url).isPresent() ? "http" : "none";
    }

    private void addSecret(Map<String, String> variables, Setting needs, String key, String variable) {
        if (settings.find(needs).isPresent()) {
            variables.put(
                    variable,
                    Optional.ofNullable(environment.get(variable))
                            .or(() -> secrets.find(key))
                            .orElseThrow(() -> new InvalidSettings(
                                    "%s is set, so secrets.properties needs the key %s".formatted(needs.key(), key))));
        }
    }

    /// Without the secrets.
    @Override
    public String toString() {
        return "CityVariables";
    }
}
