package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Tests pickup points, entered orders, the hand-over by name and the organiser's report.
class OrganisersIT extends RoundJourney {

    private static final Duration UNTIL_WINDOW = OPEN_FOR.plusHours(2);

    private final UUID organiserId = UUID.randomUUID();
    private final Caller organiser = Tokens.caller(Role.RESIDENT, "resident:" + organiserId);
    private final UUID neighbourId = UUID.randomUUID();
    private final Caller neighbour = Tokens.caller(Role.RESIDENT, "resident:" + neighbourId);
    private final Caller successor = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());

    private String point = "";
    private UUID roundId = STORE;

    @BeforeEach
    void openARoundAtAnOrganisedPoint() {
        point = organisedBy(organiser, point());
        roundId = openRound(newRoundAt(point));
    }

    @Test
    void listsTheRoundAtItsPointAndKeepsTheDoorPrivate() {
        UUID orderId = placedBy(neighbour, bag(roundId, "2-301 Lin"));

        ApiResponse nearby = api.anonymous().get("/v1/rounds?lat=31.26&lng=121.5&pickupPointId=" + pointId());
        assertThat(nearby.body())
                .contains(roundId.toString(), "Plane Tree Estate")
                .doesNotContain("flat 101", "Chen", "share");
        assertThat(api.as(neighbour).get(point).status()).isEqualTo(404);
        assertThat(api.as(neighbour).get("/v1/orders/" + orderId).body())
                .contains(pointId())
                .doesNotContain("flat 101");
        assertThat(pickupCode(orderId).code()).isEqualTo("not_accepted_yet");

        pack(orderId);
        assertThat(pickupCode(orderId).body()).contains("Building 12, flat 101", "2-301 Lin");
        handOver(organiser, orderId);
        assertThat(pickupCode(orderId).code()).isEqualTo("order_final");
        assertThat(published
                        .await("order.completed.v1", orderId)
                        .at("/data/pickupPointId")
                        .asString())
                .isEqualTo(pointId());
    }

    @ParameterizedTest
    @CsvSource({
        "梧桐苑12号楼606, 422",
        "梧桐苑 ６０６室, 422",
        "Plane Tree Estate 12-606, 422",
        "'Flat 6, Mill Road', 422",
        "梧桐苑 2 号门, 201",
        "长寿路 1088 弄, 201",
        "12号楼大堂, 201",
        "1515 Broadway, 201"
    })
    void refusesAPublicNameWithAFlatNumber(String name, int status) {
        assertThat(api.as(store)
                        .post("/v1/pickup-points", with(newPoint(), "name", name))
                        .status())
                .isEqualTo(status);
    }

    @Test
    void entersAnOrderAsTheStoresAndGivesTheOrganiserNoOtherRightToIt() {
        ApiResponse placed = api.as(organiser).post("/v1/orders", entered(roundId, "12-606 Wang"));
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        pack(orderId);

        assertThat(placed.body())
                .contains("\"entered\":true")
                .doesNotContain(organiserId.toString(), "trackingUrl", "Wang");
        for (String part : List.of("", "/pickup-code", "/money", "/events")) {
            assertThat(api.as(organiser).get("/v1/orders/" + orderId + part).status())
                    .isEqualTo(404);
        }
        assertThat(api.as(organiser).get("/v1/orders").body()).doesNotContain(orderId.toString());
        assertThat(api.as(organiser)
                        .post("/v1/pickup-code-lookups", Map.of("storeId", STORE, "code", "000000"))
                        .status())
                .isEqualTo(403);
        assertThat(api.as(store).get("/v1/orders/" + orderId).text("/kind")).isEqualTo("routed");
        assertThat(published.all().toString()).doesNotContain("Wang", organiserId.toString());
        assertThat(jdbc.sql("select count(*) from idempotency_key where body like '%12-606%' or body like '%flat 101%'")
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void countsEachEnteredOrderAsABuyer() {
        placedBy(organiser, entered(roundId, "A"));
        placedBy(organiser, entered(roundId, "B"));
        placedBy(store, entered(roundId, "C"));
        placedBy(organiser, bag(roundId, "Her own"));

        assertThat(api.anonymous().get("/v1/rounds/" + roundId).text("/orders")).isEqualTo("4");
    }

    @Test
    void refusesWhatAnEnteredOrderOrABagNameCannotBe() {
        Map<String, Object> order = entered(roundId, "Wang");
        UUID atGate = openRound(newRound(1, 5));
        Map<String, Object> delivery =
                with(with(with(delivery(), "roundId", roundId), "entered", true), "payment", Map.of("method", "cash"));

        assertThat(refusal(neighbour, order)).isEqualTo("entering_not_allowed");
        assertThat(refusal(organiser, entered(atGate, "Wang"))).isEqualTo("entering_not_allowed");
        assertThat(Stream.of(
                                delivery,
                                with(order, "residentId", organiserId),
                                with(order, "payment", Map.of("method", "provider", "paidAlready", true)),
                                with(pickup(), "entered", true))
                        .map(request -> refusal(organiser, request)))
                .containsOnly("entering_not_possible");
        assertThat(refusal(organiser, with(order, "couponCode", "123456789012")))
                .isIn("coupon_unknown", "validation_failed");
        assertThat(refusal(neighbour, without(bag(roundId, ""), "bagName"))).isEqualTo("bag_name_required");
        assertThat(refusal(neighbour, bag(atGate, "Lin"))).isEqualTo("bag_name_not_possible");
        assertThat(refusal(neighbour, with(pickup(), "bagName", "Lin"))).isEqualTo("bag_name_not_possible");
        assertThat(api.as(store)
                        .post("/v1/rounds", with(newRoundAt(point), "place", "Her flat"))
                        .code())
                .isEqualTo("place_not_possible");
        assertThat(asOperator()
                        .post("/v1/rounds", with(newRoundAt(point), "storeId", NEXT_STORE))
                        .code())
                .isEqualTo("pickup_point_unknown");
        placedBy(store, delivery);
    }

    @Test
    void showsTheOrganiserHerPointsBagsByNameUntilThreeDaysAfterTheWindow() {
        Stream.of("12-606 Wang", "2-1001 Li", "2-301 =Lin")
                .forEach(name -> placedBy(organiser, entered(roundId, name)));
        UUID own = placedBy(neighbour, bag(roundId, "３-101 Zhao"));
        placedBy(successor, with(delivery(), "roundId", roundId));

        assertThat(names(sheet(organiser).json().path("bags")))
                .containsExactly("2-301 =Lin", "2-1001 Li", "３-101 Zhao", "12-606 Wang");
        assertThat(sheet(store).json().path("bags")).hasSize(5);
        assertThat(api.as(organiser)
                        .get("/v1/rounds/" + roundId + "/sheet-export")
                        .body())
                .contains("due,bagName\r\n", "25.00,2-301 =Lin\r\n");
        assertThat(api.as(organiser)
                        .get("/v1/rounds/" + openRound(newRoundAt(point())) + "/sheet")
                        .status())
                .isEqualTo(404);
        assertThat(sheet(neighbour).status()).isEqualTo(404);
        assertThat(jdbc.sql("select count(*) from recipient_reading where order_id = ? and reader = ?")
                        .params(own, organiser.subject())
                        .query(Long.class)
                        .single())
                .isOne();

        clock.advance(UNTIL_WINDOW.plusDays(3));
        assertThat(sheet(organiser).status()).isEqualTo(200);
        clock.advance(Duration.ofMinutes(10));
        assertThat(sheet(organiser).status()).isEqualTo(404);
    }

    @Test
    void reportsGoodsRefundsShareAndCashToTheFenAndLeavesPastDaysAlone() {
        UUID inCash = placedBy(organiser, entered(roundId, "Wang"));
        UUID online = placedBy(
                neighbour, with(bag(roundId, "Lin"), "payment", Map.of("method", "provider", "token", "tok_good")));
        UUID byStore = placedBy(organiser, entered(roundId, "Li"));
        Stream.of(inCash, online, byStore).forEach(this::pack);
        assertThat(api.as(store)
                        .withHeader("If-Match", "\"2\"")
                        .put(point, with(without(newPoint(), "storeId"), "shareBasisPoints", 2000))
                        .status())
                .isEqualTo(200);
        LocalDate day = today();

        Stream.of(inCash, inCash, online).forEach(id -> handOver(organiser, id));
        handOver(store, byStore);
        handOver(organiser, byStore);
        clock.advance(Duration.ofDays(1));
        refunded(inCash, 655, "item_damaged", "store");

        assertThat(figures(organiser, day, day)).containsExactly(List.of(7500L, 0L, 750L, 2500L, 1750L));
        assertThat(figures(organiser, today(), today())).containsExactly(List.of(0L, 655L, -66L, 0L, 66L));
        assertThat(report(organiser, day, today()).body())
                .isEqualTo(report(store, day, today()).body());
        assertThat(report(store, today(), day).code()).isEqualTo("range_not_possible");
        assertThat(sheet(organiser)
                        .json()
                        .path("bags")
                        .valueStream()
                        .map(bag -> bag.path("handedOverBy").asString()))
                .containsExactly("store", "organiser", "organiser");
    }

    @Test
    void replacesTheOrganiserAtOnceAndKeepsTheirAccountsApart() {
        UUID first = placedBy(organiser, entered(roundId, "Wang"));
        UUID second = placedBy(neighbour, bag(roundId, "Lin"));
        Stream.of(first, second).forEach(this::pack);
        handOver(organiser, first);
        clock.advance(Duration.ofSeconds(1));

        Map<String, String> acceptance = Map.of("token", invitationTo(point), "name", "Zhou Min");
        assertThat(sheet(organiser).status()).isEqualTo(200);
        api.as(successor).post(point + "/acceptance", acceptance);
        assertThat(api.as(successor).post(point + "/acceptance", acceptance).text("/organiser/name"))
                .isEqualTo("Zhou Min");

        assertThat(api.as(neighbour).post(point + "/acceptance", acceptance).code())
                .isEqualTo("invitation_unknown");
        assertThat(pickupCode(second).body()).doesNotContain("flat 101");
        assertThat(Stream.of(
                                sheet(organiser),
                                api.as(organiser).get(point),
                                api.as(organiser).post(bagPath(second) + "/hand-over"))
                        .map(ApiResponse::status))
                .containsOnly(404);
        assertThat(api.as(organiser).get("/v1/pickup-points").body())
                .contains(pointId())
                .doesNotContain("Zhou", "share");
        assertThat(api.as(organiser).delete(point + "/organiser").status()).isEqualTo(204);
        handOver(successor, second);
        assertThat(sheet(successor).body()).contains("Lin").doesNotContain("Wang");
        refunded(first, 1000, "item_damaged", "store");
        List<Long> hers = List.of(2500L, 1000L, 150L, 2500L, 2350L);
        List<Long> successors = List.of(2500L, 0L, 250L, 2500L, 2250L);
        assertThat(figures(organiser, today(), today())).containsExactly(hers);
        assertThat(figures(store, today(), today())).containsExactly(successors, hers);
    }

    @Test
    void revokesOnlyTheFormerOwnersInvitationsAtAHandover() {
        String former = invitationTo(point);
        clock.advance(Duration.ofSeconds(2));
        String other = point();
        String ofNewOwner = invitationTo(other);

        theStoreChangedHands(1);

        assertThat(lookUp(former).code()).isEqualTo("invitation_unknown");
        assertThat(api.as(successor)
                        .post(other + "/acceptance", Map.of("token", ofNewOwner, "name", "Lin"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void acceptsOnlyTheLatestInvitationWithinSevenDays() {
        String replaced = invitationTo(point);
        String latest = invitationTo(point);

        assertThat(lookUp(replaced).code()).isEqualTo("invitation_unknown");
        assertThat(lookUp(latest).body()).contains("\"shareBasisPoints\":1000").doesNotContain("Chen", "flat 101");
        clock.advance(Duration.ofDays(7));
        assertThat(lookUp(latest).code()).isEqualTo("invitation_unknown");
    }

    @Test
    void letsTheOrganiserEditOnlyHerDirectionsAndRemovesThemWhenSheLeaves() {
        Map<String, Object> terms = without(newPoint(), "storeId");
        ApiClient her = api.as(organiser).withHeader("If-Match", "\"2\"");

        assertThat(her.put(point, with(terms, "shareBasisPoints", 5000)).status())
                .isEqualTo(403);
        String tag =
                her.put(point, with(terms, "directions", "The bicycle shed")).header("ETag");
        api.as(organiser).delete(point + "/organiser");

        assertThat(api.as(store)
                        .withHeader("If-Match", tag)
                        .put(point, with(terms, "directions", "The bicycle shed"))
                        .status())
                .isEqualTo(412);
        assertThat(api.as(store).get(point).body()).doesNotContain("bicycle", "organiser");
    }

    @Test
    void keepsABagForADayAndThenLeavesNoDebtForAnEnteredOrder() {
        UUID late = placedBy(neighbour, bag(roundId, "Lin"));
        UUID forgotten = placedBy(organiser, entered(roundId, "Wang"));
        Stream.of(late, forgotten).forEach(this::pack);
        Instant windowEnd =
                Instant.parse(api.anonymous().get("/v1/rounds/" + roundId).text("/window/end"));
        assertThat(Instant.parse(pickupCode(late).text("/collectBy"))).isEqualTo(windowEnd.plus(Duration.ofDays(1)));

        clock.advance(UNTIL_WINDOW.plusDays(1));
        handOver(organiser, late);
        clock.advance(Duration.ofMinutes(11));
        published.await("order.returned.v1", forgotten);

        assertThat(api.as(organiser).post(bagPath(forgotten) + "/hand-over").code())
                .isEqualTo("order_final");
        assertThat(shares(forgotten).keySet()).noneMatch(party -> party.startsWith("resident:"));
        assertThat(jdbc.sql(
                                "select code from ledger_entry join ledger_journal j on j.id = journal_id where reference = ?")
                        .param(forgotten.toString())
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("goods", "payment_lost");
        assertThat(figures(organiser, today().minusDays(2), today()))
                .containsExactly(List.of(2500L, 0L, 250L, 2500L, 2250L));
        placedBy(organiser, with(pickup(), "payment", Map.of("method", "cash")));
    }

    @Test
    void handsOverABagThatIsNotMarkedAsReadyOnlyOnceItsWindowHasBegun() {
        UUID orderId = placedBy(organiser, entered(roundId, "Wang"));
        accept(orderId, Map.of());

        assertThat(api.as(organiser).post(bagPath(orderId) + "/hand-over").code())
                .isEqualTo("not_ready");
        assertThat(sheet(organiser).body()).doesNotContain("handedOverBy");
        clock.advance(UNTIL_WINDOW.minusMinutes(1));
        clock.advance(Duration.ofMinutes(1));
        handOver(organiser, orderId);
    }

    @Test
    void keepsABagThatIsNotMarkedAsReadyAsLongAsTheOthers() {
        UUID late = placedBy(organiser, entered(roundId, "Wang"));
        UUID neverPacked = placedBy(organiser, entered(roundId, "Lin"));
        Stream.of(late, neverPacked).forEach(orderId -> accept(orderId, Map.of()));

        clock.advance(UNTIL_WINDOW.plusDays(1));
        handOver(organiser, late);
        clock.advance(Duration.ofMinutes(11));

        assertThat(published
                        .await("order.cancelled.v1", neverPacked)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("store_silent");
        assertThat(figures(organiser, today().minusDays(2), today()))
                .containsExactly(List.of(2500L, 0L, 250L, 2500L, 2250L));
    }

    @Test
    void leavesAgeRestrictedGoodsToTheStore() {
        UUID orderId = placedBy(organiser, entered(roundId, "Wang"));
        accept(orderId, Map.of("ageRestricted", true));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        String path = bagPath(orderId) + "/hand-over";

        assertThat(api.as(organiser).post(path + "?ageChecked=true").code()).isEqualTo("age_not_checked");
        assertThat(api.as(store).post(path).code()).isEqualTo("age_not_checked");
        assertThat(api.as(store).post(path + "?ageChecked=true").status()).isEqualTo(204);
    }

    @Test
    void cancelsOnlyEnteredOrdersForFreeAndListsThem() {
        UUID byOrganiser = placedBy(organiser, entered(roundId, "Wang"));
        UUID byStore = placedBy(organiser, entered(roundId, "Li"));
        UUID own = placedBy(neighbour, bag(roundId, "Lin"));
        UUID collected = placedBy(organiser, entered(roundId, "Zhao"));
        pack(collected);
        assertThat(api.as(organiser).post(bagPath(collected) + "/cancel").code())
                .isEqualTo("bag_packed");
        handOver(organiser, collected);

        assertThat(Stream.of(byOrganiser, byOrganiser, own, collected)
                        .map(id ->
                                api.as(organiser).post(bagPath(id) + "/cancel").status()))
                .containsExactly(204, 204, 404, 409);
        assertThat(api.as(store)
                        .post("/v1/orders/" + byStore + "/cancel", Map.of("reason", "store_too_busy"))
                        .status())
                .isEqualTo(200);

        assertThat(shares(byOrganiser)).isEmpty();
        assertThat(names(sheet(organiser).json().path("dropped"))).containsExactly("Li", "Wang");
    }

    @Test
    void keepsAFlatNumberOutOfThePublicName() {
        Map<String, Object> atHerDoor = with(newPoint(), "name", "梧桐小区 3 号楼 101 室");

        assertThat(api.as(store).post("/v1/pickup-points", atHerDoor).code()).isEqualTo("point_name_is_an_address");
        assertThat(api.as(store)
                        .withHeader("If-Match", "\"2\"")
                        .put(point, without(atHerDoor, "storeId"))
                        .code())
                .isEqualTo("point_name_is_an_address");
    }

    @Test
    void retiresAPointOnlyWithoutOpenRounds() {
        assertThat(api.as(store).delete(point).code()).isEqualTo("point_in_use");

        api.as(store).post("/v1/rounds/" + roundId + "/cancel");
        assertThat(api.as(store).delete(point).status()).isEqualTo(204);

        assertThat(api.as(store).get(point).body()).contains("retiredAt").doesNotContain("flat 101", "organiser");
        assertThat(api.as(store).post("/v1/rounds", newRoundAt(point)).code()).isEqualTo("pickup_point_unknown");
        assertThat(api.as(store).post(point + "/invitation").code()).isEqualTo("pickup_point_retired");
        assertThat(api.as(store)
                        .withHeader("If-Match", "\"2\"")
                        .put(point, without(newPoint(), "storeId"))
                        .code())
                .isEqualTo("pickup_point_retired");
    }

    @Test
    void exportsTheOrganiserAndErasesHerOnceHerBagsAreGone() {
        UUID orderId = placedBy(neighbour, bag(roundId, "2-301 Lin"));
        pack(orderId);
        clock.advance(UNTIL_WINDOW.plusHours(1));
        String token = invitationTo(point());

        assertThat(api.as(organiser)
                        .get("/v1/residents/" + organiserId + "/export")
                        .body())
                .contains("Chen Hong", "flat 101")
                .doesNotContain("2-301");
        assertThat(api.as(neighbour)
                        .get("/v1/residents/" + neighbourId + "/export")
                        .body())
                .contains("2-301 Lin");
        assertThat(erase().body()).contains("waiting", "pickup_point");
        handOver(organiser, orderId);
        assertThat(erase().text("/state")).isEqualTo("under_way");

        assertThat(api.as(store).get(point).body()).contains("retiredAt").doesNotContain("flat 101", "Chen");
        assertThat(report(store, today().minusDays(1), today()).body())
                .contains("2250")
                .doesNotContain("Chen");
        String other = point();
        assertThat(api.as(organiser)
                        .post(other + "/acceptance", Map.of("token", invitationTo(other), "name", "Chen"))
                        .code())
                .isEqualTo("invitation_unknown");
        assertThat(lookUp(token).code()).isEqualTo("invitation_unknown");
    }

    @Test
    void erasesTheNameOfAnEnteredOrderAfterTheRetentionPeriod() {
        UUID orderId = placedBy(organiser, entered(roundId, "Wang"));
        pack(orderId);
        handOver(organiser, orderId);

        clock.advance(Duration.ofDays(31));

        Awaitility.await().until(() -> !sheet(store).body().contains("Wang"));
    }

    private String pointId() {
        return point.substring(point.lastIndexOf('/') + 1);
    }

    private UUID placedBy(Caller caller, Map<String, Object> order) {
        ApiResponse placed = api.as(caller).post("/v1/orders", order);
        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        published.await("order.authorised.v1", orderId);
        return orderId;
    }

    private String refusal(Caller caller, Map<String, Object> order) {
        return api.as(caller).post("/v1/orders", order).code();
    }

    private void accept(UUID orderId, Map<String, Object> fields) {
        Map<String, Object> acceptance = offerAccepted(
                orderId,
                offer(orderId, STORE, 1),
                List.of(line(1, "tea", 2, "as_ordered", 650), line(2, "water", 6, "as_ordered", 200)));
        acceptance.putAll(
                Map.of("storeTotal", yuan(2500), "readyAt", secondsFromNow(7200), "promiseAt", secondsFromNow(7500)));
        acceptance.putAll(fields);
        sendStoreEvent("store.offer_accepted.v1", orderId, acceptance);
        published.await("order.accepted.v1", orderId);
    }

    private void pack(UUID orderId) {
        accept(orderId, Map.of());
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
    }

    private String bagPath(UUID orderId) {
        return "/v1/rounds/" + roundId + "/bags/" + orderId;
    }

    private void handOver(Caller caller, UUID orderId) {
        ApiResponse response = api.as(caller).post(bagPath(orderId) + "/hand-over");
        assertThat(response.status()).as(response.body()).isEqualTo(204);
    }

    private ApiResponse pickupCode(UUID orderId) {
        return api.as(neighbour).get("/v1/orders/" + orderId + "/pickup-code");
    }

    private ApiResponse sheet(Caller caller) {
        return api.as(caller).get("/v1/rounds/" + roundId + "/sheet");
    }

    private static Stream<String> names(JsonNode bags) {
        return bags.valueStream().map(bag -> bag.path("bagName").asString());
    }

    private ApiResponse lookUp(String token) {
        return api.as(successor).post(point + "/invitation-lookups", Map.of("token", token));
    }

    private ApiResponse erase() {
        return api.as(organiser).post("/v1/erasures", Map.of("residentId", organiserId));
    }

    private ApiResponse report(Caller caller, LocalDate from, LocalDate to) {
        return api.as(caller).get(point + "/report?from=" + from + "&to=" + to);
    }

    /// Returns each account's goods, refunds, share, cash and debt to the store.
    private Stream<List<Long>> figures(Caller caller, LocalDate from, LocalDate to) {
        return report(caller, from, to)
                .json()
                .path("accounts")
                .valueStream()
                .map(account -> Stream.of("goods", "refunds", "share", "cashTaken", "owedToStore")
                        .map(field -> fen(account.path("total"), field))
                        .toList());
    }
}
