package io.yike.tables;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The columns that an import reads, each with the headings that people and point-of-sale systems use for it. Matching
/// ignores case, spaces, punctuation, accents and character width. Text in brackets counts only if an alias includes
/// it.
public final class Columns {

    private static final Pattern IN_BRACKETS = Pattern.compile("\\([^)]*\\)|\\[[^]]*]|【[^】]*】");
    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /// The maximum length of a heading that is matched by keyword. Longer texts are titles or data.
    private static final int MAX_KEYWORD_HEADING_LENGTH = 16;

    /// The rank of a heading that matches only by keyword.
    private static final int KEYWORD_RANK = 1_000;

    private final Map<String, Match> byName;
    private final List<KeywordRule> keywordRules;
    private final List<String> fields;
    private final Set<String> numbers;
    private final Set<String> counts;
    private final List<Dialect> dialects;

    /// The headings of one program's export. They apply only to that export, where they outrank all other names, so
    /// they may be as vague as `Type`.
    public static final class Dialect {

        private final List<String> signature;
        private final Map<String, Match> byName = new HashMap<>();
        private final Map<String, Match> byPrefix = new TreeMap<>();

        /// Creates a dialect.
        ///
        /// @param signature the headings that together identify the export
        /// @param aliases each column's headings, best first. A final `*` stands for any text
        public Dialect(List<String> signature, Map<String, List<String>> aliases) {
            this.signature = signature.stream().map(Columns::folded).toList();
            aliases.forEach((column, names) -> {
                for (int i = 0; i < names.size(); i++) {
                    (names.get(i).endsWith("*") ? byPrefix : byName)
                            .put(folded(names.get(i)), new Match(column, i - names.size()));
                }
            });
        }

        public boolean matches(List<String> headings) {
            return isAmong(folded(headings));
        }

        private boolean isAmong(List<String> foldedHeadings) {
            return foldedHeadings.containsAll(signature);
        }

