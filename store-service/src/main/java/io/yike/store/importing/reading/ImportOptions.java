package io.yike.store.importing.reading;

import io.yike.kit.importjob.ImportProgress;
import io.yike.kit.wire.WireValues;
import io.yike.store.registering.domain.Licence;
import io.yike.tables.MoneyUnit;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.Upload;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings that apply to all lines of an import file.
///
/// @param priceUnit the unit that the request states; null for none
/// @param countedAt the time of counts that do not state one
/// @param zone the time zone of times without an offset
/// @param licences by category, for the lines that state no licence
/// @param answers the answers to the questions about the file, by the name of their parameter
/// @param asks whether open questions are returned instead of refusing the file
public record ImportOptions(
        ReadOptions options,
        @Nullable MoneyUnit priceUnit,
        String currency,
        Instant countedAt,
        ZoneId zone,
        Map<String, Licence> licences,
        UnitChoices units,
        Map<String, String> answers,
        boolean asks) {

    ImportOptions(ReadOptions options, @Nullable MoneyUnit priceUnit, String currency, Instant countedAt, ZoneId zone) {
        this(options, priceUnit, currency, countedAt, zone, Map.of(), UnitChoices.NONE, Map.of(), false);
    }

    ImportOptions withPriceUnit(@Nullable MoneyUnit unit) {
        return new ImportOptions(options, unit, currency, countedAt, zone, licences, units, answers, asks);
    }

    Upload upload(Path path, ImportProgress progress) {
        Map<String, String> all = new HashMap<>(answers);
        all.compute("priceUnit", (_, _) -> priceUnit == null ? null : WireValues.wireValue(priceUnit));
        return new Upload(path, options, all, asks, "", progress);
    }

    ImportOptions withAnswer(String parameter, String answer) {
        Map<String, String> all = new HashMap<>(answers);
        all.put(parameter, answer);
        return new ImportOptions(options, priceUnit, currency, countedAt, zone, licences, units, all, asks);
    }

    /// Whether goods without a stock figure, and those that the till does not track, are sold without a count.
    boolean allowsUncounted() {
        return ignoresStock() || "missing".equals(answers.get("uncounted"));
    }

    boolean ignoresStock() {
        return "all".equals(answers.get("uncounted"));
    }

    /// Returns the number of decimal digits of the currency, such as 2 for yuan and 0 for yen.
    int currencyDigits() {
        return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    }

    /// Returns by how many digits the decimal point moves to convert the file's amounts to minor units.
    int digitsToMinor() {
        return priceUnit == MoneyUnit.MAJOR ? currencyDigits() : 0;
    }

    /// Whether the request leaves the column's meaning to the content.
    boolean isAuto(ColumnContent column) {
        List<String> assigned = options().columns();
        return column.place() >= assigned.size() || assigned.get(column.place()).equals("auto");
    }
}
