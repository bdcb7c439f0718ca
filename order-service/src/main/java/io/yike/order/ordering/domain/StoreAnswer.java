package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Listing;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store's report of the goods that it supplies for an order.
///
/// @param storeTotal what the store gets for its goods
/// @param readyAt when the store expects to have packed them
/// @param promiseAt the promised arrival time
/// @param load the weight and volume of the bag; null if unknown
/// @param changedAt when the store removed or replaced goods; null in the first acceptance
/// @param number the order's short number; null if the store gave none
/// @param ageRestricted whether the order has alcohol or tobacco
/// @param unattended whether the store is a vending machine or a micro-market
/// @param ownDelivery null if only couriers deliver
/// @param automatic whether the store accepted an offer without a person
public record StoreAnswer(
        UUID storeId,
        @Nullable String storeName,
        Coordinate storePoint,
        List<Line> lines,
        Money storeTotal,
        Instant readyAt,
        Instant promiseAt,
        Instant acceptedAt,
        @Nullable BagLoad load,
        @Nullable Instant changedAt,
        @Nullable Integer number,
        boolean ageRestricted,
        boolean unattended,
        @Nullable OwnDelivery ownDelivery,
        @Nullable String storeSecondName,
        boolean automatic) {

    public StoreAnswer {
        lines = List.copyOf(lines);
    }

    /// Creates the answer of a store with staff that does not deliver.
    public StoreAnswer(
            UUID storeId,
            @Nullable String storeName,
            Coordinate storePoint,
            List<Line> lines,
            Money storeTotal,
            Instant readyAt,
            Instant promiseAt,
            Instant acceptedAt,
            @Nullable BagLoad load,
            @Nullable Instant changedAt,
            @Nullable Integer number,
            boolean ageRestricted) {
        this(
                storeId,
                storeName,
                storePoint,
                lines,
                storeTotal,
                readyAt,
                promiseAt,
                acceptedAt,
                load,
                changedAt,
                number,
                ageRestricted,
                false,
                null,
                null,
                false);
    }

    /// The goods that the store supplies for one order line.
    ///
    /// @param line the number of the order line
    /// @param sku the SKU in the bag
    /// @param taxRate the rate of the tax that the price includes, in percent; null if the item has none
    /// @param weightGrams the weight in the bag; null for an item that is sold by the piece
    /// @param pricePerKg the store's price; null for an item that is sold by the piece
    public record Line(
            int line,
            String sku,
            int quantity,
            FilledLine.LineOutcome outcome,
            Money storeUnitPrice,
            Listing listing,
            @Nullable String taxRate,
            @Nullable Integer weightGrams,
            @Nullable Money pricePerKg) {

        public Line(int line, String sku, int quantity, FilledLine.LineOutcome outcome, Money storeUnitPrice) {
            this(line, sku, quantity, outcome, storeUnitPrice, Listing.NONE, null, null, null);
        }
    }
}
