package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What a store says when it takes an order.
///
/// @param storeTotal what the store gets for its goods
/// @param readyAt when it expects to have packed them
/// @param promiseAt when they are promised to be there
/// @param load null where nothing is known of it
/// @param changedAt when it took something out again or replaced it; null when it takes the order
/// @param number the order's short number; null if the store gave none
/// @param ageRestricted whether the order has alcohol or tobacco
/// @param unattended whether the store is a vending machine or a micro-market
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
        boolean unattended) {

    public StoreAnswer {
        lines = List.copyOf(lines);
    }

    /// Creates the answer of a store with staff.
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
                false);
    }

    /// What the store puts into the bag for one line.
    ///
    /// @param line number of the order's line
    /// @param sku what is in the bag
    /// @param name as the store calls it, if it says so
    /// @param weightGrams the weight in the bag; null for an item that is sold by the piece
    public record Line(
            int line,
            String sku,
            int quantity,
            Filled.How outcome,
            Money storeUnitPrice,
            @Nullable String name,
            @Nullable Integer weightGrams) {

        public Line(int line, String sku, int quantity, Filled.How outcome, Money storeUnitPrice) {
            this(line, sku, quantity, outcome, storeUnitPrice, null, null);
        }
    }
}
