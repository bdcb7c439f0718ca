package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.FakeDeductions;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.Tokens;
import io.yike.payments.Money;
import io.yike.payments.checkout.AccountStatus;
import io.yike.payments.checkout.Checkout;
import io.yike.payments.checkout.Way;
import io.yike.payments.paidfirst.CheckoutOffer;
import io.yike.payments.paidfirst.CheckoutSettings;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A city whose checkouts pay the stores. The store asks 22.80 for the basket, and delivery costs 4.00.
@Import(DirectPaymentIT.StoreMode.class)
class DirectPaymentIT extends CouponJourney {

    private static final String ACCOUNTS = "/v1/payment-methods/stores/" + STORE;
    private static final String WECHAT = ACCOUNTS + "/merchants/wechatpay";
    private static final Map<String, Object> ID = Map.of("merchantId", "1900000109");

    private final Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());

    @Autowired
    private FakeWallet wallet;

    @BeforeEach
    void theStoreHasAConfirmedId() {
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability")).willReturn(okJson("""
                {"serviceable": true, "storeId": "%s", "storeName": "Corner shop", "distanceMetres": 420,
                  "promiseSeconds": 540, "candidates": [], "lines": [
                    {"sku": "tea", "quantity": 2, "storeUnitPrice": {"amount": 600, "currency": "CNY"}},
                    {"sku": "water", "quantity": 6, "storeUnitPrice": {"amount": 180, "currency": "CNY"}}]}
                """.formatted(STORE))));
        asOperator().put(WECHAT, with(ID, "deducts", false));
        asOperator().put(WECHAT + "/confirmation", ID);
        wallet.opened.clear();
        wallet.refunds.clear();
    }

    @Test
    void aNewOwnerIsNotPaidIntoTheFormerOwnersAccount() {
        assertThat(asOperator().get(ACCOUNTS).body()).doesNotContain("unconfirmed");

        sendStoreEvent(
                "store.owner_left.v1",
                STORE,
                Map.of(
                        "departureId",
                        STORE,
                        "storeId",
                        STORE,
                        "at",
                        clock.instant().toString(),
                        "retired",
                        false));

        await(() -> asOperator().get(ACCOUNTS).body().contains("unconfirmed"));
    }

    @Test
    void showsTheLaterDeadlineOfAnAlertedStore() {
        UUID orderId = paid();
        UUID offerId = offer(orderId, STORE, 1);
        String deadline =
                clock.instant().plusSeconds(240).truncatedTo(ChronoUnit.SECONDS).toString();

        sendStoreEvent(
                "store.offer_extended.v1",
                orderId,
                Map.of("orderId", orderId, "offerId", offerId, "expiresAt", deadline));

        await(() -> deadline.equals(asOperator()
                .get("/v1/orders/" + orderId)
                .json()
                .path("offerExpiresAt")
                .asString("")));
    }

    @Test
    void paysTheStoreWhichThenOwesTheFee() {
        UUID orderId = paid();
        accept(orderId, offer(orderId, STORE, 1));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);

        handedOver(orderId, null, 400, 0);

        assertThat(shares(orderId)).isEqualTo(Map.of(SHOP, -400L, courierParty, 400L));

        asOperator()
                .post(
                        "/v1/orders/" + orderId + "/refunds",
                        Map.of("amount", yuan(600), "reason", "item_damaged", "fault", "store"));
        await(() -> fen(money(orderId), "refunded") == 600);

        assertThat(refunds()).contains("600 from 1900000109");
        assertThat(shares(orderId)).isEqualTo(Map.of(SHOP, -400L, courierParty, 400L));
    }

    @ParameterizedTest
    @CsvSource({"city, 0, 300", "store, 650, 0"})
    void deductsNothingFromAStoreThatIsOwedAVoucher(String payer, long deduction, long owedToStore) {
        theGrocerIsOpen();
        asOperator().put(WECHAT, with(ID, "deducts", true));
        Map<String, Object> order = with(
                orderWith(lin, couponOf(lin, campaign(with(vouchers(), "payer", payer)))),
                "payment",
                Map.of("method", "provider", "checkout", true));
        UUID orderId = atFivePercent(() -> idOf(api.as(lin).post("/v1/orders", order)));
        wallet.pay(api, wallet.start(api.as(lin), "/v1/orders/" + orderId));
        published.await("order.authorised.v1", orderId);
        sendStoreEvent(
                "store.offer_accepted.v1",
                orderId,
                offerAccepted(orderId, offer(orderId, STORE, 1), List.of(RICE, MILKS)));
        published.await("order.accepted.v1", orderId);

        handedOver(orderId, null, 400, 0);
        if (deduction > 0) {
            awaitDeducted(orderId, deduction);
        }

        assertThat(checkout().deduction()).isEqualTo(deduction == 0 ? null : new Money(deduction, "CNY"));
        assertThat(shares(orderId).getOrDefault(SHOP, 0L)).isEqualTo(owedToStore);
    }

    @Test
    void refundsFromTheAccountThatWasPaidWhenTheStoreDeclines() {
        UUID orderId = paid();
        asOperator().delete(WECHAT);

        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "stores_declined", "candidates", List.of()));
        await(() -> refunds().contains("2680 from 1900000109"));

        JsonNode order = api.as(resident).get("/v1/orders/" + orderId).json();
        assertThat(order.path("state").asString()).isEqualTo("unfulfilled");
        assertThat(order.path("onlyStoreId").asString()).isEqualTo(STORE.toString());
        assertThat(shares(orderId)).isEmpty();
    }

    @Test
    void deductsTheFeeAndCommissionAndReturnsTheShareOfEachRefund() {
        UUID orderId = packedWithDeduction(500);
        assertThat(checkout().deduction()).isEqualTo(new Money(514, "CNY"));

        handedOver(orderId, null, 400, 0);
        awaitDeducted(orderId, 514);
        assertThat(shares(orderId)).isEqualTo(Map.of("provider", -514L, "city", 114L, courierParty, 400L));

        refund(orderId, 600, "item_damaged", "store");
        awaitDeducted(orderId, 484);
        refund(orderId, 400, "late", "nobody");
        awaitDeducted(orderId, 84);

        assertThat(shares(orderId)).isEqualTo(Map.of("provider", -84L, "city", -316L, courierParty, 400L));
        assertThat(asOperator()
                        .get("/v1/accounts/" + SHOP + "/statement" + thisWeek())
                        .body())
                .contains("\"deduction\":514,\"deduction_return\":-430");
        assertThat(asOperator().get("/v1/settlements/" + SHOP + "/" + today()).body())
                .contains("deduction_return");
    }

    @Test
    void returnsTheDeductionAfterTheStoresOwnRefundAndAfterAnAdjustment() {
        UUID orderId = packedWithDeduction(500);
        handedOver(orderId, null, 400, 0);
        awaitDeducted(orderId, 514);
        String path = "/v1/orders/" + orderId;

        api.as(store).post(path + "/refunds", Map.of("reason", "item_damaged", "lines", List.of(1)));
        awaitDeducted(orderId, 454);
        await(() -> refunds().contains("1200 from 1900000109"));
        asOperator()
                .post(
                        path + "/adjustments",
                        Map.of("from", "city", "to", SHOP, "amount", yuan(54), "reason", "Waived"));
        awaitDeducted(orderId, 400);

        assertThat(shares(orderId)).isEqualTo(Map.of("provider", -400L, courierParty, 400L));
    }

    @Test
    void leavesTheRestAboveTheCapADebt() {
        UUID orderId = packedWithDeduction(2500);

        handedOver(orderId, null, 400, 0);

        awaitDeducted(orderId, 804);
        assertThat(shares(orderId)).containsEntry(SHOP, 804L - 400 - 570);
    }

    @Test
    void deductsOnlyTheCommissionIfTheStoreDelivers() {
        UUID orderId = packedWithDeduction(500);

        sendDeliveryEvent(
                "delivery.delivered.v1",
                UUID.randomUUID(),
                orderId,
                Map.of("proof", "recipient_code", "courierId", courierId, "handledBy", "store"));

        awaitDeducted(orderId, 114);
        assertThat(shares(orderId)).isEqualTo(Map.of("provider", -114L, "city", 114L));
    }

    @Test
    void deductsOnlyTheCommissionOfWhatIsCollectedAfterAShortageAndAChangeToPickup() {
        UUID orderId = paidWithDeduction(500);
        Map<String, Object> acceptance = offerAccepted(
                orderId,
                offer(orderId, STORE, 1),
                List.of(line(1, "tea", 1, "reduced", 600), line(2, "water", 6, "as_ordered", 180)));
        sendStoreEvent("store.offer_accepted.v1", orderId, with(acceptance, "storeTotal", yuan(1680)));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        String path = "/v1/orders/" + orderId;

        api.as(resident).post(path + "/change-to-pickup");
        api.as(store)
                .post(
                        path + "/collect",
                        Map.of(
                                "code",
                                api.as(resident).get(path + "/pickup-code").text("/code")));

        awaitDeducted(orderId, 84);
        assertThat(refunds()).contains("1000 from 1900000109");
        assertThat(shares(orderId)).isEqualTo(Map.of("provider", -84L, "city", 84L));
    }

    @Test
    void releasesTheFundsOfAnOrderThatTheStoreDeclines() {
        UUID orderId = paidWithDeduction(500);

        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "stores_declined", "candidates", List.of()));

        awaitDeducted(orderId, 0);
        assertThat(shares(orderId)).isEmpty();
    }

    @Test
    void deductsOnlyFromAnAccountWhoseProviderAllowsIt() {
        Map<String, Object> unauthorised = Map.of("merchantId", FakeDeductions.UNAUTHORISED);
        asOperator().put(WECHAT, with(ID, "deducts", true));

        assertThat(asOperator().put(WECHAT, with(unauthorised, "deducts", true)).code())
                .isEqualTo("deduction_not_allowed");

        assertThat(asOperator().put(WECHAT, ID).text("/merchants/0/deducts")).isEqualTo("true");
        assertThat(asOperator().put(WECHAT, unauthorised).text("/merchants/0/deducts"))
                .isEqualTo("false");
    }

    @Test
    void reportsTheChosenPayee() {
        assertThat(asOperator().get("/v1/payment-methods").text("/payee")).isEqualTo("store");
    }

    @Test
    void requiresAQuoteAndItsStore() {
        Map<String, Object> order = order(quote());

        assertThat(refusal(without(order, "onlyStoreId"))).isEqualTo("store_required");
        assertThat(refusal(without(order, "quoteId"))).isEqualTo("quote_required");
        assertThat(refusal(with(order, "onlyStoreId", NEXT_STORE))).isEqualTo("quote_for_another_basket");
    }

    @Test
    void offersPaymentAtTheDoorOnlyUntilAChangedIdIsConfirmed() {
        assertThat(asOperator().put(WECHAT, ID).text("/merchants/0/state")).isEqualTo("confirmed");
        assertThat(quote().text("/checkoutWays/0")).isEqualTo("wechat_native");

        ApiResponse changed = asOperator().put(WECHAT, Map.of("merchantId", "1900000110"));

        assertThat(changed.text("/merchants/0/state")).isEqualTo("unconfirmed");
        assertThat(asOperator().put(WECHAT + "/confirmation", ID).code()).isEqualTo("merchant_id_differs");
        ApiResponse quote = quote();
        assertThat(quote.json().path("checkoutWays").toString()).isEqualTo("[]");
        assertThat(refusal(order(quote))).isEqualTo("store_not_payable_online");
        assertThat(api.as(resident)
                        .post("/v1/orders", with(order(quote), "payment", Map.of("method", "cash")))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void confirmsOnlyAnAccountThatCanBePaidAndKeepsItsWarnings() {
        String account = "1900000111";
        Map<String, Object> id = Map.of("merchantId", account);
        String confirmation = WECHAT + "/confirmation";
        wallet.accounts.put(account, new AccountStatus.NotConnected());
        assertThat(asOperator().put(confirmation, id).code()).isEqualTo("merchant_id_differs");
        asOperator().put(WECHAT, id);

        assertThat(asOperator().put(confirmation, id).code()).isEqualTo("merchant_not_connected");
        wallet.accounts.put(account, new AccountStatus.ChargesDisabled());
        assertThat(asOperator().put(confirmation, id).code()).isEqualTo("merchant_charges_disabled");
        wallet.accounts.put(account, new AccountStatus.Unknown("timeout"));
        assertThat(asOperator().put(confirmation, id).status()).isEqualTo(503);
        assertThat(quote().json().path("checkoutWays")).isEmpty();

        wallet.accounts.put(account, new AccountStatus.Usable(List.of(AccountStatus.Warning.NOT_CHECKED)));
        assertThat(asOperator().put(confirmation, id).text("/merchants/0/warnings/0"))
                .isEqualTo("not_checked");
        wallet.accounts.put(account, new AccountStatus.Usable(List.of(AccountStatus.Warning.OPERATOR_PAYS_FEES)));
        asOperator().put(confirmation, id);

        assertThat(asOperator().get(ACCOUNTS).json().at("/merchants/0/warnings"))
                .hasToString("[\"operator_pays_fees\"]");
        assertThat(quote().text("/checkoutWays/0")).isEqualTo("wechat_native");
        assertThat(asOperator().put(WECHAT, ID).json().at("/merchants/0/warnings"))
                .isEmpty();
    }

    @Test
    void offersH5OnlyAtAStoreWhoseAccountTakesIt() {
        ApiResponse quote = quote();
        String checkouts = "/v1/orders/"
                + api.as(resident).post("/v1/orders", order(quote)).text("/orderId") + "/checkouts";
        assertThat(quote.json().path("checkoutWays")).hasToString("[\"wechat_native\"]");
        assertThat(api.as(resident).post(checkouts, Map.of("way", "wechat_h5")).code())
                .isEqualTo("way_not_offered");

        asOperator().put(WECHAT, with(ID, "ways", Map.of("wechat_h5", true, "wechat_native", false)));
        asOperator().put(WECHAT, with(ID, "ways", Map.of("wechat_jsapi", true)));
        asOperator().put(WECHAT, ID);
        Map<String, Object> anotherId = Map.of("merchantId", "1900000110");
        assertThat(asOperator()
                        .put(WECHAT, with(anotherId, "ways", Map.of("stripe", true)))
                        .code())
                .isEqualTo("way_not_offered");

        assertThat(api.as(resident).get(checkouts).json().path("ways")).hasToString("[\"wechat_h5\"]");
        assertThat(asOperator().put(WECHAT, anotherId).text("/merchants/0/ways/wechat_h5"))
                .isEqualTo("false");
    }

    @Test
    void checksTheFormatOfAnIdAndNeverReturnsAlipaysToken() {
        String other = "/v1/payment-methods/stores/" + UUID.randomUUID();
        Map<String, Object> token = Map.of("merchantId", "202611BB9d3901a7d39d4350a49fb00000000001");

        ApiResponse wrongProvider = asOperator().put(other + "/merchants/stripe", token);
        ApiResponse entered = asOperator().put(other + "/merchants/alipay", token);
        ApiResponse confirmed = asOperator().put(other + "/merchants/alipay/confirmation", token);

        assertThat(wrongProvider.code()).isEqualTo("merchant_id_invalid");
        assertThat(confirmed.text("/merchants/1/state")).isEqualTo("confirmed");
        assertThat(List.of(wrongProvider, entered, confirmed, asOperator().get(other)))
                .allSatisfy(answer -> assertThat(answer.body()).doesNotContain("9d3901a7"));
    }

    /// The test's wallet is not Alipay, so a paid checkout is relabelled.
    @Test
    void givesEarlierCheckoutsANewAlipayTokenOnlyIfItIsARenewal() {
        UUID orderId = paid();
        String alipay = ACCOUNTS + "/merchants/alipay";
        Map<String, Object> token = Map.of("merchantId", "renewed-token-0000000001");
        jdbc.sql("update checkout set provider = 'alipay', payee = 'revoked' where subject_id = ?")
                .param(orderId)
                .update();
        var payee = jdbc.sql("select payee from checkout where subject_id = ?").param(orderId);
        asOperator().put(alipay, token);

        asOperator().put(alipay + "/confirmation", token);
        assertThat(payee.query(String.class).single()).isEqualTo("revoked");
        asOperator().put(alipay + "/confirmation", with(token, "renewal", true));
        assertThat(payee.query(String.class).single()).isEqualTo("renewed-token-0000000001");
    }

    private ApiResponse quote() {
        return api.as(resident)
                .post("/v1/quotes", with(cart(basket()), "destination", Map.of("lat", 31.2304, "lng", 121.4737)));
    }

    private static Map<String, Object> cart(Map<String, Object> request) {
        return with(
                request, "lines", List.of(Map.of("sku", "tea", "quantity", 2), Map.of("sku", "water", "quantity", 6)));
    }

    private static Map<String, Object> order(ApiResponse quote) {
        Map<String, Object> order = cart(delivery());
        order.put("quoteId", quote.text("/quoteId"));
        order.put("onlyStoreId", quote.text("/storeId"));
        order.put("payment", Map.of("method", "provider", "checkout", true));
        return order;
    }

    private String refusal(Map<String, Object> order) {
        return api.as(resident).post("/v1/orders", order).code();
    }

    private UUID paid() {
        ApiResponse placed = api.as(resident).post("/v1/orders", order(quote()));
        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        UUID orderId = UUID.fromString(placed.text("/orderId"));
        String checkouts = "/v1/orders/" + orderId + "/checkouts";
        assertThat(api.as(resident).get(checkouts).text("/seller")).isEqualTo("Corner shop");
        api.as(resident).post(checkouts, Map.of("way", "wechat_native"));
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() ->
                        api.as(resident).get(checkouts).text("/items/0/state").equals("open"));
        Checkout checkout = checkout();
        assertThat(checkout.payee()).isEqualTo("1900000109");
        assertThat(checkout.amount().amount()).isEqualTo(2680);
        wallet.paid.put(checkout.reference(), checkout.amount());
        await(() -> api.as(resident).get(checkouts).text("/items/0/state").equals("paid"));
        published.await("order.authorised.v1", orderId);
        return orderId;
    }

    private UUID paidWithDeduction(int commissionBasisPoints) {
        asOperator().put(WECHAT, with(ID, "deducts", true));
        ObjectNode terms =
                (ObjectNode) asOperator().get("/v1/order-tariff").json().path("terms");
        saveTariff(terms.deepCopy().put("commissionBasisPoints", commissionBasisPoints));
        try {
            return paid();
        } finally {
            saveTariff(terms.put("commissionBasisPoints", 0));
        }
    }

    private UUID packedWithDeduction(int commissionBasisPoints) {
        UUID orderId = paidWithDeduction(commissionBasisPoints);
        accept(orderId, offer(orderId, STORE, 1));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        return orderId;
    }

    private Checkout checkout() {
        return wallet.opened.values().iterator().next();
    }

    private void refund(UUID orderId, long fen, String reason, String fault) {
        ApiResponse refund = asOperator()
                .post(
                        "/v1/orders/" + orderId + "/refunds",
                        Map.of("amount", yuan(fen), "reason", reason, "fault", fault));
        assertThat(refund.status()).as(refund.body()).isEqualTo(201);
    }

    /// Waits until the wallet and the ledger both have this amount as deducted and not returned.
    private void awaitDeducted(UUID orderId, long fen) {
        await(() -> {
            clock.advance(Duration.ofSeconds(15));
            return wallet.deductions.kept(checkout().reference()) == fen
                    && shares(orderId).getOrDefault("provider", 0L) == -fen;
        });
    }

    /// Waits for the condition while advancing the clock, because the steps of a checkout are due seconds apart.
    private void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(150))
                .until(() -> {
                    clock.advance(Duration.ofSeconds(1));
                    return condition.call();
                });
    }

    private List<String> refunds() {
        return wallet.refunds.stream()
                .map(refund ->
                        refund.amount().amount() + " from " + refund.checkout().payee())
                .toList();
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class StoreMode {

        @Bean
        FakeWallet wallet() {
            return new FakeWallet();
        }

        @Bean
        @Primary
        CheckoutOffer offerThatPaysStores(FakeWallet wallet) {
            return new CheckoutOffer(
                    new CheckoutSettings(
                            List.of(Way.WECHAT_NATIVE, Way.WECHAT_H5),
                            "The City",
                            CheckoutSettings.PayeeMode.STORE,
                            "",
                            URI.create("https://city.example")),
                    List.of(wallet));
        }
    }
}
