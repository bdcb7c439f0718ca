package io.yike.store.assortment;

import io.yike.store.assortment.StoreShelf.Availability;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.SeenItems;
import io.yike.store.ranking.Goods;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.SaleConditions;
import io.yike.store.ranking.SeenItem;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.Weight;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Divides a cart into one order per store, by the rules with which the catalogue shows items. It reserves nothing.
@Service
class PlanCart {

    /// A vending machine takes no cash, so it supplies only what no open shop has.
    private static final Comparator<Supply> BEST_FIRST = Comparator.comparing(Supply::availability)
            .thenComparing(Supply::isPartial)
            .thenComparing(supply -> supply.shelf().store().profile().unattended());

    private final StoresInReach inReach;
    private final StoreIndex index;
    private final SeenItems seenItems;

    PlanCart(StoresInReach inReach, StoreIndex index, SeenItems seenItems) {
        this.seenItems = seenItems;
        this.inReach = inReach;
        this.index = index;
    }

    /// A line of a cart.
    ///
    /// @param amount pieces, or grams if `weighed`
    /// @param storeId the store whose item the buyer saw
    /// @param pinned whether only that store may supply it
    /// @param shownPrice in minor units, per piece or kilogram
    record Line(
            int index,
            String sku,
            int amount,
            boolean weighed,
            @Nullable UUID storeId,
            boolean pinned,
            @Nullable Long shownPrice) {

        boolean wasShownAt(StoreShelf shelf) {
            return shelf.store().id().equals(storeId);
        }
    }

    /// A line's item at one store.
    ///
    /// @param rank the store's position, fastest first
    /// @param sku the store's own
    /// @param seen the item that the buyer saw; null if the line names no store
    record Supply(
            Line line,
            int rank,
            StoreShelf shelf,
            String sku,
            ShelfItem item,
            Availability availability,
            @Nullable SeenItem seen) {

        boolean isPartial() {
            return item.spareAhead(shelf.store().profile().safetyStock()) < line.amount();
        }

        /// What the line costs above its shown price, in minor units.
        long surcharge() {
            Long shown = line.shownPrice();
            long total = shown == null ? 0 : Math.max(0, item.price().amount() - shown) * line.amount();
            return line.weighed() ? Math.ceilDiv(total, Weight.GRAMS_PER_KG) : total;
        }
    }

    /// The lines of one order.
    ///
    /// @param isInReach false for a pickup at a store that does not serve the place
    /// @param onlyThisStore whether routing must not give the order to another store
    record Group(StoreShelf shelf, boolean isInReach, boolean onlyThisStore, List<Supply> supplies) {}

    enum UnavailableReason {
        SOLD_OUT,
        NOT_SOLD,
        OUT_OF_REACH,
        STORE_CLOSED
    }

    record Plan(List<Group> groups, Map<Line, UnavailableReason> unavailable) {}

    /// Plans a cart.
    ///
    /// @param matchGoods whether the orders will say where their items were seen. Otherwise they are matched by
    ///     SKU, so a line can move only to a store that has the same goods under its SKU
    Plan plan(List<Line> lines, Coordinate place, Fulfilment fulfilment, boolean matchGoods) {
        List<StoreShelf> near = inReach.find(place, fulfilment, null);
        List<StoreShelf> shelves = new ArrayList<>(near);
        for (Line line : lines) {
            // A buyer may collect from the store that they chose, however far it is.
            if (fulfilment == Fulfilment.PICKUP
                    && line.pinned()
                    && shelves.stream().noneMatch(line::wasShownAt)) {
                storeOf(line).flatMap(inReach::atItsDoor).ifPresent(shelves::add);
            }
        }
        List<List<Supply>> choices = new ArrayList<>();
        Map<Line, UnavailableReason> unavailable = new LinkedHashMap<>();
        for (Line line : lines) {
            List<Supply> supplies = supplies(line, shelves, matchGoods);
            Supply best = supplies.stream().min(BEST_FIRST).orElse(null);
            if (best == null) {
                unavailable.put(line, reasonForNoSupply(line, shelves));
            } else if (best.availability() == Availability.SOLD_OUT) {
                unavailable.put(line, UnavailableReason.SOLD_OUT);
            } else {
                choices.add(supplies.stream()
                        .filter(supply -> BEST_FIRST.compare(supply, best) == 0)
                        .toList());
            }
        }
        Map<Integer, List<Supply>> byStore = assign(choices);
        List<Group> groups = new ArrayList<>();
        byStore.forEach((rank, supplies) -> {
            boolean isInReach = rank < near.size();
            boolean onlyThisStore = (!matchGoods && byStore.size() > 1)
                    || !isInReach
                    || supplies.stream()
                            .anyMatch(supply -> supply.line().pinned() || (!matchGoods && isAmbiguous(supply, near)));
            groups.add(new Group(shelves.get(rank), isInReach, onlyThisStore, supplies));
        });
        return new Plan(groups, unavailable);
    }

