package io.yike.store.importing.reading;

import static io.yike.store.importing.reading.ItemHints.CATEGORY;
import static io.yike.store.importing.reading.ItemHints.COST;
import static io.yike.store.importing.reading.ItemHints.OTHER;
import static io.yike.store.importing.reading.ItemHints.PRICE;
import static io.yike.store.importing.reading.ItemHints.QUANTITY;
import static io.yike.store.importing.reading.ItemHints.SPECIAL;
import static io.yike.store.importing.reading.ItemHints.STOCK;
import static io.yike.store.importing.reading.ItemHints.TRACK;

import io.yike.tables.Columns;
import io.yike.tables.Heading;
import io.yike.tables.ReadOptions;
import io.yike.tables.TableFile;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.lists.Branches;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ExampleRows;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.ListedSheet;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes a list of goods to [ListFile], and finds its [GoodsLayout]. It serves one file.
final class LayoutSearch implements ListLayout {

    private final ImportOptions terms;
    private final Predicate<String> isKnownSku;
    private final @Nullable CatalogueFile catalogue;
    private final List<String> assigned;
    private Columns known;
    private List<ListSheet> sheets = List.of();
    private @Nullable GoodsLayout found;

    /// Starts the search.
    ///
    /// @param isKnownSku whether the store has an item with exactly this SKU
    /// @param catalogue null for a single store's file
    LayoutSearch(Columns known, ImportOptions terms, Predicate<String> isKnownSku, @Nullable CatalogueFile catalogue) {
        this.known = known;
        this.terms = terms;
        this.isKnownSku = isKnownSku;
        this.catalogue = catalogue;
        this.assigned = terms.options().columns();
    }

    /// Returns the layout, once the file is open.
    GoodsLayout found() {
        return Objects.requireNonNull(found);
    }

    @Override
    public Columns fields() {
        return known;
    }

    @Override
    public boolean isStreamed() {
        return true;
    }

    @Override
    public int maxRows() {
        return 0;
    }

    @Override
    public boolean takesUnreadableRows() {
        return true;
    }

    @Override
    public boolean sharesMergedCell(String field) {
        return false;
    }

    /// An item that is called "Total" has a code besides that word, and one with that code has a name.
    @Override
    public boolean isTotal(TableRow row) {
        String first = row.firstCell();
        String name = row.fields().getOrDefault("name", first);
        return TotalRows.isLabel(first)
                && Stream.of("sku", "barcode")
                        .allMatch(
                                field -> row.fields().getOrDefault(field, first).equals(first))
                && (name.equals(first) || name.codePoints().noneMatch(Character::isLetter))
                && !isKnownSku.test(first);
    }

    @Override
    public List<ListedSheet> measure(List<TableSample> samples, ReadOptions options) {
        Optional<ColumnContent> branch = catalogue == null ? Optional.empty() : catalogue.findBranchColumn(samples);
        if (catalogue != null) {
            known = catalogue.columns(
                    branch.map(ColumnContent::heading).stream().toList());
        }
        sheets = samples.stream()
                .map(sample -> branch.map(column -> CatalogueFile.ofOneStore(sample, column))
                        .orElse(sample))
                .map(sample -> ListSheet.read(sample, known, options.likelyMark(), isKnownSku))
                .toList();
        return sheets.stream().map(ListSheet::listed).toList();
    }

