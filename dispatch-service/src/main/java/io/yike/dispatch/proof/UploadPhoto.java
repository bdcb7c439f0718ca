package io.yike.dispatch.proof;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.dispatch.proof.domain.PhotoType;
import io.yike.dispatch.proof.domain.StrippedImage;
import io.yike.kit.id.Ids;
import io.yike.kit.security.Role;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Stores a photo of a delivery in progress, or a shared photo for another service. The file is written before its row,
/// so a row never lacks its file. No transaction is open during the write to the object store.
@Component
public class UploadPhoto {

    private static final Set<Role> BUYERS = Set.of(Role.RESIDENT, Role.AGENT, Role.PLATFORM);

    private final Photos photos;
    private final ObjectStore objects;
    private final Deliveries deliveries;
    private final TransactionTemplate transactions;
    private final DispatchSettings settings;
    private final Ids ids;
    private final Clock clock;

    UploadPhoto(
            Photos photos,
            ObjectStore objects,
            Deliveries deliveries,
            TransactionTemplate transactions,
            DispatchSettings settings,
            Ids ids,
            Clock clock) {
        this.photos = photos;
        this.objects = objects;
        this.deliveries = deliveries;
        this.transactions = transactions;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// The outcome of an upload.
    public sealed interface UploadOutcome {
        record Stored(Photo photo) implements UploadOutcome {}

        record NotAPhoto() implements UploadOutcome {}

        /// The file is truncated or lacks required parts.
        record Corrupt() implements UploadOutcome {}

        record TooMany() implements UploadOutcome {}

        /// The delivery no longer has a courier.
        record NotUnderWay() implements UploadOutcome {}
    }

    /// Stores a photo of the delivery.
    public UploadOutcome upload(UUID deliveryId, byte[] uploadedBytes) {
        return stripAndStore(uploadedBytes, (type, content) -> upload(deliveryId, type, content));
    }

    /// Stores a shared photo, whose id the uploader can then use in another service.
    ///
    /// @param roles the uploader's. A mere resident has a lower limit, because any visitor can become one
    public UploadOutcome share(String uploadedBy, Set<Role> roles, byte[] uploadedBytes) {
        boolean isByStaff = !BUYERS.containsAll(roles);
        int dailyLimit = roles.equals(Set.of(Role.RESIDENT))
                ? settings.photos().mostPerResidentAndDay()
                : settings.photos().mostPerDay();
        return stripAndStore(uploadedBytes, (type, content) -> share(uploadedBy, isByStaff, dailyLimit, type, content));
    }

    /// Strips the metadata before storing, so that a photo does not reveal who took it or where.
    private static UploadOutcome stripAndStore(
            byte[] uploadedBytes, BiFunction<PhotoType, byte[], UploadOutcome> store) {
        Optional<PhotoType> type = PhotoType.find(uploadedBytes);
        if (type.isEmpty()) {
            return new UploadOutcome.NotAPhoto();
        }
        StrippedImage stripped = StrippedImage.of(type.get(), uploadedBytes);
        if (!stripped.isComplete()) {
            return new UploadOutcome.Corrupt();
        }
        return store.apply(type.get(), stripped.content());
    }

    private UploadOutcome share(String uploadedBy, boolean isByStaff, int dailyLimit, PhotoType type, byte[] content) {
        String sha256 = sha256(content);
        Optional<Photo> duplicate = photos.findSame(uploadedBy, sha256);
        if (duplicate.isPresent()) {
            return new UploadOutcome.Stored(duplicate.get());
        }
        Instant now = clock.instant();
        if (photos.countSince(uploadedBy, now.minus(Duration.ofDays(1))) >= dailyLimit) {
            return new UploadOutcome.TooMany();
        }
        Photo photo = new Photo(ids.next(), null, uploadedBy, sha256, type, content.length, now);
        objects.put(photo.key(), content, type.contentType());
        return new UploadOutcome.Stored(photos.add(photo, isByStaff));
    }

    private UploadOutcome upload(UUID deliveryId, PhotoType type, byte[] content) {
        String sha256 = sha256(content);
        Optional<Photo> duplicate = photos.findSame(deliveryId, sha256);
        if (duplicate.isPresent()) {
            return new UploadOutcome.Stored(duplicate.get());
        }
        if (isFull(deliveryId)) {
            return new UploadOutcome.TooMany();
        }
        Photo photo = new Photo(ids.next(), deliveryId, null, sha256, type, content.length, clock.instant());
        objects.put(photo.key(), content, type.contentType());
        return Objects.requireNonNull(transactions.execute(_ -> addIfAllowed(deliveryId, photo)));
    }

    /// Adds the photo if the delivery is in progress and has room for it. The delivery is locked, so that
    /// concurrent uploads cannot exceed the limit.
    private UploadOutcome addIfAllowed(UUID deliveryId, Photo photo) {
        boolean underWay = deliveries
                .findLocked(deliveryId)
                .flatMap(delivery -> delivery.state().findActiveAssignment())
                .isPresent();
        if (!underWay) {
            return new UploadOutcome.NotUnderWay();
        }
        boolean isDuplicate = photos.findSame(deliveryId, photo.sha256()).isPresent();
        if (!isDuplicate && isFull(deliveryId)) {
            return new UploadOutcome.TooMany();
        }
        return new UploadOutcome.Stored(photos.add(photo, true));
    }

    private boolean isFull(UUID deliveryId) {
        return photos.count(deliveryId) >= settings.photos().mostPerDelivery();
    }

    private static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
