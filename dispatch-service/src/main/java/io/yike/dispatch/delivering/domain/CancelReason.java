package io.yike.dispatch.delivering.domain;

/// The reason why a delivery ended before a courier had the bag.
public enum CancelReason {
    ORDER_CANCELLED,
    ORDER_RETURNED,
    /// The buyer collects the order instead.
    CHANGED_TO_PICKUP,
    /// The store passed the order on. The next store gets a delivery of its own.
    PASSED_ON,
    NO_COURIER
}
