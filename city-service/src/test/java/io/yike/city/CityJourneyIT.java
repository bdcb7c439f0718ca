package io.yike.city;

import static io.yike.city.CityFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Follows unmet demand through a wish, a study and a project to a new outlet.
@Tag("short")
class CityJourneyIT extends CityTestBase {

    private static final String GAPS = "/v1/gaps?category=pharmacy";

    /// Keeps this test's unmet demand apart from the cells of other tests.
    private static final double FAR_NORTH = 40_000;

    @Test
    void takesAWishForAPharmacyThroughStudyOpeningAndSurvey() {
        city.importPopulation(1_200, 300);
        city.circle("journey");
        UUID wisher = UUID.randomUUID();
        UUID wish = city.wish(wisher, "pharmacy", 200);
        UUID kiosk = city.space(250);
        UUID south = city.space(-2_000);

        ApiResponse study = city.operator()
                .post("/v1/site-studies", Map.of("category", "pharmacy", "count", 1, "spaces", List.of(kiosk, south)));
        assertThat(study.status()).as(study.body()).isEqualTo(201);
        assertThat(study.text("/sites/0/spaceId")).isEqualTo(kiosk.toString());
        assertThat(study.text("/sites/0/people")).isEqualTo("1200");
        assertThat(city.operator()
                        .get("/v1/site-studies/" + study.text("/studyId"))
                        .json())
                .isEqualTo(study.json());

        UUID project = CityFixture.id(
                city.operator()
                        .post(
                                "/v1/projects",
                                Map.of(
                                        "category",
                                        "pharmacy",
                                        "title",
                                        "A pharmacy",
                                        "point",
                                        CityFixture.point(0),
                                        "wishId",
                                        wish,
                                        "studyId",
                                        study.text("/studyId"))),
                "/projectId");
        assertThat(api.get("/v1/projects/" + project).text("/studyId")).isEqualTo(study.text("/studyId"));
        ApiResponse taken = city.operator()
                .post(
                        "/v1/projects/" + project + "/steps",
                        Map.of("step", "take_up", "owner", "Office", "dueOn", "2099-03-31", "spaceId", kiosk));
        assertThat(taken.text("/state")).isEqualTo("project");

        UUID store = UUID.randomUUID();
        city.publishListing(store, 1, "North Gate Pharmacy", 250, "medicine");
        eventually(() -> assertThat(pharmaciesOf("journey")).isEqualTo(1));
        assertThat(api.get("/v1/projects/" + project).text("/state")).isEqualTo("project");
        clock.advance(Duration.ofSeconds(1));
        city.publishOrderReady(store);
        eventually(() -> {
            clock.advance(Duration.ofSeconds(5));
            assertThat(api.get("/v1/projects/" + project).text("/state")).isEqualTo("opened");
        });
        events.await(
                "project.changed.v1",
                event -> event.at("/data/state").asString().equals("opened"));

        events.await(
                "wish.answered.v1",
                event -> event.at("/data/residentId").asString().equals(wisher.toString())
                        && event.at("/data/state").asString().equals("opened"));
        assertThat(city.as(wisher).post("/v1/wishes/" + wish + "/votes").code()).isEqualTo("wish_closed");

        assertThat(city.as(wisher).get("/v1/surveys").json().path("items")).isEmpty();
        clock.advance(Duration.ofDays(30));
        eventually(() -> assertThat(city.as(wisher).get("/v1/surveys").json().path("items"))
                .hasSize(1));
        var asked = city.as(wisher).get("/v1/surveys");
        assertThat(asked.text("/items/0/question")).endsWith("：是您想要的吗？");
        assertThat(asked.text("/items/0/secondQuestion")).endsWith(": is it what you wished for?");
        String survey = asked.text("/items/0/surveyId");
        assertThat(city.as(UUID.randomUUID())
                        .post("/v1/surveys/" + survey + "/answers", Map.of("satisfied", true))
                        .status())
                .isEqualTo(404);
        city.as(wisher).post("/v1/surveys/" + survey + "/answers", Map.of("satisfied", false));
        city.answer(survey, 250, 29, true);
        clock.advance(Duration.ofDays(14));
        eventually(() ->
                assertThat(api.get("/v1/projects/" + project).text("/state")).isEqualTo("satisfied"));
        assertThat(api.get("/v1/projects/" + project).text("/satisfaction/satisfiedPercent"))
                .isEqualTo("97");
    }

    /// A sample of the residents near the project is asked. Residents who send no location are not.
    @Test
    void surveysASampleOfNearbyResidents() {
        UUID need = city.need("repair", 60_000);
        UUID survey = city.survey(need);
        String there = String.format(
                Locale.ROOT, "/v1/surveys?lat=%f&lng=%f", CityFixture.LAT + 60_500 / 111_195.0, CityFixture.LNG);

        long asked = Stream.generate(UUID::randomUUID)
                .limit(100)
                .filter(resident -> city.as(resident).get(there).body().contains(survey.toString()))
                .count();

        assertThat(asked).isBetween(5L, 40L);
        assertThat(city.as(UUID.randomUUID()).get("/v1/surveys").body()).doesNotContain(survey.toString());
    }

