package io.yike.benchmarks.store;

import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The base of baselines that choose a store with a spatial index. It checks the nearest stores one by one until no
/// farther store could deliver sooner. If it runs out of stores, it queries four times as many.
abstract class NearestFirst implements AutoCloseable {

    private static final int INITIAL_LIMIT = 32;

    private final NationwideStores nation;
    private final List<IndexedStore> outlets;

    NearestFirst(NationwideStores nation, List<IndexedStore> outlets) {
        this.nation = nation;
        this.outlets = outlets;
    }

    /// Returns store numbers, nearest first. Ineligible stores may be omitted.
    abstract int[] nearest(RankingRequest request, int limit) throws Exception;

    final @Nullable IndexedStore first(RankingRequest request) throws Exception {
        IndexedStore best = null;
        long soonest = Long.MAX_VALUE;
        int seen = 0;
        for (int limit = INITIAL_LIMIT; ; limit *= 4) {
            int[] numbers = nearest(request, limit);
            for (int i = seen; i < numbers.length; i++) {
                IndexedStore indexedStore = outlets.get(numbers[i]);
                double metres = indexedStore.store().profile().point().metresTo(request.destination());
                if (metres > NationwideStores.LONGEST_REACH_METRES || NationwideStores.soonest(metres) > soonest) {
                    return best;
                }
                long promise = nation.promise(request, indexedStore, metres);
                if (promise >= 0 && promise < soonest) {
                    best = indexedStore;
                    soonest = promise;
                }
            }
            if (numbers.length < limit) {
                return best;
            }
            seen = numbers.length;
        }
    }

    @Override
    public void close() throws Exception {}
}
