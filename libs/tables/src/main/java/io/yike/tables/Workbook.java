package io.yike.tables;

import io.yike.memory.BudgetExceeded;
import io.yike.tables.MergedRecords.Span;
import io.yike.tables.UnreadableTable.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A file of sheets with cells, in any format.
interface Workbook extends Closeable {

    /// The limit on the number of sheets.
    int MAX_SHEETS = 5_000;

    /// The number of a sheet's merged ranges that are read.
    int MAX_MERGED_RANGES = 100_000;

    /// Returns the visible sheets.
    List<Sheet> sheets();

    /// Returns the encoding of a workbook from before Excel 97. Later ones store Unicode.
    @Nullable Charset encoding();

    /// A visible sheet.
    ///
    /// @param uncalculatedLines by column, the last line whose formula has no result
    record Sheet(String name, Rows rows, Map<Integer, Long> uncalculatedLines) {}

    /// Opens a sheet's rows, any number of times.
    @FunctionalInterface
    interface Rows {

        /// Starts at the first row.
        ///
        /// @param isFilled whether a vertically merged cell applies to each of its rows
        Records open(Predicate<Span> isFilled) throws IOException;
    }

    /// Converts a parser's exception. A nested [UnreadableTable] is unwrapped, a [BudgetExceeded] is thrown, and
    /// anything else counts as a damaged workbook.
    static IOException damaged(Exception cause) {
        for (Throwable deeper = cause; deeper != null; deeper = deeper.getCause()) {
            if (deeper instanceof UnreadableTable unreadableTable) {
                return unreadableTable;
            }
            if (deeper instanceof BudgetExceeded exceeded) {
                throw exceeded;
            }
        }
        UnreadableTable unreadable = new UnreadableTable(Kind.DAMAGED_WORKBOOK, "");
        unreadable.initCause(cause);
        return unreadable;
    }
}
