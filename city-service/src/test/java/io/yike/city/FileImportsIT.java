package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Dry runs, assigned columns and damaged cells in the city's three imports.
class FileImportsIT extends CityTestBase {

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

    private ApiResponse post(String path, String file) {
        return city.operator().post(path, file, "text/csv");
    }

    private long count(String table) {
        return jdbc.sql("SELECT count(*) FROM " + table).query(Long.class).single();
    }
}
