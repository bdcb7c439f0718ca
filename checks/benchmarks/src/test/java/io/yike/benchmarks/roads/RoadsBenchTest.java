package io.yike.benchmarks.roads;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RoadsBenchTest {

    @Test
    @Tag("extended")
    void agreesWithGraphHopperOnAGrid(@TempDir Path folder) throws IOException {
        Path extract = ExtractWriter.grid(41.15, -8.61, 21, 150).write(folder.resolve("grid.osm.pbf"));
        StringWriter out = new StringWriter();

        int exitCode = new CommandLine(new RoadsBench())
                .setOut(new PrintWriter(out))
                .execute(extract.toString(), "--copies", "1", "--samples", "10");

        assertThat(exitCode).isZero();
        assertThat(out.toString())
                .contains("walking: lengths within 15 % of GraphHopper's | 100.0 %", "full scan | 10 of 10");
    }
}