    @Override
    public Heading assign(ListedSheet chosen, TableFile file, FileQuestions questions) throws IOException {
        ListSheet sheet = sheets.get(chosen.sample().sheet());
        boolean namesBranches =
                assigned.contains(CatalogueFile.BRANCH) || sheet.named().has(CatalogueFile.BRANCH);
        Branches branches = namesBranches ? Branches.NONE : findBranches(file, sheet, questions);
        String branch = "";
        if (!branches.names().isEmpty()) {
            branch = catalogue != null
                    ? terms.answers()
                            .getOrDefault("branch", branches.names().iterator().next())
                    : chooseBranch(sheet, branches, questions);
        }
        if (!branch.isEmpty()) {
            sheet = ListSheet.of(branches.only(branch, sheet.content(), file, known), sheet.isUpdate(), null);
        }
        sheet = chooseName(sheet, questions);
        Heading heading = placeFields(file, sheet, branches, questions);
        List<ColumnContent> unread = sheet.columns().stream()
                .filter(column -> !heading.places().containsValue(column.place()))
                .toList();
        ColumnContent price = columnOf(sheet, heading, ItemColumns.priceField(heading));
        FigureQuestions ask = new FigureQuestions(sheet, terms, questions);
        Discount discount = null;
        if (price != null) {
            discount = Discount.ask(sheet, price, unread, questions);
            ask.aboutTax(price, columnOf(sheet, heading, heading.has("taxRate") ? "taxRate" : "taxName"));
        }
        Visibility visibility = Visibility.ask(sheet, unread, questions);
        ask.aboutUnit(columnOf(sheet, heading, "unit"), columnOf(sheet, heading, "weighed"));
        ask.aboutStock(columnOf(sheet, heading, "onHand"));
        ColumnContent sku = columnOf(sheet, heading, "sku");
        ExampleRows examples = sheet.examples();
        found = new GoodsLayout(
                heading.places(),
                sheet.named(),
                branches,
                branch,
                price == null ? List.of() : examples.show(examples.revealing(List.of(price)), price::cell),
                assigned.contains("sku") ? Set.of() : sheet.sharedNumbers(),
                sku != null && !sku.heading().equals("sku") && ListSheet.countsUp(sku),
                discount,
                visibility,
                unread.stream()
                        .filter(column -> column.hints(ItemHints.DESCRIPTION, ItemHints.TAGS))
                        .toList());
        return heading;
    }

    private Heading placeFields(TableFile file, ListSheet sheet, Branches branches, FileQuestions questions)
            throws IOException {
        Map<String, Integer> places = new HashMap<>();
        if (assigned.isEmpty() || assigned.contains("auto")) {
            sheet.assignment().fields().forEach((field, column) -> places.put(field, column.place()));
            placePrice(sheet, branches, places, questions);
        } else {
            places.putAll(sheet.named().places());
        }
        Heading heading = file.assign(sheet.content().sample(), places);
        if (assigned.isEmpty()) {
            requireColumns(heading, sheet.named());
        }
        return heading;
    }

    /// Whether the request says which column has the stock, or what every column is.
    private boolean isAssigned() {
        return assigned.contains("onHand") || !(assigned.isEmpty() || assigned.contains("auto"));
    }

    /// Whether the request leaves the column's meaning to the content.
    private boolean isAuto(ColumnContent column) {
        return column.place() >= assigned.size() || assigned.get(column.place()).equals("auto");
    }

    private static @Nullable ColumnContent columnOf(ListSheet sheet, Heading heading, String field) {
        return sheet.content().column(heading.places().getOrDefault(field, -1)).orElse(null);
    }

    private Branches findBranches(TableFile file, ListSheet sheet, FileQuestions questions) throws IOException {
        Map<String, List<Integer>> named =
                known.bestPlaces(sheet.content().sample().headings());
        List<Integer> stock = named.getOrDefault("onHand", List.of());
        List<Predicate<ColumnContent>> families = List.of(
                column -> column.hints(PRICE) && column.heading().endsWith("]"),
                column -> stock.isEmpty() ? StockColumns.mayBeStock(column) : stock.contains(column.place()),
                column -> named.getOrDefault("saleStatus", List.of()).contains(column.place()));
        for (Predicate<ColumnContent> family : families) {
            Branches branches =
                    Branches.inColumns(sheet.columns().stream().filter(family).toList(), STOCK, QUANTITY, PRICE);
            if (!branches.names().isEmpty() && branches.names().stream().noneMatch(PRICE::isIn)) {
                return branches;
            }
        }
        ColumnContent key = sheet.examples().label();
        return key == null
                ? Branches.NONE
                : Branches.inRows(file, sheet.content(), key, questions, PRICE, STOCK, CATEGORY);
    }

    private String chooseBranch(ListSheet sheet, Branches branches, FileQuestions questions) {
        List<ColumnContent> figures = sheet.columns().stream()
                .filter(column -> column.filled() > 0
                        && column.hints(PRICE, STOCK, QUANTITY)
                        && column.isNumeric()
                        && !column.hints(OTHER, COST, TRACK, SPECIAL))
                .toList();
        ExampleRows examples = sheet.examples();
        List<TableRow> revealing = examples.revealing(figures);
        Map<ColumnContent, Optional<String>> owners = new HashMap<>();
        figures.forEach(column -> owners.put(column, branches.of(column.heading())));
        return branches.choose(questions, isAssigned(), (name, rows) -> {
            List<ColumnContent> own = figures.stream()
                    .filter(column -> owners.getOrDefault(column, Optional.empty())
                            .orElse(name)
                            .equals(name))
                    .toList();
            return examples.show(rows.isEmpty() ? revealing : rows, row -> ListSheet.figures(own, row));
        });
    }

