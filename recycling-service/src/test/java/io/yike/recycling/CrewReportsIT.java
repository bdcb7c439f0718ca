package io.yike.recycling;

import static io.yike.recycling.CrewVisits.ok;
import static io.yike.recycling.CrewVisits.with;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// A bin that was not emptied stays due, and what its crew reports reaches an operator.
class CrewReportsIT extends WithBins {

    private static final List<String> OUTCOMES = List.of("collected", "partly", "refused", "no_access");
    private static final List<String> PROBLEMS =
            List.of("access_blocked", "wrong_waste", "damaged", "vehicle_full", "hazardous");

    private JsonNode day() {
        createJobs.run();
        return city.operator().get("/v1/collection-day").json();
    }

    private List<JsonNode> problems(UUID pointId) {
        return day().path("problems")
                .valueStream()
                .filter(each -> each.path("pointId").asString().equals(pointId.toString()))
                .toList();
    }

    private Map<String, JsonNode> dueByPoint() {
        createJobs.run();
        return city.operator()
                .get("/v1/collection-day/bins")
                .json()
                .path("items")
                .valueStream()
                .filter(bin -> bin.path("materialCode").asString().equals(code))
                .collect(Collectors.toMap(bin -> bin.path("pointId").asString(), bin -> bin));
    }

    private UUID duePoint(int east) {
        return point(east, with(bin(1000), "schedule", Map.of("weekdays", List.of("mon"))));
    }

    private static Map<String, Object> report(String outcome, String problem) {
        Map<String, Object> report = with(RecyclingFixture.failed(outcome), "problem", problem);
        return Set.of("collected", "partly").contains(outcome) ? with(report, "weightGrams", 50_000) : report;
    }

    @ParameterizedTest
    @ValueSource(strings = {"refused", "no_access"})
    void aBlockedBinIsTriedAgainAndThenWaitsForTheNextDay(String outcome) {
        UUID crewId = crew(Map.of());
        UUID point = duePoint(0);
        startShift(crewId);
        visit(crewId, route(crewId).path(0), report(outcome, "access_blocked"));

        assertThat(dueByPoint())
                .hasEntrySatisfying(
                        point.toString(),
                        bin -> assertThat(bin.path("failure").asString()).isEqualTo("the gate is shut"));
        goTo(monday, 9);
        visit(crewId, route(crewId).path(0), report(outcome, "access_blocked"));
        goTo(monday, 13);
        assertThat(route(crewId)).isEmpty();
        assertThat(problems(point))
                .singleElement()
                .satisfies(problem -> assertThat(problem.path("photoIds")).hasSize(1));

        goTo(monday.plusDays(1), 7);
        startShift(crewId);
        emptyNext(crewId);
        assertThat(problems(point)).isEmpty();
    }

    @Test
    void closingAReportLeavesAnotherAboutTheSameBinOpen() {
        UUID crewId = crew(Map.of());
        UUID point = duePoint(0);
        startShift(crewId);
        visit(crewId, route(crewId).path(0), with(report("refused", "other"), "reason", "Syringes in the bin"));
        goTo(monday, 9);
        String later = visit(crewId, route(crewId).path(0), with(report("collected", "other"), "reason", "Graffiti"));

        ok(city.operator().post(later + "/close-problem"));

        assertThat(problems(point)).singleElement().satisfies(problem -> {
            assertThat(problem.path("reason").asString()).isEqualTo("Syringes in the bin");
            assertThat(problem.path("materialCode").asString()).isNotEmpty();
        });
    }

    @Test
    void damageOutlastsTheEmptyingUntilAnOperatorClosesIt() {
        UUID crewId = crew(Map.of());
        UUID point = duePoint(0);
        startShift(crewId);
        visit(crewId, route(crewId).path(0), report("refused", "damaged"));
        goTo(monday, 9);
        String stop = visit(crewId, route(crewId).path(0), report("collected", "damaged"));

        assertThat(openJobs(point)).isEmpty();
        assertThat(problems(point)).hasSize(1);
        ok(city.operator().post(stop + "/close-problem"));
        ok(city.operator().post(stop + "/close-problem"));
        assertThat(problems(point)).isEmpty();
        String unknown = "/v1/stops/" + UUID.randomUUID() + "/close-problem";
        assertThat(city.operator().post(unknown).status()).isEqualTo(404);
    }

