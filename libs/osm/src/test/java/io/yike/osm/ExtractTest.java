package io.yike.osm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtractTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"41.15, -8.61", "-30.03, -51.22", "31.23, 121.47", "0, 0"})
    void summarisesAGridAnywhere(double lat, double lng) throws IOException {
        ExtractSummary summary =
                ExtractSummary.of(ExtractWriter.grid(lat, lng, 11, 111.195).write(file()));

        assertThat(summary.streets()).isEqualTo(22);
        assertThat(summary.centreLat()).isCloseTo(lat, within(1e-5));
        assertThat(summary.centreLng()).isCloseTo(lng, within(1e-5));
        assertThat(summary.south()).isCloseTo(lat - 0.005, within(1e-6));
        assertThat(summary.north()).isCloseTo(lat + 0.005, within(1e-6));
        assertThat(summary.east() - lng).isPositive().isCloseTo(lng - summary.west(), within(1e-6));
    }

    @Test
    void ignoresFerriesAndFarAwayRoads() throws IOException {
        ExtractSummary plain = ExtractSummary.of(grid().write(file()));
        ExtractSummary more = ExtractSummary.of(grid().way(Map.of("route", "ferry"), 41.15, -8.61, 32.6, -16.9)
                .way(Map.of("highway", "motorway"), 41.15, -8.61, 40.2, -8.4, 38.7, -9.1)
                .write(file()));

        assertThat(more).usingRecursiveComparison().ignoringFields("streets").isEqualTo(plain);
        assertThat(more.streets()).isEqualTo(plain.streets() + 1);
    }

    @Test
    void countsOnlyNamedSquaresAmongPavedAreas() {
        assertThat(RoadClass.of(Map.of("highway", "pedestrian"))).isEqualTo(RoadClass.STREET);
        assertThat(RoadClass.of(Map.of("highway", "pedestrian", "area", "yes"))).isNull();
        assertThat(RoadClass.of(Map.of("highway", "pedestrian", "area", "yes", "name", "Praça")))
                .isEqualTo(RoadClass.PATH);
    }

    @Test
    void keepsTheBoundsWithinTheAreaOfTheCut() throws IOException {
        Path cut = grid().box(new Box(41.145, -9, 42, -8)).write(file());

        assertThat(ExtractSummary.of(cut).south()).isBetween(41.145, 41.146);
    }

    @Test
    void splitsAWayWhereANodeIsMissing() throws IOException {
        ProtobufWriter nodes = new ProtobufWriter()
                .deltas(1, 1, 2, 4, 5)
                .deltas(8, 10, 20, 40, 50)
                .deltas(9, 0, 0, 0, 0);
        Path file = raw(
                new ProtobufWriter(),
                new ProtobufWriter()
                        .message(2, new ProtobufWriter().message(2, nodes))
                        .message(2, new ProtobufWriter().message(3, new ProtobufWriter().deltas(8, 1, 2, 3, 4, 5))));

        Extract<String> extract = Extract.read(file, 100, _ -> "way");

        assertThat(extract.ways()).extracting(Extract.Way::size).containsExactly(2, 2);
        assertThat(extract.latitude(extract.ways().getLast().node(0))).isEqualTo(4e-6);
    }

    @Test
    void readsPositionsStoredOnWays() throws IOException {
        ProtobufWriter way = new ProtobufWriter()
                .deltas(8, 1, 2)
                .deltas(9, 411_000_000, 412_000_000)
                .deltas(10, -86_000_000, -87_000_000);
        Path file = raw(
                new ProtobufWriter().text(5, "LocationsOnWays"),
                new ProtobufWriter().message(2, new ProtobufWriter().message(3, way)));

        Extract<String> extract = Extract.read(file, 100, _ -> "way");

        assertThat(extract.latitude(1)).isEqualTo(41.2);
        assertThat(extract.longitude(1)).isEqualTo(-8.7);
    }

    @Test
    void saysWhyAFileCannotBeUsed() throws IOException {
        assertRefused(file(), "does not exist");
        assertRefused(folder, "is not a file");
        assertRefused(Files.writeString(file(), ""), "is not an OpenStreetMap extract");
        assertRefused(Files.writeString(file(), "<?xml version='1.0'?><osm/>"), "is not an OpenStreetMap extract");
        byte[] whole = Files.readAllBytes(grid().write(file()));
        assertRefused(Files.write(file(), Arrays.copyOf(whole, whole.length - 9)), "is truncated");
        assertRefused(
                new ExtractWriter().way(Map.of("route", "ferry"), 1, 1, 2, 2).write(file()), "contains no streets");
        assertRefused(
                raw(new ProtobufWriter().text(4, "HistoricalInformation"), new ProtobufWriter()),
                "requires the feature HistoricalInformation");
    }

    @ParameterizedTest
    @CsvSource({"6, LZ4", "7, ZSTD"})
    void namesAnUnsupportedCompression(int field, String name) throws IOException {
        byte[] block = ExtractWriter.block(
                "OSMHeader", new ProtobufWriter().number(2, 9).bytes(field, new byte[3]));

        assertRefused(Files.write(file(), block), "is compressed with " + name);
    }

    @Test
    void refusesAnExtractThatIsTooLargeForTheHeap() throws IOException {
        Path file = grid().write(file());

        assertThatThrownBy(() -> ExtractSummary.of(file, 100_000))
                .isInstanceOf(UnreadableExtract.class)
                .hasMessageContainingAll("is too large", "osmium extract");
    }

    @Test
    void failsOnlyWithAnExplanationWhenAByteIsWrong() throws IOException {
        byte[] whole = Files.readAllBytes(grid().write(file()));
        Random random = new Random(1);
        int refused = 0;
        for (int position = 0; position < whole.length; position += 3) {
            byte[] changed = whole.clone();
            changed[position] = (byte) random.nextInt();
            try {
                assertThat(ExtractSummary.of(Files.write(file(), changed)).streets())
                        .isPositive();
            } catch (UnreadableExtract e) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(whole.length / 6);
    }

    private static void assertRefused(Path file, String reason) {
        assertThatThrownBy(() -> ExtractSummary.of(file))
                .isInstanceOf(UnreadableExtract.class)
                .hasMessageStartingWith(file.toString())
                .hasMessageContaining(reason);
    }

    /// An extract of two uncompressed blocks.
    private Path raw(ProtobufWriter header, ProtobufWriter data) throws IOException {
        Files.write(file(), ExtractWriter.block("OSMHeader", new ProtobufWriter().message(1, header)));
        return Files.write(
                file(),
                ExtractWriter.block("OSMData", new ProtobufWriter().message(1, data)),
                StandardOpenOption.APPEND);
    }

    private static ExtractWriter grid() {
        return ExtractWriter.grid(41.15, -8.61, 21, 100);
    }

    private Path file() {
        return folder.resolve("city.osm.pbf");
    }
}
