package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Fulfilment;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Computes the cancellation fee of a buyer at fault: nothing before a store has accepted, a share while the store
/// prepares the order, and the total once the bag is ready or in transit. Cancelling is free again if another party has
/// failed the buyer, which includes a promise much later than the one shown before. A bag that is packed long before
/// its window still counts as being prepared.
///
/// @param percentOfGoods the share of the goods' total while the store prepares the order
/// @param atMost the upper limit of that share, in minor units
/// @param laterAtMost the delay beyond the time first shown that the buyer must accept
public record CancelTerms(int percentOfGoods, long atMost, Duration laterAtMost) {

    public CancelTerms {
        if (percentOfGoods < 0 || percentOfGoods > 100 || atMost < 0) {
            throw new IllegalArgumentException("percentOfGoods must be 0 to 100 and atMost must not be negative");
        }
    }

    /// Returns the terms of cancelling the order now, if `named` is the party at fault.
    public CancelQuote quote(Order order, Fault namedFault, Instant now) {
        if (order.state() instanceof OrderState.Ended) {
            return new CancelQuote.NotPossible();
        }
        if (order.isAtUnattendedStore() && namedFault.isBuyerSide()) {
            // Nothing is prepared, so cancelling is free until the goods leave the machine.
            return order.state() instanceof OrderState.Ready
                            || order.findDispensingEnd(now).isPresent()
                    ? new CancelQuote.NotPossible()
                    : new CancelQuote.Possible(namedFault, order.zero(), order.total());
        }
        return quote(order, namedFault, order.delivery().isInTransit(), now);
    }

    /// Returns the terms that apply to an accepted order if its bag has been picked up.
    public CancelQuote.Possible inTransit(Order order, Fault namedFault, Instant now) {
        return quote(order, namedFault, true, now);
    }

    private CancelQuote.Possible quote(Order order, Fault namedFault, boolean inTransit, Instant now) {
        Fault fault = namedFault.isBuyerSide()
                ? findOtherPartyAtFault(order, inTransit, now).orElse(namedFault)
                : namedFault;
        Money fee = fault.isBuyerSide()
                ? buyerFee(order, inTransit, now)
                : Money.zero(order.total().currency());
        return new CancelQuote.Possible(fault, fee, order.total().minus(fee));
    }

    private Money buyerFee(Order order, boolean inTransit, Instant now) {
        return switch (order.state()) {
            case OrderState.Placed _, OrderState.Authorised _, OrderState.Offered _ ->
                Money.zero(order.total().currency());
            case OrderState.Taken _, OrderState.Accepted _ -> inTransit ? order.total() : preparationFee(order.goods());
            case OrderState.Ready _ ->
                !inTransit && order.isAheadOfWindow(now) ? preparationFee(order.goods()) : order.total();
            case OrderState.Ended _ -> order.total();
        };
    }

    private Money preparationFee(Money goods) {
        return goods.percent(percentOfGoods).min(new Money(atMost, goods.currency()));
    }

    /// Returns the party that failed to hand the order over or to find a courier, closed its doors, postponed the
    /// promise, or missed it. The store that has a pickup order now is not at fault for its change of place.
    ///
    /// The promise is kept if the courier reached the door in time, or if the store packed a
    /// pickup order in time.
    private Optional<Fault> findOtherPartyAtFault(Order order, boolean inTransit, Instant now) {
        Delivery delivery = order.delivery();
        Fault failedBy = delivery.failedBy();
        if (failedBy != null && !order.isChangedToPickup()) {
            return failedBy.isBuyerSide() ? Optional.empty() : Optional.of(failedBy);
        }
        if ((order.postponedAt() != null && !inTransit) || Collecting.isKeptWaiting(order, now)) {
            return Optional.of(Fault.STORE);
        }
        if (delivery.courierWantedAt() != null && order.fulfilment() == Fulfilment.DELIVERY && !inTransit) {
            return Optional.of(Fault.CARRIER);
        }
        if (PickupPlaces.of(order).map(PickupPlace::changedAt).isPresent()) {
            return Optional.of(Fault.NOBODY);
        }
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        if (acceptance == null) {
            return Optional.empty();
        }
        // A store or courier that keeps the store's own promise is not at fault for an earlier quote.
        return findLateParty(acceptance.firstPromiseAt(), order, acceptance, inTransit, now)
                .or(() -> findLateParty(acceptance.agreedPromiseAt(), order, acceptance, inTransit, now)
                        .map(_ -> Fault.NOBODY));
    }

    private Optional<Fault> findLateParty(
            Instant promise, Order order, Acceptance acceptance, boolean inTransit, Instant now) {
        if (acceptance.promiseAt().isAfter(promise.plus(laterAtMost))) {
            return Optional.of(Fault.STORE);
        }
        boolean packedInTime =
                order.state().findReadyAt().filter(at -> !at.isAfter(promise)).isPresent();
        Instant atDoor = order.delivery().atDropoffAt();
        boolean isPromiseKept =
                order.fulfilment() == Fulfilment.PICKUP ? packedInTime : atDoor != null && !atDoor.isAfter(promise);
        if (isPromiseKept) {
            return Optional.empty();
        }
        if (now.isAfter(promise)) {
            return Optional.of(packedInTime || inTransit ? Fault.CARRIER : Fault.STORE);
        }
        Instant latest = order.window() == null ? promise : order.window().end();
        Instant expected = order.delivery() instanceof Delivery.Begun begun && !order.isChangedToPickup()
                ? begun.dropoffEta()
                : null;
        return expected != null && expected.isAfter(latest.plus(laterAtMost))
                ? Optional.of(Fault.CARRIER)
                : Optional.empty();
    }
}
