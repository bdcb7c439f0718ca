package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The operator's commands need neither the demo jar nor the test jar. Both depend on this module, so no test here
/// has them on its class path.
class OperatorCommandsTest {

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    @Test
    void areAllPresentWithoutTheDemoAndTestJars() {
        var commands = Yike.commandLine().getSubcommands().keySet();

        assertThat(commands)
                .containsExactly(
                        "init",
                        "serve",
                        "try-payment",
                        "try-message",
                        "login-link",
                        "backup",
                        "restore",
                        "after-restore",
                        "down",
                        "status",
                        "logs",
                        "doctor",
                        "package",
                        "help");
        for (var command : commands) {
            assertThat(run(command, "--help")).as(command).isZero();
        }
    }

    @Test
    void initialiseACityWithoutTheDemoAndTestJars() {
        assertThat(run("init", "--name", "Porto", "--country", "PT", "--data", folder.toString()))
                .isZero();

        assertThat(folder.resolve(Settings.FILE)).exists();
    }

    /// The compiler does not see a class that is named in a string or loaded as a plug-in. A missing plug-in may also
    /// go unnoticed at run time, so each use of one must be listed here.
    @Test
    void loadOtherModulesOnlyForAddedCommandsAndADemosTrialPayment() throws IOException {
        assertThat(sourcesWith("io[./]yike[./](demo|platform)\\b")).isEmpty();
        assertThat(sourcesWith("ServiceLoader\\s*\\.\\s*load"))
                .containsExactlyInAnyOrder("Yike.java", "PaymentTrialProcess.java");
    }

    @Test
    void nameTheMissingJarForATrialPaymentInADemo() throws Exception {
        var data = new DataFolder(folder);
        FolderKind.DEMO.record(data, "CNY");

        assertThat(run("try-payment", "--data", folder.toString())).isEqualTo(Yike.FAILED);
        assertThat(output.toString()).contains("the demo's jar is missing");
    }

    @Test
    void showTheWarningsOfAllLogsInTheOrderOfTime() throws IOException {
        Path logs = Files.createDirectories(new DataFolder(folder).logs());
        Files.writeString(logs.resolve("gateway.log"), """
                2026-12-24T18:00:00.000+08:00  WARN 1 --- first
                    at trace
                2026-12-24T18:00:01.000+08:00  INFO 1 --- no ERROR
                {"@timestamp":"2026-12-24T10:00:04Z","log":{"level":"ERROR"}} third
                """);
        Files.writeString(logs.resolve("postgresql.log"), """
                2026-12-24 10:00:02.000 UTC [7] FATAL: second
                2026-12-24 10:00:03.000 UTC [7] LOG: checkpoint
                """);

        assertThat(run("logs", "--warnings", "--data", folder.toString())).isZero();

        assertThat(output.toString().lines().map(line -> line.substring(line.lastIndexOf(' ') + 1)))
                .containsExactly("first", "trace", "second", "third");
    }

    private static List<String> sourcesWith(String regex) throws IOException {
        var pattern = Pattern.compile(regex);
        var names = new ArrayList<String>();
        try (var files = Files.walk(Path.of("src/main"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (pattern.matcher(Files.readString(file)).find()) {
                    names.add(String.valueOf(file.getFileName()));
                }
            }
        }
        return names;
    }

    private int run(String... arguments) {
        return Yike.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
    }
}
