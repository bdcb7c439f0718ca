package io.yike.kit.event;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.BatchedDelete;
import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.security.Actors;
import io.yike.kit.trace.RequestIds;
import io.yike.kit.trace.TraceContexts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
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
///
/// Clients do not pass the story in `traceparent`, because they could then join any trace.
public final class Outbox {

    private static final Duration STORY_LIFETIME = Duration.ofDays(1);

    static final int PARTITIONS = 16;

    private record Appended(
            UUID id,
            OutgoingEvent event,
            String data,
            Instant at,
            @Nullable String traceparent,
            @Nullable String requestId,
            @Nullable String actor) {}

    private final JdbcClient jdbc;
    private final DeferredWrites writes;
    private final DeferredWrite<Appended> appended;
    private final CloudEvents events;
    private final TraceContexts traces;
    private final Ids ids;
    private final Clock clock;
    private final Runnable wakeRelayAfterCommit;

    /// @param wakeRelayAfterCommit called in each transaction that appends an event
    Outbox(
            JdbcClient jdbc,
            DeferredWrites writes,
            CloudEvents events,
            TraceContexts traces,
            Ids ids,
            Clock clock,
            Runnable wakeRelayAfterCommit) {
        this.jdbc = jdbc;
        this.writes = writes;
        this.appended = appended(traces);
        this.events = events;
        this.traces = traces;
        this.ids = ids;
        this.clock = clock;
        this.wakeRelayAfterCommit = wakeRelayAfterCommit;
    }

    /// Adds the event to the current transaction. Its row is written just before the commit.
    ///
    /// @throws IllegalStateException if no transaction is active: the event could be published without its
    ///     change
    public void append(OutgoingEvent event) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("Appending an event requires an active transaction: " + event.type());
        }
        String data = events.write(event.data());
        writes.add(
                appended,
                new Appended(
                        ids.next(),
                        event,
                        data,
                        clock.instant(),
                        traces.current(),
                        RequestIds.current(),
                        event.actor() == null ? Actors.current(data) : event.actor()));
        wakeRelayAfterCommit.run();
    }

    private static DeferredWrite<Appended> appended(TraceContexts traces) {
        return DeferredWrite.<Appended>of("new_event")
                .column("id", "uuid", Appended::id)
                .column(
                        "partition",
                        "smallint",
                        row -> Math.floorMod(row.event.subject().hashCode(), PARTITIONS))
                .column("type", "text", row -> row.event.type())
                .column("subject", "text", row -> row.event.subject())
                .column("sequence", "bigint", row -> row.event.sequence())
                .column("data", "text", Appended::data)
                .column("traceparent", "text", Appended::traceparent)
                .column("request_id", "text", Appended::requestId)
                .column("actor", "text", Appended::actor)
                .time("occurred_at", Appended::at)
                .time("continued_until", row -> row.at.minus(STORY_LIFETIME))
                .returning(
                        "(SELECT traceparent FROM appended_event ORDER BY position DESC LIMIT 1)", traces::tagWithStory)
                .writtenBy("""
                        begun_story AS (
                            INSERT INTO story (subject, traceparent, begun_at)
                            SELECT DISTINCT ON (subject) subject, traceparent, occurred_at FROM new_event
                            WHERE traceparent IS NOT NULL
                            ORDER BY subject, number
                            ON CONFLICT (subject) DO NOTHING
                            RETURNING subject, traceparent
                        ), appended_event AS (
                            INSERT INTO outbox_event
                                (id, partition, type, subject, sequence, occurred_at, data, traceparent, request_id,
                                 actor)
                            SELECT id, partition, type, subject, sequence, occurred_at, data,
                                   coalesce(begun_story.traceparent,
                                            (SELECT traceparent FROM story
                                             WHERE story.subject = new_event.subject AND begun_at >= continued_until),
                                            new_event.traceparent),
                                   request_id, actor
                            FROM new_event LEFT JOIN begun_story USING (subject)
                            ORDER BY number
                            RETURNING position, traceparent
                        )""");
    }

    /// Deletes expired stories.
    ///
    /// @return the number deleted
    int deleteExpiredStories() {
        return BatchedDelete.olderThan(
                jdbc, "story", "begun_at", clock.instant().minus(STORY_LIFETIME));
    }
}
