package io.yike.store.stocking;

import io.yike.payments.Money;
import io.yike.store.stocking.Items.Movement;
import io.yike.store.stocking.domain.Description;
import io.yike.store.stocking.domain.Item;
import io.yike.store.stocking.domain.Stock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    ReserveStock(Items items, Reservations reservations) {
        this.items = items;
        this.reservations = reservations;
    }

    /// The outcome of a reservation attempt.
    public sealed interface Reservation {

        record Reserved(Map<String, Item> items) implements Reservation {}

        record NotCarried(String sku) implements Reservation {}

        record SoldOut(String sku) implements Reservation {}
    }

    /// Reserves all units, or none if any item has too few above the safety stock. Items with a quantity of
    /// zero are only read.
    public Reservation reserve(
            UUID orderId, UUID storeId, SortedMap<String, Integer> pieces, int safetyStock, Instant now) {
        SortedMap<String, Item> locked = items.lock(storeId, pieces.keySet());
        for (Map.Entry<String, Integer> line : pieces.entrySet()) {
            Item item = locked.get(line.getKey());
            if (line.getValue() == 0) {
                continue;
            }
            if (item == null) {
                return new Reservation.NotCarried(line.getKey());
            }
            if (!item.canReserve(line.getValue(), safetyStock)) {
                return new Reservation.SoldOut(line.getKey());
            }
        }
        SortedMap<String, Integer> taken = new TreeMap<>(pieces);
        taken.values().removeIf(quantity -> quantity == 0);
        reservations.hold(orderId, storeId, taken, changed(locked, taken, now, Stock::reserve), now);
        return new Reservation.Reserved(locked);
    }

    /// Reserves all units of goods that the buyer already has. An item that the store does not carry is
    /// created at the price that the buyer pays, and missing units are recorded as a shortage.
    public Map<String, Item> reserveRegardless(
            UUID orderId, UUID storeId, SortedMap<String, Integer> pieces, Map<String, Money> prices, Instant now) {
        items.addMissing(
                storeId,
                pieces.keySet().stream()
                        .map(sku -> Item.unheard(
                                storeId, sku, new Description(sku, Objects.requireNonNull(prices.get(sku))), now))
                        .toList());
        SortedMap<String, Item> locked = items.lock(storeId, pieces.keySet());
        reservations.hold(orderId, storeId, pieces, changed(locked, pieces, now, Stock::reserveRegardless), now);
        return locked;
    }

    /// Replaces the order's reservation at its store with another basket, provided that each additional
    /// unit is in stock.
    public Reservation exchange(UUID orderId, UUID storeId, SortedMap<String, Integer> pieces, Instant now) {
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
            if (item == null) {
                return new Reservation.NotCarried(sku);
            }
            int more = pieces.getOrDefault(sku, 0) - held.getOrDefault(sku, 0);
            if (more > 0 && !item.canReserve(more, 0)) {
                return new Reservation.SoldOut(sku);
            }
            if (more != 0) {
                changed.add(item.withStock(
                        more > 0 ? item.stock().reserve(more) : item.stock().release(-more), now));
            }
        }
        reservations.hold(orderId, storeId, pieces, changed, now);
        return new Reservation.Reserved(locked);
    }

    /// Releases the order's reservation.
    public void release(UUID orderId, Instant now) {
        reservations.take(orderId).ifPresent(held -> {
            SortedMap<String, Item> locked =
                    items.lock(held.storeId(), held.pieces().keySet());
            items.restock(held.storeId(), changed(locked, held.pieces(), now, Stock::release), List.of());
        });
    }

    /// Records that the order's reserved goods have left the store.
    ///
    /// @param kind the kind of stock movement, `sold` or `left_with_order`
    /// @param at when the goods left; an earlier count is corrected by this movement
    public void sell(UUID orderId, String kind, Instant at, Instant now) {
        reservations.take(orderId).ifPresent(held -> {
            SortedMap<String, Item> locked =
                    items.lock(held.storeId(), held.pieces().keySet());
            items.restock(
                    held.storeId(),
                    changed(locked, held.pieces(), now, Stock::sell),
                    held.pieces().entrySet().stream()
                            .map(line -> new Movement(line.getKey(), at, -line.getValue(), kind, orderId))
                            .toList());
        });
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
