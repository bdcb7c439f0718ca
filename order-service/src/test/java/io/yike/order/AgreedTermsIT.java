package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.WireMock;
import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// An order keeps the price and the time that it was placed on.
class AgreedTermsIT extends Journey {

    private static final Map<String, Object> TEA = Map.of("sku", "tea", "quantity", 1, "unitPrice", yuan(650));

    @Test
    void announcesThatAStoreHasAcceptedFewerPieces() {
        var lines = List.of(line(1, "tea", 2, "as_ordered", 600), line(2, "water", 5, "reduced", 180));
        UUID reduced = acceptedWith(platform, pickup(), STORE, Map.of("lines", lines, "storeTotal", yuan(2100)));

        assertThat(published
                        .await("order.accepted.v1", reduced)
                        .at("/data/incomplete")
                        .asBoolean(false))
                .isTrue();
        assertThat(published
                        .await("order.accepted.v1", accepted(pickup()))
                        .path("data")
                        .has("incomplete"))
                .isFalse();
    }

    @Test
    void chargesNothingForAnUncollectedBagThatWasPackedTooLate() {
        UUID orderId = accepted(pickup());
        clock.advance(Duration.ofMinutes(30));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);

        clock.advance(Duration.ofMinutes(121));

        assertThat(awaitState(orderId, "returned").path("fault").asString()).isEqualTo("store");
        awaitField(orderId, "/payment/status", "released");
    }

    @Test
    void limitsOtherStoresToThePlatformsPriceOrThatOfTheStoreThatPricedTheOrder() {
        stores.resetRequests();
        storeAsksForTea(700);
        ApiResponse quote = quote();
        UUID unquoted = place(with(delivery(), "lines", List.of(TEA)));
        storeAsksForTea(600);
        UUID quoted = place(with(with(delivery(), "lines", List.of(TEA)), "quoteId", quote.text("/quoteId")));
        UUID cheaper = place(with(delivery(), "lines", List.of(TEA)));

        assertThat(quote.text("/lines/0/storeUnitPrice/amount")).isEqualTo("700");
        assertThat(List.of(unquoted, quoted, cheaper))
                .map(id -> published.await("order.placed.v1", id).path("data"))
                .allSatisfy(placed ->
                        assertThat(placed.path("pricedAtStoreId").asString()).isEqualTo(STORE.toString()))
                .map(placed ->
                        placed.at("/lines/0/defaultStorePriceAtMost/amount").asInt())
                .containsExactly(700, 700, 650);
        stores.verify(postRequestedFor(urlPathEqualTo("/v1/serviceability"))
                .withRequestBody(matchingJsonPath("$.lines[0].defaultUnitPrice.amount", equalTo("3300"))));
    }

    @Test
    void keepsTheCitysLimitForTheFirstStoreIfNoStorePricedTheOrder() {
        storesAreDown();

        JsonNode placed = published.await("order.placed.v1", place(with(delivery(), "lines", List.of(TEA))));

        assertThat(placed.at("/data/lines/0/defaultStorePriceAtMost/amount").asLong())
                .isEqualTo(3300);
    }

    @Test
    void givesAStoreItsOwnNumberForALineThatHadOnlyACode() {
        UUID orderId = placeAuthorised(with(delivery(), "lines", List.of(TEA)));
        var own = with(with(line(1, "tea", 1, "as_ordered", 600), "storeSku", "7"), "name", "Green tea");

        sendStoreEvent(
                "store.offer_accepted.v1", orderId, offerAccepted(orderId, offer(orderId, STORE, 1), List.of(own)));

        assertThat(published
                        .await("order.accepted.v1", orderId)
                        .at("/data/lines/0/sku")
                        .asString())
                .isEqualTo("7");
        assertThat(api.as(store).get("/v1/orders/" + orderId).text("/lines/0/sku"))
                .isEqualTo("7");
        assertThat(order(orderId).at("/lines/0/sku").asString()).isEqualTo("tea");
    }

    private void storeAsksForTea(int price) {
        stores.stubFor(WireMock.post("/v1/serviceability").willReturn(WireMock.okJson("""
                {"serviceable": true, "storeId": "%s", "distanceMetres": 420, "promiseSeconds": 540, "candidates": [],
                 "lines": [{"sku": "tea", "quantity": 1, "storeUnitPrice": {"amount": %s, "currency": "CNY"}}]}
                """.formatted(STORE, price))));
    }

    @Test
    void appliesTheDefaultLimitWithoutLooseningThePlatformsOwn() {
        var water = Map.of("sku", "water", "quantity", 1, "unitPrice", yuan(200), "storePriceAtMost", yuan(190));
        UUID orderId = placeAuthorised(with(delivery(), "lines", List.of(TEA, water)));

        var lines = List.of(line(1, "tea", 1, "as_ordered", 65_000), line(2, "water", 1, "as_ordered", 180));
        sendStoreEvent("store.offer_accepted.v1", orderId, offerAccepted(orderId, offer(orderId, STORE, 1), lines));

        assertThat(awaitState(orderId, "unfulfilled").path("reason").asString()).isEqualTo("price_higher");
        JsonNode placed = published.await("order.placed.v1", orderId).at("/data/lines");
        assertThat(placed.get(0).has("storePriceAtMost")).isFalse();
        assertThat(placed.at("/0/defaultStorePriceAtMost/amount").asLong()).isEqualTo(650);
        assertThat(placed.at("/1/storePriceAtMost/amount").asLong()).isEqualTo(190);
        assertThat(placed.get(1).has("defaultStorePriceAtMost")).isFalse();
        stores.verify(postRequestedFor(urlPathEqualTo("/v1/serviceability"))
                .withRequestBody(matchingJsonPath("$.lines[0].defaultUnitPrice.amount", equalTo("3300")))
                .withRequestBody(matchingJsonPath("$.lines[1].unitPrice.amount", equalTo("190"))));
    }

    @Test
    void oneLargeSubstituteForManySmallPiecesCostsThePlatformNothing() {
        var teas = with(with(TEA, "quantity", 10), "substitution", "allowed");
        UUID orderId = placeAuthorised(with(delivery(), "lines", List.of(teas)));

        var lines = List.of(line(1, "caviar", 1, "substituted", 6400));
        sendStoreEvent("store.offer_accepted.v1", orderId, offerAccepted(orderId, offer(orderId, STORE, 1), lines));

        assertThat(awaitState(orderId, "accepted")
                        .at("/lines/0/filled/unitPrice/amount")
                        .asInt())
                .isEqualTo(6400);
    }

    @Test
    void holdsTheQuotedStoreOnlyToTheQuotedLimits() {
        Map<String, Object> order = with(delivery(), "lines", List.of(TEA));
        UUID same = place(with(order, "quoteId", quote().text("/quoteId")));
        var cheaper = List.of(with(TEA, "storePriceAtMost", yuan(1)));
        UUID lower = place(with(with(order, "lines", cheaper), "quoteId", quote().text("/quoteId")));

        assertThat(published
                        .await("order.placed.v1", same)
                        .at("/data/quotedStoreId")
                        .asString())
                .isEqualTo(STORE.toString());
        assertThat(published.await("order.placed.v1", lower).path("data").has("quotedStoreId"))
                .isFalse();
    }

    @Test
    void cancelsFreeOfChargeIfTheStoreIsMuchSlowerThanQuoted() {
        ApiResponse quote = quote();
        UUID orderId =
                placeAuthorised(with(with(delivery(), "lines", List.of(TEA)), "quoteId", quote.text("/quoteId")));

        acceptSlowly(orderId, 1);

        assertCancelsFree(orderId, "nobody");
    }

    @Test
    void cancelsFreeOfChargeIfTheNextStoreIsMuchSlowerThanTheFirst() {
        UUID orderId = placeAuthorised(with(delivery(), "lines", List.of(TEA)));
        offer(orderId, NEXT_STORE, 1);
        String shown = awaitState(orderId, "offered").path("promiseAt").asString();

        acceptSlowly(orderId, 2);

        assertThat(order(orderId).path("agreedPromiseAt").asString()).isEqualTo(shown);
        assertCancelsFree(orderId, "nobody");
    }

    @Test
    void cancelsFreeOfChargeIfTheCourierIsExpectedMuchLater() {
        UUID orderId = ready(delivery());
        sendDeliveryEvent(
                "delivery.assigned.v1",
                UUID.randomUUID(),
                orderId,
                Map.of(
                        "courierId",
                        COURIER,
                        "pickupEta",
                        secondsFromNow(1200),
                        "dropoffEta",
                        secondsFromNow(1800),
                        "attempt",
                        1));
        awaitField(orderId, "/delivery/state", "assigned");

        assertCancelsFree(orderId, "carrier");
    }

    private ApiResponse quote() {
        return asPlatform()
                .post(
                        "/v1/quotes",
                        Map.of(
                                "fulfilment",
                                "delivery",
                                "lines",
                                List.of(TEA),
                                "destination",
                                Map.of("lat", 31.2304, "lng", 121.4737)));
    }

    private void acceptSlowly(UUID orderId, int attempt) {
        UUID offerId = UUID.randomUUID();
        String promise = secondsFromNow(1920);
        sendStoreEvent(
                "store.offer_made.v1",
                orderId,
                with(offerMade(orderId, offerId, STORE, attempt), "promiseAt", promise));
        var accepted = offerAccepted(orderId, offerId, List.of(line(1, "tea", 1, "as_ordered", 600)));
        sendStoreEvent("store.offer_accepted.v1", orderId, with(accepted, "promiseAt", promise));
        awaitState(orderId, "accepted");
    }

    private void assertCancelsFree(UUID orderId, String fault) {
        ApiResponse cancelled = asPlatform().post("/v1/orders/" + orderId + "/cancel", atAnyFee("too_slow"));

        assertThat(cancelled.text("/fee/amount")).as(cancelled.body()).isEqualTo("0");
        assertThat(cancelled.text("/fault")).isEqualTo(fault);
    }
}
