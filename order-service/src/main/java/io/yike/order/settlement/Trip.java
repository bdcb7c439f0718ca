package io.yike.order.settlement;

import io.yike.payments.Money;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A finished trip with an order, by a courier or by the store's own staff.
///
/// @param fleetId null for a courier without a fleet, who is then the carrier
/// @param carrierPay what the carrier is owed
/// @param courierPay what the fleet owes its courier
/// @param cash what the courier collected in cash
/// @param storeId the store, if it is the carrier; otherwise null
public record Trip(
        UUID courierId,
        @Nullable UUID fleetId,
        Money carrierPay,
        Money courierPay,
        Money cash,
        @Nullable UUID storeId) {

    /// Creates a courier's trip.
    public Trip(UUID courierId, @Nullable UUID fleetId, Money carrierPay, Money courierPay, Money cash) {
        this(courierId, fleetId, carrierPay, courierPay, cash, null);
    }

    public String carrier() {
        if (storeId != null) {
            return Parties.store(storeId);
        }
        return Parties.carrier(courierId, fleetId);
    }

    String courier() {
        return Parties.COURIER + courierId;
    }
}
