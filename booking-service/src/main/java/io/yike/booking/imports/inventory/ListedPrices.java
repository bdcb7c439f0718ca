package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Rate;
import io.yike.facts.CityFacts;
import io.yike.payments.Money;
import io.yike.tables.CurrencySigns;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.YesOrNo;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the prices of a list, after asking what its price column means.
///
/// It asks because most prices in inventories are replacement costs.
final class ListedPrices {

    private static final BigDecimal HIGHEST = BigDecimal.valueOf(100_000_000);
    private static final Pattern ABOVE_ZERO = Pattern.compile("[1-9]");
    private static final Pattern FREE = Pattern.compile(
            "|[-–—/]|free(?: of charge)?|no (?:charge|cost|fee)|none|gr[aá]tis|gratuit[oa]|isent[oa]|sem custos?|免费|不收费|无",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    private static final Set<DayOfWeek> WEEKEND = Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);

    private final ListFile file;
    private final CityFacts city;
    private final String per;

    private ListedPrices(ListFile file, CityFacts city, String per) {
        this.file = file;
        this.city = city;
        this.per = per;
    }

    /// Asks the question `pricePer` if any row has a price.
    ///
    /// @param meanings the options, the likeliest first
    static ListedPrices ask(ListFile file, CityFacts city, String... meanings) {
        String field = file.table().heading().has("price") ? "price" : "weekendPrice";
        List<Example> examples = ListFile.examples(
                file.rows().stream()
                        .filter(row -> ListFile.hasFailed(row, field)
                                || hasWordsForPrice(row)
                                || ABOVE_ZERO.matcher(ListFile.cell(row, field)).find()),
                row -> row.fields().getOrDefault(field, ""));
        if (examples.isEmpty()) {
            return new ListedPrices(file, city, "none");
        }
        String heading = file.table().heading().text(field);
        List<Option> options = Stream.of(meanings)
                .map(meaning -> new Option(meaning, heading, meaning.equals(meanings[0]) ? examples : List.of()))
                .toList();
        return new ListedPrices(file, city, file.ask("pricePer", "The file has prices", options));
    }

    private List<String> chargedFields() {
        return per.equals("none") ? List.of("deposit") : List.of("price", "weekendPrice", "deposit");
    }

    /// Whether a cell that would be charged has a failed formula, or a number that is no amount in the city's currency.
    boolean isUnreadable(TableRow row) {
        return (!per.equals("none") && hasWordsForPrice(row))
                || chargedFields().stream()
                        .anyMatch(field -> ListFile.hasFailed(row, field)
                                || (amount(row, field).isEmpty()
                                        && ListFile.cell(row, field).chars().anyMatch(Character::isDigit)));
    }

    /// A price such as `on request` or `?` does not mean that the resource is free.
    private static boolean hasWordsForPrice(TableRow row) {
        String cell = row.fields().getOrDefault("price", "");
        return cell.chars().noneMatch(Character::isDigit) && !FREE.matcher(cell).matches() && !YesOrNo.isNo(cell);
    }

    /// Whether the row has a weekend price, although only prices per hour or day can differ by weekday.
    boolean hasUnusableWeekendPrice(TableRow row) {
        return (per.equals("booking") || per.equals("deposit"))
                && amount(row, "weekendPrice")
                        .filter(weekend -> !weekend.equals(amount(row, "price").orElse(0L)))
                        .isPresent();
    }

    /// Returns what a resource's rows charge, by field. A price's meaning is part of its value.
    Map<String, String> values(List<TableRow> rows) {
        Map<String, String> values = new HashMap<>();
        for (String field : chargedFields()) {
            price(rows, field)
                    .ifPresent(price -> values.put(
                            field,
                            BigDecimal.valueOf(price.amount(), city.currencyDigits())
                                    + (field.equals("deposit") ? "" : "/" + per)));
        }
        return values;
    }

    /// Returns the amounts that a row charges, in minor units, by the name of the price.
    Map<String, String> preview(TableRow row) {
        Map<String, String> amounts = new HashMap<>();
        for (String field : chargedFields()) {
            String name = field.equals("price") ? (per.equals("deposit") ? "deposit" : per + "Price") : field;
            amount(row, field).ifPresent(amount -> amounts.put(name, amount.toString()));
        }
        return amounts;
    }

    private Optional<Long> amount(TableRow row, String field) {
        return Figure.read(
                        Figure.withoutUnit(ListFile.cell(row, field)),
                        file.table().decimalMark())
                .filter(figure -> CurrencySigns.allows(figure.sign(), currency()))
                .map(figure -> figure.value().movePointRight(city.currencyDigits()))
                .filter(minor -> minor.signum() >= 0 && minor.compareTo(HIGHEST) <= 0)
                .map(minor -> minor.setScale(0, RoundingMode.HALF_UP).longValue());
    }

    private String currency() {
        return city.currency().getCurrencyCode();
    }

    private Optional<Money> price(List<TableRow> rows, String field) {
        return InventoryCells.mostCommon(
                        rows, row -> amount(row, field).map(String::valueOf).orElse(""))
                .map(amount -> new Money(Long.parseLong(amount), currency()));
    }

    /// Returns the prices with those of a resource's rows; null if it stays free. Empty cells remove nothing.
    @Nullable Pricing apply(@Nullable Pricing current, List<TableRow> rows) {
        Money zero = Money.zero(currency());
        Pricing free = new Pricing(zero, zero, zero, List.of(), List.of());
        Pricing before = Objects.requireNonNullElse(current, free);
        Optional<Money> price = price(rows, "price");
        boolean isPerDay = per.equals("day");
        List<Rate> rates = new ArrayList<>(before.rates());
        price.filter(_ -> isPerDay).ifPresent(daily -> put(rates, Rate.on(Set.of(), daily.amount(), true)));
        price(rows, "weekendPrice")
                .filter(_ -> isPerDay || per.equals("hour"))
                .ifPresent(weekend -> put(rates, Rate.on(WEEKEND, weekend.amount(), isPerDay)));
        Pricing after = new Pricing(
                price.filter(_ -> per.equals("booking")).orElse(before.perBooking()),
                price.filter(_ -> per.equals("hour")).orElse(before.perHour()),
                price.filter(_ -> per.equals("deposit"))
                        .or(() -> price(rows, "deposit"))
                        .orElse(before.deposit()),
                before.refunds(),
                rates);
        return current == null && after.equals(free) ? null : after;
    }

    /// Replaces the rate with the same conditions, or adds it before any rate without conditions. Rates cannot mix
    /// hours and days, so those of the other unit are dropped.
    private static void put(List<Rate> rates, Rate rate) {
        rates.removeIf(other -> other.perDay() != rate.perDay());
        for (int i = 0; i < rates.size(); i++) {
            Rate other = rates.get(i);
            if (other.group() == null && other.coversWholeDays()) {
                if (other.days().equals(rate.days())) {
                    rates.set(i, rate);
                    return;
                }
                if (other.days().isEmpty()) {
                    rates.add(i, rate);
                    return;
                }
            }
        }
        rates.add(rate);
    }
}
