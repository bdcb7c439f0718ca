package io.yike.store.importing.reading;

import io.yike.tables.Heading;
import io.yike.tables.TableRow;
import io.yike.tables.lists.Branches;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ImportQuestion.Example;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which columns and rows of a file hold a store's goods.
///
/// @param places the position of each field's column
/// @param named the fields that known headings give
/// @param prices three rows with their prices as the file writes them
/// @param sharedNumbers the item numbers that goods with different names have
/// @param numbersRows whether the item numbers may be those of the rows
/// @param remarks the columns of descriptions and tags that have no field
record GoodsLayout(
        Map<String, Integer> places,
        Heading named,

        Branches branches,
        String branch,
        List<Example> prices,
        Set<String> sharedNumbers,
        boolean numbersRows,
        @Nullable Discount discount,
        @Nullable Visibility visibility,
        List<ColumnContent> remarks) {

    boolean isOfOtherBranch(TableRow row) {
        return row.flaw() == null && !branches.includes(branch, row);
    }

    String remarksOf(TableRow row) {
        return remarks.stream().map(column -> column.cell(row)).collect(Collectors.joining("\n"));
    }

    /// Returns the headings of the columns that the store's answers have brought in, and that have no field.
    List<String> answeredHeadings() {
        return Stream.concat(
                        Stream.ofNullable(discount).map(Discount::column),
                        Stream.ofNullable(visibility).map(Visibility::column))
                .map(ColumnContent::heading)
                .toList();
    }
}
