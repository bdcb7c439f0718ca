package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The operator finds an order, and cancels or refunds it.
class OrdersPageTest extends PageTest {

    private static final String ORDER = "/v1/orders/o1";
    private static final String AT = "2026-11-23T10:00:00Z";

    private FakeRecycling api;

    @BeforeEach
    void aCityWithOneStore() {
        api = new FakeRecycling(platform);
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        api.lists("/v1/stores", """
                {'id': 's1', 'name': 'Mercearia', 'secondName': 'Corner shop', 'address': 'Rua Nova 1'}""");
        api.lists("/v1/orders");
        api.stub("GET " + ORDER + "/adjustments", "{'parties': [], 'items': []}");
        api.lists(ORDER + "/events", "{'type': 'order.placed', 'at': '%s', 'actor': {}}".formatted(AT));
    }

    @Test
    void correctsADeliveryFromTheHeader() {
        api.stub(
                "GET " + ORDER,
                order("accepted", "authorised", 0)
                        .replace("'number'", "'delivery': {'deliveryId': 'd1', 'state': 'picked_up'}, 'number'"));
        api.stub(
                "GET /v1/deliveries/d1", "{'deliveryId': 'd1', 'state': 'picked_up', 'changedAt': '%s'}".formatted(AT));
        api.stub("POST /v1/deliveries/d1/undo", "{}");
        Page page = open("?view=orders&id=o1", 1280);

        page.locator(".record-head").getByText("Correct the delivery").click();
        screenshot(page, "order-corrections");
        press(page, "Undo the pickup");
        page.locator("dialog [name=note]").fill("Wrong bag");
        page.keyboard().press("Enter");

        assertThat(api.received("POST /v1/deliveries/d1/undo").path("note").asString())
                .isEqualTo("Wrong bag");
        assertThat(page.locator("dialog")).hasCount(0);
    }

    @Test
    void findsAnOrderByNumberAndCancelsItForTheChosenFault() {
        api.lists("/v1/orders?contacts=false&number=13&limit=5", order("accepted", "authorised", 0));
        api.stub("GET " + ORDER + "/cancellation-terms", terms("nobody", 0));
        api.stub("GET " + ORDER + "/cancellation-terms?reason=other&fault=resident", terms("resident", 500));
        api.stub("POST " + ORDER + "/cancel", "{}");
        Page page = open("?view=orders", 1280);
        assertThat(page.getByText("No orders on this day")).isVisible();

        page.keyboard().press("/");
        page.keyboard().type("#13");
        assertThat(page.locator("#found a")).containsText("#13 · Corner shop");
        assertThat(Browsers.obstacles(page)).isEmpty();
        page.keyboard().press("Enter");
        press(page, "Cancel and refund");
        page.getByRole(AriaRole.DIALOG)
                .getByText("Buyer", new Locator.GetByTextOptions().setExact(true))
                .click();
        assertThat(page.locator(".terms")).containsText("Cancellation fee €5.00");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Cancel and refund €20.00");

        assertThat(api.received("POST " + ORDER + "/cancel"))
                .isEqualTo(FakeRecycling.json(
                        "{'reason': 'other', 'fault': 'resident', 'feeAtMost': %s}".formatted(euros(500))));
    }

    @Test
    void cancelsAnOrderAsSoldOutOnlyWithItsLines() {
        api.lists("/v1/orders?contacts=false&number=13&limit=5", order("accepted", "authorised", 0));
        api.stub("GET " + ORDER + "/cancellation-terms", terms("store", 0));
        api.stub("POST " + ORDER + "/cancel", "{}");
        Page page = open("?view=orders", 1280);
        assertThat(page.getByText("No orders on this day")).isVisible();
        page.keyboard().press("/");
        page.keyboard().type("#13");
        page.locator("#found a").click();
        press(page, "Cancel and refund");
        Locator dialog = page.getByRole(AriaRole.DIALOG);

        dialog.locator("select").selectOption("item_sold_out");
        assertThat(dialog).containsText("go off sale at this store");
        press(page, "Cancel and refund €25.00");
        assertThat(dialog.getByRole(AriaRole.ALERT)).hasText("Tick the items that are sold out.");
        dialog.getByLabel("Milk").check();
        press(page, "Cancel and refund €25.00");

        assertThat(api.received("POST " + ORDER + "/cancel").path("lines")).isEqualTo(FakeRecycling.json("[1]"));
    }

    @Test
    void findsAnOrderByAPlatformsReferenceOfFewDigits() {
        api.lists("/v1/orders?contacts=false&reference=48211&limit=5", order("accepted", "authorised", 0));
        Page page = open("?view=orders", 1280);
        assertThat(page.getByText("No orders on this day")).isVisible();

        page.keyboard().press("/");
        page.keyboard().type("48211");

        assertThat(page.locator("#found a").first()).containsText("#13 · Corner shop");
    }

