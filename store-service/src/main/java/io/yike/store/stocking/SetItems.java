package io.yike.store.stocking;

import io.yike.kit.time.ReportedTime;
import io.yike.payments.Money;
import io.yike.store.StoreSettings;
import io.yike.store.ranking.Weight;
import io.yike.store.stocking.Items.Movement;
import io.yike.store.stocking.domain.Description;
import io.yike.store.stocking.domain.Item;
import io.yike.store.stocking.domain.Statement;
import io.yike.store.stocking.domain.Stock;
import java.math.BigDecimal;
import java.math.RoundingMode;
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

/// Takes in what a store states about its items: names, prices, counts and adjustments.
///
/// A count carries its time; what moved after it is applied to it. Below what is reserved, the newest reservations that
/// no store has accepted are freed, and what accepted orders need beyond it is the shortage.
@Service
@Transactional
public class SetItems {

    /// Clocks of tills differ.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /// In minor units.
    private static final long HIGHEST_PRICE = 100_000_000;

    private final Items items;
    private final Barcodes barcodes;
    private final Shortages shortages;
    private final StoreSettings settings;
    private final Clock clock;

    SetItems(Items items, Barcodes barcodes, Shortages shortages, StoreSettings settings, Clock clock) {
        this.items = items;
        this.barcodes = barcodes;
        this.shortages = shortages;
        this.settings = settings;
        this.clock = clock;
    }

    public ItemDecision set(UUID storeId, ItemSetting setting) {
        return setAll(storeId, List.of(setting)).getFirst();
    }

    /// Each on its own; one decision per setting, in their order. Of several for one SKU the last one stays.
    ///
    /// Rows that do not exist cannot be locked, so new items are added first, unless somebody has just made them.
    /// Then the known ones are locked. Whoever adds before locking waits for nobody who waits for them.
    public List<ItemDecision> setAll(UUID storeId, List<ItemSetting> batch) {
        if (batch.stream().anyMatch(Identified::hasCode)) {
            barcodes.lock(storeId);
        }
        Instant now = clock.instant();
        Identified identified = Identified.of(storeId, batch, items, barcodes);
        List<ItemSetting> settings = identified.settings();
        Set<String> known = identified.known();
        List<ItemSetting> unheard = settings.stream()
                .filter(setting -> !known.contains(setting.sku()))
                .toList();
        List<Weighed> fresh = weigh(storeId, unheard, Map.of(), now);
        Set<String> added = items.addMissing(storeId, changed(fresh));
        List<ItemSetting> others = settings.stream()
                .filter(setting -> !added.contains(setting.sku()))
                .toList();
        List<Weighed> weighed =
                others.isEmpty() ? List.of() : weigh(storeId, others, items.lock(storeId, skus(others)), now);
        Collection<Item> changed = changed(weighed);
        items.save(storeId, changed);
        barcodes.save(
                storeId,
                Stream.concat(
                                withNewBarcodes(fresh).filter(item -> added.contains(item.sku())),
                                withNewBarcodes(weighed))
                        .toList());
        tellShortages(changed, now);
        Iterator<Weighed> ofUnheard = fresh.iterator();
        Iterator<Weighed> ofOthers = weighed.iterator();
        List<ItemDecision> decisions = new ArrayList<>(settings.size());
        for (ItemSetting setting : settings) {
            Weighed asNew = known.contains(setting.sku()) ? null : ofUnheard.next();
            decisions.add((asNew != null && added.contains(setting.sku()) ? asNew : ofOthers.next()).decision());
        }
        return identified.inBatchOrder(decisions, refused(ItemRefusal.BARCODE_TAKEN));
    }

    private static Stream<Item> withNewBarcodes(List<Weighed> weighed) {
        Set<String> skus = new HashSet<>();
        for (Weighed each : weighed) {
            List<String> before = each.before() == null
                    ? List.of()
                    : each.before().description().barcodes();
            if (each.decision() instanceof ItemDecision.Done(Item item)
                    && !item.description().barcodes().equals(before)) {
                skus.add(item.sku());
            }
        }
        return changed(weighed).stream().filter(item -> skus.contains(item.sku()));
    }

    private static List<String> skus(List<ItemSetting> settings) {
        return settings.stream().map(ItemSetting::sku).toList();
    }

