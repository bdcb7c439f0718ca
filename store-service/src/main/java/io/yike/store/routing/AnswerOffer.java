package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.time.ReportedTime;
import io.yike.store.StoreSettings;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.inventory.ReportMissing;
import io.yike.store.inventory.ReserveStock;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.registering.ChangeAvailability;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.RoutingEvents.PendingEvent;
import io.yike.store.routing.Routings.LockedOffer;
import io.yike.store.routing.domain.AnswerOutcome;
import io.yike.store.routing.domain.AnswerRefusal;
import io.yike.store.routing.domain.ClosedPeriod;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.LineChange;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.routing.domain.Packing;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState.Accepted;
import io.yike.store.routing.domain.RoutingState.Offering;
import io.yike.store.routing.domain.RoutingState.Ready;
import io.yike.store.routing.domain.RoutingState.Scheduled;
import io.yike.store.routing.domain.RoutingState.Seeking;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Processes a store's response to an offer (full or partial acceptance, decline or timeout) and its report
/// that the bag is ready. Repeating a response has no further effect.
@Service
@Transactional
public class AnswerOffer {

    private final Routings routings;
    private final OrderNumbers numbers;
    private final ActiveOffers activeOffers;
    private final StoreIndex index;
    private final Stores stores;
    private final StoreAccess access;
    private final PackBag bag;
    private final ReserveStock stock;
    private final ReportMissing missing;
    private final StoreSearch search;
    private final Deadlines deadlines;
    private final OfferTimes times;
    private final Clock clock;

    AnswerOffer(
            Routings routings,
            OrderNumbers numbers,
            ActiveOffers activeOffers,
            StoreIndex index,
            Stores stores,
            StoreAccess access,
            PackBag bag,
            ReserveStock stock,
            ReportMissing missing,
            StoreSearch search,
            Deadlines deadlines,
            StoreSettings settings,
            Clock clock) {
        this.routings = routings;
        this.numbers = numbers;
        this.activeOffers = activeOffers;
        this.index = index;
        this.stores = stores;
        this.access = access;
        this.bag = bag;
        this.stock = stock;
        this.missing = missing;
        this.search = search;
        this.deadlines = deadlines;
        this.times = OfferTimes.of(settings);
        this.clock = clock;
    }

    /// Accepts an open offer in full or in part. For an accepted offer that is not yet packed, removes or
    /// substitutes goods that turn out to be missing, or records real weights. Missing goods go off sale.
    ///
    /// @param preparation the preparation time that the store expects; null for its default
    /// @param requested the changed lines; other lines are packed as ordered
    public AnswerOutcome accept(UUID offerId, @Nullable Duration preparation, List<LineChange> requested) {
        Instant now = clock.instant();
        LockedOffer locked = lockOwn(offerId).orElse(null);
        if (locked == null) {
            return new AnswerOutcome.Rejected(AnswerRefusal.NO_SUCH_OFFER);
        }
        List<LineChange> changes = requested.stream()
                .map(change -> bag.withSku(change, locked.offer().storeId()))
                .toList();
        switch (locked.offer().state()) {
            case ACCEPTED, READY, COMPLETED -> {
                return repack(locked, changes, now);
            }
            case DECLINED -> {
                return new AnswerOutcome.Rejected(AnswerRefusal.OFFER_DECLINED);
            }
            case EXPIRED -> {
                return new AnswerOutcome.Rejected(AnswerRefusal.OFFER_EXPIRED);
            }
            case WITHDRAWN, RELEASED -> {
                return new AnswerOutcome.Rejected(AnswerRefusal.OFFER_WITHDRAWN);
            }
            case OPEN -> {}
        }
        if (locked.offer().hasExpired(now)) {
            endWithoutAcceptance(locked, Offer.State.EXPIRED, null, RoutingEvents.offerExpired(locked.offer()), now);
            return new AnswerOutcome.Rejected(AnswerRefusal.OFFER_EXPIRED);
        }
        Store store = store(locked.offer().storeId());
        return switch (bag.pack(locked, null, changes, store, now)) {
            case Packing.Invalid(AnswerRefusal refusal, int change) -> {
                if (refusal == AnswerRefusal.CHANGE_NOT_PERMITTED) {
                    decline(locked, DeclineReason.ITEM_SOLD_OUT, reducedLines(locked.offer(), changes), now);
                }
                yield new AnswerOutcome.Rejected(refusal, change);
            }
            case Packing.Packed packed -> accept(locked, store, packed, changes, preparation, now);
        };
    }

