package io.yike.tables;

import java.text.Normalizer;
import java.util.Currency;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The signs, codes and words that people write beside an amount. All are in lower case.
public final class CurrencySigns {

    /// The currencies of each word that the JDK's locale data lacks.
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("元", "CNY TWD HKD MOP"),
            Map.entry("圆", "CNY"),
            Map.entry("块", "CNY"),
            Map.entry("rmb", "CNY"),
            Map.entry("yuan", "CNY"),
            Map.entry("円", "JPY"),
            Map.entry("yen", "JPY"),
            Map.entry("euro", "EUR"),
            Map.entry("euros", "EUR"),
            Map.entry("kr", "SEK NOK DKK ISK"),
            Map.entry("zł", "PLN"),
            Map.entry("kč", "CZK"),
            Map.entry("rs", "INR PKR LKR NPR"),
            Map.entry("rp", "IDR"),
            Map.entry("rm", "MYR"),
            Map.entry("tl", "TRY"),
            Map.entry("руб", "RUB BYN"),
            Map.entry("грн", "UAH"),
            Map.entry("원", "KRW"),
            Map.entry("đ", "VND"),
            Map.entry("บาท", "THB"),
            Map.entry("lei", "RON MDL"));

    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .map(currency -> currency.getCurrencyCode().toLowerCase(Locale.ROOT))
            .collect(Collectors.toUnmodifiableSet());
    private static final Pattern SYMBOL = Pattern.compile("[a-z]{0,3}\\p{Sc}");
    private static final Pattern IN_HEADING =
            Pattern.compile("\\p{Sc}|[元円]|(?<![a-z])(?:rmb|yuan|yen|euros?|eur|cny|jpy|usd|gbp|brl|chf)(?![a-z])");
    private static final Map<String, Set<String>> BY_CURRENCY = new ConcurrentHashMap<>();

    private CurrencySigns() {}

    static boolean isSign(String text) {
        return WORDS.containsKey(text)
                || CODES.contains(text)
                || SYMBOL.matcher(text).matches();
    }

    /// The sign in a heading such as `Preço (€)`.
    public static Optional<String> inHeading(String heading) {
        Matcher sign = IN_HEADING.matcher(normal(heading));
        return sign.find() ? Optional.ofNullable(sign.group()) : Optional.empty();
    }

    /// Whether the sign is empty or can stand for the currency.
    ///
    /// @param currency ISO 4217
    public static boolean allows(String sign, String currency) {
        return sign.isEmpty()
                || WORDS.getOrDefault(sign, "").contains(currency)
                || BY_CURRENCY.computeIfAbsent(currency, CurrencySigns::lookUp).contains(sign);
    }

    private static Set<String> lookUp(String code) {
        Currency currency = Currency.getInstance(code);
        Set<String> countries = Set.of(Locale.getISOCountries());
        Set<String> signs = new HashSet<>(Set.of(normal(code)));
        Locale.availableLocales()
                .filter(locale ->
                        countries.contains(locale.getCountry()) && currency.equals(Currency.getInstance(locale)))
                .map(locale -> normal(currency.getSymbol(locale)))
                .forEach(symbol -> {
                    signs.add(symbol);
                    // Also accept the sign without its letter prefix, such as $ for R$ in Brazil.
                    if (SYMBOL.matcher(symbol).matches()) {
                        signs.add(symbol.substring(symbol.length() - 1));
                    }
                });
        return Set.copyOf(signs);
    }

    private static String normal(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
