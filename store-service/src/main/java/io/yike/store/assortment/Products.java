package io.yike.store.assortment;

import io.yike.search.Hit;
import io.yike.search.Results;
import io.yike.store.assortment.StoreShelf.Availability;
import io.yike.store.catalogue.Category;
import io.yike.store.indexing.BatchIndex;
import io.yike.store.indexing.ItemSearch;
import io.yike.store.indexing.Segment;
import io.yike.store.ranking.Goods;
import io.yike.store.ranking.ItemBatch;
import io.yike.store.ranking.ShelfItem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The products of the stores that serve a place, each with its sizes. The same goods appear once, and rank as the
/// best of their items, so any store's wording and category finds them.
public final class Products {

    private static final int MAX_SIZES = 50;

    private static final double RANKS_PER_POINT = 1e6;

    /// The ranks that a tier of search hits takes. Scores are below 10.
    private static final long RANKS_PER_TIER = 10_000_000;

    /// A search scores this many of the most promising products exactly, and more only for later pages.
    private static final Results.Tiers<Size> TIERS = new Results.Tiers<>(150, Size::productId);

    /// The factor on a sold-out item's search score, which ranks it below a nearly as good match that is in stock.
    private static final double SOLD_OUT_FACTOR = 0.8;

    private static final Comparator<Size> CHEAPEST_FIRST =
            Comparator.<Size>comparingLong(size -> size.item().price().amount()).thenComparing(Size::sku);

    private final List<StoreShelf> shelves;
    private final boolean onlySpecials;
    private final boolean everySpecial;

    /// Creates the product list from the stores' items. The store that can supply soonest must come first.
    public Products(List<StoreShelf> shelves) {
        this(shelves, false, false);
    }

    private Products(List<StoreShelf> shelves, boolean onlySpecials, boolean everySpecial) {
        this.shelves = shelves;
        this.onlySpecials = onlySpecials;
        this.everySpecial = everySpecial;
    }

    /// Returns the same products with only their sizes that are advertised as specials.
    public Products specials() {
        return new Products(shelves, true, everySpecial);
    }

    /// Returns the same products for a buyer who orders a special from the store that offers it.
    public Products withEverySpecial() {
        return new Products(shelves, onlySpecials, true);
    }

    /// One size of a product: an item at one store.
    public record Size(String sku, ShelfItem item, long productId, StoreShelf shelf, Availability availability) {

        ItemKey key() {
            return new ItemKey(shelf.store().id(), sku);
        }

        Goods goods() {
            return shelf.indexedStore().goodsOf(sku, item);
        }

        boolean isAt(StoreShelf other) {
            return shelf.store().id().equals(other.store().id());
        }

        /// Whether it may be advertised as a special.
        boolean isSpecial() {
            return item.reduction() != null && availability != Availability.SOLD_OUT && !isAgeRestricted();
        }

        boolean isAgeRestricted() {
            return item.restriction().isAgeRestricted();
        }
    }

    /// A product: the items whose names differ only in the size.
    ///
    /// @param sizes the items, cheapest first; never empty
    /// @param matched the items that match the query best; empty without a query
    /// @param bestSeller whether it is listed first because it was bought
    /// @param specialsElsewhere for each size, the same goods at another store's lower special price
    public record Product(
            long id,
            List<Size> sizes,
            Set<ItemKey> matched,
            boolean bestSeller,
            Map<ItemKey, Size> specialsElsewhere) {}

    /// The part of the results that is requested.
    ///
    /// @param categoryId null for all
    public record Slice(@Nullable String categoryId, int offset, int limit) {}

    public record Page(List<Product> products, boolean more, boolean approximate) {}

    /// The position that a size gives its product in the results, sorted by rank, group, availability and SKU.
    ///
    /// @param productId that of the item which is shown for the size
    private record SortKey(long rank, String group, Size size, long productId) implements Comparable<SortKey> {

        @Override
        public int compareTo(SortKey other) {
            int order = compareSizes(other);
            return order != 0 ? order : Long.compare(productId, other.productId);
        }

        /// Whether it follows the other key whatever its product is.
        boolean isAfter(SortKey other) {
            return compareSizes(other) > 0;
        }

