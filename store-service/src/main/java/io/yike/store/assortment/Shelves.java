package io.yike.store.assortment;

import io.yike.search.Hit;
import io.yike.store.assortment.Search.Position;
import io.yike.store.assortment.StoreShelf.Availability;
import io.yike.store.indexing.ItemSearch;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreMap.Nearby;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The items that can be ordered at a place now, one per SKU.
public final class Shelves {

    /// The factor that converts a search score, which is below 10, to an integer rank.
    private static final double RANKS_PER_POINT = 10_000;

    private final List<StoreShelf> shelves;

    /// Takes the stores that accept orders now, earliest promise first.
    public Shelves(List<Nearby> stores, Instant now) {
        this.shelves =
                stores.stream().map(store -> StoreShelf.of(store, true, now)).toList();
    }

    /// An item on the page.
    ///
    /// @param store the first store that has the item
    /// @param otherStores the number of other stores that have it
    public record Found(String sku, ShelfItem item, Nearby store, int otherStores) {}

    /// One page of the results.
    ///
    /// @param last the position after which the next page begins; null on the last page
    /// @param categories the categories of all items that can be ordered; only on the first page
    public record Page(List<Found> items, @Nullable Position last, SortedSet<String> categories) {}

    public Page find(Search search) {
        NavigableMap<Position, Found> page = new TreeMap<>();
        String text = search.text();
        if (text == null || text.isBlank()) {
            browse(page, search);
        } else {
            Map<String, Hit<Found>> bySku = new HashMap<>();
            ItemSearch.find(
                            text,
                            shelves,
                            StoreShelf::indexedStore,
                            (shelf, batch, place) -> select(shelf, batch.sku(place), batch.item(place), search))
                    .forEach(hit -> bySku.merge(hit.value().sku(), hit, Shelves::firstWithBestScore));
            bySku.forEach((sku, hit) -> addToPage(
                    page, new Position((int) ((10 - hit.score()) * RANKS_PER_POINT), sku), hit.value(), search));
        }
        boolean more = page.size() > search.limit();
        if (more) {
            page.pollLastEntry();
        }
        return new Page(
                page.values().stream().map(found -> withOthers(found, search)).toList(),
                more ? page.lastKey() : null,
                search.after() == null ? categories(search) : new TreeSet<>());
    }

    /// Only the first store that sells a SKU counts, so the same item of a chain's other branches is not unpacked.
    private void browse(NavigableMap<Position, Found> page, Search search) {
        BitSet foundArticles = new BitSet();
        for (StoreShelf shelf : shelves) {
            shelf.indexedStore().forEachBatch(batch -> {
                for (int place = 0; place < batch.size(); place++) {
                    Found found = foundArticles.get(batch.article(place))
                            ? null
                            : select(shelf, batch.sku(place), batch.item(place), search);
                    if (found != null) {
                        foundArticles.set(batch.article(place));
                        addToPage(page, new Position(0, found.sku()), found, search);
                    }
                }
            });
        }
    }

    private static Hit<Found> firstWithBestScore(Hit<Found> first, Hit<Found> later) {
        return first.score() >= later.score() ? first : new Hit<>(first.value(), later.score(), first.approximate());
    }

    private static @Nullable Found select(StoreShelf shelf, String sku, ShelfItem item, Search search) {
        boolean isInCategory = search.category() == null
                || search.category().equals(item.label().category());
        return isInCategory && sells(shelf, item, search) ? new Found(sku, item, shelf.nearby(), 0) : null;
    }

    private static boolean sells(StoreShelf shelf, ShelfItem item, Search search) {
        return (search.weighed() || !item.weighed()) && shelf.availability(item) == Availability.NOW;
    }

    /// Adds the item if it belongs on the page. One extra item is kept, which shows whether another page follows.
    private static void addToPage(NavigableMap<Position, Found> page, Position position, Found found, Search search) {
        if ((search.after() != null && position.compareTo(search.after()) <= 0)
                || (page.size() > search.limit() && position.compareTo(page.lastKey()) > 0)) {
            return;
        }
        page.putIfAbsent(position, found);
        if (page.size() > search.limit() + 1) {
            page.pollLastEntry();
        }
    }

    private Found withOthers(Found found, Search search) {
        int stores = 0;
        for (StoreShelf shelf : shelves) {
            ShelfItem item = shelf.indexedStore().shelf().get(found.sku());
            stores += item != null && sells(shelf, item, search) ? 1 : 0;
        }
        return new Found(found.sku(), found.item(), found.store(), Math.max(0, stores - 1));
    }

    private SortedSet<String> categories(Search search) {
        Set<String> found = new HashSet<>();
        for (StoreShelf shelf : shelves) {
            shelf.indexedStore()
                    .forEachItem(label -> label.category() != null && !found.contains(label.category()), (_, item) -> {
                        String category = item.label().category();
                        if (category != null && sells(shelf, item, search)) {
                            found.add(category);
                        }
                    });
        }
        return new TreeSet<>(found);
    }
}
