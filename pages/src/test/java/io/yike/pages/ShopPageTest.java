package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident's home, shop and checkout.
class ShopPageTest extends PageTest {

    private static final String PLACE = "\"address\":\"桂影里 3 号楼\",\"point\":{\"lat\":31.23,\"lng\":121.47}";
    private static final String DOOR = "kept doors 1=[{" + PLACE + ",\"name\":\"林夏\",\"phone\":\"+8613800138000\"}]";

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private FakeRecycling api;
    private FakeShop shop;

    @BeforeEach
    void openTheShop() {
        platform.party = "resident:1";
        api = new FakeRecycling(platform);
        shop = new FakeShop(platform);
        shop.sells(
                product(
                                "纯牛奶",
                                "Whole milk",
                                size("milk-250", "纯牛奶 250 ml", "250 ml", 350),
                                size("milk-1000", "纯牛奶 1 L", "1 L", 1290))
                        .replace("'sizes'", "'details': '全脂，12:00 前到货 | 产地：黑龙江', 'sizes'"),
                product("啤酒", "Lager", size("beer", "啤酒", "", 600)),
                product("嫩豆腐", "Tofu", size("tofu", "嫩豆腐", "", 290).replace("now", "sold_out")));
        api.lists("/v1/orders");
        api.stub("POST /v1/quotes", quote(""));
        api.stub("POST /v1/orders", "{'orderId': 'o1', 'state': 'offered'}");
    }

    @Test
    void aClosedStoreIsNamedInsteadOfAnUnservedAddress() {
        api.stub("GET /v1/sellers", "{'items': [], 'closed': [{'name': '晨篱便利'}]}");
        shop.sells();

        Page phone = open("/resident/shop/", DOOR);

        assertThat(phone.locator(".promise")).containsText("晨篱便利暂停营业");
        assertThat(phone.locator(".wares .empty")).hasText("晨篱便利暂停营业");
    }

    @Test
    void packsHaveAUnitPriceAndAgeRestrictedGoodsAreNotSuggested() {
        shop.sells(
                product("果汁", "Juice", size("juice", "果汁 250 ml", "250 ml", 350)),
                product("白酒", "Baijiu", size("baijiu", "白酒", "", 9900))
                        .replace("'sizes'", "'ageRestricted': true, 'sizes'"));

        Page phone = open("/resident/shop/", DOOR);

        assertThat(phone.locator(".ware")).hasCount(1);
        assertThat(phone.locator(".ware")).containsText("250 ml · ¥14.00/升");
        phone.locator(".rail").getByText("乳品烘焙").click();
        assertThat(phone.locator(".ware")).hasCount(2);
    }

    @Test
    void checkoutOnANewDeviceUsesAnEarlierAddressThatLoadsLate() {
        Page phone = open("/resident/", "kept home={" + PLACE + "}");
        press(phone, "加入购物车：啤酒");
        api.lists("/v1/orders", """
                {'orderId': 'o0', 'state': 'completed', 'lines': [], 'destination': {%s},
                 'recipient': {'name': '林夏', 'phone': '+8613800138000'}}""".formatted(PLACE));

        press(phone, "去结算");

        assertThat(phone.locator("h1")).hasText("确认订单");
        assertThat(phone.locator("main")).containsText("林夏");
    }

    @Test
    void aGuestBrowsesAndKeepsTheCartAtLogin() {
        platform.login = FakePlatform.Login.OUT;
        Page phone = open("/resident/", "guest home={" + PLACE + "}", DOOR);
        assertThat(phone.locator(".hero")).containsText("约 15 分钟送达 · 配送费 ¥4.00");
        assertThat(phone.locator("main")).containsText("老周修鞋");
        press(phone, "加入购物车：啤酒");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        assertThat(platform.requests).noneMatch(request -> request.contains("/session/start"));

        platform.login = FakePlatform.Login.LOST;
        press(phone, "去结算");

        assertThat(phone.locator("h1")).hasText("确认订单");
        assertThat(phone.locator(".lines b")).hasText("啤酒");
        assertThat(phone.evaluate("localStorage.getItem('guest basket ')")).isNull();
    }

