package io.yike.recycling.pickups.domain;

import io.yike.travel.Coordinate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What decides whether a crew can do a pickup.
///
/// @param assisted whether the resident cannot help to carry
/// @param place null if it is not known yet
public record PickupNeeds(
        List<Line> lines, boolean assisted, @Nullable Coordinate place) {

    public PickupNeeds {
        lines = List.copyOf(lines);
    }

    public static PickupNeeds of(Pickup pickup) {
        return of(pickup, pickup.lines());
    }

    public static PickupNeeds of(Pickup pickup, List<Line> lines) {
        return new PickupNeeds(lines, pickup.itemLocation().assisted(), pickup.place());
    }
}
