package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// The items that a resident finds before ordering.
@ServiceTest
class AssortmentIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private ApiClient resident;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
        resident = api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID()));
    }

    @Test
    void findsByNamePartOfItAndBarcode() {
        UUID store = city.store("Store", 200);
        putItem(store, "6901234567892", "伊利 纯牛奶 250ml", "乳品");
        putItem(store, "6901234567908", "Oat Milk", "Dairy");
        putItem(store, "6901234567915", "Milk chocolate", "Sweets");
        putItem(store, "6901234567922", "Milk", "Dairy");
        Awaitility.await().until(() -> names("").size() == 4);

        assertThat(names("&q=" + encoded("牛奶"))).startsWith("伊利 纯牛奶 250ml", "Milk");
        assertThat(names("&q=" + encoded("奶"))).contains("伊利 纯牛奶 250ml");
        assertThat(names("&q=" + encoded("２５０ＭＬ"))).containsExactly("伊利 纯牛奶 250ml");
        assertThat(names("&q=milk"))
                .startsWith("Milk")
                .endsWith("Milk chocolate")
                .contains("Oat Milk");
        assertThat(names("&q=" + encoded("milk oat"))).containsExactly("Oat Milk");
        assertThat(names("&q=6901234567915")).containsExactly("Milk chocolate");
        assertThat(names("&q=milk&category=Dairy")).containsExactly("Milk", "Oat Milk");
        assertThat(names("&q=bread")).isEmpty();
        assertThat(list("").json().path("categories").size()).isEqualTo(3);
        assertThat(list("&cursor=bm90IG91cnM").code()).isEqualTo("invalid_cursor");
    }

    @Test
    void showsEachItemOnceFromTheBestRankedStore() {
        UUID far = city.store("Far", 900);
        UUID near = city.store("Near", 200);
        city.stock(far, "milk", 5, 800);
        city.stock(near, "milk", 5, 900);
        Awaitility.await()
                .until(() -> list("").json().at("/items/0/otherStores").asInt() == 1);

        ApiResponse both = list("");

        assertThat(both.json().path("items").size()).isEqualTo(1);
        assertThat(both.text("/items/0/storeName")).isEqualTo("Near");
        assertThat(both.json().at("/items/0/price/amount").asInt()).isEqualTo(900);
        city.pos(near).put("/v1/stores/" + near + "/availability", Map.of("state", "paused"));
        Awaitility.await().until(() -> list("").text("/items/0/storeName").equals("Far"));
    }

    @Test
    void showsThePhotoOfTheBestRankedStore() {
        UUID near = city.store("Near", 200);
        UUID far = city.store("Far", 900);
        UUID photo = UUID.randomUUID();
        for (UUID store : List.of(near, far)) {
            city.stock(store, "milk", 5);
            city.stock(store, "bread", 5);
        }
        city.pos(near).put("/v1/stores/" + near + "/items/milk/photo", Map.of("photoId", photo));
        city.pos(far).put("/v1/stores/" + far + "/items/bread/photo", Map.of("photoId", UUID.randomUUID()));
        Awaitility.await().until(() -> names("").size() == 2);

        ApiResponse found = list("");

        assertThat(found.text("/items/0/name")).isEqualTo("bread");
        assertThat(found.json().at("/items/0").has("photoId")).isFalse();
        assertThat(found.text("/items/1/photoId")).isEqualTo(photo.toString());
    }

    @Test
    void omitsItemsThatCannotBeOrdered() {
        UUID store = city.store("Store", 200, profile -> profile.put("safetyStock", 1));
        UUID distant = city.store("Distant", 5_000);
        city.stock(store, "milk", 5);
        city.stock(store, "last", 1);
        city.stock(distant, "bread", 5);
        Map<String, Object> wine = new LinkedHashMap<>(StoreFixtures.item("Wine", 900, 9));
        wine.put("licence", "alcohol");
        city.pos(store).put("/v1/stores/" + store + "/items/wine", wine);

        Awaitility.await().until(() -> !names("").isEmpty());

        assertThat(names("")).containsExactly("milk");
    }

    @Test
    void continuesAfterTheCursor() {
        UUID store = city.store("Store", 200);
        for (int i = 0; i < 5; i++) {
            city.stock(store, "item-" + i, 5);
        }
        Awaitility.await().until(() -> names("").size() == 5);

        ApiResponse first = list("&limit=3");
        ApiResponse second = list("&limit=3&cursor=" + first.text("/nextCursor"));

        assertThat(names(first)).containsExactly("item-0", "item-1", "item-2");
        assertThat(names(second)).containsExactly("item-3", "item-4");
        assertThat(second.json().has("nextCursor")).isFalse();
        assertThat(second.json().has("categories")).isFalse();
    }

    @Test
    void anUpdateWithoutACategoryKeepsIt() {
        UUID store = city.store("Store", 200);
        putItem(store, "milk", "Milk", "Dairy");
        city.stock(store, "milk", 9);

        assertThat(city.item(store, "milk").path("category").asString()).isEqualTo("Dairy");
        putItem(store, "milk", "Milk", "");
        assertThat(city.item(store, "milk").has("category")).isFalse();
        assertThat(city.item(store, "milk").path("picture").asString()).isEqualTo("https://pictures.example.com/1.jpg");
    }

    private void putItem(UUID store, String sku, String name, String category) {
        Map<String, Object> item = new LinkedHashMap<>(StoreFixtures.item(name, 900, 9));
        item.put("category", category);
        item.put("picture", "https://pictures.example.com/1.jpg");
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/items/" + sku, item)
                        .status())
                .isEqualTo(200);
    }

    private ApiResponse list(String extraFields) {
        return resident.get("/v1/assortment?lat=" + city.point(0).get("lat") + "&lng="
                + city.point(0).get("lng") + extraFields);
    }

    private List<String> names(String extraFields) {
        return names(list(extraFields));
    }

    private static List<String> names(ApiResponse response) {
        return response.json()
                .path("items")
                .valueStream()
                .map(item -> item.path("name").asString())
                .toList();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
