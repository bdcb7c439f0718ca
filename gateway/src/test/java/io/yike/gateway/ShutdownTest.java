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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;

/// What clients receive from a gateway that is stopping.
class ShutdownTest {

    private static final int CLIENTS = 100;

    private final Upstream identity = new Upstream();
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger answered = new AtomicInteger();
    private final List<GatewayClient.Response> refusals = new CopyOnWriteArrayList<>();

    @BeforeEach
    void countForwardedRequests() {
        identity.handleWith(exchange -> {
            if (exchange.getRequestURI().toString().equals("/v1/codes")) {
                received.incrementAndGet();
                LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
            }
            Upstream.respond(exchange, 200, "application/json", "{}");
        });
    }

    @AfterEach
    void stopService() {
        identity.close();
    }

    @Test
    void noResponseToAForwardedRequestIsLost() {
        try (var clients = Executors.newVirtualThreadPerTaskExecutor();
                var gateway = startGateway()) {
            for (int number = 0; number < CLIENTS; number++) {
                var client = clientOf(gateway);
                clients.execute(() -> sendUntilRefused(client));
            }
            await().atMost(Duration.ofMinutes(2)).until(() -> answered.get() >= 10 * CLIENTS);
        }

        assertThat(answered).hasValue(received.get());
        assertThat(refusals).allMatch(refusal -> refusal.status() == 503);
    }

    @Test
    void aNewRequestIsRefusedWhileThePortIsStillOpen() {
        try (var gateway = startGateway()) {
            var client = clientOf(gateway);
            assertThat(client.post("/v1/codes", new byte[1]).status()).isEqualTo(200);

            // This is the first step of a shutdown. In a whole one, the port closes too soon for a reliable test.
            gateway.getBean("shutdownRefusal", Lifecycle.class).stop();
            var refusal = client.post("/v1/codes", new byte[1]);

            assertThat(refusal.status()).isEqualTo(503);
            assertThat(refusal.code()).isEqualTo("unavailable");
            assertThat(refusal.header("Retry-After")).isEqualTo("2");
            assertThat(received).hasValue(1);
        }
    }

    private ConfigurableApplicationContext startGateway() {
        return SpringApplication.run(
                GatewayApplication.class,
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--yike.gateway.rate.redis-rest=1h",
                "--YIKE_REDIS_URL=" + Upstream.refusingUri().replace("http", "redis"),
                "--YIKE_IDENTITY_SERVICE_URIS=" + identity.uri());
    }

    private static GatewayClient clientOf(ConfigurableApplicationContext gateway) {
        return new GatewayClient(gateway.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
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
