package io.yike.city;

import static io.yike.city.CityFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.annotation.DirtiesContext.ClassMode;
import tools.jackson.databind.JsonNode;

/// From a map and one number to gaps, sites and a project.
@DirtiesContext(classMode = ClassMode.BEFORE_CLASS) // The tests count outlets, so they need a city of their own.
class GapMapIT extends MappedCityTestBase {

    private static final String QUERY = "category=supermarket&minutes=8";

    private ApiResponse estimate(int people) {
        removePopulationFile();
        ApiResponse estimate = city.operator().post("/v1/population-estimates", Map.of("people", people));
        assertThat(estimate.status()).as(estimate.body()).isEqualTo(201);
        return estimate;
    }

    private JsonNode get(String path) {
        ApiResponse response = city.operator().get(path);
        assertThat(response.status()).as(response.body()).isEqualTo(200);
        return response.json();
    }

    private static String around(double metresNorth, double metres) {
        return String.format(
                Locale.ROOT,
                "bbox=%f,%f,%f,%f",
                lng(-metres),
                lat(metresNorth - metres),
                lng(metres),
                lat(metresNorth + metres));
    }

    private JsonNode study(Map<String, Object> choices) {
        Map<String, Object> question = new HashMap<>(
                Map.of("category", "supermarket", "minutes", 8, "count", 2, "byHome", true, "ordersShare", 0));
        question.putAll(choices);
        ApiResponse study = city.operator().post("/v1/site-studies", question);
        assertThat(study.status()).as(study.body()).isEqualTo(201);
        return study.json();
    }

    private static long people(JsonNode homes, Predicate<JsonNode> condition) {
        return homes.valueStream()
                .filter(condition)
                .mapToLong(home -> home.path("people").asLong())
                .sum();
    }

    /// 300 people live beside the supermarket, 900 in the north and 500 in the south. The map's shops are imported.
    private void importThreeEstates() {
        estimate(1);
        String file = String.format(
                Locale.ROOT,
                "lat,lng,people,district\n%f,%f,300,Centre\n%f,%f,900,North\n%f,%f,500,South\n",
                lat(0),
                lng(0),
                lat(2_000),
                lng(0),
                lat(-2_000),
                lng(0));
        assertThat(city.operator()
                        .post("/v1/population-imports?datum=wgs84", file, "text/csv")
                        .status())
                .isEqualTo(201);
    }

    @Test
    void oneNumberGivesHomesShopsAndFlaggedFiguresUntilAFileReplacesIt() {
        city.circle("estimated");

        assertThat(estimate(50_000).json().path("homes").asInt()).isEqualTo(HOUSES);

        assertThat(estimate(50_000).json().path("outletsAdded").asInt()).isZero();
        JsonNode population = get("/v1/population");
        assertThat(population.path("source").asString()).isEqualTo("estimate");
        assertThat(population.path("people").asInt()).isEqualTo(50_000);
        assertThat(population.at("/map/method").asString()).isEqualTo("buildings");
        JsonNode summary = get("/v1/gap-summary?" + QUERY);
        assertThat(summary.path("people")
                        .valueStream()
                        .mapToInt(JsonNode::asInt)
                        .sum())
                .isEqualTo(50_000);
        assertThat(summary.at("/categories/0/outlets").asInt()).isPositive();
        JsonNode close = get("/v1/homes?" + QUERY + "&" + around(0, 100));
        assertThat(close.path("outlets").findValuesAsString("name")).containsExactly("Corner Market");
        assertThat(close.path("homes").findValuesAsString("band")).containsOnly("near");
        assertThat(close.path("homes").findValuesAsString("shape")).containsOnly("building");
        assertFlagged(true);
        assertThat(study(Map.of("candidates", "streets", "byHome", false))
                        .path("isPopulationEstimated")
                        .asBoolean())
                .isTrue();

        city.importPopulation(100, 200);

        assertThat(city.operator()
                        .post("/v1/population-estimates", Map.of("people", 50_000))
                        .code())
                .isEqualTo("people_imported");
        assertThat(get("/v1/population").path("source").asString()).isEqualTo("file");
        assertFlagged(false);
        assertThat(get("/v1/circles/estimated").path("versions").findValues("isPopulationEstimated"))
                .isNotEmpty();
    }

