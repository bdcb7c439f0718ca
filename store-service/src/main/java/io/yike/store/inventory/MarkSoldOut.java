package io.yike.store.inventory;

import io.yike.kit.deadline.Deadlines;
import io.yike.store.inventory.domain.Item;
import io.yike.store.registering.Stores;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Marks items that are not counted as sold out, and puts them back on sale. Orders that hold such an item keep it,
/// because the store may have set their goods aside.
@Service
@Transactional
public class MarkSoldOut {

    /// The kind of the deadline that puts an item back on sale.
    public static final String EXPIRY = "sold-out";

    private final Items items;
    private final Stores stores;
    private final Deadlines deadlines;
    private final Clock clock;

    MarkSoldOut(Items items, Stores stores, Deadlines deadlines, Clock clock) {
        this.items = items;
        this.stores = stores;
        this.deadlines = deadlines;
        this.clock = clock;
    }

    /// How long an item is sold out.
    public enum Period {
        TODAY,
        UNTIL_FURTHER_NOTICE,
        NONE
    }

    public ItemDecision mark(UUID storeId, String sku, Period period) {
        Instant now = clock.instant();
        Item item = items.lock(storeId, List.of(sku)).get(sku);
        if (item == null || !item.isUncounted()) {
            return new ItemDecision.Rejected(item == null ? ItemRefusal.NO_SUCH_ITEM : ItemRefusal.ITEM_COUNTED);
        }
        Item marked = switch (period) {
            case TODAY -> forToday(item, now);
            case UNTIL_FURTHER_NOTICE -> item.soldOut(null, now);
            case NONE -> item.missing(null, now);
        };
        items.save(storeId, List.of(marked));
        return new ItemDecision.Applied(marked);
    }

    /// Returns the locked item as sold out for today, and schedules its return. The caller must save it.
    public Item forToday(Item item, Instant now) {
        Instant until = stores.find(item.storeId()).orElseThrow().endOfDay(now);
        // The id has the time, so that this never waits for yesterday's deadline while that waits for the item.
        deadlines.set(EXPIRY, item.storeId() + "/" + until.getEpochSecond() + "/" + item.sku(), until);
        return item.soldOut(until, now);
    }

    /// Puts the item that the deadline names back on sale, unless it has been marked for longer.
    public void expire(String deadlineId, Instant now) {
        String[] parts = deadlineId.split("/", 3);
        for (Item item :
                items.lock(UUID.fromString(parts[0]), List.of(parts[2])).values()) {
            if (item.isMissing() && !item.isMissingAt(now)) {
                items.save(item.storeId(), List.of(item.missing(null, now)));
            }
        }
    }
}
