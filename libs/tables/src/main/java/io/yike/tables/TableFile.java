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
import java.util.TreeMap;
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
        this.options = options;
    }

    /// Opens the file.
    ///
    /// @throws UnreadableTable if it has no table
    public static TableFile open(Path path, Columns columns, ReadOptions options) throws IOException {
        return new TableFile(TableSource.open(path, columns, options), columns, options);
    }

    public ReadOptions options() {
        return options;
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

    /// Returns a sheet's header with these fields, and then the columns that the user has assigned.
    public Heading assign(TableSample sheet, Map<String, Integer> places) throws UnreadableTable {
        return new Heading(sheet.headings(), places).assigning(options.columns(), columns);
    }

    /// Reads sheets from their first row. Closing the table leaves this file open.
    ///
    /// @param placesBySheet the position of each field's column, for the number of each sheet to read
    /// @param fillsMerged whether a field's cell that spans several rows applies to each. Counts never do
    public Table read(Map<Integer, Map<String, Integer>> placesBySheet, Predicate<String> fillsMerged)
            throws IOException {
        List<Part> parts = new ArrayList<>();
        new TreeMap<>(placesBySheet).forEach((sheet, places) -> {
            Set<Integer> filled = places.entrySet().stream()
                    .filter(place -> fillsMerged.test(place.getKey()) && !columns.holdsCounts(place.getKey()))
                    .map(Map.Entry::getValue)
                    .collect(Collectors.toSet());
            Part part = source.parts().get(sheet);
            Heading heading = new Heading(part.found().heading().texts(), places);
            parts.add(new Part(
                    part.name(),
                    new Found(heading, part.found().line(), 0),
                    isFilled -> part.rows()
                            .open(isFilled.or(
                                    span -> span.first() > part.found().line() && filled.contains(span.column()))),
                    part.uncalculatedLines()));
        });
        return new Table(source, parts, columns, options);
    }

    @Override
    public void close() throws IOException {
        sampleMemory.release();
        source.close();
    }
}
