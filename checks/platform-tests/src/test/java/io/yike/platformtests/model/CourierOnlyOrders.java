package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.District.money;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Carrier;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// A store only calls a courier for goods that it does not list. The bag is delivered, cancelled, returned or lost.
final class CourierOnlyOrders {

    /// Above the total from which listed goods are delivered for free.
    private static final long VALUE = 12_000;

    private final District district;
    private final SteppedServices services;
    private final Shop shop;
    private final Carrier courier;

    CourierOnlyOrders(District district) {
        this.district = district;
        services = district.services;
        shop = district.kiosk;
        courier = district.couriers.getLast();
    }

    void run() {
        JsonNode itemsBefore = items();
        services.dispatch
                .post(courier.caller(), "/v1/couriers/" + courier.id() + "/shift/start", null)
                .ok();
        refusals();
        delivered();
        cancelled();
        returned();
        lost();
        assertThat(items()).isEqualTo(itemsBefore);
    }

    private void refusals() {
        moveCourier(shop.point());
        assertThat(quote(request("Groceries", 50_001, Map.of())).code()).isEqualTo("declared_value_too_large");
        Map<String, Object> cigarettes = request("Cigarettes", VALUE, Map.of());
        assertThat(quote(cigarettes).ok().path("reason").asString()).isEqualTo("licence_missing");
        assertThat(order(place(cigarettes)).path("reason").asString()).isEqualTo("licence_missing");
        assertThat(quote(request("Cigarettes", VALUE, Map.of("needsNoLicence", true)))
                        .ok()
                        .path("serviceable")
                        .asBoolean())
                .isTrue();
        Map<String, Object> withCoupon = withRecipient(request("Groceries", VALUE, Map.of()));
        withCoupon.put("couponId", UUID.randomUUID());
        assertThat(services.orders.post(shop.party(), "/v1/orders", withCoupon).code())
                .isEqualTo("unlisted_not_possible");
    }

    private void delivered() {
        String id = placeQuoted(Map.of());
        String delivery = pickUp(id);
        moveCourier(district.home());
        step(delivery + "/arrive-at-dropoff", Map.of());
        JsonNode code = services.dispatch
                .get(shop.party(), delivery + "/recipient-code")
                .ok()
                .path("code");
        var cash = Map.of("method", "cash", "amount", order(id).path("total"));
        step(delivery + "/hand-over", Map.of("proof", "recipient_code", "recipientCode", code, "collected", cash));

        // The courier keeps the fee, and owes the rest of the cash.
        assertEnds(id, "completed", Map.of(shop.party(), VALUE, courier.account(), -VALUE));
    }

    private void cancelled() {
        String id = placeQuoted(Map.of("ageCheck", true));
        assertThat(order(id).path("ageRestricted").asBoolean()).isTrue();
        services.orders
                .post(shop.party(), "/v1/orders/" + id + "/cancel", Map.of("reason", "ordered_by_mistake"))
                .ok();

        assertEnds(id, "cancelled", Map.of());
    }

    /// The courier reports damage, but the store finds the goods intact.
    private void returned() {
        String id = placeQuoted(Map.of());
        String delivery = pickUp(id);
        step(delivery + "/fail", Map.of("reason", "goods_damaged"));
        services.dispatch.post(shop.party(), delivery + "/return", Map.of()).ok();
        assertEnds(id, "returned", Map.of(shop.party(), VALUE, courier.account(), -VALUE));

        JsonNode offer = offer(id);
        var saleable = Map.of("lines", List.of(Map.of("line", 1, "sku", offer.at("/lines/0/sku"))));
        services.stores
                .post(shop.party(), "/v1/offers/" + offer.path("id").asString() + "/restock", saleable)
                .ok();
        assertEnds(id, "returned", Map.of());
    }

    private void lost() {
        String id = placeQuoted(Map.of());
        pickUp(id);
        services.pass(Duration.ofMinutes(20));
        String incident = services.dispatch
                .get(OPERATOR, "/v1/incidents?state=open&deliveryId=" + deliveryId(id))
                .ok()
                .at("/items/0/incidentId")
                .asString();
        services.dispatch
                .post(OPERATOR, "/v1/incidents/" + incident + "/resolve", Map.of("decision", "declare_lost"))
                .ok();

        assertEnds(id, "returned", Map.of(shop.party(), VALUE, courier.account(), -VALUE));
    }

