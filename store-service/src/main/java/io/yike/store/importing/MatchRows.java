package io.yike.store.importing;

import io.yike.store.importing.ImportLines.Line;
import io.yike.store.importing.ImportLines.Numbering;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Codes;
import java.util.ArrayList;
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
        List<Line.Valid> valid = batch.stream()
                .flatMap(line -> line instanceof Line.Valid each ? Stream.of(each) : Stream.empty())
                .toList();
        if (valid.isEmpty()) {
            return batch;
        }
        Iterator<Line> matched = Objects.requireNonNull(transactions.execute(_ -> {
            imports.liftStatementTimeout();
            return (numbering == Numbering.PROGRAM
                            ? matchProgram(storeId, valid)
                            : matchTable(storeId, valid, isWholeFile && numbering == Numbering.ROWS, corrections))
                    .iterator();
        }));
        return batch.stream()
                .map(line -> line instanceof Line.Valid ? matched.next() : line)
                .toList();
    }

    private List<Line> matchProgram(UUID storeId, List<Line.Valid> lines) {
        List<ItemSetting> listed = lines.stream().map(Line.Valid::setting).toList();
        List<ItemSetting> marked = ReusedNumbers.mark(storeId, listed, names(storeId, listed), items);
        return IntStream.range(0, lines.size())
                .<Line>mapToObj(i -> lines.get(i).with(marked.get(i)))
                .toList();
    }

    private List<Line> matchTable(
            UUID storeId, List<Line.Valid> lines, boolean mayHaveShifted, KeptCorrections corrections) {
        List<ItemSetting> listed = lines.stream().map(Line.Valid::setting).toList();
        List<ItemSetting> rows = mayHaveShifted
                ? ShiftedRows.follow(
                        storeId, listed, names(storeId, listed).keySet(), corrections.skusByListedName(), items)
                : listed;
        Map<String, String> names = names(storeId, rows);
        List<ItemSetting> whole = ShortCodes.separate(storeId, rows, names.keySet(), items, barcodes);
        Map<String, Item> stored = storedItems(storeId, whole, names.keySet());
        List<ItemSetting> kept = corrections.filter(whole, stored);

        // Only a name that an earlier file had is known to mean the same goods.
        List<ItemSetting> compared = IntStream.range(0, whole.size())
                .mapToObj(i -> (corrections.knows(whole.get(i)) ? kept : whole).get(i))
                .toList();
        List<ItemSetting> marked = ReusedNumbers.mark(storeId, compared, names, items);
        List<Line> decided = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            ItemSetting row = whole.get(i);
            decided.add(decide(lines.get(i), row, kept.get(i), marked.get(i).identity()));
            if (decided.getLast() instanceof Line.Invalid) {
                corrections.refuse(row, Objects.requireNonNull(stored.get(row.sku())));
            }
        }
        return decided;
    }

    /// Returns the line to apply. The corrections of an item do not apply to other goods that take its number.
    ///
    /// @param kept the row without the values that the store has corrected
    private static Line decide(Line.Valid line, ItemSetting whole, ItemSetting kept, Identity identity) {
        boolean keepsName = kept.statement().name() == null && whole.statement().name() != null;
        if (identity != Identity.OTHER_GOODS) {
            return line.with(keepsName ? kept : kept.identifiedAs(kept.sku(), identity));
        }
        return keepsName
                ? new Line.Invalid(new LineError(line.number(), "sku", "other_goods", null, line.cells()), whole.sku())
                : line.with(whole.identifiedAs(whole.sku(), identity));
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
