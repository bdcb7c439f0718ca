package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeRecycling.json;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Group buying, for a visitor, a resident and the store.
class RoundPageTest extends PageTest {

    private static final String TITLE = "<b>砂糖橘</b>";

    private final Instant closes = Instant.now().plus(Duration.ofHours(30)).truncatedTo(ChronoUnit.HOURS);
    private FakeRecycling api;

    @BeforeEach
    void seventeenOfTwentyHaveJoined() {
        api = new FakeRecycling(platform);
        new FakeShop(platform).sells(product("砂糖橘", "Mandarins", size("toast", "砂糖橘 2.5 kg", "2.5 kg", 2290)));
        round("'state': 'open'");
    }

    @Test
    void aVisitorJoinsFromTheCardWithoutAnAddressAndKeepsTheShopsCart() {
        platform.party = "resident:1";
        platform.login = FakePlatform.Login.OUT;
        api.lists("/v1/orders");
        api.stub("POST /v1/quotes", """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': 's1', 'storeName': '晨篱便利', 'goodsTotal': %s,
                 'total': %1$s, 'promiseAt': '%s', 'expiresAt': '%2$s'}""".formatted(yuan(2290), closes));
        api.stub("POST /v1/orders", "{'orderId': 'o1', 'state': 'placed'}");
        order("'state': 'placed'");
        Page phone = browsers.open(
                platform.uri() + "/resident/", 390, "zh-CN", "guest home={\"point\":{\"lat\":31.23,\"lng\":121.47}}");
        assertThat(phone.locator(".round")).containsText(TITLE);
        assertThat(phone.locator(".round")).containsText("¥22.90");
        assertThat(phone.locator(".round .progress")).containsText("还差 3 单成团17 / 20");
        press(phone, "加入购物车：砂糖橘 2.5 kg");
        assertThat(Browsers.obstacles(phone)).isEmpty();

        phone.locator(".round").click();
        assertThat(phone.locator("h1")).containsText("邻里团购");
        press(phone, "加入购物车：砂糖橘 2.5 kg");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        assertThat(platform.requests).noneMatch(request -> request.contains("/session/start"));
        platform.login = FakePlatform.Login.LOST;
        phone.locator("button.big").click();
        assertThat(phone.locator("h1")).hasText("确认订单");
        assertThat(phone.locator("main")).containsText("南门自提");
        assertThat(phone.locator("button.big")).containsText("¥22.90");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator("button.big").click();

        JsonNode order = api.received("POST /v1/orders");
        assertThat(order.path("roundId").asString()).isEqualTo("r1");
        assertThat(order.path("fulfilment").asString()).isEqualTo("pickup");
        assertThat(order.at("/destination/point/lat").asDouble()).isEqualTo(31.24);
        assertThat(phone.locator("main")).containsText("已参团，等待截单");
        assertThat(phone.locator("main .card").first()).containsText("南门");
        assertThat(String.valueOf(phone.evaluate("localStorage.getItem('guest basket ')")))
                .contains("toast");

        round("'state': 'cancelled', 'reason': 'round_too_small'");
        order("'state': 'cancelled', 'reason': 'round_too_small', 'fault': 'nobody'");
        phone.reload();
        assertThat(phone.locator("main")).containsText("参团人数不足，本次团购未成团。您无需付款");
        assertThat(phone.locator(".round .progress")).containsText("人数不足，未成团17 / 20");
    }

    @Test
    void theStorePrintsTheSheetMarksAllReadyAndRepeatsTheRound() {
        round("'state': 'going_ahead'");
        platform.store
                .respondToOffer(platform.store.offer(A_MINUTE), "accept", Map.of())
                .put("roundId", "r1");
        String line = "{'sku': 'toast', 'name': '砂糖橘 2.5 kg', 'quantity': 2}";
        api.stub("GET /v1/rounds/r1/sheet", """
                {'totals': [%s], 'bags': [
                  {'number': 7, 'state': 'accepted', 'fulfilment': 'pickup', 'lines': [%1$s], 'due': %s}]}""".formatted(line, yuan(4580)));
        String ready = "POST /v1/stores/" + FakeStore.ID + "/rounds/r1/ready";
        api.stub(ready, "{'marked': 1}");
        api.stub("POST /v1/rounds", "{'roundId': 'r1'}");
        Page page = openStoreApp();
        assertThat(page.locator("#column-accepted")).hasText("备货中 · 0");
        page.getByLabel("逐单显示").check();
        assertThat(page.locator("#column-accepted")).hasText("备货中 · 1");

        page.getByText("团购订单 1 单").click();
        assertThat(page.locator(".bags tbody tr")).containsText("收款 ¥45.80");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(page.locator(".bar")).isHidden();
        assertThat(page.locator(".totals")).isVisible();
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        press(page, "全部备好");
        page.locator("dialog button.big").click();
        platform.waitFor(ready);

        press(page, "再开一团");
        page.getByRole(AriaRole.SEARCHBOX).fill("鸡蛋");
        press(page, "加入鸡蛋 10 枚");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.locator("form button.big").click();

        Instant next = closes.plus(Duration.ofDays(1));
        JsonNode again = api.received("POST /v1/rounds");
        assertThat(again.path("title").asString()).isEqualTo(TITLE);
        assertThat(again.path("ordersPerResident").asInt()).isOne();
        assertThat(again.path("skus")).isEqualTo(json("['toast', 'eggs-10']"));
        assertThat(Instant.parse(again.path("closesAt").asString())).isEqualTo(next);
        assertThat(Instant.parse(again.at("/window/end").asString())).isEqualTo(next.plus(Duration.ofHours(15)));
    }

