package io.yike.tables;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A number parsed from a cell, such as `350`, `３５０`, `1,499.00`, `1.499,00`, `1 499`, `¥3.50`, `0,25 €` or `120.0`.
/// Exponents are not accepted.
/// @param isMoney whether the cell looks like an amount in major units: it has a currency sign, two decimals or a
///     non-zero fraction
/// @param sign the currency sign or code in lower case; empty if the cell has none
public record Figure(BigDecimal value, boolean isMoney, String sign) {

    private static final Pattern FIGURE =
            Pattern.compile("([-+]?)([^-+0-9 .,]{1,5})? ?([-+]?)([0-9.,][0-9.,' ]{0,60}?) ?([^-+0-9 .,']{1,5})?");
    private static final Pattern UNIT = Pattern.compile(" ?[0-9]{0,4} ?[\\p{L}&&[^元円]]{1,10}\\.?");

    /// Matches the dot of `Rs. 120`, and the dash of `12,-`.
    private static final Pattern ORNAMENT = Pattern.compile("(?<=rs|rp|kr|руб|грн)\\.|(?<=[0-9])[.,/][-–]$");

    private static final Pattern WITH_POINT = number("\\.", ",");
    private static final Pattern WITH_COMMA = number(",", "\\.");
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");
    private static final Pattern WITHIN_TEXT = Pattern.compile("[0-9]+(?:[.,'][0-9]+| [0-9]{3}(?![0-9])){0,6}");

    /// The precision of spreadsheets. Further digits are rounding noise, as in 3.4999999999999996.
    private static final MathContext SPREADSHEET = new MathContext(15);

    private static final Pattern WAS_CODE = Pattern.compile(
            "[0-9]+[.,]0+|[0-9][.,][0-9]+[Ee][+-]?[0-9]+|[0-9][Ee]\\+[0-9]+|[0-9]{1,3}(?:[., ][0-9]{3}){2,}");

    private static Pattern number(String decimal, String grouping) {
        String fraction = decimal + "[0-9]{1,30}";
        return Pattern.compile("(?:[1-9][0-9]{0,2}([" + grouping + "' ])[0-9]{3}(?:\\1[0-9]{3}){0,4}|[0-9]{1,18})(?:"
                + fraction + ")?|" + fraction);
    }

    /// Reads a cell that holds only a number, with or without a currency sign.
    ///
    /// @param mark decides a number that can be read in two ways
    public static Optional<Figure> read(String cell, DecimalMark mark) {
        if (isPlain(cell)) {
            return Optional.of(of(new BigDecimal(cell), ""));
        }
        Matcher parts = FIGURE.matcher(ORNAMENT.matcher(normal(cell)).replaceAll(""));
        if (!parts.matches() || (parts.group(2) != null && parts.group(5) != null)) {
            return Optional.empty();
        }
        String sign = Objects.requireNonNullElse(parts.group(2), Objects.requireNonNullElse(parts.group(5), ""));
        String plusOrMinus = parts.group(1) + parts.group(3);
        if (plusOrMinus.length() > 1 || (!sign.isEmpty() && !CurrencySigns.isSign(sign))) {
            return Optional.empty();
        }
        return value(Objects.requireNonNull(parts.group(4)), mark)
                .map(value -> of(plusOrMinus.equals("-") ? value.negate() : value, sign));
    }

    /// Returns the amount of a cell such as `12元/斤` or `2,50 €/100 g`, and any other cell unchanged.
    public static String withoutUnit(String cell) {
        int slash = Math.max(cell.indexOf('/'), cell.indexOf('／'));
        return slash > 0 && UNIT.matcher(cell.substring(slash + 1)).matches()
                ? cell.substring(0, slash).strip()
                : cell;
    }

    /// The first number in a text such as `约120㎡` or `1.200,5 m²`.
    public static Optional<BigDecimal> find(String cell, DecimalMark mark) {
        return firstNumber(cell).flatMap(digits -> value(digits, mark));
    }

    static Optional<String> firstNumber(String cell) {
        Matcher number = WITHIN_TEXT.matcher(normal(cell));
        return number.find() ? Optional.ofNullable(number.group()) : Optional.empty();
    }

    private static String normal(String cell) {
        return Normalizer.normalize(cell, Normalizer.Form.NFKC)
                .strip()
                .replace('\u2212', '-')
                .replace('’', '\'')
                .toLowerCase(Locale.ROOT);
    }

    private static Optional<BigDecimal> value(String digits, DecimalMark preferred) {
        DecimalMark mark = fits(digits, preferred) ? preferred : preferred.other();
        if (!fits(digits, mark)) {
            return Optional.empty();
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < digits.length(); i++) {
            char letter = digits.charAt(i);
            if (letter == mark.symbol()) {
                plain.append('.');
            } else if (letter >= '0' && letter <= '9') {
                plain.append(letter);
            }
        }
        return Optional.of(new BigDecimal(plain.toString()));
    }

    private static boolean fits(String digits, DecimalMark mark) {
        return (mark == DecimalMark.POINT ? WITH_POINT : WITH_COMMA)
                .matcher(digits)
                .matches();
    }

    /// Returns the decimal mark if only one of the two makes the digits a valid number.
    static Optional<DecimalMark> evidentMark(String digits) {
        boolean point = fits(digits, DecimalMark.POINT);
        return point == fits(digits, DecimalMark.COMMA)
                ? Optional.empty()
                : Optional.of(point ? DecimalMark.POINT : DecimalMark.COMMA);
    }

    /// Gives a number such as 1.234 a fourth decimal, so that it is not read as thousands.
    static String unambiguous(String number) {
        return isAmbiguous(number.startsWith("-") ? number.substring(1) : number) ? number + "0" : number;
    }

    static boolean isAmbiguous(String digits) {
        return AMBIGUOUS.matcher(digits).matches();
    }

    private static Figure of(BigDecimal written, String sign) {
        BigDecimal value = written.scale() > 3 ? written.round(SPREADSHEET) : written;
        return new Figure(
                value,
                !sign.isEmpty()
                        || value.scale() == 2
                        || value.stripTrailingZeros().scale() > 0,
                sign);
    }

    /// Whether the text is only digits, with at most two decimals after a point. This fast path covers most cells.
    private static boolean isPlain(String text) {
        int point = text.length();
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter == '.' && point == text.length()) {
                point = i;
            } else if (letter < '0' || letter > '9') {
                return false;
            }
        }
        int decimals = text.length() - point - 1;
        return point > 0 && point <= 18 && decimals != 0 && decimals <= 2;
    }

    /// Whether a spreadsheet converted a code, such as a barcode, to a number: `6901234567892.0`, `6.90123E+12`,
    /// `6,901,234,567,892`. Digits may be lost, so the code cannot be recovered.
    public static boolean isMangledCode(String cell) {
        return WAS_CODE.matcher(cell).matches();
    }
}
