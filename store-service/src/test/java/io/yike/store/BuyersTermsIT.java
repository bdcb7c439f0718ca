package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.demand.PublishUnmetDemand;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

/// The prices that the buyer saw and the changes that the buyer allowed apply from the quote to the packed bag.
@ServiceTest
class BuyersTermsIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private PublishUnmetDemand demand;

    private StoreFixtures city;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
    }

    @Test
    void skipsAStoreWhoseGoodsCostMoreThanTheBuyerSaw() {
        UUID expensive = city.store("Expensive", 200);
        UUID fair = city.store("Fair", 900);
        city.stock(expensive, "milk", 5, 1_201);
        city.stock(fair, "milk", 5, 1_100);

        UUID order = atStorePrices(List.of(city.line(1, "milk", 2, false)));
        city.awaitOffer(order, fair);

        JsonNode candidate = city.routing(order).at("/candidates/1");
        assertThat(candidate.path("reason").asString()).isEqualTo("price_higher");
        assertThat(candidate.at("/storeTotal/amount").asInt()).isEqualTo(2_402);
        assertThat(published
                        .await("store.offer_made.v1", order)
                        .at("/data/candidates/1/storeTotal/amount")
                        .asInt())
                .isEqualTo(2_402);
        UUID platforms = city.place("milk", 2);
        city.awaitOffer(platforms, expensive);
    }

    /// The goods are reserved when the order is placed. The store raises their price before it gets the offer.
    @Test
    void heldGoodsKeepTheirPrice() {
        UUID greedy = city.store("Greedy", 200);
        UUID fair = city.store("Fair", 900);
        city.stock(greedy, "milk", 5, 1_100);
        city.stock(fair, "milk", 5, 1_200);
        Instant start = clock.instant().plus(Duration.ofHours(3));
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "milk", 2, false)));
        placed.put("pricedBy", "store");
        placed.put("window", Map.of("start", start, "end", start.plus(Duration.ofMinutes(30))));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, start.plus(Duration.ofMinutes(30)));
        assertThat(city.awaitRouting(order, "scheduled").path("storeId").asString())
                .isEqualTo(greedy.toString());

        city.stock(greedy, "milk", 5, 9_900);
        clock.advance(Duration.ofHours(3).minus(Duration.ofMinutes(15)));

        ApiResponse offer = city.pos(greedy).get("/v1/offers/" + city.awaitOffer(order, greedy));
        assertThat(offer.json().at("/storeTotal/amount").asInt()).isEqualTo(2_200);
    }

    @Test
    void theQuotedStoreHonoursItsQuote() {
        UUID store = city.store("Store", 200);
        city.stock(store, "milk", 5, 1_300);
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "milk", 2, false)));
        placed.putAll(Map.of("pricedBy", "store", "quotedStoreId", store));

        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plus(Duration.ofMinutes(10)));

        ApiResponse offer = city.pos(store).get("/v1/offers/" + city.awaitOffer(order, store));
        assertThat(offer.json().at("/storeTotal/amount").asInt()).isEqualTo(2_400);
    }

    @Test
    void aTestOrderIsNoUnmetDemand() {
        for (boolean isTest : List.of(true, false)) {
            ApiResponse answer = api.as(Tokens.service())
                    .post(
                            "/v1/serviceability",
                            Map.of(
                                    "fulfilment",
                                    "delivery",
                                    "destination",
                                    city.point(0),
                                    "test",
                                    isTest,
                                    "lines",
                                    List.of(Map.of("sku", "milk", "quantity", isTest ? 700 : 77))));
            assertThat(answer.text("/reason")).isEqualTo("out_of_reach");
        }

        ReflectionTestUtils.invokeMethod(demand, "round");

        JsonNode event = published.await(
                "store.demand_unmet.v1", found -> found.at("/data/pieces").asInt() % 700 == 77);
        assertThat(event.at("/data/pieces").asInt()).isEqualTo(77);
    }

    @Test
    void oneSoldOutItemDoesNotLoseTheOrder() {
        UUID store = city.store("Store", 200);
        city.stock(store, "milk", 5);
        city.stock(store, "bread", 1);
        UUID order = city.place(List.of(
                city.line(1, "milk", 2, false), city.line(2, "bread", 3, true), city.line(3, "unknown-sku", 1, true)));

        UUID offer = city.awaitOffer(order, store);

        assertThat(city.stockOf(store, "bread")).isEqualTo("1/1/0");
        JsonNode offered = city.pos(store).get("/v1/offers/" + offer).json();
        assertThat(offered.at("/lines/1/reserved").asInt()).isEqualTo(1);
        assertThat(offered.at("/lines/2/reserved").asInt()).isZero();
        assertThat(offered.at("/storeTotal/amount").asInt()).isEqualTo(3_000);
        ApiResponse accepted = city.pos(store).post("/v1/offers/" + offer + "/accept");
        assertThat(accepted.text("/acceptedLines/1/outcome")).isEqualTo("reduced");
        assertThat(accepted.text("/acceptedLines/2/outcome")).isEqualTo("dropped");
        JsonNode event = published.await("store.offer_accepted.v1", order);
        assertThat(event.at("/data/storeTotal/amount").asInt()).isEqualTo(3_000);
        assertThat(event.at("/data/lines/1/quantity").asInt()).isEqualTo(1);
    }

    @Test
    void offersFirstToTheStoreThatHasEverything() {
        UUID half = city.store("Half", 200);
        UUID whole = city.store("Whole", 900);
        city.stock(half, "milk", 1);
        city.stock(whole, "milk", 5);

        UUID order = city.place(List.of(city.line(1, "milk", 2, true)));
        UUID offer = city.awaitOffer(order, whole);
        city.pos(whole).post("/v1/offers/" + offer + "/decline", Map.of("reason", "other"));

        city.awaitOffer(order, half);
        assertThat(city.stockOf(half, "milk")).isEqualTo("1/1/0");
    }

    @Test
    void aQuoteSaysWhatTheGoodsCostAndWhatWouldBeMissing() {
        UUID store = city.store("Store", 200);
        city.stock(store, "milk", 1, 900);
        city.stock(store, "bread", 5, 300);

        ApiResponse quote = checkServiceability(
                List.of(Map.of("sku", "milk", "quantity", 2, "substitution", "allowed"), bread(300)));
        ApiResponse strict = checkServiceability(List.of(Map.of("sku", "milk", "quantity", 2), bread(300)));
        ApiResponse expensive = checkServiceability(List.of(Map.of("sku", "milk", "quantity", 1), bread(299)));

        assertThat(quote.json().at("/storeTotal/amount").asInt()).isEqualTo(1_200);
        assertThat(quote.text("/missing/0/sku")).isEqualTo("milk");
        assertThat(quote.json().at("/lines/0/quantity").asInt()).isEqualTo(1);
        assertThat(strict.text("/reason")).isEqualTo("item_sold_out");
        assertThat(expensive.text("/reason")).isEqualTo("price_higher");
        assertThat(expensive.json().at("/candidates/0/storeTotal/amount").asInt())
                .isEqualTo(1_200);
    }

    @Test
    void aStoreCanRemoveMissingGoodsFromItsPhoneOrder() {
        UUID store = city.store("Store", 200);
        city.stock(store, "milk", 5);
        city.stock(store, "bread", 1);
        UUID order = UUID.randomUUID();
        var placed = city.placed(order, List.of(city.line(1, "milk", 2, true), city.line(2, "bread", 3, true)));
        placed.putAll(Map.of("kind", "counter", "storeId", store));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plusSeconds(600));
        String offer = "/v1/offers/"
                + city.awaitRouting(order, "accepted").path("offerId").asString();

        assertThat(accept(store, offer, Map.of("line", 1, "quantity", 0)).text("/acceptedLines/0/outcome"))
                .isEqualTo("dropped");
        assertThat(accept(store, offer, Map.of("line", 2, "quantity", 1)).text("/acceptedLines/1/outcome"))
                .isEqualTo("reduced");
        assertThat(city.stockOf(store, "milk")).startsWith("0/0/");
    }

    /// The store accepts the order, and finds while packing that the milk is missing.
    @Test
    void aStoreCanRemoveMissingGoodsUntilTheOrderIsReady() {
        UUID store = city.store("Store", 200, profile -> profile.put("autoAccept", true));
        city.stock(store, "milk", 5);
        city.stock(store, "oat", 5, 900);
        city.stock(store, "bread", 5);
        UUID order = city.place(
                List.of(city.line(1, "milk", 2, true), city.line(2, "bread", 1, false), city.line(3, "oat", 1, true)));
        String offer = "/v1/offers/"
                + city.awaitRouting(order, "accepted").path("offerId").asString();
        Map<String, Object> without = Map.of("lines", List.of(Map.of("line", 1, "quantity", 0)));

        assertThat(accept(store, offer, Map.of("line", 2, "quantity", 0)).code())
                .isEqualTo("change_not_permitted");
        assertThat(city.pos(store).post(offer + "/accept", without).text("/acceptedLines/0/outcome"))
                .isEqualTo("dropped");
        assertThat(city.pos(store).post(offer + "/accept", without).status()).isEqualTo(200);
        assertThat(city.pos(store).post(offer + "/accept").text("/acceptedLines/0/outcome"))
                .isEqualTo("dropped");
        assertThat(accept(store, offer, Map.of("line", 1, "quantity", 1)).code())
                .isEqualTo("more_than_accepted");

        assertThat(city.stockOf(store, "milk")).isEqualTo("0/0/0");
        assertThat(city.stockOf(store, "bread")).isEqualTo("5/1/0");
        List<JsonNode> event =
                Awaitility.await().until(() -> published.all("store.offer_accepted.v1", order), all -> all.size() == 2);
        assertThat(event.getFirst().at("/data/changedAt").isMissingNode()).isTrue();
        assertThat(event.getLast().at("/data/changedAt").isMissingNode()).isFalse();
        assertThat(event.getLast().at("/data/storeTotal/amount").asInt()).isEqualTo(1_900);
        city.pos(store).post(offer + "/ready");
        assertThat(accept(store, offer, Map.of("line", 3, "quantity", 0)).code())
                .isEqualTo("offer_ready");
        assertThat(city.pos(store).post(offer + "/accept", without).status()).isEqualTo(200);
        city.complete(order, store);
        city.awaitRouting(order, "completed");
        assertThat(city.stockOf(store, "bread")).isEqualTo("4/0/0");
        assertThat(city.stockOf(store, "milk")).isEqualTo("0/0/0");
    }

    @Test
    void checksDefaultAndPlatformPriceLimitsSeparately() {
        UUID typo = city.store("Typing error", 100);
        city.stock(typo, "milk", 5, 100_000);
        city.stock(typo, "bread", 5, 500);
        UUID expensive = city.store("Expensive bread", 200);
        city.stock(expensive, "milk", 5, 1_000);
        city.stock(expensive, "bread", 5, 700);
        UUID fair = city.store("Fair", 900);
        city.stock(fair, "milk", 5, 1_000);
        city.stock(fair, "bread", 5, 600);
        Map<String, Object> milk = new LinkedHashMap<>(city.line(1, "milk", 1, false));
        milk.put("defaultStorePriceAtMost", StoreFixtures.money(4_400));
        Map<String, Object> bread = new LinkedHashMap<>(city.line(2, "bread", 1, false));
        bread.put("storePriceAtMost", StoreFixtures.money(600));

        ApiResponse quote = checkServiceability(List.of(
                Map.of("sku", "milk", "quantity", 1, "defaultUnitPrice", StoreFixtures.money(4_400)), bread(600)));

        assertThat(quote.text("/storeId")).isEqualTo(fair.toString());
        city.awaitOffer(city.place(List.of(milk, bread)), fair);
    }

    private ApiResponse accept(UUID store, String offer, Map<String, Object> change) {
        return city.pos(store).post(offer + "/accept", Map.of("lines", List.of(change)));
    }

    private UUID atStorePrices(List<Map<String, Object>> lines) {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, lines);
        placed.put("pricedBy", "store");
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plus(Duration.ofMinutes(10)));
        return order;
    }

    private static Map<String, Object> bread(int atMost) {
        return Map.of("sku", "bread", "quantity", 1, "unitPrice", StoreFixtures.money(atMost));
    }

    private ApiResponse checkServiceability(List<Map<String, Object>> lines) {
        Map<String, Object> question = new LinkedHashMap<>();
        question.put("fulfilment", "delivery");
        question.put("destination", city.point(0));
        question.put("lines", lines);
        return api.as(Tokens.service()).post("/v1/serviceability", question);
    }
}
