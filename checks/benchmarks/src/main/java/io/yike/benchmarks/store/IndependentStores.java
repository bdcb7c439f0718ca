package io.yike.benchmarks.store;

import io.yike.payments.Money;
import io.yike.store.assortment.ItemKey;
import io.yike.store.assortment.Products;
import io.yike.store.assortment.StoreShelf;
import io.yike.store.ranking.Codes;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap;
import io.yike.store.ranking.StoreScope;
import io.yike.store.registering.domain.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/// Stores that all number their items from 80000001. Half of each store's items have barcodes from a common pool, in
/// the store's own wording. The other half are its own goods.
final class IndependentStores {

    static final int STORES = 60;

    private IndependentStores() {}

    /// The items, and the 100 best sellers of each of the first five stores, as the service reads them.
    record Shop(Products products, Map<ItemKey, Integer> orderCounts) {}

    static Shop create(int itemsPerStore) {
        Random random = new Random(3);
        List<SampleCatalogue.Item> catalogue = new SampleCatalogue(itemsPerStore * (STORES / 2 + 2)).items();
        List<Integer> pool =
                new ArrayList<>(IntStream.range(0, itemsPerStore).boxed().toList());
        int nextOwn = pool.size();
        StoreMap map = new StoreMap();
        for (int number = 0; number < STORES; number++) {
            Store store = SyntheticCity.openStore(number, SampleCatalogue.PLACE, random);
            map.put(store, 0);
            Collections.shuffle(pool, random);
            for (int i = 0; i < itemsPerStore; i++) {
                boolean isShared = i % 2 == 0;
                SampleCatalogue.Item item = catalogue.get((isShared ? pool.get(i) : nextOwn++) % catalogue.size());
                Label label = Label.of(
                        List.of("", "正品", "新").get(number % 3) + item.name(),
                        isShared ? item.category() : "货架" + random.nextInt(500),
                        null,
                        isShared ? List.of(barcode(pool.get(i))) : List.of(),
                        new Label.Extras(item.secondName(), item.size(), null));
                Money price = new Money(100 + random.nextInt(9_000), "CNY");
                map.put(store.id(), sku(i), new ShelfItem(random.nextInt(10), price, null, null, label));
            }
        }
        List<StoreShelf> shelves = map.near(SampleCatalogue.PLACE, 10_000, StoreScope.PUBLIC).stream()
                .map(nearby -> StoreShelf.of(nearby, true, SyntheticCity.NOW))
                .toList();
        Map<ItemKey, Integer> orderCounts = new HashMap<>();
        for (StoreShelf shelf : shelves.subList(0, 5)) {
            random.ints(100, 0, itemsPerStore)
                    .forEach(i -> orderCounts.put(
                            new ItemKey(shelf.nearby().indexedStore().store().id(), sku(i)), 1 + i % 20));
        }
        return new Shop(new Products(shelves).withEverySpecial(), orderCounts);
    }

    private static String sku(int position) {
        return Integer.toString(80_000_001 + position);
    }

    private static String barcode(int number) {
        return IntStream.range(0, 10)
                .mapToObj(digit -> Long.toString((690_000_000_000L + number) * 10 + digit))
                .filter(Codes::hasCheckDigit)
                .findFirst()
                .orElseThrow();
    }
}
