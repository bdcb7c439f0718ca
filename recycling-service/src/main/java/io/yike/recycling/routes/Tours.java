package io.yike.recycling.routes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// The tours of all vehicles, and the unassigned jobs. An iteration can be rolled back, and the best state is saved.
/// Fixed jobs are not part of a tour, which starts at the last of them.
final class Tours {

    final Tour[] byVehicle;

    /// Each job's vehicle, or -1 if it has none, and its index in that vehicle's tour.
    final int[] tourOf;

    final int[] indexOf;

    /// The vehicles that are in use.
    final BitSet usedVehicles = new BitSet();

    /// The unused vehicles of each kind. The search needs to try only one of each.
    final BitSet[] unused;

    final int[] unassigned;
    int unassignedCount;

    /// The number of jobs that are not fixed. The next field counts the tours that contain such jobs.
    final int movableJobCount;

    int nonEmptyTourCount;

    /// The total metres plus the penalties for unassigned jobs.
    long cost;

    /// The vehicles whose tours this iteration has changed.
    final int[] touched;

    int touchedCount;

    private final SearchSpace space;
    private final List<List<Integer>> fixedJobsByVehicle = new ArrayList<>();

    private final Tour scratch = new Tour();
    private final Tour[] before;
    private final long[] lastTouchedIteration;
    private final int[] unassignedBefore;
    private int unassignedCountBefore;
    private long costBefore;
    private long iteration = 1;

    private final Tour[] best;
    private final BitSet newerThanBest = new BitSet();
    private long bestCost;
    private int[] bestUnassigned = new int[0];

    Tours(SearchSpace space, List<Plan.Route> initialRoutes) {
        this.space = space;
        tourOf = new int[space.jobs];
        Arrays.fill(tourOf, -1);
        indexOf = new int[space.jobs];
        unassigned = new int[space.jobs];
        unassignedBefore = new int[space.jobs];
        touched = new int[space.vehicles];
        lastTouchedIteration = new long[space.vehicles];
        unused = new BitSet[space.kinds];
        Arrays.setAll(unused, _ -> new BitSet());
        byVehicle = tours();
        before = tours();
        best = tours();
        newerThanBest.set(0, space.vehicles);
        BitSet unroutedJobs = new BitSet();
        unroutedJobs.set(0, space.jobs);
        for (int vehicle = 0; vehicle < space.vehicles; vehicle++) {
            fixedJobsByVehicle.add(List.of());
        }
        for (Plan.Route route : initialRoutes) {
            fixedJobsByVehicle.set(route.vehicle(), route.jobs().subList(0, route.fixed()));
            fixedJobsByVehicle.get(route.vehicle()).forEach(unroutedJobs::clear);
        }
        for (int vehicle = 0; vehicle < space.vehicles; vehicle++) {
            startTour(vehicle);
        }
        movableJobCount = unroutedJobs.cardinality();
        unroutedJobs.stream().forEach(job -> cost += space.unplannedCost[job]);
        for (Plan.Route route : initialRoutes) {
            for (int job : route.jobs().subList(route.fixed(), route.jobs().size())) {
                insert(route.vehicle(), byVehicle[route.vehicle()].size + 1, job);
                unroutedJobs.clear(job);
            }
        }
        unroutedJobs.stream().forEach(job -> unassigned[unassignedCount++] = job);
    }

    private Tour[] tours() {
        Tour[] tours = new Tour[space.vehicles];
        Arrays.setAll(tours, _ -> new Tour());
        return tours;
    }

    /// Starts the vehicle's tour after its fixed jobs.
    private void startTour(int vehicle) {
        Vehicle fleetVehicle = space.fleet[vehicle];
        Tour tour = byVehicle[vehicle];
        int from = fleetVehicle.start();
        int leaves = fleetVehicle.shiftStart();
        tour.grams = fleetVehicle.grams();
        tour.litres = fleetVehicle.litres();
        for (int job : fixedJobsByVehicle.get(vehicle)) {
            int here = space.place[job];
            tour.metres += space.metres[from][here];
            leaves = Math.max(space.opensFor[space.kind[vehicle]][job], leaves + space.seconds[from][here])
                    + space.service[job];
            tour.grams -= space.grams[job];
            tour.litres -= space.litres[job];
            from = here;
        }
        tour.hasFixedJobs = !fixedJobsByVehicle.get(vehicle).isEmpty()
                || (space.shifts != null && space.shifts.isFirstLoad(vehicle));
        tour.place[0] = from;
        tour.leaves[0] = leaves;
        tour.place[1] = fleetVehicle.end();
        tour.latest[1] = fleetVehicle.shiftEnds();
        tour.update(space, space.kind[vehicle], 1, 0);
        cost += tour.metres;
        usedVehicles.set(vehicle, tour.hasFixedJobs);
        unused[space.kind[vehicle]].set(vehicle, !tour.hasFixedJobs);
    }

