package io.yike.store.importing;

import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps goods with their items when a list that numbers its rows gains, loses or sorts rows. A row then finds its item
/// by name, so that special prices, photos and the orders' reservations stay with the goods.
final class ShiftedRows {

    private ShiftedRows() {}

    /// Returns the rows of a whole list, each with the SKU of its goods.
    ///
    /// @param existing those of the rows' SKUs that the store has
    /// @param listedBefore finds the SKUs that had a name in earlier files, before any correction
    static List<ItemSetting> follow(
            UUID storeId,
            List<ItemSetting> rows,
            Set<String> existing,
            Function<String, List<String>> listedBefore,
            Items items) {
        Set<String> names = new HashSet<>();
        rows.forEach(row -> Optional.ofNullable(GoodsNames.of(row)).ifPresent(names::add));
        Map<String, List<Item>> namesakes = new HashMap<>();
        for (Item item : names.isEmpty() ? List.<Item>of() : items.named(storeId, names)) {
            String size = " " + item.description().presentation().size();
            String name = item.name();
            namesakes.computeIfAbsent(name, _ -> new ArrayList<>()).add(item);
            if (name.endsWith(size)) {
                namesakes
                        .computeIfAbsent(name.substring(0, name.length() - size.length()), _ -> new ArrayList<>())
                        .add(item);
            }
        }
        Function<ItemSetting, Stream<String>> skusOfGoods = row -> Stream.concat(
                namesakes.getOrDefault(GoodsNames.of(row), List.of()).stream()
                        .filter(item -> GoodsNames.isSame(row, item))
                        .map(Item::sku),
                Stream.ofNullable(GoodsNames.of(row)).map(listedBefore).flatMap(List::stream));

        Set<String> claimed = new HashSet<>();
        Map<NumberedName, String> skus = new HashMap<>();
        for (ItemSetting row : rows) {
            if (row.statement().name() == null || skusOfGoods.apply(row).anyMatch(row.sku()::equals)) {
                claimed.add(row.sku());
                skus.put(NumberedName.of(row), row.sku());
            }
        }
        Set<String> listed = rows.stream().map(ItemSetting::sku).collect(Collectors.toSet());
        boolean hasShifted = false;
        for (ItemSetting row : rows) {
            // A new number with a familiar name is a namesake, unless the list has given the old number away.
            Optional<String> sku = skus.containsKey(NumberedName.of(row))
                    ? Optional.empty()
                    : skusOfGoods
                            .apply(row)
                            .filter(each -> !claimed.contains(each)
                                    && (existing.contains(row.sku())
                                            || listed.contains(each)
                                            || ItemNumbers.isMade(each)))
                            .findFirst();
            if (sku.isPresent()) {
                hasShifted = true;
                claimed.add(sku.get());
                skus.put(NumberedName.of(row), sku.get());
            }
        }
        if (!hasShifted) {
            return rows;
        }
        return rows.stream()
                .map(row -> {
                    String ofNewGoods =
                            existing.contains(row.sku()) ? NumberedName.of(row).substitute() : row.sku();
                    String sku = skus.getOrDefault(NumberedName.of(row), ofNewGoods);
                    return sku.equals(row.sku()) ? row : row.identifiedAs(sku, Identity.OWN_NUMBER);
                })
                .toList();
    }

    /// What the rows of one item share.
    private record NumberedName(String number, @Nullable String name) {

        static NumberedName of(ItemSetting row) {
            return new NumberedName(row.sku(), GoodsNames.of(row));
        }

        String substitute() {
            return ItemNumbers.substitute(number + " " + name);
        }
    }
}
