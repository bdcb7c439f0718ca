package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.GROSS;
import static io.yike.store.importing.reading.ItemHints.NET;
import static io.yike.store.importing.reading.ItemHints.NET_PROGRAM;

import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.YesOrNo;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks what the figures of a list of goods mean: whether prices include tax, what they are for, and whether the stock
/// is kept at all.
record FigureQuestions(ListSheet sheet, ImportOptions terms, FileQuestions questions) {

    private static final int FEW_ROWS = 3;

    void aboutTax(ColumnContent price, @Nullable ColumnContent tax) {
        boolean isNet = NET.isIn(price.heading());
        boolean mayBeNet = !price.hints(GROSS)
                && !ItemColumns.areOfTheApi(sheet.named())
                && ((tax != null && tax.filled() > 0)
                        || sheet.columns().stream().anyMatch(column -> column.hints(NET_PROGRAM)));
        if (!isNet && !mayBeNet && !terms.answers().containsKey("addTax")) {
            return;
        }
        List<TableRow> rows = sheet.examples().revealing(List.of(price));
        List<Option> options = new ArrayList<>(
                List.of(new Option("0", price.heading(), sheet.examples().show(rows, price::cell))));
        if (tax != null) {
            options.add(new Option(
                    AddedTax.OF_ROWS,
                    tax.heading(),
                    sheet.examples()
                            .show(
                                    rows,
                                    row -> new AddedTax(AddedTax.OF_ROWS)
                                            .addTo(
                                                    BigDecimal.valueOf(price.number(row)),
                                                    tax.cell(row),
                                                    terms.currencyDigits())
                                            .map(BigDecimal::toPlainString)
                                            .orElse("?"))));
        } else if (AddedTax.OF_ROWS.equals(terms.answers().get("addTax"))) {
            throw new UnclearList(
                    "taxRate", "column_missing", "No column has the tax rate. Set addTax to a percentage");
        }
        questions.askForAny(
                "addTax",
                new Unanswered(
                        "price",
                        "price_tax_unclear",
                        "The prices may exclude tax, and addTax is the percentage to add"),
                options);
    }

    void aboutUnit(@Nullable ColumnContent unit, @Nullable ColumnContent weighed) {
        if (unit == null || weighed == null) {
            return;
        }
        List<TableRow> rows = sheet.rows().stream()
                .filter(row -> Units.contradicts(unit.cell(row), weighed.cell(row)))
                .toList();
        if (!rows.isEmpty() || terms.answers().containsKey("soldBy")) {
            questions.ask(
                    "soldBy",
                    new Unanswered(
                            "unit", "sold_by_unclear", "Some units contradict the column that marks weighed goods"),
                    List.of(
                            new Option(
                                    "flag", weighed.heading(), sheet.examples().show(rows, weighed::cell)),
                            new Option("unit", unit.heading(), sheet.examples().show(rows, unit::cell))));
        }
    }

    void aboutStock(@Nullable ColumnContent stock) {
        if (stock == null) {
            return;
        }
        ColumnContent tracked = sheet.column("tracked");
        List<TableRow> counted = sheet.rows().stream()
                .filter(row -> !stock.cell(row).isEmpty() && (tracked == null || !YesOrNo.isNo(tracked.cell(row))))
                .toList();
        List<TableRow> empty = counted.stream()
                .filter(row -> stock.number(row) <= 0 && StockWord.of(stock.cell(row)) != StockWord.AVAILABLE)
                .toList();
        if (terms.ignoresStock()
                || (empty.size() >= FEW_ROWS
                        && empty.size() * 2 > counted.size()
                        && !sheet.isUpdate()
                        && !ItemColumns.areOfTheApi(sheet.named()))) {
            questions.askForAny(
                    "uncounted",
                    new Unanswered(
                            "onHand", "stock_unclear", "Most items have no stock, so the till may not count them"),
                    List.of(
                            new Option(
                                    "missing", stock.heading(), sheet.examples().show(empty, stock::cell)),
                            new Option("all", "", List.of())));
        }
    }
}