    @Test
    void reportsTheDailyCoverageOfEachDistrict() {
        String table = String.format(
                Locale.ROOT,
                "lat,lng,people,街道\n%f,%f,900,北门街道\n%f,%f,100,\n",
                CityFixture.LAT + 50_000 / 111_195.0,
                CityFixture.LNG,
                CityFixture.LAT,
                CityFixture.LNG);
        city.operator().post("/v1/population-imports?datum=wgs84", table, "text/csv");

        eventually(() -> {
            clock.advance(Duration.ofSeconds(30));
            JsonNode history =
                    city.operator().get("/v1/coverage-history?category=fitness").json();
            assertThat(history.at("/districts/0/people").asInt()).isEqualTo(1000);
            assertThat(history.at("/districts/1/name").asString()).isEqualTo("北门街道");
            assertThat(history.at("/districts/1/days/0/reachedPercent").asDouble())
                    .isZero();
        });
    }

    @Test
    void theCellsOfTheMapAddUpToTheCity() {
        city.importPopulation(700, 300);
        city.outlet("tutoring", 0);

        JsonNode gaps = city.operator().get("/v1/gaps?category=tutoring").json();

        int people = 0;
        int reached = 0;
        for (JsonNode cell : gaps.path("cells")) {
            people += cell.path("people").asInt();
            reached += cell.path("state").asString().equals("served")
                    ? cell.path("people").asInt()
                    : 0;
        }
        assertThat(people).isEqualTo(gaps.path("people").asInt()).isEqualTo(1_000);
        assertThat(reached).isEqualTo(gaps.path("reached").asInt()).isEqualTo(700);
    }

    /// Global population grids contain fractions of people, and files sometimes have swapped coordinates.
    @Test
    void sumsFractionsOfPeopleInAPopulationImport() {
        String table = "x,y,z\n31.1,121.1,0.4\n121.2,31.1,0.4\n121.3,31.1,0.4\n121.4,31.1,\n,31.1,5\n";

        ApiResponse done = city.operator().post("/v1/population-imports?datum=wgs84", table, "text/csv");

        assertThat(done.text("/people")).as(done.body()).isEqualTo("1");
        assertThat(done.text("/places")).isEqualTo("3");
        assertThat(done.text("/skipped")).isEqualTo("2");
    }

    private int pharmaciesOf(String circle) {
        for (JsonNode category : api.get("/v1/circles/" + circle).json().path("categories")) {
            if (category.path("category").asString().equals("pharmacy")) {
                return category.path("outlets").asInt();
            }
        }
        return -1;
    }

    /// Cases below the minimum are reported for their square instead of their cell.
    @Test
    void neverReportsFewerThanFiveCasesForACell() {
        long before = cases("open_outlet");
        city.publishUnmetDemand(FAR_NORTH, "capability_missing", 4);
        UUID last = city.publishUnmetDemand(FAR_NORTH + 1_200, "store_closed", 6);
        assertThat(last).isNotNull();
        eventually(() -> assertThat(cases("open_outlet")).isEqualTo(before + 4));
        eventually(() -> assertThat(cases("longer_hours")).isGreaterThanOrEqualTo(6));

        JsonNode gaps = city.operator().get(GAPS).json();

        for (JsonNode cell : gaps.path("cells")) {
            cell.path("unmet")
                    .forEach(unmet -> assertThat(unmet.path("cases").asInt()).isGreaterThanOrEqualTo(5));
        }
        Set<Integer> counts = new HashSet<>();
        gaps.path("squares")
                .forEach(square -> square.path("unmet")
                        .forEach(unmet -> counts.add(unmet.path("cases").asInt())));
        assertThat(counts).contains(4);
    }

    private long cases(String remedy) {
        JsonNode gaps = city.operator().get(GAPS).json();
        long cases = 0;
        for (String where : List.of("cells", "squares")) {
            for (JsonNode place : gaps.path(where)) {
                for (JsonNode unmet : place.path("unmet")) {
                    cases += unmet.path("remedy").asString().equals(remedy)
                            ? unmet.path("cases").asInt()
                            : 0;
                }
            }
        }
        return cases;
    }

    @Test
    void ignoresAnOutdatedListing() {
        UUID store = UUID.randomUUID();
        String name = "Store " + store;
        city.publishListing(store, 2, name, 20_000, "medicine");
        eventually(() -> assertThat(outletNamed(name)).isNotNull());
        city.publishListing(store, 1, "Former " + store, 20_000);
        city.publishListing(store, 3, name + " and more", 20_000, "medicine", "parcels");

        eventually(() -> assertThat(outletNamed(name + " and more")).isNotNull());

        assertThat(outletNamed("Former " + store)).isNull();
    }

