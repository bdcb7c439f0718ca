package io.yike.tables.lists;

import io.yike.tables.Columns;
import java.util.Set;

/// How [ListReader] finds the sheet and the columns of one kind of list.
public interface ListLayout {

    /// The most rows, units or bins of one import, unless a kind takes fewer.
    int LIMIT = 20_000;

    /// The fields with their usual headings. The field `site` makes the import ask which site's rows to take.
    Columns fields();

    /// Completes the columns that known headings have given, by hints and content.
    default void chooseColumns(ColumnChoice choice) {}

    /// How well a sheet with these fields fits; 0 if it does not. Sheets of the same rank make the import ask.
    default int rank(Set<String> fields) {
        return fields.size();
    }

    default int maxRows() {
        return LIMIT;
    }
}
