package io.yike.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BinsBenchTest {

    private final StringWriter out = new StringWriter();

    @TempDir
    private Path folder;

    private int run(String readings) throws IOException {
        Path file = Files.writeString(folder.resolve("readings.csv"), "sensor,material,minutes,fill\n" + readings);
        return Benchmarks.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute("bins", file.toString());
    }

    private double overflowOf(String rule) {
        Matcher row = Pattern.compile(rule + " +[0-9.]+ +([0-9,]+)").matcher(out.toString());
        assertThat(row.find()).as("%s", out).isTrue();
        return Double.parseDouble(Objects.requireNonNull(row.group(1)).replace(",", ""));
    }

    /// The container gains 5 % every two hours for a hundred days, so it fills in 40 hours.
    @Test
    void theForecastPreventsMostOverflowOfASteadyBin() throws IOException {
        String readings = IntStream.range(1, 1_200)
                .mapToObj(step -> ",,120," + 5 * (step % 18))
                .collect(Collectors.joining("\n", "1,paper,28000000,0\n", "\n"));

        assertThat(run(readings)).isZero();

        assertThat(overflowOf("every day")).isZero();
        assertThat(overflowOf("Yike")).isLessThan(overflowOf("sensor without a forecast") / 5);
    }

    @Test
    void namesTheLineThatIsNoReading() throws IOException {
        assertThat(run("1,paper,28000000,0\n,,soon,5\n")).isEqualTo(2);
        assertThat(out.toString()).contains(":3: is no reading");
    }
}
