package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// What happens after an order: a buyer changes a rating, a platform refunds, and a store invoices the rest.
class AfterSalesPageTest extends PageTest {

    private static final String ID = "01937f3c-6f4e-7a10-8f6b-0f0f3d1c2901";
    private static final String ORDER = "/v1/orders/" + ID;

    private final List<Map<String, Object>> sent = new CopyOnWriteArrayList<>();
    private volatile Map<String, Object> rating = Map.of("ratingId", "7", "stars", 1, "comment", "Cold");

    @Test
    void changesAndWithdrawsARating() {
        platform.party = "resident:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b11";
        platform.stubs.put("GET " + ORDER, _ -> completedOrder());
        platform.stubs.put("GET " + ORDER + "/rating", _ -> rating);
        platform.stubs.put("PUT /v1/ratings/7", body -> {
            sent.add(body);
            rating = Map.of("ratingId", "7", "stars", 4, "comment", "Replaced");
            return rating;
        });
        platform.stubs.put("DELETE /v1/ratings/7", _ -> Map.of());
        Page page = browsers.open(platform.uri() + "/resident/order/?id=" + ID, 390, "en-GB");

        press(page, "Edit rating");
        assertThat(page.getByLabel("Your review")).hasValue("Cold");
        page.getByLabel("4 stars").check();
        page.getByLabel("Your review").fill("Replaced");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Submit rating");

        assertThat(page.locator(".rating")).containsText("Replaced");
        assertThat(sent).containsExactly(Map.of("stars", 4, "comment", "Replaced"));

        press(page, "Edit rating");
        press(page, "Withdraw rating");

        assertThat(page.getByText("Rating withdrawn")).isVisible();
        assertThat(platform.requests).anyMatch(request -> request.startsWith("DELETE /v1/ratings/7"));
    }

    @Test
    void refundsAtThePlatformsOwnCost() {
        platform.party = "platform:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b12";
        platform.stubs.put("GET " + ORDER, _ -> completedOrder());
        for (String list :
                List.of(ORDER + "/events", "/v1/webhook-deliveries", "/v1/webhook-endpoints", "/v1/event-types")) {
            platform.stubs.put("GET " + list, _ -> Map.of("items", List.of()));
        }
        var refunds = new FakeRefunds(platform, ORDER, "CNY", "platform");
        Page page = browsers.open(platform.uri() + "/developer/?view=orders&id=" + ID, 1280, "en-GB");

        assertThat(page.getByText("Tracking link")).hasAttribute("href", "/track/#abc");
        press(page, "Refund");
        page.getByLabel("Amount").fill("5");
        page.getByLabel("Reason").selectOption("goodwill");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Borne by: Platform");
        page.locator("dialog form button").click();

        assertThat(page.getByText("Refund recorded")).isVisible();
        assertThat(refunds.sent).containsExactly(FakeRecycling.json("""
                {'items': [], 'amount': {'amount': 500, 'currency': 'CNY'}, 'reason': 'goodwill', 'bearer': 'platform'}\
                """));
    }

    @Test
    void showsTheStoreWhatIsLeftToInvoice() {
        var request = Map.of(
                "orderId",
                ID,
                "title",
                "宁海贸易",
                "total",
                yuan(10_000),
                "refunded",
                yuan(6000),
                "paid",
                yuan(4000),
                "requestedAt",
                Instant.now().toString());
        platform.stubs.put("GET /v1/invoice-requests", _ -> Map.of("items", List.of(request)));
        platform.stubs.put("GET /v1/ratings", _ -> Map.of("items", List.of(), "count", 0));

        Page page = browsers.open(platform.uri() + "/store/#/ratings", 1024, "zh-CN");

        assertThat(page.locator("main")).containsText("宁海贸易 · ¥40.00");
        assertThat(page.locator("main")).containsText("已退款 ¥60.00");
    }

    private static Map<String, Object> completedOrder() {
        String now = Instant.now().toString();
        Map<String, Object> order = new HashMap<>(Map.of(
                "orderId",
                ID,
                "state",
                "completed",
                "fulfilment",
                "delivery",
                "placedAt",
                now,
                "endedAt",
                now,
                "deliveryFee",
                yuan(0),
                "total",
                yuan(600),
                "trackingUrl",
                "/track/#abc"));
        order.put("payment", Map.of("method", "provider", "status", "captured", "captured", yuan(600)));
        order.put(
                "lines",
                List.of(Map.of("line", 1, "sku", "tea", "name", "Tea", "quantity", 1, "unitPrice", yuan(600))));
        return order;
    }

    private static Map<String, Object> yuan(int fen) {
        return Map.of("amount", fen, "currency", "CNY");
    }
}
