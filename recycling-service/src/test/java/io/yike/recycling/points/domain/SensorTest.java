package io.yike.recycling.points.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SensorTest {

    private static final UUID NETWORK = UUID.randomUUID();
    private static final Sensor SENSOR = new Sensor(NETWORK, "a1", 1200, 200);

    @ParameterizedTest
    @CsvSource({"1200, 0", "1260, 0", "700, 50", "333, 86.7", "200, 100", "30, 100"})
    void turnsADistanceIntoAFillLevel(double millimetres, double percent) {
        assertThat(SENSOR.fillPercent(millimetres)).contains(percent);
    }

    @ParameterizedTest
    @ValueSource(doubles = {-1, 0, 2401, 65_535})
    void ignoresADistanceOutsideTheBin(double millimetres) {
        assertThat(SENSOR.fillPercent(millimetres)).isEmpty();
    }

    @Test
    void needsBothDistancesOrNone() {
        assertThat(new Sensor(NETWORK, "a1", null, null).hasValidDistances()).isTrue();
        assertThat(new Sensor(NETWORK, "a1", null, null).fillPercent(700)).isEmpty();
        assertThat(new Sensor(NETWORK, "a1", 1200, null).hasValidDistances()).isFalse();
    }
}
