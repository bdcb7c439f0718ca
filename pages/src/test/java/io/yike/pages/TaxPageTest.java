package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Sales and refunds by tax rate in the statement and the journal, and the rates of fees.
class TaxPageTest extends PageTest {

    private static final String STORE = "store:" + FakeStore.ID;
    private static final List<Map<String, Object>> TAXES = List.of(tax(2140, 140), tax(-1070, -70));

    @Test
    void aStatementAndItsFileShowEachRate() throws IOException {
        var ledger = new FakeLedger(platform, "CNY", "Asia/Shanghai");
        ledger.account(STORE, 1570, 0);
        ledger.order("order-000001", "茶");
        Map<String, Object> line =
                new HashMap<>(ledger.line("order-000001", "completion", Map.of("goods", 2140, "refund", -1070)));
        line.put("taxes", TAXES);
        line.putAll(Map.of("voucherTitle", "Spring", "voucherAmount", Map.of("amount", 500, "currency", "CNY")));
        var statement = ledger.statement(STORE, 0, 1, Map.of("goods", 2640, "refund", -1070), List.of(line));
        statement.put("taxes", TAXES);
        platform.handlers.put("GET /v1/accounts/" + STORE + "/statement", _ -> statement);
        ledger.list("/v1/transfers", List.of());

        Page page = browsers.open(platform.uri() + "/store/#/sales", 390, "en");

        assertThat(page.getByLabel("Tax by rate")).containsText("Goods, 7%");
        assertThat(page.getByLabel("Tax by rate").locator("dd").last()).containsText("0.70");
        assertThat(page.getByLabel("Tax by rate")).containsText("5.00 are from before an upgrade");
        page.locator(".entries summary").click();
        assertThat(page.locator(".entries")).containsText("5.00 of the sales");
        screenshot(page, "statement-tax", true);
        List<String> file = Files.readAllLines(
                page.waitForDownload(() -> press(page, "Download statement")).path());
        assertThat(file.getFirst()).contains("Record ID,\"Sales (Goods, 7%)\",\"Tax in sales (Goods, 7%)\"");
        assertThat(file.getLast()).endsWith(",21.40,1.40,-10.70,-0.70,Spring,5.00");
    }

    @Test
    void theJournalHasATableAndAFileOfItsTax() throws IOException {
        platform.party = "operator:1";
        var ledger = new FakeLedger(platform, "CNY", "Asia/Shanghai");
        Map<String, Object> sale = new HashMap<>(tax(2140, 140));
        sale.put("account", "city");
        for (String service : List.of("order", "booking", "recycling")) {
            String path = "/v1/services/" + service + "-service/journal";
            List<?> taxes = service.equals("order") ? List.of(sale) : List.of();
            ledger.list(path, List.of(Map.of("day", ledger.today().toString(), "at", ledger.time(), "taxes", taxes)));
            platform.stubs.put("GET " + path + "-totals", _ -> Map.of("items", List.of(), "taxes", taxes));
        }

        Page page = browsers.open(platform.uri() + "/city/?view=accounts&section=journal", 1280, "en");

        assertThat(page.locator("tbody tr").last()).containsText("7%");
        screenshot(page, "journal-tax", true);
        List<String> file = Files.readAllLines(
                page.waitForDownload(() -> press(page, "Download tax")).path());
        assertThat(file).hasSize(2).last().asString().contains(",Goods,Sales,7%,21.40,1.40,20.00,CNY,");
    }

    @Test
    void anOperatorSetsTheRateOfEachFee() {
        platform.party = "operator:1";
        List<Object> saved = new CopyOnWriteArrayList<>();
        Map.of("order", "delivery", "booking", "booking", "recycling", "pickup").forEach((service, kind) -> {
            String path = " /v1/services/" + service + "-service/fee-tax-rates";
            platform.stubs.put("GET" + path, _ -> Map.of("items", List.of(Map.of("kind", kind, "taxRate", "6"))));
            platform.stubs.put("PUT" + path, body -> {
                saved.add(String.valueOf(body.get("items")));
                return body;
            });
        });
        Page page = browsers.open(platform.uri() + "/city/?view=tariffs", 1280, "en");

        press(page, "Set tax rates");
        page.getByLabel("Delivery fees (%)").fill("5,5 %");
        page.getByLabel("Pickups (%)").fill("");
        page.locator("dialog form button").click();

        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(saved)
                .containsExactly("[{kind=delivery, taxRate=5.5}]", "[{kind=booking, taxRate=6}]", "[{kind=pickup}]");
    }

    @Test
    void theJournalAndTheTaxFileTraceAVoucherAndADeliveryFee() throws IOException {
        platform.party = "operator:1";
        var api = new FakeRecycling(platform);
        String taxes = """
                [{'account': 'treasury', 'kind': 'goods', 'gross': 1000, 'currency': 'CNY'},
                 {'account': 'city', 'kind': 'delivery', 'gross': 400, 'currency': 'CNY'}]""";
        String entries = """
                {'account': 'city', 'code': 'coupon', 'amount': -1000, 'currency': 'CNY'},
                {'account': 'treasury', 'code': 'goods', 'amount': 1000, 'currency': 'CNY'},
                {'account': 'provider', 'code': 'payment_held', 'amount': -400, 'currency': 'CNY'},
                {'account': 'treasury', 'code': 'delivery_fee', 'amount': 400, 'currency': 'CNY'}""";
        String settledRefund = """
                {'entries': [{'account': 'refunds_due', 'code': 'refund_due', 'amount': 364, 'currency': 'CNY'},
                             {'account': 'refunds_due', 'code': 'refund_due', 'amount': -364, 'currency': 'CNY'}]}""";
        for (String service : List.of("booking", "recycling")) {
            api.lists("/v1/services/" + service + "-service/journal");
            api.lists("/v1/services/" + service + "-service/journal-totals");
        }
        String path = "/v1/services/order-service/journal";
        api.lists(
                path,
                "{'voucherTitle': 'Spring', 'entries': [%s], 'taxes': %s}".formatted(entries, taxes),
                settledRefund);
        api.stub(
                "GET " + path + "-totals",
                "{'items': [%s], 'taxes': %s}".formatted(entries.replace("'account'", "'accountKind'"), taxes));
        Page page = browsers.open(platform.uri() + "/city/?view=accounts&section=journal", 1280, "en");

        List<String> tax = Files.readAllLines(
                page.waitForDownload(() -> press(page, "Download tax")).path());
        List<String> journal = Files.readAllLines(
                page.waitForDownload(() -> press(page, "Download journal")).path());

        assertThat(tax.get(1)).endsWith(",Spring,10.00,");
        assertThat(tax.get(2)).contains(",,,The city’s treasury · ").endsWith(" 4.00");
        assertThat(journal.get(1)).endsWith(",Spring");
        assertThat(journal.get(4)).endsWith("delivery fee of 4.00 taxed under: The city’s income and costs");
        assertThat(page.locator(".journal-status")).containsText("¥17.64 each: the table’s ¥14.00, plus ¥3.64");
        screenshot(page, "duties-journal", true);
    }

    private static Map<String, Object> tax(int gross, int tax) {
        return Map.of(
                "kind", "goods", "taxRate", "7", "refund", gross < 0, "gross", gross, "tax", tax, "currency", "CNY");
    }
}
