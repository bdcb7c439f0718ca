package io.yike.drills.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.demo.city.api.RequestObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficTest {

    private Instant now = Instant.EPOCH;
    private final InstantSource time = () -> now;
    private final Traffic traffic = new Traffic(RequestObserver.NONE, time.withZone(ZoneOffset.UTC));

    @Test
    void measuresAnOutageFromTheFirstWaitingOrderToTheNextAcknowledgement() {
        var warmingUp = traffic.sent("shop", "POST", "/v1/orders", "a");
        now = now.plusSeconds(20);
        warmingUp.answered(201, new byte[0]);
        now = now.plusSeconds(100);
        place("b", 503, "");
        now = now.plusSeconds(3);
        traffic.sent("shop", "POST", "/v1/orders", "b").unanswered(new IOException("reset"));
        place("b", 409, "idempotency_key_in_progress");
        now = now.plusSeconds(4);
        place("b", 201, "");

        var totals = traffic.totals();
        assertThat(totals.withoutService()).isEqualTo(Duration.ofSeconds(7));
        assertThat(totals.acknowledged()).isEqualTo(2);
        assertThat(totals.failedOrders()).isZero();
        assertThat(totals.failedRequests()).isEmpty();
        assertThat(totals.retriedStatuses()).isEqualTo(Map.of(0, 1, 409, 1, 503, 1));
    }

    @Test
    void countsServerErrorsAndUnservedOrdersButNoBusinessRefusal() {
        place("refused", 422, "");
        place("broken", 500, "");
        place("unserved", 503, "");
        now = now.plusSeconds(180);
        traffic.gaveUp("/v1/orders", "503");
        traffic.close();

        var totals = traffic.totals();
        assertThat(totals.failedOrders()).isEqualTo(2);
        assertThat(totals.failedRequests()).hasSize(2);
        assertThat(totals.withoutService()).isEqualTo(Duration.ofMinutes(3));
    }

    @Test
    void doesNotTakeARepeatedResponseForANewOrder() {
        place("a", 201, "");
        var fault = now.plusSeconds(1);
        now = now.plusSeconds(2);
        place("a", 201, "");

        assertThat(traffic.acknowledged()).isOne();
        assertThat(traffic.firstAcknowledgedAfter(fault)).isEmpty();
    }

    private void place(String key, int status, String body) {
        traffic.sent("shop", "POST", "/v1/orders", key).answered(status, body.getBytes(UTF_8));
    }
}
