package io.yike.store.ranking;

import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A store with its shelf, as ranking sees it.
///
/// @param openOrders offered or accepted and not yet ready
/// @param shelf by SKU; shared by the versions of an outlet, and safe to read while it changes
public record Outlet(Store store, int openOrders, Map<String, ShelfItem> shelf) {

    public static Outlet empty(Store store) {
        return new Outlet(store, 0, new ConcurrentHashMap<>());
    }

    Outlet with(Store changed, int orders) {
        return new Outlet(changed, orders, shelf);
    }

    /// Neither too busy nor away, unless that may be over by now.
    boolean mayTakeOrders() {
        Availability said = store.availability();
        return openOrders < store.profile().loadCap()
                && (said.state() == Availability.State.OPEN || said.until() != null);
    }

    /// Whether buyers can order any of its items while it is open.
    public boolean hasItemsOnSale(Instant at) {
        Predicate<ShelfItem> isOnSale = item -> item.available()
                        > store.profile().safetyStock()
                && (item.capability() == null || store.profile().capabilities().containsKey(item.capability()))
                && item.restriction().allowsOnline(store, at);
        return shelf instanceof Shelf packed
                ? packed.anyMatch(isOnSale)
                : shelf.values().stream().anyMatch(isOnSale);
    }

    public @Nullable ShelfItem find(String sku) {
        return shelf.get(sku);
    }
}
