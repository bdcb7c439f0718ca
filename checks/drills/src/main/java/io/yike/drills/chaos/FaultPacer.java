package io.yike.drills.chaos;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/// Injects faults one after another, as fast as the platform recovers from them.
///
/// The platform has recovered from a fault when every part is healthy, and a quota of orders has been confirmed since
/// the fault, a quarter of them while every part was healthy.
final class FaultPacer {

    static final int MAX_QUOTA = 20;

    /// The time allowed for a recovery. Two CPUs need a minute to start eight services at once.
    static final Duration RECOVERS_WITHIN = Duration.ofMinutes(3);

    /// A low rate lowers the quota to the orders that are placed in this time.
    private static final int QUOTA_SECONDS = 20;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// @param recoveries how many faults the platform recovered from
    /// @param isStalled whether the run ended because a recovery took too long
    /// @param skipped the faults of the first round for which no time was left
    record Result(int recoveries, boolean isStalled, List<Fault> skipped) {}

    private final ChaosRun.Options options;
    private final int quota;
    private final int requiredOrders;
    private final IntSupplier confirmed;
    private final BooleanSupplier isHealthy;
    private final Clock clock;
    private final Predicate<Duration> wait;

    /// @param confirmed returns how many orders have been confirmed
    /// @param isHealthy returns whether every part is healthy
    /// @param wait waits, and returns whether to continue
    FaultPacer(
            ChaosRun.Options options,
            double ordersPerSecond,
            IntSupplier confirmed,
            BooleanSupplier isHealthy,
            Clock clock,
            Predicate<Duration> wait) {
        this.options = options;
        this.quota = Math.clamp(Math.round(ordersPerSecond * QUOTA_SECONDS), 1, MAX_QUOTA);
        this.requiredOrders = options.requiredOrders(ordersPerSecond);
        this.confirmed = confirmed;
        this.isHealthy = isHealthy;
        this.clock = clock;
        this.wait = wait;
    }

    /// Injects the rounds' faults for the run's time, and returns when the platform has recovered from the last one.
    /// Until the longest time, it goes on if the first round is unfinished or too few orders are confirmed.
    ///
    /// @param rounds returns the faults of each round, from number 0
    Result run(IntFunction<List<Fault>> rounds, Consumer<Fault> inject) {
        Instant begun = clock.instant();
        int recoveries = 0;
        for (int round = 0; ; round++) {
            List<Fault> faults = rounds.apply(round);
            for (int next = 0; next < faults.size(); next++) {
                if (isOver(Duration.between(begun, clock.instant()), round)) {
                    return new Result(recoveries, false, round == 0 ? faults.subList(next, faults.size()) : List.of());
                }
                inject.accept(faults.get(next));
                if (!awaitRecovery()) {
                    return new Result(recoveries, true, List.of());
                }
                recoveries++;
            }
        }
    }

    private boolean isOver(Duration elapsed, int round) {
        return elapsed.compareTo(options.longest()) >= 0
                || (elapsed.compareTo(options.time()) >= 0 && round > 0 && confirmed.getAsInt() >= requiredOrders);
    }

    private boolean awaitRecovery() {
        Instant until = clock.instant().plus(RECOVERS_WITHIN);
        int needed = confirmed.getAsInt() + quota;
        while (clock.instant().isBefore(until) && wait.test(POLL_INTERVAL)) {
            if (!isHealthy.getAsBoolean()) {
                needed = Math.max(needed, confirmed.getAsInt() + Math.ceilDiv(quota, 4));
            } else if (confirmed.getAsInt() >= needed) {
                return true;
            }
        }
        return false;
    }
}
