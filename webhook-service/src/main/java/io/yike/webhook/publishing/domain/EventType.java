package io.yike.webhook.publishing.domain;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The public events of all services. No party receives a type that is missing here. `EventTypesTest` compares this
/// list with the contracts.
public enum EventType {
    ORDER_PLACED("order.placed.v1", Concern.ORDER),
    ORDER_AUTHORISED("order.authorised.v1", Concern.ORDER),
    ORDER_OFFERED("order.offered.v1", Concern.ORDER),
    ORDER_ACCEPTED("order.accepted.v1", Concern.ORDER),
    ORDER_READY("order.ready.v1", Concern.ORDER),
    ORDER_COMPLETED("order.completed.v1", Concern.ORDER),
    ORDER_CANCELLED("order.cancelled.v1", Concern.ORDER),
    ORDER_UNFULFILLED("order.unfulfilled.v1", Concern.ORDER),
    ORDER_RETURNED("order.returned.v1", Concern.ORDER),
    ORDER_REFUNDED("order.refunded.v1", Concern.ORDER),
    ORDER_LOCKER_CHOICE_WANTED("order.locker_choice_wanted.v1", Concern.ORDER),
    ORDER_REDIRECTED("order.redirected.v1", Concern.ORDER),
    ORDER_CHANGED_TO_PICKUP("order.changed_to_pickup.v1", Concern.ORDER),
    ORDER_PASSED_ON("order.passed_on.v1", Concern.ORDER),
    ORDER_PICKUP_MOVED("order.pickup_moved.v1", Concern.ORDER),
    ORDER_POSTPONED("order.postponed.v1", Concern.ORDER),
    ROUND_CLOSED("round.closed.v1", Concern.COUNTER),
    CLAIM_DECLINED("claim.declined.v1", Concern.RESIDENT),
    REFUND_DUE("refund.due.v1", Concern.RESIDENT),
    ACCOUNT_ORDER_ADJUSTED("account.order_adjusted.v1", Concern.ORDER_ACCOUNT),
    ACCOUNT_BOOKING_ADJUSTED("account.booking_adjusted.v1", Concern.FACILITY_ACCOUNT),
    STORE_OFFER_MADE("store.offer_made.v1", Concern.ORDER),
    STORE_OFFER_REMINDED("store.offer_reminded.v1", Concern.ORDER),
    STORE_OFFER_ACCEPTED("store.offer_accepted.v1", Concern.ORDER),
    STORE_OFFER_DECLINED("store.offer_declined.v1", Concern.ORDER),
    STORE_OFFER_EXPIRED("store.offer_expired.v1", Concern.ORDER),
    STORE_ROUTING_FAILED("store.routing_failed.v1", Concern.ORDER),
    STORE_ORDER_READY("store.order_ready.v1", Concern.ORDER),
    STORE_MOVED("store.moved.v1", Concern.ORDER),
    STORE_COUNTER_RESERVED("store.counter_reserved.v1", Concern.COUNTER),
    DELIVERY_CREATED("delivery.created.v1", Concern.DELIVERY),
    DELIVERY_ASSIGNED("delivery.assigned.v1", Concern.DELIVERY),
    DELIVERY_UNASSIGNED("delivery.unassigned.v1", Concern.DELIVERY),
    DELIVERY_AT_PICKUP("delivery.at_pickup.v1", Concern.DELIVERY),
    DELIVERY_PICKED_UP("delivery.picked_up.v1", Concern.DELIVERY),
    DELIVERY_AT_DROPOFF("delivery.at_dropoff.v1", Concern.DELIVERY),
    DELIVERY_DELIVERED("delivery.delivered.v1", Concern.DELIVERY),
    DELIVERY_CORRECTED("delivery.corrected.v1", Concern.DELIVERY),
    DELIVERY_RETURNING("delivery.returning.v1", Concern.DELIVERY),
    DELIVERY_RETURNED("delivery.returned.v1", Concern.DELIVERY),
    DELIVERY_CANCELLED("delivery.cancelled.v1", Concern.DELIVERY),
    DELIVERY_COURIER_WANTED("delivery.courier_wanted.v1", Concern.DELIVERY),
    DELIVERY_NO_COURIER("delivery.no_courier.v1", Concern.DELIVERY),
    DELIVERY_INCIDENT_RAISED("delivery.incident_raised.v1", Concern.DELIVERY),
    DELIVERY_INCIDENT_RESOLVED("delivery.incident_resolved.v1", Concern.DELIVERY),
    DELIVERY_OFFERED("delivery.offered.v1", Concern.COURIER),
    RECYCLING_ALARM_RAISED("recycling.alarm_raised.v1", Concern.INTERNAL),
    RECYCLING_ALARM_CLEARED("recycling.alarm_cleared.v1", Concern.INTERNAL),
    RECYCLING_WEIGH_IN_CREDITED("recycling.weigh_in_credited.v1", Concern.RESIDENT),
    RECYCLING_WEIGH_IN_HELD("recycling.weigh_in_held.v1", Concern.RESIDENT),
    RECYCLING_WEIGH_IN_REVIEWED("recycling.weigh_in_reviewed.v1", Concern.RESIDENT),
    RECYCLING_WEIGH_IN_CORRECTED("recycling.weigh_in_corrected.v1", Concern.RESIDENT),
    RECYCLING_CUSTODY_RECORDED("recycling.custody_recorded.v1", Concern.INTERNAL),
    RECYCLING_STOP_FINISHED("recycling.stop_finished.v1", Concern.INTERNAL),
    RECYCLING_ROUTE_CHANGED("recycling.route_changed.v1", Concern.CREW),
    RECYCLING_PICKUP_BOOKED("recycling.pickup_booked.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_CHANGED("recycling.pickup_changed.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_REMINDED("recycling.pickup_reminded.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_EXPIRED("recycling.pickup_expired.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_CANCELLED("recycling.pickup_cancelled.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_COLLECTED("recycling.pickup_collected.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_CORRECTED("recycling.pickup_corrected.v1", Concern.RESIDENT),
    RECYCLING_PICKUP_NOT_COLLECTED("recycling.pickup_not_collected.v1", Concern.RESIDENT),
    BOOKING_HELD("booking.held.v1", Concern.RESIDENT),
    BOOKING_OFFERED("booking.offered.v1", Concern.RESIDENT),
    BOOKING_REQUESTED("booking.requested.v1", Concern.BOOKING),
    BOOKING_REFUSED("booking.refused.v1", Concern.BOOKING),
    BOOKING_DELAYED("booking.delayed.v1", Concern.BOOKING),
    BOOKING_WAITING_ENDED("booking.waiting_ended.v1", Concern.RESIDENT),
    BOOKING_CODE_NOT_SENT("booking.code_not_sent.v1", Concern.BOOKING),
    BOOKING_CONFIRMED("booking.confirmed.v1", Concern.BOOKING),
    BOOKING_CHANGED("booking.changed.v1", Concern.BOOKING),
    BOOKING_STARTED("booking.started.v1", Concern.BOOKING),
    BOOKING_COMPLETED("booking.completed.v1", Concern.BOOKING),
    BOOKING_CANCELLED("booking.cancelled.v1", Concern.BOOKING),
    BOOKING_EXPIRED("booking.expired.v1", Concern.RESIDENT),
    BOOKING_NO_SHOW("booking.no_show.v1", Concern.BOOKING),
    BOOKING_OVERDUE("booking.overdue.v1", Concern.BOOKING),
    BOOKING_REMINDED("booking.reminded.v1", Concern.RESIDENT),
    BOOKING_DAMAGE_REPORTED("booking.damage_reported.v1", Concern.BOOKING),
    BOOKING_CHARGED("booking.charged.v1", Concern.RESIDENT),
    BOOKING_DUE_SOON("booking.due_soon.v1", Concern.RESIDENT),
    BOOKING_WORKER_DEPARTED("booking.worker_departed.v1", Concern.RESIDENT),
    BOOKING_CORRECTED("booking.corrected.v1", Concern.BOOKING),
    BOOKING_REFUNDED("booking.refunded.v1", Concern.BOOKING),
    MEDICINE_GIVEN("medicine.given.v1", Concern.RESIDENT),
    MEDICINE_RECALLED("medicine.recalled.v1", Concern.RESIDENT),
    CELL_HOLD_REQUESTED("cell.hold_requested.v1", Concern.INTERNAL),
    CELL_RELEASE_REQUESTED("cell.release_requested.v1", Concern.INTERNAL),
    CELL_HOLD_GRANTED("cell.hold_granted.v1", Concern.CELL),
    CELL_HOLD_REFUSED("cell.hold_refused.v1", Concern.CELL),
    CELL_OPENED("cell.opened.v1", Concern.CELL),
    CELL_HOLD_EXPIRED("cell.hold_expired.v1", Concern.CELL),
    CELL_HOLD_RELEASED("cell.hold_released.v1", Concern.CELL),
    OUTLET_DOUBTED("outlet.doubted.v1", Concern.OUTLET),
    PROJECT_CHANGED("project.changed.v1", Concern.CITY),
    CIRCLE_GRADED("circle.graded.v1", Concern.CITY),
    APPLICATION_DECIDED("application.decided.v1", Concern.RESIDENT),
    WISH_ANSWERED("wish.answered.v1", Concern.RESIDENT),
    WEBHOOK_ENDPOINT_DISABLED("webhook.endpoint_disabled.v1", Concern.OWNER),
    /// Sent only to the endpoint that is being tested.
    WEBHOOK_ENDPOINT_TESTED("webhook.endpoint_tested.v1", Concern.OWNER);

    /// The parties that receive events of a type.
    public enum Concern {
        /// The order's platform and resident, and the store that the event names.
        ORDER("platform", "resident", "store"),
        /// Only the store: the order was taken at its counter, or the round is its own.
        COUNTER("store"),
        /// The order's platform and resident, the store that fulfils it, and the assigned courier with their fleet.
        DELIVERY("platform", "resident", "store", "fleet", "courier"),
        /// Only the courier who received the offer.
        COURIER("courier"),
        /// Only the resident: their drop-offs, medicine, charges, wishes and unconfirmed bookings.
        RESIDENT("resident"),
        /// No external party. The event is internal to the city, and this service does not consume it.
        INTERNAL(),
        /// The booking's resident, and the facility once the booking involves it.
        BOOKING("resident", "facility"),
        /// The crew that drives the route.
        CREW("crew"),
        /// The resident who collects from the cell, the order's platform, and the fleet that carries the parcel.
        CELL("platform", "resident", "fleet"),
        /// The city's office.
        CITY("city"),
        /// The city's office, and the store that runs the outlet.
        OUTLET("city", "store"),
        /// Only the party whose share of an order changed.
        ORDER_ACCOUNT("platform", "resident", "store", "fleet", "courier"),
        /// Only the facility whose share of a booking changed.
        FACILITY_ACCOUNT("facility"),
        /// The party that owns the endpoint.
        OWNER("platform", "resident", "store", "fleet", "courier", "facility", "crew", "city");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> kinds;

        Concern(String... kinds) {
            this.kinds = List.of(kinds);
        }
    }

    private final String wire;
    private final Concern concern;

    EventType(String wire, Concern concern) {
        this.wire = wire;
        this.concern = concern;
    }

    /// The type's name, used as CloudEvents type, routing key and schema name.
    public String wire() {
        return wire;
    }

    public Concern concern() {
        return concern;
    }

    /// The kinds of parties that may receive events of this type.
    public List<String> recipientKinds() {
        return concern.kinds;
    }

    public static Optional<EventType> find(String wire) {
        return Arrays.stream(values()).filter(type -> type.wire.equals(wire)).findAny();
    }

    /// The types that this service consumes from other services.
    public static List<EventType> consumed() {
        return Arrays.stream(values())
                .filter(type -> type.concern != Concern.OWNER && type.concern != Concern.INTERNAL)
                .toList();
    }
}
