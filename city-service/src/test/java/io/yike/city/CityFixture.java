package io.yike.city;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Creates test data through the service's public API and events.
record CityFixture(ApiClient api, EventSender sender, MutableClock clock) {

    static final double LAT = 31.2304;
    static final double LNG = 121.4737;

    ApiClient operator() {
        return api.as(Tokens.operator());
    }

    static Caller resident(UUID residentId) {
        return Tokens.caller(Role.RESIDENT, "resident:" + residentId);
    }

    static Caller courier() {
        return Tokens.caller(Role.COURIER, "courier:" + UUID.randomUUID());
    }

    ApiClient as(UUID residentId) {
        return api.as(resident(residentId));
    }

    static Map<String, Object> point(double metresNorth) {
        return Map.of("lat", LAT + metresNorth / 111_195, "lng", LNG);
    }

    static Map<String, Object> newOutlet(String category, double metresNorth) {
        return new HashMap<>(Map.of(
                "name", "Outlet " + UUID.randomUUID(), "point", point(metresNorth), "categories", List.of(category)));
    }

    UUID outlet(String category, double metresNorth) {
        return id(operator().post("/v1/outlets", newOutlet(category, metresNorth)), "/outletId");
    }

    /// Imports a population in two places, 200 m and 3,000 m north of the centre.
    void importPopulation(int near, int far) {
        String table = String.format(
                Locale.ROOT,
                "lat,lng,people\n%f,%f,%d\n%f,%f,%d\n",
                LAT + 200 / 111_195.0,
                LNG,
                near,
                LAT + 3_000 / 111_195.0,
                LNG,
                far);
        assertThat(operator()
                        .post("/v1/population-imports?datum=wgs84", table, "text/csv")
                        .status())
                .isEqualTo(201);
    }

    UUID space(double metresNorth) {
        return id(operator().post("/v1/spaces", newSpace(metresNorth)), "/spaceId");
    }

    static Map<String, Object> newSpace(double metresNorth) {
        return Map.of("name", "Kiosk " + metresNorth, "point", point(metresNorth));
    }

    UUID need(String category, double metresNorth) {
        return id(operator().post("/v1/projects", newNeed(category, metresNorth)), "/projectId");
    }

    static Map<String, Object> newNeed(String category, double metresNorth) {
        return Map.of("category", category, "title", "A " + category, "point", point(metresNorth));
    }

    static Map<String, Object> takeUp() {
        return Map.of("step", "take_up", "owner", "Trade office", "dueOn", "2099-03-31");
    }

    UUID wish(UUID residentId, String category, double metresNorth) {
        return id(as(residentId).post("/v1/wishes", newWish(category, metresNorth)), "/wishId");
    }

    static Map<String, Object> newWish(String category, double metresNorth) {
        return Map.of("category", category, "text", "Please", "point", point(metresNorth), "separate", true);
    }

    UUID survey(UUID projectId) {
        return id(
                operator().post("/v1/surveys", Map.of("question", "Is it good?", "projectId", projectId)), "/surveyId");
    }

    /// Starts a survey about a circle, which every resident may answer.
    UUID surveyOf(String circleId) {
        return id(operator().post("/v1/surveys", Map.of("question", "Is it good?", "circleId", circleId)), "/surveyId");
    }

    /// Submits `count` answers from sampled residents who live at the given place.
    void answer(String survey, double metresNorth, int count, boolean isSatisfied) {
        String there = String.format(Locale.ROOT, "?lat=%f&lng=%f", LAT + metresNorth / 111_195, LNG);
        var sampled = Stream.generate(UUID::randomUUID)
                .limit(200L * count)
                .map(this::as)
                .filter(resident -> resident.get("/v1/surveys" + there).body().contains(survey))
                .limit(count)
                .toList();
        assertThat(sampled).hasSize(count);
        sampled.forEach(resident -> assertThat(
                        resident.post("/v1/surveys/" + survey + "/answers" + there, Map.of("satisfied", isSatisfied))
                                .status())
                .isEqualTo(200));
    }

    void circle(String circleId) {
        assertThat(operator().put("/v1/circles/" + circleId, newCircle()).status())
                .isEqualTo(200);
    }

    static Map<String, Object> newCircle() {
        return Map.of("name", Map.of("zh", "北门", "en", "North Gate"), "point", point(0), "minutes", 15);
    }

    /// Publishes a store's listing.
    void publishListing(UUID storeId, long sequence, String name, double metresNorth, String... capabilities) {
        publishListing(storeId, sequence, name, metresNorth, true, capabilities);
    }

