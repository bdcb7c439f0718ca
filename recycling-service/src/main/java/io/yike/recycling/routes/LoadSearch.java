package io.yike.recycling.routes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Improves the loads of a day. [StringRemovals] sees each load as a vehicle, and [SharedShifts] keeps a crew's loads
/// within its shift. A load's start is fixed during a round, although it depends on the loads before it. So the times
/// are corrected after each round, and in the last one no load may run into the next.
final class LoadSearch {

    /// The share of the budget that is used at the end of each round.
    private static final double[] ROUND_ENDS = {0.3, 0.6, 0.95, 1};

    /// The temperatures in average leg lengths: at the start for a new plan and for a good one, and at the end.
    private static final double NEW_PLAN_TEMPERATURE = 5;

    private static final double WARM_TEMPERATURE = 1;
    private static final double END_TEMPERATURE = 0.05;

    private static final int MAX_NEW_LOADS = 12;

    /// The detour that it is worth to collect a job before unloading: for any job, and for each step of urgency above
    /// the day's lowest.
    private static final long METRES_FOR_NOW = 1;

    private static final long METRES_PER_URGENCY = 500;

    private static final int MAX_STEPS = 9;

    private final DayProblem day;
    private final RoutingProblem problem;
    private final long[] weights;
    private final long[] waitingCost;
    private final RandomGenerator random;
    private long iterations;

    LoadSearch(DayProblem day, RandomGenerator random) {
        this.day = day;
        this.problem = day.routing();
        this.random = random;
        long farthest =
                problem.jobs().stream().mapToLong(this::metresToPlant).max().orElse(0) + 1;
        weights = Priority.weights(problem.jobs(), job -> weight(job, farthest));
        int lowest = problem.jobs().stream().mapToInt(Job::urgency).min().orElse(1);
        int now =
                problem.vehicles().stream().mapToInt(Vehicle::shiftStart).min().orElse(0);
        waitingCost = problem.jobs().stream()
                .mapToLong(job -> job.opens() > now
                        ? 0
                        : METRES_FOR_NOW + METRES_PER_URGENCY * Math.min(job.urgency() - lowest, MAX_STEPS))
                .toArray();
    }

    /// Returns how much it matters to leave a job out. The square keeps a late job from losing to two that are just
    /// due. A distant job counts up to a fifth more, or it would be the one left out day after day.
    private int weight(Job job, long farthest) {
        return job.urgency() * job.urgency() * (int) (10 + 3 * metresToPlant(job) / farthest);
    }

    private long metresToPlant(Job job) {
        return problem.vehicles().stream()
                .mapToInt(vehicle -> problem.metres()[job.place()][vehicle.end()])
                .min()
                .orElse(0);
    }

    /// Returns the best days found, which are never worse than those given.
    List<CrewDay> improve(List<CrewDay> start, Budget budget) {
        boolean isNew = 2 * start.stream().mapToInt(CrewDay::jobCount).sum() < weights.length;
        double hottest = isNew ? NEW_PLAN_TEMPERATURE : WARM_TEMPERATURE;
        Comparator<List<CrewDay>> better = Comparator.<List<CrewDay>>comparingLong(days ->
                        unplanned(days).stream().mapToLong(job -> weights[job]).sum())
                .thenComparingLong(this::cost);
        List<CrewDay> best = balanced(start);
        List<CrewDay> current = best;
        for (int round = 0; round < ROUND_ENDS.length; round++) {
            boolean isLast = round == ROUND_ENDS.length - 1;
            double from = round == 0 ? 0 : ROUND_ENDS[round - 1];
            double to = ROUND_ENDS[round];
            long before = iterations;
            Budget part = done -> {
                iterations = before + done;
                return (budget.spent(iterations) - from) / (to - from);
            };
            current = balanced(search(
                    isLast ? best : current,
                    isLast,
                    part,
                    hottest * Math.pow(END_TEMPERATURE / hottest, from),
                    hottest * Math.pow(END_TEMPERATURE / hottest, to)));
            best = better.compare(current, best) < 0 ? current : best;
        }
        return best;
    }

    private long cost(List<CrewDay> days) {
        return days.stream()
                .mapToLong(crew -> crew.metres()
                        + crew.loads().stream()
                                .skip(1)
                                .flatMap(List::stream)
                                .mapToLong(job -> waitingCost[job])
                                .sum())
                .sum();
    }

    private BitSet unplanned(List<CrewDay> days) {
        BitSet left = new BitSet();
        left.set(0, weights.length);
        days.forEach(crew -> crew.loads().forEach(load -> load.forEach(left::clear)));
        return left;
    }

