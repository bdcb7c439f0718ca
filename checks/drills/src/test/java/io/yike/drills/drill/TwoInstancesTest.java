package io.yike.drills.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TwoInstancesTest {

    @Test
    void measuresOnlyTheGapsThatOverlapTheOutage() {
        assertThat(longestGap(0, 99, 105, 101, 108, 111, 200)).isEqualTo(4);
    }

    @Test
    void countsAGapAcrossEitherEndInFull() {
        assertThat(longestGap(96, 103, 107, 111)).isEqualTo(7);
        assertThat(longestGap(99, 103, 107, 115)).isEqualTo(8);
    }

    @Test
    void countsUntilTheEndIfNothingSucceedsAgain() {
        assertThat(longestGap(99, 101)).isEqualTo(9);
        assertThat(longestGap()).isEqualTo(10);
    }

    private static long longestGap(long... successes) {
        return new TwoInstances.Outage("order-service", Instant.ofEpochSecond(100), Instant.ofEpochSecond(110))
                .longestGap(LongStream.of(successes)
                        .mapToObj(Instant::ofEpochSecond)
                        .toList())
                .toSeconds();
    }
}
