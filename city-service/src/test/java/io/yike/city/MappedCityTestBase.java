package io.yike.city;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// The base class of the tests whose city has an extract: a grid that reaches 4 km from its centre, with houses along
/// its streets and one supermarket.
abstract class MappedCityTestBase extends CityTestBase {

    static final int HOUSES = 2 * 39 * 160;

    @Autowired
    private JdbcClient database;

    /// Removes the population file of another test, because an estimate does not replace one.
    void removePopulationFile() {
        database.sql("DELETE FROM people_cell WHERE NOT is_estimated").update();
    }

    /// Sets YIKE_STREETS, the street map variable that city-service shares with the gateway.
    @DynamicPropertySource
    static void streets(DynamicPropertyRegistry properties) throws IOException {
        ExtractWriter map = ExtractWriter.grid(CityFixture.LAT, CityFixture.LNG, 41, 200)
                .node(Map.of("shop", "supermarket", "name", "Corner Market"), lat(5), lng(0));
        for (int street = -3_800; street <= 3_800; street += 200) {
            for (int along = -3_975; along < 4_000; along += 50) {
                house(map, street + 10, along);
                house(map, along, street + 10);
            }
        }
        Path file = map.write(Path.of("target", "study.osm.pbf"));
        properties.add("YIKE_STREETS", file::toString);
    }

    private static void house(ExtractWriter map, double north, double east) {
        double south = lat(north - 4);
        double top = lat(north + 4);
        double west = lng(east - 4);
        double right = lng(east + 4);
        map.way(Map.of("building", "house"), south, west, south, right, top, right, top, west, south, west);
    }

    static double lat(double metresNorth) {
        return CityFixture.LAT + metresNorth / 111_195;
    }

    static double lng(double metresEast) {
        return CityFixture.LNG + metresEast / 111_195 / Math.cos(Math.toRadians(CityFixture.LAT));
    }
}
