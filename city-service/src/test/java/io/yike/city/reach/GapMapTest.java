package io.yike.city.reach;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.city.reach.Walk.Verdict;
import io.yike.city.siting.Catchment;
import io.yike.osm.Box;
import io.yike.osm.Earth;
import io.yike.osm.ExtractWriter;
import io.yike.travel.Coordinate;
import io.yike.travel.streets.Snap;
import io.yike.travel.streets.StreetMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Streets are given by their corners, in metres east and north of a fixed point.
class GapMapTest {

    /// Two banks, 200 m apart, and a bridge 1,500 m up the river.
    ///
    /// ```
    /// shop ───────────────┐
    /// ~~~~~~~~~~~~~~~~~ bridge
    /// home ───────────────┘
    /// ```
    @Test
    void crossesNoRiverWithoutABridge() {
        Streets streets = streets(List.of(
                List.of(at(0, 200), at(1_500, 200)),
                List.of(at(0, 0), at(1_500, 0)),
                List.of(at(1_500, 0), at(1_500, 200))));
        List<Coordinate> home = List.of(at(0, 0));
        List<CategoryOutlets> shop = List.of(new CategoryOutlets(700, List.of(at(0, 200))));

        assertThat(GapMap.of(streets, home, shop).walk(0, 0)).isEqualTo(new Walk(Verdict.FAR, 3_200));
        assertThat(GapMap.of(new StraightLineModel(), home, shop).walk(0, 0)).isEqualTo(new Walk(Verdict.SERVED, 260));
    }

    @Test
    void measuresWalksAlongStreetsAndEstimatesThoseWithoutARoute() {
        Streets streets = streets(List.of(List.of(at(0, 0), at(300, 0)), List.of(at(300, 0), at(300, 200))));

        assertThat(WalkLength.of(streets, at(0, 0), List.of(at(0, 1_000), at(300, 200))))
                .containsExactly(new WalkLength(1_300, true), new WalkLength(500, false));
    }

    @Test
    void walksAlongOneStreetDirectly() {
        Streets streets = streets(List.of(List.of(at(0, 0), at(2_000, 0))));

        GapMap map =
                GapMap.of(streets, List.of(at(900, 10)), List.of(new CategoryOutlets(700, List.of(at(1_100, -20)))));

        assertThat(map.walk(0, 0)).isEqualTo(new Walk(Verdict.SERVED, 230));
    }

    @Test
    void reportsUnknownForAPlaceFarFromAnyStreet() {
        Streets streets = streets(List.of(List.of(at(0, 0), at(2_000, 0))));

        GapMap map = GapMap.of(
                streets, List.of(at(900, 149), at(900, 151)), List.of(new CategoryOutlets(700, List.of(at(1_000, 0)))));

        assertThat(map.walk(0, 0).verdict()).isEqualTo(Verdict.SERVED);
        assertThat(map.walk(1, 0)).isEqualTo(new Walk(Verdict.UNKNOWN, -1));
    }

    /// The map has 4 km of a street with one shop in the middle. Other shops may lie beyond its ends.
    @Test
    void reportsUnknownNearTheEdgeOfTheMap(@TempDir Path folder) throws IOException {
        Coordinate[] nodes =
                IntStream.rangeClosed(0, 40).mapToObj(i -> at(100 * i, 0)).toArray(Coordinate[]::new);
        Coordinate south = at(0, -500);
        Coordinate north = at(4_000, 500);
        Path file = new ExtractWriter()
                .way(Map.of("highway", "residential"), positions(nodes))
                .box(new Box(south.latitude(), south.longitude(), north.latitude(), north.longitude()))
                .write(folder.resolve("city.osm.pbf"));
        Streets streets = new Streets(StreetMap.shared(file));
        List<Coordinate> homes = List.of(at(100, 0), at(1_100, 0), at(1_400, 0), at(3_900, 0));

        List<Coordinate> shops = List.of(at(2_000, 0));

        GapMap map = GapMap.of(streets, homes, List.of(new CategoryOutlets(700, shops)));
        Catchments around = Catchments.of(streets, shops);

        assertThat(homes.stream().map(home -> {
                    int[] metres =
                            around.around(home, Catchments.FARTHEST_METRES).metres();
                    return Walk.of(metres[0], around.toEdge(home), 700);
                }))
                .as("the same from each home")
                .containsExactlyElementsOf(IntStream.range(0, 4)
                        .mapToObj(home -> map.walk(home, 0))
                        .toList());
        assertThat(IntStream.range(0, 4).mapToObj(home -> map.walk(home, 0)))
                .containsExactly(
                        new Walk(Verdict.UNKNOWN, -1),
                        new Walk(Verdict.FAR, 900),
                        new Walk(Verdict.SERVED, 600),
                        new Walk(Verdict.UNKNOWN, -1));
    }

