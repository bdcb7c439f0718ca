package io.yike.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.yike.pages.StatementPageTest.card;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// What fleets and crews see of collected cash, and how a wrong record is reversed.
class CashPageTest extends PageTest {

    @Test
    void aFleetRecordsACouriersCashAndReversesAMistake() {
        platform.party = "fleet:1";
        platform.city.set(FakeCity.PORTO);
        var ledger = new FakeLedger(platform, "EUR", "Europe/Lisbon");
        ledger.account("fleet:1", -2500, 2900);
        ledger.statement("fleet:1", -2500, 0, Map.of(), List.of());
        Map<String, Object> courier = new HashMap<>(ledger.account("courier:2", -2600, 2900));
        courier.put("settlesWith", "fleet:1");
        ledger.list("/v1/accounts", List.of(courier));
        ledger.get("/v1/couriers/2", Map.of("name", "Rui"));
        Map<String, Object> transfer = new HashMap<>(Map.of("transferId", "7", "recordedAt", ledger.time()));
        List<Object> sent = new CopyOnWriteArrayList<>();
        platform.stubs.put("POST /v1/transfers", body -> {
            sent.add(body);
            transfer.putAll(body);
            ledger.list("/v1/transfers", List.of(transfer));
            return transfer;
        });
        platform.stubs.put("POST /v1/transfers/7/reversal", body -> {
            transfer.putAll(Map.of("reversedAt", ledger.time(), "reversalReason", body.getOrDefault("reason", "")));
            return transfer;
        });
        Page page = browsers.open(platform.uri() + "/fleet/?view=accounts", 390, "en");

        assertThat(card(page, "Your account with the city").locator("dd")).hasText(new String[] {"€4.00", "€29.00"});
        assertThat(page.getByText("Holds €29.00 in cash")).isVisible();
        press(page, "Record cash");
        press(page, "Record");
        assertThat(card(page, "Recently recorded")).containsText("Rui");
        assertThat(sent)
                .containsExactly(Map.of(
                        "party",
                        "courier:2",
                        "kind",
                        "cash_hand_in",
                        "amount",
                        Map.of("amount", 2900, "currency", "EUR")));
        checkAppearance(page, "fleet");

        press(page, "Reverse");
        page.getByLabel("What was wrong?").fill("Counted wrongly");
        checkAppearance(page, "reverse");
        press(page, "Reverse €29.00");
        assertThat(card(page, "Recently recorded")).containsText("Counted wrongly");
        assertThat(card(page, "Recently recorded").locator("button")).hasCount(0);
        checkAppearance(page, "reversed");

        page.getByText("Statement").click();
        assertThat(card(page, "Next payout")).containsText("€4.00");
        assertThat(page.getByText("Record cash")).hasCount(0);
    }

    @Test
    void aCrewSeesTheCashThatItHasToHandIn() {
        FakeCrew.logIn(platform);
        var ledger = new FakeLedger(platform, "CNY", "Asia/Shanghai");
        ledger.get("/v1/recycling-accounts/crew:" + FakeCrew.ID, Map.of("cashHeld", ledger.money(8000)));
        ledger.list(
                "/v1/recycling-transfers",
                List.of(
                        Map.of("amount", ledger.money(9900), "recordedAt", ledger.time(), "reversedAt", ledger.time()),
                        Map.of("amount", ledger.money(3000), "recordedAt", ledger.time())));

        Page page = browsers.open(platform.uri() + "/crew/#/me", 390, "zh-CN");

        assertThat(card(page, "待上交现金").locator(".cost")).hasText("¥80.00");
        assertThat(card(page, "待上交现金").locator("small")).containsText("¥30.00");
        checkAppearance(page, "crew-cash");
    }

    private static void checkAppearance(Page page, String name) {
        for (int width : List.of(1280, 390)) {
            page.setViewportSize(width, 800);
            screenshot(page, name + "-" + width);
            assertThat(Browsers.obstacles(page)).isEmpty();
        }
    }
}
