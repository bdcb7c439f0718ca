package io.yike.benchmarks.orders;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Times two versions in turn, so that a slow period of the machine affects both.
final class PairedRuns {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    private int runs = 3;

    /// One version of the work.
    interface Version {
        String name();

        Duration time() throws IOException, InterruptedException;
    }

    @Option(names = "--runs", paramLabel = "N", description = "Runs of each version (default: 3).")
    void runs(int count) {
        if (count < 1 || count > 100) {
            throw new ParameterException(spec.commandLine(), "--runs must be between 1 and 100, not " + count);
        }
        runs = count;
    }

    /// Prints each run, then each version's median and range, and the ratio of the first median to the second.
    void compare(List<? extends Version> versions) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        double[][] seconds = new double[versions.size()][runs];
        for (int run = 0; run < runs; run++) {
            for (int index = 0; index < versions.size(); index++) {
                Version version = versions.get(index);
                seconds[index][run] = version.time().toMillis() / 1000.0;
                out.printf(Locale.ROOT, "%s, run %d: %.1f s%n", version.name(), run + 1, seconds[index][run]);
                out.flush();
            }
        }
        var medians = new ArrayList<Double>();
        for (int index = 0; index < versions.size(); index++) {
            double[] sorted = Arrays.stream(seconds[index]).sorted().toArray();
            medians.add((sorted[(runs - 1) / 2] + sorted[runs / 2]) / 2);
            out.printf(
                    Locale.ROOT,
                    "%s: median %.1f s, range %.1f to %.1f%n",
                    versions.get(index).name(),
                    medians.getLast(),
                    sorted[0],
                    sorted[runs - 1]);
        }
        if (medians.size() == 2) {
            out.printf(Locale.ROOT, "ratio: %.2f%n", medians.getFirst() / medians.getLast());
        }
        out.flush();
    }
}
