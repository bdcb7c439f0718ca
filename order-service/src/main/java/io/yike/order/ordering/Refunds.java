package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores refunds.
@Repository
public class Refunds {

    /// The actors whose id has their kind as a prefix in `requested_by`. Any other value is an operator's id.
    private static final List<Actor.Kind> PREFIXED = List.of(Actor.Kind.PLATFORM, Actor.Kind.STORE);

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
                .param("reason", WireValues.wireValue(refund.reason()))
                .param("fault", WireValues.wireValue(refund.fault()))
                .param("requestedBy", stored(refund.requestedBy()))
                .param("status", WireValues.wireValue(refund.status()))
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

    /// Saves the outcome of a refund.
    public void save(Refund refund) {
        jdbc.sql("update refund set status = :status, settled_at = :settledAt where id = :id")
                .param("id", refund.id())
                .param("status", WireValues.wireValue(refund.status()))
                .param("settledAt", WireValues.timeOrNull(refund.settledAt()))
                .update();
    }

    /// Lists at most `limit` refunds of an order, newest first.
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

    /// Returns the sum of each order's refunds that were not refused, in minor units. An order without any is absent.
    public Map<UUID, Long> totals(Collection<UUID> orderIds) {
        return jdbc
                .sql("""
                        select order_id, sum(amount)::bigint as total from refund
                        where order_id = any(:orderIds) and status <> 'refused' and amount > 0 group by order_id
                        """)
                .param("orderIds", orderIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("order_id"), row.number("total"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static @Nullable String stored(Actor actor) {
        return PREFIXED.contains(actor.kind()) ? prefix(actor.kind()) + actor.id() : actor.id();
    }

    private static Actor actor(String stored) {
        return PREFIXED.stream()
                .filter(kind -> stored.startsWith(prefix(kind)))
                .map(kind -> new Actor(kind, stored.substring(prefix(kind).length())))
                .findFirst()
                .orElseGet(() -> new Actor(Actor.Kind.OPERATOR, stored));
    }

    private static String prefix(Actor.Kind kind) {
        return WireValues.wireValue(kind) + ":";
    }

    private static Refund refund(Row row) throws SQLException {
        return new Refund(
                row.uuid("id"),
                row.uuid("order_id"),
                new Money(row.number("amount"), row.text("currency")),
                WireValues.constant(RefundReason.class, row.text("reason")),
                WireValues.constant(Fault.class, row.text("fault")),
                actor(row.text("requested_by")),
                WireValues.constant(Refund.Status.class, row.text("status")),
                row.instant("requested_at"),
                row.findInstant("settled_at").orElse(null));
    }
}
