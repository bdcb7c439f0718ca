package io.yike.order.ordering;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.mandates.Mandates;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.ProgrammeTerms;
import io.yike.order.tracking.OrderVisibility;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Decides who can see an order. Operators and the buyer see all of it. The store that has the offer or accepted the
/// order sees only what it needs to fulfil it. The office of a programme sees only what it pays for.
///
/// A store's new owner sees no order that had ended at the handover, and is not the buyer of the former owner's counter
/// orders.
@Component
public class OrderAccess implements OrderVisibility {

    private final Orders orders;
    private final Mandates mandates;

    OrderAccess(Orders orders, Mandates mandates) {
        this.orders = orders;
        this.mandates = mandates;
    }

    @Override
    public Visibility of(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .map(order -> of(order, mandates.actingForIfHeld(order.buyer().residentId(), caller)))
                .orElse(Visibility.NOTHING);
    }

    /// Returns the caller. An agent with a mandate from the order's resident also gets that resident's rights.
    public Caller withMandate(UUID orderId, Caller caller) {
        return caller.has(Role.AGENT)
                ? mandates.actingForIfHeld(
                        orders.find(orderId)
                                .map(order -> order.buyer().residentId())
                                .orElse(null),
                        caller)
                : caller;
    }

    /// Returns the order if the caller may see at least part of it.
    ///
    /// @throws ProblemException 404 otherwise
    public Order get(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order -> of(order, caller) != Visibility.NOTHING)
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Returns any order, for a caller whose role is enough.
    ///
    /// @throws ProblemException 404 if it does not exist
    public Order getAny(UUID orderId) {
        return orders.find(orderId).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Returns the order if the caller is its buyer, or an agent with a mandate from its resident.
    ///
    /// @throws ProblemException 404 otherwise
    public Order getAsBuyer(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order ->
                        isBuyer(order, mandates.actingForIfHeld(order.buyer().residentId(), caller)))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Like [#getAsBuyer], but an operator gets any order.
    public Order getAsBuyerOrOperator(UUID orderId, Caller caller) {
        return caller.has(Role.OPERATOR) ? get(orderId, caller) : getAsBuyer(orderId, caller);
    }

    /// Returns the order if the caller is the store that accepted it.
    public Optional<Order> findAccepted(UUID orderId, Caller caller) {
        return orders.find(orderId)
                .filter(order -> order.state().findAcceptance().isPresent() && isAtStoreOf(order, caller));
    }

    public static Visibility of(Order order, Caller caller) {
        if (caller.has(Role.OPERATOR) || isBuyer(order, caller)) {
            return Visibility.EVERYTHING;
        }
        if (isOffice(order, caller)) {
            return Visibility.AS_OFFICE;
        }
        UUID storeId = OrderParties.storeId(order);
        return storeId != null && actsAsStore(order, storeId, caller) ? Visibility.AS_STORE : Visibility.NOTHING;
    }

    /// Whether the caller is the party that placed the order, or the resident it is for.
    public static boolean isBuyer(Order order, Caller caller) {
        UUID residentId = order.buyer().residentId();
        boolean placedIt = switch (order.buyer().role()) {
            case PLATFORM -> caller.is(Role.PLATFORM, order.buyer().id());
            case RESIDENT -> caller.is(Role.RESIDENT, order.buyer().id());
            case STORE ->
                caller.is(Role.STORE, order.buyer().id())
                        && !order.wasUnderFormerOwner(order.placement().placedAt());
        };
        return placedIt || (residentId != null && caller.is(Role.RESIDENT, residentId));
    }

    /// Whether the caller pays the subsidies of the order's programme. It has none of the buyer's rights.
    public static boolean isOffice(Order order, Caller caller) {
        ProgrammeTerms programme = order.agreement().reduction().programme();
        return programme != null && caller.is(Role.PLATFORM, programme.officeId());
    }

    public static boolean isAtStoreOf(Order order, Caller caller) {
        return order.state()
                .findStoreId()
                .map(store -> actsAsStore(order, store, caller))
                .orElse(false);
    }

    /// Whether the caller acts for this store of the order, unless the order ended under the store's former owner.
    public static boolean actsAsStore(Order order, UUID storeId, Caller caller) {
        return caller.is(Role.STORE, storeId)
                && order.state()
                        .findEndedAt()
                        .filter(order::wasUnderFormerOwner)
                        .isEmpty();
    }
}
