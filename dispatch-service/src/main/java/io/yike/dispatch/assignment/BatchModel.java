package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.Stop;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The input of one batch as arrays of numbers, so that thousands of routes can be evaluated quickly. Times are
/// milliseconds from now.
///
/// Stops are numbered: delivery `d` is picked up at stop `2d` and handed over at `2d + 1`. The stops to which couriers
/// are already committed follow.
final class BatchModel {

    /// The extra weight of a minute after the promised time, relative to a minute before it.
    static final int LATENESS_WEIGHT = 4;

    /// The penalty for an unassigned delivery. It exceeds any other cost, so every feasible delivery is assigned.
    private static final long UNASSIGNED_PENALTY = 1L << 50;

    static final long NEVER = Long.MAX_VALUE / 4;

    static final int NO_COURIER = -1;

    /// The maximum number of recent orders whose stores are sampled to estimate [#remoteness]. A larger sample is
    /// no more accurate.
    private static final int STORE_SAMPLE_SIZE = 500;

    private static final long LONGEST_LATENESS = Duration.ofDays(1).toMillis();

    final LeastTotalLateness policy;
    final TravelTimeMatrix times;
    final long halfPickupMillis;
    final long halfDropoffMillis;
    final long farthest;
    final long near;
    final long longestDetour;
    final long patience;

    final List<WaitingDelivery> deliveries;
    final List<AvailableCourier> couriers;

    /// By stop: the number of its place.
    final int[] place;
    /// By stop: the ready time of a pickup, or the promised time of a drop-off.
    final long[] time;
    /// By stop: the latest time at which it may be completed.
    final long[] latestTimes;
    /// The stops to which couriers are already committed, numbered after those of the waiting deliveries.
    private final List<Stop> committedStops = new ArrayList<>();
    /// By stop: the goods of its delivery.
    final Goods[] goods;
    /// By delivery: the travel time from the store to the door.
    final long[] directRideMillis;
    /// By courier: the stops to which they are already committed.
    final int[][] trips;
    final long[] freeAt;
    final long[] endsAt;
    /// By courier: the travel times of their vehicle.
    final TravelTimeMatrix[] timesOf;
    /// By courier: the capacity that their committed deliveries leave free.
    final int[] freeMillilitres;
    final int[] freeGrams;
    /// By courier: the cost of giving them no delivery.
    final long[] costIfIdle;
    /// By delivery: the only courier who may get it, or [#NO_COURIER].
    final int[] reservedFor;

    private final Instant now;
    private final int[] stores;
    private final long[] remoteness;

    /// The number of stops evaluated so far.
    long stopsEvaluated;

    BatchModel(LeastTotalLateness policy, AssignmentInput input) {
        this.policy = policy;
        this.now = input.now();
        this.times = input.times();
        this.halfPickupMillis = policy.pickupHandling().toMillis() / 2;
        this.halfDropoffMillis = policy.dropoffHandling().toMillis() / 2;
        this.farthest = policy.farthest().toMillis();
        this.near = policy.bundling().near().toMillis();
        this.longestDetour = policy.bundling().longestDetour().toMillis();
        this.patience = Math.max(1, policy.patience().toMillis());
        this.deliveries = input.deliveries().stream()
                .sorted(Comparator.comparing(WaitingDelivery::promiseAt).thenComparing(WaitingDelivery::id))
                .toList();
        this.couriers = input.couriers().stream()
                .sorted(Comparator.comparing(AvailableCourier::id))
                .toList();
        int tentativeStopCount = 2 * deliveries.size();
        int stops = tentativeStopCount
                + couriers.stream().mapToInt(courier -> courier.trip().size()).sum();
        this.place = new int[stops];
        this.time = new long[stops];
        this.latestTimes = new long[stops];
        Arrays.fill(latestTimes, NEVER);
        this.goods = new Goods[stops];
        this.directRideMillis = new long[deliveries.size()];
        for (int delivery = 0; delivery < deliveries.size(); delivery++) {
            load(delivery, deliveries.get(delivery));
        }
        this.trips = new int[couriers.size()][];
        this.freeAt = new long[couriers.size()];
        this.endsAt = new long[couriers.size()];
        this.timesOf = new TravelTimeMatrix[couriers.size()];
        this.freeMillilitres = new int[couriers.size()];
        this.freeGrams = new int[couriers.size()];
        this.costIfIdle = new long[couriers.size()];
        this.reservedFor = new int[deliveries.size()];
        Arrays.fill(reservedFor, NO_COURIER);
        for (int courier = 0; courier < trips.length; courier++) {
            load(courier, couriers.get(courier));
        }
        int[] expectedStores = input.stores().isEmpty()
                ? deliveries.stream().mapToInt(WaitingDelivery::pickup).toArray()
                : input.stores().stream().mapToInt(Integer::intValue).toArray();
        this.stores = IntStream.range(0, Math.min(expectedStores.length, STORE_SAMPLE_SIZE))
                .map(i -> expectedStores[
                        (int) ((long) i * expectedStores.length / Math.min(expectedStores.length, STORE_SAMPLE_SIZE))])
                .toArray();
        int places = Math.max(
                Arrays.stream(place).max().orElse(0),
                couriers.stream().mapToInt(AvailableCourier::place).max().orElse(0));
        this.remoteness = new long[places + 1];
        Arrays.fill(remoteness, -1);
    }

