package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.span;
import static io.yike.pages.FakeFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Geolocation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// A service at home, on the resident's and the keeper's pages.
class VisitPageTest extends PageTest {

    private static final String CLEANING = """
            {'resourceId': 'cleaning', 'facilityId': 'f', 'kind': 'items', 'name': '日常保洁', 'secondName': 'Cleaning',
             'features': ['visit'], 'blackouts': [], 'units': [{'unitId': 'w', 'resourceId': 'cleaning', 'code': '1'}],
             'rules': {'stepMinutes': 30, 'minMinutes': 120, 'maxMinutes': 240, 'noShowMinutes': 60, 'visitMetres': 3000},
             'pricing': {'perHour': %s}}""".formatted(yuan(4000));
    private static final String FEE = "'charges': {'fee': %s, 'deposit': %s},".formatted(yuan(8000), yuan(0));
    private static final String BOOKING = "/v1/bookings/cleaning-b";

    private FakeRecycling api;

    @BeforeEach
    void offerCleaning() {
        api = FakeFacility.open(platform);
        api.stub("GET /v1/booking-services", "{'visits': true}");
        api.stub("GET /v1/resources/cleaning", CLEANING);
        api.lists("/v1/facilities/f/resources", CLEANING);
        api.stub("GET /v1/resources/cleaning/availability", "{'free': [{%s}]}".formatted(span(10, 15)));
        api.stub("GET " + BOOKING + "/corrections", "{}");
        api.stub("GET " + BOOKING + "/visit/address", """
                {'point': {'lat': 31.24, 'lng': 121.47}, 'address': '12 Lake Road, 3-301', 'phone': '+8613912345678'}""");
        List.of("medicines", "cells", "members").forEach(list -> api.lists("/v1/facilities/f/" + list));
        for (String state : List.of("overdue", "requested")) {
            api.lists("/v1/bookings?facilityId=f&state=" + state + "&limit=200");
        }
    }

    @Test
    void aResidentEntersAnAddressBooksAndFollowsTheWorker() {
        platform.party = "resident:ana";
        String unpaid = FEE + "'dueAtCounter': %s,".formatted(yuan(8000));
        api.stub("POST /v1/bookings", visit("held", FEE + "'canPayAtCounter': true,", ""));
        api.stub("POST " + BOOKING + "/confirm", visit("confirmed", unpaid, ""));
        api.stub("GET " + BOOKING, visit("confirmed", unpaid, ""));
        Page phone = open("/resident/borrow/#/thing/cleaning", "en-GB");
        phone.context().grantPermissions(List.of("geolocation"));
        phone.context().setGeolocation(new Geolocation(31.24, 121.47));
        assertThat(phone.locator("main")).containsText("within 3 km");
        assertThat(phone.locator("main")).not().containsText("Waiting list");

        assertThat(phone.locator(".dock")).hasCount(0);
        phone.locator(".hours button:enabled").first().click();
        assertThat(phone.locator(".dock")).containsText("Free cancellation until the start.");
        press(phone, "Enter the address");
        press(phone, "Use my location");
        phone.getByLabel("Address", new Page.GetByLabelOptions().setExact(true)).fill("12 Lake Road");
        phone.locator("[name=detail]").fill("3-301");
        assertThat(phone.locator("dialog")).containsText("The worker comes to this address");
        screenshot(phone, "visit-address");
        press(phone, "Use this address");
        phone.getByLabel("Note for the provider").fill("No lift");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "visit-form", true);
        phone.locator(".dock").getByText("Book now, pay at the visit").click();

        assertThat(phone.locator("main")).containsText("Pay the worker ¥80.00");
        JsonNode sent = api.received("POST /v1/bookings").path("visit");
        assertThat(List.of(sent.path("address").asString(), sent.path("note").asString()))
                .containsExactly("12 Lake Road, 3-301", "No lift");
        assertThat(api.received("POST " + BOOKING + "/confirm")
                        .path("payAtCounter")
                        .asBoolean())
                .isTrue();

