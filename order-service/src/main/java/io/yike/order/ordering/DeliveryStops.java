package io.yike.order.ordering;

import io.yike.order.ordering.domain.DeliveryStop;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.OrderStatus;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Stops deliveries in dispatch-service.
public interface DeliveryStops {

    /// Stops the delivery of an order that is about to end. Repeating the call has no further effect.
    ///
    /// @param ending `CANCELLED` or `RETURNED`
    /// @param recallFault the party at fault if a bag in transit is recalled; null to let it continue
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    DeliveryStop stop(UUID orderId, OrderStatus ending, @Nullable Fault recallFault);

    /// Stops the delivery of an order that is about to become a pickup, unless a courier or the store has taken it.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    DeliveryStop stopIfUnassigned(UUID orderId);

    /// Stops the delivery of an order that is about to go to another store, unless its bag has left. A delivery that
    /// does not exist yet is not stopped later.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    DeliveryStop stopForNextStore(UUID orderId);
}