        private int compareSizes(SortKey other) {
            int order = Long.compare(rank, other.rank);
            order = order != 0 ? order : group.compareTo(other.group);
            order = order != 0 ? order : size.availability().compareTo(other.size.availability());
            return order != 0 ? order : size.sku().compareTo(other.size.sku());
        }
    }

    /// Returns a page of products, sorted by category.
    public Page browse(Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        for (Segment<StoreShelf> segment : first.segments) {
            segment.forEachCategory((category, positions) -> {
                for (int i = 0; i < positions.length && isIn(slice, category) && first.admits(category); i++) {
                    ItemBatch batch = segment.batch(positions[i]);
                    int place = segment.place(positions[i]);
                    Size size = size(segment.store(), batch, place);
                    if (size != null) {
                        first.offer(category.order(), category.id(), size);
                    }
                }
            });
        }
        if (slice.categoryId() == null && !first.isFull()) {
            scan((index, place) -> index.category(place) == null, size -> first.offer(Long.MAX_VALUE, "", size));
        }
        return first.page();
    }

    /// Lists the best sellers first. The others follow in a fixed order that mixes the categories, and sold-out
    /// and age-restricted products come last.
    ///
    /// @param orderCounts the number of recent orders of each item
    public Page popular(Map<ItemKey, Integer> orderCounts, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        BiConsumer<Size, Long> offer = (size, rank) -> first.offer(
                size.availability() == Availability.SOLD_OUT || size.isAgeRestricted() ? Long.MAX_VALUE : rank,
                "",
                size);
        Map<UUID, StoreShelf> byStore = new HashMap<>();
        shelves.forEach(shelf -> byStore.put(shelf.store().id(), shelf));
        Map<ItemKey, Integer> sums = new HashMap<>();
        orderCounts.forEach((key, orders) -> {
            Size size = ShownItems.itemAt(key.sku(), Objects.requireNonNull(byStore.get(key.storeId())));
            if (size != null && isListed(size) && isIn(slice, size)) {
                Size shown = first.shownFor(size);
                first.bought.add(shown.productId());
                offer.accept(shown, (long) -Objects.requireNonNull(sums.merge(shown.key(), orders, Integer::sum)));
            }
        });
        // The best sellers may have filled the page.
        if (first.admits(0)) {
            scan(
                    (index, place) ->
                            isIn(slice, index.category(place)) && first.admits(shuffledRank(index.productId(place))),
                    size -> offer.accept(size, shuffledRank(size.productId())));
        }
        return first.page();
    }

    /// Lists the products that have these SKUs or barcodes, in the order of the list.
    public Page withSkus(List<String> skus, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        for (int i = 0; i < skus.size(); i++) {
            String code = skus.get(i);
            Set<ItemKey> goods = new HashSet<>();
            List<Size> sizes = shelves.stream()
                    .flatMap(shelf -> Stream.ofNullable(
                            ShownItems.itemAt(shelf.indexedStore().skuOf(code), shelf)))
                    .filter(size -> isListed(size) && isIn(slice, size))
                    .sorted(Comparator.comparing((Size size) -> !size.sku().equals(code))
                            .thenComparing(Size::availability))
                    .toList();
            for (Size size : sizes) {
                if (goods.add(first.shownFor(size).key())) {
                    first.request(i, size);
                }
            }
        }
        return first.page();
    }

    /// Lists the products of these items, in their order.
    Page withItems(Collection<Size> items, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        int rank = 0;
        for (Size size : items) {
            if (isListed(size) && isIn(slice, size)) {
                first.request(rank++, size);
            }
        }
        return first.page();
    }

