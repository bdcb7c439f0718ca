package io.yike.order.ordering.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedTimesTest {

    private static final Duration TWO_HOURS = Duration.ofHours(2);

    @ParameterizedTest
    @CsvSource({"10, 12", "18, 20", "19, 33", "20, 34", "25, 34", "33, 35"})
    void countsOnlyOpenHours(int from, int deadline) {
        ClosedTimes night = new ClosedTimes(List.of(period(20, 32)), null);

        assertThat(night.afterOpenFor(TWO_HOURS, hour(from))).isEqualTo(hour(deadline));
    }

    @Test
    void aReopeningKeepsTheTimeThatWasLostAndIgnoresAnOlderChange() {
        ClosedTimes closed = ClosedTimes.NONE
                .changed(List.of(new ClosedTimes.Period(hour(11), null)), hour(11))
                .orElseThrow();

        ClosedTimes reopened = closed.changed(List.of(period(20, 32)), hour(14)).orElseThrow();

        assertThat(reopened.afterOpenFor(TWO_HOURS, hour(10))).isEqualTo(hour(15));
        assertThat(reopened.changed(List.of(), hour(12))).isEmpty();
    }

    @Test
    void waitsAWeekForAStoreThatDoesNotReopen() {
        ClosedTimes closed = new ClosedTimes(List.of(new ClosedTimes.Period(hour(11), null)), hour(11));

        Instant deadline = closed.afterOpenFor(TWO_HOURS, hour(10));

        assertThat(deadline).isEqualTo(hour(11 + 7 * 24));
        assertThat(closed.staysClosedAt(deadline)).isTrue();
    }

    @Test
    void theUsualClosingTimeExcusesOnlyABuyerWhoHadNoOpenTime() {
        ClosedTimes night = new ClosedTimes(List.of(period(20, 32)), null);

        assertThat(night.keepsBuyerWaiting(hour(19), hour(22))).isFalse();
        assertThat(night.keepsBuyerWaiting(hour(21), hour(22))).isTrue();
        assertThat(night.keepsBuyerWaiting(hour(21), hour(33))).isFalse();
    }

    private static ClosedTimes.Period period(int start, int end) {
        return new ClosedTimes.Period(hour(start), hour(end));
    }

    private static Instant hour(int hours) {
        return Instant.parse("2026-11-23T00:00:00Z").plus(Duration.ofHours(hours));
    }
}
