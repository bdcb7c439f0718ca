package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;

/// Simulates a courier's route stop by stop and sums its cost, which never decreases.
final class RouteSimulation {

    /// The divisor of riding time in a route's cost: this many minutes of riding cost as much as one minute of a
    /// recipient's waiting.
    private static final int RIDING_COST_DIVISOR = 4;

    /// The divisor of [BatchModel#remoteness] in a route's cost: this many minutes of it cost as much as one
    /// minute of a recipient's waiting.
    static final int REMOTENESS_COST_DIVISOR = 2;

    /// The penalty, in milliseconds of waiting, for choosing a courier who was busy all shift over one who had no work.
    private static final long BUSY_COURIER_PENALTY = 3 * 60_000;

    /// A minute in which cold goods travel without a cool box costs this many minutes of a recipient's waiting.
    private static final int UNCOOLED_WEIGHT = 3;

    private final BatchModel model;
    /// By delivery: when it left the store. Simulations that begin with the same stops share the array.
    private final long[] pickupTimes;

    private int courier;
    private TravelTimeMatrix times;
    private int place;
    private boolean inStore;
    private boolean hasNewDelivery;
    private int tentativeBagsCarried;
    private int freeSlots;
    private int millilitres;
    private int grams;
    private long arrivedAt;
    private long doneAt;
    private long leftAt;
    private long cost;

    RouteSimulation(BatchModel model, long[] pickupTimes) {
        this.model = model;
        this.pickupTimes = pickupTimes;
        this.times = model.times;
    }

    void start(int courierNumber) {
        AvailableCourier available = model.couriers.get(courierNumber);
        courier = courierNumber;
        times = model.timesOf[courierNumber];
        place = available.place();
        inStore = false;
        hasNewDelivery = false;
        tentativeBagsCarried = 0;
        freeSlots = available.room();
        millilitres = model.freeMillilitres[courierNumber];
        grams = model.freeGrams[courierNumber];
        arrivedAt = 0;
        doneAt = 0;
        leftAt = model.freeAt[courierNumber];
        cost = 0;
    }

    void copyFrom(RouteSimulation other) {
        courier = other.courier;
        times = other.times;
        place = other.place;
        inStore = other.inStore;
        hasNewDelivery = other.hasNewDelivery;
        tentativeBagsCarried = other.tentativeBagsCarried;
        freeSlots = other.freeSlots;
        millilitres = other.millilitres;
        grams = other.grams;
        arrivedAt = other.arrivedAt;
        doneAt = other.doneAt;
        leftAt = other.leftAt;
        cost = other.cost;
    }

    /// Advances to the stop, and returns whether it is reachable within all limits.
    boolean goTo(int stop) {
        model.stopsEvaluated++;
        int to = model.place[stop];
        long travelTime = to == place ? 0 : times.millis(place, to);
        if (travelTime == TravelTimeMatrix.NONE) {
            return false;
        }
        place = to;
        cost += travelTime / RIDING_COST_DIVISOR;
        if (model.isPickup(stop)) {
            return pickUp(stop, travelTime);
        }
        return handOver(stop, travelTime);
    }

    /// Simulates a pickup, and returns whether it is within all limits. Consecutive pickups at one store take the
    /// handling time only once.
    private boolean pickUp(int stop, long travelTime) {
        boolean sameStore = inStore && travelTime == 0;
        if (model.isTentative(stop) && !canTake(stop / 2, travelTime)) {
            return false;
        }
        if (!sameStore) {
            arrivedAt = leftAt + travelTime;
        }
        doneAt = Math.max(sameStore ? doneAt : arrivedAt + model.halfPickupMillis, model.time[stop]);
        leftAt = doneAt + model.halfPickupMillis;
        inStore = true;
        if (!model.isTentative(stop)) {
            return true;
        }
        pickupTimes[stop / 2] = leftAt;
        return arrivedAt <= model.farthest && doneAt <= model.endsAt[courier];
    }

    private boolean canTake(int delivery, long travelTime) {
        if (freeSlots <= 0
                || (tentativeBagsCarried > 0 && !(inStore && travelTime <= model.near))
                || !model.mayOffer(courier, delivery)) {
            return false;
        }
        freeSlots--;
        tentativeBagsCarried++;
        Goods goods = model.goods[2 * delivery];
        millilitres -= goods.millilitres();
        grams -= goods.grams();
        if (!hasNewDelivery) {
            hasNewDelivery = true;
            cost += (long) (model.couriers.get(courier).busy() * BUSY_COURIER_PENALTY);
        }
        return millilitres >= 0 && grams >= 0;
    }

    private boolean handOver(int stop, long travelTime) {
        arrivedAt = leftAt + travelTime;
        doneAt = arrivedAt + model.halfDropoffMillis;
        leftAt = doneAt + model.halfDropoffMillis;
        inStore = false;
        freeSlots++;
        Goods goods = model.goods[stop];
        millilitres += goods.millilitres();
        grams += goods.grams();
        cost += model.costOfWaiting(doneAt, model.time[stop]) * goods.urgency();
        if (!model.isTentative(stop)) {
            return doneAt <= model.latestTimes[stop];
        }
        tentativeBagsCarried--;
        long ride = arrivedAt - pickupTimes[stop / 2];
        if (goods.cold() && !model.couriers.get(courier).vehicle().coolBox()) {
            cost += ride * UNCOOLED_WEIGHT;
        }
        return ride <= model.longestRide(courier, stop / 2);
    }

    /// Returns when the courier arrived at the place of the last stop.
    long arrivedAt() {
        return arrivedAt;
    }

    /// Returns when the last stop's bag was picked up or handed over.
    long doneAt() {
        return doneAt;
    }

    /// Returns when the courier leaves the last stop.
    long leftAt() {
        return leftAt;
    }

    /// Whether the last stop was a pickup, so that the courier can take another bag there.
    boolean inStore() {
        return inStore;
    }

    int place() {
        return place;
    }

    /// Returns the cost of the stops so far.
    long cost() {
        return cost;
    }

    /// Returns the cost of the route if it ends here, including the remoteness of its last place.
    long totalCost() {
        return cost
                + model.remoteness(place) / REMOTENESS_COST_DIVISOR
                + (hasNewDelivery ? 0 : model.costIfIdle[courier]);
    }
}
