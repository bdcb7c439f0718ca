package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.invariants.Agreement;
import io.yike.cli.invariants.Database;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/// Compares the recent orders of the running services, for the report of `yike after-restore`.
final class RecentOrders {

    private static final int CHECKS = 4;
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

    private RecentOrders() {}

    /// One sentence for each violation of the [Agreement]. A busy city always has events in flight, so a violation
    /// counts only if every repeated check finds it.
    ///
    /// @param databases the databases by service name
    static List<String> contradictions(Map<String, DatabaseAddress> databases, Instant placedSince)
            throws SQLException {
        var persistentViolations = violations(databases, placedSince);
        for (int check = 1; check < CHECKS && !persistentViolations.isEmpty(); check++) {
            LockSupport.parkNanos(BETWEEN_CHECKS.toNanos());
            persistentViolations.retainAll(violations(databases, placedSince));
        }
        return List.copyOf(persistentViolations);
    }

    private static Set<String> violations(Map<String, DatabaseAddress> databases, Instant since) throws SQLException {
        try (var dispatch = Database.open(Objects.requireNonNull(databases.get("dispatch-service")));
                var stores = Database.open(Objects.requireNonNull(databases.get("store-service")));
                var orders = Database.open(Objects.requireNonNull(databases.get("order-service")))) {
            var violations = new TreeSet<String>();
            Agreement.read(dispatch, stores, orders, Gap.firstIdAt(since))
                    .check()
                    .forEach(invariant -> violations.addAll(invariant.violations()));
            return violations;
        }
    }
}
