package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.Folders;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.Leftovers;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.SupervisorLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The steps after a restore of PostgreSQL or a failover that lost commits. All can be repeated.
///
/// @param checkout the checkout or unpacked package
public record AfterRestore(Path checkout, Map<String, String> environment, Activity activity, Clock clock) {

    /// How long before the lost period the compared orders may have been placed. Such orders may have changed
    /// during it.
    private static final Duration ORDERS_BEFORE = Duration.ofDays(2);

    /// What `yike after-restore` does before it writes the report.
    public enum Mode {
        /// Empties the broker and Redis, and calls `after_restore()`. The services must be stopped.
        REPAIR,
        /// Changes nothing and only writes the report.
        REPORT,
        /// Clears the services' alert after a switchover that lost nothing.
        DISMISS
    }

    /// Runs the steps for a city or demo in a data folder.
    ///
    /// @param since the start of the lost period; overrides the start that the databases recorded
    public RestoreReport inFolder(DataFolder data, Mode mode, Optional<Instant> since)
            throws IOException, SQLException, StartFailed {
        RestoreBackup.refuseUnfinished(data);
        if (Files.notExists(data.of(CityFiles.SECRETS))) {
            throw new IOException("there is no city in " + data.root()
                    + "; name its folder with --data, or its server with --postgresql");
        }
        if (mode == Mode.REPAIR) {
            try (var _ = SupervisorLock.take(data).orElseThrow(() -> stillRunning("the city"))) {
                Leftovers.stop(data);
            }
        }
        try (var databases = Databases.open(checkout, data, environment, activity.narrator());
                var sessions = Sessions.open(databases.byService())) {
            if (mode == Mode.REPAIR) {
                if (databases.isCityRunning()) {
                    throw stillRunning("the city");
                }
                repair(
                        sessions,
                        ExternalEngines.of(data, environment),
                        RestoreBackup.REDIS_AND_BROKER.stream()
                                .map(data::of)
                                .filter(Files::exists)
                                .toList());
            } else if (mode == Mode.DISMISS) {
                dismiss(sessions);
            }
            return report(databases.byService(), sessions, TokenProvider.of(data, environment), since, List.of());
        }
    }

    /// Runs the steps for an installation without a data folder. Environment variables name its broker, Redis and
    /// payment provider.
    public RestoreReport onServer(Map<String, DatabaseAddress> databases, Mode mode, Optional<Instant> since)
            throws IOException, SQLException {
        var notes = new ArrayList<String>();
        try (var sessions = Sessions.open(databases)) {
            if (mode == Mode.REPAIR) {
                var engines = ExternalEngines.named(environment);
                repair(sessions, engines, List.of());
                if (engines.broker().isEmpty()) {
                    notes.add("Before the start, empty the broker yourself: YIKE_AMQP_ADDRESSES is not set.");
                }
                if (engines.redis().isEmpty()) {
                    notes.add("Before the start, empty Redis yourself: YIKE_REDIS_URL is not set.");
                }
            } else if (mode == Mode.DISMISS) {
                dismiss(sessions);
            }
            return report(databases, sessions, TokenProvider.named(environment), since, notes);
        }
    }

    /// Empties the broker and Redis, then calls `after_restore()` in each database. The databases come last, so
    /// that the services keep alerting if this is interrupted.
    private void repair(Sessions sessions, ExternalEngines engines, List<Path> ownEngines)
            throws IOException, SQLException {
        var running = runningServices(sessions);
        if (!running.isEmpty()) {
            throw stillRunning(String.join(", ", running));
        }
        for (var each : sessions.byService().entrySet()) {
            if (each.getValue().texts("SELECT pg_is_in_recovery()").contains("t")) {
                throw new IOException("PostgreSQL is still in recovery; wait for it, or promote it");
            }
            if (!each.getValue().has("outbox_published")) {
                activity.note("warning: the database of " + each.getKey() + " has no published events to repeat");
            }
        }
        var services = sessions.byService().keySet();
        // Refuses a broker with consumers before any of its queues is purged.
        engines.contents(services);
        activity.checkCancelled();
        engines.clear(services).forEach(what -> activity.note("deleted " + what));
        for (var folder : ownEngines) {
            Folders.delete(folder);
            activity.note("deleted " + folder);
        }
        sessions.rollback();
        long events = 0;
        for (var session : sessions.byService().values()) {
            events += session.afterRestore();
            session.commit();
        }
        activity.note(events + " events will be published again at the next start; services ignore repeats");
    }

    private void dismiss(Sessions sessions) throws SQLException {
        for (var session : sessions.byService().values()) {
            if (session.has("database_gap")) {
                session.execute("UPDATE database_gap SET handled_at = now() WHERE handled_at IS NULL");
                session.commit();
            }
        }
        activity.note("the alert is dismissed; nothing was repaired");
    }

    private RestoreReport report(
            Map<String, DatabaseAddress> databases,
            Sessions sessions,
            Optional<TokenProvider> provider,
            Optional<Instant> since,
            List<String> earlierNotes)
            throws IOException, SQLException {
        var gap = gap(Gap.latest(sessions), since);
        var notes = new ArrayList<>(earlierNotes);
        activity.begin("comparing the databases");
        var findings = new ArrayList<>(LostEvents.find(sessions, gap, clock.instant()));
        if (runningServices(sessions).containsAll(List.of("order-service", "store-service", "dispatch-service"))) {
            for (var problem : RecentOrders.contradictions(databases, gap.from().minus(ORDERS_BEFORE))) {
                findings.add(new Finding(
                        Finding.Kind.DISAGREEMENT, "", "", "", "", problem, "Cancel or finish the order by hand"));
            }
        } else {
            notes.add("Orders are compared only while the services run. Start them, wait until the outboxes are"
                    + " empty, and run yike after-restore --report-only.");
        }
        activity.begin("comparing the payments");
        findings.addAll(TokenPayments.find(sessions, gap, provider));
        findings.addAll(CheckoutPayments.find(sessions, gap));
        notes.add("Look up that period also in any merchant account that had no payment in the 30 days before it.");
        notes.add("Repeat the erasures, password changes, revocations and payouts of that period.");
        return new RestoreReport(gap, findings, notes);
    }

    private Gap gap(Optional<Gap> recorded, Optional<Instant> since) throws IOException {
        if (since.isEmpty()) {
            return recorded.orElseThrow(() -> new IOException(
                    "the databases record no restore or lost commit; for a report, give the time with --since"));
        }
        var until = recorded.map(Gap::until).filter(since.get()::isBefore);
        return new Gap(since.get(), until.orElseGet(clock::instant));
    }

    /// The services that are connected. Each uses its name as the connection's application name.
    private static List<String> runningServices(Sessions sessions) throws SQLException {
        var running = new ArrayList<String>();
        for (var each : sessions.byService().entrySet()) {
            running.addAll(each.getValue().texts("""
                    SELECT application_name FROM pg_stat_activity
                    WHERE datname = current_database() AND application_name = ? LIMIT 1
                    """, each.getKey()));
        }
        return running;
    }

    private static IOException stillRunning(String what) {
        return new IOException("stop " + what + " first, or add --report-only");
    }
}
