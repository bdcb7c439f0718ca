package io.yike.kit.event;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Retries parked events when they are due, and updates the gauges of parked events and dead letters.
final class ParkedEventsLoop extends Loop {

    private static final Duration CONTENDED_RETRY_DELAY = Duration.ofMillis(50);

    private final EventInbox inbox;
    private final ParkedEvents rows;
    private final Clock clock;
    private final Duration poll;
    private final AtomicLong parked = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong dead = new AtomicLong();
    private @Nullable Instant nextTry;

    /// @param poll the longest sleep, which bounds the delay of events parked by other instances
    ParkedEventsLoop(
            EventInbox inbox, ParkedEvents rows, Clock clock, Duration poll, MeterRegistry meters, Activity activity) {
        super("parked-events");
        this.inbox = inbox;
        this.rows = rows;
        this.clock = clock;
        this.poll = poll;
        skipIdleRounds(activity.untilChangeOr(() -> Optional.ofNullable(nextTry)));
        meters.gauge("yike.inbox.parked", parked);
        meters.gauge("yike.inbox.unknown", unknown);
        meters.gauge("yike.inbox.dead.letters", dead);
    }

    @Override
    protected Duration round() {
        ParkedEvents.Backlog backlog = rows.backlog();
        if (backlog.nextTry().filter(next -> !next.isAfter(clock.instant())).isPresent()) {
            inbox.retryDueParked();
            backlog = rows.backlog();
        }
        nextTry = backlog.nextTry().orElse(null);
        parked.set(backlog.parked());
        unknown.set(backlog.unknown());
        dead.set(backlog.deadLetters());
        return backlog.nextTry()
                .map(next -> Duration.between(clock.instant(), next))
                .filter(untilNext -> untilNext.compareTo(poll) < 0)
                // An event that another instance is processing stays due until that attempt ends.
                .map(untilNext -> untilNext.isPositive() ? untilNext : CONTENDED_RETRY_DELAY)
                .orElse(poll);
    }
}
