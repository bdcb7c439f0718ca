package io.yike.webhook.notifications;

import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Builds notifications from the example events of the contracts.
final class ExampleNotifications {

    static final Instant NOW = Instant.parse("2026-07-01T09:00:00Z");

    /// The fields that make an example event need a message, where it otherwise needs none.
    private static final Map<Moment, Map<String, Object>> NOTIFIED_CASES = Map.ofEntries(
            Map.entry(Moment.STORE_ORDER_CANCELLED, Map.of("from", "ready", "fault", "resident", "actor", "resident")),
            Map.entry(Moment.STORE_ORDER_RETURNED, Map.of("reason", "no_courier")),
            Map.entry(Moment.DELIVERY_UNASSIGNED, Map.of("reason", "courier_silent")),
            Map.entry(Moment.DELIVERY_RETURNING, Map.of("reason", "called_back")),
            Map.entry(Moment.KEEPER_BOOKING_CANCELLED, Map.of("reason", "withdrawn", "start", NOW.toString())),
            Map.entry(Moment.ORDER_ACCEPTED, Map.of("incomplete", true)),
            Map.entry(Moment.DELIVERY_PICKED_UP, Map.of("handledBy", "store")),
            Map.entry(Moment.DELIVERY_DELIVERED, Map.of("proof", "left_at_door")),
            Map.entry(Moment.BOOKING_CONFIRMED, Map.of("reason", "approved")),
            Map.entry(Moment.BOOKING_CHANGED, Map.of("reason", "changed_by_keeper")),
            Map.entry(Moment.BOOKING_CANCELLED, Map.of("reason", "cancelled_by_keeper")),
            Map.entry(Moment.BOOKING_CHARGED, Map.of("purpose", "deposit")),
            Map.entry(Moment.RECYCLING_PICKUP_BOOKED, Map.of("byOperator", true)),
            Map.entry(Moment.ORDER_HANDED_OVER, Map.of("pickupPointId", "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b39")),
            Map.entry(Moment.RECYCLING_PICKUP_CHANGED, Map.of("byOperator", true)),
            Map.entry(Moment.RECYCLING_PICKUP_CANCELLED, Map.of("byOperator", true)),
            Map.entry(Moment.RECYCLING_PICKUP_COLLECTED, Map.of("outcome", "partly")));

    private ExampleNotifications() {}

    /// Returns the notification for the example event with these changes to its fields.
    static Optional<Notification> read(Moment moment, Map<String, Object> changes) throws IOException {
        String file = "/io/yike/contracts/events/" + moment.eventType() + ".example.json";
        Map<String, Object> data = new HashMap<>();
        try (InputStream example = Objects.requireNonNull(ExampleNotifications.class.getResourceAsStream(file))) {
            JsonMapper json = JsonMapper.shared();
            data.putAll(json.convertValue(
                    json.readTree(example).path("data"), new TypeReference<Map<String, Object>>() {}));
        }
        data.putAll(Map.of("use", "drop", "fault", "store"));
        data.putIfAbsent("expiresAt", NOW.toString());
        data.putAll(NOTIFIED_CASES.getOrDefault(moment, Map.of()));
        data.putAll(changes);
        return Notification.of(
                moment,
                new PublicEvent(UUID.randomUUID(), moment.eventType(), "/test", UUID.randomUUID(), 1, NOW, data),
                new Party(moment.app().partyKind(), "1"),
                true);
    }
}
