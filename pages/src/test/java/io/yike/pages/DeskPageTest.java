package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.yuan;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Keepers and operators correct bookings, set rules, and see what depends on something before they end it.
class DeskPageTest extends PageTest {

    private static final String CORRECT = "POST /v1/bookings/drill-b/corrections";

    private FakeRecycling api;

    @BeforeEach
    void openAFacility() {
        platform.party = "facility:f";
        api = FakeFacility.open(platform);
        api.stub("GET /v1/bookings/drill-b/corrections", "{}");
        api.stub("GET /v1/bookings/kitchen-b", FakeFacility.booking("kitchen", "confirmed", 11, 13, ""));
    }

    @Test
    void aKeeperSwapsAUnitAndUndoesTheCheckOutAndTheReturn() {
        api.lists(
                "/v1/facilities/f/resources",
                FakeFacility.KITCHEN,
                FakeFacility.DRILL.replace(
                        "'D-01'}", "'D-01'}, {'unitId': 'v', 'resourceId': 'drill', 'code': 'D-02'}"));
        String onLoan = FakeFacility.booking("drill", "in_use", 10, 12, "").replace("'u'}", "'u', 'out': true}");
        api.stub("GET /v1/bookings/drill-b", onLoan);
        api.stub(CORRECT, onLoan);
        Page page = open("/keeper/#/fix/drill-b", 390);

        press(page, "Swap a unit");
        page.getByLabel("The first one is damaged").check();
        page.getByLabel("Reason").fill("Flat battery");
        submit(page, "swap");
        assertThat(api.received(CORRECT)).isEqualTo(json("""
                {'action': 'swap_unit', 'unitId': 'u', 'newUnitId': 'v', 'damaged': true, 'note': 'Flat battery'}"""));

        api.stub("GET /v1/bookings/drill-b", FakeFacility.booking("drill", "completed", 10, 12, ""));
        press(page, "Undo the check-out");
        submit(page, "undo-check-out");
        assertThat(api.received(CORRECT)).isEqualTo(json("{'action': 'undo_hand_out'}"));

        api.stub(CORRECT, FakeFacility.booking("kitchen", "confirmed", 11, 13, ""));
        api.stub(
                "GET /v1/bookings/kitchen-b/corrections",
                "{'items': [{'kind': 'continues', 'otherBookingId': 'drill-b'}]}");
        press(page, "Undo the check-in");
        page.getByLabel("End time").fill("15:00");
        submit(page, "undo-return");
        assertThat(api.received(CORRECT).path("end").asString()).isEqualTo(FakeFacility.DAY + "T15:00:00.000Z");
        assertThat(page.getByText("Continues an earlier booking")).isVisible();
        check(page, "history");
        page.getByText("Open the other booking").click();
        assertThat(page.getByText("The resident still has it.")).isVisible();
    }

    @Test
    void aGoodReturnHasNoFieldsAndKeepsTheUnitsCondition() {
        api.lists("/v1/facilities/f/resources", FakeFacility.DRILL.replace("'D-01'", "'D-01', 'condition': 'worn'"));
        api.stub(
                "GET /v1/bookings/drill-b",
                FakeFacility.booking("drill", "in_use", 10, 12, "").replace("'u'}", "'u', 'out': true}"));
        api.stub("POST /v1/bookings/drill-b/take-back", FakeFacility.booking("drill", "completed", 10, 12, ""));
        Page page = open("/keeper/#/back/drill-b", 390);
        assertThat(page.getByText("Report damage or loss")).isVisible();
        assertThat(page.locator("main input")).hasCount(0);

        press(page, "Check in");

        assertThat(api.received("POST /v1/bookings/drill-b/take-back").path("units"))
                .isEqualTo(json("[{'unitId': 'u', 'condition': 'worn'}]"));
    }

    @Test
    void aGoodReturnTellsTheKeeperToHandBackACashDeposit() {
        Page page = openWithAnOverdueDrill("cash");

        press(page, "Check in");

        assertThat(page.locator(".hours")).containsText("Hand back the ¥50.00 cash deposit");
    }

