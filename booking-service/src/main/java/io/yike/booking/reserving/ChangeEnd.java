package io.yike.booking.reserving;

import io.yike.booking.availability.FindFreeTimes;
import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeRefusal;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.SettlePayments;
import io.yike.booking.reserving.ClaimUnits.LockedUnits;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.BadTime;
import io.yike.booking.reserving.domain.BookingRefusal.CostsMore;
import io.yike.booking.reserving.domain.BookingRefusal.PaymentRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.StateRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.Taken;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.PriceLimit;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.steps.Payments;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Shortens or extends a booking that has started. The borrower keeps the same unit, and later bookings may get
/// another one. If an extension costs more, the extra fee is held first.
@Component
public class ChangeEnd {

    private final ChangeBooking changeBooking;
    private final ConfirmBooking confirmBooking;
    private final Facilities facilities;
    private final Bookings bookings;
    private final Book book;
    private final Claims claims;
    private final ClaimUnits claimUnits;
    private final FindFreeTimes findFreeTimes;
    private final FreedTimes freedTimes;
    private final Approvals approvals;
    private final CheckFairUse checkFairUse;
    private final Payments<Payment> payments;
    private final SettlePayments settlePayments;
    private final BeginPayment beginPayment;
    private final Clock clock;
    private final Loans loans;

    ChangeEnd(
            ChangeBooking changeBooking,
            ConfirmBooking confirmBooking,
            Facilities facilities,
            Bookings bookings,
            Book book,
            Claims claims,
            ClaimUnits claimUnits,
            FindFreeTimes findFreeTimes,
            FreedTimes freedTimes,
            Approvals approvals,
            CheckFairUse checkFairUse,
            Payments<Payment> payments,
            SettlePayments settlePayments,
            BeginPayment beginPayment,
            Clock clock,
            Loans loans) {
        this.changeBooking = changeBooking;
        this.confirmBooking = confirmBooking;
        this.facilities = facilities;
        this.bookings = bookings;
        this.book = book;
        this.claims = claims;
        this.claimUnits = claimUnits;
        this.findFreeTimes = findFreeTimes;
        this.freedTimes = freedTimes;
        this.approvals = approvals;
        this.checkFairUse = checkFairUse;
        this.payments = payments;
        this.settlePayments = settlePayments;
        this.beginPayment = beginPayment;
        this.clock = clock;
        this.loans = loans;
    }

    /// The caller's offer to pay for an extension.
    public record PaymentOffer(ConfirmBooking.PaymentChoice paymentChoice, PriceLimit atMost) {}

    /// Changes the end of a locked booking. Shortening does not lower the fee, and extending again up to the paid end
    /// is free. An extension that costs more takes effect only when its fee is held. One by staff
    /// without a payment is free.
    ///
    /// @param offer null if the caller has not offered to pay
    Decision endAt(Booking booking, Instant end, boolean byKeeper, @Nullable PaymentOffer offer) {
        Decision decision = booking.endAt(end, byKeeper);
        if (!(decision instanceof Decision.Changed(Booking changed, var _))) {
            return decision;
        }
        if (!end.isAfter(clock.instant())) {
            return new Decision.Denied(new BadTime(TimeRefusal.TOO_SOON, 0));
        }
        List<RequestedResource> lines = book.requestedLines(booking);
        boolean isLonger = end.isAfter(booking.span().end());
        Optional<BookingRefusal> refusal =
                isLonger ? findRefusal(booking, changed.span(), lines, byKeeper) : Optional.empty();
        if (refusal.isPresent()) {
            return new Decision.Denied(refusal.get());
        }
        return isLonger
                ? extend(booking, changed, lines, byKeeper, offer)
                : claimUntil(lines, booking, end, false)
                        .<Decision>map(Decision.Denied::new)
                        .orElse(decision);
    }

    /// Extends a locked booking to the end of `changed`, which the caller has checked against the rules.
    public Decision extend(
            Booking booking,
            Booking changed,
            List<RequestedResource> lines,
            boolean byKeeper,
            @Nullable PaymentOffer offer) {
        Instant end = changed.span().end();
        if (byKeeper && offer == null) {
            long added = Math.max(
                    0, Duration.between(bookings.paidUntil(booking.id()), end).toMinutes());
            Charges charges = changed.charges();
            return claimUntil(lines, booking, end, true)
                    .<Decision>map(Decision.Denied::new)
                    .orElse(new Decision.Changed(
                            changed.withCharges(charges == null ? null : charges.plusFreeMinutes(added)),
                            BookingEvent.CHANGED));
        }
        Optional<Money> extraFee = extraFee(booking, lines, end);
        if (extraFee.isEmpty()) {
            return claimUntil(lines, booking, end, true)
                    .<Decision>map(Decision.Denied::new)
                    .orElse(new Decision.Changed(changed, BookingEvent.CHANGED));
        }
        return pay(booking, end, extraFee.get(), byKeeper, offer);
    }

