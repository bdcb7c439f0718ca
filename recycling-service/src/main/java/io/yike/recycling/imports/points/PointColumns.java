package io.yike.recycling.imports.points;

import static io.yike.recycling.imports.points.PointWords.hint;

import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.points.RegisterPoint;
import io.yike.tables.Columns;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.Heading;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.YesOrNo;
import io.yike.tables.places.ListedPlaces;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the columns of a list of points, by their headings and their content.
final class PointColumns implements ListLayout {

    /// The field of a column whose heading is a material, and whose cells count its bins. Unlike other fields, several
    /// columns can have it, so the table's reader does not know it.
    static final String BINS_OF_MATERIAL = "binsOfMaterial";

    private static final Columns FIELDS = columns();
    private static final Pattern MARK = Pattern.compile("(?i)[x✓✔√○●有]");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[0-9]{1,5}(?:[.,]0{1,2})?");
    /// Matches the names that a map program gives to features without one, such as `kml_1`.
    private static final Pattern EXPORTED_ID = Pattern.compile("[A-Za-z]+[_.][0-9]+");

    private static final double MOST = 0.5;

    /// With fewer names than this for each address, the names are those of streets.
    private static final double ENOUGH_NAMES = 0.7;

    private static final int MOST_MATERIAL_WORDS = 200;

    /// The request's assignment of the columns, by position.
    private final List<String> assigned;

    PointColumns(List<String> assigned) {
        this.assigned = assigned;
    }

    private static Columns columns() {
        Map<String, List<String>> headings = new HashMap<>(PointWords.section("fields"));
        headings.putAll(ListedPlaces.HEADINGS);
        headings.put("houseNumber", List.of());
        headings.put(ListedAccess.FIELD, List.of());
        return new Columns(headings).withCounts("count", "litres", "emptyDistance", "fullDistance");
    }

    @Override
    public Columns fields() {
        return FIELDS;
    }

    @Override
    public void chooseColumns(ColumnChoice choice) {
        choice.fields().keySet().forEach(field -> choice.keepIf(field, column -> column.filled() > 0));
        ListedPlaces.chooseColumns(choice);
        List<ColumnContent> perMaterial =
                choice.free().filter(PointColumns::countsOneMaterial).toList();
        choice.reserve(perMaterial);
        if (perMaterial.size() < 2) {
            choice.replace("material", PointColumns::namesMaterials, PointColumns::materialScore);
        }
        choice.take(
                "material",
                column -> perMaterial.isEmpty() && column.hints(hint("material")) && column.wordShare() > MOST);
        choice.take("emptyDistance", column -> column.hints(hint("empty")) && column.isNumeric() && hasSensors(choice));
        choice.take("fullDistance", column -> column.hints(hint("full")) && column.isNumeric() && hasSensors(choice));
        choice.keepIf("sensor", PointColumns::mayBeSensors);
        choice.take("sensor", column -> column.hints(hint("sensor")) && mayBeSensors(column));
        choice.take("schedule", column -> column.hints(hint("schedule")) && column.filled() > 0);
        choice.take(
                "litres",
                column -> column.hints(hint("litres"))
                        && !column.hints(hint("total"))
                        && column.share(cell ->
                                        Figure.find(cell, DecimalMark.POINT).isPresent())
                                > MOST);
        choice.take(
                "litres",
                column -> !column.hints(hint("total"), hint("address"))
                        && column.share(cell ->
                                        ListedTexts.findVolumeWithUnit(cell).isPresent())
                                > MOST);
        choice.take(
                "count",
                column -> column.hints(hint("count"))
                        && !column.hints(hint("litres"))
                        && column.figureShare(figure -> figure.value().intValue() <= RegisterPoint.MAX_BINS) > MOST);
        choice.take(
                ListedAccess.FIELD,
                column -> column.hints(hint("access"))
                        && column.filled() > 0
                        && column.distinct() <= ListedAccess.MAX_VALUES
                        && (column.distinct() > 1 || column.filledShare() < 1));
        choice.take("houseNumber", column -> column.hints(hint("houseNumber")));
        choice.take(
                "siteNumber",
                column -> column.hints(hint("number"))
                        && (column.hints(hint("site")) || column.heading().matches("(?i)(?:site|station|standort).*"))
                        && column.wordShare() < MOST
                        && column.filledShare() > MOST);
        chooseName(choice);
    }

