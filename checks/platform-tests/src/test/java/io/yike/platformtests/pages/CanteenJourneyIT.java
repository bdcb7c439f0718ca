package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// The clerk pastes a dinner menu and adds a regular, a member orders a lunch, and an organiser enters a chat list.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class CanteenJourneyIT {
    @Test
    void peopleOrderInRoundsThroughAClerkOrAnOrganiser() throws Exception {
        try (var demo = RunningDemo.withSampleData()) {
            assertThat(demo.awaitSampleData()).startsWith("sample data added");
            Page clerk = demo.visit("clerk?alone", 1024, "en-GB");
            publishDinners(clerk);
            changeOnlyWhatWasEdited(clerk);
            addAndPauseARegular(clerk);
            orderLunch(demo.visit("resident?alone", 390, "en-GB"));
            enterAListTwice(demo.visit("organiser?alone", 390, "en-GB"));
            assertThat(demo.browserErrors()).isEmpty();
        }
    }

    private static void publishDinners(Page clerk) {
        go(clerk, "/store/#/menu/" + LocalDate.now(ZoneId.of("Asia/Shanghai")).plusWeeks(1));
        button(clerk, "Add another meal").click();
        button(clerk, "Add a set").last().click();
        clerk.getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("Noodles");
        clerk.getByLabel("Price").fill("9");
        button(clerk, "Save").click();
        link(clerk, "Paste a menu").click();
        clerk.getByLabel("Paste a menu").fill("\tWednesday\tThursday\nDinner\tBeef noodles\tFish noodles");
        button(clerk, "Read the menu").click();
        button(clerk, "Use 2 texts").click();
        button(clerk, "Publish 2 meals").click();

        assertThat(clerk.locator(".menu-poster")).containsText("Fish noodles");
        assertThat(Browsers.obstacles(clerk)).isEmpty();
    }

    private static void changeOnlyWhatWasEdited(Page clerk) {
        LocalDate tomorrow = LocalDate.now(ZoneId.of("Asia/Shanghai")).plusDays(1);
        go(clerk, "/store/#/menu/" + tomorrow);
        clerk.locator("section:has(a.button) textarea").first().fill("Dumplings");
        button(clerk, "Publish 1 meal").click();
        assertThat(clerk.locator(".menu-poster")).containsText("Dumplings");
        assertThat(Api.get(clerk, "/v1/rounds?kind=meal")
                        .path("items")
                        .valueStream()
                        .filter(meal -> meal.path("menu").asString().equals("Dumplings"))
                        .map(meal -> meal.at("/portions/0/quantity").asInt(0)))
                .containsExactly(80);

        go(clerk, "/store/#/regulars");
        Locator member = clerk.locator("section:has(h2)", new Page.LocatorOptions().setHasText("Mrs Zhou"))
                .last();
        member.getByText("Pause").click();
        clerk.locator("dialog button.big").click();
        member.getByText("End the pause").click();
        clerk.locator("dialog button.big").click();
        assertThat(member).containsText("Skip a day");
        member.getByText("Edit").click();
        assertThat(clerk.locator("form")).containsText("keep the subsidy of Mrs Zhou");
    }

    private static void addAndPauseARegular(Page clerk) {
        go(clerk, "/store/#/regulars/new");
        clerk.getByLabel("Name").first().fill("Mr Sun");
        clerk.locator("select[name=meal]").selectOption("Dinner");
        clerk.getByLabel("Noodles").fill("1");
        button(clerk, "Save").click();
        Locator regular = clerk.locator("section", new Page.LocatorOptions().setHasText("Mr Sun"));
        assertThat(regular).containsText("Skip a day");

        regular.getByText("Pause").click();
        clerk.locator("dialog button.big").click();
        assertThat(regular).containsText("Paused from");
        assertThat(regular).not().containsText("Skip a day");
        assertThat(Browsers.obstacles(clerk)).isEmpty();
    }

    private static void orderLunch(Page resident) {
        go(resident, "/resident/");
        link(resident, "See the menu").click();
        resident.locator("main a.go").first().click();
        button(resident, "Add to cart").click();
        assertThat(button(resident, "Check out")).containsText("¥5.00");
        button(resident, "Check out").click();
        button(resident, "Place order").click();

        String orderId = ShoppingJourneyIT.placedOrder(resident);
        assertThat(Api.get(resident, "/v1/orders/" + orderId)
                        .at("/total/amount")
                        .asInt())
                .isEqualTo(500);
    }

    private static void enterAListTwice(Page organiser) {
        link(organiser, "Enter orders").first().click();
        paste(organiser, "1. 9-101 Zhou 1 x eggs");
        organiser.locator(".count button").nth(1).click();
        organiser.locator("form.entering button.big").click();
        assertThat(organiser.locator("main")).containsText("9-101 Zhou");
        assertThat(organiser.locator(".entering .note")).hasCount(0);

        paste(organiser, "1. 9-101 Zhou 1 x eggs\n2. 9-101 Zhou 1 x rice");
        assertThat(organiser.locator(".entering .note")).hasText("9-101 Zhou 1 x rice");
    }

    private static void paste(Page organiser, String list) {
        organiser.locator("textarea").fill(list);
        organiser.locator("form:has(textarea) button").click();
    }

    private static void go(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
    }

    private static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name));
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}
