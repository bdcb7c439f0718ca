package io.yike.store.assortment;

import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.StoreMap.Nearby;
import io.yike.store.ranking.Wanted;
import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Lists what can be had at a place, now or later: from the stores that an order would be given to, in the
/// order in which it would ask them.
@Service
public class ListAssortment {

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final Clock clock;

    ListAssortment(StoreIndex index, Ranking ranking, StoreSettings settings, Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.clock = clock;
    }

    /// Lists one page.
    ///
    /// @param onlyStoreId null for all stores
    /// @param at the start of a time window; null for as soon as possible
    public Shelves.Page list(
            Coordinate place, Fulfilment fulfilment, @Nullable UUID onlyStoreId, @Nullable Instant at, Search search) {
        Instant now = clock.instant();
        Wanted.Window window = at == null ? null : new Wanted.Window(at, at.plus(StoresInReach.SLOT));
        Wanted anything =
                new Wanted(fulfilment, new TreeMap<>(), place, window, now, settings.longestPromise(), Map.of());
        List<Nearby> stores = ranking.able(anything, index.map()).stream()
                .filter(nearby -> onlyStoreId == null
                        || onlyStoreId.equals(nearby.outlet().store().id()))
                .toList();
        return new Shelves(stores, at == null ? now : at).find(search);
    }
}
