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

/// A member with a subsidy of 7.00 and a limit of one lunch has an open order that uses both.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class ProgrammeRulesTest {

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
    void orderLunch() throws SQLException {
        databases.clear();
        databases.plant(ORDERS, """
                insert into orders (id, kind, fulfilment, buyer_role, buyer_id, goods_total, delivery_fee, currency,
                    pay_by, latitude, longitude, unreachable, placed_at, updated_at, sequence, state, detail, agreement)
                values ('%1$s', 'routed', 'pickup', 'platform', '%1$s', 500, 0, 'CNY', 'cash', 31.2, 121.4, 'return',
                    now(), now(), 1, 'placed', '{}', '{"programme": {}, "discount": {"amount": 700}}');
                insert into programme_order
                values ('%1$s', '%1$s', '%1$s', '%1$s', '2026-11-23', now(), 'card', 700, '{"lunch": 1}');
                insert into programme_use
                values ('%1$s', '2026-11-23', '', 700, 700), ('%1$s', '2026-11-23', 'lunch', 1, 1);
                """.formatted(ID));
    }

    @Test
    void findALunchThatWasNotCounted() throws SQLException {
        assertThat(violations()).isEmpty();

        databases.plant(ORDERS, "update programme_order set pieces = '{\"lunch\": 2}'");

        assertThat(violations())
                .containsExactly(
                        "the orders of " + ID + " hold 2 of lunch, and 1 are allowed",
                        ID + " has used 1 of lunch, and its orders hold 2");
    }

    @Test
    void findACancelledOrderThatGaveNothingBack() throws SQLException {
        databases.plant(ORDERS, "update orders set state = 'cancelled', ended_at = now()");
        assertThat(violations()).singleElement().asString().contains("with a subsidy of 0, and holds 700");

        databases.plant(ORDERS, "update programme_order set subsidy = 0, pieces = '{}'");
        assertThat(violations()).hasSize(2).allMatch(violation -> violation.endsWith("its orders hold 0"));

        databases.plant(ORDERS, "update programme_use set used = 0");
        assertThat(violations()).isEmpty();
    }

    @Test
    void findAnOrderWithoutItsUse() throws SQLException {
        databases.plant(ORDERS, "delete from programme_order; delete from programme_use");

        assertThat(violations()).singleElement().asString().endsWith("and holds nothing");
    }

    private List<String> violations() throws SQLException {
        List<String> violations = new ArrayList<>();
        try (var orders = databases.open(ORDERS)) {
            for (Rule rule : ProgrammeRules.all()) {
                violations.addAll(StackCheck.evaluate(rule, orders).violations());
            }
        }
        return violations;
    }
}
