package io.yike.store;

import static io.yike.store.StoreFixtures.money;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Independent stores, each with its own item numbers and wording.
@ServiceTest
class SameGoodsIT {

    private static final String COLA = "6928804011142";

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private UUID near;
    private UUID far;

    @BeforeEach
    void openStores() {
        city = new StoreFixtures(api, events, clock, index);
        near = city.store("Near", 100);
        far = city.store("Far", 900);
        sells(near, "1,Cola 500 ml," + COLA + ",Drinks", "2,Buns,,Bakery");
        sells(far, "1,Cat litter,,Pets", "7,Fizzy pop 0.5 L," + COLA + ",Fridge");
    }

    @Test
    void showsSharedGoodsOnceAndFindsThemByEitherStoresWords() {
        assertThat(names("")).containsExactlyInAnyOrder("Cola", "Buns", "Cat litter");
        assertThat(names("&sort=popular")).hasSize(3);
        assertThat(products("&sort=popular").findValues("bestSeller")).isEmpty();
        assertThat(names("&q=fizzy")).containsExactly("Cola");
        assertThat(names("&category=fridge")).containsExactly("Cola");
        assertThat(names("&skus=7")).containsExactly("Fizzy pop");
        assertThat(names("&sameAs=" + far + ":7," + far + ":1")).containsExactly("Cola", "Cat litter");
        assertThat(products("&sameAs=" + far + ":7")
                        .at("/items/0/sizes/0/sameAs/0")
                        .asString())
                .isEqualTo(far + ":7");

        city.pos(near)
                .post(
                        "/v1/stores/" + near + "/items/1/counts",
                        Map.of("quantity", 0, "countedAt", clock.instant().toString()));
        assertThat(names("&q=cola")).containsExactly("Fizzy pop");
    }

    @Test
    void aBareCodeIsNotPricedAtAStoreThatUsesItForOtherGoods() {
        UUID farthest = city.store("Farthest", 1500);
        sells(farthest, "1,Cola 500 ml," + COLA + ",Drinks");
        var lines = List.of(Map.of("sku", "1", "quantity", 1), Map.of("sku", "8", "quantity", 1));
        sells(far, "8,Salt,,Pantry");
        sells(farthest, "8,Salt,,Pantry");
        index.catchUp();

        var quote = Map.of("fulfilment", "pickup", "destination", city.point(0), "lines", lines);

        assertThat(api.as(Tokens.service()).post("/v1/serviceability", quote).text("/storeId"))
                .isEqualTo(farthest.toString());
    }

    @Test
    void aBareCodeDoesNotMeanOtherGoodsOnceTheNearerStoreHasSoldOut() {
        city.pos(near)
                .post(
                        "/v1/stores/" + near + "/items/1/counts",
                        Map.of("quantity", 0, "countedAt", clock.instant().toString()));
        index.catchUp();
        var lines = List.of(Map.of("sku", "1", "quantity", 1));
        var quote = Map.of("fulfilment", "pickup", "destination", city.point(0), "lines", lines);

        assertThat(api.as(Tokens.service()).post("/v1/serviceability", quote).text("/serviceable"))
                .isEqualTo("false");
        city.awaitRouting(city.place("1", 1), "failed");
        assertThat(city.stockOf(far, "1")).isEqualTo("9/0/0");
    }

    @Test
    void aPlanDoesNotMoveABareCodeToOtherGoods() {
        index.catchUp();
        var lines = List.of(Map.of("sku", "1", "quantity", 1), Map.of("sku", "7", "quantity", 1));
        var cart = Map.of("fulfilment", "pickup", "destination", city.point(0), "lines", lines);

        assertThat(api.anonymous().post("/v1/cart-plans", cart).json().path("groups"))
                .hasSize(2);
    }

    @Test
    void anItemWithoutASizeDoesNotHideTheSixPack() {
        sells(far, "7,Fizzy pop," + COLA + ",Drinks");
        sells(city.store("Farthest", 1500), "3,Party cola 6x500ml," + COLA + ",Drinks");

        assertThat(names("&category=drinks")).containsExactlyInAnyOrder("Cola", "Party cola");
    }

    @Test
    void pointsToAnotherStoresSpecialPrice() {
        city.pos(far)
                .put(
                        "/v1/stores/" + far + "/items/7/special-price",
                        Map.of(
                                "price",
                                money(250),
                                "until",
                                clock.instant().plusSeconds(3600).toString()));

        JsonNode size = products("&q=cola").at("/items/0/sizes/0");

        assertThat(size.at("/price/amount").asInt()).isEqualTo(300);
        assertThat(size.at("/specialElsewhere/price/amount").asInt()).isEqualTo(250);
        assertThat(size.at("/specialElsewhere/availability").asString()).isEqualTo("now");
        assertThat(size.at("/specialElsewhere/sku").asString()).isEqualTo("7");
        assertThat(names("&special=true")).isEmpty();
    }

