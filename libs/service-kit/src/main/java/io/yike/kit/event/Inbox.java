package io.yike.kit.event;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.text.Characters;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/// The transactional inbox. Commits an event's effect, its id and any change to its parked row together.
final class Inbox {

    /// The outcome of one event in this service.
    sealed interface EventResult {

        record Applied(String key) implements EventResult {}

        record Ignored(String reason) implements EventResult {}

        record Parked(String key, String reason) implements EventResult {}

        /// The event was already received.
        record Duplicate() implements EventResult {}

        /// Another thread or instance is processing the event.
        record Elsewhere() implements EventResult {}
    }

    /// The outcome of a batch processed in one transaction.
    sealed interface BatchResult {

        /// The first events of the batch were committed. Any others were not processed.
        ///
        /// @param anyParked false if no event was parked when the batch began, and this instance has parked
        ///     none since
        record Committed(List<EventResult> results, boolean anyParked) implements BatchResult {}

        /// The batch was rolled back, because this event's predecessor is missing.
        ///
        /// @param key the key under which the event waits
        record Early(int index, String key, String reason) implements BatchResult {}

        /// The batch was rolled back, because this event failed.
        ///
        /// @param index -1 if no single event caused the failure
        record Failed(int index, Throwable failure) implements BatchResult {}
    }

    /// The time limit of a batch. A batch that exceeds it commits early and leaves its remaining events to the
    /// next one.
    private static final Duration MAX_BATCH_DURATION = BatchSize.TARGET.multipliedBy(2);

    private static final EventResult RETIRED = new EventResult.Ignored("the type is retired");

    private final JdbcClient jdbc;
    private final SeenEvents seen;
    private final ParkedEvents parked;
    private final TransactionTemplate transactions;
    private final CloudEvents events;
    private final EventHandlers handlers;
    private final Set<String> knownTypes;
    private final Ids ids;
    private final Clock clock;
    private final EventProperties properties;
    private final List<BatchPreparation> preparations;
    private final BatchSize batchSize;
    private final AtomicLong locallyParkedCount = new AtomicLong();

    Inbox(
            JdbcClient jdbc,
            ParkedEvents parked,
            TransactionTemplate transactions,
            CloudEvents events,
            EventHandlers handlers,
            List<BatchPreparation> preparations,
            Ids ids,
            Clock clock,
            EventProperties properties) {
        this.jdbc = jdbc;
        this.seen = new SeenEvents(jdbc, clock);
        this.parked = parked;
        this.transactions = transactions;
        this.events = events;
        this.handlers = handlers;
        this.knownTypes = properties.knownTypes();
        this.ids = ids;
        this.clock = clock;
        this.properties = properties;
        this.preparations = preparations;
        this.batchSize = new BatchSize(properties.takeAtOnce());
    }

    /// Whether this release consumes the type or has retired it.
    boolean knows(String type) {
        return knownTypes.contains(type);
    }

    /// Parks an event of an unknown type until an instance of a newer release applies it.
    ///
    /// @return false if the event was already received
    boolean keepUnknown(Delivery delivery) {
        return Objects.requireNonNull(transactions.execute(_ -> {
            boolean isNew = seen.remember(delivery.event(), "parked");
            if (isNew) {
                parked.addUnknown(delivery);
            }
            return isNew;
        }));
    }

    /// Applies the first delivered events in order, as many as fit in one transaction. Their types must be
    /// known.
    ///
    /// @param inTrace runs each event's effect in the event's trace
    BatchResult applyBatch(List<Delivery> deliveries, BiConsumer<CloudEvent, Runnable> inTrace) {
        AtomicInteger current = new AtomicInteger(-1);
        List<Delivery> batch = deliveries.subList(0, Math.min(deliveries.size(), batchSize.get()));
        long parkedBefore = locallyParkedCount.get();
        try {
            BatchResult outcome = Objects.requireNonNull(
                    transactions.execute(transaction -> applyBatch(batch, inTrace, current, transaction)));
            return outcome instanceof BatchResult.Committed committed && locallyParkedCount.get() != parkedBefore
                    ? new BatchResult.Committed(committed.results(), true)
                    : outcome;
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError failure) {
            return new BatchResult.Failed(current.get(), failure);
        }
    }

