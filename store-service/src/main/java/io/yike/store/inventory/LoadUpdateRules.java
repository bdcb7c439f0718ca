package io.yike.store.inventory;

import io.yike.store.StoreSettings;
import io.yike.store.inventory.StockMovements.Interval;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Provenance.TillFigure;
import io.yike.store.inventory.domain.StockFigure.Moved;
import io.yike.store.inventory.domain.StockSource;
import io.yike.store.inventory.domain.WeightUnit;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Author;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.store.restrictions.StoreCategories;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/// Reads what a batch of item updates depends on. Each query runs only if an update of the batch needs it.
@Component
class LoadUpdateRules {

    private final Stores stores;
    private final StoreTills tills;
    private final StockMovements movements;
    private final RestrictedCategories restricted;
    private final StoreCategories categories;
    private final SharedMarks sharedMarks;
    private final StoreSettings settings;

    LoadUpdateRules(
            Stores stores,
            StoreTills tills,
            StockMovements movements,
            RestrictedCategories restricted,
            StoreCategories categories,
            SharedMarks sharedMarks,
            StoreSettings settings) {
        this.stores = stores;
        this.tills = tills;
        this.movements = movements;
        this.restricted = restricted;
        this.categories = categories;
        this.sharedMarks = sharedMarks;
        this.settings = settings;
    }

    /// Decides what the batch's stock figures are. One that the caller has only read and sent back is dropped. One
    /// without a source is the till's if the store or the item has one, because as a count it would undo Yike's
    /// deductions. An uncounted item has none, so only a table's figure for it is taken as the till's.
    List<ItemSetting> withKnownSources(UUID storeId, List<ItemSetting> batch, Map<String, Item> items) {
        var hasTill = SingletonSupplier.of(() -> tills.ringsUpOrders(storeId).isPresent());
        return batch.stream()
                .map(setting -> {
                    Item item = items.get(setting.sku());
                    if (setting.counted() == null || setting.isFromTill()) {
                        return setting;
                    }
                    if (item != null && isSentBack(setting, setting.counted(), item)) {
                        return setting.withoutFigure();
                    }
                    if (setting.source() != StockSource.UNSTATED) {
                        return setting;
                    }
                    if (item != null
                            && setting.countedAt() != null
                            && setting.countedAt().equals(item.countedAt())) {
                        // The caller has changed the stock that it read, which included the sales since that time.
                        return setting.asCountMadeNow();
                    }
                    if (item != null && item.isUncounted() && !setting.inOwnUnit()) {
                        return setting.withSource(StockSource.SHELF);
                    }
                    boolean isOfTill = (item != null && item.provenance().tillFigure() != null) || hasTill.obtain();
                    return setting.withSource(isOfTill ? StockSource.TILL : StockSource.SHELF);
                })
                .toList();
    }

    /// Whether the figure has the time of the item's last count, and is a stock that the item has had since. It then
    /// includes sales after that time, which must not be deducted again.
    private boolean isSentBack(ItemSetting setting, BigDecimal figure, Item item) {
        int unitGrams = setting.statement().unitGramsAfter(item.description());
        Instant countedAt = item.countedAt();
        if (countedAt == null
                || !countedAt.equals(setting.countedAt())
                || item.isUncounted()
                || item.isWeighed() != (unitGrams > 0)
                || setting.replaces(item)) {
            return false;
        }
        BigDecimal amount = setting.inOwnUnit() && unitGrams > 0 ? new WeightUnit(unitGrams).toGrams(figure) : figure;
        return amount.scale() <= 0
                && (amount.longValue() == item.stock().onHand()
                        || movements.hasHadStock(item, amount.longValue(), countedAt));
    }

    ItemUpdateRules load(
            UUID storeId,
            List<ItemSetting> batch,
            Map<String, Item> items,
            Author author,
            RestrictedMakers makers,
            Instant now) {
        boolean changesCategory = false;
        Map<String, Interval> intervals = new HashMap<>();
        for (ItemSetting setting : batch) {
            Item item = items.get(setting.sku());
            if (item != null) {
                String category = setting.statement().category();
                changesCategory |=
                        category != null && !category.equals(item.description().category());
                findInterval(item, setting, now).ifPresent(interval -> intervals.put(item.sku(), interval));
            }
        }
        RestrictionGuard guard = changesCategory
                ? new RestrictionGuard(author, restricted.rulesOf(storeId), categories.authors(storeId))
                : new RestrictionGuard(author, null, Map.of());
        boolean isMachine =
                batch.stream().anyMatch(setting -> setting.counting().mayEndCounting())
                        && stores.find(storeId).orElseThrow().profile().unattended();
        // Without an answer, the stock can only be too low.
        boolean ringsUpOrders = batch.stream().anyMatch(ItemSetting::isFromTill)
                && tills.ringsUpOrders(storeId).orElse(false);
        Map<String, Moved> moved = movements.sum(storeId, List.copyOf(intervals.values()));
        ItemScreening screening = screeningOf(storeId, screenedCodes(batch, items), makers, now);
        return new ItemUpdateRules(storeId, settings, guard, screening, isMachine, ringsUpOrders, moved, now);
    }

    /// Reads what the screening of stored items depends on.
    ItemScreening screening(UUID storeId, Collection<Item> items, Instant now) {
        List<String> codes = items.stream()
                .filter(ItemScreening::isOpen)
                .flatMap(item -> ItemScreening.codes(item).stream())
                .toList();
        return screeningOf(storeId, codes, RestrictedMakers.LISTED, now);
    }

    private ItemScreening screeningOf(UUID storeId, Collection<String> codes, RestrictedMakers makers, Instant now) {
        return new ItemScreening(
                SingletonSupplier.of(() -> restricted.rulesOf(storeId)), sharedMarks.find(storeId, codes), makers, now);
    }

    /// Returns the barcodes of the items that the batch may leave without a licence of their own.
    private static Set<String> screenedCodes(List<ItemSetting> batch, Map<String, Item> items) {
        Set<String> codes = new HashSet<>();
        for (ItemSetting setting : batch) {
            DescriptionUpdate update = setting.statement();
            Item item = items.get(setting.sku());
            if (ItemScreening.isNeededFor(update)
                    && (ItemScreening.mayMark(item, update) || (item != null && setting.replaces(item)))) {
                codes.addAll(ItemScreening.codes(setting.sku(), update.statedBarcodes()));
                if (item != null) {
                    codes.addAll(ItemScreening.codes(item));
                }
            }
        }
        return codes;
    }

    /// Skips a figure with an invalid time, which may be outside the database's range.
    private Optional<Interval> findInterval(Item item, ItemSetting setting, Instant now) {
        Instant at = setting.countedAt() == null ? now : setting.countedAt();
        if (setting.counted() == null
                || (setting.countedAt() == null && !setting.isFromTill())
                || ItemUpdateRules.validateTime(at, settings, now) != null) {
            return Optional.empty();
        }
        TillFigure last = setting.isFromTill() ? item.provenance().tillFigure() : null;
        return Optional.of(new Interval(item.sku(), last != null && last.at().isBefore(at) ? last.at() : at, at));
    }
}