    @Test
    void aBreakdownIsShownWithItsLoadUntilTheCrewResumes() {
        UUID crewId = crew(Map.of());
        duePoint(0);
        startShift(crewId);
        emptyNext(crewId);

        ok(city.crew(crewId).post("/v1/crews/" + crewId + "/shift/suspend", Map.of("reason", "Flat tyre")));
        assertThat(day().at("/crewsOffRoad/0/reason").asString()).isEqualTo("Flat tyre");
        assertThat(day().at("/crewsOffRoad/0/loadedGrams").asInt()).isEqualTo(50_000);

        ok(city.crew(crewId).post("/v1/crews/" + crewId + "/shift/resume"));
        assertThat(day().path("crewsOffRoad")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyDueBinIsEmptiedOrPlannedOrShownWithItsReason(int seed) {
        var random = new Random(seed);
        List<UUID> crews = List.of(crew(Map.of()), crew(Map.of()));
        List<String> points = IntStream.range(0, 8)
                .mapToObj(east -> duePoint(east).toString())
                .toList();
        Set<String> emptied = new HashSet<>();
        goTo(monday, 7);
        crews.forEach(this::startShift);

        for (int step = 0; step < 16; step++) {
            city.pass(Duration.ofMinutes(random.nextInt(5, 45)));
            UUID crewId = crews.get(random.nextInt(crews.size()));
            switch (random.nextInt(8)) {
                case 0 ->
                    ok(city.crew(crewId).post("/v1/crews/" + crewId + "/shift/suspend", Map.of("reason", "Flat tyre")));
                case 1 -> editCrew(crewId, random);
                default -> reportNextStop(crewId, random, emptied);
            }
            route(crewId);
            Map<String, JsonNode> due = dueByPoint();
            assertThat(due).as("step %d", step).containsOnlyKeys(points);
            due.forEach((point, bin) -> {
                assertThat(bin.path("state").asString().equals("emptied"))
                        .as("%s", bin)
                        .isEqualTo(emptied.contains(point));
                assertThat(bin.has("visitAt") || bin.has("unplanned") || (bin.has("retryAt") && bin.has("failure")))
                        .as("%s", bin)
                        .isTrue();
            });
        }
    }

    private void editCrew(UUID crewId, Random random) {
        Map<String, Object> crew = city.crewBody(Map.of(
                "materials",
                List.of("organic"),
                "skills",
                List.of(),
                "weekdays",
                random.nextBoolean() ? List.of("mon", "sat") : List.of("mon", "tue", "wed", "thu", "fri"),
                "shiftEnd",
                random.nextBoolean() ? "11:00" : "17:00"));
        String path = "/v1/crews/" + crewId;
        ok(city.operator()
                .withHeader("If-Match", city.operator().get(path).header("ETag"))
                .put(path, crew));
    }

    /// Reports the crew's next stop in any way, and sometimes corrects that.
    private void reportNextStop(UUID crewId, Random random, Set<String> emptied) {
        ok(city.crew(crewId).post("/v1/crews/" + crewId + "/shift/resume"));
        JsonNode stop = route(crewId).path(0);
        if (stop.isMissingNode()) {
            return;
        }
        String point = stop.path("pointId").asString();
        String outcome = OUTCOMES.get(random.nextInt(OUTCOMES.size()));
        String problem = PROBLEMS.get(random.nextInt(PROBLEMS.size()));
        String path = visit(crewId, stop, report(outcome, problem));
        if (random.nextInt(3) == 0) {
            outcome = OUTCOMES.get(random.nextInt(OUTCOMES.size()));
            ok(city.crew(crewId)
                    .post(path + "/corrections", with(CrewVisits.correction(outcome), "weightGrams", 40_000)));
        }
        if (outcome.equals("collected")) {
            emptied.add(point);
        }
        if (Set.of("wrong_waste", "damaged", "hazardous").contains(problem)) {
            assertThat(problems(UUID.fromString(point)).stream()
                            .map(each -> each.path("problem").asString()))
                    .contains(problem);
        }
    }
}
