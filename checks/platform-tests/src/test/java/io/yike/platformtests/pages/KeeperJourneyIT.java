package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A keeper's day at the desk.
@ExtendWith(RunningDemo.Resolver.class)
class KeeperJourneyIT {

    private static final long STEP = Duration.ofMinutes(15).toSeconds();

    /// The keeper finds the booking by the code that the resident shows.
    @Test
    void handsOutALadderTakesItBackAndPrintsTheDay(RunningDemo demo) {
        var code = bookLadder(demo.visit("resident", 390, "en-GB"));
        var desk = demo.visit("keeper", 390, "en-GB");
        assertThat(desk.getByText(code)).isVisible();

        find(desk, code);
        press(desk, "Check out");
        assertThat(desk.locator(".toast")).containsText("checked out");
        assertThat(Browsers.obstacles(desk)).isEmpty();

        find(desk, code);
        press(desk, "Report damage or loss");
        desk.getByText("Worn", new Page.GetByTextOptions().setExact(true)).click();
        press(desk, "Check in");
        assertThat(desk.locator(".toast")).containsText("checked in");

        desk.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Print"))
                .click();
        assertThat(desk.locator(".paper")).containsText("Available");
        assertThat(Browsers.obstacles(desk)).isEmpty();
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// @return the desk code of the booking
    private static String bookLadder(Page resident) {
        var ladder = Api.get(resident, "/v1/resources?kind=items&limit=200")
                .get("items")
                .valueStream()
                .filter(thing -> thing.path("secondName").asString("").equals("Stepladder"))
                .findFirst()
                .orElseThrow();
        var start = Instant.ofEpochSecond((Instant.now().getEpochSecond() / STEP + 1) * STEP);
        var booking = Api.post(
                resident,
                "/v1/bookings",
                Map.of(
                        "start",
                        start.toString(),
                        "end",
                        start.plus(Duration.ofHours(1)).toString(),
                        "residentName",
                        "Ms He",
                        "lines",
                        List.of(Map.of("resourceId", ladder.get("resourceId").asString()))));
        var id = booking.get("bookingId").asString();
        return Api.post(resident, "/v1/bookings/" + id + "/confirm", Map.of())
                .get("deskCode")
                .asString();
    }

    private static void find(Page desk, String code) {
        var search = desk.getByRole(AriaRole.SEARCHBOX);
        search.fill(code);
        search.press("Enter");
    }

    private static void press(Page page, String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }
}
