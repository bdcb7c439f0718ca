package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeCoupons.CODE;
import static io.yike.pages.FakeCoupons.TITLE;
import static io.yike.pages.FakeCoupons.campaign;
import static io.yike.pages.FakeCoupons.coupon;
import static io.yike.pages.FakeCoupons.festival;
import static io.yike.pages.FakeCoupons.quote;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ReaderException;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Coupons and festivals, as residents and agents see them. A bag of rice costs ¥30.00, and delivery ¥4.00.
class CouponPageTest extends PageTest {

    private static final String DOOR = """
            kept doors 1=[{"address":"3 Osmanthus Lane","point":{"lat":31.23,"lng":121.47},"name":"Wang","phone":"+8613800138000"}]""";
    private static final String TAKE = "Take: ¥10.00 off ¥50.00";

    private FakeRecycling api;
    private FakeShop shop;

    @BeforeEach
    void playTheServices() {
        platform.party = "resident:1";
        api = new FakeRecycling(platform);
        shop = new FakeShop(platform);
        shop.sells(product("Rice", "Rice", size("rice", "Rice", "5 kg", 3000)));
        api.lists("/v1/orders");
        api.stub("POST /v1/orders", "{'orderId': 'o2'}");
        api.stub("GET /v1/facilities/f1", festival(0));
        quoteFrom("s1");
    }

    @Test
    void aCityWithoutCampaignsShowsNothingOfThem() {
        Page phone = checkOutTwoBags();

        assertThat(phone.locator(".end button")).containsText("¥64.00");
        assertThat(phone.locator("main")).not().containsText("oupon");
        phone.navigate(platform.uri() + "/resident/me/");
        assertThat(phone.getByText("Addresses").first()).isVisible();
        assertThat(phone.locator("main")).not().containsText("oupon");
    }

    @Test
    void takesAVoucherInTheShopAndDropsItWhileTheCartIsBelowTheMinimum() {
        api.lists("/v1/campaigns", campaign("city", "s1"));
        platform.stubs.put("POST /v1/campaigns/c1/coupons", _ -> {
            api.lists("/v1/coupons", coupon("available", "s1"));
            return json(coupon("available", "s1"));
        });
        Page phone = open("/resident/shop/");
        phone.getByText("Conditions").click();
        assertThat(phone.locator("dialog")).containsText(TITLE + " · At Daybreak");
        press(phone, "Close");
        check(phone, "coupon-shop");
        press(phone, TAKE);
        assertThat(phone.locator(".wares")).containsText("Taken");
        fillCart(phone);

        assertThat(phone.locator(".bill dd")).hasText(new String[] {"¥60.00", "-¥10.00", "¥4.00", "¥54.00"});
        check(phone, "coupon-checkout");
        phone.locator(".lines .stepper button").first().click();
        assertThat(phone.locator(".end")).containsText("The coupon no longer applies. Add ¥20.00 for ¥10.00 off.");
        assertThat(phone.locator(".bill dd")).hasText(new String[] {"¥30.00", "¥4.00", "¥34.00"});
        assertThat(couponRow(phone)).containsText("Add ¥20.00 for ¥10.00 off");
        check(phone, "coupon-dropped");
        press(phone, "Add one more: Rice");
        press(phone, "Place order ¥54.00");

        assertOrdered("s1", "k1", 5400);
    }

    @Test
    void theCartsButtonNamesNoAmountThatACouponWillLower() {
        api.lists("/v1/coupons", coupon("available", "s1"));
        Page phone = open("/resident/shop/");
        press(phone, "Add to cart: Rice");
        press(phone, "Add one more: Rice");
        phone.locator(".cart .contents").click();

        assertThat(phone.locator("dialog")).containsText("Total before coupons: ¥64.00");
        assertThat(phone.locator("dialog .end")).hasText("Check out");
        check(phone, "coupon-cart");
        phone.locator("dialog .end").click();
        assertThat(phone.locator(".end button")).containsText("¥54.00");
    }

    /// The list of stores does not have this one.
    @Test
    void namesTheQuotedStoreInEnglishAndSaysWhatAMissingPieceCostsOfTheDiscount() {
        api.lists("/v1/coupons", coupon("available", "s9"));
        api.stub("POST /v1/quotes", quote("s9", 9000, 400).replace("'Store s9'", """
                '晨光超市', 'storeSecondName': 'Morning Market', 'missing': [{'sku': 'rice', 'quantity': 1}],
                'lines': [{'sku': 'rice', 'quantity': 3, 'unitPrice': %s}]""".formatted(yuan(3000))));
        Page phone = checkOutTwoBags();
        press(phone, "Add one more: Rice");

        assertThat(phone.locator("main")).containsText("the discount is about ¥6.67.");
        assertThat(phone.locator("main")).containsText("Morning Market");
        check(phone, "coupon-missing");
    }

