package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A store's own page, and carts with the goods of two stores.
class StoreShopPageTest extends PageTest {

    private static final String DOOR = "kept doors 1=" + json("""
            [{'address': '3 Elm Row', 'point': {'lat': 31.23, 'lng': 121.47}, 'name': 'Lin', 'phone': '+8613800138000'}]""");
    private static final String DAYBREAK =
            "{'storeId': 's1', 'name': 'Daybreak', 'openNow': true, 'promiseSeconds': 880, 'distanceMetres': 300}";
    private static final String GREENS = """
            {'storeId': 's2', 'name': 'Fang Greens', 'address': '8 Mill Lane', 'timeZone': 'Asia/Shanghai',
             'point': {'lat': 31.3, 'lng': 121.5}, 'openNow': true, 'promiseSeconds': 600, 'distanceMetres': 500}""";

    /// As release 0.5.0 stored it.
    private static final String OLD_CART = "kept basket 1=" + json("""
            {'lines': [{'sku': 'noodles', 'name': 'Noodles', 'storeId': 's1', 'price': %s, 'quantity': 1},
                       {'sku': 'gourd', 'name': 'Gourd', 'storeId': 's2', 'price': %s, 'quantity': 1}],
             'fulfilment': 'delivery', 'window': null, 'locker': null, 'method': 'cash', 'isMethodChosen': false,
             'isLeft': false, 'note': null, 'invoice': null, 'isAgeConfirmed': false, 'afterOrderId': ''}""".formatted(yuan(300), yuan(1300)));

    private FakeRecycling api;
    private FakeShop shop;

