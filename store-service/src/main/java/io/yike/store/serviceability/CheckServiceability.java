package io.yike.store.serviceability;

import io.yike.store.StoreSettings;
import io.yike.store.demand.PublishUnmetDemand;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.BareCodes;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Terms;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.StoreScope;
import io.yike.store.ranking.UnmetReason;
import io.yike.store.slots.BookedSlots;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Checks whether a basket can be supplied to a place, with the ranking that an order would get now. It reserves
/// nothing, so the result may be outdated when the order is placed.
@Service
public class CheckServiceability {

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final PublishUnmetDemand publishUnmetDemand;
    private final BookedSlots slots;
    private final Clock clock;

    CheckServiceability(
            StoreIndex index,
            Ranking ranking,
            StoreSettings settings,
            PublishUnmetDemand publishUnmetDemand,
            BookedSlots slots,
            Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.publishUnmetDemand = publishUnmetDemand;
        this.slots = slots;
        this.clock = clock;
    }

    /// The best store, or the reason why no store can serve the basket. Both list the candidates.
    public sealed interface Serviceability {

        List<Candidate> candidates();

        record Serviceable(
                List<Candidate> candidates, Candidate first, IndexedStore indexedStore, Map<String, ShelfItem> shelf)
                implements Serviceability {}

        record NotServiceable(List<Candidate> candidates, UnmetReason reason) implements Serviceability {}
    }

    /// Finds the best store. A refusal by a chain's stores is not unmet demand, because others may serve the basket.
    ///
    /// @param declined stores that are skipped
    /// @param isTest whether the check is for a test order, which does not count as unmet demand
    public Serviceability check(
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Set<UUID> declined,
            Terms terms,
            boolean isTest) {
        Map<UUID, PassedOverReason> skipped = fullStores(window, false);
        declined.forEach(storeId -> skipped.put(storeId, PassedOverReason.DECLINED));
        var request = rankingRequest(fulfilment, needs, destination, window, Map.of(), terms);
        BareCodes.storesWithOtherGoods(request, ranking, index.map())
                .forEach(storeId -> skipped.putIfAbsent(storeId, PassedOverReason.ITEM_NOT_CARRIED));
        List<Candidate> candidates =
                index.rank(rankingRequest(fulfilment, needs, destination, window, skipped, terms), 1);
        return first(candidates, needs)
                .orElseGet(() -> isTest || terms.scope() instanceof StoreScope.OfChain
                        ? new Serviceability.NotServiceable(candidates, UnmetReason.of(candidates))
                        : refused(candidates, needs, destination));
    }

    /// Checks one store by all rules of routing. A refusal is not unmet demand, because another store may serve the
    /// basket.
    public Serviceability checkStore(
            UUID storeId,
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Terms terms,
            boolean isForRound) {
        Map<UUID, PassedOverReason> skipped = isForRound ? Map.of() : fullStores(window, true);
        List<Candidate> candidates =
                index.rankOnly(rankingRequest(fulfilment, needs, destination, window, skipped, terms), storeId);
        return first(candidates, needs)
                .orElseGet(() -> new Serviceability.NotServiceable(
                        candidates, candidates.isEmpty() ? UnmetReason.STORE_UNKNOWN : UnmetReason.of(candidates)));
    }