    @Test
    void asksForTheStoresOwnCampaignsInACityWithMany() {
        platform.handlers.put(
                "GET /v1/campaigns",
                request -> json(
                        request.query().equals("storeId=s1&limit=200")
                                ? "{'items': [%s]}".formatted(campaign("store", "s1"))
                                : "{'items': [%s], 'nextCursor': 'more'}".formatted(campaign("store", "s7"))));

        Page phone = open("/resident/shop/");
        phone.getByText("Conditions").click();

        assertThat(phone.locator("dialog")).containsText("At Daybreak");
    }

    @Test
    void preselectsTheLargestCouponThatAppliesAndCanUseNone() {
        String larger = coupon("available", "s1").replace("k1", "k2").replace(yuan(1000), yuan(1500));
        String outOfReach = coupon("available", "s1")
                .replace("k1", "k3")
                .replace(yuan(1000), yuan(3000))
                .replace(yuan(5000), yuan(9000));
        api.lists("/v1/coupons", coupon("available", "s1"), outOfReach, larger);
        Page phone = checkOutTwoBags();

        assertThat(couponRow(phone)).containsText("-¥15.00");
        couponRow(phone).click();
        assertThat(phone.locator("dialog .choice:disabled")).containsText("Add ¥30.00 for ¥30.00 off");
        check(phone, "coupon-sheet");
        press(phone, "Use no coupon");
        press(phone, "Place order ¥64.00");

        assertOrdered("", "", 6400);
    }

    @Test
    void ordersFromTheCouponsStoreOnlyIfTheBuyerChoosesIt() {
        quoteFrom("s9");
        api.lists("/v1/coupons", coupon("available", "s1"));
        Page phone = checkOutTwoBags();

        assertThat(couponRow(phone)).containsText("¥10.00 off at Daybreak");
        assertThat(phone.locator(".end button")).containsText("¥64.00");
        couponRow(phone).click();
        phone.getByText("Your order goes to Daybreak").click();
        press(phone, "Place order ¥54.00");

        assertOrdered("s1", "k1", 5400);
    }

    @Test
    void showsTheFullPriceBeforeOrderingWithoutARefusedCoupon() {
        api.lists("/v1/coupons", coupon("available", "s1"));
        platform.stubs.put("POST /v1/orders", _ -> Reply.problem(422, "coupon_not_usable"));
        Page phone = checkOutTwoBags();

        press(phone, "Place order ¥54.00");

        assertThat(phone.locator(".end .wrong")).containsText("oupon");
        assertThat(phone.locator(".end button")).containsText("¥64.00");
        assertThat(platform.requests).containsOnlyOnce("POST /v1/orders");
    }

    @Test
    void offersTheNextStoreWithTheCouponOnlyIfItTakesPart() {
        api.stub("GET /v1/orders/o1", order("unfulfilled"));
        api.stub("GET /v1/orders/o1/money", "{'paid': %s, 'unpaid': %1$s, 'released': %1$s}".formatted(yuan(0)));
        api.stub("GET /v1/orders/o1/invoice", "{'title': 'Ninghai Trading'}");
        quoteFrom("s2");
        api.lists("/v1/coupons", coupon("available", "s1"));
        Page phone = open("/resident/order/?id=o1");
        assertThat(phone.locator(".card.warn")).containsText("Your coupon does not apply to this order");
        assertThat(phone.locator(".card.warn button")).hasText("Order there for ¥64.00");
        assertThat(phone.locator(".bill.items")).containsText("You have your coupon back");

        api.lists("/v1/coupons", coupon("available", "s2"));
        phone.reload();
        assertThat(phone.locator(".card.warn")).containsText("takes ¥10.00 off there too");
        check(phone, "coupon-next-store");
        press(phone, "Order there for ¥54.00");

        assertOrdered("s2", "k1", 5400);
        assertThat(api.received("POST /v1/orders").at("/invoice/title").asString())
                .isEqualTo("Ninghai Trading");
        assertThat(api.received("POST /v1/orders").path("payment")).isEqualTo(json("{'method': 'cash'}"));
    }

