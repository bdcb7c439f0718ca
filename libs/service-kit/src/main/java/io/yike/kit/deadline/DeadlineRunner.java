package io.yike.kit.deadline;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.yike.kit.jdbc.Row;
import io.yike.kit.trace.TraceContexts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs a deadline's handler and deletes its row in one transaction, provided the row still has the same
/// token.
///
/// The running instance holds an advisory lock on the token until the transaction ends, so instances share
/// the work. If an instance is killed, the database releases the lock with its session, and another
/// instance runs the deadline at its next poll. [UnfinishedRuns] delays work that has died more often.
final class DeadlineRunner {

    private static final Logger log = LoggerFactory.getLogger(DeadlineRunner.class);

    private static final Duration RETRY_DELAY_AFTER_FAILURE = Duration.ofMinutes(1);

    /// A scheduled deadline.
    ///
    /// @param at when it runs or is retried
    record Next(UUID token, String kind, Instant at, int unfinishedRuns) {}

    private record Due(
            String kind,
            String id,
            Instant due,
            int failures,
            int unfinishedRuns,
            @Nullable String traceparent) {}

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final Supplier<Map<String, DeadlineHandler>> handlers;
    private final Clock clock;
    private final MeterRegistry meters;
    private final TraceContexts traces;
    private final UnfinishedRuns unfinished;

