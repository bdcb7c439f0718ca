package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Refunds and refund claims.
class RefundJourneyIT extends Journey {

    private static final Map<String, Object> ALL_THAT_IS_LEFT = Map.of("reason", "goodwill", "fault", "nobody");

    @Test
    void refundsAPartAndThenTheRest() {
        UUID orderId = paidFor("tok_good");

        ApiResponse part = refund(orderId, partialRefund(500, "item_damaged", "store"));
        JsonNode event = published.await("order.refunded.v1", orderId);
        assertThat(part.status()).as(part.body()).isEqualTo(201);
        assertThat(part.text("/status")).isEqualTo("pending");
        assertThat(event.at("/data/refundId").asString()).isEqualTo(part.text("/refundId"));
        assertThat(event.at("/data/refunded/amount").asLong()).isEqualTo(500);
        assertThat(order(orderId).at("/payment/status").asString()).isEqualTo("captured");
        assertThat(owed("store:" + STORE, orderId)).isEqualTo(2280 - 456);

        ApiResponse rest = refund(orderId, ALL_THAT_IS_LEFT);
        JsonNode order = awaitField(orderId, "/payment/status", "refunded");

        assertThat(rest.json().at("/amount/amount").asLong()).isEqualTo(2400);
        assertThat(order.at("/payment/refunded/amount").asLong()).isEqualTo(2900);
        assertThat(order.at("/state").asString()).isEqualTo("completed");
        assertThat(owed("platform:" + platformId, orderId)).isZero();
        assertThat(owed("store:" + STORE, orderId)).isZero();
        assertThat(owed("city", orderId)).isEqualTo(-400);
        assertThat(SimulatedProvider.of(orderId).effects())
                .containsExactly("authorise 2900", "capture 2900", "refund 500", "refund 2400");
        assertThat(timeline(orderId)).filteredOn("payment.refunded"::equals).hasSize(2);
        assertThat(refund(orderId, ALL_THAT_IS_LEFT).code()).isEqualTo("nothing_to_refund");
        assertThat(refunds(orderId)).containsExactly("2400 done", "500 done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-1", "error-4", "malformed-4", "lost-4", "unheard-4"})
    void refundsOnceDespiteFailedAttempts(String failure) {
        UUID orderId = paidFor("tok_refund-" + failure);

        refund(orderId, partialRefund(700, "late", "courier"));
        published.await("order.refunded.v1", orderId);

        assertThat(SimulatedProvider.of(orderId).effects())
                .containsExactly("authorise 2900", "capture 2900", "refund 700");
        assertThat(timeline(orderId)).containsOnlyOnce("payment.refunded");
        assertThat(owed("fleet:" + FLEET, orderId)).isEqualTo(400 - 400 - 274);
    }

    @Test
    void leavesEverythingAsItWasWhenTheProviderRefuses() {
        UUID orderId = paidFor("tok_refund-refused-1");

        refund(orderId, partialRefund(700, "other", "platform"));
        Awaitility.await().until(() -> refunds(orderId).equals(List.of("700 refused")));

        assertThat(order(orderId).at("/payment/status").asString()).isEqualTo("captured");
        assertThat(timeline(orderId)).doesNotContain("payment.refunded");
        assertThat(owed("platform:" + platformId, orderId)).isEqualTo(2900 - 2280 - 400);
        assertThat(refund(orderId, ALL_THAT_IS_LEFT).json().at("/amount/amount").asLong())
                .isEqualTo(2900);
        awaitField(orderId, "/payment/status", "refunded");
    }

    @Test
    void returns404ForAnUnknownOrder() {
        assertThat(refund(UUID.randomUUID(), ALL_THAT_IS_LEFT).status()).isEqualTo(404);
    }

    @Test
    void neverRefundsMoreThanWasCapturedUnderConcurrentRequests() throws Exception {
        UUID orderId = paidFor("tok_good");
        List<ApiResponse> answers;
        try (ExecutorService operators = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<ApiResponse>> requests = Stream.generate(() ->
                            (Callable<ApiResponse>) () -> refund(orderId, partialRefund(2000, "goodwill", "nobody")))
                    .limit(12)
                    .toList();
            answers = operators.invokeAll(requests).stream()
                    .map(done -> done.resultNow())
                    .toList();
        }
        published.await("order.refunded.v1", orderId);

        assertThat(answers).filteredOn(answer -> answer.status() == 201).hasSize(1);
        assertThat(answers)
                .filteredOn(answer -> answer.status() != 201)
                .allSatisfy(answer -> assertThat(answer.code()).isIn("refund_in_progress", "refund_too_large"));
        assertThat(SimulatedProvider.of(orderId).effects())
                .containsExactly("authorise 2900", "capture 2900", "refund 2000");
    }

