package io.yike.store.indexing;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.store.StoreChanges;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/// Keeps this instance's index up to date. It polls every second, and immediately after a local change. Under load, it
/// collects changes for `yike.events.gather-for` and reads them in one poll.
@Component
class IndexFollower extends Loop {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final StoreIndex index;
    private final StoreChanges changes;

    IndexFollower(
            StoreIndex index,
            StoreChanges changes,
            Activity activity,
            @Value("${yike.events.gather-for:200ms}") Duration gatherFor) {
        super("index", gatherFor);
        this.index = index;
        this.changes = changes;
        skipIdleRounds(activity.untilChange());
    }

    /// Blocks until the index is loaded.
    @Override
    public synchronized void start() {
        index.catchUp();
        super.start();
        changes.setListener(this::wakeAfterCommit);
    }

    /// Starts before the service accepts requests and consumes events.
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    protected Duration round() {
        if (isWoken() || index.mayBeBehind()) {
            index.catchUp();
        }
        return POLL_INTERVAL;
    }
}
