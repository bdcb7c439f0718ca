package io.yike.tables;

import io.yike.tables.MergedRecords.Span;
import io.yike.tables.UnreadableTable.Kind;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A workbook whose cells are packed into memory, within the limit of [SharedTexts]. The cells may come in any
/// order: some POS systems write an `.xls` file column by column.
///
/// Cells that arrive one after another for the same row form a run, which is stored as one string. In a run, each cell
/// has three characters for its column, type and length, followed by its value.
final class PackedWorkbook implements Workbook {

    /// The maximum length of a row in characters.
    static final int MAX_ROW_LENGTH = 16_384;

    /// The number of columns that are read. Later ones are skipped, so that a value in a sheet's last column does
    /// not make every row huge.
    static final int KEPT_COLUMNS = 256;

    private static final int MAX_ROWS = 1_048_576;

    /// A file in row order has one run per row, and one in column order has one per cell.
    private static final int MAX_RUNS = 1 << 22;

    private static final int CELL_HEADER = 3;
    private static final char TEXT = 't';
    /// The value is an index into the shared strings.
    private static final char SHARED = 's';
    /// The value is a number. If its format changes its meaning, a space and the formatted number follow.
    private static final char NUMBER = 'n';

    private final SharedTexts texts = new SharedTexts();
    private final List<Sheet> sheets = new ArrayList<>();
    private UnaryOperator<String> decoder = UnaryOperator.identity();
    private @Nullable Charset encoding;
    private int sharedCount;
    private int gridCount;
    private int runCount;
    private int spanCount;

    /// Appends a shared string. All of them must precede the first cell.
    void share(String text) throws UnreadableTable {
        if (runCount > 0) {
            throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        }
        texts.add(text);
        sharedCount++;
    }

    /// Sets the encoding of texts that were added with one character for each byte. It may be known only after all
    /// cells have been read.
    void decodeAs(Charset codePage) {
        encoding = codePage;
        decoder = text -> new String(text.getBytes(StandardCharsets.ISO_8859_1), codePage);
    }

    @Override
    public @Nullable Charset encoding() {
        return encoding;
    }

    Grid newGrid() throws UnreadableTable {
        if (++gridCount > MAX_SHEETS) {
            throw new UnreadableTable(Kind.TOO_LARGE, "");
        }
        return new Grid();
    }

    /// Adds a complete grid as the next visible sheet.
    void add(String name, Grid grid) throws UnreadableTable {
        grid.endRun();
        Arrays.sort(grid.runs, 0, grid.size);
        sheets.add(new Sheet(
                decoder.apply(name),
                isFilled -> {
                    List<Span> filled = grid.spans.stream().filter(isFilled).toList();
                    return filled.isEmpty() ? new GridRecords(grid) : new MergedRecords(new GridRecords(grid), filled);
                },
                grid.uncalculatedLines));
    }

    @Override
    public List<Sheet> sheets() {
        return Collections.unmodifiableList(sheets);
    }

    @Override
    public void close() {
        texts.release();
    }

    /// The cells of one sheet, in any order. Rows and columns are counted from 0.
    final class Grid {

        private final List<Span> spans = new ArrayList<>();
        private final Map<Integer, Long> uncalculatedLines = new HashMap<>();
        private final StringBuilder run = new StringBuilder();
        private int rowOfRun;
        private int endedSpans;

        /// Each run's row in the high half, and the index of its string in the low half.
        private long[] runs = new long[16];

        private int size;

        private Grid() {}

        void text(int row, int column, String text) throws UnreadableTable {
            put(row, column, TEXT, text);
        }

        void sharedText(int row, int column, int index) throws UnreadableTable {
            if (index < 0 || index >= sharedCount) {
                throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
            }
            put(row, column, SHARED, Integer.toString(index));
        }

        /// Adds a numeric cell.
        ///
        /// @param formatted the value for a column that does not hold amounts, with leading zeros
        void number(int row, int column, String number, String formatted) throws UnreadableTable {
            put(row, column, NUMBER, formatted.equals(number) ? number : number + ' ' + formatted);
        }

        /// Adds a formula whose result the file does not have.
        void uncalculated(int row, int column) throws UnreadableTable {
            if (column < KEPT_COLUMNS) {
                text(row, column, Cells.UNCALCULATED);
                uncalculatedLines.put(column, row + 1L);
            }
        }

