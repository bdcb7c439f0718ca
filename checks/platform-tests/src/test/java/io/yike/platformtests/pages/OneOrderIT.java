package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// One order through three browsers: the buyer's, the clerk's and the courier's.
@ExtendWith(RunningDemo.Resolver.class)
class OneOrderIT {

    private static final Pattern CODE = Pattern.compile("\\d{3} \\d{3}");

    @Test
    void deliversAnOrderWithAnOfflineHandOver(RunningDemo demo) {
        var courier = demo.visit("courier", 390, "en-GB");
        var storePage = demo.visit("clerk?alone", 1024, "en-GB");
        var buyer = demo.visit("resident", 390, "en-GB");
        beginShift(courier);
        var operator = demo.visit("operator", 1024, "en-GB");
        var others = others(operator, courier);
        others.forEach(id -> Api.post(operator, "/v1/couriers/" + id + "/shift/end", Map.of()));
        try {
            deliver(buyer, storePage, courier);
        } finally {
            others.forEach(id -> Api.post(operator, "/v1/couriers/" + id + "/shift/start", Map.of()));
        }
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static void deliver(Page buyer, Page storePage, Page courier) {
        buyTwo(buyer);

        // Simulated residents may have ordered too, so find the card by its item.
        var card = storePage.locator("article", new Page.LocatorOptions().setHasText("Jasmine tea"));
        card.getByText("Out of stock").click();
        storePage
                .getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(Pattern.compile("one less$")))
                .first()
                .click();
        press(storePage, "Accept with changes");
        var bagCode = code(card.locator(".digits"));
        card.getByText("Ready", new Locator.GetByTextOptions().setExact(true)).click();

        button(courier, "Accept").click(new Locator.ClickOptions().setTimeout(90_000));
        press(courier, "Arrived at store");
        type(courier, bagCode);
        assertThat(buyer.locator(".steps")).containsText("Picked up");
        assertThat(buyer.locator("h1")).containsText(Pattern.compile("#\\d+"));
        assertThat(buyer.locator(".courier")).containsText("Your courier");

        var doorCode = code(buyer.locator(".digits").first());
        courier.context().setOffline(true);
        press(courier, "Arrived at customer");
        // The courier confirms the cash before entering the code.
        courier.locator("main label").getByText("Collected").click();
        type(courier, doorCode);
        assertThat(courier.locator(".chip")).containsText("2 to sync");
        assertThat(courier.locator(".closing")).containsText("Saved on this phone");
        courier.context().setOffline(false);

        assertThat(buyer.locator("main")).containsText("Delivered");
        assertThat(courier.locator(".chip")).containsText("Synced");
        assertThat(buyer.locator(".courier")).hasCount(0);
        ratesAndRequestsAnInvoice(buyer, storePage);
    }

    private static void ratesAndRequestsAnInvoice(Page buyer, Page storePage) {
        String text = "Order " + UUID.randomUUID().toString().substring(0, 8);
        buyer.getByLabel("4 stars").check();
        buyer.getByLabel("Your review").fill(text);
        press(buyer, "Submit rating");
        assertThat(buyer.locator(".rating")).containsText(text);
        ShoppingJourneyIT.link(buyer, "Request invoice").click();
        buyer.getByLabel("Name or company").fill(text);
        press(buyer, "Save");
        assertThat(buyer.locator("main")).containsText("Requested from the store");

        storePage.evaluate("location.hash = '#/ratings'");
        var rows = storePage.locator("li", new Page.LocatorOptions().setHasText(text));
        rows.getByText("Mark as issued").click();
        assertThat(rows).hasCount(1);
        rows.getByText("Reply").click();
        storePage.getByLabel("Your reply").fill("Thank you");
        press(storePage, "Publish reply");
        assertThat(rows).containsText("Thank you");
        buyer.reload();
        assertThat(buyer.locator(".rating")).containsText("Thank you");
    }

    /// The ids of all other couriers, who might otherwise get the delivery.
    static List<String> others(Page operator, Page courier) {
        var own = Api.get(courier, "/session").path("parties").path(0).asString();
        return Api.get(operator, "/v1/couriers?limit=200")
                .path("items")
                .valueStream()
                .map(each -> each.path("courierId").asString())
                .filter(id -> !own.endsWith(id))
                .toList();
    }

    static void buyTwo(Page buyer) {
        fillBasket(buyer);
        ShoppingJourneyIT.button(buyer, "Place order").click();
    }

    static void fillBasket(Page buyer) {
        ShoppingJourneyIT.addTea(buyer);
        ShoppingJourneyIT.button(buyer, "Cart, 1 item").click();
        ShoppingJourneyIT.button(buyer.locator("dialog"), "Add one more: Jasmine tea")
                .click();
        ShoppingJourneyIT.button(buyer.locator("dialog"), "Check out").click();
        ShoppingJourneyIT.chooseAddress(buyer);
    }

    static void beginShift(Page courier) {
        var begin = button(courier, "Start shift");
        // The simulated courier first finishes the delivery that was in progress when the visitor logged in.
        begin.or(courier.getByText("No orders right now"))
                .first()
                .waitFor(new Locator.WaitForOptions().setTimeout(90_000));
        if (begin.isVisible()) {
            begin.click();
        }
    }

    static void press(Page page, String name) {
        button(page, name).first().click();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static String code(Locator place) {
        assertThat(place).containsText(CODE);
        var found = CODE.matcher(place.innerText());
        assertThat(found.find()).isTrue();
        return Objects.requireNonNull(found.group()).replace(" ", "");
    }

    static void type(Page page, String code) {
        code.chars().forEach(digit -> press(page, String.valueOf((char) digit)));
    }
}