    private BatchResult applyBatch(
            List<Delivery> deliveries,
            BiConsumer<CloudEvent, Runnable> inTrace,
            AtomicInteger current,
            TransactionStatus transaction) {
        SeenEvents.Remembered remembered =
                seen.remember(deliveries.stream().map(Delivery::event).toList());
        Set<UUID> unseenIds = remembered.unseen();
        if (unseenIds.size() > 1) {
            List<JsonNode> data =
                    deliveries.stream().map(delivery -> delivery.event().data()).toList();
            preparations.forEach(preparation -> preparation.prepare(data));
        }
        List<EventResult> taken = new ArrayList<>(deliveries.size());
        long begun = System.nanoTime();
        for (Delivery delivery : deliveries) {
            if (!taken.isEmpty() && System.nanoTime() - begun > MAX_BATCH_DURATION.toNanos()) {
                seen.delete(deliveries.subList(taken.size(), deliveries.size()).stream()
                        .map(left -> left.event().id())
                        .filter(unseenIds::contains)
                        .toList());
                break;
            }
            int index = taken.size();
            current.set(index);
            if (unseenIds.remove(delivery.event().id())) {
                inTrace.accept(delivery.event(), () -> taken.add(apply(delivery.event())));
                if (taken.getLast() instanceof EventResult.Parked(String key, String reason)) {
                    // An early event must leave no changes. Early events are rare, so rolling back the
                    // batch is cheaper than a savepoint for every event.
                    transaction.setRollbackOnly();
                    return new BatchResult.Early(index, key, reason);
                }
            } else {
                taken.add(new EventResult.Duplicate());
            }
        }
        current.set(-1);
        batchSize.recordBatch(taken.size(), Duration.ofNanos(System.nanoTime() - begun));
        seen.markIgnored(IntStream.range(0, taken.size())
                .filter(index -> taken.get(index) instanceof EventResult.Ignored)
                .mapToObj(index -> deliveries.get(index).event().id())
                .toList());
        return new BatchResult.Committed(taken, remembered.anyParked());
    }

    /// Runs only the handler. After [EventResult.Parked], the caller must roll back the transaction.
    private EventResult apply(CloudEvent event) {
        return handlers.find(event.type())
                .<EventResult>map(handler -> apply(event, handler))
                .orElseGet(() -> RETIRED);
    }

    private <T> EventResult apply(CloudEvent event, EventHandler<T> handler) {
        Event<T> typed = events.read(event, handler.dataType());
        String key = handler.key(typed);
        return switch (handler.on(typed)) {
            case EventOutcome.Applied() -> new EventResult.Applied(key);
            case EventOutcome.Ignored(String reason) -> new EventResult.Ignored(reason);
            case EventOutcome.Early(String reason) -> new EventResult.Parked(key, reason);
        };
    }

    /// Applies a parked event, if it is still parked.
    ///
    /// @param inTrace runs the effect in the event's trace
    EventResult applyParked(UUID eventId, ParkedEvents.IfLocked ifLocked, BiConsumer<CloudEvent, Runnable> inTrace) {
        return Objects.requireNonNull(transactions.execute(transaction -> parked.lock(eventId, ifLocked)
                .<EventResult>map(waiting -> applyParked(waiting, inTrace, transaction))
                .orElseGet(EventResult.Elsewhere::new)));
    }

    /// Parks a failed event until its next attempt.
    ///
    /// @param failures the number of failures, not counting outages
    void parkFailed(Delivery failed, String error, int failures) {
        UUID id = failed.event().id();
        transactions.executeWithoutResult(_ -> {
            if (seen.remember(failed.event(), "parked")) {
                // Parked under its own id, so that no other event triggers an earlier retry.
                parked.add(failed, id.toString(), error, properties.retryAfter());
                parked.setFailures(id, failures);
            }
        });
    }

    /// Stores an event as a dead letter instead of parking it.
    void deadLetter(Delivery delivery, String error) {
        transactions.executeWithoutResult(_ -> deadLetterInTransaction(delivery.event(), delivery.body(), error));
    }

    /// Moves a parked event to the dead letters.
    ///
    /// @return the event's type, or empty if another thread or instance has taken the event
    Optional<String> deadLetterParked(UUID eventId, String error) {
        return Objects.requireNonNull(transactions.execute(_ -> parked.lock(eventId, ParkedEvents.IfLocked.LEAVE)
                .map(waiting -> {
                    CloudEvent event = events.read(waiting.body());
                    deadLetterInTransaction(event, waiting.body(), error);
                    return event.type();
                })));
    }

    /// Stores a message that is not a valid event as a dead letter.
    void deadLetterUnreadable(String body, String error) {
        insertDeadLetter(null, body, error);
    }

