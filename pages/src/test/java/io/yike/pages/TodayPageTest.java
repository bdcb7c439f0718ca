package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.StatementPageTest.card;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The operator's day, and who owes whom.
class TodayPageTest extends PageTest {

    private static final String STORE = "store:" + FakeStore.ID;
    private static final String COURIER = "courier:" + FakeCourier.ID;

    @Test
    void opensOnTheDaysFiguresAndSumsAreasIntoDistricts() {
        FakeLedger ledger = openCity();
        ledger.list("/v1/circles", List.of(circle("Ribeira", 41.140), circle("Bonfim", 41.150)));
        ledger.order("order-000001", "Milk", "Eggs");
        new FakeRefunds(platform, "/v1/orders/order-000001", "EUR", "store", "city");
        ledger.list(
                "/v1/refund-claims",
                List.of(Map.of(
                        "claimId",
                        "1",
                        "orderId",
                        "order-000001",
                        "reason",
                        "item_damaged",
                        "lines",
                        List.of(1),
                        "amount",
                        ledger.money(1200),
                        "claimedAt",
                        ledger.time())));
        overview(
                ledger,
                100,
                List.of(
                        area(ledger, 41.141, 40, 40),
                        area(ledger, 41.144, 20, 17),
                        area(ledger, 41.146, 30, 27),
                        area(ledger, 41.3, 10, 10)),
                Stream.of("late", "refund_claim")
                        .map(kind -> Map.of(
                                "kind",
                                kind,
                                "orderId",
                                "order-000001",
                                "since",
                                ledger.time(),
                                "storeName",
                                "Corner shop"))
                        .toList());
        Page page = browsers.open(platform.uri() + "/city/", 1280, "en");

        assertThat(card(page, "Orders")).containsText("25% more than a week before");
        assertThat(card(page, "Orders").getByText("0 in progress"))
                .hasAttribute("href", "?view=orders&show=open&day=" + ledger.today());
        assertThat(card(page, "On time").locator("b")).hasText("94%");
        assertThat(card(page, "Charged").locator("b")).hasText("€1,000.00");
        assertThat(card(page, "Charged")).containsText("Cash to hand in now €50.40");
        assertThat(card(page, "By district").locator("td")).hasText(new String[] {
            "Ribeira", "60", "95%", "13 min", "€600.00",
            "Bonfim", "30", "90%", "13 min", "€300.00",
            "Elsewhere", "10", "100%", "13 min", "€100.00"
        });
        Locator attention = card(page, "Needs attention · 2");
        assertThat(attention.locator("li").first()).containsText("An order is late");
        assertThat(page.locator(".side .count-hot")).hasText("2");
        assertThat(Browsers.obstacles(page)).isEmpty();

        attention.locator("li").last().getByRole(AriaRole.BUTTON).first().click();
        assertThat(page.getByRole(AriaRole.DIALOG).locator("li:has(:checked) b"))
                .hasText("Milk");
        assertThat(page.locator("dialog form button")).hasText("Refund €12.00");
        page.keyboard().press("Escape");
        attention.locator("li").last().getByRole(AriaRole.BUTTON).last().click();
        assertThat(page.getByRole(AriaRole.DIALOG).locator("dt")).hasText("Milk × 2");
        page.keyboard().press("Escape");
        page.locator(".side .count-hot").click();
        assertThat(page.locator(".stuck > li")).hasCount(2);
    }

    @Test
    void retriesAJobThatWasRunningWhenTheServerStopped() {
        FakeLedger ledger = openCity();
        overview(ledger, 0, List.of(), List.of());
        String jobs = "/v1/services/recycling-service/interrupted-jobs";
        ledger.get(
                jobs,
                Map.of(
                        "items",
                        List.of(Map.of(
                                "service",
                                "recycling-service",
                                "kind",
                                "plan-routes",
                                "interruptions",
                                2,
                                "aliveAt",
                                ledger.time(),
                                "retryAt",
                                ledger.time()))));
        platform.stubs.put("POST " + jobs + "/plan-routes/retry", _ -> Reply.empty(204));
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 390, "en");

