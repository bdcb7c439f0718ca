package io.yike.dispatch.proof.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.dispatch.DispatchSettings.S3;
import io.yike.dispatch.proof.ObjectStore;
import io.yike.dispatch.proof.domain.ObjectKey;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.kit.problem.ServiceUnavailable;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/// Tests the S3 adapter against a real SeaweedFS, which `.ci/with-counterparts` starts.
@Tag("extended")
@Tag("release")
@EnabledIfSystemProperty(named = "yike.seaweedfs", matches = ".+")
class SeaweedFsTest extends ObjectStoreContract {

    private static final String BUCKET = "photos-" + UUID.randomUUID();

    private final S3ObjectStore store = storeOf(BUCKET, S3Server.SECRET_KEY);

    @BeforeAll
    static void createTheBucket() {
        try (S3Client admin = S3Server.admin(URI.create(endpoint()))) {
            admin.createBucket(request -> request.bucket(BUCKET));
        }
    }

    @Override
    ObjectStore store() {
        return store;
    }

    @Override
    ObjectStore broken() {
        return storeOf(BUCKET, "another secret");
    }

    @Test
    void deletesAFileAlsoTwice() {
        ObjectKey key = key();
        store.put(key, bytes(1, 10), "image/png");

        store.delete(key);
        store.delete(key);

        assertThat(store.find(key)).isEmpty();
    }

    @Test
    void servesAPhotoOnlyByItsOwnLink() {
        Photo photo = photo();
        Photo other = photo();
        store.put(photo.key(), bytes(1, 10_000), photo.type().contentType());
        store.put(other.key(), bytes(2, 10), other.type().contentType());
        String link = store.link(photo, Instant.now(), Duration.ofMinutes(10));

        HttpResponse<byte[]> opened = get(URI.create(link));

        assertThat(opened.body()).isEqualTo(bytes(1, 10_000));
        assertThat(opened.headers().firstValue("Content-Type")).hasValue("image/webp");
        assertThat(opened.headers().firstValue("Cache-Control")).hasValue("private, max-age=600");
        assertThat(status(link.replace(photo.key().text(), other.key().text()))).isEqualTo(403);
        assertThat(status(link.substring(0, link.indexOf('?')))).isEqualTo(403);
    }

    @Test
    void refusesALinkOnceItHasExpired() {
        Photo photo = photo();
        store.put(photo.key(), bytes(1, 10), photo.type().contentType());

        String link = store.link(photo, Instant.now(), Duration.ofSeconds(4));

        assertThat(status(link)).isEqualTo(200);
        await().atMost(Duration.ofSeconds(15)).until(() -> status(link) == 403);
    }

    @Test
    void doesNotTakeAMissingBucketForAMissingPhoto() {
        S3ObjectStore elsewhere = storeOf("no-such-bucket", S3Server.SECRET_KEY);

        assertThatExceptionOfType(ServiceUnavailable.class).isThrownBy(() -> elsewhere.find(key()));
    }

    @Test
    void detectsAVersionedBucket() {
        String versioned = "versioned-" + UUID.randomUUID();
        try (S3Client admin = S3Server.admin(URI.create(endpoint()))) {
            admin.createBucket(request -> request.bucket(versioned));
            admin.putBucketVersioning(request -> request.bucket(versioned)
                    .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        }

        assertThat(store.isVersioned()).contains(false);
        assertThat(storeOf(versioned, S3Server.SECRET_KEY).isVersioned()).contains(true);
    }

    private static int status(String link) {
        return get(URI.create(link)).statusCode();
    }

    private static String endpoint() {
        return Objects.requireNonNull(System.getProperty("yike.seaweedfs"));
    }

    private static S3ObjectStore storeOf(String bucket, String secretKey) {
        var settings = new S3(
                endpoint(),
                "",
                "us-east-1",
                bucket,
                S3Server.ACCESS_KEY,
                secretKey,
                true,
                Duration.ofSeconds(30),
                32,
                Duration.ofSeconds(1));
        return new S3ObjectStore(settings, CircuitBreakerRegistry.ofDefaults());
    }
}
