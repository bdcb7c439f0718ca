package io.yike.kit.event;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.kit.problem.ServiceUnavailable;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs the relay. A local commit that appends an event wakes the loop. Periodic polling finds events that
/// another process committed but did not publish before it crashed.
final class OutboxRelayLoop extends Loop {

    private static final Duration OBSERVE_EVERY = Duration.ofSeconds(1);

    /// The poll interval while events are, or may be, pending.
    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(500);

    private final OutboxRelay relay;
    private final Duration poll;
    private long lastObservedNanos = System.nanoTime() - OBSERVE_EVERY.toNanos();
    private boolean mayHaveMoreEvents;

    /// Whether the last round counted no pending event.
    private boolean isEmpty;

    OutboxRelayLoop(OutboxRelay relay, Duration poll, Duration gatherFor, Activity activity) {
        super("outbox-relay", gatherFor);
        this.relay = relay;
        this.poll = poll;
        skipIdleRounds(activity.ignoringLocalChanges(() -> isEmpty ? Optional.empty() : Optional.of(Instant.EPOCH)));
    }

    /// Stops after the web server and before the consumers' containers, so that the last requests' events
    /// are published.
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE + 2000;
    }

    @Override
    protected Duration round() {
        isEmpty = false;
        // On a periodic poll, count the pending events first. There are usually none, and counting needs no
        // transaction.
        if (!isWoken() && !mayHaveMoreEvents) {
            observe(null);
            if (relay.status().pending() == 0) {
                isEmpty = true;
                return poll;
            }
        }
        // Set the flag first, so that the next round publishes again if this one throws.
        mayHaveMoreEvents = true;
        mayHaveMoreEvents = switch (relay.relay()) {
            case OutboxRelay.Round.Idle() -> false;
            case OutboxRelay.Round.Worked(int events) -> events == relay.batchSize();
            case OutboxRelay.Round.BrokerUnavailable(String reason) -> {
                observe(reason);
                throw new ServiceUnavailable("the broker: " + reason, null);
            }
        };
        Duration observeEvery = relay.status().pending() == 0 ? poll : OBSERVE_EVERY;
        if (relay.status().trouble() != null || System.nanoTime() - lastObservedNanos >= observeEvery.toNanos()) {
            observe(null);
        }
        if (mayHaveMoreEvents) {
            return Duration.ZERO;
        }
        return poll.compareTo(BUSY_POLL_INTERVAL) < 0 ? poll : BUSY_POLL_INTERVAL;
    }

    /// Publishes one last batch at shutdown, with the events committed since the previous round.
    @Override
    protected void finish() {
        relay.relay();
    }

    private void observe(@Nullable String trouble) {
        lastObservedNanos = System.nanoTime();
        relay.observe(trouble);
    }
}
