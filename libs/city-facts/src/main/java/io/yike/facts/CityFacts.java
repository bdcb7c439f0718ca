package io.yike.facts;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The basic settings of one city, which are the same in every service and web app.
/// @param name the name that the web apps show; empty if none is set
/// @param secondName the name in the city's other languages; empty if it is the same
/// @param country the ISO 3166-1 alpha-2 code, which also applies to phone numbers typed without a country code
/// @param languages the ISO 639-1 codes, with the default language first
/// @param centre the point at which maps open, in WGS 84
/// @param bounds the city's bounding box in WGS 84; a point outside it causes a warning
/// @param datum the datum that forms and imports suggest for typed coordinates: `wgs84`, `gcj02` or `bd09`
public record CityFacts(
        String name,
        String secondName,
        String country,
        Currency currency,
        ZoneId zone,
        List<String> languages,
        Optional<Point> centre,
        Optional<Bounds> bounds,
        String datum) {

    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
    private static final Set<String> LANGUAGES = Set.of(Locale.getISOLanguages());
    private static final Set<String> TWELVE_HOUR_COUNTRIES =
            Set.of("US", "PR", "CA", "AU", "NZ", "IN", "PK", "BD", "PH", "MY", "EG", "SA");
    private static final List<String> DATUMS = List.of("wgs84", "gcj02", "bd09");

    public CityFacts {
        languages = List.copyOf(languages);
    }

    /// Coordinates in WGS 84 degrees.
    public record Point(double lat, double lng) {}

    /// Coordinates in WGS 84 degrees.
    public record Bounds(double south, double west, double north, double east) {

        public boolean contains(double lat, double lng) {
            return lat >= south && lat <= north && lng >= west && lng <= east;
        }

        public Point centre() {
            return new Point((south + north) / 2, (west + east) / 2);
        }
    }

    /// Parses and validates the facts. Empty values get the defaults of earlier releases, which are China's.
    ///
    /// @param settings returns the text of `name`, `second-name`, `country`, `currency`, `zone`, `languages`,
    ///     `centre`, `bounds` and `datum`, or an empty string
    /// @throws InvalidSetting naming the key of the first invalid value
    public static CityFacts read(UnaryOperator<String> settings) {
        Optional<Bounds> bounds = text(settings, "bounds").map(CityFacts::bounds);
        String country = country(text(settings, "country").orElse("CN"));
        return new CityFacts(
                text(settings, "name").orElse(""),
                text(settings, "second-name").orElse(""),
                country,
                parseCurrency(settings.apply("currency")),
                zone(text(settings, "zone").orElse("Asia/Shanghai")),
                languages(text(settings, "languages").orElse("zh,en")),
                text(settings, "centre").map(CityFacts::centre).or(() -> bounds.map(Bounds::centre)),
                bounds,
                // The default in mainland China is GCJ-02, because users copy coordinates from maps
                // that use it.
                datum(text(settings, "datum").orElse(country.equals("CN") ? "gcj02" : "wgs84")));
    }

    /// Returns the city's name for a reader of the language, which is given by its ISO 639-1 code.
    public String nameIn(String language) {
        return secondName.isEmpty() || language.equals(languages.getFirst()) ? name : secondName;
    }

    /// Digits of the currency's minor unit: 2 for EUR, 0 for JPY, 3 for KWD.
    public int currencyDigits() {
        return currency.getDefaultFractionDigits();
    }

    /// The default language in this country, which decides how numbers and dates are written.
    public Locale locale() {
        return Locale.of(languages.getFirst(), country);
    }

    /// Whether English texts give times with AM and PM.
    public boolean usesTwelveHourClock() {
        return TWELVE_HOUR_COUNTRIES.contains(country);
    }

    public PhoneNumbers phoneNumbers() {
        return new PhoneNumbers(country);
    }

    private static Optional<String> text(UnaryOperator<String> settings, String key) {
        return Optional.of(settings.apply(key).strip()).filter(text -> !text.isEmpty());
    }

    private static String country(String text) {
        String code = text.toUpperCase(Locale.ROOT);
        if (!COUNTRIES.contains(code)) {
            String advice =
                    intendedCountry(code).map(intended -> "; use " + intended).orElse(", such as CN or PT");
            throw new InvalidSetting("country", "'" + text + "' is not an ISO 3166 country code" + advice);
        }
        return code;
    }

    /// Finds a country by its English name or its three-letter code.
    private static Optional<String> intendedCountry(String text) {
        String name = text.equals("UK") ? "GBR" : text;
        return COUNTRIES.stream()
                .map(code -> Locale.of("", code))
                .filter(locale -> locale.getISO3Country().equals(name)
                        || locale.getDisplayCountry(Locale.ENGLISH).equalsIgnoreCase(name))
                .map(Locale::getCountry)
                .findAny();
    }

    /// Parses an ISO 4217 code. Without one, the currency is CNY.
    public static Currency parseCurrency(String setting) {
        String text = setting.isBlank() ? "CNY" : setting.strip();
        return Currency.getAvailableCurrencies().stream()
                .filter(each -> each.getCurrencyCode().equalsIgnoreCase(text) && each.getDefaultFractionDigits() >= 0)
                .findAny()
                .orElseThrow(() -> new InvalidSetting(
                        "currency", "'" + text + "' is not an ISO 4217 currency code, such as CNY or EUR"));
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new InvalidSetting("zone", "'" + text + "' is not a time zone, such as Europe/Lisbon");
        }
    }

    private static List<String> languages(String text) {
        List<String> codes = Arrays.stream(text.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .distinct()
                .toList();
        if (!LANGUAGES.containsAll(codes)) {
            throw new InvalidSetting("languages", "'" + text + "' is not a list of ISO 639-1 codes, such as pt,en");
        }
        return codes;
    }

    private static Point centre(String text) {
        double[] degrees = degrees("centre", text, 2, "latitude,longitude");
        return new Point(degrees[0], degrees[1]);
    }

    private static Bounds bounds(String text) {
        double[] degrees = degrees("bounds", text, 4, "south,west,north,east");
        if (degrees[0] >= degrees[2] || degrees[1] >= degrees[3]) {
            throw new InvalidSetting("bounds", "in '" + text + "', south must be below north and west below east");
        }
        return new Bounds(degrees[0], degrees[1], degrees[2], degrees[3]);
    }

    /// Parses a comma-separated list of `count` alternating latitudes and longitudes.
    private static double[] degrees(String key, String text, int count, String form) {
        var invalid = new InvalidSetting(key, "'" + text + "' is not " + form + " in decimal degrees");
        String[] parts = text.split(",", -1);
        if (parts.length != count) {
            throw invalid;
        }
        double[] degrees = new double[count];
        for (int index = 0; index < count; index++) {
            try {
                degrees[index] = Double.parseDouble(parts[index]);
            } catch (NumberFormatException e) {
                throw invalid;
            }
            if (!(Math.abs(degrees[index]) <= (index % 2 == 0 ? 90 : 180))) {
                throw invalid;
            }
        }
        return degrees;
    }

    private static String datum(String text) {
        String datum = text.toLowerCase(Locale.ROOT);
        if (!DATUMS.contains(datum)) {
            throw new InvalidSetting("datum", "'" + text + "' is not one of " + String.join(", ", DATUMS));
        }
        return datum;
    }
}
