package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.ShoppingJourneyIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Geolocation;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A visitor without an account gets from the home page to a first order. The taps and typed fields are counted.
@ExtendWith(RunningDemo.Resolver.class)
class FirstOrderIT {

    private int taps;
    private int fields;

    @Test
    void browsesFirstAndLogsInAtCheckout(RunningDemo demo) throws IOException {
        URI gateway = demo.data().findRunning("gateway|services").orElseThrow();
        String number = "137"
                + Long.toString(System.nanoTime() % 100_000_000 + 100_000_000).substring(1);
        Page phone = demo.open(gateway.resolve("/resident/"), 390, "en-GB");
        var centre = Api.get(phone, "/city.json").path("centre");
        phone.context().grantPermissions(List.of("geolocation"));
        phone.context()
                .setGeolocation(new Geolocation(
                        centre.path("lat").asDouble(), centre.path("lng").asDouble()));

        assertThat(phone.locator(".hero")).containsText("delivery");
        assertThat(phone.locator(".tiles li").first()).isVisible();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        // If no product can be added directly, opens a size chooser first. That tap is not counted, because
        // the count is for a product with one size.
        if (button(phone, "Add to cart: ").count() == 0) {
            button(phone, "Choose size").first().click();
        }
        tap(button(phone, "Add to cart").first());
        tap(button(phone, "Check out"));

        type(phone.getByLabel("Phone number or email address"), number);
        tap(button(phone, "Send me a code"));
        type(phone.getByLabel("Code", new Page.GetByLabelOptions().setExact(true)), demo.codeSentTo(number));
        tap(button(phone, "Log in"));

        tap(button(phone, "Use my location"));
        assertThat(phone.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)))
                .not()
                .isEmpty();
        type(phone.getByLabel("Apartment, floor or unit"), "501");
        type(phone.getByLabel("Recipient"), "Zhou");
        assertThat(phone.locator("input[type=tel]")).not().isEmpty();
        tap(button(phone, "Save address"));
        assertThat(phone.locator(".lines li")).hasCount(1);
        tap(button(phone, "Place order"));

        String order = "/v1/orders/" + ShoppingJourneyIT.placedOrder(phone);
        assertThat(Api.get(phone, order).at("/recipient/phone").asString()).endsWith(number);
        assertThat(taps).isEqualTo(7);
        assertThat(fields).isEqualTo(4);
        Api.cancelOrder(phone, order);
        assertThat(demo.browserErrors()).isEmpty();
    }

    private void tap(Locator control) {
        control.click();
        taps++;
    }

    private void type(Locator field, String text) {
        field.fill(text);
        fields++;
    }
}
