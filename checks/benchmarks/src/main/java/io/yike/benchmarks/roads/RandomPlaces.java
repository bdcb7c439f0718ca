package io.yike.benchmarks.roads;

import io.yike.osm.Earth;
import io.yike.osm.ExtractSummary;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.streets.StreetMap;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Draws places evenly from the area of an extract, at most 50 m from a street that cars may use.
record RandomPlaces(StreetMap map, ExtractSummary area, Random random) {

    private static final double NEAR_STREET_METRES = 50;
    private static final int MAX_DRAWS = 100_000;

    Coordinate next() {
        return draw(() -> new Coordinate(
                area.south() + random.nextDouble() * (area.north() - area.south()),
                area.west() + random.nextDouble() * (area.east() - area.west())));
    }

    List<Coordinate> next(int count) {
        return Stream.generate(this::next).limit(count).toList();
    }

    /// Draws a random place whose straight-line distance from `other` is within the limits.
    Coordinate near(Coordinate other, double leastMetres, double mostMetres) {
        return draw(() -> {
            double degrees = random.nextDouble(leastMetres, mostMetres) / Earth.METRES_PER_DEGREE;
            double angle = random.nextDouble(2 * Math.PI);
            return new Coordinate(
                    other.latitude() + degrees * Math.sin(angle),
                    other.longitude() + degrees * Math.cos(angle) / Math.cos(Math.toRadians(other.latitude())));
        });
    }

    private Coordinate draw(Supplier<Coordinate> candidates) {
        return Stream.generate(candidates)
                .limit(MAX_DRAWS)
                .filter(place -> map.network(Mode.DRIVING).nearest(place, NEAR_STREET_METRES) != null)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the extract has too few streets for this benchmark"));
    }
}
