package io.yike.booking.reserving.desk;

import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.reserving.AccessCodes;
import io.yike.booking.reserving.BookingNotices;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.ConfirmBooking;
import io.yike.booking.reserving.Disruptions;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Visit;
import io.yike.booking.visits.domain.VisitRefusal;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records a worker's steps of a visit: the departure, and then the arrival or the resident's absence. Each step
/// returns empty if the booking is not a visit, or its visit is deleted.
///
/// There is no code for finishing a visit. A worker in the home could demand it, and a withheld code would need a
/// dispute process.
@Component
public class AttendVisit {

    private final Bookings bookings;
    private final Disruptions disruptions;
    private final Visits visits;
    private final ChangeBooking changeBooking;
    private final HandOutUnits handOutUnits;
    private final AccessCodes codes;
    private final Payments<Payment> payments;
    private final BookingNotices notices;
    private final Clock clock;
    private final ConfirmBooking confirmBooking;

    AttendVisit(
            Bookings bookings,
            Disruptions disruptions,
            Visits visits,
            ChangeBooking changeBooking,
            HandOutUnits handOutUnits,
            AccessCodes codes,
            Payments<Payment> payments,
            BookingNotices notices,
            Clock clock,
            ConfirmBooking confirmBooking) {
        this.confirmBooking = confirmBooking;
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.visits = visits;
        this.changeBooking = changeBooking;
        this.handOutUnits = handOutUnits;
        this.codes = codes;
        this.payments = payments;
        this.notices = notices;
        this.clock = clock;
    }

    /// Assigns the caller as the worker, in place of any colleague, and notifies the resident.
    @Transactional
    public Optional<Decision> depart(UUID bookingId, String subject, @Nullable String name) {
        return locked(bookingId, (booking, visit) -> {
            Instant now = clock.instant();
            if (visit.isAssignedTo(subject) && !(booking.state() instanceof BookingState.Ended)) {
                return new Decision.Ignored(booking);
            }
            return findRefusal(booking, Visit.departureFrom(booking.span()), now)
                    .orElseGet(() -> {
                        visits.assign(bookingId, new Visit.Worker(subject, name, now));
                        notices.publishWorkerDeparted(bookingId, name);
                        return new Decision.Ignored(bookings.find(bookingId).orElseThrow());
                    });
        });
    }

    /// Records the cash that the assigned worker has received. It approves no booking and no move.
    @Transactional
    public Optional<Decision> takeCash(UUID bookingId, String subject) {
        return locked(bookingId, (booking, visit) -> {
            if (!visit.isAssignedTo(subject)) {
                return denied(new VisitRefusal.NotTheWorker());
            }
            return booking.state() instanceof BookingState.Requested
                    ? new Decision.Denied(StateRefusal.BOOKING_NOT_CONFIRMED)
                    : confirmBooking
                            .confirm(bookingId, new ConfirmBooking.PaymentChoice(Method.CASH, ""), true)
                            .orElseThrow();
        });
    }

    /// Whether this login has left for the visit, and has not been replaced.
    public boolean isAssigned(UUID bookingId, String subject) {
        return visits.find(bookingId)
                .filter(visit -> visit.isAssignedTo(subject))
                .isPresent();
    }

    /// Starts the visit. A wrong code is counted, so the caller must commit a refusal too.
    ///
    /// @param isOperator an operator who is not the worker needs no code, for a resident who cannot show it
    @Transactional
    public Optional<Decision> arrive(
            UUID bookingId, HandOutUnits.Request request, @Nullable String code, boolean isOperator) {
        return locked(bookingId, (booking, visit) -> {
            Optional<VisitRefusal> refusal = visit.isAssignedTo(request.actor())
                    ? checkCode(booking, visit, code)
                    : isOperator ? Optional.empty() : Optional.of(new VisitRefusal.NotTheWorker());
            return refusal.map(AttendVisit::denied)
                    .orElseGet(() -> handOutUnits.handOut(bookingId, request).orElseThrow());
        });
    }

