package io.yike.order;

import static io.yike.kit.testing.OwnersCall.by;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.step.LeasedSteps;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.FakeWallet;
import io.yike.kit.testing.Tokens;
import io.yike.payments.Money;
import io.yike.payments.checkout.DisputeStatus;
import io.yike.payments.checkout.Handover;
import io.yike.payments.checkout.RefundStatus;
import io.yike.payments.paidfirst.SubjectKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Orders that are paid at a wallet, over real HTTP, bus and database.
@Import(FakeWallet.Offered.class)
class CheckoutIT extends MoneyJourney {

    private static final String SERVICE = "/v1/services/order-service";
    private static final String NOTICES = SERVICE + "/payment-notices/wechatpay";
    private static final String ISSUES = SERVICE + "/payment-issues";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Map<String, Object> BY_CHECKOUT = Map.of("method", "provider", "checkout", true);
    private static final Map<String, Object> QR = Map.of("way", "wechat_native");
    private static final Map<String, Object> RECEIPT = Map.of("reference", "Bank 42");

    @Autowired
    private FakeWallet wallet;

    @Autowired
    private ApplicationContext context;

    @Test
    void waitsForThePayerAndThenCountsFromThePayment() {
        UUID quoteId = UUID.fromString(asPlatform()
                .post("/v1/quotes", with(basket(), "destination", Map.of("lat", 31.2304, "lng", 121.4737)))
                .text("/quoteId"));
        UUID orderId = place(with(unpaid(), "quoteId", quoteId));
        Instant quoted = quotedPromise(orderId);
        JsonNode before = checkouts(orderId);
        String reference = open(orderId);
        assertThat(before.at("/due/amount").asLong()).isEqualTo(2900);
        assertThat(before.at("/seller").asString()).isEqualTo("Neighbourhood Ltd");
        assertThat(checkouts(orderId).at("/items/0/action/svg").asString()).startsWith("<svg");
        assertThat(Objects.requireNonNull(wallet.opened.get(reference)).payerIp())
                .isEqualTo("203.0.113.7");

        advance(Duration.ofMinutes(5));
        assertThat(order(orderId).at("/payment/status").asString()).isEqualTo("pending");
        Instant paidAt = clock.instant();
        pay(reference);

        JsonNode authorised = published.await("order.authorised.v1", orderId);
        assertThat(Instant.parse(authorised.at("/data/routeUntil").asString()))
                .isAfter(paidAt.plus(Duration.ofMinutes(9)));
        assertThat(quotedPromise(orderId)).isAfter(quoted.plus(Duration.ofMinutes(5)));
        assertThat(order(orderId).at("/payment/checkout").asBoolean()).isTrue();
        assertThat(checkouts(orderId).at("/items/0/outcome").asString()).isEqualTo("applied");
        assertThat(asPlatform().post(path(orderId), QR).code()).isEqualTo("nothing_to_pay");
    }

    @ParameterizedTest
    @CsvSource({"DELIVERED", "COLLECTED"})
    void reportsHowAnOrderOfTheMiniProgramWasHandedOver(Handover.Done handover) {
        UUID orderId = place(unpaid());
        String order = "/v1/orders/" + orderId;
        String reference = wallet.start(asPlatform(), order, FakeWallet.IN_MINI_PROGRAM);
        pay(reference);
        published.await("order.authorised.v1", orderId);
        accept(orderId, offer(orderId, STORE, 1));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        assertThat(wallet.opened(reference).isInMiniProgram()).isTrue();
        assertThat(wallet.handovers).doesNotContainKey(reference);

        if (handover == Handover.Done.DELIVERED) {
            handedOver(orderId, FLEET, 400, 0);
        } else {
            asPlatform().post(order + "/change-to-pickup");
            api.as(store)
                    .post(
                            order + "/collect",
                            Map.of(
                                    "code",
                                    asPlatform().get(order + "/pickup-code").text("/code")));
        }

        await(() -> wallet.handovers, reports -> handover.equals(reports.get(reference)));
    }

