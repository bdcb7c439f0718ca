package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// An operator finds a gap on the map, requests sites and starts a project, which then appears on the public page.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class GapJourneyIT {

    private static final String CARE = "Care for the elderly";

    @Test
    void leadsFromTheGapMapToAPublicProject(RunningDemo demo) {
        var city = demo.visit("operator", 1440, "en-GB");

        link(city, "Planning").click();
        button(city, "Category").click();
        button(city, "See all").click();
        city.locator(".gap-menu").getByText(CARE).click();
        assertThat(city.locator(".gap-headline")).containsText("have no care for the elderly");
        assertThat(city.locator(".gap-tag").first()).isVisible();
        assertThat(Browsers.obstacles(city)).isEmpty();
        link(city, "Find sites for new outlets").click();
        var first = city.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Start project: "))
                .first();
        assertThat(first).isVisible();
        assertThat(Browsers.obstacles(city)).isEmpty();

        first.click();
        var dialog = city.getByRole(AriaRole.DIALOG);
        dialog.getByLabel("Owner").fill("Office for the elderly");
        dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Start the project"))
                .click();
        assertThat(link(city, "Started")).isVisible();
        link(city, "Projects").click();
        assertThat(city.locator("main")).containsText("Office for the elderly");
        assertThat(Browsers.obstacles(city)).isEmpty();

        link(city, "Circles").click();
        link(city, "Old town").click();
        city.context().clearCookies();
        city.reload();
        assertThat(city.locator("h1")).containsText("Old town");
        assertThat(city.getByLabel("Missing", new Page.GetByLabelOptions().setExact(true))
                        .last())
                .containsText(CARE);
        assertThat(city.locator("main")).containsText("National and city targets");
        assertThat(Browsers.obstacles(city)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name))
                .first();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}