        void merge(int firstRow, int lastRow, int column) {
            if (lastRow > firstRow && column >= 0 && spanCount < MAX_MERGED_RANGES) {
                spanCount++;
                spans.add(new Span(firstRow + 1L, lastRow + 1L, column));
            }
        }

        /// Ends the merged ranges that were added since the last call, at this row at the latest.
        void endMerges(int lastRow) {
            spans.subList(endedSpans, spans.size())
                    .replaceAll(span -> new Span(span.first(), Math.min(span.last(), lastRow + 1L), span.column()));
            endedSpans = spans.size();
        }

        private void put(int row, int column, char type, String value) throws UnreadableTable {
            if (row < 0 || column < 0) {
                throw new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
            }
            if (row >= MAX_ROWS) {
                throw new UnreadableTable(Kind.TOO_LARGE, "");
            }
            if (value.isEmpty() || column >= KEPT_COLUMNS) {
                return;
            }
            int length = Math.min(value.length(), MAX_ROW_LENGTH + 1);
            if (row != rowOfRun || run.length() + length > MAX_ROW_LENGTH) {
                endRun();
            }
            rowOfRun = row;
            run.append((char) column).append(type).append((char) length).append(value, 0, length);
        }

        private void endRun() throws UnreadableTable {
            if (run.isEmpty()) {
                return;
            }
            if (runCount == MAX_RUNS) {
                throw new UnreadableTable(Kind.TOO_LARGE, "");
            }
            if (size == runs.length) {
                runs = Arrays.copyOf(runs, size * 2);
            }
            texts.add(run.toString());
            runs[size++] = (long) rowOfRun << Integer.SIZE | (sharedCount + runCount++);
            run.setLength(0);
            if (run.capacity() > KEPT_COLUMNS * CELL_HEADER) {
                run.trimToSize();
            }
        }

        private int rowOf(int runIndex) {
            return (int) (runs[runIndex] >> Integer.SIZE);
        }
    }

    private final class GridRecords implements Records {

        private final Grid grid;
        private Set<Integer> numberColumns = Set.of();
        private DecimalMark decimalMark = DecimalMark.POINT;
        private int nextRun;

        private GridRecords(Grid grid) {
            this.grid = grid;
        }

        @Override
        public void expect(int width, Set<Integer> numbers, DecimalMark mark) {
            numberColumns = numbers;
            decimalMark = mark;
        }

        @Override
        public @Nullable Line next() {
            if (nextRun == grid.size) {
                return null;
            }
            int row = grid.rowOf(nextRun);
            List<String> cells = new ArrayList<>();
            Set<Integer> exact = new HashSet<>();
            int letters = 0;
            for (; nextRun < grid.size && grid.rowOf(nextRun) == row; nextRun++) {
                String run = texts.get((int) grid.runs[nextRun]);
                int at = 0;
                while (at < run.length() && letters <= MAX_ROW_LENGTH) {
                    int column = run.charAt(at);
                    int end = at + CELL_HEADER + run.charAt(at + 2);
                    String cell = cell(column, run.charAt(at + 1), run.substring(at + CELL_HEADER, end));
                    while (!cell.isEmpty() && cells.size() <= column) {
                        cells.add("");
                    }
                    if (column < cells.size()) {
                        cells.set(column, cell);
                    }
                    if (run.charAt(at + 1) == NUMBER && cell.indexOf('.') == cell.length() - 4) {
                        exact.add(column);
                    }
                    letters += cell.length();
                    at = end;
                }
            }
            return letters > MAX_ROW_LENGTH
                    ? new Line(row + 1L, List.of(), RowFlaw.TOO_LONG)
                    : new Line(row + 1L, cells, null, Set.copyOf(exact));
        }

        private String cell(int column, char type, String value) {
            if (type == SHARED) {
                return texts.get(Integer.parseInt(value));
            }
            if (type == TEXT) {
                return value.length() > MAX_ROW_LENGTH ? value : decoder.apply(value);
            }
            int space = value.indexOf(' ');
            return numberColumns.contains(column)
                    ? Figure.unambiguous(space < 0 ? value : value.substring(0, space))
                            .replace('.', decimalMark.symbol())
                    : value.substring(space + 1);
        }

        @Override
        public void close() {}
    }
}
