package io.yike.recycling.pickups;

import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.Slot;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Checks pickups against the crews.
public interface PickupCoverage {

    /// Returns why no crew can serve the pickup in its slot; empty if one can.
    default Optional<PickupRefusal> refusal(Pickup pickup) {
        return refusal(pickup, pickup.start(), pickup.end());
    }

    /// Returns why no crew can serve the pickup in that period; empty if one can.
    Optional<PickupRefusal> refusal(Pickup pickup, Instant start, Instant end);

    /// Returns why no crew can meet the needs at any time; empty if one can.
    Optional<PickupRefusal> refusalAtAnyTime(PickupNeeds needs);

    /// Reads the crews, and returns for any needs a test of whether a crew can meet them in a slot.
    Function<PickupNeeds, Predicate<Slot>> servedSlots();
}
