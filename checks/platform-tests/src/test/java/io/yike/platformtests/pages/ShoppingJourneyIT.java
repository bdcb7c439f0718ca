package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A resident orders in the shop and receives the order.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class ShoppingJourneyIT {

    private static final Pattern CODE = Pattern.compile("\\d{3} \\d{3}");

    @Test
    void ordersADeliveryAndSeesTheCodeOffline(RunningDemo demo) {
        var phone = demo.visit("resident", 390, "en-GB");
        addTea(phone);
        checkOut(phone);

        assertThat(phone.locator(".when")).containsText("Arrives by");
        assertThat(Browsers.obstacles(Browsers.scrolledToEnd(phone))).isEmpty();
        // A simulated store and courier finish the order within seconds, so the slow steps come before it.
        var clerk = demo.visit("clerk", 1024, "en-GB");
        awaitCached(phone, "/resident/order/");
        button(phone, "Place order").click();
        assertThat(phone.locator(".steps")).containsText("Ordered");
        acceptAll(clerk, phone.locator(".digits"));

        assertThat(phone.locator(".digits")).hasText(CODE);
        phone.context().setOffline(true);
        var code = phone.locator(".digits").innerText();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.reload();
        assertThat(phone.locator(".digits")).hasText(code);
        phone.context().setOffline(false);
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void ordersInLargeTypeAndCancels(RunningDemo demo) {
        var phone = demo.visit("resident", 390, "zh-CN", "size=elder");
        link(phone, "买东西").click();
        phone.getByRole(AriaRole.SEARCHBOX).fill("酸梅汤");
        button(phone, "加入购物车：酸梅汤").first().click();
        button(phone, "去结算").click();
        chooseAddress(phone);
        // In large type, each screen asks one question.
        button(phone, "货到付款").click();
        button(phone, "提交订单").click();
        assertThat(phone.locator(".steps")).containsText("已下单");

        link(phone, "取消订单").click();
        assertThat(phone.locator(".bill")).containsText("无需支付");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        // The fee rises as the order is accepted, packed and picked up. Each rise can refuse a tap and ask again.
        Locator cancel = button(phone, "取消").and(phone.locator(".hot:enabled"));
        Locator orderPage = phone.locator(".steps");
        // The steps can vanish while the cancelled order's events load, so the loop goes by the URL.
        for (int taps = 0; taps < 8 && phone.url().endsWith("#/cancel"); taps++) {
            cancel.click();
            cancel.or(orderPage).first().waitFor();
        }

        assertThat(phone.locator("main")).containsText("已取消");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void ordersBeerForPickupInThreeDaysWithAnInvoice(RunningDemo demo) {
        var phone = demo.visit("resident", 390, "en-GB");
        phone.getByRole(AriaRole.SEARCHBOX).fill("lager");
        phone.keyboard().press("Enter");
        assertThat(phone.locator("main h1")).hasText("Results for “lager”");
        OneOrderIT.press(phone, "Lager");
        assertThat(phone.locator("dialog")).containsText("Adults only");
        phone.locator("dialog button.big").click();
        checkOut(phone);

        OneOrderIT.press(phone, "Pickup");
        phone.locator(".when").click();
        phone.locator(".slots > :first-child button").nth(3).click();
        phone.locator(".slots > :last-child button").last().click();
        button(phone, "No invoice").click();
        phone.getByLabel("Name or company").fill("Ninghai Trading");
        OneOrderIT.press(phone, "Save");
        phone.getByLabel("I am 18 or older").check();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        button(phone, "Place order").click();

        String path = "/v1/orders/" + placedOrder(phone);
        var order = Api.get(phone, path);
        assertThat(order.path("fulfilment").asString()).isEqualTo("pickup");
        assertThat(Instant.parse(order.at("/window/start").asString()))
                .isAfter(Instant.now().plus(Duration.ofDays(2)));
        assertThat(Api.get(phone, path + "/invoice").path("title").asString()).isEqualTo("Ninghai Trading");
        phone.navigate(URI.create(phone.url()).resolve("/resident/").toString());
        // Home shows the two most urgent entries, and other journeys may have left earlier ones open.
        assertThat(phone.locator(".mine")).containsText(Pattern.compile("Lager|\\d+ more in Orders"));
        phone.navigate(URI.create(phone.url()).resolve("/resident/order/").toString());
        assertThat(phone.locator("main h2:text-is('Current') + ul")).containsText("Lager");
        Api.cancelOrder(phone, path);
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// Waits for the order's page, and returns the order's id.
    static String placedOrder(Page phone) {
        assertThat(phone).hasURL(Pattern.compile(".*/resident/order/\\?id=.*"));
        return phone.url().replaceFirst(".*[?&]id=([^&#]+).*", "$1");
    }

    /// Accepts offers at the clerk's store until the code appears. Other stores accept without the test.
    private static void acceptAll(Page storePage, Locator code) {
        for (int poll = 0; poll < 60 && !code.isVisible(); poll++) {
            var offer = storePage.getByRole(
                    AriaRole.BUTTON,
                    new Page.GetByRoleOptions().setName("Accept").setExact(true));
            if (offer.first().isVisible()) {
                offer.first().click();
            }
            storePage.waitForTimeout(500);
        }
    }

    /// Finds the tea from the home page, and adds its smallest size to the cart.
    static void addTea(Page phone) {
        shopTile(phone).click();
        phone.getByRole(AriaRole.SEARCHBOX).fill("jasmine tea");
        assertThat(phone.locator(".wares h2").last()).hasText("Results");
        OneOrderIT.press(phone, "Jasmine tea");
        assertThat(phone.locator(".seller")).containsText("Sold by");
        phone.locator("dialog button.big").click();
        assertThat(phone.locator("dialog")).hasCount(0);
    }

    static Locator shopTile(Page phone) {
        return phone.locator(".services a", new Page.LocatorOptions().setHasText("Shop"));
    }

    static void checkOut(Page phone) {
        button(phone, "Check out").click();
        chooseAddress(phone);
    }

    /// Saves the resident's first address, or chooses a saved one if the page asks.
    static void chooseAddress(Page phone) {
        phone.waitForFunction(
                "() => /basket/.test(location.hash) || document.querySelector('input[type=tel], button.door')");
        var at = String.valueOf(phone.evaluate("location.hash"));
        if (at.contains("new-door")) {
            phone.locator("input[type=tel]").fill("13800138000");
            phone.locator("button.big").click();
        } else if (at.contains("door")) {
            phone.locator("button.door").first().click();
        }
        phone.waitForFunction("() => !location.hash.includes('door')");
    }

    static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }

    static Locator button(Locator within, String name) {
        return within.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name));
    }

    /// Waits until a page is stored for offline use. Playwright's `waitForFunction` would not await the promise.
    static void awaitCached(Page page, String path) {
        Awaitility.await()
                .pollInSameThread()
                .atMost(Duration.ofSeconds(60))
                .until(() -> Boolean.TRUE.equals(page.evaluate("async path => !!(await caches.match(path))", path)));
    }
}
