package io.yike.order.ordering;

import io.yike.kit.deadline.Deadlines;
import io.yike.order.OrderSettings;
import io.yike.order.erasure.RecheckErasure;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.payments.SettlePayment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Carries out the consequences of an order's events in the same transaction: sets and clears deadlines, settles the
/// payment, calls the listeners, and posts to the ledger.
@Component
class FollowUp {

    private final Deadlines deadlines;
    private final SettlePayment settlePayment;
    private final PostToLedger postToLedger;
    private final RecheckErasure recheckErasure;
    private final OrderSettings.Waits waits;
    private final Duration contactRetention;
    private final OrderListeners listeners;

    FollowUp(
            Deadlines deadlines,
            SettlePayment settlePayment,
            PostToLedger postToLedger,
            RecheckErasure recheckErasure,
            OrderSettings settings,
            OrderListeners listeners) {
        this.deadlines = deadlines;
        this.settlePayment = settlePayment;
        this.postToLedger = postToLedger;
        this.recheckErasure = recheckErasure;
        this.waits = settings.waits();
        this.contactRetention = settings.keepsContacts();
        this.listeners = listeners;
    }

    /// Handles the events of one change.
    ///
    /// @param before the order's state before the change
    void follow(OrderState before, Order order, List<OrderEvent> events) {
        for (OrderEvent event : events) {
            follow(before, order, event);
            listeners.on(order, event);
        }
        postToLedger.post(order, events);
    }

    private void follow(OrderState before, Order order, OrderEvent event) {
        switch (event) {
            case OrderEvent.Authorised authorised -> {
                if (order.placement().takenAt() == null) {
                    set(order, OrderDeadline.ROUTING, authorised.routeUntil().plus(waits.routingGrace()));
                } else {
                    set(order, OrderDeadline.COUNTER_STORE, authorised.at().plus(waits.counterStore()));
                }
                TestRun run = order.agreement().testRun();
                if (run != null && !run.paused()) {
                    set(order, OrderDeadline.TEST_STEP, authorised.at());
                }
            }
            case OrderEvent.Offered offered -> {
                // A store must be able to accept for as long as its offer says.
                Instant expiresAt = offered.offer().expiresAt();
                if (order.state() instanceof OrderState.Offered current && expiresAt.isAfter(current.routeUntil())) {
                    set(order, OrderDeadline.ROUTING, expiresAt.plus(waits.routingGrace()));
                }
            }
            case OrderEvent.ChangedToPickup _ -> {
                if (order.state() instanceof OrderState.Ready ready) {
                    clear(order, OrderDeadline.COURIER);
                    setHandOverDeadlines(order, ready.readyAt());
                }
            }
            case OrderEvent.HoursChanged _ -> {
                if (order.state() instanceof OrderState.Ready ready && order.fulfilment() == Fulfilment.PICKUP) {
                    setHandOverDeadlines(order, ready.readyAt());
                }
            }
            case OrderEvent.PassedOn passed -> {
                clearDeadlinesOf(before, order);
                set(order, OrderDeadline.ROUTING, passed.routeUntil().plus(waits.routingGrace()));
            }
            case OrderEvent.PaidOtherwise _ -> settlePayment.changeMethod(order.id(), order.payBy());
            case OrderEvent.Postponed postponed ->
                moveDeadlines(order, postponed.window().end());
            case OrderEvent.Accepted accepted -> {
                clearDeadlinesOf(before, order);
                Instant expectedReadyAt = accepted.acceptance().expectedReadyAt();
                if (order.isAtUnattendedStore()) {
                    setHandOverDeadlines(order, expectedReadyAt);
                } else {
                    set(order, OrderDeadline.PACKING, packingDeadline(order, expectedReadyAt));
                }
            }
            case OrderEvent.Ready ready -> {
                clearDeadlinesOf(before, order);
                setHandOverDeadlines(order, ready.readyAt());
            }
            case OrderEvent.Delivering delivering -> {
                if ((delivering.step().detail() instanceof DeliveryStep.Detail.Unassigned
                                || delivering.step().detail() instanceof DeliveryStep.Detail.SentAgain)
                        && order.fulfilment() == Fulfilment.DELIVERY
                        && order.state() instanceof OrderState.Ready(var _, Instant readyAt, var _)) {
                    // The bag of a later window may not be due yet.
                    Instant waitsFrom = readyAt.isAfter(delivering.at()) ? readyAt : delivering.at();
                    set(order, OrderDeadline.COURIER, waitsFrom.plus(waits.courier()));
                }
                if (delivering.step().detail() instanceof DeliveryStep.Detail.Delivered delivered
                        && !(order.state() instanceof OrderState.Completed)) {
                    handedOverLate(order, delivered.collected(), delivering.at());
                }
            }
            case OrderEvent.Completed completed ->
                ended(before, order, amountToCapture(order, completed.collected()), completed.at());
            case OrderEvent.Cancelled cancelled ->
                endedWithoutHandOver(before, order, cancelled.ending(), cancelled.at());
            case OrderEvent.Returned returned -> endedWithoutHandOver(before, order, returned.ending(), returned.at());
            case OrderEvent.Unfulfilled unfulfilled ->
                ended(before, order, unfulfilled.ending().fee(), unfulfilled.at());
            case OrderEvent.Placed _,
                    OrderEvent.Repacked _,
                    OrderEvent.Refunded _,
                    OrderEvent.OfferDeclined _,
                    OrderEvent.OfferExpired _,
                    OrderEvent.PickupReminded _,
                    OrderEvent.Redirected _,
                    OrderEvent.PickupMoved _,
                    OrderEvent.LockerChoiceWanted _,
                    OrderEvent.PickupCodeReissued _ -> {
                // These events affect no deadline and no payment.
            }
        }
    }

