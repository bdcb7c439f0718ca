package io.yike.city.homes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.yike.osm.Box;
import io.yike.osm.ExtractWriter;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The maps lie on the equator, and positions are in metres north and east.
class MapHomesTest {

    private static final Map<String, String> UNMARKED = Map.of("building", "yes");
    private static final Map<String, String> STREET = Map.of("highway", "residential", "name", "Long Street");

    private final ExtractWriter map = new ExtractWriter();

    private static double degrees(double metres) {
        return metres / 111_195;
    }

    private static Coordinate at(double north, double east) {
        return new Coordinate(degrees(north), degrees(east));
    }

    private static double[] square(double east, double side) {
        double half = side / 2;
        return Arrays.stream(new double[] {
                    -half, east - half, -half, east + half, half, east + half, half, east - half, -half, east - half
                })
                .map(MapHomesTest::degrees)
                .toArray();
    }

    private MapHomes read(Path folder) throws IOException {
        return HomeReader.read(map.write(folder.resolve("map.osm.pbf")), new Box(-1, -1, 1, degrees(10_000)));
    }

    private static long[] weights(MapHomes homes) {
        return homes.buildings().stream()
                .mapToLong(home -> Math.round(home.weight() / 10) * 10)
                .toArray();
    }

    @Test
    void weighsBuildingsByTheirTagsLandAndSize(@TempDir Path folder) throws IOException {
        map.way(Map.of("building", "apartments", "building:levels", "10", "shop", "bakery"), square(0, 10))
                .way(Map.of("building", "house", "building:levels", "many"), square(100, 100))
                .way(Map.of("landuse", "residential"), square(1_000, 300))
                .way(UNMARKED, square(1_000, 10))
                .way(UNMARKED, square(1_020, 5))
                .way(Map.of("building", "yes", "amenity", "bank"), square(1_040, 10))
                .way(UNMARKED, square(2_000, 10))
                .way(UNMARKED, square(2_100, 50))
                .way(Map.of("building", "garage"), square(2_200, 10))
                .way(Map.of("amenity", "school"), square(3_000, 300))
                .way(UNMARKED, square(3_000, 10))
                .way(Map.of("building", "house"), square(11_000, 10))
                .multipolygon(Map.of("building", "apartments"), List.of(square(4_000, 20)), List.of(square(4_000, 10)));

        MapHomes homes = read(folder);

        assertThat(weights(homes)).containsExactly(100 * 10, 2_000 * 3, 100 * 3, 100 * 3 / 2, 300 * 3);
        assertThat(homes.buildings()).extracting(Home::isCertain).containsExactly(true, true, true, false, true);
        assertThat(homes.buildings().getFirst().outline().differences())
                .containsExactly(-45, 45, 90, 0, 0, -90, -90, 0);
    }

    @Test
    void officesTheirAnnexesAndOtherUsesAreNoHomes(@TempDir Path folder) throws IOException {
        map.way(Map.of("building", "yes", "office", "yes"), square(0, 60))
                .way(UNMARKED, square(80, 30))
                .way(UNMARKED, square(-80, 10))
                .way(Map.of("building", "apartments"), square(-120, 30))
                .way(UNMARKED, square(500, 30))
                .way(Map.of("building", "apartments", "building:use", "office"), square(1_000, 10))
                .way(Map.of("building", "house", "tourism", "hostel"), square(1_100, 10))
                .way(Map.of("building", "yes", "industrial", "depot"), square(1_200, 10))
                .way(Map.of("building", "warehouse", "building:use", "retail;residential"), square(1_300, 10));

        assertThat(read(folder).buildings())
                .extracting(home -> Math.round(home.centre().longitude() * 111_195))
                .containsExactly(-80L, -120L, 500L, 1_300L);
    }

    @Test
    void theMainAreaLeavesOutARemoteEstateButNotASecondTown() {
        List<Coordinate> places = IntStream.rangeClosed(0, 100)
                .mapToObj(i -> i < 100 ? at(200 * (i % 10), 200 * Math.floorDiv(i, 10)) : at(5_000, 900))
                .toList();
        long[] people = new long[places.size()];
        assertThat(MainArea.find(places, people)).isEmpty();
        Arrays.fill(people, 100);

        people[100] = 1_500;
        assertThat(MainArea.find(places, people)).hasSize(100).doesNotContain(100);
        people[100] = 8_000;
        assertThat(MainArea.find(places, people)).hasSize(101);
        assertThat(MainArea.find(List.of(at(0, 0)), new long[] {1})).containsExactly(0);
    }

