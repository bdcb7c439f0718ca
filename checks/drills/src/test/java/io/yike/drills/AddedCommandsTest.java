package io.yike.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import io.yike.demo.cli.InvariantChecker;
import io.yike.drills.check.DemoChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the commands that this module adds to `./yike`.
class AddedCommandsTest {

    private final StringWriter err = new StringWriter();
    private final StringWriter out = new StringWriter();

    @Test
    void appearInTheHelpAndHaveTheirOwnUsage() {
        assertThat(run("help")).isZero();
        assertThat(out.toString()).contains("chaos", "fuzz");

        assertThat(run("chaos", "--help")).isZero();
        assertThat(run("fuzz", "--help")).isZero();
        assertThat(out.toString()).contains("Usage: yike chaos", "Usage: yike fuzz");
    }

    @Test
    void followTheCommandsOfTheDemoAndTheOperatorInTheHelp() {
        assertThat(String.join(" ", Yike.commandLine().getSubcommands().keySet()))
                .isEqualTo("up init serve try-payment try-message login-link backup restore after-restore down"
                        + " status logs doctor package city help chaos fuzz drill schema");
    }

    @Test
    void reportInvalidArgumentsInOneLine() {
        assertThat(run("fuzz", "--requests", "0")).isEqualTo(2);
        assertThat(run("chaos", "--minutes", "0")).isEqualTo(2);
        assertThat(run("schema", "gateway")).isEqualTo(2);

        assertThat(err.toString().lines()).hasSize(3).allMatch(line -> line.startsWith("yike: "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "chaos", "fuzz"})
    void refuseAnotherSeedBeforeTheyStartAnything(String command, @TempDir Path data) throws IOException {
        Files.writeString(Files.createDirectory(data.resolve("demo")).resolve("city.json"), "{\"seed\": 1}");

        assertThat(run(command, "--seed", "2", "--data", data.toString())).isEqualTo(Yike.FAILED);

        assertThat(err.toString()).contains("--seed 1", "--data");
        assertThat(data.resolve("secrets.properties")).doesNotExist();
    }

    @Test
    void includeTheInvariantChecker() {
        assertThat(ServiceLoader.load(InvariantChecker.class)).singleElement().isInstanceOf(DemoChecks.class);
    }

    private int run(String... arguments) {
        return Yike.commandLine()
                .setErr(new PrintWriter(err, true))
                .setOut(new PrintWriter(out, true))
                .execute(arguments);
    }
}