    /// Sets the deadlines of the order's state again, for its new window.
    private void moveDeadlines(Order order, Instant windowEnd) {
        switch (order.state()) {
            case OrderState.Authorised _, OrderState.Offered _ ->
                set(order, OrderDeadline.ROUTING, windowEnd.plus(waits.routingGrace()));
            case OrderState.Accepted(Acceptance bag) ->
                set(order, OrderDeadline.PACKING, packingDeadline(order, bag.expectedReadyAt()));
            case OrderState.Ready ready -> setHandOverDeadlines(order, ready.readyAt());
            case OrderState.Placed _, OrderState.Taken _, OrderState.Ended _ -> {
                // No deadline counts from the window.
            }
        }
    }

    /// An organiser hands out bags that the store forgot to mark as ready, so they wait as long as the others.
    private Instant packingDeadline(Order order, Instant expectedReadyAt) {
        return order.agreement().pickupPointId() == null
                ? expectedReadyAt.plus(waits.packing())
                : Collecting.deadline(order, expectedReadyAt, waits.packing());
    }

    private void setHandOverDeadlines(Order order, Instant readyAt) {
        switch (order.fulfilment()) {
            case DELIVERY -> set(order, OrderDeadline.COURIER, readyAt.plus(waits.courier()));
            case PICKUP -> {
                Instant collectBy = Collecting.deadline(order, readyAt, waits.pickup());
                set(order, OrderDeadline.PICKUP, collectBy);
                set(order, OrderDeadline.PICKUP_FIRST_REMINDER, collectBy.minus(waits.firstReminder()));
                set(order, OrderDeadline.PICKUP_LAST_REMINDER, collectBy.minus(waits.lastReminder()));
            }
        }
    }

    /// Records the money that a courier collected for an order that was cancelled while the bag was in transit.
    private void handedOverLate(Order order, @Nullable Money collected, Instant at) {
        if (collected != null && order.payBy().isAtTheDoor()) {
            settlePayment.collect(order.id(), collected.min(order.total()), at);
        }
    }

    /// Settles an order that ended without a handover. Nothing is collected at the door then, so the cancellation
    /// fee of an order that is paid there remains a debt.
    private void endedWithoutHandOver(OrderState before, Order order, Ending ending, Instant at) {
        ended(before, order, order.payBy().isAtTheDoor() ? zero(order) : ending.fee(), at);
    }

    private void ended(OrderState before, Order order, Money due, Instant at) {
        clearDeadlinesOf(before, order);
        set(order, OrderDeadline.CONTACTS, at.plus(contactRetention));
        if (order.payBy() != PaymentMethod.NOTHING) {
            settlePayment.settle(order.id(), due, at);
        }
        UUID residentId = order.buyer().residentId();
        if (residentId != null) {
            recheckErasure.scheduleNow(residentId, at);
        }
    }

    /// Clears the deadlines of the state that the order has left.
    private void clearDeadlinesOf(OrderState before, Order order) {
        switch (before) {
            case OrderState.Placed _ -> {
                // The authorisation deadline belongs to the payment.
            }
            case OrderState.Authorised _, OrderState.Offered _ -> clear(order, OrderDeadline.ROUTING);
            case OrderState.Taken _ -> clear(order, OrderDeadline.COUNTER_STORE);
            case OrderState.Accepted(Acceptance acceptance)
            when acceptance.isAtUnattendedStore() -> clearPickupDeadlines(order);
            case OrderState.Accepted _ -> clear(order, OrderDeadline.PACKING);
            case OrderState.Ready _ -> {
                switch (order.fulfilment()) {
                    case DELIVERY -> clear(order, OrderDeadline.COURIER);
                    case PICKUP -> clearPickupDeadlines(order);
                }
            }
            case OrderState.Ended _ -> throw new IllegalStateException("an order can end only once");
        }
    }

    private void clearPickupDeadlines(Order order) {
        clear(order, OrderDeadline.PICKUP, OrderDeadline.PICKUP_FIRST_REMINDER, OrderDeadline.PICKUP_LAST_REMINDER);
    }

    /// Returns the amount to capture for a completed order. It never exceeds the order's total.
    private static Money amountToCapture(Order order, @Nullable Money collected) {
        if (!order.payBy().isAtTheDoor()) {
            return order.total();
        }
        return collected == null ? zero(order) : collected.min(order.total());
    }

    private static Money zero(Order order) {
        return Money.zero(order.total().currency());
    }

    private void set(Order order, OrderDeadline deadline, Instant due) {
        deadlines.set(deadline.kind(), order.id().toString(), due);
    }

    private void clear(Order order, OrderDeadline... kinds) {
        for (OrderDeadline deadline : kinds) {
            deadlines.clear(deadline.kind(), order.id().toString());
        }
    }
}
