package io.yike.order.ordering.adapter;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.wire.Wire;
import org.jspecify.annotations.Nullable;

/// Who may call an order off for which reason, and who answers for it. The buyer answers for the buyer's reasons, the
/// store for the store's; only an operator may say otherwise.
final class Cancelling {

    private Cancelling() {}

    static CancelReason reason(String word) {
        return WireValues.constant(CancelReason.class, word);
    }

    static Fault fault(String word) {
        return WireValues.constant(Fault.class, word);
    }

    /// What the caller would say without a better reason.
    static CancelReason plainReason(Order order, Caller caller) {
        if (OrderAccess.isBuyer(order, caller)) {
            return CancelReason.CHANGED_MIND;
        }
        return caller.has(Role.OPERATOR) ? CancelReason.OTHER : CancelReason.ITEM_SOLD_OUT;
    }

    /// Who answers for it.
    ///
    /// @param named who is at fault, if the caller says so
    /// @throws ProblemException 422 if the caller cannot say this; 404 if the order is not theirs to call off
    static Fault fault(Order order, Caller caller, CancelReason reason, @Nullable Fault named) {
        if (caller.has(Role.OPERATOR)) {
            return named == null ? faultOf(order, reason) : named;
        }
        if (named != null) {
            throw Wire.refused("fault_not_possible", "Only operators can set the fault", "fault");
        }
        boolean buyersReason = switch (reason) {
            case CHANGED_MIND, ORDERED_BY_MISTAKE, WRONG_ADDRESS, TOO_SLOW -> true;
            case ITEM_SOLD_OUT, STORE_CLOSED, STORE_TOO_BUSY, OTHER, ROUND_TOO_SMALL, ROUND_CANCELLED -> false;
        };
        boolean possible = reason != CancelReason.OTHER
                && (buyersReason ? OrderAccess.isBuyer(order, caller) : hasIt(order, caller));
        if (!possible) {
            throw Wire.refused("reason_not_possible", "The caller cannot use this cancellation reason", "reason");
        }
        return faultOf(order, reason);
    }

    private static Fault faultOf(Order order, CancelReason reason) {
        return switch (reason) {
            case CHANGED_MIND, ORDERED_BY_MISTAKE, WRONG_ADDRESS, TOO_SLOW -> order.buyersFault();
            case ITEM_SOLD_OUT, STORE_CLOSED, STORE_TOO_BUSY, ROUND_CANCELLED -> Fault.STORE;
            case OTHER, ROUND_TOO_SMALL -> Fault.NOBODY;
        };
    }

    /// The store has accepted it; one that has merely been asked declines the offer instead.
    private static boolean hasIt(Order order, Caller caller) {
        return !(order.state() instanceof OrderState.Offered) && OrderAccess.isAtStoreOf(order, caller);
    }

    static Actor actor(Order order, Caller caller) {
        if (OrderAccess.isBuyer(order, caller)) {
            return Actor.of(order.buyer());
        }
        if (caller.has(Role.OPERATOR)) {
            return new Actor(Actor.Kind.OPERATOR, caller.subject());
        }
        return order.state()
                .findStoreId()
                .map(Actor::store)
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }
}
