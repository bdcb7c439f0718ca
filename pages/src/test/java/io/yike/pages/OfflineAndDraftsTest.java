package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitUntilState;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Pages are cached for slow and lost connections, and unfinished forms survive a reload.
class OfflineAndDraftsTest extends PageTest {

    /// Shorter than the pages' request timeout, so the page must have come from the cache.
    private static final double CACHE_TIMEOUT_MS = 10_000;

    @Test
    void opensFromTheCacheWhenRequestsHang() {
        platform.courier.assignDelivery("picked_up");
        Page phone = openCourierApp();
        awaitCached(phone, platform.pages.version());

        platform.isHanging = true;
        phone.navigate("about:blank");
        phone.navigate(
                platform.uri() + "/courier/",
                new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT).setTimeout(CACHE_TIMEOUT_MS));

        phone.getByText("我已到达").waitFor(new Locator.WaitForOptions().setTimeout(CACHE_TIMEOUT_MS));
        // The session is not confirmed yet, so the step is only queued.
        press(phone, "我已到达");
        assertThat(phone.locator(".pad")).isVisible();
    }

    @Test
    void opensANewReleaseOnceItIsFullyCached() {
        ServedPages next = new ServedPages(Map.of("en", Map.of("web.join", "Join us")));
        platform.courier.assignDelivery("picked_up");
        Page phone = openCourierApp();
        awaitCached(phone, platform.pages.version());

        // The network is slower than the service worker's wait, so the cached page opens.
        platform.delay = Duration.ofMillis(400);
        platform.pages = next;
        phone.reload();
        assertThat(phone.getByText("我已到达")).isVisible();
        platform.delay = Duration.ZERO;
        awaitCached(phone, next.version());
        platform.isDisconnected = true;
        phone.reload();

        assertThat(phone.getByText("我已到达")).isVisible();
        assertThat(phone.locator("script[src*=bundle-]").getAttribute("src")).contains(next.version());
    }

    /// Waits until this version of the page is cached for offline use.
    private static void awaitCached(Page page, String version) {
        page.waitForCondition(() -> (boolean) page.evaluate(
                "async version => { const kept = await caches.match('/courier/'); return !!navigator.serviceWorker.controller && !!kept && (await kept.text()).includes(version); }",
                version));
    }

    @Test
    void restoresAHalfFilledStopFormAfterAReload() {
        FakeCrew.logIn(platform);
        Page crewPage = browsers.open(platform.uri() + "/crew/", 390, "zh-CN");
        press(crewPage, "上报异常");
        crewPage.getByText("部分收取").click();
        crewPage.getByLabel("桌子：实收数量").selectOption("0");
        crewPage.getByText("超大或超重").click();
        crewPage.locator("input[type=file]")
                .setInputFiles(new FilePayload(
                        "table.png", "image/png", Base64.getDecoder().decode(CourierPageTest.PIXEL_PNG)));
        assertThat(crewPage.getByText("已拍照")).isVisible();

        crewPage.reload();

        assertThat(crewPage.getByText("已拍照")).isVisible();
        press(crewPage, "提交，去下一站");
        platform.waitFor("POST /v1/photos");
        crewPage.waitForCondition(
                () -> platform.idempotentRequests.stream().anyMatch(call -> call.endsWith("/finish")));
        crewPage.waitForCondition(() ->
                (boolean) crewPage.evaluate("!Object.keys(sessionStorage).some(name => name.startsWith('draft'))"));
    }

    @Test
    void restoresACounterOrderAfterAReload() {
        Page storePage = browsers.open(platform.uri() + "/store/#/counter", 1024, "zh-CN");
        storePage.getByRole(AriaRole.SEARCHBOX).fill("乌龙");
        assertThat(storePage.locator("main ul")).containsText("乌龙茶");
        storePage.keyboard().press("Enter");
        storePage.getByLabel("收货人").fill("林");

        storePage.reload();

        assertThat(storePage.locator("main ul")).containsText("乌龙茶");
        assertThat(storePage.getByLabel("收货人")).hasValue("林");
        press(storePage, "清空");
        storePage.reload();
        assertThat(storePage.getByText("请扫描商品")).isVisible();
    }
}
