package io.yike.order.erasure;

import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The audit log of who read the recipient details of orders.
@Repository
public class RecipientReadings {

    private final JdbcClient jdbc;

    RecipientReadings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// One entry of the audit log.
    public record Reading(UUID id, UUID orderId, String reader, Instant readAt) {}

    /// Logs a read of all the resident's orders that still have contact details.
    void addForResident(UUID residentId, String reader, Instant at) {
        jdbc.sql("""
                insert into recipient_reading (order_id, reader, read_at)
                select o.id, :reader, :at from orders o join order_contact c on c.order_id = o.id
                where o.resident_id = :resident and num_nonnulls(c.recipient_name, c.payer_name, c.address, c.bag_name) > 0
                """)
                .param("resident", residentId)
                .param("reader", reader)
                .param("at", Row.utc(at))
                .update();
    }

    /// Lists audit log entries, newest first.
    ///
    /// @param orderId only the entries of this order; null for all
    /// @param residentId only the entries of this resident's orders; null for all
    public List<Reading> list(@Nullable UUID orderId, @Nullable UUID residentId, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                select r.* from recipient_reading r
                        where (:order::uuid is null or r.order_id = :order::uuid)
                    and (:resident::uuid is null
                        or r.order_id = any(array(select id from orders where resident_id = :resident::uuid)))
                    and (:at::timestamptz is null or (r.read_at, r.id) < (:at::timestamptz, :after::uuid))
                order by r.read_at desc, r.id desc
                limit :limit
                """)
                .param("order", orderId)
                .param("resident", residentId)
                .param("at", after == null ? null : Row.utc(after.at()))
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(row ->
                        new Reading(row.uuid("id"), row.uuid("order_id"), row.text("reader"), row.instant("read_at"))))
                .list();
    }
}
