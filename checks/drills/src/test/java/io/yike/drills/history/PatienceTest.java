package io.yike.drills.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class PatienceTest {

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final Patience patience = new Patience(RequestObserver.NONE, time.withZone(ZoneOffset.UTC));

    @Test
    void aSlowRestartIsNoStuckOrder() {
        send("a").answered(503, new byte[0]);
        pass(300, false);
        pass(59, true);
        send("a").answered(201, new byte[0]);

        assertThat(patience.downtime()).isEqualTo(Duration.ofMinutes(5));
        assertThat(patience.check().rowsChecked()).isOne();
        assertThat(patience.check().violations()).isEmpty();
    }

    @Test
    void anOrderThatWaitsAMinuteOnHealthyServicesIsAViolation() {
        send("a").answered(503, new byte[0]);
        var unanswered = send("b");
        pass(30, true);
        pass(100, false);
        pass(30, true);
        send("a").answered(201, new byte[0]);
        unanswered.unanswered(new IOException("timed out"));

        assertThat(patience.check().violations())
                .containsExactly(
                        "the order with the key a of shop waited 60 s", "the order with the key b of shop waited 60 s");
    }

    @Test
    void aRepeatedRequestDoesNotContinueTheWaitOfItsOrder() {
        send("a").answered(201, new byte[0]);
        pass(100, true);
        send("a").answered(201, new byte[0]);

        assertThat(patience.check().violations()).isEmpty();
    }

    @Test
    void timeCountsAgainIfAPartNeverRecovers() {
        for (int minute = 0; minute < 15; minute++) {
            pass(60, false);
        }

        assertThat(patience.healthyTime()).isEqualTo(Instant.EPOCH.plus(Duration.ofMinutes(5)));
    }

    private RequestObserver.Attempt send(String key) {
        return patience.sent("shop", "POST", "/v1/orders", key);
    }

    private void pass(int seconds, boolean isHealthy) {
        now = now.plusSeconds(seconds);
        patience.recordHealth(isHealthy);
    }
}
