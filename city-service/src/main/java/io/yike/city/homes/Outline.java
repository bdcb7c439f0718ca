package io.yike.city.homes;

import io.yike.osm.Box;
import io.yike.travel.Coordinate;
import io.yike.travel.Polygons;
import java.util.List;
import java.util.stream.IntStream;

/// A line, or a polygon whose first point is not repeated. Immutable.
public final class Outline {

    private static final double UNITS_PER_DEGREE = 1e6;

    /// Alternating latitudes and longitudes, in millionths of a degree.
    private final int[] units;

    private Outline(int[] units) {
        this.units = units;
    }

    public static Outline of(List<Coordinate> points) {
        int[] units = new int[2 * points.size()];
        for (int i = 0; i < points.size(); i++) {
            units[2 * i] = (int) Math.round(points.get(i).latitude() * UNITS_PER_DEGREE);
            units[2 * i + 1] = (int) Math.round(points.get(i).longitude() * UNITS_PER_DEGREE);
        }
        return new Outline(units);
    }

    public static Outline of(Box box) {
        double south = Math.max(-90, box.south());
        double north = Math.min(90, box.north());
        double west = Math.max(-180, box.west());
        double east = Math.min(180, box.east());
        return of(List.of(
                new Coordinate(south, west),
                new Coordinate(south, east),
                new Coordinate(north, east),
                new Coordinate(north, west)));
    }

    /// Returns the convex hull of the outlines.
    public static Outline around(List<Outline> outlines) {
        List<Coordinate> points =
                outlines.stream().flatMap(outline -> outline.points().stream()).toList();
        return of(points.isEmpty() ? points : Polygons.hull(points));
    }

    public List<Coordinate> points() {
        return IntStream.range(0, units.length / 2)
                .mapToObj(i -> new Coordinate(units[2 * i] / UNITS_PER_DEGREE, units[2 * i + 1] / UNITS_PER_DEGREE))
                .toList();
    }

    /// Returns the first latitude and longitude, and then each point's difference from the previous one, in millionths
    /// of a degree.
    public List<Integer> differences() {
        return IntStream.range(0, units.length)
                .mapToObj(i -> i < 2 ? units[i] : units[i] - units[i - 2])
                .toList();
    }

    /// Whether the outline's bounding box overlaps this box.
    public boolean overlaps(Box box) {
        return overlaps(0, box.south(), box.north()) && overlaps(1, box.west(), box.east());
    }

    private boolean overlaps(int axis, double low, double high) {
        int least = Integer.MAX_VALUE;
        int most = Integer.MIN_VALUE;
        for (int i = axis; i < units.length; i += 2) {
            least = Math.min(least, units[i]);
            most = Math.max(most, units[i]);
        }
        return most >= low * UNITS_PER_DEGREE && least <= high * UNITS_PER_DEGREE;
    }
}
