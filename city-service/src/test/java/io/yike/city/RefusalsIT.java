package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests the service's error responses and their problem codes.
class RefusalsIT extends CityTestBase {

    private static final UUID UNKNOWN_ID = UUID.randomUUID();

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Test
    void aCityWithoutAMapGetsNoEstimateAndNoPointsOnStreets() {
        ApiClient operator = city.operator();

        assertThat(operator.get("/v1/population").json().has("map")).isFalse();
        assertThat(operator.post("/v1/population-estimates", Map.of("people", 100))
                        .code())
                .isEqualTo("homes_unknown");
        assertThat(operator.post("/v1/site-studies", Map.of("category", "bakery", "count", 1, "candidates", "streets"))
                        .code())
                .isEqualTo("no_space");

        city.importPopulation(100, 200);

        assertThat(operator.get("/v1/homes?category=bakery&bbox=121,31,122,32")
                        .json()
                        .path("homes")
                        .findValuesAsString("shape"))
                .containsExactly("cell", "cell");
    }

    @Test
    void returns404ForUnknownIds() {
        ApiClient operator = city.operator();
        ApiClient resident = city.as(UUID.randomUUID());

        for (ApiResponse answer : List.of(
                api.get("/v1/outlets/" + UNKNOWN_ID),
                operator.withHeader("If-Match", "\"1\"")
                        .put("/v1/outlets/" + UNKNOWN_ID, CityFixture.newOutlet("repair", 0)),
                resident.post("/v1/outlets/" + UNKNOWN_ID + "/sightings", Map.of("seen", "open")),
                operator.post("/v1/outlets/" + UNKNOWN_ID + "/splits", Map.of("sourceId", UNKNOWN_ID)),
                operator.get("/v1/outlet-imports/" + UNKNOWN_ID),
                operator.get("/v1/outlet-imports/" + UNKNOWN_ID + "/lines"),
                operator.post("/v1/outlet-imports/" + UNKNOWN_ID + "/lines/1/decision", Map.of("decision", "refuse")),
                operator.delete("/v1/spaces/" + UNKNOWN_ID),
                operator.get("/v1/site-studies/" + UNKNOWN_ID),
                api.get("/v1/projects/" + UNKNOWN_ID),
                operator.post("/v1/projects/" + UNKNOWN_ID + "/steps", CityFixture.takeUp()),
                resident.post("/v1/wishes/" + UNKNOWN_ID + "/votes"),
                operator.post("/v1/wishes/" + UNKNOWN_ID + "/merge", Map.of("into", UNKNOWN_ID)),
                resident.post("/v1/surveys/" + UNKNOWN_ID + "/answers", Map.of("satisfied", true)),
                api.get("/v1/circles/nowhere"),
                api.get("/v1/circles/nowhere/table"))) {
            assertThat(answer.status()).as(answer.body()).isEqualTo(404);
        }
    }

    @Test
    void refusesAnEditWithAStaleVersion() {
        UUID outlet = city.outlet("repair", 0);
        ApiClient late = city.operator().withHeader("If-Match", "\"77\"");

        assertThat(late.put("/v1/outlets/" + outlet, CityFixture.newOutlet("repair", 0))
                        .code())
                .isEqualTo("stale");
        assertThat(late.put("/v1/rulebook", api.get("/v1/rulebook").json().path("rules"))
                        .code())
                .isEqualTo("stale");
    }

    @Test
    void aCategoryThatTheRulebookDoesNotHaveIsRefused() {
        ApiClient operator = city.operator();
        ApiClient anyVersion = operator.withHeader("If-Match", "\"1\"");
        UUID outlet = city.outlet("repair", 0);
        Map<String, Object> space = new HashMap<>(CityFixture.newSpace(0));
        space.put("categories", List.of("castle"));

        for (ApiResponse answer : List.of(
                api.get("/v1/outlets?category=castle"),
                operator.post("/v1/outlets", CityFixture.newOutlet("castle", 0)),
                anyVersion.put("/v1/outlets/" + outlet, CityFixture.newOutlet("castle", 0)),
                operator.get("/v1/gaps?category=castle"),
                operator.get("/v1/coverage-history?category=castle"),
                operator.post("/v1/spaces", space),
                operator.post("/v1/site-studies", Map.of("category", "castle", "count", 1)),
                operator.post("/v1/projects", CityFixture.newNeed("castle", 0)),
                city.as(UUID.randomUUID()).post("/v1/wishes", CityFixture.newWish("castle", 0)))) {
            assertThat(answer.code()).as(answer.body()).isEqualTo("category_unknown");
        }
    }

