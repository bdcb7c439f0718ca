package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.anyRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Orders whose money is with the store or platform that placed them, or with a card terminal.
class PaidAlreadyIT extends MoneyJourney {

    private static final Map<String, Object> PAID = Map.of("method", "provider", "paidAlready", true);

    private final UUID shopId = UUID.randomUUID();
    private final String shopParty = "store:" + shopId;
    private final Caller counterCaller = Tokens.caller(Role.STORE, shopParty);

    @Test
    void leavesTheStoreOwingTheFeeOfAnOrderPaidAtItsCounter() {
        UUID orderId = paidAtTheCounter();
        sendStoreEvent(
                "store.counter_reserved.v1",
                orderId,
                counterReserved(
                        orderId,
                        shopId,
                        List.of(Map.of("line", 1, "sku", "rice", "quantity", 1, "storeUnitPrice", yuan(3000))),
                        yuan(3000)));
        JsonNode accepted = published.await("order.accepted.v1", orderId).path("data");

        handedOver(orderId, null, 400, 0);

        assertThat(accepted.has("collect")).isFalse();
        assertThat(shares(orderId)).isEqualTo(Map.of(shopParty, -400L, courierParty, 400L));
        assertThat(api.as(counterCaller)
                        .get("/v1/accounts/" + shopParty + "/statement" + thisWeek())
                        .text("/closing/amount"))
                .isEqualTo("-400");
        assertThat(asOperator().get("/v1/accounts/" + courierParty).text("/cashHeld/amount"))
                .isEqualTo("0");
        assertThat(fen(money(orderId), "kept")).isEqualTo(3400);
        assertThat(provider.findAll(anyRequestedFor(anyUrl())))
                .noneMatch(call -> (call.getUrl() + call.getBodyAsString()).contains(orderId.toString()));
    }

    /// store-service then keeps the regular price of an item with a special price.
    @Test
    void sendsTheCountersOwnPriceToStoreServiceOnlyIfTheBuyerHasPaidIt() {
        Map<String, Object> unpaid = with(with(counter(), "storeId", shopId), "payment", Map.of("method", "cash"));
        assertThat(api.as(counterCaller).post("/v1/orders", unpaid).status()).isEqualTo(201);
        paidAtTheCounter();

        assertThat(stores.findAll(anyRequestedFor(anyUrl())))
                .map(call -> call.getBodyAsString())
                .filteredOn(body -> body.contains(shopId.toString()))
                .satisfiesExactly(
                        body -> assertThat(body).doesNotContain("unitPrice"),
                        body -> assertThat(body).contains("\"unitPrice\":{\"amount\":3000"));
    }

