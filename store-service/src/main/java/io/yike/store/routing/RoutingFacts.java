package io.yike.store.routing;

import static io.yike.kit.wire.WireValues.word;
import static io.yike.kit.wire.WireValues.wordOrNull;

import io.yike.contracts.event.BagLoad;
import io.yike.contracts.event.Candidate.Verdict;
import io.yike.contracts.event.Fault;
import io.yike.contracts.event.MissingLine;
import io.yike.contracts.event.Money;
import io.yike.contracts.event.Point;
import io.yike.contracts.event.ReservedLine;
import io.yike.contracts.event.StoreCounterReserved;
import io.yike.contracts.event.StoreLine;
import io.yike.contracts.event.StoreOfferAccepted;
import io.yike.contracts.event.StoreOfferDeclined;
import io.yike.contracts.event.StoreOfferExpired;
import io.yike.contracts.event.StoreOfferMade;
import io.yike.contracts.event.StoreOrderReady;
import io.yike.contracts.event.StoreRoutingFailed;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.NobodyLeft;
import io.yike.store.ranking.Weight;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.DeclineReason;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedLine;
import io.yike.store.routing.domain.OrderNumber;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.stocking.domain.Load;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the other services are told about a routing.
final class RoutingFacts {

    private RoutingFacts() {}

    /// An event of an order that has no number yet.
    ///
    /// @param data the type's record
    record Fact(String type, Object data) {}

    /// A store was offered the order.
    static Fact offerMade(Offer offer, String storeName, List<Candidate> candidates, @Nullable UUID roundId) {
        return new Fact(
                StoreOfferMade.TYPE,
                new StoreOfferMade(
                                offer.orderId(),
                                offer.id(),
                                offer.storeId(),
                                storeName,
                                offer.attempt(),
                                offer.offeredAt(),
                                Objects.requireNonNull(offer.expiresAt()),
                                offer.promiseAt(),
                                candidates(candidates))
                        .roundId(roundId));
    }

    /// The store accepted, whole or in part.
    ///
    /// @param changedAt when it took something out or replaced it afterwards; null when it accepts
    static Fact offerAccepted(Offer offer, Store store, @Nullable Instant changedAt) {
        return new Fact(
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
                        .ageRestricted(offer.ageRestricted() ? Boolean.TRUE : null)
                        .load(load(offer))
                        .unattended(store.profile().unattended() ? Boolean.TRUE : null)
                        .changedAt(changedAt));
    }

    /// The store declined, or its offer was taken back for a reason of its own.
    static Fact offerDeclined(Offer offer, DeclineReason reason) {
        return new Fact(
                StoreOfferDeclined.TYPE,
                new StoreOfferDeclined(offer.orderId(), offer.id(), offer.storeId(), word(reason), Fault.STORE));
    }

    /// The store stayed silent.
    static Fact offerExpired(Offer offer) {
        return new Fact(StoreOfferExpired.TYPE, new StoreOfferExpired(offer.orderId(), offer.id(), offer.storeId()));
    }

    /// No store is left.
    static Fact routingFailed(UUID orderId, NobodyLeft reason, List<Candidate> candidates) {
        return new Fact(StoreRoutingFailed.TYPE, new StoreRoutingFailed(orderId, word(reason), candidates(candidates)));
    }

    /// The bag stands ready.
    static Fact orderReady(Offer offer) {
        return new Fact(
                StoreOrderReady.TYPE,
                new StoreOrderReady(offer.orderId(), offer.storeId(), Objects.requireNonNull(offer.readyAt())));
    }

    /// A counter order has its stock.
    static Fact counterReserved(Offer offer, Store store) {
        return new Fact(
                StoreCounterReserved.TYPE,
                new StoreCounterReserved(
                                offer.orderId(),
                                store.id(),
                                point(store),
                                offer.lines().stream()
                                        .map(RoutingFacts::reserved)
                                        .toList(),
                                money(offer.storeTotal()),
                                Objects.requireNonNull(offer.readyAt()),
                                offer.promiseAt())
                        .number(shortNumber(offer))
                        .ageRestricted(offer.ageRestricted() ? Boolean.TRUE : null)
                        .load(load(offer)));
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

    /// Candidates as they are told, and kept.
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
                        wordOrNull(candidate.passedOver()),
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

    /// The ordered item is named as the order names it, which may be by a barcode.
    private static StoreLine line(PackedLine line, String orderedAs) {
        boolean isSubstitute = line.substituteFor() != null;
        StoreLine wire = new StoreLine(
                        line.line(),
                        isSubstitute ? line.sku() : orderedAs,
                        line.quantity(),
                        StoreLine.Outcome.valueOf(line.outcome().name()),
                        money(line.storeUnitPrice()))
                .name(line.name())
                .substituteFor(isSubstitute ? orderedAs : null);
        Weight weight = line.weight();
        return weight == null
                ? wire
                : wire.weightGrams(weight.grams())
                        .pricePerKg(money(weight.pricePerKg()))
                        .weighed(line.weighed());
    }

    private static ReservedLine reserved(OfferedLine line) {
        ReservedLine wire =
                new ReservedLine(line.line(), line.orderedAs(), line.quantity(), money(line.storeUnitPrice()));
        Weight weight = line.weight();
        return weight == null ? wire : wire.weightGrams(weight.grams()).pricePerKg(money(weight.pricePerKg()));
    }

    private static Point point(Store store) {
        return new Point(
                store.profile().point().latitude(), store.profile().point().longitude());
    }

    private static Money money(io.yike.payments.Money money) {
        return new Money(money.amount(), money.currency());
    }
}
