package io.yike.dispatch.proof.adapter;

import io.yike.contracts.dispatch.model.PhotoJson;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.proof.ObjectStore;
import io.yike.dispatch.proof.PhotoLinks;
import io.yike.dispatch.proof.UploadPhoto.UploadAnswer;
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
import java.util.List;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// Photos as they come and go, whatever they are of.
@Component
class PhotoAnswers {

    private final ObjectStore objects;
    private final PhotoLinks links;
    private final DispatchSettings settings;
    private final Clock clock;

    PhotoAnswers(ObjectStore objects, PhotoLinks links, DispatchSettings settings, Clock clock) {
        this.objects = objects;
        this.links = links;
        this.settings = settings;
        this.clock = clock;
    }

    /// What was sent.
    ///
    /// @throws ProblemException 413 when it is too large
    byte[] content(Resource body) {
        long largest = settings.photos().largest().toBytes();
        try (InputStream stream = body.getInputStream()) {
            byte[] content = stream.readNBytes((int) Math.min(largest + 1, Integer.MAX_VALUE - 8));
            if (content.length > largest) {
                throw new ProblemException(
                        new Problem(413, "body_too_large", "The body is too large", null, List.of(), null));
            }
            return content;
        } catch (IOException broken) {
            throw new UncheckedIOException("The photo could not be read", broken);
        }
    }

    ResponseEntity<PhotoJson> uploaded(UploadAnswer answer) {
        return switch (answer) {
            case UploadAnswer.Kept(var photo) ->
                ResponseEntity.created(URI.create(photo.path())).body(of(photo));
            case UploadAnswer.NotAPhoto _ -> throw refused("not_a_photo", "Neither JPEG nor PNG nor WebP");
            case UploadAnswer.Broken _ -> throw refused("photo_broken", "The image is truncated or corrupt");
            case UploadAnswer.TooMany _ ->
                throw new ProblemException(Problem.unprocessable("too_many_photos", "The photo limit is reached"));
            case UploadAnswer.NotUnderWay _ -> throw notUnderWay();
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
        Duration lives = settings.photos().linkLives();
        return new PhotoJson(
                photo.id(),
                photo.type().contentType(),
                photo.bytes(),
                WireValues.time(photo.uploadedAt()),
                links.link(photo, now, lives),
                WireValues.time(now.plus(lives)));
    }

    /// The picture itself, for as long as its link lives.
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
