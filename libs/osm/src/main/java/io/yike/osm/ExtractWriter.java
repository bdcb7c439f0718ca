package io.yike.osm;

import com.google.protobuf.ByteString;
import crosby.binary.Osmformat.DenseNodes;
import crosby.binary.Osmformat.HeaderBBox;
import crosby.binary.Osmformat.HeaderBlock;
import crosby.binary.Osmformat.PrimitiveBlock;
import crosby.binary.Osmformat.PrimitiveGroup;
import crosby.binary.Osmformat.Relation;
import crosby.binary.Osmformat.StringTable;
import crosby.binary.Osmformat.Way;
import crosby.binary.file.BlockOutputStream;
import crosby.binary.file.FileBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Writes a small `.osm.pbf` file for tests and the demo. Ways are joined where they share a position.
///
///     ExtractWriter.grid(41.15, -8.61, 21, 150).write(folder.resolve("city.osm.pbf"));
public final class ExtractWriter {

    private final Map<Position, Long> nodes = new LinkedHashMap<>();
    private final Map<String, Integer> strings = new LinkedHashMap<>(Map.of("", 0));
    private final PrimitiveGroup.Builder ways = PrimitiveGroup.newBuilder();
    private final PrimitiveGroup.Builder relations = PrimitiveGroup.newBuilder();
    private final Map<Long, Map<String, String>> nodeTags = new TreeMap<>();
    private final HeaderBlock.Builder header =
            HeaderBlock.newBuilder().addRequiredFeatures("OsmSchema-V0.6").addRequiredFeatures("DenseNodes");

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
        Map<String, String> sorted = new TreeMap<>(tags);
        ways.addWays(Way.newBuilder()
                .setId(ways.getWaysCount() + 1L)
                .addAllKeys(indexes(sorted.keySet()))
                .addAllVals(indexes(sorted.values()))
                .addAllRefs(differences(references)));
        return this;
    }

    /// Adds a tagged node, or tags the node of a way at this position.
    public ExtractWriter node(Map<String, String> tags, double latitude, double longitude) {
        nodeTags.put(nodeAt(latitude, longitude), new TreeMap<>(tags));
        return this;
    }

    /// Adds a multipolygon with one untagged member way for each array of positions.
    public ExtractWriter multipolygon(Map<String, String> tags, List<double[]> outer, List<double[]> inner) {
        Map<String, String> typed = new TreeMap<>(tags);
        typed.put("type", "multipolygon");
        Relation.Builder relation = Relation.newBuilder()
                .setId(relations.getRelationsCount() + 1L)
                .addAllKeys(indexes(typed.keySet()))
                .addAllVals(indexes(typed.values()));
        for (int i = 0; i < outer.size() + inner.size(); i++) {
            way(Map.of(), i < outer.size() ? outer.get(i) : inner.get(i - outer.size()));
            relation.addMemids(i == 0 ? ways.getWaysCount() : 1)
                    .addTypes(Relation.MemberType.WAY)
                    .addRolesSid(index(i < outer.size() ? "outer" : "inner"));
        }
        relations.addRelations(relation);
        return this;
    }

    private long nodeAt(double latitude, double longitude) {
        Position position = new Position(NodePositions.units(latitude), NodePositions.units(longitude));
        return nodes.computeIfAbsent(position, _ -> nodes.size() + 1L);
    }

    /// Records in the header the area that the extract was cut to.
    public ExtractWriter box(Box area) {
        header.setBbox(HeaderBBox.newBuilder()
                .setLeft(Math.round(area.west() * 1e9))
                .setRight(Math.round(area.east() * 1e9))
                .setTop(Math.round(area.north() * 1e9))
                .setBottom(Math.round(area.south() * 1e9)));
        return this;
    }

    /// Writes the extract and returns the file.
    public Path write(Path file) throws IOException {
        DenseNodes.Builder dense = DenseNodes.newBuilder()
                .addAllId(Collections.nCopies(nodes.size(), 1L))
                .addAllLat(differences(
                        nodes.keySet().stream().mapToLong(Position::latitude).toArray()))
                .addAllLon(differences(
                        nodes.keySet().stream().mapToLong(Position::longitude).toArray()));
        for (long node = 1; node <= nodes.size(); node++) {
            nodeTags.getOrDefault(node, Map.of())
                    .forEach((key, value) -> dense.addKeysVals(index(key)).addKeysVals(index(value)));
            dense.addKeysVals(0);
        }
        PrimitiveBlock data = PrimitiveBlock.newBuilder()
                .setStringtable(StringTable.newBuilder()
                        .addAllS(strings.keySet().stream()
                                .map(ByteString::copyFromUtf8)
                                .toList()))
                .addPrimitivegroup(PrimitiveGroup.newBuilder().setDense(dense))
                .addPrimitivegroup(ways)
                .addPrimitivegroup(relations)
                .build();
        return write(file, header.build(), data);
    }

    static Path write(Path file, HeaderBlock header, PrimitiveBlock data) throws IOException {
        try (BlockOutputStream blocks = new BlockOutputStream(Files.newOutputStream(file))) {
            blocks.write(FileBlock.newInstance("OSMHeader", header.toByteString(), null));
            blocks.write(FileBlock.newInstance("OSMData", data.toByteString(), null));
        }
        return file;
    }

    private int index(String string) {
        return strings.computeIfAbsent(string, _ -> strings.size());
    }

    private List<Integer> indexes(Collection<String> texts) {
        return texts.stream().map(this::index).toList();
    }

    static List<Long> differences(long... numbers) {
        return IntStream.range(0, numbers.length)
                .mapToObj(i -> numbers[i] - (i == 0 ? 0 : numbers[i - 1]))
                .toList();
    }
}
