package io.yike.order.ordering.domain;

import java.time.Instant;
import java.util.Optional;

/// The rules for an order that a vending machine or a micro-market has accepted and not yet handed out.
public final class Dispensing {

    private Dispensing() {}

    /// Handles a code that was entered at an unattended store. Until `until`, the buyer cannot cancel and
    /// the order does not expire, because the goods would then leave the machine unpaid.
    public static Decision begin(Order order, Instant at, Instant until) {
        return switch (order.state()) {
            case OrderState.Accepted(Acceptance acceptance) ->
                Decision.Changed.to(order.with(
                        order.delivery(), new OrderState.Accepted(acceptance.dispensing(until)), order.sequence(), at));
            case OrderState.Ready _ -> new Decision.Ignored("already dispensed");
            case OrderState.Waiting _ -> new Decision.Forbidden(OrderRefusal.NOT_ACCEPTED_YET);
            case OrderState.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }

    /// Returns the end of the time that the store has for dispensing, if that time is running.
    public static Optional<Instant> findEnd(Order order, Instant now) {
        return order.state() instanceof OrderState.Accepted(Acceptance acceptance)
                ? Optional.ofNullable(acceptance.dispensingUntil()).filter(now::isBefore)
                : Optional.empty();
    }

    /// Handles the pickup deadline. The goods have not moved, so the order is cancelled and not returned.
    static Decision expire(Order order, Instant at) {
        return findEnd(order, at).isPresent()
                ? new Decision.Ignored("the store is dispensing")
                : order.cancelled("not_collected", Fault.NOBODY, order.nothing(), Actor.SYSTEM, at);
    }
}
