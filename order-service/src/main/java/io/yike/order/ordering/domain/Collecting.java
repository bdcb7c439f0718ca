package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.CancellationRates;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Window;
import io.yike.payments.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides how long a buyer has to collect an order, and who is at fault if they do not.
public final class Collecting {

    /// How long after its window a bag waits at a pickup point. An organiser has no opening hours, and may record a
    /// hand-over late.
    public static final Duration AT_POINT = Duration.ofHours(24);

    /// How long after its window a meal waits for a person who is late.
    private static final Duration AFTER_MEAL = Duration.ofHours(1);

    private Collecting() {}

    /// Returns the pickup deadline: when the store has been open for `pickup` since the bag could be collected, but not
    /// before the end of the window.
    public static Instant deadline(Order order, Instant readyAt, Duration pickup) {
        Window window = order.window();
        if (window != null && order.agreement().pickupPointId() != null) {
            return later(readyAt, window.end()).plus(AT_POINT);
        }
        Instant deadline = closedTimes(order).afterOpenFor(pickup, collectableAt(order, readyAt));
        return window == null
                ? deadline
                : later(deadline, window.end().plus(order.agreement().meal() == null ? Duration.ZERO : AFTER_MEAL));
    }

    /// Returns the latest of the packing, a change to a pickup, and the start of the window.
    private static Instant collectableAt(Order order, Instant readyAt) {
        Window window = order.window();
        return later(
                later(readyAt, order.agreement().changes().changedToPickupAt()),
                window == null ? null : window.start());
    }

    /// Completes an accepted counter order whose goods the buyer has taken already.
    public static Decision confirmHandOver(Order order) {
        if (order.agreement().isHandedOver() && order.state() instanceof OrderState.Accepted(Acceptance bag)) {
            Money collected = order.payBy().isAtTheDoor() ? order.total() : null;
            return order.completed(bag, Actor.store(bag.storeId()), collected, order.updatedAt());
        }
        return order.ignored();
    }

    /// Completes a round's pickup without its code. The bag in the buyer's hand counts for more than the store's report
    /// that it is packed, unless an organiser taps before the window.
    public static Decision handOverByName(Order order, Actor store, boolean isByOrganiser, Instant at) {
        Window window = order.window();
        return order.state() instanceof OrderState.Accepted(Acceptance bag)
                        && order.fulfilment() == Fulfilment.PICKUP
                        && window != null
                        && !(isByOrganiser && at.isBefore(window.start()))
                ? order.completed(bag, store, order.payBy().isAtTheDoor() ? order.total() : null, at)
                : order.collect(store, at);
    }

    /// Handles new hours of the store that has the packed order.
    public static Decision changeHours(Order order, List<ClosedTimes.Period> coming, Instant at) {
        return switch (order.state()) {
            case OrderState.Waiting _, OrderState.Accepted _ -> new Decision.Early("not packed yet");
            case OrderState.Ready ready ->
                ready.closedTimes()
                        .changed(coming, at)
                        .<Decision>map(closed -> order.transition(
                                new OrderState.Ready(ready.acceptance(), ready.readyAt(), closed),
                                at,
                                new OrderEvent.HoursChanged(
                                        at, Actor.store(ready.acceptance().storeId()))))
                        .orElseGet(() -> new Decision.Ignored("later hours are known"));
            case OrderState.Ended _ -> order.ignored();
        };
    }

    /// Whether the buyer cannot collect the order now, because the store is closed unexpectedly.
    static boolean isKeptWaiting(Order order, Instant now) {
        return order.fulfilment() == Fulfilment.PICKUP
                && order.state() instanceof OrderState.Ready ready
                && ready.closedTimes().keepsBuyerWaiting(collectableAt(order, ready.readyAt()), now);
    }

    /// Handles a pickup order that was not collected in time. An unattended store is paid only for an order
    /// that it completed with the code.
    static Decision timeOut(Order order, Instant at) {
        if (order.state() instanceof OrderState.Accepted && order.isAtUnattendedStore()) {
            // The goods have not moved, so the order is cancelled and not returned.
            return order.findDispensingEnd(at).isPresent()
                    ? new Decision.Ignored("the store is dispensing")
                    : order.cancelled("not_collected", Fault.NOBODY, order.zero(), Actor.SYSTEM, at);
        }
        return order.state() instanceof OrderState.Ready ready && order.fulfilment() == Fulfilment.PICKUP
                ? order.returned(ready.acceptance(), "not_collected", fault(order, ready, at), at)
                : order.ignored();
    }

    /// A buyer need not come again for a bag that was packed after its window, and later than the tolerated delay. Nor
    /// is a buyer at fault if the store has not reopened.
    private static Fault fault(Order order, OrderState.Ready ready, Instant at) {
        if (order.isAtUnattendedStore()) {
            return Fault.NOBODY;
        }
        CancellationRates rates = order.agreement().cityTerms().cancellation();
        Window window = order.window();
        boolean wasPackedLate = rates != null
                && !order.isTest()
                && ready.readyAt().isAfter(ready.acceptance().promiseAt().plus(rates.laterAtMost()))
                && (window == null || ready.readyAt().isAfter(window.end()));
        return wasPackedLate || ready.closedTimes().staysClosedAt(at) ? Fault.STORE : Fault.RESIDENT;
    }

    private static ClosedTimes closedTimes(Order order) {
        return order.state() instanceof OrderState.Ready ready ? ready.closedTimes() : ClosedTimes.NONE;
    }

    private static Instant later(Instant one, @Nullable Instant other) {
        return other != null && other.isAfter(one) ? other : one;
    }
}
