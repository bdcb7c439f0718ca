package io.yike.order.ordering;

import static io.yike.order.wire.EventValues.as;
import static io.yike.order.wire.EventValues.fault;
import static io.yike.order.wire.EventValues.money;
import static io.yike.order.wire.EventValues.moneyOrNull;
import static io.yike.order.wire.EventValues.point;
import static io.yike.order.wire.EventValues.pointOrNull;

import io.yike.contracts.event.BagLoad;
import io.yike.contracts.event.Collection;
import io.yike.contracts.event.OrderAccepted;
import io.yike.contracts.event.OrderAuthorised;
import io.yike.contracts.event.OrderCancelled;
import io.yike.contracts.event.OrderChangedToPickup;
import io.yike.contracts.event.OrderCompleted;
import io.yike.contracts.event.OrderLockerChoiceWanted;
import io.yike.contracts.event.OrderOffered;
import io.yike.contracts.event.OrderPassedOn;
import io.yike.contracts.event.OrderPickupMoved;
import io.yike.contracts.event.OrderPlaced;
import io.yike.contracts.event.OrderPostponed;
import io.yike.contracts.event.OrderReady;
import io.yike.contracts.event.OrderRedirected;
import io.yike.contracts.event.OrderRefunded;
import io.yike.contracts.event.OrderReturned;
import io.yike.contracts.event.OrderUnfulfilled;
import io.yike.contracts.event.OrderedLine;
import io.yike.contracts.event.PackedLine;
import io.yike.contracts.event.UnlistedGoods;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Listings;
import io.yike.order.ordering.domain.LockerCell;
import io.yike.order.ordering.domain.NextStore;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.ordering.domain.OwnDelivery;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.ordering.domain.PickupPlaces;
import io.yike.order.ordering.domain.ProgrammeOrders;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.ItemSource;
import io.yike.order.quoting.domain.Listing;
import io.yike.order.quoting.domain.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts an order's domain events to the events that are published to other services.
final class Announcements {

    private Announcements() {}

    /// An event to publish.
    ///
    /// @param type is the routing key, the CloudEvents type and the schema name
    private record Payload(String type, Object data) {}

    static List<OutgoingEvent> of(Order order, List<OrderEvent> events) {
        List<OutgoingEvent> outgoing = new ArrayList<>();
        for (OrderEvent event : events) {
            Payload payload = payload(order, event);
            if (payload != null) {
                long sequence = order.sequence() + outgoing.size() + 1;
                outgoing.add(new OutgoingEvent(payload.type(), order.id().toString(), sequence, payload.data())
                        .by(event.actor().role()));
            }
        }
        return outgoing;
    }

