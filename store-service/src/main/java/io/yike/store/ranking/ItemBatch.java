package io.yike.store.ranking;

import java.util.function.Function;

/// Up to 64 items of a store, as they were when the batch was read.
public interface ItemBatch {

    int size();

    String sku(int place);

    /// A small number that stands for the SKU in all stores of one [StoreMap].
    int article(int place);

    Label label(int place);

    ShelfItem item(int place);

    /// Whether the item has a [Reduction]. This does not unpack the item.
    boolean isReduced(int place);

    /// Returns the cached result of a search analysis of the batch's SKUs and labels, and computes it if needed.
    /// Stock and price changes keep it; memory pressure may drop it.
    <T> T analysed(Class<T> type, Function<ItemBatch, T> analysis);
}
