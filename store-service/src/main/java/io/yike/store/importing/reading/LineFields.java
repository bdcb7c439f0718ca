package io.yike.store.importing.reading;

import io.yike.kit.json.Rfc3339;
import io.yike.kit.text.Characters;
import io.yike.payments.Money;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.Counting;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Presentation;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.tables.Cells;
import io.yike.tables.CurrencySigns;
import io.yike.tables.DecimalMark;
import io.yike.tables.Figure;
import io.yike.tables.LocalTimes;
import io.yike.tables.MoneyUnit;
import io.yike.tables.lists.YesOrNo;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses the fields of one import line, with the limits that the contract sets for a single item.
final class LineFields {

    /// Marks a row whose stock figure does not apply. Its item is not one without a count.
    static final String DISCARDED_STOCK = "discardedStock";

    /// Marks a row for all branches whose item has another price in another such row.
    static final String SEVERAL_PRICES = "severalPrices";

    private static final Pattern SKU = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,63}");
    private static final Pattern PICTURE = Pattern.compile("https://\\S+|[A-Za-z0-9._/-]*");
    private static final Pattern BARCODE = Pattern.compile("[0-9]{4,14}");
    /// Matches a barcode that a program has written as a number: `5449000000996.0`, `5,449,000,000,996`.
    private static final Pattern AS_NUMBER =
            Pattern.compile("([0-9]{4,14}|[0-9]{1,3}(?:[.,' \\u00A0\\u202F][0-9]{3}){2,4})(?:[.,]00?)?");

    private static final Pattern BETWEEN_BARCODES = Pattern.compile("[\\s,;|/、]+");
    /// Matches a manufacturer's barcode. Those of a store's own scale begin with 2.
    private static final Pattern PACKET_BARCODE = Pattern.compile("[013-9][0-9]{7,13}");

    private static final Pattern CURRENCY = Pattern.compile("[A-Z]{3}");
    /// Matches text that was saved in an encoding without Chinese, or cut within a character: `???? 330ml`.
    private static final Pattern LOST_CHARACTERS = Pattern.compile(".*(?:\uFFFD|\\?\\?|\\p{L}\\?\\p{L}).*|\\?");

    private static final int LONGEST_SKU = 64;
    static final int LONGEST_NAME = 200;
    static final int LONGEST_CATEGORY = 60;
    private static final int LONGEST_SIZE = 60;
    private static final int LONGEST_DETAILS = 1_000;
    private static final int LONGEST_PICTURE = 500;
    private static final int MAX_BARCODES = 20;

    /// The digits in a group of thousands.
    private static final int GROUP = 3;

    private static final long HIGHEST_PRICE = 100_000_000;
    private static final long HIGHEST_TAX_RATE_THOUSANDTHS = 99_999;
    private static final long MAX_PIECES = 1_000_000;
    private static final long LARGEST_SIZE = 1_000_000;

    private static final Set<String> ON_SALE = Set.copyOf(Till.ANY.words("on"));
    private static final Set<String> OFF_SALE = Set.copyOf(Till.ANY.words("off"));

    private static final Set<String> TAX_EXEMPT = Set.of("exempt", "免税", "isento");

    private final long line;
    private final List<String> cells;
    private final Map<String, String> fields;
    private final Set<String> presentFields;
    private final ImportOptions importOptions;
    private final DecimalMark mark;

    private UnaryOperator<BigDecimal> discount = UnaryOperator.identity();
    private boolean isOfWorkbook;

    /// Creates the parser of one line.
    ///
    /// @param cells the original cells
    /// @param fields the values by field name, without absent and empty ones
    /// @param presentFields all fields that the line has, including empty ones
    LineFields(
            long line,
            List<String> cells,
            Map<String, String> fields,
            Set<String> presentFields,
            ImportOptions importOptions,
            DecimalMark mark) {
        this.line = line;
        this.cells = cells;
        this.fields = fields;
        this.presentFields = presentFields;
        this.importOptions = importOptions;
        this.mark = mark;
    }

    /// Sets the function that lowers the price, in the file's unit.
    LineFields discounted(UnaryOperator<BigDecimal> lowered) {
        discount = lowered;
        return this;
    }

    /// Says whether the line is a row of a workbook, whose cells may have more decimals than they show.
    LineFields ofWorkbook(boolean isWorkbook) {
        isOfWorkbook = isWorkbook;
        return this;
    }

    /// Parses and validates the line.
    ///
    /// @param isTable whether a weighed item's amounts are in its own unit even if the line names no measure
    Line read(boolean isTable) {
        try {
            String sku = sku();
            String name = fields.get("name");
            if (fields.containsKey(SEVERAL_PRICES)) {
                throw new InvalidField("price", "several_prices");
            }
            Money price = price();
            List<String> barcodes = barcodes("barcode");
            BigDecimal onHand = onHand();
            boolean hasFraction = onHand != null && onHand.stripTrailingZeros().scale() > 0;
            Integer unitGrams = unit(hasFraction, sku, barcodes);
            DescriptionUpdate statement = new DescriptionUpdate(
                    name == null ? null : text("name", name, LONGEST_NAME),
                    price,
                    stated(Capability.class, "capability"),
                    licence(),
                    fields.containsKey("category") ? text("category", required("category"), LONGEST_CATEGORY) : null,
                    picture(),
                    barcodes.size() == 1 ? barcodes.getFirst() : null,
                    size("weightGrams"),
                    size("volumeMillilitres"),
                    flag("cold", Set.of(), Set.of()),
                    fields.containsKey("barcodes") ? barcodes("barcodes") : barcodes.size() > 1 ? barcodes : null,
                    unitGrams,
                    new Presentation(
                            optionalText("secondName", LONGEST_NAME),
                            packSize(isTable && (unitGrams == null || unitGrams == Units.PIECE)),
                            optionalText("keywords", LONGEST_NAME),
                            optionalText("details", LONGEST_DETAILS),
                            optionalText("secondDetails", LONGEST_DETAILS)),
                    taxRate(isTable));
            return new Line.Valid(
                    line,
                    cells,
                    new ItemSetting(
                                    sku,
                                    statement,
                                    flag("onSale", ON_SALE, OFF_SALE),
                                    onHand,
                                    onHand == null ? null : countedAt(),
                                    isTable || (unitGrams != null && unitGrams > Units.PIECE))
                            .withCounting(counting(onHand != null)));
        } catch (InvalidField invalid) {
            return new Line.Invalid(
                    new LineError(line, invalid.field, invalid.code, null, cells),
                    invalid.field.equals("sku") ? null : fields.get("sku"));
        }
    }

    private Counting counting(boolean hasFigure) throws InvalidField {
        Boolean isUncounted = flag("uncounted", Set.of(), Set.of());
        if (isUntracked() || (Boolean.TRUE.equals(isUncounted) && !hasFigure)) {
            return Counting.UNCOUNTED_IF_ALLOWED;
        }
        if (isUncounted != null) {
            return Counting.COUNTED;
        }
        return importOptions.allowsUncounted() && !hasFigure && !fields.containsKey(DISCARDED_STOCK)
                ? Counting.UNCOUNTED_IF_NEW
                : Counting.UNSTATED;
    }

    private boolean isUntracked() {
        return importOptions.ignoresStock()
                || (importOptions.allowsUncounted() && YesOrNo.isNo(fields.getOrDefault("tracked", "")));
    }

    private @Nullable Stated<Licence> licence() throws InvalidField {
        Licence ofCategory = importOptions.licences().isEmpty() || fields.containsKey("licence")
                ? null
                : importOptions
                        .licences()
                        .get(Normalizer.normalize(fields.getOrDefault("category", ""), Normalizer.Form.NFC));
        return ofCategory == null ? stated(Licence.class, "licence") : new Stated<>(ofCategory);
    }

    /// Parses the size. A piece without one takes its unit, if that says how much the piece is.
    private @Nullable String packSize(boolean isPiece) throws InvalidField {
        String size = optionalText("size", LONGEST_SIZE);
        String unit = fields.getOrDefault("unit", "");
        return size == null && isPiece && unit.length() <= LONGEST_SIZE && Units.isSize(unit)
                ? optionalText("unit", LONGEST_SIZE)
                : size;
    }

    private @Nullable Integer unit(boolean hasFraction, String sku, List<String> barcodes) throws InvalidField {
        String cell = fields.get("unit");
        Boolean weighed = flag("weighed", Units.BY_WEIGHT, Units.BY_PIECE);
        UnitChoices choices = importOptions.units();
        Integer chosen = cell == null ? null : choices.gramsByText().get(cell);
        if (chosen != null && (weighed == null || weighed == (chosen != Units.PIECE))) {
            return chosen;
        }
        if (cell != null && (cell.indexOf('?') >= 0 || cell.indexOf('\uFFFD') >= 0)) {
            throw new InvalidField("unit", "letters_lost");
        }
        if (cell != null && Units.isUnsupported(cell, weighed, hasFraction)) {
            throw new InvalidField("unit", "not_allowed");
        }
        Integer grams = Units.read(cell, weighed, hasFraction);
        boolean isCounterUnit = grams == null
                && cell != null
                && choices.countersUse100Grams()
                && Objects.equals(Units.measure(cell), 100)
                && !fields.containsKey("size")
                && Stream.concat(Stream.of(sku), barcodes.stream()).noneMatch(PACKET_BARCODE.asMatchPredicate());
        return isCounterUnit ? Integer.valueOf(100) : grams;
    }

    private String sku() throws InvalidField {
        String sku = code("sku", required("sku"));
        if (Cells.isPlaceholder(sku)) {
            throw new InvalidField("sku", "required");
        }
        if (!isSku(sku)) {
            throw new InvalidField("sku", "malformed");
        }
        return sku;
    }

    /// Whether the text is a SKU, or was one before a spreadsheet took it for a number.
    static boolean isCode(String text) {
        if (isSku(text)) {
            return true;
        }
        String code = Normalizer.normalize(text, Normalizer.Form.NFKC);
        return isSku(code) || Figure.isMangledCode(code);
    }

    static boolean isSku(String text) {
        return (isDigits(text) && text.length() <= LONGEST_SKU)
                || SKU.matcher(text).matches();
    }

    /// Whether the text consists only of digits. Most codes do, so this check spares them a regular expression.
    private static boolean isDigits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private List<String> barcodes(String field) throws InvalidField {
        String cell = fields.get(field);
        if (cell == null) {
            return List.of();
        }
        Matcher number = AS_NUMBER.matcher(cell);
        if (!isDigits(cell) && number.matches()) {
            cell = Objects.requireNonNull(number.group(1)).replaceAll("\\D", "");
        }
        List<String> barcodes = new ArrayList<>();
        for (String part : BETWEEN_BARCODES.split(code("barcode", cell), 0)) {
            if (!BARCODE.matcher(code("barcode", part)).matches() || barcodes.size() == MAX_BARCODES) {
                throw new InvalidField("barcode", "malformed");
            }
            barcodes.add(part);
        }
        return List.copyOf(barcodes);
    }

    /// Parses the stock, or returns null if it is absent. Decimals are checked later, because they depend on the
    /// item's unit.
    private @Nullable BigDecimal onHand() throws InvalidField {
        String text = fields.get("onHand");
        if (text == null || isUntracked()) {
            return null;
        }
        BigDecimal stock = figure("onHand", text).value();
        if (stock.signum() < 0 || stock.compareTo(BigDecimal.valueOf(MAX_PIECES)) > 0) {
            throw new InvalidField("onHand", "out_of_range");
        }
        return stock;
    }

    private static String code(String field, String value) throws InvalidField {
        if (isDigits(value)) {
            return value;
        }
        String code = Normalizer.normalize(value, Normalizer.Form.NFKC);
        if (Figure.isMangledCode(code)) {
            throw new InvalidField(field, "was_number");
        }
        return code;
    }

    private static String text(String field, String value, int maxLength) throws InvalidField {
        if (Characters.count(value) > maxLength) {
            throw new InvalidField(field, "too_long");
        }
        if ((value.indexOf('?') >= 0 || value.indexOf('\uFFFD') >= 0)
                && LOST_CHARACTERS.matcher(value).matches()) {
            throw new InvalidField(field, "letters_lost");
        }
        if (!isText(value) || value.indexOf('\n') >= 0 || isFailedFormula(value)) {
            throw new InvalidField(field, "malformed");
        }
        return Normalizer.normalize(value, Normalizer.Form.NFC);
    }

    /// Parses an optional text field; null if it is empty or a placeholder such as `-`. Only details may have
    /// several lines.
    private @Nullable String optionalText(String field, int maxLength) throws InvalidField {
        String value = fields.get(field);
        if (value == null || Cells.isPlaceholder(value)) {
            return null;
        }
        if (Characters.count(value) > maxLength) {
            throw new InvalidField(field, "too_long");
        }
        if (!isText(value)) {
            throw new InvalidField(field, "malformed");
        }
        return maxLength == LONGEST_DETAILS ? value : text(field, value.replaceAll("\\R", " "), maxLength);
    }

    /// Whether the value is a spreadsheet error such as `#N/A` or `NaN`. Other placeholders, such as `None`, may
    /// be real names.
    private static boolean isFailedFormula(String value) {
        return (value.startsWith("#") || value.equalsIgnoreCase("nan")) && Cells.isPlaceholder(value);
    }

    /// Whether the text can be stored unchanged. PostgreSQL rejects U+0000, and a lone surrogate would become a
    /// question mark.
    static boolean isText(String text) {
        int point;
        for (int i = 0; i < text.length(); i += Character.charCount(point)) {
            point = text.codePointAt(i);
            if (point == 0 || (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable String picture() throws InvalidField {
        String picture = fields.get("picture");
        if (picture == null) {
            return null;
        }
        if (!PICTURE.matcher(picture).matches()) {
            throw new InvalidField("picture", "malformed");
        }
        return text("picture", picture, LONGEST_PICTURE);
    }

    /// Parses a boolean field; null if it is empty.
    ///
    /// @param yes additional words that mean true
    /// @param no additional words that mean false
    private @Nullable Boolean flag(String field, Set<String> yes, Set<String> no) throws InvalidField {
        String word = fields.getOrDefault(field, "").toLowerCase(Locale.ROOT);
        if (word.isEmpty()) {
            return null;
        }
        if (YesOrNo.isYes(word) || yes.contains(word)) {
            return true;
        }
        if (YesOrNo.isNo(word) || no.contains(word)) {
            return false;
        }
        throw new InvalidField(field, "malformed");
    }

    /// Parses the tax rate, in percent; null if it is empty. In a table, a number below 1 without a percent sign is a
    /// fraction, because a spreadsheet stores 6% as 0.06.
    private @Nullable String taxRate(boolean isTable) throws InvalidField {
        String cell = fields.get("taxRate");
        AddedTax added = addedTax();
        if (cell == null && added != null) {
            cell = added.rate(tax()).map(rate -> rate.toPlainString() + "%").orElse(null);
        }
        if (cell == null || Cells.isPlaceholder(cell)) {
            return null;
        }
        String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
        if (TAX_EXEMPT.contains(text)) {
            return "0";
        }
        boolean hasSign = text.endsWith("%");
        // A rate has no thousands, so 8.875 and 8,875 are the same whatever the file's decimal mark.
        Figure figure = Figure.read(
                        text.substring(0, text.length() - (hasSign ? 1 : 0)).replace(',', '.'), DecimalMark.POINT)
                .filter(read -> read.sign().isEmpty())
                .orElseThrow(() -> new InvalidField("taxRate", "malformed"));
        boolean isFraction = isTable && !hasSign && figure.value().compareTo(BigDecimal.ONE) < 0;
        BigDecimal percent = figure.value().movePointRight(isFraction ? 2 : 0);
        wholeNumber("taxRate", percent.movePointRight(3), HIGHEST_TAX_RATE_THOUSANDTHS);
        return percent.stripTrailingZeros().toPlainString();
    }

    private @Nullable Integer size(String field) throws InvalidField {
        String size = fields.get(field);
        return size == null ? null : count(field, size, LARGEST_SIZE);
    }

    private String required(String field) throws InvalidField {
        String value = fields.get(field);
        if (value == null) {
            throw new InvalidField(field, "required");
        }
        return value;
    }

    private @Nullable Money price() throws InvalidField {
        String price = fields.get("price");
        if (price == null) {
            return null;
        }
        String currency = fields.getOrDefault("currency", importOptions.currency());
        if (!CURRENCY.matcher(currency).matches()) {
            throw new InvalidField("currency", "malformed");
        }
        Figure figure = figure("price", price);
        if (!CurrencySigns.allows(figure.sign(), importOptions.currency())) {
            throw new InvalidField("currency", "currency_not_supported");
        }
        BigDecimal reduced = discount.apply(figure.value());
        BigDecimal amount = reduced.movePointRight(importOptions.digitsToMinor());
        AddedTax added = addedTax();
        if (added != null) {
            amount = added.addTo(amount, tax(), 0).orElseThrow(() -> new InvalidField("taxRate", "malformed"));
        } else if ((reduced.compareTo(figure.value()) != 0 || isCalculated(figure.value()))
                && amount.compareTo(BigDecimal.ONE) > 0) {
            amount = amount.setScale(0, RoundingMode.HALF_UP);
        }
        return new Money(wholeNumber("price", amount, HIGHEST_PRICE), currency);
    }

    /// Whether a price has more decimals than its till shows. Three may instead be a misread group of thousands, except
    /// in a workbook's numeric cell, which gets a fourth decimal wherever that is possible.
    private boolean isCalculated(BigDecimal price) {
        if (importOptions.priceUnit() != MoneyUnit.MAJOR) {
            return false;
        }
        if (isOfWorkbook) {
            return price.scale() != GROUP || price.precision() <= GROUP || price.precision() > 2 * GROUP;
        }
        return importOptions.digitsToMinor() > 0 && price.stripTrailingZeros().scale() > GROUP;
    }

    private @Nullable AddedTax addedTax() {
        return Optional.ofNullable(importOptions.answers().get("addTax"))
                .map(AddedTax::new)
                .filter(tax -> !tax.addsNothing())
                .orElse(null);
    }

    private String tax() {
        return fields.getOrDefault("taxRate", fields.getOrDefault("taxName", ""));
    }

    private Figure figure(String field, String text) throws InvalidField {
        return Figure.read(text, mark).orElseThrow(() -> new InvalidField(field, "malformed"));
    }

    private int count(String field, String text, long max) throws InvalidField {
        return (int) wholeNumber(field, figure(field, text).value(), max);
    }

    private static long wholeNumber(String field, BigDecimal number, long max) throws InvalidField {
        if (number.stripTrailingZeros().scale() > 0) {
            throw new InvalidField(field, "malformed");
        }
        if (number.signum() < 0 || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw new InvalidField(field, "out_of_range");
        }
        return number.longValue();
    }

    /// Parses an enum field. Returns null if the line does not have the field.
    private <E extends Enum<E>> @Nullable Stated<E> stated(Class<E> type, String field) throws InvalidField {
        if (!presentFields.contains(field)) {
            return null;
        }
        String name = fields.get(field);
        if (name == null) {
            return new Stated<>(null);
        }
        for (E constant : EnumSet.allOf(type)) {
            if (constant.name().equalsIgnoreCase(name)) {
                return new Stated<>(constant);
            }
        }
        throw new InvalidField(field, "not_allowed");
    }

    private Instant countedAt() throws InvalidField {
        String text = fields.get("countedAt");
        if (text == null) {
            return importOptions.countedAt();
        }
        try {
            return Rfc3339.dateTime(text).toInstant();
        } catch (DateTimeException withoutOffset) {
            return LocalTimes.read(text, importOptions.options().conventions().dateOrder())
                    .map(time -> time.atZone(importOptions.zone()).toInstant())
                    .orElseThrow(() -> new InvalidField("countedAt", "malformed"));
        }
    }

    private static final class InvalidField extends Exception {

        private final String field;
        private final String code;

        InvalidField(String field, String code) {
            super(field + " " + code, null, false, false);
            this.field = field;
            this.code = code;
        }
    }
}
