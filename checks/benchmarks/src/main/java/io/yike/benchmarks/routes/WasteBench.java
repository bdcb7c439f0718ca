package io.yike.benchmarks.routes;

import io.yike.recycling.routes.TurnPlan;
import io.yike.recycling.routes.TurnPlanner;
import io.yike.recycling.routes.TurnProblem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Plans one day of the waste data set: all sites, 8 t vehicles, ten-hour shifts and several unloading trips. It
/// compares Yike's planner with nearest neighbour and with savings plus 2-opt. A separate checker validates each plan
/// file.
///
/// @param seconds the time limit for Yike's plan of 3,000 sites, on one thread
record WasteBench(Path directory, double seconds, long seed, PlanFolder folder, PrintWriter out) {

    private static final int WHOLE_CITY = 3_000;
    private static final List<Integer> SCALE = List.of(50, 200, 500, 1_000, WHOLE_CITY);

    private interface Planner {
        List<String> plan();
    }

    /// A plan's distance, vehicle count, planning time and rule violations.
    private record Cost(double kilometres, int vehicles, double seconds, List<String> faults) {

        double percentShorterThan(Cost other) {
            return 100 * (1 - kilometres / other.kilometres);
        }
    }

    /// Plans one day with each planner, and returns the number of infeasible plans.
    int run(int sites) throws IOException {
        WasteCity city = WasteCity.read(directory, sites, seed);
        WasteChecker checker = new WasteChecker(directory, sites, seed);
        out.printf(
                "%nwaste: %,d sites, %,d visits, seed %d%n",
                city.sites(), city.visits().size(), seed);
        out.printf("%-18s %12s %9s %10s%n", "", "km", "vehicles", "seconds");
        Cost nearest = print("nearest neighbour", cost(checker, "waste-nearest", () -> nearest(city)));
        Cost savings = print("savings + 2-opt", cost(checker, "waste-savings", () -> savings(city)));
        Cost ours = print("ours", cost(checker, "waste-ours", () -> ours(city, seconds)));
        out.printf(
                "ours: %.1f %% fewer km than savings, %.1f %% fewer than nearest neighbour%n",
                ours.percentShorterThan(savings), ours.percentShorterThan(nearest));
        out.flush();
        return countInfeasible(nearest, savings, ours);
    }

    /// Plans days with growing numbers of sites. Yike's time limit is proportional to the number.
    int scale() throws IOException {
        out.printf(
                "%nwaste, seed %d%n%8s %8s | %10s %8s %10s | %10s %8s %10s | %10s %8s | %8s%n",
                seed,
                "sites",
                "visits",
                "ours km",
                "seconds",
                "km/visit",
                "savings",
                "seconds",
                "km/visit",
                "nearest",
                "seconds",
                "fewer km");
        out.flush();
        int infeasibleCount = 0;
        for (int sites : SCALE) {
            WasteCity city = WasteCity.read(directory, sites, seed);
            WasteChecker checker = new WasteChecker(directory, sites, seed);
            double timeLimitSeconds = Math.max(Math.min(2, seconds), seconds * sites / WHOLE_CITY);
            Cost nearest = cost(checker, "waste-nearest-" + sites, () -> nearest(city));
            Cost savings = cost(checker, "waste-savings-" + sites, () -> savings(city));
            Cost ours = cost(checker, "waste-ours-" + sites, () -> ours(city, timeLimitSeconds));
            int visits = city.visits().size();
            out.printf(
                    "%,8d %,8d | %,10.1f %8.1f %10.2f | %,10.1f %8.1f %10.2f | %,10.1f %8.1f | %7.1f%% %s%n",
                    city.sites(),
                    visits,
                    ours.kilometres,
                    ours.seconds,
                    ours.kilometres / visits,
                    savings.kilometres,
                    savings.seconds,
                    savings.kilometres / visits,
                    nearest.kilometres,
                    nearest.seconds,
                    ours.percentShorterThan(savings),
                    countInfeasible(nearest, savings, ours) == 0
                            ? ""
                            : "NOT FEASIBLE: " + RoutesBench.summarise(ours.faults));
            out.flush();
            infeasibleCount += countInfeasible(nearest, savings, ours);
        }
        return infeasibleCount;
    }

    private static int countInfeasible(Cost... costs) {
        return (int) Arrays.stream(costs).filter(cost -> !cost.faults.isEmpty()).count();
    }

    private Cost cost(WasteChecker checker, String name, Planner planner) throws IOException {
        long begun = System.nanoTime();
        List<String> lines = planner.plan();
        double took = (System.nanoTime() - begun) / 1e9;
        WasteChecker.CheckResult checkResult = checker.check(folder.write(name, lines));
        return new Cost(checkResult.kilometres(), checkResult.vehicles(), took, checkResult.faults());
    }

    private Cost print(String name, Cost cost) {
        out.printf(
                "%-18s %,12.1f %,9d %10.1f %s%n",
                name,
                cost.kilometres,
                cost.vehicles,
                cost.seconds,
                cost.faults.isEmpty() ? "" : "NOT FEASIBLE: " + RoutesBench.summarise(cost.faults));
        out.flush();
        return cost;
    }

    private static List<String> nearest(WasteCity city) {
        return city.days(WasteBaselines.nearestNeighbour(city));
    }

    private static List<String> savings(WasteCity city) {
        return city.days(WasteBaselines.savings(city));
    }

    private List<String> ours(WasteCity city, double timeLimitSeconds) {
        TurnPlan plan = TurnPlanner.plan(
                problem(city), RoutesBench.seconds(timeLimitSeconds, new long[1]), new SplittableRandom(seed));
        List<String> lines = new ArrayList<>();
        for (TurnPlan.Shift shift : plan.shifts()) {
            lines.add("V " + (shift.depot() - city.depot(0)));
            for (TurnPlan.Turn turn : shift.turns()) {
                turn.visits().forEach(visit -> lines.add(city.line(visit)));
                lines.add("D " + (turn.plant() - city.plant(0)));
            }
        }
        plan.unplanned()
                .forEach(unplanned ->
                        lines.add("U " + city.visits().get(unplanned.job()).site() + " " + unplanned.why()));
        return lines;
    }

    private static TurnProblem problem(WasteCity city) {
        List<TurnProblem.Visit> visits = IntStream.range(0, city.visits().size())
                .mapToObj(visit -> new TurnProblem.Visit(
                        visit,
                        city.visits().get(visit).seconds(),
                        city.visits().get(visit).kilograms()))
                .toList();
        return new TurnProblem(
                city.seconds(),
                city.metres(),
                visits,
                IntStream.range(0, city.depots()).mapToObj(city::depot).toList(),
                IntStream.range(0, city.plants()).mapToObj(city::plant).toList(),
                WasteCity.SHIFT_SECONDS,
                WasteCity.UNLOADING_SECONDS,
                WasteCity.VEHICLE_KILOGRAMS);
    }
}
