package io.yike.platformtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.ClientCredentials;
import io.yike.cli.stack.DataFolder;
import io.yike.demo.StackAddresses;
import io.yike.demo.stack.LocalStack;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Stops the services one after the other while clients keep sending requests. It takes minutes: `-Dyike.long=true`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class GracefulStopIT {

    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(3);

    private final RecordingNarrator log = new RecordingNarrator();
    private LocalStack stack;
    private StackAddresses addresses;

    @BeforeAll
    void start() throws Exception {
        var data = new DataFolder(Path.of("target", "graceful-stop"));
        data.wipe();
        stack = new LocalStack(CHECKOUT, data, 2, Map.of(), log);
        addresses = stack.start();
    }

    @AfterAll
    void stop() {
        stack.stop();
    }

    @Test
    @Order(1)
    void noClientThatTriesTwiceSeesAnErrorWithTwoInstances() throws Exception {
        try (var clients = clients(addresses.gateways(), 2)) {
            for (var part :
                    List.of("order-service", "store-service", "dispatch-service", "identity-service", "gateway")) {
                restart(part);
            }

            assertThat(clients.finish()).isEmpty();
            assertThat(clients.answered()).isGreaterThan(200);
        }
    }

    @Test
    @Order(2)
    void aRestartOfTheOnlyInstanceCausesOnlyRetryable503s() throws Exception {
        for (var part : List.of(
                "order-service-2", "store-service-2", "dispatch-service-2", "identity-service-2", "gateway-2")) {
            stack.retire(part);
        }
        try (var clients = clients(addresses.gateways().subList(0, 1), 1)) {
            for (var part : List.of("order-service", "store-service", "dispatch-service", "identity-service")) {
                var refusedBefore = clients.retryResponses();
                restart(part);
                assertThat(clients.retryResponses())
                        .as("503 while " + part + " was down")
                        .isGreaterThan(refusedBefore);
            }

            assertThat(clients.finish()).isEmpty();
        }
    }

    private PollingClients clients(List<URI> gateways, int tries) throws Exception {
        ClientCredentials operator = addresses.operator();
        return PollingClients.start(gateways, operator, addresses.platform(), tries);
    }

    private void restart(String part) throws Exception {
        var before = log.restarts(part);
        stack.process(part).orElseThrow().destroy();
        await().atMost(RECOVERS_WITHIN).until(() -> log.restarts(part) > before);
    }
}
