package io.yike.store.inventory;

import io.yike.store.inventory.domain.Counting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.StockSource;
import io.yike.store.registering.domain.Licence;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A store's update to one item.
///
/// @param statement the changes to the item's description
/// @param onSale whether the item is on sale; null for no change
/// @param counted the stock, including reserved goods; null for no change
/// @param countedAt the time of the count; null for now
/// @param inOwnUnit whether the price and stock of a weighed item refer to its own unit, as in a store's table,
///     instead of a kilogram and grams, as in the API
/// @param kept whether only rounds and programmes sell the item; null for no change
/// @param counting whether the stock is counted; an item that ends up uncounted ignores `counted`
/// @param source where `counted` and the other values come from
/// @param remarks a table's descriptions and tags that are not stored; only [ItemScreening] reads them
public record ItemSetting(
        String sku,
        DescriptionUpdate statement,
        @Nullable Boolean onSale,
        @Nullable BigDecimal counted,
        @Nullable Instant countedAt,
        boolean inOwnUnit,
        @Nullable Boolean kept,
        Counting counting,
        StockSource source,
        Identity identity,
        String remarks) {

    /// How the SKU names the item.
    public enum Identity {
        /// It is an item's SKU or else one of its barcodes, ignoring leading zeros.
        ANY_CODE,

        /// It names only the item with exactly this SKU.
        OWN_NUMBER,

        /// Like [#OWN_NUMBER], but the stored item looks like other goods. Its restrictions and stock are kept, in case
        /// it was only renamed.
        PROBABLY_OTHER_GOODS,

        /// Like [#OWN_NUMBER], but the stored item is other goods, of which nothing is kept.
        OTHER_GOODS
    }

    public ItemSetting {
        counted = counted == null ? null : counted.stripTrailingZeros();
    }

    /// Creates an update that does not change whether the item is sold only in rounds and programmes.
    public ItemSetting(
            String sku,
            DescriptionUpdate statement,
            @Nullable Boolean onSale,
            @Nullable BigDecimal counted,
            @Nullable Instant countedAt,
            boolean inOwnUnit) {
        this(
                sku,
                statement,
                onSale,
                counted,
                countedAt,
                inOwnUnit,
                null,
                Counting.UNSTATED,
                StockSource.UNSTATED,
                Identity.ANY_CODE,
                "");
    }

    /// Creates the update for a row of an import table whose stock is a whole number.
    public ItemSetting(
            String sku,
            DescriptionUpdate statement,
            @Nullable Boolean onSale,
            @Nullable Integer counted,
            @Nullable Instant countedAt) {
        this(sku, statement, onSale, counted == null ? null : BigDecimal.valueOf(counted), countedAt, true);
    }

    public ItemSetting withSource(StockSource stated) {
        return new ItemSetting(
                sku, statement, onSale, counted, countedAt, inOwnUnit, kept, counting, stated, identity, remarks);
    }

    boolean isFromTill() {
        return source.isTill();
    }

    ItemSetting asCountMadeNow() {
        return new ItemSetting(
                sku, statement, onSale, counted, null, inOwnUnit, kept, counting, StockSource.SHELF, identity, remarks);
    }

    ItemSetting withoutFigure() {
        return new ItemSetting(
                sku, statement, onSale, null, null, inOwnUnit, kept, counting, source, identity, remarks);
    }

    public ItemSetting withCounting(Counting stated) {
        return new ItemSetting(
                sku, statement, onSale, counted, countedAt, inOwnUnit, kept, stated, source, identity, remarks);
    }

    public ItemSetting withReviewedLicence(@Nullable Licence licence) {
        return withStatement(statement.withLicence(new DescriptionUpdate.Stated<>(licence, true)));
    }

    public ItemSetting withStatement(DescriptionUpdate changed) {
        return new ItemSetting(
                sku, changed, onSale, counted, countedAt, inOwnUnit, kept, counting, source, identity, remarks);
    }

    public ItemSetting identifiedAs(String itemSku, Identity how) {
        return new ItemSetting(
                itemSku, statement, onSale, counted, countedAt, inOwnUnit, kept, counting, source, how, remarks);
    }

    /// Returns an update that leaves these fields unchanged.
    public ItemSetting without(Set<String> fields) {
        return new ItemSetting(
                sku,
                statement.without(fields),
                fields.contains("onSale") ? null : onSale,
                counted,
                countedAt,
                inOwnUnit,
                kept,
                counting,
                source,
                identity,
                remarks);
    }

    public ItemSetting withRemarks(String text) {
        return new ItemSetting(
                sku, statement, onSale, counted, countedAt, inOwnUnit, kept, counting, source, identity, text);
    }

    /// Whether the update puts other goods in the item's place. An earlier update of the batch may have done that.
    boolean replaces(Item item) {
        return (identity == Identity.OTHER_GOODS || identity == Identity.PROBABLY_OTHER_GOODS)
                && !item.description().name().equals(statement.name());
    }
}
