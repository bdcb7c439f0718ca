package io.yike.store.importing.reading;

import io.yike.kit.importjob.ImportProgress;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportReport;
import io.yike.tables.Columns;
import io.yike.tables.MoneyUnit;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListRows;
import io.yike.tables.lists.Upload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads items from a table that a user saved. Its [GoodsLayout] and the unit of its prices are found before the first
/// line is read.
public final class ItemTable implements ImportLines {

    private final ListFile file;
    private final GoodsLayout layout;
    private final PriceScan prices;
    private final ItemRows rows;
    private final TableReport report;
    private int passes;

    private ItemTable(ListFile file, GoodsLayout layout, ImportOptions request, Predicate<String> isKnownSku)
            throws IOException {
        Table table = file.table();
        this.file = file;
        this.layout = layout;
        this.prices = PriceScan.of(file, layout, request);
        ImportOptions terms = request.withPriceUnit(prices.unit());
        TillRows tillRows = new TillRows(
                table.heading(),
                table.decimalMark(),
                ItemColumns.areOfTheApi(layout.named()) && ItemColumns.areOfTheApi(table.heading()));
        boolean readsStatus = layout.places().containsKey("saleStatus") && hasKnownStatus(file, tillRows);
        this.rows = new ItemRows(table, layout, terms, tillRows, readsStatus, isKnownSku);
        this.report = new TableReport(file, layout, terms, readsStatus);
    }

    /// Opens the table and detects the unit of its prices.
    ///
    /// @param isKnownSku whether the store has an item with exactly this SKU
    /// @throws io.yike.tables.lists.UnclearList if the file is not a table of items, or leaves a question open
    public static ItemTable open(
            Path path, Columns columns, ImportOptions terms, Predicate<String> isKnownSku, ImportProgress progress)
            throws IOException {
        return open(
                terms.upload(path, progress), new LayoutSearch(columns, terms, isKnownSku, null), terms, isKnownSku);
    }

    static ItemTable open(Upload upload, LayoutSearch search, ImportOptions terms, Predicate<String> isKnownSku)
            throws IOException {
        ListFile file = ListFile.open(search, upload);
        try {
            return new ItemTable(file, search.found(), terms, isKnownSku);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    /// Whether the status column has any known word. Otherwise it means something else, and is ignored.
    private static boolean hasKnownStatus(ListFile file, TillRows tillRows) throws IOException {
        try (ListRows all = file.readAgain()) {
            for (TableRow row = all.next(); row != null; row = all.next()) {
                if (tillRows.isOnSale(row.fields().getOrDefault("saleStatus", "")) != null) {
                    return true;
                }
            }
            return false;
        }
    }

    /// Returns a sample of prices in minor units, by SKU; empty unless their unit has been detected.
    public Map<String, Long> firstPrices() {
        return prices.first();
    }

    @Nullable MoneyUnit priceUnit() {
        return prices.unit();
    }

    @Override
    public Numbering numbering() {
        return layout.numbersRows() ? Numbering.ROWS : Numbering.STORE;
    }

    @Override
    public ImportReport report() {
        return report.build();
    }

    @Override
    public @Nullable Line next() throws IOException {
        TableRow row = nextRow();
        return row == null ? null : read(row, rows, true);
    }

    private @Nullable TableRow nextRow() throws IOException {
        for (TableRow row = file.next(); row != null; row = file.next()) {
            String reason = rows.skipReason(row);
            if (reason == null) {
                return row;
            }
            file.skip(row, reason);
        }
        return null;
    }

    private Line read(TableRow row, ItemRows reader, boolean isReported) {
        Line line = reader.read(row);
        if (isReported && line instanceof Line.Valid valid) {
            report.recordUsed(row, valid.setting());
        }
        return line;
    }

    GoodsLayout layout() {
        return layout;
    }

    /// Passes each row of an item to the consumer. Only the first pass is reported.
    void forEachRow(Consumer<TableRow> consumer) throws IOException {
        if (passes++ == 0) {
            for (TableRow row = nextRow(); row != null; row = nextRow()) {
                consumer.accept(row);
            }
            return;
        }
        forEachRowAgain(consumer);
    }

    @Override
    public void readAgain(Consumer<Line> consumer) throws IOException {
        Function<TableRow, Line> parser = parser(false);
        forEachRowAgain(row -> consumer.accept(parser.apply(row)));
    }

    private void forEachRowAgain(Consumer<TableRow> consumer) throws IOException {
        try (ListRows again = file.readAgain()) {
            for (TableRow row = again.next(); row != null; row = again.next()) {
                if (rows.skipReason(row) == null) {
                    consumer.accept(row);
                }
            }
        }
    }

    /// Returns a parser for one store's rows, in their order.
    Function<TableRow, Line> parser(boolean isReported) {
        ItemRows reader = rows.restarted();
        return row -> read(row, reader, isReported);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
