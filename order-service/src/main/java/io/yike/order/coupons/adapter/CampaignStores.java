package io.yike.order.coupons.adapter;

import io.yike.contracts.store.client.StoresApi;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.order.wire.Wire;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Checks with store-service that the stores of a campaign exist.
@Component
class CampaignStores {

    private final StoresApi stores;

    CampaignStores(ServiceClients clients) {
        this.stores = clients.create(StoresApi.class, "store-service");
    }

    /// Refuses an unknown store that an operator adds. Other callers can name only their own store. Do not call it in
    /// a transaction.
    ///
    /// @param before the stores that the campaign has already, so that pausing it does not need store-service
    void requireKnown(Caller caller, List<UUID> requested, List<UUID> before) {
        if (!caller.has(Role.OPERATOR)) {
            return;
        }
        for (int i = 0; i < requested.size(); i++) {
            if (!before.contains(requested.get(i)) && !exists(requested.get(i))) {
                throw Wire.refused("store_unknown", "No such store", "storeIds[" + i + "]");
            }
        }
    }

    private boolean exists(UUID storeId) {
        try {
            return stores.getStore(storeId).hasBody();
        } catch (HttpClientErrorException.NotFound _) {
            return false;
        }
    }
}