    @Test
    void aGoodReturnIsOneTapAndRefundsTheDepositOnlyAfterTheTimeToUndo() {
        Page page = openWithAnOverdueDrill();
        press(page, "Check in");
        assertThat(page.locator(".hours")).containsText("Refunding the ¥50.00 deposit");
        page.clock().runFor(1000);
        press(page, "Undo");
        page.clock().runFor(7000);
        check(page, "today");
        assertThat(platform.requests).noneMatch(request -> request.startsWith("POST /v1/bookings"));

        page.getByText("Check in").dblclick();
        page.clock().runFor(7000);

        assertThat(page.locator(".toast")).containsText("checked in");
        assertThat(api.received("POST /v1/bookings/drill-b/take-back").path("units"))
                .isEqualTo(json("[{'unitId': 'u', 'condition': 'worn'}]"));
        assertThat(api.received("POST /v1/bookings/drill-b/deposit").path("keep"))
                .isEqualTo(json(yuan(0)));
    }

    @Test
    void damageIsOneTapAwayAndAHiddenPageSendsItsReturnAtOnce() {
        Page page = openWithAnOverdueDrill();
        page.getByText("Damage or problem").click();
        assertThat(page.getByLabel("Deduct from the ¥50.00 deposit")).isVisible();
        page.goBack();

        press(page, "Check in");
        page.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
        page.clock().runFor(100);

        assertThat(page.getByText("Undo").count()).isZero();
        assertThat(page.locator(".toast")).containsText("checked in");
    }

    @Test
    void aToolShowsFiveFieldsAndUnfoldsAnInvalidRule() {
        Page page = open("/keeper/#/things/drill", 390);
        assertThat(page.locator("main form :is(input, textarea, select):visible"))
                .hasCount(5);
        page.getByText("Booking rules").click();
        page.getByLabel("Minimum").fill("");
        page.getByText("Booking rules").click();

        press(page, "Save");

        assertThat(page.getByLabel("Minimum")).isFocused();
    }

    @Test
    void theHeaderSwitchesTheFacilityAndARoomsUndoNamesTheArrival() {
        api.stub("GET /session", "{'subject': 'k', 'roles': ['keeper'], 'parties': ['facility:f', 'facility:g']}");
        api.stub("GET /v1/facilities/g", "{'facilityId': 'g', 'name': 'Cleaners', 'zone': 'UTC'}");
        api.lists("/v1/facilities/g/resources");
        api.stub("GET /v1/bookings/kitchen-b", FakeFacility.booking("kitchen", "in_use", 11, 13, ""));
        Page page = open("/keeper/?house=f#/fix/kitchen-b", 390);
        assertThat(page.getByText("Undo the arrival")).isVisible();
        check(page, "switch");

        page.locator("header").getByText("Yunqi Centre").click();
        page.getByText("Cleaners").click();

        assertThat(page.locator("h1")).containsText("Cleaners");
    }

    @Test
    void anOperatorPostsAnAdjustmentAndRetiresAFacilityAfterSeeingItsBookings() {
        platform.party = "operator:1";
        api.lists("/v1/facilities", "{'facilityId': 'f', 'name': 'Yunqi Centre', 'zone': 'UTC'}");
        api.stub("GET /v1/bookings/kitchen-b/corrections", "{}");
        api.stub("GET /v1/bookings/kitchen-b/adjustments", "{'parties': ['facility:f', 'city']}");
        api.stub("POST /v1/bookings/kitchen-b/adjustments", "{}");
        Page page = open("/city/?view=bookings&id=kitchen-b", 1280);

        press(page, "Post an adjustment");
        page.getByLabel("Who pays?").selectOption("city");
        page.getByLabel("Who is paid?").selectOption("facility:f");
        page.locator("dialog [name=amount]").fill("12");
        page.locator("dialog [name=reason]").fill("Cleaning");
        check(page, "adjustment");
        press(page, "Continue");
        assertThat(page.locator("dialog")).containsText("pays Yunqi Centre");
        submit(page, "adjustment-confirmation");
        assertThat(api.received("POST /v1/bookings/kitchen-b/adjustments"))
                .isEqualTo(json("{'from': 'city', 'to': 'facility:f', 'amount': %s, 'reason': 'Cleaning'}"
                        .formatted(yuan(1200))));

        affectOneBooking("PUT /v1/facilities/f");
        page.navigate(platform.uri() + "/city/?view=facilities&id=f");
        press(page, "Retire");
        page.locator("dialog button.hot").click();
        assertThat(page.locator("dialog li")).containsText("Ana");
        api.stub("PUT /v1/facilities/f", "{}");
        submit(page, "retire");
        JsonNode retired = api.received("PUT /v1/facilities/f");
        assertThat(retired.path("retired").asBoolean()).isTrue();
        assertThat(retired.path("cancelsAtMost").asInt()).isOne();
    }

