package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Need;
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
import io.yike.store.stocking.domain.Load;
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
    private final Clock clock;
    private final StoreSearch search;
    private final TransactionTemplate transaction;

    SeekStore(
            Routings routings,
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
                endRouting.fail(routing, NobodyLeft.of(candidates), candidates, now);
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

    /// Offers an order that was held for its time window. If the store can no longer serve it, searches for
    /// the next store.
    ///
    /// @return false if the store dropped out
    boolean offerHeld(Routing routing, Scheduled held, Instant now) {
        UUID orderId = routing.order().id();
        Store store = stores.lock(held.storeId()).orElseThrow();
        List<Candidate> candidates = kept.list(orderId);
        if (reasonAgainst(store, now) != null) {
            return false;
        }
        Map<String, Item> shelf =
                items.lock(store.id(), routing.order().pieces().keySet());
        for (int i = 0; i < candidates.size(); i++) {
            if (candidates.get(i).storeId().equals(store.id())) {
                Map<String, Integer> pieces =
                        routing.order().piecesWithout(candidates.get(i).missing());
                if (!new LicenceCheck(restricted.rules(), routing.order(), store, now).allowsAll(shelf, pieces)
                        || isDearer(routing.order(), candidates.get(i), shelf)) {
                    return false;
                }
                offer(routing, held.routeUntil(), store, shelf, offeredTo(candidates, i), i, now);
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
                reasons);
        List<Candidate> ranked = index.rank(wanted, Ranking.MOST_CANDIDATES);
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
        Instant offerAt = offerAt(order, candidate);
        boolean later = offerAt != null && offerAt.isAfter(now);
        // Done before locking the store, because concurrent orders for the same store wait for that lock.
        search.over(routing);
        RestrictionRules rules = restricted.rules();
        Optional<Store> locked = stores.lock(candidate.storeId());
        if (locked.isEmpty()) {
            return PassedOver.STORE_CLOSED;
        }
        Store store = locked.get();
        PassedOver reason = later ? null : reasonAgainst(store, now);
        if (reason != null) {
            return reason;
        }
        SortedMap<String, Integer> pieces = order.piecesWithout(candidate.missing());
        Reservation reservation =
                stock.reserve(order.id(), store.id(), pieces, store.profile().safetyStock(), now);
        return switch (reservation) {
            case Reservation.NotCarried _ -> PassedOver.ITEM_NOT_CARRIED;
            case Reservation.SoldOut _ -> PassedOver.ITEM_SOLD_OUT;
            case Reservation.Reserved reserved
            when !new LicenceCheck(rules, order, store, now).allowsAll(reserved.items(), pieces) ->
                PassedOver.LICENCE_MISSING;
            case Reservation.Reserved reserved
            when isDearer(order, candidate, reserved.items()) -> PassedOver.PRICE_HIGHER;
            case Reservation.Reserved reserved -> {
                if (later) {
                    hold(routing, seeking.routeUntil(), store, Objects.requireNonNull(offerAt), candidates, now);
                } else {
                    offer(
                            routing,
                            seeking.routeUntil(),
                            store,
                            reserved.items(),
                            offeredTo(candidates, position),
                            position,
                            now);
                }
                yield null;
            }
        };
    }

    /// Returns whether the store has raised its prices, since it was ranked, above what the buyer saw.
    private static boolean isDearer(RoutedOrder order, Candidate candidate, Map<String, Item> shelf) {
        SortedMap<String, Need> needs = order.needs();
        long dearer = 0;
        for (Map.Entry<String, Integer> line :
                order.piecesWithout(candidate.missing()).entrySet()) {
            Item item = shelf.get(line.getKey());
            if (item != null) {
                dearer += Objects.requireNonNull(needs.get(line.getKey())).dearerBy(item.price(), line.getValue());
            }
        }
        return dearer > 0;
    }

    private @Nullable PassedOver reasonAgainst(Store store, Instant now) {
        return switch (store.availability().stateAt(now)) {
            case BUSY -> PassedOver.STORE_BUSY;
            case PAUSED -> PassedOver.STORE_PAUSED;
            case CLOSED -> PassedOver.STORE_CLOSED;
            case OPEN -> routings.load(store.id()) >= store.profile().loadCap() ? PassedOver.LOAD_CAP : null;
        };
    }

    /// Window start − preparation − travel − lead; null for as soon as possible.
    private @Nullable Instant offerAt(RoutedOrder order, Candidate candidate) {
        if (order.window() == null) {
            return null;
        }
        int travel =
                order.fulfilment() == Wanted.Fulfilment.PICKUP ? 0 : Objects.requireNonNull(candidate.travelSeconds());
        return order.window()
                .start()
                .minusSeconds((long) candidate.preparationSeconds() + travel)
                .minus(settings.windowLead());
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
            Map<String, Item> shelf,
            List<Candidate> candidates,
            int position,
            Instant now) {
        RoutedOrder order = routing.order();
        Candidate candidate = candidates.get(position);
        Instant latest = now.plus(settings.answerWithin());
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
                linesFor(order, shelf, candidate.missing()),
                null,
                null,
                Objects.requireNonNull(candidate.courierSeconds()),
                pickup ? 0 : Objects.requireNonNull(candidate.travelSeconds()),
                now,
                expiresAt,
                null,
                null,
                early ? Objects.requireNonNull(order.window()).start() : promise);
        Fact made = RoutingFacts.offerMade(offer, store.profile().name(), candidates);
        if (store.profile().autoAccept()) {
            Offer accepted =
                    offer.accepted(offer.asOffered(), store.profile().preparation(), true, order.window(), now);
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

    /// Builds the lines of the offer.
    ///
    /// @param missing the missing units by SKU; they are deducted from lines that may be changed
    static List<OfferedLine> linesFor(RoutedOrder order, Map<String, Item> shelf, Map<String, Integer> missing) {
        Map<String, Integer> left = new HashMap<>(missing);
        List<OfferedLine> lines = new ArrayList<>();
        for (RoutedOrder.Line line : order.lines()) {
            int less = line.changeable() ? Math.min(left.getOrDefault(line.sku(), 0), line.quantity()) : 0;
            left.merge(line.sku(), -less, Integer::sum);
            Item item = shelf.get(line.sku());
            lines.add(new OfferedLine(
                    line.line(),
                    line.sku(),
                    item == null ? line.sku() : item.name(),
                    line.quantity(),
                    line.quantity() - less,
                    line.unitPrice(),
                    item == null ? line.unitPrice() : item.price(),
                    line.changeable(),
                    item == null ? Load.UNKNOWN : item.description().load()));
        }
        return lines;
    }
}