    private ListSheet chooseName(ListSheet sheet, FileQuestions questions) {
        List<ColumnContent> candidates = new ArrayList<>(sheet.assignment().names());
        // The page repeats an answer for the next file, in which that column may score less.
        String answer = questions.answer("nameColumn");
        if (answer != null && !candidates.isEmpty()) {
            sheet.content()
                    .column(Integer.parseInt(answer) - 1)
                    .filter(column -> !candidates.contains(column))
                    .ifPresent(candidates::add);
        }
        candidates.removeIf(column -> !isAuto(column));
        if (candidates.size() < 2 || assigned.contains("name")) {
            return sheet;
        }
        ExampleRows examples = sheet.examples();
        List<TableRow> rows = examples.revealing(List.of());
        List<ColumnContent> price =
                sheet.assignment().prices().stream().limit(1).toList();
        List<Option> options = candidates.stream()
                .map(column -> new Option(
                        Integer.toString(column.place() + 1),
                        column.heading(),
                        new ExampleRows(rows, column).show(rows, row -> ListSheet.figures(price, row))))
                .toList();
        int place = Integer.parseInt(questions.ask(
                        "nameColumn",
                        new Unanswered("name", "name_column_unclear", "The column of the name is unclear"),
                        options))
                - 1;
        return ListSheet.of(
                sheet.content(), sheet.isUpdate(), sheet.content().column(place).orElseThrow());
    }

    private void placePrice(ListSheet sheet, Branches branches, Map<String, Integer> places, FileQuestions questions) {
        List<ColumnContent> candidates =
                sheet.assignment().prices().stream().filter(this::isAuto).toList();
        if (candidates.isEmpty() || assigned.contains("price")) {
            return;
        }
        int place = sheet.assignment().isPriceCertain() && !terms.answers().containsKey("priceColumn")
                ? candidates.getFirst().place()
                : choosePrice(sheet, candidates, questions);
        if (place < 0) {
            return;
        }
        // A branch's own price replaces the common one in the rows that have it.
        Optional<ColumnContent> own = sheet.columns().stream()
                .filter(column -> Till.of(sheet.named()).isKnown()
                        && column.heading().startsWith("Price ")
                        && column.place() != place
                        && branches.of(column.heading()).isPresent())
                .findFirst();
        if (own.isPresent()) {
            places.put("price", own.get().place());
            places.put("otherPrice", place);
        } else {
            String field = ItemColumns.priceField(
                    known.read(List.of(sheet.named().texts().get(place))));
            places.put(field, place);
        }
    }

    private int choosePrice(ListSheet sheet, List<ColumnContent> candidates, FileQuestions questions) {
        List<TableRow> rows = sheet.examples().revealing(candidates);
        List<Option> options = new ArrayList<>();
        candidates.forEach(column -> options.add(new Option(
                Integer.toString(column.place() + 1),
                column.heading(),
                sheet.examples().show(rows, column::cell))));
        options.add(new Option("0", "", List.of()));
        int place = Integer.parseInt(questions.ask(
                        "priceColumn",
                        new Unanswered("price", "price_column_unclear", "The column of the price is unclear"),
                        options))
                - 1;
        return place;
    }

    private void requireColumns(Heading heading, Heading named) {
        boolean hasPrice = heading.has(ItemColumns.priceField(heading));
        if (named.places().isEmpty() && !hasPrice && !heading.has("onHand") && !heading.has("barcode")) {
            throw new UnclearList("body", "no_heading", "The file has no table with names and prices");
        }
        if (!ItemColumns.hasCode(heading) && !heading.has("name")) {
            throw new UnclearList("name", "column_missing", "No column has names, item numbers or barcodes");
        }
        if (!hasPrice
                && !heading.has("onHand")
                && (!ItemColumns.hasCode(named) || named.places().size() == 1)) {
            throw new UnclearList("price", "column_missing", "No column has prices");
        }
        Map<String, List<Integer>> best = known.bestPlaces(named.texts());
        for (String field : List.of("sku", "onHand", "unit", "taxRate", "licence", "onSale")) {
            if (best.getOrDefault(field, List.of()).size() > 1) {
                throw new UnclearList("body", "column_twice", "Two columns have the heading " + named.text(field));
            }
        }
    }
}
