package io.yike.order.settlement;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// A refund, with the facts of its order that decide who gives back what.
///
/// @param amount what the buyer gets back
/// @param ofDelivery the refund is for the delivery, so it uses up the delivery fee before the goods
/// @param fee the part that is for the delivery, in minor units; null to derive it from `ofDelivery`
/// @param goodsPaid what the buyer was charged for goods, or as a cancellation fee
/// @param feePaid what the buyer was charged for the delivery
/// @param storePrice the store's price of exactly the refunded goods; null to reverse its share pro rata
/// @param atFault the account of the party at fault; null if no party to the order is
public record Reversal(
        Money amount,
        boolean ofDelivery,
        @Nullable Long fee,
        Money goodsPaid,
        Money feePaid,
        @Nullable Money storePrice,
        String store,
        String seller,
        @Nullable String atFault) {

    /// The part of a refund that is taken from the delivery fee.
    public static long feePart(long amount, boolean ofDelivery, long goodsLeft, long feeLeft) {
        return ofDelivery ? Math.min(amount, feeLeft) : Math.max(0, amount - goodsLeft);
    }
}
