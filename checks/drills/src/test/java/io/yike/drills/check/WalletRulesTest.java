package io.yike.drills.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class WalletRulesTest {

    private static final String ORDERS = "order-service";
    private static final UUID ORDER = UUID.randomUUID();
    private static final UUID FIRST = UUID.randomUUID();
    private static final UUID SECOND = UUID.randomUUID();

    private ServiceDatabases databases;

    @BeforeAll
    void start() throws Exception {
        databases = ServiceDatabases.start();
    }

    @AfterAll
    void stop() throws IOException {
        databases.close();
    }

    /// Stores an order for which 1,700 fen were paid and 1,500 captured.
    @BeforeEach
    void payAnOrder() throws SQLException {
        databases.clear();
        checkout(FIRST, "yo1", "applied");
        databases.plant(ORDERS, """
                insert into payment (order_id, method, amount, currency, state, authorisation_id, moved)
                values ('%s', 'checkout', 1700, 'CNY', 'captured', '%s', 1500)""".formatted(ORDER, FIRST));
    }

    @Test
    void holdWhileTheRestIsOwedAndOnceTheWalletHasRefundedIt() throws SQLException {
        refund(FIRST, 200, "stuck");

        assertThat(violations(trade("yo1", 0))).isEmpty();
        assertThat(violations(trade("yo1", 200))).isEmpty();
    }

    @Test
    void findARefundThatCountsAsDoneAndWasNeverMade() throws SQLException {
        refund(FIRST, 200, "done");

        assertThat(violations(trade("yo1", 0)))
                .containsExactly("checkout yo1: 1700 paid, but 1500 kept, 0 refunded and 0 owed");
    }

    @Test
    void findASecondPaymentUntilItsRefundIsOwed() throws SQLException {
        checkout(SECOND, "yo2", "not_needed");

        assertThat(violations(trade("yo1", 200), trade("yo2", 0)))
                .contains("payment " + ORDER + " is charged by each of [yo1, yo2]");
        refund(SECOND, 1700, "stuck");
        assertThat(violations(trade("yo1", 200), trade("yo2", 0))).isEmpty();
    }

    @Test
    void findAPaymentThatOnlyOneSideHas() throws SQLException {
        assertThat(violations(trade("yo9", 0), trade("yt1", 0)))
                .containsExactly(
                        "checkout yo9: 1700 paid, but 0 kept, 0 refunded and 0 owed",
                        "checkout yo1 counts as paid, but no wallet took its money");
    }

    @Test
    void findADeductionThatDiffersAtTheProvider() throws SQLException {
        deducted(400, 400, 400);

        assertThat(deductionViolations(400, "")).isEmpty();
        assertThat(deductionViolations(399, "{\"reference\": \"yo7\", \"amount\": 50}"))
                .containsExactly(
                        "checkout yo1: transfer yo1 is stored with 400, but moved 399",
                        "transfer yo7 moved 50, but is not stored");
    }

    @ParameterizedTest
    @CsvSource({"400, 400, 800", "300, 300, 400", "500, 400, 400"})
    void findADeductionThatIsPostedTwiceOrIgnoresTheDebt(long debt, long owed, long posted) throws SQLException {
        deducted(debt, owed, posted);

        assertThat(deductionViolations(400, ""))
                .containsExactly(
                        "order %s: 400 deducted for a debt of %d, and %d posted".formatted(ORDER, debt, posted));
    }

    @Test
    void findAReturnThatIsNotMadeInTime() throws SQLException {
        deducted(300, 300, 400);
        databases.plant(ORDERS, """
                insert into deduction_transfer (id, checkout_id, number, reference, amount, state, failure, created_at,
                    step_due_at)
                values (gen_random_uuid(), '%s', 1, 'yo7', 100, 'due', 'NOT_ENOUGH', now(), now())""".formatted(FIRST));
        assertThat(deductionViolations(400, "")).isEmpty();

        databases.plant(ORDERS, "update deduction_transfer set created_at = now() - interval '6 minutes'");

        assertThat(deductionViolations(400, "")).containsExactly("transfer yo7 is due: NOT_ENOUGH");
    }

    /// Stores a deduction of 400 from the first checkout.
    private void deducted(long debt, long owed, long posted) throws SQLException {
        databases.plant(ORDERS, """
                update checkout set provider = 'wechatpay';
                insert into checkout_deduction values ('%1$s', 'store:1', 400, %4$d);
                insert into deduction_transfer (id, checkout_id, number, reference, amount, state, created_at, done_at)
                values ('%1$s', '%1$s', 0, 'yo1', 400, 'done', now(), now());
                insert into ledger_journal (id, reference, kind, day, entries, posted_at)
                values ('%1$s', '%2$s', 'completion', current_date, 2, now());
                insert into ledger_entry (journal_id, line, party, code, amount, currency)
                values ('%1$s', 1, 'store:1', 'payment_held', -%3$d, 'CNY'), ('%1$s', 2, 'store:1', 'deduction', %5$d, 'CNY')""".formatted(FIRST, ORDER, debt, owed, posted));
    }

    private List<String> deductionViolations(long shared, String returns) throws SQLException {
        JsonNode trade = JsonMapper.shared().readTree("""
                {"state": "PAID", "order": {"reference": "yo1"},
                 "sharing": {"order": {"reference": "yo1", "amount": %d}, "returns": [%s]}}""".formatted(shared, returns));
        try (var orders = databases.open(ORDERS)) {
            return DeductionRules.check(List.of(trade), orders).stream()
                    .flatMap(invariant -> invariant.violations().stream())
                    .toList();
        }
    }

    private List<String> violations(JsonNode... trades) throws SQLException {
        try (var orders = databases.open(ORDERS);
                var bookings = databases.open("booking-service");
                var recycling = databases.open("recycling-service")) {
            return WalletRules.check(List.of(trades), List.of(orders, bookings, recycling)).stream()
                    .flatMap(invariant -> invariant.violations().stream())
                    .toList();
        }
    }

    private static JsonNode trade(String reference, long refunded) {
        return JsonMapper.shared().readTree("""
                {"state": "PAID", "order": {"reference": "%s", "amount": 1700}, "refunds": [%s]}""".formatted(
                        reference,
                        refunded == 0 ? "" : "{\"reference\": \"r%d\", \"amount\": %d}".formatted(refunded, refunded)));
    }

    private void checkout(UUID id, String reference, String outcome) throws SQLException {
        databases.plant(ORDERS, """
                insert into checkout (id, reference, subject_id, provider, way, state, amount, currency, description,
                    until, created_at, transaction_id, paid_amount, paid_currency, paid_at, outcome)
                values ('%1$s', '%2$s', '%3$s', 'alipay', 'alipay_wap', 'paid', 1700, 'CNY', 'Order',
                    now(), now(), '%2$s', 1700, 'CNY', now(), '%4$s');
                insert into checkout_part (checkout_id, payment_id, amount) values ('%1$s', '%3$s', 1700)""".formatted(id, reference, ORDER, outcome));
    }

    private void refund(UUID checkout, long amount, String state) throws SQLException {
        databases.plant(ORDERS, """
                insert into checkout_refund (id, reference, checkout_id, payment_id, step, amount, state, created_at,
                    due_since, done_at)
                values (gen_random_uuid(), 'r%2$d', '%1$s', '%3$s', 'rest', %2$d, '%4$s', now(), now(), %5$s)""".formatted(checkout, amount, ORDER, state, state.equals("done") ? "now()" : "null"));
    }
}
