package io.yike.tables;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a sheet's rows, and repeats the value of a vertically merged cell in each row that it covers.
final class MergedRecords implements Records {

    private final Records rows;
    private final List<Span> spans;
    private int nextSpan;

    /// The merged cells that cover the current row, by column.
    private final Map<Integer, ActiveMerge> activeMerges = new HashMap<>();

    /// A cell merged over several rows.
    ///
    /// @param first the first row, counted from 1
    /// @param column the column, counted from 0
    record Span(long first, long last, int column) {}

    private record ActiveMerge(long last, String text) {}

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
        activeMerges.values().removeIf(cell -> cell.last < line.number());
        List<String> cells = new ArrayList<>(line.cells());
        boolean isBlank = cells.stream().allMatch(String::isBlank);
        activeMerges.forEach((column, cell) -> {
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
        for (; nextSpan < spans.size() && spans.get(nextSpan).first <= line.number(); nextSpan++) {
            Span span = spans.get(nextSpan);
            if (span.first == line.number() && span.column < cells.size()) {
                activeMerges.put(span.column, new ActiveMerge(span.last, cells.get(span.column)));
            }
        }
        return new Line(line.number(), cells, null, line.exact());
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
