package io.yike.order.ordering.wire;

import io.yike.contracts.order.model.PickupPlaceJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.wire.Wire;

/// The place of a pickup, as an order and its tracking link show it.
public final class PickupPlaceWire {

    private PickupPlaceWire() {}

    public static PickupPlaceJson of(PickupPlace place) {
        var point = place.point();
        return new PickupPlaceJson()
                .storeId(place.storeId())
                .pickupPointId(place.pickupPointId())
                .name(place.name())
                .secondName(place.secondName())
                .point(point == null ? null : Wire.point(point))
                .changedAt(WireValues.timeOrNull(place.changedAt()));
    }
}
