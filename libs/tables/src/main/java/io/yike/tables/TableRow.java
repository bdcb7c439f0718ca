package io.yike.tables;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A row that is not blank.
///
/// @param line the row's number in the file, counted from 1 as in a spreadsheet
/// @param cells all cells, in the order of the header
/// @param fields the values of the known columns, without blank ones
/// @param flaw null if the row was parsed without error
public record TableRow(
        long line,
        List<String> cells,
        Map<String, String> fields,
        @Nullable RowFlaw flaw) {

    /// Returns the cell at a position from 0; empty if the row is shorter.
    public String cell(int place) {
        return place < cells.size() ? cells.get(place) : "";
    }
}
