package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lists of points in the layouts that cities publish. All rows are invented.
class PointListsIT extends RecyclingTestBase {

    private static final AtomicInteger STREETS = new AtomicInteger();

    private final String street = "Rua " + UUID.randomUUID().toString().replaceAll("[^a-f]", "");

    /// Other tests share the database, and must not get jobs for these bins.
    @AfterEach
    void removeSchedules() {
        jdbc.sql(
                        "UPDATE material SET schedule = NULL; UPDATE recycling_bin SET schedule = NULL WHERE schedule IS NOT NULL")
                .update();
    }

    private ApiResponse upload(String query, String file) {
        return city.operator()
                .post("/v1/recycling-imports/points?" + query, file.replace("STREET", street), "text/csv");
    }

    /// Imports the file with the suggestions of its dry run, as the console does.
    private ApiResponse confirm(String file, String... answers) {
        String given = "datum=wgs84," + String.join(",", answers);
        String suggested = ok(upload("trial=true&answers=" + given, file))
                .json()
                .path("questions")
                .valueStream()
                .map(question -> question.path("parameter").asString() + "="
                        + question.at("/options/0/value").asString() + ",")
                .collect(Collectors.joining());
        return ok(upload("answers=" + suggested + given, file));
    }

    /// Returns this test's bins, each as the end of its point's name, its material, its volume and its own schedule.
    private List<String> bins() {
        return jdbc.sql("""
                        SELECT concat_ws(' ', trim(replace(name, :street, '')), material_code, volume_litres, schedule)
                        FROM recycling_bin JOIN recycling_point USING (point_id) WHERE strpos(name, :street) > 0
                        """)
                .param("street", street)
                .query((row, _) -> String.valueOf(row.getString(1)))
                .list();
    }

    private static List<String> reasons(ApiResponse result) {
        return result.json().at("/reading/skippedRows").findValuesAsString("reason");
    }

    @Test
    void asksWhichValueMarksThePointsOfOneBuilding() {
        String file = """
                lat,lng,name,material,litres,Přístup
                31.19101,121.49101,STREET A,glass,1100,volně
                31.19202,121.49202,STREET B,paper,1100,
                31.19202,121.49202,STREET B,glass,1100,obyvatelům domu
                31.19303,121.49303,STREET C,glass,1100,volně
                """;
        assertThat(upload("answers=datum=wgs84", file).text("/fields/0/field")).isEqualTo("residentsOnly");

        confirm(file);

        assertThat(residentsOnly()).containsExactly(street + " B");
    }

    @Test
    void anEmptyCellCanMarkThePointsOfOneBuilding() {
        confirm("""
                lat,lng,name,material,litres,Public
                31.19404,121.49404,STREET A,glass,1100,x
                31.19404,121.49404,STREET A,paper,1100,
                31.19505,121.49505,STREET B,glass,1100,
                """, "residentsOnly=empty");

        assertThat(residentsOnly()).containsExactly(street + " B");
    }

    @Test
    void containersUnderAMetreApartAreImportedOnce() {
        String file = """
                lat,lng,name,material,litres
                31.196696,121.496900,STREET A,glass,1100
                31.196704,121.496900,STREET B,paper,660
                """;
        confirm(file);

        confirm(file);

        assertThat(bins()).containsExactlyInAnyOrder("A glass 1100", "B paper 660");
    }

    private List<String> residentsOnly() {
        return jdbc.sql("SELECT name FROM recycling_point WHERE residents_only AND strpos(name, ?) > 0")
                .param(street)
                .query((row, _) -> String.valueOf(row.getString(1)))
                .list();
    }

