package io.yike.benchmarks.collection;

import io.yike.benchmarks.collection.Dispatch.Due;
import io.yike.recycling.schedules.domain.Spread;
import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.recycling.schedules.domain.WorkingDays;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Simulates a week from Monday to Saturday. A glass truck breaks down on Tuesday for the rest of that day, and
/// Thursday is a holiday. The bins' days are recycling-service's, for each planner.
final class Week {

    private static final LocalDate MONDAY = LocalDate.of(2027, 3, 1);
    private static final WorkingDays WORKING =
            new WorkingDays(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.SATURDAY), Set.of(MONDAY.plusDays(3)));
    private static final int BREAKDOWN_SECOND = 2 * 3_600;

    /// @param oneDayLate visits that were one working day late. A bin that is still due at the end counts as emptied on
    ///     the next working day
    record Result(int emptied, long metres, long haulMetres, long crewSeconds, int oneDayLate, int twoDaysLate) {

        static final Result NONE = new Result(0, 0, 0, 0, 0, 0);

        Result plus(Result other) {
            return new Result(
                    emptied + other.emptied,
                    metres + other.metres,
                    haulMetres + other.haulMetres,
                    crewSeconds + other.crewSeconds,
                    oneDayLate + other.oneDayLate,
                    twoDaysLate + other.twoDaysLate);
        }
    }

    private final Town town;
    private final List<Waste> wastes;
    private final long seed;
    private final VisitDays[][] days;
    private final LocalDate[][] nextVisit;
    private Result result = Result.NONE;

    private Week(Town town, List<Waste> wastes, long seed) {
        this.town = town;
        this.wastes = wastes;
        this.seed = seed;
        days = new VisitDays[Waste.values().length][town.points.size()];
        nextVisit = new LocalDate[Waste.values().length][town.points.size()];
        for (Waste waste : wastes) {
            List<Spread.Bin<Integer>> bins = IntStream.range(0, town.points.size())
                    .mapToObj(point -> new Spread.Bin<>(point, town.points.get(point), waste.schedule(), null))
                    .toList();
            Spread.assign(bins, WORKING).forEach((point, visits) -> {
                days[waste.index][point] = visits;
                nextVisit[waste.index][point] = visits.firstVisit(MONDAY, WORKING);
            });
        }
    }

    static Result simulate(Town town, List<Waste> wastes, Dispatch dispatch, long seed) {
        var week = new Week(town, wastes, seed);
        LocalDate nextMonday = MONDAY.plusWeeks(1);
        MONDAY.datesUntil(nextMonday).filter(WORKING::includes).forEach(day -> week.drive(day, dispatch));
        week.due(nextMonday).forEach(bin -> week.count(bin, 0));
        return week.result;
    }

    private Set<Due> due(LocalDate day) {
        Set<Due> due = new LinkedHashSet<>();
        for (Waste waste : wastes) {
            for (int point = 0; point < town.points.size(); point++) {
                LocalDate next = nextVisit[waste.index][point];
                if (!next.isAfter(day)) {
                    due.add(new Due(waste, point, WORKING.between(next, day)));
                }
            }
        }
        return due;
    }

    private void drive(LocalDate day, Dispatch dispatch) {
        List<Truck> trucks = wastes.stream()
                .flatMap(waste -> Stream.generate(() -> new Truck(town, waste)).limit(waste.crews(town)))
                .toList();
        Set<Due> due = due(day);
        dispatch.startDay(trucks, due);
        List<Truck> working = new ArrayList<>(trucks);
        boolean isBreakdownAhead = day.getDayOfWeek() == DayOfWeek.TUESDAY;
        while (!working.isEmpty()) {
            Truck truck = working.stream()
                    .min(Comparator.comparingInt(each -> each.second))
                    .orElseThrow();
            if (isBreakdownAhead && truck.waste == Waste.GLASS && truck.second >= BREAKDOWN_SECOND) {
                isBreakdownAhead = false;
                truck.isDone = true;
                dispatch.brokeDown(truck);
            } else {
                step(truck, dispatch.next(truck), due, day);
            }
            working.removeIf(each -> each.isDone);
        }
        trucks.forEach(
                truck -> result = result.plus(new Result(0, truck.metres, truck.haulMetres, truck.second, 0, 0)));
    }

    private void step(Truck truck, OptionalInt next, Set<Due> due, LocalDate day) {
        if (next.isPresent()) {
            int waste = truck.waste.index;
            int point = next.getAsInt();
            var bin = new Due(truck.waste, point, WORKING.between(nextVisit[waste][point], day));
            if (!due.remove(bin)) {
                throw new IllegalStateException("A plan visits a bin that is not due");
            }
            double fill = new SplittableRandom(Objects.hash(seed, waste, point, nextVisit[waste][point].toEpochDay()))
                    .nextDouble(0.4, 1);
            truck.collect(point, (int) (fill * Waste.BIN_LITRES * truck.waste.gramsPerLitre));
            nextVisit[waste][point] = days[waste][point].nextVisit(nextVisit[waste][point], day, WORKING);
            count(bin, 1);
        } else if (truck.isEmpty()) {
            truck.goHome();
        } else {
            truck.unload();
        }
    }

    private void count(Due bin, int emptied) {
        result = result.plus(new Result(emptied, 0, 0, 0, bin.daysLate() == 1 ? 1 : 0, bin.daysLate() > 1 ? 1 : 0));
    }
}
