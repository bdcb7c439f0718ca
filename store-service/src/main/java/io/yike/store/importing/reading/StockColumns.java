package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.CODE;
import static io.yike.store.importing.reading.ItemHints.COST;
import static io.yike.store.importing.reading.ItemHints.ID;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.QUANTITY;
import static io.yike.store.importing.reading.ItemHints.STOCK;
import static io.yike.store.importing.reading.ItemHints.TRACK;
import static io.yike.store.importing.reading.ItemHints.UNIT;
import static io.yike.store.importing.reading.ItemHints.VALUE;

import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;

/// The steps of [ColumnRule] that find the stock. Whole numbers alone do not show that they are stock, so each step
/// needs a hint.
final class StockColumns {

    private static final double NEARLY_ALL = 0.9;

    private final ColumnChoice choice;

    StockColumns(ColumnChoice choice) {
        this.choice = choice;
    }

    void find() {
        ColumnContent named = choice.get("onHand");
        if (named != null && named.filled() > 0 && named.figureShare(_ -> true) == 0 && named.isYesOrNo()) {
            choice.remove("onHand");
            if (!choice.has("saleStatus")) {
                choice.put("saleStatus", named);
            }
        }
        choice.take("tracked", column -> column.hints(TRACK) && column.hints(STOCK) && column.isYesOrNo());
        choice.take("onHand", StockColumns::mayBeStock);
    }

    /// Accepts vaguer columns: "Quantity", which in a table made for Yike may mean something else, and one of words
    /// such
    /// as "Out of stock".
    void findQuantity() {
        choice.take(
                "onHand", column -> column.hints(QUANTITY) && !column.hints(PRICE, UNIT, COST) && column.isNumeric());
        choice.take(
                "onHand",
                column -> saysStock(column)
                        && !column.isYesOrNo()
                        && column.figureShare(_ -> true) + column.share(cell -> StockWord.of(cell) != null)
                                >= NEARLY_ALL
                        && column.share(cell -> StockWord.of(cell) == StockWord.AVAILABLE) > 0);
    }

    static boolean mayBeStock(ColumnContent column) {
        return saysStock(column) && column.isNumeric();
    }

    private static boolean saysStock(ColumnContent column) {
        return column.hints(STOCK)
                && !column.hints(OTHER, TRACK, PRICE, COST, VALUE, CODE, ID)
                && !column.heading().contains("?");
    }
}
