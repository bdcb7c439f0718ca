package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.store.inventory.ReportMissing;
import io.yike.store.inventory.ReserveStock;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferTerms;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Takes an order from a store that no person there has agreed to, and searches for the next store.
@Service
@Transactional
public class PassOn {

    private final Routings routings;
    private final ReserveStock stock;
    private final ReportMissing missing;
    private final StoreSearch search;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;
    private final ReturnedBags returnedBags;

    PassOn(
            Routings routings,
            ReserveStock stock,
            ReportMissing missing,
            StoreSearch search,
            Deadlines deadlines,
            Ids ids,
            Clock clock,
            ReturnedBags returnedBags) {
        this.returnedBags = returnedBags;
        this.routings = routings;
        this.stock = stock;
        this.missing = missing;
        this.search = search;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
    }

    /// Handles an automatically accepted order that order-service has taken back from the store.
    ///
    /// @param soldOutLines empty if no line was named
    /// @return false if the store no longer has the order
    public boolean accepted(UUID orderId, UUID storeId, String reason, List<Integer> soldOutLines, Instant routeUntil) {
        Routing routing = routings.lock(orderId).orElse(null);
        // The store may have marked the bag as ready before this event arrived.
        UUID offerId = routing == null
                ? null
                : routing.state() instanceof RoutingState.Accepted accepted
                        ? accepted.offerId()
                        : routing.state() instanceof RoutingState.Ready ready ? ready.offerId() : null;
        Offer offer = offerId == null ? null : routings.findOffer(offerId).orElseThrow();
        if (routing == null || offer == null || !offer.storeId().equals(storeId)) {
            return false;
        }
        Instant now = clock.instant();
        Routing seeking = routing.to(new RoutingState.Seeking(routeUntil));
        routings.save(seeking, offer.ended(Offer.State.DECLINED, reason, now), List.of(), now);
        search.startAfterCommit(seeking, now);
        if (!stock.release(orderId, now)) {
            // The bag had left the stock with a courier, and is back.
            returnedBags.add(offer, now);
        }
        if (reason.equals(wireValue(DeclineReason.ITEM_SOLD_OUT))) {
            missing.soldOutAmong(storeId, offer.stock().keySet(), offer.skusOf(soldOutLines), now);
        }
        return true;
    }

    /// The outcome of declining a held order.
    public enum Declined {
        DONE,
        /// The store has had its offer.
        NOT_HELD,
        UNKNOWN
    }

    /// Declines an order that the store holds for a later window. It is stored as a declined offer, so that the store
    /// is not asked again. The search publishes the next store, or that there is none.
    public Declined held(UUID orderId, UUID storeId, DeclineReason reason) {
        Routing routing = routings.lock(orderId).orElse(null);
        if (routing == null
                || !(routing.state() instanceof RoutingState.Scheduled held)
                || !held.storeId().equals(storeId)) {
            return routings.listOffered(storeId, null, orderId, null, 1).stream()
                    .map(last -> last.offer().state() == Offer.State.DECLINED ? Declined.DONE : Declined.NOT_HELD)
                    .findFirst()
                    .orElse(Declined.UNKNOWN);
        }
        Instant now = clock.instant();
        Offer declined = new Offer(
                ids.next(),
                orderId,
                storeId,
                new OfferTerms(
                        routing.attempts() + 1,
                        routings.heldLines(orderId).orElseThrow(),
                        0,
                        0,
                        now,
                        false,
                        false,
                        false),
                Offer.State.DECLINED,
                false,
                null,
                wireValue(reason),
                now,
                now,
                null,
                Objects.requireNonNull(routing.order().window()).start(),
                null);
        Routing seeking = routing.offering(new RoutingState.Seeking(held.routeUntil()));
        routings.offer(seeking, declined, List.of(), List.of(), now);
        deadlines.clear(RoutingDeadlines.WINDOW, orderId.toString());
        stock.release(orderId, now);
        search.startAfterCommit(seeking, now);
        return Declined.DONE;
    }
}