    /// Returns the price of the time until a later end, or empty if it costs nothing.
    public Optional<Money> extraFee(Booking booking, List<RequestedResource> lines, Instant end) {
        return book.extraFee(
                book.asBooked(booking, linesInUse(booking, lines)),
                new Span(booking.span().start(), bookings.paidUntil(booking.id())),
                new Span(booking.span().start(), end),
                facilities.find(booking.facilityId()).orElseThrow().zone(),
                booking.residentId());
    }

    /// Whether the booking can keep its units until a later end. It locks them.
    public boolean hasUnitsUntil(Booking booking, List<RequestedResource> lines, Instant end) {
        return planClaims(lines, booking, end, true).isPresent();
    }

    /// Returns the terms of a loan's tools that are still out: the fewest days and renewals. Empty unless all of them
    /// count in days.
    public Optional<LoanTerms> loanTerms(Booking booking, List<RequestedResource> lines) {
        List<RequestedResource> inUse = linesInUse(booking, lines);
        List<LoanTerms> terms = inUse.stream()
                .flatMap(line ->
                        Stream.ofNullable(line.resource().profile().rules().loan()))
                .toList();
        return terms.stream()
                .reduce((one, other) ->
                        new LoanTerms(Math.min(one.days(), other.days()), Math.min(one.renewals(), other.renewals())))
                .filter(_ -> terms.size() == inUse.size());
    }

    /// Returns the end that a renewal gives the booking now; empty if it does not count in days.
    public Optional<Instant> renewedEnd(Booking booking, List<RequestedResource> lines) {
        return loanTerms(booking, lines)
                .map(terms -> LoanCalendar.of(
                                facilities.find(booking.facilityId()).orElseThrow())
                        .renewedEnd(booking.span().end(), terms.days(), clock.instant()));
    }

    private boolean isRenewal(Booking booking, List<RequestedResource> lines, Instant end) {
        return renewedEnd(booking, lines).filter(end::equals).isPresent();
    }

    /// Extends the booking after its extra fee was authorised.
    ///
    /// @return false if the extension is no longer possible
    boolean extendAfterPayment(Payment payment, Instant end) {
        return changeBooking
                .change(payment.bookingId(), booking -> {
                    freedTimes.lockForOffers(booking);
                    if (!(booking.endAt(end, true) instanceof Decision.Changed(Booking changed, var event))
                            || !end.isAfter(booking.span().end())
                            || !end.isAfter(clock.instant())) {
                        return new Decision.Denied(StateRefusal.NOT_CHANGEABLE);
                    }
                    // The time may have been closed while the resident was paying. Only staff take cash.
                    Optional<BookingRefusal> refusal =
                            payment.method() == Method.CASH || isRenewal(booking, book.requestedLines(booking), end)
                                    ? Optional.empty()
                                    : findTimeRefusal(booking, changed.span(), book.requestedLines(booking));
                    if (refusal.isPresent()) {
                        return new Decision.Denied(refusal.get());
                    }
                    Charges charges = booking.charges();
                    return claimUntil(book.requestedLines(booking), booking, end, true)
                            .<Decision>map(Decision.Denied::new)
                            .orElse(new Decision.Changed(
                                    changed.withCharges((charges == null
                                                    ? Charges.none(
                                                            payment.amount().currency())
                                                    : charges)
                                            .plus(payment.amount())),
                                    event));
                })
                .filter(Decision.Changed.class::isInstance)
                .isPresent();
    }

