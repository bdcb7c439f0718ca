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
        long aboveDefault = 0;
        for (Map.Entry<String, Need> line : wanted.needs().entrySet()) {
            Need need = line.getValue();
            ShelfItem found = outlet.find(line.getKey());
            ShelfItem item = found != null && need.fits(found) && wanted.terms().allows(found) ? found : null;
            PassedOver unsellable = item == null
                    ? PassedOver.ITEM_NOT_CARRIED
                    : Ranking.reasonAgainstSelling(item.capability(), item.restriction(), outlet.store(), at);
            int there = 0;
            if (item != null && unsellable == null) {
                int spare = item.spare(outlet.store().profile().safetyStock());
                there = need.coveredBy(spare - takenUnderOtherCodes(outlet, wanted, line.getKey(), item, missing));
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
                price += need.cost(item.price(), there);
                if (need.byDefault()) {
                    aboveDefault += need.dearerBy(item.price(), there);
                } else {
                    dearer += need.dearerBy(item.price(), there);
                }
            }
        }
        if (soldOut) {
            return against(PassedOver.ITEM_SOLD_OUT);
        }
        if (currency == null) {
            return lacking == null ? UNSEEN : against(lacking);
        }
        boolean isTooExpensive =
                (dearer > 0 || aboveDefault > 0) && !outlet.store().id().equals(wanted.quotedStoreId());
        return new Goods(isTooExpensive ? PassedOver.PRICE_HIGHER : null, new Money(price, currency), missing);
    }

    /// Returns the stock that earlier lines take, which name the same item by another code.
    private static int takenUnderOtherCodes(
            Outlet outlet, Wanted wanted, String code, ShelfItem item, Map<String, Integer> missing) {
        if (item.label().barcodes().isEmpty()
                && !code.startsWith("0")
                && !wanted.needs().firstKey().startsWith("0")) {
            return 0;
        }
        String sku = outlet.skuOf(code);
        int taken = 0;
        for (Map.Entry<String, Need> earlier : wanted.needs().headMap(code).entrySet()) {
            if (outlet.skuOf(earlier.getKey()).equals(sku)) {
                Need need = earlier.getValue();
                taken += need.stockFor(need.pieces() - missing.getOrDefault(earlier.getKey(), 0));
            }
        }
        return taken;
    }

    private static PassedOver because(@Nullable PassedOver unsellable) {
        return unsellable == null ? PassedOver.ITEM_SOLD_OUT : unsellable;
    }
}
