package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The store app, as a clerk uses it.
class StorePageTest extends PageTest {

    @Test
    void acceptsAnOrderAndMarksItReady() {
        Page page = store("");
        assertThat(page.getByText("暂无新订单")).isVisible();

        String offer = platform.store.offer(A_MINUTE);
        assertThat(page.locator(".ring")).containsText("7 件");
        assertThat(page.getByRole(AriaRole.STATUS).filter(new Locator.FilterOptions().setHasText("您有 1 个新订单")))
                .hasCount(1);
        // The tablet's clock is five minutes off; the countdown uses the server's time.
        int left = Integer.parseInt(page.locator(".ring .dial b").innerText());
        assertThat(left).isBetween(30, 61);

        press(page, "接单");
        assertThat(page.locator(".ring")).hasCount(0);
        assertThat(page.locator(".digits")).containsText("481 936");
        press(page, "备货完成");
        assertThat(page.getByText("待取货 · 1")).isVisible();
        assertThat(platform.store.find(offer)).containsEntry("state", "ready");
    }

    @Test
    void theDigitsOfACountdownKeepClearOfItsArc() {
        Page page = store("");
        assertThat(page.getByText("暂无新订单")).isVisible();

        Object touching = page.evaluate("""
                async () => {
                  const { countdownDial, html } = await yikeModules.load('/shared/render.js');
                  const { render } = await yikeModules.load('/lib/lit/lit-html.js');
                  const cards = [888, '8:88'].map(digits => html`<div class="card now">
                    <header class="head"><h3>1</h3>${countdownDial(1, digits, 's')}</header></div>`);
                  const main = document.querySelector('main');
                  render([cards, countdownDial(1, 888, '', 'lone')], main.appendChild(document.createElement('div')));
                  const context = document.createElement('canvas').getContext('2d');
                  return [...main.querySelectorAll('.dial b')].filter(digits => {
                    const { fontWeight, fontSize, fontFamily } = getComputedStyle(digits);
                    context.font = `${fontWeight} ${fontSize} ${fontFamily}`;
                    const ink = context.measureText(digits.textContent);
                    const range = new Range();
                    range.selectNodeContents(digits);
                    const [text, dial] = [range, digits.parentElement].map(each => each.getBoundingClientRect());
                    const top = text.top + ink.fontBoundingBoxAscent - ink.actualBoundingBoxAscent;
                    // The arc's centre is the bottom left corner, and its inner radius 86% of the width.
                    return Math.hypot(text.right - dial.left, dial.bottom - top) > 0.86 * dial.width - 2;
                  }).map(digits => `${digits.parentElement.className} ${digits.textContent}`).join();
                }""");

        screenshot(page, "countdowns");
        assertThat(touching).isEqualTo("");
    }

    /// The bell stops as soon as the clerk responds.
    @Test
    void ringsUntilItIsAnswered() {
        Page page = store("");
        page.evaluate("""
                { const make = AudioContext.prototype.createOscillator;
                  AudioContext.prototype.createOscillator = function () { tones += 1; return make.call(this); };
                  window.tones = 0; }""");
        // Browsers play sound only after the user has touched the page.
        page.locator("h1").click();
        platform.store.offer(A_MINUTE);
        page.waitForCondition(() -> (boolean) page.evaluate("tones > 6"));

        press(page, "接单");
        assertThat(page.locator(".ring")).hasCount(0);
        Object tones = page.evaluate("tones");
        Awaitility.await()
                .pollInSameThread()
                .during(Duration.ofMillis(1500))
                .until(() -> tones.equals(page.evaluate("tones")));
    }

    @Test
    void doesNotRingAgainForAnOutdatedList() {
        Page page = store("");
        String accepted = platform.store.offer(A_MINUTE);
        press(page, "接单");
        assertThat(page.locator(".digits")).containsText("481 936");

        platform.store.find(accepted).put("state", "open");
        String next = platform.store.offer(A_MINUTE);

        assertThat(page.locator("#new-" + next)).isVisible();
        assertThat(page.locator(".ring")).hasCount(1);
    }

