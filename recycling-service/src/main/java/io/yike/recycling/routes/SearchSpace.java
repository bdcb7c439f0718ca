package io.yike.recycling.routes;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/// A [RoutingProblem] as integer arrays, with precomputed values that the search reads often.
final class SearchSpace {

    private static final int MAX_ADJACENT_JOBS = 300;

    /// The length of a job's lists of predecessors and successors.
    private static final int NEIGHBOURS = 15;

    /// How much a second of waiting counts in those lists, compared with a second of driving.
    private static final double WAIT_WEIGHT = 0.2;

    /// A misplaced depot must not let the sum of the penalties overflow.
    private static final long LONGEST_METRES = 1_000_000;

    final int jobs;
    final int vehicles;
    final int[] place;
    final int[] opens;
    final int[] closes;
    final int[] service;
    final int[] grams;
    final int[] litres;
    final int[] skills;
    final int[][] seconds;
    final int[][] metres;

    /// The transpose of [#metres]: the distances to each place.
    final int[][] metresTo;

    /// The transpose of [#seconds].
    final int[][] secondsTo;

    /// For each job, the nearest jobs that their time windows let come directly before it, and directly after it.
    /// Empty for a small problem, where every position is tried.
    final int[][] predecessors;

    final int[][] successors;

    final Vehicle[] fleet;

    /// The kind of each vehicle. Identical vehicles share a kind.
    final int[] kind;

    final int kinds;

    /// The time windows by vehicle kind and job, in working time, which excludes the vehicle's break.
    final int[][] opensFor;

    final int[][] closesFor;

    /// Each job's nearest jobs, starting with itself.
    final int[][] adjacent;

    /// Each job's distance to the nearest end of a route.
    final int[] metresToEnd;

    final long[] unplannedCost;

    final int[] priority;
    final int[] urgency;

    /// The average distance in metres from a job to its nearest jobs.
    final double averageLeg;

    /// Null if each vehicle has a shift of its own.
    final @Nullable SharedShifts shifts;

    /// Whether loads share a shift and may have to wait, so that other jobs can use that time.
    final boolean countsWaiting;

    SearchSpace(RoutingProblem problem) {
        this(problem, null);
    }

    SearchSpace(RoutingProblem problem, @Nullable SharedShifts shifts) {
        this.shifts = shifts;
        List<Job> all = problem.jobs();
        jobs = all.size();
        vehicles = problem.vehicles().size();
        seconds = problem.seconds();
        metres = problem.metres();
        metresTo = transposed(metres);
        secondsTo = transposed(seconds);
        place = all.stream().mapToInt(Job::place).toArray();
        opens = all.stream().mapToInt(Job::opens).toArray();
        closes = all.stream().mapToInt(Job::closes).toArray();
        service = all.stream().mapToInt(Job::serviceSeconds).toArray();
        grams = all.stream().mapToInt(Job::grams).toArray();
        litres = all.stream().mapToInt(Job::litres).toArray();
        skills = all.stream().mapToInt(Job::skills).toArray();
        fleet = problem.vehicles().toArray(Vehicle[]::new);
        int start = Arrays.stream(fleet).mapToInt(Vehicle::shiftStart).min().orElse(0);
        countsWaiting = shifts != null && Arrays.stream(opens).anyMatch(second -> second > start);
        kind = new int[vehicles];
        Map<Vehicle, Integer> kindByVehicle = new HashMap<>();
        for (int vehicle = 0; vehicle < vehicles; vehicle++) {
            int next = kindByVehicle.size();
            // Loads that look alike still differ in the time that their crews have left.
            kind[vehicle] = shifts == null ? kindByVehicle.computeIfAbsent(fleet[vehicle], _ -> next) : vehicle;
        }
        kinds = shifts == null ? kindByVehicle.size() : vehicles;
        opensFor = new int[kinds][];
        closesFor = new int[kinds][];
        for (int vehicle = 0; vehicle < vehicles; vehicle++) {
            if (opensFor[kind[vehicle]] == null) {
                opensFor[kind[vehicle]] =
                        Arrays.stream(opens).map(fleet[vehicle]::opens).toArray();
                closesFor[kind[vehicle]] =
                        Arrays.stream(closes).map(fleet[vehicle]::closes).toArray();
            }
        }
        int[] ends = Arrays.stream(fleet).mapToInt(Vehicle::end).distinct().toArray();
        metresToEnd = Arrays.stream(place)
                .map(here ->
                        Arrays.stream(ends).map(end -> metres[here][end]).min().orElse(0))
                .toArray();
        adjacent = adjacency();
        predecessors = new int[isLarge() ? jobs : 0][];
        successors = new int[predecessors.length][];
        Arrays.setAll(predecessors, job -> nearest(NEIGHBOURS, other -> other == job ? -1 : remoteness(other, job)));
        Arrays.setAll(successors, job -> nearest(NEIGHBOURS, other -> other == job ? -1 : remoteness(job, other)));
        averageLeg = averageLeg();
        long longestDistance =
                Arrays.stream(metres).flatMapToInt(Arrays::stream).max().orElse(1);
        long penalty = Math.clamp(longestDistance, 1, LONGEST_METRES) * 8;
        unplannedCost = Arrays.stream(shifts == null ? Priority.weights(all, Job::urgency) : shifts.weights())
                .map(weight -> penalty * weight)
                .toArray();
        priority = all.stream()
                .map(Job::priority)
                .mapToInt(each -> each.compareTo(Priority.ROUTINE))
                .toArray();
        urgency = all.stream().mapToInt(Job::urgency).toArray();
    }

