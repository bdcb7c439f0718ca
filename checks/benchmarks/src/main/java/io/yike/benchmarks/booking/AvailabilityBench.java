package io.yike.benchmarks.booking;

import io.yike.benchmarks.Comparison;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `availability`: the time to compute free times with 10,000 bookings, compared with only reading the same rows.
@Command(
        name = "availability",
        description = "Availability of one resource over 90 days and of 200 over a week, against one indexed"
                + " query of the same rows, and a search among 5,000 tools.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class AvailabilityBench implements Callable<Integer> {

    private static final int MAX_BOOKINGS = 30_000;

    @Parameters(paramLabel = "BOOKINGS", arity = "0..*", description = "Numbers of bookings (default: 10000).")
    private List<Integer> sizes = List.of();

    @Option(names = "--quick", description = "Runs one short round as a smoke test; the figures are not reliable.")
    private boolean quick;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException, RunnerException {
        for (int size : sizes) {
            if (size < 1 || size > MAX_BOOKINGS) {
                throw new ParameterException(
                        spec.commandLine(), "BOOKINGS must be between 1 and " + MAX_BOOKINGS + ", not " + size);
            }
        }
        var out = spec.commandLine().getOut();
        new Comparison(ResourceBenchmark.class, "bookings", "oneSelect").run(sizes, quick, out);
        new Comparison(FacilityBenchmark.class, "bookings", "oneSelect").run(sizes, quick, out);
        SaturdaySearch.run(quick, out);
        return ExitCode.OK;
    }
}
