package io.yike.store.importing.reading;

import io.yike.store.importing.Catalogue;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.registering.domain.BranchNames;
import io.yike.store.registering.domain.Store;
import io.yike.tables.lists.Hint;
import io.yike.tables.lists.UnclearList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A catalogue with stock or price columns for each branch. Each store reads it as its own import would, with the
/// question `branch` answered.
final class BranchColumns implements Catalogue {

    private static final int BRANCHES_SHOWN = 20;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s_:-]+|(?<=\\p{IsHan})|(?=\\p{IsHan})");

    private final CatalogueFile file;
    private final ItemTable first;
    private final Map<UUID, String> branchByStore = new HashMap<>();
    private final List<String> unknown = new ArrayList<>();
    private long rows;

    BranchColumns(CatalogueFile file, ItemTable first) throws IOException {
        this.file = file;
        this.first = first;
        if (file.options().options().columns().stream().anyMatch(Set.of("price", "onHand")::contains)) {
            throw new UnclearList("columns", "not_allowed", "Each branch has its own columns, so leave them on auto");
        }
        BranchNames names = new BranchNames(file.stores());
        for (String branch : first.layout().branches().names()) {
            storeOf(branch, names)
                    .ifPresentOrElse(store -> branchByStore.put(store.id(), branch), () -> unknown.add(branch));
        }
        while (first.next() != null) {
            rows++;
        }
    }

    /// Finds a store also where the word for stock stands directly before or after its number or name.
    private static Optional<Store> storeOf(String branch, BranchNames names) {
        Optional<Store> store = names.find(branch);
        for (Matcher gap = BETWEEN_WORDS.matcher(branch); store.isEmpty() && gap.find(); ) {
            String before = branch.substring(0, gap.start());
            String after = branch.substring(gap.end());
            store = names.find(after)
                    .filter(_ -> isWordForStock(before))
                    .or(() -> names.find(before).filter(_ -> isWordForStock(after)));
        }
        return store;
    }

    private static boolean isWordForStock(String text) {
        return text.chars().noneMatch(Character::isDigit)
                && Hint.anyIn(text, ItemHints.STOCK, ItemHints.QUANTITY)
                && Hint.explain(text, Stream.of(ItemHints.STOCK, ItemHints.QUANTITY));
    }

    @Override
    public List<Store> covered() {
        return file.stores().stream()
                .filter(store -> branchByStore.containsKey(store.id()))
                .toList();
    }

    @Override
    public long rowsOf(Store store) {
        return rows;
    }

    @Override
    public ImportLines open(Store store) throws IOException {
        ItemTable table = file.open(file.options()
                .withPriceUnit(first.priceUnit())
                .withAnswer("branch", Objects.requireNonNull(branchByStore.get(store.id()))));
        return new StoreLines(table, table::next, table::readAgain, table);
    }

    @Override
    public Leftovers leftovers() {
        List<LineError> errors = unknown.isEmpty()
                ? List.of()
                : List.of(new LineError(1, CatalogueFile.BRANCH, "branch_unknown", null, List.of()));
        return new Leftovers(
                errors,
                rows * unknown.size(),
                unknown.stream().limit(BRANCHES_SHOWN).toList(),
                0);
    }

    @Override
    public ImportReport report() {
        return first.report();
    }

    @Override
    public Map<String, Long> detectedPrices() {
        return first.firstPrices();
    }

    @Override
    public void close() throws IOException {
        first.close();
    }
}
