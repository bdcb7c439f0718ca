package io.yike.store.indexing;

import io.yike.search.SearchText;
import io.yike.search.TextIndex;
import io.yike.store.catalogue.Category;
import io.yike.store.ranking.ItemBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the items of a [Segment] by text, product, category and SKU. It holds no stock or price, so it stays valid
/// until an item is added, removed or relabelled.
final class SegmentIndex {

    /// The low bits of a sorted key, which hold the item's position instead of the end of the key.
    private static final long POSITION_MASK = 0xFFFF;

    private static final int SKU_KEY_LENGTH = 6;
    private static final int BITS_PER_PRODUCT = 16;

    /// The batches that were indexed. A changed label gives its batch a new one.
    final BatchIndex[] batches;

    /// The batch and the place of the item at each position.
    final short[] batchOf;

    final byte[] placeOf;

    final Category[] categories;
    final int[][] positionsByCategory;

    private final long[] byProduct;
    private final long[] bySku;

    /// A bit for the hash of each product. A page asks every segment for each of its products, and most have none.
    private final BitSet productHashes;

    private final int hashMask;
    private volatile @Nullable TextIndex texts;

    SegmentIndex(List<ItemBatch> items, BatchIndex[] batches) {
        this.batches = batches;
        int size = Arrays.stream(batches).mapToInt(BatchIndex::size).sum();
        batchOf = new short[size];
        placeOf = new byte[size];
        byProduct = new long[size];
        bySku = new long[size];
        hashMask = Integer.highestOneBit(Math.max(1, size) * BITS_PER_PRODUCT) - 1;
        productHashes = new BitSet(hashMask + 1);
        Map<String, Category> byId = new HashMap<>();
        Map<String, IntStream.Builder> positions = new HashMap<>();
        int position = 0;
        for (int batch = 0; batch < batches.length; batch++) {
            for (int place = 0; place < batches[batch].size(); place++, position++) {
                batchOf[position] = (short) batch;
                placeOf[position] = (byte) place;
                byProduct[position] = (batches[batch].productId(place) & ~POSITION_MASK) | position;
                productHashes.set(Long.hashCode(batches[batch].productId(place)) & hashMask);
                bySku[position] = skuKey(items.get(batch).sku(place), 0) | position;
                Category category = batches[batch].category(place);
                if (category != null) {
                    byId.putIfAbsent(category.id(), category);
                    positions
                            .computeIfAbsent(category.id(), _ -> IntStream.builder())
                            .add(position);
                }
            }
        }
        categories = byId.values().stream().sorted(Category.SHOP_ORDER).toArray(Category[]::new);
        positionsByCategory = Arrays.stream(categories)
                .map(category -> Objects.requireNonNull(positions.get(category.id()))
                        .build()
                        .toArray())
                .toArray(int[][]::new);
        Arrays.sort(byProduct);
        Arrays.sort(bySku);
    }

    /// Packs the first characters of an ASCII text in lower case, and pads a shorter text with the given byte.
    private static long skuKey(String sku, int padding) {
        long key = 0;
        for (int i = 0; i < SKU_KEY_LENGTH; i++) {
            key = (key << Byte.SIZE) | (i < sku.length() ? Character.toLowerCase(sku.charAt(i)) & 0x7F : padding);
        }
        return key << Short.SIZE;
    }

    /// Visits the positions of the product's items, and rarely of others.
    void forProduct(long productId, IntConsumer action) {
        if (productHashes.get(Long.hashCode(productId) & hashMask)) {
            forRange(byProduct, productId & ~POSITION_MASK, productId | POSITION_MASK, action);
        }
    }

    /// Visits the positions of the items whose SKU begins like the prefix in its first characters, ignoring case.
    void forSkuPrefix(String prefix, IntConsumer action) {
        forRange(bySku, skuKey(prefix, 0), skuKey(prefix, 0x7F) | POSITION_MASK, action);
    }

    private static void forRange(long[] sorted, long lowest, long highest, IntConsumer action) {
        int found = Arrays.binarySearch(sorted, lowest);
        for (int at = found < 0 ? -found - 1 : found; at < sorted.length && sorted[at] <= highest; at++) {
            action.accept((int) (sorted[at] & POSITION_MASK));
        }
    }

    /// Returns the full-text index. The first search builds it, because browsing does not need it.
    TextIndex texts(List<ItemBatch> items) {
        TextIndex cached = texts;
        if (cached == null) {
            List<SearchText> all = new ArrayList<>(batchOf.length);
            for (ItemBatch batch : items) {
                for (int place = 0; place < batch.size(); place++) {
                    all.add(ItemSearch.textOf(batch.label(place)));
                }
            }
            cached = new TextIndex(all);
            texts = cached;
        }
        return cached;
    }
}
