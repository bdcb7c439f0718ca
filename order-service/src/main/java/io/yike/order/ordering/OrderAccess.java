package io.yike.order.ordering;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import io.yike.order.ordering.domain.Order;
import io.yike.order.tracking.OrderSight;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Operators and whoever bought it see an order whole; the store that has been asked or has it sees what a store
/// needs.
@Component
public class OrderAccess implements OrderSight {

    private final Orders orders;
    private final Mandates mandates;

    OrderAccess(Orders orders, Mandates mandates) {
        this.orders = orders;
        this.mandates = mandates;
    }

    @Override
    public Sight of(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .map(order -> of(order, mandates.actingForIfHeld(order.buyer().residentId(), caller)))
                .orElse(Sight.NOTHING);
    }

    /// The caller, who as an agent sees and does what the resident may whose order it is, once they have agreed.
    public Caller reader(UUID orderId, Caller caller) {
        return caller.has(Role.AGENT)
                ? mandates.actingForIfHeld(
                        orders.find(orderId)
                                .map(order -> order.buyer().residentId())
                                .orElse(null),
                        caller)
                : caller;
    }

    /// The order, if the caller may see any of it.
    ///
    /// @throws ProblemException 404 otherwise
    public Order get(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order -> of(order, caller) != Sight.NOTHING)
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Returns the order if the caller is its buyer, or an agent with a mandate from its resident.
    ///
    /// @throws ProblemException 404 otherwise
    public Order bought(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order ->
                        isBuyer(order, mandates.actingForIfHeld(order.buyer().residentId(), caller)))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Like [#bought], but an operator gets any order.
    public Order boughtOrOverseen(UUID orderId, Caller caller) {
        return caller.has(Role.OPERATOR) ? get(orderId, caller) : bought(orderId, caller);
    }

    /// Returns the order if the caller is the store that accepted it.
    public Optional<Order> findAccepted(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order -> order.state().findAcceptance().isPresent() && isAtStoreOf(order, caller));
    }

    public static Sight of(Order order, Caller caller) {
        if (caller.has(Role.OPERATOR) || isBuyer(order, caller)) {
            return Sight.EVERYTHING;
        }
        return isAtStoreOf(order, caller) ? Sight.AS_STORE : Sight.NOTHING;
    }

    /// The party that placed it, the resident it is for, and the office of its programme.
    public static boolean isBuyer(Order order, Caller caller) {
        UUID residentId = order.buyer().residentId();
        boolean placedIt = switch (order.buyer().role()) {
            case PLATFORM -> caller.is(Role.PLATFORM, order.buyer().id());
            case RESIDENT -> caller.is(Role.RESIDENT, order.buyer().id());
            case STORE -> caller.is(Role.STORE, order.buyer().id());
        };
        UUID platformId = order.platformId();
        return placedIt
                || (residentId != null && caller.is(Role.RESIDENT, residentId))
                || (platformId != null && caller.is(Role.PLATFORM, platformId));
    }

    public static boolean isAtStoreOf(Order order, Caller caller) {
        return order.state()
                .findStoreId()
                .map(store -> caller.is(Role.STORE, store))
                .orElse(false);
    }
}