    @Test
    void theStorePostponesTheHandoverAndKeepsTheClose() {
        api.stub("GET /v1/rounds/r1/sheet", "{'totals': [], 'bags': []}");
        api.stub("PUT /v1/rounds/r1", "{'roundId': 'r1'}");
        Page page = openStoreApp();
        page.evaluate("location.hash = '#/rounds/r1'");

        press(page, "延期");
        var day = page.getByLabel("取货日期");
        day.fill(LocalDate.parse(day.inputValue()).plusDays(1).toString());
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.locator("dialog button.big").click();

        JsonNode postponed = api.received("PUT /v1/rounds/r1");
        assertThat(Instant.parse(postponed.at("/window/start").asString()))
                .isEqualTo(closes.plus(Duration.ofHours(37)));
        assertThat(Instant.parse(postponed.at("/window/end").asString())).isEqualTo(closes.plus(Duration.ofHours(39)));
        assertThat(postponed.has("closesAt")).isFalse();
    }

    @Test
    void offersNoSecondCartToAResidentWhoHasJoined() {
        platform.party = "resident:1";
        round("'state': 'open', 'ordersPerResident': 1");
        api.lists("/v1/orders", "{'orderId': 'o1', 'roundId': 'r1', 'state': 'placed', 'lines': []}");

        Page phone = browsers.open(platform.uri() + "/resident/round/?id=r1", 390, "en-GB");

        assertThat(phone.locator("main")).containsText("You have joined this group buy");
        assertThat(phone.locator(".stepper, button.big")).hasCount(0);
    }

    @Test
    void appliesAMembersSubsidy() {
        platform.party = "resident:1";
        api.lists("/v1/orders");
        api.lists("/v1/allowances", """
                {'programmeId': 'p1', 'name': 'Fruit for seniors', 'storeIds': ['s1'], 'goods': [{'sku': 'toast'}],
                 'subsidy': %s, 'subsidyLeft': %1$s, 'periodStart': '2020-01-01'}""".formatted(yuan(500)));
        api.stub("POST /v1/quotes", """
                {'quoteId': 'q1', 'serviceable': true, 'storeId': 's1', 'goodsTotal': %s, 'total': %1$s,
                 'subsidy': %s, 'promiseAt': '%s', 'expiresAt': '%3$s'}""".formatted(yuan(1790), yuan(500), closes));
        Page phone = browsers.open(platform.uri() + "/resident/round/?id=r1", 390, "en-GB");

        phone.locator(".stepper .go").click();
        phone.locator("button.big").click();

        assertThat(phone.locator("main")).containsText("Fruit for seniors");
        JsonNode question = api.received("POST /v1/quotes");
        assertThat(question.path("programmeId").asString()).isEqualTo("p1");
        assertThat(question.path("roundId").asString()).isEqualTo("r1");
    }

    private void round(String state) {
        String round = """
                {'roundId': 'r1', 'storeId': 's1', 'storeName': '晨篱便利', 'title': '%s', 'skus': ['toast'], %s,
                 'closesAt': '%s', 'window': %s, 'fewestOrders': 20, 'mostOrders': 60, 'orders': 17, 'placesLeft': 43,
                 'place': '南门', 'point': {'lat': 31.24, 'lng': 121.47}}""".formatted(TITLE, state, closes, window());
        api.stub("GET /v1/rounds/r1", round);
        api.lists("/v1/rounds", round);
    }

    private void order(String state) {
        api.stub("GET /v1/orders/o1", """
                {'orderId': 'o1', 'roundId': 'r1', 'onlyStoreId': 's1', 'fulfilment': 'pickup', %s, 'window': %s,
                 'pickupPlace': {'name': '南门'}, 'placedAt': '%s', 'deliveryFee': %s, 'total': %s,
                 'lines': [{'line': 1, 'sku': 'toast', 'name': '砂糖橘', 'quantity': 1, 'unitPrice': %5$s}]}""".formatted(state, window(), Instant.now(), yuan(0), yuan(2290)));
    }

    private String window() {
        return "{'start': '%s', 'end': '%s'}"
                .formatted(closes.plus(Duration.ofHours(13)), closes.plus(Duration.ofHours(15)));
    }
}
