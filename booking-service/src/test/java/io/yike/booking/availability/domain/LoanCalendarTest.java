package io.yike.booking.availability.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests loans at a facility whose opening hours pass midnight.
class LoanCalendarTest {

    private static final LocalDate FRIDAY = LocalDate.parse("2027-01-08");
    private static final Instant EARLIER = Instant.parse("2027-01-04T12:00:00Z");
    private static final List<Opening> NIGHT = List.of(new Opening(18 * 60, 2 * 60));

    private final LoanCalendar calendar = new LoanCalendar(
            new OpeningHours(Map.of(DayOfWeek.THURSDAY, NIGHT, DayOfWeek.FRIDAY, NIGHT), Map.of()), ZoneOffset.UTC);

    @Test
    void startsALoanAtItsOwnDaysOpening() {
        Instant opening = Instant.parse("2027-01-08T18:00:00Z");

        assertThat(calendar.startOn(FRIDAY, EARLIER)).isEqualTo(opening);
        assertThat(calendar.loanOn(FRIDAY, 7, EARLIER))
                .contains(new Span(opening, Instant.parse("2027-01-15T23:59:00Z")));
    }

    @Test
    void countsTheDayAfterANightAsClosed() {
        assertThat(calendar.loanOn(FRIDAY.plusDays(1), 7, EARLIER)).isEmpty();
        assertThat(calendar.dueAfter(FRIDAY, 1)).isEqualTo("2027-01-14T23:59:00Z");
    }

    @Test
    void startsALoanAtOnceAfterMidnight() {
        assertThat(calendar.loanOn(FRIDAY, 7, Instant.parse("2027-01-08T00:40:00Z"))
                        .map(Span::start))
                .contains(Instant.parse("2027-01-08T01:00:00Z"));
    }

    @Test
    void startsAtMidnightIfTheFacilityIsAlwaysOpen() {
        assertThat(new LoanCalendar(OpeningHours.always(), ZoneOffset.UTC).startOn(FRIDAY, EARLIER))
                .isEqualTo("2027-01-08T00:00:00Z");
    }
}
