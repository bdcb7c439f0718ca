package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The console shows what the city uses, and keeps the rest within reach.
class ConsoleMenuPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void logIn() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        List.of("facilities", "programmes", "campaigns", "organisations", "orders")
                .forEach(name -> api.lists("/v1/" + name));
    }

    @Test
    void anUnusedFeatureIsFoundUnderSettingsAndEntersTheMenuOnceItIsSetUp() {
        Page page = open("?view=setup");
        Locator menu = page.locator(".side > a");
        assertThat(menu).hasText(new String[] {
            "Today", "Orders", "Needs attention", "Money", "Stores", "Couriers", "Planning", "People", "Settings"
        });
        screenshot(page, "empty-city-settings", true);

        page.getByText("Recycling and bulky pickups").click();
        assertThat(page.getByText("Add a plant")).isVisible();
        api.offers("{'points': true, 'missing': ['item', 'slot']}");
        menu.getByText("People").click();
        menu.getByText("Recycling").click();

        assertThat(page.locator(".sections a")).hasText(new String[] {"Overview", "Points", "Crews"});
    }

    @Test
    void linksToMovedAndHiddenPagesStillOpenThem() {
        Page page = open("?view=recycling&section=prices");
        Locator path = page.locator("a[aria-current=page]");
        assertThat(path).hasText(new String[] {"Settings", "Recycling", "Prices"});

        page.navigate(platform.uri() + "/city/?view=facilities");
        assertThat(path).hasText(new String[] {"Sharing", "Facilities"});
    }

    @Test
    void aServiceThatIsDownHidesNothing() {
        platform.stubs.put("GET /v1/recycling-services", _ -> Reply.problem(503, "unavailable"));
        Page page = open("?view=people");

        assertThat(page.locator(".side > a")).hasCount(10);
        assertThat(page.locator(".side")).containsText("Recycling");
    }

    @Test
    void aFullBinWithoutAVisitSaysWhy() {
        String point = """
                {'pointId': '%1$s', 'name': 'Praça %1$s', 'place': {'lat': 41.1%2$s, 'lng': -8.606}, 'hours': [],
                 'streams': [{'material': 'paper', 'state': 'known', 'fillPercent': %2$s}]}""";
        api.lists("/v1/recycling-points", point.formatted("a", 96), point.formatted("b", 85), point.formatted("c", 40));
        api.lists(
                "/v1/collection-jobs",
                "{'jobId': 'a', 'pointId': 'a', 'unplanned': 'no_crew'}",
                "{'jobId': 'b', 'pointId': 'b', 'notBefore': '2099-01-01T10:00:00Z'}");

        assertThat(open("?view=recycling").locator("tbody tr"))
                .containsText(new String[] {"No crew is on shift", "Next attempt after", "Not due yet"});
    }

    private Page open(String query) {
        return browsers.open(platform.uri() + "/city/" + query, 1280, "en-GB");
    }
}