    /// @param isExact whether each load must end before the next one starts
    private List<CrewDay> search(List<CrewDay> days, boolean isExact, Budget budget, double hot, double cold) {
        int newLoads = isExact ? 1 : newLoadsPerCrew(days);
        List<Vehicle> loads = new ArrayList<>();
        List<Plan.Route> routes = new ArrayList<>();
        int[] firstOf = new int[days.size() + 1];
        for (CrewDay crew : days) {
            Vehicle now = problem.vehicles().get(crew.vehicle());
            int count = crew.loads().size();
            for (int load = 0; load < count; load++) {
                Vehicle vehicle = load == 0
                        ? now
                        : day.unloaded(crew.vehicle(), crew.leaves().get(load));
                routes.add(new Plan.Route(loads.size(), crew.loads().get(load), load == 0 ? crew.fixed() : 0));
                boolean isFollowed = isExact && load + 1 < count;
                loads.add(isFollowed ? vehicle.until(crew.leaves().get(load + 1) - day.unloadingSeconds()) : vehicle);
            }
            // New loads start at different times, so that some of them suit the jobs that open late.
            int skipped = crew.jobCount() == 0 && !isExact ? 1 : 0;
            long rest = (long) now.shiftEnds() - crew.ends();
            for (int load = 0; load < newLoads && rest > 0; load++) {
                loads.add(day.unloaded(
                        crew.vehicle(), crew.ends() + (int) (rest * (load + skipped) / (newLoads + skipped))));
            }
            firstOf[crew.vehicle() + 1] = loads.size();
        }
        int[] firstLoad = new int[loads.size()];
        days.forEach(crew ->
                Arrays.fill(firstLoad, firstOf[crew.vehicle()], firstOf[crew.vehicle() + 1], firstOf[crew.vehicle()]));
        var space = new SearchSpace(
                new RoutingProblem(problem.seconds(), problem.metres(), problem.jobs(), loads),
                new SharedShifts(firstLoad, day.unloadingSeconds(), waitingCost, weights));
        List<List<Integer>> found = new ArrayList<>(Collections.nCopies(loads.size(), List.of()));
        new StringRemovals(space, routes, random)
                .run(budget, hot, cold)
                .routes()
                .forEach(route -> found.set(route.vehicle(), route.jobs()));
        return days.stream()
                .map(crew -> CrewDay.of(
                        day,
                        crew.vehicle(),
                        found.subList(firstOf[crew.vehicle()], firstOf[crew.vehicle() + 1]),
                        crew.fixed()))
                .toList();
    }

    /// Returns how many more loads each crew would need for the jobs that are in none.
    private int newLoadsPerCrew(List<CrewDay> days) {
        List<Job> left = unplanned(days).stream().mapToObj(problem.jobs()::get).toList();
        double byWeight = left.stream().mapToDouble(Job::grams).sum()
                / day.emptied().stream().mapToDouble(DayProblem.Capacity::grams).sum();
        double byVolume = left.stream().mapToDouble(Job::litres).sum()
                / day.emptied().stream()
                        .mapToDouble(DayProblem.Capacity::litres)
                        .sum();
        return Math.clamp((long) Math.ceil(Math.max(byWeight, byVolume)), 1, MAX_NEW_LOADS);
    }

    /// Hands a crew's last load to another that would finish it sooner, as long as there is one. The search counts only
    /// distance, and would let one crew work late while another is idle.
    private List<CrewDay> balanced(List<CrewDay> start) {
        List<CrewDay> days = new ArrayList<>(start);
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = IntStream.range(0, days.size()).anyMatch(vehicle -> handOverLastLoad(days, days.get(vehicle)));
        }
        return days;
    }

    private boolean handOverLastLoad(List<CrewDay> days, CrewDay giver) {
        if (giver.loads().size() < 2) {
            return false;
        }
        List<Integer> load = giver.loads().getLast();
        int plant = problem.vehicles().get(giver.vehicle()).end();
        var taker = days.stream()
                .filter(other -> other.ends() < giver.ends())
                .filter(other -> other.jobCount() == 0
                        || problem.vehicles().get(other.vehicle()).end() == plant)
                .map(other -> other.plus(day, load))
                .filter(other -> other.jobCount() == days.get(other.vehicle()).jobCount() + load.size())
                .filter(other -> other.ends() < giver.ends())
                .min(Comparator.comparingInt(CrewDay::ends));
        taker.ifPresent(other -> {
            days.set(other.vehicle(), other);
            days.set(giver.vehicle(), giver.withoutLastLoad(day));
        });
        return taker.isPresent();
    }
}
