package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.constantOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static io.yike.kit.wire.WireValues.wireValueOrNull;

import io.yike.contracts.event.AlternativeStore;
import io.yike.contracts.event.BagLoad;
import io.yike.contracts.event.Candidate.Verdict;
import io.yike.contracts.event.Fault;
import io.yike.contracts.event.MissingLine;
import io.yike.contracts.event.Money;
import io.yike.contracts.event.Point;
import io.yike.contracts.event.ReservedLine;
import io.yike.contracts.event.StoreCounterReserved;
import io.yike.contracts.event.StoreHoursChanged;
import io.yike.contracts.event.StoreLine;
import io.yike.contracts.event.StoreMoved;
import io.yike.contracts.event.StoreOfferAccepted;
import io.yike.contracts.event.StoreOfferDeclined;
import io.yike.contracts.event.StoreOfferExpired;
import io.yike.contracts.event.StoreOfferExtended;
import io.yike.contracts.event.StoreOfferMade;
import io.yike.contracts.event.StoreOfferReminded;
import io.yike.contracts.event.StoreOrderReady;
import io.yike.contracts.event.StorePickupHeld;
import io.yike.contracts.event.StoreRoutingFailed;
import io.yike.store.inventory.domain.Load;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.UnmetReason;
import io.yike.store.ranking.Weight;
import io.yike.store.registering.domain.OwnDelivery;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.ClosedPeriod;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.OrderNumber;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.routing.domain.RoutedOrder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Creates the events that a routing publishes.
final class RoutingEvents {

    private RoutingEvents() {}

    /// An event of an order that has no sequence number yet.
    ///
    /// @param data the generated record of the event type
    record PendingEvent(String type, Object data) {}

    static PendingEvent offerMade(Offer offer, Store store, List<Candidate> candidates, @Nullable UUID roundId) {
        return new PendingEvent(
                StoreOfferMade.TYPE,
                new StoreOfferMade(
                                offer.orderId(),
                                offer.id(),
                                offer.storeId(),
                                store.profile().name(),
                                offer.terms().attempt(),
                                offer.terms().offeredAt(),
                                Objects.requireNonNull(offer.expiresAt()),
                                offer.promiseAt(),
                                candidates(candidates))
                        .storeSecondName(store.profile().names().secondName())
                        .lastStore(offer.terms().lastStore() ? Boolean.TRUE : null)
                        .roundId(roundId));
    }

    static PendingEvent pickupHeld(UUID orderId, Store store, Instant now) {
        return new PendingEvent(
                StorePickupHeld.TYPE,
                new StorePickupHeld(orderId, store.id(), store.profile().name(), point(store), now)
                        .storeSecondName(store.profile().names().secondName()));
    }

    static PendingEvent moved(UUID orderId, Store store) {
        return new PendingEvent(StoreMoved.TYPE, new StoreMoved(orderId, store.id()).storePoint(point(store)));
    }

    static PendingEvent offerExtended(Offer offer) {
        return new PendingEvent(
                StoreOfferExtended.TYPE,
                new StoreOfferExtended(offer.orderId(), offer.id(), Objects.requireNonNull(offer.expiresAt())));
    }

    static PendingEvent offerReminded(Offer offer) {
        return new PendingEvent(
                StoreOfferReminded.TYPE,
                new StoreOfferReminded(
                        offer.orderId(), offer.id(), offer.storeId(), Objects.requireNonNull(offer.expiresAt())));
    }

