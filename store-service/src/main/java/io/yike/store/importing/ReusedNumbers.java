package io.yike.store.importing;

import io.yike.payments.Money;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.WeightUnit;
import io.yike.store.ranking.Codes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// Finds the rows of a file whose item number the store has used for other goods until now.
///
/// An item starts again if it gets an unrelated name, and also another barcode, twice or half the price, or its old
/// name goes to another number. With weaker evidence it may only be renamed, so it keeps its licence, category and
/// stock.
final class ReusedNumbers {

    /// A price that changes by this factor is not that of the same goods.
    private static final int OTHER_PRICE_FACTOR = 2;

    private static final int SHORTEST_BARCODE_AS_SKU = 12;

    private ReusedNumbers() {}

    /// Returns the rows, with the [Identity] of those that bring other goods.
    ///
    /// @param names the stored name of each of the rows' SKUs that the store has
    static List<ItemSetting> mark(UUID storeId, List<ItemSetting> rows, Map<String, String> names, Items items) {
        Set<String> renamed = new HashSet<>();
        // The names that numbers get in this batch, and did not have before.
        Map<String, String> skuByNewName = new HashMap<>();
        for (ItemSetting row : names.isEmpty() ? List.<ItemSetting>of() : rows) {
            String stored = names.get(row.sku());
            String name = GoodsNames.of(row);
            if (name != null && !name.equals(stored)) {
                skuByNewName.put(name, row.sku());
                if (stored != null) {
                    renamed.add(row.sku());
                }
            }
        }
        if (renamed.isEmpty()) {
            return rows;
        }
        Map<String, Item> stored = items.read(storeId, renamed);
        return rows.stream()
                .map(row -> {
                    Item item = stored.get(row.sku());
                    if (item == null) {
                        return row;
                    }
                    Identity identity = identity(row, item, skuByNewName.containsKey(item.name()));
                    if (identity != row.identity() && item.stock().reserved() > 0) {
                        // This refuses the row.
                        identity = Identity.OTHER_GOODS;
                    }
                    return row.identifiedAs(row.sku(), identity);
                })
                .toList();
    }

    /// Tells other goods from renamed ones. A new name alone never decides, because it may be a translation.
    ///
    /// @param hasMoved whether another number gets the item's name
    private static Identity identity(ItemSetting row, Item item, boolean hasMoved) {
        String name = GoodsNames.of(row);
        Money price = row.statement().price();
        List<String> barcodes =
                row.statement().statedBarcodes().stream().filter(Codes::isCode).toList();
        boolean hasSameBarcode = barcodes.stream().anyMatch(code -> item.hasCode(code) && !Codes.isShort(code))
                || (row.sku().length() >= SHORTEST_BARCODE_AS_SKU && Codes.hasCheckDigit(row.sku()));
        // A sale at the counter creates an item that is named after its number.
        boolean isDescribed = !item.name().equals(item.sku());
        if (name == null || !isDescribed || hasSameBarcode || GoodsNames.isSame(row, item)) {
            return row.identity();
        }
        boolean hasOtherBarcode = !barcodes.isEmpty()
                && !item.description().barcodes().isEmpty()
                && barcodes.stream().noneMatch(item::hasCode);
        if (price == null) {
            return hasOtherBarcode && GoodsNames.areUnrelated(name, item.name())
                    ? Identity.PROBABLY_OTHER_GOODS
                    : row.identity();
        }
        int unitGrams = row.statement().unitGramsAfter(item.description());
        long after = (unitGrams > 0 ? new WeightUnit(unitGrams).toPricePerKg(price) : price).amount();
        long before = item.regularPrice().amount();
        if (!GoodsNames.areUnrelated(name, item.name())) {
            return hasMoved || (hasOtherBarcode && after != before) ? Identity.PROBABLY_OTHER_GOODS : row.identity();
        }
        boolean hasOtherPrice =
                Math.min(before, after) > 0 && Math.max(before, after) >= OTHER_PRICE_FACTOR * Math.min(before, after);
        if (hasMoved || hasOtherBarcode || hasOtherPrice) {
            return Identity.OTHER_GOODS;
        }
        return after == before ? row.identity() : Identity.PROBABLY_OTHER_GOODS;
    }
}
