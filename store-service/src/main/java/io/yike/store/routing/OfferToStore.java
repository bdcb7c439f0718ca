package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.registering.ChangeAvailability;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.RoutingEvents.PendingEvent;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferTerms;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState.Accepted;
import io.yike.store.routing.domain.RoutingState.Offering;
import io.yike.store.routing.domain.RoutingState.Scheduled;
import io.yike.store.supply.SupplyFeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Offers an order to the store that has reserved its goods, or holds it there until it is due. Runs in the transaction
/// that has locked the routing and the store.
@Component
class OfferToStore {

    private final Routings routings;
    private final OrderNumbers numbers;
    private final StoreIndex index;
    private final SupplyFeed supply;
    private final Deadlines deadlines;
    private final Ids ids;
    private final OfferTimes times;

    OfferToStore(
            Routings routings,
            OrderNumbers numbers,
            StoreIndex index,
            SupplyFeed supply,
            Deadlines deadlines,
            Ids ids,
            StoreSettings settings) {
        this.routings = routings;
        this.numbers = numbers;
        this.index = index;
        this.supply = supply;
        this.deadlines = deadlines;
        this.ids = ids;
        this.times = OfferTimes.of(settings);
    }

    /// Makes the offer, unless the goods are held for later.
    ///
    /// @param candidates the candidates to store; the one at `position` has the goods
    void offerOrHold(
            Routing routing,
            Instant routeUntil,
            ReserveAtStore.Reserved goods,
            List<Candidate> candidates,
            int position,
            Instant now) {
        Instant offerAt = goods.heldUntil();
        if (offerAt == null) {
            List<Candidate> updated = new ArrayList<>(candidates);
            updated.set(position, candidates.get(position).offered());
            offer(routing, routeUntil, goods, List.copyOf(updated), position, now);
        } else {
            hold(routing, new Scheduled(routeUntil, goods.store().id(), offerAt), goods, candidates, now);
        }
    }

    private void hold(
            Routing routing, Scheduled held, ReserveAtStore.Reserved goods, List<Candidate> candidates, Instant now) {
        UUID orderId = routing.order().id();
        List<PendingEvent> events = routing.order().fulfilment() == RankingRequest.Fulfilment.PICKUP
                ? List.of(RoutingEvents.pickupHeld(orderId, goods.store(), now))
                : List.of();
        routings.save(routing.to(held), candidates, events, now);
        deadlines.set(
                RoutingDeadlines.WINDOW,
                orderId.toString(),
                held.offerAt().isBefore(held.routeUntil()) ? held.offerAt() : held.routeUntil());
        routings.saveHeldLines(orderId, goods.lines());
        if (index.map()
                .find(held.storeId())
                .filter(indexed -> indexed.store().equals(goods.store()))
                .isEmpty()) {
            // The index lags, so the ranking may have used earlier hours.
            deadlines.set(ChangeAvailability.RECHECK, orderId.toString(), now);
        }
    }

    private void offer(
            Routing routing,
            Instant routeUntil,
            ReserveAtStore.Reserved goods,
            List<Candidate> candidates,
            int position,
            Instant now) {
        RoutedOrder order = routing.order();
        Store store = goods.store();
        Candidate candidate = candidates.get(position);
        boolean isLastStore = candidates.stream().noneMatch(Candidate::isEligible);
        Instant latest = times.answerBy(order, candidate, isLastStore, now);
        Instant promise = now.plusSeconds(Objects.requireNonNull(candidate.promiseSeconds()));
        RankingRequest.Window window = order.window();
        boolean storeDelivers = order.isDeliveredBy(store, supply, now);
        Offer offer = new Offer(
                ids.next(),
                order.id(),
                store.id(),
                new OfferTerms(
                        routing.attempts() + 1,
                        goods.lines(),
                        storeDelivers ? 0 : Objects.requireNonNull(candidate.courierSeconds()),
                        candidate.deliverySeconds(),
                        now,
                        goods.ageRestricted(),
                        isLastStore,
                        storeDelivers),
                Offer.State.OPEN,
                false,
                null,
                null,
                latest.isBefore(routeUntil) ? latest : routeUntil,
                null,
                null,
                window != null && promise.isBefore(window.start()) ? window.start() : promise,
                null);
        PendingEvent offerMadeEvent = RoutingEvents.offerMade(offer, store, candidates, order.roundId());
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
            Routing acceptedRouting = routing.offering(new Accepted(store.id(), offer.id()));
            routings.offer(
                    acceptedRouting,
                    accepted,
                    candidates,
                    List.of(offerMadeEvent, RoutingEvents.offerAccepted(accepted, order, store, null)),
                    now);
            return;
        }
        routings.offer(
                routing.offering(new Offering(routeUntil, store.id(), offer.id())),
                offer,
                candidates,
                List.of(offerMadeEvent),
                now);
        deadlines.set(RoutingDeadlines.OFFER, offer.id().toString(), times.nextDeadline(offer, now));
    }
}
