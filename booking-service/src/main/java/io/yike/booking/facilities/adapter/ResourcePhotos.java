package io.yike.booking.facilities.adapter;

import io.yike.booking.facilities.Resources;
import io.yike.contracts.booking.model.ResourcePhotoJson;
import io.yike.contracts.dispatch.client.SharedPhotosApi;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Gets links to the photos of rooms and tools from dispatch-service, which stores photos but does not serve guests.
@Component
class ResourcePhotos {

    private static final String DISPATCH = "dispatch-service";

    private final SharedPhotosApi photos;
    private final Resources resources;

    ResourcePhotos(ServiceClients clients, Resources resources) {
        this.photos = clients.create(SharedPhotosApi.class, DISPATCH);
        this.resources = resources;
    }

    /// Returns an expiring link, or empty if the photo is unknown or a guest may not see it.
    Optional<ResourcePhotoJson> publicLink(UUID photoId) {
        if (!resources.showsToGuests(photoId)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(photos.getSharedPhoto(photoId).getBody())
                    .map(photo -> new ResourcePhotoJson(photo.getLink().toString(), photo.getLinkExpiresAt()));
        } catch (HttpClientErrorException.NotFound unknown) {
            return Optional.empty();
        } catch (HttpClientErrorException refused) {
            throw new ServiceUnavailable(DISPATCH, refused);
        }
    }
}