    @Test
    void hasTheStoreRefundACounterOrderThatIsCancelled() {
        UUID orderId = paidAtTheCounter();

        api.as(counterCaller).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));
        settled(orderId, "order.cancelled");

        JsonNode money = money(orderId);
        long due = fen(money, "refundDue");
        assertThat(fen(money, "paid")).isEqualTo(3400);
        assertThat(due).isPositive().isEqualTo(3400 - fen(money, "kept"));
        assertThat(fen(money, "released")).isZero();
        assertThat(money.at("/refunds/0/to").asString()).isEqualTo("cash");
        assertThat(owed(shopParty, orderId)).isEqualTo(-due);
        String refundId = api.as(counterCaller).get("/v1/cash-refunds").text("/items/0/refundId");
        assertThat(api.as(counterCaller)
                        .post("/v1/cash-refunds/" + refundId + "/payment")
                        .text("/state"))
                .isEqualTo("paid");
        assertThat(fen(money(orderId), "refunded")).isEqualTo(due);
        assertThat(shares(orderId)).isEmpty();
    }

    @Test
    void acceptsItOnlyFromACounterOrAListedPlatform() {
        Map<String, Object> order = with(delivery(), "payment", PAID);
        Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());

        assertThat(api.as(resident).post("/v1/orders", order).code()).isEqualTo("paid_already_not_allowed");
        assertThat(asPlatform().post("/v1/orders", order).code()).isEqualTo("paid_already_not_allowed");
        setPaidAlreadyAllowed(true);
        JsonNode payment = order(place(order)).path("payment");
        assertThat(payment.path("paidAlready").asBoolean()).isTrue();
        assertThat(fen(payment, "collected")).isEqualTo(2900);
        assertThat(asPlatform()
                        .post("/v1/orders", with(order, "payment", with(PAID, "method", "cash")))
                        .code())
                .isEqualTo("payment_method_not_possible");
        assertThat(asPlatform()
                        .post("/v1/orders", with(order, "payment", with(PAID, "token", "tok_good")))
                        .code())
                .isEqualTo("payment_token_not_possible");
        setPaidAlreadyAllowed(false);
        assertThat(asPlatform().post("/v1/orders", order).code()).isEqualTo("paid_already_not_allowed");
    }

    /// The platform sells for 25.00 what the store gives for 22.80, and delivery costs 4.00.
    @Test
    void hasAPlatformHoldTheMoneyAndMakeTheRefunds() {
        setPaidAlreadyAllowed(true);
        UUID orderId = handedOver(ready(with(delivery(), "payment", PAID)), null, 400, 0);
        assertThat(shares(orderId)).isEqualTo(Map.of(platformParty, -2680L, SHOP, 2280L, courierParty, 400L));

        String refundId = refunded(orderId, 1250, "item_damaged", "store");
        String path = "/v1/cash-refunds/" + refundId + "/payment";

        assertThat(money(orderId).at("/refunds/0/status").asString()).isEqualTo("pending");
        assertThat(api.as(store).get("/v1/cash-refunds").body()).doesNotContain(refundId);
        assertThat(api.as(store).post(path).status()).isEqualTo(404);
        assertThat(asPlatform().post(path).status()).isEqualTo(200);
        assertThat(shares(orderId)).isEqualTo(Map.of(platformParty, -1540L, SHOP, 1140L, courierParty, 400L));
        assertThat(fen(order(orderId).path("payment"), "refunded")).isEqualTo(1250);
    }

    @Test
    void owesTheBuyerEverythingWhenNoStoreAccepts() {
        setPaidAlreadyAllowed(true);
        UUID orderId = placeAuthorised(with(delivery(), "payment", PAID));

        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "stores_declined", "candidates", List.of()));
        settled(orderId, "order.unfulfilled");

        assertThat(fen(money(orderId), "refundDue")).isEqualTo(2900);
        assertThat(shares(orderId)).isEqualTo(Map.of(platformParty, -2900L, "refunds_due", 2900L));
    }

    @Test
    void takesResaleableLinesFromTheStoreAtItsOwnPrice() {
        setPaidAlreadyAllowed(true);
        UUID orderId = broughtBack(ready(with(delivery(), "payment", PAID)), "resident");

        api.as(store).post("/v1/orders/" + orderId + "/resale", Map.of("lines", List.of(2)));

        assertThat(fen(money(orderId), "refundDue")).isEqualTo(1200);
        assertThat(shares(orderId)).containsEntry(SHOP, 1200L).containsEntry("refunds_due", 1200L);
    }

    @Test
    void doesNotBookACardPaymentAtTheDoorAsTheCouriersCash() {
        UUID orderId = ready(with(delivery(), "payment", Map.of("method", "card_at_door")));

        sendDeliveryEvent(
                "delivery.delivered.v1",
                UUID.randomUUID(),
                orderId,
                Map.of(
                        "courierId",
                        courierId,
                        "courierPay",
                        yuan(400),
                        "proof",
                        "recipient_code",
                        "collected",
                        Map.of("method", "card_at_door", "amount", yuan(2900))));
        settled(orderId, "delivery.delivered");

        assertThat(shares(orderId)).containsEntry("card_terminal", -2900L).containsEntry(courierParty, 400L);
        assertThat(asOperator().get("/v1/accounts/" + courierParty).text("/cashHeld/amount"))
                .isEqualTo("0");
        ApiResponse received = asOperator()
                .post(
                        "/v1/transfers",
                        Map.of(
                                "party",
                                "card_terminal",
                                "kind",
                                "payment_received",
                                "amount",
                                yuan(2900),
                                "reference",
                                orderId.toString()));
        assertThat(received.status()).as(received.body()).isEqualTo(201);
    }

    /// Places a counter order that is paid already, with goods for 30.00 and a fee of 4.00.
    private UUID paidAtTheCounter() {
        Map<String, Object> order = with(with(counter(), "storeId", shopId), "payment", PAID);
        order.put("lines", List.of(Map.of("sku", "rice", "quantity", 1, "unitPrice", yuan(3000))));
        ApiResponse placed = api.as(counterCaller).post("/v1/orders", order);
        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        published.await("order.authorised.v1", orderId);
        return orderId;
    }

    private void setPaidAlreadyAllowed(boolean paidAlready) {
        String path = "/v1/payment-methods/platforms/" + platformId;
        asOperator().put(path, Map.of("paidAlready", paidAlready));
        assertThat(asPlatform().get(path).json().path("paidAlready").asBoolean())
                .isEqualTo(paidAlready);
    }
}