    /// Declines an open offer.
    ///
    /// @param missingLines the numbers of the lines that are sold out; empty if the store does not say
    public AnswerOutcome decline(UUID offerId, DeclineReason reason, Set<Integer> missingLines) {
        Instant now = clock.instant();
        LockedOffer locked = lockOwn(offerId).orElse(null);
        if (locked == null) {
            return new AnswerOutcome.Rejected(AnswerRefusal.NO_SUCH_OFFER);
        }
        return switch (locked.offer().state()) {
            case DECLINED -> locked.applied(locked.offer());
            case ACCEPTED, READY, COMPLETED -> new AnswerOutcome.Rejected(AnswerRefusal.OFFER_ACCEPTED);
            case EXPIRED -> new AnswerOutcome.Rejected(AnswerRefusal.OFFER_EXPIRED);
            case WITHDRAWN, RELEASED -> new AnswerOutcome.Rejected(AnswerRefusal.OFFER_WITHDRAWN);
            case OPEN -> locked.applied(decline(locked, reason, missingLines, now));
        };
    }

    /// Expires the offer at its deadline, or reminds the last store before it. Does nothing if the store has
    /// responded.
    public void expireOrRemind(UUID offerId, Instant now) {
        LockedOffer locked = lock(offerId);
        Offer offer = locked.offer();
        if (offer.state() != Offer.State.OPEN) {
            return;
        }
        if (offer.hasExpired(now)) {
            endWithoutAcceptance(locked, Offer.State.EXPIRED, null, RoutingEvents.offerExpired(offer), now);
            return;
        }
        if (offer.terms().lastStore() && times.waitsForLastStore()) {
            routings.save(locked.routing(), List.of(), List.of(RoutingEvents.offerReminded(offer)), now);
        }
        deadlines.set(RoutingDeadlines.OFFER, offerId.toString(), times.nextDeadline(offer, now));
    }

    /// Withdraws the offer because the store paused or closed. Does nothing if the store has responded or
    /// reopened.
    public void withdraw(UUID offerId, Instant now) {
        LockedOffer locked = lock(offerId);
        Store store = stores.find(locked.offer().storeId()).orElseThrow();
        DeclineReason reason = switch (store.availability().stateAt(now)) {
            case OPEN, BUSY -> null;
            case PAUSED -> DeclineReason.STORE_TOO_BUSY;
            case CLOSED -> DeclineReason.STORE_CLOSED;
        };
        // An order for a window is already sold, so it outlasts a pause if no other store can take it.
        boolean stays = reason == DeclineReason.STORE_TOO_BUSY
                && locked.offer().terms().lastStore()
                && locked.routing().order().window() != null;
        if (reason != null && !stays && locked.offer().state() == Offer.State.OPEN) {
            withdrawOpenOffer(locked, reason, now);
        }
    }

    /// Withdraws an open offer because its goods turned out to be out of stock.
    void withdrawSoldOut(Routing routing, Offering offering, Instant now) {
        Offer offer = routings.findOffer(offering.offerId()).orElseThrow();
        withdrawOpenOffer(new LockedOffer(routing, offer), DeclineReason.ITEM_SOLD_OUT, now);
    }

    /// Marks the bag as ready.
    ///
    /// @param happenedAt when it became ready; null for now
    public AnswerOutcome markReady(UUID offerId, @Nullable Instant happenedAt) {
        Instant now = clock.instant();
        LockedOffer locked = lockOwn(offerId).orElse(null);
        if (locked == null) {
            return new AnswerOutcome.Rejected(AnswerRefusal.NO_SUCH_OFFER);
        }
        return switch (locked.offer().state()) {
            case READY, COMPLETED -> locked.applied(locked.offer());
            case OPEN, DECLINED, EXPIRED -> new AnswerOutcome.Rejected(AnswerRefusal.OFFER_NOT_ACCEPTED);
            case WITHDRAWN, RELEASED -> new AnswerOutcome.Rejected(AnswerRefusal.OFFER_WITHDRAWN);
            case ACCEPTED -> {
                Optional<Instant> readyAt =
                        ReportedTime.notBefore(happenedAt, locked.offer().answeredAt(), now);
                if (readyAt.isEmpty()) {
                    yield new AnswerOutcome.Rejected(AnswerRefusal.HAPPENED_AT_INVALID);
                }
                Offer ready = locked.offer().ready(readyAt.get());
                routings.save(
                        locked.routing().to(new Ready(ready.storeId(), ready.id())),
                        ready,
                        List.of(RoutingEvents.orderReady(ready, closedPeriods(locked, now))),
                        now);
                yield locked.applied(ready);
            }
        };
    }

