package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// The operator imports a member, the counter serves her twice by her card, and the office's books show it.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class MealJourneyIT {

    /// The programme is part of the sample data.
    @Test
    void aSubsidisedLunchAtTheCounterReachesTheAuditor() throws Exception {
        try (var demo = RunningDemo.withSampleData()) {
            assertThat(demo.awaitSampleData()).startsWith("sample data added");
            serveLunch(demo);
        }
    }

    private static void serveLunch(RunningDemo demo) throws IOException {
        Page office = demo.visit("operator", 1280, "en-GB");
        Page storePage = demo.visit("clerk?alone", 1024, "en-GB");
        String name = "Wang " + UUID.randomUUID().toString().substring(0, 6);
        go(office, "/city/?view=programmes");
        link(office, "Lunch for older people").click();
        byte[] list = ("姓名,补贴金额,户号,备注\n" + name + ",7.00,,每天中午到社区食堂用餐的老人\n").getBytes(Charset.forName("GBK"));
        office.locator("input[type=file]").setInputFiles(new FilePayload("list.csv", "text/csv", list));
        button(office, "Import 1 member").click();
        link(office, name).click();
        String card = office.locator(".member-card .number").innerText();

        go(storePage, "/store/#/counter");
        link(storePage, "Member card").click();
        present(storePage, card);
        assertThat(storePage.locator("main")).containsText("¥12.00 − ¥7.00 = ¥5.00");
        assertThat(Browsers.obstacles(storePage)).isEmpty();
        button(storePage, "Take ¥5.00 and hand over").click();
        present(storePage, card);
        button(storePage, "Take ¥12.00 and hand over").click();
        present(storePage, card);
        assertThat(storePage.locator("main")).containsText("0 left for the household");
        assertThat(button(storePage, "Choose the items")).isDisabled();
        button(storePage, "Next card").click();

        button(office, "Replace card").click();
        office.locator("dialog button.big").click();
        assertThat(office.locator(".member-card .number")).not().hasText(card);
        present(storePage, card);
        assertThat(storePage.locator("main .wrong")).containsText("card");

        office.getByText("Uses", new Page.GetByTextOptions().setExact(true)).click();
        Locator uses = office.locator("main li", new Page.LocatorOptions().setHasText(name));
        assertThat(uses).containsText(new String[] {"Member pays ¥12.00", "Member pays ¥5.00"});
        assertThat(uses.locator(".chip")).hasCount(0);
        var file =
                office.waitForDownload(() -> link(office, "Export for auditors").click());
        assertThat(Files.readAllLines(file.path()))
                .filteredOn(row -> row.contains(name) && row.contains(",completed,"))
                .map(row -> row.replaceFirst(".*,card,", ""))
                .containsExactly("1 × set-lunch,CNY,12.00,0.00,0.00,12.00", "1 × set-lunch,CNY,5.00,7.00,0.00,5.00");
        link(office, "The office's statement").click();
        assertThat(office.locator("main")).containsText("Coupons and subsidies");
        assertThat(demo.browserErrors()).isEmpty();
    }

    private static void present(Page storePage, String card) {
        storePage.getByLabel("Card number").fill(card);
        button(storePage, "Find").click();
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
