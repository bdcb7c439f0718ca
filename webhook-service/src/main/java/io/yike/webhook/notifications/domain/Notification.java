package io.yike.webhook.notifications.domain;

import io.yike.kit.name.BilingualName;
import io.yike.webhook.publishing.domain.Party;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The language-independent content of a message. It deliberately has no field for a code, an address or a medicine.
///
/// @param moment the notification type
/// @param subject the order, delivery, booking, cell hold or pickup that it is about
/// @param path the page that it opens
/// @param variant the suffix of its texts' keys; null for the notification type's usual texts
/// @param place the name of the store, locker, round or worker
/// @param secondPlace that name in a second language
/// @param time the time that its text names
/// @param endsAt an unsent message is dropped at this time; for a pickup window, its end
public record Notification(
        Moment moment,
        UUID subject,
        String path,
        @Nullable String variant,
        @Nullable String place,
        @Nullable String secondPlace,
        Instant time,
        @Nullable Amount amount,
        Instant endsAt) {

    private static final Duration SHORT_LIFETIME = Duration.ofHours(2);
    private static final Duration DEFAULT_LIFETIME = Duration.ofDays(1);
    private static final Duration RECALL_LIFETIME = Duration.ofDays(3);
    /// The lifetime of a message about a delivery that is still under way.
    private static final Duration DELIVERY_LIFETIME = Duration.ofMinutes(20);

    private static final String TEST = "test";

    /// Money in minor units.
    public record Amount(long minorUnits, String currency) {}

    /// Builds the party's notification for an event; empty if the event needs none.
    ///
    /// @param isPickup whether the event is about an order that the buyer collects at the store
    public static Optional<Notification> of(Moment moment, PublicEvent event, Party party, boolean isPickup) {
        return !event.test() && Triggers.needsMessage(moment, event, isPickup)
                ? Optional.of(read(moment, event, party))
                : Optional.empty();
    }

    /// Builds a test that uses the channels and templates of the notification type.
    public static Notification test(Moment moment, Party party, Instant now) {
        UUID id = UUID.fromString(party.id());
        String path = moment.app() == App.KEEPER ? "/keeper/?house=" + id + "#/" : path(moment, id, party, Map.of());
        return new Notification(moment, id, path, TEST, null, null, now, null, now.plus(DELIVERY_LIFETIME));
    }

    /// Builds the warning that an order's ticket has not printed. It uses the template of a new order, so that the
    /// city needs no other approved.
    public static Notification unprinted(UUID orderId, Party store, Instant now) {
        Moment moment = Moment.STORE_OFFER_MADE;
        return new Notification(
                moment,
                orderId,
                path(moment, orderId, store, Map.of()),
                "unprinted",
                null,
                null,
                now,
                null,
                now.plus(DELIVERY_LIFETIME));
    }

    /// Returns the notification of an offer whose deadline has moved.
    public Notification until(Instant deadline) {
        return new Notification(moment, subject, path, variant, place, secondPlace, deadline, amount, deadline);
    }

    public boolean isTest() {
        return TEST.equals(variant);
    }

    private static Notification read(Moment moment, PublicEvent event, Party party) {
        Map<String, ?> data = event.data();
        UUID subject = moment == Moment.DELIVERY_OFFERED ? UUID.fromString(text(data, "deliveryId")) : event.subject();
        Instant time = time(moment, event);
        Map<?, ?> nextStore = Triggers.nextStore(data);
        String place = switch (moment) {
            case ORDER_UNFULFILLED -> nextStore.isEmpty() ? null : text(nextStore, "storeName");
            case STORE_OFFER_MADE -> text(data, "storeName");
            case CELL_OPENED, CELL_HOLD_EXPIRED -> text(data, "facilityName");
            case ROUND_CLOSED -> text(data, "title");
            case ORDER_READY, ORDER_PICKUP_MOVED -> data.get("placeName") == null ? null : text(data, "placeName");
            case REFUND_DUE -> data.get("storeName") == null ? null : text(data, "storeName");
            case BOOKING_WORKER_DEPARTED, BOOKING_CHANGED ->
                data.get("workerName") == null ? null : text(data, "workerName");
            default -> null;
        };
        Object secondPlace = switch (moment) {
            case ORDER_UNFULFILLED -> nextStore.get("storeSecondName");
            case STORE_OFFER_MADE, REFUND_DUE -> data.get("storeSecondName");
            case CELL_OPENED, CELL_HOLD_EXPIRED -> data.get("facilitySecondName");
            case ROUND_CLOSED -> data.get("secondTitle");
            case BOOKING_CHANGED -> data.get("workerSecondName");
            case ORDER_READY, ORDER_PICKUP_MOVED -> data.get("placeSecondName");
            default -> null;
        };
        Amount amount = switch (moment) {
            case ORDER_UNFULFILLED -> nextStore.get("priceDifference") instanceof Map<?, ?> more ? amount(more) : null;
            case ORDER_REFUNDED, BOOKING_REFUNDED -> amount(object(data, "refunded"));
            case REFUND_DUE -> amount(object(data, "amount"));
            case RECYCLING_PICKUP_CORRECTED -> amount(object(data, "refunded"));
            case BOOKING_CHARGED -> amount(object(data, "charged"));
            default -> null;
        };
        return new Notification(
                moment,
                subject,
                path(moment, subject, party, data),
                Triggers.variant(moment, event),
                place,
                secondPlace == null ? null : secondPlace.toString(),
                time,
                amount,
                endsAt(moment, event, time));
    }

    /// Returns the name of the place for a reader.
    public @Nullable String placeIn(String language, String firstLanguage) {
        return place == null ? null : new BilingualName(place, secondPlace).in(language, firstLanguage);
    }

    /// Returns the key of its texts, without `.title` or `.body`.
    public String key() {
        if (isTest()) {
            return "test_alert";
        }
        return variant == null ? moment.key() : moment.key() + "." + variant;
    }

    private static Instant time(Moment moment, PublicEvent event) {
        Map<String, ?> data = event.data();
        return switch (moment) {
            case STORE_OFFER_MADE,
                    STORE_OFFER_REMINDED,
                    DELIVERY_OFFERED,
                    BOOKING_REQUESTED,
                    CELL_OPENED,
                    BOOKING_OFFERED -> Instant.parse(text(data, "expiresAt"));
            case BOOKING_REMINDED,
                    BOOKING_CODE_NOT_SENT,
                    KEEPER_BOOKING_CANCELLED,
                    KEEPER_BOOKING_DELAYED,
                    BOOKING_WAITING_ENDED,
                    BOOKING_CONFIRMED,
                    BOOKING_REFUSED,
                    BOOKING_CORRECTED,
                    BOOKING_CANCELLED,
                    BOOKING_DELAYED,
                    BOOKING_WORKER_DEPARTED,
                    BOOKING_NO_SHOW -> Instant.parse(text(data, "start"));
            case ORDER_POSTPONED, RECYCLING_PICKUP_REMINDED, RECYCLING_PICKUP_BOOKED, RECYCLING_PICKUP_CHANGED ->
                Instant.parse(text(object(data, "window"), "start"));
            case ORDER_READY, ORDER_PICKUP_MOVED ->
                Triggers.isBeforeWindow(event) ? Instant.parse(text(object(data, "window"), "start")) : event.time();
            case BOOKING_DUE_SOON, BOOKING_OVERDUE -> Instant.parse(text(data, "end"));
            case BOOKING_CHANGED -> Instant.parse(text(data, "closed".equals(data.get("reason")) ? "end" : "start"));
            case ORDER_LOCKER_CHOICE_WANTED -> Instant.parse(text(data, "until"));
            case ORDER_UNFULFILLED ->
                Triggers.nextStore(data).get("promiseAt") instanceof String at ? Instant.parse(at) : event.time();
            default -> event.time();
        };
    }

    private static Instant endsAt(Moment moment, PublicEvent event, Instant shownTime) {
        return switch (moment) {
            case STORE_OFFER_MADE,
                    STORE_OFFER_REMINDED,
                    DELIVERY_OFFERED,
                    BOOKING_REQUESTED,
                    CELL_OPENED,
                    BOOKING_OFFERED,
                    BOOKING_DUE_SOON,
                    BOOKING_REMINDED,
                    RECYCLING_PICKUP_REMINDED,
                    ORDER_LOCKER_CHOICE_WANTED -> shownTime;
            case BOOKING_CODE_NOT_SENT,
                    BOOKING_DELAYED,
                    BOOKING_WORKER_DEPARTED,
                    KEEPER_BOOKING_CANCELLED,
                    KEEPER_BOOKING_DELAYED -> Instant.parse(text(event.data(), "end"));
            case DELIVERY_COURIER_WANTED,
                    STORE_COURIER_WANTED,
                    DELIVERY_PICKED_UP,
                    DELIVERY_UNASSIGNED,
                    DELIVERY_CANCELLED,
                    DELIVERY_RETURNING -> event.time().plus(DELIVERY_LIFETIME);
            case ORDER_READY, ORDER_PICKUP_MOVED ->
                Triggers.isBeforeWindow(event)
                        ? Instant.parse(text(object(event.data(), "window"), "end"))
                        : event.time().plus(SHORT_LIFETIME);
            case ORDER_ACCEPTED,
                    ORDER_PASSED_ON,
                    ORDER_UNFULFILLED,
                    DELIVERY_DELIVERED,
                    STORE_PICKUP_CHOSEN,
                    BOOKING_OVERDUE -> event.time().plus(SHORT_LIFETIME);
            case MEDICINE_RECALLED -> event.time().plus(RECALL_LIFETIME);
            default -> event.time().plus(DEFAULT_LIFETIME);
        };
    }

    private static String path(Moment moment, UUID subject, Party party, Map<String, ?> data) {
        return switch (moment.app()) {
            case STORE ->
                "/store/?store=" + party.id() + (moment == Moment.ROUND_CLOSED ? "#/rounds/" + subject : "#/");
            case COURIER -> "/courier/#/";
            case KEEPER ->
                "/keeper/?house=" + party.id()
                        + switch (moment) {
                            case BOOKING_REQUESTED -> "#/ask/" + subject;
                            case KEEPER_BOOKING_DELAYED -> "#/booking/" + subject;
                            default -> "#/";
                        };
            case RESIDENT -> residentPath(moment, subject, data);
        };
    }

    private static String residentPath(Moment moment, UUID subject, Map<String, ?> data) {
        return switch (moment) {
            case CELL_OPENED, CELL_HOLD_EXPIRED -> "/resident/codes/";
            case BOOKING_WAITING_ENDED -> "/resident/borrow/";
            case MEDICINE_RECALLED -> "/resident/borrow/#/medicine/" + text(data, "facilityId");
            case RECYCLING_WEIGH_IN_REVIEWED, RECYCLING_WEIGH_IN_CORRECTED -> "/resident/away/";
            case APPLICATION_DECIDED -> "/join/";
            case ORDER_COMPLETED -> "/resident/receipt/?order=" + text(data, "orderId");
            case BOOKING_COMPLETED -> "/resident/receipt/?booking=" + subject;
            case RECYCLING_PICKUP_COMPLETED -> "/resident/receipt/?pickup=" + subject;
            default -> {
                if (data.containsKey("bookingId")) {
                    yield "/resident/borrow/#/booking/" + subject;
                }
                yield data.containsKey("pickupId")
                        ? "/resident/away/#/pickup/" + subject
                        : "/resident/order/?id=" + text(data, "orderId");
            }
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
