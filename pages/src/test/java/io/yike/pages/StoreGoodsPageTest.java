package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeStore.money;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Weighed goods, barcodes and missing goods on the store's page.
class StoreGoodsPageTest extends PageTest {

    private static final String STORE = "/v1/stores/" + FakeStore.ID;
    private static final String LABEL = "2110001004803";

    private final BlockingQueue<Map<String, Object>> sent = new LinkedBlockingQueue<>();
    private Map<String, Object> pork = Map.of();

    @BeforeEach
    void stockPork() {
        pork = platform.store.setItem("10001", item -> {
            item.putAll(Map.of("name", "猪五花", "price", money(2980), "unit", "weight", "reserved", 0));
            return 12_500;
        });
    }

    @Test
    void aBagIsWeighedBeforeItIsReady() throws InterruptedException {
        String id = platform.store.offer(A_MINUTE);
        Map<String, Object> offer = platform.store.find(id);
        offer.put("lines", List.of(orderedPork()));
        Page page = store("");
        assertThat(page.locator(".ring .items")).containsText("500 g");
        press(page, "接单");
        assertThat(page.getByText("备货中 · 1")).isVisible();
        capture("POST /v1/offers/" + id + "/accept", () -> {
            offer.put("acceptedLines", List.of(porkLine(480, 1430, "weighed", true)));
            return offer;
        });

        press(page, "备货完成");
        page.getByLabel("实际重量（克）").fill("480");
        checkAppearance(page, "weigh");
        press(page, "保存");

        assertThat(next()).containsEntry("lines", List.of(Map.of("line", 1, "quantity", 1, "weightGrams", 480)));
        assertThat(page.locator(".now .items")).containsText("480 g");
        checkAppearance(page, "weighed");
        platform.stubs.put("GET " + STORE + "/items", _ -> labelled());
        page.evaluate("yikeModules.load('/store/orders.js').then(orders => orders.scanned('" + LABEL + "'))");
        assertThat(page.getByText("备货中的订单没有该商品")).isVisible();
        press(page, "备货完成");
        assertThat(page.getByText("待取货 · 1")).isVisible();
    }

    @Test
    void aScaleLabelWeighsALine() throws InterruptedException {
        String id = platform.store.offer(A_MINUTE);
        platform.store.find(id).put("lines", List.of(orderedPork()));
        Page page = store("");
        press(page, "接单");
        assertThat(page.getByText("备货中 · 1")).isVisible();
        capture("POST /v1/offers/" + id + "/accept", () -> platform.store.find(id));
        platform.stubs.put("GET " + STORE + "/items", _ -> labelled());

        page.evaluate("yikeModules.load('/store/orders.js').then(orders => orders.scanned('" + LABEL + "'))");

        assertThat(next()).containsEntry("lines", List.of(Map.of("line", 1, "quantity", 1, "weightGrams", 480)));
    }

    @Test
    void aDeclineNamesTheSoldOutLines() throws InterruptedException {
        String id = platform.store.offer(A_MINUTE);
        capture("POST /v1/offers/" + id + "/decline", () -> platform.store.respondToOffer(id, "decline", Map.of()));
        Page page = store("");

        press(page, "拒单");
        press(page, "商品售罄");
        page.getByLabel("鸡蛋 10 枚").check();
        checkAppearance(page, "sold-out");
        press(page, "确认拒单");

        assertThat(next()).containsEntry("reason", "item_sold_out").containsEntry("lines", List.of(2));
    }

    @Test
    void aCountAsksOnlyForTheQuantity() {
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").nth(1)).isInViewport();
        screenshot(page, "stock-phone");

        page.locator(".stock tbody")
                .getByText("盘点", new Locator.GetByTextOptions().setExact(true))
                .first()
                .click();
        assertThat(page.locator("dialog input")).hasCount(1);
        page.locator("dialog input").fill("37");
        checkAppearance(page, "count");
        press(page, "保存");

        assertThat(page.locator(".stock tbody tr").first()).containsText("37");
    }

    @Test
    void aBagIsRestockedInABrowserThatNeverSawItsOrder() throws InterruptedException {
        String order = returnAChargedBag();
        capture("POST " + order + "/resale", Map::of);
        Page page = store("");
        assertThat(page.getByText("猪五花")).isVisible();
        checkAppearance(page, "returned-bag");

        press(page, "加回库存");
        checkAppearance(page, "restock");
        page.locator("dialog .go").click();

        assertThat(next()).isEqualTo(Map.of("lines", List.of(Map.of("line", 1, "sku", "10001"))));
        assertThat(next()).isEqualTo(Map.of("lines", List.of(1)));
        assertThat(page.getByText("加回库存")).hasCount(0);
    }

    @Test
    void aRestockWhoseRefundFailsSaysToRefundLater() {
        platform.stubs.put("GET " + returnAChargedBag() + "/money", _ -> Reply.problem(503, "unavailable"));
        Page page = store("");

        press(page, "加回库存");
        page.locator("dialog .go").click();

        assertThat(page.locator(".toast")).containsText("商品已恢复库存，请稍后在“经营”中办理退款");
        assertThat(page.getByText("加回库存")).hasCount(0);
    }

