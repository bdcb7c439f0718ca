package io.yike.tables.lists;

import io.yike.tables.Columns;
import io.yike.tables.Heading;
import io.yike.tables.ReadOptions;
import io.yike.tables.Table;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ImportQuestion.Example;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Chooses the sheet, the columns and the rows of an uploaded list, and hands its rows to the caller.
public final class ListReader {

    private ListReader() {}

    /// An uploaded file, and how to read it.
    ///
    /// @param answers by the name of the request's parameter
    /// @param actor the subject of the caller who imports
    public record Upload(Path path, ReadOptions options, Map<String, String> answers, boolean isDryRun, String actor) {

        /// Collects a request's answers.
        ///
        /// @param namesAndValues each parameter's name, followed by its value or null
        public static Map<String, String> answers(@Nullable String... namesAndValues) {
            Map<String, String> answers = new HashMap<>();
            for (int i = 0; i < namesAndValues.length; i += 2) {
                String value = namesAndValues[i + 1];
                answers.compute(Objects.requireNonNull(namesAndValues[i]), (_, _) -> value);
            }
            return answers;
        }
    }

    /// Uses the rows while the file is open. It reports each with [ListFile#used] or [ListFile#skip].
    @FunctionalInterface
    public interface Use<T> {

        T apply(ListFile file) throws IOException;
    }

    private record Sheet(SheetContent content, Map<String, Integer> places, int rank) implements SheetChoice.Candidate {

        @Override
        public List<Example> preview() {
            int name = places.getOrDefault("name", 0);
            return ListFile.examples(
                    content.rows().stream()
                            .map(row -> new TableRow(row.line(), row.cells(), Map.of("name", row.cell(name)), null)),
                    _ -> "");
        }
    }

    /// Reads a list, and returns what `use` makes of it.
    ///
    /// @throws UnreadableTable if the file has no table
    /// @throws UnclearList if a question needs an answer
    public static <T> T read(ListLayout kind, Upload upload, Use<T> use) throws IOException {
        FileQuestions questions = new FileQuestions(upload.answers(), upload.isDryRun());
        Columns fields = kind.fields().withField(RowChoice.FIELD);
        try (TableFile file = TableFile.open(upload.path(), fields, upload.options())) {
            List<Sheet> sheets = SheetChoice.choose(
                    file.samples().stream()
                            .map(sample -> measure(sample, kind, upload.options()))
                            .toList(),
                    questions,
                    upload.options().assignsColumns());
            Sheet first = sheets.getFirst();
            Heading heading = new Heading(first.content().sample().headings(), first.places())
                    .assigning(upload.options().columns(), fields);
            try (Table table = file.readWithMergedCells(
                    sheets.stream().map(ListReader::number).toList(),
                    heading.places(),
                    field -> field.equals(RowChoice.FIELD) || kind.sharesMergedCell(field))) {
                List<TableRow> rows = RowChoice.bySite(readRows(table, first, kind), table, questions);
                rows = RowChoice.byChosenColumn(rows, table, questions);
                return use.apply(
                        new ListFile(table, rows, first.content(), sheetNames(file, sheets), questions, upload));
            }
        }
    }

    private static int number(Sheet sheet) {
        return sheet.content().sample().sheet();
    }

    private static Sheet measure(TableSample sample, ListLayout kind, ReadOptions options) {
        SheetContent content = SheetContent.of(
                sample,
                kind.fields().read(sample.headings()),
                Objects.requireNonNullElse(
                        options.decimalMark(), options.conventions().decimalMark()));
        ColumnChoice choice = new ColumnChoice(content);
        kind.chooseColumns(choice);
        Map<String, Integer> places = new HashMap<>();
        choice.fields().forEach((field, column) -> places.put(field, column.place()));
        return new Sheet(content, places, content.rows().isEmpty() ? 0 : kind.rank(places.keySet()));
    }

    private static List<TableRow> readRows(Table table, Sheet first, ListLayout kind) throws IOException {
        Map<Long, String> templateRows = kind.mayBeTemplate() ? first.content().templateRows() : Map.of();
        List<TableRow> rows = new ArrayList<>();
        for (TableRow row = table.next(); row != null; row = table.next()) {
            String reason =
                    row.flaw() != null ? "unreadable" : kind.isTotal(row) ? "note" : templateRows.get(row.line());
            if (reason != null) {
                table.log().skipped(row, reason);
            } else if (rows.size() == kind.maxRows()) {
                throw UnclearList.tooLarge(kind.maxRows(), "rows");
            } else {
                rows.add(row.held());
            }
        }
        return rows;
    }

    /// Line numbers continue across sheets, so a sheet begins after the last line of those before it.
    private static NavigableMap<Long, String> sheetNames(TableFile file, List<Sheet> sheets) throws IOException {
        NavigableMap<Long, String> names = new TreeMap<>();
        long lines = 0;
        for (Sheet sheet : sheets.size() > 1 ? sheets : List.<Sheet>of()) {
            names.put(lines + 1, sheet.content().sample().name());
            try (Table table = file.read(List.of(number(sheet)), Map.of())) {
                while (table.next() != null) {
                    // Only the number of lines matters.
                }
                lines += table.lastLine();
            }
        }
        return names;
    }
}
