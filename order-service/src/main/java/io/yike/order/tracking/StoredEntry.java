package io.yike.order.tracking;

import io.yike.contracts.order.model.TimelineEntryJson;
import io.yike.order.tracking.OrderVisibility.Visibility;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// A timeline entry as read from the database.
///
/// @param sequence starts at 1 for each order, and has no gaps
/// @param placedAt when the order was placed
/// @param fields the entry's JSON fields
record StoredEntry(long sequence, Instant placedAt, Map<String, @Nullable Object> fields) {

    private static final double MILLIS_PER_SECOND = 1000;
    private static final Set<String> SHOWN_TO_OFFICE = Set.of(
            "sequence",
            "type",
            "at",
            "secondsSincePlaced",
            "actor",
            "reason",
            "fault",
            "storeId",
            "storeName",
            "storeSecondName",
            "promiseAt",
            "readyAt",
            "amount");

    /// Converts the entry to its API form, whose field names are the stored ones.
    ///
    /// @param visibility a store does not see the amounts that the buyer pays, or which person caused the entry
    TimelineEntryJson view(Visibility visibility) {
        Map<String, @Nullable Object> shown = new HashMap<>(fields);
        Instant at = Instant.parse(String.valueOf(fields.get("at")));
        Map<String, @Nullable Object> actor = new HashMap<>();
        actor.put("kind", fields.get("actorKind"));
        if (visibility == Visibility.EVERYTHING) {
            actor.put("id", fields.get("actorId"));
        }
        shown.put("type", type());
        shown.put("actor", actor);
        shown.put("sequence", sequence);
        shown.put("secondsSincePlaced", Duration.between(placedAt, at).toMillis() / MILLIS_PER_SECOND);
        if (visibility == Visibility.AS_OFFICE) {
            shown.keySet().retainAll(SHOWN_TO_OFFICE);
        } else if (visibility != Visibility.EVERYTHING) {
            shown.remove("amount");
        }
        return JsonMapper.shared().convertValue(shown, TimelineEntryJson.class);
    }

    /// Returns the type that the API shows. Related changes are stored under one type, and differ in their fields.
    private String type() {
        String stored = String.valueOf(fields.get("type"));
        String reason = String.valueOf(fields.get("reason"));
        return switch (stored + " " + reason) {
            case "order.redirected changed_to_pickup" -> "order.changed_to_pickup";
            case "order.redirected round_postponed" -> "order.postponed";
            case "order.redirected pickup_moved" -> "order.pickup_moved";
            case "order.redirected store_hours_changed" -> "order.store_hours_changed";
            case "order.redirected paid_otherwise" -> "order.payment_changed";
            case "delivery.returned sent_again" -> "delivery.sent_again";
            case "delivery.incident_resolved payment_corrected" -> "delivery.corrected";
            case String _ when reason.endsWith("_undone") -> "delivery.corrected";
            case String _
            when stored.equals("order.offer_declined") && fields.get("offerId") == null -> "order.passed_on";
            default -> stored;
        };
    }
}
