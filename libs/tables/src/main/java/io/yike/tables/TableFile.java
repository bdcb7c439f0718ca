package io.yike.tables;

import io.yike.memory.MemoryBudget;
import io.yike.tables.HeadingSearch.Found;
import io.yike.tables.TableSource.Format;
import io.yike.tables.TableSource.Part;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A file whose sheet and columns the caller chooses by their content. It needs no known heading, and can be read any
/// number of times.
public final class TableFile implements Closeable {

    // The sheets share these limits, which bound the memory of the samples.
    private static final int SAMPLED_CELLS = 300_000;
    private static final int SAMPLED_ROWS = 10_000;
    private static final int LONGEST_CELL = 120;
    private static final int MAX_COLUMNS = 256;

    private final TableSource source;
    private final Columns columns;
    private final ReadOptions options;
    private final MemoryBudget.Holding sampleMemory = MemoryBudget.holding();

    private TableFile(TableSource source, Columns columns, ReadOptions options) {
        this.source = source;
        this.columns = columns;
        this.options = options.withoutColumns();
    }

    /// Opens the file.
    ///
    /// @throws UnreadableTable if it has no table
    public static TableFile open(Path path, Columns columns, ReadOptions options) throws IOException {
        return new TableFile(TableSource.open(path, columns, options, true), columns, options);
    }

    /// Returns a sample of each sheet that has a table; at least one.
    public List<TableSample> samples() throws IOException {
        return samples(_ -> true);
    }

    /// Like [#samples()], but with only the rows that pass the test.
    public List<TableSample> samples(Predicate<TableRow> isSampled) throws IOException {
        List<TableSample> samples = new ArrayList<>();
        sampleMemory.release();
        for (Part part : source.parts()) {
            List<TableRow> rows = new ArrayList<>();
            List<String> texts = part.found().heading().texts();
            int width = texts.size();
            try (Records records = part.rows().open(_ -> columns.isForm())) {
                int cellsLeft = SAMPLED_CELLS / source.parts().size();
                for (Records.Line line = records.next();
                        line != null && cellsLeft > 0 && rows.size() < SAMPLED_ROWS;
                        line = records.next()) {
                    List<String> cells = line.cells().stream()
                            .limit(MAX_COLUMNS)
                            .map(cell -> Cells.cut(Cells.clean(cell), LONGEST_CELL))
                            .toList();
                    TableRow row = new TableRow(line.number(), cells, Map.of(), null, line.exact());
                    if (!isSampled.test(row)) {
                        continue;
                    }
                    cellsLeft -= cells.size() + 1;
                    if (line.number() > part.found().line()
                            && line.flaw() == null
                            && !cells.equals(texts)
                            && !cells.stream().allMatch(String::isEmpty)) {
                        sampleMemory.add(row.heapBytes());
                        rows.add(row);
                        width = source.format() == Format.DELIMITED ? width : Math.max(width, cells.size());
                    }
                }
            }
            List<String> headings = new ArrayList<>(texts);
            headings.addAll(Collections.nCopies(width - texts.size(), ""));
            samples.add(new TableSample(samples.size(), part.name(), headings, rows));
        }
        return samples;
    }

    /// Reads sheets from their first row. Closing the table leaves this file open.
    ///
    /// @param places the position of each field's column
    public Table read(List<Integer> sheets, Map<String, Integer> places) throws IOException {
        return readWithMergedCells(sheets, places, _ -> false);
    }

    /// Like [#read], but a cell that is merged over several rows applies to each, unless it is a count.
    ///
    /// @param fillsMerged whether this holds for a field
    public Table readWithMergedCells(List<Integer> sheets, Map<String, Integer> places, Predicate<String> fillsMerged)
            throws IOException {
        Set<Integer> filled = places.entrySet().stream()
                .filter(place -> fillsMerged.test(place.getKey()) && !columns.holdsCounts(place.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
        List<Part> parts = new ArrayList<>();
        for (int sheet : sheets) {
            Part part = source.parts().get(sheet);
            Heading heading = new Heading(part.found().heading().texts(), places);
            parts.add(new Part(
                    part.name(),
                    new Found(heading, part.found().line(), null, 0),
                    isFilled -> part.rows()
                            .open(isFilled.or(
                                    span -> span.first() > part.found().line() && filled.contains(span.column()))),
                    part.uncalculatedLines()));
        }
        return new Table(new TableSource(parts, source.encoding(), source.format(), () -> {}), columns, options);
    }

    @Override
    public void close() throws IOException {
        sampleMemory.release();
        source.close();
    }
}