    private static @Nullable Payload payload(Order order, OrderEvent event) {
        UUID id = order.id();
        return switch (event) {
            case OrderEvent.Placed placed -> new Payload(OrderPlaced.TYPE, placed(order, placed));
            case OrderEvent.Authorised authorised ->
                new Payload(OrderAuthorised.TYPE, new OrderAuthorised(id, authorised.at(), authorised.routeUntil()));
            case OrderEvent.Offered(var _, var _, Offer offer) ->
                new Payload(OrderOffered.TYPE, new OrderOffered(id, offer.storeId(), offer.id(), offer.attempt()));
            case OrderEvent.Accepted accepted ->
                new Payload(OrderAccepted.TYPE, accepted(order, accepted.acceptance()));
            case OrderEvent.Repacked repacked ->
                new Payload(OrderAccepted.TYPE, accepted(order, repacked.acceptance()));
            case OrderEvent.Ready ready -> new Payload(OrderReady.TYPE, ready(order, ready));
            // store-service publishes a store's new address itself.
            case OrderEvent.PickupMoved(var at, var _, PickupPlace store) ->
                store == null
                        ? null
                        : new Payload(
                                OrderPickupMoved.TYPE,
                                new OrderPickupMoved(id, Objects.requireNonNull(store.name()), at)
                                        .placeSecondName(store.secondName())
                                        .window(windowOrNull(order.window())));
            case OrderEvent.Completed completed ->
                new Payload(
                        OrderCompleted.TYPE,
                        new OrderCompleted(id, completed.storeId(), money(completed.total()), completed.at())
                                .pickupPointId(order.agreement().pickupPointId()));
            case OrderEvent.Cancelled cancelled -> new Payload(OrderCancelled.TYPE, cancelled(order, cancelled));
            case OrderEvent.Unfulfilled unfulfilled ->
                new Payload(
                        OrderUnfulfilled.TYPE,
                        new OrderUnfulfilled(id, unfulfilled.ending().reason(), unfulfilled.at())
                                .destination(pointOrNull(order.placement().destination()))
                                .nextStore(order.state()
                                        .findNextStore()
                                        .map(store -> nextStore(order, store))
                                        .orElse(null)));
            case OrderEvent.Returned returned -> {
                Ending ending = returned.ending();
                yield new Payload(
                        OrderReturned.TYPE,
                        new OrderReturned(
                                        id,
                                        ending.reason(),
                                        fault(ending.fault()),
                                        money(ending.refund()),
                                        returned.at())
                                .storeId(returned.storeId()));
            }
            case OrderEvent.Redirected redirected -> new Payload(OrderRedirected.TYPE, redirected(order, redirected));
            case OrderEvent.ChangedToPickup changed ->
                new Payload(
                        OrderChangedToPickup.TYPE,
                        new OrderChangedToPickup(id, changed.storeId(), money(order.total()), changed.at()));
            case OrderEvent.Postponed postponed -> new Payload(OrderPostponed.TYPE, postponed(order, postponed));
            case OrderEvent.PassedOn passed ->
                new Payload(
                        OrderPassedOn.TYPE,
                        new OrderPassedOn(
                                        id,
                                        passed.storeId(),
                                        WireValues.wireValue(passed.reason()),
                                        passed.routeUntil(),
                                        passed.at())
                                .soldOutLines(passed.soldOutLines().isEmpty() ? null : passed.soldOutLines()));
            case OrderEvent.LockerChoiceWanted wanted ->
                new Payload(
                        OrderLockerChoiceWanted.TYPE,
                        new OrderLockerChoiceWanted(
                                id,
                                wanted.facilityId(),
                                wanted.alternatives().stream()
                                        .map(other -> new OrderLockerChoiceWanted.Alternative(
                                                        other.facilityId(),
                                                        other.facilityName(),
                                                        other.distanceMetres())
                                                .facilitySecondName(other.facilitySecondName()))
                                        .toList(),
                                wanted.until(),
                                wanted.at()));
            case OrderEvent.Refunded(var at, var _, Refund refund) ->
                new Payload(
                        OrderRefunded.TYPE,
                        new OrderRefunded(
                                        id,
                                        refund.id(),
                                        money(refund.amount()),
                                        WireValues.wireValue(refund.reason()),
                                        fault(refund.fault()),
                                        at)
                                .byHand(order.payBy().isRefundedByHand() ? Boolean.TRUE : null));
            case OrderEvent.OfferDeclined _,
                    OrderEvent.OfferExpired _,
                    OrderEvent.PickupReminded _,
                    OrderEvent.PickupCodeReissued _,
                    OrderEvent.PaidOtherwise _,
                    OrderEvent.HoursChanged _,
                    OrderEvent.Delivering _ -> null;
        };
    }

    private static OrderReady ready(Order order, OrderEvent.Ready event) {
        OrderReady ready = new OrderReady(order.id(), event.storeId(), event.readyAt())
                .roundId(order.agreement().roundId());
        return PickupPlaces.of(order)
                .map(place -> ready.placeName(place.name())
                        .placeSecondName(place.secondName())
                        .window(windowOrNull(order.window())))
                .orElse(ready);
    }

    private static io.yike.contracts.event.NextStore nextStore(Order order, NextStore store) {
        return new io.yike.contracts.event.NextStore(
                store.id(),
                store.name(),
                money(store.total()),
                store.promiseAt(),
                as(
                        io.yike.contracts.event.NextStore.PricedBy.class,
                        order.buyer().pricedBy()),
                store.secondName(),
                moneyOrNull(store.priceDifference()));
    }

