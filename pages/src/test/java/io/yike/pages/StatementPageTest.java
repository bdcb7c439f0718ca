package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// What a store and a courier see of their money.
class StatementPageTest extends PageTest {

    private static final String STORE = "store:" + FakeStore.ID;
    private static final String COURIER = "courier:" + FakeCourier.ID;

    @Test
    void showsAStoreHowItsPayoutAddsUp() throws IOException {
        var ledger = new FakeLedger(platform, "CNY", "Asia/Shanghai");
        ledger.account(STORE, 358_640, 0);
        ledger.order("order-000001", "纯牛奶", "鲜鸡蛋");
        ledger.order("order-000002", "鲜肉包");
        Map<String, Integer> totals = Map.of("goods", 371_200, "refund", -4210, "commission", -18_350);
        var first = ledger.line("order-000001", "completion", Map.of("goods", 2400, "commission", -120));
        var second = ledger.line("order-000002", "refund", Map.of("refund", -1200));
        var firstPage = ledger.statement(STORE, 10_000, 116, totals, List.of(first));
        firstPage.put("nextCursor", "next");
        platform.handlers.put(
                "GET /v1/accounts/" + STORE + "/statement",
                request -> request.query().endsWith("&cursor=next") ? Map.of("lines", List.of(second)) : firstPage);
        ledger.list(
                "/v1/transfers",
                List.of(Map.of(
                        "transferId",
                        "1",
                        "kind",
                        "payout",
                        "amount",
                        ledger.money(512_060),
                        "reference",
                        "BANK-17",
                        "day",
                        ledger.today().toString(),
                        "recordedAt",
                        ledger.time())));
        Page page = browsers.open(platform.uri() + "/store/#/sales", 1280, "zh-CN");

        assertThat(card(page, "待结算")).containsText("¥3,586.40");
        assertThat(card(page, "销售额")).containsText("¥3,712.00");
        assertThat(card(page, "退款")).containsText("¥42.10");
        assertThat(card(page, "结算明细").locator("dd"))
                .hasText(new String[] {"¥100.00", "¥3,712.00", "-¥42.10", "-¥183.50", "¥3,586.40"});
        assertThat(card(page, "结算记录")).containsText("BANK-17");
        page.getByText("纯牛奶 × 2，鲜鸡蛋 × 2").click();
        assertThat(page.locator("details[open]")).containsText("-¥1.20");

        press(page, "显示更多");
        assertThat(page.locator(".entries > li")).hasCount(2);
        assertThat(page.locator(".entries > li").last()).containsText("鲜肉包");
        assertThat(page.getByText("显示更多")).hasCount(0);
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("昨天").click();
        String yesterday = ledger.today().minusDays(1).toString();
        List<Request> exports = new CopyOnWriteArrayList<>();
        String csv = "\uFEFForder,goods\r\n1,24.00\r\n";
        platform.handlers.put("GET /v1/accounts/" + STORE + "/statement-export", request -> {
            exports.add(request);
            return Reply.text(200, "text/csv", csv);
        });
        Download file = page.waitForDownload(() -> press(page, "原始数据（CSV）"));
        assertThat(Files.readString(file.path())).isEqualTo(csv);
        assertThat(exports.getFirst().query()).isEqualTo("from=" + yesterday + "&to=" + yesterday);
        assertThat(exports.getFirst().header("Accept")).startsWith("text/csv");
    }

    @Test
    void savesAStatementThatAPortugueseSpreadsheetReads() throws IOException {
        platform.city.set(FakeCity.PORTO);
        var ledger = new FakeLedger(platform, "EUR", "Europe/Lisbon");
        ledger.account(STORE, 1280, 0);
        var sale = new HashMap<>(ledger.line("order-1", "completion", Map.of("goods", 2400, "commission", -120)));
        sale.putAll(Map.of("orderNumber", 12, "orderPlacedAt", ledger.time()));
        var payout = new HashMap<>(ledger.line("", "payout", Map.of("payout", -2000)));
        payout.remove("orderId");
        payout.putAll(Map.of("transferId", "transfer-1", "transferReference", "00123"));
        ledger.statement(STORE, 1000, 1, Map.of("goods", 280), List.of(payout, sale));
        Page page = browsers.open(platform.uri() + "/store/#/sales", 1280, "pt-PT");

        Download file = page.waitForDownload(() -> press(page, "Descarregar extrato"));

        assertThat(file.suggestedFilename()).startsWith("Extrato_").contains(STORE.substring(STORE.length() - 6));
        List<String> rows = Files.readAllLines(file.path());
        assertThat(rows.getFirst())
                .isEqualTo("\uFEFFData;Hora;Conta;Operação;N.º da encomenda;Data da encomenda;Referência;Vendas;"
                        + "Comissão;Pago;Total;Saldo;Moeda;ID do registo");
        assertThat(rows.subList(1, 4))
                .extracting(row -> row.replaceFirst("([^;]*;){3}", ""))
                .containsExactly(
                        "Saldo inicial;;;;;;;;10,00;EUR;",
                        "Concluída;12;" + ledger.today() + ";;24,00;-1,20;;22,80;32,80;EUR;order-1",
                        "Pagamento;;;'00123;;;-20,00;-20,00;12,80;EUR;transfer-1");
    }

