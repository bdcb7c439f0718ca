package io.yike.kit.event;

import io.yike.kit.http.ServiceUnavailable;
import io.yike.kit.loop.Loop;
import java.time.Duration;

/// Runs the relay. A local commit that appends an event wakes the loop. Periodic polling finds events that
/// another process committed but did not publish before it crashed.
final class OutboxRelayLoop extends Loop {

    private static final Duration OBSERVE_EVERY = Duration.ofSeconds(1);

    /// The poll interval while events are, or may be, pending.
    private static final Duration SOON = Duration.ofMillis(500);

    private final OutboxRelay relay;
    private final Duration poll;
    private long observed = System.nanoTime() - OBSERVE_EVERY.toNanos();

    OutboxRelayLoop(OutboxRelay relay, Duration poll) {
        super("outbox-relay");
        this.relay = relay;
        this.poll = poll;
    }

    /// Stops after the web server and before the consumers' containers, so that the last requests' events
    /// are published.
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE + 2000;
    }

    @Override
    protected Duration round() {
        boolean more = switch (relay.relay()) {
            case OutboxRelay.Round.Idle() -> false;
            case OutboxRelay.Round.Worked(int events) -> events == relay.batchSize();
            case OutboxRelay.Round.BrokerAway(String reason) -> {
                relay.observe(reason);
                throw new ServiceUnavailable("the broker: " + reason, null);
            }
        };
        boolean observes = System.nanoTime() - observed >= OBSERVE_EVERY.toNanos();
        if (observes) {
            observed = System.nanoTime();
            relay.observe(null);
        }
        if (more) {
            return Duration.ZERO;
        }
        boolean nothingWaits = observes && relay.status().pending() == 0;
        return nothingWaits || poll.compareTo(SOON) < 0 ? poll : SOON;
    }
}
