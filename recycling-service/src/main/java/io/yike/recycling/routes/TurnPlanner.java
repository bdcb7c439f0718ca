package io.yike.recycling.routes;

import io.yike.recycling.routes.TurnPlan.Shift;
import io.yike.recycling.routes.TurnPlan.Turn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans a day of turns. A turn is one collection trip that ends with unloading at a plant.
///
/// [DistrictPlanner] sees each turn as a vehicle that starts and ends at a plant. The legs from and to the depots are
/// part of its search: a day's first turn starts at the depot, and its last may end at another plant nearer to the
/// depot, which avoids empty driving. The depot and the last plant are chosen before the search, from the cost of the
/// savings plan's turns in those positions.
///
/// If the search modelled whole days, each insertion would have to check all later loads. Only `./yike bench routes`
/// uses this planner. The service uses [DayPlanner], because turns have no materials, volumes or time windows, and
/// cannot start from a running day.
public final class TurnPlanner {

    /// The share of a shift that turns can be expected to fill.
    private static final double SHIFT_UTILISATION = 0.94;

    private final TurnProblem problem;
    private final List<Integer> starts = new ArrayList<>();
    private final List<int[]> rows = new ArrayList<>();
    private final Map<List<Integer>, Integer> startOf = new HashMap<>();
    private final List<Vehicle> vehicles = new ArrayList<>();
    private final List<Plan.Route> initialRoutes = new ArrayList<>();

    /// A type of day: a first turn from the depot to the main plant and, if `last` is another plant, a final turn to
    /// that one before the return to the depot.
    private record Kind(int depot, int plant, int last) {}

    /// One day, with the indexes of the search vehicles that represent its first and last turn.
    private record Day(Kind kind, int first, int closing) {}

    private TurnPlanner(TurnProblem problem) {
        this.problem = problem;
    }

    /// Returns the best plan found within the budget.
    public static TurnPlan plan(TurnProblem problem, Budget budget, RandomGenerator random) {
        return new TurnPlanner(problem).plan(budget, random);
    }

    private TurnPlan plan(Budget budget, RandomGenerator random) {
        List<Turn> turns = savings();
        List<Day> days = days(turns);
        for (Turn turn : turns) {
            initialRoutes.add(new Plan.Route(vehicles.size(), turn.visits(), 0));
            vehicles.add(loop(turn.plant()));
        }
        for (int plant : problem.plants()) {
            vehicles.addAll(Collections.nCopies(10 + turns.size() / 10, loop(plant)));
        }
        List<Job> jobs = problem.visits().stream()
                .map(visit ->
                        new Job(visit.place(), 0, problem.shiftSeconds(), visit.serviceSeconds(), visit.grams(), 0, 0))
                .toList();
        Plan plan = DistrictPlanner.plan(
                new RoutingProblem(
                        withVirtualStarts(problem.seconds(), false),
                        withVirtualStarts(problem.metres(), true),
                        jobs,
                        vehicles),
                new Plan(initialRoutes, List.of(), 0),
                budget,
                random);
        return new TurnPlan(shifts(plan, days), plan.unplanned());
    }

    // ---- the initial plan

    /// Builds round trips from the plant nearest to each visit.
    private List<Turn> savings() {
        Map<Integer, List<Integer>> visitsByPlant = new HashMap<>();
        for (int visit = 0; visit < problem.visits().size(); visit++) {
            int plant = problem.nearest(
                    problem.plants(), problem.visits().get(visit).place());
            visitsByPlant.computeIfAbsent(plant, _ -> new ArrayList<>()).add(visit);
        }
        List<Turn> turns = new ArrayList<>();
        for (int plant : problem.plants()) {
            new Savings(problem, plant, maxRoundTripSeconds(plant), visitsByPlant.getOrDefault(plant, List.of()))
                    .turns()
                    .forEach(visits -> turns.add(new Turn(visits, plant)));
        }
        return turns;
    }

    /// Removes the round trips that are cheaper as the first or last turn of a day, and returns those days.
    private List<Day> days(List<Turn> loops) {
        List<Day> days = new ArrayList<>();
        for (int plant : problem.plants()) {
            int depot = problem.nearest(problem.depots(), plant);
            if (problem.metres()[depot][plant] + problem.metres()[plant][depot] == 0) {
                continue;
            }
            long seconds = loops.stream()
                    .filter(turn -> turn.plant() == plant)
                    .mapToLong(turn -> problem.seconds(plant, turn.visits(), plant))
                    .sum();
            int maxDays = (int) Math.ceil(seconds / (SHIFT_UTILISATION * problem.shiftSeconds()));
            for (int number = 0; number < maxDays; number++) {
                Opening best = null;
                for (int from : problem.depots()) {
                    for (int to : problem.plants()) {
                        Opening opening = opening(new Kind(from, plant, to), loops);
                        if (opening != null && (best == null || opening.cost < best.cost)) {
                            best = opening;
                        }
                    }
                }
                if (best == null) {
                    break;
                }
                days.add(open(best));
                loops.remove(best.first.loop);
                if (best.last != null) {
                    loops.remove(best.last.loop);
                }
            }
        }
        return days;
    }

