package io.yike.cli.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.yike.cli.process.Ports;
import io.yike.engines.Executables;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The broker of `yike serve` with MQTT. recycling-service's decisions are tested in its own module.
@Tag("extended")
class MqttListenerTest {

    @TempDir
    Path folder;

    @Test
    void letsRecyclingServiceCheckEachLoginAndTopic() throws Exception {
        assumeTrue(RabbitInstallation.find().isPresent(), "SKIPPED: there is no RabbitMQ on this machine");
        assumeTrue(Executables.find("mosquitto_pub").isPresent(), "SKIPPED: there is no mosquitto_pub on this machine");
        List<String> checks = new CopyOnWriteArrayList<>();
        var recycling = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        recycling.createContext("/", exchange -> {
            checks.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            byte[] decision = "allow".getBytes(UTF_8);
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, decision.length);
            exchange.getResponseBody().write(decision);
            exchange.close();
        });
        recycling.start();
        var ports = Ports.random();
        var mqtt = new MqttListener(
                ports.take(0),
                URI.create("http://127.0.0.1:" + recycling.getAddress().getPort()));
        var installation = RabbitInstallation.find().orElseThrow();
        var mapper =
                new ErlangPortMapper(installation, folder.resolve("epmd"), folder.resolve("epmd.log"), ports.take(0));
        var broker = new RabbitEngine(
                installation,
                folder.resolve("rabbitmq"),
                folder.resolve("rabbitmq.log"),
                ports.take(0),
                ports.take(0),
                mapper,
                new BrokerAccounts("for-services", "for-bridges"),
                Optional.of(mqtt));

        try (var _ = RunningEngine.start(folder, mapper, broker)) {
            var publish = new ProcessBuilder(
                            "mosquitto_pub -h 127.0.0.1 -p %s -u network -P secret -q 1 -t sensors/network/1 -m {}"
                                    .formatted(mqtt.port())
                                    .split(" ", -1))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("mosquitto.log").toFile());
            await().atMost(Duration.ofMinutes(2)).until(() -> publish.start().waitFor() == 0);
        } finally {
            recycling.stop(0);
        }

        assertThat(checks)
                .containsOnly(
                        "POST /broker-auth/user",
                        "POST /broker-auth/vhost",
                        "POST /broker-auth/resource",
                        "POST /broker-auth/topic");
    }
}
