package io.yike.benchmarks.bins;

import io.yike.recycling.forecast.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/// What a real container probably received between its readings. Its true level is taken to be the best rising line
/// between two emptyings, and the rest is the sensor's error.
final class Inflow {

    /// From this level on, a container hides its inflow, and so does a gap of more than a day.
    private static final double TOP = 95;

    private static final double LONGEST_GAP_HOURS = 24;

    /// The time of each reading, in hours since 1970.
    final double[] hours;

    final double[] reported;
    final double[] level;

    /// The percentage points that were added before each reading.
    final double[] added;

    /// The level of the empty container.
    final double floor;

    Inflow(Recording recording) {
        hours = recording.readings().stream()
                .mapToDouble(reading -> reading.at().getEpochSecond() / 3600.0)
                .toArray();
        reported = recording.readings().stream().mapToDouble(Level::percent).toArray();
        List<Integer> emptyings = new ArrayList<>(List.of(0));
        for (int index = 3; index < reported.length - 3; index++) {
            if (recording.material().equals("paper")
                    ? isQuickEmptying(index, emptyings.getLast())
                    : isSlowEmptying(index, emptyings.getLast())) {
                emptyings.add(index);
            }
        }
        level = new double[reported.length];
        for (int cycle = 0; cycle < emptyings.size(); cycle++) {
            fitRisingLine(emptyings.get(cycle), cycle + 1 < emptyings.size() ? emptyings.get(cycle + 1) : level.length);
        }
        floor = emptyings.stream().mapToDouble(index -> level[index]).sorted().toArray()[emptyings.size() / 4];
        added = new double[level.length];
        estimateAdded(Set.copyOf(emptyings));
    }

    private void estimateAdded(Set<Integer> emptyings) {
        double seenPercent = 0;
        double seenHours = 0;
        for (int index = 1; index < level.length; index++) {
            added[index] = Math.max(0, level[index] - (emptyings.contains(index) ? floor : level[index - 1]));
            if (!isHidden(index)) {
                seenPercent += added[index];
                seenHours += hours[index] - hours[index - 1];
            }
        }
        for (int index = 1; index < level.length && seenHours > 0; index++) {
            if (isHidden(index)) {
                added[index] = Math.max(added[index], seenPercent / seenHours * (hours[index] - hours[index - 1]));
            }
        }
    }

    private boolean isHidden(int index) {
        return level[index - 1] >= TOP || hours[index] - hours[index - 1] > LONGEST_GAP_HOURS;
    }

    /// Paper may be half full again by the next reading.
    private boolean isQuickEmptying(int index, int last) {
        double before = median(sorted(Math.max(last, index - 3), index));
        double now = reported[index];
        return now <= 45
                && Math.min(before, reported[index - 1]) - now >= (now <= 10 ? 20 : 30)
                && (now <= 10 || reported[index + 1] < before - 10);
    }

    /// A fall back to the level from before a run of high readings is no emptying.
    private boolean isSlowEmptying(int index, int last) {
        double before = median(sorted(Math.max(last, index - 3), index));
        double after = median(sorted(index, Math.min(index + 5, reported.length)));
        double[] earlier = sorted(Math.max(last, index - 60), index);
        boolean returns = after > 10
                && after >= earlier[earlier.length / 10] - 3
                && before - after > 30
                && earlier[earlier.length / 4] < after + 10;
        return reported[index - 1] - reported[index] >= 10
                && before - after >= 12
                && Math.max(reported[index], after) <= Math.min(25, before / 2)
                && !returns;
    }

    /// Pools neighbouring readings that fall, until the medians of the pools rise.
    private void fitRisingLine(int from, int to) {
        Deque<Integer> poolStarts = new ArrayDeque<>();
        for (int index = from; index < to; index++) {
            int start = index;
            double median = reported[index];
            while (!poolStarts.isEmpty() && level[start - 1] > median) {
                start = poolStarts.pop();
                median = sorted(start, index + 1)[(index - start) / 2];
            }
            poolStarts.push(start);
            Arrays.fill(level, start, index + 1, median);
        }
    }

    private double[] sorted(int from, int to) {
        return Arrays.stream(reported, from, to).sorted().toArray();
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
