package io.yike.order.adapter;

import io.yike.contracts.order.model.NextStoreJson;
import io.yike.contracts.order.model.NextStoreLineJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.NextStore;
import io.yike.order.ordering.domain.Order;
import io.yike.order.quoting.domain.BasketLine;
import io.yike.order.wire.Wire;
import java.util.UUID;

/// Converts the store that is suggested for an unfulfilled order to its API form.
final class NextStoreViews {

    private NextStoreViews() {}

    static NextStoreJson view(Order order, NextStore store) {
        return new NextStoreJson(
                        store.id(),
                        store.name(),
                        order.lines().stream()
                                .map(line -> line(order, line, store))
                                .toList(),
                        Wire.money(store.deliveryFee()),
                        Wire.money(store.total()),
                        WireValues.time(store.promiseAt()),
                        store.except())
                .storeSecondName(store.secondName())
                .priceDifference(Wire.moneyOrNull(store.priceDifference()));
    }

    private static NextStoreLineJson line(Order order, Line line, NextStore store) {
        BasketLine item = line.item();
        UUID seenAt = item.seenAtStoreId() == null ? order.agreement().onlyStoreId() : item.seenAtStoreId();
        return new NextStoreLineJson(
                        line.number(),
                        item.sku(),
                        item.quantity(),
                        Wire.money(store.unitPrices().get(line.number() - 1)))
                .seenAtStoreId(seenAt)
                .weightGrams(item.weightGrams());
    }
}
