package io.yike.search;

import java.util.Arrays;
import java.util.List;

/// An immutable inverted index of analysed texts. A term's occurrences are grouped by the term that follows, so that a
/// query can skip those that cannot continue its phrase or its pinyin.
public final class TextIndex {

    private static final int TEXT_BITS = 14;

    public static final int MAX_TEXTS = 1 << TEXT_BITS;

    /// The value of [#nextTerms] for occurrences at the end of a field.
    static final int NO_TERM = -1;

    private final SearchText[] texts;

    /// The numbers of the distinct terms. The groups of `terms[i]` are those from `firstGroup[i]` until
    /// `firstGroup[i + 1]`.
    final int[] terms;

    final int[] firstGroup;

    /// For each term, the [#letters] of all its postings.
    final int[] termLetters;

    /// For each group, the following term and its [Term#initials].
    final int[] nextTerms;

    final int[] nextInitials;

    /// The postings of group `i` are those from `firstPosting[i]` until `firstPosting[i + 1]`.
    final int[] firstPosting;

    /// Each posting holds the position of a text in the high bits, and the term's [Placement] in the low bits.
    final int[] postings;

    /// For each posting, the [Term#letters] from that term to the end of its field.
    final int[] letters;

    /// For each posting, the [Term#initials] of the terms after the following one, until the end of the field.
    final int[] laterInitials;

    public TextIndex(List<SearchText> all) {
        if (all.size() > MAX_TEXTS) {
            throw new IllegalArgumentException("An index holds at most " + MAX_TEXTS + " texts");
        }
        texts = all.toArray(SearchText[]::new);
        long[] occurrences = occurrencesByTerm();
        int count = occurrences.length;
        postings = new int[count];
        letters = new int[count];
        laterInitials = new int[count];
        int[] termIds = new int[count];
        int[] groupStarts = new int[count + 1];
        int[] followers = new int[count];
        int[] postingStarts = new int[count + 1];
        int termCount = 0;
        int groupCount = 0;
        for (int from = 0, end; from < count; from = end) {
            int term = (int) (occurrences[from] >>> Integer.SIZE);
            for (end = from; end < count && occurrences[end] >>> Integer.SIZE == term; end++) {
                occurrences[end] = ((long) follower((int) occurrences[end]) << Integer.SIZE) | (int) occurrences[end];
            }
            Arrays.sort(occurrences, from, end);
            termIds[termCount] = term;
            groupStarts[termCount++] = groupCount;
            for (int at = from; at < end; at++) {
                int follower = (int) (occurrences[at] >> Integer.SIZE);
                if (at == from || follower != followers[groupCount - 1]) {
                    followers[groupCount] = follower;
                    postingStarts[groupCount++] = at;
                }
                setPosting(at, (int) occurrences[at]);
            }
        }
        groupStarts[termCount] = groupCount;
        postingStarts[groupCount] = count;
        terms = Arrays.copyOf(termIds, termCount);
        firstGroup = Arrays.copyOf(groupStarts, termCount + 1);
        nextTerms = Arrays.copyOf(followers, groupCount);
        firstPosting = Arrays.copyOf(postingStarts, groupCount + 1);
        termLetters = new int[termCount];
        Arrays.setAll(termLetters, this::lettersOfPostings);
        nextInitials = Arrays.stream(nextTerms)
                .map(id -> id == NO_TERM ? 0 : Term.byId(id).initials())
                .toArray();
    }

    /// Returns a sorted value for each token: its term in the high half, and its offset and text in the low half.
    private long[] occurrencesByTerm() {
        long[] occurrences = new long
                [Arrays.stream(texts).mapToInt(text -> text.tokens.length).sum()];
        int count = 0;
        for (int text = 0; text < texts.length; text++) {
            int[] tokens = texts[text].tokens;
            for (int at = 0; at < tokens.length; at++) {
                occurrences[count++] = ((long) (tokens[at] >>> SearchText.FLAG_BITS) << Integer.SIZE)
                        | ((long) at << TEXT_BITS)
                        | text;
            }
        }
        Arrays.sort(occurrences);
        return occurrences;
    }

    private int follower(int offsetAndText) {
        int[] tokens = texts[offsetAndText & (MAX_TEXTS - 1)].tokens;
        int next = (offsetAndText >>> TEXT_BITS) + 1;
        return continuesField(tokens, next) ? tokens[next] >>> SearchText.FLAG_BITS : NO_TERM;
    }

    private void setPosting(int posting, int offsetAndText) {
        int text = offsetAndText & (MAX_TEXTS - 1);
        int at = offsetAndText >>> TEXT_BITS;
        int[] tokens = texts[text].tokens;
        postings[posting] = (text << Placement.BITS) | Placement.of(tokens, at);
        for (int each = at; each == at || continuesField(tokens, each); each++) {
            Term term = Term.byId(tokens[each] >>> SearchText.FLAG_BITS);
            letters[posting] |= term.letters();
            laterInitials[posting] |= each > at + 1 ? term.initials() : 0;
        }
    }

    private int lettersOfPostings(int term) {
        return Arrays.stream(letters, firstPosting[firstGroup[term]], firstPosting[firstGroup[term + 1]])
                .reduce(0, (all, each) -> all | each);
    }

    private static boolean continuesField(int[] tokens, int at) {
        return at < tokens.length && (tokens[at] & SearchText.FIRST) == 0;
    }

    /// Searches [#terms] from a place on, and returns what [Arrays#binarySearch] does. The next wanted term is usually
    /// near, so the range doubles until it must hold the term.
    int find(int id, int from) {
        int low = from;
        int step = 1;
        while (low + step < terms.length && terms[low + step] <= id) {
            low += step;
            step *= 2;
        }
        return Arrays.binarySearch(terms, low, Math.min(terms.length, low + step), id);
    }

    int postingCount(int term) {
        return firstPosting[firstGroup[term + 1]] - firstPosting[firstGroup[term]];
    }

    public int size() {
        return texts.length;
    }

    public SearchText text(int position) {
        return texts[position];
    }
}