        assertThat(page.locator(".stuck > li")).containsText("background job: route planning");
        assertThat(page.locator(".stuck > li")).containsText("2 times · next try at");
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "interrupted-job");
        press(page, "Retry now");

        assertThat(page.getByText("The job starts shortly")).isVisible();
    }

    @Test
    void removesAFormerOwnersConnectionsAfterAQuestion() {
        FakeLedger ledger = openCity();
        overview(ledger, 0, List.of(), List.of());
        ledger.list(
                "/v1/connection-reviews",
                List.of(Map.of(
                        "storeId",
                        FakeStore.ID,
                        "since",
                        ledger.time(),
                        "urls",
                        List.of("https://till.example/hook"),
                        "machineCode",
                        "4004512345")));
        var api = new FakeRecycling(platform);
        api.lists("/v1/stores", "{'id': '%s', 'name': 'Corner shop'}".formatted(FakeStore.ID));
        api.lists("/v1/stores?waiting=true&limit=200");
        String decision = "POST /v1/connection-reviews/" + FakeStore.ID + "/decision";
        api.stub(decision, "{}");
        Page page = browsers.open(platform.uri() + "/city/?view=stuck", 390, "en");

        assertThat(page.locator(".stuck > li")).containsText("till.example · 4004512345");
        assertThat(page.locator(".stuck > li").getByText("Corner shop")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "connection-review");
        press(page, "Remove");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("no events or tickets");
        page.locator("dialog button.big").click();

        assertThat(api.received(decision)).isEqualTo(FakeRecycling.json("{'keep': false}"));
    }

    @Test
    void showsAQuietDay() {
        overview(openCity(), 0, List.of(), List.of());
        Page page = browsers.open(platform.uri() + "/city/", 390, "pt-PT");

        assertThat(page.getByText("Sem encomendas neste dia")).isVisible();
        assertThat(page.getByText("Nada requer atenção")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();
    }

    @Test
    void recordsCashAndAPayout() {
        FakeLedger ledger = openCity();
        ledger.get("/v1/couriers/" + FakeCourier.ID, Map.of("name", "Rui"));
        ledger.get("/v1/stores/" + FakeStore.ID, Map.of("name", "Corner shop"));
        ledger.list(
                "/v1/accounts",
                List.of(
                        ledger.account("city", 120, 0),
                        ledger.account(COURIER, -2040, 3240),
                        ledger.account("provider", -3100, 0),
                        ledger.account(STORE, 1780, 0)));
        ledger.statement(STORE, 1780, 0, Map.of(), List.of());
        List<Object> recorded = new CopyOnWriteArrayList<>();
        platform.stubs.put("POST /v1/transfers", transfer -> {
            recorded.add(transfer);
            ledger.list(
                    "/v1/accounts",
                    List.of(
                            ledger.account(COURIER, 1200, 0),
                            ledger.account(STORE, recorded.size() == 1 ? 1780 : 0, 0)));
            return transfer;
        });
        Page page = browsers.open(platform.uri() + "/city/?view=accounts", 1280, "en");
        Locator courier = page.locator("tr", new Page.LocatorOptions().setHasText("Rui"));
        assertThat(courier.locator("td.n")).containsText(new String[] {"€32.40", "–", "€12.00"});
        assertThat(page.locator(".totals b")).containsText(new String[] {"€29.80", "€0.00", "€50.40"});
        assertThat(Browsers.obstacles(page)).isEmpty();

        press(page, "Record cash");
        page.getByLabel("Amount").fill("32,41");
        press(page, "Record");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("At most €32.40");
        page.getByLabel("Amount").fill("32,40");
        press(page, "Record");
        assertThat(courier).not().containsText("€32.40");

        page.getByText("Corner shop").click();
        assertThat(card(page, "Next payout")).containsText("€17.80");
        press(page, "Record payout");
        page.getByLabel("Bank reference").fill("BANK-17");
        press(page, "Record");
        assertThat(card(page, "Next payout")).containsText("€0.00");
        assertThat(recorded)
                .containsExactly(
                        Map.of(
                                "party",
                                COURIER,
                                "kind",
                                "cash_hand_in",
                                "amount",
                                Map.of("amount", 3240, "currency", "EUR")),
                        Map.of(
                                "party",
                                STORE,
                                "kind",
                                "payout",
                                "amount",
                                Map.of("amount", 1780, "currency", "EUR"),
                                "reference",
                                "BANK-17"));
    }

    @Test
    void recordsCashLessPayAndAPayoutInCash() {
        FakeLedger ledger = openCity();
        ledger.list("/v1/accounts", List.of(ledger.account(COURIER, -2040, 3240)));
        List<Map<String, Object>> recorded = new CopyOnWriteArrayList<>();
        platform.stubs.put("POST /v1/transfers", transfer -> {
            recorded.add(transfer);
            return Map.of("party", COURIER);
        });
        Page page = browsers.open(platform.uri() + "/city/?view=accounts&search=rui", 1280, "en");
        Locator dialog = page.getByRole(AriaRole.DIALOG);

        press(page, "Record cash");
        press(page, "Keeps their pay from this cash");
        assertThat(dialog.locator("dd")).hasText(new String[] {"€32.40", "-€12.00", "€20.40"});
        press(page, "Record both");
        assertThat(dialog).hasCount(0);
        press(page, "Record payout");
        press(page, "Record");
        assertThat(dialog).containsText("Enter the bank’s reference");
        page.getByLabel("Paid in cash").check();
        press(page, "Record");
        assertThat(dialog).hasCount(0);

        Map<String, Object> pay = Map.of("amount", 1200, "currency", "EUR");
        assertThat(recorded.getFirst()).containsEntry("kind", "cash_hand_in").containsEntry("keptPay", pay);
        assertThat(recorded.getLast())
                .isEqualTo(Map.of("party", COURIER, "kind", "payout", "amount", pay, "inCash", true));
    }

    @Test
    void savesOneJournalOfAllLedgersAndComparesItsSums() throws IOException {
        FakeLedger ledger = openCity();
        ledger.list("/v1/crews", List.of(Map.of("crewId", "1", "name", "=1+1, Ltd")));
        String day = ledger.today().toString();
        journal(ledger, "order", "10:00", Map.of("kind", "payout", "reference", "BANK-17"), STORE, "treasury");
        Map<String, Object> booking = Map.of(
                "kind", "new_kind", "orderNumber", 12, "subjectName", "Kitchen", "subjectAt", "2026-01-05T09:00:00Z");
        journal(ledger, "booking", "11:00", booking, "provider", "city");
        journal(ledger, "recycling", "09:00", Map.of("kind", "payout", "inCash", true), "crew:1", "treasury");
        Page page = browsers.open(platform.uri() + "/city/?view=accounts&section=journal", 1280, "en");
        assertThat(page.locator("tfoot td.n")).hasText(new String[] {"€37.50", "€37.50"});

        Download file = page.waitForDownload(() -> press(page, "Download journal"));

        assertThat(file.suggestedFilename()).startsWith("Journal_").endsWith(day + ".csv");
        assertThat(Files.readAllLines(file.path()))
                .hasSize(7)
                .extracting(row -> row.replaceFirst("([^,]*,){2}", ""))
                .containsSubsequence(
                        "1,Recycling,Payout,,,,Paid in cash,Crew,\"'=1+1, Ltd\",Paid out,12.50,,EUR,The city’s treasury,1,s,",
                        "2,Orders,Payout,,,,BANK-17,The city’s treasury,The city’s treasury,Paid out,,12.50,EUR,Corner shop,,s,",
                        "3,Sharing,new kind,12,,,,Payment provider,Payment provider,new kind,12.50,,EUR,The city’s income and costs,,s,Kitchen (2026-01-05 09:00)");
        assertThat(page.getByText("Entries in the journal: 6. Their sums equal the ledger."))
                .isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();

        ledger.list("/v1/services/order-service/journal", List.of());
        page.waitForDownload(() -> press(page, "Download journal"));
        assertThat(page.getByText("sums differ")).isVisible();
    }

    /// Gives a service one posting of 12.50, whose code is its kind.
    private static void journal(
            FakeLedger ledger,
            String service,
            String time,
            Map<String, Object> fields,
            String debited,
            String credited) {
        Map<String, Object> posting = new HashMap<>(fields);
        Object code = fields.getOrDefault("kind", "");
        List<Map<String, Object>> entries =
                List.of(entry("account", debited, code, -1250), entry("account", credited, code, 1250));
        List<Map<String, Object>> totals = List.of(
                entry("accountKind", debited.replaceFirst(":.*", ""), code, -1250),
                entry("accountKind", credited.replaceFirst(":.*", ""), code, 1250));
        String day = ledger.today().toString();
        posting.putAll(Map.of("day", day, "at", day + "T" + time + ":00Z", "subjectId", "s", "entries", entries));
        ledger.list("/v1/services/" + service + "-service/journal", List.of(posting));
        ledger.list("/v1/services/" + service + "-service/journal-totals", totals);
    }

    private static Map<String, Object> entry(String field, String account, Object code, int amount) {
        return Map.of(field, account, "code", code, "amount", amount, "currency", "EUR");
    }

    private FakeLedger openCity() {
        platform.party = "operator:1";
        platform.city.set(FakeCity.PORTO);
        var ledger = new FakeLedger(platform, "EUR", "Europe/Lisbon");
        Map<String, Object> store = Map.of(
                "id",
                FakeStore.ID,
                "name",
                "Corner shop",
                "address",
                "Rua Nova 1",
                "hasItemsOnSale",
                true,
                "openNow",
                true,
                "availability",
                "open",
                "capabilities",
                List.of());
        ledger.list("/v1/stores", List.of(store));
        ledger.list("/v1/stores?waiting=true&limit=200", List.of());
        ledger.list("/v1/facility-accounts", List.of());
        ledger.list("/v1/recycling-accounts", List.of(ledger.account("crew:1", -1800, 1800)));
        ledger.list("/v1/couriers", List.of(Map.of("courierId", FakeCourier.ID, "name", "Rui", "openDeliveries", 0)));
        Stream.of(
                        "incidents",
                        "deliveries",
                        "alarms",
                        "refund-claims",
                        "weigh-ins",
                        "webhook-endpoints",
                        "connection-reviews",
                        "recycling-points")
                .forEach(name -> ledger.list("/v1/" + name, List.of()));
        Stream.of("identity", "order", "store", "dispatch", "webhook", "booking", "recycling", "city")
                .forEach(name -> {
                    ledger.list("/v1/services/" + name + "-service/dead-letters", List.of());
                    ledger.get("/v1/services/" + name + "-service/interrupted-jobs", Map.of("items", List.of()));
                });
        Stream.of("order", "booking", "recycling").forEach(name -> {
            ledger.list("/v1/services/" + name + "-service/refunds", List.of());
            ledger.list("/v1/services/" + name + "-service/payment-issues", List.of());
        });
        return ledger;
    }

    private static void overview(FakeLedger ledger, int orders, List<?> areas, List<?> attention) {
        Map<String, Object> figures = figures(ledger, orders, orders * 94 / 100);
        ledger.get(
                "/v1/daily-overviews/" + ledger.today(),
                Map.of(
                        "day", ledger.today().toString(),
                        "orders", figures,
                        "weekBefore", figures(ledger, orders * 4 / 5, 0),
                        "money",
                                Map.of(
                                        "paid",
                                        ledger.money(orders * 1000L),
                                        "refunded",
                                        ledger.money(orders * 12L),
                                        "commission",
                                        ledger.money(0),
                                        "cashHeld",
                                        ledger.money(3240)),
                        "hours",
                                IntStream.range(0, 24)
                                        .mapToObj(hour -> Map.of(
                                                "hour",
                                                hour,
                                                "orders",
                                                hour < 8 || hour > 17 ? 0 : orders * (hour % 5 + 8) / 100,
                                                "weekBefore",
                                                hour < 8 || hour > 17 ? 0 : orders * (hour % 2 * 4 + 6) / 100))
                                        .toList(),
                        "stores",
                                List.of(Map.of(
                                        "storeId", FakeStore.ID, "storeName", "Corner shop", "figures", figures)),
                        "areas", areas,
                        "attention", attention,
                        "attentionCount", attention.size()));
    }

    private static Map<String, Object> figures(FakeLedger ledger, int orders, int onTime) {
        return Map.of(
                "placed",
                orders,
                "open",
                0,
                "cancelled",
                0,
                "unfulfilled",
                0,
                "returned",
                0,
                "delivered",
                orders,
                "onTime",
                onTime,
                "timed",
                orders,
                "deliverySeconds",
                orders * 780,
                "paid",
                ledger.money(orders * 1000L));
    }

    private static Map<String, Object> area(FakeLedger ledger, double lat, int orders, int onTime) {
        return Map.of("point", Map.of("lat", lat, "lng", -8.61), "figures", figures(ledger, orders, onTime));
    }

    private static Map<String, Object> circle(String name, double lat) {
        return Map.of("name", Map.of("zh", name, "en", name), "point", Map.of("lat", lat, "lng", -8.61), "minutes", 15);
    }
}