    private void assertFlagged(boolean isFlagged) {
        for (String path : List.of(
                "/v1/coverage", "/v1/gaps?" + QUERY, "/v1/gap-summary", "/v1/homes?" + QUERY + "&" + around(0, 50))) {
            assertThat(get(path).path("isPopulationEstimated").asBoolean(false))
                    .as(path)
                    .isEqualTo(isFlagged);
        }
        eventually(() -> {
            clock.advance(Duration.ofSeconds(31));
            JsonNode circle = api.get("/v1/circles/estimated").json();
            JsonNode days = get("/v1/coverage-history?category=supermarket").at("/districts/0/days");
            assertThat(List.of(circle, circle.at("/versions/0"), days.path(days.size() - 1)))
                    .allSatisfy(figures -> assertThat(
                                    figures.path("isPopulationEstimated").asBoolean(false))
                            .isEqualTo(isFlagged));
        });
    }

    @Test
    void combinesHomesIntoCellsOnlyWhenTheBoxHasTooMany() {
        estimate(50_000);

        JsonNode all = get("/v1/homes?" + QUERY + "&" + around(0, 5_000)).path("homes");

        assertThat(all.findValuesAsString("shape")).containsOnly("cell").hasSizeBetween(1_000, 6_000);
        assertThat(people(all, _ -> true)).isEqualTo(50_000);
        assertThat(get("/v1/homes?" + around(0, 5_000)).path("homes").findValuesAsString("shape"))
                .containsOnly("cell");
        assertThat(get("/v1/homes?" + around(0, 100)).path("homes").findValuesAsString("isCertain"))
                .hasSize(8)
                .containsOnly("true");
        assertThat(get("/v1/homes?" + QUERY + "&bbox=1,1,2,2").path("homes")).isEmpty();
    }

    @Test
    void ranksAndNamesTheGapsOfAPopulationFileAlsoByDistrict() {
        importThreeEstates();

        JsonNode summary = get("/v1/gap-summary?" + QUERY);

        assertThat(summary.at("/people/far").asInt()).isEqualTo(1_400);
        assertThat(summary.path("gaps").findValuesAsString("people")).containsExactly("900", "500");
        assertThat(summary.at("/gaps/0/name").asString()).matches("(Street|Avenue) \\d+");
        assertThat(summary.at("/gaps/0/minutes").asInt()).isBetween(27, 35);
        assertThat(get("/v1/homes?" + QUERY + "&" + around(2_300, 60))
                        .path("homes")
                        .findValuesAsString("people"))
                .as("the homes of the next cell")
                .containsOnly("0");
        assertThat(get("/v1/population").path("districts").toString()).isEqualTo("[\"Centre\",\"North\",\"South\"]");
        assertThat(get("/v1/gap-summary?district=South&" + QUERY).path("gaps").findValuesAsString("people"))
                .containsExactly("500");
        assertThat(get("/v1/homes?district=South&" + QUERY + "&" + around(2_000, 500))
                        .path("homes"))
                .isEmpty();
        assertThat(study(Map.of("candidates", "streets", "district", "South"))
                        .path("streetSites")
                        .findValuesAsString("people"))
                .containsExactly("500");
    }

    @Test
    void suggestsPointsOnStreetsWhoseHomesAddUpAndWhichStartAProject() {
        importThreeEstates();

        JsonNode study = study(Map.of("candidates", "streets", "count", 1));

        JsonNode site = study.at("/streetSites/0");
        assertThat(study.path("sites")).isEmpty();
        assertThat(site.path("people").asInt()).isEqualTo(900);
        assertThat(site.path("name").asString()).matches("(Street|Avenue) \\d+");
        assertThat(site.path("walkBefore").asDouble()).isBetween(27.0, 35.0);
        assertThat(site.path("walkAfter").asDouble()).isBetween(1.0, 5.0);
        assertThat(study.at("/remainingGap/people").asInt()).isEqualTo(500);
        String studyId = study.path("studyId").asString();
        assertThat(get("/v1/site-studies/" + studyId)).isEqualTo(study);
        JsonNode homes =
                get("/v1/homes?studyId=" + studyId + "&" + around(0, 3_000)).path("homes");
        assertThat(people(homes, home -> home.path("site").asInt(0) == 1)).isEqualTo(900);
        assertThat(homes.findValuesAsString("bandAfter")).isSubsetOf("near", "within");
        assertThat(study(Map.of("candidates", "streets", "aim", "walk"))
                        .path("streetSites")
                        .findValuesAsString("people"))
                .containsExactly("900", "500");

        ApiResponse need = city.operator()
                .post(
                        "/v1/projects",
                        Map.of(
                                "category",
                                "supermarket",
                                "title",
                                "Shop",
                                "point",
                                site.path("point"),
                                "studyId",
                                studyId));
        assertThat(need.json().at("/point/lat").asDouble()).isCloseTo(lat(2_000), within(0.003));
    }