    @Test
    void theOrderAndItsReceiptShowFullPricesAndTheVoucher() {
        api.stub("GET /v1/orders/o1", order("completed"));
        api.stub("GET /v1/orders/o1/money", """
                {'method': 'cash', 'paid': %s, 'kept': %1$s, 'unpaid': %s, 'released': %2$s, 'refunded': %2$s,
                 'refundDue': %2$s}""".formatted(yuan(5400), yuan(0)));
        Page phone = open("/resident/order/?id=o1");

        assertThat(phone.locator(".bill.items dd")).hasText(new String[] {"¥60.00", "-¥10.00", "¥4.00", "¥54.00"});
        assertThat(phone.locator(".bill.items")).containsText("Voucher" + TITLE);
        phone.navigate(platform.uri() + "/resident/receipt/?order=o1");
        assertThat(phone.locator(".bill dt")).containsText(new String[] {"Rice", "Voucher", "Delivery fee"});
        assertThat(phone.locator(".bill dd")).containsText(new String[] {"60.00", "10.00", "4.00", "54.00"});
        check(phone, "coupon-receipt");
    }

    @Test
    void showsACodeThatAScannerReadsAndReplacesAnExpiredOne() throws IOException, ReaderException {
        api.lists("/v1/coupons", coupon("available", "s1"), coupon("used", "s1").replace("k1", "k0"));
        issuesCode(-1);
        Page phone = open("/resident/me/");
        phone.getByText("Coupons").click();
        assertThat(phone.locator("main")).containsText("Used and expired");
        check(phone, "coupon-list");
        phone.getByText("Valid until").click();
        assertThat(phone.locator("main")).containsText("The code has expired");

        issuesCode(600);
        press(phone, "New code");

        assertThat(phone.locator(".code")).containsText("4820 1937 5561");
        assertThat(ProgrammesPageTest.scanned(phone.locator(".code > svg").screenshot()))
                .isEqualTo(CODE);
        check(phone, "coupon-code");
    }

    @Test
    void anAgentTakesACouponAndReadsItsCodeOut() {
        platform.party = "agent:7";
        api.lists("/v1/campaigns", campaign("city", "s1"));
        platform.stubs.put("POST /v1/campaigns/c1/coupons", _ -> {
            api.lists("/v1/coupons", coupon("available", "s1"));
            return json(coupon("available", "s1"));
        });
        issuesCode(600);
        Page desk = browsers.open(platform.uri() + "/icon.svg", 390, "zh-CN", "size=eldest");
        desk.addInitScript("sessionStorage.setItem('by', 'agent');"
                + "sessionStorage.setItem('acting', '{\"id\":\"1\",\"name\":\"陈阿姨\"}')");
        desk.navigate(platform.uri() + "/resident/festival/?id=f1");

        press(desk, "领取：满 ¥50.00 减 ¥10.00");
        desk.getByText("已领取").click();

        assertThat(desk.locator(".aloud")).containsText("4 8 2 0");
        assertThat(platform.requests)
                .contains("POST /v1/campaigns/c1/coupons?residentId=1", "GET /v1/coupons?residentId=1&limit=200");
        check(desk, "coupon-agent");
    }

    @Test
    void aGuestFindsTheFestivalOnTheHomePageAndLogsInToTakeAVoucher() {
        platform.login = FakePlatform.Login.LOST;
        api.lists("/v1/campaigns", campaign("city", "s1"));
        api.stub("GET /v1/facilities/f1", festival(6));
        api.stub("GET /v1/message-channels", "{'sms': true}");
        shop.sells(product(
                "Milk",
                "Milk",
                size("milk", "Milk", "1 L", 900).replace("'unit'", "'formerPrice': %s, 'unit'".formatted(yuan(1000)))));
        platform.stubs.put("POST /v1/campaigns/c1/coupons", _ -> Reply.problem(422, "phone_required"));
        Page phone = open("/resident/?lat=31.23&lng=121.47");

        assertThat(phone.locator(".festive")).containsText("¥10.00 off ¥50.00 · 212 left");
        phone.getByText("Spring Festival").click();
        assertThat(phone.locator("main h2"))
                .hasText(new String[] {"Spring Festival", "Vouchers", "Specials", "Stores"});
        assertThat(phone.locator("main s")).containsText("10.00");
        check(phone, "festival");
        press(phone, "Log in to take");
        press(phone, TAKE);

        assertThat(phone.locator("main [role=alert] a")).hasText("Add a phone number");
    }

