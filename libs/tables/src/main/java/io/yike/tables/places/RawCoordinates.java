package io.yike.tables.places;

import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.text.Normalizer;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Latitude and longitude as written in a file. They may be swapped, and may use any datum.
public record RawCoordinates(double north, double east) {

    private static final Pattern SEPARATOR = Pattern.compile("[,;/\\s]+");
    private static final Pattern DECORATION =
            Pattern.compile("[()\\[\\]【】:]|东经|北纬|经度|纬度|(?<![A-Z])[EN](?![A-Z])", Pattern.CASE_INSENSITIVE);

    /// Matches what precedes a point's coordinates in Well-Known Text, as in `SRID=4326;POINT (8.6 41.1)`.
    static final Pattern WKT_PREFIX = Pattern.compile("(?i)^(?:SRID=[0-9]+;)?(?:MULTI)?POINT ?(?:ZM?|M)? ?");

    private static final Pattern HEIGHT = Pattern.compile("^(\\(+[-0-9.]+ [-0-9.]+)(?: [-0-9.]+){1,2}\\)");

    /// Decimal degrees, the most common notation.
    private static final Pattern DECIMAL = Pattern.compile("[-+]?[0-9]{1,3}\\.[0-9]{1,30}(?:[eE][-+]?[0-9]{1,2})?");

    /// A negative number in a spreadsheet's accounting formats: `(8.611)` or `8.611-`.
    private static final Pattern ACCOUNTING = Pattern.compile("\\([0-9.]+\\)|[0-9.]+-");

    /// Matches both coordinates in one cell with decimal commas, as in `41,151; -8,611`.
    private static final Pattern COMMA_PAIR = Pattern.compile("(-?[0-9]+),([0-9]+)[,;/\\s]+(-?[0-9]+),([0-9]+)");

    /// Matches an angle such as `121.4737`, `121°28'25.3"` or `西经8.61`. O means west (Portuguese oeste).
    private static final Pattern ANGLE = Pattern.compile(
            "(-|西经|南纬|[WSO])?([0-9]{1,3}(?:\\.[0-9]+)?)"
                    + "(?:[°度](?:([0-9]{1,2}(?:\\.[0-9]+)?)(?:['’′分](?:([0-9]{1,2}(?:\\.[0-9]+)?)(?:\"|”|″|秒|['’′]{2})?)?)?)?)?([WSO])?");

    /// Parses two columns, or one column with both values. Returns empty if a value is missing or both are zero.
    public static Optional<RawCoordinates> read(Map<String, String> fields) {
        String place = withoutWkt(fields.getOrDefault("place", ""));
        String[] both = place.isEmpty() ? new String[] {""} : split(plain(place).strip());
        Optional<Double> east = angle(fields.getOrDefault("longitude", both[0]));
        Optional<Double> north = angle(fields.getOrDefault("latitude", both.length > 1 ? both[1] : ""));
        return east.isEmpty() || north.isEmpty() || (east.get() == 0 && north.get() == 0)
                ? Optional.empty()
                : Optional.of(new RawCoordinates(north.get(), east.get()));
    }

    /// Removes the word of Well-Known Text before a point, and the height after it.
    static String withoutWkt(String cell) {
        Matcher prefix = WKT_PREFIX.matcher(cell);
        return prefix.find() ? HEIGHT.matcher(prefix.replaceFirst("")).replaceFirst("$1)") : cell;
    }

    private static String[] split(String place) {
        Matcher pair = COMMA_PAIR.matcher(place);
        return SEPARATOR.split(pair.matches() ? pair.replaceFirst("$1.$2 $3.$4") : place, 2);
    }

    /// Normalises the text, and accepts `º` and `˚` as degree signs.
    private static String plain(String text) {
        String normal = Normalizer.normalize(text.replaceAll("[º˚]", "°").replace('\u2212', '-'), Normalizer.Form.NFKC);
        return DECORATION.matcher(normal).replaceAll("");
    }

    /// Parses an angle in degrees. A comma is always the decimal mark, because no angle reaches 1,000.
    private static Optional<Double> angle(String written) {
        String text = written.replace(',', '.');
        if (DECIMAL.matcher(text).matches()) {
            return Optional.of(Double.valueOf(text));
        }
        if (ACCOUNTING.matcher(text).matches()) {
            return angle(text.replaceAll("[()-]", "")).map(degrees -> -degrees);
        }
        Matcher angle = ANGLE.matcher(plain(text).replaceAll("\\s", ""));
        if (!angle.matches()) {
            return Optional.empty();
        }
        double degrees = number(angle.group(2)) + number(angle.group(3)) / 60 + number(angle.group(4)) / 3600;
        return Optional.of(angle.group(1) == null && angle.group(5) == null ? degrees : -degrees);
    }

    private static double number(@Nullable String digits) {
        return digits == null ? 0 : Double.parseDouble(digits);
    }

    /// Converts to a point in the city. Swaps latitude and longitude if only the swapped point lies in the city.
    public Optional<Coordinate> within(Area city, Datum datum) {
        return asWritten(city, datum).or(() -> swapped().asWritten(city, datum));
    }

    public Optional<Coordinate> asWritten(Area city, Datum datum) {
        try {
            return areInRange() ? Optional.of(datum.toWgs84(north, east)).filter(city::contains) : Optional.empty();
        } catch (IllegalArgumentException shiftedOffTheEarth) {
            return Optional.empty();
        }
    }

    public boolean areInRange() {
        return Math.abs(north) <= 90 && Math.abs(east) <= 180;
    }

    public RawCoordinates swapped() {
        return new RawCoordinates(/* north= */ east, /* east= */ north);
    }
}
