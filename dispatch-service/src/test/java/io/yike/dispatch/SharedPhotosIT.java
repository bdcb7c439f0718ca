package io.yike.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.proof.DeleteUnreadPhotos;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Shared photos, which this service stores and other services refer to by id.
class SharedPhotosIT extends Journey {

    private static final String OCTETS = "application/octet-stream";

    @Autowired
    private DeleteUnreadPhotos deletePhotos;

    @Test
    void anyCallerWithTheIdCanReadThePhoto() {
        ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + town.residentId));

        ApiResponse photo = resident.post("/v1/photos", jpeg(1), OCTETS);
        ApiResponse again = resident.post("/v1/photos", jpeg(1), OCTETS);
        ApiResponse seen = api.as(Tokens.service()).get(photo.header("Location"));

        assertThat(photo.status()).as(photo.body()).isEqualTo(201);
        assertThat(again.text("/photoId")).isEqualTo(photo.text("/photoId"));
        assertThat(seen.text("/uploadedBy")).isEqualTo("resident:" + town.residentId);
        assertThat(town.store().get(photo.header("Location")).json().has("uploadedBy"))
                .isFalse();
        // Browsers send a file with its own content type.
        assertThat(resident.post("/v1/photos", jpeg(1), "image/jpeg").text("/photoId"))
                .isEqualTo(photo.text("/photoId"));
        assertThat(town.store().post("/v1/photos", jpeg(1), OCTETS).text("/photoId"))
                .isNotEqualTo(photo.text("/photoId"));
        assertThat(api.anonymous().get(seen.text("/link")).status()).isEqualTo(200);
        assertThat(resident.post("/v1/photos", "no photo".getBytes(StandardCharsets.UTF_8), OCTETS)
                        .code())
                .isEqualTo("not_a_photo");
        assertThat(resident.post("/v1/photos", new byte[5 * 1024 * 1024 + 1], OCTETS)
                        .code())
                .isEqualTo("body_too_large");
        assertThat(resident.post("/v1/photos", Map.of("photo", "in words")).status())
                .isEqualTo(415);
        assertThat(resident.get("/v1/photos/" + UUID.randomUUID()).status()).isEqualTo(404);
        clock.advance(Duration.ofMinutes(11));
        assertThat(api.anonymous().get(seen.text("/link")).status()).isEqualTo(404);
    }

    @Test
    void aResidentSharesTwentyPhotosADayAndAStoreMore() {
        ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()));
        for (int number = 1; number <= 20; number++) {
            assertThat(resident.post("/v1/photos", jpeg(number), OCTETS).status())
                    .isEqualTo(201);
            assertThat(town.store().post("/v1/photos", jpeg(number), OCTETS).status())
                    .isEqualTo(201);
        }

        assertThat(resident.post("/v1/photos", jpeg(21), OCTETS).code()).isEqualTo("too_many_photos");
        assertThat(town.store().post("/v1/photos", jpeg(21), OCTETS).status()).isEqualTo(201);
    }

    @Test
    void aPhotoLivesForAsLongAsItIsRead() {
        ApiResponse read = town.store().post("/v1/photos", jpeg(4), OCTETS);
        ApiResponse unread = town.store().post("/v1/photos", jpeg(5), OCTETS);
        clock.advance(Duration.ofDays(100));
        town.store().get(read.header("Location"));
        clock.advance(Duration.ofDays(100));

        deletePhotos.delete();

        assertThat(town.store().get(read.header("Location")).status()).isEqualTo(200);
        assertThat(town.store().get(unread.header("Location")).status()).isEqualTo(404);
    }

    @Test
    void erasingAResidentDeletesTheirPhotos() {
        ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + town.residentId));
        ApiResponse photo = resident.post("/v1/photos", jpeg(6), OCTETS);
        String record = "/v1/residents/" + town.residentId + "/record";
        assertThat(api.as(Tokens.service()).get(record).json().path("photos")).hasSize(1);
        UUID erasureId = UUID.randomUUID();

        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of(
                        "erasureId",
                        erasureId,
                        "residentId",
                        town.residentId,
                        "erasedAt",
                        clock.instant().toString()));

        events.await("resident.forgotten_by_dispatch.v1", erasureId);
        assertThat(town.store().get(photo.header("Location")).status()).isEqualTo(404);
    }

    @Test
    void deletesAReleasedPhotoUnlessAResidentNamedOneOfStaff() {
        ApiClient agent = api.as(Tokens.caller(Role.AGENT));
        ApiResponse ofStore = town.store().post("/v1/photos", jpeg(31), OCTETS);
        ApiResponse ofAgent = agent.post("/v1/photos", jpeg(32), OCTETS);
        ApiResponse ofStaff = town.operator().post("/v1/photos", jpeg(33), OCTETS);

        release("order", ofStore, false);
        release("booking", ofAgent, false);
        release("recycling", ofStaff, true);

        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .until(() -> statusOf(ofAgent) == 404 && statusOf(ofStaff) == 404);
        assertThat(statusOf(ofStore)).isEqualTo(200);
    }

    private int statusOf(ApiResponse photo) {
        return town.store().get(photo.header("Location")).status();
    }

    private void release(String service, ApiResponse photo, boolean isAttachedByStaff) {
        String photoId = photo.text("/photoId");
        sender.send(
                "/" + service + "-service",
                "photo.released_by_" + service + ".v1",
                photoId,
                1,
                Map.of("photoId", photoId, "attachedByStaff", isAttachedByStaff));
    }
}
