package io.yike.search;

import io.yike.search.Comparisons.Comparison;
import io.yike.search.Comparisons.Start;
import io.yike.search.Term.Kind;
import java.util.Arrays;
import java.util.List;

/// Estimates the scores of an index's texts from its postings, without reading the texts.
///
/// The postings are read in two passes. The first reads those of the query's rarer terms, of which every match must
/// have one. The second reads the others, and skips the texts that the first has not found.
final class Estimator {

    /// The factor on the estimate for a Chinese character that is not followed as it is in the query.
    private static final float BROKEN_RUN = 0.6f;

    interface Receiver {
        void accept(int text, float estimate);
    }

    private final Scorer scorer;
    private final QueryTerm[] query;

    /// A bit for each stop word of a query that also has other terms. Stop words are frequent and weigh little, so
    /// every text is assumed to have them.
    private final int ignored;

    /// The numbers of the terms that may match, in ascending order.
    private final int[] wantedTerms;

    /// For the index being read: the places of the wanted terms in it, and the postings for each query term.
    private final int[] presentTerms;

    private int presentCount;
    private final int[] postingCounts;

    /// By text: the best estimate for each query term, and a bit for each term with one.
    private final float[] estimates;

    private final int[] covered;
    private final int[] touched;
    private int touchedCount;

    /// A bit for each query term that is left to the second pass, or ignored.
    private int deferred;

    private boolean isSecondPass;

    /// @param largest the number of texts in the largest index
    Estimator(Scorer scorer, int largest) {
        this.scorer = scorer;
        query = scorer.query;
        ignored = scorer.requiredTermMask == 0 ? 0 : ((1 << query.length) - 1) & ~scorer.requiredTermMask;
        wantedTerms = Vocabulary.get()
                .relatedTo(query, scorer.lenient)
                .filter(id -> (scorer.comparisons.covers(id) & ~ignored) != 0)
                .toArray();
        presentTerms = new int[wantedTerms.length];
        postingCounts = new int[query.length];
        estimates = new float[largest * query.length];
        covered = new int[largest];
        touched = new int[largest];
    }

    /// Reports every text of the index that covers enough of the query.
    void estimate(TextIndex index, Receiver receiver) {
        if (!scorer.coversEnough(findTerms(index) | ignored)) {
            return;
        }
        deferred = frequentTerms();
        isSecondPass = false;
        readTerms(index);
        if (touchedCount > 0 && deferred != ignored) {
            isSecondPass = true;
            readTerms(index);
        }
        report(receiver);
    }

    /// Looks up the wanted terms and counts their postings. Returns a bit for each query term that they cover.
    private int findTerms(TextIndex index) {
        Arrays.fill(postingCounts, 0);
        presentCount = 0;
        int coveredByAll = 0;
        int from = 0;
        for (int id : wantedTerms) {
            Comparison comparison = scorer.comparisons.ofTerm(id);
            int term = index.find(id, from);
            from = term < 0 ? -term - 1 : term;
            int covers = term < 0 ? 0 : comparison.coversWith(index.termLetters[term]);
            if (covers != 0) {
                presentTerms[presentCount++] = term;
                coveredByAll |= covers;
            }
            for (int left = query.length > 1 ? covers : 0; left != 0; left &= left - 1) {
                int position = Integer.numberOfTrailingZeros(left);
                postingCounts[position] +=
                        isWeak(position, comparison.qualities()[position]) ? 0 : index.postingCount(term);
            }
        }
        return coveredByAll;
    }

    /// Selects query terms, the most frequent first, as long as they are not enough for a match.
    private int frequentTerms() {
        int selected = ignored;
        for (int left = ((1 << query.length) - 1) & ~ignored; left != 0; ) {
            int most = Integer.numberOfTrailingZeros(left);
            for (int position = most + 1; position < query.length; position++) {
                if (has(left, position) && postingCounts[position] > postingCounts[most]) {
                    most = position;
                }
            }
            left &= ~(1 << most);
            selected |= scorer.coversEnough(selected | (1 << most)) ? 0 : 1 << most;
        }
        return selected;
    }

    private void readTerms(TextIndex index) {
        for (int each = 0; each < presentCount; each++) {
            int term = presentTerms[each];
            Comparison comparison = scorer.comparisons.ofTerm(index.terms[term]);
            boolean headFirst = scorer.headFirst && Term.byId(index.terms[term]).kind == Kind.WORD;
            for (int left = comparison.covers() & ~ignored; left != 0; left &= left - 1) {
                int position = Integer.numberOfTrailingZeros(left);
                if (comparison.qualities()[position] > 0) {
                    readSameTerm(index, term, position, comparison.qualities()[position], headFirst);
                }
                SpellingStart spelling = comparison.spellings()[position];
                if (spelling != null && isInThisPass(position, 1)) {
                    readSpelling(index, term, position, spelling, headFirst);
                }
            }
            for (Start start : comparison.replacements()) {
                if (isInThisPass(start.position(), start.replacement().length())) {
                    readSynonym(index, term, start, headFirst);
                }
            }
        }
    }

