package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.Tokens;
import io.yike.order.rounds.Rounds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/// Tests group buying over real HTTP, broker and database. store-service's `RoundsIT` tests the stock and the load
/// cap.
@Import(FakeWallet.Offered.class)
class RoundsIT extends RoundJourney {

    private static final Map<String, Object> CASH = Map.of("method", "cash");
    private static final Map<String, Object> TOKEN = Map.of("method", "provider", "token", "tok_good");
    private static final Map<String, Object> WALLET = Map.of("method", "provider", "checkout", true);

    @Autowired
    private FakeWallet wallet;

    @Autowired
    private Rounds rounds;

    @Autowired
    private TransactionTemplate transaction;

    @Test
    void keepsTheNamesInBothLanguages() {
        Map<String, Object> form = with(with(newRound(1, 5), "secondTitle", " 高山茶 "), "secondPlace", "东门");

        JsonNode round = round(openRound(form));

        assertThat(Stream.of("title", "secondTitle", "secondPlace", "storeSecondName")
                        .map(field -> round.path(field).asString()))
                .containsExactly("Tea from the hills", "高山茶", "东门", "街角小店");
        assertThat(round(openRound(without(form, "place"))).has("secondPlace")).isFalse();
    }

    @Test
    void refundsNineteenOfTwentyOrdersOnceAlthoughTheWorkBreaksOffHalfway() {
        UUID roundId = openRound(newRound(20, 30));
        List<UUID> byToken = joinAll(roundId, TOKEN, 9);
        List<UUID> inCash = joinAll(roundId, CASH, 8);
        List<UUID> byWallet = joinAll(roundId, WALLET, 2);
        List<String> checkouts = byWallet.stream().map(this::payAtWallet).toList();
        await(() -> round(roundId), round -> round.path("orders").asInt() == 19);
        List<UUID> all =
                Stream.of(byToken, inCash, byWallet).flatMap(List::stream).toList();
        List<UUID> interrupted = List.of(byToken.getFirst(), byToken.getLast(), inCash.getFirst(), byWallet.getFirst());

        // The payment is the last thing that a cancellation writes, so everything before it is rolled back.
        jdbc.sql("""
                create function abort_cancellation() returns trigger language plpgsql as $$
                begin raise exception 'aborted by the test'; end $$;
                create trigger abort_cancellation before update on payment for each row
                when (new.order_id in ('%s', '%s', '%s', '%s')) execute function abort_cancellation()
                """.formatted(interrupted.toArray())).update();
        try {
            clock.advance(OPEN_FOR);
            all.stream().filter(id -> !interrupted.contains(id)).forEach(id -> awaitState(id, "cancelled"));
            assertThat(interrupted)
                    .allMatch(id -> order(id).path("state").asString().equals("placed"));
        } finally {
            jdbc.sql("drop function abort_cancellation cascade").update();
        }
        clock.advance(Duration.ofMinutes(1));

        for (UUID orderId : all) {
            JsonNode order = awaitField(orderId, "/payment/status", "released");
            assertThat(order.path("reason").asString()).isEqualTo("round_too_small");
            assertThat(order.path("fault").asString()).isEqualTo("nobody");
            assertThat(fen(published.await("order.cancelled.v1", orderId).path("data"), "refunded"))
                    .isEqualTo(2500);
            assertThat(timeline(orderId)).containsOnlyOnce("order.cancelled");
            assertThat(shares(orderId)).isEmpty();
        }
        assertThat(byToken)
                .allSatisfy(id -> assertThat(SimulatedProvider.of(id).effects())
                        .hasSize(2)
                        .last()
                        .isEqualTo("void"));
        assertThat(wallet.refunds.stream().map(refund -> refund.checkout().reference()))
                .containsOnlyOnceElementsOf(checkouts);
        assertThat(round(roundId).path("state").asString()).isEqualTo("cancelled");
        JsonNode closed = published.await("round.closed.v1", roundId).path("data");
        assertThat(closed.path("reason").asString()).isEqualTo("round_too_small");
        assertThat(closed.path("orders").asInt()).isEqualTo(19);
    }