    private record Moved(Turn loop, List<Integer> visits, long cost) {}

    private record Opening(Kind kind, Moved first, @Nullable Moved last, long cost) {}

    private @Nullable Opening opening(Kind kind, List<Turn> loops) {
        long home = problem.metres()[kind.last][kind.depot];
        Moved first = moved(kind.depot, kind.plant, maxFirstTurnSeconds(kind), loops, null);
        if (first == null) {
            return null;
        }
        if (kind.last == kind.plant) {
            return new Opening(kind, first, null, first.cost + home);
        }
        Moved last = moved(kind.plant, kind.last, maxFirstTurnSeconds(kind), loops, first.loop);
        return last == null ? null : new Opening(kind, first, last, first.cost + last.cost + home);
    }

    /// Returns the round trip with the lowest extra cost when it is driven from `from` to `to` instead.
    private @Nullable Moved moved(int from, int to, int maxSeconds, List<Turn> loops, @Nullable Turn excludedTurn) {
        Moved best = null;
        for (Turn loop : loops) {
            if (loop.equals(excludedTurn)) {
                continue;
            }
            long before = problem.metres(loop.plant(), loop.visits(), loop.plant());
            for (List<Integer> visits : List.of(loop.visits(), loop.visits().reversed())) {
                long cost = problem.metres(from, visits, to) - before;
                if ((best == null || cost < best.cost) && problem.seconds(from, visits, to) <= maxSeconds) {
                    best = new Moved(loop, visits, cost);
                }
            }
        }
        return best;
    }

    private Day open(Opening opening) {
        Kind kind = opening.kind;
        int first = vehicles.size();
        initialRoutes.add(new Plan.Route(first, opening.first.visits, 0));
        vehicles.add(vehicle(start(kind.depot, kind.plant), kind.plant, maxFirstTurnSeconds(kind)));
        if (opening.last == null) {
            return new Day(kind, first, -1);
        }
        initialRoutes.add(new Plan.Route(first + 1, opening.last.visits, 0));
        vehicles.add(vehicle(start(kind.plant, kind.last), kind.last, maxFirstTurnSeconds(kind)));
        return new Day(kind, first, first + 1);
    }

    // ---- the vehicles of the search

    private Vehicle loop(int plant) {
        return vehicle(plant, plant, maxRoundTripSeconds(plant));
    }

    private Vehicle vehicle(int start, int end, int maxSeconds) {
        return new Vehicle(start, end, problem.unloadingSeconds(), maxSeconds, problem.grams(), 0, 0);
    }

    /// Returns the maximum duration of a round trip from a plant, in seconds: the shift without the drives from
    /// and to the depot.
    private int maxRoundTripSeconds(int plant) {
        int depot = problem.nearest(problem.depots(), plant);
        return problem.shiftSeconds() - problem.seconds()[depot][plant] - problem.seconds()[plant][depot];
    }

    /// Returns the maximum duration of a day's first or last trip, in seconds. Both must fit into one shift
    /// together.
    private int maxFirstTurnSeconds(Kind kind) {
        int home = problem.seconds()[kind.last][kind.depot];
        return kind.last == kind.plant ? problem.shiftSeconds() - home : (problem.shiftSeconds() - home) / 2;
    }

    /// Returns a virtual start place for a leg that is driven in any case. A turn from it costs only its detour over
    /// that leg.
    private int start(int from, int to) {
        return startOf.computeIfAbsent(List.of(from, to), _ -> {
            int direct = problem.metres()[from][to];
            starts.add(from);
            rows.add(IntStream.of(problem.metres()[from])
                    .map(metres -> metres - direct)
                    .toArray());
            return problem.metres().length + rows.size() - 1;
        });
    }

    /// Extends a matrix with a row and a column for each virtual start place.
    private int[][] withVirtualStarts(int[][] table, boolean metres) {
        return Stream.concat(
                        Arrays.stream(table),
                        metres ? rows.stream() : starts.stream().map(start -> table[start]))
                .map(row -> IntStream.concat(IntStream.of(row), starts.stream().mapToInt(start -> row[start]))
                        .toArray())
                .toArray(int[][]::new);
    }

    // ---- assembling shifts

    private final class Roster {
        final Kind kind;
        final List<Turn> turns = new ArrayList<>();
        int secondsLeft;

        Roster(Kind kind) {
            this.kind = kind;
            this.secondsLeft = problem.shiftSeconds() - problem.seconds()[kind.last][kind.depot];
        }

        void add(int from, Turn turn) {
            turns.add(turn);
            secondsLeft -= problem.seconds(from, turn.visits(), turn.plant());
        }
    }

