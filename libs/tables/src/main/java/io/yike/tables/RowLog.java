package io.yike.tables;

import io.yike.tables.TableReading.SampleRow;
import io.yike.tables.TableReading.SkippedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Collects sample rows and skipped rows for a [TableReading], in bounded memory.
public final class RowLog {

    private static final int FIRST_SAMPLES = 5;
    private static final int NON_ASCII_SAMPLES = 3;
    private static final int MAX_SKIPPED_ROWS = 1_000;
    private static final int LONGEST_TEXT = 80;

    private final List<SampleRow> samples = new ArrayList<>();
    private final NavigableMap<Long, SkippedRow> skipped = new TreeMap<>();
    private final Map<String, Long> countByReason = new HashMap<>();
    private int nonAscii;
    private long usedCount;

    RowLog() {}

    /// Records a row that the import uses. A wrong encoding shows only in letters outside ASCII, so the samples
    /// include such rows even if they come late.
    ///
    /// @param values by field; called only if the row becomes a sample
    public void used(TableRow row, Supplier<Map<String, String>> values) {
        usedCount++;
        boolean isRevealing = nonAscii < NON_ASCII_SAMPLES && !isAscii(row);
        if (isRevealing || samples.size() < FIRST_SAMPLES) {
            nonAscii += isRevealing ? 1 : 0;
            samples.add(new SampleRow(row.line(), new TreeMap<>(values.get())));
        }
    }

    private static boolean isAscii(TableRow row) {
        for (String value : row.fields().values()) {
            for (int i = 0; i < value.length(); i++) {
                if (value.charAt(i) >= 0x80) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Records a row that the import leaves out.
    public void skipped(TableRow row, String reason) {
        skipped(row.line(), row.cells(), reason);
    }

    void skipped(long line, List<String> cells, String reason) {
        countByReason.merge(reason, 1L, Long::sum);
        if (skipped.size() < MAX_SKIPPED_ROWS || line < skipped.lastKey()) {
            String text = cells.stream().filter(cell -> !cell.isEmpty()).collect(Collectors.joining(" · "));
            skipped.put(line, new SkippedRow(line, reason, shortened(text)));
            if (skipped.size() > MAX_SKIPPED_ROWS) {
                skipped.pollLastEntry();
            }
        }
    }

    static String shortened(String text) {
        return Cells.cut(text, LONGEST_TEXT);
    }

    public long usedCount() {
        return usedCount;
    }

    List<SampleRow> sampleRows() {
        return List.copyOf(samples);
    }

    long skippedCount() {
        return countByReason.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Counts the rows that were left out for a reason.
    public long skippedCount(String reason) {
        return countByReason.getOrDefault(reason, 0L);
    }

    List<SkippedRow> skippedRows() {
        return List.copyOf(skipped.values());
    }
}
