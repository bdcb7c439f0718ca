package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;

/// Opens rounds at a store that sells tea and water.
abstract class RoundJourney extends MoneyJourney {

    /// How long a test round stays open. It is shorter than the time that a buyer has to pay a checkout.
    protected static final Duration OPEN_FOR = Duration.ofMinutes(5);

    @BeforeEach
    void theStoreSellsTeaAndWater() {
        stores.stubFor(get(urlPathEqualTo("/v1/sellers/" + NEXT_STORE))
                .willReturn(okJson(
                        "{\"storeId\": \"%s\", \"name\": \"Kiosk\", \"point\": {\"lat\": 31.23, \"lng\": 121.47}}"
                                .formatted(NEXT_STORE))));
        stores.stubFor(get(urlPathEqualTo("/v1/sellers/" + STORE)).willReturn(okJson("""
                {"storeId": "%s", "name": "Corner shop", "secondName": "街角小店",
                 "point": {"lat": 31.2310, "lng": 121.4740}}
                """.formatted(STORE))));
        stores.stubFor(get(urlPathEqualTo("/v1/products")).willReturn(okJson("""
                {"items": [{"id": "1", "name": "Drinks", "sizes": [
                  {"sku": "tea", "name": "=Tea, green", "unit": "piece"},
                  {"sku": "water", "name": "矿泉水", "unit": "piece"}]}]}
                """)));
    }

    protected Map<String, Object> newRound(int fewest, int most) {
        Instant closesAt = clock.instant().plus(OPEN_FOR).truncatedTo(ChronoUnit.SECONDS);
        return Map.of(
                "storeId",
                STORE,
                "title",
                "Tea from the hills",
                "skus",
                List.of("tea", "water"),
                "closesAt",
                closesAt.toString(),
                "window",
                window(closesAt.plus(Duration.ofHours(2)), Duration.ofMinutes(10)),
                "fewestOrders",
                fewest,
                "mostOrders",
                most,
                "place",
                "East gate");
    }

    protected static Map<String, Object> window(Instant start, Duration length) {
        return Map.of("start", start.toString(), "end", start.plus(length).toString());
    }

    /// Returns the request that postpones a new round by about a day.
    protected Map<String, Object> laterWindow() {
        return Map.of(
                "window",
                window(
                        clock.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS),
                        Duration.ofMinutes(10)));
    }

    protected static Map<String, Object> newPoint() {
        return Map.of(
                "storeId",
                STORE,
                "name",
                "Plane Tree Estate",
                "point",
                Map.of("lat", 31.25, "lng", 121.49),
                "shareBasisPoints",
                1000);
    }

    /// Returns the path of a new pickup point.
    protected String point() {
        ApiResponse created = api.as(store).post("/v1/pickup-points", newPoint());
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return created.header("Location");
    }

    protected String invitationTo(String point) {
        return api.as(store).post(point + "/invitation").text("/token");
    }

    /// Makes the resident the organiser, and returns the point.
    protected String organisedBy(Caller resident, String point) {
        ApiResponse accepted = api.as(resident)
                .post(
                        point + "/acceptance",
                        Map.of(
                                "token",
                                invitationTo(point),
                                "name",
                                "Chen Hong",
                                "directions",
                                "Building 12, flat 101"));
        assertThat(accepted.status()).as(accepted.body()).isEqualTo(200);
        return point;
    }

    /// Other tests share the store, so the handover is forgotten once it has been handled.
    protected void theStoreChangedHands(int secondsAgo) {
        sendStoreEvent(
                "store.owner_left.v1",
                STORE,
                Map.of("departureId", STORE, "storeId", STORE, "at", secondsFromNow(-secondsAgo), "retired", false));
        Awaitility.await()
                .until(() -> jdbc.sql("delete from store_handover where store_id = ?")
                                .param(STORE)
                                .update()
                        == 1);
    }

    protected Map<String, Object> newRoundAt(String point) {
        return with(without(newRound(1, 20), "place"), "pickupPointId", point.substring(point.lastIndexOf('/') + 1));
    }

    /// Returns a pickup in a round for 25.00 in cash.
    protected static Map<String, Object> bag(UUID roundId, String name) {
        Map<String, Object> order = with(basket(), "fulfilment", "pickup");
        order.putAll(Map.of("roundId", roundId, "bagName", name, "payment", Map.of("method", "cash")));
        return order;
    }

    protected static Map<String, Object> entered(UUID roundId, String name) {
        return with(bag(roundId, name), "entered", true);
    }

    protected UUID openRound(Map<String, Object> round) {
        ApiResponse opened = api.as(store).post("/v1/rounds", round);
        assertThat(opened.status()).as(opened.body()).isEqualTo(201);
        return UUID.fromString(opened.text("/roundId"));
    }
}
