package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.yike.pages.Browsers;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A new market, from its first date to an approved sign on the circle's page.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class MarketJourneyIT {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    private static final String CIRCLE = "old-town";

    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private final String name = "Night market " + run;

    @Test
    void aResidentWaitsForTheOnlyStallAndItsSignIsPublicAfterApproval(RunningDemo demo) {
        var operator = demo.visit("operator", 1280, "en-GB");
        var id = addFacility(operator);
        var keeper = inviteKeeper(demo, at(operator, "/city/?view=facilities&id=" + id));
        operator.getByText("Set up rooms, tools, a market or care slots").click();
        operator.getByText("Stalls and dates").click();
        press(operator, "Add stalls");
        operator.getByLabel("Number of stalls").fill("1");
        press(operator, "Add");
        addDate(operator, LocalDate.now(ZONE).plusDays(3));
        addDate(operator, LocalDate.now(ZONE).plusWeeks(12));
        assertThat(operator.getByText("1 of 1 stalls free")).hasCount(2);
        takeTheStall(demo.visit("agent", 390, "en-GB"), id);

        var phone = at(demo.visit("resident", 390, "en-GB"), "/resident/");
        market(phone).locator("a").click();
        phone.getByLabel("Your sign").fill("Paper kites");
        press(phone, "Join the waiting list");
        assertThat(phone.getByText("Number 1 on the waiting list")).isVisible();

        openRequest(keeper, "Fireworks");
        press(keeper, "Decline");
        keeper.getByText("Not suitable").click();
        press(keeper, "Decline");
        phone.getByText("Now available").click();
        press(phone, "Confirm booking");
        assertThat(phone.locator("main")).containsText("The keeper will reply");

        var guest = demo.open(URI.create(phone.url()).resolve("/circle/?id=" + CIRCLE), 390, "en-GB");
        assertThat(market(guest)).containsText("All stalls taken");
        assertThat(market(guest)).not().containsText(Pattern.compile("Fireworks|Paper kites"));
        openRequest(keeper, "Paper kites");
        press(keeper, "Approve");
        assertThat(phone.locator(".digits")).isVisible();
        guest.reload();
        assertThat(market(guest)).containsText("Paper kites");
        assertThat(Browsers.obstacles(guest)).isEmpty();
        cancel(phone);

        at(phone, "/resident/borrow/#/market/" + id)
                .locator(".pick.line")
                .last()
                .click();
        phone.getByLabel("Your sign").fill("Lanterns");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        press(phone, "Confirm booking");
        openRequest(keeper, "Lanterns");
        press(keeper, "Approve");
        assertThat(phone.locator(".digits")).isVisible();
        assertThat(Api.get(guest, "/v1/markets?facilityId=" + id)
                        .at("/items/0/dates/1/signs/0")
                        .asString())
                .isEqualTo("Lanterns");
        cancel(phone);
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// Creates a facility in the middle of the circle, with the default hours of the operator's form.
    private String addFacility(Page operator) {
        var point = Api.get(operator, "/v1/circles/" + CIRCLE).get("point");
        var weekly = List.of(Map.of("day", "monday", "from", "08:00", "to", "22:00"));
        var facility = Map.<String, Object>of(
                "name", name,
                "zone", ZONE.getId(),
                "location",
                        Map.of(
                                "lat",
                                point.get("lat").asDouble(),
                                "lng",
                                point.get("lng").asDouble()),
                "hours", Map.of("weekly", weekly, "exceptions", List.of()));
        return Api.post(operator, "/v1/facilities", facility).get("facilityId").asString();
    }

    private Page inviteKeeper(RunningDemo demo, Page operator) {
        press(operator, "Invite by link");
        var link = URI.create(operator.locator("dialog pre").innerText().strip());
        press(operator, "Done");
        var keeper = demo.open(link, 390, "en-GB");
        keeper.getByLabel("Your name").fill("Rosa");
        keeper.getByLabel("User name").fill("rosa-" + run);
        keeper.getByLabel("New password").first().fill(UUID.randomUUID().toString());
        press(keeper, "Create login");
        ShoppingJourneyIT.link(keeper, "Set up later").click();
        assertThat(keeper.locator("h1")).containsText(name);
        return keeper;
    }

    private static void addDate(Page page, LocalDate day) {
        press(page, "Add a date");
        page.locator("[name=day]").fill(day.toString());
        press(page, "Add");
        assertThat(page.locator("dialog")).hasCount(0);
    }

    /// Books the stall on the first date, for a resident who has phoned.
    private static void takeTheStall(Page agent, String facilityId) {
        var date = Api.get(agent, "/v1/markets?facilityId=" + facilityId).at("/items/0/dates/0");
        var booking = Map.<String, Object>of(
                "residentId", UUID.randomUUID().toString(),
                "consent", Map.of("by", "phone", "at", Instant.now().toString()),
                "start", date.get("start").asString(),
                "end", date.get("end").asString(),
                "sign", "Fireworks",
                "lines",
                        List.of(Map.of(
                                "resourceId", date.at("/bookable/0/resourceId").asString())));
        var id = Api.post(agent, "/v1/bookings", booking).get("bookingId").asString();
        Api.post(agent, "/v1/bookings/" + id + "/confirm", Map.of());
    }

    private static void openRequest(Page keeper, String sign) {
        keeper.locator("li", new Page.LocatorOptions().setHasText(sign))
                .getByText("View")
                .click();
        assertThat(keeper.getByRole(AriaRole.DIALOG)).containsText(sign);
    }

    private static void cancel(Page phone) {
        press(phone, "Cancel booking");
        phone.locator("dialog button.hot").click();
        assertThat(phone.locator("main")).containsText("Cancelled");
    }

    private Locator market(Page page) {
        return page.locator(".market", new Page.LocatorOptions().setHasText(name));
    }

    private static Page at(Page page, String path) {
        page.navigate(URI.create(page.url()).resolve(path).toString());
        return page;
    }

    private static void press(Page page, String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .click();
    }
}
