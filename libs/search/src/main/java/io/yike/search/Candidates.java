package io.yike.search;

import io.yike.search.Comparisons.Comparison;
import io.yike.search.Comparisons.Start;
import io.yike.search.Term.Kind;
import java.util.Arrays;
import java.util.List;

/// The texts of some indexes that may match a query, sorted by an estimate of their score. Every text that the
/// [Scorer] accepts is among them. Only the indexes are read, not the texts.
final class Candidates {

    /// Estimates are sorted in this many steps per point of score. The highest score is below 1.25.
    private static final int STEPS_PER_POINT = 400;

    private static final int STEPS = 512;

    /// The factor on the estimate for a Chinese character that is not followed as it is in the query.
    private static final float BROKEN_RUN = 0.6f;

    private final Scorer scorer;
    private final QueryTerm[] query;

    /// For the index being read: the best estimate by text and query term, and a bit for each term with one.
    private final float[] estimates;

    private final int[] covered;
    private final int[] touched;
    private int touchedCount;
    private int[] matchingTerms = {};

    /// A bit for each stop word of a query that also has other terms. Stop words are frequent and weigh little, so
    /// every text is assumed to have them.
    private final int ignored;

    /// Each value holds a step, from 0 for the best, an index and a position in that index.
    private long[] found = new long[256];

    private int size;

    Candidates(Scorer scorer, List<TextIndex> indexes) {
        this.scorer = scorer;
        query = scorer.query;
        ignored = scorer.requiredTermMask == 0 ? 0 : ((1 << query.length) - 1) & ~scorer.requiredTermMask;
        int largest = indexes.stream().mapToInt(TextIndex::size).max().orElse(0);
        estimates = new float[largest * query.length];
        covered = new int[largest];
        touched = new int[largest];
        for (int number = 0; number < indexes.size(); number++) {
            read(indexes.get(number));
            collect(number);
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

    /// Reads the occurrences of the terms that may match, unless those terms together cannot cover the query.
    private void read(TextIndex index) {
        if (matchingTerms.length < index.terms.length) {
            matchingTerms = new int[index.terms.length];
        }
        int count = 0;
        int coveredByAll = ignored;
        for (int term = 0; term < index.terms.length; term++) {
            int covers = scorer.comparisons.covers(index.terms[term]) & ~ignored;
            if (covers != 0) {
                matchingTerms[count++] = term;
                coveredByAll |= covers;
            }
        }
        if (scorer.coversEnough(coveredByAll)) {
            for (int each = 0; each < count; each++) {
                readTerm(index, matchingTerms[each]);
            }
        }
    }

    private void readTerm(TextIndex index, int term) {
        Comparison comparison = scorer.comparisons.ofTerm(index.terms[term]);
        boolean headFirst = scorer.headFirst && Term.byId(index.terms[term]).kind == Kind.WORD;
        int from = index.firstGroup[term];
        int end = index.firstGroup[term + 1];
        for (int position = 0; position < query.length; position++) {
            if ((ignored & (1 << position)) != 0) {
                continue;
            }
            float quality = comparison.qualities()[position];
            boolean runContinues = position + 1 < query.length && query[position + 1].continuesRun;
            for (int group = from; quality > 0 && group < end; group++) {
                int next = index.nextTerms[group];
                boolean isFollowed = position + 1 < query.length
                        && next != TextIndex.NO_TERM
                        && scorer.comparisons.matches(next, position + 1);
                float estimate = runContinues && !isFollowed ? BROKEN_RUN * quality : quality;
                add(index, group, position, 1, estimate, isFollowed ? query.length - position : 1, headFirst);
            }
            SpellingStart spelling = comparison.spellings()[position];
            for (int group = from; spelling != null && group < end; group++) {
                float estimate = spelling.estimate(index.nextTerms[group], index.nextInitials[group]);
                for (int at = index.firstPosting[group]; estimate > 0 && at < index.firstPosting[group + 1]; at++) {
                    if (spelling.canBeSpeltWith(index.letters[at])) {
                        addPosting(index.postings[at], position, 1, estimate, spelling.length, headFirst);
                    }
                }
            }
        }
        for (Start start : comparison.replacements()) {
            QueryTerm.Replacement replacement = start.replacement();
            List<Term> phrase = replacement.alternative().terms();
            for (int group = from; group < end; group++) {
                int next = index.nextTerms[group];
                if (phrase.size() == 1
                        || (next != TextIndex.NO_TERM && Comparisons.isSame(phrase.get(1), Term.byId(next)))) {
                    add(
                            index,
                            group,
                            start.position(),
                            replacement.length(),
                            replacement.quality(),
                            phrase.size(),
                            headFirst);
                }
            }
        }
    }

    /// Records that the group's occurrences may match `count` query terms from a position, with `length` text terms.
    private void add(
            TextIndex index, int group, int position, int count, float quality, int length, boolean headFirst) {
        for (int at = index.firstPosting[group]; at < index.firstPosting[group + 1]; at++) {
            addPosting(index.postings[at], position, count, quality, length, headFirst);
        }
    }

    private void addPosting(int posting, int position, int count, float quality, int length, boolean headFirst) {
        int text = posting >>> Placement.BITS;
        float estimate = quality * Placement.worth(posting, length, position == 0, headFirst);
        if (covered[text] == 0) {
            touched[touchedCount++] = text;
        }
        covered[text] |= ((1 << count) - 1) << position;
        for (int slot = text * query.length + position, end = slot + count; slot < end; slot++) {
            if (estimate > estimates[slot]) {
                estimates[slot] = estimate;
            }
        }
    }

    /// Keeps the texts of the index that cover enough of the query, and clears the estimates.
    private void collect(int index) {
        if (found.length < size + touchedCount) {
            found = Arrays.copyOf(found, 2 * (size + touchedCount));
        }
        for (int each = 0; each < touchedCount; each++) {
            int text = touched[each];
            float sum = 0;
            for (int position = 0; position < query.length; position++) {
                sum += scorer.weights[position] * estimates[text * query.length + position];
                estimates[text * query.length + position] = 0;
            }
            if (scorer.coversEnough(covered[text] | ignored)) {
                long step = Math.max(0, STEPS - 1 - (int) (STEPS_PER_POINT * sum / scorer.totalWeight));
                found[size++] = (step << (Integer.SIZE + Short.SIZE)) | ((long) index << Short.SIZE) | text;
            }
            covered[text] = 0;
        }
        touchedCount = 0;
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
