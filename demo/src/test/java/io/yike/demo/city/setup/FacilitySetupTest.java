package io.yike.demo.city.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class FacilitySetupTest {

    @Test
    void theSpecialDayIsNeverAmongTheComingDays() {
        assertThat(specialDayAt("2026-06-01T00:00:00Z")).isEqualTo(LocalDate.of(2027, 1, 1));
        assertThat(specialDayAt("2026-12-31T17:00:00Z")).isEqualTo(LocalDate.of(2028, 1, 1));
    }

    private static LocalDate specialDayAt(String now) {
        var clock = Clock.fixed(Instant.parse(now), ZoneOffset.UTC);
        return FacilitySetup.newYearsDay(clock).getDate();
    }
}
