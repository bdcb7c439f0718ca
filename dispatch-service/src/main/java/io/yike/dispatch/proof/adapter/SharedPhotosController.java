package io.yike.dispatch.proof.adapter;

import io.yike.contracts.dispatch.api.SharedPhotosApi;
import io.yike.contracts.dispatch.model.PhotoJson;
import io.yike.dispatch.proof.Photos;
import io.yike.dispatch.proof.SignedLinks;
import io.yike.dispatch.proof.UploadPhoto;
import io.yike.dispatch.wire.Access;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.time.Clock;
import java.util.UUID;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for photos that belong to resources of other services, which store only the ids.
@RestController
class SharedPhotosController implements SharedPhotosApi {

    private final Photos photos;
    private final UploadPhoto uploadPhoto;
    private final SignedLinks signedLinks;
    private final PhotoResponses responses;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    SharedPhotosController(
            Photos photos,
            UploadPhoto uploadPhoto,
            SignedLinks signedLinks,
            PhotoResponses responses,
            CurrentCaller currentCaller,
            Clock clock) {
        this.photos = photos;
        this.uploadPhoto = uploadPhoto;
        this.signedLinks = signedLinks;
        this.responses = responses;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PhotoJson> uploadSharedPhoto(Resource body) {
        Caller caller = currentCaller.get();
        return responses.uploaded(uploadPhoto.share(uploader(caller), caller.roles(), responses.content(body)));
    }

    /// Returns the key under which the caller's uploads are stored. For a resident it is their own id, so that
    /// erasing the resident also deletes their photos.
    private static String uploader(Caller caller) {
        return caller.idsOf(Role.RESIDENT).stream()
                .sorted()
                .findFirst()
                .map(id -> "resident:" + id)
                .orElseGet(caller::keyScope);
    }

    @Override
    public ResponseEntity<PhotoJson> getSharedPhoto(UUID photoId) {
        return photos.findShared(photoId, clock.instant())
                .map(photo -> ResponseEntity.ok(responses
                        .of(photo)
                        .uploadedBy(currentCaller.get().has(Role.SERVICE) ? photo.uploadedBy() : null)))
                .orElseThrow(Access::notFound);
    }

    @Override
    public ResponseEntity<Resource> getSharedPhotoContent(Long expires, String signature, UUID photoId) {
        if (!signedLinks.isValid(null, photoId, expires, signature, clock.instant())) {
            throw Access.notFound();
        }
        return responses.file(photos.findShared(photoId, clock.instant()).orElseThrow(Access::notFound), expires);
    }
}
