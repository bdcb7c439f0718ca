package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The courier app, from an offer to the hand-over.
class CourierPageTest extends PageTest {

    /// A PNG of one pixel.
    static final String PIXEL_PNG =
            "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

    @BeforeEach
    void logIn() {
        platform.isForCourier = true;
    }

    @Test
    void acceptsAnOfferAndDeliversTheOrder() {
        Page page = openCourierApp();
        press(page, "上线接单");
        assertThat(page.getByText("暂无订单")).isVisible();

        platform.courier.offer();
        assertThat(page.locator(".offer")).containsText("¥8.50");
        assertThat(page.locator(".offer li").last()).containsText("1.8 公里");
        assertThat(page.locator(".offer")).containsText("2.6 公斤 · 需冷藏");
        assertThat(page.getByRole(AriaRole.TIMER)).containsText("秒");
        press(page, "接单");
        assertThat(page.getByText("电话")).hasAttribute("href", "tel:" + platform.store.phone);
        press(page, "我已到店");
        type(page, FakeCourier.BAG_CODE);
        assertThat(page.locator("h1")).containsText("宁海路 88 号");
        press(page, "我已到达");
        type(page, FakeCourier.RECIPIENT_CODE);

        assertThat(page.locator(".closing")).containsText("¥8.50本单收入，确认后入账");
        // A step that can be undone is sent after a delay.
        assertActionsSent("arrive-at-pickup", "pick-up", "arrive-at-dropoff", "hand-over");
        assertThat(page.locator("h1")).containsText("已送达#12 · 宁海路 88 号");
        press(page, "完成");
        assertThat(page.getByText("暂无订单")).isVisible();
    }

    @Test
    void reportsThePositionDuringAShiftThatBeganOnAnotherDevice() {
        Page page = browsers.open(platform.uri() + "/courier/?at=31.229,121.472", 390, "zh-CN");
        assertThat(page.locator("button.go")).containsText("上线接单");

        platform.courier.assignDelivery("");
        page.reload();

        platform.waitFor("POST /v1/couriers/" + FakeCourier.ID + "/positions");
    }

    /// The bag has long been ready, which does not make a courier late who has just accepted.
    @Test
    void namesTheStreetOfAnOfferAndNeverShowsAnEmptyTripOnASlowLine() {
        platform.courier.fields.put("readyAt", Instant.now().minusSeconds(600).toString());
        platform.courier.isUnpaid = true;
        platform.courier.assignDelivery("");
        platform.courier.offer();
        var map = new FakeMap();
        map.street("street", "宁海路", 31_229_000, 121_472_000, 1400, 1700, 0, 4400, 2000, 0);
        Page page = browsers.open("about:blank", 390, "zh-CN");
        // The page's routes do not see the requests of a service worker.
        page.addInitScript("delete Navigator.prototype.serviceWorker");
        map.serve(page);
        page.navigate(platform.uri() + "/courier/?at=31.229,121.472");
        assertThat(page.locator(".offer li b")).containsText(new String[] {"宁海路"});
        assertThat(page.locator(".offer")).containsText("到店即可取货");
        assertThat(page.locator(".offer [data-pin]")).hasCount(3);
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "courier-offer");
        page.evaluate("""
                () => new MutationObserver(() => { globalThis.wasIdle ||= document.body.innerText.includes('暂无订单'); })
                  .observe(document.body, { childList: true, subtree: true })""");

        platform.delay = Duration.ofMillis(400);
        press(page, "接单");