    /// Returns the cost of having a job on this vehicle, apart from the distance.
    long waitingCost(int vehicle, int job) {
        return shifts == null ? 0 : shifts.waitingCost(vehicle, job);
    }

    /// Whether the problem is too large to try every position for an insertion.
    boolean isLarge() {
        return jobs > DistrictPlanner.MAX_JOBS_WITHOUT_DISTRICTS;
    }

    /// Returns the table itself if it is symmetric, which leaves more room in the CPU cache.
    private static int[][] transposed(int[][] table) {
        int[][] transposed = new int[table.length][table.length];
        for (int from = 0; from < table.length; from++) {
            for (int to = 0; to < table.length; to++) {
                transposed[to][from] = table[from][to];
            }
        }
        return Arrays.deepEquals(table, transposed) ? table : transposed;
    }

    /// Returns the travel time between two jobs plus a share of the unavoidable wait, or -1 if the second cannot
    /// follow the first.
    private long remoteness(int first, int second) {
        long travel = secondsTo[place[second]][place[first]];
        if (opens[first] + service[first] + travel > closes[second]) {
            return -1;
        }
        return travel + (long) (WAIT_WEIGHT * Math.max(0, opens[second] - travel - service[first] - closes[first]));
    }

    private double averageLeg() {
        double sum = 0;
        long count = 0;
        for (int from = 0; from < jobs; from++) {
            for (int index = 1; index < Math.min(6, adjacent[from].length); index++) {
                sum += metres[place[from]][place[adjacent[from][index]]];
                count++;
            }
        }
        return count == 0 ? 1 : Math.max(1, sum / count);
    }

    private int[][] adjacency() {
        int[][] near = new int[jobs][];
        Arrays.setAll(near, job -> nearest(MAX_ADJACENT_JOBS, other -> metres[place[job]][place[other]]));
        return near;
    }

    /// Returns up to `count` jobs, nearest first. A negative distance excludes a job.
    private int[] nearest(int count, IntToLongFunction distance) {
        long[] keys = new long[Math.min(jobs, 2 * count)];
        long limit = Long.MAX_VALUE;
        int size = 0;
        for (int job = 0; job < jobs; job++) {
            long key = (distance.applyAsLong(job) << 24) | job;
            if (key >= 0 && key < limit) {
                keys[size++] = key;
                if (size == 2 * count) {
                    Arrays.sort(keys);
                    size = count;
                    limit = keys[count - 1];
                }
            }
        }
        Arrays.sort(keys, 0, size);
        int[] nearest = new int[Math.min(size, count)];
        Arrays.setAll(nearest, index -> (int) (keys[index] & 0xFFFFFF));
        return nearest;
    }
}