    @Test
    void countsAnOrderAsWaitingOnlyFromItsPayment() {
        advance(Duration.ofMinutes(30));
        await(() -> placedOrdersGauge("yike.orders.open"), open -> open == 0);
        UUID orderId = place(unpaid());
        String reference = open(orderId);
        assertThat(waitingForAdmission()).isZero();
        assertThat(placedOrdersGauge("yike.orders.oldest")).isZero();

        pay(reference);
        awaitField(orderId, "/payment/status", "authorised");

        assertThat(waitingForAdmission()).isOne();
        assertThat(placedOrdersGauge("yike.orders.oldest")).isGreaterThanOrEqualTo(11);
    }

    @Test
    void settlesLikeAnyOnlinePaymentAndShowsARefundAsDoneOnlyWhenItIs() {
        UUID orderId = place(unpaid());
        String reference = open(orderId);
        pay(reference);
        published.await("order.authorised.v1", orderId);
        accept(orderId, offer(orderId, STORE, 1));
        published.await("order.accepted.v1", orderId);
        handedOver(orderId, FLEET, 400, 0);
        assertThat(shares(orderId)).containsEntry("provider", -2900L);

        wallet.repayments.put(reference, new RefundStatus.Accepted());
        asOperator()
                .post(
                        "/v1/orders/" + orderId + "/refunds",
                        Map.of("amount", yuan(350), "reason", "item_damaged", "fault", "store"));
        awaitCheckouts(orderId, "/items/0/refunds/0/state", "accepted");
        assertThat(order(orderId).at("/payment/refunding/amount").asLong()).isEqualTo(350);
        assertThat(order(orderId).at("/payment").has("refunded")).isFalse();
        assertThat(published.all("order.refunded.v1", orderId)).isEmpty();

        wallet.repayments.remove(reference);
        advance(Duration.ofMinutes(1));
        published.await("order.refunded.v1", orderId);
        assertThat(order(orderId).at("/payment/refunded/amount").asLong()).isEqualTo(350);
        assertThat(order(orderId).at("/payment").has("refunding")).isFalse();
        assertThat(shares(orderId)).containsEntry("provider", -2550L);
        assertThat(fen(money(orderId), "refunded")).isEqualTo(350);

        wallet.repayments.put(reference, new RefundStatus.Failed("ABNORMAL", false));
        String refund = SubjectKind.ORDER.reference(UUID.fromString(refundId(orderId)));
        shared().post(NOTICES, "reference=" + refund + FakeWallet.SIGNATURE, FORM);
        awaitField(orderId, "/payment/refunding/amount", "350");
        assertThat(fen(money(orderId), "refundDue")).isEqualTo(350);
    }

    @Test
    void cancelsAnUnpaidOrderAndRefundsALatePayment() {
        UUID orderId = place(unpaid());
        String reference = open(orderId);

        advance(Duration.ofMinutes(10));
        assertThat(awaitState(orderId, "cancelled").at("/reason").asString()).isEqualTo("payment_refused");
        awaitCheckouts(orderId, "/items/0/state", "closed");
        pay(reference);

        JsonNode late = awaitCheckouts(orderId, "/items/0/refunds/0/state", "done");
        assertThat(late.at("/items/0/outcome").asString()).isEqualTo("not_needed");
        assertThat(published.all("order.authorised.v1", orderId)).isEmpty();
        assertThat(shares(orderId)).isEmpty();
    }

    @Test
    void keepsAStuckRefundOwedUntilAnOperatorRepaysIt() {
        UUID orderId = withStuckRefund();
        String refund = SERVICE + "/refunds/" + refundId(orderId);
        JsonNode payment = order(orderId).at("/payment");
        assertThat(payment.at("/status").asString()).isEqualTo("authorised");
        assertThat(payment.at("/refunding/amount").asLong()).isEqualTo(2900);

        assertThat(operator().post(refund + "/repayment", RECEIPT).text("/state"))
                .isEqualTo("repaid");

        assertThat(awaitField(orderId, "/payment/status", "released")
                        .at("/payment/refunded/amount")
                        .asLong())
                .isEqualTo(2900);
        assertThat(operator().post(refund + "/resend").code()).isEqualTo("refund_not_stuck");
        assertThat(asOperator()
                        .get("/v1/accounts/provider/statement" + thisWeek())
                        .body())
                .contains("repayment_by_hand");
    }

