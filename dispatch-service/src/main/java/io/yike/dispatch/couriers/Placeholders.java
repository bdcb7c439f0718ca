package io.yike.dispatch.couriers;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores placeholder couriers, each of which stands for a store that carries one delivery itself. A placeholder has
/// one slot and no shift, and appears in no list of couriers.
///
/// It exists so that the rules for couriers also apply to a store. A delivery occupies only one slot, so a courier and
/// the store cannot both carry it.
@Repository
public class Placeholders {

    private final JdbcClient jdbc;

    Placeholders(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Puts the delivery into the placeholder's slot, and creates both if they do not exist. The database rejects it
    /// if the delivery occupies another slot.
    public void claimSlot(UUID placeholderId, UUID storeId, UUID deliveryId, Instant now) {
        jdbc.sql("""
                WITH placeholder AS (
                    INSERT INTO courier (courier_id, name, capacity, registered_at, retired, store_id)
                    VALUES (:id, 'Store staff', 1, :now, true, :storeId)
                    ON CONFLICT DO NOTHING
                )
                INSERT INTO courier_slot (courier_id, slot, delivery_id) VALUES (:id, 1, :deliveryId)
                ON CONFLICT (courier_id, slot) DO UPDATE SET delivery_id = excluded.delivery_id
                """)
                .param("id", placeholderId)
                .param("now", Row.utc(now))
                .param("storeId", storeId)
                .param("deliveryId", deliveryId)
                .update();
    }

    /// Whether the id is that of a placeholder whose store still carries the delivery.
    boolean isCarrying(UUID placeholderId) {
        return jdbc.sql("""
                SELECT EXISTS (
                    SELECT FROM courier JOIN courier_slot USING (courier_id)
                    WHERE courier_id = :id AND store_id IS NOT NULL AND delivery_id IS NOT NULL)
                """).param("id", placeholderId).query(Boolean.class).single();
    }
}
