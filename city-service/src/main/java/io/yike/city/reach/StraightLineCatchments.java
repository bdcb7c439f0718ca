package io.yike.city.reach;

import io.yike.city.siting.Catchment;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Catchments from straight-line distances. A grid index limits each search to nearby places.
final class StraightLineCatchments extends Catchments {

    private static final double SQUARE_DEGREES = 0.01;

    private final List<Coordinate> places;
    private final Map<Square, List<Integer>> squares;

    private record Square(int row, int column) {

        static Square of(Coordinate point) {
            return new Square((int) Math.floor(point.latitude() / SQUARE_DEGREES), (int)
                    Math.floor(point.longitude() / SQUARE_DEGREES));
        }
    }

    StraightLineCatchments(List<Coordinate> places) {
        this.places = List.copyOf(places);
        this.squares = squares(places);
    }

    private static Map<Square, List<Integer>> squares(List<Coordinate> points) {
        Map<Square, List<Integer>> squares = new HashMap<>();
        for (int i = 0; i < points.size(); i++) {
            squares.computeIfAbsent(Square.of(points.get(i)), _ -> new ArrayList<>())
                    .add(i);
        }
        return squares;
    }

    @Override
    public Catchment around(Coordinate site, int metres) {
        List<int[]> within = new ArrayList<>();
        Square middle = Square.of(site);
        double straight = metres / StraightLineModel.DETOUR;
        int rows = (int) Math.ceil(straight / Earth.METRES_PER_DEGREE / SQUARE_DEGREES);
        int columns = (int) Math.ceil(straight / Earth.metresPerDegreeEast(site.latitude()) / SQUARE_DEGREES);
        for (int row = -rows; row <= rows; row++) {
            for (int column = -columns; column <= columns; column++) {
                Square square = new Square(middle.row + row, middle.column + column);
                for (int place : squares.getOrDefault(square, List.of())) {
                    int walk = walk(site, places.get(place));
                    if (walk <= metres) {
                        within.add(new int[] {place, walk});
                    }
                }
            }
        }
        within.sort((one, other) -> Integer.compare(one[0], other[0]));
        return new Catchment(
                within.stream().mapToInt(pair -> pair[0]).toArray(),
                within.stream().mapToInt(pair -> pair[1]).toArray());
    }

    @Override
    int[] toNearest(List<Coordinate> outlets) {
        Map<Square, List<Integer>> near = squares(outlets);
        int[] metres = new int[places.size()];
        for (int place = 0; place < metres.length; place++) {
            metres[place] = toNearest(places.get(place), outlets, near);
        }
        return metres;
    }

    /// Searches rings of grid squares outwards, until no further ring can contain a nearer outlet.
    private static int toNearest(Coordinate place, List<Coordinate> outlets, Map<Square, List<Integer>> near) {
        Square middle = Square.of(place);
        double width = SQUARE_DEGREES * Earth.metresPerDegreeEast(place.latitude());
        int nearest = Integer.MAX_VALUE;
        for (int ring = 0;
                (ring - 1) * width * StraightLineModel.DETOUR <= Math.min(nearest, FARTHEST_METRES);
                ring++) {
            for (int row = -ring; row <= ring; row++) {
                int step = Math.abs(row) == ring ? 1 : 2 * ring;
                for (int column = -ring; column <= ring; column += step) {
                    Square square = new Square(middle.row + row, middle.column + column);
                    for (int outlet : near.getOrDefault(square, List.of())) {
                        nearest = Math.min(nearest, walk(place, outlets.get(outlet)));
                    }
                }
            }
        }
        return nearest <= FARTHEST_METRES ? nearest : -1;
    }

    private static int walk(Coordinate from, Coordinate to) {
        return (int) Math.round(from.metresTo(to) * StraightLineModel.DETOUR);
    }

    /// Without a street map, there is no map edge.
    @Override
    int[] toEdge() {
        int[] metres = new int[places.size()];
        Arrays.fill(metres, Integer.MAX_VALUE);
        return metres;
    }

    @Override
    public int toEdge(Coordinate site) {
        return Integer.MAX_VALUE;
    }
}
