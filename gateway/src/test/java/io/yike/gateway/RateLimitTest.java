package io.yike.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.engines.TemporaryRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "yike.gateway.rate.per-second=1",
            "yike.gateway.rate.burst=5",
            "yike.gateway.rate.anonymous-per-second=1",
            "yike.gateway.rate.anonymous-burst=3",
            "yike.gateway.rate.redis-rest=100ms"
        })
@DirtiesContext
@Tag("extended")
class RateLimitTest {

    private static final Upstream SERVICE = new Upstream();
    private static final Issuer ISSUER = Issuer.SHARED;
    private static TemporaryRedis redis = TemporaryRedis.start();

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void addresses(DynamicPropertyRegistry properties) {
        SERVICE.respondWith(200, "application/json", ISSUER.keys());
        properties.add("YIKE_ISSUER_URI", () -> Issuer.NAME);
        properties.add("YIKE_JWK_SET_URI", () -> SERVICE.uri() + "/oauth2/jwks");
        properties.add("YIKE_REDIS_URL", () -> "redis://127.0.0.1:" + redis.port());
        for (String service : new String[] {"IDENTITY", "ORDER", "STORE", "DISPATCH", "WEBHOOK"}) {
            properties.add("YIKE_" + service + "_SERVICE_URIS", SERVICE::uri);
        }
    }

    @Test
    void limitsEachClientSeparatelyAndFailsOpenWithoutRedis() throws IOException {
        GatewayClient one = new GatewayClient(port).withToken(ISSUER.token("one", "platform"));
        GatewayClient other = new GatewayClient(port).withToken(ISSUER.token("other", "platform"));

        assertThat(refused(one, 20)).isBetween(10L, 15L);
        GatewayClient.Response refusal = refusal(one);
        assertThat(refusal.code()).isEqualTo("rate_limited");
        assertThat(refusal.header("Retry-After")).isEqualTo("1");
        assertThat(refusal.header("Content-Type")).startsWith("application/problem+json");
        assertThat(other.get("/v1/orders").status()).isEqualTo(200);
        assertThat(refused(new GatewayClient(port).withToken(ISSUER.tokenOf("anna", "app", "resident")), 20))
                .isBetween(5L, 15L);
        assertThat(new GatewayClient(port)
                        .withToken(ISSUER.tokenOf("ben", "app", "resident"))
                        .get("/v1/orders")
                        .status())
                .isEqualTo(200);
        assertThat(refusedAnonymous(20)).isBetween(12L, 17L);
        assertThat(refused(new GatewayClient(port).withToken("nonsense"), 20)).isBetween(5L, 20L);
        assertThat(refused(new GatewayClient(port), "/health", 20)).isBetween(5L, 20L);

        redis.close();
        Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> refused(one, 10) == 0);
        redis = TemporaryRedis.start(redis.port());
        Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> refused(one, 10) > 0);
    }

    private static long refused(GatewayClient gateway, int requests) {
        return refused(gateway, "/v1/orders", requests);
    }

    private static long refused(GatewayClient gateway, String path, int requests) {
        return IntStream.range(0, requests)
                .filter(_ -> gateway.get(path).status() == 429)
                .count();
    }

    private long refusedAnonymous(int requests) {
        return refused(new GatewayClient(port), "/oauth2/token", requests);
    }

    /// Returns a 429 response. The bucket regains one token per second, so it may take several requests.
    private static GatewayClient.Response refusal(GatewayClient gateway) {
        return IntStream.range(0, 10)
                .mapToObj(_ -> gateway.get("/v1/orders"))
                .filter(response -> response.status() == 429)
                .findFirst()
                .orElseThrow();
    }
}
