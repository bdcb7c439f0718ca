package io.yike.store.ranking;

import io.yike.payments.Money;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a store has of what is asked for.
///
/// @param reason why it cannot serve the order with it; null if it can
/// @param price of the pieces that are there, at the store's prices; null unless all that are required are
/// @param missing pieces by SKU; only of lines that may be reduced or dropped
record Goods(@Nullable PassedOver reason, @Nullable Money price, SortedMap<String, Integer> missing) {

    static final Goods UNSEEN = new Goods(null, null, Collections.emptySortedMap());

    static Goods against(PassedOver reason) {
        return new Goods(reason, null, Collections.emptySortedMap());
    }

    /// The store must have every piece that is required, and at least one of all; they must not cost more, in all, than
    /// the buyer pays for as many.
    static Goods on(Outlet outlet, Wanted wanted, Instant at) {
        boolean soldOut = false;
        PassedOver lacking = null;
        SortedMap<String, Integer> missing = Collections.emptySortedMap();
        String currency = null;
        long price = 0;
        long dearer = 0;
        for (Map.Entry<String, Need> line : wanted.needs().entrySet()) {
            Need need = line.getValue();
            ShelfItem item = outlet.find(line.getKey());
            PassedOver unsellable = item == null
                    ? PassedOver.ITEM_NOT_CARRIED
                    : Ranking.reasonAgainstSelling(item.capability(), item.restriction(), outlet.store(), at);
            int there = 0;
            if (item != null && unsellable == null) {
                int spare = item.available() - outlet.store().profile().safetyStock();
                there = Math.clamp(spare, 0, need.pieces());
            }
            if (there < need.required() && unsellable != null) {
                return against(unsellable);
            }
            if (there < need.pieces()) {
                soldOut |= there < need.required();
                lacking = lacking == null || lacking == PassedOver.ITEM_SOLD_OUT ? because(unsellable) : lacking;
                missing = missing.isEmpty() ? new TreeMap<>() : missing;
                missing.put(line.getKey(), need.pieces() - there);
            }
            if (item != null && there > 0) {
                currency = item.price().currency();
                price += item.price().amount() * there;
                dearer += need.dearerBy(item.price(), there);
            }
        }
        if (soldOut) {
            return against(PassedOver.ITEM_SOLD_OUT);
        }
        if (currency == null) {
            return lacking == null ? UNSEEN : against(lacking);
        }
        return new Goods(dearer > 0 ? PassedOver.PRICE_HIGHER : null, new Money(price, currency), missing);
    }

    private static PassedOver because(@Nullable PassedOver unsellable) {
        return unsellable == null ? PassedOver.ITEM_SOLD_OUT : unsellable;
    }
}
