package io.yike.city.register;

import io.yike.tables.Cells;
import io.yike.tables.Columns;
import io.yike.tables.Heading;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.ListedSheet;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.places.RawCoordinates;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the city's lists of places share: they come from offices, have known headings, and may have any length.
record PlaceList(Columns fields, boolean takesUnreadableRows) implements ListLayout {

    /// The length to which cells are truncated. It exceeds any real name, address or opening hours.
    private static final int LONGEST_FIELD = 300;

    private static final Pattern NOTE = Pattern.compile(
            "(?:合计|总计|小计|共计|汇总|注|备注|说明|填表人|填报人|制表|审核|(?:sub)?total|notes?|notas?|fonte(?=:))(?:[^\\p{L}].*|人.*|单位.*)?",
            Pattern.CASE_INSENSITIVE);

    @Override
    public Heading assign(ListedSheet sheet, TableFile file, FileQuestions questions) throws IOException {
        if (!file.options().assignsColumns()) {
            if (sheet.places().isEmpty()) {
                throw new UnclearList("body", "no_heading", "No line has a known column heading");
            }
            fields.findRepeated(sheet.sample().headings()).ifPresent(heading -> {
                throw new UnclearList("body", "column_twice", "Two columns have the heading " + heading);
            });
        }
        return ListLayout.super.assign(sheet, file, questions);
    }

    @Override
    public boolean joinsAnySheets() {
        return true;
    }

    @Override
    public boolean isStreamed() {
        return true;
    }

    /// A note has neither an address nor coordinates. A total may also sum the coordinates, but such a row is kept if
    /// it has a name: a petrol station can be called Total.
    @Override
    public boolean isTotal(TableRow row) {
        String first = row.firstCell();
        if (!NOTE.matcher(first).matches() && !TotalRows.isLabel(first)) {
            return false;
        }
        Map<String, String> cells = cells(row);
        String address = cells.getOrDefault("address", first);
        return (address.equals(first) || address.chars().noneMatch(Character::isLetter))
                && (RawCoordinates.read(cells).isEmpty() || (!cells.containsKey("name") && TotalRows.isLabel(first)));
    }

    /// Returns a row's values by field, without placeholders such as `#N/A`.
    static Map<String, String> cells(TableRow row) {
        Map<String, String> cells = new HashMap<>();
        row.fields().forEach((field, cell) -> {
            if (!Cells.isPlaceholder(cell)) {
                cells.put(field, Cells.cut(cell, LONGEST_FIELD));
            }
        });
        return cells;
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
