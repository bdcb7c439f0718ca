package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Leaves rows out by the values of one column.
final class RowChoice {

    /// The field that a user gives to a column, in any kind of list, to choose rows by it.
    static final String FIELD = "rowChoice";

    static final String LEFT_OUT = "left_out";

    private static final String ALL = "*";

    /// A column with more values than this has names or addresses, rather than sites or marks.
    private static final int MAX_VALUES = 40;

    private static final int LONGEST_VALUE = 100;

    private final List<TableRow> rows;
    private final String field;
    private final String shownField;

    /// Without the empty value, and the most frequent first.
    private final List<String> values;

    private final List<Option> options = new ArrayList<>(List.of(new Option(ALL, "", List.of())));
    private final Map<String, Predicate<String>> keptByAnswer = new LinkedHashMap<>(Map.of(ALL, _ -> true));

    private RowChoice(List<TableRow> rows, String field, String shownField) {
        this.rows = rows;
        this.shownField = shownField;
        this.field = field;
        Map<String, Integer> counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        rows.forEach(row -> counts.merge(valueOf(row), 1, Integer::sum));
        counts.remove("");
        this.values = counts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Asks the question `branch` if the rows name several sites. A row without a site belongs to each.
    static List<TableRow> bySite(List<TableRow> rows, Table table, FileQuestions questions) throws UnclearList {
        RowChoice choice = new RowChoice(rows, "site", "label");
        if (choice.values.size() < 2 || choice.values.size() > MAX_VALUES) {
            return rows;
        }
        choice.values.forEach(site -> choice.offer(site, site, cell -> cell.isEmpty() || cell.equalsIgnoreCase(site)));
        return choice.keep(
                questions.ask("branch", "The file names several sites", choice.options), table, "other_site");
    }

    /// Asks the question `rows` if a column has the field [#FIELD].
    static List<TableRow> byChosenColumn(List<TableRow> rows, Table table, FileQuestions questions) throws UnclearList {
        if (!table.heading().has(FIELD)) {
            if (questions.answer("rows") != null) {
                throw new UnclearList("rows", "not_allowed", "No column has the field " + FIELD);
            }
            return rows;
        }
        RowChoice choice = new RowChoice(rows, FIELD, FIELD);
        if (choice.values.size() > MAX_VALUES) {
            throw new UnclearList(
                    "columns", "too_many_values", "The column that chooses rows has more than 40 different values");
        }
        choice.values.forEach(value -> choice.offer("only:" + value, value, value::equalsIgnoreCase));
        choice.values.forEach(value -> choice.offer("except:" + value, value, cell -> !cell.equalsIgnoreCase(value)));
        return choice.keep(questions.ask("rows", "A column chooses the rows", choice.options), table, LEFT_OUT);
    }

    private void offer(String answer, String value, Predicate<String> isKept) {
        keptByAnswer.putIfAbsent(answer, isKept);
        var kept = rows.stream()
                .filter(row -> isKept.test(valueOf(row)))
                .sorted(Comparator.comparing(row -> valueOf(row).isEmpty()));
        options.add(new Option(answer, value, ListFile.examples(kept, row -> ListFile.cell(row, shownField))));
    }

    private List<TableRow> keep(String answer, Table table, String reason) {
        Predicate<String> isKept = Objects.requireNonNull(keptByAnswer.get(answer));
        List<TableRow> kept = new ArrayList<>();
        for (TableRow row : rows) {
            if (isKept.test(valueOf(row))) {
                kept.add(row);
            } else {
                table.log().skipped(row, reason);
            }
        }
        return kept;
    }

    private String valueOf(TableRow row) {
        return Cells.cut(ListFile.cell(row, field), LONGEST_VALUE);
    }
}