    /// A lane crosses an estate between two streets, which also meet 1 km to the east.
    @Test
    void walksIntoAndOutOfAGatedEstateButNotThrough(@TempDir Path folder) throws IOException {
        Map<String, String> street = Map.of("highway", "residential");
        Map<String, String> gate = Map.of("barrier", "gate", "access", "private");
        Path file = new ExtractWriter()
                .way(street, positions(at(0, 0), at(1_000, 0), at(1_000, 400), at(0, 400)))
                .way(street, positions(at(0, 0), at(0, 10), at(0, 20), at(0, 380), at(0, 390), at(0, 400)))
                .node(gate, at(0, 10).latitude(), at(0, 10).longitude())
                .node(gate, at(0, 390).latitude(), at(0, 390).longitude())
                .box(new Box(-80, -179, 80, 179))
                .write(folder.resolve("city.osm.pbf"));
        Streets streets = new Streets(StreetMap.shared(file));
        List<Coordinate> homes = List.of(at(0, 200), at(100, 400));

        GapMap map = GapMap.of(streets, homes, List.of(new CategoryOutlets(700, List.of(at(100, 0)))));

        assertThat(map.walk(0, 0)).isEqualTo(new Walk(Verdict.SERVED, 300));
        assertThat(map.walk(1, 0)).isEqualTo(new Walk(Verdict.FAR, 2_200));
        assertThat(Catchments.of(streets, List.of(at(100, 0), at(100, 400)))
                        .around(at(0, 200), 700)
                        .metres())
                .containsExactly(300, 300);
    }

    private static Streets streets(List<List<Coordinate>> lines) {
        return new Streets(StreetMap.of(lines));
    }

    private static double[] positions(Coordinate... points) {
        return Arrays.stream(points)
                .flatMapToDouble(point -> DoubleStream.of(point.latitude(), point.longitude()))
                .toArray();
    }

    @Test
    void matchesAReferenceSearchOnRandomStreets() {
        SplittableRandom random = new SplittableRandom(4);
        int side = 30;
        Coordinate[] corners = IntStream.range(0, side * side)
                .mapToObj(i -> at(i % side * 90 + random.nextInt(40), i / side * 90 + random.nextInt(40)))
                .toArray(Coordinate[]::new);
        List<int[]> pieces = new ArrayList<>();
        for (int i = 0; i < corners.length; i++) {
            for (int other : new int[] {i % side + 1 < side ? i + 1 : -1, i + side}) {
                if (other >= 0 && other < corners.length && random.nextInt(10) < 7) {
                    pieces.add(new int[] {i, other});
                }
            }
        }
        Streets streets = streets(pieces.stream()
                .map(piece -> List.of(corners[piece[0]], corners[piece[1]]))
                .toList());
        List<Coordinate> places = IntStream.range(0, 200)
                .mapToObj(_ -> at(random.nextInt(2_600), random.nextInt(2_600)))
                .toList();
        List<Coordinate> shops = places.subList(0, 6);

        GapMap map = GapMap.of(streets, places, List.of(new CategoryOutlets(600, shops)));
        Catchments catchments = Catchments.of(streets, places);

        int[] plain = referenceWalks(streets, places, shops);
        assertThat(IntStream.range(0, 200).map(place -> map.walk(place, 0).metres()))
                .containsExactly(boxed(plain));
        for (int shop = 0; shop < 6; shop++) {
            Catchment around = catchments.around(shops.get(shop), 600);
            int[] alone = referenceWalks(streets, places, shops.subList(shop, shop + 1));
            assertThat(around.points())
                    .containsExactly(IntStream.range(0, 200)
                            .filter(place -> alone[place] >= 0 && alone[place] <= 600)
                            .toArray());
            assertThat(around.metres())
                    .containsExactly(
                            IntStream.of(around.points()).map(i -> alone[i]).toArray());
        }
    }

