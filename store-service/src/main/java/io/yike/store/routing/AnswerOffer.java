package io.yike.store.routing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.time.ReportedTime;
import io.yike.store.indexing.StoreIndex;
import io.yike.store.ranking.Outlet;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Store;
import io.yike.store.restricting.RestrictedCategories;
import io.yike.store.routing.RoutingFacts.Fact;
import io.yike.store.routing.Routings.Open;
import io.yike.store.routing.domain.Answer;
import io.yike.store.routing.domain.AnswerRefusal;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.LineChange;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.routing.domain.Packing;
import io.yike.store.routing.domain.Packing.Replacement;
import io.yike.store.routing.domain.Routing;
import io.yike.store.routing.domain.RoutingState.Accepted;
import io.yike.store.routing.domain.RoutingState.Offering;
import io.yike.store.routing.domain.RoutingState.Ready;
import io.yike.store.routing.domain.RoutingState.Seeking;
import io.yike.store.stocking.Barcodes;
import io.yike.store.stocking.Items;
import io.yike.store.stocking.ReportMissing;
import io.yike.store.stocking.ReserveStock;
import io.yike.store.stocking.ReserveStock.Reservation;
import io.yike.store.stocking.domain.Item;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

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
    private final Items items;
    private final RestrictedCategories restricted;
    private final ReserveStock stock;
    private final ReportMissing missing;
    private final Barcodes barcodes;
    private final StoreSearch search;
    private final Deadlines deadlines;
    private final Clock clock;

    AnswerOffer(
            Routings routings,
            OrderNumbers numbers,
            ActiveOffers activeOffers,
            StoreIndex index,
            Stores stores,
            StoreAccess access,
            Items items,
            RestrictedCategories restricted,
            ReserveStock stock,
            ReportMissing missing,
            Barcodes barcodes,
            StoreSearch search,
            Deadlines deadlines,
            Clock clock) {
        this.routings = routings;
        this.numbers = numbers;
        this.activeOffers = activeOffers;
        this.index = index;
        this.stores = stores;
        this.access = access;
        this.items = items;
        this.restricted = restricted;
        this.stock = stock;
        this.missing = missing;
        this.barcodes = barcodes;
        this.search = search;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// Accepts an open offer in full or in part. For an accepted offer that is not yet packed, removes or
    /// substitutes goods that turn out to be missing, or records real weights. Missing goods go off sale.
    ///
    /// @param preparation the preparation time that the store expects; null for its default
    /// @param requested the changed lines; other lines are packed as ordered
    public Answer accept(UUID offerId, @Nullable Duration preparation, List<LineChange> requested) {
        Instant now = clock.instant();
        Open open = lockOwn(offerId).orElse(null);
        if (open == null) {
            return new Answer.NotTaken(AnswerRefusal.NO_SUCH_OFFER);
        }
        List<LineChange> changes = requested.stream()
                .map(change -> withSku(change, open.offer().storeId()))
                .toList();
        switch (open.offer().state()) {
            case ACCEPTED, READY, COMPLETED -> {
                return repack(open, changes, now);
            }
            case DECLINED -> {
                return new Answer.NotTaken(AnswerRefusal.OFFER_DECLINED);
            }
            case EXPIRED -> {
                return new Answer.NotTaken(AnswerRefusal.OFFER_EXPIRED);
            }
            case WITHDRAWN, RELEASED -> {
                return new Answer.NotTaken(AnswerRefusal.OFFER_WITHDRAWN);
            }
            case OPEN -> {}
        }
        if (open.offer().isOver(now)) {
            fallAway(open, Offer.State.EXPIRED, null, RoutingFacts.offerExpired(open.offer()), now);
            return new Answer.NotTaken(AnswerRefusal.OFFER_EXPIRED);
        }
        Store store = store(open.offer().storeId());
        return switch (pack(open, null, changes, store, now)) {
            case Packing.Impossible(AnswerRefusal refusal, int change) -> {
                if (refusal == AnswerRefusal.CHANGE_NOT_PERMITTED) {
                    decline(open, DeclineReason.ITEM_SOLD_OUT, reducedLines(open.offer(), changes), now);
                }
                yield new Answer.NotTaken(refusal, change);
            }
            case Packing.Packed packed -> accept(open, store, packed, changes, preparation, now);
        };
    }

    /// Declines an open offer.
    ///
    /// @param missingLines the numbers of the lines that are sold out; empty if the store does not say
    public Answer decline(UUID offerId, DeclineReason reason, Set<Integer> missingLines) {
        Instant now = clock.instant();
        Open open = lockOwn(offerId).orElse(null);
        if (open == null) {
            return new Answer.NotTaken(AnswerRefusal.NO_SUCH_OFFER);
        }
        return switch (open.offer().state()) {
            case DECLINED -> open.taken(open.offer());
            case ACCEPTED, READY, COMPLETED -> new Answer.NotTaken(AnswerRefusal.OFFER_ACCEPTED);
            case EXPIRED -> new Answer.NotTaken(AnswerRefusal.OFFER_EXPIRED);
            case WITHDRAWN, RELEASED -> new Answer.NotTaken(AnswerRefusal.OFFER_WITHDRAWN);
            case OPEN -> open.taken(decline(open, reason, missingLines, now));
        };
    }

    /// Expires the offer at its deadline. Does nothing if the store has responded.
    public void expire(UUID offerId, Instant now) {
        Open open = lock(offerId);
        if (open.offer().state() == Offer.State.OPEN && open.offer().isOver(now)) {
            fallAway(open, Offer.State.EXPIRED, null, RoutingFacts.offerExpired(open.offer()), now);
        }
    }

    /// Withdraws the offer because the store paused or closed. Does nothing if the store has responded or
    /// reopened.
    public void withdraw(UUID offerId, Instant now) {
        Open open = lock(offerId);
        Store store = stores.find(open.offer().storeId()).orElseThrow();
        DeclineReason reason = switch (store.availability().stateAt(now)) {
            case OPEN, BUSY -> null;
            case PAUSED -> DeclineReason.STORE_TOO_BUSY;
            case CLOSED -> DeclineReason.STORE_CLOSED;
        };
        if (reason != null && open.offer().state() == Offer.State.OPEN) {
            takeBack(open, reason, now);
        }
    }

    /// Withdraws an open offer because its goods turned out to be out of stock.
    void withdrawSoldOut(Routing routing, Offering offering, Instant now) {
        Offer offer = routings.findOffer(offering.offerId()).orElseThrow();
        takeBack(new Open(routing, offer), DeclineReason.ITEM_SOLD_OUT, now);
    }

    /// Marks the bag as ready.
    ///
    /// @param happenedAt when it became ready; null for now
    public Answer markReady(UUID offerId, @Nullable Instant happenedAt) {
        Instant now = clock.instant();
        Open open = lockOwn(offerId).orElse(null);
        if (open == null) {
            return new Answer.NotTaken(AnswerRefusal.NO_SUCH_OFFER);
        }
        return switch (open.offer().state()) {
            case READY, COMPLETED -> open.taken(open.offer());
            case OPEN, DECLINED, EXPIRED -> new Answer.NotTaken(AnswerRefusal.OFFER_NOT_ACCEPTED);
            case WITHDRAWN, RELEASED -> new Answer.NotTaken(AnswerRefusal.OFFER_WITHDRAWN);
            case ACCEPTED -> {
                Optional<Instant> readyAt =
                        ReportedTime.notBefore(happenedAt, open.offer().answeredAt(), now);
                if (readyAt.isEmpty()) {
                    yield new Answer.NotTaken(AnswerRefusal.HAPPENED_AT_INVALID);
                }
                Offer ready = open.offer().ready(readyAt.get());
                routings.save(
                        open.routing().to(new Ready(ready.storeId(), ready.id())),
                        ready,
                        List.of(RoutingFacts.orderReady(ready)),
                        now);
                yield open.taken(ready);
            }
        };
    }

    private Answer accept(
            Open open,
            Store store,
            Packing.Packed packed,
            List<LineChange> changes,
            @Nullable Duration preparation,
            Instant now) {
        Answer.NotTaken refused = exchange(open, open.offer().asOffered(), packed, changes, now);
        if (refused != null) {
            return refused;
        }
        Offer accepted = open.offer()
                .accepted(
                        packed.lines(),
                        preparation == null ? store.profile().preparation() : preparation,
                        false,
                        open.routing().order().window(),
                        numbers.next(store, now),
                        now);
        routings.save(
                open.routing().to(new Accepted(store.id(), accepted.id())),
                accepted,
                List.of(RoutingFacts.offerAccepted(accepted, store, null)),
                now);
        deadlines.clear(RoutingDeadlines.OFFER, accepted.id().toString());
        reportMissing(store.id(), open.offer().asOffered(), packed, now);
        return open.taken(accepted);
    }

    /// Repeating the same changes, or sending none, has no effect.
    private Answer repack(Open open, List<LineChange> changes, Instant now) {
        List<PackedLine> before = open.offer().packedOrAsOffered();
        if (Packing.repeats(before, changes)) {
            return open.taken(open.offer());
        }
        if (open.offer().state() != Offer.State.ACCEPTED) {
            return new Answer.NotTaken(AnswerRefusal.OFFER_READY);
        }
        if (open.routing().order().counterStoreId() != null) {
            return new Answer.NotTaken(AnswerRefusal.CHANGE_NOT_PERMITTED);
        }
        Store store = store(open.offer().storeId());
        return switch (pack(open, before, changes, store, now)) {
            case Packing.Impossible(AnswerRefusal refusal, int change) -> new Answer.NotTaken(refusal, change);
            case Packing.Packed packed -> {
                Answer.NotTaken refused = exchange(open, before, packed, changes, now);
                if (refused != null) {
                    yield refused;
                }
                Offer changed = open.offer().repacked(packed.lines());
                routings.save(open.routing(), changed, List.of(RoutingFacts.offerAccepted(changed, store, now)), now);
                reportMissing(store.id(), before, packed, now);
                yield open.taken(changed);
            }
        };
    }

    private Packing pack(
            Open open, @Nullable List<PackedLine> before, List<LineChange> changes, Store store, Instant now) {
        return Packing.of(
                open.offer().lines(),
                before,
                changes,
                replacements(changes, open, store, now),
                open.routing().order().atStorePrices());
    }

    /// Replaces the previous reservation with the packed goods. Changes nothing if they are not in stock.
    private Answer.@Nullable NotTaken exchange(
            Open open, List<PackedLine> before, Packing.Packed packed, List<LineChange> changes, Instant now) {
        if (packed.pieces().equals(new Packing.Packed(before).pieces())) {
            return null;
        }
        Reservation reservation = stock.exchange(
                open.routing().order().id(), open.offer().storeId(), packed.pieces(), packed.weighed(), now);
        String lacking = switch (reservation) {
            case Reservation.Reserved _ -> null;
            case Reservation.NotCarried(String sku) -> sku;
            case Reservation.SoldOut(String sku) -> sku;
        };
        if (lacking == null) {
            return null;
        }
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
        for (int i = 0; i < changes.size(); i++) {
            LineChange.Substitute substitute = changes.get(i).substitute();
            if (substitute != null && substitute.sku().equals(lacking)) {
                return new Answer.NotTaken(AnswerRefusal.SUBSTITUTE_SOLD_OUT, i);
            }
        }
        return new Answer.NotTaken(AnswerRefusal.ITEM_SOLD_OUT, positionOf(lacking, open.offer(), changes));
    }

    /// A substitute may have been withdrawn for other reasons, so its stock is not written off.
    private void reportMissing(UUID storeId, List<PackedLine> before, Packing.Packed packed, Instant now) {
        missing.soldOut(storeId, packed.fewerThan(before, false), now);
        missing.suspected(storeId, packed.fewerThan(before, true), now);
    }

    private static Set<Integer> reducedLines(Offer offer, List<LineChange> changes) {
        return offer.lines().stream()
                .filter(line -> changes.stream()
                        .anyMatch(change -> change.line() == line.line() && change.quantity() < line.reserved()))
                .map(OfferedLine::line)
                .collect(Collectors.toSet());
    }

    /// A substitute may be named by a barcode.
    private LineChange withSku(LineChange change, UUID storeId) {
        LineChange.Substitute substitute = change.substitute();
        if (substitute == null) {
            return change;
        }
        return new LineChange(
                change.line(),
                change.quantity(),
                new LineChange.Substitute(
                        barcodes.skuOf(storeId, substitute.sku()), substitute.quantity(), substitute.grams()),
                change.grams());
    }

    private Offer decline(Open open, DeclineReason reason, Set<Integer> missingLines, Instant now) {
        Offer offer = open.offer();
        deadlines.clear(RoutingDeadlines.OFFER, offer.id().toString());
        Offer declined =
                fallAway(open, Offer.State.DECLINED, code(reason), RoutingFacts.offerDeclined(offer, reason), now);
        if (reason == DeclineReason.ITEM_SOLD_OUT) {
            List<OfferedLine> named = offer.lines().stream()
                    .filter(line -> missingLines.contains(line.line()))
                    .toList();
            if (named.isEmpty()) {
                missing.someOf(offer.storeId(), offer.stock().keySet(), now);
            } else {
                missing.soldOut(
                        offer.storeId(),
                        named.stream()
                                .filter(line -> line.reserved() > 0)
                                .map(OfferedLine::sku)
                                .toList(),
                        now);
            }
        }
        return declined;
    }

    private void takeBack(Open open, DeclineReason reason, Instant now) {
        deadlines.clear(RoutingDeadlines.OFFER, open.offer().id().toString());
        fallAway(open, Offer.State.WITHDRAWN, code(reason), RoutingFacts.offerDeclined(open.offer(), reason), now);
    }

    /// Ends the offer without an acceptance and releases its stock. The search for the next store runs in a
    /// separate transaction, so that no transaction locks items of two stores.
    private Offer fallAway(Open open, Offer.State end, @Nullable String reason, Fact told, Instant now) {
        UUID orderId = open.routing().order().id();
        if (!(open.routing().state() instanceof Offering offering)
                || !offering.offerId().equals(open.offer().id())) {
            throw new IllegalStateException("Offer " + open.offer().id() + " is open, but order " + orderId + " is "
                    + open.routing().state().code());
        }
        Offer ended = open.offer().ended(end, reason, now);
        Routing seeking = open.routing().to(new Seeking(offering.routeUntil()));
        routings.save(seeking, ended, List.of(told), now);
        search.soon(seeking, now);
        // Done last, because other orders that hold the same items wait for these locks.
        stock.release(orderId, now);
        return ended;
    }

    /// A substitute may be age-restricted only if the order already is, because only then is the age checked.
    /// It is never a kept item, because the limits of a round or a programme did not count it.
    private Map<String, Replacement> replacements(List<LineChange> changes, Open open, Store store, Instant now) {
        Map<String, Replacement> replacements = new HashMap<>();
        for (LineChange change : changes) {
            if (change.substitute() != null) {
                var licences =
                        new LicenceCheck(restricted.rules(), open.routing().order(), store, now);
                items.find(store.id(), change.substitute().sku())
                        .filter(item -> item.sale().on()
                                && !item.sale().kept()
                                && isOffered(item, store, now)
                                && licences.allows(item)
                                && (open.offer().ageRestricted() || !licences.isAgeRestricted(item)))
                        .ifPresent(item -> replacements.put(
                                item.sku(),
                                new Replacement(
                                        item.name(),
                                        item.price(),
                                        item.description().load(),
                                        item.isWeighed())));
            }
        }
        return replacements;
    }

    private static boolean isOffered(Item item, Store store, Instant now) {
        Capability capability = item.description().capability();
        return capability == null || store.offersAt(capability, now);
    }

    private static int positionOf(String sku, Offer offer, List<LineChange> changes) {
        for (int i = 0; i < changes.size(); i++) {
            int number = changes.get(i).line();
            if (offer.lines().stream()
                    .anyMatch(line -> line.line() == number && line.sku().equals(sku))) {
                return i;
            }
        }
        return 0;
    }

    private Open lock(UUID offerId) {
        return routings.lockOffer(offerId).orElseThrow();
    }

    /// Empty for another store's offer. Evicts the store's cached offers after the commit, because its POS
    /// may request them before the change is signalled.
    private Optional<Open> lockOwn(UUID offerId) {
        Optional<Open> own = routings.lockOffer(offerId)
                .filter(open -> access.isOwn(store(open.offer().storeId())));
        own.ifPresent(open -> activeOffers.forgetAfterCommit(open.offer().storeId()));
        return own;
    }

    /// Reads the store from the index, because POS clients respond to offers constantly.
    private Store store(UUID storeId) {
        return index.map()
                .find(storeId)
                .map(Outlet::store)
                .or(() -> stores.find(storeId))
                .orElseThrow();
    }

    private static String code(DeclineReason reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }
}
