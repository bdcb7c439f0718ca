package io.yike.search;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tartarus.snowball.ext.EnglishStemmer;

/// A folded word, a number, or one character of a script that is written without spaces.
///
/// The terms of searched texts are interned and numbered, so a text is an array of numbers and a query is compared
/// with each term only once. Interned terms are never freed. Terms that occur only in queries are not interned.
final class Term {

    enum Kind {
        WORD,
        NUMBER,
        CHARACTER
    }

    /// Every [#letterBit].
    static final int ALL_LETTERS = (1 << 27) - 1;

    private static final Map<String, Term> BY_TEXT = new ConcurrentHashMap<>();
    private static volatile @Nullable Term[] byId = new @Nullable Term[1024];

    /// Pairs of a Portuguese plural ending and its singular. The English stemmer removes a plain `s`.
    private static final List<String> PLURALS =
            List.of("oes", "ao", "aes", "ao", "ais", "al", "eis", "el", "uns", "um");

    private static final String CHINESE_DIGITS = "零一二三四五六七八九十";

    final String text;
    final char first;
    final Kind kind;
    final int id;

    private int initials;
    private int letters;
    private @Nullable String stem;
    private volatile String @Nullable [] spellings;

    private Term(String text, int id) {
        this.text = text;
        this.first = text.charAt(0);
        this.kind = Tokenizer.kind(text.codePointAt(0));
        this.id = id;
    }

    static Term intern(String text) {
        Term cached = BY_TEXT.get(text);
        return cached != null ? cached : add(text);
    }

    static Term ofQuery(String text) {
        Term cached = BY_TEXT.get(text);
        return cached != null ? cached : new Term(text, -1);
    }

    static int count() {
        return BY_TEXT.size();
    }

    static Term byId(int id) {
        return Objects.requireNonNull(byId[id]);
    }

    private static synchronized Term add(String text) {
        Term term = BY_TEXT.get(text);
        if (term == null) {
            term = new Term(text, BY_TEXT.size());
            @Nullable Term[] terms = byId;
            if (term.id == terms.length) {
                terms = Arrays.copyOf(terms, 2 * term.id);
            }
            terms[term.id] = term;
            byId = terms;
            BY_TEXT.put(text, term);
        }
        return term;
    }

    /// The stem, which is equal for singular and plural, and for a Chinese digit and its Arabic form.
    String stem() {
        String cached = stem;
        if (cached == null) {
            int digit = CHINESE_DIGITS.indexOf(text);
            cached = kind == Kind.WORD ? stemOf(text) : digit >= 0 && text.length() == 1 ? String.valueOf(digit) : text;
            stem = cached;
        }
        return cached;
    }

    /// Whether the terms are forms of one word. `tomatoes` and `limões` end alike, so both languages'
    /// rules are tried.
    boolean isFormOf(Term other) {
        return stem().equals(other.stem()) || isPortuguesePluralOf(other) || other.isPortuguesePluralOf(this);
    }

    private boolean isPortuguesePluralOf(Term singular) {
        for (int i = 0; text.charAt(text.length() - 1) == 's' && i < PLURALS.size(); i += 2) {
            int root = text.length() - PLURALS.get(i).length();
            if (text.endsWith(PLURALS.get(i)) && singular.text.equals(text.substring(0, root) + PLURALS.get(i + 1))) {
                return true;
            }
        }
        return false;
    }

    /// Returns the term's Latin spellings: the pinyin of a Chinese character, otherwise its text.
    String[] spellings() {
        String[] cached = spellings;
        if (cached == null) {
            cached = Folding.isHan(text.charAt(0)) ? Pinyin.of(text.charAt(0)) : new String[] {text};
            spellings = cached;
        }
        return cached;
    }

    /// Returns a bit for the first character of each spelling.
    int initials() {
        if (initials == 0) {
            int found = 0;
            for (String spelling : spellings()) {
                found |= letterBit(spelling.charAt(0));
            }
            initials = found;
        }
        return initials;
    }

    /// Returns a bit for every character of each spelling.
    int letters() {
        if (letters == 0) {
            letters = String.join("", spellings()).chars().reduce(0, (found, each) -> found | letterBit((char) each));
        }
        return letters;
    }

    /// Returns a bit for a letter from a to z. All other characters share one.
    static int letterBit(char character) {
        return character >= 'a' && character <= 'z' ? 2 << (character - 'a') : 1;
    }

    boolean soundsLike(Term other) {
        if ((initials() & other.initials()) == 0) {
            return false;
        }
        for (String mine : spellings()) {
            for (String theirs : other.spellings()) {
                if (fuzzyPinyin(mine).equals(fuzzyPinyin(theirs))) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the pinyin syllable with zh, ch, sh and -ng reduced to z, c, s and -n, which many speakers do not
    /// distinguish.
    private static String fuzzyPinyin(String syllable) {
        String end = syllable.endsWith("ng") ? syllable.substring(0, syllable.length() - 1) : syllable;
        return end.length() > 2 && end.charAt(1) == 'h' ? end.charAt(0) + end.substring(2) : end;
    }

    private static String stemOf(String word) {
        EnglishStemmer stemmer = new EnglishStemmer();
        stemmer.setCurrent(word);
        stemmer.stem();
        return stemmer.getCurrent();
    }
}
