package io.yike.store.inventory;

import io.yike.store.inventory.Items.Movement;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Stock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Reserves stock for an order, releases it, or records it as sold. Each happens exactly once, because the
/// reservation row changes together with the stock. Runs in the caller's transaction, which locks the
/// order's routing.
@Service
@Transactional(propagation = Propagation.MANDATORY)
public class ReserveStock {

    private final Items items;
    private final Reservations reservations;
    private final Shortages shortages;

    ReserveStock(Items items, Reservations reservations, Shortages shortages) {
        this.items = items;
        this.reservations = reservations;
        this.shortages = shortages;
    }

    /// The outcome of a reservation attempt.
    public sealed interface Reservation {

        record Reserved(Map<String, Item> items) implements Reservation {}

        record NotCarried(String sku) implements Reservation {}

        record SoldOut(String sku) implements Reservation {}
    }

    /// Reserves all units, or none if any item has too few above the safety stock. Items with a quantity of
    /// zero are only read.
    ///
    /// @param weighed the SKUs whose quantities are grams
    /// @param neededAt when the buyer gets the goods
    public Reservation reserve(
            UUID orderId,
            UUID storeId,
            SortedMap<String, Integer> pieces,
            Set<String> weighed,
            int safetyStock,
            Instant neededAt,
            Instant now) {
        SortedMap<String, Item> locked = items.lock(storeId, pieces.keySet());
        for (Map.Entry<String, Integer> line : pieces.entrySet()) {
            Item item = locked.get(line.getKey());
            if (line.getValue() == 0) {
                continue;
            }
            if (item == null || item.isWeighed() != weighed.contains(line.getKey())) {
                return new Reservation.NotCarried(line.getKey());
            }
            if (!item.canReserve(line.getValue(), safetyStock, neededAt)) {
                return new Reservation.SoldOut(line.getKey());
            }
        }
        SortedMap<String, Integer> taken = new TreeMap<>(pieces);
        taken.values().removeIf(quantity -> quantity == 0);
        reservations.hold(orderId, storeId, taken, changed(locked, taken, now, Stock::reserve), now);
        return new Reservation.Reserved(locked);
    }

    /// Reserves all units of goods that the buyer already has. An item that the store does not carry is
    /// created, and missing units are recorded as a shortage.
    ///
    /// @param itemsToCreate the items to create, by SKU
    public Map<String, Item> reserveRegardless(
            UUID orderId,
            UUID storeId,
            SortedMap<String, Integer> pieces,
            Map<String, Description> itemsToCreate,
            Instant now) {
        items.addMissing(
                storeId,
                itemsToCreate.entrySet().stream()
                        .map(item -> Item.create(storeId, item.getKey(), item.getValue(), now))
                        .toList());
        SortedMap<String, Item> locked = items.lock(storeId, pieces.keySet());
        reservations.hold(orderId, storeId, pieces, changed(locked, pieces, now, Stock::reserveRegardless), now);
        return locked;
    }

    /// Replaces the order's reservation at its store with another basket, provided that each additional
    /// unit is in stock. Overweight is always reserved, because the goods are on the scale.
    ///
    /// @param weighed the SKUs whose quantities are grams
    public Reservation exchange(
            UUID orderId, UUID storeId, SortedMap<String, Integer> pieces, Set<String> weighed, Instant now) {
        Map<String, Integer> held = reservations
                .take(orderId)
                .<Map<String, Integer>>map(Reservations.Held::pieces)
                .orElse(Map.of());
        Set<String> all = new TreeSet<>(held.keySet());
        all.addAll(pieces.keySet());
        SortedMap<String, Item> locked = items.lock(storeId, all);
        List<Item> changed = new ArrayList<>();
        for (String sku : all) {
            Item item = locked.get(sku);
            if (item == null || (pieces.containsKey(sku) && item.isWeighed() != weighed.contains(sku))) {
                return new Reservation.NotCarried(sku);
            }
            int additionalQuantity = pieces.getOrDefault(sku, 0) - held.getOrDefault(sku, 0);
            if (additionalQuantity > 0
                    && !item.canReserve(additionalQuantity, 0, now)
                    && !(item.isWeighed() && held.containsKey(sku))) {
                return new Reservation.SoldOut(sku);
            }
            if (additionalQuantity != 0) {
                changed.add(item.withStock(
                        additionalQuantity > 0
                                ? item.stock().reserveRegardless(additionalQuantity)
                                : item.stock().release(-additionalQuantity),
                        now));
            }
        }
        reservations.hold(orderId, storeId, pieces, changed, now);
        reportShortages(changed, now);
        return new Reservation.Reserved(locked);
    }