    private List<Shift> shifts(Plan plan, List<Day> days) {
        Map<Integer, List<Integer>> visits = new HashMap<>();
        plan.routes().forEach(route -> visits.put(route.vehicle(), route.jobs()));
        Set<Integer> ends = new HashSet<>();
        days.forEach(day -> Collections.addAll(ends, day.first, day.closing));
        List<Turn> loops = new ArrayList<>();
        plan.routes().stream()
                .filter(route -> !ends.contains(route.vehicle()))
                .forEach(route -> loops.add(
                        new Turn(route.jobs(), vehicles.get(route.vehicle()).end())));
        loops.sort(Comparator.comparingInt((Turn loop) -> problem.seconds(loop.plant(), loop.visits(), loop.plant()))
                .reversed());
        List<Roster> rosters = new ArrayList<>();
        for (Kind kind : days.stream().map(Day::kind).distinct().toList()) {
            rosters.addAll(rosters(kind, days, visits));
        }
        for (Turn loop : loops) {
            put(loop, rosters);
        }
        return rosters.stream()
                .map(roster -> new Shift(
                        roster.kind.depot,
                        withBestFirstTurn(roster).stream()
                                .filter(turn -> !turn.visits().isEmpty())
                                .toList()))
                .filter(shift -> !shift.turns().isEmpty())
                .toList();
    }

    /// Pairs the longest first turn with the shortest last turn, so that all days have similar time left.
    private List<Roster> rosters(Kind kind, List<Day> days, Map<Integer, List<Integer>> visits) {
        Comparator<Turn> byLength =
                Comparator.comparingInt(turn -> problem.seconds(kind.plant, turn.visits(), turn.plant()));
        List<Turn> firsts = days.stream()
                .filter(day -> day.kind.equals(kind))
                .map(day -> new Turn(visits.getOrDefault(day.first, List.of()), kind.plant))
                .sorted(byLength)
                .toList();
        List<Turn> lasts = days.stream()
                .filter(day -> day.kind.equals(kind))
                .map(day -> new Turn(visits.getOrDefault(day.closing, List.of()), kind.last))
                .sorted(byLength.reversed())
                .toList();
        List<Roster> rosters = new ArrayList<>();
        for (int day = 0; day < firsts.size(); day++) {
            Roster roster = new Roster(kind);
            roster.add(kind.depot, firsts.get(day));
            if (kind.last != kind.plant) {
                roster.add(kind.plant, lasts.get(day));
            }
            rosters.add(roster);
        }
        return rosters;
    }

    /// Inserts a round trip after the first turn of the day that it fills best, or else opens a new day from the
    /// nearest depot.
    private void put(Turn loop, List<Roster> rosters) {
        int tripSeconds = problem.seconds(loop.plant(), loop.visits(), loop.plant());
        Roster best = null;
        for (Roster roster : rosters) {
            if (roster.kind.plant == loop.plant()
                    && roster.secondsLeft >= tripSeconds
                    && (best == null || roster.secondsLeft < best.secondsLeft)) {
                best = roster;
            }
        }
        if (best == null) {
            int depot = problem.nearest(problem.depots(), loop.plant());
            best = new Roster(new Kind(depot, loop.plant(), loop.plant()));
            best.secondsLeft -= problem.seconds()[depot][loop.plant()];
            rosters.add(best);
            best.add(loop.plant(), loop);
            return;
        }
        best.turns.add(1, loop);
        best.secondsLeft -= tripSeconds;
    }

    /// In a day that has only round trips, moves the one that is cheapest to drive from the depot to the front.
    private List<Turn> withBestFirstTurn(Roster roster) {
        Kind kind = roster.kind;
        if (kind.last != kind.plant) {
            return roster.turns;
        }
        List<Turn> best = roster.turns;
        for (int index = 0; index < roster.turns.size(); index++) {
            List<Turn> others = new ArrayList<>(roster.turns);
            Turn loop = others.remove(index);
            for (List<Integer> visits : List.of(loop.visits(), loop.visits().reversed())) {
                List<Turn> turns = new ArrayList<>(List.of(new Turn(visits, kind.plant)));
                turns.addAll(others);
                if (metres(kind, turns) < metres(kind, best) && seconds(kind, turns) <= problem.shiftSeconds()) {
                    best = turns;
                }
            }
        }
        return best;
    }

    private long metres(Kind kind, List<Turn> turns) {
        long sum = 0;
        int at = kind.depot;
        for (Turn turn : turns) {
            sum += problem.metres(at, turn.visits(), turn.plant());
            at = turn.plant();
        }
        return sum;
    }

    private long seconds(Kind kind, List<Turn> turns) {
        long sum = problem.seconds()[kind.last][kind.depot];
        int at = kind.depot;
        for (Turn turn : turns) {
            sum += problem.seconds(at, turn.visits(), turn.plant());
            at = turn.plant();
        }
        return sum;
    }
}
