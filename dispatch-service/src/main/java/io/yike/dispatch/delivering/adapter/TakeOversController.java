package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.TakeOversApi;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.OwnDeliveryJson;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.StoreDeliveries;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.wire.Access;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ServiceUnavailable;
import java.time.Clock;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;

/// Lets a store take over a delivery that has no courier.
@RestController
class TakeOversController implements TakeOversApi {

    private final DeliveryAccess access;
    private final Deliveries deliveries;
    private final StoreDeliveries storeDeliveries;
    private final DeliveryViews views;
    private final TransactionTemplate transactions;
    private final Clock clock;
    private final StoresApi stores;

    TakeOversController(
            DeliveryAccess access,
            Deliveries deliveries,
            StoreDeliveries storeDeliveries,
            DeliveryViews views,
            TransactionTemplate transactions,
            Clock clock,
            ServiceClients clients) {
        this.access = access;
        this.deliveries = deliveries;
        this.storeDeliveries = storeDeliveries;
        this.views = views;
        this.transactions = transactions;
        this.clock = clock;
        this.stores = clients.create(StoresApi.class, "store-service");
    }

    @Override
    public ResponseEntity<DeliveryJson> takeOverDelivery(UUID deliveryId) {
        access.requireStoreAccess(deliveryId);
        DeliveryOrder order =
                deliveries.find(deliveryId).orElseThrow(Access::notFound).order();
        boolean deliversNow = order.allowsOwnDelivery() || hasOwnDelivery(order.storeId());
        Delivery delivery = Objects.requireNonNull(transactions.execute(_ -> takeOver(deliveryId, deliversNow)));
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

    private Delivery takeOver(UUID deliveryId, boolean deliversNow) {
        Delivery locked = deliveries.findLocked(deliveryId).orElseThrow(Access::notFound);
        return switch (storeDeliveries.takeOver(locked, deliversNow, access.actor(locked), clock.instant())) {
            case Decision.Changed changed -> changed.delivery();
            case Decision.Ignored _ -> locked;
            case Decision.NotPossible refused -> throw Refusals.problem(refused.refusal(), "deliveryId");
        };
    }
}