    DeadlineRunner(
            JdbcClient jdbc,
            TransactionTemplate transactions,
            Supplier<Map<String, DeadlineHandler>> handlers,
            Clock clock,
            MeterRegistry meters,
            TraceContexts traces) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.handlers = handlers;
        this.clock = clock;
        this.meters = meters;
        this.traces = traces;
        this.unfinished = new UnfinishedRuns(jdbc, clock);
    }

    /// Registers the lateness timer of each kind before any deadline is due, because an alert cannot fire
    /// on a missing metric.
    void registerMeters() {
        handlers.get().keySet().forEach(this::lateness);
    }

    /// Returns the earliest deadlines, whether or not they are due yet.
    ///
    /// Only kinds known to this instance are included, so during a rolling upgrade only upgraded instances
    /// run new kinds.
    List<Next> next(Collection<Recurring> recurring, int limit) {
        return jdbc.sql("""
                        SELECT token, kind, coalesce(retry_at, due) AS at, unfinished_runs FROM deadline
                         WHERE kind = ANY (:kinds)
                         ORDER BY coalesce(retry_at, due)
                         LIMIT :limit""")
                .param("kinds", kinds(recurring))
                .param("limit", limit)
                .query(Row.to(row -> new Next(
                        row.uuid("token"), row.text("kind"), row.instant("at"), row.integer("unfinished_runs"))))
                .list();
    }

    /// Schedules each recurring job that has no next run, or whose next run is more than one interval away.
    void scheduleRecurring(Collection<Recurring> all) {
        jdbc.sql("SELECT DISTINCT kind FROM deadline WHERE kind <> ALL (:kinds)")
                .param("kinds", kinds(all))
                .query(Row.to(row -> row.text("kind")))
                .list()
                .forEach(kind -> log.warn("Deadlines of kind {} exist, but this instance has no handler", kind));
        for (Recurring recurring : all) {
            jdbc.sql("""
                            INSERT INTO deadline (kind, id, token, due) VALUES (:kind, '', :token, :now)
                            ON CONFLICT (kind, id) DO UPDATE SET due = least(deadline.due, :next)
                            WHERE deadline.retry_at IS NULL
                            """)
                    .param("kind", recurring.kind())
                    .param("token", UUID.randomUUID())
                    .param("now", Row.utc(clock.instant()))
                    .param("next", Row.utc(clock.instant().plus(recurring.every())))
                    .update();
        }
    }

    private String[] kinds(Collection<Recurring> recurring) {
        return Stream.concat(
                        handlers.get().keySet().stream(), recurring.stream().map(Recurring::kind))
                .toArray(String[]::new);
    }

    /// Runs a recurring job, unless another instance has claimed this run. The job is rescheduled before it
    /// starts, so a crash during the run does not need to be detected.
    ///
    /// @param pauseAfterSuccess returns the time from the end of a successful run to the next run
    void run(Next next, Recurring recurring, Supplier<Duration> pauseAfterSuccess) {
        Duration pause = Collections.min(List.of(recurring.every(), RETRY_DELAY_AFTER_FAILURE));
        int runs = next.unfinishedRuns() + 1;
        UUID claimedToken = UUID.randomUUID();
        if (!reschedule(next.token(), claimedToken, runs, runs == 1 ? pause : UnfinishedRuns.pauseAfter(runs))) {
            return;
        }
        if (runs > 1) {
            log.warn("Retrying recurring job {}, whose last {} runs never ended", recurring.kind(), runs - 1);
        }
        CountDownLatch ended = unfinished.watch(claimedToken, 0, runs, UnfinishedRuns.pauseAfter(runs));
        try {
            Instant now = clock.instant();
            traces.continueFrom(null, "yike.deadline", recurring.kind(), "", () -> recurring.run(now));
            pause = pauseAfterSuccess.get();
        } catch (RuntimeException failure) {
            log.warn("Recurring job {} failed and will be retried", recurring.kind(), failure);
        } finally {
            ended.countDown();
        }
        if (!reschedule(claimedToken, UUID.randomUUID(), 0, pause)) {
            log.debug("Another run of recurring job {} has begun meanwhile", recurring.kind());
        }
    }

    /// Moves the next run of a recurring job to this time, unless it is earlier.
    void bringForward(String kind, Instant due) {
        jdbc.sql("UPDATE deadline SET due = least(due, :due) WHERE kind = :kind AND id = '' AND retry_at IS NULL")
                .param("due", Row.utc(due))
                .param("kind", kind)
                .update();
    }

    private boolean reschedule(UUID from, UUID to, int unfinishedRuns, Duration pause) {
        Instant now = clock.instant();
        return jdbc.sql("""
                        UPDATE deadline SET token = :to, due = :due, unfinished_runs = :runs, alive_at = :now,
                            retry_at = CASE WHEN :runs > 0 THEN CAST(:due AS timestamptz) END
                        WHERE token = :from""")
                        .param("to", to)
                        .param("due", Row.utc(now.plus(pause)))
                        .param("runs", unfinishedRuns)
                        .param("now", Row.utc(now))
                        .param("from", from)
                        .update()
                == 1;
    }

    /// Runs the deadline, unless another instance is running it. A failed attempt is rolled back, and a
    /// retry is scheduled.
    void run(UUID token) {
        try {
            transactions.executeWithoutResult(transaction -> {
                if (claim(token)) {
                    find(token)
                            .ifPresent(due -> traces.continueFrom(
                                    due.traceparent(), "yike.deadline", due.kind(), due.id(), () -> run(due, token)));
                }
            });
        } catch (RuntimeException failure) {
            log.warn("Deadline {} failed and will be retried", token, failure);
            postpone(token);
        }
    }

    private boolean claim(UUID token) {
        return jdbc.sql("SELECT pg_try_advisory_xact_lock(:key)")
                .param("key", token.getLeastSignificantBits())
                .query(Boolean.class)
                .single();
    }

    private Optional<Due> find(UUID token) {
        // Does not lock the row: all code, including the handler, locks the aggregate first and its
        // deadline second.
        return jdbc.sql("SELECT * FROM deadline WHERE token = :token")
                .param("token", token)
                .query(Row.to(row -> new Due(
                        row.text("kind"),
                        row.text("id"),
                        row.instant("due"),
                        row.integer("failures"),
                        row.integer("unfinished_runs"),
                        row.findText("traceparent").orElse(null))))
                .optional();
    }

    private void run(Due due, UUID token) {
        DeadlineHandler handler = handlers.get().get(due.kind());
        if (handler == null) {
            throw new IllegalStateException("No DeadlineHandler has the kind " + due.kind());
        }
        Instant now = clock.instant();
        lateness(due.kind()).record(Duration.between(due.due(), now));
        // An order must not wait because a process died once beside its deadline, so the first retry has no pause.
        CountDownLatch ended = unfinished.watch(
                token, due.failures(), due.unfinishedRuns() + 1, UnfinishedRuns.pauseAfter(due.unfinishedRuns()));
        try (var _ = MDC.putCloseable("deadline", due.kind());
                var _ = MDC.putCloseable("subject", due.id())) {
            handler.on(due.id(), now);
        } finally {
            ended.countDown();
        }
        // Delete by token, so that the deadline stays if the handler has set it again with a new token.
        jdbc.sql("DELETE FROM deadline WHERE token = :token")
                .param("token", token)
                .update();
    }

    private Timer lateness(String kind) {
        return Timer.builder("yike.deadline.lateness").tag("kind", kind).register(meters);
    }

    /// Schedules a retry with exponential backoff from half a second to a minute.
    private void postpone(UUID token) {
        jdbc.sql("""
                        UPDATE deadline
                           SET failures = failures + 1, unfinished_runs = 0,
                               retry_at = CAST(:now AS timestamptz)
                                   + least(interval '500 milliseconds' * power(2, least(failures, 10)), interval '1 minute')
                         WHERE token = :token""")
                .param("now", Row.utc(clock.instant()))
                .param("token", token)
                .update();
    }
}
