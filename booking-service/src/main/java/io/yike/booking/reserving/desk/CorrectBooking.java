package io.yike.booking.reserving.desk;

import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.BookingConsequences;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.ClaimUnits;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.Corrections;
import io.yike.booking.reserving.CounterPayments;
import io.yike.booking.reserving.FreedTimes;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitUnknown;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Visit;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Corrects a step that staff or a deadline recorded. A refused correction may have changed rows, so the caller must
/// roll its transaction back.
///
/// A correction adds no state, because released clients know a closed set of states and treat `completed` and
/// `cancelled` as final.
@Component
public class CorrectBooking {

    private static final Decision NOTHING_TO_CORRECT = new Decision.Denied(StateRefusal.NOTHING_TO_CORRECT);

    private final Bookings bookings;
    private final Claims claims;
    private final Book book;
    private final ChangeBooking changeBooking;
    private final HandOutUnits handOutUnits;
    private final ManageUnits manageUnits;
    private final FreedTimes freedTimes;
    private final CounterPayments counterPayments;
    private final BookingConsequences consequences;
    private final Corrections corrections;
    private final Ids ids;
    private final Clock clock;
    private final Visits visits;

    CorrectBooking(
            Bookings bookings,
            Claims claims,
            Book book,
            ChangeBooking changeBooking,
            HandOutUnits handOutUnits,
            ManageUnits manageUnits,
            FreedTimes freedTimes,
            CounterPayments counterPayments,
            BookingConsequences consequences,
            Corrections corrections,
            Ids ids,
            Clock clock,
            Visits visits) {
        this.bookings = bookings;
        this.claims = claims;
        this.book = book;
        this.changeBooking = changeBooking;
        this.handOutUnits = handOutUnits;
        this.manageUnits = manageUnits;
        this.freedTimes = freedTimes;
        this.counterPayments = counterPayments;
        this.consequences = consequences;
        this.corrections = corrections;
        this.ids = ids;
        this.clock = clock;
        this.visits = visits;
    }

    /// Who corrects, and why.
    public record Author(String actor, @Nullable String note) {}

