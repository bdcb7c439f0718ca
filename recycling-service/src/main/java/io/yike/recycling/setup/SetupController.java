package io.yike.recycling.setup;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.recycling.api.RecyclingSetupApi;
import io.yike.contracts.recycling.model.RecyclingServicesJson;
import io.yike.contracts.recycling.model.RecyclingSetupStepJson;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class SetupController implements RecyclingSetupApi {

    private final CheckSetup checkSetup;
    private final RecyclingSettings settings;

    SetupController(CheckSetup checkSetup, RecyclingSettings settings) {
        this.checkSetup = checkSetup;
        this.settings = settings;
    }

    @Override
    public ResponseEntity<RecyclingServicesJson> getRecyclingServices() {
        SetupStatus status = checkSetup.check();
        return ResponseEntity.ok(new RecyclingServicesJson(
                        status.hasPoints(),
                        status.offersDropOffs(),
                        status.offersPickups(),
                        status.missing().stream()
                                .map(step -> RecyclingSetupStepJson.fromValue(WireValues.wireValue(step)))
                                .toList(),
                        status.itemsWithoutCrew(),
                        status.slotsWithoutCrew())
                .carryingPerFloor(new MoneyJson(settings.pickups().carryPerFloor(), settings.currency()))
                .assistedFee(new MoneyJson(settings.pickups().assisted(), settings.currency()))
                .maxPickupItems(settings.pickups().mostItems()));
    }
}
