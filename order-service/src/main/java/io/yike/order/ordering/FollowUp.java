package io.yike.order.ordering;

import io.yike.kit.deadline.Deadlines;
import io.yike.order.OrderSettings;
import io.yike.order.erasing.RecheckErasure;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.Ending;
import io.yike.order.ordering.domain.Filled;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.TestRun;
import io.yike.order.paying.SettlePayment;
import io.yike.order.paying.domain.PaymentMethod;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.renewing.TakeOldBack;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// What follows from what happened to an order, in the same transaction: which time limits run now, what becomes of
/// its money, and who is owed what.
@Component
class FollowUp {

    private final Deadlines deadlines;
    private final SettlePayment settlePayment;
    private final KeepBooks books;
    private final IssuePickupCode issuePickupCode;
    private final PickupCodes pickupCodes;
    private final AskLocker askLocker;
    private final TakeOldBack takeOldBack;
    private final RecheckErasure lookAgain;
    private final OrderSettings.Waits waits;
    private final Duration keepsContacts;
    private final long takeBackFrom;

    FollowUp(
            Deadlines deadlines,
            SettlePayment settlePayment,
            KeepBooks books,
            IssuePickupCode issuePickupCode,
            PickupCodes pickupCodes,
            AskLocker askLocker,
            TakeOldBack takeOldBack,
            RecheckErasure lookAgain,
            OrderSettings settings) {
        this.deadlines = deadlines;
        this.settlePayment = settlePayment;
        this.books = books;
        this.issuePickupCode = issuePickupCode;
        this.pickupCodes = pickupCodes;
        this.askLocker = askLocker;
        this.takeOldBack = takeOldBack;
        this.lookAgain = lookAgain;
        this.waits = settings.waits();
        this.keepsContacts = settings.keepsContacts();
        this.takeBackFrom = settings.basket().takeBackFrom();
    }

    /// @param before where the order stood
    void follow(OrderState before, Order order, List<OrderEvent> events) {
        events.forEach(event -> follow(before, order, event));
        books.follow(order, events);
    }

    private void follow(OrderState before, Order order, OrderEvent event) {
        switch (event) {
            case OrderEvent.Authorised authorised -> {
                if (order.takenAt() == null) {
                    set(order, OrderDeadline.ROUTING, authorised.routeUntil().plus(waits.routingGrace()));
                } else {
                    set(order, OrderDeadline.COUNTER_STORE, authorised.at().plus(waits.counterStore()));
                }
                TestRun run = order.agreement().testRun();
                if (run != null && !run.paused()) {
                    set(order, OrderDeadline.TEST_STEP, authorised.at());
                }
            }
            case OrderEvent.Accepted accepted -> {
                clearWaitsOf(before, order);
                Instant expectedReadyAt = accepted.acceptance().expectedReadyAt();
                if (order.isAtUnattendedStore()) {
                    waitForWhoFetchesIt(order, expectedReadyAt);
                } else {
                    set(order, OrderDeadline.PACKING, expectedReadyAt.plus(waits.packing()));
                }
                if (order.fulfilment() == Fulfilment.PICKUP) {
                    issuePickupCode.issue(order.id(), accepted.at());
                }
                if (order.toLocker()) {
                    askLocker.ask(order, accepted.at());
                }
                askForTakeBack(order, accepted);
            }
            case OrderEvent.Ready ready -> {
                clearWaitsOf(before, order);
                waitForWhoFetchesIt(order, ready.readyAt());
            }
            case OrderEvent.Delivering delivering -> {
                if (delivering.step().what() instanceof DeliveryStep.What.Unassigned
                        && order.state() instanceof OrderState.Ready) {
                    set(order, OrderDeadline.COURIER, delivering.at().plus(waits.courier()));
                }
                if (delivering.step().what() instanceof DeliveryStep.What.Delivered delivered
                        && !(order.state() instanceof OrderState.Completed)) {
                    handedOverLate(order, delivered.collected(), delivering.at());
                    giveUpLocker(order, delivering.at());
                }
                if (delivering.step().what() instanceof DeliveryStep.What.Returned
                        && order.state() instanceof OrderState.Ended) {
                    giveUpLocker(order, delivering.at());
                }
            }
            case OrderEvent.Completed completed ->
                ended(before, order, takenFor(order, completed.collected()), completed.at());
            case OrderEvent.Cancelled cancelled -> endedOtherwise(before, order, cancelled.ending(), cancelled.at());
            case OrderEvent.Returned returned -> endedOtherwise(before, order, returned.ending(), returned.at());
            case OrderEvent.Unfulfilled unfulfilled -> {
                ended(before, order, unfulfilled.ending().fee(), unfulfilled.at());
                withdrawTakeBack(order, unfulfilled.at());
            }
            case OrderEvent.Repacked repacked -> {
                if (order.takesOldOnes()) {
                    takeOldBack.lookAgain(order.id(), newOnes(repacked.acceptance()), repacked.at());
                }
            }
            case OrderEvent.Placed _,
                    OrderEvent.Refunded _,
                    OrderEvent.Offered _,
                    OrderEvent.OfferDeclined _,
                    OrderEvent.OfferExpired _,
                    OrderEvent.PickupReminded _,
                    OrderEvent.Redirected _,
                    OrderEvent.LockerChoiceWanted _,
                    OrderEvent.PickupCodeReissued _ -> {
                // Nothing waits for these.
            }
        }
    }

