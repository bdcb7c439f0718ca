package io.yike.order.settlement;

import io.yike.payments.refund.RefundedItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a refund is for. Amounts are in minor units.
///
/// @param items the ticked items; empty for a refund of an amount
/// @param lines the numbers of the items' lines
/// @param fee the part of the refund that is for the delivery
/// @param storePrice the store's price of the refunded goods; null if it gives back its share in proportion
/// @param isBorneByCity whether the city bears it instead of the party at fault
/// @param forgivesDebt whether the buyer has not paid, so that the refund goes to the buyer's account
public record RefundScope(
        List<RefundedItem> items,
        List<Integer> lines,
        long fee,
        @Nullable Long storePrice,
        boolean isBorneByCity,
        boolean forgivesDebt) {}
