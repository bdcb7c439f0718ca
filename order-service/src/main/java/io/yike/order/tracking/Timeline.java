package io.yike.order.tracking;

import io.yike.kit.jdbc.DeferredWrite;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.jdbc.Row;
import io.yike.order.wire.Rows;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the timeline of each order, in the sequence in which its events were recorded.
@Repository
public class Timeline {

    private record Appended(UUID orderId, String entry) {}

    private static final DeferredWrite<Appended> APPENDED = DeferredWrite.<Appended>of("new_timeline_entry")
            .column("order_id", "uuid", Appended::orderId)
            .column("entry", "jsonb", Appended::entry)
            .flushedBeforeUseOf("timeline_entry")
            .writtenBy("""
                    appended_entry as (
                        insert into timeline_entry (order_id, sequence, type, at, entry)
                        select order_id,
                            (select coalesce(max(sequence), 0) from timeline_entry where order_id = added.order_id)
                                + row_number() over (partition by order_id order by number),
                            entry ->> 'type', (entry ->> 'at')::timestamptz, entry
                        from new_timeline_entry added)""");

    private final JdbcClient jdbc;
    private final DeferredWrites writes;

    Timeline(JdbcClient jdbc, DeferredWrites writes) {
        this.jdbc = jdbc;
        this.writes = writes;
    }

    /// Appends an entry. The caller must hold the lock on the order, so that no sequence is repeated or skipped.
    public void append(UUID orderId, TimelineEntry entry) {
        writes.add(APPENDED, new Appended(orderId, Rows.json(entry.fields())));
    }

    /// Lists at most `limit` entries after `sequence`, oldest first.
    ///
    /// @param stores the reading stores, which see neither payment entries nor those of other stores; null for all
    ///     entries
    List<StoredEntry> list(UUID orderId, @Nullable Set<UUID> stores, long sequence, int limit) {
        return jdbc.sql("""
                select t.sequence, t.entry, o.placed_at
                from timeline_entry t join orders o on o.id = t.order_id
                where t.order_id = :orderId and t.sequence > :sequence
                    and (:whole or (t.type not like 'payment.%'
                        and (t.entry ->> 'storeId' is null or (t.entry ->> 'storeId')::uuid = any(:stores))))
                order by t.sequence
                limit :limit
                """)
                .param("orderId", orderId)
                .param("sequence", sequence)
                .param("whole", stores == null)
                .param("stores", stores == null ? new UUID[0] : stores.toArray(UUID[]::new))
                .param("limit", limit)
                .query(Row.to(row -> new StoredEntry(
                        row.number("sequence"), row.instant("placed_at"), Rows.readObject(row.text("entry")))))
                .list();
    }

    /// Returns when the order's latest entry of this type happened.
    public Optional<Instant> findLatest(UUID orderId, String type) {
        return jdbc.sql("""
                        select at from timeline_entry where order_id = :orderId and type = :type
                        order by sequence desc limit 1
                        """)
                .param("orderId", orderId)
                .param("type", type)
                .query(Row.to(row -> row.instant("at")))
                .optional();
    }

    /// Returns the sequence of the last entry of each of these orders.
    Map<UUID, Long> latest(Collection<UUID> orderIds) {
        record Latest(UUID orderId, long sequence) {}
        return jdbc
                .sql("""
                select order_id, max(sequence) as sequence from timeline_entry
                where order_id = any(:orderIds)
                group by order_id
                """)
                .param("orderIds", orderIds.toArray(UUID[]::new))
                .query(Row.to(row -> new Latest(row.uuid("order_id"), row.number("sequence"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Latest::orderId, Latest::sequence));
    }
}
