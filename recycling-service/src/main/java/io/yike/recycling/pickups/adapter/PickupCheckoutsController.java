package io.yike.recycling.pickups.adapter;

import io.yike.contracts.common.model.CheckoutJson;
import io.yike.contracts.common.model.CheckoutListJson;
import io.yike.contracts.common.model.CheckoutRequestJson;
import io.yike.contracts.recycling.api.PickupCheckoutsApi;
import io.yike.payments.paidfirst.CheckoutEndpoints;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupCheckoutsController implements PickupCheckoutsApi {

    private final CheckoutEndpoints checkouts;
    private final PickupAccess access;

    PickupCheckoutsController(CheckoutEndpoints checkouts, PickupAccess access) {
        this.checkouts = checkouts;
        this.access = access;
    }

    @Override
    public ResponseEntity<CheckoutJson> createPickupCheckout(
            String idempotencyKey, UUID pickupId, CheckoutRequestJson request) {
        return checkouts.create(
                "createPickupCheckout", idempotencyKey, access.payable(pickupId).id(), request);
    }

    @Override
    public ResponseEntity<CheckoutListJson> listPickupCheckouts(UUID pickupId) {
        return ResponseEntity.ok(checkouts.list(access.readable(pickupId).id()));
    }
}
