package io.yike.store.inventory;

import io.yike.kit.time.ReportedTime;
import io.yike.payments.Money;
import io.yike.store.StoreSettings;
import io.yike.store.inventory.Items.Movement;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Stock;
import io.yike.store.inventory.domain.WeightUnit;
import io.yike.store.registering.Stores;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Applies a store's updates to its items: names, prices, stock counts and adjustments.
///
/// A count has a time, and later stock movements are added to it. If it is below the reserved quantity, the newest
/// reservations that the store has not accepted are released. Whatever accepted orders need beyond the count is
/// recorded as a shortage.
@Service
@Transactional
public class SetItems {

    /// How far a POS system's clock may be ahead.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /// The highest price of an item, in minor units.
    private static final long HIGHEST_PRICE = 100_000_000;

    private final Items items;
    private final Barcodes barcodes;
    private final Shortages shortages;
    private final Stores stores;
    private final StoreSettings settings;
    private final Clock clock;

    SetItems(Items items, Barcodes barcodes, Shortages shortages, Stores stores, StoreSettings settings, Clock clock) {
        this.items = items;
        this.barcodes = barcodes;
        this.shortages = shortages;
        this.stores = stores;
        this.settings = settings;
        this.clock = clock;
    }

    public ItemDecision set(UUID storeId, ItemSetting setting) {
        return setAll(storeId, List.of(setting)).getFirst();
    }

    /// Applies each setting independently, and returns one decision per setting in the same order. Of several
    /// settings for one SKU, the last wins.
    ///
    /// Rows that do not exist cannot be locked, so new items are inserted first, unless another transaction has
    /// just created them. Then the existing items are locked. Inserting before locking avoids deadlocks.
    public List<ItemDecision> setAll(UUID storeId, List<ItemSetting> batch) {
        if (batch.stream().anyMatch(MatchedSettings::hasCode)) {
            barcodes.lock(storeId);
        }
        Instant now = clock.instant();
        MatchedSettings matched = MatchedSettings.of(storeId, batch, items, barcodes);
        List<ItemSetting> settings = matched.settings();
        Set<String> existingSkus = matched.known();
        List<ItemSetting> newSettings = settings.stream()
                .filter(setting -> !existingSkus.contains(setting.sku()))
                .toList();
        List<Evaluation> newItemEvaluations = evaluate(storeId, newSettings, Map.of(), now);
        Set<String> added = items.addMissing(storeId, changed(newItemEvaluations));
        List<ItemSetting> existingItemSettings = settings.stream()
                .filter(setting -> !added.contains(setting.sku()))
                .toList();
        List<Evaluation> evaluations = existingItemSettings.isEmpty()
                ? List.of()
                : evaluate(storeId, existingItemSettings, items.lock(storeId, skus(existingItemSettings)), now);
        Collection<Item> changed = changed(evaluations);
        items.save(storeId, changed);
        barcodes.save(
                storeId,
                Stream.concat(
                                withNewBarcodes(newItemEvaluations).filter(item -> added.contains(item.sku())),
                                withNewBarcodes(evaluations))
                        .toList());
        reportShortages(changed, now);
        Iterator<Evaluation> ofNew = newItemEvaluations.iterator();
        Iterator<Evaluation> ofOthers = evaluations.iterator();
        List<ItemDecision> decisions = new ArrayList<>(settings.size());
        for (ItemSetting setting : settings) {
            Evaluation asNew = existingSkus.contains(setting.sku()) ? null : ofNew.next();
            decisions.add((asNew != null && added.contains(setting.sku()) ? asNew : ofOthers.next()).decision());
        }
        return matched.inBatchOrder(decisions, refused(ItemRefusal.BARCODE_TAKEN));
    }

