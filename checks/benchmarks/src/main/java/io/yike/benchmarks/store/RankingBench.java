package io.yike.benchmarks.store;

import io.yike.benchmarks.Comparison;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `ranking`: the time to choose among 60, 5,000 and 100,000 stores, compared with the baselines.
@Command(
        name = "ranking",
        description = "Selection of the nearest eligible store for one order, against a full scan and one query on"
                + " PostgreSQL.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RankingBench implements Callable<Integer> {

    private static final int MAX_STORES = 1_000_000;

    @Parameters(paramLabel = "STORES", arity = "0..*", description = "Numbers of stores (default: 60 5000 100000).")
    private List<Integer> sizes = List.of();

    @Option(names = "--quick", description = "Runs one short round as a smoke test; the figures are not reliable.")
    private boolean quick;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws RunnerException {
        for (int size : sizes) {
            if (size < 1 || size > MAX_STORES) {
                throw new ParameterException(
                        spec.commandLine(), "STORES must be between 1 and " + MAX_STORES + ", not " + size);
            }
        }
        new Comparison(RankingBenchmark.class, "stores", "ranking")
                .run(sizes, quick, spec.commandLine().getOut());
        return ExitCode.OK;
    }
}
