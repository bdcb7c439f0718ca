package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The operator's list of stuck items.
class StuckPageTest extends PageTest {

    @Test
    void requestsDetailsOnlyForVisibleRows() {
        platform.party = "operator:1";
        platform.stubs.put(
                "GET /v1/incidents",
                _ -> Map.of(
                        "items",
                        IntStream.range(0, 500)
                                .mapToObj(StuckPageTest::incident)
                                .toList()));
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1440, "zh-CN");
        assertThat(page.locator(".stuck li")).hasCount(50);

        page.getByText("还有 450 项").click();

        assertThat(page.locator(".stuck li")).hasCount(100);
        platform.waitFor("GET /v1/couriers/99");
        assertThat(platform.requests.stream()
                        .filter(call -> call.startsWith("GET /v1/couriers/"))
                        .distinct())
                .hasSize(100);
    }

    @Test
    void keepsTheDecisionsInPlaceWhenTheCouriersPhoneArrives() {
        platform.party = "operator:1";
        var courier = new CompletableFuture<Object>();
        platform.stubs.put("GET /v1/incidents", _ -> Map.of("items", List.of(incident(1))));
        platform.stubs.put("GET /v1/couriers/1", _ -> courier.join());
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 1440, "zh-CN");
        var decision = page.locator(".stuck").getByText("退回门店").elementHandle();
        double left = decision.boundingBox().x;
        screenshot(page, "stuck");

        courier.complete(Map.of("name", "王师傅", "phone", "+8613800138000"));

        assertThat(page.locator(".stuck a[href='tel:+8613800138000']")).isVisible();
        assertThat(decision.innerText()).isEqualTo("退回门店");
        assertThat(decision.boundingBox().x).isEqualTo(left);
    }

    private static Map<String, Object> incident(int number) {
        return Map.of(
                "incidentId",
                "incident-" + number,
                "courierId",
                String.valueOf(number),
                "deliveryId",
                String.valueOf(number),
                "reason",
                "courier_silent",
                "raisedAt",
                "2026-12-24T08:%02d:%02dZ".formatted(number / 60, number % 60));
    }
}
