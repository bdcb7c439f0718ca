package io.yike.kit.deadline;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.trace.TraceContexts;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Durable timeouts that survive a crash. Each is a row written when the caller's transaction commits.
///
/// A row stores what is due and when. Its token changes each time the deadline is set.
///
/// Moving or clearing a deadline never waits for a running attempt, whose token then no longer matches a
/// row.
public final class Deadlines {

    /// A request to set or clear one deadline.
    /// @param token the deadline's new token; it and `due` are null to clear the deadline
    private record Change(
            String kind,
            String id,
            @Nullable UUID token,
            @Nullable Instant due,
            @Nullable String traceparent) {}

    /// The SQL that sets and clears deadlines at the commit. If a transaction changes a deadline several times,
    /// the last change wins.
    private static final DeferredWrite<Change> CHANGES = DeferredWrite.<Change>of("deadline_change")
            .column("kind", "text", Change::kind)
            .column("id", "text", Change::id)
            .column("token", "uuid", Change::token)
            .column("traceparent", "text", Change::traceparent)
            .time("due", Change::due)
            .writtenBy("""
                    last_deadline_change AS (
                        SELECT DISTINCT ON (kind, id) * FROM deadline_change ORDER BY kind, id, number DESC
                    ), cleared_deadline AS (
                        DELETE FROM deadline USING last_deadline_change AS change
                        WHERE change.token IS NULL AND deadline.kind = change.kind AND deadline.id = change.id
                    ), set_deadline AS (
                        INSERT INTO deadline (kind, id, token, due, traceparent)
                        SELECT kind, id, token, due, traceparent FROM last_deadline_change WHERE token IS NOT NULL
                        ON CONFLICT (kind, id) DO UPDATE SET
                            token = EXCLUDED.token, due = EXCLUDED.due, traceparent = EXCLUDED.traceparent,
                            failures = 0, retry_at = NULL, unfinished_runs = 0
                    )""");

    private final DeferredWrites writes;
    private final Supplier<Set<String>> kinds;
    private final Ids ids;
    private final TraceContexts traces;
    private final Consumer<Instant> onCommitted;

    /// @param onCommitted receives a deadline's due time after its transaction commits
    Deadlines(
            DeferredWrites writes,
            Supplier<Set<String>> kinds,
            Ids ids,
            TraceContexts traces,
            Consumer<Instant> onCommitted) {
        this.writes = writes;
        this.kinds = kinds;
        this.ids = ids;
        this.traces = traces;
        this.onCommitted = onCommitted;
    }

    /// Sets the deadline `id` of this kind, or moves it if it is already set.
    ///
    /// @throws IllegalArgumentException if no [DeadlineHandler] has this kind
    public void set(String kind, String id, Instant due) {
        requireTransaction(kind);
        if (!kinds.get().contains(kind)) {
            throw new IllegalArgumentException("No DeadlineHandler has the kind " + kind);
        }
        writes.add(CHANGES, new Change(kind, id, ids.next(), due, traces.current()));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                onCommitted.accept(due);
            }
        });
    }

    /// Removes the deadline. Does nothing if it is not set.
    public void clear(String kind, String id) {
        requireTransaction(kind);
        writes.add(CHANGES, new Change(kind, id, null, null, null));
    }

    /// Defines a job that one instance runs at startup and then periodically, outside any transaction.
    /// Declare the result as a bean to schedule it.
    ///
    /// ```java
    /// @Bean
    /// Recurring deleteOldQuotes(Quotes quotes) {
    ///     return Deadlines.every(Duration.ofHours(1), "delete-old-quotes", quotes::deleteOlderThan);
    /// }
    /// ```
    ///
    /// @param every the interval between two runs; at most a minute after a failed run
    /// @param kind the stable name stored in the job's row
    /// @param work receives the start time of the run
    public static Recurring every(Duration every, String kind, Consumer<Instant> work) {
        return new Recurring(kind, every, work, false);
    }

    private static void requireTransaction(String kind) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("Setting or clearing a deadline requires an active transaction: " + kind);
        }
    }
}
