package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.PickupCode;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where the codes of pickup orders live.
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

    /// Writes the code, over the one before.
    public void save(UUID orderId, PickupCode code) {
        jdbc.sql("""
                insert into pickup_code (order_id, digits, wrong_tries, issued_at)
                values (:orderId, :digits, :wrongTries, :issuedAt)
                on conflict (order_id) do update
                set digits = excluded.digits, wrong_tries = excluded.wrong_tries, issued_at = excluded.issued_at
                """)
                .param("orderId", orderId)
                .param("digits", code.digits())
                .param("wrongTries", code.wrongTries())
                .param("issuedAt", WireValues.timeOrNull(code.issuedAt()))
                .update();
    }
}
