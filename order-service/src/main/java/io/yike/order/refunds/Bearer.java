package io.yike.order.refunds;

import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.settlement.Parties;
import java.util.Optional;

/// A party that can bear a refund of an order.
enum Bearer {
    STORE(Fault.STORE),
    CARRIER(Fault.CARRIER),
    PLATFORM(Fault.PLATFORM),
    CITY(Fault.NOBODY);

    private final Fault fault;

    Bearer(Fault fault) {
        this.fault = fault;
    }

    /// The fault that is recorded with its refund.
    Fault fault() {
        return fault;
    }

    /// Returns its account; empty if the order has no such party. A store that delivers is no separate carrier.
    Optional<String> findAccount(Order order) {
        return switch (this) {
            case STORE -> Optional.ofNullable(OrderParties.storeId(order)).map(Parties::store);
            case CARRIER ->
                Optional.ofNullable(order.delivery().carrier())
                        .filter(_ -> !order.delivery().handledByTheStore());
            case PLATFORM -> Optional.ofNullable(order.buyer().platformId()).map(_ -> OrderParties.buyer(order));
            case CITY -> Optional.of(Parties.CITY);
        };
    }

    /// Returns the bearer that a fault stands for. Without a party at fault, the store gives back its own share.
    static Bearer of(Fault fault, Order order) {
        return switch (fault) {
            case STORE, RESIDENT, NOBODY -> STORE;
            case COURIER, CARRIER -> CARRIER.orElse(STORE, order);
            case PLATFORM -> PLATFORM.orElse(CITY, order);
        };
    }

    /// Returns the bearer to suggest to an operator. The store bears a debt that it was never paid.
    static Bearer usualFor(RefundReason reason, Order order) {
        boolean isDebt = order.payBy().isAtTheDoor() && !(order.state() instanceof OrderState.Completed);
        return switch (reason) {
            case ITEM_MISSING, ITEM_DAMAGED, WRONG_ITEM, CHARGED_BY_MISTAKE -> STORE;
            case LATE -> of(ClaimRefund.lateParty(order), order);
            case GOODWILL, OTHER -> isDebt ? STORE : CITY;
        };
    }

    private Bearer orElse(Bearer other, Order order) {
        return findAccount(order).isPresent() ? this : other;
    }
}
