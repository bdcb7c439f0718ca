package io.yike.city.homes;

import io.yike.city.addresses.Outlines;
import io.yike.city.homes.Home.Shape;
import io.yike.city.homes.MapPlaces.Place;
import io.yike.city.homes.MapTags.Use;
import io.yike.osm.Box;
import io.yike.osm.Earth;
import io.yike.osm.Feature;
import io.yike.osm.Features;
import io.yike.osm.Line;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the homes of one extract.
///
/// A building counts fully if it is marked as a home, or is unmarked and stands on residential land. Another unmarked
/// building of a home's size counts half, unless its land has another use or it belongs to a complex of offices. Its
/// weight is its footprint times its floors.
public final class HomeReader {

    /// Limits the points of the features to a third of the heap.
    private static final long HEAP_BYTES_PER_POINT = 600;

    private static final double MIN_SQUARE_METRES = 30;

    /// A larger outline is usually a whole block or a hall.
    private static final double MAX_SQUARE_METRES = 2_000;

    /// An unmarked building of this size is part of a complex of offices if a large office building is near it.
    private static final double MIN_ANNEX_SQUARE_METRES = 400;

    private static final double ANNEX_METRES = 150;

    private static final int MIN_HOMES_WITH_FLOORS = 20;
    private static final double DEFAULT_FLOORS = 3;
    private static final double PIECE_METRES = 50;

    /// A piece of street lacks buildings if no building's centre is this near.
    private static final double BUILDING_METRES = 50;

    private final @Nullable Box bounds;
    private final Outlines<Use> land = new Outlines<>();
    private final List<Coordinate> buildingCentres = new ArrayList<>();
    private final List<Building> buildings = new ArrayList<>();
    private final List<Home> streets = new ArrayList<>();
    private final List<Home> emptyStreets = new ArrayList<>();
    private final List<Place> neighbourhoods = new ArrayList<>();
    private final List<Place> namedStreets = new ArrayList<>();
    private final List<Coordinate> frontages = new ArrayList<>();

    private record Building(Coordinate centre, Outline outline, double footprint, double floors, boolean isCertain) {}

    private record Piece(List<Coordinate> points, Coordinate middle, double metres) {}

    private HomeReader(@Nullable Box bounds) {
        this.bounds = bounds;
    }

    /// Reads an extract.
    ///
    /// @param bounds the city's bounds; null to read the whole extract
    /// @throws io.yike.osm.UnreadableExtract if the file is no extract, or too large for the heap
    public static MapHomes read(Path extract, @Nullable Box bounds) throws IOException {
        return new HomeReader(bounds).read(extract);
    }

    private MapHomes read(Path extract) throws IOException {
        List<Feature<MapTags>> features =
                Features.read(extract, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_POINT, MapTags::of);
        with(features, Use.RESIDENTIAL_LAND, Use.LAND_WITHOUT_HOMES)
                .forEach(area -> land.add(area.lines(), area.value().use()));
        with(features, Use.RESIDENTIAL_LAND, Use.NEIGHBOURHOOD)
                .forEach(area ->
                        neighbourhoods.add(new Place(centre(area), area.value().name())));
        Squares<Coordinate> largeOffices = new Squares<>(
                with(features, Use.OFFICE_BUILDING).stream()
                        .filter(office -> squareMetres(office.lines()) > MAX_SQUARE_METRES)
                        .flatMap(office -> office.lines().stream())
                        .flatMap(ring -> points(ring).stream())
                        .toList(),
                corner -> corner,
                ANNEX_METRES);
        with(features, Use.HOME, Use.UNMARKED_BUILDING, Use.OFFICE_BUILDING, Use.OTHER_BUILDING)
                .forEach(building -> addBuilding(building, largeOffices));
        Squares<Coordinate> built = new Squares<>(buildingCentres, centre -> centre, BUILDING_METRES);
        with(features, Use.RESIDENTIAL_STREET, Use.STREET, Use.PATH)
                .forEach(street -> street.lines().forEach(line -> addStreet(street.value(), line, built)));
        emptyStreets.sort(Comparator.comparingDouble(Home::weight).reversed());
        return new MapHomes(
                weighedBuildings(),
                List.copyOf(streets),
                List.copyOf(emptyStreets),
                new MapPlaces(neighbourhoods, namedStreets, frontages));
    }

    private static List<Feature<MapTags>> with(List<Feature<MapTags>> features, Use... uses) {
        List<Use> wanted = List.of(uses);
        return features.stream()
                .filter(feature -> wanted.contains(feature.value().use()))
                .toList();
    }

    private static Coordinate centre(Feature<MapTags> feature) {
        return new Coordinate(feature.latitude(), feature.longitude());
    }

    private boolean isInCity(Coordinate point) {
        return bounds == null || bounds.contains(point.latitude(), point.longitude());
    }

