package io.yike.search;

import io.yike.search.Term.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The ways in which a typed word can begin with one term of a text. From the term that follows, it estimates the
/// quality that [Spelling] will find; the estimate is 0 only if there can be no match.
final class SpellingStart {

    /// The estimate for a match that would have to skip the following term, or that a third term must complete with a
    /// typo. Few such texts match.
    private static final float UNLIKELY = 0.3f;

    private static final int LETTERS_PER_SYLLABLE = 3;

    /// In a set of required initials: the match needs no third term. No letter has this bit.
    private static final int NOTHING = 1 << 31;

    private final String typed;
    private final int typedLetters;
    private final int maxTypos;
    private final @Nullable Typos typos;

    /// The numbers of letters that the term can match as a whole syllable, and as an initial.
    private final List<Integer> syllables = new ArrayList<>();

    private final List<Integer> initials = new ArrayList<>();

    /// The states of the typo automaton after each of the term's spellings.
    private final List<Typos.State> states = new ArrayList<>();

    /// The initials of the following terms that can raise the estimate above `base`.
    private int usefulInitials;

    private float base;

    /// The initials of which a third or later term must have one: whatever the second term is, and for the match that
    /// was last estimated.
    private int baseRequired;

    private int required;

    /// The likely number of text terms in the match that was last estimated.
    int length;

    SpellingStart(QueryTerm word, Term term, boolean lenient) {
        typed = word.term.text;
        typos = lenient && word.mayHaveTypo() ? word.typos() : null;
        typedLetters = word.term.letters();
        maxTypos = typos == null ? 0 : word.maxTypos();
        for (String spelling : term.spellings()) {
            if (spelling.startsWith(typed)) {
                base = Math.max(base, (spelling.equals(typed) ? Spelling.FULL : Spelling.UNFINISHED) - 0.1f);
                baseRequired |= NOTHING;
            } else if (typed.startsWith(spelling)) {
                base = Math.max(base, UNLIKELY);
                baseRequired |= letterAt(spelling.length());
                add(syllables, spelling.length());
            }
            for (int letters = 1; letters <= 2 && letters < typed.length(); letters++) {
                if (term.kind == Kind.CHARACTER
                        && Spelling.isInitial(spelling, letters)
                        && typed.regionMatches(0, spelling, 0, letters)) {
                    add(initials, letters);
                }
            }
            Typos.State state = typos == null ? null : typos.step(typos.start(), spelling);
            if (typos != null && state != null) {
                states.add(state);
                usefulInitials |= typos.lettersAfter(state);
            }
        }
    }

    private void add(List<Integer> counts, int letters) {
        counts.add(letters);
        usefulInitials |= letterAt(letters);
    }

    private int letterAt(int offset) {
        return offset < typed.length() ? Term.letterBit(typed.charAt(offset)) : NOTHING;
    }

    /// Whether a match is possible if the following term has these initials.
    boolean canContinueWith(int nextInitials) {
        return base > 0 || (nextInitials & usefulInitials) != 0;
    }

    /// Whether terms with these letters can spell the typed word.
    boolean canBeSpeltWith(int letters) {
        return Integer.bitCount(typedLetters & ~letters) <= maxTypos;
    }

    /// Whether terms with these [TextIndex#laterInitials] can complete the match that was last estimated.
    boolean canBeCompletedWith(int laterInitials) {
        return (required & (laterInitials | NOTHING)) != 0;
    }

    /// Returns the initials that can continue the typed word after a second term that matches from an offset.
    private int requiredAfter(int offset, String spelling) {
        if (spelling.charAt(0) != typed.charAt(offset)) {
            return 0;
        }
        boolean isWhole =
                typed.regionMatches(offset, spelling, 0, Math.min(typed.length() - offset, spelling.length()));
        return letterAt(offset + 1)
                | (Spelling.isInitial(spelling, 2) && typed.startsWith("h", offset + 1) ? letterAt(offset + 2) : 0)
                | (isWhole ? letterAt(offset + spelling.length()) : 0);
    }

    float estimate(int nextTerm, int nextInitials) {
        length = 1;
        required = baseRequired;
        float best = base;
        if ((nextInitials & usefulInitials) == 0) {
            return best;
        }
        for (String spelling : Term.byId(nextTerm).spellings()) {
            for (int letters : syllables) {
                required |= requiredAfter(letters, spelling);
                int left = typed.length() - letters;
                if (typed.regionMatches(letters, spelling, 0, Math.min(left, spelling.length()))) {
                    float quality = left < spelling.length() ? Spelling.UNFINISHED : Spelling.FULL;
                    best = better(
                            best,
                            quality,
                            2 + Math.ceilDiv(Math.max(0, left - spelling.length()), LETTERS_PER_SYLLABLE));
                } else if (spelling.charAt(0) == typed.charAt(letters)) {
                    best = better(best, Spelling.MIXED, 2);
                }
            }
            for (int letters : initials) {
                required |= requiredAfter(letters, spelling);
                if (spelling.charAt(0) == typed.charAt(letters)) {
                    best = better(best, Spelling.INITIALS, typed.length() - letters + 1);
                }
            }
            for (Typos.State state : states) {
                Typos.State next = typos == null ? null : typos.step(state, spelling);
                if (typos != null && next != null) {
                    required |= typos.isAccepted(next) ? NOTHING : typos.lettersAfter(next);
                    best = better(best, typos.isAccepted(next) ? QueryTerm.TYPO : UNLIKELY, 2);
                }
            }
        }
        return best;
    }

    private float better(float best, float quality, int terms) {
        if (quality <= best) {
            return best;
        }
        length = terms;
        return quality;
    }
}
