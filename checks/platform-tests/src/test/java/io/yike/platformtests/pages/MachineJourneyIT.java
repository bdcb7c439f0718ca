package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.net.URI;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A resident buys from the demo's vending machine, whose simulated cloud calls the real services.
@ExtendWith(RunningDemo.Resolver.class)
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class MachineJourneyIT {

    @Test
    void paysForOneOfTwoCansIfTheOtherJams(RunningDemo demo) {
        var keypad = demo.visit("keypad", 390, "en-GB");
        var phone = orderAtTheMachine(demo, "Chilled orange soda", 2);

        enter(keypad, phone, "Dispensed 1 of 2");

        assertThat(phone.locator("main")).containsText("Collected");
        assertThat(phone.locator(".bill .sum dd")).hasText(Pattern.compile(".*4\\.00"));
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void paysNothingIfNoCanFalls(RunningDemo demo) {
        var keypad = demo.visit("keypad", 390, "en-GB");
        var phone = orderAtTheMachine(demo, "Chilled mint soda", 1);

        enter(keypad, phone, "cancelled free of charge");

        assertThat(phone.locator("main")).containsText("Cancelled");
        var path = "/v1/orders/" + ShoppingJourneyIT.placedOrder(phone);
        phone.waitForCondition(
                () -> Api.get(phone, path).at("/payment/status").asString().equals("released"));
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static Page orderAtTheMachine(RunningDemo demo, String item, int cans) {
        var phone = demo.visit("resident", 390, "en-GB");
        // Waits for the home page, which stores the login link's address that the shop page needs.
        assertThat(phone.locator(".hero")).containsText(" min");
        phone.navigate(URI.create(phone.url()).resolve("/resident/shop/").toString());
        phone.locator("a.machine").click();
        for (int can = 0; can < cans; can++) {
            phone.locator(".lanes .ware", new Page.LocatorOptions().setHasText(item))
                    .getByRole(AriaRole.BUTTON)
                    .last()
                    .click();
        }
        phone.locator(".cart .go").click();
        phone.locator("button[name=payment]").click();
        assertThat(phone.locator("dialog")).not().containsText("Cash at the store");
        phone.locator("dialog .choice:enabled").last().click();
        assertThat(phone.locator("main")).containsText("Vending machine: enter your code there");
        phone.locator("button.go.big").click();
        return phone;
    }

    private static void enter(Page keypad, Page phone, String display) {
        assertThat(phone.locator(".digits")).hasText(Pattern.compile("\\d{3} \\d{3}"));
        assertThat(phone.locator("main")).containsText("Vending machine");
        keypad.getByLabel("One piece jams").check();
        keypad.getByLabel("Collection code")
                .pressSequentially(phone.locator(".digits").innerText().replace(" ", ""));
        assertThat(keypad.locator(".display")).containsText(display);
    }
}
