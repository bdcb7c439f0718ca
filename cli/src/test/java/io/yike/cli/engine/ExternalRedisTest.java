package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.yike.cli.process.Ports;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.ExternalRedis;
import io.yike.cli.stack.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class ExternalRedisTest {

    private static final String CITY = """
            city: {name: Porto, country: PT, currency: EUR, zone: Europe/Lisbon}
            server: {public-url: "http://127.0.0.1:8080"}
            """;

    @TempDir
    Path folder;

    @Test
    void isAbsentUnlessTheSettingsNameOne() throws IOException {
        assertThat(read("", Map.of())).isEmpty();
    }

    @Test
    void findsThePrimaryThroughTheFirstSentinelThatResponds() throws Exception {
        var ports = Ports.random();
        var primary = new RedisEngine(
                RunningEngine.BINARIES, folder.resolve("redis"), folder.resolve("redis.log"), ports.take(16380), "pw");
        int port = ports.take(26380);
        String sentinels = "127.0.0.1:%d,127.0.0.1:%d".formatted(ports.take(26381), port);
        Path configuration = Files.writeString(folder.resolve("sentinel.conf"), """
                bind 127.0.0.1
                port %d
                requirepass sentinels
                sentinel monitor porto 127.0.0.1 %d 1
                sentinel auth-pass porto pw
                """.formatted(port, primary.port()));
        Files.writeString(
                folder.resolve(Secrets.FILE), "redis=unused\nredis-password=pw\nredis-sentinel-password=sentinels\n");
        String yaml = "redis: {sentinels: \"%s\", sentinel-master: porto}".formatted(sentinels);
        Process sentinel = new ProcessBuilder(
                        RunningEngine.BINARIES.redis().toString(), configuration.toString(), "--sentinel")
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("sentinel.log").toFile())
                .start();
        try (var _ = RunningEngine.start(folder, primary)) {
            ExternalRedis redis = read(yaml, Map.of()).orElseThrow();
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .until(() -> redis.check().startsWith(primary.address()));
            redis.call(List.of("SET", "courier", "7"));

            var ofSpring =
                    Map.of("SPRING_DATA_REDIS_SENTINEL_NODES", sentinels, "SPRING_DATA_REDIS_SENTINEL_MASTER", "porto");
            assertThat(read("", ofSpring).orElseThrow().call(List.of("GET", "courier")))
                    .containsExactly("7");
            var otherDatabase = Map.of("YIKE_REDIS_URL", "redis://:replaced@127.0.0.1:" + primary.port() + "/1");
            assertThat(read("", otherDatabase).orElseThrow().call(List.of("GET", "courier")))
                    .isEmpty();
            assertThatThrownBy(
                            read(yaml, Map.of("YIKE_REDIS_PASSWORD", "wrong")).orElseThrow()::check)
                    .hasMessageContainingAll(primary.address(), "WRONGPASS");
            assertThatThrownBy(read(yaml, Map.of("YIKE_REDIS_SENTINEL_MASTER", "lisbon"))
                            .orElseThrow()::check)
                    .hasMessageContainingAll("lisbon", "no server accepts connections", "monitors no such name");
        } finally {
            sentinel.destroyForcibly().waitFor();
        }
    }

    private Optional<ExternalRedis> read(String yaml, Map<String, String> environment) throws IOException {
        Files.writeString(folder.resolve(Settings.FILE), CITY + yaml);
        return ExternalRedis.of(
                Settings.read(folder, environment), Secrets.in(folder.resolve(Secrets.FILE)), environment);
    }
}