        assertThat(page.locator("main .head")).containsText("#12");
        assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("^\\s*[23]\\s*分钟\\s*$"));
        assertThat(page.evaluate("Boolean(globalThis.wasIdle)")).isEqualTo(false);
    }

    @Test
    void showsTheCashOfAKeptOfferAndListsItAfterADecline() {
        platform.courier.isUnpaid = true;
        platform.courier.isKeptOpen = true;
        platform.courier.assignDelivery("");
        platform.courier.offer();
        Page page = openCourierApp();
        assertThat(page.getByText("应收 ¥12.40")).isVisible();
        assertThat(page.getByText("此单会为您保留")).isVisible();
        assertThat(page.getByRole(AriaRole.TIMER)).hasCount(0);
        assertThat(Browsers.obstacles(page)).isEmpty();

        platform.courier.isListed = true;
        page.locator("button.corner").click();
        page.locator("dialog .pair button").first().click();
        assertThat(page.locator("article")).containsText("¥8.50");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "接下此单");

        assertThat(page.getByText("我已到店")).isVisible();
    }

    @Test
    void takesCodesFromTheKeyboardAndTheClipboard() {
        platform.courier.assignDelivery("at_pickup");
        Page page = openCourierApp();
        assertThat(page.locator(".pad")).isVisible();

        page.keyboard().type("9x");
        page.keyboard().press("Backspace");
        page.keyboard().type(FakeCourier.BAG_CODE);
        press(page, "我已到达");
        assertThat(page.locator(".pad")).isVisible();
        page.evaluate("""
                () => {
                  const clipboardData = new DataTransfer();
                  clipboardData.setData('text', 'Order #12, code 704 215');
                  document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
                }""");

        assertThat(page.locator(".closing")).isVisible();
        assertActionsSent("pick-up", "arrive-at-dropoff", "hand-over");
    }

    @Test
    void suggestsWhereToWaitForTheNextTask() {
        platform.courier.suggestWaitingPlace();
        Page page = openCourierApp();
        press(page, "上线接单");

        assertThat(page.getByText("附近等单")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void savesTheCouriersVehicle() {
        platform.courier.assignDelivery("");
        Page page = openCourierApp();
        page.navigate(platform.uri() + "/courier/#/me");
        page.getByLabel("交通工具").selectOption("cargo_bike");
        Awaitility.await().until(() -> platform.courier.vehicle.equals("cargo_bike"));

        assertThat(Browsers.obstacles(page)).isEmpty();
        page.reload();
        assertThat(page.getByLabel("交通工具")).hasValue("cargo_bike");
    }

    /// The queue also survives a reload.
    @Test
    void queuesStepsOfflineAndSendsThemInOrder() {
        platform.courier.assignDelivery("picked_up");
        Page page = openCourierApp();
        assertThat(page.locator("h1")).containsText("宁海路 88 号");
        page.waitForCondition(() -> (boolean) page.evaluate(
                "caches.match('/courier/').then(kept => !!kept && !!navigator.serviceWorker.controller)"));

        platform.isDisconnected = true;
        press(page, "我已到达");
        type(page, FakeCourier.RECIPIENT_CODE);
        assertThat(page.locator(".bar .chip")).containsText("2 条待同步");
        page.reload();
        assertThat(page.locator(".bar .chip")).containsText("2 条待同步");
        assertThat(page.locator(".closing")).containsText("已保存在手机上");
        screenshot(page, "courier-closing-offline");
        platform.isDisconnected = false;

        assertThat(page.locator("h1")).containsText("已送达");
        assertThat(page.locator(".bar .chip")).containsText("已同步");
        assertThat(platform.courier.actions).containsExactly("arrive-at-dropoff", "hand-over");
    }

    /// Offline, a wrong code is rejected only later, when the courier has already recorded further steps.
    @Test
    void keepsLaterStepsWhenAnEarlierOneIsRejected() {
        platform.courier.assignDelivery("at_pickup");
        Page page = openCourierApp();
        assertThat(page.getByText("骑手取货码")).isVisible();
        page.waitForCondition(() ->
                (boolean) page.evaluate("[...document.styleSheets].some(each => each.href?.endsWith('closing.css'))"));
        platform.isDisconnected = true;
        type(page, "000000");
        press(page, "我已到达");
        type(page, FakeCourier.RECIPIENT_CODE);
        assertThat(page.locator("h1")).containsText("已交付");
        platform.isDisconnected = false;

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("码错误");
        type(page, FakeCourier.BAG_CODE);
        assertActionsSent("pick-up", "arrive-at-dropoff", "hand-over");
    }

    @Test
    void requiresACallOrPhotoForAFailedDelivery() {
        platform.courier.fields.put("unreachable", "return");
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        press(page, "遇到问题");
        press(page, "联系不上顾客");
        assertThat(page.getByText("已致电，退回门店")).isDisabled();
        // The test's browser has no app for calls.
        page.evaluate("addEventListener('click', event => { if (event.target.closest('a')) event.preventDefault(); })");
        page.getByText("联系顾客", new Page.GetByTextOptions().setExact(true)).click();
        press(page, "已致电，退回门店");
        press(page, "我已到店");
        assertThat(page.locator("main h2")).containsText("退回码");
        assertActionsSent("fail");
        // An action that is still stored would be sent again after the reload, and fail the next delivery.
        page.waitForCondition(() -> Integer.valueOf(0).equals(page.evaluate("""
                new Promise(done => {
                  indexedDB.open('yike').onsuccess = opened => {
                    const count = opened.target.result.transaction('outbox').objectStore('outbox').count();
                    count.onsuccess = () => done(count.result);
                  };
                })""")));

        platform.courier.assignDelivery("at_dropoff");
        page.reload();
        press(page, "遇到问题");
        press(page, "地址有误");
        page.getByLabel("拍照并退回")
                .setInputFiles(new FilePayload(
                        "door.png", "image/png", Base64.getDecoder().decode(PIXEL_PNG)));
        assertActionsSent("fail", "photos", "fail");
    }

    @Test
    void showsTheBagAndLetsTheCourierWithdraw() {
        platform.courier.assignDelivery("at_pickup");
        Page page = openCourierApp();
        assertThat(page.locator("main")).containsText("#12");
        assertThat(page.locator("main")).containsText("全脂牛奶 1 升 ×2");

        press(page, "遇到问题");
        press(page, "门店出货太慢");

        assertThat(page.getByText("暂无订单")).isVisible();
        assertActionsSent("withdraw");
        assertThat(platform.courier.lastBody).isEqualTo(Map.of("reason", "store_takes_too_long"));
    }

    @Test
    void reportsAnUnreachableRecipientOnlyAfterTheCountdown() {
        platform.courier.fields.put("unreachable", "return");
        platform.courier.fields.put(
                "unreachableFrom", Instant.now().plusSeconds(3600).toString());
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        assertThat(page.getByRole(AriaRole.TIMER)).containsText(Pattern.compile("\\d+:\\d\\d"));
        press(page, "遇到问题");
        press(page, "联系不上顾客");
        assertThat(page.getByText("倒计时结束后才能上报")).isVisible();
        assertThat(page.getByLabel("拍照并退回")).hasCount(0);

        platform.courier.fields.put(
                "unreachableFrom", Instant.now().minusSeconds(60).toString());

        assertThat(page.getByLabel("拍照并退回")).hasCount(1);
    }

    @Test
    void reportsARefusalWithoutWaiting() {
        platform.courier.fields.put(
                "unreachableFrom", Instant.now().plusSeconds(3600).toString());
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        press(page, "遇到问题");
        press(page, "顾客拒收");
        page.getByLabel("拍照并退回")
                .setInputFiles(new FilePayload(
                        "door.png", "image/png", Base64.getDecoder().decode(PIXEL_PNG)));

        assertActionsSent("photos", "fail");
    }

    @Test
    void reportsABreakdownOnTheWayAndReturnsTheBag() {
        platform.courier.assignDelivery("picked_up");
        Page page = openCourierApp();
        press(page, "遇到问题");
        assertThat(page.locator("dialog .pair button")).hasText(new String[] {"商品损坏", "车辆故障"});
        assertThat(page.locator("dialog")).containsText("没有配送费");
        press(page, "车辆故障");
        press(page, "我已到店");
        press(page, "还没到店");
        press(page, "我已到店");
        type(page, FakeCourier.BAG_CODE);

        assertActionsSent("fail", "return");
    }

    @Test
    void takesAnArrivalBackWithAButtonThatIsNotAKey() {
        platform.courier.fields.put(
                "correctableUntil", Instant.now().plusSeconds(3600).toString());
        platform.courier.assignDelivery("at_pickup");
        Page page = openCourierApp();
        assertThat(page.locator(".pad button")).hasCount(11);
        press(page, "还没到店");

        assertActionsSent("undo");
    }

    @Test
    void handsAlcoholOverOnlyAfterTheAgeCheck() {
        platform.courier.fields.put("ageRestricted", true);
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        type(page, FakeCourier.RECIPIENT_CODE);
        assertThat(page.locator(".toast")).containsText("请先核验顾客年龄");
        assertThat(page.getByText("拍照放门口")).hasCount(0);
        assertThat(platform.courier.actions).isEmpty();

        page.getByLabel("已成年").click();

        assertActionsSent("hand-over");
        assertThat(platform.courier.lastBody).containsEntry("ageChecked", true);
    }

    @Test
    void confirmsThatTheBagIsInTheLockerCell() {
        platform.courier.assignLockerDelivery(false);
        Page page = openCourierApp();
        press(page, "打开格口");
        press(page, "已放入格口");
        assertThat(page.locator(".closing")).isVisible();
        assertActionsSent("open-cell", "hand-over");

        platform.courier.offer();
        assertThat(page.locator(".offer")).isVisible();
    }

    @Test
    void finishesWhenOpeningTheCellIsTheHandOver() {
        platform.courier.assignLockerDelivery(true);
        Page page = openCourierApp();
        press(page, "打开格口");
        assertThat(page.getByText("暂无订单")).isVisible();
        assertActionsSent("open-cell");
    }

    @Test
    void keepsTheStepsOfTwoCouriersWithOnePhoneApart() {
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        assertThat(page.getByText("收货码")).isVisible();
        platform.isDisconnected = true;
        type(page, FakeCourier.RECIPIENT_CODE);
        assertThat(page.locator(".bar .chip")).containsText("1 条待同步");
        page.navigate("about:blank");
        platform.isDisconnected = false;

        platform.courierId = FakeCourier.ID.replace('1', '2');
        page.navigate(platform.uri() + "/courier/");
        assertThat(page.getByText("收货码")).isVisible();
        assertThat(trips(page)).isEqualTo(1);
        assertThat(platform.courier.actions).isEmpty();

        platform.courierId = FakeCourier.ID;
        page.navigate(platform.uri() + "/courier/");
        assertActionsSent("hand-over");
        page.navigate(platform.uri() + "/courier/#/me");
        press(page, "退出登录");
        page.waitForURL(platform.uri() + "/?staff");
        assertThat(page.locator(".doors")).isVisible();
        assertThat(trips(page)).isZero();
    }

    @Test
    void showsAWrongCodeAtOnce() {
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        type(page, "000000");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("码错误");
        type(page, FakeCourier.RECIPIENT_CODE);
        Awaitility.await().until(() -> platform.courier.actions.contains("hand-over"));
    }

    @Test
    void keepsACodeThatWasEnteredBeforeThePayment() {
        platform.courier.isUnpaid = true;
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        type(page, FakeCourier.RECIPIENT_CODE);
        assertThat(page.locator(".toast")).containsText("请先确认已收款");
        assertThat(platform.courier.actions).isEmpty();

        page.getByLabel("已收款").click();
        assertActionsSent("hand-over");
    }

    @Test
    void showsUnsentStepsOnTheKeypadPage() {
        platform.courier.assignDelivery("assigned");
        Page page = openCourierApp();
        assertThat(page.getByText("我已到店")).isVisible();
        platform.isDisconnected = true;
        press(page, "我已到店");

        assertThat(page.locator(".pad")).isVisible();
        assertThat(page.locator(".bar .chip")).containsText("1 条待同步");
        assertThat(Browsers.obstacles(page)).isEmpty();
        platform.isDisconnected = false;
        assertActionsSent("arrive-at-pickup");
    }

    @Test
    void switchesToTheDarkTheme() {
        platform.courier.assignDelivery("");
        Page page = openCourierApp();
        page.navigate(platform.uri() + "/courier/#/me");
        page.getByText("深色", new Page.GetByTextOptions().setExact(true)).click();

        assertThat(page.locator("html")).hasAttribute("data-light", "night");
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"zh-CN, 390, light=day", "en-GB, 390, light=night", "en-GB, 320, size=eldest"})
    void hasNoAccessibilityViolations(String language, int width, String setting) {
        for (String state : new String[] {"assigned", "at_pickup", "at_dropoff", "returning"}) {
            platform.courier.assignDelivery(state);
            Page page = browsers.open(platform.uri() + "/courier/", width, language, setting);
            assertThat(page.locator("main .end")).isVisible();
            assertThat(Browsers.obstacles(page)).as(state).isEmpty();
            page.context().close();
        }
    }

    private void assertActionsSent(String... actions) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(platform.courier.actions).containsExactly(actions));
    }

    /// Counts the couriers whose trips, with their customers' data, are stored in the browser.
    private static int trips(Page page) {
        return (int) page.evaluate("Object.keys(localStorage).filter(name => name.startsWith('trip ')).length");
    }

    private static void type(Page page, String code) {
        code.chars().forEach(digit -> press(page, Character.toString(digit)));
    }
}
