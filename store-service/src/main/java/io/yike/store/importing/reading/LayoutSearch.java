package io.yike.store.importing.reading;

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
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.ListedSheet;
import io.yike.tables.lists.TotalRows;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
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
        Branches branches = namesBranches ? Branches.NONE : new BranchChoice(sheet, questions).find(file, known);
        String branch = "";
        if (!branches.names().isEmpty()) {
            branch = catalogue != null
                    ? terms.answers()
                            .getOrDefault("branch", branches.names().iterator().next())
                    : new BranchChoice(sheet, questions).ask(branches, assigned);
        }
        if (!branch.isEmpty()) {
            sheet = ListSheet.of(branches.only(branch, sheet.content(), file, known), sheet.isUpdate(), null);
        }
        sheet = new NameChoice(sheet, terms, questions).ask();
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
            new PriceChoice(sheet, terms, questions).place(known, branches, places);
        } else {
            places.putAll(sheet.named().places());
        }
        Heading heading = file.assign(sheet.content().sample(), places);
        if (assigned.isEmpty()) {
            requireColumns(heading, sheet.named());
        }
        return heading;
    }

    private static @Nullable ColumnContent columnOf(ListSheet sheet, Heading heading, String field) {
        return sheet.content().column(heading.places().getOrDefault(field, -1)).orElse(null);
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
