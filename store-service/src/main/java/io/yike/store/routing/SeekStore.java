package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.NobodyLeft;
import io.yike.store.ranking.PassedOver;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.Wanted;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import io.yike.store.restricting.RestrictedCategories;
import io.yike.store.restricting.RestrictionRules;
import io.yike.store.routing.RoutingFacts.Fact;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.Picks;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState.Accepted;
import io.yike.store.routing.domain.RoutingState.Offering;
import io.yike.store.routing.domain.RoutingState.Scheduled;
import io.yike.store.routing.domain.RoutingState.Seeking;
import io.yike.store.stocking.Items;
import io.yike.store.stocking.ReserveStock;
import io.yike.store.stocking.ReserveStock.Reservation;
import io.yike.store.stocking.domain.Item;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/// Finds the next store for an order: ranks the stores, reserves at the first that actually has the goods,
/// and offers it the order. For a future time window, the stock is held and the offer is made later. If no
/// store is left, the routing fails.
///
/// Ranking may call a routing engine, so it runs before the transaction, and its inputs are checked again
/// under the lock. Locks are always taken in the same order: routing, store, items by SKU. Each store is
/// tried in a separate transaction, so that the locks of an ineligible store are released before the next
/// store is tried.
@Service
public class SeekStore {

    private final Routings routings;
    private final RoundRoutings rounds;
    private final OrderNumbers numbers;
    private final Candidates kept;
    private final Stores stores;
    private final Items items;
    private final RestrictedCategories restricted;
    private final ReserveStock stock;
    private final EndRouting endRouting;
    private final StoreIndex index;
    private final Deadlines deadlines;
    private final Ids ids;
    private final StoreSettings settings;
    private final OfferTimes times;
    private final Clock clock;
    private final StoreSearch search;
    private final TransactionTemplate transaction;

    SeekStore(
            Routings routings,
            RoundRoutings rounds,
            OrderNumbers numbers,
            Candidates kept,
            Stores stores,
            Items items,
            RestrictedCategories restricted,
            ReserveStock stock,
            EndRouting endRouting,
            StoreIndex index,
            Deadlines deadlines,
            Ids ids,
            StoreSettings settings,
            Clock clock,
            StoreSearch search,
            PlatformTransactionManager transactions) {
        this.routings = routings;
        this.rounds = rounds;
        this.numbers = numbers;
        this.kept = kept;
        this.stores = stores;
        this.items = items;
        this.restricted = restricted;
        this.stock = stock;
        this.endRouting = endRouting;
        this.index = index;
        this.deadlines = deadlines;
        this.ids = ids;
        this.settings = settings;
        this.times = new OfferTimes(settings.windowLead(), settings.answerWithin());
        this.clock = clock;
        this.search = search;
        this.transaction = new TransactionTemplate(transactions);
    }

    /// The stores that the index considered eligible but the database rejected.
    ///
    /// @param unable the rejected stores, with the reason
    /// @param sellingOut stores that had fewer units than the index showed, but may still have the most
    private record Tried(Map<UUID, Candidate> unable, Set<UUID> sellingOut) {

        Candidate add(Candidate candidate, PassedOver reason) {
            Candidate passedOver = candidate.passedOver(reason);
            if (reason != PassedOver.ITEM_SOLD_OUT || !sellingOut.add(candidate.storeId())) {
                unable.put(candidate.storeId(), passedOver);
            }
            return passedOver;
        }
    }

    /// The outcome of trying one store.
    private sealed interface Step {

        record Done() implements Step {}

        /// The order has changed since it was ranked.
        record Overtaken() implements Step {}

        /// The store is eligible according to the index, but not according to the database.
        record Unable(PassedOver reason) implements Step {}
    }

    /// Does nothing unless the order is seeking a store, so it is safe to call twice. Must not be called in
    /// a transaction.
    ///
    /// @param sought the routing as it was when the search began
    public void seek(Routing sought) {
        Tried tried = new Tried(new HashMap<>(), new HashSet<>());
        Optional<Routing> seeking = Optional.of(sought);
        while (seeking.isPresent() && !isSettled(seeking.get(), rank(seeking.get(), tried.unable()), tried)) {
            seeking = routings.find(sought.order().id()).filter(routing -> routing.state() instanceof Seeking);
        }
    }