    /// Returns, for each of the locked items that is short, the stock that offered and accepted orders leave.
    public Map<String, Integer> leftForHeldOrders(Collection<Item> locked) {
        Map<String, Integer> left = new TreeMap<>();
        for (Item item : locked) {
            if (item.stock().shortage() > 0) {
                int held = reservations.heldForLater(item.storeId(), item.sku());
                left.put(item.sku(), Math.max(0, held - item.stock().shortage()));
            }
        }
        return left;
    }

    /// Lowers the order's reservation of the locked items to these quantities.
    public void reduce(UUID orderId, Map<String, Item> locked, Map<String, Integer> pieces, Instant now) {
        Reservations.Held held = reservations.take(orderId).orElseThrow();
        Map<String, Integer> released = new TreeMap<>(held.pieces());
        released.replaceAll((sku, quantity) -> quantity - pieces.getOrDefault(sku, 0));
        Map<String, Integer> kept = new TreeMap<>(pieces);
        kept.values().removeIf(quantity -> quantity == 0);
        reservations.hold(orderId, held.storeId(), kept, changed(locked, released, now, Stock::release), now);
    }

    /// Releases the order's reservation.
    ///
    /// @return false if it had none, for example because its goods have left the store
    public boolean release(UUID orderId, Instant now) {
        Optional<Reservations.Held> taken = reservations.take(orderId);
        taken.ifPresent(held -> {
            SortedMap<String, Item> locked =
                    items.lock(held.storeId(), held.pieces().keySet());
            items.saveStock(held.storeId(), changed(locked, held.pieces(), now, Stock::release), List.of());
        });
        return taken.isPresent();
    }

    /// Records that the order's reserved goods have left the store.
    ///
    /// @param kind the kind of stock movement, `sold` or `left_with_order`
    /// @param at when the goods left; a later count already lacks them, and is taken as it is
    public void sell(UUID orderId, String kind, Instant at, Instant now) {
        reservations.take(orderId).ifPresent(held -> {
            SortedMap<String, Item> locked =
                    items.lock(held.storeId(), held.pieces().keySet());
            items.saveStock(
                    held.storeId(),
                    locked.values().stream()
                            .map(item -> {
                                int pieces = held.pieces().getOrDefault(item.sku(), 0);
                                Stock stock = item.stock();
                                return item.withStock(
                                        item.wasCountedAfter(at, now) ? stock.release(pieces) : stock.sell(pieces),
                                        now);
                            })
                            .toList(),
                    held.pieces().entrySet().stream()
                            .map(line -> new Movement(
                                    Objects.requireNonNull(locked.get(line.getKey())),
                                    at,
                                    -line.getValue(),
                                    kind,
                                    orderId))
                            .toList());
        });
    }

    /// Records a pickup that is reported after the order has ended. The goods of a cancelled order were released,
    /// and are deducted now. Those of another order were deducted as of an estimated time, which is corrected.
    public void pickedUpLate(UUID orderId, UUID storeId, Map<String, Integer> pieces, Instant at, Instant now) {
        SortedMap<String, Item> locked = items.lock(storeId, pieces.keySet());
        Instant estimated = items.leftAt(storeId, pieces.keySet(), orderId).orElse(null);
        if (estimated != null && !estimated.isBefore(at)) {
            return;
        }
        List<Item> changed = new ArrayList<>();
        List<Movement> movements = new ArrayList<>();
        for (Item item : locked.values()) {
            int taken = pieces.getOrDefault(item.sku(), 0);
            boolean wasDeducted = estimated != null && !item.wasCountedAfter(estimated, now);
            if (!wasDeducted && !item.wasCountedAfter(at, now)) {
                changed.add(item.withStock(
                        item.stock().count(Math.max(0, item.stock().counted() - taken)), now));
            }
            if (estimated == null) {
                movements.add(new Movement(item, at, -taken, "left_with_order", orderId));
            }
        }
        items.correctLeftAt(storeId, pieces.keySet(), orderId, at);
        items.saveStock(storeId, changed, movements);
        reportShortages(changed, now);
    }

    private void reportShortages(List<Item> changed, Instant now) {
        changed.stream()
                .filter(item -> item.stock().shortage() > 0)
                .forEach(item -> shortages.report(item.storeId(), item.sku(), now));
    }

    private static List<Item> changed(
            Map<String, Item> locked,
            Map<String, Integer> pieces,
            Instant now,
            BiFunction<Stock, Integer, Stock> change) {
        return pieces.entrySet().stream()
                .map(line -> {
                    Item item = Objects.requireNonNull(locked.get(line.getKey()), line.getKey());
                    return item.withStock(change.apply(item.stock(), line.getValue()), now);
                })
                .toList();
    }
}
