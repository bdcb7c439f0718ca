package io.yike.csv;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Currency;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes rows of CSV (RFC 4180) for spreadsheets.
public final class Csv {

    /// The byte order mark that starts each file. Without it, Excel reads UTF-8 as the local code page.
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /// The places where a spreadsheet would find a formula. Where the list separator is a semicolon, it splits a cell
    /// there and at line breaks, and ignores the quotes around the cell.
    private static final Pattern FORMULA_START =
            Pattern.compile("^(?=[=+\\-@\\t\\r])|(?<=[;\\t\\r\\n])(?=[ \"]*[=+\\-@])");

    /// Matches barcodes and item numbers that a spreadsheet would damage by reading them as numbers.
    private static final Pattern CODE = Pattern.compile("0[0-9]+|[0-9]{12,}");

    private record Code(String digits) {}

    private Csv() {}

    /// Returns the first row of a file.
    public static String header(String... columns) {
        return BYTE_ORDER_MARK + row((Object[]) columns);
    }

    /// Formats one CSV row. A null becomes an empty cell, and text that a spreadsheet would run as a formula gets
    /// a leading apostrophe.
    public static String row(@Nullable Object... cells) {
        return Arrays.stream(cells).map(Csv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }

    /// Returns a cell that a spreadsheet keeps as it is, even if it is a barcode or has leading zeros.
    public static Object verbatim(String text) {
        return CODE.matcher(text).matches() ? new Code(text) : text;
    }

    /// Converts minor units to major units.
    public static BigDecimal major(long amount, String currency) {
        return BigDecimal.valueOf(
                amount, Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits()));
    }

    private static String cell(@Nullable Object value) {
        String safe = switch (value) {
            case null -> "";
            case Number number -> number.toString();
            case Code(String digits) -> "=\"" + digits + "\"";
            default -> FORMULA_START.matcher(value.toString()).replaceAll("'");
        };
        boolean isPlain = safe.chars().noneMatch(character -> ",\"\r\n".indexOf(character) >= 0);
        return isPlain ? safe : "\"" + safe.replace("\"", "\"\"") + "\"";
    }
}
