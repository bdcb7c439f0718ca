package io.yike.tables;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The lines of a table, one at a time.
interface Records extends Closeable {

    /// Null after the last one.
    @Nullable Line next() throws IOException;

    /// Describes the lines after the heading.
    ///
    /// @param width how many cells a whole line has
    /// @param numbers positions of the columns that hold numbers
    /// @param mark with which a workbook's numeric cells in those columns are returned
    void expect(int width, Set<Integer> numbers, DecimalMark mark);

    /// As it stands in the file.
    ///
    /// @param number where it begins, from 1
    /// @param flaw null where the cells are good
    record Line(long number, List<String> cells, @Nullable RowFlaw flaw) {}
}