    @Test
    void givesTheLastPlaceToOneOfFiftyAndFreesItWhenTheyLeave() throws InterruptedException {
        UUID roundId = openRound(newRound(1, 2));
        place(joining(roundId, CASH));
        List<Callable<ApiResponse>> racers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()));
            racers.add(() ->
                    await(() -> resident.post("/v1/orders", joining(roundId, CASH)), answer -> answer.status() < 429));
        }

        List<ApiResponse> answers;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            answers = threads.invokeAll(racers).stream().map(Future::resultNow).toList();
        }

        List<ApiResponse> won =
                answers.stream().filter(answer -> answer.status() == 201).toList();
        assertThat(won).hasSize(1);
        assertThat(answers.stream().filter(answer -> answer.status() == 409).map(ApiResponse::code))
                .hasSize(49)
                .containsOnly("round_full");
        assertThat(asPlatform().post("/v1/quotes", quoting(roundId)).code()).isEqualTo("round_full");
        UUID other = place(pickup());
        assertThatThrownBy(() -> transaction.executeWithoutResult(_ -> rounds.join(roundId, other)))
                .hasMessageContaining("round_is_not_oversold");

        asOperator().post("/v1/orders/" + won.getFirst().text("/orderId") + "/cancel", Map.of("reason", "other"));

        assertThat(round(roundId).path("placesLeft").asInt()).isOne();
        place(joining(roundId, CASH));
    }

    @Test
    void doesNotCountAPaymentThatIsPendingAtTheClose() {
        UUID roundId = openRound(newRound(20, 20));
        joinAll(roundId, CASH, 19);
        UUID twentieth = place(joining(roundId, WALLET));
        await(() -> round(roundId), round -> round.path("orders").asInt() == 19);
        assertThat(round(roundId).path("placesLeft").asInt()).isZero();

        clock.advance(OPEN_FOR);

        assertThat(awaitState(twentieth, "cancelled").path("reason").asString()).isEqualTo("round_too_small");
        assertThat(round(roundId).path("orders").asInt()).isEqualTo(19);
    }

    @Test
    void goesAheadAndStaysSoWhenABuyerLeavesForAFee() {
        UUID roundId = openRound(newRound(2, 5));
        List<UUID> orders = joinAll(roundId, TOKEN, 3);
        await(() -> round(roundId), round -> round.path("orders").asInt() == 3);
        assertThat(fen(leave(orders.get(0)), "fee")).isZero();

        clock.advance(OPEN_FOR);
        assertThat(published.await("round.closed.v1", roundId).at("/data/state").asString())
                .isEqualTo("going_ahead");
        accept(orders.get(1), offer(orders.get(1), STORE, 1));
        awaitState(orders.get(1), "accepted");

        assertThat(fen(leave(orders.get(1)), "fee")).isEqualTo(500);
        assertThat(round(roundId).path("state").asString()).isEqualTo("going_ahead");
        assertThat(asPlatform().post("/v1/orders", joining(roundId, CASH)).code())
                .isEqualTo("round_closed");

        clock.advance(Duration.ofMinutes(131));
        assertThat(cancelRound(roundId).code()).isEqualTo("round_over");
    }

    @Test
    void cancelsEveryOrderAtTheStoresFaultWhenItCancelsARound() {
        UUID roundId = openRound(newRound(1, 5));
        UUID delivered = placeAuthorised(with(delivery(), "roundId", roundId));
        clock.advance(OPEN_FOR);
        published.await("round.closed.v1", roundId);
        String due = secondsFromNow(7000);
        sendStoreEvent(
                "store.offer_accepted.v1",
                delivered,
                with(fullAcceptance(delivered, offer(delivered, STORE, 1)), "readyAt", due));
        reportPacked(delivered);
        JsonNode ready = published.await("order.ready.v1", delivered).path("data");
        assertThat(Instant.parse(ready.path("readyAt").asString()))
                .as("the wait for a courier starts when the bag is due")
                .isEqualTo(Instant.parse(due));

        assertThat(cancelRound(roundId).text("/reason")).isEqualTo("round_cancelled");
        assertThat(cancelRound(roundId).status()).isEqualTo(200);

        JsonNode order = awaitField(delivered, "/payment/status", "released");
        assertThat(order.path("reason").asString()).isEqualTo("round_cancelled");
        assertThat(order.path("fault").asString()).isEqualTo("store");
    }

    @Test
    void cancelsAnOpenRoundThatHasEnoughOrders() {
        UUID roundId = openRound(newRound(1, 5));
        UUID orderId = placeAuthorised(joining(roundId, TOKEN));

        assertThat(cancelRound(roundId).text("/state")).isEqualTo("cancelled");

        JsonNode order = awaitField(orderId, "/payment/status", "released");
        assertThat(order.path("reason").asString()).isEqualTo("round_cancelled");
        assertThat(published.await("round.closed.v1", roundId).at("/data/state").asString())
                .isEqualTo("cancelled");
        assertThat(refusal("/v1/orders", joining(roundId, CASH))).isEqualTo("round_closed roundId");
    }

    @Test
    void givesAResidentOnePlaceUnlessTheStoreAllowsMore() {
        ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()));
        UUID roundId = openRound(newRound(1, 5));
        String first = resident.post("/v1/orders", joining(roundId, CASH)).text("/orderId");

        assertThat(resident.post("/v1/orders", joining(roundId, CASH)).code()).isEqualTo("round_already_joined");

        assertThat(round(openRound(newRound(1, 1000))).path("ordersPerResident").asInt())
                .isOne();

        resident.post("/v1/orders/" + first + "/cancel", Map.of("reason", "changed_mind"));
        assertThat(resident.post("/v1/orders", joining(roundId, CASH)).status()).isEqualTo(201);
    }

    @Test
    void countsAResidentOnceTowardsTheMinimum() {
        ApiClient resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()));
        UUID roundId = openRound(with(newRound(2, 5), "ordersPerResident", 2));
        for (int i = 0; i < 2; i++) {
            published.await(
                    "order.authorised.v1",
                    UUID.fromString(
                            resident.post("/v1/orders", joining(roundId, CASH)).text("/orderId")));
        }

        assertThat(resident.post("/v1/orders", joining(roundId, CASH)).code()).isEqualTo("round_already_joined");
        assertThat(round(roundId).path("orders").asInt()).isOne();
        assertThat(round(roundId).path("placesLeft").asInt()).isEqualTo(3);
        clock.advance(OPEN_FOR);
        assertThat(published
                        .await("round.closed.v1", roundId)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("round_too_small");
    }

    @Test
    void postponesTheCloseAndTheOrdersOfAnOpenRound() {
        UUID roundId = openRound(newRound(1, 5));
        UUID unchanged = openRound(newRound(1, 5));
        UUID orderId = placeAuthorised(joining(roundId, CASH));
        Map<String, Object> later =
                with(with(laterWindow(), "closesAt", secondsFromNow(4 * 3600)), "title", "Tea from the hills");

        JsonNode window = postpone(roundId, later).json().path("window");
        assertThat(postpone(roundId, later).status()).as("a retry").isEqualTo(200);

        assertThat(published.await("order.postponed.v1", orderId).at("/data/window"))
                .isEqualTo(window);
        assertThat(order(orderId).path("window")).isEqualTo(window);
        clock.advance(Duration.ofHours(3));
        published.await("round.closed.v1", unchanged);
        assertThat(round(roundId).path("state").asString()).isEqualTo("open");
        clock.advance(Duration.ofHours(1));
        assertThat(published.await("round.closed.v1", roundId).at("/data/state").asString())
                .isEqualTo("going_ahead");
        assertThat(order(orderId).path("state").asString())
                .as("after the first window")
                .isEqualTo("placed");
        assertThat(published.all("order.postponed.v1", orderId)).hasSize(1);
    }

    @Test
    void keepsThePackedBagsOfAPostponedRoundAndLetsTheirBuyersLeaveForFree() {
        UUID roundId = openRound(newRound(1, 5));
        UUID collected = placeAuthorised(joining(roundId, TOKEN));
        UUID delivered = placeAuthorised(with(delivery(), "roundId", roundId));
        UUID ordinary = ready(pickup());
        clock.advance(OPEN_FOR);
        published.await("round.closed.v1", roundId);
        for (UUID orderId : List.of(collected, delivered)) {
            Map<String, Object> acceptance = fullAcceptance(orderId, offer(orderId, STORE, 1));
            acceptance.putAll(Map.of("readyAt", secondsFromNow(7000), "promiseAt", secondsFromNow(7500)));
            sendStoreEvent("store.offer_accepted.v1", orderId, acceptance);
            reportPacked(orderId);
            awaitState(orderId, "ready");
        }

        assertThat(postpone(roundId, with(laterWindow(), "closesAt", secondsFromNow(60)))
                        .code())
                .isEqualTo("round_closed");
        Instant start = Instant.parse(postpone(roundId, laterWindow()).text("/window/start"));

        published.await("order.postponed.v1", collected);
        JsonNode postponed = published.await("order.postponed.v1", delivered).path("data");
        assertThat(Instant.parse(postponed.path("promiseAt").asString())).isAfter(start);
        clock.advance(Duration.ofHours(23));
        awaitState(ordinary, "returned");
        for (UUID orderId : List.of(collected, delivered)) {
            assertThat(order(orderId).path("state").asString()).isEqualTo("ready");
            JsonNode left = leave(orderId);
            assertThat(fen(left, "fee")).isZero();
            assertThat(left.path("fault").asString()).isEqualTo("store");
        }
    }

    @Test
    void refusesAPostponementThatDoesNotFit() {
        UUID roundId = openRound(newRound(1, 5));
        Map<String, Object> earlier =
                Map.of("window", window(clock.instant().plus(Duration.ofHours(1)), Duration.ofHours(3)));

        assertThat(postpone(roundId, earlier).code()).isEqualTo("round_not_later");
        assertThat(postpone(roundId, with(laterWindow(), "mostOrders", 9)).code())
                .isEqualTo("round_terms_fixed");
        assertThat(postpone(roundId, with(laterWindow(), "closesAt", secondsFromNow(23 * 3600)))
                        .code())
                .isEqualTo("round_closes_too_late");
        cancelRound(roundId);
        assertThat(postpone(roundId, laterWindow()).code()).isEqualTo("round_over");

        UUID open = openRound(newRound(1, 5));
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability"))
                .willReturn(okJson("{\"serviceable\": false, \"reason\": \"store_closed\", \"candidates\": []}")));
        assertThat(postpone(open, laterWindow()).code()).isEqualTo("round_not_serviceable");
    }

    @Test
    void refusesATestOrder() {
        UUID roundId = openRound(newRound(1, 5));

        assertThat(refusal("/v1/orders", with(joining(roundId, CASH), "sandbox", Map.of())))
                .isEqualTo("sandbox_not_possible roundId");
    }

    @Test
    void readsTheSheetFromTheOrdersThatHoldStock() {
        UUID roundId = openRound(newRound(1, 10));
        List<UUID> orders = joinAll(roundId, CASH, 4);
        place(joining(roundId, WALLET));
        await(() -> round(roundId), round -> round.path("orders").asInt() == 4);
        assertThat(totals(roundId)).containsExactly("=Tea, green 8", "矿泉水 24");

        leave(orders.get(0));
        sendStoreEvent(
                "store.routing_failed.v1",
                orders.get(1),
                Map.of("orderId", orders.get(1), "reason", "item_sold_out", "candidates", List.of()));
        awaitState(orders.get(1), "unfulfilled");
        assertThat(totals(roundId)).containsExactly("=Tea, green 4", "矿泉水 12");

        UUID reduced = orders.get(3);
        var lines = List.of(line(1, "tea", 2, "as_ordered", 600), line(2, "water", 1, "reduced", 180));
        sendStoreEvent(
                "store.offer_accepted.v1",
                reduced,
                with(offerAccepted(reduced, offer(reduced, STORE, 1), lines), "number", 7));
        awaitState(reduced, "accepted");

        assertThat(api.as(store)
                        .get("/v1/rounds/" + roundId + "/sheet-export")
                        .body()
                        .lines())
                .containsExactly(
                        "\uFEFFrow,number,orderId,state,fulfilment,sku,name,quantity,weightGrams,due",
                        "total,,,,,tea,\"'=Tea, green\",4,,",
                        "total,,,,,water,矿泉水,7,,",
                        "bag,7," + reduced + ",accepted,pickup,tea,\"'=Tea, green\",2,,15.00",
                        "bag,7," + reduced + ",accepted,pickup,water,矿泉水,1,,",
                        "bag,," + orders.get(2) + ",placed,pickup,tea,\"'=Tea, green\",2,,25.00",
                        "bag,," + orders.get(2) + ",placed,pickup,water,矿泉水,6,,");
    }

    @Test
    void quotesAndPlacesAnOrderOnTheRoundsTerms() {
        UUID roundId = openRound(newRound(1, 10));
        ApiResponse quote = asPlatform().post("/v1/quotes", quoting(roundId));
        assertThat(quote.text("/roundId")).isEqualTo(roundId.toString());
        stores.verify(postRequestedFor(urlPathEqualTo("/v1/serviceability"))
                .withRequestBody(matchingJsonPath("$[?(@.includeKept == true)]"))
                .withRequestBody(matchingJsonPath("$.lines[?(@.sku == 'water' && @.substitution == 'refused')]")));
        Map<String, Object> quoted = with(joining(roundId, CASH), "quoteId", quote.text("/quoteId"));
        Map<String, Object> outside = with(
                with(without(quoted, "roundId"), "window", round(roundId).path("window")),
                "destination",
                Map.of("point", round(roundId).path("point")));
        assertThat(refusal("/v1/orders", outside)).isEqualTo("quote_for_another_basket roundId");

        UUID orderId = place(quoted);

        JsonNode placed = published.await("order.placed.v1", orderId).path("data");
        assertThat(placed.path("roundId").asString()).isEqualTo(roundId.toString());
        assertThat(placed.path("onlyStoreId").asString()).isEqualTo(STORE.toString());
        assertThat(order(orderId).path("window")).isEqualTo(round(roundId).path("window"));
        assertThat(order(orderId).path("roundId").asString()).isEqualTo(roundId.toString());
    }

    @Test
    void refusesAnOrderThatDoesNotFitTheRound() {
        UUID roundId = openRound(with(newRound(1, 10), "skus", List.of("tea")));
        Map<String, Object> order = joining(roundId, CASH);

        assertThat(refusal("/v1/orders", order)).isEqualTo("item_not_in_round lines[1].sku");
        assertThat(refusal("/v1/orders", with(order, "onlyStoreId", NEXT_STORE)))
                .isEqualTo("round_mismatch onlyStoreId");
        assertThat(refusal("/v1/orders", with(order, "window", window(clock.instant(), Duration.ofHours(1)))))
                .isEqualTo("round_mismatch window");
        assertThat(refusal("/v1/quotes", quoting(UUID.randomUUID()))).isEqualTo("round_unknown roundId");
    }

    @Test
    void refusesARoundThatNoOrderCouldJoin() {
        Map<String, Object> round = newRound(1, 10);
        Instant now = clock.instant();

        assertThat(refused(newRound(3, 2))).isEqualTo("round_limits_not_possible");
        assertThat(refused(with(round, "closesAt", secondsFromNow(-1)))).isEqualTo("round_closes_in_the_past");
        assertThat(refused(with(round, "closesAt", secondsFromNow(600)))).isEqualTo("round_closes_too_late");
        assertThat(refused(with(round, "window", window(now.plus(Duration.ofDays(8)), Duration.ofHours(1)))))
                .isEqualTo("window_too_far_ahead");
        assertThat(refused(with(round, "skus", List.of("tea", "gold")))).isEqualTo("item_not_carried");
        assertThat(asOperator()
                        .post("/v1/rounds", with(round, "storeId", UUID.randomUUID()))
                        .code())
                .isEqualTo("store_unknown");
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability"))
                .willReturn(okJson("{\"serviceable\": false, \"reason\": \"store_closed\", \"candidates\": []}")));
        assertThat(refused(round)).isEqualTo("round_not_serviceable");
    }

    @Test
    void refusesARoundAtAVendingMachine() {
        stores.stubFor(get(urlPathEqualTo("/v1/sellers/" + STORE)).willReturn(okJson("""
                {"storeId": "%s", "name": "Lobby", "point": {"lat": 31.2310, "lng": 121.4740}, "unattended": true}
                """.formatted(STORE))));

        ApiResponse answer = api.as(store).post("/v1/rounds", newRound(1, 10));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.code()).isEqualTo("round_needs_staff");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void cancelsAnOrderForFreeWhenItsStoreClosesThatDay(boolean isPacked) {
        UUID roundId = openRound(newRound(1, 10));
        UUID orderId = isPacked ? ready(joining(roundId, TOKEN)) : placeAuthorised(joining(roundId, TOKEN));

        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "store_closed", "candidates", List.of()));

        JsonNode order = awaitField(orderId, "/payment/status", "released");
        assertThat(order.path("state").asString()).isEqualTo("cancelled");
        assertThat(order.path("fault").asString()).isEqualTo("store");
        cancelRound(roundId);
    }

    @Test
    void showsVisitorsTheOpenRoundsNearbyAndAllRoundsOfAStore() {
        Map<String, Object> atTheGate = with(newRound(1, 10), "point", Map.of("lat", 40.0, "lng", 116.0));
        UUID open = openRound(atTheGate);
        UUID cancelled = openRound(atTheGate);
        cancelRound(cancelled);

        assertThat(listed("lat=40.01&lng=116.01")).containsExactly(open.toString());
        assertThat(listed("lat=40.02&lng=116.0")).isEmpty();
        assertThat(listed("limit=2&storeId=" + STORE)).containsExactly(cancelled.toString(), open.toString());
        assertThat(api.anonymous().get("/v1/rounds?lat=40").status()).isEqualTo(400);
        assertThat(api.anonymous().get("/v1/rounds/" + UUID.randomUUID()).status())
                .isEqualTo(404);
    }

    private static Map<String, Object> quoting(UUID roundId) {
        return with(with(basket(), "fulfilment", "pickup"), "roundId", roundId);
    }

    private static Map<String, Object> joining(UUID roundId, Map<String, Object> payment) {
        return with(quoting(roundId), "payment", payment);
    }

    private List<UUID> joinAll(UUID roundId, Map<String, Object> payment, int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> place(joining(roundId, payment)))
                .toList();
    }

    /// Pays the order by checkout, and returns the checkout's reference.
    private String payAtWallet(UUID orderId) {
        String path = "/v1/orders/" + orderId + "/checkouts";
        asPlatform().post(path, Map.of("way", "wechat_native"));
        String reference = await(() -> asPlatform().get(path).text("/items/0/action/text"), text -> !text.isEmpty());
        wallet.paid.put(
                reference, Objects.requireNonNull(wallet.opened.get(reference)).amount());
        ApiClient.of("checkouts", api.base())
                .post(
                        "/v1/services/order-service/payment-notices/wechatpay",
                        "reference=" + reference + FakeWallet.SIGNATURE,
                        "application/x-www-form-urlencoded");
        return reference;
    }

    private JsonNode round(UUID roundId) {
        return api.anonymous().get("/v1/rounds/" + roundId).json();
    }

    private List<String> listed(String query) {
        return api.anonymous()
                .get("/v1/rounds?" + query)
                .json()
                .path("items")
                .valueStream()
                .map(round -> round.path("roundId").asString())
                .toList();
    }

    private List<String> totals(UUID roundId) {
        return api.as(store)
                .get("/v1/rounds/" + roundId + "/sheet")
                .json()
                .path("totals")
                .valueStream()
                .map(line -> line.path("name").asString() + " "
                        + line.path("quantity").asInt())
                .toList();
    }

    private JsonNode leave(UUID orderId) {
        ApiResponse cancelled = asPlatform().post("/v1/orders/" + orderId + "/cancel", atAnyFee("changed_mind"));
        assertThat(cancelled.status()).as(cancelled.body()).isEqualTo(200);
        return cancelled.json();
    }

    private ApiResponse postpone(UUID roundId, Map<String, Object> times) {
        return api.as(store).put("/v1/rounds/" + roundId, times);
    }

    private ApiResponse cancelRound(UUID roundId) {
        return api.as(store).post("/v1/rounds/" + roundId + "/cancel");
    }

    private String refused(Map<String, Object> round) {
        return api.as(store).post("/v1/rounds", round).code();
    }

    private String refusal(String path, Map<String, Object> request) {
        ApiResponse answer = asPlatform().post(path, request);
        return answer.code() + " " + answer.text("/fields/0/field");
    }

    private static <T> T await(Supplier<T> read, Predicate<T> done) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(50))
                .until(read::get, done);
    }
}