    @Test
    void aKeeperSetsTheRulesOfARoomAndOfTheFacilityAndCreatesACalendarLink() {
        api.stub("PUT /v1/resources/kitchen", FakeFacility.KITCHEN);
        Page page = open("/keeper/#/things/kitchen", 390);
        page.getByText("Arrival, cleaning and cancellation").click();
        page.getByLabel("Used without staff").check();
        page.getByLabel("Cleaning after").fill("30");
        page.getByText("Booking rules").click();
        page.getByLabel("Another group").fill("Inducted");
        page.locator("[name=hours1]").fill("0");
        page.locator("[name=percent1]").fill("50");
        page.locator("form:has([name=selfService]) button.go").click();
        JsonNode room = api.received("PUT /v1/resources/kitchen");
        assertThat(room.at("/rules/selfService").asBoolean()).isTrue();
        assertThat(room.at("/rules/bufferAfterMinutes").asInt()).isEqualTo(30);
        assertThat(room.at("/rules/groups")).isEqualTo(json("['Inducted']"));
        assertThat(room.at("/pricing/refunds"))
                .isEqualTo(json("[{'untilHoursBefore': 2, 'percent': 100}, {'untilHoursBefore': 0, 'percent': 50}]"));

        String link = "{'calendarId': 'c', 'resourceId': 'kitchen', 'path': '/v1/calendar-feeds/secret'}";
        api.lists("/v1/calendars", link);
        api.stub("POST /v1/calendars", link);
        api.stub("POST /v1/calendars/c/revoke", link);
        page.getByText("More:").click();
        page.getByText("Show in a calendar app").click();
        assertThat(page.getByText("Turn off")).isEnabled();
        press(page, "Create a link");
        assertThat(page.getByText("The link is shown only now")).isVisible();
        assertThat(api.received("POST /v1/calendars")).isEqualTo(json("{'resourceId': 'kitchen'}"));
        check(page, "rules");
        api.lists("/v1/calendars");
        press(page, "Turn off");
        platform.waitFor("POST /v1/calendars/c/revoke");
        assertThat(page.getByText("The link is shown only now")).hasCount(0);

        api.stub("PUT /v1/facilities/f", "{}");
        page.navigate(platform.uri() + "/keeper/#/hours");
        page.locator("[aria-labelledby=fair-use] button").click();
        page.getByLabel("Phone number for residents").fill("138 0000 0001");
        page.getByLabel("Suspend after").fill("2");
        page.getByLabel("An overdue loan").check();
        submit(page, "fair-use");
        JsonNode facility = api.received("PUT /v1/facilities/f");
        assertThat(facility.path("phone").asString()).isEqualTo("+8613800000001");
        assertThat(facility.path("fairUse"))
                .isEqualTo(json("{'perWeek': null, 'coolDown': {'noShows': 2, 'withinDays': 30, 'days': 7},"
                        + " 'overdueBlocks': true}"));
    }

