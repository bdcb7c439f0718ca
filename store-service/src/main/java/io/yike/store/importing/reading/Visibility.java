package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.ATTRIBUTE;
import static io.yike.store.importing.reading.ItemHints.HIDDEN;
import static io.yike.store.importing.reading.ItemHints.NEGATION;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.STOCK;
import static io.yike.store.importing.reading.ItemHints.VARIANT;
import static io.yike.store.importing.reading.ItemHints.VISIBLE;

import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.YesOrNo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A column that hides some goods in the program that has exported the list. That may or may not mean that the store
/// does not sell them, so the question `visibilityColumn` asks.
record Visibility(ColumnContent column) {

    private static final String NONE = "0";
    private static final int MAX_CANDIDATES = 4;

    /// This share of a column's cells must say whether the item is shown.
    private static final double MOSTLY = 0.6;

    /// Asks whether hidden goods are off sale, and returns their column if they are.
    ///
    /// @param unread the columns without a field
    static @Nullable Visibility ask(ListSheet sheet, List<ColumnContent> unread, FileQuestions questions)
            throws IOException {
        String answer = questions.answer("visibilityColumn");
        List<Option> options = new ArrayList<>(List.of(new Option(NONE, "", List.of())));
        for (ColumnContent column : unread) {
            Visibility candidate = new Visibility(column);
            if (!column.hints(VISIBLE, HIDDEN) || column.hints(ATTRIBUTE, VARIANT, PRICE, STOCK, OTHER)) {
                continue;
            }
            column.requireCalculated();
            List<TableRow> hidden = sheet.rows().stream()
                    .filter(row -> Boolean.FALSE.equals(candidate.isShown(row)))
                    .toList();
            boolean hidesSome = !hidden.isEmpty() && column.share(cell -> candidate.isShown(cell) != null) >= MOSTLY;
            String value = Integer.toString(column.place() + 1);
            // An answer that the page remembers stays valid on a day without hidden goods.
            if ((hidesSome && options.size() <= MAX_CANDIDATES) || value.equals(answer)) {
                options.add(new Option(value, column.heading(), sheet.examples().show(hidden, column::cell)));
            }
        }
        if (options.size() == 1 && (answer == null || answer.equals(NONE))) {
            return null;
        }
        int place = Integer.parseInt(questions.ask(
                        "visibilityColumn",
                        new Unanswered("onSale", "visibility_unclear", "The file hides some goods"),
                        options))
                - 1;
        return sheet.content().column(place).map(Visibility::new).orElse(null);
    }

    /// Returns null if the row does not say.
    @Nullable Boolean isShown(TableRow row) {
        return isShown(column.cell(row));
    }

    private @Nullable Boolean isShown(String cell) {
        boolean yesHides = column.hints(HIDDEN);
        Boolean isYes = YesOrNo.read(cell);
        if (isYes != null) {
            return isYes != yesHides;
        }
        if (cell.isEmpty()) {
            return yesHides ? Boolean.TRUE : null;
        }
        if (HIDDEN.isIn(cell) || (VISIBLE.isIn(cell) && NEGATION.isIn(cell))) {
            return false;
        }
        return VISIBLE.isIn(cell) ? Boolean.TRUE : Till.ANY.isOnSale(cell);
    }
}
