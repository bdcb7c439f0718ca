package io.yike.store.indexing;

import io.yike.search.TextIndex;
import io.yike.store.catalogue.Category;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.ItemBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/// Consecutive batches of one store's items, with their current stock and prices, and their cached index. Most stores
/// are one segment. The limit on its size bounds the work of indexing it again after a change.
public final class Segment<S> {

    /// A batch has at most 64 items.
    private static final int MAX_BATCHES = TextIndex.MAX_TEXTS / 64;

    private final S store;
    private final List<ItemBatch> batches;
    private final SegmentIndex index;

    private Segment(S store, List<ItemBatch> batches) {
        this.store = store;
        this.batches = batches;
        BatchIndex[] current = new BatchIndex[batches.size()];
        Arrays.setAll(current, batch -> BatchIndex.of(batches.get(batch)));
        SegmentIndex cached = current[0].segment;
        if (cached == null || !Arrays.equals(cached.batches, current)) {
            // An outdated index must not stay reachable from a batch that no longer begins a segment.
            Arrays.stream(current).forEach(batch -> batch.segment = null);
            cached = new SegmentIndex(batches, current);
            current[0].segment = cached;
        }
        index = cached;
    }

    /// Reads the stores' items as they are now.
    public static <S> List<Segment<S>> of(List<S> stores, Function<S, IndexedStore> toIndexedStore) {
        List<Segment<S>> segments = new ArrayList<>();
        for (S store : stores) {
            List<ItemBatch> batches = new ArrayList<>();
            toIndexedStore.apply(store).forEachBatch(batches::add);
            for (int from = 0; from < batches.size(); from += MAX_BATCHES) {
                segments.add(new Segment<>(store, batches.subList(from, Math.min(batches.size(), from + MAX_BATCHES))));
            }
        }
        return segments;
    }

    public S store() {
        return store;
    }

    /// Visits the batch and place of each item of the product.
    public void forProduct(long productId, ObjIntConsumer<ItemBatch> action) {
        index.forProduct(productId, position -> {
            if (index.batches[index.batchOf[position]].productId(place(position)) == productId) {
                action.accept(batch(position), place(position));
            }
        });
    }

    /// Visits each category, in display order, with the positions of its items, which the action must not change.
    public void forEachCategory(BiConsumer<Category, int[]> action) {
        for (int i = 0; i < index.categories.length; i++) {
            action.accept(index.categories[i], index.positionsByCategory[i]);
        }
    }

    void forSkuPrefix(String prefix, IntConsumer action) {
        index.forSkuPrefix(prefix, action);
    }

    public ItemBatch batch(int position) {
        return batches.get(index.batchOf[position]);
    }

    public int place(int position) {
        return index.placeOf[position];
    }

    TextIndex texts() {
        return index.texts(batches);
    }
}