    @Test
    void aKeeperEditsALockerAndDispensesARetiredMedicineAgain() {
        String cell = "{'cellId': 'c', 'facilityId': 'f', 'label': 'A1', 'free': true, 'lockId': 'lock-1'}";
        api.lists("/v1/facilities/f/cells", cell);
        api.stub("PUT /v1/cells/c", cell);
        Page page = open("/keeper/#/cells", 390);
        press(page, "Edit a locker");
        press(page, "Continue");
        page.getByLabel("Out of service").check();
        submit(page, "locker");
        assertThat(api.received("PUT /v1/cells/c"))
                .isEqualTo(json("{'lockId': 'lock-1', 'offlineCode': null, 'retired': true}"));

        String medicines = "/v1/facilities/f/medicines";
        String plasters = "{'medicineId': 'm', 'name': 'Plasters', 'perPersonPerDay': 2, 'version': 1, 'retired': %s}";
        api.lists(medicines, plasters.formatted(false));
        api.stub("PUT " + medicines + "/m", "{}");
        page.navigate(platform.uri() + "/keeper/#/medicine/m");
        press(page, "Edit the medicine");
        page.getByLabel("No longer dispensed").check();
        check(page, "medicine");
        api.lists(medicines, plasters.formatted(true));
        press(page, "Save");
        assertThat(api.received("PUT " + medicines + "/m"))
                .isEqualTo(json("{'name': 'Plasters', 'perPersonPerDay': 2, 'perDay': null, 'retired': true}"));
        assertThat(page.locator("dialog")).hasCount(0);
        check(page, "retired-medicine");

        press(page, "Change");
        page.locator("dialog [name=retired]").uncheck();
        submit(page, "medicine-again");
        assertThat(api.received("PUT " + medicines + "/m").path("retired").asBoolean())
                .isFalse();
    }

    @Test
    void aKeeperTakesCashForASeriesAndCancelsIt() {
        String series = "/v1/booking-series/s";
        String dates = """
                'seriesId': 's', 'occurrences': [{%s, 'bookingId': 'kitchen-b', 'state': 'held'},
                                                 {%s, 'bookingId': 'next', 'state': 'held'}]
                """.formatted(FakeFacility.span(11, 13), FakeFacility.span(179, 181));
        api.stub("GET " + series, "{%s, 'due': %s}".formatted(dates, yuan(26_000)));
        api.stub("POST " + series + "/confirm", "{}");
        api.stub("POST " + series + "/cancel", "{}");
        Page page = open("/keeper/#/series/s", 390);
        assertThat(page.locator("main h2")).containsText("Ana");
        check(page, "series");

        page.getByText("260.00 in cash for all dates").click();
        assertThat(api.received("POST " + series + "/confirm")).isEqualTo(json("{'payment': {'method': 'cash'}}"));
        for (String date : List.of("kitchen-b", "next")) {
            api.stub("GET /v1/bookings/" + date, FakeFacility.booking("kitchen", "confirmed", 11, 13, paid("cash")));
        }
        press(page, "Cancel all remaining dates");
        assertThat(page.locator("dialog")).containsText("The keeper pays ¥260.00 back in cash");
        page.getByLabel("Reason").selectOption("no_staff");
        submit(page, "series-cancellation");
        assertThat(api.received("POST " + series + "/cancel")).isEqualTo(json("{'reason': 'no_staff'}"));
    }

    @Test
    void aCancellationShowsTheAmountAndNeedsAReason() {
        String path = "/v1/bookings/kitchen-b";
        api.stub("GET " + path, FakeFacility.booking("kitchen", "confirmed", 11, 13, paid("provider")));
        api.stub("POST " + path + "/cancel", FakeFacility.booking("kitchen", "cancelled", 11, 13, ""));
        Page page = open("/keeper/#/booking/kitchen-b", 390);
        assertThat(page.locator("dialog .bill")).containsText(Pattern.compile("\\w{3},? \\d+ \\w{3,4} 11:00"));

        press(page, "Cancel booking");
        assertThat(page.locator("dialog")).containsText("The hold of ¥130.00");
        press(page, "Yes, cancel it");
        assertThat(page.getByLabel("Reason")).isFocused();
        page.getByLabel("Reason").selectOption("not_usable");
        submit(page, "cancellation");

        assertThat(api.received("POST " + path + "/cancel")).isEqualTo(json("{'reason': 'not_usable'}"));
    }

