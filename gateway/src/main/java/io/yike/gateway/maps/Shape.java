package io.yike.gateway.maps;

import io.yike.gateway.maps.StreetLine.Area;
import io.yike.osm.Earth;
import java.util.List;

/// A map feature other than a street: an area, a line or a point.
///
/// @param name empty if it has none
/// @param parts latitude, longitude, latitude and so on, in millionths of a degree. An area's outer rings are clockwise
///     and its holes counterclockwise; a ring does not repeat its first point
record Shape(ShapeKind kind, String name, List<int[]> parts, Area extent) {

    private static final double METRES_PER_UNIT = Earth.METRES_PER_DEGREE / StreetLine.UNITS_PER_DEGREE;

    Shape(ShapeKind kind, String name, List<int[]> parts) {
        this(kind, name, parts, Geometry.extent(parts));
    }

    /// The diagonal of the extent.
    int metres() {
        double shrink = Math.cos(Math.toRadians(StreetLine.degrees(extent.south())));
        return (int) (METRES_PER_UNIT
                * Math.hypot(extent.north() - extent.south(), shrink * (extent.east() - extent.west())));
    }
}
