package io.yike.recycling.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two trucks and many more bins than they can empty, in a city of 20 by 20 km.
@Tag("extended")
class PriorityTest {

    private static final int BINS = 400;
    private static final int HOUR = 3_600;
    private static final DayPlan NOTHING = new DayPlan(new Plan(List.of(), List.of(), 0), List.of());

    private final List<Job> jobs = new ArrayList<>(IntStream.range(1, BINS)
            .mapToObj(place -> bin(place, 3, Priority.ROUTINE))
            .toList());

    private static Job bin(int place, int urgency, Priority priority) {
        return new Job(place, 0, 24 * HOUR, 420, 1, 1, 0, urgency, priority);
    }

    private DayPlan plan(int seed, int binsPerLoad, DayPlan running) {
        var random = new SplittableRandom(seed);
        int[] east = random.ints(BINS, 0, 20_000).toArray();
        int[] north = random.ints(BINS, 0, 20_000).toArray();
        int[][] metres = IntStream.range(0, BINS)
                .mapToObj(from -> IntStream.range(0, BINS)
                        .map(to -> (int) Math.hypot(east[from] - east[to], north[from] - north[to]))
                        .toArray())
                .toArray(int[][]::new);
        int[][] seconds = Stream.of(metres)
                .map(row -> IntStream.of(row).map(leg -> leg / 6).toArray())
                .toArray(int[][]::new);
        var truck = new Vehicle(0, 0, 8 * HOUR, 17 * HOUR, binsPerLoad, binsPerLoad, 0);
        var day = new DayProblem(
                new RoutingProblem(seconds, metres, jobs, List.of(truck, truck)),
                Collections.nCopies(2, new DayProblem.Capacity(binsPerLoad, binsPerLoad)),
                900);
        return DayPlanner.plan(day, running, Budget.ofIterations(300), random);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void fullRoutesMakeRoomForAPickupAndForFullBins(int seed) {
        int binsPerLoad = seed % 2 == 0 ? 12 : 1_000;
        DayPlan routine = plan(seed, binsPerLoad, NOTHING);
        jobs.add(new Job(7, 15 * HOUR, 16 * HOUR, 1_800, 8, 8, 0, 9, Priority.BOOKED));
        IntStream.rangeClosed(10, 14).forEach(place -> jobs.add(bin(place, 10, Priority.URGENT)));

        for (DayPlan running : List.of(routine, NOTHING)) {
            DayPlan plan = plan(seed, binsPerLoad, running);

            assertThat(plan.jobs())
                    .containsAll(IntStream.range(BINS - 1, jobs.size()).boxed().toList());
            assertThat(plan.jobs())
                    .as("the rest of the day is used")
                    .hasSizeGreaterThan(routine.jobs().size() / 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void binsFillTheTimeBeforeLatePickups(int seed) {
        int binsPerLoad = seed % 2 == 0 ? 12 : 1_000;
        int bins = plan(seed, binsPerLoad, NOTHING).jobs().size();
        jobs.addAll(Collections.nCopies(2, new Job(7, 14 * HOUR, 15 * HOUR, 600, 1, 1, 0, 9, Priority.BOOKED)));

        assertThat(plan(seed, binsPerLoad, NOTHING).jobs())
                .contains(BINS - 1, BINS)
                .hasSizeGreaterThan(bins * 3 / 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void binsThatAreSoonFullGoBeforeTheMostOverdue(int seed) {
        jobs.replaceAll(job -> bin(job.place(), 30, Priority.ROUTINE));
        DayPlan routine = plan(seed, 12, NOTHING);
        IntStream.rangeClosed(10, 14).forEach(place -> jobs.add(bin(place, 9, Priority.SOON_FULL)));

        assertThat(plan(seed, 12, routine).jobs())
                .containsAll(IntStream.range(BINS - 1, jobs.size()).boxed().toList());
    }

    @Test
    void aPickupGoesBeforeAnyNumberOfFullBins() {
        jobs.replaceAll(job -> bin(job.place(), 10, Priority.URGENT));
        DayPlan full = plan(1, 12, NOTHING);
        jobs.add(new Job(7, 10 * HOUR, 11 * HOUR, 4 * HOUR, 12, 12, 0, 9, Priority.BOOKED));

        assertThat(plan(1, 12, full).jobs()).contains(BINS - 1);
    }

    @Test
    void theMostOverdueBinsGoFirst() {
        jobs.replaceAll(job -> bin(job.place(), job.place() <= 10 ? 16 : 9, Priority.ROUTINE));

        assertThat(plan(1, 12, NOTHING).jobs())
                .containsAll(IntStream.range(0, 10).boxed().toList());
    }
}
