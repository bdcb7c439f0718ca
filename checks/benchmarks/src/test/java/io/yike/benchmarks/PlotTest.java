package io.yike.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.benchmarks.Plot.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlotTest {

    @Test
    void drawsEqualFactorsEquallyFarApart() {
        Map<String, List<Point>> lines = new LinkedHashMap<>();
        lines.put("ours", List.of(new Point(10, 2), new Point(100, 20), new Point(1_000, 200)));
        lines.put("a < b", List.of(new Point(10, 5)));

        String svg = Plot.of("stores", "µs", lines).svg();

        assertThat(svg).contains("d=\"M64.0 287.1L277.0 191.1L490.0 95.1\"", "a &lt; b", ">1,000</text>");
    }
}