    /// Returns false if the stores must be ranked again.
    private boolean isSettled(Routing sought, List<Candidate> ranked, Tried tried) {
        List<Candidate> candidates = new ArrayList<>(ranked);
        int position = 0;
        do {
            switch (settle(sought, candidates, position)) {
                case Step.Done _ -> {
                    return true;
                }
                case Step.Overtaken _ -> {
                    return false;
                }
                case Step.Unable(PassedOver reason) ->
                    candidates.set(position, tried.add(candidates.get(position), reason));
            }
            position++;
        } while (isAble(candidates, position));
        index.catchUp();
        return false;
    }

    private static boolean isAble(List<Candidate> candidates, int position) {
        return position < candidates.size() && candidates.get(position).isEligible();
    }

    /// Restarts a search that did not finish in time, because its process may have crashed.
    @Transactional
    public void resume(UUID orderId) {
        Routing routing = routings.lock(orderId).orElse(null);
        if (routing != null && routing.state() instanceof Seeking seeking) {
            Instant now = clock.instant();
            if (now.isBefore(seeking.routeUntil())) {
                search.again(routing, now);
            } else {
                endRouting.giveUp(routing, kept.list(orderId), now);
            }
        }
    }

    private List<Candidate> rank(Routing routing, Map<UUID, Candidate> unable) {
        UUID orderId = routing.order().id();
        Map<UUID, PassedOver> reasons = new HashMap<>();
        Map<UUID, Candidate> out = new HashMap<>(unable);
        if (routing.attempts() > 0) {
            reasons.putAll(routings.asked(orderId));
            for (Candidate candidate : kept.list(orderId)) {
                PassedOver reason = reasons.get(candidate.storeId());
                if (reason != null) {
                    out.put(candidate.storeId(), candidate.passedOver(reason));
                }
            }
        }
        unable.forEach((store, candidate) -> reasons.put(store, Objects.requireNonNull(candidate.passedOver())));
        return rank(routing.order(), out.values(), reasons, clock.instant());
    }

    /// Assigns the order to the candidate at the position, or ends the search if that candidate is not
    /// eligible either.
    private Step settle(Routing sought, List<Candidate> candidates, int position) {
        UUID orderId = sought.order().id();
        Step step = transaction.execute(attempt -> {
            Routing routing = routings.lock(orderId).orElse(null);
            if (routing == null || !(routing.state() instanceof Seeking seeking)) {
                return new Step.Done();
            }
            Instant now = clock.instant();
            if (!now.isBefore(seeking.routeUntil())) {
                endRouting.giveUp(routing, candidates, now);
                return new Step.Done();
            }
            if (routing.attempts() != sought.attempts()) {
                return new Step.Overtaken();
            }
            if (!isAble(candidates, position)) {
                boolean unknown = candidates.isEmpty() && routing.order().onlyStoreId() != null;
                endRouting.fail(
                        routing, unknown ? NobodyLeft.STORE_UNKNOWN : NobodyLeft.of(candidates), candidates, now);
                return new Step.Done();
            }
            PassedOver reason = take(routing, seeking, candidates, position, now);
            if (reason == null) {
                return new Step.Done();
            }
            attempt.setRollbackOnly();
            return new Step.Unable(reason);
        });
        return Objects.requireNonNull(step);
    }

    /// Offers an order that was held for its time window, at the prices of the time when it was reserved.
    ///
    /// @return false if the store dropped out
    boolean offerHeld(Routing routing, Scheduled held, Instant now) {
        UUID orderId = routing.order().id();
        Store store = stores.lock(held.storeId()).orElseThrow();
        List<Candidate> candidates = kept.list(orderId);
        PassedOver against = reasonAgainst(routing.order(), store, now);
        // No other store can take an order that names this one, so it goes before the load cap.
        if (against != null
                && (against != PassedOver.LOAD_CAP || routing.order().onlyStoreId() == null)) {
            return false;
        }
        for (int i = 0; i < candidates.size(); i++) {
            if (candidates.get(i).storeId().equals(store.id())) {
                RoutedOrder order = routing.order();
                Picks picks = new Picks(order, candidates.get(i).missing(), UnaryOperator.identity());
                List<OfferedLine> lines = routings.heldLines(orderId)
                        .orElseGet(() -> picks.withinLimits(
                                items.read(store.id(), picks.stock().keySet())));
                Map<String, Integer> pieces = new HashMap<>();
                lines.forEach(line -> pieces.merge(line.sku(), line.reserved(), Integer::sum));
                Map<String, Item> shelf = items.lock(store.id(), pieces.keySet());
                var licences = new LicenceCheck(restricted.rules(), order, store, now);
                if (!licences.allowsAll(shelf, pieces)) {
                    return false;
                }
                offer(
                        routing,
                        held.routeUntil(),
                        store,
                        lines,
                        licences.anyAgeRestricted(shelf, pieces),
                        offeredTo(candidates, i),
                        i,
                        now);
                return true;
            }
        }
        throw new IllegalStateException("The store that holds order " + orderId + " is not among its candidates");
    }

