package io.yike.cli.stack;

import io.yike.cli.settings.InvalidSettings;
import io.yike.cli.settings.ServiceCatalog;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.facts.Amount;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/// The variables that a real city's settings add to the services' environment. They contain no demo values.
///
/// @param environment this process's environment variables, which the services inherit
record CityVariables(Settings settings, Secrets secrets, Map<String, String> environment)
        implements Variables.Additions {

    private static final String PUSH_KEY = "YIKE_PUSH_PRIVATE_KEY";
    private static final String API_V3_KEY = "YIKE_WECHATPAY_API_V3_KEY";

    @Override
    public Map<String, String> of(Service service, UnaryOperator<URI> toProvider) {
        var variables = new LinkedHashMap<>(settings.variables());
        // The stack reads these variables itself, and sets them for each service.
        variables.keySet().removeIf(name -> name.matches("YIKE_(PORT|BROKER|AMQP_.*|REDIS_URL)"));
        variables.keySet().removeIf(name -> !isReadBy(service, name));
        variables.put("YIKE_PROFILE", "production");
        if (settings.find(Setting.POSTGRESQL).isEmpty()) {
            // The city's own PostgreSQL has no standby that could take its place.
            variables.put("YIKE_DB_WATCH_PRIMARY", "false");
        }
        variables.put("YIKE_ISSUER_URI", settings.publicUrl().toString());
        if (service == Service.GATEWAY) {
            variables.put("SERVER_ADDRESS", settings.get(Setting.ADDRESS));
        }
        if (service == Service.GATEWAY || service == Service.DISPATCH) {
            ExternalRedis.of(settings, secrets, environment).ifPresent(redis -> variables.putAll(redis.passwords()));
        }
        if (service == Service.IDENTITY) {
            addSecret(variables, Setting.CODE_SENDER, "code-sender", "YIKE_CODE_SENDER_KEY");
        }
        if (service.sendsMessages()) {
            addSecret(variables, Setting.SMTP_USER, "smtp", "YIKE_SMTP_PASSWORD");
            addSecret(variables, Setting.ALIYUN_KEY_ID, "aliyun", "YIKE_ALIYUN_SECRET");
            addWeChatSecret(variables);
        }
        if (service == Service.IDENTITY || service.takesPayments()) {
            addSecret(variables, Setting.WECHAT_MINI_APP, "wechat-mini", "YIKE_WECHAT_MINI_SECRET");
        }
        if (service == Service.WEBHOOK) {
            addSecret(variables, Setting.YILIANYUN_CLIENT, "yilianyun", "YIKE_YILIANYUN_SECRET");
            variables.put(PUSH_KEY, secret("push", PUSH_KEY).orElseGet(secrets::pushKey));
            // The contact must be an https URL, also where a loopback public URL is plain http.
            variables.putIfAbsent(
                    Setting.PUSH_CONTACT.variable(),
                    "https://" + settings.publicUrl().getRawAuthority());
        }
        if (service.takesPayments()) {
            addCheckoutSecrets(variables, service);
            variables.put("YIKE_PAYMENT_PROVIDER", kind(Setting.PAYMENTS));
            addSecret(variables, Setting.PAYMENTS, "payment-provider", "YIKE_PAYMENT_PROVIDER_KEY");
        }
        if (service == Service.BOOKING) {
            addLockProvider(variables);
        }
        if (service == Service.CITY && settings.get(Setting.PLACES).equals("amap")) {
            requireSecret(variables, "places.provider is amap", "amap", "YIKE_PLACES_KEY");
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
        settings.templates().forEach((key, template) -> {
            boolean isVerificationCodeTemplate = key.matches("templates\\.sms\\.(mandate-)?code\\..*");
            if (service == (isVerificationCodeTemplate ? Service.IDENTITY : Service.WEBHOOK)) {
                properties.put("yike.messages." + key, template);
            }
        });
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

    private void addLockProvider(Map<String, String> variables) {
        boolean isTtLock = settings.find(Setting.TTLOCK_CLIENT).isPresent();
        if (isTtLock && settings.find(Setting.LOCKS).isPresent()) {
            throw new InvalidSettings("locks.url and ttlock.client-id are both set; a city has one lock provider");
        }
        if (isTtLock != settings.find(Setting.TTLOCK_USER).isPresent()) {
            throw new InvalidSettings("ttlock.client-id and ttlock.username must be set together");
        }
        variables.put("YIKE_LOCK_PROVIDER", isTtLock ? "ttlock" : kind(Setting.LOCKS));
        addSecret(variables, Setting.LOCKS, "lock-provider", "YIKE_LOCK_PROVIDER_KEY");
        addSecret(variables, Setting.TTLOCK_CLIENT, "ttlock", "YIKE_TTLOCK_CLIENT_SECRET");
        addSecret(variables, Setting.TTLOCK_USER, "ttlock-password", "YIKE_TTLOCK_PASSWORD");
    }

    /// Whether the service gets this variable. A provider's account goes only to the services that use it.
    private static boolean isReadBy(Service service, String variable) {
        if (variable.matches("YIKE_(WECHATPAY|ALIPAY|STRIPE)_.*")) {
            return service.takesPayments();
        } else if (variable.equals("YIKE_WECHAT_URL")) {
            return service.sendsMessages() || service.takesPayments();
        } else if (variable.matches("YIKE_(ALIYUN|SMTP)_.*")) {
            return service.sendsMessages();
        } else if (variable.startsWith("YIKE_TTLOCK_")) {
            return service == Service.BOOKING;
        }
        return !variable.matches("YIKE_(PUSH|YILIANYUN)_.*") || service == Service.WEBHOOK;
    }

    /// Adds the WeChat secret if it is needed to link accounts or send messages. Payments by QR code or H5 need
    /// only the AppID.
    private void addWeChatSecret(Map<String, String> variables) {
        String variable = "YIKE_WECHAT_SECRET";
        boolean hasServiceAccount = !settings.find(Setting.WECHAT_APP).equals(settings.find(Setting.WECHAT_MINI_APP));
        if ((hasServiceAccount && settings.paymentMethods().contains("wechat_jsapi"))
                || settings.templates().keySet().stream().anyMatch(key -> key.startsWith("templates.wechat."))
                || secret("wechat", variable).isPresent()) {
            addSecret(variables, Setting.WECHAT_APP, "wechat", variable);
        }
    }

    /// Adds the secrets of the checkout providers. A provider stays configured after its payment methods are
    /// removed, so that earlier payments can be refunded.
    private void addCheckoutSecrets(Map<String, String> variables, Service service) {
        addSecret(variables, Setting.WECHAT_PAY_MERCHANT, "wechat-pay", API_V3_KEY);
        String apiV3Key = variables.get(API_V3_KEY);
        if (apiV3Key != null && apiV3Key.length() != 32) {
            throw new InvalidSettings("wechat-pay in secrets.properties must be the APIv3 key of 32 characters");
        }
        if (settings.paymentMethods().contains("stripe")
                || secret("stripe", "YIKE_STRIPE_KEY").isPresent()) {
            requireSecret(variables, "Stripe is in use", "stripe", "YIKE_STRIPE_KEY");
            requireSecret(variables, "Stripe is in use", "stripe-" + service.database, "YIKE_STRIPE_NOTICE_SECRET");
        }
    }

    private void addSecret(Map<String, String> variables, Setting needs, String key, String variable) {
        if (settings.find(needs).isPresent()) {
            requireSecret(variables, needs.key() + " is set", key, variable);
        }
    }

    private void requireSecret(Map<String, String> variables, String reason, String key, String variable) {
        variables.put(
                variable,
                secret(key, variable)
                        .orElseThrow(() -> new InvalidSettings(
                                "%s, so secrets.properties needs the key %s".formatted(reason, key))));
    }

    private Optional<String> secret(String key, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isEmpty())
                .or(() -> secrets.find(key));
    }

    /// Leaves out the secrets.
    @Override
    public String toString() {
        return "CityVariables";
    }
}