    @Test
    void replaysTheResponseToARepeatedRefund() {
        UUID orderId = paidFor("tok_good");
        ApiClient operator = api.as(Tokens.operator()).withHeader("Idempotency-Key", "refund-" + orderId);

        ApiResponse first =
                operator.post("/v1/orders/" + orderId + "/refunds", partialRefund(500, "goodwill", "nobody"));
        ApiResponse again =
                operator.post("/v1/orders/" + orderId + "/refunds", partialRefund(500, "goodwill", "nobody"));
        ApiResponse other =
                operator.post("/v1/orders/" + orderId + "/refunds", partialRefund(600, "goodwill", "nobody"));

        assertThat(again.json()).isEqualTo(first.json());
        assertThat(other.code()).isEqualTo("idempotency_key_reused");
        assertThat(refunds(orderId)).hasSize(1);
    }

    @Test
    void refusesInvalidRefunds() {
        UUID open = accepted(delivery());
        UUID orderId = paidFor("tok_good");

        ApiResponse early = refund(open, ALL_THAT_IS_LEFT);
        ApiResponse tooMuch = refund(orderId, partialRefund(2901, "goodwill", "nobody"));
        ApiResponse foreign = refund(
                orderId,
                Map.of("amount", Map.of("amount", 5, "currency", "USD"), "reason", "goodwill", "fault", "nobody"));
        ApiResponse nothing = refund(orderId, partialRefund(0, "goodwill", "nobody"));

        assertThat(early.status()).isEqualTo(409);
        assertThat(early.code()).isEqualTo("nothing_to_refund");
        assertThat(tooMuch.status()).isEqualTo(422);
        assertThat(tooMuch.code()).isEqualTo("refund_too_large");
        assertThat(foreign.code()).isEqualTo("currency_mismatch");
        assertThat(foreign.text("/fields/0/field")).isEqualTo("amount.currency");
        assertThat(nothing.status()).isEqualTo(400);
        assertThat(nothing.text("/fields/0/field")).isEqualTo("amount.amount");
        assertThat(refunds(orderId)).isEmpty();
    }

    /// The courier keeps the cash and owes it, while the selling platform pays the refund.
    @Test
    void creditsThePlatformThatPaysACashRefund() {
        UUID orderId = ready(with(delivery(), "payment", Map.of("method", "cash")));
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
        Awaitility.await().until(() -> timeline(orderId).contains("payment.collected"));

        String refundId =
                refund(orderId, partialRefund(650, "item_missing", "store")).text("/refundId");
        assertThat(refunds(orderId)).containsExactly("650 pending");
        asPlatform().post("/v1/cash-refunds/" + refundId + "/payment");
        published.await("order.refunded.v1", orderId);

        assertThat(owed("store:" + STORE, orderId)).isEqualTo(2280 - 593);
        assertThat(owed("platform:" + platformId, orderId)).isEqualTo(2900 - 2280 - 400 - 57 + 650);
        assertThat(owed("fleet:" + FLEET, orderId)).isEqualTo(400 - 2900);
        assertThat(order(orderId).at("/payment/refunded/amount").asLong()).isEqualTo(650);
    }

    @Test
    void letsAnOperatorDecideAClaim() {
        UUID orderId = paidFor("tok_good");
        ApiResponse claimed =
                claim(orderId, Map.of("reason", "item_damaged", "amount", yuan(500), "note", "The bottle was open."));
        ApiResponse again = claim(orderId, Map.of("reason", "other"));
        String decision = "/v1/refund-claims/" + claimed.text("/claimId") + "/decision";
        ApiClient operator = api.as(Tokens.operator());

        ApiResponse withoutFault = operator.post(decision, Map.of("decision", "granted"));
        ApiResponse granted = operator.post(decision, Map.of("decision", "granted", "fault", "store"));
        ApiResponse twice = operator.post(decision, Map.of("decision", "declined", "answer", "No."));
        published.await("order.refunded.v1", orderId);

        assertThat(claimed.status()).as(claimed.body()).isEqualTo(201);
        assertThat(again.code()).isEqualTo("refund_claimed");
        assertThat(withoutFault.code()).isEqualTo("fault_required");
        assertThat(granted.text("/state")).isEqualTo("granted");
        assertThat(twice.code()).isEqualTo("claim_decided");
        assertThat(owed("store:" + STORE, orderId)).isEqualTo(2280 - 456);
        assertThat(operator.get("/v1/refund-claims?state=granted&limit=200").body())
                .contains(claimed.text("/claimId"));
    }

