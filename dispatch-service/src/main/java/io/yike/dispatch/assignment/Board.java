package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.Situation.AvailableCourier;
import io.yike.dispatch.assignment.Situation.Stop;
import io.yike.dispatch.assignment.Situation.WaitingDelivery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The facts of a batch as numbers, so that many thousand routes can be looked at. Times are milliseconds from
/// now.
///
/// A stop is a number: delivery `d` is fetched at stop `2d` and handed over at `2d + 1`; behind them come the
/// stops that couriers have to make anyway.
final class Board {

    /// How much more a minute after the promise weighs than one before it.
    static final int LATE = 4;

    /// More than any delivery costs: whatever can be brought is.
    private static final long LEFT_OUT = 1L << 50;

    static final long NEVER = Long.MAX_VALUE / 4;

    /// So many of the stores tell as much as all.
    private static final int STORES = 500;

    private static final long LONGEST_LATENESS = Duration.ofDays(1).toMillis();

    final LeastTotalLateness policy;
    final TravelTimeMatrix ways;
    final long pickupHalf;
    final long dropoffHalf;
    final long farthest;
    final long near;
    final long longestDetour;
    final long patience;

    final List<WaitingDelivery> deliveries;
    final List<AvailableCourier> couriers;

    /// Of each stop.
    final int[] place;
    /// Of each stop: when the bag is ready, or when it was promised.
    final long[] time;
    /// Of each stop: when it must be done at the latest.
    final long[] latest;
    /// Of each stop that is made anyway, behind the waiting deliveries' own.
    private final List<Stop> told = new ArrayList<>();
    /// Of each stop.
    final Goods[] goods;
    /// Of each delivery: the way from the store to the door.
    final long[] direct;
    /// Of each courier: what they do anyway.
    final int[][] trips;
    final long[] freeAt;
    final long[] endsAt;
    /// Of each courier: how long ways take them.
    final TravelTimeMatrix[] waysOf;
    /// Of each courier: what fits beside all that they are to carry anyway.
    final int[] freeMillilitres;
    final int[] freeGrams;

    private final Instant now;
    private final int[] stores;
    private final long[] remoteness;

    /// How many stops were looked at so far.
    long work;

    Board(LeastTotalLateness policy, Situation situation) {
        this.policy = policy;
        this.now = situation.now();
        this.ways = situation.ways();
        this.pickupHalf = policy.pickupHandling().toMillis() / 2;
        this.dropoffHalf = policy.dropoffHandling().toMillis() / 2;
        this.farthest = policy.farthest().toMillis();
        this.near = policy.bundling().near().toMillis();
        this.longestDetour = policy.bundling().longestDetour().toMillis();
        this.patience = Math.max(1, policy.patience().toMillis());
        this.deliveries = situation.deliveries().stream()
                .sorted(Comparator.comparing(WaitingDelivery::promiseAt).thenComparing(WaitingDelivery::id))
                .toList();
        this.couriers = situation.couriers().stream()
                .sorted(Comparator.comparing(AvailableCourier::id))
                .toList();
        int own = 2 * deliveries.size();
        int stops = own
                + couriers.stream().mapToInt(courier -> courier.trip().size()).sum();
        this.place = new int[stops];
        this.time = new long[stops];
        this.latest = new long[stops];
        Arrays.fill(latest, NEVER);
        this.goods = new Goods[stops];
        this.direct = new long[deliveries.size()];
        for (int delivery = 0; delivery < deliveries.size(); delivery++) {
            number(delivery, deliveries.get(delivery));
        }
        this.trips = new int[couriers.size()][];
        this.freeAt = new long[couriers.size()];
        this.endsAt = new long[couriers.size()];
        this.waysOf = new TravelTimeMatrix[couriers.size()];
        this.freeMillilitres = new int[couriers.size()];
        this.freeGrams = new int[couriers.size()];
        for (int courier = 0; courier < trips.length; courier++) {
            number(courier, couriers.get(courier));
        }
        int[] expected = situation.stores().isEmpty()
                ? deliveries.stream().mapToInt(WaitingDelivery::pickup).toArray()
                : situation.stores().stream().mapToInt(Integer::intValue).toArray();
        this.stores = IntStream.range(0, Math.min(expected.length, STORES))
                .map(i -> expected[(int) ((long) i * expected.length / Math.min(expected.length, STORES))])
                .toArray();
        int places = Math.max(
                Arrays.stream(place).max().orElse(0),
                couriers.stream().mapToInt(AvailableCourier::place).max().orElse(0));
        this.remoteness = new long[places + 1];
        Arrays.fill(remoteness, -1);
    }

    private void number(int delivery, WaitingDelivery facts) {
        place[2 * delivery] = facts.pickup();
        place[2 * delivery + 1] = facts.dropoff();
        time[2 * delivery] = after(facts.readyAt());
        time[2 * delivery + 1] = after(facts.promiseAt());
        goods[2 * delivery] = facts.goods();
        goods[2 * delivery + 1] = facts.goods();
        direct[delivery] = ways.millis(facts.pickup(), facts.dropoff());
    }

