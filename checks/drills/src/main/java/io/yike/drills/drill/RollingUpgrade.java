package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Service;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.stack.LocalStack;
import io.yike.demo.stack.StackOverrides;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/// Upgrades from the last release, with both releases of one service serving at a time, and then returns to it.
@Command(
        name = "upgrade",
        description = "Upgrades from the last release one service at a time, and rolls back, without downtime.",
        footer = {
            "",
            "Both releases of each service serve side by side. The last release's own demo",
            "city creates the data and places the orders, so the drill also shows that its",
            "clients keep working, apart from the changelog's steps. Then each service",
            "returns to the last release, which must serve from the migrated databases. No",
            "request may fail. A service with new recurring jobs is then upgraded again.",
            "",
            "The first run builds the commit in .ci/last-release, which takes minutes."
        })
final class RollingUpgrade extends Drill {

    /// The upgrade of one service.
    ///
    /// @param list the path of a list that both releases serve; it gives traffic to services that the orders do
    ///     not reach
    private record Step(String service, String list) {}

    private static final List<Step> STEPS = List.of(
            new Step("store-service", "/v1/stores"),
            new Step("identity-service", "/v1/organisations"),
            new Step("webhook-service", "/v1/webhook-endpoints"),
            new Step("dispatch-service", "/v1/couriers"),
            new Step("booking-service", "/v1/facilities"),
            new Step("recycling-service", "/v1/recycling-points"),
            new Step("city-service", "/v1/outlets"),
            new Step("order-service", "/v1/orders"),
            new Step("gateway", "/v1/stores"));

    private static final String JOBS = "SELECT kind FROM deadline WHERE id = ''";
    private static final String OVERDUE = "SELECT kind FROM deadline WHERE due < now() - interval '30 s'";
    private static final Set<String> WITH_SIDE_LOAD = Set.of("booking-service", "recycling-service");
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final int REQUESTS_EACH = 3;
    private static final int ORDERS_PER_STEP = 5;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "A built checkout or unpacked package of the last release (default: build one).")
    private @Nullable Path from;

    private final LoadBalancers balancers = new LoadBalancers();
    private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

    @Override
    void validate() {
        if (from == null && Files.notExists(DataOption.checkout().resolve(".ci/last-release"))) {
            throw misuse("outside a checkout, --from must name the last release's checkout or unpacked package");
        }
        if (from != null && !LastRelease.isIn(from)) {
            throw misuse("--from must be a built checkout or an unpacked package: " + from);
        }
    }

    @Override
    void run(DrillRun run) throws Exception {
        var services = STEPS.stream().map(Step::service).toList();
        var previous = from != null ? from.toAbsolutePath() : LastRelease.build(DataOption.checkout(), services, run);
        run.afterStop(balancers);
        run.editAddresses(balancers::forClients);
        run.useClientsOf(previous);
        run.start(new Layout.Separate(2), Map.of(LocalStack.SIMULATORS, "false"), releases(previous, services));
        run.startLoad();
        run.awaitOrders(ORDERS_PER_STEP);
        Set<String> earlierJobs = ServiceQueries.readAll(run, JOBS);

        try (var connection = run.connect()) {
            var metrics = new InstanceMetrics(
                    new ApiClient(connection, run.addresses().operator()));
            for (var step : STEPS) {
                upgrade(run, step, metrics);
            }
        }
        run.awaitOrders(ORDERS_PER_STEP);

        requireApplied(run, "store-service", "delivery.picked_up.v1");
        requireApplied(run, "webhook-service", "delivery.offered.v1");

        for (var step : STEPS.reversed()) {
            run.note(step.service() + ": starting the last release on the migrated database");
            replace(run, step.service(), 1, 0);
        }
        // Restarts the load, so that the last release also gets bookings, drop-offs and pickups again.
        run.stopLoad();
        run.startLoad();
        run.awaitOrders(ORDERS_PER_STEP);
        resumeNewJobs(run, earlierJobs);

        run.requireNoFailedRequest();
    }

    /// The last release leaves the recurring jobs that only the new one has. A service in which one will soon be
    /// due is upgraded a second time, so that the invariants show that it runs again.
    private void resumeNewJobs(DrillRun run, Set<String> earlierJobs) throws Exception {
        run.stopLoad();
        ServiceQueries.awaitBacklog(run);
        for (var database : run.addresses().databases().entrySet()) {
            String service = database.getKey();
            Set<String> newJobs =
                    ServiceQueries.read(database.getValue(), JOBS + " AND due < now() + interval '15 min'");
            newJobs.removeAll(earlierJobs);
            if (!newJobs.isEmpty()) {
                Set<String> overdue = ServiceQueries.read(database.getValue(), OVERDUE);
                run.goal(
                        "The last " + service + " leaves only the new one's recurring jobs",
                        newJobs.containsAll(overdue),
                        "overdue: " + overdue);
                run.note(service + ": upgrading a second time");
                replace(run, service, 0, 1);
            }
        }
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
            }
        };
    }

    private void upgrade(DrillRun run, Step step, InstanceMetrics metrics) throws Exception {
        var service = step.service();
        run.note(service + ": starting the new release beside the old");
        upgraded.add(Service.instance(service, 1));
        run.stack().resume(List.of(Service.instance(service, 1)));
        var both = instances(run, service);
        balancers.use(service, both);
        serveWithBoth(run, step, metrics);
        balancers.use(service, List.of(both.get(1)));
        run.stack().retire(Service.instance(service, 0));
    }

    private void replace(DrillRun run, String service, int running, int next) throws Exception {
        run.stack().resume(List.of(Service.instance(service, next)));
        balancers.use(service, List.of(instances(run, service).get(next)));
        run.stack().retire(Service.instance(service, running));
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

    private static void requireApplied(DrillRun run, String service, String type) throws Exception {
        int applied = ServiceQueries.read(
                        run.addresses().database(service),
                        "SELECT event_id FROM inbox_event WHERE outcome = 'applied' AND type = '" + type + "'")
                .size();
        run.goal("The new " + service + " applies " + type, applied > 0, applied + " applied");
    }

    private static List<URI> instances(DrillRun run, String service) {
        return Objects.requireNonNull(run.addresses().services().get(service));
    }
}
