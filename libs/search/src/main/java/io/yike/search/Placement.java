package io.yike.search;

import static io.yike.search.SearchText.FIELD;
import static io.yike.search.SearchText.FIRST;
import static io.yike.search.SearchText.HEAD;
import static io.yike.search.SearchText.JOINED;
import static io.yike.search.SearchText.KEYWORD;
import static io.yike.search.SearchText.NAME;
import static io.yike.search.SearchText.TAIL;

/// Where a term stands in its text, in a few bits: enough to estimate the [Scorer]'s result without reading the text.
/// From the low end, the bits hold the field, the flags `FIRST` and `JOINED`, the number of terms until the head noun,
/// and the length of the name's main part.
final class Placement {

    static final int BITS = 11;
    static final int MASK = (1 << BITS) - 1;

    /// The otherwise unused field value, for the part of a name after its main part.
    private static final int NAME_TAIL = 3;

    private static final int DISTANCE_SHIFT = 4;
    private static final int NO_HEAD = 7;
    private static final int LENGTH_SHIFT = 7;
    private static final int MAX_LENGTH = 15;

    private Placement() {}

    static int of(int[] tokens, int at) {
        int flags = tokens[at] & (FIELD | FIRST | JOINED);
        if ((tokens[at] & (FIELD | TAIL)) != NAME) {
            return flags | ((flags & FIELD) == NAME ? NAME_TAIL : 0) | (NO_HEAD << DISTANCE_SHIFT);
        }
        int start = at;
        while ((tokens[start] & FIRST) == 0) {
            start--;
        }
        int distance = NO_HEAD;
        int end = at;
        do {
            distance = (tokens[end] & HEAD) != 0 ? Math.min(NO_HEAD, end - at) : distance;
            end++;
        } while (end < tokens.length && (tokens[end] & (FIRST | TAIL)) == 0);
        return flags | (distance << DISTANCE_SHIFT) | (Math.min(MAX_LENGTH, end - start) << LENGTH_SHIFT);
    }

    /// Estimates what a match from this place is worth.
    ///
    /// @param length the number of text terms from here that the match covers
    /// @param opensQuery whether the match begins with the query's first term
    /// @param headFirst whether the first word of a name counts as its head noun
    static float worth(int placement, int length, boolean opensQuery, boolean headFirst) {
        boolean first = (placement & FIRST) != 0;
        float factor = opensQuery && (placement & JOINED) != 0 ? Scorer.SPLITS_WORD : 1;
        return switch (placement & FIELD) {
            case NAME -> {
                int distance = (placement >>> DISTANCE_SHIFT) & NO_HEAD;
                boolean head = headFirst ? first : distance < Math.min(length, NO_HEAD);
                float share = Math.min(1, (float) length / ((placement >>> LENGTH_SHIFT) & MAX_LENGTH));
                yield factor * (Scorer.IN_NAME + (first ? 0.01f : 0) + (head ? factor * Scorer.AT_HEAD : 0))
                        + Scorer.COVERAGE * share;
            }
            case NAME_TAIL -> Scorer.IN_TAIL;
            case KEYWORD -> first ? Scorer.WHOLE_KEYWORD : Scorer.IN_KEYWORD;
            default -> Scorer.IN_CONTEXT;
        };
    }
}
