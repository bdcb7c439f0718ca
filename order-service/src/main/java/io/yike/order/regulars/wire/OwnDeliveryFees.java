package io.yike.order.regulars.wire;

import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.OwnDeliveryJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.problem.ProblemException;
import io.yike.order.OrderSettings;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Checks a delivery fee that a store sets itself. Do not call it in a transaction.
@Component
public class OwnDeliveryFees {

    private final StoresApi stores;
    private final String currency;

    OwnDeliveryFees(ServiceClients clients, OrderSettings settings) {
        this.stores = clients.create(StoresApi.class, "store-service");
        this.currency = settings.currency();
    }

    /// Checks that the store may set this fee.
    ///
    /// @throws ProblemException 422 unless the store always delivers itself, because the city pays couriers
    public void require(UUID storeId, Money fee, String field) {
        if (!fee.currency().equals(currency)) {
            throw Wire.refused("currency_mismatch", "The city uses another currency", field + ".currency");
        }
        if (Objects.requireNonNull(stores.getStore(storeId).getBody()).getOwnDelivery() != OwnDeliveryJson.ALWAYS) {
            throw notPossible(field);
        }
    }

    public static ProblemException notPossible(String field) {
        return Wire.refused(
                "delivery_fee_not_possible",
                "Only a store that always delivers itself can set the fee, for a delivery that it enters without a quote",
                field);
    }
}
