package io.yike.recycling.collecting.domain;

import io.yike.recycling.pickups.domain.ItemKind;
import io.yike.recycling.pickups.domain.PickupNeeds;
import java.util.Set;
import java.util.stream.Collectors;

/// A crew's ability to collect pickup items, in addition to the materials of bins.
public enum Skill {
    BULKY,
    APPLIANCE,
    TWO_PERSONS;

    /// The skills that a crew needs to collect an item.
    public static Set<Skill> neededFor(ItemKind kind, boolean twoPersons) {
        Skill ofKind = kind == ItemKind.APPLIANCE ? APPLIANCE : BULKY;
        return twoPersons ? Set.of(ofKind, TWO_PERSONS) : Set.of(ofKind);
    }

    /// The skills that a crew needs to collect all items of a pickup.
    public static Set<Skill> neededFor(PickupNeeds pickup) {
        return pickup.lines().stream()
                .flatMap(line -> neededFor(line.kind(), line.twoPersons() || pickup.assisted()).stream())
                .collect(Collectors.toSet());
    }
}