    @Test
    void keepsLongWordsWholeAndShowsThePicturesOfALanguageFile() {
        platform.login = FakePlatform.Login.OUT;
        platform.city.set(FakeCity.BERLIN);
        platform.city.categoryWords = Map.of("carton", List.of("molkerei"));
        api.stub("GET /v1/products", """
                {'items': [], 'categories': [{'id': 'a', 'name': 'Molkereiprodukte'}, {'id': 'b', 'name': 'Bier'},
                                             {'id': 'c', 'name': 'Tiefkühlprodukte'}]}""");
        Page phone = browsers.open(platform.uri() + "/resident/", 390, "de", "guest home={" + PLACE + "}");
        assertThat(phone.locator(".sortgrid use").first()).hasAttribute("href", Pattern.compile("#carton$"));
        phone.evaluate("""
                () => {
                  for (const name of document.querySelectorAll('.services b')) name.textContent = 'Entsorgungshof';
                  for (const button of document.querySelectorAll('.hero .plain')) button.textContent = 'Größere Schriftart';
                }""");

        assertThat(phone.locator(".hero h1").boundingBox().width).isGreaterThan(150);
        assertThat(brokenWords(phone, ".services b, .sortgrid a")).isEqualTo("");
        phone.getByText("Molkereiprodukte").click();
        assertThat(phone.locator(".rail")).containsText("Molkereiprodukte");
        assertThat(brokenWords(phone, ".rail a")).isEqualTo("");
    }

    @Test
    void showsThePictureThatANameSuggestsUnlessTheStoreChoseOne() {
        api.stub("GET /v1/products", """
                {'items': [{'id': 'a', 'name': '柠檬洗衣液', 'category': '食品', 'sizes': [{'sku': 'a'}]},
                           {'id': 'b', 'name': '牛奶饼干', 'sizes': [{'sku': 'b'}]},
                           {'id': 'c', 'name': '牛奶糖', 'picture': 'goods/jar/red', 'sizes': [{'sku': 'c'}]},
                           {'id': 'd', 'name': '好运来', 'sizes': [{'sku': 'd'}]}]}""");

        Page phone = open("/resident/shop/", DOOR);

        for (String picture : List.of("drawings.svg#detergent", "goods.svg#biscuit", "goods.svg#jar", "#tote")) {
            assertThat(phone.locator(".ware use[href$='" + picture + "']")).hasCount(1);
        }
    }

    /// Returns the texts that take more than one line.
    private static Object brokenWords(Page page, String selector) {
        return page.locator(selector).evaluateAll("""
                all => all.flatMap(each => [...each.childNodes]).filter(node => {
                  const range = document.createRange();
                  range.selectNode(node);
                  return node.nodeType === Node.TEXT_NODE && node.data.trim() && range.getClientRects().length > 1;
                }).map(node => node.data).join()""");
    }

    @Test
    void keepsThePlaceThatAGuestChoseOverTheSavedAddress() {
        platform.login = FakePlatform.Login.OUT;
        Page phone = open("/icon.svg");
        String elsewhere = "{\"address\":\"望篱路 9 号\",\"point\":{\"lat\":31.235,\"lng\":121.47}}";
        phone.evaluate("place => localStorage.setItem('guest home', place)", elsewhere);
        phone.evaluate("door => localStorage.setItem(...door.split('='))", DOOR);
        phone.navigate(platform.uri() + "/resident/shop/");
        press(phone, "加入购物车：啤酒");

        platform.login = FakePlatform.Login.LOST;
        press(phone, "去结算");

        assertThat(phone.locator("[name=phone]")).hasValue("138 0013 8000");
        phone.locator("[name=phone]").fill("");
        assertThat(phone.locator("[name=phone][placeholder]")).hasCount(0);
        press(phone, "保存地址");
        assertThat(phone.locator(".wrong")).hasText("请填写电话号码。");
        phone.locator("[name=phone]").fill("13900139000");
        press(phone, "保存地址");
        press(phone, "提交订单 ¥10.00");
        assertThat(api.received("POST /v1/orders").at("/destination/address").asString())
                .isEqualTo("望篱路 9 号");
    }

