package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.Heading;
import io.yike.tables.ReadOptions;
import io.yike.tables.Table;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.UnreadableTable;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Chooses the sheet, the columns and the site of an uploaded list, and hands its rows to the caller.
public final class ListReader {

    private static final String ALL = "*";

    /// A column with more values than this names shelves or addresses rather than sites.
    private static final int MAX_SITES = 40;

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
                answers.compute(namesAndValues[i], (_, _) -> value);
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
        try (TableFile file = TableFile.open(upload.path(), kind.fields(), upload.options())) {
            List<Sheet> sheets = SheetChoice.choose(
                    file.samples().stream()
                            .map(sample -> measure(sample, kind, upload.options()))
                            .toList(),
                    questions,
                    upload.options().assignsColumns());
            Sheet first = sheets.getFirst();
            Heading heading = new Heading(first.content().sample().headings(), first.places())
                    .assigning(upload.options().columns(), kind.fields());
            try (Table table = file.readWithMergedCells(
                    sheets.stream().map(ListReader::number).toList(), heading.places())) {
                List<TableRow> rows = ofChosenSite(readRows(table, first, kind.maxRows()), table, questions);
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

    private static List<TableRow> readRows(Table table, Sheet first, int maxRows) throws IOException {
        List<TableRow> rows = new ArrayList<>();
        for (TableRow row = table.next(); row != null; row = table.next()) {
            String reason = row.flaw() != null
                    ? "unreadable"
                    : TotalRows.isTotal(row)
                            ? "note"
                            : first.content().templateRows().get(row.line());
            if (reason != null) {
                table.log().skipped(row, reason);
            } else if (rows.size() == maxRows) {
                throw UnclearList.tooLarge(maxRows, "rows");
            } else {
                rows.add(row.held());
            }
        }
        return rows;
    }

    /// Asks the question `branch` if the rows name several sites. A row without a site belongs to each.
    private static List<TableRow> ofChosenSite(List<TableRow> rows, Table table, FileQuestions questions)
            throws UnclearList {
        Map<String, List<TableRow>> bySite = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        rows.forEach(row ->
                bySite.computeIfAbsent(siteOf(row), _ -> new ArrayList<>()).add(row));
        bySite.remove("");
        if (bySite.size() < 2 || bySite.size() > MAX_SITES) {
            return rows;
        }
        List<Option> options = new ArrayList<>(List.of(new Option(ALL, "", List.of())));
        bySite.entrySet().stream()
                .sorted(Comparator.comparingInt(site -> -site.getValue().size()))
                .forEach(site -> options.add(new Option(
                        site.getKey(),
                        site.getKey(),
                        ListFile.examples(site.getValue().stream(), row -> ListFile.cell(row, "label")))));
        String site = questions.ask("branch", "The file names several sites", options);
        List<TableRow> chosen = new ArrayList<>();
        for (TableRow row : rows) {
            if (site.equals(ALL) || siteOf(row).isEmpty() || siteOf(row).equalsIgnoreCase(site)) {
                chosen.add(row);
            } else {
                table.log().skipped(row, "other_site");
            }
        }
        return chosen;
    }

    private static String siteOf(TableRow row) {
        return Cells.cut(ListFile.cell(row, "site"), 100);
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
