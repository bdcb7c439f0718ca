package io.yike.benchmarks.store;

import io.yike.payments.Money;
import io.yike.store.assortment.Products;
import io.yike.store.assortment.StoreShelf;
import io.yike.store.ranking.Label;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap;
import io.yike.store.ranking.StoreScope;
import io.yike.store.registering.domain.Store;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The items and labelled queries of the search benchmark. Each product of `products.tsv` occurs once as
/// it is, and then under invented brands until there are enough items. No two items share a SKU or a
/// label.
final class SampleCatalogue {

    static final Coordinate PLACE = new Coordinate(31.2304, 121.4737);
    private static final String BRAND_CHARACTERS = "福康源丰华美佳乐金鑫泰达顺兴旺家园田禾益润宏嘉瑞德祥春山海天味优品星光明悦恒";
    private static final List<String> BRAND_SYLLABLES =
            List.of("ba", "lor", "vin", "ta", "mo", "ris", "del", "no", "fa", "zen", "qui", "sol", "dor", "ka", "pel");
    private static final List<String> SIZES = List.of("250 ml", "500 ml", "1 L", "100 g", "500 g", "1 kg");

    /// A generated item. Its `product` names the row of `products.tsv` from which it was generated.
    record Item(String sku, String name, @Nullable String secondName, String size, String category, String product) {}

    record LabelledQuery(String kind, String text, Set<String> products) {}

    private final List<Item> items = new ArrayList<>();

    /// Creates at least one item per product.
    SampleCatalogue(int size) {
        List<String[]> products = rows("products.tsv");
        Random random = new Random(1);
        for (int number = 0; items.size() < size || number < products.size(); number++) {
            String[] product = products.get(number % products.size());
            boolean branded = number >= products.size();
            boolean chinese = product[0].codePoints().anyMatch(Character::isIdeographic);
            String latinBrand = branded ? latinBrand(random) : "";
            String name = chinese
                    ? (branded ? chineseBrand(random) : "") + product[0]
                    : (product[0] + " " + latinBrand).strip();
            String second = product[1].isEmpty() ? null : (latinBrand + " " + product[1]).strip();
            int firstSize = random.nextInt(SIZES.size());
            for (int i = branded ? 1 + random.nextInt(2) : 1; i > 0; i--) {
                String pack = SIZES.get((firstSize + i) % SIZES.size());
                items.add(new Item(sku(items.size()), name, second, pack, product[2], product[0]));
            }
        }
    }

    static List<LabelledQuery> queries() {
        return rows("queries.tsv").stream()
                .map(row -> new LabelledQuery(row[0], row[1], Set.of(row[2].split("\\|", -1))))
                .toList();
    }

    List<Item> items() {
        return items;
    }

    /// Spreads the items over stores that all serve one place.
    Products inStores(int stores) {
        Random random = new Random(2);
        StoreMap map = new StoreMap();
        List<UUID> ids = new ArrayList<>();
        for (int i = 0; i < stores; i++) {
            Store store = SyntheticCity.openStore(i, PLACE, random);
            map.put(store, 0);
            ids.add(store.id());
        }
        for (Item item : items) {
            Label label = Label.of(
                    item.name(),
                    item.category(),
                    null,
                    List.of(),
                    new Label.Extras(item.secondName(), item.size(), null));
            Money price = new Money(100 + random.nextInt(9_000), "CNY");
            map.put(ids.get(random.nextInt(stores)), item.sku(), new ShelfItem(9, price, null, null, label));
        }
        return new Products(map.near(PLACE, 10_000, StoreScope.PUBLIC).stream()
                .map(nearby -> StoreShelf.of(nearby, true, SyntheticCity.NOW))
                .toList());
    }

    /// Generates an item's SKU. SKUs are scrambled, so that ties in the search do not favour the unbranded
    /// products, which are generated first.
    private static String sku(int number) {
        return "690" + (1_000_000_000L + (number + 1) * 2_654_435_761L % 8_999_999_999L);
    }

    private static String chineseBrand(Random random) {
        StringBuilder brand = new StringBuilder();
        for (int i = 2 + random.nextInt(2); i > 0; i--) {
            brand.append(BRAND_CHARACTERS.charAt(random.nextInt(BRAND_CHARACTERS.length())));
        }
        return brand.toString();
    }

    private static String latinBrand(Random random) {
        StringBuilder brand = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            brand.append(BRAND_SYLLABLES.get(random.nextInt(BRAND_SYLLABLES.size())));
        }
        return Character.toUpperCase(brand.charAt(0)) + brand.substring(1);
    }

    private static List<String[]> rows(String file) {
        try (InputStream in = Objects.requireNonNull(SampleCatalogue.class.getResourceAsStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
