package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A clerk's first order of the day.
@ExtendWith(RunningDemo.Resolver.class)
class ClerkJourneyIT {

    private static final Pattern BAG_CODE = Pattern.compile("\\d{3} \\d{3}");
    private static final Pattern NUMBER = Pattern.compile("#\\d+");

    @Test
    void acceptsAndPacksAResidentsOrder(RunningDemo demo) {
        var storePage = demo.visit("clerk", 1024, "en-GB");

        press(storePage, "Accept");
        storePage.evaluate("() => { window.print = () => {}; }");
        ShoppingJourneyIT.button(storePage.locator("[aria-labelledby=column-accepted]"), "More")
                .click();
        press(storePage, "Print ticket");
        assertThat(storePage.locator(".ticket h1")).hasText(NUMBER);
        assertThat(storePage.locator(".ticket")).containsText(BAG_CODE);
        press(storePage, "Ready");

        assertThat(storePage.locator("main")).containsText(BAG_CODE);
        assertThat(Browsers.obstacles(storePage)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// A counter order for a customer without a phone, entered with only the keyboard or scanner.
    @Test
    void takesAnOrderAtTheCounterByKeyboardAlone(RunningDemo demo) {
        var storePage = demo.visit("clerk?alone", 1024, "en-GB");
        storePage
                .getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Counter order"))
                .click();

        storePage.getByRole(AriaRole.SEARCHBOX).fill("kele");
        var keys = storePage.keyboard();
        keys.press("Enter");
        assertThat(storePage.getByText("Choose the item and size from the list"))
                .isVisible();
        storePage.getByRole(AriaRole.SEARCHBOX).fill("suanmeitang");
        keys.press("Enter");
        assertThat(storePage.getByRole(AriaRole.SEARCHBOX)).hasValue("");
        field(storePage, "Find a place").fill(storePage.locator("header small").innerText());
        keys.press("Enter");
        assertThat(storePage.locator(".suggestions button").first()).isFocused();
        keys.press("Enter");
        field(storePage, "Apartment, floor or unit").fill("501");
        keys.press("Tab");
        field(storePage, "Recipient").fill("Lin");
        keys.press("Tab");
        keys.type("13800138000");
        assertThat(storePage.getByText("Order · ¥")).isEnabled();
        assertThat(Browsers.obstacles(storePage)).isEmpty();
        keys.press("Enter");

        assertThat(storePage.locator(".digits")).hasText(BAG_CODE);
        // A courier would wait for an unpacked bag for ever, and later journeys need the couriers.
        pack(storePage, numberOnSlip(storePage));
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void handsAPickupOverByItsCodeAlone(RunningDemo demo) {
        var storePage = demo.visit("clerk?alone", 1024, "en-GB");
        storePage.getByText("Counter order").click();
        storePage
                .locator("label.pick")
                .getByText("Pickup", new Locator.GetByTextOptions().setExact(true))
                .click();
        storePage.getByRole(AriaRole.SEARCHBOX).fill("可乐");
        storePage.locator("button.named").first().click();
        storePage.locator("button.go.big:enabled").click();
        assertThat(storePage.locator(".digits")).hasText(BAG_CODE);
        var code = storePage.locator(".digits").innerText().replace(" ", "");
        var number = numberOnSlip(storePage);

        var card = pack(storePage, number);
        assertThat(card).containsText("Hand over");

        field(storePage, "Collection code").fill(code);
        storePage.keyboard().press("Enter");
        assertThat(storePage.getByRole(AriaRole.DIALOG)).containsText(number);
        press(storePage, "Confirm hand-over");

        assertThat(storePage.getByText(number + " Handed over")).isVisible();
        assertThat(card).hasCount(0);
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static String numberOnSlip(Page storePage) {
        assertThat(storePage.locator("#slip")).containsText(NUMBER);
        return storePage.locator("#slip").innerText().replaceFirst("(?s).*?(#\\d+).*", "$1");
    }

    /// Marks the order as ready on the board, checks that store-service confirms it, and returns its card.
    private static Locator pack(Page storePage, String number) {
        storePage.locator(".tabs a").first().click();
        var card = storePage.getByRole(
                AriaRole.ARTICLE, new Page.GetByRoleOptions().setName(number).setExact(true));
        var response = storePage.waitForResponse("**/v1/offers/*/ready", card.locator("button.go")::click);
        assertThat(response.text()).contains("\"state\":\"ready\"");
        return card;
    }

    private static Locator field(Page page, String name) {
        return page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName(name));
    }

    private static void press(Page page, String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .first()
                .click();
    }
}