    /// Ranks the order's candidates. Stores that have dropped out keep their estimates, their reason and
    /// their entry in the list, however many other stores there are.
    private List<Candidate> rank(
            RoutedOrder order, Collection<Candidate> out, Map<UUID, PassedOver> reasons, Instant now) {
        Wanted wanted = new Wanted(
                order.fulfilment(),
                order.needs(),
                Objects.requireNonNull(order.destination()),
                order.window(),
                now,
                settings.longestPromise(),
                reasons,
                order.quotedStoreId(),
                order.terms());
        UUID only = order.onlyStoreId();
        List<Candidate> ranked =
                only == null ? index.rank(wanted, Ranking.MOST_CANDIDATES) : index.rankOnly(wanted, only);
        List<Candidate> gone = out.stream()
                .sorted(Comparator.comparingInt(Candidate::distanceMetres))
                .limit(Ranking.MOST_CANDIDATES - 1)
                .toList();
        Set<UUID> stay = gone.stream().map(Candidate::storeId).collect(Collectors.toSet());
        List<Candidate> others = ranked.stream()
                .filter(candidate -> !stay.contains(candidate.storeId()))
                .limit(Ranking.MOST_CANDIDATES - gone.size())
                .toList();
        List<Candidate> passedOver = new ArrayList<>(gone);
        List<Candidate> candidates = new ArrayList<>();
        others.forEach(candidate -> (candidate.isEligible() ? candidates : passedOver).add(candidate));
        passedOver.sort(Comparator.comparingInt(Candidate::distanceMetres).thenComparing(Candidate::storeId));
        candidates.addAll(passedOver);
        return candidates;
    }

    /// Returns why the store cannot take the order after all, or null if it took the order.
    private @Nullable PassedOver take(
            Routing routing, Seeking seeking, List<Candidate> candidates, int position, Instant now) {
        RoutedOrder order = routing.order();
        Candidate candidate = candidates.get(position);
        Instant offerAt = index.map()
                .find(candidate.storeId())
                .map(outlet -> times.offerAt(order, candidate, outlet.store()))
                .orElse(null);
        // Done before locking the store, because concurrent orders for the same store wait for that lock.
        search.over(routing);
        RestrictionRules rules = restricted.rules();
        Optional<Store> locked = stores.lock(candidate.storeId());
        if (locked.isEmpty()) {
            return PassedOver.STORE_CLOSED;
        }
        Store store = locked.get();
        UUID roundId = order.roundId();
        if (roundId != null) {
            // The order waits for its round instead of a time: ConfirmRound brings the deadline forward.
            offerAt = rounds.isConfirmed(roundId) ? null : seeking.routeUntil();
        }
        boolean later = offerAt != null && offerAt.isAfter(now);
        PassedOver reason = later ? null : reasonAgainst(order, store, now);
        if (reason != null) {
            return reason;
        }
        Picks picks = new Picks(
                order,
                candidate.missing(),
                code -> index.map()
                        .find(store.id())
                        .map(outlet -> outlet.skuOf(code))
                        .orElse(code));
        SortedMap<String, Integer> pieces = picks.stock();
        Reservation reservation = stock.reserve(
                order.id(), store.id(), pieces, picks.weighed(), store.profile().safetyStock(), now);
        if (!(reservation instanceof Reservation.Reserved(Map<String, Item> shelf))) {
            return reservation instanceof Reservation.SoldOut ? PassedOver.ITEM_SOLD_OUT : PassedOver.ITEM_NOT_CARRIED;
        }
        if (!picks.match(shelf) || !order.mayBuy(shelf, pieces)) {
            return PassedOver.ITEM_NOT_CARRIED;
        }
        var licences = new LicenceCheck(rules, order, store, now);
        if (!licences.allowsAll(shelf, pieces)) {
            return PassedOver.LICENCE_MISSING;
        }
        boolean honoursQuote = store.id().equals(order.quotedStoreId()) && !picks.includesUnpriced(shelf);
        List<OfferedLine> lines = honoursQuote ? picks.withinLimits(shelf) : picks.atCurrentPrices(shelf);
        if (lines == null) {
            return PassedOver.PRICE_HIGHER;
        }
        if (later) {
            hold(routing, seeking.routeUntil(), store, Objects.requireNonNull(offerAt), candidates, now);
            routings.saveHeldLines(order.id(), lines);
        } else {
            offer(
                    routing,
                    seeking.routeUntil(),
                    store,
                    lines,
                    licences.anyAgeRestricted(shelf, pieces),
                    offeredTo(candidates, position),
                    position,
                    now);
        }
        return null;
    }

