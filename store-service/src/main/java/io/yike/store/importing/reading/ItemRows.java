package io.yike.store.importing.reading;

import io.yike.payments.Money;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.ItemNumbers;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.domain.StockSource;
import io.yike.store.ranking.Codes;
import io.yike.tables.CurrencySigns;
import io.yike.tables.DecimalMark;
import io.yike.tables.Heading;
import io.yike.tables.RowFlaw;
import io.yike.tables.Table;
import io.yike.tables.TableRow;
import io.yike.tables.lists.UnclearList;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Judges the rows of a table of items: which are no items, and which line each of the others gives. The rows must come
/// in order.
final class ItemRows {

    private static final int NAMES_KEPT = 50_000;

    private static final Pattern GROUPED = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{3}");

    private final Table table;
    private final GoodsLayout layout;
    private final ImportOptions terms;
    private final TillRows tillRows;
    private final boolean readsStatus;
    private final Predicate<String> isKnownSku;
    private final String priceColumn;
    private final Set<String> fieldNames;
    private final @Nullable Integer headingUnit;
    private final boolean isWorkbook;
    private final boolean isOwnExport;
    private final boolean unitBeatsFlag;
    private final boolean mayGroupDigits;
    private final boolean mayHoldTaxCodes;

    /// The price of each item whose number was made from its name.
    private final Map<String, Money> priceByMadeNumber = new HashMap<>();

    ItemRows(
            Table table,
            GoodsLayout layout,
            ImportOptions terms,
            TillRows tillRows,
            boolean readsStatus,
            Predicate<String> isKnownSku) {
        Heading heading = table.heading();
        this.table = table;
        this.layout = layout;
        this.terms = terms;
        this.tillRows = tillRows;
        this.readsStatus = readsStatus;
        this.isKnownSku = isKnownSku;
        this.priceColumn = ItemColumns.priceField(heading);
        this.fieldNames = Set.copyOf(heading.places().keySet());
        this.headingUnit = headingUnit(heading);
        this.isWorkbook = table.isWorkbook();
        this.isOwnExport = ItemColumns.areOfOwnExport(heading);
        this.unitBeatsFlag = "unit".equals(terms.answers().get("soldBy"));
        this.mayHoldTaxCodes = !terms.options().assignsColumns() && TaxCodes.mayStandUnder(heading.text("taxRate"));
        // Digits may be grouped only in a text file saved from a spreadsheet. A file with the API's own
        // heading `sku` and decimal points is assumed to come from a program.
        this.mayGroupDigits = !isWorkbook
                && (table.decimalMark() == DecimalMark.COMMA
                        || !heading.text("sku").equals("sku"));
    }

    /// Returns a reader that has seen no row.
    ItemRows restarted() {
        return new ItemRows(table, layout, terms, tillRows.restarted(table.heading()), readsStatus, isKnownSku);
    }

    /// Returns the grams of the measure that the price or stock heading names. It applies to rows without a unit.
    private static @Nullable Integer headingUnit(Heading heading) {
        Integer ofPrice = Units.inHeading(heading.text(ItemColumns.priceField(heading)));
        Integer ofStock = heading.has("onHand") ? Units.inHeading(heading.text("onHand")) : null;
        if (ofPrice != null && ofStock != null && !ofPrice.equals(ofStock)) {
            throw new UnclearList("onHand", "units_differ", "The price and the stock must be in the same unit");
        }
        return ofPrice == null ? ofStock : ofPrice;
    }

    /// Returns why the row is no item; null if it is one.
    @Nullable String skipReason(TableRow row) {
        if (layout.isOfOtherBranch(row)) {
            return "other_branch";
        }
        return row.flaw() == null && tillRows.isNoItem(row.fields()) ? "note" : null;
    }

