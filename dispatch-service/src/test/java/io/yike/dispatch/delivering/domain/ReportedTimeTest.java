package io.yike.dispatch.delivering.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReportedTimeTest {

    private static final Instant NOW = Instant.parse("2026-11-23T10:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void isNowUnlessItIsToldLater() {
        assertThat(ReportedTime.told(null, NOW)).contains(new ReportedTime(NOW, NOW));
        assertThat(ReportedTime.told(NOW.minus(MINUTE), NOW)).contains(new ReportedTime(NOW.minus(MINUTE), NOW));
        assertThat(ReportedTime.told(NOW.minus(MINUTE), NOW).orElseThrow().isToldLater())
                .isTrue();
    }

    @Test
    void aClockThatIsOffALittleIsNoFault() {
        assertThat(ReportedTime.told(NOW.plus(MINUTE), NOW)).contains(new ReportedTime(NOW, NOW));
        assertThat(new ReportedTime(NOW, NOW).after(NOW.plus(MINUTE)))
                .contains(new ReportedTime(NOW.plus(MINUTE), NOW));
    }

    @Test
    void cannotHaveHappenedLongAgoNorLaterNorBeforeWhatWasDoneBefore() {
        assertThat(ReportedTime.told(NOW.minus(Duration.ofHours(25)), NOW)).isEmpty();
        assertThat(ReportedTime.told(NOW.plus(Duration.ofMinutes(3)), NOW)).isEmpty();
        assertThat(new ReportedTime(NOW.minus(MINUTE), NOW).after(NOW.plus(Duration.ofMinutes(2))))
                .isEmpty();
    }
}
