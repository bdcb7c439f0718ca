package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.FakeFacility.booking;
import static io.yike.pages.FakeFacility.span;
import static io.yike.pages.FakeFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A resident's orders, bookings and pickups in one list, and what a booking costs before it is made.
class ResidentOrdersPageTest extends PageTest {

    private FakeRecycling api;

    @BeforeEach
    void bookASeriesADrillAndAPickup() {
        platform.party = "resident:ana";
        api = FakeFacility.open(platform);
        api.offers("{'pickups': true}");
        api.lists(
                "/v1/bookings",
                week(2),
                week(1),
                week(0),
                booking("drill", "confirmed", 60, 62, "").replace("drill-b", "next"),
                booking("drill", "completed", -90, -88, "'createdAt': '2020-01-02T00:00:00Z',"));
        api.lists(
                "/v1/pickups",
                "{'pickupId': 'p', 'state': 'booked', 'lines': [{'name': 'Sofa'}], 'window': {%s}}"
                        .formatted(span(33, 36)));
        api.stub("GET /v1/orders", "{'items': [%s], 'nextCursor': 'c'}".formatted(order("Tea", 3)));
        api.lists("/v1/orders?limit=20&cursor=c", order("Rice", 1));
    }

    @Test
    void homeShowsTheNextTwoAndOrdersListsAllInOrder() {
        Page phone = open("");
        assertThat(phone.locator(".mine b")).hasText(new String[] {"Shared kitchen", "Recycling pickup: Sofa"});
        assertThat(phone.locator(".mine")).containsText("Series, 3 dates left");
        assertThat(phone.locator(".mine a").first()).hasAttribute("href", "/resident/borrow/#/booking/week0");

        phone.getByText("1 more in Orders").click();

        var names = phone.locator(".order-row .grow b");
        assertThat(names).hasText(new String[] {"Shared kitchen", "Recycling pickup: Sofa", "Electric drill", "Tea"});
        press(phone, "Show more");
        assertThat(names).containsText(new String[] {"Tea", "Electric drill", "Rice"});
        assertThat(Browsers.obstacles(phone)).isEmpty();
    }

    @Test
    void onlyWhatNeedsActionIsRedAndTheRunningOrderFollowsIt() {
        api.lists(
                "/v1/pickups",
                "{'pickupId': 'p', 'state': 'held', 'heldUntil': '%s', 'lines': [{'name': 'Sofa'}], 'window': {%s}}"
                        .formatted(Instant.now().plusSeconds(600), span(33, 36)));
        api.lists(
                "/v1/orders",
                "{'state': 'accepted', 'fulfilment': 'delivery', 'promiseAt': '%s', 'lines': [{'name': 'Tea'}]}"
                        .formatted(Instant.now().plusSeconds(600)));

        for (String path : new String[] {"", "order/"}) {
            Page phone = open(path);

            assertThat(phone.locator(".order-row b"))
                    .containsText(new String[] {"Recycling pickup: Sofa", "Packing your order"});
            assertThat(phone.locator(".urgent")).hasText(Pattern.compile("Not booked yet · \\d+ min left\\s*Confirm"));
            assertThat(phone.locator(".minutes")).containsText("min");
            assertThat(Browsers.obstacles(phone)).isEmpty();
        }
    }

