package io.yike.payments;

/// The reason why a payment cannot be refunded.
public enum RefundRefusal {
    /// Nothing was captured, or all of it is already refunded.
    NOTHING_TO_REFUND,
    /// An earlier refund has not taken effect yet.
    REFUND_IN_PROGRESS,
    /// The amount exceeds what is left of the captured money.
    REFUND_TOO_LARGE,
    CURRENCY_MISMATCH,
    /// A ticked item was not charged, or is ticked twice.
    ITEM_UNKNOWN,
    /// More pieces of an item are ticked than are left.
    ITEM_REFUNDED,
    /// The time in which a store or facility may refund is over. An operator still may.
    REFUND_TOO_LATE,
    /// The bearer is no party to what was paid, or the caller may refund only at its own cost.
    BEARER_NOT_POSSIBLE
}