    /// Returns the SKUs that none of the stores sells in the requested unit.
    ///
    /// @param storeId the only store to check; null for all stores that reach the destination
    public List<String> notCarried(
            @Nullable UUID storeId,
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            @Nullable Coordinate destination,
            Terms terms) {
        List<IndexedStore> stores = storeId != null
                ? index.map().find(storeId).stream().toList()
                : index.map().reaching(Objects.requireNonNull(destination), fulfilment, terms.scope());
        return needs.entrySet().stream()
                .filter(need -> stores.stream()
                        .noneMatch(store -> sells(store, need.getKey(), need.getValue(), terms.includeKept())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean sells(IndexedStore indexedStore, String code, Need need, boolean includeKept) {
        ShelfItem item = indexedStore.find(code, need.goods());
        return item != null && need.fits(item) && (includeKept || !item.kept());
    }

    private Map<UUID, PassedOverReason> fullStores(@Nullable Window window, boolean namesStore) {
        Map<UUID, PassedOverReason> reasons = new HashMap<>();
        slots.fullStores(window, namesStore, null).forEach(storeId -> reasons.put(storeId, PassedOverReason.LOAD_CAP));
        return reasons;
    }

    private Optional<Serviceability> first(List<Candidate> candidates, Map<String, Need> needs) {
        return candidates.stream()
                .filter(Candidate::isEligible)
                .findFirst()
                .flatMap(first -> index.map()
                        .find(first.storeId())
                        .map(indexedStore -> serviceable(candidates, first, indexedStore, needs)));
    }

    private Serviceability refused(List<Candidate> candidates, SortedMap<String, Need> needs, Coordinate destination) {
        UnmetReason reason = UnmetReason.of(candidates);
        SortedMap<String, Integer> pieces = new TreeMap<>();
        needs.forEach((sku, need) -> pieces.put(sku, need.pieces()));
        publishUnmetDemand.quoteRefused(reason, destination, pieces);
        return new Serviceability.NotServiceable(candidates, reason);
    }

    /// Checks one store for a counter order. The buyer already has the goods, so hours, load and stock are ignored. The
    /// store must carry the items, hold their licences, and reach the destination of a delivery, which the store
    /// or a courier must be able to make.
    ///
    /// @param destination null for a pickup
    public Serviceability checkCounterOrder(
            UUID storeId,
            Fulfilment fulfilment,
            Map<String, Need> needs,
            @Nullable Coordinate destination,
            @Nullable Window window,
            Terms terms) {
        boolean includeKept = terms.includeKept();
        if (index.map()
                .find(storeId)
                .filter(indexedStore -> reasonAgainstCounter(indexedStore, fulfilment, needs, includeKept) == null)
                .isEmpty()) {
            index.catchUp();
        }
        IndexedStore indexedStore = index.map().find(storeId).orElse(null);
        if (indexedStore == null) {
            return new Serviceability.NotServiceable(List.of(), UnmetReason.STORE_UNKNOWN);
        }
        Coordinate point = indexedStore.store().profile().point();
        Coordinate place = destination == null ? point : destination;
        RankingRequest request = rankingRequest(fulfilment, new TreeMap<>(), place, window, Map.of(), terms);
        Candidate candidate = ranking.estimateCandidate(request, indexedStore);
        if (fulfilment == Fulfilment.DELIVERY
                && !indexedStore.store().profile().reach().covers(point, place)) {
            return new Serviceability.NotServiceable(List.of(candidate), UnmetReason.OUT_OF_REACH);
        }
        UnmetReason reason = reasonAgainstCounter(indexedStore, fulfilment, needs, includeKept);
        PassedOverReason noDelivery = ranking.reasonNotToDeliver(request, indexedStore.store());
        if (reason == null && noDelivery != null) {
            reason = noDelivery.unmetReason();
        }
        return reason == null
                ? serviceable(List.of(candidate), candidate, indexedStore, needs)
                : new Serviceability.NotServiceable(List.of(candidate), reason);
    }

    private @Nullable UnmetReason reasonAgainstCounter(
            IndexedStore indexedStore, Fulfilment fulfilment, Map<String, Need> needs, boolean includeKept) {
        if (!indexedStore.store().isActive()) {
            return UnmetReason.STORE_CLOSED;
        }
        if (indexedStore.store().profile().unattended()) {
            return UnmetReason.CAPABILITY_MISSING;
        }
        boolean delivered = fulfilment == Fulfilment.DELIVERY;
        UnmetReason reason = null;
        for (Map.Entry<String, Need> need : needs.entrySet()) {
            ShelfItem item = indexedStore.find(need.getKey());
            if (item == null || !need.getValue().fits(item) || (item.kept() && !includeKept)) {
                reason = UnmetReason.ITEM_NOT_CARRIED;
            } else if (!item.restriction().allowsAtCounter(indexedStore.store(), delivered, clock.instant())) {
                return UnmetReason.LICENCE_MISSING;
            }
        }
        return reason;
    }

    private static Serviceability serviceable(
            List<Candidate> candidates, Candidate first, IndexedStore indexedStore, Map<String, Need> needs) {
        Map<String, ShelfItem> shelf = new TreeMap<>();
        needs.forEach((sku, need) -> {
            ShelfItem item = indexedStore.find(sku, need.goods());
            if (item != null) {
                shelf.put(sku, item);
            }
        });
        return new Serviceability.Serviceable(candidates, first, indexedStore, shelf);
    }

    private RankingRequest rankingRequest(
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Map<UUID, PassedOverReason> skipped,
            Terms terms) {
        return new RankingRequest(
                fulfilment,
                needs,
                destination,
                window,
                clock.instant(),
                settings.longestPromise(),
                skipped,
                null,
                terms);
    }
}
