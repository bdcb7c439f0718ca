package io.yike.platform.drill;

import io.yike.demo.city.api.ApiClient;
import io.yike.demo.stack.LocalStack;
import io.yike.demo.stack.StackOverrides;
import io.yike.local.cli.DataOption;
import io.yike.local.stack.Layout;
import io.yike.local.stack.Service;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/// Follows the steps of `docs/operate/upgrade-notes.md`, with both releases of one service serving at a time.
@Command(name = "upgrade", description = "Upgrades from an earlier release one service at a time, without downtime.")
final class RollingUpgrade extends Drill {

    private static final String STORE = "store-service";
    private static final String ORDER = "order-service";

    /// The only event type that store-service consumes since the upgrade and that release 2 already publishes.
    private static final String PICKED_UP = "delivery.picked_up.v1";

    /// Release 2's instances of these services must not consume events beside new ones, and need a catch-up afterwards.
    private static final List<String> PAUSED = List.of(STORE, ORDER);

    /// The upgrade of one service.
    ///
    /// @param list the path of a list that both releases serve; it gives traffic to services that the orders do
    ///     not reach
    record Step(String service, String list) {}

    static final List<Step> STEPS = List.of(
            new Step(STORE, "/v1/stores"),
            new Step("identity-service", "/v1/organisations"),
            new Step("webhook-service", "/v1/webhook-endpoints"),
            new Step("dispatch-service", "/v1/couriers"),
            new Step("booking-service", "/v1/facilities"),
            new Step("recycling-service", "/v1/recycling-points"),
            new Step("city-service", "/v1/outlets"),
            new Step(ORDER, "/v1/orders"),
            new Step("gateway", "/v1/stores"));

    /// The settings that prepare each release 2 instance with a database for the upgrade, together with
    /// [#PREPARED_URL].
    static final Map<String, String> UPGRADE_SETTINGS =
            Map.of("SPRING_FLYWAY_IGNORE_MIGRATION_PATTERNS", "*:missing,*:future");

    static final String PREPARED_URL = "prepareThreshold=0";

    /// The settings for an instance that serves requests but neither consumes nor publishes events.
    static final Map<String, String> WITHOUT_EVENTS = Map.of(
            "YIKE_EVENTS_EXCHANGE", "yike.paused",
            "YIKE_EVENTS_SUBSCRIPTIONS", "classpath:none",
            "YIKE_EVENTS_RELAY", "false",
            "YIKE_EVENTS_ATTEMPTS", "1000000");

