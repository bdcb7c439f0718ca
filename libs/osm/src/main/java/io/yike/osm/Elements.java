package io.yike.osm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Streams the nodes, ways and relations of an `.osm.pbf` file (https://wiki.openstreetmap.org/wiki/PBF_Format).
/// Only one block is in memory at a time.
public final class Elements {

    /// Held while a file is loaded into memory. Each load may take half of the heap, and services that
    /// run in one JVM all load the extract at the start and when it is replaced.
    static final Object LOAD_LOCK = new Object();

    private static final Set<String> SUPPORTED_FEATURES = Set.of("OsmSchema-V0.6", "DenseNodes");
    private static final double NANO = 1e-9;
    private static final long[] NONE = {};

    private final Path file;
    private final Set<Type> types;
    private final Visitor visitor;
    private boolean hasLocationsOnWays;

    // The state of the current block. Positions are in nanodegrees.
    private final List<String> strings = new ArrayList<>();
    private long granularity;
    private long latitudeOffset;
    private long longitudeOffset;

    public enum Type {
        NODE,
        WAY,
        RELATION
    }

    public record Member(Type type, long id, String role) {}

    /// Receives the elements in the order of the file.
    public interface Visitor {

        /// The area that the extract was cut to, if the header has one.
        default void box(Box box) {}

        /// The time of the data, if the header has one.
        default void asOf(Instant time) {}

        /// Receives a node. A file that stores positions on its ways may report the same node several times.
        default void node(long id, double latitude, double longitude, Map<String, String> tags)
                throws UnreadableExtract {}

        default void way(long id, long[] nodes, Map<String, String> tags) throws UnreadableExtract {}

        default void relation(long id, List<Member> members, Map<String, String> tags) throws UnreadableExtract {}
    }

    private Elements(Path file, Set<Type> types, Visitor visitor) {
        this.file = file;
        this.types = types;
        this.visitor = visitor;
    }

    /// Decodes the elements of the given types and skips the others.
    ///
    /// @throws UnreadableExtract with a message for the operator if the file is no usable extract
    public static void read(Path file, Set<Type> types, Visitor visitor) throws IOException {
        Elements elements = new Elements(file, types, visitor);
        BlockFile.read(file, elements::header, elements::block);
    }

    private void header(ProtobufReader header) throws UnreadableExtract {
        for (int field = header.next(); field != 0; field = header.next()) {
            switch (field) {
                case 1 -> visitor.box(box(header.message()));
                case 4 -> require(header.message().text());
                case 5 -> hasLocationsOnWays |= header.message().text().equals("LocationsOnWays");
                case 32 ->
                    visitor.asOf(Instant.ofEpochSecond(Math.clamp(header.number(), 0, Instant.MAX.getEpochSecond())));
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

    private void block(ProtobufReader block) throws UnreadableExtract {
        List<ProtobufReader> groups = new ArrayList<>();
        strings.clear();
        granularity = 100;
        latitudeOffset = 0;
        longitudeOffset = 0;
        for (int field = block.next(); field != 0; field = block.next()) {
            switch (field) {
                case 1 -> {
                    ProtobufReader table = block.message();
                    while (table.next() != 0) {
                        strings.add(table.message().text());
                    }
                }
                case 2 -> groups.add(block.message());
                case 17 -> granularity = block.number();
                case 19 -> latitudeOffset = block.number();
                case 20 -> longitudeOffset = block.number();
                default -> block.skip();
            }
        }
        boolean wantsNodes = types.contains(Type.NODE);
        for (ProtobufReader group : groups) {
            for (int kind = group.next(); kind != 0; kind = group.next()) {
                if (kind == 1 && wantsNodes) {
                    node(group.message());
                } else if (kind == 2 && wantsNodes) {
                    denseNodes(group.message());
                } else if (kind == 3 && (types.contains(Type.WAY) || (wantsNodes && hasLocationsOnWays))) {
                    way(group.message());
                } else if (kind == 4 && types.contains(Type.RELATION)) {
                    relation(group.message());
                } else {
                    group.skip();
                }
            }
        }
    }

    private void node(ProtobufReader node) throws UnreadableExtract {
        long id = 0;
        long latitude = 0;
        long longitude = 0;
        long[] keys = NONE;
        long[] values = NONE;
        for (int field = node.next(); field != 0; field = node.next()) {
            switch (field) {
                case 1 -> id = node.signed();
                case 2 -> keys = packed(node.message(), false);
                case 3 -> values = packed(node.message(), false);
                case 8 -> latitude = node.signed();
                case 9 -> longitude = node.signed();
                default -> node.skip();
            }
        }
        report(id, latitude, longitude, tags(keys, values));
    }

    private void denseNodes(ProtobufReader nodes) throws UnreadableExtract {
        long[] ids = NONE;
        long[] latitudes = NONE;
        long[] longitudes = NONE;
        long[] keysAndValues = NONE;
        for (int field = nodes.next(); field != 0; field = nodes.next()) {
            switch (field) {
                case 1 -> ids = packed(nodes.message(), true);
                case 8 -> latitudes = packed(nodes.message(), true);
                case 9 -> longitudes = packed(nodes.message(), true);
                case 10 -> keysAndValues = packed(nodes.message(), false);
                default -> nodes.skip();
            }
        }
        int at = 0;
        for (int i = 0; i < Math.min(ids.length, Math.min(latitudes.length, longitudes.length)); i++) {
            // A zero ends the tags of each node.
            Map<String, String> tags = at < keysAndValues.length && keysAndValues[at] != 0 ? new HashMap<>() : Map.of();
            for (; at < keysAndValues.length && keysAndValues[at] != 0; at += 2) {
                tags.put(string(keysAndValues[at]), string(keysAndValues[at + 1]));
            }
            at++;
            report(ids[i], latitudes[i], longitudes[i], tags);
        }
    }

    private void report(long id, long row, long column, Map<String, String> tags) throws UnreadableExtract {
        double latitude = NANO * (latitudeOffset + granularity * row);
        double longitude = NANO * (longitudeOffset + granularity * column);
        if (Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180) {
            visitor.node(id, latitude, longitude, tags);
        }
    }

    private void way(ProtobufReader way) throws UnreadableExtract {
        long id = 0;
        long[] keys = NONE;
        long[] values = NONE;
        long[] nodes = NONE;
        long[] latitudes = NONE;
        long[] longitudes = NONE;
        for (int field = way.next(); field != 0; field = way.next()) {
            switch (field) {
                case 1 -> id = way.number();
                case 2 -> keys = packed(way.message(), false);
                case 3 -> values = packed(way.message(), false);
                case 8 -> nodes = packed(way.message(), true);
                case 9 -> latitudes = packed(way.message(), true);
                case 10 -> longitudes = packed(way.message(), true);
                default -> way.skip();
            }
        }
        if (types.contains(Type.NODE)) {
            for (int i = 0; i < Math.min(nodes.length, Math.min(latitudes.length, longitudes.length)); i++) {
                report(nodes[i], latitudes[i], longitudes[i], Map.of());
            }
        }
        if (types.contains(Type.WAY)) {
            visitor.way(id, nodes, tags(keys, values));
        }
    }

    private void relation(ProtobufReader relation) throws UnreadableExtract {
        long id = 0;
        long[] keys = NONE;
        long[] values = NONE;
        long[] roles = NONE;
        long[] ids = NONE;
        long[] memberTypes = NONE;
        for (int field = relation.next(); field != 0; field = relation.next()) {
            switch (field) {
                case 1 -> id = relation.number();
                case 2 -> keys = packed(relation.message(), false);
                case 3 -> values = packed(relation.message(), false);
                case 8 -> roles = packed(relation.message(), false);
                case 9 -> ids = packed(relation.message(), true);
                case 10 -> memberTypes = packed(relation.message(), false);
                default -> relation.skip();
            }
        }
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            Type type = memberTypes[i] == 0 ? Type.NODE : memberTypes[i] == 1 ? Type.WAY : Type.RELATION;
            members.add(new Member(type, ids[i], string(roles[i])));
        }
        visitor.relation(id, members, tags(keys, values));
    }

    private Map<String, String> tags(long[] keys, long[] values) {
        Map<String, String> tags = new HashMap<>();
        for (int i = 0; i < Math.min(keys.length, values.length); i++) {
            tags.put(string(keys[i]), string(values[i]));
        }
        return tags;
    }

    private String string(long index) {
        return strings.get((int) index);
    }

    private static long[] packed(ProtobufReader numbers, boolean areDeltas) {
        long[] values = new long[16];
        int count = 0;
        long value = 0;
        while (numbers.hasMore()) {
            value = areDeltas ? value + numbers.signed() : numbers.number();
            values = count < values.length ? values : Arrays.copyOf(values, 2 * count);
            values[count++] = value;
        }
        return Arrays.copyOf(values, count);
    }
}
