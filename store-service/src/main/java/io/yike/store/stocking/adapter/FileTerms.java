package io.yike.store.stocking.adapter;

import io.yike.tables.MoneyUnit;
import io.yike.tables.ReadOptions;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import org.jspecify.annotations.Nullable;

/// What holds for all lines of a file.
///
/// @param priceUnit that the sender names; null for none
/// @param countedAt of counts that do not say it
/// @param zone of times without an offset
record FileTerms(ReadOptions options, @Nullable MoneyUnit priceUnit, String currency, Instant countedAt, ZoneId zone) {

    FileTerms in(MoneyUnit told) {
        return new FileTerms(options, told, currency, countedAt, zone);
    }

    /// Digits of the currency's minor unit; with none, prices have only one unit.
    int currencyDigits() {
        return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    }

    /// By how many digits an amount as it stands in the file is moved to become one in minor units.
    int digitsToMinor() {
        return priceUnit == MoneyUnit.MAJOR ? currencyDigits() : 0;
    }
}