    void publishListing(
            UUID storeId, long sequence, String name, double metresNorth, boolean isThere, String... capabilities) {
        publishListing(storeId, sequence, listing(storeId, name, metresNorth, isThere, capabilities));
    }

    void publishListing(UUID storeId, long sequence, Map<String, Object> listing) {
        sender.send("/store-service", "store.listed.v1", storeId, sequence, listing);
    }

    Map<String, Object> listing(
            UUID storeId, String name, double metresNorth, boolean isThere, String... capabilities) {
        return Map.of(
                "storeId",
                storeId,
                "name",
                name,
                "secondName",
                "柳巷小店",
                "address",
                "Willow Lane 48",
                "secondAddress",
                "柳巷48号",
                "point",
                point(metresNorth),
                "hours",
                List.of(Map.of("day", 1, "opensMinute", 480, "closesMinute", 1320)),
                "capabilities",
                List.of(capabilities),
                "chain",
                false,
                "state",
                isThere ? "there" : "gone");
    }

    /// Imports an outlet from a register, and publishes a store's listing that is merged into it.
    UUID mergedOutlet(UUID storeId, String name, double metresNorth) {
        String register = String.format(
                Locale.ROOT,
                "网点名称,业态,详细地址,纬度,经度,经营面积,是否连锁\n%s,药店,Willow Lane 48,%f,%f,约120㎡,是\n",
                name,
                LAT + metresNorth / 111_195,
                LNG);
        assertThat(operator()
                        .post("/v1/outlet-imports?datum=wgs84", register, "text/csv")
                        .text("/added"))
                .isEqualTo("1");
        publishListing(storeId, 1, name, metresNorth, "medicine");
        eventually(() -> assertThat(outletOf(storeId)).isNotNull());
        return UUID.fromString(
                Objects.requireNonNull(outletOf(storeId)).path("outletId").asString());
    }

    /// Edits the rulebook so that listings with these types or capabilities belong to the category.
    void provide(String category, String... providers) {
        ApiResponse rulebook = api.get("/v1/rulebook");
        JsonNode rules = rulebook.json().path("rules");
        for (JsonNode one : rules.path("categories")) {
            if (one.path("code").asString().equals(category)) {
                ArrayNode provided = ((ObjectNode) one).putArray("providedBy");
                List.of(providers).forEach(provided::add);
            }
        }
        assertThat(operator()
                        .withHeader("If-Match", rulebook.header("ETag"))
                        .put("/v1/rulebook", rules)
                        .status())
                .isEqualTo(200);
    }

    @Nullable JsonNode outletOf(UUID storeId) {
        for (JsonNode outlet : api.get("/v1/outlets?limit=200").json().path("items")) {
            if (outlet.path("storeId").asString("").equals(storeId.toString())) {
                return outlet;
            }
        }
        return null;
    }

    /// Publishes an event that shows the store serving a customer.
    void publishOrderReady(UUID storeId) {
        UUID orderId = UUID.randomUUID();
        sender.send(
                "/store-service",
                "store.order_ready.v1",
                orderId,
                1,
                Map.of(
                        "orderId",
                        orderId,
                        "storeId",
                        storeId,
                        "readyAt",
                        clock.instant().toString()));
    }

    /// Publishes unmet demand for medicine at the given place.
    UUID publishUnmetDemand(double metresNorth, String reason, int cases) {
        UUID demandId = UUID.randomUUID();
        publishUnmetDemand(demandId, metresNorth, reason, cases);
        return demandId;
    }

    private void publishUnmetDemand(UUID demandId, double metresNorth, String reason, int cases) {
        sender.send(
                "/store-service",
                "store.demand_unmet.v1",
                demandId,
                1,
                Map.of(
                        "demandId",
                        demandId,
                        "cellRow",
                        (int) Math.floor((LAT + metresNorth / 111_195) / 0.0025),
                        "cellColumn",
                        (int) Math.floor(LNG / 0.0025),
                        "hour",
                        clock.instant().truncatedTo(ChronoUnit.HOURS).toString(),
                        "reason",
                        reason,
                        "capabilities",
                        List.of("medicine"),
                        "cases",
                        cases,
                        "pieces",
                        cases,
                        "ordered",
                        true));
    }

    static UUID id(ApiResponse answer, String pointer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return UUID.fromString(answer.text(pointer));
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(assertion);
    }
}
