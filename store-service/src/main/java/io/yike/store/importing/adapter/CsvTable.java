package io.yike.store.importing.adapter;

import static io.yike.kit.wire.WireValues.wireValueOrNull;

import io.yike.csv.Csv;
import io.yike.payments.Money;
import io.yike.store.importing.reading.LineProblems;
import io.yike.store.importing.reading.Units;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.WeightUnit;
import io.yike.store.ranking.Weight;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes CSV for spreadsheets, in a form that [ItemTable] can import again.
final class CsvTable {

    static final String HEADER =
            Csv.header(("sku,name,price,currency,onHand,countedAt,capability,licence,category,picture,barcode,onSale,"
                            + "weightGrams,volumeMillilitres,cold,unit,secondName,size,keywords,details,secondDetails,"
                            + "taxRate,uncounted")
                    .split(",", -1));

    /// How far an export backdates its stock counts, because a more recent sale may not be committed yet.
    private static final Duration SETTLING_TIME = Duration.ofMinutes(1);

    private CsvTable() {}

    /// Formats an item with the time at which its stock was valid, so that importing the line applies all later
    /// movements.
    static String line(Item item, Instant now) {
        Description description = item.description();
        boolean isStockKnown =
                !item.isUncounted() && (item.countedAt() != null || item.stock().onHand() > 0);
        Instant settled = now.minus(SETTLING_TIME);
        Instant asOf = item.updatedAt().isAfter(settled) ? item.updatedAt() : settled;
        long price = description.price().amount();
        // Export a weighed item in the store's own unit, or per kilogram if the price in that unit is not a
        // whole amount.
        int unit = description.unitGrams();
        if (description.isWeighed()) {
            WeightUnit own = new WeightUnit(unit);
            Money ownPrice = own.fromPricePerKg(description.price());
            if (own.toPricePerKg(ownPrice).equals(description.price())) {
                price = ownPrice.amount();
            } else {
                unit = Weight.GRAMS_PER_KG;
            }
        }
        return Csv.row(
                item.sku(),
                description.name(),
                Long.toString(price),
                description.price().currency(),
                isStockKnown ? stock(item.stock().counted(), unit) : null,
                isStockKnown ? asOf.toString() : null,
                wireValueOrNull(description.capability()),
                wireValueOrNull(description.licence()),
                description.category(),
                description.picture(),
                String.join(" ", description.barcodes()),
                Boolean.toString(item.sale().on()),
                size(description.grams()),
                size(description.millilitres()),
                Boolean.toString(description.cold()),
                Units.text(unit),
                description.presentation().secondName(),
                description.presentation().size(),
                description.presentation().keywords(),
                description.presentation().details(),
                description.presentation().secondDetails(),
                description.taxRate() == null ? null : description.taxRate() + "%",
                Boolean.toString(item.isUncounted()));
    }

    /// Formats the stock in the item's unit. It avoids exactly three decimals, which an import may mistake for a
    /// thousands group.
    private static String stock(int counted, int unitGrams) {
        BigDecimal stock =
                new WeightUnit(Math.max(1, unitGrams)).fromGrams(counted).stripTrailingZeros();
        return (stock.scale() == 3 ? stock.setScale(4, RoundingMode.UNNECESSARY) : stock).toPlainString();
    }

    private static @Nullable String size(int amount) {
        return amount == 0 ? null : Integer.toString(amount);
    }

    /// Returns the header of the export of rejected lines.
    static String errorHeading(List<String> heading, Locale language) {
        return Csv.header(Stream.concat(heading.stream(), Stream.of(LineProblems.heading(language)))
                .toArray(String[]::new));
    }

    /// Formats a rejected line with its problem in the last column.
    static String errorLine(List<String> cells, String problem) {
        return Csv.row(Stream.concat(cells.stream().map(Csv::verbatim), Stream.of(problem))
                .toArray());
    }
}
