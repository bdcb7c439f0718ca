package io.yike.drills.chaos;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.invariants.Database;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.api.CancellableWait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Corrects completed orders during the faults. The store refunds one piece, and an operator moves 0.10 from the city
/// to the store. Each request is sent twice with one key.
public final class RefundLoad {

    /// No other load refunds for this reason.
    private static final String REASON = "wrong_item";

    private static final long ADJUSTED = 10;
    private static final int EVERY_NTH_ORDER = 2;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// A wallet payment's second refund is sent a minute after its first, and the next retry may be 30 s later.
    private static final Duration SETTLES_WITHIN = Duration.ofMinutes(2);

    private final ApiClient operator;
    private final Map<UUID, ApiClient> stores;
    private final CancellableWait waits;
    private final Set<String> seen = new HashSet<>();
    /// The acknowledged amounts by order.
    private final Map<String, Long> refunded = new ConcurrentHashMap<>();

    private final Map<String, Long> adjusted = new ConcurrentHashMap<>();
    /// The orders with a request that was never answered, which may or may not have had its effect.
    private final Set<String> inDoubt = ConcurrentHashMap.newKeySet();

    /// @param stores the clients by the ids of the stores that they act for
    public RefundLoad(ApiClient operator, Map<UUID, ApiClient> stores, CancellableWait waits) {
        this.operator = operator;
        this.stores = stores;
        this.waits = waits;
    }

    /// Corrects orders as they are completed, and once more when the condition has ended.
    public void runWhile(BooleanSupplier condition) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            boolean isLast;
            do {
                isLast = !condition.getAsBoolean();
                for (JsonNode order : completedOrders()) {
                    if (seen.add(order.path("orderId").asString()) && seen.size() % EVERY_NTH_ORDER == 1) {
                        threads.execute(() -> correct(order));
                    }
                }
            } while (!isLast && waits.wait(POLL_INTERVAL));
        }
    }

    private Collection<JsonNode> completedOrders() {
        try {
            return operator.get("/v1/orders?state=completed&contacts=false&limit=50", JsonNode.class)
                    .get()
                    .path("items")
                    .values();
        } catch (ApiException unavailable) {
            return List.of();
        }
    }

    private void correct(JsonNode order) {
        String id = order.path("orderId").asString();
        String storeId = order.path("storeId").asString();
        String path = "/v1/orders/" + id;
        try {
            Map<String, Object> adjustment = Map.of(
                    "from",
                    "city",
                    "to",
                    "store:" + storeId,
                    "amount",
                    Map.of(
                            "amount",
                            ADJUSTED,
                            "currency",
                            order.at("/total/currency").asString()),
                    "reason",
                    "Chaos run");
            twice(operator, path + "/adjustments", "adjust-" + id, adjustment)
                    .ifPresent(_ -> adjusted.put(id, ADJUSTED));
            ApiClient store = stores.getOrDefault(UUID.fromString(storeId), operator);
            if (store.post(path + "/refund-previews", Map.of("reason", REASON), JsonNode.class)
                            instanceof ApiResult.Success<JsonNode>(JsonNode preview, var _)
                    && preview.path("items").has(0)) {
                var piece = Map.of("itemId", preview.at("/items/0/itemId").asString(), "quantity", 1);
                var refund = Map.of("items", List.of(piece), "reason", REASON, "bearer", "store");
                twice(store, path + "/refunds", "refund-" + id, refund)
                        .ifPresent(made ->
                                refunded.put(id, made.at("/amount/amount").asLong()));
            }
        } catch (ApiException unanswered) {
            inDoubt.add(id);
        }
    }

    static Optional<JsonNode> twice(ApiClient client, String path, String key, Object body) {
        if (client.post(path, key, body, JsonNode.class)
                instanceof ApiResult.Success<JsonNode>(JsonNode first, var _)) {
            client.post(path, key, body, JsonNode.class);
            return Optional.of(first);
        }
        return Optional.empty();
    }

    /// Waits until the refunds have reached the ledger, and compares it with the acknowledged requests.
    public List<Invariant> check(DatabaseAddress orders) throws SQLException {
        List<Invariant> invariants = compare(orders);
        for (long polls = SETTLES_WITHIN.dividedBy(POLL_INTERVAL);
                polls > 0 && !invariants.getFirst().violations().isEmpty() && waits.wait(POLL_INTERVAL);
                polls--) {
            invariants = compare(orders);
        }
        return invariants;
    }

    private List<Invariant> compare(DatabaseAddress orders) throws SQLException {
        try (var database = Database.open(orders)) {
            return List.of(
                    compare("Every acknowledged refund is in the ledger once", refunded, database, """
                            select refund.order_id, coalesce(sum(entry.amount), 0)
                              from refund
                              join ledger_journal journal on reference = refund.order_id::text
                               and kind = 'refund_' || replace(refund.id::text, '-', '')
                              left join ledger_entry entry on journal_id = journal.id
                               and code in ('payment_held', 'refund_due')
                             where reason = '%s' group by refund.order_id""".formatted(
                                    REASON)),
                    compare("Every acknowledged adjustment is in the ledger once", adjusted, database, """
                            select reference, sum(amount)
                              from ledger_entry join ledger_journal journal on journal.id = journal_id
                             where code = 'adjustment' and party like 'store:%' group by reference"""));
        }
    }

    /// @param sql selects each order with its posted amount
    private Invariant compare(String statement, Map<String, Long> acknowledged, Database database, String sql)
            throws SQLException {
        Map<String, Long> posted = database.rows(sql, row -> Map.entry(row.text(1), row.number(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<String> violations = seen.stream()
                .filter(order -> !Objects.equals(acknowledged.get(order), posted.get(order)))
                .filter(order -> acknowledged.containsKey(order) || !inDoubt.contains(order))
                .map(order -> "order %s: %d acknowledged, %d posted"
                        .formatted(order, acknowledged.getOrDefault(order, 0L), posted.getOrDefault(order, 0L)))
                .sorted()
                .toList();
        return new Invariant(1, Harm.LOST, statement, acknowledged.size(), violations);
    }

    String summary() {
        return "%d refunds and %d adjustments were acknowledged".formatted(refunded.size(), adjusted.size());
    }
}
