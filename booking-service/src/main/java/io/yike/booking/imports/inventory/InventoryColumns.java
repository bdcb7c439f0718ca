package io.yike.booking.imports.inventory;

import io.yike.tables.Columns;
import io.yike.tables.lists.ColumnChoice;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.WordFile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the columns of tool lists and room lists, by the words of `words.txt` and by their content.
final class InventoryColumns {

    private static final Map<String, Map<String, List<String>>> WORDS =
            WordFile.read(InventoryColumns.class, "words.txt");
    private static final Map<String, Hint> HINTS = Hint.read(InventoryColumns.class, "words.txt");

    static final Columns TOOLS =
            headings("tools").withNumbers("price", "deposit").withCounts("quantity");
    static final Columns ROOMS = headings("rooms").withNumbers("price", "weekendPrice", "deposit");

    /// A list may repeat a label by mistake. A column with more repeats holds something else, such as a model.
    private static final double DISTINCT_LABELS = 0.7;

    private static final double MOST = 0.5;
    private static final Set<String> AMOUNTS = Set.of("price", "weekendPrice", "deposit");

    private InventoryColumns() {}

    private static Columns headings(String list) {
        return new Columns(Objects.requireNonNull(WORDS.get(list)));
    }

    static Hint hint(String key) {
        return Objects.requireNonNull(HINTS.get(key));
    }

    static void chooseForTools(ColumnChoice choice) {
        dropEmpty(choice);
        ColumnContent name = choice.get("name");
        if (name != null
                && name.wordShare() < MOST
                && (choice.has("details") || choice.free().anyMatch(InventoryColumns::mayBeName))) {
            // "Item" or "Tool" can be the heading of the labels.
            choice.remove("name");
            choice.take("label", name::equals);
        }
        choice.keepIf("label", InventoryColumns::mayBeLabel);
        choice.keepIf("quantity", column -> !column.isYesOrNo() || column.isNumeric());
        takeHinted(choice, "quantity", ColumnContent::isNumeric);
        takeHinted(choice, "categories", column -> column.wordShare() > 0);
        takeHinted(choice, "status", _ -> true);
        chooseCommon(choice);
        choice.take(
                "label",
                column -> (column.hints(hint("label")) || column.heading().contains("#"))
                        && !column.hints(hint("notLabel"))
                        && mayBeLabel(column)
                        // Beside a quantity, 1, 2, 3 numbers the rows and not the units.
                        && !(column.countsRows() && choice.has("quantity")),
                ColumnContent::filledShare);
        choice.take(
                "label",
                column -> !column.hints(hint("notLabel"), hint("notName"))
                        && column.distinctShare() == 1
                        && column.filledShare() > DISTINCT_LABELS
                        && column.share(cell -> ColumnContent.isCode(cell) && Character.isLetter(cell.charAt(0))) == 1);
    }

    static void chooseForRooms(ColumnChoice choice) {
        dropEmpty(choice);
        takeHinted(choice, "capacity", column -> !column.hints(hint("notCapacity"), hint("price")));
        choice.take("weekendPrice", column -> column.hints(hint("weekend")) && column.isNumeric());
        chooseCommon(choice);
    }

    private static void chooseCommon(ColumnChoice choice) {
        choice.keepIf("price", column -> !column.hints(hint("notPrice")));
        takeHinted(choice, "deposit", ColumnContent::isNumeric);
        takeHinted(choice, "price", column -> column.isNumeric() && !column.hints(hint("notPrice")));
        takeHinted(choice, "site", column -> !column.hints(hint("notSite")) && column.wordShare() > MOST);
        takeHinted(choice, "photo", column -> !column.isYesOrNo());
        choice.take("name", column -> mayBeName(column) && column.hints(hint("name")));
        ColumnContent details = choice.get("details");
        if (!choice.has("name") && details != null && mayBeName(details) && details.filledShare() > DISTINCT_LABELS) {
            choice.remove("details");
        }
        // Names repeat, so a column need not be unique. It only has to vary more than a brand or a place.
        choice.take(
                "name",
                InventoryColumns::mayBeName,
                column -> column.wordShare() * column.filledShare() * Math.min(column.distinctShare(), MOST));
    }

    private static boolean mayBeName(ColumnContent column) {
        return column.wordShare() > MOST && column.filledShare() > MOST && !column.hints(hint("notName"));
    }

    private static boolean mayBeLabel(ColumnContent column) {
        return column.filled() > 0 && column.distinctShare() > (column.filled() < 10 ? MOST : DISTINCT_LABELS);
    }

    /// Frees the fields whose column is empty, so that another column can have them. A price whose formulas have
    /// failed keeps its column, or its rows would be free.

    private static void dropEmpty(ColumnChoice choice) {
        choice.fields()
                .keySet()
                .forEach(field -> choice.keepIf(
                        field,
                        column -> column.filled() > 0 || (AMOUNTS.contains(field) && column.hasFailedFormula())));
    }

    private static void takeHinted(ColumnChoice choice, String field, Predicate<ColumnContent> fits) {
        choice.take(field, column -> column.filled() > 0 && column.hints(hint(field)) && fits.test(column));
    }
}
