package io.yike.recycling.setup;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/// How far recycling is set up.
///
/// @param itemsWithoutCrew codes of the catalogue items that no crew can carry
/// @param slotsWithoutCrew upcoming slots during which no pickup crew is on shift
record SetupStatus(List<SetupStep> missing, List<String> itemsWithoutCrew, List<UUID> slotsWithoutCrew) {

    boolean hasPoints() {
        return isDone(SetupStep.POINT);
    }

    boolean offersDropOffs() {
        return isDone(SetupStep.POINT, SetupStep.DEVICE, SetupStep.PRICE);
    }

    boolean offersPickups() {
        return isDone(SetupStep.PLANT, SetupStep.CREW, SetupStep.ITEM, SetupStep.SLOT);
    }

    private boolean isDone(SetupStep... steps) {
        return Stream.of(steps).noneMatch(missing::contains);
    }
}