    /// Records that the borrower has another unit, because the wrong one was recorded or it was exchanged.
    ///
    /// @param isDamaged whether the first unit is damaged
    @Transactional
    public Decision swapUnit(UUID bookingId, UUID unitId, UUID newUnitId, boolean isDamaged, Author author) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        Optional<Claim> out = claims.of(bookingId).stream()
                .filter(claim -> claim.out() && claim.unitId().equals(unitId))
                .findFirst();
        if (out.isEmpty() || unitId.equals(newUnitId)) {
            return new Decision.Denied(new UnitUnknown(0));
        }
        Unit first = manageUnits.find(unitId).orElseThrow();
        if (isDamaged) {
            claims.stored(Set.of(first.resourceId()), clock.instant()).stream()
                    .map(Claim::bookingId)
                    .distinct()
                    .sorted()
                    .forEach(bookings::findLocked);
        }
        freedTimes.lockForOffers(first.facilityId(), first.resourceId());
        claims.putBack(ids.next(), out.get(), clock.instant(), author.actor());
        Optional<BookingRefusal> refusal = lend(booking, List.of(out.get().withUnit(newUnitId)), author);
        if (refusal.isPresent()) {
            return new Decision.Denied(refusal.get());
        }
        if (isDamaged) {
            manageUnits.edit(first, Condition.DAMAGED, false, false);
        }
        return corrected(booking, CorrectionKind.UNIT_SWAPPED, author);
    }

    /// Records that the borrower still has units whose return was recorded. A completed booking stays completed, and
    /// a new one without charges continues it.
    ///
    /// @param unitId null for all returned units
    /// @param end the end of the new booking; null for that of the completed one
    @Transactional
    public Decision undoReturn(UUID bookingId, @Nullable UUID unitId, @Nullable Instant end, Author author) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        List<Claim> returned = claims.releasedOf(bookingId).stream()
                .filter(claim -> unitId == null || claim.unitId().equals(unitId))
                .toList();
        if (returned.isEmpty()) {
            return NOTHING_TO_CORRECT;
        }
        restoreConditions(booking, returned);
        if (booking.state() instanceof BookingState.Begun) {
            return lend(booking, returned, author)
                    .<Decision>map(Decision.Denied::new)
                    .orElseGet(() -> corrected(booking, CorrectionKind.RETURN_UNDONE, author));
        }
        boolean isContinued = corrections.of(bookingId).stream()
                .anyMatch(correction ->
                        correction.kind() == CorrectionKind.RETURN_UNDONE && correction.otherBookingId() != null);
        return booking.state() instanceof BookingState.Completed && !isContinued
                ? continueBooking(
                        booking,
                        returned,
                        Objects.requireNonNullElse(end, booking.span().end()),
                        author)
                : NOTHING_TO_CORRECT;
    }

    private Decision continueBooking(Booking completed, List<Claim> returned, Instant end, Author author) {
        Instant now = clock.instant();
        // A continuation has the address too, and must not open it to keepers long after the visit.
        if (completed.isVisit() && !now.isBefore(Visit.addressUntil(completed.span()))) {
            return NOTHING_TO_CORRECT;
        }
        if (!end.isAfter(now)) {
            return new Decision.Denied(new BookingRefusal.BadTime(TimeRefusal.TOO_SOON, 0));
        }
        List<Booking.Line> lines = returned.stream().collect(Collectors.groupingBy(Claim::line)).entrySet().stream()
                .map(line -> new Booking.Line(
                        completed.lines().get(line.getKey()).resourceId(),
                        line.getValue().getFirst().isOfRoom()
                                ? 1
                                : line.getValue().size()))
                .toList();
        Decision held = book.book(new Book.Request(
                completed.residentId(),
                completed.residentName(),
                completed.sign(),
                new Span(now.truncatedTo(ChronoUnit.MINUTES), end),
                completed.people(),
                lines,
                author.actor(),
                null,
                _ -> true,
                true,
                visits.find(completed.id()).map(Visit::destination).orElse(null)));
        if (!(held instanceof Decision.Changed(Booking next, var _))) {
            return held;
        }
        changeBooking.saveDecision(next, Cause.OTHER, next.withCharges(null).confirm(null));
        corrections.add(completed, CorrectionKind.RETURN_UNDONE, author.actor(), author.note(), next.id());
        corrections.add(next, CorrectionKind.CONTINUES, author.actor(), author.note(), completed.id());
        List<UUID> units = returned.stream()
                .filter(claim -> !claim.isOfRoom())
                .map(Claim::unitId)
                .toList();
        return handOutUnits
                .handOut(next.id(), new HandOutUnits.Request(units, false, false, author.actor(), null))
                .orElseThrow();
    }

    /// Makes a confirmed booking unpaid again, because its cash was not received.
    @Transactional
    public Decision undoCash(UUID bookingId, Author author) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        if (!(booking.state() instanceof BookingState.Confirmed) || !counterPayments.undo(booking)) {
            return NOTHING_TO_CORRECT;
        }
        consequences.revokeCode(booking);
        return corrected(booking, CorrectionKind.CASH_UNDONE, author);
    }

    /// Stops a no-show or a late cancellation from counting towards a suspension. Its fee does not change.
    @Transactional
    public Decision excuseNoShow(UUID bookingId, Author author) {
        Booking booking = bookings.findLocked(bookingId).orElseThrow();
        boolean counts = booking.state() instanceof BookingState.NoShow
                || (booking.state() instanceof BookingState.Cancelled cancelled && cancelled.late());
        return counts
                        && corrections.of(bookingId).stream()
                                .noneMatch(correction -> correction.kind() == CorrectionKind.NO_SHOW_EXCUSED)
                ? corrected(booking, CorrectionKind.NO_SHOW_EXCUSED, author)
                : NOTHING_TO_CORRECT;
    }

    /// Takes back the wear, damage or loss that was recorded with a return.
    private void restoreConditions(Booking booking, List<Claim> returned) {
        boolean wasLost = corrections.of(booking.id()).stream()
                .anyMatch(correction -> correction.kind() == CorrectionKind.UNIT_LOST);
        freedTimes.lockForOffers(booking);
        claims.lockUnits(returned.stream().map(Claim::resourceId).toList());
        returned.forEach(claim -> claims.restoreCondition(claim, wasLost));
    }

    /// Hands out the units of released claims, from now until the booking's end.
    ///
    /// @return the refusal; empty on success
    private Optional<BookingRefusal> lend(Booking booking, List<Claim> released, Author author) {
        Instant now = clock.instant();
        Set<UUID> resourceIds = released.stream().map(Claim::resourceId).collect(Collectors.toSet());
        Map<UUID, List<UUID>> units = claims.lockUnits(resourceIds);
        if (!released.stream()
                .allMatch(claim ->
                        units.getOrDefault(claim.resourceId(), List.of()).contains(claim.unitId()))) {
            return Optional.of(new UnitUnknown(0));
        }
        if (!claims.bookingIdsByUnit(released.stream().map(Claim::unitId).toList())
                .isEmpty()) {
            return Optional.of(UnitRefusal.UNIT_IS_OUT);
        }
        // The claim of an overdue loan must still overlap the booked time.
        Instant from = Collections.min(List.of(now, booking.span().end().minusSeconds(1)));
        List<RequestedResource> lines = book.requestedLines(booking);
        List<Claim> out = released.stream()
                .map(claim -> claim.withSpan(new Span(
                                from,
                                booking.span()
                                        .end()
                                        .plus(lines.get(claim.line())
                                                .resource()
                                                .profile()
                                                .rules()
                                                .bufferAfter())))
                        .handedOut())
                .toList();
        Optional<List<Claim>> changed = ClaimUnits.reallocate(units, claims.stored(resourceIds, now), out);
        if (changed.isEmpty()) {
            return Optional.of(UnitRefusal.UNIT_NEEDED);
        }
        claims.change(changed.get());
        claims.restore(out);
        out.forEach(claim -> claims.handOut(ids.next(), claim, now, author.actor()));
        return Optional.empty();
    }

    private Decision corrected(Booking booking, CorrectionKind kind, Author author) {
        corrections.add(booking, kind, author.actor(), author.note(), null);
        return new Decision.Ignored(bookings.find(booking.id()).orElseThrow());
    }
}
