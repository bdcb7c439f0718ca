package io.yike.travel;

import java.util.List;
import java.util.stream.Stream;
import org.locationtech.jts.algorithm.Area;
import org.locationtech.jts.algorithm.ConvexHull;
import org.locationtech.jts.algorithm.PointLocation;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.noding.BasicSegmentString;
import org.locationtech.jts.noding.FastSegmentSetIntersectionFinder;
import org.locationtech.jts.noding.SegmentIntersectionDetector;

/// Plane geometry for domain code, which may not use JTS itself. A polygon is the list of its corners, joined in
/// order by straight lines in latitude and longitude.
public final class Polygons {

    private static final GeometryFactory PLANE = new GeometryFactory();
    private static final double LEAST_SQUARE_DEGREES = 5e-13;

    private Polygons() {}

    /// Whether the point is inside the polygon or on its edge.
    public static boolean covers(List<Coordinate> corners, Coordinate point) {
        return PointLocation.isInRing(inPlane(point), ring(corners));
    }

    /// Whether the polygon encloses an area, and no edges cross. They may touch, as where a cut leads to a hole.
    public static boolean isSimple(List<Coordinate> corners) {
        List<BasicSegmentString> edges = List.of(new BasicSegmentString(ring(corners), null));
        SegmentIntersectionDetector crossings = new SegmentIntersectionDetector();
        crossings.setFindProper(true);
        new FastSegmentSetIntersectionFinder(edges).intersects(edges, crossings);
        return !crossings.hasProperIntersection() && Area.ofRing(ring(corners)) > LEAST_SQUARE_DEGREES;
    }

    /// Returns the corners of the convex hull of at least one point, counterclockwise.
    public static List<Coordinate> hull(List<Coordinate> points) {
        ConvexHull hull = new ConvexHull(ring(points), PLANE);
        return Stream.of(hull.getConvexHull().reverse().getCoordinates())
                .distinct()
                .map(corner -> new Coordinate(corner.y, corner.x))
                .toList();
    }

    private static org.locationtech.jts.geom.Coordinate[] ring(List<Coordinate> corners) {
        org.locationtech.jts.geom.Coordinate[] ring = new org.locationtech.jts.geom.Coordinate[corners.size() + 1];
        for (int i = 0; i < corners.size(); i++) {
            ring[i] = inPlane(corners.get(i));
        }
        ring[corners.size()] = ring[0];
        return ring;
    }

    private static org.locationtech.jts.geom.Coordinate inPlane(Coordinate point) {
        return new org.locationtech.jts.geom.Coordinate(point.longitude(), point.latitude());
    }
}
