package io.yike.recycling.routes;

import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/// Inserts unassigned jobs one by one at their cheapest positions, and randomly skips a few positions. In a large
/// problem, it tries all routes only for a job that fits nowhere near its neighbours.
final class GreedyInsertion {

    /// The probability of skipping a position.
    private static final double SKIP_PROBABILITY = 0.01;

    /// More unassigned jobs than an iteration removes. They compete for room, so the urgent ones are inserted first.
    private static final int BACKLOG = 50;

    /// What a step of priority or urgency counts in a sort key, where it outweighs all that follows.
    private static final double PRIORITY_STEP = 1e13;

    private static final double URGENCY_STEP = 1e10;

    private final SearchSpace space;
    private final Tours tours;
    private final RandomGenerator random;
    private final double[] sortKey;

    // The cheapest position found for the current job.
    private long bestCostIncrease;
    private int bestVehicle;
    private int bestPosition;

    GreedyInsertion(SearchSpace space, Tours tours, RandomGenerator random) {
        this.space = space;
        this.tours = tours;
        this.random = random;
        sortKey = new double[space.jobs];
    }

    /// Reinserts the unassigned jobs. Stops and returns false as soon as the cost must exceed `maxCost`.
    boolean reinsert(long maxCost) {
        sortUnassigned();
        long untriedPenalty = 0;
        for (int index = 0; index < tours.unassignedCount; index++) {
            untriedPenalty += space.unplannedCost[tours.unassigned[index]];
        }
        int stillUnassignedCount = 0;
        for (int index = 0; index < tours.unassignedCount; index++) {
            int job = tours.unassigned[index];
            untriedPenalty -= space.unplannedCost[job];
            if (!insert(job)) {
                tours.unassigned[stillUnassignedCount++] = job;
            }
            if (tours.cost - untriedPenalty > maxCost) {
                return false;
            }
        }
        tours.unassignedCount = stillUnassignedCount;
        return true;
    }

    private void sortUnassigned() {
        int[] unassigned = tours.unassigned;
        int count = tours.unassignedCount;
        int choice = random.nextInt(17);
        for (int index = 0; index < count; index++) {
            int job = unassigned[index];
            sortKey[job] = sortKey(job, choice)
                    - PRIORITY_STEP * space.priority[job]
                    - (count > BACKLOG ? URGENCY_STEP * space.urgency[job] : 0);
        }
        if (count > 200) {
            int[] sorted = Arrays.stream(unassigned, 0, count)
                    .boxed()
                    .sorted((a, b) -> Double.compare(sortKey[a], sortKey[b]))
                    .mapToInt(Integer::intValue)
                    .toArray();
            System.arraycopy(sorted, 0, unassigned, 0, count);
            return;
        }
        // Insertion sort, because there are only about ten jobs, except at the start of a search.
        for (int index = 1; index < count; index++) {
            int job = unassigned[index];
            int at = index;
            while (at > 0 && sortKey[unassigned[at - 1]] > sortKey[job]) {
                unassigned[at] = unassigned[at - 1];
                at--;
            }
            unassigned[at] = job;
        }
    }

    /// Orders jobs randomly, or by size, distance, window length, opening time or closing time, depending on `choice`.
    private double sortKey(int job, int choice) {
        return switch (choice) {
            case 0, 1, 2, 3 -> random.nextDouble();
            case 4, 5, 6, 7 -> -(space.grams[job] + (double) space.litres[job]);
            case 8, 9 -> -space.metresToEnd[job];
            case 10 -> space.metresToEnd[job];
            case 11, 12 -> space.closes[job] - space.opens[job];
            case 13, 14 -> space.opens[job];
            default -> -space.closes[job];
        };
    }

    private boolean insert(int job) {
        bestCostIncrease = space.unplannedCost[job];
        bestVehicle = -1;
        if (space.isLarge()) {
            tryNearNeighbours(job);
        }
        if (bestVehicle < 0) {
            BitSet driving = tours.usedVehicles;
            for (int vehicle = driving.nextSetBit(0); vehicle >= 0; vehicle = driving.nextSetBit(vehicle + 1)) {
                tryVehicle(vehicle, job);
            }
        }
        for (BitSet unusedOfKind : tours.unused) {
            int vehicle = unusedOfKind.nextSetBit(0);
            if (vehicle >= 0) {
                tryVehicle(vehicle, job);
            }
        }
        if (bestVehicle < 0) {
            return false;
        }
        tours.insert(bestVehicle, bestPosition, job);
        return true;
    }

