package io.yike.benchmarks.collection;

import io.yike.benchmarks.collection.Week.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `collection`: drives the same [Week] with recycling-service's planner and with [FixedRounds].
@Command(
        name = "collection",
        description = "A simulated week of scheduled bins with a holiday and a breakdown, against fixed rounds ordered"
                + " by savings and 2-opt. One thread.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class CollectionBench implements Callable<Integer> {

    private static final int GENERATED_POINTS = 579;
    private static final double MAX_SECONDS = 600;

    @Option(
            names = "--places",
            paramLabel = "CSV",
            description = "The recycling points, with the columns lat and lng (default: 579 generated places).")
    private @Nullable Path places;

    @Option(names = "--seconds", paramLabel = "S", description = "Search time of a morning's plan (default: 8).")
    private double seconds = 8;

    @Option(
            names = "--replan-seconds",
            paramLabel = "S",
            description = "Search time of each later plan (default: 0.2; the service takes 2).")
    private double replanSeconds = 0.2;

    @Option(names = "--one-load", description = "Plans only each truck's next load, instead of its whole day.")
    private boolean isOneLoad;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed for places, weights and search (default: 1).")
    private long seed = 1;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (!(seconds > 0 && seconds <= MAX_SECONDS && replanSeconds > 0 && replanSeconds <= MAX_SECONDS)) {
            throw new ParameterException(spec.commandLine(), "a search time must be more than 0, and at most 600 s");
        }
        Town town = places == null ? Town.generated(GENERATED_POINTS, seed) : Town.read(places);
        List<Waste> wastes = List.of(Waste.values());
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                Locale.ROOT,
                "%,d bins at %,d points, %d crews, seed %d%n%-14s %8s %9s %11s %11s %11s %12s%n",
                wastes.size() * town.points.size(),
                town.points.size(),
                wastes.stream().mapToInt(waste -> waste.crews(town)).sum(),
                seed,
                "",
                "emptied",
                "km",
                "of it haul",
                "crew hours",
                "1 day late",
                "2 days late");
        Result fixed = wastes.stream().map(waste -> bestRounds(town, waste)).reduce(Result.NONE, Result::plus);
        print(out, "fixed rounds", fixed);
        var dispatch = new YikeDispatch(town, seconds, replanSeconds, isOneLoad, seed);
        Result ours = Week.simulate(town, wastes, dispatch, seed);
        print(out, "Yike", ours);
        out.printf(
                Locale.ROOT,
                "Yike: %.1f %% fewer km, %.1f %% fewer crew hours; the longest plan took %.1f s%n",
                100 * (1 - (double) ours.metres() / fixed.metres()),
                100 * (1 - (double) ours.crewSeconds() / fixed.crewSeconds()),
                dispatch.longestPlanSeconds());
        out.flush();
        return ExitCode.OK;
    }

    /// Drives the week with rounds of several sizes, and returns the best result in hindsight.
    private Result bestRounds(Town town, Waste waste) {
        int fullTruck = Math.min(Truck.GRAMS / waste.expectedGrams(), Truck.LITRES / Waste.EXPECTED_LITRES);
        List<Result> results = new ArrayList<>();
        for (int size : List.of(fullTruck - 3, fullTruck - 2, fullTruck - 1, fullTruck, fullTruck + 1, 2 * fullTruck)) {
            for (boolean fillsUp : List.of(false, true)) {
                results.add(Week.simulate(town, List.of(waste), new FixedRounds(town, size, fillsUp), seed));
            }
        }
        return Collections.min(
                results,
                Comparator.comparingInt(Result::twoDaysLate)
                        .thenComparingDouble(result -> (double) result.metres() / Math.max(1, result.emptied())));
    }

    private static void print(PrintWriter out, String name, Result result) {
        out.printf(
                Locale.ROOT,
                "%-14s %,8d %,9.1f %,11.1f %11.1f %11d %12d%n",
                name,
                result.emptied(),
                result.metres() / 1000.0,
                result.haulMetres() / 1000.0,
                result.crewSeconds() / 3600.0,
                result.oneDayLate(),
                result.twoDaysLate());
        out.flush();
    }
}
