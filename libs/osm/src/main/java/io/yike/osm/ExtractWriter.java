package io.yike.osm;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/// Writes a small `.osm.pbf` file for tests and the demo. Ways are joined where they share a position.
///
///     ExtractWriter.grid(41.15, -8.61, 21, 150).write(folder.resolve("city.osm.pbf"));
public final class ExtractWriter {

    private final Map<Position, Long> nodes = new LinkedHashMap<>();
    private final Map<String, Long> strings = new LinkedHashMap<>(Map.of("", 0L));
    private final ProtobufWriter ways = new ProtobufWriter();
    private final ProtobufWriter relations = new ProtobufWriter();
    private final Map<Long, Map<String, String>> nodeTags = new TreeMap<>();
    private long lastWay;
    private long lastRelation;
    private @Nullable Box box;

    private record Position(long latitude, long longitude) {}

    /// A square grid centred on a point: "Street 1" to "Street n" run from west to east, and "Avenue 1" to
    /// "Avenue n" from south to north. Every fifth is a primary road, starting with the first.
    public static ExtractWriter grid(double latitude, double longitude, int streetsEachWay, double metresApart) {
        double north = metresApart / Earth.METRES_PER_DEGREE;
        double east = north / Math.cos(Math.toRadians(latitude));
        double middle = (streetsEachWay - 1) / 2.0;
        ExtractWriter writer = new ExtractWriter();
        for (int line = 0; line < streetsEachWay; line++) {
            double[] street = new double[2 * streetsEachWay];
            double[] avenue = new double[2 * streetsEachWay];
            for (int step = 0; step < streetsEachWay; step++) {
                street[2 * step] = latitude + (line - middle) * north;
                street[2 * step + 1] = longitude + (step - middle) * east;
                avenue[2 * step] = latitude + (step - middle) * north;
                avenue[2 * step + 1] = longitude + (line - middle) * east;
            }
            String highway = line % 5 == 0 ? "primary" : "residential";
            writer.way(Map.of("highway", highway, "name", "Street " + (line + 1)), street);
            writer.way(Map.of("highway", highway, "name", "Avenue " + (line + 1)), avenue);
        }
        return writer;
    }

    /// Adds a way.
    ///
    /// @param positions latitude, longitude, latitude, longitude and so on
    public ExtractWriter way(Map<String, String> tags, double... positions) {
        long[] references = new long[positions.length / 2];
        for (int i = 0; i < references.length; i++) {
            references[i] = nodeAt(positions[2 * i], positions[2 * i + 1]);
        }
        ways.message(3, element(++lastWay, tags).deltas(8, references));
        return this;
    }

    /// Adds a tagged node, or tags the node of a way at this position.
    public ExtractWriter node(Map<String, String> tags, double latitude, double longitude) {
        nodeTags.put(nodeAt(latitude, longitude), new TreeMap<>(tags));
        return this;
    }

    /// Adds a multipolygon with one untagged member way for each array of positions.
    public ExtractWriter multipolygon(Map<String, String> tags, List<double[]> outer, List<double[]> inner) {
        long[] ids = new long[outer.size() + inner.size()];
        long[] roles = new long[ids.length];
        for (int i = 0; i < ids.length; i++) {
            way(Map.of(), i < outer.size() ? outer.get(i) : inner.get(i - outer.size()));
            ids[i] = lastWay;
            roles[i] = index(i < outer.size() ? "outer" : "inner");
        }
        Map<String, String> typed = new TreeMap<>(tags);
        typed.put("type", "multipolygon");
        relations.message(
                4,
                element(++lastRelation, typed)
                        .packed(8, roles)
                        .deltas(9, ids)
                        .packed(10, LongStream.of(ids).map(_ -> 1).toArray()));
        return this;
    }

    private long nodeAt(double latitude, double longitude) {
        Position position = new Position(NodePositions.units(latitude), NodePositions.units(longitude));
        return nodes.computeIfAbsent(position, _ -> nodes.size() + 1L);
    }

    private ProtobufWriter element(long id, Map<String, String> tags) {
        Map<String, String> sorted = new TreeMap<>(tags);
        return new ProtobufWriter()
                .number(1, id)
                .packed(2, sorted.keySet().stream().mapToLong(this::index).toArray())
                .packed(3, sorted.values().stream().mapToLong(this::index).toArray());
    }

    /// Records in the header the area that the extract was cut to.
    public ExtractWriter box(Box area) {
        box = area;
        return this;
    }

    /// Writes the extract and returns the file.
    public Path write(Path file) throws IOException {
        ProtobufWriter header = new ProtobufWriter();
        if (box != null) {
            header.message(
                    1,
                    new ProtobufWriter()
                            .signed(1, Math.round(box.west() * 1e9))
                            .signed(2, Math.round(box.east() * 1e9))
                            .signed(3, Math.round(box.north() * 1e9))
                            .signed(4, Math.round(box.south() * 1e9)));
        }
        header.text(4, "OsmSchema-V0.6").text(4, "DenseNodes");
        List<Position> positions = new ArrayList<>(nodes.keySet());
        ProtobufWriter dense = new ProtobufWriter()
                .deltas(1, LongStream.rangeClosed(1, positions.size()).toArray())
                .deltas(8, positions.stream().mapToLong(Position::latitude).toArray())
                .deltas(9, positions.stream().mapToLong(Position::longitude).toArray());
        LongStream.Builder keysAndValues = LongStream.builder();
        for (long node = 1; node <= positions.size(); node++) {
            nodeTags.getOrDefault(node, Map.of())
                    .forEach((key, value) -> keysAndValues.add(index(key)).add(index(value)));
            keysAndValues.add(0);
        }
        dense.packed(10, keysAndValues.build().toArray());
        ProtobufWriter table = new ProtobufWriter();
        strings.keySet().forEach(string -> table.text(1, string));
        ProtobufWriter data = new ProtobufWriter()
                .message(1, table)
                .message(2, new ProtobufWriter().message(2, dense))
                .message(2, ways)
                .message(2, relations);
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(block("OSMHeader", compressed(header)));
            out.write(block("OSMData", compressed(data)));
        }
        return file;
    }

    private long index(String string) {
        return strings.computeIfAbsent(string, _ -> (long) strings.size());
    }

    private static ProtobufWriter compressed(ProtobufWriter content) throws IOException {
        byte[] raw = content.toBytes();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream zlib = new DeflaterOutputStream(compressed)) {
            zlib.write(raw);
        }
        return new ProtobufWriter().number(2, raw.length).bytes(3, compressed.toByteArray());
    }

    static byte[] block(String type, ProtobufWriter blob) {
        byte[] body = blob.toBytes();
        byte[] head = new ProtobufWriter().text(1, type).number(3, body.length).toBytes();
        return ByteBuffer.allocate(Integer.BYTES + head.length + body.length)
                .putInt(head.length)
                .put(head)
                .put(body)
                .array();
    }
}
