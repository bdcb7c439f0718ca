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
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Tests orders that name one store: it is the only candidate, and all other routing rules still apply.
@ServiceTest
class NamedStoreIT {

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
    private UUID near;
    private UUID far;

    @BeforeEach
    void twoStoresHaveMilk() {
        city = new StoreFixtures(api, events, clock, index);
        near = city.store("Near", 200);
        far = city.store("Far", 900);
        city.stock(near, "milk", 9, 1_000);
        city.stock(far, "milk", 3, 1_100);
        index.catchUp();
    }

    @Test
    void offersTheOrderOnlyToTheNamedStore() {
        UUID order = order(far, 2);
        UUID offer = city.awaitOffer(order, far);

        city.pos(far).post("/v1/offers/" + offer + "/decline", Map.of("reason", "store_too_busy"));

        assertThat(failure(order)).isEqualTo("stores_declined");
        assertThat(city.routing(order).path("candidates")).hasSize(1);
        assertThat(city.stockOf(far, "milk")).isEqualTo("3/0/0");
        assertThat(city.stockOf(near, "milk")).isEqualTo("9/0/0");
    }

    @Test
    void failsAnOrderThatTheNamedStoreCannotServe() {
        UUID distant = city.store("Distant", 4_000);
        city.stock(distant, "milk", 9);

        assertThat(failure(order(far, 4))).isEqualTo("item_sold_out");
        assertThat(failure(order(distant, 1))).isEqualTo("out_of_reach");
        assertThat(failure(order(UUID.randomUUID(), 1))).isEqualTo("store_unknown");
    }

    @Test
    void quotesTheNamedStoreOrTheNextOne() {
        ApiResponse named = checkServiceability(2, "onlyStoreId", far);

        assertThat(named.text("/storeName")).isEqualTo("Far");
        assertThat(named.text("/storeTotal/amount")).isEqualTo("2200");
        assertThat(checkServiceability(4, "onlyStoreId", far).text("/reason")).isEqualTo("item_sold_out");
        assertThat(checkServiceability(1, "onlyStoreId", UUID.randomUUID()).text("/reason"))
                .isEqualTo("store_unknown");
        assertThat(checkServiceability(1, "exceptStoreIds", List.of(near)).text("/storeName"))
                .isEqualTo("Far");
        assertThat(checkServiceability(1, "exceptStoreIds", List.of(near, far)).text("/reason"))
                .isEqualTo("stores_declined");
    }

    @Test
    void listsTheAssortmentOfTheNamedStore() {
        String path = "/v1/assortment?lat=%s&lng=%s&onlyStoreId="
                .formatted(city.point(0).get("lat"), city.point(0).get("lng"));

        JsonNode items = city.operator().get(path + far).json().path("items");

        assertThat(items).hasSize(1);
        assertThat(items.at("/0/price/amount").asInt()).isEqualTo(1_100);
        assertThat(city.operator().get(path + UUID.randomUUID()).json().path("items"))
                .isEmpty();
    }

    private UUID order(UUID storeId, int pieces) {
        UUID orderId = UUID.randomUUID();
        Map<String, Object> placed = city.placed(orderId, List.of(city.line(1, "milk", pieces, false)));
        placed.put("onlyStoreId", storeId);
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

    private ApiResponse checkServiceability(int pieces, String field, Object stores) {
        List<Object> lines = List.of(Map.of("sku", "milk", "quantity", pieces));
        return api.as(Tokens.service())
                .post(
                        "/v1/serviceability",
                        Map.of("fulfilment", "delivery", "lines", lines, "destination", city.point(0), field, stores));
    }
}
