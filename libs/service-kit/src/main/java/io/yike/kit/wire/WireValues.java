package io.yike.kit.wire;

import io.yike.contracts.event.ListedDay;
import io.yike.contracts.event.WeeklyOpening;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts enum constants and times to and from their database and wire formats. Absent values stay null.
public final class WireValues {

    private static final int EARLIEST_YEAR = 1970;
    private static final int LATEST_YEAR = 9999;

    private static final int MAX_SPECIAL_DAYS = 366;

    private WireValues() {}

    /// Returns the wire value of a constant, such as `left_at_door` for `LEFT_AT_DOOR`.
    public static String wireValue(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static @Nullable String wireValueOrNull(@Nullable Enum<?> constant) {
        return constant == null ? null : wireValue(constant);
    }

    /// Returns the enum constant with the given wire value.
    /// @param wireValue the name of one of the type's constants, in lower case
    public static <E extends Enum<E>> E constant(Class<E> type, String wireValue) {
        return Enum.valueOf(type, wireValue.toUpperCase(Locale.ROOT));
    }

    public static <E extends Enum<E>> @Nullable E constantOrNull(Class<E> type, @Nullable String wireValue) {
        return wireValue == null ? null : constant(type, wireValue);
    }

    public static OffsetDateTime time(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }

    public static @Nullable OffsetDateTime timeOrNull(@Nullable Instant instant) {
        return instant == null ? null : time(instant);
    }

    /// Converts a time from a request, and checks that the database can store it.
    ///
    /// @param field the field name to report in the problem
    /// @throws ProblemException 400 if the year is out of range
    public static Instant instant(String field, OffsetDateTime time) {
        if (time.getYear() < EARLIEST_YEAR || time.getYear() > LATEST_YEAR) {
            throw new ProblemException(Problem.malformed(field, "out_of_range", "must be in the years 1970 to 9999"));
        }
        return time.toInstant();
    }

    public static @Nullable Instant instantOrNull(String field, @Nullable OffsetDateTime time) {
        return time == null ? null : instant(field, time);
    }

    /// Formats a time of day, e.g. `18:30`.
    ///
    /// @param minute 0 to 1440 after midnight
    public static String clock(int minute) {
        return String.format(Locale.ROOT, "%02d:%02d", minute / 60, minute % 60);
    }

    /// Parses a time of day to minutes after midnight.
    public static int minute(String clock) {
        return Integer.parseInt(clock.substring(0, 2)) * 60 + Integer.parseInt(clock.substring(3));
    }

    /// The regular weekly hours in the format used by events, in order.
    public static List<WeeklyOpening> week(OpeningHours hours) {
        return Arrays.stream(DayOfWeek.values())
                .flatMap(day -> openings(day, hours.weekly().getOrDefault(day, List.of())).stream())
                .toList();
    }

    /// The exceptions and followed holidays in the format used by events, in order; null if there are none. They start
    /// with yesterday, whose periods may last into today.
    public static @Nullable List<ListedDay> specialDays(OpeningHours hours, LocalDate today) {
        List<ListedDay> days = hours.withHolidaysAsExceptions().exceptions().entrySet().stream()
                .filter(day -> !day.getKey().isBefore(today.minusDays(1)))
                .sorted(Map.Entry.comparingByKey())
                .limit(MAX_SPECIAL_DAYS)
                .map(day -> new ListedDay(
                        day.getKey().toString(), openings(day.getKey().getDayOfWeek(), day.getValue())))
                .toList();
        return days.isEmpty() ? null : days;
    }

    private static List<WeeklyOpening> openings(DayOfWeek day, List<Opening> openings) {
        return openings.stream()
                .sorted(Comparator.comparingInt(Opening::opensMinute))
                .map(opening -> new WeeklyOpening(day.getValue(), opening.opensMinute(), opening.closesMinute()))
                .toList();
    }
}
