package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.OTHER;

import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.SheetContent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decides what each column of a shop's list is. The content decides, and a heading is a hint.
///
/// A column with a known heading keeps its field unless its content contradicts it. Each [kind of list][KnownHeadings]
/// then has its own order of steps, and each step gives a field the free column that fits it best. The price is never
/// guessed: if several columns could hold it, all are returned. `KnownLayoutsTest` has the layouts that the steps and
/// their thresholds must keep reading.
final class ColumnRule {

    private final ColumnChoice choice;
    private final NameColumns name;
    private final PriceColumns price;
    private final CodeColumns code;
    private final StockColumns stock;
    private final DetailColumns detail;

    /// The meaning of a table's columns.
    ///
    /// @param fields the column of each field but the price
    /// @param names the columns that could be the name, likeliest first; fewer than two if it is certain
    /// @param prices the columns that could be the price, likeliest first
    /// @param isPriceCertain false if the store must choose or confirm the price's column
    record Assignment(
            Map<String, ColumnContent> fields,
            List<ColumnContent> names,
            List<ColumnContent> prices,
            boolean isPriceCertain) {

        boolean listsGoods() {
            return fields.containsKey("name") && !prices.isEmpty();
        }
    }

    private ColumnRule(SheetContent sheet, @Nullable ColumnContent chosenName) {
        this.choice = new ColumnChoice(sheet);
        this.name = new NameColumns(choice, chosenName);
        this.price = new PriceColumns(choice, sheet.named());
        this.code = new CodeColumns(choice);
        this.stock = new StockColumns(choice);
        this.detail = new DetailColumns(choice);
        choice.reserve(
                sheet.columns().stream().filter(column -> column.hints(OTHER)).toList());
        if (!Till.of(sheet.named()).isKnown()) {
            ItemColumns.OF_KNOWN_TILLS.forEach(choice::remove);
        }
    }

    /// Assigns the columns.
    ///
    /// @param chosenName the column that the store has chosen among [Assignment#names]; null for the likeliest
    static Assignment assign(SheetContent sheet, KnownHeadings kind, @Nullable ColumnContent chosenName) {
        ColumnRule rule = new ColumnRule(sheet, chosenName);
        switch (kind) {
            case API -> rule.price.takeNamed();
            case UPDATE -> rule.readUpdate();
            case TILL -> rule.readTill();
            case PARTIAL_TILL -> rule.readPartialTill();
            case FAMILIAR -> rule.readFamiliar();
            case WIDE_EXPORT -> rule.readWideExport();
            case UNKNOWN -> rule.readUnknown();
        }
        return new Assignment(
                rule.choice.fields(), rule.name.candidates(), rule.price.candidates(), rule.price.isCertain());
    }

    private void readUpdate() {
        code.findBarcodeByHeading();
        name.check();
        stock.find();
        price.findByHeading();
        code.dropSharedNumber();
        code.findSecondCodeByHeading();
        detail.checkCategory();
        detail.findTaxByHeading();
    }

    private void readTill() {
        code.findBarcode();
        stock.find();
        price.find();
        code.dropSharedNumber();
        code.findSecondCodeByHeading();
        detail.replaceNumberedCategory();
        detail.findTaxByHeading();
        detail.findStatus();
    }

    private void readPartialTill() {
        code.findBarcode();
        stock.find();
        stock.findQuantity();
        price.find();
        code.dropSharedNumber();
        code.findNumber();
        detail.replaceNumberedCategory();
        detail.findTax();
        detail.findStatus();
        detail.dropOfferFlag();
    }

    private void readFamiliar() {
        code.findBarcode();
        name.check();
        stock.find();
        price.find();
        code.dropSharedNumber();
        code.findSecondCodeByHeading();
        detail.findCategoryByHeading();
        detail.findTaxByHeading();
        detail.findStatus();
        name.findAttributes();
    }

    private void readWideExport() {
        code.findBarcode();
        name.check();
        stock.find();
        stock.findQuantity();
        price.find();
        code.dropSharedNumber();
        code.findSecondCodeByHeading();
        detail.findCategoryByHeading();
        detail.findTaxByHeading();
        detail.findStatus();
        detail.dropOfferFlag();
        detail.findUnit();
        name.findVariantsOfRepeatedNames();
        name.findAttributes();
    }

    private void readUnknown() {
        code.findBarcode();
        name.find();
        stock.find();
        stock.findQuantity();
        price.find();
        code.dropSharedNumber();
        code.findNumber();
        detail.findCategoryByHeading();
        detail.findCategoryByContent(price.candidates());
        detail.findTax();
        detail.findStatus();
        detail.dropOfferFlag();
        detail.findUnit();
        name.findVariants();
        name.findAttributes();
        name.findWhatTellsNamesakesApart();
    }
}
