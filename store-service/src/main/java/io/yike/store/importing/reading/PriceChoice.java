package io.yike.store.importing.reading;

import io.yike.tables.Columns;
import io.yike.tables.TableRow;
import io.yike.tables.lists.Branches;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the column of the selling price, and asks if several could be it.
///
/// The larger of two unnamed columns is not taken for the price, because it may be a list price beside the real one.
record PriceChoice(ListSheet sheet, ImportOptions terms, FileQuestions questions) {

    /// Adds the price's columns to the places of the fields.
    void place(Columns known, Branches branches, Map<String, Integer> places) {
        List<ColumnContent> candidates =
                sheet.assignment().prices().stream().filter(terms::isAuto).toList();
        if (candidates.isEmpty() || terms.options().columns().contains("price")) {
            return;
        }
        int place = sheet.assignment().isPriceCertain() && !terms.answers().containsKey("priceColumn")
                ? candidates.getFirst().place()
                : ask(candidates);
        if (place < 0) {
            return;
        }
        // A branch's own price replaces the common one in the rows that have it.
        Optional<ColumnContent> own = sheet.columns().stream()
                .filter(column -> Till.of(sheet.named()).isKnown()
                        && column.heading().startsWith("Price ")
                        && column.place() != place
                        && branches.of(column.heading()).isPresent())
                .findFirst();
        if (own.isPresent()) {
            places.put("price", own.get().place());
            places.put("otherPrice", place);
        } else {
            String field = ItemColumns.priceField(
                    known.read(List.of(sheet.named().texts().get(place))));
            places.put(field, place);
        }
    }

    private int ask(List<ColumnContent> candidates) {
        List<TableRow> rows = sheet.examples().revealing(candidates);
        List<Option> options = new ArrayList<>();
        candidates.forEach(column -> options.add(new Option(
                Integer.toString(column.place() + 1),
                column.heading(),
                sheet.examples().show(rows, column::cell))));
        options.add(new Option("0", "", List.of()));
        return Integer.parseInt(questions.ask(
                        "priceColumn",
                        new Unanswered("price", "price_column_unclear", "The column of the price is unclear"),
                        options))
                - 1;
    }
}
