package io.yike.dispatch.assignment;

/// Finds the cheapest insertion of a delivery into a route. It tries every position for the pickup and the drop-off,
/// and keeps the order of the other stops.
///
/// This is the neighbourhood of the classical insertion heuristics for pickup and delivery with time windows (J.-J.
/// Jaw, A. Odoni, H. Psaraftis, N. Wilson, "A heuristic algorithm for the multi-vehicle advance request dial-a-ride
/// problem with time windows", Transportation Research B 20 (3), 1986).
///
/// Reordering all stops would change a courier's instructions with every plan. Bundling deliveries before a courier is
/// chosen could not extend a running trip.
final class Insertion {

    static final int NO_COURIER = BatchModel.NO_COURIER;

    private final BatchModel model;
    private final RouteSimulation beforePickup;
    private final RouteSimulation afterPickup;
    private final RouteSimulation afterDropoff;

    private int delivery;
    private int courier = NO_COURIER;
    private int pickupIndex;
    private int dropoffIndex;
    private long addedCost;

    Insertion(BatchModel model) {
        this.model = model;
        long[] pickupTimes = new long[model.deliveries.size()];
        this.beforePickup = new RouteSimulation(model, pickupTimes);
        this.afterPickup = new RouteSimulation(model, pickupTimes);
        this.afterDropoff = new RouteSimulation(model, pickupTimes);
    }

    /// Starts the search for the cheapest insertion of a delivery, and discards the previous result.
    ///
    /// @param costLimit the cost limit; only cheaper insertions are found
    void search(int deliveryNumber, long costLimit) {
        delivery = deliveryNumber;
        courier = NO_COURIER;
        addedCost = costLimit;
    }

    /// Tries every position in this courier's route, and keeps the best if it beats the insertions found so far.
    ///
    /// @param cost the cost of the route without the delivery
    void tryWith(int candidate, int[] stops, long cost) {
        if (!canBeBetter(candidate, stops)) {
            return;
        }
        beforePickup.start(candidate);
        for (int i = 0; i <= stops.length; i++) {
            tryPickupAt(i, candidate, stops, cost);
            if (i < stops.length && (!beforePickup.goTo(stops[i]) || beforePickup.cost() >= cost + addedCost)) {
                return;
            }
        }
    }

    /// Whether the courier could beat the best insertion by riding straight to the store. This bound spares most
    /// couriers the full evaluation.
    private boolean canBeBetter(int candidate, int[] stops) {
        int start = model.couriers.get(candidate).place();
        long travelTime = model.timesOf[candidate].millis(start, model.place[2 * delivery]);
        if (travelTime == TravelTimeMatrix.NONE) {
            return stops.length > 0;
        }
        int end = stops.length == 0 ? start : model.place[stops[stops.length - 1]];
        return model.leastCost(candidate, delivery, model.freeAt[candidate] + travelTime)
                < addedCost
                        + model.remoteness(end) / RouteSimulation.REMOTENESS_COST_DIVISOR
                        + model.costIfIdle[candidate];
    }

    private void tryPickupAt(int i, int candidate, int[] stops, long cost) {
        afterPickup.copyFrom(beforePickup);
        if (!afterPickup.goTo(2 * delivery)) {
            return;
        }
        for (int j = i; j <= stops.length && afterPickup.cost() < cost + addedCost; j++) {
            afterDropoff.copyFrom(afterPickup);
            if (afterDropoff.goTo(2 * delivery + 1) && finish(j, stops, cost + addedCost)) {
                courier = candidate;
                pickupIndex = i;
                dropoffIndex = j;
                addedCost = afterDropoff.totalCost() - cost;
            }
            if (j == stops.length || !afterPickup.goTo(stops[j])) {
                return;
            }
        }
    }

    private boolean finish(int from, int[] stops, long limit) {
        for (int i = from; i < stops.length; i++) {
            if (afterDropoff.cost() >= limit || !afterDropoff.goTo(stops[i])) {
                return false;
            }
        }
        return afterDropoff.totalCost() < limit;
    }

    /// Returns the courier of the best insertion, or [#NO_COURIER].
    int courier() {
        return courier;
    }

    /// Returns the cost that the best insertion adds.
    long addedCost() {
        return addedCost;
    }

    /// Returns the courier's stops with the delivery inserted.
    int[] insertedInto(int[] stops) {
        int[] all = new int[stops.length + 2];
        System.arraycopy(stops, 0, all, 0, pickupIndex);
        all[pickupIndex] = 2 * delivery;
        System.arraycopy(stops, pickupIndex, all, pickupIndex + 1, dropoffIndex - pickupIndex);
        all[dropoffIndex + 1] = 2 * delivery + 1;
        System.arraycopy(stops, dropoffIndex, all, dropoffIndex + 2, stops.length - dropoffIndex);
        return all;
    }
}
