package io.yike.order.settlement;

import io.yike.kit.jdbc.Row;
import io.yike.order.wire.Rows;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which lines of a returned bag the store can sell again.
@Repository
public class Resales {

    /// The resaleable lines of one order.
    ///
    /// @param amount what the buyer was still charged for them
    /// @param storePrice what the store was credited for them
    /// @param refundId null if the buyer had paid nothing, so that `amount` was deducted from the debt
    public record Resale(
            List<Integer> lines,
            Money amount,
            Money storePrice,
            @Nullable UUID refundId,
            Instant markedAt) {}

    private final JdbcClient jdbc;

    Resales(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(UUID orderId, Resale resale, String markedBy) {
        jdbc.sql("""
                insert into resale (order_id, lines, amount, store_price, currency, refund_id, marked_by, marked_at)
                values (:orderId, :lines::jsonb, :amount, :storePrice, :currency, :refundId::uuid, :markedBy, :at)
                """)
                .param("orderId", orderId)
                .param("lines", Rows.json(resale.lines()))
                .param("amount", resale.amount().amount())
                .param("storePrice", resale.storePrice().amount())
                .param("currency", resale.amount().currency())
                .param("refundId", resale.refundId())
                .param("markedBy", markedBy)
                .param("at", Row.utc(resale.markedAt()))
                .update();
    }

    public Optional<Resale> find(UUID orderId) {
        return jdbc.sql("select * from resale where order_id = :orderId")
                .param("orderId", orderId)
                .query(Row.to(row -> new Resale(
                        List.of(Rows.read(row.text("lines"), Integer[].class)),
                        new Money(row.number("amount"), row.text("currency")),
                        new Money(row.number("store_price"), row.text("currency")),
                        row.findUuid("refund_id").orElse(null),
                        row.instant("marked_at"))))
                .optional();
    }
}