    private static OrderPlaced placed(Order order, OrderEvent.Placed placed) {
        return new OrderPlaced(
                        order.id(),
                        as(OrderPlaced.Kind.class, order.placement().kind()),
                        as(OrderPlaced.Fulfilment.class, order.fulfilment()),
                        order.lines().stream().map(line -> ordered(order, line)).toList(),
                        as(OrderPlaced.PaymentMethod.class, order.payBy().shown()),
                        money(order.placement().goodsTotal()),
                        money(order.deliveryFee()),
                        placed.at())
                .platformId(order.platformId())
                .residentId(order.buyer().residentId())
                .reference(platformsReference(order))
                .toLocker(order.placement().toLocker() ? Boolean.TRUE : null)
                .storeId(order.placement().takenAt())
                .onlyStoreId(order.agreement().onlyStoreId())
                .chainId(order.agreement().sourcing().chainId())
                .roundId(order.agreement().roundId())
                .programmeId(order.agreement().programmeId())
                .substituteSkus(ProgrammeOrders.substituteSkus(order))
                .pricedBy(as(OrderPlaced.PricedBy.class, order.buyer().pricedBy()))
                .destination(pointOrNull(order.placement().destination()))
                .window(windowOrNull(order.window()))
                .quotedStoreId(
                        order.placement().takenAt() == null
                                ? order.agreement().quotedTerms().storeId()
                                : null)
                .pricedAtStoreId(
                        order.placement().takenAt() == null
                                ? order.agreement().quotedTerms().pricedAtStoreId()
                                : null)
                .quoteId(order.placement().quoteId());
    }

    /// Returns the reference if a platform placed the order. A resident's own text stays out of events.
    private static @Nullable String platformsReference(Order order) {
        return order.buyer().platformId() == null ? null : order.placement().reference();
    }

    private static OrderedLine ordered(Order order, Line line) {
        ItemSource.Unlisted unlisted = line.item().unlisted();
        return new OrderedLine(
                        line.number(),
                        line.item().sku(),
                        line.item().quantity(),
                        money(line.item().unitPrice()),
                        as(OrderedLine.Substitution.class, line.item().substitution()))
                .total(moneyOrNull(line.item().forAll()))
                .weightGrams(line.item().weightGrams())
                .seenAtStoreId(line.item().seenAtStoreId())
                .name(order.placement().takenAt() == null ? null : line.item().name())
                .unlisted(
                        unlisted == null
                                ? null
                                : new UnlistedGoods(
                                        Objects.requireNonNull(line.item().name()),
                                        unlisted.ageCheck(),
                                        unlisted.needsNoLicence()))
                .storePriceAtMost(moneyOrNull(line.item().storePriceAtMost()))
                .defaultStorePriceAtMost(
                        moneyOrNull(order.agreement().quotedTerms().defaultLimit(line.item())));
    }

    private static OrderAccepted accepted(Order order, Acceptance acceptance) {
        var load = acceptance.load();
        OwnDelivery ownDelivery = order.ownDelivery();
        var terms = order.fulfilment() == Fulfilment.DELIVERY
                ? order.agreement().cityTerms().settlement()
                : null;
        boolean isCollectedAtDoor = order.payBy().isAtTheDoor() && order.fulfilment() == Fulfilment.DELIVERY;
        return new OrderAccepted(
                        order.id(),
                        as(OrderAccepted.Kind.class, order.placement().kind()),
                        as(OrderAccepted.Fulfilment.class, order.fulfilment()),
                        acceptance.storeId(),
                        point(acceptance.storePoint()),
                        acceptance.lines().stream()
                                .filter(line -> line.quantity() > 0)
                                .map(line -> packed(order, line))
                                .toList(),
                        money(acceptance.goodsTotal()),
                        money(order.deliveryFee()),
                        money(order.total()),
                        acceptance.expectedReadyAt(),
                        acceptance.promiseAt(),
                        as(OrderAccepted.Unreachable.class, order.ifUnreachable()),
                        acceptance.acceptedAt())
                // A programme's office is not named, because dispatch-service gives the platform the buyer's rights.
                .platformId(order.buyer().platformId())
                .residentId(order.buyer().residentId())
                .destination(pointOrNull(order.placement().destination()))
                .deliveryTariff(terms == null ? null : money(terms.deliveryTariff()))
                .collect(
                        isCollectedAtDoor
                                ? new Collection(as(Collection.Method.class, order.payBy()), money(order.total()))
                                : null)
                .window(windowOrNull(order.window()))
                .load(load == null ? null : new BagLoad(load.grams(), load.millilitres(), load.cold(), load.urgent()))
                .cardAtDoor(isCollectedAtDoor ? order.agreement().cityTerms().cardAtDoor() : null)
                .number(acceptance.number())
                .ageRestricted(acceptance.ageRestricted())
                .unattended(acceptance.unattended())
                .incomplete(acceptance.isIncomplete() ? Boolean.TRUE : null)
                .reference(platformsReference(order))
                .programmeId(order.agreement().programmeId())
                .ownDelivery(ownDelivery == null ? null : as(OrderAccepted.OwnDelivery.class, ownDelivery))
                .entered(order.isEntered() ? Boolean.TRUE : null)
                .changedAt(acceptance.changedAt());
    }

