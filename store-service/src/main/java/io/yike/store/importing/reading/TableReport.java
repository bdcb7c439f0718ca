package io.yike.store.importing.reading;

import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.payments.Money;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ImportReport.UnitReading;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.tables.Cells;
import io.yike.tables.Heading;
import io.yike.tables.MoneyUnit;
import io.yike.tables.Table;
import io.yike.tables.TableReading;
import io.yike.tables.TableReading.Column;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects and reports how a table of items was read.
final class TableReport {

    private static final int MAX_UNIT_READINGS = 100;

    private final Table table;
    private final GoodsLayout layout;
    private final ImportOptions terms;
    private final ListFile file;
    private final boolean readsStatus;
    private final String priceColumn;

    /// The number of rows for each reading of a unit.
    private final Map<UnitReading, Long> units = new LinkedHashMap<>();

    TableReport(ListFile file, GoodsLayout layout, ImportOptions terms, boolean readsStatus) {
        this.table = file.table();
        this.layout = layout;
        this.terms = terms;
        this.file = file;
        this.readsStatus = readsStatus;
        this.priceColumn = ItemColumns.priceField(table.heading());
    }

    void recordUsed(TableRow row, ItemSetting setting) {
        file.used(row, () -> sample(setting));
        countUnit(row, setting.statement());
    }

    private void countUnit(TableRow row, DescriptionUpdate read) {
        String text = row.fields().get("unit");
        if (text == null || Cells.isPlaceholder(text) || !LineFields.isText(text)) {
            return;
        }
        int grams = Objects.requireNonNullElse(read.unitGrams(), Units.PIECE);
        boolean isChosen = Objects.equals(terms.units().gramsByText().get(text), grams);
        UnitReading reading =
                new UnitReading(text, grams, text.equals(read.presentation().size()), isChosen, 0);
        if (units.size() < MAX_UNIT_READINGS || units.containsKey(reading)) {
            units.merge(reading, 1L, Long::sum);
        }
    }

    ImportReport build() {
        Heading heading = table.heading();
        List<String> ignored = new ArrayList<>(heading.ignored());
        if (!priceColumn.equals("price") && heading.has("price")) {
            ignored.add(heading.text("price"));
        }
        ItemColumns.TILL_FIELDS.stream()
                .filter(field -> heading.has(field) && !isRead(field))
                .forEach(field -> ignored.add(heading.text(field)));
        ignored.removeAll(layout.answeredHeadings());
        ignored.sort(Comparator.comparingInt(heading.texts()::indexOf));
        MoneyUnit unit = terms.priceUnit();
        return new ImportReport(
                heading.texts(),
                ignored,
                !heading.has(priceColumn) || unit == null ? null : wireValue(unit),
                null,
                reading(),
                units.entrySet().stream()
                        .map(each -> each.getKey().withRows(each.getValue()))
                        .toList(),
                file.questions().list());
    }

    /// Returns how the table was interpreted. Every price column is reported as the field `price`, whichever unit
    /// its heading names.
    private TableReading reading() {
        TableReading reading = table.reading();
        return reading.with(
                Stream.concat(
                                Stream.concat(
                                        reading.fields().stream().filter(CatalogueFile.BRANCH::equals),
                                        ItemColumns.FIELDS.stream()),
                                Stream.concat(
                                        ItemColumns.TILL_FIELDS.stream().filter(this::isOffered),
                                        Stream.of(ListFile.ROW_CHOICE)))
                        .toList(),
                reading.columns().stream()
                        .map(column -> new Column(column.heading(), shownField(column.field()), column.example()))
                        .toList());
    }

    /// Whether the preview lets the store assign a column to this field of a till.
    private boolean isOffered(String field) {
        return field.equals("saleStatus")
                || field.equals("archived")
                || (field.equals("tracked") && terms.allowsUncounted())
                || (table.heading().has(field) && isRead(field));
    }

    private boolean isRead(String field) {
        return switch (field) {
            case "saleStatus" -> readsStatus;
            case "tracked" -> terms.allowsUncounted();
            case "taxName" -> AddedTax.OF_ROWS.equals(terms.answers().get("addTax"));
            default -> true;
        };
    }

    private @Nullable String shownField(@Nullable String field) {
        if (field == null || field.equals(priceColumn)) {
            return field == null ? null : "price";
        }
        return field.startsWith("price") || !isRead(field) ? null : field;
    }

    private static Map<String, String> sample(ItemSetting setting) {
        Map<String, String> values = new HashMap<>(Map.of("sku", setting.sku()));
        Optional.ofNullable(setting.statement().name()).ifPresent(name -> values.put("name", name));
        Optional.ofNullable(setting.statement().category()).ifPresent(category -> values.put("category", category));
        Optional.ofNullable(setting.statement().presentation().size()).ifPresent(size -> values.put("size", size));
        Optional.ofNullable(setting.statement().presentation().secondName())
                .ifPresent(name -> values.put("secondName", name));
        Optional.ofNullable(setting.statement().taxRate()).ifPresent(rate -> values.put("taxRate", rate));
        Optional.ofNullable(setting.statement().price())
                .map(Money::amount)
                .ifPresent(price -> values.put("price", price.toString()));
        Optional.ofNullable(setting.counted()).ifPresent(count -> values.put("onHand", count.toPlainString()));
        Optional.ofNullable(setting.statement().unitGrams())
                .filter(grams -> grams != Units.PIECE)
                .ifPresent(grams -> values.put("unit", Units.text(grams)));
        if (Boolean.FALSE.equals(setting.onSale())) {
            values.put("onSale", "false");
        }
        return values;
    }
}
