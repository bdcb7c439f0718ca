package io.yike.tables.places;

import io.yike.facts.CityFacts;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.UnclearList;
import io.yike.travel.Coordinate;
import io.yike.travel.Datum;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the place of each row of a list. Coordinates may be degrees or the metres of a [Grid], in either order. If
/// neither the file nor the city's location decides that, it asks the question `coordinates`.
public final class ListedPlaces {

    /// The headings of the fields `latitude`, `longitude` and `place`, for a list's [io.yike.tables.Columns].
    public static final Map<String, List<String>> HEADINGS = Map.of(
            "latitude", List.of("lat", "纬度", "緯度"),
            "longitude", List.of("lng", "lon", "经度", "経度"),
            "place", List.of("coordinates", "geo point 2d", "wkt", "经纬度", "坐标"));

    private static final Map<String, Hint> HINTS = Hint.read(ListedPlaces.class, "words.txt");
    private static final Pattern FINE_DEGREES = Pattern.compile("-?[0-9]{1,3}[.,][0-9]{4,30}");
    private static final Pattern FINE_FRACTION = Pattern.compile("[.,][0-9]{3}|°");
    private static final Pattern METRES_PAIR = Pattern.compile("\\(*(-?[0-9.]{4,30})[,; ]+(-?[0-9.]{4,30})\\)*");
    private static final double MOST = 0.5;

    /// Portugal and others had other time zones in 1970.
    private static final Instant RECENTLY = Instant.parse("2025-01-01T00:00:00Z");

    /// How far from its centre a city without bounds extends.
    private static final double DEGREES_AROUND_CENTRE = 1;

    /// Two readings that are closer than this give the same places.
    private static final double SAME_METRES = 2;

    private final ListFile file;
    private final Surroundings city;
    private final NamedDatums datums;
    private final boolean isProjected;
    private final Reading reading;
    private final Area area;

    /// The datum of the rows for which the file names none; null until such a row occurs.
    private @Nullable Datum assumedDatum;

    /// What is known of the city's location.
    ///
    /// @param area null if the city has no bounds
    /// @param centre null if the city has no centre
    /// @param datum the datum in which its residents usually write coordinates
    public record Surroundings(
            @Nullable Area area, @Nullable Coordinate centre, String country, ZoneId zone, Datum datum) {

        /// Takes the city's facts. Its area includes the neighbouring towns.
        public static Surroundings of(CityFacts city) {
            return new Surroundings(
                    city.bounds()
                            .map(box -> new Area(box.south(), box.west(), box.north(), box.east()).widened())
                            .orElse(null),
                    city.centre()
                            .map(centre -> new Coordinate(centre.lat(), centre.lng()))
                            .orElse(null),
                    city.country(),
                    city.zone(),
                    Datum.find(city.datum()).orElseThrow());
        }

        public Surroundings within(Area other) {
            return new Surroundings(other, centre, country, zone, datum);
        }

        public @Nullable Area knownArea() {
            return area != null || centre == null
                    ? area
                    : new Area(
                            centre.latitude() - DEGREES_AROUND_CENTRE,
                            centre.longitude() - DEGREES_AROUND_CENTRE,
                            centre.latitude() + DEGREES_AROUND_CENTRE,
                            centre.longitude() + DEGREES_AROUND_CENTRE);
        }

        /// Without a centre, the time zone gives a rough longitude.
        double distanceTo(RawCoordinates degrees) {
            return centre != null
                    ? centre.metresTo(new Coordinate(degrees.north(), degrees.east()))
                    : Math.abs(degrees.east()
                            - zone.getRules().getStandardOffset(RECENTLY).getTotalSeconds() / 240.0);
        }
    }

    /// One way to understand the written numbers.
    ///
    /// @param grid null for degrees
    private record Reading(@Nullable Grid grid, boolean isSwapped) {

        Optional<RawCoordinates> toDegrees(RawCoordinates written) {
            RawCoordinates ordered = isSwapped ? written.swapped() : written;
            return grid == null ? Optional.of(ordered) : grid.toDegrees(ordered);
        }

        String value() {
            return (grid == null ? "degrees" : grid.code()) + (isSwapped ? "-swapped" : "");
        }
    }

    /// Decides how the file's coordinates are read.
    ///
    /// @throws UnclearList if a question needs an answer
    public ListedPlaces(ListFile file, Surroundings city) {
        this.file = file;
        this.city = city;
        this.datums = new NamedDatums(file.table());
        file.rows().forEach(datums::find);
        if (file.table().heading().texts().contains("exceededTransferLimit")) {
            file.ask(
                    "partial",
                    "The server that exported the list has cut it short",
                    List.of(new Option("import", "", List.of())));
        }
        this.isProjected = count(row -> metres(row).isPresent() && degrees(row).isEmpty())
                > count(row -> degrees(row).isPresent());
        List<RawCoordinates> written =
                file.rows().stream().flatMap(row -> written(row).stream()).toList();
        this.reading = written.isEmpty() ? new Reading(null, false) : chooseReading(median(written));
        this.area = Optional.ofNullable(city.knownArea())
                .orElseGet(() -> Area.around(written.stream()
                        .flatMap(each -> reading.toDegrees(each).stream())
                        .toList()));
        // The question about the datum comes before those of the kind of list.
        file.rows().stream().filter(row -> written(row).isPresent()).forEach(this::datumOf);
    }

