package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/// The API's responses to broken rules, other parties' orders, retries and unavailable services.
@Tag("short")
class OrderApiIT extends CouponJourney {

    private static final Map<String, Object> POINT = Map.of("lat", 31.2304, "lng", 121.4737);

    private final Caller otherPlatform = Tokens.caller(Role.PLATFORM, "platform:" + UUID.randomUUID());

    @Autowired
    private TransactionTemplate transaction;

    @Test
    void quotesABasketAndReadsTheQuoteAgain() {
        ApiResponse quote = asPlatform().post("/v1/quotes", with(basket(), "destination", POINT));
        ApiResponse read = asPlatform().get("/v1/quotes/" + quote.text("/quoteId"));
        ApiResponse others = api.as(otherPlatform).get("/v1/quotes/" + quote.text("/quoteId"));

        assertThat(quote.status()).as(quote.body()).isEqualTo(201);
        assertThat(quote.json().at("/serviceable").asBoolean()).isTrue();
        assertThat(quote.json().at("/goodsTotal/amount").asLong()).isEqualTo(2500);
        assertThat(read.json()).isEqualTo(quote.json());
        assertThat(others.status()).isEqualTo(404);
    }

    @Test
    void placesAnOrderByItsQuoteOnce() {
        ApiResponse quote = asPlatform().post("/v1/quotes", with(basket(), "destination", POINT));
        Map<String, Object> order = with(delivery(), "quoteId", quote.text("/quoteId"));

        ApiResponse placed = asPlatform().post("/v1/orders", order);
        ApiResponse again = asPlatform().post("/v1/orders", order);

        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        assertThat(placed.json().at("/deliveryFee")).isEqualTo(quote.json().at("/deliveryFee"));
        assertThat(again.status()).isEqualTo(422);
        assertThat(again.code()).isEqualTo("quote_used");
    }

    @Test
    void refusesQuotesButAcceptsOrdersWhileStoreServiceIsUnavailable() {
        storesAreDown();

        ApiResponse quote = asPlatform().post("/v1/quotes", with(basket(), "destination", POINT));

        assertThat(quote.status()).isEqualTo(503);
        assertThat(quote.header("Retry-After")).isNotEmpty();
        assertThat(order(place(delivery())).at("/deliveryFee/amount").asLong()).isPositive();
    }

    @Test
    void refusesABasketThatBreaksARule() {
        Map<String, Object> tea = Map.of("sku", "tea", "quantity", 1, "unitPrice", yuan(650));
        Map<String, Object> twice = with(basket(), "lines", List.of(tea, tea));

        Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID());
        ApiResponse quote = api.as(resident).post("/v1/quotes", with(twice, "destination", POINT));
        ApiResponse order = api.as(resident).post("/v1/orders", with(delivery(), "lines", List.of(tea, tea)));

