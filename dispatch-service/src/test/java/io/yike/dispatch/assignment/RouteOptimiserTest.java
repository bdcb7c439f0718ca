package io.yike.dispatch.assignment;

import static io.yike.dispatch.assignment.TestInputs.at;
import static io.yike.dispatch.assignment.TestInputs.bag;
import static io.yike.dispatch.assignment.TestInputs.minutes;
import static io.yike.dispatch.assignment.TestInputs.street;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.Stop;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the optimiser with an exhaustive search on small instances, and runs it on large ones.
class RouteOptimiserTest {

    private final LeastTotalLateness policy = new LeastTotalLateness(
            minutes(5),
            minutes(60),
            minutes(2),
            minutes(2),
            minutes(60),
            new Bundling(minutes(1), minutes(8), minutes(3)));

    @Test
    void almostAlwaysFindsTheOptimum() {
        Random random = new Random(2026);
        int best = 0;
        long given = 0;
        long least = 0;
        for (int instance = 0; instance < 300; instance++) {
            BatchModel model = new BatchModel(policy, neighbourhood(random, 3, 2));
            RouteOptimiser optimiser = new RouteOptimiser(model);
            optimiser.improve();
            optimiser.ruinAndRecreate();

            long found = 0;
            List<int[]> routes = new ArrayList<>();
            boolean[] planned = new boolean[model.deliveries.size()];
            for (int courier : optimiser.couriers()) {
                found += cost(model, courier, optimiser.route(courier));
                for (int stop : optimiser.route(courier)) {
                    if (model.isTentative(stop)) {
                        planned[stop / 2] = true;
                    }
                }
                routes.add(model.trips[courier]);
            }
            for (int delivery = 0; delivery < planned.length; delivery++) {
                found += planned[delivery] ? 0 : model.costIfUnassigned(delivery);
            }
            long possible = exhaustiveMinimumCost(model, routes, 0);

            assertThat(found).as("instance %d", instance).isGreaterThanOrEqualTo(possible);
            best += found == possible ? 1 : 0;
            given += found;
            least += possible;
        }
        assertThat(best).isGreaterThan(285);
        assertThat(given).isLessThan(least + least / 200);
    }

    /// Returns the optimal cost, by trying every courier and every position for each pickup and drop-off.
    private static long exhaustiveMinimumCost(BatchModel model, List<int[]> routes, int delivery) {
        if (delivery == model.deliveries.size()) {
            long sum = 0;
            for (int courier = 0; courier < routes.size(); courier++) {
                long cost = cost(model, courier, routes.get(courier));
                if (cost == BatchModel.NEVER) {
                    return BatchModel.NEVER;
                }
                sum += cost;
            }
            return sum;
        }
        long least = model.costIfUnassigned(delivery) + exhaustiveMinimumCost(model, routes, delivery + 1);
        for (int courier = 0; courier < routes.size(); courier++) {
            int[] before = routes.get(courier);
            for (int i = 0; i <= before.length; i++) {
                for (int j = i; j <= before.length; j++) {
                    routes.set(courier, with(before, delivery, i, j));
                    least = Math.min(least, exhaustiveMinimumCost(model, routes, delivery + 1));
                }
            }
            routes.set(courier, before);
        }
        return least;
    }

    private static int[] with(int[] stops, int delivery, int pickupAt, int dropoffAt) {
        List<Integer> all = new ArrayList<>();
        for (int stop : stops) {
            all.add(stop);
        }
        all.add(dropoffAt, 2 * delivery + 1);
        all.add(pickupAt, 2 * delivery);
        return all.stream().mapToInt(Integer::intValue).toArray();
    }

    private static long cost(BatchModel model, int courier, int[] stops) {
        RouteSimulation simulation = new RouteSimulation(model, new long[model.deliveries.size()]);
        simulation.start(courier);
        for (int stop : stops) {
            if (!simulation.goTo(stop)) {
                return BatchModel.NEVER;
            }
        }
        return simulation.totalCost();
    }

    /// The batch has the size that a city plans every few seconds.
    @Test
    @Tag("extended")
    void aThousandOrdersAreGivenToAThousandCouriers() {
        Plan plan = policy.plan(neighbourhood(new Random(45), 1_000, 1_000));

        assertThat(plan.matches()).hasSizeGreaterThan(300);
    }

    /// With this many couriers, only the nearest are considered, unless none of them can take the delivery.
    @Test
    void usesADistantCourierWhenAllNearOnesRefused() {
        List<AvailableCourier> couriers = new ArrayList<>();
        for (int c = 0; c < 500; c++) {
            couriers.add(TestInputs.idle(new UUID(1, c), 3, 1));
        }
        Set<UUID> refused = couriers.stream().map(AvailableCourier::id).collect(Collectors.toSet());
        AvailableCourier far = TestInputs.idle(new UUID(1, 500), 40, 1);
        couriers.add(far);
        WaitingDelivery delivery = new WaitingDelivery(new UUID(2, 0), 1, 2, at(10), at(30), refused);

        Plan plan = policy.plan(street(List.of(delivery), couriers));

        assertThat(plan.matches()).extracting(Plan.Match::courierId).containsExactly(far.id());
    }

    private static AssignmentInput neighbourhood(Random random, int deliveryCount, int courierCount) {
        int length = 20 + deliveryCount / 10;
        List<WaitingDelivery> deliveries = new ArrayList<>();
        for (int d = 0; d < deliveryCount; d++) {
            int store = random.nextInt(length);
            deliveries.add(bag(
                    new UUID(2, d),
                    store,
                    Math.max(0, store + random.nextInt(-8, 9)),
                    random.nextInt(-5, 12),
                    random.nextInt(5, 35)));
        }
        List<AvailableCourier> couriers = new ArrayList<>();
        for (int c = 0; c < courierCount; c++) {
            int place = random.nextInt(length);
            List<Stop> trip = random.nextInt(3) > 0
                    ? List.of()
                    : List.of(new Stop.Dropoff(new UUID(3, c), random.nextInt(length), at(random.nextInt(10, 60))));
            couriers.add(new AvailableCourier(new UUID(1, c), place, TestInputs.NOW, true, 3 - trip.size(), trip));
        }
        return street(deliveries, couriers);
    }
}
