package io.yike.store.importing.reading;

import io.yike.kit.importjob.ImportProgress;
import io.yike.store.importing.Catalogue;
import io.yike.store.registering.domain.BranchNames;
import io.yike.store.registering.domain.Store;
import io.yike.tables.Columns;
import io.yike.tables.DecimalMark;
import io.yike.tables.TableRow;
import io.yike.tables.TableSample;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.SheetContent;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.WordFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.json.JsonMapper;

/// Opens a chain's catalogue, and finds how it names the branches: in a column, or in its headings.
public record CatalogueFile(
        Path path,
        ImportOptions options,
        Map<String, List<String>> ownHeadings,
        List<Store> stores,
        Predicate<String> isKnownSku) {

    /// The field that names a row's store.
    static final String BRANCH = "branch";

    private static final double MOST = 0.5;
    private static final List<String> BRANCH_HEADINGS = Objects.requireNonNull(
                    WordFile.read(CatalogueFile.class, "branch-headings.txt").get("headings"))
            .getOrDefault(BRANCH, List.of());

    public Catalogue openNdjson(JsonMapper json) throws IOException {
        return new BranchRows(stores, BranchRows.ndjson(path, options, json));
    }

    /// Opens a table.
    ///
    /// @throws UnclearList if the file is not a table of items, or leaves a question open
    public Catalogue openTable() throws IOException {
        ItemTable table = open(options);
        try {
            refuseColumnsOfBranches(table.layout());
            return table.layout().branches().names().isEmpty()
                    ? new BranchRows(stores, BranchRows.table(table))
                    : new BranchColumns(this, table);
        } catch (IOException | RuntimeException failure) {
            table.close();
            throw failure;
        }
    }

    /// A heading that is only a branch's number or name does not say whether the column has its stock or its prices.
    private void refuseColumnsOfBranches(GoodsLayout layout) {
        BranchNames names = new BranchNames(stores);
        List<String> assigned = options.options().columns();
        List<String> headings = layout.named().texts();
        for (int place = 0; place < headings.size(); place++) {
            boolean isIgnored = place < assigned.size() && assigned.get(place).equals("ignore");
            if (!isIgnored
                    && !layout.places().containsValue(place)
                    && names.find(headings.get(place)).isPresent()) {
                throw new UnclearList(
                        "body",
                        "branch_heading_unclear",
                        "The heading \"%1$s\" names only a branch. If the column has its stock, write \"Stock %1$s\""
                                .formatted(headings.get(place)));
            }
        }
    }

    ItemTable open(ImportOptions terms) throws IOException {
        LayoutSearch search = new LayoutSearch(columns(BRANCH_HEADINGS), terms, isKnownSku, this);
        return ItemTable.open(terms.upload(path, new ImportProgress()), search, terms, isKnownSku);
    }

    /// Returns the rows of the first branch, so that the columns are measured as in one store's file. A file that is
    /// sorted by item has too few of them in its sample, and is measured whole.
    static TableSample ofOneStore(TableSample sample, ColumnContent branches) {
        String first = branches.values().findFirst().orElse("");
        List<TableRow> own = sample.rows().stream()
                .filter(row ->
                        branches.cell(row).isEmpty() || branches.cell(row).equals(first))
                .toList();
        return own.size() < 3 ? sample : new TableSample(sample.sheet(), sample.name(), sample.headings(), own);
    }

    Columns columns(List<String> branchHeadings) {
        return ItemColumns.with(ownHeadings, Map.of(BRANCH, branchHeadings));
    }

    /// Of a store's number and its name, the column that finds more stores is read. A usual heading counts even if it
    /// finds none, so that its rows are rejected instead of going to every store.
    Optional<ColumnContent> findBranchColumn(List<TableSample> samples) {
        BranchNames names = new BranchNames(stores);
        Columns usual = new Columns(Map.of(BRANCH, BRANCH_HEADINGS));
        List<String> assigned = options.options().columns();
        ToDoubleFunction<ColumnContent> known =
                column -> column.share(cell -> names.find(cell).isPresent());
        Predicate<ColumnContent> fits = column -> assigned.contains(BRANCH)
                ? assigned.indexOf(BRANCH) == column.place()
                : usual.read(List.of(column.heading())).has(BRANCH)
                        || (column.hints(Hint.BRANCH)
                                && !column.hints(
                                        ItemHints.PRICE, ItemHints.STOCK, ItemHints.QUANTITY, ItemHints.CATEGORY)
                                && !column.isYesOrNo()
                                && known.applyAsDouble(column) > MOST);
        return samples.stream()
                .flatMap(sample ->
                        SheetContent.ofAllRows(sample, usual.read(sample.headings()), DecimalMark.POINT)
                                .columns()
                                .stream())
                .filter(fits)
                .max(Comparator.comparingDouble(known));
    }
}
