package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Tests a canteen's meals, their portions and subsidies, and its regulars. The set is `tea`, for 6.50.
class MealsIT extends ProgrammeJourney {

    private final UUID residentId = UUID.randomUUID();
    private final Caller member = Tokens.caller(Role.RESIDENT, "resident:" + residentId);
    private LocalDate day = LocalDate.EPOCH;
    private UUID programmeId = STORE;
    private String card = "";

    @BeforeEach
    void startAWeekWithoutMealsOrRegulars() {
        jdbc.sql("delete from standing_order").update();
        jdbc.sql("update round set state = 'cancelled', orders_at_close = 0 where meal")
                .update();
        theCanteenIsOpen();
        day = today().plusDays(2);
        programmeId = programme(meals());
        card = enrol(programmeId, residentId, with(wang(), "subsidy", yuan(500)));
    }

    @Test
    void publishesAMealOnceUpToTwoWeeksAheadAndApartFromGroupBuys() {
        UUID far = openRound(newMeal(today().plusDays(13)));
        Map<String, Object> groupBuy = without(without(newMeal(day), "kind"), "menu");

        assertThat(refusalOf(newMeal(today().plusDays(13)))).isEqualTo("meal_exists");
        assertThat(refusalOf(newMeal(today().plusDays(15)))).isEqualTo("window_too_far_ahead");
        assertThat(refusalOf(with(without(without(newMeal(today().plusDays(9)), "kind"), "menu"), "fewestOrders", 1)))
                .isEqualTo("window_too_far_ahead");
        assertThat(refusalOf(groupBuy)).isEqualTo("round_limits_not_possible");
        assertThat(refusalOf(with(groupBuy, "menu", "Rice"))).isEqualTo("not_a_meal");
        assertThat(api.anonymous().get("/v1/rounds?storeId=" + STORE).body()).doesNotContain(far.toString());
        assertThat(api.anonymous().get("/v1/rounds?kind=meal&storeId=" + STORE).body())
                .contains(far.toString(), "Braised");
        assertThat(expect(201, api.as(member).post("/v1/orders", joining(far))).text("/meal"))
                .isEqualTo("true");
        assertThat(api.as(store)
                        .put(
                                "/v1/rounds/" + openRound(newMeal(day)),
                                Map.of(
                                        "window",
                                        Objects.requireNonNull(
                                                newMeal(day.plusDays(1)).get("window"))))
                        .code())
                .isEqualTo("meal_day_fixed");
    }

    @Test
    void servesAMealWithoutOrders() {
        UUID meal = openRound(newMeal(day));

        clock.advance(
                Duration.between(clock.instant(), day.atTime(9, 0).atZone(ZONE).toInstant()));

        JsonNode closed = published.await("round.closed.v1", meal).path("data");
        assertThat(List.of(closed.path("state").asString(), closed.path("meal").asString()))
                .containsExactly("going_ahead", "true");
    }

    @Test
    void sellsEachPortionOnceAndOnlyForItsDay() throws InterruptedException {
        UUID meal = openRound(withPortions(newMeal(day), 3));
        UUID next = openRound(withPortions(newMeal(day.plusDays(1)), 3));
        Callable<ApiResponse> racer = () -> Awaitility.await()
                .until(
                        () -> api.as(store).post("/v1/orders", with(joining(meal), "entered", true)),
                        response -> response.status() < 429);

        List<ApiResponse> responses;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            responses = threads.invokeAll(Collections.nCopies(12, racer)).stream()
                    .map(Future::resultNow)
                    .toList();
        }

