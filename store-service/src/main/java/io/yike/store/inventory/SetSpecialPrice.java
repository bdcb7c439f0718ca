package io.yike.store.inventory;

import io.yike.kit.deadline.Deadlines;
import io.yike.payments.Money;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Pricing;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Sets and ends the special prices of items.
///
/// A special price is stored as the price that buyers pay, and a deadline restores the regular one. Ranking, quotes and
/// offers therefore read one price per item.
@Service
@Transactional
public class SetSpecialPrice {

    /// The kind of the deadline that ends a special price.
    public static final String EXPIRY = "special-price";

    private final Items items;
    private final Deadlines deadlines;
    private final Clock clock;

    SetSpecialPrice(Items items, Deadlines deadlines, Clock clock) {
        this.items = items;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    public ItemDecision set(UUID storeId, String sku, Money price, Instant until) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return new ItemDecision.Rejected(ItemRefusal.NO_SUCH_ITEM);
        }
        if (!price.currency().equals(item.regularPrice().currency())) {
            return new ItemDecision.Rejected(ItemRefusal.CURRENCY_NOT_SUPPORTED);
        }
        if (!price.isPositive() || !price.isLessThan(item.regularPrice())) {
            return new ItemDecision.Rejected(ItemRefusal.SPECIAL_PRICE_NOT_LOWER);
        }
        if (!until.isAfter(now) || until.isAfter(now.plus(Pricing.LONGEST_SPECIAL))) {
            return new ItemDecision.Rejected(ItemRefusal.SPECIAL_PRICE_END_INVALID);
        }
        // The database would round a finer time, and a repeated request would then look like a change.
        Instant end = until.truncatedTo(ChronoUnit.MICROS);
        deadlines.set(EXPIRY, deadlineId(item), end);
        return save(item, item.withSpecialPrice(price.amount(), end, now));
    }

    public ItemDecision end(UUID storeId, String sku) {
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null) {
            return new ItemDecision.Rejected(ItemRefusal.NO_SUCH_ITEM);
        }
        deadlines.clear(EXPIRY, deadlineId(item));
        return save(item, item.withoutSpecialPrice(clock.instant()));
    }

    /// Ends the special price that the deadline names, unless it has ended or been extended.
    public void expire(String deadlineId, Instant now) {
        String[] storeAndSku = deadlineId.split("/", 2);
        for (Item item : items.lock(UUID.fromString(storeAndSku[0]), List.of(storeAndSku[1]))
                .values()) {
            Pricing.Special special = item.pricing().special();
            if (special != null && !special.until().isAfter(now)) {
                save(item, item.withoutSpecialPrice(now));
            }
        }
    }

    private static String deadlineId(Item item) {
        return item.storeId() + "/" + item.sku();
    }

    private ItemDecision save(Item before, Item after) {
        if (!after.equals(before)) {
            items.save(after.storeId(), List.of(after));
        }
        return new ItemDecision.Applied(after);
    }
}