    @Test
    void namesTheUnknownReferenceInTheProblemCode() {
        ApiClient operator = city.operator();
        UUID need = city.need("repair", 0);
        Map<String, Object> takeUp = new HashMap<>(CityFixture.takeUp());
        takeUp.put("spaceId", UNKNOWN_ID);
        UUID wish = city.wish(UUID.randomUUID(), "repair", 0);

        assertThat(operator.post("/v1/projects/" + need + "/steps", takeUp).code())
                .isEqualTo("space_unknown");
        assertThat(operator.post("/v1/wishes/" + wish + "/merge", Map.of("into", UNKNOWN_ID))
                        .code())
                .isEqualTo("wish_unknown");
        Map<String, Object> studied = new HashMap<>(CityFixture.newNeed("repair", 0));
        studied.put("studyId", UNKNOWN_ID);
        assertThat(operator.post("/v1/projects", studied).code()).isEqualTo("study_unknown");
        assertThat(operator.post("/v1/surveys", Map.of("question", "Good?", "projectId", UNKNOWN_ID))
                        .code())
                .isEqualTo("project_unknown");
        assertThat(operator.post("/v1/surveys", Map.of("question", "Good?", "circleId", "nowhere"))
                        .code())
                .isEqualTo("circle_unknown");
    }

    @Test
    void anAgentNeedsTheResidentsMandate() {
        ApiClient agent = api.as(new Caller("desk", "desk", Set.of(Role.AGENT), Set.of()));
        UUID resident = UUID.randomUUID();
        UUID wish = city.wish(UUID.randomUUID(), "repair", 0);
        String vote = "/v1/wishes/" + wish + "/votes";

        assertThat(agent.post(vote).code()).isEqualTo("resident_required");
        assertThat(agent.get("/v1/surveys").code()).isEqualTo("resident_required");
        assertThat(agent.post(vote + "?residentId=" + resident).code()).isEqualTo("resident_unknown");
        giveMandate("desk", resident);
        assertThat(agent.post(vote + "?residentId=" + resident).text("/votes")).isEqualTo("2");
    }

    @Test
    void refusesAResidentTokenWithoutAResidentId() {
        ApiClient withoutId = api.as(Tokens.caller(Role.RESIDENT));
        UUID wish = city.wish(UUID.randomUUID(), "repair", 0);
        UUID survey = city.survey(city.need("repair", 0));
        UUID outlet = city.outlet("repair", 0);

        for (ApiResponse answer : List.of(
                withoutId.post("/v1/wishes/" + wish + "/votes"),
                withoutId.post("/v1/surveys/" + survey + "/answers", Map.of("satisfied", true)),
                withoutId.post("/v1/outlets/" + outlet + "/sightings", Map.of("seen", "open")))) {
            assertThat(answer.code()).as(answer.body()).isEqualTo("resident_required");
        }
    }

    @Test
    void aProjectIsCorrectedOrWithdrawnOnlyWhileItRuns() {
        ApiClient operator = city.operator();
        String steps = "/v1/projects/" + city.need("repair", 0) + "/steps";
        LocalDate soon = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(30);
        Map<String, Object> correction = Map.of("step", "correct", "owner", "Trade office", "dueOn", soon.plusDays(1));

        assertThat(operator.post(steps, correction).code()).isEqualTo("step_not_possible");
        assertThat(operator.post(steps, Map.of("step", "take_up", "owner", "Ofice", "dueOn", soon.minusYears(1)))
                        .status())
                .isEqualTo(400);
        operator.post(steps, Map.of("step", "take_up", "owner", "Ofice", "dueOn", soon));
        ApiResponse corrected = operator.post(steps, correction);
        ApiResponse withdrawn = operator.post(steps, Map.of("step", "withdraw", "reason", "No premises"));

        assertThat(List.of(corrected.text("/state"), corrected.text("/owner"), corrected.text("/dueOn")))
                .containsExactly("project", "Trade office", soon.plusDays(1).toString());
        assertThat(withdrawn.text("/state")).isEqualTo("answered");
        assertThat(operator.post(steps, correction).code()).isEqualTo("step_not_possible");
    }

