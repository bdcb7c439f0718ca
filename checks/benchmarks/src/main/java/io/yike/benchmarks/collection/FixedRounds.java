package io.yike.benchmarks.collection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// The baseline for one material: a day's bins form rounds by the parallel savings algorithm of G. Clarke and J. Wright
/// (Operations Research 12 (4), 1964), each improved by 2-opt. An ordinary weekday therefore always has the same
/// rounds.
///
/// It has a good dispatcher. After a holiday or a delay, the rounds are rebuilt. A free crew takes the next round,
/// late bins first, and also what another crew could not finish.
final class FixedRounds implements Dispatch {

    private final Town town;
    private final int binsPerRound;
    private final boolean fillsUp;
    private final Deque<List<Integer>> waiting = new ArrayDeque<>();
    private final Map<Truck, List<Integer>> driving = new HashMap<>();

    /// @param fillsUp whether a truck with room left starts its next round before it unloads
    FixedRounds(Town town, int binsPerRound, boolean fillsUp) {
        this.town = town;
        this.binsPerRound = binsPerRound;
        this.fillsUp = fillsUp;
    }

    @Override
    public void startDay(List<Truck> trucks, Set<Due> due) {
        Map<Integer, Integer> daysLate = new HashMap<>();
        due.forEach(bin -> daysLate.put(bin.point(), bin.daysLate()));
        waiting.clear();
        driving.clear();
        savings(due.stream().map(Due::point).toList()).stream()
                .map(this::twoOpt)
                .sorted(Comparator.<List<Integer>>comparingInt(round -> round.stream()
                                .mapToInt(point -> daysLate.getOrDefault(point, 0))
                                .max()
                                .orElse(0))
                        .thenComparingLong(round -> metres(town.plant, round) - fromDepot(round))
                        .reversed())
                .forEach(waiting::add);
    }

    /// A day's first rounds start at the depot, so they should be those that gain most by it.
    private long fromDepot(List<Integer> round) {
        return Math.min(metres(town.depot, round), metres(town.depot, round.reversed()));
    }

    @Override
    public OptionalInt next(Truck truck) {
        if (!truck.hasRoom()) {
            return OptionalInt.empty();
        }
        List<Integer> round = driving.getOrDefault(truck, List.of());
        if (!round.isEmpty() && !truck.hasTimeFor(round.getFirst())) {
            brokeDown(truck);
            return truck.isEmpty() ? next(truck) : OptionalInt.empty();
        }
        if (round.isEmpty() && (truck.isEmpty() || fillsUp)) {
            round = takeRound(truck);
        }
        return round.isEmpty() ? OptionalInt.empty() : OptionalInt.of(round.removeFirst());
    }

    /// An empty truck takes the next round, and a loaded one the nearest.
    private List<Integer> takeRound(Truck truck) {
        var possible = waiting.stream()
                .filter(round -> truck.hasTimeFor(oriented(truck, round).getFirst()));
        var chosen = truck.isEmpty()
                ? possible.findFirst()
                : possible.min(Comparator.comparingInt(
                        round -> town.metres[truck.place][oriented(truck, round).getFirst()]));
        chosen.ifPresent(waiting::remove);
        List<Integer> round =
                new ArrayList<>(chosen.map(one -> oriented(truck, one)).orElse(List.of()));
        driving.put(truck, round);
        return round;
    }

    private List<Integer> oriented(Truck truck, List<Integer> round) {
        return metres(truck.place, round) <= metres(truck.place, round.reversed()) ? round : round.reversed();
    }

    @Override
    public void brokeDown(Truck truck) {
        List<Integer> rest = driving.remove(truck);
        if (rest != null && !rest.isEmpty()) {
            waiting.addFirst(rest);
        }
    }

    private List<List<Integer>> savings(List<Integer> points) {
        record Saving(int one, int other, int metres) {}
        List<Saving> savings = new ArrayList<>();
        Map<Integer, List<Integer>> roundOf = new HashMap<>();
        for (int one : points) {
            for (int other : roundOf.keySet()) {
                int[] fromPlant = town.metres[town.plant];
                savings.add(new Saving(one, other, fromPlant[one] + fromPlant[other] - town.metres[one][other]));
            }
            roundOf.put(one, List.of(one));
        }
        savings.sort(Comparator.comparingInt(Saving::metres).reversed());
        for (Saving saving : savings) {
            List<Integer> left = roundOf.getOrDefault(saving.one(), List.of());
            List<Integer> right = roundOf.getOrDefault(saving.other(), List.of());
            left = left.getLast() == saving.one() ? left : left.reversed();
            right = right.getFirst() == saving.other() ? right : right.reversed();
            if (left.size() + right.size() <= binsPerRound
                    && left.getLast() == saving.one()
                    && right.getFirst() == saving.other()
                    && !left.contains(saving.other())) {
                List<Integer> merged = new ArrayList<>(left);
                merged.addAll(right);
                merged.forEach(point -> roundOf.put(point, merged));
            }
        }
        Set<List<Integer>> seen = new HashSet<>();
        return points.stream()
                .map(point -> roundOf.getOrDefault(point, List.of()))
                .filter(seen::add)
                .toList();
    }

    private List<Integer> twoOpt(List<Integer> round) {
        List<Integer> best = round;
        boolean isBetter = true;
        while (isBetter) {
            isBetter = false;
            for (int from = 0; from < best.size(); from++) {
                for (int to = from + 2; to <= best.size(); to++) {
                    List<Integer> other = new ArrayList<>(best);
                    Collections.reverse(other.subList(from, to));
                    if (metres(town.plant, other) < metres(town.plant, best)) {
                        best = other;
                        isBetter = true;
                    }
                }
            }
        }
        return best;
    }

    private long metres(int from, List<Integer> round) {
        long sum = 0;
        int at = from;
        for (int point : round) {
            sum += town.metres[at][point];
            at = point;
        }
        return sum + town.metres[at][town.plant];
    }
}
