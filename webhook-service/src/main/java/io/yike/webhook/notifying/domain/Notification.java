package io.yike.webhook.notifying.domain;

import io.yike.webhook.publishing.domain.PublicEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The contents of a message, in no language yet. It has no field for a code, an address or a medicine.
///
/// @param subject the order, delivery, booking, cell hold or pickup that it is about
/// @param path the page that it opens
/// @param variant the suffix of its texts' keys; null for the moment's usual texts
/// @param place the name of the store, locker or round
/// @param time the time that its text names
/// @param endsAt an unsent message is dropped at this time
public record Notification(
        Moment moment,
        UUID subject,
        String path,
        @Nullable String variant,
        @Nullable String place,
        Instant time,
        @Nullable Amount amount,
        Instant endsAt) {

    private static final Duration NEWS_LASTS = Duration.ofHours(2);
    private static final Duration MONEY_LASTS = Duration.ofDays(1);
    private static final Duration RECALL_LASTS = Duration.ofDays(3);
    private static final Set<String> ROUND_FAILURES = Set.of("round_too_small", "round_cancelled");

    /// Money in minor units.
    public record Amount(long minorUnits, String currency) {}

    /// Empty if the event needs no notification.
    ///
    /// @param isPickup whether the event is about an order that the buyer collects at the store
    public static Optional<Notification> of(Moment moment, PublicEvent event, boolean isPickup) {
        boolean isWanted = switch (moment) {
            case CELL_OPENED -> "drop".equals(event.data().get("use"));
            case ORDER_READY -> isPickup;
            // A store gets one message for a round, and none for each of its orders.
            case STORE_OFFER_MADE -> event.data().get("roundId") == null;
            case ROUND_CLOSED -> !"round_cancelled".equals(event.data().get("reason"));
            case ORDER_CANCELLED -> !"resident".equals(event.data().get("fault"));
            // The reversal of a subsidy returns no money.
            case ORDER_REFUNDED -> amount(object(event.data(), "refunded")).minorUnits() > 0;
            default -> true;
        };
        return isWanted && !event.test() ? Optional.of(read(moment, event)) : Optional.empty();
    }

    private static Notification read(Moment moment, PublicEvent event) {
        Map<String, ?> data = event.data();
        UUID subject = moment == Moment.DELIVERY_OFFERED ? UUID.fromString(text(data, "deliveryId")) : event.subject();
        Instant time = time(moment, event);
        Instant endsAt = switch (moment) {
            case ORDER_UNFULFILLED, ORDER_READY, BOOKING_OVERDUE -> event.time().plus(NEWS_LASTS);
            case ORDER_REFUNDED, ORDER_CANCELLED, ROUND_CLOSED -> event.time().plus(MONEY_LASTS);
            case MEDICINE_RECALLED -> event.time().plus(RECALL_LASTS);
            case BOOKING_CODE_NOT_SENT -> Instant.parse(text(data, "end"));
            default -> time;
        };
        String place = switch (moment) {
            case STORE_OFFER_MADE -> text(data, "storeName");
            case CELL_OPENED -> text(data, "facilityName");
            case ROUND_CLOSED -> text(data, "title");
            default -> null;
        };
        Amount amount = moment == Moment.ORDER_REFUNDED ? amount(object(data, "refunded")) : null;
        return new Notification(
                moment, subject, path(moment, subject, data), variant(moment, data), place, time, amount, endsAt);
    }

    /// Returns the key of its texts, without `.title` or `.body`.
    public String key() {
        return variant == null ? moment.key() : moment.key() + "." + variant;
    }

    private static @Nullable String variant(Moment moment, Map<String, ?> data) {
        return switch (moment) {
            case ORDER_CANCELLED, ROUND_CLOSED ->
                data.get("reason") instanceof String reason && ROUND_FAILURES.contains(reason) ? reason : null;
            case ORDER_READY -> data.get("roundId") == null ? null : "round";
            default -> null;
        };
    }

    private static Instant time(Moment moment, PublicEvent event) {
        Map<String, ?> data = event.data();
        return switch (moment) {
            case STORE_OFFER_MADE, DELIVERY_OFFERED, BOOKING_REQUESTED, CELL_OPENED, BOOKING_OFFERED ->
                Instant.parse(text(data, "expiresAt"));
            case BOOKING_REMINDED, BOOKING_CODE_NOT_SENT -> Instant.parse(text(data, "start"));
            case RECYCLING_PICKUP_REMINDED -> Instant.parse(text(object(data, "window"), "start"));
            case BOOKING_OVERDUE -> Instant.parse(text(data, "end"));
            case ORDER_LOCKER_CHOICE_WANTED -> Instant.parse(text(data, "until"));
            case ORDER_UNFULFILLED, ORDER_READY, MEDICINE_RECALLED, ORDER_REFUNDED, ORDER_CANCELLED, ROUND_CLOSED ->
                event.time();
        };
    }

    private static String path(Moment moment, UUID subject, Map<String, ?> data) {
        return switch (moment) {
            case STORE_OFFER_MADE -> "/store/?store=" + text(data, "storeId") + "#/";
            case ROUND_CLOSED -> "/store/?store=" + text(data, "storeId") + "#/rounds/" + subject;
            case DELIVERY_OFFERED -> "/courier/#/";
            case BOOKING_REQUESTED -> "/keeper/?house=" + text(data, "facilityId") + "#/ask/" + subject;
            case BOOKING_CODE_NOT_SENT -> "/keeper/?house=" + text(data, "facilityId") + "#/";
            case CELL_OPENED -> "/resident/codes/";
            case BOOKING_OFFERED, BOOKING_REMINDED, BOOKING_OVERDUE -> "/resident/borrow/#/booking/" + subject;
            case RECYCLING_PICKUP_REMINDED -> "/resident/away/#/pickup/" + subject;
            case MEDICINE_RECALLED -> "/resident/borrow/#/medicine/" + text(data, "facilityId");
            case ORDER_UNFULFILLED, ORDER_READY, ORDER_LOCKER_CHOICE_WANTED, ORDER_REFUNDED, ORDER_CANCELLED ->
                "/resident/order/?id=" + subject;
        };
    }

    private static Amount amount(Map<?, ?> money) {
        return new Amount(Long.parseLong(text(money, "amount")), text(money, "currency"));
    }

    private static Map<?, ?> object(Map<?, ?> data, String field) {
        if (data.get(field) instanceof Map<?, ?> object) {
            return object;
        }
        throw new IllegalArgumentException("The event lacks " + field);
    }

    private static String text(Map<?, ?> data, String field) {
        Object value = data.get(field);
        if (value == null) {
            throw new IllegalArgumentException("The event lacks " + field);
        }
        return value.toString();
    }
}
