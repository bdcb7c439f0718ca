package io.yike.store.routing;

import io.yike.payments.Money;
import io.yike.store.ranking.Goods;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Unlisted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An order's line as `routing.lines` stores it.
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
        @Nullable Unlisted unlisted) {

    record GoodsRow(String name, @Nullable String size, List<String> barcodes) {}

    static OrderLineRow of(RoutedOrder.Line line) {
        Goods seen = line.goods();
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
                seen == null ? null : new GoodsRow(seen.name(), seen.size(), seen.barcodes()),
                line.seenAsAgeRestricted() ? Boolean.TRUE : null,
                line.unlisted());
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
                goods == null ? null : new Goods(sku, goods.name(), goods.size(), goods.barcodes()),
                Boolean.TRUE.equals(seenAsAgeRestricted),
                unlisted);
    }
}
