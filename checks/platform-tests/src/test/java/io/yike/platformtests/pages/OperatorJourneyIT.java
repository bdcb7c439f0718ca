package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// An operator reviews the city and registers a new courier.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class OperatorJourneyIT {

    @Test
    void seesThePlacesAndTheCasesThatNeedAttention(RunningDemo demo) {
        var city = demo.visit("operator", 1440, "en-GB");

        assertThat(city.locator("main")).containsText("Needs attention");
        link(city, "Map").click();
        assertThat(city.locator("main")).containsText("As of");
        link(city, "Table").click();
        city.getByPlaceholder("Name or street").fill("Lantern 13");
        assertThat(city.locator("tbody tr")).hasCount(1);
        city.reload();
        assertThat(city.locator("tbody tr")).hasCount(1);
        assertThat(Browsers.obstacles(city)).isEmpty();

        link(city, "Needs attention").click();
        assertThat(city.locator("main")).containsText("Most urgent first");
        assertThat(Browsers.obstacles(city)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void registersAndRetiresACourier(RunningDemo demo) {
        var city = demo.visit("operator", 1440, "en-GB");
        var name = "Rider " + UUID.randomUUID().toString().substring(0, 8);

        link(city, "Couriers").click();
        link(city, "New courier").click();
        city.getByLabel("Name").fill(name);
        button(city, "Add it").click();
        button(city, "Create a login").click();
        var dialog = city.getByRole(AriaRole.DIALOG);
        dialog.getByLabel("Name", new Locator.GetByLabelOptions().setExact(true))
                .fill(name);
        dialog.getByLabel("User name").fill(name.replace(' ', '.'));
        dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Create a login"))
                .click();

        assertThat(dialog).containsText("Password: ");
        button(city, "I have saved it").click();
        assertThat(link(city, name)).isVisible();
        button(city, "Retire").click();
        city.locator("dialog button.hot").click();
        assertThat(button(city, "Restore")).isVisible();
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name))
                .first();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
