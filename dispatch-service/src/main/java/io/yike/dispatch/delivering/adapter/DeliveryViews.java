package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.DoorGeofence;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Converts deliveries to responses, with the fields that the caller may see.
@Component
class DeliveryViews {

    private final DeliveryAccess access;
    private final Couriers couriers;
    private final DispatchSettings settings;
    private final DoorGeofence geofence;
    private final RideDistances distances;

    DeliveryViews(
            DeliveryAccess access,
            Couriers couriers,
            DispatchSettings settings,
            DoorGeofence geofence,
            RideDistances distances) {
        this.distances = distances;
        this.geofence = geofence;
        this.settings = settings;
        this.access = access;
        this.couriers = couriers;
    }

    DeliveryJson of(Delivery delivery) {
        return of(List.of(delivery)).getFirst();
    }

    List<DeliveryJson> of(List<Delivery> deliveries) {
        DeliveryAccess.Details details = access.detailsOf(deliveries);
        List<UUID> visibleCourierIds = deliveries.stream()
                .flatMap(delivery -> visibleCourierId(delivery, details).stream())
                .toList();
        Map<UUID, String> names = visibleCourierIds.isEmpty() ? Map.of() : couriers.names(visibleCourierIds);
        Set<UUID> nearStore = geofence.nearTheirStore(deliveries.stream()
                .filter(delivery -> visibleCourierId(delivery, details).isPresent())
                .toList());
        return deliveries.stream()
                .map(delivery -> DeliveryWire.of(delivery, details.dropoff().contains(delivery.id()))
                        .rideMetres(
                                details.dropoff().contains(delivery.id())
                                        ? distances.wholeMetres(delivery.order())
                                        : null)
                        .courierOverdueAt(WireValues.timeOrNull(
                                delivery.findCourierOverdueAt(settings.waits().courierWanted())
                                        .orElse(null)))
                        .courierNearby(nearStore.contains(delivery.id()) ? Boolean.TRUE : null)
                        .courierName(visibleCourierId(delivery, details)
                                .map(names::get)
                                .orElse(null)))
                .toList();
    }

    private static Optional<UUID> visibleCourierId(Delivery delivery, DeliveryAccess.Details details) {
        return delivery.state()
                .findAssignment()
                .filter(_ -> details.courierName().contains(delivery.id()))
                .map(CourierAssignment::courierId);
    }
}
