package io.yike.store.routing;

import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.BareCodes;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.PassedOverReason;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.RankingRequest.Terms;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.slots.BookedSlots;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Ranks the stores for an order's next offer, with what its earlier offers and attempts have shown. It may call a
/// routing engine, so it must not run in a transaction.
@Component
class RankStores {

    private final Routings routings;
    private final Candidates storedCandidates;
    private final StoreIndex index;
    private final Ranking ranking;
    private final BookedSlots slots;
    private final StoreSettings settings;
    private final Clock clock;
    private final OfferTimes times;

    RankStores(
            Routings routings,
            Candidates storedCandidates,
            StoreIndex index,
            Ranking ranking,
            BookedSlots slots,
            StoreSettings settings,
            Clock clock) {
        this.routings = routings;
        this.storedCandidates = storedCandidates;
        this.index = index;
        this.ranking = ranking;
        this.slots = slots;
        this.settings = settings;
        this.clock = clock;
        this.times = OfferTimes.of(settings);
    }

    static boolean isEligibleAt(List<Candidate> candidates, int position) {
        return position < candidates.size() && candidates.get(position).isEligible();
    }

    /// Ranks the stores, preferring those for which somebody can deliver. If the last shift has ended since the order
    /// was sold, it is offered anyway: a courier may start, or the buyer can change to a pickup.
    List<Candidate> rank(Routing routing, Map<UUID, Candidate> ineligible) {
        RoutedOrder order = routing.order();
        List<Candidate> ranked = rank(routing, order.terms(), ineligible);
        if (isEligibleAt(ranked, 0)
                || !settings.needsCourier()
                || order.fulfilment() != RankingRequest.Fulfilment.DELIVERY) {
            return ranked;
        }
        return rank(routing, order.terms().waitingForCourier(), ineligible);
    }

    private List<Candidate> rank(Routing routing, Terms terms, Map<UUID, Candidate> ineligible) {
        UUID orderId = routing.order().id();
        Map<UUID, PassedOverReason> reasons = new HashMap<>();
        Map<UUID, Candidate> droppedOut = new HashMap<>(ineligible);
        if (routing.attempts() > 0) {
            reasons.putAll(routings.alreadyOffered(orderId));
            if (routing.order().window() != null) {
                // The store did not refuse the order, and its pause or shortage may be over.
                reasons.values().removeIf(PassedOverReason.WITHDRAWN::equals);
            }
            for (Candidate candidate : storedCandidates.list(orderId)) {
                PassedOverReason reason = reasons.get(candidate.storeId());
                if (reason != null) {
                    droppedOut.put(candidate.storeId(), candidate.passedOver(reason));
                }
            }
        }
        ineligible.forEach((store, candidate) -> reasons.put(store, Objects.requireNonNull(candidate.passedOver())));
        List<Candidate> ranked = rank(routing.order(), terms, droppedOut.values(), reasons, clock.instant());
        if (isEligibleAt(ranked, 0) || !times.waitsForLastStore() || routing.attempts() == 0) {
            return ranked;
        }
        // A store that missed the short deadline is now the last one, so it gets the order again.
        for (UUID storeId : routings.missedShortDeadline(orderId)) {
            if (!ineligible.containsKey(storeId)) {
                Map<UUID, PassedOverReason> otherReasons = new HashMap<>(reasons);
                Map<UUID, Candidate> others = new HashMap<>(droppedOut);
                otherReasons.remove(storeId);
                others.remove(storeId);
                List<Candidate> again = rank(routing.order(), terms, others.values(), otherReasons, clock.instant());
                if (isEligibleAt(again, 0)) {
                    return again;
                }
            }
        }
        return ranked;
    }

    /// Whether another of the order's eligible candidates takes orders now. It needs no routing engine.
    boolean hasAlternativeTo(Store holder, RoutedOrder order, List<Candidate> candidates, Instant now) {
        RankingRequest request = request(order, order.terms(), Map.of(), now);
        return candidates.stream()
                .filter(other -> other.isEligible() && !other.storeId().equals(holder.id()))
                .flatMap(other -> index.map().find(other.storeId()).stream())
                .anyMatch(other -> ranking.isAvailable(request, other));
    }

    private RankingRequest request(RoutedOrder order, Terms terms, Map<UUID, PassedOverReason> reasons, Instant now) {
        return new RankingRequest(
                order.fulfilment(),
                order.needs(),
                Objects.requireNonNull(order.destination()),
                order.window(),
                now,
                settings.longestPromise(),
                reasons,
                order.quotedStoreId(),
                terms);
    }

    /// Ranks the stores, without those whose time slot is full. The order is already sold, so a full slot excludes
    /// neither its quoted store nor the only stores that can serve it.
    private List<Candidate> rankWithRoom(
            RoutedOrder order, Terms terms, Map<UUID, PassedOverReason> known, Instant now) {
        Map<UUID, PassedOverReason> reasons = new HashMap<>(known);
        BareCodes.storesWithOtherGoods(request(order, terms, Map.of(), now), ranking, index.map())
                .forEach(storeId -> reasons.putIfAbsent(storeId, PassedOverReason.ITEM_NOT_CARRIED));
        Set<UUID> full = slots.fullStores(order.window(), false, order.id());
        full.removeIf(storeId -> storeId.equals(order.quotedStoreId()));
        if (!full.isEmpty()) {
            Map<UUID, PassedOverReason> withFull = new HashMap<>(reasons);
            full.forEach(storeId -> withFull.putIfAbsent(storeId, PassedOverReason.LOAD_CAP));
            List<Candidate> ranked = index.rank(request(order, terms, withFull, now), Ranking.MOST_CANDIDATES);
            if (isEligibleAt(ranked, 0)) {
                return ranked;
            }
        }
        return index.rank(request(order, terms, reasons, now), Ranking.MOST_CANDIDATES);
    }

    /// Ranks the order's candidates. Stores that have dropped out keep their estimates, their reason and
    /// their entry in the list, however many other stores there are.
    private List<Candidate> rank(
            RoutedOrder order,
            Terms terms,
            Collection<Candidate> droppedOut,
            Map<UUID, PassedOverReason> reasons,
            Instant now) {
        UUID onlyStoreId = order.onlyStoreId();
        List<Candidate> ranked = onlyStoreId == null
                ? rankWithRoom(order, terms, reasons, now)
                : index.rankOnly(request(order, terms, reasons, now), onlyStoreId);
        List<Candidate> listedDropouts = droppedOut.stream()
                .sorted(Comparator.comparingInt(Candidate::distanceMetres))
                .limit(Ranking.MOST_CANDIDATES - 1)
                .toList();
        Set<UUID> dropoutIds = listedDropouts.stream().map(Candidate::storeId).collect(Collectors.toSet());
        List<Candidate> others = ranked.stream()
                .filter(candidate -> !dropoutIds.contains(candidate.storeId()))
                .limit(Ranking.MOST_CANDIDATES - listedDropouts.size())
                .toList();
        List<Candidate> passedOver = new ArrayList<>(listedDropouts);
        List<Candidate> candidates = new ArrayList<>();
        others.forEach(candidate -> (candidate.isEligible() ? candidates : passedOver).add(candidate));
        passedOver.sort(Comparator.comparingInt(Candidate::distanceMetres).thenComparing(Candidate::storeId));
        candidates.addAll(passedOver);
        return candidates;
    }
}