    private void number(int courier, AvailableCourier facts) {
        freeAt[courier] = Math.max(0, after(facts.freeAt()));
        Instant end = facts.endsAt();
        endsAt[courier] = end == null ? NEVER : after(end);
        TravelTimeMatrix own = facts.vehicle().ways();
        waysOf[courier] = own == null ? ways : own;
        freeMillilitres[courier] = facts.vehicle().millilitres();
        freeGrams[courier] = facts.vehicle().grams();
        trips[courier] = new int[facts.trip().size()];
        for (int i = 0; i < trips[courier].length; i++) {
            Stop stop = facts.trip().get(i);
            int number = 2 * deliveries.size() + told.size();
            told.add(stop);
            trips[courier][i] = number;
            place[number] = stop.place();
            switch (stop) {
                case Stop.Pickup pickup -> {
                    time[number] = after(pickup.readyAt());
                    goods[number] = Goods.PLAIN;
                }
                case Stop.Dropoff dropoff -> {
                    time[number] = after(dropoff.promiseAt());
                    goods[number] = dropoff.goods();
                    freeMillilitres[courier] -= dropoff.goods().millilitres();
                    freeGrams[courier] -= dropoff.goods().grams();
                }
            }
        }
    }

    /// Notes until when what the courier carries must be handed over: no later than it is without anything more,
    /// unless the promise and the detour allow it.
    ///
    /// @return whether they can do at all what they have to
    boolean keepPromises(int courier, Walk walk) {
        walk.start(courier);
        for (int stop : trips[courier]) {
            if (!walk.goTo(stop)) {
                return false;
            }
            if (!isPickup(stop)) {
                latest[stop] = Math.max(
                        walk.done(),
                        Math.min(
                                walk.done() + longestDetour,
                                time[stop] + policy.bundling().tolerance().toMillis()));
            }
        }
        return true;
    }

    /// Whether nobody is told of the stop yet.
    boolean isOpen(int stop) {
        return stop < 2 * deliveries.size();
    }

    boolean isPickup(int stop) {
        return isOpen(stop) ? (stop & 1) == 0 : told.get(stop - 2 * deliveries.size()) instanceof Stop.Pickup;
    }

    Stop stop(int number) {
        if (!isOpen(number)) {
            return told.get(number - 2 * deliveries.size());
        }
        WaitingDelivery delivery = deliveries.get(number / 2);
        return isPickup(number)
                ? new Stop.Pickup(delivery.id(), delivery.pickup(), delivery.readyAt())
                : new Stop.Dropoff(delivery.id(), delivery.dropoff(), delivery.promiseAt(), delivery.goods());
    }

    /// Whether the courier may be given the delivery at all.
    boolean suits(int courier, int delivery) {
        WaitingDelivery wanted = deliveries.get(delivery);
        return wanted.refusedBy().isEmpty()
                || !wanted.refusedBy().contains(couriers.get(courier).id());
    }

    /// The courier's way from the store to the door.
    private long ride(int courier, int delivery) {
        TravelTimeMatrix own = couriers.get(courier).vehicle().ways();
        return own == null ? direct[delivery] : own.millis(place[2 * delivery], place[2 * delivery + 1]);
    }

    /// How long the courier may be under way with it. Whoever is slow is sent no farther than to a pickup.
    long longestRide(int courier, int delivery) {
        long ride = ride(courier, delivery);
        return ride > direct[delivery] && ride > farthest ? 0 : ride + longestDetour;
    }

    /// What it costs that a bag is handed over then: the recipient waits, worse after the promise, and the worse
    /// the longer ago that was, so that nobody is forgotten.
    long costOfWaiting(long handedOver, long promise) {
        long late = lateness(handedOver, promise);
        return handedOver + LATE * (late + late * late / patience);
    }

    /// What a delivery costs at least if the courier comes to the store then.
    long leastCost(int courier, int delivery, long arrival) {
        return costOfRide(delivery, arrival, ride(courier, delivery));
    }

    private long costOfRide(int delivery, long arrival, long ride) {
        long handedOver = Math.max(arrival + pickupHalf, time[2 * delivery]) + pickupHalf + ride + dropoffHalf;
        return costOfWaiting(handedOver, time[2 * delivery + 1]) * goods[2 * delivery].urgency();
    }

    /// What it costs to have nobody in mind for a delivery: who is left for later had better have time.
    long costOfLeavingOut(int delivery) {
        return LEFT_OUT + costOfRide(delivery, farthest, direct[delivery]);
    }

    static long lateness(long handedOver, long promise) {
        return Math.clamp(handedOver - promise, 0, LONGEST_LATENESS);
    }

    /// The mean way from there to where the next orders are expected, other cities as far as can be: who ends far
    /// away is of less use then, and of those who could go, the one who stands far away had better.
    long remoteness(int from) {
        long known = remoteness[from];
        if (known < 0) {
            long sum = 0;
            for (int store : stores) {
                long way = ways.millis(from, store);
                sum += way == TravelTimeMatrix.NONE ? farthest : Math.min(way, farthest);
            }
            known = stores.length == 0 ? 0 : sum / stores.length;
            remoteness[from] = known;
        }
        return known;
    }

    long after(Instant instant) {
        return Duration.between(now, instant).toMillis();
    }

    Instant at(long millis) {
        return now.plusMillis(millis);
    }
}