    @Test
    void showsAnEmptyStatementInYenAndRefusesAnImpossibleRange() {
        platform.city.set(FakeCity.KYOTO);
        // The page counts days in the store's time zone, not in the city's.
        var ledger = new FakeLedger(platform, "JPY", "Asia/Shanghai");
        ledger.account(STORE, -1500, 0);
        ledger.statement(STORE, -1200, 0, Map.of(), List.of());
        Page page = browsers.open(platform.uri() + "/store/#/sales", 320, "en", "size=eldest");

        assertThat(card(page, "Balance due").locator("b")).hasText("¥1,500");
        assertThat(card(page, "Refunds").locator("b")).hasText("¥0");
        assertThat(card(page, "How the payout adds up").locator("dd"))
                .hasText(new String[] {"-¥1,200", "-¥300", "¥1,500"});
        assertThat(page.getByText("Nothing in this period")).isVisible();
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("Other days").click();
        page.getByLabel("From").fill(ledger.today().minusDays(366).toString());
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Choose 1 to 366 days");
        assertThat(page.getByText("Download statement")).isDisabled();
    }

    @Test
    void letsAStorePayACashRefundAndMarkResaleableGoods() {
        platform.city.set(FakeCity.PORTO);
        var ledger = new FakeLedger(platform, "EUR", "Europe/Lisbon");
        ledger.account(STORE, 2400, 0);
        ledger.order("order-000001", "Leite", "Ovos").put("number", 12);
        var returned = ledger.order("order-000002", "Gelado", "Arroz");
        returned.put("fault", "resident");
        Map<String, Integer> amounts = Map.of("goods", 2400);
        ledger.statement(STORE, 0, 1, amounts, List.of(ledger.line("order-000002", "return", amounts)));
        var refund = new HashMap<>(ledger.cashRefund("7", "order-000001", 650));
        refund.put("lines", List.of(2));
        ledger.list("/v1/cash-refunds", List.of(refund));
        platform.stubs.put("POST /v1/cash-refunds/7/payment", _ -> {
            ledger.list("/v1/cash-refunds", List.of());
            return Map.of();
        });
        ledger.get("/v1/orders/order-000002/money", Map.of("resalePossible", true));
        List<Object> marked = new CopyOnWriteArrayList<>();
        platform.stubs.put("POST /v1/orders/order-000002/resale", body -> {
            marked.add(body);
            ledger.get("/v1/orders/order-000002/money", Map.of("resalePossible", false));
            return Map.of();
        });
        platform.handlers.put(
                "GET /v1/orders",
                request ->
                        Map.of("items", request.query().contains("&state=returned&") ? List.of(returned) : List.of()));
        Page page = browsers.open(platform.uri() + "/store/#/sales", 390, "pt-PT");

        assertThat(card(page, "Encomendas devolvidas")).containsText("Gelado × 2, Arroz × 2");
        assertThat(card(page, "Reembolsos a pagar em dinheiro").locator("li b").first())
                .hasText(Pattern.compile("^#12 · [^·]+ · Ovos$"));
        press(page, "Registar como pago");
        page.getByText("Paguei 6,50").click();
        assertThat(card(page, "Reembolsos a pagar em dinheiro")).hasCount(0);

        press(page, "Verificar artigos");
        page.getByRole(AriaRole.CHECKBOX).last().check();
        press(page, "Confirmar");
        assertThat(card(page, "Encomendas devolvidas")).hasCount(0);
        screenshot(page, "sales-phone");
        assertThat(marked).containsExactly(Map.of("lines", List.of(2)));
    }

    @Test
    void showsACourierThePayApartFromTheCash() {
        var ledger = new FakeLedger(platform, "CNY", "Asia/Shanghai");
        ledger.account(COURIER, 0, 0);
        ledger.statement(COURIER, 0, 0, Map.of(), List.of());
        platform.courier.assignDelivery("at_dropoff");
        Page page = openCourierApp();
        page.getByText("收货码").waitFor();
        FakeCourier.RECIPIENT_CODE.chars().forEach(digit -> press(page, Character.toString(digit)));
        assertThat(page.locator("h1")).containsText("已送达");

        Map<String, Integer> amounts = Map.of("delivery_fee", 300, "payment_held", -2247);
        ledger.account(COURIER, -1947, 2247);
        ledger.statement(COURIER, 0, 1, amounts, List.of(ledger.line(FakeCourier.ORDER, "completion", amounts)));
        assertThat(page.locator(".closing .digits")).hasText("+¥3.00");
        assertThat(page.locator(".closing .cost")).hasText(new String[] {"¥3.00", "¥22.47"});
        assertThat(Browsers.obstacles(page)).isEmpty();
        screenshot(page, "courier-closing");
        platform.stubs.put("GET /v1/deliveries", _ -> Map.of("items", List.of(Map.of("rideMetres", 1840))));
        page.getByText("今日 ¥3.00").click();

        assertThat(page.locator(".banner .cost")).hasText("¥3.00");
        assertThat(card(page, "待上交现金")).containsText("¥22.47");
        assertThat(page.locator("summary")).containsText("1.8 公里 · 代收 ¥22.47");
        assertThat(page.locator("summary .gain")).hasText("+¥3.00");
        assertThat(Browsers.obstacles(page)).isEmpty();

        page.getByText("往日账单").click();
        assertThat(card(page, "结算明细").locator("dd")).hasText(new String[] {"¥3.00", "-¥22.47", "¥22.47", "¥3.00"});
    }

    static Locator card(Page page, String name) {
        return page.getByRole(
                AriaRole.REGION, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
