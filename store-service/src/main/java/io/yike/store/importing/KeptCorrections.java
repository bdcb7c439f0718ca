package io.yike.store.importing;

import io.yike.store.inventory.ItemDecision;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Presentation;
import io.yike.store.inventory.domain.Provenance;
import io.yike.tables.lists.EarlierImports;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps what a store has corrected in an item until its table says something new. Prices and stock are figures of a
/// time, and always apply. It serves one import, batch by batch.
final class KeptCorrections {

    /// A field of an item, as a row states it and as it is stored. Both return null for none.
    private record Field(
            String name, Function<ItemSetting, @Nullable Object> listed, Function<Item, @Nullable Object> stored) {}

    private static final List<Field> FIELDS = List.of(
            new Field("name", GoodsNames::of, Item::name),
            new Field("onSale", ItemSetting::onSale, item -> item.sale().on()),
            new Field(
                    "category",
                    row -> row.statement().category(),
                    item -> item.description().category()),
            new Field(
                    "picture",
                    row -> row.statement().picture(),
                    item -> item.description().picture()),
            new Field(
                    "taxRate",
                    row -> row.statement().taxRate(),
                    item -> item.description().taxRate()),
            new Field(
                    "grams",
                    row -> row.statement().grams(),
                    item -> item.description().grams()),
            new Field(
                    "millilitres",
                    row -> row.statement().millilitres(),
                    item -> item.description().millilitres()),
            new Field(
                    "cold",
                    row -> row.statement().cold(),
                    item -> item.description().cold()),
            text("secondName", Presentation::secondName),
            text("keywords", Presentation::keywords),
            text("details", Presentation::details),
            text("secondDetails", Presentation::secondDetails));

    private final EarlierImports earlier;

    /// What the rows of the current batch say, by their SKU. Of several rows, the last counts.
    private final Map<String, Map<String, String>> listedBySku = new HashMap<>();

    KeptCorrections(EarlierImports earlier) {
        this.earlier = earlier;
    }

    /// Returns the name under which [EarlierImports] knows a store's items.
    static String listOf(UUID storeId) {
        return "items " + storeId;
    }

    private static Field text(String name, Function<Presentation, @Nullable Object> value) {
        return new Field(
                name,
                row -> value.apply(row.statement().presentation()),
                item -> value.apply(item.description().presentation()));
    }

    /// Returns a batch's rows without the values that must not apply.
    ///
    /// @param stored the item of each row that has one, by the row's SKU
    /// @throws io.yike.tables.lists.UnclearList if a row differs from an item that no import has set
    List<ItemSetting> filter(List<ItemSetting> rows, Map<String, Item> stored) {
        earlier.loadOnly(stored.values().stream().map(Item::sku).toList());
        listedBySku.clear();
        for (ItemSetting row : rows) {
            Map<String, String> listed = listedBySku.computeIfAbsent(row.sku(), _ -> new HashMap<>());
            FIELDS.forEach(field -> Optional.ofNullable(field.listed().apply(row))
                    .ifPresent(value -> listed.put(field.name(), value.toString())));
        }
        return rows.stream()
                .map(row -> Optional.ofNullable(stored.get(row.sku()))
                        .map(item -> filter(row, item))
                        .orElse(row))
                .toList();
    }

    private ItemSetting filter(ItemSetting row, Item item) {
        Map<String, String> listed = Objects.requireNonNull(listedBySku.get(row.sku()));
        Set<String> kept = FIELDS.stream()
                .filter(field -> listed.containsKey(field.name()) && isContradicted(field, listed, row, item))
                .map(Field::name)
                .collect(Collectors.toCollection(HashSet::new));
        if (kept.isEmpty()) {
            return row;
        }
        kept.removeAll(earlier.changes(item.sku(), item.name(), listed, kept::contains));
        return row.without(kept);
    }

    /// Whether the file contradicts a value that a person may have chosen.
    private boolean isContradicted(Field field, Map<String, String> listed, ItemSetting row, Item item) {
        Object stored = field.stored().apply(item);
        boolean isChosen = switch (field.name()) {
            // A sale at the counter creates an item that is named after its number.
            case "name" -> !GoodsNames.isSame(row, item) && !item.name().equals(item.sku());
            case "onSale" -> item.provenance().unlisted() != Provenance.Unlisted.DROPPED;
            default -> earlier.knows(item.sku()) || !(stored == null || stored.equals(0));
        };
        return isChosen && !String.valueOf(stored).equals(listed.get(field.name()));
    }

    /// Stores what the applied rows said, in the transaction that applies them.
    ///
    /// @param decisions one for each row
    void save(List<ItemSetting> rows, List<ItemDecision> decisions) {
        for (int i = 0; i < rows.size(); i++) {
            Map<String, String> listed = listedBySku.getOrDefault(rows.get(i).sku(), Map.of());
            if (!listed.isEmpty() && decisions.get(i) instanceof ItemDecision.Applied(Item item)) {
                earlier.remember(item.sku(), listed);
            }
        }
        earlier.save();
    }
}
