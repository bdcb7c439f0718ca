package io.yike.benchmarks.roads;

import com.graphhopper.GHRequest;
import com.graphhopper.GHResponse;
import com.graphhopper.GraphHopper;
import com.graphhopper.ResponsePath;
import com.graphhopper.config.CHProfile;
import com.graphhopper.config.Profile;
import com.graphhopper.util.GHUtility;
import com.graphhopper.util.PointList;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.logging.Level;
import java.util.logging.Logger;

/// GraphHopper in this process, with its own unchanged profiles and its contraction hierarchies.
final class GraphHopperPeer implements AutoCloseable {

    private static final String ENCODED_VALUES = "bike_priority, bike_access, roundabout, bike_average_speed, "
            + "bike_road_access, foot_road_access, mtb_rating, hike_rating, country, road_class, foot_access, "
            + "foot_priority, foot_average_speed, car_access, car_average_speed, road_access, road_environment, "
            + "max_speed, ferry_speed";

    /// The Protocol Buffers logger, whose warnings are turned off. It would warn about each message type, because
    /// GraphHopper's PBF reader was generated for an older version than OR-Tools needs.
    private static final Logger PROTOBUF_LOG = Logger.getLogger("com.google.protobuf");

    private final GraphHopper hopper = new GraphHopper();

    /// Imports the extract into an empty folder.
    GraphHopperPeer(Path extract, Path folder) {
        PROTOBUF_LOG.setLevel(Level.SEVERE);
        List<String> names = List.of("bike", "foot", "car");
        hopper.setOSMFile(extract.toString());
        hopper.setGraphHopperLocation(folder.toString());
        hopper.setEncodedValuesString(ENCODED_VALUES);
        hopper.setProfiles(names.stream()
                .map(name -> new Profile(name).setCustomModel(GHUtility.loadCustomModelFromJar(name + ".json")))
                .toList());
        hopper.getCHPreparationHandler()
                .setCHProfiles(names.stream().map(CHProfile::new).toList());
        hopper.importOrLoad();
    }

    /// Returns the route's length, including the distance from each point to its street. Empty if GraphHopper
    /// finds no route.
    OptionalDouble metres(Coordinate from, Coordinate to, Mode mode) {
        GHRequest request = new GHRequest(from.latitude(), from.longitude(), to.latitude(), to.longitude())
                .setProfile(
                        switch (mode) {
                            case RIDING -> "bike";
                            case WALKING -> "foot";
                            case DRIVING -> "car";
                        })
                .putHint("instructions", false)
                .putHint("calc_points", false);
        GHResponse response = hopper.route(request);
        if (response.hasErrors()) {
            return OptionalDouble.empty();
        }
        ResponsePath path = response.getBest();
        PointList snapped = path.getWaypoints();
        return OptionalDouble.of(path.getDistance()
                + from.metresTo(new Coordinate(snapped.getLat(0), snapped.getLon(0)))
                + to.metresTo(new Coordinate(snapped.getLat(1), snapped.getLon(1))));
    }

    @Override
    public void close() {
        hopper.close();
    }
}
