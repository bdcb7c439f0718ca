package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.QUANTITY;
import static io.yike.store.importing.reading.ItemHints.STOCK;

import io.yike.tables.Columns;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.Heading;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ExampleRows;
import io.yike.tables.lists.ListedSheet;
import io.yike.tables.lists.SheetContent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sample of a sheet, as [ColumnRule] reads it.
///
/// @param isUpdate whether it updates items that the store has, so that it needs no name and no price
record ListSheet(SheetContent content, boolean isUpdate, ColumnRule.Assignment assignment) {

    // The ranks of a sheet, by what shows that it lists goods.
    private static final int BY_HEADINGS = 3;
    private static final int BY_CODES_OR_MONEY = 2;
    private static final int BY_WORDS_AND_NUMBERS = 1;

    /// A list numbers its rows if this share of its item numbers is one more than the one before.
    private static final double CONSECUTIVE_SHARE = 0.7;

    private static final Pattern LAST_NUMBER = Pattern.compile("\\D*([0-9]{1,9})");

    static ListSheet read(TableSample sample, Columns known, DecimalMark mark, Predicate<String> isKnownSku) {
        Heading named = known.read(sample.headings());
        SheetContent content = ItemColumns.areOfTheApi(named)
                ? SheetContent.ofAllRows(sample, named, mark)
                : SheetContent.of(sample, named, mark);
        return of(content, KnownHeadings.isUpdate(content, isKnownSku), null);
    }

    /// Assigns the columns.
    ///
    /// @param chosenName the column that the store has chosen as the name; null for the likeliest
    static ListSheet of(SheetContent content, boolean isUpdate, @Nullable ColumnContent chosenName) {
        return new ListSheet(
                content, isUpdate, ColumnRule.assign(content, KnownHeadings.of(content.named(), isUpdate), chosenName));
    }

    Heading named() {
        return content.named();
    }

    List<TableRow> rows() {
        return content.rows();
    }

    List<ColumnContent> columns() {
        return content.columns();
    }

    @Nullable ColumnContent column(String field) {
        return assignment.fields().get(field);
    }

    private int rank() {
        if (rows().isEmpty()) {
            return 0;
        }
        boolean listsGoods = assignment.listsGoods();
        if (isUpdate
                || ItemColumns.hasCodeAndPrice(named())
                || (listsGoods && assignment.prices().getFirst().hints(PRICE))) {
            return BY_HEADINGS;
        }
        if ((listsGoods
                        && (column("barcode") != null
                                || assignment.prices().getFirst().figureShare(Figure::isMoney) > 0))
                || (ItemColumns.hasCode(named()) && named().places().size() > 1)) {
            return BY_CODES_OR_MONEY;
        }
        return listsGoods ? BY_WORDS_AND_NUMBERS : 0;
    }

    /// Returns what the choice among several sheets needs.
    ListedSheet listed() {
        List<ColumnContent> price = assignment.prices().stream().limit(1).toList();
        return new ListedSheet(
                content, Map.of(), rank(), examples().show(examples().revealing(price), row -> figures(price, row)));
    }

    /// Returns a row's prices and stock as text to show.
    static String figures(List<ColumnContent> columns, TableRow row) {
        return columns.stream()
                .filter(column -> !column.cell(row).isEmpty())
                .map(column -> (column.hints(STOCK, QUANTITY) ? "× " : "") + column.cell(row))
                .collect(Collectors.joining(" "));
    }

    ExampleRows examples() {
        return new ExampleRows(
                rows(),
                Stream.of("name", "sku", "barcode")
                        .flatMap(field -> Stream.ofNullable(column(field)))
                        .findFirst()
                        .orElse(null));
    }

    /// Returns the item numbers that goods with different names have. Under known headings, such rows are one item
    /// instead, and the last wins.
    Set<String> sharedNumbers() {
        ColumnContent sku = column("sku");
        ColumnContent name = column("name");
        if (sku == null || name == null || isUpdate || ItemColumns.hasNameCodeAndPrice(named())) {
            return Set.of();
        }
        Map<String, String> firstNames = new HashMap<>();
        return rows().stream()
                .filter(row -> !sku.cell(row).isEmpty() && !name.cell(row).isEmpty())
                .filter(row -> !firstNames
                        .computeIfAbsent(sku.cell(row), _ -> name.cell(row))
                        .equals(name.cell(row)))
                .map(sku::cell)
                .collect(Collectors.toSet());
    }

    /// Whether a column counts up from row to row, as `1, 2, 3` and `A01, A02, A03` do.
    static boolean countsUp(ColumnContent column) {
        List<String> cells = column.values().distinct().toList();
        long steps = 0;
        long before = Long.MIN_VALUE;
        for (String cell : cells) {
            Matcher number = LAST_NUMBER.matcher(cell);
            long value = number.matches() ? Long.parseLong(Objects.requireNonNull(number.group(1))) : Long.MIN_VALUE;
            steps += value == before + 1 ? 1 : 0;
            before = value;
        }
        return steps > 0 && steps >= CONSECUTIVE_SHARE * (cells.size() - 1);
    }
}
