package io.yike.tables;

import java.text.DecimalFormatSymbols;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// A country's spreadsheet conventions, used where a file's own content is ambiguous.
public record Conventions(DecimalMark decimalMark, DateOrder dateOrder) {

    private static final Map<String, Conventions> BY_COUNTRY = new ConcurrentHashMap<>();

    /// The part that a date begins with.
    public enum DateOrder {
        YEAR,
        DAY,
        MONTH
    }

    /// The conventions of most of the country's languages, from the JDK's locale data.
    ///
    /// @param country ISO 3166-1 alpha-2
    public static Conventions of(String country) {
        return BY_COUNTRY.computeIfAbsent(country, Conventions::lookUp);
    }

    private static Conventions lookUp(String country) {
        List<Locale> locales = Locale.availableLocales()
                .filter(locale -> locale.getCountry().equals(country))
                .map(locale -> Locale.of(locale.getLanguage(), country))
                .distinct()
                .toList();
        boolean hasComma = holdsForMost(
                locales, locale -> DecimalFormatSymbols.getInstance(locale).getDecimalSeparator() == ',');
        DateOrder order = holdsForMost(locales, locale -> datePattern(locale).startsWith("d"))
                ? DateOrder.DAY
                : country.equals("US")
                                || holdsForMost(
                                        locales, locale -> datePattern(locale).startsWith("M"))
                        ? DateOrder.MONTH
                        : DateOrder.YEAR;
        return new Conventions(hasComma ? DecimalMark.COMMA : DecimalMark.POINT, order);
    }

    private static boolean holdsForMost(List<Locale> locales, Predicate<Locale> test) {
        return locales.stream().filter(test).count() * 2 > locales.size();
    }

    private static String datePattern(Locale locale) {
        return DateTimeFormatterBuilder.getLocalizedDateTimePattern(
                FormatStyle.SHORT, null, IsoChronology.INSTANCE, locale);
    }
}
