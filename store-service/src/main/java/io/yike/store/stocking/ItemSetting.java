package io.yike.store.stocking;

import io.yike.store.stocking.domain.Statement;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a store states about an item.
///
/// @param onSale null leaves it as it is
/// @param counted the stock, including reserved goods; null leaves it as it is
/// @param countedAt null means now
/// @param inOwnUnit whether the price and stock of a weighed item refer to its own unit, as in a store's table,
///     instead of a kilogram and grams, as in the API
/// @param kept null leaves it as it is
public record ItemSetting(
        String sku,
        Statement statement,
        @Nullable Boolean onSale,
        @Nullable BigDecimal counted,
        @Nullable Instant countedAt,
        boolean inOwnUnit,
        @Nullable Boolean kept) {

    public ItemSetting {
        counted = counted == null ? null : counted.stripTrailingZeros();
    }

    /// Creates a setting that does not change whether the item is kept.
    public ItemSetting(
            String sku,
            Statement statement,
            @Nullable Boolean onSale,
            @Nullable BigDecimal counted,
            @Nullable Instant countedAt,
            boolean inOwnUnit) {
        this(sku, statement, onSale, counted, countedAt, inOwnUnit, null);
    }

    /// Creates the setting of a table row with a whole number as its stock.
    public ItemSetting(
            String sku,
            Statement statement,
            @Nullable Boolean onSale,
            @Nullable Integer counted,
            @Nullable Instant countedAt) {
        this(sku, statement, onSale, counted == null ? null : BigDecimal.valueOf(counted), countedAt, true);
    }

    ItemSetting of(String itemSku) {
        return new ItemSetting(itemSku, statement, onSale, counted, countedAt, inOwnUnit, kept);
    }
}
