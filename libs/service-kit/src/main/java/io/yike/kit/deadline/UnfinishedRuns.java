package io.yike.kit.deadline;

import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Backoff;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Keeps a job that ends the process from doing so again at every start. A long run keeps moving its own retry into the
/// future, and each run that never ends makes that pause longer. A run that ends, also with an exception, resets it.
final class UnfinishedRuns {

    private static final Logger log = LoggerFactory.getLogger(UnfinishedRuns.class);

    /// Most runs are shorter, and cost no statement here.
    private static final Duration FIRST_BEAT = Duration.ofSeconds(1);

    private static final Duration BEAT = Duration.ofSeconds(5);
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /// SQL for whether a row's latest run has missed three beats.
    private static final String IS_DEAD = "alive_at < CAST(:now AS timestamptz) - interval '15 seconds'";

    /// SQL for the rows with a run that died, whether they wait or are being retried.
    static final String INTERRUPTED = """
            SELECT kind, alive_at AS since, retry_at, %1$s AS is_waiting,
                unfinished_runs - CASE WHEN %1$s THEN 0 ELSE 1 END AS interruptions
            FROM deadline WHERE retry_at IS NOT NULL AND unfinished_runs > CASE WHEN %1$s THEN 0 ELSE 1 END
            """.formatted(IS_DEAD);

    private final JdbcClient jdbc;
    private final Clock clock;

    UnfinishedRuns(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// The jobs of one kind that were running when a process ended.
    ///
    /// @param isWaiting false while the retry is running
    record Interrupted(String kind, int interruptions, Instant aliveAt, Instant retryAt, boolean isWaiting) {}

    /// Returns the pause after that many runs have died: none, 1, 4 and 16 minutes, and then an hour.
    static Duration pauseAfter(int runs) {
        return runs == 0 ? Duration.ZERO : Backoff.after(2 * runs - 1, FIRST_PAUSE, LONGEST_PAUSE);
    }

    /// Records in the background that a run is alive, until the result is counted down. A late beat changes nothing,
    /// because the end of a run changes the row's token or its failures.
    ///
    /// @param runs the unfinished runs, with this one
    /// @param pause the time from this run's death to the next run
    CountDownLatch watch(UUID token, int failures, int runs, Duration pause) {
        var ended = new CountDownLatch(1);
        Thread.ofVirtual().name("deadline-beat").start(() -> {
            try {
                for (Duration wait = FIRST_BEAT; !ended.await(wait.toMillis(), TimeUnit.MILLISECONDS); wait = BEAT) {
                    beat(token, failures, runs, pause);
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        });
        return ended;
    }

    private void beat(UUID token, int failures, int runs, Duration pause) {
        Instant now = clock.instant();
        try {
            // A recurring job has no id, and is never overdue while it runs.
            jdbc.sql("""
                            UPDATE deadline SET unfinished_runs = :runs, alive_at = :now, retry_at = :retryAt,
                                due = CASE id WHEN '' THEN :retryAt ELSE due END
                            WHERE token = :token AND failures = :failures""")
                    .param("runs", runs)
                    .param("now", Row.utc(now))
                    .param("retryAt", Row.utc(now.plus(pause)))
                    .param("token", token)
                    .param("failures", failures)
                    .update();
        } catch (RuntimeException unavailable) {
            log.debug("Recording a running deadline failed; the next beat follows", unavailable);
        }
    }

    List<Interrupted> list() {
        return jdbc.sql("SELECT DISTINCT ON (kind COLLATE pg_c_utf8) * FROM (" + INTERRUPTED
                        + ") AS interrupted ORDER BY kind COLLATE pg_c_utf8, interruptions DESC, retry_at")
                .param("now", Row.utc(clock.instant()))
                .query(Row.to(row -> new Interrupted(
                        row.text("kind"),
                        row.integer("interruptions"),
                        row.instant("since"),
                        row.instant("retry_at"),
                        row.flag("is_waiting"))))
                .list();
    }

    /// Ends the pause of the waiting jobs of this kind. If one dies again, its pause still grows.
    void retryNow(String kind) {
        jdbc.sql("UPDATE deadline SET retry_at = least(retry_at, :now) WHERE kind = :kind AND unfinished_runs > 0 AND "
                        + IS_DEAD)
                .param("kind", kind)
                .param("now", Row.utc(clock.instant()))
                .update();
    }
}