    /// Removes `span` consecutive jobs from a tour, except for `keptJobCount` jobs from the offset `keepFrom`.
    void remove(int vehicle, int from, int span, int keepFrom, int keptJobCount) {
        touch(vehicle);
        Tour tour = byVehicle[vehicle];
        int previousSize = tour.size;
        for (int offset = 0; offset < span; offset++) {
            if (offset < keepFrom || offset >= keepFrom + keptJobCount) {
                int job = tour.job[from + offset];
                tourOf[job] = -1;
                unassigned[unassignedCount++] = job;
                cost += space.unplannedCost[job] - space.waitingCost(vehicle, job);
                tour.grams += space.grams[job];
                tour.litres += space.litres[job];
            }
        }
        cost -= tour.metres;
        tour.close(from + keepFrom + keptJobCount, from + span);
        tour.close(from, from + keepFrom);
        changed(vehicle, from, from + keptJobCount - 1);
        resized(vehicle, previousSize);
    }

    /// Inserts an unassigned job into a tour. The caller must remove it from the unassigned jobs.
    void insert(int vehicle, int at, int job) {
        touch(vehicle);
        Tour tour = byVehicle[vehicle];
        cost -= space.unplannedCost[job] - space.waitingCost(vehicle, job) + tour.metres;
        tour.open(at);
        tour.job[at] = job;
        tour.place[at] = space.place[job];
        tour.grams -= space.grams[job];
        tour.litres -= space.litres[job];
        tourOf[job] = vehicle;
        changed(vehicle, at, at);
        resized(vehicle, tour.size - 1);
    }

    /// Whether two identical vehicles can exchange their jobs from the given indexes to the end.
    boolean canSwapTails(int vehicle, int at, int otherVehicle, int otherAt) {
        Tour tour = byVehicle[vehicle];
        Tour other = byVehicle[otherVehicle];
        if (space.kind[vehicle] != space.kind[otherVehicle]
                || !reachesInTime(tour, at, other, otherAt)
                || !reachesInTime(other, otherAt, tour, at)) {
            return false;
        }
        long moreGrams = other.sumFrom(otherAt, space.grams) - tour.sumFrom(at, space.grams);
        long moreLitres = other.sumFrom(otherAt, space.litres) - tour.sumFrom(at, space.litres);
        return moreGrams <= tour.grams
                && -moreGrams <= other.grams
                && moreLitres <= tour.litres
                && -moreLitres <= other.litres;
    }

    private boolean reachesInTime(Tour head, int at, Tour tail, int tailAt) {
        return head.leaves[at - 1] + space.seconds[head.place[at - 1]][tail.place[tailAt]] <= tail.latest[tailAt];
    }

    /// Exchanges the ends of two tours, if [#canSwapTails] allows it.
    void swapTails(int vehicle, int at, int otherVehicle, int otherAt) {
        touch(vehicle);
        touch(otherVehicle);
        scratch.copyFrom(byVehicle[vehicle]);
        replaceTail(vehicle, at, byVehicle[otherVehicle], otherAt);
        replaceTail(otherVehicle, otherAt, scratch, at);
    }

    private void replaceTail(int vehicle, int at, Tour other, int from) {
        Tour tour = byVehicle[vehicle];
        int previousSize = tour.size;
        cost -= tour.metres;
        tour.replaceTail(space, at, other, from);
        for (int index = at; index <= tour.size; index++) {
            tourOf[tour.job[index]] = vehicle;
        }
        changed(vehicle, at, at - 1);
        resized(vehicle, previousSize);
    }

    private void changed(int vehicle, int first, int last) {
        Tour tour = byVehicle[vehicle];
        tour.update(space, space.kind[vehicle], first, last);
        cost += tour.metres;
        for (int at = first; at <= tour.size; at++) {
            indexOf[tour.job[at]] = at;
        }
    }