    private static Stream<Item> withNewBarcodes(List<Evaluation> evaluations) {
        Set<String> skus = new HashSet<>();
        for (Evaluation each : evaluations) {
            List<String> before = each.before() == null
                    ? List.of()
                    : each.before().description().barcodes();
            if (each.decision() instanceof ItemDecision.Applied(Item item)
                    && !item.description().barcodes().equals(before)) {
                skus.add(item.sku());
            }
        }
        return changed(evaluations).stream().filter(item -> skus.contains(item.sku()));
    }

    private static List<String> skus(List<ItemSetting> settings) {
        return settings.stream().map(ItemSetting::sku).toList();
    }

    /// Returns the final state of each changed item.
    private static Collection<Item> changed(List<Evaluation> evaluations) {
        Map<String, Item> changed = new LinkedHashMap<>();
        for (Evaluation each : evaluations) {
            if (each.decision() instanceof ItemDecision.Applied(Item item) && !item.equals(each.before())) {
                changed.put(item.sku(), item);
            }
        }
        return changed.values();
    }

    /// The outcome of one setting, before it is saved.
    ///
    /// @param before null for a new item
    public record Evaluation(@Nullable Item before, ItemDecision decision) {}

    /// Returns the outcome that each setting would have now, without writing anything.
    @Transactional(readOnly = true)
    public List<Evaluation> evaluate(UUID storeId, List<ItemSetting> batch) {
        MatchedSettings matched = MatchedSettings.of(storeId, batch, items, barcodes);
        List<ItemSetting> settings = matched.settings();
        return matched.inBatchOrder(
                evaluate(storeId, settings, items.read(storeId, skus(settings)), clock.instant()),
                new Evaluation(null, refused(ItemRefusal.BARCODE_TAKEN)));
    }

    private List<Evaluation> evaluate(
            UUID storeId, List<ItemSetting> settings, Map<String, Item> existingItems, Instant now) {
        Map<String, Item> items = new HashMap<>(existingItems);
        // New items have no stock movements.
        Map<String, Integer> movedSince = existingItems.isEmpty() ? Map.of() : movedSinceCounts(storeId, settings, now);
        boolean isMachine =
                settings.stream().anyMatch(setting -> setting.counting().mayEndCounting())
                        && stores.find(storeId).orElseThrow().profile().unattended();
        List<Evaluation> evaluations = new ArrayList<>(settings.size());
        // Tracks the SKUs that already got a barcode in this batch. POS systems list an item once per barcode,
        // so a later line adds to the first.
        Set<String> skusWithBarcode = new HashSet<>();
        for (ItemSetting setting : settings) {
            Item before = items.get(setting.sku());
            boolean addsBarcode =
                    !setting.statement().statedBarcodes().isEmpty() && !skusWithBarcode.add(setting.sku());
            ItemDecision decision = decide(storeId, setting, before, addsBarcode, isMachine, movedSince, now);
            if (decision instanceof ItemDecision.Applied(Item item)) {
                items.put(item.sku(), item);
            }
            evaluations.add(new Evaluation(before, decision));
        }
        return evaluations;
    }

