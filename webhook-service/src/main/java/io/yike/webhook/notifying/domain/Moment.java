package io.yike.webhook.notifying.domain;

import io.yike.webhook.publishing.domain.EventType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// An occasion for a notification. Each has the name of its event type.
public enum Moment {
    STORE_OFFER_MADE(App.STORE),
    ROUND_CLOSED(App.STORE),
    DELIVERY_OFFERED(App.COURIER),
    BOOKING_REQUESTED(App.KEEPER),
    BOOKING_CODE_NOT_SENT(App.KEEPER),
    CELL_OPENED(App.RESIDENT),
    BOOKING_OFFERED(App.RESIDENT),
    BOOKING_REMINDED(App.RESIDENT),
    RECYCLING_PICKUP_REMINDED(App.RESIDENT),
    ORDER_UNFULFILLED(App.RESIDENT),
    ORDER_READY(App.RESIDENT),
    BOOKING_OVERDUE(App.RESIDENT),
    MEDICINE_RECALLED(App.RESIDENT),
    ORDER_LOCKER_CHOICE_WANTED(App.RESIDENT),
    ORDER_REFUNDED(App.RESIDENT),
    ORDER_CANCELLED(App.RESIDENT);

    private final App app;

    Moment(App app) {
        this.app = app;
    }

    public static Optional<Moment> ofEvent(String type) {
        return Arrays.stream(values())
                .filter(moment -> moment.eventType().equals(type))
                .findAny();
    }

    public App app() {
        return app;
    }

    public String eventType() {
        return EventType.valueOf(name()).wire();
    }

    /// The name in texts and template settings, such as `cell.opened`.
    public String key() {
        return eventType().substring(0, eventType().lastIndexOf('.'));
    }

    /// A courier's offer ends too soon for anything but push. Staff have no phone number or email on record.
    public boolean uses(Channel channel) {
        return switch (channel) {
            case PUSH -> true;
            case WECHAT -> app != App.COURIER;
            case EMAIL -> app == App.RESIDENT;
            case SMS ->
                app == App.RESIDENT
                        && this != ORDER_LOCKER_CHOICE_WANTED
                        && this != ORDER_REFUNDED
                        && this != ORDER_CANCELLED;
        };
    }

    /// The types of later events about the same subject that make an unsent message obsolete.
    public List<String> obsoleteAfter() {
        List<EventType> types = switch (this) {
            case STORE_OFFER_MADE ->
                List.of(
                        EventType.STORE_OFFER_ACCEPTED,
                        EventType.STORE_OFFER_DECLINED,
                        EventType.STORE_OFFER_EXPIRED,
                        EventType.ORDER_CANCELLED);
            case ROUND_CLOSED -> List.of(EventType.ROUND_CLOSED);
            case DELIVERY_OFFERED -> List.of(EventType.DELIVERY_ASSIGNED);
            case BOOKING_REQUESTED, BOOKING_OFFERED, BOOKING_REMINDED ->
                List.of(
                        EventType.BOOKING_REQUESTED,
                        EventType.BOOKING_CONFIRMED,
                        EventType.BOOKING_CHANGED,
                        EventType.BOOKING_STARTED,
                        EventType.BOOKING_REFUSED,
                        EventType.BOOKING_CANCELLED);
            case BOOKING_CODE_NOT_SENT -> List.of(EventType.BOOKING_STARTED, EventType.BOOKING_CANCELLED);
            case BOOKING_OVERDUE -> List.of(EventType.BOOKING_COMPLETED);
            case CELL_OPENED -> List.of(EventType.CELL_OPENED);
            case RECYCLING_PICKUP_REMINDED ->
                List.of(EventType.RECYCLING_PICKUP_CHANGED, EventType.RECYCLING_PICKUP_CANCELLED);
            case ORDER_READY -> List.of(EventType.ORDER_COMPLETED, EventType.ORDER_CANCELLED);
            case ORDER_LOCKER_CHOICE_WANTED -> List.of(EventType.ORDER_REDIRECTED, EventType.ORDER_CANCELLED);
            case ORDER_UNFULFILLED, MEDICINE_RECALLED, ORDER_REFUNDED, ORDER_CANCELLED -> List.of();
        };
        return types.stream().map(EventType::wire).toList();
    }
}
