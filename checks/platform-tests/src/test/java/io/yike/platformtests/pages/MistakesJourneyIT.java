package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.platformtests.pages.OneOrderIT.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.math.BigDecimal;
import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// A store and an operator put three orders of two teas right, and every party's statement follows.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class MistakesJourneyIT {

    private static final String REASON = "The bottles broke in the fall";

    private final Page courier;
    private final Page store;
    private final Page buyer;
    private final Page city;

    MistakesJourneyIT(RunningDemo demo) {
        courier = demo.visit("courier", 390, "en-GB");
        store = demo.visit("clerk?alone", 1280, "en-GB");
        buyer = demo.visit("resident", 390, "en-GB");
        city = demo.visit("operator", 1440, "en-GB");
    }

    @Test
    void cancelsOneOrderRefundsAnItemOfAnotherAndCompensatesARuinedBag(RunningDemo demo) {
        OneOrderIT.beginShift(courier);
        var others = OneOrderIT.others(city, courier);
        others.forEach(id -> Api.post(city, "/v1/couriers/" + id + "/shift/end", Map.of()));
        try {
            refundsOneTea(accepted());
            compensates(accepted());
            cancels(accepted());
        } finally {
            others.forEach(id -> Api.post(city, "/v1/couriers/" + id + "/shift/start", Map.of()));
        }
        assertThat(demo.browserErrors()).isEmpty();
    }

    private void cancels(String orderId) {
        ShoppingJourneyIT.button(courier, "Accept").click(new Locator.ClickOptions().setTimeout(90_000));
        assertThat(courier.getByText("Arrived at store")).isVisible();
        ShoppingJourneyIT.button(card(), "More").click();
        ShoppingJourneyIT.button(card(), "Cancel order").click();
        dialog(store).getByText("Sold out").click();
        assertThat(dialog(store)).containsText("The customer pays nothing, and neither do you");
        ShoppingJourneyIT.button(dialog(store), "Cancel order").click();

        await(orderId, "cancelled");
        assertThat(courier.locator(".notices")).containsText("The store cannot serve the order");
        assertThat(Api.get(buyer, "/v1/orders/" + orderId + "/money")
                        .at("/kept/amount")
                        .asLong(-1))
                .isZero();
        assertThat(line(store, orderId).isMissingNode()).isTrue();
    }

    private void refundsOneTea(String orderId) {
        var delivery = pickedUp(orderId);
        press(courier, "Arrived at customer");
        courier.locator("main label").getByText("Collected").click();
        OneOrderIT.type(
                courier,
                Api.get(buyer, delivery + "/recipient-code").path("code").asString());
        long tea = await(orderId, "completed").at("/goodsTotal/amount").asLong() / 2;
        store.waitForCondition(() -> !line(store, orderId).isMissingNode());
        long commission = line(store, orderId).at("/amounts/commission").asLong();
        var couriersLine = line(courier, orderId);

        store.evaluate("id => location.hash = '#/history/' + id", orderId);
        press(store, "Refund");
        dialog(store).getByRole(AriaRole.CHECKBOX).first().check();
        ShoppingJourneyIT.button(dialog(store), "One less: Jasmine tea").click();
        press(store, "Refund " + yuan(tea));

        long earned = tea + commission / 2;
        assertThat(store.locator(".past-order .bill .sum")).containsText(yuan(earned));
        assertThat(line(store, orderId).at("/amounts/refund").asLong()).isEqualTo(-tea);
        assertThat(line(store, orderId).at("/earned/amount").asLong()).isEqualTo(earned);
        assertThat(line(courier, orderId)).isEqualTo(couriersLine);
        assertThat(Api.get(buyer, "/v1/orders/" + orderId + "/money")
                        .at("/refundDue/amount")
                        .asLong())
                .isEqualTo(tea);
    }

    /// The courier reports a broken vehicle and no damage, so no rule compensates the store.
    private void compensates(String orderId) {
        var delivery = pickedUp(orderId);
        Api.post(courier, delivery + "/fail", Map.of("reason", "vehicle_broken"));
        Api.post(store, delivery + "/return", Map.of());
        long goods = await(orderId, "returned").at("/goodsTotal/amount").asLong();

        go(city, "/city/?view=orders&id=" + orderId);
        press(city, "Post an adjustment");
        city.getByLabel("Who pays?").selectOption("city");
        city.getByLabel("Who is paid?").selectOption(party(store));
        city.getByLabel("Amount").fill(yuan(goods).substring(1));
        city.getByLabel("Reason").fill(REASON);
        press(city, "Continue");
        press(city, "Post " + yuan(goods));
        assertThat(city.getByText("Adjustment posted")).isVisible();

        store.evaluate("id => location.hash = '#/history/' + id", orderId);
        store.reload();
        assertThat(store.locator(".past-order .bill .sum")).containsText(yuan(goods));
        assertThat(store.locator(".past-order")).containsText(REASON);
        assertThat(store.locator(".notices")).containsText(REASON);
        assertThat(store.locator(".notices")).not().containsText("got a refund");
        assertThat(courier.locator(".notices .card")).containsText("This trip is not paid");
        assertThat(line(store, orderId).at("/net/amount").asLong()).isEqualTo(goods);
        assertThat(line(city, "city", orderId).at("/net/amount").asLong()).isEqualTo(-goods);
        assertThat(line(courier, orderId).at("/net/amount").asLong(0)).isZero();
    }

    private String accepted() {
        go(store, "/store/");
        go(buyer, "/resident/");
        OneOrderIT.buyTwo(buyer);
        buyer.waitForURL(Pattern.compile("[?&]id="));
        ShoppingJourneyIT.button(card(), "Accept").click();
        return buyer.url().replaceFirst(".*[?&]id=([^&#]+).*", "$1");
    }

    /// Returns the delivery's path.
    private String pickedUp(String orderId) {
        card().getByText("Ready", new Locator.GetByTextOptions().setExact(true)).click();
        ShoppingJourneyIT.button(courier, "Accept").click(new Locator.ClickOptions().setTimeout(90_000));
        press(courier, "Arrived at store");
        var delivery = "/v1/deliveries/"
                + Api.get(store, "/v1/deliveries?orderId=" + orderId)
                        .at("/items/0/deliveryId")
                        .asString();
        OneOrderIT.type(
                courier, Api.get(store, delivery + "/bag-code").path("code").asString());
        assertThat(buyer.locator(".courier")).containsText("Your courier");
        courier.waitForCondition(
                () -> Api.get(courier, delivery).path("state").asString().equals("picked_up"));
        return delivery;
    }

    private JsonNode await(String orderId, String state) {
        var path = "/v1/orders/" + orderId;
        buyer.waitForCondition(
                () -> Api.get(buyer, path).path("state").asString().equals(state));
        return Api.get(buyer, path);
    }

    /// Simulated residents may have ordered too, so the card is found by its item.
    private Locator card() {
        return store.locator("article", new Page.LocatorOptions().setHasText("Jasmine tea"));
    }

    /// Returns the order's line in the statement of the page's user.
    private static JsonNode line(Page page, String orderId) {
        return line(page, party(page), orderId);
    }

    private static JsonNode line(Page page, String party, String orderId) {
        var today = LocalDate.now(ZoneOffset.UTC);
        var statement = Api.get(
                page,
                "/v1/accounts/%s/statement?from=%s&to=%s&orderId=%s"
                        .formatted(party, today.minusDays(1), today.plusDays(1), orderId));
        assertThat(statement.has("lines")).as(statement.toString()).isTrue();
        return statement.at("/lines/0");
    }

    private static String party(Page page) {
        return Api.get(page, "/session").at("/parties/0").asString();
    }

    private static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }

    private static void go(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
    }

    private static String yuan(long fen) {
        return "¥" + BigDecimal.valueOf(fen, 2);
    }
}