    /// The page stays open from morning to night.
    @Test
    void leaksNoMemoryOver200Orders() {
        Page page = store("");
        CDPSession browser = page.context().newCDPSession(page);
        double initialHeap = 0;
        for (int number = 1; number <= 200; number++) {
            String offer = platform.store.offer(A_MINUTE);
            // A dispatched event is quicker than a click, which waits until the element is stable.
            page.locator(".ring[aria-labelledby='new-" + offer + "'] .go").dispatchEvent("click");
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> "accepted".equals(platform.store.find(offer).get("state")));
            platform.store.markPickedUp(offer);
            if (number == 20) {
                initialHeap = heap(browser);
            }
        }

        assertThat(heap(browser) - initialHeap).isLessThan(3_000_000);
        assertThat(platform.requests.stream().filter(call -> call.endsWith("/accept")))
                .hasSize(200);
    }

    private static double heap(CDPSession browser) {
        browser.send("HeapProfiler.collectGarbage");
        return browser.send("Runtime.getHeapUsage").get("usedSize").getAsDouble();
    }

    @Test
    void ringsAfterTheDeviceClockWasChanged() {
        Page page = store("");
        assertThat(page.getByText("暂无新订单")).isVisible();
        page.evaluate("{ const now = Date.now; Date.now = () => now() + 600_000 }");

        platform.store.offer(A_MINUTE);
        assertThat(page.getByRole(AriaRole.STATUS).filter(new Locator.FilterOptions().setHasText("您有 1 个新订单")))
                .hasCount(1);
    }

    @Test
    void listsAPackedOrderThatIsOffTheFirstPage() {
        String offer = platform.store.offer(A_MINUTE);
        platform.store.respondToOffer(offer, "accept", Map.of());
        platform.store.respondToOffer(offer, "ready", Map.of());
        platform.store.dropFromFirstPage(offer);

        assertThat(store("").getByText("待取货 · 1")).isVisible();
    }

    @Test
    void countsATapOnceThatIsMadeWithoutAConnection() {
        Page page = store("");
        String offer = platform.store.offer(A_MINUTE);
        assertThat(page.locator(".ring")).isVisible();

        platform.isDisconnected = true;
        assertThat(page.locator(".lost")).containsText("网络已断开");
        press(page, "接单");
        platform.isDisconnected = false;

        assertThat(page.locator(".lost")).hasCount(0);
        assertThat(page.locator(".digits")).containsText("481 936");
        assertThat(platform.requests.stream().filter(call -> call.equals("POST /v1/offers/" + offer + "/accept")))
                .hasSize(1);
    }

    @Test
    void showsACancelledOrderUntilItIsDismissed() {
        Page page = store("");
        String offer = platform.store.offer(A_MINUTE);
        assertThat(page.locator(".ring")).isVisible();

        platform.store.end(offer, "withdrawn");
        assertThat(page.locator(".ring")).hasCount(0);
        assertThat(page.getByText("订单已取消")).isVisible();
        page.reload();
        assertThat(page.getByText("订单已取消")).isVisible();
        press(page, "知道了");
        assertThat(page.getByText("订单已取消")).hasCount(0);
    }

    @Test
    void substitutesAMissingItem() {
        Page page = store("");
        platform.store.offer(A_MINUTE);

        page.getByText("缺货").click();
        press(page, "减少全脂牛奶 1 升");

        assertThat(page.locator("label", new Page.LocatorOptions().setHasText("有机牛奶")))
                .containsText("价格高于原商品");
        page.getByText("豆奶 1 升").click();
        assertThat(page.locator(".sum")).hasText("¥62.10");
        press(page, "确认并接单");

        assertThat(page.locator(".digits")).containsText("481 936");
        assertThat(platform.store.lastAcceptance)
                .isEqualTo(Map.of(
                        "lines",
                        List.of(Map.of(
                                "line", 1, "quantity", 1, "substitute", Map.of("sku", "soy-1l", "quantity", 1)))));

        // More goes missing during packing; the earlier substitute stays.
        press(page, "更多");
        page.getByText("缺货").click();
        assertThat(page.locator(".sum")).hasText("¥62.10");
        press(page, "减少乌龙茶 500 毫升");
        assertThat(page.locator(".sum")).hasText("¥55.60");
        press(page, "确认修改");
        assertThat(page.locator(".digits")).containsText("481 936");
        assertThat(platform.store.lastAcceptance).isEqualTo(Map.of("lines", List.of(Map.of("line", 3, "quantity", 3))));
        assertThat(page.locator(".items")).containsText("豆奶 1 升");
    }

    @Test
    void declinesAnOrderWithAReason() {
        Page page = store("");
        String offer = platform.store.offer(A_MINUTE);
        press(page, "拒单");
        press(page, "门店繁忙");

        assertThat(page.locator("article")).hasCount(0);
        assertThat(platform.store.find(offer)).containsEntry("state", "declined");
    }

    @Test
    void takesAnItemOffSaleInOneTapAndUndoesIt() {
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").first()).isVisible();
        page.getByRole(AriaRole.SEARCHBOX).fill("乌龙");
        assertThat(page.locator(".stock tbody tr")).hasCount(1);
        page.getByRole(AriaRole.SWITCH).click();
        assertThat(page.locator(".stock tbody tr")).containsText("已下架");

        press(page, "撤销");
        assertThat(page.getByRole(AriaRole.SWITCH)).isChecked();
        assertThat(page.locator(".stock tbody tr")).not().containsText("已下架");
    }

    @Test
    void takesAnItemOffSaleAndPutsItBack() {
        Page page = store("#/stock");
        assertThat(page.getByText("导出表格")).hasAttribute("href", Pattern.compile("/v1/stores/.*/items-export"));
        page.getByRole(AriaRole.SEARCHBOX).fill("乌龙");
        page.getByText("乌龙茶").click();
        page.getByText("上架", new Page.GetByTextOptions().setExact(true)).click();
        press(page, "保存");
        assertThat(page.locator(".stock tbody tr")).containsText("已下架");

        page.getByRole(AriaRole.SWITCH).click();
        assertThat(page.locator(".stock tbody tr")).not().containsText("已下架");
    }

    @Test
    void findsOneOfManyStores() {
        platform.party = "operator:1";
        platform.stubs.put(
                "GET /v1/stores",
                _ -> Map.of(
                        "items",
                        IntStream.range(0, 30)
                                .mapToObj(number ->
                                        Map.of("id", FakeStore.ID, "name", "灯笼 " + number, "address", "桂花巷 " + number))
                                .toList()));
        Page page = store("");
        page.getByRole(AriaRole.SEARCHBOX).fill("笼 17");
        assertThat(page.locator("main li")).hasCount(1);

        page.getByText("灯笼 17").click();
        assertThat(page.getByText("暂无新订单")).isVisible();
    }

    @Test
    void opensAScannedItem() {
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").first()).isVisible();
        page.evaluate(ScannerTest.SCAN, "eggs-10");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("鸡蛋 10 枚");
        page.getByLabel("库存数量").fill("24");
        press(page, "保存");
        assertThat(page.locator(".stock tbody tr", new Page.LocatorOptions().setHasText("鸡蛋 10 枚")))
                .containsText("24");
        // A count must not send the price, which another device may have changed.
        assertThat(platform.requests).noneMatch(call -> call.startsWith("PUT ") || call.contains("/updates"));
    }

    /// The store's SKU differs from the barcode, and the scanner omits a leading zero.
    @Test
    void findsAnItemByItsBarcode() {
        platform.store.setItem("eggs-10", item -> {
            item.put("barcode", "0036000291452");
            return 7;
        });
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").first()).isVisible();
        page.evaluate(ScannerTest.SCAN, "36000291452");

        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("鸡蛋 10 枚");
    }

    @Test
    void addsAndRemovesAnItemsPhoto() {
        String photo = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2a02";
        platform.stubs.put("POST /v1/photos", _ -> Map.of("photoId", photo));
        platform.stubs.put(
                "GET /v1/photos/" + photo, _ -> Map.of("link", "/icon.svg", "linkExpiresAt", "2100-01-01T00:00:00Z"));
        Page page = store("#/stock");
        page.getByRole(AriaRole.SEARCHBOX).fill("乌龙");
        page.getByText("乌龙茶").click();
        page.getByLabel("添加照片")
                .setInputFiles(new FilePayload(
                        "tea.png", "image/png", Base64.getDecoder().decode(CourierPageTest.PIXEL_PNG)));
        assertThat(page.getByLabel("更换照片")).hasCount(1);
        press(page, "保存");

        assertThat(page.locator(".stock td yike-photo")).hasCSS("background-image", Pattern.compile(".*/icon.svg.*"));
        assertThat(platform.idempotentRequests).anyMatch(call -> call.matches("PUT /v1/stores/.*/photo"));
        page.getByText("乌龙茶").click();
        press(page, "删除照片");
        press(page, "保存");
        // The message of the first save may still be visible.
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
        assertThat(page.getByText("已保存")).isVisible();
        assertThat(platform.idempotentRequests).anyMatch(call -> call.matches("DELETE /v1/stores/.*/photo"));
    }

    @Test
    void previewsAnImportBeforeApplyingIt() {
        Page page = store("#/stock");
        assertThat(page.locator(".stock tbody tr").first()).isVisible();
        page.locator("input[type=file]")
                .setInputFiles(new FilePayload("库存.csv", "text/csv", "条码,售价".getBytes(StandardCharsets.UTF_8)));

        Locator sheet = page.getByRole(AriaRole.DIALOG);
        assertThat(sheet).containsText("将更新 2 种商品，其中 1 种为新增");
        assertThat(sheet).containsText("¥12.50 → ¥2.50");
        assertThat(sheet).containsText("第 4 行");
        assertThat(sheet).containsText("条码变成了数字");
        assertThat(sheet.locator("a[download]")).hasAttribute("href", Pattern.compile(".*/errors-export"));
        press(page, "单位是分");
        assertThat(sheet).containsText("¥12.50 → ¥0.03");
        assertThat(platform.requests).noneMatch(call -> call.matches("POST .*/imports\\?.*"));

        press(page, "单位是元");
        press(page, "导入 2 种");
        assertThat(sheet).hasCount(0);
        assertThat(page.getByText("2 种商品已更新")).isVisible();
        assertThat(platform.requests).anyMatch(call -> call.matches("POST .*/imports\\?.*"));
    }

    @Test
    void pausesAndOpensAgain() {
        Page page = store("#/state");
        press(page, "设为暂停接单");
        assertThat(page.locator(".state")).containsText("暂停接单至");
        page.locator(".state").click();
        press(page, "立即恢复营业");
        assertThat(page.locator(".state")).containsText("营业中");
    }

    @Test
    void closesOnAHoliday() {
        Page page = store("#/hours");
        page.getByLabel("添加日期").fill("2030-01-01");
        press(page, "应用到下一天");
        press(page, "保存");

        assertThat(page.getByText("已保存")).isVisible();
        assertThat(platform.store.hours().get("exceptions"))
                .isEqualTo(List.of(
                        Map.of("date", "2030-01-01", "openings", List.of()),
                        Map.of("date", "2030-01-02", "openings", List.of())));
        assertThat(platform.store.licences()).hasSize(1);
    }

    @Test
    void copiesMondaysHoursToEveryDay() {
        Page page = store("#/hours");
        page.getByLabel("周一开门").fill("08:30");
        press(page, "每天同周一");
        press(page, "保存");

        assertThat(page.getByText("已保存")).isVisible();
        assertThat((List<?>) platform.store.hours().get("weekly"))
                .hasSize(7)
                .allSatisfy(day -> assertThat(day).asString().contains("08:30"));
    }

    @Test
    void acceptsALandlineOnlyWithItsAreaCode() {
        Page page = store("#/hours");
        page.getByLabel("门店电话").fill("5555 0100");
        press(page, "保存号码");
        assertThat(page.getByRole(AriaRole.ALERT).filter(new Locator.FilterOptions().setHasText("座机请加区号")))
                .isVisible();
        page.getByLabel("门店电话").fill("021 5555 0199");
        press(page, "保存号码");

        assertThat(page.getByText("已保存")).isVisible();
        assertThat(platform.store.phone).isEqualTo("+862155550199");
    }

    /// An operator's edit would also confirm the chain's proposal.
    @Test
    void blocksAnOperatorsEditWhileAProposalWaits() {
        platform.storeRole = "operator";
        platform.store.propose();
        Page page = store("#/hours");
        page.getByLabel("添加日期").fill("2030-01-01");

        assertThat(page.getByText("请先审核再修改")).isVisible();
        assertThat(page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName("保存").setExact(true)))
                .isDisabled();
    }

    @Test
    void showsTheOtherPersonsSpecialDayAfterAConflictAndThenSavesBoth() {
        Page page = store("#/hours");
        page.getByLabel("添加日期").fill("2030-01-01");
        Map<String, Object> theirs =
                Map.of("weekly", List.of(), "exceptions", List.of(Map.of("date", "2030-02-02", "openings", List.of())));
        platform.store.edit(platform.store.profileTag(), Map.of("hours", theirs));
        press(page, "保存");
        assertThat(page.getByText("已被他人修改")).isVisible();
        assertThat(platform.store.hours()).isEqualTo(theirs);
        assertThat(page.locator("main")).containsText("2 月 2 日");

        page.getByLabel("添加日期").fill("2030-01-01");
        press(page, "保存");
        assertThat(page.getByText("已保存")).isVisible();
        assertThat(platform.store.hours().toString()).contains("2030-01-01", "2030-02-02");
    }

    @Test
    void savesTypedHoursAfterSomebodyEditedAnotherField() {
        Page page = store("#/hours");
        assertThat(page.getByLabel("添加日期")).isVisible();
        page.getByLabel("添加日期").fill("2030-01-01");
        platform.store.editElsewhere();

        press(page, "保存");
        assertThat(page.getByText("已保存")).isVisible();
        assertThat(platform.store.hours()).containsKey("exceptions");
    }

    @ParameterizedTest
    @CsvSource({
        "zh-CN, 1024, light=day",
        "en-GB, 390, light=night",
        "zh-CN, 390, size=elder",
        "en-GB, 320, size=eldest",
    })
    void hasNoAccessibilityViolations(String language, int width, String setting) {
        platform.store.respondToOffer(platform.store.offer(A_MINUTE), "accept", Map.of());
        String offer = platform.store.offer(Duration.ofMinutes(10));
        Page page = browsers.open(platform.uri() + "/store/", width, language, setting);
        assertThat(page.locator(".ring")).isVisible();
        for (String view :
                List.of("#/", "#/stock", "#/hours", "#/settings", "#/state", "#/counter", "#/part/" + offer)) {
            page.evaluate("hash => { location.hash = hash }", view);
            assertThat(page.locator("main")).isVisible();
            assertThat(Browsers.obstacles(page)).as(view).isEmpty();
        }
    }

    @Test
    void offersAtTheCounterOnlyTheCitysWaysToPayAtTheDoor() {
        platform.stubs.put(
                "GET /v1/payment-methods", _ -> Map.of("cash", true, "cashAtDoor", true, "cardAtDoor", false));

        Page page = store("#/counter");

        assertThat(page.locator("label.pick:has(input[name=method])")).hasText(new String[] {"货到付款（现金）", "已在店里付款"});
    }

    private Page store(String view) {
        return browsers.open(platform.uri() + "/store/" + view, 1024, "zh-CN");
    }
}
