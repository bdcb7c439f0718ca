package io.yike.platform.drill;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/// Checks that an upgrade tells dispatch-service and webhook-service which chain each store belongs to.
///
/// The migration marks the stores of chains for a new listing. An old store-service that is still running may publish
/// it, without the chain. The new one therefore repeats the listings after an hour.
final class ChainListings {

    private static final String STORE = "store-service";

    /// A service that learns chains from listings.
    ///
    /// @param query returns each store with its chain and the number of its last listing
    private record Consumer(String service, String query) {}

    private static final Consumer DISPATCH = new Consumer("dispatch-service", """
            SELECT concat_ws(' ', store_id, chain_id, sequence) FROM store_chain WHERE chain_id IS NOT NULL""");
    private static final Consumer WEBHOOKS = new Consumer("webhook-service", """
            SELECT concat_ws(' ', split_part(store, ':', 2), split_part(chain, ':', 2), sequence)
              FROM store_chain WHERE chain IS NOT NULL""");
    private static final List<Consumer> CONSUMERS = List.of(DISPATCH, WEBHOOKS);

    private ChainListings() {}

    /// Declares that a new instance has bound both services' queues to the listings, which 0.7.0 does not do. Every
    /// later listing must reach them.
    static void subscribedNow(DrillRun run) {
        CONSUMERS.forEach(consumer -> run.subscribedNow(consumer.service(), "store.listed.v1"));
    }

    /// Skips the hour, and records the goals that both services then have the last listing of every chain's store.
    /// Call it when the last old instance has stopped.
    static void requireRepeat(DrillRun run) throws Exception {
        for (Consumer consumer : CONSUMERS) {
            int known = knownTo(run, consumer).size();
            run.note(
                    "before the repeated listings, " + consumer.service() + " knows the chain of " + known + " stores");
        }
        var since = run.now();
        var due = read(run, STORE, """
                UPDATE store SET relist_at = relist_at - interval '1 hour' WHERE relist_at IS NOT NULL
                RETURNING id""");
        var inChains = read(run, STORE, "SELECT id FROM store WHERE chain_id IS NOT NULL");
        run.goal(
                "The upgrade schedules a second listing for every store of a chain",
                !due.isEmpty() && due.equals(inChains),
                due.size() + " of " + inChains.size());
        for (Consumer consumer : CONSUMERS) {
            run.awaitGoal(
                    "After the repeat, " + consumer.service() + " knows every store's chain",
                    since,
                    () -> isRepeated(run) && knownTo(run, consumer).equals(listed(run)));
        }
    }

    private static boolean isRepeated(DrillRun run) throws SQLException {
        var waiting = "SELECT id FROM store WHERE relist_at IS NOT NULL OR (NOT listed AND confirmed_by IS NOT NULL)";
        return read(run, STORE, waiting).isEmpty();
    }

    private static Set<String> listed(DrillRun run) throws SQLException {
        return read(run, STORE, """
                SELECT concat_ws(' ', id, chain_id, listings) FROM store
                 WHERE chain_id IS NOT NULL AND confirmed_by IS NOT NULL""");
    }

    private static Set<String> knownTo(DrillRun run, Consumer consumer) throws SQLException {
        return read(run, consumer.service(), consumer.query());
    }

    private static Set<String> read(DrillRun run, String service, String query) throws SQLException {
        return ServiceQueries.read(run.addresses().database(service), query);
    }
}
