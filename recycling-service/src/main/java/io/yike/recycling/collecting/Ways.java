package io.yike.recycling.collecting;

import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;

/// The ways between some places, as they were told in one answer: whoever holds locks looks here instead of asking an
/// engine.
public final class Ways implements TravelTimes {

    private final Map<Coordinate, Integer> indexOf = new HashMap<>();
    private final List<List<TravelTime>> table;

    private Ways(List<Coordinate> places, TravelTimes engine) {
        for (Coordinate place : places) {
            indexOf.put(place, indexOf.size());
        }
        table = engine.table(places, places, Mode.DRIVING);
    }

    static Ways between(Collection<Coordinate> places, TravelTimes engine) {
        return new Ways(places.stream().distinct().toList(), engine);
    }

    boolean know(Coordinate place) {
        return indexOf.containsKey(place);
    }

    /// Its row, and its column, in the tables.
    int index(Coordinate place) {
        return Objects.requireNonNull(indexOf.get(place), "The place is not in the travel time matrix");
    }

    @Override
    public TravelTime between(Coordinate from, Coordinate to, Mode mode) {
        if (mode != Mode.DRIVING) {
            throw new IllegalArgumentException("Crews support only the travel mode DRIVING");
        }
        return table.get(index(from)).get(index(to));
    }

    int[][] seconds() {
        return numbers(way -> (int) way.duration().toSeconds());
    }

    int[][] metres() {
        return numbers(way -> (int) way.metres());
    }

    private int[][] numbers(ToIntFunction<TravelTime> number) {
        return table.stream()
                .map(row -> row.stream().mapToInt(number).toArray())
                .toArray(int[][]::new);
    }
}
