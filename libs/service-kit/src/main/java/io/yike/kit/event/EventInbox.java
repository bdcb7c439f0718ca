package io.yike.kit.event;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.loop.Outage;
import io.yike.kit.security.Actors;
import io.yike.kit.trace.RequestIds;
import io.yike.kit.trace.TraceContexts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/// Processes delivered events in batches, one transaction per batch.
///
/// Every outcome is stored: applied, ignored and parked events are inbox rows. An event that blocks its
/// batch is processed alone. An early event is parked. A failing event is also parked, and becomes a dead
/// letter after a few attempts. An event of an unknown type is parked for a newer release. This class throws
/// only if the database is unavailable; the caller then retries the same events.
final class EventInbox {

    private static final Logger log = LoggerFactory.getLogger(EventInbox.class);

    private final Inbox inbox;
    private final ParkedEvents parked;
    private final CloudEvents events;
    private final TraceContexts traces;
    private final MeterRegistry meters;
    private final int attempts;
    private final Runnable wakeParked;
    private final Set<String> reportedTypes = ConcurrentHashMap.newKeySet();

    /// @param wakeParked called after an event is parked
    EventInbox(
            Inbox inbox,
            ParkedEvents parked,
            CloudEvents events,
            TraceContexts traces,
            MeterRegistry meters,
            int attempts,
            Runnable wakeParked) {
        this.inbox = inbox;
        this.parked = parked;
        this.events = events;
        this.traces = traces;
        this.meters = meters;
        this.attempts = attempts;
        this.wakeParked = wakeParked;
    }

    /// Processes the events in order.
    void consume(List<String> messages) {
        List<Delivery> deliveries = new ArrayList<>(messages.size());
        Map<String, UnreadableEvent> unreadable = new LinkedHashMap<>();
        for (String body : messages) {
            try {
                Delivery delivery = new Delivery(events.read(body), body);
                if (inbox.knows(delivery.event().type())) {
                    deliveries.add(delivery);
                } else {
                    keepUnknown(delivery);
                }
            } catch (UnreadableEvent parseFailure) {
                unreadable.put(body, parseFailure);
            }
        }
        consumeAll(deliveries);
        // Store unreadable messages last: they have no event id, so a retry of the batch would store them
        // twice.
        unreadable.forEach((body, parseFailure) -> {
            log.error("A message is not a valid event; storing it as a dead letter", parseFailure);
            inbox.deadLetterUnreadable(body, Inbox.describe(parseFailure));
            count("unknown", "dead_lettered");
        });
    }

    /// Retries the parked events that are due.
    void retryDueParked() {
        Set<String> applied = new LinkedHashSet<>();
        for (UUID waiting : parked.due(200)) {
            if (retryParked(waiting, ParkedEvents.IfLocked.LEAVE) instanceof Inbox.EventResult.Applied(String key)) {
                applied.add(key);
            }
        }
        retryParkedUnder(applied);
    }

    /// Parks an event of an unknown type. It arrives when a newer release has subscribed the service's shared
    /// queue to that type.
    private void keepUnknown(Delivery delivery) {
        String type = delivery.event().type();
        count(type, inbox.keepUnknown(delivery) ? "unknown_type" : "duplicate");
        if (reportedTypes.add(type)) {
            log.warn(
                    "This release does not know the event type {}; keeping event {} and later ones for a newer release",
                    type,
                    delivery.event().id());
        }
    }

    private void consumeAll(List<Delivery> deliveries) {
        List<Delivery> rest = deliveries;
        while (!rest.isEmpty()) {
            boolean alone = rest.size() == 1;
            switch (inbox.applyBatch(rest, this::runInEventTrace)) {
                case Inbox.BatchResult.Committed(List<Inbox.EventResult> results, boolean anyParked) -> {
                    recordOutcomes(rest, results, anyParked);
                    rest = rest.subList(results.size(), rest.size());
                }
                case Inbox.BatchResult.Early(int _, String key, String reason)
                when alone -> {
                    recordOutcomes(rest, List.of(inbox.park(rest.getFirst(), key, reason)), true);
                    return;
                }
                case Inbox.BatchResult.Failed(int _, Throwable failure)
                when alone -> {
                    handleFailure(rest.getFirst(), failure);
                    return;
                }
                case Inbox.BatchResult.Early(int index, String _, String _) -> rest = isolate(index, rest);
                case Inbox.BatchResult.Failed(int index, Throwable _) when index >= 0 -> rest = isolate(index, rest);
                case Inbox.BatchResult.Failed _ -> {
                    rest.forEach(delivery -> consumeAll(List.of(delivery)));
                    return;
                }
            }
        }
    }

