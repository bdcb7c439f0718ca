package io.yike.store.photos;

import io.yike.contracts.dispatch.client.SharedPhotosApi;
import io.yike.contracts.dispatch.model.PhotoJson;
import io.yike.contracts.store.model.ProductPhotoJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Reads item photos from dispatch-service, which stores the photos but does not serve guests.
@Component
public class ProductPhotos {

    private static final String DISPATCH = "dispatch-service";

    private final SharedPhotosApi photos;
    private final JdbcClient jdbc;
    private final CurrentCaller currentCaller;

    ProductPhotos(ServiceClients clients, JdbcClient jdbc, CurrentCaller currentCaller) {
        this.photos = clients.create(SharedPhotosApi.class, DISPATCH);
        this.jdbc = jdbc;
        this.currentCaller = currentCaller;
    }

    /// Whether the caller may put the photo on an item, which makes it public. Another person's photo is refused,
    /// unless it is a product photo already. An unknown id discloses nothing.
    public boolean mayPublish(UUID photoId) {
        if (isOnAnItem(photoId)) {
            return true;
        }
        Caller caller = currentCaller.get();
        String uploader = find(photoId).map(PhotoJson::getUploadedBy).orElse(null);
        return uploader == null
                || uploader.equals(caller.keyScope())
                || caller.idsOf(Role.RESIDENT).stream().anyMatch(id -> uploader.equals("resident:" + id));
    }

    /// Returns an expiring link to the photo.
    public Optional<ProductPhotoJson> link(UUID photoId) {
        return find(photoId).map(photo -> new ProductPhotoJson(photo.getLink().toString(), photo.getLinkExpiresAt()));
    }

    private boolean isOnAnItem(UUID photoId) {
        return jdbc.sql("SELECT EXISTS (SELECT FROM item WHERE photo_id = :photo)")
                .param("photo", photoId)
                .query(Boolean.class)
                .single();
    }

    private Optional<PhotoJson> find(UUID photoId) {
        try {
            return Optional.ofNullable(photos.getSharedPhoto(photoId).getBody());
        } catch (HttpClientErrorException.NotFound unknown) {
            return Optional.empty();
        } catch (HttpClientErrorException refused) {
            throw new ServiceUnavailable(DISPATCH, refused);
        }
    }
}
