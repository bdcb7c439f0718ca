package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.StackAddresses;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot of the stores' stock, to compare with the later stock and the movements in between.
public final class StockSnapshot {

    /// `later_sale` pairs each write-off with the sales that were reserved before it and left after it. Movements get
    /// their ids under the item's lock, so the ids give their true order. `answered_at` is only the start of the
    /// acceptance's transaction, which can commit after a write-off that began later.
    private static final String PIECES = """
            with later_sale as (
                select write_off.store_id, write_off.sku, write_off.id as write_off_id, sale.id,
                       -sale.delta as pieces,
                       bool_or(write_off.at < offer.answered_at + interval '1 minute') as may_have_been_open
                  from stock_movement write_off
                  join item using (store_id, sku)
                  join stock_movement sale using (store_id, sku)
                  join offer on offer.store_id = sale.store_id and offer.order_id = sale.order_id
                 where write_off.kind = 'missing' and write_off.at >= coalesce(item.counted_at, '-infinity')
                   and sale.delta < 0 and sale.id > write_off.id and offer.offered_at <= write_off.at
                 group by write_off.store_id, write_off.sku, write_off.id, sale.id, sale.delta),
            need as (
                select store_id, sku, sum(pieces) - (
                           select sum(earlier.delta) from stock_movement earlier
                            where earlier.store_id = later_sale.store_id and earlier.sku = later_sale.sku
                              and earlier.id <= write_off_id) as pieces
                  from later_sale group by store_id, sku, write_off_id)
            select item.store_id || '/' || item.sku, item.on_hand - item.shortage,
                   coalesce((select sum(movement.delta) from stock_movement movement
                              where movement.store_id = item.store_id and movement.sku = item.sku), 0),
                   item.counted_at, coalesce(sold.pieces, 0), coalesce(needed.pieces, 0)
              from item
              left join (select store_id, sku, sum(pieces) as pieces
                           from (select distinct store_id, sku, id, pieces from later_sale where may_have_been_open) sale
                          group by store_id, sku) sold using (store_id, sku)
              left join (select store_id, sku, max(pieces) as pieces from need
                          group by store_id, sku) needed using (store_id, sku)
             where not item.uncounted""";

    private final Map<String, Pieces> before;

    private StockSnapshot(Map<String, Pieces> before) {
        this.before = Map.copyOf(before);
    }

    public static StockSnapshot take(StackAddresses stack) throws SQLException {
        try (var stores = Database.open(stack.database("store-service"))) {
            return take(stores);
        }
    }

    static StockSnapshot take(Database stores) throws SQLException {
        return new StockSnapshot(read(stores));
    }

    /// Checks that the stock equals the snapshot minus the sales since. Recounted and uncounted items are left out.
    public Invariant check(StackAddresses stack) throws SQLException {
        try (var stores = Database.open(stack.database("store-service"))) {
            return check(stores);
        }
    }

    Invariant check(Database stores) throws SQLException {
        var violations = new ArrayList<String>();
        long checked = 0;
        for (var now : read(stores).entrySet()) {
            var then = before.get(now.getKey());
            if (then == null || !then.isSameCount(now.getValue())) {
                continue;
            }
            checked++;
            long moved = now.getValue().moved() - then.moved();
            long expected = then.onHand() + moved;
            if (expected < 0) {
                expected = Math.min(0, expected + now.getValue().soldWrittenOffSince(then));
            }
            if (expected != now.getValue().onHand()) {
                violations.add("of item " + now.getKey() + " there were " + then.onHand() + ", " + -moved
                        + " left, and there are " + now.getValue().onHand());
            }
        }
        return new Invariant(2, Harm.OVERSOLD, "Stock equals the initial stock minus sales", checked, violations);
    }

    private static Map<String, Pieces> read(Database stores) throws SQLException {
        Map<String, Pieces> pieces = new HashMap<>();
        stores.rows(
                        PIECES,
                        row -> Map.entry(
                                row.text(1),
                                new Pieces(
                                        row.number(2), row.number(3), row.textOrNull(4), row.number(5), row.number(6))))
                .forEach(entry -> pieces.put(entry.getKey(), entry.getValue()));
        return pieces;
    }

    /// @param soldFromOpenOffers the pieces that were sold after a write-off at which their offer may have been open
    /// @param needed the stock before all movements that would have covered the sales reserved at each write-off
    private record Pieces(long onHand, long moved, @Nullable String countedAt, long soldFromOpenOffers, long needed) {

        /// The pieces that the store reported as sold out while their offer was open, and then sold. Pieces that the
        /// write-off left in stock do not count, so an accepted order cannot excuse another sale.
        long soldWrittenOffSince(Pieces then) {
            long uncovered = needed - (then.onHand - then.moved);
            return Math.max(0, Math.min(uncovered, soldFromOpenOffers - then.soldFromOpenOffers));
        }

        boolean isSameCount(Pieces other) {
            return String.valueOf(countedAt).equals(String.valueOf(other.countedAt));
        }
    }
}
