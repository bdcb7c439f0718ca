package io.yike.platformtests.opening;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;

/// The first orders of a city with one store: without a courier, and then with one who misses an offer.
///
/// The item costs 1.20, and the delivery fee is 3.00. Both orders are paid in cash.
final class QuietDistrict {

    static final String RESIDENT = "pedro@example.org";
    private static final String ADDRESS = "7 Quiet Lane";
    private static final String STORE_DELIVERS = "You deliver this order";

    /// store-service learns of a new shift by polling a cached feed, which takes up to 7 seconds. No page shows when.
    private static final Duration UNTIL_SHIFT_IS_KNOWN = Duration.ofSeconds(20);

    private final District city;
    private final FirstDay firstDay;
    private final CityDeadlines deadlines;
    private final Person clerk;
    private final Person resident;

    /// @param resident a guest on the residents' home page
    QuietDistrict(District city, FirstDay firstDay, CityDeadlines deadlines, Person clerk, Person resident) {
        this.city = city;
        this.firstDay = firstDay;
        this.deadlines = deadlines;
        this.clerk = clerk;
        this.resident = resident;
    }

    void orderWithoutACourier(Person operator) throws Exception {
        setMinimumOrder(operator, "2.00");
        setAndRemoveDeliveryHours(operator);
        findThatNobodyDelivers();
        letTheStoreDeliver();
        signUpAtCheckout();
        resident.press("Place order " + money("5.40")).sees("Corner shop has until");
        setMinimumOrder(operator, "0.00");

        deadlines.passWithoutTheStore(Duration.ofMinutes(3));
        deliverAsTheStore();

        assertStatement(
                city,
                clerk.open("/store/#/sales"),
                "Sales " + money("2.40"),
                "Delivery pay " + money("3.00"),
                "Collected from customers -" + money("5.40"),
                "Next payout " + money("0.00"));
        clerk.follow("Orders");
    }

    /// With a courier on shift, the order is no longer the store's to deliver.
    ///
    /// @param courier has just started a shift
    void orderWhileTheCourierLooksAway(Person courier) throws SQLException {
        resident.page().waitForTimeout((double) UNTIL_SHIFT_IS_KNOWN.toMillis());
        resident.open("/resident/shop/")
                .press("Add to cart: " + city.item())
                .press("Check out")
                .press("Place order " + money("4.20"));
        assertThat(clerk.button("Accept")).isVisible();
        assertThat(clerk.page().locator("body")).not().containsText(STORE_DELIVERS);
        String bagCode = clerk.press("Accept").code();
        clerk.press("Ready");

        // The page stays open until the offer comes, because a courier gets none before the first position report.
        courier.sees(money("4.20")).open("/icon.svg");
        deadlines.passWithoutTheCourier(Duration.ofMinutes(1));
        courier.open("/courier/").sees(money("4.20")).press("Accept");
        resident.sees("Your courier: Tiago");
        courier.press("Arrived at store").enter(bagCode).press("Arrived at customer");
        handOver(courier, "4.20");

        assertStatement(
                city,
                clerk.open("/store/#/sales"),
                "Sales " + money("3.60"),
                "Delivery pay " + money("3.00"),
                "Collected from customers -" + money("5.40"),
                "Next payout " + money("1.20"));
        assertStatement(
                city,
                courier.open("/courier/#/earnings/all"),
                "Delivery pay " + money("3.00"),
                "Collected from customers -" + money("4.20"),
                "Cash that is handed in separately " + money("4.20"),
                "Next payout " + money("3.00"));
        clerk.follow("Orders");
        courier.open("/courier/").sees("No orders right now");
    }

    private void setMinimumOrder(Person operator, String amount) {
        operator.open("/city/?view=tariffs")
                .press("Edit: Minimum order")
                .fill("Goods for at least", city.typed(amount))
                .press("Save");
        assertThat(operator.page()
                        .getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName("Minimum order"))
                        .locator("dd"))
                .hasText(money(amount));
    }

    /// The hours are removed again, because the test runs at any time of day.
    private static void setAndRemoveDeliveryHours(Person operator) {
        operator.open("/city/?view=setup")
                .follow("Edit: Delivery hours")
                .press("Save")
                .sees("09:00–20:00");
        operator.follow("Edit: Delivery hours").press("Remove delivery hours").sees("No delivery hours are set");
    }

    private void findThatNobodyDelivers() {
        resident.standAt(city.lat() + 0.0003, city.lng());
        resident.follow("Choose address")
                .press("Use my location")
                .sees("OpenStreetMap contributors")
                .fill("Address", ADDRESS)
                .press("Deliver here")
                .follow("Shop")
                .sees("No courier on shift")
                .sees("Pick up instead")
                .press("Add to cart: " + city.item())
                .sees("Add " + money("0.80") + " more for delivery")
                .press("Add one more: " + city.item());
    }

    private void letTheStoreDeliver() {
        clerk.open("/store/#/handling").field("Who delivers").selectOption("optional");
        clerk.press("Save order handling").sees("Saved").follow("Orders");
    }

    /// The cart and the address survive the first login, which returns to checkout.
    private void signUpAtCheckout() throws Exception {
        String code = firstDay.requestCode(resident.press("Check out"), RESIDENT);
        resident.logInWithCode(code, "Pedro")
                .fill("Phone", city.phone() + "4")
                .press("Save address")
                .sees(ADDRESS)
                .sees("Arrives by");
        assertThat(resident.pressStartingWith("Payment method").page().locator("dialog .choice"))
                .hasText(new String[] {"Cash on deliveryPay at the door"});
        resident.press("Close");
    }

    /// While no courier is on shift, the delivery is the store's from the start.
    private void deliverAsTheStore() {
        clerk.page().reload();
        clerk.sees(STORE_DELIVERS).press("Accept").press("Ready");
        clerk.sees("Leave with the bag").sees("We deliver").press("More").sees("Call a courier");
        assertThat(clerk.button("Deliver it ourselves")).isHidden();
        resident.sees("Corner shop delivers it");
        clerk.standAt(city.lat() + 0.0003, city.lng());
        clerk.press("Leave with the bag").sees(ADDRESS).press("Arrived at customer");
        handOver(clerk, "5.40");
    }

    private void handOver(Person carrier, String total) {
        assertThat(resident.page().locator(".due.hot")).containsText(money(total));
        carrier.sees(money(total))
                .page()
                .locator("main label")
                .getByText("Collected")
                .click();
        carrier.enter(resident.code());
        resident.sees("Delivered");
    }

    /// Compares every row of a statement. Its range starts yesterday, because the test may run at midnight.
    static void assertStatement(District city, Person party, String... rows) {
        party.page().getByText("Other days").click();
        party.fill("From", LocalDate.now(city.zone()).minusDays(1).toString());
        Locator shown = party.page().getByLabel("How the payout adds up").locator(".bill > div");
        assertThat(shown)
                .hasText(
                        rows,
                        new LocatorAssertions.HasTextOptions()
                                .setUseInnerText(true)
                                .setTimeout(90_000));
    }

    private String money(String amount) {
        return city.sign() + amount;
    }
}
