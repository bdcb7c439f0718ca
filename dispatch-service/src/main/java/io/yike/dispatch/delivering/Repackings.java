package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Records when a store last changed a bag's items, so that change events that arrive out of order can be ignored.
@Repository
class Repackings {

    private final JdbcClient jdbc;

    Repackings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records a change with its items, and returns whether it is the latest one.
    boolean recordIfLatest(DeliveryOrder order, Instant changedAt) {
        return jdbc.sql("""
                UPDATE delivery SET repacked_at = :at, items = CASE WHEN items IS NOT NULL THEN :items::jsonb END
                WHERE order_id = :orderId AND store_id = :storeId AND (repacked_at IS NULL OR repacked_at < :at)
                """)
                        .param("orderId", order.orderId())
                        .param("storeId", order.storeId())
                        .param("items", DeliveryRows.items(order.label()))
                        .param("at", Row.utc(changedAt))
                        .update()
                == 1;
    }
}
