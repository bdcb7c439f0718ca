package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Residents and keepers see the price of another time before it is taken, and keepers see their takings.
class BookingMoneyPageTest extends PageTest {

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(58));
    private final String booking = """
            {'bookingId': 'b1', 'facilityId': 'f1', 'residentId': 'ana', 'residentName': 'Ana', 'deskCode': 'K7Q2',
             'start': '%s', 'end': '%s', 'people': 1, 'state': 'confirmed', 'version': 2,
             'lines': [{'resourceId': 'hall', 'quantity': 1, 'units': []}], 'charges': {'fee': %s, 'deposit': %s}}
            """.formatted(start, start.plus(Duration.ofHours(2)), euros(2000), euros(0));
    private static final String HALL = """
            {'resourceId': 'hall', 'facilityId': 'f1', 'kind': 'room', 'name': 'Hall', 'units': [],
             'rules': {'stepMinutes': 60, 'minMinutes': 60, 'maxMinutes': 240}}
            """;

    private FakeRecycling api;

    private static String euros(long cents) {
        return "{'amount': %d, 'currency': 'EUR'}".formatted(cents);
    }

    @BeforeEach
    void aPaidBooking() {
        platform.city.set(FakeCity.PORTO);
        api = new FakeRecycling(platform);
        String week = Stream.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
                .map(day -> "{'day': '" + day + "', 'from': '09:00', 'to': '17:00'}")
                .collect(Collectors.joining(","));
        api.stub("GET /v1/facilities/f1", """
                {'facilityId': 'f1', 'name': 'Casa Comum', 'zone': 'UTC', 'location': {'lat': 41.15, 'lng': -8.61},
                 'hours': {'weekly': [%s], 'exceptions': []}}
                """.formatted(week));
        api.stub("GET /v1/resources/hall", HALL);
        api.lists("/v1/facilities/f1/resources", HALL);
        api.lists("/v1/bookings");
        api.stub("GET /v1/bookings/b1", booking);
        api.stub("PUT /v1/bookings/b1/time", booking);
        api.stub(
                "GET /v1/bookings/b1/free-times",
                "{'free': [{'start': '%s', 'end': '%s'}]}".formatted(start, start.plus(Duration.ofHours(6))));
    }

    private void terms(long fee, long extra, long refund, long kept) {
        api.stub(
                "GET /v1/bookings/b1/move-terms",
                "{'fee': %s, 'extra': %s, 'toPay': %s, 'refund': %s, 'kept': %s, 'nonRefundable': %s}"
                        .formatted(euros(fee), euros(extra), euros(extra), euros(refund), euros(kept), euros(kept)));
    }

    private Page residentChooses(int minutes) {
        platform.party = "resident:ana";
        String day = start.toString().substring(0, 10);
        Page phone = browsers.open(
                platform.uri() + "/resident/borrow/#/booking/b1/time/" + day + "/" + minutes, 390, "en-GB");
        phone.locator(".hours button:enabled").first().click();
        return phone;
    }

    @Test
    void aResidentAgreesToWhatIsKeptForAShorterTime() {
        terms(1500, 0, 500, 500);
        Page phone = residentChooses(60);

        assertThat(phone.locator(".bill .sum")).containsText("€15.00");
        check(phone, "resident-move");
        press(phone, "Confirm new time");

        assertThat(api.received("PUT /v1/bookings/b1/time")
                        .at("/keptAtMost/amount")
                        .asLong())
                .isEqualTo(500);
    }

    @Test
    void aResidentWithoutACardIsSentToTheCounter() {
        terms(3000, 1000, 0, 0);
        Page phone = residentChooses(180);

        assertThat(phone.getByText("This time costs €10.00 more")).isVisible();
        assertThat(phone.getByText("Confirm new time")).hasCount(0);
    }

    @Test
    void aKeeperTakesCashForAddedTime() {
        terms(3000, 1000, 0, 0);
        platform.party = "facility:f1";
        Page desk = browsers.open(platform.uri() + "/keeper/#/move/b1", 390, "en-GB");
        Instant end = start.plus(Duration.ofHours(3));

        desk.locator("input[name=end]").fill(end.toString().substring(0, 16));
        assertThat(desk.getByText("Change at no extra charge")).isVisible();
        check(desk, "keeper-move");
        desk.getByText("Received €10.00 in cash; new fee €30.00").click();

        var sent = api.received("PUT /v1/bookings/b1/time");
        assertThat(Instant.parse(sent.path("end").asString())).isEqualTo(end);
        assertThat(sent.at("/payment/method").asString()).isEqualTo("cash");
        assertThat(sent.at("/costsAtMost/amount").asLong()).isEqualTo(1000);
    }

    @Test
    void aKeeperSeesTakingsAndTheNextPayout() {
        platform.party = "facility:f1";
        String account = "GET /v1/facility-accounts/facility:f1";
        String day = Instant.now().toString().substring(0, 10);
        String amounts = "{'booking_fee': 3000, 'collected_cash': -1000}";
        String totals = "{'orders': 1, 'refunds': 0, 'earned': %s, 'amounts': %s}".formatted(euros(3000), amounts);
        api.stub(
                account,
                "{'balance': %s, 'cashHeld': %s, 'payable': %s}".formatted(euros(2000), euros(0), euros(2000)));
        api.stub(account + "/statement", """
                {'from': '%1$s', 'to': '%1$s', 'currency': 'EUR', 'opening': %2$s, 'closing': %3$s, 'totals': %4$s,
                 'days': [{'day': '%1$s', 'totals': %4$s}],
                 'lines': [{'reference': 'b1', 'day': '%1$s', 'at': '%1$sT09:00:00Z', 'kind': 'booking_paid',
                            'amounts': %5$s, 'net': %3$s}]}
                """.formatted(day, euros(0), euros(2000), totals, amounts));
        api.lists("/v1/facility-transfers");
        api.stub(
                account + "/cash-refunds",
                "{'items': [{'refundId': 'r1', 'bookingId': 'b1', 'amount': %s}]}".formatted(euros(500)));
        String payment = "POST /v1/facility-accounts/facility:f1/cash-refunds/r1/payment";
        api.stub(payment, "{}");

        Page desk = browsers.open(platform.uri() + "/keeper/#/takings", 390, "en-GB");

        assertThat(desk.locator(".figures")).containsText("€20.00");
        assertThat(desk.locator(".entries summary")).containsText("Ana");
        assertThat(desk.locator(".entries summary")).containsText("€30.00");
        check(desk, "keeper-takings");

        assertThat(StatementPageTest.card(desk, "Cash refunds to pay")).containsText("Ana");
        press(desk, "Record as paid");
        api.stub(account + "/cash-refunds", "{'items': []}");
        desk.getByText("I have paid €5.00").click();
        api.received(payment);
        assertThat(StatementPageTest.card(desk, "Cash refunds to pay")).hasCount(0);
    }

    private static void check(Page page, String name) {
        for (int width : List.of(1280, 390)) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
            assertThat(Browsers.obstacles(page)).isEmpty();
        }
    }
}
