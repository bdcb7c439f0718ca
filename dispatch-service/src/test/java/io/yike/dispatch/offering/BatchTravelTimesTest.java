package io.yike.dispatch.offering;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.AssignmentInput.WaitingDelivery;
import io.yike.dispatch.assignment.Bundling;
import io.yike.dispatch.assignment.LeastTotalLateness;
import io.yike.dispatch.assignment.Plan;
import io.yike.dispatch.assignment.WaitingPlaces;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.streets.StreetMap;
import io.yike.travel.streets.StreetTravelTimes;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BatchTravelTimesTest {

    private static final Instant NOW = Instant.parse("2026-11-23T04:00:00Z");
    private static final Duration FARTHEST = Duration.ofMinutes(30);

    private final Random random = new Random(7);
    private final BatchTravelTimes times = new BatchTravelTimes(StraightLineTravelTimes.DEFAULTS, Map.of());

    @Test
    void estimatesUnfetchedRoutesByStraightLine() {
        Coordinate here = place();
        Coordinate there = place();

        long millis = times.millis(times.number(here), times.number(there));

        assertThat(millis)
                .isBetween(
                        StraightLineTravelTimes.DEFAULTS
                                        .between(here, there, Mode.RIDING)
                                        .duration()
                                        .toMillis()
                                - 1,
                        StraightLineTravelTimes.DEFAULTS
                                        .between(here, there, Mode.RIDING)
                                        .duration()
                                        .toMillis()
                                + 1);
        assertThat(times.millis(times.number(here), times.number(here))).isZero();
    }

    /// The banks of a river are 400 m apart, and the bridge is 2 km to the east.
    @Test
    void offersTheBagToTheCourierOnTheSameBank() {
        Coordinate store = new Coordinate(0, 0);
        Coordinate door = new Coordinate(0, 0.004);
        Coordinate across = new Coordinate(-0.0036, 0);
        Coordinate sameBank = new Coordinate(0, 0.008);
        StreetMap river =
                StreetMap.of(List.of(List.of(store, new Coordinate(0, 0.018), new Coordinate(-0.0036, 0.018), across)));
        BatchTravelTimes roads = new BatchTravelTimes(StreetTravelTimes.on(river, Set.of(Mode.RIDING)), Map.of());

        assertThat(roads.needsPrefetch()).isFalse();
        assertThat(chosen(times, store, door, List.of(across, sameBank))).isEqualTo(across);
        assertThat(chosen(roads, store, door, List.of(across, sameBank))).isEqualTo(sameBank);
    }

    private static Coordinate chosen(
            BatchTravelTimes times, Coordinate store, Coordinate door, List<Coordinate> couriers) {
        WaitingDelivery bag = new WaitingDelivery(
                new UUID(2, 0), times.number(store), times.number(door), NOW, NOW.plusSeconds(300), Set.of());
        List<AvailableCourier> available = IntStream.range(0, couriers.size())
                .mapToObj(i ->
                        new AvailableCourier(new UUID(1, i), times.number(couriers.get(i)), NOW, true, 3, List.of()))
                .toList();
        Plan plan = policy().plan(new AssignmentInput(NOW, List.of(bag), available, times));
        return couriers.get((int) plan.matches().getFirst().courierId().getLeastSignificantBits());
    }

    private static LeastTotalLateness policy() {
        return new LeastTotalLateness(
                Duration.ofMinutes(5),
                FARTHEST,
                Duration.ofSeconds(60),
                Duration.ofSeconds(90),
                Duration.ofMinutes(60),
                new Bundling(Duration.ofMinutes(1), Duration.ofMinutes(8), Duration.ofMinutes(3)));
    }

    /// A full matrix of travel times between the places of 10,000 couriers would take 900 MB.
    @Test
    void plansForTenThousandCouriersInLittleMemory() {
        List<AvailableCourier> couriers = IntStream.range(0, 10_000)
                .mapToObj(courier ->
                        new AvailableCourier(new UUID(1, courier), times.number(place()), NOW, true, 3, List.of()))
                .toList();
        List<WaitingDelivery> waiting = IntStream.range(0, 300)
                .mapToObj(bag -> new WaitingDelivery(
                        new UUID(2, bag),
                        times.number(place()),
                        times.number(place()),
                        NOW,
                        NOW.plus(Duration.ofMinutes(15)),
                        Set.of()))
                .toList();
        LeastTotalLateness policy = policy();
        long before = allocated();

        Plan plan = policy.plan(new AssignmentInput(NOW, waiting, couriers, times));

        assertThat(plan.matches()).hasSizeGreaterThan(250);
        // The measurement counts all allocated bytes, including garbage.
        assertThat(allocated() - before).isLessThan(200_000_000);
    }

    /// A naive search, which compares each courier at each store with all others, would take hours.
    @Test
    @Tag("extended")
    void findsWaitingPlacesForTenThousandCouriers() {
        List<Integer> stores =
                IntStream.range(0, 300).mapToObj(_ -> times.number(place())).toList();
        Map<UUID, Integer> idle = new HashMap<>();
        IntStream.range(0, 10_000).forEach(courier -> idle.put(new UUID(1, courier), times.number(place())));

        Map<UUID, Integer> moved = new WaitingPlaces(times, stores, FARTHEST.toMillis()).of(idle);

        assertThat(moved).isNotEmpty().hasSizeLessThan(stores.size());
    }

    private static long allocated() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /// Returns a random place in a city about 30 km wide.
    private Coordinate place() {
        return new Coordinate(31.1 + 0.3 * random.nextDouble(), 121.3 + 0.3 * random.nextDouble());
    }
}
