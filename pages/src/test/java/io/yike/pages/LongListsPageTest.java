package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeLists.behind;
import static io.yike.pages.FakeLists.by;
import static io.yike.pages.FakeLists.serve;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// Each test puts the wanted record behind more others than one page, or one screen, holds.
class LongListsPageTest extends PageTest {

    private static final String DOOR = """
            kept doors 1=[{"address":"3 Osmanthus Lane","point":{"lat":31.23,"lng":121.47},"name":"Wang","phone":"+8613800138000"}]""";
    private static final String SEARCH = "Search this list";

    private FakeRecycling api;

    @BeforeEach
    void playTheServices() {
        api = FakeFacility.open(platform);
    }

    @Test
    void aGroupBuyDoesNotPushAnOrderOffTheBoard() {
        String id = platform.store.offer(Duration.ofMinutes(5));
        String packing = JsonMapper.shared().writeValueAsString(platform.store.respondToOffer(id, "accept", Map.of()));
        List<String> offers = behind(
                200,
                at -> packing.replace("\"accepted\"", "\"declined\"").replace("0199b3a0", "0199b" + (100 + at)),
                packing);
        String path = "/v1/stores/" + FakeStore.ID + "/offers";
        serve(platform, path, offers, by("state"));
        var list = Objects.requireNonNull(platform.handlers.get("GET " + path));
        platform.handlers.put("GET " + path, request -> {
            LockSupport.parkNanos(request.query().contains("waitSeconds") ? 1_000_000_000 : 0);
            return list.apply(request);
        });

        Page page = browsers.open(platform.uri() + "/store/", 1024, "zh-CN");

        assertThat(page.locator("main")).containsText("鸡蛋 10 枚");
    }

    @Test
    void aCardScanReadsTheProgrammesItemsTogether() {
        String goods = behind(49, at -> "{'sku': 'other" + at + "'}", "{'sku': 'oolong'}")
                .toString();
        api.stub("POST /v1/card-lookups", "{'programmeId': 'p1', 'memberName': 'Wang', 'goods': " + goods + "}");
        Page page = browsers.open(platform.uri() + "/store/#/counter", 390, "zh-CN");
        assertThat(page.getByText("请扫描商品")).isVisible();

        page.evaluate(ScannerTest.SCAN, "4820193755610284");

        assertThat(page.locator("main")).containsText("乌龙茶");
        assertThat(platform.requests)
                .filteredOn(request -> request.contains("other0"))
                .hasSize(1);
        assertThat(platform.requests).noneMatch(request -> request.contains("/items/"));
    }

    @Test
    void aWeeklyBookingHasTheCodeOfItsNextDate() {
        platform.party = "resident:ana";
        List<String> dates = IntStream.range(0, 52)
                .mapToObj(week -> FakeFacility.booking(
                                "kitchen",
                                "confirmed",
                                168 * (51 - week) + 11,
                                168 * (51 - week) + 13,
                                "'seriesId': 'w',")
                        .replace("kitchen-b", "b" + week)
                        .replace("7B5M", week == 51 ? "NEXT" : "7B5M"))
                .toList();
        serve(platform, "/v1/bookings", dates);

        Page phone = open("/resident/codes/", 390);

        assertThat(phone.locator(".digits").first()).hasText("NEXT");
        assertThat(platform.requests.stream()
                        .filter(request -> request.endsWith("/access-code"))
                        .distinct())
                .hasSize(2);
    }