    /// Finds the columns of the coordinates. Degrees win over metres, because some lists have both.
    public static void chooseColumns(ColumnChoice choice) {
        for (String field : List.of("latitude", "longitude")) {
            choice.keepIf(field, column -> column.filled() > 0);
            choice.take(field, column -> column.hints(hint(field)) && hasDegrees(column));
        }
        choice.take("latitude", column -> column.hints(hint("north")) && hasDegrees(column));
        choice.take("longitude", column -> column.hints(hint("east")) && hasDegrees(column));
        choice.keepIf("place", ListedPlaces::hasBoth);
        if (!choice.has("latitude") || !choice.has("longitude")) {
            choice.take("place", ListedPlaces::hasBoth);
        }
        if (choice.has("place") && !(choice.has("latitude") && choice.has("longitude"))) {
            choice.remove("latitude");
            choice.remove("longitude");
            return;
        }
        choice.take("latitude", column -> column.hints(hint("north"), hint("latitude")) && column.isNumeric());
        choice.take("longitude", column -> column.hints(hint("east"), hint("longitude")) && column.isNumeric());
        for (String field : List.of("latitude", "longitude")) {
            choice.take(field, column -> column.share(FINE_DEGREES.asMatchPredicate()) > MOST);
        }
        choice.reserve(choice.free()
                .filter(column -> NamedDatums.COLUMN.matcher(column.heading()).matches()
                        || (column.isNumeric() && column.hints(HINTS.values().toArray(Hint[]::new))))
                .toList());
    }

    private static Hint hint(String key) {
        return Objects.requireNonNull(HINTS.get(key));
    }

    private static boolean hasDegrees(ColumnContent column) {
        return column.share(cell -> RawCoordinates.read(Map.of("latitude", cell, "longitude", "1"))
                        .isPresent())
                > MOST;
    }

    private static boolean hasBoth(ColumnContent column) {
        return column.share(cell -> RawCoordinates.WKT_PREFIX.matcher(cell).find()
                        || (FINE_FRACTION.matcher(cell).results().count() == 2
                                && RawCoordinates.read(Map.of("place", cell)).isPresent()))
                > MOST;
    }

    private long count(Predicate<TableRow> test) {
        return file.rows().stream().filter(test).count();
    }

    private Optional<RawCoordinates> written(TableRow row) {
        return isProjected ? metres(row) : degrees(row);
    }

    private static Optional<RawCoordinates> degrees(TableRow row) {
        return RawCoordinates.read(row.fields())
                .filter(each -> each.areInRange() || each.swapped().areInRange());
    }

    private Optional<RawCoordinates> metres(TableRow row) {
        Matcher pair = METRES_PAIR.matcher(RawCoordinates.withoutWkt(ListFile.cell(row, "place")));
        boolean isPair = pair.matches();
        Optional<Double> east = number(isPair ? pair.group(1) : ListFile.cell(row, "longitude"));
        Optional<Double> north = number(isPair ? pair.group(2) : ListFile.cell(row, "latitude"));
        return east.flatMap(x -> north.filter(y -> x != 0 || y != 0).map(y -> new RawCoordinates(y, x)));
    }

    private Optional<Double> number(@Nullable String cell) {
        return Figure.read(Objects.requireNonNullElse(cell, ""), file.table().decimalMark())
                .map(figure -> figure.value().doubleValue());
    }

    private static RawCoordinates median(List<RawCoordinates> all) {
        return all.stream()
                .sorted(Comparator.comparingDouble(RawCoordinates::north))
                .toList()
                .get(all.size() / 2);
    }

