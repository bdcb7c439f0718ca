package io.yike.store.inventory;

import io.yike.payments.Money;
import io.yike.store.inventory.ImportReport.Category;
import io.yike.store.inventory.ImportReport.Changes;
import io.yike.store.inventory.ImportReport.PriceMove;
import io.yike.store.inventory.domain.Item;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.restrictions.StoreRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Collects, line by line, the changes that a dry run of an import would make.
final class ExpectedChanges {

    private static final int PRICES_SHOWN = 100;
    private static final int DOUBTS_SHOWN = 500;
    private static final int CATEGORIES_SHOWN = 100;
    private static final int CATEGORIES_KEPT = 10_000;
    private static final int BATCH_SIZE = 5_000;

    private final SkuSet listedSkus = new SkuSet();
    private final SkuSet added = new SkuSet();
    private final List<PriceMove> prices = new ArrayList<>();
    private final Set<String> categories = new LinkedHashSet<>();
    private final List<ImportDoubt> doubts = new ArrayList<>();
    private long priceMoves;
    private long doubtCount;
    private long heldBack;

    void recordDoubt(ImportDoubt doubt) {
        doubtCount++;
        heldBack += doubt.holdsBack() ? 1 : 0;
        if (doubts.size() < DOUBTS_SHOWN) {
            doubts.add(doubt);
        }
    }

    /// Records that the file lists the item, whether or not its line is valid.
    void markListed(String sku) {
        listedSkus.add(sku);
    }

    void recordChange(@Nullable Item before, Item after) {
        String category = after.description().category();
        boolean joinsCategory =
                before == null || !Objects.equals(category, before.description().category());
        if (category != null && joinsCategory && categories.size() < CATEGORIES_KEPT) {
            categories.add(category);
        }
        if (before == null) {
            added.add(after.sku());
        } else if (isLargeChange(before.regularPrice(), after.regularPrice())) {
            priceMoves++;
            if (prices.size() < PRICES_SHOWN) {
                prices.add(new PriceMove(after.sku(), after.name(), before.regularPrice(), after.regularPrice()));
            }
        }
    }

    private static boolean isLargeChange(Money before, Money after) {
        return Math.abs(after.amount() - before.amount()) * 2 > before.amount();
    }

    Changes summarise(Items items, UUID storeId, StoreRules rules) {
        long absent = 0;
        String last = "";
        List<String> batch;
        do {
            batch = items.skusOnSale(storeId, last, BATCH_SIZE);
            absent += batch.stream().filter(sku -> !listedSkus.has(sku)).count();
            last = batch.isEmpty() ? last : batch.getLast();
        } while (batch.size() == BATCH_SIZE);
        return new Changes(
                added.count(),
                absent,
                priceMoves,
                List.copyOf(prices),
                categories.stream()
                        .map(name -> category(name, rules))
                        .sorted(Comparator.comparing(
                                category -> categories.size() > CATEGORIES_SHOWN && !category.needsAnswer()))
                        .limit(CATEGORIES_SHOWN)
                        .toList(),
                rules.city().waived(),
                new ImportReport.Doubts(doubtCount, heldBack, List.copyOf(doubts)));
    }

    private static Category category(String name, StoreRules rules) {
        Restriction ofCity = rules.city().of(null, name);
        return new Category(
                name,
                ofCity.ofCategory(),
                ofCity.isAgeRestricted() ? Boolean.TRUE : null,
                rules.settingOf(name).isAnswered() ? Boolean.TRUE : null);
    }
}