    @Test
    void rowsThatCountBinsFormPointsAndASecondImportOnlyAddsAndUpdates() {
        String file = """
                Latitude,Longitude,OBJECTID,PONTO_LOCAL,CONTENTOR_RESiDUO,CONTENTOR_CAPACIDADE,CONTENTOR_QT,CONTENTOR_TOTAL_LITROS
                121.40101,31.10101,1,STREET A,Lixos,90,1,90
                121.40101,31.10101,2,STREET A,Lixos,240,2,480
                121.40101,31.10101,3,STREET A,Papel e Cartao,240,1,240
                121.40202,31.10202,4,STREET B,Embalagens,1100,1,1100
                ,,5,STREET C,Vidro,1100,1,1100
                121.40303,31.10303,6,STREET D,Vidro,1100,many,1100
                """;
        assertThat(upload("answers=datum=wgs84", file).status()).isEqualTo(400);

        ApiResponse first = confirm(file, "schedule.residual=times-7");

        assertThat(reasons(first)).containsExactly("place_missing", "count_invalid");
        assertThat(bins())
                .containsExactlyInAnyOrder(
                        "A residual 90", "A residual 240", "A residual 240", "A paper 240", "B mixed 1100");
        assertThat(first.json()
                        .at("/bins/materials")
                        .valueStream()
                        .filter(each -> each.path("code").asString().equals("residual")))
                .singleElement()
                .matches(residual -> residual.path("binsPerDay").asInt() == 3);
        assertThat(confirm(file).text("/unchanged")).isEqualTo("2");
        ApiResponse later =
                confirm(file.replace("Lixos,90,1", "Lixos,120,2").replace("Papel e Cartao,240,1", "Papel,240,0"));
        assertThat(later.text("/changed")).isEqualTo("1");
        assertThat(bins())
                .containsExactlyInAnyOrder(
                        "A residual 120",
                        "A residual 120",
                        "A residual 240",
                        "A residual 240",
                        "A paper 240",
                        "B mixed 1100");
    }

    @Test
    void geoJsonWithAColumnForEachColourAddsMaterials() {
        String file = """
                {"type": "FeatureCollection", "features": [
                 {"geometry": {"type": "Point", "coordinates": [121.41101, 31.11101]},
                  "properties": {"title": "N 1", "data": {"standort": "STREET A", "gruen": "2", "weiss": "1", "braun": ""}}},
                 {"geometry": {"type": "Point", "coordinates": [121.41202, 31.11202]},
                  "properties": {"title": "N 2", "data": {"standort": "STREET B", "gruen": "", "weiss": "1", "braun": "1"}}}]}
                """;
        ApiResponse dryRun = ok(upload("trial=true", file));
        assertThat(bins()).isEmpty();
        assertThat(dryRun.json().at("/bins/places")).hasSize(2);
        assertThat(dryRun.json().at("/reading/columns").findValuesAsString("field"))
                .containsSubsequence("binsOfMaterial", "binsOfMaterial");

        confirm(file, "litres.green_glass=3200");

        assertThat(bins())
                .containsExactlyInAnyOrder(
                        "A green_glass 3200",
                        "A green_glass 3200",
                        "A clear_glass 1100",
                        "B clear_glass 1100",
                        "B brown_glass 1100");
    }

    @Test
    void bareCoordinatesGetTheChosenBinsAndNumberedNames() {
        String file = """
                cartodb_id,freguesia,lat,lng
                71,STREET,31.12101,121.42101
                45,STREET,31.12101,121.42101
                12,STREET,31.12202,121.42202
                13,STREET Alta,31.12303,121.42303
                """;
        assertThat(upload("trial=true&answers=materials=gold", file).status()).isEqualTo(400);

        confirm(file, "materials=metal", "litres.metal=660");

        assertThat(bins()).containsExactlyInAnyOrder("1 metal 660", "2 metal 660", "Alta metal 660");
        confirm(file, "materials=metal", "samePlace=each");
        assertThat(bins()).hasSize(4).contains("1 metal 1100");
    }

