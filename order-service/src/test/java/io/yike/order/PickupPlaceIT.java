package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// A pickup order names its place from the start. A change of place is announced, and makes cancelling free.
class PickupPlaceIT extends RoundJourney {

    private static final Map<String, Object> FAR = Map.of("lat", 31.2370, "lng", 121.4740);

    @BeforeEach
    void quotesNameTheirStore() {
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability")).willReturn(okJson("""
                {"serviceable": true, "storeId": "%s", "storeName": "Corner shop", "distanceMetres": 420,
                 "promiseSeconds": 540, "candidates": []}
                """.formatted(STORE))));
    }

    @Test
    void announcesThatAnOrderForLaterGoesToAnotherStore() {
        UUID orderId = placeQuoted(forTomorrow());
        assertThat(order(orderId).at("/pickupPlace/name").asString()).isEqualTo("Corner shop");

        Map<String, Object> first = held(orderId, STORE, "Corner shop");
        sendStoreEvent("store.pickup_held.v1", orderId, first);
        awaitField(orderId, "/pickupPlace/point/lat", "31.237");
        clock.advance(Duration.ofSeconds(5));
        Map<String, Object> second = held(orderId, NEXT_STORE, "Kiosk");
        sendStoreEvent("store.pickup_held.v1", orderId, second);
        JsonNode moved = published.await("order.pickup_moved.v1", orderId).path("data");
        sendStoreEvent("store.pickup_held.v1", orderId, second);
        sendStoreEvent("store.pickup_held.v1", orderId, first);
        acceptAtKiosk(orderId);

        assertThat(moved.path("placeName").asString()).isEqualTo("Kiosk");
        assertThat(moved.path("window")).isEqualTo(order(orderId).path("window"));
        assertThat(order(orderId).at("/pickupPlace/storeId").asString()).isEqualTo(NEXT_STORE.toString());
        assertThat(published.all("order.pickup_moved.v1", orderId)).hasSize(1);
        assertThat(fee(orderId)).isZero();
    }

    @Test
    void namesNoPlaceWhileAnotherStoreIsAsked() {
        UUID orderId = placeQuoted(pickup());

        UUID offerId = offer(orderId, NEXT_STORE, 1);
        assertThat(awaitState(orderId, "offered").has("pickupPlace")).isFalse();
        acceptAtKiosk(orderId, offerId);

        assertThat(published
                        .await("order.pickup_moved.v1", orderId)
                        .at("/data/placeName")
                        .asString())
                .isEqualTo("Kiosk");
        assertThat(asPlatform().get("/v1/orders/" + orderId + "/events").body()).contains("order.pickup_moved");
        assertThat(fee(orderId)).isZero();
    }

    @Test
    void keepsTheFeeAtTheQuotedStoreUntilThatMoves() {
        UUID orderId = placeQuoted(pickup());
        accept(orderId, offer(orderId, STORE, 1));
        assertThat(awaitState(orderId, "accepted").path("pickupPlace").has("changedAt"))
                .isFalse();
        assertThat(fee(orderId)).isPositive();

        sendStoreEvent("store.moved.v1", orderId, Map.of("orderId", orderId, "storeId", STORE, "storePoint", FAR));

        awaitField(orderId, "/pickupPlace/point/lat", "31.237");
        assertThat(fee(orderId)).isZero();
    }

    @Test
    void namesThePlaceOfARoundAndNotItsStore() {
        UUID orderId = placeAuthorised(with(pickup(), "roundId", openRound(newRound(1, 5))));
        sendStoreEvent("store.pickup_held.v1", orderId, held(orderId, STORE, "Corner shop"));
        accept(orderId, offer(orderId, STORE, 1));
        reportPacked(orderId);

        JsonNode ready = published.await("order.ready.v1", orderId).path("data");

        assertThat(ready.path("placeName").asString()).isEqualTo("East gate");
        assertThat(ready.path("window")).isEqualTo(order(orderId).path("window"));
        assertThat(order(orderId).at("/pickupPlace/name").asString()).isEqualTo("East gate");
        assertThat(order(orderId).path("pickupPlace").has("storeId")).isFalse();
    }

    private Map<String, Object> forTomorrow() {
        var start = clock.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS);
        return with(pickup(), "window", window(start, Duration.ofMinutes(30)));
    }

    private UUID placeQuoted(Map<String, Object> order) {
        var question = with(without(order, "payment"), "destination", Map.of("lat", 31.2304, "lng", 121.4737));
        return placeAuthorised(
                with(order, "quoteId", asPlatform().post("/v1/quotes", question).text("/quoteId")));
    }

    private Map<String, Object> held(UUID orderId, UUID storeId, String name) {
        return Map.of(
                "orderId", orderId, "storeId", storeId, "storeName", name, "storePoint", FAR, "at", secondsFromNow(0));
    }

    private void acceptAtKiosk(UUID orderId) {
        acceptAtKiosk(orderId, offer(orderId, NEXT_STORE, 2));
    }

    private void acceptAtKiosk(UUID orderId, UUID offerId) {
        var acceptance = with(with(fullAcceptance(orderId, offerId), "storeId", NEXT_STORE), "storeName", "Kiosk");
        sendStoreEvent("store.offer_accepted.v1", orderId, acceptance);
        awaitState(orderId, "accepted");
    }

    private long fee(UUID orderId) {
        return fen(
                asPlatform()
                        .get("/v1/orders/" + orderId + "/cancellation-terms")
                        .json(),
                "fee");
    }
}
