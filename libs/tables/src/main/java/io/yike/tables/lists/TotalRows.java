package io.yike.tables.lists;

import io.yike.tables.TableRow;
import java.util.regex.Pattern;

/// Recognises the rows that sum up a list.
public final class TotalRows {

    private static final Pattern TOTAL = Pattern.compile(
            "(?iu)(?:[合总小共] *[计計]|(?:sub|grand )?totals?(?: geral| general)?|totale|totaal|sum|soma|summe|gesamt|итого|합계)"
                    + "(?: ?[:：].*| *[0-9]+ ?\\p{L}{0,12})?");

    private TotalRows() {}

    /// Whether a cell is a word such as "Total", alone or with a count.
    public static boolean isLabel(String cell) {
        return TOTAL.matcher(cell).matches();
    }

    /// Whether the row's first cell or its name is such a word. A place can be called Total, and has coordinates.
    public static boolean isTotal(TableRow row) {
        String first =
                row.cells().stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
        return (isLabel(first) || isLabel(ListFile.cell(row, "name")))
                && !(row.fields().containsKey("latitude") && row.fields().containsKey("longitude"))
                && !row.fields().containsKey("place");
    }
}
