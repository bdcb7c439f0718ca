package io.yike.kit.event;

import io.yike.kit.http.RequestIds;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.trace.TraceContexts;
import java.time.Clock;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The transactional outbox, which stores events until the broker confirms them.
///
/// Each row is written in the caller's transaction with the trace context, so a change cannot be committed
/// without its event. A relay then publishes the event at least once.
///
/// A story is the trace that a subject's events share. It starts with the subject's first event and lasts
/// at most a day. One trace therefore follows an order from placement, through the store's acceptance and
/// the courier's tasks, to delivery. The store's and courier's requests have their own traces, whose spans
/// are tagged with the story.
public final class Outbox {

    private static final Duration STORY_LASTS = Duration.ofDays(1);

    static final int PARTITIONS = 16;

    private final JdbcClient jdbc;
    private final CloudEvents events;
    private final TraceContexts traces;
    private final Ids ids;
    private final Clock clock;
    private final Runnable wakeRelayAfterCommit;

    /// @param wakeRelayAfterCommit called in each transaction that appends an event
    Outbox(
            JdbcClient jdbc,
            CloudEvents events,
            TraceContexts traces,
            Ids ids,
            Clock clock,
            Runnable wakeRelayAfterCommit) {
        this.jdbc = jdbc;
        this.events = events;
        this.traces = traces;
        this.ids = ids;
        this.clock = clock;
        this.wakeRelayAfterCommit = wakeRelayAfterCommit;
    }

    /// Adds the event to the current transaction.
    ///
    /// @throws IllegalStateException if no transaction is active: the event could be published without its
    ///     change
    public void append(OutgoingEvent event) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("Appending an event requires an active transaction: " + event.type());
        }
        var now = clock.instant();
        var told = jdbc.sql("""
                        WITH begun AS (
                            INSERT INTO story (subject, traceparent, begun_at)
                            SELECT :subject, :traceparent, :occurredAt
                            WHERE CAST(:traceparent AS text) IS NOT NULL
                            ON CONFLICT (subject) DO NOTHING
                            RETURNING traceparent
                        ), appended AS (
                            INSERT INTO outbox_event
                                (id, partition, type, subject, sequence, occurred_at, data, traceparent, request_id)
                            VALUES
                                (:id, :partition, :type, :subject, :sequence, :occurredAt, :data,
                                 coalesce((SELECT traceparent FROM begun),
                                          (SELECT traceparent FROM story
                                           WHERE subject = :subject AND begun_at >= :continuedUntil),
                                          :traceparent),
                                 :requestId)
                            RETURNING traceparent
                        )
                        SELECT traceparent FROM appended
                        """)
                .param("id", ids.next())
                .param("partition", Math.floorMod(event.subject().hashCode(), PARTITIONS))
                .param("type", event.type())
                .param("subject", event.subject())
                .param("sequence", event.sequence())
                .param("occurredAt", Row.utc(now))
                .param("continuedUntil", Row.utc(now.minus(STORY_LASTS)))
                .param("data", events.write(event.data()))
                .param("traceparent", traces.current())
                .param("requestId", RequestIds.current())
                .query(Row.to(row -> row.findText("traceparent")))
                .single();
        told.ifPresent(traces::tellsOf);
        wakeRelayAfterCommit.run();
    }

    /// Deletes expired stories.
    ///
    /// @return the number deleted
    int forgetStories() {
        return jdbc.sql("DELETE FROM story WHERE begun_at < :continuedUntil")
                .param("continuedUntil", Row.utc(clock.instant().minus(STORY_LASTS)))
                .update();
    }
}