    @Test
    void aBookingOfTheDayOpensAfterTheConnectionIsLost() {
        api.lists("/v1/bookings", FakeFacility.booking("kitchen", "confirmed", 11, 13, ""));
        Page page = open("/keeper/", 390);
        String isRequested = "performance.getEntriesByType('resource').some(file => file.name.endsWith('/booking.js'))";
        page.waitForCondition(() -> (Boolean) page.evaluate(isRequested));
        // Waits for the module's own imports.
        page.evaluate("yikeModules.load('/keeper/booking.js').then(() => {})");
        var booking = page.locator("a[href='#/booking/kitchen-b']").first();
        assertThat(booking).isVisible();
        page.context().setOffline(true);

        booking.click();

        assertThat(page.locator("dialog .bill")).containsText("11:00");
    }

    @Test
    void aBookingOfARoomThatAColleagueHasJustAddedShowsItsName() {
        api.lists("/v1/facilities/f/resources", FakeFacility.DRILL);
        api.lists("/v1/bookings");
        Page page = open("/keeper/", 390);
        assertThat(page.locator(".find input")).isVisible();

        api.lists("/v1/facilities/f/resources", FakeFacility.KITCHEN, FakeFacility.DRILL);
        api.lists("/v1/bookings", FakeFacility.booking("kitchen", "confirmed", 11, 13, ""));

        assertThat(page.locator("main")).containsText("Shared kitchen");
    }

    @Test
    void theOpenPageMergesChangesAndLoadsNoListAgain() {
        String changes = "GET /v1/facilities/f/changes";
        String booking = FakeFacility.booking("kitchen", "confirmed", 11, 13, "");
        api.lists("/v1/facilities/f/resources", FakeFacility.DRILL);
        platform.handlers.put(
                changes,
                request ->
                        Map.of("revision", "1", "complete", request.toString().contains("since=")));
        Page page = open("/keeper/#/day/" + FakeFacility.DAY, 390);
        assertThat(page.getByText("No check-outs or returns due")).isVisible();
        platform.requests.clear();

        platform.handlers.put(
                changes,
                _ -> json("{'complete': true, 'revision': '2', 'bookings': [%s], 'resources': [%s]}"
                        .formatted(booking, FakeFacility.KITCHEN)));
        assertThat(page.locator("main")).containsText("Shared kitchen");
        check(page, "merged-change");
        String moved = FakeFacility.booking("kitchen", "confirmed", 35, 37, "");
        platform.handlers.put(
                changes, _ -> json("{'complete': true, 'revision': '3', 'bookings': [%s]}".formatted(moved)));

        assertThat(page.getByText("No check-outs or returns due")).isVisible();
        assertThat(platform.requests)
                .noneMatch(request -> request.contains("/v1/bookings") || request.contains("/resources"));
    }

    @Test
    void aCancellationFromTheWeekHasOneDialog() {
        api.stub("POST /v1/bookings/kitchen-b/cancel", FakeFacility.booking("kitchen", "cancelled", 11, 13, ""));
        Page page = open("/keeper/#/week", 390);
        assertThat(page.locator(".planner")).isVisible();
        page.evaluate("location.hash = '#/booking/kitchen-b'");

        press(page, "Cancel booking");
        page.getByLabel("Reason").selectOption("other");
        submit(page, "week-cancellation");

        assertThat(api.received("POST /v1/bookings/kitchen-b/cancel")).isEqualTo(json("{'reason': 'other'}"));
    }

    @Test
    void aDeductionNamesTheCashToHandBack() {
        Page page = openWithAnOverdueDrill("cash");
        page.getByText("Damage or problem").click();

        page.getByLabel("Deduct from the ¥50.00 deposit").fill("20");

        assertThat(page.locator("main")).containsText("Hand back ¥30.00 in cash");
    }

