package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Roles that use another role's pages. Any 403 is recorded as a browser error.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class RolesJourneyIT {

    /// The second browser has the resident's name only from the mandate.
    @Test
    void anAgentFindsAResidentByNameAndOpensEveryPage(RunningDemo demo) {
        var name = "Granny Wang";
        var first = demo.visit("agent", 1024, "en-GB");
        var mandate = Api.post(first, "/v1/mandates", Map.of("residentName", name));
        var city = demo.visit("operator", 1024, "en-GB");
        Api.post(city, "/v1/mandates/" + mandate.path("mandateId").asString() + "/confirm", Map.of());
        var desk = demo.visit("agent", 1024, "en-GB");

        ShoppingJourneyIT.button(desk, name).first().click();

        assertThat(desk.locator(".for")).containsText(name);
        for (var view :
                List.of("", "shop/", "order/", "borrow/", "borrow/#/mine", "away/", "away/#/points", "codes/", "me/")) {
            open(desk, "/resident/" + view);
        }
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void anOperatorOpensEveryViewOfAStore(RunningDemo demo) {
        var city = demo.visit("operator", 1024, "en-GB");
        var store = Api.get(city, "/v1/stores?limit=1").at("/items/0/id").asString();

        for (var view : List.of("stock", "sales", "ratings", "settings", "hours", "store", "state", "counter", "")) {
            open(city, "/store/?store=" + store + "#/" + view);
        }

        assertThat(city.locator(".board")).isVisible();
        assertThat(city.getByText("Counter order")).hasCount(0);
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static void open(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
        assertThat(page.locator("main")).isVisible();
        assertThat(page.locator(".ghost")).hasCount(0);
    }
}
