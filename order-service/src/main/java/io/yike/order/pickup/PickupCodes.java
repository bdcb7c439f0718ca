package io.yike.order.pickup;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the pickup codes of orders.
@Repository
public class PickupCodes {

    private final JdbcClient jdbc;

    PickupCodes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Optional<PickupCode> find(UUID orderId) {
        return jdbc.sql("select digits, wrong_tries, issued_at from pickup_code where order_id = :orderId")
                .param("orderId", orderId)
                .query(Row.to(row ->
                        new PickupCode(row.text("digits"), row.integer("wrong_tries"), row.instant("issued_at"))))
                .optional();
    }

    /// Returns the store's order that has this code and has not ended.
    Optional<UUID> findOrder(UUID storeId, String digits) {
        return jdbc.sql("select order_id from pickup_code where open_at_store = :storeId and digits = :digits")
                .param("storeId", storeId)
                .param("digits", digits)
                .query(UUID.class)
                .optional();
    }

    /// Replaces the order's code. Returns false, and leaves the order without a code, if another open order of the
    /// store has these digits.
    boolean replace(UUID orderId, PickupCode code) {
        delete(orderId);
        return jdbc.sql("""
                insert into pickup_code (order_id, digits, wrong_tries, issued_at, open_at_store)
                values (:orderId, :digits, 0, :issuedAt, (select store_id from orders where id = :orderId))
                on conflict do nothing
                """)
                        .param("orderId", orderId)
                        .param("digits", code.digits())
                        .param("issuedAt", WireValues.timeOrNull(code.issuedAt()))
                        .update()
                == 1;
    }

    void delete(UUID orderId) {
        jdbc.sql("delete from pickup_code where order_id = :orderId")
                .param("orderId", orderId)
                .update();
    }

    void saveWrongTries(UUID orderId, PickupCode code) {
        jdbc.sql("update pickup_code set wrong_tries = :wrongTries where order_id = :orderId")
                .param("orderId", orderId)
                .param("wrongTries", code.wrongTries())
                .update();
    }

    /// Frees the digits of an ended order for other orders of its store.
    void release(UUID orderId) {
        jdbc.sql("update pickup_code set open_at_store = null where order_id = :orderId")
                .param("orderId", orderId)
                .update();
    }
}
