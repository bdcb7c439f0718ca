package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Fulfilment;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What calling an order off costs a buyer at fault: nothing before a store has accepted, a share while it prepares,
/// everything once the bag is ready or on the road. Free again once somebody else has let the buyer down, be it only by
/// promising it much later than was shown before.
///
/// @param percentOfGoods of the goods' total while the store prepares
/// @param atMost minor units
/// @param laterAtMost so much later than was shown may a store promise it
public record CancelTerms(int percentOfGoods, long atMost, Duration laterAtMost) {

    public CancelTerms {
        if (percentOfGoods < 0 || percentOfGoods > 100 || atMost < 0) {
            throw new IllegalArgumentException("percentOfGoods must be 0 to 100 and atMost must not be negative");
        }
    }

    /// What calling the order off now would cost, if `named` answers for it.
    public CancelQuote quote(Order order, Fault named, Instant now) {
        if (order.state() instanceof OrderState.Ended) {
            return new CancelQuote.NoLonger();
        }
        if (order.isAtUnattendedStore() && named.isTheBuyers()) {
            // Nothing is prepared, so cancelling is free until the goods leave the machine.
            return order.state() instanceof OrderState.Ready
                            || Dispensing.findEnd(order, now).isPresent()
                    ? new CancelQuote.NoLonger()
                    : new CancelQuote.Possible(named, order.nothing(), order.total());
        }
        return quote(order, named, order.delivery().bagIsOut(), now);
    }

    /// Returns the terms that apply to an accepted order if its bag has been picked up.
    public CancelQuote.Possible inTransit(Order order, Fault named, Instant now) {
        return quote(order, named, true, now);
    }

    private CancelQuote.Possible quote(Order order, Fault named, boolean bagIsOut, Instant now) {
        Fault fault =
                named.isTheBuyers() ? whoLetTheBuyerDown(order, bagIsOut, now).orElse(named) : named;
        Money fee = fault.isTheBuyers()
                ? ofTheBuyer(order, bagIsOut)
                : Money.zero(order.total().currency());
        return new CancelQuote.Possible(fault, fee, order.total().minus(fee));
    }

    private Money ofTheBuyer(Order order, boolean bagIsOut) {
        return switch (order.state()) {
            case OrderState.Placed _, OrderState.Authorised _, OrderState.Offered _ ->
                Money.zero(order.total().currency());
            case OrderState.Taken _, OrderState.Accepted _ -> bagIsOut ? order.total() : whilePreparing(order.goods());
            case OrderState.Ready _, OrderState.Ended _ -> order.total();
        };
    }

    private Money whilePreparing(Money goods) {
        return goods.percent(percentOfGoods).min(new Money(atMost, goods.currency()));
    }

    /// Whoever could not hand it over, put the promise off, or let it pass. A courier who was at the door in time has
    /// kept it,
    /// and so has a store that had packed in time what is fetched there.
    private Optional<Fault> whoLetTheBuyerDown(Order order, boolean bagIsOut, Instant now) {
        Delivery delivery = order.delivery();
        Fault failedBy = delivery.failedBy();
        if (failedBy != null) {
            return failedBy.isTheBuyers() ? Optional.empty() : Optional.of(failedBy);
        }
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        if (acceptance == null) {
            return Optional.empty();
        }
        // A store or courier that keeps the store's own promise is not at fault for an earlier quote.
        return whoMissed(acceptance.firstPromiseAt(), order, acceptance, bagIsOut, now)
                .or(() -> whoMissed(acceptance.agreedPromiseAt(), order, acceptance, bagIsOut, now)
                        .map(_ -> Fault.NOBODY));
    }

    private Optional<Fault> whoMissed(
            Instant promise, Order order, Acceptance acceptance, boolean bagIsOut, Instant now) {
        if (acceptance.promiseAt().isAfter(promise.plus(laterAtMost))) {
            return Optional.of(Fault.STORE);
        }
        boolean packedInTime =
                order.state().findReadyAt().filter(at -> !at.isAfter(promise)).isPresent();
        Instant atDoor = order.delivery().atDropoffAt();
        boolean kept =
                order.fulfilment() == Fulfilment.PICKUP ? packedInTime : atDoor != null && !atDoor.isAfter(promise);
        if (kept) {
            return Optional.empty();
        }
        if (now.isAfter(promise)) {
            return Optional.of(packedInTime || bagIsOut ? Fault.CARRIER : Fault.STORE);
        }
        Instant latest = order.window() == null ? promise : order.window().end();
        Instant expected = order.delivery() instanceof Delivery.Begun begun ? begun.dropoffEta() : null;
        return expected != null && expected.isAfter(latest.plus(laterAtMost))
                ? Optional.of(Fault.CARRIER)
                : Optional.empty();
    }
}
