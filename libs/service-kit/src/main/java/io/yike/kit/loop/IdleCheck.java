package io.yike.kit.loop;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides whether one poll can be skipped: nothing has changed since it last began, and none of its rows is due.
/// [Activity] creates it.
public final class IdleCheck {

    /// The longest time without a poll. It bounds the delay of rows that were written past the service, for example
    /// in `psql`.
    public static final Duration LONGEST_SKIP = Duration.ofMinutes(1);

    private final Activity activity;
    private final Clock clock;
    private final Supplier<Optional<Instant>> nextDue;

    private volatile boolean isChanged = true;
    private volatile Instant polledAt = Instant.EPOCH;

    /// The thread of the running poll. A poll's own commits are not a reason to repeat it.
    private volatile @Nullable Thread poller;

    /// The result of `nextDue` since the last poll. It is requested only when the service is idle, so it adds no
    /// statement under load.
    private volatile @Nullable Instant dueAt;

    IdleCheck(Activity activity, Clock clock, Supplier<Optional<Instant>> nextDue) {
        this.activity = activity;
        this.clock = clock;
        this.nextDue = nextDue;
    }

    /// Call this before the poll reads anything, so that a change during the poll leads to another.
    public void beginPoll() {
        poller = Thread.currentThread();
        isChanged = false;
        if (!activity.seesAllWrites()) {
            isChanged = true;
        }
        polledAt = clock.instant();
        dueAt = null;
    }

    public void endPoll() {
        poller = null;
    }

    /// Whether the database may have changed since the last poll began.
    public boolean isChanged() {
        return isChanged || !activity.seesAllWrites();
    }

    boolean isIdle() {
        return idleFor().isPositive();
    }

    /// How long the poll can be skipped unless something changes; zero or negative if it must run.
    Duration idleFor() {
        Instant now = clock.instant();
        Instant latest = polledAt.plus(LONGEST_SKIP);
        // A clock that was set back must not suspend the poll.
        if (isChanged() || !now.isBefore(latest) || now.isBefore(polledAt)) {
            return Duration.ZERO;
        }
        Instant due = dueAt;
        if (due == null) {
            due = nextDue.get().filter(latest::isAfter).orElse(latest);
            dueAt = due;
        }
        return Duration.between(now, due);
    }

    void recordChange() {
        if (!Thread.currentThread().equals(poller)) {
            isChanged = true;
        }
    }
}
