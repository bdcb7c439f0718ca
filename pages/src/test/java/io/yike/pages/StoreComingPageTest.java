package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The store's coming orders, and closing a day for which there are some.
class StoreComingPageTest extends PageTest {

    private static final String STORE = "/v1/stores/" + FakeStore.ID;
    private static final String ROUND = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b38";

    @Test
    void listsOrdersByDayAndSlotWithTheGoodsThatAreShort() {
        List<Map<String, Object>> orders = List.of(
                order("2030-01-01T23:30:00Z", "Whole milk", 2, 0),
                order("2030-01-01T23:30:00Z", "Whole milk", 1, 0),
                ofRound(order("2030-01-02T09:00:00Z", "Oranges", 4, 3)),
                ofRound(order("2030-01-02T09:00:00Z", "Oranges", 4, 3)),
                order("2030-01-03T01:00:00Z", "Toast", 1, 0));
        platform.stubs.put("GET " + STORE + "/coming-orders", _ -> Map.of("items", orders));
        Page page = open("");

        page.getByText("Coming orders").click();

        Locator slots = page.locator(".slot");
        assertThat(slots.locator("h2")).containsText(new String[] {"7:30", "17:00"});
        assertThat(slots.first().locator("li")).hasCount(2);
        assertThat(slots.last().getByText("Packing sheet")).hasAttribute("href", "#/rounds/" + ROUND);
        Locator needed = page.locator("[aria-labelledby=needed] li");
        assertThat(needed.locator(".say")).hasText(new String[] {"3", "8"});
        assertThat(needed.last()).containsText("3 short");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "store-coming");

        page.locator(".coming-days .pick").last().click();
        assertThat(needed).containsText(new String[] {"Toast"});
    }

    @Test
    void saysWhenThereAreNone() {
        assertThat(open("#/coming").getByText("No orders for later")).isVisible();
    }

    @Test
    void asksBeforeClosingADayAndCancelsItsGroupBuy() {
        List<Map<String, Object>> affected = List.of(
                order("2030-01-01T23:30:00Z", "Whole milk", 2, 0),
                ofRound(order("2030-01-02T09:00:00Z", "Oranges", 4, 0)));
        platform.stubs.put(
                "POST " + STORE + "/hours-checks",
                body -> Map.of("items", body.containsKey("hours") ? affected : List.of()));
        platform.stubs.put("POST /v1/rounds/" + ROUND + "/cancel", _ -> Map.of());
        Page page = open("#/hours");
        page.locator("input[type=date]").last().fill("2030-01-02");

        press(page, "Save");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("2 orders are outside the new hours");
        assertThat(platform.store.hours()).doesNotContainKey("exceptions");
        screenshot(page, "store-closing");
        press(page, "Save and cancel them");

        assertThat(page.getByText("Saved")).isVisible();
        assertThat(platform.store.hours()).containsKey("exceptions");
        assertThat(platform.requests).anyMatch(call -> call.contains("/v1/rounds/" + ROUND + "/cancel"));
    }

    private Page open(String view) {
        return browsers.open(platform.uri() + "/store/" + view, 1180, "en-GB");
    }

    private static Map<String, Object> order(String start, String item, int quantity, int shortage) {
        Instant from = Instant.parse(start);
        return new HashMap<>(Map.of(
                "orderId", UUID.randomUUID().toString(),
                "fulfilment", "delivery",
                "window",
                        Map.of(
                                "start",
                                start,
                                "end",
                                from.plus(Duration.ofMinutes(30)).toString()),
                "offerAt", from.minus(Duration.ofMinutes(20)).toString(),
                "lines",
                        List.of(Map.of(
                                "sku",
                                item.replace(' ', '-'),
                                "name",
                                item,
                                "quantity",
                                quantity,
                                "counted",
                                5,
                                "shortage",
                                shortage)),
                "storeTotal", FakeStore.money(quantity * 1_250)));
    }

    private static Map<String, Object> ofRound(Map<String, Object> order) {
        order.remove("offerAt");
        order.put("roundId", ROUND);
        return order;
    }
}