    @Test
    void refusesChangesToEndedProjectsWishesAndSurveys() {
        ApiClient operator = city.operator();
        UUID need = city.need("repair", 0);
        Map<String, Object> refusal = Map.of("step", "refuse", "reason", "There are three around the corner");
        UUID wish = city.wish(UUID.randomUUID(), "repair", 0);
        UUID other = city.wish(UUID.randomUUID(), "repair", 0);
        city.circle("over");
        UUID survey = city.surveyOf("over");

        assertThat(operator.post("/v1/projects/" + need + "/steps", refusal).text("/state"))
                .isEqualTo("answered");
        assertThat(operator.post("/v1/projects/" + need + "/steps", refusal).code())
                .isEqualTo("step_not_possible");
        operator.post("/v1/wishes/" + wish + "/merge", Map.of("into", other));
        assertThat(operator.post("/v1/wishes/" + wish + "/merge", Map.of("into", other))
                        .code())
                .isEqualTo("wish_closed");
        clock.advance(Duration.ofDays(15));
        assertThat(city.as(UUID.randomUUID())
                        .post("/v1/surveys/" + survey + "/answers", Map.of("satisfied", true))
                        .code())
                .isEqualTo("survey_over");
    }

    @Test
    void refusesAnInconsistentRulebook() {
        String rules = api.get("/v1/rulebook").json().path("rules").toString();

        ApiResponse refused = city.operator()
                .withHeader("If-Match", api.get("/v1/rulebook").header("ETag"))
                .put("/v1/rulebook", rules.replace("\"basicAtLeast\":15", "\"basicAtLeast\":99"));

        assertThat(refused.code()).isEqualTo("rules_invalid");
    }

