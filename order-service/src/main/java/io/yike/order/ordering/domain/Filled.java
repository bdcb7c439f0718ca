package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// What the store put into the bag for one line.
///
/// @param line number of the order's line
/// @param sku the line's, or the substitute's
/// @param quantity 0 if dropped
/// @param unitPrice what the buyer pays for one
/// @param storeUnitPrice what the store asks for one
/// @param name of a substitute, as the store calls it
/// @param forAll what the buyer pays for all pieces together, where that is not so many times one
/// @param weightGrams the weight in the bag; null for an item that is sold by the piece
public record Filled(
        int line,
        How outcome,
        String sku,
        int quantity,
        Money unitPrice,
        Money storeUnitPrice,
        @Nullable String name,
        @Nullable Money forAll,
        @Nullable Integer weightGrams) {

    public enum How {
        AS_ORDERED,
        SUBSTITUTED,
        REDUCED,
        DROPPED
    }

    public Money total() {
        return forAll == null ? unitPrice.times(quantity) : forAll;
    }

    /// The part of the order's discount that falls on this line.
    public Money discount() {
        return unitPrice.times(quantity).minus(total());
    }

    Filled costing(Money total) {
        return new Filled(line, outcome, sku, quantity, unitPrice, storeUnitPrice, name, total, weightGrams);
    }

    public Money storeTotal() {
        return storeUnitPrice.times(quantity);
    }
}
