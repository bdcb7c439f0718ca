package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A clerk opens two rounds that close together. One reaches its minimum, and the other does not.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class RoundJourneyIT {

    private static final LocatorAssertions.ContainsTextOptions AFTER_THE_CLOSE =
            new LocatorAssertions.ContainsTextOptions().setTimeout(300_000);

    @Test
    void oneRoundGoesAheadAndTheOtherIsRefunded(RunningDemo demo) throws IOException {
        Page storePage = demo.visit("clerk?alone", 1024, "en-GB");
        Page resident = demo.visit("resident?alone", 390, "en-GB");
        String run = UUID.randomUUID().toString().substring(0, 4);
        ZonedDateTime closes =
                ZonedDateTime.now(ZoneId.of("Asia/Shanghai")).plusMinutes(4).truncatedTo(ChronoUnit.MINUTES);
        String failing = open(storePage, "Too few " + run, 3, closes);
        String succeeding = open(storePage, "Enough " + run, 2, closes);

        String failed = join(resident, "Too few " + run);
        String collected = join(resident, "Enough " + run);
        Page visitor = joinAsVisitor(demo, succeeding);
        assertThat(storePage.locator(".progress")).containsText("Minimum reached");
        assertThat(storePage.locator(".totals td.n")).hasText("2");

        assertThat(storePage.locator(".progress")).containsText("Going ahead", AFTER_THE_CLOSE);
        assertThat(storePage.locator(".bags tbody th")).containsText(new String[] {"#", "#"});
        var file = storePage.waitForDownload(
                () -> button(storePage, "Download CSV").click());
        assertThat(Files.readAllLines(file.path())).hasSize(4);
        assertThat(Browsers.obstacles(storePage)).isEmpty();
        button(storePage, "All ready").click();
        storePage.locator("dialog button.big").click();
        assertThat(storePage.locator(".bags tbody small")).hasText(new String[] {"Ready", "Ready"});

        assertThat(resident.locator("main")).containsText("show it at South gate");
        assertThat(visitor.locator(".digits")).isVisible();
        String code = resident.locator(".digits").innerText().replace(" ", "");
        storePage.locator(".tabs a").first().click();
        storePage.getByLabel("Collection code").fill(code);
        storePage.keyboard().press("Enter");
        button(storePage, "Confirm hand-over").click();
        assertThat(resident.locator("h2.say")).hasText("Collected");
        assertThat(Api.get(resident, "/v1/orders/" + collected).path("roundId").asString())
                .isEqualTo(succeeding);

        go(resident, "/resident/order/?id=" + failed);
        assertThat(resident.locator("main")).containsText("Too few neighbours joined the group buy");
        assertThat(resident.locator("main")).containsText("You were not charged");
        assertThat(Browsers.obstacles(resident)).isEmpty();
        go(storePage, "/store/#/rounds/" + failing);
        assertThat(storePage.locator(".progress")).containsText("Cancelled: too few orders");

        // The visitor's bag is still there.
        go(storePage, "/store/#/rounds/" + succeeding);
        button(storePage, "Cancel group buy").click();
        storePage.locator("dialog button.big").click();
        assertThat(visitor.locator("main")).containsText("The store cancelled the group buy");
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// Opens a round and returns its id. The page then shows the round's packing sheet.
    private static String open(Page storePage, String title, int fewest, ZonedDateTime closes) {
        go(storePage, "/store/#/rounds");
        button(storePage, "Start a group buy").click();
        storePage.getByLabel("Title").fill(title);
        storePage.getByRole(AriaRole.SEARCHBOX).fill("suanmeitang");
        button(storePage, "Add ").first().click();
        storePage.getByLabel("Closing day").fill(closes.toLocalDate().toString());
        storePage.getByLabel("Closing time").fill(closes.toLocalTime().toString());
        storePage.getByLabel("Minimum orders").fill(Integer.toString(fewest));
        storePage.getByLabel("Pickup place").fill("South gate");
        storePage.locator("form button.big").click();
        assertThat(storePage.locator(".packing h2").first()).hasText(title);
        return storePage.url().replaceFirst(".*/", "");
    }

    /// Joins a round from its card on the home page, and returns the id of the order.
    private static String join(Page phone, String title) {
        go(phone, "/resident/");
        phone.locator(".round", new Page.LocatorOptions().setHasText(title)).click();
        button(phone, "Add to cart").click();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        button(phone, "Check out").click();
        return order(phone);
    }

    /// Joins a round from its shared link, as a visitor without an account or an address.
    private static Page joinAsVisitor(RunningDemo demo, String roundId) throws IOException {
        URI gateway = demo.data().findRunning("gateway|services").orElseThrow();
        String number = "136"
                + Long.toString(System.nanoTime() % 100_000_000 + 100_000_000).substring(1);
        Page phone = demo.open(gateway.resolve("/resident/round/?id=" + roundId), 390, "en-GB");
        assertThat(phone.locator(".progress")).containsText("1 of 2");
        button(phone, "Add to cart").click();
        button(phone, "Check out").click();
        phone.getByLabel("Phone number or email address").fill(number);
        button(phone, "Send me a code").click();
        phone.getByLabel("Code", new Page.GetByLabelOptions().setExact(true)).fill(demo.codeSentTo(number));
        button(phone, "Log in").click();
        order(phone);
        return phone;
    }

    private static String order(Page phone) {
        assertThat(phone.locator("main")).containsText("Pick up at South gate");
        button(phone, "Place order").click();
        String orderId = ShoppingJourneyIT.placedOrder(phone);
        assertThat(phone.locator("main")).containsText("Waiting for the group buy to close");
        return orderId;
    }

    private static void go(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}
