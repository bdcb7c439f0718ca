package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The readable rows of an uploaded list, with the questions about it.
///
/// @param rows those of the chosen sheets and site
/// @param content the measured columns of the first chosen sheet
/// @param sheetNames the name of each sheet by its first row's line; empty unless several sheets are imported
public record ListFile(
        Table table,
        List<TableRow> rows,
        SheetContent content,
        NavigableMap<Long, String> sheetNames,
        FileQuestions questions,
        ListReader.Upload upload) {

    private static final int EXAMPLES = 3;
    private static final int LONGEST_EXAMPLE = 80;

    public boolean isDryRun() {
        return upload.isDryRun();
    }

    /// Whether the user has chosen only some of the file's rows.
    public boolean hasLeftOutRows() {
        return table.log().skippedCount(RowChoice.LEFT_OUT) > 0;
    }

    /// Returns a field's cell; empty if it is blank, or holds a placeholder such as `#N/A`.
    public static String cell(TableRow row, String field) {
        String cell = row.fields().getOrDefault(field, "");
        return cell.equals("-") || Cells.isPlaceholder(cell) ? "" : cell;
    }

    /// Returns the first of these rows with different names, each with its name and a value.
    public static List<Example> examples(Stream<TableRow> rows, Function<TableRow, String> value) {
        Set<String> names = new HashSet<>();
        return rows.filter(row -> !cell(row, "name").isEmpty() && names.add(cell(row, "name")))
                .limit(EXAMPLES)
                .map(row -> new Example(
                        Cells.cut(cell(row, "name"), LONGEST_EXAMPLE), Cells.cut(value.apply(row), LONGEST_EXAMPLE)))
                .toList();
    }

    /// See [FileQuestions#ask].
    public String ask(String parameter, String reason, List<Option> options) throws UnclearList {
        return questions.ask(parameter, reason, options);
    }

    /// Returns a row with only these fields, so that the others change nothing.
    public static TableRow only(TableRow row, Predicate<String> isKept) {
        Map<String, String> fields = new HashMap<>(row.fields());
        fields.keySet().removeIf(isKept.negate());
        return new TableRow(row.line(), row.cells(), fields, row.flaw(), row.exact());
    }

    /// Refuses the list unless a column has one of these fields, or the user is assigning the columns.
    public void require(String message, String... anyField) throws UnclearList {
        if (!upload.options().assignsColumns() && Stream.of(anyField).noneMatch(table.heading()::has)) {
            throw new UnclearList(anyField[0], "column_missing", message);
        }
    }

    public Optional<String> sheetName(TableRow row) {
        return Optional.ofNullable(sheetNames.floorEntry(row.line())).map(Map.Entry::getValue);
    }

    /// Records an imported row, with the values that the preview shows by field.
    public void used(TableRow row, Supplier<Map<String, String>> values) {
        table.log().used(row, values);
    }

    /// Records a row that is left out. The web apps have a text for each reason.
    public void skip(TableRow row, String reason) {
        table.log().skipped(row, reason);
    }
}
