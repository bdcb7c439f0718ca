package io.yike.store.ranking;

import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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
        Predicate<ShelfItem> isOnSale = item -> !item.kept()
                && item.spare(store.profile().safetyStock()) > 0
                && (item.capability() == null || store.profile().capabilities().containsKey(item.capability()))
                && item.restriction().allowsOnline(store, at);
        return shelf instanceof Shelf packed
                ? packed.anyMatch(isOnSale)
                : shelf.values().stream().anyMatch(isOnSale);
    }

    /// Visits the items whose label passes the test, each right after its test. The others are not
    /// unpacked.
    public void forEachItem(Predicate<Label> wanted, BiConsumer<String, ShelfItem> action) {
        packed().forEachWith(wanted, action);
    }

    public void forEachBatch(Consumer<ItemBatch> action) {
        packed().forEachBatch(action);
    }

    /// Only an outlet that was built outside a [StoreMap] has another kind of shelf.
    private Shelf packed() {
        if (shelf instanceof Shelf packed) {
            return packed;
        }
        Shelf copy = new Shelf(new Articles());
        copy.putAll(shelf);
        return copy;
    }

    /// Finds an item by its SKU or a barcode.
    public @Nullable ShelfItem find(String code) {
        ShelfItem item = shelf.get(code);
        return item != null || !Codes.isCode(code) ? item : shelf.get(skuOf(code));
    }

    /// Returns the SKU of the item that the code identifies, or the code if there is no such item.
    public String skuOf(String code) {
        if (!Codes.isCode(code) || shelf.containsKey(code)) {
            return code;
        }
        String key = Codes.key(code);
        if (shelf.containsKey(key)) {
            return key;
        }
        String owner = shelf instanceof Shelf packed ? packed.ownerOf(key) : null;
        return owner == null ? code : owner;
    }
}
