package io.yike.recycling.pickups.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Opening;
import io.yike.kit.time.Span;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Lisbon's clocks go from 01:00 to 02:00 on Sunday, 28 March 2027.
class WeeklyPatternTest {

    private static final ZoneId LISBON = ZoneId.of("Europe/Lisbon");

    @Test
    void keepsTheLocalTimeWhenTheClocksChange() {
        assertThat(sundays(new Opening(9 * 60, 13 * 60), "2027-03-20T12:00:00Z", 2))
                .containsExactly(
                        span("2027-03-21T09:00:00Z", "2027-03-21T13:00:00Z"),
                        span("2027-03-28T08:00:00Z", "2027-03-28T12:00:00Z"));
    }

    @Test
    void givesOneSlotPerWeekWhetherOrNotTodaysHasStarted() {
        Opening morning = new Opening(9 * 60, 13 * 60);

        assertThat(sundays(morning, "2027-03-07T08:59:00Z", 1))
                .containsExactly(span("2027-03-07T09:00:00Z", "2027-03-07T13:00:00Z"));
        assertThat(sundays(morning, "2027-03-07T09:00:00Z", 1))
                .containsExactly(span("2027-03-14T09:00:00Z", "2027-03-14T13:00:00Z"));
    }

    @Test
    void endsANightSlotOnTheNextDay() {
        assertThat(sundays(new Opening(23 * 60, 60), "2027-03-06T12:00:00Z", 1))
                .containsExactly(span("2027-03-07T23:00:00Z", "2027-03-08T01:00:00Z"));
    }

    @Test
    void leavesOutASlotThatTheClockChangeSkips() {
        assertThat(sundays(new Opening(90, 120), "2027-03-27T12:00:00Z", 1)).isEmpty();
    }

    private static List<Span> sundays(Opening hours, String now, int weeks) {
        return new WeeklyPattern(Set.of(DayOfWeek.SUNDAY), hours).windows(Instant.parse(now), weeks, LISBON);
    }

    private static Span span(String start, String end) {
        return new Span(Instant.parse(start), Instant.parse(end));
    }
}
