package io.yike.benchmarks.quiet;

import org.jspecify.annotations.Nullable;

/// What became of one resident's order.
///
/// @param deliveryRefusal why delivery was refused; empty if it was offered
/// @param detail how the order was completed, or the reason why it was refused or failed
/// @param hadNoCarrier whether it was taken for delivery although neither the courier nor a store could deliver it
/// @param minutesLate how long after the time of its quote it was handed over; null unless it was delivered
record Outcome(
        int resident,
        double minute,
        String deliveryRefusal,
        Kind kind,
        String detail,
        boolean hadNoCarrier,
        @Nullable Double minutesLate) {

    enum Kind {
        REFUSED,
        COMPLETED,
        FAILED
    }

    /// Whether the order failed for a reason that was known when it was placed. The stores' hours, reach and stock
    /// never change during the day, so a failure for one of those was always known.
    boolean isKnownFailure() {
        return kind == Kind.FAILED
                && switch (detail) {
                    case "no_courier" -> hadNoCarrier;
                    case "outside_delivery_hours",
                            "out_of_reach",
                            "store_closed",
                            "item_not_carried",
                            "item_sold_out" -> true;
                    default -> false;
                };
    }
}
