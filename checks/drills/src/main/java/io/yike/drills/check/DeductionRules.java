package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Compares the deductions from stores' payments with the ledger, and with the simulated wallets' own records.
final class DeductionRules {

    private static final String COUNT = "select count(*) from checkout_deduction";

    /// A mini program's payment has no transfer until WeChat has released it.
    private static final String AWAITS_RELEASE =
            "checkout_id in (select checkout_id from checkout_shipment where ended_at is null)";

    private static final String LEDGER = """
            with deduction as (
                select d.checkout_id, subject_id, party, outcome, owed, count(t.id) as transfers,
                       coalesce(sum(t.amount * case number when 0 then 1 else -1 end)
                                filter (where t.state = 'done'), 0) as kept,
                       coalesce(sum(t.amount) filter (where t.state = 'failed'), 0) as not_returned,
                       count(*) filter (where t.state = 'due') > 0 as is_moving
                  from checkout_deduction d join checkout on checkout.id = d.checkout_id
                  left join deduction_transfer t using (checkout_id)
                 where checkout.state = 'paid'
                 group by checkout.id, d.checkout_id),
            compared as (
                select deduction.*, sum(kept) over (partition by subject_id) as kept_of_order, booked.*,
                       outcome <> 'applied' or not exists (
                           select from orders where id = subject_id and ended_at is null) as ended
                  from deduction, lateral (
                       select coalesce(sum(amount) filter (where code like 'deduction%'), 0) as posted,
                              greatest(0, -sum(amount) filter (where code not like 'deduction%'
                                                                 and outcome = 'applied')) as debt
                         from ledger_entry entry join ledger_journal journal on journal.id = journal_id
                        where reference = subject_id::text and entry.party = deduction.party) booked)
            select 'order ' || subject_id || ': ' || kept || ' deducted for a debt of ' || debt || ', and '
                   || posted || ' posted'
              from compared
             where posted <> kept_of_order
                or (ended and (owed is distinct from debt or (transfers = 0 and not AWAITS_RELEASE)))
                or (not is_moving and kept - not_returned > debt)""";

    private static final Rule DEDUCTED = completes("Every deduction is made", "number = 0");
    private static final Rule RETURNED = completes("Every return of a deduction is made", "number > 0");

    private static final String TRANSFERS = """
            select checkout.reference, t.reference, t.state, t.amount
              from deduction_transfer t join checkout on checkout.id = checkout_id where provider = 'wechatpay'""";

    private record Transfer(String checkout, String reference, String state, long amount) {}

    private DeductionRules() {}

    /// @param trades the wallets' payments, as the simulators list them
    static List<Invariant> check(List<JsonNode> trades, Database orders) throws SQLException {
        // The upgrade drill begins on a release without deductions.
        if (orders.count("select count(to_regclass('checkout_deduction'))") == 0) {
            return List.of();
        }
        boolean hasShipments = orders.count("select count(to_regclass('checkout_shipment'))") > 0;
        var ledger = new Rule(
                1,
                Harm.CONTRADICTED,
                "The ledger has each deduction once, and none is kept beyond the store's debt",
                "order-service",
                COUNT,
                LEDGER.replace("AWAITS_RELEASE", hasShipments ? AWAITS_RELEASE : "false"));
        return List.of(
                StackCheck.evaluate(ledger, orders),
                StackCheck.evaluate(DEDUCTED, orders),
                StackCheck.evaluate(RETURNED, orders),
                providerAgrees(trades, orders));
    }

    /// The rule that transfers of one kind succeed within five minutes. Its rows are those that have moved money.
    private static Rule completes(String statement, String kind) {
        return new Rule(
                1,
                Harm.STUCK,
                statement,
                "order-service",
                "select count(*) from deduction_transfer where state = 'done' and amount > 0 and " + kind,
                """
                select 'transfer ' || reference || ' is ' || state || coalesce(': ' || failure, '')
                from deduction_transfer
                where (state = 'failed' or (state = 'due' and created_at < now() - interval '5 minutes')) and \
                """ + kind);
    }

    private static Invariant providerAgrees(List<JsonNode> trades, Database orders) throws SQLException {
        var deducting = Set.copyOf(orders.rows(
                "select reference from checkout join checkout_deduction on checkout_id = id", row -> row.text(1)));
        var violations = new ArrayList<String>();
        var moved = new TreeMap<String, Long>();
        for (JsonNode trade : trades) {
            JsonNode sharing = trade.path("sharing");
            String reference = trade.at("/order/reference").asString("");
            if (sharing.isObject() && trade.path("state").asString("").equals("PAID")) {
                if (!deducting.contains(reference)) {
                    violations.add("checkout " + reference + " is frozen for a deduction that is not stored");
                }
                Stream.concat(
                                Stream.of(sharing.path("order")),
                                sharing.path("returns").valueStream())
                        .filter(JsonNode::isObject)
                        .forEach(each -> moved.put(
                                each.path("reference").asString(""),
                                each.path("amount").asLong(0)));
            }
        }
        List<Transfer> transfers =
                orders.rows(TRANSFERS, row -> new Transfer(row.text(1), row.text(2), row.text(3), row.number(4)));
        for (Transfer transfer : transfers) {
            long atProvider = Objects.requireNonNullElse(moved.remove(transfer.reference()), 0L);
            long stored = transfer.state().equals("done") ? transfer.amount() : 0;
            // The response to a transfer that is due may not have arrived yet.
            if (!transfer.state().equals("due") && stored != atProvider) {
                violations.add("checkout %s: transfer %s is stored with %d, but moved %d"
                        .formatted(transfer.checkout(), transfer.reference(), stored, atProvider));
            }
        }
        moved.forEach((reference, amount) ->
                violations.add("transfer " + reference + " moved " + amount + ", but is not stored"));
        return new Invariant(
                1,
                Harm.LOST,
                "What a provider deducted and returned equals what is stored",
                transfers.size(),
                violations);
    }
}
