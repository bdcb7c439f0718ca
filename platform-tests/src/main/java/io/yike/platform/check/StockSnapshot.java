package io.yike.platform.check;

import io.yike.demo.StackAddresses;
import io.yike.local.invariants.Database;
import io.yike.local.invariants.InvariantCheck.Harm;
import io.yike.local.invariants.InvariantCheck.Invariant;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot of the stores' stock, to compare with the later stock and the movements in between.
public final class StockSnapshot {

    private static final String PIECES = """
            select item.store_id || '/' || item.sku, item.on_hand - item.shortage,
                   coalesce((select sum(movement.delta) from stock_movement movement
                              where movement.store_id = item.store_id and movement.sku = item.sku), 0),
                   item.counted_at,
                   (select coalesce(-sum(sale.delta), 0) from stock_movement sale
                     where sale.store_id = item.store_id and sale.sku = item.sku and sale.kind = 'sold'
                       and exists (select from stock_movement write_off join offer using (store_id)
                                    where write_off.store_id = sale.store_id and write_off.sku = sale.sku
                                      and write_off.kind = 'missing' and offer.order_id = sale.order_id
                                      and offer.offered_at <= write_off.at and write_off.at < offer.answered_at))
              from item""";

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

    /// Checks that the stock equals the snapshot minus the sales since. An item that was recounted is left out.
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
                expected = Math.min(0, expected + now.getValue().soldWrittenOff() - then.soldWrittenOff());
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
                                new Pieces(row.number(2), row.number(3), row.textOrNull(4), row.number(5))))
                .forEach(entry -> pieces.put(entry.getKey(), entry.getValue()));
        return pieces;
    }

    /// @param soldWrittenOff the pieces that the store reported as sold out while their offer was open, and then sold
    private record Pieces(long onHand, long moved, @Nullable String countedAt, long soldWrittenOff) {

        boolean isSameCount(Pieces other) {
            return String.valueOf(countedAt).equals(String.valueOf(other.countedAt));
        }
    }
}