    @Test
    void aMissingItemIsCountedAndPricedPer500Grams() throws InterruptedException {
        pork.putAll(Map.of("missingSince", "2026-11-23T06:05:00Z", "available", 0));
        capture("POST " + STORE + "/items/10001/updates", () -> pork);
        capture("POST " + STORE + "/items/10001/counts", () -> pork);
        Page page = store("#/stock");
        assertThat(page.getByText("14:05 报了缺货")).isVisible();
        assertThat(page.getByText("¥14.90/斤")).isVisible();
        checkAppearance(page, "missing");

        page.locator("tr", new Page.LocatorOptions().setHasText("猪五花"))
                .locator("button.named")
                .click();
        assertThat(page.getByLabel("店里有多少（千克）")).hasValue("12.5");
        page.locator("[name=price]").fill("15.90");
        page.getByLabel("再加一个条码").fill("036000291452");
        checkAppearance(page, "weighed-item");
        press(page, "保存");

        assertThat(next()).containsEntry("price", money(3180)).containsEntry("barcodes", List.of("036000291452"));
        assertThat(next()).containsEntry("quantity", 12_500);
    }

    @Test
    void aWeighedItemIsCountedInKilograms() throws InterruptedException {
        pork.putAll(Map.of("missingSince", "2026-11-23T06:05:00Z", "available", 0));
        capture("POST " + STORE + "/items/10001/counts", () -> pork);
        Page page = store("#/stock");

        page.locator("tr", new Page.LocatorOptions().setHasText("猪五花"))
                .locator("button.go")
                .click();
        page.getByLabel("店里有多少（千克）").fill("8.25");
        press(page, "保存");

        assertThat(next()).containsEntry("quantity", 8_250);
    }

    @Test
    void theLayoutsOfScaleLabelsCanBeChanged() throws InterruptedException {
        platform.stubs.put("GET " + STORE + "/scale-labels", _ -> Map.of("layouts", List.of("2XIIIIIWWWWWC")));
        capture("PUT " + STORE + "/scale-labels", Map::of);
        Page page = store("#/stock");

        page.getByLabel("添加或导入").click();
        press(page, "条码秤标签");
        page.locator("[name=layouts]").fill("21iiiiiwwwwwc，23IIIIIPPPPPC");
        checkAppearance(page, "scale-labels");
        press(page, "保存");

        assertThat(next()).containsEntry("layouts", List.of("21IIIIIWWWWWC", "23IIIIIPPPPPC"));
    }

    @Test
    void aCounterOrderIsQuotedByWeight() throws InterruptedException {
        capture("POST /v1/quotes", () -> Map.of("serviceable", true, "goodsTotal", money(1430)));
        Page page = store("#/counter");
        page.getByText("到店自提").click();
        page.getByLabel("搜索商品").fill("猪五花");
        page.locator("button.named").click();

        page.getByLabel("猪五花的克数").fill("480");

        assertThat(next())
                .containsEntry(
                        "lines",
                        List.of(Map.of(
                                "sku",
                                "10001",
                                "quantity",
                                1,
                                "weightGrams",
                                480,
                                "name",
                                "猪五花",
                                "unitPrice",
                                money(1430))));
        checkAppearance(page, "counter-weight");
    }

