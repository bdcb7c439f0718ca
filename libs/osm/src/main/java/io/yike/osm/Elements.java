package io.yike.osm;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import crosby.binary.Osmformat.DenseNodes;
import crosby.binary.Osmformat.HeaderBBox;
import crosby.binary.Osmformat.HeaderBlock;
import crosby.binary.Osmformat.Node;
import crosby.binary.Osmformat.PrimitiveBlock;
import crosby.binary.Osmformat.PrimitiveGroup;
import crosby.binary.Osmformat.Relation;
import crosby.binary.Osmformat.Way;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/// Streams the nodes, ways and relations of an `.osm.pbf` file (https://wiki.openstreetmap.org/wiki/PBF_Format).
/// Only one block is in memory at a time.
public final class Elements {

    /// Held while a file is loaded into memory. Each load may take half of the heap, and services that
    /// run in one JVM all load the extract at the start and when it is replaced.
    static final Object LOAD_LOCK = new Object();

    private static final Set<String> SUPPORTED_FEATURES = Set.of("OsmSchema-V0.6", "DenseNodes");
    private static final double NANO = 1e-9;

    private final Path file;
    private final Set<Type> types;
    private final Visitor visitor;
    private boolean hasLocationsOnWays;

    // The current block.
    private PrimitiveBlock block = PrimitiveBlock.getDefaultInstance();
    private List<String> strings = List.of();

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

    private void header(HeaderBlock header) throws UnreadableExtract {
        for (String feature : header.getRequiredFeaturesList()) {
            if (!SUPPORTED_FEATURES.contains(feature)) {
                throw new UnreadableExtract(
                        file,
                        "requires the feature " + feature + ", which is not supported. "
                                + "Use an ordinary extract of current data, without history.");
            }
        }
        hasLocationsOnWays = header.getOptionalFeaturesList().contains("LocationsOnWays");
        if (header.hasBbox()) {
            HeaderBBox box = header.getBbox();
            visitor.box(
                    new Box(NANO * box.getBottom(), NANO * box.getLeft(), NANO * box.getTop(), NANO * box.getRight()));
        }
        if (header.hasOsmosisReplicationTimestamp()) {
            visitor.asOf(Instant.ofEpochSecond(
                    Math.clamp(header.getOsmosisReplicationTimestamp(), 0, Instant.MAX.getEpochSecond())));
        }
    }

    /// Parses only the groups of the wanted types. A group has elements of one type, which is its first field.
    private void block(ByteString content) throws IOException {
        UnknownFieldSet fields = UnknownFieldSet.parseFrom(content);
        List<ByteString> groups =
                fields.getField(PrimitiveBlock.PRIMITIVEGROUP_FIELD_NUMBER).getLengthDelimitedList().stream()
                        .filter(group -> !group.isEmpty() && isWanted(WireFormat.getTagFieldNumber(group.byteAt(0))))
                        .toList();
        if (groups.isEmpty()) {
            return;
        }
        block = PrimitiveBlock.parseFrom(fields.toBuilder()
                .clearField(PrimitiveBlock.PRIMITIVEGROUP_FIELD_NUMBER)
                .build()
                .toByteString());
        strings = block.getStringtable().getSList().stream()
                .map(ByteString::toStringUtf8)
                .toList();
        for (ByteString bytes : groups) {
            PrimitiveGroup group = PrimitiveGroup.parseFrom(bytes);
            if (types.contains(Type.NODE)) {
                nodes(group);
            }
            for (Way way : types.contains(Type.WAY) ? group.getWaysList() : List.<Way>of()) {
                visitor.way(
                        way.getId(),
                        sums(way.getRefsCount(), way::getRefs),
                        tags(way.getKeysCount(), way::getKeys, way::getVals));
            }
            for (Relation relation : types.contains(Type.RELATION) ? group.getRelationsList() : List.<Relation>of()) {
                relation(relation);
            }
        }
    }

    private boolean isWanted(int field) {
        return switch (field) {
            case PrimitiveGroup.WAYS_FIELD_NUMBER ->
                types.contains(Type.WAY) || (hasLocationsOnWays && types.contains(Type.NODE));
            case PrimitiveGroup.RELATIONS_FIELD_NUMBER -> types.contains(Type.RELATION);
            default -> types.contains(Type.NODE);
        };
    }

    private void nodes(PrimitiveGroup group) throws UnreadableExtract {
        for (Node node : group.getNodesList()) {
            report(node.getId(), node.getLat(), node.getLon(), tags(node.getKeysCount(), node::getKeys, node::getVals));
        }
        denseNodes(group.getDense());
        for (Way way : group.getWaysList()) {
            long[] ids = sums(way.getLatCount(), way::getRefs);
            long[] rows = sums(ids.length, way::getLat);
            long[] columns = sums(ids.length, way::getLon);
            for (int i = 0; i < ids.length; i++) {
                report(ids[i], rows[i], columns[i], Map.of());
            }
        }
    }

    private void denseNodes(DenseNodes nodes) throws UnreadableExtract {
        long[] ids = sums(nodes.getIdCount(), nodes::getId);
        long[] rows = sums(ids.length, nodes::getLat);
        long[] columns = sums(ids.length, nodes::getLon);
        int at = 0;
        for (int i = 0; i < ids.length; i++, at++) {
            // A zero ends the tags of each node.
            Map<String, String> tags = Map.of();
            for (; at < nodes.getKeysValsCount() && nodes.getKeysVals(at) != 0; at += 2) {
                tags = tags.isEmpty() ? new HashMap<>() : tags;
                tags.put(strings.get(nodes.getKeysVals(at)), strings.get(nodes.getKeysVals(at + 1)));
            }
            report(ids[i], rows[i], columns[i], tags);
        }
    }

    private void report(long id, long row, long column, Map<String, String> tags) throws UnreadableExtract {
        double latitude = NANO * (block.getLatOffset() + block.getGranularity() * row);
        double longitude = NANO * (block.getLonOffset() + block.getGranularity() * column);
        if (Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180) {
            visitor.node(id, latitude, longitude, tags);
        }
    }

    private void relation(Relation relation) throws UnreadableExtract {
        long[] ids = sums(relation.getMemidsCount(), relation::getMemids);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < ids.length; i++) {
            members.add(new Member(
                    Type.valueOf(relation.getTypes(i).name()), ids[i], strings.get(relation.getRolesSid(i))));
        }
        visitor.relation(
                relation.getId(), members, tags(relation.getKeysCount(), relation::getKeys, relation::getVals));
    }

    private Map<String, String> tags(int count, IntUnaryOperator keys, IntUnaryOperator values) {
        Map<String, String> tags = new HashMap<>();
        for (int i = 0; i < count; i++) {
            tags.put(strings.get(keys.applyAsInt(i)), strings.get(values.applyAsInt(i)));
        }
        return tags;
    }

    /// The format stores each id and position as its difference from the previous one.
    private static long[] sums(int count, IntToLongFunction differences) {
        long[] sums = new long[count];
        for (int i = 0; i < count; i++) {
            sums[i] = (i == 0 ? 0 : sums[i - 1]) + differences.applyAsLong(i);
        }
        return sums;
    }
}
