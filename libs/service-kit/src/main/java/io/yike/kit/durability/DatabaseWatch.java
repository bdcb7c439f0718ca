package io.yike.kit.durability;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Commits a heartbeat, and compares the previous one with the server that now holds it.
///
/// A loss is stored in `database_gap`, so every instance reports it until `after_restore()` has run. The
/// service keeps serving: the repair needs all services stopped, and the operator chooses that moment.
///
/// A heartbeat that fails, or that does not follow this instance's last one, makes [Activity] stop skipping polls.
final class DatabaseWatch extends Loop {

    private static final Logger log = LoggerFactory.getLogger(DatabaseWatch.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final String CURRENT_SYSTEM_ID = "(SELECT system_identifier FROM pg_control_system())";
    private static final String CURRENT_TIMELINE = "substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8)";
    private static final String CURRENT_SYNCHRONOUS = """
            (current_setting('synchronous_standby_names') <> ''
                AND current_setting('synchronous_commit') NOT IN ('off', 'local'))""";

    private static final String RETURNING_STATUS = """
            RETURNING heartbeat, backed_up_at, commit_risk() AS risk,
                (SELECT cause || '; commits since ' || date_trunc('second', lost_from) || ' may be lost'
                 FROM database_gap WHERE handled_at IS NULL) AS loss
            """;

    /// SQL for the whole heartbeat if the last one is this instance's own, and the server is the same.
    private static final String CONTINUE =
            """
            UPDATE database_status SET heartbeat = heartbeat + 1, seen_at = now()
            WHERE heartbeat = :acknowledged AND system_id = %s AND timeline = %s AND synchronous = %s
            """.formatted(CURRENT_SYSTEM_ID, CURRENT_TIMELINE, CURRENT_SYNCHRONOUS) + RETURNING_STATUS;

    /// SQL that reads the last heartbeat and the current server's identity. Its no-op update locks the row, so
    /// that instances take turns.
    private static final String READ = """
            INSERT INTO database_status DEFAULT VALUES
            ON CONFLICT (only_row) DO UPDATE SET only_row = true
            RETURNING heartbeat, system_id, timeline, synchronous,
                %s AS current_system_id, %s AS current_timeline, %s AS current_synchronous,
                coalesce(pg_last_xact_replay_timestamp() > pg_postmaster_start_time(), false) AS was_standby
            """.formatted(CURRENT_SYSTEM_ID, CURRENT_TIMELINE, CURRENT_SYNCHRONOUS);

    private static final String WRITE = """
            UPDATE database_status
            SET heartbeat = greatest(heartbeat, :acknowledged) + 1, seen_at = now(),
                system_id = :systemId, timeline = :timeline, synchronous = :synchronous
            """ + RETURNING_STATUS;

    private record Reading(Optional<Heartbeat> last, Heartbeat.Server server, boolean wasStandby) {}

    private record Status(long heartbeat, Optional<String> risk, Optional<String> loss, Instant backedUpAt) {}

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final Activity activity;

    /// Whether another instance wrote the previous heartbeat, so that `CONTINUE` is not worth trying.
    private boolean isShared;

    private volatile Status status = new Status(0, Optional.empty(), Optional.empty(), Instant.EPOCH);

    DatabaseWatch(JdbcClient jdbc, TransactionTemplate transactions, MeterRegistry meters, Activity activity) {
        super("database-watch");
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.activity = activity;
        Gauge.builder("yike.database.commits.at.risk", () -> status.risk().isPresent() ? 1 : 0)
                .register(meters);
        Gauge.builder("yike.database.lost.commits", () -> status.loss().isPresent() ? 1 : 0)
                .register(meters);
        Gauge.builder(
                        "yike.backup.last.success.timestamp",
                        () -> status.backedUpAt().getEpochSecond())
                .baseUnit("seconds")
                .register(meters);
    }

    @Override
    protected Duration round() {
        Status before = status;
        Status after = beat(before.heartbeat());
        status = after;
        if (!after.risk().equals(before.risk())) {
            after.risk()
                    .ifPresentOrElse(
                            risk -> log.warn(
                                    "PostgreSQL can lose acknowledged commits: {}." + " See docs/operate/backup.md",
                                    risk),
                            () -> log.info("PostgreSQL's commits are durable again"));
        }
        if (!after.loss().equals(before.loss())) {
            after.loss().ifPresent(loss -> log.error("Stop all services and run yike after-restore: {}", loss));
        }
        return INTERVAL;
    }

    private Status beat(long acknowledged) {
        try {
            Optional<Status> continued = isShared
                    ? Optional.empty()
                    : jdbc.sql(CONTINUE)
                            .param("acknowledged", acknowledged)
                            .query(Row.to(DatabaseWatch::status))
                            .optional();
            if (continued.isPresent()) {
                return continued.get();
            }
            Status compared = Objects.requireNonNull(transactions.execute(_ -> compareAndBeat(acknowledged)));
            if (acknowledged > 0) {
                isShared = compared.heartbeat() > acknowledged + 1;
                activity.suspectUnseenWrites();
            }
            return compared;
        } catch (RuntimeException failure) {
            activity.suspectUnseenWrites();
            throw failure;
        }
    }

    private Status compareAndBeat(long acknowledged) {
        Reading reading = read();
        reading.last()
                .flatMap(last -> last.lossOn(reading.server(), acknowledged, reading.wasStandby()))
                .ifPresent(cause -> jdbc.sql("""
                                INSERT INTO database_gap (lost_from, cause) SELECT seen_at, ? FROM database_status
                                ON CONFLICT DO NOTHING
                                """).param(cause).update());
        return jdbc.sql(WRITE)
                .param("acknowledged", acknowledged)
                .param("systemId", reading.server().systemId())
                .param("timeline", reading.server().timeline())
                .param("synchronous", reading.server().isSynchronous())
                .query(Row.to(DatabaseWatch::status))
                .single();
    }

    private static Status status(Row row) throws SQLException {
        return new Status(
                row.number("heartbeat"),
                row.findText("risk"),
                row.findText("loss"),
                row.findInstant("backed_up_at").orElse(Instant.EPOCH));
    }

    private Reading read() {
        return jdbc.sql(READ)
                .query(Row.to(row -> new Reading(
                        row.findText("timeline").isEmpty()
                                ? Optional.empty()
                                : Optional.of(new Heartbeat(row.number("heartbeat"), server(row, ""))),
                        server(row, "current_"),
                        row.flag("was_standby"))))
                .single();
    }

    private static Heartbeat.Server server(Row row, String prefix) throws SQLException {
        return new Heartbeat.Server(
                row.number(prefix + "system_id"), row.text(prefix + "timeline"), row.flag(prefix + "synchronous"));
    }
}
