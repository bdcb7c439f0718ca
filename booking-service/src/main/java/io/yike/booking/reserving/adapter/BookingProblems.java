package io.yike.booking.reserving.adapter;

import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.LineRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.PaymentRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.ReportedTimeRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitRefusal;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.FairUse;
import io.yike.booking.wire.Refusals;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps booking refusals to HTTP problem responses.
final class BookingProblems {

    private BookingProblems() {}

    /// Returns the decision's booking. Throws a problem if the booking does not exist or the request was refused.
    static Booking bookingOrThrow(Optional<Decision> decision) {
        return bookingOrThrow(decision.orElseThrow(Refusals::notFound));
    }

    static Booking bookingOrThrow(Decision decision) {
        return switch (decision) {
            case Decision.Changed(Booking booking, var _) -> booking;
            case Decision.Ignored(Booking booking) -> booking;
            case Decision.Denied(BookingRefusal why) -> throw refused(why);
        };
    }

    /// Returns a refusal's problem code; null for no refusal.
    static @Nullable String code(@Nullable BookingRefusal refusal) {
        return refusal == null ? null : refused(refusal).problem().code();
    }

    static ProblemException refused(BookingRefusal refusal) {
        return switch (refusal) {
            case StateRefusal why -> refused(why);
            case BookingRefusal.LoanRefusal why -> refused(why);
            case BookingRefusal.BadLine(var why, int line) -> refused(why, "lines[" + line + "].");
            case BookingRefusal.BadTime(var why, int _) -> refused(why);
            case BookingRefusal.TooEarly(var freeFrom) ->
                new ProblemException(Problem.conflict(
                        "too_early",
                        "It is too early for the hand-out",
                        new FieldProblem("units", "free_from", freeFrom.toString())));
            case BookingRefusal.ReservedAlready(var bookingId) ->
                new ProblemException(Problem.conflict(
                        "reserved_already",
                        "The borrower has reserved this tool",
                        new FieldProblem("besidesReservation", "booking_id", bookingId.toString())));
            case BookingRefusal.BorrowerExists(var residentIds) ->
                new ProblemException(Problem.conflict(
                        "borrower_exists",
                        "The person may have a record already",
                        residentIds.stream()
                                .map(id -> new FieldProblem("newBorrower", "resident_id", id.toString()))
                                .toArray(FieldProblem[]::new)));
            case BookingRefusal.Taken(var next) -> taken(next);
            case BookingRefusal.FairUseViolated(var why) -> refused(why);
            case BookingRefusal.VisitRefused(var why) -> VisitWire.refused(why);
            case PaymentRefusal why ->
                switch (why) {
                    case PAYMENT_REQUIRED ->
                        Refusals.unprocessable("payment_required", "The booking requires a payment", "payment");
                    case PAYMENT_METHOD_NOT_OFFERED ->
                        Refusals.unprocessable(
                                "payment_method_not_offered", "The payment method is not available", "payment.method");
                };
            case BookingRefusal.TermsChanged(var kept) -> termsChanged(kept);
            case BookingRefusal.CostsMore(var extraFee) -> costsMore(extraFee);
            case UnitRefusal why ->
                switch (why) {
                    case UNIT_IS_OUT -> Refusals.conflict("unit_is_out", "The unit has not been returned yet", "units");
                    case UNIT_NEEDED -> Refusals.conflict("unit_needed", "Another booking needs the unit", "units");
                };
            case ReportedTimeRefusal why ->
                switch (why) {
                    case HAPPENED_AT_INVALID ->
                        Refusals.unprocessable("happened_at_invalid", "The reported time is not valid", "happenedAt");
                };
            case BookingRefusal.UnitUnknown(int index) ->
                Refusals.unprocessable("unit_unknown", "The unit is not part of this booking", "units[" + index + "]");
        };
    }

    private static ProblemException refused(StateRefusal why) {
        return Refusals.conflict(
                WireValues.wireValue(why),
                switch (why) {
                    case BOOKING_ENDED -> "The booking has ended";
                    case BOOKING_BEGUN -> "The booking has already started";
                    case BOOKING_NOT_BEGUN -> "The booking has not started";
                    case BOOKING_NOT_CONFIRMED -> "The booking is not confirmed";
                    case BOOKING_NOT_REQUESTED -> "The booking is not awaiting approval";
                    case PRICE_DIFFERS -> "The price cannot change while the booking is being paid";
                    case NOT_CHANGEABLE -> "The booking has started or ended";
                    case NOTHING_TO_CORRECT -> "The booking has no such step to correct";
                });
    }

