package io.yike.drills.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// A platform sold for 20.00 what the store gives for 12.00. A courier without a fleet delivered it for 4.00.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class MoneyRulesTest {

    private static final String ORDERS = "order-service";
    private static final UUID ID = UUID.randomUUID();

    private ServiceDatabases databases;

    @BeforeAll
    void start() throws Exception {
        databases = ServiceDatabases.start();
    }

    @AfterAll
    void stop() throws IOException {
        databases.close();
    }

    @BeforeEach
    void completeAnOrder() throws SQLException {
        databases.clear();
        databases.plant(ORDERS, """
                insert into orders (id, kind, fulfilment, buyer_role, buyer_id, goods_total, delivery_fee, currency, pay_by,
                    latitude, longitude, unreachable, placed_at, updated_at, sequence, state, detail, store_id, ended_at,
                    agreement)
                values ('%1$s', 'routed', 'delivery', 'platform', '%1$s', 2000, 400, 'CNY', 'provider', 31.2, 121.4,
                    'return', now(), now(), 1, 'completed', '{"total": {"amount": 2400}}', '%1$s', now(),
                    '{"settlement": {}}');
                insert into payment (order_id, method, amount, currency, state, authorisation_id, moved)
                values ('%1$s', 'provider', 2400, 'CNY', 'captured', 'a-1', 2400);
                """.formatted(ID));
        post(
                "completion",
                "('provider', 'payment_held', -2400), ('store:1', 'goods', 1200),"
                        + " ('platform:1', 'margin', 800), ('courier:1', 'delivery_fee', 400)");
        databases.plant("dispatch-service", """
                insert into delivery (delivery_id, order_id, store_id, pickup_latitude, pickup_longitude,
                    dropoff_latitude, dropoff_longitude, promise_at, unreachable, ready_at, ready, bag_code,
                    bag_wrong_tries, recipient_code, recipient_wrong_tries, state, attempt, courier_id, pickup_eta,
                    dropoff_eta, proof, sequence, created_at, changed_at, tariff_amount, tariff_currency)
                values ('%1$s', '%1$s', '%1$s', 31.2, 121.4, 31.2, 121.5, now(), 'return', now(), true, '123456',
                    0, '654321', 0, 'delivered', 1, '%1$s', now(), now(), 'photo', 1, now(), now(), 400, 'CNY');
                insert into earning values ('%1$s', '%1$s', null, '%1$s', 'delivered', 400, 'CNY', current_date, now());
                """.formatted(ID));
    }

    @Test
    void holdWhenEachPartyGivesBackItsShare() throws SQLException {
        refundGoods("('store:1', 'refund', -1200), ('platform:1', 'refund', -800)");

        assertThat(violations()).isEmpty();
    }

    @Test
    void findABalanceThatDiffersFromTheEntries() throws SQLException {
        databases.plant(ORDERS, "update ledger_balance set amount = 1201 where party = 'store:1'");

        assertThat(violations())
                .containsExactly("store:1 has 1200 CNY as goods, its balance shows 1201 and its statement 1200");
    }

    @Test
    void findARefundThatIsNotInTheLedger() throws SQLException {
        databases.plant(ORDERS, refund());

        assertThat(violations()).singleElement().asString().contains("cost 2400 less 2000");
    }

    @Test
    void findAStoreThatPaysThePlatformsMarginUnlessAnEarlierReleaseBookedIt() throws SQLException {
        refundGoods("('store:1', 'refund', -2000)");
        assertThat(violations()).containsExactly("store:1 ends order " + ID + " at -800");

        databases.plant(ORDERS, "update orders set agreement = null");
        assertThat(violations()).isEmpty();
    }

    @Test
    void findACourierWhoIsShownAnotherPayUnlessAnEarlierReleaseBookedIt() throws SQLException {
        databases.plant("dispatch-service", "update earning set amount = 300");
        assertThat(violations()).containsExactly("order " + ID + ": the courier is shown 300, the ledger has 400");

        databases.plant("dispatch-service", "update delivery set tariff_amount = null");
        assertThat(violations()).isEmpty();
    }

    private void refundGoods(String shares) throws SQLException {
        databases.plant(ORDERS, refund());
        post("refund", "('provider', 'payment_held', 2000), " + shares);
    }

    private static String refund() {
        return """
                update payment set refunded = 2000;
                insert into refund
                values ('%1$s', '%1$s', 2000, 'CNY', 'goodwill', 'nobody', 'operator', 'done', now(), now());
                """.formatted(ID);
    }

    /// Inserts a journal and queues it for summing, because `plant` disables the trigger that would queue it.
    private void post(String kind, String entries) throws SQLException {
        databases.plant(ORDERS, """
                insert into ledger_journal values ('%1$s', '%2$s', '%3$s', current_date, 2, now());
                insert into ledger_entry
                select '%1$s', row_number() over (), entry.*, 'CNY' from (values %4$s) entry;
                insert into ledger_unsummed values ('%1$s');
                select ledger_sum_up();
                """.formatted(UUID.randomUUID(), ID, kind, entries));
    }

    private List<String> violations() throws SQLException {
        try (var orders = databases.open(ORDERS);
                var dispatch = databases.open("dispatch-service")) {
            List<Invariant> invariants = new ArrayList<>(List.of(MoneyRules.courierPay(dispatch, orders)));
            for (Rule rule : MoneyRules.all()) {
                invariants.add(StackCheck.evaluate(rule, orders));
            }
            return invariants.stream()
                    .flatMap(invariant -> invariant.violations().stream())
                    .toList();
        }
    }
}
