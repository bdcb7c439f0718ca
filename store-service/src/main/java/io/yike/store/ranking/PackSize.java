package io.yike.store.ranking;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The size of a pack in a form that two stores' wordings share, such as `0,5 L` and `500毫升`.
///
/// @param amount the grams or millilitres of one piece; 0 if not stated
/// @param pieces 0 if not stated
/// @param words the stated size if it is more than a measure, such as `XL`
record PackSize(double amount, long pieces, @Nullable String words) {

    /// Conversions from ounces and pounds are rounded on the pack.
    private static final double TOLERANCE = 0.005;

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,6}(?:[.,]\\d{1,3})?)\\s?"
            + "(毫升|升|千克|克|公斤|斤|(?:ml|cl|dl|ltr?|litres?|liters?|litros?|l|kg|mg|gr?|fl\\.? ?oz|oz|lbs?)(?![a-wyz]))");

    /// Finds a number of pieces in a name whose amounts are replaced with `#`.
    private static final Pattern PIECES = Pattern.compile("(\\d{1,4})\\s?[x×*](?![a-z])"
            + "|(?:(?<![a-z])[x×*]|(?:pack|case|box)(?: of| de)?)\\s?(\\d{1,4})"
            + "|(\\d{1,4})(?:er)?[\\s-]?(?:(?:pack|pk|pcs|ct|un|uds|cans|bottles)(?![a-z])|[枚片粒抽卷只个支节包袋瓶罐盒听连联])");

    /// What remains of a size that is only a measure.
    private static final Pattern FILLER = Pattern.compile("[^\\p{L}\\p{N}]|[约装枚片粒只个支包袋瓶罐盒听桶箱]");

    /// Reads the size from anywhere in the name, because stores put it at the start, in the middle or at the end.
    static PackSize of(String fullName, @Nullable String size) {
        Matcher measure = AMOUNT.matcher(lowerCase(size == null ? fullName : fullName + " ; " + size));
        double amount = 0;
        while (measure.find()) {
            amount = amount(Objects.requireNonNull(measure.group(1)), Objects.requireNonNull(measure.group(2)));
        }
        long pieces = PIECES.matcher(measure.replaceAll("#"))
                .results()
                .mapToLong(found -> Long.parseLong(found.group().replaceAll("\\D", "")))
                // A name often repeats its size.
                .distinct()
                .reduce((one, other) -> one * other)
                .orElse(0);
        return new PackSize(amount, pieces, size == null || isOnlyMeasure(size) ? null : Goods.folded(size));
    }

    /// Whether both can describe one pack. An item without any size agrees with all.
    boolean agreesWith(PackSize other) {
        if (isAbsent() || other.isAbsent()) {
            return true;
        }
        if (words != null && other.words != null && !words.equals(other.words)) {
            return false;
        }
        if (!isMeasured() || !other.isMeasured()) {
            return words != null && other.words != null;
        }
        return Math.max(1, pieces) == Math.max(1, other.pieces)
                && (amount == 0
                        || other.amount == 0
                        || Math.abs(amount - other.amount) <= TOLERANCE * Math.max(amount, other.amount));
    }

    private boolean isMeasured() {
        return amount > 0 || pieces > 0;
    }

    private boolean isAbsent() {
        return !isMeasured() && words == null;
    }

    private static boolean isOnlyMeasure(String size) {
        String rest =
                PIECES.matcher(AMOUNT.matcher(lowerCase(size)).replaceAll("#")).replaceAll("#");
        return rest.contains("#") && FILLER.matcher(rest).replaceAll("").isEmpty();
    }

    private static double amount(String number, String unit) {
        double factor = switch (unit) {
            case "mg" -> 0.001;
            case "g", "gr", "克", "ml", "毫升" -> 1;
            case "cl" -> 10;
            case "oz" -> 28.35;
            case "dl" -> 100;
            case "lb", "lbs" -> 453.6;
            case "斤" -> 500;
            default -> unit.startsWith("fl") ? 29.57 : 1_000;
        };
        // No pack is measured in thousandths of a gram, so `1.000 g` has a thousands separator.
        String digits = factor == 1 ? number.replaceFirst("[.,](?=\\d{3}$)", "") : number;
        return Double.parseDouble(digits.replace(',', '.')) * factor;
    }

    private static String lowerCase(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
