package io.yike.kit.event;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Backoff;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Publishes events from the outbox at least once, in order per aggregate as far as the broker preserves
/// order.
///
/// Each batch is one transaction. One statement locks partitions, skipping those that another instance
/// holds, and moves their due events to the [PublishedEventLog]. The relay then publishes the events, and
/// commits when the broker has confirmed them. If the process crashes in between, the events are published
/// again and the consumers' inboxes deduplicate them. An event that cannot be published is retried later
/// and does not block the others.
final class OutboxRelay {

    private static final Logger log = LoggerFactory.getLogger(OutboxRelay.class);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /// The result of one poll of the outbox.
    sealed interface Round {

        /// No event was due, or another instance holds the partitions.
        record Idle() implements Round {}

        /// Some events were processed. More may be pending.
        record Worked(int events) implements Round {}

        /// The broker did not respond. The caller should back off.
        record BrokerUnavailable(String reason) implements Round {}
    }

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;
    private final EventBus bus;
    private final Subscriptions subscriptions;
    private final Clock clock;
    private final int batchSize;
    private final MeterRegistry meters;
    private final AtomicReference<OutboxStatus> status = new AtomicReference<>(OutboxStatus.EMPTY);

    /// The result of publishing a batch.
    ///
    /// @param queueMissing whether an event reached no queue although its type has a subscriber
    private record Published(Round round, boolean queueMissing) {}

    OutboxRelay(
            JdbcClient jdbc,
            TransactionTemplate transactions,
            EventBus bus,
            Subscriptions subscriptions,
            Clock clock,
            int batchSize,
            MeterRegistry meters) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.bus = bus;
        this.subscriptions = subscriptions;
        this.clock = clock;
        this.batchSize = batchSize;
        this.meters = meters;
    }

    /// Publishes one batch.
    Round relay() {
        Published published = Objects.requireNonNull(transactions.execute(transaction -> {
            Instant now = clock.instant();
            List<PendingEvent> batch = claim(now);
            return batch.isEmpty() ? new Published(new Round.Idle(), false) : publish(batch, now);
        }));
        // Declare after the commit, so that a rejected queue cannot roll back the record of published
        // events.
        if (published.queueMissing()) {
            bus.declareQueues();
        }
        return published.round();
    }

    int batchSize() {
        return batchSize;
    }

    OutboxStatus status() {
        return status.get();
    }

    /// Updates the status with the current backlog.
    void observe(@Nullable String trouble) {
        status.set(jdbc.sql("SELECT count(*) AS pending, min(occurred_at) AS oldest FROM outbox_event")
                .query(Row.to(row -> new OutboxStatus(
                        row.number("pending"), row.findInstant("oldest").orElse(null), trouble)))
                .single());
    }

    private List<PendingEvent> claim(Instant now) {
        return jdbc.sql("SELECT * FROM claim_outbox_events(:now, :batch) ORDER BY position")
                .param("now", Row.utc(now))
                .param("batch", batchSize)
                .query(Row.to(row -> new PendingEvent(
                        row.uuid("id"),
                        row.text("type"),
                        row.text("subject"),
                        row.number("sequence"),
                        row.instant("occurred_at"),
                        row.text("data"),
                        row.findText("traceparent").orElse(null),
                        row.findText("request_id").orElse(null),
                        row.findText("actor").orElse(null),
                        row.integer("attempts"))))
                .list();
    }

    private Published publish(List<PendingEvent> batch, Instant claimedAt) {
        List<PublishResult> results = bus.publish(batch);
        List<UUID> notQueued = new ArrayList<>();
        List<UUID> unsent = new ArrayList<>();
        Map<PendingEvent, String> failed = new LinkedHashMap<>();
        String unavailable = null;
        for (int i = 0; i < batch.size(); i++) {
            PendingEvent event = batch.get(i);
            if (!(results.get(i) instanceof PublishResult.Confirmed)) {
                notQueued.add(event.id());
            }
            switch (results.get(i)) {
                case PublishResult.Confirmed() -> count(event, "told");
                case PublishResult.Unroutable() ->
                    handleNotQueued(event, "No queue is bound to " + event.type(), failed);
                // Treat a rejection like an unroutable event, because Qpid nacks such a message before
                // it returns it.
                case PublishResult.Refused(String reason) -> handleNotQueued(event, reason, failed);
                case PublishResult.Unknown(String reason) -> {
                    unavailable = unavailable == null ? reason : unavailable;
                    unsent.add(event.id());
                }
            }
        }
        failed.keySet().forEach(event -> unsent.add(event.id()));
        unclaim(claimedAt, notQueued, unsent, batch);
        failed.forEach(this::scheduleRetry);
        return new Published(
                unavailable == null ? new Round.Worked(batch.size()) : new Round.BrokerUnavailable(unavailable),
                !failed.isEmpty());
    }

    /// Handles an event that reached no queue. It is marked for a retry if its type has a subscriber, and dropped
    /// otherwise.
    private void handleNotQueued(PendingEvent event, String reason, Map<PendingEvent, String> failed) {
        if (subscriptions.hasSubscriber(event.type())) {
            failed.put(event, reason);
        } else {
            count(event, "told_to_nobody");
        }
    }

    /// Increments the outbox counter for the event's type and publishing outcome. Dashboards use it to count
    /// business events too.
    private void count(PendingEvent event, String outcome) {
        meters.counter("yike.outbox.events", "type", event.type(), "outcome", outcome)
                .increment();
    }

    /// Removes the events that reached no queue from the [PublishedEventLog], and puts the unsent ones
    /// among them back into the outbox, at their old positions.
    private void unclaim(Instant claimedAt, List<UUID> notQueued, List<UUID> unsent, List<PendingEvent> batch) {
        if (!notQueued.isEmpty()) {
            jdbc.sql("""
                            WITH unclaimed AS (
                                DELETE FROM outbox_published WHERE published_at = :claimedAt AND id = ANY (:notQueued)
                                RETURNING *)
                            INSERT INTO outbox_event (id, position, partition, type, subject, sequence, occurred_at,
                                                      data, traceparent, request_id, actor, attempts)
                            OVERRIDING SYSTEM VALUE
                            SELECT id, position, partition, type, subject, sequence, occurred_at,
                                   data, traceparent, request_id, actor, attempts
                            FROM unclaimed JOIN unnest(:ids, :attempts) AS claimed (id, attempts) USING (id)
                            WHERE id = ANY (:unsent)
                            """)
                    .param("claimedAt", Row.utc(claimedAt))
                    .param("notQueued", notQueued.toArray(UUID[]::new))
                    .param("unsent", unsent.toArray(UUID[]::new))
                    .param("ids", batch.stream().map(PendingEvent::id).toArray(UUID[]::new))
                    .param(
                            "attempts",
                            batch.stream().map(PendingEvent::attempts).toArray(Integer[]::new))
                    .update();
        }
    }

    private void scheduleRetry(PendingEvent event, String reason) {
        count(event, "failed");
        int attempts = event.attempts() + 1;
        Duration pause = Backoff.after(attempts, Duration.ofMillis(500), LONGEST_PAUSE);
        log.warn("Publishing event {} of type {} failed; retrying in {}: {}", event.id(), event.type(), pause, reason);
        jdbc.sql("""
                        UPDATE outbox_event SET attempts = :attempts, try_at = :tryAt, last_error = :reason
                        WHERE id = :id
                        """)
                .param("attempts", attempts)
                .param("tryAt", Row.utc(clock.instant().plus(pause)))
                .param("reason", reason)
                .param("id", event.id())
                .update();
    }
}
