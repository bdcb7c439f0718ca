package io.yike.booking.facilities.domain;

import java.time.DayOfWeek;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A price per hour or per loan day, with the conditions under which it applies.
///
/// @param amount in minor units
/// @param days empty for every day
/// @param fromMinute the minute of the day from which it applies
/// @param toMinute the minute until which it applies; before `fromMinute` for the night
/// @param group null for all residents
public record Rate(
        long amount,
        boolean perDay,
        Set<DayOfWeek> days,
        int fromMinute,
        int toMinute,
        @Nullable String group) {

    public static final int MINUTES_PER_DAY = 24 * 60;

    public Rate {
        days = Set.copyOf(days);
    }

    /// Returns a rate for all residents and all hours of these days.
    public static Rate on(Set<DayOfWeek> days, long amount, boolean perDay) {
        return new Rate(amount, perDay, days, 0, MINUTES_PER_DAY, null);
    }

    public boolean coversWholeDays() {
        return fromMinute == 0 && toMinute == MINUTES_PER_DAY;
    }

    /// Hours that pass midnight belong to the day on which they begin.
    boolean matches(DayOfWeek day, int minute, Set<String> groups) {
        boolean isAfterMidnight = toMinute <= fromMinute && minute < toMinute;
        return (days.isEmpty() || days.contains(isAfterMidnight ? day.minus(1) : day))
                && (group == null || groups.contains(group))
                && (isAfterMidnight || (minute >= fromMinute && (minute < toMinute || toMinute <= fromMinute)));
    }
}
