package io.yike.order.ordering;

import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.tracking.TimelineEntry;
import java.util.UUID;

/// Converts an order's domain events to timeline entries.
final class TimelineEntries {

    private TimelineEntries() {}

    static TimelineEntry of(OrderEvent event) {
        return switch (event) {
            case OrderEvent.Placed _ -> entry("order.placed", event);
            case OrderEvent.Authorised _ -> entry("order.authorised", event);
            case OrderEvent.Offered(var _, var _, Offer offer) ->
                entry("order.offered", event)
                        .with("storeId", offer.storeId())
                        .with("storeName", offer.storeName())
                        .with("storeSecondName", offer.storeSecondName())
                        .with("offerId", offer.id())
                        .with("attempt", offer.attempt())
                        .with("expiresAt", offer.expiresAt())
                        .with("promiseAt", offer.promiseAt());
            case OrderEvent.OfferDeclined declined ->
                entry("order.offer_declined", event)
                        .with("reason", declined.reason())
                        .with("fault", declined.fault())
                        .with("storeId", declined.storeId())
                        .with("offerId", declined.offerId());
            case OrderEvent.OfferExpired expired ->
                entry("order.offer_expired", event)
                        .with("storeId", expired.storeId())
                        .with("offerId", expired.offerId());
            case OrderEvent.Accepted(var _, var _, Acceptance acceptance) ->
                bag("order.accepted", event, acceptance)
                        .with("promiseAt", acceptance.promiseAt())
                        .with("readyAt", acceptance.expectedReadyAt());
            case OrderEvent.Repacked(var _, var _, Acceptance acceptance) -> bag("order.repacked", event, acceptance);
            case OrderEvent.Ready ready ->
                entry("order.ready", event).with("storeId", ready.storeId()).with("readyAt", ready.readyAt());
            case OrderEvent.Completed completed ->
                entry("order.completed", event)
                        .with("storeId", completed.storeId())
                        .with("amount", completed.total());
            case OrderEvent.Cancelled cancelled ->
                ending("order.cancelled", event, cancelled.ending())
                        .with("storeId", cancelled.storeId())
                        .with("amount", cancelled.ending().fee());
            case OrderEvent.Unfulfilled unfulfilled -> ending("order.unfulfilled", event, unfulfilled.ending());
            case OrderEvent.Returned returned ->
                ending("order.returned", event, returned.ending())
                        .with("storeId", returned.storeId())
                        .with("amount", returned.ending().fee());
            case OrderEvent.PickupReminded _ -> entry("order.pickup_reminder", event);
            case OrderEvent.PickupCodeReissued _ -> entry("order.pickup_code_reissued", event);
            case OrderEvent.LockerChoiceWanted _ -> entry("order.locker_choice_wanted", event);
            case OrderEvent.Redirected redirected ->
                entry("order.redirected", event).with("reason", redirected.reason());
            // StoredEntry tells the next ones apart by their fields, and gives each a type of its own.
            case OrderEvent.ChangedToPickup changed ->
                entry("order.redirected", event)
                        .with("reason", Detail.Cancelled.CHANGED_TO_PICKUP)
                        .with("storeId", changed.storeId());
            case OrderEvent.Postponed postponed ->
                entry("order.redirected", event)
                        .with("reason", "round_postponed")
                        .with("promiseAt", postponed.window().end());
            case OrderEvent.PickupMoved(var _, var _, PickupPlace store) ->
                entry("order.redirected", event)
                        .with("reason", "pickup_moved")
                        .with("storeName", store == null ? null : store.name())
                        .with("storeSecondName", store == null ? null : store.secondName());
            case OrderEvent.HoursChanged _ -> entry("order.redirected", event).with("reason", "store_hours_changed");
            case OrderEvent.PaidOtherwise(var _, var _, DeliveryStep step) ->
                entry("order.redirected", event)
                        .with("reason", "paid_otherwise")
                        .with("deliveryId", step.deliveryId());
            case OrderEvent.PassedOn passed ->
                entry("order.offer_declined", event)
                        .with("reason", passed.reason())
                        .with("fault", Fault.STORE)
                        .with("storeId", passed.storeId());
            case OrderEvent.Refunded(var _, var _, Refund refund) ->
                entry("payment.refunded", event)
                        .with("reason", refund.reason())
                        .with("fault", refund.fault())
                        .with("amount", refund.amount());
            case OrderEvent.Delivering(var _, var _, DeliveryStep step) ->
                delivery(event, step.detail()).with("deliveryId", step.deliveryId());
        };
    }

    private static TimelineEntry bag(String type, OrderEvent event, Acceptance acceptance) {
        return entry(type, event)
                .with("storeId", acceptance.storeId())
                .with("storeName", acceptance.storeName())
                .with("storeSecondName", acceptance.storeSecondName())
                .with("amount", acceptance.goodsTotal());
    }

    private static TimelineEntry ending(String type, OrderEvent event, Ending ending) {
        return entry(type, event).with("reason", ending.reason()).with("fault", ending.fault());
    }

    private static TimelineEntry delivery(OrderEvent event, Detail detail) {
        return switch (detail) {
            case Detail.Created _ -> entry("delivery.created", event);
            case Detail.Assigned assigned ->
                entry("delivery.assigned", event)
                        .with("courierId", assigned.courierId())
                        .with("promiseAt", assigned.dropoffEta());
            case Detail.Unassigned(UUID courierId, String reason) ->
                entry("delivery.unassigned", event).with("courierId", courierId).with("reason", reason);
            case Detail.AtPickup(UUID courierId) ->
                entry("delivery.at_pickup", event).with("courierId", courierId);
            case Detail.PickedUp(UUID courierId, var _) ->
                entry("delivery.picked_up", event).with("courierId", courierId);
            case Detail.AtDropoff(UUID courierId) ->
                entry("delivery.at_dropoff", event).with("courierId", courierId);
            case Detail.Delivered delivered ->
                entry("delivery.delivered", event)
                        .with("courierId", delivered.courierId())
                        .with("amount", delivered.collected());
            case Detail.Returning(String reason, Fault fault) ->
                entry("delivery.returning", event).with("reason", reason).with("fault", fault);
            case Detail.Returned(String reason, Fault fault, var _, var _, var _) ->
                entry("delivery.returned", event).with("reason", reason).with("fault", fault);
            case Detail.SentAgain again ->
                entry("delivery.returned", event)
                        .with("reason", "sent_again")
                        .with("fault", again.returned().fault())
                        .with("promiseAt", again.dropoffEta());
            case Detail.Undone undone ->
                entry("delivery.incident_resolved", event)
                        .with("reason", WireValues.wireValue(undone.from()) + "_undone");
            case Detail.PaymentCorrected _ ->
                entry("delivery.incident_resolved", event).with("reason", "payment_corrected");
            case Detail.Cancelled(String reason) ->
                entry("delivery.cancelled", event).with("reason", reason);
            case Detail.CourierWanted _ -> entry("delivery.courier_wanted", event);
            case Detail.NoCourier _ -> entry("delivery.no_courier", event);
            case Detail.IncidentRaised(var courierId, String reason) ->
                entry("delivery.incident_raised", event)
                        .with("courierId", courierId)
                        .with("reason", reason);
            case Detail.IncidentResolved(String decision) ->
                entry("delivery.incident_resolved", event).with("reason", decision);
        };
    }

    private static TimelineEntry entry(String type, OrderEvent event) {
        return TimelineEntry.of(
                type,
                event.at(),
                WireValues.wireValue(event.actor().kind()),
                event.actor().id());
    }
}
