package io.yike.order.settlement;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The facts of an ended order that decide how its money is shared.
///
/// @param paid what the buyer is charged
/// @param holder the party that has that money: the provider, the party that collected it, or the buyer
/// @param isLost the holder bears a charge that it has not collected
/// @param inFull the whole order is charged; otherwise `paid` is a cancellation fee
/// @param storeTotal the store's price of the goods
/// @param deliveryFee what the buyer pays for the delivery
/// @param coupon the discount on the goods in the bag
/// @param couponPayer the seller, the office of a programme, or a voucher's payer
/// @param commissionBasisPoints the city's share of the store's price, in hundredths of a percent
/// @param trip the trip that completed the order; the trips of other orders are posted separately
/// @param seller keeps what remains, or bears what is missing
public record EndedOrder(
        UUID orderId,
        Kind kind,
        Money paid,
        String holder,
        boolean isLost,
        boolean inFull,
        UUID storeId,
        Money storeTotal,
        Money deliveryFee,
        Money coupon,
        String couponPayer,
        int commissionBasisPoints,
        @Nullable Trip trip,
        String seller,
        Instant at) {

    public enum Kind {
        COMPLETION,
        CANCELLATION,
        RETURN
    }
}
