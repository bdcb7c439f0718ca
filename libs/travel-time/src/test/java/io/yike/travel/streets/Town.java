package io.yike.travel.streets;

import io.yike.osm.Earth;
import io.yike.osm.ExtractWriter;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// A made-up extract. Positions are metres east and north of a corner; tags are written `key=value key=value`.
final class Town {

    static final String STREET = "highway=residential";

    private final ExtractWriter writer = new ExtractWriter();

    /// Converts metres east and north to a coordinate. The town is at the equator, where degrees of latitude and
    /// longitude are equally long.
    static Coordinate at(double east, double north) {
        return new Coordinate(north / Earth.METRES_PER_DEGREE, 10 + east / Earth.METRES_PER_DEGREE);
    }

    Town way(String tags, double... eastAndNorth) {
        double[] positions = new double[eastAndNorth.length];
        for (int i = 0; i < positions.length; i += 2) {
            Coordinate point = at(eastAndNorth[i], eastAndNorth[i + 1]);
            positions[i] = point.latitude();
            positions[i + 1] = point.longitude();
        }
        writer.way(parse(tags), positions);
        return this;
    }

    Town node(String tags, double east, double north) {
        writer.node(parse(tags), at(east, north).latitude(), at(east, north).longitude());
        return this;
    }

    Path write(Path folder) throws IOException {
        return writer.write(folder.resolve("streets.osm.pbf"));
    }

    private static Map<String, String> parse(String tags) {
        Map<String, String> parsed = new HashMap<>();
        for (String tag : tags.split(" ", -1)) {
            parsed.put(tag.substring(0, tag.indexOf('=')), tag.substring(tag.indexOf('=') + 1));
        }
        return parsed;
    }
}
