package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeShop.product;
import static io.yike.pages.FakeShop.size;
import static io.yike.pages.FakeShop.yuan;
import static io.yike.pages.FakeStore.money;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Special prices in the store's app and in the shop.
class SpecialPricesPageTest extends PageTest {

    private static final String ITEMS = "/v1/stores/" + FakeStore.ID + "/items/";

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();
    private final String tomorrow = Instant.now().plus(Duration.ofDays(1)).toString();

    @Test
    void aStoreReducesAnItemInThreeTapsAndEndsTheReduction() {
        acceptSpecialPrices("toast", true);
        Page page = store("#/stock", "en");
        Locator price = priceOf(page, "吐司");

        price.click();
        page.getByText("−30%").click();
        screenshot(page, "special-dialog");
        press(page, "Save");

        assertThat(price.locator("b")).containsText("6.16");
        assertThat(price.locator("s")).containsText("8.80");
        assertThat(sent.getFirst()).containsEntry("price", money(616));
        assertThat(Instant.parse(String.valueOf(sent.getFirst().get("until")))
                        .atZone(ZoneId.of("Asia/Shanghai"))
                        .toLocalTime())
                .isEqualTo(LocalTime.of(23, 0));
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "special-list-390");
        page.setViewportSize(1280, 800);
        screenshot(page, "special-list-1280");

        price.click();
        press(page, "End special price");
        assertThat(price.locator("s")).hasCount(0);
    }

    @Test
    void aWeighedItemIsReducedPer500GramsFromItsForm() {
        platform.store.setItem("10001", item -> {
            item.putAll(Map.of("name", "猪五花", "price", money(2980), "unit", "weight", "reserved", 0));
            return 12_500;
        });
        platform.stubs.put("PUT " + ITEMS + "10001/special-price", _ -> Reply.problem(422, "special_price_not_lower"));
        Page page = store("#/stock", "zh-CN");
        page.getByText("猪五花").click();
        screenshot(page, "special-item-form");
        page.locator("dialog").getByText("设置特价").click();

        assertThat(page.locator("dialog")).containsText("原价：¥14.90/斤");
        page.getByLabel("特价 (").fill("15");
        press(page, "保存");
        assertThat(page.locator("dialog .wrong")).hasText("特价须大于零，且低于原价。");
        screenshot(page, "special-refused");
        acceptSpecialPrices("10001", false);
        page.getByLabel("特价 (").fill("9.9");
        press(page, "保存");

        assertThat(page.locator(".toast")).containsText("不会显示为特价");
        assertThat(sent.getFirst()).containsEntry("price", money(1980));
    }

    @Test
    void theCounterChargesASpecialPriceThatAnotherDeviceHasSet() {
        Page page = store("#/counter", "zh-CN");
        page.waitForResponse(
                "**/items?q=*", () -> page.getByRole(AriaRole.SEARCHBOX).fill("吐司"));
        Locator found = page.locator("button.named", new Page.LocatorOptions().setHasText("吐司"));
        assertThat(found).containsText("¥8.80");
        platform.stubs.put("GET " + ITEMS + "toast", _ -> {
            Map<String, Object> toast = new HashMap<>(platform.store.item("toast"));
            toast.put("special", Map.of("price", money(500), "until", tomorrow));
            return toast;
        });

        found.click();

        assertThat(page.locator("li:has(.count)")).containsText("¥5.00");
    }

    @Test
    void theShopStrikesOutTheFormerPriceAndListsSpecialsFirst() {
        platform.login = FakePlatform.Login.OUT;
        new FakeShop(platform);
        String milk = product(
                "纯牛奶",
                "Whole milk",
                reduced(size("milk-250", "纯牛奶 250 ml", "250 ml", 290), 350),
                size("milk-1000", "纯牛奶 1 L", "1 L", 1290));
        String pork = product(
                "猪五花",
                "Pork belly",
                reduced(size("pork", "猪五花", "", 1980), 2980).replace("piece", "weight"));
        String toast = product("吐司", "Toast", size("toast", "吐司", "400 g", 880));
        platform.stubs.put(
                "GET /v1/products",
                _ -> FakeRecycling.json(
                        "{'items': [%s, %s, %s], 'hasSpecials': true, 'categories': [{'id': 'dairy', 'name': 'Dairy'}]}"
                                .formatted(milk, pork, toast)));
        Page phone = browsers.open(
                platform.uri() + "/resident/",
                390,
                "en",
                "guest home={\"address\":\"Lake Road 3\",\"point\":{\"lat\":31.23,\"lng\":121.47}}");
        assertThat(phone.locator(".shelf:has(h2:text('Specials')) .discount")).hasText(new String[] {"−17%", "−33%"});
        assertThat(phone.locator(".shelf .former")).hasCount(2);
        assertThat(phone.locator(".shelf .opener")).hasText(new String[] {"Toast", "Whole milk", "Pork belly"});
        screenshot(phone, "special-home", true);

        phone.waitForRequest(
                "**/v1/products?*special=true*",
                () -> phone.locator(".sortgrid a").first().click());

        assertThat(phone.locator(".rail a")).hasText(new String[] {"For you", "Specials", "Dairy"});
        assertThat(phone.locator(".ware .former")).containsText(new String[] {"3.50", "14.90"});
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "special-shop");
        phone.locator(".opener").first().click();
        assertThat(phone.locator("dialog h2").first()).containsText("Special price until");
        screenshot(phone, "special-sheet");
    }

    private String reduced(String size, int formerFen) {
        return size.replace(
                "'unit'", "'formerPrice': %s, 'specialUntil': '%s', 'unit'".formatted(yuan(formerFen), tomorrow));
    }

    private void acceptSpecialPrices(String sku, boolean hasFormerPrice) {
        Map<String, Object> item = platform.store.item(sku);
        platform.stubs.put("PUT " + ITEMS + sku + "/special-price", body -> {
            sent.add(body);
            Map<String, Object> special = new HashMap<>(body);
            if (hasFormerPrice) {
                special.put("formerPrice", item.getOrDefault("price", money(0)));
            }
            item.put("special", special);
            return item;
        });
        platform.stubs.put("DELETE " + ITEMS + sku + "/special-price", _ -> {
            item.remove("special");
            return item;
        });
    }

    private static Locator priceOf(Page page, String name) {
        return page.locator("tr", new Page.LocatorOptions().setHasText(name)).locator(".priced");
    }

    private Page store(String view, String language) {
        return browsers.open(platform.uri() + "/store/" + view, 390, language);
    }
}
