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

/// A round that needs two orders and has two places closed an hour ago.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class RoundRulesTest {

    private static final String ORDERS = "order-service";
    private static final UUID ROUND = UUID.randomUUID();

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
    void clear() throws SQLException {
        databases.clear();
    }

    @Test
    void findAThirdOrderUnlessItLeftBeforeTheClose() throws SQLException {
        round("going_ahead", "2");
        order("accepted", "authorised");
        order("accepted", "authorised");
        order("cancelled", "released");
        assertThat(violations()).containsExactly("round " + ROUND + " has 3 orders for 2 places");

        databases.plant(ORDERS, "update orders set ended_at = now() - interval '2 hours' where state = 'cancelled'");
        assertThat(violations()).isEmpty();
    }

    @Test
    void findAnOrderOfAFailedRoundThatIsRefundedTwiceOrNever() throws SQLException {
        round("too_small", "1");
        UUID orderId = order("cancelled", "released");
        String released = "insert into timeline_entry values ('%s', %d, 'payment.released', now(), '{}')";
        databases.plant(ORDERS, released.formatted(orderId, 1));
        assertThat(violations()).isEmpty();

        databases.plant(ORDERS, released.formatted(orderId, 2));
        assertThat(violations()).singleElement().asString().endsWith("released 2 times");

        databases.plant(ORDERS, "delete from timeline_entry; update payment set state = 'authorised'");
        assertThat(violations()).singleElement().asString().contains("its payment authorised");
    }

    @Test
    void findAnOrderThatWasLeftWaiting() throws SQLException {
        round("cancelled", "1");
        order("authorised", "authorised");
        assertThat(violations()).singleElement().asString().contains("of the failed round");

        databases.plant(ORDERS, "update round set state = 'going_ahead', orders_at_close = 2");
        assertThat(violations()).singleElement().asString().endsWith("is authorised, and its round going_ahead");
    }

    @Test
    void findARoundThatDidNotClose() throws SQLException {
        round("open", "null");

        assertThat(violations()).containsExactly("round " + ROUND + " is still open");
    }

    private void round(String state, String ordersAtClose) throws SQLException {
        databases.plant(ORDERS, """
                insert into round (id, store_id, store_name, title, items, closes_at, window_start, window_end,
                    fewest_orders, most_orders, latitude, longitude, opened_at, state, orders_at_close)
                values ('%1$s', '%1$s', 'Shop', 'Tea', '[]', now() - interval '1 hour', now() + interval '2 hours',
                    now() + interval '3 hours', 2, 2, 31.2, 121.4, now() - interval '1 day', '%2$s', %3$s)
                """.formatted(ROUND, state, ordersAtClose));
    }

    private UUID order(String state, String payment) throws SQLException {
        UUID id = UUID.randomUUID();
        databases.plant(ORDERS, """
                insert into orders (id, kind, fulfilment, buyer_role, buyer_id, goods_total, delivery_fee, currency, pay_by,
                    latitude, longitude, unreachable, placed_at, updated_at, sequence, state, detail, store_id, ended_at)
                values ('%1$s', 'routed', 'pickup', 'platform', '%1$s', 2000, 0, 'CNY', 'provider', 31.2, 121.4,
                    'return', now(), now(), 1, '%2$s', '{"ending": {"fee": {"amount": 0}}}',
                    case when '%2$s' = 'accepted' then '%1$s'::uuid end, case when '%2$s' = 'cancelled' then now() end);
                insert into payment (order_id, method, amount, currency, state, authorisation_id)
                values ('%1$s', 'provider', 2000, 'CNY', '%3$s', 'a-1');
                insert into round_order values ('%1$s', '%4$s');
                """.formatted(id, state, payment, ROUND));
        return id;
    }

    private List<String> violations() throws SQLException {
        List<String> violations = new ArrayList<>();
        try (var orders = databases.open(ORDERS)) {
            for (Rule rule : RoundRules.all()) {
                violations.addAll(StackCheck.evaluate(rule, orders).violations());
            }
        }
        return violations;
    }
}
