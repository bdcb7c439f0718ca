package io.yike.store.importing;

import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportLines.Numbering;
import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Codes;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Makes sure that each row of a file changes only the item of its own goods, and undoes no correction.
@Service
class MatchRows {

    private final ItemImports imports;
    private final Items items;
    private final Barcodes barcodes;
    private final TransactionTemplate transactions;

    MatchRows(ItemImports imports, Items items, Barcodes barcodes, PlatformTransactionManager transactions) {
        this.imports = imports;
        this.items = items;
        this.barcodes = barcodes;
        this.transactions = new TransactionTemplate(transactions);
    }

    /// Returns the batch with the updates to apply.
    ///
    /// @param isWholeFile whether the batch has all lines
    List<Line> match(
            UUID storeId, List<Line> batch, Numbering numbering, boolean isWholeFile, KeptCorrections corrections) {
        List<ItemSetting> listed = batch.stream()
                .flatMap(line -> line instanceof Line.Valid valid ? Stream.of(valid.setting()) : Stream.empty())
                .toList();
        if (listed.isEmpty()) {
            return batch;
        }
        Iterator<ItemSetting> matched = Objects.requireNonNull(transactions.execute(_ -> {
            imports.liftStatementTimeout();
            return (numbering == Numbering.PROGRAM
                            ? ReusedNumbers.mark(storeId, listed, names(storeId, listed), items)
                            : matchTable(storeId, listed, isWholeFile && numbering == Numbering.ROWS, corrections))
                    .iterator();
        }));
        return batch.stream()
                .map(line -> line instanceof Line.Valid valid ? valid.with(matched.next()) : line)
                .toList();
    }

    private List<ItemSetting> matchTable(
            UUID storeId, List<ItemSetting> listed, boolean mayHaveShifted, KeptCorrections corrections) {
        List<ItemSetting> rows = mayHaveShifted
                ? ShiftedRows.follow(storeId, listed, names(storeId, listed).keySet(), items)
                : listed;
        Map<String, String> names = names(storeId, rows);
        List<ItemSetting> whole = ShortCodes.separate(storeId, rows, names.keySet(), items, barcodes);
        List<ItemSetting> marked = ReusedNumbers.mark(
                storeId, corrections.filter(whole, storedItems(storeId, whole, names.keySet())), names, items);
        // The corrections of an item do not apply to other goods that take its number.
        return IntStream.range(0, marked.size())
                .mapToObj(i -> marked.get(i).identity() == Identity.OTHER_GOODS
                        ? whole.get(i).identifiedAs(whole.get(i).sku(), Identity.OTHER_GOODS)
                        : marked.get(i))
                .toList();
    }

    private Map<String, String> names(UUID storeId, List<ItemSetting> rows) {
        return items.names(storeId, rows.stream().map(ItemSetting::sku).toList());
    }

    /// Returns the item of each row that has one, by the row's SKU, which may be one of the item's barcodes.
    private Map<String, Item> storedItems(UUID storeId, List<ItemSetting> rows, Set<String> existing) {
        Map<String, String> skus = new HashMap<>();
        existing.forEach(sku -> skus.put(sku, sku));
        List<String> codes = rows.stream()
                .filter(row -> row.identity() == Identity.ANY_CODE && !existing.contains(row.sku()))
                .map(ItemSetting::sku)
                .filter(Codes::isCode)
                .toList();
        Map<String, List<String>> owners =
                barcodes.owners(storeId, codes.stream().map(Codes::key).toList());
        codes.forEach(
                code -> owners.getOrDefault(Codes.key(code), List.of()).forEach(sku -> skus.putIfAbsent(code, sku)));
        Map<String, Item> read = skus.isEmpty() ? Map.of() : items.read(storeId, Set.copyOf(skus.values()));
        Map<String, Item> stored = new HashMap<>();
        skus.forEach((code, sku) -> stored.compute(code, (_, _) -> read.get(sku)));
        return stored;
    }
}
