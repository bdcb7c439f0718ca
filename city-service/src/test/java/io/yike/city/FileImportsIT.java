package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EditedListRules;
import io.yike.kit.testing.ListImportRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Dry runs, assigned columns and damaged cells in the city's imports.
class FileImportsIT extends CityTestBase {

    private static final AtomicInteger ROWS_OF_PLACES = new AtomicInteger();

    @Autowired
    private JdbcClient jdbc;

    @Test
    void aDryRunOfThePopulationChangesNothing() {
        long before = count("population_import");

        ApiResponse trial = post(
                "/v1/population-imports?datum=wgs84&trial=true",
                "lat;lng;people\n31.151;121.611;1.250\n31.148;121.607;840\n;;7\n");

        assertThat(trial.text("/people")).as(trial.body()).isEqualTo("2090");
        assertThat(trial.text("/reading/skippedRows/0/line")).isEqualTo("4");
        assertThat(count("population_import")).isEqualTo(before);
    }

    @Test
    void everyImportReadsAnXlsFile() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            Sheet sheet = book.createSheet();
            Row heading = sheet.createRow(0);
            List.of("名称", "地址", "经度", "纬度", "人口")
                    .forEach(name -> heading.createCell(heading.getPhysicalNumberOfCells())
                            .setCellValue(name));
            Row row = sheet.createRow(1);
            row.createCell(0).setCellValue("青禾药房");
            row.createCell(1).setCellValue("青禾路 12 号");
            row.createCell(2).setCellValue(121.611);
            row.createCell(3).setCellValue(31.151);
            row.createCell(4).setCellValue(40);
            book.write(file);
        }

        for (String kind : List.of("outlet", "population", "space", "address")) {
            String path = "/v1/" + kind + "-imports?trial=true&datum=wgs84";
            ApiResponse trial = city.operator().post(path, file.toByteArray(), "application/vnd.ms-excel");
            ApiResponse truncated =
                    city.operator().post(path, Arrays.copyOf(file.toByteArray(), 600), "application/vnd.ms-excel");

            assertThat(trial.text("/reading/sampleRows/0/values/latitude"))
                    .as(trial.body())
                    .isEqualTo("31.151");
            assertThat(truncated.text("/fields/0/code")).isEqualTo("damaged_workbook");
            assertThat(truncated.body()).contains("save it again");
        }
    }

    @Test
    void theOperatorAssignsTheColumnsOfSpaces() {
        String file = "Objekt;Breite;Länge\nLaden am Tor;30,151;120,611\n";
        String assigned = "/v1/space-imports?datum=wgs84&columns=name,latitude,longitude";
        long before = count("idle_space");

        ApiResponse columns = post("/v1/space-imports?datum=gcj02&trial=true&columns=auto", file);
        ApiResponse trial = post(assigned + "&trial=true", file);

        assertThat(columns.text("/reading/columns/2/heading"))
                .as(columns.body())
                .isEqualTo("Länge");
        assertThat(trial.text("/reading/sampleRows/0/values/latitude")).isEqualTo("30.151");
        assertThat(count("idle_space")).isEqualTo(before);
        assertThat(post(assigned, file).text("/added")).isEqualTo("1");
        assertThat(count("idle_space")).isEqualTo(before + 1);
        assertThat(post(assigned + "&decimalMark=dash", file).status()).isEqualTo(400);
    }

    @Test
    void aDryRunCountsTheHoursThatItWouldLeaveOut() {
        String file =
                "name;shop;opening_hours;lat;lon\nA;butcher;ask Zé;30,25;120,71\nB;butcher;08:00-20:00;30,26;120,72\n";

        assertThat(post("/v1/outlet-imports?datum=wgs84&trial=true", file).text("/unreadHours"))
                .isEqualTo("1");
    }

    @Test
    void anOutletGetsItsWeeklyHours() {
        String file = "name;shop;opening_hours;lat;lon\nTalho Zé;butcher;Mo-Fr 08:00-20:00;30,251;120,711\n";

        ApiResponse first = post("/v1/outlet-imports?datum=wgs84", file);
        ApiResponse again = post("/v1/outlet-imports?datum=wgs84", file);

        String outlet = city.operator()
                .get("/v1/outlet-imports/" + first.text("/importId") + "/lines")
                .text("/items/0/outletId");
        assertThat(api.get("/v1/outlets/" + outlet).json().at("/hours/weekly")).hasSize(5);
        assertThat(first.text("/reading/sampleRows/0/values/name")).isEqualTo("Talho Zé");
        assertThat(again.text("/unchanged")).isEqualTo("1");
    }

    @Test
    void damagedCellsCauseNoServerError() {
        String file = "name,category,district,lat,lng,people,x\0y\n"
                + "North\0,pharmacy,North\0,30.3701,120.3301,240,\n"
                + "N".repeat(5_000) + "," + "-".repeat(9_000) + ",a,30.38,120.34,1,\n"
                + "Pole,pharmacy,a,-90,-180,1,\n"
                + "\"closed\0\",quote\n";

        for (String path : List.of("/v1/outlet-imports", "/v1/population-imports", "/v1/space-imports")) {
            ApiResponse answer = post(path + "?datum=bd09", file);
            assertThat(answer.status()).as(answer.body()).isEqualTo(201);
            assertThat(answer.body()).contains("\"North\"");
        }
    }

    @Test
    void aCityWithoutAnExtractHasNoPlacesToImportFromIt() {
        ApiResponse places = city.operator().get("/v1/map-outlets");

        assertThat(places.status()).isEqualTo(200);
        assertThat(places.body()).startsWith("kind,name,").hasLineCount(1);
    }

    @Test
    void asksWhatAFileLeavesOpen() {
        String repeated = "name,lat,lng,lat\nKiosk,31.151,121.611,31.152";

        assertThat(post("/v1/space-imports?datum=wgs84", "a,b\n1,2").text("/fields/0/code"))
                .isEqualTo("no_heading");
        assertThat(post("/v1/space-imports?datum=wgs84", repeated).text("/fields/0/code"))
                .isEqualTo("column_twice");
        assertThat(post("/v1/space-imports?trial=true", "name,lat,lng\nKiosk,31.151,121.611")
                        .text("/questions/0/parameter"))
                .isEqualTo("datum");
    }

    /// Each test has its own row of places, 300 m from the next.
    private final String north = String.format(Locale.ROOT, "%.3f", 31.01 + 0.003 * ROWS_OF_PLACES.getAndIncrement());

    private final String mark = "m" + UUID.randomUUID().toString().substring(0, 8);

    private String place(int number) {
        return north + ",121." + number;
    }

    private Object rows(String sql) {
        return jdbc.sql(sql).query().listOfRows();
    }

    @Nested
    class RulesForOutlets implements ListImportRules {

        @Override
        public List<String> lines() {
            return List.of(
                    "name,kind,lat,lng",
                    mark + " North,pharmacy," + place(701),
                    mark + " Barber,hairdresser," + place(711));
        }

        @Override
        public String line(int number) {
            return UUID.randomUUID() + ",pharmacy," + place(number);
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/outlet-imports?datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return rows("SELECT outlet_id, name, closed_at, version FROM outlet ORDER BY outlet_id");
        }

        @Test
        void anOldFileUndoesNoDecision() {
            upload(false, lines());
            jdbc.sql("UPDATE outlet SET name = 'Renamed', closed_at = now() WHERE name LIKE ?")
                    .param(mark + "%")
                    .update();
            Object decided = stored();

            assertThat(upload(false, lines()).text("/unchanged")).isEqualTo("2");
            assertThat(stored()).isEqualTo(decided);
        }
    }

    @Nested
    class RulesForSpaces implements EditedListRules {

        @Override
        public List<String> lines() {
            return List.of("name,area,lat,lng", mark + " Kiosk,18," + place(701), mark + " Hall,90," + place(711));
        }

        @Override
        public String line(int number) {
            return mark + number + ",20," + place(number);
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/space-imports?datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return rows("SELECT name, square_metres FROM idle_space WHERE removed_at IS NULL ORDER BY space_id");
        }

        @Override
        public List<String> values() {
            return List.of(",18,", ",24,");
        }

        @Override
        public void decideByHand() {
            UUID hall = jdbc.sql("SELECT space_id FROM idle_space WHERE name = ?")
                    .param(mark + " Hall")
                    .query(UUID.class)
                    .single();
            assertThat(client().delete("/v1/spaces/" + hall).status()).isEqualTo(204);
        }
    }

    @Nested
    class RulesForAddresses implements ListImportRules {

        @Override
        public List<String> lines() {
            return List.of("estate,building,lat,lng", mark + ",1," + place(701), mark + ",2," + place(711));
        }

        @Override
        public String line(int number) {
            return mark + "," + number + "," + place(number);
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/address-imports?datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return rows("SELECT estate, building, latitude, longitude FROM address_entry ORDER BY estate, building");
        }
    }

    @Nested
    class RulesForThePopulation implements ListImportRules {

        @Override
        public List<String> lines() {
            return List.of("district,people,lat,lng", "North,240," + place(701), "South,90," + place(711));
        }

        @Override
        public String line(int number) {
            return "North,5," + place(number);
        }

        @Override
        public ApiClient client() {
            return city.operator();
        }

        @Override
        public String path(boolean isDryRun) {
            return "/v1/population-imports?datum=wgs84&trial=" + isDryRun;
        }

        @Override
        public Object stored() {
            return rows("SELECT latitude, longitude, people FROM people_cell ORDER BY 1, 2");
        }
    }

    private ApiResponse post(String path, String file) {
        return city.operator().post(path, file, "text/csv");
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }
}
