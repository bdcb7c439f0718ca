package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Double taps, a second tab and the back button must place only one order.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class OnceIT {

    private static final Pattern AN_ORDER = Pattern.compile(".*/resident/order/\\?id=.*");

    @Test
    void ordersOnceDespiteDoubleTapsInTwoTabs(RunningDemo demo) {
        // The first order asks for the address, and later ones reuse it.
        var first = demo.visit("resident", 390, "en-GB");
        fillTheBasket(first);
        ShoppingJourneyIT.button(first, "Place order").click();
        assertThat(first).hasURL(AN_ORDER);

        var phone = demo.visit("resident", 390, "en-GB");
        var before = orders(phone);
        fillTheBasket(phone);

        // Navigate back and forward during the checkout.
        phone.goBack();
        assertThat(ShoppingJourneyIT.button(phone, "Cart, 1 item")).isVisible();
        phone.goForward();
        var tab = phone.context().newPage();
        tab.navigate(phone.url());
        var both =
                List.of(ShoppingJourneyIT.button(phone, "Place order"), ShoppingJourneyIT.button(tab, "Place order"));
        both.forEach(button -> assertThat(button).isEnabled());
        // Both buttons are tapped before the first response arrives.
        phone.context().setOffline(true);
        both.forEach(Locator::dblclick);
        phone.context().setOffline(false);

        assertThat(phone).hasURL(AN_ORDER);
        assertThat(tab.getByText("Your cart is empty")).isVisible();
        assertThat(orders(phone)).hasSize(before.size() + 1).containsAll(before);

        phone.goBack();
        assertThat(phone.getByText("Jasmine tea").first()).isVisible();
        assertThat(ShoppingJourneyIT.button(phone, "Cart, ")).hasCount(0);
        phone.goForward();
        ShoppingJourneyIT.link(phone, "Cancel").click();
        assertThat(phone.locator(".bill")).isVisible();
        phone.goBack();
        assertThat(ShoppingJourneyIT.link(phone, "Cancel")).isVisible();
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static void fillTheBasket(Page phone) {
        ShoppingJourneyIT.addTea(phone);
        ShoppingJourneyIT.checkOut(phone);
    }

    private static Set<String> orders(Page resident) {
        return Api.get(resident, "/v1/orders?limit=200")
                .path("items")
                .valueStream()
                .map(order -> order.path("orderId").asString())
                .collect(Collectors.toSet());
    }
}
