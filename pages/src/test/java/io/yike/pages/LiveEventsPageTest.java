package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The live events in the developers' portal.
class LiveEventsPageTest extends PageTest {

    @Test
    void showsEventsWhileMorePastEventsRemain() {
        platform.party = "platform:01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b12";
        for (String list : List.of("/v1/webhook-deliveries", "/v1/webhook-endpoints", "/v1/event-types")) {
            platform.stubs.put("GET " + list, _ -> Map.of("items", List.of()));
        }
        platform.stubs.put("GET /v1/events", _ -> fullPage());

        Page page = browsers.open(platform.uri() + "/developer/?view=orders&show=live", 1280, "en-GB");

        assertThat(page.locator(".tail li")).hasCount(200);
    }

    private static Map<String, Object> fullPage() {
        return FakeEvents.page(Stream.generate(() -> FakeEvents.event("order.placed.v1"))
                .limit(100)
                .toList());
    }
}
