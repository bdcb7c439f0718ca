package io.yike.tables;

import io.yike.tables.Records.Line;
import io.yike.tables.TableReading.Column;
import io.yike.tables.TableSource.Format;
import io.yike.tables.TableSource.Part;
import io.yike.tables.UnreadableTable.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads sheets of a [TableFile] row by row. Rows above the header, repeated headers and blank rows are skipped;
/// [#reading] lists all but the blank ones. Line numbers continue across sheets.
public final class Table implements Closeable {

    /// The decimal mark and the examples come from this many rows.
    private static final int SURVEYED_ROWS = 10_000;

    private static final int MAX_COLUMNS_SHOWN = 256;

    /// A sheet, or a whole text file.
    ///
    /// @param titles the texts of the rows above the header
    public record Sheet(String name, Heading heading, List<String> titles) {}

    private final NavigableMap<Long, Sheet> sheetsByFirstLine = new TreeMap<>();
    private final TableSource source;
    private final Columns columns;
    private final ReadOptions options;
    private final RowLog log = new RowLog();

    private final Map<Integer, String> examples = new HashMap<>();
    private final Heading firstHeading;
    private final long headingLine;
    private final DecimalMark decimalMark;

    /// The sheets after the current one.
    private final Deque<Part> parts;

    private Records records;
    private Heading heading;

    /// The row count of the previous sheets, and the number of the last row read from this one.
    private long rowsOfEarlierSheets;

    private long lastRowNumber;

    Table(TableSource source, List<Part> sheets, Columns columns, ReadOptions options) throws IOException {
        this.source = source;
        this.columns = columns;
        this.options = options;
        this.parts = new ArrayDeque<>(sheets);
        for (Part part : parts) {
            requireCalculated(part);
        }
        Part first = parts.remove();
        this.heading = first.found().heading();
        this.firstHeading = heading;
        this.headingLine = first.found().line();
        this.decimalMark = survey(first);
        this.records = begin(first);
    }

    /// Returns the header of the first sheet.
    public Heading heading() {
        return firstHeading;
    }

    /// Whether the file is an `.xlsx` or `.xls` workbook, and no text with such a name.
    public boolean isWorkbook() {
        return source.format() == Format.WORKBOOK;
    }

    /// Returns the decimal mark: the user's choice, or else the one detected in the file, or else the country's.
    public DecimalMark decimalMark() {
        return decimalMark;
    }

    /// Returns the sheet of a row that has been read.
    public Sheet sheetOf(TableRow row) {
        return Objects.requireNonNull(sheetsByFirstLine.floorEntry(row.line())).getValue();
    }

    /// Where the import records the rows that it uses or skips.
    public RowLog log() {
        return log;
    }

    /// The headings of ignored columns, of all sheets so far.
    public List<String> ignored() {
        return sheetsByFirstLine.values().stream()
                .flatMap(sheet -> sheet.heading().ignored().stream())
                .distinct()
                .toList();
    }

    /// How the file has been read so far. The columns are those of the first sheet.
    public TableReading reading() {
        Map<Integer, String> fields = new HashMap<>();
        firstHeading.places().forEach((field, place) -> fields.put(place, field));
        List<String> texts = firstHeading.texts();
        int width = Math.max(
                texts.size(),
                examples.keySet().stream().mapToInt(i -> i + 1).max().orElse(0));
        List<Column> shown = IntStream.range(0, Math.min(width, MAX_COLUMNS_SHOWN))
                .mapToObj(i -> new Column(
                        i < texts.size() ? RowLog.shortened(texts.get(i)) : "",
                        fields.get(i),
                        examples.getOrDefault(i, "")))
                .toList();
        Charset encoding = source.encoding();
        return new TableReading(
                encoding == null ? null : encoding.name(),
                encoding == null ? List.of() : TextFile.choices(encoding),
                decimalMark.wireValue(),
                headingLine,
                columns.fields(),
                shown,
                log.sampleRows(),
                log.skippedCount(),
                log.skippedRows());
    }

    /// Returns the next line, or null at the end of the input.
    public @Nullable TableRow next() throws IOException {
        TableRow row = nextOfPart();
        while (row == null && !parts.isEmpty()) {
            Part part = parts.remove();
            records.close();
            rowsOfEarlierSheets += lastRowNumber;
            heading = part.found().heading();
            records = begin(part);
            row = nextOfPart();
        }
        return row;
    }