    @Test
    void aStoreThatAnOperatorAddedBeforeIsTheSameOutlet() {
        Map<String, Object> added = CityFixture.newOutlet("pharmacy", 25_000);
        UUID outlet = CityFixture.id(city.operator().post("/v1/outlets", added), "/outletId");
        UUID store = UUID.randomUUID();

        city.publishListing(store, 1, String.valueOf(added.get("name")), 25_010, "medicine");

        eventually(() -> assertThat(
                        api.get("/v1/outlets/" + outlet).json().path("storeId").asString(""))
                .isEqualTo(store.toString()));
    }

    /// The first outlet fails its survey, so the next opening gets a survey of its own.
    @Test
    void startsASurveyForEachOpeningOfAProject() {
        double there = 50_000;
        UUID project = city.need("pharmacy", there);
        UUID store = UUID.randomUUID();
        city.publishListing(store, 1, "Store " + store, there, "medicine");

        openProject(project, store);
        String first = surveyAbout(project, 1);
        city.answer(first, there, 30, false);
        clock.advance(Duration.ofDays(14));
        eventually(() ->
                assertThat(api.get("/v1/projects/" + project).text("/state")).isEqualTo("need"));
        openProject(project, store);

        assertThat(surveyAbout(project, 2)).isNotEqualTo(first);
    }

    private void openProject(UUID project, UUID store) {
        assertThat(city.operator()
                        .post("/v1/projects/" + project + "/steps", CityFixture.takeUp())
                        .text("/state"))
                .isEqualTo("project");
        clock.advance(Duration.ofSeconds(1));
        city.publishOrderReady(store);
        eventually(() -> {
            clock.advance(Duration.ofSeconds(5));
            assertThat(api.get("/v1/projects/" + project).text("/state")).isEqualTo("opened");
        });
        clock.advance(Duration.ofDays(30));
    }

    /// Waits until the project has `count` surveys, and returns the newest.
    private String surveyAbout(UUID project, int count) {
        List<String> surveys = new ArrayList<>();
        eventually(() -> {
            surveys.clear();
            for (JsonNode survey : city.operator().get("/v1/surveys").json().path("items")) {
                if (survey.path("projectId").asString("").equals(project.toString())) {
                    surveys.add(survey.path("surveyId").asString());
                }
            }
            assertThat(surveys).hasSize(count);
        });
        return surveys.getFirst();
    }

    private @Nullable JsonNode outletNamed(String name) {
        for (JsonNode outlet : api.get("/v1/outlets?limit=200").json().path("items")) {
            if (outlet.path("name").asString().equals(name)) {
                return outlet;
            }
        }
        return null;
    }

    @Test
    void twoResidentsCloseAnOutletAndTheCircleLosesItOnTheSameDay() {
        UUID outlet = city.outlet("bookshop", 100);
        city.circle("reading");
        int version = api.get("/v1/circles/reading").json().path("version").asInt();
        String sightings = "/v1/outlets/" + outlet + "/sightings";

        ApiResponse first = city.as(UUID.randomUUID()).post(sightings, Map.of("seen", "closed_for_good"));
        ApiResponse second = city.as(UUID.randomUUID()).post(sightings, Map.of("seen", "closed_for_good"));

        assertThat(first.text("/state")).isEqualTo("to_check");
        assertThat(second.text("/state")).isEqualTo("closed");
        eventually(() -> {
            clock.advance(Duration.ofSeconds(5));
            assertThat(api.get("/v1/circles/reading").json().path("version").asInt())
                    .isGreaterThan(version);
        });
        assertThat(api.get("/v1/circles/reading/table").body()).contains("bookshop,书店,Bookshop,quality,0");
        assertThat(api.get("/v1/circles/reading/table?version=" + version).body())
                .contains("bookshop,书店,Bookshop,quality,1");
        city.as(UUID.randomUUID())
                .post("/v1/surveys/" + city.surveyOf("reading") + "/answers", Map.of("satisfied", true));
        assertThat(answers("/v1/circles/reading")).isEqualTo(answers("/v1/circles/reading?version=" + version) + 1);
    }

    private int answers(String circle) {
        return api.get(circle).json().path("satisfaction").path("answers").asInt(0);
    }

    @Test
    void needsTwoResidentsToConfirmATemporaryClosure() {
        String outlet = "/v1/outlets/" + city.outlet("bookshop", 30_000);
        Map<String, Object> notice = Map.of("seen", "closed_for_now", "closedUntil", "2099-12-31");

        ApiResponse first = city.as(UUID.randomUUID()).post(outlet + "/sightings", notice);
        ApiResponse second = city.as(UUID.randomUUID()).post(outlet + "/sightings", notice);

        assertThat(first.json().has("closedUntil")).isFalse();
        assertThat(second.text("/closedUntil")).isEqualTo("2099-12-31");
    }

    @Test
    void findsACobblerByTheObjectToRepair() {
        Map<String, Object> cobbler = CityFixture.newOutlet("repair", 300);
        cobbler.put("skills", List.of("repair.shoes"));
        UUID outlet = CityFixture.id(city.operator().post("/v1/outlets", cobbler), "/outletId");

        ApiResponse found = api.get("/v1/outlets?lat=31.2304&lng=121.4737&object=%E9%9E%8B%E8%B7%9F");

        assertThat(found.body()).contains(outlet.toString());
    }
}
