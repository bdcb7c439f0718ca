package io.yike.tables.places;

import io.yike.tables.Heading;
import io.yike.tables.Table;
import io.yike.tables.Table.Sheet;
import io.yike.tables.TableRow;
import io.yike.travel.Datum;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the datum that a file names: in a column, in the headings of its coordinates, or in a title above them.
final class NamedDatums {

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

    private final Table table;

    // These describe the sheet of the last row.
    private @Nullable Sheet sheet;
    private int column = -1;
    private Optional<Datum> ofSheet = Optional.empty();

    NamedDatums(Table table) {
        this.table = table;
    }

    /// Returns the datum that the file names for a row.
    ///
    /// @throws io.yike.tables.lists.UnclearList if it names a coordinate system that Yike does not know
    Optional<Datum> find(TableRow row) {
        if (!table.sheetOf(row).equals(sheet)) {
            begin(table.sheetOf(row));
        }
        String cell = column < 0 ? "" : row.cell(column);
        String place = row.fields().getOrDefault("place", "");
        if (!cell.isEmpty() || !place.isEmpty()) {
            Grid.requireKnown(cell + ' ' + place);
        }
        return cell.isEmpty() ? ofSheet : findDatumOrMapName(cell).or(() -> ofSheet);
    }

    private void begin(Sheet next) {
        Heading heading = next.heading();
        Grid.requireKnown(heading.text("latitude") + ' ' + heading.text("place"));
        sheet = next;
        column = IntStream.range(0, heading.texts().size())
                .filter(index -> COLUMN.matcher(heading.texts().get(index)).matches())
                .findFirst()
                .orElse(-1);
        ofSheet = Stream.of("longitude", "latitude", "place")
                .flatMap(field -> findDatumOrMapName(heading.text(field)).stream())
                .findFirst()
                .or(() -> next.titles().reversed().stream()
                        .flatMap(title -> findSingleDatum(NAMES, title).stream())
                        .findFirst());
    }

    private static Optional<Datum> findDatumOrMapName(String text) {
        return Grid.namesUsualDegrees(text)
                ? Optional.of(Datum.WGS84)
                : findSingleDatum(NAMES, text).or(() -> findSingleDatum(MAP_SERVICE_NAMES, text));
    }

    /// Returns the only datum that the text names; empty if it names none or several, as in "converted from GCJ-02 to
    /// WGS 84".
    private static Optional<Datum> findSingleDatum(Map<Datum, Pattern> names, String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
        List<Datum> found = names.entrySet().stream()
                .filter(name -> name.getValue().matcher(plain).find())
                .map(Map.Entry::getKey)
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