    @Test
    void aSiteNumberFindsItsPointWithSchedulesAndSensors() {
        ok(city.operator()
                .post(
                        "/v1/sensor-networks",
                        Map.of("name", "Lists", "preset", "chirpstack", "staleAfterMinutes", 180)));
        String file = """
                Standort-Nr;Name;Breite;Länge;Fraktion;Volumen (m³);Turnus;Sensor;Leer (cm);Voll (cm)
                L-1;STREET A;31,13101;121,43101;Altpapier;2,5;Mo, Do;LIST01;180;20
                L-1;STREET A;31,13103;121,43102;Weißglas;1,1;14-tägig;LIST02;;
                L-2;STREET B;31,13202;121,43202;Korken;0,24;3x pro Woche;;;
                L-2;STREET B;31,13202;121,43202;Altpapier;1;;list01;;
                """;

        ApiResponse imported = confirm(file);

        assertThat(imported.text("/bins/sensors")).isEqualTo("2");
        assertThat(reasons(imported)).containsExactly("sensor_twice");
        assertThat(bins())
                .hasSize(3)
                .contains("A paper 2500 days:9", "A clear_glass 1100 weeks:2")
                .anyMatch(bin -> bin.matches("B listed_\\w+ 240 times:3"));
        assertThat(jdbc.sql("SELECT empty_millimetres FROM device WHERE external_id = 'list01'")
                        .query(Integer.class)
                        .single())
                .isEqualTo(1800);
        assertThat(confirm(file).text("/unchanged")).isEqualTo("2");
        String elsewhere = file.replace("31,13202", "31,13909");
        assertThat(upload("trial=true&answers=datum=wgs84,knownNumber=other", elsewhere)
                        .text("/added"))
                .isEqualTo("1");
        ApiResponse moved = confirm(elsewhere, "knownNumber=moved");
        assertThat(List.of(moved.text("/added"), moved.text("/changed"))).containsExactly("0", "1");
        assertThat(reasons(confirm(file.replace("LIST02", "").replace("Woche;;", "Woche;LIST02;"))))
                .contains("sensor_elsewhere");
    }

    @Test
    void twoDistrictsKeepTheirOwnSiteOne() {
        String first = "site number,name,lat,lng,material,litres\nD-1,STREET A,31.15101,121.45101,glass,1100\n";
        String second = first.replace("STREET A,31.15101", "STREET B,31.25101");
        confirm(first);

        assertThat(upload("answers=datum=wgs84", second).text("/fields/0/field"))
                .isEqualTo("knownNumber");
        assertThat(confirm(second, "knownNumber=other").text("/added")).isEqualTo("1");

        assertThat(List.of(confirm(first).text("/unchanged"), confirm(second).text("/unchanged")))
                .containsOnly("1");
        assertThat(bins()).containsExactlyInAnyOrder("A glass 1100", "B glass 1100");
    }

    @Test
    void doesNotNamePointsAfterAMapProgramsIds() {
        String file =
                "Name,address,lat,lng,material,litres\nkml_1,STREET A,31.161,121.461,glass,240\nkml_2,STREET B,31.162,121.462,glass,240\n";

        confirm(file);

        assertThat(bins()).containsExactlyInAnyOrder("A glass 240", "B glass 240");
    }

    @Nested
    class Rules implements EditedListRules {

        private final String north = "31.17" + STREETS.incrementAndGet() + "01";

        @Override
        public List<String> lines() {
            return List.of(
                    "name,lat,lng,material,count,litres,schedule",
                    street + " A," + north + ",121.47101,glass,1,660,weekly",
                    street + " B," + north + ",121.47202,glass,2,240,weekly");
        }

        @Test
        void aCorrectedVolumeStaysWhenTheScheduleOrTheCountChanges() {
            String file = String.join("\n", lines());
            upload(false, file);
            decideByHand();

            upload(false, file.replace(",1,660,weekly", ",1,660,daily"));
            upload(false, file.replace(",1,660,weekly", ",2,660,daily"));

            assertThat(litresAt("A")).containsExactlyInAnyOrder(1100, 660);
        }

