package io.yike.cli.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.Health;
import io.yike.cli.process.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class RedisEngineTest {

    @TempDir
    Path folder;

    @Test
    void keepsItsDataAcrossARestart() throws Exception {
        var engine = engine("secret");
        try (var running = RunningEngine.start(folder, engine)) {
            assertThat(send(engine, "SET courier 7")).containsExactly("+OK", "+OK");

            running.stop();

            assertThat(running.events()).containsExactly("redis healthy", "redis stopped");
        }
        try (var running = RunningEngine.start(folder, engine)) {
            assertThat(send(engine, "GET courier")).containsExactly("+OK", "$1");
            assertThat(running.events()).containsExactly("redis healthy");
        }
    }

    @Test
    void restartsAfterAKill() throws Exception {
        var engine = engine("secret");
        try (var running = RunningEngine.start(folder, engine)) {
            running.kill(engine);

            assertThat(engine.health()).isEqualTo(Health.UP);
        }
    }

    @Test
    void refusesAnotherPassword() throws Exception {
        var engine = engine("secret");
        try (var running = RunningEngine.start(folder, engine)) {
            var stranger = new RedisEngine(RunningEngine.BINARIES, folder, engine.log(), engine.port(), "guess");

            assertThat(stranger.health()).isInstanceOf(Health.Down.class);
            assertThat(running.events()).containsExactly("redis healthy");
        }
    }

    @Test
    void hasNoCommandToRestoreAKey() throws Exception {
        var engine = engine("secret");
        try (var _ = RunningEngine.start(folder, engine)) {
            assertThat(List.of("RESTORE", "RESTORE-ASKING"))
                    .allSatisfy(command ->
                            assertThat(send(engine, command).getLast()).startsWith("-ERR unknown command"));
        }
    }

    private RedisEngine engine(String password) throws IOException {
        return new RedisEngine(
                RunningEngine.BINARIES,
                folder.resolve("redis"),
                folder.resolve("redis.log"),
                new Ports().take(0),
                password);
    }

    /// Logs in and sends the command. Returns the first line of each reply.
    private static List<String> send(RedisEngine engine, String command) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), engine.port())) {
            socket.setSoTimeout(3_000);
            var commands = "AUTH " + engine.password() + "\r\n" + command + "\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.US_ASCII));
            var answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            return List.of(String.valueOf(answers.readLine()), String.valueOf(answers.readLine()));
        }
    }
}
