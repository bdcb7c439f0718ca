package io.yike.tables;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rows of a sheet in which a cell that is merged over several rows stands in each of them, as people read it.
final class MergedRecords implements Records {

    private final Records rows;
    private final List<Span> spans;
    private int begun;

    /// By column.
    private final Map<Integer, Open> open = new HashMap<>();

    /// A cell over several rows.
    ///
    /// @param first row, from 1
    /// @param column from 0
    record Span(long first, long last, int column) {}

    private record Open(long last, String text) {}

    MergedRecords(Records rows, List<Span> spans) {
        this.rows = rows;
        this.spans =
                spans.stream().sorted(Comparator.comparingLong(Span::first)).toList();
    }

    @Override
    public void expect(int width, Set<Integer> numbers, DecimalMark mark) {
        rows.expect(width, numbers, mark);
    }

    @Override
    public @Nullable Line next() throws IOException {
        Line line = rows.next();
        if (line == null || line.flaw() != null) {
            return line;
        }
        open.values().removeIf(cell -> cell.last < line.number());
        List<String> cells = new ArrayList<>(line.cells());
        boolean isBlank = cells.stream().allMatch(String::isBlank);
        open.forEach((column, cell) -> {
            if (isBlank) {
                return;
            }
            while (cells.size() <= column) {
                cells.add("");
            }
            if (cells.get(column).isEmpty()) {
                cells.set(column, cell.text);
            }
        });
        for (; begun < spans.size() && spans.get(begun).first <= line.number(); begun++) {
            Span span = spans.get(begun);
            if (span.first == line.number() && span.column < cells.size()) {
                open.put(span.column, new Open(span.last, cells.get(span.column)));
            }
        }
        return new Line(line.number(), cells, null);
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
