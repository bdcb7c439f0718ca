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
import tools.jackson.databind.JsonNode;

/// Lines keep their item's second name, picture and tax rate.
@ServiceTest
class ItemSnapshotsIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private PublishedEvents published;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String path;

    @BeforeEach
    void createStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("街角小店", 200, profile -> profile.put("secondName", "Corner shop"));
        pos = city.pos(store);
        path = "/v1/stores/" + store;
        item(
                "milk",
                Map.of(
                        "name",
                        "纯牛奶",
                        "secondName",
                        "Whole milk",
                        "size",
                        "1 l",
                        "picture",
                        "goods/carton/sky",
                        "category",
                        "Drinks > Milk"));
        item("juice", Map.of("name", "橙汁", "secondName", "Orange juice", "category", "drinks/Juice"));
        item("wine", Map.of("category", "Drinks", "taxRate", "13.50"));
        item("soap", Map.of());
        pos.put(
                path + "/tax-rates",
                Map.of("defaultRate", "23", "categories", List.of(rate("Drinks", "9"), rate("drinks>milk", "6.0"))));
    }

    @Test
    void anOfferKeepsTheMostSpecificRateOfItsTime() {
        UUID order = city.place(
                List.of(city.line(1, "milk", 2, true), city.line(2, "wine", 1, true), city.line(3, "soap", 1, true)));
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        item("wine", Map.of("taxRate", "20"));

        JsonNode accepted = pos.post(
                        offer + "/accept",
                        Map.of(
                                "lines",
                                List.of(Map.of(
                                        "line",
                                        1,
                                        "quantity",
                                        1,
                                        "substitute",
                                        Map.of("sku", "juice", "quantity", 1)))))
                .json();

        JsonNode event = published.await("store.offer_accepted.v1", order).path("data");
        assertThat(accepted.path("lines").findValuesAsString("taxRate")).containsExactly("6", "13.5", "23");
        assertThat(accepted.at("/lines/0/picture").asString()).isEqualTo("goods/carton/sky");
        assertThat(accepted.path("acceptedLines").findValuesAsString("secondName"))
                .containsExactly("Whole milk 1 l", "Orange juice");
        assertThat(event.path("lines").findValuesAsString("taxRate")).containsExactly("6", "9", "13.5", "23");
        assertThat(event.path("storeSecondName").asString()).isEqualTo("Corner shop");
    }

    @Test
    void aCounterOrderAndAQuoteNameTheStoreAndItsItems() {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "milk", 1, false)));
        placed.putAll(Map.of("kind", "counter", "storeId", store));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plus(Duration.ofMinutes(10)));

        JsonNode event = published.await("store.counter_reserved.v1", order).path("data");
        ApiResponse quote = api.as(Tokens.service())
                .post(
                        "/v1/serviceability",
                        Map.of(
                                "fulfilment",
                                "pickup",
                                "storeId",
                                store,
                                "lines",
                                List.of(Map.of("sku", "milk", "quantity", 1))));

        assertThat(event.at("/lines/0/taxRate").asString()).isEqualTo("6");
        assertThat(List.of(event, quote.json())).allSatisfy(answer -> {
            assertThat(answer.path("storeName").asString()).isEqualTo("街角小店");
            assertThat(answer.path("storeSecondName").asString()).isEqualTo("Corner shop");
            assertThat(answer.at("/lines/0/name").asString()).isEqualTo("纯牛奶 1 l");
            assertThat(answer.at("/lines/0/secondName").asString()).isEqualTo("Whole milk 1 l");
        });
    }

    @Test
    void anItemsRateSurvivesAnExportAndCanBeRemoved() {
        item("soap", Map.of("taxRate", "0.25"));
        String export = pos.get(path + "/items-export").body();
        pos.put(path + "/items/soap", Map.of("name", "soap", "price", StoreFixtures.money(500), "taxRate", ""));
        assertThat(city.item(store, "soap").has("taxRate")).isFalse();

        ApiResponse imported = pos.post(path + "/imports", export, "text/csv");
        item("soap", Map.of());

        assertThat(city.item(store, "soap").path("taxRate").asString())
                .as(imported.body())
                .isEqualTo("0.25");
    }

    @Test
    void refusesACategoryTwiceAndKeepsTheRates() {
        ApiResponse twice =
                pos.put(path + "/tax-rates", Map.of("categories", List.of(rate("Tea", "6"), rate(" tea", "9"))));

        JsonNode rates = pos.get(path + "/tax-rates").json();
        assertThat(twice.status()).isEqualTo(400);
        assertThat(pos.get("/v1/stores/none/tax-rates").status()).isEqualTo(400);
        assertThat(rates.path("categories").findValuesAsString("taxRate")).containsExactly("9", "6");
        assertThat(rates.path("itemCategories")).hasSize(3);
    }

    private void item(String sku, Map<String, Object> fields) {
        Map<String, Object> item = new HashMap<>(StoreFixtures.item(sku, 500, 20));
        item.putAll(fields);
        ApiResponse saved = pos.put(path + "/items/" + sku, item);
        assertThat(saved.status()).as(saved.body()).isEqualTo(200);
    }

    private static Map<String, Object> rate(String category, String rate) {
        return Map.of("category", category, "taxRate", rate);
    }
}
