package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.FakePlatform.Login;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/// After a lost login, sleep or a double tap, a user's action counts once and is not lost.
class InterruptionsTest extends PageTest {

    /// The time in which a page must catch up after the phone slept.
    private static final LocatorAssertions.IsVisibleOptions SOON =
            new LocatorAssertions.IsVisibleOptions().setTimeout(3000);

    /// The session is lost, as when Redis restarts.
    @Test
    void resendsAnInterruptedActionAfterTheLogin() {
        Page storePage = openStoreApp();
        String offer = platform.store.offer(A_MINUTE);
        assertThat(storePage.locator(".ring")).isVisible();

        platform.login = Login.UNKNOWN;
        press(storePage, "接单");
        platform.waitFor("POST /v1/offers/" + offer + "/accept");
        platform.login = Login.LOST;

        assertThat(storePage.locator(".digits")).containsText("481 936");
        assertThat(platform.requests).anyMatch(call -> call.startsWith("GET /session/start"));
        assertThat(platform.idempotentRequests).containsExactly("POST /v1/offers/" + offer + "/accept");
    }

    @Test
    void returnsToTheSameViewAfterTheLogin() {
        Page storePage = browsers.open(platform.uri() + "/store/#/stock", 1024, "zh-CN");
        assertThat(storePage.getByRole(AriaRole.SEARCHBOX)).isVisible();

        // A network change makes the page send its requests again at once. The timer is set first, because the
        // page may leave for the login as soon as that is lost.
        storePage.evaluate("setInterval(() => dispatchEvent(new Event('online')), 500)");
        platform.login = Login.LOST;

        platform.waitFor("GET /session/start?to=%2Fstore%2F");
        assertThat(storePage.getByRole(AriaRole.SEARCHBOX)).isVisible();
        assertThat(storePage).hasURL(platform.uri() + "/store/#/stock");
    }

    @Test
    void acceptsOnceInTwoTabs() {
        Page storePage = openStoreApp();
        Page other = storePage.context().newPage();
        other.navigate(platform.uri() + "/store/");
        String offer = platform.store.offer(A_MINUTE);
        assertThat(storePage.locator(".ring")).isVisible();
        assertThat(other.locator(".ring")).isVisible();

        // Both tabs accept before either gets the other's change.
        platform.isPaused = true;
        press(storePage, "接单");
        press(other, "接单");
        platform.isPaused = false;

        assertThat(storePage.locator(".digits")).containsText("481 936");
        assertThat(other.locator(".digits")).containsText("481 936");
        assertThat(storePage.locator(".toast")).hasCount(0);
        assertThat(other.locator(".toast")).hasCount(0);
        assertThat(platform.store.find(offer)).containsEntry("state", "accepted");
    }

    @Test
    void logsOutOfAllTabs() {
        platform.courier.assignDelivery("picked_up");
        Page phone = openCourierApp();
        Page other = phone.context().newPage();
        other.navigate(platform.uri() + "/courier/#/me");
        press(other, "退出登录");
        assertThat(other.locator(".doors")).isVisible();

        assertThat(phone.getByText("Password?")).isVisible();
        phone.navigate(platform.uri() + "/icon.svg");
        assertThat(phone.evaluate("Object.keys(localStorage).filter(name => /^(trip|courier)/.test(name)).length"))
                .isEqualTo(0);
    }

    /// The connection has died silently during the sleep.
    @Test
    void catchesUpAtOnceAfterAPhoneHasSlept() {
        Page storePage = openStoreApp();
        String gone = platform.store.offer(A_MINUTE);
        assertThat(storePage.locator(".ring")).isVisible();

        platform.isHanging = true;
        platform.store.end(gone, "withdrawn");
        Awaitility.await().until(() -> platform.unanswered.get() > 0);
        platform.store.offer(A_MINUTE);
        platform.isHanging = false;
        storePage.evaluate("{ const now = Date.now; Date.now = () => now() + 3_600_000 }");

        assertThat(storePage.getByText("订单已取消")).isVisible(SOON);
        assertThat(storePage.locator(".ring")).isVisible(SOON);
    }

    /// The limit is five seconds, plus a margin for a busy machine.
    @Test
    void warnsAClerkWhenRequestsHang() {
        Page storePage = openStoreApp();
        assertThat(storePage.getByText("暂无新订单")).isVisible();

        platform.isHanging = true;

        assertThat(storePage.locator(".lost")).isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(7000));
    }

    @Test
    void aDoubleTapDoesNotAcceptTheNextOrder() {
        Page storePage = openStoreApp();
        String first = platform.store.offer(A_MINUTE);
        String second = platform.store.offer(A_MINUTE);
        assertThat(storePage.locator(".ring")).hasCount(2);
        Locator accept = storePage.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("接单"));

        accept.first().dblclick(new Locator.DblclickOptions().setDelay(60));

        assertThat(storePage.locator(".digits")).containsText("481 936");
        assertThat(platform.store.find(second)).containsEntry("state", "open");
        assertThat(platform.idempotentRequests).containsExactly("POST /v1/offers/" + first + "/accept");
        // The guard against double taps lasts only a moment.
        accept.click();
        assertThat(storePage.locator(".ring")).hasCount(0);
    }

    @Test
    void aDoubleTapDoesNotRecordTheCouriersNextStep() {
        platform.courier.assignDelivery("");
        platform.courier.offer();
        Page phone = openCourierApp();
        Locator accept = phone.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("接单"));

        accept.dblclick(new Locator.DblclickOptions().setDelay(60));

        assertThat(phone.getByText("我已到店")).isVisible();
        assertThat(platform.courier.actions).isEmpty();
        assertThat(phone.locator(".toast")).hasCount(0);
    }
}