    public ItemDecision count(UUID storeId, String sku, int pieces, Instant countedAt) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return refused(ItemRefusal.NO_SUCH_ITEM);
        }
        ItemRefusal refusal = validateCount(countedAt, item, now);
        if (refusal != null) {
            return refused(refusal);
        }
        int moved = items.movedSince(storeId, Map.of(sku, countedAt)).getOrDefault(sku, 0);
        item = item.withUncounted(false, now);
        Item counted = item.counted(item.stock().count(bounded((long) pieces + moved)), countedAt, now);
        items.save(storeId, List.of(counted));
        reportShortages(List.of(counted), now);
        return new ItemDecision.Applied(counted);
    }

    /// Sets an item's photo.
    ///
    /// @param photoId null removes the photo
    public ItemDecision changePhoto(UUID storeId, String sku, @Nullable UUID photoId) {
        return items.setPhoto(storeId, sku, photoId, clock.instant())
                .<ItemDecision>map(ItemDecision.Applied::new)
                .orElseGet(() -> refused(ItemRefusal.NO_SUCH_ITEM));
    }

    /// Adds or removes stock. Added stock puts a missing item back on sale.
    ///
    /// @param reason the kind of stock movement
    public ItemDecision adjust(UUID storeId, String sku, int delta, String reason) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return refused(ItemRefusal.NO_SUCH_ITEM);
        }
        long pieces = (long) item.stock().counted() + delta;
        if (pieces < 0) {
            return refused(ItemRefusal.STOCK_NEGATIVE);
        }
        if (pieces > Stock.MAX_QUANTITY) {
            return refused(ItemRefusal.STOCK_TOO_LARGE);
        }
        Item adjusted = item.withStock(item.stock().count((int) pieces), now);
        items.saveStock(storeId, List.of(adjusted), List.of(new Movement(sku, now, delta, reason, null)));
        // One returned piece must not put an unlimited number on sale.
        if (delta > 0 && adjusted.isMissing() && (!item.isUncounted() || reason.equals("received"))) {
            adjusted = adjusted.missing(null, now);
            items.save(storeId, List.of(adjusted));
        }
        reportShortages(List.of(adjusted), now);
        return new ItemDecision.Applied(adjusted);
    }

    /// Takes an item off sale, or puts it back.
    ///
    /// @param kept whether only rounds and programmes sell the item; null for no change
    /// @param happenedAt the time of the change; null for now
    public ItemDecision changeSale(
            UUID storeId, String sku, boolean onSale, @Nullable Boolean kept, @Nullable Instant happenedAt) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return refused(ItemRefusal.NO_SUCH_ITEM);
        }
        Item changed = item.kept(kept, now);
        if (changed.isUncounted() && changed.sale().kept()) {
            return refused(ItemRefusal.COUNT_REQUIRED);
        }
        if (item.sale().on() != onSale) {
            Optional<Instant> at =
                    ReportedTime.notBefore(happenedAt, item.sale().changedAt(), now);
            if (at.isEmpty()) {
                return refused(ItemRefusal.HAPPENED_AT_INVALID);
            }
            changed = changed.onSale(onSale, at.get(), now);
        }
        if (!changed.equals(item)) {
            items.save(storeId, List.of(changed));
        }
        return new ItemDecision.Applied(changed);
    }

    private ItemDecision decide(
            UUID storeId,
            ItemSetting setting,
            @Nullable Item existingItem,
            boolean addsBarcode,
            boolean isMachine,
            Map<String, Integer> movedSince,
            Instant now) {
        DescriptionUpdate statement = setting.statement();
        Money price = statement.price();
        if (price != null && !price.currency().equals(settings.currency())) {
            return refused(ItemRefusal.CURRENCY_NOT_SUPPORTED);
        }
        Description before = existingItem == null ? null : existingItem.description();
        int unitGrams = setting.inOwnUnit() ? statement.unitGramsAfter(before) : 0;
        if (price != null && unitGrams > 0) {
            price = new WeightUnit(unitGrams).toPricePerKg(price);
            if (price.amount() > HIGHEST_PRICE) {
                return refused(ItemRefusal.PRICE_TOO_HIGH);
            }
        }
        Description description = statement.after(before, price, addsBarcode);
        if (description == null) {
            return refused(existingItem == null ? ItemRefusal.ITEM_INCOMPLETE : ItemRefusal.UNIT_NEEDS_PRICE);
        }
        boolean changesUnit = existingItem != null && existingItem.isWeighed() != description.isWeighed();
        Item described = existingItem == null
                ? Item.create(storeId, setting.sku(), description, now)
                : existingItem.described(description, now);
        if (changesUnit && described.stock().reserved() > 0) {
            return refused(ItemRefusal.UNIT_IN_USE);
        }
        Boolean onSale = setting.onSale();
        Item item = (onSale == null || onSale == described.sale().on() ? described : described.onSale(onSale, now, now))
                .kept(setting.kept(), now);
        BigDecimal counted = setting.counted();
        // A client that knows only counted items may send back the figure that it has read.
        boolean hasFigure = counted != null && !(item.isUncounted() && counted.longValue() == Stock.PLENTY);
        boolean mustBeCounted = isMachine || item.sale().kept();
        item = item.withUncounted(setting.counting().leavesUncounted(item, hasFigure, mustBeCounted), now);
        if (item.isUncounted()) {
            return mustBeCounted ? refused(ItemRefusal.COUNT_REQUIRED) : new ItemDecision.Applied(item);
        }
        if (counted == null) {
            return new ItemDecision.Applied(changesUnit ? item.counted(Stock.NONE, now, now) : item);
        }
        if (unitGrams > 0) {
            counted = new WeightUnit(unitGrams).toGrams(counted);
        }
        if (counted.scale() > 0) {
            return refused(ItemRefusal.COUNT_NOT_WHOLE);
        }
        if (counted.longValue() > Stock.MAX_QUANTITY) {
            return refused(ItemRefusal.COUNT_TOO_LARGE);
        }
        if (changesUnit) {
            // Earlier movements are in the other unit, so none of them may be applied to this or a later count.
            return new ItemDecision.Applied(item.counted(Stock.NONE.count(counted.intValue()), now, now));
        }
        Instant countedAt = setting.countedAt() == null ? now : setting.countedAt();
        boolean isSentBackUnchanged = setting.countedAt() != null
                && countedAt.equals(item.countedAt())
                && counted.intValue() == item.stock().onHand();
        if (isSentBackUnchanged) {
            // The stock includes the sales since that count, which must not be deducted again.
            return new ItemDecision.Applied(item);
        }
        ItemRefusal refusal = validateCount(countedAt, item, now);
        if (refusal != null) {
            return refused(refusal);
        }
        int moved = setting.countedAt() == null ? 0 : movedSince.getOrDefault(setting.sku(), 0);
        return new ItemDecision.Applied(
                item.counted(item.stock().count(bounded(counted.longValue() + moved)), countedAt, now));
    }

    private @Nullable ItemRefusal validateCount(Instant countedAt, Item item, Instant now) {
        ItemRefusal reason = validateCountTime(countedAt, now);
        if (reason != null) {
            return reason;
        }
        return item.countedAt() != null && countedAt.isBefore(item.countedAt()) ? ItemRefusal.COUNT_OUTDATED : null;
    }

    private @Nullable ItemRefusal validateCountTime(Instant countedAt, Instant now) {
        if (countedAt.isAfter(now.plus(CLOCK_SKEW))) {
            return ItemRefusal.COUNTED_IN_THE_FUTURE;
        }
        if (countedAt.isBefore(now.minus(settings.countValidFor()))) {
            return ItemRefusal.COUNT_TOO_OLD;
        }
        return null;
    }

    /// Returns the stock movements since each count with a valid time. An invalid time may be outside the database's
    /// range.
    private Map<String, Integer> movedSinceCounts(UUID storeId, List<ItemSetting> settings, Instant now) {
        Map<String, Instant> since = new HashMap<>();
        for (ItemSetting setting : settings) {
            Instant countedAt = setting.countedAt();
            if (setting.counted() != null && countedAt != null && validateCountTime(countedAt, now) == null) {
                since.put(setting.sku(), countedAt);
            }
        }
        return since.isEmpty() ? Map.of() : items.movedSince(storeId, since);
    }

    private void reportShortages(Collection<Item> changed, Instant now) {
        changed.stream()
                .filter(item -> item.stock().shortage() > 0)
                .forEach(item -> shortages.report(item.storeId(), item.sku(), now));
    }

    private static int bounded(long pieces) {
        return Math.clamp(pieces, 0, Stock.MAX_QUANTITY);
    }

    private static ItemDecision refused(ItemRefusal refusal) {
        return new ItemDecision.Rejected(refusal);
    }
}
