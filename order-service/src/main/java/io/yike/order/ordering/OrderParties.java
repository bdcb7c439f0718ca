package io.yike.order.ordering;

import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.settlement.Parties;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The ledger accounts of an order's parties.
public final class OrderParties {

    private OrderParties() {}

    public static @Nullable UUID storeId(Order order) {
        return order.state().findStoreId().orElse(order.buyingStoreId());
    }

    public static String store(Order order) {
        UUID storeId = storeId(order);
        return storeId == null ? seller(order) : Parties.store(storeId);
    }

    public static String buyer(Order order) {
        return order.buyer().party();
    }

    /// Returns the seller's account: the platform that placed the order, or else the city.
    public static String seller(Order order) {
        return order.buyer().platformId() == null ? Parties.CITY : buyer(order);
    }

    /// The account that owes the buyer's money as long as nothing is collected at the door.
    public static String debtor(Order order) {
        if (order.payBy().isAtTheDoor() || order.payBy() == PaymentMethod.PAID_ALREADY) {
            return buyer(order);
        }
        UUID payee = order.agreement().payeeStoreId();
        if (payee != null) {
            return Parties.store(payee);
        }
        return order.payBy() == PaymentMethod.CREDIT ? Parties.CREDIT : Parties.PROVIDER;
    }

    /// Whether a store's own order has ended without the handover at which its customer was to pay.
    static boolean isUnpaidToStore(Order order) {
        return order.buyingStoreId() != null
                && order.payBy().isAtTheDoor()
                && !(order.state() instanceof OrderState.Completed);
    }

    /// Returns the account of the party that carries the order, which can be the store; null if there is none.
    public static @Nullable String carrier(Order order) {
        return order.delivery().handledByTheStore()
                ? store(order)
                : order.delivery().carrier();
    }
}
