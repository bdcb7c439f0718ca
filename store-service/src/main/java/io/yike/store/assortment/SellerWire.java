package io.yike.store.assortment;

import static io.yike.kit.wire.WireValues.timeOrNull;

import io.yike.contracts.store.model.SellerJson;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.registering.domain.Seller;
import io.yike.store.registering.domain.Store;
import io.yike.store.registering.wire.ProfileWire;
import io.yike.store.wire.Wire;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Converts stores to their public JSON form.
@Component
class SellerWire {

    private final StoresInReach inReach;
    private final Clock clock;

    SellerWire(StoresInReach inReach, Clock clock) {
        this.inReach = inReach;
        this.clock = clock;
    }

    /// Converts a store that serves the place, with its distance and promise.
    ///
    /// @param promises the result of [StoresInReach#promises]
    SellerJson serving(StoreShelf shelf, Coordinate place, Fulfilment fulfilment, Map<UUID, Integer> promises) {
        SellerJson wire = seller(shelf.store())
                .openNow(shelf.open())
                .noDeliveryReason(Wire.noDeliveryReason(inReach.noDeliveryReason(shelf, place, fulfilment)))
                .distanceMetres(inReach.metres(shelf, place, fulfilment));
        if (shelf.open()) {
            Integer promise = promises.get(shelf.store().id());
            wire.promiseSeconds(promise != null ? promise : inReach.estimatedPromise(shelf, place, fulfilment));
        }
        return wire;
    }

    SellerJson seller(Store store) {
        return seller(store, Seller.of(store.profile()));
    }

    SellerJson seller(Store store, Seller seller) {
        Instant now = clock.instant();
        return ProfileWire.seller(store, seller)
                .openNow(store.isOpenNow(now))
                .opensAt(timeOrNull(StoresInReach.opensAt(store, now).orElse(null)));
    }
}
