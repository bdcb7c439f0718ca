package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.CATEGORY;
import static io.yike.store.importing.reading.ItemHints.COST;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.QUANTITY;
import static io.yike.store.importing.reading.ItemHints.SPECIAL;
import static io.yike.store.importing.reading.ItemHints.STOCK;
import static io.yike.store.importing.reading.ItemHints.TRACK;

import io.yike.tables.Columns;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.lists.Branches;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ExampleRows;
import io.yike.tables.lists.FileQuestions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the branches of a file that has several stores' figures, and asks which one is meant.
record BranchChoice(ListSheet sheet, FileQuestions questions) {

    Branches find(TableFile file, Columns known) throws IOException {
        Map<String, List<Integer>> named =
                known.bestPlaces(sheet.content().sample().headings());
        List<Integer> stock = named.getOrDefault("onHand", List.of());
        List<Predicate<ColumnContent>> families = List.of(
                column -> column.hints(PRICE) && column.heading().endsWith("]"),
                column -> stock.isEmpty() ? StockColumns.mayBeStock(column) : stock.contains(column.place()),
                column -> named.getOrDefault("saleStatus", List.of()).contains(column.place()));
        for (Predicate<ColumnContent> family : families) {
            Branches branches =
                    Branches.inColumns(sheet.columns().stream().filter(family).toList(), STOCK, QUANTITY, PRICE);
            if (!branches.names().isEmpty() && branches.names().stream().noneMatch(PRICE::isIn)) {
                return branches;
            }
        }
        ColumnContent key = sheet.examples().label();
        return key == null
                ? Branches.NONE
                : Branches.inRows(file, sheet.content(), key, questions, PRICE, STOCK, CATEGORY);
    }

    /// Returns the name of the chosen branch, or an empty text.
    ///
    /// @param assigned the columns that the request assigns
    String ask(Branches branches, List<String> assigned) {
        List<ColumnContent> figures = sheet.columns().stream()
                .filter(column -> column.filled() > 0
                        && column.hints(PRICE, STOCK, QUANTITY)
                        && column.isNumeric()
                        && !column.hints(OTHER, COST, TRACK, SPECIAL))
                .toList();
        ExampleRows examples = sheet.examples();
        List<TableRow> revealing = examples.revealing(figures);
        Map<ColumnContent, Optional<String>> owners = new HashMap<>();
        figures.forEach(column -> owners.put(column, branches.of(column.heading())));
        boolean isAssigned = assigned.contains("onHand") || !(assigned.isEmpty() || assigned.contains("auto"));
        return branches.choose(questions, isAssigned, (name, rows) -> {
            List<ColumnContent> own = figures.stream()
                    .filter(column -> owners.getOrDefault(column, Optional.empty())
                            .orElse(name)
                            .equals(name))
                    .toList();
            return examples.show(rows.isEmpty() ? revealing : rows, row -> ListSheet.figures(own, row));
        });
    }
}