    /// Processes the events before the index, then the event at the index alone.
    ///
    /// @return the remaining events
    private List<Delivery> isolate(int index, List<Delivery> deliveries) {
        consumeAll(deliveries.subList(0, index));
        consumeAll(deliveries.subList(index, index + 1));
        return deliveries.subList(index + 1, deliveries.size());
    }

    private void handleFailure(Delivery delivery, Throwable failure) {
        CloudEvent event = delivery.event();
        if (failure instanceof UnreadableEvent || (attempts == 1 && !Outage.is(failure))) {
            log.error("Event {} of type {} failed; storing it as a dead letter", event.id(), event.type(), failure);
            inbox.deadLetter(delivery, Inbox.describe(failure));
            count(event.type(), "dead_lettered");
        } else {
            log.warn("Event {} of type {} failed and will be retried", event.id(), event.type(), failure);
            inbox.parkFailed(delivery, Inbox.describe(failure), Outage.is(failure) ? 0 : 1);
            wakeParked.run();
        }
    }

    private void recordOutcomes(List<Delivery> deliveries, List<Inbox.EventResult> results, boolean anyParked) {
        Set<String> unblockedKeys = new LinkedHashSet<>();
        for (int i = 0; i < results.size(); i++) {
            CloudEvent event = deliveries.get(i).event();
            switch (results.get(i)) {
                case Inbox.EventResult.Applied(String key) -> {
                    count(event.type(), "applied");
                    unblockedKeys.add(key);
                }
                case Inbox.EventResult.Ignored(String reason) -> {
                    count(event.type(), "ignored");
                    log.debug("Event {} of type {} is ignored: {}", event.id(), event.type(), reason);
                }
                case Inbox.EventResult.Parked(String key, String reason) -> {
                    count(event.type(), "parked");
                    log.debug("Event {} of type {} is parked: {}", event.id(), event.type(), reason);
                    wakeParked.run();
                    // Retry the parked event now, because its predecessor may have been applied
                    // just before it was parked.
                    unblockedKeys.add(key);
                }
                case Inbox.EventResult.Duplicate() -> count(event.type(), "duplicate");
                case Inbox.EventResult.Elsewhere() -> throw new IllegalStateException("Unexpected outcome: Elsewhere");
            }
        }
        if (anyParked) {
            retryParkedUnder(unblockedKeys);
        }
    }

    /// Retries the events parked under the keys, in arrival order, until no more can be applied.
    private void retryParkedUnder(Collection<String> keys) {
        boolean progress = !keys.isEmpty();
        while (progress) {
            progress = false;
            for (UUID waiting : parked.idsParkedUnder(keys)) {
                progress |= retryParked(waiting, ParkedEvents.IfLocked.WAIT) instanceof Inbox.EventResult.Applied;
            }
        }
    }

    private Inbox.EventResult retryParked(UUID eventId, ParkedEvents.IfLocked ifLocked) {
        try {
            return inbox.applyParked(eventId, ifLocked, this::runInEventTrace);
        } catch (UnreadableEvent poison) {
            deadLetterParked(eventId, poison);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError failure) {
            if (Outage.is(failure)) {
                log.warn("Parked event {} is postponed because of an outage: {}", eventId, failure.getMessage());
                parked.postpone(eventId);
            } else if (parked.recordFailure(eventId) >= attempts) {
                deadLetterParked(eventId, failure);
            } else {
                log.warn("Parked event {} failed and will be retried", eventId, failure);
            }
        }
        return new Inbox.EventResult.Elsewhere();
    }

    private void deadLetterParked(UUID eventId, Throwable failure) {
        log.error("Parked event {} failed; storing it as a dead letter", eventId, failure);
        inbox.deadLetterParked(eventId, Inbox.describe(failure)).ifPresent(type -> count(type, "dead_lettered"));
    }

    private void count(String type, String outcome) {
        meters.counter("yike.inbox.events", "type", type, "outcome", outcome).increment();
    }

    /// Runs the work in the event's trace, with the event's identifiers in the log context.
    private void runInEventTrace(CloudEvent event, Runnable work) {
        traces.continueFrom(event.traceparent(), "yike.inbox", event.type(), event.subject(), () -> inLog(event, work));
    }

    private static void inLog(CloudEvent event, Runnable work) {
        try (var _ = MDC.putCloseable("subject", event.subject());
                var _ = MDC.putCloseable("eventType", event.type());
                var _ = MDC.putCloseable("eventId", event.id().toString())) {
            RequestIds.run(
                    event.requestid(), () -> Actors.inherit(event.actor()).run(work));
        }
    }
}
