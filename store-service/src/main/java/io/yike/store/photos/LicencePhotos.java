package io.yike.store.photos;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The pictures of stores' licences. They are stored and served like [ProductPhotos].
@Component
public class LicencePhotos {

    private final JdbcClient jdbc;
    private final ProductPhotos photos;

    LicencePhotos(JdbcClient jdbc, ProductPhotos photos) {
        this.jdbc = jdbc;
        this.photos = photos;
    }

    /// Whether the photo is confirmed already, is in the store's proposal, or is the caller's own.
    ///
    /// @param storeId null for a new store
    public boolean mayPublish(UUID photoId, @Nullable UUID storeId) {
        return isConfirmed(photoId, true)
                || (storeId != null && isProposed(photoId, storeId))
                || photos.mayPublish(photoId);
    }

    private boolean isProposed(UUID photoId, UUID storeId) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT FROM store_claim, jsonb_each(licences) held
                                        WHERE store_id = :store AND CAST(held.value ->> 'photoId' AS uuid) = :photo)""")
                .param("store", storeId)
                .param("photo", photoId)
                .query(Boolean.class)
                .single();
    }

    /// Whether an operator has confirmed the photo as the picture of a licence, and its store is not retired.
    public boolean isPublic(UUID photoId) {
        return isConfirmed(photoId, false);
    }

    private boolean isConfirmed(UUID photoId, boolean includesRetired) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT FROM store
                                        WHERE (:retired OR standing <> 'retired')
                                          AND (registration_photo_id = :photo
                                               OR licences @> jsonb_build_array(jsonb_build_object('photoId', :photo))))""")
                .param("retired", includesRetired)
                .param("photo", photoId)
                .query(Boolean.class)
                .single();
    }

    @Bean
    Recurring keepLicencePhotosJob(Clock clock) {
        return Deadlines.every(Duration.ofHours(1), "keep-licence-photos", _ -> keep(clock.instant()));
    }

    /// Reads this hour's share of the pictures, so that each is read every 256 hours. dispatch-service deletes photos
    /// that stay unread for months, but a licence must stay on display.
    ///
    /// @return the pictures that were read
    public List<UUID> keep(Instant now) {
        return jdbc
                .sql("""
                        SELECT photo FROM store, LATERAL (
                            SELECT registration_photo_id AS photo
                            UNION SELECT CAST(held ->> 'photoId' AS uuid) FROM jsonb_array_elements(licences) held) shown
                         WHERE get_byte(uuid_send(photo), 15) = :hour % 256""")
                .param("hour", Duration.between(Instant.EPOCH, now).toHours())
                .query(Row.to(row -> row.uuid("photo")))
                .list()
                .stream()
                .filter(photoId -> photos.link(photoId).isPresent())
                .toList();
    }
}