    /// Gives each line to one of the fewest stores. A line stays where it was shown, unless it costs less elsewhere
    /// because its price has risen.
    private static Map<Integer, List<Supply>> assign(List<List<Supply>> choices) {
        Set<Integer> chosen = FewestStores.covering(choices.stream()
                .map(supplies -> supplies.stream().collect(Collectors.toMap(Supply::rank, Supply::surcharge)))
                .toList());
        Comparator<Supply> asShownFirst = Comparator.comparingLong(Supply::surcharge)
                .thenComparing(supply -> !supply.line().wasShownAt(supply.shelf()));
        return choices.stream()
                .map(supplies -> supplies.stream()
                        .filter(supply -> chosen.contains(supply.rank()))
                        .min(asShownFirst)
                        .orElseThrow())
                .collect(Collectors.groupingBy(Supply::rank, LinkedHashMap::new, Collectors.toList()));
    }

    private List<Supply> supplies(Line line, List<StoreShelf> shelves, boolean matchGoods) {
        SeenItem seen = seenItems.chosenAt(line.storeId(), line.sku());
        SaleConditions conditions = seen == null ? SaleConditions.NONE : seen.conditions();
        List<Supply> supplies = new ArrayList<>();
        for (int rank = 0; rank < shelves.size(); rank++) {
            StoreShelf shelf = shelves.get(rank);
            boolean isOwn = line.wasShownAt(shelf);
            IndexedStore store = shelf.indexedStore();
            String sku = isOwn || !line.pinned() ? store.skuOf(line.sku(), SeenItem.chosenGoods(seen)) : null;
            if (sku == null || (!matchGoods && !sku.equals(store.skuOf(line.sku())))) {
                continue;
            }
            ShelfItem item = store.shelf().get(sku);
            // An order by SKU does not say which item was seen, so it would lose that item's age limit.
            if (item == null
                    || item.weighed() != line.weighed()
                    || (!matchGoods
                            && conditions.needAgeCheck()
                            && !item.restriction().isAgeRestricted())) {
                continue;
            }
            // A programme's page shows kept items. The quote decides whether this buyer gets them.
            Availability availability = (isOwn ? shelf.withKept() : shelf).availability(item, conditions);
            if (availability != null) {
                supplies.add(new Supply(line, rank, shelf, sku, item, availability, seen));
            }
        }
        return seen == null ? ofListedGoods(supplies) : supplies;
    }

    /// A line that names no store means the item of the best store that has its code.
    private static List<Supply> ofListedGoods(List<Supply> supplies) {
        Supply best = supplies.stream()
                .min(Comparator.comparing(Supply::availability))
                .orElse(null);
        if (best == null) {
            return supplies;
        }
        String code = best.line().sku();
        Goods listed =
                best.shelf().indexedStore().goodsOf(best.sku(), best.item()).orderedAs(code);
        return supplies.stream()
                .filter(supply -> listed.areSoldUnder(code, supply.shelf().indexedStore()))
                .toList();
    }

    private UnavailableReason reasonForNoSupply(Line line, List<StoreShelf> shelves) {
        if (line.storeId() == null || shelves.stream().anyMatch(line::wasShownAt)) {
            return UnavailableReason.NOT_SOLD;
        }
        return storeOf(line).flatMap(inReach::atItsDoor).isPresent()
                ? UnavailableReason.OUT_OF_REACH
                : UnavailableReason.STORE_CLOSED;
    }

    /// Whether another store has other goods under this SKU, which an order by SKU would take for the same.
    private static boolean isAmbiguous(Supply supply, List<StoreShelf> shelves) {
        String sku = supply.line().sku();
        Goods goods = supply.shelf().indexedStore().goodsOf(supply.sku(), supply.item());
        return shelves.stream().map(StoreShelf::indexedStore).anyMatch(store -> {
            ShelfItem other = store.find(sku);
            return other != null && !goods.isSoldAs(other, store.skuOf(sku), store.store());
        });
    }

    private Optional<IndexedStore> storeOf(Line line) {
        return Optional.ofNullable(line.storeId()).flatMap(index.map()::find);
    }
}
