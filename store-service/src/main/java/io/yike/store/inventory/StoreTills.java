package io.yike.store.inventory;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores whether each store rings up Yike's orders in its own till.
@Repository
public class StoreTills {

    private final JdbcClient jdbc;

    StoreTills(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the store's answer, if it has given one.
    public Optional<Boolean> ringsUpOrders(UUID storeId) {
        return jdbc.sql("SELECT rings_up_orders FROM store_till WHERE store_id = :store")
                .param("store", storeId)
                .query(Row.to(row -> row.flag("rings_up_orders")))
                .optional();
    }

    public void save(UUID storeId, boolean ringsUpOrders) {
        jdbc.sql("""
                        INSERT INTO store_till (store_id, rings_up_orders) VALUES (:store, :ringsUp)
                        ON CONFLICT (store_id) DO UPDATE SET rings_up_orders = excluded.rings_up_orders""").param("store", storeId).param("ringsUp", ringsUpOrders).update();
    }

    /// Returns the time of the till's newest figure, or else of the newest count.
    public Optional<Instant> stockUpdatedAt(UUID storeId) {
        return jdbc.sql("SELECT coalesce(max(till_figure_at), max(counted_at)) AS at FROM item WHERE store_id = :store")
                .param("store", storeId)
                .query(Row.to(row -> row.findInstant("at")))
                .single();
    }
}
