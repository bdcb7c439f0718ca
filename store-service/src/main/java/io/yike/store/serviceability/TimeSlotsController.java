package io.yike.store.serviceability;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.store.api.TimeSlotsApi;
import io.yike.contracts.store.model.FulfilmentJson;
import io.yike.contracts.store.model.TimeSlotsJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.StoreScope;
import io.yike.store.wire.OwnStores;
import io.yike.store.wire.Wire;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TimeSlotsController implements TimeSlotsApi {

    private final ListTimeSlots listTimeSlots;
    private final CurrentCaller currentCaller;

    TimeSlotsController(ListTimeSlots listTimeSlots, CurrentCaller currentCaller) {
        this.listTimeSlots = listTimeSlots;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<TimeSlotsJson> listTimeSlots(
            Double lat,
            Double lng,
            String datum,
            @Nullable FulfilmentJson fulfilment,
            @Nullable UUID onlyStoreId,
            @Nullable Boolean ownStores,
            @Nullable UUID chainId,
            @Nullable OffsetDateTime packedFrom) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT, Role.AGENT, Role.PLATFORM, Role.OPERATOR, Role.SERVICE);
        if (chainId != null) {
            caller.require(Role.OPERATOR, Role.SERVICE);
        }
        ListTimeSlots.TimeSlots found = listTimeSlots.list(
                Wire.datum(datum).toWgs84(lat, lng),
                fulfilment == null ? Fulfilment.DELIVERY : WireValues.constant(Fulfilment.class, fulfilment.getValue()),
                StoreScope.of(chainId == null ? OwnStores.chainOf(caller, ownStores) : chainId),
                onlyStoreId,
                packedFrom == null ? null : packedFrom.toInstant());
        return ResponseEntity.ok(new TimeSlotsJson(
                        found.asSoonAsPossible(),
                        found.slots().stream()
                                .map(slot ->
                                        new TimeWindowJson(WireValues.time(slot.start()), WireValues.time(slot.end())))
                                .toList())
                .noDeliveryReason(Wire.noDeliveryReason(found.noDelivery())));
    }
}