    @Test
    void placesAnOrderOnlyOnceTheAcceptanceOfTheTermsIsRecorded() {
        platform.city.set(Map.of("languages", "zh"));
        platform.city.brand = Map.of("legalVersion", 3);
        Page phone = open("/resident/", DOOR);
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");
        platform.stubs.put("PUT /v1/me/legal-acceptance", _ -> Reply.problem(422, "legal_version_unknown"));
        assertThat(phone.getByText("隐私政策")).hasAttribute("href", "/legal/?version=3#privacy");

        press(phone, "提交订单 ¥10.00");
        assertThat(phone.locator(".end [role=alert]")).not().isEmpty();
        assertThat(platform.requests).doesNotContain("POST /v1/orders");

        api.stub("PUT /v1/me/legal-acceptance", "{}");
        press(phone, "提交订单 ¥10.00");
        platform.waitFor("POST /v1/orders");
        assertThat(api.received("PUT /v1/me/legal-acceptance").path("version").asInt())
                .isEqualTo(3);
    }

    @Test
    void loadsTheGoodsOnceTheCatalogueAnswersAgain() {
        Page phone = open("/icon.svg", DOOR);
        phone.route("**/v1/products*", route -> route.abort());
        phone.navigate(platform.uri() + "/resident/");
        assertThat(phone.getByRole(AriaRole.ALERT)).containsText("网络连接失败");

        phone.unrouteAll();

        assertThat(phone.locator(".tiles li")).hasCount(2);
    }

    @Test
    void orderingAgainKeepsBothNamesAndThePicture() {
        api.stub("GET /v1/orders/o0", """
                {'fulfilment': 'delivery', 'lines': [{'sku': 'beer', 'name': '啤酒', 'secondName': 'Lager',
                 'picture': 'goods/can/gold', 'quantity': 2, 'unitPrice': {'amount': 600, 'currency': 'CNY'}}]}""");

        Page phone = open("/resident/shop/?again=o0", DOOR);

        assertThat(phone.locator(".cart .cost")).hasText("¥16.00");
        assertThat(phone.evaluate(
                        "() => Object.values(localStorage).find(stored => stored.includes('isAgeConfirmed'))"))
                .asString()
                .contains("Lager", "goods/can/gold");
    }

    @Test
    void groupsSizesAndShowsTheSeller() {
        Page phone = open("/resident/shop/", DOOR);
        assertThat(phone.locator(".ware")).containsText(new String[] {"2 种规格 · ¥14.00/升", "¥6.00", "已售罄"});
        assertThat(phone.locator(".ware.out .add")).hasCount(0);
        for (String shape : List.of("carton", "beer", "tofu")) {
            assertThat(phone.locator(".ware use[href$='#" + shape + "']")).hasCount(1);
        }

        press(phone, "选规格 纯牛奶");
        phone.locator("dialog .pick").last().click();
        assertThat(phone.locator(".described")).hasText("全脂，12:00 前到货");
        assertThat(phone.locator(".boxed > *")).hasText(new String[] {"产地", "黑龙江"});
        phone.getByText("商家与资质").click();
        phone.locator(".seller summary").click();
        assertThat(phone.locator(".seller")).containsText(Pattern.compile("服务项目\\s*代收快递.打印.代寄快递"));
        assertThat(phone.locator(".seller .photos img")).isVisible();
        screenshot(phone, "duties-seller");
        for (String fact : List.of("晨篱便利有限公司", "DEMO-0026", "DEMO-JY-0026", "<b>很快</b>", "商家回复：谢谢")) {
            assertThat(phone.locator(".seller")).containsText(fact);
        }
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator("dialog .big").dblclick();

        assertThat(phone.locator("dialog")).hasCount(0);
        assertThat(phone.locator(".cart")).containsText("¥16.90 含配送费 ¥4.00购物车 1 件");
    }

    @Test
    void closesASheetByGoingBackAndUndoesClearingTheCart() {
        Page phone = open("/resident/shop/", DOOR);
        press(phone, "加入购物车：啤酒");
        phone.locator(".cart .contents").click();
        assertThat(phone.locator("dialog .lines")).containsText("啤酒");
        phone.goBack();
        assertThat(phone.locator("dialog")).hasCount(0);

        phone.locator(".cart .contents").click();
        press(phone, "清空");
        assertThat(phone.locator(".cart")).hasCount(0);
        press(phone, "撤销");

        assertThat(phone.locator(".cart")).containsText("1 件");
    }

