package io.yike.benchmarks.gaps;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class GapsBenchTest {

    private static String run(Path folder, String... options) throws IOException {
        Path extract = ExtractWriter.grid(0, 10, 31, 149)
                .node(Map.of("amenity", "pharmacy", "name", "Central"), 0.0001, 10)
                .write(folder.resolve("city.osm.pbf"));
        StringWriter out = new StringWriter();
        int exitCode = new CommandLine(new GapsBench())
                .setOut(new PrintWriter(out))
                .execute(extract.toString(), options[0], options[1]);
        assertThat(exitCode).isZero();
        return out.toString();
    }

    @Test
    @Tag("extended")
    void aCopiedCityHasTheOutletsOfEachCopy(@TempDir Path folder) throws IOException {
        assertThat(run(folder, "--copies", "2"))
                .containsPattern("\n +1 +[\\d,]+ +1 ")
                .containsPattern("\n +2 +[\\d,]+ +2 ");
    }

    /// Two cells with the same streets get half of the people each, while the census has nine tenths near the school.
    @Test
    void reportsTheErrorOfAnEstimate(@TempDir Path folder) throws IOException {
        Path census = Files.writeString(folder.resolve("census.csv"), """
                lon,lat,population,schools,healthcare
                10,0,9000,1,0
                10,0.0067,1000,0,NA
                """);

        assertThat(run(folder, "--census", census.toString())).containsPattern("schools +5 +90.0 +50.0 +-40.0");
    }
}