    @Test
    void keepsTheLargestCategoriesAndShowsNoNumbers() {
        sells(
                near,
                IntStream.range(0, 220)
                        .mapToObj(n -> "n" + n + ",Thing " + n + ",,Aisle " + n)
                        .toArray(String[]::new));
        sells(far, "a,Zip,,Zips", "b,Long zip,,Zips", "c,Hook,,200004881", "d,Eye,,200004881");

        assertThat(products("").path("categories").findValuesAsString("name"))
                .hasSize(16)
                .contains("Zips")
                .doesNotContain("200004881");
    }

    @Test
    void aCartWithOneNumberForTwoGoodsIsOrderedByTheSuppliersNumbers() {
        index.catchUp();
        var lines = Stream.of(near, far)
                .map(store -> Map.of("sku", "1", "quantity", 1, "storeId", store))
                .toList();
        Map<String, Object> cart =
                new HashMap<>(Map.of("destination", city.point(0), "fulfilment", "delivery", "lines", lines));
        assertThat(api.anonymous().post("/v1/cart-plans", cart).json().path("groups"))
                .as("for a client that orders by SKU")
                .hasSize(2);

        cart.put("matchGoods", true);
        JsonNode groups = api.anonymous().post("/v1/cart-plans", cart).json().path("groups");

        assertThat(groups.findValuesAsString("onlyThisStore")).containsExactly("false");
        assertThat(groups.findValuesAsString("sku")).containsExactly("7", "1");
        assertThat(groups.findValuesAsString("seenAtStoreId")).containsOnly(far.toString());
    }

    @Test
    void eachOrderOfADividedCartCanGoToAnotherStore() {
        index.catchUp();
        var lines = List.of(
                Map.of("sku", "2", "quantity", 1, "storeId", near), Map.of("sku", "1", "quantity", 1, "storeId", far));
        var cart = Map.of("destination", city.point(0), "fulfilment", "delivery", "matchGoods", true, "lines", lines);

        assertThat(api.anonymous().post("/v1/cart-plans", cart).json().findValuesAsString("onlyThisStore"))
                .containsExactly("false", "false");
    }

    @Test
    void theNextStoreGetsItsOwnItemAndCannotPackOtherGoodsForOneThatItLacks() {
        sells(far, "2,Light bulb,,Household");
        index.catchUp();
        UUID order = city.place(List.of(seenNear(1, "1"), seenNear(2, "2")));
        decline(order);

        String offer = "/v1/offers/" + city.awaitOffer(order, far);
        JsonNode lines = city.pos(far).get(offer).json().path("lines");

        assertThat(lines.findValuesAsString("name")).containsExactly("Fizzy pop 0.5 L", "Buns");
        assertThat(lines.findValuesAsString("reserved")).containsExactly("1", "0");
        var withBuns = Map.of("lines", List.of(Map.of("line", 2, "quantity", 1)));
        assertThat(city.pos(far).post(offer + "/accept", withBuns).code()).isEqualTo("item_sold_out");
        assertThat(city.pos(far).post(offer + "/accept", Map.of()).status()).isEqualTo(200);
        assertThat(Stream.of("7", "1", "2").map(sku -> city.stockOf(far, sku)))
                .containsExactly("9/1/0", "9/0/0", "9/0/0");
        city.complete(order, far);
        city.awaitRouting(order, "completed");
        assertThat(products("&sort=popular").findParents("bestSeller"))
                .extracting(product -> product.path("name").asString())
                .containsExactly("Cola");
    }

    @Test
    void theAgeLimitThatTheBuyerSawAppliesAtAStoreThatListsTheGoodsWithoutOne() {
        var forAdults = Map.of("items", List.of(Map.of("name", "Drinks", "ageRestricted", true)));
        assertThat(city.pos(near)
                        .put("/v1/stores/" + near + "/categories", forAdults)
                        .status())
                .isEqualTo(200);
        index.catchUp();
        UUID order = city.place(List.of(seenNear(1, "1")));
        decline(order);

        String offer = "/v1/offers/" + city.awaitOffer(order, far);

        assertThat(city.pos(far).get(offer).text("/ageRestricted")).isEqualTo("true");
        var lines = List.of(Map.of("sku", "1", "quantity", 1, "seenAtStoreId", near));
        var quote = Map.of("fulfilment", "pickup", "destination", city.point(0), "onlyStoreId", far, "lines", lines);
        assertThat(api.as(Tokens.service()).post("/v1/serviceability", quote).body())
                .contains("\"ageRestricted\":true");
    }

