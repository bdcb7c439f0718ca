package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.yike.kit.testing.ApiResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A register with corrected coordinates moves its outlets, and a datum that a file names is respected.
class CorrectedRegisterIT extends CityTestBase {

    private static final String HEADING = "名称,业态,地址,经度,纬度\n";

    private final String name = "甲" + UUID.randomUUID().toString().substring(0, 8) + "便利店";

    @ParameterizedTest
    @ValueSource(strings = {"案例路7号", "Rua das Flores 12", ""})
    void theRightDatumMovesTheOutletAndSoDoesGoingBack(String address) {
        String file = HEADING + line(address, 27.5);
        String outlet = outletOf(send("datum=gcj02", file));
        double wrong = latitude(outlet);

        assertThat(send("datum=wgs84&trial=true", file).text("/moved")).isEqualTo("1");
        assertThat(latitude(outlet)).isEqualTo(wrong);
        ApiResponse corrected = send("datum=wgs84", file);

        assertThat(corrected.text("/added")).isEqualTo("0");
        assertThat(outletOf(corrected)).isEqualTo(outlet);
        assertThat(latitude(outlet)).isCloseTo(27.5, within(1e-6)).isNotEqualTo(wrong);
        assertThat(send("datum=wgs84", file).text("/unchanged")).isEqualTo("1");
        assertThat(send("datum=gcj02", file).text("/moved")).isEqualTo("1");
        assertThat(latitude(outlet)).isEqualTo(wrong);
    }

    @Test
    void aNearCorrectionMovesAtOnceAndAFarOneAfterReview() {
        String outlet = outletOf(send("datum=wgs84", HEADING + line("案例路8号", 27.1)));

        assertThat(send("datum=wgs84", HEADING + line("案例路8号", 27.105)).text("/moved"))
                .isEqualTo("1");
        ApiResponse far = send("datum=wgs84", HEADING + line("案例路8号", 27.3));

        assertThat(city.operator().get(lines(far)).text("/items/0/reason")).isEqualTo("maybe_moved");
        assertThat(latitude(outlet)).isCloseTo(27.105, within(1e-6));
        city.operator()
                .post(lines(far) + "/2/decision", Map.of("decision", "same_as", "outletId", outlet, "move", true));
        assertThat(latitude(outlet)).isCloseTo(27.3, within(1e-6));
    }

    @Test
    void aLineThatTheFileRepeatsIsNotCorrectedByAnother() {
        String first = HEADING + line("案例路9号", 27.7);
        String outlet = outletOf(send("datum=wgs84", first));

        ApiResponse both = send("datum=wgs84", first + line("案例路9号", 27.705));

        assertThat(both.text("/review")).isEqualTo("1");
        assertThat(latitude(outlet)).isCloseTo(27.7, within(1e-6));
    }

    @Test
    void aPlaceThatAnOperatorSetStays() {
        String file = HEADING + line("案例路10号", 27.8);
        String outlet = outletOf(send("datum=gcj02", file));
        ApiResponse edited = city.operator()
                .withHeader("If-Match", "\"1\"")
                .put("/v1/outlets/" + outlet, CityFixture.newOutlet("convenience_store", 47_000));
        assertThat(edited.status()).as(edited.body()).isEqualTo(200);
        double set = latitude(outlet);

        assertThat(outletOf(send("datum=wgs84", file))).isEqualTo(outlet);
        assertThat(latitude(outlet)).isEqualTo(set);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "名称,业态,经度（WGS84）,纬度（WGS84）\nNAME,便利店,118.5,27.9\n",
                "名称,业态,经度,纬度,坐标系\nNAME,便利店,118.5,27.9,WGS-84\n",
                "网点名录（CGCS2000）\n名称,业态,经度,纬度\nNAME,便利店,118.5,27.9\n"
            })
    void theDatumOfTheFileIsUsedOrTheRequestIsRejected(String template) {
        String file = template.replace("NAME", name);

        assertThat(send("datum=gcj02", file).code()).isEqualTo("datum_conflict");
        assertThat(latitude(outletOf(send("", file)))).isCloseTo(27.9, within(1e-6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outlet", "space", "population", "address"})
    void inChinaAnImportIsRefusedUntilItsDatumIsKnown(String kind) {
        String file = "名称,业态,地址,经度,纬度,人口\n" + name + ",便利店,案例路1号,118.5,27.9,10\n";

        ApiResponse refused = city.operator().post("/v1/%s-imports".formatted(kind), file, "text/csv");

        assertThat(refused.status()).as(refused.body()).isEqualTo(400);
        assertThat(refused.text("/fields/0/field")).isEqualTo("datum");
        assertThat(refused.body()).contains("required", "gcj02, wgs84, bd09");
    }

    @Test
    void aSpaceFollowsItsCorrectedRow() {
        String path = "/v1/space-imports?datum=wgs84";
        city.operator().post(path, "名称,经度,纬度\n" + name + ",118.6,27.3\n", "text/csv");

        city.operator().post(path, "名称,经度,纬度\n" + name + ",118.6,27.3008\n", "text/csv");

        assertThat(latitudesOfSpace()).containsExactly(27.3008);
    }

    private List<Double> latitudesOfSpace() {
        return city.operator()
                .get("/v1/spaces")
                .json()
                .path("items")
                .valueStream()
                .filter(space -> space.path("name").asString().equals(name))
                .map(space -> space.at("/point/lat").asDouble())
                .toList();
    }

    @Test
    void spacesAndPopulationFollowTheSameRules() {
        String spaces = "名称,经度,纬度\n" + name + ",118.5,27.2\n";
        city.operator().post("/v1/space-imports?datum=gcj02", spaces, "text/csv");

        ApiResponse again = city.operator().post("/v1/space-imports?datum=wgs84", spaces, "text/csv");
        ApiResponse people = city.operator()
                .post("/v1/population-imports?datum=wgs84&trial=true", "经度(高德),纬度(高德),人口\n118.5,27.2,10\n", "text/csv");

        assertThat(again.text("/added")).isEqualTo("0");
        assertThat(latitudesOfSpace()).containsExactly(27.2);
        assertThat(people.code()).isEqualTo("datum_conflict");
    }

    private String line(String address, double latitude) {
        return name + ",便利店," + address + ",118.5," + latitude + "\n";
    }

    private ApiResponse send(String query, String file) {
        return city.operator().post("/v1/outlet-imports?" + query, file, "text/csv");
    }

    private static String lines(ApiResponse imported) {
        return "/v1/outlet-imports/" + imported.text("/importId") + "/lines";
    }

    private String outletOf(ApiResponse imported) {
        return city.operator().get(lines(imported)).text("/items/0/outletId");
    }

    private double latitude(String outletId) {
        return city.operator()
                .get("/v1/outlets/" + outletId)
                .json()
                .at("/point/lat")
                .asDouble();
    }
}
