package io.yike.order.ordering.domain;

import io.yike.order.ordering.domain.DeliveryStep.Detail;
import io.yike.order.payments.domain.PaymentMethod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// Applies dispatch-service's events to an order.
public final class DeliverySteps {

    private DeliverySteps() {}

    /// Applies a delivery step. A step older than the latest known one is only added to the timeline.
    static Decision apply(Order order, DeliveryStep step) {
        Delivery delivery = order.delivery();
        OrderEvent event = new OrderEvent.Delivering(step.at(), delivery.actorOf(step.detail()), step);
        if (delivery.isReplaced(step.deliveryId())) {
            return order.transition(order.state(), step.at(), event);
        }
        if (order.state() instanceof OrderState.UnderWay && delivery.precedes(step.deliveryId())) {
            return new Decision.Early("the previous delivery has not ended yet");
        }
        boolean isNew = !delivery.hasApplied(step);
        Order moved = isNew ? order.with(delivery.after(step), order.state(), order.sequence(), step.at()) : order;
        PaymentMethod paidBy = step.detail() instanceof Detail.Delivered delivered
                ? delivered.paidBy()
                : step.detail() instanceof Detail.PaymentCorrected corrected ? corrected.paidBy() : null;
        if (step.detail() instanceof Detail.PaymentCorrected
                && !(delivery instanceof Delivery.Begun begun && begun.phase() == Delivery.Phase.DELIVERED)) {
            return new Decision.Early("not delivered yet");
        }
        boolean isPaidOtherwise = isNew && paidBy != null && order.payBy().isAtTheDoor() && paidBy != order.payBy();
        Order paid = paidBy != null && isPaidOtherwise
                ? moved.withTerms(order.fulfilment(), order.deliveryFee(), order.window(), order.agreement(), paidBy)
                : moved;
        Decision decision = switch (order.state()) {
            case OrderState.Waiting _ -> new Decision.Early("not accepted yet");
            case OrderState.UnderWay underWay -> whileOpen(paid, underWay.acceptance(), step, event);
            case OrderState.Ended ended -> paid.transition(ended, step.at(), event);
        };
        return isPaidOtherwise && decision instanceof Decision.Changed changed
                ? prepend(new OrderEvent.PaidOtherwise(step.at(), event.actor(), step), changed)
                : decision;
    }

    /// Applies a new estimate of the hand-over. It is no entry of the timeline.
    public static Decision retime(Order order, UUID deliveryId, Instant dropoffEta, Instant at) {
        if (order.state() instanceof OrderState.Ended || order.delivery().isReplaced(deliveryId)) {
            return order.ignored();
        }
        return order.state() instanceof OrderState.Waiting || order.delivery().precedes(deliveryId)
                ? new Decision.Early("the delivery has not begun yet")
                : Decision.Changed.to(order.with(
                        order.delivery().retimed(deliveryId, dropoffEta, at), order.state(), order.sequence(), at));
    }

    private static Decision whileOpen(Order order, Acceptance acceptance, DeliveryStep step, OrderEvent event) {
        return switch (step.detail()) {
            case Detail.Delivered delivered ->
                prepend(event, order.completed(acceptance, event.actor(), delivered.collected(), step.at()));
            case Detail.Returned returned ->
                prepend(event, order.returned(acceptance, returned.reason(), returned.fault(), step.at()));
            case Detail.NoCourier _ ->
                prepend(event, order.returned(acceptance, "no_courier", Fault.CARRIER, step.at()));
            case Detail.Cancelled _ when order.isChangedToPickup() -> order.transition(order.state(), step.at(), event);
            // The delivery was stopped, but the transaction that was to change the order did not commit.
            case Detail.Cancelled(String reason)
            when reason.equals(Detail.Cancelled.CHANGED_TO_PICKUP) ->
                prepend(event, order.changedToPickup(acceptance, Actor.of(order.buyer()), step.at()));
            case Detail.Cancelled(String reason)
            when reason.equals(Detail.Cancelled.PASSED_ON) ->
                prepend(event, PassingOn.resume(order, step.deliveryId(), step.at()));
            // The delivery was stopped, but the transaction that was to end the order did not commit.
            case Detail.Cancelled _ ->
                prepend(event, order.cancelled("other", Fault.NOBODY, order.zero(), Actor.SYSTEM, step.at()));
            case Detail.Created _,
                    Detail.Assigned _,
                    Detail.Unassigned _,
                    Detail.AtPickup _,
                    Detail.PickedUp _,
                    Detail.AtDropoff _,
                    Detail.Returning _,
                    Detail.SentAgain _,
                    Detail.Undone _,
                    Detail.PaymentCorrected _,
                    Detail.CourierWanted _,
                    Detail.IncidentRaised _,
                    Detail.IncidentResolved _ -> order.transition(order.state(), step.at(), event);
        };
    }

    private static Decision prepend(OrderEvent first, Decision.Changed then) {
        List<OrderEvent> events = new ArrayList<>();
        events.add(first);
        events.addAll(then.events());
        return new Decision.Changed(then.order(), events);
    }
}
