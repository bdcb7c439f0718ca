package io.yike.booking.reserving;

import io.yike.booking.facilities.Facilities;
import io.yike.booking.payments.CashRefunds;
import io.yike.booking.payments.Method;
import io.yike.booking.payments.Payment;
import io.yike.booking.payments.Purpose;
import io.yike.booking.payments.SettlePayments;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Charges;
import io.yike.booking.reserving.refunds.RefundBooking;
import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.Ledger;
import io.yike.payments.paidfirst.PaidFirst;
import io.yike.payments.steps.PaymentOutcomes;
import io.yike.payments.steps.Payments;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Updates a booking and the ledger when one of its payments is authorised, refused, captured, released or refunded.
@Component
class BookingPaymentOutcomes implements PaymentOutcomes<Payment> {

    private final Bookings bookings;
    private final BookingNotices notices;
    private final Facilities facilities;
    private final Payments<Payment> payments;
    private final SettlePayments settlePayments;
    private final ConfirmBooking confirmBooking;
    private final ChangeEnd changeEnd;
    private final MoveBooking moveBooking;
    private final Ledger ledger;
    private final CashRefunds cashRefunds;
    private final PaidFirst paidFirst;
    private final Ids ids;
    private final RefundBooking refundBooking;

    BookingPaymentOutcomes(
            Bookings bookings,
            BookingNotices notices,
            Facilities facilities,
            Payments<Payment> payments,
            SettlePayments settlePayments,
            ConfirmBooking confirmBooking,
            ChangeEnd changeEnd,
            MoveBooking moveBooking,
            Ledger ledger,
            CashRefunds cashRefunds,
            PaidFirst paidFirst,
            Ids ids,
            RefundBooking refundBooking) {
        this.bookings = bookings;
        this.notices = notices;
        this.facilities = facilities;
        this.payments = payments;
        this.settlePayments = settlePayments;
        this.confirmBooking = confirmBooking;
        this.changeEnd = changeEnd;
        this.moveBooking = moveBooking;
        this.ledger = ledger;
        this.cashRefunds = cashRefunds;
        this.paidFirst = paidFirst;
        this.ids = ids;
        this.refundBooking = refundBooking;
    }

    @Override
    public void lock(UUID bookingId) {
        if (bookings.findLocked(bookingId).isEmpty()) {
            throw new IllegalStateException("The payment belongs to no booking: " + bookingId);
        }
    }

    @Override
    public void authorised(Payment payment, Instant at) {
        if (payment.extendsTo() != null) {
            Span to = payment.movesTo();
            if (!(to == null
                    ? changeEnd.extendAfterPayment(payment, payment.extendsTo())
                    : moveBooking.moveAfterPayment(payment, to))) {
                settlePayments.release(payment);
            }
            return;
        }
        Booking booking = bookings.find(payment.bookingId()).orElseThrow();
        Charges charges = booking.charges();
        if (charges == null || !(booking.state() instanceof BookingState.Held)) {
            settlePayments.release(booking.id());
            return;
        }
        List<Purpose> authorisedPurposes = payments.lockAll(booking.id()).stream()
                .filter(it -> it.state() instanceof PaymentState.Authorised)
                .map(Payment::purpose)
                .toList();
        if ((charges.fee().isZero() || authorisedPurposes.contains(Purpose.FEE))
                && (charges.deposit().isZero() || authorisedPurposes.contains(Purpose.DEPOSIT))) {
            confirmBooking.confirmAfterPayment(booking.id(), payment.method());
        }
    }

    /// Handles a refused payment. The booking stays held, so the resident can try another payment method. Its
    /// other payment (fee or deposit) is released, so that it is never half paid.
    @Override
    public void refused(Payment payment, Instant at) {
        if (bookings.find(payment.bookingId()).orElseThrow().state() instanceof BookingState.Held) {
            settlePayments.release(payment.bookingId());
        }
    }

    /// Posts the captured amount: the facility is credited, and the party that holds the money is debited.
    @Override
    public void captured(Payment payment, Instant at) {
        if (payment.state() instanceof PaymentState.Captured(String authorisationId, Money taken)) {
            Booking booking = bookings.find(payment.bookingId()).orElseThrow();
            var facility = facilities.find(booking.facilityId()).orElseThrow();
            String facilityAccount = "facility:" + facility.id();

            // A booking's journals share its reference, which makes them one line of a statement.
            String reference = booking.id().toString();
            String kind = !ledger.entries(reference).containsKey("booking_paid")
                    ? "booking_paid"
                    : "booking_extra_" + payment.id().toString().replace("-", "");
            ledger.post(new Journal(
                    ids.next(),
                    reference,
                    kind,
                    at.atZone(facility.zone()).toLocalDate(),
                    at,
                    List.of(
                            new Entry(
                                    holder(payment, authorisationId, facility.id()),
                                    payment.method() == Method.CASH ? "collected_cash" : "captured",
                                    taken.negated()),
                            new Entry(
                                    facilityAccount,
                                    payment.purpose() == Purpose.FEE ? "booking_fee" : "kept_deposit",
                                    taken))));
            notices.publishCharged(booking.id(), payment.purpose(), taken);
            refundUnchargedCash(payment, at);
            refundBooking.startWaitingParts(booking.id());
        }
    }

    /// Returns the ledger account of the party that holds a payment's money.
    private String holder(Payment payment, String authorisationId, UUID facilityId) {
        boolean isPaidDirectly = payment.method() == Method.CHECKOUT && paidFirst.isPaidDirectly(authorisationId);
        return isPaidDirectly || payment.method() == Method.CASH ? "facility:" + facilityId : "payment-provider";
    }

    @Override
    public void refunded(Payment payment, UUID refundId, Instant at) {
        if (payment.state() instanceof PaymentState.Refunded refunded) {
            UUID facilityId = bookings.find(payment.bookingId()).orElseThrow().facilityId();
            refundBooking.paid(refundId, holder(payment, refunded.authorisationId(), facilityId), at);
        }
    }

    @Override
    public void refundRefused(Payment payment, UUID refundId, Instant at) {
        refundBooking.refused(refundId);
    }

    @Override
    public void released(Payment payment, Instant at) {
        refundUnchargedCash(payment, at);
    }

    /// Records a cash refund for the uncharged part of a cash payment. The deposit of a used booking is excluded,
    /// because the keeper returns it when settling it.
    private void refundUnchargedCash(Payment payment, Instant at) {
        if (payment.method() != Method.CASH) {
            return;
        }
        Booking booking = bookings.find(payment.bookingId()).orElseThrow();
        boolean wasUsed =
                booking.state() instanceof BookingState.Completed || booking.state() instanceof BookingState.Overdue;
        if (payment.purpose() == Purpose.FEE || !wasUsed) {
            var facility = facilities.find(booking.facilityId()).orElseThrow();
            cashRefunds.addUncharged(payment, facility.id(), facility.zone(), at);
        }
    }

    /// Posts nothing, because no money arrived. The payment's state shows the failure to the keeper.
    @Override
    public void captureRefused(Payment payment, Instant at) {
        refundBooking.captureRefused(payment);
    }
}
