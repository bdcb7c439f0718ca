package io.yike.city.addresses;

import io.yike.osm.Line;
import io.yike.travel.Coordinate;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.algorithm.RayCrossingCounter;
import org.locationtech.jts.geom.CoordinateXY;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.index.strtree.STRtree;

/// Finds the smallest area that contains a point. All areas must be added before the first search.
public final class Outlines<T> {

    /// The maximum extent of an outline in square degrees. A larger outline is a whole district, and is ignored.
    private static final double MAX_EXTENT = 0.0025;

    private final STRtree outlines = new STRtree();

    private record Outline<T>(Line ring, double extent, T value) {}

    /// Adds the outlines of an area. Lines that are not closed rings are ignored.
    public void add(List<Line> rings, T value) {
        for (Line ring : rings) {
            Envelope box = new Envelope();
            for (int corner = 0; corner < ring.size(); corner++) {
                box.expandToInclude(ring.longitude(corner), ring.latitude(corner));
            }
            if (ring.isClosed() && box.getArea() <= MAX_EXTENT) {
                outlines.insert(box, new Outline<>(ring, box.getArea(), value));
            }
        }
    }

    public @Nullable T findContaining(Coordinate point) {
        @SuppressWarnings("unchecked") // JTS has no generic types.
        List<Outline<T>> near =
                outlines.query(new Envelope(point.longitude(), point.longitude(), point.latitude(), point.latitude()));
        return near.stream()
                .filter(outline -> covers(outline.ring(), point))
                .min(Comparator.comparingDouble(Outline::extent))
                .map(Outline::value)
                .orElse(null);
    }

    private static boolean covers(Line ring, Coordinate point) {
        var crossings = new RayCrossingCounter(new CoordinateXY(point.longitude(), point.latitude()));
        for (int to = 1; to < ring.size(); to++) {
            crossings.countSegment(
                    new CoordinateXY(ring.longitude(to - 1), ring.latitude(to - 1)),
                    new CoordinateXY(ring.longitude(to), ring.latitude(to)));
        }
        return crossings.isPointInPolygon();
    }
}
