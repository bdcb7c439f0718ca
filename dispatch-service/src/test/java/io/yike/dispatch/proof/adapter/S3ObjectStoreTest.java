package io.yike.dispatch.proof.adapter;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.okXml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.dispatch.DispatchSettings.S3;
import io.yike.dispatch.proof.ObjectStore;
import io.yike.dispatch.proof.domain.Photo;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.proxy.TcpProxy;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the adapter against a real S3 server that is healthy, slow, misconfigured or unreachable.
@Tag("extended")
class S3ObjectStoreTest extends ObjectStoreContract {

    private static final S3Server SERVER = S3Server.start();
    private static final TcpProxy PROXY = new TcpProxy("127.0.0.1", SERVER.port());
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

    /// An object store whose timeout is long enough for a busy machine. `store` has a short one, for testing
    /// timeouts.
    private final S3ObjectStore longTimeoutStore = storeOf(settings(PROXY.port(), 32, Duration.ofSeconds(20)));

    private final S3ObjectStore store = storeOf(settings(PROXY.port(), 32));

    @BeforeAll
    static void open() {
        PROXY.open();
    }

    @AfterAll
    static void close() {
        PROXY.close();
    }

    @BeforeEach
    void reopen() {
        PROXY.open();
    }

    @Override
    ObjectStore store() {
        return longTimeoutStore;
    }

    /// Returns a store with a wrong secret key.
    @Override
    ObjectStore broken() {
        S3 right = settings(SERVER.port(), 32);
        return storeOf(new S3(
                right.endpoint(),
                "",
                right.region(),
                right.bucket(),
                right.accessKey(),
                "another secret",
                true,
                TIME_LIMIT,
                32,
                Duration.ofSeconds(1)));
    }

    @Test
    void linksOpenThePhotoForAnybodyUntilTheyExpire() {
        Photo photo = photo();
        byte[] content = bytes(3, 10_000);
        longTimeoutStore.put(photo.key(), content, photo.type().contentType());

        URI link = URI.create(longTimeoutStore.link(photo, Instant.now(), Duration.ofSeconds(3)));

        HttpResponse<byte[]> opened = get(link);
        assertThat(opened.statusCode()).isEqualTo(200);
        assertThat(opened.body()).isEqualTo(content);
        assertThat(opened.headers().firstValue("Content-Type")).hasValue("image/webp");
        assertThat(link.getQuery()).doesNotContain("response-content-type");
        assertThat(link.getRawPath()).startsWith("/" + S3Server.BUCKET + "/deliveries/");
        await().atMost(Duration.ofSeconds(10)).until(() -> get(link).statusCode() == 403);
    }

