package io.yike.osm;

/// The earth as a sphere, which is accurate enough within a city.
public final class Earth {

    /// The mean radius (IUGG R1).
    public static final double RADIUS_METRES = 6_371_008.8;

    /// The length of a degree of latitude.
    public static final double METRES_PER_DEGREE = RADIUS_METRES * Math.PI / 180;

    private Earth() {}

    /// The length of a degree of longitude. It stays above zero at the poles.
    public static double metresPerDegreeEast(double latitude) {
        return METRES_PER_DEGREE * Math.max(0.01, Math.cos(Math.toRadians(latitude)));
    }
}
