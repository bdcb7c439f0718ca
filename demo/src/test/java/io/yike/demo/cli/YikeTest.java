package io.yike.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class YikeTest {

    @TempDir
    Path folder;

    private final StringWriter err = new StringWriter();
    private final StringWriter out = new StringWriter();

    @Test
    void reportsInvalidArgumentsInOneLine() {
        assertThat(run("fly")).isEqualTo(2);
        assertThat(run("up", "--fast")).isEqualTo(2);
        assertThat(run("up", "--instances", "3")).isEqualTo(2);
        assertThat(run("up", "--broker", "kafka")).isEqualTo(2);
        assertThat(run("up", "--orders", "none")).isEqualTo(2);
        assertThat(run("up", "--orders", "0")).isEqualTo(2);
        assertThat(run("up", "--no-city", "--orders", "5")).isEqualTo(2);
        assertThat(run("up", "--no-city", "--run", "true")).isEqualTo(2);
        assertThat(run("logs", "nobody", "--data", folder.toString())).isEqualTo(2);

        assertThat(err.toString().lines())
                .hasSize(9)
                .allMatch(line -> line.startsWith("yike: ") && line.endsWith("(see ./yike help)"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void helpNamesEveryCommand() {
        assertThat(run("help")).isZero();

        assertThat(out.toString()).contains("up", "down", "status", "logs", "doctor", "city", "help", "bench");
    }

    @Test
    void printsOnlyTheUsageForHelpOnEachCommand() {
        for (var command : new String[] {"up", "down", "status", "logs", "doctor", "city"}) {
            assertThat(run(command, "--help")).as(command).isZero();
            assertThat(out.toString()).contains("Usage: yike " + command);
        }
        assertThat(err.toString()).isEmpty();
    }

    /// The CSV files and maps that the command line writes need decimal points in every locale.
    @Test
    void formatsNumbersTheSameInEveryLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            Yike.commandLine();

            assertThat("%.1f".formatted(0.5)).isEqualTo("0.5");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void cityFailsWithoutARunningStack() {
        assertThat(run("city", "--data", folder.toString())).isEqualTo(1);

        assertThat(folder).isEmptyDirectory();
    }

    private int run(String... arguments) {
        return Yike.commandLine()
                .setErr(new PrintWriter(err, true))
                .setOut(new PrintWriter(out, true))
                .execute(arguments);
    }
}
