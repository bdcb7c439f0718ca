package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A store calls a courier for goods that it does not list.
class CourierOnlyPageTest extends PageTest {

    @Test
    void queriesANameThatLooksLikeAlcoholAndThenOffersTheTrackingLink() {
        var api = new FakeRecycling(platform);
        platform.stubs.put(
                "POST /v1/quotes",
                request -> String.valueOf(request).contains("needsNoLicence=true")
                        ? Map.of("quoteId", "q", "serviceable", true, "total", FakeStore.money(4950))
                        : Map.of("quoteId", "q", "serviceable", false, "reason", "licence_missing"));
        api.stub("POST /v1/orders", "{'orderId': 'o1', 'trackingUrl': 'https://yike.example/track/#t'}");
        Page phone = browsers.open(platform.uri() + "/store/", 390, "en-GB");

        phone.getByText("Only call a courier").click();
        phone.getByLabel("Value of the goods").fill("45,50");
        phone.getByLabel("What is in the bag").fill("Wine gums");
        press(phone, "Not listed? Choose on the map");
        phone.locator("yike-map").click();
        phone.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)).fill("3 Elm Row");
        phone.locator("input[name=name]").fill("Lin");
        phone.locator("input[name=phone]").fill("13800138000");
        phone.getByLabel("It is not alcohol, tobacco or medicine").check();
        screenshot(phone, "courier-only", true);
        press(phone, "Order · ¥49.50");

        assertThat(phone.getByText("Copy the tracking link")).isVisible();
        screenshot(phone, "courier-only-slip");
        assertThat(api.received("POST /v1/orders").path("lines")).isEqualTo(FakeRecycling.json("""
                [{'sku': 'unlisted', 'name': 'Wine gums', 'quantity': 1, 'unitPrice': {'amount': 4550, 'currency': 'CNY'},
                  'unlisted': {'ageCheck': false, 'needsNoLicence': true}}]"""));
    }

    @Test
    void theBoardShowsTheRecipientAndTheAmountInsteadOfATickBox() {
        Map<String, Object> offer = platform.store.find(platform.store.offer(A_MINUTE));
        offer.put("kind", "counter");
        offer.put("lines", List.of(FakeStore.line(1, "yike:unlisted", "Goods", 1, "refused", 4000)));
        new FakeRecycling(platform).stub("GET /v1/orders/" + offer.get("orderId"), """
                {'total': {'amount': 4400, 'currency': 'CNY'}, 'recipient': {'name': 'Lin', 'phone': '+8613800138000'},
                 'destination': {'point': {'lat': 31.23, 'lng': 121.47}, 'address': '3 Elm Row'}}""");
        Page phone = browsers.open(platform.uri() + "/store/", 390, "en-GB");

        press(phone, "Accept");
        assertThat(phone.locator("[aria-labelledby^=pack-]")).containsText("Lin · ¥44.00");
        assertThat(phone.locator("article .tick")).hasCount(0);
        screenshot(phone, "courier-only-card");
        press(phone, "Ready");

        assertThat(phone.locator("[aria-labelledby^=ready-]")).containsText("3 Elm Row");
    }
}
