package io.yike.store.importing;

import io.yike.payments.Money;
import io.yike.store.importing.ImportReport.Changes;
import io.yike.store.importing.ImportReport.Goods;
import io.yike.store.importing.ImportReport.PriceMove;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.ListedItems.Availability;
import io.yike.store.inventory.ItemSetting;
import io.yike.store.inventory.ItemSetting.Identity;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.Item;
import io.yike.store.ranking.Codes;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.StoreRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects, line by line, the changes that a dry run of an import would make, and the items that a file lists.
final class ExpectedChanges {

    private static final int PRICES_SHOWN = 100;
    private static final int DOUBTS_SHOWN = 500;
    private static final int GOODS_SHOWN = 4;
    private static final int BARCODES_KEPT = 50_000;
    private static final int BATCH_SIZE = 5_000;

    private final Store store;
    private final StoreRules rules;
    private final Instant now;
    private final boolean dropsShortCodes;
    private final LaterRows laterRows;
    private final ListedItems listed = new ListedItems();
    private final NewCategories categories = new NewCategories();
    private final List<PriceMove> prices = new ArrayList<>();
    private final Map<String, Goods> firstGoods = new LinkedHashMap<>();
    private final Map<String, String> skuByNewBarcode = new HashMap<>();
    private final List<ImportDoubt> doubtfulNames = new ArrayList<>();
    private final List<ImportDoubt> heldLines = new ArrayList<>();
    private final ItemDifferences differences = new ItemDifferences();
    private final Map<String, Change> unfinished = new LinkedHashMap<>();
    private long added;
    private long repeated;
    private long withoutPrice;
    private long priceMoves;
    private long doubtCount;
    private long heldBack;

    private record Change(Item before, Item after) {}

    /// Starts without changes.
    ///
    /// @param dropsShortCodes whether [ShortCodes] settles the clashes of the file's short codes
    ExpectedChanges(Store store, StoreRules rules, Instant now, boolean dropsShortCodes, LaterRows laterRows) {
        this.laterRows = laterRows;
        this.dropsShortCodes = dropsShortCodes;
        this.store = store;
        this.rules = rules;
        this.now = now;
    }

    void recordDoubt(ImportDoubt doubt) {
        if (doubt.isAboutCategory()) {
            return;
        }
        doubtCount++;
        heldBack += doubt.holdsBack() ? 1 : 0;
        List<ImportDoubt> doubts = doubt.holdsBack() ? heldLines : doubtfulNames;
        if (doubts.size() < DOUBTS_SHOWN) {
            doubts.add(doubt);
        }
    }

    void recordError(LineError error) {
        if ("price".equals(error.field())
                && Set.of("price_zero", "item_incomplete").contains(error.code())) {
            withoutPrice++;
        }
    }

    /// Records that the file lists the item, whether or not its line is valid.
    void markListed(String sku) {
        listed.put(sku, Availability.UNCHANGED);
    }

    /// Whether an earlier line gave one of the item's barcodes to another new item. A dry run stores nothing, so the
    /// database does not show this across batches.
    boolean isBarcodeTaken(Item item) {
        return item.description().barcodes().stream()
                .anyMatch(code -> !skuByNewBarcode
                        .getOrDefault(Codes.key(code), item.sku())
                        .equals(item.sku()));
    }

    /// Gives a line that names a new item of an earlier batch by a barcode that item's SKU, as the import will.
    ItemSetting withSkuOfNewItem(ItemSetting setting) {
        String sku = setting.identity() == Identity.ANY_CODE ? skuByNewBarcode.get(Codes.key(setting.sku())) : null;
        return sku == null ? setting : setting.identifiedAs(sku, Identity.OWN_NUMBER);
    }

