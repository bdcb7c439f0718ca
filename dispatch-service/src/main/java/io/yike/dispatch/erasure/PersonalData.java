package io.yike.dispatch.erasure;

import io.yike.contracts.event.ResidentForgottenByDispatch;
import io.yike.dispatch.couriers.ImportCouriers;
import io.yike.dispatch.proof.domain.ObjectKey;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.tables.lists.EarlierImports;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds and erases the personal data of residents and couriers.
@Repository
public class PersonalData {

    private static final String ERASED_NAME = "Former courier";

    private final JdbcClient jdbc;
    private final Outbox outbox;

    PersonalData(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    /// Whether the resident has a delivery that has not ended.
    public boolean hasDeliveryInProgress(UUID residentId) {
        return jdbc.sql("""
                SELECT EXISTS (
                    SELECT FROM delivery
                    WHERE resident_id = :resident AND state NOT IN ('delivered', 'returned', 'cancelled'))
                """).param("resident", residentId).query(Boolean.class).single();
    }

    /// Lists the resident's deliveries that are not erased yet.
    public List<UUID> deliveriesOf(UUID residentId) {
        return jdbc.sql("SELECT delivery_id FROM delivery WHERE resident_id = :resident AND NOT door_forgotten")
                .param("resident", residentId)
                .query(Row.to(row -> row.uuid("delivery_id")))
                .list();
    }

    /// Lists the deliveries of these ended orders that are not erased yet, including earlier attempts.
    public List<UUID> deliveriesOfOrders(List<UUID> orderIds) {
        return orderIds.isEmpty()
                ? List.of()
                : jdbc.sql("""
                        SELECT delivery_id FROM delivery
                        WHERE (order_id = ANY (:orders) OR former_order_id = ANY (:orders)) AND NOT door_forgotten
                        """)
                        .param("orders", ids(orderIds))
                        .query(Row.to(row -> row.uuid("delivery_id")))
                        .list();
    }

    /// Locks and returns a batch of deliveries that ended before that time and are not erased yet.
    public List<UUID> deliveriesEndedBefore(Instant cutoff, int limit) {
        return jdbc.sql("""
                SELECT delivery_id FROM delivery
                WHERE NOT door_forgotten AND state IN ('delivered', 'returned', 'cancelled') AND changed_at < :then
                ORDER BY changed_at LIMIT :atMost FOR UPDATE
                """)
                .param("then", Row.utc(cutoff))
                .param("atMost", limit)
                .query(Row.to(row -> row.uuid("delivery_id")))
                .list();
    }

    /// Returns the object keys of the deliveries' photos.
    public List<ObjectKey> photos(Collection<UUID> deliveries) {
        // Lock the rows, so that a concurrent rewrite of a file finishes before the file is deleted.
        return jdbc.sql("SELECT delivery_id, sha256 FROM photo WHERE delivery_id = ANY (:deliveries) FOR UPDATE")
                .param("deliveries", ids(deliveries))
                .query(Row.to(row -> new ObjectKey("deliveries/" + row.uuid("delivery_id") + "/" + row.text("sha256"))))
                .list();
    }

    /// Deletes the rows of the photos that the resident uploaded for other services.
    ///
    /// @return the keys of their files
    public List<ObjectKey> removeSharedPhotos(UUID residentId) {
        String uploadedBy = "resident:" + residentId;
        return jdbc.sql("DELETE FROM photo WHERE delivery_id IS NULL AND uploaded_by = :uploadedBy RETURNING sha256")
                .param("uploadedBy", uploadedBy)
                .query(Row.to(row -> Photo.sharedKey(uploadedBy, row.text("sha256"))))
                .list();
    }

    /// Deletes the row of a shared photo that another service has released. A resident can attach any photo's id, such
    /// as that of a store's picture, so a photo of staff is deleted only if staff attached it.
    ///
    /// @return the key of its file
    public Optional<ObjectKey> removeReleasedPhoto(UUID photoId, boolean isAttachedByStaff) {
        return jdbc.sql("""
                DELETE FROM photo WHERE photo_id = :id AND delivery_id IS NULL AND (:byStaff OR NOT by_staff)
                RETURNING uploaded_by, sha256
                """)
                .param("id", photoId)
                .param("byStaff", isAttachedByStaff)
                .query(Row.to(row -> Photo.sharedKey(row.text("uploaded_by"), row.text("sha256"))))
                .optional();
    }

    /// Rounds the destinations to two decimals, about a kilometre, and deletes photos and notes. Couriers, times and
    /// amounts stay.
    public void erase(Collection<UUID> deliveries) {
        for (String statement : List.of(
                "DELETE FROM photo WHERE delivery_id = ANY (:deliveries)",
                // A placeholder has its delivery's id, and its last position is the recipient's door.
                "DELETE FROM courier_position WHERE courier_id = ANY (:deliveries)",
                "UPDATE incident SET note = NULL WHERE delivery_id = ANY (:deliveries)",
                "UPDATE delivery_change SET note = NULL WHERE delivery_id = ANY (:deliveries) AND note IS NOT NULL",
                """
                UPDATE delivery
                SET dropoff_latitude = round(dropoff_latitude::numeric, 2),
                    dropoff_longitude = round(dropoff_longitude::numeric, 2), photo_id = NULL, called_at = NULL,
                    door_forgotten = true
                WHERE delivery_id = ANY (:deliveries)
                """)) {
            jdbc.sql(statement).param("deliveries", ids(deliveries)).update();
        }
    }

    private static UUID[] ids(Collection<UUID> deliveries) {
        return deliveries.toArray(UUID[]::new);
    }

    /// Erases the name, phone number and last position of couriers who are off shift and inactive since that time.
    /// Their earnings stay.
    ///
    /// @return the number of couriers
    public int eraseCouriersInactiveSince(Instant cutoff) {
        record Erased(UUID id, String list, String key, Instant registeredAt) {}
        List<Erased> erased = jdbc.sql("""
                WITH inactive AS (
                    SELECT * FROM courier
                    WHERE shift_started_at IS NULL AND store_id IS NULL AND coalesce(last_heard_at, registered_at) < :then
                        AND (name <> :erasedName OR phone IS NOT NULL)
                    FOR NO KEY UPDATE)
                UPDATE courier SET name = :erasedName, phone = NULL
                FROM inactive WHERE courier.courier_id = inactive.courier_id
                RETURNING inactive.*
                """)
                .param("erasedName", ERASED_NAME)
                .param("then", Row.utc(cutoff))
                .query(Row.to(row -> new Erased(
                        row.uuid("courier_id"),
                        ImportCouriers.importedList(row.findUuid("fleet_id").orElse(null)),
                        ImportCouriers.key(
                                row.text("name"), row.findText("phone").orElse(null)),
                        row.instant("registered_at"))))
                .list();
        List<UUID> couriers = erased.stream().map(Erased::id).toList();
        jdbc.sql("DELETE FROM courier_position WHERE courier_id = ANY (:couriers)")
                .param("couriers", couriers.toArray(UUID[]::new))
                .update();
        EarlierImports.erase(jdbc, couriers);
        erased.forEach(courier ->
                EarlierImports.markErased(jdbc, courier.list(), List.of(courier.key()), courier.registeredAt()));
        return couriers.size();
    }

    /// Publishes that this service has completed the erasure, in the current transaction.
    public void publishErased(UUID erasureId, Instant at) {
        outbox.append(new OutgoingEvent(
                ResidentForgottenByDispatch.TYPE,
                erasureId.toString(),
                1,
                new ResidentForgottenByDispatch(erasureId, at)));
    }
}
