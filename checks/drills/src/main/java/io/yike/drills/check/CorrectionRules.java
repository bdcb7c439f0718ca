package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.load.Corrections.Confirmed;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The invariants of corrections: none is lost or doubled on its way from dispatch-service to the ledger.
public final class CorrectionRules {
    /// Counts the corrections in the timelines by order and reason. Passing on is recorded as a declined offer.
    private static final String IN_TIMELINES = """
            select order_id || ' ' || case type when 'order.offer_declined' then 'passed_on' else entry ->> 'reason' end,
                   count(*)
              from timeline_entry
             where entry ->> 'reason' ~ '_undone$|^payment_corrected$|^sent_again$'
                or (type = 'order.offer_declined' and exists (
                    select from orders
                     where id = order_id and agreement #> '{amendments,passedOnBy}' @> jsonb_build_array(entry -> 'storeId')))
             group by 1""";

    private CorrectionRules() {}

    static List<Invariant> check(Database dispatch, Database orders) throws SQLException {
        Map<String, Long> made = counts(dispatch, """
                select coalesce(former_order_id, order_id) || ' ' || correction, count(*)
                  from (select delivery_id, reason as correction from delivery_change
                         where reason ~ '_undone$|^payment_corrected$'
                        union all select delivery_id, 'sent_again' from delivery where next_delivery_id is not null) made
                  join delivery using (delivery_id)
                 group by 1""");
        Map<String, Long> recorded = counts(orders, IN_TIMELINES);
        // A store that delivers holds the money either way.
        Map<String, Long> byCard = counts(dispatch, """
                select order_id, case collect_method when 'card_at_door' then collect_amount else 0 end from delivery
                 where state = 'delivered' and collect_method is not null and courier_id <> delivery_id
                   and tariff_amount is not null""");
        Map<String, Long> atTerminals = counts(orders, """
                select reference, -sum(amount) from ledger_entry join ledger_journal journal on journal.id = journal_id
                 where party = 'card_terminal' and code = 'payment_held' group by 1""");
        return List.of(
                compare("Every correction of a delivery is in its order's timeline once", made, recorded),
                compare("The card terminals owe what couriers took by card", byCard, atTerminals));
    }

    /// Checks that each acknowledged correction has taken effect.
    public static Invariant confirmed(StackAddresses stack, List<Confirmed> confirmed) throws SQLException {
        try (var orders = Database.open(stack.database("order-service"))) {
            Map<String, Long> recorded = counts(orders, IN_TIMELINES);
            return new Invariant(
                    1,
                    Harm.LOST,
                    "Every acknowledged correction has taken effect once",
                    confirmed.size(),
                    confirmed.stream()
                            .map(correction -> correction.orderId() + " " + correction.reason())
                            .filter(key -> recorded.getOrDefault(key, 0L) != 1)
                            .map(key -> "order " + key + ": " + recorded.getOrDefault(key, 0L) + " times")
                            .toList());
        }
    }

    private static Invariant compare(String statement, Map<String, Long> inDispatch, Map<String, Long> inOrders) {
        return new Invariant(
                1,
                Harm.CONTRADICTED,
                statement,
                inDispatch.size(),
                inDispatch.entrySet().stream()
                        .filter(each -> !each.getValue().equals(inOrders.getOrDefault(each.getKey(), 0L)))
                        .map(each -> "order %s: dispatch-service has %d, order-service %d"
                                .formatted(each.getKey(), each.getValue(), inOrders.getOrDefault(each.getKey(), 0L)))
                        .toList());
    }

    private static Map<String, Long> counts(Database database, String sql) throws SQLException {
        return database.rows(sql, row -> Map.entry(row.text(1), row.number(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
