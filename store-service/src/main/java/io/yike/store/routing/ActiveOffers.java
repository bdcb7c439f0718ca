package io.yike.store.routing;

import io.yike.store.routing.domain.Offer.State;
import io.yike.store.routing.domain.OfferedOrder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Caches each store's open and accepted offers, which POS systems poll. They are read once after each change.
@Component
public class ActiveOffers {

    private final Function<UUID, List<OfferedOrder>> query;
    private final Map<UUID, CachedOffers> cache = new ConcurrentHashMap<>();

    @Autowired
    ActiveOffers(Routings routings) {
        this(routings::listActive);
    }

    ActiveOffers(Function<UUID, List<OfferedOrder>> query) {
        this.query = query;
    }

    public static boolean caches(@Nullable State state) {
        return state == State.OPEN || state == State.ACCEPTED;
    }

    /// Lists the store's offers in this state, newest first.
    ///
    /// @param changes the number of changes that were signalled for this store before the call
    public List<OfferedOrder> list(UUID storeId, State state, long changes, int limit) {
        // The query must run outside the map's lock. An eviction waits for that lock while it holds a database
        // connection, so evictions would use up the pool that the query is waiting for.
        CachedOffers now = cache.compute(
                storeId,
                (_, before) ->
                        before != null && before.changes == changes ? before : new CachedOffers(storeId, changes));
        return Objects.requireNonNull(now).offers().stream()
                .filter(offered -> offered.offer().state() == state)
                .limit(limit)
                .toList();
    }

    /// Evicts the store's offers after the commit, because its POS system may poll before the change is signalled.
    void evictAfterCommit(UUID storeId) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                cache.remove(storeId);
            }
        });
    }

    private final class CachedOffers {

        private final UUID storeId;
        private final long changes;
        private @Nullable List<OfferedOrder> offers;

        CachedOffers(UUID storeId, long changes) {
            this.storeId = storeId;
            this.changes = changes;
        }

        /// A POS system's two long polls wake together; the second reuses what the first has read.
        synchronized List<OfferedOrder> offers() {
            if (offers == null) {
                offers = query.apply(storeId);
            }
            return offers;
        }
    }
}
