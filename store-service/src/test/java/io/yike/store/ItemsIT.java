package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// How a store's staff search, edit and export its items.
@ServiceTest
class ItemsIT {

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private UUID store;
    private ApiClient pos;
    private String items;

    @BeforeEach
    void createStore() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Store", 200);
        pos = city.pos(store);
        items = "/v1/stores/" + store + "/items";
    }

    @Test
    void findsAnItemByPartsOfItsName() {
        put("tea-1", "Green Tea ５００ ml", "");
        put("tea-2", "Black tea 250 ml", "");
        put("rice", "100% rice", "");

        assertThat(found("?q=tea 500")).containsExactly("tea-1");
        assertThat(found("?q=TEA")).containsExactly("tea-1", "tea-2");
        assertThat(found("?q=%25 r")).containsExactly("rice");
        assertThat(found("?q=a_r")).isEmpty();
    }

    @Test
    void listsACategoryWithCountsAndWhatNeedsAttentionFirst() {
        stock("a", "Water", "Drinks", 40);
        stock("b", "Cola", "饮料", 40);
        stock("c", "Juice", "Drinks > Juice", 5);
        stock("d", "Apple tea", "drinks", 0);
        stock("e", "Lager", "Beer", 40);
        stock("f", "Glue", "Crafts", 40);
        city.stock(store, "g", 6);

        JsonNode page =
                pos.get(items + "?sort=attention&category=drinks&limit=3").json();

        assertThat(page.path("items").findValuesAsString("sku")).containsExactly("c", "b", "a");
        assertThat(found("?sort=attention&category=drinks&limit=3&cursor="
                        + page.path("nextCursor").asString()))
                .containsExactly("d");
        assertThat(page.path("categories"))
                .extracting(each -> each.path("id").asString() + " " + each.path("count"))
                .hasSize(4)
                .contains("drinks 4")
                .endsWith("crafts 1", "_none 1");
        assertThat(page.path("stockCounts"))
                .extracting(each -> each.path("state").asString() + " " + each.path("count"))
                .containsExactly("low 1", "in_stock 2", "out 1");
        assertThat(found("?stock=blocked")).containsExactly("e");
        assertThat(found("?category=_none")).containsExactly("g");
        assertThat(found("?category=crafts&q=cola")).isEmpty();
        assertThat(found("?category=unknown&sort=attention")).isEmpty();
    }

    @Test
    void countsAPlaceholderAsNoCategoryButReturnsItAsWritten() {
        stock("a", "Glue", "无", 5);
        stock("b", "Tape", "N/A", 5);

        JsonNode page = pos.get(items + "?sort=attention").json();

        assertThat(page.path("categories").findValuesAsString("id")).containsExactly("_none");
        assertThat(page.path("items").findValuesAsString("category")).containsExactly("无", "N/A");
    }

    private void stock(String sku, String name, String category, int pieces) {
        Map<String, Object> item = new HashMap<>(StoreFixtures.item(name, 300, pieces));
        item.put("category", category);
        assertThat(pos.put(items + "/" + sku, item).status()).isBetween(200, 201);
    }

    /// One scanner reads 13 digits where another reads 12.
    @Test
    void findsAnItemByItsBarcode() {
        put("tea-1", "Green tea", "036000291452");
        put("6901234567892", "Milk", "");

        assertThat(found("?barcode=0036000291452")).containsExactly("tea-1");
        assertThat(found("?barcode=36000291452")).containsExactly("tea-1");
        assertThat(found("?barcode=6901234567892")).containsExactly("6901234567892");
        assertThat(found("?barcode=6901234567893")).isEmpty();
    }

    @Test
    void noOrderGetsAnItemThatIsOffSaleUntilItIsPutBack() {
        UUID far = city.store("Far", 900);
        city.stock(store, "milk", 5);
        city.stock(far, "milk", 5);
        city.awaitOffer(city.place("milk", 1), store);

        ApiResponse off = pos.put(items + "/milk/availability", Map.of("onSale", false));
        city.awaitOffer(city.place("milk", 1), far);
        ApiResponse on = pos.put(items + "/milk/availability", Map.of("onSale", true));
        index.catchUp();
        city.awaitOffer(city.place("milk", 1), store);

        assertThat(off.json().path("onSale").asBoolean()).isFalse();
        assertThat(on.json().path("onSale").asBoolean()).isTrue();
        assertThat(city.stockOf(store, "milk")).isEqualTo("5/2/0");
        assertThat(pos.put(items + "/tea/availability", Map.of("onSale", true)).status())
                .isEqualTo(404);
    }

    @Test
    void anOfflineSaleChangeUsesItsReportedTime() {
        city.stock(store, "milk", 5);
        String offSale = clock.instant().minus(Duration.ofMinutes(20)).toString();
        String before = clock.instant().minus(Duration.ofMinutes(21)).toString();

        ApiResponse late = pos.put(items + "/milk/availability", Map.of("onSale", false, "happenedAt", offSale));
        ApiResponse earlier = pos.put(items + "/milk/availability", Map.of("onSale", true, "happenedAt", before));

        assertThat(late.status()).isEqualTo(200);
        assertThat(earlier.code()).isEqualTo("happened_at_invalid");
    }

    @Test
    void aBagIsReadyAtItsReportedTime() {
        city.stock(store, "milk", 5);
        UUID order = city.place("milk", 1);
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        pos.post(offer + "/accept");
        String tooEarly = clock.instant().minus(Duration.ofMinutes(1)).toString();
        clock.advance(Duration.ofMinutes(10));
        Instant packed = clock.instant().minus(Duration.ofMinutes(5)).truncatedTo(ChronoUnit.SECONDS);

        assertThat(pos.post(offer + "/ready", Map.of("happenedAt", tooEarly)).code())
                .isEqualTo("happened_at_invalid");
        ApiResponse ready = pos.post(offer + "/ready", Map.of("happenedAt", packed.toString()));
        assertThat(Instant.parse(ready.text("/readyAt"))).isEqualTo(packed);
    }

    /// dispatch-service needs the load to choose a courier with enough capacity, and with a cool box for cold goods.
    @Test
    void publishesTheWeightVolumeAndCoolingOfTheBag() {
        Map<String, Object> milk = new HashMap<>(StoreFixtures.item("Milk", 500, 9));
        milk.putAll(Map.of("weightGrams", 1_050, "volumeMillilitres", 1_000, "cold", true));
        pos.put(items + "/milk", milk);
        put("milk", "Milk, whole", "");
        put("plasters", "Plasters", "");
        pos.post("/v1/stores/" + store + "/imports", "sku,licence,weightGrams\nplasters,medicine,20\n", "text/csv");
        UUID order = city.place(List.of(city.line(1, "milk", 3, true)));
        UUID offer = city.awaitOffer(order, store);

        pos.post("/v1/offers/" + offer + "/accept", Map.of("lines", List.of(Map.of("line", 1, "quantity", 2))));

        assertThat(published.await("store.offer_accepted.v1", order).at("/data/load"))
                .hasToString("{\"weightGrams\":2100,\"volumeMillilitres\":2000,\"cold\":true,\"urgent\":false}");
        assertThat(city.item(store, "milk").path("cold").asBoolean()).isTrue();
        assertThat(city.item(store, "plasters").path("weightGrams").asInt()).isEqualTo(20);
        assertThat(city.item(store, "plasters").has("volumeMillilitres")).isFalse();
    }

    @Test
    void aStoreCannotPublishAnotherPersonsPhoto() {
        put("tea-1", "Green tea", "");
        put("tea-2", "Black tea", "");
        Caller clerk = StoreFixtures.pos(store.toString());
        Map<String, Object> foreign = Map.of("photoId", DispatchStub.photoOf("resident:" + UUID.randomUUID()));
        Map<String, Object> own = Map.of("photoId", DispatchStub.photoOf(clerk.keyScope()));

        assertThat(api.as(clerk).put(items + "/tea-1/photo", foreign).status()).isEqualTo(403);
        assertThat(city.item(store, "tea-1").has("photoId")).isFalse();
        assertThat(api.as(clerk).put(items + "/tea-1/photo", own).status()).isEqualTo(200);
        assertThat(city.operator().put(items + "/tea-2/photo", own).status()).isEqualTo(200);
    }

    @Test
    void aPhotoStaysUntilItIsRemovedOrReplaced() {
        put("tea-1", "Green tea", "");
        UUID first = UUID.randomUUID();
        UUID second = UUID.randomUUID();

        pos.put(items + "/tea-1/photo", Map.of("photoId", first));
        ApiResponse changed = pos.put(items + "/tea-1/photo", Map.of("photoId", second));
        put("tea-1", "Green tea, new name", "");
        pos.post("/v1/stores/" + store + "/imports", "sku,price,图片\ntea-1,7.00,tea.jpg\n", "text/csv");

        assertThat(changed.text("/photoId")).isEqualTo(second.toString());
        assertThat(city.item(store, "tea-1").path("photoId").asString()).isEqualTo(second.toString());
        assertThat(city.item(store, "tea-1").at("/price/amount").asInt()).isEqualTo(700);
        assertThat(pos.delete(items + "/tea-1/photo").json().has("photoId")).isFalse();
        assertThat(pos.delete(items + "/tea-1/photo").status()).isEqualTo(200);
        assertThat(pos.put(items + "/none/photo", Map.of("photoId", first)).status())
                .isEqualTo(404);
        assertThat(pos.put(items + "/tea-1/photo", Map.of("photoId", "tea.jpg")).status())
                .isEqualTo(400);
    }

    /// The items are exported, edited as in a spreadsheet, and imported again.
    @Test
    void anExportCanBeImportedAgain() {
        put("tea-1", "绿茶, \"一号\"", "036000291452");
        put("peas", "-18 °C peas", "");
        pos.put(items + "/peas/availability", Map.of("onSale", false));
        city.stock(store, "milk", 5);

        ApiResponse table = pos.get("/v1/stores/" + store + "/items-export");
        ApiResponse imported =
                pos.post("/v1/stores/" + store + "/imports", table.body().replace(",1000,", ",900,"), "text/csv");

        assertThat(table.header("Content-Type")).startsWith("text/csv");
        assertThat(table.body()).startsWith("\uFEFFsku,name,price").contains("'-18 °C peas");
        assertThat(imported.json().path("accepted").asInt()).as(imported.body()).isEqualTo(3);
        assertThat(city.item(store, "milk").at("/price/amount").asInt()).isEqualTo(900);
        assertThat(city.stockOf(store, "milk")).isEqualTo("5/0/0");
        assertThat(city.item(store, "tea-1").path("name").asString()).isEqualTo("绿茶, \"一号\"");
        assertThat(city.item(store, "peas").path("name").asString()).isEqualTo("-18 °C peas");
        assertThat(city.item(store, "peas").path("onSale").asBoolean()).isFalse();
    }

    private void put(String sku, String name, String barcode) {
        Map<String, Object> item = new HashMap<>(StoreFixtures.item(name, 500, 3));
        item.put("barcode", barcode);
        assertThat(pos.put(items + "/" + sku, item).status()).isEqualTo(200);
    }

    private List<String> found(String query) {
        return pos.get(items + query.replace(" ", "%20"))
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path("sku").asString())
                .toList();
    }
}
