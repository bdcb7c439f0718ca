package io.yike.store.importing.reading;

import io.yike.memory.MemoryBudget;
import io.yike.store.importing.Catalogue;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.registering.domain.BranchNames;
import io.yike.store.registering.domain.Store;
import io.yike.tables.Cells;
import io.yike.tables.TableRow;
import io.yike.tables.lists.UnclearList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// A catalogue whose rows name their branch. A row without one applies to every staffed store, and a branch's row for
/// the same item overrides its fields.
///
/// The first pass keeps the rows for all stores and counts the others. Each further pass keeps the rows of as many
/// stores as fit a third of the memory budget, so the memory does not grow with the number of stores.
final class BranchRows implements Catalogue {

    private static final int MAX_COMMON_ROWS = 100_000;
    private static final long BYTES_PER_PASS = MemoryBudget.SHARED.bytes() / 3;
    private static final int ERRORS_SHOWN = 100;
    private static final int BRANCHES_SHOWN = 20;
    private static final int LONGEST_BRANCH = 64;
    private static final int MAX_SPELLINGS = 20_000;
    private static final Pattern LAST_ZEROS = Pattern.compile("[.,]0+$|(?<=[.,][0-9])0$");
    private static final List<String> CODES = List.of("sku", "barcode", "otherCode");

    /// A file that can be read several times.
    interface Source extends Closeable {

        void forEachRow(Consumer<TableRow> consumer) throws IOException;

        /// Returns a parser for one store's rows.
        Function<TableRow, Line> parser(boolean isReported) throws IOException;

        ImportLines lines();

        Map<String, Long> detectedPrices();
    }

    private final Source source;
    private final BranchNames names;
    private final Map<String, Optional<Store>> storeBySpelling = new HashMap<>();
    private final List<TableRow> common = new ArrayList<>();
    private final Map<String, Integer> commonByKey = new HashMap<>();
    private final Map<UUID, Long> counts = new HashMap<>();
    private final Map<UUID, Long> heapBytes = new HashMap<>();
    private final Map<UUID, List<TableRow>> held = new HashMap<>();
    private final List<LineError> errors = new ArrayList<>();
    private final Set<String> unknownBranches = new LinkedHashSet<>();
    private final MemoryBudget.Holding heldMemory = MemoryBudget.holding();
    private final List<Store> covered;
    private long commonRows;
    private long unknownBranchRows;
    private long ignoredStockRows;

    BranchRows(List<Store> stores, Source source) throws IOException {
        this.source = source;
        this.names = new BranchNames(stores);
        source.forEachRow(this::count);
        if (commonRows > MAX_COMMON_ROWS) {
            throw new UnclearList("body", "too_large", "More than 100,000 rows have no branch");
        }
        markSeveralPrices();
        // An unreadable row may belong to any store, but is no reason to touch one.
        boolean coversAll = common.stream().anyMatch(row -> row.flaw() == null);
        this.covered = stores.stream()
                .filter(store -> (coversAll && !store.profile().unattended()) || counts.containsKey(store.id()))
                .toList();
    }

    private void count(TableRow row) {
        String branch = branchOf(row);
        if (branch.isEmpty()) {
            addCommon(row);
            return;
        }
        Optional<Store> store = storeOf(branch);
        if (store.isPresent()) {
            counts.merge(store.get().id(), 1L, Long::sum);
            heapBytes.merge(store.get().id(), row.heapBytes(), Long::sum);
            return;
        }
        if (unknownBranchRows++ < ERRORS_SHOWN) {
            errors.add(new LineError(row.line(), CatalogueFile.BRANCH, "branch_unknown", null, row.cells()));
        }
        if (unknownBranches.size() < BRANCHES_SHOWN) {
            unknownBranches.add(Cells.cut(branch, LONGEST_BRANCH));
        }
    }

