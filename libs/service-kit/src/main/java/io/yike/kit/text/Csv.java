package io.yike.kit.text;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Currency;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes rows of CSV (RFC 4180) for spreadsheets.
public final class Csv {

    /// Without it, Excel reads UTF-8 as the local code page.
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final String FORMULAS = "=+-@\t\r";

    private Csv() {}

    /// Returns the first row of a file.
    public static String header(String... columns) {
        return BYTE_ORDER_MARK + row((Object[]) columns);
    }

    /// A null is an empty cell. Text that a spreadsheet would run as a formula gets a leading apostrophe.
    public static String row(@Nullable Object... cells) {
        return Arrays.stream(cells).map(Csv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }

    /// Converts minor units to major units.
    public static BigDecimal major(long amount, String currency) {
        return BigDecimal.valueOf(
                amount, Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits()));
    }

    private static String cell(@Nullable Object value) {
        String text = value == null ? "" : value.toString();
        boolean isFormula = !(value instanceof Number) && !text.isEmpty() && FORMULAS.indexOf(text.charAt(0)) >= 0;
        String safe = isFormula ? "'" + text : text;
        boolean isPlain = safe.chars().noneMatch(character -> ",\"\r\n".indexOf(character) >= 0);
        return isPlain ? safe : "\"" + safe.replace("\"", "\"\"") + "\"";
    }
}