    /// Deletes the ids of events too old to be redelivered. Also deletes dead letters replayed or discarded
    /// equally long ago, because an event may contain a home address.
    void deleteExpired() {
        Instant before = clock.instant().minus(properties.keepInboxFor());
        jdbc.sql("DELETE FROM dead_letter WHERE coalesce(replayed_at, discarded_at) < :before")
                .param("before", Row.utc(before))
                .update();
        seen.deleteBefore(before);
    }

    /// Parks an event that arrived before its predecessor.
    ///
    /// The first retry comes early: another instance may be applying the predecessor in a batch that began
    /// when nothing was parked, and will not look for this event.
    EventResult park(Delivery early, String key, String reason) {
        EventResult taken = Objects.requireNonNull(transactions.execute(_ -> {
            if (!seen.remember(early.event(), "parked")) {
                return new EventResult.Duplicate();
            }
            parked.add(early, key, reason, Collections.min(List.of(MAX_BATCH_DURATION, properties.retryParkedEvery())));
            return new EventResult.Parked(key, reason);
        }));
        locallyParkedCount.incrementAndGet();
        return taken;
    }

    private EventResult applyParked(
            ParkedEvents.Waiting waiting, BiConsumer<CloudEvent, Runnable> inTrace, TransactionStatus transaction) {
        CloudEvent event = events.read(waiting.body());
        EventHandler<?> handler = handlers.find(event.type()).orElse(null);
        if (handler == null) {
            parked.remove(event.id());
            seen.setOutcome(event.id(), "ignored");
            return RETIRED;
        }
        AtomicReference<@Nullable EventResult> taken = new AtomicReference<>();
        inTrace.accept(event, () -> taken.set(applyParked(waiting, event, handler, transaction)));
        return Objects.requireNonNull(taken.get());
    }

    private <T> EventResult applyParked(
            ParkedEvents.Waiting waiting, CloudEvent event, EventHandler<T> handler, TransactionStatus transaction) {
        Event<T> typed = events.read(event, handler.dataType());
        String key = handler.key(typed);
        Object beforeEffect = transaction.createSavepoint();
        return switch (handler.on(typed)) {
            case EventOutcome.Applied() -> {
                parked.remove(event.id());
                seen.setOutcome(event.id(), "applied");
                yield new EventResult.Applied(key);
            }
            case EventOutcome.Ignored(String reason) -> {
                parked.remove(event.id());
                seen.setOutcome(event.id(), "ignored");
                yield new EventResult.Ignored(reason);
            }
            case EventOutcome.Early(String reason) -> {
                transaction.rollbackToSavepoint(beforeEffect);
                if (waiting.expiresAt().isAfter(clock.instant())) {
                    parked.waitsFor(event.id(), key, reason);
                } else {
                    deadLetterInTransaction(
                            event, waiting.body(), "The preceding event did not arrive in time: " + reason);
                }
                yield new EventResult.Parked(key, reason);
            }
        };
    }

    /// Parks a dead letter's event like an early one, so that the next poll of parked events processes it.
    void parkForReplay(String body) {
        CloudEvent event = events.read(body);
        if (!seen.remember(event, "parked")) {
            seen.setOutcome(event.id(), "parked");
        }
        parked.add(new Delivery(event, body), event.subject(), "replayed by an operator", Duration.ZERO);
    }

    private void deadLetterInTransaction(CloudEvent event, String body, String error) {
        parked.remove(event.id());
        if (!seen.remember(event, "dead")) {
            seen.setOutcome(event.id(), "dead");
        }
        insertDeadLetter(event, body, error);
    }

    private void insertDeadLetter(@Nullable CloudEvent event, String body, String error) {
        jdbc.sql("""
                        INSERT INTO dead_letter (id, event_id, type, source, subject, body, error, died_at)
                        VALUES (:id, :eventId, :type, :source, :subject, :body, :error, :now)
                        ON CONFLICT DO NOTHING
                        """)
                .param("id", ids.next())
                .param("eventId", event == null ? null : event.id())
                .param("type", event == null ? null : event.type())
                .param("source", event == null ? null : event.source())
                .param("subject", event == null ? null : event.subject())
                .param("body", body)
                .param("error", error)
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    /// Truncates the error for display. The log has the full details. A database error is described by its cause,
    /// because its own message begins with the whole statement.
    static String describe(Throwable failure) {
        Throwable shown = failure instanceof DataAccessException database ? database.getMostSpecificCause() : failure;
        return Characters.first(1000, String.valueOf(shown));
    }
}
