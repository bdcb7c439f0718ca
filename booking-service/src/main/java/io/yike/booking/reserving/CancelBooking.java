package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.TermsChanged;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.CancelTerms;
import io.yike.booking.reserving.domain.CancellationReason;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.PriceLimit;
import io.yike.booking.reserving.refunds.RefundBooking;
import io.yike.booking.visits.Visits;
import io.yike.booking.visits.domain.Visit;
import io.yike.payments.Money;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Cancels a booking, or ends the use of a room early.
@Component
public class CancelBooking {

    private final Bookings bookings;
    private final Disruptions disruptions;
    private final Claims claims;
    private final ChangeBooking changeBooking;
    private final CounterPayments counterPayments;
    private final BookingSettings settings;
    private final Clock clock;
    private final RefundBooking refundBooking;
    private final Corrections corrections;
    private final Visits visits;

    CancelBooking(
            Bookings bookings,
            Disruptions disruptions,
            Claims claims,
            ChangeBooking changeBooking,
            CounterPayments counterPayments,
            BookingSettings settings,
            Clock clock,
            RefundBooking refundBooking,
            Corrections corrections,
            Visits visits) {
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.claims = claims;
        this.changeBooking = changeBooking;
        this.counterPayments = counterPayments;
        this.settings = settings;
        this.clock = clock;
        this.refundBooking = refundBooking;
        this.corrections = corrections;
        this.visits = visits;
    }

    /// Cancels the booking for its resident. Returns empty if it does not exist.
    @Transactional
    public Optional<Decision> cancel(UUID bookingId, PriceLimit keptAtMost) {
        Instant now = clock.instant();
        return changeBooking.change(bookingId, Cause.of(false), booking -> {
            Waivers waivers = waivers(List.of(booking), false);
            Decision decision = cancelOrLeave(booking, now, waivers, null);
            Money kept = terms(Stream.of(decision), now, waivers).kept();
            return keptAtMost.allows(kept) ? decision : new Decision.Denied(new TermsChanged(kept));
        });
    }

    /// Cancels the booking whatever it costs, as part of an erasure or an edit that the caller has agreed to.
    @Transactional
    public void cancelAtAnyFee(UUID bookingId, boolean byKeeper) {
        changeBooking.change(
                bookingId,
                Cause.of(byKeeper),
                booking -> cancelOrLeave(booking, clock.instant(), waivers(List.of(booking), byKeeper), null));
    }

    /// Cancels the booking for free. If its room is in use, the resident pays only for the time until now.
    @Transactional
    public Optional<Decision> cancelAsStaff(UUID bookingId, String actor, @Nullable CancellationReason why) {
        bookings.findLocked(bookingId)
                .filter(booking -> booking.leave(claims.hasUnitsHandedOut(bookingId)) instanceof Decision.Changed)
                .ifPresent(booking -> {
                    corrections.add(booking, CorrectionKind.CUT_SHORT, actor);
                    refundBooking.giveBackTime(booking, clock.instant(), actor);
                });
        return changeBooking.change(
                bookingId,
                Cause.KEEPER,
                booking -> cancelOrLeave(booking, clock.instant(), waivers(List.of(booking), true), why));
    }

    /// Cancels all bookings of a series that have not started. It first locks them all in id order, to avoid
    /// deadlocks.
    ///
    /// @param keptAtMost the total cancellation fee that the resident agreed to
    /// @param why the reason that a keeper gives
    /// @return the refusal; empty on success
    @Transactional
    public Optional<BookingRefusal> cancelSeries(
            UUID seriesId, boolean byKeeper, PriceLimit keptAtMost, @Nullable CancellationReason why) {
        Instant now = clock.instant();
        List<Booking> locked = bookings.lockSeries(seriesId);
        Waivers waivers = waivers(locked, byKeeper);
        CancelTerms terms = totalTerms(locked, waivers, now);
        if (!keptAtMost.allows(terms.kept())) {
            return Optional.of(new TermsChanged(terms.kept()));
        }
        locked.forEach(booking -> changeBooking.saveDecision(
                booking, Cause.of(byKeeper), cancelled(booking, now, waivers, byKeeper ? why : null)));
        return Optional.empty();
    }

    /// Cancels a locked booking for free, because its time was closed.
    void cancelClosed(Booking booking) {
        changeBooking.saveDecision(
                booking, Cause.CLOSURE, cancelled(booking, clock.instant(), waivers(List.of(booking), true), null));
    }

    /// The terms for cancelling a booking now, or the reason why it cannot be cancelled.
    public sealed interface TermsResult {

