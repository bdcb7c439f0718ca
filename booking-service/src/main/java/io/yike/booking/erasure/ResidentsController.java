package io.yike.booking.erasure;

import io.yike.booking.wire.Prices;
import io.yike.contracts.booking.api.ResidentsApi;
import io.yike.contracts.booking.model.UnderWayJson;
import io.yike.contracts.booking.model.UnderWayListJson;
import io.yike.contracts.booking.model.UpcomingBookingJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Serves order-service when it checks whether a resident can be erased, or exports the resident's data.
@RestController
class ResidentsController implements ResidentsApi {

    private final PersonalData personalData;
    private final ErasureCosts costs;
    private final CurrentCaller currentCaller;
    private final JsonMapper json;

    ResidentsController(PersonalData personalData, ErasureCosts costs, CurrentCaller currentCaller, JsonMapper json) {
        this.personalData = personalData;
        this.costs = costs;
        this.currentCaller = currentCaller;
        this.json = json;
    }

    @Override
    public ResponseEntity<UnderWayListJson> listUnderWay(UUID residentId) {
        currentCaller.get().require(Role.SERVICE);
        return ResponseEntity.ok(new UnderWayListJson(personalData.ongoingUses(residentId).stream()
                        .map(it -> new UnderWayJson(UnderWayJson.WhatEnum.fromValue(it.kind()), it.id())
                                .until(it.until() == null ? null : WireValues.time(it.until())))
                        .toList())
                .upcoming(costs.cancellations(residentId).stream()
                        .map(it -> new UpcomingBookingJson(
                                        it.bookingId(),
                                        it.name(),
                                        WireValues.time(it.start()),
                                        Prices.of(it.terms()
                                                .refund()
                                                .plus(it.terms().deposit())),
                                        Prices.of(it.terms().kept()))
                                .secondName(it.secondName()))
                        .toList()));
    }

    @Override
    public ResponseEntity<Map<String, Object>> getResidentRecord(UUID residentId) {
        currentCaller.get().require(Role.SERVICE);
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(json.readValue(personalData.exportAsJson(residentId), new TypeReference<>() {}));
    }
}