    private void addBuilding(Feature<MapTags> feature, Squares<Coordinate> largeOffices) {
        Coordinate centre = centre(feature);
        buildingCentres.add(centre);
        Use use = feature.value().use();
        if (use == Use.OFFICE_BUILDING || use == Use.OTHER_BUILDING || !isInCity(centre)) {
            return;
        }
        double footprint = squareMetres(feature.lines()) - squareMetres(feature.holes());
        Use ground = use == Use.HOME ? null : land.findContaining(centre);
        boolean isCertain = use == Use.HOME || ground == Use.RESIDENTIAL_LAND;
        boolean counts = use == Use.HOME
                ? footprint > 0
                : footprint >= MIN_SQUARE_METRES && (isCertain || (ground == null && footprint <= MAX_SQUARE_METRES));
        boolean isAnnex = !isCertain
                && footprint >= MIN_ANNEX_SQUARE_METRES
                && !largeOffices.near(centre, ANNEX_METRES).isEmpty();
        if (counts && !isAnnex) {
            Line ring = feature.lines().stream()
                    .max(Comparator.comparingDouble(HomeReader::squareMetres))
                    .orElseThrow();
            buildings.add(new Building(
                    centre,
                    Outline.of(points(ring).subList(1, ring.size())),
                    Math.min(footprint, MAX_SQUARE_METRES),
                    feature.value().floors(),
                    isCertain));
        }
    }

    private List<Home> weighedBuildings() {
        double[] stated = buildings.stream()
                .mapToDouble(Building::floors)
                .filter(floors -> floors > 0)
                .sorted()
                .toArray();
        double usual = stated.length < MIN_HOMES_WITH_FLOORS ? DEFAULT_FLOORS : stated[stated.length / 2];
        return buildings.stream()
                .map(one -> new Home(
                        Shape.BUILDING,
                        one.centre(),
                        one.outline(),
                        one.footprint() * (one.floors() > 0 ? one.floors() : usual) * (one.isCertain() ? 1 : 0.5),
                        one.isCertain()))
                .toList();
    }

    private static double squareMetres(List<Line> rings) {
        return rings.stream().mapToDouble(HomeReader::squareMetres).sum();
    }

    /// Returns the area by the shoelace formula; 0 for a ring that the edge of the extract cuts.
    private static double squareMetres(Line ring) {
        double twice = 0;
        for (int i = 1; ring.isClosed() && i < ring.size(); i++) {
            twice += (ring.longitude(i) - ring.longitude(i - 1))
                    * (ring.latitude(i) + ring.latitude(i - 1) - 2 * ring.latitude(0));
        }
        return Math.abs(twice) / 2 * Earth.METRES_PER_DEGREE * Earth.metresPerDegreeEast(ring.latitude(0));
    }

    private static List<Coordinate> points(Line line) {
        return IntStream.range(0, line.size())
                .mapToObj(i -> new Coordinate(line.latitude(i), line.longitude(i)))
                .toList();
    }

    private void addStreet(MapTags tags, Line line, Squares<Coordinate> built) {
        List<Piece> empty = new ArrayList<>();
        for (Piece piece : pieces(points(line))) {
            if (tags.name() != null) {
                namedStreets.add(new Place(piece.middle(), tags.name()));
            }
            boolean isInCity = isInCity(piece.middle());
            if (isInCity && tags.use() != Use.PATH) {
                frontages.add(piece.middle());
            }
            boolean isResidential = isInCity && tags.use() == Use.RESIDENTIAL_STREET;
            if (isResidential) {
                streets.add(joined(List.of(piece)));
            }
            if (isResidential && built.near(piece.middle(), BUILDING_METRES).isEmpty()) {
                empty.add(piece);
            } else {
                endEmptyStretch(empty);
            }
        }
        endEmptyStretch(empty);
    }

    private void endEmptyStretch(List<Piece> pieces) {
        if (!pieces.isEmpty()) {
            emptyStreets.add(joined(pieces));
            pieces.clear();
        }
    }

    private static Home joined(List<Piece> pieces) {
        List<Coordinate> points =
                new ArrayList<>(List.of(pieces.getFirst().points().getFirst()));
        pieces.forEach(piece -> piece.points().stream().skip(1).forEach(points::add));
        return new Home(
                Shape.STREET,
                pieces.get(pieces.size() / 2).middle(),
                Outline.of(points),
                pieces.stream().mapToDouble(Piece::metres).sum(),
                false);
    }

    /// Cuts a line into pieces of equal length.
    private static List<Piece> pieces(List<Coordinate> line) {
        double[] along = new double[line.size()];
        for (int i = 1; i < along.length; i++) {
            along[i] = along[i - 1] + line.get(i - 1).metresTo(line.get(i));
        }
        double length = along[along.length - 1];
        int count = (int) Math.ceil(length / PIECE_METRES);
        List<Piece> pieces = new ArrayList<>();
        int next = 1;
        Coordinate start = line.getFirst();
        for (int piece = 0; piece < count; piece++) {
            List<Coordinate> points = new ArrayList<>(List.of(start));
            Coordinate middle = start;
            for (int half = 1; half <= 2; half++) {
                double metres = length * (piece + half / 2.0) / count;
                for (; next < along.length - 1 && along[next] < metres; next++) {
                    points.add(line.get(next));
                }
                middle = start;
                double segment = along[next] - along[next - 1];
                start = between(
                        line.get(next - 1), line.get(next), segment == 0 ? 0 : (metres - along[next - 1]) / segment);
            }
            points.add(start);
            pieces.add(new Piece(points, middle, length / count));
        }
        return pieces;
    }

    private static Coordinate between(Coordinate from, Coordinate to, double share) {
        double part = Math.clamp(share, 0, 1);
        return new Coordinate(
                from.latitude() + part * (to.latitude() - from.latitude()),
                from.longitude() + part * (to.longitude() - from.longitude()));
    }
}