        record Cancellable(CancelTerms terms) implements TermsResult {}

        /// The booking cannot be cancelled.
        record NotCancellable(BookingRefusal why) implements TermsResult {}
    }

    /// Returns what would be refunded and kept if the booking were cancelled now.
    public TermsResult terms(Booking booking, boolean byKeeper) {
        Instant now = clock.instant();
        Waivers waivers = waivers(List.of(booking), byKeeper);
        return switch (cancelOrLeave(asPaid(booking), now, waivers, null)) {
            case Decision.Changed _
            when byKeeper && booking.state() instanceof BookingState.InUse -> {
                Booking unrefunded = refundBooking.afterRefunds(booking);
                CancelTerms whole = terms(Stream.of(cancelOrLeave(unrefunded, now, waivers, null)), now, waivers);
                Money unused = new Money(
                        -unrefunded.cutShortAt(now).fee(), whole.kept().currency());
                yield new TermsResult.Cancellable(
                        new CancelTerms(unused, whole.kept().minus(unused), whole.deposit(), null, false));
            }
            case Decision.Changed changed -> new TermsResult.Cancellable(terms(Stream.of(changed), now, waivers));
            case Decision.Ignored _ -> new TermsResult.NotCancellable(StateRefusal.BOOKING_ENDED);
            case Decision.Denied(var why) -> new TermsResult.NotCancellable(why);
        };
    }

    /// Returns what would be refunded and kept if the rest of the series were cancelled now.
    public CancelTerms seriesTerms(List<Booking> series, boolean byKeeper) {
        return totalTerms(series, waivers(series, byKeeper), clock.instant());
    }

    /// Returns what would be refunded and kept if their resident cancelled these upcoming bookings now, by booking id.
    public Map<UUID, CancelTerms> termsOfEach(List<Booking> upcoming) {
        Waivers waivers = waivers(upcoming, false);
        Instant now = clock.instant();
        return upcoming.stream()
                .collect(Collectors.toMap(Booking::id, booking -> totalTerms(List.of(booking), waivers, now)));
    }

    private CancelTerms totalTerms(List<Booking> all, Waivers waivers, Instant now) {
        return terms(all.stream().map(booking -> cancelled(asPaid(booking), now, waivers, null)), now, waivers);
    }

    /// A held booking is not paid yet, so its terms promise no refund.
    private static Booking asPaid(Booking booking) {
        return booking.state() instanceof BookingState.Held ? booking.withCharges(null) : booking;
    }

    /// The bookings whose cancellation costs nothing, by id.
    ///
    /// @param unpaid those that lose their charges, so that no fee is kept or refunded
    /// @param free those that are refunded in full, because the resident is not the cause
    private record Waivers(Set<UUID> unpaid, Set<UUID> free) {}

    private Waivers waivers(List<Booking> all, boolean byKeeper) {
        List<UUID> ids = all.stream().map(Booking::id).toList();
        Set<UUID> free = new HashSet<>(byKeeper ? ids : disruptions.disrupted(ids));
        Map<UUID, Visit> visitsById =
                visits.of(all.stream().filter(Booking::isVisit).map(Booking::id).toList());
        for (Booking booking : all) {
            Visit visit = visitsById.get(booking.id());
            if (visit != null
                    && visit.isWorkerLate(booking.findConfirmedTime().orElse(booking.span()), clock.instant())) {
                free.add(booking.id());
            }
        }
        return new Waivers(counterPayments.unpaid(all), free);
    }

    private Decision cancelOrLeave(Booking booking, Instant now, Waivers waivers, @Nullable CancellationReason why) {
        return booking.state() instanceof BookingState.InUse
                ? booking.leave(claims.hasUnitsHandedOut(booking.id()))
                : cancelled(booking, now, waivers, why);
    }

    private static Decision cancelled(Booking booking, Instant now, Waivers waivers, @Nullable CancellationReason why) {
        return (waivers.unpaid().contains(booking.id()) ? booking.withCharges(null) : booking)
                .cancel(now, waivers.free().contains(booking.id()), why);
    }

    private CancelTerms terms(Stream<Decision> decisions, Instant now, Waivers waivers) {
        return decisions
                .flatMap(decision -> decision instanceof Decision.Changed(Booking ended, var _)
                        ? Stream.of(
                                CancelTerms.of(ended, now, waivers.free().contains(ended.id()), settings.currency()))
                        : Stream.<CancelTerms>of())
                .reduce(CancelTerms.free(settings.currency()), CancelTerms::plus);
    }
}
