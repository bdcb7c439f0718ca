package io.yike.order.adapter;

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
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Decides who may cancel an order for which reason, and who is at fault. The buyer is at fault for a buyer's reason,
/// and the store for a store's reason. A store that withdraws its own counter order or entered order is at fault too,
/// so the customer pays nothing. Only an operator can name another party.
final class CancellationRules {

    private CancellationRules() {}

    static CancelReason reason(String value) {
        return WireValues.constant(CancelReason.class, value);
    }

    static Fault fault(String value) {
        return WireValues.constant(Fault.class, value);
    }

    /// Returns the reason that applies if the caller gives none.
    static CancelReason defaultReason(Order order, Caller caller) {
        if (OrderAccess.isBuyer(order, caller)) {
            return CancelReason.CHANGED_MIND;
        }
        return caller.has(Role.OPERATOR) ? CancelReason.OTHER : CancelReason.ITEM_SOLD_OUT;
    }

    /// Returns the party at fault for the cancellation.
    ///
    /// @param namedFault the party that the caller named; null for none
    /// @throws ProblemException 422 if the caller may not give this reason or name a party
    static Fault fault(Order order, Caller caller, CancelReason reason, @Nullable Fault namedFault) {
        if (caller.has(Role.OPERATOR)) {
            return namedFault == null ? faultOf(order, reason) : namedFault;
        }
        if (namedFault != null) {
            throw Wire.refused("fault_not_possible", "Only operators can set the fault", "fault");
        }
        boolean buyersReason = switch (reason) {
            case CHANGED_MIND, ORDERED_BY_MISTAKE, WRONG_ADDRESS, TOO_SLOW -> true;
            case ITEM_SOLD_OUT, STORE_CLOSED, STORE_TOO_BUSY, OTHER, ROUND_TOO_SMALL, ROUND_CANCELLED -> false;
        };
        UUID buyingStoreId = order.buyingStoreId();
        boolean isCounter = buyingStoreId != null && caller.is(Role.STORE, buyingStoreId);
        if (!isCounter && !(buyersReason ? OrderAccess.isBuyer(order, caller) : isAcceptingStore(order, caller))) {
            throw Wire.refused("reason_not_possible", "The caller cannot use this cancellation reason", "reason");
        }
        boolean isCustomersChange = (reason == CancelReason.CHANGED_MIND || reason == CancelReason.TOO_SLOW)
                && order.delivery().isInTransit();
        return !buyersReason || (isCounter && !isCustomersChange) ? Fault.STORE : order.buyersFault();
    }

    private static Fault faultOf(Order order, CancelReason reason) {
        return switch (reason) {
            case CHANGED_MIND, ORDERED_BY_MISTAKE, WRONG_ADDRESS, TOO_SLOW -> order.buyersFault();
            case ITEM_SOLD_OUT, STORE_CLOSED, STORE_TOO_BUSY, ROUND_CANCELLED -> Fault.STORE;
            case OTHER, ROUND_TOO_SMALL -> Fault.NOBODY;
        };
    }

    /// Whether the caller is the store that accepted the order. A store that only has an offer declines it instead.
    private static boolean isAcceptingStore(Order order, Caller caller) {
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