    private static final Set<String> WITH_SIDE_LOAD = Set.of("booking-service", "recycling-service");
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final int REQUESTS_EACH = 3;
    private static final int ORDERS_PER_STEP = 5;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "A built checkout or unpacked package of the earlier release (default: build one).")
    private @Nullable Path from;

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description = "The release to build from Git history: 0.2.0 to 0.7.0 (default: ${DEFAULT-VALUE}).")
    private String release = "0.7.0";

    /// Release 2 needs extra settings, pauses and a catch-up. Later releases are simply replaced.
    private boolean isFromSecond;

    private final LoadBalancers balancers = new LoadBalancers();
    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();
    private long droppedEventCount;

    @Override
    List<String> variantsOnRequest() {
        return List.of("--release 0.6.0", "--release 0.5.0", "--release 0.4.0", "--release 0.3.0");
    }

    @Override
    void validate() {
        if (PreviousRelease.find(release).isEmpty()) {
            throw misuse("--release must be from 0.2.0 to 0.7.0");
        }
        if (from != null && !PreviousRelease.isIn(from)) {
            throw misuse("--from must be a built checkout or an unpacked package: " + from);
        }
    }

    @Override
    void run(DrillRun run) throws Exception {
        var services = STEPS.stream().map(Step::service).toList();
        var requested = PreviousRelease.find(release).orElseThrow();
        var previous = from != null ? from.toAbsolutePath() : requested.build(DataOption.checkout(), services, run);
        isFromSecond = PreviousRelease.of(previous) == PreviousRelease.SECOND;
        run.afterStop(balancers);
        run.editAddresses(balancers::forClients);
        run.useClientsOf(previous);
        run.start(new Layout.Separate(2), Map.of(LocalStack.SIMULATORS, "false"), releases(previous, services));
        run.startLoad();
        run.awaitOrders(ORDERS_PER_STEP);

        Set<String> cancelledByOld = Set.of();
        try (var connection = run.connect();
                var metrics = new InstanceMetrics(
                        new ApiClient(connection, run.addresses().operator()))) {
            for (var step : STEPS) {
                upgrade(run, step, metrics);
                if (isFromSecond && step.service().equals(ORDER)) {
                    cancelledByOld = ServiceQueries.read(
                            run.addresses().database(ORDER), "SELECT id FROM orders WHERE status = 'cancelled'");
                }
            }
        }
        for (var service : pausedServices()) {
            var corrected = ServiceQueries.read(run.addresses().database(service), "SELECT catch_up_after_upgrade()");
            run.note("%s: catch_up_after_upgrade() returned %s".formatted(service, corrected));
        }
        ChainListings.requireRepeat(run);
        run.awaitOrders(ORDERS_PER_STEP);

        run.requireNoFailedRequest();
        if (isFromSecond) {
            excuseLateCancellations(run, cancelledByOld);
            run.goal(
                    "No old instance consumes an event of a new type",
                    droppedEventCount == 0,
                    droppedEventCount + " consumed");
        }
        requireApplied(run, STORE, PICKED_UP);
        requireApplied(run, "webhook-service", "delivery.offered.v1");
    }

    private List<String> pausedServices() {
        return isFromSecond ? PAUSED : List.of();
    }

    private StackOverrides releases(Path previous, List<String> firstInstances) {
        return new StackOverrides() {
            @Override
            public boolean startsWithStack(String process) {
                return firstInstances.contains(process);
            }

            @Override
            public Path release(String process, Path usual) {
                return upgraded.contains(process) ? usual : previous;
            }

            @Override
            public void editVariables(String instance, Map<String, String> variables) {
                balancers.forService(variables);
                if (isFromSecond && instance.equals(STORE) && upgraded.contains(STORE)) {
                    variables.putAll(WITHOUT_EVENTS);
                }
                if (!isFromSecond || upgraded.contains(instance)) {
                    return;
                }
                variables.putAll(UPGRADE_SETTINGS);
                // That release has no street graph.
                variables.replace("YIKE_ROUTING_ENGINE", "streets", "built-in");
                variables.computeIfPresent(
                        "YIKE_DB_URL", (_, url) -> url + (url.contains("?") ? "&" : "?") + PREPARED_URL);
                if (PAUSED.stream().anyMatch(service -> instance.equals(Service.instance(service, 1)))) {
                    variables.putAll(WITHOUT_EVENTS);
                }
            }
        };
    }

    private void upgrade(DrillRun run, Step step, InstanceMetrics metrics) throws Exception {
        var service = step.service();
        int old = 0;
        if (pausedServices().contains(service)) {
            migrateOnly(run, service);
            run.note(service + ": restarting the old release without events");
            run.stack().resume(List.of(Service.instance(service, 1)));
            retireOld(run, service, 0, metrics);
            old = 1;
        }
        int fresh = 1 - old;
        run.note(service + ": starting the new release beside the old");
        upgraded.add(Service.instance(service, fresh));
        run.stack().resume(List.of(Service.instance(service, fresh)));
        if (service.equals(STORE)) {
            ChainListings.subscribedNow(run);
        }
        var both = instances(run, service);
        balancers.use(service, both);
        serveWithBoth(run, step, metrics);
        balancers.use(service, List.of(both.get(fresh)));
        retireOld(run, service, old, metrics);
        if (isFromSecond && service.equals(STORE)) {
            resumeStoreEvents(run, metrics);
        }
    }

    /// Release 2 cannot read the offers of a later release. The first new instance has therefore run without events,
    /// and is replaced now that the last old one has stopped.
    private void resumeStoreEvents(DrillRun run, InstanceMetrics metrics) throws Exception {
        run.note(STORE + ": restarting the new release with events");
        upgraded.add(Service.instance(STORE, 1));
        run.stack().resume(List.of(Service.instance(STORE, 1)));
        var withEvents = instances(run, STORE).get(1);
        balancers.use(STORE, List.of(withEvents));
        run.stack().retire(Service.instance(STORE, 0));
        awaitNewSubscription(run, withEvents, metrics);
    }

    private void migrateOnly(DrillRun run, String service) throws Exception {
        run.note(service + ": migrating");
        upgraded.add(service);
        var launch = run.stack().launchOf(service);
        var variables = new HashMap<>(Map.of("YIKE_DB_MIGRATE", "only"));
        for (var name : List.of("YIKE_DB_URL", "YIKE_DB_USER", "YIKE_DB_PASSWORD")) {
            variables.put(name, Objects.requireNonNull(launch.environment().get(name)));
        }
        run.processes().exec(launch.command(), variables, WITHIN);
    }

    /// Waits for an event of the new type. Events that were published before it need not reach the service.
    private static void awaitNewSubscription(DrillRun run, URI instance, InstanceMetrics metrics) throws Exception {
        run.await("the new " + STORE + " consumes " + PICKED_UP, WITHIN, () -> {
            run.sleep(Duration.ofSeconds(1));
            return metrics.consumed(instance, PICKED_UP) > 0;
        });
        run.subscribedNow(STORE, PICKED_UP);
    }

    private static void serveWithBoth(DrillRun run, Step step, InstanceMetrics metrics) throws Exception {
        var both = instances(run, step.service());
        long first = metrics.requests(both.get(0));
        long second = metrics.requests(both.get(1));
        if (WITH_SIDE_LOAD.contains(step.service())) {
            // Restarts the load, because it sends bookings, drop-offs and pickups only at its start.
            run.stopLoad();
            run.startLoad();
        }
        run.awaitOrders(ORDERS_PER_STEP);
        run.await("both releases of " + step.service() + " serve requests", WITHIN, () -> {
            for (int i = 0; i < REQUESTS_EACH; i++) {
                // Opens a new connection each time, because the load balancer pins a connection to one
                // gateway.
                try (var connection = run.connect()) {
                    new ApiClient(connection, run.addresses().operator())
                            .get(step.list(), JsonNode.class)
                            .get();
                }
            }
            return metrics.requests(both.get(0)) - first >= REQUESTS_EACH
                    && metrics.requests(both.get(1)) - second >= REQUESTS_EACH;
        });
        run.note("%s: the two releases served %d and %d requests"
                .formatted(
                        step.service(), metrics.requests(both.get(0)) - first, metrics.requests(both.get(1)) - second));
    }

    /// Stops an old instance. First it counts the events of new types that the instance has acknowledged and
    /// dropped, which only its metrics show.
    private void retireOld(DrillRun run, String service, int number, InstanceMetrics metrics) throws Exception {
        for (var type : newTypes(service)) {
            droppedEventCount += metrics.consumed(instances(run, service).get(number), type);
        }
        run.stack().retire(Service.instance(service, number));
    }

    /// Accepts the orders that release 2 cancelled although they were delivered. Its order-service cancels without
    /// asking dispatch-service, even when no upgrade is under way.
    private static void excuseLateCancellations(DrillRun run, Set<String> cancelledByOld) throws Exception {
        var delivered = ServiceQueries.read(
                run.addresses().database("dispatch-service"),
                "SELECT order_id FROM delivery WHERE state = 'delivered'");
        delivered.retainAll(cancelledByOld);
        for (var order : delivered) {
            run.excuse(
                    "order " + order + " is cancelled, its delivery delivered",
                    "a known fault of 0.2.0, which cancelled it");
        }
    }

    private static void requireApplied(DrillRun run, String service, String type) throws Exception {
        int applied = ServiceQueries.read(
                        run.addresses().database(service),
                        "SELECT event_id FROM inbox_event WHERE outcome = 'applied' AND type = '" + type + "'")
                .size();
        run.goal("The new " + service + " applies " + type, applied > 0, applied + " applied");
    }

    private static List<String> newTypes(String service) {
        return PreviousRelease.UNKNOWN_TO_SECOND.getOrDefault(service, List.of());
    }

    private static List<URI> instances(DrillRun run, String service) {
        return Objects.requireNonNull(run.addresses().services().get(service));
    }
}
