package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.at;
import static io.yike.pages.FakeFacility.yuan;
import static io.yike.pages.FakeRecycling.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The walk-in loan, borrowers, loans by days and their renewals.
class LendingPageTest extends PageTest {

    private static final String LEND = "POST /v1/facilities/f/loans";
    private static final String PREVIEW = "POST /v1/facilities/f/loan-previews";
    private static final String BORROWERS = "/v1/facilities/f/borrowers";
    private static final String LIN = """
            {'residentId': 'lin', 'name': 'Lin Wei', 'phone': '+8613800000001', 'number': '0042', 'groups': [],
             'linked': false, 'loans': 0, 'overdue': 0, 'upcoming': 1}""";
    private static final String DRILL = FakeFacility.DRILL
            .replace("'overnight'", "'loanDays': 7, 'renewals': 1, 'overnight'")
            .replace("'D-01'}", "'D-01'}, {'unitId': 'v', 'resourceId': 'drill', 'code': 'D-02'}");
    private static final String ON_LOAN =
            FakeFacility.booking("drill", "in_use", -60, 17, "'byDays': true,").replace("'u'}", "'u', 'out': true}");

    private FakeRecycling api;

    @BeforeEach
    void openAToolShed() {
        platform.party = "facility:f";
        api = FakeFacility.open(platform);
        api.lists("/v1/facilities/f/resources", FakeFacility.KITCHEN, DRILL);
        api.stub("GET /v1/resources/drill", DRILL);
        api.lists(BORROWERS);
        api.stub(LEND, "{'borrower': %s, 'bookings': [%s]}".formatted(LIN, ON_LOAN));
        previews(0, "{'unitId': 'u', 'end': '%s', 'warnings': []}".formatted(at(17)));
    }

    private void previews(long deposit, String units) {
        api.stub(PREVIEW, "{'units': [%s], 'fee': %s, 'deposit': %s}".formatted(units, yuan(0), yuan(deposit)));
    }

    private static void scan(Page page, String label) {
        page.locator(".find input").fill(label);
        page.locator(".find input").press("Enter");
    }

