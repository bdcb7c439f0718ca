package io.yike.order.regulars;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.order.wire.Rows;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores standing orders, and which order each has in a meal.
@Repository
public class StandingOrders {

    private static final Duration RETENTION = Duration.ofDays(90);

    private static final String SELECT = "select * from standing_order\n";

    private final JdbcClient jdbc;

    StandingOrders(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A standing order's order in a meal.
    public record Link(UUID standingOrderId, UUID roundId, UUID orderId) {}

    @Bean
    Recurring purgeStandingOrders() {
        return Deadlines.every(
                Duration.ofDays(1),
                "purge-standing-orders",
                now -> jdbc.sql("delete from standing_order where used_at < :before")
                        .param("before", Row.utc(now.minus(RETENTION)))
                        .update());
    }

    /// Inserts or replaces a standing order.
    ///
    /// @param usedAt the retention period counts from this time
    void save(StandingOrder standing, Instant usedAt) {
        jdbc.sql("""
                        insert into standing_order (id, store_id, member_id, terms, created_at, used_at, version)
                        values (:id, :storeId, :memberId, :terms::jsonb, :createdAt, :usedAt, :version)
                        on conflict (id) do update set member_id = excluded.member_id, terms = excluded.terms,
                            used_at = excluded.used_at, version = excluded.version
                        """)
                .param("id", standing.id())
                .param("storeId", standing.storeId())
                .param("memberId", standing.memberId())
                .param("terms", Rows.json(standing.terms()))
                .param("createdAt", Row.utc(standing.createdAt()))
                .param("usedAt", Row.utc(usedAt))
                .param("version", standing.version())
                .update();
    }

    void delete(UUID id) {
        jdbc.sql("delete from standing_order where id = :id").param("id", id).update();
    }

    public Optional<StandingOrder> find(UUID id) {
        return jdbc.sql(SELECT + "where id = :id")
                .param("id", id)
                .query(Row.to(StandingOrders::standingOrder))
                .optional();
    }

    Optional<StandingOrder> findLocked(UUID id) {
        return jdbc.sql(SELECT + "where id = :id for no key update")
                .param("id", id)
                .query(Row.to(StandingOrders::standingOrder))
                .optional();
    }

    List<StandingOrder> lockOfMembers(List<UUID> memberIds) {
        return jdbc.sql(SELECT + "where member_id = any(:ids) order by id for no key update")
                .param("ids", memberIds.toArray(UUID[]::new))
                .query(Row.to(StandingOrders::standingOrder))
                .list();
    }

    /// Lists a store's standing orders, newest first.
    public List<StandingOrder> list(UUID storeId, @Nullable Cursor after, int limit) {
        return jdbc.sql(SELECT + """
                        where store_id = :storeId
                        and (:afterAt::timestamptz is null or (created_at, id) < (:afterAt, :afterId::uuid))
                        order by created_at desc, id desc limit :limit
                        """)
                .param("storeId", storeId)
                .param("afterAt", after == null ? null : Row.utc(after.at()))
                .param("afterId", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(StandingOrders::standingOrder))
                .list();
    }

    /// Whether a resident's erasure waits for one of the orders of this standing order.
    public boolean delaysErasure(UUID id) {
        return jdbc.sql("""
                select exists (
                    select from erasure e, standing_order_meal m
                    where e.state = 'waiting' and m.standing_order_id = :id
                        and e.waits_for @> jsonb_build_array(jsonb_build_object('id', m.order_id)))
                """).param("id", id).query(Boolean.class).single();
    }

    void link(Link link, Instant now) {
        jdbc.sql("""
                        with used as (update standing_order set used_at = greatest(used_at, :now) where id = :id)
                        insert into standing_order_meal (standing_order_id, round_id, order_id) values (:id, :roundId, :orderId)
                        on conflict (standing_order_id, round_id) do update set order_id = excluded.order_id
                        """)
                .param("id", link.standingOrderId())
                .param("roundId", link.roundId())
                .param("orderId", link.orderId())
                .param("now", Row.utc(now))
                .update();
    }

    void unlink(Link link) {
        jdbc.sql("delete from standing_order_meal where order_id = :orderId")
                .param("orderId", link.orderId())
                .update();
    }

    void unlinkCancelled(UUID id, UUID roundId) {
        jdbc.sql("""
                delete from standing_order_meal m using orders o
                where m.standing_order_id = :id and m.round_id = :roundId and o.id = m.order_id and o.state = 'cancelled'
                """).param("id", id).param("roundId", roundId).update();
    }

    /// Returns the orders that these standing orders have in these meals. One that the store could not supply does not
    /// count, so that it is placed again.
    List<Link> links(List<UUID> ids, Collection<UUID> roundIds) {
        return jdbc.sql("""
                        select m.* from standing_order_meal m join orders o on o.id = m.order_id
                        where m.standing_order_id = any(:ids) and m.round_id = any(:roundIds) and o.state <> 'unfulfilled'
                        """)
                .param("ids", ids.toArray(UUID[]::new))
                .param("roundIds", roundIds.toArray(UUID[]::new))
                .query(Row.to(
                        row -> new Link(row.uuid("standing_order_id"), row.uuid("round_id"), row.uuid("order_id"))))
                .list();
    }

    private static StandingOrder standingOrder(Row row) throws SQLException {
        return new StandingOrder(
                row.uuid("id"),
                row.uuid("store_id"),
                row.findUuid("member_id").orElse(null),
                Rows.read(row.text("terms"), StandingOrder.Terms.class),
                row.instant("created_at"),
                row.number("version"));
    }
}
