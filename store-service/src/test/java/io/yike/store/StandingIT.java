package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/// An operator suspends a store, retires it, or records its new owner.
@ServiceTest
class StandingIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private JdbcClient jdbc;

    private StoreFixtures city;
    private UUID store;
    private String path;

    @BeforeEach
    void openAStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Corner", 0, profile -> profile.put("legalName", "First Ltd"));
        path = "/v1/stores/" + store;
        city.stock(store, "milk", 9);
    }

    @Test
    void onlyAnOperatorEndsASuspension() {
        decide("suspended");

        ApiResponse seen = city.pos(store).get(path + "/availability");
        assertThat(List.of(seen.text("/state"), seen.text("/standing"), seen.text("/standingReason")))
                .containsExactly("closed", "suspended", "Mice");
        assertThat(city.pos(store)
                        .put(path + "/availability", seen.as(Map.class))
                        .text("/standing"))
                .isEqualTo("suspended");
        assertThat(reopen().code()).isEqualTo("store_suspended");
        assertThatThrownBy(() -> jdbc.sql("UPDATE store SET availability = 'open' WHERE id = :id")
                        .param("id", store)
                        .update())
                .hasMessageContaining("only_an_active_store_opens");
        decide("retired");
        assertThat(reopen().code()).isEqualTo("store_retired");
        assertThat(city.pos(store).get("/v1/stores").text("/items/0/standing")).isEqualTo("retired");

        decide("active");

        city.awaitOffer(city.place("milk", 1), store);
    }

    @Test
    void offersAndOrdersForLaterMoveOnAndAcceptedOrdersStay() {
        UUID other = city.store("Other", 900);
        city.stock(other, "milk", 9);
        UUID accepted = city.place("milk", 1);
        String offer = "/v1/offers/" + city.awaitOffer(accepted, store);
        city.pos(store).post(offer + "/accept", Map.of());
        UUID offered = city.place("milk", 1);
        city.awaitOffer(offered, store);
        Instant start = clock.instant().plus(Duration.ofHours(5));
        UUID later = place(Map.of("window", Map.of("start", start, "end", start.plusSeconds(1800))), start);
        assertThat(city.awaitRouting(later, "scheduled").path("storeId").asString())
                .isEqualTo(store.toString());

        Map<String, String> suspension = Map.of("standing", "suspended");
        assertThat(city.operator().put(path + "/standing", suspension).code()).isEqualTo("orders_affected");
        city.operator().put(path + "/standing?cancelsAtMost=1", suspension);
        index.catchUp();

        city.awaitOffer(offered, other);
        await().untilAsserted(() ->
                assertThat(city.routing(later).path("storeId").asString("")).isEqualTo(other.toString()));
        assertThat(city.stockOf(store, "milk")).isEqualTo("9/1/0");
        assertThat(city.pos(store).post(offer + "/ready", Map.of()).status()).isEqualTo(200);
    }

    @Test
    void restoringAChainReinstatesOnlyTheBranchesThatItsRetirementSuspended() {
        UUID chain = UUID.randomUUID();
        List<String> branches = Stream.of("Open", "Busy", "Mice", "Mice later")
                .map(name -> "/v1/stores/" + city.store(name, 0, profile -> profile.put("chainId", chain)))
                .toList();
        Supplier<List<String>> states = () -> branches.stream()
                .map(branch -> city.operator().get(branch + "/availability").json())
                .map(each -> each.path("standing").asString("active") + " "
                        + each.path("state").asString())
                .toList();
        Map<String, String> mice = Map.of("standing", "suspended", "reason", "Mice");
        city.operator().put(branches.get(1) + "/availability", Map.of("state", "busy"));
        city.operator().put(branches.get(2) + "/standing", Map.of("standing", "suspended"));
        Instant at = clock.instant();

        retire(chain, at);
        await().untilAsserted(() -> assertThat(states.get()).containsOnly("suspended closed"));
        city.operator().put(branches.get(3) + "/standing", mice);
        UUID id = UUID.randomUUID();
        events.send(
                "/identity-service",
                "organisation.restored.v1",
                id,
                1,
                Map.of("restorationId", id, "organisationId", chain, "restoredAt", at.plusSeconds(2)));

        await().untilAsserted(() -> assertThat(states.get())
                .containsExactly("active open", "active busy", "suspended closed", "suspended closed"));
        retire(chain, at.plusSeconds(1));
        await().during(Duration.ofSeconds(1))
                .until(() -> states.get().getFirst().equals("active open"));
    }

    private void retire(UUID chain, Instant at) {
        UUID id = UUID.randomUUID();
        events.send(
                "/identity-service",
                "organisation.retired.v1",
                id,
                1,
                Map.of("retirementId", id, "organisationId", chain, "retiredAt", at));
    }

    @Test
    void aSuspendedStoreTakesNoCounterOrder() {
        decide("suspended");

        Map<String, Object> question = Map.of(
                "fulfilment", "pickup", "storeId", store, "lines", List.of(Map.of("sku", "milk", "quantity", 1)));
        assertThat(api.as(Tokens.service()).post("/v1/serviceability", question).text("/reason"))
                .isEqualTo("store_closed");
        UUID order = place(
                Map.of("kind", "counter", "storeId", store), clock.instant().plusSeconds(600));
        assertThat(city.awaitRouting(order, "failed").toString()).contains("store_closed");
    }

    @Test
    void buyersLearnThatTheStoreIsClosedButNotWhy() {
        assertThat(near("sellers").path("closed")).isEmpty();

        decide("suspended");
        assertThat(near("sellers").path("items")).isEmpty();
        assertThat(near("sellers").at("/closed/0/name").asString()).isEqualTo("Corner");
        assertThat(near("sellers") + " " + near("stores")).doesNotContain("suspended", "Mice", "retired");
        awaitListing("there", 0);

        decide("retired");
        assertThat(near("sellers").at("/closed/0/retired").asBoolean()).isTrue();
        assertThat(near("stores").path("items")).isEmpty();
        awaitListing("gone", 0);

        decide("active");
        awaitListing("there", 7);
    }

    @Test
    void theSellerOfAnEarlierTimeStaysThroughEveryChangeOfOwner() {
        Instant underFirst = clock.instant();
        sellTo("Second Ltd");
        Instant underSecond = clock.instant();
        sellTo("Third Ltd");

        assertThat(List.of(underFirst.minus(Duration.ofDays(400)), underFirst, underSecond, clock.instant()))
                .extracting(at -> api.get("/v1/sellers/" + store + "?at=" + at).text("/legalName"))
                .containsExactly("First Ltd", "First Ltd", "Second Ltd", "Third Ltd");
        assertThat(api.get("/v1/sellers/" + store + "?at=" + underFirst).text("/name"))
                .isEqualTo("Corner");
        assertThat(api.get("/v1/sellers/" + store).text("/legalName")).isEqualTo("Third Ltd");
    }

    @Test
    void theOwnerLeavesWhenTheCompanyChangesAfterAllLoginsAreRemoved() {
        sellTo("First Limited");
        DispatchStub.allLoginsAreRemoved(store);
        sellTo("First Limited");
        Instant beforeSale = clock.instant();
        sellTo("Second Ltd");

        JsonNode left = awaitDeparture();
        assertThat(Instant.parse(left.path("at").asString())).isAfter(beforeSale);
        assertThat(left.path("retired").asBoolean()).isFalse();
    }

    @Test
    void anotherNameAndNumberAreAnotherOwnerAlthoughALoginStays() {
        nameCompany("First Ltd", "111");
        nameCompany("First Ltd", "112");
        nameCompany("First Limited", "112");
        Instant beforeSale = clock.instant();
        nameCompany("Second Ltd", "222");

        assertThat(Instant.parse(awaitDeparture().path("at").asString())).isAfter(beforeSale);
    }

    private void nameCompany(String name, String number) {
        clock.advance(Duration.ofSeconds(1));
        Map<String, Object> profile = city.profile("Corner", 0);
        profile.remove("chainId");
        profile.putAll(Map.of("legalName", name, "registrationNumber", number));
        String version = city.operator().get(path).header("ETag");
        assertThat(city.operator()
                        .withHeader("If-Match", version)
                        .put(path, profile)
                        .text("/legalName"))
                .isEqualTo(name);
    }

    @Test
    void theOwnerLeavesWithARetirementButNotWithASuspension() {
        decide("suspended");
        Instant suspended = clock.instant();
        decide("retired");

        JsonNode left = awaitDeparture();
        assertThat(Instant.parse(left.path("at").asString())).isAfter(suspended);
        assertThat(left.path("retired").asBoolean()).isTrue();
    }

    @Test
    void aNewOwnersFirstStockFigureIsNotMeasuredAgainstTheFormerTill() {
        ApiClient pos = city.pos(store);
        String tea = path + "/items/tea";
        var price = Map.of("amount", 900, "currency", "CNY");
        pos.put(path + "/till", Map.of("ringsUpOrders", false));
        pos.put(tea, Map.of("name", "Tea", "price", price, "onHand", 100));
        pos.post(tea + "/adjustments", Map.of("delta", -40, "reason", "damaged"));
        DispatchStub.allLoginsAreRemoved(store);

        sellTo("Second Ltd");

        ApiResponse sent = pos.put(tea, Map.of("name", "Tea", "price", price, "onHand", 61));
        assertThat(sent.json().path("onHand").asInt()).isEqualTo(61);
    }

    @Test
    void aChainLeavesWhenItsStoreBecomesIndependent() {
        store = city.store("Branch", 0, profile -> profile.put("chainId", UUID.randomUUID()));
        path = "/v1/stores/" + store;

        sellTo("Second Ltd");

        assertThat(awaitDeparture().path("retired").asBoolean()).isFalse();
    }

    @Test
    void aNewOwnerReadsNoRecordOfTheFormerOneButFinishesOpenOrders() {
        ApiClient pos = city.pos(store);
        String imported = path + "/imports/"
                + pos.post(path + "/imports", "sku,name,price\ntea,Tea,3.50\n", "text/csv")
                        .text("/id");
        UUID order = city.place("milk", 1);
        String ended = "/v1/offers/" + city.awaitOffer(order, store);
        pos.post(ended + "/accept");
        pos.post(ended + "/ready");
        city.leaveUncollected(order, store);
        UUID open = city.awaitOffer(city.place("milk", 1), store);
        var lists = List.of("/returned-bags", "/stock-changes", "/items/milk/stock-history", "/goods-sold", "/imports");
        DispatchStub.allLoginsAreRemoved(store);

        sellTo("Second Ltd");

        assertThat(lists).allSatisfy(list -> {
            assertThat(city.operator().get(path + list).json().required("items"))
                    .isNotEmpty();
            assertThat(pos.get(path + list).json().required("items")).isEmpty();
        });
        assertThat(List.of(
                        pos.get(ended),
                        pos.post(ended + "/accept"),
                        pos.post(ended + "/restock", Map.of("lines", List.of(Map.of("line", 1, "sku", "milk")))),
                        pos.get(imported),
                        pos.get(imported + "/errors")))
                .extracting(ApiResponse::status)
                .containsOnly(404);
        assertThat(pos.get(path + "/offers").json().path("items").findValuesAsString("id"))
                .containsExactly(open.toString());
        assertThat(pos.post("/v1/offers/" + open + "/accept").text("/state")).isEqualTo("accepted");
    }

    @Test
    void anotherCompanyGetsNoLicenceByOmission() {
        store = city.store("Pharmacy", 0, profile -> {
            profile.put("legalName", "First Ltd");
            profile.put("licences", List.of(Map.of("licence", "medicine", "number", "M-1")));
        });
        path = "/v1/stores/" + store;
        DispatchStub.allLoginsAreRemoved(store);
        ApiClient operator =
                city.operator().withHeader("If-Match", city.operator().get(path).header("ETag"));
        Map<String, Object> sold = city.profile("Pharmacy", 0);
        sold.put("legalName", "Second Ltd");

        assertThat(operator.put(path, sold).text("/fields/0/field")).isEqualTo("licences");

        sold.put("licences", List.of());
        assertThat(operator.put(path, sold).json().path("licences")).isEmpty();
    }

    @Test
    void aMoveReachesThePickupOrders() {
        UUID order = place(Map.of("fulfilment", "pickup"), clock.instant().plus(Duration.ofMinutes(10)));
        city.pos(store).post("/v1/offers/" + city.awaitOffer(order, store) + "/accept");

        city.operator()
                .withHeader("If-Match", city.operator().get(path).header("ETag"))
                .put(path, city.profile("Corner", 3000));

        assertThat(published.await("store.moved.v1", order).at("/data/storeId").asString())
                .isEqualTo(store.toString());
    }

    private JsonNode awaitDeparture() {
        return published
                .await(
                        "store.owner_left.v1",
                        event -> event.at("/data/storeId").asString().equals(store.toString()))
                .path("data");
    }

    @Test
    void refusesAMalformedDecision() {
        String standing = path + "/standing";

        assertThat(List.of(
                        city.operator().put(standing, Map.of("standing", "closed")),
                        city.operator().put(standing, Map.of("standing", "retired", "reason", "a\0")),
                        city.operator()
                                .put("/v1/stores/" + UUID.randomUUID() + "/standing", Map.of("standing", "active")),
                        city.operator().put(standing, Map.of("standing", "retired", "reason", "x".repeat(100_000))),
                        city.operator().put(standing, new byte[] {1}, "text/plain"),
                        api.get("/v1/sellers/" + store + "?at=yesterday")))
                .extracting(ApiResponse::status)
                .containsExactly(400, 400, 404, 413, 415, 400);
    }

    private void decide(String standing) {
        ApiResponse answer = city.operator().put(path + "/standing", Map.of("standing", standing, "reason", "Mice"));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        index.catchUp();
    }

    private ApiResponse reopen() {
        return city.pos(store).put(path + "/availability", Map.of("state", "open"));
    }

    private void sellTo(String owner) {
        clock.advance(Duration.ofSeconds(1));
        Map<String, Object> profile = city.profile("Shop of " + owner, 0);
        profile.put("legalName", owner);
        profile.put("chainId", NullNode.getInstance());
        String version = city.operator().get(path).header("ETag");
        assertThat(city.operator()
                        .withHeader("If-Match", version)
                        .put(path, profile)
                        .status())
                .isEqualTo(200);
    }

    private UUID place(Map<String, Object> terms, Instant routeUntil) {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "milk", 1, false)));
        placed.putAll(terms);
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, routeUntil);
        return order;
    }

    private JsonNode near(String list) {
        return api.as(Tokens.withoutRoles())
                .get("/v1/" + list + "?lat=" + city.point(0).get("lat") + "&lng="
                        + city.point(0).get("lng"))
                .json();
    }

    private void awaitListing(String state, int openings) {
        await().untilAsserted(() -> assertThat(published.all("store.listed.v1", store))
                .last()
                .satisfies(event -> {
                    assertThat(event.at("/data/state").asString()).isEqualTo(state);
                    assertThat(event.at("/data/hours")).hasSize(openings);
                }));
    }
}