    @Test
    void showsTheBillAndPostsItsFee() {
        open(place(unpaid()));
        String bills = SERVICE + "/bills/" + today();

        advance(Duration.ofHours(34));

        ApiResponse fetched = await(
                () -> operator().get(bills),
                answer -> answer.text("/items/0/state").equals("fetched"));
        assertThat(fetched.text("/items/0/fees/amount")).isEqualTo("6");
        assertThat(fetched.text("/items/0/differences/0/type")).isEqualTo("unknown_reference");
        assertThat(asOperator().get("/v1/accounts/city/statement" + thisWeek()).body())
                .contains("provider_fee");
        assertThat(asOperator().get("/v1/settlements/city/" + today()).body()).contains("provider_fee");
    }

    @Test
    void postsADisputeAndListsItUntilItIsAcknowledged() {
        UUID orderId = disputed();
        assertThat(asOperator().get("/v1/accounts/city/statement" + thisWeek()).body())
                .contains("\"chargeback\":-2900");
        assertThat(asOperator().get("/v1/settlements/city/" + today()).body()).contains("chargeback");

        assertThat(operator().post(acknowledgement(orderId)).status()).isEqualTo(204);

        assertThat(operator().get(ISSUES).body()).doesNotContain(orderId.toString());
    }

    @Test
    void refusesWhatCannotBePaidByCheckout() {
        assertThat(asPlatform()
                        .post(path(place(unpaid())), Map.of("way", "stripe"))
                        .code())
                .isEqualTo("way_not_offered");
        assertThat(asPlatform().post(path(place(delivery())), QR).code()).isEqualTo("nothing_to_pay");
        assertThat(asPlatform()
                        .post("/v1/orders", with(delivery(), "payment", with(BY_CHECKOUT, "token", "t")))
                        .code())
                .isEqualTo("payment_token_not_possible");
        assertThat(asPlatform()
                        .post("/v1/orders", with(delivery(), "payment", with(BY_CHECKOUT, "method", "cash")))
                        .code())
                .isEqualTo("payment_method_not_possible");
        assertThat(asPlatform().get("/v1/payment-methods").text("/ways/0")).isEqualTo("wechat_native");
        assertThat(asPlatform().get("/v1/payment-methods").text("/payee")).isEqualTo("operator");
    }

    @Test
    void verifiesANoticeByItsOriginalBytes() {
        String signed = "reference=" + FakeWallet.SIGNATURE;

        assertThat(shared().post(NOTICES, signed, FORM).body()).isEqualTo("success");
        assertThat(shared().post(NOTICES, signed.replace("%2f", "%2F"), FORM).status())
                .isEqualTo(401);
        assertThat(shared().post(NOTICES + "?unknown=1", signed, FORM).status()).isEqualTo(400);
        assertThat(shared().post(SERVICE + "/payment-notices/stripe", signed, FORM)
                        .status())
                .isEqualTo(404);
    }

    @Test
    void rejectsMalformedRequestsOfOperators() {
        String refund = "/refunds/" + UUID.randomUUID();
        String other = "/v1/services/booking-service";
        String done = SERVICE + "/refunds/" + refundId(withRefund(new RefundStatus.Done(), "done"));

        assertThat(List.of(
                        operator().get(SERVICE + "/refunds?state=lost"),
                        operator().get(SERVICE + "/bills/yesterday"),
                        operator().get(ISSUES + "?limit=0"),
                        operator().post(ISSUES + "/1/acknowledgement"),
                        operator().post(SERVICE + "/refunds/1/resend"),
                        operator().post(SERVICE + refund + "/repayment", Map.of("reference", ""))))
                .extracting(ApiResponse::status)
                .containsOnly(400);
        assertThat(List.of(
                        operator().get(other + "/refunds"),
                        operator().get(other + "/payment-issues"),
                        operator().post(ISSUES + "/" + UUID.randomUUID() + "/acknowledgement"),
                        operator().get(other + "/bills/2026-11-23"),
                        operator().post(SERVICE + refund + "/resend"),
                        operator().post(SERVICE + refund + "/repayment", RECEIPT)))
                .extracting(ApiResponse::status)
                .containsOnly(404);
        assertThat(List.of(
                        operator().post(done + "/repayment", RECEIPT),
                        operator().post(done + "/repayment", "\"" + "x".repeat(3_000_000) + "\"", "application/json"),
                        operator().post(done + "/repayment", "x", "text/plain")))
                .extracting(ApiResponse::status)
                .containsExactly(409, 413, 415);
    }

