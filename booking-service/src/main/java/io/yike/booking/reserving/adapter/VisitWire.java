package io.yike.booking.reserving.adapter;

import io.yike.booking.payments.Payment;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.desk.AttendVisit;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.visits.domain.Destination;
import io.yike.booking.visits.domain.Visit;
import io.yike.booking.visits.domain.VisitRefusal;
import io.yike.booking.wire.Refusals;
import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.BookingVisitJson;
import io.yike.contracts.booking.model.NewVisitJson;
import io.yike.contracts.booking.model.VisitAddressJson;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.wire.WireValues;
import io.yike.travel.Datum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Maps visits and their refusals to and from their API types.
final class VisitWire {

    private VisitWire() {}

    static Destination destination(NewVisitJson wire, boolean isBookedOnBehalf) {
        GeoPointJson point = wire.getPoint();
        return new Destination(
                Datum.convert(point.getLat(), point.getLng(), point.getDatum()),
                Stripped.text(wire.getAddress(), "visit.address"),
                wire.getPhone() == null ? null : callable(wire.getPhone()),
                Stripped.optional(wire.getNote()),
                isBookedOnBehalf);
    }

    private static String callable(String e164) {
        return PhoneNumbers.callable(e164)
                .orElseThrow(() -> new ProblemException(
                        Problem.malformed("visit.phone", "malformed", "must be a phone number that can exist")));
    }

    static VisitAddressJson address(Destination destination) {
        return new VisitAddressJson(
                        new GeoPointJson(
                                        destination.point().latitude(),
                                        destination.point().longitude())
                                .datum(GeoPointJson.DatumEnum.WGS84),
                        destination.address())
                .phone(destination.phone());
    }

    /// @param visit null once it is deleted
    /// @param subject the caller's
    static BookingVisitJson visit(Booking booking, @Nullable Visit visit, List<Payment> payments, String subject) {
        if (visit == null) {
            return new BookingVisitJson();
        }
        Visit.Worker worker = visit.worker();
        return new BookingVisitJson()
                .distanceMetres(visit.distanceMetres())
                .note(visit.destination().note())
                .workerName(worker == null ? null : worker.name())
                .departedAt(worker == null ? null : WireValues.time(worker.departedAt()))
                .assignedToCaller(visit.isAssignedTo(subject) ? true : null)
                .needsCode(AttendVisit.needsCode(booking, visit, payments) ? true : null)
                .unpaidNoShow(CounterPayments.isUnpaidNoShow(booking, payments) ? true : null)
                .workerAbsent(visit.isWorkerAbsent() ? true : null);
    }

    /// Removes a visit's note from a response that is stored under an idempotency key, where no erasure would find it.
    static BookingJson withoutNote(BookingJson booking) {
        BookingVisitJson visit = booking.getVisit();
        return visit == null ? booking : booking.visit(visit.note(null));
    }

    static ProblemException refused(VisitRefusal refusal) {
        return switch (refusal) {
            case VisitRefusal.AddressRequired() ->
                Refusals.unprocessable("visit_required", "The service needs an address", "visit");
            case VisitRefusal.NotPossible(String field) -> Refusals.visitNotPossible(field);
            case VisitRefusal.OutsideArea(int distance, int radius) ->
                new ProblemException(Problem.unprocessable(
                        "outside_visit_area",
                        "The address is outside the area of the service",
                        new FieldProblem("visit.point", "distance_metres", String.valueOf(distance)),
                        new FieldProblem("visit.point", "visit_metres", String.valueOf(radius))));
            case VisitRefusal.SubstituteOutsideArea() ->
                Refusals.unprocessable(
                        "outside_visit_area", "The address is outside the area of the service", "resourceId");
            case VisitRefusal.TooEarly(var allowedFrom) ->
                new ProblemException(Problem.conflict(
                        "too_early",
                        "It is too early for this step",
                        new FieldProblem("start", "allowed_from", allowedFrom.toString())));
            case VisitRefusal.NotTheWorker() ->
                Refusals.conflict("not_the_worker", "The caller is not the worker of this visit");
            case VisitRefusal.WrongCode() ->
                Refusals.unprocessable("wrong_code", "The arrival code is missing or wrong", "code");
            case VisitRefusal.CodeLocked(var now, var until) -> Refusals.doorLocked(until, now);
        };
    }
}
