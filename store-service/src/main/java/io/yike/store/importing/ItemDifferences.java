package io.yike.store.importing;

import io.yike.payments.Money;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Provenance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects what a file changes about the items that the store already has.
public final class ItemDifferences {

    private static final int SHOWN = 100;
    private static final int BATCH_SIZE = 2_000;

    private final List<Difference> leftShort = new ArrayList<>();
    private final List<Difference> repriced = new ArrayList<>();
    private final List<Difference> others = new ArrayList<>();
    private long changed;

    /// What a preview shows of an item.
    ///
    /// @param stock null if it is not counted
    public record Shown(
            String name,
            Money price,
            boolean weighed,
            @Nullable Integer stock,
            boolean onSale) {

        static Shown of(Item item) {
            return new Shown(
                    item.name(),
                    item.regularPrice(),
                    item.isWeighed(),
                    item.isUncounted() ? null : item.stock().counted(),
                    item.sale().on() && !item.isMissing());
        }
    }

    /// One changed item.
    ///
    /// @param shortForOrders what open orders would lack, if the file makes that more; otherwise 0
    /// @param shortOfCount what is lost of a person's count that the till has not shown; otherwise 0
    public record Difference(String sku, Shown before, Shown after, int shortForOrders, int shortOfCount) {}

    /// The result of a dry run.
    ///
    /// @param first the first of the changed items, beginning with those that are left short or get a new price
    /// @param dropped the number of items that the file no longer lists
    public record Summary(long changed, List<Difference> first, long dropped, List<String> droppedNames) {}

    void record(Item before, Item after) {
        var difference = new Difference(
                after.sku(),
                Shown.of(before),
                Shown.of(after),
                after.stock().shortage() > before.stock().shortage()
                        ? after.stock().shortage()
                        : 0,
                shortOfCount(before, after));
        if (differ(before, after)) {
            changed++;
            List<Difference> list = difference.shortForOrders() + difference.shortOfCount() > 0
                    ? leftShort
                    : before.regularPrice().equals(after.regularPrice()) ? others : repriced;
            if (list.size() < SHOWN) {
                list.add(difference);
            }
        }
    }

    static boolean differ(Item before, Item after) {
        return !Shown.of(before).equals(Shown.of(after)) || !details(before).equals(details(after));
    }

    /// Goods that were counted for a group buy without orders look like a delivery that the till has sold since.
    private static int shortOfCount(Item before, Item after) {
        Provenance.TillFigure last = before.provenance().tillFigure();
        Provenance.TillFigure next = after.provenance().tillFigure();
        Instant countedAt = before.countedAt();
        if (last == null || next == null || countedAt == null) {
            return 0;
        }
        boolean wasAhead = (countedAt.isAfter(last.at()) || last.pending() > 0)
                && before.stock().counted() > last.amount();
        long fall = last.amount() - next.amount();
        int lost = -after.stockChangeSince(before);
        return wasAhead
                        && fall >= 0
                        && lost > fall
                        && after.stock().counted()
                                <= Math.max(next.amount(), after.stock().reserved())
                ? lost
                : 0;
    }

    /// Returns the description with the name that is stored, which includes the size.
    private static Description details(Item item) {
        var rename = new DescriptionUpdate(item.name(), null, null, null, null, null, null);
        return Objects.requireNonNull(rename.after(item.description(), null, false));
    }

    Summary summarise(Items items, UUID storeId, List<String> absentSkus) {
        long dropped = 0;
        List<String> names = new ArrayList<>();
        for (List<String> batch : batches(absentSkus)) {
            for (Item item : droppable(items.read(storeId, batch))) {
                if (dropped++ < SHOWN) {
                    names.add(item.name());
                }
            }
        }
        return new Summary(
                changed,
                Stream.of(leftShort, repriced, others)
                        .flatMap(List::stream)
                        .limit(SHOWN)
                        .toList(),
                dropped,
                names);
    }

    /// Takes the items off sale until a file lists them again. Runs in the caller's transaction.
    static void drop(Items items, UUID storeId, List<String> skus, Instant now) {
        items.save(
                storeId,
                droppable(items.lock(storeId, skus)).stream()
                        .map(item -> item.onSale(false, now, now)
                                .with(item.provenance().withUnlisted(Provenance.Unlisted.DROPPED)))
                        .toList());
    }

    static List<List<String>> batches(List<String> skus) {
        return skus.stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList();
    }

    private static List<Item> droppable(Map<String, Item> absent) {
        return absent.values().stream()
                .filter(item -> item.sale().on() && item.provenance().unlisted() == null)
                .toList();
    }
}
