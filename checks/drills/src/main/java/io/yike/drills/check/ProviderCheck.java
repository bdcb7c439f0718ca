package io.yike.drills.check;

import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares the payment provider's authorizations with order-service's payments.
final class ProviderCheck {

    private final SimulatorClient provider;

    ProviderCheck(URI address, String key) {
        this.provider = new SimulatorClient(address, key);
    }

    List<Invariant> check(Database orders) throws SQLException, IOException {
        Map<String, PaymentRow> payments = new HashMap<>();
        orders.rows("""
                        select payment.order_id, payment.state, coalesce(payment.moved, 0) - payment.refunded, orders.ended_at is not null
                          from payment join orders on orders.id = payment.order_id where payment.method = 'provider'""", row -> Map.entry(row.text(1), new PaymentRow(row.text(2), row.number(3), row.flag(4))))
                .forEach(entry -> payments.put(entry.getKey(), entry.getValue()));
        var holdViolations = new ArrayList<String>();
        var captureViolations = new ArrayList<String>();
        Map<String, Long> captured = new HashMap<>();
        Map<String, Integer> holds = new HashMap<>();
        var authorisations = provider.list("authorizations");
        for (var authorisation : authorisations) {
            String order = authorisation.path("reference").asString("");
            var payment = payments.get(order);
            if (payment == null) {
                continue;
            }
            captured.merge(
                    order,
                    authorisation.path("captured").asLong()
                            - authorisation.path("refunded").asLong(),
                    Long::sum);
            if (authorisation.path("status").asString("").equals("authorized")) {
                holds.merge(order, 1, Integer::sum);
                if (payment.ended()) {
                    holdViolations.add("order " + order + " has ended, and "
                            + authorisation.path("amount").asLong() + " are held for it");
                }
            }
        }
        holds.forEach((order, count) -> {
            if (count > 1) {
                holdViolations.add("for order " + order + " money is held " + count + " times");
            }
        });
        payments.forEach((order, payment) -> {
            long inLedger = Set.of("captured", "refunding").contains(payment.state()) ? payment.moved() : 0;
            long atProvider = captured.getOrDefault(order, 0L);
            if (inLedger != atProvider && !Set.of("capturing", "refunding").contains(payment.state())) {
                captureViolations.add(
                        "order " + order + ": " + inLedger + " in the ledger, " + atProvider + " at the provider");
            }
        });
        return List.of(
                new Invariant(
                        1,
                        Harm.STUCK,
                        "The provider holds no money of an order that has ended",
                        authorisations.size(),
                        holdViolations),
                new Invariant(
                        1,
                        Harm.CONTRADICTED,
                        "The provider's captures match the ledger",
                        payments.size(),
                        captureViolations));
    }

    private record PaymentRow(String state, long moved, boolean ended) {}
}
