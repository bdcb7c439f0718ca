package io.yike.order.ordering.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The outcome of stopping a delivery. It may be newer than the last delivery event that has arrived.
public sealed interface DeliveryStop {

    /// The bag has not left the store, and no courier will pick it up.
    ///
    /// @param deliveryId null if the delivery does not exist yet
    record Stopped(@Nullable UUID deliveryId) implements DeliveryStop {}

    /// The courier is taking the bag back to the store.
    record Returning(
            UUID deliveryId, UUID courierId, @Nullable UUID fleetId, Fault fault) implements DeliveryStop {}

    /// The courier has the bag and continues, because no recall was requested. For a change to a pickup, it is
    /// enough that a courier or the store has taken the delivery.
    record InTransit() implements DeliveryStop {}

    /// The delivery has ended by itself. The event that reports this will end the order.
    record Ended() implements DeliveryStop {}
}
