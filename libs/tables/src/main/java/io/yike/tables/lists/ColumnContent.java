package io.yike.tables.lists;

import io.yike.tables.Cells;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.UnreadableTable;
import io.yike.tables.UnreadableTable.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures what the sampled cells of one column look like. A share is between 0 and 1.
public final class ColumnContent {

    /// Shapes are measured on about this many cells, spread over the sample.
    private static final int MEASURED_CELLS = 300;

    /// A column of numbers may have words in its other cells, such as "on request".
    private static final double NUMERIC_SHARE = 0.6;

    private static final double YES_OR_NO_SHARE = 0.9;
    private static final int COUNTED_ROWS = 10;
    private static final int LONGEST_NAME = 110;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]{3}|[\\p{IsHan}\\p{IsHangul}]");
    private static final Pattern MARKUP = Pattern.compile("://|</?[a-z][^>]*>|^[{]|^\\[[\"'{]|\\.(?:jpe?g|png|webp)$");
    private static final Pattern CODE = Pattern.compile("(?=.*[0-9_-])[!-~]{1,64}");

    private final int place;
    private final String heading;
    private final String headingWords;
    private final Map<Hint, Boolean> hints = new HashMap<>();
    private final List<TableRow> rows;
    private final DecimalMark mark;
    private final int filled;
    private final int distinct;
    private final List<String> measured;
    private final List<Figure> figures;

    ColumnContent(int place, String heading, List<TableRow> rows, DecimalMark mark) {
        this.place = place;
        this.heading = heading;
        // The name of a branch, as in "Price [Old Town]", says nothing about the column.
        this.headingWords =
                Hint.wordsOf(heading.indexOf('[') > 0 ? heading.substring(0, heading.indexOf('[')) : heading);
        this.rows = rows;
        this.mark = mark;
        List<String> values = values().toList();
        this.filled = values.size();
        this.distinct = new HashSet<>(values).size();
        this.measured = IntStream.iterate(0, i -> i < values.size(), i -> i + 1 + values.size() / MEASURED_CELLS)
                .mapToObj(values::get)
                .toList();
        this.figures = measured.stream().flatMap(cell -> figure(cell).stream()).toList();
    }

    public int place() {
        return place;
    }

    public String heading() {
        return heading;
    }

    /// Whether the heading has any of these hints.
    public boolean hints(Hint... any) {
        return Stream.of(any).anyMatch(hint -> hints.computeIfAbsent(hint, _ -> hint.isAmong(headingWords)));
    }

    public String cell(TableRow row) {
        String cell = row.cell(place);
        return cell.equals("-") || Cells.isPlaceholder(cell) ? "" : cell;
    }

    public Stream<String> values() {
        return rows.stream().map(this::cell).filter(cell -> !cell.isEmpty());
    }

    /// A formula without a result counts as a number, so that its column is chosen and the user hears of it.
    private Optional<Figure> figure(String cell) {
        return Figure.read(cell.equals(Cells.UNCALCULATED) ? "1" : Figure.withoutUnit(cell), mark);
    }

    /// Checks a column that is read without being a field.
    ///
    /// @throws UnreadableTable if a formula in it has no result
    public void requireCalculated() throws UnreadableTable {
        for (TableRow row : rows) {
            if (cell(row).equals(Cells.UNCALCULATED)) {
                throw UnreadableTable.atLine(Kind.UNCALCULATED_FORMULA, row.line());
            }
        }
    }

    public double number(TableRow row) {
        return figure(row.figureCell(place))
                .map(figure -> figure.value().doubleValue())
                .orElse(0.0);
    }

    public int filled() {
        return filled;
    }

    public boolean hasFailedFormula() {
        return rows.stream().anyMatch(row -> Cells.isFailedFormula(row.cell(place)));
    }

    public int distinct() {
        return distinct;
    }

    public double filledShare() {
        return filled / Math.max(1.0, rows.size());
    }

    public double distinctShare() {
        return distinct / Math.max(1.0, filled);
    }

    /// The share of the filled cells that pass the test.
    public double share(Predicate<String> test) {
        return measured.stream().filter(test).count() / Math.max(1.0, measured.size());
    }

    public double figureShare(Predicate<Figure> test) {
        return figures.stream().filter(test).count() / Math.max(1.0, measured.size());
    }

    public boolean isNumeric() {
        return figureShare(_ -> true) >= NUMERIC_SHARE;
    }

    /// The share of all rows that have a number above zero.
    public double positiveShare() {
        return filledShare() * figureShare(figure -> figure.value().signum() > 0);
    }

    /// The share of cells that a person would read as a name: no number, code, link, markup or long description.
    public double wordShare() {
        return isNumeric()
                ? 0
                : share(cell -> cell.length() <= LONGEST_NAME
                        && WORD.matcher(cell).find()
                        && !CODE.matcher(cell).matches()
                        && !MARKUP.matcher(cell).find());
    }

    /// Whether a cell is a code such as `K-701`, and no link or markup.
    public static boolean isCode(String cell) {
        return CODE.matcher(cell).matches() && !MARKUP.matcher(cell).find();
    }

    public double meanLength() {
        return measured.stream().mapToInt(String::length).average().orElse(0);
    }

    public boolean isYesOrNo() {
        return share(cell -> YesOrNo.read(cell) != null) >= YES_OR_NO_SHARE;
    }

    /// Whether the column counts the rows from 0 or 1. Such a number changes when a row is added.
    public boolean countsRows() {
        return rows.size() > 1
                && number(rows.getFirst()) <= 1
                && IntStream.range(1, Math.min(rows.size(), COUNTED_ROWS))
                        .allMatch(i -> number(rows.get(i)) == number(rows.get(i - 1)) + 1);
    }

    /// Whether any row has a different number above zero in both columns.
    public boolean differsFrom(ColumnContent other) {
        return rows.stream()
                .anyMatch(row -> number(row) > 0 && other.number(row) > 0 && number(row) != other.number(row));
    }

    /// The number of different cells, divided by that of different pairs with the other column. It is 1 if each value
    /// here has only one value there.
    public double determines(ColumnContent other) {
        long pairs = rows.stream()
                .filter(row -> !cell(row).isEmpty())
                .map(row -> List.of(cell(row), other.cell(row)))
                .distinct()
                .count();
        return pairs == 0 ? 1 : (double) distinct / pairs;
    }
}
