package io.yike.webhook.notifications;

import io.yike.kit.id.Ids;
import io.yike.webhook.notifications.domain.Message;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import io.yike.webhook.publishing.EventLog.SequencedEvent;
import io.yike.webhook.publishing.SequenceEvents;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Stores a message for each party that an event should notify, in the transaction that publishes the event. It runs
/// no SQL for a notification type that no configured channel supports.
@Component
public class QueueMessages implements SequenceEvents.Listener {

    private static final Logger log = LoggerFactory.getLogger(QueueMessages.class);

    private final Senders senders;
    private final Messages messages;
    private final MessageSteps steps;
    private final Ids ids;

    QueueMessages(Senders senders, Messages messages, MessageSteps steps, Ids ids) {
        this.senders = senders;
        this.messages = messages;
        this.steps = steps;
        this.ids = ids;
    }

    @Override
    public void onSequenced(List<SequencedEvent> sequenced, Instant now) {
        for (SequencedEvent event : sequenced) {
            Moment.ofEvent(event.type()).stream()
                    .filter(senders::canSend)
                    .forEach(moment -> event.parties().stream()
                            .filter(party -> party.kind().equals(moment.app().partyKind()))
                            .forEach(party -> queue(moment, event, party, now)));
        }
    }

    /// Warns a store that the ticket of an event has not printed, unless that event has a message of its own.
    public void warnOfUnprintedTicket(UUID eventId, UUID storeId, UUID orderId, Instant now) {
        Party store = Party.store(storeId);
        Notification warning = Notification.unprinted(orderId, store, now);
        if (senders.canSend(warning.moment())) {
            messages.add(new Message(ids.next(), eventId, store, warning, 0), now);
            steps.wakeAfterCommit();
        }
    }

    private void queue(Moment moment, SequencedEvent sequenced, Party party, Instant now) {
        PublicEvent event = sequenced.event().get();
        boolean isPickup = moment == Moment.ORDER_READY && messages.isPickupOrder(event.subject());
        read(moment, event, party, isPickup)
                .filter(notification -> notification.endsAt().isAfter(now))
                .ifPresent(notification -> {
                    messages.add(new Message(ids.next(), event.id(), party, notification, 0), now);
                    steps.wakeAfterCommit();
                });
    }

    /// Builds the event's notification, or logs a malformed event and returns empty. An exception would roll back
    /// the batch at every retry, and so stop the feed and all webhooks.
    private static Optional<Notification> read(Moment moment, PublicEvent event, Party party, boolean isPickup) {
        try {
            return Notification.of(moment, event, party, isPickup);
        } catch (IllegalArgumentException | DateTimeException malformed) {
            log.error(
                    "Event {} of type {} is malformed and causes no notification", event.id(), event.type(), malformed);
            return Optional.empty();
        }
    }
}
