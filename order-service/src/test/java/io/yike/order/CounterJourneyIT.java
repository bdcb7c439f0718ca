package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import io.yike.kit.testing.Answer;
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

        tellStore(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "licence_missing", "candidates", List.of()));

        JsonNode cancelled = published.await("order.cancelled.v1", orderId);
        assertThat(cancelled.at("/data/reason").asString()).isEqualTo("licence_missing");
        assertThat(cancelled.at("/data/fee/amount").asLong()).isZero();
    }

    @Test
    void bringsACounterOrderOnceItsStoreHasSaidWhatItTook() {
        Answer placed = api.as(store).post("/v1/orders", counter());
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        published.await("order.authorised.v1", orderId);
        tellStore(
                "store.counter_reserved.v1",
                orderId,
                Map.of(
                        "orderId",
                        orderId,
                        "storeId",
                        STORE,
                        "storePoint",
                        Map.of("lat", 31.2310, "lng", 121.4740),
                        "lines",
                        List.of(
                                Map.of("line", 1, "sku", "tea", "quantity", 2, "storeUnitPrice", yuan(650)),
                                Map.of("line", 2, "sku", "water", "quantity", 6, "storeUnitPrice", yuan(200))),
                        "storeTotal",
                        yuan(2500),
                        "readyAt",
                        in(300),
                        "promiseAt",
                        in(720)));
        JsonNode accepted = published.await("order.accepted.v1", orderId);
        storeSaysReady(orderId);
        UUID deliveryId = UUID.randomUUID();
        assignAndPickUp(deliveryId, orderId);
        tellDelivery(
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
    void asksForACounterStoreThatStaysSilent() {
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
    void asksForACounterStoreAgainWhenStoreServiceFails() {
        UUID orderId = takenAtTheCounter();
        OffsetDateTime firstTime = askedNext(orderId);
        counterStoreAnswers(answer -> answer.withStatus(503));
        clock.advance(Duration.ofSeconds(31));
        Awaitility.await().until(() -> askedNext(orderId).isAfter(firstTime) && timesAsked() > 0);
        assertThat(counterSees(orderId, "/state")).isEqualTo("accepted");
        assertThat(published.all("order.accepted.v1", orderId)).isEmpty();

        counterStoreAnswers(answer -> answer);
        clock.advance(Duration.ofSeconds(31));

        published.await("order.accepted.v1", orderId);
    }

    @Test
    void callsACounterOrderOffWhoseStoreNobodyCanTell() {
        UUID orderId = takenAtTheCounter();
        counterStoreAnswers(answer -> answer.withStatus(503));

        clock.advance(Duration.ofMinutes(10).plusSeconds(1));

        JsonNode cancelled = published.await("order.cancelled.v1", orderId);
        // Nobody was told of an acceptance, so nobody may wait for one.
        assertThat(cancelled.at("/data/from").asString()).isEqualTo("placed");
        assertThat(counterSees(orderId, "/reason")).isEqualTo("store_silent");
    }

    /// A slow store-service holds nobody who wants something of the order.
    @Test
    void cancelsACounterOrderWhileItsStoreIsBeingAsked() {
        UUID orderId = takenAtTheCounter();
        counterStoreAnswers(answer -> answer);
        CountDownLatch isAsked = new CountDownLatch(1);
        CountDownLatch mayAnswer = new CountDownLatch(1);
        stores.addMockServiceRequestListener((_, _) -> {
            isAsked.countDown();
            Awaitility.await().until(() -> mayAnswer.getCount() == 0);
        });
        clock.advance(Duration.ofSeconds(31));
        Awaitility.await().until(() -> isAsked.getCount() == 0);

        Answer cancelled = api.as(store).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));

        assertThat(cancelled.status()).as(cancelled.body()).isEqualTo(200);
        mayAnswer.countDown();
        Awaitility.await()
                .during(Duration.ofMillis(1_500))
                .atMost(Duration.ofSeconds(5))
                .until(() -> counterSees(orderId, "/state").equals("cancelled"));
        assertThat(published.all("order.accepted.v1", orderId)).isEmpty();
    }

    private UUID takenAtTheCounter() {
        UUID orderId =
                UUID.fromString(api.as(store).post("/v1/orders", counter()).text("/orderId"));
        published.await("order.authorised.v1", orderId);
        return orderId;
    }

    /// store-service tells what the counter's store sells at what price, or fails to.
    private void counterStoreAnswers(UnaryOperator<ResponseDefinitionBuilder> how) {
        stores.resetRequests();
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability"))
                .withRequestBody(matchingJsonPath("$.storeId", equalTo(STORE.toString())))
                .willReturn(how.apply(okJson("""
                        {"serviceable": true, "storeId": "%s", "storePoint": {"lat": 31.2310, "lng": 121.4740},
                         "distanceMetres": 420, "promiseSeconds": 540, "candidates": [],
                         "lines": [
                           {"sku": "tea", "quantity": 2, "storeUnitPrice": {"amount": 650, "currency": "CNY"}},
                           {"sku": "water", "quantity": 6, "storeUnitPrice": {"amount": 200, "currency": "CNY"}}]}
                        """.formatted(STORE)))));
    }

    private String counterSees(UUID orderId, String pointer) {
        return api.as(store).get("/v1/orders/" + orderId).text(pointer);
    }

    private int timesAsked() {
        return stores.countRequestsMatching(
                        postRequestedFor(urlPathEqualTo("/v1/serviceability")).build())
                .getCount();
    }

    private OffsetDateTime askedNext(UUID orderId) {
        return jdbc.sql("select due from deadline where kind = 'order-counter-store' and id = :id")
                .param("id", orderId.toString())
                .query(OffsetDateTime.class)
                .single();
    }
}