    private void addCommon(TableRow row) {
        if (++commonRows > MAX_COMMON_ROWS) {
            return;
        }
        Map<String, String> fields = new HashMap<>(row.fields());
        if (isFilled(fields.remove("onHand"))) {
            ignoredStockRows++;
            fields.put(LineFields.DISCARDED_STOCK, "true");
        }
        keys(row).forEach(key -> commonByKey.put(key, common.size()));
        common.add(row.with(fields).held());
    }

    /// An item with several prices for all stores suggests a column of branches that was not recognised.
    private void markSeveralPrices() {
        Function<TableRow, String> item = row ->
                keys(row).map(key -> key + '\n' + row.fields().get("unit")).collect(Collectors.joining());
        Map<String, String> firstPrices = new HashMap<>();
        Set<String> unclear = new HashSet<>();
        for (TableRow row : common) {
            String cell = row.fields().get("price");
            String price = cell == null ? null : LAST_ZEROS.matcher(cell).replaceFirst("");
            if (price != null
                    && !firstPrices.computeIfAbsent(item.apply(row), _ -> price).equals(price)) {
                unclear.add(item.apply(row));
            }
        }
        unclear.remove("");
        common.replaceAll(row -> {
            if (unclear.isEmpty() || !unclear.contains(item.apply(row))) {
                return row;
            }
            Map<String, String> fields = new HashMap<>(row.fields());
            fields.put(LineFields.SEVERAL_PRICES, "true");
            return row.with(fields);
        });
    }

    /// A failed formula such as `#N/A` is an unknown branch, and not all of them.
    private static String branchOf(TableRow row) {
        String branch = row.flaw() == null
                ? row.fields().getOrDefault(CatalogueFile.BRANCH, "").strip()
                : "";
        return branch.equals("-") || (Cells.isPlaceholder(branch) && !branch.startsWith("#")) ? "" : branch;
    }

    private Optional<Store> storeOf(String branch) {
        return storeBySpelling.size() < MAX_SPELLINGS && branch.length() <= LONGEST_BRANCH
                ? storeBySpelling.computeIfAbsent(branch, names::find)
                : names.find(branch);
    }

    private static boolean isFilled(@Nullable String cell) {
        return cell != null && !cell.isEmpty() && !cell.equals("-") && !Cells.isPlaceholder(cell);
    }

    /// Returns what identifies a row's item, best first.
    private static Stream<String> keys(TableRow row) {
        Map<String, String> fields = row.fields();
        Stream<String> codes = CODES.stream()
                .flatMap(field -> Stream.ofNullable(fields.get(field)))
                .filter(BranchRows::isFilled);
        Stream<String> name = Stream.ofNullable(fields.get("name"))
                .filter(BranchRows::isFilled)
                .map(text -> "\n" + text + "\n" + fields.getOrDefault("size", "") + "\n"
                        + fields.getOrDefault("variant", ""));
        return Stream.concat(codes, name);
    }

    @Override
    public List<Store> covered() {
        return covered;
    }

    @Override
    public long rowsOf(Store store) {
        return Math.max(common.size(), counts.getOrDefault(store.id(), 0L));
    }

    @Override
    public ImportLines open(Store store) throws IOException {
        if (!held.containsKey(store.id())) {
            holdFrom(store);
        }
        List<TableRow> own = merge(Objects.requireNonNull(held.remove(store.id())), store);
        Iterator<TableRow> rows = own.iterator();
        Function<TableRow, Line> parser =
                source.parser(store.id().equals(covered.getFirst().id()));
        return new StoreLines(
                source.lines(),
                () -> rows.hasNext() ? parser.apply(rows.next()) : null,
                consumer -> own.stream().map(source.parser(false)).forEach(consumer),
                () -> {});
    }

