package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.at;
import static io.yike.pages.FakeFacility.booking;
import static io.yike.pages.FakeFacility.span;
import static io.yike.pages.FakeFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// From the search to a booking and its code, and the keeper's week.
class BorrowPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void openTheFacility() {
        api = FakeFacility.open(platform);
        platform.party = "resident:ana";
    }

    @Test
    void anExactMatchComesBeforeAPartialOneOfAnotherKind() {
        api.lists("/v1/resources", """
                {'resourceId': 'saw', 'facilityId': 'f', 'facilityName': 'Yunqi Centre', 'kind': 'items',
                 'name': 'Hand saw', 'features': []}""");
        new FakeShop(platform).sells(FakeShop.product("护手霜", "Hand cream", FakeShop.size("cream", "护手霜", "", 890)));
        api.lists("/v1/outlets");
        api.offers("{'pickups': false}");

        Page phone = open("/resident/search/?q=hand+cream&lat=31.23&lng=121.47", 390);

        assertThat(phone.locator(".results li")).containsText(new String[] {"Hand cream", "Hand saw"});
    }

    @Test
    void aGuestFindsTheDrillLogsInAndSeesOneCode() {
        platform.login = FakePlatform.Login.LOST;
        api.lists("/v1/resources", """
                {'resourceId': 'drill', 'facilityId': 'f', 'facilityName': '云栖邻里中心', 'facilitySecondName': 'Yunqi Centre',
                 'kind': 'items', 'name': '电钻', 'secondName': 'Electric drill', 'features': [], 'free': {%s}}
                """.formatted(span(10.25, 65)));
        api.lists("/v1/products");
        api.lists("/v1/sellers");
        api.lists("/v1/outlets", "{'name': 'Zhou Repairs', 'categories': ['repair'], 'isOpen': true}");
        api.offers("{'pickups': true}");
        platform.stubs.remove("GET /v1/pickup-items");
        platform.handlers.put("GET /v1/pickup-items", request -> {
            boolean isSearch = "q=drill".equals(request.uri().getQuery());
            String item = isSearch ? FakeRecycling.item("tool", "Power tool") : FakeRecycling.item("sofa", "Sofa");
            return FakeRecycling.json("{'items': [" + item + "]}");
        });

        String confirmed = booking("drill", "confirmed", 11, 14, "");
        api.stub("POST /v1/bookings", booking("drill", "held", 11, 14, ""));
        api.stub("POST /v1/bookings/drill-b/confirm", confirmed);
        api.stub("GET /v1/bookings/drill-b", confirmed);
        api.stub("GET /v1/bookings/drill-b/access-code", access());

        Page phone = open("/resident/search/?q=drill&lat=31.23&lng=121.47", 320);
        assertThat(phone.locator(".results li b"))
                .hasText(new String[] {"Electric drill", "Zhou Repairs", "Power tool"});
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator(".results .button").first().click();
        assertThat(phone.locator(".hours [aria-pressed=true]").first()).containsText("10:15");
        hour(phone, "11:00").click();
        phone.getByText("3 h", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(platform.requests).noneMatch(request -> request.contains("/session/start"));
        press(phone, "Log in to book");
        press(phone, "Confirm booking");

        assertThat(phone.locator("h1")).hasText("Booked");
        assertSpan(api.received("POST /v1/bookings"), 11, 14);
        assertThat(phone.locator(".digits")).hasText("7B5M");
        assertThat(phone.getByText("683 272")).isHidden();
        assertThat(Browsers.obstacles(phone)).isEmpty();
        api.lists("/v1/bookings", confirmed);
        api.lists("/v1/orders");
        phone.navigate(platform.uri() + "/resident/codes/");
        assertThat(phone.locator(".digits")).hasText("7B5M");
        assertThat(phone.locator("main")).containsText("Electric drill");
        assertThat(phone.locator("main")).not().containsText("683");
    }

    @Test
    void twoTapsChooseTheKitchensHoursAndOneButtonBooksAtTheShownPrice() throws IOException {
        String charges = "'canPayAtCounter': true, 'charges': {'fee': %s, 'deposit': " + yuan(10_000) + "},";
        api.stub("POST /v1/bookings", booking("kitchen", "held", 13.5, 16, charges.formatted(yuan(3750))));
        String confirmed = booking("kitchen", "confirmed", 13.5, 16, "");
        api.stub("POST /v1/bookings/kitchen-b/confirm", confirmed);
        api.stub("GET /v1/bookings/kitchen-b", confirmed);
        api.stub("GET /v1/bookings/kitchen-b/access-code", access());
        Page phone = open("/resident/borrow/#/thing/kitchen", 390);

        hour(phone, "11:00").click();
        assertThat(phone.locator(".dock button")).hasText("Join the waiting list");
        hour(phone, "9:00").click();
        // A booking lies between these two, so the second tap begins a new range.
        hour(phone, "13:30").click();
        assertThat(phone.locator(".dock")).containsText("13:30–14:30");
        hour(phone, "15:00").click();
        assertThat(phone.locator(".dock button")).containsText("¥137.50");
        assertThat(phone.locator(".dock").getByText("Cancel for free until")).containsText("11:30");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        phone.locator(".dock button").click();

        // The room has no lock that the server knows of.
        assertThat(phone.locator(".digits")).hasText("7B5M");
        assertThat(phone.getByText("683 272")).isHidden();
        phone.getByText("If the door has a keypad").click();
        assertThat(phone.getByText("683 272")).isVisible();
        assertSpan(api.received("POST /v1/bookings"), 13.5, 16);
        String calendar = Files.readString(
                phone.waitForDownload(() -> press(phone, "Add to calendar")).path());
        assertThat(calendar.replace("\r\n ", ""))
                .contains("T133000Z", "SUMMARY:Shared kitchen\r\n", "LOCATION:Yunqi Centre\\, Lane 1\\, no. 2")
                .doesNotContain("683272");

        // The keeper has raised the price meanwhile, so the booking stays held.
        String raised = booking(
                "kitchen", "held", 9, 10, "'heldUntil': '%s', ".formatted(at(0)) + charges.formatted(yuan(2000)));
        api.stub("POST /v1/bookings", raised);
        api.stub("GET /v1/bookings/kitchen-b", raised);
        phone.navigate(platform.uri() + "/resident/borrow/?again#/thing/kitchen");
        hour(phone, "9:00").click();
        phone.locator(".dock button").click();
        assertThat(phone.locator(".card.now")).containsText("¥20.00");
        assertThat(platform.requests).containsOnlyOnce("POST /v1/bookings/kitchen-b/confirm");
    }

    @Test
    void aKeeperApprovesBlocksAndBooksInTheWeekAndAddsTheFirstLocker() {
        platform.party = "facility:f";
        String requested = booking("kitchen", "requested", 11, 13, "");
        api.lists("/v1/bookings", requested);
        for (String state : List.of("overdue", "requested")) {
            api.lists("/v1/bookings?facilityId=f&state=" + state + "&limit=200");
        }
        List.of("medicines", "cells", "members").forEach(list -> api.lists("/v1/facilities/f/" + list));
        api.stub("POST /v1/bookings/kitchen-b/approve", requested.replace("requested", "confirmed"));
        api.stub("PUT /v1/resources/kitchen", FakeFacility.KITCHEN);
        api.stub("POST /v1/bookings", "{'bookingId': 'new'}");
        api.stub("POST /v1/bookings/new/confirm", "{'state': 'confirmed', 'deskCode': '7QK2'}");
        api.stub("POST /v1/facilities/f/cells", "{}");
        Page desk = open("/keeper/#/week/" + FakeFacility.DAY, 1180);

        assertThat(desk.locator(".tabs a")).hasText(new String[] {"Today", "Week", "Inventory", "Borrowers", "Income"});
        desk.locator("button.stay.asks").click();
        assertThat(Browsers.obstacles(desk)).isEmpty();
        api.lists("/v1/bookings", requested.replace("requested", "confirmed"));
        press(desk, "Approve");
        assertThat(desk.locator("button.stay.booked")).containsText("11:00–13:00");

        press(desk, "Block time");
        desk.locator("[name=resourceId]").selectOption("kitchen");
        desk.locator("[name=first]").fill(FakeFacility.DAY.toString());
        desk.locator("[name=from]").fill("15:00");
        desk.locator("dialog button.big").click();
        assertSpan(api.received("PUT /v1/resources/kitchen").at("/blackouts/0"), 15, 24);

        int column = FakeFacility.DAY.getDayOfWeek().getValue() - 1;
        desk.locator("tr:has-text('D-01') td").nth(column).locator("button").click();
        assertThat(desk.locator("[name=start]")).containsText("10:15");
        press(desk, "Confirm booking");
        assertThat(desk.locator(".toast")).containsText("7QK2");
        assertSpan(api.received("POST /v1/bookings"), 10.25, 34.25);
        assertThat(api.received("POST /v1/bookings").path("residentId").asString())
                .isEqualTo("ana");

        desk.getByText("Inventory").click();
        desk.getByText("Add a locker").click();
        press(desk, "Add a locker");
        desk.getByLabel("Label on the door").fill("A-1");
        api.lists("/v1/facilities/f/cells", "{'label': 'A-1', 'size': 'medium', 'free': true}");
        press(desk, "Add");
        assertThat(api.received("POST /v1/facilities/f/cells").path("label").asString())
                .isEqualTo("A-1");
        assertThat(desk.locator("dialog")).hasCount(0);
        desk.getByText("Inventory").click();
        assertThat(desk.locator(".tabs")).containsText("Lockers");
    }

    @Test
    void aRoomWithALockHasOnlyItsDoorCode() {
        api.stub("GET /v1/bookings/kitchen-b", booking("kitchen", "confirmed", 13.5, 16, ""));
        api.stub("GET /v1/bookings/kitchen-b/access-code", access().replace("}", ", 'locks': [{'state': 'set'}]}"));

        Page phone = open("/resident/borrow/#/booking/kitchen-b", 390);

        assertThat(phone.locator(".digits")).hasText("683 272");
        assertThat(phone.locator("body")).not().containsText("7B5M");
    }

    private static String access() {
        return "{'code': '683272', 'validFrom': '%s', 'validUntil': '%s'}".formatted(at(10), at(16));
    }

    private static void assertSpan(JsonNode sent, double from, double until) {
        assertThat(Instant.parse(sent.path("start").asString())).isEqualTo(at(from));
        assertThat(Instant.parse(sent.path("end").asString())).isEqualTo(at(until));
    }

    private static Locator hour(Page page, String start) {
        return page.locator(".hours button", new Page.LocatorOptions().setHasText(Pattern.compile("^\\s*" + start)));
    }

    private Page open(String path, int width) {
        return browsers.open(platform.uri() + path, width, "en-GB");
    }
}
