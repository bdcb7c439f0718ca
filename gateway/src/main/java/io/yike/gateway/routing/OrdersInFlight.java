package io.yike.gateway.routing;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.LongSupplier;

/// Tracks the new orders that wait for order-service's response, and decides whether another may be forwarded.
///
/// A burst passes. Once the oldest order has waited too long, only a fixed number may be in flight, so that an order
/// that would be refused does not first wait in order-service's queue.
final class OrdersInFlight {

    private static final long SLOW_NANOS = Duration.ofMillis(250).toNanos();

    /// After order-service reports an overload, nothing is forwarded for the pause. The limit then rises from 1 to its
    /// usual value, so that few orders are in flight when the next report comes.
    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long RAMP_NANOS = Duration.ofSeconds(10).toNanos();

    private final int limit;
    private final LongSupplier nanoTime;
    private final SequencedSet<Forwarded> forwarded = new LinkedHashSet<>();
    private long overloadedAt;

    OrdersInFlight(int limit, LongSupplier nanoTime) {
        this.limit = limit;
        this.nanoTime = nanoTime;
        overloadedAt = nanoTime.getAsLong() - PAUSE_NANOS - RAMP_NANOS;
    }

    /// One order in flight.
    final class Forwarded {

        private final long since = nanoTime.getAsLong();

        void end() {
            synchronized (OrdersInFlight.this) {
                forwarded.remove(this);
            }
        }
    }

    synchronized boolean hasRoom() {
        long now = nanoTime.getAsLong();
        long sincePause = now - overloadedAt - PAUSE_NANOS;
        if (sincePause < RAMP_NANOS) {
            return sincePause >= 0 && forwarded.size() <= (double) (limit - 1) * sincePause / RAMP_NANOS;
        }
        return forwarded.size() < limit || now - forwarded.getFirst().since < SLOW_NANOS;
    }

    /// Counts an order if there is room for it. Many orders can pass [#hasRoom()] before the first of them is counted.
    synchronized Optional<Forwarded> tryBegin() {
        if (!hasRoom()) {
            return Optional.empty();
        }
        Forwarded order = new Forwarded();
        forwarded.add(order);
        return Optional.of(order);
    }

    synchronized void recordOverload() {
        overloadedAt = nanoTime.getAsLong();
    }
}
