package io.yike.webhook.notifications.domain;

import io.yike.webhook.publishing.domain.EventType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A notification type: an event type, and the app whose users it notifies. [Triggers] decides which events of the
/// type need a message.
public enum Moment {
    STORE_OFFER_MADE(EventType.STORE_OFFER_MADE, App.STORE),
    STORE_OFFER_REMINDED(EventType.STORE_OFFER_REMINDED, App.STORE),
    STORE_COURIER_WANTED(EventType.DELIVERY_COURIER_WANTED, App.STORE),
    STORE_PICKUP_CHOSEN(EventType.ORDER_CHANGED_TO_PICKUP, App.STORE),
    STORE_ORDER_CANCELLED(EventType.ORDER_CANCELLED, App.STORE),
    STORE_ORDER_RETURNED(EventType.ORDER_RETURNED, App.STORE),
    ROUND_CLOSED(EventType.ROUND_CLOSED, App.STORE),
    DELIVERY_OFFERED(EventType.DELIVERY_OFFERED, App.COURIER),
    DELIVERY_UNASSIGNED(EventType.DELIVERY_UNASSIGNED, App.COURIER),
    DELIVERY_CANCELLED(EventType.DELIVERY_CANCELLED, App.COURIER),
    DELIVERY_RETURNING(EventType.DELIVERY_RETURNING, App.COURIER),
    BOOKING_REQUESTED(EventType.BOOKING_REQUESTED, App.KEEPER),
    BOOKING_CODE_NOT_SENT(EventType.BOOKING_CODE_NOT_SENT, App.KEEPER),
    KEEPER_BOOKING_CANCELLED(EventType.BOOKING_CANCELLED, App.KEEPER),
    KEEPER_BOOKING_DELAYED(EventType.BOOKING_DELAYED, App.KEEPER),
    ORDER_ACCEPTED(EventType.ORDER_ACCEPTED, App.RESIDENT),
    ORDER_READY(EventType.ORDER_READY, App.RESIDENT),
    ORDER_HANDED_OVER(EventType.ORDER_COMPLETED, App.RESIDENT),
    ORDER_COMPLETED(EventType.ORDER_COMPLETED, App.RESIDENT),
    ORDER_PASSED_ON(EventType.ORDER_PASSED_ON, App.RESIDENT),
    ORDER_PICKUP_MOVED(EventType.ORDER_PICKUP_MOVED, App.RESIDENT),
    ORDER_POSTPONED(EventType.ORDER_POSTPONED, App.RESIDENT),
    ORDER_STORE_MOVED(EventType.STORE_MOVED, App.RESIDENT),
    ORDER_UNFULFILLED(EventType.ORDER_UNFULFILLED, App.RESIDENT),
    ORDER_CANCELLED(EventType.ORDER_CANCELLED, App.RESIDENT),
    ORDER_RETURNED(EventType.ORDER_RETURNED, App.RESIDENT),
    ORDER_REFUNDED(EventType.ORDER_REFUNDED, App.RESIDENT),
    CLAIM_DECLINED(EventType.CLAIM_DECLINED, App.RESIDENT),
    REFUND_DUE(EventType.REFUND_DUE, App.RESIDENT),
    ORDER_LOCKER_CHOICE_WANTED(EventType.ORDER_LOCKER_CHOICE_WANTED, App.RESIDENT),
    DELIVERY_COURIER_WANTED(EventType.DELIVERY_COURIER_WANTED, App.RESIDENT),
    DELIVERY_PICKED_UP(EventType.DELIVERY_PICKED_UP, App.RESIDENT),
    DELIVERY_DELIVERED(EventType.DELIVERY_DELIVERED, App.RESIDENT),
    CELL_OPENED(EventType.CELL_OPENED, App.RESIDENT),
    CELL_HOLD_EXPIRED(EventType.CELL_HOLD_EXPIRED, App.RESIDENT),
    BOOKING_OFFERED(EventType.BOOKING_OFFERED, App.RESIDENT),
    BOOKING_WAITING_ENDED(EventType.BOOKING_WAITING_ENDED, App.RESIDENT),
    BOOKING_CONFIRMED(EventType.BOOKING_CONFIRMED, App.RESIDENT),
    BOOKING_REFUSED(EventType.BOOKING_REFUSED, App.RESIDENT),
    BOOKING_CHANGED(EventType.BOOKING_CHANGED, App.RESIDENT),
    BOOKING_CANCELLED(EventType.BOOKING_CANCELLED, App.RESIDENT),
    BOOKING_DELAYED(EventType.BOOKING_DELAYED, App.RESIDENT),
    BOOKING_REMINDED(EventType.BOOKING_REMINDED, App.RESIDENT),
    BOOKING_NO_SHOW(EventType.BOOKING_NO_SHOW, App.RESIDENT),
    BOOKING_OVERDUE(EventType.BOOKING_OVERDUE, App.RESIDENT),
    BOOKING_COMPLETED(EventType.BOOKING_COMPLETED, App.RESIDENT),
    BOOKING_CHARGED(EventType.BOOKING_CHARGED, App.RESIDENT),
    BOOKING_REFUNDED(EventType.BOOKING_REFUNDED, App.RESIDENT),
    BOOKING_CORRECTED(EventType.BOOKING_CORRECTED, App.RESIDENT),
    BOOKING_DUE_SOON(EventType.BOOKING_DUE_SOON, App.RESIDENT),
    BOOKING_WORKER_DEPARTED(EventType.BOOKING_WORKER_DEPARTED, App.RESIDENT),
    MEDICINE_RECALLED(EventType.MEDICINE_RECALLED, App.RESIDENT),
    RECYCLING_PICKUP_REMINDED(EventType.RECYCLING_PICKUP_REMINDED, App.RESIDENT),
    RECYCLING_PICKUP_BOOKED(EventType.RECYCLING_PICKUP_BOOKED, App.RESIDENT),
    RECYCLING_PICKUP_CHANGED(EventType.RECYCLING_PICKUP_CHANGED, App.RESIDENT),
    RECYCLING_PICKUP_CANCELLED(EventType.RECYCLING_PICKUP_CANCELLED, App.RESIDENT),
    RECYCLING_PICKUP_CORRECTED(EventType.RECYCLING_PICKUP_CORRECTED, App.RESIDENT),
    RECYCLING_PICKUP_COLLECTED(EventType.RECYCLING_PICKUP_COLLECTED, App.RESIDENT),
    RECYCLING_PICKUP_COMPLETED(EventType.RECYCLING_PICKUP_COLLECTED, App.RESIDENT),
    RECYCLING_PICKUP_NOT_COLLECTED(EventType.RECYCLING_PICKUP_NOT_COLLECTED, App.RESIDENT),
    RECYCLING_WEIGH_IN_REVIEWED(EventType.RECYCLING_WEIGH_IN_REVIEWED, App.RESIDENT),
    RECYCLING_WEIGH_IN_CORRECTED(EventType.RECYCLING_WEIGH_IN_CORRECTED, App.RESIDENT),
    APPLICATION_DECIDED(EventType.APPLICATION_DECIDED, App.RESIDENT),
    // These come last, because a party gets only the first message of an event. Any message of their events carries
    // the confirmation.
    ORDER_CONFIRMATION(EventType.ORDER_ACCEPTED, App.RESIDENT),
    BOOKING_CONFIRMATION(EventType.BOOKING_CONFIRMED, App.RESIDENT),
    RECYCLING_PICKUP_CONFIRMATION(EventType.RECYCLING_PICKUP_BOOKED, App.RESIDENT);

