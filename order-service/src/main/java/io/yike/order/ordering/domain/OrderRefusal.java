package io.yike.order.ordering.domain;

/// Why an order refuses a requested action.
public enum OrderRefusal {
    /// The order has already ended in another way.
    ORDER_FINAL,
    /// The action needs a pickup order, but this is a delivery.
    NOT_A_PICKUP_ORDER,
    /// The action needs a delivery, but this is a pickup order.
    NOT_BROUGHT,
    /// The courier already has the bag.
    ON_ITS_WAY,
    /// A courier or the store has taken the delivery.
    COURIER_ASSIGNED,
    /// No store has accepted the order yet.
    NOT_ACCEPTED_YET,
    /// The store has not packed the order yet.
    NOT_READY,
    /// The cancellation fee exceeds the maximum that the caller agreed to.
    TERMS_CHANGED,
    /// A person accepted the order, it is packed or has left, or only this store can serve it.
    CANNOT_PASS_ON
}