    @Test
    void assumesTheMedianFloorsOnceTwentyHomesStateThem(@TempDir Path folder) throws IOException {
        map.way(Map.of("building", "house"), square(-100, 10));
        for (int i = 0; i < 20; i++) {
            map.way(Map.of("building", "house", "building:levels", i < 5 ? "1" : "6"), square(20 * i, 10));
        }

        assertThat(weights(read(folder))[0]).isEqualTo(100 * 6);
    }

    @Test
    void usesTheStreetsWhileMostOfThemHaveNoBuildings(@TempDir Path folder) throws IOException {
        map.way(STREET, degrees(20), 0, degrees(20), degrees(130), degrees(20), degrees(999))
                .way(Map.of("highway", "primary"), degrees(500), 0, degrees(500), degrees(999))
                .way(UNMARKED, square(50, 10));

        MapHomes sparse = read(folder);

        assertThat(sparse.homes()).hasSize(20).allMatch(home -> home.shape() == Home.Shape.STREET);
        assertThat(sparse.homes().get(2).centre().metresTo(at(20, 125))).isLessThan(1);
        assertThat(sparse.streetMetres()).isCloseTo(999, within(1.0));
        assertThat(sparse.emptyStreets()).hasSize(1);
        assertThat(sparse.emptyStreetMetres()).isCloseTo(899, within(1.0));

        IntStream.range(1, 6).forEach(i -> map.way(UNMARKED, square(50 + 100 * i, 10)));

        assertThat(read(folder).homes()).hasSize(6).allMatch(home -> home.shape() == Home.Shape.BUILDING);
    }

    @Test
    void namesAGapAfterANeighbourhoodOrElseAStreet(@TempDir Path folder) throws IOException {
        map.way(STREET, 0, 0, 0, degrees(2_000))
                .node(Map.of("place", "neighbourhood", "name", "新林院", "name:en", "Xinlin"), degrees(200), 0);

        MapPlaces places = read(folder).places();

        assertThat(places.nameOfGap(at(0, 0), Set.of())).contains(new MapName("新林院", "Xinlin"));
        assertThat(places.nameOfGap(at(0, 0), Set.of("新林院"))).contains(new MapName("Long Street", null));
        assertThat(places.nameOfGap(at(0, 200), Set.of("Long Street"))).contains(new MapName("Long Street", null));
        assertThat(places.nameOfGap(at(5_000, 0), Set.of())).isEmpty();
    }

    @Test
    void gapsShareNoHomesAndShrinkWithTheirRank() {
        Random random = new Random(7);
        List<Coordinate> places = IntStream.range(0, 2_000)
                .mapToObj(_ -> at(2_000 * random.nextDouble(), 2_000 * random.nextDouble()))
                .toList();
        long[] people = random.longs(places.size(), 0, 20).toArray();

        List<HomeGroup> gaps = Gaps.find(places, people);

        assertThat(gaps.stream().flatMap(gap -> gap.homes().stream())).doesNotHaveDuplicates();
        assertThat(gaps.reversed()).extracting(HomeGroup::people).isSorted();
        long best = places.stream()
                .mapToLong(centre -> IntStream.range(0, people.length)
                        .filter(home -> places.get(home).metresTo(centre) <= Gaps.RADIUS_METRES)
                        .mapToLong(home -> people[home])
                        .sum())
                .max()
                .orElseThrow();
        assertThat((double) gaps.getFirst().people()).isCloseTo((double) best, within(0.05 * best));
        assertThat(Gaps.find(places, new long[places.size()])).isEmpty();
    }

    @Test
    void sharesEveryTotalExactly() {
        Random random = new Random(7);
        List<Home> homes = random.doubles(500, 1, 1_000)
                .mapToObj(weight -> new Home(Home.Shape.BUILDING, at(0, 0), Outline.of(List.of()), weight, true))
                .toList();

        for (long total : new long[] {0, 1, 499, 40_000, 100_000_000}) {
            long[] people = Home.share(total, homes);
            assertThat(Arrays.stream(people).sum()).isEqualTo(total);
            assertThat(Arrays.stream(people).min().orElseThrow()).isNotNegative();
        }
    }

    @Test
    void aHullLeavesOutInnerPoints() {
        Outline hull = Outline.around(List.of(
                Outline.of(new Box(0, 0, 2, 2)), Outline.of(List.of(new Coordinate(1, 1), new Coordinate(1, 3)))));

        assertThat(hull.points())
                .containsExactly(
                        new Coordinate(0, 0),
                        new Coordinate(0, 2),
                        new Coordinate(1, 3),
                        new Coordinate(2, 2),
                        new Coordinate(2, 0));
    }
}
