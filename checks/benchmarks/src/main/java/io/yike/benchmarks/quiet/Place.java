package io.yike.benchmarks.quiet;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// A place, in simulated metres from the district's centre. Speeds are not settings, so the services get a map that is
/// [DayClock#FACTOR] times smaller.
record Place(double east, double north) {

    static final Place CENTRE = new Place(0, 0);

    /// The centre of an area of the courier supply, because areas do not shrink with the map.
    private static final Coordinate ORIGIN = new Coordinate(31.23138, 121.47034);

    private static final double METRES_PER_LATITUDE = Earth.METRES_PER_DEGREE * DayClock.FACTOR;
    private static final double METRES_PER_LONGITUDE =
            METRES_PER_LATITUDE * Math.cos(Math.toRadians(ORIGIN.latitude()));

    static Place of(JsonNode point) {
        return new Place(
                (point.path("lng").asDouble() - ORIGIN.longitude()) * METRES_PER_LONGITUDE,
                (point.path("lat").asDouble() - ORIGIN.latitude()) * METRES_PER_LATITUDE);
    }

    /// The place as the API's `GeoPoint`.
    Map<String, Double> point() {
        return Map.of(
                "lat", ORIGIN.latitude() + north / METRES_PER_LATITUDE,
                "lng", ORIGIN.longitude() + east / METRES_PER_LONGITUDE);
    }

    double minutesTo(Place other, Mode mode) {
        return StraightLineTravelTimes.DEFAULTS.millis(Math.hypot(other.east - east, other.north - north), mode)
                / 60_000.0;
    }

    /// Returns the place after riding towards the target for some minutes, or the target if that is time enough.
    Place towards(Place target, double minutes) {
        double needed = minutesTo(target, Mode.RIDING);
        if (minutes >= needed) {
            return target;
        }
        double share = minutes / needed;
        return new Place(east + (target.east - east) * share, north + (target.north - north) * share);
    }
}