    @Test
    void aRequestThatIsStillRunningIsNotDoneTwice() {
        String key = UUID.randomUUID().toString();
        Caller operator = Tokens.operator();
        Caller resident = CityFixture.resident(UUID.randomUUID());
        ApiClient office = api.as(operator).withHeader("Idempotency-Key", key);
        Map<String, Supplier<ApiResponse>> calls = new HashMap<>(Map.of(
                "addOutlet", () -> office.post("/v1/outlets", CityFixture.newOutlet("repair", 0)),
                "splitOutlet",
                        () -> office.post("/v1/outlets/" + UNKNOWN_ID + "/splits", Map.of("sourceId", UNKNOWN_ID)),
                "importOutlets", () -> office.post("/v1/outlet-imports?datum=gcj02", "网点名称\n甲\n", "text/csv"),
                "importPopulation",
                        () -> office.post(
                                "/v1/population-imports?datum=wgs84", "lat,lng,people\n31,121,1\n", "text/csv"),
                "importSpaces",
                        () -> office.post("/v1/space-imports?datum=gcj02", "名称,经度,纬度\nKiosk,121,31\n", "text/csv"),
                "addSpace", () -> office.post("/v1/spaces", CityFixture.newSpace(0)),
                "studySites", () -> office.post("/v1/site-studies", Map.of("category", "repair", "count", 1)),
                "addNeed", () -> office.post("/v1/projects", CityFixture.newNeed("repair", 0)),
                "addSurvey", () -> office.post("/v1/surveys", Map.of("question", "Good?")),
                "makeWish",
                        () -> api.as(resident)
                                .withHeader("Idempotency-Key", key)
                                .post("/v1/wishes", CityFixture.newWish("repair", 0))));
        calls.put(
                "importAddresses",
                () -> office.post("/v1/address-imports?datum=gcj02", "小区,经度,纬度\n甲,121,31\n", "text/csv"));
        calls.put("estimatePopulation", () -> office.post("/v1/population-estimates", Map.of("people", 100)));

        transactions.executeWithoutResult(_ -> calls.forEach((operation, call) -> {
            Caller caller = operation.equals("makeWish") ? resident : operator;
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:scope, 0))")
                    .param("scope", String.join("\n", "idempotency", caller.keyScope(), operation, key))
                    .query((_, _) -> operation)
                    .single();

            assertThat(call.get().code()).as(operation).isEqualTo("idempotency_key_in_progress");
        }));
    }

    @Test
    void refusesAnUnknownCoordinateSystem() {
        String file = "name,lat,lng,crs\nKiosk,31.2,121.4,EPSG:4301\n";

        assertThat(city.operator()
                        .post("/v1/space-imports?datum=wgs84", file, "text/csv")
                        .text("/fields/0/code"))
                .isEqualTo("grid_unknown");
    }

    @Test
    void refusesUnreadableOversizedAndEmptyImportFiles() {
        ApiClient operator = city.operator();
        for (String path :
                List.of("/v1/outlet-imports", "/v1/population-imports", "/v1/space-imports", "/v1/address-imports")) {
            assertThat(operator.post(path, "no table at all", "text/csv").code())
                    .isEqualTo("malformed_request");
            assertThat(operator.post(path, "x", "application/pdf").status()).isEqualTo(415);
            assertThat(operator.post(path, new byte[34_000_000], "text/csv").status())
                    .isEqualTo(413);
        }
        for (String tooMany : List.of("31,121,3e9\n", "31,121,1e30\n", "31,121,1500000000\n31,122,1500000000\n")) {
            assertThat(operator.post("/v1/population-imports?datum=wgs84", "lat,lng,people\n" + tooMany, "text/csv")
                            .code())
                    .isEqualTo("validation_failed");
        }
        assertThat(operator.post("/v1/population-imports?datum=wgs84", "lat,lng,people\n,,\n1,,5\n", "text/csv")
                        .code())
                .isEqualTo("nothing_imported");
        assertThat(operator.post("/v1/space-imports?datum=gcj02", "名称,经度,纬度\nKiosk,,\n", "text/csv")
                        .code())
                .isEqualTo("nothing_imported");
        assertThat(operator.post("/v1/outlet-imports?datum=gcj02", "网点名称,业态,详细地址\n", "text/csv")
                        .code())
                .isEqualTo("nothing_imported");
    }

    @Test
    void importsARegisterIdempotentlyAndDecidesEachLineOnce() {
        ApiClient operator = city.operator();
        String register = """
                网点名称,业态,详细地址,纬度,经度
                柳巷大药房,药店,柳巷 48 号,31.2512,121.4512
                没有地方的药店,药店,柳巷 50 号,,
                """;

        ApiResponse first = operator.post("/v1/outlet-imports?datum=wgs84", register, "text/csv");
        ApiResponse again = operator.post("/v1/outlet-imports?datum=wgs84", register, "text/csv");

        assertThat(first.text("/added")).as(first.body()).isEqualTo("1");
        assertThat(first.text("/review")).isEqualTo("1");
        assertThat(again.text("/added")).isEqualTo("0");
        assertThat(again.text("/unchanged")).isEqualTo("1");
        String lines = "/v1/outlet-imports/" + first.text("/importId") + "/lines";
        ApiResponse review = operator.get(lines + "?verdict=review");
        String decision = lines + "/" + review.text("/items/0/line") + "/decision";
        assertThat(operator.post(decision, Map.of("decision", "same_as", "outletId", UNKNOWN_ID))
                        .code())
                .isEqualTo("outlet_unknown");
        assertThat(operator.post(decision, Map.of("decision", "new_outlet", "point", CityFixture.point(30_000)))
                        .text("/verdict"))
                .isEqualTo("taken");
        assertThat(operator.post(decision, Map.of("decision", "refuse")).code()).isEqualTo("line_decided");
    }
}
