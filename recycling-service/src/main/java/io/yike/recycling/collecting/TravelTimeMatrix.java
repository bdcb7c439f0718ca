package io.yike.recycling.collecting;

import io.yike.kit.compute.LongComputation;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The travel times between a set of places. Code that holds locks reads them instead of calling the routing engine.
final class TravelTimeMatrix implements TravelTimes {

    static final TravelTimeMatrix EMPTY = new TravelTimeMatrix(List.of());

    private static final LongComputation ROUTING = new LongComputation("travel-times");

    /// An engine returns objects for each pair, so it is asked for about this many at a time.
    private static final int PAIRS_PER_REQUEST = 250_000;

    private final List<Coordinate> places;
    private final Map<Coordinate, Integer> indexOf = new HashMap<>();
    private final int[][] millis;
    private final float[][] metres;
    private final boolean[][] isByRoad;

    private boolean hasEstimatedBlock;

    private TravelTimeMatrix(List<Coordinate> places) {
        this.places = places;
        places.forEach(place -> indexOf.put(place, indexOf.size()));
        millis = new int[places.size()][places.size()];
        metres = new float[places.size()][places.size()];
        isByRoad = new boolean[places.size()][places.size()];
    }

    /// Returns a matrix that has these places. It requests only the times that this one lacks, and then drops the other
    /// places.
    TravelTimeMatrix with(Collection<Coordinate> wanted, TravelTimes engine) {
        Map<Boolean, List<Coordinate>> byIsKnown =
                wanted.stream().distinct().collect(Collectors.partitioningBy(this::contains));
        List<Coordinate> known = byIsKnown.getOrDefault(true, List.of());
        List<Coordinate> added = byIsKnown.getOrDefault(false, List.of());
        if (added.isEmpty()) {
            return this;
        }
        var next = new TravelTimeMatrix(
                Stream.concat(known.stream(), added.stream()).toList());
        return ROUTING.run(() -> {
            next.copy(this, known.stream().mapToInt(this::index).toArray());
            next.fetch(known.size(), next.places.size(), 0, engine);
            next.fetch(0, known.size(), known.size(), engine);
            return next;
        });
    }

    /// Fills the first rows and columns with those of another matrix at these indexes.
    private void copy(TravelTimeMatrix other, int[] indexes) {
        for (int from = 0; from < indexes.length; from++) {
            for (int to = 0; to < indexes.length; to++) {
                millis[from][to] = other.millis[indexes[from]][indexes[to]];
                metres[from][to] = other.metres[indexes[from]][indexes[to]];
                isByRoad[from][to] = other.isByRoad[indexes[from]][indexes[to]];
            }
        }
    }

    /// Fills the rows from `firstRow` to before `endRow`, from a column on.
    private void fetch(int firstRow, int endRow, int firstColumn, TravelTimes engine) {
        List<Coordinate> columns = places.subList(firstColumn, places.size());
        int rows = Math.max(1, PAIRS_PER_REQUEST / columns.size());
        for (int row = firstRow; row < endRow; row += rows) {
            put(
                    row,
                    firstColumn,
                    engine.table(places.subList(row, Math.min(row + rows, endRow)), columns, Mode.DRIVING));
        }
    }

    private void put(int firstRow, int firstColumn, List<List<TravelTime>> table) {
        int byRoadOverEstimated = 0;
        int from = firstRow;
        for (List<TravelTime> row : table) {
            int to = firstColumn;
            for (TravelTime time : row) {
                millis[from][to] = (int) Math.min(time.duration().toMillis(), Integer.MAX_VALUE);
                metres[from][to] = (float) time.metres();
                isByRoad[from][to] = time.isByRoad();
                byRoadOverEstimated += from == to ? 0 : time.isByRoad() ? 1 : -1;
                to++;
            }
            from++;
        }
        hasEstimatedBlock |= byRoadOverEstimated <= 0;
    }

    /// Whether the engine answered each of the last requests mostly by road. Estimates are cheap to repeat, and may
    /// stand in for a routing engine that is only unavailable for the moment.
    boolean isWorthKeeping() {
        return !hasEstimatedBlock;
    }

    boolean contains(Coordinate place) {
        return indexOf.containsKey(place);
    }

    private int index(Coordinate place) {
        return Objects.requireNonNull(indexOf.get(place), "The place is not in the travel time matrix");
    }

    @Override
    public TravelTime between(Coordinate from, Coordinate to, Mode mode) {
        if (mode != Mode.DRIVING) {
            throw new IllegalArgumentException("Crews support only the travel mode DRIVING");
        }
        int row = index(from);
        int column = index(to);
        return new TravelTime(Duration.ofMillis(millis[row][column]), metres[row][column], isByRoad[row][column]);
    }

    /// Returns the seconds between some places, which may repeat.
    int[][] seconds(List<Coordinate> some) {
        int[] indexes = some.stream().mapToInt(this::index).toArray();
        return IntStream.of(indexes)
                .mapToObj(from -> Arrays.stream(indexes)
                        .map(to -> millis[from][to] / 1000)
                        .toArray())
                .toArray(int[][]::new);
    }

    int[][] metres(List<Coordinate> some) {
        int[] indexes = some.stream().mapToInt(this::index).toArray();
        return IntStream.of(indexes)
                .mapToObj(from ->
                        Arrays.stream(indexes).map(to -> (int) metres[from][to]).toArray())
                .toArray(int[][]::new);
    }
}
