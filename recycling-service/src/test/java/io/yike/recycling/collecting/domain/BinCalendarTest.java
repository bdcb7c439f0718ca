package io.yike.recycling.collecting.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.recycling.schedules.domain.WorkingDays;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BinCalendarTest {

    private static final LocalDate MONDAY = LocalDate.of(2027, 1, 11);
    private static final LocalDate FRIDAY = MONDAY.plusDays(4);
    private static final Set<DayOfWeek> FIVE_DAYS = EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    private static final WorkingDays WORKING = new WorkingDays(FIVE_DAYS, Set.of());

    /// Due on Friday, every four weeks.
    private static final BinCalendar DUE =
            BinCalendar.start(everyFourWeeksFrom(FRIDAY), MONDAY, null, ZoneOffset.UTC, WORKING);

    private static final LocalDate LATER = MONDAY.plusDays(22);

    private static VisitDays everyFourWeeksFrom(LocalDate day) {
        return new VisitDays(Set.of(day.getDayOfWeek()), 4, Math.floorMod(Math.floorDiv(day.toEpochDay() + 3, 7), 4));
    }

    private static BinCalendar spreadAgain(WorkingDays working) {
        return DUE.changed(everyFourWeeksFrom(LATER), false, MONDAY, MONDAY, working);
    }

    @Test
    void keepsThePromisedVisitAndThenFollowsItsNewDays() {
        BinCalendar spread = spreadAgain(WORKING);
        BinCalendar visited = spread.visited(FRIDAY.atStartOfDay().toInstant(ZoneOffset.UTC), ZoneOffset.UTC, WORKING);

        assertThat(spread.nextVisit()).isEqualTo(FRIDAY);
        assertThat(visited.nextVisit()).isEqualTo(LATER);
        assertThat(visited.visited(null, ZoneOffset.UTC, WORKING).nextVisit())
                .as("after a correction")
                .isEqualTo(FRIDAY);
    }

    @Test
    void comesEarlierIfTheCrewsGiveUpItsWeekday() {
        var fourDays = new WorkingDays(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.THURSDAY), Set.of());

        assertThat(spreadAgain(fourDays).nextVisit()).isEqualTo(FRIDAY.minusDays(1));
    }

    @Test
    void aHolidayMovesThePromisedVisitOnlyToTheNextWorkingDay() {
        BinCalendar spread = spreadAgain(WORKING);

        assertThat(spread.changed(spread.days(), false, MONDAY, MONDAY, new WorkingDays(FIVE_DAYS, Set.of(FRIDAY)))
                        .nextVisit())
                .isEqualTo(MONDAY.plusDays(7));
        assertThat(spread.changed(spread.days(), false, MONDAY, MONDAY, new WorkingDays(FIVE_DAYS, Set.of(MONDAY)))
                        .nextVisit())
                .isEqualTo(FRIDAY);
    }

    @Test
    void aNewScheduleReplacesThePromise() {
        assertThat(DUE.changed(everyFourWeeksFrom(LATER), true, MONDAY, MONDAY, WORKING)
                        .nextVisit())
                .isEqualTo(LATER);
    }
}
