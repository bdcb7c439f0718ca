package io.yike.travel.streets;

import io.yike.osm.Earth;

/// The points of all edges, edge after edge. Two consecutive points of one edge are a segment.
final class EdgeShapes {

    private static final double UNITS_PER_DEGREE = 1e7;

    private final int[] latitudes;
    private final int[] longitudes;
    private final int[] edges;

    /// Each point's distance from the start of its edge, in centimetres.
    private final int[] along;

    private int size;

    EdgeShapes(int points) {
        latitudes = new int[points];
        longitudes = new int[points];
        edges = new int[points];
        along = new int[points];
    }

    /// Appends a point, and returns the length of the edge so far in centimetres.
    int add(int edge, double latitude, double longitude) {
        int point = size++;
        latitudes[point] = (int) Math.round(latitude * UNITS_PER_DEGREE);
        longitudes[point] = (int) Math.round(longitude * UNITS_PER_DEGREE);
        edges[point] = edge;
        if (point > 0 && edges[point - 1] == edge) {
            double north = (latitude(point) - latitude(point - 1)) * Earth.METRES_PER_DEGREE;
            double east = (longitude(point) - longitude(point - 1)) * Earth.metresPerDegreeEast(latitude);
            // The limit of 1,000 km keeps sums of lengths within an int.
            along[point] = (int) Math.min(100_000_000, along[point - 1] + Math.round(100 * Math.hypot(north, east)));
        }
        return along[point];
    }

    int size() {
        return size;
    }

    double latitude(int point) {
        return latitudes[point] / UNITS_PER_DEGREE;
    }

    double longitude(int point) {
        return longitudes[point] / UNITS_PER_DEGREE;
    }

    int edge(int point) {
        return edges[point];
    }

    int along(int point) {
        return along[point];
    }

    boolean startsSegment(int point) {
        return point + 1 < size && edges[point + 1] == edges[point];
    }
}
