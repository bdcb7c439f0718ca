package io.yike.dispatch.offering;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Equipment;
import io.yike.dispatch.delivering.domain.Bag;
import io.yike.dispatch.delivering.domain.BagLabel;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.HandOverCode;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.dispatch.delivering.domain.OwnDelivery;
import io.yike.dispatch.delivering.domain.Unreachable;
import io.yike.dispatch.trips.Trip;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTime;
import io.yike.travel.TravelTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Couriers stand 100 m apart along a street that runs north, and bags wait at both ends.
class PrefetchTravelTimesTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final TravelTime BY_ENGINE = new TravelTime(Duration.ofHours(1), 1);

    private final Engine engine = new Engine();
    private final BatchTravelTimes times = new BatchTravelTimes(engine, Map.of());

    @Test
    void fetchesRoutesForAllOfAFewCouriers() {
        PrefetchTravelTimes.prefetch(times, Mode.RIDING, List.of(bag(1, 0), bag(2, 39)), riders(40));

        assertThat(engine.asked).hasSize(2 * 40 + 2);
        assertThat(travelTime(39, 0)).isEqualTo(BY_ENGINE.duration().toMillis());
    }

    @Test
    void fetchesRoutesOnlyForTheCouriersNearestToAStore() {
        PrefetchTravelTimes.prefetch(times, Mode.RIDING, List.of(bag(1, 0), bag(2, 4_999)), riders(5_000));

        assertThat(engine.asked).hasSize(2 * 100 + 2);
        assertThat(travelTime(99, 0)).isEqualTo(BY_ENGINE.duration().toMillis());
        assertThat(travelTime(100, 0)).isBetween(2_800_000L, 3_000_000L);
        assertThat(travelTime(4_900, 4_999)).isEqualTo(BY_ENGINE.duration().toMillis());
    }

    private long travelTime(int courier, int store) {
        return times.millis(times.number(at(courier)), times.number(store(store)));
    }

    private static List<CourierCandidate> riders(int number) {
        return IntStream.range(0, number)
                .mapToObj(courier -> new CourierCandidate(
                        new Courier(
                                new UUID(1, courier),
                                "Ding",
                                null,
                                null,
                                3,
                                Equipment.UNKNOWN,
                                NOW,
                                NOW,
                                null,
                                NOW,
                                false,
                                0),
                        at(courier),
                        true,
                        3,
                        new Trip(List.of()),
                        0,
                        Duration.ZERO))
                .toList();
    }

    private static Coordinate at(int courier) {
        return new Coordinate(31 + courier * 0.0009, 121);
    }

    private static Coordinate store(int courier) {
        return new Coordinate(31 + courier * 0.0009, 121.00001);
    }

    private static Delivery bag(int number, int courier) {
        DeliveryOrder order = new DeliveryOrder(
                new UUID(4, number),
                new UUID(3, number),
                null,
                null,
                store(courier),
                new Coordinate(31.5, 121.5 + number),
                NOW.plus(Duration.ofMinutes(15)),
                null,
                null,
                Unreachable.RETURN,
                Load.UNKNOWN,
                null,
                0,
                null,
                BagLabel.NONE,
                OwnDelivery.NEVER,
                false,
                null);
        return new Delivery(
                new UUID(2, number),
                order,
                new Bag(NOW, true),
                HandOverCode.of("111111"),
                HandOverCode.of("222222"),
                new DeliveryState.Pending(NOW, null),
                1,
                NOW);
    }

    /// A fake routing engine for which every route takes an hour.
    private static final class Engine implements TravelTimes {

        private final Set<List<Coordinate>> asked = new HashSet<>();

        @Override
        public TravelTime between(Coordinate from, Coordinate to, Mode mode) {
            asked.add(List.of(from, to));
            return BY_ENGINE;
        }
    }
}
