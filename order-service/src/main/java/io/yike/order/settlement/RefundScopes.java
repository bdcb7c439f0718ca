package io.yike.order.settlement;

import io.yike.kit.jdbc.Row;
import io.yike.order.wire.Rows;
import io.yike.payments.refund.RefundedItem;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores what each refund is for.
@Repository
public class RefundScopes {

    private final JdbcClient jdbc;

    RefundScopes(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(UUID refundId, UUID orderId, RefundScope scope) {
        jdbc.sql("""
                insert into refund_scope
                    (refund_id, order_id, items, lines, fee, store_price, borne_by_city, forgives_debt)
                values (:refundId, :orderId, :items::jsonb, :lines, :fee, :storePrice::bigint, :byCity, :forgivesDebt)
                """)
                .param("refundId", refundId)
                .param("orderId", orderId)
                .param("items", Rows.json(scope.items()))
                .param("lines", scope.lines().toArray(Integer[]::new))
                .param("fee", scope.fee())
                .param("storePrice", scope.storePrice())
                .param("byCity", scope.isBorneByCity())
                .param("forgivesDebt", scope.forgivesDebt())
                .update();
    }

    /// Returns the scopes of an order's refunds by their ids. A refund of an earlier release has none.
    public Map<UUID, RefundScope> of(UUID orderId) {
        return jdbc
                .sql("select *, to_json(lines) as line_numbers from refund_scope where order_id = :orderId")
                .param("orderId", orderId)
                .query(Row.to(row -> Map.entry(
                        row.uuid("refund_id"),
                        new RefundScope(
                                List.of(Rows.read(row.text("items"), RefundedItem[].class)),
                                List.of(Rows.read(row.text("line_numbers"), Integer[].class)),
                                row.number("fee"),
                                row.findNumber("store_price").orElse(null),
                                row.flag("borne_by_city"),
                                row.flag("forgives_debt")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns what refunds have taken off the buyer's debt, in minor units.
    public long forgiven(UUID orderId) {
        return jdbc.sql("""
                select coalesce(sum(r.amount), 0)::bigint from refund_scope s join refund r on r.id = s.refund_id
                where s.order_id = :orderId and s.forgives_debt
                """).param("orderId", orderId).query(Long.class).single();
    }
}