    @Test
    void ordersGoodsThatAreSoldOutTodayForTheFirstSlotAfterwards() {
        String until = "'soldOutUntil': '%s'".formatted(in(24));
        shop.sells(product("包子", "Bun", size("bun", "包子", "", 600).replace("'now'", "'later', " + until)));
        api.stub("POST /v1/cart-plans", """
                {'unavailable': [], 'groups': [{'seller': {'storeId': 's1', 'name': '早点铺'}, 'onlyThisStore': false,
                  'lines': [{'index': 0, 'price': {'amount': 600, 'currency': 'CNY'}, %s}]}]}""".formatted(until));
        api.stub("GET /v1/time-slots", "{'asSoonAsPossible': true, 'slots': [%s]}".formatted(period(48)));
        Page phone = open("/resident/shop/", DOOR);

        assertThat(phone.locator("main")).containsText("今日售罄");
        screenshot(phone, "shop-sold-out-today");
        press(phone, "加入购物车：包子");
        press(phone, "去结算");
        assertThat(phone.locator(".when")).containsText("包子今日已售罄");
        assertThat(platform.requests).anyMatch(request -> request.contains("packedFrom="));
        screenshot(phone, "checkout-sold-out-today");
        press(phone, "提交订单 ¥10.00");

        assertThat(api.received("POST /v1/orders").path("window")).isEqualTo(json(period(48)));
    }

    @Test
    void ordersAheadFromAClosedStoreWithAnInvoiceAndTheAgeConfirmed() {
        shop.store("'openNow': false, 'opensAt': '%s'".formatted(in(48)));
        api.stub(
                "GET /v1/time-slots",
                "{'asSoonAsPossible': false, 'slots': [%s, %s]}".formatted(period(48), period(144)));
        platform.stubs.put(
                "POST /v1/quotes",
                request -> json(
                        request.containsKey("window")
                                ? quote(", 'ageRestricted': true")
                                : "{'serviceable': false, 'reason': 'store_closed'}"));
        Page phone = open("/resident/shop/", DOOR);
        assertThat(phone.locator(".promise")).containsText("现在可预订");
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");
        assertThat(phone.locator(".when")).containsText("可预约其他时间");

        phone.locator(".when").click();
        phone.locator(".slots > :first-child button").last().click();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator(".slots > :last-child button").click();
        press(phone, "发票 不开发票");
        phone.getByLabel("发票抬头").fill("宁海贸易");
        phone.getByLabel("税号").fill("91310000MA1FL0000X");
        press(phone, "保存");
        press(phone, "提交订单 ¥10.00");
        assertThat(phone.locator(".wrong")).hasText("请先确认您已年满 18 周岁。");
        assertThat(platform.requests).doesNotContain("POST /v1/orders");
        phone.getByLabel("我已年满 18 周岁").check();
        press(phone, "提交订单 ¥10.00");

        var placed = api.received("POST /v1/orders");
        assertThat(placed.path("window")).isEqualTo(json(period(144)));
        assertThat(placed.path("invoice")).isEqualTo(json("{'title': '宁海贸易', 'taxNumber': '91310000MA1FL0000X'}"));
        assertThat(placed.path("ageConfirmed").asBoolean()).isTrue();
    }

    @Test
    void saysThatNoCourierIsOnShiftAndOffersPickupAndALaterSlot() {
        shop.store("'openNow': false, 'noDeliveryReason': 'no_courier'");
        api.stub("GET /v1/time-slots", "{'asSoonAsPossible': false, 'slots': [%s]}".formatted(period(48)));
        String noCourier = "{'serviceable': false, 'reason': 'no_courier', 'pickupPossible': true, 'laterSlots': [%s]}"
                .formatted(period(48));
        platform.stubs.put("POST /v1/quotes", request -> json(request.containsKey("window") ? quote("") : noCourier));
        Page phone = open("/resident/shop/", DOOR);
        assertThat(phone.locator(".promise")).containsText("暂无骑手在岗");
        assertThat(phone.locator(".no-delivery")).containsText(Pattern.compile("最早 .* 可配送.*改为自提", Pattern.DOTALL));
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");

        assertThat(phone.locator(".no-carrier h2")).hasText("暂无骑手在岗。");
        assertThat(phone.locator(".no-carrier .choice")).containsText(new String[] {"改为自提", "预约配送"});
        assertThat(phone.locator(".end button")).hasCount(0);
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator(".no-carrier .choice").last().click();
        press(phone, "提交订单 ¥10.00");

        assertThat(api.received("POST /v1/orders").path("window")).isEqualTo(json(period(48)));
    }

