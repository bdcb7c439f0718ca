package io.yike.tables.lists;

import io.yike.tables.Columns;
import io.yike.tables.Heading;
import io.yike.tables.ReadOptions;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// How [ListFile] finds the sheet, the columns and the rows of one kind of list. Only [#fields] is required.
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

    /// Measures each sheet. A kind overrides this if [#chooseColumns] and [#rank] cannot describe it.
    default List<ListedSheet> measure(List<TableSample> samples, ReadOptions options) {
        return samples.stream()
                .map(sample -> ListedSheet.measure(sample, this, options))
                .toList();
    }

    /// Settles the columns of a chosen sheet. A kind overrides this to ask about them.
    default Heading assign(ListedSheet sheet, TableFile file, FileQuestions questions) throws IOException {
        return file.assign(sheet.sample(), sheet.places());
    }

    /// Whether sheets with different headings can be imported together.
    default boolean joinsAnySheets() {
        return false;
    }

    /// Whether the kind gets the rows that cannot be split into cells, to report them itself.
    default boolean takesUnreadableRows() {
        return false;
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

    /// Whether a file may have more than [#maxRows], because the kind reads it with [ListFile#next].
    default boolean isStreamed() {
        return false;
    }

    /// The most rows that [ListFile#rows] holds.
    default int maxRows() {
        return LIMIT;
    }
}