    private Decision pay(Booking booking, Instant end, Money extraFee, boolean byKeeper, @Nullable PaymentOffer offer) {
        List<Payment> pending = payments.lockAll(booking.id()).stream()
                .filter(payment -> payment.extendsTo() != null && payment.state() instanceof PaymentState.Pending)
                .toList();
        ConfirmBooking.PaymentChoice paymentChoice = offer == null ? null : offer.paymentChoice();
        if (pending.stream()
                .anyMatch(payment -> !payment.awaitsPayer()
                        || (payment.startsAt() == null
                                && end.equals(payment.extendsTo())
                                && beginPayment.isReusable(payment, paymentChoice)))) {
            return new Decision.Ignored(booking);
        }
        if (offer == null || !offer.atMost().allows(extraFee)) {
            return new Decision.Denied(new CostsMore(extraFee));
        }
        if (!confirmBooking.isOffered(booking, offer.paymentChoice(), byKeeper)) {
            return new Decision.Denied(PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED);
        }
        if (planClaims(book.requestedLines(booking), booking, end, true).isEmpty()) {
            return new Decision.Denied(new Taken(List.of()));
        }
        pending.forEach(settlePayments::release);
        beginPayment.begin(booking, Purpose.FEE, offer.paymentChoice(), extraFee, end, null);
        return new Decision.Ignored(booking);
    }

    /// Claims the booking's units until the new end, and counts a renewal if it is one.
    ///
    /// @return the refusal; empty on success
    private Optional<BookingRefusal> claimUntil(
            List<RequestedResource> lines, Booking booking, Instant end, boolean isLonger) {
        Optional<List<Claim>> plannedClaims = planClaims(lines, booking, end, isLonger);
        plannedClaims.ifPresent(claims::change);
        if (plannedClaims.isPresent() && isRenewal(booking, lines, end)) {
            loans.countRenewal(booking.id());
        }
        return plannedClaims.isPresent() ? Optional.empty() : Optional.of(new Taken(List.of()));
    }

    private Optional<List<Claim>> planClaims(
            List<RequestedResource> lines, Booking booking, Instant end, boolean isLonger) {
        LockedUnits lockedUnits = claimUnits.lock(lines);
        List<Claim> ownClaims = claims.of(booking.id()).stream()
                .map(claim -> {
                    Instant until = end.plus(bufferAfter(lines, claim));
                    // The claim of an earlier loan may already end before that.
                    return isLonger || until.isBefore(claim.blocked().end())
                            ? claim.withSpan(new Span(claim.blocked().start(), until))
                            : claim;
                })
                .toList();
        return isLonger
                ? claimUnits.makeRoomFor(lockedUnits, ownClaims, booking.span().end())
                : Optional.of(ownClaims);
    }

    private static Duration bufferAfter(List<RequestedResource> lines, Claim claim) {
        return lines.get(claim.line()).resource().profile().rules().bufferAfter();
    }

    /// Returns the rule that forbids the extension, apart from a taken time. The start is not checked again.
    private Optional<BookingRefusal> findRefusal(
            Booking booking, Span longer, List<RequestedResource> lines, boolean byKeeper) {
        if (byKeeper) {
            return longer.length().compareTo(TimeRules.LONGEST_BOOKING) > 0
                    ? Optional.of(new BadTime(TimeRefusal.TOO_LONG, 0))
                    : Optional.empty();
        }
        if (approvals.decideBy(booking, longer).isPresent()) {
            return Optional.of(StateRefusal.NOT_CHANGEABLE);
        }
        return findTimeRefusal(booking, longer, lines)
                .or(() -> checkFairUse
                        .findExtensionViolation(
                                facilities.find(booking.facilityId()).orElseThrow(),
                                linesInUse(booking, lines),
                                booking,
                                longer.end())
                        .map(BookingRefusal.FairUseViolated::new));
    }

    /// Returns the lines with the units that are still out, and omits those that have none.
    public List<RequestedResource> linesInUse(Booking booking, List<RequestedResource> lines) {
        return claims.of(booking.id()).stream().collect(Collectors.groupingBy(Claim::line)).values().stream()
                .map(ofLine -> {
                    RequestedResource booked = lines.get(ofLine.getFirst().line());
                    // A hall has a claim for each of its parts.
                    return new RequestedResource(booked.resource(), Math.min(booked.quantity(), ofLine.size()));
                })
                .toList();
    }

    private Optional<BookingRefusal> findTimeRefusal(Booking booking, Span longer, List<RequestedResource> lines) {
        Facility facility = facilities.find(booking.facilityId()).orElseThrow();
        for (int line = 0; line < lines.size(); line++) {
            var terms = findFreeTimes.terms(facility, lines.get(line).resource());
            Optional<TimeRefusal> why =
                    TimeRules.findExtensionRefusal(terms, longer, booking.span().end());
            if (why.isPresent()) {
                return Optional.of(new BadTime(why.get(), line));
            }
        }
        return Optional.empty();
    }
}
