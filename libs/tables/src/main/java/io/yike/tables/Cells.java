package io.yike.tables;

import java.text.Normalizer;
import java.util.regex.Pattern;

/// Cleans the text of cells.
public final class Cells {

    /// The text of a formula whose result the workbook does not have.
    public static final String UNCALCULATED = "#FORMULA!";

    private static final String FORMULAS = "=+-@";

    /// Matches the apostrophe with which Yike's exports guard a formula inside a cell.
    private static final Pattern INNER_GUARD = Pattern.compile("(?<=[;\\t\\r\\n])'(?=[ \"]*[=+\\-@])");

    private static final Pattern PLACEHOLDER = Pattern.compile("NaN|nan|NULL|null|None|undefined|<NA>|N/A|"
            + "#(?:N/[AD]|NV|NAME\\?|NOME\\?|(?:REF|VALUE|VALOR|DIV/0|NULL|NULO|NUM|NÚM|SPILL|CALC)!)");
    private static final Pattern CONTROLS =
            Pattern.compile("(?<! ) *+[\\p{Cc}\\p{Zl}\\p{Zp}][ \\p{Cc}\\p{Zl}\\p{Zp}]*+");
    private static final Pattern LONE_SURROGATES = Pattern.compile("\\p{Cs}");

    private Cells() {}

    /// Whether a program wrote the cell in place of a missing value or a failed formula: `NaN`, `#N/A`.
    public static boolean isPlaceholder(String cell) {
        return !cell.isEmpty()
                && !Character.isDigit(cell.charAt(0))
                && PLACEHOLDER.matcher(cell).matches();
    }

    /// Whether the cell shows the error of a formula, such as `#DIV/0!`.
    public static boolean isFailedFormula(String cell) {
        return cell.startsWith("#") && isPlaceholder(cell);
    }

    /// Truncates the text to `longest` code points.
    public static String cut(String text, int longest) {
        return text.length() <= longest || text.codePointCount(0, text.length()) <= longest
                ? text
                : text.substring(0, text.offsetByCodePoints(0, longest));
    }

    /// Trims a cell, joins its lines, and removes the markers that force spreadsheets to treat it as text: `="0692"`
    /// and a leading apostrophe. Accents are composed (NFC), and PostgreSQL can store the result.
    static String clean(String rawCell) {
        String cell = rawCell.indexOf(0) < 0 ? rawCell : rawCell.replace("\0", "");
        int from = 0;
        int to = cell.length();
        while (from < to && isBlank(cell.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(cell.charAt(to - 1))) {
            to--;
        }
        if (from == to) {
            return "";
        }
        String text = cell.substring(from, to);
        if (text.lastIndexOf('\'') > 0) {
            text = INNER_GUARD.matcher(text).replaceAll("");
        }
        if (text.startsWith("=\"") && text.endsWith("\"") && text.length() > 2) {
            return normal(text.substring(2, text.length() - 1)).strip();
        }
        return normal(text.length() > 1 && text.charAt(0) == '\'' && hasTextMarker(text) ? text.substring(1) : text);
    }

    private static String normal(String text) {
        boolean hasControls = false;
        boolean hasSurrogates = false;
        boolean isLatin = true;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            hasControls |= Character.isISOControl(letter) || letter == 0x2028 || letter == 0x2029;
            hasSurrogates |= Character.isSurrogate(letter);
            isLatin &= letter < 0x300;
        }
        String oneLine = hasControls ? CONTROLS.matcher(text).replaceAll(" ") : text;
        String whole = hasSurrogates ? LONE_SURROGATES.matcher(oneLine).replaceAll("\uFFFD") : oneLine;
        return isLatin ? whole : Normalizer.normalize(whole, Normalizer.Form.NFC);
    }

    private static boolean hasTextMarker(String text) {
        return FORMULAS.indexOf(text.charAt(1)) >= 0 || text.chars().skip(1).allMatch(Character::isDigit);
    }

    /// Whether the character is a space or an ASCII control character, including no-break and zero-width spaces
    /// and the byte order mark.
    private static boolean isBlank(char character) {
        return character <= ' '
                || Character.isSpaceChar(character)
                || character == '\u200B'
                || character == '\u2060'
                || character == '\uFEFF';
    }
}
