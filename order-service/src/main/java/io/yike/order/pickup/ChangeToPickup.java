package io.yike.order.pickup;

import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.DeliveryStops;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.DeliveryStop;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import java.time.Clock;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Changes a delivery that has no courier to a pickup.
///
/// A courier or the store may take the delivery at the same moment, so dispatch-service decides which comes first. If
/// it stops the delivery and this transaction then fails, its event changes the order.
@Component
public class ChangeToPickup {

    private final ChangeOrder changeOrder;
    private final DeliveryStops deliveries;
    private final Clock clock;

    ChangeToPickup(ChangeOrder changeOrder, DeliveryStops deliveries, Clock clock) {
        this.changeOrder = changeOrder;
        this.deliveries = deliveries;
        this.clock = clock;
    }

    /// Changes an order that exists.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if the delivery cannot be stopped now
    @Transactional
    public Decision change(UUID orderId, Actor buyer) {
        return changeOrder.change(orderId, order -> decide(order, buyer)).orElseThrow();
    }

    private Decision decide(Order order, Actor buyer) {
        Decision decision = order.changeToPickup(buyer, clock.instant());
        if (!(decision instanceof Decision.Changed) || order.isTest()) {
            return decision;
        }
        return switch (deliveries.stopIfUnassigned(order.id())) {
            case DeliveryStop.Stopped _ -> decision;
            case DeliveryStop.InTransit _, DeliveryStop.Returning _ ->
                new Decision.Forbidden(OrderRefusal.COURIER_ASSIGNED);
            case DeliveryStop.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }
}
