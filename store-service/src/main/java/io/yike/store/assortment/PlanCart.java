package io.yike.store.assortment;

import io.yike.store.assortment.StoreShelf.Availability;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest.Fulfilment;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Divides a cart into one order per store, by the rules with which the catalogue shows items. It reserves nothing.
@Service
class PlanCart {

    /// A GTIN outside the ranges that stores assign themselves. Any other SKU, such as `1001`, may mean other goods at
    /// another store.
    private static final Pattern MANUFACTURERS_BARCODE =
            Pattern.compile("[3-9]\\d{7}|[3-9]\\d{12}|0?(?!000)[016-8]\\d{11}");

    /// A vending machine takes no cash, so it supplies only what no open shop has.
    private static final Comparator<Supply> BEST_FIRST = Comparator.comparing(Supply::availability)
            .thenComparing(Supply::isPartial)
            .thenComparing(supply -> supply.shelf().store().profile().unattended());

    private final StoresInReach inReach;
    private final StoreIndex index;

    PlanCart(StoresInReach inReach, StoreIndex index) {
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
    record Supply(Line line, int rank, StoreShelf shelf, ShelfItem item, Availability availability) {

        boolean isPartial() {
            return item.spare(shelf.store().profile().safetyStock()) < line.amount();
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

    Plan plan(List<Line> lines, Coordinate place, Fulfilment fulfilment) {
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
            List<Supply> supplies = supplies(line, shelves);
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
            boolean onlyThisStore = byStore.size() > 1
                    || !isInReach
                    || supplies.stream().anyMatch(supply -> supply.line().pinned() || isAmbiguous(supply, near));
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

    private List<Supply> supplies(Line line, List<StoreShelf> shelves) {
        ShelfItem shown = storeOf(line).map(store -> store.find(line.sku())).orElse(null);
        if (shown == null
                && line.storeId() != null
                && !MANUFACTURERS_BARCODE.matcher(line.sku()).matches()) {
            // The item is gone, so nothing says which goods the store meant by its own SKU.
            return List.of();
        }
        List<Supply> supplies = new ArrayList<>();
        for (int rank = 0; rank < shelves.size(); rank++) {
            StoreShelf shelf = shelves.get(rank);
            boolean isOwn = line.wasShownAt(shelf);
            ShelfItem item = isOwn || !line.pinned() ? shelf.indexedStore().find(line.sku()) : null;
            if (item == null
                    || item.weighed() != line.weighed()
                    || (shown != null && !areSameGoods(line.sku(), shown, item))) {
                continue;
            }
            // A programme's page shows kept items. The quote decides whether this buyer gets them.
            Availability availability = (isOwn ? shelf.withKept() : shelf).availability(item);
            if (availability != null) {
                supplies.add(new Supply(line, rank, shelf, item, availability));
            }
        }
        return supplies;
    }

    private UnavailableReason reasonForNoSupply(Line line, List<StoreShelf> shelves) {
        if (line.storeId() == null || shelves.stream().anyMatch(line::wasShownAt)) {
            return UnavailableReason.NOT_SOLD;
        }
        return storeOf(line).flatMap(inReach::atItsDoor).isPresent()
                ? UnavailableReason.OUT_OF_REACH
                : UnavailableReason.STORE_CLOSED;
    }

    /// Whether another store has other goods under this SKU, which routing would take for the same.
    private static boolean isAmbiguous(Supply supply, List<StoreShelf> shelves) {
        String sku = supply.line().sku();
        return shelves.stream().anyMatch(shelf -> {
            ShelfItem other = shelf.indexedStore().find(sku);
            return other != null && !areSameGoods(sku, supply.item(), other);
        });
    }

    private static boolean areSameGoods(String sku, ShelfItem one, ShelfItem other) {
        return one.label().equals(other.label())
                || MANUFACTURERS_BARCODE.matcher(sku).matches()
                || one.label()
                        .name()
                        .full()
                        .equalsIgnoreCase(other.label().name().full());
    }

    private Optional<IndexedStore> storeOf(Line line) {
        return Optional.ofNullable(line.storeId()).flatMap(index.map()::find);
    }
}
