package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Orders that the store's own staff deliver. The buyer pays 25.00 for goods that cost 22.80 at the store, and a fee of
/// 4.00.
class StoreDeliveryIT extends MoneyJourney {

    private static final Map<String, Object> ALWAYS = Map.of("ownDelivery", "always");

    private final UUID deliveryId = UUID.randomUUID();

    @Test
    void passesTheStoresSettingToDispatchExceptForALocker() {
        UUID toDoor = acceptedWith(platform, with(delivery(), "reference", "SO-7"), STORE, ALWAYS);
        UUID toLocker = acceptedWith(platform, toLockerWithChoice(), STORE, ALWAYS);

        assertThat(event("order.accepted.v1", toDoor).path("ownDelivery").asString())
                .isEqualTo("always");
        assertThat(event("order.placed.v1", toDoor).path("reference").asString())
                .isEqualTo("SO-7");
        assertThat(order(toDoor).has("canChangeToPickup")).isFalse();
        assertThat(event("order.accepted.v1", toLocker).has("ownDelivery")).isFalse();
        assertThat(event("order.placed.v1", toLocker).path("toLocker").asBoolean())
                .isTrue();
    }

    @Test
    void settlesACounterOrderThatTheStoreDeliversForCash() {
        UUID orderId = UUID.fromString(api.as(store)
                .post("/v1/orders", with(counter(), "reference", "till-7"))
                .text("/orderId"));
        published.await("order.authorised.v1", orderId);
        sendStoreEvent(
                "store.counter_reserved.v1",
                orderId,
                with(
                        counterReserved(
                                orderId,
                                STORE,
                                List.of(
                                        Map.of("line", 1, "sku", "tea", "quantity", 2, "storeUnitPrice", yuan(650)),
                                        Map.of("line", 2, "sku", "water", "quantity", 6, "storeUnitPrice", yuan(200))),
                                yuan(2500)),
                        "ownDelivery",
                        "optional"));

        assertThat(event("order.accepted.v1", orderId).path("ownDelivery").asString())
                .isEqualTo("optional");
        assertThat(event("order.placed.v1", orderId).has("reference")).isFalse();
        deliverByStore(orderId, "cash");

        assertThat(shares(orderId)).as("the store has the cash that it is owed").isEmpty();
        assertThat(fen(money(orderId), "kept")).isEqualTo(2900);
    }

    @Test
    void showsTheBuyerThatTheStoreDeliversUntilItCallsACourier() {
        UUID orderId = acceptedWith(platform, delivery(), STORE, ALWAYS);
        otherServices.stubFor(get(urlPathEqualTo("/v1/deliveries/" + deliveryId + "/carrier"))
                .willReturn(okJson("{\"dropoffEta\": \"2026-11-23T10:16:00Z\", \"handledBy\": \"store\"}")));
        String position = "/v1/orders/" + orderId + "/courier-position";

        sendByStore(
                "delivery.assigned.v1",
                orderId,
                Map.of("pickupEta", secondsFromNow(0), "dropoffEta", secondsFromNow(600), "attempt", 1));
        awaitField(orderId, "/delivery/handledBy", "store");
        assertThat(asPlatform().get(position).text("/handledBy")).isEqualTo("store");

        sendByStore("delivery.unassigned.v1", orderId, Map.of("reason", "courier_withdrew"));
        assertThat(awaitField(orderId, "/delivery/state", "pending")
                        .path("delivery")
                        .has("handledBy"))
                .isFalse();
        assertThat(asPlatform().get(position).code()).isEqualTo("not_on_the_way");
    }

    @Test
    void paysTheStoreItsGoodsAndTheFee() {
        UUID orderId = deliverByStore(ready(delivery()), "provider");

        assertThat(shares(orderId)).isEqualTo(Map.of(SHOP, 2680L, platformParty, 220L, "provider", -2900L));
    }

    @ParameterizedTest
    @CsvSource({"cash", "card_at_door"})
    void leavesTheStoreOwingOnlyThePlatformsMarginIfItCollects(String method) {
        UUID orderId = deliverByStore(ready(with(delivery(), "payment", Map.of("method", method))), method);

        assertThat(shares(orderId)).isEqualTo(Map.of(SHOP, -220L, platformParty, 220L));
    }

    @ParameterizedTest
    @CsvSource({"courier", "carrier", "store"})
    void chargesTheStoreForARefundAtTheCarriersFault(String fault) {
        UUID orderId = deliverByStore(ready(delivery()), "provider");

        refunded(orderId, 400, "late", fault);
        assertThat(shares(orderId)).isEqualTo(Map.of(SHOP, 2280L, platformParty, 220L, "provider", -2500L));

        refunded(orderId, 2500, "item_damaged", fault);
        assertThat(shares(orderId)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"resident, 2680", "nobody, 400", "store, 0", "courier, 0", "carrier, 0"})
    void paysForAFailedTripUnlessTheStoreIsAtFault(String fault, long owedToStore) {
        UUID orderId = ready(delivery());

        sendByStore("delivery.returned.v1", orderId, Map.of("reason", "recipient_unreachable", "fault", fault));
        settled(orderId, "delivery.returned");

        assertThat(shares(orderId).getOrDefault(SHOP, 0L)).isEqualTo(owedToStore);
        assertThat(shares(orderId)).doesNotContainKey(courierParty);
    }

    private UUID deliverByStore(UUID orderId, String method) {
        Map<String, Object> data = new HashMap<>(Map.of("proof", "recipient_code"));
        if (!method.equals("provider")) {
            data.put("collected", Map.of("method", method, "amount", yuan(2900)));
        }
        sendByStore("delivery.delivered.v1", orderId, data);
        return settled(orderId, "delivery.delivered");
    }

    private void sendByStore(String type, UUID orderId, Map<String, Object> data) {
        sendDeliveryEvent(type, deliveryId, orderId, with(with(data, "courierId", courierId), "handledBy", "store"));
    }

    private JsonNode event(String type, UUID orderId) {
        return published.await(type, orderId).path("data");
    }
}