    private void resized(int vehicle, int previousSize) {
        Tour tour = byVehicle[vehicle];
        if ((previousSize == 0) != (tour.size == 0)) {
            nonEmptyTourCount += previousSize == 0 ? 1 : -1;
            usedVehicles.set(vehicle, tour.size > 0 || tour.hasFixedJobs);
            unused[space.kind[vehicle]].set(vehicle, tour.size == 0 && !tour.hasFixedJobs);
        }
    }

    /// Starts an iteration that can be rolled back.
    void begin() {
        iteration++;
        touchedCount = 0;
        costBefore = cost;
        System.arraycopy(unassigned, 0, unassignedBefore, 0, unassignedCount);
        unassignedCountBefore = unassignedCount;
    }

    boolean isTouched(int vehicle) {
        return lastTouchedIteration[vehicle] == iteration;
    }

    private void touch(int vehicle) {
        if (!isTouched(vehicle)) {
            lastTouchedIteration[vehicle] = iteration;
            touched[touchedCount++] = vehicle;
            before[vehicle].copyFrom(byVehicle[vehicle]);
        }
    }

    /// Whether all changed tours still meet their time windows. Removing a job can make a tour slower, because
    /// road matrices may violate the triangle inequality.
    boolean areInTime() {
        for (int index = 0; index < touchedCount; index++) {
            Tour tour = byVehicle[touched[index]];
            if (tour.size > 0
                    && (tour.leaves[0] + space.seconds[tour.place[0]][tour.place[1]] > tour.latest[1]
                            || (space.shifts != null && !space.shifts.fits(space, byVehicle, touched[index])))) {
                return false;
            }
        }
        return true;
    }

    /// Returns the time that the other loads of its crew leave a vehicle.
    int spareSeconds(int vehicle) {
        return space.shifts == null ? Integer.MAX_VALUE : space.shifts.spareSeconds(space, byVehicle, vehicle);
    }

    void rollBack() {
        for (int index = 0; index < touchedCount; index++) {
            Tour modifiedTour = byVehicle[touched[index]];
            for (int at = 1; at <= modifiedTour.size; at++) {
                tourOf[modifiedTour.job[at]] = -1;
            }
        }
        for (int index = 0; index < touchedCount; index++) {
            int vehicle = touched[index];
            Tour modifiedTour = byVehicle[vehicle];
            Tour tour = before[vehicle];
            byVehicle[vehicle] = tour;
            before[vehicle] = modifiedTour;
            resized(vehicle, modifiedTour.size);
            for (int at = 1; at <= tour.size; at++) {
                tourOf[tour.job[at]] = vehicle;
                indexOf[tour.job[at]] = at;
            }
        }
        unassignedCount = unassignedCountBefore;
        System.arraycopy(unassignedBefore, 0, unassigned, 0, unassignedCount);
        cost = costBefore;
    }

    /// Accepts the changes since [#begin], and saves the state if it is the best so far.
    void accept() {
        for (int index = 0; index < touchedCount; index++) {
            newerThanBest.set(touched[index]);
        }
        if (cost < bestCost) {
            saveBest();
        }
    }

    /// Saves the current state as the best. Only the tours that changed since the last save are copied.
    void saveBest() {
        for (int vehicle = newerThanBest.nextSetBit(0); vehicle >= 0; vehicle = newerThanBest.nextSetBit(vehicle + 1)) {
            best[vehicle].copyFrom(byVehicle[vehicle]);
        }
        newerThanBest.clear();
        bestCost = cost;
        bestUnassigned = Arrays.copyOf(unassigned, unassignedCount);
    }

    SearchResult best() {
        List<Plan.Route> routes = new ArrayList<>();
        long metres = 0;
        for (int vehicle = 0; vehicle < best.length; vehicle++) {
            List<Integer> jobs = new ArrayList<>(fixedJobsByVehicle.get(vehicle));
            Arrays.stream(best[vehicle].job, 1, best[vehicle].size + 1).forEach(jobs::add);
            if (!jobs.isEmpty()) {
                routes.add(new Plan.Route(
                        vehicle, jobs, fixedJobsByVehicle.get(vehicle).size()));
            }
            metres += best[vehicle].metres;
        }
        return new SearchResult(routes, bestUnassigned, metres, bestCost);
    }
}
