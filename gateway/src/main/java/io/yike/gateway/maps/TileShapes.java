package io.yike.gateway.maps;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.gateway.maps.ShapeKind.Form;
import io.yike.gateway.maps.StreetLine.Area;
import io.yike.osm.Earth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The shapes and labels of one tile, clipped to it and simplified for its level.
final class TileShapes {

    /// Areas extend beyond a tile's edge by the tile's height divided by this number, so that no seam shows
    /// between tiles.
    private static final int OVERLAP_FRACTION = 64;

    /// An area smaller than `MIN_AREA_STEPS` is omitted, and one smaller than `MIN_NAMED_STEPS` gets no label.
    /// Both are in the tile's coordinate units.
    private static final int MIN_AREA_STEPS = 5;

    private static final int MIN_NAMED_STEPS = 30;

    private final int level;
    private final int scale;
    private final Area tile;
    private final Area paddedTile;
    private final Map<Key, Layer> layers = new LinkedHashMap<>();
    private final List<Label> labels = new ArrayList<>();

    private record Key(ShapeKind kind, String name) {}

    /// All shapes of one kind. Lines are also grouped by their name.
    /// @param parts the rings or lines, each encoded like a street's `line`, except that its first point is
    ///     relative to the previous part's first point
    record Layer(
            String kind,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String name,
            List<List<Integer>> parts) {}

    /// @param metres the size of the named area, or 0 for a point
    record Label(String kind, String name, List<Integer> at, int metres) {}

    /// Collects the shapes that are visible in the tile.
    /// @param scale the tile's coordinate units per degree
    TileShapes(List<Shape> shapes, Area tile, int level, int scale) {
        this.level = level;
        this.scale = scale;
        this.tile = tile;
        this.paddedTile = tile.grown((tile.north() - tile.south()) / OVERLAP_FRACTION);
        for (Shape shape : shapes) {
            if (shape.kind().fromLevel() <= level && shape.extent().intersects(paddedTile)) {
                add(shape);
            }
        }
    }

    List<Layer> layers() {
        return layers.values().stream()
                .map(layer -> new Layer(layer.kind(), layer.name(), chained(layer.parts())))
                .toList();
    }

    /// Sorts the parts from south to north and makes each first point relative to the previous part's. The small
    /// differences compress well.
    private static List<List<Integer>> chained(List<List<Integer>> parts) {
        List<List<Integer>> chained = new ArrayList<>();
        List<Integer> before = List.of(0, 0);
        for (List<Integer> part :
                parts.stream().sorted(Comparator.comparing(List::getFirst)).toList()) {
            List<Integer> relative = new ArrayList<>(part);
            relative.set(0, part.get(0) - before.get(0));
            relative.set(1, part.get(1) - before.get(1));
            chained.add(relative);
            before = part;
        }
        return chained;
    }

    List<Label> labels() {
        return labels;
    }

    private void add(Shape shape) {
        switch (shape.kind().form()) {
            case AREA -> addArea(shape);
            case LINE ->
                shape.parts()
                        .forEach(line -> Geometry.clipLine(line, paddedTile).forEach(run -> addPart(shape, run, 2)));
            case POINT -> addPart(shape, shape.parts().getFirst(), 1);
            case LABEL -> addLabel(shape, shape.parts().getFirst());
        }
    }

    private void addArea(Shape shape) {
        double steps = shape.metres() / Earth.METRES_PER_DEGREE * scale;
        if (steps < MIN_AREA_STEPS) {
            return;
        }
        for (int[] ring : shape.parts()) {
            // Buildings are not clipped, because their outline would show the cut at the tile's edge.
            addPart(shape, shape.kind() == ShapeKind.BUILDING ? ring : Geometry.clipRing(ring, paddedTile), 3);
        }
        if (!shape.name().isEmpty() && (steps >= MIN_NAMED_STEPS || level >= ShapeKind.NUMBER.fromLevel())) {
            addLabel(shape, Geometry.labelPoint(shape));
        }
    }

    private void addPart(Shape shape, int[] part, int minPoints) {
        List<Integer> encoded = encode(Geometry.simplified(part, 0.7 * StreetLine.UNITS_PER_DEGREE / scale));
        if (encoded.size() >= 2 * minPoints) {
            String name = shape.kind().form() == Form.LINE ? shape.name() : "";
            layers.computeIfAbsent(
                            new Key(shape.kind(), name),
                            _ -> new Layer(shape.kind().wireName(), name, new ArrayList<>()))
                    .parts()
                    .add(encoded);
        }
    }

    private void addLabel(Shape shape, int[] point) {
        if (!shape.name().isEmpty() && tile.intersects(Geometry.extent(List.of(point)))) {
            labels.add(new Label(shape.kind().wireName(), shape.name(), encode(point), shape.metres()));
        }
    }

    private List<Integer> encode(int[] part) {
        double factor = (double) scale / StreetLine.UNITS_PER_DEGREE;
        List<Integer> encoded = new ArrayList<>();
        int latitude = 0;
        int longitude = 0;
        for (int i = 0; i < part.length; i += 2) {
            int north = (int) Math.round(part[i] * factor) - latitude;
            int east = (int) Math.round(part[i + 1] * factor) - longitude;
            if (i == 0 || north != 0 || east != 0) {
                encoded.add(north);
                encoded.add(east);
                latitude += north;
                longitude += east;
            }
        }
        return encoded;
    }
}
