package io.yike.gateway.maps;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.yike.gateway.maps.StreetLine.Area;
import io.yike.gateway.maps.TileShapes.Label;
import io.yike.gateway.maps.TileShapes.Layer;
import io.yike.memory.MemoryBudget;
import io.yike.osm.RoadClass;
import io.yike.pagefiles.PageFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Cuts streets and shapes into the tiles of the usual Web Mercator grid.
/// The format is in docs/integrate/maps.md.
///
/// A segment that crosses a tile's edge is stored whole in both tiles, so clients can join lines by their points.
final class StreetTiles {

    private static final long CACHE_BYTES = Math.min(16 << 20, MemoryBudget.SHARED.bytes() / 8);

    /// The estimated size of a cache entry in bytes, excluding its content.
    private static final int ENTRY_BYTES = 400;

    /// Overview tiles also show minor streets if the whole file has no more points than this.
    private static final int SMALL_TOWN_POINTS = 5_000;

    /// The detail of each zoom level. Levels 13 and 15 keep every junction, because the web apps compute routes on
    /// them.
    private static final Map<Integer, Level> LEVELS = Map.of(
            9, new Level(RoadClass.PRIMARY, 2_500, 3, false, 1_000),
            11, new Level(RoadClass.SECONDARY, 10_000, 3, false, 3_000),
            13, new Level(RoadClass.STREET, 50_000, 1, true, 15_000),
            15, new Level(RoadClass.PATH, StreetLine.UNITS_PER_DEGREE, 1, true, 40_000),
            16, new Level(RoadClass.PATH, 70_000, 2, true, 70_000),
            17, new Level(RoadClass.PATH, 125_000, 2, true, 125_000),
            18, new Level(RoadClass.PATH, 300_000, 2, true, 300_000));

    private final List<StreetLine> lines;
    private final Shapes shapes;
    private final RoadClass alwaysShown;
    private final Cache<Key, PageFile> cache = Caffeine.newBuilder()
            .maximumWeight(CACHE_BYTES)
            .weigher((Key _, PageFile tile) -> ENTRY_BYTES + tile.content(false).length + tile.content(true).length)
            .build();

    /// The detail of one zoom level.
    /// @param scale the coordinate units per degree for streets
    /// @param minStep the minimum distance between consecutive points, in units; a closer point is dropped
    /// @param shapeScale the coordinate units per degree for shapes and labels
    private record Level(RoadClass finest, int scale, int minStep, boolean hasNames, int shapeScale) {}

    private record Key(int zoom, int x, int y) {}

    /// @param names translations of the tile's names, by language
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record Tile(
            int scale,
            @JsonInclude List<Street> streets,
            @Nullable Integer shapeScale,
            List<Layer> shapes,
            List<Label> labels,
            Map<String, Map<String, String>> names) {}

    /// @param line the first latitude and longitude, then the differences from point to point
    record Street(
            String kind,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String name,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String style,
            List<Integer> line) {}

    StreetTiles(StreetData streets) {
        this.lines = streets.lines();
        this.shapes = streets.shapes();
        this.alwaysShown = streets.finestWithin(SMALL_TOWN_POINTS);
    }

    /// Returns the tile, or empty if the grid has no such tile. A tile is returned even if it contains no streets.
    Optional<PageFile> get(int zoom, int x, int y) {
        Level level = LEVELS.get(zoom);
        if (level == null || x >= 1 << zoom || y >= 1 << zoom) {
            return Optional.empty();
        }
        return Optional.of(cache.get(new Key(zoom, x, y), key -> cut(area(key), zoom, level)));
    }

    private static Area area(Key tile) {
        double count = 1 << tile.zoom();
        return new Area(
                latitude((tile.y() + 1) / count),
                StreetLine.units(360 * tile.x() / count - 180),
                latitude(tile.y() / count),
                StreetLine.units(360 * (tile.x() + 1) / count - 180));
    }

    private static int latitude(double fromTop) {
        return StreetLine.units(Math.toDegrees(Math.atan(Math.sinh(Math.PI * (1 - 2 * fromTop)))));
    }

    private PageFile cut(Area area, int zoom, Level level) {
        List<Street> streets = streets(area, level);
        TileShapes cut = new TileShapes(shapes.all(), area, zoom, level.shapeScale());
        List<String> names = Stream.of(
                        streets.stream().map(Street::name),
                        cut.layers().stream().map(Layer::name),
                        cut.labels().stream().map(Label::name))
                .flatMap(each -> each)
                .toList();
        Tile tile = new Tile(
                level.scale(),
                streets,
                shapes.all().isEmpty() ? null : level.shapeScale(),
                cut.layers(),
                cut.labels(),
                translate(names));
        return PageFile.of("tile.json", JsonMapper.shared().writeValueAsBytes(tile));
    }

    private Map<String, Map<String, String>> translate(List<String> names) {
        Map<String, Map<String, String>> found = new TreeMap<>();
        shapes.translations().forEach((language, translations) -> {
            for (String name : names) {
                String translated = translations.get(name);
                if (translated != null) {
                    found.computeIfAbsent(language, _ -> new TreeMap<>()).put(name, translated);
                }
            }
        });
        return found;
    }

    private List<Street> streets(Area area, Level level) {
        List<Street> streets = new ArrayList<>();
        for (StreetLine line : lines) {
            boolean isShown =
                    line.kind().compareTo(level.finest()) <= 0 || line.kind().compareTo(alwaysShown) <= 0;
            if (!isShown || !line.extent().intersects(area)) {
                continue;
            }
            int first = 0;
            for (int point = 0; point < line.size(); point++) {
                if (point == line.size() - 1 || !line.segment(point).intersects(area)) {
                    List<Integer> encoded = encode(line, first, point, level);
                    if (encoded.size() > 2) {
                        String name = level.hasNames() ? line.name() : "";
                        streets.add(new Street(line.kindName(), name, line.style(), encoded));
                    }
                    first = point + 1;
                }
            }
        }
        return streets;
    }

    private static List<Integer> encode(StreetLine line, int first, int last, Level level) {
        double factor = (double) level.scale() / StreetLine.UNITS_PER_DEGREE;
        List<Integer> encoded = new ArrayList<>();
        int latitude = 0;
        int longitude = 0;
        for (int point = first; point <= last; point++) {
            int north = (int) Math.round(line.latitude(point) * factor) - latitude;
            int east = (int) Math.round(line.longitude(point) * factor) - longitude;
            int step = Math.max(Math.abs(north), Math.abs(east));
            if (point == first || step >= (point == last ? 1 : level.minStep())) {
                encoded.add(north);
                encoded.add(east);
                latitude += north;
                longitude += east;
            }
        }
        return encoded;
    }
}