    @Test
    void homeShowsAnOpenOrderBehindTwentyEndedOnes() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("Rice", "Rice", size("rice", "Rice", "", 3000)));
        String order =
                "{'orderId': '%s', 'state': '%s', 'fulfilment': 'pickup', 'lines': [{'sku': 'x', 'name': '%s'}]}";
        serve(
                platform,
                "/v1/orders",
                behind(
                        20,
                        at -> order.formatted("o" + at, "cancelled", "Tea"),
                        order.formatted("old", "ready", "Cake")),
                (request, item) -> !request.query().contains("state=ready") || item.contains("ready"));

        assertThat(open("/resident/", 390).locator("a[href*='id=old']")).isVisible();
    }

    @Test
    void aMedicineBoxBehindEightHallsIsListed() {
        platform.party = "resident:1";
        String hall = "{'facilityId': '%s', 'name': '%s', 'location': {'lat': %s, 'lng': 121.47}}";
        serve(
                platform,
                "/v1/facilities",
                behind(
                        8,
                        at -> hall.formatted("h" + at, "Hall", 31.23),
                        hall.formatted("box", "The medicine box", 31.235)),
                by("has"));
        api.lists("/v1/facilities/box/medicines", "{'medicineId': 'm1', 'name': 'Plasters', 'retired': false}");

        Page phone = open("/resident/borrow/?lat=31.23&lng=121.47#/medicine", 390);

        assertThat(phone.locator("main")).containsText("Plasters");
    }

    @Test
    void homeShowsTheNearestGroupBuyFirstAndOffersTheRest() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("Rice", "Rice", size("rice", "Rice", "", 3000)));
        String round =
                "{'roundId': '%s', 'title': '%s', 'fewestOrders': 5, 'skus': ['rice'], 'state': 'open', 'closesAt': '"
                        + Instant.now().plusSeconds(9000) + "', 'point': {'lat': %s, 'lng': 121.47}}";
        serve(
                platform,
                "/v1/rounds",
                behind(
                        10,
                        at -> round.formatted("r" + at, "Further", 31.24),
                        round.formatted("own", "Our gate", 31.23)));

        Page phone = open("/resident/", 390);

        assertThat(phone.locator("a.round").first()).containsText("Our gate");
        assertThat(phone.locator("a.round")).hasCount(10);
        press(phone, "More group buys");
        assertThat(phone.locator("a.round")).hasCount(11);
    }

    @Test
    void aCouponOfTheFiftyFirstStoreIsOfferedBehindFiftyNewerCampaigns() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("Rice", "Rice", size("rice", "Rice", "", 3000)));
        String seller = "{'storeId': '%s', 'name': 'Store', 'openNow': true, 'point': {'lat': 31.23, 'lng': 121.47}}";
        serve(platform, "/v1/sellers", behind(50, at -> seller.formatted("s" + at), seller.formatted("last")));
        serve(
                platform,
                "/v1/campaigns",
                behind(
                        50,
                        at -> FakeCoupons.campaign("store", "far").replace("'c1'", "'f" + at + "'"),
                        FakeCoupons.campaign("store", "last")),
                (request, _) -> !request.query().contains("festivals"));

        Page phone = open("/resident/shop/", 390);

        assertThat(phone.getByLabel("Take: ¥10.00 off ¥50.00")).isVisible();
    }

    @Test
    void aMemberChoosesTheLastOfManyCanteens() {
        platform.party = "resident:1";
        new FakeShop(platform).sells(product("Lunch", "Lunch", size("lunch", "Lunch", "", 1200)));
        serve(platform, "/v1/stores", stores(20));
        api.stub(
                "GET /v1/sellers/last",
                "{'storeId': 'last', 'name': 'Zuozhong', 'point': {'lat': 31.3, 'lng': 121.47}}");
        api.lists("/v1/allowances", """
                {'programmeId': 'p1', 'name': 'Meals', 'storeIds': %s, 'period': 'day', 'periodStart': '2020-11-23',
                 'subsidy': %s, 'subsidyLeft': %2$s, 'goods': [{'sku': 'lunch'}]}""".formatted(storeIds(20), yuan(700)));
        Page phone = open("/resident/shop/#/programmes", 390);

        choose(phone, "zuoz", "Zuozhong");

        assertThat(phone.locator("main select")).hasValue("last");
        platform.waitFor("GET /v1/sellers/last");
    }

    @Test
    void aKeeperFindsTheLastMember() {
        platform.party = "facility:f";
        String member = "{'residentId': '%s', 'name': '%s', 'groups': ['club']}";
        serve(
                platform,
                "/v1/facilities/f/members",
                behind(200, at -> member.formatted("m" + at, "Member " + at), member.formatted("zoe", "Zoe")),
                by("q"));
        Page page = open("/keeper/#/week", 390);

        press(page, "Book for a resident");
        choose(page, "Zoe", "Zoe");

        assertThat(page.locator("dialog [name=residentId]")).hasValue("zoe");
    }

    @Test
    void anOperatorFindsAnOldWeighInAndANewWish() {
        platform.party = "operator:1";
        api.lists("/v1/collection-day/points", """
                {'pointId': 'gate', 'name': 'North gate', 'place': {'lat': 31.23, 'lng': 121.47}, 'materialCodes': []}""");
        String weighIn = "{'weighInId': '%s', 'pointId': '%s', 'material': 'paper', 'weightGrams': %s}";
        serve(
                platform,
                "/v1/weigh-ins",
                behind(
                        1000,
                        at -> weighIn.formatted("w" + at, "other", 1000),
                        weighIn.formatted("old", "gate", 25_000)),
                by("pointId"));
        Page page = open("/city/?view=recycling&section=weighins", 1280);
        page.locator("main .tools select").selectOption("gate");
        assertThat(page.locator("main tbody tr")).hasCount(1);
        assertThat(page.locator("main tbody")).containsText("25 kg");
        screenshot(page, "long-weigh-ins");

        String wish =
                "{'wishId': '%s', 'category': 'repair', 'text': '%s', 'votes': %s, 'state': 'open', 'madeAt': '%s'}";
        serve(
                platform,
                "/v1/wishes",
                behind(
                        200,
                        at -> wish.formatted("w" + at, "Popular", 9, "2026-01-01T00:00:00Z"),
                        wish.formatted("new", "A cobbler", 1, Instant.now())));
        page.navigate(platform.uri() + "/city/?view=plans&show=requests");
        page.locator("thead").getByText("Date").click();
        assertThat(page.locator("main tbody tr").first()).containsText("A cobbler");
    }

    @Test
    void aProgrammeTakesAChainAtOnceAndItemsOfItsLastStore() {
        platform.party = "operator:1";
        serve(platform, "/v1/stores", stores(20));
        api.lists("/v1/organisations", "{'id': 'chain', 'kind': 'chain', 'name': 'Daybreak'}");
        api.lists("/v1/stores/last/items", "{'sku': 'soup', 'name': 'Soup', 'price': " + yuan(600) + "}");
        Page page = open("/city/?view=programmes", 390);
        page.getByText("New programme").click();

        choose(page, "daybr", "All stores of Daybreak");
        assertThat(page.getByText("Remove")).hasCount(21);
        page.getByLabel("Items of").selectOption("last");

        assertThat(page.getByText("Soup")).isVisible();
    }

    @Test
    void anOfficeSearchesItsMembersPrintsTheNewCardsAndChoosesARoundsItems() {
        platform.party = "operator:1";
        api.lists("/v1/stores", "{'id': 's1', 'name': 'Canteen'}");
        api.lists("/v1/stores/s1/items");
        api.stub("POST /v1/rounds", "{'roundId': 'r1'}");
        api.lists("/v1/programmes", """
                {'programmeId': 'p1', 'name': 'Rations', 'storeIds': ['s1'], 'period': 'day', 'goods': %s}""".formatted(
                        behind(40, at -> "{'sku': 'g" + at + "'}", "{'sku': 'salt', 'name': 'Salt'}")));
        String member = "{'residentId': '%s', 'name': '%s', 'card': '4820193755610284', 'addedAt': '%s'}";
        serve(
                platform,
                "/v1/programmes/p1/members",
                behind(
                        300,
                        at -> member.formatted(
                                "m" + at, "Member", at < 2 ? "2026-02-02T08:00:00Z" : "2026-01-01T08:00:00Z"),
                        member.formatted("first", "Zoe", "2026-01-01T08:00:00Z")),
                by("q", "addedFrom"));
        Page page = open("/city/?view=programmes&id=p1", 390);

        page.getByText("Print cards").click();
        assertThat(page.locator(".member-card")).hasCount(2);
        screenshot(page, "long-cards");
        page.goBack();
        page.getByLabel("Name, number or household").fill("Zoe");
        assertThat(page.locator("main ul a")).hasText(new String[] {"Zoe"});
        assertThat(platform.requests).noneMatch(request -> request.contains("cursor"));

        page.getByText("Rounds", new Page.GetByTextOptions().setExact(true)).click();
        press(page, "Open a round");
        page.getByLabel("Salt").check();
        page.locator("dialog button.big").click();
        assertThat(page.locator("dialog .wrong")).containsText("1 to 40");
        page.locator("dialog [name=good0]").uncheck();
        page.locator("dialog button.big").click();
        assertThat(api.received("POST /v1/rounds").at("/skus/39").asString()).isEqualTo("salt");
    }

    @Test
    void paydayHasAFileForTheBankAndASearch() throws IOException {
        platform.party = "operator:1";
        serve(platform, "/v1/stores", stores(200));
        String account = "{'party': 'store:%s', 'settlesWith': 'city', 'balance': %s, 'payable': %2$s}";
        serve(
                platform,
                "/v1/accounts",
                behind(200, at -> account.formatted("s" + at, yuan(100)), account.formatted("last", yuan(12_345))));
        Page page = open("/city/?view=accounts", 1280);
        assertThat(page.locator("main")).containsText("201 accounts");

        List<String> lines = Files.readAllLines(
                page.waitForDownload(() -> press(page, "Payouts due")).path());
        assertThat(lines).hasSize(202).last().isEqualTo("Zuozhong,store:last,Orders,123.45,CNY");
        screenshot(page, "long-payday");

        press(page, "Record a transfer");
        page.getByLabel(SEARCH).fill("zuoz");
        page.getByLabel(SEARCH).press("Enter");
        press(page, "Continue");
        assertThat(page.locator("dialog [name=amount]")).hasValue("123.45");
    }

    private static List<String> stores(int before) {
        String store = "{'id': '%s', 'name': '%s', 'chainId': 'chain'}";
        return behind(before, at -> store.formatted("s" + at, "Store " + at), store.formatted("last", "Zuozhong"));
    }

    private static List<String> storeIds(int before) {
        return behind(before, at -> "'s" + at + "'", "'last'");
    }

    private static void choose(Page page, String typed, String option) {
        page.getByLabel(SEARCH).first().fill(typed);
        page.locator("yike-choice-search button").waitFor();
        screenshot(page, "long-choice-" + typed);
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, option);
    }

    private Page open(String path, int width) {
        return browsers.open(platform.uri() + path, width, "en-GB", DOOR);
    }
}