    /// Creates the event for a full or partial acceptance.
    ///
    /// @param changedAt when the store later removed or replaced goods; null for the acceptance itself
    static PendingEvent offerAccepted(Offer offer, RoutedOrder order, Store store, @Nullable Instant changedAt) {
        return new PendingEvent(
                StoreOfferAccepted.TYPE,
                new StoreOfferAccepted(
                                offer.orderId(),
                                offer.id(),
                                store.id(),
                                store.profile().name(),
                                point(store),
                                offer.packedOrAsOffered().stream()
                                        .map(line -> line(line, offer.orderedAs(line.line())))
                                        .toList(),
                                money(offer.storeTotal()),
                                Objects.requireNonNull(offer.readyAt()),
                                offer.promiseAt(),
                                offer.automatic(),
                                Objects.requireNonNull(offer.answeredAt()))
                        .number(shortNumber(offer))
                        .ageRestricted(offer.terms().ageRestricted() ? Boolean.TRUE : null)
                        .load(load(offer))
                        .unattended(store.profile().unattended() ? Boolean.TRUE : null)
                        .ownDelivery(
                                constantOrNull(StoreOfferAccepted.OwnDelivery.class, ownDelivery(offer, order, store)))
                        .storeSecondName(store.profile().names().secondName())
                        .changedAt(changedAt));
    }

    /// Creates the event for an offer that the store declined, or that was withdrawn through the store's fault.
    static PendingEvent offerDeclined(Offer offer, DeclineReason reason) {
        return new PendingEvent(
                StoreOfferDeclined.TYPE,
                new StoreOfferDeclined(offer.orderId(), offer.id(), offer.storeId(), wireValue(reason), Fault.STORE));
    }

    static PendingEvent offerExpired(Offer offer) {
        return new PendingEvent(
                StoreOfferExpired.TYPE, new StoreOfferExpired(offer.orderId(), offer.id(), offer.storeId()));
    }

    static PendingEvent routingFailed(
            UUID orderId, UnmetReason reason, List<Candidate> candidates, List<AlternativeStore> alternatives) {
        return new PendingEvent(
                StoreRoutingFailed.TYPE,
                new StoreRoutingFailed(orderId, wireValue(reason), candidates(candidates))
                        .alternatives(alternatives.isEmpty() ? null : alternatives));
    }

    static PendingEvent orderReady(Offer offer, List<ClosedPeriod> closed) {
        return new PendingEvent(
                StoreOrderReady.TYPE,
                new StoreOrderReady(offer.orderId(), offer.storeId(), Objects.requireNonNull(offer.readyAt()))
                        .closedPeriods(
                                closed.isEmpty()
                                        ? null
                                        : closed.stream()
                                                .map(period ->
                                                        new StoreOrderReady.ClosedPeriod(period.start(), period.end()))
                                                .toList()));
    }

    static PendingEvent hoursChanged(UUID orderId, List<ClosedPeriod> closed, Instant now) {
        return new PendingEvent(
                StoreHoursChanged.TYPE,
                new StoreHoursChanged(
                        orderId,
                        now,
                        closed.stream()
                                .map(period -> new StoreHoursChanged.ClosedPeriod(period.start(), period.end()))
                                .toList()));
    }

    /// Creates the event that reports a counter order's stock as reserved.
    static PendingEvent counterReserved(Offer offer, RoutedOrder order, Store store) {
        return new PendingEvent(
                StoreCounterReserved.TYPE,
                new StoreCounterReserved(
                                offer.orderId(),
                                store.id(),
                                point(store),
                                offer.terms().lines().stream()
                                        .map(RoutingEvents::reserved)
                                        .toList(),
                                money(offer.storeTotal()),
                                Objects.requireNonNull(offer.readyAt()),
                                offer.promiseAt())
                        .number(shortNumber(offer))
                        .ageRestricted(offer.terms().ageRestricted() ? Boolean.TRUE : null)
                        .storeName(store.profile().name())
                        .storeSecondName(store.profile().names().secondName())
                        .ownDelivery(constantOrNull(
                                StoreCounterReserved.OwnDelivery.class, ownDelivery(offer, order, store)))
                        .load(load(offer)));
    }

