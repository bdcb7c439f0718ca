package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {

    private final SteppedClock clock = new SteppedClock();
    private final Confirmations confirmations = new Confirmations(clock);

    @Test
    void countsEachOrderOnceFromTheStartOfTheFaults() {
        confirmations.add("before");
        confirmations.faultsBegin();
        confirmations.add("before");
        confirmations.add("during");
        confirmations.add("during");
        confirmations.faultsEnd();
        confirmations.add("after");

        assertThat(confirmations.duringFaults()).isEqualTo(1);
        assertThat(confirmations.count()).isEqualTo(2);
    }

    @Test
    void measuresTheSilenceAtTheStartAndAcrossTheEnd() {
        confirmations.add("before");
        clock.advance(Duration.ofSeconds(99));
        confirmations.faultsBegin();
        clock.advance(Duration.ofSeconds(10));
        confirmations.add("first");
        assertThat(confirmations.longestSilence()).hasSeconds(10);

        clock.advance(Duration.ofSeconds(15));
        confirmations.add("first");
        clock.advance(Duration.ofSeconds(5));
        confirmations.faultsEnd();
        assertThat(confirmations.longestSilence()).hasSeconds(20);

        clock.advance(Duration.ofSeconds(5));
        confirmations.add("second");
        assertThat(confirmations.longestSilence()).hasSeconds(25);
    }
}
