package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares the checkouts of all services with the simulated wallets' own records.
final class WalletRules {

    /// The reference prefix of the payments of `yike try-payment`, which no service stores.
    private static final String TRIAL_PREFIX = "yt";

    /// Selects each checkout with the amount that its payments keep. It reads `refunded` through JSON, because
    /// only order-service has that column.
    private static final String CHECKOUTS = """
            select reference, state = 'paid', coalesce(kept, 0), coalesce(settling, false)
              from checkout left join (
                   select authorisation_id,
                          sum(case state when 'authorised' then amount
                                         when 'captured'
                                         then moved - coalesce((to_jsonb(payment) ->> 'refunded')::bigint, 0) end) as kept,
                          bool_or(state in ('capturing', 'releasing', 'refunding')) as settling
                     from payment group by authorisation_id) payments on authorisation_id = checkout.id::text""";
    private static final String REFUNDS = """
            select checkout.reference, refund.reference, refund.amount
              from checkout_refund refund join checkout on checkout.id = checkout_id
             where refund.state <> 'done'""";
    private static final String PARTS =
            "select payment_id, reference from checkout_part join checkout on checkout.id = checkout_id";

    private final Map<String, StoredCheckout> checkouts = new HashMap<>();
    private final Map<String, Map<String, Long>> unfinishedRefunds = new HashMap<>();
    private final Map<String, List<String>> referencesByPayment = new TreeMap<>();
    private final Map<String, JsonNode> paidTrades = new TreeMap<>();

    private WalletRules() {}

    /// A checkout as a service stores it.
    ///
    /// @param kept the amount that its payments hold or have captured
    /// @param isSettling whether a payment is in a step that may or may not have written its refund yet
    private record StoredCheckout(boolean isPaid, long kept, boolean isSettling) {}

    /// @param trades the wallets' payments, as the simulators list them
    static List<Invariant> check(List<JsonNode> trades, List<Database> services) throws SQLException {
        var rules = new WalletRules();
        for (Database database : services) {
            rules.read(database);
        }
        for (JsonNode trade : trades) {
            String reference = trade.at("/order/reference").asString("");
            if (trade.path("state").asString("").equals("PAID") && !reference.startsWith(TRIAL_PREFIX)) {
                rules.paidTrades.put(reference, trade);
            }
        }
        return List.of(rules.noPayerPaysTwice(), rules.walletAmountsAddUp());
    }

    private void read(Database database) throws SQLException {
        database.rows(
                        CHECKOUTS,
                        row -> Map.entry(row.text(1), new StoredCheckout(row.flag(2), row.number(3), row.flag(4))))
                .forEach(entry -> checkouts.put(entry.getKey(), entry.getValue()));
        database.rows(REFUNDS, row -> Map.entry(row.text(1), Map.entry(row.text(2), row.number(3))))
                .forEach(entry -> unfinishedRefunds
                        .computeIfAbsent(entry.getKey(), _ -> new HashMap<>())
                        .put(entry.getValue().getKey(), entry.getValue().getValue()));
        database.rows(PARTS, row -> Map.entry(row.text(1), row.text(2)))
                .forEach(entry -> referencesByPayment
                        .computeIfAbsent(entry.getKey(), _ -> new ArrayList<>())
                        .add(entry.getValue()));
    }

    private Invariant noPayerPaysTwice() {
        var violations = new ArrayList<String>();
        referencesByPayment.forEach((payment, references) -> {
            List<String> charged = references.stream()
                    .filter(reference -> paid(reference) > refunded(reference) + owed(reference))
                    .sorted()
                    .toList();
            if (charged.size() > 1) {
                violations.add("payment " + payment + " is charged by each of " + charged);
            }
        });
        return new Invariant(1, Harm.DOUBLED, "Nobody pays twice at a wallet", referencesByPayment.size(), violations);
    }

    private Invariant walletAmountsAddUp() {
        var violations = new ArrayList<String>();
        for (String reference : paidTrades.keySet()) {
            var checkout = checkouts.getOrDefault(reference, new StoredCheckout(false, 0, false));
            long unexplained = paid(reference) - checkout.kept() - refunded(reference) - owed(reference);
            if (checkout.isSettling() ? unexplained < 0 : unexplained != 0) {
                violations.add("checkout %s: %d paid, but %d kept, %d refunded and %d owed"
                        .formatted(reference, paid(reference), checkout.kept(), refunded(reference), owed(reference)));
            }
        }
        checkouts.forEach((reference, checkout) -> {
            if (checkout.isPaid() && !paidTrades.containsKey(reference)) {
                violations.add("checkout " + reference + " counts as paid, but no wallet took its money");
            }
        });
        return new Invariant(
                1,
                Harm.LOST,
                "What a wallet took equals what was kept, refunded and is still owed",
                paidTrades.size(),
                violations);
    }

    private long paid(String reference) {
        return trade(reference).at("/order/amount").asLong(0);
    }

    /// The amount that the wallet has refunded, whatever the service has stored.
    private long refunded(String reference) {
        return trade(reference).path("refunds").values().stream()
                .mapToLong(refund -> refund.path("amount").asLong(0))
                .sum();
    }

    /// The amount of the unfinished refunds. A refund that the wallet has made is no longer owed, even if its
    /// response was lost.
    private long owed(String reference) {
        var owed = new HashMap<>(unfinishedRefunds.getOrDefault(reference, Map.of()));
        trade(reference)
                .path("refunds")
                .forEach(refund -> owed.remove(refund.path("reference").asString("")));
        return owed.values().stream().mapToLong(Long::longValue).sum();
    }

    private JsonNode trade(String reference) {
        return paidTrades.getOrDefault(reference, JsonMapper.shared().missingNode());
    }
}
