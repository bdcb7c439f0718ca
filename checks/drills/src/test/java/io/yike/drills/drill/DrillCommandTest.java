package io.yike.drills.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class DrillCommandTest {

    private final StringWriter output = new StringWriter();

    @Test
    void listsTheDrillsWithoutAName() {
        assertThat(run("drill")).isZero();
        assertThat(output.toString()).contains("all", "postgres-failover", "broker-node", "redis-failover");
    }

    @Test
    void rejectsAnUnknownDrillAndAnInvalidRate() {
        assertThat(run("drill", "earthquake")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "broker-node", "--rate", "0")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "compose", "--steps", "flood")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "kubernetes", "--steps", "delete")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "two-instances", "--dead-seconds", "0")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "two-instances", "--services", "gateway")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "serve", "--broker", "kafka")).isEqualTo(Yike.MISUSED);
        assertThat(run("drill", "all", "--only=earthquake")).isEqualTo(Yike.MISUSED);
    }

    @Test
    void leavesAFolderWithContentUntouched(@TempDir Path folder) throws IOException {
        var settings = Files.writeString(folder.resolve("yike.yaml"), "city");

        assertThat(run("drill", "postgres-failover", "--data", folder.toString()))
                .isEqualTo(Yike.FAILED);

        try (var files = Files.list(folder)) {
            assertThat(files).containsExactly(settings);
        }
    }

    @Test
    void findsTheVariablesThatWouldConfigureAService() {
        assertThat(DrillRunner.settingsIn(Set.of("PATH", "YIKE_HOME", "YIKE_DB_URL", "GATEWAY__SPRING_DATA_REDIS_URL")))
                .containsExactly("GATEWAY__SPRING_DATA_REDIS_URL", "YIKE_DB_URL");
    }

    @Test
    void saysHowToInstallOnlyWhatIsMissing() {
        var programs = List.of(Program.onPath("sh", "dash", "dash"), new Program("Tool", "a", "b", () -> false));

        assertThat(Program.installationAdvice(programs))
                .singleElement()
                .asString()
                .contains("Tool is not installed", "apt-get install a", "micromamba install -c conda-forge b");
    }

    @Test
    void parsesEachVariantIntoItsOwnDrill() {
        var variants = new AllDrills().selected();

        assertThat(variants).containsKeys("postgres-failover", "postgres-failover --frozen", "broker-node", "serve");
        assertThat(variants.entrySet())
                .filteredOn(variant -> variant.getValue().mustLoseOrders())
                .extracting(variant -> variant.getKey())
                .containsExactly("postgres-failover --asynchronous");
    }

    @Test
    void theManualSaysWhenToRunEachDrill() throws IOException {
        var drills = new HashSet<>(
                new CommandLine(new DrillCommand()).getSubcommands().keySet());
        drills.removeAll(Set.of("all", "serve", "upgrade"));

        assertThat(quotedInColumn(2)).containsAll(drills);
        assertThat(whenToRun()).contains("`serve`", "`upgrade`");
    }

    @Test
    void everyPathThatADrillGuardsExists() throws IOException {
        assertThat(quotedInColumn(3))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(Path.of("../..", path)).exists());
    }

    private static String whenToRun() throws IOException {
        var page = Files.readString(Path.of("../../docs/develop/drills.md"));
        int start = page.indexOf("## When to run a drill");
        return page.substring(start, page.indexOf("\n## ", start));
    }

    /// Lists what one column of the manual's table has in backticks. The first column is 1.
    private static List<String> quotedInColumn(int column) throws IOException {
        return whenToRun()
                .lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.split("\\|", -1)[column])
                        .results())
                .map(match -> String.valueOf(match.group(1)))
                .toList();
    }

    private int run(String... arguments) {
        var writer = new PrintWriter(output, true);
        return Yike.commandLine().setErr(writer).setOut(writer).execute(arguments);
    }
}
