package io.yike.tables;

import io.yike.tables.PackedWorkbook.Grid;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.DateUtil;

/// The number formats of a workbook that change what a cell means: leading zeros, percentages, times of day, and dates
/// counted from 1904.
final class CellStyles {

    /// The limit on cell formats. Excel allows fewer.
    static final int MAX_FORMATS = 70_000;

    /// Spreadsheets keep only this many significant digits of a number.
    private static final int DIGITS = 15;

    private static final BigDecimal DAYS_FROM_1900_TO_1904 = BigDecimal.valueOf(1_462);
    private static final Pattern ZEROS = Pattern.compile("0{2,64}");
    private static final Pattern WHOLE = Pattern.compile("[0-9]+");
    private static final Pattern DAYS = Pattern.compile("[0-9]{1,7}(?:\\.[0-9]+)?");
    private static final Pattern PLAIN = Pattern.compile("-?[0-9]+(?:\\.[0-9]+)?");
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|\\[(?!h+])[^]]*]|[\\\\_*].");
    private static final int LONGEST_FORMAT = 255;

    private final Map<String, Format> custom = new HashMap<>();
    private final List<Format> byStyle = new ArrayList<>();
    private boolean countsFrom1904;

    private enum Meaning {
        NUMBER,
        PERCENT,
        /// A number with a percent sign as plain text.
        PERCENT_SIGN,
        DATE,
        TIME_OF_DAY,
        /// A time in Chinese workbooks, and a date in Japanese and Korean ones.
        TIME_OR_DATE,
        /// Hours that go on counting after 24.
        DURATION
    }

    private record Format(Meaning meaning, int digits) {}

    void defineFormat(String id, String code) {
        if (custom.size() < MAX_FORMATS && code.length() <= LONGEST_FORMAT) {
            custom.put(id, new Format(meaning(code), ZEROS.matcher(code).matches() ? code.length() : 0));
        }
    }

    /// Appends a cell style with a built-in format, or one that is already defined.
    void addStyle(String formatId) {
        if (byStyle.size() < MAX_FORMATS) {
            byStyle.add(custom.getOrDefault(formatId, new Format(builtIn(formatId), 0)));
        }
    }

    /// The ids are those of ECMA-376, part 1, 18.8.30, with the Chinese, Japanese and Korean formats.
    private static Meaning builtIn(String id) {
        return switch (id) {
            case "9", "10" -> Meaning.PERCENT;
            case "18", "19", "20", "21", "32", "33", "45", "47" -> Meaning.TIME_OF_DAY;
            case "34", "35", "55", "56" -> Meaning.TIME_OR_DATE;
            case "46" -> Meaning.DURATION;
            default -> id.matches("1[4-7]|22|2[7-9]|3[016]|5[0-478]") ? Meaning.DATE : Meaning.NUMBER;
        };
    }

    private static Meaning meaning(String code) {
        String signs = LITERALS.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
        // "Percent" is a named format of XML Spreadsheet 2003.
        if (signs.contains("%") || signs.equals("percent")) {
            return Meaning.PERCENT;
        }
        if (code.contains("\"%\"") || code.contains("\\%")) {
            return Meaning.PERCENT_SIGN;
        }
        if (signs.contains("y") || signs.contains("d")) {
            return Meaning.DATE;
        }
        if (signs.contains("[h")) {
            return Meaning.DURATION;
        }
        return signs.matches(".*[hs].*") && DateUtil.isADateFormat(-1, code) ? Meaning.TIME_OF_DAY : Meaning.NUMBER;
    }

    void countFrom1904() {
        countsFrom1904 = true;
    }

    /// Adds a numeric cell with the meaning that its style gives it. A date becomes the days since 1900.
    ///
    /// @param style the position of the cell's style
    void put(Grid grid, int row, int column, int style, String stored) throws UnreadableTable {
        String number = number(stored);
        Format format = style >= 0 && style < byStyle.size() ? byStyle.get(style) : new Format(Meaning.NUMBER, 0);
        Meaning meaning = format.meaning();
        boolean isDays = meaning != Meaning.NUMBER && DAYS.matcher(number).matches();
        if (isDays && meaning == Meaning.TIME_OR_DATE) {
            meaning = Double.parseDouble(number) > 1 ? Meaning.DATE : Meaning.TIME_OF_DAY;
        }
        if ((meaning == Meaning.PERCENT || meaning == Meaning.PERCENT_SIGN)
                && PLAIN.matcher(number).matches()) {
            BigDecimal percent = new BigDecimal(number).movePointRight(meaning == Meaning.PERCENT ? 2 : 0);
            grid.text(row, column, Figure.unambiguous(percent.toPlainString()) + '%');
        } else if (isDays && (meaning == Meaning.TIME_OF_DAY || meaning == Meaning.DURATION)) {
            grid.text(row, column, clock(Double.parseDouble(number), meaning));
        } else if (isDays && meaning == Meaning.DATE && countsFrom1904) {
            grid.number(
                    row,
                    column,
                    number,
                    new BigDecimal(number).add(DAYS_FROM_1900_TO_1904).toPlainString());
        } else if (number.length() < format.digits() && WHOLE.matcher(number).matches()) {
            grid.number(row, column, number, "0".repeat(format.digits() - number.length()) + number);
        } else {
            grid.number(row, column, number, number);
        }
    }

    /// A spreadsheet stores a typed 24:00 as one day.
    private static String clock(double days, Meaning meaning) {
        long all = Math.round(days * DateUtil.SECONDS_PER_DAY);
        long seconds =
                meaning == Meaning.DURATION || all == DateUtil.SECONDS_PER_DAY ? all : all % DateUtil.SECONDS_PER_DAY;
        String clock = String.format(Locale.ROOT, "%02d:%02d", seconds / 3_600, seconds / 60 % 60);
        return seconds % 60 == 0 ? clock : String.format(Locale.ROOT, "%s:%02d", clock, seconds % 60);
    }

    /// Formats a number as a spreadsheet shows it: `6.901234567892E12` becomes a barcode, and 3.4999999999999996
    /// becomes 3.5.
    static String number(String text) {
        if (text.isEmpty() || text.length() > 40) {
            return text;
        }
        BigDecimal number = new BigDecimal(text);
        if (Math.abs((long) number.scale()) > 40 || number.precision() - number.scale() > DIGITS) {
            return text;
        }
        BigDecimal rounded = number.round(new MathContext(DIGITS));
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }
}
