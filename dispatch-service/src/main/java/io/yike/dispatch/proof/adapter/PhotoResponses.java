package io.yike.dispatch.proof.adapter;

import io.yike.contracts.dispatch.model.PhotoJson;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.proof.ObjectStore;
import io.yike.dispatch.proof.PhotoLinks;
import io.yike.dispatch.proof.UploadPhoto.UploadOutcome;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.dispatch.wire.Access;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Reads uploads and builds responses, for both delivery photos and shared photos.
@Component
class PhotoResponses {

    private final ObjectStore objects;
    private final PhotoLinks links;
    private final DispatchSettings settings;
    private final Clock clock;

    PhotoResponses(ObjectStore objects, PhotoLinks links, DispatchSettings settings, Clock clock) {
        this.objects = objects;
        this.links = links;
        this.settings = settings;
        this.clock = clock;
    }

    /// Reads the request body.
    ///
    /// @throws ProblemException 413 if it is too large
    byte[] content(Resource body) {
        long largest = settings.photos().largest().toBytes();
        try (InputStream stream = body.getInputStream()) {
            byte[] content = stream.readNBytes((int) Math.min(largest + 1, Integer.MAX_VALUE - 8));
            if (content.length > largest) {
                throw new ProblemException(Problem.bodyTooLarge(largest));
            }
            return content;
        } catch (IOException broken) {
            throw new UncheckedIOException("The photo could not be read", broken);
        }
    }

    ResponseEntity<PhotoJson> uploaded(UploadOutcome outcome) {
        return switch (outcome) {
            case UploadOutcome.Stored(var photo) ->
                ResponseEntity.created(URI.create(photo.path())).body(of(photo));
            case UploadOutcome.NotAPhoto _ -> throw refused("not_a_photo", "Neither JPEG nor PNG nor WebP");
            case UploadOutcome.Corrupt _ -> throw refused("photo_broken", "The image is truncated or corrupt");
            case UploadOutcome.TooMany _ ->
                throw new ProblemException(Problem.unprocessable("too_many_photos", "The photo limit is reached"));
            case UploadOutcome.NotUnderWay _ -> throw notUnderWay();
        };
    }

    private static ProblemException refused(String code, String title) {
        return new ProblemException(Problem.unprocessable(code, title, new FieldProblem("body", code, null)));
    }

    static ProblemException notUnderWay() {
        return new ProblemException(
                Problem.conflict("delivery_state", "The delivery's state does not allow this action"));
    }

    PhotoJson of(Photo photo) {
        Instant now = clock.instant();
        Duration lifetime = settings.photos().linkLives();
        return new PhotoJson(
                photo.id(),
                photo.type().contentType(),
                photo.bytes(),
                WireValues.time(photo.uploadedAt()),
                links.link(photo, now, lifetime),
                WireValues.time(now.plus(lifetime)));
    }

    /// Returns the image, which the browser may cache until its link expires.
    ResponseEntity<Resource> file(Photo photo, long expires) {
        byte[] content = objects.find(photo.key()).orElseThrow(Access::notFound);
        Duration left = Duration.between(clock.instant(), Instant.ofEpochSecond(expires));
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(photo.type().contentType()))
                .cacheControl(CacheControl.maxAge(left).cachePrivate())
                .header("X-Content-Type-Options", "nosniff")
                .body(new ByteArrayResource(content));
    }
}
