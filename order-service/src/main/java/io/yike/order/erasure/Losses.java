package io.yike.order.erasure;

/// The money that a resident loses by an erasure, in minor units.
///
/// @param credit recycling credit that can no longer be spent
/// @param cancellationFees the fees of the bookings that the erasure cancels
/// @param cashRefunds refunds in cash that the resident has not collected at stores
public record Losses(long credit, long cancellationFees, long cashRefunds) {

    static final Losses NONE = new Losses(0, 0, 0);

    long total() {
        return credit + cancellationFees + cashRefunds;
    }

    Losses plus(Losses other) {
        return new Losses(
                credit + other.credit, cancellationFees + other.cancellationFees, cashRefunds + other.cashRefunds);
    }
}
