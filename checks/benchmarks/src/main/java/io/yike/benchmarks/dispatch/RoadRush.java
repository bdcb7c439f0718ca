package io.yike.benchmarks.dispatch;

import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.streets.RoadMatrix;
import io.yike.travel.streets.StreetTravelTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/// Waiting orders and free couriers on real streets.
///
/// @param pickups the store of each order
/// @param doors the destination of each order
public record RoadRush(List<Coordinate> pickups, List<Coordinate> doors, List<Coordinate> couriers) {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final int BAGS_PER_COURIER = 3;

    /// Plans as dispatch-service does, and returns the number of orders in the plan.
    public long plan(StreetTravelTimes roads, Random random) {
        List<Coordinate> places = new ArrayList<>(pickups.stream().distinct().toList());
        List<WaitingDelivery> waiting = new ArrayList<>();
        for (int order = 0; order < pickups.size(); order++) {
            Instant readyAt = NOW.plusSeconds(random.nextInt(900));
            places.add(doors.get(order));
            waiting.add(new WaitingDelivery(
                    new UUID(2, order),
                    places.indexOf(pickups.get(order)),
                    places.size() - 1,
                    readyAt,
                    readyAt.plus(Duration.ofMinutes(15)),
                    Set.of()));
        }
        List<AvailableCourier> available = new ArrayList<>();
        for (Coordinate courier : couriers) {
            places.add(courier);
            available.add(new AvailableCourier(
                    new UUID(1, places.size()), places.size() - 1, NOW, true, BAGS_PER_COURIER, List.of()));
        }
        RoadMatrix matrix = roads.matrix(places, Mode.RIDING).orElseThrow();
        return CouriersBench.policy()
                .plan(new AssignmentInput(NOW, waiting, available, matrix::millis, List.of(), List.of()))
                .routes()
                .stream()
                .flatMap(route -> route.stops().stream())
                .filter(AssignmentInput.Stop.Pickup.class::isInstance)
                .count();
    }
}
