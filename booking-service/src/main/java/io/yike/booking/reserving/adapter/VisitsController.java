package io.yike.booking.reserving.adapter;

import io.yike.booking.reserving.desk.AttendVisit;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Visit;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.VisitsApi;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.VisitAddressJson;
import io.yike.contracts.booking.model.VisitDepartureJson;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.mandates.AgentAuditLog;
import java.util.List;
import java.util.UUID;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for a worker's steps of a visit, and for its address.
@RestController
class VisitsController implements VisitsApi {

    private final AttendVisit attendVisit;
    private final Visits visits;
    private final BookingAccess access;
    private final BookingWire wire;
    private final AgentAuditLog auditLog;
    private final CurrentCaller currentCaller;

    VisitsController(
            AttendVisit attendVisit,
            Visits visits,
            BookingAccess access,
            BookingWire wire,
            AgentAuditLog auditLog,
            CurrentCaller currentCaller) {
        this.attendVisit = attendVisit;
        this.visits = visits;
        this.access = access;
        this.wire = wire;
        this.auditLog = auditLog;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<BookingJson> departForVisit(UUID bookingId, VisitDepartureJson departure) {
        access.forWorkerOr(access::forKeeper, bookingId);
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(attendVisit.depart(
                bookingId, currentCaller.get().subject(), Stripped.optional(departure.getWorkerName())))));
    }

    @Override
    public ResponseEntity<VisitAddressJson> getVisitAddress(UUID bookingId) {
        Booking booking = access.forWorkerOr(access::forOwnerOrAgent, bookingId);
        Caller caller = currentCaller.get();
        Visit visit = (access.isResidentOrAgent(booking)
                        ? visits.find(bookingId)
                        : attendVisit.findForWorker(booking, caller.subject()))
                .orElseThrow(Refusals::notFound);
        if (!caller.is(Role.RESIDENT, booking.residentId())) {
            auditLog.record(caller.subject(), List.of(booking.residentId()));
        }
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(VisitWire.address(visit.destination()));
    }

    @Override
    public ResponseEntity<BookingJson> reportVisitAbsence(UUID bookingId) {
        access.forWorkerOr(access::forKeeper, bookingId);
        return ResponseEntity.ok(wire.wire(BookingProblems.bookingOrThrow(
                attendVisit.reportAbsence(bookingId, currentCaller.get().subject()))));
    }
}
