package io.yike.city.homes;

import io.yike.osm.Box;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Finds where most of the people live, so that a remote estate or a few farms do not shrink the town on a map.
public final class MainArea {

    /// An end of the map is left out if its share of the people is below this part of its share of the length.
    private static final double MIN_DENSITY = 0.4;

    /// If the rest has less than this share of the people, the city has no main area, and nothing is left out.
    private static final double MIN_SHARE = 2.0 / 3;

    private static final double SQUARE_METRES = 100;

    private MainArea() {}

    private record Range(double from, double to) {}

    /// Returns the indexes of the populated places in the main area; none if there are no people.
    public static List<Integer> find(List<Coordinate> places, long[] people) {
        List<HomeGroup> all = HomeGroup.bySquare(places, people, SQUARE_METRES);
        if (all.isEmpty()) {
            return List.of();
        }
        Range rows = densest(all, square -> square.centre().latitude());
        Range columns = densest(all, square -> square.centre().longitude());
        Box box = new Box(rows.from(), columns.from(), rows.to(), columns.to());
        List<HomeGroup> main = all.stream()
                .filter(square ->
                        box.contains(square.centre().latitude(), square.centre().longitude()))
                .toList();
        return (people(main) < MIN_SHARE * people(all) ? all : main)
                .stream().flatMap(square -> square.homes().stream()).toList();
    }

    /// Returns the range whose people most outweigh its length, as a maximum subarray.
    private static Range densest(List<HomeGroup> squares, ToDoubleFunction<HomeGroup> axis) {
        List<HomeGroup> sorted =
                squares.stream().sorted(Comparator.comparingDouble(axis)).toList();
        double[] at = sorted.stream().mapToDouble(axis).toArray();
        double cost = MIN_DENSITY * people(squares) / Math.max(1e-9, at[at.length - 1] - at[0]);
        Range best = new Range(at[0], at[0]);
        double bestGain = 0;
        double gain = 0;
        int start = 0;
        for (int i = 0; i < at.length; i++) {
            gain -= i == 0 ? 0 : cost * (at[i] - at[i - 1]);
            if (gain < 0) {
                gain = 0;
                start = i;
            }
            gain += sorted.get(i).people();
            if (gain > bestGain) {
                bestGain = gain;
                best = new Range(at[start], at[i]);
            }
        }
        return best;
    }

    private static long people(List<HomeGroup> squares) {
        return squares.stream().mapToLong(HomeGroup::people).sum();
    }
}
