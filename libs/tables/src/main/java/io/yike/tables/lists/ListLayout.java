package io.yike.tables.lists;

import io.yike.tables.Columns;
import io.yike.tables.TableRow;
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

    default boolean isTotal(TableRow row) {
        return TotalRows.isTotal(row);
    }

    /// Whether the first rows may be the instructions and examples of a template.
    default boolean mayBeTemplate() {
        return true;
    }

    /// Whether a field's cell that is merged over several rows applies to each.
    default boolean sharesMergedCell(String field) {
        return true;
    }

    default int maxRows() {
        return LIMIT;
    }
}
