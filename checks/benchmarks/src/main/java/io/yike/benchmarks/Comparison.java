package io.yike.benchmarks;

import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/// Runs all methods of one JMH class and prints each method's time as a ratio to a reference method. The class must
/// have one `@Param`, the size, and measure the average time.
///
/// @param reference the name of the reference method
public record Comparison(Class<?> benchmark, String size, String reference) {

    /// Runs the benchmark and prints the ratios.
    ///
    /// @param sizes the sizes to measure; if empty, all that the class declares
    /// @param quick whether to run only one short round, whose figures are not reliable
    public void run(List<Integer> sizes, boolean quick, PrintWriter out) throws RunnerException {
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include(benchmark.getName().replace(".", "\\.") + "\\.")
                .forks(1)
                .warmupIterations(quick ? 1 : 4)
                .warmupTime(TimeValue.seconds(quick ? 1 : 2))
                .measurementIterations(quick ? 1 : 6)
                .measurementTime(TimeValue.seconds(quick ? 1 : 2))
                .jvmArgsAppend("-Xms1g", "-Xmx3g");
        if (!sizes.isEmpty()) {
            options.param(size, sizes.stream().map(String::valueOf).toArray(String[]::new));
        }
        print(new Runner(options.build()).run(), out);
    }

    private void print(Collection<RunResult> results, PrintWriter out) {
        Map<Long, Map<String, RunResult>> bySize = new TreeMap<>();
        for (RunResult result : results) {
            bySize.computeIfAbsent(Long.valueOf(result.getParams().getParam(size)), _ -> new LinkedHashMap<>())
                    .put(result.getPrimaryResult().getLabel(), result);
        }
        out.printf("%n%10s  %-24s %14s  %s%n", size, "", "per call", "against " + reference);
        bySize.forEach((number, figures) -> {
            RunResult referenceResult = figures.get(reference);
            figures.forEach((name, result) -> out.printf(
                    "%,10d  %-24s %,11.1f %s  %,.1f ×%n",
                    number,
                    name,
                    result.getPrimaryResult().getScore(),
                    result.getPrimaryResult().getScoreUnit().replace("/op", ""),
                    referenceResult == null
                            ? Double.NaN
                            : result.getPrimaryResult().getScore()
                                    / referenceResult.getPrimaryResult().getScore()));
        });
    }
}