    public Page search(String query, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        ItemSearch<Size> search = ItemSearch.start(
                query,
                first.segments,
                StoreShelf::indexedStore,
                (shelf, batch, place) ->
                        isIn(slice, BatchIndex.of(batch).category(place)) ? size(shelf, batch, place) : null,
                TIERS);
        Map<ItemKey, Double> scores = new HashMap<>();
        boolean approximate = false;
        for (long tier = 0; !first.isFull(); tier++) {
            List<Hit<Size>> hits = search.nextTier();
            if (hits.isEmpty()) {
                break;
            }
            for (Hit<Size> hit : hits) {
                // A guess at what the buyer meant is a suggestion, which age-restricted goods must never be.
                if (hit.approximate() && hit.value().isAgeRestricted()) {
                    continue;
                }
                double factor = hit.value().availability() == Availability.SOLD_OUT ? SOLD_OUT_FACTOR : 1;
                long rank = tier * RANKS_PER_TIER - (long) (hit.score() * factor * RANKS_PER_POINT);
                Size shown = first.admits(rank) ? first.shownFor(hit.value()) : hit.value();
                first.offer(rank, "", shown);
                scores.merge(shown.key(), hit.score(), Math::max);
                approximate |= hit.approximate();
            }
        }
        // A product's other sizes may be in a tier that was not read.
        ToDoubleFunction<Size> score = size -> {
            Double known = scores.get(size.key());
            return known != null ? known : search.score(size.item().label());
        };
        return new Page(first.products(score), first.isFull(), approximate);
    }

    /// A category with its size.
    ///
    /// @param itemCount includes the items that buyers cannot see, because reading each item would be slow
    public record CountedCategory(Category category, int itemCount) {}

    /// Returns the categories that have a product and a name, in display order.
    ///
    /// @param isStorePage whether the buyer has chosen the store, and so gets its many categories
    public List<CountedCategory> categories(boolean isStorePage) {
        return ShopCategories.of(shelves, isStorePage);
    }

    public boolean hasSpecials() {
        List<Size> found = new ArrayList<>();
        specials().scan((_, _) -> found.isEmpty(), found::add);
        return !found.isEmpty();
    }

    private interface ItemTest {
        boolean passes(BatchIndex index, int place);
    }

    /// Visits the items that pass the test and that buyers may see.
    private void scan(ItemTest test, Consumer<Size> action) {
        for (StoreShelf shelf : shelves) {
            if (onlySpecials && !shelf.indexedStore().hasReductions()) {
                continue;
            }
            shelf.indexedStore().forEachBatch(batch -> {
                BatchIndex index = BatchIndex.of(batch);
                for (int place = 0; place < batch.size(); place++) {
                    Size size = test.passes(index, place) ? size(shelf, batch, place) : null;
                    if (size != null) {
                        action.accept(size);
                    }
                }
            });
        }
    }

    /// An order that names no store goes to the one that can supply the goods soonest, so another store's special price
    /// is listed only for a buyer who will name that store.
    private boolean isListed(Size size) {
        return !onlySpecials || (size.isSpecial() && (everySpecial || new ShownItems(shelves).isShown(size)));
    }

    private static long shuffledRank(long productId) {
        return productId >>> 2;
    }

    private static boolean isIn(Slice slice, Size size) {
        String enteredCategory = size.item().label().category();
        return isIn(slice, enteredCategory == null ? null : Category.of(enteredCategory));
    }

    private static boolean isIn(Slice slice, @Nullable Category category) {
        return slice.categoryId() == null || (category != null && category.id().equals(slice.categoryId()));
    }

    private @Nullable Size size(StoreShelf shelf, ItemBatch batch, int place) {
        if (onlySpecials && !batch.isReduced(place)) {
            return null;
        }
        ShelfItem item = batch.item(place);
        Availability availability = shelf.availability(item);
        if (availability == null) {
            return null;
        }
        Size size = new Size(batch.sku(place), item, BatchIndex.of(batch).productId(place), shelf, availability);
        return isListed(size) ? size : null;
    }

    /// Keeps the top-ranked products up to the end of the page, plus one. Each product ranks as its best size.
    private final class FirstProducts {

        private final Slice slice;
        private final int capacity;
        private final NavigableSet<SortKey> places = new TreeSet<>();
        private final Map<Long, SortKey> byProduct = new HashMap<>();
        private final List<Segment<StoreShelf>> segments = Segment.of(shelves, StoreShelf::indexedStore);
        private final ShownItems shown = new ShownItems(shelves);
        private final Set<Long> bought = new HashSet<>();

        /// The items that the caller asked for, and those that are otherwise shown in their place.
        private final Set<ItemKey> requested = new HashSet<>();
        private final Set<ItemKey> replaced = new HashSet<>();