    private void holdFrom(Store first) throws IOException {
        held.clear();
        heldMemory.release();
        long bytes = 0;
        for (Store store : covered.subList(covered.indexOf(first), covered.size())) {
            long own = heapBytes.getOrDefault(store.id(), 0L);
            if (!held.isEmpty() && bytes + own > BYTES_PER_PASS) {
                break;
            }
            bytes += own;
            held.put(store.id(), new ArrayList<>());
        }
        if (bytes > 0) {
            source.forEachRow(row -> Optional.of(branchOf(row))
                    .filter(branch -> !branch.isEmpty())
                    .flatMap(this::storeOf)
                    .map(store -> held.get(store.id()))
                    .ifPresent(own -> {
                        heldMemory.add(row.heapBytes());
                        own.add(row);
                    }));
        }
    }

    /// Puts each of a store's rows in the place of the common row that it overrides, and the others at the end. A
    /// vending machine has only the items that its own rows name.
    private List<TableRow> merge(List<TableRow> own, Store store) {
        Map<Integer, List<TableRow>> overrides = new HashMap<>();
        List<TableRow> others = new ArrayList<>();
        for (TableRow row : own) {
            Integer place = keys(row).findFirst().map(commonByKey::get).orElse(null);
            if (place == null) {
                others.add(row);
            } else {
                List<TableRow> earlier = overrides.computeIfAbsent(place, _ -> new ArrayList<>());
                earlier.add(override(earlier.isEmpty() ? common.get(place) : earlier.getLast(), row));
            }
        }
        List<TableRow> merged = new ArrayList<>();
        for (int i = 0; i < common.size(); i++) {
            merged.addAll(overrides.getOrDefault(i, store.profile().unattended() ? List.of() : List.of(common.get(i))));
        }
        merged.addAll(others);
        return merged;
    }

    private static TableRow override(TableRow base, TableRow row) {
        Map<String, String> fields = new HashMap<>(base.fields());
        row.fields().forEach((field, cell) -> {
            // The row may have found the item by its barcode in the column of item numbers.
            boolean isKept = field.equals("sku") || (!isFilled(cell) && !cell.startsWith("#"));
            if (!isKept || !fields.containsKey(field)) {
                fields.put(field, cell);
            }
        });
        return new TableRow(row.line(), row.cells(), fields, null);
    }

    @Override
    public Leftovers leftovers() {
        return new Leftovers(errors, unknownBranchRows, List.copyOf(unknownBranches), ignoredStockRows);
    }

    @Override
    public ImportReport report() {
        return source.lines().report();
    }

    @Override
    public Map<String, Long> detectedPrices() {
        return source.detectedPrices();
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    static Source table(ItemTable table) {
        return new Source() {
            @Override
            public void forEachRow(Consumer<TableRow> consumer) throws IOException {
                table.forEachRow(consumer);
            }

            @Override
            public Function<TableRow, Line> parser(boolean isReported) throws IOException {
                return table.parser(isReported);
            }

            @Override
            public ImportLines lines() {
                return table;
            }

            @Override
            public Map<String, Long> detectedPrices() {
                return table.firstPrices();
            }

            @Override
            public void close() throws IOException {
                table.close();
            }
        };
    }

    static Source ndjson(Path path, ImportOptions options, JsonMapper json) throws IOException {
        NdjsonLines described = NdjsonLines.open(path, options, json);
        described.close();
        return new Source() {
            @Override
            public void forEachRow(Consumer<TableRow> consumer) throws IOException {
                try (NdjsonLines lines = NdjsonLines.open(path, options, json)) {
                    for (TableRow row = lines.nextRow(true); row != null; row = lines.nextRow(true)) {
                        consumer.accept(row);
                    }
                }
            }

            @Override
            public Function<TableRow, Line> parser(boolean isReported) {
                return row -> NdjsonLines.parse(row, options);
            }

            @Override
            public ImportLines lines() {
                return described;
            }

            @Override
            public Map<String, Long> detectedPrices() {
                return Map.of();
            }

            @Override
            public void close() {}
        };
    }
}
