package io.yike.search;

import io.yike.search.Term.Kind;

/// Matches one typed word with several terms of a text: `kele`, `kel` and `kl` with `可乐`, or `cocacola`
/// with `Coca-Cola`.
final class Spelling {

    static final float FULL = 0.92f;
    static final float UNFINISHED = 0.8f;
    static final float INITIALS = 0.72f;
    static final float MIXED = 0.62f;
    private static final float GAP = 0.88f;
    private static final int LONGEST_GAP = 3;

    /// Bounds the backtracking over characters with several readings.
    private static final int MAX_STEPS = 400;

    private int[] tokens = {};
    private String typed = "";
    private int steps;

    /// The quality of the last match, from 0 for none to 1.
    float quality;
    /// The position after the last term of the last match.
    int end;

    void match(QueryTerm word, int[] text, int from, boolean lenient) {
        tokens = text;
        typed = word.term.text;
        quality = 0;
        steps = 0;
        follow(0, from, 0, 0, false);
        if (quality < QueryTerm.TYPO && lenient && word.mayHaveTypo()) {
            followWithTypo(word.typos(), word.typos().start(), from, 0);
        }
    }

    /// Matches the rest of the typed word against the text from term `at`. The first `letters` letters have
    /// matched, as `full` whole syllables and `initials` initial letters.
    private void follow(int letters, int at, int full, int initials, boolean skipped) {
        if (++steps > MAX_STEPS || !isInField(at, letters == 0)) {
            return;
        }
        Term term = term(at);
        int left = typed.length() - letters;
        float gap = skipped ? GAP : 1;
        for (String spelling : term.spellings()) {
            if (spelling.charAt(0) != typed.charAt(letters)) {
                continue;
            }
            if (left <= spelling.length() && spelling.regionMatches(0, typed, letters, left)) {
                float whole = left == spelling.length() ? FULL : UNFINISHED;
                if (initials == 0 && !(skipped && left == 1)) {
                    offer(gap * (full == 0 && term.kind == Kind.CHARACTER ? whole - 0.1f : whole), at + 1);
                } else if (initials > 0 && (!skipped || initials > 2)) {
                    offer(gap * (full == 0 && left <= 2 && isInitial(spelling, left) ? INITIALS : MIXED), at + 1);
                }
            }
            if (left > spelling.length() && typed.startsWith(spelling, letters) && spelling.length() > 1) {
                next(letters + spelling.length(), at + 1, full + 1, initials, skipped);
            }
            for (int length = 1; length <= 2 && length < left; length++) {
                if ((term.kind == Kind.CHARACTER || spelling.length() == 1)
                        && isInitial(spelling, length)
                        && typed.regionMatches(letters, spelling, 0, length)) {
                    boolean whole = spelling.length() == 1 && initials == 0;
                    next(letters + length, at + 1, full + (whole ? 1 : 0), initials + (whole ? 0 : 1), skipped);
                }
            }
        }
    }

    /// Continues the match with the next term, and also tries skipping a few, because people leave out the middle
    /// of a name: `yiliniunai` for `伊利纯牛奶`.
    private void next(int letters, int at, int full, int initials, boolean skipped) {
        follow(letters, at, full, initials, skipped);
        if (!skipped && (initials == 0 ? full > 0 : full == 0 && initials > 1)) {
            for (int gap = 1; gap <= LONGEST_GAP && isInField(at + gap - 1, false); gap++) {
                follow(letters, at + gap, full, initials, true);
            }
        }
    }

    private void followWithTypo(Typos typos, Typos.State state, int at, int count) {
        if (++steps > 2 * MAX_STEPS || !isInField(at, count == 0)) {
            return;
        }
        for (String spelling : term(at).spellings()) {
            Typos.State next = typos.step(state, spelling);
            if (next != null) {
                if (count > 0 && typos.isAccepted(next)) {
                    offer(QueryTerm.TYPO - 0.02f, at + 1);
                }
                followWithTypo(typos, next, at + 1, count + 1);
            }
        }
    }

    static boolean isInitial(String spelling, int length) {
        return length == 1 || (spelling.length() > 2 && spelling.charAt(1) == 'h');
    }

    private boolean isInField(int at, boolean first) {
        return at < tokens.length && (first || (tokens[at] & SearchText.FIRST) == 0);
    }

    private Term term(int at) {
        return Term.byId(tokens[at] >>> SearchText.FLAG_BITS);
    }

    private void offer(float matchQuality, int until) {
        if (matchQuality > quality || (matchQuality == quality && until > end)) {
            quality = matchQuality;
            end = until;
        }
    }
}
