package io.yike.benchmarks.roads;

import io.yike.osm.Elements;
import io.yike.osm.ExtractSummary;
import io.yike.osm.ExtractWriter;
import io.yike.osm.RoadClass;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// A larger city, made of copies of an extract's streets. Neighbouring copies are joined by twelve streets.
public final class TiledExtract implements Elements.Visitor {

    private static final int LINKS = 12;

    private final Map<Long, Coordinate> nodes = new HashMap<>();
    private final Map<Coordinate, Map<String, String>> barriers = new HashMap<>();
    private final List<Street> streets = new ArrayList<>();

    private record Street(Map<String, String> tags, List<Coordinate> points) {}

    private final boolean keepsPlaces;

    private TiledExtract(boolean keepsPlaces) {
        this.keepsPlaces = keepsPlaces;
    }

    @Override
    public void node(long id, double latitude, double longitude, Map<String, String> tags) {
        Coordinate point = new Coordinate(latitude, longitude);
        nodes.put(id, point);
        if (keepsPlaces ? !tags.isEmpty() : tags.containsKey("barrier")) {
            barriers.put(point, tags);
        }
    }

    @Override
    public void way(long id, long[] references, Map<String, String> tags) {
        if (keepsPlaces ? !tags.isEmpty() : tags.containsKey("highway")) {
            streets.add(new Street(
                    tags,
                    Arrays.stream(references)
                            .mapToObj(nodes::get)
                            .filter(Objects::nonNull)
                            .toList()));
        }
    }

    static Path write(Path extract, int copies, Path file) throws IOException {
        return write(new TiledExtract(false), extract, copies, file);
    }

    /// Also copies all other tagged nodes and ways, such as shops and buildings.
    public static Path writeWithPlaces(Path extract, int copies, Path file) throws IOException {
        return write(new TiledExtract(true), extract, copies, file);
    }

    private static Path write(TiledExtract source, Path extract, int copies, Path file) throws IOException {
        Elements.read(extract, Set.of(Elements.Type.NODE, Elements.Type.WAY), source);
        ExtractSummary area = ExtractSummary.of(extract);
        double height = area.north() - area.south();
        double width = area.east() - area.west();
        int columns = (int) Math.ceil(Math.sqrt(copies));
        ExtractWriter writer = new ExtractWriter();
        for (int copy = 0; copy < copies; copy++) {
            int row = copy / columns;
            double north = row * height;
            double east = (copy % columns) * width;
            for (Street street : source.streets) {
                double[] positions = new double[2 * street.points().size()];
                for (int i = 0; i < positions.length / 2; i++) {
                    positions[2 * i] = street.points().get(i).latitude() + north;
                    positions[2 * i + 1] = street.points().get(i).longitude() + east;
                }
                writer.way(street.tags(), positions);
            }
            source.barriers.forEach((at, tags) -> writer.node(tags, at.latitude() + north, at.longitude() + east));
            for (int link = 0; link < LINKS; link++) {
                double latitude = area.south() + height * (link + 0.5) / LINKS;
                double longitude = area.west() + width * (link + 0.5) / LINKS;
                if (copy % columns > 0) {
                    Coordinate here = source.nearestStreet(latitude, area.west());
                    Coordinate there = source.nearestStreet(latitude, area.east());
                    link(writer, here, north, east, there, north, (copy % columns - 1) * width);
                }
                if (row > 0) {
                    Coordinate here = source.nearestStreet(area.south(), longitude);
                    Coordinate there = source.nearestStreet(area.north(), longitude);
                    link(writer, here, north, east, there, (row - 1) * height, east);
                }
            }
        }
        return writer.write(file);
    }

    private static void link(
            ExtractWriter writer,
            Coordinate one,
            double north,
            double east,
            Coordinate other,
            double otherNorth,
            double otherEast) {
        writer.way(
                Map.of("highway", "tertiary"),
                one.latitude() + north,
                one.longitude() + east,
                other.latitude() + otherNorth,
                other.longitude() + otherEast);
    }

    private Coordinate nearestStreet(double latitude, double longitude) {
        Coordinate place = new Coordinate(latitude, longitude);
        return streets.stream()
                .filter(street -> !street.points().isEmpty())
                .filter(street -> RoadClass.of(street.tags()) == RoadClass.SECONDARY
                        || "residential".equals(street.tags().get("highway")))
                .map(street -> street.points().get(street.points().size() / 2))
                .min(Comparator.comparingDouble(place::metresTo))
                .orElseThrow(() -> new IllegalStateException("the extract has no residential streets"));
    }
}