    private static final Map<String, List<Moment>> BY_EVENT_TYPE =
            Arrays.stream(values()).collect(Collectors.groupingBy(Moment::eventType));

    private final EventType event;
    private final App app;

    Moment(EventType event, App app) {
        this.event = event;
        this.app = app;
    }

    /// Returns the notification types of an event type. A party gets the first that [Triggers] selects.
    public static List<Moment> ofEvent(String type) {
        return BY_EVENT_TYPE.getOrDefault(type, List.of());
    }

    /// Returns the alert of a kind of party: the notification of new work, which its staff must not miss.
    public static Optional<Moment> findAlertOf(String partyKind) {
        return Arrays.stream(values())
                .filter(moment -> moment.isAlert() && moment.app.partyKind().equals(partyKind))
                .findAny();
    }

    public boolean isAlert() {
        return this == STORE_OFFER_MADE || this == BOOKING_REQUESTED || this == DELIVERY_OFFERED;
    }

    public App app() {
        return app;
    }

    public String eventType() {
        return event.wire();
    }

    /// The name in texts and template settings, such as `cell.opened`.
    public String key() {
        return name().toLowerCase(Locale.ROOT).replaceFirst("_", ".");
    }

    /// Whether this notification type may be sent on the channel. A courier's messages are outdated too soon for
    /// email.
    public boolean uses(Channel channel) {
        return switch (channel) {
            case PUSH, WECHAT -> !isEmailOnly();
            case EMAIL -> app != App.COURIER;
            case SMS -> isUrgent();
        };
    }