    private Reading chooseReading(RawCoordinates typical) {
        Area known = city.knownArea();
        Optional<Grid> named = isProjected ? findNamedGrid() : Optional.empty();
        List<Reading> candidates = !isProjected
                ? List.of(new Reading(null, false), new Reading(null, true))
                : named.map(List::of).orElseGet(() -> Grid.usedIn(city.country(), city.centre())).stream()
                        .flatMap(grid -> Stream.of(new Reading(grid, false), new Reading(grid, true)))
                        .toList();
        Map<Reading, RawCoordinates> possible = new LinkedHashMap<>();
        for (Reading candidate : candidates) {
            candidate
                    .toDegrees(typical)
                    .filter(degrees -> degrees.asWritten(known == null ? Area.EARTH : known, Datum.WGS84)
                            .isPresent())
                    .filter(degrees -> possible.values().stream()
                            .noneMatch(other -> point(other).metresTo(point(degrees)) < SAME_METRES))
                    .ifPresent(degrees -> possible.put(candidate, degrees));
        }
        if (isProjected && named.isEmpty() && (possible.isEmpty() || known == null)) {
            throw new UnclearList(
                    "body",
                    known == null ? "grid_needs_centre" : "grid_unknown",
                    known == null
                            ? "The coordinates are projected. Set the city's centre, or export them as WGS 84"
                            : "The coordinates are in no known grid of this city. Export them as WGS 84");
        }
        List<Reading> likeliestFirst = possible.keySet().stream()
                .sorted(Comparator.comparingDouble(each -> city.distanceTo(Objects.requireNonNull(possible.get(each)))))
                .toList();
        if (likeliestFirst.size() < 2
                || (isProjected
                        ? named.isPresent() && known == null
                        : namesAxes() && !likeliestFirst.getFirst().isSwapped())) {
            return possible.isEmpty()
                    ? candidates.getFirst()
                    : possible.keySet().iterator().next();
        }
        String answer = file.ask(
                "coordinates",
                "The coordinates can be read in several ways",
                likeliestFirst.stream()
                        .map(each -> option(each, Objects.requireNonNull(possible.get(each))))
                        .toList());
        return likeliestFirst.stream()
                .filter(each -> each.value().equals(answer))
                .findFirst()
                .orElseThrow();
    }

    /// Whether the user or the known headings say which column has the latitude.
    private boolean namesAxes() {
        return file.content().named().has("latitude")
                || file.upload().options().columns().contains("latitude");
    }

    private static Coordinate point(RawCoordinates degrees) {
        return new Coordinate(degrees.north(), degrees.east());
    }

    private static Option option(Reading reading, RawCoordinates degrees) {
        Grid grid = reading.grid();
        String place = String.format(
                Locale.ROOT,
                "%.4f° %s, %.4f° %s",
                Math.abs(degrees.north()),
                degrees.north() < 0 ? "S" : "N",
                Math.abs(degrees.east()),
                degrees.east() < 0 ? "W" : "E");
        return new Option(reading.value(), grid == null ? "" : grid.name(), List.of(new Example("", place)));
    }

    private Optional<Grid> findNamedGrid() {
        return Stream.concat(file.rows().getFirst().cells().stream(), file.table().heading().texts().stream())
                .flatMap(text -> Grid.namedIn(text).stream())
                .findFirst();
    }

    private Datum datumOf(TableRow row) {
        Optional<Datum> named = datums.find(row);
        if (isProjected) {
            return Datum.WGS84;
        }
        String requested = file.questions().answer("datum");
        if (named.isPresent() && requested != null && !named.get().name().equalsIgnoreCase(requested)) {
            throw new ProblemException(Problem.unprocessable(
                    "datum_conflict",
                    "The file names another coordinate system",
                    new FieldProblem(
                            "datum", "datum_conflict", "the file names " + WireValues.wireValue(named.get()))));
        }
        if (named.isEmpty() && assumedDatum == null) {
            assumedDatum = askForDatum(requested != null);
        }
        return named.orElseGet(() -> Objects.requireNonNull(assumedDatum));
    }

    /// Asks the question `datum` in a city whose maps shift their coordinates, because nothing in the numbers shows it.
    private Datum askForDatum(boolean isRequested) {
        List<Option> options = Stream.concat(Stream.of(city.datum()), Stream.of(Datum.values()))
                .distinct()
                .map(each -> new Option(WireValues.wireValue(each), "", List.of()))
                .toList();
        return city.datum() == Datum.WGS84 && !city.country().equals("CN") && !isRequested
                ? Datum.WGS84
                : Datum.find(file.ask("datum", "The file does not name its datum", options))
                        .orElseThrow();
    }

    /// Returns the row's place in WGS 84; empty unless it has one in the city.
    public Optional<Coordinate> find(TableRow row) {
        return written(row).flatMap(reading::toDegrees).flatMap(each -> each.within(area, datumOf(row)));
    }

    /// Returns the reason for skipping a row that has no place in the city.
    public String reasonFor(TableRow row) {
        return written(row).isEmpty() ? "place_missing" : "place_outside_city";
    }

    /// Whether the row's latitude and longitude lie in the city only if they are exchanged.
    public boolean isSwapped(TableRow row) {
        return !isProjected
                && written(row)
                        .flatMap(each -> each.asWritten(area, datumOf(row)))
                        .isEmpty();
    }

    /// Like [#find], but skips a row without a place.
    public Optional<Coordinate> findOrSkip(TableRow row) {
        Optional<Coordinate> place = find(row);
        if (place.isEmpty()) {
            file.skip(row, reasonFor(row));
        }
        return place;
    }
}
