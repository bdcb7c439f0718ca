package io.yike.store.indexing;

import io.yike.search.TextSearch;
import io.yike.store.ranking.IndexedStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Analyses the items in the background after a start or an import, so that the first buyer who searches does not wait
/// for it. Items beyond the limits are analysed when they are first searched.
@Component
public class SearchWarmUp {

    /// A million items for a heap of 1.5 GB.
    private static final long MAX_ITEMS = Runtime.getRuntime().maxMemory() / 1_500;

    private static final int MAX_ITEMS_OF_A_STORE = 200_000;

    private final StoreIndex index;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    SearchWarmUp(StoreIndex index) {
        this.index = index;
    }

    /// Starts in a few seconds. All calls until then share that run.
    @EventListener(ApplicationReadyEvent.class)
    public void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            TextSearch.everyday().warmUp(this::analyse);
        }
    }

    private synchronized void analyse() {
        isScheduled.set(false);
        long remaining = MAX_ITEMS;
        for (IndexedStore indexedStore : index.map().indexedStores()) {
            int items = indexedStore.shelf().size();
            if (items <= Math.min(remaining, MAX_ITEMS_OF_A_STORE)) {
                remaining -= items;
                Segment.of(List.of(indexedStore), store -> store).forEach(Segment::texts);
            }
        }
    }
}
