package io.yike.gateway.maps;

import io.yike.gateway.maps.StreetLine.Area;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.locationtech.jts.algorithm.InteriorPointArea;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.algorithm.PointLocation;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.LinearRing;
import org.locationtech.jts.operation.overlayng.LineLimiter;
import org.locationtech.jts.operation.overlayng.RingClipper;
import org.locationtech.jts.simplify.DouglasPeuckerSimplifier;

/// Plane geometry on lines and rings. Each is an array of latitude, longitude, latitude and so on.
final class Geometry {

    private static final GeometryFactory PLANE = new GeometryFactory();

    private Geometry() {}

    static Area extent(List<int[]> parts) {
        int south = Integer.MAX_VALUE;
        int west = Integer.MAX_VALUE;
        int north = Integer.MIN_VALUE;
        int east = Integer.MIN_VALUE;
        for (int[] part : parts) {
            for (int i = 0; i < part.length; i += 2) {
                south = Math.min(south, part[i]);
                north = Math.max(north, part[i]);
                west = Math.min(west, part[i + 1]);
                east = Math.max(east, part[i + 1]);
            }
        }
        return new Area(south, west, north, east);
    }

    static int[] reversed(int[] line) {
        int[] reversed = new int[line.length];
        for (int i = 0; i < line.length; i += 2) {
            reversed[i] = line[line.length - 2 - i];
            reversed[i + 1] = line[line.length - 1 - i];
        }
        return reversed;
    }

    static int[] joined(int[] first, int... second) {
        int[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    /// Returns the ring in the requested direction, with north up.
    static int[] withWinding(int[] ring, boolean isClockwise) {
        return Orientation.isCCWArea(closedRing(ring)) == isClockwise ? reversed(ring) : ring;
    }

    /// Makes rings of the pieces that the edge of an extract has left of a polygon, such as the two banks of a
    /// river. Each piece continues with the nearest free end.
    static List<int[]> closed(List<int[]> pieces) {
        List<int[]> left = new ArrayList<>(pieces);
        List<int[]> rings = new ArrayList<>();
        while (!left.isEmpty()) {
            int[] ring = left.removeLast();
            for (boolean isOpen = true; isOpen; ) {
                int end = ring.length - 2;
                double least = distance(ring, end, ring, 0);
                int nearest = -1;
                boolean isBackwards = false;
                for (int i = 0; i < left.size(); i++) {
                    double toStart = distance(ring, end, left.get(i), 0);
                    double toEnd = distance(ring, end, left.get(i), left.get(i).length - 2);
                    if (Math.min(toStart, toEnd) < least) {
                        least = Math.min(toStart, toEnd);
                        nearest = i;
                        isBackwards = toEnd < toStart;
                    }
                }
                isOpen = nearest >= 0;
                if (isOpen) {
                    int[] next = left.remove(nearest);
                    ring = joined(ring, isBackwards ? reversed(next) : next);
                }
            }
            rings.add(ring);
        }
        return rings;
    }

    private static double distance(int[] one, int at, int[] other, int otherAt) {
        return Math.hypot((double) one[at] - other[otherAt], (double) one[at + 1] - other[otherAt + 1]);
    }

    /// The part of a ring inside a rectangle. It may be empty.
    static int[] clipRing(int[] ring, Area area) {
        int[] closed = packed(new RingClipper(envelope(area)).clip(closedRing(ring)));
        return Arrays.copyOf(closed, Math.max(0, closed.length - 2));
    }

    /// Returns the parts of a line that may touch a rectangle. Segments are not cut at the rectangle's edge.
    static List<int[]> clipLine(int[] line, Area area) {
        return new LineLimiter(envelope(area))
                .limit(points(line)).stream().map(Geometry::packed).toList();
    }

    /// Drops the points that are within `tolerance` of the line through the kept ones.
    static int[] simplified(int[] line, double tolerance) {
        return line.length <= 8
                ? line
                : packed(DouglasPeuckerSimplifier.simplify(PLANE.createLineString(points(line)), tolerance)
                        .getCoordinates());
    }

    /// Whether an odd number of the rings surround the point.
    static boolean contains(List<int[]> rings, int latitude, int longitude) {
        Coordinate point = new Coordinate(longitude, latitude);
        return rings.stream()
                                .filter(ring -> PointLocation.isInRing(point, closedRing(ring)))
                                .count()
                        % 2
                == 1;
    }

    /// A point for the name of an area, in its largest part. Unlike the centroid, it lies inside a bent area too.
    static int[] labelPoint(Shape area) {
        LinearRing[] rings = area.parts().stream()
                .map(ring -> PLANE.createLinearRing(closedRing(ring)))
                .sorted(Comparator.comparingDouble(
                        ring -> -ring.getEnvelopeInternal().getArea()))
                .toArray(LinearRing[]::new);
        return packed(InteriorPointArea.getInteriorPoint(
                PLANE.createPolygon(rings[0], Arrays.copyOfRange(rings, 1, rings.length))));
    }

    private static Envelope envelope(Area area) {
        return new Envelope(area.west(), area.east(), area.south(), area.north());
    }

    private static Coordinate[] closedRing(int[] ring) {
        return points(joined(ring, ring[0], ring[1]));
    }

    private static Coordinate[] points(int[] line) {
        Coordinate[] points = new Coordinate[line.length / 2];
        Arrays.setAll(points, i -> new Coordinate(line[2 * i + 1], line[2 * i]));
        return points;
    }

    private static int[] packed(Coordinate... points) {
        int[] line = new int[2 * points.length];
        Arrays.setAll(line, i -> (int) Math.round(i % 2 == 0 ? points[i / 2].y : points[i / 2].x));
        return line;
    }
}
