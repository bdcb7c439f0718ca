package io.yike.dispatch.proof.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.yike.dispatch.proof.ObjectStore;
import io.yike.dispatch.proof.domain.ObjectKey;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.dispatch.proof.domain.PhotoType;
import io.yike.kit.problem.ServiceUnavailable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The tests that every implementation of the object store must pass.
abstract class ObjectStoreContract {

    private static final int LARGEST = 5 * 1024 * 1024;

    abstract ObjectStore store();

    /// Returns a store whose every call fails.
    abstract ObjectStore broken();

    @Test
    void returnsTheStoredContent() {
        ObjectKey key = key();
        byte[] content = bytes(1, LARGEST);

        store().put(key, content, "image/png");

        assertThat(store().find(key))
                .hasValueSatisfying(found -> assertThat(found).isEqualTo(content));
    }

    @Test
    void keepsFilesApart() {
        ObjectKey one = new ObjectKey("deliveries/" + UUID.randomUUID() + "/a");
        ObjectKey other = new ObjectKey(one.text() + ".b");

        store().put(one, bytes(1, 10), "image/png");
        store().put(other, bytes(2, 20), "image/jpeg");

        assertThat(store().find(one))
                .hasValueSatisfying(found -> assertThat(found).isEqualTo(bytes(1, 10)));
        assertThat(store().find(other))
                .hasValueSatisfying(found -> assertThat(found).isEqualTo(bytes(2, 20)));
    }

    @Test
    void replacesAnExistingFile() {
        ObjectKey key = key();
        store().put(key, bytes(1, 100), "image/png");

        store().put(key, bytes(2, 50), "image/jpeg");

        assertThat(store().find(key))
                .hasValueSatisfying(found -> assertThat(found).isEqualTo(bytes(2, 50)));
    }

    @Test
    void findsNothingForAnUnknownKey() {
        assertThat(store().find(key())).isEmpty();
    }

    @Test
    void showsAFileWholeOrNotAtAllWhileItIsReplaced() {
        ObjectKey key = key();
        byte[][] versions = {bytes(1, 200_000), bytes(2, 200_000)};
        store().put(key, versions[0], "image/png");

        boolean whole = IntStream.range(0, 40).parallel().allMatch(turn -> {
            if (turn % 2 == 0) {
                store().put(key, versions[turn / 2 % 2], "image/png");
            }
            byte[] seen = store().find(key).orElseThrow();
            return Arrays.equals(seen, versions[0]) || Arrays.equals(seen, versions[1]);
        });

        assertThat(whole).isTrue();
    }

    @Test
    void throwsWhenItIsUnavailable() {
        ObjectStore broken = broken();

        assertThatExceptionOfType(ServiceUnavailable.class)
                .isThrownBy(() -> broken.put(key(), bytes(1, 10), "image/png"));
        assertThatExceptionOfType(ServiceUnavailable.class).isThrownBy(() -> broken.find(key()));
    }

    static ObjectKey key() {
        return new ObjectKey("deliveries/" + UUID.randomUUID() + "/" + UUID.randomUUID());
    }

    static byte[] bytes(int seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static Photo photo() {
        return new Photo(
                UUID.randomUUID(),
                UUID.randomUUID(),
                null,
                UUID.randomUUID().toString().replace("-", ""),
                PhotoType.WEBP,
                10,
                Instant.EPOCH);
    }

    static HttpResponse<byte[]> get(URI uri) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException broken) {
            throw new IllegalStateException(broken);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopping);
        }
    }
}