    private void requireCalculated(Part part) throws UnreadableTable {
        for (int place : part.found().heading().places().values()) {
            long line = part.uncalculatedLines().getOrDefault(place, 0L);
            if (line > part.found().line()) {
                throw UnreadableTable.atLine(Kind.UNCALCULATED_FORMULA, line);
            }
        }
    }

    private Records begin(Part part) throws IOException {
        lastRowNumber = part.found().line();
        List<String> titles = new ArrayList<>();
        sheetsByFirstLine.put(rowsOfEarlierSheets + 1, new Sheet(part.name(), heading, titles));
        return openAfterHeading(part, (line, cells) -> {
            titles.add(String.join(" ", cells));
            log.skipped(rowsOfEarlierSheets + line, cells, "above_heading");
        });
    }

    private Records openAfterHeading(Part part, BiConsumer<Long, List<String>> titles) throws IOException {
        Records opened = part.rows().open(_ -> columns.isForm());
        try {
            long headingLine = part.found().line();
            Line line = headingLine == 0 ? null : opened.next();
            for (; line != null && line.number() < headingLine; line = opened.next()) {
                List<String> cells = cleaned(line);
                if (!isBlank(line, cells)) {
                    titles.accept(line.number(), cells);
                }
            }
            Set<Integer> numbers = heading.places().entrySet().stream()
                    .filter(place -> columns.holdsNumbers(place.getKey()))
                    .map(Map.Entry::getValue)
                    .collect(Collectors.toSet());
            opened.expect(heading.texts().size(), numbers, options.conventions().decimalMark());
            return opened;
        } catch (IOException | RuntimeException failure) {
            opened.close();
            throw failure;
        }
    }

    /// Collects an example of each column, and returns the decimal mark.
    private DecimalMark survey(Part part) throws IOException {
        DecimalMark.Census census = new DecimalMark.Census();
        try (Records rows = openAfterHeading(part, (_, _) -> {})) {
            Line line = rows.next();
            for (int count = 0; line != null && count < SURVEYED_ROWS; count++, line = rows.next()) {
                List<String> cells = cleaned(line);
                TableRow row = row(line, cells);
                if (row.flaw() != null) {
                    continue;
                }
                for (int i = 0; i < Math.min(cells.size(), MAX_COLUMNS_SHOWN); i++) {
                    if (!cells.get(i).isEmpty()) {
                        examples.putIfAbsent(i, RowLog.shortened(cells.get(i)));
                    }
                }
                row.fields().forEach((field, cell) -> {
                    if (columns.holdsNumbers(field)) {
                        census.add(field, cell, columns.holdsCounts(field));
                    }
                });
            }
        }
        return Objects.requireNonNullElse(
                options.decimalMark(),
                census.result().orElse(options.conventions().decimalMark()));
    }

    private @Nullable TableRow nextOfPart() throws IOException {
        for (Line line = records.next(); line != null; line = records.next()) {
            lastRowNumber = line.number();
            List<String> cells = cleaned(line);
            if (isBlank(line, cells)) {
                continue;
            }
            if (!cells.equals(heading.texts())) {
                return row(line, cells);
            }
            log.skipped(rowsOfEarlierSheets + line.number(), cells, "repeated_heading");
        }
        return null;
    }

    private static List<String> cleaned(Line line) {
        List<String> cells = new ArrayList<>(line.cells().size());
        for (String cell : line.cells()) {
            cells.add(Cells.clean(cell));
        }
        return cells;
    }

    private static boolean isBlank(Line line, List<String> cells) {
        for (String cell : cells) {
            if (!cell.isEmpty()) {
                return false;
            }
        }
        return line.flaw() == null;
    }

    private TableRow row(Line line, List<String> cells) {
        RowFlaw flaw = line.flaw();
        int width = heading.texts().size();
        if (flaw == null
                && source.format() == Format.DELIMITED
                && cells.size() > width
                && cells.stream().skip(width).anyMatch(cell -> !cell.isEmpty())) {
            flaw = RowFlaw.TOO_MANY_CELLS;
        }
        Map<String, String> fields = new HashMap<>();
        if (flaw == null) {
            heading.places().forEach((column, place) -> {
                if (place < cells.size() && !cells.get(place).isEmpty()) {
                    fields.put(column, cells.get(place));
                }
            });
        }
        return new TableRow(rowsOfEarlierSheets + line.number(), cells, fields, flaw, line.exact());
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
