package io.yike.payments.refund;

/// The part of a refund that is for one [RefundableItem].
///
/// @param quantity the refunded pieces; zero if only a part of their price is refunded
/// @param amount in minor units
public record RefundedItem(String id, int quantity, long amount) {}