    /// Ends the visit as a no-show. It is cancelled for free instead if the resident could not expect the worker on
    /// time: the worker left late, or a delay was announced.
    @Transactional
    public Optional<Decision> reportAbsence(UUID bookingId, String subject) {
        return locked(bookingId, (booking, visit) -> {
            Instant now = clock.instant();
            if (!visit.isAssignedTo(subject)) {
                return denied(new VisitRefusal.NotTheWorker());
            }
            if (booking.state() instanceof BookingState.NoShow || visit.isWorkerAbsent()) {
                return new Decision.Ignored(booking);
            }
            return findRefusal(booking, Visit.absenceFrom(booking.span()), now)
                    .orElseGet(() -> changeBooking.saveDecision(
                            booking,
                            Cause.NO_SHOW_DEADLINE,
                            visit.hasDepartedLate(booking.span()) || disruptions.isDelayed(bookingId)
                                    ? booking.cancel(now, true)
                                    : booking.markNoShow(now)));
        });
    }

    /// Returns the booking's visit if this worker may read its address now.
    public Optional<Visit> findForWorker(Booking booking, String subject) {
        boolean isUnderWay = !(booking.state() instanceof BookingState.Ended)
                && clock.instant().isBefore(Visit.addressUntil(booking.span()));
        return visits.find(booking.id()).filter(visit -> isUnderWay && visit.isAssignedTo(subject));
    }

    /// Whether the arrival needs the resident's code. The code keeps a worker who never came from earning money that
    /// was paid online. A resident for whom another person booked may have no way to show it.
    public static boolean needsCode(Booking booking, Visit visit, List<Payment> ofBooking) {
        return booking.state() instanceof BookingState.Confirmed
                && !visit.destination().isBookedOnBehalf()
                && ofBooking.stream().anyMatch(payment -> payment.holdsFee() && payment.method() != Method.CASH);
    }

    private Optional<VisitRefusal> checkCode(Booking booking, Visit visit, @Nullable String code) {
        if (!needsCode(booking, visit, payments.lockAll(booking.id()))) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        Instant lockedUntil = visit.lockedUntil();
        if (lockedUntil != null && now.isBefore(lockedUntil)) {
            return Optional.of(new VisitRefusal.CodeLocked(now, lockedUntil));
        }
        if (codes.find(booking.id())
                .filter(issued -> issued.code().equals(code))
                .isPresent()) {
            return Optional.empty();
        }
        if (code != null) {
            visits.addWrongCode(booking.id(), now);
        }
        return Optional.of(new VisitRefusal.WrongCode());
    }

    /// Refuses a step unless the booking is confirmed, and the step's time has come.
    private static Optional<Decision> findRefusal(Booking booking, Instant allowedFrom, Instant now) {
        return switch (booking.state()) {
            case BookingState.Confirmed _ ->
                now.isBefore(allowedFrom)
                        ? Optional.of(denied(new VisitRefusal.TooEarly(allowedFrom)))
                        : Optional.empty();
            case BookingState.Held _, BookingState.Requested _ ->
                Optional.of(new Decision.Denied(StateRefusal.BOOKING_NOT_CONFIRMED));
            case BookingState.Begun _ -> Optional.of(new Decision.Denied(StateRefusal.BOOKING_BEGUN));
            case BookingState.Ended _ -> Optional.of(new Decision.Denied(StateRefusal.BOOKING_ENDED));
        };
    }

    private Optional<Decision> locked(UUID bookingId, BiFunction<Booking, Visit, Decision> step) {
        return bookings.findLocked(bookingId)
                .flatMap(booking -> visits.find(bookingId).map(visit -> step.apply(booking, visit)));
    }

    private static Decision denied(VisitRefusal why) {
        return new Decision.Denied(new BookingRefusal.VisitRefused(why));
    }
}
