package io.yike.recycling.schedules.domain;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/// A bin's calendar. It does not depend on the last visit: counted from there, weekends and delays would push more and
/// more bins onto the same days.
///
/// A visit on a day without work moves to the next working day, unless another visit follows within two days.
///
/// @param week which of the `everyWeeks` weeks has the visits, counted from 0 and from Monday, 29 December 1969
public record VisitDays(Set<DayOfWeek> weekdays, int everyWeeks, int week) {

    public static final int DAYS_TO_WAIT_FOR_THE_NEXT = 2;

    public VisitDays {
        weekdays = Set.copyOf(weekdays);
        if (weekdays.isEmpty() || week < 0 || week >= everyWeeks) {
            throw new IllegalArgumentException("No visit on " + weekdays + " in week " + week + " of " + everyWeeks);
        }
    }

    /// Reads the days as they are stored.
    ///
    /// @param weekdayBits Monday is the lowest bit
    public static VisitDays of(int weekdayBits, int everyWeeks, int week) {
        return new VisitDays(
                Arrays.stream(DayOfWeek.values())
                        .filter(day -> (weekdayBits & bit(day)) != 0)
                        .collect(Collectors.toSet()),
                everyWeeks,
                week);
    }

    public int weekdayBits() {
        return weekdays.stream().mapToInt(VisitDays::bit).sum();
    }

    private static int bit(DayOfWeek day) {
        return 1 << (day.getValue() - 1);
    }

    /// Whether these days still are what the schedule asks for, on days when crews work.
    public boolean fits(Schedule schedule, WorkingDays working) {
        boolean worked = working.weekdays().containsAll(weekdays);
        return switch (schedule) {
            case Schedule.OnWeekdays(var named) -> everyWeeks == 1 && weekdays.equals(named);
            case Schedule.EveryWeeks(int weeks) -> worked && everyWeeks == weeks && weekdays.size() == 1;
            case Schedule.TimesAWeek(int times) ->
                worked
                        && everyWeeks == 1
                        && weekdays.size() == Math.min(times, working.weekdays().size());
        };
    }

    /// Returns the first visit on or after a day.
    public LocalDate firstVisit(LocalDate from, WorkingDays working) {
        LocalDate day = from;
        while (!isVisit(day, working)) {
            day = day.plusDays(1);
        }
        return day;
    }

    /// Returns the next visit after a complete emptying. A late emptying also serves the visits that fell due
    /// meanwhile. An early one replaces the visit that was due if it falls in the second half of the gap before it.
    ///
    /// @param due the next visit before this emptying
    public LocalDate nextVisit(LocalDate due, LocalDate emptiedOn, WorkingDays working) {
        if (!emptiedOn.isBefore(due)) {
            return firstVisit(emptiedOn.plusDays(1), working);
        }
        LocalDate previous = due.minusDays(1);
        while (!isVisit(previous, working)) {
            previous = previous.minusDays(1);
        }
        boolean secondHalf = ChronoUnit.DAYS.between(previous, emptiedOn) > ChronoUnit.DAYS.between(emptiedOn, due);
        return secondHalf ? firstVisit(due.plusDays(1), working) : due;
    }

    private boolean isVisit(LocalDate day, WorkingDays working) {
        if (!working.includes(day)) {
            return false;
        }
        for (LocalDate off = day.minusDays(1); !working.includes(off); off = off.minusDays(1)) {
            if (isInCalendar(off) && !isFollowedSoon(off, working)) {
                return true;
            }
        }
        return isInCalendar(day);
    }

    private boolean isFollowedSoon(LocalDate off, WorkingDays working) {
        return off.plusDays(1)
                .datesUntil(off.plusDays(DAYS_TO_WAIT_FOR_THE_NEXT + 1))
                .anyMatch(day -> isInCalendar(day) && working.includes(day));
    }

    private boolean isInCalendar(LocalDate day) {
        // Day 0 was a Thursday.
        return weekdays.contains(day.getDayOfWeek())
                && Math.floorMod(Math.floorDiv(day.toEpochDay() + 3, 7), everyWeeks) == week;
    }
}