        @Nullable Match find(String heading) {
            String name = folded(heading);
            return byPrefix.entrySet().stream()
                    .filter(prefix -> name.startsWith(prefix.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse(byName.get(name));
        }
    }

    /// Maps any heading that contains one of the words to a column.
    public record KeywordRule(String column, List<String> words) {

        public KeywordRule {
            words = List.copyOf(words);
        }
    }

    /// The column that a heading maps to.
    ///
    /// @param rank if two headings map to one column, the one with the lower rank is read
    record Match(String column, int rank) {

        /// Whether the heading matched only by keyword. If several do, the first is read and no error is raised.
        boolean isGuess() {
            return rank == KEYWORD_RANK;
        }
    }

    /// Creates columns that match only their names and aliases.
    ///
    /// @param aliases each column's other names, best first
    public Columns(Map<String, List<String>> aliases) {
        this(aliases, List.of());
    }

    /// Creates columns for forms whose headings vary between offices, so that `商户门牌地址` also counts as an address. In
    /// such forms, a cell merged over several rows applies to each of them.
    ///
    /// @param keywordRules keyword rules for headings that match no alias; the first matching rule wins
    public Columns(Map<String, List<String>> aliases, List<KeywordRule> keywordRules) {
        this(
                new HashMap<>(),
                List.copyOf(keywordRules),
                aliases.keySet().stream().sorted().toList(),
                Set.of(),
                Set.of(),
                List.of());
        aliases.forEach((column, others) -> {
            byName.put(folded(column), new Match(column, 0));
            for (int i = 0; i < others.size(); i++) {
                byName.putIfAbsent(folded(others.get(i)), new Match(column, i + 1));
            }
        });
    }

    private Columns(
            Map<String, Match> byName,
            List<KeywordRule> keywordRules,
            List<String> fields,
            Set<String> numbers,
            Set<String> counts,
            List<Dialect> dialects) {
        this.byName = byName;
        this.keywordRules = keywordRules;
        this.fields = fields;
        this.numbers = numbers;
        this.counts = counts;
        this.dialects = dialects;
    }

    /// Names the columns from which the decimal mark is detected. Coordinates do not belong here: they are often
    /// pasted from a map, with a point, into a file that has decimal commas.
    public Columns withNumbers(String... columns) {
        return new Columns(byName, keywordRules, fields, Set.of(columns), counts, dialects);
    }

    /// Returns a copy that treats these columns as counts, which are usually whole numbers. In a column that also
    /// has `840`, `1.250` is read as 1250.
    public Columns withCounts(String... columns) {
        return new Columns(byName, keywordRules, fields, numbers, Set.of(columns), dialects);
    }

    /// Returns a copy with a field that no heading names, and that only a user can assign.
    public Columns withField(String field) {
        List<String> all = Stream.concat(fields.stream(), Stream.of(field)).toList();
        return new Columns(byName, keywordRules, all, numbers, counts, dialects);
    }

    /// Returns a copy that reads a header row in the first of these dialects that matches it.
    public Columns withDialects(List<Dialect> known) {
        return new Columns(byName, keywordRules, fields, numbers, counts, List.copyOf(known));
    }

    /// Assigns a header's cells by their names. Of equally good ones, the first is read.
    public Heading read(List<String> headings) {
        List<String> texts = headings.stream().map(Cells::clean).toList();
        Map<String, Integer> places = new HashMap<>();
        bestPlaces(texts).forEach((field, best) -> places.put(field, best.getFirst()));
        return new Heading(texts, Map.copyOf(places));
    }

    /// Returns a heading that names a field as well as an earlier one does. Matches by keyword do not count.
    public Optional<String> findRepeated(List<String> headings) {
        return bestPlaces(headings).values().stream()
                .filter(best -> best.size() > 1)
                .map(best -> headings.get(best.getLast()))
                .filter(heading -> !Objects.requireNonNull(find(heading, dialectOf(headings)))
                        .isGuess())
                .findFirst();
    }

    /// Returns, for each known column, the positions of all headings that name it best.
    public Map<String, List<Integer>> bestPlaces(List<String> headings) {
        Dialect dialect = dialectOf(headings);
        Map<Match, List<Integer>> byMatch = new HashMap<>();
        for (int i = 0; i < headings.size(); i++) {
            Match match = headings.get(i).isEmpty() ? null : find(headings.get(i), dialect);
            if (match != null) {
                byMatch.computeIfAbsent(match, _ -> new ArrayList<>()).add(i);
            }
        }
        Map<String, List<Integer>> best = new HashMap<>();
        byMatch.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getKey().rank()))
                .forEach(each -> best.putIfAbsent(each.getKey().column(), each.getValue()));
        return best;
    }

    private @Nullable Dialect dialectOf(List<String> headings) {
        List<String> names = dialects.isEmpty() ? List.of() : folded(headings);
        return dialects.stream().filter(each -> each.isAmong(names)).findFirst().orElse(null);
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

    boolean isForm() {
        return !keywordRules.isEmpty();
    }

    private @Nullable Match find(String heading, @Nullable Dialect dialect) {
        Match ofDialect = dialect == null ? null : dialect.find(heading);
        if (ofDialect != null) {
            return ofDialect;
        }
        // `Product #` is the product's number, whereas `Product` is its name.
        Match fullMatch = byName.getOrDefault(folded(normal(heading).replace("#", "no")), byName.get(folded(heading)));
        if (fullMatch != null) {
            return fullMatch;
        }
        String outside = folded(IN_BRACKETS.matcher(normal(heading)).replaceAll(""));
        Match aliasMatch = byName.get(outside);
        return aliasMatch == null && outside.length() <= MAX_KEYWORD_HEADING_LENGTH ? guess(outside) : aliasMatch;
    }

    private @Nullable Match guess(String heading) {
        return keywordRules.stream()
                .filter(keywordRule -> keywordRule.words().stream().anyMatch(heading::contains))
                .findFirst()
                .map(keywordRule -> new Match(keywordRule.column(), KEYWORD_RANK))
                .orElse(null);
    }

    private static List<String> folded(List<String> names) {
        return names.stream().map(Columns::folded).toList();
    }

    private static String folded(String name) {
        return SIGNS.matcher(normal(name)).replaceAll("");
    }

    private static String normal(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
    }
}