    @Test
    void refusesMalformedFeeRates() {
        ApiClient operator = shared().as(Tokens.operator());
        String path = SERVICE + "/fee-tax-rates";

        assertThat(List.of(
                        operator.put(path, Map.of("items", List.of(Map.of("kind", "goods")))),
                        operator.put(path, Map.of("items", List.of(Map.of("kind", "delivery", "taxRate", "100")))),
                        operator.get("/v1/services/X/fee-tax-rates"),
                        operator.get("/v1/services/booking-service/fee-tax-rates"),
                        operator.put("/v1/services/booking-service/fee-tax-rates", Map.of("items", List.of())),
                        operator.put(path, Map.of("items", List.of(Map.of("kind", "x".repeat(3_000_000))))),
                        operator.put(path, new byte[] {1}, "text/plain")))
                .extracting(ApiResponse::status)
                .containsExactly(400, 400, 400, 404, 404, 413, 415);
    }

    @TestFactory
    List<DynamicNode> onlyOperatorsSeeRefundsAndBills() {
        Caller operator = Tokens.operator();
        return new AccessWalk(shared())
                .on("receivePaymentNotice")
                .asThePublic(() -> by(operator)
                        .post(NOTICES, "reference=" + FakeWallet.SIGNATURE)
                        .ofType(FORM))
                .on("listPostings")
                .withRows(() -> by(operator).get(SERVICE + "/journal" + daysWithASale()))
                .as(Role.OPERATOR, () -> by(operator).get(SERVICE + "/journal?from=2026-11-23&to=2026-11-23"))
                .on("getJournalTotals")
                .withRows(() -> by(operator).get(SERVICE + "/journal-totals" + daysWithASale()))
                .as(Role.OPERATOR, () -> by(operator).get(SERVICE + "/journal-totals?from=2026-11-23&to=2026-11-23"))
                .on("getFeeTaxRates")
                .as(Role.OPERATOR, () -> by(operator).get(SERVICE + "/fee-tax-rates"))
                .on("setFeeTaxRates")
                .as(Role.OPERATOR, () -> by(operator).put(SERVICE + "/fee-tax-rates", Map.of("items", List.of())))
                .on("listCheckoutRefunds")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).get(SERVICE + "/refunds?state=stuck").shows(withStuckRefund()))
                .on("resendCheckoutRefund")
                .as(
                        Role.OPERATOR,
                        () -> by(operator).post(SERVICE + "/refunds/" + refundId(withStuckRefund()) + "/resend"))
                .on("recordRepayment")
                .as(
                        Role.OPERATOR,
                        () -> by(operator)
                                .post(SERVICE + "/refunds/" + refundId(withStuckRefund()) + "/repayment", RECEIPT))
                .on("listPaymentIssues")
                .as(Role.OPERATOR, () -> by(operator).get(ISSUES).shows(disputed()))
                .on("acknowledgePaymentIssue")
                .as(Role.OPERATOR, () -> by(operator).post(acknowledgement(disputed())))
                .on("listProviderBills")
                .hasFewRows("each bill is reconciled on its own, and there is one for each merchant account")
                .as(Role.OPERATOR, () -> by(operator).get(SERVICE + "/bills/2026-11-23"))
                .tests();
    }

    private String daysWithASale() {
        UUID orderId = ready(pickup());
        String code = asPlatform().get("/v1/orders/" + orderId + "/pickup-code").text("/code");
        api.as(store).post("/v1/orders/" + orderId + "/collect", Map.of("code", code));
        awaitField(orderId, "/payment/status", "captured");
        return "?from=2026-01-01&to=2099-01-01";
    }

    private static Map<String, Object> unpaid() {
        return with(delivery(), "payment", BY_CHECKOUT);
    }

    private static String path(UUID orderId) {
        return "/v1/orders/" + orderId + "/checkouts";
    }

    /// Opens a checkout for the order, and returns its reference.
    private String open(UUID orderId) {
        ApiResponse created =
                asPlatform().withHeader("X-Forwarded-For", "203.0.113.7").post(path(orderId), QR);
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return awaitCheckouts(orderId, "/items/0/state", "open")
                .at("/items/0/action/text")
                .asString();
    }

    private void pay(String reference) {
        wallet.paid.put(
                reference, Objects.requireNonNull(wallet.opened.get(reference)).amount());
        assertThat(shared().post(NOTICES, "reference=" + reference + FakeWallet.SIGNATURE, FORM)
                        .status())
                .isEqualTo(204);
    }

    /// Returns an order that was paid, and whose payer has disputed the payment.
    private UUID disputed() {
        UUID orderId = place(unpaid());
        String reference = open(orderId);
        pay(reference);
        awaitField(orderId, "/payment/status", "authorised");
        Money amount = wallet.opened(reference).amount();
        wallet.disputes.put(
                "tx-" + reference,
                new DisputeStatus.Disputed(
                        DisputeStatus.Stage.NEEDS_RESPONSE, "fraudulent", amount, amount, clock.instant()));
        shared().post(NOTICES, "reference=tx-" + reference + FakeWallet.SIGNATURE, FORM);
        await(() -> issue(orderId), issue -> issue.path("state").asString("").equals("needs_response"));
        return orderId;
    }

    private JsonNode issue(UUID orderId) {
        return operator()
                .get(ISSUES)
                .json()
                .path("items")
                .valueStream()
                .filter(issue -> issue.path("subjectId").asString().equals(orderId.toString()))
                .findAny()
                .orElse(MissingNode.getInstance());
    }

    private String acknowledgement(UUID orderId) {
        return ISSUES + "/" + issue(orderId).path("issueId").asString() + "/acknowledgement";
    }

    private UUID withStuckRefund() {
        return withRefund(new RefundStatus.Failed("ABNORMAL", false), "stuck");
    }

    /// Returns an order that was paid and cancelled, and whose refund got this result from the wallet.
    private UUID withRefund(RefundStatus result, String state) {
        UUID orderId = place(unpaid());
        String reference = open(orderId);
        wallet.repayments.put(reference, result);
        pay(reference);
        awaitField(orderId, "/payment/status", "authorised");
        asPlatform().post("/v1/orders/" + orderId + "/cancel", atAnyFee("changed_mind"));
        awaitCheckouts(orderId, "/items/0/refunds/0/state", state);
        return orderId;
    }

    private String refundId(UUID orderId) {
        return checkouts(orderId).at("/items/0/refunds/0/refundId").asString();
    }

    private Instant quotedPromise(UUID orderId) {
        return jdbc.sql("select (agreement #>> '{quoted,promiseAt}')::timestamptz as at from orders where id = ?")
                .param(orderId)
                .query(Row.to(row -> row.instant("at")))
                .single();
    }

    /// Reads a gauge of placed orders. It first advances the clock, because the gauges are cached for ten seconds.
    private double placedOrdersGauge(String gauge) {
        advance(Duration.ofSeconds(11));
        return context.getBean(MeterRegistry.class)
                .get(gauge)
                .tag("status", "placed")
                .gauge()
                .value();
    }

    private int waitingForAdmission() {
        return Objects.requireNonNull(
                ReflectionTestUtils.<Integer>invokeMethod(context.getBean("waitingOrders"), "count"));
    }

    private void advance(Duration time) {
        clock.advance(time);
        context.getBean("checkoutLoop", LeasedSteps.class).wake();
    }

    private JsonNode checkouts(UUID orderId) {
        return asPlatform().get(path(orderId)).json();
    }

    private JsonNode awaitCheckouts(UUID orderId, String pointer, String value) {
        return await(
                () -> checkouts(orderId), list -> list.at(pointer).asString("").equals(value));
    }

    private static <T> T await(Supplier<T> read, Predicate<T> done) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(50))
                .until(read::get, done);
    }

    private ApiClient shared() {
        return ApiClient.of("checkouts", api.base());
    }

    private ApiClient operator() {
        return shared().as(Tokens.operator());
    }
}