    @Test
    void homeShowsOneRowOfEachListAndTheShopHasTheRest() {
        new FakeShop(platform);
        var products = IntStream.range(0, 6)
                .mapToObj(at -> FakeShop.product(
                        "牛奶 " + at,
                        "Milk " + at,
                        FakeShop.size("m" + at, "牛奶", "1 L", 990)
                                .replace("'unit'", "'sameAs': ['s1:m" + at + "'], 'unit'")))
                .toList();
        var categories = IntStream.range(0, 10)
                .mapToObj("{'id': 'c%1$s', 'name': 'Aisle %1$s'}"::formatted)
                .toList();
        var lines = IntStream.range(0, 6).mapToObj("{'sku': 'm%s'}"::formatted).toList();
        api.stub("GET /v1/products", "{'items': %s, 'categories': %s}".formatted(products, categories));
        api.lists("/v1/orders", "{'state': 'completed', 'storeId': 's1', 'lines': %s}".formatted(lines));
        Page phone = browsers.open(
                platform.uri() + "/resident/",
                390,
                "en-GB",
                "kept doors ana=[{\"address\":\"Lane 3\",\"point\":{\"lat\":31.23,\"lng\":121.47}}]");
        assertThat(phone.getByText("Order again")).isVisible();
        assertThat(phone.locator(".tiles li:visible")).hasCount(6);
        assertThat(phone.locator(".sortgrid li:visible")).hasCount(5);

        phone.getByText("See all").first().click();

        assertThat(phone.locator(".rail")).containsText("Aisle 9");
    }

    @Test
    void listsTheRestWhileOneServiceIsUnavailable() {
        platform.stubs.put("GET /v1/bookings", _ -> Reply.problem(503, "unavailable"));

        Page phone = open("order/");

        assertThat(phone.locator(".order-row")).hasCount(2);
        assertThat(phone.locator("main .note.hot")).isVisible();
    }

    @Test
    void aSeriesShowsItsWholePriceOnBothPages() {
        var dates = IntStream.range(0, 4)
                .mapToObj(at ->
                        "{'bookingId': 'kitchen-b', 'state': 'held', %s}".formatted(span(9 + 168 * at, 10 + 168 * at)))
                .toList();
        api.stub("POST /v1/booking-series", "{'seriesId': 's'}");
        api.stub(
                "GET /v1/booking-series/s",
                "{'seriesId': 's', 'occurrences': %s, 'due': %s}".formatted(dates, yuan(46_000)));
        api.stub(
                "GET /v1/bookings/kitchen-b",
                booking(
                        "kitchen",
                        "held",
                        9,
                        10,
                        "'charges': {'fee': %s, 'deposit': %s},".formatted(yuan(1500), yuan(10_000))));
        String[] bill = {"4 × ¥15.00", "4 × ¥100.00", "¥460.00"};
        Page phone = open("borrow/#/thing/kitchen/%s/60/%s"
                .formatted(FakeFacility.DAY, FakeFacility.at(9).toEpochMilli()));

        phone.getByText("Repeat every week").click();

        assertThat(phone.locator(".bill dd")).hasText(bill);
        press(phone, "Continue with 4 dates ¥460.00");
        assertThat(phone.getByText("Pay ¥460.00 and book")).isVisible();
        assertThat(phone.locator(".bill dd")).hasText(bill);
    }

    @Test
    void aTimeThatCannotBeRefundedIsNotPreselected() {
        String pricing = "'pricing': {'perHour': %s, 'refunds': [{'untilHoursBefore': 96, 'percent': 100}]}, 'rules'"
                .formatted(yuan(500));
        api.stub("GET /v1/resources/drill", FakeFacility.DRILL.replace("'rules'", pricing));
        Page phone = open("borrow/#/thing/drill");
        assertThat(phone.locator(".hours")).isVisible();
        assertThat(phone.locator(".dock")).hasCount(0);

        phone.locator(".hours button:not(.taken)").first().click();

        assertThat(phone.locator(".dock")).containsText("If you cancel, the fee is kept.");
    }

    private Page open(String path) {
        return browsers.open(platform.uri() + "/resident/" + path, 390, "en-GB");
    }

    private static String week(int number) {
        return booking("kitchen", "confirmed", 9 + 168 * number, 10 + 168 * number, "'seriesId': 's',")
                .replace("kitchen-b", "week" + number);
    }

    private static String order(String name, int day) {
        return "{'state': 'completed', 'placedAt': '2020-01-0%sT00:00:00Z', 'lines': [{'name': '%s'}]}"
                .formatted(day, name);
    }
}