    /// As each stands in the end, without those that stay as they were.
    private static Collection<Item> changed(List<Weighed> weighed) {
        Map<String, Item> changed = new LinkedHashMap<>();
        for (Weighed each : weighed) {
            if (each.decision() instanceof ItemDecision.Done(Item item) && !item.equals(each.before())) {
                changed.put(item.sku(), item);
            }
        }
        return changed.values();
    }

    /// What becomes of a setting.
    ///
    /// @param before null for a new item
    public record Weighed(@Nullable Item before, ItemDecision decision) {}

    /// What would become of each if it were set now. Nothing is written.
    @Transactional(readOnly = true)
    public List<Weighed> weigh(UUID storeId, List<ItemSetting> batch) {
        Identified identified = Identified.of(storeId, batch, items, barcodes);
        List<ItemSetting> settings = identified.settings();
        return identified.inBatchOrder(
                weigh(storeId, settings, items.read(storeId, skus(settings)), clock.instant()),
                new Weighed(null, refused(ItemRefusal.BARCODE_TAKEN)));
    }

    private List<Weighed> weigh(UUID storeId, List<ItemSetting> settings, Map<String, Item> known, Instant now) {
        Map<String, Item> items = new HashMap<>(known);
        // Of an item that is not there yet, nothing has moved.
        Map<String, Integer> movedSince = known.isEmpty() ? Map.of() : movedSinceCounts(storeId, settings, now);
        List<Weighed> weighed = new ArrayList<>(settings.size());
        // POS systems list an item once for each of its barcodes.
        Set<String> withBarcode = new HashSet<>();
        for (ItemSetting setting : settings) {
            Item before = items.get(setting.sku());
            boolean addsBarcode = !setting.statement().statedBarcodes().isEmpty() && !withBarcode.add(setting.sku());
            ItemDecision decision = decide(storeId, setting, before, addsBarcode, movedSince, now);
            if (decision instanceof ItemDecision.Done(Item item)) {
                items.put(item.sku(), item);
            }
            weighed.add(new Weighed(before, decision));
        }
        return weighed;
    }