    @Test
    void findsAnEndedOrderByPhoneAndRefundsPartOfIt() {
        api.stub("POST /v1/order-lookups", "{'items': [%s]}".formatted(order("completed", "captured", 2500)));
        var refunds = new FakeRefunds(platform, ORDER, "EUR", "store", "city");
        Page page = open("?view=orders", 320);

        page.getByLabel("Number or phone").fill("912 345 678");
        page.getByText("Delivered").click();
        assertThat(page.locator("h1")).containsText("Order #13");
        assertThat(page.getByText("Cancel")).hasCount(0);
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Refund");
        page.getByLabel("Amount").fill("25.01");
        page.locator("dialog form button").click();
        assertThat(page.locator("dialog [role=alert]")).containsText("At most €25.00");
        assertThat(page.getByText("At most €25.00")).hasCount(1);
        page.getByLabel("Amount").fill("3,50");
        page.locator("dialog form button").click();

        assertThat(page.getByText("Refund recorded")).isVisible();
        assertThat(refunds.sent.getFirst().path("amount")).isEqualTo(FakeRecycling.json(euros(350)));
        assertThat(api.received("POST /v1/order-lookups").path("phone").asString())
                .isEqualTo("+351912345678");
        assertThat(platform.requests).noneMatch(request -> request.contains("912"));
    }

    @Test
    void refundsOnePieceAndNamesWhoBearsIt() {
        order("completed", "captured", 2500);
        var refunds = new FakeRefunds(platform, ORDER, "EUR", "store", "city");
        Page page = open("?view=orders&id=o1", 320);
        Locator dialog = page.getByRole(AriaRole.DIALOG);

        press(page, "Refund");
        page.locator("dialog form button").click();
        assertThat(dialog).containsText("Tick what you refund");
        dialog.getByRole(AriaRole.CHECKBOX).first().check();
        press(page, "One less: Milk");
        assertThat(dialog).containsText("Borne by: Corner shop (Store) €8.90");
        page.getByLabel("Reason").selectOption("goodwill");
        assertThat(dialog).containsText("Borne by: City €8.90");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Refund €8.90");

        assertThat(page.getByText("Refund recorded")).isVisible();
        assertThat(refunds.sent).containsExactly(FakeRecycling.json("""
                {'items': [{'itemId': '1', 'quantity': 1}], 'amount': %s, 'reason': 'goodwill', 'bearer': 'city'}\
                """.formatted(euros(890))));
    }

