package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.context.TestPropertySource;

/// A city in production that has no payment provider, and a currency without decimals.
@TestPropertySource(
        properties = {
            "YIKE_PROFILE=production",
            "yike.secrets[YIKE_DB_PASSWORD]=9f2c41d07be85a63c1d4e0f7",
            "yike.secrets[YIKE_AMQP_PASSWORD]=9f2c41d07be85a63c1d4e0f7",
            "yike.secrets[YIKE_CLIENT_SECRET]=9f2c41d07be85a63c1d4e0f7",
            "YIKE_PAYMENT_PROVIDER=none",
            "yike.payments.provider.url=",
            "yike.payments.provider.key=",
            "YIKE_COUNTRY=JP",
            "YIKE_CURRENCY=JPY",
            "YIKE_ZONE=Asia/Tokyo",
            "yike.order.terms.fee.base=330"
        })
class CityWithoutProviderIT extends Journey {

    @Test
    void offersCashOnly() {
        ApiResponse methods = api.as(Tokens.withoutRoles()).get("/v1/payment-methods");

        assertThat(methods.text("/cash")).isEqualTo("true");
        assertThat(methods.text("/online")).isEqualTo("false");
    }

    @Test
    void refusesACardOrderAtOnce() {
        ApiResponse refused = asPlatform()
                .post("/v1/orders", with(cashOrder(), "payment", Map.of("method", "provider", "token", "tok_good")));

        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.code()).isEqualTo("payment_method_not_offered");
        assertThat(asPlatform().get("/v1/orders").json().path("items")).isEmpty();
    }

    @Test
    void refusesACheckoutAtOnce() {
        ApiResponse refused = asPlatform()
                .post("/v1/orders", with(cashOrder(), "payment", Map.of("method", "provider", "checkout", true)));

        assertThat(refused.code()).isEqualTo("payment_method_not_offered");
    }

    @Test
    void startsWithTheTariffOfItsSettings() {
        ApiResponse tariff = api.as(Tokens.operator()).get("/v1/order-tariff");

        assertThat(tariff.text("/source")).isEqualTo("settings");
        assertThat(tariff.text("/terms/currency")).isEqualTo("JPY");
        assertThat(tariff.text("/terms/fee/base")).isEqualTo("330");
    }

    @Test
    void completesAndSettlesAnOrderPaidAtTheDoor() {
        UUID orderId = placeAuthorised(cashOrder());
        Map<String, Object> line =
                Map.of("line", 1, "sku", "tea", "quantity", 2, "outcome", "as_ordered", "storeUnitPrice", yen(150));
        sendStoreEvent(
                "store.offer_accepted.v1",
                orderId,
                with(offerAccepted(orderId, offer(orderId, STORE, 1), List.of(line)), "storeTotal", yen(300)));
        published.await("order.accepted.v1", orderId);
        UUID deliveryId = UUID.randomUUID();
        assignAndPickUp(deliveryId, orderId);
        sendDeliveryEvent(
                "delivery.delivered.v1",
                deliveryId,
                orderId,
                Map.of(
                        "courierId",
                        COURIER,
                        "proof",
                        "recipient_code",
                        "collected",
                        Map.of("method", "cash", "amount", yen(630))));

        assertThat(awaitState(orderId, "completed").at("/total/amount").asLong())
                .isEqualTo(630);
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneId.of("Asia/Tokyo"));
        ApiResponse statement = api.as(store).get("/v1/settlements/store:" + STORE + "/" + today);
        assertThat(statement.text("/currencies/0/currency")).isEqualTo("JPY");
        assertThat(statement.text("/currencies/0/owed/amount")).isEqualTo("300");
        assertThat(provider.getAllServeEvents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "+819012345678, +********5678",
        "+351912345678, +********5678",
        "+12025550123, +*******0123",
        "+6834002, +***4002"
    })
    void masksPhoneNumbersOfAnyCountry(String phone, String masked) {
        Map<String, Object> order = with(with(cashOrder(), "kind", "counter"), "storeId", STORE);
        String orderId = api.as(store)
                .post("/v1/orders", with(order, "recipient", Map.of("name", "Aoi", "phone", phone)))
                .text("/orderId");

        api.as(store).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));

        assertThat(api.as(store).get("/v1/orders/" + orderId).text("/recipient/phone"))
                .isEqualTo(masked);
    }

    @Test
    void storesARecipientsNumberAsItIsDialled() {
        Map<String, Object> recipient = Map.of("name", "Lin", "phone", "+86013800000000");

        var placed = asPlatform().post("/v1/orders", with(cashOrder(), "recipient", recipient));

        assertThat(placed.text("/recipient/phone")).as(placed.body()).isEqualTo("+8613800000000");
    }

    @ParameterizedTest
    @CsvSource({"+861380000001", "+8612345678901"})
    void rejectsARecipientWhoseNumberCannotExist(String phone) {
        Map<String, Object> order = with(with(cashOrder(), "kind", "counter"), "storeId", STORE);

        var refused = api.as(store).post("/v1/orders", with(order, "recipient", Map.of("name", "Aoi", "phone", phone)));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text("/fields/0/field")).isEqualTo("recipient.phone");
    }

    private static Map<String, Object> cashOrder() {
        return with(
                with(delivery(), "payment", Map.of("method", "cash")),
                "lines",
                List.of(Map.of("sku", "tea", "quantity", 2, "unitPrice", yen(150))));
    }

    private static Map<String, Object> yen(long amount) {
        return Map.of("amount", amount, "currency", "JPY");
    }
}
