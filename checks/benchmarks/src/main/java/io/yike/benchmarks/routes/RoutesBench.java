package io.yike.benchmarks.routes;

import io.yike.benchmarks.InvalidInputException;
import io.yike.recycling.routes.Budget;
import io.yike.recycling.routes.DistrictPlanner;
import io.yike.recycling.routes.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `routes`: runs recycling-service's planner on one thread with a time limit. It compares the result with the best
/// known one on Solomon's instances, and with nearest neighbour and savings on a day of 3,000 collection sites.
@Command(
        name = "routes",
        description = "Crew routes on instances in Solomon's format, against the best known distance,"
                + " and on a day of waste collection, against nearest neighbour and savings with 2-opt. One thread."
                + " Every plan is written to a file and verified against the instance by a separate checker.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RoutesBench implements Callable<Integer> {

    private static final double SOLOMON_SECONDS = 10;
    private static final double WASTE_SECONDS = 55;
    private static final double DAY_SECONDS = 86_400;
    private static final String SITES = "WasteCollectionSites.json";

    @Option(
            names = "--instances",
            required = true,
            paramLabel = "DIR",
            description = "A directory of Solomon files (*.txt), or one with vrptw/ and waste/; or the waste"
                    + " set; or one Solomon file. Best known distances come from best_known.tsv beside the files.")
    private Path directory = Path.of("");

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Seconds per plan (default: 10, and 55 for the day of waste collection).")
    private @Nullable Double seconds;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed for search and loads (default: 1).")
    private long seed = 1;

    @Option(names = "--only", paramLabel = "NAME", description = "Only instances whose name contains this.")
    private String nameFilter = "";

    @Option(names = "--plans", paramLabel = "OUTDIR", description = "The folder for the plan files.")
    private @Nullable Path plans;

    @Option(
            names = "--waste",
            negatable = true,
            fallbackValue = "true",
            description = "Only the day of waste collection; --no-waste: all but that.")
    private @Nullable Boolean waste;

    @Option(names = "--sites", paramLabel = "N", description = "Uses the first N waste sites (default: 3000).")
    private int sites = 3_000;

    @Option(
            names = "--scale",
            description = "The day of waste collection with 50, 200, 500, 1,000 and 3,000 sites (less time for fewer"
                    + " sites), as a table.")
    private boolean scale;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final List<Double> gaps = new ArrayList<>();
    private int infeasiblePlans;

    @Override
    public Integer call() throws IOException {
        if (seconds != null && !(seconds > 0 && seconds <= DAY_SECONDS)) {
            throw new ParameterException(spec.commandLine(), "--seconds must be more than 0, and at most a day");
        }
        if (sites < 1) {
            throw new ParameterException(spec.commandLine(), "--sites must be at least 1");
        }
        @Nullable Path wasteSet = wasteSet();
        List<Path> files = Boolean.TRUE.equals(waste) || scale ? List.of() : solomonFiles();
        if (files.isEmpty() && wasteSet == null) {
            throw new InvalidInputException(
                    directory,
                    Boolean.TRUE.equals(waste) || scale
                            ? "holds no " + SITES + ", nor does its waste/"
                            : "holds no instance (*.txt)"
                                    + (nameFilter.isEmpty() ? "" : " whose name contains " + nameFilter));
        }
        // Read all files first, so that an invalid one is not reported only after an hour of planning.
        List<SolomonInstance> instances = new ArrayList<>();
        for (Path file : files) {
            instances.add(SolomonInstance.read(file));
        }
        PlanFolder folder = PlanFolder.of(plans);
        try {
            if (!instances.isEmpty()) {
                solomon(instances, BestKnown.beside(parent(files.getFirst())), folder);
            }
            if (wasteSet != null) {
                WasteBench bench = new WasteBench(
                        wasteSet,
                        seconds == null ? WASTE_SECONDS : seconds,
                        seed,
                        folder,
                        spec.commandLine().getOut());
                infeasiblePlans += scale ? bench.scale() : bench.run(sites);
            }
        } finally {
            folder.close();
        }
        return infeasiblePlans == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private @Nullable Path wasteSet() {
        if (Boolean.FALSE.equals(waste)) {
            return null;
        }
        Path wasteDirectory = directory.resolve("waste");
        if (Files.isDirectory(wasteDirectory)) {
            return nameFilter.isEmpty() || "waste".contains(nameFilter) ? wasteDirectory : null;
        }
        return Files.exists(directory.resolve(SITES)) ? directory : null;
    }

    private List<Path> solomonFiles() throws IOException {
        if (Files.isRegularFile(directory)) {
            return List.of(directory);
        }
        Path checkedDirectory = InvalidInputException.directory(directory);
        List<Path> files = solomonFiles(checkedDirectory);
        return files.isEmpty() && Files.isDirectory(checkedDirectory.resolve("vrptw"))
                ? solomonFiles(checkedDirectory.resolve("vrptw"))
                : files;
    }

    private List<Path> solomonFiles(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isRegularFile)
                    .filter(file -> String.valueOf(file.getFileName())
                            .toLowerCase(Locale.ROOT)
                            .endsWith(".txt"))
                    .filter(file -> !BestKnown.isBestKnownFile(file))
                    .filter(file -> !String.valueOf(file.getFileName()).matches("(?i)(readme|licen[cs]e|notice).*"))
                    .filter(file -> SolomonInstance.nameOf(file).contains(nameFilter))
                    .sorted()
                    .toList();
        }
    }

    private static Path parent(Path file) {
        Path parent = file.toAbsolutePath().getParent();
        return parent == null ? file : parent;
    }

    private void solomon(List<SolomonInstance> instances, BestKnown bestKnown, PlanFolder folder) throws IOException {
        double secondsPerPlan = seconds == null ? SOLOMON_SECONDS : seconds;
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "%-10s %8s %12s %12s %8s %12s%n", "instance", "routes", "distance", "best known", "gap", "iterations");
        out.flush();
        for (SolomonInstance instance : instances) {
            solomon(instance, bestKnown.of(instance.name()), secondsPerPlan, folder);
            out.flush();
        }
        out.printf(
                "%n%s over %d of %d instances, not feasible %d; %s s each, one thread, seed %d%n",
                gaps.isEmpty()
                        ? "no best distance is known"
                        : String.format(
                                Locale.ROOT,
                                "mean gap %.2f %%, worst %.2f %%,",
                                gaps.stream()
                                        .mapToDouble(Double::doubleValue)
                                        .average()
                                        .orElse(0),
                                gaps.stream()
                                        .mapToDouble(Double::doubleValue)
                                        .max()
                                        .orElse(0)),
                gaps.size(),
                instances.size(),
                infeasiblePlans,
                secondsPerPlan,
                seed);
        out.flush();
    }

    private void solomon(SolomonInstance instance, OptionalDouble best, double secondsPerPlan, PlanFolder folder)
            throws IOException {
        long[] iterationCount = new long[1];
        Plan plan = DistrictPlanner.plan(
                instance.problem(), Plan.NONE, seconds(secondsPerPlan, iterationCount), new SplittableRandom(seed));
        Path file = folder.write(instance.name(), instance.lines(plan));
        SolomonChecker.CheckResult checkResult = new SolomonChecker(instance.file()).check(file);
        boolean complete = checkResult.faults().isEmpty();
        String gap = "";
        if (complete && best.isPresent()) {
            gaps.add(100 * (checkResult.distance() / best.getAsDouble() - 1));
            gap = String.format(Locale.ROOT, "%.2f%%", gaps.getLast());
        }
        infeasiblePlans += complete ? 0 : 1;
        spec.commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "%-10s %8d %12.1f %12s %8s %,12d %s%n",
                        instance.name(),
                        plan.routes().size(),
                        checkResult.distance(),
                        best.isPresent() ? String.format(Locale.ROOT, "%.1f", best.getAsDouble()) : "",
                        gap,
                        iterationCount[0],
                        complete ? "" : "NOT FEASIBLE: " + summarise(checkResult.faults()));
    }

    /// Joins the first three violations, to keep the output on one line.
    static String summarise(List<String> faults) {
        return String.join("; ", faults.subList(0, Math.min(3, faults.size())))
                + (faults.size() > 3 ? "; and " + (faults.size() - 3) + " more" : "");
    }

    /// Returns a wall-clock budget that starts now and records the iteration count.
    static Budget seconds(double seconds, long[] iterationCount) {
        long begun = System.nanoTime();
        return iterations -> {
            iterationCount[0] = iterations;
            return (System.nanoTime() - begun) / (seconds * 1e9);
        };
    }
}
