package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.COST;
import static io.yike.store.importing.reading.ItemHints.DESCRIPTION;
import static io.yike.store.importing.reading.ItemHints.NAME;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.SPECIAL;

import io.yike.tables.Heading;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.SheetContent;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// How much the known headings of a list explain. The less they do, the more [ColumnRule] takes from the content.
enum KnownHeadings {
    /// The headings are exactly the API's field names.
    API,

    /// The list changes the prices, stock or status of items that the store has, and needs no names.
    UPDATE,

    /// A known [Till] has exported it.
    TILL,

    /// A known till has exported it, but no known heading gives the name, the code or the price.
    PARTIAL_TILL,

    /// Known headings give the name, a code and the price, and there are few others.
    FAMILIAR,

    /// Like [#FAMILIAR], but with so many unknown headings that another program has exported it.
    WIDE_EXPORT,

    /// The known headings, if there are any, do not give the name, a code and the price.
    UNKNOWN;

    /// The codes of this many rows are looked up among the store's items.
    private static final int LOOKED_UP_ROWS = 20;

    private static final int MAX_HEADINGS = 256;

    static KnownHeadings of(Heading named, boolean isUpdate) {
        boolean isComplete = ItemColumns.hasNameCodeAndPrice(named);
        if ((isUpdate || isComplete) && ItemColumns.areOfTheApi(named)) {
            return API;
        }
        if (isUpdate) {
            return UPDATE;
        }
        if (Till.of(named).isKnown()) {
            return isComplete ? TILL : PARTIAL_TILL;
        }
        if (!isComplete) {
            return UNKNOWN;
        }
        return ItemColumns.areOfAnotherProgram(named) ? WIDE_EXPORT : FAMILIAR;
    }

    static boolean isUpdate(SheetContent sheet, Predicate<String> isKnownSku) {
        Heading named = sheet.named();
        return !ItemColumns.hasNameCodeAndPrice(named)
                && !hintsAtNameAndPrice(named)
                && Stream.of(ItemColumns.priceField(named), "onHand", "onSale", "saleStatus")
                        .anyMatch(named::has)
                && TillRows.CODES.stream()
                        .flatMap(field -> Stream.ofNullable(named.places().get(field)))
                        .flatMap(place ->
                                sheet.rows().stream().limit(LOOKED_UP_ROWS).map(row -> row.cell(place)))
                        .anyMatch(isKnownSku);
    }

    private static boolean hintsAtNameAndPrice(Heading named) {
        List<String> others = named.ignored().stream()
                .limit(MAX_HEADINGS)
                .filter(text -> !Hint.anyIn(text, OTHER, COST, SPECIAL))
                .toList();
        return (named.has("name") || others.stream().anyMatch(text -> Hint.anyIn(text, NAME, DESCRIPTION)))
                && (named.has(ItemColumns.priceField(named)) || others.stream().anyMatch(PRICE::isIn));
    }
}
