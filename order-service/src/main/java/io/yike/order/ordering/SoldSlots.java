package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.order.quoting.domain.SlotLimit;
import io.yike.order.quoting.domain.Window;
import java.time.Duration;
import java.time.Instant;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Counts the orders that are sold for a store's time slot. store-service counts them too, to list free slots, but only
/// after their events have arrived.
///
/// A slot's capacity is checked only when an order is sold. An order that another store gives up may exceed it, because
/// that does less harm than a paid order that fails.
@Repository
class SoldSlots {

    private static final Duration LENGTH = Duration.ofMinutes(30);

    private final JdbcClient jdbc;

    SoldSlots(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Locks the slot in which the window starts until the transaction ends, and returns whether it has a free place.
    boolean lockIfFree(SlotLimit limit, Window window) {
        long slot = Math.floorDiv(window.start().getEpochSecond(), LENGTH.toSeconds());
        Instant start = Instant.ofEpochSecond(slot * LENGTH.toSeconds());
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:slot, 0))::text")
                .param("slot", "slot " + limit.storeId() + " " + slot)
                .query(String.class)
                .list();
        return jdbc.sql("""
                        select count(*) from orders
                        where ended_at is null and window_start >= :start and window_start < :end
                            and agreement ->> 'testRun' is null and agreement -> 'namedStore' ->> 'roundId' is null
                            and coalesce(store_id::text, agreement -> 'quoted' -> 'slot' ->> 'storeId',
                                agreement -> 'namedStore' ->> 'id', agreement -> 'quoted' ->> 'storeId') = :storeId
                        """)
                        .param("start", Row.utc(start))
                        .param("end", Row.utc(start.plus(LENGTH)))
                        .param("storeId", limit.storeId().toString())
                        .query(Long.class)
                        .single()
                < limit.capacity();
    }
}