    /// The reference result: relaxes all edges repeatedly (Bellman-Ford).
    private static int[] referenceWalks(Streets streets, List<Coordinate> places, List<Coordinate> shops) {
        long[] walks = new long[streets.graph().junctions()];
        Arrays.fill(walks, Integer.MAX_VALUE);
        List<Snap> steps = shops.stream()
                .map(shop -> Objects.requireNonNull(streets.nearest(shop)))
                .toList();
        for (Snap snap : steps) {
            int length = streets.graph().centimetres(snap.edge());
            int from = streets.graph().from(snap.edge());
            int to = streets.graph().to(snap.edge());
            walks[from] = Math.min(walks[from], snap.centimetres() + snap.along());
            walks[to] = Math.min(walks[to], snap.centimetres() + length - snap.along());
        }
        for (int round = 0; round < walks.length; round++) {
            for (int piece = 0; piece < streets.graph().edges(); piece++) {
                int from = streets.graph().from(piece);
                int to = streets.graph().to(piece);
                walks[from] = Math.min(walks[from], walks[to] + streets.graph().centimetres(piece));
                walks[to] = Math.min(walks[to], walks[from] + streets.graph().centimetres(piece));
            }
        }
        return places.stream()
                .mapToInt(place -> {
                    Snap snap = Objects.requireNonNull(streets.nearest(place));
                    int length = streets.graph().centimetres(snap.edge());
                    long least = Math.min(
                            walks[streets.graph().from(snap.edge())] + snap.along(),
                            walks[streets.graph().to(snap.edge())] + length - snap.along());
                    for (Snap shop : steps) {
                        least = shop.edge() == snap.edge()
                                ? Math.min(least, shop.centimetres() + Math.abs(shop.along() - snap.along()))
                                : least;
                    }
                    long all = least + snap.centimetres();
                    return all > 1_000_000 ? -1 : (int) (all + 50) / 100;
                })
                .toArray();
    }

    private static Integer[] boxed(int[] numbers) {
        return Arrays.stream(numbers).boxed().toArray(Integer[]::new);
    }

    /// A new outlet in one category leaves the walks of the other categories unchanged.
    @Test
    void recomputesOnlyChangedCategories() {
        Streets streets = streets(List.of(List.of(at(0, 0), at(2_000, 0))));
        List<Coordinate> homes = List.of(at(100, 0), at(1_900, 0));
        List<Coordinate> books = List.of(at(0, 0));
        GapMap before = GapMap.of(
                streets, homes, List.of(new CategoryOutlets(500, books), new CategoryOutlets(500, List.of())));

        GapMap after = GapMap.of(
                streets,
                homes,
                List.of(new CategoryOutlets(1_000, books), new CategoryOutlets(500, List.of(at(2_000, 0)))),
                before);
        GapMap elsewhere = GapMap.of(streets, homes.reversed(), List.of(new CategoryOutlets(500, books)), before);

        assertThat(after.walksTo(books)).isSameAs(before.walksTo(books));
        assertThat(after.walk(1, 1)).isEqualTo(new Walk(Verdict.SERVED, 100));
        assertThat(before.walk(1, 1)).isEqualTo(new Walk(Verdict.FAR, -1));
        assertThat(elsewhere.walk(1, 0)).isEqualTo(new Walk(Verdict.SERVED, 100));
    }

    @Test
    void straightLineCatchmentsAgreeWithTheGapMap() {
        SplittableRandom random = new SplittableRandom(5);
        List<Coordinate> places = IntStream.range(0, 300)
                .mapToObj(_ -> at(random.nextInt(9_000), random.nextInt(9_000)))
                .toList();
        List<Coordinate> shops = List.of(at(100, 100), at(8_000, 4_000));

        GapMap map = GapMap.of(new StraightLineModel(), places, List.of(new CategoryOutlets(2_000, shops)));
        Catchments circles = Catchments.of(new StraightLineModel(), places);

        List<Integer> served = IntStream.range(0, 300)
                .filter(place -> map.walk(place, 0).verdict() == Verdict.SERVED)
                .boxed()
                .toList();
        assertThat(shops.stream()
                        .flatMapToInt(
                                shop -> IntStream.of(circles.around(shop, 2_000).points()))
                        .sorted()
                        .distinct()
                        .boxed())
                .containsExactlyElementsOf(served)
                .isNotEmpty();
        assertThat(new StraightLineModel().isEstimate()).isTrue();
    }

    @Test
    void convertsAWalkingTimeToMetres() {
        assertThat(Pace.USUAL.metresIn(Duration.ofMinutes(15))).isEqualTo(1_053);
        assertThat(Pace.ELDERLY.metresIn(Duration.ofMinutes(15))).isEqualTo(720);
    }

    private static Coordinate at(int east, int north) {
        return new Coordinate(31 + north / Earth.METRES_PER_DEGREE, 121 + east / Earth.metresPerDegreeEast(31));
    }
}
