package io.yike.tables.places;

import io.yike.tables.Heading;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.UnclearList;
import io.yike.travel.Datum;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides the datum of a file's coordinates. A file can name its datum in a column, in the headings of its
/// coordinates, or in a title above the heading.
///
/// @param datum for rows whose file names none; null if such rows are refused
/// @param isRequested whether the request names it, so that a file with another datum is rejected
public record DatumChoice(@Nullable Datum datum, boolean isRequested) {

    /// The key in a row's fields under which an import stores the datum that the file names.
    public static final String FIELD = "datum";

    static final Pattern COLUMN =
            Pattern.compile("(?i)坐标系统?|坐标类型|datum|crs|srs|coord(?:inate)?[ _]?(?:system|type)|sistema de coordenadas");

    /// The names by which files refer to each datum. CGCS2000 and ETRS89 count as WGS 84, because they differ by
    /// less than a metre.
    private static final Map<Datum, Pattern> NAMES = Map.of(
            Datum.WGS84,
                    Pattern.compile("(?i)wgs[-_ ]?(?:19)?84|cgcs[-_ ]?2000|etrs[-_ ]?89|epsg:{0,2} ?4326|crs:? ?84"),
            Datum.GCJ02, Pattern.compile("(?i)gcj[-_ ]?02|火星坐标|国测局"),
            Datum.BD09, Pattern.compile("(?i)bd[-_ ]?09"));

    /// The names of map services that imply a datum. They count only in a coordinate heading or a datum column,
    /// because a title may just name the source of the data. "GPS" is not listed, because people use it for any
    /// coordinates.
    private static final Map<Datum, Pattern> MAP_SERVICE_NAMES =
            Map.of(Datum.GCJ02, Pattern.compile("(?i)高德|腾讯|amap"), Datum.BD09, Pattern.compile("(?i)百度|baidu"));

    /// Thrown if the file names a different datum than the request does.
    public static final class DatumConflict extends RuntimeException {

        private final Datum named;

        DatumConflict(Datum named) {
            super("The file names the datum " + named);
            this.named = named;
        }

        public Datum named() {
            return named;
        }
    }

    /// Thrown if neither the file nor the request names the datum, and it cannot be assumed.
    public static final class DatumMissing extends RuntimeException {

        DatumMissing() {
            super("Neither the file nor the request names a datum");
        }
    }

    /// Returns the choice for a request that names no datum. Where maps use a shifted one, nothing in the
    /// coordinates shows which they have, so the file must name it.
    ///
    /// @param usual the city's usual datum
    public static DatumChoice omitted(Datum usual) {
        return new DatumChoice(usual == Datum.WGS84 ? usual : null, /* isRequested= */ false);
    }

    /// Returns a choice that uses the given datum unless the file names another one.
    public static DatumChoice assumed(Datum datum) {
        return new DatumChoice(datum, /* isRequested= */ false);
    }

    /// The datum of a row.
    ///
    /// @throws DatumConflict if the file contradicts the request
    /// @throws DatumMissing if the row has no datum
    public Datum of(Map<String, String> fields) {
        String name = fields.get(FIELD);
        Datum named = name == null ? datum : Datum.valueOf(name);
        if (named == null) {
            throw new DatumMissing();
        }
        if (isRequested && named != datum) {
            throw new DatumConflict(named);
        }
        return named;
    }

    /// Finds the datum that a file names for each of its rows. Not thread-safe.
    public static final class Finder {

        private final Table table;
        private @Nullable Heading heading;
        private int column = -1;
        private String lastKnownSystem = "";
        private @Nullable Datum sheetDatum;

        public Finder(Table table) {
            this.table = table;
        }

        /// Returns the datum of the row that the table returned last.
        public Optional<Datum> find(TableRow row) {
            if (!table.heading().equals(heading)) {
                begin(table.heading());
            }
            String cell =
                    column >= 0 && column < row.cells().size() ? row.cells().get(column) : "";
            return cell.isEmpty()
                    ? Optional.ofNullable(sheetDatum)
                    : findDatumOrMapName(cell).or(() -> Optional.ofNullable(sheetDatum));
        }

        /// Refuses a row that names a coordinate system which Yike does not know.
        public void requireKnownSystem(TableRow row) throws UnclearList {
            if (!table.heading().equals(heading)) {
                begin(table.heading());
            }
            String named = (column < 0 ? "" : row.cell(column))
                    + ' '
                    + row.fields().getOrDefault("place", "")
                    + ' '
                    + table.heading().text("latitude")
                    + ' '
                    + table.heading().text("place");
            if (!named.equals(lastKnownSystem)) {
                Grid.requireKnown(named);
                lastKnownSystem = named;
            }
        }

        private void begin(Heading next) {
            heading = next;
            column = IntStream.range(0, next.texts().size())
                    .filter(index -> COLUMN.matcher(next.texts().get(index)).matches())
                    .findFirst()
                    .orElse(-1);
            sheetDatum = Stream.of("longitude", "latitude", "place")
                    .flatMap(field -> findDatumOrMapName(next.text(field)).stream())
                    .findFirst()
                    .or(() -> table.reading().skippedRows().stream()
                            .filter(skipped -> skipped.reason().equals("above_heading"))
                            .flatMap(title -> findSingleDatum(NAMES, title.text()).stream())
                            .reduce((_, last) -> last))
                    .orElse(null);
        }

        private static Optional<Datum> findDatumOrMapName(String text) {
            return Grid.namesUsualDegrees(text)
                    ? Optional.of(Datum.WGS84)
                    : findSingleDatum(NAMES, text).or(() -> findSingleDatum(MAP_SERVICE_NAMES, text));
        }

        /// Returns the only datum that the text names; empty if it names none or several, as in "converted
        /// from GCJ-02 to WGS 84".
        private static Optional<Datum> findSingleDatum(Map<Datum, Pattern> names, String text) {
            String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
            List<Datum> found = names.entrySet().stream()
                    .filter(name -> name.getValue().matcher(plain).find())
                    .map(Map.Entry::getKey)
                    .toList();
            return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
        }
    }
}
