package io.yike.store.serviceability;

import io.yike.store.StoreSettings;
import io.yike.store.demand.TellDemand;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.NobodyLeft;
import io.yike.store.ranking.Outlet;
import io.yike.store.ranking.PassedOver;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.Wanted;
import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.ranking.Wanted.Terms;
import io.yike.store.ranking.Wanted.Window;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/// Answers whether lines can reach a place, by the ranking that an order would meet now. Nothing is reserved, so the
/// answer may be outrun.
@Service
public class AskServiceability {

    private final StoreIndex index;
    private final Ranking ranking;
    private final StoreSettings settings;
    private final TellDemand tellDemand;
    private final Clock clock;

    AskServiceability(StoreIndex index, Ranking ranking, StoreSettings settings, TellDemand tellDemand, Clock clock) {
        this.index = index;
        this.ranking = ranking;
        this.settings = settings;
        this.tellDemand = tellDemand;
        this.clock = clock;
    }

    /// Yes with the first store, or no with the reason; either with the stores that were passed over for it.
    public sealed interface Answer {

        List<Candidate> candidates();

        record Serviceable(List<Candidate> candidates, Candidate first, Outlet outlet, Map<String, ShelfItem> shelf)
                implements Answer {}

        record NotServiceable(List<Candidate> candidates, NobodyLeft reason) implements Answer {}
    }

    /// Asks all stores for the first one.
    ///
    /// @param declined stores that are skipped
    /// @param isTest whether it is for a test order, which is no unmet demand
    public Answer ask(
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Set<UUID> declined,
            Terms terms,
            boolean isTest) {
        List<Candidate> candidates = index.rank(wanted(fulfilment, needs, destination, window, declined, terms), 1);
        return first(candidates, needs.keySet())
                .orElseGet(() -> isTest
                        ? new Answer.NotServiceable(candidates, NobodyLeft.of(candidates))
                        : refused(candidates, needs, destination));
    }

    /// Asks one store by all rules of routing. A refusal is not unmet demand, because another store may serve
    /// the basket.
    public Answer askOnly(
            UUID storeId,
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            boolean includeKept) {
        // A buyer who names a machine is assumed to pay in advance. Routing checks it.
        Terms terms = new Terms(includeKept, false);
        List<Candidate> candidates =
                index.rankOnly(wanted(fulfilment, needs, destination, window, Set.of(), terms), storeId);
        return first(candidates, needs.keySet())
                .orElseGet(() -> new Answer.NotServiceable(
                        candidates, candidates.isEmpty() ? NobodyLeft.STORE_UNKNOWN : NobodyLeft.of(candidates)));
    }

    private Optional<Answer> first(List<Candidate> candidates, Set<String> skus) {
        return candidates.stream()
                .filter(Candidate::isEligible)
                .findFirst()
                .flatMap(first ->
                        index.map().find(first.storeId()).map(outlet -> serviceable(candidates, first, outlet, skus)));
    }

    private Answer refused(List<Candidate> candidates, SortedMap<String, Need> needs, Coordinate destination) {
        NobodyLeft reason = NobodyLeft.of(candidates);
        SortedMap<String, Integer> pieces = new TreeMap<>();
        needs.forEach((sku, need) -> pieces.put(sku, need.pieces()));
        tellDemand.asked(reason, destination, pieces);
        return new Answer.NotServiceable(candidates, reason);
    }

    /// Asks one store, for goods that are in the buyer's hands there: its hours, load and stock are not looked at, but
    /// it must carry the items, hold their licences, and reach the destination of a delivery.
    ///
    /// @param destination null for a pickup
    public Answer askCounter(
            UUID storeId,
            Fulfilment fulfilment,
            Map<String, Need> needs,
            @Nullable Coordinate destination,
            @Nullable Window window,
            boolean includeKept) {
        if (index.map()
                .find(storeId)
                .filter(outlet -> reasonAgainstCounter(outlet, fulfilment, needs, includeKept) == null)
                .isEmpty()) {
            index.catchUp();
        }
        Outlet outlet = index.map().find(storeId).orElse(null);
        if (outlet == null) {
            return new Answer.NotServiceable(List.of(), NobodyLeft.STORE_UNKNOWN);
        }
        Coordinate point = outlet.store().profile().point();
        Coordinate place = destination == null ? point : destination;
        Terms terms = new Terms(includeKept, false);
        Candidate candidate =
                ranking.figures(wanted(fulfilment, new TreeMap<>(), place, window, Set.of(), terms), outlet);
        if (fulfilment == Fulfilment.DELIVERY
                && !outlet.store().profile().reach().covers(point, place)) {
            return new Answer.NotServiceable(List.of(candidate), NobodyLeft.OUT_OF_REACH);
        }
        NobodyLeft reason = reasonAgainstCounter(outlet, fulfilment, needs, includeKept);
        return reason == null
                ? serviceable(List.of(candidate), candidate, outlet, needs.keySet())
                : new Answer.NotServiceable(List.of(candidate), reason);
    }

    private @Nullable NobodyLeft reasonAgainstCounter(
            Outlet outlet, Fulfilment fulfilment, Map<String, Need> needs, boolean includeKept) {
        if (outlet.store().profile().unattended()) {
            return NobodyLeft.CAPABILITY_MISSING;
        }
        boolean delivered = fulfilment == Fulfilment.DELIVERY;
        NobodyLeft reason = null;
        for (Map.Entry<String, Need> need : needs.entrySet()) {
            ShelfItem item = outlet.find(need.getKey());
            if (item == null || !need.getValue().fits(item) || (item.kept() && !includeKept)) {
                reason = NobodyLeft.ITEM_NOT_CARRIED;
            } else if (!item.restriction().allowsAtCounter(outlet.store(), delivered, clock.instant())) {
                return NobodyLeft.LICENCE_MISSING;
            }
        }
        return reason;
    }

    private static Answer serviceable(List<Candidate> candidates, Candidate first, Outlet outlet, Set<String> skus) {
        Map<String, ShelfItem> shelf = new TreeMap<>();
        for (String sku : skus) {
            ShelfItem item = outlet.find(sku);
            if (item != null) {
                shelf.put(sku, item);
            }
        }
        return new Answer.Serviceable(candidates, first, outlet, shelf);
    }

    private Wanted wanted(
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Set<UUID> declined,
            Terms terms) {
        Map<UUID, PassedOver> asked = declined.stream().collect(Collectors.toMap(id -> id, _ -> PassedOver.DECLINED));
        return new Wanted(
                fulfilment, needs, destination, window, clock.instant(), settings.longestPromise(), asked, null, terms);
    }
}