    @Test
    void ownCodesWithARightCheckDigitJoinNothingButAShortAmericanBarcodeDoes() {
        imports(near, "商品名称,条码,售价,库存\n豆浆,10000007,3.00,10\nRoot soda 12 oz,04252614,3.00,10\nMints,04963406,3.00,9\n");
        imports(far, "商品名称,条码,售价,库存\n打火机,10000007,2.00,10\n薄荷糖,049000006346,3.00,9\n");
        sells(far, "72,Root soda can,04252614,Drinks");

        assertThat(names(""))
                .containsExactlyInAnyOrder("Cola", "Buns", "Cat litter", "豆浆", "打火机", "Root soda 12 oz", "Mints");
        UUID soda = city.place(List.of(seenNear(1, "04252614")));
        decline(soda);
        city.awaitOffer(soda, far);
        assertThat(city.stockOf(far, "72")).isEqualTo("9/1/0");
        assertEndsAfterADecline("10000007");
    }

    @Test
    void aLineThatNamesTheSeenItemByAnOwnBarcodeGetsNoOtherGoods() {
        sells(near, "5,Tofu,2000000000015,Fresh");
        sells(far, "6,Candle,2000000000015,Household");

        assertEndsAfterADecline("2000000000015");
    }

    @Test
    void dishesWithGeneratedNumbersAreTheSameOnlyInsideAChain() {
        UUID chain = UUID.randomUUID();
        UUID branch = city.store("Branch", 1200, profile -> profile.put("chainId", chain));
        UUID otherBranch = city.store("Other branch", 1500, profile -> profile.put("chainId", chain));
        Map.of(near, "38.00", far, "35.00", branch, "30.00", otherBranch, "30.00")
                .forEach((store, price) -> imports(store, "品名,售价,库存\n招牌套餐," + price + ",9\n"));

        JsonNode sizes = products("&q=招牌").at("/items/0/sizes");
        assertThat(sizes.findValuesAsString("storeId"))
                .containsExactlyInAnyOrder(near.toString(), far.toString(), branch.toString());
        String sku = sizes.at("/0/sku").asString();
        assertEndsAfterADecline(sku);

        Map<String, Object> line = seenNear(1, sku);
        line.put("seenAtStoreId", branch);
        UUID order = city.place(List.of(line));
        city.pos(branch)
                .post("/v1/offers/" + city.awaitOffer(order, branch) + "/decline", Map.of("reason", "store_too_busy"));
        city.awaitOffer(order, otherBranch);
    }

    @Test
    void aBarcodeWithoutASizeAtSixTimesThePriceIsAnotherPack() {
        imports(near, "商品名称,条码,售价,库存\n雪碧,6901234567892,18.00,10\n");
        imports(far, "商品名称,条码,售价,库存\n雪碧,6901234567892,3.00,10\n");

        assertThat(products("&q=雪碧").at("/items/0/sizes")).hasSize(2);
        assertEndsAfterADecline("6901234567892");
    }

    private void assertEndsAfterADecline(String code) {
        index.catchUp();
        UUID order = city.place(List.of(seenNear(1, code)));
        decline(order);
        city.awaitRouting(order, "failed");
    }

    private void imports(UUID store, String csv) {
        var response = city.pos(store).post("/v1/stores/" + store + "/imports?priceUnit=major", csv, "text/csv");
        assertThat(response.text("/rejected")).as(response.body()).isEqualTo("0");
    }

    @Test
    void aLineWithOnlyACodeMeansTheItemOfTheStoreThatPricedIt() {
        sells(city.store("Nearest", 50), "1,Bleach,,Household");
        UUID order = placePricedAt(near, "1");
        decline(order);

        city.awaitOffer(order, far);

        assertThat(List.of(city.stockOf(far, "1"), city.stockOf(far, "7"))).containsExactly("9/0/0", "9/1/0");
    }

    @Test
    void theFirstStoreDecidesTheGoodsOfAnOrderThatNoStorePriced() {
        sells(far, "2,Light bulb,,Household");
        UUID order = city.place("2", 1);
        decline(order);

        city.awaitRouting(order, "failed");
    }

