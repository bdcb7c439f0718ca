package io.yike.store.routing.domain;

import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.ranking.Wanted.Window;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An offer with what a till is shown of its order.
///
/// @param counter whether the buyer stood in the store
public record OfferedOrder(
        Offer offer,
        boolean counter,
        Fulfilment fulfilment,
        @Nullable Window window,
        @Nullable UUID roundId) {

    public static OfferedOrder of(Offer offer, RoutedOrder order) {
        return new OfferedOrder(
                offer, order.counterStoreId() != null, order.fulfilment(), order.window(), order.roundId());
    }
}