    /// A character that only sounds like the query's counts in a run. It is read with the term before it, or if the
    /// next term continues the run.
    private void readSameTerm(TextIndex index, int term, int position, float quality, boolean headFirst) {
        boolean hasNext = position + 1 < query.length;
        boolean mayPrecedeWeak = hasNext && scorer.lenient && query[position + 1].term.kind == Kind.CHARACTER;
        boolean mustBeFollowed = isWeak(position, quality) && (position == 0 || !has(ignored, position - 1));
        boolean isDeferred = has(deferred, position);
        if ((mustBeFollowed && !hasNext) || (isSecondPass ? !isDeferred : isDeferred && !mayPrecedeWeak)) {
            return;
        }
        float atEnd = hasNext && query[position + 1].continuesRun ? BROKEN_RUN * quality : quality;
        for (int group = index.firstGroup[term]; group < index.firstGroup[term + 1]; group++) {
            int next = index.nextTerms[group];
            if (hasNext && next != TextIndex.NO_TERM && scorer.comparisons.matches(next, position + 1)) {
                float nextQuality = scorer.comparisons.ofTerm(next).qualities()[position + 1];
                int count = isWeak(position + 1, nextQuality) ? 2 : 1;
                if (isInThisPass(position, count)) {
                    float mean = count == 1 ? quality : (quality + nextQuality) / 2;
                    addGroup(index, group, position, count, mean, query.length - position, headFirst);
                }
            } else if (!mustBeFollowed && isDeferred == isSecondPass) {
                addGroup(index, group, position, 1, atEnd, 1, headFirst);
            }
        }
    }

    private boolean isWeak(int position, float quality) {
        return query[position].needsNeighbour(quality);
    }

    /// Whether the current pass reads the matches of `count` query terms from a position.
    private boolean isInThisPass(int position, int count) {
        return (((((1 << count) - 1) << position) & ~deferred) == 0) == isSecondPass;
    }

    private void readSpelling(TextIndex index, int term, int position, SpellingStart spelling, boolean headFirst) {
        for (int group = index.firstGroup[term]; group < index.firstGroup[term + 1]; group++) {
            if (!spelling.canContinueWith(index.nextInitials[group])) {
                continue;
            }
            // The estimate costs more than the tests that most postings fail.
            float quality = -1;
            for (int at = index.firstPosting[group]; quality != 0 && at < index.firstPosting[group + 1]; at++) {
                if (spelling.canBeSpeltWith(index.letters[at]) && isRead(index.postings[at])) {
                    quality = quality < 0
                            ? spelling.estimate(index.nextTerms[group], index.nextInitials[group])
                            : quality;
                    if (quality > 0 && spelling.canBeCompletedWith(index.laterInitials[at])) {
                        float worth = Placement.worth(index.postings[at], spelling.length, position == 0, headFirst);
                        add(index.postings[at], position, 1, quality * worth);
                    }
                }
            }
        }
    }

    private void readSynonym(TextIndex index, int term, Start start, boolean headFirst) {
        QueryTerm.Replacement synonym = start.replacement();
        List<Term> phrase = synonym.alternative().terms();
        for (int group = index.firstGroup[term]; group < index.firstGroup[term + 1]; group++) {
            int next = index.nextTerms[group];
            if (phrase.size() == 1
                    || (next != TextIndex.NO_TERM && Comparisons.isSame(phrase.get(1), Term.byId(next)))) {
                addGroup(index, group, start.position(), synonym.length(), synonym.quality(), phrase.size(), headFirst);
            }
        }
    }

    /// Records that the group's occurrences may match `count` query terms from a position, with `length` text terms.
    private void addGroup(
            TextIndex index, int group, int position, int count, float quality, int length, boolean headFirst) {
        // Most postings of a group have the same placement.
        int placement = -1;
        float estimate = 0;
        for (int at = index.firstPosting[group], end = index.firstPosting[group + 1]; at < end; at++) {
            int posting = index.postings[at];
            if (isRead(posting)) {
                if ((posting & Placement.MASK) != placement) {
                    placement = posting & Placement.MASK;
                    estimate = quality * Placement.worth(placement, length, position == 0, headFirst);
                }
                add(posting, position, count, estimate);
            }
        }
    }

    private boolean isRead(int posting) {
        return !isSecondPass || covered[posting >>> Placement.BITS] != 0;
    }

    private void add(int posting, int position, int count, float estimate) {
        int text = posting >>> Placement.BITS;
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

    /// Reports the texts that cover enough of the query, and clears the estimates.
    private void report(Receiver receiver) {
        for (int each = 0; each < touchedCount; each++) {
            int text = touched[each];
            float sum = 0;
            for (int position = 0; position < query.length; position++) {
                sum += scorer.weights[position] * estimates[text * query.length + position];
                estimates[text * query.length + position] = 0;
            }
            if (scorer.coversEnough(covered[text] | ignored)) {
                receiver.accept(text, sum / scorer.totalWeight);
            }
            covered[text] = 0;
        }
        touchedCount = 0;
    }

    private static boolean has(int positions, int position) {
        return (positions & (1 << position)) != 0;
    }
}
