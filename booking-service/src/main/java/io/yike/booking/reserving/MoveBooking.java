package io.yike.booking.reserving;

import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.SettlePayments;
import io.yike.booking.reserving.ChangeBooking.Cause;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingEvent;
import io.yike.booking.reserving.domain.BookingRefusal;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.domain.Decision;
import io.yike.booking.reserving.domain.PriceLimit;
import io.yike.booking.reserving.refunds.RefundBooking;
import io.yike.kit.time.Span;
import io.yike.payments.PaymentState;
import io.yike.payments.steps.Payments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Moves a booking to another time if that time is free and the caller agrees to its price. After the start, only the
/// end can move.
@Component
public class MoveBooking {

    private final ChangeBooking changeBooking;
    private final ChangeEnd changeEnd;
    private final ConfirmBooking confirmBooking;
    private final Book book;
    private final Bookings bookings;
    private final Disruptions disruptions;
    private final MovePrices prices;
    private final Approvals approvals;
    private final FreedTimes freedTimes;
    private final Payments<Payment> payments;
    private final SettlePayments settlePayments;
    private final BeginPayment beginPayment;
    private final RefundBooking refundBooking;

    MoveBooking(
            ChangeBooking changeBooking,
            ChangeEnd changeEnd,
            ConfirmBooking confirmBooking,
            Book book,
            Bookings bookings,
            Disruptions disruptions,
            MovePrices prices,
            Approvals approvals,
            FreedTimes freedTimes,
            Payments<Payment> payments,
            SettlePayments settlePayments,
            BeginPayment beginPayment,
            RefundBooking refundBooking) {
        this.changeBooking = changeBooking;
        this.changeEnd = changeEnd;
        this.confirmBooking = confirmBooking;
        this.book = book;
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.prices = prices;
        this.approvals = approvals;
        this.freedTimes = freedTimes;
        this.payments = payments;
        this.settlePayments = settlePayments;
        this.beginPayment = beginPayment;
        this.refundBooking = refundBooking;
    }

    /// The payment and the price limits that the caller agrees to for a move.
    ///
    /// @param paymentChoice how added time is paid; null if the caller offers no payment
    /// @param costsAtMost the maximum price of added time
    /// @param keptAtMost the maximum fee that the facility may keep for removed time
    public record Agreement(
            ConfirmBooking.@Nullable PaymentChoice paymentChoice, PriceLimit costsAtMost, PriceLimit keptAtMost) {}

    /// Moves the booking to another time, for its resident. Returns empty if the booking does not exist.
    @Transactional
    public Optional<Decision> move(UUID bookingId, Span to, Agreement agreement) {
        return move(bookingId, to, Cause.OTHER, agreement);
    }

    /// Moves the booking to another time, without approval. Time that a started booking loses costs nothing.
    @Transactional
    public Optional<Decision> moveAsStaff(UUID bookingId, Span to, Agreement agreement, String actor) {
        Optional<Booking> started =
                bookings.findLocked(bookingId).filter(booking -> booking.state() instanceof BookingState.Begun);
        Optional<Decision> moved = move(bookingId, to, Cause.KEEPER, agreement);
        if (started.isEmpty()
                || !to.end().isBefore(started.get().span().end())
                || moved.filter(Decision.Changed.class::isInstance).isEmpty()) {
            return moved;
        }
        refundBooking.giveBackTime(started.get(), to.end(), actor);
        bookings.forgetPaidTime(bookingId);
        return bookings.find(bookingId).map(booking -> new Decision.Changed(booking, BookingEvent.CHANGED));
    }

    /// Makes a locked loan due later, for free, because the facility is closed when it was due.
    ///
    /// @return false if that time is not possible
    boolean postponeReturn(Booking loan, Instant end) {
        Span to = new Span(loan.span().start(), end);
        boolean isMoved = move(
                        loan.id(), to, Cause.CLOSURE, new Agreement(null, PriceLimit.NO_CHARGE, PriceLimit.NO_CHARGE))
                .filter(Decision.Changed.class::isInstance)
                .isPresent();
        if (isMoved && loan.state() instanceof BookingState.Upcoming) {
            disruptions.setTimeChosenByKeeper(loan.id(), to);
        }
        return isMoved;
    }

    private Optional<Decision> move(UUID bookingId, Span to, Cause cause, Agreement agreement) {
        boolean byKeeper = cause != Cause.OTHER;
        return changeBooking.change(bookingId, cause, booking -> {
            freedTimes.lockForOffers(booking);
            if (booking.state() instanceof BookingState.Begun
                    && to.start().equals(booking.span().start())) {
                ConfirmBooking.PaymentChoice paymentChoice = agreement.paymentChoice();
                return changeEnd.endAt(
                        booking,
                        to.end(),
                        byKeeper,
                        paymentChoice == null
                                ? null
                                : new ChangeEnd.PaymentOffer(paymentChoice, agreement.costsAtMost()));
            }
            return moveBeforeStart(booking, to, byKeeper, agreement);
        });
    }