    @Test
    void linksAreForOnePhotoAndLeadToThePublicEndpoint() {
        S3 plain = settings(SERVER.port(), 32);
        S3ObjectStore behindProxy = storeOf(new S3(
                plain.endpoint(),
                "http://127.0.0.1:" + PROXY.port(),
                plain.region(),
                plain.bucket(),
                plain.accessKey(),
                plain.secretKey(),
                true,
                TIME_LIMIT,
                32,
                Duration.ofSeconds(1)));
        Photo photo = photo();
        Photo other = photo();
        behindProxy.put(photo.key(), bytes(1, 10), "image/webp");
        behindProxy.put(other.key(), bytes(2, 10), "image/webp");

        String link = behindProxy.link(photo, Instant.now(), Duration.ofMinutes(10));

        assertThat(link).startsWith("http://127.0.0.1:" + PROXY.port() + "/").contains("X-Amz-Expires=600");
        assertThat(get(URI.create(link)).statusCode()).isEqualTo(200);
        assertThat(get(URI.create(link.replace(photo.key().text(), other.key().text())))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void timesOutWhenTheServerDoesNotRespond() {
        PROXY.swallow();
        Thread longer = Thread.ofVirtual().start(() -> fails(longTimeoutStore));

        fails(store);

        assertThat(longer.isAlive())
                .as("the call with the longer timeout is still waiting")
                .isTrue();
        PROXY.cut();
        await().until(() -> !longer.isAlive());
    }

    private void fails(S3ObjectStore asked) {
        assertThatExceptionOfType(ServiceUnavailable.class)
                .isThrownBy(() -> asked.put(key(), bytes(1, 10), "image/png"));
    }

    @Test
    void theCircuitBreakerOpensAndRecovers() {
        PROXY.cut();
        for (int call = 0; call < 10; call++) {
            assertThatExceptionOfType(ServiceUnavailable.class).isThrownBy(() -> store.find(key()));
        }
        PROXY.open();
        assertThatExceptionOfType(ServiceUnavailable.class)
                .as("the circuit breaker is still open")
                .isThrownBy(() -> store.find(key()));

        await().atMost(Duration.ofSeconds(15))
                .ignoreException(ServiceUnavailable.class)
                .until(() -> store.find(key()).isEmpty());
    }

    @Test
    void rejectsCallsBeyondTheConcurrencyLimit() {
        S3ObjectStore narrow = storeOf(settings(PROXY.port(), 2, Duration.ofSeconds(20)));
        PROXY.swallow();
        AtomicInteger failed = new AtomicInteger();
        for (int caller = 0; caller < 20; caller++) {
            Thread.ofVirtual().start(() -> {
                fails(narrow);
                failed.incrementAndGet();
            });
        }

        await().until(() -> failed.get() == 18);

        PROXY.cut();
        await().until(() -> failed.get() == 20);
    }

    @Test
    void requiresABucketAndKeysAndHidesTheKeys() {
        S3 right = settings(1, 1);

        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        storeOf(new S3("", "", "us-east-1", "", "a", "b", true, TIME_LIMIT, 1, Duration.ofSeconds(1))))
                .withMessageContaining("YIKE_OBJECTS_BUCKET");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        storeOf(new S3("", "", "us-east-1", "b", "a", " ", true, TIME_LIMIT, 1, Duration.ofSeconds(1))))
                .withMessageContaining("YIKE_OBJECTS_SECRET_KEY");
        assertThat(right.toString()).doesNotContain(S3Server.SECRET_KEY).doesNotContain(S3Server.ACCESS_KEY);
    }

    /// In a versioned bucket, deleting a photo would only hide it.
    @Test
    void detectsAVersionedBucket() {
        WireMockServer bucket =
                new WireMockServer(WireMockConfiguration.options().dynamicPort());
        bucket.start();
        try (S3ObjectStore store = storeOf(settings(bucket.port(), 4))) {
            bucket.stubFor(any(anyUrl()).willReturn(okXml(versioning("<Status>Enabled</Status>"))));
            assertThat(store.isVersioned()).contains(true);
            bucket.stubFor(any(anyUrl()).willReturn(okXml(versioning(""))));
            assertThat(store.isVersioned()).contains(false);
            bucket.stubFor(any(anyUrl()).willReturn(aResponse().withStatus(501)));
            assertThat(store.isVersioned()).isEmpty();
        } finally {
            bucket.stop();
        }
    }

    private static String versioning(String status) {
        return "<VersioningConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">" + status
                + "</VersioningConfiguration>";
    }

    private static S3ObjectStore storeOf(S3 settings) {
        return new S3ObjectStore(settings, CircuitBreakerRegistry.ofDefaults());
    }

    private static S3 settings(int port, int concurrentCalls) {
        return settings(port, concurrentCalls, TIME_LIMIT);
    }

    private static S3 settings(int port, int concurrentCalls, Duration timeLimit) {
        return new S3(
                "http://127.0.0.1:" + port,
                "",
                "us-east-1",
                S3Server.BUCKET,
                S3Server.ACCESS_KEY,
                S3Server.SECRET_KEY,
                true,
                timeLimit,
                concurrentCalls,
                Duration.ofSeconds(1));
    }
}
