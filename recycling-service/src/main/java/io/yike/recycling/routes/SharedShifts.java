package io.yike.recycling.routes;

/// Ties together the vehicles of a search that are one crew's consecutive loads: together they must fit its shift.
/// A crew's loads have consecutive indexes.
final class SharedShifts {

    private final int[] firstLoad;
    private final int unloadingSeconds;
    private final long[] waitingCost;
    private final long[] weights;

    /// @param firstLoad for each vehicle, the one that is its crew's first load
    /// @param waitingCost for each job, the metres that it is worth to have it in a first load
    /// @param weights for each job, how much it matters to leave it out
    SharedShifts(int[] firstLoad, int unloadingSeconds, long[] waitingCost, long[] weights) {
        this.weights = weights;
        this.firstLoad = firstLoad;
        this.unloadingSeconds = unloadingSeconds;
        this.waitingCost = waitingCost;
    }

    long[] weights() {
        return weights;
    }

    boolean isFirstLoad(int vehicle) {
        return firstLoad[vehicle] == vehicle;
    }

    long waitingCost(int vehicle, int job) {
        return isFirstLoad(vehicle) ? 0 : waitingCost[job];
    }

    /// Returns the seconds that are left of the crew's shift if this load is driven, even if it is empty now. The
    /// waiting of later loads is included, because they can start that much later.
    int spareSeconds(SearchSpace space, Tour[] tours, int vehicle) {
        int first = firstLoad[vehicle];
        // A shift's end already allows for the last unloading.
        int spare = space.fleet[first].shiftEnds() - space.fleet[first].shiftStart() + unloadingSeconds;
        for (int load = first; load < firstLoad.length && firstLoad[load] == first; load++) {
            Tour tour = tours[load];
            if (tour.size > 0 || load == first || load == vehicle) {
                int arrives = tour.leaves[tour.size] + space.seconds[tour.place[tour.size]][tour.place[tour.size + 1]];
                spare -= arrives - space.fleet[load].shiftStart() + unloadingSeconds;
                spare += load > vehicle ? tour.waits : 0;
            }
        }
        return spare;
    }

    /// Whether the work of a load's crew fits its shift.
    boolean fits(SearchSpace space, Tour[] tours, int vehicle) {
        int first = firstLoad[vehicle];
        return spareSeconds(space, tours, first) + tours[first].waits >= 0;
    }
}
