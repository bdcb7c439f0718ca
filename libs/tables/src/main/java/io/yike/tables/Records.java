package io.yike.tables;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the lines of a table one at a time.
interface Records extends Closeable {

    /// Returns the next line, or null at the end of the input.
    @Nullable Line next() throws IOException;

    /// Tells the reader the layout of the data rows.
    /// @param width the number of cells in a complete row
    /// @param numbers the positions of the numeric columns
    /// @param mark the decimal mark with which a workbook's cells in those columns are formatted
    void expect(int width, Set<Integer> numbers, DecimalMark mark);

    /// A line with its raw cells.
    ///
    /// @param number the line number at which it begins, counted from 1
    /// @param flaw null if the line was parsed without error
    /// @param exact see [TableRow]
    record Line(long number, List<String> cells, @Nullable RowFlaw flaw, Set<Integer> exact) {

        Line(long number, List<String> cells, @Nullable RowFlaw flaw) {
            this(number, cells, flaw, Set.of());
        }
    }
}
