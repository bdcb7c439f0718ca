package io.yike.dispatch.assignment;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Two exceptions to the plan's preference for remote couriers, which on its own passes over a courier who waits at a
/// busy store again and again.
final class WaitingCouriers {

    /// A delivery that this many couriers have refused goes to the nearest free courier.
    private static final int REFUSALS = 2;

    /// A courier is overlooked after twice the other free couriers' median idle time, plus this.
    private static final Duration MUCH_LONGER = Duration.ofMinutes(10);

    /// How much longer a recipient may wait for an overlooked courier.
    private static final Duration OVERLOOKED_LEAD = Duration.ofMinutes(1);

    private final BatchModel model;
    private final int[] free;

    WaitingCouriers(BatchModel model) {
        this.model = model;
        this.free = IntStream.range(0, model.couriers.size())
                .filter(courier -> model.couriers.get(courier).isFree())
                .toArray();
    }

    /// Gives each overlooked courier a cost for staying idle. It cancels the advantage of the most remote free courier.
    void preferOverlooked() {
        if (free.length < 2) {
            return;
        }
        long[] idleTimes =
                Arrays.stream(free).mapToLong(this::idleMillis).sorted().toArray();
        long limit = 2 * idleTimes[(free.length - 1) / 2] + MUCH_LONGER.toMillis();
        if (idleTimes[free.length - 1] <= limit) {
            return;
        }
        long mostRemote = Arrays.stream(free).mapToLong(this::remoteness).max().orElseThrow();
        for (int courier : free) {
            if (idleMillis(courier) > limit) {
                model.costIfIdle[courier] = OVERLOOKED_LEAD.toMillis()
                        + (mostRemote - remoteness(courier)) / RouteSimulation.REMOTENESS_COST_DIVISOR;
            }
        }
    }

    /// Reserves each delivery that was refused twice for a different free courier, the most urgent delivery first.
    void reserveRefusedDeliveries() {
        RouteSimulation simulation = new RouteSimulation(model, new long[model.deliveries.size()]);
        boolean[] isTaken = new boolean[model.couriers.size()];
        for (int delivery = 0; delivery < model.deliveries.size(); delivery++) {
            if (model.deliveries.get(delivery).refusedBy().size() >= REFUSALS) {
                int nearest = nearest(delivery, isTaken, simulation);
                if (nearest != BatchModel.NO_COURIER) {
                    isTaken[nearest] = true;
                    model.reservedFor[delivery] = nearest;
                }
            }
        }
    }

    /// Returns the free courier who reaches the store first. One who would make the delivery late does not count,
    /// because a busy courier may then be faster.
    private int nearest(int delivery, boolean[] isTaken, RouteSimulation simulation) {
        int nearest = BatchModel.NO_COURIER;
        long soonest = BatchModel.NEVER;
        for (int courier : free) {
            simulation.start(courier);
            if (isTaken[courier] || !simulation.goTo(2 * delivery)) {
                continue;
            }
            long arrival = simulation.arrivedAt();
            boolean isThereInTime = arrival <= Math.max(0, model.time[2 * delivery]);
            if (arrival < soonest
                    && simulation.goTo(2 * delivery + 1)
                    && (isThereInTime || simulation.doneAt() <= model.time[2 * delivery + 1])) {
                nearest = courier;
                soonest = arrival;
            }
        }
        return nearest;
    }

    private long idleMillis(int courier) {
        return model.couriers.get(courier).idle().toMillis();
    }

    private long remoteness(int courier) {
        return model.remoteness(model.couriers.get(courier).place());
    }
}