        List<ApiResponse> sold =
                responses.stream().filter(response -> response.status() == 201).toList();
        assertThat(sold).hasSize(3);
        assertThat(responses.stream()
                        .filter(response -> response.status() == 409)
                        .map(ApiResponse::code))
                .hasSize(9)
                .containsOnly("portions_used");
        assertThat(api.as(member)
                        .post("/v1/quotes", without(joining(meal), "payment"))
                        .code())
                .isEqualTo("portions_used");
        assertThat(List.of(portionsLeft(meal), portionsLeft(next))).containsExactly(0, 3);
        assertThat(editMenu(meal, withPortions(Map.of(), 2)).code()).isEqualTo("portions_ordered");
        skip(meal, idOf(sold.getFirst()));
        assertThat(portionsLeft(meal)).isOne();
    }

    @Test
    void editsOnlyWhatItNamesUntilTheMealIsOver() {
        UUID meal = openRound(withPortions(newMeal(day), 3));

        assertThat(editMenu(meal, Map.of("menu", "Fish")).text("/portionsLeft/0/quantity"))
                .isEqualTo("3");
        assertThat(editMenu(meal, Map.of("portions", List.of())).body())
                .contains("Fish")
                .doesNotContain("portions");
        assertThat(editMenu(meal, Map.of("portions", List.of(lineOfOne("rice"))))
                        .code())
                .isEqualTo("item_not_in_round");
        assertThat(editMenu(openRound(newRound(1, 5)), Map.of("menu", "Fish")).code())
                .isEqualTo("not_a_meal");
        api.as(store).post("/v1/rounds/" + meal + "/cancel");
        assertThat(editMenu(meal, Map.of("menu", "Pork")).code()).isEqualTo("round_over");
    }

    @Test
    void grantsEachDaysSubsidyOnceAndOnlyOnTheProgrammesWeekdays() {
        Map<String, Object> terms = with(
                meals(),
                "weekdays",
                List.of(weekday(day.getDayOfWeek()), weekday(day.plusDays(1).getDayOfWeek())));
        String path = "/v1/programmes/" + programmeId;
        expect(200, asOperator().withHeader("If-Match", "\"1\"").put(path, terms));
        assertThat(asOperator()
                        .withHeader("If-Match", "\"2\"")
                        .put(path, with(meals(), "name", "Lunch"))
                        .json()
                        .path("weekdays"))
                .hasSize(2);

        assertThat(totalOf(member, with(joining(openRound(newMeal(day))), "programmeId", programmeId)))
                .isEqualTo(150);
        assertThat(totalOf(store, byClerk(openRound(with(newMeal(day), "title", "Dinner")))))
                .isEqualTo(650);
        assertThat(Stream.of(day, day.plusDays(1), day.plusDays(2))
                        .map(each ->
                                api.as(member).get("/v1/allowances?day=" + each).text("/items/0/subsidyLeft/amount")))
                .containsExactly("0", "500", "0");
        assertThat(totalOf(store, byClerk(openRound(newMeal(day.plusDays(1)))))).isEqualTo(150);
        assertThat(api.as(store)
                        .post("/v1/orders", byClerk(openRound(newMeal(day.plusDays(2)))))
                        .code())
                .isEqualTo("programme_not_running");
        assertThat(lookUpCard().json().path("orders")).hasSize(3);
    }

    @Test
    void keepsTheStoreAsTheBuyerOfAMembersEnteredOrderAndHandsItOverByCard() {
        UUID meal = openRound(newMeal(day));
        UUID orderId = packed(api.as(store), byClerk(meal), List.of(line(1, "tea", 1, "as_ordered", 650)));

        assertThat(api.as(store).get("/v1/orders/" + orderId).body()).contains("\"entered\":true", "trackingUrl");
        assertThat(published
                        .await("order.accepted.v1", orderId)
                        .at("/data/entered")
                        .asBoolean())
                .isTrue();
        assertThat(lookUpCard().text("/orders/0/due/amount")).isEqualTo("150");
        expect(204, api.as(store).post("/v1/rounds/" + meal + "/bags/" + orderId + "/hand-over"));

        assertThat(lookUpCard().json().has("orders")).isFalse();
        assertThat(shares(orderId))
                .containsEntry("platform:" + platformId, -500L)
                .doesNotContainKey("resident:" + residentId);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsAnUncollectedMealAsUnpaidButUsesItsSubsidy(boolean isEntered) {
        UUID meal = openRound(newMeal(day));
        UUID orderId = packed(
                api.as(isEntered ? store : member),
                isEntered ? byClerk(meal) : with(joining(meal), "programmeId", programmeId),
                List.of(line(1, "tea", 1, "as_ordered", 650)));

        clock.advance(
                Duration.between(clock.instant(), day.atTime(20, 0).atZone(ZONE).toInstant()));
        published.await("order.returned.v1", orderId);

        JsonNode use = asPlatform()
                .get("/v1/programmes/" + programmeId + "/uses?month=" + YearMonth.from(day))
                .json()
                .at("/items/0");
        assertThat(List.of(fen(use, "subsidy"), fen(use, "memberPaid"))).containsExactly(500L, 0L);
    }

    @Test
    void letsNoOrganiserUseACard() {
        Caller organiser = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());
        UUID meal = openRound(with(
                newMeal(day), "pickupPointId", organisedBy(organiser, point()).replaceFirst(".*/", "")));

        assertThat(api.as(organiser).post("/v1/orders", byClerk(meal)).code()).isEqualTo("entering_not_possible");
    }

    @Test
    void placesEachStandingOrderOnceAndKeepsASkippedDayUntilItIsResumed() {
        String path = standingOrder(with(regular("Wang"), "card", card));
        standingOrder(with(
                regular("Only tomorrow"),
                "weekdays",
                List.of(weekday(day.plusDays(1).getDayOfWeek()))));
        UUID lunch = openRound(newMeal(day));
        UUID dinner = openRound(with(
                with(newMeal(day), "title", "Dinner"),
                "window",
                window(day.atTime(18, 0).atZone(ZONE).toInstant(), Duration.ofHours(1))));
        UUID next = openRound(newMeal(day.plusDays(1)));
        expect(200, asPlatform().post(members(programmeId) + "/" + residentId + "/card"));

        assertThat(Stream.of(dinner, lunch, lunch, dinner, next)
                        .map(meal -> place(meal).text("/placed")))
                .containsExactly("0", "1", "0", "0", "2");
        assertThat(api.as(store).get("/v1/orders/" + orderOf(path, 0)).text("/total/amount"))
                .isEqualTo("150");

        skip(lunch, orderOf(path, 0));
        edit(path, with(regular("Wang"), "lines", List.of(Map.of("sku", "tea", "quantity", 2))));
        assertThat(Stream.of(lunch, next).map(meal -> place(meal).text("/placed")))
                .containsExactly("0", "1");
        assertThat(statesOf(path)).containsExactly("cancelled", "placed");
        assertThat(api.as(store).get("/v1/orders/" + orderOf(path, 1)).text("/total/amount"))
                .isEqualTo("800");

        String resume = "/v1/rounds/" + lunch + "/standing-orders?resume="
                + api.as(store).get(path).text("/standingOrderId");
        assertThat(Stream.of(resume, resume)
                        .map(again -> api.as(store).post(again).text("/placed")))
                .containsExactly("1", "0");
        assertThat(statesOf(path)).containsExactly("placed", "placed");
    }

    @Test
    void placesNoOrderTwiceForTwoClerks() throws InterruptedException {
        IntStream.range(0, 8).forEach(number -> standingOrder(regular("Regular " + number)));
        UUID meal = openRound(newMeal(day));
        Callable<ApiResponse> clerk = () -> place(meal);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(3, clerk)).stream()
                            .mapToInt(response ->
                                    response.resultNow().json().path("placed").asInt())
                            .sum())
                    .isEqualTo(8);
        }
        assertThat(api.anonymous().get("/v1/rounds/" + meal).text("/placesLeft"))
                .isEqualTo("992");
    }

    @Test
    void cancelsOnlyThePausedDaysAndOrdersThemAgainAfterAShorterPause() {
        String path = standingOrder(with(regular("Wang"), "card", card));
        List<UUID> meals = day.datesUntil(day.plusDays(3))
                .map(each -> openRound(newMeal(each)))
                .toList();
        meals.forEach(this::place);
        UUID first = orderOf(path, 0);
        UUID last = orderOf(path, 2);

        edit(path, with(regular("Wang"), "pause", Map.of("from", day.plusDays(1).toString())));
        meals.forEach(this::place);
        assertThat(statesOf(path)).containsExactly("placed");
        assertThat(published
                        .await("order.cancelled.v1", last)
                        .at("/data/fee/amount")
                        .asLong())
                .isZero();

        edit(
                path,
                with(
                        regular("Wang"),
                        "pause",
                        Map.of(
                                "from",
                                day.plusDays(1).toString(),
                                "until",
                                day.plusDays(1).toString())));
        meals.forEach(this::place);
        assertThat(statesOf(path)).containsExactly("placed", "placed");
        assertThat(orderOf(path, 0)).isEqualTo(first);
        assertThat(api.as(store)
                        .withHeader("If-Match", "\"1\"")
                        .put(path, regular("Other"))
                        .status())
                .isEqualTo(412);

        expect(204, api.as(store).delete(path));
        published.await("order.cancelled.v1", first);
    }

    @Test
    void servesNoRegularTwiceAfterAHandover() {
        String former = standingOrder(regular("Li"));
        UUID meal = openRound(withPortions(newMeal(day), 3));
        place(meal);
        clock.advance(Duration.ofSeconds(2));
        String enteredAgain = standingOrder(regular("Li"));

        theStoreChangedHands(1);
        Awaitility.await().until(() -> api.as(store).get(former).status() == 404);
        place(meal);

        assertThat(portionsLeft(meal)).isEqualTo(2);
        expect(200, api.as(store).get(enteredAgain));
    }

    @Test
    void placesNoFurtherMealWhileTheRegularsErasureWaits() {
        standingOrder(with(regular("Wang"), "card", card));
        standingOrder(regular("Li"));
        place(openRound(newMeal(day)));
        assertThat(expect(201, api.as(member).post("/v1/erasures", Map.of("residentId", residentId)))
                        .text("/state"))
                .isEqualTo("waiting");

        ApiResponse next = place(openRound(newMeal(day.plusDays(1))));

        assertThat(List.of(next.text("/placed"), next.text("/refusals/0/code")))
                .containsExactly("1", "erasure_requested");
    }

    @Test
    void cancelsTheComingMealsOfARemovedMember() {
        standingOrder(with(regular("Wang"), "card", card));
        UUID meal = openRound(withPortions(newMeal(day), 3));
        place(meal);
        assertThat(portionsLeft(meal)).isEqualTo(2);

        asPlatform().delete(members(programmeId) + "/" + residentId);

        assertThat(portionsLeft(meal)).isEqualTo(3);
        assertThat(place(meal).text("/refusals/0/code")).isEqualTo("member_removed");
    }

    @Test
    void reportsARefusalRatherThanChargingTheFullPrice() {
        standingOrder(with(regular("Wang"), "card", card));
        UUID meal = openRound(newMeal(day));
        UUID next = openRound(withPortions(newMeal(day.plusDays(1)), 0));
        totalOf(
                store,
                byClerk(openRound(with(
                        with(newMeal(day), "title", "Dinner"),
                        "window",
                        window(day.atTime(18, 0).atZone(ZONE).toInstant(), Duration.ofHours(1))))));

        assertThat(place(meal).body()).contains("\"placed\":0", "Wang", "subsidy_used");
        assertThat(place(next).text("/refusals/0/code")).isEqualTo("portions_used");
        asPlatform().delete(members(programmeId) + "/" + residentId);
        assertThat(place(meal).text("/refusals/0/code")).isEqualTo("member_removed");
        assertThat(api.as(store).get("/v1/standing-orders?storeId=" + STORE).text("/items/0/memberRemoved"))
                .isEqualTo("true");
        assertThat(api.anonymous().get("/v1/rounds/" + meal).text("/placesLeft"))
                .isEqualTo("1000");
    }

    @Test
    void chargesTheStoresOwnFeeOnlyIfItDeliversItselfAndMarksAFailedDelivery() {
        Map<String, Object> terms =
                with(regular("Wang"), "delivery", with(door("88 Ninghai Road", "Knock loudly"), "fee", yuan(200)));
        assertThat(api.as(store)
                        .post("/v1/standing-orders", with(terms, "storeId", STORE))
                        .code())
                .isEqualTo("delivery_fee_not_possible");
        stores.stubFor(get(urlPathEqualTo("/v1/stores/" + STORE)).willReturn(okJson("{\"ownDelivery\": \"always\"}")));
        String path = standingOrder(terms);
        assertThat(api.as(store)
                        .withHeader("If-Match", "\"1\"")
                        .put(path, with(terms, "pause", Map.of("from", "2027-02-02", "until", "2027-02-01")))
                        .code())
                .isEqualTo("range_not_possible");
        UUID meal = openRound(newMeal(day));
        place(meal);
        UUID orderId = orderOf(path, 0);

        assertThat(api.as(store).get("/v1/orders/" + orderId).text("/total/amount"))
                .isEqualTo("850");
        assertThat(api.as(member)
                        .post("/v1/orders", with(with(delivery(), "roundId", meal), "deliveryFee", yuan(0)))
                        .code())
                .isEqualTo("delivery_fee_not_possible");
        published.await("order.authorised.v1", orderId);
        sendStoreEvent(
                "store.offer_accepted.v1",
                orderId,
                with(
                        offerAccepted(orderId, offer(orderId, STORE, 1), List.of(line(1, "tea", 1, "as_ordered", 650))),
                        "storeTotal",
                        yuan(650)));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        broughtBack(orderId, "resident");
        assertThat(api.as(store).get(path).text("/meals/0/notReceived")).isEqualTo("true");
    }

    @Test
    void exportsAndErasesAMembersStandingOrderAndDeletesOthersAfterNinetyDays() {
        String own = standingOrder(
                with(with(regular("Wang"), "card", card), "delivery", door("88 Ninghai Road", "Diabetic")));
        String unused = standingOrder(regular("Li"));
        String paused = standingOrder(with(
                regular("Zhao"),
                "pause",
                Map.of("from", day.toString(), "until", day.plusDays(30).toString())));

        assertThat(api.as(member).get("/v1/residents/" + residentId + "/export").body())
                .contains("Diabetic");
        expect(201, api.as(member).post("/v1/erasures", Map.of("residentId", residentId)));
        assertThat(api.as(store).get(own).status()).isEqualTo(404);

        clock.advance(Duration.ofDays(92));
        Awaitility.await().until(() -> api.as(store).get(unused).status() == 404);
        expect(200, api.as(store).get(paused));
    }

    private static Map<String, Object> joining(UUID meal) {
        return Map.of("roundId", meal, "fulfilment", "pickup", "lines", List.of(lineOfOne("tea")), "payment", CASH);
    }

    private Map<String, Object> byClerk(UUID meal) {
        return with(with(with(joining(meal), "entered", true), "bagName", "Wang"), "card", card);
    }

    private static Map<String, Object> withPortions(Map<String, Object> meal, int portions) {
        return with(meal, "portions", List.of(Map.of("sku", "tea", "quantity", portions)));
    }

    private String refusalOf(Map<String, Object> round) {
        return api.as(store).post("/v1/rounds", round).code();
    }

    private long totalOf(Caller caller, Map<String, Object> order) {
        return fen(expect(201, api.as(caller).post("/v1/orders", order)).json(), "total");
    }

    private int portionsLeft(UUID meal) {
        return api.anonymous()
                .get("/v1/rounds/" + meal)
                .json()
                .at("/portionsLeft/0/quantity")
                .asInt();
    }

    private ApiResponse editMenu(UUID meal, Map<String, Object> edit) {
        return api.as(store).put("/v1/rounds/" + meal + "/menu", edit);
    }

    private ApiResponse lookUpCard() {
        return expect(200, api.as(store).post("/v1/card-lookups", Map.of("storeId", STORE, "card", card)));
    }

    private ApiResponse place(UUID meal) {
        return expect(200, api.as(store).post("/v1/rounds/" + meal + "/standing-orders"));
    }

    private void skip(UUID meal, UUID orderId) {
        expect(204, api.as(store).post("/v1/rounds/" + meal + "/bags/" + orderId + "/cancel"));
    }

    private void edit(String path, Map<String, Object> terms) {
        expect(
                200,
                api.as(store)
                        .withHeader("If-Match", api.as(store).get(path).header("ETag"))
                        .put(path, terms));
    }

    private UUID orderOf(String path, int meal) {
        return UUID.fromString(api.as(store).get(path).text("/meals/" + meal + "/orderId"));
    }

    private Stream<String> statesOf(String path) {
        return api.as(store)
                .get(path)
                .json()
                .path("meals")
                .valueStream()
                .map(meal -> meal.path("state").asString("missing"));
    }
}