    private static PackedLine packed(Order order, FilledLine line) {
        boolean substitute = line.outcome() == FilledLine.LineOutcome.SUBSTITUTED;
        Listing listing = Listings.ofPacked(order, line);
        // A store's till would take another store's SKU for one of its own.
        String sku = order.item(line.line()).mayHaveForeignSku() ? line.storeSku() : line.sku();
        return new PackedLine(line.line(), sku, line.quantity())
                .name(listing.name())
                .secondName(listing.secondName())
                .picture(listing.picture())
                .category(listing.category())
                .weightGrams(line.weightGrams())
                .substituteFor(substitute ? order.item(line.line()).sku() : null);
    }

    private static OrderCancelled cancelled(Order order, OrderEvent.Cancelled cancelled) {
        Ending ending = cancelled.ending();
        return new OrderCancelled(
                        order.id(),
                        as(OrderCancelled.From.class, lastPublishedStatus(order, cancelled)),
                        ending.reason(),
                        fault(ending.fault()),
                        money(ending.fee()),
                        money(ending.refund()),
                        cancelled.at())
                .actor(as(OrderCancelled.Actor.class, cancelled.actor().kind()))
                .storeId(cancelled.storeId())
                .meal(order.agreement().meal())
                .soldOutLines(cancelled.soldOutLines().isEmpty() ? null : cancelled.soldOutLines());
    }

    /// Returns the status that consumers saw last. A counter order is `accepted` before its store reports the
    /// reservation, but no acceptance has been published then, and a consumer must not wait for one.
    private static OrderStatus lastPublishedStatus(Order order, OrderEvent.Cancelled cancelled) {
        return cancelled.from() == OrderStatus.ACCEPTED
                        && order.state().findAcceptance().isEmpty()
                ? OrderStatus.PLACED
                : cancelled.from();
    }

    private static OrderPostponed postponed(Order order, OrderEvent.Postponed postponed) {
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        return new OrderPostponed(
                        order.id(),
                        Objects.requireNonNull(order.agreement().roundId(), "only a round is postponed"),
                        Objects.requireNonNull(order.agreement().onlyStoreId(), "a round has a store"),
                        Objects.requireNonNull(windowOrNull(postponed.window())),
                        postponed.at())
                .readyAt(acceptance == null ? null : acceptance.expectedReadyAt())
                .promiseAt(acceptance == null ? null : acceptance.promiseAt());
    }

    private static OrderRedirected redirected(Order order, OrderEvent.Redirected redirected) {
        LockerCell cell = redirected.cell();
        return cell == null
                ? new OrderRedirected(
                        order.id(),
                        point(Objects.requireNonNull(
                                order.placement().destination(), "a delivery must have a destination")),
                        redirected.at())
                : new OrderRedirected(order.id(), point(cell.point()), redirected.at())
                        .holdId(cell.holdId())
                        .facilityId(cell.facilityId())
                        .facilityName(cell.facilityName())
                        .facilitySecondName(cell.facilitySecondName())
                        .cell(cell.label());
    }

    private static io.yike.contracts.event.@Nullable Window windowOrNull(@Nullable Window window) {
        return window == null ? null : new io.yike.contracts.event.Window(window.start(), window.end());
    }
}
