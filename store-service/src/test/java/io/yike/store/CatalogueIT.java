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
import io.yike.store.photos.LicencePhotos;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// What a guest finds in the shop, and a clerk at the POS.
@ServiceTest
class CatalogueIT {

    private static final String GOODS = """
            货号,品名,英文名,规格,售价(元),库存,分类,关键词,商品详情
            choc,黑巧克力,Dark chocolate,80 g,12.90,9,休闲零食,,
            tea,原味奶茶,Milk tea,500 ml,5.00,9,Drinks,,
            cola-2,可口可乐,Coca-Cola,2 L,7.50,9,饮料,,
            cola-330,可口可乐,Coca-Cola,330 ml,3.00,9,饮料,冰阔落,冷藏后口感更佳
            milk,伊利纯牛奶 250ml,Whole milk,,3.50,9,乳品/常温奶,,
            pen,中性笔,Gel pen,,2.00,0,文具,,
            """;

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private JdbcClient jdbc;

    private StoreFixtures city;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
    }

    @Test
    void aNeighbourhoodListsFewOfAStoresManyCategories() {
        UUID store = city.store("Store", 200);
        for (int number = 0; number < 30; number++) {
            add(store, "item" + number, "Item " + number, "Shelf " + number);
        }
        index.catchUp();

        assertThat(products("").json().path("categories")).hasSize(16);
        assertThat(products("&onlyStoreId=" + store).json().path("categories")).hasSize(30);
    }

    @Test
    void anItemWithoutASizeIsNoSizeOfAnother() {
        UUID store = city.store("Store", 200);
        add(store, "tube", "Hand cream 50 g", "Care");
        add(store, "sample", "Hand cream", "Care");
        index.catchUp();

        assertThat(products("").json().path("items"))
                .hasSize(2)
                .allSatisfy(product -> assertThat(product.path("sizes")).hasSize(1));
    }

    private void add(UUID store, String sku, String name, String category) {
        var item = Map.of(
                "name", name, "category", category, "onHand", 5, "price", Map.of("amount", 100, "currency", "CNY"));
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/items/" + sku, item)
                        .status())
                .isBetween(200, 201);
    }

    @Test
    void groupsSizesAndSortsMergedCategoriesLikeAShop() {
        stocked(city.store("Store", 200));

        JsonNode page = products("").json();

        assertThat(texts(page.path("items"), "name")).containsExactly("伊利纯牛奶", "可口可乐", "原味奶茶", "黑巧克力", "中性笔");
        assertThat(texts(page.path("categories"), "id")).containsExactly("dairy", "drinks", "snacks", "文具");
        assertThat(page.at("/categories/1/names/pt").asString()).isEqualTo("Bebidas");
        assertThat(texts(page.at("/items/1/sizes"), "name")).containsExactly("可口可乐 330 ml", "可口可乐 2 L");
        assertThat(page.at("/items/1/details").asString()).isEqualTo("冷藏后口感更佳");
        assertThat(page.at("/items/0/sizes/0/secondName").asString()).isEqualTo("Whole milk 250ml");
        assertThat(page.at("/items/4/sizes/0/availability").asString()).isEqualTo("sold_out");
        assertThat(names("&category=drinks")).containsExactly("可口可乐", "原味奶茶");
        assertThat(names("&skus=tea,unknown,cola-2")).containsExactly("原味奶茶", "可口可乐");
    }

    @Test
    void aStoreMergesAndHidesCategoriesUntilItSaysOtherwise() {
        UUID store = stocked(city.store("Store", 200));
        String path = "/v1/stores/" + store + "/categories";

        city.pos(store)
                .put(
                        path,
                        Map.of(
                                "items",
                                List.of(
                                        Map.of("name", "休闲零食", "shownAs", "饮料"),
                                        Map.of("name", "文具", "hidden", true))));
        // A client of an earlier release knows neither field.
        JsonNode saved = city.pos(store)
                .put(path, Map.of("items", List.of(Map.of("name", "休闲零食"), Map.of("name", "文具"))))
                .json();

        assertThat(saved.findValuesAsString("shownAs")).containsExactly("饮料");
        assertThat(texts(products("").json().path("categories"), "itemCount")).containsExactly("1", "4");
        assertThat(names("&category=drinks")).contains("黑巧克力");
        assertThat(names(query("中性笔"))).isEmpty();

        city.pos(store)
                .put(
                        path,
                        Map.of(
                                "items",
                                List.of(Map.of("name", "休闲零食", "shownAs", ""), Map.of("name", "文具", "hidden", false))));
        assertThat(texts(products("").json().path("categories"), "id"))
                .containsExactly("dairy", "drinks", "snacks", "文具");
    }

    @Test
    void neverSplitsAProductBetweenPages() {
        stocked(city.store("Store", 200));

        ApiResponse first = products("&limit=2");

        assertThat(first.json().at("/items/1/sizes").size()).isEqualTo(2);
        assertThat(names("&limit=2&cursor=" + first.text("/nextCursor"))).containsExactly("原味奶茶", "黑巧克力");
        assertThat(products("&cursor=LTE").code()).isEqualTo("invalid_cursor");
        assertThat(api.anonymous().get("/v1/sellers?lat=91&lng=0").status()).isEqualTo(400);
    }

    @Test
    void findsGoodsAsPeopleTypeThemForBuyersAndAtThePos() {
        UUID store = stocked(city.store("Store", 200));

        for (String typed : List.of("kele", "kkkl", "可樂", "汽水", "可口可了", "cola", "coal")) {
            assertThat(names(query(typed))).as(typed).containsExactly("可口可乐");
            assertThat(texts(pos(store, typed).path("items"), "sku")).as(typed).containsExactly("cola-2", "cola-330");
        }
        assertThat(names(query("饮料"))).containsExactlyInAnyOrder("可口可乐", "原味奶茶");
        assertThat(names(query("冰阔落"))).containsExactly("可口可乐");
        assertThat(names(query("伊利牛奶"))).containsExactly("伊利纯牛奶");
        assertThat(names(query("milk"))).containsExactly("伊利纯牛奶", "原味奶茶");
        assertThat(texts(products(query("可乐2L")).json().at("/items/0/sizes"), "matched"))
                .containsExactly("false", "true");
        assertThat(products(query("可口可了")).text("/approximate")).isEqualTo("true");
        assertThat(pos(store, "可口可了").path("approximate").asBoolean()).isTrue();
        assertThat(pos(store, "COLA-2").at("/items/0/fullName").asString()).isEqualTo("可口可乐 2 L");
    }

    @Test
    void followsChangesThatAnotherInstanceMakes() {
        UUID store = stocked(city.store("Store", 200));
        assertThat(names(query("kele"))).hasSize(1);

        jdbc.sql("UPDATE item SET name = '雪碧', second_name = NULL WHERE store_id = ? AND sku LIKE 'cola%'")
                .param(store)
                .update();
        jdbc.sql("UPDATE item SET on_sale = false WHERE store_id = ? AND sku = 'tea'")
                .param(store)
                .update();

        assertThat(pos(store, "xuebi").path("items").size()).isEqualTo(2);
        assertThat(pos(store, "naicha").path("items").size()).isEqualTo(1);
        assertThat(names(query("kekoukele"))).isEmpty();
        assertThat(names("&category=drinks")).containsExactly("雪碧");
    }

    @Test
    void showsAClosedStoreForOrderingAheadAfterTheOpenOnes() {
        ZoneId zone = ZoneId.of("Asia/Shanghai");
        LocalDate today = clock.instant().atZone(zone).toLocalDate();
        List<?> closedDays = Stream.of(today, today.plusDays(1))
                .map(day -> Map.of("date", day.toString(), "openings", List.of()))
                .toList();
        UUID closed = city.store(
                "Closed",
                100,
                profile -> profile.put(
                        "hours", Map.of("weekly", StoreFixtures.everyDay("07:00", "23:00"), "exceptions", closedDays)));
        UUID open = city.store("Open", 900);
        UUID gone = city.store("Closed until further notice", 50);
        city.pos(gone).put("/v1/stores/" + gone + "/availability", Map.of("state", "closed"));
        city.stock(closed, "bun", 5);
        city.stock(closed, "milk", 5);
        city.stock(open, "milk", 5);
        city.stock(gone, "tea", 5);

        JsonNode page = products("").json();
        JsonNode sellers = api.anonymous().get("/v1/sellers" + place()).json().path("items");

        assertThat(texts(page.path("items"), "name")).containsExactly("milk", "bun");
        assertThat(texts(page.at("/items/0/sizes"), "storeId")).containsExactly(open.toString());
        assertThat(page.at("/items/1/sizes/0/availability").asString()).isEqualTo("later");
        assertThat(texts(sellers, "name")).containsExactly("Open", "Closed");
        assertThat(sellers.at("/0/promiseSeconds").asInt()).isPositive();
        assertThat(sellers.at("/1/opensAt").asString())
                .isEqualTo(
                        today.plusDays(2).atTime(7, 0).atZone(zone).toInstant().toString());
    }

    @Test
    void publishesTheSellerButNotItsPhoneOrSettings() {
        UUID store = city.store("晨篱便利", 200, profile -> {
            profile.put("secondName", "Daybreak");
            profile.put("legalName", "晨篱便利有限公司");
            profile.put("registrationNumber", "91310000X");
            profile.put("phone", "+8613800138000");
            profile.put("licences", List.of(Map.of("licence", "food", "number", "JY-26")));
        });
        ApiResponse stored = city.pos(store).get("/v1/stores/" + store);
        Map<String, Object> olderClient = city.profile("晨篱", 200);
        olderClient.put("licences", List.of(Map.of("licence", "food", "number", "JY-26")));
        assertThat(city.operator()
                        .withHeader("If-Match", "\"" + stored.text("/version") + "\"")
                        .put("/v1/stores/" + store, olderClient)
                        .status())
                .isEqualTo(200);

        ApiResponse seller = api.anonymous().get("/v1/sellers/" + store);

        assertThat(seller.json().propertyNames())
                .containsExactlyInAnyOrder(
                        "storeId",
                        "name",
                        "secondName",
                        "legalName",
                        "registrationNumber",
                        "address",
                        "point",
                        "timeZone",
                        "hours",
                        "licences",
                        "capabilities",
                        "openNow");
        assertThat(seller.text("/legalName")).isEqualTo("晨篱便利有限公司");
        assertThat(seller.text("/licences/0/number")).isEqualTo("JY-26");
    }

    @Test
    void hidesAnUnconfirmedStoreFromGuestsButLetsItsStaffSearch() {
        UUID store = UUID.fromString(api.as(Tokens.caller(Role.CHAIN, "chain:" + UUID.randomUUID()))
                .post("/v1/stores", city.profile("New", 200))
                .text("/id"));
        stocked(store);
        UUID photo = DispatchStub.photo();
        city.pos(store).put("/v1/stores/" + store + "/items/tea/photo", Map.of("photoId", photo));

        assertThat(names("")).isEmpty();
        assertThat(api.anonymous().get("/v1/sellers/" + store).status()).isEqualTo(404);
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(404);
        assertThat(pos(store, "kele").path("items").size()).isEqualTo(2);
    }

    @Test
    void givesGuestsOnlyThePhotosOfItemsAndNothingThatMayNotBeSold() {
        UUID store = stocked(city.store("Store", 200));
        UUID photo = DispatchStub.photo();
        city.pos(store).put("/v1/stores/" + store + "/items/cola-2/photo", Map.of("photoId", photo));
        Map<String, Object> wine = new LinkedHashMap<>(StoreFixtures.item("Wine", 900, 9));
        wine.put("licence", "alcohol");
        city.pos(store).put("/v1/stores/" + store + "/items/wine", wine);

        assertThat(names(query("wine"))).isEmpty();
        assertThat(products(query("kele")).text("/items/0/photoId")).isEqualTo(photo.toString());
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).text("/link"))
                .startsWith("/v1/photos/" + photo);
        assertThat(api.anonymous()
                        .get("/v1/product-photos/" + DispatchStub.photo())
                        .status())
                .isEqualTo(404);
    }

    @Test
    void listsBestSellersFirstAndOffersTheItemWithItsSize() {
        UUID store = stocked(city.store("Store", 200));
        index.catchUp();
        UUID order = city.place("cola-2", 1);
        String offer = "/v1/offers/" + city.awaitOffer(order, store);
        assertThat(city.pos(store).get(offer).text("/lines/0/name")).isEqualTo("可口可乐 2 L");
        assertThat(city.pos(store).post(offer + "/accept", Map.of()).status()).isEqualTo(200);
        city.complete(order, store);
        city.awaitRouting(order, "completed");

        assertThat(names("&sort=popular")).hasSize(5).startsWith("可口可乐").endsWith("中性笔");
    }

    @Test
    void keepsAnItemsTextsUntilTheyAreEmptiedAndExportsThem() {
        UUID store = stocked(city.store("Store", 200));
        Map<String, Object> item = new LinkedHashMap<>(StoreFixtures.item("可口可乐", 300, 9));
        item.put("keywords", "");

        JsonNode saved = city.pos(store)
                .put("/v1/stores/" + store + "/items/cola-330", item)
                .json();

        assertThat(saved.has("keywords")).isFalse();
        assertThat(city.pos(store).get("/v1/stores/" + store + "/items-export").body())
                .contains(",Coca-Cola,330 ml,,冷藏后口感更佳,,,false\r\n");
    }

    @Test
    void publishesALicencesPictureOnceConfirmedAndKeepsIt(@Autowired LicencePhotos photos) {
        UUID store = city.store("Store", 200);
        String path = "/v1/stores/" + store;
        UUID photo = DispatchStub.photo();
        Function<UUID, ApiResponse> propose = id -> current(city.pos(store), path)
                .put(
                        path + "/licence-proposal",
                        Map.of("licences", List.of(Map.of("licence", "food", "number", "JY-26", "photoId", id))));

        assertThat(propose.apply(DispatchStub.photoOf("resident:" + UUID.randomUUID()))
                        .status())
                .isEqualTo(403);
        assertThat(propose.apply(photo).text("/proposed/licences/0/photoId")).isEqualTo(photo.toString());
        assertThat(propose.apply(photo).status()).isEqualTo(200);
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(404);
        current(city.operator(), path).post(path + "/review", Map.of("decision", "confirm"));
        Map<String, Object> olderClient = city.profile("Store", 200);
        olderClient.put("licences", List.of(Map.of("licence", "food", "number", "JY-26")));
        assertThat(current(city.pos(store), path).put(path, olderClient).status())
                .isEqualTo(200);

        assertThat(api.anonymous().get("/v1/sellers/" + store).text("/licences/0/photoId"))
                .isEqualTo(photo.toString());
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(200);
        assertThat(photos.keep(Instant.EPOCH.plus(Duration.ofHours(256 + (photo.getLeastSignificantBits() & 255)))))
                .contains(photo);

        city.operator().put(path + "/standing", Map.of("standing", "retired", "reason", "Closed for good"));

        assertThat(api.anonymous().get("/v1/sellers/" + store).body())
                .contains("JY-26")
                .doesNotContain(photo.toString());
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(404);
    }

    @Test
    void showsTheBusinessLicenceThatAnOperatorAddedUntilTheSellerChanges() {
        UUID store = city.store("Store", 200);
        String path = "/v1/stores/" + store;
        String photo = DispatchStub.photo().toString();
        Map<String, Object> profile = city.profile("Store", 200);
        profile.putAll(Map.of("registrationNumber", "91350100M000100Y43", "registrationPhotoId", photo));

        assertThat(current(city.pos(store), path).put(path, profile).code()).isEqualTo("operator_required");
        current(city.operator(), path).put(path, profile);
        current(city.pos(store), path).put(path, city.profile("Renamed", 200));

        assertThat(api.anonymous().get("/v1/sellers/" + store).text("/registrationPhotoId"))
                .isEqualTo(photo);
        assertThat(city.pos(store).get("/v1/stores").text("/items/0/registrationPhotoId"))
                .isEqualTo(photo);
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(200);

        profile.put("registrationNumber", "another");
        current(city.pos(store), path).put(path, profile);
        assertThat(api.anonymous().get("/v1/product-photos/" + photo).status()).isEqualTo(404);
    }

    @Test
    void refusesAnotherUsersPhotoInAProfile() {
        String path = "/v1/stores/" + city.store("Store", 200);
        UUID foreign = DispatchStub.photoOf("resident:" + UUID.randomUUID());
        var licences = List.of(Map.of("licence", "food", "number", "JY-26", "photoId", foreign));

        Map.of("registrationPhotoId", foreign, "licences", licences).forEach((field, value) -> {
            Map<String, Object> profile = city.profile("Store", 200);
            profile.put(field, value);
            assertThat(city.operator().post("/v1/stores", profile).status()).isEqualTo(403);
            assertThat(current(city.operator(), path).put(path, profile).status())
                    .isEqualTo(403);
        });
    }

    private static ApiClient current(ApiClient client, String path) {
        return client.withHeader("If-Match", "\"" + client.get(path).text("/version") + "\"");
    }

    private UUID stocked(UUID store) {
        ApiResponse imported = city.pos(store).post("/v1/stores/" + store + "/imports", GOODS, "text/csv");
        assertThat(imported.text("/accepted")).as(imported.body()).isEqualTo("6");
        return store;
    }

    private String place() {
        return "?lat=" + city.point(0).get("lat") + "&lng=" + city.point(0).get("lng");
    }

    private ApiResponse products(String extraQuery) {
        index.catchUp();
        return api.anonymous().get("/v1/products" + place() + extraQuery);
    }

    private JsonNode pos(UUID store, String typed) {
        return city.pos(store)
                .get("/v1/stores/" + store + "/items?limit=9" + query(typed))
                .json();
    }

    private List<String> names(String extraQuery) {
        return texts(products(extraQuery).json().path("items"), "name");
    }

    private static List<String> texts(JsonNode array, String field) {
        return array.valueStream().map(each -> each.path(field).asString()).toList();
    }

    private static String query(String typed) {
        return "&q=" + URLEncoder.encode(typed, StandardCharsets.UTF_8);
    }
}