    /// Receipts and confirmations are worth keeping but not worth an interruption.
    private boolean isEmailOnly() {
        return isReceipt()
                || this == ORDER_CONFIRMATION
                || this == BOOKING_CONFIRMATION
                || this == RECYCLING_PICKUP_CONFIRMATION;
    }

    /// Whether the message only links to a receipt.
    public boolean isReceipt() {
        return this == ORDER_COMPLETED || this == BOOKING_COMPLETED || this == RECYCLING_PICKUP_COMPLETED;
    }

    /// Whether a resident must act or would wait or travel in vain, or an order is about to be lost. Only that
    /// justifies the cost of an SMS.
    private boolean isUrgent() {
        return switch (this) {
            case STORE_OFFER_REMINDED,
                    ORDER_READY,
                    ORDER_PICKUP_MOVED,
                    ORDER_POSTPONED,
                    ORDER_UNFULFILLED,
                    DELIVERY_COURIER_WANTED,
                    CELL_OPENED,
                    BOOKING_OFFERED,
                    BOOKING_CHANGED,
                    BOOKING_CANCELLED,
                    BOOKING_REMINDED,
                    BOOKING_DUE_SOON,
                    BOOKING_OVERDUE,
                    MEDICINE_RECALLED,
                    RECYCLING_PICKUP_REMINDED,
                    RECYCLING_PICKUP_BOOKED,
                    RECYCLING_PICKUP_CHANGED,
                    RECYCLING_PICKUP_CANCELLED -> true;
            default -> false;
        };
    }

    /// The minimum time between two messages of this type to one party about one subject. A courier can be offered
    /// a delivery again and again, and a clerk changes an order item by item.
    public Duration minInterval() {
        return switch (this) {
            case DELIVERY_OFFERED -> Duration.ofMinutes(2);
            case ORDER_ACCEPTED -> Duration.ofMinutes(10);
            default -> Duration.ZERO;
        };
    }

