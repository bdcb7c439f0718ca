package io.yike.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CollectionBenchTest {

    /// 24 points have five days of 12 paper and 12 packaging bins, and six days of 2 glass bins.
    @Test
    void bothPlannersEmptyEveryDueBin(@TempDir Path folder) throws IOException {
        Path places = Files.writeString(
                folder.resolve("points.csv"),
                IntStream.range(0, 24)
                        .mapToObj(point -> "\"Rua A, " + point + "\",41.1" + (10 + point) + ",-8.6" + (point * 7 % 10))
                        .collect(Collectors.joining("\n", "name,lat,lng\n", "\n")));
        var out = new StringWriter();

        int exitCode = Benchmarks.commandLine()
                .setOut(new PrintWriter(out, true))
                .execute("collection", "--places", places.toString(), "--seconds", "0.01", "--replan-seconds", "0.001");

        assertThat(exitCode).isZero();
        assertThat(out.toString()).containsPattern("fixed rounds +132 ").containsPattern("Yike +132 ");
    }
}
