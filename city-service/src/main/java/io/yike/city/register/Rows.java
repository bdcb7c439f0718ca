package io.yike.city.register;

import io.yike.tables.Cells;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.places.DatumChoice;
import io.yike.tables.places.RawCoordinates;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Row handling that all file imports share: skipping totals and notes, cleaning cells and building sample rows.
final class Rows {

    /// The length to which cells are truncated. It exceeds any real name, address or opening hours.
    private static final int LONGEST_FIELD = 300;

    private static final Pattern NOTE = Pattern.compile(
            "(?:合计|总计|小计|共计|汇总|注|备注|说明|填表人|填报人|制表|审核|(?:sub)?total|notes?|notas?|fonte(?=:))(?:[^\\p{L}].*|人.*|单位.*)?",
            Pattern.CASE_INSENSITIVE);

    private Rows() {}

    /// Returns the next row that is not a total or a note, without placeholders such as `#N/A`; null after the
    /// last row.
    static @Nullable TableRow next(Table table, DatumChoice.Finder datums) throws IOException {
        for (TableRow rawRow = table.next(); rawRow != null; rawRow = table.next()) {
            Map<String, String> fields = new HashMap<>();
            rawRow.fields().forEach((field, cell) -> {
                if (!Cells.isPlaceholder(cell)) {
                    fields.put(field, Cells.cut(cell, LONGEST_FIELD));
                }
            });
            datums.requireKnownSystem(rawRow);
            datums.find(rawRow).ifPresent(datum -> fields.put(DatumChoice.FIELD, datum.name()));
            TableRow row = new TableRow(rawRow.line(), rawRow.cells(), fields, rawRow.flaw());
            if (!isNote(row)) {
                return row;
            }
            table.log().skipped(row, "note");
        }
        return null;
    }

    static List<TableRow> all(Table table) throws IOException {
        List<TableRow> rows = new ArrayList<>();
        var datums = new DatumChoice.Finder(table);
        for (TableRow row = next(table, datums); row != null; row = next(table, datums)) {
            rows.add(row.held());
        }
        return rows;
    }

    /// Whether the row is a total or a note, which has neither an address nor coordinates. A total may also sum
    /// the coordinates, but such a row is kept if it has a name: a petrol station can be called Total.
    private static boolean isNote(TableRow row) {
        String first =
                row.cells().stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
        return row.flaw() == null
                && (NOTE.matcher(first).matches() || TotalRows.isLabel(first))
                && row.fields().getOrDefault("address", first).equals(first)
                && (RawCoordinates.read(row.fields()).isEmpty()
                        || (!row.fields().containsKey("name") && TotalRows.isLabel(first)));
    }

    /// Builds the values of a sample row for the import report.
    ///
    /// @param others alternating field names and values; fields without a value are left out
    static Map<String, String> sample(@Nullable Coordinate place, @Nullable Object... others) {
        Map<String, String> values = new HashMap<>();
        if (place != null) {
            values.put("latitude", decimal(place.latitude()));
            values.put("longitude", decimal(place.longitude()));
        }
        for (int i = 0; i < others.length; i += 2) {
            Object value = others[i + 1];
            String text = value instanceof Double number ? decimal(number) : value == null ? "" : value.toString();
            if (!text.isEmpty()) {
                values.put(String.valueOf(others[i]), text);
            }
        }
        return values;
    }

    private static String decimal(double number) {
        return BigDecimal.valueOf(number)
                .setScale(6, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
