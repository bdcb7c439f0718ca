package io.yike.store.registering;

import io.yike.contracts.event.StoreOwnerLeft;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Records and announces that the owner of a store has left.
///
/// Each consumer removes only what existed at the event's time, so a late event spares the new owner's connections.
@Component
class OwnerDepartures {

    private final Outbox outbox;
    private final Ids ids;
    private final JdbcClient jdbc;

    OwnerDepartures(Outbox outbox, Ids ids, JdbcClient jdbc) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.outbox = outbox;
    }

    /// Publishes the departure in the caller's transaction.
    void publish(UUID storeId, boolean isRetired, Instant at) {
        if (!isRetired) {
            jdbc.sql("UPDATE store SET owner_since = :at WHERE id = :store")
                    .param("at", Row.utc(at))
                    .param("store", storeId)
                    .update();
            forgetTill(storeId);
        }
        UUID id = ids.next();
        outbox.append(new OutgoingEvent(
                StoreOwnerLeft.TYPE, id.toString(), 1, new StoreOwnerLeft(id, storeId, at, isRetired)));
    }

    /// Keeps the new owner's first stock figure from being measured against the last one of the former owner's till.
    private void forgetTill(UUID storeId) {
        jdbc.sql("DELETE FROM store_till WHERE store_id = ?").param(storeId).update();
        jdbc.sql("DELETE FROM till_contact WHERE store_id = ?").param(storeId).update();
        jdbc.sql("""
                        UPDATE item SET till_figure = NULL, till_figure_at = NULL, till_deficit = NULL, till_pending = NULL
                         WHERE store_id = :store AND sku IN (
                               SELECT sku FROM item WHERE store_id = :store AND till_figure_at IS NOT NULL
                                ORDER BY sku FOR NO KEY UPDATE)""").param("store", storeId).update();
    }

    /// Finds when the store last changed hands.
    Optional<Instant> findLastHandOver(UUID storeId) {
        return jdbc.sql("SELECT owner_since FROM store WHERE id = :store AND owner_since IS NOT NULL")
                .param("store", storeId)
                .query(Row.to(row -> row.instant("owner_since")))
                .optional();
    }
}
