package io.yike.booking.facilities.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.Money;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PricingTest {

    /// 8 January 2027 is a Friday.
    @ParameterizedTest
    @CsvSource({"2027-01-08T22:00, 32000", "2027-01-07T22:00, 8000", "2027-01-09T00:00, 20000"})
    void pricesANightByTheDayOnWhichItBegins(LocalDateTime start, long fee) {
        Money none = Money.zero("CNY");
        Rate fridayNight = new Rate(8000, false, Set.of(DayOfWeek.FRIDAY), 20 * 60, 2 * 60, null);
        Pricing hall = new Pricing(none, new Money(2000, "CNY"), none, List.of(), List.of(fridayNight));

        assertThat(hall.fee(new Pricing.Use(start, Duration.ofHours(4), Set.of()))
                        .amount())
                .isEqualTo(fee);
    }
}