    @Test
    void showsFullPricesAndOneDiscountAsTheBuyerSeesThem() {
        String order =
                order("completed", "captured", 2500).replace(euros(1000), euros(1150) + ", 'total': " + euros(2000));
        api.stub("GET " + ORDER, order.replace("'goodsTotal'", "'discount': " + euros(300) + ", 'goodsTotal'"));

        Page page = open("?view=orders&id=o1", 320);

        assertThat(page.locator(".bill dd")).containsText(new String[] {"€23.00", "-€3.00", "€5.00", "€25.00"});
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void postsAnAdjustmentAfterShowingIt() {
        order("completed", "captured", 2500);
        api.stub("GET " + ORDER + "/adjustments", "{'parties': ['store:s1', 'city'], 'items': []}");
        api.stub("POST " + ORDER + "/adjustments", "{}");
        Page page = open("?view=orders&id=o1", 1280);

        press(page, "Post an adjustment");
        page.getByLabel("Who pays?").selectOption("city");
        page.getByLabel("Who is paid?").selectOption("city");
        page.getByLabel("Amount").fill("12");
        page.getByLabel("Reason").fill("Soaked in the rain");
        press(page, "Continue");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Choose two different parties");
        page.getByLabel("Who is paid?").selectOption("store:s1");
        assertThat(Browsers.obstacles(page)).isEmpty();
        press(page, "Continue");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("City pays Corner shop (Store)");
        press(page, "Post €12.00");

        assertThat(api.received("POST " + ORDER + "/adjustments"))
                .isEqualTo(FakeRecycling.json(
                        "{'from': 'city', 'to': 'store:s1', 'amount': %s, 'reason': 'Soaked in the rain'}"
                                .formatted(euros(1200))));
    }

    @Test
    void findsTheOrdersOfAResidentByEmailAndShowsWhoSawThem() {
        String operator = "01937f3c-0000-7000-8000-0000000000c1";
        api.stub("POST /v1/resident-lookups", "{'residentId': 'ana'}");
        api.lists("/v1/orders?contacts=false&residentId=ana&limit=50", order("completed", "captured", 2500));
        api.lists("/v1/recipient-readings", "{'reader': '%s', 'readAt': '%s'}".formatted(operator, AT));
        api.stub("GET /v1/users/" + operator, "{'displayName': 'Rita'}");
        Page page = open("?view=orders", 320);

        page.getByLabel("Number or phone").fill("ana@example.org");
        page.getByText("Delivered").click();
        page.getByText("Who has seen the contact details").click();

        assertThat(page.locator("details li")).containsText("Rita");
        assertThat(Browsers.obstacles(page)).isEmpty();
        assertThat(api.received("POST /v1/resident-lookups").path("email").asString())
                .isEqualTo("ana@example.org");
        assertThat(platform.requests).noneMatch(request -> request.contains("example.org"));
    }

    @Test
    void explainsTheChoiceOfAStoreWithTimesThatAddUp() {
        api.lists("/v1/orders?contacts=false&number=13&limit=5", order("accepted", "authorised", 0));
        api.stub("GET " + ORDER, order("accepted", "authorised", 0).replace("'counter'", "'routed'"));
        String candidate = """
                {'storeId': '%s', 'name': '%1$s', 'verdict': '%s', 'distanceMetres': 300, 'preparationSeconds': 330,
                 'courierSeconds': 60, 'travelSeconds': %d, 'promiseSeconds': %d}""";
        api.stub(
                "GET " + ORDER + "/routing",
                "{'attempts': [{'candidates': [%s, %s]}]}"
                        .formatted(
                                candidate.formatted("s1", "offered", 40, 370),
                                candidate.formatted("s2", "eligible", 50, 380)));
        Page page = open("?view=orders", 1280);
        assertThat(page.getByText("No orders on this day")).isVisible();
        page.keyboard().press("/");
        page.keyboard().type("#13");

        page.locator("#found a").click();

        assertThat(page.locator("tr.picked")).containsText(Pattern.compile("5:30\\s*1:00\\s*0:40\\s*6:10\\s*Chosen"));
        assertThat(page.locator("tr.picked + tr")).containsText(Pattern.compile("6:20\\s*Slower"));
    }

    @Test
    void pagesByCursorAndKeepsTheFilterInTheUrl() {
        String completed = "/v1/orders?contacts=false&limit=50%s&state=completed";
        String items = "'items': [%s]".formatted(order("completed", "captured", 2500));
        api.stub("GET " + completed.formatted(""), "{%s, 'nextCursor': 'c2'}".formatted(items));
        api.stub("GET " + completed.formatted("&cursor=c2"), "{%s}".formatted(items.replace("13", "12")));
        Page page = open("?view=orders&day=all&show=completed", 1280);

        press(page, "Next page");
        page.reload();
        assertThat(page.locator("tbody tr")).containsText("#12");
        press(page, "Previous page");

        assertThat(page.locator("tbody tr")).containsText("#13");
    }

    /// Stubs the order with its money, and returns it.
    private String order(String state, String payment, int kept) {
        String order = """
                {'orderId': 'o1', 'number': 13, 'kind': 'counter', 'fulfilment': 'delivery', 'state': '%s',
                 'storeId': 's1', 'storeName': 'Mercearia', 'placedAt': '%s', %s
                 'lines': [{'line': 1, 'sku': 'milk', 'name': 'Milk', 'quantity': 2, 'unitPrice': %s}],
                 'goodsTotal': %s, 'deliveryFee': %s, 'total': %s,
                 'payment': {'method': 'provider', 'status': '%s'},
                 'recipient': {'name': 'Ana', 'phone': '+351912345678'}}""".formatted(
                        state,
                        AT,
                        kept > 0 ? "'endedAt': '" + AT + "'," : "",
                        euros(1000),
                        euros(2000),
                        euros(500),
                        euros(2500),
                        payment);
        api.stub("GET " + ORDER, order);
        api.stub("GET " + ORDER + "/money", """
                {'ended': %1$s, 'paid': %2$s, 'kept': %2$s, 'refunded': %3$s, 'refundDue': %3$s, 'released': %3$s,
                 'unpaid': %3$s, 'refunds': []}""".formatted(kept > 0, euros(kept), euros(0)));
        return order;
    }

    private static String terms(String fault, int fee) {
        return "{'allowed': true, 'fault': '%s', 'fee': %s, 'refund': %s}"
                .formatted(fault, euros(fee), euros(2500 - fee));
    }

    private static String euros(int cents) {
        return "{'amount': %d, 'currency': 'EUR'}".formatted(cents);
    }

    private Page open(String query, int width) {
        return browsers.open(platform.uri() + "/city/" + query, width, "en-GB");
    }
}