    /// A store agreed to the orders of a round when it opened the round.
    private @Nullable PassedOver reasonAgainst(RoutedOrder order, Store store, Instant now) {
        if (order.roundId() != null) {
            return null;
        }
        return switch (store.stateAt(now)) {
            case BUSY -> PassedOver.STORE_BUSY;
            case PAUSED -> PassedOver.STORE_PAUSED;
            case CLOSED -> PassedOver.STORE_CLOSED;
            case OPEN -> routings.load(store.id()) >= store.profile().loadCap() ? PassedOver.LOAD_CAP : null;
        };
    }

    private void hold(
            Routing routing,
            Instant routeUntil,
            Store store,
            Instant offerAt,
            List<Candidate> candidates,
            Instant now) {
        routings.save(routing.to(new Scheduled(routeUntil, store.id(), offerAt)), candidates, List.of(), now);
        deadlines.set(
                RoutingDeadlines.WINDOW,
                routing.order().id().toString(),
                offerAt.isBefore(routeUntil) ? offerAt : routeUntil);
    }

    private static List<Candidate> offeredTo(List<Candidate> candidates, int position) {
        List<Candidate> told = new ArrayList<>(candidates);
        told.set(position, candidates.get(position).offered());
        return List.copyOf(told);
    }

    /// Offers the order to a store.
    ///
    /// @param candidates the candidates to store; the one at `position` receives the offer
    private void offer(
            Routing routing,
            Instant routeUntil,
            Store store,
            List<OfferedLine> lines,
            boolean ageRestricted,
            List<Candidate> candidates,
            int position,
            Instant now) {
        RoutedOrder order = routing.order();
        Candidate candidate = candidates.get(position);
        Instant latest = times.answerBy(order, candidate, now);
        Instant expiresAt = latest.isBefore(routeUntil) ? latest : routeUntil;
        Instant promise = now.plusSeconds(Objects.requireNonNull(candidate.promiseSeconds()));
        boolean early =
                order.window() != null && promise.isBefore(order.window().start());
        boolean pickup = order.fulfilment() == Wanted.Fulfilment.PICKUP;
        Offer offer = new Offer(
                ids.next(),
                order.id(),
                store.id(),
                routing.attempts() + 1,
                Offer.State.OPEN,
                false,
                lines,
                null,
                null,
                Objects.requireNonNull(candidate.courierSeconds()),
                pickup ? 0 : Objects.requireNonNull(candidate.travelSeconds()),
                now,
                expiresAt,
                null,
                null,
                early ? Objects.requireNonNull(order.window()).start() : promise,
                ageRestricted,
                null);
        Fact made = RoutingFacts.offerMade(offer, store.profile().name(), candidates, order.roundId());
        if (store.profile().autoAccept() || order.roundId() != null) {
            // A round's bags are numbered with the other orders of the day on which they are handed out.
            Instant numberedAt = order.roundId() == null ? now : offer.promiseAt();
            Offer accepted = offer.accepted(
                    offer.asOffered(),
                    OfferTimes.preparation(order, offer, store),
                    true,
                    order.window(),
                    numbers.next(store, numberedAt),
                    now);
            Routing taken = routing.offering(new Accepted(store.id(), offer.id()));
            routings.offer(
                    taken, accepted, candidates, List.of(made, RoutingFacts.offerAccepted(accepted, store, null)), now);
            return;
        }
        routings.offer(
                routing.offering(new Offering(routeUntil, store.id(), offer.id())),
                offer,
                candidates,
                List.of(made),
                now);
        deadlines.set(RoutingDeadlines.OFFER, offer.id().toString(), expiresAt);
    }
}
