package io.yike.gateway.maps;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.osm.ExtractWriter;
import io.yike.pagefiles.PageFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Tests the shapes in map tiles. The streets are a grid of 1 km around (41.15, -8.61).
class MapShapesTest {

    private static final Map<String, String> WATER = Map.of("natural", "water");
    private static final Map<String, String> COAST = Map.of("natural", "coastline");

    private final ExtractWriter extract = ExtractWriter.grid(41.15, -8.61, 11, 100);
    private long maxPoints = 1_000_000;

    @TempDir
    private Path folder;

    @Test
    void fillsALargeLakeExceptForItsIslandAtEveryLevel() throws IOException {
        extract.multipolygon(
                WATER, List.of(rectangle(41.0, -8.9, 41.14, -8.3)), List.of(rectangle(41.1, -8.62, 41.12, -8.6)));

        for (int level : List.of(9, 11, 13, 15, 16, 17, 18)) {
            assertThat(isIn("water", level, 41.13, -8.61)).as("level " + level).isTrue();
            assertThat(isIn("water", level, 41.11, -8.61)).as("level " + level).isFalse();
            assertThat(isIn("water", level, 41.15, -8.61)).as("level " + level).isFalse();
        }
    }

    @Test
    void closesARiverOfWhichTheExtractHasOnlyTheBanks() throws IOException {
        extract.multipolygon(
                WATER,
                List.of(new double[] {41.142, -8.63, 41.142, -8.59}, new double[] {41.14, -8.63, 41.14, -8.59}),
                List.of());

        assertThat(isIn("water", 16, 41.141, -8.628)).isTrue();
        assertThat(isIn("water", 16, 41.141, -8.61)).isTrue();
        assertThat(isIn("water", 16, 41.143, -8.61)).isFalse();
    }

    @Test
    void putsTheSeaToTheRightOfTheCoastlineAndSparesIslands() throws IOException {
        extract.way(COAST, 41.15, -8.62, 41.13, -8.621)
                .way(COAST, 41.17, -8.621, 41.15, -8.62)
                .way(COAST, rectangle(41.149, -8.632, 41.151, -8.63));

        assertThat(isIn("water", 15, 41.15, -8.625)).isTrue();
        assertThat(isIn("water", 13, 41.2, -8.7)).isTrue();
        assertThat(isIn("water", 15, 41.15, -8.631)).isFalse();
        assertThat(isIn("water", 15, 41.15, -8.61)).isFalse();
        assertThat(isIn("water", 13, 41.2, -8.5)).isFalse();
    }

    @Test
    void surroundsAnIslandCityWithTheSea() throws IOException {
        extract.way(COAST, rectangle(41.14, -8.62, 41.16, -8.6));

        assertThat(isIn("water", 15, 41.15, -8.59)).isTrue();
        assertThat(isIn("water", 15, 41.15, -8.61)).isFalse();
    }

    @Test
    void drawsNoSeaThatWouldCoverTheStreets() throws IOException {
        extract.way(COAST, 41.13, -8.62, 41.17, -8.62);

        assertThat(isIn("water", 15, 41.15, -8.61)).isFalse();
    }

    @Test
    void hasBuildingsAndTheirNumbersOnlyCloseUpAndTranslatesNames() throws IOException {
        extract.way(Map.of("building", "yes", "addr:housenumber", "12"), rectangle(41.15, -8.61, 41.1502, -8.6098))
                .way(
                        Map.of("leisure", "park", "name", "半亩园", "name:en", "Banmu Garden", "name:de", "Garten"),
                        rectangle(41.149, -8.611, 41.151, -8.609));

        assertThat(isIn("building", 15, 41.1501, -8.6099)).isFalse();
        assertThat(isIn("building", 16, 41.1501, -8.6099)).isTrue();
        assertThat(tile(17, 41.1501, -8.6099).findValuesAsString("name")).doesNotContain("12");
        assertThat(tile(18, 41.1501, -8.6099).findValuesAsString("name")).contains("12");
        assertThat(tile(15, 41.15, -8.61).path("names")).hasToString("{\"en\":{\"半亩园\":\"Banmu Garden\"}}");
    }

    @Test
    void leavesOutBuildingsThatDoNotFitInMemory() throws IOException {
        extract.way(WATER, rectangle(41.14, -8.62, 41.142, -8.6));
        for (int i = 0; i < 100; i++) {
            extract.way(Map.of("building", "yes"), rectangle(41.15, -8.61, 41.1502, -8.6098 + i * 1e-6));
        }
        maxPoints = 400;

        assertThat(isIn("building", 17, 41.1501, -8.6099)).isFalse();
        assertThat(isIn("water", 17, 41.141, -8.61)).isTrue();
    }

    @Test
    void countsSingleNodesAgainstTheMemoryLimitToo() throws IOException {
        for (int i = 0; i < 100; i++) {
            extract.node(Map.of("natural", "tree"), 41.1501, -8.6099 + i * 1e-6);
        }
        assertThat(data().shapes().all()).hasSize(100);

        maxPoints = 400;

        assertThat(data().shapes().all()).isEmpty();
    }

    @Test
    void creditsOpenStreetMapUnlessTheDataIsInvented() throws IOException {
        assertThat(data().credit()).contains("OpenStreetMap");

        extract.node(Map.of("yike:fictional", "yes"), 41.15, -8.61);

        assertThat(data().credit()).isEmpty();
    }

    /// Returns a rectangle as a closed ring in counterclockwise order.
    private static double[] rectangle(double south, double west, double north, double east) {
        return new double[] {south, west, south, east, north, east, north, west, south, west};
    }

    private StreetData data() throws IOException {
        return StreetData.ofExtract(extract.write(folder.resolve("city.osm.pbf")), maxPoints, List.of("zh", "en"));
    }

    private JsonNode tile(int level, double lat, double lng) throws IOException {
        double fromTop = (1 - Math.log(Math.tan(Math.PI / 4 + Math.toRadians(lat) / 2)) / Math.PI) / 2;
        PageFile tile = new StreetTiles(data())
                .get(level, (int) ((lng + 180) / 360 * (1 << level)), (int) (fromTop * (1 << level)))
                .orElseThrow();
        return JsonMapper.shared().readTree(tile.content(false));
    }

    /// Tests containment by the nonzero winding rule, with which the web apps fill areas.
    private boolean isIn(String kind, int level, double lat, double lng) throws IOException {
        JsonNode tile = tile(level, lat, lng);
        int scale = tile.path("shapeScale").asInt(1);
        int winding = 0;
        for (int[] ring : rings(tile, kind)) {
            if (Geometry.contains(List.of(ring), (int) (lat * scale), (int) (lng * scale))) {
                winding += Arrays.equals(Geometry.withWinding(ring, true), ring) ? 1 : -1;
            }
        }
        return winding != 0;
    }

    private static List<int[]> rings(JsonNode tile, String kind) {
        List<int[]> rings = new ArrayList<>();
        for (JsonNode layer : tile.path("shapes")) {
            if (layer.path("kind").asString().equals(kind)) {
                int[] before = {0, 0};
                for (JsonNode part : layer.path("parts")) {
                    int[] ring = new int[part.size()];
                    for (int i = 0; i < ring.length; i++) {
                        ring[i] = part.path(i).asInt() + (i < 2 ? before[i] : ring[i - 2]);
                    }
                    rings.add(ring);
                    before = ring;
                }
            }
        }
        return rings;
    }
}