    @BeforeEach
    void openTwoStores() {
        platform.party = "resident:1";
        api = new FakeRecycling(platform);
        shop = new FakeShop(platform);
        shop.sells(product("Noodles", "", size("noodles", "Noodles", "", 300)), product("Gourd", "", gourd()));
        api.lists("/v1/sellers", DAYBREAK, GREENS);
        api.stub("GET /v1/sellers/s2", GREENS);
        api.lists("/v1/orders");
        api.stub("GET /v1/orders/o0/invoice", "{'title': 'Ninghai Trading'}");
        api.stub("POST /v1/orders", "{'orderId': 'o1', 'state': 'offered'}");
        api.stub("GET /v1/orders/o1", "{'orderId': 'o1', 'state': 'offered'}");
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        "s2".equals(request.get("onlyStoreId"))
                                        || String.valueOf(request.get("lines")).contains("sku=gourd")
                                ? quote("s2", "gourd", 1300)
                                : quote("s1", "noodles", 300)));
    }

    @Test
    void aCartFromTwoStoresSaysSoAndOffersTheSecondOrderAfterTheFirst() {
        plans("", group(DAYBREAK, line(0, 300)), group(GREENS, line(1, 1300)));
        Page phone = open("", DOOR);
        press(phone, "Add to cart: Noodles");
        press(phone, "Add to cart: Gourd");
        assertThat(phone.locator(".toast")).hasText("Gourd comes from Fang Greens, as a separate order.");
        assertThat(phone.locator(".cart .cost")).hasText("¥24.00");
        assertThat(phone.locator(".cart .go")).hasText("Check out 1 of 2");
        screenshot(phone, "two-stores-added");
        phone.locator(".cart .contents").click();
        assertThat(phone.locator(".cart-group h3")).hasText(new String[] {
            "DaybreakAbout 15 min · ¥4.00 delivery", "Fang GreensAbout 10 min · ¥4.00 delivery"
        });
        assertThat(phone.locator("dialog .sum dd")).hasText("¥24.00");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "two-stores-cart");

        assertThat(phone.locator("dialog").getByText("Check out")).hasText("Check out 1 of 2");
        phone.locator("dialog").getByText("Check out").click();
        press(phone, "Order this first");
        assertThat(phone.locator(".checkout .end button")).containsText("¥17.00");
        screenshot(phone, "two-stores-checkout", true);
        press(phone, "Place order 1 of 2 ¥17.00");
        // Neither order names its store, so the next one can take over.
        assertOrdered("", "gourd");
        phone.getByText("Order the other items").click();
        press(phone, "Place order ¥7.00");
        phone.waitForURL("**/order/?id=o1");
        assertOrdered("", "noodles");
    }

    @Test
    void theCartBarHasNoTotalUntilThePricesAndFeesAreKnown() {
        platform.stubs.put("POST /v1/cart-plans", _ -> Reply.problem(503, "unavailable"));
        var fee = platform.stubs.put("GET /v1/delivery-fee", _ -> Reply.problem(503, "unavailable"));
        Page phone = open("", DOOR, OLD_CART);
        assertThat(phone.locator(".cart")).containsText("2 orders");
        assertThat(phone.locator(".cart")).not().containsText("¥");

        plans("", group(DAYBREAK, line(0, 350)), group(GREENS, line(1, 1300)));
        assertThat(phone.locator(".cart")).containsText("price changed");
        assertThat(phone.locator(".cart")).not().containsText("¥");

        platform.stubs.put("GET /v1/delivery-fee", fee);
        assertThat(phone.locator(".cart")).containsText("¥24.50 with ¥8.00 delivery");
    }

    @Test
    void theKeyboardReachesCheckOutBeforeTheGoods() {
        Page phone = open("", DOOR, OLD_CART);
        assertThat(phone.locator(".ware")).hasCount(2);
        assertThat(phone.locator(".cart .go")).isVisible();

        phone.locator("nav .promise").press("Tab");
        phone.keyboard().press("Tab");

        assertThat(phone.locator(".cart .go")).isFocused();
    }

    @Test
    void checkoutSaysThatTheServerIsBusyAndRetriesByItself() {
        var quotes = platform.stubs.put("POST /v1/quotes", _ -> Reply.problem(503, "unavailable"));
        Page phone = open("#/basket", DOOR, OLD_CART);
        assertThat(phone.locator(".checkout .end")).containsText("The server is busy");
        screenshot(phone, "checkout-busy");

        platform.stubs.put("POST /v1/quotes", quotes);

        assertThat(phone.locator(".checkout .end button")).containsText("¥7.00");
    }

    @Test
    void aCartOfTheLastReleaseIsOrderedAndItsSoldOutLineStays() {
        plans("{'index': 1, 'reason': 'sold_out'}", group(DAYBREAK, line(0, 300)));
        api.stub("GET /v1/residents/1/credit", "{'balance': %s}".formatted(yuan(250)));
        Page phone = open("#/basket", DOOR, OLD_CART);
        assertThat(phone.locator(".unavailable li")).containsText("GourdSold out");
        assertThat(openPaymentMethods(phone).last()).containsText("You have ¥2.50. Credit must cover the whole ¥7.00.");
        screenshot(phone, "two-stores-payment");
        phone.getByText("Card on delivery").click();
        assertThat(paymentRow(phone)).containsText("Card on delivery");
        screenshot(phone, "two-stores-sold-out", true);

        press(phone, "Place order ¥7.00");

        assertOrdered("", "noodles");
    }

    @Test
    void withoutAPlanEachLineIsOrderedWhereItWasShown() {
        platform.stubs.put("POST /v1/cart-plans", _ -> Reply.problem(503, "unavailable"));

        press(open("#/basket", DOOR, OLD_CART), "Place order 1 of 2 ¥7.00");

        assertOrdered("s1", "noodles");
    }

    @Test
    void anItemThatCostsMoreAtTheCartsStoreCanKeepItsPrice() {
        plans("", group(GREENS, line(0, 350), line(1, 1300)));
        Page phone = open("", DOOR, OLD_CART);
        phone.getByText("price changed").click();
        assertThat(phone.locator(".price-change span"))
                .hasText("Noodles costs ¥3.50 instead of ¥3.00, because this order comes from Fang Greens.");
        screenshot(phone, "two-stores-moved");

        plans("", group(DAYBREAK, line(0, 300)), group(GREENS, line(1, 1300)));
        press(phone, "Order it separately for ¥3.00");

        assertThat(phone.locator(".cart-group")).hasCount(2);
        assertThat(api.received("POST /v1/cart-plans").at("/lines/0/pinned").asBoolean())
                .isTrue();
    }

    @Test
    void anOrderNamesTheCartsStoreIfTheFastestChargesMore() {
        plans("", group(GREENS, line(0, 1300)));
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        request.containsKey("onlyStoreId") ? quote("s2", "gourd", 1300) : quote("s1", "gourd", 1500)));
        Page phone = open("", DOOR);
        press(phone, "Add to cart: Gourd");
        press(phone, "Check out");
        press(phone, "Place order ¥17.00");

        assertThat(api.received("POST /v1/orders").path("quoteId").asString()).isEqualTo("qs2");
    }

    @Test
    void aSpecialIsBoughtAtItsStoreAndCheckoutSaysWhenItHasEnded() {
        String former = "'formerPrice': " + yuan(1600) + ", 'price'";
        shop.sells(product("Gourd", "", gourd().replace("'price'", former)));
        plans("", group(GREENS, line(0, 1300).replace("'price'", former)));
        Page phone = open("#/kind/_specials", DOOR);
        assertThat(phone.locator(".wares h2")).hasText("Specials at Fang Greens");
        press(phone, "Add to cart: Gourd");
        press(phone, "Check out");
        assertThat(phone.locator("main")).containsText("Special prices save you ¥3.00");

        // The special ends between the plan and the next quote.
        platform.stubs.put("POST /v1/quotes", _ -> {
            plans("", group(GREENS, line(0, 1600)));
            return json(quote("s2", "gourd", 1600));
        });
        phone.reload();

        assertThat(phone.locator(".price-change"))
                .hasText("Gourd now costs ¥16.00 instead of ¥13.00: the special price has ended.");
        phone.getByLabel("Back").click();
        assertThat(phone.locator(".cart .cost")).hasText("¥20.00");
        press(phone, "Check out");
        press(phone, "Place order ¥20.00");
        assertOrdered("s2", "gourd");
    }

    @Test
    void aStoreThatIsTooFarOffersPickup() {
        api.lists("/v1/sellers");
        plans("", group(GREENS.replace(", 'distanceMetres': 500", ""), line(0, 1300)));
        Page phone = open("?store=s2", DOOR);
        assertThat(phone.locator(".storefront")).containsText("outside this store’s delivery area");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "two-stores-too-far");
        press(phone, "Pick up instead");
        press(phone, "Add to cart: Gourd");
        press(phone, "Check out");
        press(phone, "Place order ¥17.00");

        assertOrdered("s2", "gourd");
        assertThat(api.received("POST /v1/orders").at("/destination/point/lat").asDouble())
                .isEqualTo(31.3);
    }

    @Test
    void aGuestLearnsThatAStoreIsClosedRetiredOrUnknown() {
        platform.login = FakePlatform.Login.OUT;
        shop.store("'openNow': false, 'opensAt': '%s'".formatted(Instant.now().plusSeconds(7200)));
        Page phone = open("?store=s1", "size=elder");
        assertThat(phone.locator(".promise")).containsText("Order ahead");
        screenshot(phone, "two-stores-large-type");
        press(phone, "Seller and licences");
        assertThat(phone.locator("dialog")).containsText("DEMO-JY-0026");

        shop.store("'openNow': false, 'retired': true");
        assertThat(open("?store=s1").locator("main")).containsText("Daybreak has closed for good");
        assertThat(open("?store=s9").locator("main")).containsText("There is no store at this link");
    }

    @Test
    void aDeclinedOrderOffersTheNextStoreThatHasTheSameGoods() {
        api.stub("GET /v1/orders/o0", """
                {'orderId': 'o0', 'state': 'unfulfilled', 'fulfilment': 'pickup', 'onlyStoreId': 's1', 'endedAt': '%s',
                 'destination': {'point': {'lat': 31.23, 'lng': 121.47}}, 'payment': {'method': 'cash'},
                 'lines': [{'sku': '1001', 'name': 'Gourd', 'quantity': 1}]}""".formatted(Instant.now()));
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        String.valueOf(request.get("lines")).contains("s1")
                                ? quote("s2", "1001", 1300).replace("'sku'", "'name': 'Gourd', 'sku'")
                                : quote("s3", "1001", 300).replace("'sku'", "'name': 'Noodles', 'sku'")));

        press(open("../order/?id=o0"), "Order there for ¥17.00");

        assertOrdered("s2", "1001");
        assertThat(api.received("POST /v1/orders").at("/invoice/title").asString())
                .isEqualTo("Ninghai Trading");
        assertThat(api.received("POST /v1/orders").findValuesAsString("seenAtStoreId"))
                .containsExactly("s1");
    }

    @Test
    void offersTheDearerStoreWithTheDifferenceAndOrdersOnlyAfterATap() {
        endsWithADearerStore();
        api.stub("POST /v1/quotes", named(quote("s2", "1001", 450)));

        Page chinese = browsers.open(platform.uri() + "/resident/order/?id=o0", 390, "zh-CN");
        assertThat(chinese.locator(".card.warn h2")).containsText("西园超市有货，贵 ¥1.50");
        screenshot(chinese, "order-dearer-store-zh");
        Page phone = open("../order/?id=o0");
        assertThat(phone.locator(".card.warn h2")).containsText("Xiyuan has it for ¥1.50 more");
        assertThat(phone.getByText("No store could supply the order at this price."))
                .isVisible();
        screenshot(phone, "order-dearer-store-en");
        var asked = api.received("POST /v1/quotes");
        assertThat(asked.path("onlyStoreId").asString()).isEqualTo("s2");
        assertThat(asked.at("/exceptStoreIds/0").asString()).isEqualTo("s1");
        press(phone, "Order there for ¥8.50");

        assertOrdered("s2", "1001");
        assertThat(api.received("POST /v1/orders").at("/totalAtMost/amount").asLong())
                .isEqualTo(850);
    }

    @Test
    void offersAnotherStoreIfTheSuggestedOneHasSoldOutSince() {
        endsWithADearerStore();
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        request.containsKey("onlyStoreId")
                                ? "{'serviceable': false, 'reason': 'item_sold_out'}"
                                : named(quote("s3", "1001", 500))
                                        .replace("'serviceable'", "'ageRestricted': true, 'serviceable'")));

        Page phone = open("../order/?id=o0");
        assertThat(phone.locator(".card.warn")).containsText("for ¥2.00 more");
        assertThat(phone.locator(".card.warn")).containsText("you confirm that you are 18 or older");
        press(phone, "Order there for ¥9.00");

        assertOrdered("s3", "1001");
        assertThat(api.received("POST /v1/orders").path("ageConfirmed").asBoolean())
                .isTrue();
    }

    private void endsWithADearerStore() {
        api.stub("GET /v1/orders/o0/money", "{'paid': %s, 'unpaid': %1$s, 'released': %1$s}".formatted(yuan(0)));
        api.stub("GET /v1/orders/o0", """
                {'orderId': 'o0', 'state': 'unfulfilled', 'reason': 'stores_declined', 'fulfilment': 'delivery',
                 'endedAt': '%s', 'goodsTotal': %s, 'deliveryFee': %s, 'total': %s, 'payment': {'method': 'cash'},
                 'destination': {'point': {'lat': 31.23, 'lng': 121.47}, 'address': '3 Osmanthus Lane'},
                 'nextStore': {'storeId': 's2', 'priceDifference': %s, 'exceptStoreIds': ['s1']},
                 'lines': [{'sku': '1001', 'seenAtStoreId': 's1', 'name': 'Crisps', 'quantity': 1, 'unitPrice': %2$s, 'total': %2$s}]}""".formatted(Instant.now(), yuan(300), yuan(400), yuan(700), yuan(150)));
    }

    private static String named(String quote) {
        return quote.replace("'serviceable'", "'storeName': '西园超市', 'storeSecondName': 'Xiyuan', 'serviceable'");
    }

    @Test
    void ordersALineUnderTheSkuAndStoreThatThePlanGives() {
        plans(
                "",
                group(
                        DAYBREAK,
                        line(0, 300)
                                .replace("'index'", "'sku': '77', 'seenAtStoreId': 's1', 'storeSku': '77', 'index'")));
        Page phone = open("", DOOR);
        press(phone, "Add to cart: Gourd");
        press(phone, "Check out");
        press(phone, "Place order ¥7.00");

        assertOrdered("", "77");
        assertThat(api.received("POST /v1/orders").findValuesAsString("seenAtStoreId"))
                .containsExactly("s1");
    }

    @Test
    void callsOnlyBoughtGoodsPopularAndShowsAnotherStoresSpecialPrice() {
        String special = "'specialElsewhere': {'storeId': 's2', 'sku': 'n2', 'price': %s, 'formerPrice': %s}, 'unit'"
                .formatted(yuan(250), yuan(320));
        shop.sells(
                product("Noodles", "", size("noodles", "Noodles", "", 300).replace("'unit'", special))
                        .replace("'sizes'", "'bestSeller': true, 'sizes'"),
                product("Gourd", "", size("gourd", "Gourd", "", 1200), gourd()));
        plans("", group(GREENS, line(0, 250)));
        Page phone = open("", DOOR);
        assertThat(phone.locator("h2:text('Popular nearby') + ul .opener")).hasText("Noodles");
        assertThat(phone.locator("h2:text('More goods') + ul .opener")).hasText("Gourd");
        screenshot(phone, "shop-same-goods");

        press(phone, "Choose store Gourd");
        assertThat(phone.locator("dialog .sizes .pick")).containsText(new String[] {"Daybreak", "Fang Greens"});
        screenshot(phone, "shop-choose-store");
        phone.keyboard().press("Escape");
        assertThat(phone.locator(".ware .cost").first()).hasText("¥2.50 was ¥3.20");
        press(phone, "Noodles");
        assertThat(phone.locator(".other-offer")).containsText("Regular price at another storeDaybreak¥3.00");
        screenshot(phone, "shop-special-elsewhere");
        phone.locator("dialog .big").click();

        var line = api.received("POST /v1/cart-plans").at("/lines/0");
        assertThat(line.path("sku").asString() + " " + line.path("storeId").asString() + " " + line.path("pinned"))
                .isEqualTo("n2 s2 true");
    }

    @Test
    void anEarlierPurchaseHasTheSpecialPriceEverywhere() {
        String special = """
                'specialElsewhere': {'storeId': 's2', 'sku': 'n2', 'price': %s, 'formerPrice': %s},
                'sameAs': ['s1:noodles'], 'unit'""".formatted(yuan(250), yuan(320));
        shop.sells(product("Noodles", "", size("noodles", "Noodles", "", 300).replace("'unit'", special)));
        String order = """
                {'orderId': 'o0', 'state': 'completed', 'fulfilment': 'delivery', 'storeId': 's1',
                 'lines': [{'sku': 'noodles', 'name': 'Noodles', 'quantity': 2, 'unitPrice': %s}]}""".formatted(yuan(300));
        api.lists("/v1/orders", order);
        api.stub("GET /v1/orders/o0", order);
        plans("", group(GREENS, line(0, 250)));
        Page phone = open("../search/?q=noodles", DOOR);
        assertThat(phone.locator("main .cost")).containsText("¥2.50");
        phone.navigate(platform.uri() + "/resident/");
        assertThat(phone.getByText("Reorder all")).isVisible();
        assertThat(phone.locator(".tiles .cost")).hasText(new String[] {"¥2.50 was ¥3.20"});

        phone.getByText("Reorder all").click();

        assertThat(phone.locator(".lines .cost")).containsText("¥5.00");
        var line = api.received("POST /v1/cart-plans").at("/lines/0");
        assertThat(line.path("sku").asString() + " " + line.path("storeId").asString() + " " + line.path("pinned"))
                .isEqualTo("n2 s2 true");
    }

    private void assertOrdered(String onlyStoreId, String sku) {
        var order = api.received("POST /v1/orders");
        assertThat(order.path("onlyStoreId").asString("")).isEqualTo(onlyStoreId);
        assertThat(order.findValuesAsString("sku")).containsExactly(sku);
    }

    private Page open(String query, String... settings) {
        return browsers.open(platform.uri() + "/resident/shop/" + query, 390, "en-GB", settings);
    }

    private void plans(String unavailable, String... groups) {
        api.stub("POST /v1/cart-plans", "{'groups': %s, 'unavailable': [%s]}".formatted(List.of(groups), unavailable));
    }

    private static String gourd() {
        return size("gourd", "Gourd", "", 1300).replace("s1", "s2");
    }

    private static String group(String seller, String... lines) {
        return "{'seller': %s, 'onlyThisStore': false, 'lines': %s}".formatted(seller, List.of(lines));
    }

    private static String line(int index, int fen) {
        return "{'index': %s, 'price': %s}".formatted(index, yuan(fen));
    }

    private static String quote(String storeId, String sku, int fen) {
        return """
                {'quoteId': 'q%1$s', 'serviceable': true, 'storeId': '%1$s', 'goodsTotal': %3$s, 'deliveryFee': %4$s,
                 'lines': [{'sku': '%2$s', 'quantity': 1, 'unitPrice': %3$s}], 'total': %5$s,
                 'promiseAt': '%6$s', 'expiresAt': '%6$s'}""".formatted(
                        storeId,
                        sku,
                        yuan(fen),
                        yuan(400),
                        yuan(fen + 400),
                        Instant.now().plusSeconds(900));
    }
}
