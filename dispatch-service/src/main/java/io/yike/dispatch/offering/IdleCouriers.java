package io.yike.dispatch.offering;

import io.yike.dispatch.couriers.Couriers;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.kit.signal.Signals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Caches which polling couriers have no task, so that each poll needs no query. Only an offer changes that. An offer
/// of this instance wakes the courier after its commit. Offers of other instances are found by one query per second for
/// all idle couriers, which runs only while some are polling.
@Component
class IdleCouriers extends Loop {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// How long an entry stays after the courier's last poll; longer than a long poll lasts.
    private static final Duration ENTRY_LIFETIME = Duration.ofSeconds(30);

    private static final Duration UNTIL_WOKEN = Duration.ofDays(1);

    /// A cache entry for a courier who has no task.
    ///
    /// @param seen the courier's change count when they were found to have no task
    /// @param polledAt the time of their last poll, from [System#nanoTime()]
    private record Idle(long seen, long polledAt) {}

    private final Map<UUID, Idle> idle = new ConcurrentHashMap<>();
    private final Signals<UUID> signals = new Signals<>();
    private final Couriers couriers;

    /// Whether the polling loop may be sleeping. It is set before the loop checks for idle couriers, so that
    /// adding one meanwhile wakes the loop.
    private volatile boolean mayBeAsleep = true;

    IdleCouriers(Couriers couriers, Activity activity) {
        super("idle-couriers");
        this.couriers = couriers;
        skipIdleRounds(activity.untilChange());
    }

    /// Returns the courier's change count. Read it before querying for a task, so that no offer is missed in between.
    long changes(UUID courierId) {
        return signals.seen(courierId);
    }

    /// Whether the courier was found to have no task, and nothing has changed since.
    boolean isIdle(UUID courierId) {
        Idle entry = idle.computeIfPresent(courierId, (_, before) -> new Idle(before.seen(), System.nanoTime()));
        return entry != null && entry.seen() == signals.seen(courierId);
    }

    /// Records that the courier has no task.
    ///
    /// @param seen the result of [#changes] before the query
    void add(UUID courierId, long seen) {
        idle.put(courierId, new Idle(seen, System.nanoTime()));
        if (mayBeAsleep) {
            wake();
        }
    }

    /// Blocks until the courier may have a task, or the timeout elapses.
    ///
    /// @return false if the service is shutting down
    boolean await(UUID courierId, long seen, Duration timeout) throws InterruptedException {
        return signals.await(courierId, seen, timeout);
    }

    @EventListener(ContextClosedEvent.class)
    void endWaits() {
        signals.close();
    }

    /// Wakes the courier's long poll. Call it after an offer to them is committed.
    void wake(UUID courierId) {
        signals.changed(courierId);
    }

    @Override
    protected Duration round() {
        long now = System.nanoTime();
        idle.values().removeIf(courier -> now - courier.polledAt() > ENTRY_LIFETIME.toNanos());
        mayBeAsleep = true;
        if (idle.isEmpty()) {
            return UNTIL_WOKEN;
        }
        mayBeAsleep = false;
        couriers.takenSlots(List.copyOf(idle.keySet())).forEach((courierId, taken) -> {
            if (taken > 0) {
                idle.remove(courierId);
                signals.changed(courierId);
            }
        });
        return POLL_INTERVAL;
    }
}
