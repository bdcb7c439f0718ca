package io.yike.booking.reserving.lending;

import io.yike.booking.availability.FindFreeTimes.RequestedResource;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.reserving.Book;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.ChangeEnd;
import io.yike.booking.reserving.CheckFairUse;
import io.yike.booking.reserving.FreedTimes;
import io.yike.booking.reserving.Loans;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Decision;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds a tool's `loanDays` to a running loan, at the current price.
@Component
public class RenewLoan {

    private final Bookings bookings;
    private final Loans loans;
    private final Book book;
    private final ChangeBooking changeBooking;
    private final ChangeEnd changeEnd;
    private final FreedTimes freedTimes;
    private final CheckFairUse checkFairUse;
    private final Facilities facilities;

    RenewLoan(
            Bookings bookings,
            Loans loans,
            Book book,
            ChangeBooking changeBooking,
            ChangeEnd changeEnd,
            FreedTimes freedTimes,
            CheckFairUse checkFairUse,
            Facilities facilities) {
        this.bookings = bookings;
        this.loans = loans;
        this.book = book;
        this.changeBooking = changeBooking;
        this.changeEnd = changeEnd;
        this.freedTimes = freedTimes;
        this.checkFairUse = checkFairUse;
        this.facilities = facilities;
    }

    /// What a renewal would do.
    ///
    /// @param end null if the booking cannot be renewed by anyone
    /// @param fee null if it costs nothing
    /// @param refusal null if the caller can renew
    public record RenewalTerms(
            @Nullable Instant end,
            @Nullable Money fee,
            int renewalsLeft,
            @Nullable BookingRefusal refusal) {}

    @Transactional
    public RenewalTerms terms(UUID bookingId, boolean byStaff) {
        return terms(bookings.findLocked(bookingId).orElseThrow(), byStaff);
    }

    /// Renews the loan, or begins the payment after which it is renewed. Returns empty if the booking does not exist.
    ///
    /// @param end the new end that the caller saw, by which a repeated request is recognised
    /// @param isWaived whether staff give the days for free
    @Transactional
    public Optional<Decision> renew(
            UUID bookingId, Instant end, boolean byStaff, boolean isWaived, ChangeEnd.@Nullable PaymentOffer offer) {
        return changeBooking.change(bookingId, ChangeBooking.Cause.of(byStaff), booking -> {
            if (booking.state() instanceof BookingState.Begun
                    && booking.span().end().equals(end)) {
                return new Decision.Ignored(booking);
            }
            freedTimes.lockForOffers(booking);
            RenewalTerms terms = terms(booking, byStaff);
            if (terms.refusal() != null) {
                return new Decision.Denied(terms.refusal());
            }
            if (!end.equals(terms.end())) {
                return new Decision.Denied(BookingRefusal.LoanRefusal.RENEWAL_CHANGED);
            }
            boolean isFree = byStaff && isWaived;
            if (terms.fee() != null && offer == null && !isFree) {
                return new Decision.Denied(new BookingRefusal.CostsMore(terms.fee()));
            }
            Booking renewed = booking.endAt(end, byStaff).findBooking().orElseThrow();
            return changeEnd.extend(booking, renewed, book.requestedLines(booking), byStaff, isFree ? null : offer);
        });
    }

    private RenewalTerms terms(Booking booking, boolean byStaff) {
        List<RequestedResource> lines = book.requestedLines(booking);
        Optional<LoanTerms> loan = changeEnd.loanTerms(booking, lines);
        if (!(booking.state() instanceof BookingState.Begun) || loan.isEmpty()) {
            return new RenewalTerms(null, null, 0, BookingRefusal.LoanRefusal.NOT_RENEWABLE);
        }
        Instant end = changeEnd.renewedEnd(booking, lines).orElseThrow();
        int left = Math.max(0, loan.get().renewals() - loans.renewals(booking.id()));
        Optional<BookingRefusal> refusal =
                byStaff ? Optional.empty() : findLimit(booking, changeEnd.linesInUse(booking, lines), end, left);
        if (refusal.isEmpty() && !changeEnd.hasUnitsUntil(booking, lines, end)) {
            refusal = Optional.of(BookingRefusal.UnitRefusal.UNIT_NEEDED);
        }
        return new RenewalTerms(end, changeEnd.extraFee(booking, lines, end).orElse(null), left, refusal.orElse(null));
    }

    /// Returns the limit of self-service that forbids the renewal.
    private Optional<BookingRefusal> findLimit(Booking booking, List<RequestedResource> lines, Instant end, int left) {
        if (booking.state() instanceof BookingState.Overdue) {
            return Optional.of(BookingRefusal.LoanRefusal.RENEWAL_OVERDUE);
        }
        if (left == 0) {
            return Optional.of(BookingRefusal.LoanRefusal.RENEWALS_USED);
        }
        Span added = new Span(booking.span().end(), end);
        boolean isWithdrawn = lines.stream()
                .map(RequestedResource::resource)
                .anyMatch(tool ->
                        tool.retired() || tool.profile().blackouts().stream().anyMatch(added::overlaps));
        Facility facility = facilities.find(booking.facilityId()).orElseThrow();
        return isWithdrawn
                        || checkFairUse
                                .findExtensionViolation(facility, lines, booking, end)
                                .isPresent()
                ? Optional.of(BookingRefusal.UnitRefusal.UNIT_NEEDED)
                : Optional.empty();
    }
}
