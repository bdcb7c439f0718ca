package io.yike.benchmarks.dispatch;

import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.dispatch.assignment.Plan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/// A generated peak with as many waiting orders as couriers. The density is always ten couriers per square kilometre.
final class PeakScenario {

    private static final double COURIERS_PER_SQUARE_KILOMETRE = 10;
    private static final int ORDERS_PER_STORE = 5;
    private static final double METRES_PER_MILLISECOND = 4.5 / 1.3 / 1_000;
    private static final double METRES_TO_DOORS = 800;
    private static final int MAX_BAGS = 3;
    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");

    private final double[] east;
    private final double[] north;
    private final int stores;
    private final int courierCount;
    private final Instant[] readyAt;

    PeakScenario(int couriers, long seed) {
        Random random = new Random(seed);
        double side = Math.sqrt(couriers / COURIERS_PER_SQUARE_KILOMETRE) * 1_000;
        this.courierCount = couriers;
        this.stores = Math.max(1, couriers / ORDERS_PER_STORE);
        this.east = new double[stores + 2 * couriers];
        this.north = new double[east.length];
        this.readyAt = new Instant[couriers];
        for (int place = 0; place < stores + couriers; place++) {
            east[place] = random.nextDouble(side);
            north[place] = random.nextDouble(side);
        }
        for (int order = 0; order < couriers; order++) {
            int door = door(order);
            east[door] = east[store(order)] + METRES_TO_DOORS * random.nextGaussian();
            north[door] = north[store(order)] + METRES_TO_DOORS * random.nextGaussian();
            readyAt[order] = NOW.plusSeconds(random.nextInt(900));
        }
    }

    private int store(int order) {
        return order % stores;
    }

    private int courier(int courier) {
        return stores + courier;
    }

    private int door(int order) {
        return stores + courierCount + order;
    }

    /// Builds the input for the assignment policy.
    /// @param previousRoutes the routes of the previous plan
    AssignmentInput assignmentInput(List<Plan.Route> previousRoutes) {
        List<WaitingDelivery> waiting = new ArrayList<>();
        List<AvailableCourier> couriers = new ArrayList<>();
        for (int i = 0; i < courierCount; i++) {
            waiting.add(new WaitingDelivery(
                    new UUID(2, i), store(i), door(i), readyAt[i], readyAt[i].plus(Duration.ofMinutes(15)), Set.of()));
            couriers.add(new AvailableCourier(new UUID(1, i), courier(i), NOW, true, MAX_BAGS, List.of()));
        }
        return new AssignmentInput(NOW, waiting, couriers, this::travelMillis, List.of(), previousRoutes);
    }

    /// Returns the travel time of each courier to each order's store, as the cost matrix of an assignment problem.
    long[][] cost() {
        long[][] cost = new long[courierCount][courierCount];
        for (int order = 0; order < courierCount; order++) {
            for (int courier = 0; courier < courierCount; courier++) {
                cost[order][courier] = travelMillis(courier(courier), store(order));
            }
        }
        return cost;
    }

    private long travelMillis(int from, int to) {
        double across = east[from] - east[to];
        double up = north[from] - north[to];
        return Math.round(Math.sqrt(across * across + up * up) / METRES_PER_MILLISECOND);
    }
}