    @Test
    void listsTheClaimsOfOneStore() {
        String claimId = claim(paidFor("tok_good"), Map.of("reason", "other")).text("/claimId");
        ApiClient operator = api.as(Tokens.operator());

        ApiResponse ofTheStore = operator.get("/v1/refund-claims?state=open&limit=200&storeId=" + STORE);
        ApiResponse ofAnother = operator.get("/v1/refund-claims?state=open&limit=200&storeId=" + UUID.randomUUID());

        assertThat(ofTheStore.body()).contains(claimId);
        assertThat(ofAnother.status()).isEqualTo(200);
        assertThat(ofAnother.body()).doesNotContain("claimId");
    }

    @Test
    void keepsTheLinesThatAClaimIsAbout() {
        UUID orderId = paidFor("tok_good");

        ApiResponse unknown = claim(orderId, Map.of("reason", "item_damaged", "lines", List.of(1, 99)));
        ApiResponse claimed = claim(orderId, Map.of("reason", "item_damaged", "lines", List.of(1, 1)));

        assertThat(unknown.code()).isEqualTo("line_unknown");
        assertThat(claimed.status()).as(claimed.body()).isEqualTo(201);
        JsonNode stored = asPlatform().get("/v1/orders/" + orderId + "/refunds").json();
        assertThat(stored.at("/claims/0/lines").toString()).isEqualTo("[1]");
    }

    @Test
    void refusesInvalidClaims() {
        UUID orderId = paidFor("tok_good");
        Map<String, Object> dollars = Map.of("reason", "other", "amount", Map.of("amount", 5, "currency", "USD"));

        assertThat(claim(orderId, dollars).code()).isEqualTo("currency_mismatch");
        assertThat(api.as(Tokens.operator())
                        .post(
                                "/v1/refund-claims/" + UUID.randomUUID() + "/decision",
                                Map.of("decision", "granted", "fault", "store"))
                        .status())
                .isEqualTo(404);
    }

    @Test
    void showsTheBuyerWhyAClaimWasDeclined() {
        UUID orderId = paidFor("tok_good");
        ApiResponse claimed = claim(orderId, Map.of("reason", "wrong_item"));
        api.as(Tokens.operator())
                .post(
                        "/v1/refund-claims/" + claimed.text("/claimId") + "/decision",
                        Map.of("decision", "declined", "answer", "It is the right one."));

        JsonNode claim =
                asPlatform().get("/v1/orders/" + orderId + "/refunds").json().at("/claims/0");

        assertThat(claim.path("state").asString()).isEqualTo("declined");
        assertThat(claim.path("answer").asString()).isEqualTo("It is the right one.");
        assertThat(claim(accepted(delivery()), Map.of("reason", "late")).code()).isEqualTo("nothing_to_refund");
    }

    /// The order is promised for 12 minutes after placing, and delivered after 30 minutes.
    @Test
    void refundsTheFeeOfALateDeliveryAutomatically() {
        UUID orderId = ready(paidWith("tok_good"));
        UUID deliveryId = UUID.randomUUID();
        assignAndPickUp(deliveryId, orderId);
        clock.advance(Duration.ofMinutes(30));
        deliver(deliveryId, orderId);
        awaitField(orderId, "/payment/status", "captured");

        ApiResponse claimed = claim(orderId, Map.of("reason", "late"));
        published.await("order.refunded.v1", orderId);
        ApiResponse onTime = claim(paidFor("tok_good"), Map.of("reason", "late"));

        assertThat(claimed.text("/state")).isEqualTo("granted");
        assertThat(refunds(orderId)).containsExactly("400 done");
        assertThat(owed("fleet:" + FLEET, orderId)).isZero();
        assertThat(claim(orderId, Map.of("reason", "late")).text("/state")).isEqualTo("open");
        assertThat(onTime.text("/state")).isEqualTo("open");
    }

    private ApiResponse claim(UUID orderId, Map<String, Object> claim) {
        return asPlatform().post("/v1/orders/" + orderId + "/refund-claims", claim);
    }

    /// Returns a delivered and paid order. The store gets 22.80, the fleet 4.00, and the platform the rest.
    private UUID paidFor(String token) {
        UUID orderId = ready(paidWith(token));
        UUID deliveryId = UUID.randomUUID();
        assignAndPickUp(deliveryId, orderId);
        deliver(deliveryId, orderId);
        awaitField(orderId, "/payment/status", "captured");
        return orderId;
    }

    private ApiResponse refund(UUID orderId, Map<String, Object> request) {
        return api.as(Tokens.operator()).post("/v1/orders/" + orderId + "/refunds", request);
    }

    private static Map<String, Object> partialRefund(long fen, String reason, String fault) {
        return Map.of("amount", yuan(fen), "reason", reason, "fault", fault);
    }

    private List<String> refunds(UUID orderId) {
        return asPlatform()
                .get("/v1/orders/" + orderId + "/refunds")
                .json()
                .path("items")
                .valueStream()
                .map(refund -> refund.at("/amount/amount").asLong() + " "
                        + refund.path("status").asString())
                .toList();
    }
}
