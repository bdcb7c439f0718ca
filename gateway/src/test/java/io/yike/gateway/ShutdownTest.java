package io.yike.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

/// Stops a gateway while clients send one request after another on open connections.
class ShutdownTest {

    private static final int CLIENTS = 100;

    private final Upstream identity = new Upstream();
    private final AtomicInteger answered = new AtomicInteger();
    private final List<GatewayClient.Response> refusals = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopService() {
        identity.close();
    }

    @Test
    void noResponseToAForwardedRequestIsLost() {
        var received = new AtomicInteger();
        identity.handleWith(exchange -> {
            if (exchange.getRequestURI().toString().equals("/v1/codes")) {
                received.incrementAndGet();
                LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
            }
            Upstream.respond(exchange, 200, "application/json", "{}");
        });

        try (var clients = Executors.newVirtualThreadPerTaskExecutor();
                var gateway = SpringApplication.run(
                        GatewayApplication.class,
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--yike.gateway.rate.redis-rest=1h",
                        "--YIKE_REDIS_URL=" + Upstream.refusingUri().replace("http", "redis"),
                        "--YIKE_IDENTITY_SERVICE_URIS=" + identity.uri())) {
            int port = gateway.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
            for (int client = 0; client < CLIENTS; client++) {
                clients.execute(() -> sendUntilRefused(new GatewayClient(port)));
            }
            await().atMost(Duration.ofMinutes(2)).until(() -> answered.get() >= 10 * CLIENTS);
        }

        assertThat(answered).hasValue(received.get());
        assertThat(refusals).allSatisfy(refusal -> {
            assertThat(refusal.code()).isEqualTo("unavailable");
            assertThat(refusal.header("Retry-After")).isEqualTo("2");
        });
    }

    private void sendUntilRefused(GatewayClient client) {
        try {
            var response = client.post("/v1/codes", new byte[1]);
            while (response.status() == 200) {
                // The pauses leave some connections idle at the moment when the gateway stops.
                LockSupport.parkNanos(
                        Duration.ofMillis(answered.incrementAndGet() % 100).toNanos());
                response = client.post("/v1/codes", new byte[1]);
            }
            refusals.add(response);
        } catch (UncheckedIOException _) {
            // The gateway has closed the connection or its port.
        }
    }
}