    @Test
    void aFestivalsNameFitsASmallPhoneInTheLargestText() {
        api.lists("/v1/campaigns", campaign("city", "s1"));
        api.stub("GET /v1/facilities/f1", festival(1).replace("Spring", "Neighbourhood"));

        Page phone = browsers.open(platform.uri() + "/resident/?lat=31.23&lng=121.47", 320, "en-GB", "size=eldest");

        assertThat(phone.locator(".festive")).containsText("Neighbourhood Festival");
        check(phone, "festival-in-large-text");
    }

    @Test
    void aFestivalIsOnTheHomePageOnlyInItsWeekAndSaysWhenItHasEnded() {
        api.lists("/v1/campaigns", campaign("city", "s1"));
        api.stub("GET /v1/facilities/f1", festival(9));
        Page phone = open("/resident/?lat=31.23&lng=121.47");
        assertThat(phone.locator(".card.nearby")).isVisible();
        assertThat(phone.locator("main")).not().containsText("Spring Festival");

        api.lists("/v1/campaigns", campaign("city", "s1").replace("running", "ended"));
        api.stub("GET /v1/facilities/f1", festival(-3));
        phone.navigate(platform.uri() + "/resident/festival/?id=f1");
        assertThat(phone.locator("main")).containsText("Go to the shop");
        assertThat(phone.locator("main")).containsText("This festival has ended");
        assertThat(phone.locator("main h2")).hasCount(1);

        phone.navigate(platform.uri() + "/resident/festival/?id=f2");
        assertThat(phone.locator("main")).containsText("There is no festival at this link");
    }

    /// Quotes come from this store, unless they name another.
    private void quoteFrom(String bestStore) {
        platform.stubs.put("POST /v1/quotes", (Map<String, Object> request) -> {
            JsonNode body = JsonMapper.shared().valueToTree(request);
            int bags = body.at("/lines/0/quantity").asInt();
            return json(quote(body.path("onlyStoreId").asString(bestStore), 3000 * bags, 400));
        });
    }

    private void issuesCode(int validSeconds) {
        api.stub(
                "POST /v1/coupons/k1/code",
                "{'code': '%s', 'expiresAt': '%s'}"
                        .formatted(CODE, Instant.now().plusSeconds(validSeconds).minusSeconds(5)));
    }

    private static String order(String state) {
        return """
                {'orderId': 'o1', 'state': '%s', 'fulfilment': 'delivery', 'onlyStoreId': 's1', 'storeId': 's1',
                 'placedAt': '%s', 'updatedAt': '%2$s', 'endedAt': '%2$s', 'payment': {'method': 'cash'}, 'coupon': %s,
                 'lines': [{'line': 1, 'sku': 'rice', 'name': 'Rice', 'quantity': 2, 'unitPrice': %s, 'total': %s,
                  'filled': {'outcome': 'as_ordered', 'sku': 'rice', 'quantity': 2, 'unitPrice': %4$s, 'total': %5$s}}],
                 'goodsTotal': %5$s, 'discount': %s, 'deliveryFee': %s, 'total': %s,
                 'recipient': {'name': 'Wang', 'phone': '+8613800138000'},
                 'destination': {'point': {'lat': 31.23, 'lng': 121.47}, 'address': '3 Osmanthus Lane'}}""".formatted(
                state, Instant.now(), FakeCoupons.terms(), yuan(3000), yuan(5000), yuan(1000), yuan(400), yuan(5400));
    }

    private void assertOrdered(String storeId, String couponId, int total) {
        JsonNode order = api.received("POST /v1/orders");
        assertThat(order.path("onlyStoreId").asString("")).isEqualTo(storeId);
        assertThat(order.path("couponId").asString("")).isEqualTo(couponId);
        assertThat(order.path("totalAtMost")).isEqualTo(json(yuan(total)));
    }

    private Page open(String path) {
        return browsers.open(platform.uri() + path, 390, "en-GB", DOOR);
    }

    private Page checkOutTwoBags() {
        Page phone = open("/resident/shop/");
        fillCart(phone);
        return phone;
    }

    private static void fillCart(Page phone) {
        press(phone, "Add to cart: Rice");
        press(phone, "Add one more: Rice");
        press(phone, "Check out");
    }

    private static Locator couponRow(Page phone) {
        return phone.locator(".entry", new Page.LocatorOptions().setHasText("Coupon"));
    }

    private static void check(Page page, String name) {
        screenshot(page, name, true);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
