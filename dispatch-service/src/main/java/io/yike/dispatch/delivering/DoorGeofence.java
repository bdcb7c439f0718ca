package io.yike.dispatch.delivering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.PerCourierThrottle;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.DeliveryState.AtDropoff;
import io.yike.dispatch.delivering.domain.DeliveryState.Bringing;
import io.yike.kit.time.ReportedTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Checks from a courier's positions whether they are at the delivery's door. A recipient can be at fault only if the
/// courier was there.
@Component
public class DoorGeofence {

    /// The geofence radius. GPS is off by tens of metres between buildings, and an address marks the building, not its
    /// entrance.
    private static final double NEAR_METRES = 150;

    /// The maximum time between an action that is reported late and the position that proves it.
    private static final Duration MAX_TIME_GAP = Duration.ofMinutes(5);

    private final Deliveries deliveries;
    private final FreshPositions positions;
    private final DispatchSettings settings;
    private final Clock clock;
    private final PerCourierThrottle throttle = new PerCourierThrottle();

    DoorGeofence(Deliveries deliveries, FreshPositions positions, DispatchSettings settings, Clock clock) {
        this.deliveries = deliveries;
        this.positions = positions;
        this.settings = settings;
        this.clock = clock;
    }

    /// Whether the courier was at the door at the time of an action. An action that is reported immediately needs a
    /// fresh position.
    public boolean wasAtDoor(Delivery delivery, ReportedTime reportedTime) {
        return isAtDoorNow(delivery) || wasSeen(delivery, reportedTime);
    }

    /// Returns the ids of the deliveries whose courier is at the store, and has not reported arriving.
    public Set<UUID> nearTheirStore(List<Delivery> candidates) {
        Map<Delivery, UUID> couriers = new HashMap<>();
        for (Delivery delivery : candidates) {
            if (delivery.state() instanceof DeliveryState.Assigned assigned) {
                couriers.put(delivery, assigned.assignment().courierId());
            }
        }
        Map<UUID, Position> known = couriers.isEmpty() ? Map.of() : positions.of(Set.copyOf(couriers.values()));
        Set<UUID> near = new HashSet<>();
        couriers.forEach((delivery, courierId) -> {
            Position position = known.get(courierId);
            if (position != null && position.point().metresTo(delivery.order().pickup()) <= NEAR_METRES) {
                near.add(delivery.id());
            }
        });
        return near;
    }

    private boolean isAtDoorNow(Delivery delivery) {
        return delivery.state()
                .findActiveAssignment()
                .map(CourierAssignment::courierId)
                .flatMap(courier ->
                        Optional.ofNullable(positions.of(List.of(courier)).get(courier)))
                .filter(position -> isAt(position, delivery))
                .isPresent();
    }

    private boolean wasSeen(Delivery delivery, ReportedTime reportedTime) {
        return reportedTime.isReportedLate()
                && deliveries
                        .findSeenAtDoor(delivery.id())
                        .filter(seen ->
                                Duration.between(seen, reportedTime.at()).abs().compareTo(MAX_TIME_GAP) <= 0)
                        .isPresent();
    }

    /// Returns when the recipient starts to count as unreachable after the courier's arrival; empty while no position
    /// shows the courier at the door.
    public Optional<Instant> findUnreachableFrom(Delivery delivery, ReportedTime arrival) {
        return wasSeen(delivery, arrival)
                ? Optional.of(unreachableFrom(delivery, arrival.at()))
                : Optional.of(delivery)
                        .filter(this::isAtDoorNow)
                        .map(there -> unreachableFrom(there, arrival.reportedAt()));
    }

    private Instant unreachableFrom(Delivery delivery, Instant atDoorSince) {
        return delivery.order().recipientExpectedFrom(atDoorSince).plus(settings.unreachableAfter());
    }

    /// Checks reported positions against the drop-off locations of the courier's deliveries. The wait for the
    /// recipient starts with the first position at a door where the courier has reported arriving.
    ///
    /// @param reported the positions in any order, including those recorded offline
    public void checkPositions(UUID courierId, List<Position> reported) {
        Instant now = clock.instant();
        if (!throttle.isDue(courierId, now)) {
            return;
        }
        throttle.markDone(courierId, now);
        for (Delivery delivery : deliveries.listOpenOf(courierId)) {
            if (delivery.state() instanceof Bringing) {
                reported.stream()
                        .filter(position -> !position.at()
                                .isAfter(now.plus(settings.positions().aheadAtMost())))
                        .filter(position -> isAt(position, delivery))
                        .max(Comparator.comparing(Position::at))
                        .ifPresent(position -> checkPositions(delivery, position, now));
            }
        }
    }

    private void checkPositions(Delivery delivery, Position position, Instant now) {
        boolean waits = delivery.state() instanceof AtDropoff
                && position.isFresh(now, settings.positions().freshFor());
        deliveries.recordSeenAtDoor(delivery.id(), position.at(), waits ? unreachableFrom(delivery, now) : null);
    }

    private static boolean isAt(Position position, Delivery delivery) {
        return position.point().metresTo(delivery.order().dropoff()) <= NEAR_METRES;
    }
}
