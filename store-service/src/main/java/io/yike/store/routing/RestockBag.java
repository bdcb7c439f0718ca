package io.yike.store.routing;

import io.yike.contracts.event.SaleableLine;
import io.yike.contracts.event.StoreBagRestocked;
import io.yike.store.inventory.AdjustStock;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Item;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.routing.domain.Routing;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Puts the saleable goods of a returned bag back into stock, once per offer.
@Service
public class RestockBag {

    private final Routings routings;
    private final ReturnedBags bags;
    private final Items items;
    private final AdjustStock adjustStock;
    private final Clock clock;

    RestockBag(Routings routings, ReturnedBags bags, Items items, AdjustStock adjustStock, Clock clock) {
        this.routings = routings;
        this.bags = bags;
        this.items = items;
        this.adjustStock = adjustStock;
        this.clock = clock;
    }

    /// The outcome of restocking.
    public enum Restocking {
        /// The bag was restocked, now or by an earlier request with the same lines.
        DONE,
        RESTOCKED_OTHERWISE,
        NOT_RETURNED
    }

    /// Adds these lines of the offer's bag to the stock. The other lines are written off.
    @Transactional
    public Restocking restock(Offer offer, Collection<PackedLine> saleable) {
        // Lock the routing before the items, as a late pickup event does, to avoid a deadlock.
        Routing routing = routings.lock(offer.orderId()).orElseThrow();
        SortedSet<String> names = saleable.stream()
                .map(line -> line.line() + " " + line.sku())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!bags.markRestocked(offer.id(), names, clock.instant())) {
            return bags.wasRestockedWith(offer.id(), names)
                    .map(same -> same ? Restocking.DONE : Restocking.RESTOCKED_OTHERWISE)
                    .orElse(Restocking.NOT_RETURNED);
        }
        List<String> skus = saleable.stream().map(PackedLine::sku).toList();
        Map<String, Item> locked = items.lock(offer.storeId(), skus);
        for (PackedLine line : saleable) {
            Item item = locked.get(line.sku());
            // Skip an item that has changed between pieces and grams since: its stock was counted again.
            if (item != null && item.isWeighed() == (line.weight() != null)) {
                adjustStock.restock(offer.storeId(), line.sku(), line.stock(), offer.orderId());
            }
        }
        List<SaleableLine> lines = saleable.stream()
                .map(line -> new SaleableLine(line.line(), line.sku()))
                .toList();
        Instant now = clock.instant();
        var event = new StoreBagRestocked(offer.orderId(), offer.storeId(), lines, now);
        routings.save(routing, List.of(), List.of(new RoutingEvents.PendingEvent(StoreBagRestocked.TYPE, event)), now);
        return Restocking.DONE;
    }
}
