package io.yike.tables.lists;

import io.yike.tables.Cells;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words that suggest what a column is, wherever they stand in its heading. Case, accents and punctuation do not
/// matter,
/// and a `*` stands for the rest of a word.
public final class Hint {

    private static final int LONGEST_TEXT = 120;
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
    private static final String UNSPACED = "[\\p{IsHan}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}]";
    private static final Pattern HAS_NO_SPACES = Pattern.compile(UNSPACED);
    private static final Pattern BETWEEN_WORDS = Pattern.compile(
            "\\P{L}+|(?<=\\p{Ll}{2})(?=\\p{Lu})|(?<=[A-Za-z])(?=" + UNSPACED + ")|(?<=" + UNSPACED + ")(?=[A-Za-z])");

    private static final Map<String, Hint> COMMON = read(Hint.class, "hints.txt");

    /// Words for a branch or site of an organisation.
    public static final Hint BRANCH = Objects.requireNonNull(COMMON.get("branch"));

    static final Hint INSTRUCTION = Objects.requireNonNull(COMMON.get("instruction"));

    private final List<String> words;

    private Hint(List<String> words) {
        this.words = words;
    }

    public static Hint of(List<String> words) {
        return new Hint(words.stream().map(Hint::searchText).toList());
    }

    /// Returns the hints in the section `[hints]` of a [WordFile], by key.
    public static Map<String, Hint> read(Class<?> owner, String name) {
        return Objects.requireNonNull(WordFile.read(owner, name).get("hints")).entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, hint -> of(hint.getValue())));
    }

    public boolean isIn(String text) {
        return isAmong(wordsOf(text));
    }

    /// Whether the text has any of these hints.
    public static boolean anyIn(String text, Hint... hints) {
        String words = wordsOf(text);
        return Stream.of(hints).anyMatch(hint -> hint.isAmong(words));
    }

    /// Whether the text has no words but those of these hints.
    public static boolean explain(String text, Stream<Hint> hints) {
        String rest = wordsOf(text);
        List<String> longestFirst = hints.flatMap(hint -> hint.words.stream())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        for (String word : longestFirst) {
            String core = Pattern.quote(word.strip());
            rest = rest.replaceAll(
                    isWrittenWithoutSpaces(word)
                            ? core
                            : (word.startsWith(" ") ? "(?<= )" : "\\S*")
                                    + core
                                    + (word.endsWith(" ") ? "(?= )" : "\\S*"),
                    " ");
        }
        return rest.isBlank();
    }

    /// Prepares a text for [#isAmong].
    static String wordsOf(String text) {
        return " " + fold(Cells.cut(text, LONGEST_TEXT)) + " ";
    }

    boolean isAmong(String foldedWords) {
        return words.stream().anyMatch(foldedWords::contains);
    }

    public static boolean isWrittenWithoutSpaces(String text) {
        return HAS_NO_SPACES.matcher(text).find();
    }

    private static String searchText(String word) {
        return isWrittenWithoutSpaces(word)
                ? fold(word)
                : (word.startsWith("*") ? "" : " ") + fold(word) + (word.endsWith("*") ? "" : " ");
    }

    private static String fold(String text) {
        String plain = ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("");
        return BETWEEN_WORDS
                .matcher(plain)
                .replaceAll(" ")
                .toLowerCase(Locale.ROOT)
                .replace('ı', 'i')
                .strip();
    }
}
