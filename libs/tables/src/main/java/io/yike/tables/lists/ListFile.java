package io.yike.tables.lists;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.tables.Cells;
import io.yike.tables.Heading;
import io.yike.tables.Table;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An uploaded list whose sheets, columns and rows have been chosen, with the questions about it. Every kind of list is
/// read through this class.
public final class ListFile implements Closeable {

    /// The field that a user gives to a column, in any kind of list, to choose rows by it.
    public static final String ROW_CHOICE = "rowChoice";

    private static final int EXAMPLES = 3;
    private static final int LONGEST_EXAMPLE = 80;

    private final TableFile file;
    private final ListLayout kind;
    private final Upload upload;
    private final FileQuestions questions;
    private final SheetContent content;
    private final Map<Integer, Map<String, Integer>> placesBySheet = new HashMap<>();
    private final List<Function<TableRow, @Nullable String>> reasons = new ArrayList<>();
    private final ListRows reported;
    private final List<TableRow> rows = new ArrayList<>();
    private int nextHeldRow;

    /// Opens a list.
    ///
    /// @throws io.yike.tables.UnreadableTable if the file has no table
    /// @throws UnclearList if a question needs an answer
    public static ListFile open(ListLayout kind, Upload upload) throws IOException {
        TableFile file = TableFile.open(upload.path(), kind.fields().withField(ROW_CHOICE), upload.options());
        try {
            return new ListFile(file, kind, upload);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private ListFile(TableFile file, ListLayout kind, Upload upload) throws IOException {
        this.file = file;
        this.kind = kind;
        this.upload = upload;
        this.questions = new FileQuestions(upload.answers(), upload.isDryRun());
        List<ListedSheet> sheets = SheetChoice.choose(kind.measure(file.samples(), upload.options()), kind, questions);
        this.content = sheets.getFirst().content();
        Heading first = kind.assign(sheets.getFirst(), file, questions);
        for (ListedSheet sheet : sheets) {
            boolean isLikeFirst =
                    sheet.sample().headings().equals(content.sample().headings());
            placesBySheet.put(
                    sheet.sample().sheet(), (isLikeFirst ? first : kind.assign(sheet, file, questions)).places());
        }
        chooseRows(first);
        this.reported = readAgain();
        try {
            holdRows();
        } catch (IOException | RuntimeException failure) {
            reported.close();
            throw failure;
        }
    }

    private void chooseRows(Heading heading) throws IOException {
        Map<Long, String> templateRows = kind.mayBeTemplate() ? content.templateRows() : Map.of();
        reasons.add(row -> row.flaw() == null || kind.takesUnreadableRows() ? null : "unreadable");
        reasons.add(row -> row.flaw() == null && kind.isTotal(row) ? "note" : templateRows.get(row.line()));
        if (heading.has("site")) {
            reasons.add(RowChoice.bySite(this));
        }
        if (heading.has(ROW_CHOICE)) {
            reasons.add(RowChoice.byChosenColumn(this));
        } else if (questions.answer("rows") != null) {
            throw new UnclearList("rows", "not_allowed", "No column has the field " + ROW_CHOICE);
        }
    }

    private void holdRows() throws IOException {
        while (rows.size() < kind.maxRows()) {
            TableRow row = reported.next();
            if (row == null) {
                upload.progress().expect(rows.size());
                return;
            }
            rows.add(row.held());
        }
        if (!kind.isStreamed() && reported.next() != null) {
            throw UnclearList.tooLarge(kind.maxRows(), "rows");
        }
    }

    /// Returns the rows; of a [streamed][ListLayout#isStreamed] list only the first.
    public List<TableRow> rows() {
        return Collections.unmodifiableList(rows);
    }

    /// Returns each row in turn, however many there are, and then null.
    public @Nullable TableRow next() throws IOException {
        return nextHeldRow < rows.size() ? rows.get(nextHeldRow++) : reported.next();
    }

    /// Starts a further pass over the rows, which leaves no trace in the preview.
    public ListRows readAgain() throws IOException {
        return new ListRows(
                file.read(placesBySheet, field -> field.equals(ROW_CHOICE) || kind.sharesMergedCell(field)), reasons);
    }

    public Table table() {
        return reported.table;
    }

    /// Returns the measured columns of the first chosen sheet.
    public SheetContent content() {
        return content;
    }

    public FileQuestions questions() {
        return questions;
    }

    public Upload upload() {
        return upload;
    }

    public boolean isDryRun() {
        return upload.isDryRun();
    }

    /// Whether the user has chosen only some of the file's rows.
    public boolean hasLeftOutRows() {
        return table().log().skippedCount(RowChoice.LEFT_OUT) > 0;
    }

    /// Returns a field's cell; empty if it is blank, or holds a placeholder such as `#N/A`.
    public static String cell(TableRow row, String field) {
        String cell = row.fields().getOrDefault(field, "");
        return cell.equals("-") || Cells.isPlaceholder(cell) ? "" : cell;
    }

    /// Whether a field's cell holds a [failed formula][Cells#isFailedFormula].
    public static boolean hasFailed(TableRow row, String field) {
        return Cells.isFailedFormula(row.fields().getOrDefault(field, ""));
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
    public String ask(String parameter, String reason, List<Option> options) {
        return questions.ask(parameter, reason, options);
    }

    /// Returns a row with only these fields, so that the others change nothing.
    public static TableRow only(TableRow row, Predicate<String> isKept) {
        Map<String, String> fields = new HashMap<>(row.fields());
        fields.keySet().removeIf(isKept.negate());
        return row.with(fields);
    }

    /// Refuses the list unless a column has one of these fields, or the user is assigning the columns.
    public void require(String message, String... anyField) {
        if (!upload.options().assignsColumns() && Stream.of(anyField).noneMatch(table().heading()::has)) {
            throw new UnclearList(anyField[0], "column_missing", message);
        }
    }

    /// Returns the name of a row's sheet; empty unless several sheets are imported.
    public Optional<String> sheetName(TableRow row) {
        return placesBySheet.size() > 1 ? Optional.of(table().sheetOf(row).name()) : Optional.empty();
    }

    /// Records an imported row, with the values that the preview shows by field.
    public void used(TableRow row, Supplier<Map<String, String>> values) {
        table().log().used(row, values);
        upload.progress().advance();
    }

    /// Records a row that is left out. The web apps have a text for each reason.
    public void skip(TableRow row, String reason) {
        table().log().skipped(row, reason);
        upload.progress().advance();
    }

    /// Refuses an import that has used no row, because scripts check only the status.
    public void requireUsedRows() {
        if (!isDryRun() && table().log().usedCount() == 0) {
            throw new ProblemException(Problem.unprocessable(
                    "nothing_imported",
                    "No row of the file was imported",
                    new FieldProblem("body", "nothing_imported", null)));
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            reported.close();
        }
    }
}
