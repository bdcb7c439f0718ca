package io.yike.tables;

import io.yike.memory.MemoryBudget;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A row that is not blank.
///
/// @param line the row's number in the file, counted from 1 as in a spreadsheet
/// @param cells all cells, in the order of the header
/// @param fields the values of the known columns, without blank ones
/// @param flaw null if the row was parsed without error
/// @param exact the positions of a workbook's numeric cells with three decimals, whose point groups no thousands
public record TableRow(
        long line,
        List<String> cells,
        Map<String, String> fields,
        @Nullable RowFlaw flaw,
        Set<Integer> exact) {

    // The memory of a row, of each filled cell beside its characters, and of each field. A row and a field include the
    // record that an import makes of them.
    private static final int ROW_BYTES = 400;
    private static final int CELL_BYTES = 48;
    private static final int FIELD_BYTES = 80;

    public TableRow(long line, List<String> cells, Map<String, String> fields, @Nullable RowFlaw flaw) {
        this(line, cells, fields, flaw, Set.of());
    }

    /// Returns the row with other values of its fields.
    public TableRow with(Map<String, String> changed) {
        return new TableRow(line, cells, changed, flaw, exact);
    }

    /// Counts this row against the [MemoryBudget] until the import ends, and returns it. Code that keeps rows calls it.
    public TableRow held() {
        MemoryBudget.hold(heapBytes());
        return this;
    }

    /// Estimates the memory that keeping this row takes.
    public long heapBytes() {
        return heapBytes(cells) + (long) FIELD_BYTES * fields.size();
    }

    /// Estimates the memory that keeping a row of these cells takes.
    public static long heapBytes(List<String> cells) {
        long bytes = ROW_BYTES;
        for (String cell : cells) {
            bytes += cell.isEmpty() ? Long.BYTES : CELL_BYTES + (long) Character.BYTES * cell.length();
        }
        return bytes;
    }

    /// Returns the cell at a position from 0; empty if the row is shorter.
    public String cell(int place) {
        return place < cells.size() ? cells.get(place) : "";
    }

    /// Returns the first cell that is not empty.
    public String firstCell() {
        for (String cell : cells) {
            if (!cell.isEmpty()) {
                return cell;
            }
        }
        return "";
    }

    /// Returns a cell for [Figure] to read. A workbook's number then has its value with either decimal mark.
    public String figureCell(int place) {
        return exact.contains(place) ? Figure.unambiguous(cell(place)) : cell(place);
    }
}
