package io.yike.recycling.pickups.domain;

import java.time.Duration;

/// What may be done until when.
///
/// @param amendBefore changes are taken until so long before the slot
/// @param freeBefore a cancellation costs nothing until so long before the slot
/// @param lateFeePercent of the price, from then until the slot begins
/// @param earlyBy a crew may come so long before the slot; nobody has to be at home yet
/// @param reportFor so long after the slot it can be reported that nobody came
/// @param fetchWithin so long after the slot, or the report, it is given up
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