    @Test
    void marksGoodsAsForLaterOnlyIfTheyCannotBePickedUpNow() {
        String milk = FakeShop.size("milk", "纯牛奶", "", 2960).replace("'now'", "'later'");
        shop.sells(FakeShop.product("纯牛奶", "", milk));
        shop.store("'openNow': false");
        Page phone = open("/resident/shop/", DOOR);
        var tile = phone.locator("main li", new Page.LocatorOptions().setHasText("纯牛奶"));
        assertThat(tile).containsText("可预订");

        shop.store("'openNow': false, 'noDeliveryReason': 'no_courier'");
        phone.reload();

        assertThat(phone.locator(".promise")).containsText("暂无骑手在岗");
        assertThat(tile).isVisible();
        assertThat(tile).not().containsText("可预订");
    }

    @Test
    void tellsAnAgentWhatToOfferOutsideTheDeliveryHours() {
        platform.party = "agent:7";
        api.stub("POST /v1/quotes", "{'serviceable': false, 'reason': 'outside_delivery_hours'}");
        Page desk = open("/icon.svg", DOOR);
        desk.addInitScript("sessionStorage.setItem('by', 'agent');"
                + "sessionStorage.setItem('acting', '{\"id\":\"1\",\"name\":\"陈阿姨\"}')");
        desk.navigate(platform.uri() + "/resident/shop/");
        press(desk, "加入购物车：啤酒");
        press(desk, "去结算");

        assertThat(desk.locator(".aloud")).containsText("该时间不在配送时段内。您可以到店自提");
        assertThat(desk.locator(".no-carrier")).containsText("暂时无法预约配送");
    }

    @Test
    void saysInLargeTypeWhatIsMissingToTheMinimumOrder() {
        api.stub("GET /v1/delivery-fee", "{'fee': %s, 'minimumOrder': %s}".formatted(yuan(400), yuan(1000)));
        api.stub("GET /v1/payment-methods", "{'cash': true, 'cashAtDoor': true, 'cardAtDoor': false}");
        String tooLittle = """
                {'serviceable': false, 'reason': 'below_minimum_order', 'minimumOrder': %s, 'belowMinimumBy': %s}""".formatted(yuan(1000), yuan(400));
        platform.stubs.put(
                "POST /v1/quotes", request -> json("pickup".equals(request.get("fulfilment")) ? quote("") : tooLittle));
        Page phone = open("/resident/shop/", DOOR, "size=elder");
        press(phone, "加入购物车：啤酒");
        assertThat(phone.locator(".cart").getByText("还差 ¥4.00 起送")).isVisible();
        press(phone, "去结算");
        assertThat(phone.locator("h2")).hasText("送到哪里？");
        press(phone, "下一步");
        platform.waitFor("GET /v1/payment-methods");
        assertThat(phone.locator("button.choice")).hasText(new String[] {"货到付款收货时付现金"});
        phone.locator("button.choice").click();

        assertThat(phone.locator(".end")).containsText("¥10.00 起送，还差 ¥4.00。");
        assertThat(Browsers.obstacles(Browsers.scrolledToEnd(phone))).isEmpty();
        press(phone, "改为自提");
        press(phone, "提交订单 ¥10.00");

        assertThat(api.received("POST /v1/orders").path("fulfilment").asString())
                .isEqualTo("pickup");
    }

