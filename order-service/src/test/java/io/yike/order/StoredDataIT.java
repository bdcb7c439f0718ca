package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.StoredDataTest;
import io.yike.kit.testing.Tokens;
import io.yike.order.ordering.Orders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

class StoredDataIT extends StoredDataTest {

    @Autowired
    private Orders orders;

    @Autowired
    private TransactionTemplate transaction;

    @Override
    protected Map<String, List<String>> intendedChanges() {
        return Map.of("V1002__pickup_places_of_rounds.sql", List.of("""
                UPDATE orders SET agreement = agreement || jsonb_build_object('pickupPlace',
                    jsonb_strip_nulls(jsonb_build_object('name', round.place, 'secondName', to_jsonb(round) -> 'second_place')))
                FROM round_order JOIN round ON round.id = round_id
                WHERE orders.id = order_id AND orders.ended_at IS NULL AND fulfilment = 'pickup' AND round.place IS NOT NULL"""));
    }

    @Test
    void detectsAMigrationThatCorruptsValues(@TempDir Path migrations) throws IOException, SQLException {
        Files.writeString(migrations.resolve("V999999__corrupt.sql"), """
                UPDATE order_line SET unit_price = unit_price + 1 WHERE ctid = (SELECT min(ctid) FROM order_line);
                UPDATE payment SET state = 'released' WHERE state = 'authorised';
                UPDATE deadline SET due = due + interval '1 hour';
                UPDATE order_contact SET address = upper(address);
                DELETE FROM inbox_event WHERE ctid = (SELECT min(ctid) FROM inbox_event);
                ALTER TABLE quote DROP COLUMN expires_at CASCADE;
                """);

        assertThat(differencesAfterMigrating("format-1", "filesystem:" + migrations))
                .map(difference -> difference.replaceFirst("( in \\d+ rows)?, such as .*", ""))
                .containsExactlyInAnyOrder(
                        "order_line changed in [unit_price]",
                        "payment changed in [state]",
                        "deadline changed in [due]",
                        "order_contact changed in [address]",
                        "inbox_event lost 1 rows and gained 0",
                        "quote lost the columns [expires_at]");
    }

    @Override
    protected Map<String, String> resources() {
        return Map.of(
                "/v1/orders/%s", "SELECT id::text FROM orders",
                "/v1/orders/%s/money", "SELECT id::text FROM orders",
                "/v1/orders/%s/events?limit=100", "SELECT id::text FROM orders");
    }

    /// Only release 1 stored the candidates here. Those of later orders are in store-service.
    @Test
    void showsWhyEachStoreWasChosen() {
        var ids = jdbc.sql("SELECT DISTINCT order_id FROM routing_attempt ORDER BY 1 LIMIT 50")
                .query(UUID.class)
                .list();

        assertThat(ids)
                .isNotEmpty()
                .allSatisfy(id -> assertThat(api.as(Tokens.operator())
                                .get("/v1/orders/" + id + "/routing")
                                .status())
                        .isEqualTo(200));
    }

    /// A refund or a capture saves an ended order, whose stored JSON lacks the fields of later releases.
    @Test
    void savesEveryEndedOrderAndKeepsItsEnd() {
        var ended = jdbc.sql("SELECT id, detail::text FROM orders WHERE ended_at IS NOT NULL")
                .query(Row.to(row -> Map.entry(row.uuid("id"), row.text("detail"))))
                .list();
        assertThat(ended).isNotEmpty();

        for (var order : ended) {
            transaction.executeWithoutResult(_ -> {
                var _ = orders.save(orders.findLocked(order.getKey()).orElseThrow(), List.of());
            });

            assertThat(jdbc.sql("SELECT detail::text FROM orders WHERE id = ?")
                            .param(order.getKey())
                            .query(String.class)
                            .single())
                    .isEqualTo(order.getValue());
        }
        var moveTheEnd = jdbc.sql("UPDATE orders SET ended_at = now() WHERE ended_at IS NOT NULL");
        assertThatThrownBy(moveTheEnd::update).hasMessageContaining("has ended");
    }

    @Test
    void recognisesARefundRequestOfRelease4() {
        String id = jdbc.sql("SELECT min(order_id::text) FROM payment WHERE method = 'cash' AND state = 'captured'")
                .query(String.class)
                .single();
        String body = """
                {"reason":"other","fault":"store","amount":{"amount":100,"currency":"CNY"}}""";

        hashesAsRelease4("/v1/orders/" + id + "/refunds", body, "[\"%s\",%s]".formatted(id, body));
    }

    @Test
    void showsEveryPartyItsLedgerBalance() {
        var balances = jdbc.sql("SELECT party, sum(amount)::bigint AS amount FROM ledger_entry GROUP BY party")
                .query(Row.to(row -> Map.entry(row.text("party"), row.text("amount"))))
                .list();

        assertThat(balances)
                .isNotEmpty()
                .allSatisfy(balance -> assertThat(api.as(Tokens.operator())
                                .get("/v1/accounts/" + balance.getKey())
                                .text("/balance/amount"))
                        .isEqualTo(balance.getValue()));
    }
}