    /// A heading may say "name" or "place" of a district too, so the column must also tell the points apart.
    private static void chooseName(ColumnChoice choice) {
        choice.keepIf("name", column -> column.share(EXPORTED_ID.asMatchPredicate()) < MOST);
        int most = choice.columns().stream()
                .filter(PointColumns::mayBeName)
                .mapToInt(ColumnContent::distinct)
                .max()
                .orElse(0);
        Predicate<ColumnContent> isTelling = column -> mayBeName(column) && column.distinct() * 3 >= most;
        choice.take(
                "name",
                column -> column.hints(hint("name"), hint("place")) && isTelling.test(column),
                ColumnContent::distinct);
        choice.take(
                "address", column -> column.hints(hint("address")) && isTelling.test(column), ColumnContent::distinct);
        ColumnContent address = choice.get("address");
        if (address == null) {
            choice.take("name", column -> mayBeName(column) && column.distinct() > 1, ColumnContent::distinct);
        } else {
            choice.keepIf("name", column -> column.distinct() > ENOUGH_NAMES * address.distinct());
        }
    }

    private static boolean mayBeName(ColumnContent column) {
        return column.wordShare() > MOST && column.filledShare() > MOST && !column.hints(hint("notName"));
    }

    private static boolean hasSensors(ColumnChoice choice) {
        return choice.columns().stream().anyMatch(column -> column.hints(hint("sensor")));
    }

    private static boolean mayBeSensors(ColumnContent column) {
        return column.distinctShare() > MOST && !column.isYesOrNo();
    }

    private static boolean namesMaterials(ColumnContent column) {
        return column.distinct() <= MOST_MATERIAL_WORDS
                && !column.hints(hint("address"))
                && column.share(PointWords::namesAnyMaterial) > MOST;
    }

    /// The column with more materials wins, because another may say that a container is made of plastic or metal.
    private static double materialScore(ColumnContent column) {
        return column.values()
                        .distinct()
                        .flatMap(cell -> PointWords.findMaterial(cell).stream())
                        .distinct()
                        .count()
                + (column.hints(hint("material")) ? 2 : 0)
                - column.meanLength() / 100;
    }

    private static boolean countsOneMaterial(ColumnContent column) {
        return column.filled() > 0
                && (PointWords.findMaterial(column.heading()).isPresent()
                        || PointWords.guessMaterial(column.heading()).isPresent())
                && !column.hints(hint("litres"), hint("schedule"), hint("sensor"))
                && !ListedTexts.words(column.heading()).matches("recycling(?: (?:id|no|number|type|point|site).*)?")
                && column.share(cell -> count(cell)
                                .filter(bins -> bins <= RegisterPoint.MAX_BINS)
                                .isPresent())
                        > MOST;
    }

    /// Reads a number of bins. A yes or a tick is one.
    static Optional<Integer> count(String cell) {
        if (WHOLE_NUMBER.matcher(cell).matches()) {
            return Optional.of(Integer.valueOf(cell.replaceFirst("[.,].*", "")));
        }
        return YesOrNo.isYes(cell) || MARK.matcher(cell).matches()
                ? Optional.of(1)
                : Optional.of(0).filter(_ -> cell.isEmpty() || YesOrNo.isNo(cell) || cell.equals("无"));
    }

    @Override
    public int rank(Set<String> fields) {
        return fields.contains("place") || fields.containsAll(Set.of("latitude", "longitude")) ? 1 : 0;
    }

    /// Returns the request's assignment for the table's reader.
    List<String> assignedFields() {
        return assigned.stream()
                .map(field -> field.equals(BINS_OF_MATERIAL) ? "ignore" : field)
                .toList();
    }

    /// Returns the columns that have the field [#BINS_OF_MATERIAL].
    List<ColumnContent> perMaterial(ListFile file) {
        Heading heading = file.table().heading();
        return file.content().columns().stream()
                .filter(column -> switch (column.place() < assigned.size() ? assigned.get(column.place()) : "") {
                    case BINS_OF_MATERIAL -> !column.heading().isEmpty();
                    case "", "auto" ->
                        !heading.has("material")
                                && !heading.places().containsValue(column.place())
                                && countsOneMaterial(column);
                    default -> false;
                })
                .toList();
    }

    /// Returns how the file was read, with the field [#BINS_OF_MATERIAL].
    TableReading reading(ListFile file) {
        TableReading reading = file.table().reading();
        List<TableReading.Column> columns = new ArrayList<>(reading.columns());
        for (ColumnContent column : perMaterial(file)) {
            columns.set(
                    column.place(),
                    new TableReading.Column(
                            column.heading(),
                            BINS_OF_MATERIAL,
                            columns.get(column.place()).example()));
        }
        return reading.with(
                Stream.concat(reading.fields().stream(), Stream.of(BINS_OF_MATERIAL))
                        .toList(),
                columns);
    }
}
