package io.yike.recycling.routes;

import java.util.Arrays;

/// A vehicle's remaining route, with cached values for fast insertion checks. Jobs start at index 1; index 0 is the
/// start, and the index after the last job is the end.
final class Tour {

    int[] job = new int[16];

    int[] place = new int[16];

    /// The metres from the previous place; 0 for an unused vehicle.
    int[] leg = new int[16];

    /// The earliest departure time from each place.
    int[] leaves = new int[16];

    /// The latest start time at each place that keeps all later jobs on time.
    int[] latest = new int[16];

    int size;

    /// Whether the vehicle drives to its end even without other jobs: it has fixed jobs, or further loads may follow.
    boolean hasFixedJobs;

    /// The remaining capacity.
    long grams;

    long litres;
    long metres;

    /// The seconds of waiting for jobs to open. They are counted only if [SearchSpace#countsWaiting].
    int waits;

    void copyFrom(Tour other) {
        int places = other.size + 2;
        if (job.length < places) {
            grow(other.job.length);
        }
        System.arraycopy(other.job, 0, job, 0, places);
        System.arraycopy(other.place, 0, place, 0, places);
        System.arraycopy(other.leg, 0, leg, 0, places);
        System.arraycopy(other.leaves, 0, leaves, 0, places);
        System.arraycopy(other.latest, 0, latest, 0, places);
        size = other.size;
        hasFixedJobs = other.hasFixedJobs;
        grams = other.grams;
        litres = other.litres;
        metres = other.metres;
        waits = other.waits;
    }

    private void grow(int length) {
        job = Arrays.copyOf(job, length);
        place = Arrays.copyOf(place, length);
        leg = Arrays.copyOf(leg, length);
        leaves = Arrays.copyOf(leaves, length);
        latest = Arrays.copyOf(latest, length);
    }

    /// Returns the first index whose work may start as late as `second`, or the index after the end.
    int firstStartableAt(long second) {
        int at = 1;
        while (at <= size + 1 && latest[at] < second) {
            at++;
        }
        return at;
    }

    /// Replaces the jobs from index `at` with those of another tour from its index `from`. Both tours have the same
    /// end. The caller must call `update`.
    void replaceTail(SearchSpace space, int at, Tour other, int from) {
        int count = other.size + 2 - from;
        for (int index = at; index <= size + 1; index++) {
            metres -= leg[index];
        }
        for (int index = from; index <= other.size + 1; index++) {
            metres += other.leg[index];
        }
        grams += sumFrom(at, space.grams) - other.sumFrom(from, space.grams);
        litres += sumFrom(at, space.litres) - other.sumFrom(from, space.litres);
        if (at + count > job.length) {
            grow(2 * (at + count));
        }
        System.arraycopy(other.job, from, job, at, count);
        System.arraycopy(other.place, from, place, at, count);
        System.arraycopy(other.leg, from, leg, at, count);
        System.arraycopy(other.leaves, from, leaves, at, count);
        System.arraycopy(other.latest, from, latest, at, count);
        size = at + count - 2;
    }

    /// Returns the sum of the jobs' amounts from an index to the end.
    long sumFrom(int from, int[] amountByJob) {
        long sum = 0;
        for (int at = from; at <= size; at++) {
            sum += amountByJob[job[at]];
        }
        return sum;
    }

    /// Returns the seconds of waiting at the jobs from an index to the end.
    int waitsFrom(SearchSpace space, int from) {
        int sum = 0;
        for (int at = from; at <= size; at++) {
            sum += leaves[at] - space.service[job[at]] - leaves[at - 1] - space.seconds[place[at - 1]][place[at]];
        }
        return sum;
    }

    /// Makes room for a job at an index. The caller must set the job and call `update`.
    void open(int at) {
        if (size + 3 > job.length) {
            grow(job.length * 2);
        }
        move(at, at + 1);
        size++;
        leg[at] = 0;
    }

    /// Removes the places from `from` up to, but not including, `to`.
    void close(int from, int to) {
        for (int at = from; at < to; at++) {
            metres -= leg[at];
        }
        move(to, from);
        size -= to - from;
    }

    private void move(int from, int to) {
        int count = size + 2 - from;
        System.arraycopy(job, from, job, to, count);
        System.arraycopy(place, from, place, to, count);
        System.arraycopy(leg, from, leg, to, count);
        System.arraycopy(leaves, from, leaves, to, count);
        System.arraycopy(latest, from, latest, to, count);
    }

    /// Recomputes distances and times after the places from `first` to `last` changed, and propagates the times as far
    /// as they differ.
    void update(SearchSpace space, int kind, int first, int last) {
        for (int at = first; at <= last + 1; at++) {
            int legMetres = size == 0 && !hasFixedJobs ? 0 : space.metres[place[at - 1]][place[at]];
            metres += legMetres - leg[at];
            leg[at] = legMetres;
        }
        int[] opens = space.opensFor[kind];
        for (int at = first; at <= size; at++) {
            int arrival = leaves[at - 1] + space.seconds[place[at - 1]][place[at]];
            int leave = Math.max(opens[job[at]], arrival) + space.service[job[at]];
            if (at > last && leave == leaves[at]) {
                break;
            }
            leaves[at] = leave;
        }
        waits = space.countsWaiting ? waitsFrom(space, 1) : 0;
        int[] closes = space.closesFor[kind];
        for (int at = last; at > 0; at--) {
            int latestStart = latest[at + 1] - space.seconds[place[at]][place[at + 1]] - space.service[job[at]];
            latestStart = Math.min(closes[job[at]], latestStart);
            if (at < first && latestStart == latest[at]) {
                break;
            }
            latest[at] = latestStart;
        }
    }
}