    /// Returns the times in which the bag cannot be collected. The index may lack a change of hours that has just been
    /// saved, and that found no packed order to update, so the store is read again.
    private List<ClosedPeriod> closedPeriods(LockedOffer locked, Instant now) {
        RoutedOrder order = locked.routing().order();
        UUID storeId = locked.offer().storeId();
        return ClosedPeriod.listFor(
                order,
                order.fulfilment() == Fulfilment.PICKUP ? stores.find(storeId).orElseThrow() : store(storeId),
                now);
    }

    private AnswerOutcome accept(
            LockedOffer locked,
            Store store,
            Packing.Packed packed,
            List<LineChange> changes,
            @Nullable Duration preparation,
            Instant now) {
        AnswerOutcome.Rejected refused = bag.exchange(locked, locked.offer().asOffered(), packed, changes, now);
        if (refused != null) {
            return refused;
        }
        Offer accepted = locked.offer()
                .accepted(
                        packed.lines(),
                        preparation == null ? store.profile().preparation() : preparation,
                        false,
                        locked.routing().order().window(),
                        numbers.next(store, now),
                        now);
        routings.save(
                locked.routing().to(new Accepted(store.id(), accepted.id())),
                accepted,
                List.of(RoutingEvents.offerAccepted(accepted, locked.routing().order(), store, null)),
                now);
        deadlines.clear(RoutingDeadlines.OFFER, accepted.id().toString());
        reportMissing(store.id(), locked.offer().asOffered(), packed, now);
        return locked.applied(accepted);
    }

    /// Changes the contents of an accepted offer's bag. Repeating the same changes, or sending none, has no
    /// effect.
    private AnswerOutcome repack(LockedOffer locked, List<LineChange> changes, Instant now) {
        List<PackedLine> before = locked.offer().packedOrAsOffered();
        if (Packing.repeats(before, changes)) {
            return locked.applied(locked.offer());
        }
        if (locked.offer().state() != Offer.State.ACCEPTED) {
            return new AnswerOutcome.Rejected(AnswerRefusal.OFFER_READY);
        }
        Store store = store(locked.offer().storeId());
        return switch (bag.pack(locked, before, changes, store, now)) {
            case Packing.Invalid(AnswerRefusal refusal, int change) -> new AnswerOutcome.Rejected(refusal, change);
            case Packing.Packed packed -> {
                AnswerOutcome.Rejected refused = bag.exchange(locked, before, packed, changes, now);
                if (refused != null) {
                    yield refused;
                }
                Offer changed = locked.offer().repacked(packed.lines());
                routings.save(
                        locked.routing(),
                        changed,
                        List.of(RoutingEvents.offerAccepted(
                                changed, locked.routing().order(), store, now)),
                        now);
                reportMissing(store.id(), before, packed, now);
                yield locked.applied(changed);
            }
        };
    }

    /// Takes the goods that the store removed from the bag off sale. Ordered items are also written off;
    /// substitutes are not, because they may have been removed for other reasons.
    private void reportMissing(UUID storeId, List<PackedLine> before, Packing.Packed packed, Instant now) {
        missing.soldOut(storeId, packed.fewerThan(before, false), now);
        missing.suspected(storeId, packed.fewerThan(before, true), now);
    }

    private static Set<Integer> reducedLines(Offer offer, List<LineChange> changes) {
        return offer.terms().lines().stream()
                .filter(line -> changes.stream()
                        .anyMatch(change -> change.line() == line.line() && change.quantity() < line.reserved()))
                .map(OfferedLine::line)
                .collect(Collectors.toSet());
    }

