package io.yike.order.adapter;

import io.yike.contracts.order.model.LockerAlternativeJson;
import io.yike.contracts.order.model.LockerChoiceJson;
import io.yike.contracts.order.model.LockerProgressJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.lockers.LockerDrop;
import io.yike.order.lockers.LockerDrop.Choice;
import io.yike.order.lockers.LockerDrop.State;
import io.yike.order.lockers.LockerDrops;
import io.yike.order.ordering.domain.LockerAlternative;
import io.yike.order.ordering.domain.LockerCell;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts locker choices and locker deliveries from and to their API form.
final class LockerViews {

    private LockerViews() {}

    static @Nullable Choice choice(@Nullable LockerChoiceJson wire) {
        if (wire == null) {
            return null;
        }
        var ifFull = wire.getIfFull();
        return new Choice(
                wire.getFacilityId(),
                WireValues.constant(LockerDrop.Size.class, wire.getSize().getValue()),
                ifFull == null
                        ? LockerDrop.IfFull.ANOTHER_LOCKER
                        : WireValues.constant(LockerDrop.IfFull.class, ifFull.getValue()));
    }

    static LockerProgressJson view(LockerDrop drop) {
        LockerProgressJson view = new LockerProgressJson(
                LockerProgressJson.StateEnum.fromValue(LockerDrops.stateName(drop.state())),
                drop.findCell().map(LockerCell::facilityId).orElse(drop.choice().facilityId()));
        drop.findCell()
                .ifPresent(cell -> view.holdId(cell.holdId())
                        .facilityName(cell.facilityName())
                        .facilitySecondName(cell.facilitySecondName())
                        .cell(cell.label()));
        switch (drop.state()) {
            case State.AtDoor(String reason) -> view.reason(reason);
            case State.Choosing(List<LockerAlternative> alternatives, Instant until) ->
                view.chooseUntil(WireValues.time(until))
                        .alternatives(alternatives.stream()
                                .map(other -> new LockerAlternativeJson(
                                                other.facilityId(), other.facilityName(), other.distanceMetres())
                                        .facilitySecondName(other.facilitySecondName()))
                                .toList());
            case State.Wanted _, State.Requested _, State.Held _, State.Stored _ -> {
                // These states have no further fields.
            }
        }
        return view;
    }
}