    private void assertEnds(String id, String state, Map<String, Long> balances) {
        services.pass(Duration.ofMinutes(1));
        assertThat(order(id).path("state").asString()).isEqualTo(state);
        List<List<String>> sums = services.orders.sql().rows("""
                select party, sum(amount) from ledger_entry join ledger_journal journal on journal.id = journal_id
                where reference = ? group by party having sum(amount) <> 0""", id);
        assertThat(sums.stream().collect(Collectors.toMap(List::getFirst, row -> Long.valueOf(row.getLast()))))
                .isEqualTo(balances);
    }

    /// The line's label is the SKU of one of the store's items, which must stay untouched.
    private Map<String, Object> request(String name, long value, Map<String, Boolean> unlisted) {
        var line = Map.of("sku", "rice", "name", name, "quantity", 1, "unitPrice", money(value), "unlisted", unlisted);
        return new HashMap<>(Map.of(
                "kind",
                "counter",
                "storeId",
                shop.id,
                "fulfilment",
                "delivery",
                "destination",
                district.home(),
                "lines",
                List.of(line)));
    }

    private Map<String, Object> withRecipient(Map<String, Object> request) {
        request.put("destination", Map.of("point", district.home(), "address", District.ADDRESS));
        request.putAll(Map.of("recipient", District.RECIPIENT, "payment", Map.of("method", "cash")));
        return request;
    }

    private ServiceApi.Response quote(Map<String, Object> request) {
        return services.orders.post(shop.party(), "/v1/quotes", request);
    }

    private String placeQuoted(Map<String, Boolean> unlisted) {
        moveCourier(shop.point());
        Map<String, Object> request = request("Groceries", VALUE, unlisted);
        JsonNode quote = quote(request).ok();
        assertThat(Sale.amount(quote, "deliveryFee")).isPositive();
        request.put("quoteId", quote.path("quoteId"));
        String id = place(request);
        assertThat(order(id).path("total")).isEqualTo(quote.path("total"));
        assertThat(offer(id).at("/lines/0/name").asString()).isEqualTo("Groceries");
        return id;
    }

    private String place(Map<String, Object> request) {
        JsonNode placed = services.orders
                .post(shop.party(), "/v1/orders", withRecipient(request))
                .ok();
        services.pass(Duration.ofSeconds(2));
        return placed.path("orderId").asString();
    }

    /// Returns the path of the delivery.
    private String pickUp(String id) {
        services.stores
                .post(shop.party(), "/v1/offers/" + offer(id).path("id").asString() + "/ready", Map.of())
                .ok();
        services.pass(Duration.ofSeconds(2));
        String delivery = "/v1/deliveries/" + deliveryId(id);
        services.dispatch
                .post(
                        courier.caller(),
                        "/v1/couriers/" + courier.id() + "/open-deliveries/" + deliveryId(id) + "/take",
                        null)
                .ok();
        step(delivery + "/arrive-at-pickup", Map.of());
        step(
                delivery + "/pick-up",
                Map.of(
                        "bagCode",
                        services.dispatch
                                .get(shop.party(), delivery + "/bag-code")
                                .ok()
                                .path("code")));
        return delivery;
    }

    private void step(String path, Map<String, ?> body) {
        services.dispatch.post(courier.caller(), path, body).ok();
        services.pass(Duration.ofSeconds(2));
    }

    private void moveCourier(Object point) {
        step(
                "/v1/couriers/" + courier.id() + "/positions",
                Map.of("positions", List.of(Map.of("point", point, "at", district.now()))));
    }

    private String deliveryId(String id) {
        return services.dispatch
                .get(OPERATOR, "/v1/deliveries?orderId=" + id)
                .ok()
                .at("/items/0/deliveryId")
                .asString();
    }

    private JsonNode order(String id) {
        return services.orders.get(shop.party(), "/v1/orders/" + id).ok();
    }

    private JsonNode offer(String id) {
        return services.stores
                .get(shop.party(), shop.path() + "/offers?orderId=" + id)
                .ok()
                .at("/items/0");
    }

    private JsonNode items() {
        return services.stores.get(shop.party(), shop.path() + "/items").ok();
    }
}
