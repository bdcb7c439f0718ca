package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.recycling.collecting.PlanRoutes;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// The operator's view of a day. Each test has a material and crews of its own.
class CollectionDayIT extends RecyclingTestBase {

    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    private final String code = "day_" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());

    @Autowired
    private PlanRoutes planRoutes;

    @BeforeEach
    void startADay() {
        nextMorning();
        retireCrews();
        putMaterial(Map.of());
    }

    @AfterEach
    void leaveNoWork() {
        putMaterial(Map.of());
        retireCrews();
        jdbc.sql("""
                UPDATE recycling_point SET retired_at = :now
                WHERE point_id IN (SELECT point_id FROM recycling_bin WHERE material_code = :code)
                """).param("now", Row.utc(city.now())).param("code", code).update();
    }

    @Test
    void saysThatBinsHaveNoCrewAndThenThatTheyHaveNoSchedule() {
        addPoints(3);
        assertThat(issues(today(_ -> true))).isEqualTo(Map.of("no_crew", 3));

        crew("17:00");
        assertThat(issues(today(_ -> true))).isEqualTo(Map.of("no_schedule", 3));

        putMaterial(Map.of("schedule", Map.of("everyWeeks", 4)));
        assertThat(issues(today(_ -> true))).isEmpty();
    }

    @Test
    void aCrewWorksThroughItsLoadsAndTheDayFollows() {
        addPoints(5);
        UUID crewId = crew("17:00");
        ApiClient crew = city.crew(crewId);
        putMaterial(Map.of("schedule", Map.of("timesAWeek", 7)));

        JsonNode planned = today(day -> day.path("onRoute").asInt() > 0 && open(day) == 5);
        assertThat(planned.path("unplanned").asInt()).isZero();
        assertThat(planned.path("laterToday").asInt()).isGreaterThanOrEqualTo(3);
        assertThat(planned.has("lastVisitAt")).isTrue();
        assertThat(bins())
                .hasSize(5)
                .allMatch(bin -> bin.path("crewId").asString().equals(crewId.toString()));

        for (int emptied = 0; emptied < 5; ) {
            plan();
            JsonNode stop = route(crewId).path(0);
            if (stop.isMissingNode()) {
                assertThat(crew.post("/v1/crews/" + crewId + "/unload", Map.of())
                                .status())
                        .isEqualTo(200);
            } else {
                String path = "/v1/stops/" + stop.path("stopId").asString();
                crew.post(path + "/arrive");
                assertThat(crew.post(path + "/finish", RecyclingFixture.collected(40_000))
                                .status())
                        .isEqualTo(200);
                emptied++;
            }
        }

        assertThat(today(day -> open(day) == 0).path("emptied").asInt()).isEqualTo(5);
        JsonNode day = city.operator().get("/v1/collection-day").json();
        assertThat(day.path("emptiedGrams").asLong()).isEqualTo(200_000);
        assertThat(day.at("/nextDays/0/bins").asInt()).isGreaterThanOrEqualTo(5);
    }

    @Test
    void onlyTheExcessIsUnplannedAndItIsOverdueTheNextDay() {
        addPoints(40);
        city.newCrew(crewFields("09:00", "12:00"));
        putMaterial(Map.of("schedule", Map.of("timesAWeek", 7)));

        JsonNode day = today(each -> open(each) == 40 && each.path("unplanned").asInt() > 0);
        int unplanned = day.path("unplanned").asInt();
        assertThat(day.path("laterToday").asInt()).isPositive();
        assertThat(issues(day)).isEqualTo(Map.of("will_not_fit", unplanned));
        assertThat(city.operator()
                        .get("/v1/collection-day")
                        .json()
                        .at("/nextDays/0/beyondCapacity")
                        .asInt())
                .isBetween(unplanned - 4, unplanned + 4);

        nextMorning();

        assertThat(issues(today(each -> issues(each).containsKey("overdue")))).containsKey("will_not_fit");
        assertThat(bins()).allMatch(bin -> bin.has("lateSince"));
    }

    @Test
    void plansADayOfSixHundredStops() {
        jdbc.sql("""
                WITH point AS (
                    INSERT INTO recycling_point (point_id, name, latitude, longitude, registered_at)
                    SELECT gen_random_uuid(), 'Gate', 31.23 + 0.0002 * (n * 37 % 199), 121.45 + 0.0003 * (n * 101 % 211), :now
                    FROM generate_series(1, 600) AS n
                    RETURNING point_id)
                INSERT INTO recycling_bin (bin_id, point_id, material, material_code, volume_litres)
                SELECT gen_random_uuid(), point_id, 'other', :code, 2500 FROM point
                """).param("now", Row.utc(city.now())).param("code", code).update();
        Map<String, Object> truck = crewFields("09:00", "18:00");
        truck.put("maxLitres", 40_000);
        for (int crew = 0; crew < 16; crew++) {
            city.newCrew(truck);
        }
        putMaterial(Map.of("schedule", Map.of("timesAWeek", 7)));

        JsonNode day = today(each -> open(each) == 600 && bins().stream().allMatch(bin -> bin.has("visitAt")));

        assertThat(day.path("unplanned").asInt()).isZero();
        assertThat(bins().stream().filter(bin -> bin.path("state").asString().equals("on_route")))
                .hasSizeBetween(16, 16 * 22);
    }

    @Test
    void namesACrewThatHasNotStartedAsTheCause() {
        addPoints(2);
        UUID crewId = city.newCrew(crewFields("07:00", "17:00"));
        putMaterial(Map.of("schedule", Map.of("timesAWeek", 7)));

        JsonNode day = today(each -> each.path("unplanned").asInt() == 2);
        assertThat(issues(day)).isEqualTo(Map.of("crews_not_started", 2));
        assertThat(day.at("/issues/0/crews").asInt()).isEqualTo(1);

        city.crew(crewId).post("/v1/crews/" + crewId + "/shift/start");

        assertThat(issues(today(each -> each.path("unplanned").asInt() == 0))).isEmpty();
    }

    @Test
    void aRequestedBinThatNoCrewCanReachNeedsAttentionAtOnce() {
        JsonNode point = addPoints(1);
        city.newCrew(crewFields("05:00", "08:00"));

        city.operator().post("/v1/bins/" + point.at("/bins/0/binId").asString() + "/send-crew");

        assertThat(issues(today(day -> day.path("unplanned").asInt() == 1))).containsEntry("urgent_unplanned", 1);
    }

    @Test
    void twoJobsAtOnePointNeedTheTimePerStopOnce() {
        String other = code + "_b";
        city.operator().put("/v1/materials/" + other, Map.of("material", "other", "name", other, "gramsPerLitre", 50));
        JsonNode point = addPoint(0, List.of(bin(code), bin(other)));
        Map<String, Object> both = crewFields("07:00", "17:00");
        both.put("materialCodes", List.of(code, other));
        point.path("bins")
                .forEach(bin ->
                        city.operator().post("/v1/bins/" + bin.path("binId").asString() + "/send-crew"));
        today(day -> open(day) == 1);
        UUID crewId = city.startedCrew(both);

        JsonNode stops =
                Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> route(crewId), all -> all.size() == 2);

        assertThat(Duration.between(
                        OffsetDateTime.parse(stops.at("/0/plannedAt").asString()),
                        OffsetDateTime.parse(stops.at("/1/plannedAt").asString())))
                .isBetween(Duration.ofSeconds(110), Duration.ofSeconds(150));
    }

    private void nextMorning() {
        clock.advance(Duration.between(
                city.now(),
                LocalDate.ofInstant(city.now(), SHANGHAI)
                        .plusDays(1)
                        .atTime(9, 0)
                        .atZone(SHANGHAI)
                        .toInstant()));
    }

    private void retireCrews() {
        jdbc.sql("UPDATE crew SET retired_at = :now WHERE retired_at IS NULL")
                .param("now", Row.utc(city.now()))
                .update();
    }

    private void putMaterial(Map<String, Object> more) {
        Map<String, Object> body = new HashMap<>(Map.of("material", "other", "name", code, "gramsPerLitre", 50));
        body.putAll(more);
        assertThat(city.operator().put("/v1/materials/" + code, body).status()).isEqualTo(200);
    }

    private static Map<String, Object> bin(String materialCode) {
        return Map.of("materialCode", materialCode, "volumeLitres", 1000);
    }

    /// Returns the last point.
    private JsonNode addPoints(int points) {
        for (int point = 1; point < points; point++) {
            addPoint(point, List.of(bin(code)));
        }
        return addPoint(0, List.of(bin(code)));
    }

    private JsonNode addPoint(int number, List<Map<String, Object>> bins) {
        var place = Map.of("lat", 31.25 + 0.001 * (number % 7), "lng", 121.48 + 0.0002 * number);
        var created = city.operator()
                .post(
                        "/v1/recycling-points",
                        Map.of("name", "Gate", "place", place, "streams", List.of(), "bins", bins));
        assertThat(created.status()).isEqualTo(201);
        return created.json();
    }

    /// A vehicle with room for two bins.
    private Map<String, Object> crewFields(String from, String until) {
        return new HashMap<>(Map.of(
                "materials",
                List.of("other"),
                "materialCodes",
                List.of(code),
                "skills",
                List.of(),
                "maxLitres",
                2000,
                "shiftStart",
                from,
                "shiftEnd",
                until));
    }

    private UUID crew(String until) {
        return city.startedCrew(crewFields("07:00", until));
    }

    private void plan() {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(planRoutes::plan, PlanRoutes.Answer.Planned.class::isInstance);
    }

    private JsonNode route(UUID crewId) {
        return city.crew(crewId).get("/v1/crews/" + crewId + "/route").json().path("stops");
    }

    /// Waits until the material's day meets the condition.
    private JsonNode today(Predicate<JsonNode> condition) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(40))
                .until(
                        () -> own(city.operator()
                                        .get("/v1/collection-day")
                                        .json()
                                        .path("materials"))
                                .getFirst(),
                        condition);
    }

    private List<JsonNode> bins() {
        return own(city.operator().get("/v1/collection-day/bins").json().path("items"));
    }

    private List<JsonNode> own(JsonNode items) {
        return items.valueStream()
                .filter(item -> item.path("materialCode").asString().equals(code))
                .toList();
    }

    private static int open(JsonNode day) {
        return day.path("onRoute").asInt()
                + day.path("laterToday").asInt()
                + day.path("unplanned").asInt();
    }

    private static Map<String, Integer> issues(JsonNode day) {
        Map<String, Integer> bins = new HashMap<>();
        day.path("issues")
                .forEach(issue -> bins.put(
                        issue.path("reason").asString(), issue.path("bins").asInt()));
        return bins;
    }
}
