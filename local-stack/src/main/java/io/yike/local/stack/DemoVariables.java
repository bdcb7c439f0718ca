package io.yike.local.stack;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// What the demo adds to the services' environment: a sandbox provider, a card, and shorter waits.
///
/// @param gateway the default of the public URL
/// @param environment of this process; a variable that is set there keeps its value
record DemoVariables(
        PaymentProviderPart payments, DataFolder data, Secrets secrets, URI gateway, Map<String, String> environment)
        implements Variables.Additions {

    @Override
    public Map<String, String> of(Service service, UnaryOperator<URI> toProvider) {
        var variables = new LinkedHashMap<String, String>();
        String streets = environment.getOrDefault(
                "YIKE_STREETS",
                environment.getOrDefault("YIKE_CITY_STREETS", data.of("demo").toString()));
        switch (service) {
            case IDENTITY -> {
                variables.put(
                        "YIKE_CODE_SENDER_URL",
                        toProvider.apply(URI.create(payments.messages())).toString());
                variables.put("YIKE_CODE_SENDER_KEY", payments.key());
            }
            // Visitors may place test orders beside the city's.
            case ORDER -> variables.put("YIKE_SANDBOX_PLATFORMS", "any");
            case BOOKING -> {
                // The demo's locker is small.
                variables.put("YIKE_CELL_OPENS_AGAIN_WITHIN", "20s");
                variables.put("YIKE_LOCK_PROVIDER_URL", payments.address());
                variables.put("YIKE_LOCK_PROVIDER_KEY", payments.key());
            }
            // The demo's couriers move many times faster than real ones.
            case DISPATCH -> variables.put("YIKE_UNREACHABLE_AFTER", "5s");
            case WEBHOOK -> {
                // A visitor's webhook receiver runs on this machine, too.
                variables.put("YIKE_WEBHOOK_HTTP", "true");
                variables.put("YIKE_WEBHOOK_ALLOWED_NETWORKS", "127.0.0.0/8,::1/128");
            }
            // The demo's day is short: a slot may begin in a moment.
            case RECYCLING -> variables.put("YIKE_RECYCLING_PICKUPS_LEAD", "PT1S");
            case CITY -> variables.put("YIKE_CITY_STREETS", streets);
            case GATEWAY -> {
                variables.put("YIKE_PAGES_CARD_TOKEN", "tok_ok");
                variables.put("YIKE_STREETS", streets);
                // A guest sees the goods around the centre before choosing an address.
                if (Stream.of("YIKE_BOUNDS", "YIKE_STREETS", "YIKE_CITY_STREETS")
                        .noneMatch(environment::containsKey)) {
                    variables.put("YIKE_CENTRE", "31.2304,121.4737");
                }
                variables.put(
                        "YIKE_DOCS_DEMO", data.of("demo").resolve("docs.json").toString());
            }
            case STORE -> {}
        }
        if (service == Service.IDENTITY || service == Service.GATEWAY) {
            variables.put("YIKE_PAGES_HELP_PHONE", "+8619900700000");
        }
        if (Set.of(Service.STORE, Service.DISPATCH, Service.RECYCLING).contains(service)) {
            variables.put("YIKE_STREETS", streets);
            variables.put("YIKE_ROUTING_ENGINE", "built-in");
        }
        if (service.takesPayments()) {
            variables.put(
                    "YIKE_PAYMENT_PROVIDER_URL",
                    toProvider.apply(URI.create(payments.address())).toString());
            variables.put("YIKE_PAYMENT_PROVIDER_KEY", payments.key());
        }
        if (LocalStack.hasSimulators(environment)) {
            variables.putAll(new SimulatorVariables(payments, secrets, gateway).of(service, toProvider));
        }
        variables.put("YIKE_CURRENCY", LocalStack.currency(environment));
        variables.replaceAll(environment::getOrDefault);
        for (String name : new String[] {"YIKE_OTLP_ENDPOINT", "YIKE_ISSUER_URI", "YIKE_OBJECTS_DIR"}) {
            if (environment.containsKey(name)) {
                variables.put(name, environment.get(name));
            }
        }
        if (environment.containsKey("YIKE_PUBLIC_URL")) {
            variables.putIfAbsent(
                    "YIKE_ISSUER_URI", environment.get("YIKE_PUBLIC_URL").replaceAll("/$", ""));
        }
        return variables;
    }

    /// Without the environment, which may hold secrets.
    @Override
    public String toString() {
        return "DemoVariables[" + data + "]";
    }
}
