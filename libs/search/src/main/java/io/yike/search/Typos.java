package io.yike.search;

import org.jspecify.annotations.Nullable;

/// An automaton that accepts the texts within one or two edits of a word. An edit adds, removes or replaces a letter,
/// or swaps two adjacent ones.
///
/// It follows all alignments at once, as bits. Lucene's deterministic automaton takes longer to build than most
/// searches take to run.
final class Typos {

    static final int MAX_LENGTH = Long.SIZE - 2;

    private static final int ASCII = 128;

    /// The alignments after some text. Bit `i` stands for the word's first `i` letters.
    ///
    /// @param exact reached without an edit
    /// @param one reached with at most one edit
    /// @param two reached with at most two; 0 if only one is allowed
    /// @param swapOne where a swap has begun that would be the first edit
    /// @param swapTwo the same for the second edit
    record State(long exact, long one, long two, long swapOne, long swapTwo) {}

    private final String word;
    private final boolean allowsTwo;
    private final long allOffsets;
    private final long[] asciiOffsets = new long[ASCII];

    /// @param word at most [#MAX_LENGTH] characters
    /// @param edits 1 or 2
    Typos(String word, int edits) {
        this.word = word;
        allowsTwo = edits == 2;
        allOffsets = (2L << word.length()) - 1;
        word.chars().filter(letter -> letter < ASCII).forEach(letter -> asciiOffsets[letter] = offsetsOf(letter));
    }

    private long offsetsOf(int letter) {
        long offsets = 0;
        for (int at = word.indexOf(letter); at >= 0; at = word.indexOf(letter, at + 1)) {
            offsets |= 1L << at;
        }
        return offsets;
    }

    State start() {
        return new State(0b1, 0b11, allowsTwo ? 0b111 : 0, 0, 0);
    }

    /// Returns the state after the text, or null if no continuation can be accepted.
    @Nullable State step(State from, String text) {
        State state = from;
        for (int i = 0; i < text.length() && state != null; i++) {
            state = step(state, text.charAt(i));
        }
        return state;
    }

    @Nullable State step(State from, char letter) {
        long same = letter < ASCII ? asciiOffsets[letter] : offsetsOf(letter);
        long exact = (from.exact & same) << 1;
        long one = advance(from.one, from.swapOne, from.exact, exact, same);
        long two = allowsTwo ? advance(from.two, from.swapTwo, from.one, one, same) : 0;
        return (one | two) == 0 ? null : new State(exact, one, two, from.exact & (same >>> 1), from.one & (same >>> 1));
    }

    /// Advances the alignments that have one edit more than `fewer`, which became `fewerNext`.
    private long advance(long alignments, long swaps, long fewer, long fewerNext, long same) {
        long matched = (alignments & same) << 1;
        long swapped = (swaps & same) << 2;
        long addedOrReplaced = fewer | (fewer << 1);
        long removed = fewerNext << 1;
        return (matched | swapped | addedOrReplaced | removed) & allOffsets;
    }

    boolean isAccepted(State state) {
        return ((state.one | state.two) >>> word.length()) != 0;
    }

    boolean accepts(String text) {
        State end = step(start(), text);
        return end != null && isAccepted(end);
    }

    /// Returns a [Term#letterBit] for each letter that can come next.
    int lettersAfter(State state) {
        if (state.exact != 0 || (allowsTwo && state.one != 0)) {
            return Term.ALL_LETTERS;
        }
        long next = allowsTwo ? state.two | state.swapOne | state.swapTwo : state.one | state.swapOne;
        int letters = 0;
        for (long left = next & (allOffsets >>> 1); left != 0; left &= left - 1) {
            letters |= Term.letterBit(word.charAt(Long.numberOfTrailingZeros(left)));
        }
        return letters;
    }
}