    private void waitForWhoFetchesIt(Order order, Instant readyAt) {
        switch (order.fulfilment()) {
            case DELIVERY -> set(order, OrderDeadline.COURIER, readyAt.plus(waits.courier()));
            case PICKUP -> {
                Instant collectBy = order.collectBy(readyAt, waits.pickup());
                set(order, OrderDeadline.PICKUP, collectBy);
                set(order, OrderDeadline.PICKUP_FIRST_REMINDER, collectBy.minus(waits.firstReminder()));
                set(order, OrderDeadline.PICKUP_LAST_REMINDER, collectBy.minus(waits.lastReminder()));
            }
        }
    }

    /// The courier had the bag when the order was called off, and handed it over. What was paid for it is not lost.
    private void handedOverLate(Order order, @Nullable Money collected, Instant at) {
        if (collected != null && order.payBy().isAtTheDoor()) {
            settlePayment.collect(order.id(), collected.min(order.total()), at);
        }
    }

    /// At the door only a hand-over brings money; a fee for calling off stays a debt.
    private void endedOtherwise(OrderState before, Order order, Ending ending, Instant at) {
        ended(before, order, order.payBy().isAtTheDoor() ? nothing(order) : ending.fee(), at);
        withdrawTakeBack(order, at);
    }

    private void withdrawTakeBack(Order order, Instant at) {
        if (order.takesOldOnes()) {
            takeOldBack.withdraw(order.id(), at);
        }
    }

    private void giveUpLocker(Order order, Instant at) {
        if (order.toLocker()) {
            askLocker.ended(order, at);
        }
    }

    private void askForTakeBack(Order order, OrderEvent.Accepted accepted) {
        UUID residentId = order.buyer().residentId();
        Coordinate place = order.destination();
        if (order.takesOldOnes() && residentId != null && place != null) {
            takeOldBack.ask(
                    order.id(),
                    residentId,
                    newOnes(accepted.acceptance()),
                    place,
                    accepted.acceptance().promiseAt(),
                    accepted.at());
        }
    }

    /// What is in the bag and worth fetching an old one for, by line.
    private Map<Integer, Integer> newOnes(Acceptance acceptance) {
        return acceptance.lines().stream()
                .filter(line -> line.unitPrice().amount() >= takeBackFrom)
                .collect(Collectors.toMap(Filled::line, Filled::quantity, Integer::sum));
    }

    private void ended(OrderState before, Order order, Money due, Instant at) {
        clearWaitsOf(before, order);
        set(order, OrderDeadline.CONTACTS, at.plus(keepsContacts));
        if (order.fulfilment() == Fulfilment.PICKUP) {
            pickupCodes.release(order.id());
        }
        if (order.toLocker()) {
            clear(order, OrderDeadline.LOCKER, OrderDeadline.LOCKER_CHOICE);
        }
        giveUpLocker(order, at);
        if (order.payBy() != PaymentMethod.NOTHING) {
            settlePayment.settle(order.id(), due, at);
        }
        UUID residentId = order.buyer().residentId();
        if (residentId != null) {
            lookAgain.soon(residentId, at);
        }
    }

    /// Nobody waits any more for what an order waited for there.
    private void clearWaitsOf(OrderState before, Order order) {
        switch (before) {
            case OrderState.Placed _ -> {
                // Its payment has a deadline of its own.
            }
            case OrderState.Authorised _, OrderState.Offered _ -> clear(order, OrderDeadline.ROUTING);
            case OrderState.Taken _ -> clear(order, OrderDeadline.COUNTER_STORE);
            case OrderState.Accepted(Acceptance acceptance) when acceptance.hasNoStaff() -> clearPickupWaits(order);
            case OrderState.Accepted _ -> clear(order, OrderDeadline.PACKING);
            case OrderState.Ready _ -> {
                switch (order.fulfilment()) {
                    case DELIVERY -> clear(order, OrderDeadline.COURIER);
                    case PICKUP -> clearPickupWaits(order);
                }
            }
            case OrderState.Ended _ -> throw new IllegalStateException("an order can end only once");
        }
    }

    private void clearPickupWaits(Order order) {
        clear(order, OrderDeadline.PICKUP, OrderDeadline.PICKUP_FIRST_REMINDER, OrderDeadline.PICKUP_LAST_REMINDER);
    }

    /// What is to be taken of an order that was handed over: never more than was agreed to.
    private static Money takenFor(Order order, @Nullable Money collected) {
        if (!order.payBy().isAtTheDoor()) {
            return order.total();
        }
        return collected == null ? nothing(order) : collected.min(order.total());
    }

    private static Money nothing(Order order) {
        return Money.zero(order.total().currency());
    }

    private void set(Order order, OrderDeadline deadline, Instant due) {
        deadlines.set(deadline.kind(), order.id().toString(), due);
    }

    private void clear(Order order, OrderDeadline... which) {
        for (OrderDeadline deadline : which) {
            deadlines.clear(deadline.kind(), order.id().toString());
        }
    }
}