    @Test
    void enterAtTheTillTakesNeitherOneOfSeveralSizesNorAGuess() {
        Map<String, Object> can = cola("cola-330", "330 ml");
        Map<String, Object> bottle = cola("cola-2", "2 L");
        Page page = store("#/counter");
        var search = page.getByLabel("搜索商品");
        search.fill("猪五花");
        assertThat(page.locator("button.named")).hasCount(1);

        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of(can, bottle)));
        search.fill("kele");
        search.press("Enter");
        assertThat(page.getByText("请从列表中选择商品和规格")).isVisible();
        assertThat(page.locator("button.named")).containsText(new String[] {"可乐 330 ml", "可乐 2 L"});

        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of(can), "approximate", true));
        search.fill("可了");
        search.press("Enter");
        assertThat(page.locator("button.named")).containsText(new String[] {"可乐 330 ml"});
        assertThat(search).hasValue("可了");

        platform.stubs.put("GET " + STORE + "/items", _ -> Map.of("items", List.of(bottle)));
        search.fill("kele 2l");
        search.press("Enter");
        assertThat(search).hasValue("");
        assertThat(page.locator("main li")).hasText(new Pattern[] {Pattern.compile(".*可乐 2 L.*", Pattern.DOTALL)});
    }

    @Test
    void anItemGetsItsSizeSecondNameAndIllustration() throws InterruptedException {
        capture("POST " + STORE + "/items/10001/updates", () -> pork);
        Page page = store("#/stock");
        page.getByText("猪五花").click();

        page.locator("[name=size]").fill("切片");
        page.getByText("更多商品信息").click();
        page.getByLabel("英文名或其他译名").fill("Pork belly");
        page.locator("[name=taxRate]").fill("９％");
        page.locator("[name=shape]").selectOption("meat");
        page.locator("[name=colour]").selectOption("rose");
        checkAppearance(page, "presentation");
        press(page, "保存");

        assertThat(next())
                .containsEntry("size", "切片")
                .containsEntry("secondName", "Pork belly")
                .containsEntry("picture", "goods/meat/rose")
                .containsEntry("taxRate", "9")
                .doesNotContainKeys("keywords", "details");
    }

    @Test
    void categoriesGetTaxRates() throws InterruptedException {
        platform.stubs.put(
                "GET " + STORE + "/tax-rates",
                _ -> Map.of("categories", List.of(), "itemCategories", List.of("饮料 > 果汁")));
        capture("PUT " + STORE + "/tax-rates", Map::of);
        Page page = store("#/store");

        press(page, "按分类设置税率");
        page.getByLabel("饮料 (%)").fill("130");
        page.getByLabel("饮料 (%)").press("Enter");
        assertThat(page.locator("dialog .wrong")).containsText("不是有效的税率");
        page.getByLabel("饮料 (%)").fill("8,875");
        page.getByLabel("饮料 (%)").press("Enter");

        assertThat(stated(next()))
                .isEqualTo(Map.of("categories", List.of(Map.of("category", "饮料", "taxRate", "8.875"))));
    }

    @Test
    void aUsStoreCountsPricesAndWeighsInPounds() throws InterruptedException {
        platform.city.set(FakeCity.BALTIMORE);
        pork.putAll(Map.of("name", "Turkey", "price", dollars(2423), "onHand", 3810, "available", 3810));
        capture("POST " + STORE + "/items/10001/updates", () -> pork);
        capture("POST " + STORE + "/items/10001/counts", () -> pork);
        Page page = store("#/stock");
        assertThat(page.getByText("$10.99/lb")).isVisible();

        page.getByText("Turkey").click();
        assertThat(page.getByLabel("Pounds in the store")).hasValue("8.4");
        page.getByLabel("Pounds in the store").fill("42.5");
        page.getByLabel("Price ($/lb)").fill("0.69");
        checkAppearance(page, "pounds-item");
        press(page, "Save");
        assertThat(next()).containsEntry("price", dollars(152));
        assertThat(next()).containsEntry("quantity", 19_278);
        assertThat(page.locator("dialog")).hasCount(0);

        page.evaluate("location.hash = '#/counter'");
        page.getByLabel("Search items").fill("Turkey");
        page.locator("button.named").click();
        page.getByLabel("Turkey: pounds").pressSequentially("0.96");
        assertThat(page.getByText("$10.99/lb · $10.55")).isVisible();
        checkAppearance(page, "pounds-counter");
    }

    private static Map<String, Object> dollars(int cents) {
        return Map.of("amount", cents, "currency", "USD");
    }

    private Map<String, Object> cola(String sku, String size) {
        return platform.store.setItem(sku, item -> {
            item.putAll(
                    Map.of("name", "可乐", "size", size, "fullName", "可乐 " + size, "price", money(300), "reserved", 0));
            return 9;
        });
    }

    /// @return the order's path
    private String returnAChargedBag() {
        String id = platform.store.offer(A_MINUTE);
        platform.store.find(id).put("lines", List.of(orderedPork()));
        platform.store.respondToOffer(id, "accept", Map.of());
        platform.store.end(id, "released");
        String bags = "GET " + STORE + "/returned-bags";
        platform.stubs.put(bags, _ -> Map.of("items", List.of(platform.store.find(id))));
        capture("POST /v1/offers/" + id + "/restock", () -> {
            platform.stubs.put(bags, _ -> Map.of("items", List.of()));
            return platform.store.find(id);
        });
        String order = "/v1/orders/" + platform.store.find(id).get("orderId");
        platform.stubs.put("GET " + order + "/money", _ -> Map.of("resalePossible", true));
        return order;
    }

    private Map<String, Object> labelled() {
        return Map.of("items", List.of(pork), "scaleLabel", Map.of("weightGrams", 480, "price", money(1430)));
    }

    private static Map<String, Object> orderedPork() {
        return porkLine(500, 1490, "substitution", "allowed");
    }

    private static Map<String, Object> porkLine(int grams, int price, String field, Object value) {
        Map<String, Object> line = new HashMap<>(Map.of("line", 1, "sku", "10001", "name", "猪五花", "quantity", 1));
        line.putAll(
                Map.of("weightGrams", grams, "pricePerKg", money(2980), "storeUnitPrice", money(price), field, value));
        return line;
    }

    private void capture(String request, Supplier<Object> answer) {
        platform.stubs.put(request, body -> {
            sent.add(body);
            return answer.get();
        });
    }

    private Map<String, Object> next() throws InterruptedException {
        Map<String, Object> body = sent.poll(10, TimeUnit.SECONDS);
        return body == null ? Map.of() : body;
    }

    private Page store(String view) {
        return browsers.open(platform.uri() + "/store/" + view, 390, "zh-CN");
    }

    private static void checkAppearance(Page page, String name) {
        assertThat(Browsers.obstacles(page)).isEmpty();
        for (int width : List.of(1280, 390)) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
        }
    }
}
