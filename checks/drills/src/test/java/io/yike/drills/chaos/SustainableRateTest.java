package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class SustainableRateTest {

    private static final Duration TIME = Duration.ofSeconds(90);
    private static final ChaosRun.Options DEFAULT_RATE = new ChaosRun.Options(TIME, 1, OptionalDouble.empty(), 1);

    @Test
    void killsLeaveLessForOrders() {
        assertThat(SustainableRate.ordersPerSecond(2, 1, 10, TIME)).isBetween(0.8, 0.9);
        assertThat(SustainableRate.ordersPerSecond(2, 1, 0, TIME)).isBetween(2.1, 2.2);
        assertThat(SustainableRate.ordersPerSecond(1, 2, 200, TIME)).isZero();
    }

    @Test
    void warnsOnlyIfTheRequestedRateIsTooHigh() {
        assertThat(SustainableRate.warning(2, withRate(5), 10))
                .hasValueSatisfying(line -> assertThat(line).contains("about 0.8 orders/s", "of 5.0 orders/s"));
        assertThat(SustainableRate.rate(2, withRate(5), 10)).isEqualTo(5);
        assertThat(SustainableRate.warning(8, withRate(5), 10)).isEmpty();
    }

    @Test
    void defaultsToTheRateThatTheMachineSustains() {
        assertThat(SustainableRate.rate(2, DEFAULT_RATE, 10)).isEqualTo(0.4);
        assertThat(SustainableRate.warning(2, DEFAULT_RATE, 10))
                .hasValueSatisfying(line -> assertThat(line).contains("0.4 orders/s are placed", "not the usual 5"));
        assertThat(SustainableRate.rate(1, DEFAULT_RATE, 200)).isEqualTo(0.3);
        assertThat(SustainableRate.rate(10, DEFAULT_RATE, 10)).isEqualTo(5);
        assertThat(SustainableRate.warning(10, DEFAULT_RATE, 10)).isEmpty();
    }

    @Test
    void paysForOneStartPerQuotaOfOrdersInAPacedRun() {
        var paced = new ChaosRun.Options(Duration.ofMinutes(5), 1, OptionalDouble.empty(), 1);

        assertThat(SustainableRate.rate(2, paced, 0)).isEqualTo(0.8);
        assertThat(SustainableRate.rate(10, paced, 0)).isEqualTo(5);
    }

    private static ChaosRun.Options withRate(double ordersPerSecond) {
        return new ChaosRun.Options(TIME, 1, OptionalDouble.of(ordersPerSecond), 1);
    }
}
