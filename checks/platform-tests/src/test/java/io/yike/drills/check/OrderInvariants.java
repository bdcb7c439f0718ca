package io.yike.drills.check;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.invariants.Agreement;
import io.yike.cli.invariants.Database;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The invariants that need only order-service, store-service, dispatch-service and the payment provider.
public final class OrderInvariants {

    private OrderInvariants() {}

    public static List<String> violations(
            DatabaseAddress orderService,
            DatabaseAddress storeService,
            DatabaseAddress dispatchService,
            URI provider,
            String providerKey)
            throws SQLException, IOException {
        try (var orders = Database.open(orderService);
                var stores = Database.open(storeService);
                var dispatch = Database.open(dispatchService)) {
            var databases = Map.of("order-service", orders, "store-service", stores, "dispatch-service", dispatch);
            var invariants = new ArrayList<>(new ProviderCheck(provider, providerKey).check(orders));
            invariants.addAll(Agreement.read(dispatch, stores, orders).check());
            invariants.add(MoneyRules.courierPay(dispatch, orders));
            invariants.addAll(CorrectionRules.check(dispatch, orders));
            for (Rule rule : Rules.all()) {
                Database database = databases.get(rule.service());
                if (database != null) {
                    invariants.add(StackCheck.evaluate(rule, database));
                }
            }
            return invariants.stream()
                    .flatMap(invariant ->
                            invariant.violations().stream().map(text -> invariant.statement() + ": " + text))
                    .toList();
        }
    }
}
