package io.yike.store.importing.reading;

import io.yike.tables.CurrencySigns;
import io.yike.tables.Figure;
import io.yike.tables.Heading;
import io.yike.tables.MoneyUnit;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListRows;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Whether a table's prices are in major or in minor units.
///
/// @param unit null for a table without prices
/// @param first the first prices, in minor units, by SKU; empty if the request or the header states the unit
record PriceScan(@Nullable MoneyUnit unit, Map<String, Long> first) {

    private static final int FIRST_PRICES = 1_000;
    private static final Unanswered UNCLEAR =
            new Unanswered("price", "price_unit_unclear", "The prices could be in major or in minor units");

    /// Takes the unit from the header or the request, or else reads all prices.
    static PriceScan of(ListFile file, GoodsLayout layout, ImportOptions terms) throws IOException {
        Table table = file.table();
        Heading heading = table.heading();
        String price = ItemColumns.priceField(heading);
        if (!heading.has(price)) {
            return new PriceScan(terms.priceUnit(), Map.of());
        }
        Optional<String> sign = CurrencySigns.inHeading(heading.text(price));
        if (sign.isPresent() && !CurrencySigns.allows(sign.get(), terms.currency())) {
            throw new UnclearList(
                    "price", "currency_not_supported", "The header names a currency other than " + terms.currency());
        }
        if (terms.currencyDigits() == 0 || price.equals(ItemColumns.PRICE_IN_MAJOR)) {
            return new PriceScan(MoneyUnit.MAJOR, Map.of());
        }
        if (price.equals(ItemColumns.PRICE_IN_MINOR)) {
            return new PriceScan(MoneyUnit.MINOR, Map.of());
        }
        List<Option> options =
                List.of(option("major", 0, layout, table), option("minor", terms.currencyDigits(), layout, table));
        if (terms.priceUnit() != null) {
            file.questions().ask("priceUnit", UNCLEAR, options);
            return new PriceScan(terms.priceUnit(), Map.of());
        }
        if (sign.isPresent() || Till.of(heading).isKnown()) {
            return new PriceScan(MoneyUnit.MAJOR, Map.of());
        }
        Map<String, Figure> first = new HashMap<>();
        MoneyUnit unit = census(file, price, first)
                .detect(ItemColumns.areOfOwnExport(heading) ? MoneyUnit.MINOR : null)
                .orElse(null);
        if (unit == null) {
            file.questions().ask("priceUnit", UNCLEAR, options);
            return new PriceScan(MoneyUnit.MAJOR, Map.of());
        }
        int digits = unit == MoneyUnit.MAJOR ? terms.currencyDigits() : 0;
        Map<String, Long> minor = new HashMap<>();
        first.forEach((code, figure) ->
                minor.put(code, figure.value().movePointRight(digits).longValue()));
        return new PriceScan(unit, minor);
    }

    private static MoneyUnit.Census census(ListFile file, String price, Map<String, Figure> first) throws IOException {
        MoneyUnit.Census census = new MoneyUnit.Census();
        try (ListRows rows = file.readAgain()) {
            for (TableRow row = rows.next(); row != null; row = rows.next()) {
                Optional<Figure> figure = Figure.read(
                        Figure.withoutUnit(row.fields().getOrDefault(price, "")),
                        file.table().decimalMark());
                figure.ifPresent(census::add);
                if (figure.isPresent() && first.size() < FIRST_PRICES) {
                    first.put(row.fields().getOrDefault("sku", row.fields().getOrDefault("barcode", "")), figure.get());
                }
            }
        }
        return census;
    }

    private static Option option(String unit, int digits, GoodsLayout layout, Table table) {
        return new Option(
                unit,
                "",
                layout.prices().stream()
                        .map(row -> new Example(
                                row.name(),
                                Figure.read(Figure.withoutUnit(row.value()), table.decimalMark())
                                        .map(figure -> figure.value()
                                                .movePointLeft(digits)
                                                .toPlainString())
                                        .orElse(row.value())))
                        .toList());
    }
}
