package io.yike.drills.check;

import static org.assertj.core.api.Assertions.assertThat;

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

/// The city's only voucher of 10.00 is on a completed order.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class CouponRulesTest {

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
    void spendTheVoucher() throws SQLException {
        databases.clear();
        databases.plant(ORDERS, """
                insert into campaign (id, title, payer, amount, minimum, currency, quantity, issued, store_ids,
                    starts_on, ends_on, customers_only, paused, version, created_at)
                values ('%1$s', 'Festival', 'city', 1000, 5000, 'CNY', 1, 1, '{%1$s}', current_date, current_date,
                    false, false, 1, now());
                insert into coupon values ('%1$s', '%1$s', '%1$s', 'used', now(), now());
                insert into coupon_use values ('%1$s', '%1$s', '%1$s', '%1$s', false, now(), 1000, 6000, true, 6000, 1000);
                """.formatted(ID));
        completeOrder(ID);
        assertThat(violations()).isEmpty();
    }

    @Test
    void findAVoucherBeyondTheQuantity() throws SQLException {
        databases.plant(
                ORDERS,
                "insert into coupon values (gen_random_uuid(), '%s', null, 'available', now(), now())".formatted(ID));

        assertThat(violations()).containsExactly("campaign " + ID + " has issued 2 of 1");
    }

    @Test
    void findAVoucherThatPaidForTwoOrders() throws SQLException {
        completeOrder(UUID.randomUUID());

        assertThat(violations())
                .contains("campaign " + ID + " has paid 2000 of 1000", "coupon " + ID + " is on 2 orders");
    }

    @Test
    void findAVoucherThatReturnedAlthoughItsOrderIsPaid() throws SQLException {
        databases.plant(ORDERS, "update coupon set state = 'available'; update coupon_use set paid = 0");

        assertThat(violations())
                .containsExactly(
                        "coupon " + ID + " is available, which its orders contradict",
                        "order " + ID + " costs 1000 in the ledger, and 0 in the report of city");
    }

    private void completeOrder(UUID orderId) throws SQLException {
        databases.plant(ORDERS, """
                insert into orders (id, kind, fulfilment, buyer_role, buyer_id, resident_id, goods_total, delivery_fee,
                    currency, pay_by, latitude, longitude, unreachable, placed_at, updated_at, ended_at, sequence, state,
                    detail, store_id, agreement)
                values ('%1$s', 'routed', 'pickup', 'resident', '%2$s', '%2$s', 5000, 0, 'CNY', 'cash', 31.2, 121.4,
                    'return', now(), now(), now(), 1, 'completed', '{}', '%2$s',
                    '{"coupon": {"couponId": "%2$s", "campaignId": "%2$s", "payer": "city"}}');
                insert into ledger_journal (id, reference, kind, day, entries, posted_at)
                values ('%1$s', '%1$s', 'completion', current_date, 3, now());
                insert into ledger_entry (journal_id, line, party, code, amount, currency)
                values ('%1$s', 1, 'store:%2$s', 'goods', 6000, 'CNY'), ('%1$s', 2, 'city', 'coupon', -1000, 'CNY'),
                    ('%1$s', 3, 'provider', 'payment_held', -5000, 'CNY');
                """.formatted(orderId, ID));
    }

    private List<String> violations() throws SQLException {
        List<String> violations = new ArrayList<>();
        try (var orders = databases.open(ORDERS)) {
            for (Rule rule : CouponRules.all()) {
                violations.addAll(StackCheck.evaluate(rule, orders).violations());
            }
        }
        return violations;
    }
}
