package io.yike.drills.drill;

import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Service;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.stack.StackOverrides;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;

/// Upgrades to a [NextRelease], returns to this one on the migrated databases, and upgrades again. Each release
/// runs in one process.
@Command(
        name = "rollback",
        description =
                "Upgrades to a next release with migrations and a new event type, rolls back, and upgrades again.",
        footer = {
            "",
            "The drill makes up the next release from this one. No request may fail, and",
            "each event of the new type must be applied exactly once."
        })
final class Rollback extends Drill {

    private static final int CURRENT_RELEASE = 0;
    private static final int NEXT_RELEASE = 1;
    private static final String SECOND = "-2";
    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final int ORDERS = 10;
    private static final int EVENTS = 20;

    private final LoadBalancers balancers = new LoadBalancers();
    private final Set<String> published = new HashSet<>();

    @Override
    void run(DrillRun run) throws Exception {
        run.afterStop(balancers);
        run.editAddresses(balancers::forClients);
        run.start(
                new Layout.OneProcess("1g", false, 2),
                Map.of(),
                releases(new NextRelease(run.data().of("next-release"))));
        run.startLoad();
        run.awaitOrders(ORDERS);

        run.note("starting the next release, which migrates while this one serves");
        start(run, NEXT_RELEASE);
        publishNewType(run);
        run.awaitOrders(ORDERS);
        awaitApplied(run);
        stop(run, CURRENT_RELEASE);

        run.note("rolling back: starting this release on the migrated databases");
        start(run, CURRENT_RELEASE);
        stop(run, NEXT_RELEASE);
        requireMigrated(run);
        var waiting = publishNewType(run);
        run.awaitOrders(ORDERS);
        requireKept(run, waiting);

        run.note("upgrading again");
        start(run, NEXT_RELEASE);
        awaitApplied(run);
        int effects =
                read(run, NextRelease.CONSUMER, "SELECT ctid FROM wrapped_gift").size();
        run.goal(
                "The next release applies each event of the new type once",
                effects == published.size(),
                "%d events, %d effects".formatted(published.size(), effects));
        run.requireNoFailedRequest();
    }

    private StackOverrides releases(NextRelease next) {
        return new StackOverrides() {
            @Override
            public boolean startsWithStack(String process) {
                return !process.endsWith(SECOND);
            }

            @Override
            public List<Path> classPath(String instance, List<Path> usual) throws IOException {
                return instance.endsWith(SECOND) ? next.classPath(instance.replace(SECOND, ""), usual) : usual;
            }

            @Override
            public void editVariables(String instance, Map<String, String> variables) {
                balancers.forService(variables);
            }
        };
    }

    private void start(DrillRun run, int release) throws Exception {
        run.stack().resume(List.of(process(release)));
        run.addresses().services().forEach(balancers::use);
    }

    private void stop(DrillRun run, int release) {
        run.addresses().services().forEach((service, both) -> balancers.use(service, List.of(both.get(1 - release))));
        run.stack().retire(process(release));
    }

    private static String process(int release) {
        return Service.instance("services", release);
    }

    /// Writes events to the producer's outbox, as the next release would before it stops.
    private Set<String> publishNewType(DrillRun run) throws SQLException {
        var events = read(run, NextRelease.PRODUCER, """
                INSERT INTO outbox_event (id, partition, type, subject, sequence, occurred_at, data)
                SELECT gen_random_uuid(), 0, '%s', gift, 1, now(), json_build_object('giftId', gift)
                FROM (SELECT gen_random_uuid() AS gift FROM generate_series(1, %d)) AS gifts
                RETURNING id""".formatted(NextRelease.TYPE, EVENTS));
        published.addAll(events);
        return events;
    }

    private void awaitApplied(DrillRun run) throws Exception {
        run.await(
                "the next release has applied every event of the new type",
                WITHIN,
                () -> read(run, NextRelease.CONSUMER, "SELECT event_id FROM wrapped_gift")
                        .equals(published));
    }

    private static void requireMigrated(DrillRun run) throws SQLException {
        int migrated = 0;
        for (var service : run.addresses().databases().keySet()) {
            var applied = read(run, service, "SELECT script FROM flyway_schema_history WHERE success");
            var own = NextRelease.SERVICE_MIGRATIONS.getOrDefault(service, Map.of());
            migrated += applied.contains(NextRelease.KIT_MIGRATION) && applied.containsAll(own.keySet()) ? 1 : 0;
        }
        run.goal(
                "This release starts on the databases of the next",
                migrated == run.addresses().databases().size(),
                migrated + " migrated databases");
    }

    private static void requireKept(DrillRun run, Set<String> events) throws Exception {
        URI consumer = Objects.requireNonNull(run.addresses().services().get(NextRelease.CONSUMER))
                .get(CURRENT_RELEASE);
        try (var connection = run.connect()) {
            var metrics = new InstanceMetrics(
                    new ApiClient(connection, run.addresses().operator()));
            run.await(
                    "yike_inbox_unknown counts the events of the new type",
                    WITHIN,
                    () -> metrics.sum(consumer, "yike_inbox_unknown", _ -> true) == events.size());
        }
        var parkedEventIds = read(
                run, NextRelease.CONSUMER, "SELECT event_id FROM parked_event WHERE type = '" + NextRelease.TYPE + "'");
        run.goal(
                "This release keeps the events of the new type",
                parkedEventIds.equals(events),
                "%d of %d kept".formatted(parkedEventIds.size(), events.size()));
    }

    private static Set<String> read(DrillRun run, String service, String query) throws SQLException {
        return ServiceQueries.read(run.addresses().database(service), query);
    }
}
