package io.yike.dispatch.delivering;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.travel.Coordinate;
import io.yike.travel.LocalTravelTimes;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RideDistancesTest {

    private static final Coordinate STORE = new Coordinate(31, 121);
    private static final Coordinate HOME = new Coordinate(31.0009, 121);

    @Test
    void followsTheStreets() {
        assertThat(new RideDistances(new Route(true)).between(STORE, HOME)).isEqualTo(520);
    }

    @Test
    void isTheStraightLineWhereNoStreetIsKnown() {
        assertThat(new RideDistances(new Route(false)).between(STORE, HOME)).isBetween(99.0, 101.0);
    }

    private record Route(boolean isByRoad) implements LocalTravelTimes {

        @Override
        public TravelTime between(Coordinate from, Coordinate to, Mode mode) {
            return new TravelTime(Duration.ofMinutes(2), 520, isByRoad);
        }

        @Override
        public double leastSecondsPerMetre(Mode mode) {
            return 0;
        }
    }
}
