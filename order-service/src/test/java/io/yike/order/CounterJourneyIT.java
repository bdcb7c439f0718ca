package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.yike.kit.testing.ApiResponse;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Orders that a store takes at its counter.
class CounterJourneyIT extends Journey {

    @Test
    void cancelsACounterOrderAtOnceWhenTheStoreLacksALicence() {
        UUID orderId =
                UUID.fromString(api.as(store).post("/v1/orders", counter()).text("/orderId"));
        published.await("order.authorised.v1", orderId);

        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "licence_missing", "candidates", List.of()));

        JsonNode cancelled = published.await("order.cancelled.v1", orderId);
        assertThat(cancelled.at("/data/reason").asString()).isEqualTo("licence_missing");
        assertThat(cancelled.at("/data/fee/amount").asLong()).isZero();
    }

    @Test
    void collectsLessAtTheDoorIfAnItemOfAPhoneOrderIsMissing() {
        UUID orderId =
                UUID.fromString(api.as(store).post("/v1/orders", counter()).text("/orderId"));
        published.await("order.authorised.v1", orderId);
        var tea = line(1, "tea", 2, "as_ordered", 650);
        var change = offerAccepted(orderId, UUID.randomUUID(), List.of(tea, line(2, "water", 1, "reduced", 200)));
        change.putAll(Map.of("automatic", true, "changedAt", secondsFromNow(1), "storeTotal", yuan(1500)));
        var water = without(line(2, "water", 6, "as_ordered", 200), "outcome");

        sendStoreEvent(
                "store.counter_reserved.v1",
                orderId,
                counterReserved(orderId, STORE, List.of(without(tea, "outcome"), water), yuan(2500)));
        sendStoreEvent("store.offer_accepted.v1", orderId, change);

        JsonNode changed = published.await(
                "order.accepted.v1",
                event -> event.path("subject").asString().equals(orderId.toString())
                        && event.path("data").has("changedAt"));
        assertThat(changed.at("/data/collect/amount/amount").asLong()).isEqualTo(1900);
        assertThat(api.as(store)
                        .post("/v1/orders/" + orderId + "/pass-on", Map.of("reason", "store_too_busy"))
                        .status())
                .isEqualTo(409);
    }

    @Test
    void deliversACounterOrderAfterItsStockIsReserved() {
        ApiResponse placed = api.as(store).post("/v1/orders", counter());
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        published.await("order.authorised.v1", orderId);
        sendStoreEvent(
                "store.counter_reserved.v1",
                orderId,
                counterReserved(
                        orderId,
                        STORE,
                        List.of(
                                Map.of("line", 1, "sku", "tea", "quantity", 2, "storeUnitPrice", yuan(650)),
                                Map.of("line", 2, "sku", "water", "quantity", 6, "storeUnitPrice", yuan(200))),
                        yuan(2500)));
        JsonNode accepted = published.await("order.accepted.v1", orderId);
        reportPacked(orderId);
        UUID deliveryId = UUID.randomUUID();
        assignAndPickUp(deliveryId, orderId);
        sendDeliveryEvent(
                "delivery.delivered.v1",
                deliveryId,
                orderId,
                Map.of(
                        "courierId",
                        COURIER,
                        "fleetId",
                        FLEET,
                        "proof",
                        "recipient_code",
                        "collected",
                        Map.of("method", "cash", "amount", yuan(2900))));

        JsonNode completed = published.await("order.completed.v1", orderId);

        assertThat(accepted.at("/data/collect/amount/amount").asLong()).isEqualTo(2900);
        assertThat(accepted.at("/data/kind").asString()).isEqualTo("counter");
        assertThat(completed.at("/data/total/amount").asLong()).isEqualTo(2900);
        assertThat(owed("fleet:" + FLEET, orderId)).isEqualTo(-2900 + 400);
    }

    @Test
    void queriesStoreServiceIfTheReservationEventIsOverdue() {
        UUID orderId = takenAtTheCounter();
        counterStoreAnswers(answer -> answer);

        clock.advance(Duration.ofSeconds(31));

        assertThat(published
                        .await("order.accepted.v1", orderId)
                        .at("/data/storePoint/lat")
                        .asDouble())
                .isEqualTo(31.2310);
    }

    @Test
    void retriesTheQueryIfStoreServiceFails() {
        UUID orderId = takenAtTheCounter();
        OffsetDateTime firstTime = nextQueryAt(orderId);
        counterStoreAnswers(answer -> answer.withStatus(503));
        clock.advance(Duration.ofSeconds(31));
        Awaitility.await().until(() -> nextQueryAt(orderId).isAfter(firstTime) && queryCount() > 0);
        assertThat(readAsCounter(orderId, "/state")).isEqualTo("accepted");
        assertThat(published.all("order.accepted.v1", orderId)).isEmpty();

        counterStoreAnswers(answer -> answer);
        clock.advance(Duration.ofSeconds(31));

        published.await("order.accepted.v1", orderId);
    }

    @Test
    void cancelsACounterOrderIfStoreServiceStaysUnavailable() {
        UUID orderId = takenAtTheCounter();
        counterStoreAnswers(answer -> answer.withStatus(503));

        clock.advance(Duration.ofMinutes(10).plusSeconds(1));

        JsonNode cancelled = published.await("order.cancelled.v1", orderId);
        // No acceptance was published, so consumers must not wait for one.
        assertThat(cancelled.at("/data/from").asString()).isEqualTo("placed");
        assertThat(readAsCounter(orderId, "/reason")).isEqualTo("store_silent");
    }

    /// A slow response from store-service must not block other requests for the order.
    @Test
    void cancelsACounterOrderDuringAQueryToStoreService() {
        UUID orderId = takenAtTheCounter();
        counterStoreAnswers(answer -> answer);
        CountDownLatch queryStarted = new CountDownLatch(1);
        CountDownLatch mayRespond = new CountDownLatch(1);
        stores.addMockServiceRequestListener((_, _) -> {
            queryStarted.countDown();
            Awaitility.await().until(() -> mayRespond.getCount() == 0);
        });
        clock.advance(Duration.ofSeconds(31));
        Awaitility.await().until(() -> queryStarted.getCount() == 0);

        ApiResponse cancelled =
                api.as(store).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));

        assertThat(cancelled.status()).as(cancelled.body()).isEqualTo(200);
        mayRespond.countDown();
        Awaitility.await()
                .during(Duration.ofMillis(1_500))
                .atMost(Duration.ofSeconds(5))
                .until(() -> readAsCounter(orderId, "/state").equals("cancelled"));
        assertThat(published.all("order.accepted.v1", orderId)).isEmpty();
    }

    private UUID takenAtTheCounter() {
        UUID orderId =
                UUID.fromString(api.as(store).post("/v1/orders", counter()).text("/orderId"));
        published.await("order.authorised.v1", orderId);
        return orderId;
    }

    /// Stubs store-service's response with the goods and prices of the counter's store, as changed by `how`.
    private void counterStoreAnswers(UnaryOperator<ResponseDefinitionBuilder> adjustResponse) {
        stores.resetRequests();
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability"))
                .withRequestBody(matchingJsonPath("$.storeId", equalTo(STORE.toString())))
                .willReturn(adjustResponse.apply(okJson("""
                        {"serviceable": true, "storeId": "%s", "storePoint": {"lat": 31.2310, "lng": 121.4740},
                         "distanceMetres": 420, "promiseSeconds": 540, "candidates": [],
                         "lines": [
                           {"sku": "tea", "quantity": 2, "storeUnitPrice": {"amount": 650, "currency": "CNY"}},
                           {"sku": "water", "quantity": 6, "storeUnitPrice": {"amount": 200, "currency": "CNY"}}]}
                        """.formatted(STORE)))));
    }

    private String readAsCounter(UUID orderId, String pointer) {
        return api.as(store).get("/v1/orders/" + orderId).text(pointer);
    }

    private int queryCount() {
        return stores.countRequestsMatching(
                        postRequestedFor(urlPathEqualTo("/v1/serviceability")).build())
                .getCount();
    }

    private OffsetDateTime nextQueryAt(UUID orderId) {
        return jdbc.sql("select due from deadline where kind = 'order-counter-store' and id = :id")
                .param("id", orderId.toString())
                .query(OffsetDateTime.class)
                .single();
    }
}
