package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.net.URI;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A resident's journeys outside the shop: booking a room, a drop-off code and the search for outlets.
@ExtendWith(RunningDemo.Resolver.class)
class BorrowingJourneyIT {

    private static final Pattern CODE = Pattern.compile("\\d{3} \\d{3}");

    @Test
    void booksReschedulesAndCancelsTheKitchenByKeyboard(RunningDemo demo) {
        var phone = at(demo.visit("resident", 390, "en-GB"), "/resident/borrow/#/rooms");
        phone.locator("a[href*='#/thing/']")
                .filter(new Locator.FilterOptions().setHasText("Shared kitchen"))
                .first()
                .press("Enter");

        // The arrow keys move within the days.
        radio(phone, "day").first().press("ArrowRight");
        phone.locator(".hours button:not(.taken)").first().press("Space");
        button(phone, "Confirm booking").press("Enter");

        phone.getByText("If the door has a keypad").press("Enter");
        assertThat(phone.locator(".thecode .say")).hasText(CODE);
        assertThat(Browsers.obstacles(phone)).isEmpty();
        var code = phone.locator(".thecode .say").innerText();

        phone.getByText("Change time").click();
        phone.locator(".hours button:enabled").last().click();
        button(phone, "Confirm new time").click();
        assertThat(phone.locator(".thecode .say")).not().hasText(code);

        button(phone, "Cancel booking").click();
        assertThat(phone.getByRole(AriaRole.DIALOG)).containsText("Cancellation is free");
        button(phone.getByRole(AriaRole.DIALOG), "Cancel booking").click();
        assertThat(phone.locator("main")).containsText("Cancelled");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void showsTheDropOffCodeOffline(RunningDemo demo) {
        var phone = at(demo.visit("resident", 390, "zh-CN", "size=elder"), "/resident/away/#/points/paper");
        phone.locator(".list a").first().click();
        button(phone, "获取投放码").click();
        assertThat(phone.locator(".digits")).hasText(CODE);
        var code = phone.locator(".digits").innerText();

        at(phone, "/resident/codes/");
        assertThat(phone.locator("main")).containsText(code);
        assertThat(Browsers.obstacles(phone)).isEmpty();
        // A page is stored for offline use once all its files have loaded.
        ShoppingJourneyIT.awaitCached(phone, "/resident/codes/");
        phone.context().setOffline(true);
        phone.reload();

        assertThat(phone.locator("main")).containsText(code);
        phone.context().setOffline(false);
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void findsTheCobblerAndADrillByPinyin(RunningDemo demo) {
        var phone = at(demo.visit("resident", 390, "en-GB"), "/resident/nearby/?q=cobbler");
        phone.locator(".outlet b", new Page.LocatorOptions().setHasText("Shoe Repair"))
                .first()
                .click();
        assertThat(phone.locator("dialog a[href^='tel:']")).isVisible();
        assertThat(phone.locator("dialog summary")).containsText("Today");

        at(phone, "/resident/borrow/?q=dianzuan#/tools");
        assertThat(phone.locator("a[href*='#/thing/']").first()).containsText("drill");
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static Page at(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
        return page;
    }

    private static Locator radio(Page page, String name) {
        return page.locator("input[name=%s]:enabled".formatted(name));
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static Locator button(Locator in, String name) {
        return in.getByRole(
                AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }
}
