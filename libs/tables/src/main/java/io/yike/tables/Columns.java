package io.yike.tables;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The columns that an import knows, each by all the names that people and tills give it. Letter case, blanks, signs,
/// accents and the width of letters do not matter; what stands in brackets does only where an alias says so.
public final class Columns {

    private static final Pattern IN_BRACKETS = Pattern.compile("\\([^)]*\\)|\\[[^]]*]|【[^】]*】");
    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /// A longer text is a title or a cell.
    private static final int LONGEST_GUESSED = 16;

    /// Of a heading that is only like one that is known.
    private static final int LIKE = 1_000;

    private final Map<String, Known> byName;
    private final List<Like> likes;
    private final List<String> fields;
    private final Set<String> numbers;
    private final Set<String> counts;

    /// Headings for a column have one of these words in them.
    public record Like(String column, List<String> words) {

        public Like {
            words = List.copyOf(words);
        }
    }

    /// What a heading stands for.
    ///
    /// @param rank of two headings for one column, the lower is read
    record Known(String column, int rank) {

        /// Whether another one may stand for the same; then the first is read.
        boolean isGuess() {
            return rank == LIKE;
        }
    }

    /// Of names.
    ///
    /// @param aliases of each column beside its own name, the best ones first
    public Columns(Map<String, List<String>> aliases) {
        this(aliases, List.of());
    }

    /// Of forms that each office draws anew: `商户门牌地址` is an address, too. What is merged over several lines there
    /// holds for each of them.
    ///
    /// @param likes tell what a heading stands for that is none of the aliases; the first that fits does
    public Columns(Map<String, List<String>> aliases, List<Like> likes) {
        this(
                new HashMap<>(),
                List.copyOf(likes),
                aliases.keySet().stream().sorted().toList(),
                Set.of(),
                Set.of());
        aliases.forEach((column, others) -> {
            byName.put(folded(column), new Known(column, 0));
            for (int i = 0; i < others.size(); i++) {
                byName.putIfAbsent(folded(others.get(i)), new Known(column, i + 1));
            }
        });
    }

    private Columns(
            Map<String, Known> byName, List<Like> likes, List<String> fields, Set<String> numbers, Set<String> counts) {
        this.byName = byName;
        this.likes = likes;
        this.fields = fields;
        this.numbers = numbers;
        this.counts = counts;
    }

    /// Names the columns from which the decimal mark is detected. Coordinates do not belong here: they are often
    /// pasted from a map, with a point, into a file that has decimal commas.
    public Columns withNumbers(String... columns) {
        return new Columns(byName, likes, fields, Set.of(columns), counts);
    }

    /// Names further columns of numbers, which are usually whole: there, `1.250` beside `840` is 1250.
    public Columns withCounts(String... columns) {
        return new Columns(byName, likes, fields, numbers, Set.of(columns));
    }

    List<String> fields() {
        return fields;
    }

    boolean holdsNumbers(String column) {
        return numbers.contains(column) || counts.contains(column);
    }

    boolean holdsCounts(String column) {
        return counts.contains(column);
    }

    boolean areOfForms() {
        return !likes.isEmpty();
    }

    @Nullable Known find(String heading) {
        Known whole = byName.get(folded(heading));
        if (whole != null) {
            return whole;
        }
        String outside = folded(IN_BRACKETS.matcher(normal(heading)).replaceAll(""));
        Known known = byName.get(outside);
        return known == null && outside.length() <= LONGEST_GUESSED ? guess(outside) : known;
    }

    private @Nullable Known guess(String heading) {
        return likes.stream()
                .filter(like -> like.words().stream().anyMatch(heading::contains))
                .findFirst()
                .map(like -> new Known(like.column(), LIKE))
                .orElse(null);
    }

    private static String folded(String name) {
        return SIGNS.matcher(normal(name)).replaceAll("");
    }

    private static String normal(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
    }
}