    /// The types of later events about the same subject that make an unsent message obsolete.
    public List<String> obsoleteAfter() {
        List<EventType> types = switch (this) {
            case STORE_OFFER_MADE, STORE_OFFER_REMINDED ->
                List.of(
                        EventType.STORE_OFFER_ACCEPTED,
                        EventType.STORE_OFFER_DECLINED,
                        EventType.STORE_OFFER_EXPIRED,
                        EventType.ORDER_CANCELLED);
            case ROUND_CLOSED -> List.of(EventType.ROUND_CLOSED);
            case DELIVERY_OFFERED, DELIVERY_UNASSIGNED -> List.of(EventType.DELIVERY_ASSIGNED);
            case DELIVERY_COURIER_WANTED, STORE_COURIER_WANTED ->
                List.of(EventType.DELIVERY_ASSIGNED, EventType.DELIVERY_CANCELLED, EventType.DELIVERY_NO_COURIER);
            case DELIVERY_PICKED_UP ->
                List.of(EventType.DELIVERY_DELIVERED, EventType.DELIVERY_RETURNING, EventType.DELIVERY_RETURNED);
            case DELIVERY_RETURNING -> List.of(EventType.DELIVERY_RETURNED);
            case BOOKING_REQUESTED,
                    BOOKING_OFFERED,
                    BOOKING_REMINDED,
                    BOOKING_CONFIRMED,
                    BOOKING_CHANGED,
                    BOOKING_DELAYED,
                    KEEPER_BOOKING_DELAYED ->
                List.of(
                        EventType.BOOKING_REQUESTED,
                        EventType.BOOKING_CONFIRMED,
                        EventType.BOOKING_CHANGED,
                        EventType.BOOKING_STARTED,
                        EventType.BOOKING_REFUSED,
                        EventType.BOOKING_CANCELLED);
            case BOOKING_CODE_NOT_SENT, BOOKING_NO_SHOW ->
                List.of(EventType.BOOKING_STARTED, EventType.BOOKING_CANCELLED);
            case BOOKING_DUE_SOON, BOOKING_OVERDUE -> List.of(EventType.BOOKING_COMPLETED, EventType.BOOKING_CHANGED);
            case BOOKING_WORKER_DEPARTED ->
                List.of(
                        EventType.BOOKING_WORKER_DEPARTED,
                        EventType.BOOKING_STARTED,
                        EventType.BOOKING_NO_SHOW,
                        EventType.BOOKING_CANCELLED);
            case CELL_OPENED, CELL_HOLD_EXPIRED -> List.of(EventType.CELL_OPENED);
            case RECYCLING_PICKUP_REMINDED, RECYCLING_PICKUP_BOOKED, RECYCLING_PICKUP_CHANGED ->
                List.of(EventType.RECYCLING_PICKUP_CHANGED, EventType.RECYCLING_PICKUP_CANCELLED);
            case RECYCLING_PICKUP_NOT_COLLECTED -> List.of(EventType.RECYCLING_PICKUP_COLLECTED);
            case ORDER_ACCEPTED -> List.of(EventType.ORDER_CANCELLED);
            case ORDER_CONFIRMATION -> List.of(EventType.ORDER_CANCELLED, EventType.ORDER_PASSED_ON);
            case BOOKING_CONFIRMATION -> List.of(EventType.BOOKING_CANCELLED);
            case RECYCLING_PICKUP_CONFIRMATION -> List.of(EventType.RECYCLING_PICKUP_CANCELLED);
            case ORDER_PASSED_ON -> List.of(EventType.ORDER_CANCELLED, EventType.ORDER_UNFULFILLED);
            case ORDER_PICKUP_MOVED ->
                List.of(
                        EventType.ORDER_PICKUP_MOVED,
                        EventType.ORDER_COMPLETED,
                        EventType.ORDER_CANCELLED,
                        EventType.ORDER_UNFULFILLED);
            case ORDER_POSTPONED -> List.of(EventType.ORDER_POSTPONED, EventType.ORDER_CANCELLED);
            case ORDER_READY, ORDER_STORE_MOVED, STORE_PICKUP_CHOSEN ->
                List.of(EventType.ORDER_COMPLETED, EventType.ORDER_CANCELLED);
            case ORDER_LOCKER_CHOICE_WANTED -> List.of(EventType.ORDER_REDIRECTED, EventType.ORDER_CANCELLED);
            default -> List.of();
        };
        return types.stream().map(EventType::wire).toList();
    }
}
