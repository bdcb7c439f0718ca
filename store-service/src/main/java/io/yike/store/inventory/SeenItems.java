package io.yike.store.inventory;

import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Goods;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.ShelfItem;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Looks up the items that buyers saw at a store.
@Component
public class SeenItems {

    private final StoreIndex index;
    private final Items items;

    SeenItems(StoreIndex index, Items items) {
        this.index = index;
        this.items = items;
    }

    /// Returns the goods that a line means, or null if its code decides at each store: the line names no store, or its
    /// code is an item's barcode there and no SKU.
    public @Nullable Goods goodsOf(@Nullable UUID storeId, String sku) {
        if (storeId == null) {
            return null;
        }
        IndexedStore store = index.map().find(storeId).orElse(null);
        if (store == null || store.find(sku) == null) {
            // The buyer may have seen the item on an instance whose index is ahead.
            return items.find(storeId, sku).map(Item::goods).orElseGet(() -> Goods.unknown(sku));
        }
        ShelfItem item = store.shelf().get(sku);
        return item == null ? null : item.label().goods(sku);
    }

    public @Nullable ShelfItem find(@Nullable UUID storeId, String sku) {
        return storeId == null
                ? null
                : index.map().find(storeId).map(store -> store.find(sku)).orElse(null);
    }
}
