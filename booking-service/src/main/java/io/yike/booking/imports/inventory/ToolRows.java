package io.yike.booking.imports.inventory;

import io.yike.booking.facilities.domain.Condition;
import io.yike.tables.Cells;
import io.yike.tables.Figure;
import io.yike.tables.Heading;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.UnclearList;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Turns the rows of a tool list into units, and skips the rows that are none.
final class ToolRows {

    private static final int LONGEST_LABEL = 60;
    private static final int LONGEST_CATEGORY = 60;
    private static final int MAX_QUANTITY = 1_000;
    private static final Pattern SEPARATORS = Pattern.compile("[,;|>、，；]");

    /// A row with its units.
    ///
    /// @param labels empty, or one for each unit
    record ToolRow(
            TableRow row,
            String name,
            int quantity,
            List<String> labels,
            List<String> categories,
            Condition condition) {}

    private final ListFile file;
    private final ListedPrices prices;
    private final UnitStatus ofUnknownWords;

    /// The key of the tool's name, by the key of each label that the facility has.
    private final Map<String, String> toolByLabel;

    private final Set<String> listedLabels = new HashSet<>();

    ToolRows(ListFile file, ListedPrices prices, UnitStatus ofUnknownWords, Map<String, String> toolByLabel) {
        this.file = file;
        this.prices = prices;
        this.ofUnknownWords = ofUnknownWords;
        this.toolByLabel = toolByLabel;
    }

    List<ToolRow> read() {
        boolean hasSections = hasSections();
        List<ToolRow> read = new ArrayList<>();
        String section = "";
        int units = 0;
        for (TableRow row : file.rows()) {
            if (hasSections && isSectionTitle(row)) {
                section = String.join("", row.cells());
                file.skip(row, "section");
                continue;
            }
            ToolRow tool = toolRow(row, section.isEmpty() ? file.sheetName(row).orElse("") : section);
            Optional<String> flaw = InventoryCells.findFlaw(row).or(() -> findFlaw(tool));
            if (flaw.isPresent()) {
                file.skip(row, flaw.get());
                continue;
            }
            units += tool.quantity();
            if (units > ListLayout.LIMIT) {
                throw UnclearList.tooLarge(ListLayout.LIMIT, "units");
            }
            tool.labels().forEach(label -> listedLabels.add(InventoryCells.key(label)));
            read.add(tool);
            file.used(row, () -> preview(tool));
        }
        return read;
    }

    /// Whether the list names its categories in rows of their own. It then begins with such a row, and its tools have
    /// a label or a quantity.
    private boolean hasSections() {
        List<TableRow> rows = file.rows();
        Heading heading = file.table().heading();
        return !rows.isEmpty()
                && isSectionTitle(rows.getFirst())
                && (heading.has("label") || heading.has("quantity"))
                && rows.stream().filter(ToolRows::isSectionTitle).count() * 2 <= rows.size();
    }

    private static boolean isSectionTitle(TableRow row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).count() == 1;
    }

    private ToolRow toolRow(TableRow row, String otherCategory) {
        String label = ListFile.cell(row, "label");
        int quantity = Figure.find(ListFile.cell(row, "quantity"), file.table().decimalMark())
                .map(number -> number.stripTrailingZeros().scale() > 0
                        ? -1
                        : number.min(BigDecimal.valueOf(MAX_QUANTITY + 1)).intValue())
                .orElse(1);
        String categories = ListFile.cell(row, "categories");
        UnitStatus status = UnitStatus.of(row, ofUnknownWords);
        return new ToolRow(
                row,
                ListFile.cell(row, "name"),
                status == UnitStatus.GONE ? 0 : quantity,
                labels(label, quantity),
                split(categories.isEmpty() ? otherCategory : categories).stream()
                        .filter(category -> category.length() <= LONGEST_CATEGORY)
                        .toList(),
                status == UnitStatus.GONE ? Condition.DAMAGED : status.condition());
    }

    /// A cell lists one label for each unit, or one for all. The further units then get `-2`, `-3` and so on.
    private static List<String> labels(String cell, int quantity) {
        if (cell.isEmpty()) {
            return List.of();
        }
        List<String> listed = split(cell);
        return quantity > 1 && listed.size() == quantity
                ? listed
                : IntStream.rangeClosed(1, quantity)
                        .mapToObj(number -> number == 1 ? cell : cell + "-" + number)
                        .toList();
    }

    static List<String> split(String cell) {
        return SEPARATORS
                .splitAsStream(cell)
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private Optional<String> findFlaw(ToolRow tool) {
        if (tool.quantity() == 0) {
            return Optional.of("unit_gone");
        }
        if (tool.quantity() < 0 || tool.quantity() > MAX_QUANTITY) {
            return Optional.of("quantity_invalid");
        }
        if (prices.isUnreadable(tool.row())) {
            return Optional.of("price_invalid");
        }
        String name = InventoryCells.key(tool.name());
        Set<String> inRow = new HashSet<>();
        for (String label : tool.labels()) {
            String key = InventoryCells.key(label);
            if (label.length() > LONGEST_LABEL) {
                return Optional.of("name_too_long");
            }
            if (label.contains("E+") && Figure.isMangledCode(label)) {
                return Optional.of("code_mangled");
            }
            if (listedLabels.contains(key) || !inRow.add(key)) {
                return Optional.of("label_twice");
            }
            if (!toolByLabel.getOrDefault(key, name).equals(name)) {
                return Optional.of("label_taken");
            }
        }
        return Optional.empty();
    }

    private Map<String, String> preview(ToolRow tool) {
        Map<String, String> values = InventoryCells.preview(tool.row(), "name", "secondName", "label", "quantity");
        if (!tool.categories().isEmpty()) {
            values.put("categories", Cells.cut(String.join(", ", tool.categories()), InventoryCells.LONGEST_NAME));
        }
        ListedRules.count(List.of(tool.row()), "loanDays").ifPresent(days -> values.put("loanDays", days.toString()));
        values.putAll(prices.preview(tool.row()));
        return values;
    }
}
