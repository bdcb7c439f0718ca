package io.yike.recycling.routes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Plans the rest of a day. If one load per vehicle is enough, [DistrictPlanner] does it. Otherwise [LoadSearch] plans
/// all loads together: planned one at a time, the first loads take the small and near jobs from everywhere, and leave
/// the rest scattered.
public final class DayPlanner {

    /// Vehicles that share no job with any other vehicle, and their jobs.
    private record Fleet(BitSet vehicles, List<Integer> jobs) {}

    private final DayProblem day;
    private final RoutingProblem problem;
    private final List<Plan.Route> next = new ArrayList<>();
    private final List<Plan.Route> later = new ArrayList<>();
    private long metres;
    private long iterations;

    private DayPlanner(DayProblem day) {
        this.day = day;
        this.problem = day.routing();
    }

    /// Returns the best plan found within the budget.
    ///
    /// @param running the current plan. Its fixed jobs stay, and no job is in it twice
    public static DayPlan plan(DayProblem day, DayPlan running, Budget budget, RandomGenerator random) {
        if (day.routing().jobs().stream().map(Job::priority).distinct().count() < 2) {
            return search(day, running, budget, random);
        }
        long[] iterations = {0};
        DayPlan first = search(
                day,
                running,
                done -> {
                    iterations[0] = done;
                    return 2 * budget.spent(done);
                },
                random);
        return search(
                day,
                UrgentWork.makeRoom(day, first, random),
                done -> 2 * budget.spent(iterations[0] + done) - 1,
                random);
    }

    /// Returns a plan that is no worse than the running one.
    static DayPlan search(DayProblem day, DayPlan running, Budget budget, RandomGenerator random) {
        var planner = new DayPlanner(day);
        if (needsLaterLoads(day, running)) {
            planner.planLoads(running, budget, random);
        } else {
            Plan plan = DistrictPlanner.plan(day.routing(), running.next(), budget, random);
            planner.next.addAll(plan.routes());
            planner.metres = plan.metres();
        }
        return planner.result();
    }

    /// Whether the plan has later loads, or a first attempt leaves out a job for which unloading would make room.
    public static boolean needsLaterLoads(DayProblem day, DayPlan running) {
        if (running.later().stream().anyMatch(load -> !load.jobs().isEmpty())) {
            return true;
        }
        RoutingProblem problem = day.routing();
        SearchResult attempt = new StringRemovals(
                        new SearchSpace(problem),
                        WarmStart.of(problem, running.next()).routes(),
                        new SplittableRandom(0))
                .run(_ -> 1, 1, 1);
        long[] grams = problem.vehicles().stream().mapToLong(Vehicle::grams).toArray();
        long[] litres = problem.vehicles().stream().mapToLong(Vehicle::litres).toArray();
        for (Plan.Route route : attempt.routes()) {
            for (int job : route.jobs()) {
                grams[route.vehicle()] -= problem.jobs().get(job).grams();
                litres[route.vehicle()] -= problem.jobs().get(job).litres();
            }
        }
        return IntStream.of(attempt.unplanned())
                .mapToObj(problem.jobs()::get)
                .anyMatch(job -> IntStream.range(0, grams.length)
                        .anyMatch(vehicle -> day.empty(vehicle).canCarry(job)
                                && (job.grams() > grams[vehicle] || job.litres() > litres[vehicle])));
    }

    private void planLoads(DayPlan running, Budget budget, RandomGenerator random) {
        List<Fleet> fleets = fleets(running);
        double total = fleets.stream().mapToInt(fleet -> fleet.jobs.size()).sum();
        int done = 0;
        for (Fleet fleet : fleets) {
            double from = done / total;
            double share = fleet.jobs.size() / total;
            long before = iterations;
            Budget part = count -> {
                iterations = before + count;
                return (budget.spent(iterations) - from) / share;
            };
            planLoads(fleet, running, part, random);
            done += fleet.jobs.size();
        }
    }

