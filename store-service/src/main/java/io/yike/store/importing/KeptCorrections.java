package io.yike.store.importing;

import io.yike.store.inventory.ItemDecision;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.LicenceMark;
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
            new Field(
                    "licence",
                    row -> stated(row.statement().licence()),
                    item -> item.description().licence()),
            new Field(
                    "capability",
                    row -> stated(row.statement().capability()),
                    item -> item.description().capability()),
            text("secondName", Presentation::secondName),
            text("keywords", Presentation::keywords),
            text("details", Presentation::details),
            text("secondDetails", Presentation::secondDetails));

    /// Takes the place of a field for the name of the other goods that a row was not allowed to put under a number.
    private static final String REFUSED_GOODS = "refused goods";

    private final EarlierImports earlier;
    private final LaterRows laterRows;

    /// Precedes the fields' names. A branch's own file and its chain's catalogue may always differ, and neither says
    /// something new by that.
    private final String prefix;

    /// What the rows of the current batch say, by their SKU. Of several rows, the last counts.
    private final Map<String, Map<String, String>> listedBySku = new HashMap<>();

    KeptCorrections(EarlierImports earlier, LaterRows laterRows, boolean isCatalogue) {
        this.earlier = earlier;
        this.laterRows = laterRows;
        this.prefix = isCatalogue ? "catalogue " : "";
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

    private static @Nullable Object stated(@Nullable Stated<?> stated) {
        return stated == null ? null : Objects.toString(stated.value(), "");
    }

    /// Returns a function that finds the SKUs which earlier files listed under a name.
    Function<String, List<String>> skusByListedName() {
        return earlier.loadAll().recordsBy(prefix + "name");
    }

    /// Whether an import has set the item of a row of the current batch, and did not refuse the row's goods.
    boolean knows(ItemSetting row) {
        return earlier.knows(row.sku()) && !wasRefused(row);
    }

    private boolean wasRefused(ItemSetting row) {
        String name = GoodsNames.of(row);
        return name != null && earlier.said(row.sku(), REFUSED_GOODS, name);
    }

    /// Notes that the store keeps its item instead of the row's goods, so that the next file needs no answer.
    void refuse(ItemSetting row, Item item) {
        earlier.remember(
                item.sku(), withOtherFields(Map.of(REFUSED_GOODS, Objects.requireNonNull(GoodsNames.of(row))), item));
    }

    /// Returns a batch's rows without the values that must not apply.
    ///
    /// @param stored the item of each row that has one, by the row's SKU
    /// @throws io.yike.tables.lists.UnclearList if a row differs from an item that no import has set
    List<ItemSetting> filter(List<ItemSetting> rows, Map<String, Item> stored) {
        earlier.loadOnly(stored.values().stream().map(Item::sku).toList());
        listedBySku.clear();
        List<ItemSetting> counting = rows.stream()
                .map(row -> stored.containsKey(row.sku()) ? withoutLaterValues(row) : row)
                .toList();
        counting.forEach(row ->
                listedBySku.computeIfAbsent(row.sku(), _ -> new HashMap<>()).putAll(valuesOf(row)));
        return counting.stream()
                .map(row -> Optional.ofNullable(stored.get(row.sku()))
                        .map(item -> filter(row, item))
                        .orElse(row))
                .toList();
    }

    private Map<String, String> valuesOf(ItemSetting row) {
        Map<String, String> values = new HashMap<>();
        FIELDS.forEach(field -> Optional.ofNullable(field.listed().apply(row))
                .ifPresent(value -> values.put(prefix + field.name(), value.toString())));
        return values;
    }

    /// Two rows of an item in different batches would otherwise each say something new, in every import.
    private ItemSetting withoutLaterValues(ItemSetting row) {
        if (valuesOf(row).entrySet().stream()
                .allMatch(each -> earlier.said(row.sku(), each.getKey(), each.getValue()))) {
            return row;
        }
        return laterRows
                .find(row.sku())
                .map(last -> row.without(FIELDS.stream()
                        .filter(field -> field.listed().apply(last) != null)
                        .map(Field::name)
                        .collect(Collectors.toSet())))
                .orElse(row);
    }

    private ItemSetting filter(ItemSetting row, Item item) {
        Map<String, String> listed = Objects.requireNonNull(listedBySku.get(row.sku()));
        Set<String> kept = FIELDS.stream()
                .filter(field -> isContradicted(field, listed.get(prefix + field.name()), row, item))
                .map(Field::name)
                .collect(Collectors.toCollection(HashSet::new));
        if (kept.isEmpty() || (kept.contains("name") && wasRefused(row))) {
            return row.without(kept);
        }
        Set<String> changes = earlier.changes(
                item.sku(), item.name(), listed, field -> kept.contains(field.substring(prefix.length())));
        kept.removeIf(field -> changes.contains(prefix + field));
        return row.without(kept);
    }

    /// Whether the file contradicts a value that a person may have chosen.
    private boolean isContradicted(Field field, @Nullable String listed, ItemSetting row, Item item) {
        Object stored = field.stored().apply(item);
        if (listed == null || listed.equals(Objects.toString(stored, ""))) {
            return false;
        }
        boolean mayBeChosen = earlier.knows(item.sku()) || !(stored == null || stored.equals(0));
        return switch (field.name()) {
            // A sale at the counter creates an item that is named after its number.
            case "name" -> !GoodsNames.isSame(row, item) && !item.name().equals(item.sku());
            case "onSale" -> item.provenance().unlisted() != Provenance.Unlisted.DROPPED;
            // No till lifts a restriction, and no file lifts a mark of Yike's.
            case "licence" -> mayBeChosen && !row.source().isTill() && LicenceMark.of(item) == null;
            case "capability" -> mayBeChosen && !row.source().isTill();
            default -> mayBeChosen;
        };
    }

    /// Stores what the applied rows said, in the transaction that applies them.
    ///
    /// @param decisions one for each row
    void save(List<ItemSetting> rows, List<ItemDecision> decisions) {
        for (int i = 0; i < rows.size(); i++) {
            Map<String, String> listed = listedBySku.getOrDefault(rows.get(i).sku(), Map.of());
            if (!listed.isEmpty() && decisions.get(i) instanceof ItemDecision.Applied(Item item)) {
                earlier.remember(item.sku(), earlier.knows(item.sku()) ? listed : withOtherFields(listed, item));
            }
        }
        earlier.save();
    }

    /// A later file with more columns, such as an export, says nothing new by the values that the item has now.
    private Map<String, String> withOtherFields(Map<String, String> listed, Item item) {
        Map<String, String> all = new HashMap<>(listed);
        FIELDS.forEach(field -> all.putIfAbsent(
                prefix + field.name(), Objects.toString(field.stored().apply(item), "")));
        return all;
    }
}
