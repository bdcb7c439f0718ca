package io.yike.dispatch.supply;

import io.yike.contracts.dispatch.api.SupplyApi;
import io.yike.contracts.dispatch.model.SupplyAreaJson;
import io.yike.contracts.dispatch.model.SupplyJson;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class SupplyController implements SupplyApi {

    private final SupplyFeed supplyFeed;
    private final CurrentCaller currentCaller;

    SupplyController(SupplyFeed supplyFeed, CurrentCaller currentCaller) {
        this.supplyFeed = supplyFeed;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<SupplyJson> getSupply() {
        currentCaller.get().require(Role.SERVICE, Role.OPERATOR);
        SupplyFeed.Snapshot snapshot = supplyFeed.snapshot();
        return ResponseEntity.ok(new SupplyJson(snapshot.areas().stream()
                        .map(supply -> new SupplyAreaJson(
                                supply.area().geohash(),
                                Wire.point(supply.area().centre()),
                                supply.freeCouriers(),
                                supply.expectedArrival().toSeconds(),
                                WireValues.time(supply.at())))
                        .toList())
                .couriersOnShift(snapshot.couriersOnShift())
                .hasCouriers(snapshot.hasCouriers()));
    }
}
