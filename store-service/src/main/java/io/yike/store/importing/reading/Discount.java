package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.AMOUNT;
import static io.yike.store.importing.reading.ItemHints.CODE;
import static io.yike.store.importing.reading.ItemHints.COST;
import static io.yike.store.importing.reading.ItemHints.DISCOUNT;
import static io.yike.store.importing.reading.ItemHints.ID;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PERCENT;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.QUANTITY;

import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ImportQuestion.Option;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One reading of a column that lowers some prices, and the question `discount` that chooses among them.
///
/// @param kinds the column that says for each row whether its discount is a percentage or an amount
record Discount(ColumnContent column, Kind kind, @Nullable ColumnContent kinds, DecimalMark mark) {

    private static final String NONE = "none";
    private static final int MAX_READINGS = 6;

    /// What the column's numbers are.
    enum Kind {
        /// The reduced price.
        PRICE,
        /// The percentage that is taken off.
        PERCENT,
        /// The amount that is taken off.
        AMOUNT,
        /// The share that is paid, as Chinese lists write it: 0.85, 8.5 or 85.
        SHARE,
        /// A percentage or an amount, as another column says.
        ROWS
    }

    /// Asks whether buyers get a discount that the file has, and returns it if they do.
    ///
    /// @param unread the columns without a field
    static @Nullable Discount ask(
            ListSheet sheet, ColumnContent price, List<ColumnContent> unread, FileQuestions questions)
            throws IOException {
        List<ColumnContent> hinted = unread.stream()
                .filter(column -> column.hints(DISCOUNT) && !column.hints(COST, OTHER, ID, CODE, QUANTITY))
                .toList();
        for (ColumnContent column : hinted) {
            column.requireCalculated();
        }
        ColumnContent kinds = hinted.stream()
                .filter(column -> column.share(cell -> Hint.anyIn(cell, PERCENT, AMOUNT)) > 0)
                .findFirst()
                .orElse(null);
        List<Discount> readings = new ArrayList<>();
        hinted.forEach(column -> kindsOf(column, kinds)
                .forEach(kind -> readings.add(
                        new Discount(column, kind, kinds, sheet.content().mark()))));
        String answer = questions.answer("discount");
        List<Option> options = new ArrayList<>();
        List<TableRow> firstRows = List.of();
        for (Discount reading : readings) {
            List<TableRow> rows = sheet.rows().stream()
                    .filter(row -> reading.lowers(price, row))
                    .toList();
            // An answer that a program always sends stays valid on a day without discounts.
            if ((!rows.isEmpty() && options.size() < MAX_READINGS)
                    || reading.value().equals(answer)) {
                firstRows = firstRows.isEmpty() ? rows : firstRows;
                options.add(new Option(
                        reading.value(),
                        reading.column.heading(),
                        sheet.examples().show(rows, row -> reading.shown(price, row))));
            }
        }
        if (options.isEmpty() && (answer == null || answer.equals(NONE))) {
            return null;
        }
        options.addFirst(new Option(NONE, price.heading(), sheet.examples().show(firstRows, price::cell)));
        String chosen = questions.ask(
                "discount", new Unanswered("price", "discount_unclear", "The file has discounts"), options);
        return readings.stream()
                .filter(reading -> reading.value().equals(chosen))
                .findFirst()
                .orElse(null);
    }

    private static List<Kind> kindsOf(ColumnContent column, @Nullable ColumnContent kinds) {
        if (column.equals(kinds) || (column.filled() > 0 && column.isYesOrNo() && column.positiveShare() > 0)) {
            return List.of();
        }
        if (column.hints(PRICE)) {
            return List.of(Kind.PRICE);
        }
        if (kinds != null) {
            return List.of(Kind.ROWS);
        }
        boolean isPercent =
                column.hints(PERCENT) || column.heading().contains("%") || column.share(cell -> cell.contains("%")) > 0;
        List<Kind> all =
                new ArrayList<>(isPercent ? List.of(Kind.PERCENT) : List.of(Kind.PERCENT, Kind.AMOUNT, Kind.PRICE));
        if (Hint.isWrittenWithoutSpaces(column.heading())) {
            all.addFirst(Kind.SHARE);
        }
        return List.copyOf(all);
    }

    private String value() {
        return (column.place() + 1) + ":" + kind.name().toLowerCase(Locale.ROOT);
    }

    private boolean lowers(ColumnContent price, TableRow row) {
        if (column.cell(row).isEmpty()) {
            return false;
        }
        BigDecimal regular = BigDecimal.valueOf(price.number(row));
        return applyTo(regular, row).compareTo(regular) < 0;
    }

    private String shown(ColumnContent price, TableRow row) {
        return applyTo(BigDecimal.valueOf(price.number(row)), row).toPlainString();
    }

    /// Returns the row's reduced price. A discount that leaves nothing to pay, or that raises the price, is none.
    BigDecimal applyTo(BigDecimal regular, TableRow row) {
        String cell = row.figureCell(column.place());
        String digits = cell.replace("%", "").replace("％", "").replace("折", "");
        BigDecimal number =
                Figure.read(digits, mark).map(figure -> figure.value().abs()).orElse(BigDecimal.ZERO);
        BigDecimal reduced = switch (kind) {
            case PRICE -> number;
            case PERCENT -> lessPercent(regular, number, digits.length() < cell.length());
            case AMOUNT -> regular.subtract(number);
            case SHARE -> regular.multiply(cell.matches(".*[%％]") ? number.movePointLeft(2) : share(number));
            case ROWS ->
                kinds != null && AMOUNT.isIn(kinds.cell(row))
                        ? regular.subtract(number)
                        : lessPercent(regular, number, true);
        };
        return reduced.signum() > 0 && reduced.compareTo(regular) < 0 ? reduced : regular;
    }

    /// A CSV file may have 0.1 for 10%.
    private static BigDecimal lessPercent(BigDecimal regular, BigDecimal number, boolean isCertainlyPercent) {
        boolean isFraction = !isCertainlyPercent && number.compareTo(BigDecimal.ONE) < 0;
        return regular.subtract(regular.multiply(isFraction ? number : number.movePointLeft(2)));
    }

    private static BigDecimal share(BigDecimal number) {
        if (number.compareTo(BigDecimal.ONE) <= 0) {
            return number;
        }
        return number.compareTo(BigDecimal.TEN) <= 0 ? number.movePointLeft(1) : number.movePointLeft(2);
    }
}
