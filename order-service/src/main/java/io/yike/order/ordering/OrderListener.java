package io.yike.order.ordering;

import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.payments.ledger.Journal;

/// A feature that reacts to the changes of orders. It runs in the transaction that holds the lock on the order.
///
/// Every listener receives every order, so it must recognise its own orders without running a statement.
public interface OrderListener {

    /// The sequence in which the listeners run.
    enum Position {
        PICKUP_CODE,
        LOCKER,
        TAKE_BACK,
        PROGRAMME,
        COUPON,
        PICKUP_POINT,
        LOST_GOODS,
        TAX,
        DEDUCTION
    }

    Position position();

    /// Handles one event, after the order's own deadlines and payment and before its ledger postings.
    default void on(Order order, OrderEvent event) {}

    /// Runs after the journal that charges the buyer of an ended order.
    default void charged(Order order, Journal journal) {}

    /// Runs after the journal of a refund.
    default void refunded(Order order, Journal journal) {}

    /// Runs after a change or a refund has been posted to the ledger. A test order has no postings.
    default void afterPostings(Order order) {}
}
