package io.yike.benchmarks.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The district has six points on a street, about 111 m apart, with 9, 0, 5, 5, 0 and 1 residents. An outlet is at the
/// last one.
class SitesBenchTest {

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();

    @BeforeEach
    void writeDistrict() throws IOException {
        Files.createDirectory(folder.resolve("mclp"));
        Files.writeString(folder.resolve("mclp/Street.txt"), """
                NAME : Street
                NODE_COORD_SECTION
                31.000 121
                31.001 121
                31.002 121
                31.003 121
                31.004 121
                31.005 121
                DEMAND_SECTION
                9
                0
                5
                5
                0
                1
                EOF
                """);
    }

    @Test
    void comparesWithTheBestThatIsKnown() throws IOException {
        writeInstance(15);

        assertThat(run("--districts", folder.toString())).isZero();
        assertThat(out.toString())
                .containsPattern("Street-120 +1 +15 +0.000% +0.000%")
                .contains("best 1 of 1");
    }

    /// If the planner beats the stated optimum, either the file or the planner is wrong.
    @Test
    void failsWhenTheResultExceedsTheStatedOptimum() throws IOException {
        writeInstance(14);

        assertThat(run("--districts", folder.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("WRONG");
    }

    @Test
    void agreesWithTheExactSolverOnGeneratedInstances() {
        assertThat(run("--districts", folder.toString(), "--new", "3", "--exact", "10"))
                .isZero();
        assertThat(out.toString()).contains("Street-300/3", "best 14 of 14");
    }

    private void writeInstance(int best) throws IOException {
        Files.writeString(folder.resolve("existing-kept.txt"), """
                set Street-120
                city Street
                radius 120
                existing 5
                candidates 0 1 2 3 4
                optimum 1 %d
                end
                """.formatted(best));
    }

    private int run(String... arguments) {
        return new CommandLine(new SitesBench())
                .setOut(new PrintWriter(out, true))
                .execute(arguments);
    }
}
