package io.yike.kit.wire;

import io.yike.contracts.event.WeeklyOpening;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Constants and times as they stand in rows and on the wire. What may be absent is null there, and stays so.
public final class WireValues {

    private static final int EARLIEST_YEAR = 1970;
    private static final int LATEST_YEAR = 9999;

    private WireValues() {}

    /// `left_at_door` for `LEFT_AT_DOOR`.
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static @Nullable String wordOrNull(@Nullable Enum<?> constant) {
        return constant == null ? null : word(constant);
    }

    /// The constant of that name.
    ///
    /// @param word one of the type's, in lower case
    public static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    public static <E extends Enum<E>> @Nullable E constantOrNull(Class<E> type, @Nullable String word) {
        return word == null ? null : constant(type, word);
    }

    public static OffsetDateTime time(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }

    public static @Nullable OffsetDateTime timeOrNull(@Nullable Instant instant) {
        return instant == null ? null : time(instant);
    }

    /// A time that a request names and the database can hold.
    ///
    /// @param field for the problem
    /// @throws ProblemException 400 otherwise
    public static Instant instant(String field, OffsetDateTime time) {
        if (time.getYear() < EARLIEST_YEAR || time.getYear() > LATEST_YEAR) {
            throw new ProblemException(Problem.malformed(field, "out_of_range", "must be of our times"));
        }
        return time.toInstant();
    }

    public static @Nullable Instant instantOrNull(String field, @Nullable OffsetDateTime time) {
        return time == null ? null : instant(field, time);
    }

    /// The time of a day as a clock shows it, `18:30`.
    ///
    /// @param minute 0 to 1440 after midnight
    public static String clock(int minute) {
        return String.format(Locale.ROOT, "%02d:%02d", minute / 60, minute % 60);
    }

    /// Minutes after midnight.
    public static int minute(String clock) {
        return Integer.parseInt(clock.substring(0, 2)) * 60 + Integer.parseInt(clock.substring(3));
    }

    /// A usual week as events tell it, in its order.
    public static List<WeeklyOpening> week(OpeningHours hours) {
        return Arrays.stream(DayOfWeek.values())
                .flatMap(day -> hours.weekly().getOrDefault(day, List.of()).stream()
                        .sorted(Comparator.comparingInt(Opening::opensMinute))
                        .map(opening ->
                                new WeeklyOpening(day.getValue(), opening.opensMinute(), opening.closesMinute())))
                .toList();
    }
}
