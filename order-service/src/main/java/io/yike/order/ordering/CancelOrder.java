package io.yike.order.ordering;

import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelQuote;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.CancelTerms;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.DeliveryStop;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.ordering.domain.SoldOutLines;
import io.yike.order.quoting.BuyerTerms;
import io.yike.order.quoting.domain.CancellationRates;
import io.yike.order.quoting.domain.Fulfilment;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/// Ends an order before its handover, on request or at a deadline.
///
/// Only dispatch-service has the current position of a bag, so the delivery is stopped there first. The
/// order stays locked during that call: its terms cannot change once the delivery has been stopped.
@Component
public class CancelOrder {

    private final ChangeOrder changeOrder;
    private final DeliveryStops deliveries;
    private final BuyerTerms terms;
    private final Clock clock;

    CancelOrder(ChangeOrder changeOrder, DeliveryStops deliveries, BuyerTerms terms, Clock clock) {
        this.changeOrder = changeOrder;
        this.deliveries = deliveries;
        this.terms = terms;
        this.clock = clock;
    }

    /// Cancels an order on the terms that it was placed with. Runs in the caller's transaction.
    ///
    /// @param feeAtMost the maximum fee that the caller agreed to pay, in minor units
    /// @throws io.yike.kit.problem.ServiceUnavailable if the delivery cannot be stopped now
    public Optional<Decision> cancel(UUID orderId, CancelReason reason, Fault fault, Actor actor, long feeAtMost) {
        return cancel(orderId, reason, fault, actor, feeAtMost, SoldOutLines.UNNAMED);
    }

    /// Cancels an order likewise, and names the lines that are sold out.
    public Optional<Decision> cancel(
            UUID orderId, CancelReason reason, Fault fault, Actor actor, long feeAtMost, SoldOutLines lines) {
        return changeOrder.change(orderId, order -> lines.addTo(decide(order, reason, fault, actor, feeAtMost)));
    }

    private Decision decide(Order order, CancelReason reason, Fault fault, Actor actor, long feeAtMost) {
        CancelTerms agreedTerms = termsFor(order);
        Instant now = clock.instant();
        Decision decision = order.cancel(reason, fault, actor, agreedTerms, feeAtMost, now);
        if (!(decision instanceof Decision.Changed) || !hasDelivery(order)) {
            return decision;
        }
        CancelQuote.Possible inTransit = agreedTerms.inTransit(order, fault, now);
        boolean recall = inTransit.fee().amount() <= feeAtMost;
        return switch (deliveries.stop(order.id(), OrderStatus.CANCELLED, recall ? inTransit.fault() : null)) {
            case DeliveryStop.Stopped _ -> decision;
            case DeliveryStop.Returning returning ->
                order.with(order.delivery().after(returning)).cancel(reason, fault, actor, agreedTerms, feeAtMost, now);
            case DeliveryStop.InTransit _ -> new Decision.Forbidden(OrderRefusal.TERMS_CHANGED);
            case DeliveryStop.Ended _ -> new Decision.Forbidden(OrderRefusal.ORDER_FINAL);
        };
    }

    /// Cancels an order at the store's fault, unless its bag has left the store. Runs in the caller's transaction.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if the delivery cannot be stopped now
    public void cancelUnlessLeft(UUID orderId, CancelReason reason, Instant now) {
        timeOut(orderId, order -> order.cancel(reason, Fault.STORE, Actor.SYSTEM, termsFor(order), 0, now));
    }

    /// Ends an order whose store or courier has timed out, unless its bag has left the store after all.
    /// Runs in the caller's transaction.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if the delivery cannot be stopped now
    void timeOut(UUID orderId, Function<Order, Decision> trigger) {
        changeOrder.change(orderId, order -> {
            Decision decision = trigger.apply(order);
            if (decision instanceof Decision.Changed changed && hasDelivery(order)) {
                DeliveryStop stop =
                        deliveries.stop(orderId, changed.order().state().status(), null);
                if (!(stop instanceof DeliveryStop.Stopped)) {
                    return new Decision.Ignored("a delivery event will end the order");
                }
            }
            return decision;
        });
    }

    /// Returns the terms of a cancellation at this moment, without changing anything.
    public CancelQuote quote(Order order, Fault fault) {
        return termsFor(order).quote(order, fault, clock.instant());
    }

    /// Returns the terms for which a cancellation with `feeAtMost` was refused. If the order's own terms are
    /// within that limit, the bag was picked up and the event has not arrived yet.
    public CancelQuote termsAbove(Order order, Fault fault, long feeAtMost) {
        CancelQuote current = quote(order, fault);
        return current instanceof CancelQuote.Possible possible
                        && possible.fee().amount() <= feeAtMost
                ? termsFor(order).inTransit(order, fault, clock.instant())
                : current;
    }

    private static boolean hasDelivery(Order order) {
        return order.fulfilment() == Fulfilment.DELIVERY
                && order.state() instanceof OrderState.UnderWay
                && !order.isTest();
    }

    private CancelTerms termsFor(Order order) {
        CancellationRates rates = terms.keptRates(
                order.agreement().cityTerms().cancellation(), order.buyer().platformId());
        return new CancelTerms(rates.percentOfGoods(), rates.atMost(), rates.laterAtMost());
    }
}
