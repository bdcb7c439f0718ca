package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.Plot;
import io.yike.benchmarks.Plot.Point;
import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.Bundling;
import io.yike.dispatch.assignment.LeastTotalLateness;
import io.yike.dispatch.assignment.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `couriers`: the time to compute one plan for all couriers, by the number of couriers.
@Command(
        name = "couriers",
        description = "One plan for couriers on duty and as many waiting orders, from scratch and again a moment later,"
                + " against one exact assignment problem.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class CouriersBench implements Callable<Integer> {

    /// The largest size for the exact baseline, whose running time is cubic.
    private static final int MAX_BASELINE_COURIERS = 2_000;

    private static final int ROUNDS = 5;

    @Parameters(paramLabel = "COURIERS", arity = "0..*", description = "Courier counts (default: 40 200 1000 10000).")
    private List<Integer> sizes = new ArrayList<>();

    @Option(names = "--seed", description = "Random seed for the city (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(names = "--plot", paramLabel = "FILE", description = "Writes an SVG chart.")
    private @Nullable Path plot;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (sizes.isEmpty()) {
            sizes = List.of(40, 200, 1_000, 10_000);
        }
        if (sizes.stream().anyMatch(size -> size < 1 || size > 100_000)) {
            throw new ParameterException(spec.commandLine(), "COURIERS must be between 1 and 100000");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("| couriers | first plan, ms | next plan, ms | assignment problem, ms | brought |");
        out.println("|---|---|---|---|---|");
        Map<String, List<Point>> lines = new LinkedHashMap<>();
        for (int couriers : sizes) {
            PeakScenario rush = new PeakScenario(couriers, seed);
            LeastTotalLateness policy = policy();
            AssignmentInput now = rush.assignmentInput(List.of());
            Plan plan = policy.plan(now);
            AssignmentInput later = rush.assignmentInput(plan.routes());
            double firstMillis = millis(() -> policy.plan(now));
            double nextMillis = millis(() -> policy.plan(later));
            add(lines, "first plan", couriers, firstMillis);
            add(lines, "next plan", couriers, nextMillis);
            String baseline = "";
            if (couriers <= MAX_BASELINE_COURIERS) {
                double baselineMillis = millis(() -> LeastCostAssignment.solve(rush.cost()));
                add(lines, "assignment problem", couriers, baselineMillis);
                baseline = String.format(Locale.ROOT, "%,.1f", baselineMillis);
            }
            long plannedOrders = plan.routes().stream()
                    .flatMap(route -> route.stops().stream())
                    .filter(AssignmentInput.Stop.Pickup.class::isInstance)
                    .count();
            out.printf(
                    Locale.ROOT,
                    "| %,d | %,.1f | %,.1f | %s | %,d |%n",
                    couriers,
                    firstMillis,
                    nextMillis,
                    baseline,
                    plannedOrders);
            out.flush();
        }
        if (plot != null) {
            Plot.of("couriers, and as many orders", "CPU ms per plan", lines).write(plot);
        }
        return ExitCode.OK;
    }

    private static void add(Map<String, List<Point>> lines, String name, int size, double cost) {
        lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Point(size, cost));
    }

    /// Creates the policy with dispatch-service's defaults.
    static LeastTotalLateness policy() {
        return new LeastTotalLateness(
                Duration.ofMinutes(5),
                Duration.ofMinutes(30),
                Duration.ofSeconds(60),
                Duration.ofSeconds(90),
                Duration.ofMinutes(60),
                new Bundling(Duration.ofMinutes(1), Duration.ofMinutes(8), Duration.ofMinutes(3)));
    }

    /// Returns the median CPU time of several rounds after one warm-up round. Slow work is measured only once.
    private static double millis(Runnable work) {
        List<Double> rounds = new ArrayList<>();
        for (int round = 0;
                round <= ROUNDS && rounds.stream().mapToDouble(each -> each).sum() < 10_000;
                round++) {
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            work.run();
            rounds.add((ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began) / 1e6);
        }
        return rounds.stream()
                .skip(rounds.size() > 1 ? 1 : 0)
                .sorted()
                .skip((rounds.size() - 1) / 2)
                .findFirst()
                .orElseThrow();
    }
}
