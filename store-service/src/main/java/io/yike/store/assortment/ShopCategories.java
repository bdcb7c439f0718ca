package io.yike.store.assortment;

import io.yike.store.assortment.Products.CountedCategory;
import io.yike.store.catalogue.Category;
import io.yike.store.indexing.Segment;
import io.yike.store.ranking.ShelfItem;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the categories that a shop lists. If there are too many, the smallest of the stores' own are left out.
final class ShopCategories {

    /// The most categories on a store's own page.
    private static final int MAX_OF_STORE = 200;

    /// A neighbourhood lists the standard categories and this many others, or more if that leaves a short list.
    private static final int OTHERS_NEARBY = 4;

    private static final int SHORT_LIST = 16;

    private ShopCategories() {}

    static List<CountedCategory> of(List<StoreShelf> shelves, boolean isStorePage) {
        class Tally {
            int items;

            @Nullable Category visible;
        }
        Map<String, Tally> tallies = new HashMap<>();
        for (Segment<StoreShelf> segment : Segment.of(shelves, StoreShelf::indexedStore)) {
            segment.forEachCategory((category, positions) -> {
                Tally tally = tallies.computeIfAbsent(category.id(), _ -> new Tally());
                tally.items += positions.length;
                for (int i = 0; tally.visible == null && i < positions.length; i++) {
                    ShelfItem item = segment.batch(positions[i]).item(segment.place(positions[i]));
                    if (segment.store().availability(item) != null) {
                        tally.visible = category;
                    }
                }
            });
        }
        Comparator<CountedCategory> shopOrder = Comparator.comparing(CountedCategory::category, Category.SHOP_ORDER);
        long standard = tallies.values().stream()
                .filter(tally -> tally.visible != null && tally.visible.isStandard())
                .count();
        return tallies.values().stream()
                .flatMap(tally -> Stream.ofNullable(tally.visible)
                        .filter(Category::isReadable)
                        .map(category -> new CountedCategory(category, tally.items)))
                .sorted(Comparator.comparing(
                                (CountedCategory counted) -> !counted.category().isStandard())
                        .thenComparingInt(counted -> -counted.itemCount())
                        .thenComparing(shopOrder))
                .limit(isStorePage ? MAX_OF_STORE : Math.max(SHORT_LIST, standard + OTHERS_NEARBY))
                .sorted(shopOrder)
                .toList();
    }
}
