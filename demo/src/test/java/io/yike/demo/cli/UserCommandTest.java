package io.yike.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.ClientCredentials;
import io.yike.cli.commands.Console;
import io.yike.demo.StackAddresses;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserCommandTest {

    private static final StackAddresses STACK = new StackAddresses(
            List.of(URI.create("http://127.0.0.1:8080")),
            new ClientCredentials("operator", "hidden"),
            new ClientCredentials("shop", "secret"),
            Map.of(),
            Map.of(),
            URI.create("http://127.0.0.1:1"),
            Path.of("demo"));

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Test
    void passesTheUrlAndCredentialsInTheEnvironment() throws IOException {
        assertThat(run("echo \"$YIKE_URL $YIKE_CLIENT_ID $YIKE_CLIENT_SECRET\""))
                .isTrue();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("  http://127.0.0.1:8080 shop secret\n");
    }

    @Test
    void failsWithTheCommand() throws IOException {
        assertThat(run("exit 3")).isFalse();
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("✗ the command exited with code 3");
    }

    private boolean run(String line) throws IOException {
        return new UserCommand(line).run(STACK, new Console(new PrintStream(output, true, StandardCharsets.UTF_8)));
    }
}
