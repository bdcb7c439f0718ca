package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Listing;
import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// The goods that the store supplies for one order line.
///
/// @param line the number of the order line
/// @param sku the ordered SKU, or that of the substitute
/// @param quantity 0 if the line was dropped
/// @param unitPrice what the buyer pays for one piece
/// @param storeUnitPrice what the store charges for one piece
/// @param name the store's name for a substitute
/// @param forAll what the buyer pays for the whole line, if that differs from quantity times unit price
/// @param weightGrams the weight in the bag; null for an item that is sold by the piece
/// @param listing how the store lists the item; null in orders of earlier releases
/// @param taxRate the rate of the tax that the price includes, in percent; null if the item has none
/// @param storePricePerKg null for an item that is sold by the piece, and in orders of earlier releases
public record FilledLine(
        int line,
        LineOutcome outcome,
        String sku,
        int quantity,
        Money unitPrice,
        Money storeUnitPrice,
        @Nullable String name,
        @Nullable Money forAll,
        @Nullable Integer weightGrams,
        @Nullable Listing listing,
        @Nullable String taxRate,
        @Nullable Money storePricePerKg) {

    public enum LineOutcome {
        AS_ORDERED,
        SUBSTITUTED,
        REDUCED,
        DROPPED
    }

    /// The SKU under which the accepting store lists these goods.
    public String storeSku() {
        return listing == null || listing.sku() == null ? sku : listing.sku();
    }

    public Money total() {
        return forAll == null ? unitPrice.times(quantity) : forAll;
    }

    /// The price before any discount.
    Money fullPrice() {
        return unitPrice.times(quantity);
    }

    /// The part of the order's discount that falls on this line.
    public Money discount() {
        return fullPrice().minus(total());
    }

    FilledLine costing(Money total) {
        return new FilledLine(
                line,
                outcome,
                sku,
                quantity,
                unitPrice,
                storeUnitPrice,
                name,
                total,
                weightGrams,
                listing,
                taxRate,
                storePricePerKg);
    }

    public Money storeTotal() {
        return storeUnitPrice.times(quantity);
    }
}
