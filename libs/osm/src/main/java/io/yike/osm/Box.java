package io.yike.osm;

/// A bounding box in WGS 84 degrees. It does not cross the antimeridian.
public record Box(double south, double west, double north, double east) {

    public boolean contains(double latitude, double longitude) {
        return latitude >= south && latitude <= north && longitude >= west && longitude <= east;
    }
}
