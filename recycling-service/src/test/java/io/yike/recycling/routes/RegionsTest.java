package io.yike.recycling.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionsTest {

    private static final DayPlan NO_PLAN = new DayPlan(Plan.NONE, List.of());

    /// The depot is place 0.
    private final List<Coordinate> places = new ArrayList<>(List.of(new Coordinate(50.08, 14.42)));

    private final List<Job> jobs = new ArrayList<>();
    private final List<Vehicle> vehicles = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    private void points(int count, int... materials) {
        for (int point = 0; point < count; point++) {
            places.add(new Coordinate(random.nextDouble(50.0, 50.15), random.nextDouble(14.3, 14.6)));
            IntStream.of(materials)
                    .forEach(skills -> jobs.add(new Job(places.size() - 1, 0, 86_400, 60, 50, 50, skills)));
        }
    }

    private void crews(int count, int skills) {
        IntStream.range(0, count).forEach(_ -> vehicles.add(new Vehicle(0, 0, 0, 28_800, 1000, 1000, skills)));
    }

    private Regions.Division divide(DayPlan running, int maxPlaces) {
        Regions.Division division = Regions.divide(places, jobs, vehicles, running, maxPlaces);

        assertThat(Stream.concat(
                                division.regions().stream().flatMap(region -> region.jobs().stream()),
                                division.leftOut().stream().map(Plan.Unplanned::job))
                        .sorted()
                        .toList())
                .isEqualTo(IntStream.range(0, jobs.size()).boxed().toList());
        assertThat(division.regions().stream()
                        .flatMap(region -> region.vehicles().stream())
                        .sorted()
                        .toList())
                .isEqualTo(IntStream.range(0, vehicles.size()).boxed().toList());
        for (Regions.Region region : division.regions()) {
            assertThat(region.jobs().stream()
                            .map(job -> jobs.get(job).place())
                            .distinct()
                            .count())
                    .isLessThan(maxPlaces);
            assertThat(region.jobs())
                    .allMatch(job -> region.vehicles().stream()
                            .anyMatch(one -> vehicles.get(one).canCarry(jobs.get(job))));
        }
        return division;
    }

    @Test
    void anOrdinaryDayIsOneRegion() {
        points(300, 1, 2);
        crews(3, 1);
        crews(3, 2);

        assertThat(divide(NO_PLAN, 2000).regions()).hasSize(1);
    }

    @Test
    void aLargeCityGetsRegionsWithTheSameWorkPerCrew() {
        points(6667, 1, 2, 4);
        List.of(1, 2, 4).forEach(material -> crews(60, material));

        Regions.Division division = divide(NO_PLAN, 2000);

        assertThat(division.leftOut()).isEmpty();
        assertThat(division.regions()).hasSize(4).allSatisfy(region -> {
            assertThat(region.vehicles()).hasSize(45);
            assertThat(region.jobs()).hasSizeBetween(4990, 5010);
        });
    }

    @Test
    void crewsKeepTheirJobsAndANewJobJoinsItsNeighbours() {
        points(3000, 1);
        crews(2, 1);
        List<Regions.Region> before = divide(NO_PLAN, 2000).regions();
        var running = new DayPlan(
                new Plan(
                        before.stream()
                                .map(region -> new Plan.Route(region.vehicles().getFirst(), region.jobs(), 0))
                                .toList(),
                        List.of(),
                        0),
                List.of());
        places.add(new Coordinate(50.1, 14.59));
        List.of(1, 2, 3).forEach(_ -> jobs.add(new Job(places.size() - 1, 0, 86_400, 60, 50, 50, 1)));

        List<Regions.Region> after = divide(running, 2000).regions();

        assertThat(after.getFirst()).isEqualTo(before.getFirst());
        assertThat(after.getLast().jobs()).containsAll(before.getLast().jobs()).contains(3000, 3001, 3002);
    }

    @ParameterizedTest
    @CsvSource({"1000, 28800, 20", "100, 28800, 2", "1000, 3600, 0"})
    void aFreeCrewTakesTheFullBinsOfALaterLoadThatItHasRoomAndTimeFor(int litres, int shiftEnd, int taken) {
        points(6000, 1);
        crews(1, 1);
        vehicles.add(new Vehicle(0, 0, 0, shiftEnd, 1000, litres, 1));
        List<Integer> full = IntStream.range(0, 40).boxed().toList();
        full.forEach(job -> jobs.set(job, new Job(job + 1, 0, 86_400, 60, 50, 50, 1, 5, Priority.URGENT)));
        var running = new DayPlan(
                new Plan(List.of(new Plan.Route(0, full.subList(0, 20), 0)), List.of(), 0),
                List.of(new Plan.Route(0, full.subList(20, 40), 0), new Plan.Route(0, List.of(40), 0)));

        assertThat(divide(running, 2000).regions()).allSatisfy(region -> {
            if (region.vehicles().contains(0)) {
                assertThat(region.jobs())
                        .containsAll(full.subList(0, 40 - taken))
                        .contains(40);
            } else {
                assertThat(region.jobs()).filteredOn(full::contains).hasSize(taken);
            }
        });
    }

    @Test
    void aPickupGoesToARegionWhoseCrewWorksInItsSlot() {
        points(6000, 1);
        crews(8, 1);
        vehicles.add(new Vehicle(0, 0, 6 * 3600, 17 * 3600 + 300, 1000, 1000, 2));
        vehicles.add(new Vehicle(0, 0, 15 * 3600, 22 * 3600, 1000, 1000, 2));
        IntStream.rangeClosed(1, 12).forEach(place -> jobs.add(new Job(place, 17 * 3600, 20 * 3600, 60, 50, 50, 2)));

        assertThat(divide(NO_PLAN, 2000).regions())
                .filteredOn(region -> region.vehicles().contains(9))
                .singleElement()
                .satisfies(region -> assertThat(region.jobs())
                        .containsAll(IntStream.range(6000, 6012).boxed().toList()));
    }

    @Test
    void oneCrewGetsTheMostUrgentJobsOfAWholeCity() {
        points(6000, 1);
        Job late = jobs.get(17);
        jobs.set(17, new Job(late.place(), 0, 86_400, 60, 50, 50, late.skills(), 9));
        crews(1, 1);

        Regions.Division division = divide(NO_PLAN, 100);

        assertThat(division.regions().getFirst().jobs()).hasSize(97).contains(17);
        assertThat(division.leftOut()).allMatch(left -> left.why() == Plan.Obstacle.NO_TIME_LEFT);
    }

    @Test
    void jobsThatNoCrewCanCarryAreInNoRegion() {
        points(1, 1, 2);
        jobs.add(new Job(1, 0, 86_400, 60, 5000, 50, 1));
        crews(1, 1);

        assertThat(divide(NO_PLAN, 2000).leftOut())
                .containsExactly(
                        new Plan.Unplanned(1, Plan.Obstacle.SKILLS_MISSING),
                        new Plan.Unplanned(2, Plan.Obstacle.TOO_LARGE));
    }

    @Test
    void anyFleetGetsOnlyJobsThatItCanCarry() {
        for (int round = 0; round < 40; round++) {
            points(20, 1 << random.nextInt(4));
            jobs.add(new Job(places.size() - 1, 0, 86_400, 60, random.nextInt(3000), 50, 1));
            divide(NO_PLAN, 60);
            vehicles.add(new Vehicle(0, 0, 0, random.nextInt(30_000), random.nextInt(3000), 1000, random.nextInt(16)));
        }
    }
}
