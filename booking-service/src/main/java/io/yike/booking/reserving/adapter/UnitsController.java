package io.yike.booking.reserving.adapter;

import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.facilities.wire.ResourceWire;
import io.yike.booking.reserving.desk.ManageUnits;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.UnitsApi;
import io.yike.contracts.booking.model.NewUnitJson;
import io.yike.contracts.booking.model.UnitEditJson;
import io.yike.contracts.booking.model.UnitJson;
import io.yike.kit.http.FixedFields;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class UnitsController implements UnitsApi {

    private final Resources resources;
    private final ManageUnits manageUnits;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ResourceWire resourceWire;

    UnitsController(
            Resources resources,
            ManageUnits manageUnits,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            ResourceWire resourceWire) {
        this.resources = resources;
        this.manageUnits = manageUnits;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.resourceWire = resourceWire;
    }

    @Override
    public ResponseEntity<UnitJson> addUnit(String idempotencyKey, UUID resourceId, NewUnitJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Resource items = resources.find(resourceId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, items.facilityId());
        if (items.kind() != Kind.ITEMS) {
            throw Refusals.unprocessable("not_items", "A room has no units", "resourceId");
        }
        Condition condition = request.getCondition() == null
                ? Condition.GOOD
                : WireValues.constant(Condition.class, request.getCondition().getValue());
        return idempotency.once("addUnit", idempotencyKey, List.of(resourceId, request), UnitJson.class, () -> {
            var unit = manageUnits
                    .add(items, request.getCode(), condition)
                    .orElseThrow(() -> Refusals.conflict("unit_code_taken", "Another unit has this code", "code"));
            return ResponseEntity.created(URI.create("/v1/units/" + unit.id())).body(wire(unit));
        });
    }

    @Override
    public ResponseEntity<UnitJson> editUnit(UUID unitId, UnitEditJson sent) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        var unit = manageUnits.find(unitId).orElseThrow(Refusals::notFound);
        Refusals.requireKeeper(caller, unit.facilityId());
        FixedFields.requireUnchanged(wire(unit), "code");
        UnitEditJson edit = OmittedFields.keep(sent, wire(unit));
        manageUnits
                .edit(
                        unit,
                        WireValues.constant(Condition.class, edit.getCondition().getValue()),
                        edit.getRetired(),
                        Boolean.TRUE.equals(edit.getLost()))
                .ifPresent(why -> {
                    throw switch (why) {
                        case UNIT_NEEDED -> Refusals.conflict("unit_needed", "Bookings need this unit", "retired");
                        case UNIT_IS_OUT -> Refusals.conflict("unit_is_out", "The unit is handed out", "retired");
                    };
                });
        return ResponseEntity.ok(wire(manageUnits.find(unitId).orElseThrow(Refusals::notFound)));
    }

    private UnitJson wire(Unit unit) {
        return resourceWire.wire(resources.find(unit.resourceId()).orElseThrow()).getUnits().stream()
                .filter(each -> each.getUnitId().equals(unit.id()))
                .findFirst()
                .orElseThrow();
    }
}
