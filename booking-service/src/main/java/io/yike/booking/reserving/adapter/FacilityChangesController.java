package io.yike.booking.reserving.adapter;

import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.wire.ResourceWire;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeLog;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.FacilityChangesApi;
import io.yike.contracts.booking.model.FacilityChangesJson;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class FacilityChangesController implements FacilityChangesApi {

    private final ChangeLog log;
    private final Facilities facilities;
    private final Resources resources;
    private final Bookings bookings;
    private final BookingWire wire;
    private final CurrentCaller currentCaller;
    private final ResourceWire resourceWire;

    FacilityChangesController(
            ChangeLog log,
            Facilities facilities,
            Resources resources,
            Bookings bookings,
            BookingWire wire,
            CurrentCaller currentCaller,
            ResourceWire resourceWire) {
        this.log = log;
        this.facilities = facilities;
        this.resources = resources;
        this.bookings = bookings;
        this.wire = wire;
        this.currentCaller = currentCaller;
        this.resourceWire = resourceWire;
    }

    /// The rows are read after the revision, so the next response repeats whatever changes meanwhile.
    @Override
    public ResponseEntity<FacilityChangesJson> getFacilityChanges(UUID facilityId, @Nullable String since) {
        Caller caller = currentCaller.get();
        caller.require(Role.KEEPER, Role.OPERATOR);
        Refusals.requireKeeper(
                caller,
                facilities.find(facilityId).orElseThrow(Refusals::notFound).id());
        ChangeLog.Changes changes = log.since(facilityId, since);
        return ResponseEntity.ok(new FacilityChangesJson(
                changes.revision(),
                changes.isComplete(),
                changes.bookingIds().isEmpty() ? List.of() : wire.wire(bookings.findAll(changes.bookingIds())),
                changes.resourceIds().isEmpty()
                        ? List.of()
                        : resourceWire.wire(resources.findAll(changes.resourceIds()))));
    }
}