    private Offer decline(LockedOffer locked, DeclineReason reason, Set<Integer> missingLines, Instant now) {
        Offer offer = locked.offer();
        deadlines.clear(RoutingDeadlines.OFFER, offer.id().toString());
        Offer declined = endWithoutAcceptance(
                locked, Offer.State.DECLINED, code(reason), RoutingEvents.offerDeclined(offer, reason), now);
        if (reason == DeclineReason.ITEM_SOLD_OUT) {
            List<OfferedLine> missingOfferLines = offer.terms().lines().stream()
                    .filter(line -> missingLines.contains(line.line()))
                    .toList();
            if (missingOfferLines.isEmpty()) {
                missing.unspecifiedSoldOut(offer.storeId(), offer.stock().keySet(), now);
            } else {
                missing.soldOut(
                        offer.storeId(),
                        missingOfferLines.stream()
                                .filter(line -> line.reserved() > 0)
                                .map(OfferedLine::sku)
                                .toList(),
                        now);
            }
        }
        return declined;
    }

    private void withdrawOpenOffer(LockedOffer locked, DeclineReason reason, Instant now) {
        Offer offer = locked.offer();
        deadlines.clear(RoutingDeadlines.OFFER, offer.id().toString());
        PendingEvent event = RoutingEvents.offerDeclined(offer, reason);
        if (locked.routing().order().window() != null && locked.routing().state() instanceof Offering offering) {
            // An order for a window is held again, so that it waits for the store or loses only its short lines.
            Routing held = locked.routing().to(new Scheduled(offering.routeUntil(), offer.storeId(), now));
            routings.save(held, offer.ended(Offer.State.WITHDRAWN, code(reason), now), List.of(event), now);
            routings.saveHeldLines(offer.orderId(), offer.terms().lines());
            deadlines.set(RoutingDeadlines.WINDOW, offer.orderId().toString(), now);
            deadlines.set(ChangeAvailability.RECHECK, offer.orderId().toString(), now);
        } else {
            endWithoutAcceptance(locked, Offer.State.WITHDRAWN, code(reason), event, now);
        }
    }

    /// Ends the offer without an acceptance and releases its stock. The search for the next store runs in a
    /// separate transaction, so that no transaction locks items of two stores.
    private Offer endWithoutAcceptance(
            LockedOffer locked, Offer.State end, @Nullable String reason, PendingEvent event, Instant now) {
        UUID orderId = locked.routing().order().id();
        if (!(locked.routing().state() instanceof Offering offering)
                || !offering.offerId().equals(locked.offer().id())) {
            throw new IllegalStateException("Offer " + locked.offer().id() + " is open, but order " + orderId + " is "
                    + locked.routing().state().code());
        }
        Offer ended = locked.offer().ended(end, reason, now);
        Routing seeking = locked.routing().to(new Seeking(offering.routeUntil()));
        routings.save(seeking, ended, List.of(event), now);
        search.startAfterCommit(seeking, now);
        // Release the stock last, because other orders for the same items wait for the item locks.
        stock.release(orderId, now);
        return ended;
    }

    private LockedOffer lock(UUID offerId) {
        return routings.lockOffer(offerId).orElseThrow();
    }

    /// Locks the offer if it belongs to the caller's store; otherwise returns empty. It evicts the store's cached
    /// offers after the commit, because its POS may request them before the change is signalled.
    private Optional<LockedOffer> lockOwn(UUID offerId) {
        Optional<LockedOffer> own = routings.lockOffer(offerId)
                .filter(locked -> access.isOwn(store(locked.offer().storeId())))
                .filter(locked -> locked.offer()
                        .isVisibleFrom(() -> access.historyStart(locked.offer().storeId())));
        own.ifPresent(locked -> activeOffers.evictAfterCommit(locked.offer().storeId()));
        return own;
    }

    /// Reads the store from the index, because POS clients respond to offers constantly.
    private Store store(UUID storeId) {
        return index.map()
                .find(storeId)
                .map(IndexedStore::store)
                .or(() -> stores.find(storeId))
                .orElseThrow();
    }

    private static String code(DeclineReason reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }
}
