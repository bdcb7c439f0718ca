package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.demo.StackAddresses;
import java.sql.SQLException;
import java.time.Instant;

/// Orders that a courier has delivered. Each needs events between order-, store- and dispatch-service.
public final class DeliveredOrders {

    private DeliveredOrders() {}

    public static long placedSince(StackAddresses stack, Instant since) throws SQLException {
        try (var orders = Database.open(stack.database("order-service"));
                var dispatch = Database.open(stack.database("dispatch-service"))) {
            var completed = orders.rows(
                    "select id from orders where status = 'completed' and placed_at >= '" + since + "'",
                    row -> row.text(1));
            return dispatch.count(
                    "select count(*) from delivery where state = 'delivered' and order_id = any('{%s}'::uuid[])"
                            .formatted(String.join(",", completed)));
        }
    }
}
