package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where refunds live.
@Repository
public class Refunds {

    private final JdbcClient jdbc;

    Refunds(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Refund refund) {
        jdbc.sql("""
                insert into refund
                    (id, order_id, amount, currency, reason, fault, requested_by, status, requested_at, settled_at)
                values (:id, :orderId, :amount, :currency, :reason, :fault, :requestedBy, :status, :requestedAt,
                    :settledAt::timestamptz)
                """)
                .param("id", refund.id())
                .param("orderId", refund.orderId())
                .param("amount", refund.amount().amount())
                .param("currency", refund.amount().currency())
                .param("reason", WireValues.word(refund.reason()))
                .param("fault", WireValues.word(refund.fault()))
                .param("requestedBy", refund.requestedBy().id())
                .param("status", WireValues.word(refund.status()))
                .param("requestedAt", WireValues.timeOrNull(refund.requestedAt()))
                .param("settledAt", WireValues.timeOrNull(refund.settledAt()))
                .update();
    }

    public Refund get(UUID id) {
        return jdbc.sql("select * from refund where id = :id")
                .param("id", id)
                .query(Row.to(Refunds::refund))
                .single();
    }

    /// Writes what became of one.
    public void save(Refund refund) {
        jdbc.sql("update refund set status = :status, settled_at = :settledAt where id = :id")
                .param("id", refund.id())
                .param("status", WireValues.word(refund.status()))
                .param("settledAt", WireValues.timeOrNull(refund.settledAt()))
                .update();
    }

    /// At most `limit` of an order, the latest first.
    public List<Refund> list(UUID orderId, int limit) {
        return jdbc.sql("""
                select * from refund where order_id = :orderId
                order by requested_at desc, id desc
                limit :limit
                """)
                .param("orderId", orderId)
                .param("limit", limit)
                .query(Row.to(Refunds::refund))
                .list();
    }

    private static Refund refund(Row row) throws SQLException {
        return new Refund(
                row.uuid("id"),
                row.uuid("order_id"),
                new Money(row.number("amount"), row.text("currency")),
                WireValues.constant(RefundReason.class, row.text("reason")),
                WireValues.constant(Fault.class, row.text("fault")),
                new Actor(Actor.Kind.OPERATOR, row.text("requested_by")),
                WireValues.constant(Refund.Status.class, row.text("status")),
                row.instant("requested_at"),
                row.findInstant("settled_at").orElse(null));
    }
}
