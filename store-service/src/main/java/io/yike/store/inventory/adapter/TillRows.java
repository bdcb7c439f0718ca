package io.yike.store.inventory.adapter;

import io.yike.store.inventory.ItemImports.LineError;
import io.yike.tables.Cells;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.Heading;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts the rows of a till's export to the fields of the contract. The rows must come in order, because a variant
/// continues the row of its product.
final class TillRows {

    /// The columns that can identify a row, best first.
    static final List<String> CODES = List.of("sku", "barcode", "otherCode", "productKey");

    /// The fields that only the first row of a product has.
    private static final List<String> OF_PRODUCT =
            List.of("name", "category", "categoryPath", "saleStatus", "weighed", "keywords", "picture");

    /// The fields without which an item can be sold.
    private static final Set<String> DISPENSABLE = Set.of("picture", "keywords", "details", "weightGrams", "barcode");

    private static final Set<String> NO_CODE = Set.of("", "-", "--", "/", "无");
    private static final Pattern SEVERAL_BARCODES = Pattern.compile("[0-9]{8,14}(?:[ ,，;；|/、]+[0-9]{8,14}){1,19}");

    /// Matches all but "Tea" in `Drinks > Tea (ID)`, where ID is Square's id of the category.
    private static final Pattern AROUND_CATEGORY = Pattern.compile("^.*>| \\([A-Z0-9]{24}\\).*");

    private final Till till;
    private final DecimalMark mark;
    private final boolean mayBeOversold;
    private Map<String, String> product = Map.of();

    TillRows(Heading heading, DecimalMark mark) {
        this.till = Till.of(heading);
        this.mark = mark;
        this.mayBeOversold = !heading.text("onHand").equals("onHand");
    }

    /// Whether a column is used. Some are only in the export of a known till.
    boolean reads(String field) {
        return till.isKnown()
                || !ItemColumns.TILL_FIELDS.contains(field)
                || CODES.contains(field)
                || field.equals("archived");
    }

    /// Whether the row only adds a picture to the product above it.
    boolean isFurtherPicture(Map<String, String> fields) {
        return continuesProduct(fields) && Set.of("productKey", "picture").containsAll(fields.keySet());
    }

    /// Whether the row has a status that decides nothing. The fields have been converted.
    boolean hasUnknownStatus(Map<String, String> fields) {
        return fields.containsKey("saleStatus") && !fields.containsKey("onSale");
    }

    /// Whether the row should be read without the invalid field. A store cannot change what its till exports.
    boolean canOmit(LineError error) {
        return till.isKnown()
                && error.field() != null
                && DISPENSABLE.contains(error.field())
                && (error.code().equals("malformed") || error.code().equals("too_long"));
    }

    /// Converts a row's fields in place.
    void convert(Map<String, String> fields) {
        if (till.isKnown()) {
            completeVariant(fields);
            String path = fields.get("categoryPath");
            if (path != null) {
                fields.putIfAbsent("category", path);
            }
            fields.computeIfPresent(
                    "category",
                    (_, name) -> AROUND_CATEGORY.matcher(name).replaceAll("").strip());
            fields.computeIfPresent("picture", (_, urls) -> urls.split("[,;，； ](?=http)", 2)[0].strip());
            String otherPrice = fields.get("otherPrice");
            if (otherPrice != null) {
                fields.putIfAbsent("price", otherPrice);
            }
        }
        chooseCode(fields);
        readStatus(fields);
        // A till counts below zero when it sells goods whose delivery was not entered.
        String stock = fields.getOrDefault("onHand", "");
        if (mayBeOversold && stock.startsWith("-") && Figure.read(stock, mark).isPresent()) {
            fields.put("onHand", "0");
        }
    }

    private boolean continuesProduct(Map<String, String> fields) {
        String key = fields.get("productKey");
        return key != null && key.equals(product.get("productKey"));
    }

    private void completeVariant(Map<String, String> fields) {
        if (continuesProduct(fields)) {
            OF_PRODUCT.forEach(field -> fields.computeIfAbsent(field, product::get));
        } else {
            product = Map.copyOf(fields);
        }
        String variant = Stream.of("variant", "secondVariant", "thirdVariant")
                .flatMap(field -> Stream.ofNullable(fields.get(field)))
                .filter(value -> !till.words("single").contains(value) && !value.equals(fields.get("name")))
                .map(value -> " " + value)
                .collect(Collectors.joining());
        fields.computeIfPresent("name", (_, name) -> name + variant);
        fields.computeIfPresent("productKey", (_, key) -> asSku(key + variant));
    }

    private static String asSku(String text) {
        String sku = text.replace(' ', '_');
        return LineFields.isSku(sku)
                ? sku
                : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private void chooseCode(Map<String, String> fields) {
        for (String column : CODES) {
            String code = fields.getOrDefault(column, "");
            if (column.equals("barcode") && SEVERAL_BARCODES.matcher(code).matches()) {
                fields.put("sku", code.split("[^0-9]", 2)[0]);
                return;
            }
            boolean isUnusable = till.isKnown() && !LineFields.isCode(code);
            if (!NO_CODE.contains(code) && !Cells.isPlaceholder(code) && !isUnusable) {
                fields.remove(column);
                fields.put("sku", code);
                return;
            }
        }
        // Keeps an unusable barcode, so that the error does not call it missing.
        fields.computeIfAbsent("sku", _ -> fields.get("barcode"));
    }

    private void readStatus(Map<String, String> fields) {
        String status = fields.get("saleStatus");
        Boolean onSale = status == null ? null : till.isOnSale(status);
        String archived = fields.getOrDefault("archived", "").toLowerCase(Locale.ROOT);
        if (LineFields.YES.contains(archived)) {
            onSale = false;
        } else if (status == null && LineFields.NO.contains(archived)) {
            onSale = true;
        }
        if (onSale != null) {
            fields.putIfAbsent("onSale", onSale.toString());
        }
    }
}
