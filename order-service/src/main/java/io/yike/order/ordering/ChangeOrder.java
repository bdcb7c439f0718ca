package io.yike.order.ordering;

import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Order;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.MDC;
import org.springframework.stereotype.Component;

/// Applies a trigger to an order: locks the order, lets it decide, and saves the change with its follow-up actions.
/// Every trigger goes through this class, so no change can skip its events, deadlines or payment steps.
@Component
public class ChangeOrder {

    private final Orders orders;
    private final FollowUp followUp;

    ChangeOrder(Orders orders, FollowUp followUp) {
        this.orders = orders;
        this.followUp = followUp;
    }

    /// Applies the trigger in the caller's transaction.
    ///
    /// @return the order's decision; empty if the order does not exist
    public Optional<Decision> change(UUID orderId, Function<Order, Decision> trigger) {
        try (MDC.MDCCloseable _ = MDC.putCloseable("orderId", orderId.toString())) {
            return orders.findLocked(orderId).map(order -> apply(order, trigger.apply(order)));
        }
    }

    private Decision apply(Order before, Decision decision) {
        return switch (decision) {
            case Decision.Changed(Order order, var events) -> {
                if (events.isEmpty() && !order.agreement().equals(before.agreement())) {
                    orders.replaceAgreement(order.id(), order.agreement());
                }
                Order saved = orders.save(order, events);
                followUp.follow(before.state(), saved, events);
                yield Collecting.confirmHandOver(saved) instanceof Decision.Changed handedOver
                        ? apply(saved, handedOver)
                        : new Decision.Changed(saved, events);
            }
            case Decision.Ignored _, Decision.Early _, Decision.Forbidden _ -> decision;
        };
    }
}
