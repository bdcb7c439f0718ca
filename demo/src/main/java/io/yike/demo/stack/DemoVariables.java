package io.yike.demo.stack;

import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Secrets;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.Variables;
import io.yike.demo.ListenAddress;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The variables that the demo adds to the services' environment: a sandbox provider, a test card, and shorter waits.
///
/// @param gateway the default of the public URL
/// @param environment this process's environment variables; a variable that is set there keeps its value
record DemoVariables(
        PaymentProviderPart payments, DataFolder data, Secrets secrets, URI gateway, Map<String, String> environment)
        implements Variables.Additions {

    /// The variables that the services get only if the environment has them.
    private static final List<String> PASSED_ON = List.of(
            "YIKE_OTLP_ENDPOINT",
            "YIKE_ISSUER_URI",
            "YIKE_OBJECTS_DIR",
            "YIKE_CITY_NAME",
            "YIKE_CITY_SECOND_NAME",
            "YIKE_PAGES_DEMO_URL",
            "YIKE_DISPATCH_OFFERS_ANSWER_WITHIN");

    @Override
    public Map<String, String> of(Service service, UnaryOperator<URI> toProvider) {
        var variables = new LinkedHashMap<String, String>();
        switch (service) {
            case IDENTITY -> {
                variables.put(
                        "YIKE_CODE_SENDER_URL",
                        toProvider.apply(URI.create(payments.messages())).toString());
                variables.put("YIKE_CODE_SENDER_KEY", payments.key());
            }
            case ORDER -> {
                // Visitors may place test orders beside the simulated city's orders.
                variables.put("YIKE_SANDBOX_PLATFORMS", "any");
                // The simulated couriers carry card terminals.
                variables.put("YIKE_CARD_AT_DOOR", "true");
            }
            // A simulated clerk who ignores an offer never comes back to it.
            case STORE -> variables.put("YIKE_LAST_STORE_WAIT", "0");
            case BOOKING -> {
                // Shortens the time in which a cell can be opened again, because the demo's locker has
                // few cells.
                variables.put("YIKE_CELL_OPENS_AGAIN_WITHIN", "20s");
                variables.put("YIKE_LOCK_PROVIDER_URL", payments.address());
                variables.put("YIKE_LOCK_PROVIDER_KEY", payments.key());
            }
            // Shortens the wait at the door, because the demo's couriers move many times faster than real
            // ones.
            case DISPATCH -> variables.put("YIKE_UNREACHABLE_AFTER", "5s");
            case WEBHOOK -> {
                // Allows plain HTTP webhooks to loopback, because a visitor's webhook receiver runs on
                // this machine.
                variables.put("YIKE_WEBHOOK_HTTP", "true");
                variables.put("YIKE_WEBHOOK_ALLOWED_NETWORKS", "127.0.0.0/8,::1/128");
            }
            // Shortens the booking lead time, so that a demo pickup slot can begin almost at once.
            case RECYCLING -> variables.put("YIKE_RECYCLING_PICKUPS_LEAD", "PT1S");
            case GATEWAY -> {
                variables.put("YIKE_PAGES_CARD_TOKEN", "tok_ok");
                // Sets a default centre, so that a guest sees the goods around it before choosing an
                // address.
                if (Stream.of("YIKE_BOUNDS", "YIKE_STREETS").noneMatch(environment::containsKey)) {
                    variables.put("YIKE_CENTRE", "31.2304,121.4737");
                }
                variables.put(
                        "YIKE_DOCS_DEMO", data.of("demo").resolve("docs.json").toString());
            }
            case CITY -> {}
        }
        if (service == Service.IDENTITY || service == Service.GATEWAY) {
            variables.put("YIKE_PAGES_HELP_PHONE", "+8619900700000");
        }
        if (Set.of(Service.STORE, Service.DISPATCH, Service.RECYCLING).contains(service)) {
            // A courier's app draws the route, so the promise, the distance and the pay must follow the same streets.
            variables.put("YIKE_ROUTING_ENGINE", service == Service.RECYCLING ? "built-in" : "streets");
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
        variables.put("YIKE_STREETS", data.of("demo").toString());
        variables.put("YIKE_PROFILE", "local");
        variables.put("YIKE_CURRENCY", LocalStack.currency(environment));
        variables.replaceAll(environment::getOrDefault);
        if (service == Service.GATEWAY) {
            variables.put("SERVER_ADDRESS", ListenAddress.host());
        }
        for (String name : PASSED_ON) {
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

    /// Leaves out the environment, which may hold secrets.
    @Override
    public String toString() {
        return "DemoVariables[" + data + "]";
    }
}
