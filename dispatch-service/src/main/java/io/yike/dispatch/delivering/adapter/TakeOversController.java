package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.TakeOversApi;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.OwnDeliveryJson;
import io.yike.dispatch.delivering.ActOnDelivery;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.StoreDeliveries;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.wire.Access;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.time.Clock;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;

/// Lets a store take over a delivery that has no courier.
@RestController
class TakeOversController implements TakeOversApi {

    private final ActOnDelivery actOnDelivery;
    private final DeliveryAccess access;
    private final Deliveries deliveries;
    private final StoreDeliveries storeDeliveries;
    private final DeliveryViews views;
    private final Clock clock;
    private final StoresApi stores;

    TakeOversController(
            ActOnDelivery actOnDelivery,
            DeliveryAccess access,
            Deliveries deliveries,
            StoreDeliveries storeDeliveries,
            DeliveryViews views,
            Clock clock,
            ServiceClients clients) {
        this.actOnDelivery = actOnDelivery;
        this.access = access;
        this.deliveries = deliveries;
        this.storeDeliveries = storeDeliveries;
        this.views = views;
        this.clock = clock;
        this.stores = clients.create(StoresApi.class, "store-service");
    }

    @Override
    public ResponseEntity<DeliveryJson> takeOverDelivery(UUID deliveryId) {
        access.requireStoreAccess(deliveryId);
        DeliveryOrder order =
                deliveries.find(deliveryId).orElseThrow(Access::notFound).order();
        boolean deliversNow = order.allowsOwnDelivery() || hasOwnDelivery(order.storeId());
        Delivery delivery = Refusals.resultOf(actOnDelivery.changeOrRollBack(
                () -> deliveries.findLocked(deliveryId).orElseThrow(Access::notFound),
                locked -> storeDeliveries.takeOver(locked, deliversNow, access.actor(locked), clock.instant())));
        return ResponseEntity.ok(views.of(delivery));
    }

    /// Reads the store's current setting. Without an answer, the setting of the order applies.
    private boolean hasOwnDelivery(UUID storeId) {
        try {
            var store = stores.getStore(storeId).getBody();
            return store != null && store.getOwnDelivery() != null && store.getOwnDelivery() != OwnDeliveryJson.NEVER;
        } catch (HttpClientErrorException | ServiceUnavailable _) {
            return false;
        }
    }
}
