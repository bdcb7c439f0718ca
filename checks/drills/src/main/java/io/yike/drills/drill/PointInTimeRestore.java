package io.yike.drills.drill;

import io.yike.cli.commands.Yike;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.demo.stack.StackOverrides;
import io.yike.drills.history.Rewind;
import io.yike.engines.InstalledEngines;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// Follows "Restore to a point in time" of docs/operate/backup.md, with the real command.
@Command(
        name = "point-in-time",
        description = "Restores PostgreSQL to a moment at which events were queued.",
        footer = {
            "",
            "The drill accepts 20 more orders after that moment, restores it, and runs",
            "`yike after-restore`. Earlier orders and the waiting events must survive. The",
            "later orders are given up on purpose, and do not count as lost.",
            "",
            "The report must list each hold and capture of a payment by token that the",
            "restore has lost. Each later wallet payment must lie in the period that the",
            "report tells you to look up at the provider. All invariants must hold, except",
            "that those payments may differ from the provider's records."
        })
final class PointInTimeRestore extends Drill {

    private static final Duration WITHIN = Duration.ofMinutes(3);
    private static final int QUEUED_EVENTS = 3;
    private static final int LOST_ORDERS = 20;

    /// The moment to restore, and what was true then.
    ///
    /// @param queued events that the broker had confirmed and dispatch-service had not consumed
    private record Target(Instant time, Set<String> queued, LostPayments payments) {}

    private static final class Engines implements StackOverrides {

        private final DrillRun run;
        private @Nullable WalArchive archive;
        private String redisUrl = "";

        Engines(DrillRun run) {
            this.run = run;
        }

        @Override
        public InstalledEngines installedEngines() {
            return new InstalledEngines(InstalledEngines.find().postgres(), Optional.empty());
        }

        @Override
        public void beforeEngines(PostgresEngine postgres, RedisEngine redis) throws IOException {
            archive = new WalArchive(run, postgres);
            archive.switchOn();
            redisUrl = redis.uri().toString();
        }

        WalArchive archive() {
            return Optional.ofNullable(archive).orElseThrow();
        }
    }

    @Override
    List<Program> programs() {
        return List.of(Program.RABBITMQ, Program.POSTGRESQL);
    }

    @Override
    void run(DrillRun run) throws Exception {
        var engines = new Engines(run);
        run.start(engines);
        run.startLoad();
        engines.archive().takeBaseBackup();
        run.note("the base backup is complete");
        run.awaitOrders(10);
        run.await(
                "both wallets are in use",
                WITHIN,
                () -> read(run, "order", "SELECT DISTINCT provider FROM checkout")
                                .size()
                        == 2);
        var target = queueEvents(run);
        run.awaitOrders(LOST_ORDERS);
        run.stopLoad();
        run.city().close();
        var stored = read(run, "order", "SELECT id FROM orders");

        run.stack().serviceProcesses().forEach(run.stack()::retire);
        engines.archive().recoverTo(target.time());
        stored.removeAll(read(run, "order", "SELECT id FROM orders"));
        run.note("PostgreSQL is restored; it has given up the " + stored.size() + " later orders");
        var missing = notConsumed(run, target.queued());
        var payments = target.payments().check(afterRestore(run, engines, "repair.csv"), target.time());
        var resumed = run.now();
        run.stack().resume(run.stack().serviceProcesses());
        ServiceQueries.awaitBacklog(run);
        run.reopenCity(new Rewind(target.time(), resumed, payments));
        run.startLoad();
        run.awaitOrders(10);
        run.stopLoad();
        ServiceQueries.awaitBacklog(run);
        run.checkInvariants();

        int arrived = missing - notConsumed(run, target.queued());
        run.goal(
                "Events that were only in the broker reach their consumer",
                missing >= QUEUED_EVENTS && arrived == missing,
                arrived + " of " + missing);
        long disagreements = afterRestore(run, engines, "later.csv", "--report-only").stream()
                .filter(line -> line.startsWith("disagreement,"))
                .count();
        run.goal("The report finds that the databases agree", disagreements == 0, disagreements + " disagreements");
        int alerts = ServiceQueries.readAll(run, "SELECT current_database() FROM database_gap WHERE handled_at IS NULL")
                .size();
        run.goal("No service alerts after the repair", alerts == 0, alerts + " do");
    }

    /// Locks dispatch-service's inbox, so that its events wait in the broker.
    private static Target queueEvents(DrillRun run) throws Exception {
        try (var connection = ServiceQueries.connect(run.addresses().database("dispatch-service"));
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK inbox_event IN EXCLUSIVE MODE");
            var locked = run.now();
            var accepted = "SELECT id FROM outbox_published WHERE type = 'order.accepted.v1' AND occurred_at > '%s'"
                    .formatted(locked);
            run.await(
                    "events are queued",
                    WITHIN,
                    () -> read(run, "order", accepted).size() >= QUEUED_EVENTS);
            var queued = read(run, "order", accepted);
            var payments = new LostPayments(run);
            var time = run.now().truncatedTo(ChronoUnit.MICROS);
            run.note("the target is " + time + ", with at least " + queued.size() + " events queued");
            return new Target(time, queued, payments);
        }
    }

    private static int notConsumed(DrillRun run, Set<String> events) throws SQLException {
        var consumed =
                read(run, "dispatch", "SELECT event_id FROM inbox_event WHERE outcome IN ('applied', 'ignored')");
        return (int) events.stream().filter(event -> !consumed.contains(event)).count();
    }

    /// Runs the command as for an installation without a data folder, and returns the lines of its CSV file.
    private static List<String> afterRestore(DrillRun run, Engines engines, String file, String... options)
            throws IOException, InterruptedException {
        var broker = run.stack().amqp();
        var environment = new HashMap<>(Map.of(
                "YIKE_AMQP_ADDRESSES", broker.addresses(),
                "YIKE_AMQP_USER", broker.user(),
                "YIKE_AMQP_PASSWORD", broker.password(),
                "YIKE_REDIS_URL", engines.redisUrl,
                "YIKE_PAYMENT_PROVIDER_URL", run.addresses().paymentProvider().toString(),
                "YIKE_PAYMENT_PROVIDER_KEY", run.data().secrets().get("payment-provider")));
        for (var database : run.addresses().databases().values()) {
            environment.put("YIKE_" + database.user().toUpperCase(Locale.ROOT) + "_DB_PASSWORD", database.password());
        }
        var csv = run.data().of(file);
        var arguments = new ArrayList<>(List.of(
                "after-restore",
                "--postgresql",
                engines.archive().postgres().server().url(),
                "--csv",
                csv.toString()));
        arguments.addAll(List.of(options));
        var command = JavaProgram.onOwnClassPath(
                Yike.class.getName(), JvmOptions.small("-Dstdout.encoding=UTF-8"), arguments);
        run.processes().exec(command, environment, WITHIN).lines().forEach(run::note);
        return Files.readAllLines(csv);
    }

    private static Set<String> read(DrillRun run, String service, String query) throws SQLException {
        return ServiceQueries.read(run.addresses().database(service + "-service"), query);
    }
}
