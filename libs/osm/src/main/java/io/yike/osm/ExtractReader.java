package io.yike.osm;

import io.yike.osm.Extract.Selector;
import io.yike.osm.Extract.Way;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decodes an extract (https://wiki.openstreetmap.org/wiki/PBF_Format). The file is read twice,
/// because the ways determine which nodes are needed, and the nodes come first.
final class ExtractReader<T> {

    private static final Set<String> SUPPORTED_FEATURES = Set.of("OsmSchema-V0.6", "DenseNodes");
    private static final double NANO = 1e-9;
    private static final int MISSING = Integer.MIN_VALUE;

    private final Path file;
    private final long maxPoints;
    private final Selector<T> selector;
    private final List<T> values = new ArrayList<>();
    private final List<long[]> references = new ArrayList<>();
    private long points;
    private long[] ids = new long[0];
    private int[] latitudes = new int[0];
    private int[] longitudes = new int[0];
    private boolean hasLocationsOnWays;
    private @Nullable Box box;
    private @Nullable Instant asOf;

    /// How a block encodes positions, in nanodegrees.
    private record Scale(long granularity, long north, long east) {}

    ExtractReader(Path file, long maxPoints, Selector<T> selector) {
        this.file = file;
        this.maxPoints = Math.min(maxPoints, Integer.MAX_VALUE - 8);
        this.selector = selector;
    }

    Extract<T> read() throws IOException {
        BlockFile.read(file, this::header, this::ways);
        ids = distinctIds();
        latitudes = new int[ids.length];
        longitudes = new int[ids.length];
        Arrays.fill(latitudes, MISSING);
        BlockFile.read(file, _ -> {}, this::nodes);
        dropMissingNodes();
        List<Way<T>> ways = resolveWays();
        if (ways.isEmpty()) {
            throw new UnreadableExtract(file, "contains no streets. Check the area that it was cut to.");
        }
        return new Extract<>(ways, latitudes, longitudes, box, asOf);
    }

    private void header(ProtobufReader header) throws UnreadableExtract {
        for (int field = header.next(); field != 0; field = header.next()) {
            switch (field) {
                case 1 -> box = box(header.message());
                case 4 -> require(header.message().text());
                case 5 -> hasLocationsOnWays |= header.message().text().equals("LocationsOnWays");
                case 32 -> asOf = Instant.ofEpochSecond(Math.clamp(header.number(), 0, Instant.MAX.getEpochSecond()));
                default -> header.skip();
            }
        }
    }

    private void require(String feature) throws UnreadableExtract {
        if (!SUPPORTED_FEATURES.contains(feature)) {
            throw new UnreadableExtract(
                    file,
                    "requires the feature " + feature + ", which is not supported. "
                            + "Use an ordinary extract of current data, without history.");
        }
    }

    private static Box box(ProtobufReader sides) {
        double[] side = new double[5];
        for (int field = sides.next(); field != 0; field = sides.next()) {
            if (field < side.length) {
                side[field] = sides.signed() * NANO;
            } else {
                sides.skip();
            }
        }
        return new Box(side[4], side[1], side[3], side[2]);
    }

    private void ways(ProtobufReader block) throws UnreadableExtract {
        List<String> strings = new ArrayList<>();
        List<ProtobufReader> groups = new ArrayList<>();
        for (int field = block.next(); field != 0; field = block.next()) {
            switch (field) {
                case 1 -> {
                    ProtobufReader table = block.message();
                    while (table.next() != 0) {
                        strings.add(table.message().text());
                    }
                }
                case 2 -> groups.add(block.message());
                default -> block.skip();
            }
        }
        for (ProtobufReader group : groups) {
            for (int kind = group.next(); kind != 0; kind = group.next()) {
                if (kind == 3) {
                    way(group.message(), strings);
                } else {
                    group.skip();
                }
            }
        }
    }

    private void way(ProtobufReader way, List<String> strings) throws UnreadableExtract {
        List<String> keys = List.of();
        List<String> tagValues = List.of();
        long[] nodes = new long[0];
        for (int field = way.next(); field != 0; field = way.next()) {
            switch (field) {
                case 2 -> keys = lookUp(way.message(), strings);
                case 3 -> tagValues = lookUp(way.message(), strings);
                case 8 -> nodes = deltaDecode(way.message());
                default -> way.skip();
            }
        }
        Map<String, String> tags = new HashMap<>();
        for (int i = 0; i < Math.min(keys.size(), tagValues.size()); i++) {
            tags.put(keys.get(i), tagValues.get(i));
        }
        T value = selector.select(tags);
        if (value == null) {
            return;
        }
        points += nodes.length;
        if (points > maxPoints) {
            throw new UnreadableExtract(
                    file,
                    String.format(
                            Locale.ROOT,
                            "is too large: its streets have more than %,d points, the most that fit in memory. "
                                    + "Cut out the city with: osmium extract --bbox WEST,SOUTH,EAST,NORTH "
                                    + "--set-bounds FILE -o city.osm.pbf",
                            maxPoints));
        }
        values.add(value);
        references.add(nodes);
    }

    private static List<String> lookUp(ProtobufReader indexes, List<String> strings) {
        List<String> found = new ArrayList<>();
        while (indexes.hasMore()) {
            found.add(strings.get((int) indexes.number()));
        }
        return found;
    }

    private static long[] deltaDecode(ProtobufReader deltas) {
        long[] sums = new long[16];
        int count = 0;
        long sum = 0;
        while (deltas.hasMore()) {
            sum += deltas.signed();
            sums = count < sums.length ? sums : Arrays.copyOf(sums, 2 * count);
            sums[count++] = sum;
        }
        return Arrays.copyOf(sums, count);
    }

    /// Sorted. `LongStream.distinct` would box every id.
    private long[] distinctIds() {
        long[] all = new long[(int) points];
        int filled = 0;
        for (long[] way : references) {
            System.arraycopy(way, 0, all, filled, way.length);
            filled += way.length;
        }
        Arrays.sort(all);
        int count = 0;
        for (int i = 0; i < all.length; i++) {
            if (count == 0 || all[count - 1] != all[i]) {
                all[count++] = all[i];
            }
        }
        return Arrays.copyOf(all, count);
    }

    private void nodes(ProtobufReader block) {
        List<ProtobufReader> groups = new ArrayList<>();
        long granularity = 100;
        long north = 0;
        long east = 0;
        for (int field = block.next(); field != 0; field = block.next()) {
            switch (field) {
                case 2 -> groups.add(block.message());
                case 17 -> granularity = block.number();
                case 19 -> north = block.number();
                case 20 -> east = block.number();
                default -> block.skip();
            }
        }
        Scale scale = new Scale(granularity, north, east);
        for (ProtobufReader group : groups) {
            for (int kind = group.next(); kind != 0; kind = group.next()) {
                if (kind == 1 || kind == 2) {
                    positions(group.message(), kind == 2, 1, 8, scale);
                } else if (kind == 3 && hasLocationsOnWays) {
                    positions(group.message(), true, 8, 9, scale);
                } else {
                    group.skip();
                }
            }
        }
    }

    /// Reads one node, dense nodes, or the positions on a way. The longitude follows the latitude.
    private void positions(ProtobufReader nodes, boolean isPacked, int idField, int latitudeField, Scale scale) {
        long[][] columns = {{}, {}, {}};
        for (int field = nodes.next(); field != 0; field = nodes.next()) {
            if (field == idField || field == latitudeField || field == latitudeField + 1) {
                columns[field == idField ? 0 : field - latitudeField + 1] =
                        isPacked ? deltaDecode(nodes.message()) : new long[] {nodes.signed()};
            } else {
                nodes.skip();
            }
        }
        int count = Math.min(columns[0].length, Math.min(columns[1].length, columns[2].length));
        for (int i = 0; i < count; i++) {
            int node = Arrays.binarySearch(ids, columns[0][i]);
            double latitude = NANO * (scale.north() + scale.granularity() * columns[1][i]);
            double longitude = NANO * (scale.east() + scale.granularity() * columns[2][i]);
            if (node >= 0 && Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180) {
                latitudes[node] = (int) Math.round(latitude * Extract.UNITS_PER_DEGREE);
                longitudes[node] = (int) Math.round(longitude * Extract.UNITS_PER_DEGREE);
            }
        }
    }

    private void dropMissingNodes() {
        int count = 0;
        for (int node = 0; node < ids.length; node++) {
            if (latitudes[node] != MISSING) {
                ids[count] = ids[node];
                latitudes[count] = latitudes[node];
                longitudes[count++] = longitudes[node];
            }
        }
        ids = Arrays.copyOf(ids, count);
        latitudes = Arrays.copyOf(latitudes, count);
        longitudes = Arrays.copyOf(longitudes, count);
    }

    private List<Way<T>> resolveWays() {
        List<Way<T>> ways = new ArrayList<>();
        for (int way = 0; way < references.size(); way++) {
            int[] nodes = Arrays.stream(references.get(way))
                    .mapToInt(id -> Arrays.binarySearch(ids, id))
                    .toArray();
            int start = 0;
            for (int end = 0; end <= nodes.length; end++) {
                if (end == nodes.length || nodes[end] < 0) {
                    if (end - start >= 2) {
                        ways.add(new Way<>(values.get(way), Arrays.copyOfRange(nodes, start, end)));
                    }
                    start = end + 1;
                }
            }
        }
        return ways;
    }
}
