package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Tests kept items, which only the orders of a round or a programme can buy.
@ServiceTest
class KeptItemsIT {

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

    private StoreFixtures city;
    private UUID shop;
    private String rice;

    @BeforeEach
    void aShopKeepsItsRice() {
        city = new StoreFixtures(api, events, clock, index);
        shop = city.store("Shop", 200);
        rice = "/v1/stores/" + shop + "/items/rice";
        city.stock(shop, "milk", 9);
        Map<String, Object> item = new HashMap<>(StoreFixtures.item("rice", 1_000, 9));
        item.put("kept", true);
        assertThat(city.pos(shop).put(rice, item).text("/kept")).isEqualTo("true");
        index.catchUp();
    }

    @Test
    void sellsAKeptItemOnlyToARoundOrAProgramme() {
        assertThat(failure(orderRice(Map.of()))).isEqualTo("item_not_carried");
        assertThat(failure(orderRice(Map.of("kind", "counter", "storeId", shop))))
                .isEqualTo("item_not_carried");

        city.awaitOffer(orderRice(Map.of("programmeId", UUID.randomUUID())), shop);
        city.awaitRouting(orderRice(Map.of("roundId", UUID.randomUUID(), "onlyStoreId", shop)), "scheduled");
        city.awaitRouting(
                orderRice(Map.of("kind", "counter", "storeId", shop, "programmeId", UUID.randomUUID())), "accepted");

        assertThat(city.stockOf(shop, "rice")).isEqualTo("9/3/0");
    }

    @Test
    void quotesAKeptItemOnlyWhenAskedToIncludeIt() {
        for (Map<String, Object> scope :
                List.<Map<String, Object>>of(Map.of(), Map.of("onlyStoreId", shop), Map.of("storeId", shop))) {
            Map<String, Object> question = new HashMap<>(scope);
            question.put("fulfilment", "pickup");
            question.put("lines", List.of(Map.of("sku", "rice", "quantity", 1)));
            question.put("destination", city.point(0));
            ApiResponse ordinary = api.as(Tokens.service()).post("/v1/serviceability", question);
            question.put("includeKept", true);
            ApiResponse included = api.as(Tokens.service()).post("/v1/serviceability", question);

            assertThat(ordinary.text("/reason")).isEqualTo("item_not_carried");
            assertThat(included.text("/storeTotal/amount")).isEqualTo("1000");
        }
    }

    @Test
    void showsAKeptItemOnlyToAPageThatNamesIt() {
        String products = "/v1/products" + here();

        for (String path : List.of(
                "/v1/assortment" + here(),
                products,
                products + "&q=rice&includeKept=true",
                products + "&skus=rice",
                products + "&includeKept=true")) {
            ApiResponse listed = city.operator().get(path);
            assertThat(listed.status()).isEqualTo(200);
            assertThat(listed.body()).as(path).doesNotContain("\"rice\"");
        }
        assertThat(city.operator().get(products + "&skus=rice&includeKept=true").text("/items/0/sizes/0/price/amount"))
                .isEqualTo("1000");
    }

    @Test
    void keepsAnItemThroughOtherUpdatesUntilTheStoreReleasesIt() {
        city.stock(shop, "rice", 20);
        assertThat(city.item(shop, "rice").path("kept").asBoolean()).isTrue();

        ApiResponse released = city.pos(shop).put(rice + "/availability", Map.of("onSale", true, "kept", false));

        assertThat(released.status()).isEqualTo(200);
        assertThat(released.json().has("kept")).isFalse();
        index.catchUp();
        city.awaitOffer(orderRice(Map.of()), shop);
    }

    @Test
    void rejectsAKeptItemAsASubstitute() {
        UUID offer = city.awaitOffer(city.place(List.of(city.line(1, "milk", 1, true))), shop);
        Map<String, Object> change =
                Map.of("line", 1, "quantity", 0, "substitute", Map.of("sku", "rice", "quantity", 1));

        ApiResponse accepted = city.pos(shop).post("/v1/offers/" + offer + "/accept", Map.of("lines", List.of(change)));

        assertThat(accepted.code()).isEqualTo("substitute_not_sellable");
    }

    private UUID orderRice(Map<String, Object> fields) {
        return order(List.of(city.line(1, "rice", 1, false)), fields);
    }

    private UUID order(List<Map<String, Object>> lines, Map<String, Object> fields) {
        UUID orderId = UUID.randomUUID();
        Map<String, Object> placed = city.placed(orderId, lines);
        placed.putAll(fields);
        city.sendEvent("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, clock.instant().plus(Duration.ofMinutes(10)));
        return orderId;
    }

    private String failure(UUID orderId) {
        return published
                .await("store.routing_failed.v1", orderId)
                .at("/data/reason")
                .asString();
    }

    private String here() {
        return "?lat=%s&lng=%s"
                .formatted(city.point(0).get("lat"), city.point(0).get("lng"));
    }
}
