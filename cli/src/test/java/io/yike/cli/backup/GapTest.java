package io.yike.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class GapTest {

    @Test
    void beginsAtTheLatestHeartbeatOfARestoredServer() {
        var gap = Gap.of(List.of(stored(100, 5000, 5000, false), stored(900, 5001, 5001, false)));

        assertThat(gap).contains(new Gap(at(900), at(5001)));
    }

    @Test
    void followsTheServicesThatNoticedAFailover() {
        var gap = Gap.of(
                List.of(stored(100, 130, 5000, true), stored(105, 135, 5000, true), stored(4990, 5000, 5000, false)));

        assertThat(gap).contains(new Gap(at(100), at(135)));
    }

    @Test
    void ignoresAnEarlierLoss() {
        var gap = Gap.of(List.of(stored(100, 130, 200, true), stored(9000, 9030, 9100, true)));

        assertThat(gap).contains(new Gap(at(9000), at(9030)));
    }

    private static Gap.Stored stored(long from, long until, long handled, boolean isNoticed) {
        return new Gap.Stored(at(from), at(until), at(handled), isNoticed);
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