        @ParameterizedTest
        @CsvSource({
            "660, 1100, 360 660, 360 1100",
            "660, 1100, 240 240 660, 240 240 1100",
            "660, 1100, 660 240, 240 1100",
            "660, 1100, 240 770, 240 770",
            "660, 1100, 660 660, 660 1100",
            "240, 660, 240 660 1100, 660 660 1100"
        })
        void aCorrectedVolumeFollowsOnlyItsOwnRow(int listed, int corrected, String next, String expected) {
            upload(false, binsAtA("240 660"));
            editBinAtA(listed, "volume_litres = " + corrected);

            upload(false, binsAtA(next));

            assertThat(volumesAtA()).isEqualTo(expected);
        }

        @ParameterizedTest
        @CsvSource({
            "660, 240 660 1100, 240 1100",
            "240, 240 770, 770",
            "240, 360 770, 770",
            "240, 240 240 660, 240 660",
            "240, 360 660; 360 660 1100, 660 1100",
            "660, 240; 240 660, 240",
            "660, 240; 660, 660"
        })
        void aRemovedBinKeepsItsOwnRow(int removed, String files, String expected) {
            upload(false, binsAtA("240 660"));
            editBinAtA(removed, "removed_at = now()");

            for (String next : files.split("; ", -1)) {
                upload(false, binsAtA(next));
                upload(false, binsAtA(next));
            }

            assertThat(volumesAtA()).isEqualTo(expected);
        }

        private void editBinAtA(int litres, String change) {
            jdbc.sql("UPDATE recycling_bin SET " + change + """
                     WHERE volume_litres = ? AND point_id = (SELECT point_id FROM recycling_point WHERE name = ?)
                    """)
                    .params(litres, street + " A")
                    .update();
        }

        private String volumesAtA() {
            return litresAt("A").stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
        }

        private String binsAtA(String volumes) {
            return Stream.of(volumes.split(" ", -1))
                    .map(litres -> "\n" + street + " A," + north + ",121.47101,glass,1," + litres + ",weekly")
                    .collect(Collectors.joining("", lines().getFirst(), ""));
        }

        private List<Integer> litresAt(String point) {
            return jdbc.sql("""
                    SELECT volume_litres FROM recycling_bin JOIN recycling_point USING (point_id)
                    WHERE name = ? AND removed_at IS NULL""")
                    .param(street + " " + point)
                    .query(Row.to(row -> row.integer("volume_litres")))
                    .list();
        }

        @Test
        void aRemovedBinStaysRemovedWhenItsNeighbourChanges() {
            String file = String.join("\n", lines());
            upload(false, file);
            decideByHand();

            upload(false, file.replace(",2,240,", ",2,360,"));
            assertThat(litresAt("B")).containsExactly(360);

            upload(false, file.replace(",2,240,", ",3,360,"));
            assertThat(litresAt("B")).containsExactly(360, 360);
        }

        @Override
        public List<String> values() {
            return List.of(",660,", ",1500,");
        }

        @Override
        public String line(int number) {
            return street + " " + number + "," + north + ",121." + (1000 + number) + ",glass,1,660,weekly";
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/recycling-imports/points?answers=datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return jdbc.sql("""
                    SELECT name, volume_litres, removed_at FROM recycling_bin JOIN recycling_point USING (point_id)
                    WHERE strpos(name, ?) > 0 ORDER BY bin_id""").param(street).query().listOfRows();
        }

        @Override
        public void decideByHand() {
            String ofPoint =
                    "(SELECT bin_id FROM recycling_bin JOIN recycling_point USING (point_id) WHERE name = ? LIMIT 1)";
            jdbc.sql("UPDATE recycling_bin SET volume_litres = 1100 WHERE bin_id = " + ofPoint)
                    .param(street + " A")
                    .update();
            jdbc.sql("UPDATE recycling_bin SET removed_at = now() WHERE bin_id = " + ofPoint)
                    .param(street + " B")
                    .update();
        }
    }
}
