package io.yike.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.registering.domain.Licence;
import io.yike.store.restrictions.RestrictedCategories;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// Medicine, alcohol and tobacco need their licence, however the item was entered and however it is sold.
@ServiceTest
class RestrictedGoodsIT {

    private static final String LIST = "/v1/restricted-categories";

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

    @Autowired
    private RestrictedCategories categories;

    private StoreFixtures city;

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', textBlock = """
            MEDICINE = 药品; 药品类; 感冒药; 非处方药; OTC药品; 中西药品/感冒; Medicine; MEDICINES; Cold medicine; ＯＴＣ
            MEDICINE = Health > Pain relief; Medicamentos; medicamentos sem receita; Farmácia; REMEDIOS
            ALCOHOL  = 酒; 酒类; 酒水; 白酒; 进口啤酒; 酒水饮料/啤酒; 酒水饮料-葡萄酒; wine; Red wines; Beer, wine & spirits
            ALCOHOL  = Alcohol; Vinhos; Vinho do Porto; Bebidas Alcoólicas; Cervejas e Sidras; Bebidas > Licores
            TOBACCO  = 香烟; 烟草; 烟酒; 电子烟; Tobacco; Cigarettes; E-cigarettes; Wine and tobacco; Tabaco; Cigarros
            """)
    void theDefaultsRecogniseRestrictedCategories(Licence licence, String names) {
        assertThat(names.split("; ", -1))
                .allSatisfy(name -> assertThat(categories.rules().of(null, name).ofCategory())
                        .as(name)
                        .isEqualTo(licence));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "酒水饮料; 酒水/饮料; 酒水饮料/矿泉水; 烟酒饮料/矿泉水; 料酒; 调味料酒; 酒精棉片; 酒具; 无醇啤酒; 山药; 药妆; 烟花; 烟熏食品; 蟑螂药",
                "Medicated plasters; Medicine cabinets; Wine glasses; Wine vinegar; Ginger beer; Non-alcoholic beer; Swine",
                "Alcohol wipes; White spirit; Origin; Sale; Drugstore; Drinks; Snacks; Breakfast; Fresh food; Household",
                "Parafarmácia; Vinagre de vinho; Copos de vinho; Cerveja sem álcool; Bebidas não alcoólicas; Álcool gel; ---"
            })
    void theDefaultsLeaveSimilarCategoriesAlone(String names) {
        assertThat(names.split("; ", -1))
                .allSatisfy(name -> assertThat(categories.rules().of(null, name).ofCategory())
                        .as(name)
                        .isNull());
    }

    @Test
    void renamingACategoryKeepsItsAgeLimit() {
        UUID store = licensed();
        stock(store, "knife", "Blades");
        ApiClient pos = city.pos(store);
        String path = "/v1/stores/" + store;
        pos.put(path + "/categories", Map.of("items", List.of(Map.of("name", "Blades", "ageRestricted", true))));

        pos.put(path + "/categories", Map.of("items", List.of(Map.of("name", "Blades", "shownAs", "Kitchen"))));
        assertThat(pos.get(path + "/items/knife").text("/ageRestricted")).isEqualTo("true");

        pos.put(path + "/categories", "{\"items\":[{\"name\":\"Blades\",\"ageRestricted\":null}]}");
        assertThat(pos.get(path + "/items/knife").text("/ageRestricted")).isNotEqualTo("true");
    }

    @Test
    void importedMedicineIsSoldOnlyWithTheLicence() {
        UUID store = licensed();
        city.pos(store)
                .post(
                        "/v1/stores/" + store + "/imports?priceUnit=minor",
                        "sku,name,price,onHand,category\nibu,布洛芬,1500,9,药品\n".getBytes(UTF_8),
                        "text/csv");

        JsonNode item = city.item(store, "ibu");
        assertThat(item.path("categoryLicence").asString()).isEqualTo("medicine");
        assertThat(item.at("/missingLicences/0").asString()).isEqualTo("medicine");
        await().untilAsserted(() -> assertThat(quote("ibu")).isEqualTo("licence_missing"));
        assertThat(assortment()).doesNotContain("ibu");
        assertThat(hasItemsOnSale(store)).isFalse();
        assertThat(city.awaitRouting(city.place("ibu", 1), "failed").toString()).contains("licence_missing");

        setLicences(store, "medicine");

        await().untilAsserted(() -> assertThat(quote("ibu")).isEmpty());
        assertThat(assortment()).contains("ibu");
        assertThat(hasItemsOnSale(store)).isTrue();
        assertThat(city.item(store, "ibu").path("missingLicences").size()).isZero();
        city.awaitOffer(city.place("ibu", 1), store);
    }

    @Test
    void aRowOfAnEarlierReleaseIsRestrictedWhateverLicenceItStates() {
        UUID store = licensed("food");
        jdbc.sql("""
                        INSERT INTO item (store_id, sku, name, price_amount, price_currency, licence, category, on_hand,
                                          reserved, shortage, updated_at)
                        VALUES (:store, 'red', 'Tinto', 900, 'CNY', 'food', 'Vinhos', 9, 0, 0, now())""").param("store", store).update();

        await().untilAsserted(() -> assertThat(quote("red")).isEqualTo("licence_missing"));
    }

    @Test
    void aCounterOrderNeedsTheLicence() {
        UUID store = licensed();
        stock(store, "red", "Wine");

        assertThat(counterQuote(store, "red", "pickup")).isEqualTo("licence_missing");
        assertThat(city.awaitRouting(counterOrder(store, "red", "pickup"), "failed")
                        .toString())
                .contains("licence_missing");
        assertThat(city.stockOf(store, "red")).isEqualTo("9/0/0");
    }

    @Test
    void inChinaTobaccoIsOnlyHandedOverAtTheCounter() {
        UUID store = licensed("tobacco");
        stock(store, "smoke", "香烟");

        assertThat(city.item(store, "smoke").path("counterOnly").asBoolean()).isTrue();
        assertThat(counterQuote(store, "smoke", "pickup")).isEmpty();
        assertThat(counterQuote(store, "smoke", "delivery")).isEqualTo("licence_missing");
        assertThat(quote("smoke")).isEqualTo("licence_missing");
        assertThat(assortment()).doesNotContain("smoke");
        city.awaitRouting(counterOrder(store, "smoke", "delivery"), "failed");
        city.awaitRouting(counterOrder(store, "smoke", "pickup"), "accepted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"啤酒", "Stamps"})
    void aSubstituteNeedsItsLicenceAndAVisibleCategory(String category) {
        UUID store = licensed();
        stock(store, "juice", "Drinks");
        stock(store, "other", category);
        city.pos(store)
                .put(
                        "/v1/stores/" + store + "/categories",
                        Map.of("items", List.of(Map.of("name", "Stamps", "hidden", true))));
        UUID offer = city.awaitOffer(city.place(List.of(city.line(1, "juice", 1, true))), store);

        ApiResponse answer = city.pos(store)
                .post(
                        "/v1/offers/" + offer + "/accept",
                        Map.of(
                                "lines",
                                List.of(Map.of(
                                        "line",
                                        1,
                                        "quantity",
                                        0,
                                        "substitute",
                                        Map.of("sku", "other", "quantity", 1)))));

        assertThat(answer.code()).isEqualTo("substitute_not_sellable");
    }

    @Test
    void anOrderHeldForAWindowIsNotOfferedOnceTheLicenceIsGone() {
        UUID store = licensed("alcohol");
        stock(store, "red", "Wine");
        UUID order = UUID.randomUUID();
        Instant start = clock.instant().plus(Duration.ofHours(3));
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "red", 1, false)));
        placed.put("window", Map.of("start", start, "end", start.plus(Duration.ofMinutes(30))));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, start.plus(Duration.ofMinutes(30)));
        city.awaitRouting(order, "scheduled");

        setLicences(store);
        clock.advance(Duration.ofHours(3).minus(Duration.ofMinutes(15)));

        city.awaitRouting(order, "failed");
        assertThat(city.stockOf(store, "red")).isEqualTo("9/0/0");
    }

    @Test
    void anEditedListAppliesToStoredItemsAtOnce() {
        UUID store = licensed();
        stock(store, "novel", "Crime novels");
        await().untilAsserted(() -> assertThat(quote("novel")).isEmpty());
        ApiResponse defaults = city.operator().get(LIST);

        try {
            ApiResponse saved = save(defaults.header("ETag"), list("*novel"));

            assertThat(saved.text("/groups/0/categories/0")).isEqualTo("*novel");
            await().untilAsserted(() -> assertThat(quote("novel")).isEqualTo("licence_missing"));
            assertThat(save(defaults.header("ETag"), list("poems")).code()).isEqualTo("stale");
        } finally {
            save(city.operator().get(LIST).header("ETag"), defaults.as(Map.class));
        }
        await().untilAsserted(() -> assertThat(quote("novel")).isEmpty());
    }

    @Test
    void refusesAMalformedList() {
        ApiClient operator =
                city.operator().withHeader("If-Match", city.operator().get(LIST).header("ETag"));

        assertThat(operator.put(LIST, list("*")).text("/fields/0/field")).isEqualTo("groups[0].categories[0]");
        assertThat(operator.put(LIST, list("x".repeat(100_000))).status()).isEqualTo(413);
        assertThat(operator.put(LIST, new byte[] {1}, "text/plain").status()).isEqualTo(415);
    }

    @Test
    void aStoreMarksAnUnlistedCategoryWhenItImports() {
        UUID store = licensed();
        ApiClient pos = city.pos(store);
        String path = "/v1/stores/" + store;
        String file =
                "sku,name,price,onHand,category\nclaw,Claw,1199,6,Seltzer\nred,Red,900,6,Wine\nmilk,Milk,429,6,Dairy\n";

        assertThat(pos.post(path + "/import-trials?priceUnit=minor", file, "text/csv")
                        .json()
                        .at("/changes/categories"))
                .extracting(category -> category.path("name").asString() + ":"
                        + category.path("licence").asString(""))
                .containsExactly("Seltzer:", "Wine:alcohol", "Dairy:");
        assertThat(pos.post(path + "/imports?priceUnit=minor&licences=Seltzer", file, "text/csv")
                        .status())
                .isEqualTo(400);
        pos.post(path + "/imports?priceUnit=minor&licences=alcohol:Seltzer", file, "text/csv");
        pos.post(path + "/imports?priceUnit=minor", file, "text/csv");

        await().untilAsserted(() -> assertThat(quote("claw")).isEqualTo("licence_missing"));
        assertThat(city.item(store, "milk").path("missingLicences").size()).isZero();
    }

    @Test
    void listsCategoriesAlphabeticallyWhateverTheirCaseAndAccents() {
        UUID store = city.store("Mercearia", 200);
        stock(store, "a", "Pão");
        stock(store, "b", "bolos");
        stock(store, "c", "Águas");

        ApiResponse listed = city.pos(store).get("/v1/stores/" + store + "/categories");

        assertThat(listed.json().findValuesAsString("name")).containsExactly("Águas", "bolos", "Pão");
    }

    @Test
    void aStoresAnswerRestrictsPresentAndLaterItemsAndIsAskedOnce() {
        UUID store = licensed();
        String path = "/v1/stores/" + store;
        stock(store, "ticket", "Lotto");
        stock(store, "rot", "Tabakwaren");

        ApiResponse saved = answer(
                store,
                Map.of("name", "Lotto", "ageRestricted", true, "picture", "goods/box/gold"),
                Map.of("name", "Tabakwaren", "licence", "tobacco"));
        stock(store, "scratch", "Lotto");

        assertThat(city.pos(store)
                        .put(path + "/categories", saved.as(Map.class))
                        .body())
                .isEqualTo(saved.body());
        index.catchUp();
        assertThat(quote("rot")).isEqualTo("licence_missing");
        assertThat(city.item(store, "scratch").path("categoryPicture").asString())
                .isEqualTo("goods/box/gold");
        JsonNode products = products("");
        assertThat(products.path("items"))
                .hasSize(2)
                .allMatch(product -> product.path("ageRestricted").asBoolean()
                        && product.path("picture").asString("").equals("goods/box/gold"));
        assertThat(products.at("/categories/0/picture").asString()).isEqualTo("goods/box/gold");
        UUID offer = city.awaitOffer(city.place("scratch", 1), store);
        assertThat(city.pos(store).get("/v1/offers/" + offer).text("/ageRestricted"))
                .isEqualTo("true");
        assertThat(city.pos(store).get("/v1/offers/" + offer).text("/lines/0/picture"))
                .isEqualTo("goods/box/gold");
        String file = "sku,name,price,category\nnew,New,100,Lotto\nrot,Rot,900,Kiosk\n";
        assertThat(city.pos(store)
                        .post(path + "/import-trials?priceUnit=minor&existing=replace", file, "text/csv")
                        .json()
                        .at("/changes/categories"))
                .extracting(category -> category.path("name").asString() + ":" + category.has("answered"))
                .containsExactly("Lotto:true", "Kiosk:false");
    }

    @Test
    void ageRestrictedGoodsAreNeitherPopularNorGuessed() {
        UUID store = licensed("alcohol");
        stock(store, "riesling", "Wine");
        List.of("a", "b", "c", "d").forEach(sku -> stock(store, sku, "Dairy"));

        assertThat(products("&sort=popular").at("/items/4/name").asString()).isEqualTo("riesling");
        assertThat(products("&q=riesling").path("items")).hasSize(1);
        assertThat(products("&q=reisling").path("items")).isEmpty();
    }

    @Test
    void withoutTheLicenceInTheCityAlcoholOnlyNeedsAnAgeCheck() {
        UUID store = licensed();
        UUID machine = city.store("Machine", 0, profile -> profile.put("unattended", true));
        stock(store, "red", "Wine");
        stock(machine, "can", "Beer");
        ApiResponse defaults = city.operator().get(LIST);
        Map<String, Object> released = Map.of(
                "groups",
                defaults.json().path("groups"),
                "exceptions",
                defaults.json().path("exceptions"));
        Map<String, Object> waiving = new LinkedHashMap<>(released);
        waiving.put("cityRules", Map.of("waivedLicences", List.of("alcohol"), "ageRestricted", List.of()));

        try {
            ApiResponse keeping = save(save(defaults.header("ETag"), waiving).header("ETag"), released);

            assertThat(keeping.text("/cityRules/waivedLicences/0")).isEqualTo("alcohol");
            assertThat(quote("red")).isEmpty();
            assertThat(city.item(store, "red").path("ageRestricted").asBoolean())
                    .isTrue();
            assertThat(hasItemsOnSale(machine)).isFalse();
        } finally {
            save(city.operator().get(LIST).header("ETag"), defaults.as(Map.class));
        }
        await().untilAsserted(() -> assertThat(quote("red")).isEqualTo("licence_missing"));
    }

    @Test
    void refusesMalformedCategorySettings() {
        UUID store = licensed();
        String path = "/v1/stores/" + store + "/categories";

        assertThat(List.of(
                        answer(store, Map.of("name", "Tea"), Map.of("name", "Tea")),
                        answer(store, Map.of("name", "Tea", "picture", "https://example.org/a.png")),
                        answer(store, Map.of("name", "T\0")),
                        answer(store, Map.of("name", "x".repeat(100_000))),
                        city.pos(store).put(path, new byte[] {1}, "text/plain"),
                        city.pos(store).get("/v1/stores/x/categories")))
                .extracting(ApiResponse::status)
                .containsExactly(400, 400, 400, 413, 415, 400);
    }

    private ApiResponse answer(UUID store, Object... settings) {
        return city.pos(store).put("/v1/stores/" + store + "/categories", Map.of("items", List.of(settings)));
    }

    private JsonNode products(String query) {
        index.catchUp();
        return api.get("/v1/products?lat=" + city.point(0).get("lat") + "&lng="
                        + city.point(0).get("lng") + query)
                .json();
    }

    private static Map<String, Object> list(String entry) {
        return Map.of(
                "groups",
                List.of(Map.of("licence", "publications", "categories", List.of(entry))),
                "exceptions",
                List.of());
    }

    private ApiResponse save(String tag, Object list) {
        return city.operator().withHeader("If-Match", tag).put(LIST, list);
    }

    private UUID licensed(String... kinds) {
        return city.store("Store", 0, profile -> profile.put("licences", licences(kinds)));
    }

    private void setLicences(UUID store, String... kinds) {
        Map<String, Object> profile = city.profile("Store", 0);
        profile.put("licences", licences(kinds));
        assertThat(city.operator()
                        .withHeader("If-Match", "\"1\"")
                        .put("/v1/stores/" + store, profile)
                        .status())
                .isEqualTo(200);
    }

    private static List<Map<String, String>> licences(String... kinds) {
        return Arrays.stream(kinds)
                .map(kind -> Map.of("licence", kind, "number", "L-1"))
                .toList();
    }

    private void stock(UUID store, String sku, String category) {
        Map<String, Object> item = new LinkedHashMap<>(StoreFixtures.item(sku, 900, 9));
        item.put("category", category);
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/items/" + sku, item)
                        .status())
                .isEqualTo(200);
    }

    private UUID counterOrder(UUID store, String sku, String fulfilment) {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, sku, 1, false)));
        placed.putAll(Map.of("kind", "counter", "storeId", store, "fulfilment", fulfilment));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plus(Duration.ofMinutes(10)));
        return order;
    }

    /// Why the item cannot be delivered; empty if it can.
    private String quote(String sku) {
        return reason(sku, Map.of("fulfilment", "delivery"));
    }

    private String counterQuote(UUID store, String sku, String fulfilment) {
        return reason(sku, Map.of("fulfilment", fulfilment, "storeId", store));
    }

    private String reason(String sku, Map<String, Object> terms) {
        Map<String, Object> question = new LinkedHashMap<>(terms);
        question.put("destination", city.point(0));
        question.put("lines", List.of(Map.of("sku", sku, "quantity", 1)));
        ApiResponse answer = api.as(Tokens.service()).post("/v1/serviceability", question);
        assertThat(answer.status()).isEqualTo(200);
        return answer.json().path("reason").asString("");
    }

    private String assortment() {
        ApiResponse answer = city.operator()
                .get("/v1/assortment?lat=" + city.point(0).get("lat") + "&lng="
                        + city.point(0).get("lng"));
        assertThat(answer.status()).isEqualTo(200);
        return answer.body();
    }

    private boolean hasItemsOnSale(UUID store) {
        return city.pos(store)
                .get("/v1/stores")
                .json()
                .at("/items/0/hasItemsOnSale")
                .asBoolean();
    }
}
