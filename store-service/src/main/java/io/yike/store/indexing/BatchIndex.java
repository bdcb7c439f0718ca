package io.yike.store.indexing;

import io.yike.store.catalogue.Category;
import io.yike.store.ranking.ItemBatch;
import org.jspecify.annotations.Nullable;

/// The product ids and categories of a batch's items, in flat arrays for browsing and search. Reading
/// them from the labels would cost several cache misses per item.
public final class BatchIndex {

    private final long[] productIds;
    private final @Nullable Category[] categories;

    /// The index of the segment that this batch began when it was last searched.
    volatile @Nullable SegmentIndex segment;

    private BatchIndex(ItemBatch batch) {
        productIds = new long[batch.size()];
        categories = new @Nullable Category[batch.size()];
        for (int place = 0; place < batch.size(); place++) {
            String enteredCategory = batch.label(place).category();
            productIds[place] = batch.label(place).name().productId();
            categories[place] = enteredCategory == null ? null : Category.of(enteredCategory);
        }
    }

    public static BatchIndex of(ItemBatch batch) {
        return batch.analysed(BatchIndex.class, BatchIndex::new);
    }

    public long productId(int place) {
        return productIds[place];
    }

    public @Nullable Category category(int place) {
        return categories[place];
    }

    int size() {
        return productIds.length;
    }
}
