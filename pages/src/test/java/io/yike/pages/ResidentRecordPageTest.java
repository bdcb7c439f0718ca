package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident's record in the console, and what the resident and the operator see before an erasure.
class ResidentRecordPageTest extends PageTest {

    private static final String PREVIEW = "GET /v1/residents/ana/erasure-preview";
    private static final String WAITING = """
            {'erasureId': 'e1', 'residentId': 'ana', 'state': 'waiting',
             'waitsFor': [{'service': 'recycling-service', 'what': 'pickup'}]}""";

    private FakeRecycling api;

    @BeforeEach
    void aResidentWithCreditABookingAndADebt() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        api.stub(PREVIEW, preview(900, ""));
        api.stub("POST /v1/resident-lookups", "{'residentId': 'ana', 'userId': 'u1', 'displayName': 'Ana Sousa'}");
        api.stub(
                "GET /v1/residents/ana",
                "{'residentId': 'ana', 'userId': 'u1', 'maskedContacts': ['a•••@example.org']}");
        api.stub("GET /v1/users/u1", """
                {'id': 'u1', 'username': 'resident-01a2c09a-9a9e-7cb8-be0b-e8c000000001', 'displayName': 'Ana Sousa'}""");
        api.lists("/v1/memberships", "{'id': 'm1', 'subjectId': 'u1', 'role': 'resident', 'party': 'resident:ana'}");
        String booking = """
                {'bookingId': 'b1', 'facilityId': 'f1', 'residentId': 'ana', 'deskCode': '7QK2', 'state': 'confirmed',
                 'lines': [{'resourceId': 'kitchen'}]}""";
        api.lists("/v1/bookings", booking);
        api.lists("/v1/booking-lookups", booking);
        api.lists("/v1/facilities/f1/resources", "{'resourceId': 'kitchen', 'name': 'Shared kitchen'}");
        api.lists("/v1/pickups", """
                {'pickupId': 'p1', 'state': 'booked', 'price': %s, 'lines': [{'name': 'Sofa', 'quantity': 1}]}""".formatted(euros(1250)));
        api.lists(
                "/v1/mandates",
                "{'mandateId': 'd1', 'holder': 'agent:rui', 'holderName': 'Rui Costa', 'state': 'asked'}");
    }

    @Test
    void anOperatorAnswersADataRequestByLetter() {
        api.stub("GET /v1/residents/ana/export", "{'madeAt': '2026-12-01T10:00:00Z'}");
        api.stub("POST /v1/erasures", WAITING);
        api.stub("POST /v1/erasures/e1/call-off", "{'state': 'called_off'}");
        Page page = browsers.open(platform.uri() + "/city/?view=people", 1280, "en-GB");

        page.getByLabel("Name, phone or email").fill("ana@example.org");
        page.getByText("Ana Sousa").click();

        assertThat(page.locator(".totals")).containsText(Pattern.compile("credit €9.00\\s*Debts €4.20"));
        assertThat(page.locator("main")).containsText(Pattern.compile("Shared kitchen[\\s\\S]*Sofa × 1"));
        assertThat(page.locator("main")).not().containsText("resident-01a2");
        assertThat(platform.requests).noneMatch(request -> request.contains("/v1/") && request.contains("example.org"));
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "resident-record", true);
        assertThat(page.waitForDownload(() -> press(page, "Export the data")).suggestedFilename())
                .endsWith("2026-12-01.json");

        press(page, "Erase the data");
        assertThat(dialog(page)).containsText("€14.00 will be lost");
        screenshot(page, "resident-record-erase");
        api.stub(PREVIEW, preview(900, ", 'erasure': " + WAITING));
        dialog(page).getByText("Erase the data").last().click();

        assertThat(api.received("POST /v1/erasures").at("/lossAtMost/amount").asInt())
                .isEqualTo(1400);
        press(page, "Cancel the erasure");
        api.received("POST /v1/erasures/e1/call-off");
    }

    @Test
    void aCancelledPickupShowsWhatWasKeptInsteadOfItsPrice() {
        api.lists("/v1/pickups", """
                {'pickupId': 'p1', 'state': 'cancelled', 'price': %s, 'lines': [{'name': 'Sofa', 'quantity': 1}],
                 'settlement': {'charged': %s, 'refunded': %s}}""".formatted(euros(1250), euros(500), euros(200)));

        Page page = browsers.open(platform.uri() + "/city/?view=people&id=resident:ana", 1280, "en");

        assertThat(page.locator("tr", new Page.LocatorOptions().setHasText("Sofa")))
                .containsText("€3.00");
    }

    @Test
    void aBookingCodeFindsAResidentWithoutALogin() {
        api.stub("GET /v1/residents/ana", "{'residentId': 'ana', 'maskedContacts': []}");
        api.stub("POST /v1/mandates/d1/confirm", "{'state': 'given', 'holder': 'agent:rui'}");
        api.lists("/v1/resident-lookups", "{'reader': 'front-desk', 'kind': 'record'}");
        Page page = browsers.open(platform.uri() + "/city/?view=people", 390, "en-GB");

        page.locator("#search").fill("7qk2");
        page.locator("#found").getByText("7QK2").click();
        page.getByText("Who has looked this resident up").click();

        assertThat(page.locator("details li")).containsText("Opened the record");
        assertThat(page.locator(".record-head")).containsText("No login");
        screenshot(page, "resident-record-phone", true);
        press(page, "Record consent");
        dialog(page).locator("form button").click();
        api.received("POST /v1/mandates/d1/confirm");
    }

    @Test
    void aResidentSeesEveryLossFirstAndAgainIfItHasGrown() {
        platform.party = "resident:ana";
        platform.stubs.put("POST /v1/erasures", _ -> {
            api.stub(PREVIEW, preview(1000, ""));
            return Reply.problem(409, "terms_changed");
        });
        Page page = browsers.open(platform.uri() + "/resident/me/#/data", 390, "en-GB");

        press(page, "Delete account and data");

        for (String text :
                new String[] {"€14.00 will be lost", "€5.00 fee · €65.00 refunded", "A pickup", "€4.20 is still owed"
                }) {
            assertThat(dialog(page)).containsText(text);
        }
        assertThat(Browsers.obstacles(page)).isEmpty();
        assertThat(dialog(page).locator("h2").first()).isInViewport();
        screenshot(page, "delete-account");
        dialog(page).getByText("Delete account and data").click();
        assertThat(dialog(page)).containsText("€15.00 will be lost");

        api.stub("POST /v1/erasures", WAITING.replace("waiting", "under_way"));
        dialog(page).getByText("Delete account and data").click();
        assertThat(page.getByText("Deleting your account")).isVisible();
        assertThat(api.received("POST /v1/erasures").at("/lossAtMost/amount").asInt())
                .isEqualTo(1500);
    }

    @Test
    void anOperatorVerifiesAResidentAtTheDeskAndWithdrawsIt() {
        String desk = " /v1/residents/ana/desk-verification";
        api.stub("PUT" + desk, "{}");
        api.stub("DELETE" + desk, "{}");
        Page page = browsers.open(platform.uri() + "/city/?view=people", 1280, "en-GB");
        page.getByLabel("Name, phone or email").fill("ana@example.org");
        page.getByText("Ana Sousa").click();

        press(page, "Verify at the desk");
        press(page, "Record the verification");
        assertThat(dialog(page)).containsText("Enter the number");
        screenshot(page, "duties-desk");
        api.stub(
                "GET /v1/residents/ana",
                "{'residentId': 'ana', 'userId': 'u1', 'deskVerifiedAt': '2026-12-01T10:00:00Z'}");
        page.getByLabel("The resident’s number").fill("+351912345678");
        press(page, "Record the verification");

        assertThat(api.received("PUT" + desk).path("phone").asString()).isEqualTo("+351912345678");
        press(page, "Withdraw the verification");
        dialog(page).locator("button.hot").click();
        api.received("DELETE" + desk);
    }

    private static String preview(int credit, String more) {
        return """
                {'waitsFor': [{'service': 'recycling-service', 'what': 'pickup', 'until': '2027-01-08T10:00:00Z'}],
                 'bookings': [{'name': 'Shared kitchen', 'start': '2027-01-09T10:00:00Z', 'kept': %s, 'refund': %s}],
                 'losses': {'credit': %s, 'cancellationFees': %1$s, 'cashRefunds': %s, 'total': %s},
                 'debts': [{'orderId': 'o1', 'amount': %s}]%s}""".formatted(euros(500), euros(6500), euros(credit), euros(0), euros(credit + 500), euros(420), more);
    }

    private static String euros(int cents) {
        return "{'amount': " + cents + ", 'currency': 'EUR'}";
    }

    private static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }
}