    @Test
    void aNumberIsEnoughOnlyInTheChainThatPricedTheOrder() {
        UUID chain = UUID.randomUUID();
        UUID branch = city.store("Branch", 50, profile -> profile.put("chainId", chain));
        UUID otherBranch = city.store("Other branch", 1500, profile -> profile.put("chainId", chain));
        sells(branch, "1,Rice 2 kg,,Grain");
        sells(otherBranch, "1,大米,,Grain");
        UUID order = placePricedAt(branch, "1");

        city.pos(branch)
                .post("/v1/offers/" + city.awaitOffer(order, branch) + "/decline", Map.of("reason", "store_too_busy"));

        city.awaitOffer(order, otherBranch);
        assertThat(city.stockOf(otherBranch, "1")).isEqualTo("9/1/0");
    }

    private UUID placePricedAt(UUID store, String sku) {
        index.catchUp();
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, sku, 1, false)));
        placed.put("pricedAtStoreId", store);
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plusSeconds(600));
        return order;
    }

    @Test
    void anOrderForLaterLeavesAStoreThatGaveItsNumberToOtherGoods() {
        index.catchUp();
        UUID order = UUID.randomUUID();
        Instant start = clock.instant().plusSeconds(3600);
        Map<String, Object> placed = city.placed(order, List.of(seenNear(1, "1")));
        placed.put("window", Map.of("start", start, "end", start.plusSeconds(1800)));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, start.plusSeconds(1800));
        city.awaitRouting(order, "scheduled");

        city.pos(near)
                .put(
                        "/v1/stores/" + near + "/items/1",
                        Map.of("name", "Soap", "barcode", "6901234567892", "price", money(300)));
        index.catchUp();
        clock.advance(Duration.ofMinutes(50));

        city.awaitOffer(order, far);
        assertThat(List.of(city.stockOf(near, "1"), city.stockOf(far, "7"))).containsExactly("9/0/0", "9/1/0");
    }

    @Test
    void unlistedGoodsThatAreCancelledInTheStoreAreNoReturnedBag() {
        UUID order = UUID.randomUUID();
        Map<String, Object> line = new HashMap<>(city.line(1, "bag", 1, false));
        line.put("unlisted", Map.of("name", "Groceries", "ageCheck", false, "needsNoLicence", true));
        Map<String, Object> placed = city.placed(order, List.of(line));
        placed.putAll(Map.of("kind", "counter", "storeId", near));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plusSeconds(600));
        city.awaitRouting(order, "accepted");

        city.cancel(order);
        city.awaitRouting(order, "released");

        assertThat(city.pos(near).get("/v1/stores/" + near + "/returned-bags").body())
                .contains("\"items\":[]");
    }

    @Test
    void residentsDoNotSeeTheItemThatACounterOrderCreatesUntilTheStoreDescribesIt() {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "misc", 1, false)));
        placed.putAll(Map.of("kind", "counter", "storeId", near));
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plusSeconds(600));
        city.awaitRouting(order, "accepted");
        assertThat(names("")).hasSize(3);

        sells(near, "misc,Candles,,Household");
        assertThat(names("")).contains("Candles");
    }

    @Test
    void aCounterOrderCannotSellCigarettesUnderAnUnknownItemNumber() {
        UUID order = UUID.randomUUID();
        Map<String, Object> line = new HashMap<>(city.line(1, "misc", 1, false));
        line.put("name", "Cigarettes");
        Map<String, Object> placed = city.placed(order, List.of(line));
        placed.putAll(Map.of("kind", "counter", "storeId", near));

        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, clock.instant().plusSeconds(600));

        assertThat(city.awaitRouting(order, "failed").toString()).contains("licence_missing");
    }

    private Map<String, Object> seenNear(int number, String sku) {
        Map<String, Object> line = new HashMap<>(city.line(number, sku, 1, true));
        line.put("seenAtStoreId", near);
        return line;
    }

    private void decline(UUID order) {
        city.pos(near)
                .post("/v1/offers/" + city.awaitOffer(order, near) + "/decline", Map.of("reason", "store_too_busy"));
    }

    private void sells(UUID store, String... rows) {
        String csv = Stream.of(rows)
                .map(row -> row + ",300,CNY,9\n")
                .collect(Collectors.joining("", "sku,name,barcode,category,price,currency,onHand\n", ""));
        assertThat(city.pos(store)
                        .post("/v1/stores/" + store + "/imports?priceUnit=minor", csv, "text/csv")
                        .text("/rejected"))
                .isEqualTo("0");
    }

    private JsonNode products(String query) {
        index.catchUp();
        return api.anonymous()
                .get("/v1/products?lat=" + city.point(0).get("lat") + "&lng="
                        + city.point(0).get("lng") + query)
                .json();
    }

    private List<String> names(String query) {
        return products(query)
                .path("items")
                .valueStream()
                .map(product -> product.path("name").asString())
                .toList();
    }
}