    void recordChange(@Nullable Item before, Item after) {
        Description description = after.description();
        String category = description.category();
        if (category != null
                && (before == null || !category.equals(before.description().category()))) {
            categories.add(category, description.name());
        }
        Availability availability = availability(after);
        if (!listed.put(after.sku(), availability)) {
            repeated++;
            unfinished.computeIfPresent(after.sku(), (_, first) -> new Change(first.before(), after));
        } else if (before == null) {
            added++;
        } else {
            unfinished.put(after.sku(), new Change(before, after));
        }
        if (availability != Availability.ON_SALE) {
            firstGoods.remove(after.sku());
        } else if (firstGoods.size() < GOODS_SHOWN || firstGoods.containsKey(after.sku())) {
            firstGoods.put(
                    after.sku(),
                    new Goods(
                            description.name(),
                            description.presentation().size(),
                            category,
                            after.regularPrice(),
                            after.isWeighed()));
        }
        if (before == null && skuByNewBarcode.size() < BARCODES_KEPT) {
            Stream.concat(Stream.of(after.sku()), description.barcodes().stream())
                    .filter(code -> Codes.isCode(code) && !(dropsShortCodes && Codes.isShort(code)))
                    .forEach(code -> skuByNewBarcode.putIfAbsent(Codes.key(code), after.sku()));
        }
    }

    /// Compares the stored items whose last row has been read.
    void endBatch() {
        for (Change change : List.copyOf(unfinished.values())) {
            if (!ItemDifferences.differ(change.before(), change.after())
                    || laterRows.find(change.after().sku()).isEmpty()) {
                compare(change);
                unfinished.remove(change.after().sku());
            }
        }
    }

    private void compare(Change change) {
        Money before = change.before().regularPrice();
        Item after = change.after();
        differences.record(change.before(), after);
        if (isLargeChange(before, after.regularPrice()) && priceMoves++ < PRICES_SHOWN) {
            prices.add(new PriceMove(after.sku(), after.name(), before, after.regularPrice()));
        }
    }

    private Availability availability(Item item) {
        String category = item.description().category();
        if (!item.sale().on() || item.sale().kept() || rules.settingOf(category).isHidden()) {
            return Availability.OFF_SALE;
        }
        if (!rules.of(item.description().licence(), category).allowsOnline(store, now)) {
            return Availability.RESTRICTED;
        }
        return item.canReserve(1, store.profile().safetyStock(), now) ? Availability.ON_SALE : Availability.SOLD_OUT;
    }

    private static boolean isLargeChange(Money before, Money after) {
        return Math.abs(after.amount() - before.amount()) * 2 > before.amount();
    }

    /// Lists the SKUs on sale that the file lacks.
    List<String> absentSkus(Items items) {
        List<String> absent = new ArrayList<>();
        String last = "";
        List<String> batch;
        do {
            batch = items.skusOnSale(store.id(), last, BATCH_SIZE);
            batch.stream().filter(sku -> !listed.has(sku)).forEach(absent::add);
            last = batch.isEmpty() ? last : batch.getLast();
        } while (batch.size() == BATCH_SIZE);
        return absent;
    }

    Changes summarise(Items items) {
        List<String> absent = absentSkus(items);
        // A thousand rows without a price must not hide the names that look like alcohol.
        List<ImportDoubt> doubts = Stream.concat(doubtfulNames.stream(), heldLines.stream())
                .limit(DOUBTS_SHOWN)
                .sorted(Comparator.comparingLong(ImportDoubt::line))
                .toList();
        return new Changes(
                added,
                absent.size(),
                priceMoves,
                List.copyOf(prices),
                categories.list(rules),
                rules.city().waived(),
                new ImportReport.Doubts(doubtCount, heldBack, doubts),
                new ImportReport.SaleForecast(
                        listed.count(Availability.ON_SALE),
                        listed.count(Availability.OFF_SALE),
                        listed.count(Availability.SOLD_OUT),
                        listed.count(Availability.RESTRICTED),
                        withoutPrice,
                        repeated,
                        List.copyOf(firstGoods.values())),
                differences.summarise(items, store.id(), absent));
    }
}
