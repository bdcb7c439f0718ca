package io.yike.recycling.collecting.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Span;
import io.yike.recycling.telemetry.domain.FillRules;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NextChanceTest {

    private static final FillRules RULES = new FillRules(20, 80, Duration.ofHours(3));

    /// Two crews that overlap, and together work from 7:00 to 15:00 on weekdays.
    private static final WorkingTime WEEKDAYS = new WorkingTime(
            ZoneOffset.UTC,
            day -> day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0
                    ? List.of()
                    : List.of(new Span(at(day, 7), at(day, 12)), new Span(at(day, 9), at(day, 15))));

    private static Instant at(LocalDate day, int hour) {
        return day.atTime(hour, 0).toInstant(ZoneOffset.UTC);
    }

    /// @param day of January 2027, whose 8th is a Friday
    private static Instant at(int day, int hour) {
        return at(LocalDate.of(2027, 1, day), hour);
    }

    @ParameterizedTest
    @CsvSource({"7, 8, 7, 11", "7, 13, 8, 8", "7, 22, 8, 10", "8, 13, 11, 8"})
    void countsOnlyWorkingTime(int day, int hour, int chanceDay, int chanceHour) {
        assertThat(NextChance.of(RULES, WEEKDAYS, at(day, hour)).at()).isEqualTo(at(chanceDay, chanceHour));
    }

    @Test
    void sendsACrewBeforeTheWeekendOnlyIfTheBinWouldNotLast() {
        NextChance friday = NextChance.of(RULES, WEEKDAYS, at(8, 13));

        assertThat(friday.cause(40, at(10, 12))).contains(Cause.SOON_FULL);
        assertThat(friday.cause(85, at(10, 12))).contains(Cause.FULL);
        assertThat(friday.cause(85, at(12, 12))).isEmpty();
        assertThat(friday.cause(10, at(10, 12))).as("nearly empty").isEmpty();
    }

    @Test
    void aFullBinNeedsNoForecast() {
        NextChance friday = NextChance.of(RULES, WEEKDAYS, at(8, 13));

        assertThat(friday.cause(80, null)).contains(Cause.FULL);
        assertThat(friday.cause(79, null)).isEmpty();
        assertThat(friday.cause(90, at(30, 12))).contains(Cause.FULL);
    }
}
