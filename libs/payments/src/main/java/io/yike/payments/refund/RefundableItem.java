package io.yike.payments.refund;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Something that the payer was charged for, and that staff can tick in a refund. Amounts are in minor units.
///
/// @param id unique within its order, booking or pickup
/// @param name null for an item that the web apps name by its id, such as `delivery_fee`
/// @param price what the payer was charged for all pieces
/// @param quantityLeft the pieces that no refund has named
/// @param priceLeft the part of the price that no refund has named
public record RefundableItem(
        String id,
        @Nullable String name,
        @Nullable String secondName,
        int quantity,
        long price,
        int quantityLeft,
        long priceLeft) {

    /// Creates an item of which nothing is refunded.
    public RefundableItem(String id, @Nullable String name, @Nullable String secondName, int quantity, long price) {
        this(id, name, secondName, quantity, price, quantity, price);
    }

    /// Whether the item can still be ticked. A free item can, because another party may have paid for it.
    public boolean isLeft() {
        return quantityLeft > 0 && (priceLeft > 0 || price == 0);
    }

    /// The price of some pieces. The last piece takes the rounding difference.
    public long priceOf(int pieces) {
        return pieces >= quantityLeft ? priceLeft : Math.min(priceLeft, Math.multiplyExact(price, pieces) / quantity);
    }

    /// Returns what is left of this item after a refund, which may be for other items.
    public RefundableItem after(List<RefundedItem> refund) {
        int pieces = quantityLeft;
        long amount = priceLeft;
        for (RefundedItem refunded : refund) {
            if (refunded.id().equals(id)) {
                pieces -= refunded.quantity();
                amount -= refunded.amount();
            }
        }
        return new RefundableItem(id, name, secondName, quantity, price, Math.max(0, pieces), Math.max(0, amount));
    }
}