    private void load(int delivery, WaitingDelivery input) {
        place[2 * delivery] = input.pickup();
        place[2 * delivery + 1] = input.dropoff();
        time[2 * delivery] = millisUntil(input.readyAt());
        time[2 * delivery + 1] = millisUntil(input.promiseAt());
        goods[2 * delivery] = input.goods();
        goods[2 * delivery + 1] = input.goods();
        directRideMillis[delivery] = times.millis(input.pickup(), input.dropoff());
    }

    private void load(int courier, AvailableCourier input) {
        freeAt[courier] = Math.max(0, millisUntil(input.freeAt()));
        Instant end = input.endsAt();
        endsAt[courier] = end == null ? NEVER : millisUntil(end);
        TravelTimeMatrix vehicleTimes = input.vehicle().times();
        timesOf[courier] = vehicleTimes == null ? times : vehicleTimes;
        freeMillilitres[courier] = input.vehicle().millilitres();
        freeGrams[courier] = input.vehicle().grams();
        trips[courier] = new int[input.trip().size()];
        for (int i = 0; i < trips[courier].length; i++) {
            Stop stop = input.trip().get(i);
            int number = 2 * deliveries.size() + committedStops.size();
            committedStops.add(stop);
            trips[courier][i] = number;
            place[number] = stop.place();
            switch (stop) {
                case Stop.Pickup pickup -> {
                    time[number] = millisUntil(pickup.readyAt());
                    goods[number] = Goods.PLAIN;
                }
                case Stop.Dropoff dropoff -> {
                    time[number] = millisUntil(dropoff.promiseAt());
                    goods[number] = dropoff.goods();
                    freeMillilitres[courier] -= dropoff.goods().millilitres();
                    freeGrams[courier] -= dropoff.goods().grams();
                }
            }
        }
    }

    /// Sets the latest hand-over time of each delivery that the courier already has. It is the currently planned time,
    /// or later if both the promise and the detour limit allow it.
    ///
    /// @return whether the courier's committed trip is feasible at all
    boolean setLatestHandOvers(int courier, RouteSimulation simulation) {
        simulation.start(courier);
        for (int stop : trips[courier]) {
            if (!simulation.goTo(stop)) {
                return false;
            }
            if (!isPickup(stop)) {
                latestTimes[stop] = Math.max(
                        simulation.doneAt(),
                        Math.min(
                                simulation.doneAt() + longestDetour,
                                time[stop] + policy.bundling().tolerance().toMillis()));
            }
        }
        return true;
    }

    /// Whether the stop belongs to a waiting delivery, and not to a courier's committed trip.
    boolean isTentative(int stop) {
        return stop < 2 * deliveries.size();
    }

