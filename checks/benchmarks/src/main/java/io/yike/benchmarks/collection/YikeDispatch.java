package io.yike.benchmarks.collection;

import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.routes.Budget;
import io.yike.recycling.routes.DayPlan;
import io.yike.recycling.routes.DayPlanner;
import io.yike.recycling.routes.DayProblem;
import io.yike.recycling.routes.DistrictPlanner;
import io.yike.recycling.routes.Job;
import io.yike.recycling.routes.Plan;
import io.yike.recycling.routes.RoutingProblem;
import io.yike.recycling.routes.Vehicle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Dispatches with recycling-service's planner. It plans all materials in the morning, and one material again whenever
/// one of its trucks has no next stop that fits, or breaks down.
final class YikeDispatch implements Dispatch {

    private final Town town;
    private final double morningSeconds;
    private final double replanSeconds;
    private final boolean isOneLoad;
    private final SplittableRandom random;
    private final Map<Truck, List<List<Due>>> loads = new HashMap<>();
    private List<Truck> trucks = List.of();
    private Set<Due> due = Set.of();
    private double longestPlanSeconds;

    /// @param isOneLoad whether to plan only each truck's next load
    YikeDispatch(Town town, double morningSeconds, double replanSeconds, boolean isOneLoad, long seed) {
        this.town = town;
        this.morningSeconds = morningSeconds;
        this.replanSeconds = replanSeconds;
        this.isOneLoad = isOneLoad;
        this.random = new SplittableRandom(seed);
    }

    double longestPlanSeconds() {
        return longestPlanSeconds;
    }

    @Override
    public void startDay(List<Truck> trucks, Set<Due> due) {
        this.trucks = trucks;
        this.due = due;
        loads.clear();
        plan(trucks, List.copyOf(due), morningSeconds);
    }

    @Override
    public OptionalInt next(Truck truck) {
        List<Due> route = loadsOf(truck).getFirst();
        if (!truck.hasRoom()) {
            return OptionalInt.empty();
        }
        if (route.isEmpty() || !truck.hasTimeFor(route.getFirst().point())) {
            replan(truck.waste);
            route = loadsOf(truck).getFirst();
        }
        return route.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(route.removeFirst().point());
    }

    @Override
    public void brokeDown(Truck truck) {
        replan(truck.waste);
    }

    private List<List<Due>> loadsOf(Truck truck) {
        return loads.getOrDefault(truck, List.of(List.of()));
    }

    private void replan(Waste waste) {
        plan(
                trucks.stream()
                        .filter(truck -> truck.waste == waste && !truck.isDone)
                        .toList(),
                due.stream().filter(bin -> bin.waste() == waste).toList(),
                replanSeconds);
    }

    private void plan(List<Truck> fleet, List<Due> bins, double seconds) {
        long started = System.nanoTime();
        DayProblem day = problem(fleet, bins);
        Map<Due, Integer> indexOf = new HashMap<>();
        bins.forEach(bin -> indexOf.put(bin, indexOf.size()));
        List<Plan.Route> next = new ArrayList<>();
        List<Plan.Route> later = new ArrayList<>();
        for (int vehicle = 0; vehicle < fleet.size(); vehicle++) {
            List<List<Due>> running = loadsOf(fleet.get(vehicle));
            for (int load = 0; load < running.size(); load++) {
                List<Integer> jobs = running.get(load).stream()
                        .map(bin -> indexOf.getOrDefault(bin, -1))
                        .toList();
                (load == 0 ? next : later).add(new Plan.Route(vehicle, jobs, 0));
            }
        }
        var start = new DayPlan(new Plan(next, List.of(), 0), later);
        long searching = System.nanoTime();
        Budget budget = _ -> bins.isEmpty() ? 1 : (System.nanoTime() - searching) / 1e9 / seconds;
        DayPlan plan = isOneLoad
                ? new DayPlan(DistrictPlanner.plan(day.routing(), start.next(), budget, random), List.of())
                : DayPlanner.plan(day, start, budget, random);
        for (int vehicle = 0; vehicle < fleet.size(); vehicle++) {
            loads.put(
                    fleet.get(vehicle),
                    plan.loadsOf(vehicle).stream()
                            .<List<Due>>map(load ->
                                    new ArrayList<>(load.stream().map(bins::get).toList()))
                            .toList());
        }
        longestPlanSeconds = Math.max(longestPlanSeconds, (System.nanoTime() - started) / 1e9);
    }

    /// Builds the problem as the service does: a place for each point with a job, for the plant, and for each truck.
    private DayProblem problem(List<Truck> fleet, List<Due> bins) {
        List<Integer> places = new ArrayList<>(List.of(town.plant));
        Map<Integer, Integer> placeOf = new HashMap<>();
        List<Job> jobs = new ArrayList<>();
        for (Due bin : bins) {
            int place = placeOf.computeIfAbsent(bin.point(), point -> {
                places.add(point);
                return places.size() - 1;
            });
            jobs.add(new Job(
                    place,
                    0,
                    Truck.SHIFT_SECONDS,
                    Truck.PER_BIN,
                    bin.waste().expectedGrams(),
                    Waste.EXPECTED_LITRES,
                    1 << bin.waste().index,
                    DueBin.scheduledUrgency(bin.daysLate())));
        }
        List<Vehicle> vehicles = new ArrayList<>();
        for (Truck truck : fleet) {
            vehicles.add(new Vehicle(
                    places.size(),
                    0,
                    Math.min(truck.second, truck.lastArrival()),
                    truck.lastArrival(),
                    Math.max(0, Truck.GRAMS - truck.grams),
                    Truck.LITRES - truck.litres,
                    1 << truck.waste.index));
            places.add(truck.place);
        }
        return new DayProblem(
                new RoutingProblem(table(town.seconds, places), table(town.metres, places), jobs, vehicles)
                        .withSecondsPerStop(Truck.PER_STOP),
                Collections.nCopies(fleet.size(), new DayProblem.Capacity(Truck.GRAMS, Truck.LITRES)),
                Truck.UNLOADING);
    }

    private static int[][] table(int[][] whole, List<Integer> places) {
        int[] some = places.stream().mapToInt(Integer::intValue).toArray();
        return IntStream.of(some)
                .mapToObj(from -> IntStream.of(some).map(to -> whole[from][to]).toArray())
                .toArray(int[][]::new);
    }
}
