package io.yike.platformtests.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/// A keeper and an operator put a loan right, and a resident books a room for every week.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class DeskJourneyIT {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private final Page desk;
    private final Page resident;
    private final String facility;

    DeskJourneyIT(RunningDemo demo) {
        desk = demo.visit("keeper", 390, "en-GB");
        resident = demo.visit("resident", 390, "en-GB");
        facility = idOf(desk, "facility:");
    }

    @Test
    void revivesANoShowAndRefundsAFaultyDrill(RunningDemo demo) {
        JsonNode booking = missedDrill();
        String id = booking.path("bookingId").asString();
        String code = booking.path("deskCode").asString();

        openDesk("");
        assertThat(desk.getByText(Pattern.compile("finished"))).isVisible();
        find(code);
        assertThat(desk.locator("dialog")).containsText("the fee is charged once");
        press(desk, "Check out");
        assertThat(desk.locator(".toast")).containsText("checked out");

        find(code);
        press(desk, "Report damage or loss");
        desk.getByText("Damaged", new Page.GetByTextOptions().setExact(true)).click();
        press(desk, "Check in");
        assertThat(desk.locator(".toast")).containsText("checked in");
        openDesk("booking/" + id);
        ShoppingJourneyIT.link(desk, "Refund, correct or call").click();
        press(desk, "Refund or waive");
        desk.getByLabel("Amount").fill("8.35");
        press(desk, "Refund ¥8.35");
        assertThat(desk.locator(".toast")).containsText("Refund recorded");

        Page city = demo.visit("operator", 1440, "en-GB");
        go(city, "/city/?view=bookings&id=" + id);
        assertThat(city.getByText("No-show revived")).isVisible();
        press(city, "Refund or waive");
        city.getByLabel("Amount").fill("1.00");
        city.locator("dialog")
                .getByText("City", new Locator.GetByTextOptions().setExact(true))
                .click();
        assertThat(city.locator("dialog")).containsText("Borne by: City");
        press(city, "Refund ¥1.00");

        until(() -> Api.get(resident, "/v1/bookings/" + id)
                        .at("/payments/0/refunded/amount")
                        .asLong()
                == 935);
        JsonNode line = line("facility:" + facility, desk, id);
        assertThat(line.at("/amounts/booking_fee").asLong()).isEqualTo(1250);
        assertThat(line.at("/amounts/refund").asLong()).isEqualTo(-835);
        assertThat(line.at("/net/amount").asLong()).isEqualTo(415);
        assertThat(line("city", city, id).at("/net/amount").asLong()).isEqualTo(-100);
        openDesk("takings");
        assertThat(desk.locator(".notices")).containsText("The city bears ¥1.00");
        assertThat(desk.locator(".notices")).not().containsText("¥8.35");
        assertThat(desk.locator(".entries summary").first()).containsText("¥4.15");
        go(resident, "/resident/borrow/#/booking/" + id);
        assertThat(resident.getByText("¥8.35")).isVisible();
        go(resident, "/resident/receipt/?booking=" + id);
        assertThat(resident.locator("main")).containsText("¥3.15");
        assertThat(demo.browserErrors()).isEmpty();
    }

    @Test
    void booksEveryWeekWithOnePaymentAndOneApproval(RunningDemo demo) {
        String room = create(
                "room",
                "Dance room",
                Map.of("stepMinutes", 60, "minMinutes", 60, "maxMinutes", 120, "approvalHours", 48));
        // The journeys' city offers only the wallets' methods for phones.
        resident.addInitScript("Object.defineProperty(navigator, 'userAgent', { value: 'Android Mobile' })");
        resident.reload();
        go(
                resident,
                "/resident/borrow/#/thing/" + room + "/" + LocalDate.now(ZONE).plusDays(3) + "/60");
        resident.locator(".hours button:enabled").first().click();
        resident.getByText("Repeat every week").click();
        press(resident, "Continue with 4 dates ¥250.00");
        press(resident, "Pay ¥250.00 and book");
        resident.getByLabel("Alipay").check();
        press(resident, "Pay ¥250.00");
        press(resident, "Pay now");
        ShoppingJourneyIT.link(resident, "All dates of this series").click();
        assertThat(resident.getByText("Awaiting approval")).hasCount(4);

        String series = "/v1/booking-series/" + resident.url().replaceFirst(".*/", "");
        openDesk("ask/" + Api.get(desk, series).at("/occurrences/0/bookingId").asString());
        assertThat(desk.locator("dialog")).containsText("applies to all dates");
        press(desk, "Approve");

        until(() -> Api.get(desk, series).findValuesAsString("state").stream().allMatch("confirmed"::equals));
        press(resident, "Cancel all remaining dates");
        press(resident, "Cancel booking");
        assertThat(resident.locator(".list").getByText("Cancelled")).hasCount(4);
        assertThat(demo.browserErrors()).isEmpty();
    }

    /// Books a drill whose no-show period is nearly over, pays for it, and waits until it is a no-show.
    private JsonNode missedDrill() {
        String drill = create(
                "items",
                "Hammer drill",
                Map.of("stepMinutes", 5, "minMinutes", 5, "maxMinutes", 2880, "noShowMinutes", 5, "overnight", true));
        Api.post(desk, "/v1/resources/" + drill + "/units", Map.of("code", "H-" + drill.substring(30)));
        Instant start = Instant.now().minusSeconds(285);
        JsonNode held = Api.post(
                desk,
                "/v1/bookings",
                Map.of(
                        "residentId", idOf(resident, "resident:"),
                        "consent", Map.of("by", "phone", "at", Instant.now().toString()),
                        "overrideLimits", true,
                        "start", start.toString(),
                        "end", start.plus(Duration.ofMinutes(30)).toString(),
                        "lines", List.of(Map.of("resourceId", drill))));
        assertThat(held.has("bookingId")).as(held.toString()).isTrue();
        String path = "/v1/bookings/" + held.path("bookingId").asString();
        Api.post(resident, path + "/confirm", Map.of("payment", Map.of("method", "provider", "token", "tok_ok")));
        until(() -> Api.get(desk, path).path("state").asString().equals("no_show"));
        return held;
    }

    /// Creates a resource that costs 12.50 and has a deposit of 50.00.
    private String create(String kind, String name, Map<String, Object> rules) {
        return Api.post(
                        desk,
                        "/v1/facilities/" + facility + "/resources",
                        Map.of(
                                "kind",
                                kind,
                                "name",
                                name,
                                "rules",
                                rules,
                                "pricing",
                                Map.of(
                                        "perBooking",
                                        Map.of("amount", 1250, "currency", "CNY"),
                                        "deposit",
                                        Map.of("amount", 5000, "currency", "CNY"))))
                .path("resourceId")
                .asString();
    }

    private static JsonNode line(String party, Page reader, String bookingId) {
        LocalDate today = LocalDate.now(ZONE);
        return Api.get(
                        reader,
                        "/v1/facility-accounts/" + party + "/statement?from=" + today.minusDays(1) + "&to=" + today)
                .path("lines")
                .valueStream()
                .filter(line -> line.path("reference").asString("").equals(bookingId))
                .findFirst()
                .orElseThrow();
    }

    private static String idOf(Page page, String prefix) {
        return Api.get(page, "/session")
                .path("parties")
                .valueStream()
                .map(JsonNode::asString)
                .filter(party -> party.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    private void openDesk(String route) {
        go(desk, "/keeper/?house=" + facility + "#/" + route);
    }

    private void find(String code) {
        Locator search = desk.getByRole(AriaRole.SEARCHBOX);
        search.fill(code);
        search.press("Enter");
    }

    private static void until(BooleanSupplier condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(1))
                .until(condition::getAsBoolean);
    }

    private static void go(Page page, String path) {
        String url = URI.create(page.url()).resolve(path).toString();
        page.navigate("about:blank");
        page.navigate(url);
    }

    private static void press(Page page, String name) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(name).setExact(true))
                .last()
                .click();
    }
}
