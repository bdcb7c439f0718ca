package io.yike.demo.city.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class OrderTimesTest {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    private static final Instant MIDNIGHT =
            LocalDate.of(2026, 12, 23).atStartOfDay(ZONE).toInstant();
    private static final Instant WEEK_AGO = MIDNIGHT.minus(Duration.ofDays(7));

    @Test
    void givesTheOriginalsTimesOfTheDayInsteadOfAddingThem() {
        var evening = MIDNIGHT.plus(Duration.ofHours(19));

        var plan = OrderTimes.plan(WEEK_AGO, evening, 30, ZONE, 1);

        assertThat(plan.originals())
                .hasSize(30)
                .allMatch(MIDNIGHT::isBefore)
                .doesNotContainAnyElementsOf(plan.copies());
        assertThat(plan.copies())
                .hasSize(OrderTimes.between(WEEK_AGO, evening, ZONE, 1).size() - 30);
    }

    @Test
    void keepsAnEarlyMorningComparableWithTheWeekBefore() {
        var early = Duration.ofHours(4);

        var plan = OrderTimes.plan(WEEK_AGO, MIDNIGHT.plus(early), 30, ZONE, 1);

        assertThat(plan.originals()).hasSize(30).allMatch(MIDNIGHT::isBefore);
        assertThat(plan.copies()).filteredOn(WEEK_AGO.plus(early)::isAfter).hasSizeBetween(25, 35);
    }

    @Test
    void keepsEveryOrderWithinItsDayAtAnyHourOfTheWeek() {
        for (int minutes = 0; minutes < 7 * 24 * 60; minutes += 59) {
            var until = MIDNIGHT.plus(Duration.ofMinutes(minutes));
            var day = LocalDate.ofInstant(until, ZONE);

            var plan = OrderTimes.plan(until.minus(Duration.ofDays(7)), until, 30, ZONE, 1);

            assertThat(plan.originals())
                    .hasSize(30)
                    .allMatch(time -> LocalDate.ofInstant(time, ZONE).equals(day) && !time.isAfter(until));
            assertThat(plan.copies())
                    .doesNotHaveDuplicates()
                    .allMatch(time -> time.isBefore(until)
                            && LocalDate.ofInstant(time.plus(Duration.ofMinutes(30)), ZONE)
                                    .equals(LocalDate.ofInstant(time, ZONE)));
        }
    }
}
