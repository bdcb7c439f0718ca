package io.yike.booking.reserving.adapter;

import io.yike.booking.payments.RefundParts;
import io.yike.booking.reserving.Corrections;
import io.yike.booking.reserving.desk.AttendVisit;
import io.yike.booking.reserving.desk.CorrectBooking;
import io.yike.booking.reserving.desk.UndoHandOut;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.api.BookingCorrectionsApi;
import io.yike.contracts.booking.model.BookingContactJson;
import io.yike.contracts.booking.model.BookingCorrectionJson;
import io.yike.contracts.booking.model.BookingCorrectionListJson;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.NewBookingCorrectionJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// HTTP endpoints for corrections, and for reaching a booking's resident.
@RestController
class CorrectionsController implements BookingCorrectionsApi {

    private final CorrectBooking correctBooking;
    private final Corrections corrections;
    private final RefundParts refunds;
    private final ResidentContacts contacts;
    private final BookingAccess access;
    private final BookingWire wire;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final AttendVisit attendVisit;
    private final UndoHandOut undoHandOut;

    CorrectionsController(
            CorrectBooking correctBooking,
            Corrections corrections,
            RefundParts refunds,
            ResidentContacts contacts,
            BookingAccess access,
            BookingWire wire,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            AttendVisit attendVisit,
            UndoHandOut undoHandOut) {
        this.correctBooking = correctBooking;
        this.corrections = corrections;
        this.refunds = refunds;
        this.contacts = contacts;
        this.access = access;
        this.wire = wire;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.attendVisit = attendVisit;
        this.undoHandOut = undoHandOut;
    }

    @Override
    public ResponseEntity<BookingJson> correctBooking(
            String idempotencyKey, UUID bookingId, NewBookingCorrectionJson request) {
        access.forStaff(bookingId);
        return idempotency.once(
                "correctBooking",
                idempotencyKey,
                List.of(bookingId, request),
                BookingJson.class,
                () -> ResponseEntity.status(HttpStatus.CREATED)
                        .body(VisitWire.withoutNote(
                                wire.wire(BookingProblems.bookingOrThrow(correct(bookingId, request))))));
    }

    private Decision correct(UUID bookingId, NewBookingCorrectionJson request) {
        var author = new CorrectBooking.Author(currentCaller.get().subject(), request.getNote());
        return switch (request.getAction()) {
            case SWAP_UNIT ->
                correctBooking.swapUnit(
                        bookingId,
                        required(request.getUnitId(), "unitId"),
                        required(request.getNewUnitId(), "newUnitId"),
                        Boolean.TRUE.equals(request.getDamaged()),
                        author);
            case UNDO_HAND_OUT -> undoHandOut.undo(bookingId, author);
            case UNDO_RETURN ->
                correctBooking.undoReturn(
                        bookingId, request.getUnitId(), WireValues.instantOrNull("end", request.getEnd()), author);
            case UNDO_CASH -> correctBooking.undoCash(bookingId, author);
            case EXCUSE_NO_SHOW -> correctBooking.excuseNoShow(bookingId, author);
        };
    }

    private static UUID required(@Nullable UUID unitId, String field) {
        if (unitId == null) {
            throw Refusals.unprocessable("unit_unknown", "A swap needs both units", field);
        }
        return unitId;
    }

    @Override
    public ResponseEntity<BookingCorrectionListJson> listBookingCorrections(UUID bookingId) {
        boolean isStaff = access.isStaff(access.forOwnerOrOperator(bookingId));
        return ResponseEntity.ok(new BookingCorrectionListJson(
                corrections.of(bookingId).stream()
                        .map(each -> new BookingCorrectionJson(
                                        each.id(), WireValues.wireValue(each.kind()), WireValues.time(each.at()))
                                .note(each.note())
                                .otherBookingId(each.otherBookingId())
                                .by(isStaff ? each.actor() : null))
                        .toList(),
                refunds.refundsOf(bookingId).values().stream()
                        .map(refund -> BookingWire.wire(refund, isStaff))
                        .toList()));
    }

    @Override
    public ResponseEntity<BookingContactJson> getBookingContact(UUID bookingId) {
        Booking booking = access.forStaff(bookingId);
        Caller caller = currentCaller.get();
        if (booking.isVisit()
                && !caller.has(Role.OPERATOR)
                && attendVisit.findForWorker(booking, caller.subject()).isEmpty()) {
            throw Refusals.notFound();
        }
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(contacts.read(booking, caller));
    }
}
