package io.yike.store.inventory;

import io.yike.store.inventory.Items.Movement;
import io.yike.store.inventory.domain.Item;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Takes items off sale that a store could not supply, until their next count or receipt. An item that is not
/// counted is sold out for today. Runs in the caller's transaction, after the order's routing and reservation have been
/// updated.
@Service
@Transactional(propagation = Propagation.MANDATORY)
public class ReportMissing {

    private final Items items;
    private final Reservations reservations;
    private final Shortages shortages;
    private final MarkSoldOut markSoldOut;
    private final Clock clock;

    ReportMissing(Items items, Reservations reservations, Shortages shortages, MarkSoldOut markSoldOut, Clock clock) {
        this.items = items;
        this.reservations = reservations;
        this.shortages = shortages;
        this.markSoldOut = markSoldOut;
        this.clock = clock;
    }

    /// Marks the items as missing and writes off the stock that accepted orders do not hold. A later receipt then
    /// does not put that stock back on sale, and open offers go to other stores. Orders for later keep their
    /// reservations, which show as a shortage.
    public void soldOut(UUID storeId, Collection<String> skus, Instant now) {
        if (skus.isEmpty()) {
            return;
        }
        List<Item> changed = new ArrayList<>();
        List<Movement> movements = new ArrayList<>();
        for (Item item : items.lock(storeId, skus).values()) {
            if (item.isUncounted()) {
                changed.add(marked(item, now));
                continue;
            }
            int counted = item.stock().counted();
            int left = Math.min(counted, reservations.heldByAccepted(storeId, item.sku()));
            changed.add(item.withStock(item.stock().count(left), now).missing(now, now));
            if (left < counted) {
                // The time is read under the lock, so it follows every reservation and movement that it includes.
                movements.add(new Movement(item, clock.instant(), left - counted, "missing", null));
            }
            if (left < item.stock().reserved()) {
                shortages.report(storeId, item.sku(), now);
            }
        }
        items.saveStock(storeId, changed, movements);
        items.save(storeId, changed);
    }

    /// Takes items off sale that may be sold out, but keeps their stock.
    public void suspected(UUID storeId, Collection<String> skus, Instant now) {
        if (!skus.isEmpty()) {
            items.save(
                    storeId,
                    items.lock(storeId, skus).values().stream()
                            .map(item -> marked(item, now))
                            .toList());
        }
    }

    /// Handles a store's report that an order's goods are sold out, without saying which. A single item is written
    /// off; several are only taken off sale.
    public void unspecifiedSoldOut(UUID storeId, Collection<String> skus, Instant now) {
        if (skus.stream().distinct().count() == 1) {
            soldOut(storeId, skus, now);
        } else {
            suspected(storeId, skus, now);
        }
    }

    /// Handles a report that an order's goods are sold out, which may name some of them.
    public void soldOutAmong(UUID storeId, Collection<String> ordered, Collection<String> named, Instant now) {
        if (named.isEmpty()) {
            unspecifiedSoldOut(storeId, ordered, now);
        } else {
            soldOut(storeId, named, now);
        }
    }

    private Item marked(Item item, Instant now) {
        if (!item.isUncounted()) {
            return item.missing(now, now);
        }
        return item.isMissingAt(now) ? item : markSoldOut.forToday(item, now);
    }
}
