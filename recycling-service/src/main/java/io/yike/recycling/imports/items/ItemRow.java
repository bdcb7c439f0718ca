package io.yike.recycling.imports.items;

import io.yike.facts.CityFacts;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.recycling.imports.ListedTexts;
import io.yike.tables.Cells;
import io.yike.tables.CurrencySigns;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A usable row of a list of bulky items.
///
/// @param names the first is in the city's first language, as far as the scripts tell
/// @param fee in minor units
/// @param common the common kind of item that the row names
record ItemRow(TableRow row, BilingualName names, long fee, Optional<ItemEstimate> common) implements Named {

    private static final int LONGEST_NAME = 80;
    private static final BigDecimal HIGHEST_FEE = BigDecimal.valueOf(100_000_000);
    private static final Set<String> OTHER_SCRIPTS = Set.of("zh", "ja", "ko", "ru", "uk", "el", "ar", "he", "th");

    /// Matches a weight limit in a name, as in "Dumbbell (10-20kg)".
    private static final Pattern KILOGRAMS = Pattern.compile("(?i)(?<![0-9.,])([0-9]{1,3}) ?kg(?!.*kg)");

    /// Returns the usable rows, and skips the others.
    static List<ItemRow> readAll(ListFile file, CityFacts city) {
        Map<String, ItemRow> rows = new LinkedHashMap<>();
        for (TableRow row : file.rows()) {
            String name = withVariant(row, "name");
            String second = withVariant(row, "secondName");
            Optional<Long> fee = fee(file, row, city);
            if (name.isEmpty()) {
                file.skip(row, "name_missing");
            } else if (fee.isEmpty()) {
                file.skip(row, ListFile.cell(row, "fee").isEmpty() ? "fee_missing" : "price_invalid");
            } else {
                boolean wantsLatin = !OTHER_SCRIPTS.contains(city.languages().getFirst());
                boolean isSwapped = !second.isEmpty()
                        && ItemColumns.isLatin(name) != wantsLatin
                        && ItemColumns.isLatin(second) == wantsLatin;
                String first = isSwapped ? second : name;
                String other = isSwapped ? name : second;
                ItemRow item = new ItemRow(
                        row,
                        new BilingualName(first, other.isEmpty() || other.equals(first) ? null : other),
                        fee.get(),
                        ItemEstimate.findCommon(List.of(name, second)));
                if (rows.putIfAbsent(key(name), item) != null) {
                    file.skip(row, "room_twice");
                }
            }
        }
        return List.copyOf(rows.values());
    }

    /// Signs count, because "2 m" and "2 m+" are different items.
    static String key(String name) {
        return ListedTexts.plain(name).replaceAll("\\s", "");
    }

    /// The size stays whole if the name is too long, because it tells the rows apart.
    private static String withVariant(TableRow row, String field) {
        String name = ListFile.cell(row, field);
        String variant = Cells.cut(ListFile.cell(row, "variant"), LONGEST_NAME / 2);
        String suffix = name.isEmpty() || variant.isEmpty() ? "" : " (" + variant + ")";
        return Cells.cut(name, LONGEST_NAME - suffix.length()) + suffix;
    }

    private static Optional<Long> fee(ListFile file, TableRow row, CityFacts city) {
        String cell = ListFile.cell(row, "fee");
        if (ItemColumns.hint("free").isIn(cell) && cell.chars().noneMatch(Character::isDigit)) {
            return Optional.of(0L);
        }
        String currency = city.currency().getCurrencyCode();
        String headingSign =
                CurrencySigns.inHeading(file.table().heading().text("fee")).orElse("");
        return Figure.read(Figure.withoutUnit(cell), file.table().decimalMark())
                .filter(figure -> CurrencySigns.allows(figure.sign().isEmpty() ? headingSign : figure.sign(), currency))
                .map(figure -> figure.value().movePointRight(city.currencyDigits()))
                .filter(minor -> minor.signum() >= 0 && minor.compareTo(HIGHEST_FEE) <= 0)
                // A fraction of the smallest coin means that a thousands separator was read as the decimal mark.
                .filter(minor -> minor.stripTrailingZeros().scale() <= 0)
                .map(BigDecimal::longValue);
    }

    Optional<Integer> litres(ListFile file) {
        return ListedTexts.litres(
                        ListFile.cell(row, "litres"),
                        file.table().heading().text("litres"),
                        file.table().decimalMark())
                .filter(litres -> litres <= 20_000);
    }

    Optional<Integer> grams(ListFile file) {
        return Figure.find(ListFile.cell(row, "kilograms"), file.table().decimalMark())
                .map(kilograms -> kilograms.doubleValue() * 1000)
                .filter(grams -> grams >= 1 && grams <= 2_000_000)
                .map(grams -> (int) Math.round(grams));
    }

    /// Returns the weight limit in the name. That of a washing machine is its load.
    Optional<Integer> gramsInName() {
        Matcher weight = KILOGRAMS.matcher(ListedTexts.plain(String.join(" ", names.all())));
        return common.isEmpty() && weight.find()
                ? Optional.of(1000 * Integer.parseInt(Objects.requireNonNull(weight.group(1))))
                        .filter(grams -> grams > 0)
                : Optional.empty();
    }

    /// Returns the row's values by field, without empty ones.
    Map<String, String> values(ListFile file, CityFacts city) {
        Map<String, String> values = new HashMap<>();
        values.put("fee", BigDecimal.valueOf(fee, city.currencyDigits()).toPlainString());
        values.put("secondName", Objects.requireNonNullElse(secondName(), ""));
        values.put("keywords", ListFile.cell(row, "keywords"));
        litres(file).ifPresent(litres -> values.put("litres", litres + " l"));
        grams(file).ifPresent(grams -> values.put("kilograms", grams + " g"));
        values.values().removeIf(String::isEmpty);
        return values;
    }
}