        assertThat(quote.status()).isEqualTo(422);
        assertThat(order.status()).isEqualTo(422);
        assertThat(order.code()).isEqualTo("duplicate_sku");
        assertThat(order.json().at("/fields/0/field").asString()).isEqualTo("lines[1].sku");
    }

    @Test
    void refusesAKeyWhoseFirstRequestIsStillInProgress() {
        ApiResponse quote = whileInProgress(
                platform,
                "createQuote",
                "quote-key-1",
                () -> asPlatform()
                        .withHeader("Idempotency-Key", "quote-key-1")
                        .post("/v1/quotes", with(basket(), "destination", POINT)));

        assertThat(quote.status()).isEqualTo(409);
        assertThat(quote.code()).isEqualTo("idempotency_key_in_progress");

        Caller operator = Tokens.operator();
        ApiResponse erasure = whileInProgress(
                operator,
                "eraseResident",
                "erase-key-1",
                () -> api.as(operator)
                        .withHeader("Idempotency-Key", "erase-key-1")
                        .post("/v1/erasures", Map.of("residentId", UUID.randomUUID())));

        assertThat(erasure.status()).isEqualTo(409);

        Map<String, Object> round = Map.of(
                "storeId",
                STORE,
                "title",
                "Tea",
                "skus",
                List.of("tea"),
                "closesAt",
                secondsFromNow(-60),
                "window",
                Map.of("start", secondsFromNow(9000), "end", secondsFromNow(9900)),
                "fewestOrders",
                1,
                "mostOrders",
                1);
        ApiResponse opened = whileInProgress(
                operator,
                "openRound",
                "round-key-1",
                () -> api.as(operator)
                        .withHeader("Idempotency-Key", "round-key-1")
                        .post("/v1/rounds", round));

        assertThat(opened.status()).isEqualTo(409);
    }

    @Test
    void refusesAKeyOfAPointOrARegularWhoseFirstRequestIsStillInProgress() {
        ApiClient again = api.as(store).withHeader("Idempotency-Key", "store-key");
        Map<String, Object> regular = Map.of(
                "storeId",
                STORE,
                "name",
                "Wang",
                "weekdays",
                List.of("monday"),
                "lines",
                List.of(Map.of("sku", "tea", "quantity", 1)));
        Map<String, Supplier<ApiResponse>> requests = Map.of(
                "createPickupPoint", () -> again.post("/v1/pickup-points", newPoint()),
                "createStandingOrder", () -> again.post("/v1/standing-orders", regular));

        requests.forEach((operation, request) -> expect(409, whileInProgress(store, operation, "store-key", request)));
    }

    @Test
    void refusesAKeyOfAProgrammeWhoseFirstRequestIsStillInProgress() {
        Caller operator = Tokens.operator();
        ApiClient again = api.as(operator).withHeader("Idempotency-Key", "programme-key");
        String members = members(programme(meals()));
        Map<String, Supplier<ApiResponse>> requests = Map.of(
                "createProgramme", () -> again.post("/v1/programmes", meals()),
                "addProgrammeMember", () -> again.post(members, wang()),
                "replaceMemberCard", () -> again.post(members + "/" + UUID.randomUUID() + "/card"));

        requests.forEach(
                (operation, request) -> expect(409, whileInProgress(operator, operation, "programme-key", request)));
    }

    @Test
    void refusesAKeyOfACampaignWhoseFirstRequestIsStillInProgress() {
        ApiClient again = api.as(store).withHeader("Idempotency-Key", "campaign-key");

        expect(
                409,
                whileInProgress(
                        store, "createCampaign", "campaign-key", () -> again.post("/v1/campaigns", storesCoupons())));
    }

    @Test
    void replaysAnOrderResponseAfterItsWindowHasPassed() {
        Map<String, Object> windowed =
                with(delivery(), "window", Map.of("start", secondsFromNow(1200), "end", secondsFromNow(2400)));
        ApiClient client = asPlatform().withHeader("Idempotency-Key", "windowed-" + UUID.randomUUID());
        ApiResponse placed = client.post("/v1/orders", windowed);

        clock.advance(Duration.ofHours(2));
        ApiResponse again = client.post("/v1/orders", windowed);

        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        assertThat(again.status()).as(again.body()).isEqualTo(201);
        assertThat(again.text("/orderId")).isEqualTo(placed.text("/orderId"));
    }

    @Test
    void replaysAQuoteResponseWhileStoreServiceIsUnavailable() {
        ApiClient client = asPlatform().withHeader("Idempotency-Key", "quote-" + UUID.randomUUID());
        ApiResponse quote = client.post("/v1/quotes", with(basket(), "destination", POINT));

        storesAreDown();
        ApiResponse again = client.post("/v1/quotes", with(basket(), "destination", POINT));

        assertThat(again.status()).isEqualTo(201);
        assertThat(again.json()).isEqualTo(quote.json());
    }

    /// A refused request has no effect, so its idempotency key can be used again.
    @Test
    void acceptsTheIdempotencyKeyOfARefusedRequestAgain() {
        Map<String, Object> late =
                with(delivery(), "window", Map.of("start", secondsFromNow(-7200), "end", secondsFromNow(-3600)));
        ApiClient client = asPlatform().withHeader("Idempotency-Key", "refused-" + UUID.randomUUID());

        ApiResponse refused = client.post("/v1/orders", late);
        ApiResponse taken = client.post("/v1/orders", delivery());

        assertThat(refused.code()).isEqualTo("window_in_the_past");
        assertThat(taken.status()).isEqualTo(201);
    }

    @Test
    void cancelsOnlyForReasonsOfTheCallersOwn() {
        UUID orderId = placeAuthorised(delivery());
        ApiResponse terms = asPlatform().get("/v1/orders/" + orderId + "/cancellation-terms?reason=item_sold_out");
        ApiResponse cancelled =
                asPlatform().post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "item_sold_out"));

        assertThat(terms.status()).isEqualTo(422);
        assertThat(cancelled.status()).isEqualTo(422);
        assertThat(cancelled.code()).isEqualTo("reason_not_possible");
    }

    @Test
    void returns404ForAnotherPartysOrder() {
        UUID orderId = placeAuthorised(pickup());
        ApiClient other = api.as(otherPlatform);
        ApiClient otherStore = api.as(Tokens.caller(Role.STORE, "store:" + UUID.randomUUID()));
        String path = "/v1/orders/" + orderId;

        assertThat(other.get(path + "/cancellation-terms").status()).isEqualTo(404);
        assertThat(other.post(path + "/cancel", Map.of("reason", "changed_mind"))
                        .status())
                .isEqualTo(404);
        assertThat(other.get(path + "/pickup-code").status()).isEqualTo(404);
        assertThat(otherStore.post(path + "/pickup-code/reissue").status()).isEqualTo(404);
        assertThat(otherStore.post(path + "/collect", Map.of("code", "123456")).status())
                .isEqualTo(404);
        assertThat(api.as(Tokens.service())
                        .get("/v1/orders/" + UUID.randomUUID() + "/recipient")
                        .status())
                .isEqualTo(404);
        assertThat(other.get("/v1/settlements/platform:" + platformId + "/2026-11-23")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void refusesToCancelAnEndedOrder() {
        UUID orderId = placeAuthorised(delivery());
        sendStoreEvent(
                "store.routing_failed.v1",
                orderId,
                Map.of("orderId", orderId, "reason", "item_sold_out", "candidates", List.of()));
        awaitState(orderId, "unfulfilled");

        ApiResponse cancelled =
                asPlatform().post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));

        assertThat(cancelled.status()).isEqualTo(409);
        assertThat(cancelled.code()).isEqualTo("order_final");
    }

    @Test
    void hasNoPickupCodeForADelivery() {
        UUID orderId = accepted(delivery());

        assertThat(asPlatform().get("/v1/orders/" + orderId + "/pickup-code").code())
                .isEqualTo("not_a_pickup_order");
        assertThat(api.as(store)
                        .post("/v1/orders/" + orderId + "/pickup-code/reissue")
                        .status())
                .isEqualTo(409);
    }

    @Test
    void handsNothingOverBeforeItIsPacked() {
        UUID orderId = accepted(pickup());
        String code = asPlatform().get("/v1/orders/" + orderId + "/pickup-code").text("/code");

        ApiResponse collected = api.as(store).post("/v1/orders/" + orderId + "/collect", Map.of("code", code));

        assertThat(collected.status()).isEqualTo(409);
        assertThat(collected.code()).isEqualTo("not_ready");
    }

    @Test
    void locksACodeAfterFiveWrongTriesUntilAnotherIsIssued() {
        UUID orderId = ready(pickup());
        String path = "/v1/orders/" + orderId;
        String code = asPlatform().get(path + "/pickup-code").text("/code");
        String wrong = code.equals("000000") ? "000001" : "000000";
        for (int tried = 1; tried <= 5; tried++) {
            assertThat(api.as(store)
                            .post(path + "/collect", Map.of("code", wrong))
                            .status())
                    .isEqualTo(422);
        }
        ApiResponse locked = api.as(store).post(path + "/collect", Map.of("code", code));
        ApiResponse issued = api.as(store).post(path + "/pickup-code/reissue");
        String fresh = asPlatform().get(path + "/pickup-code").text("/code");
        ApiResponse collected = api.as(store).post(path + "/collect", Map.of("code", fresh));

        assertThat(locked.status()).isEqualTo(409);
        assertThat(locked.code()).isEqualTo("code_locked");
        assertThat(issued.status()).isEqualTo(200);
        assertThat(issued.body()).doesNotContain(fresh);
        assertThat(collected.status()).as(collected.body()).isEqualTo(200);
    }

    @Test
    void refusesAKeyThatWasUsedForAnotherOrder() {
        UUID one = accepted(pickup());
        UUID other = accepted(pickup());
        ApiClient counterClient = api.as(store).withHeader("Idempotency-Key", "reissue-" + one);

        ApiResponse first = counterClient.post("/v1/orders/" + one + "/pickup-code/reissue");
        ApiResponse second = counterClient.post("/v1/orders/" + other + "/pickup-code/reissue");

        assertThat(first.status()).isEqualTo(200);
        assertThat(second.status()).isEqualTo(422);
        assertThat(second.code()).isEqualTo("idempotency_key_reused");
    }

    @Test
    void returnsTheRecipientAndAddressToServices() {
        UUID orderId = accepted(delivery());

        ApiResponse recipient = api.as(Tokens.service()).get("/v1/orders/" + orderId + "/recipient");

        assertThat(recipient.status()).as(recipient.body()).isEqualTo(200);
        assertThat(recipient.body()).contains("+8613800000000", "88 Ninghai Road");
    }

    /// Sends a request while holding the lock of an earlier request with the same idempotency key.
    private ApiResponse whileInProgress(Caller caller, String operation, String key, Supplier<ApiResponse> another) {
        String scope = "idempotency\n" + caller.keyScope() + "\n" + operation + "\n" + key;
        ApiResponse answer = transaction.execute(_ -> {
            jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:scope, 0)) IS NULL AS locked")
                    .param("scope", scope)
                    .query(Boolean.class)
                    .single();
            return another.get();
        });
        assertThat(answer).isNotNull();
        return answer;
    }
}
