package io.yike.store.assortment;

import io.yike.search.Hit;
import io.yike.search.Results;
import io.yike.store.assortment.StoreShelf.Availability;
import io.yike.store.catalogue.Category;
import io.yike.store.indexing.BatchIndex;
import io.yike.store.indexing.ItemSearch;
import io.yike.store.indexing.Segment;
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
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The products of the stores that serve a place, each with its sizes.
public final class Products {

    private static final int MAX_SIZES = 50;
    private static final int MAX_CATEGORIES = 200;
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
    Products withEverySpecial() {
        return new Products(shelves, onlySpecials, true);
    }

    /// One size of a product: an item at one store.
    public record Size(String sku, ShelfItem item, long productId, StoreShelf shelf, Availability availability) {

        boolean isAgeRestricted() {
            return item.restriction().isAgeRestricted();
        }
    }

    /// A product: the items whose names differ only in the size.
    ///
    /// @param sizes the items, cheapest first; never empty
    /// @param matched the SKUs that match the query best; empty without a query
    public record Product(long id, List<Size> sizes, Set<String> matched) {}

    /// The part of the results that is requested.
    ///
    /// @param categoryId null for all
    public record Slice(@Nullable String categoryId, int offset, int limit) {}

    public record Page(List<Product> products, boolean more, boolean approximate) {}

    /// The position that a size gives its product in the results, sorted by rank, group, availability and SKU.
    private record SortKey(long rank, String group, Size size) implements Comparable<SortKey> {

        @Override
        public int compareTo(SortKey isDistinctSize) {
            int order = Long.compare(rank, isDistinctSize.rank);
            order = order != 0 ? order : group.compareTo(isDistinctSize.group);
            order = order != 0 ? order : size.availability().compareTo(isDistinctSize.size.availability());
            order = order != 0 ? order : size.sku().compareTo(isDistinctSize.size.sku());
            return order != 0 ? order : Long.compare(size.productId(), isDistinctSize.size.productId());
        }
    }

    /// Returns a page of products, sorted by category.
    public Page browse(Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        scan(
                (index, place) -> isIn(slice, index.category(place)) && first.admits(order(index.category(place))),
                (size, category) ->
                        first.offer(new SortKey(order(category), category == null ? "" : category.id(), size)));
        return first.page(Set.of());
    }

    /// Lists the best sellers first. The others follow in a fixed order that mixes the categories, and sold-out
    /// and age-restricted products come last.
    ///
    /// @param orderCountBySku the number of recent orders by SKU
    public Page popular(Map<String, Integer> orderCountBySku, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        BiConsumer<Size, Long> offer = (size, rank) -> first.offer(new SortKey(
                size.availability() == Availability.SOLD_OUT || size.isAgeRestricted() ? Long.MAX_VALUE : rank,
                "",
                size));
        orderCountBySku.forEach((sku, sold) -> lookUp(sku, slice).forEach(size -> offer.accept(size, (long) -sold)));
        scan(
                (index, place) ->
                        isIn(slice, index.category(place)) && first.admits(shuffledRank(index.productId(place))),
                (size, _) -> offer.accept(size, shuffledRank(size.productId())));
        return first.page(Set.of());
    }

    /// Lists the products that have these SKUs or barcodes, in the order of the list.
    public Page withSkus(List<String> skus, Slice slice) {
        FirstProducts first = new FirstProducts(slice);
        for (int i = 0; i < skus.size(); i++) {
            for (Size size : lookUp(skus.get(i), slice)) {
                first.offer(new SortKey(i, "", size));
            }
        }
        return first.page(Set.copyOf(skus));
    }