    @Test
    void aStudyForOneGapUsesAVacantSpaceOnlyIfOneReachesIt() {
        importThreeEstates();
        JsonNode gaps = get("/v1/gap-summary?" + QUERY).path("gaps");
        List<UUID> north = List.of(city.space(2_000));

        JsonNode first = study(Map.of("candidates", "spaces_or_streets", "spaces", north, "gap", gaps.at("/0/point")));
        JsonNode second = study(Map.of("candidates", "spaces_or_streets", "spaces", north, "gap", gaps.at("/1/point")));

        assertThat(first.path("sites").findValuesAsString("people")).containsExactly("900");
        assertThat(first.path("streetSites")).isEmpty();
        assertThat(second.path("streetSites").findValuesAsString("people")).containsExactly("500");
        for (String aim : List.of("reach", "walk")) {
            assertThat(study(Map.of("spaces", north, "gap", gaps.at("/1/point"), "aim", aim))
                            .path("sites"))
                    .isEmpty();
            assertThat(study(Map.of("candidates", "streets", "gap", CityFixture.point(0), "aim", aim))
                            .path("streetSites"))
                    .isEmpty();
        }
    }

    @Test
    void aSupermarketCountsAsAConvenienceStoreInEveryResult() {
        importThreeEstates();
        city.circle("larger");
        String query = "category=convenience_store&minutes=8";

        JsonNode summary = get("/v1/gap-summary?" + query);

        assertThat(summary.path("people"))
                .isEqualTo(get("/v1/gap-summary?" + QUERY).path("people"));
        assertThat(summary.path("alsoServedBy").toString()).isEqualTo("[\"supermarket\"]");
        assertThat(get("/v1/gaps?" + query).path("reached").asInt()).isEqualTo(300);
        assertThat(get("/v1/homes?" + query + "&" + around(0, 100))
                        .path("outlets")
                        .findValuesAsString("name"))
                .containsExactly("Corner Market");
        JsonNode reach = get("/v1/reach?lat=" + lat(0) + "&lng=" + lng(0));
        assertThat(category(reach, "convenience_store").path("servedBy").asString())
                .isEqualTo("supermarket");
        assertThat(category(reach, "supermarket").has("servedBy")).isFalse();
        for (JsonNode result : List.of(summary, get("/v1/coverage"), get("/v1/circles/larger"))) {
            assertThat(Stream.of("convenience_store", "fresh_food", "vegetable_market")
                            .map(code -> category(result, code).path("outlets").asInt()))
                    .containsExactly(1, 1, 0);
        }
        assertThat(study(Map.of("category", "convenience_store", "candidates", "streets", "count", 3))
                        .path("streetSites")
                        .findValuesAsString("people"))
                .containsExactly("900", "500");
    }

    private static JsonNode category(JsonNode result, String code) {
        return result.path("categories")
                .valueStream()
                .filter(one -> one.path("category").asString().equals(code))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void callsTheDataThinByThePeopleAndTheRulebooksWalk() {
        estimate(6_000);
        assertThat(thinCategories("")).doesNotContain("convenience_store").contains("laundry");

        estimate(7_000);

        assertThat(thinCategories("?minutes=15")).contains("convenience_store").doesNotContain("supermarket");
        assertThat(get("/v1/gap-summary").path("category").asString())
                .as("the worst category with plausible data")
                .isEqualTo("fresh_food");
    }

    private List<String> thinCategories(String query) {
        return get("/v1/gap-summary" + query)
                .path("categories")
                .valueStream()
                .filter(one -> one.path("isThin").asBoolean())
                .map(one -> one.path("category").asString())
                .toList();
    }

    @Test
    void refusesAnUnknownCategoryOrStudy() {
        assertThat(city.operator().get("/v1/gap-summary?category=nothing").code())
                .isEqualTo("category_unknown");
        assertThat(city.operator()
                        .get("/v1/homes?category=nothing&" + around(0, 50))
                        .code())
                .isEqualTo("category_unknown");
        assertThat(city.operator()
                        .get("/v1/homes?studyId=" + UUID.randomUUID() + "&" + around(0, 50))
                        .code())
                .isEqualTo("study_unknown");
        assertThat(city.operator().get("/v1/homes?bbox=1.2.3,1,2,2").status()).isEqualTo(400);
    }
}
