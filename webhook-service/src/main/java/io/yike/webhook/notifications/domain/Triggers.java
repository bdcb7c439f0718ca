package io.yike.webhook.notifications.domain;

import io.yike.webhook.publishing.domain.PublicEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides which events need a message, and which texts describe what happened. People are not notified of their
/// own actions, nor of an order's ordinary progress.
final class Triggers {

    /// A keeper is notified of a cancellation only if the booking would have started within this time.
    private static final Duration SHORT_NOTICE = Duration.ofDays(1);

    private Triggers() {}

    /// Whether the event needs a message of this type.
    ///
    /// @param isPickup whether the event is about an order that the buyer collects at the store
    static boolean needsMessage(Moment moment, PublicEvent event, boolean isPickup) {
        Map<String, ?> data = event.data();
        return switch (moment) {
            // A store gets one message for a round, and none for each of its orders.
            case STORE_OFFER_MADE -> data.get("roundId") == null;
            case STORE_ORDER_CANCELLED -> endsWorkOfStore(data);
            // After any other return, the store takes the bag from the courier's hand.
            case STORE_ORDER_RETURNED -> has(data, "reason", "no_courier", "not_collected");
            case ROUND_CLOSED -> !has(data, "reason", "round_cancelled");
            case DELIVERY_UNASSIGNED -> !has(data, "reason", "courier_withdrew");
            case DELIVERY_RETURNING -> has(data, "reason", "called_back");
            case KEEPER_BOOKING_CANCELLED ->
                has(data, "reason", "withdrawn")
                        && Instant.parse(String.valueOf(data.get("start")))
                                .isBefore(event.time().plus(SHORT_NOTICE));
            case ORDER_ACCEPTED -> hasChangedGoods(data);
            case ORDER_CONFIRMATION -> data.get("changedAt") == null;
            case ORDER_READY -> isPickup;
            // No code was shown, so the buyer may not know of it.
            case ORDER_HANDED_OVER -> data.get("pickupPointId") != null;
            case ORDER_CANCELLED -> !has(data, "fault", "resident") || has(data, "actor", "operator", "store");
            // A refund of zero, such as the reversal of a subsidy, returns no money to the buyer.
            case ORDER_REFUNDED ->
                data.get("refunded") instanceof Map<?, ?> money
                        && money.get("amount") instanceof Number amount
                        && amount.longValue() > 0;
            case DELIVERY_PICKED_UP -> has(data, "handledBy", "store");
            case DELIVERY_DELIVERED -> has(data, "proof", "left_at_door");
            case CELL_OPENED -> has(data, "use", "drop");
            case BOOKING_REQUESTED, BOOKING_REFUSED -> !has(data, "followsInSeries", "true");
            case BOOKING_CONFIRMED, BOOKING_CHANGED ->
                (data.get("reason") != null || has(data, "newPlace", "true")) && !has(data, "followsInSeries", "true");
            case BOOKING_CANCELLED ->
                has(data, "reason", "cancelled_by_keeper", "closed", "unavailable", "worker_absent");
            // A visit that runs late is the worker's matter.
            case BOOKING_OVERDUE, KEEPER_BOOKING_DELAYED -> !isVisit(data);
            case BOOKING_CHARGED -> has(data, "purpose", "deposit");
            case RECYCLING_PICKUP_CANCELLED -> data.get("byOperator") != null || has(data, "reason", "payment_refused");
            case RECYCLING_PICKUP_BOOKED, RECYCLING_PICKUP_CHANGED -> data.get("byOperator") != null;
            case RECYCLING_PICKUP_COLLECTED -> has(data, "outcome", "partly");
            case RECYCLING_PICKUP_COMPLETED -> !has(data, "outcome", "partly");
            default -> true;
        };
    }

