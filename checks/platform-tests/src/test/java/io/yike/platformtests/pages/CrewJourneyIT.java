package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A crew works through its route.
@ExtendWith(RunningDemo.Resolver.class)
class CrewJourneyIT {

    private static final double PLANNING_TIMEOUT = Duration.ofSeconds(40).toMillis();
    private static final double SHIFT_END_TIMEOUT = Duration.ofMinutes(1).toMillis();

    @Test
    void collectsOfflineAndSyncsLater(RunningDemo demo) {
        var cab = demo.visit("crew", 390, "en-GB");
        assertThat(cab.locator("main .stop, main .empty").first()).isVisible();
        if (button(cab, "Start shift").isVisible()) {
            button(cab, "Start shift").click();
        }
        if (cab.locator(".stop").count() == 0) {
            bookPickup(demo, cab);
        }
        cab.locator(".stop").waitFor(new Locator.WaitForOptions().setTimeout(PLANNING_TIMEOUT));
        assertThat(Browsers.obstacles(cab)).isEmpty();

        cab.context().setOffline(true);
        if (button(cab, "I have arrived").isVisible()) {
            button(cab, "I have arrived").click();
        }
        var weight = cab.getByLabel("Weight (kg)");
        assertThat(button(cab, "All collected")).isVisible();
        if (weight.isVisible()) {
            weight.fill("12.5");
        }
        cab.locator("main [type=checkbox]").all().forEach(Locator::check);
        button(cab, "All collected").click();
        if (button(cab, "Yes, it is right").isVisible()) {
            button(cab, "Yes, it is right").click();
        }
        assertThat(cab.locator(".chip").first()).containsText("to sync");

        cab.context().setOffline(false);
        assertThat(cab.locator(".chip").first()).containsText("Synced");
        assertThat(cab.getByText("Sync failed")).isHidden();
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// Books a pickup after ending the other crews' shifts, so that this crew gets it.
    private static void bookPickup(RunningDemo demo, Page cab) {
        var operator = demo.visit("operator", 1024, "en-GB");
        var own = Api.get(cab, "/session").get("parties").get(0).asString();
        Api.get(operator, "/v1/crews")
                .get("items")
                .valueStream()
                .map(crew -> crew.get("crewId").asString())
                .filter(id -> !own.endsWith(id))
                .forEach(id -> endShift(operator, id));
        var start = Instant.now().plusSeconds(30);
        var slot = Api.post(
                operator,
                "/v1/pickup-slots",
                Map.of(
                        "window",
                        Map.of(
                                "start",
                                start.toString(),
                                "end",
                                start.plus(Duration.ofHours(3)).toString()),
                        "capacity",
                        1));
        var depot = Api.get(cab, "/v1/crews/" + own.replace("crew:", "")).get("depot");
        var resident = demo.visit("resident", 390, "en-GB");
        var pickup = Api.post(
                resident,
                "/v1/pickups",
                Map.of(
                        "place",
                        Map.of(
                                "lat", depot.get("lat").asDouble(),
                                "lng", depot.get("lng").asDouble()),
                        "address",
                        "36 Camphor Lane",
                        "standing",
                        Map.of("floor", 3, "lift", false, "where", "inside", "assisted", false),
                        "items",
                        List.of(Map.of("code", "chair", "condition", "broken", "quantity", 2)),
                        "slotId",
                        slot.get("slotId").asString()));
        Api.post(
                resident,
                "/v1/pickups/" + pickup.get("pickupId").asString() + "/confirm",
                Map.of("payment", "at_door"));
    }

    /// Ends a crew's shift. It retries, because a crew must unload first.
    private static void endShift(Page operator, String crewId) {
        var path = "/v1/crews/" + crewId + "/shift/end";
        operator.waitForCondition(
                () -> Api.post(operator, path, Map.of())
                        .path("shift")
                        .asString("")
                        .equals("ended"),
                new Page.WaitForConditionOptions().setTimeout(SHIFT_END_TIMEOUT));
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