    /// Carries out the move that an authorised payment is for. Only keepers take cash.
    ///
    /// @return false if the move is no longer possible
    boolean moveAfterPayment(Payment payment, Span to) {
        return changeBooking
                .change(payment.bookingId(), booking -> {
                    freedTimes.lockForOffers(booking);
                    return moveBeforeStart(booking, to, payment.method() == Method.CASH, null);
                })
                .filter(Decision.Changed.class::isInstance)
                .isPresent();
    }

    /// Moves a booking that has not started. `agreement` is null if the move is already agreed and paid.
    private Decision moveBeforeStart(Booking booking, Span to, boolean byKeeper, @Nullable Agreement agreement) {
        Decision decision = booking.move(
                to, byKeeper ? null : approvals.decideBy(booking, to).orElse(null));
        if (!(decision instanceof Decision.Changed(Booking moved, var event))) {
            return decision;
        }
        if (!prices.isMovable(booking, byKeeper)) {
            return new Decision.Denied(BookingRefusal.StateRefusal.NOT_CHANGEABLE);
        }
        List<Payment> bookingPayments = payments.lockAll(booking.id());
        Optional<Payment> pending = bookingPayments.stream()
                .filter(it -> it.movesTo() != null && it.state() instanceof PaymentState.Pending)
                .findFirst();
        ConfirmBooking.PaymentChoice paymentChoice = agreement == null ? null : agreement.paymentChoice();
        if (pending.filter(it -> to.equals(it.movesTo()) && beginPayment.isReusable(it, paymentChoice))
                .isPresent()) {
            return new Decision.Ignored(booking);
        }
        MovePrices.Quote quote = prices.quote(booking, to, byKeeper, agreement == null || paymentChoice != null);
        boolean isHeld = booking.state() instanceof BookingState.Held;
        boolean isBeingPaid = isHeld && bookingPayments.stream().anyMatch(Payment::isActive);
        Optional<BookingRefusal> missingAgreement = isHeld
                ? Optional.<BookingRefusal>of(BookingRefusal.StateRefusal.PRICE_DIFFERS)
                        .filter(_ -> isBeingPaid && !isSamePrice(quote.before(), quote.after()))
                : findMissingAgreement(booking, quote, agreement, byKeeper);
        Optional<BookingRefusal> refused = book.move(
                        booking,
                        moved,
                        byKeeper,
                        missingAgreement.isEmpty() && quote.toPay().isZero())
                .or(() -> missingAgreement);
        if (refused.isPresent()) {
            return new Decision.Denied(refused.get());
        }
        pending.ifPresent(settlePayments::release);
        if (paymentChoice != null && quote.toPay().isPositive()) {
            beginPayment.begin(booking, Purpose.FEE, paymentChoice, quote.toPay(), to.end(), to.start());
            return new Decision.Ignored(booking);
        }
        if (moved.times().size() > 1) {
            return new Decision.Changed(
                    moved.withCharges(quote.before().requesting(quote.change()).orNull()), event);
        }
        if (booking.findConfirmedTime().filter(to::equals).isEmpty()) {
            boolean isAgreed =
                    !byKeeper || (isHeld ? !isBeingPaid : quote.extra().isPositive());
            disruptions.setTimeChosenByKeeper(booking.id(), isAgreed || keepsAgreedTime(booking, to) ? null : to);
        }
        return new Decision.Changed(moved.withCharges(quote.after().orNull()), event);
    }

    private static boolean isSamePrice(Charges one, Charges other) {
        return one.fee().equals(other.fee()) && one.deposit().equals(other.deposit());
    }

    /// Whether the move only adds to the end of a time that the resident chose.
    private boolean keepsAgreedTime(Booking booking, Span to) {
        Span currentTime = booking.findConfirmedTime().orElse(booking.span());
        return to.start().equals(currentTime.start())
                && to.end().isAfter(currentTime.end())
                && !disruptions.isMovedByKeeper(booking.id());
    }

    private Optional<BookingRefusal> findMissingAgreement(
            Booking booking, MovePrices.Quote quote, @Nullable Agreement agreement, boolean byKeeper) {
        Optional<BookingRefusal> costsMore = Optional.of(new BookingRefusal.CostsMore(quote.extra()));
        if (agreement == null) {
            return costsMore.filter(_ -> quote.toPay().isPositive());
        }
        if (!agreement.keptAtMost().allows(quote.kept())) {
            return Optional.of(new BookingRefusal.TermsChanged(quote.kept()));
        }
        if (quote.extra().isZero()) {
            return Optional.empty();
        }
        ConfirmBooking.PaymentChoice paymentChoice = agreement.paymentChoice();
        if (!agreement.costsAtMost().allows(quote.extra())) {
            return costsMore;
        }
        if (paymentChoice == null) {
            return costsMore.filter(_ -> quote.toPay().isPositive());
        }
        return quote.toPay().isPositive() && !confirmBooking.isOffered(booking, paymentChoice, byKeeper)
                ? Optional.of(BookingRefusal.PaymentRefusal.PAYMENT_METHOD_NOT_OFFERED)
                : Optional.empty();
    }
}
