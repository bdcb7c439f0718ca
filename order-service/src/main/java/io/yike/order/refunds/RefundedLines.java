package io.yike.order.refunds;

import io.yike.kit.jdbc.Row;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the order lines that refunds are for, as they or their resales name them. A refund of an earlier release
/// has the lines of its claim.
@Repository
class RefundedLines {

    private final JdbcClient jdbc;

    RefundedLines(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the line numbers by refund, and omits the refunds that name no line.
    Map<UUID, List<Integer>> ofOrders(Collection<UUID> orderIds) {
        return jdbc
                .sql("""
                select refund_id, unnest(lines) as line from refund_scope where order_id = any(:orders)
                union
                select refund_id, unnest(lines) from refund_claim claim
                where order_id = any(:orders) and refund_id is not null
                    and not exists (select from refund_scope where refund_id = claim.refund_id)
                union
                select refund_id, jsonb_array_elements_text(lines)::integer from resale
                where order_id = any(:orders) and refund_id is not null
                order by line
                """)
                .param("orders", orderIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("refund_id"), row.integer("line"))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
