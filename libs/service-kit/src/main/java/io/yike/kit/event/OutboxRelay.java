package io.yike.kit.event;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Backoff;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
/// Each batch is one transaction. It locks partitions, skipping those that another instance holds,
/// publishes their due events, waits for every confirm and deletes the published events. If the process
/// crashes in between, the events are published again and the consumers' inboxes deduplicate them. An event
/// that cannot be published is retried later and does not block the others.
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
        record BrokerAway(String reason) implements Round {}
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
            List<Integer> partitions = lockPartitions();
            List<PendingEvent> batch = partitions.isEmpty() ? List.of() : due(partitions);
            return batch.isEmpty() ? new Published(new Round.Idle(), false) : publish(batch);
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

    private List<Integer> lockPartitions() {
        return jdbc.sql("""
                        SELECT partition FROM outbox_partition
                        WHERE partition IN (SELECT partition FROM outbox_event WHERE try_at IS NULL OR try_at <= :now)
                        FOR UPDATE SKIP LOCKED
                        """)
                .param("now", Row.utc(clock.instant()))
                .query(Row.to(row -> row.integer("partition")))
                .list();
    }

    private List<PendingEvent> due(List<Integer> partitions) {
        // A separate statement takes its snapshot after the locks, so it excludes events that the previous
        // lock holder published.
        return jdbc.sql("""
                        SELECT id, type, subject, sequence, occurred_at, data, traceparent, request_id, attempts
                        FROM outbox_event
                        WHERE partition IN (:partitions) AND (try_at IS NULL OR try_at <= :now)
                        ORDER BY position
                        LIMIT :batch
                        """)
                .param("partitions", partitions)
                .param("now", Row.utc(clock.instant()))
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
                        row.integer("attempts"))))
                .list();
    }

    private Published publish(List<PendingEvent> batch) {
        List<PublishResult> tellings = bus.tell(batch);
        List<UUID> done = new ArrayList<>(batch.size());
        List<UUID> queued = new ArrayList<>(batch.size());
        String away = null;
        boolean queueMissing = false;
        for (int i = 0; i < batch.size(); i++) {
            PendingEvent event = batch.get(i);
            switch (tellings.get(i)) {
                case PublishResult.Told() -> {
                    done.add(event.id());
                    queued.add(event.id());
                    count(event, "told");
                }
                case PublishResult.Unroutable() -> {
                    if (untold(event, "No queue is bound to " + event.type(), done)) {
                        queueMissing = true;
                    }
                }
                case PublishResult.Refused(String reason) -> {
                    // Qpid nacks an unroutable message first and returns it only afterwards.
                    if (untold(event, reason, done)) {
                        queueMissing = true;
                    }
                }
                case PublishResult.Unknown(String reason) -> away = away == null ? reason : away;
            }
        }
        delete(done, queued);
        return new Published(away == null ? new Round.Worked(batch.size()) : new Round.BrokerAway(away), queueMissing);
    }

    /// Schedules a retry and returns true if the event's type has a subscriber. Otherwise marks the event
    /// as done.
    private boolean untold(PendingEvent event, String reason, List<UUID> done) {
        if (!subscriptions.anyoneTakes(event.type())) {
            done.add(event.id());
            count(event, "told_to_nobody");
            return false;
        }
        later(event, reason);
        return true;
    }

    /// Counts by type, so that one metric shows the service's decisions, such as the outcomes of offers and
    /// orders.
    private void count(PendingEvent event, String outcome) {
        meters.counter("yike.outbox.events", "type", event.type(), "outcome", outcome)
                .increment();
    }

    /// Removes events from the outbox, and copies those that reached a queue to the [PublishedEventLog].
    private void delete(List<UUID> done, List<UUID> queued) {
        if (!done.isEmpty()) {
            jdbc.sql("""
                            WITH done AS (DELETE FROM outbox_event WHERE id = ANY (:ids) RETURNING *)
                            INSERT INTO outbox_published (published_at, id, position, partition, type, subject, sequence,
                                                          occurred_at, data, traceparent, request_id)
                            SELECT :now, id, position, partition, type, subject, sequence,
                                   occurred_at, data, traceparent, request_id
                            FROM done WHERE id = ANY (:queued)
                            ON CONFLICT DO NOTHING
                            """)
                    .param("ids", done.toArray(UUID[]::new))
                    .param("queued", queued.toArray(UUID[]::new))
                    .param("now", Row.utc(clock.instant()))
                    .update();
        }
    }

    private void later(PendingEvent event, String reason) {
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