    private static void check(Page page, String name) {
        screenshot(page, "lending-" + name, true);
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void aLoanIsAScanANameAndOneTap() {
        Page page = open("/keeper/", 1024);

        scan(page, "d-01");
        assertThat(page.getByLabel("Name or member number")).isFocused();
        page.keyboard().type("Lin");
        assertThat(page.locator(".loan .big")).containsText("No fee or deposit");
        check(page, "desk");
        page.locator(".loan .big").click();

        assertThat(page.locator(".toast")).hasText("Lent to Lin Wei");
        assertThat(api.received(LEND))
                .isEqualTo(json("{'units': [{'unitId': 'u'}], 'borrower': {'name': 'Lin'}, 'costsAtMost': %s}"
                        .formatted(yuan(0))));
        assertThat(page.locator(".loan")).hasCount(0);
        assertThat(page.locator(".find input")).isFocused();
    }

    @Test
    void aBookingWithoutAUnitSaysSo() {
        api.stub("GET /v1/bookings/drill-b", FakeFacility.booking("drill", "confirmed", 9, 185, "'delayed': true,"));

        Page page = open("/keeper/#/booking/drill-b", 390);

        assertThat(page.locator("dialog")).containsText("No unit is available");
        check(page, "no-unit");
    }

    @Test
    void anAddressWithoutADayShowsToday() {
        assertThat(open("/keeper/#/day", 390).locator("h1")).containsText("Today");
    }

    @Test
    void aResidentWhoOnlyWaitsIsNotToldThatNothingIsBooked() {
        platform.party = "resident:ana";
        api.lists("/v1/waiting-list", """
                {'waitingId': 'w', 'resourceId': 'drill', 'quantity': 1, 'state': 'waiting',
                 'start': '%s', 'end': '%s'}""".formatted(at(33), at(41)));

        Page page = open("/resident/borrow/#/mine", 390);

        assertThat(page.locator("#waiting")).isVisible();
        assertThat(page.locator(".card.empty")).hasCount(0);
    }

    @Test
    void aScannerNeedsNoFocusAndReplacesAnUnknownCode() {
        Page page = open("/keeper/", 1024);
        page.getByLabel("Next day").focus();

        page.keyboard().type("X-99\n");
        assertThat(page.locator(".find input")).hasValue("X-99");
        page.keyboard().type("D-01\n");

        assertThat(page.locator(".loan .unit-label")).hasText("D-01");
        assertThat(page.url()).endsWith("/keeper/");
    }

    @Test
    void aScanIntoTheNameAddsAToolOrChoosesAMemberAndLendsNothing() {
        api.lists(BORROWERS, LIN);
        Page page = open("/keeper/", 1024);
        scan(page, "D-01");
        Locator name = page.getByLabel("Name or member number");

        name.fill("D-02");
        name.press("Enter");
        assertThat(page.locator(".loan .unit-label")).hasText(new String[] {"D-01", "D-02"});
        name.fill("0042");
        name.press("Enter");

        assertThat(name).hasCount(0);
        assertThat(page.locator(".loan")).containsText("Lin Wei");
        assertThat(platform.requests).noneMatch(request -> request.startsWith(LEND));
    }

    @Test
    void findsAToolByNameWarnsAndOffersAnEarlierDueDay() {
        api.lists(BORROWERS, LIN);
        previews(0, "{'unitId': 'u', 'warnings': [], 'refusal': 'unit_needed', 'latestEnd': '%s'}".formatted(at(17)));
        Page page = open("/keeper/", 390);
        page.locator(".find input").fill("electric");
        page.locator("[aria-labelledby=shelf] button").first().click();
        page.getByLabel("Name or member number").fill("lin");
        assertThat(page.locator(".loan")).containsText("Another booking needs this item");
        assertThat(page.locator(".known")).isVisible();
        check(page, "desk-phone");
        page.locator(".known").click();
        assertThat(page.locator(".loan .big")).isDisabled();
        assertThat(page.locator(".loan-price")).isEmpty();

        previews(5000, "{'unitId': 'u', 'end': '%s', 'warnings': ['loan_overdue']}".formatted(at(17)));
        page.getByText("Lend until").click();
        assertThat(page.locator(".loan")).containsText("The borrower has an overdue loan");
        assertThat(page.locator(".loan .big")).containsText("¥50.00 in cash");
        page.locator(".loan .big").click();

        assertThat(api.received(LEND))
                .isEqualTo(json("{'units': [{'unitId': 'u', 'end': '%s'}], 'residentId': 'lin', 'costsAtMost': %s}"
                        .formatted(at(17), yuan(5000))));
    }

    @Test
    void aLentToolIsOutWhicheverDayIsShown() {
        api.lists("/v1/facilities/f/resources", FakeFacility.DRILL.replace("'D-01'", FakeFacility.lentUntil(17)));
        api.stub("GET /v1/bookings/drill-b", ON_LOAN);
        Page page = open("/keeper/#/day/" + FakeFacility.DAY.plusDays(1), 390);

        page.locator(".find input").fill("electric");
        assertThat(page.locator("[aria-labelledby=away]")).containsText("Ana · due");
        assertThat(page.locator("[aria-labelledby=shelf]")).hasCount(0);
        assertThat(page.getByText("No results")).hasCount(0);
        check(page, "not-on-shelf");
        scan(page, "D-01");

        assertThat(page.getByText("Report damage or loss")).isVisible();
    }

    @Test
    void aTypedMemberNumberLendsToItsRecord() {
        api.lists(BORROWERS, LIN);
        Page page = open("/keeper/", 1024);
        scan(page, "D-01");

        page.getByLabel("Name or member number").fill("0042");
        page.locator(".loan .big").click();

        assertThat(api.received(LEND).path("residentId").asString()).isEqualTo("lin");
    }

    @Test
    void aNamesakeIsAddedOnlyOnPurpose() {
        api.lists(BORROWERS, LIN);
        Page page = open("/keeper/", 390);
        scan(page, "D-01");
        page.getByLabel("Name or member number").fill("Lin Wei");

        page.getByLabel("This is another person").check();
        check(page, "namesake");
        page.locator(".loan .big").click();

        assertThat(api.received(LEND).path("newBorrower").asBoolean()).isTrue();
    }

    @Test
    void theBorrowersReservationIsHandedOutWithTheScannedUnit() {
        String reserved = FakeFacility.booking("drill", "confirmed", 9, 185, "");
        api.lists(BORROWERS, LIN);
        api.stub("POST /v1/bookings/drill-b/hand-out", ON_LOAN);
        Page page = open("/keeper/", 390);
        scan(page, "D-02");
        page.getByLabel("Name or member number").fill("0042");
        assertThat(page.locator(".loan .big")).isEnabled();

        previews(
                0,
                "{'unitId': 'v', 'warnings': [], 'refusal': 'reserved_already', 'reservation': %s}"
                        .formatted(reserved));
        page.locator(".loan .big").click();
        assertThat(page.locator(".loan")).containsText("already reserved this tool");
        check(page, "reserved");
        press(page, "Hand out the reservation");
        assertThat(page.locator("dialog")).containsText("its price and its end stay the same");
        page.locator("dialog .big").click();

        assertThat(api.received("POST /v1/bookings/drill-b/hand-out")).isEqualTo(json("{'units': ['v']}"));
        assertThat(platform.requests).noneMatch(request -> request.startsWith(LEND));
    }

    @Test
    void aReservationFromTheAppIsFoundByTheTypedName() {
        String reserved = FakeFacility.booking("drill", "confirmed", 9, 185, "");
        platform.stubs.put(LEND, _ -> Reply.problem(409, "reserved_already"));
        Page page = open("/keeper/", 390);
        scan(page, "D-02");
        page.getByLabel("Name or member number").fill("Lin Xia");
        assertThat(page.locator(".loan .big")).isEnabled();

        previews(
                0,
                "{'unitId': 'v', 'warnings': [], 'refusal': 'reserved_already', 'reservation': %s}"
                        .formatted(reserved));
        page.locator(".loan .big").click();

        assertThat(page.locator(".loan")).containsText("Hand out the reservation");
        assertThat(api.received(PREVIEW).at("/borrower/name").asString()).isEqualTo("Lin Xia");
        check(page, "reserved-by-name");
    }

    @ParameterizedTest
    @CsvSource({"Lin Xia, /borrower/name, Lin Xia", "0042, /residentId, lin"})
    void theBookingThatNeedsTheOnlyUnitMayBeTheTypedBorrowersOwn(String typed, String field, String value) {
        String reserved = FakeFacility.booking("drill", "confirmed", 9, 185, "");
        api.lists(BORROWERS, LIN);
        previews(0, "{'unitId': 'v', 'warnings': [], 'refusal': 'unit_needed'}");
        Page page = open("/keeper/", 390);
        scan(page, "D-02");
        assertThat(page.locator(".loan")).containsText("Another booking needs");

        previews(
                0,
                "{'unitId': 'v', 'warnings': [], 'refusal': 'reserved_already', 'reservation': %s}"
                        .formatted(reserved));
        page.getByLabel("Name or member number").fill(typed);

        assertThat(page.locator(".loan")).containsText("Hand out the reservation");
        page.waitForCondition(() -> api.received(PREVIEW).at(field).asString("").equals(value));
    }

    @Test
    void aNewRateKeepsADepositThatWasSavedWhileItsFormWasOpen() {
        api.stub("GET " + BORROWERS, "{'items': [], 'groups': ['inducted']}");
        api.stub("PUT /v1/resources/drill", DRILL);
        Page page = open("/keeper/#/things/drill", 1024);
        assertThat(page.locator("[name='group inducted']")).isAttached();
        press(page, "Add a rate");
        assertThat(page.locator("dialog [name=group]")).containsText("inducted");

        api.stub(
                "GET /v1/resources/drill",
                DRILL.replace("'rules'", "'pricing': {'deposit': %s}, 'rules'".formatted(yuan(2000))));
        page.locator("dialog [name=amount]").fill("3");
        page.locator("dialog .big").click();

        assertThat(api.received("PUT /v1/resources/drill")
                        .at("/pricing/deposit/amount")
                        .asInt())
                .isEqualTo(2000);
        assertThat(api.received("PUT /v1/resources/drill")
                        .at("/pricing/rates/0/perDay/amount")
                        .asInt())
                .isEqualTo(300);
    }

    @Test
    void recordsALoanThatBeganEarlier() {
        Page page = open("/keeper/", 390);
        scan(page, "D-01");
        page.getByLabel("Name or member number").fill("Lin");

        press(page, "The loan began earlier");
        page.getByLabel("Lent on").fill("2026-11-02");
        page.getByText("Other day", new Page.GetByTextOptions().setExact(true)).click();
        page.getByLabel("Due day").fill("2026-11-09");
        page.locator(".loan .big").click();

        assertThat(api.received(LEND).path("startedOn").asString()).isEqualTo("2026-11-02");
        assertThat(api.received(LEND).path("dueOn").asString()).isEqualTo("2026-11-09");
    }

    @Test
    void theKeeperRenewsForCashAndCallsTheTypedNumber() {
        api.stub("GET /v1/bookings/drill-b", ON_LOAN);
        api.stub(
                "GET /v1/bookings/drill-b/renewal-terms",
                "{'end': '%s', 'fee': %s, 'renewalsLeft': 0}".formatted(at(185), yuan(700)));
        api.stub("POST /v1/bookings/drill-b/renew", ON_LOAN);
        api.stub("GET /v1/bookings/drill-b/contact", "{'typedPhone': '+8613800000001'}");
        api.lists("/v1/bookings/drill-b/damages");
        Page page = open("/keeper/#/booking/drill-b", 390);

        page.locator("dialog").getByText("Renew").click();
        assertThat(page.locator("dialog")).containsText("You can renew anyway");
        check(page, "renew-at-desk");
        page.getByText("Renew until").click();

        assertThat(api.received("POST /v1/bookings/drill-b/renew"))
                .isEqualTo(json("{'end': '%s', 'payment': {'method': 'cash'}, 'costsAtMost': %s}"
                        .formatted(at(185), yuan(700))));
        assertThat(page.locator("dialog")).hasCount(0);
        page.navigate(platform.uri() + "/keeper/#/call/drill-b");
        assertThat(page.locator("dialog a")).hasAttribute("href", "tel:+8613800000001");
    }

    @Test
    void theKeeperEditsAndErasesABorrower() {
        api.lists(
                BORROWERS,
                LIN,
                "{'residentId': 'gao', 'name': '高欣', 'groups': [], 'linked': true, 'loans': 2, 'overdue': 1, 'upcoming': 0}");
        api.stub("PUT " + BORROWERS + "/lin", LIN);
        platform.stubs.put("DELETE " + BORROWERS + "/lin", _ -> Map.of());
        Page page = open("/keeper/#/borrowers", 390);
        assertThat(page.locator(".known")).hasCount(2);
        check(page, "borrowers");

        page.locator(".known").first().click();
        press(page, "Edit");
        page.getByLabel("Phone number (optional)").fill("");
        press(page, "Save");
        assertThat(api.received("PUT " + BORROWERS + "/lin"))
                .isEqualTo(json("{'name': 'Lin Wei', 'phone': null, 'number': '0042'}"));
        assertThat(page.locator("dialog")).hasCount(0);
        page.locator(".known").first().click();
        press(page, "Erase");
        assertThat(page.locator("dialog")).containsText("This cancels 1 upcoming booking");
        page.locator("dialog .big").click();

        assertThat(page.locator(".toast")).hasText("Erased");
    }

    @Test
    void aNewNameKeepsAMemberNumberThatWasSavedWhileItsFormWasOpen() {
        api.lists(BORROWERS, LIN);
        api.stub("PUT " + BORROWERS + "/lin", LIN);
        Page page = open("/keeper/#/borrowers", 390);
        page.locator(".known").click();
        press(page, "Edit");
        page.locator("dialog [name=name]").fill("Lin Weiwei");

        api.lists(BORROWERS, LIN.replace("0042", "0043"));
        press(page, "Save");

        assertThat(api.received("PUT " + BORROWERS + "/lin").path("name").asString())
                .isEqualTo("Lin Weiwei");
        assertThat(api.received("PUT " + BORROWERS + "/lin").path("number").asString())
                .isEqualTo("0043");
    }

    @Test
    void retiringAUnitKeepsAConditionThatWasSavedMeanwhile() {
        api.stub("PUT /v1/units/u", "{}");
        Page page = open("/keeper/#/things/drill", 1024);
        Locator retire = page.locator("li button[aria-label*='D-01']");
        assertThat(retire).isVisible();

        api.lists("/v1/facilities/f/resources", DRILL.replace("'D-01'", "'D-01', 'condition': 'damaged'"));
        retire.click();

        assertThat(api.received("PUT /v1/units/u").path("condition").asString()).isEqualTo("damaged");
    }

    @Test
    void theBillOfAChosenDayHasThatDaysRateBeforeAnHourIsChosen() {
        String weekday = FakeFacility.DAY.getDayOfWeek().name().toLowerCase(Locale.ROOT);
        String rates = "'rates': [{'days': ['%s'], 'perHour': %s}], 'perHour'".formatted(weekday, yuan(3500));
        api.stub("GET /v1/resources/kitchen", FakeFacility.KITCHEN.replace("'perHour'", rates));
        platform.party = "resident:ana";

        Page page = open("/resident/borrow/#/thing/kitchen/" + FakeFacility.DAY + "/0/0/0", 390);

        assertThat(page.locator("main dd").first()).hasText("¥35.00");
    }

    @Test
    void aNewFacilityBooksARoomForANewBorrower() {
        api.lists("/v1/facilities/f/members");
        api.stub("POST " + BORROWERS, LIN);
        api.stub("POST /v1/bookings", FakeFacility.booking("kitchen", "held", 9, 10, ""));
        api.stub("POST /v1/bookings/kitchen-b/confirm", FakeFacility.booking("kitchen", "confirmed", 9, 10, ""));
        Page page = open("/keeper/#/week/" + FakeFacility.DAY, 1024);

        press(page, "Book for a resident");
        page.locator("dialog [name=name]").fill("Lin Wei");
        page.locator("dialog [name=day]").fill(FakeFacility.DAY.toString());
        page.locator("dialog .big").click();

        assertThat(api.received("POST /v1/bookings").path("residentId").asString())
                .isEqualTo("lin");
    }

    @Test
    void aResidentChoosesOnlyADayAndRenews() {
        platform.party = "resident:ana";
        String day = "{'day': '%s', %s, 'free': %s, 'fee': " + yuan(0) + ", 'deposit': " + yuan(0) + "}";
        api.lists(
                "/v1/resources/drill/loan-days",
                day.formatted(FakeFacility.DAY.minusDays(1), FakeFacility.span(-15, 161), false),
                day.formatted(FakeFacility.DAY, FakeFacility.span(9, 185), true));
        String confirmed = FakeFacility.booking("drill", "confirmed", 9, 185, "'byDays': true,");
        api.stub("POST /v1/resources/drill/loans", confirmed.replace("confirmed", "held"));
        api.stub("POST /v1/bookings/drill-b/confirm", confirmed);
        api.stub("GET /v1/bookings/drill-b", confirmed);
        api.stub("GET /v1/bookings/drill-b/access-code", "{'code': '683272'}");
        Page phone = open("/resident/borrow/#/thing/drill", 390);
        assertThat(phone.locator("main")).containsText("7-day loan");
        assertThat(phone.locator(".hours")).hasCount(0);
        check(phone, "loan-day");

        press(phone, "Confirm booking");
        assertThat(api.received("POST /v1/resources/drill/loans").path("day").asString())
                .isEqualTo(FakeFacility.DAY.toString());
        assertThat(phone.locator(".thecode")).containsText("17:00");

        api.stub("GET /v1/bookings/drill-b", ON_LOAN);
        api.stub(
                "GET /v1/bookings/drill-b/renewal-terms",
                "{'end': '%s', 'fee': %s, 'renewalsLeft': 1}".formatted(at(185), yuan(0)));
        api.stub("POST /v1/bookings/drill-b/renew", ON_LOAN.replace(at(17).toString(), at(185).toString()));
        api.lists("/v1/bookings", ON_LOAN);
        api.lists("/v1/resources");
        phone.navigate(platform.uri() + "/resident/borrow/");
        assertThat(phone.locator("main")).containsText("On loan: Electric drill");
        check(phone, "running-loan");
        phone.getByText("Renew", new Page.GetByTextOptions().setExact(true)).click();
        phone.getByText("Renew until").click();
        assertThat(phone.locator(".toast")).hasText("Renewed");
        assertThat(api.received("POST /v1/bookings/drill-b/renew")).isEqualTo(json("{'end': '%s'}".formatted(at(185))));
    }

    @Test
    void aResidentSeesTheLoansOnlyAfterTheNameAndThenLinks() {
        platform.party = "resident:ana";
        api.lists("/v1/resources");
        api.lists("/v1/waiting-list");
        api.lists("/v1/borrower-links", "{'facilityId': 'f', 'facilityName': 'Tool Shed'}");
        platform.stubs.put("POST /v1/borrower-links/f/preview", _ -> Reply.problem(422, "name_differs"));
        api.stub("POST /v1/borrower-links/f/accept", "{}");
        Page phone = open("/resident/borrow/", 390);

        press(phone, "Review");
        phone.getByLabel("Name given at the desk").fill("Gao");
        press(phone, "Show the loans");
        assertThat(phone.locator("dialog")).containsText("The record has another name");
        check(phone, "link");
        api.stub(
                "POST /v1/borrower-links/f/preview",
                "{'groups': [], 'bookings': [{'name': 'Pipe wrench', %s, 'state': 'in_use'}], 'pastBookings': 2, 'noShows': 1}"
                        .formatted(FakeFacility.span(-60, 17)));
        phone.getByLabel("Name given at the desk").fill("Lin");
        press(phone, "Show the loans");
        assertThat(phone.locator("dialog")).containsText("Pipe wrench");
        assertThat(phone.locator("dialog")).containsText("No-shows: 1");
        press(phone, "Link to my account");

        assertThat(api.received("POST /v1/borrower-links/f/accept")).isEqualTo(json("{'name': 'Lin'}"));
        assertThat(phone.locator("h1")).hasText("My bookings");
    }

    private Page open(String path, int width) {
        Page page = browsers.open("about:blank", width, "en-GB");
        new FakeMap().serve(page);
        page.navigate(platform.uri() + path);
        return page;
    }
}
