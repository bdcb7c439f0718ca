package io.yike.booking.facilities;

import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts time spans and opening hours to and from PostgreSQL ranges.
public final class Ranges {

    private static final Pattern TIMES = Pattern.compile("[\\[(]\"?([^\",]*)\"?,\"?([^\")]*)\"?[)\\]]");
    private static final Pattern MINUTES = Pattern.compile("\\[(\\d+),(\\d+)\\)");

    private static final DateTimeFormatter POSTGRES = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .appendLiteral(' ')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendOffset("+HH:mm", "+00")
            .toFormatter();

    private Ranges() {}

    /// Reads the span in the columns `NAME_start` and `NAME_end`.
    public static Span span(Row row, String name) throws SQLException {
        return new Span(row.instant(name + "_start"), row.instant(name + "_end"));
    }

    /// Formats the spans as a SQL parameter that is cast to `tstzmultirange`.
    public static String multirange(Collection<Span> spans) {
        return spans.stream()
                .map(span -> "[" + span.start() + "," + span.end() + ")")
                .collect(Collectors.joining(",", "{", "}"));
    }

    /// Parses the text form of a `tstzmultirange`.
    public static List<Span> spans(String multirange) {
        return TIMES.matcher(multirange)
                .results()
                .map(found -> new Span(instant(found.group(1)), instant(found.group(2))))
                .toList();
    }

    /// Formats opening periods as elements of an `int4range[]` of minutes. A period may end on the next day, and
    /// adjacent periods stay separate.
    ///
    /// @param midnight the minute at which the periods' day starts
    public static Stream<String> minutes(Collection<Opening> openings, int midnight) {
        return openings.stream()
                .map(opening ->
                        "\"[" + (midnight + opening.opensMinute()) + "," + (midnight + opening.endMinute()) + ")\"");
    }

    /// Parses the text form of an `int4range[]`, and returns the opening periods that start on the day of `midnight`.
    public static List<Opening> openings(String ranges, int midnight) {
        return MINUTES.matcher(ranges)
                .results()
                .map(found -> new int[] {minute(found.group(1)) - midnight, minute(found.group(2)) - midnight})
                .filter(opening -> opening[0] >= 0 && opening[0] < Opening.MINUTES_PER_DAY)
                .map(opening -> new Opening(
                        opening[0],
                        opening[1] > Opening.MINUTES_PER_DAY ? opening[1] - Opening.MINUTES_PER_DAY : opening[1]))
                .toList();
    }

    /// Formats weekly hours as a SQL parameter that is cast to `int4range[]`, in minutes from Monday.
    static String week(OpeningHours hours) {
        return hours.weekly().entrySet().stream()
                .flatMap(day -> minutes(day.getValue(), firstMinuteOf(day.getKey())))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /// Parses what [#week] has formatted.
    static Map<DayOfWeek, List<Opening>> weekly(String week) {
        Map<DayOfWeek, List<Opening>> weekly = new EnumMap<>(DayOfWeek.class);
        for (DayOfWeek day : DayOfWeek.values()) {
            weekly.put(day, openings(week, firstMinuteOf(day)));
        }
        return weekly;
    }

    private static int firstMinuteOf(DayOfWeek day) {
        return (day.getValue() - 1) * Opening.MINUTES_PER_DAY;
    }

    private static int minute(@Nullable String text) {
        return Integer.parseInt(Objects.requireNonNull(text));
    }

    private static Instant instant(@Nullable String text) {
        return OffsetDateTime.parse(Objects.requireNonNull(text), POSTGRES).toInstant();
    }
}
