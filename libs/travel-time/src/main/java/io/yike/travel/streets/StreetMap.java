package io.yike.travel.streets;

import io.yike.osm.Box;
import io.yike.osm.Extract;
import io.yike.osm.ExtractMemory;
import io.yike.osm.UnreadableExtract;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.streets.StreetGraph.Nodes;
import io.yike.travel.streets.StreetGraph.Way;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A street graph, with its network and router for each travel mode. Both are built on first use. Thread-safe.
public final class StreetMap {

    /// If the file states no bounding box, the outermost 1 in this many nodes on each side counts as beyond the
    /// boundary.
    private static final int NODES_PER_OUTER_NODE = 200;

    /// The memory per edge for the graph, the routers of all modes and building one router, as measured by `yike
    /// bench roads`.
    private static final long ROUTING_BYTES_PER_EDGE = 600;

    /// The loaded maps by file version, so that services in one JVM share them.
    private static final Map<String, WeakReference<StreetMap>> SHARED = new HashMap<>();

    private final StreetGraph graph;
    private final @Nullable Instant asOf;
    private final Map<Mode, StreetNetwork> networks = new ConcurrentHashMap<>();
    private final Map<Mode, Router> routers = new ConcurrentHashMap<>();

    private StreetMap(StreetGraph graph, @Nullable Instant asOf) {
        this.graph = graph;
        this.asOf = asOf;
    }

    /// The street file that a setting names: the file itself, or one with the usual name in that folder.
    public static Optional<Path> findFile(String fileOrFolder) {
        if (fileOrFolder.isBlank()) {
            return Optional.empty();
        }
        Path path = Path.of(fileOrFolder);
        return Stream.of(path.resolve("streets.osm.pbf"), path.resolve("streets.geojson"), path)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /// A text that changes when the file is replaced.
    public static String version(Path file) throws IOException {
        return file.toRealPath() + " " + Files.getLastModifiedTime(file) + " " + Files.size(file);
    }

    /// Reads an `.osm.pbf` file, unless this JVM already holds this version of it.
    ///
    /// @throws UnreadableExtract with advice if the file is no extract or too large for the heap
    public static StreetMap shared(Path file) throws IOException {
        synchronized (SHARED) {
            SHARED.values().removeIf(map -> map.get() == null);
            String version = version(file);
            WeakReference<StreetMap> cachedMap = SHARED.get(version);
            StreetMap map = cachedMap == null ? null : cachedMap.get();
            if (map == null) {
                map = ExtractMemory.read(
                        file, () -> read(file, Runtime.getRuntime().maxMemory()));
                SHARED.put(version, new WeakReference<>(map));
            }
            return map;
        }
    }

    /// Reads an `.osm.pbf` file.
    ///
    /// @throws UnreadableExtract with advice if the file is no extract or too large for such a heap
    public static StreetMap read(Path file, long heapBytes) throws IOException {
        Extract<Integer> extract =
                Extract.<Integer>read(file, Extract.maxPoints(heapBytes), AccessTags::ofWay, AccessTags::ofNode);
        Nodes nodes = new Nodes(extract.nodes(), extract::latitude, extract::longitude, extract::flags);
        List<Way> ways = extract.ways().stream()
                .map(way -> new Way(way.value(), way.size(), way::node))
                .toList();
        return new StreetMap(
                new StreetGraph(nodes, ways, extract.box().orElseGet(() -> outermost(nodes))),
                extract.asOf().orElse(null));
    }

    /// Creates a map of two-way streets for every mode, joined where they share a point. The map has no boundary.
    public static StreetMap of(List<List<Coordinate>> lines) {
        int access = Objects.requireNonNull(AccessTags.ofWay(Map.of("highway", "residential")));
        Map<Coordinate, Integer> numbers = new HashMap<>();
        List<Coordinate> points = new ArrayList<>();
        List<Way> ways = new ArrayList<>();
        for (List<Coordinate> line : lines) {
            int[] nodes = new int[line.size()];
            for (int i = 0; i < nodes.length; i++) {
                nodes[i] = numbers.computeIfAbsent(line.get(i), point -> {
                    points.add(point);
                    return points.size() - 1;
                });
            }
            if (nodes.length > 1) {
                ways.add(new Way(access, nodes.length, i -> nodes[i]));
            }
        }
        Nodes nodes = new Nodes(
                points.size(),
                node -> points.get(node).latitude(),
                node -> points.get(node).longitude(),
                _ -> 0);
        return new StreetMap(new StreetGraph(nodes, ways, null), null);
    }

    private static Box outermost(Nodes nodes) {
        double[] latitudes = sorted(nodes.count(), nodes.latitude());
        double[] longitudes = sorted(nodes.count(), nodes.longitude());
        int first = nodes.count() / NODES_PER_OUTER_NODE;
        int last = nodes.count() - 1 - first;
        return new Box(latitudes[first], longitudes[first], latitudes[last], longitudes[last]);
    }

    private static double[] sorted(int count, IntToDoubleFunction degrees) {
        return IntStream.range(0, count).mapToDouble(degrees).sorted().toArray();
    }

    /// Checks that routing on this map fits in half of the heap.
    /// @throws UnreadableExtract with advice for the operator if it does not fit
    public void requireRoomForRouting(Path file, long heapBytes) throws UnreadableExtract {
        if (routingBytes() > heapBytes / 2) {
            throw UnreadableExtract.tooLarge(
                    file, "streets", heapBytes / 2 / ROUTING_BYTES_PER_EDGE, "sections between junctions");
        }
    }

    long routingBytes() {
        return ROUTING_BYTES_PER_EDGE * graph.edges();
    }

    public StreetGraph graph() {
        return graph;
    }

    /// The time of the data, if the file states it.
    public Optional<Instant> asOf() {
        return Optional.ofNullable(asOf);
    }

    public StreetNetwork network(Mode mode) {
        return networks.computeIfAbsent(mode, _ -> new StreetNetwork(graph, mode));
    }

    /// Returns the mode's router, and builds it on first use. Routers are built one at a time to limit peak
    /// memory.
    synchronized Router router(Mode mode) {
        return routers.computeIfAbsent(mode, _ -> new Router(network(mode), mode));
    }
}
