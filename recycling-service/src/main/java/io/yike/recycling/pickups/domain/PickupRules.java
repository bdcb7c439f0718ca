package io.yike.recycling.pickups.domain;

import java.time.Duration;

/// Deadlines and fees of a pickup.
///
/// @param amendBefore A pickup can be changed until this long before its slot, and moved while cancelling is free.
/// @param freeBefore Cancellation is free until this long before the slot.
/// @param lateFeePercent Fee for a later cancellation before the slot begins, as a percentage of the price.
/// @param earlyBy How long before the slot a crew may arrive. The resident need not be at home yet.
/// @param reportFor How long after the slot the resident can report that no crew came.
/// @param fetchWithin How long after the slot, or after a report that no crew came, an uncollected pickup
///     is given up.
public record PickupRules(
        Duration amendBefore,
        Duration freeBefore,
        int lateFeePercent,
        Duration earlyBy,
        Duration reportFor,
        Duration fetchWithin) {

    public PickupRules {
        if (lateFeePercent < 0 || lateFeePercent > 100) {
            throw new IllegalArgumentException("The late fee must be 0 to 100 percent");
        }
    }
}
