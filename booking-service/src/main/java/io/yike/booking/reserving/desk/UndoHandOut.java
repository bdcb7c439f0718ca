package io.yike.booking.reserving.desk;

import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.payments.RefundParts;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.ClaimUnits;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.Corrections;
import io.yike.booking.reserving.Corrections.Correction;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.Disruptions;
import io.yike.booking.reserving.FreedTimes;
import io.yike.booking.reserving.domain.AsBooked;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitRefusal;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.refunds.PlanRefund;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Takes back a hand-out or start that was recorded by mistake, with all that it changed. That is possible until a unit
/// is returned or money is charged. After a refusal, the caller must roll its transaction back.
@Component
public class UndoHandOut {

    private final Bookings bookings;
    private final Disruptions disruptions;
    private final Claims claims;
    private final ClaimUnits claimUnits;
    private final Book book;
    private final ChangeBooking changeBooking;
    private final FreedTimes freedTimes;
    private final CounterPayments counterPayments;
    private final RefundParts refunds;
    private final BookingConsequences consequences;
    private final Corrections corrections;
    private final Ids ids;
    private final Clock clock;

    UndoHandOut(
            Bookings bookings,
            Disruptions disruptions,
            Claims claims,
            ClaimUnits claimUnits,
            Book book,
            ChangeBooking changeBooking,
            FreedTimes freedTimes,
            CounterPayments counterPayments,
            RefundParts refunds,
            BookingConsequences consequences,
            Corrections corrections,
            Ids ids,
            Clock clock) {
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.claims = claims;
        this.claimUnits = claimUnits;
        this.book = book;
        this.changeBooking = changeBooking;
        this.freedTimes = freedTimes;
        this.counterPayments = counterPayments;
        this.refunds = refunds;
        this.consequences = consequences;
        this.corrections = corrections;
        this.ids = ids;
        this.clock = clock;
    }

    @Transactional
    public Decision undo(UUID bookingId, CorrectBooking.Author author) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        Instant start = findOfHandOut(bookingId, CorrectionKind.LENT_EARLY)
                .map(Correction::formerStart)
                .orElse(booking.span().start());
        if (booking.undoHandOut(start) instanceof Decision.Denied
                || counterPayments.isCharged(booking)
                || !claims.releasedOf(bookingId).isEmpty()) {
            return new Decision.Denied(StateRefusal.NOTHING_TO_CORRECT);
        }
        freedTimes.lockForOffers(booking);
        List<Claim> own = claims.of(bookingId);
        own.stream()
                .filter(Claim::out)
                .forEach(claim -> claims.putBack(ids.next(), claim, clock.instant(), author.actor()));
        claims.restore(own);
        claimUnits.releaseUnusedTime(booking.startingAt(start));
        if (!restoreDroppedUnits(booking, new Span(start, booking.span().end()))) {
            return new Decision.Denied(UnitRefusal.UNIT_NEEDED);
        }
        Booking restored = bookings.find(bookingId).orElseThrow();
        if (findOfHandOut(bookingId, CorrectionKind.REVIVED).isPresent()) {
            counterPayments.undo(restored);
            changeBooking.saveDecision(restored, Cause.OTHER, restored.undoRevival());
        } else {
            Charges charges = restored.charges();
            Decision confirmed = restored.withCharges(charges == null ? null : charges.orNull())
                    .undoHandOut(start);
            changeBooking
                    .saveDecision(restored, Cause.OTHER, confirmed)
                    .findBooking()
                    .ifPresent(consequences::restartNoShowPeriod);
        }
        corrections.add(booking, CorrectionKind.HAND_OUT_UNDONE, author.actor(), author.note(), null);
        return new Decision.Ignored(bookings.find(bookingId).orElseThrow());
    }

    /// Gives the booking the units that the hand-out left out, and their price. If they are damaged or were missing
    /// already, it keeps the lower quantity and price.
    ///
    /// @return false if another booking has taken them
    private boolean restoreDroppedUnits(Booking booking, Span time) {
        Correction fewer =
                findOfHandOut(booking.id(), CorrectionKind.FEWER_UNITS).orElse(null);
        AsBooked booked = fewer == null ? null : fewer.asBooked();
        if (fewer == null || booked == null) {
            return true;
        }
        List<RequestedResource> lines = book.requestedLines(booking);
        ClaimUnits.LockedUnits units = claimUnits.lock(IntStream.range(0, lines.size())
                .mapToObj(line -> new RequestedResource(
                        lines.get(line).resource(), booked.quantities().get(line)))
                .toList());
        Optional<ClaimUnits.Plan> plan = claimUnits.plan(units, booking.id(), List.of(time));
        if (plan.isEmpty()) {
            return units.findLineWithTooFewUnits().isPresent() || disruptions.isDelayed(booking.id());
        }
        claimUnits.claim(booking.id(), plan.get());
        for (int line = 0; line < lines.size(); line++) {
            bookings.setQuantity(booking.id(), line, booked.quantities().get(line));
        }
        long waived = refunds.withdrawWaivers(booking.id(), PlanRefund.FEWER_UNITS, fewer.at());
        Charges charges = booking.charges();
        if (charges != null) {
            bookings.saveCharges(booking.withCharges(booked.restore(charges, waived)));
        }
        return true;
    }

    /// Finds a way in which the current hand-out differed from the plan.
    private Optional<Correction> findOfHandOut(UUID bookingId, CorrectionKind kind) {
        return corrections.of(bookingId).reversed().stream()
                .takeWhile(correction -> correction.kind() != CorrectionKind.HAND_OUT_UNDONE)
                .filter(correction -> correction.kind() == kind)
                .findFirst();
    }
}
