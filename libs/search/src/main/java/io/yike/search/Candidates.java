package io.yike.search;

import java.util.Arrays;
import java.util.List;

/// The texts of some indexes that may match a query, sorted by an estimate of their score. Every text that the
/// [Scorer] accepts is among them. Only the indexes are read, not the texts.
final class Candidates {

    /// Estimates are sorted in this many steps per point of score. The highest score is below 1.25.
    private static final int STEPS_PER_POINT = 400;

    private static final int STEPS = 512;

    /// Each value holds a step, from 0 for the best, an index and a position in that index.
    private long[] found = new long[256];

    private int size;

    Candidates(Scorer scorer, List<TextIndex> indexes) {
        Estimator estimator = new Estimator(
                scorer, indexes.stream().mapToInt(TextIndex::size).max().orElse(0));
        for (int number = 0; number < indexes.size(); number++) {
            int index = number;
            estimator.estimate(indexes.get(index), (text, estimate) -> add(index, text, estimate));
        }
        sortBySteps();
    }

    int size() {
        return size;
    }

    int index(int rank) {
        return (int) (found[rank] >>> Short.SIZE);
    }

    int position(int rank) {
        return (char) found[rank];
    }

    private void add(int index, int text, float estimate) {
        if (size == found.length) {
            found = Arrays.copyOf(found, 2 * size);
        }
        long step = Math.max(0, STEPS - 1 - (int) (STEPS_PER_POINT * estimate));
        found[size++] = (step << (Integer.SIZE + Short.SIZE)) | ((long) index << Short.SIZE) | text;
    }

    /// A counting sort, which keeps the order of the indexes among equal estimates.
    private void sortBySteps() {
        int[] starts = new int[STEPS + 1];
        for (int each = 0; each < size; each++) {
            starts[step(found[each]) + 1]++;
        }
        for (int step = 0; step < STEPS; step++) {
            starts[step + 1] += starts[step];
        }
        long[] sorted = new long[size];
        for (int each = 0; each < size; each++) {
            sorted[starts[step(found[each])]++] = found[each];
        }
        found = sorted;
    }

    private static int step(long candidate) {
        return (int) (candidate >>> (Integer.SIZE + Short.SIZE));
    }
}
