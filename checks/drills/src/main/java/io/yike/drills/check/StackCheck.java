package io.yike.drills.check;

import io.yike.cli.invariants.Agreement;
import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.SimulatorClient;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Checks all invariants of a running stack.
///
/// The services are eventually consistent, because an event may be in flight. So a violation is checked again, and
/// counts only if it persists.
public final class StackCheck implements InvariantCheck {

    private static final Duration SETTLES_WITHIN = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final StackAddresses stack;
    private final String providerKey;
    private final Clock clock;

    /// A check of the stack.
    ///
    /// @param providerKey the sandbox payment provider's API key
    public StackCheck(StackAddresses stack, String providerKey, Clock clock) {
        this.stack = stack;
        this.providerKey = providerKey;
        this.clock = clock;
    }

    @Override
    public List<Invariant> check() {
        var until = clock.instant().plus(SETTLES_WITHIN);
        var invariants = checkOnce();
        while (!invariants.stream().allMatch(Invariant::held)
                && clock.instant().isBefore(until)
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            invariants = checkOnce();
        }
        return invariants;
    }

    private List<Invariant> checkOnce() {
        try (var dispatch = Database.open(stack.database("dispatch-service"));
                var stores = Database.open(stack.database("store-service"));
                var orders = Database.open(stack.database("order-service"));
                var bookings = Database.open(stack.database("booking-service"));
                var recycling = Database.open(stack.database("recycling-service"))) {
            var invariants = new ArrayList<Invariant>();
            for (var rule : Rules.all()) {
                invariants.add(evaluate(
                        rule,
                        switch (rule.service()) {
                            case "dispatch-service" -> dispatch;
                            case "store-service" -> stores;
                            case "order-service" -> orders;
                            case "booking-service" -> bookings;
                            case "recycling-service" -> recycling;
                            default -> throw new IllegalStateException(rule.service() + " has no database here");
                        }));
            }
            invariants.addAll(Agreement.read(dispatch, stores, orders).check());
            invariants.add(MoneyRules.courierPay(dispatch, orders));
            invariants.addAll(CorrectionRules.check(dispatch, orders));
            invariants.addAll(new ProviderCheck(stack.paymentProvider(), providerKey).check(orders));
            var trades = new SimulatorClient(stack.paymentProvider(), providerKey).list("trades");
            invariants.addAll(WalletRules.check(trades, List.of(orders, bookings, recycling)));
            invariants.addAll(DeductionRules.check(trades, orders));
            return invariants.stream()
                    .sorted(Comparator.comparingInt(Invariant::number))
                    .toList();
        } catch (SQLException | IOException e) {
            throw new IllegalStateException("the invariants cannot be checked: " + e.getMessage(), e);
        }
    }

    static Invariant evaluate(Rule rule, Database database) throws SQLException {
        return new Invariant(
                rule.number(),
                rule.harm(),
                rule.statement(),
                database.count(rule.countQuery()),
                database.rows(rule.violations(), row -> row.text(1)));
    }
}
