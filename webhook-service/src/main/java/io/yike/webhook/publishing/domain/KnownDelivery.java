package io.yike.webhook.publishing.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The courier and fleet of a delivery, according to the events processed so far.
///
/// @param sequence the sequence number of the last processed event, with no gap before it; 0 before the first
/// @param storeId null for a delivery of an earlier release, whose store is that of its order
public record KnownDelivery(
        UUID deliveryId,
        UUID orderId,
        long sequence,
        @Nullable UUID courierId,
        @Nullable UUID fleetId,
        @Nullable UUID storeId) {

    public KnownDelivery atSequence(long newSequence) {
        return new KnownDelivery(deliveryId, orderId, newSequence, courierId, fleetId, storeId);
    }

    public KnownDelivery assignedTo(UUID courier, @Nullable UUID fleet) {
        return new KnownDelivery(deliveryId, orderId, sequence, courier, fleet, storeId);
    }

    public KnownDelivery unassigned() {
        return new KnownDelivery(deliveryId, orderId, sequence, null, null, storeId);
    }

    public KnownDelivery from(@Nullable UUID store) {
        return new KnownDelivery(deliveryId, orderId, sequence, courierId, fleetId, store);
    }
}