        private long lastRank = Long.MAX_VALUE;
        private String lastGroup = "";

        FirstProducts(Slice slice) {
            this.slice = slice;
            this.capacity = slice.offset() + slice.limit() + 1;
        }

        boolean admits(long rank) {
            return rank <= lastRank;
        }

        boolean admits(Category category) {
            return category.order() < lastRank
                    || (category.order() == lastRank && category.id().compareTo(lastGroup) <= 0);
        }

        /// Each store's special is listed on its own.
        Size shownFor(Size size) {
            return onlySpecials ? size : shown.of(size);
        }

        void request(int rank, Size size) {
            requested.add(size.key());
            replaced.add(shownFor(size).key());
            offer(rank, "", size);
        }

        void offer(long rank, String group, Size size) {
            if (!admits(rank)
                    || (isFull() && new SortKey(rank, group, size, size.productId()).isAfter(places.getLast()))) {
                return;
            }
            SortKey place = new SortKey(rank, group, size, (requested.isEmpty() ? shownFor(size) : size).productId());
            SortKey previousKey = byProduct.get(place.productId());
            if (previousKey == null || place.compareTo(previousKey) < 0) {
                if (previousKey != null) {
                    places.remove(previousKey);
                }
                places.add(place);
                byProduct.put(place.productId(), place);
                if (places.size() > capacity) {
                    byProduct.remove(places.removeLast().productId());
                }
                lastRank = places.size() == capacity ? places.getLast().rank() : Long.MAX_VALUE;
                lastGroup = isFull() ? places.getLast().group() : "";
            }
        }

        /// Whether a product follows the page.
        boolean isFull() {
            return places.size() == capacity;
        }

        Page page() {
            return new Page(products(_ -> 0), isFull(), false);
        }

        /// Returns the products of the page, with their sizes from all stores.
        ///
        /// @param score how well a size matches the query; 0 if it does not
        List<Product> products(ToDoubleFunction<Size> score) {
            Map<Long, List<Size>> sizes = new LinkedHashMap<>();
            places.stream()
                    .skip(slice.offset())
                    .limit(slice.limit())
                    .forEach(place -> sizes.put(place.productId(), new ArrayList<>()));
            for (Segment<StoreShelf> segment : segments) {
                sizes.forEach((id, all) -> segment.forProduct(id, (batch, place) -> {
                    Size size = size(segment.store(), batch, place);
                    if (size != null && isOnPage(size)) {
                        all.add(size);
                    }
                }));
            }
            List<Product> products = new ArrayList<>();
            sizes.forEach((id, all) -> {
                // The items may have changed since they were ranked.
                if (!all.isEmpty()) {
                    products.add(product(id, all, bestMatches(all, score)));
                }
            });
            return products;
        }

        private boolean isOnPage(Size size) {
            return requested.contains(size.key())
                    || (shownFor(size).isAt(size.shelf()) && !replaced.contains(size.key()));
        }

        private Product product(long id, List<Size> all, Set<ItemKey> matched) {
            if (all.size() > MAX_SIZES) {
                all.sort(Comparator.comparing(
                                (Size size) -> !requested.contains(size.key()) && !matched.contains(size.key()))
                        .thenComparing(Size::availability));
                all.subList(MAX_SIZES, all.size()).clear();
            }
            all.sort(CHEAPEST_FIRST);
            Map<ItemKey, Size> specials = new HashMap<>();
            for (Size size : all) {
                Size special = onlySpecials ? null : shown.specialElsewhere(size);
                if (special != null) {
                    specials.put(size.key(), special);
                }
            }
            return new Product(id, all, matched, bought.contains(id), specials);
        }
    }

    private static Set<ItemKey> bestMatches(List<Size> sizes, ToDoubleFunction<Size> score) {
        double[] scores = sizes.stream().mapToDouble(score).toArray();
        double best = Arrays.stream(scores).max().orElse(0);
        Set<ItemKey> matches = new HashSet<>();
        for (int i = 0; best > 0 && i < scores.length; i++) {
            if (scores[i] >= best) {
                matches.add(sizes.get(i).key());
            }
        }
        return matches;
    }
}