    public Page search(String query, Slice slice) {
        List<Segment<StoreShelf>> segments = Segment.of(shelves, StoreShelf::indexedStore);
        ItemSearch<Size> search = ItemSearch.start(
                query,
                segments,
                StoreShelf::indexedStore,
                (shelf, batch, place) ->
                        isIn(slice, BatchIndex.of(batch).category(place)) ? size(shelf, batch, place) : null,
                TIERS);
        FirstProducts first = new FirstProducts(slice);
        Map<String, Double> scoreBySku = new HashMap<>();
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
                first.offer(new SortKey(rank, "", hit.value()));
                scoreBySku.merge(hit.value().sku(), hit.score(), Math::max);
                approximate |= hit.approximate();
            }
        }
        // A product's other sizes may be in a tier that was not read.
        ToDoubleFunction<Size> score = size -> {
            Double known = scoreBySku.get(size.sku());
            return known != null ? known : search.score(size.item().label());
        };
        return new Page(first.products(segments, score, Set.of()), first.isFull(), approximate);
    }

    /// A category with its size.
    ///
    /// @param itemCount includes the items that buyers cannot see, because reading each item would be slow
    public record CountedCategory(Category category, int itemCount) {}

    /// Returns the categories that have a product, in display order.
    public List<CountedCategory> categories() {
        Map<String, Category> byId = new HashMap<>();
        Map<String, int[]> counts = new HashMap<>();
        scan(
                (index, place) -> {
                    Category category = index.category(place);
                    if (category == null) {
                        return false;
                    }
                    counts.computeIfAbsent(category.id(), _ -> new int[1])[0]++;
                    return !byId.containsKey(category.id());
                },
                (_, category) -> byId.put(Objects.requireNonNull(category).id(), category));
        return byId.values().stream()
                .sorted(Category.SHOP_ORDER)
                .limit(MAX_CATEGORIES)
                .map(category -> new CountedCategory(category, Objects.requireNonNull(counts.get(category.id()))[0]))
                .toList();
    }

    public boolean hasSpecials() {
        List<Size> found = new ArrayList<>();
        specials().scan((_, _) -> found.isEmpty(), (size, _) -> found.add(size));
        return !found.isEmpty();
    }

    private interface ItemTest {
        boolean passes(BatchIndex index, int place);
    }

    /// Visits the items that pass the test and that buyers may see.
    private void scan(ItemTest test, BiConsumer<Size, @Nullable Category> action) {
        for (StoreShelf shelf : shelves) {
            shelf.indexedStore().forEachBatch(batch -> {
                BatchIndex index = BatchIndex.of(batch);
                for (int place = 0; place < batch.size(); place++) {
                    boolean passes = (!onlySpecials || batch.isReduced(place)) && test.passes(index, place);
                    Size size = passes ? size(shelf, batch, place) : null;
                    if (size != null) {
                        action.accept(size, index.category(place));
                    }
                }
            });
        }
    }

    private List<Size> lookUp(String code, Slice slice) {
        return inEveryStore(code, slice).stream().filter(this::isListed).toList();
    }

    private boolean isListed(Size size) {
        return !onlySpecials || isSpecial(size);
    }

    /// Whether the size is advertised as a special. An order that names no store goes to the one that can supply the
    /// SKU soonest, so another store's special price would be one that the buyer does not get.
    private boolean isSpecial(Size size) {
        return size.item().reduction() != null
                && size.availability() != Availability.SOLD_OUT
                && !size.isAgeRestricted()
                && (everySpecial
                        || inEveryStore(size.sku(), new Slice(null, 0, 0)).stream()
                                .reduce((first, later) ->
                                        later.availability().compareTo(first.availability()) < 0 ? later : first)
                                .filter(soonest -> soonest.shelf()
                                        .store()
                                        .id()
                                        .equals(size.shelf().store().id()))
                                .isPresent());
    }

    private List<Size> inEveryStore(String code, Slice slice) {
        List<Size> sizes = new ArrayList<>();
        for (StoreShelf shelf : shelves) {
            ShelfItem item = shelf.indexedStore().find(code);
            Availability availability = item == null ? null : shelf.availability(item);
            if (item != null && availability != null) {
                String enteredCategory = item.label().category();
                if (isIn(slice, enteredCategory == null ? null : Category.of(enteredCategory))) {
                    sizes.add(new Size(
                            shelf.indexedStore().skuOf(code), item, item.label().productId(), shelf, availability));
                }
            }
        }
        return sizes;
    }

    private static long order(@Nullable Category category) {
        return category == null ? Long.MAX_VALUE : category.order();
    }

    private static long shuffledRank(long productId) {
        return productId >>> 2;
    }

    private static boolean isIn(Slice slice, @Nullable Category category) {
        return slice.categoryId() == null || (category != null && category.id().equals(slice.categoryId()));
    }

    private @Nullable Size size(StoreShelf shelf, ItemBatch batch, int place) {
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
        private long lastRank = Long.MAX_VALUE;

        FirstProducts(Slice slice) {
            this.slice = slice;
            this.capacity = slice.offset() + slice.limit() + 1;
        }

        boolean admits(long rank) {
            return rank <= lastRank;
        }

        void offer(SortKey place) {
            if (!admits(place.rank()) || (places.size() == capacity && place.compareTo(places.getLast()) >= 0)) {
                return;
            }
            SortKey previousKey = byProduct.get(place.size().productId());
            if (previousKey == null || place.compareTo(previousKey) < 0) {
                if (previousKey != null) {
                    places.remove(previousKey);
                }
                places.add(place);
                byProduct.put(place.size().productId(), place);
                if (places.size() > capacity) {
                    byProduct.remove(places.removeLast().size().productId());
                }
                lastRank = places.size() == capacity ? places.getLast().rank() : Long.MAX_VALUE;
            }
        }

        /// Whether a product follows the page.
        boolean isFull() {
            return places.size() == capacity;
        }

        Page page(Set<String> requested) {
            return new Page(
                    products(Segment.of(shelves, StoreShelf::indexedStore), _ -> 0, requested), isFull(), false);
        }

        /// Returns the products of the page, with their sizes from all stores.
        ///
        /// @param score how well a size matches the query; 0 if it does not
        List<Product> products(
                List<Segment<StoreShelf>> segments, ToDoubleFunction<Size> score, Set<String> requested) {
            Map<Long, List<Size>> sizes = new LinkedHashMap<>();
            places.stream()
                    .skip(slice.offset())
                    .limit(slice.limit())
                    .forEach(place -> sizes.put(place.size().productId(), new ArrayList<>()));
            for (Segment<StoreShelf> segment : segments) {
                sizes.forEach((id, all) -> segment.forProduct(id, (batch, place) -> {
                    Size size = size(segment.store(), batch, place);
                    if (size != null) {
                        all.add(size);
                    }
                }));
            }
            List<Product> products = new ArrayList<>();
            sizes.forEach((id, all) -> {
                // The items may have changed since they were ranked.
                if (!all.isEmpty()) {
                    Set<String> matched = bestSkus(all, score);
                    List<Size> listed = onlySpecials && everySpecial
                            ? all.stream()
                                    .sorted(CHEAPEST_FIRST)
                                    .limit(MAX_SIZES)
                                    .toList()
                            : distinct(all, matched, requested);
                    products.add(new Product(id, listed, matched));
                }
            });
            return products;
        }
    }

    private static Set<String> bestSkus(List<Size> sizes, ToDoubleFunction<Size> score) {
        double[] scores = sizes.stream().mapToDouble(score).toArray();
        double best = Arrays.stream(scores).max().orElse(0);
        Set<String> skus = new HashSet<>();
        for (int i = 0; best > 0 && i < scores.length; i++) {
            if (scores[i] >= best) {
                skus.add(sizes.get(i).sku());
            }
        }
        return skus;
    }

    /// Lists each size once, from the store that can supply it soonest. Stores may have different SKUs for one
    /// size, so a requested SKU is always kept.
    private static List<Size> distinct(Collection<Size> all, Set<String> matched, Set<String> requested) {
        List<Size> distinctSizes = new ArrayList<>();
        Set<String> skus = new HashSet<>();
        Map<String, Size> bySize = new HashMap<>();
        for (Size size :
                all.stream().sorted(Comparator.comparing(Size::availability)).toList()) {
            if (skus.contains(size.sku())) {
                continue;
            }
            String text = Objects.requireNonNullElse(size.item().label().name().size(), "");
            Size same = bySize.putIfAbsent(text.replace(" ", "").toLowerCase(Locale.ROOT), size);
            boolean needed = requested.contains(size.sku())
                    || (matched.contains(size.sku()) && (same == null || !matched.contains(same.sku())));
            boolean isDistinctSize = same == null
                    || same.shelf().store().id().equals(size.shelf().store().id());
            if (needed) {
                distinctSizes.addFirst(size);
                skus.add(size.sku());
            } else if (isDistinctSize) {
                distinctSizes.add(size);
                skus.add(size.sku());
            }
        }
        return distinctSizes.stream().limit(MAX_SIZES).sorted(CHEAPEST_FIRST).toList();
    }
}
