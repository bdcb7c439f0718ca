package io.yike.tables.places;

import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.WordFile;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.locationtech.proj4j.BasicCoordinateTransform;
import org.locationtech.proj4j.CRSFactory;
import org.locationtech.proj4j.CoordinateTransform;
import org.locationtech.proj4j.Proj4jException;
import org.locationtech.proj4j.ProjCoordinate;

/// A projected coordinate system, whose coordinates are metres east and north. Not thread-safe.
///
/// The parameters are in `grids.txt`. The EPSG database is not used, because its licence restricts redistribution.
final class Grid {

    private static final Map<String, Map<String, List<String>>> WORDS = WordFile.read(Grid.class, "grids.txt");
    private static final Pattern CODE = Pattern.compile("(?i)(?:EPSG(?:[:/ ]+(?:0/|[0-9.]+:)?)?|SRID=)([0-9]{4,6})");
    private static final int WEB_MERCATOR = 3857;

    /// WGS 84, and the modern systems of Europe, China, the Americas, Australia, Japan, France, New Zealand, South
    /// Africa, Sweden, Korea and Taiwan.
    private static final Set<Integer> USUAL_DEGREES = Set.of(
            4326, 4979, 4258, 4937, 4490, 4269, 6318, 4617, 4674, 4283, 7844, 4612, 6668, 4171, 4167, 4148, 4619, 4737,
            3824);

    private final int code;
    private final String name;
    private final CoordinateTransform toDegrees;

    private Grid(int code, String name, String definition) {
        this.code = code;
        this.name = name;
        CRSFactory factory = new CRSFactory();
        this.toDegrees = new BasicCoordinateTransform(
                factory.createFromParameters(name, definition),
                factory.createFromParameters("WGS 84", "+proj=longlat +datum=WGS84"));
    }

    /// Returns the grid whose EPSG code a text names, as in `urn:ogc:def:crs:EPSG::25833`.
    static Optional<Grid> namedIn(String text) {
        return codeIn(text).map(Grid::usualCode).flatMap(Grid::find);
    }

    /// Whether a text names degrees that are within two metres of WGS 84.
    static boolean namesUsualDegrees(String text) {
        return codeIn(text).filter(USUAL_DEGREES::contains).isPresent();
    }

    /// Refuses a coordinate system that Yike does not know. Its numbers may fit another one, and lie far off there.
    static void requireKnown(String text) {
        Optional<Integer> code = codeIn(text);
        if (code.isPresent() && !namesUsualDegrees(text) && namedIn(text).isEmpty()) {
            throw new UnclearList(
                    "body",
                    "grid_unknown",
                    "The coordinate system EPSG:" + code.get() + " is unknown. Export the list as WGS 84");
        }
    }

    private static Optional<Integer> codeIn(String text) {
        Matcher named = CODE.matcher(text);
        return named.find() ? Optional.of(Integer.valueOf(Objects.requireNonNull(named.group(1)))) : Optional.empty();
    }

    /// Replaces the codes of UTM on SIRGAS 2000, GDA94 and GDA2020, and the former codes of Web Mercator.
    private static int usualCode(int code) {
        if (code >= 31_965 && code <= 31_985) {
            return code <= 31_976 ? 32_611 + code - 31_965 : 32_717 + code - 31_977;
        }
        if ((code >= 28_348 && code <= 28_358) || (code >= 7_846 && code <= 7_859)) {
            return 32_700 + code % 100;
        }
        return Set.of(3_785, 102_100, 900_913).contains(code) ? WEB_MERCATOR : code;
    }

    private static Optional<Grid> find(int code) {
        int zone = code % 100;
        if (Set.of(258, 269, 326, 327).contains(code / 100) && zone >= 1 && zone <= (code / 100 == 269 ? 23 : 60)) {
            boolean isSouth = code / 100 == 327;
            return Optional.of(new Grid(
                    code,
                    "UTM " + zone + (isSouth ? "S" : "N"),
                    "+proj=utm +datum=WGS84 +zone=" + zone + (isSouth ? " +south" : "")));
        }
        if (code >= 4513 && code <= 4554) {
            // The first 21 have the zone's number in front of the easting.
            int strip = 25 + (code - 4513) % 21;
            long easting = 500_000 + (code < 4534 ? strip * 1_000_000L : 0);
            return Optional.of(new Grid(
                    code,
                    "CGCS2000 " + strip * 3 + "°E",
                    "+proj=tmerc +ellps=GRS80 +k=1 +lon_0=" + strip * 3 + " +x_0=" + easting));
        }
        return WORDS.values().stream()
                .flatMap(grids -> Stream.ofNullable(grids.get(String.valueOf(code))))
                .findFirst()
                .map(grid -> new Grid(code, grid.getFirst(), grid.getLast()));
    }

    /// Lists the grids that a city's offices may use, the national ones first.
    ///
    /// @param near a point in the city; null if none is known
    static List<Grid> usedIn(String country, @Nullable Coordinate near) {
        List<Integer> codes = new ArrayList<>();
        WORDS.getOrDefault(country, Map.of()).keySet().forEach(code -> codes.add(Integer.valueOf(code)));
        if (near != null) {
            int zone = (int) ((near.longitude() + 180) / 6) + 1;
            // Spain, Germany and Norway extend one zone over its neighbours.
            Stream.of(zone, zone - 1, zone + 1)
                    .forEach(each -> codes.add((near.latitude() < 0 ? 32_700 : 32_600) + each));
            int strip = (int) Math.round(near.longitude() / 3) - 25;
            if (country.equals("CN") && strip >= 0 && strip < 21) {
                codes.addAll(List.of(4513 + strip, 4534 + strip));
            }
        }
        codes.add(WEB_MERCATOR);
        return codes.stream().flatMap(code -> find(code).stream()).toList();
    }

    String code() {
        return "EPSG:" + code;
    }

    String name() {
        return name;
    }

    /// Returns empty for metres that lie off the earth.
    Optional<RawCoordinates> toDegrees(RawCoordinates metres) {
        try {
            ProjCoordinate degrees =
                    toDegrees.transform(new ProjCoordinate(metres.east(), metres.north()), new ProjCoordinate());
            return Optional.of(new RawCoordinates(degrees.y, degrees.x)).filter(RawCoordinates::areInRange);
        } catch (Proj4jException | IllegalStateException offTheEarth) {
            return Optional.empty();
        }
    }
}