    Line read(TableRow row) {
        if (row.flaw() != null) {
            return new Line.Invalid(new LineError(row.line(), null, code(row.flaw()), null, row.cells()));
        }
        Map<String, String> fields = fields(row);
        Line line = parse(row, fields);
        if (!(line instanceof Line.Valid valid)) {
            return line;
        }
        ItemSetting setting = valid.setting();
        if (mayBeGroupedNumber(setting.sku())) {
            return new Line.Invalid(new LineError(row.line(), "sku", "may_be_number", null, row.cells()));
        }
        if (mayHoldTaxCodes
                && TaxCodes.mayBeCode(
                        row.fields().getOrDefault("taxRate", ""),
                        setting.statement().taxRate())) {
            return new Line.Invalid(
                    new LineError(row.line(), "taxRate", "malformed", null, row.cells()), fields.get("sku"));
        }
        if (hasNamesakeAtOtherPrice(setting, fields)) {
            return new Line.Invalid(new LineError(row.line(), "name", "name_twice", null, row.cells()));
        }
        if (fields.containsKey(TillRows.OWN_NUMBER) && Codes.isShort(setting.sku())) {
            setting = setting.identifiedAs(setting.sku(), Identity.OWN_NUMBER);
        }
        if (isOwnExport) {
            setting = setting.withSource(StockSource.SHELF);
        }
        if (!layout.remarks().isEmpty()) {
            setting = setting.withRemarks(layout.remarksOf(row));
        }
        return new Line.Valid(row.line(), row.cells(), setting, readsStatus && tillRows.hasUnknownStatus(fields));
    }

    /// Two rows with one name and no code would become one item, and the second price would replace the first.
    private boolean hasNamesakeAtOtherPrice(ItemSetting setting, Map<String, String> fields) {
        Money price = setting.statement().price();
        if (price == null || price.amount() == 0 || !fields.containsKey(TillRows.MADE_NUMBER)) {
            return false;
        }
        if (priceByMadeNumber.size() < NAMES_KEPT) {
            priceByMadeNumber.putIfAbsent(setting.sku(), price);
        }
        return !priceByMadeNumber.getOrDefault(setting.sku(), price).equals(price);
    }

    private Line parse(TableRow row, Map<String, String> fields) {
        Discount discount = layout.discount();
        Line line = new LineFields(row.line(), row.cells(), fields, fieldNames, terms, table.decimalMark())
                .ofWorkbook(isWorkbook)
                .discounted(discount == null ? UnaryOperator.identity() : price -> discount.applyTo(price, row))
                .read(true);
        return line instanceof Line.Invalid(LineError error, String _)
                        && tillRows.canOmit(error)
                        && fields.remove(error.field()) != null
                ? parse(row, fields)
                : line;
    }

    /// Whether a new SKU such as `10.001` may be the number 10001 with a thousands separator.
    private boolean mayBeGroupedNumber(String sku) {
        return sku.indexOf('.') > 0
                && GROUPED.matcher(sku).matches()
                && !isKnownSku.test(sku)
                && (mayGroupDigits || isKnownSku.test(sku.replace(".", "")));
    }

    /// Returns the row's values, keyed by the contract's field names.
    private Map<String, String> fields(TableRow row) {
        Map<String, String> fields = new HashMap<>(row.fields());
        if (headingUnit != null) {
            fields.putIfAbsent("unit", Units.text(headingUnit));
        }
        move(fields, priceColumn, "price");
        if (layout.sharedNumbers().contains(fields.getOrDefault("sku", ""))) {
            fields.put("sku", ItemNumbers.substitute(fields.get("sku") + " " + fields.getOrDefault("name", "")));
        }
        // A sign such as € says no more than the city's currency.
        fields.computeIfPresent(
                "currency",
                (_, sign) -> CurrencySigns.allows(sign.toLowerCase(Locale.ROOT), terms.currency())
                        ? terms.currency()
                        : sign);
        tillRows.convert(fields);
        if (unitBeatsFlag && Units.contradicts(fields.getOrDefault("unit", ""), fields.getOrDefault("weighed", ""))) {
            fields.remove("weighed");
        }
        Visibility visibility = layout.visibility();
        Boolean isShown = visibility == null ? null : visibility.isShown(row);
        if (Boolean.FALSE.equals(isShown)) {
            fields.put("onSale", "false");
        } else if (isShown != null && !fields.containsKey("saleStatus")) {
            fields.putIfAbsent("onSale", "true");
        }
        return fields;
    }

    private static void move(Map<String, String> fields, String from, String to) {
        if (!from.equals(to)) {
            String value = fields.remove(from);
            fields.remove(to);
            if (value != null) {
                fields.put(to, value);
            }
        }
    }

    private static String code(RowFlaw flaw) {
        return switch (flaw) {
            case MALFORMED -> "malformed";
            case TOO_MANY_CELLS -> "too_many_cells";
            case TOO_LONG -> "too_long";
        };
    }
}