    @Test
    void offersOnlyTheWaysToPayAtTheDoorThatAreOn() {
        api.stub("GET /v1/payment-methods", "{'cash': true, 'cashAtDoor': false, 'cardAtDoor': true}");
        Page phone = open("/resident/shop/", DOOR);
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");
        assertThat(paymentRow(phone)).containsText("货到刷卡或扫码");

        api.stub("GET /v1/payment-methods", "{'cash': true, 'cashAtDoor': false, 'cardAtDoor': false}");
        phone.reload();

        assertThat(phone.locator(".end")).containsText("请改为自提");
        press(phone, "到店自提");
        assertThat(paymentRow(phone)).containsText("到店付款");
    }

    @Test
    void needsNoAddressForAPickup() {
        Page phone = open("/resident/shop/", "kept home={" + PLACE + "}");
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");
        press(phone, "改为自提");
        assertThat(phone.locator("main")).containsText("自提门店：晨篱便利");
        assertThat(paymentRow(phone)).containsText("到店付款");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "提交订单 ¥10.00");

        var placed = api.received("POST /v1/orders");
        assertThat(placed.path("fulfilment").asString()).isEqualTo("pickup");
        assertThat(placed.has("recipient")).isFalse();
    }

    @Test
    void aPickupCarriesTheBuyersOwnPhoneNumberAndNobodyElses() {
        String own = ",{" + PLACE + ",\"name\":\"李\",\"phone\":\"+8613900139000\"}]";
        Page phone = open("/resident/shop/", DOOR.replaceFirst("]$", own));
        press(phone, "加入购物车：啤酒");
        press(phone, "去结算");
        press(phone, "到店自提");
        assertThat(paymentRow(phone)).containsText("到店付款");
        press(phone, "提交订单 ¥10.00");

        assertThat(api.received("POST /v1/orders").at("/recipient/phone").asString())
                .isEqualTo("+8613900139000");
    }

    @Test
    void showsGoodsOnTheFirstScreenInTheLargestType() {
        Page phone = open("/resident/shop/", DOOR, "size=eldest");
        press(phone, "加入购物车：啤酒");
        phone.evaluate("scrollTo(0, 0)");

        var first = phone.locator(".ware").first();
        assertThat(first).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
        assertThat(first.boundingBox().y + first.boundingBox().height)
                .isLessThan(phone.locator(".cart").boundingBox().y);
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void homeListsLoansBookingsAndPickups() {
        api.offers("{'pickups': true}");
        api.stub("GET /v1/booking-services", "{'rooms': true, 'tools': true}");
        api.stub("GET /v1/resources/drill", "{'kind': 'items', 'name': '电钻'}");
        api.stub("GET /v1/resources/kitchen", "{'kind': 'room', 'name': '共享厨房'}");
        api.lists(
                "/v1/bookings",
                booking("kitchen", "confirmed", 30),
                booking("drill", "overdue", -3),
                booking("kitchen", "completed", -50));
        api.lists(
                "/v1/pickups",
                "{'pickupId': 'p', 'state': 'booked', 'lines': [{'name': '沙发'}], 'window': %s}".formatted(period(50)));
        Page phone = open("/resident/", DOOR);

        assertThat(phone.locator(".mine li b")).hasText(new String[] {"电钻", "共享厨房"});
        assertThat(phone.locator(".mine li").last()).containsText("还有 1 项");
        assertThat(phone.locator(".mine .urgent :is(small, .button)")).hasText(new String[] {"已逾期", "去归还"});
        assertThat(phone.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("查看全部 附近")))
                .hasAttribute("href", "/resident/nearby/");
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void theGoodsWaitForNoOtherRequestAndStayInPlace() {
        api.stub("GET /v1/booking-services", "{'rooms': true}");
        api.stub("GET /v1/resources/kitchen", "{'kind': 'room', 'name': '共享厨房'}");
        api.lists("/v1/bookings", booking("kitchen", "confirmed", 30));
        api.lists("/v1/campaigns", FakeCoupons.campaign("store", "s1"));
        for (String path : List.of("/resident/", "/resident/shop/")) {
            Page phone = open("/icon.svg", DOOR);
            List<Route> held = new ArrayList<>();
            var isHolding = new AtomicBoolean(true);
            phone.route("**/v1/**", route -> {
                if (isHolding.get() && !route.request().url().contains("sort=popular")) {
                    held.add(route);
                } else {
                    route.resume();
                }
            });
            phone.navigate(platform.uri() + path);
            var beer = phone.locator(".opener:text('啤酒')");
            assertThat(beer).isInViewport();
            double top = beer.boundingBox().y;
            assertThat(phone.locator("main")).not().containsText("暂无");

            isHolding.set(false);
            held.forEach(Route::resume);

            assertThat(phone.locator(".coupon-strip")).isVisible();
            assertThat(phone.locator(".mine, .storestrip")).containsText(Pattern.compile("共享厨房|晨篱便利"));
            assertThat(beer.boundingBox().y).as(path).isEqualTo(top);
        }
    }

    @Test
    void choosingAnAddressEndsAPickup() {
        Page phone = open("/resident/shop/", DOOR, "kept basket 1={\"lines\":[],\"fulfilment\":\"pickup\"}");
        assertThat(phone.locator(".promise")).containsText("到店自提");

        phone.locator(".promise").click();
        phone.locator("button.door").click();

        assertThat(phone.locator(".promise")).containsText("约 15 分钟送达");
    }

    @Test
    void homeSaysWhetherAnInterruptedOrderWasPlaced() {
        Page phone = open("/resident/shop/", DOOR);
        press(phone, "加入购物车：啤酒");
        phone.evaluate("localStorage['kept ordering 1'] = JSON.stringify({reference: 'r1', at: Date.now(), rest: []})");

        phone.navigate(platform.uri() + "/resident/");
        assertThat(phone.locator(".toast")).containsText("尚未收到您的订单");
        assertThat(phone.locator(".cart")).isVisible();
        screenshot(phone, "order-not-received");

        // The request arrives late.
        api.lists("/v1/orders", "{'orderId': 'o1', 'state': 'offered'}");
        phone.evaluate("location.reload()");
        phone.waitForURL("**/order/?id=o1");
        assertThat(phone.evaluate("JSON.parse(localStorage['kept basket 1']).lines.length"))
                .isEqualTo(0);
    }

    @Test
    void asksForAnAddressInLargeType() {
        platform.login = FakePlatform.Login.OUT;
        shop.store("'openNow': false, 'noDeliveryReason': 'no_courier'");
        Page phone = open("/resident/shop/?store=s1", "size=elder");

        assertThat(phone.locator(".ware").first()).isVisible();
        assertThat(phone.locator(".promise").getByText("选择收货地址")).isVisible();
        screenshot(phone, "no-address-large-type");
    }

    @Test
    void onlyIceCreamIsDrawnAsAnIceLolly() {
        shop.sells(
                product("冻牛腩", "", size("beef", "冻牛腩", "", 3900)).replace("乳品烘焙", "冻品类"),
                product("小布丁", "", size("lolly", "小布丁", "", 200)).replace("乳品烘焙", "雪糕"));
        Page phone = open("/resident/shop/", DOOR);

        assertThat(phone.locator(".ware:has([href$='#meat']) .opener")).hasText("冻牛腩");
        assertThat(phone.locator(".ware:has([href$='#ice']) .opener")).hasText("小布丁");
        screenshot(phone, "frozen-goods");
    }

    private Page open(String path, String... settings) {
        return browsers.open(platform.uri() + path, 390, "zh-CN", settings);
    }

    private Instant in(int hours) {
        return now.plus(Duration.ofHours(hours));
    }

    private String period(int hours) {
        return "{'start': '%s', 'end': '%s'}".formatted(in(hours), in(hours + 1));
    }

    private String booking(String resource, String state, int hours) {
        return "{'bookingId': 'b%d', 'state': '%s', 'start': '%s', 'end': '%s', 'lines': [{'resourceId': '%s'}]}"
                .formatted(hours, state, in(hours), in(hours + 1), resource);
    }

    private String quote(String more) {
        return """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': 's1', 'storeName': '晨篱便利', 'goodsTotal': %s,
                 'deliveryFee': %s, 'total': %s, 'promiseAt': '%s', 'expiresAt': '%4$s'%5$s}""".formatted(yuan(600), yuan(400), yuan(1000), in(1), more);
    }
}