    @Test
    void todayListsReturnsApartAndIsNotEmptyBeforeEveryListHasLoaded() {
        var loan = json(FakeFacility.booking("drill", "in_use", -30, -29, ""));
        var next = json(FakeFacility.booking("kitchen", "confirmed", -28, -27, ""));
        platform.handlers.put(
                "GET /v1/bookings",
                request -> request.query().contains("state=")
                        ? Reply.problem(503, "unavailable")
                        : Map.of("items", List.of()));
        Page page = open("/keeper/", 390);
        page.waitForResponse(response -> response.url().contains("state=overdue"), () -> {});
        assertThat(page.getByText("No check-outs or returns due")).hasCount(0);

        platform.handlers.put(
                "GET /v1/bookings",
                request -> Map.of("items", request.query().contains("state=") ? List.of() : List.of(loan, next)));
        page.reload();

        assertThat(page.locator("main h2")).hasText(new String[] {"Due back", "Coming up"});
        check(page, "due-back");
    }

    private static String paid(String method) {
        return """
                'payments': [{'purpose': 'fee', 'method': '%1$s', 'state': 'authorised', 'amount': %2$s},
                             {'purpose': 'deposit', 'method': '%1$s', 'state': 'authorised', 'amount': %3$s}],
                """.formatted(method, yuan(3000), yuan(10_000));
    }

    @Test
    void removingAMemberIsNotReportedAsSavedWhileItsBookingsAreListed() {
        api.lists("/v1/facilities/f/members", "{'residentId': 'ana', 'name': 'Ana', 'groups': ['elderly']}");
        affectOneBooking("PUT /v1/facilities/f/members/ana");
        Page page = open("/keeper/#/care", 390);
        page.locator("main li:has-text('Ana') button").first().click();
        page.getByLabel("Older residents").uncheck();

        press(page, "Save");

        assertThat(page.locator("dialog li")).containsText("Ana");
        assertThat(page.getByText("Saved").count()).isZero();
        api.stub("PUT /v1/facilities/f/members/ana", "{}");
        submit(page, "member");
        assertThat(api.received("PUT /v1/facilities/f/members/ana"))
                .isEqualTo(json("{'groups': [], 'cancelsAtMost': 1}"));
    }

    private Page openWithAnOverdueDrill() {
        return openWithAnOverdueDrill("provider");
    }

    private Page openWithAnOverdueDrill(String depositMethod) {
        api.lists("/v1/facilities/f/resources", FakeFacility.DRILL.replace("'D-01'", "'D-01', 'condition': 'worn'"));
        String deposit = "'payments': [{'purpose': 'deposit', 'method': '%s', 'state': 'authorised', 'amount': %s}],"
                .formatted(depositMethod, yuan(5000));
        var loan =
                json(FakeFacility.booking("drill", "overdue", -60, -58, deposit).replace("'u'}", "'u', 'out': true}"));
        platform.handlers.put(
                "GET /v1/bookings",
                request -> Map.of("items", request.query().contains("overdue") ? List.of(loan) : List.of()));
        api.stub("POST /v1/bookings/drill-b/take-back", FakeFacility.booking("drill", "completed", -60, -58, deposit));
        api.stub("POST /v1/bookings/drill-b/deposit", FakeFacility.booking("drill", "completed", -60, -58, ""));
        Page page = browsers.open("about:blank", 390, "en-GB");
        page.clock().install();
        page.navigate(platform.uri() + "/keeper/");
        return page;
    }

    private void affectOneBooking(String request) {
        List<Map<String, String>> fields =
                Map.of("bookings_now", "1", "waiting_now", "0", "booking", "kitchen-b").entrySet().stream()
                        .map(each ->
                                Map.of("field", "cancelsAtMost", "code", each.getKey(), "message", each.getValue()))
                        .toList();
        platform.stubs.put(request, _ -> Reply.problem(409, "bookings_affected", Map.of("fields", fields)));
    }

    private Page open(String path, int width) {
        Page page = browsers.open("about:blank", width, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + path);
        return page;
    }

    /// Checks the open dialog, submits it, and waits until it has closed.
    private static void submit(Page page, String name) {
        assertThat(page.locator("dialog")).isVisible();
        check(page, name);
        page.locator("dialog form button.big").click();
        assertThat(page.locator("dialog")).hasCount(0);
    }

    private static void check(Page page, String name) {
        screenshot(page, "desk-" + name, true);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }
}
