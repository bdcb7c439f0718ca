package io.yike.benchmarks.sites;

import io.yike.benchmarks.InvalidInputException;
import io.yike.city.siting.Catchment;
import io.yike.city.siting.SitePlan;
import io.yike.city.siting.Siting;
import io.yike.city.siting.Siting.Effort;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `sites`: the gap between city-service's choice of sites and the optimum, compared with greedy and an exact solver.
@Command(
        name = "sites",
        description =
                "Where to open new outlets in real districts, against greedy and the exact solver HiGHS: each one's"
                        + " gap to the optimum, and the bound that Yike reports. One thread.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class SitesBench implements Callable<Integer> {

    private static final String INSTANCES_FILE = "existing-kept.txt";
    private static final String BEST_KNOWN = "best-known.tsv";

    @Option(
            names = "--districts",
            required = true,
            paramLabel = "DIR",
            description = "Holds " + INSTANCES_FILE + ", instances with their optima, and the districts in mclp/.")
    private Path directory = Path.of("");

    @Option(names = "--new", paramLabel = "SEED", description = "Generates new instances from this seed instead.")
    private @Nullable Long seed;

    @Option(
            names = "--hard",
            description = "Uses the published instances instead, where every point is a candidate (" + BEST_KNOWN
                    + "), with some seconds for each.")
    private boolean hard;

    @Option(
            names = "--exact",
            paramLabel = "S",
            description = "Time limit of the exact solver in seconds per instance (default: 0, or 60 with --new).")
    private @Nullable Double exactSeconds;

    @Option(names = "--only", paramLabel = "NAME", description = "Only instances whose name contains this.")
    private String nameFilter = "";

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final List<Double> gaps = new ArrayList<>();
    private final List<Double> reportedBounds = new ArrayList<>();
    private final List<Double> milliseconds = new ArrayList<>();
    private int wrongResultCount;

    @Override
    public Integer call() throws IOException {
        double seconds = exactSeconds == null ? (seed == null ? 0 : 60) : exactSeconds;
        if (!(seconds >= 0 && seconds <= 86_400)) {
            throw new ParameterException(spec.commandLine(), "--exact must be at least 0, and at most a day");
        }
        List<SitingInstance> instances = instances().stream()
                .filter(instance -> instance.name().contains(nameFilter))
                .toList();
        if (instances.isEmpty()) {
            throw new InvalidInputException(
                    directory,
                    "holds no question" + (nameFilter.isEmpty() ? "" : " whose name contains " + nameFilter));
        }
        @Nullable ExactSolver exact = seconds == 0 ? null : new ExactSolver(seconds);
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                "%-20s %5s %12s %9s %9s %9s %8s %10s%n",
                "question", "sites", "best", "greedy", "ours", "at most", "ms", "exact ms");
        for (SitingInstance instance : instances) {
            instance.best().forEach((sites, best) -> solveAndPrint(instance, sites, best, exact));
        }
        out.printf(
                "%nbest %d of %d; below the best %.3f %% in the mean, %.3f %% at worst; at most %.3f %% by our own bound;"
                        + " %.0f ms of CPU time on average, %.0f at most%n",
                gaps.stream().filter(gap -> gap == 0).count(),
                gaps.size(),
                mean(gaps),
                max(gaps),
                max(reportedBounds),
                mean(milliseconds),
                max(milliseconds));
        out.flush();
        return wrongResultCount == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private void solveAndPrint(SitingInstance instance, int sites, long knownOptimum, @Nullable ExactSolver exact) {
        long[] weights = instance.weights();
        long begun = cpuNanos();
        SitePlan plan = Siting.solve(instance.candidates(), weights, sites, hard ? Effort.THOROUGH : Effort.USUAL);
        double took = (cpuNanos() - begun) / 1e6;
        long exactBegun = System.nanoTime();
        OptionalLong solved = exact == null ? OptionalLong.empty() : exact.solve(instance.candidates(), weights, sites);
        double exactTook = (System.nanoTime() - exactBegun) / 1e6;
        OptionalLong best = solved.isPresent() || knownOptimum == 0
                ? solved
                : OptionalLong.of(knownOptimum - instance.alreadyCovered());
        milliseconds.add(took);
        reportedBounds.add(100 * plan.atMostBelowBest());
        best.ifPresent(most -> gaps.add(gap(plan.reached(), most)));
        // The published results of the hard instances are only the best known, so exceeding them is not an error.
        boolean isWrong =
                best.isPresent() && (plan.bound() < best.getAsLong() || (!hard && plan.reached() > best.getAsLong()));
        wrongResultCount += isWrong ? 1 : 0;
        spec.commandLine()
                .getOut()
                .printf(
                        "%-20s %5d %12s %9s %9s %8.3f%% %8.0f %10s%s%n",
                        instance.name(),
                        sites,
                        best.isPresent() ? "%,d".formatted(best.getAsLong() + instance.alreadyCovered()) : "",
                        share(greedy(instance.candidates(), weights, sites), best),
                        share(plan.reached(), best),
                        100 * plan.atMostBelowBest(),
                        took,
                        solved.isPresent() ? "%.0f".formatted(exactTook) : exact == null ? "" : "not ended",
                        isWrong ? " WRONG: above the best, or its bound below" : "");
        spec.commandLine().getOut().flush();
    }

    private static double gap(long reached, long best) {
        return best == 0 ? 0 : 100.0 * (best - reached) / best;
    }

    private static String share(long reached, OptionalLong best) {
        return best.isPresent() ? "%.3f%%".formatted(gap(reached, best.getAsLong())) : "";
    }

    /// The greedy baseline: repeatedly opens the site that covers the most additional residents.
    static long greedy(List<Catchment> candidates, long[] weights, int sites) {
        long[] uncoveredWeights = weights.clone();
        long reached = 0;
        for (int i = 0; i < sites; i++) {
            long most = 0;
            int next = -1;
            for (int site = 0; site < candidates.size(); site++) {
                long adds = IntStream.of(candidates.get(site).points())
                        .mapToLong(point -> uncoveredWeights[point])
                        .sum();
                if (adds > most) {
                    most = adds;
                    next = site;
                }
            }
            if (next < 0) {
                break;
            }
            reached += most;
            IntStream.of(candidates.get(next).points()).forEach(point -> uncoveredWeights[point] = 0);
        }
        return reached;
    }

    private List<SitingInstance> instances() throws IOException {
        Path districts = InvalidInputException.directory(directory).resolve("mclp");
        if (hard) {
            return published(districts);
        }
        if (seed == null) {
            return SitingInstance.read(directory.resolve(INSTANCES_FILE), districts);
        }
        List<SitingInstance> instances = new ArrayList<>();
        try (Stream<Path> files = Files.list(InvalidInputException.directory(districts))) {
            for (Path file : files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                String name = String.valueOf(file.getFileName()).replace(".txt", "");
                instances.addAll(SitingInstance.generate(name, District.read(file), seed));
            }
        }
        return instances;
    }

    /// Reads the published results. The columns are district, site count, metres, residents reached and chosen sites.
    private static List<SitingInstance> published(Path districts) throws IOException {
        Path file = districts.resolve(BEST_KNOWN);
        List<SitingInstance> instances = new ArrayList<>();
        List<String> lines = InvalidInputException.lines(file);
        for (int line = 1; line < lines.size(); line++) {
            String[] cells = lines.get(line).split("\t", -1);
            try {
                District district = District.read(districts.resolve(cells[0] + ".txt"));
                int[] all = IntStream.range(0, district.points().size()).toArray();
                instances.add(new SitingInstance(
                        cells[0] + "-" + cells[2],
                        district.catchments(all, Double.parseDouble(cells[2]), District::publishedMetres),
                        district.residents(),
                        0,
                        Map.of(Integer.valueOf(cells[1]), Long.valueOf(cells[3]))));
            } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                throw new InvalidInputException(file, line + 1, "is no published result");
            }
        }
        return instances;
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static double mean(List<Double> figures) {
        return figures.stream().mapToDouble(figure -> figure).average().orElse(0);
    }

    private static double max(List<Double> figures) {
        return figures.stream().mapToDouble(figure -> figure).max().orElse(0);
    }
}
