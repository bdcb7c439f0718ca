package io.yike.recycling.collecting.domain;

import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.recycling.schedules.domain.WorkingDays;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Where a bin stands in its calendar.
///
/// @param nextVisit the first visit on or after `from`; it stays while it is overdue
/// @param from the day after the last visit that was served. With it, a removed holiday gives its visit back
/// @param countedAt the time of the last visit that was counted; null if there was none
/// @param previousFrom `from` before that visit
public record BinCalendar(
        VisitDays days,
        LocalDate nextVisit,
        LocalDate from,
        @Nullable Instant countedAt,
        LocalDate previousFrom) {

    /// Starts a calendar. An earlier visit does not count, except that the bin is not due again on the same day.
    public static BinCalendar start(
            VisitDays days, LocalDate first, @Nullable Instant visitedAt, ZoneId zone, WorkingDays working) {
        LocalDate from = visitedAt == null
                ? first
                : later(first, LocalDate.ofInstant(visitedAt, zone).plusDays(1));
        return new BinCalendar(days, days.firstVisit(from, working), from, visitedAt, from);
    }

    /// Applies new days or holidays from `first` on. An overdue visit stays due.
    ///
    /// @param isNewSchedule otherwise the next visit comes no later than it was promised, even on other days
    public BinCalendar changed(
            VisitDays newDays, boolean isNewSchedule, LocalDate today, LocalDate first, WorkingDays working) {
        if (nextVisit.isBefore(today)) {
            return new BinCalendar(newDays, nextVisit, from, countedAt, previousFrom);
        }
        LocalDate newFrom = later(from, newDays.equals(days) ? today : first);
        LocalDate visit = newDays.firstVisit(newFrom, working);
        LocalDate next = isNewSchedule || !visit.isAfter(nextVisit) ? visit : promised(visit, newFrom, working);
        return new BinCalendar(newDays, next, newFrom, countedAt, previousFrom);
    }

    /// Returns the working day for the promised visit. It moves back from a weekday that the crews have given up, and
    /// forward from a holiday.
    ///
    /// @param following the calendar's next visit, which is later
    private LocalDate promised(LocalDate following, LocalDate earliest, WorkingDays working) {
        if (working.includes(nextVisit)) {
            return nextVisit;
        }
        if (!working.weekdays().contains(nextVisit.getDayOfWeek())) {
            for (LocalDate day = nextVisit; !day.isBefore(earliest); day = day.minusDays(1)) {
                if (working.includes(day)) {
                    return day;
                }
            }
        }
        return following.isAfter(nextVisit.plusDays(VisitDays.DAYS_TO_WAIT_FOR_THE_NEXT))
                ? working.after(nextVisit)
                : following;
    }

    /// Counts the bin's last visit. If that is older than the counted one, a correction has undone the counted one.
    public BinCalendar visited(@Nullable Instant at, ZoneId zone, WorkingDays working) {
        if (Objects.equals(at, countedAt)) {
            return this;
        }
        if (at == null || (countedAt != null && at.isBefore(countedAt))) {
            LocalDate due = days.firstVisit(previousFrom, working);
            // The undone visit may have been a promised one, between the calendar's days.
            boolean wasEarlier = from.isAfter(previousFrom) && !due.isBefore(from);
            return new BinCalendar(days, wasEarlier ? from.minusDays(1) : due, previousFrom, at, previousFrom);
        }
        LocalDate day = LocalDate.ofInstant(at, zone);
        LocalDate next = days.nextVisit(nextVisit, day, working);
        return new BinCalendar(
                days,
                next,
                next.equals(nextVisit) ? from : later(day, nextVisit).plusDays(1),
                at,
                from);
    }

    private static LocalDate later(LocalDate one, LocalDate other) {
        return one.isAfter(other) ? one : other;
    }
}
