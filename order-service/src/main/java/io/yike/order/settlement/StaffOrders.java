package io.yike.order.settlement;

import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which orders a store's own staff have placed as residents.
@Repository
public class StaffOrders {

    private final JdbcClient jdbc;

    StaffOrders(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Records the stores for which the buyer works.
    public void add(UUID orderId, Set<UUID> storeIds) {
        jdbc.sql("insert into staff_order (order_id, store_ids) values (:orderId, :storeIds)")
                .param("orderId", orderId)
                .param("storeIds", storeIds.toArray(UUID[]::new))
                .update();
    }

    public boolean isByStaffOf(UUID storeId, UUID orderId) {
        return jdbc.sql(
                        "select exists (select from staff_order where order_id = :orderId and :storeId = any(store_ids))")
                .param("orderId", orderId)
                .param("storeId", storeId)
                .query(Boolean.class)
                .single();
    }
}
