package io.yike.store.routing;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which group-buying rounds go ahead, and finds their orders.
@Repository
public class RoundRoutings {

    private final JdbcClient jdbc;

    RoundRoutings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void confirm(UUID roundId, Instant now) {
        jdbc.sql("INSERT INTO confirmed_round (round_id, confirmed_at) VALUES (:round, :now) ON CONFLICT DO NOTHING")
                .param("round", roundId)
                .param("now", Row.utc(now))
                .update();
    }

    boolean isConfirmed(UUID roundId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM confirmed_round WHERE round_id = :round)")
                .param("round", roundId)
                .query(Boolean.class)
                .single();
    }

    /// Returns the orders that hold stock and have no offer yet, oldest first.
    List<UUID> heldOrders(UUID roundId) {
        return jdbc.sql(
                        "SELECT order_id FROM routing WHERE round_id = :round AND state = 'scheduled' ORDER BY placed_at")
                .param("round", roundId)
                .query(Row.to(row -> row.uuid("order_id")))
                .list();
    }

    public List<UUID> acceptedOffers(UUID storeId, UUID roundId) {
        return jdbc.sql(
                        "SELECT offer_id FROM routing WHERE round_id = :round AND store_id = :store AND state = 'accepted'")
                .param("round", roundId)
                .param("store", storeId)
                .query(Row.to(row -> row.uuid("offer_id")))
                .list();
    }
}
