package io.yike.drills.history;

import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.CancellableWait;
import io.yike.drills.check.OpenOrders;
import io.yike.drills.check.StackCheck;
import io.yike.drills.check.StockSnapshot;
import io.yike.drills.check.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Checks every invariant after a run under load, against the state before it and against its history.
public final class RunCheck {

    private static final Duration POLL = Duration.ofSeconds(1);

    /// While a backlog is processed, the next order ends within this time.
    private static final Duration BACKLOG_GAP = Duration.ofSeconds(10);

    private static final Set<String> FINAL = Set.of("completed", "cancelled", "unfulfilled", "returned");
    private static final String SUBSCRIPTIONS = "/io/yike/contracts/events/subscriptions.json";

    private final Set<String> ordersBefore;
    private StockSnapshot stock;
    private final String providerKey;
    private final Clock clock;
    private final Instant begun;
    private Rewind rewind = Rewind.NONE;

    /// The result of the check.
    ///
    /// @param orders the number of orders stored during the run
    /// @param ended how many of them reached a final state
    /// @param lost the number of orders that were acknowledged to a client and are not stored
    public record Result(List<Invariant> invariants, int orders, int ended, int lost) {

        /// Returns this result with a further invariant.
        public Result with(Invariant further) {
            var all = new ArrayList<>(invariants);
            all.add(further);
            all.sort(Comparator.comparingInt(Invariant::number));
            return new Result(List.copyOf(all), orders, ended, lost);
        }
    }

    private RunCheck(Set<String> ordersBefore, StockSnapshot stock, String providerKey, Clock clock) {
        this.ordersBefore = ordersBefore;
        this.stock = stock;
        this.providerKey = providerKey;
        this.clock = clock;
        this.begun = clock.instant();
    }

    /// Reads the state before the load.
    public static RunCheck begin(StackAddresses stack, String providerKey, Clock clock) throws SQLException {
        return new RunCheck(StoredState.read(stack).orders().keySet(), StockSnapshot.take(stack), providerKey, clock);
    }

    /// Makes the check accept the data that a point-in-time restore has discarded.
    public void accept(Rewind acceptedRewind) {
        rewind = acceptedRewind;
    }

    /// Takes a new stock snapshot. Call it after the stores have recounted their stock, because the check skips
    /// items that were recounted since the snapshot.
    public void takeStock(StackAddresses stack) throws SQLException {
        stock = StockSnapshot.take(stack);
    }

    /// Waits until every order of the run has ended, or the time is over.
    ///
    /// @return one line for the console
    public String drain(StackAddresses stack, Duration within, CancellableWait wait) throws SQLException {
        return drain(stack, within, within, wait);
    }

    /// Like [#drain(StackAddresses, Duration, CancellableWait)], but goes on until `longest` while orders keep ending.
    public String drain(StackAddresses stack, Duration within, Duration longest, CancellableWait wait)
            throws SQLException {
        var since = clock.instant();
        var lastEnd = since;
        long open = OpenOrders.placedSince(stack, begun);
        while (open > 0
                && clock.instant().isBefore(since.plus(longest))
                && (clock.instant().isBefore(since.plus(within))
                        || clock.instant().isBefore(lastEnd.plus(BACKLOG_GAP)))
                && wait.wait(POLL)) {
            long before = open;
            open = OpenOrders.placedSince(stack, begun);
            lastEnd = open < before ? clock.instant() : lastEnd;
        }
        return "drained for %d s; %d orders are open"
                .formatted(Duration.between(since, clock.instant()).toSeconds(), open);
    }

    /// Checks the invariants. The city's clients must have stopped.
    public Result finish(StackAddresses stack, Path history) throws IOException, SQLException {
        var invariants = new ArrayList<>(new StackCheck(stack, providerKey, clock)
                .check().stream().map(rewind::excuse).toList());
        invariants.add(stock.check(stack));
        // Ignores consumers that are not part of this stack, whose events stay in their queues.
        var subscriptions = new HashMap<>(subscriptions());
        subscriptions.keySet().retainAll(stack.databases().keySet());
        var check = new HistoryCheck(ordersBefore, subscriptions);
        History.read(history, rewind.filter(check::accept));
        var stored = StoredState.read(stack);
        // A recorded event may still be on its way to a consumer.
        var until = clock.instant().plusSeconds(30);
        var wait = new CancellableWait();
        while (!check.missed(stored).isEmpty() && clock.instant().isBefore(until) && wait.wait(POLL)) {
            stored = StoredState.read(stack);
        }
        invariants.addAll(check.check(stored));
        invariants.sort(Comparator.comparingInt(Invariant::number));
        var states = stored.orders();
        var placed = new HashSet<>(states.keySet());
        placed.removeAll(ordersBefore);
        return new Result(
                List.copyOf(invariants),
                placed.size(),
                (int) placed.stream()
                        .filter(order -> FINAL.contains(states.get(order)))
                        .count(),
                check.lost(stored).size());
    }

    private static Map<String, Set<String>> subscriptions() throws IOException {
        try (var file = RunCheck.class.getResourceAsStream(SUBSCRIPTIONS)) {
            if (file == null) {
                throw new IllegalStateException("the contracts have no " + SUBSCRIPTIONS);
            }
            return JsonMapper.shared().readValue(file, new TypeReference<Map<String, Set<String>>>() {});
        }
    }
}
