package io.yike.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchmarksTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter errors = new StringWriter();

    @Test
    void listsEveryBenchmarkWithItsDescription() {
        assertThat(run()).isZero();
        assertThat(out.toString())
                .contains(
                        "Usage: yike bench",
                        "ranking",
                        "assortment",
                        "nearest eligible store",
                        "mdrp",
                        "couriers",
                        "routes",
                        "sites",
                        "availability",
                        "ingestion",
                        "orders",
                        "backlog",
                        "district",
                        "peak",
                        "wide",
                        "restart",
                        "clone",
                        "pauses",
                        "import",
                        "quiet-day",
                        "first-screen");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ranking",
                "stores",
                "assortment",
                "mdrp",
                "couriers",
                "roads",
                "routes",
                "collection",
                "bins",
                "sites",
                "gaps",
                "addresses",
                "availability",
                "ingestion",
                "orders",
                "backlog",
                "district",
                "peak",
                "wide",
                "restart",
                "clone",
                "pauses",
                "import",
                "quiet-day",
                "first-screen"
            })
    void printsHelpForEachBenchmark(String name) {
        assertThat(run(name, "--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: yike bench " + name);
    }

    @Test
    void listsTheBenchmarksWhenTheNameIsUnknown() {
        assertThat(run("rankin")).isEqualTo(2);
        assertThat(errors.toString())
                .startsWith(
                        "yike bench: unknown name 'rankin' (there are: ranking stores assortment mdrp couriers roads routes"
                                + " collection bins sites gaps addresses availability ingestion orders backlog district peak wide restart"
                                + " clone pauses import quiet-day first-screen help)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--nonsense",
                "ranking many",
                "ranking 0",
                "ranking --slow",
                "assortment many",
                "ingestion --devices 0",
                "ingestion --readings many",
                "ingestion --in-each 1,0",
                "ingestion now",
                "import --rows 1",
                "quiet-day --seed x",
                "first-screen",
                "first-screen localhost",
                "first-screen http://localhost:1 --visits 0",
                "orders --rounds 0",
                "orders --clients many",
                "orders --mode several",
                "mdrp",
                "couriers 0",
                "roads",
                "roads /nowhere/at/all",
                "roads . --copies 0",
                "mdrp one two",
                "backlog 2 1",
                "district --minutes 0",
                "restart --runs 0",
                "restart --against /nowhere/at/all",
                "clone --runs many",
                "district --streets /nowhere/at/all",
                "mdrp /nowhere/at/all",
                "mdrp . --city 10",
                "mdrp --city -1",
                "mdrp --fast x",
                "routes",
                "routes --instances",
                "routes --instances /nowhere/at/all",
                "routes --instances /nowhere/at/all --waste",
                "routes --instances /nowhere/at/all --scale",
                "routes --instances . --seconds soon",
                "routes --instances . --seconds 0",
                "routes --instances . --seconds NaN",
                "routes --instances . --seed x",
                "routes --instances . --sites 0",
                "routes --instances . --fast",
                "sites",
                "gaps /nowhere/city.osm.pbf",
                "addresses --addresses 0",
                "addresses /nowhere/city.osm.pbf",
                "collection --places /nowhere/at/all",
                "collection --seconds 0",
                "sites --districts /nowhere/at/all",
                "sites --districts . --exact -1",
                "sites --districts . --new x",
                "availability 0",
                "availability many",
            })
    void rejectsInvalidArgumentsWithAOneLineError(String line) {
        assertThat(run(line.split(" ", -1))).isEqualTo(2);
        assertThat(errors.toString().lines()).hasSize(1).allMatch(error -> error.startsWith("yike bench"));
    }

    /// `routes`, `bins` and `sites` read instances from files, so their own tests start them on small ones.
    @Test
    void theDrillOfBenchmarksStartsEveryOne() throws IOException {
        String steps = Files.readString(Path.of("../../.ci/steps"));

        assertThat(Benchmarks.commandLine().getSubcommands().keySet())
                .filteredOn(name -> !steps.contains("./yike bench " + name))
                .containsExactly("routes", "bins", "sites", "help");
    }

    private int run(String... arguments) {
        return Benchmarks.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(errors, true))
                .execute(arguments);
    }
}