    private static ProblemException refused(BookingRefusal.LoanRefusal why) {
        String code = WireValues.wireValue(why);
        return switch (why) {
            case BORROWER_UNKNOWN -> Refusals.unprocessable(code, "The facility has no such borrower", "residentId");
            case UNIT_OUT_OF_SERVICE -> Refusals.conflict(code, "The unit is damaged or retired", "units");
            case LOAN_DATES_INVALID -> Refusals.unprocessable(code, "The dates of the loan are not possible", "dueOn");
            case NOT_RENEWABLE -> Refusals.conflict(code, "The booking is not a running loan that counts in days");
            case RENEWALS_USED -> Refusals.conflict(code, "The loan has no renewal left");
            case RENEWAL_OVERDUE -> Refusals.conflict(code, "Only staff can renew an overdue loan");
            case RENEWAL_CHANGED -> Refusals.conflict(code, "The renewal would end at another time", "end");
        };
    }

    /// The change costs more than the caller agreed to. A field problem carries the current price.
    private static ProblemException costsMore(Money extraFee) {
        return new ProblemException(Problem.conflict(
                "price_differs",
                "The change increases the price",
                new FieldProblem("payment", "price_differs", null),
                new FieldProblem("costsAtMost", "costs_now", String.valueOf(extraFee.amount()))));
    }

    /// The cancellation fee is higher than the caller agreed to. A field problem carries the current fee.
    private static ProblemException termsChanged(Money kept) {
        return new ProblemException(Problem.conflict(
                "terms_changed",
                "The fee is higher than keptAtMost",
                new FieldProblem("keptAtMost", "terms_changed", null),
                new FieldProblem("keptAtMost", "kept_now", String.valueOf(kept.amount()))));
    }

    /// Returns the problem for a line that cannot be booked at any time.
    ///
    /// @param field the path of the line, ending with a dot; or empty
    static ProblemException refused(LineRefusal why, String field) {
        return switch (why) {
            case RESOURCE_UNKNOWN ->
                Refusals.unprocessable("resource_unknown", "The resource does not exist here", field + "resourceId");
            case RESOURCE_TWICE ->
                Refusals.unprocessable("resource_twice", "The resource is listed twice", field + "resourceId");
            case RESOURCE_RETIRED ->
                Refusals.unprocessable("resource_retired", "The resource is retired", field + "resourceId");
            case QUANTITY_TOO_LARGE ->
                Refusals.unprocessable(
                        "quantity_too_large", "The quantity exceeds what is available", field + "quantity");
            case TOO_MANY_PEOPLE ->
                Refusals.unprocessable("too_many_people", "The number of people exceeds the capacity", "people");
            case GROUP_REQUIRED ->
                Refusals.unprocessable(
                        "group_required", "The resource is restricted to certain groups", field + "resourceId");
        };
    }

    static ProblemException refused(TimeRefusal why) {
        return Refusals.unprocessable(
                WireValues.wireValue(why),
                switch (why) {
                    case TOO_SHORT -> "The booking is too short";
                    case TOO_LONG -> "The booking is too long";
                    case NOT_ON_A_STEP -> "The time is not aligned to the booking step";
                    case TOO_SOON -> "The booking starts too soon";
                    case TOO_FAR_AHEAD -> "The booking starts too far ahead";
                    case CLOSED -> "The facility is closed at that time";
                    case BLACKED_OUT -> "The resource is blocked at that time";
                },
                switch (why) {
                    case TOO_SHORT, TOO_LONG -> "end";
                    case NOT_ON_A_STEP, TOO_SOON, TOO_FAR_AHEAD, CLOSED, BLACKED_OUT -> "start";
                });
    }

    /// A fair-use rule refuses the booking. A field problem carries the time at which the restriction ends.
    private static ProblemException refused(FairUse.Violation why) {
        String code = WireValues.wireValue(why.rule());
        List<FieldProblem> fields = new ArrayList<>(List.of(new FieldProblem("start", code, null)));
        if (why.rule() != FairUse.Rule.LOAN_OVERDUE) {
            fields.add(
                    new FieldProblem("start", "lifts_at", why.restrictedUntil().toString()));
        }
        return new ProblemException(Problem.unprocessable(
                code,
                switch (why.rule()) {
                    case WEEKLY_LIMIT_REACHED -> "The weekly booking limit is reached";
                    case COOLING_DOWN -> "Booking is suspended after no-shows";
                    case KEPT_FOR_A_GROUP -> "The rest of that day is reserved for a group";
                    case LOAN_OVERDUE -> "The resident has an overdue loan";
                    case UNIT_LIMIT_REACHED -> "The resident may not book more units at that time";
                },
                fields.toArray(FieldProblem[]::new)));
    }

    /// The time is already booked. The field problems list the next free times.
    private static ProblemException taken(List<Span> next) {
        List<FieldProblem> fields = new ArrayList<>();
        fields.add(new FieldProblem("start", "taken", null));
        next.forEach(span -> fields.add(new FieldProblem("start", "next_free", span.start() + "/" + span.end())));
        return new ProblemException(Problem.conflict(
                "taken", "The resource is already booked at that time", fields.toArray(FieldProblem[]::new)));
    }
}
