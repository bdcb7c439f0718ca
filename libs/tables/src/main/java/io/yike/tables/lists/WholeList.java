package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.Heading;
import io.yike.tables.ReadOptions;
import io.yike.tables.Table;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.lists.ImportQuestion.Example;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A list that is short enough to keep in memory, with its sheet and columns chosen.
///
/// @param rows the readable rows, without a template's own
/// @param table has been read to its end; the import records each row in its log
public record WholeList(List<TableRow> rows, Table table) {

    private static final int LONGEST_EXAMPLE = 80;
    private static final Pattern TOTAL = Pattern.compile("(?i)([合总小共] *计|(sub|grand )?total)([:： ]*[0-9]+.?|[:：]?)");

    /// A kind of list.
    ///
    /// @param chooseColumns completes the columns that known headings have given
    /// @param maxRows a longer list is refused
    public record Kind(Columns fields, Consumer<ColumnChoice> chooseColumns, int maxRows) {}

    private record Sheet(SheetContent content, Map<String, Integer> places) implements SheetChoice.Candidate {

        @Override
        public int rank() {
            return content.rows().isEmpty() ? 0 : places.size();
        }

        @Override
        public List<Example> preview() {
            int name = places.getOrDefault("name", 0);
            return content.rows().stream()
                    .limit(ExampleRows.SHOWN)
                    .map(row -> new Example(Cells.cut(row.cell(name), LONGEST_EXAMPLE), ""))
                    .toList();
        }
    }

    /// Reads a file.
    ///
    /// @throws UnreadableTable if it has no table
    /// @throws UnclearList if it is too long, or the question `sheet` needs an answer
    public static WholeList read(Path path, Kind kind, ReadOptions options, FileQuestions questions)
            throws IOException {
        try (TableFile file = TableFile.open(path, kind.fields(), options)) {
            List<Sheet> sheets = SheetChoice.choose(
                    file.samples().stream()
                            .map(sample -> measure(sample, kind, options))
                            .toList(),
                    questions,
                    options.assignsColumns());
            Sheet first = sheets.getFirst();
            Heading heading = new Heading(first.content().sample().headings(), first.places())
                    .assigning(options.columns(), kind.fields());
            List<Integer> numbers = sheets.stream()
                    .map(sheet -> sheet.content().sample().sheet())
                    .toList();
            try (Table table = file.read(numbers, heading.places())) {
                return new WholeList(readRows(table, first.content(), kind.maxRows()), table);
            }
        }
    }

    private static Sheet measure(TableSample sample, Kind kind, ReadOptions options) {
        SheetContent content = SheetContent.of(
                sample,
                kind.fields().read(sample.headings()),
                Objects.requireNonNullElse(
                        options.decimalMark(), options.conventions().decimalMark()));
        ColumnChoice choice = new ColumnChoice(content);
        kind.chooseColumns().accept(choice);
        Map<String, Integer> places = new HashMap<>();
        choice.fields().forEach((field, column) -> places.put(field, column.place()));
        return new Sheet(content, places);
    }

    private static List<TableRow> readRows(Table table, SheetContent sheet, int maxRows) throws IOException {
        List<TableRow> rows = new ArrayList<>();
        for (TableRow row = table.next(); row != null; row = table.next()) {
            String reason = row.flaw() != null
                    ? "unreadable"
                    : isTotal(row) ? "note" : sheet.templateRows().get(row.line());
            if (reason != null) {
                table.log().skipped(row, reason);
            } else if (rows.size() == maxRows) {
                throw new UnclearList(
                        "body", "too_large", String.format(Locale.ROOT, "The file has more than %,d rows", maxRows));
            } else {
                rows.add(row.held());
            }
        }
        return rows;
    }

    private static boolean isTotal(TableRow row) {
        return TOTAL.matcher(row.cells().stream()
                        .filter(cell -> !cell.isEmpty())
                        .findFirst()
                        .orElse(""))
                .matches();
    }

    /// Refuses the list unless a column has one of these fields, or the user is assigning the columns.
    public void require(ReadOptions options, String message, String... anyField) throws UnclearList {
        if (!options.assignsColumns() && Stream.of(anyField).noneMatch(table.heading()::has)) {
            throw new UnclearList(anyField[0], "column_missing", message);
        }
    }
}