    /// Returns who delivers as it is published, or null if only couriers do.
    private static @Nullable String ownDelivery(Offer offer, RoutedOrder order, Store store) {
        OwnDelivery ownDelivery = offer.terms().storeDelivers()
                ? OwnDelivery.ALWAYS
                : store.profile().ownDelivery();
        return order.fulfilment() == Fulfilment.PICKUP || order.toLocker() || ownDelivery == OwnDelivery.NEVER
                ? null
                : wireValue(ownDelivery);
    }

    private static @Nullable Integer shortNumber(Offer offer) {
        OrderNumber number = offer.number();
        return number == null ? null : number.value();
    }

    private static @Nullable BagLoad load(Offer offer) {
        Load load = offer.load();
        return load.equals(Load.UNKNOWN)
                ? null
                : new BagLoad(load.grams(), load.millilitres(), load.cold(), load.urgent());
    }

    /// Converts candidates to the form in which they are published and stored.
    static List<io.yike.contracts.event.Candidate> candidates(List<Candidate> candidates) {
        return candidates.stream()
                .map(candidate -> new io.yike.contracts.event.Candidate(
                        candidate.storeId(),
                        candidate.name(),
                        candidate.distanceMetres(),
                        candidate.preparationSeconds(),
                        number(candidate.courierSeconds()),
                        number(candidate.travelSeconds()),
                        candidate.travel() == null ? null : candidate.travel().basis(),
                        candidate.travel() == null
                                ? null
                                : number(candidate.travel().roadMetres()),
                        candidate.travel() == null
                                ? null
                                : number(candidate.travel().straightLineSeconds()),
                        number(candidate.promiseSeconds()),
                        Verdict.valueOf(candidate.verdict().name()),
                        wireValueOrNull(candidate.passedOver()),
                        candidate.goods() == null ? null : money(candidate.goods()),
                        candidate.missing().isEmpty()
                                ? null
                                : candidate.missing().entrySet().stream()
                                        .map(line -> new MissingLine(line.getKey(), line.getValue()))
                                        .toList()))
                .toList();
    }

    private static @Nullable Long number(@Nullable Integer number) {
        return number == null ? null : number.longValue();
    }

    /// Converts a packed line for an event. The ordered item keeps the code from the order, which may be a
    /// barcode or another store's SKU.
    private static StoreLine line(PackedLine line, String orderedAs) {
        boolean isSubstitute = line.substituteFor() != null;
        StoreLine wire = new StoreLine(
                        line.line(),
                        isSubstitute ? line.sku() : orderedAs,
                        line.quantity(),
                        StoreLine.Outcome.valueOf(line.outcome().name()),
                        money(line.storeUnitPrice()))
                .name(line.name())
                .secondName(line.item().secondName())
                .picture(line.item().picture())
                .photoId(line.item().photoId())
                .category(line.item().category())
                .taxRate(line.item().taxRate())
                .storeSku(isSubstitute || line.sku().equals(orderedAs) ? null : line.sku())
                .substituteFor(isSubstitute ? orderedAs : null);
        Weight weight = line.weight();
        return weight == null
                ? wire
                : wire.weightGrams(weight.grams())
                        .pricePerKg(money(weight.pricePerKg()))
                        .weighed(line.weighed());
    }

    private static ReservedLine reserved(OfferedLine line) {
        ReservedLine wire = new ReservedLine(
                        line.line(), line.orderedAs(), line.quantity(), money(line.storeUnitPrice()))
                .name(line.name())
                .secondName(line.item().secondName())
                .picture(line.item().picture())
                .photoId(line.item().photoId())
                .category(line.item().category())
                .storeSku(line.sku().equals(line.orderedAs()) ? null : line.sku())
                .taxRate(line.item().taxRate());
        Weight weight = line.weight();
        return weight == null ? wire : wire.weightGrams(weight.grams()).pricePerKg(money(weight.pricePerKg()));
    }

    private static Point point(Store store) {
        return new Point(
                store.profile().point().latitude(), store.profile().point().longitude());
    }

    static Money money(io.yike.payments.Money money) {
        return new Money(money.amount(), money.currency());
    }
}
