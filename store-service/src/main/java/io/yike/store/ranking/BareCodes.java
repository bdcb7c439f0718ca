package io.yike.store.ranking;

import io.yike.store.ranking.StoreMap.Nearby;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/// Decides which goods a line means that has only a code, until a store has priced it. It means what the assortment
/// lists: the item of the first store that has it in stock.
///
/// If a nearer store has other goods under the code, but is closed, busy or sold out, the buyer may have seen those.
/// The code is then ambiguous, and no store supplies it.
public final class BareCodes {

    private BareCodes() {}

    /// Returns the stores that use such a code for goods that the buyer may not mean.
    public static Set<UUID> storesWithOtherGoods(RankingRequest request, Ranking ranking, StoreMap map) {
        List<String> codes = request.needs().entrySet().stream()
                .filter(need -> need.getValue().seen() == null)
                .map(Map.Entry::getKey)
                .toList();
        if (codes.isEmpty()) {
            return Set.of();
        }
        var emptyBasket = new RankingRequest(
                request.fulfilment(),
                new TreeMap<>(),
                request.destination(),
                request.window(),
                request.now(),
                request.longestPromise(),
                Map.of(),
                null,
                request.terms());
        List<IndexedStore> available = ranking.availableStores(emptyBasket, map).stream()
                .map(Nearby::indexedStore)
                .toList();
        List<IndexedStore> inReach = map.reaching(
                request.destination(), request.fulfilment(), request.terms().scope());
        Set<UUID> others = new HashSet<>();
        for (String code : codes) {
            List<IndexedStore> stocked =
                    available.stream().filter(store -> hasInStock(store, code)).toList();
            if (stocked.isEmpty()) {
                continue;
            }
            IndexedStore first = stocked.getFirst();
            Goods listed = first.goodsOf(code);
            if (listed == null) {
                continue;
            }
            Goods meant = listed.orderedAs(code);
            double metres = metres(request, first);
            boolean isAmbiguous = !listed.barcodes().contains(Codes.key(code))
                    && inReach.stream()
                            .anyMatch(store -> store.store().isActive()
                                    && !store.store().profile().unattended()
                                    && metres(request, store) < metres
                                    && hasOtherGoods(store, code, meant)
                                    && !stocked.contains(store));
            for (IndexedStore store : available) {
                if (store.find(code) != null && (isAmbiguous || !meant.areSoldUnder(code, store))) {
                    others.add(store.store().id());
                }
            }
        }
        return Set.copyOf(others);
    }

    private static boolean hasInStock(IndexedStore store, String code) {
        ShelfItem item = store.find(code);
        return item != null
                && !item.kept()
                && item.spare(store.store().profile().safetyStock()) > 0;
    }

    private static boolean hasOtherGoods(IndexedStore store, String code, Goods meant) {
        ShelfItem item = store.find(code);
        return item != null && !item.kept() && !meant.areSoldUnder(code, store);
    }

    private static double metres(RankingRequest request, IndexedStore store) {
        return request.destination().metresTo(store.store().profile().point());
    }
}