        api.stub("GET " + BOOKING, visit("confirmed", FEE, departed() + ", 'needsCode': true"));
        api.stub("GET " + BOOKING + "/access-code", "{'code': '683272'}");
        phone.reload();
        assertThat(phone.locator(".digits")).hasText("683 272");
        assertThat(phone.locator("main")).containsText("Li Na has been on the way");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "visit-booked", true);

        api.stub("GET " + BOOKING, visit("overdue", FEE, departed()));
        phone.reload();
        assertThat(phone.locator("h1")).hasText("In progress");
        assertThat(phone.locator("main")).not().containsText("return");

        api.stub("GET " + BOOKING, visit("cancelled", FEE, ", 'workerAbsent': true"));
        phone.reload();
        assertThat(phone.locator("main")).containsText("You pay nothing");

        api.stub("GET " + BOOKING, visit("completed", FEE, ""));
        api.lists(BOOKING + "/damages");
        api.stub("POST " + BOOKING + "/damages", "{}");
        phone.reload();
        press(phone, "Report a problem");
        phone.getByLabel("Description").fill("Left early");
        press(phone, "Send report");
        assertThat(api.received("POST " + BOOKING + "/damages").toString())
                .isEqualTo("{\"description\":\"Left early\"}");
    }

    @Test
    void anAgentsDeviceLosesTheAddressesOfResidentsWhoseMandateHasEnded() {
        platform.party = "agent:7";
        api.lists(
                "/v1/mandates",
                "{'state': 'given', 'holder': 'agent:7', 'residentId': 'ana', 'residentName': 'Ana'}",
                "{'state': 'ended', 'holder': 'agent:7', 'residentId': 'bo'}");
        Page desk = open("/resident/borrow/", "en-GB");
        assertThat(desk.locator("main")).containsText("Ana");
        List<String> keys = List.of("kept visit ana", "kept visit bo", "kept doors bo", "kept phone erased");
        desk.evaluate("keys => keys.forEach(key => localStorage.setItem(key, '{}'))", keys);

        desk.reload();

        desk.waitForCondition(() -> desk.evaluate("localStorage.getItem('kept visit bo')") == null);
        assertThat(desk.evaluate("keys => keys.filter(key => localStorage.getItem(key))", keys))
                .isEqualTo(List.of("kept visit ana"));
    }

    @Test
    void aWorkerSeesTheAddressOnlyAfterLeavingAndCollectsTheCashOnArrival() {
        platform.party = "facility:f";
        String unpaid = FEE + "'dueAtCounter': %s,".formatted(yuan(8000));
        String mine = departed() + ", 'assignedToCaller': true";
        api.lists("/v1/bookings", due(visit("confirmed", unpaid, "")));
        Page phone = open("/keeper/", "zh-CN");
        assertThat(phone.locator("article")).containsText("1.2 公里");
        assertThat(platform.requests).noneMatch(request -> request.endsWith("/visit/address"));

        respond("/visit/departure", due(visit("confirmed", unpaid, mine)));
        press(phone, "我出发了");
        assertThat(phone.locator("article")).containsText("12 Lake Road");
        press(phone, "家中无人");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "visit-worker");

        api.stub("POST " + BOOKING + "/confirm", due(visit("confirmed", FEE, mine)));
        respond("/hand-out", due(visit("in_use", FEE, mine)).replace("'w'}", "'w', 'out': true}"));
        press(phone, "已上门，已收 ¥80.00");
        assertThat(api.received("POST " + BOOKING + "/confirm")
                        .at("/payment/method")
                        .asString())
                .isEqualTo("cash");
        assertThat(phone.locator("article")).containsText("已付 ¥80.00");
        respond("/take-back", due(visit("completed", FEE, mine)));
        phone.locator("article button.go").click();

        assertThat(api.received("POST " + BOOKING + "/take-back")
                        .at("/units/0/unitId")
                        .asString())
                .isEqualTo("w");
        assertThat(phone.locator("article")).hasCount(0);
        assertThat(platform.requests).containsOnlyOnce("GET " + BOOKING + "/visit/address");
    }

    @Test
    void aKeeperAddsAServiceAndBooksItForAMember() {
        platform.party = "facility:f";
        api.stub("POST /v1/facilities/f/resources", CLEANING);
        api.stub("POST /v1/resources/cleaning/units", "{}");
        api.lists("/v1/facilities/f/members", "{'residentId': 'ana', 'name': 'Ana', 'groups': ['elderly']}");
        api.stub("POST /v1/bookings", visit("held", FEE, ""));
        api.stub("POST " + BOOKING + "/confirm", visit("confirmed", FEE, ""));
        Page phone = open("/keeper/#/things", "en-GB");

        press(phone, "Add a home service");
        phone.locator("dialog [name=name]").fill("Cleaning");
        phone.locator("dialog [name=perHour]").fill("40");
        screenshot(phone, "visit-add");
        phone.locator("dialog button.big").click();
        assertThat(phone.locator("#workers")).isVisible();
        assertThat(phone.locator("[name=deposit]")).hasCount(0);
        JsonNode rules = api.received("POST /v1/facilities/f/resources").path("rules");
        assertThat(List.of("visitMetres", "bufferAfterMinutes", "noShowMinutes"))
                .extracting(rule -> rules.path(rule).asInt())
                .containsExactly(3000, 30, 60);
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "visit-service", true);

        phone.navigate(platform.uri() + "/keeper/#/care");
        phone.locator("[aria-labelledby=members] li button").last().click();
        phone.locator("dialog [name=day]").fill(FakeFacility.DAY.toString());
        phone.locator("dialog fieldset button.plain").click();
        phone.locator("dialog yike-map").click(new Locator.ClickOptions().setPosition(60, 90));
        phone.locator("dialog fieldset input[maxlength='200']").fill("12 Lake Road");
        assertThat(phone.locator("dialog")).containsText("The worker comes to this address");
        screenshot(phone, "visit-for-member");
        phone.locator("dialog button.big").click();

        assertThat(api.received("POST " + BOOKING + "/confirm")
                        .path("payAtCounter")
                        .asBoolean())
                .isTrue();
        assertThat(api.received("POST /v1/bookings").at("/visit/address").asString())
                .isEqualTo("12 Lake Road");
    }

    @Test
    void aWorkerIsShownTheVisitsThatSheHasGainedAndLost() {
        platform.party = "resource:cleaning";
        api.lists("/v1/bookings");
        Page phone = open("/keeper/", "en-GB");
        phone.waitForCondition(() -> phone.evaluate("localStorage.getItem('kept visits cleaning')") != null);
        assertThat(phone.locator(".warn")).hasCount(0);

        api.lists("/v1/bookings", due(visit("confirmed", FEE, "")));
        phone.reload();
        assertThat(phone.locator(".warn")).containsText("New visit");
        phone.locator(".warn button").click();
        assertThat(phone.locator(".warn")).hasCount(0);

        api.lists("/v1/bookings");
        phone.reload();
        assertThat(phone.locator(".warn")).containsText("You no longer go");
        assertThat(Browsers.obstacles(phone)).isEmpty();
        screenshot(phone, "visit-taken-away");
    }

    private void respond(String step, String booking) {
        api.stub("POST " + BOOKING + step, booking);
        platform.stubs.put(
                "POST " + BOOKING + step,
                platform.stubs.get("POST " + BOOKING + step).andThen(response -> {
                    api.lists("/v1/bookings", booking);
                    return response;
                }));
    }

    /// @param more further fields of the booking, each followed by a comma
    /// @param ofVisit further fields of its visit, each after a comma
    private static String visit(String state, String more, String ofVisit) {
        String visit = "'visit': {'distanceMetres': 1200, 'note': 'Third floor, no lift' %s},".formatted(ofVisit);
        return FakeFacility.booking("cleaning", state, 10, 12, more + visit)
                .replace("'unitId': 'cleaning'", "'unitId': 'w'");
    }

    private static String departed() {
        return ", 'workerName': 'Li Na', 'departedAt': '%s'".formatted(FakeFacility.at(9.5));
    }

    /// Moves a booking's start to 20 minutes ago.
    private static String due(String booking) {
        Instant start = Instant.now().minus(Duration.ofMinutes(20));
        return booking.replace(
                span(10, 12), "'start': '%s', 'end': '%s'".formatted(start, start.plus(Duration.ofHours(2))));
    }

    private Page open(String path, String language) {
        return browsers.open(platform.uri() + path, 390, language);
    }
}