    boolean isPickup(int stop) {
        return isTentative(stop)
                ? (stop & 1) == 0
                : committedStops.get(stop - 2 * deliveries.size()) instanceof Stop.Pickup;
    }

    Stop stop(int number) {
        if (!isTentative(number)) {
            return committedStops.get(number - 2 * deliveries.size());
        }
        WaitingDelivery delivery = deliveries.get(number / 2);
        return isPickup(number)
                ? new Stop.Pickup(delivery.id(), delivery.pickup(), delivery.readyAt())
                : new Stop.Dropoff(delivery.id(), delivery.dropoff(), delivery.promiseAt(), delivery.goods());
    }

    /// Whether the delivery may be offered to the courier, who must not have refused it recently.
    boolean mayOffer(int courier, int delivery) {
        if (reservedFor[delivery] != NO_COURIER) {
            return reservedFor[delivery] == courier;
        }
        WaitingDelivery waitingDelivery = deliveries.get(delivery);
        return waitingDelivery.refusedBy().isEmpty()
                || !waitingDelivery.refusedBy().contains(couriers.get(courier).id());
    }

    /// Returns the courier's travel time from the store to the door.
    private long rideMillis(int courier, int delivery) {
        TravelTimeMatrix vehicleTimes = couriers.get(courier).vehicle().times();
        return vehicleTimes == null
                ? directRideMillis[delivery]
                : vehicleTimes.millis(place[2 * delivery], place[2 * delivery + 1]);
    }

    /// Returns the longest time that the courier may carry the delivery. It is 0 for a slow vehicle whose ride would
    /// exceed the limit for reaching a pickup.
    long longestRide(int courier, int delivery) {
        long ride = rideMillis(courier, delivery);
        return ride > directRideMillis[delivery] && ride > farthest ? 0 : ride + longestDetour;
    }

    /// Returns the cost of a hand-over at that time: the recipient's wait, plus a penalty for lateness. The penalty
    /// grows quadratically, so that no delivery is postponed for ever.
    long costOfWaiting(long handedOver, long promise) {
        long late = lateness(handedOver, promise);
        return handedOver + LATENESS_WEIGHT * (late + late * late / patience);
    }

    /// Returns a lower bound on the delivery's cost if the courier reaches the store at that time.
    long leastCost(int courier, int delivery, long arrival) {
        return costOfRide(delivery, arrival, rideMillis(courier, delivery));
    }

    private long costOfRide(int delivery, long arrival, long ride) {
        long handedOver =
                Math.max(arrival + halfPickupMillis, time[2 * delivery]) + halfPickupMillis + ride + halfDropoffMillis;
        return costOfWaiting(handedOver, time[2 * delivery + 1]) * goods[2 * delivery].urgency();
    }

    /// Returns the cost of leaving a delivery unassigned. It is lower for a delivery that has time to spare.
    long costIfUnassigned(int delivery) {
        return UNASSIGNED_PENALTY + costOfRide(delivery, farthest, directRideMillis[delivery]);
    }

    static long lateness(long handedOver, long promise) {
        return Math.clamp(handedOver - promise, 0, LONGEST_LATENESS);
    }

    /// Returns the mean travel time from a place to the stores of expected orders, each capped at `farthest`. A
    /// courier who ends in a remote place is less useful afterwards, and one who starts in one is the better choice
    /// to send.
    long remoteness(int from) {
        long meanMillis = remoteness[from];
        if (meanMillis < 0) {
            long sum = 0;
            for (int store : stores) {
                long travelTime = times.millis(from, store);
                sum += travelTime == TravelTimeMatrix.NONE ? farthest : Math.min(travelTime, farthest);
            }
            meanMillis = stores.length == 0 ? 0 : sum / stores.length;
            remoteness[from] = meanMillis;
        }
        return meanMillis;
    }

    long millisUntil(Instant instant) {
        return Duration.between(now, instant).toMillis();
    }

    Instant at(long millis) {
        return now.plusMillis(millis);
    }
}
