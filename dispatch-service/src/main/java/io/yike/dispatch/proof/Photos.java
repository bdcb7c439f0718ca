package io.yike.dispatch.proof;

import io.yike.dispatch.delivering.DeliveryPhotos;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.dispatch.proof.domain.PhotoType;
import io.yike.kit.jdbc.Row;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the metadata of photos; their content is in the [ObjectStore].
@Repository
public class Photos implements DeliveryPhotos {

    private static final int KEY_BYTES = 32;

    private final JdbcClient jdbc;

    Photos(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Adds the photo, unless the same picture is already stored.
    ///
    /// @param isByStaff whether the uploader may have a role that publishes pictures
    /// @return the stored photo
    public Photo add(Photo photo, boolean isByStaff) {
        jdbc.sql("""
                INSERT INTO photo (photo_id, delivery_id, uploaded_by, sha256, content_type, bytes, uploaded_at, read_at, clean,
                    by_staff)
                VALUES (:id, :deliveryId, :uploadedBy, :sha256, :contentType, :bytes, :uploadedAt, :uploadedAt, true,
                    :byStaff)
                ON CONFLICT DO NOTHING
                """)
                .param("id", photo.id())
                .param("deliveryId", photo.deliveryId())
                .param("uploadedBy", photo.uploadedBy())
                .param("sha256", photo.sha256())
                .param("contentType", photo.type().contentType())
                .param("bytes", photo.bytes())
                .param("byStaff", isByStaff)
                .param("uploadedAt", Row.utc(photo.uploadedAt()))
                .update();
        return findSame(photo).orElseThrow();
    }

    private Optional<Photo> findSame(Photo photo) {
        String uploadedBy = photo.uploadedBy();
        UUID deliveryId = photo.deliveryId();
        return uploadedBy == null
                ? findSame(Objects.requireNonNull(deliveryId), photo.sha256())
                : findSame(uploadedBy, photo.sha256());
    }

    public Optional<Photo> find(UUID deliveryId, UUID photoId) {
        return find(photoId).filter(photo -> deliveryId.equals(photo.deliveryId()));
    }

    @Override
    public Optional<Instant> findUploadTime(UUID deliveryId, UUID photoId) {
        return find(deliveryId, photoId).map(Photo::uploadedAt);
    }

    /// Finds a photo that was uploaded for another service. Reading it restarts its retention period.
    public Optional<Photo> findShared(UUID photoId, Instant now) {
        Optional<Photo> found = find(photoId).filter(photo -> photo.deliveryId() == null);
        found.ifPresent(_ -> jdbc.sql("UPDATE photo SET read_at = :now WHERE photo_id = :id AND read_at < :yesterday")
                .param("now", Row.utc(now))
                .param("yesterday", Row.utc(now.minus(Duration.ofDays(1))))
                .param("id", photoId)
                .update());
        return found;
    }

    private Optional<Photo> find(UUID photoId) {
        return jdbc.sql("SELECT * FROM photo WHERE photo_id = :photoId")
                .param("photoId", photoId)
                .query(Row.to(Photos::photo))
                .optional();
    }

    public Optional<Photo> findSame(String uploadedBy, String sha256) {
        return jdbc.sql("""
                SELECT * FROM photo WHERE delivery_id IS NULL AND uploaded_by = :uploadedBy AND sha256 = :sha256
                """)
                .param("uploadedBy", uploadedBy)
                .param("sha256", sha256)
                .query(Row.to(Photos::photo))
                .optional();
    }

    /// Counts the photos for other services that the uploader has added after that time.
    public int countSince(String uploadedBy, Instant since) {
        return jdbc.sql("""
                SELECT count(*) FROM photo
                WHERE delivery_id IS NULL AND uploaded_by = :uploadedBy AND uploaded_at > :then
                """)
                .param("uploadedBy", uploadedBy)
                .param("then", Row.utc(since))
                .query(Integer.class)
                .single();
    }

    /// Locks and returns a batch of shared photos that have not been read since that time.
    public List<Photo> listUnreadSince(Instant since, int limit) {
        return jdbc.sql("""
                SELECT * FROM photo WHERE delivery_id IS NULL AND read_at < :then
                ORDER BY read_at LIMIT :atMost FOR UPDATE SKIP LOCKED
                """)
                .param("then", Row.utc(since))
                .param("atMost", limit)
                .query(Row.to(Photos::photo))
                .list();
    }

    public void remove(List<Photo> photos) {
        jdbc.sql("DELETE FROM photo WHERE photo_id = ANY (:ids)")
                .param("ids", photos.stream().map(Photo::id).toArray(UUID[]::new))
                .update();
    }

    public Optional<Photo> findSame(UUID deliveryId, String sha256) {
        return jdbc.sql("SELECT * FROM photo WHERE delivery_id = :deliveryId AND sha256 = :sha256")
                .param("deliveryId", deliveryId)
                .param("sha256", sha256)
                .query(Row.to(Photos::photo))
                .optional();
    }

    public int count(UUID deliveryId) {
        return jdbc.sql("SELECT count(*) FROM photo WHERE delivery_id = :deliveryId")
                .param("deliveryId", deliveryId)
                .query(Integer.class)
                .single();
    }

    /// Locks and returns a batch of photos whose metadata has not been stripped.
    public List<Photo> listUnstripped(int limit) {
        return jdbc.sql("""
                SELECT * FROM photo WHERE NOT clean ORDER BY photo_id LIMIT :atMost FOR UPDATE SKIP LOCKED
                """).param("atMost", limit).query(Row.to(Photos::photo)).list();
    }

    /// Records that the photo's metadata was stripped, and its new size.
    public void markStripped(UUID photoId, long bytes) {
        jdbc.sql("UPDATE photo SET clean = true, bytes = :bytes WHERE photo_id = :id")
                .param("bytes", bytes)
                .param("id", photoId)
                .update();
    }

    public byte[] linkKey() {
        return key().orElseGet(() -> {
            byte[] secret = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(secret);
            jdbc.sql("INSERT INTO link_key (secret) VALUES (:secret) ON CONFLICT (only_one) DO NOTHING")
                    .param("secret", secret)
                    .update();
            // Read the key back, because another instance may have inserted one first.
            return key().orElseThrow();
        });
    }

    private Optional<byte[]> key() {
        return jdbc.sql("SELECT secret FROM link_key").query(byte[].class).optional();
    }

    private static Photo photo(Row row) throws SQLException {
        return new Photo(
                row.uuid("photo_id"),
                row.findUuid("delivery_id").orElse(null),
                row.findText("uploaded_by").orElse(null),
                row.text("sha256"),
                PhotoType.of(row.text("content_type")),
                row.number("bytes"),
                row.instant("uploaded_at"));
    }
}