    /// Tries the positions beside the job's neighbours, and all positions on the routes that this iteration changed.
    private void tryNearNeighbours(int job) {
        int[] in = space.metresTo[space.place[job]];
        int[] out = space.metres[space.place[job]];
        for (int neighbour : space.predecessors[job]) {
            tryBeside(neighbour, 1, job, in, out);
        }
        for (int neighbour : space.successors[job]) {
            tryBeside(neighbour, 0, job, in, out);
        }
        for (int index = 0; index < tours.touchedCount; index++) {
            tryVehicle(tours.touched[index], job);
        }
    }

    private void tryBeside(int neighbour, int offset, int job, int[] in, int[] out) {
        int vehicle = tours.tourOf[neighbour];
        if (vehicle < 0 || tours.isTouched(vehicle)) {
            return;
        }
        Tour tour = tours.byVehicle[vehicle];
        if (canCarry(vehicle, tour, job)) {
            int at = tours.indexOf[neighbour] + offset;
            long costIncrease =
                    space.waitingCost(vehicle, job) + in[tour.place[at - 1]] + out[tour.place[at]] - tour.leg[at];
            if (costIncrease < bestCostIncrease) {
                tryPosition(vehicle, at, job, costIncrease);
            }
        }
    }

    private boolean canCarry(int vehicle, Tour tour, int job) {
        return space.grams[job] <= tour.grams
                && space.litres[job] <= tour.litres
                && (space.skills[job] == 0 || (space.fleet[vehicle].skills() & space.skills[job]) == space.skills[job]);
    }

    private void tryVehicle(int vehicle, int job) {
        Tour tour = tours.byVehicle[vehicle];
        if (!canCarry(vehicle, tour, job) || tours.spareSeconds(vehicle) < space.service[job] - tour.waits) {
            return;
        }
        long waitingCost = space.waitingCost(vehicle, job);
        int here = space.place[job];
        int[] in = space.metresTo[here];
        int[] out = space.metres[here];
        int[] place = tour.place;
        int[] leaves = tour.leaves;
        int closes = space.closesFor[space.kind[vehicle]][job];
        int first = tour.firstStartableAt((long) space.opensFor[space.kind[vehicle]][job] + space.service[job]);
        // Once a position is too late for the job, all later ones are too.
        for (int at = first; at <= tour.size + 1 && leaves[at - 1] <= closes; at++) {
            long costIncrease = waitingCost + in[place[at - 1]] + out[place[at]] - tour.leg[at];
            if (costIncrease < bestCostIncrease) {
                tryPosition(vehicle, at, job, costIncrease);
            }
        }
    }

    private void tryPosition(int vehicle, int at, int job, long costIncrease) {
        Tour tour = tours.byVehicle[vehicle];
        int here = space.place[job];
        int kind = space.kind[vehicle];
        int begins =
                Math.max(space.opensFor[kind][job], tour.leaves[at - 1] + space.secondsTo[here][tour.place[at - 1]]);
        // A load that waits for a job takes that time from its crew's other loads, so another load is better.
        long cost = space.shifts == null
                ? costIncrease
                : costIncrease + begins - tour.leaves[at - 1] - space.secondsTo[here][tour.place[at - 1]];
        int arrives = begins + space.service[job] + space.seconds[here][tour.place[at]];
        if (cost < bestCostIncrease
                && begins <= space.closesFor[kind][job]
                && arrives <= tour.latest[at]
                && (space.shifts == null || delayOfEnd(tour, at, arrives) <= tours.spareSeconds(vehicle))
                && random.nextDouble() >= SKIP_PROBABILITY) {
            bestCostIncrease = cost;
            bestVehicle = vehicle;
            bestPosition = at;
        }
    }

    /// Returns how much later a tour ends if it reaches an index at another time; negative if waiting is left over.
    private int delayOfEnd(Tour tour, int at, int arrives) {
        int delay = arrives - tour.leaves[at - 1] - space.seconds[tour.place[at - 1]][tour.place[at]];
        return tour.waits == 0 ? delay : delay - tour.waitsFrom(space, at);
    }
}
