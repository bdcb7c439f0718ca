package io.yike.store.indexing;

import io.yike.kit.loop.Loop;
import io.yike.store.StoreChanges;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/// Keeps this instance's index up to date. Polls every second, and immediately after a local change, but at
/// most 50 times a second: changes in between are read in one poll.
@Component
class IndexFollower extends Loop {

    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = 20_000_000;

    private final StoreIndex index;
    private final StoreChanges changes;
    private long restsUntil = System.nanoTime();

    IndexFollower(StoreIndex index, StoreChanges changes) {
        super("index");
        this.index = index;
        this.changes = changes;
    }

    /// Blocks until the index is loaded.
    @Override
    public synchronized void start() {
        index.catchUp();
        super.start();
        changes.follow(this::wakeAfterCommit);
    }

    /// Starts before the service accepts requests and consumes events.
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    protected Duration round() {
        LockSupport.parkNanos(restsUntil - System.nanoTime());
        index.catchUp();
        restsUntil = System.nanoTime() + PAUSE_NANOS;
        return EVERY;
    }
}
