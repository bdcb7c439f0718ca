package io.yike.city.addresses;

import io.yike.osm.Line;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the smallest area that contains a point.
public final class Outlines<T> {

    private static final double CELLS_PER_DEGREE = 200;

    /// The maximum area of an outline in grid cells. A larger outline is a whole district, and is ignored.
    private static final int MAX_CELLS = 100;

    private final Map<List<Integer>, List<Outline<T>>> cells = new HashMap<>();

    private record Outline<T>(Line ring, double extent, T value) {}

    /// Adds the outlines of an area. Lines that are not closed rings are ignored.
    public void add(List<Line> rings, T value) {
        for (Line ring : rings) {
            var rows =
                    IntStream.range(0, ring.size()).mapToDouble(ring::latitude).summaryStatistics();
            var columns =
                    IntStream.range(0, ring.size()).mapToDouble(ring::longitude).summaryStatistics();
            double extent = (rows.getMax() - rows.getMin()) * (columns.getMax() - columns.getMin());
            if (!ring.isClosed() || extent * CELLS_PER_DEGREE * CELLS_PER_DEGREE > MAX_CELLS) {
                continue;
            }
            for (int row = cell(rows.getMin()); row <= cell(rows.getMax()); row++) {
                for (int column = cell(columns.getMin()); column <= cell(columns.getMax()); column++) {
                    cells.computeIfAbsent(List.of(row, column), _ -> new ArrayList<>())
                            .add(new Outline<>(ring, extent, value));
                }
            }
        }
    }

    public @Nullable T findContaining(Coordinate point) {
        Outline<T> smallest = null;
        for (Outline<T> outline :
                cells.getOrDefault(List.of(cell(point.latitude()), cell(point.longitude())), List.of())) {
            if ((smallest == null || outline.extent() < smallest.extent()) && contains(outline.ring(), point)) {
                smallest = outline;
            }
        }
        return smallest == null ? null : smallest.value();
    }

    private static int cell(double degrees) {
        return (int) Math.floor(degrees * CELLS_PER_DEGREE);
    }

    /// Whether the ring contains the point, by ray casting: it counts the edges that a ray to the east crosses.
    private static boolean contains(Line ring, Coordinate point) {
        boolean isInside = false;
        for (int at = 1; at < ring.size(); at++) {
            double from = ring.latitude(at - 1) - point.latitude();
            double to = ring.latitude(at) - point.latitude();
            if ((from > 0) != (to > 0)) {
                double crossing =
                        ring.longitude(at - 1) + (ring.longitude(at) - ring.longitude(at - 1)) * from / (from - to);
                isInside ^= crossing > point.longitude();
            }
        }
        return isInside;
    }
}
