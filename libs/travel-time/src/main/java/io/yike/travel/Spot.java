package io.yike.travel;

import io.yike.osm.Earth;

/// A point in Earth-centred Cartesian coordinates, in metres. Distances need no trigonometry, and the poles and the
/// 180th meridian need no special handling.
public record Spot(double x, double y, double z) {

    public static Spot of(Coordinate point) {
        double phi = Math.toRadians(point.latitude());
        double lambda = Math.toRadians(point.longitude());
        double fromAxis = Earth.RADIUS_METRES * Math.cos(phi);
        return new Spot(fromAxis * Math.cos(lambda), fromAxis * Math.sin(lambda), Earth.RADIUS_METRES * Math.sin(phi));
    }

    /// Returns the great-circle distance, equal to [Coordinate#metresTo] within 0.01 mm.
    public double metresTo(Spot other) {
        double across = x - other.x;
        double up = y - other.y;
        double along = z - other.z;
        return chordToArc(Math.sqrt(across * across + up * up + along * along));
    }

    /// Converts a chord length to the great-circle distance.
    public static double chordToArc(double chord) {
        double sine = chord / (2 * Earth.RADIUS_METRES);
        double square = sine * sine;
        return sine < 0.005
                ? chord * (1 + square * (1 / 6.0 + square * (3 / 40.0)))
                : 2 * Earth.RADIUS_METRES * Math.asin(Math.min(1, sine));
    }
}
