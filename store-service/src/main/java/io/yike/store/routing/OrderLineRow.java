package io.yike.store.routing;

import io.yike.payments.Money;
import io.yike.store.ranking.Goods;
import io.yike.store.ranking.SaleConditions;
import io.yike.store.ranking.SeenItem;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Unlisted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order's line as `routing.lines` stores it.
///
/// @param goods the item that the buyer chose
/// @param pricedWith the item with which a line without `goods` was priced
/// @param conditions null if there are none, and in rows of earlier releases
record OrderLineRow(
        int line,
        String sku,
        int quantity,
        long amount,
        String currency,
        boolean changeable,
        @Nullable Long atMost,
        @Nullable Integer grams,
        @Nullable Boolean limitByDefault,
        @Nullable GoodsRow goods,
        @Nullable Boolean seenAsAgeRestricted,
        @Nullable Unlisted unlisted,
        @Nullable GoodsRow pricedWith,
        @Nullable ConditionsRow conditions,
        @Nullable String counterName) {

    /// The [SaleConditions] other than the age limit.
    record ConditionsRow(
            @Nullable Licence stated,
            @Nullable Licence ofCategory,
            boolean counterOnly,
            @Nullable Capability capability) {

        static final ConditionsRow NONE = new ConditionsRow(null, null, false, null);

        static ConditionsRow of(SaleConditions conditions) {
            Restriction legal = conditions.restriction();
            return new ConditionsRow(legal.stated(), legal.ofCategory(), legal.counterOnly(), conditions.capability());
        }

        SaleConditions toConditions(boolean hasAgeLimit) {
            return new SaleConditions(new Restriction(stated, ofCategory, counterOnly, hasAgeLimit), capability);
        }
    }

    /// Stored [Goods].
    ///
    /// @param sku null in rows of earlier releases, where it is the line's
    record GoodsRow(
            String name,
            @Nullable String size,
            List<String> barcodes,
            @Nullable String sku,
            Goods.@Nullable Origin origin) {

        static GoodsRow of(Goods goods) {
            return new GoodsRow(goods.name(), goods.size(), goods.barcodes(), goods.sku(), goods.origin());
        }

        Goods toGoods(String orderedSku) {
            return new Goods(sku == null ? orderedSku : sku, name, size, barcodes).from(origin);
        }
    }

    static OrderLineRow of(RoutedOrder.Line line) {
        SeenItem seen = line.seen();
        SaleConditions conditions = seen == null ? SaleConditions.NONE : seen.conditions();
        return new OrderLineRow(
                line.line(),
                line.sku(),
                line.quantity(),
                line.unitPrice().amount(),
                line.unitPrice().currency(),
                line.changeable(),
                line.storePriceAtMost() == null ? null : line.storePriceAtMost().amount(),
                line.grams(),
                line.limitByDefault() ? Boolean.TRUE : null,
                seen != null && seen.isChosen() ? GoodsRow.of(seen.goods()) : null,
                conditions.needAgeCheck() ? Boolean.TRUE : null,
                line.unlisted(),
                seen != null && !seen.isChosen() ? GoodsRow.of(seen.goods()) : null,
                conditions.equals(SaleConditions.NONE) ? null : ConditionsRow.of(conditions),
                line.counterName());
    }

    RoutedOrder.Line toLine() {
        return new RoutedOrder.Line(
                line,
                sku,
                quantity,
                new Money(amount, currency),
                changeable,
                atMost == null ? null : new Money(atMost, currency),
                grams,
                Boolean.TRUE.equals(limitByDefault),
                seen(),
                unlisted,
                counterName);
    }

    private @Nullable SeenItem seen() {
        SaleConditions all = (conditions == null ? ConditionsRow.NONE : conditions)
                .toConditions(Boolean.TRUE.equals(seenAsAgeRestricted));
        if (goods != null) {
            return new SeenItem(goods.toGoods(sku), all, true);
        }
        return pricedWith == null ? null : new SeenItem(pricedWith.toGoods(sku).orderedAs(sku), all, false);
    }
}