    public ItemDecision count(UUID storeId, String sku, int pieces, Instant countedAt) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return refused(ItemRefusal.NO_SUCH_ITEM);
        }
        ItemRefusal refusal = reasonAgainstCount(countedAt, item, now);
        if (refusal != null) {
            return refused(refusal);
        }
        int moved = items.movedSince(storeId, Map.of(sku, countedAt)).getOrDefault(sku, 0);
        Item counted = item.counted(item.stock().count(bounded((long) pieces + moved)), countedAt, now);
        items.save(storeId, List.of(counted));
        tellShortages(List.of(counted), now);
        return new ItemDecision.Done(counted);
    }

    /// What it looks like from now on.
    ///
    /// @param photoId null takes the photo away
    public ItemDecision changePhoto(UUID storeId, String sku, @Nullable UUID photoId) {
        return items.setPhoto(storeId, sku, photoId, clock.instant())
                .<ItemDecision>map(ItemDecision.Done::new)
                .orElseGet(() -> refused(ItemRefusal.NO_SUCH_ITEM));
    }

    /// Adds stock, or takes it. Added stock puts a missing item back on sale.
    ///
    /// @param reason of the movement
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
        if (pieces > Stock.MOST) {
            return refused(ItemRefusal.STOCK_TOO_LARGE);
        }
        Item adjusted = item.withStock(item.stock().count((int) pieces), now);
        items.restock(storeId, List.of(adjusted), List.of(new Movement(sku, now, delta, reason, null)));
        if (delta > 0 && adjusted.isMissing()) {
            adjusted = adjusted.missing(null, now);
            items.save(storeId, List.of(adjusted));
        }
        tellShortages(List.of(adjusted), now);
        return new ItemDecision.Done(adjusted);
    }

    /// Takes an item off sale, or puts it back.
    ///
    /// @param kept null leaves it as it is
    /// @param happenedAt null for now
    public ItemDecision changeSale(
            UUID storeId, String sku, boolean onSale, @Nullable Boolean kept, @Nullable Instant happenedAt) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return refused(ItemRefusal.NO_SUCH_ITEM);
        }
        Item changed = item.kept(kept, now);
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
        return new ItemDecision.Done(changed);
    }

    private ItemDecision decide(
            UUID storeId,
            ItemSetting setting,
            @Nullable Item known,
            boolean addsBarcode,
            Map<String, Integer> movedSince,
            Instant now) {
        Statement statement = setting.statement();
        Money price = statement.price();
        if (price != null && !price.currency().equals(settings.currency())) {
            return refused(ItemRefusal.CURRENCY_NOT_SUPPORTED);
        }
        Description before = known == null ? null : known.description();
        int unitGrams = setting.inOwnUnit() ? statement.unitGramsAfter(before) : 0;
        if (price != null && unitGrams > 0) {
            price = Weight.costing(unitGrams, price).pricePerKg();
            if (price.amount() > HIGHEST_PRICE) {
                return refused(ItemRefusal.PRICE_TOO_HIGH);
            }
        }
        Description description = statement.after(before, price, addsBarcode);
        if (description == null) {
            return refused(known == null ? ItemRefusal.ITEM_INCOMPLETE : ItemRefusal.UNIT_NEEDS_PRICE);
        }
        boolean changesUnit = known != null && known.isWeighed() != description.isWeighed();
        Item described = known == null
                ? Item.unheard(storeId, setting.sku(), description, now)
                : known.described(description, now);
        if (changesUnit && described.stock().reserved() > 0) {
            return refused(ItemRefusal.UNIT_IN_USE);
        }
        Boolean onSale = setting.onSale();
        Item item = (onSale == null || onSale == described.sale().on() ? described : described.onSale(onSale, now, now))
                .kept(setting.kept(), now);
        BigDecimal counted = setting.counted();
        if (counted == null) {
            return new ItemDecision.Done(changesUnit ? item.counted(Stock.NONE, now, now) : item);
        }
        if (unitGrams > 0) {
            counted = counted.multiply(BigDecimal.valueOf(unitGrams)).setScale(0, RoundingMode.HALF_UP);
        }
        if (counted.scale() > 0) {
            return refused(ItemRefusal.COUNT_NOT_WHOLE);
        }
        if (counted.longValue() > Stock.MOST) {
            return refused(ItemRefusal.COUNT_TOO_LARGE);
        }
        if (changesUnit) {
            // Earlier movements are in the other unit, so none of them may be applied to this or a later count.
            return new ItemDecision.Done(item.counted(Stock.NONE.count(counted.intValue()), now, now));
        }
        Instant countedAt = setting.countedAt() == null ? now : setting.countedAt();
        ItemRefusal refusal = reasonAgainstCount(countedAt, item, now);
        if (refusal != null) {
            return refused(refusal);
        }
        int moved = setting.countedAt() == null ? 0 : movedSince.getOrDefault(setting.sku(), 0);
        return new ItemDecision.Done(
                item.counted(item.stock().count(bounded(counted.longValue() + moved)), countedAt, now));
    }

    private @Nullable ItemRefusal reasonAgainstCount(Instant countedAt, Item item, Instant now) {
        ItemRefusal reason = reasonAgainstTime(countedAt, now);
        if (reason != null) {
            return reason;
        }
        return item.countedAt() != null && countedAt.isBefore(item.countedAt()) ? ItemRefusal.COUNT_OUTDATED : null;
    }

    private @Nullable ItemRefusal reasonAgainstTime(Instant countedAt, Instant now) {
        if (countedAt.isAfter(now.plus(CLOCK_SKEW))) {
            return ItemRefusal.COUNTED_IN_THE_FUTURE;
        }
        if (countedAt.isBefore(now.minus(settings.countValidFor()))) {
            return ItemRefusal.COUNT_TOO_OLD;
        }
        return null;
    }

    /// Of counts that may take effect; the others name times that the database may not even know.
    private Map<String, Integer> movedSinceCounts(UUID storeId, List<ItemSetting> settings, Instant now) {
        Map<String, Instant> since = new HashMap<>();
        for (ItemSetting setting : settings) {
            Instant countedAt = setting.countedAt();
            if (setting.counted() != null && countedAt != null && reasonAgainstTime(countedAt, now) == null) {
                since.put(setting.sku(), countedAt);
            }
        }
        return since.isEmpty() ? Map.of() : items.movedSince(storeId, since);
    }

    private void tellShortages(Collection<Item> changed, Instant now) {
        changed.stream()
                .filter(item -> item.stock().shortage() > 0)
                .forEach(item -> shortages.appeared(item.storeId(), item.sku(), now));
    }

    private static int bounded(long pieces) {
        return Math.clamp(pieces, 0, Stock.MOST);
    }

    private static ItemDecision refused(ItemRefusal refusal) {
        return new ItemDecision.NotDone(refusal);
    }
}
