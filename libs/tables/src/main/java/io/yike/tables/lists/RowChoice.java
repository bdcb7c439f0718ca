package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Option;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Leaves rows out by the values of one column.
final class RowChoice {

    static final String LEFT_OUT = "left_out";

    private static final String ALL = "*";

    /// A column with more values than this has names or addresses, rather than sites or marks.
    private static final int MAX_VALUES = 40;

    private static final int LONGEST_VALUE = 100;
    private static final int EXAMPLE_ROWS = 20;

    private final String field;
    private final String shownField;
    private final List<TableRow> examples = new ArrayList<>();

    /// Without the empty value, and the most frequent first.
    private final List<String> values;

    private final List<Option> options = new ArrayList<>(List.of(new Option(ALL, "", List.of())));
    private final Map<String, Predicate<String>> keptByAnswer = new HashMap<>(Map.of(ALL, _ -> true));

    private RowChoice(ListFile file, String field, String shownField) throws IOException {
        this.shownField = shownField;
        this.field = field;
        Map<String, Integer> counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        try (ListRows rows = file.readAgain()) {
            for (TableRow row = rows.next(); row != null && counts.size() <= MAX_VALUES + 1; row = rows.next()) {
                if (Objects.requireNonNull(counts.merge(valueOf(row), 1, Integer::sum)) <= EXAMPLE_ROWS) {
                    examples.add(row.held());
                }
            }
        }
        counts.remove("");
        this.values = counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Asks the question `branch` if the rows name several sites. A row without a site belongs to each.
    ///
    /// @return why a row is skipped, or null
    static Function<TableRow, @Nullable String> bySite(ListFile file) throws IOException {
        RowChoice choice = new RowChoice(file, "site", "label");
        if (choice.values.size() < 2 || choice.values.size() > MAX_VALUES) {
            return _ -> null;
        }
        choice.values.forEach(site -> choice.offer(site, site, cell -> cell.isEmpty() || cell.equalsIgnoreCase(site)));
        return choice.skipping(file.ask("branch", "The file names several sites", choice.options), "other_site");
    }

    /// Asks the question `rows` about the column with the field [ListFile#ROW_CHOICE].
    ///
    /// @return why a row is skipped, or null
    static Function<TableRow, @Nullable String> byChosenColumn(ListFile file) throws IOException {
        RowChoice choice = new RowChoice(file, ListFile.ROW_CHOICE, ListFile.ROW_CHOICE);
        if (choice.values.size() > MAX_VALUES) {
            throw new UnclearList(
                    "columns", "too_many_values", "The column that chooses rows has more than 40 different values");
        }
        choice.values.forEach(value -> choice.offer("only:" + value, value, value::equalsIgnoreCase));
        choice.values.forEach(value -> choice.offer("except:" + value, value, cell -> !cell.equalsIgnoreCase(value)));
        return choice.skipping(file.ask("rows", "A column chooses the rows", choice.options), LEFT_OUT);
    }

    private void offer(String answer, String value, Predicate<String> isKept) {
        keptByAnswer.putIfAbsent(answer, isKept);
        Stream<TableRow> kept = examples.stream()
                .filter(row -> isKept.test(valueOf(row)))
                .sorted(Comparator.comparing(row -> valueOf(row).isEmpty()));
        options.add(new Option(answer, value, ListFile.examples(kept, row -> ListFile.cell(row, shownField))));
    }

    private Function<TableRow, @Nullable String> skipping(String answer, String reason) {
        Predicate<String> isKept = Objects.requireNonNull(keptByAnswer.get(answer));
        return row -> row.flaw() != null || isKept.test(valueOf(row)) ? null : reason;
    }

    private String valueOf(TableRow row) {
        return Cells.cut(ListFile.cell(row, field), LONGEST_VALUE);
    }
}