    /// Returns the suffix of the keys of the event's texts; null for the usual texts of the notification type.
    static @Nullable String variant(Moment moment, PublicEvent event) {
        Map<String, ?> data = event.data();
        return switch (moment) {
            case ORDER_CANCELLED ->
                has(data, "meal", "true") && has(data, "reason", "round_too_small", "round_cancelled")
                        ? "meal"
                        : oneOf(
                                data,
                                "reason",
                                "round_too_small",
                                "round_cancelled",
                                "item_sold_out",
                                "store_closed",
                                "store_silent");
            case ROUND_CLOSED ->
                has(data, "meal", "true") && data.get("reason") == null
                        ? "meal"
                        : oneOf(data, "reason", "round_too_small");
            case ORDER_REFUNDED -> has(data, "byHand", "true") ? "paid" : null;
            case REFUND_DUE -> data.get("storeName") == null ? "no_name" : null;
            case ORDER_READY -> data.get("placeName") == null ? "no_name" : isBeforeWindow(event) ? "later" : null;
            case ORDER_PICKUP_MOVED -> isBeforeWindow(event) ? "later" : null;
            case ORDER_UNFULFILLED -> unfulfilled(data);
            case ORDER_RETURNED, STORE_ORDER_RETURNED -> oneOf(data, "reason", "no_courier", "not_collected");
            case BOOKING_REFUSED -> oneOf(data, "reason", "not_decided_in_time");
            case BOOKING_CHANGED ->
                has(data, "newPlace", "true")
                        ? "new_place"
                        : data.get("laterDates") != null
                                ? "worker_changed_later"
                                : oneOf(data, "reason", "move_refused", "closed", "worker_changed");
            case BOOKING_REFUNDED -> oneOf(data, "to", "cash", "waived");
            case BOOKING_WORKER_DEPARTED -> data.get("workerName") == null ? "no_name" : null;
            case BOOKING_DELAYED, BOOKING_NO_SHOW -> isVisit(data) ? "visit" : null;
            case BOOKING_CORRECTED ->
                isVisit(data)
                        ? correctedVisit(data)
                        : oneOf(
                                data,
                                "reason",
                                "revived",
                                "fewer_units",
                                "unit_lost",
                                "cut_short",
                                "return_undone",
                                "cash_undone",
                                "no_show_excused",
                                "available_again");
            case BOOKING_CANCELLED -> oneOf(data, "reason", "closed", "unavailable", "worker_absent");
            case RECYCLING_PICKUP_CANCELLED -> oneOf(data, "reason", "payment_refused");
            case RECYCLING_PICKUP_NOT_COLLECTED -> oneOf(data, "reason", "missed", "no_access", "refused");
            case RECYCLING_PICKUP_CORRECTED -> oneOf(data, "change", "refunded", "adjusted");
            case RECYCLING_WEIGH_IN_REVIEWED -> oneOf(data, "decision", "refuse");
            case APPLICATION_DECIDED -> oneOf(data, "decision", "refused");
            default -> null;
        };
    }

    /// Whether the event is about an order whose window has not begun.
    static boolean isBeforeWindow(PublicEvent event) {
        return event.data().get("window") instanceof Map<?, ?> window
                && Instant.parse(String.valueOf(window.get("start"))).isAfter(event.time());
    }

    /// Returns the store to suggest to the resident, or an empty map. A platform decides about its own orders.
    static Map<?, ?> nextStore(Map<String, ?> data) {
        return data.get("nextStore") instanceof Map<?, ?> store && has(store, "pricedBy", "store") ? store : Map.of();
    }

    private static @Nullable String unfulfilled(Map<String, ?> data) {
        Map<?, ?> nextStore = nextStore(data);
        if (!nextStore.isEmpty()) {
            return nextStore.get("priceDifference") == null ? "next_store" : "dearer_store";
        }
        return switch (String.valueOf(data.get("reason"))) {
            case "stores_declined", "routing_timeout", "routing_timed_out" -> "not_accepted";
            case "no_courier", "outside_delivery_hours" -> "no_courier";
            case "item_sold_out", "partial_not_permitted" -> "item_sold_out";
            default -> null;
        };
    }

    private static boolean isVisit(Map<String, ?> data) {
        return has(data, "visit", "true");
    }

    /// The usual texts of most corrections speak of items and a counter.
    private static String correctedVisit(Map<String, ?> data) {
        String reason = String.valueOf(data.get("reason"));
        return switch (reason) {
            case "revived", "no_show_excused" -> reason;
            case "available_again", "cash_undone" -> "visit_" + reason;
            default -> "visit";
        };
    }

    /// Whether another party or a timeout cancelled an order that the store had accepted.
    private static boolean endsWorkOfStore(Map<String, ?> data) {
        boolean isByStore = data.get("actor") == null
                ? has(data, "fault", "store") && !has(data, "reason", "store_silent")
                : has(data, "actor", "store");
        return has(data, "from", "accepted", "ready")
                && !isByStore
                && !has(data, "reason", "round_too_small", "round_cancelled");
    }

    /// Whether the store left out or replaced an item when it accepted the order, or changed the bag later.
    private static boolean hasChangedGoods(Map<String, ?> data) {
        return data.get("changedAt") != null
                || has(data, "incomplete", "true")
                || (data.get("lines") instanceof List<?> lines
                        && lines.stream()
                                .anyMatch(each -> each instanceof Map<?, ?> line && line.get("substituteFor") != null));
    }

    private static boolean has(Map<?, ?> data, String field, String... values) {
        return oneOf(data, field, values) != null;
    }

    /// Returns the field's value if it is one of these, and otherwise null.
    private static @Nullable String oneOf(Map<?, ?> data, String field, String... values) {
        String value = String.valueOf(data.get(field));
        return List.of(values).contains(value) ? value : null;
    }
}
