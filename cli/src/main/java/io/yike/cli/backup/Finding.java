package io.yike.cli.backup;

import java.math.BigDecimal;
import java.util.Currency;

/// One line of a [RestoreReport]. A field that does not apply is empty.
///
/// @param reference what to search for: a payment's reference at its provider, or an event's id
/// @param subject the order, booking or pickup
/// @param amount in major units with the currency, such as `12.50 CNY`
public record Finding(
        Kind kind, String service, String reference, String subject, String amount, String problem, String action) {

    /// The sections of the report.
    public enum Kind {
        /// The databases contradict each other.
        DISAGREEMENT,
        /// A payment that needs the operator's decision.
        PAYMENT,
        /// A period whose payments Yike could not check, so the operator must look them up at the provider.
        LOOK_UP
    }

    static String amount(long minorUnits, String currency) {
        try {
            int digits = Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
            return BigDecimal.valueOf(minorUnits, digits).toPlainString() + " " + currency;
        } catch (IllegalArgumentException unknownCurrency) {
            return minorUnits + " minor units";
        }
    }
}