    /// Splits the problem, usually by material. Searched together, most of a job's neighbours would be jobs that its
    /// vehicle cannot take.
    private List<Fleet> fleets(DayPlan running) {
        Map<Integer, Integer> promisedTo = new HashMap<>();
        running.next()
                .routes()
                .forEach(route ->
                        route.jobs().subList(0, route.fixed()).forEach(job -> promisedTo.put(job, route.vehicle())));
        List<Vehicle> empty =
                IntStream.range(0, day.emptied().size()).mapToObj(day::empty).toList();
        List<Fleet> fleets = new ArrayList<>();
        for (int job = 0; job < problem.jobs().size(); job++) {
            var joined = new Fleet(new BitSet(), new ArrayList<>(List.of(job)));
            for (int vehicle = 0; vehicle < empty.size(); vehicle++) {
                joined.vehicles.set(
                        vehicle,
                        empty.get(vehicle).canCarry(problem.jobs().get(job))
                                || promisedTo.getOrDefault(job, -1) == vehicle);
            }
            for (var others = fleets.iterator(); others.hasNext(); ) {
                Fleet other = others.next();
                if (other.vehicles.intersects(joined.vehicles)) {
                    joined.vehicles.or(other.vehicles);
                    joined.jobs.addAll(other.jobs);
                    others.remove();
                }
            }
            if (!joined.vehicles.isEmpty()) {
                fleets.add(joined);
            }
        }
        return fleets;
    }

    /// Searches one fleet's loads as a problem of its own, whose matrices are small.
    private void planLoads(Fleet fleet, DayPlan running, Budget budget, RandomGenerator random) {
        List<Integer> vehicles = fleet.vehicles.stream().boxed().toList();
        Map<Integer, Integer> localJob = new HashMap<>();
        fleet.jobs.forEach(job -> localJob.put(job, localJob.size()));
        var part = new DayProblem(
                problem.part(fleet.jobs, vehicles),
                vehicles.stream().map(day.emptied()::get).toList(),
                day.unloadingSeconds());
        List<CrewDay> start = new ArrayList<>();
        for (int vehicle : vehicles) {
            List<List<Integer>> loads = running.loadsOf(vehicle).stream()
                    .map(load -> load.stream()
                            .filter(localJob::containsKey)
                            .map(job -> localJob.getOrDefault(job, -1))
                            .toList())
                    .toList();
            int fixed = running.next().routes().stream()
                    .filter(route -> route.vehicle() == vehicle)
                    .mapToInt(Plan.Route::fixed)
                    .sum();
            start.add(CrewDay.of(part, start.size(), loads, fixed));
        }
        for (CrewDay crew : new LoadSearch(part, random).improve(start, budget)) {
            for (int load = 0; load < crew.loads().size(); load++) {
                List<Integer> jobs =
                        crew.loads().get(load).stream().map(fleet.jobs::get).toList();
                if (!jobs.isEmpty()) {
                    (load == 0 ? next : later)
                            .add(new Plan.Route(vehicles.get(crew.vehicle()), jobs, load == 0 ? crew.fixed() : 0));
                }
            }
            metres += crew.jobCount() == 0 ? 0 : crew.metres();
        }
    }

    /// Explains each job that is in no load, by what the empty vehicles could do.
    private DayPlan result() {
        BitSet left = new BitSet();
        left.set(0, problem.jobs().size());
        next.forEach(route -> route.jobs().forEach(left::clear));
        later.forEach(route -> route.jobs().forEach(left::clear));
        var emptied = new RoutingProblem(
                problem.seconds(),
                problem.metres(),
                problem.jobs(),
                IntStream.range(0, day.emptied().size()).mapToObj(day::empty).toList());
        return new DayPlan(
                RoutePlanner.plan(emptied, new SearchResult(next, left.stream().toArray(), metres, metres)), later);
    }
}
