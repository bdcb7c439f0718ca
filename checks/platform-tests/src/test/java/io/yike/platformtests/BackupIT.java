package io.yike.platformtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.backup.Activity;
import io.yike.cli.backup.CreateBackup;
import io.yike.cli.backup.Overrides;
import io.yike.cli.backup.RestoreBackup;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.SupervisorLock;
import io.yike.cli.stack.Wiring;
import io.yike.contracts.order.model.OrderJson;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.SyntheticCity;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.stack.LocalStack;
import io.yike.drills.check.Leaks;
import io.yike.drills.check.StackCheck;
import io.yike.drills.check.StockSnapshot;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.json.JsonMapper;

/// A city is backed up while orders arrive and events wait in the broker, and goes on from the backup in
/// another folder. It takes minutes: `-Dyike.long=true`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class BackupIT {

    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path FOLDER = Path.of("target", "backup").toAbsolutePath();
    private static final Clock CLOCK = Clock.systemUTC();
    private static final long SEED = 1;
    private static final Duration BETWEEN_ORDERS = Duration.ofMillis(1500);
    private static final String INBOX = "select event_id from inbox_event where outcome in ('applied', 'ignored')";

    private final RecordingNarrator log = new RecordingNarrator();
    private final Path file = FOLDER.resolve("city.zip");

    /// The state when the backup began.
    ///
    /// @param orders the orders that had been answered with 201
    /// @param queuedEvents the events that only the broker and the log of published events had
    private record Before(List<String> orders, Set<String> queuedEvents, StockSnapshot stock) {}

    @Test
    void losesNoOrderAndNoQueuedEvent() throws Exception {
        Folders.delete(FOLDER);
        var before = backUpUnderLoad(new DataFolder(FOLDER.resolve("lost")));
        var data = new DataFolder(FOLDER.resolve("restored"));

        new RestoreBackup(CHECKOUT, Map.of(), new Activity(log), CLOCK).restore(file, data, false, Overrides.NONE);

        var stack = new LocalStack(CHECKOUT, data, Layout.QUICK, Map.of(), log, Wiring.DIRECT);
        try {
            var restored = stack.start();
            try (var city = new SyntheticCity(restored, SEED, CLOCK)) {
                city.load();
                city.open();
                soon().untilAsserted(() -> {
                    assertThat(read(restored, "dispatch-service", INBOX)).containsAll(before.queuedEvents());
                    assertThat(read(restored, "webhook-service", "select id from published_event"))
                            .containsAll(before.queuedEvents());
                });
                soon().untilAsserted(() -> {
                    assertThat(read(restored, "order-service", "select id from orders where ended_at is null"))
                            .isEmpty();
                });
            }

            assertThat(read(restored, "order-service", "select id from orders")).containsAll(before.orders());
            assertThat(read(restored, "order-service", """
                            select event.id from outbox_published event join orders on orders.id::text = event.subject
                            where orders.status = 'completed'"""))
                    .as("events of orders that were delivered")
                    .containsAnyElementsOf(before.queuedEvents());
            assertThat(read(restored, "webhook-service", """
                            select subject from published_event group by source, subject, type, sequence having count(*) > 1"""))
                    .as("repeats in the feed")
                    .isEmpty();
            var providerKey = data.secrets().get("payment-provider");
            var invariants = new ArrayList<>(new StackCheck(restored, providerKey, CLOCK).check());
            invariants.add(before.stock().check(restored));
            invariants.addAll(Leaks.of(restored, providerKey, data.logs()).check());
            assertThat(invariants.stream().filter(invariant -> !invariant.held()))
                    .isEmpty();
        } finally {
            stack.stop();
        }
    }

    private Before backUpUnderLoad(DataFolder data) throws Exception {
        // One JVM per service, so that single consumers can be stopped.
        var stack = new LocalStack(CHECKOUT, data, 1, Map.of(), log);
        var ordering = new CancellableWait();
        // The lock is how a backup recognises a running city.
        try (var _ = SupervisorLock.take(data).orElseThrow()) {
            var addresses = stack.start();
            try (var city = new SyntheticCity(addresses, SEED, CLOCK);
                    var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                city.load();
                city.open();
                city.stockUp();
                var stock = StockSnapshot.take(addresses);
                var acknowledged = new CopyOnWriteArrayList<String>();
                var orders =
                        threads.submit(() -> order(addresses, city.samples().order(), ordering, acknowledged));
                try (var _ =
                        PollingClients.start(addresses.gateways(), addresses.operator(), addresses.platform(), 1)) {
                    soon().until(() -> read(addresses, "dispatch-service", "select delivery_id from delivery")
                                    .size()
                            >= 3);
                    // Stops two consumers, so that their events wait in the broker.
                    stack.retire("dispatch-service");
                    stack.retire("webhook-service");
                    soon().until(() -> queuedForDispatch(addresses).size() >= 3);
                    var before = new Before(List.copyOf(acknowledged), queuedForDispatch(addresses), stock);

                    new CreateBackup(CHECKOUT, Map.of(), new Activity(log), CLOCK).create(data, file, false);

                    int atTheEnd = acknowledged.size();
                    soon().until(() -> acknowledged.size() > atTheEnd || orders.isDone());
                    ordering.cancel();
                    orders.get();
                    return before;
                } finally {
                    ordering.cancel();
                }
            }
        } finally {
            stack.stop();
        }
    }

    private static void order(StackAddresses stack, String form, CancellableWait ordering, List<String> acknowledged) {
        try (var connection = new Connection(stack.gateways(), CLOCK)) {
            var platform = new ApiClient(connection, stack.platform());
            while (ordering.wait(BETWEEN_ORDERS)) {
                var key = UUID.randomUUID().toString();
                var order = JsonMapper.shared().readTree(form).asObject().put("reference", key);
                acknowledged.add(platform.post("/v1/orders", key, order, OrderJson.class)
                        .get()
                        .getOrderId()
                        .toString());
            }
        }
    }

    private static Set<String> queuedForDispatch(StackAddresses stack) throws SQLException {
        var events = read(stack, "order-service", "select id from outbox_published where type = 'order.accepted.v1'");
        events.removeAll(read(stack, "dispatch-service", "select event_id from inbox_event"));
        return events;
    }

    private static Set<String> read(StackAddresses stack, String service, String query) throws SQLException {
        var database = stack.database(service);
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var texts = new HashSet<String>();
            while (rows.next()) {
                texts.add(String.valueOf(rows.getString(1)));
            }
            return texts;
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1));
    }
}
